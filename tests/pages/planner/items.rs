//! Drops with many items: from photos and from products, edited, extended and run again.

use axum::body::Body;
use http::{Request, StatusCode, header};
use livedrop_in_process_shop::{Fault, Shop, euros, photo};
use serde_json::{Value, json};

use super::super::browser::{Browser, PageResponse};
use super::super::sample_shop::{add_drop_of, change_status, sample_shop};
use super::{PLANNER, assert_error, created_drop, fields_of, fill, submit, value_of};

const TABLE: &str = "/studio/drops/new?items=on";
const DRAFTS: &str = "/studio/drops/drafts";
const EDITOR: &str = "/studio/drops/drp_kiln/edit";
const LATER: &str = "2026-11-23T13:30:00Z";

/// Submits the form on a page with photos, as a browser without scripts does.
async fn upload(browser: &mut Browser, page: &PageResponse, action: &str, photos: &[Vec<u8>]) -> PageResponse {
    let mut body = Vec::new();
    let mut add = |disposition: String, content: &[u8]| {
        body.extend(format!("--cut\r\nContent-Disposition: form-data; {disposition}\r\n\r\n").bytes());
        body.extend([content, b"\r\n"].concat());
    };
    for (name, value) in fields_of(page, action) {
        add(format!("name=\"{name}\""), value.as_bytes());
    }
    for content in photos {
        add("name=\"photos\"; filename=\"photo.jpg\"".to_owned(), content);
    }
    body.extend(b"--cut--\r\n");
    let request = Request::post(action).header(header::CONTENT_TYPE, "multipart/form-data; boundary=cut");
    browser.send(request.body(Body::from(body)).unwrap()).await
}

/// The name, variant, price and stock of each item.
fn items_of(drop: &Value) -> Value {
    let [items, details] = ["items", "item_details"].map(|name| drop[name].as_array().expect("it has item terms"));
    let row = |(item, details): (&Value, &Value)| {
        json!([details["name"], details["variant"], details["price"]["amount"], item["stock"]])
    };
    items.iter().zip(details).map(row).collect()
}

async fn count_products(shop: &Shop, query: &str) -> usize {
    shop.get("mira", &format!("/v1/me/products?limit=100{query}")).await["items"].as_array().map_or(0, Vec::len)
}

/// Adds a tee in three sizes, of which XL costs more, and a cap.
async fn add_clothes(shop: &Shop) {
    let variants = json!([{"name": "S"}, {"name": "M"}, {"name": "XL", "price": euros(3_200)}]);
    shop.add_product("mira", "prd_tee", json!({"name": "Tee", "price": euros(3_000), "variants": variants})).await;
    shop.add_product("mira", "prd_cap", json!({"name": "Cap", "price": euros(1_800)})).await;
}

/// Adds `drp_kiln`, which has a cart, a mug, two bowls, and a rate for further units.
async fn add_kiln(shop: &Shop, starts_at: Option<&str>) {
    for (id, name) in [("prd_cup", "Cup"), ("prd_bowl", "Bowl")] {
        shop.add_product("mira", id, json!({"name": name, "price": euros(4_000)})).await;
    }
    let terms = json!({
        "title": "Winter kiln",
        "cart": true,
        "stock": null,
        "starts_at": starts_at,
        "per_customer_limit": 0,
        "items": [
            {"sku": "cup", "stock": 1, "product_id": "prd_cup", "price": euros(2_400)},
            {"sku": "bowl", "stock": 2, "product_id": "prd_bowl", "price": euros(6_400), "product_limit": 1},
        ],
        "ships_to": [{"country": "DE", "postage": euros(500), "additional_postage": euros(150)}],
    });
    add_drop_of(shop, "kiln", "prd_cup", terms).await;
}

#[tokio::test]
async fn photos_become_one_drop_however_often_it_is_published() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let (page, before) = (mira.get(TABLE).await, count_products(&shop, "").await);
    let page = upload(&mut mira, &page, PLANNER, &[photo(4), b"no photo".to_vec(), photo(5)]).await;
    assert_error(&page, "item_name1", "");
    assert_eq!(count_products(&shop, "").await, before, "an abandoned plan leaves nothing on the shelf");
    let typed = [("item_name0", "Mug"), ("item_price0", "64"), ("item_name1", "Jug"), ("item_name2", "Mug")];
    let terms =
        [("title", "Winter kiln"), ("ships", "yes"), ("country0", "DE"), ("postage0", "5"), ("further0", "1.5")];
    let page = fill(&mut mira, &page, PLANNER, &[&typed[..], &terms].concat()).await;
    assert_error(&page, "item_name1", "Choose it again");
    assert_error(&page, "item_price2", "Enter a price");
    assert_eq!(value_of(&page, PLANNER, "item_name1"), "Jug");
    let page = fill(&mut mira, &page, PLANNER, &[("item_price2", "48"), ("intent", "remove-1")]).await;
    let page = fill(&mut mira, &page, PLANNER, &[("intent", "preview")]).await;
    assert!(page.text.contains("id=\"preview\"") && page.text.contains("€48 – €64"), "{}", page.text);

    shop.inject(Fault::Refuse(503, "no_quorum").on("POST /v1/drops").times(1));
    assert_eq!(fill(&mut mira, &page, PLANNER, &[]).await.status, StatusCode::SERVICE_UNAVAILABLE);
    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[]).await).await;
    assert_eq!(items_of(&drop), json!([["Mug", null, 6_400, 1], ["Mug", null, 4_800, 1]]));
    assert_eq!(json!([drop["title"], drop["cart"], drop["items"][1]["sku"]]), json!(["Winter kiln", true, "Mug 2"]));
    assert_eq!(drop["additional_postage"], json!([{"country": "DE", "postage": euros(150)}]));
    assert_eq!(shop.get("mira", "/v1/me/drop_defaults").await["additional_postage"], drop["additional_postage"]);

    let again = fill(&mut mira, &page, PLANNER, &[("press", "a-restored-form")]).await;
    assert_eq!(shop.with_ids(again.location()), format!("/studio/drops/{}?published=1", drop["id"].as_str().unwrap()));
    assert_eq!([count_products(&shop, "").await, count_products(&shop, "&status=draft").await], [before + 2, 0]);
}

#[tokio::test]
async fn the_script_creates_joins_and_discards_only_drafts() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let token = mira.get(TABLE).await.hidden(PLANNER, "form_token");
    let mut send = async |fields: &[(&str, &str)]| {
        let response = mira.post(DRAFTS, &[fields, &[("form_token", &token), ("currency", "EUR")]].concat()).await;
        assert_eq!(response.status, StatusCode::OK, "{}", response.text);
        serde_json::from_str::<Value>(&response.text).unwrap()["id"].as_str().unwrap().to_owned()
    };
    for name in ["pic_front", "pic_back"] {
        shop.add_picture("mira", name).await;
    }
    let front = send(&[("pictures", "pic_front"), ("press", "one")]).await;
    assert_eq!(send(&[("pictures", "pic_front"), ("press", "one")]).await, front);
    let back = send(&[("pictures", "pic_back"), ("press", "two")]).await;
    send(&[("discard", &back), ("pictures", "pic_back"), ("into", &front)]).await;
    assert_eq!(
        shop.get("mira", &format!("/v1/products/{front}")).await["pictures"],
        json!(["pic_front", "pic_back"].map(|name| shop.with_ids(name)))
    );
    assert_eq!(shop.get("mira", &format!("/v1/products/{back}")).await["retired"], true);
    send(&[("discard", "prd_live")]).await;
    assert_eq!(shop.get("", "/v1/products/prd_live").await["retired"], false);
}

#[tokio::test]
async fn ticked_products_bring_their_variants_with_prices() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get(PLANNER).await.text.contains("name=\"pick\" value=\"prd_tee\""));
    let page = submit(&mut mira, &format!("{TABLE}&pick=prd_tee"), &[("find", "cap"), ("intent", "find-")]).await;
    assert!(page.text.contains("name=\"pick\" value=\"prd_cap\""), "{}", page.text);
    let typed = [("item_units0", "5"), ("item_units2", "3"), ("item_limit0", "2"), ("ships", "no")];
    let page = fill(&mut mira, &page, PLANNER, &[&typed[..], &[("pick", "prd_cap")]].concat()).await;
    assert_error(&fill(&mut mira, &page, PLANNER, &[]).await, "item_units3", "Enter the quantity");
    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &[("item_units3", "9")]).await).await;
    assert_eq!(items_of(&drop), json!([["Tee", "S", 3_000, 5], ["Tee", "XL", 3_200, 3], ["Cap", null, 1_800, 9]]));
    assert_eq!(json!([0, 1, 2].map(|item| &drop["item_details"][item]["product_limit"])), json!([2, 2, null]));
}

#[tokio::test]
async fn a_product_keeps_the_prices_of_its_variants_also_as_a_timed_edition() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let typed = [("edition", "on"), ("ships", "no"), ("ends", "2026-11-25T18:00")];
    let drop = created_drop(&shop, &submit(&mut mira, "/studio/drops/new?product=prd_tee", &typed).await).await;
    let prices = [0, 1, 2].map(|item| &drop["item_details"][item]["price"]["amount"]);
    assert_eq!(json!([drop["timed_edition"], prices]), json!([true, [3_000, 3_000, 3_200]]));
    assert_eq!(drop["per_customer_limit"], 10, "it has no stock that the limit could follow");
}

#[tokio::test]
async fn subscribers_get_the_first_pick_of_all_and_an_edit_adds_no_second_piece() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let items = [("item_units0", "1"), ("item_units3", "4"), ("ships", "no")];
    let access = [("access", "early"), ("code", "LANTERN"), ("starts", "2026-11-24T18:00")];
    let url = format!("{TABLE}&pick=prd_cap&pick=prd_tee");
    let main = created_drop(&shop, &submit(&mut mira, &url, &[&items[..], &access].concat()).await).await;
    let early = shop.get("mira", &format!("/v1/drops/{}", main["early_drop_id"].as_str().unwrap())).await;
    assert_eq!(items_of(&early), json!([["Cap", null, 1_800, 1], ["Tee", "XL", 3_200, 4]]));

    shop.name("drp_kiln", main["id"].as_str().unwrap());
    assert_eq!(value_of(&mira.get(EDITOR).await, EDITOR, "item_units1"), "4");
    let saved = submit(&mut mira, EDITOR, &[("item_price0", "19"), ("item_units1", "3")]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let main = shop.get("mira", "/v1/drops/drp_kiln").await;
    assert_eq!(items_of(&main), json!([["Cap", null, 1_900, 0], ["Tee", "XL", 3_200, 0]]));
    let early_path = format!("/v1/drops/{}", main["early_drop_id"].as_str().unwrap());
    let early = shop.get("mira", &early_path).await;
    assert_eq!(items_of(&early), json!([["Cap", null, 1_900, 1], ["Tee", "XL", 3_200, 3]]));

    let page = submit(&mut mira, EDITOR, &[("intent", "remove-1")]).await;
    let saved = fill(&mut mira, &page, EDITOR, &[]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let early = shop.get("mira", &early_path).await;
    assert_eq!(items_of(&early), json!([["Cap", null, 1_900, 1], ["Tee", "XL", 3_200, 0]]));
}

#[tokio::test]
async fn a_row_has_its_description_its_shipping_and_the_cover() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(&format!("{TABLE}&pick=prd_cap&pick=prd_tee")).await;
    shop.call("mira", "PATCH /v1/products/prd_cap", json!({"description": "Written in another tab"})).await;
    let items = [("item_units0", "9"), ("item_units1", "4"), ("item_description1", "Cotton\r\n<soft>")];
    let terms = [("ships", "yes"), ("country0", "DE"), ("postage0", "5"), ("cover_row", "1")];
    let page = fill(&mut mira, &page, PLANNER, &[&items[..], &terms, &[("item_shipping0", "free")]].concat()).await;
    assert_error(&page, "item_shipping0", "enter an amount");
    let shipping = [("item_shipping0", "None"), ("item_shipping1", "2.50")];
    let drop = created_drop(&shop, &fill(&mut mira, &page, PLANNER, &shipping).await).await;
    let [cap, tee] = [0, 1].map(|index| &drop["item_details"][index]);
    assert_eq!(json!([cap["no_shipping"], tee["postage"], drop["cover_sku"]]), json!([true, euros(250), "Tee / S"]));
    for (product, description) in [("prd_cap", "Written in another tab"), ("prd_tee", "Cotton\n<soft>")] {
        assert_eq!(shop.get("", &format!("/v1/products/{product}")).await["description"], description);
    }
    let copy = mira.get(&format!("{PLANNER}?from={}", drop["id"].as_str().unwrap())).await;
    let values = ["item_shipping0", "item_shipping1", "cover_row"].map(|name| value_of(&copy, PLANNER, name));
    assert_eq!(values, ["none", "2.50", "1"]);
}

#[tokio::test]
async fn a_refused_drop_leaves_the_descriptions_of_its_products() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get(&format!("{TABLE}&pick=prd_cap&pick=prd_tee")).await;
    let before = shop.get("", "/v1/products/prd_tee").await;
    shop.call("mira", "DELETE /v1/products/prd_cap", json!(null)).await;

    let items = [("item_units0", "9"), ("item_units1", "4"), ("item_description1", "Cotton"), ("ships", "no")];
    let refused = fill(&mut mira, &page, PLANNER, &items).await;
    assert_eq!(shop.count_requests("POST /v1/drops"), 1, "{}", refused.text);
    assert_eq!(refused.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert_eq!(shop.get("", "/v1/products/prd_tee").await, before);
}

#[tokio::test]
async fn items_are_edited_until_the_opening_and_no_partial_form_wipes_their_terms() {
    let shop = sample_shop().await;
    add_kiln(&shop, Some(LATER)).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    submit(&mut mira, EDITOR, &[]).await;
    assert_eq!(shop.count_requests("PATCH /v1/drops"), 0, "nothing has changed");
    let page = mira.get(EDITOR).await;
    for _ in 0..2 {
        let saved = fill(&mut mira, &page, EDITOR, &[("item_price1", "46"), ("title", "Spring kiln")]).await;
        assert_eq!(saved.location(), "/studio/drops/drp_kiln?saved=1", "{}", saved.text);
    }

    let token = page.hidden(EDITOR, "form_token");
    let rates = [("other_rates", ""), ("country0", "Germany"), ("postage0", "6"), ("further0", "1.5")];
    let saved = mira.post(EDITOR, &[&rates[..], &[("form_token", &token)]].concat()).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    let drop = shop.get("", "/v1/drops/drp_kiln").await;
    assert_eq!(items_of(&drop), json!([["Cup", null, 2_400, 1], ["Bowl", null, 4_600, 2]]));
    let rate = [&drop["ships_to"][0]["postage"], &drop["additional_postage"][0]["postage"]];
    assert_eq!(rate, [&euros(600), &euros(150)]);
    let terms = json!([drop["title"], drop["cart"], drop["item_details"][1]["product_limit"]]);
    assert_eq!(terms, json!(["Spring kiln", true, 1]));
}

#[tokio::test]
async fn description_and_cover_are_changed_before_and_after_the_opening() {
    for (starts_at, field, [bowl, cup]) in [(Some(LATER), "cover_row", ["1", "0"]), (None, "cover", ["bowl", "cup"])] {
        let shop = sample_shop().await;
        add_kiln(&shop, starts_at).await;
        let mut mira = Browser::signed_in(&shop, "mira").await;
        for (description, cover, expected) in
            [("Wood <fired>", bowl, json!(["Wood <fired>", "bowl"])), ("", cup, json!([null, "cup"]))]
        {
            let saved = submit(&mut mira, EDITOR, &[("description", description), (field, cover)]).await;
            assert_eq!(saved.location(), "/studio/drops/drp_kiln?saved=1", "{}", saved.text);
            let drop = shop.get("", "/v1/drops/drp_kiln").await;
            assert_eq!(json!([drop["description"], drop["cover_sku"]]), expected);
        }
    }
}

#[tokio::test]
async fn a_cover_is_removed_before_the_opening() {
    let shop = sample_shop().await;
    add_kiln(&shop, Some(LATER)).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;

    for (row, expected) in [("1", json!("bowl")), ("none", json!(null))] {
        submit(&mut mira, EDITOR, &[("cover_row", row)]).await;
        assert_eq!(shop.get("", "/v1/drops/drp_kiln").await["cover_sku"], expected);
    }
}

#[tokio::test]
async fn items_and_countries_are_added_while_it_sells() {
    let shop = sample_shop().await;
    add_kiln(&shop, None).await;
    let (mut mira, add) = (Browser::signed_in(&shop, "mira").await, "/studio/drops/drp_kiln/items");
    assert_error(&submit(&mut mira, EDITOR, &[("country1", "DE"), ("postage1", "9")]).await, "country1", "same place");
    let saved = submit(&mut mira, EDITOR, &[("country1", "European Union"), ("postage1", "9")]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);

    let page = submit(&mut mira, add, &[("pick", "prd_cup")]).await;
    assert_error(&fill(&mut mira, &page, add, &[("item_units0", "1")]).await, "item_units0", "has this item already");
    let page = submit(&mut mira, add, &[("intent", "piece")]).await;
    for _ in 0..2 {
        let saved = fill(&mut mira, &page, add, &[("item_name0", "Vase"), ("item_price0", "90")]).await;
        assert_eq!(saved.location(), "/studio/drops/drp_kiln?saved=1", "{}", saved.text);
    }
    let drop = shop.get("", "/v1/drops/drp_kiln").await;
    assert_eq!(items_of(&drop), json!([["Cup", null, 2_400, 1], ["Bowl", null, 6_400, 2], ["Vase", null, 9_000, 1]]));
    let ships_to = drop["ships_to"].as_array().unwrap();
    let germany = json!({"country": "DE", "postage": euros(500), "additional_postage": euros(150)});
    assert!(ships_to.len() == 27 && ships_to.contains(&germany), "{ships_to:?}");
    assert_eq!(drop["additional_postage"], json!([{"country": "DE", "postage": euros(150)}]));
}

#[tokio::test]
async fn the_second_item_brings_a_cart_while_the_drop_sells() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    add_drop_of(&shop, "club", "prd_cap", json!({})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let table = "/studio/drops/drp_club/items";
    submit(&mut mira, table, &[]).await;
    assert_eq!(shop.get("", "/v1/drops/drp_club").await["cart"], Value::Null);

    let page = submit(&mut mira, table, &[("intent", "piece")]).await;
    let saved = fill(&mut mira, &page, table, &[("item_name0", "Vase"), ("item_price0", "90")]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
    assert_eq!(shop.get("", "/v1/drops/drp_club").await["cart"], true);
}

#[tokio::test]
async fn a_download_that_is_added_later_is_not_untaxed_by_oversight() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let ships_to = json!([{"country": "DE", "postage": euros(500), "tax_percent": "7"}]);
    add_drop_of(&shop, "club", "prd_cap", json!({"ships_to": ships_to})).await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let table = "/studio/drops/drp_club/items";

    let page = submit(&mut mira, table, &[("intent", "piece")]).await;
    let typed = [("item_name0", "Pattern"), ("item_price0", "4"), ("item_shipping0", "none")];
    let refused = fill(&mut mira, &page, table, &typed).await;
    assert!(refused.text.contains("no tax rate for orders without shipping"), "{}", refused.text);
    assert!(refused.text.contains("name=\"item_tax0\""), "{}", refused.text);

    shop.call("mira", "PATCH /v1/drops/drp_club", json!({"tax_percent": "19"})).await;
    let saved = fill(&mut mira, &refused, table, &[]).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.text);
}

#[tokio::test]
async fn a_drop_runs_again_with_what_is_unsold() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let items = json!([
        {"sku": "cap", "stock": 1, "product_id": "prd_cap"},
        {"sku": "tee", "stock": 3, "product_id": "prd_tee", "price": euros(2_500), "corrects_price": true},
    ]);
    add_drop_of(&shop, "club", "prd_cap", json!({"stock": null, "items": items, "per_customer_limit": 0})).await;
    for (order, sku) in [("ord_cap", "cap"), ("ord_tee", "tee")] {
        let placed =
            shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_club", "sku": sku, "quantity": 1})).await;
        shop.name(order, placed["id"].as_str().unwrap());
        shop.pay("ada", order).await;
    }
    change_status(&shop, "drp_club", "end").await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(mira.get("/studio/drops/drp_club").await.text.contains("from=drp_club"));

    // The only cap was sold.
    let published = submit(&mut mira, &format!("{PLANNER}?from=drp_club"), &[]).await;
    assert_eq!(items_of(&created_drop(&shop, &published).await), json!([["Tee", null, 2_500, 2]]));
}

#[tokio::test]
async fn an_integrator_is_told_about_lines_before_the_first_cart() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    let mut is_told = async || mira.get(TABLE).await.text.contains("<code>lines</code>");
    assert!(!is_told().await);
    shop.sign_in("mira").await;
    shop.call("mira", "POST /v1/me/api_keys", json!({"name": "Stock sheet", "rights": ["read"]})).await;
    assert!(is_told().await);
    add_kiln(&shop, None).await;
    assert!(!is_told().await);
}

#[tokio::test]
async fn five_hundred_items_are_listed_searched_and_edited() {
    let shop = sample_shop().await;
    add_clothes(&shop).await;
    let item =
        |n: u64| json!({"sku": format!("s{n}"), "stock": 2, "variant": format!("No. {n}"), "price": euros(900 + n)});
    let items: Vec<Value> = (0..500).map(item).collect();
    add_drop_of(&shop, "kiln", "prd_cap", json!({"title": "Caps", "stock": null, "starts_at": LATER, "items": items}))
        .await;
    let (mut mira, mut ops) = (Browser::signed_in(&shop, "mira").await, Browser::signed_in(&shop, "ops").await);
    for (url, words) in [
        ("/studio/drops", "500 items"),
        ("/studio/drops/drp_kiln", "Cap · No. 7"),
        ("/studio/drops/drp_kiln/items", "row_units499"),
        ("/studio/drops/drp_kiln/items?q=no.+499", "13.99"),
        ("/ops/takedowns/drp_kiln", "500 items"),
        ("/ops/drops/drp_kiln/items", "Cap · No. 499"),
    ] {
        let page = if url.starts_with("/ops") { ops.get(url).await } else { mira.get(url).await };
        assert!(page.text.contains(words) && page.text.contains("Caps"), "{words} at {url}: {}", page.text);
    }
    assert_eq!(submit(&mut mira, EDITOR, &[("item_units499", "3")]).await.status, StatusCode::SEE_OTHER);
    assert_eq!(items_of(&shop.get("", "/v1/drops/drp_kiln").await)[499], json!(["Cap", "No. 499", 1_399, 3]));
}
