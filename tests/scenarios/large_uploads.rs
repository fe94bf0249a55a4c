//! Many of the most expensive lists and forms at once: the node stays small, and purchases go on.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use axum::body::Bytes;
use futures_util::future::try_join_all;
use futures_util::stream;
use livedrop_harness::api::{Account, PASSWORD};
use livedrop_harness::cluster::Cluster;
use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use livedrop_harness::workload::background_purchases::{PAUSE, buy_beside};
use livedrop_harness::workload::shop::Shop;
use reqwest::header::{ACCEPT, CONTENT_LENGTH, CONTENT_TYPE, COOKIE, SET_COOKIE};
use reqwest::redirect::Policy;
use reqwest::{Body, Client, Response};

use super::Report;

const AT_ONCE: usize = 64;
/// More than fill a node's room for large bodies.
const CREATORS: usize = 8;
const GROWTH_MAX: u64 = 500_000_000;
/// The largest body, less the other fields.
const CONTENT_BYTES: usize = (15 << 20) - 1_024;
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(120);
const IMPORT: &str = "/studio/products/import";

/// A form with one long field or file.
struct Upload {
    name: &'static str,
    path: &'static str,
    /// The end of the part's `Content-Disposition`.
    part: &'static str,
    content: Bytes,
}

fn uploads() -> Vec<Upload> {
    let fill = |begin: &str, piece: &[u8], end: &str| -> Bytes {
        let times = (CONTENT_BYTES - begin.len() - end.len()) / piece.len();
        [begin.as_bytes(), &piece.repeat(times), end.as_bytes()].concat().into()
    };
    let table = |name, path, content| Upload { name, path, part: "name=\"table\"", content };
    let file = |name, path, content| Upload { name, path, part: "name=\"file\"; filename=\"a\"", content };
    let row = format!("Mug;2;x1;{};x;1;{}\n", "a,".repeat(17), "&".repeat(280));
    let unclear = [&b"Dvo\xf8\xe1k;1;"[..], &[b'a'; 320], b"\n"].concat();
    let part = b"\r\n--b\r\ncontent-disposition: form-data; name=\"a\"\r\n\r\n";
    vec![
        table(
            "the most rows and notes",
            IMPORT,
            fill("name;price;status;tags;image_url;sale price;a\n", row.as_bytes(), ""),
        ),
        table("millions of columns", IMPORT, fill("name,price", b",", "\nMug,12\n")),
        table("one JSON entry", IMPORT, fill("[{\"name\":\"Mug\",\"a\":[", b"{\"a\":1},", "1]}]")),
        table("one cell to escape", "/studio/followers", fill("email\n", b"&", "")),
        table("many fields", IMPORT, fill("", part, "")),
        table("no UTF-8", "/studio/products/new", fill("", b"\xff", "")),
        file("another encoding", "/studio/tables/products", fill("name;price;a\n", &unclear, "")),
        file("no picture", "/studio/pictures", fill("", b"a", "")),
    ]
}

/// Sends each upload alone, so that each is handled, and then all of them several times at once.
pub async fn run(cluster: &mut Cluster, seed: &SeededRng) -> Result<Report> {
    let mut report = Report::new("the most expensive uploads while the shop sells");
    let shop = Shop::open(cluster, seed.seed(), cluster.urls().len()).await?;
    let drop_id = shop.open_drop(100_000_000, 0).await?;
    let mut browsers = Vec::new();
    for number in 0..CREATORS {
        let creator = shop.api.open_account(&shop.urls[0], &format!("uploader-{number}"), "creator").await?;
        browsers.push(Browser::sign_in(&shop.urls[0], &creator).await?);
    }
    let uploads = uploads();
    let before = cluster.resident_bytes(1)?;
    let work = async {
        for upload in &uploads {
            let status = browsers[0].send(upload).await?;
            ensure!([200, 400, 422].contains(&status), "{}: {status}", upload.name);
            let grown = cluster.peak_resident_bytes(1)?.saturating_sub(before);
            report.add_line(format!("{}: {status}; {} MB at most so far", upload.name, grown / 1_000_000));
        }
        // The node admits only a few, so the two most expensive kinds also come unmixed.
        let mut statuses = BTreeMap::<u16, usize>::new();
        for kinds in [&uploads[..1], &uploads[3..4], &uploads[..]] {
            let sent = (0..AT_ONCE).map(|number| browsers[number % CREATORS].send(&kinds[number % kinds.len()]));
            for status in try_join_all(sent).await? {
                *statuses.entry(status).or_default() += 1;
            }
        }
        Ok(statuses)
    };
    let (statuses, purchases) = buy_beside(work, &shop, &drop_id, "uploading", PAUSE).await?;
    let grown = cluster.peak_resident_bytes(1)?.saturating_sub(before);
    report.add_line(format!(
        "three times {AT_ONCE} at once: statuses {statuses:?}, {} MB more at most, {} purchases meanwhile",
        grown / 1_000_000,
        purchases.len()
    ));
    ensure!(statuses.keys().all(|status| [200, 400, 422, 503].contains(status)), "a status is unexpected");
    ensure!(statuses.contains_key(&200) && purchases.len() > shop.urls.len(), "nothing was imported or sold");
    ensure!(grown <= GROWTH_MAX, "the limit is {} MB", GROWTH_MAX / 1_000_000);
    Ok(report)
}

/// A signed-in creator. Unlike the harness's browser it sends multipart forms, without copying their content.
struct Browser {
    client: Client,
    node: String,
    cookies: String,
    form_token: String,
}

impl Browser {
    async fn sign_in(node: &str, creator: &Account) -> Result<Self> {
        let cookies_of = |response: &Response| {
            let lines = response.headers().get_all(SET_COOKIE).iter().filter_map(|line| line.to_str().ok());
            lines.filter_map(|line| line.split(';').next()).collect::<Vec<_>>().join("; ")
        };
        let client = Client::builder().no_proxy().redirect(Policy::none()).pool_max_idle_per_host(0);
        let client = client.timeout(wait::stretched(UPLOAD_TIMEOUT)).build()?;
        let url = format!("{node}/sign-in");
        let page = client.get(&url).send().await?;
        let cookies = cookies_of(&page);
        let html = page.text().await?;
        let form_token = html.split("name=\"form_token\" value=\"").nth(1).and_then(|rest| rest.split('"').next());
        let form_token = form_token.context("the form has no token")?.to_owned();
        let email = format!("{}@example.com", creator.name);
        let fields = [("form_token", form_token.as_str()), ("email", &email), ("password", PASSWORD)];
        let signed_in = client.post(&url).header(COOKIE, &cookies).form(&fields).send().await?;
        ensure!(signed_in.status() == 303, "signing in: {}", signed_in.status());
        let cookies = format!("{cookies}; {}", cookies_of(&signed_in));
        Ok(Browser { client, node: node.to_owned(), cookies, form_token })
    }

    /// Returns the status, after the whole response.
    async fn send(&self, upload: &Upload) -> Result<u16> {
        const PART: &str = "--b\r\ncontent-disposition: form-data; ";
        let fields = [("form_token", self.form_token.as_str()), ("step", "preview"), ("currency", "EUR")];
        let fields = fields.map(|(name, value)| format!("{PART}name=\"{name}\"\r\n\r\n{value}\r\n")).concat();
        let head = format!("{fields}{PART}{}\r\n\r\n", upload.part);
        let chunks = [Bytes::from(head), upload.content.clone(), Bytes::from("\r\n--b--\r\n")];
        let request = self.client.post(format!("{}{}", self.node, upload.path)).header(COOKIE, &self.cookies);
        let request = request.header(ACCEPT, "text/html").header(CONTENT_TYPE, "multipart/form-data; boundary=b");
        let request = request.header(CONTENT_LENGTH, chunks.iter().map(Bytes::len).sum::<usize>());
        let body = Body::wrap_stream(stream::iter(chunks.map(Ok::<_, std::io::Error>)));
        let mut response = request.body(body).send().await.context(upload.name)?;
        while response.chunk().await?.is_some() {}
        Ok(response.status().as_u16())
    }
}
