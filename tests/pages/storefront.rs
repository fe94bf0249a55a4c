//! The home page, a creator's page and search: which cards they show, and in which order.

use http::StatusCode;
use livedrop_in_process_shop::{Fault, Shop, euros};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop, add_drop_of, add_product, change_status, sample_shop};

/// The drops of the cards of a page, in order.
fn cards(page: &str) -> Vec<&str> {
    page.split("id=\"badge-drp_").skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

async fn add_drop_of_noor(shop: &Shop, id: &str, starts_at: Value) {
    let product = format!("prd_{id}");
    shop.add_product("noor", &product, json!({"name": id, "price": euros(900)})).await;
    shop.add_drop("noor", &format!("drp_{id}"), json!({"product_id": product, "stock": 5, "starts_at": starts_at}))
        .await;
}

#[tokio::test]
async fn the_home_page_has_what_everybody_can_buy_now_and_next() {
    let shop = sample_shop().await;
    add_drop(&shop, "later", "Fog Bell", json!({"starts_at": "2026-11-23T13:40:00Z"})).await;
    add_drop(&shop, "private", "Family Sale", json!({"access_code": "family-only"})).await;
    add_product(&shop, "idle", "Paper Boat").await;
    let mut visitor = Browser::new(&shop);
    let page = visitor.get("/").await.text;
    assert_eq!(cards(&page), ["live", "low", "soon", "later"]);
    for part in ["37 left", ">04:12</time>", "/live?drops=drp_live,drp_low,drp_soon,drp_later", "/no-photo.svg"] {
        assert!(page.contains(part), "{part} in\n{page}");
    }
    assert!(!page.contains("Paper Boat") && !page.contains("/art/"), "{page}");
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let of_follower = Browser::signed_in(&shop, "ada").await.get("/").await.text;
    assert_eq!(cards(&of_follower), ["private", "live", "low", "soon", "later"]);
}

#[tokio::test]
async fn followed_creators_come_first_and_no_creator_fills_the_home_page() {
    let shop = sample_shop().await;
    shop.add_account("noor", "creator").await;
    for number in 0..20 {
        shop.advance(1);
        add_drop_of_noor(&shop, &format!("now{number}"), Value::Null).await;
        add_drop_of_noor(&shop, &format!("next{number}"), json!(format!("2026-11-23T13:20:{number:02}Z"))).await;
    }
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let public = Browser::new(&shop).get("/").await.text;
    assert_eq!(cards(&public)[..6], ["now19", "live", "now18", "low", "now17", "now16"]);
    assert_eq!(public.matches("href=\"/creators/usr_noor\"").count(), 2, "{public}");
    let personal = Browser::signed_in(&shop, "ada").await.get("/").await.text;
    let shown = cards(&personal);
    assert_eq!((&shown[..3], &shown[6..8]), (&["live", "low", "now19"][..], &["soon", "next0"][..]));
}

#[tokio::test]
async fn a_drop_is_shown_behind_a_hundred_newer_ones_that_are_sold_out_or_open_later() {
    let shop = sample_shop().await;
    add_product(&shop, "boat", "Paper Boat").await;
    for number in 0..100 {
        let terms = json!({"starts_at": "2026-12-24T18:00:00Z", "ends_at": null});
        add_drop_of(&shop, &format!("later{number}"), "prd_boat", terms).await;
        let terms = json!({"stock": 1, "per_customer_limit": 0});
        add_drop_of(&shop, &format!("gone{number}"), "prd_boat", terms).await;
        shop.buy("fan", &format!("ord_gone{number}"), &format!("drp_gone{number}"), 1).await;
    }
    // The home page waits for no index, and that of a test is only built by a search.
    shop.get("", "/v1/search").await;
    assert_eq!(cards(&Browser::new(&shop).get("/").await.text)[..3], ["live", "low", "soon"]);
}

#[tokio::test]
async fn a_creators_page_has_current_next_and_past_drops_and_no_products() {
    let shop = sample_shop().await;
    add_product(&shop, "idle", "Paper Boat").await;
    add_drop(&shop, "mistake", "Fog Bell", json!({})).await;
    change_status(&shop, "drp_mistake", "end").await;
    let page = Browser::new(&shop).get("/@mira").await.text;
    assert_eq!(cards(&page), ["live", "low", "paused", "soon", "gone", "over"]);
    assert!(!page.contains("Paper Boat") && page.contains("/search?creator_id=usr_mira"), "{page}");
    assert!(page.contains("href=\"/creators/usr_mira/follow?next=%2F%40mira\""), "{page}");
}

#[tokio::test]
async fn the_menus_of_the_next_weeks_are_shown_while_this_one_sells() {
    let shop = sample_shop().await;
    for (id, day) in [("third", "12-07"), ("second", "11-30")] {
        add_drop_of(&shop, id, "prd_live", json!({"starts_at": format!("2026-{day}T08:00:00Z"), "ends_at": null}))
            .await;
    }
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for page in [Browser::new(&shop).get("/").await.text, ada.get("/").await.text] {
        assert_eq!(cards(&page), ["live", "low", "soon", "second", "third"]);
    }
    let page = ada.get("/@mira").await.text;
    assert_eq!(cards(&page)[3..6], ["soon", "second", "third"]);
    assert!(page.contains("href=\"/drops/drp_second\""), "the product's link shows this week's: {page}");
}

#[tokio::test]
async fn a_drop_goes_to_the_archive_when_its_last_unit_is_paid() {
    let shop = sample_shop().await;
    let mut visitor = Browser::new(&shop);
    shop.reserve("ada", "ord_last", "drp_low", 3).await;
    assert_eq!(cards(&visitor.get("/@mira").await.text), ["live", "low", "paused", "soon", "gone", "over"]);
    shop.pay("ada", "ord_last").await;
    assert_eq!(cards(&visitor.get("/@mira").await.text), ["live", "paused", "soon", "low", "gone", "over"]);
    shop.change_stock("mira", "drp_low", "default", 1).await;
    assert_eq!(cards(&visitor.get("/creators/usr_mira/archive").await.text), ["gone", "over"]);
}

#[tokio::test]
async fn a_long_archive_has_pages() {
    let shop = sample_shop().await;
    for number in 0..23 {
        add_drop_of(&shop, &format!("week{number}"), "prd_live", json!({"stock": 1, "low_stock_threshold": 0})).await;
        shop.buy("fan", &format!("ord_week{number}"), &format!("drp_week{number}"), 1).await;
    }
    let mut visitor = Browser::new(&shop);
    assert!(visitor.get("/@mira").await.text.contains("href=\"/creators/usr_mira/archive\""));
    let first = visitor.get("/creators/usr_mira/archive").await.text;
    assert_eq!(cards(&first).len(), 24);
    let (_, rest) = first.split_once("href=\"/creators/usr_mira/archive/").expect("it links to the next page");
    let cursor = rest.split('"').next().unwrap();
    let second = visitor.get(&format!("/creators/usr_mira/archive/{cursor}")).await.text;
    assert_eq!(cards(&second), ["over"]);
    assert!(second.contains("23 November"), "{second}");
    assert_eq!(visitor.get("/creators/usr_ada/archive").await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn the_lowest_price_is_that_of_a_size_that_can_still_be_bought() {
    let shop = sample_shop().await;
    let items = json!([
        {"sku": "A5", "stock": 1, "price": euros(2_300)},
        {"sku": "A2", "stock": 5, "price": euros(14_000)},
        {"sku": "A1", "stock": 5, "price": euros(22_000)},
    ]);
    add_drop(&shop, "print", "Harbour print", json!({"stock": null, "low_stock_threshold": 0, "items": items})).await;
    let order = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_print", "sku": "A5", "quantity": 1})).await;
    let mut visitor = Browser::new(&shop);
    for url in ["/", "/@mira", "/drops/drp_print"] {
        let page = visitor.get(url).await.text;
        assert!(page.contains("from €140") && !page.contains("from €23"), "{url}: {page}");
    }
    assert_eq!(shop.get("", "/v1/drops/drp_print").await["item_summary"]["lowest_price"], euros(14_000));
    shop.name("ord_print", order["id"].as_str().unwrap());
    shop.pay("ada", "ord_print").await;
    change_status(&shop, "drp_print", "end").await;
    assert!(visitor.get("/creators/usr_mira/archive").await.text.contains("from €23"), "nothing is left to prefer");
}

#[tokio::test]
async fn active_filters_can_be_removed_even_without_results() {
    let mut visitor = Browser::new(&sample_shop().await);
    let page = visitor.get("/search?q=moon&status=live&tag=home").await.text;
    let (_, outside) = page.split_once("class=\"found").expect("the results follow the filters");
    for url in ["/search?q=moon&#38;tag=home", "/search?q=moon&#38;status=live", "/search?q=moon"] {
        assert!(outside.contains(&format!("href=\"{url}\"")), "{url} in\n{outside}");
    }
    let nothing = visitor.get("/search?q=moon&status=ended").await.text;
    assert!(nothing.contains("href=\"/search?q=moon\">Clear filters"), "{nothing}");
}

#[tokio::test]
async fn long_names_are_shown_in_full_and_shorten_no_list() {
    let shop = sample_shop().await;
    let name = "陶".repeat(190);
    shop.call("ada", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let terms = json!({"starts_at": "2026-11-23T13:20:00Z"});
    for number in 0..20 {
        add_drop(&shop, &format!("long{number}"), &format!("{number} {name}"), terms.clone()).await;
    }
    let mut ada = Browser::signed_in(&shop, "ada").await;
    for url in ["/", "/@mira", "/search?status=upcoming", "/inbox"] {
        assert!(ada.get(url).await.text.contains(&name), "{url}");
    }
    let page = ada.get("/@mira").await.text;
    assert_eq!(cards(&page).iter().filter(|drop| drop.starts_with("long")).count(), 20);
}

#[tokio::test]
async fn a_creators_pages_have_their_look_and_the_shops_own_stay_neutral() {
    let shop = sample_shop().await;
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "bold", "colour": "#d6fa3c"})).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;

    for url in [
        "/@mira",
        "/creators/usr_mira/archive",
        "/creators/usr_mira/follow",
        "/products/prd_off",
        "/drops/drp_gone/draw",
        "/drops/drp_over/ledger",
    ] {
        let page = ada.get(url).await.text;
        assert!(page.contains(" data-style=\"bold\"") && page.contains("--accent:#d6fa3c"), "{url}: {page}");
    }
    for url in ["/", "/search", "/following", "/inbox", "/report"] {
        assert!(ada.get(url).await.text.contains(" data-style=\"neutral\""), "{url}");
    }
}

#[tokio::test]
async fn a_card_shows_the_first_three_products_that_can_be_bought_or_the_cover() {
    let shop = sample_shop().await;
    let mut items = Vec::new();
    for name in ["jug", "mug", "cup", "jar", "pot"] {
        add_product(&shop, name, name).await;
        let picture = format!("pic_{name}");
        shop.add_picture("mira", &picture).await;
        shop.call("mira", &format!("PATCH /v1/products/prd_{name}"), json!({"pictures": [picture]})).await;
        items.push(json!({"sku": name, "stock": 1, "product_id": format!("prd_{name}")}));
    }
    add_drop_of(&shop, "kiln", "prd_jug", json!({"stock": null, "low_stock_threshold": 0, "items": items})).await;
    shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "jug", "quantity": 1})).await;

    let photos = ["mug", "cup", "jar"].map(|name| format!("/pictures/pic_{name}/480"));
    let listed = shop.get("", "/v1/storefront").await["on_sale"][0]["photo_urls"].to_string();
    assert_eq!(shop.with_names(&listed), json!(photos).to_string());
    let mut visitor = Browser::new(&shop);
    let page = visitor.get("/").await.text;
    assert!(photos.iter().all(|photo| page.contains(photo)), "{page}");

    shop.call("mira", "PATCH /v1/drops/drp_kiln", json!({"cover_sku": "pot"})).await;
    let page = visitor.get("/").await.text;
    assert!(page.contains("pic_pot/480") && !page.contains("pic_mug"), "{page}");
}

#[tokio::test]
async fn the_next_drop_offers_a_reminder_unless_it_is_about_to_open() {
    let shop = sample_shop().await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert!(!ada.get("/@mira").await.text.contains("Remind me"));

    change_status(&shop, "drp_soon", "cancel").await;
    add_drop(&shop, "later", "Fog Bell", json!({"starts_at": "2026-11-25T13:00:00Z", "ends_at": null})).await;
    let public = Browser::new(&shop).get("/@mira").await;
    assert!(public.text.contains("Remind me") && public.header(http::header::CACHE_CONTROL).starts_with("public"));

    let followed = ada.submit_form("/@mira", "/creators/usr_mira/follow", &[]).await;
    assert_eq!(followed.location(), "/drops/drp_later");
    assert!(!ada.get("/@mira").await.text.contains("Remind me"));
}

#[tokio::test]
async fn a_search_whose_cursor_has_expired_offers_its_first_page() {
    let shop = sample_shop().await;
    shop.inject(Fault::Refuse(410, "cursor_expired").on("GET /v1/search"));
    let page = Browser::new(&shop).get("/search?q=lamp&sort=price&cursor=old").await;
    assert_eq!(page.status, StatusCode::GONE);
    assert!(page.text.contains("The results have changed"), "{}", page.text);
    assert!(page.text.contains("sort=price\">Search again</a>"), "{}", page.text);
}
