//! What a node counts and lists for its operator, whether a request came by a page or by the API.

use livedrop_api::testing::ROUTES;
use livedrop_api::watch::Sampler;
use livedrop_consensus::propose::ProposeError;
use livedrop_telemetry::{Component, ErrorReport};
use serde_json::{Value, json};

use super::on_a_node::hidden;
use crate::fixture::{Node, TestResponse};

/// A node with an operator and a drop of two units.
struct Watched {
    node: Node,
    sampler: Sampler,
    operator: String,
    drop: String,
}

impl Watched {
    async fn new() -> Self {
        let node = Node::new();
        let operator = node.account("olga", "operator").await;
        let creator = node.account("mira", "creator").await;
        let drop = node.drop(&creator, json!({"stock": 2})).await;
        Watched { sampler: Sampler::new(node.state.clone()), node, operator, drop }
    }

    /// Ends the current second, and reads the figures.
    async fn now(&mut self) -> Value {
        self.node.backend.advance(2_000);
        self.sampler.catch_up().await.unwrap();
        self.read("/v1/admin/now").await
    }

    async fn read(&self, path: &str) -> Value {
        self.node.get(path).token(&self.operator).send().await.expect(200).json()
    }

    /// Signs a new buyer in, and returns her cookies and the form of the drop's button.
    async fn visit(&self, name: &str) -> (String, String) {
        self.node.account(name, "buyer").await;
        let cookies = self.node.sign_in_by_form(name).await;
        let page = self.page(&format!("/drops/{}", self.drop), &cookies).await.expect(200).text;
        (cookies, format!("form_token={}&key={name}-presses-the-button", hidden(&page, "form_token")))
    }

    async fn press(&self, (cookies, form): &(String, String)) -> TestResponse {
        let request = self.node.call("POST", &format!("/drops/{}/buy", self.drop)).header("host", "localhost");
        let request = request.header("cookie", cookies).header("content-type", "application/x-www-form-urlencoded");
        request.body(form.clone()).send().await
    }

    async fn page(&self, path: &str, cookies: &str) -> TestResponse {
        self.node.get(path).header("host", "localhost").header("cookie", cookies).send().await
    }
}

fn sum(now: &Value, field: &str) -> u64 {
    now["points"].as_array().unwrap().iter().filter_map(|point| point[field].as_u64()).sum()
}

fn routes(now: &Value) -> Vec<&str> {
    now["routes"].as_array().unwrap().iter().map(|route| route["route"].as_str().unwrap()).collect()
}

#[tokio::test]
async fn a_purchase_counts_the_same_by_button_and_by_api() {
    let mut shop = Watched::new().await;
    let ada = shop.node.account("ada", "buyer").await;
    let eve = shop.node.account("eve", "buyer").await;
    let (ben, kim) = (shop.visit("ben").await, shop.visit("kim").await);

    shop.node.buy(&ada, &shop.drop, 1, "first").send().await.expect(201);
    shop.press(&ben).await.expect(303);
    shop.node.buy(&eve, &shop.drop, 1, "late").send().await.expect_problem(409, "sold_out");
    let late = shop.press(&kim).await;

    let now = shop.now().await;
    assert_eq!((&now["totals"]["reserved"], sum(&now, "too_late"), sum(&now, "failed")), (&json!(2), 2, 0), "{now}");
    assert!(now["totals"]["purchase_p99_micros"].is_u64() && routes(&now).contains(&"POST /drops/{id}/buy"), "{now}");
    assert_eq!((&now["drops"][0]["id"], &now["drops"][0]["reserved"]), (&json!(shop.drop), &json!(2)));

    let records = shop.node.state.telemetry.records_of(late.header("x-request-id"));
    let details = ["component", "purchase", "drop_id"].map(|name| records[0].detail(name));
    assert_eq!(details, [Some("orders"), Some("too_late"), Some(shop.drop.as_str())]);
}

#[tokio::test]
async fn a_node_that_starts_counts_the_last_hour_however_many_entries_it_has() {
    let mut shop = Watched::new().await;
    let ada = shop.node.account("ada", "buyer").await;
    shop.node.buy(&ada, &shop.drop, 1, "long-ago").send().await.expect(201);
    shop.node.backend.advance(2 * 3_600_000);
    let eve = shop.node.account("eve", "buyer").await;
    shop.node.buy(&eve, &shop.drop, 1, "lately").send().await.expect(201);
    for _ in 0..2_500 {
        shop.node.backend.advance(10);
    }

    shop.operator = shop.node.account("otto", "operator").await;
    shop.sampler = Sampler::new(shop.node.state.clone());
    shop.now().await;
    let hour = shop.read("/v1/admin/now?range=1h").await;
    assert_eq!((&hour["totals"]["reserved"], &hour["drops"][0]["reserved"]), (&json!(1), &json!(1)), "{hour}");

    // Only the log outlasts a restart.
    let marks = ["orders", "orders_by_drop", "errors", "last_minute"].map(|name| hour["incomplete"][name].as_bool());
    assert_eq!(marks, [false, false, true, true].map(Some));
}

#[tokio::test]
async fn totals_are_marked_if_their_events_were_trimmed() {
    let mut shop = Watched::new().await;
    let cookies = shop.node.sign_in_by_form("olga").await;
    let ada = shop.node.account("ada", "buyer").await;
    shop.node.buy(&ada, &shop.drop, 1, "trimmed").send().await.expect(201);
    shop.node.backend.truncate_event_log();
    shop.node.backend.truncate_event_log();
    shop.node.backend.advance(5_000);

    let now = shop.now().await;
    assert_eq!((&now["totals"]["reserved"], &now["incomplete"]["orders"]), (&json!(0), &json!(true)), "{now}");
    let page = shop.page("/ops", &cookies).await.expect(200).text;
    let (_, from_label) = page.split_once("<dt>Reserved</dt>").unwrap();
    assert!(from_label.split_once("</dd>").unwrap().0.contains("at least"), "{page}");
}

#[tokio::test]
async fn a_new_shop_has_exact_figures_and_a_chart_that_begins_with_them() {
    let mut shop = Watched::new().await;
    let cookies = shop.node.sign_in_by_form("olga").await;
    let now = shop.now().await;
    assert!(now["incomplete"].as_object().unwrap().values().all(|mark| *mark == false), "{now}");

    let page = shop.page("/ops", &cookies).await.expect(200).text;
    assert!(page.contains(r#"viewBox="0 0 300 1000""#), "the chart has thirty of the 120 seconds: {page}");
    assert!(!page.contains(r#"class="unknown""#) && !page.contains("<small>at least"), "{page}");
}

#[tokio::test]
async fn a_failed_click_is_listed_with_its_cause_and_a_failed_probe_is_not() {
    let mut shop = Watched::new().await;
    let ben = shop.visit("ben").await;
    shop.node.state.drain(true);
    shop.node.get("/readyz").send().await.expect(503);
    shop.node.backend.fail_with(Some(ProposeError::DiskFull));
    let failed = shop.press(&ben).await;
    shop.node.backend.fail_with(None);

    let id = failed.header("x-request-id");
    let errors = shop.read("/v1/admin/errors").await;
    let [cause] = &errors["causes"].as_array().unwrap()[..] else { panic!("{errors}") };
    assert_eq!((&cause["component"], &cause["correlation_ids"]), (&json!("orders"), &json!([id])));
    assert!(cause["message"].as_str().unwrap().contains("disk"), "{cause}");

    let now = shop.now().await;
    assert_eq!((&now["totals"]["errors"], sum(&now, "failed")), (&json!(1), 1), "{now}");
}

#[tokio::test]
async fn an_errors_text_stays_text_and_its_id_leads_to_it() {
    let shop = Watched::new().await;
    let cookies = shop.node.sign_in_by_form("olga").await;
    shop.node.state.telemetry.record_error(&ErrorReport {
        component: Component::Notifications,
        message: "a webhook was not delivered",
        reason: "<script>alert(1)</script> for kim@example.com",
        correlation_id: "an\"odd&<id>",
    });

    for path in ["/ops", "/ops/errors", "/ops/requests?id=an%22odd%26%3Cid%3E"] {
        let page = shop.page(path, &cookies).await.expect(200).text;
        assert!(page.contains("alert(1)") && page.contains("webhook was not delivered"), "{path}: {page}");
        assert!(!page.contains("<script>alert") && !page.contains("<id>") && !page.contains("kim@"), "{path}: {page}");
    }
}

#[tokio::test]
async fn invented_paths_and_methods_get_no_names_of_their_own() {
    let mut shop = Watched::new().await;
    shop.now().await;
    shop.node.backend.advance(60_000);
    shop.now().await;

    for path in ["/wp-admin", "/v1/invented", "/drops/drp_invented", "/drops/invented/more", "/@invented", "/help/x"] {
        shop.node.get(path).header("host", "localhost").send().await;
    }
    shop.node.call("PURGE", "/help").header("host", "localhost").send().await;

    let now = shop.now().await;
    let mut named = routes(&now);
    named.retain(|route| *route != "GET /v1/admin/now");
    named.sort_unstable();
    assert_eq!(named, ["GET /@{handle}", "GET /drops/{id}", "GET /help/{name}", "other"]);
}

#[test]
fn each_service_has_routes_of_the_api_and_pages() {
    let pages = livedrop_pages::route_names();
    for component in Component::ALL {
        assert!(ROUTES.table.declared().iter().any(|route| route.component == component), "{component:?}");
        assert!(pages.iter().any(|(_, _, of_page)| *of_page == component), "{component:?}");
    }
}

#[tokio::test]
async fn only_an_operators_refresh_token_reads_the_figures_and_only_without_a_majority() {
    let shop = Watched::new().await;
    let refresh_token = async |name| shop.node.sign_in(name).await["refresh_token"].as_str().unwrap().to_owned();
    let (operator, creator) = (refresh_token("olga").await, refresh_token("mira").await);
    let status = async |path: &str, token: &str| shop.node.get(path).token(token).send().await.status;
    assert_eq!(status("/v1/admin/now", &operator).await, 401);

    shop.node.backend.fail_with(Some(ProposeError::NoQuorum));
    assert_eq!(status("/v1/admin/now", &operator).await, 200);
    assert_eq!(status("/v1/admin/errors", &operator).await, 200);
    assert_ne!(status("/v1/admin/now", &creator).await, 200);
    assert_ne!(status("/v1/admin/accounts", &operator).await, 200);
}

#[tokio::test]
async fn an_unknown_range_is_refused() {
    let shop = Watched::new().await;
    assert_eq!(shop.read("/v1/admin/now?range=1h").await["points"].as_array().unwrap().len(), 120);
    shop.node.get("/v1/admin/now?range=1y").token(&shop.operator).send().await.expect_invalid_fields(&["range"]);
}
