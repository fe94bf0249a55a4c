//! The link in a mail about a place shows where its recipient stands, and gives nothing else to whoever has it.

use livedrop_domain::DAY_MS;

use super::*;

/// Kim's turn has come. Returns the link in her mail, and the path of her order.
async fn offer() -> (Shop, String, String) {
    let (shop, _reader) = start_with(Buyer::Member).await;
    add_buyer(&shop, Buyer::Member, "ben").await;
    add_drop(&shop, "drp_lamp", json!({"waiting_room": true, "starts_at": "2026-11-17T12:05:00Z"})).await;
    shop.call("kim", "PUT /v1/drops/drp_lamp/entry", json!({})).await;
    shop.advance_to("2026-11-17T12:05:00Z");
    shop.take_draw_steps();

    let link = shop.with_names(&text_at(&wait_for_mail(&shop, "your turn").await, "link"));
    let order = link.split_once("/standing/").expect("the link has a token").0.to_owned();
    (shop, link, order)
}

#[tokio::test]
async fn another_browser_sees_the_statement_but_not_the_buyer() {
    let (shop, link, order) = offer().await;
    let mut scanner = stranger(&shop);
    for _ in 0..2 {
        let page = scanner.get(&link).await;
        assert_has(&page.text, &["It's yours.", "Moon Lamp", "€49", "Reserved for you until", "noindex"]);
        assert!(!page.text.contains(&email("kim")) && !page.text.contains("usr_kim"), "{}", page.text);
        assert!(!page.header(http::header::CACHE_CONTROL).contains("public"));
    }
    assert!(scanner.get(&order).await.location().starts_with("/code?"), "the link starts no session");

    let mut ben = stranger(&shop).sign_in("ben").await;
    assert_has(&ben.get(&link).await.text, &["It's yours.", "action=\"/code\""]);
    assert_eq!(ben.get(&order).await.status, StatusCode::NOT_FOUND);

    let mut kim = stranger(&shop).sign_in("kim").await;
    assert_eq!(kim.get(&link).await.location(), order);
}

#[tokio::test]
async fn the_link_says_what_is_true_now_and_ends_after_a_week() {
    let (shop, link, order) = offer().await;
    shop.advance(DAY_MS);
    assert_has(&stranger(&shop).get(&link).await.text, &["that reservation has ended"]);
    shop.advance(7 * DAY_MS);
    assert_eq!(stranger(&shop).get(&link).await.location(), order);
}

#[tokio::test]
async fn a_damaged_link_leads_to_the_plain_page() {
    let (shop, link, order) = offer().await;
    let start = link.rfind('/').unwrap() + 1;
    for at in (start..link.len()).step_by(3) {
        let other = if &link[at..=at] == "A" { "B" } else { "A" };
        let changed = format!("{}{other}{}", &link[..at], &link[at + 1..]);
        assert_eq!(stranger(&shop).get(&changed).await.location(), order, "letter {at}");
    }
    assert_eq!(stranger(&shop).get(&link[..link.len() - 6]).await.location(), order);
}

#[tokio::test]
async fn the_link_shows_no_drop_that_is_taken_down() {
    let (shop, link, order) = offer().await;
    shop.add_account("ops", "operator").await;
    shop.call("ops", "PUT /v1/admin/takedowns/drp_lamp", json!({"ground": "terms", "reason": "A copy."})).await;
    assert_eq!(stranger(&shop).get(&link).await.location(), order);
}
