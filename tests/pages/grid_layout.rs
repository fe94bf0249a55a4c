//! How a drop with many items is laid out: its hero and banner, the order of its tiles, and its filter.

use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::browser::Browser;
use super::sample_shop::{add_drop_of, sample_shop};

const PAGE: &str = "/drops/drp_kiln";

/// A drop of so many single pieces. They are called `Mug 0`, `Schälchen 1`, `Mug 2` and so on, and their skus are the numbers.
async fn kiln(pieces: usize, mut terms: Value) -> Shop {
    let shop = sample_shop().await;
    let mut items = Vec::new();
    for number in 0..pieces {
        let id = format!("prd_piece{number}x");
        let name = format!("{} {number}", ["Mug", "Schälchen"][number % 2]);
        let image_url = format!("https://images.example/{number}");
        shop.add_product("mira", &id, json!({"name": name, "price": euros(4_000), "image_url": image_url})).await;
        items.push(json!({"sku": number.to_string(), "stock": 1, "product_id": id}));
    }

    terms["items"] = json!(items);
    terms["stock"] = Value::Null;
    terms["cart"] = json!(true);
    add_drop_of(&shop, "kiln", "prd_piece0x", terms).await;
    shop
}

/// Returns the id of the order.
async fn hold(shop: &Shop, buyer: &str, sku: &str) -> String {
    let order = shop.call(buyer, "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": sku, "quantity": 1})).await;
    order["id"].as_str().unwrap().to_owned()
}

async fn strangers_page(shop: &Shop) -> String {
    Browser::new(shop).get(PAGE).await.text
}

/// The numbers of the tiles that are not hidden, in their order.
fn tiles(page: &str) -> Vec<usize> {
    let tags = page.split("<li id=\"item-").skip(1).map(|rest| rest.split('>').next().unwrap());
    tags.filter(|tag| !tag.ends_with(" hidden")).map(|tag| tag.split('"').next().unwrap().parse().unwrap()).collect()
}

/// The URLs of the banner's pictures.
fn banner(page: &str) -> Vec<&str> {
    let (_, rest) = page.split_once("class=\"banner").expect("the page has a banner");
    let (html, _) = rest.split_once("<h1").expect("the title follows");
    html.split(" src=\"").skip(1).map(|rest| rest.split('"').next().unwrap()).collect()
}

#[tokio::test]
async fn available_pieces_come_first_and_sold_ones_stand_apart() {
    let shop = kiln(4, json!({})).await;
    shop.pay("ada", &hold(&shop, "ada", "0").await).await;
    hold(&shop, "ben", "1").await;

    let page = Browser::signed_in(&shop, "ben").await.get(PAGE).await.text;
    let (unsold, sold) = page.split_once(">Sold</h2>").expect("sold pieces have a heading");
    assert_eq!(tiles(unsold), [2, 3, 1]);
    assert_eq!(tiles(sold), [0]);
    assert!(unsold.split_once("id=\"item-1\"").unwrap().1.contains("class=\"mine\""), "his line moves with its tile");
    assert!(page.contains("viewBox=\"0 0 28 16\"") && page.contains("<rect width=\"14\""), "two of four marks are lit");
    assert!(
        page.contains("#item-3\"\nname=\"sku\" value=\"2\""),
        "adding a piece leads to the one that takes its place"
    );
    assert!(!page.contains("name=\"filter\""));

    shop.change_stock("mira", "drp_kiln", "2", -1).await;
    assert!(strangers_page(&shop).await.contains(">No longer available</h2>"), "a withdrawn piece was not sold");
}

#[tokio::test]
async fn a_large_grid_keeps_the_sellers_order_and_is_filtered_without_javascript() {
    let shop = kiln(40, json!({})).await;
    shop.pay("ada", &hold(&shop, "ada", "0").await).await;
    let all: Vec<usize> = (0..40).collect();

    for mut browser in [Browser::new(&shop), Browser::signed_in(&shop, "ben").await] {
        assert_eq!(tiles(&browser.get(PAGE).await.text), all);
        assert_eq!(tiles(&browser.get(&format!("{PAGE}?filter=7+SCH%C3%84L")).await.text), [7, 17, 27, 37]);

        let none = browser.get(&format!("{PAGE}?filter=%3Cslot%3E%3C/slot%3E")).await.text;
        assert!(tiles(&none).is_empty() && none.contains("<p>No item has that name."), "{none}");
        assert!(none.contains("value=\"&#60;slot&#62;&#60;/slot&#62;\""), "{none}");
        assert_eq!(tiles(&browser.get(&format!("{PAGE}?filter=+")).await.text), all, "no filter stays in a cache");
    }
}

#[tokio::test]
async fn a_cover_replaces_the_creators_banner_which_replaces_the_row_of_photos() {
    let shop = kiln(6, json!({})).await;
    let row = |numbers: [usize; 5]| numbers.map(|number| format!("https://images.example/{number}"));
    assert_eq!(banner(&strangers_page(&shop).await), row([0, 1, 2, 3, 4]));

    shop.add_picture("mira", "pic_banner").await;
    shop.call("mira", "PATCH /v1/me/look", json!({"banner": "pic_banner"})).await;
    assert!(banner(&strangers_page(&shop).await)[0].starts_with("/pictures/pic_banner/"));

    shop.call("mira", "PATCH /v1/drops/drp_kiln", json!({"cover_sku": "2"})).await;
    assert_eq!(banner(&strangers_page(&shop).await), row([2, 0, 1, 3, 4]));
}

#[tokio::test]
async fn the_hero_is_tall_until_the_tiles_can_be_pressed() {
    for (terms, class) in [
        (json!({"starts_at": "2026-11-23T13:30:00Z"}), "hero tall"),
        (json!({"starts_at": "2026-11-23T13:55:00Z", "waiting_room": true}), "hero tall"),
        (json!({"starts_at": "2026-11-23T13:30:00Z", "waiting_room": true}), "hero short"),
        (json!({}), "hero short"),
    ] {
        let page = strangers_page(&kiln(2, terms).await).await;
        assert!(page.contains(&format!("class=\"{class}\"")), "{class} in\n{page}");
    }
}

#[tokio::test]
async fn the_view_of_a_piece_offers_the_next_ones_that_are_available() {
    let shop = kiln(4, json!({})).await;
    hold(&shop, "ada", "0").await;
    let page = Browser::new(&shop).get(&format!("{PAGE}?sku=2")).await.text;
    let names = page.split("<h3 dir=\"auto\">").skip(1).map(|rest| rest.split('<').next().unwrap());
    assert_eq!(names.collect::<Vec<_>>(), ["Schälchen 3", "Schälchen 1"]);
}
