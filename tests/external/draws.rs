//! Draws and their numbers, judged by other programs than the shop's: those of drand, the one on their page, and
//! a real browser. The tests are in `tests/browser/cluster/draws.spec.js`.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use data_encoding::HEXLOWER;
use livedrop_harness::beacon::Beacon;
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::external::{Trial, external_test, is_installed, tools};
use livedrop_harness::gateway::since_epoch;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::bulk_accounts::{self, Known};
use livedrop_harness::workload::draws::{enter, pass_draw, sign_in, verify};
use livedrop_harness::workload::shop::Shop;
use livedrop_proto::beacon::{DEMO_KEY, DEMO_SECRET, from_hex, sign};
use serde_json::{Value, json};

use super::package::successful_output;
use super::{browser, seed};

const BEACONS: &str = "three_programs_agree_which_numbers_are_of_the_beacon";
const ORDER: &str = "the_program_in_the_documentation_gives_the_order_of_ten_thousand_entries";
const TEST: &str = "people_enter_a_draw_and_one_checks_it_and_another_moves_up";

const ENTRANTS: usize = 10_000;
/// Longer than all need to enter.
const OPEN_FOR: Duration = Duration::from_secs(600);
/// Offers last a day.
const A_DAY_AND_AN_HOUR: Duration = Duration::from_secs(25 * 3_600);

/// Of drand's public networks.
const QUICKNET: &str = "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a";
const TEST_NETWORK: &str = "a1ee12542360bf75742bcade13d6134e7d5283d9eb782887c47d3d9725f05805d37b0106b7f744395bf82c175dd7434a169e998f188a657a030d588892c0cd2c01f996aaf331c4d8bc5b9734bbe261d09e7d2d39ef88b635077f262bd7bbb30f";
/// Rounds as they were published.
const PUBLISHED: [(&str, u64, &str); 6] = [
    (QUICKNET, 42, "95a9f9f5b231b7714de1553105d8ffdf3dcda24cfdb1e689319bccf79a9c8ce430a91b811fbfaf763900bc998b5d686a"),
    (QUICKNET, 123, "b75c69d0b72a5d906e854e808ba7e2accb1542ac355ae486d591aa9d43765482e26cd02df835d3546d23c4b13e0dfc92"),
    (
        QUICKNET,
        657_413,
        "b713718a38ae728dfd477991af2822e08d2f305e47718cef9f7848ce4050e7be41076862b98fad56e91a6b85b89cd97b",
    ),
    (
        TEST_NETWORK,
        3,
        "b98dae74f6a9d2ec79d75ba273dcfda86a45d589412860eb4c0fd056b00654dbf667c1b6884987c9aee0d43f8ba9db52",
    ),
    (
        TEST_NETWORK,
        4,
        "962c2b2969e8f3351cf5cc457b04ecbf0c65bd79f4c1ee3bd0205f581368aaaa0cdeb1531a0709d39ef06a8ba1e1bb93",
    ),
    (
        TEST_NETWORK,
        6,
        "a054dafb27a4a4fb9e06b17b30da3e0c7b13b4ca8e1dec3c6775f81758587029aa358523f2e7e62204018347db7cbd1c",
    ),
];

pub fn tests() -> Vec<Trial> {
    let lacks_python = (!is_installed("python3")).then(|| "python3 is not installed".to_owned());
    vec![
        external_test(BEACONS, lacks_beacons(), programs_agree_on_beacons),
        external_test(ORDER, lacks_python, the_documented_program_is_right),
        external_test(TEST, browser::missing_requirement(), people_are_drawn),
    ]
}

fn lacks_beacons() -> Option<String> {
    let are_there = is_installed("node") && tools("draws").join("versions").is_file() && python().is_file();
    (!are_there).then(|| "drand's clients are not installed; `scripts/set-up draws` does it".to_owned())
}

/// The one that has drand-verify.
fn python() -> PathBuf {
    tools("drand-verify").join("bin/python")
}

/// Each number as it is, for another round, and with a changed bit.
async fn programs_agree_on_beacons() {
    let read =
        |(key, round, signature): (&str, u64, &str)| (from_hex(key).unwrap(), round, from_hex(signature).unwrap());
    let of_demo = (1..=100).map(|round| (DEMO_KEY, round, sign(DEMO_SECRET, round)));
    let mut beacons: Vec<([u8; 96], u64, [u8; 48])> = Vec::new();
    for (key, round, signature) in PUBLISHED.map(read).into_iter().chain(of_demo) {
        let mut changed = signature;
        changed[47] ^= 1;
        beacons.extend([(key, round, signature), (key, round + 1, signature), (key, round, changed)]);
    }
    let ours: Vec<bool> =
        beacons.iter().map(|(key, round, it)| livedrop_proto::beacon::verify(key, *round, it)).collect();
    assert!(ours.chunks(3).all(|answers| answers == [true, false, false]), "{ours:?}");

    let folder = tempfile::tempdir().unwrap();
    let list: Vec<_> =
        beacons.iter().map(|(key, round, it)| json!([HEXLOWER.encode(key), round, HEXLOWER.encode(it)])).collect();
    // In two halves, because drand-client takes long.
    let half = list.len().div_ceil(2);
    std::thread::scope(|threads| {
        for (number, (list, ours)) in list.chunks(half).zip(ours.chunks(half)).enumerate() {
            let file = folder.path().join(format!("beacons-{number}.json"));
            threads.spawn(move || compare_answers(&file, list, ours));
        }
    });
}

/// Writes the beacons into a file for the programs of drand, which must give the same answers.
fn compare_answers(file: &Path, beacons: &[Value], ours: &[bool]) {
    std::fs::write(file, json!(beacons).to_string()).unwrap();
    let scripts = Path::new(env!("CARGO_MANIFEST_DIR")).join("tools/draws");
    for (program, script) in [("node".into(), "check.mjs"), (python(), "check.py")] {
        let mut command = Command::new(program);
        command.env("DRAND_CLIENT", tools("draws").join("node_modules/drand-client")).arg(scripts.join(script));
        let answers = successful_output(command.stdin(File::open(file).unwrap()).output());
        assert_eq!(serde_json::from_str::<Vec<bool>>(&answers).unwrap(), ours, "{script}");
    }
}

/// The program that people copy from the page of a draw.
const PROGRAM: &str = include_str!("../../node/pages/static/draw.py");

async fn the_documented_program_is_right() {
    let (mut seed, beacon) = (seed(ORDER), Beacon::start().await.unwrap());
    let options = beacon.options(Options::three().with_own_clocks());
    // With the default of two, few sign-ins share a log entry.
    let options = options.set("auth", "password_hash_threads", 64);
    let run = async |cluster: &mut Cluster| compare_orders(cluster, &beacon, &mut seed).await;
    Cluster::with(options, run).await.unwrap();
}

async fn compare_orders(cluster: &mut Cluster, beacon: &Beacon, seed: &mut SeededRng) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let shop = Shop::open(cluster, seed.seed(), 0).await?;
    let people = bulk_accounts::generate(seed, ENTRANTS);
    bulk_accounts::import_accounts(cluster, &people, Known::Password).await?;
    let drop_id = shop.open_draw(40, since_epoch() + OPEN_FOR).await?;
    enter(&shop, &drop_id, &sign_in(&shop, &people).await?).await?;
    pass_draw(cluster, Some(beacon), &shop, &drop_id).await?;

    let (list, program) = (cluster.folder().join("draw.json"), cluster.folder().join("draw.py"));
    std::fs::write(&list, shop.api.get_bytes(&format!("{}/v1/drops/{drop_id}/draw", shop.urls[0])).await?)?;
    std::fs::write(&program, PROGRAM)?;
    let theirs = successful_output(Command::new("python3").arg(&program).arg(&list).output());
    let ours = verify(cluster, &list, &beacon.public_key()).await?;
    ensure!(ours.lines().count() == ENTRANTS, "{} of {ENTRANTS} were drawn", ours.lines().count());
    let other = ours.lines().zip(theirs.lines()).position(|(our, their)| our != their);
    ensure!(ours == theirs, "the orders differ from line {other:?} on");
    Ok(())
}

async fn people_are_drawn() {
    let seed = seed(TEST);
    // A demo has a beacon of its own, and an outbox.
    let options = Options::three().with_own_clocks().set("http", "demo_sign_ins", true);
    Cluster::with(options, async |cluster: &mut Cluster| draw_people(cluster, &seed).await).await.unwrap();
}

async fn draw_people(cluster: &mut Cluster, seed: &SeededRng) -> Result<()> {
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let mut shop = Shop::open(cluster, seed.seed(), 0).await?;
    let mut people: Vec<String> = (1..=3).map(|number| format!("entrant-{number}-{}", seed.seed())).collect();
    let urls = cluster.urls().to_vec();
    let run_in_browser = async |test: &str, drop_id: &str, people: &[String]| {
        let emails: Vec<String> = people.iter().map(|name| format!("{name}@example.com")).collect();
        browser::run(test, &urls, |command| {
            command.env("DROP", drop_id).env("PEOPLE", emails.join(" "));
        })
        .await
    };

    let first = shop.open_draw(1, since_epoch() + OPEN_FOR).await?;
    run_in_browser("three people enter a draw", &first, &people).await?;
    pass_draw(cluster, None, &shop, &first).await?;
    people = in_order(&mut shop, &first, people).await?;
    run_in_browser("the winner pays and checks the draw", &first, &people).await?;

    // The winner of the second one does not pay.
    let now = since_epoch() + cluster.set_clocks(since_epoch() + 2 * OPEN_FOR)?;
    shop.sign_in_again().await?;
    let second = shop.open_draw(1, now + OPEN_FOR).await?;
    enter(&shop, &second, &shop.buyers).await?;
    pass_draw(cluster, None, &shop, &second).await?;
    people = in_order(&mut shop, &second, people).await?;
    run_in_browser("the runner-up waits behind the winner", &second, &people).await?;
    cluster.set_clocks(now + OPEN_FOR + A_DAY_AND_AN_HOUR)?;
    shop.sign_in_again().await?;
    wait::until("the offer to go to the next one", STATE_TIMEOUT, async || {
        let place = shop.waitlist_position(&second, 1).await?;
        ensure!(place["status"] == "offered", "{place}");
        Ok(())
    })
    .await?;
    run_in_browser("the runner-up buys what the winner did not pay for", &second, &people).await?;

    let ordinary = shop.open_drop(1, 0).await?;
    run_in_browser("a buyer who is too late reads why", &ordinary, &people).await
}

/// Signs people in, who become the buyers of the shop, in the order in which they were drawn. Returns their names.
async fn in_order(shop: &mut Shop, drop_id: &str, people: Vec<String>) -> Result<Vec<String>> {
    let mut drawn = Vec::new();
    for name in people {
        let account = shop.api.sign_in(&shop.urls[0], &name).await?;
        let url = format!("{}/v1/drops/{drop_id}/entry", shop.urls[0]);
        let entry = shop.api.get(&url, Some(&account)).await?.expect_status(200, "reading an entry")?;
        drawn.push((entry.body["place"].as_u64().context("each has a place")?, account));
    }
    drawn.sort_by_key(|(place, _)| *place);
    shop.buyers = Arc::new(drawn.into_iter().map(|(_, account)| account).collect());
    Ok(shop.buyers.iter().map(|buyer| buyer.name.clone()).collect())
}
