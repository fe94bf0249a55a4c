//! The way of a list of parcels: exported, opened and filled in by LibreOffice, saved in two formats, and imported.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::shop::Shop;
use serde_json::{Value, json};

use super::package::successful_output;
use super::seed;

const TEST: &str = "five_hundred_parcels_are_sent_by_one_export_and_one_import_through_libreoffice";
const PARCELS: usize = 500;
const BUYERS: usize = 16;

pub fn tests() -> Vec<Trial> {
    vec![external_test(TEST, missing_office(), parcels_pass_through_a_spreadsheet)]
}

pub fn missing_office() -> Option<String> {
    (!is_installed("soffice"))
        .then(|| "LibreOffice Calc is not installed; `scripts/set-up office` does it where apt is".to_owned())
}

async fn parcels_pass_through_a_spreadsheet() {
    let seed = seed(TEST);
    let run = async |cluster: &mut Cluster| send_all(cluster, &seed).await;
    Cluster::with(Options::three(), run).await.unwrap();
}

async fn send_all(cluster: &mut Cluster, seed: &SeededRng) -> Result<()> {
    let shop = Shop::open(cluster, seed.seed(), BUYERS).await?;
    let ships_to = json!([{ "country": "DE", "postage": { "amount": 490, "currency": "EUR" } }]);
    let new = json!({ "product_id": shop.product(), "stock": PARCELS, "ships_to": ships_to });
    let drop_id = shop.open_drop_with(new).await?;
    // Meanwhile the first start of LibreOffice makes its profile.
    let folder = tempfile::tempdir()?;
    let profile_in = folder.path().to_owned();
    let profile = tokio::task::spawn_blocking(move || office(&profile_in, &["--terminate_after_init"]));
    let purchases = try_join_all((0..BUYERS).map(|buyer| buy(&shop, &drop_id, buyer)));
    let (orders, profile) = tokio::join!(purchases, profile);
    profile?;
    let orders = orders?.concat();

    let file = |name: &str| folder.path().join(name).display().to_string();
    let parcels = |arguments: [&str; 2]| {
        let mut command = cluster.livedropctl()?;
        command
            .args(["--token", &shop.creator.token, "-o", "json", "sales"])
            .args(arguments)
            .args(["--drop", &drop_id]);
        anyhow::Ok(successful_output(command.output()))
    };
    parcels(["to-ship", &file("to-send.csv")])?;
    fill_in(folder.path())?;
    let sent = std::fs::read_to_string(file("sent.csv")).with_context(|| {
        format!("LibreOffice saved nothing: {}", std::fs::read_to_string(file("error.txt")).unwrap_or_default())
    })?;
    let import = |name: &str| Ok::<Value, anyhow::Error>(serde_json::from_str(&parcels(["ship", &file(name)])?)?);
    let first = import("sent.csv")?;
    ensure!(first == json!({ "shipped": PARCELS, "known": 0, "skipped": 0, "failed": [] }), "{first}");
    // Saved as a workbook in between, and with the separator of other countries, it is the same list.
    let second = import("again/sent.csv")?;
    ensure!(second == json!({ "shipped": 0, "known": PARCELS, "skipped": 0, "failed": [] }), "{second}");

    for order in &orders {
        let url = format!("{}/v1/orders/{order}/shipments", shop.urls[0]);
        let shown = shop.api.get(&url, Some(&shop.creator)).await?.expect_status(200, "reading shipments")?.body;
        let row =
            sent.lines().find(|row| row.contains(order)).with_context(|| format!("{order} is not in the list"))?;
        let number = shown["items"][0]["number"].as_str().context("a parcel has a number")?;
        let is_right = shown["items"].as_array().is_some_and(|all| all.len() == 1) && row.contains(number);
        ensure!(is_right, "{order} was sent as {shown}, and should be as in {row}");
    }
    let left = shop.api.get(&format!("{}/v1/drops/{drop_id}/shipments", shop.urls[0]), Some(&shop.creator)).await?;
    ensure!(left.expect_status(200, "reading what is to be sent")?.body["items"] == json!([]), "some were not sent");
    Ok(())
}

async fn buy(shop: &Shop, drop_id: &str, buyer: usize) -> Result<Vec<String>> {
    let mut orders = Vec::new();
    for number in (buyer..PARCELS).step_by(BUYERS) {
        orders.push(shop.buy_parcel(drop_id, buyer, &format!("order-{number}"), "Zoë Müller, \"Möwe\"").await?);
    }
    Ok(orders)
}

/// Has LibreOffice make `sent.csv` and `sent.xlsx` of `to-send.csv`, and `again/sent.csv` of that. It needs a profile.
fn fill_in(folder: &Path) -> Result<()> {
    run_macro(folder, include_str!("../tools/office/Module1.xba"), "FillIn")?;
    std::fs::create_dir(folder.join("again"))?;
    let format = "csv:Text - txt - csv (StarCalc):59,34,76";
    office(folder, &["--convert-to", format, "--outdir", "again", "sent.xlsx"]);
    Ok(())
}

/// Puts a module of Basic into the profile in `folder`, and calls one of its procedures.
pub fn run_macro(folder: &Path, module: &str, procedure: &str) -> Result<()> {
    let library = folder.join("profile/user/basic/Standard");
    std::fs::create_dir_all(&library)?;
    std::fs::write(library.join("script.xlb"), include_str!("../tools/office/script.xlb"))?;
    std::fs::write(library.join("Module1.xba"), module)?;
    office(folder, &[&format!("macro:///Standard.Module1.{procedure}")]);
    Ok(())
}

/// Runs LibreOffice without a window. If it hangs, it is ended with all of its processes.
pub fn office(folder: &Path, arguments: &[&str]) {
    let mut command = Command::new("timeout");
    command.args(["--kill-after=10", "180", "soffice", "--headless", "--norestore"]).args(arguments);
    command.arg(format!("-env:UserInstallation=file://{}/profile", folder.display()));
    successful_output(command.current_dir(folder).env("FOLDER", folder).output());
}
