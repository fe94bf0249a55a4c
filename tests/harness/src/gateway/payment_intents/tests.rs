use super::*;
use crate::gateway::request::form;

const ACCOUNT: Account = Some("acct_1");

/// The id of a new payment without a payment method, and the parameters that confirm it with a new token.
fn payment_and_token(intents: &mut PaymentIntents, card: &str) -> (String, Vec<(String, String)>) {
    let (created, _) = intents.create(None, &form(&[("amount", "2450"), ("currency", "eur")]));
    assert_eq!(created.body["status"], "requires_payment_method");
    assert_eq!(created.body["last_payment_error"], Value::Null, "nothing was declined yet");
    let token = intents.methods.create_token(None, card);
    let token = form(&[("confirmation_token", token.body["id"].as_str().unwrap())]);
    (created.body["id"].as_str().unwrap().to_owned(), token)
}

/// Charges 1,000 cents with a fee of 99 on [`ACCOUNT`], for the order `ord_1`.
fn direct_charge(intents: &mut PaymentIntents) -> String {
    let payment = [("amount", "1000"), ("currency", "eur"), ("payment_method", "pm_card_visa")];
    let more = [("application_fee_amount", "99"), ("metadata[order_id]", "ord_1")];
    let (created, _) = intents.create(ACCOUNT, &[form(&payment), form(&more)].concat());
    let id = created.body["id"].as_str().unwrap().to_owned();
    assert_eq!(intents.confirm(ACCOUNT, &id, &[], None).0.body["status"], "succeeded");
    id
}

fn refund_with_fee(intents: &mut PaymentIntents, id: &str, amount: &str) -> Value {
    let parameters = form(&[("payment_intent", id), ("amount", amount), ("refund_application_fee", "true")]);
    intents.refund(ACCOUNT, &parameters).0.body
}

#[test]
fn a_token_confirms_one_payment_only() {
    let mut intents = PaymentIntents::default();
    let (first, token) = payment_and_token(&mut intents, "4242 4242 4242 4242");
    let (second, _) = payment_and_token(&mut intents, "4242424242424242");
    assert_eq!(intents.confirm(None, &first, &[], None).0.status, 400, "it has no payment method");
    assert_eq!(intents.confirm(None, &first, &token, None).0.body["status"], "succeeded");
    let (again, _) = intents.confirm(None, &second, &token, None);
    assert_eq!((again.status, &again.body["error"]["code"]), (400, &json!("token_already_used")));
    assert_eq!(intents.ledger.movements.len(), 1);
}

#[test]
fn the_card_of_a_token_decides() {
    let mut intents = PaymentIntents::default();
    let (declined, token) = payment_and_token(&mut intents, "4000000000000002");
    assert_eq!(intents.confirm(None, &declined, &token, None).0.status, 402);
    let (asked, token) = payment_and_token(&mut intents, "4000002500003155");
    let (response, _) = intents.confirm(None, &asked, &token, None);
    assert_eq!(response.body["next_action"]["type"], "use_stripe_sdk");
    let secret = response.body["client_secret"].as_str().unwrap();
    assert!(intents.authenticate_in_browser("pi_secret_of_another", true).is_err());
    intents.authenticate_in_browser(secret, true).unwrap();
    assert_eq!(intents.for_browser(secret).unwrap()["status"], "succeeded");
    assert_eq!(intents.methods.create_token(None, "1234").status, 402);
}

#[test]
fn a_payment_exists_in_its_own_account_only() {
    let mut intents = PaymentIntents::default();
    let id = direct_charge(&mut intents);
    let of_payment = form(&[("payment_intent", &id)]);
    for other in [None, Some("acct_2")] {
        assert_eq!(intents.retrieve(other, &id).status, 404);
        assert_eq!(intents.confirm(other, &id, &[], None).0.status, 404);
        assert_eq!(intents.cancel(other, &id).0.status, 404);
        assert_eq!(intents.refund(other, &of_payment).0.status, 404);
        assert_eq!(intents.list_refunds(other, &of_payment).status, 404);
        assert_eq!(intents.list_disputes(other, &of_payment).status, 404);
        assert_eq!(intents.list(other, &[]).body["data"], json!([]));
    }
    assert_eq!(intents.list(ACCOUNT, &[]).body["data"][0]["id"], id);
}

#[test]
fn the_fee_is_returned_in_proportion_but_not_by_the_dashboard() {
    let mut intents = PaymentIntents::default();
    let id = direct_charge(&mut intents);
    refund_with_fee(&mut intents, &id, "500");
    intents.refund_in_dashboard("ord_1", Some(300)).unwrap();
    let expected = Balance { charged: 1_000, refunded: 800, disputed: 0, fees: 99, fees_refunded: 49 };
    assert_eq!(intents.books(), Books::from([((Some("acct_1".to_owned()), "eur".to_owned()), expected)]));
}

#[test]
fn a_refund_is_pending_while_the_balance_is_empty() {
    let mut intents = PaymentIntents::default();
    let id = direct_charge(&mut intents);
    intents.set_balance_empty("acct_1", true);
    assert_eq!(refund_with_fee(&mut intents, &id, "1000")["status"], "pending");
    assert_eq!(refund_with_fee(&mut intents, &id, "1")["error"]["code"], "charge_already_refunded");
    assert_eq!(intents.charges()[0].balance.refunded, 0);
    let events = intents.set_balance_empty("acct_1", false);
    assert_eq!((events[0].kind, &events[0].object["status"]), ("charge.refund.updated", &json!("succeeded")));
    let Balance { refunded, fees_refunded, .. } = intents.charges()[0].balance;
    assert_eq!((refunded, fees_refunded), (1_000, 99));
}
