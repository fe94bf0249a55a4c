//! Helpers' links: what they open, and what they do not.

use std::collections::BTreeSet;

use http::header;
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::super::browser::{Browser, PageResponse};
use super::super::sample_shop::add_drop;
use super::{address, assert_page, buy, shop_that_ships, submit};

const LINKS: &str = "/studio/helpers";
const COOKIE: &str = "livedrop_helper";
const SLOT: &str = "2026-11-23T15:00:00Z";

/// `ord_1` and `ord_2` are to be shipped, and `ord_3` is picked up today.
async fn busy_shop() -> (Shop, Browser) {
    let (shop, mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 2, address("Ada Berg")).await;
    buy(&shop, "ben", "ord_2", "drp_tee", 1, address("Ben Kahl")).await;

    let pickup = json!({"place": "Market", "slots": [{"starts_at": SLOT, "ends_at": "2026-11-23T17:00:00Z"}]});
    add_drop(&shop, "cake", "Plum Cake", json!({"pickup": pickup, "price": euros(4_900)})).await;
    shop.reserve("ada", "ord_3", "drp_cake", 1).await;
    shop.call("ada", "PUT /v1/orders/ord_3/pickup", json!({"name": "Ada Berg", "starts_at": SLOT})).await;
    shop.pay("ada", "ord_3").await;
    (shop, mira)
}

async fn new_link(mira: &mut Browser) -> String {
    let page = mira.submit_form(LINKS, LINKS, &[("name", "Kim <b>")]).await;
    assert_page(&page, 200, &["Kim &#60;b&#62;"]);
    page.text.split_once("<code data-copy tabindex=\"0\">").unwrap().1.split('<').next().unwrap().to_owned()
}

async fn open(mut browser: Browser, link: &str) -> Browser {
    let opened = browser.submit_form("/staff", "/staff", &[("link", link)]).await;
    assert_eq!(opened.location(), "/staff/shipping");
    browser
}

/// The method and a path of each route below a folder.
fn routes_below(folder: &str) -> Vec<(String, String)> {
    let mut routes = Vec::new();
    for (method, template, _) in livedrop_pages::route_names().into_iter().filter(|route| route.1.starts_with(folder)) {
        let mut path = template.replace("{shipment}", "1").replace("{list}", "parcels");
        for (kind, id) in [("drops", "drp_mug"), ("orders", "ord_1"), ("products", "prd_mug")] {
            path = path.replace(&format!("{kind}/{{id}}"), &format!("{kind}/{id}"));
        }
        routes.push((method.to_string(), path.replace(['{', '}'], "")));
    }
    routes
}

/// A form has the browser's CSRF token, and no other field.
async fn call(browser: &mut Browser, method: &str, path: &str) -> PageResponse {
    if method == "GET" {
        return browser.get(path).await;
    }
    let token = browser.get("/staff").await.hidden("/staff", "form_token");
    browser.post(path, &[("form_token", &token)]).await
}

#[track_caller]
fn assert_has_no_money(page: &PageResponse, path: &str) {
    let shown = page.text.split_once("<body>").map_or(page.text.as_str(), |(_, body)| body);
    for money in ["€", "EUR ", "\"EUR", ",EUR", "XXX ", "XXX\u{a0}", "49.00", "53.90", "102.90", "0.00", ">Free<"] {
        assert!(!shown.replace(":00.00", "").replace("0.000Z", "").contains(money), "{path} has {money}:\n{shown}");
    }
}

#[tokio::test]
async fn whoever_ships_is_told_of_an_address_that_may_have_changed_since_the_slip() {
    let (shop, mut mira) = busy_shop().await;
    let link = new_link(&mut mira).await;
    let kim = open(Browser::new(&shop), &link).await;
    shop.call("ben", "PUT /v1/orders/ord_2/address", address("Benno Kahl")).await;

    for (mut browser, folder) in [(mira, "/studio"), (kim, "/staff")] {
        for (path, warnings) in [
            ("shipping", 1),
            ("shipping/ship?order=ord_1", 0),
            ("shipping/ship?order=ord_1&order=ord_2", 1),
            ("orders/ord_1", 0),
            ("orders/ord_2", 1),
        ] {
            let page = browser.get(&format!("{folder}/{path}")).await;
            assert_eq!(page.text.matches("Check your label").count(), warnings, "{folder}/{path}");
        }
    }
}

#[tokio::test]
async fn every_page_that_a_helper_can_reach_has_no_money_and_no_way_into_the_studio() {
    let (shop, mut mira) = busy_shop().await;
    super::ship(&shop, "ord_2", "JD01").await;
    let link = new_link(&mut mira).await;
    let mut kim = open(Browser::new(&shop), &link).await;

    let mut open = vec!["/staff".to_owned(), "/staff/shipping/ship?order=ord_1".to_owned()];
    let mut seen = BTreeSet::new();
    while let Some(path) = open.pop() {
        // Earlier pickups go back for ever, and a workbook has the same cells as its CSV file.
        if path.contains("from=") || path.contains("xlsx") || !seen.insert(path.clone()) {
            continue;
        }
        let page = kim.get(&path).await;
        assert_page(&page, 200, &[]);
        assert_has_no_money(&page, &path);
        assert!(page.header(header::CACHE_CONTROL).contains("no-store"), "{path}");
        assert!(!page.text.contains("=\"/studio/") && !page.text.contains("ldk_"), "{path}:\n{}", page.text);

        let links = page.text.split("href=\"/staff").skip(1).filter_map(|rest| rest.split('"').next());
        open.extend(links.map(|rest| format!("/staff{rest}").replace("&#38;", "&").replace("&amp;", "&")));
    }
    for (_, path) in routes_below("/staff").into_iter().filter(|(method, _)| method == "GET") {
        let of_shipped = path.replace("ord_1/shipments", "ord_2/shipments");
        assert!(seen.iter().any(|url| url.split('?').next() == Some(&of_shipped)), "{path} is not among {seen:?}");
    }
}

#[tokio::test]
async fn a_link_opens_no_page_of_the_studio() {
    let (shop, mut mira) = busy_shop().await;
    let link = new_link(&mut mira).await;
    let mut kim = open(Browser::new(&shop), &link).await;

    let before = shop.log_index();
    for (method, path) in routes_below("/studio") {
        let page = call(&mut kim, &method, &path).await;
        assert!(!page.status.is_success(), "{method} {path}");
        assert_has_no_money(&page, &path);
    }
    // The first use of a key is noted.
    assert!(shop.log_index() <= before + 1);
}

#[tokio::test]
async fn no_session_and_no_other_key_opens_the_pages_of_helpers() {
    let (shop, _) = busy_shop().await;
    shop.sign_in("mira").await;
    let key = shop.call("mira", "POST /v1/me/api_keys", json!({"name": "Till", "rights": ["read", "fulfil"]})).await;
    let key = key["key"].as_str().unwrap();
    let mut program = Browser::new(&shop);
    for wrong in [key, "", "ldk_ä;", &shop.token("mira")] {
        let refused = program.submit_form("/staff", "/staff", &[("link", wrong)]).await;
        assert_page(&refused, 403, &["Open the whole link"]);
    }
    program.cookies.insert(COOKIE.to_owned(), key.to_owned());

    let mut browsers = vec![Browser::new(&shop), program];
    for name in ["ada", "mira", "ops"] {
        browsers.push(Browser::signed_in(&shop, name).await);
    }
    for browser in &mut browsers {
        for (method, path) in routes_below("/staff/").into_iter().filter(|(_, path)| path != "/staff/leave") {
            assert_page(&call(browser, &method, &path).await, 403, &["Open the whole link"]);
        }
    }
    for name in ["ada", "ops"] {
        for (method, path) in [("GET", LINKS), ("POST", LINKS), ("POST", "/studio/helpers/key_1/revoke")] {
            assert_page(&call(&mut Browser::signed_in(&shop, name).await, method, path).await, 403, &["for creators"]);
        }
    }
}

#[tokio::test]
async fn a_helper_ships_and_hands_over_beside_a_session_and_is_named() {
    let (_shop, mut mira) = busy_shop().await;
    let link = new_link(&mut mira).await;
    let mut both = open(mira, &link).await;

    let form = both.get("/staff/shipping/ship?order=ord_1").await;
    let without_token = both.post("/staff/shipping/ship", &[("carrier", "DHL"), ("ord_1", "JD01")]).await;
    assert_eq!(without_token.status, 403);
    let shipped = submit(&mut both, &form, "/staff/shipping/ship", &[("carrier", "DHL"), ("ord_1", "JD01")]).await;
    assert_eq!(shipped.location(), "/staff/shipping?shipped=1");
    let edit = "/staff/orders/ord_1/shipments/1";
    assert_eq!(both.submit_form(edit, &format!("{edit}/undo"), &[]).await.location(), "/staff/orders/ord_1?done=undo");

    let import = "/staff/shipping/import";
    let table = "order_id,carrier,tracking_number\nord_2,DHL,JD02\n";
    assert_page(&both.submit_form(import, import, &[("table", table)]).await, 200, &[]);
    let pickups = "/staff/shipping/pickups";
    let collected = both.submit_form(&format!("{pickups}?today=1"), pickups, &[("collect", "ord_3")]).await;
    assert_eq!(collected.location(), format!("{pickups}?today=1#ord_3"));

    for (order, event) in [("ord_1", "Shipment removed"), ("ord_2", "JD02"), ("ord_3", "Collected")] {
        assert_page(&both.get(&format!("/studio/orders/{order}")).await, 200, &[event, "by Kim &#60;b&#62;", "€"]);
    }
    both.submit_form("/staff", "/staff/leave", &[]).await;
    assert_eq!(both.get("/staff/shipping").await.status, 403);
    assert_eq!(both.get("/studio/shipping").await.status, 200);
}

#[tokio::test]
async fn a_revoked_link_stops_at_once() {
    let (shop, mut mira) = busy_shop().await;
    assert_page(&mira.submit_form(LINKS, LINKS, &[("name", " ")]).await, 422, &[]);
    let link = new_link(&mut mira).await;
    let mut kim = open(Browser::new(&shop), &link).await;
    let form = kim.get("/staff/shipping/ship?order=ord_1").await;

    let listed = mira.get(LINKS).await;
    assert!(!listed.text.contains("ldk_"), "a link is shown once");
    let revoke = listed.text.split('"').find(|part| part.ends_with("/revoke")).unwrap();
    assert_eq!(submit(&mut mira, &listed, revoke, &[]).await.location(), LINKS);

    assert_page(&kim.get("/staff/shipping").await, 403, &["ask the seller for a new one"]);
    assert_page(&submit(&mut kim, &form, "/staff/shipping/ship", &[("carrier", "DHL"), ("ord_1", "")]).await, 403, &[]);
    assert_eq!(shop.call("mira", "GET /v1/me/sales/ord_1", Value::Null).await["fulfillment"], "to_ship");
    assert_eq!(kim.submit_form("/staff", "/staff", &[("link", &link)]).await.status, 403);
}
