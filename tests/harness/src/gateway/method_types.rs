//! The types of payment methods besides cards: their currencies, and which of them an account has turned on
//! (<https://docs.stripe.com/payments/payment-methods/payment-method-support>).

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::request::{Account, Parameters, array, number, text};
use super::response::GatewayResponse;

pub const CARD: &str = "card";
/// Each type with its currencies, of those that tests use.
const TYPES: [(&str, &[&str]); 8] = [
    ("bancontact", &["eur"]),
    ("cashapp", &["usd"]),
    ("ideal", &["eur"]),
    ("klarna", &["chf", "eur", "gbp", "sek", "usd"]),
    ("link", &["chf", "eur", "gbp", "jpy", "sek", "usd"]),
    ("paypal", &["chf", "eur", "gbp", "sek", "usd"]),
    ("swish", &["sek"]),
    ("twint", &["chf"]),
];
/// In minor units.
const TWINT_AMOUNT_MAX: u64 = 500_000;
/// Stripe has no such limit. It stands for one that the shop's table lacks.
const SWISH_AMOUNT_MAX: u64 = 10_000_000;

/// The type with this name, unless it is unknown or a card.
pub fn find(name: &str) -> Option<&'static str> {
    TYPES.iter().map(|(known, _)| *known).find(|known| *known == name)
}

/// The types that each account has turned on.
#[derive(Default)]
pub struct ActiveTypes(BTreeMap<Option<String>, Vec<&'static str>>);

impl ActiveTypes {
    pub fn set(&mut self, account: Account, types: &[&'static str]) {
        self.0.insert(account.map(str::to_owned), types.to_vec());
    }

    fn of(&self, account: Account) -> &[&'static str] {
        self.0.get(&account.map(str::to_owned)).map_or(&[], Vec::as_slice)
    }

    /// Adds the capabilities to a response that shows the account. PayPal has none.
    pub fn with_capabilities(&self, account: Account, mut response: GatewayResponse) -> GatewayResponse {
        if response.status == 200 {
            for name in self.of(account).iter().filter(|name| **name != "paypal") {
                response.body["capabilities"][format!("{name}_payments")] = json!("active");
            }
        }
        response
    }

    /// <https://docs.stripe.com/api/payment_method_configurations/list>
    pub fn list_configurations(&self, account: Account, parameters: &Parameters) -> GatewayResponse {
        let mut configuration = json!({
            "id": "pmc_double", "object": "payment_method_configuration", "name": "Default", "active": true,
            "is_default": true, "application": null, "livemode": false,
        });
        for name in self.of(account) {
            configuration[*name] =
                json!({ "available": true, "display_preference": { "preference": "on", "value": "on" } });
        }
        GatewayResponse::page("/v1/payment_method_configurations", vec![configuration], parameters)
    }

    /// Rejects a new payment if any of its types does not fit, whichever the buyer has chosen.
    pub fn check_payment(&self, account: Account, parameters: &Parameters) -> Result<(), GatewayResponse> {
        let currency = text(parameters, "currency").unwrap_or_default();
        for name in array(parameters, "payment_method_types").into_iter().filter(|name| *name != CARD) {
            let has_currency = TYPES.iter().any(|(known, currencies)| *known == name && currencies.contains(&currency));
            let is_direct_paypal = name == "paypal" && account.is_some();
            if !has_currency || is_direct_paypal || !self.of(account).contains(&name) {
                let message = format!("The payment method type \"{name}\" is invalid.");
                let mut response = GatewayResponse::bad_request("payment_intent_invalid_parameter", &message);
                response.body["error"]["param"] = json!("payment_method_types");
                return Err(response);
            }
            if name == "twint" && number(parameters, "amount") > Some(TWINT_AMOUNT_MAX) {
                return Err(GatewayResponse::bad_request("amount_too_large", "The amount is too large for TWINT."));
            }
            if name == "swish" && number(parameters, "amount") > Some(SWISH_AMOUNT_MAX) {
                return Err(GatewayResponse::bad_request("amount_too_large", "The amount is too large for Swish."));
            }
        }
        Ok(())
    }
}

/// The `next_action` that leads the buyer to the bank's page at `url`.
pub fn next_action(name: &str, url: &str, return_url: &str) -> Value {
    let mut qr_code = json!({ "image_url_png": format!("{url}.png"), "image_url_svg": format!("{url}.svg") });
    match name {
        "swish" => qr_code["data"] = json!(url),
        "cashapp" => qr_code["expires_at"] = json!(super::clock::now_s() + 30),
        _ => return json!({ "type": "redirect_to_url", "redirect_to_url": { "url": url, "return_url": return_url } }),
    }

    let kind = format!("{name}_handle_redirect_or_display_qr_code");
    let mut action = json!({ "type": kind });
    action[kind] = json!({ "hosted_instructions_url": url, "mobile_auth_url": url, "qr_code": qr_code });
    action
}
