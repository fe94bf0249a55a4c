//! What pages consist of: their size, their security headers, and what they show in every status of a drop.

use aws_lc_rs::digest::{SHA256, digest};
use axum::body::Body;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http::{Request, StatusCode, header};
use livedrop_in_process_shop::{Fault, INJECTED_REQUEST_ID, PASSWORD, Shop, euros};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, add_drop_of, add_links, add_product, change_status, sample_shop, shop_with_terms};

/// What a first visit of a typical public page may download, in compressed bytes. The HTML, which includes the styles,
/// fits into TCP's initial congestion window.
const HTML_MAX: usize = 14 << 10;
const SCRIPTS_MAX: usize = 30 << 10;

pub(super) const PUBLIC_PAGES: [&str; 28] = [
    "/@mira",
    "/@mira/dock-worker-jacket",
    "/",
    "/search?q=moon",
    "/drops/drp_live",
    "/drops/drp_soon",
    "/drops/drp_live/express",
    "/drops/drp_gone/draw",
    "/drops/drp_low/line?statement=tok_late",
    "/drops/drp_over/ledger",
    "/creators/usr_mira",
    "/creators/usr_mira/archive",
    "/creators/usr_mira/terms",
    "/sign-in",
    "/sign-up",
    "/creators/usr_mira/follow",
    "/report?page=/drops/drp_live",
    "/withdrawal",
    "/forgot",
    "/reset/good",
    "/code",
    "/confirm/tok_nell",
    "/email/good",
    "/email/good/undo",
    "/lost/good",
    "/leave/good",
    "/invited/inv_1",
    "/outbox",
];
pub(super) const BUYER_PAGES: [&str; 13] = [
    "/orders",
    "/orders/ord_1",
    "/orders/ord_2/receipt",
    "/following",
    "/inbox",
    "/settings",
    "/settings/sign-in",
    "/settings/sign-in/app",
    "/settings/sessions",
    "/settings/keys",
    "/settings/close",
    "/drops/drp_gone",
    "/connect?drop=drp_live&origin=https://mira.example",
];
pub(super) const CREATOR_PAGES: [&str; 56] = [
    "/studio",
    "/studio/products/new",
    "/studio/products/prd_live",
    "/studio/products",
    "/studio/drops/new",
    "/studio/drops/new?product=prd_live",
    "/studio/drops/new?from=drp_live",
    "/studio/drops/drp_soon/edit",
    "/studio/drops/drp_live/edit",
    "/studio/drops/new?pick=prd_live&pick=prd_soon",
    "/studio/drops/drp_live/items",
    "/studio/drops/drp_over/items",
    "/studio/defaults",
    "/studio/discounts",
    "/studio/helpers",
    "/studio/sell",
    "/studio/drops/drp_live",
    "/studio/drops/drp_soon",
    "/studio/orders",
    "/studio/orders?status=unpaid",
    "/studio/orders?drop=drp_live&sku=default",
    "/studio/orders/refund?drop=drp_live&sku=default",
    "/studio/orders/ord_2/swap?sku=default",
    "/studio/orders/ord_1",
    "/studio/orders/ord_2",
    "/studio/orders/ord_2/address",
    "/studio/orders/ord_2/refund",
    "/studio/orders/ord_2/refund/review?what=all",
    "/studio/orders/ord_2/ship",
    "/studio/shipping",
    "/studio/shipping/ship?all=on",
    "/studio/shipping/import",
    "/studio/shipping/pickups",
    "/studio/shipping/slips?drop=drp_live&slips=page",
    "/studio/drops/drp_live/shared-addresses",
    "/studio/earnings",
    "/studio/customers",
    "/studio/followers",
    "/studio/shop",
    "/studio/profile",
    "/studio/look",
    "/studio/payments",
    "/studio/seller-details",
    "/studio/site",
    "/studio/webhooks",
    "/studio/drops",
    "/studio/drops/drp_live/share",
    "/studio/drops/drp_live/delay",
    "/studio/drops/drp_live/end",
    "/studio/drops/drp_live/cancel",
    "/studio/drops/drp_live/unchecked",
    "/studio/followers/invite",
    "/studio/messages",
    "/studio/messages?drop=drp_live",
    "/studio/notifications",
    "/studio/takedowns",
];

/// How an element begins that has data.
const DATA: &str = "script type=\"application/ld+json\"";

pub(super) const OPERATOR_PAGES: [&str; 6] =
    ["/ops", "/ops/audit", "/ops/errors", "/ops/cluster", "/ops/reports", "/ops/requests?id=req_1"];

/// A shop in which each of those pages has something to show.
pub(super) async fn busy_shop() -> Shop {
    let ships_to = json!([{"country": "DE", "postage": euros(490)}]);
    let shop = shop_with_terms(json!({"per_customer_limit": 2, "ships_to": ships_to})).await;
    add_links(&shop).await;
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    add_drop(&shop, "new", "Tide Clock", json!({})).await;

    let code = json!({"code": "TEN", "percent_off": "10", "minimum": euros(1_000), "max_uses": 5});
    shop.call("mira", "POST /v1/me/discount_codes", code).await;

    shop.reserve("ada", "ord_1", "drp_new", 1).await;
    shop.reserve("ada", "ord_2", "drp_live", 1).await;
    shop.call("ada", "PUT /v1/orders/ord_2/discount_code", json!({"code": "TEN"})).await;
    let address = json!({"name": "Ada", "line1": "Kai 1", "postal_code": "01067", "city": "Dresden", "country": "DE"});
    shop.call("ada", "PUT /v1/orders/ord_2/address", address).await;
    shop.pay("ada", "ord_2").await;

    shop.sign_in("ada").await;
    shop.add_passkey("ada").await;
    shop.call("ada", "POST /v1/me/api_keys", json!({"name": "Till", "rights": ["read"]})).await;
    shop.send_mails().await;

    let mut ben = Browser::signed_in(&shop, "ben").await;
    let purchase = [("key", "late"), ("sku", "default"), ("quantity", "4")];
    let refused = ben.submit_form("/drops/drp_low", "/drops/drp_low/buy", &purchase).await;
    let token = refused.hidden("/drops/drp_low/buy", "form_token");
    let asked = ben.post("/drops/drp_low/why", &[&purchase[..], &[("form_token", &token)]].concat()).await;
    shop.name("tok_late", asked.location().split_once("statement=").expect("the shop signs a statement").1);
    shop
}

#[tokio::test]
async fn pages_load_only_files_of_this_site() {
    let shop = busy_shop().await;
    let visitors = [
        (Browser::new(&shop), &PUBLIC_PAGES[..]),
        (Browser::signed_in(&shop, "ada").await, &BUYER_PAGES[..]),
        (Browser::signed_in(&shop, "mira").await, &CREATOR_PAGES[..]),
        (Browser::signed_in(&shop, "ops").await, &OPERATOR_PAGES[..]),
    ];
    for (mut browser, addresses) in visitors {
        for address in addresses {
            let page = browser.get(address).await;
            assert_eq!(page.status, StatusCode::OK, "{address}: {}", page.text);
            for file in linked_files(&page.text) {
                assert!(file.starts_with('/') && !file.starts_with("//"), "{address} asks for {file}");
                assert_eq!(browser.get(&file).await.status, StatusCode::OK, "{address}: {file}");
            }
        }
    }
}

#[tokio::test]
async fn typical_public_pages_are_small_when_compressed() {
    async fn compressed_size(browser: &mut Browser, address: &str) -> usize {
        let request = Request::get(address).header(header::ACCEPT_ENCODING, "gzip");
        let response = browser.send(request.body(Body::empty()).unwrap()).await;
        assert_eq!(response.header(header::CONTENT_ENCODING), "gzip", "{address}");
        response.size
    }
    let shop = busy_shop().await;
    let mut browser = Browser::new(&shop);
    for address in ["/", "/@mira", "/drops/drp_live", "/drops/drp_soon"] {
        let html = compressed_size(&mut browser, address).await;
        assert!(html <= HTML_MAX, "{address}: {html} bytes");
        let mut scripts = 0;
        for file in linked_files(&browser.get(address).await.text).iter().filter(|file| file.ends_with(".js")) {
            scripts += compressed_size(&mut browser, file).await;
        }
        assert!((1..=SCRIPTS_MAX).contains(&scripts), "{address}: {scripts} bytes of scripts");
    }
}

/// The files that a page loads: scripts, styles, images, and what `shop.js` prefetches.
fn linked_files(html: &str) -> Vec<String> {
    let fetches = |tag: &&str| ["script ", "link ", "img ", "style "].iter().any(|name| tag.starts_with(name));
    let named = |tag| {
        let names = ["src=\"", "href=\"", "data-then=\"", "data-file=\""].into_iter();
        names.filter_map(move |name| Some(str::split_once(tag, name)?.1.split_once('"')?.0.to_owned()))
    };
    let loaded = html.split('<').filter(fetches).filter(|tag| !tag.contains("rel=\"canonical\""));
    loaded.flat_map(named).collect()
}

#[tokio::test]
async fn pages_have_no_inline_scripts_or_styles() {
    let shop = sample_shop().await;
    let mut browser = Browser::signed_in(&shop, "ada").await;
    for address in ["/", "/drops/drp_live", "/search?q=%3Cscript%3Ealert(1)%3C/script%3E", "/nothing"] {
        let page = browser.get(address).await;
        let policy = page.header(header::CONTENT_SECURITY_POLICY);
        assert!(policy.contains("default-src 'self'") && !policy.contains("unsafe"), "{policy}");
        assert_eq!(page.header(header::X_CONTENT_TYPE_OPTIONS), "nosniff");
        // Data for search engines is no script.
        let scripts = page.text.split('<').filter(|tag| tag.starts_with("script") && !tag.starts_with(DATA));
        for tag in scripts {
            assert!(tag.contains(" src=\"/static/") && tag.ends_with('>') || tag.ends_with(">\n"), "{address}: <{tag}");
        }
        assert!(!page.text.contains(" style=\"") && !page.text.contains(" onclick="), "{address}");
    }
}

#[tokio::test]
async fn styles_are_inlined_in_the_first_page_and_linked_afterwards() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    let first = browser.get("/").await;
    let policy = first.header(header::CONTENT_SECURITY_POLICY).to_owned();
    let styles: Vec<&str> = first
        .text
        .split("<style ")
        .skip(1)
        .filter_map(|after| Some(after.split_once('>')?.1.split_once("</style>")?.0))
        .collect();
    assert_eq!(styles.len(), 3);
    for style in &styles {
        let sha256 = STANDARD.encode(digest(&SHA256, style.as_bytes()));
        assert!(policy.contains(&format!("'sha256-{sha256}'")), "the page's own policy forbids its styles: {policy}");
    }
    let files = linked_files(&first.text).into_iter().filter(|file| file.ends_with(".css"));
    for (file, style) in files.zip(styles) {
        assert_eq!(browser.get(&file).await.text, style, "{file} is fetched for the pages to come");
    }
    let request = Request::get("/search").header("sec-fetch-site", "same-origin").body(Body::empty()).unwrap();
    let next = browser.send(request).await;
    assert!(!next.text.contains("<style") && next.text.contains("<link rel=\"stylesheet\" href=\"/static/"));
    assert!(next.header(header::CONTENT_SECURITY_POLICY).contains("style-src 'self';"));
}

#[tokio::test]
async fn user_input_is_escaped() {
    let shop = sample_shop().await;
    let name = "<img src=x onerror=alert(1)> & \"friends\"";
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    add_drop(&shop, "odd", name, json!({})).await;
    let mut browser = Browser::signed_in(&shop, "ada").await;
    for address in ["/", "/drops/drp_odd", "/search", "/inbox", "/creators/usr_mira"] {
        let page = browser.get(address).await;
        assert!(page.text.contains("friends"), "{address}");
        assert!(!page.text.contains("<img src=x") && !page.text.contains("<script>"), "{address}");
    }
}

#[tokio::test]
async fn user_input_has_its_own_text_direction() {
    const HEBREW: &str = "כוס קרמיקה 12";
    let shop = busy_shop().await;
    let visitors = [
        (Browser::new(&shop), &PUBLIC_PAGES[..]),
        (Browser::signed_in(&shop, "ada").await, &BUYER_PAGES[..]),
        (Browser::signed_in(&shop, "mira").await, &CREATOR_PAGES[..]),
    ];
    // Names, descriptions, tags and sizes.
    let written =
        ["Mira", "Ada", "Ceramic Moon Lamp", "Harbor Lantern", "Tide Clock", "Hand-thrown, glazed twice.", "home"];
    for text in written {
        shop.inject(Fault::Replace(text, HEBREW));
    }
    shop.inject(Fault::Replace("\"sku\":\"default\"", "\"sku\":\"כוס קרמיקה 12\""));
    let mut seen = 0;
    for (mut browser, addresses) in visitors {
        for address in addresses.iter().chain(&["/products/prd_live"]) {
            let page = browser.get(address).await.text;
            let texts =
                page.split('<').filter_map(|part| part.split_once('>')).filter(|(_, text)| text.contains(HEBREW));
            for (tag, text) in texts {
                // The direction of input fields is set by the stylesheet.
                let is_unseen = tag.starts_with("textarea") || tag == DATA;
                let has_its_own = tag.contains("dir=\"auto\"") || tag.starts_with("bdi") || is_unseen;
                assert!(has_its_own, "{address}: <{tag}>{text}");
                seen += 1;
            }
        }
    }
    assert!(seen > 60, "it was written in {seen} places only");
}

#[tokio::test]
async fn every_text_has_its_values_in_every_language() {
    let shop = busy_shop().await;
    let visitors = [
        (Browser::new(&shop), &PUBLIC_PAGES[..]),
        (Browser::signed_in(&shop, "ada").await, &BUYER_PAGES[..]),
        (Browser::signed_in(&shop, "mira").await, &CREATOR_PAGES[..]),
    ];
    for (mut browser, addresses) in visitors {
        for language in ["en", "de", "fr", "es"] {
            browser.cookies.insert("livedrop_language".into(), language.into());
            for address in addresses {
                let page = browser.get(address).await.text;
                assert!(page.contains(&format!("<html lang=\"{language}\"")), "{address}: {page}");
                // That is how a value is written that the page does not give.
                assert!(!page.contains("{$"), "{address} in {language}: {page}");
            }
        }
    }
}

#[tokio::test]
async fn every_drop_status_shows_its_actions() {
    let shop = sample_shop().await;
    let mut browser = Browser::signed_in(&shop, "ada").await;
    let states = [
        ("drp_low", "live", "<strong>3</strong> of 100 left"),
        ("drp_soon", "upcoming", "04:12"),
        ("drp_gone", "sold-out", "Sold out"),
        ("drp_paused", "paused", "Paused"),
        ("drp_over", "ended", "100</strong> of 100 sold"),
        ("drp_off", "cancelled", "all orders were refunded"),
    ];
    for (id, class, text) in states {
        let page = browser.get(&format!("/drops/{id}")).await.text;
        assert!(page.contains(&format!("id=\"state-{id}\" class=\"state {class}\"")), "{id}");
        assert!(page.contains(text), "{id}: {page}");
        // All buttons are present: the status changes which of them is visible, not the page.
        for form in ["buy", "cart"] {
            let is_open = !["ended", "cancelled"].contains(&class);
            assert_eq!(page.contains(&format!("formaction=\"/drops/{id}/{form}\"")), is_open, "{id}");
        }
    }
}

#[tokio::test]
async fn a_product_leads_to_its_drop_behind_a_hundred_newer_ones() {
    let shop = sample_shop().await;
    add_product(&shop, "boat", "Paper Boat").await;
    for number in 0..100 {
        add_drop_of(&shop, &format!("newer{number}"), "prd_boat", json!({})).await;
    }
    assert_eq!(Browser::new(&shop).get("/products/prd_live").await.location(), "/drops/drp_live");
    let page = Browser::signed_in(&shop, "mira").await.get("/studio/site").await.text;
    assert!(page.contains("data-drop=\"drp_soon\""), "{page}");
}

#[tokio::test]
async fn a_past_drop_stays_when_its_creator_closes_the_account() {
    let shop = sample_shop().await;
    for drop in ["drp_live", "drp_low", "drp_gone", "drp_paused"] {
        change_status(&shop, drop, "end").await;
    }
    change_status(&shop, "drp_soon", "cancel").await;
    shop.call("ops", "DELETE /v1/admin/accounts/usr_mira", Value::Null).await;
    let page = Browser::new(&shop).get("/drops/drp_over").await;
    assert!(page.status == StatusCode::OK && page.text.contains("by a former creator"), "{}", page.text);
    assert!(!page.text.contains("href=\"/creators/usr_mira"), "nothing links to the closed account");
}

#[tokio::test]
async fn an_anonymous_visitor_is_redirected_to_sign_in_and_back() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let mut browser = Browser::new(&shop);
    for address in ["/orders", "/inbox", "/studio", "/orders/ord_1"] {
        let response = browser.get(address).await;
        assert_eq!(response.status, StatusCode::SEE_OTHER);
        assert_eq!(response.location(), format!("/sign-in?next={}", address.replace('/', "%2F")));
    }
    let fields = [("email", "ada@demo.example"), ("password", PASSWORD)];
    let response = browser.submit_form("/sign-in?next=%2Forders", "/sign-in", &fields).await;
    assert_eq!(response.location(), "/orders");
}

#[tokio::test]
async fn only_public_pages_are_cacheable() {
    let shop = sample_shop().await;
    let mut anonymous = Browser::new(&shop);
    let shared = anonymous.get("/").await;
    assert!(shared.header(header::CACHE_CONTROL).starts_with("public"));
    assert!(shared.headers.get(header::SET_COOKIE).is_none());
    assert!(shared.headers["cdn-cache-control"].to_str().unwrap().ends_with("stale-if-error=300"));
    // The first response sets the cookie, later ones use it.
    for _ in 0..2 {
        let with_a_form = anonymous.get("/sign-in").await;
        assert_eq!(with_a_form.header(header::CACHE_CONTROL), "private, no-store");
        assert!(!with_a_form.headers.contains_key("cdn-cache-control"));
    }
    let fragment = Request::get("/").header("hx-request", "true").body(Body::empty()).unwrap();
    assert_eq!(anonymous.send(fragment).await.header(header::CACHE_CONTROL), "private, no-store");
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_eq!(ada.get("/").await.header(header::CACHE_CONTROL), "private, no-store");
    let style = linked_files(&shared.text)
        .into_iter()
        .find(|file| file.ends_with("shop.css"))
        .expect("the page links its styles");
    assert!(anonymous.get(&style).await.header(header::CACHE_CONTROL).contains("immutable"));
    // As pages of 0.8.0 ask for them.
    for name in ["shop.css", "stand.css", "desk.css", "room.css"] {
        let older = anonymous.get(&format!("/static/older/{name}")).await;
        assert_eq!((older.status, older.header(header::CACHE_CONTROL)), (StatusCode::OK, "no-cache"), "{name}");
    }
}

#[tokio::test]
async fn whole_pages_name_the_rules_for_links() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    let page = browser.get("/").await;
    let rules = page.headers["speculation-rules"].to_str().unwrap().trim_matches('"').to_owned();
    let file = browser.get(&rules).await;
    assert_eq!(file.header(header::CONTENT_TYPE), "application/speculationrules+json");
    let rules: serde_json::Value = serde_json::from_str(&file.text).unwrap();
    assert_eq!(rules["prefetch"][0]["eagerness"], "moderate");
    let fragment = Request::get("/search").header("hx-request", "true").body(Body::empty()).unwrap();
    assert!(!browser.send(fragment).await.headers.contains_key("speculation-rules"));
}

#[tokio::test]
async fn errors_are_explained_with_the_request_id() {
    let shop = sample_shop().await;
    let mut browser = Browser::new(&shop);
    let nothing = Request::get("/nothing").header(header::ACCEPT, "text/html").body(Body::empty()).unwrap();
    let nothing = browser.send(nothing).await;
    assert_eq!(nothing.status, StatusCode::NOT_FOUND);
    assert!(nothing.text.contains("We can&#39;t find that"), "{}", nothing.text);
    let gone = browser.get("/drops/drp_none").await;
    assert_eq!(gone.status, StatusCode::NOT_FOUND);
    shop.inject(Fault::Refuse(503, "no_quorum"));
    let busy = browser.get("/").await;
    assert_eq!(busy.status, StatusCode::SERVICE_UNAVAILABLE);
    assert!(!busy.text.contains("charged") && busy.text.contains(INJECTED_REQUEST_ID), "{}", busy.text);
    assert!(busy.text.contains(">Try again</a>"), "{}", busy.text);
}

#[tokio::test]
async fn an_order_that_cannot_be_read_denies_no_payment_and_reloads() {
    let shop = sample_shop().await;
    shop.buy("ada", "ord_1", "drp_live", 1).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for (status, code) in
        [(503, "no_quorum"), (503, "overloaded"), (503, "behind"), (500, "internal"), (429, "rate_limited")]
    {
        shop.clear_faults();
        shop.inject(Fault::Refuse(status, code));
        for address in ["/orders/ord_1", "/orders/ord_1/receipt", "/orders?cursor=older"] {
            let page = ada.get(address).await.text;
            for text in ["We can&#39;t show your order", "Please don&#39;t pay again", "http-equiv=\"refresh\""] {
                assert!(page.contains(text), "{code}: {text} in\n{page}");
            }
        }
        // An earlier try of the same form may have been charged, and a refresh would not send it again.
        let page = ada.post("/orders/ord_1/pay", &[]).await.text;
        assert!(!page.contains("charged") && !page.contains("http-equiv"), "{page}");
    }
}

#[tokio::test]
async fn a_page_asks_no_other_route_than_its_own() {
    let shop = sample_shop().await;
    for address in ["/drops/drp_live%2Fevents", "/drops/drp_live%3Flimit=1", "/creators/usr_mira%2fx?next=%2F"] {
        assert_eq!(Browser::new(&shop).get(address).await.status, StatusCode::NOT_FOUND, "{address}");
    }
    assert_eq!(shop.count_requests("GET /v1/drops") + shop.count_requests("GET /v1/creators"), 0);
}

#[tokio::test]
async fn a_form_with_an_unknown_outcome_is_sent_again_as_it_was() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    shop.inject(Fault::Refuse(503, "outcome_unknown"));
    let unknown = ada.post("/drops/drp_live/buy", &[]).await;
    assert_eq!(unknown.status, StatusCode::SERVICE_UNAVAILABLE);
    assert!(unknown.text.contains("Reload this page to send it again."), "{}", unknown.text);
    // A link leads to a new form, with a key of its own.
    assert!(!unknown.text.contains("Try again</a>"), "{}", unknown.text);
}
