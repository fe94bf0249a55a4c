//! Mails have the creator's look and photos, but none that was taken down.

use super::*;

async fn html_with(shop: &Shop, subject: &str) -> String {
    shop.mail_html(&text_at(&wait_for_mail(shop, subject).await, "id"))
}

#[tokio::test]
async fn mails_show_photos_and_prices_until_a_takedown() {
    let (shop, _reader) = start_with(Buyer::Member).await;
    shop.add_account("ops", "operator").await;
    for picture in ["pic_banner", "pic_jug", "pic_mug"] {
        shop.add_picture("mira", picture).await;
    }
    shop.call("mira", "PATCH /v1/me/look", json!({"style": "market", "colour": "#f6b93b", "banner": "pic_banner"}))
        .await;
    shop.add_product("mira", "prd_jug", json!({"name": "Jug", "price": euros(9_600), "pictures": ["pic_jug"]})).await;
    shop.add_product("mira", "prd_mug", json!({"name": "Mug", "price": euros(4_200), "pictures": ["pic_mug"]})).await;
    shop.call("kim", "PUT /v1/me/following/usr_mira", Value::Null).await;

    let item = |sku: &str| json!({"sku": sku, "stock": 3, "product_id": format!("prd_{sku}")});
    let terms = json!({
        "product_id": "prd_jug", "title": "Kiln", "cart": true, "items": [item("jug"), item("mug")],
        "per_customer_limit": 0, "ships_to": to_germany(),
    });
    shop.add_drop("mira", "drp_kiln", terms).await;
    let shown = ["Young Serif", "background:#f6b93b", "/pic_jug/", "/pic_mug/", ">Jug<", "€96", "€42"];
    let announcement = html_with(&shop, "Kiln is live").await;
    assert_has(&announcement, &shown);
    assert_has(&announcement, &["/pic_banner/"]);

    let order = shop.call("kim", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "jug", "quantity": 1})).await;
    shop.name("ord_1", &text_at(&order, "id"));
    shop.call("kim", "PUT /v1/orders/ord_1/lines/mug", json!({"quantity": 1})).await;
    shop.call("kim", "PUT /v1/orders/ord_1/address", address("Lindenweg 4")).await;
    shop.pay("kim", "ord_1").await;
    let receipt = html_with(&shop, "Your receipt").await;
    assert_has(&receipt, &shown);
    assert_has(&receipt, &["€138", "€142.90", "Lindenweg 4"]);

    shop.call("ops", "PUT /v1/admin/takedowns/prd_mug", json!({"ground": "terms", "reason": "A copy."})).await;
    shop.call("mira", "POST /v1/orders/ord_1/shipments", json!({"carrier": "DHL", "number": "00341"})).await;
    let shipment = html_with(&shop, "Shipped").await;
    assert!(shipment.contains("/pic_jug/") && !shipment.contains("pic_mug"), "{shipment}");
}
