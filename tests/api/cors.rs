//! Tests of which pages of other sites may read answers.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::fixture::{Shop, TestResponse};

/// That of the creator, in [`shop`].
const SITE: &str = "https://cora.example";
const OTHER_SITES: [&str; 5] =
    ["https://other.example", "http://cora.example", "https://cora.example:8443", "https://cora.example.other", "null"];
/// What a page may read besides the usual headers.
const SHOWN: &str = "etag, livedrop-index, location, retry-after, idempotent-replayed, x-request-id";

/// A shop with a drop whose creator sells on [`SITE`].
async fn shop() -> Shop {
    let shop = Shop::new().await.with_drop(json!({"stock": 5})).await;
    shop.set_sites(json!([SITE])).await;
    shop
}

impl Shop {
    async fn set_sites(&self, origins: Value) {
        let set = self.node.call("PUT", "/v1/me/sites").json(json!({"origins": origins}));
        set.token(&self.creator).send().await.expect(200);
    }

    async fn preflight(&self, origin: &str) -> TestResponse {
        let asked = self.node.call("OPTIONS", "/v1/orders").header("origin", origin);
        let asked = asked.header("access-control-request-method", "POST");
        asked.header("access-control-request-headers", "authorization,content-type").send().await.expect(204)
    }
}

/// The sites whose pages may read an answer.
fn readers(answer: &TestResponse) -> Option<&str> {
    assert!(!answer.has("access-control-allow-credentials"), "cookies are never allowed");
    answer.has("access-control-allow-origin").then(|| answer.header("access-control-allow-origin"))
}

fn varies_by_origin(answer: &TestResponse) -> bool {
    answer.headers.get_all("vary").iter().any(|by| by == "Origin")
}

#[tokio::test]
async fn every_site_may_read_what_is_public() {
    let Shop { node, creator, drop, .. } = shop().await;
    let of_drop = format!("/v1/drops/{drop}");
    for path in ["/v1/drops", &of_drop, "/v1/products?limit=1", "/v1/creators/usr_1", "/v1/search/suggest?q=lamp"] {
        let plain = node.get(path).send().await;
        let from_site = node.get(path).header("origin", OTHER_SITES[0]).send().await;
        assert_eq!((readers(&plain), readers(&from_site)), (Some("*"), Some("*")), "{path}");
        assert!(!varies_by_origin(&plain) && !varies_by_origin(&from_site), "caches keep one answer: {path}");
        assert_eq!(plain.header("access-control-expose-headers"), SHOWN, "{path}");
    }
    let cached = node.get(&of_drop).token(&creator).send().await.expect(200);
    assert_eq!(readers(&cached), Some("*"), "a cache may give it to those without a token");
    for path in ["/", "/livez", "/v1/outbox", "/v1/cluster", "/v1/dropsy", "/v1/me"] {
        assert_eq!(readers(&node.get(path).header("origin", SITE).send().await), None, "{path}");
    }
    let order = node.post("/v1/drops", json!({})).header("origin", SITE).send().await;
    assert_eq!(readers(&order), None, "only reads are public");
}

#[tokio::test]
async fn only_the_sites_of_creators_may_send_keys() {
    let shop = shop().await;
    let allowed = shop.preflight(SITE).await;
    assert_eq!((readers(&allowed), varies_by_origin(&allowed)), (Some(SITE), true));
    for (header, value) in
        [("access-control-allow-methods", "GET, POST, PUT, PATCH, DELETE"), ("access-control-max-age", "600")]
    {
        assert_eq!(allowed.header(header), value);
    }
    for site in OTHER_SITES {
        let refused = shop.preflight(site).await;
        assert_eq!((readers(&refused), varies_by_origin(&refused)), (None, true), "{site}");
        assert!(!refused.has("access-control-allow-headers"), "{site}");
    }
    let no_preflight = shop.node.call("OPTIONS", "/v1/orders").header("origin", SITE).send().await;
    no_preflight.expect_problem(405, "method_not_allowed");
    shop.set_sites(json!([])).await;
    assert_eq!(readers(&shop.preflight(SITE).await), None);
}

#[tokio::test]
async fn a_site_may_send_every_header_that_the_api_reads() {
    let shop = shop().await;
    let document = shop.node.get("/openapi.json").send().await.expect(200).json();
    let operations = document["paths"].as_object().expect("there are paths").values().filter_map(Value::as_object);
    let parameters = operations.flat_map(|path| path.values()).filter_map(|one| one["parameters"].as_array()).flatten();
    let headers = parameters.filter(|one| one["in"] == json!("header")).filter_map(|one| one["name"].as_str());
    let mut read: BTreeSet<String> = headers.map(str::to_lowercase).collect();
    assert!(read.contains("if-none-match") && read.contains("idempotency-key"), "{read:?}");
    // Those that every route reads are described once.
    read.extend(["authorization", "content-type", "livedrop-min-index"].map(str::to_owned));
    read.extend(["x-correlation-id", "x-request-id"].map(str::to_owned));
    let allowed = shop.preflight(SITE).await;
    let allowed: BTreeSet<String> =
        allowed.header("access-control-allow-headers").split(", ").map(str::to_owned).collect();
    assert_eq!(allowed, read);
}

#[tokio::test]
async fn a_site_reads_the_answers_to_keys_and_to_nothing_else() {
    let Shop { node, creator, drop, .. } = shop().await;
    let made = node.post("/v1/me/api_keys", json!({"name": "Page", "rights": ["read", "buy"]})).token(&creator);
    let key = made.send().await.expect(201).text_at("key");
    let ask = async |site: &str, token: &str| node.get("/v1/me").header("origin", site).token(token).send().await;
    let own = ask(SITE, &key).await.expect(200);
    assert_eq!((readers(&own), varies_by_origin(&own)), (Some(SITE), true));
    assert_eq!(own.header("access-control-expose-headers"), SHOWN);
    let refused = ask(SITE, "ldk_nonsense").await.expect(401);
    assert_eq!(readers(&refused), Some(SITE), "the page has to know that its key has ended");
    let bought = node.buy(&key, &drop, 1, "from-the-page").header("origin", SITE).send().await.expect(201);
    assert_eq!(readers(&bought), Some(SITE));
    for site in OTHER_SITES {
        assert_eq!(readers(&ask(site, &key).await), None, "{site}");
    }
    assert_eq!(readers(&ask(SITE, &creator).await.expect(200)), None, "sessions work on the shop's own pages");
    let private = node.get(&format!("/v1/drops/{drop}/orders")).header("origin", SITE).token(&creator);
    assert_eq!(readers(&private.send().await.expect(200)), None);
}
