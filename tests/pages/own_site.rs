//! A drop on a creator's own site: what the creator copies, and what a visitor allows.

use http::{StatusCode, header};
use livedrop_in_process_shop::PASSWORD;
use serde_json::json;

use super::browser::{Browser, PageResponse};
use super::guests::{press, stranger};
use super::sample_shop::{sample_shop, shop_with_terms};

const CONNECT: &str = "/connect?drop=drp_live&origin=https://mira.example";

#[tokio::test]
async fn a_visitor_allows_a_site_to_place_orders() {
    let shop = sample_shop().await;
    let mut ada = Browser::new(&shop);
    let sign_in = ada.get(CONNECT).await.location().to_owned();
    let fields = [("email", "ada@demo.example"), ("password", PASSWORD)];
    assert_eq!(ada.submit_form(&sign_in, "/sign-in", &fields).await.location(), CONNECT);

    let page = ada.get(CONNECT).await;
    let question = "<bdi>mira.example</bdi> will be able to reserve <bdi>Mira</bdi>'s drops for you,";
    assert!(page.text.contains(question) && !page.text.contains("connect.js"), "{}", page.text);
    assert!(page.header(header::CONTENT_SECURITY_POLICY).contains("frame-ancestors 'none'"));
    let form = page.form(&CONNECT.replace('&', "&#38;"));
    let fields: Vec<_> = form.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    let allowed = ada.post(CONNECT, &fields).await;
    let (_, after) = allowed.text.split_once("data-key=\"").expect("the page hands the key over");
    let (key, after) = after.split_once('"').unwrap();
    let is_for_site = after.trim_start().starts_with("data-origin=\"https://mira.example\"");
    assert!(allowed.text.contains("connect.js") && is_for_site, "{}", allowed.text);
    shop.reserve(key, "ord_1", "drp_live", 1).await;
    assert_eq!(allowed.header(header::CACHE_CONTROL), "private, no-store");
    let sent = r#"POST /v1/me/api_keys {"rights":["buy"],"expires_in_days":90,"site":{"creator_id":"usr_mira","origin":"https://mira.example"}}"#;
    assert_eq!(shop.count_requests(sent), 1, "{:?}", shop.requests());

    for other in ["https://mira.example.org", "http://mira.example", "null", ""] {
        let address = format!("/connect?drop=drp_live&origin={other}");
        for page in [ada.get(&address).await, ada.post(&address, &fields).await] {
            assert_eq!(page.status, StatusCode::FORBIDDEN, "{other}");
            assert!(page.text.contains("allowed to sell this drop") && !page.text.contains("ldk_"), "{other}");
        }
    }
    assert_eq!(shop.count_requests("POST /v1/me/api_keys"), 1);
}

/// Presses the button of the popup, with one field filled in.
async fn allow(browser: &mut Browser, page: &PageResponse, field: (&str, &str)) -> PageResponse {
    let hidden = page.form(&CONNECT.replace('&', "&#38;"));
    let mut fields: Vec<_> = hidden.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    fields.retain(|(name, _)| *name != field.0);
    fields.push(field);
    browser.post(CONNECT, &fields).await
}

#[tokio::test]
async fn an_email_address_and_its_code_are_enough_to_allow_a_site() {
    let shop = shop_with_terms(json!({"share_per_source": false})).await;
    for name in ["newcomer", "ada", "guest", "confirmed"] {
        let email = livedrop_in_process_shop::email(name);
        let mut browser = stranger(&shop);
        if matches!(name, "guest" | "confirmed") {
            press(&mut browser, "/creators/usr_mira/follow", &[("email", &email)]).await;
        }
        if name == "confirmed" {
            shop.verify_email(name).await;
        }

        let popup = browser.get(CONNECT).await;
        assert!(popup.text.contains("class=\"maker\"") && !popup.text.contains("name=\"password\""), "{name}");
        let asked = allow(&mut browser, &popup, ("email", &email)).await;
        assert!(asked.text.contains("name=\"email_code\"") && !asked.text.contains("ldk_"), "{name}: {}", asked.text);
        let wrong = allow(&mut browser, &asked, ("email_code", "12345")).await;
        assert!(wrong.status == StatusCode::UNPROCESSABLE_ENTITY && !wrong.text.contains("ldk_"), "{name}");

        let allowed = allow(&mut browser, &wrong, ("email_code", &shop.mailed_code(name))).await;
        let (_, after) = allowed.text.split_once("data-key=\"").expect("the page hands the key over");
        let (key, _) = after.split_once('"').unwrap();
        shop.reserve(key, &format!("ord_{name}"), "drp_live", 1).await;
        assert_eq!(browser.get(&format!("/orders/ord_{name}")).await.status, StatusCode::OK, "{name} can pay");
    }
}

#[tokio::test]
async fn an_order_of_another_buyer_leads_to_a_key_of_the_visitor() {
    let shop = sample_shop().await;
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    let placed = "/orders/ord_1?drop=drp_live&origin=https%3A%2F%2Fmira.example";
    assert_eq!(ben.get(placed).await.location(), "/connect?drop=drp_live&origin=https%3A%2F%2Fmira.example");
    assert_eq!(ben.get("/orders/ord_1").await.status, StatusCode::NOT_FOUND);
    shop.reserve("ben", "ord_2", "drp_live", 1).await;
    assert_eq!(ben.get(&placed.replace("ord_1", "ord_2")).await.status, StatusCode::OK, "this one is his");
}

#[tokio::test]
async fn a_creator_names_a_site_and_copies_a_drop_into_it() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = "/studio/site";
    let typed = [("origin", "mira.example/lamps"), ("origin", " "), ("origin", "http://localhost:8000")];
    assert_eq!(mira.submit_form(page, page, &typed).await.location(), "/studio/site?saved=1");
    let sites = shop.get("mira", "/v1/me/sites").await;
    assert_eq!(sites["origins"], json!(["https://mira.example", "http://localhost:8000"]));
    let refused = mira.submit_form(page, page, &[("origin", "http://mira.example")]).await;
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    for text in ["id=\"field-origin-0-error\">Must be", "value=\"http://mira.example\""] {
        assert!(refused.text.contains(text), "{text} in\n{}", refused.text);
    }

    let shown = mira.get(page).await.text;
    let lines = "script async src=\"https://shop.example/embed.js\"\n  data-drop=\"drp_soon\"";
    assert!(shown.contains(lines) && !shown.contains("data-drop=\"drp_over\""), "{shown}");
    let example = mira.get("/studio/drops/drp_live/site.html").await;
    assert_eq!(example.header(header::CONTENT_DISPOSITION), "attachment; filename=\"index.html\"");
    let script = "<script async src=\"https://shop.example/embed.js\"\n  data-drop=\"drp_live\"></script>";
    assert!(example.text.contains(script), "{}", example.text);
    let script = Browser::new(&shop).get("/embed.js").await;
    assert_eq!(script.header(header::CONTENT_TYPE), "text/javascript; charset=utf-8");
    assert_eq!(script.header(header::CACHE_CONTROL), "public, max-age=3600");
}

#[tokio::test]
async fn any_site_can_read_the_look_for_an_embed() {
    let shop = sample_shop().await;
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "market", "colour": "#f6b93b"})).await;
    let mut site = Browser::new(&shop);

    let look = site.get("/embed/looks/usr_mira").await;
    assert_eq!(look.header(header::ACCESS_CONTROL_ALLOW_ORIGIN), "*");
    for part in ["--accent:#f6b93b", "--paper:", "--round-button:28px", "young-serif-latin.woff2"] {
        assert!(look.text.contains(part), "{part} in {}", look.text);
    }
    assert_eq!(site.get("/embed/looks/usr_ada").await.status, StatusCode::NOT_FOUND);
}
