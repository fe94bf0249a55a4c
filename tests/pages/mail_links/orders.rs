//! The link in a mail about an order shows that order to any browser, and gives nothing else to whoever has it.

use livedrop_domain::DAY_MS;

use super::*;

const ORDER: &str = "/orders/ord_1";

async fn receipt(buyer: Buyer) -> (Shop, String) {
    let (shop, _reader) = start_with(buyer).await;
    buy_parcel(&shop).await;
    let link = shop.with_names(&text_at(&wait_for_mail(&shop, "receipt").await, "link"));
    (shop, link)
}

#[tokio::test]
async fn another_browser_sees_the_order_but_not_the_buyer() {
    for buyer in [Buyer::Guest, Buyer::Member] {
        let (shop, link) = receipt(buyer).await;
        let mut phone = stranger(&shop);
        let page = phone.get(&link).await;
        assert_has(&page.text, &["Moon Lamp", "€53.90", "noindex"]);
        for private in [&email("kim")[..], "Vogel", "Lindenweg", "Leipzig", "Germany"] {
            assert!(!page.text.contains(private), "{private} is in {}", page.text);
        }
        assert!(!page.header(http::header::CACHE_CONTROL).contains("public"));
        assert!(phone.get("/orders").await.location().starts_with("/code?"), "the link starts no session");
    }
}

#[tokio::test]
async fn a_guests_link_shows_the_order_after_it_has_ceased_to_confirm() {
    let (shop, link) = receipt(Buyer::Guest).await;
    shop.advance(60 * DAY_MS);
    let onward = stranger(&shop).get(&link).await.location().to_owned();
    assert_has(&stranger(&shop).get(&onward).await.text, &["Moon Lamp", "action=\"/code\""]);
}

#[tokio::test]
async fn the_link_opens_nothing_else_and_ends_after_a_year() {
    let (shop, link) = receipt(Buyer::Member).await;
    assert_eq!(stranger(&shop).sign_in("kim").await.get(&link).await.location(), ORDER);
    assert_eq!(stranger(&shop).get(&link[..link.len() - 4]).await.location(), ORDER);
    for other in ["/orders/other", "/drops/drp_lamp"] {
        assert_eq!(stranger(&shop).get(&link.replace(ORDER, other)).await.location(), other);
    }

    shop.advance(366 * DAY_MS);
    assert_eq!(stranger(&shop).get(&link).await.location(), ORDER);
}
