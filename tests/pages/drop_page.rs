//! The page of a drop: what strangers see, and how its public part is kept apart from the personal one.

use http::{StatusCode, header};
use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop, add_drop_of, change_status, sample_shop, shop_with_terms};

const PAGE: &str = "/drops/drp_live";

fn sizes() -> Value {
    json!({"stock": null, "items": [{"sku": "S", "stock": 1}, {"sku": "M & L", "stock": 40}], "per_customer_limit": 3})
}

/// A visitor of a shop that takes orders from guests.
fn stranger(shop: &Shop) -> Browser {
    let mut browser = Browser::new(shop);
    browser.offers_guests = true;
    browser
}

async fn add_upcoming(shop: &Shop, id: &str, mut terms: Value) {
    terms["starts_at"] = json!("2026-11-23T13:20:00Z");
    add_drop(shop, id, "Tide Shirt", terms).await;
}

#[track_caller]
fn between<'a>(page: &'a PageResponse, start: &str, end: &str) -> &'a str {
    let part = page.text.split_once(start).and_then(|(_, rest)| rest.split_once(end));
    part.unwrap_or_else(|| panic!("{start} … {end} in\n{}", page.text)).0
}

/// Everything that `PublicPart` has rendered.
fn public_part(page: &PageResponse) -> [&str; 4] {
    [
        between(page, "<title", "</title>"),
        between(page, "<meta property=\"og:site_name\"", "</script>"),
        between(page, "<article class=\"piece\">", "<div class=\"personal\">"),
        between(page, "<div class=\"conditions\">", "</main>"),
    ]
}

#[tokio::test]
async fn the_public_part_is_byte_identical_for_all_visitors() {
    let shop = shop_with_terms(sizes()).await;
    shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_live", "sku": "S", "quantity": 1})).await;
    shop.call("ben", "PUT /v1/drops/drp_live/waitlist", json!({"sku": "S"})).await;
    shop.call("ben", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let mut visitors = Vec::new();
    for name in ["ada", "ben", "fan", "nell", "mira", "ops"] {
        visitors.push((name, Browser::signed_in(&shop, name).await));
    }
    for drop in ["live", "soon", "gone", "paused", "over", "off"] {
        let url = format!("/drops/drp_{drop}");
        let public = stranger(&shop).get(&url).await;
        for (name, browser) in &mut visitors {
            let page = browser.get(&format!("{url}?sku=S&quantity=2")).await;
            assert_eq!(public_part(&page), public_part(&public), "{name} on {url}");
            assert_eq!(page.header(header::CACHE_CONTROL), "private, no-store");
        }
    }

    let public = stranger(&shop).get(PAGE).await;
    let refused = visitors[2].1.submit_form(PAGE, "/drops/drp_live/buy", &[("sku", "S")]).await;
    assert_eq!((refused.status, public_part(&refused)), (StatusCode::CONFLICT, public_part(&public)));
    for (visitor, personal) in [(0, "1 reserved for you"), (1, "1st in line."), (4, "Manage in studio")] {
        let page = visitors[visitor].1.get(PAGE).await;
        assert!(page.text.contains(personal) && !public.text.contains(personal), "{personal} in\n{}", page.text);
    }
    let german = Browser::signed_in(&shop, "greta").await.get(PAGE).await;
    assert_ne!(public_part(&german), public_part(&public));
}

#[tokio::test]
async fn strangers_share_one_page_with_a_button_for_each_size_and_no_token() {
    let shop = shop_with_terms(sizes()).await;
    add_upcoming(&shop, "later", sizes()).await;
    for url in [PAGE, "/drops/drp_later"] {
        let mut with_cookie = stranger(&shop);
        with_cookie.get("/sign-in").await;
        let (page, other) = (stranger(&shop).get(url).await, with_cookie.get(url).await);
        assert_eq!(page.text, other.text);
        assert!(page.header(header::CACHE_CONTROL).starts_with("public") && page.header(header::SET_COOKIE).is_empty());
        for part in ["· S\">Reserve<", "· M &#38; L\">Reserve<", "class=\"question\" hidden", "name=\"key\" value=\"\""]
        {
            assert!(page.text.contains(part), "{part} in\n{}", page.text);
        }
        assert!(!page.text.contains("form_token") && !page.text.contains(" required"), "{}", page.text);
    }
    let without_guests = Browser::new(&shop).get(PAGE).await;
    assert!(without_guests.text.contains(">Reserve<") && !without_guests.text.contains("name=\"email\""));
    change_status(&shop, "drp_live", "end").await;
    let ended = stranger(&shop).get(PAGE).await.text;
    assert!(ended.contains("<bdi>S</bdi>, <bdi>M &#38; L</bdi>") && !ended.contains(">Reserve<"), "{ended}");
}

#[tokio::test]
async fn quantities_reach_the_limit_or_the_stock_and_many_are_typed() {
    for (limit, stock, offered) in [
        (10, 40, "<option selected>7</option><option>8</option><option>9</option><option>10</option>"),
        (50, 900, "max=\"50\""),
        (0, 40, "max=\"40\""),
        (0, 5_000, "max=\"1000\""),
    ] {
        let shop = shop_with_terms(json!({"stock": stock, "per_customer_limit": limit})).await;
        let page = stranger(&shop).get("/drops/drp_live?quantity=7").await.text;
        assert!(page.contains(offered), "{offered} in\n{page}");
    }
}

#[tokio::test]
async fn a_link_preselects_size_and_quantity() {
    let shop = shop_with_terms(sizes()).await;
    let page = stranger(&shop).get("/drops/drp_live?sku=M+%26+L&quantity=2").await.text;
    assert!(page.contains("\"1\" data-state=\"free\" aria-current") && page.contains("<option selected>2<"), "{page}");
    let page = stranger(&shop).get("/drops/drp_live?sku=XXL&quantity=many").await;
    assert!(page.status == StatusCode::OK && !page.text.contains("\"free\" aria-current"), "{}", page.text);
}

#[tokio::test]
async fn the_countdown_offers_to_confirm_the_email_address_where_that_is_needed() {
    let shop = sample_shop().await;
    add_upcoming(&shop, "strict", json!({"verified_email": true})).await;
    let offers = |page: PageResponse| page.text.contains("/verify\"");
    assert!(offers(stranger(&shop).get("/drops/drp_strict").await));
    assert!(offers(stranger(&shop).sign_in("nell").await.get("/drops/drp_strict").await));
    assert!(!offers(stranger(&shop).sign_in("ada").await.get("/drops/drp_strict").await));
    assert!(!offers(stranger(&shop).get("/drops/drp_soon").await));
    // Without JavaScript the page reloads at the opening, and not while the visitor types.
    let page = stranger(&shop).get("/drops/drp_strict").await.text;
    assert!(page.contains("<meta http-equiv=\"refresh\" content=\"121\">"), "{page}");
}

#[tokio::test]
async fn a_view_makes_no_search_and_asks_no_leader() {
    let shop = sample_shop().await;
    for (mut browser, personal) in [(stranger(&shop), 0), (Browser::signed_in(&shop, "ada").await, 2)] {
        let before = shop.requests().len();
        browser.get("/drops/drp_gone").await;
        let requests = shop.requests().split_off(before);
        // The drop, its product, its creator, their links and terms, and its reruns; the account, and its part in the drop.
        assert_eq!(requests.len(), 6 + personal, "{requests:?}");
        for request in requests {
            assert!(!request.contains("/v1/drops/") || request.contains("consistency=local"), "{request}");
        }
    }
}

#[tokio::test]
async fn a_description_keeps_its_lines_and_links() {
    let shop = sample_shop().await;
    let description = "S: 48 cm\nM: 52 cm\n\nCare: https://mira.example/care.";
    shop.add_product("mira", "prd_tee", json!({"name": "Tee", "description": description, "price": euros(900)})).await;
    add_drop_of(&shop, "tee", "prd_tee", json!({})).await;
    let page = stranger(&shop).get("/drops/drp_tee").await.text;
    for part in ["S: 48 cm<br>M: 52 cm</p>", "<a href=\"https://mira.example/care\" rel=\"nofollow ugc noopener\""] {
        assert!(page.contains(part), "{part} in\n{page}");
    }
}

#[tokio::test]
async fn a_page_that_missed_the_sell_out_still_announces_it() {
    let shop = shop_with_terms(json!({"stock": 2, "per_customer_limit": 0})).await;
    let browser = stranger(&shop);
    let mut first = browser.connect("/live?drops=drp_live").await;
    first.read_until("data-announce=\"On sale now. 5 or fewer left.\"").await;
    shop.reserve("ada", "ord_1", "drp_live", 2).await;
    first.read_until("All in carts</b>").await;
    shop.pay("ada", "ord_1").await;
    first.read_until("Sold out</b>\ndata: </p>").await;
    // The update that follows the sell-out is all that a slow or reconnecting page gets.
    browser.connect("/live?drops=drp_live").await.read_until("data-announce=\"Sold out.\"").await;
}

#[tokio::test]
async fn the_window_of_an_embed_trusts_the_creators_sites_unless_an_order_is_unpaid() {
    let shop = sample_shop().await;
    let url = "/drops/drp_live/express";
    let public = stranger(&shop).get(url).await.text;
    assert!(public.contains("data-sites=\"https://mira.example\"></script>"), "{public}");
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(ada.get(url).await.text.contains("data-sites=\"https://mira.example\" data-email=\"ada@demo.example\""));
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let page = ada.get(url).await.text;
    assert!(page.contains("data-sites=\"\"") && page.contains("href=\"/orders/ord_1\""), "{page}");
}

#[tokio::test]
async fn a_rerun_is_shown_and_gets_the_link_once_no_unit_can_come_back() {
    const LINK: &str = "/@mira/ceramic-moon-lamp";
    let shop = shop_with_terms(json!({"stock": 1})).await;
    add_drop_of(&shop, "rerun", "prd_live", json!({"starts_at": "2026-11-23T13:50:00Z"})).await;
    let rerun = "<a href=\"/drops/drp_rerun\">The next drop</a> opens";
    shop.reserve("ada", "ord_1", "drp_live", 1).await;
    let held = stranger(&shop).get(LINK).await.text;
    assert!(held.contains("id=\"state-drp_live\"") && held.contains(rerun), "{held}");
    shop.pay("ada", "ord_1").await;
    assert!(stranger(&shop).get(LINK).await.text.contains("id=\"state-drp_rerun\""));
    change_status(&shop, "drp_live", "end").await;
    let ended = stranger(&shop).get(PAGE).await.text;
    assert!(ended.contains("The next drop opens") && ended.contains("href=\"/drops/drp_rerun\""), "{ended}");
    change_status(&shop, "drp_rerun", "cancel").await;
    assert!(!stranger(&shop).get(PAGE).await.text.contains("drp_rerun"));
}

#[tokio::test]
async fn a_refusal_names_the_size_while_others_are_left() {
    let shop = shop_with_terms(sizes()).await;
    shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_live", "sku": "S", "quantity": 1})).await;
    let mut ben = Browser::signed_in(&shop, "ben").await;
    let refused = ben.submit_form(PAGE, "/drops/drp_live/buy", &[("sku", "S")]).await;
    assert!(between(&refused, "role=\"alert\"", "</p>").contains("S is all in carts, and may come back. Choose"));
}

#[tokio::test]
async fn only_what_the_limit_still_allows_is_offered() {
    let shop = shop_with_terms(json!({"stock": 40, "per_customer_limit": 3})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    shop.buy("ada", "ord_1", "drp_live", 1).await;
    let page = ada.get(PAGE).await.text;
    assert!(page.contains("<option>2</option>") && !page.contains("<option>3</option>"), "{page}");
    shop.buy("ada", "ord_2", "drp_live", 2).await;
    let page = ada.get(PAGE).await.text;
    assert!(page.contains("reached the limit per customer") && page.contains("standing barred"), "{page}");
}

#[tokio::test]
async fn an_access_code_keeps_the_choice_and_says_that_it_was_right() {
    let mut terms = sizes();
    terms["access_code"] = json!("LANTERN");
    let shop = shop_with_terms(terms).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let locked = ada.get(PAGE).await.text;
    assert!(locked.contains("name=\"code\"") && locked.contains("standing locked"), "{locked}");
    let unlock = "/drops/drp_live/unlock";
    let wrong = ada.submit_form(PAGE, unlock, &[("code", "ANCHOR"), ("sku", "S")]).await.text;
    assert!(wrong.contains("\"0\" data-state=\"free\" aria-current") && !wrong.contains("You have access"), "{wrong}");
    let right = ada.submit_form(PAGE, unlock, &[("code", "LANTERN"), ("sku", "S"), ("quantity", "2")]).await;
    assert_eq!(right.location(), "/drops/drp_live?sku=S&quantity=2");
    let page = ada.get(PAGE).await.text;
    assert!(
        page.contains("You have access") && !page.contains("standing locked") && !page.contains("name=\"code\""),
        "{page}"
    );

    let mut ben = Browser::signed_in(&shop, "ben").await;
    let bought = ben.submit_form(PAGE, "/drops/drp_live/buy", &[("code", "LANTERN"), ("sku", "S")]).await;
    assert!(bought.location().starts_with("/orders/"), "the code comes with any button of the form");
}

#[tokio::test]
async fn the_creator_leads_and_the_shop_is_in_the_footer() {
    let shop = sample_shop().await;
    for url in [PAGE, "/drops/drp_live/express"] {
        let page = stranger(&shop).get(url).await;
        let header = between(&page, "<header", "</header>");
        assert!(header.contains("href=\"/@mira\"") && !header.contains("Live Drops"), "{header}");
        assert!(between(&page, "<footer", "</footer>").contains("<a href=\"/\"><bdi>Live Drops</bdi></a>"));
    }
}
