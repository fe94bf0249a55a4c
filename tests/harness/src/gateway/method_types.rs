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

/// The parameter by which [`ActiveTypes::check_payment`] passes on the allowed types that do not fit. Stripe has none.
pub const LEFT_OUT: &str = "left_out";

/// The types that a payment or Elements name.
#[derive(Clone, PartialEq, Eq)]
pub struct TypeList {
    pub names: Vec<String>,
    /// Whether those that do not fit are left out
    /// (<https://docs.stripe.com/changelog/dahlia/2026-07-29/allowed-payment-method-types-parameter>).
    is_filter: bool,
}

impl TypeList {
    pub fn of(parameters: &Parameters) -> Self {
        let allowed = array(parameters, "allowed_payment_method_types");
        let is_filter = !allowed.is_empty();
        let names = if is_filter { allowed } else { array(parameters, "payment_method_types") };
        TypeList { names: names.into_iter().map(str::to_owned).collect(), is_filter }
    }
}

/// What is wrong with a type whose capability is active.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TypeFault {
    /// It is off in the dashboard.
    TurnedOff,
    /// It fits no payment.
    Unfit,
    /// Every payment that names it is refused, also as an allowed type. Stripe's documentation has no such case.
    Refused,
}

/// The types that each account has turned on.
#[derive(Default)]
pub struct ActiveTypes {
    by_account: BTreeMap<Option<String>, Vec<&'static str>>,
    /// For all accounts.
    pub fault: Option<(&'static str, TypeFault)>,
}

impl ActiveTypes {
    pub fn set(&mut self, account: Account, types: &[&'static str]) {
        self.by_account.insert(account.map(str::to_owned), types.to_vec());
    }

    fn of(&self, account: Account) -> &[&'static str] {
        self.by_account.get(&account.map(str::to_owned)).map_or(&[], Vec::as_slice)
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
            "is_default": true, "application": account.map(|_| "ca_double"), "livemode": false,
        });
        for name in self.of(account) {
            let is_on = self.fault != Some((*name, TypeFault::TurnedOff));
            let value = if is_on { "on" } else { "off" };
            configuration[*name] =
                json!({ "available": is_on, "display_preference": { "preference": value, "value": value } });
        }
        GatewayResponse::page("/v1/payment_method_configurations", vec![configuration], parameters)
    }

    /// Rejects a new payment if any of its types does not fit, whichever the buyer has chosen, unless they are only allowed.
    /// Returns its parameters, with those types as [`LEFT_OUT`].
    pub fn check_payment(
        &self,
        account: Account,
        parameters: &Parameters,
    ) -> Result<Vec<(String, String)>, GatewayResponse> {
        let list = TypeList::of(parameters);
        let mut checked = parameters.to_vec();
        for name in list.names.iter().filter(|name| *name != CARD) {
            let Err(refusal) = self.check_type(account, name, parameters) else { continue };
            if !list.is_filter || self.fault == Some((name, TypeFault::Refused)) {
                return Err(refusal);
            }
            checked.push((format!("{LEFT_OUT}[]"), name.clone()));
        }
        Ok(checked)
    }

    fn check_type(&self, account: Account, name: &str, parameters: &Parameters) -> Result<(), GatewayResponse> {
        let currency = text(parameters, "currency").unwrap_or_default();
        let has_currency = TYPES.iter().any(|(known, currencies)| *known == name && currencies.contains(&currency));
        let is_direct_paypal = name == "paypal" && account.is_some();
        let has_fault = self.fault.is_some_and(|(faulty, _)| faulty == name);
        if !has_currency || is_direct_paypal || has_fault || !self.of(account).contains(&name) {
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
