//! A drop with many items: its grid, the view of one item, the cart bar and their live updates.

use axum::body::Body;
use http::{Request, StatusCode, header};
use livedrop_in_process_shop::{Shop, email, euros};
use serde_json::{Value, json};

use super::browser::{Browser, PageResponse};
use super::sample_shop::{add_drop_of, add_product, sample_shop};
use super::waiting_room::heart;

const PAGE: &str = "/drops/drp_kiln";
const CART: &str = "/drops/drp_kiln/cart";

/// A mug and a bowl, one of each, and a tee in two sizes.
async fn kiln(terms: Value) -> Shop {
    let shop = sample_shop().await;
    for (id, name) in [("mug", "Ash Mug"), ("tee", "Heron Tee")] {
        add_product(&shop, id, name).await;
    }
    let bowl = json!({"name": "Tide <Bowl>", "description": "Wide and shallow.", "price": euros(6_400)});
    shop.add_product("mira", "prd_bowl", bowl).await;
    let mut all = json!({
        "title": "Winter kiln", "cart": true, "stock": null, "per_customer_limit": 0, "low_stock_threshold": 0,
        "items": [
            {"sku": "mug", "stock": 1},
            {"sku": "bowl: 1/2", "stock": 1, "product_id": "prd_bowl"},
            {"sku": "tee-m", "stock": 3, "product_id": "prd_tee", "variant": "M", "price": euros(2_000)},
            {"sku": "tee-l", "stock": 30, "product_id": "prd_tee", "variant": "L", "price": euros(2_200)},
        ],
    });
    all.as_object_mut().unwrap().extend(terms.as_object().unwrap().clone());
    add_drop_of(&shop, "kiln", "prd_mug", all).await;
    shop
}

/// Sends a form of a page without a token. `cart.js` asks for the bar alone.
async fn send(browser: &mut Browser, url: &str, fields: &[(&str, &str)], wants_bar: bool) -> PageResponse {
    let mut url = url.to_owned();
    loop {
        let request = Request::post(&url).header(header::CONTENT_TYPE, "application/x-www-form-urlencoded");
        let request = if wants_bar { request.header("hx-request", "true") } else { request };
        let body = Body::from(serde_urlencoded::to_string(fields).unwrap());
        let response = browser.send(request.header("sec-fetch-site", "same-origin").body(body).unwrap()).await;
        if response.status != StatusCode::TEMPORARY_REDIRECT {
            return response;
        }
        url = response.location().to_owned();
    }
}

async fn add(browser: &mut Browser, sku: &str) -> PageResponse {
    send(browser, CART, &[("sku", sku)], true).await
}

async fn set_line(browser: &mut Browser, line: &str) -> PageResponse {
    send(browser, CART, &[("line", line)], true).await
}

fn order_id(bar: &PageResponse) -> String {
    let (_, rest) = bar.text.split_once("data-order=\"").unwrap_or_else(|| panic!("no cart in\n{}", bar.text));
    rest.split('"').next().unwrap().to_owned()
}

async fn held(shop: &Shop) -> Vec<u64> {
    let drop = shop.get("", "/v1/drops/drp_kiln").await;
    drop["items"].as_array().unwrap().iter().map(|item| item["held"].as_u64().unwrap()).collect()
}

/// The HTML of an item in the grid.
fn pick(page: &PageResponse, index: usize) -> &str {
    let (_, rest) = page.text.split_once(&format!("data-item=\"{index}\"")).expect("the item is shown");
    rest.split("</div>").next().unwrap()
}

#[track_caller]
fn assert_has(html: &str, parts: &[&str]) {
    for part in parts {
        assert!(html.contains(part), "no {part} in\n{html}");
    }
}

fn stranger(shop: &Shop) -> Browser {
    let mut browser = Browser::new(shop);
    browser.offers_guests = true;
    browser
}

#[tokio::test]
async fn the_countdown_shows_every_item_and_caches_can_share_it() {
    let shop = kiln(json!({"starts_at": "2026-11-23T13:30:00Z"})).await;
    let page = stranger(&shop).get(PAGE).await;
    assert!(page.header(header::CACHE_CONTROL).starts_with("public"));
    assert_has(&page.text, &["Winter kiln</h1>", "Winter kiln · from €20", "Tide &#60;Bowl&#62;", "field-cart-email"]);
    assert_has(&page.text, &["action=\"/creators/usr_mira/follow\"", "field-reminder-email"]);
    assert!(!page.text.contains("Remind me</a>"), "the dock does not repeat the button");
    assert_eq!((page.text.matches("<li id=\"item-").count(), page.text.matches("class=\"pick\"").count()), (3, 4));
    assert_has(pick(&page, 3), &["€22", "30 available"]);
    assert!(!page.text.contains("Hand-thrown"), "the mug's description is not the drop's");
}

#[tokio::test]
async fn the_creators_words_come_before_the_terms_and_the_grid() {
    let shop =
        kiln(json!({"description": "Fired <twice>.\nOne of each.", "per_customer_limit": 2, "tax_percent": "19"}))
            .await;
    let page = stranger(&shop).get(PAGE).await.text;
    let mut rest = page.split_once("Winter kiln</h1>").expect("the page has its title").1;
    for part in [
        "Fired &#60;twice&#62;.<br>One of each.",
        "About this drop",
        "includes 19% tax",
        "class=\"tiles\"",
        "limit 2 per",
    ] {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part} in\n{rest}")).1;
    }
    let bowl = stranger(&shop).get("/@mira/tide-bowl").await.text;
    assert!(!bowl.contains("One of each.</p>"), "an item's view has the description of its product");

    let shop = kiln(json!({"description": "One of each."})).await;
    let page = stranger(&shop).get(PAGE).await.text;
    assert!(page.contains("One of each.</p>") && !page.contains(">About this drop<"), "{page}");
}

#[tokio::test]
async fn a_stranger_fills_one_order_without_javascript() {
    let shop = kiln(json!({})).await;
    let mut kim = stranger(&shop);
    let first = send(&mut kim, CART, &[("sku", "mug")], false).await;
    assert_eq!(first.location(), PAGE, "{}", first.text);
    assert_eq!(kim.submit_form(PAGE, CART, &[("sku", "bowl: 1/2")]).await.location(), PAGE);
    let item = "/drops/drp_kiln?sku=tee-m";
    assert_eq!(kim.submit_form(item, CART, &[("sku", "tee-l"), ("quantity", "7")]).await.location(), item);
    assert_eq!(held(&shop).await, [1, 1, 0, 7]);

    let page = kim.get(PAGE).await;
    assert_has(&page.text, &["9 items · €267", "left to pay", "Checkout</a>"]);
    assert_has(pick(&page, 0), &["In cart", "/cart#item-0"]);
    let line = format!("{}:0:bowl: 1/2", order_id(&page));
    assert_has(pick(&page, 1), &[&line]);
    kim.submit_form(PAGE, CART, &[("line", &line)]).await;
    assert_eq!(held(&shop).await, [1, 0, 0, 7]);
}

#[tokio::test]
async fn a_protected_drop_takes_the_code_in_the_bar_and_then_holds_the_item() {
    let shop = kiln(json!({"protected": true, "per_customer_limit": 3})).await;
    let (mut ada, address) = (stranger(&shop), email("ada"));
    let asked = send(&mut ada, CART, &[("sku", "mug"), ("email", &address)], true).await;
    assert!(asked.text.contains("name=\"email_code\"") && !asked.text.contains("<html"), "{}", asked.text);
    let (pending, code) = (asked.hidden(CART, "pending"), shop.mailed_code("ada"));
    let bar = send(&mut ada, CART, &[("pending", &pending), ("email", &address), ("email_code", &code)], true).await;
    assert_has(&bar.text, &["1 item · €49"]);
}

#[tokio::test]
async fn a_lost_race_tells_a_cart_from_a_sale_and_keeps_the_rest() {
    let shop = kiln(json!({})).await;
    let (mut ada, mut ben) = (Browser::signed_in(&shop, "ada").await, Browser::signed_in(&shop, "ben").await);
    let order = order_id(&add(&mut ada, "mug").await);
    add(&mut ben, "tee-m").await;
    let lost = add(&mut ben, "mug").await;
    assert_eq!(lost.status, StatusCode::CONFLICT);
    assert_has(&lost.text, &["Someone was faster: Ash Mug", "/drops/drp_kiln?sku=mug", "1 item · €20"]);
    assert_has(pick(&ben.get(PAGE).await, 0), &["data-state=\"held\"", "In someone"]);

    shop.pay("ada", &order).await;
    assert_has(&add(&mut ben, "mug").await.text, &["Ash Mug is sold out."]);
    assert_has(pick(&ben.get(PAGE).await, 0), &["data-state=\"sold\"", ">Sold<"]);
    let too_many = set_line(&mut ben, &format!("{}:4:tee-m", order_id(&lost))).await;
    assert_has(&too_many.text, &["at most 3 of Heron Tee · M"]);

    send(&mut ben, "/drops/drp_kiln/wait", &[("sku", "mug")], false).await;
    assert_has(
        &ben.get(PAGE).await.text,
        &["<bdi>Ash Mug</bdi> is sold out. You stay in line", "other items are available."],
    );
}

#[tokio::test]
async fn a_limit_a_second_tab_and_a_payment_leave_the_cart_as_it_is() {
    let shop = kiln(json!({"per_customer_limit": 3})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let mut tab = ada.window();
    let order = order_id(&add(&mut ada, "tee-l").await);
    assert_has(&add(&mut tab, "tee-l").await.text, &["already reserved 1", &order]);
    assert_eq!(order_id(&add(&mut tab, "mug").await), order);
    let refused = set_line(&mut ada, &format!("{order}:3:tee-l")).await;
    assert_eq!(refused.status, StatusCode::CONFLICT);
    assert_has(&refused.text, &["role=\"alert\"", "2 items"]);

    shop.hold_payments();
    let url = format!("/orders/{order}");
    ada.submit_form(&url, &format!("{url}/pay"), &[("payment_method", "pm_card_ok")]).await;
    assert_has(&set_line(&mut tab, &format!("{order}:0:mug")).await.text, &["This order is being paid"]);
    // The newest order is found by its id, which is random within a millisecond.
    shop.advance(1);
    let second = add(&mut tab, "tee-m").await;
    assert_has(&second.text, &["in a new cart", "3 items", "In 2 orders", &format!("href=\"/orders/{order}\"")]);
    assert_ne!(order_id(&second), order);
    assert_eq!(held(&shop).await, [1, 0, 1, 1]);
}

#[tokio::test]
async fn an_emptied_cart_can_be_filled_again_and_an_expired_one_says_so() {
    let shop = kiln(json!({"hold_seconds": 60})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let first = order_id(&add(&mut ada, "mug").await);
    assert!(!set_line(&mut ada, &format!("{first}:0:mug")).await.text.contains("data-order"));
    let second = order_id(&add(&mut ada, "mug").await);
    assert_ne!(first, second);
    shop.advance(120_000);
    assert_has(&set_line(&mut ada, &format!("{second}:2:mug")).await.text, &["Your reservation has expired."]);
    assert_eq!(held(&shop).await, [0; 4]);
}

#[tokio::test]
async fn links_of_a_product_lead_to_its_own_view() {
    let shop = kiln(json!({})).await;
    let mut browser = stranger(&shop);
    assert_eq!(browser.get("/products/prd_tee").await.location(), "/drops/drp_kiln?sku=tee-m");
    let bowl = browser.get("/@mira/tide-bowl").await;
    assert_has(&bowl.text, &["Bowl&#62;</h1>", "Wide and shallow.", "€64", "Add to cart", "drp_kiln#item-1"]);
    assert!(!bowl.text.split_once("More from this drop").unwrap().0.contains("Heron Tee"));
    assert_has(&browser.get("/@mira/ash-mug").await.text, &["Winter kiln</h1>"]);
    assert_has(&browser.get("/drops/drp_kiln?sku=vase").await.text, &["available in this drop", "Winter kiln</h1>"]);

    let home = browser.get("/").await.text;
    assert_has(&home, &["Winter kiln</h3>", "from €20"]);
    assert!(!home.contains("Heron Tee</h3>"), "{home}");
    assert_has(&browser.get("/@mira").await.text, &["Winter kiln</h3>"]);
    assert_has(&browser.get("/search?q=heron").await.text, &["/@mira/heron-tee?sku=tee-m", "from €20", "33 left"]);
}

#[tokio::test]
async fn search_links_to_a_drop_and_names_the_word_that_it_ignores() {
    let shop = kiln(json!({})).await;
    let page = stranger(&shop).get("/search?q=winter+kiln+Xylophones").await.text;
    assert_has(&page, &["3 results", "href=\"/drops/drp_kiln\"", "Winter kiln</strong>", "Heron Tee"]);
    assert_has(&page, &["Nothing matches “<bdi>Xylophones</bdi>”"]);
}

#[tokio::test]
async fn a_timed_edition_with_prices_by_size_is_one_press_from_the_checkout() {
    let items = json!([{"sku": "A4", "price": euros(3_000)}, {"sku": "A2", "price": euros(9_000)}]);
    let shop = kiln(json!({"cart": null, "title": null, "timed_edition": true, "items": items})).await;
    let mut kim = stranger(&shop);
    let page = kim.get(PAGE).await;
    assert_has(&page.text, &["Ash Mug</h1>", "from €30", "<span>€90</span>", "Hand-thrown"]);
    assert!(!page.text.contains("class=\"tiles\"") && !page.text.contains("1,000,000,000"));
    let bought = send(&mut kim, "/drops/drp_kiln/buy", &[("sku", "A2"), ("email", "kim@demo.example")], false).await;
    assert!(bought.location().starts_with("/orders/"), "{}", bought.text);
}

#[tokio::test]
async fn a_draw_takes_picks_from_the_grid_and_from_the_view_of_an_item() {
    let terms = json!({"mode": "draw", "draw_at": "2026-11-23T13:30:00Z", "ends_at": null, "per_customer_limit": 1});
    let shop = kiln(terms).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_has(pick(&ada.get(PAGE).await, 2), &["class=\"enter heart\"", "3 available"]);
    send(&mut ada, "/drops/drp_kiln/enter", &[("sku", "tee-m")], false).await;
    send(&mut ada, CART, &[("choose", "mug")], false).await;
    let page = ada.get(PAGE).await.text;
    assert_has(&page, &["You're in the draw.", &heart(1, "Heron Tee · M"), &heart(2, "Ash Mug")]);
    assert!(!page.contains("How many of these"), "the limit is one");
}

#[tokio::test]
async fn an_update_has_only_the_changed_items_and_a_late_page_gets_all() {
    let shop = kiln(json!({})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let mut early = ada.connect("/live?drops=drp_kiln&items=true").await;
    early.read_until(r#""Only one",[0,1]"#).await;
    add(&mut ada, "mug").await;
    let update = early.read_until("event: items").await;
    assert_has(&update, &[r#""groups":[["held","In someone's cart",[0]]]"#]);
    assert!(!update.contains("tee-m"), "{update}");
    let all = ada.connect("/live?drops=drp_kiln&items=true").await.read_until("event: items").await;
    assert_has(&all, &[r#""Available",[3]"#, r#""Only one",[1]"#, r#""3 left",[2]"#, r#"cart",[0]"#]);
}

#[tokio::test]
async fn the_page_grows_in_step_with_its_items_and_loads_their_pictures_lazily() {
    let shop = sample_shop().await;
    let mut sizes = Vec::new();
    for count in [50, 500] {
        let mut items = Vec::new();
        for number in 0..count {
            if number % 10 == 0 {
                add_product(&shop, &format!("p{count}x{number}x"), &format!("Skein {count} {number}")).await;
            }
            let product = format!("prd_p{count}x{}x", number / 10 * 10);
            items.push(json!({"sku": format!("s{number}"), "stock": 1, "product_id": product}));
        }
        let terms = json!({"cart": true, "stock": null, "items": items});
        add_drop_of(&shop, &format!("of{count}x"), &format!("prd_p{count}x0x"), terms).await;
        let page = stranger(&shop).get(&format!("/drops/drp_of{count}x")).await;
        assert_eq!(page.text.matches("class=\"pick\"").count(), count);
        assert_eq!(page.text.matches("loading=\"lazy\"").count(), count / 10 - 2);
        sizes.push(page.size);
    }
    assert!(sizes[1] - sizes[0] < 450 * 700, "{sizes:?}");
}

#[tokio::test]
async fn the_limit_of_a_product_is_shown_on_all_its_items() {
    let tee = |sku| json!({"sku": sku, "stock": 5, "product_id": "prd_tee", "variant": sku, "product_limit": 1});
    let shop = kiln(json!({"items": [{"sku": "mug", "stock": 1}, tee("M"), tee("L")]})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let bar = add(&mut ada, "M").await;
    assert!(bar.text.contains("Limit reached") && !bar.text.contains("barred"), "{}", bar.text);
    let page = ada.get(PAGE).await;
    assert_eq!([0, 1, 2].map(|index| pick(&page, index).contains("Limit reached")), [false, false, true]);
    assert!(ada.get(&format!("{PAGE}?sku=L")).await.text.contains("reached the limit per customer"));
}

#[tokio::test]
async fn a_paid_order_leads_to_the_other_one_until_that_has_ended() {
    let shop = kiln(json!({})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let paid = format!("/orders/{}", order_id(&add(&mut ada, "mug").await));
    shop.hold_payments();
    ada.submit_form(&paid, &format!("{paid}/pay"), &[("payment_method", "pm_card_ok")]).await;
    shop.advance(1);
    let other = format!("/orders/{}", order_id(&add(&mut ada, "tee-m").await));
    shop.finish_payments().await;
    let link = format!("href=\"{other}\"");
    assert_has(
        &ada.get(&paid).await.text,
        &["Order confirmed", "You still have 1 item to pay for", "left to pay", &link],
    );

    shop.call("ada", &format!("POST /v1{other}/cancel"), Value::Null).await;
    assert!(!ada.get(&paid).await.text.contains("You still have"));
}

#[tokio::test]
async fn the_studio_keeps_a_reserved_piece_in_the_range_of_prices() {
    let shop = kiln(json!({})).await;
    add(&mut Browser::signed_in(&shop, "ada").await, "bowl: 1/2").await;
    let page = Browser::signed_in(&shop, "mira").await.get("/studio/drops/drp_kiln").await;
    assert_has(&page.text, &["€20 – €64"]);
}

#[tokio::test]
async fn her_own_piece_is_shown_as_hers_and_she_never_waits_behind_herself() {
    const MUG: &str = "/drops/drp_kiln?sku=mug";
    let shop = kiln(json!({})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_eq!(ada.submit_form(MUG, CART, &[]).await.location(), MUG);
    let page = ada.get(MUG).await;
    assert!(pick(&page, 0).contains("In cart") && !page.text.contains("In someone"), "{}", page.text);

    ada.submit_form(MUG, CART, &[("choose", "mug")]).await;
    send(&mut ada, "/drops/drp_kiln/wait", &[("sku", "mug")], false).await;
    assert_eq!(shop.count_requests("PUT /v1/drops/drp_kiln/waitlist"), 0);

    let mut ben = Browser::signed_in(&shop, "ben").await;
    assert_has(pick(&ben.get(MUG).await, 0), &["In someone"]);
    ben.submit_form(MUG, CART, &[("choose", "mug")]).await;
    assert_has(&ben.get(MUG).await.text, &["You're next for"]);
}

#[tokio::test]
async fn every_page_leads_to_a_running_cart_until_it_is_paid() {
    const BAND: &str = "class=\"running-cart\"";
    let shop = kiln(json!({})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    let order = order_id(&add(&mut ada, "mug").await);
    let checkout = format!("/orders/{order}");
    for url in ["/", "/@mira", "/search?q=mug", "/inbox", "/help", "/drops/drp_live", "/drops/drp_over"] {
        assert_has(&ada.get(url).await.text, &[BAND, &checkout, "left to pay"]);
        assert!(!stranger(&shop).get(url).await.text.contains(BAND), "{url}");
    }
    for url in [PAGE, checkout.as_str()] {
        assert!(!ada.get(url).await.text.contains(BAND), "{url} has its own timer");
    }

    let refused = ada.submit_form("/sign-in?again=1", "/sign-in", &[("password", "wrong")]).await;
    assert_has(&refused.text, &[BAND]);

    shop.pay("ada", &order).await;
    assert!(!ada.get("/@mira").await.text.contains(BAND));
}
