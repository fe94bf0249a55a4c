//! Refunding an order.

use livedrop_in_process_shop::{Fault, email};

use super::*;

const ACTION: &str = "/studio/orders/ord_1/refund";

async fn review(mira: &mut Browser, typed: &str) -> PageResponse {
    let seen = mira.get(ACTION).await.hidden(&format!("{ACTION}/review"), "seen");
    mira.get(&format!("{ACTION}/review?seen={seen}&{typed}")).await
}

async fn refunds(shop: &Shop) -> Vec<u64> {
    let order = shop.get("ada", "/v1/orders/ord_1").await;
    let refunds = order["payment"]["refunds"].as_array().unwrap();
    refunds.iter().map(|refund| refund["amount"]["amount"].as_u64().unwrap()).collect()
}

async fn available(shop: &Shop, drop: &str) -> Value {
    shop.get("", &format!("/v1/drops/{drop}")).await["items"][0]["available"].take()
}

#[tokio::test]
async fn units_shipping_an_amount_and_the_rest_are_refunded_once_after_the_sum_is_shown() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 3, address("Kim Vogel")).await;
    let mut expected = Vec::new();
    for (typed, shown, amount, restock) in [
        ("what=part&units=1", "€49", 4_900, &[("restock", "on")][..]),
        ("what=part&units=&shipping=on", "€4.90", 490, &[]),
        ("what=part&amount=12,50", "€12.50", 1_250, &[]),
        ("what=all", "€85.50", 8_550, &[]),
    ] {
        let page = review(&mut mira, typed).await;
        assert_page(&page, 200, &[&format!(">Refund {shown}</button>")]);
        assert_eq!(refunds(&shop).await, expected, "looking changes nothing");
        for _ in 0..2 {
            assert_eq!(submit(&mut mira, &page, ACTION, restock).await.location(), "/studio/orders/ord_1?done=refund");
        }
        expected.push(amount);
        assert_eq!(refunds(&shop).await, expected);
        shop.finish_payments().await;
    }
    assert_eq!(available(&shop, "drp_mug").await, 98);
    assert_page(&mira.get("/studio/orders/ord_1?done=refund").await, 200, &["Refund issued.", "−€151.90"]);
    assert_page(&mira.get(ACTION).await, 200, &["This order can’t be refunded"]);
}

#[tokio::test]
async fn less_than_the_price_of_a_unit_asks_whether_the_buyer_gets_or_keeps_it() {
    const TYPED: &str = "what=part&units=1&amount=5";
    for (answer, owed_units) in [("yes", 2), ("no", 1)] {
        let (shop, mut mira) = shop_that_ships().await;
        buy(&shop, "ada", "ord_1", "drp_mug", 2, address("Kim Vogel")).await;
        assert_page(&review(&mut mira, "what=part&units=1&amount=49").await, 200, &[">Refund €49</button>"]);

        let question = review(&mut mira, TYPED).await;
        assert_page(&question, 200, &["Will you still deliver this item?"]);
        assert!(!question.text.contains(">Refund €5</button>"), "{}", question.text);

        let page = review(&mut mira, &format!("{TYPED}&deliver={answer}")).await;
        submit(&mut mira, &page, ACTION, &[]).await;
        assert_eq!(refunds(&shop).await, [500]);
        assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["lines"][0]["owed_units"], owed_units);

        ship(&shop, "ord_1", "JD1").await;
        assert_page(&review(&mut mira, TYPED).await, 200, &["Does the customer keep this item?"]);
        assert_page(&review(&mut mira, &format!("{TYPED}&deliver={answer}")).await, 200, &[">Refund €5</button>"]);
    }
}

#[tokio::test]
async fn money_off_an_item_is_not_offered_again_when_the_item_is_refunded() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 2, address("Kim Vogel")).await;
    let reduction = review(&mut mira, "what=part&units=1&amount=5&deliver=yes").await;
    submit(&mut mira, &reduction, ACTION, &[]).await;
    shop.finish_payments().await;

    assert_page(&mira.get(ACTION).await, 200, &["Less €5 already refunded"]);
    let page = review(&mut mira, "what=part&units=1").await;
    assert_page(&page, 200, &["Already refunded for them", ">Refund €44</button>"]);
    submit(&mut mira, &page, ACTION, &[]).await;
    assert_eq!(refunds(&shop).await, [500, 4_400]);
}

#[tokio::test]
async fn the_review_shows_the_tax_at_each_of_several_rates() {
    let (shop, mut mira) = shop_that_ships().await;
    shop.add_product("mira", "prd_pot", json!({"name": "Teapot", "price": euros(1_190)})).await;
    shop.add_product("mira", "prd_tea", json!({"name": "Tea", "price": euros(1_070)})).await;
    let items = json!([
        {"sku": "pot", "stock": 1, "product_id": "prd_pot"},
        {"sku": "tea", "stock": 1, "product_id": "prd_tea", "tax_class": "reduced"},
    ]);
    let terms =
        json!({"product_id": "prd_pot", "items": items, "cart": true, "tax_percent": "19", "reduced_tax_percent": "7"});
    shop.add_drop("mira", "drp_tea", terms).await;
    let order = shop.call("ada", "POST /v1/orders", json!({"drop_id": "drp_tea", "sku": "pot", "quantity": 1})).await;
    shop.name("ord_1", order["id"].as_str().unwrap());
    shop.call("ada", "PUT /v1/orders/ord_1/lines/tea", json!({"quantity": 1})).await;
    shop.pay("ada", "ord_1").await;

    assert_page(
        &review(&mut mira, "what=all").await,
        200,
        &["Tax included (19%)", "€1.90", "Tax included (7%)", "€0.70"],
    );
    let tea = review(&mut mira, "what=part&units=0&units=1").await.text;
    assert!(tea.contains("€0.70") && !tea.contains("(19%)"), "{tea}");
    assert!(refunds(&shop).await.is_empty(), "looking changes nothing");
}

#[tokio::test]
async fn wrong_input_is_kept_with_its_error_at_the_field() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 2, address("Kim Vogel")).await;
    for (typed, kept, error) in [
        ("amount=5", "value=\"5\"", "Choose what to refund."),
        ("what=part&units=0", "value=\"0\"", "Choose at least one item"),
        ("what=part&units=3&shipping=on", "value=\"on\" checked", "field-units-error\">Enter 2 or fewer."),
        ("what=part&units=-1", "value=\"-1\"", "field-units-error\">Enter a whole number."),
        ("what=part&amount=0", "value=\"0\"", "field-amount-error\">Enter an amount greater"),
        ("what=part&amount=5&shipping=on", "value=\"5\"", "field-amount-error\">You can refund up to €4.90"),
        ("what=part&units=1&amount=5&shipping=on", "value=\"5\"", "field-amount-error\">Leave the amount empty"),
        ("what=part&amount=half", "value=\"half\"", "field-amount-error\">Check the amount: `half`"),
        ("what=part&amount=102.91", "value=\"102.91\"", "field-amount-error\">You can refund up to €102.90."),
    ] {
        assert_page(&review(&mut mira, typed).await, 422, &[kept, error]);
    }
    let change = link(&review(&mut mira, "what=part&amount=7").await, "Change");
    assert_page(&mira.get(&change).await, 200, &["value=\"part\" required checked", "value=\"7\""]);
}

#[tokio::test]
async fn the_refund_of_a_lost_shipment_does_not_put_it_on_sale_again() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let before_shipping = review(&mut mira, "what=all").await;
    assert_page(&before_shipping, 200, &["name=\"restock\" value=\"on\">"]);
    ship(&shop, "ord_1", "JJD00123").await;
    assert_page(&submit(&mut mira, &before_shipping, ACTION, &[("restock", "on")]).await, 422, &["Restocking "]);

    let page = review(&mut mira, "what=all").await;
    assert_page(&page, 200, &["Only if what you refund is back"]);
    assert!(!page.text.contains("name=\"restock\""), "{}", page.text);
    submit(&mut mira, &page, ACTION, &[]).await;
    shop.finish_payments().await;
    assert_eq!(shop.get("ada", "/v1/orders/ord_1").await["status"], "refunded");
    assert_eq!(available(&shop, "drp_mug").await, 99);
}

#[tokio::test]
async fn a_second_window_the_back_button_and_a_lost_response_refund_nothing_twice() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let url = format!("{ACTION}/review?seen=5390&what=part&amount=10");
    let (first, second) = (mira.get(&url).await, mira.get(&url).await);
    shop.inject(Fault::ApplyThenRefuse(503, "unavailable").on("POST /v1/orders/ord_1/refunds").times(1));
    let unknown = submit(&mut mira, &first, ACTION, &[]).await;
    assert!(unknown.status == 503 && !unknown.text.contains("Review refund"), "{}", unknown.text);
    assert_eq!(submit(&mut mira, &first, ACTION, &[]).await.status, 303);
    assert_page(&submit(&mut mira, &second, ACTION, &[]).await, 409, &["Available to refund", "value=\"10\""]);
    assert_page(&mira.get(&url).await, 409, &["has had a refund since"]);
    assert_eq!(refunds(&shop).await, [1_000]);
}

#[tokio::test]
async fn a_free_order_is_taken_back() {
    let (shop, mut mira) = shop_that_ships().await;
    shop.add_product("mira", "prd_free", json!({"name": "Sticker", "price": euros(0)})).await;
    add_drop_of(&shop, "free", "prd_free", json!({})).await;
    let order =
        json!({"drop_id": "drp_free", "quantity": 1, "payment_method": livedrop_domain::books::payments::FREE_METHOD});
    shop.name("ord_1", shop.call("ada", "POST /v1/orders", order).await["id"].as_str().unwrap());
    assert!(!mira.get(ACTION).await.text.contains("name=\"amount\""));
    let page = review(&mut mira, "what=all").await;
    assert_eq!(submit(&mut mira, &page, ACTION, &[("restock", "on")]).await.status, 303);
    assert_eq!(available(&shop, "drp_free").await, 100);
}

#[tokio::test]
async fn a_form_that_has_seen_no_sum_refunds_nothing() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 3, address("Kim Vogel")).await;
    let token = mira.get(ACTION).await.hidden("/sign-out", "form_token");
    assert_eq!(mira.post(ACTION, &[("what", "all"), ("form_token", &token)]).await.status, 409);
    assert!(refunds(&shop).await.is_empty());
}

#[tokio::test]
async fn a_refund_that_the_card_cannot_receive_is_explained_and_recorded_when_it_was_paid() {
    use livedrop_domain::books::payments::{RefundOutcome, ReportRefund};

    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    shop.verify_email("mira").await;
    let page = review(&mut mira, "what=all").await;
    submit(&mut mira, &page, ACTION, &[]).await;
    shop.finish_payments().await;
    let order_id = shop.with_ids("ord_1").parse().unwrap();
    let _worker = shop.run_mail_worker().await;
    let result = RefundOutcome::Failed { code: "expired_or_canceled_card".to_owned() };
    shop.backend().execute(ReportRefund { order_id, number: 1, attempt: 1, result });
    shop.expect_mail(&["A refund failed", "53.90"]).await;
    let mut ada = Browser::signed_in(&shop, "ada").await;
    assert_page(&ada.get("/orders/ord_1").await, 200, &["The refund to your payment method could not be completed."]);

    let page = mira.get("/studio/orders/ord_1").await;
    assert_page(&page, 200, &["Refund failed", "A refund of €53.90", "could not be completed"]);
    for _ in 0..2 {
        let recorded = submit(&mut mira, &page, "/studio/orders/ord_1/outside-refund", &[]).await;
        assert_eq!(recorded.location(), "/studio/orders/ord_1");
    }
    assert_page(&ada.get("/orders/ord_1").await, 200, &["Refunded", "paying it in another way"]);
}

#[tokio::test]
async fn a_seller_hears_of_a_stalled_refund_and_tries_it_again() {
    use livedrop_domain::books::payments::{Obstacle, ReportStall};

    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    shop.verify_email("mira").await;
    shop.hold_payments();
    let page = review(&mut mira, "what=all").await;
    submit(&mut mira, &page, ACTION, &[]).await;
    let order_id = shop.with_ids("ord_1").parse().unwrap();
    let _worker = shop.run_mail_worker().await;
    let for_a_day = |obstacle| {
        shop.backend().execute(ReportStall { order_id, number: 1, attempt: 1, obstacle });
        shop.backend().advance(livedrop_domain::DAY_MS);
        shop.backend().execute(ReportStall { order_id, number: 1, attempt: 1, obstacle });
    };

    for_a_day(Obstacle::Pending);
    shop.expect_mail(&["A refund is delayed", "53.90"]).await;
    for_a_day(Obstacle::NoAnswer);
    shop.expect_mail(&["A refund failed", "53.90"]).await;

    let mut mira = Browser::signed_in(&shop, "mira").await;
    let page = mira.get("/studio/orders/ord_1").await;
    assert_page(&page, 200, &["whether this refund was paid", "Try the refund again", "ada@demo.example"]);
    let action = "/studio/orders/ord_1/outside-refund";
    assert_eq!(submit(&mut mira, &page, action, &[("retry", "yes")]).await.location(), "/studio/orders/ord_1");
    assert_page(&submit(&mut mira, &page, action, &[]).await, 409, &[]);
}

#[tokio::test]
async fn operators_see_a_refund_that_was_given_up_until_they_record_it() {
    use livedrop_domain::books::payments::{RefundOutcome, ReportRefund};

    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
    let page = review(&mut mira, "what=all").await;
    submit(&mut mira, &page, ACTION, &[]).await;
    shop.finish_payments().await;
    let order_id = shop.with_ids("ord_1").parse().unwrap();
    let result = RefundOutcome::Failed { code: "expired_or_canceled_card".to_owned() };
    shop.backend().execute(ReportRefund { order_id, number: 1, attempt: 1, result });

    let mut ops = Browser::signed_in(&shop, "ops").await;
    assert_page(&ops.get("/ops/payments").await, 200, &["/ops/orders/ord_1", "a refund in another way"]);
    let page = ops.get("/ops/orders/ord_1").await;
    assert_page(&page, 200, &["A refund of €53.90", "could not be completed"]);
    for _ in 0..2 {
        let recorded = submit(&mut ops, &page, "/ops/orders/ord_1/outside-refund", &[]).await;
        assert_eq!(recorded.location(), "/ops/orders/ord_1");
    }
    assert_page(&ops.get("/ops/payments").await, 200, &["No payment is waiting"]);
}

#[tokio::test]
async fn a_refund_that_hides_the_email_address_says_so_and_claims_no_closed_account() {
    let (shop, mut mira) = shop_that_ships().await;
    add_drop(&shop, "ticket", "Ticket", json!({})).await;
    shop.buy("ada", "ord_1", "drp_ticket", 1).await;
    let page = review(&mut mira, "what=all").await;
    assert_page(&page, 200, &["A full refund hides"]);
    submit(&mut mira, &page, ACTION, &[]).await;
    shop.finish_payments().await;
    let page = mira.get("/studio/orders/ord_1").await;
    assert_page(&page, 200, &["A full refund hides"]);
    assert!(!page.text.contains("closed their account") && !page.text.contains(&email("ada")), "{}", page.text);
}

#[tokio::test]
async fn the_form_begins_with_everything_after_a_withdrawal_from_the_whole_order() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 2, address("Kim Vogel")).await;
    let notice = json!({"name": "Ada", "order_id": "ord_1", "email": email("ada")});
    shop.call("", "POST /v1/withdrawal_notices", notice).await;
    assert_page(&mira.get(ACTION).await, 200, &["value=\"all\" required checked"]);
}

#[tokio::test]
async fn shipped_units_that_can_be_sold_again_go_back_on_sale_once() {
    let (shop, mut mira) = shop_that_ships().await;
    buy(&shop, "ada", "ord_1", "drp_mug", 2, address("Kim Vogel")).await;
    buy(&shop, "ben", "ord_2", "drp_mug", 2, address("Bo Vogel")).await;
    ship(&shop, "ord_1", "001").await;
    let available = async || shop.get("", "/v1/drops/drp_mug").await["items"][0]["available"].as_u64().unwrap();
    let before = available().await;
    let page = review(&mut mira, "what=all").await;
    assert_page(&page, 200, &["Can be sold again", "name=\"returned\""]);

    for _ in 0..2 {
        let done = submit(&mut mira, &page, ACTION, &[("returned", "on")]).await;
        assert_eq!(done.location(), "/studio/orders/ord_1?done=refund");
        shop.finish_payments().await;
    }
    assert_eq!(available().await, before + 2);
}

#[tokio::test]
async fn a_refund_asks_whether_its_unit_is_the_one_that_came_back() {
    for (answer, gained) in [("same", 0), ("other", 1), ("", 0)] {
        let (shop, mut mira) = shop_that_ships().await;
        buy(&shop, "ada", "ord_1", "drp_mug", 1, address("Kim Vogel")).await;
        ship(&shop, "ord_1", "001").await;
        for kind in ["sold_elsewhere", "came_back"] {
            shop.call("mira", "POST /v1/products/prd_mug/shelf", json!({"kind": kind})).await;
        }
        let count =
            async || shop.get("mira", "/v1/me/shelves?product_ids=prd_mug").await["items"][0]["counts"][0].clone();
        let before = count().await["available"].as_u64().unwrap();

        let review = mira.get("/studio/orders/ord_1/refund/review?what=all").await;
        assert_page(&review, 200, &["Yes, it is counted already"]);
        assert_eq!(
            submit(&mut mira, &review, "/studio/orders/ord_1/refund", &[("returned", answer)]).await.status,
            303
        );
        shop.finish_payments().await;

        let after = count().await;
        assert_eq!(after["available"], before + gained, "{answer}");
        assert_eq!(after["needs_check"], false, "{answer}");
    }
}
