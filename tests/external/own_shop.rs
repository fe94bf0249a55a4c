//! The example `client/examples/own-shop` on three nodes: its members fill a waiting room, and the leader is killed while
//! the winners pay in its checkout.

use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;
use std::path::Path;
use std::process::Stdio;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use futures_util::{StreamExt, TryStreamExt, stream};
use livedrop_harness::api::{Account, PASSWORD, email_of};
use livedrop_harness::browser::html::{self, Form, pattern};
use livedrop_harness::cluster::{Cluster, Options, STATE_TIMEOUT};
use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_harness::gateway::since_epoch;
use livedrop_harness::wait;
use livedrop_harness::workload::shop::Shop;
use reqwest::header::{CONTENT_TYPE, COOKIE, LOCATION, SET_COOKIE};
use reqwest::{Client, StatusCode, Url, redirect};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

use super::seed;

const TEST: &str = "own_shop::both_sides_have_the_same_orders_after_a_crash";
const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../client/examples/own-shop");

const MEMBERS: usize = 500;
const RESELLER_ACCOUNTS: usize = 100;
/// The example's drop has ten of each.
const SKUS: [&str; 3] = ["TOUR-TEE-S", "TOUR-TEE-M", "TOUR-TEE-L"];
const UNITS: usize = 30;
const SHARE: usize = UNITS / 10;
/// The first of the IP addresses that the nodes are told, as by a proxy. The range is reserved for benchmarks.
const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(198, 18, 0, 1);
const REQUESTS_PER_PAGE_MAX: usize = 30;

pub fn tests() -> Vec<Trial> {
    let missing = (!is_installed("python3")).then(|| "python3 is not installed".to_owned());
    vec![external_test(TEST, missing, || async {
        let options = Options::three().set("limits", "enabled", true).set("sellers", "outside_payments", r#"["all"]"#);
        let options = options.set("http", "trusted_proxies", r#"["127.0.0.1"]"#);
        Cluster::with(options, async |cluster: &mut Cluster| sell(cluster).await).await.unwrap();
    })]
}

async fn sell(cluster: &mut Cluster) -> Result<()> {
    let shop = Shop::open(cluster, seed(TEST).seed(), 0).await?;
    let database = cluster.folder().join("own-shop.sqlite");
    let example = Example::start(cluster, &shop, &database).await?;

    let client = Client::builder().no_proxy().redirect(redirect::Policy::none()).build()?;
    let entering = (0..RESELLER_ACCOUNTS + MEMBERS).map(|number| Member::enter(&client, &example, number));
    let mut members: Vec<Member> = stream::iter(entering).buffered(8).try_collect().await?;

    let starts_at = jiff::Timestamp::UNIX_EPOCH + since_epoch() + Duration::from_secs(3);
    let url = format!("{}/v1/drops/{}", cluster.url(1), example.drop_id);
    let opened = shop.api.patch(&url, &shop.creator, json!({"starts_at": starts_at.to_string()})).await?;
    opened.expect_status(200, "opening the drop")?;
    let holds = wait_for_orders(&shop, &example.drop_id, "reserved").await?;

    // Each winner follows the shop's own link to the checkout.
    let ids = member_ids(&database).await?;
    let mut checkouts = Vec::new();
    for member in &mut members {
        let Some(hold) = holds.iter().find(|hold| hold["external_id"] == ids[&member.email]) else { continue };
        let html = member.open(&format!("{}/orders/{}", member.node, text(hold, "id")?), None).await?;
        let link = html::link(&html, &example.url).with_context(|| format!("no link to the checkout: {html}"))?;
        let html = member.open(&link, None).await?;
        let form = Form::find(&html, "/checkout").with_context(|| format!("this is not the checkout: {html}"))?;
        checkouts.push((member, form));
    }
    let of_reseller = checkouts.iter().filter(|(member, _)| member.is_reseller).count();
    ensure!(of_reseller <= SHARE, "the accounts of one network hold {of_reseller} units");

    let paid = AtomicUsize::new(0);
    let paying = stream::iter(checkouts).map(async |(member, form)| {
        member.open(&format!("{}/checkout", example.url), Some(&form)).await?;
        paid.fetch_add(1, Ordering::Relaxed);
        anyhow::Ok(())
    });
    let killed_after = kill_leader_during_payments(cluster, &paid);
    let ((), killed_after) = tokio::try_join!(paying.buffer_unordered(2).try_collect::<()>(), killed_after)?;

    let ours = wait_for_orders(&shop, &example.drop_id, "confirmed").await?;
    let summary = |order: &Value| {
        json!([
            order["id"],
            order["external_id"],
            order["amount"]["amount"],
            order["payment"]["reference"],
            "confirmed"
        ])
    };
    let ours: BTreeSet<String> = ours.iter().map(|order| summary(order).to_string()).collect();
    wait::until_every(wait::PROGRAM_INTERVAL, "the example to have the same orders", STATE_TIMEOUT, async || {
        let select = "SELECT hold_id, member_id, amount, 'order-' || number, status FROM orders";
        let theirs: BTreeSet<String> = query(&database, select).await?.iter().map(Value::to_string).collect();
        ensure!(theirs == ours, "it has {theirs:#?} instead of {ours:#?}");
        Ok(())
    })
    .await?;
    println!("{UNITS} orders agree; the leader was killed after {killed_after}, and the reseller has {of_reseller}");
    Ok(())
}

/// Returns how many winners had paid by then.
async fn kill_leader_during_payments(cluster: &mut Cluster, paid: &AtomicUsize) -> Result<usize> {
    let leader = cluster.wait_leader(STATE_TIMEOUT).await?;
    // It shares a task with the payments, so none of them ends between the count and the kill.
    while paid.load(Ordering::Relaxed) < UNITS / 5 {
        tokio::task::yield_now().await;
    }
    cluster.kill(leader)?;
    let paid_by_then = paid.load(Ordering::Relaxed);

    cluster.wait_leader(STATE_TIMEOUT).await?;
    cluster.start(leader)?;
    cluster.wait_ready(STATE_TIMEOUT).await?;
    Ok(paid_by_then)
}

/// Waits until the drop has an order for each unit, and all have this status.
async fn wait_for_orders(shop: &Shop, drop_id: &str, status: &str) -> Result<Vec<Value>> {
    let url = format!("{}/v1/drops/{drop_id}/orders", shop.urls[0]);
    wait::until_every(wait::PROGRAM_INTERVAL, status, STATE_TIMEOUT, async || {
        let orders = shop.api.list(&url, Some(&shop.creator)).await?;
        let matching = orders.iter().filter(|order| order["status"] == status).count();
        ensure!(orders.len() == UNITS && matching == UNITS, "{matching} of {} orders are {status}", orders.len());
        Ok(orders)
    })
    .await
}

fn text<'a>(object: &'a Value, field: &str) -> Result<&'a str> {
    object[field].as_str().with_context(|| format!("no {field} in {object}"))
}

/// The rows of a statement on the example's database.
async fn query(database: &Path, statement: &str) -> Result<Vec<Value>> {
    let program =
        "import json, sqlite3, sys; print(json.dumps(sqlite3.connect(sys.argv[1]).execute(sys.argv[2]).fetchall()))";
    let output = Command::new("python3").args(["-c", program]).arg(database).arg(statement).output().await?;
    ensure!(output.status.success(), "{statement}: {}", String::from_utf8_lossy(&output.stderr));
    Ok(serde_json::from_slice(&output.stdout)?)
}

/// The id of each member, by email address.
async fn member_ids(database: &Path) -> Result<BTreeMap<String, Value>> {
    let mut ids = BTreeMap::new();
    for row in query(database, "SELECT email, id FROM members").await? {
        ids.insert(row[0].as_str().context("a member has an address")?.to_owned(), row[1].clone());
    }
    Ok(ids)
}

/// The running example, which ends when this is dropped.
struct Example {
    _process: Child,
    url: String,
    drop_id: String,
}

impl Example {
    async fn start(cluster: &Cluster, shop: &Shop, database: &Path) -> Result<Self> {
        let node = cluster.url(1);
        let new = json!({"email": email_of("olga"), "password": PASSWORD, "display_name": "Olga", "role": "operator"});
        let created = shop.api.post(&format!("{node}/v1/admin/accounts"), Some(&cluster.operator(1)?), new).await?;
        created.expect_status(201, "creating an operator")?;
        let operator = shop.api.sign_in(node, "olga").await?;

        let create_key = async |owner: &Account, scopes: &[&str]| {
            let new = json!({"name": "Own shop", "rights": scopes});
            let key = shop.api.post(&format!("{node}/v1/me/api_keys"), Some(owner), new).await?;
            anyhow::Ok(text(&key.expect_status(201, "creating a key")?.body, "key")?.to_owned())
        };
        let mut command = Command::new("python3");
        command.args(["-B", EXAMPLE, "--nodes", &cluster.urls().join(","), "--port", "0", "--opens-in", "1700"]);
        command.arg("--database").arg(database);
        command.env("CUSTOMERS_KEY", create_key(&operator, &["customers"]).await?);
        command.env("SELLER_KEY", create_key(&shop.creator, &["read", "sell"]).await?);

        let mut process = command.stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
        let mut lines = BufReader::new(process.stdout.take().context("its output is piped")?).lines();
        let line = lines.next_line().await?.context("the example has ended")?;
        let find = |wanted: &str| anyhow::Ok(pattern(wanted).find(&line).context(line.clone())?.as_str().to_owned());
        Ok(Example { _process: process, url: find(r"http\S+")?, drop_id: find(r"drp_\w+")? })
    }
}

/// A browser without scripts, behind a proxy that names its IP address.
struct Member {
    client: Client,
    email: String,
    is_reseller: bool,
    address: Ipv4Addr,
    /// Both sites get all of them, since their names differ.
    cookies: BTreeMap<String, String>,
    /// The origin of the page that it has opened last.
    origin: String,
    /// The origin of the node that has signed it in.
    node: String,
}

impl Member {
    /// Signs in at the example, follows its link to the drop, and picks a size. The reseller's accounts come first.
    async fn enter(client: &Client, example: &Example, number: usize) -> Result<Self> {
        let network = (number + 1).saturating_sub(RESELLER_ACCOUNTS);
        let mut member = Member {
            client: client.clone(),
            email: format!("fan{number}@gmail.com"),
            is_reseller: network == 0,
            address: Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + network as u32),
            cookies: BTreeMap::new(),
            origin: String::new(),
            node: String::new(),
        };

        let html = member.open(&format!("{}/drop", example.url), None).await?;
        let form = Form::find(&html, "/sign-in").context("the example does not ask who she is")?;
        let form = form.fill("name", &format!("Fan {number}")).fill("email", &member.email);
        let html = member.open(&format!("{}/sign-in", example.url), Some(&form)).await?;
        member.node = member.origin.clone();

        let form = Form::find(&html, &format!("/drops/{}/cart", example.drop_id));
        let form = form.with_context(|| format!("this is not the room: {html}"))?;
        let form = form.with("choose", SKUS[number % SKUS.len()]);
        let html = member.open(&format!("{}{}", member.node, form.action), Some(&form)).await?;
        ensure!(html.contains("room=true"), "member {number} is not in the room: {html}");
        Ok(member)
    }

    /// Follows redirects, tries again when a busy node asks for that, and returns the page at the end.
    async fn open(&mut self, url: &str, form: Option<&Form>) -> Result<String> {
        let mut url = Url::parse(url)?;
        let mut form = form.cloned();
        for _ in 0..REQUESTS_PER_PAGE_MAX {
            let request = match form.take() {
                Some(form) => {
                    let request = self.client.post(url.clone()).body(form.encode()?);
                    request.header(CONTENT_TYPE, "application/x-www-form-urlencoded")
                }
                None => self.client.get(url.clone()),
            };
            let cookies: Vec<String> = self.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
            let request = request.header(COOKIE, cookies.join("; "));
            let response = request.header("x-forwarded-for", self.address.to_string()).send().await?;

            for cookie in response.headers().get_all(SET_COOKIE) {
                let pair = cookie.to_str()?.split(';').next().and_then(|pair| pair.split_once('='));
                let (name, value) = pair.context("a cookie has a name")?;
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
            if let Some(location) = response.headers().get(LOCATION) {
                url = url.join(location.to_str()?)?;
                continue;
            }

            let status = response.status();
            let html = response.text().await?;
            if status == StatusCode::SERVICE_UNAVAILABLE {
                form = Form::find(&html, url.path());
                continue;
            }
            ensure!(status.is_success(), "{url} responds with {status}: {html}");
            self.origin = url.origin().ascii_serialization();
            return Ok(html);
        }
        bail!("too many requests, at last for {url}")
    }
}
