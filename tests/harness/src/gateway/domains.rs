//! The domains on which an account may show wallets (<https://docs.stripe.com/api/payment_method_domains>).

use serde_json::{Value, json};

use super::clock;
use super::request::{Account, Parameters, text};
use super::response::GatewayResponse;

/// The domains of all accounts, oldest first.
#[derive(Default)]
pub struct Domains(Vec<(Option<String>, Value)>);

impl Domains {
    /// Registers a domain, or returns it if the account has it already.
    pub fn create(&mut self, account: Account, parameters: &Parameters) -> GatewayResponse {
        let Some(name) = text(parameters, "domain_name").filter(|name| !name.is_empty() && !name.contains(['/', ':']))
        else {
            return GatewayResponse::parameter_missing();
        };
        if let Some(known) = self.of(account).find(|domain| domain["domain_name"] == name) {
            return GatewayResponse::ok(known.clone());
        }
        let active = json!({ "status": "active" });
        let domain = json!({
            "id": format!("pmd_double_{:08}", self.0.len() + 1), "object": "payment_method_domain", "domain_name": name,
            "created": clock::now_s(), "enabled": text(parameters, "enabled") != Some("false"), "livemode": false,
            "apple_pay": active, "google_pay": active, "link": active, "paypal": active, "amazon_pay": active, "klarna": active,
        });
        self.0.push((account.map(str::to_owned), domain.clone()));
        GatewayResponse::ok(domain)
    }

    pub fn list(&self, account: Account, parameters: &Parameters) -> GatewayResponse {
        let name = text(parameters, "domain_name");
        let selected = self.of(account).filter(|domain| name.is_none_or(|name| domain["domain_name"] == name));
        GatewayResponse::page("/v1/payment_method_domains", selected.cloned().collect(), parameters)
    }

    pub fn names(&self, account: Account) -> Vec<String> {
        self.of(account).filter_map(|domain| domain["domain_name"].as_str()).map(str::to_owned).collect()
    }

    fn of<'a>(&'a self, account: Account<'a>) -> impl Iterator<Item = &'a Value> {
        self.0.iter().filter(move |(owner, _)| owner.as_deref() == account).map(|(_, domain)| domain)
    }
}
