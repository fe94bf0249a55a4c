//! Tests that single-line fields refuse line breaks and other control characters.

use serde_json::json;

use crate::fixture::lanterns;

#[tokio::test]
async fn single_line_fields_refuse_control_characters() {
    let shop = lanterns().await;
    let (node, creator) = (&shop.node, &shop.creator);
    let order = shop.paid_parcel("parcel").await;
    let product = node.product(creator).await;
    let price = json!({"amount": 900, "currency": "EUR"});
    for control in ['\n', '\r', '\t', '\u{1b}', '\u{9b}', '\u{2028}'] {
        let typed = format!("a{control}b");
        let new = json!({"name": typed, "tags": [typed], "description": "Two\nlines", "price": price});
        node.post("/v1/products", new).token(creator).send().await.expect_invalid_fields(&["/name", "/tags/0"]);
        let edit = node.call("PATCH", product.header("location")).header("if-match", product.header("etag"));
        edit.json(json!({"name": typed})).token(creator).send().await.expect_invalid_fields(&["/name"]);

        let items = json!([{"sku": typed, "stock": 1}]);
        let new = node.post("/v1/drops", json!({"product_id": product.text_at("id"), "items": items}));
        new.token(creator).send().await.expect_invalid_fields(&["/items/0/sku"]);
        let edit = node.call("PATCH", &format!("/v1/drops/{}", shop.drop)).json(json!({"items": items}));
        edit.token(creator).send().await.expect_invalid_fields(&["/items/0/sku"]);

        let parcel = json!({"carrier": typed, "number": typed, "link": format!("https://dhl.example/{typed}")});
        shop.ship(&order, parcel).await.expect_invalid_fields(&["/carrier", "/number", "/link"]);
        let import = node.call("POST", &format!("/v1/drops/{}/shipments", shop.drop)).token(creator);
        let table = format!("order_id,carrier\n{order},\"{typed}\"\n");
        let imported = import.header("content-type", "text/csv").body(table).send().await.expect(200).json();
        assert_eq!((&imported["shipped"], &imported["failed"][0]["order_id"]), (&json!(0), &json!(order)));

        let edit = node.call("PATCH", "/v1/me").json(json!({"display_name": typed}));
        edit.token(creator).send().await.expect_invalid_fields(&["/display_name"]);
    }
}
