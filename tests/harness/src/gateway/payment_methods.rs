//! Payment methods of all types, and confirmation tokens (<https://docs.stripe.com/api/confirmation_tokens>). Both belong
//! to the account for which they were made. Only test methods such as `pm_card_visa` exist in every account.

use std::collections::BTreeMap;

use data_encoding::HEXLOWER;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::clock;
use super::fault_plan::Fault;
use super::method_types::{self, CARD, TypeList};
use super::request::Account;
use super::response::GatewayResponse;

/// A card that is charged successfully, and whose fingerprint is null.
pub const CARD_WITHOUT_FINGERPRINT: &str = "4111111111111111";
/// The beginning of the numbers of [`card_number`].
const NUMBERED_PREFIX: &str = "49999";
/// Stripe's test cards, and the test methods that stand for them.
const TEST_CARDS: [(&str, &str); 5] = [
    ("4242424242424242", "pm_card_visa"),
    ("5555555555554444", "pm_card_mastercard"),
    ("4000000000000002", "pm_card_visa_chargeDeclined"),
    ("4000000000000127", "pm_card_chargeDeclinedIncorrectCvc"),
    ("4000002500003155", "pm_card_authenticationRequired"),
];

/// The number of a card that is charged successfully. Each `n` is another card.
pub fn card_number(n: u32) -> String {
    let digits = format!("{NUMBERED_PREFIX}{n:010}");
    let weighted = digits.bytes().rev().enumerate().map(|(index, digit)| {
        let value = u32::from(digit - b'0') * if index % 2 == 0 { 2 } else { 1 };
        value / 10 + value % 10
    });
    format!("{digits}{}", (10 - weighted.sum::<u32>() % 10) % 10)
}

/// The payment methods and tokens of all accounts, by id.
#[derive(Default)]
pub struct PaymentMethods {
    methods: BTreeMap<String, Method>,
    tokens: BTreeMap<String, Token>,
    /// The types of the Elements that made a token.
    listed: BTreeMap<String, TypeList>,
}

#[derive(Clone)]
struct Method {
    account: Option<String>,
    /// Its type, such as `card` or `ideal`.
    kind: &'static str,
    /// The number of a card, or the name of a test method that has none here.
    number: String,
    created: u64,
}

struct Token {
    method: Method,
    /// The payment that it has confirmed.
    intent_id: Option<String>,
    return_url: Option<String>,
}

impl PaymentMethods {
    /// Returns the id of a new payment method for a card.
    pub fn create_method(&mut self, account: Account, number: &str) -> String {
        self.add_method(Method::new(account, number))
    }

    pub fn create_method_of_type(&mut self, account: Account, name: &str) -> GatewayResponse {
        let Some(method) = Method::of_type(account, name) else { return GatewayResponse::parameter_missing() };
        let id = self.add_method(method);
        self.retrieve_method(account, &id)
    }

    fn add_method(&mut self, method: Method) -> String {
        let id = format!("pm_double_{:08}", self.methods.len() + 1);
        self.methods.insert(id.clone(), method);
        id
    }

    pub fn create_token(&mut self, account: Account, typed: &str) -> GatewayResponse {
        let number: String = typed.split_whitespace().collect();
        let is_known = TEST_CARDS.iter().any(|(known, _)| *known == number)
            || number == CARD_WITHOUT_FINGERPRINT
            || (number.len() == 16 && number.starts_with(NUMBERED_PREFIX));
        if !is_known {
            return GatewayResponse::invalid(402, "card_error", "incorrect_number", "Your card number is incorrect.");
        }
        self.add_token(account, Token { method: Method::new(account, &number), intent_id: None, return_url: None })
    }

    pub fn create_token_of_type(&mut self, account: Account, name: &str, return_url: Option<&str>) -> GatewayResponse {
        let Some(method) = Method::of_type(account, name) else { return GatewayResponse::parameter_missing() };
        self.add_token(account, Token { method, intent_id: None, return_url: return_url.map(str::to_owned) })
    }

    fn add_token(&mut self, account: Account, token: Token) -> GatewayResponse {
        let id = format!("ctoken_double_{:08}", self.tokens.len() + 1);
        self.tokens.insert(id.clone(), token);
        self.retrieve_token(account, &id)
    }

    pub fn retrieve_method(&self, account: Account, id: &str) -> GatewayResponse {
        let Some(method) = self.method(account, id) else { return GatewayResponse::not_found("payment_method") };
        GatewayResponse::ok(json!({
            "id": id, "object": "payment_method", "type": method.kind, (method.kind): method.to_json(),
            "billing_details": {}, "created": method.created, "livemode": false,
        }))
    }

    pub fn retrieve_token(&self, account: Account, id: &str) -> GatewayResponse {
        let Some(token) = self.tokens.get(id).filter(|token| token.method.is_of(account)) else {
            return GatewayResponse::not_found("confirmation_token");
        };
        let method = &token.method;
        GatewayResponse::ok(json!({
            "id": id, "object": "confirmation_token", "created": method.created, "livemode": false,
            "payment_intent": token.intent_id, "return_url": token.return_url, "use_stripe_sdk": true,
            "payment_method_preview": { "type": method.kind, (method.kind): method.to_json(), "billing_details": {} },
        }))
    }

    /// The type of a payment method or of a token.
    pub fn type_of(&self, id: &str) -> &'static str {
        let of_token = self.tokens.get(id).map(|token| &token.method);
        of_token.or(self.methods.get(id)).map_or(CARD, |method| method.kind)
    }

    pub fn set_listed(&mut self, token: &str, list: TypeList) {
        self.listed.insert(token.to_owned(), list);
    }

    /// Whether a token comes from Elements with another list than this.
    pub fn has_other_list(&self, token: &str, list: &TypeList) -> bool {
        self.listed.get(token).is_some_and(|listed| !listed.names.is_empty() && listed != list)
    }

    /// The return URL that a token was created with.
    pub fn return_url(&self, id: &str) -> Option<&str> {
        self.tokens.get(id)?.return_url.as_deref()
    }

    /// Whether a payment method was made for another account.
    pub fn is_foreign(&self, account: Account, id: &str) -> bool {
        self.methods.get(id).is_some_and(|card| !card.is_of(account))
    }

    /// Turns a token into a payment method for one payment. Fails if it was used before.
    pub fn redeem(&mut self, account: Account, id: &str, intent_id: &str) -> Result<String, GatewayResponse> {
        let token = self.tokens.get_mut(id).filter(|token| token.method.is_of(account));
        let token = token.ok_or_else(|| GatewayResponse::not_found("confirmation_token"))?;
        if token.intent_id.is_some() {
            let message = "This ConfirmationToken was used before.";
            let error = json!({ "type": "invalid_request_error", "code": "token_already_used", "message": message });
            return Err(GatewayResponse::refused(400, error));
        }
        token.intent_id = Some(intent_id.to_owned());
        let method = token.method.clone();
        Ok(self.add_method(method))
    }

    /// What happens instead of a charge with this payment method.
    pub fn fault(&self, method: &str) -> Option<Fault> {
        let number = self.methods.get(method).map(|method| method.number.as_str());
        let test_card = TEST_CARDS.iter().find(|(known, _)| Some(*known) == number);
        match test_card.map_or(method, |(_, name)| name) {
            "pm_card_chargeCustomerFail" | "pm_card_visa_chargeDeclined" => Some(Fault::Decline("generic_decline")),
            "pm_card_visa_chargeDeclinedInsufficientFunds" => Some(Fault::Decline("insufficient_funds")),
            "pm_card_chargeDeclinedIncorrectCvc" => Some(Fault::Decline("incorrect_cvc")),
            "pm_card_authenticationRequired" | "pm_card_threeDSecure2Required" => Some(Fault::ThreeDSecure),
            _ => None,
        }
    }

    fn method(&self, account: Account, id: &str) -> Option<Method> {
        if id.starts_with("pm_card_") {
            let number = TEST_CARDS.iter().find(|(_, name)| *name == id).map_or(id, |(number, _)| number);
            return Some(Method::new(account, number));
        }
        self.methods.get(id).filter(|method| method.is_of(account)).cloned()
    }
}

impl Method {
    fn new(account: Account, number: &str) -> Self {
        Method { account: account.map(str::to_owned), kind: CARD, number: number.to_owned(), created: clock::now_s() }
    }

    fn of_type(account: Account, name: &str) -> Option<Self> {
        Some(Method { kind: method_types::find(name)?, ..Method::new(account, "") })
    }

    fn is_of(&self, account: Account) -> bool {
        self.account.as_deref() == account
    }

    fn to_json(&self) -> Value {
        if self.kind != CARD {
            return json!({});
        }

        let fingerprint = HEXLOWER.encode(&Sha256::digest(self.number.as_bytes())[..8]);
        let last4 = self.number.get(12..).filter(|digits| digits.parse::<u16>().is_ok()).unwrap_or("0000");
        json!({
            "brand": if self.number.starts_with('5') { "mastercard" } else { "visa" }, "funding": "credit",
            "exp_month": 12, "exp_year": 2099, "last4": last4,
            "fingerprint": (self.number != CARD_WITHOUT_FINGERPRINT).then_some(fingerprint),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_card_has_one_fingerprint_as_a_method_and_as_a_token() {
        let mut cards = PaymentMethods::default();
        let mut fingerprints = |number: &str| {
            let (method, token) = (cards.create_method(None, number), cards.create_token(None, number));
            let of_method = cards.retrieve_method(None, &method).body["card"]["fingerprint"].clone();
            assert_eq!(of_method, token.body["payment_method_preview"]["card"]["fingerprint"]);
            of_method
        };
        assert_eq!(fingerprints(&card_number(1)), fingerprints(&card_number(1)));
        assert_ne!(fingerprints(&card_number(1)), fingerprints(&card_number(2)));
        assert_eq!(fingerprints(CARD_WITHOUT_FINGERPRINT), Value::Null);
        let visa = fingerprints("4242424242424242");
        assert_eq!(cards.retrieve_method(None, "pm_card_visa").body["card"]["fingerprint"], visa);
    }

    #[test]
    fn methods_and_tokens_exist_in_one_account_only() {
        let mut cards = PaymentMethods::default();
        let method = cards.create_method(Some("acct_1"), &card_number(1));
        let token = cards.create_token(Some("acct_1"), &card_number(1)).body["id"].as_str().unwrap().to_owned();
        for (account, status) in [(Some("acct_1"), 200), (Some("acct_2"), 404), (None, 404)] {
            assert_eq!(cards.retrieve_method(account, &method).status, status);
            assert_eq!(cards.retrieve_token(account, &token).status, status);
            assert_eq!(cards.redeem(account, &token, "pi_1").is_ok(), status == 200);
        }
    }
}
