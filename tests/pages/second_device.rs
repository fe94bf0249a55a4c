//! What a page says when signing in on another device has ended its session.

use livedrop_in_process_shop::email;

use super::browser::Browser;
use super::guests::{press, stranger};
use super::sample_shop::sample_shop;

const ROOM_STREAM: &str = "/live?drops=drp_soon&room=true";
const SIGNED_OUT: &str = "event: signed-out";

#[tokio::test]
async fn a_guests_first_device_learns_that_it_was_signed_out() {
    let shop = sample_shop().await;
    let mut phone = stranger(&shop);
    let order_url = press(&mut phone, "/drops/drp_live/buy", &[("email", &email("kim"))]).await.location().to_owned();
    let mut updates = phone.connect(ROOM_STREAM).await;
    shop.sign_in_by_code("kim").await;
    updates.read_to_end().await;

    let order_stream = format!("/live?order={}", order_url.trim_start_matches("/orders/"));
    for address in [ROOM_STREAM, &order_stream] {
        phone.connect(address).await.read_until(SIGNED_OUT).await;
    }
    let page = phone.get(&format!("/sign-in?signed_out=true&next={order_url}")).await.text;
    assert!(page.contains("You were signed out on this device"), "{page}");
    assert_eq!(shop.get("kim", &format!("/v1{order_url}")).await["status"], "reserved");
}

#[tokio::test]
async fn an_account_with_a_confirmed_address_stays_signed_in_on_both() {
    let shop = sample_shop().await;
    let phone = Browser::signed_in(&shop, "ada").await;
    shop.sign_in_by_code("ada").await;
    let first_updates = phone.connect(ROOM_STREAM).await.read_until("hx-partial").await;
    assert!(!first_updates.contains(SIGNED_OUT), "{first_updates}");
}
