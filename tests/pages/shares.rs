//! What a buyer is told about the share of their source, too many unpaid orders, and short offers.

use http::StatusCode;
use livedrop_in_process_shop::Fault;
use serde_json::json;

use super::browser::Browser;
use super::guests::press;
use super::sample_shop::shop_with_terms;
use super::waiting_room::assert_has;

const PAGE: &str = "/drops/drp_live";
const WAIT: &str = "/drops/drp_live/wait";
const FORMS: [(bool, &str); 2] = [(false, "/drops/drp_live/buy"), (true, "/drops/drp_live/cart")];

#[tokio::test]
async fn a_buyer_over_the_share_joins_the_waitlist_although_units_are_for_sale() {
    for (has_cart, form) in FORMS {
        let shop =
            shop_with_terms(json!({"stock": 10, "per_customer_limit": 1, "share_per_source": true, "cart": has_cart}))
                .await;
        // All three have confirmed an address at one domain.
        shop.reserve("ada", "ord_1", "drp_live", 1).await;
        shop.reserve("ben", "ord_2", "drp_live", 1).await;
        let mut fan = Browser::signed_in(&shop, "fan").await;
        let refused = press(&mut fan, form, &[("sku", "default")]).await;
        assert_eq!(refused.status, StatusCode::CONFLICT);
        assert_has(&refused.text, &["have just reserved or bought their share"]);
        let (_, offer) = refused.text.split_once(&format!(" action=\"{WAIT}\"")).expect("the waitlist is offered");
        assert_has(offer.split("</form>").next().unwrap(), &["name=\"sku\" value=\"default\""]);
        assert_eq!(press(&mut fan, WAIT, &[("sku", "default")]).await.location(), PAGE);
        assert_has(&fan.get(PAGE).await.text, &["You're on the waitlist", "Others are served before you"]);
        shop.pay("ada", "ord_1").await;
        assert_has(&fan.get(PAGE).await.text, &["It's your turn."]);
    }
}

#[tokio::test]
async fn too_many_unpaid_orders_lead_to_the_list_of_orders() {
    for (has_cart, form) in FORMS {
        let shop = shop_with_terms(json!({"cart": has_cart})).await;
        shop.inject(Fault::Refuse(409, "too_many_unpaid").on("POST /v1/orders"));
        let refused = press(&mut Browser::signed_in(&shop, "ada").await, form, &[("sku", "default")]).await;
        assert_has(&refused.text, &["<a href=\"/orders\">See your unpaid orders</a>"]);
    }
}

#[tokio::test]
async fn a_waiter_with_an_unconfirmed_address_is_told_that_offers_are_short() {
    let shop = shop_with_terms(json!({"stock": 1, "offer_seconds": 86_400})).await;
    shop.buy("fan", "ord_1", "drp_live", 1).await;
    for (name, is_told) in [("nell", true), ("ada", false)] {
        let mut browser = Browser::signed_in(&shop, name).await;
        press(&mut browser, WAIT, &[]).await;
        let page = browser.get(PAGE).await.text;
        assert_eq!(page.contains("you may have only 10 min to pay"), is_told, "{page}");
    }
}
