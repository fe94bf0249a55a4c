//! Every link of every kind of mail ends at what its text promises, in a new browser session and after at most one code.
//!
//! Each test causes one group of kinds; those for buyers do so for a guest and for a member.

mod orders;
mod pictures;
mod reader;
mod standing;

use std::collections::BTreeSet;

use http::StatusCode;
use livedrop_domain::books::earnings::RecordPayout;
use livedrop_domain::books::payments::{self, RefundOutcome, ReportDispute, ReportRefund};
use livedrop_domain::notifying::messaging::Kind::{self, *};
use livedrop_domain::{Currency, Money};
use livedrop_in_process_shop::{Options, PASSWORD, Shop, email, euros, text_at};
use serde_json::{Value, json};

use self::reader::Reader;
use super::guests::{press, stranger};

const OF_ORDERS: &[Kind] =
    &[Receipt, Delayed, AddressCorrected, Shipped, ShipmentChanged, WithdrawalReceived, Refunded];
const OF_SWAPS: &[Kind] = &[Receipt, Swapped];
const OF_LATE_PAYMENTS: &[Kind] = &[Receipt, LateRefund];
const OF_TURNS: &[Kind] = &[WaitlistOffer, Rerun, Draw, Update];
const OF_UNPAID_OFFERS: &[Kind] = &[OffersUnpaid];
const OF_CORRECTIONS: &[Kind] = &[Published, Correction, Update];
const OF_FULL_PICKUPS: &[Kind] = &[FullyBooked];
const OF_MESSAGES: &[Kind] = &[Message];
const OF_FOLLOWERS: &[Kind] = &[VerifyEmail, Invitation, Published, Opening, Reminder, WaitlistOffer];
const OF_ACCOUNTS: &[Kind] = &[SignInCode, SignInChanged, NewEmail, EmailChanged, ResetPassword, LostFactor];
const OF_SALES: &[Kind] =
    &[FirstSale, AllSold, ShipmentsDue, OrderWithdrawn, WithdrawalRevoked, Payout, Dispute, PaymentAccount];
const OF_OPERATORS: &[Kind] = &[SellerDecision, ReportReceived, ReportDecided, Takedown, Restored];
const ONLY_PUSHED: &[Kind] = &[SoldOut];

#[derive(Clone, Copy, PartialEq)]
enum Buyer {
    Guest,
    Member,
}

/// Mira sells `prd_lamp`.
async fn start(options: Options) -> (Shop, Reader) {
    let shop = Shop::new(options);
    shop.add_account("mira", "creator").await;
    shop.verify_email("mira").await;
    shop.add_product("mira", "prd_lamp", json!({"name": "Moon Lamp", "price": euros(4_900)})).await;
    (shop.clone(), Reader::start(shop).await)
}

/// The same with Kim, who buys. As a guest, she has not confirmed her address.
async fn start_with(buyer: Buyer) -> (Shop, Reader) {
    let (shop, reader) = start(Options::default()).await;
    add_buyer(&shop, buyer, "kim").await;
    (shop, reader)
}

async fn add_buyer(shop: &Shop, buyer: Buyer, name: &str) {
    if buyer == Buyer::Guest {
        return shop.add_guest(name).await;
    }
    shop.add_account(name, "buyer").await;
    shop.verify_email(name).await;
}

/// A drop of one lamp, unless `terms` say otherwise.
async fn add_drop(shop: &Shop, name: &str, terms: Value) {
    let mut all = json!({"product_id": "prd_lamp", "stock": 1});
    all.as_object_mut().unwrap().extend(terms.as_object().unwrap().clone());
    shop.add_drop("mira", name, all).await;
}

fn to_germany() -> Value {
    json!([{"country": "DE", "postage": euros(490)}])
}

fn address(street: &str) -> Value {
    json!({"name": "Kim Vogel", "line1": street, "postal_code": "04109", "city": "Leipzig", "country": "DE"})
}

/// Kim buys a lamp that is promised for tomorrow, as `ord_1`.
async fn buy_parcel(shop: &Shop) {
    add_drop(shop, "drp_lamp", json!({"ships_to": to_germany(), "ships_by": "2026-11-18"})).await;
    shop.reserve("kim", "ord_1", "drp_lamp", 1).await;
    shop.call("kim", "PUT /v1/orders/ord_1/address", address("Lindenweg 4")).await;
    shop.pay("kim", "ord_1").await;
}

async fn withdraw(shop: &Shop, number: &str) {
    let notice = json!({"name": "Kim Vogel", "order_id": number, "email": email("kim")});
    shop.call("", "POST /v1/withdrawal_notices", notice).await;
}

async fn wait_for_mail(shop: &Shop, subject: &str) -> Value {
    shop.expect_mail(&[subject, &email("kim")]).await;
    let outbox = shop.get("", "/v1/outbox").await;
    let mut mails = outbox["items"].as_array().unwrap().iter();
    mails.find(|mail| text_at(mail, "subject").contains(subject)).unwrap().clone()
}

#[track_caller]
fn assert_has(mail: &str, parts: &[&str]) {
    for part in parts {
        assert!(mail.contains(part), "{part} is not in\n{mail}");
    }
}

#[track_caller]
fn assert_read(reader: &Reader, kinds: &[Kind]) {
    assert_eq!(reader.kinds, kinds.iter().copied().collect::<BTreeSet<_>>());
}

#[test]
fn every_kind_of_mail_is_in_a_test() {
    let tested = [
        OF_ORDERS,
        OF_MESSAGES,
        OF_SWAPS,
        OF_LATE_PAYMENTS,
        OF_UNPAID_OFFERS,
        OF_TURNS,
        OF_FOLLOWERS,
        OF_ACCOUNTS,
        OF_CORRECTIONS,
        OF_FULL_PICKUPS,
        OF_SALES,
        OF_OPERATORS,
        ONLY_PUSHED,
    ]
    .concat();
    let untested: Vec<_> = Kind::ALL.iter().filter(|kind| !tested.contains(kind)).collect();
    assert!(untested.is_empty(), "no test opens the links of {untested:?}");
}

#[tokio::test]
async fn followers_get_a_correction_and_entrants_the_new_closing() {
    let (shop, mut reader) = start_with(Buyer::Member).await;
    shop.call("kim", "PUT /v1/me/following/usr_mira", Value::Null).await;
    let draw = json!({"starts_at": "2026-11-27T13:00:00Z", "mode": "draw", "draw_at": "2026-12-25T13:00:00Z"});
    add_drop(&shop, "drp_lamp", draw).await;
    reader.expect(Published, "kim", "Moon Lamp").await;

    shop.call("mira", "PATCH /v1/drops/drp_lamp", json!({"starts_at": "2026-11-17T15:00:00Z"})).await;
    assert_has(
        &reader.expect(Correction, "kim", "Moon Lamp").await,
        &["Correction: a new time for Moon Lamp", "15:00"],
    );

    shop.advance_to("2026-11-17T15:00:00Z");
    add_buyer(&shop, Buyer::Member, "ann").await;
    shop.call("ann", "PUT /v1/drops/drp_lamp/entry", json!({"quantity": 1})).await;
    shop.call("mira", "PATCH /v1/drops/drp_lamp", json!({"draw_at": "2026-12-15T13:00:00Z"})).await;
    shop.do_due_work();
    assert_has(&reader.expect(Update, "ann", "Moon Lamp").await, &["New closing time: Moon Lamp", "15 Dec"]);
    assert_has(&reader.expect(Correction, "kim", "Moon Lamp").await, &["15 Dec"]);
    assert_read(&reader, OF_CORRECTIONS);
}

#[tokio::test]
async fn mail_about_full_pickup_times_leads_to_the_times() {
    let (shop, mut reader) = start_with(Buyer::Member).await;
    let slot = json!({"starts_at": "2026-11-21T09:00:00Z", "ends_at": "2026-11-21T10:00:00Z", "capacity": 1});
    add_drop(&shop, "drp_lamp", json!({"stock": 5, "pickup": {"place": "Market", "slots": [slot]}})).await;
    shop.reserve("kim", "ord_1", "drp_lamp", 1).await;
    shop.call("kim", "PUT /v1/orders/ord_1/pickup", json!({"name": "Kim", "starts_at": slot["starts_at"]})).await;
    shop.pay("kim", "ord_1").await;
    shop.finish_payments().await;

    assert_has(&reader.expect(FullyBooked, "mira", "Add a time").await, &["Fully booked: Moon Lamp"]);
    assert_read(&reader, OF_FULL_PICKUPS);
}

#[tokio::test]
async fn mail_about_unpaid_offers_leads_to_what_the_seller_can_do() {
    let (shop, mut reader) = start_with(Buyer::Member).await;
    add_drop(&shop, "drp_lamp", json!({"hold_seconds": 600, "offer_seconds": 600})).await;
    shop.reserve("kim", "ord_1", "drp_lamp", 1).await;
    for name in ["ann", "bob", "cem", "dan"] {
        add_buyer(&shop, Buyer::Member, name).await;
        shop.call(name, "PUT /v1/drops/drp_lamp/waitlist", json!({"quantity": 1})).await;
    }
    for _ in 0..4 {
        shop.advance(11 * livedrop_domain::MINUTE_MS);
    }
    assert_has(&reader.expect(OffersUnpaid, "mira", "Close the waitlist").await, &["unpaid for: Moon Lamp"]);
    assert_read(&reader, OF_UNPAID_OFFERS);
}

#[tokio::test]
async fn results_of_a_draw_tell_winner_and_loser_of_what_is_left() {
    let (shop, mut reader) = start_with(Buyer::Member).await;
    add_buyer(&shop, Buyer::Member, "ann").await;
    let items = json!([{"sku": "jar", "stock": 1}, {"sku": "mug", "stock": 1}]);
    let terms = json!({"stock": null, "items": items, "cart": true, "mode": "draw", "draw_at": "2026-11-17T12:05:00Z"});
    add_drop(&shop, "drp_draw", terms).await;
    for name in ["kim", "ann"] {
        shop.call(name, "PUT /v1/drops/drp_draw/entry", json!({"picks": [{"sku": "jar"}]})).await;
    }
    let signature = shop.close_draw("drp_draw").await;
    for name in ["kim", "ann"] {
        reader.expect(Draw, name, "Moon Lamp").await;
    }
    shop.advance(1_000);
    shop.call("", "POST /v1/drops/drp_draw/beacon", json!({"signature": signature})).await;
    shop.take_draw_steps();

    let has_kim_won = shop.get("kim", "/v1/drops/drp_draw/waitlist").await["status"] == "offered";
    let [winner, loser] = if has_kim_won { ["kim", "ann"] } else { ["ann", "kim"] };
    let leftovers = ["kept for you and the other entrants"];
    assert_has(&reader.expect(WaitlistOffer, winner, "Moon Lamp").await, &leftovers);
    assert_has(&reader.expect(Draw, loser, "Moon Lamp").await, &leftovers);
}

#[tokio::test]
async fn mail_about_a_swap_names_both_sizes() {
    let (shop, mut reader) = start_with(Buyer::Guest).await;
    let items = [json!({"sku": "Small", "stock": 1}), json!({"sku": "Large", "stock": 1})];
    shop.add_drop("mira", "drp_lamp", json!({"product_id": "prd_lamp", "items": items})).await;
    let order =
        shop.call("kim", "POST /v1/orders", json!({"drop_id": "drp_lamp", "sku": "Small", "quantity": 1})).await;
    shop.name("ord_1", order["id"].as_str().unwrap());
    shop.pay("kim", "ord_1").await;
    reader.expect(Receipt, "kim", "Order confirmed").await;
    shop.call("mira", "POST /v1/me/sales/ord_1/swaps", json!({"sku": "Small", "new_sku": "Large", "units": 1})).await;
    assert_has(&reader.expect(Swapped, "kim", "Large").await, &["Moon Lamp, Large instead of Moon Lamp, Small"]);
    assert_read(&reader, OF_SWAPS);
}

#[tokio::test]
async fn mail_about_a_late_payment_says_that_the_order_stands() {
    let (shop, mut reader) = start_with(Buyer::Guest).await;
    add_drop(&shop, "drp_lamp", json!({"payment_methods": ["ideal"]})).await;
    shop.reserve("kim", "ord_1", "drp_lamp", 1).await;
    shop.call("kim", "POST /v1/orders/ord_1/pay", json!({"payment_method": "pm_bank_ideal"})).await;
    let bank = text_at(&shop.get("kim", "/v1/orders/ord_1").await["payment"], "redirect_url");
    shop.call("kim", "POST /v1/orders/ord_1/cancel_payment", Value::Null).await;
    shop.pay("kim", "ord_1").await;
    reader.expect(Receipt, "kim", "Order confirmed").await;

    shop.call("", &format!("POST /v1{bank}"), json!({"approve": true})).await;
    let mail = reader.expect(LateRefund, "kim", "Your iDEAL payment").await;
    assert_has(&mail, &["Your iDEAL payment of €49", "confirmed by your other payment"]);
    assert_read(&reader, OF_LATE_PAYMENTS);
}

#[tokio::test]
async fn mails_about_an_order_lead_to_it() {
    for buyer in [Buyer::Guest, Buyer::Member] {
        let (shop, mut reader) = start_with(buyer).await;
        buy_parcel(&shop).await;
        let receipt = reader.expect(Receipt, "kim", "Order confirmed").await;
        let to = "Shipping address: Kim Vogel, Lindenweg 4, 04109 Leipzig, DE";
        assert_has(&receipt, &[to, "order of 17 November 2026", "Ships by: 18 November 2026", "Mira via Live Drops"]);

        let mut kim = stranger(&shop);
        let code = [("email", &email("kim")[..])];
        kim.submit_form("/code", "/code", &code).await;
        kim.submit_form("/code?sent=yes", "/code", &[code[0], ("code", &shop.mailed_code("kim"))]).await;
        let page = kim.get("/orders/ord_1").await.text;
        assert!(page.contains("Order confirmed") && !page.contains(&email("mira")), "her address is private: {page}");
        shop.call("mira", "POST /v1/drops/drp_lamp/delay", json!({"ships_by": "2027-01-05", "reason": "Kiln"})).await;
        reader.expect(Delayed, "kim", "href=\"/withdrawal?order=").await;

        shop.call("mira", "PUT /v1/me/sales/ord_1/address", address("Lindenweg 14")).await;
        reader.expect(AddressCorrected, "kim", "Lindenweg 14").await;
        shop.call("mira", "POST /v1/orders/ord_1/shipments", json!({"carrier": "DHL", "number": "00341"})).await;
        reader.expect(Shipped, "kim", "00341").await;
        shop.call("mira", "PUT /v1/me/sales/ord_1/shipments/1", json!({"carrier": "DHL", "number": "00342"})).await;
        reader.expect(ShipmentChanged, "kim", "00342").await;
        withdraw(&shop, "0000-0000").await;
        assert_has(&reader.expect(WithdrawalReceived, "kim", "Moon Lamp").await, &["matches no order"]);
        withdraw(&shop, "ord_1").await;
        reader.expect(WithdrawalReceived, "kim", "Take back the withdrawal").await;
        shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({})).await;
        reader.expect(Refunded, "kim", ">Refunded</h1>").await;
        assert_read(&reader, OF_ORDERS);
    }
}

#[tokio::test]
async fn the_receipt_of_a_cart_for_pickup_leads_to_its_order_for_good() {
    for buyer in [Buyer::Guest, Buyer::Member] {
        let (shop, mut reader) = start_with(buyer).await;
        shop.add_product("mira", "prd_mug", json!({"name": "Speckled Mug", "price": euros(2_000)})).await;
        let item = |sku: &str| json!({"sku": sku, "stock": 3, "product_id": format!("prd_{sku}")});
        let slot = json!({"starts_at": "2026-11-21T09:00:00Z", "ends_at": "2026-11-21T10:00:00Z"});
        let terms = json!({
            "title": "Kiln", "cart": true, "stock": null, "items": [item("lamp"), item("mug")], "per_customer_limit": 0,
            "pickup": {"place": "Market", "slots": [slot]},
        });
        add_drop(&shop, "drp_kiln", terms).await;
        let order =
            shop.call("kim", "POST /v1/orders", json!({"drop_id": "drp_kiln", "sku": "lamp", "quantity": 1})).await;
        shop.name("ord_1", &text_at(&order, "id"));
        shop.call("kim", "PUT /v1/orders/ord_1/lines/mug", json!({"quantity": 1})).await;
        shop.call("kim", "PUT /v1/orders/ord_1/pickup", json!({"name": "Kim Vogel", "starts_at": slot["starts_at"]}))
            .await;
        shop.pay("kim", "ord_1").await;
        let receipt = reader.expect(Receipt, "kim", "Speckled Mug").await;
        assert_has(&receipt, &["Name for pickup: Kim Vogel", "Market"]);

        if let Some((_, rest)) = receipt.split_once("/confirm/") {
            let link = format!("/confirm/{}", rest.lines().next().unwrap());
            assert!(
                stranger(&shop).get(&link).await.location().starts_with("/orders/ord_1/standing/"),
                "once it is used"
            );
            shop.advance_to("2026-12-17T12:00:00Z");
            assert!(
                stranger(&shop).get(&link).await.location().starts_with("/orders/ord_1/standing/"),
                "once it has ended"
            );
        }
    }
}

#[tokio::test]
async fn offers_lead_to_the_checkout() {
    for buyer in [Buyer::Guest, Buyer::Member] {
        let (shop, mut reader) = start_with(buyer).await;
        add_buyer(&shop, Buyer::Member, "ben").await;
        add_drop(&shop, "drp_lamp", json!({})).await;
        shop.buy("ben", "ord_ben", "drp_lamp", 1).await;
        shop.call("kim", "PUT /v1/drops/drp_lamp/waitlist", json!({})).await;
        shop.change_stock("mira", "drp_lamp", "default", 1).await;
        reader.expect(WaitlistOffer, "kim", "It's yours.").await;

        add_buyer(&shop, buyer, "lou").await;
        shop.sign_in_by_code("lou").await;
        shop.call("lou", "PUT /v1/drops/drp_lamp/waitlist", json!({})).await;
        add_drop(&shop, "drp_draw", json!({"title": "Second run", "mode": "draw", "draw_at": "2026-11-17T12:05:00Z"}))
            .await;
        assert_has(&reader.expect(Rerun, "lou", "Second run").await, &["Mira via Live Drops"]);

        shop.call("lou", "DELETE /v1/drops/drp_lamp/waitlist", Value::Null).await;
        shop.call("lou", "PUT /v1/drops/drp_draw/entry", json!({})).await;
        let signature = shop.close_draw("drp_draw").await;
        reader.expect(Draw, "lou", "Second run").await;
        shop.call("", "POST /v1/drops/drp_draw/beacon", json!({"signature": signature})).await;
        shop.take_draw_steps();
        assert_has(&reader.expect(WaitlistOffer, "lou", "It's yours.").await, &["You won: Moon Lamp", "It's yours."]);
        shop.call("mira", "POST /v1/drops/drp_draw/cancel", json!({})).await;
        shop.take_draw_steps();
        assert_has(&reader.expect(Update, "lou", "Moon Lamp").await, &["Reservation cancelled"]);
        assert_read(&reader, OF_TURNS);
    }
}

#[tokio::test]
async fn news_lead_to_their_drop() {
    for buyer in [Buyer::Guest, Buyer::Member] {
        let (shop, mut reader) = start(Options::default()).await;
        shop.invite("mira", &email("cleo")).await;
        reader.expect(Invitation, "cleo", "Mira").await;
        if buyer == Buyer::Guest {
            press(&mut stranger(&shop), "/creators/usr_mira/follow", &[("email", &email("kim"))]).await;
            let mail = reader.expect(VerifyEmail, "kim", "Mira").await;
            assert!(mail.starts_with("Confirm your email address to follow Mira") && !mail.contains(" via "), "{mail}");
            shop.sign_in_by_code("kim").await;
        } else {
            shop.add_account("kim", "buyer").await;
            reader.expect(VerifyEmail, "kim", "Email address confirmed").await;
            shop.call("kim", "PUT /v1/me/following/usr_mira", Value::Null).await;
        }
        add_drop(&shop, "drp_lamp", json!({})).await;
        assert_has(&reader.expect(Opening, "kim", "Moon Lamp").await, &["Mira via Live Drops"]);
        shop.add_product("mira", "prd_mug", json!({"name": "Speckled Mug", "price": euros(2_000)})).await;
        for (name, product) in [("drp_again", "prd_lamp"), ("drp_mug", "prd_mug")] {
            add_drop(&shop, name, json!({"product_id": product, "starts_at": "2026-11-17T13:00:00Z"})).await;
        }
        assert_has(&reader.expect(Published, "kim", "Moon Lamp").await, &["New from Mira: Moon Lamp"]);
        shop.advance_to("2026-11-17T13:00:00Z");
        assert_has(&reader.expect(Opening, "kim", "Speckled Mug").await, &["View all drops"]);

        let room = json!({"title": "Night run", "waiting_room": true, "starts_at": "2026-11-17T13:25:00Z"});
        add_drop(&shop, "drp_room", room).await;
        reader.restart_worker().await;
        reader.expect(Reminder, "kim", "Night run").await;
        shop.call("kim", "PUT /v1/drops/drp_room/entry", json!({})).await;
        shop.advance_to("2026-11-17T13:25:00Z");
        shop.take_draw_steps();
        assert_has(&reader.expect(WaitlistOffer, "kim", "Reserved for you").await, &["waiting room"]);
        assert_read(&reader, OF_FOLLOWERS);
    }
}

#[tokio::test]
async fn messages_lead_to_the_order_or_the_creator() {
    for buyer in [Buyer::Guest, Buyer::Member] {
        let (shop, mut reader) = start_with(buyer).await;
        buy_parcel(&shop).await;
        let write = async |to: Value, subject: &str| {
            let message = json!({"to": to, "subject": subject, "text": "See you.", "delay_seconds": 0});
            shop.call("mira", "POST /v1/me/messages", message).await;
            shop.advance(1);
        };
        write(json!({"drop_id": "drp_lamp"}), "Packed").await;
        assert_has(
            &reader.expect(Message, "kim", "Moon Lamp").await,
            &["Packed", "> See you.", "waiting for an order"],
        );
        shop.call("kim", "PUT /v1/me/following/usr_mira", Value::Null).await;
        write(json!({}), "Friday").await;
        assert_has(&reader.expect(Message, "kim", "Mira").await, &["Friday", "Unsubscribe"]);
        assert_read(&reader, OF_MESSAGES);
    }
}

#[tokio::test]
async fn mails_about_an_account_do_what_they_say() {
    for buyer in [Buyer::Guest, Buyer::Member] {
        let (shop, mut reader) = start_with(buyer).await;
        shop.call("", "POST /v1/sign_in_codes", json!({"email": email("kim")})).await;
        assert!(!reader.expect(SignInCode, "kim", "").await.contains("https://"), "a link would lose the form");
        shop.sign_in_by_code("kim").await;
        shop.add_passkey("kim").await;
        reader.expect(SignInChanged, "kim", "Phone").await;
        shop.advance(1_000);
        shop.call("kim", "PUT /v1/me/email", json!({"email": email("new")})).await;
        reader.expect(NewEmail, "new", "Email address changed").await;
        reader.expect(EmailChanged, "kim", "Choose a new password").await;
        shop.call("", "POST /v1/password_resets", json!({"email": email("kim")})).await;
        reader.expect(ResetPassword, "kim", "Choose a new password").await;

        // Only an account with a password can ask for this.
        shop.add_app("mira").await;
        let first_step = json!({"email": email("mira"), "password": PASSWORD});
        let ticket = shop.try_call("", "POST /v1/sessions", first_step).await.1["ticket"].take();
        shop.call("", "POST /v1/second_factor_resets", json!({"ticket": ticket})).await;
        reader.expect(LostFactor, "mira", "sign in with your password").await;
        assert_read(&reader, OF_ACCOUNTS);
    }
}

#[tokio::test]
async fn mails_about_sales_lead_into_the_studio() {
    let (shop, mut reader) = start_with(Buyer::Guest).await;
    buy_parcel(&shop).await;
    for kind in [FirstSale, AllSold] {
        assert!(!reader.expect(kind, "mira", "Moon Lamp").await.contains(" via "));
    }
    reader.restart_worker().await;
    reader.expect(ShipmentsDue, "mira", "Kim Vogel").await;
    withdraw(&shop, "ord_1").await;
    reader.expect(OrderWithdrawn, "mira", "The customer withdrew").await;
    shop.call("kim", "DELETE /v1/orders/ord_1/withdrawal_notice", Value::Null).await;
    reader.expect(WithdrawalRevoked, "mira", "Kim Vogel").await;

    shop.backend().execute(RecordPayout {
        creator_id: shop.with_ids("usr_mira").parse().unwrap(),
        amount: Money { amount: 1_000, currency: Currency::EUR },
        livemode: false,
        reference: "Transfer 17".to_owned(),
        expected_version: 0,
    });
    reader.expect(Payout, "mira", "Transfer 17").await;
    let (order_id, open) = (shop.with_ids("ord_1").parse().unwrap(), payments::Dispute::Open);
    shop.backend().execute(ReportDispute { order_id, from: None, to: open, amount: None, still_lost: None });
    reader.expect(Dispute, "mira", "dispute").await;
    shop.backend().execute(ReportDispute {
        order_id,
        from: Some(open),
        to: payments::Dispute::Won,
        amount: None,
        still_lost: None,
    });
    reader.expect(Dispute, "mira", "Kim Vogel").await;

    shop.hold_payments();
    shop.call("mira", "POST /v1/orders/ord_1/refunds", json!({})).await;
    let result = RefundOutcome::Failed { code: "expired_or_canceled_card".to_owned() };
    shop.backend().execute(ReportRefund { order_id, number: 1, attempt: 1, result });
    reader.expect(PaymentAccount, "mira", "Kim Vogel").await;
    assert_read(&reader, OF_SALES);
}

#[tokio::test]
async fn the_mail_about_a_stripe_account_leads_to_it() {
    let (shop, mut reader) = start(Options { connect: true, ..Options::default() }).await;
    shop.call("mira", "POST /v1/me/seller/onboarding", json!({"country": "DE"})).await;
    for status in ["active", "restricted"] {
        shop.call("mira", "PUT /v1/me/seller/sandbox_account", json!({"status": status})).await;
    }
    reader.expect(PaymentAccount, "mira", "Stripe has suspended card payments").await;
}

#[tokio::test]
async fn mails_about_what_operators_decide_lead_to_the_decision() {
    let (shop, mut reader) = start(Options { requires_approval: true, ..Options::default() }).await;
    for (name, role) in [("ops", "operator"), ("nell", "buyer")] {
        shop.add_account(name, role).await;
        shop.verify_email(name).await;
    }
    shop.alert_operator("ops", "A backup failed").await;
    reader.expect_alert("ops", "/ops/").await;
    shop.call("nell", "PUT /v1/me/seller_application", json!({"message": "Lamps from bottles."})).await;
    shop.call("ops", "PUT /v1/admin/seller_applications/usr_nell/decision", json!({"approved": true})).await;
    reader.expect(SellerDecision, "nell", "Today").await;

    let report = json!({
        "url": "https://shop.example/products/prd_lamp", "category": "fraud", "explanation": "A scam.", "name": "Rita",
        "email": email("rita"), "good_faith": true,
    });
    let id = text_at(&shop.call("", "POST /v1/abuse_reports", report).await, "id");
    reader.expect(ReportReceived, "rita", "").await;
    let dismiss = json!({"action": "dismiss", "reason": "It is a lamp."});
    shop.call("ops", &format!("PUT /v1/admin/abuse_reports/{id}/decision"), dismiss).await;
    reader.expect(ReportDecided, "rita", "").await;

    shop.call("ops", "PUT /v1/admin/takedowns/prd_lamp", json!({"ground": "terms", "reason": "A copy."})).await;
    reader.expect(Takedown, "mira", "/studio/takedowns").await;
    shop.call("ops", "DELETE /v1/admin/takedowns/prd_lamp", Value::Null).await;
    reader.expect(Restored, "mira", "Today").await;
    assert_read(&reader, OF_OPERATORS);
}

#[tokio::test]
async fn a_link_cannot_lead_out_of_the_shop_and_another_account_is_offered_the_right_one() {
    let (shop, _reader) = start_with(Buyer::Member).await;
    buy_parcel(&shop).await;
    let mut mira = stranger(&shop).sign_in("mira").await;
    let page = mira.get("/orders/ord_1").await;
    assert_eq!(page.status, StatusCode::NOT_FOUND);
    assert_has(&page.text, &["href=\"/code?next=%2Forders%2Ford_1\""]);

    let link = "/confirm/old?order=%2F..%2F%2Fother.example";
    assert_eq!(stranger(&shop).get(link).await.location(), "/orders/%2F..%2F%2Fother.example");
    for next in ["//other.example", "https://other.example", "/\\other.example"] {
        shop.call("", "POST /v1/sign_in_codes", json!({"email": email("kim")})).await;
        let fields = [("email", &email("kim")[..]), ("code", &shop.mailed_code("kim")), ("next", next)];
        assert_eq!(stranger(&shop).submit_form("/code?sent=yes", "/code", &fields).await.location(), "/");
    }
}
