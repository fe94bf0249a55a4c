//! Imports in the studio: a preview first, with columns that can be assigned.

use livedrop_in_process_shop::{Import, euros};
use serde_json::json;

use super::super::browser::Browser;
use super::super::sample_shop::{add_drop_of, sample_shop};
use super::{address, assert_page, buy, reference, shop_that_ships, submit};

const PRODUCTS: &str = "/studio/products/import";

#[tokio::test]
async fn products_are_previewed_assigned_and_imported_once() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let table = "Name;Cena;Waga\r\nKubek <b>;24,50;300\r\nMapa;;20\r\n";
    let fields = [("table", table), ("currency", " eur"), ("step", "preview")];
    let preview = mira.submit_form(PRODUCTS, PRODUCTS, &fields).await;
    assert_page(&preview, 200, &["Ready to import: 0", "there is no price", "name=\"column.Cena\"", "Not recognized"]);
    assert!(!preview.text.contains("value=\"import\""), "there is nothing to import");

    let fields = [("table", table), ("currency", "EUR"), ("column.Cena", "price"), ("column.Waga", "")];
    let preview = mira.submit_form(PRODUCTS, PRODUCTS, &[&fields[..], &[("step", "preview")]].concat()).await;
    assert_page(
        &preview,
        200,
        &["Ready to import: 1", "Kubek &#60;b&#62; · 24.50 EUR", "line 3", "\"price\" selected"],
    );
    assert!(!mira.get("/studio/products").await.text.contains("Kubek"), "a preview changes nothing");

    for counts in ["Added: 1. Updated: 0. Left unchanged: 0.", "Added: 0. Updated: 0. Left unchanged: 1."] {
        let done = mira.submit_form(PRODUCTS, PRODUCTS, &[&fields[..], &[("step", "import")]].concat()).await;
        assert_page(&done, 200, &[counts, "Skipped rows: 1", "Mapa;;20"]);
    }
    assert_page(&mira.get("/studio/products").await, 200, &["Kubek"]);
}

#[tokio::test]
async fn quantities_fill_only_the_shelf_of_new_products() {
    let shop = sample_shop().await;
    shop.add_account("otto", "creator").await;
    let mut otto = Browser::signed_in(&shop, "otto").await;

    for rows in ["Tee,S,20,4\nTee,M,20,6\nMug,,9,3", "Tee,S,22,40\nTee,M,22,60\nMug,,9,30"] {
        let table = format!("Item,Size,Price,Qty\n{rows}\n");
        let fields = [("table", table.as_str()), ("update", "on"), ("step", "import")];
        assert_page(&otto.submit_form(PRODUCTS, PRODUCTS, &fields).await, 200, &["Added: "]);

        let products = shop.get("otto", "/v1/me/products?units=true").await;
        let counts =
            products["items"].as_array().unwrap().iter().flat_map(|it| it["shelf"]["counts"].as_array().unwrap());
        let mut on_shelf: Vec<u64> = counts.map(|count| count["on_shelf"].as_u64().unwrap()).collect();
        on_shelf.sort_unstable();
        assert_eq!(on_shelf, [3, 4, 6], "{rows}");
    }
}

#[tokio::test]
async fn a_count_that_the_preview_keeps_is_not_replaced_after_its_drop_has_sold_out() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    shop.add_product("mira", "prd_cup", json!({"name": "Cup", "price": euros(900), "on_shelf": 12})).await;
    add_drop_of(&shop, "cup", "prd_cup", json!({"stock": 2, "per_customer_limit": 2, "low_stock_threshold": 0})).await;
    let on_shelf = async || {
        shop.get("mira", "/v1/me/shelves?product_ids=prd_cup").await["items"][0]["counts"][0]["on_shelf"].clone()
    };

    let list = [("table", "Name,Price,Qty\nCup,9,12\n"), ("currency", "EUR"), ("replace_counts", "on")];
    let preview = mira.submit_form(PRODUCTS, PRODUCTS, &[&list[..], &[("step", "preview")]].concat()).await;
    assert_page(&preview, 200, &["a count is kept"]);
    shop.reserve("ada", "ord_cups", "drp_cup", 2).await;
    shop.pay("ada", "ord_cups").await;

    let import = [&list[..], &[("step", "import")]].concat();
    let again = submit(&mut mira, &preview, PRODUCTS, &import).await;
    assert_page(&again, 200, &["Nothing was imported", "rises from 10 to 12"]);
    assert_eq!(on_shelf().await, 10);
    assert_page(&submit(&mut mira, &again, PRODUCTS, &import).await, 200, &["Counts replaced: 1."]);
    assert_eq!(on_shelf().await, 12);
}

#[tokio::test]
async fn importing_products_again_changes_nothing() {
    let shop = sample_shop().await;
    shop.add_account("otto", "creator").await;
    let mut otto = Browser::signed_in(&shop, "otto").await;
    let import = async |list: Import| {
        let mut fields = vec![("table", list.text.as_str()), ("currency", "EUR"), ("step", "import")];
        fields.extend(list.update.then_some(("update", "on")));
        fields.extend(list.as_drafts.then_some(("drafts", "on")));
        let page = otto.submit_form(PRODUCTS, PRODUCTS, &fields).await.text;
        let count = |label: &str| page.split_once(label)?.1.split_once('.')?.0.parse::<u64>().ok();
        count("Added: ").zip(count("Updated: ")).map_or_else(|| panic!("{page}"), |(added, updated)| added + updated)
    };
    shop.check_repeated_imports("otto", 40..100, import).await;
}

#[tokio::test]
async fn previews_of_people_and_shipments_name_the_rows_that_are_left_out() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let table = "E-Mail;Status\r\nada@example.com;angemeldet\r\nben@example.com;abgemeldet\r\n";
    let fields = [("table", table), ("step", "preview")];
    let preview = mira.submit_form("/studio/followers/invite", "/studio/followers", &fields).await;
    assert_page(&preview, 200, &["Ready to import: 1", "`abgemeldet` is not taken as consent"]);

    let (url, table) = ("/studio/shipping/import", "order_id,carrier,Label\r\nord_1,UPS,1Z999AA10123456784\r\n");
    let preview = mira.submit_form(url, url, &[("table", table), ("step", "preview")]).await;
    assert_page(&preview, 200, &["Ready to import: 0", "may be the tracking number"]);
    let fields = [("table", table), ("step", "preview"), ("column.Label", "tracking_number")];
    assert_page(&mira.submit_form(url, url, &fields).await, 200, &["ord_1 · UPS · 1Z999AA10123456784"]);
}

#[tokio::test]
async fn tracking_numbers_are_imported_by_the_number_on_the_slip() {
    let (shop, mut mira) = shop_that_ships().await;
    for order in ["ord_1", "ord_2", "ord_3"] {
        buy(&shop, "ada", order, "drp_mug", 1, address("Kim Vogel")).await;
    }
    let [first, second, third] = ["ord_1", "ord_2", "ord_3"].map(|order| reference(&shop, order));
    let table = format!(
        "Order Number,Carrier,Tracking Number\n#{},DHL,A1\n{second} + {third},DHL,B2\nK7M2-9QXD,DHL,C3\n",
        first.to_lowercase()
    );
    shop.add_account("otto", "creator").await;
    let (url, fields) = ("/studio/shipping/import", [("table", table.as_str()), ("step", "import")]);
    let foreign = Browser::signed_in(&shop, "otto").await.submit_form(url, url, &fields).await;
    assert_eq!(foreign.text.matches("does not name exactly one").count(), 4, "{}", foreign.text);
    for _ in 0..2 {
        assert_eq!(mira.submit_form(url, url, &fields).await.text.matches("does not name exactly one").count(), 1);
        for (order, number) in [("ord_1", "A1"), ("ord_2", "B2"), ("ord_3", "B2")] {
            let shipments = shop.get("ada", &format!("/v1/orders/{order}/shipments")).await;
            assert_eq!(shipments["items"][0]["number"], number);
            assert!(shipments["items"][1].is_null(), "{shipments}");
        }
    }
}
