//! A seller's own SKUs in the studio: imported or typed, and then in plans, sales by link, slips and label files.

use livedrop_in_process_shop::{Shop, euros};
use serde_json::{Value, json};

use super::super::browser::Browser;
use super::super::overview::assert_has;
use super::super::sample_shop::{add_drop_of, sample_shop};
use super::{created_drop, send, stock_of, submit, value_of};

const IMPORT: &str = "/studio/products/import";
const JACKET: &str = "/studio/products/prd_jacket";
const TABLE: &str = "Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price,Status
kenya,Kenya AA,Size,250 g,KEN-250,30,14.00,active
kenya,,,1 kg,KEN-1000,10,46.00,
filters,Paper filters,Title,Default Title,FLT-100,50,6.00,active
";

async fn import(mira: &mut Browser, table: &str) -> String {
    let fields = [("table", table), ("currency", "EUR"), ("step", "import"), ("update", "on")];
    mira.submit_form(IMPORT, IMPORT, &fields).await.text
}

async fn shop_with_jacket(skus: [Option<&str>; 2]) -> (Shop, Browser) {
    let shop = sample_shop().await;
    let variants = json!([{"name": "S", "on_shelf": 5, "sku": skus[0]}, {"name": "M", "on_shelf": 5, "sku": skus[1]}]);
    shop.add_product("mira", "prd_jacket", json!({"name": "Jacket", "price": euros(12_000), "variants": variants}))
        .await;
    let mira = Browser::signed_in(&shop, "mira").await;
    (shop, mira)
}

/// Sells one small jacket by link, and returns the items of that drop.
async fn sell_by_link(shop: &Shop, mira: &mut Browser) -> Value {
    shop.advance(1);
    let page = mira.get("/studio/sell").await;
    let typed = [("units:prd_jacket:S", "1"), ("delivery", "none")];
    let created = send(mira, &page, "/studio/sell", &typed).await;
    assert_eq!(send(mira, &page, "/studio/sell", &typed).await.location(), created.location());

    let id = created.location().split('/').nth(3).unwrap_or_else(|| panic!("{}", created.text));
    let drop = shop.get("mira", &format!("/v1/drops/{id}")).await;
    assert_eq!(drop["item_details"][0]["variant"], "S");
    stock_of(&drop)
}

#[tokio::test]
async fn imported_skus_reach_the_label_file_and_the_packing_slip() {
    let shop = sample_shop().await;
    let mut mira = Browser::signed_in(&shop, "mira").await;
    assert!(import(&mut mira, TABLE).await.contains("Added: 2. Updated: 0."));
    let renamed = TABLE.replace("Kenya AA", "Kenya").replace("Paper filters", "Filters");
    assert!(import(&mut mira, &renamed).await.contains("Added: 0. Updated: 2."));

    let typed = [("title", "Roast"), ("ships", "yes"), ("country0", "Germany"), ("postage0", "4.90")];
    let drop = created_drop(&shop, &submit(&mut mira, "/studio/drops/new?shelf=all", &typed).await).await;
    for item in [json!(["KEN-250", 30]), json!(["KEN-1000", 10]), json!(["FLT-100", 50])] {
        assert!(stock_of(&drop).as_array().unwrap().contains(&item), "{drop}");
    }

    let order =
        shop.call("ada", "POST /v1/orders", json!({"drop_id": drop["id"], "sku": "KEN-250", "quantity": 1})).await;
    let id = order["id"].as_str().unwrap();
    let address = json!({"name": "Ada", "line1": "Weg 5", "postal_code": "01067", "city": "Dresden", "country": "DE"});
    shop.call("ada", &format!("PUT /v1/orders/{id}/address"), address).await;
    shop.call("ada", &format!("POST /v1/orders/{id}/pay"), json!({"payment_method": "pm_card_ok"})).await;
    shop.finish_payments().await;
    import(&mut mira, &renamed.replace("KEN-250", "KEN-NEW")).await;

    let file = mira.get("/studio/shipping/export?format=csv").await.text;
    let row = file.lines().nth(1).unwrap_or_else(|| panic!("{file}"));
    assert!(row.contains(",KEN-250,1,") && row.ends_with(",KEN-250"), "{row}");
    assert_has(&mira.get("/studio/shipping/slips?slips=page").await.text, &["KEN-250"]);
}

#[tokio::test]
async fn a_sale_by_link_has_the_sku_of_the_variant() {
    let (shop, mut mira) = shop_with_jacket([Some("DJ-S"), None]).await;
    assert_eq!(sell_by_link(&shop, &mut mira).await, json!([["DJ-S", 1]]));
}

#[tokio::test]
async fn a_sale_by_link_keeps_the_sku_that_only_a_drop_has() {
    let (shop, mut mira) = shop_with_jacket([None, None]).await;
    let items =
        ["S", "M"].map(|size| json!({"sku": format!("DJ-{size}"), "variant": size, "stock": 5, "from_shelf": 5}));
    add_drop_of(&shop, "dock", "prd_jacket", json!({"stock": null, "items": items, "cart": true})).await;
    assert_eq!(sell_by_link(&shop, &mut mira).await, json!([["DJ-S", 1]]));

    shop.call("mira", "POST /v1/drops/drp_dock/end", Value::Null).await;
    assert_eq!(sell_by_link(&shop, &mut mira).await, json!([["DJ-S", 1]]), "its leftovers are on the shelf");
}

#[tokio::test]
async fn the_product_form_changes_only_the_skus_that_were_typed() {
    let (shop, mut mira) = shop_with_jacket([Some("DJ-S"), Some("DJ-M")]).await;
    submit(&mut mira, JACKET, &[("sku", "DJ"), ("sku0", "DJ-M"), ("sku1", "DJ-S")]).await;
    submit(&mut mira, JACKET, &[("variants", "Small\nM\nL")]).await;

    // This form has only its hidden fields, and none for SKUs.
    let fields = [("name", "Coat"), ("price", "120"), ("currency", "EUR"), ("variants", "Small\nM = 130\nL")];
    assert_eq!(mira.submit_form(JACKET, JACKET, &fields).await.status, 303);

    let page = mira.get(JACKET).await;
    let shown = ["sku", "sku0", "sku1", "sku2"].map(|field| value_of(&page, JACKET, field));
    assert_eq!(shown, ["DJ", "DJ-M", "DJ-S", ""]);

    shop.call("mira", "PATCH /v1/products/prd_live", json!({"sku": "LAMP"})).await;
    let refused = submit(&mut mira, JACKET, &[("sku2", "LAMP")]).await;
    assert!(
        refused.text.contains("already belongs to") && refused.text.contains("Ceramic Moon Lamp"),
        "{}",
        refused.text
    );
    assert_eq!(value_of(&refused, JACKET, "sku2"), "LAMP");
}

#[tokio::test]
async fn buyers_see_no_sku_in_place_of_a_size() {
    let shop = sample_shop().await;
    shop.add_product("mira", "prd_mug", json!({"name": "Mug", "price": euros(900), "sku": "MUG-1"})).await;
    add_drop_of(&shop, "mug", "prd_mug", json!({})).await;

    let page = Browser::signed_in(&shop, "ada").await.get("/drops/drp_mug").await.text;
    assert_has(&page, &["Mug", "action=\"/drops/drp_mug/"]);
    let mut texts = page.split('<').filter_map(|part| part.split_once('>')).map(|(_, text)| text);
    assert!(!texts.any(|text| text.contains("MUG-1")), "{page}");
}
