//! Creators' accounts, with Accounts v2 (<https://docs.stripe.com/api/v2/core/accounts>).

use futures_util::future::BoxFuture;
use livedrop_consensus::backoff::random_u32;
use livedrop_domain::connect::Status;
use reqwest::Url;
use serde_json::{Value, json};

use super::client::ApiResponse;
use super::rate_limit::Endpoint;
use super::{Stripe, parse, types};
use crate::connect::{AccountGateway, NewAccount, REFRESH_PATH, RETURN_PATH};
use crate::gateway::GatewayError;

/// Reasons for a restriction that need nothing from the creator.
const IN_REVIEW: [&str; 2] = ["determining_status", "requirements_pending_verification"];

impl AccountGateway for Stripe {
    fn create_account<'a>(&'a self, key: &'a str, new: &'a NewAccount) -> BoxFuture<'a, Result<String, GatewayError>> {
        Box::pin(async move {
            let body = json!({
                "contact_email": new.email,
                "display_name": new.name,
                "dashboard": "full",
                "identity": {"country": new.country.as_str().to_ascii_lowercase()},
                "configuration": {"merchant": {"capabilities": {"card_payments": {"requested": true}}}},
                // Stripe charges its fees to the creator, and bears a balance that stays negative.
                "defaults": {"responsibilities": {"fees_collector": "stripe", "losses_collector": "stripe"}},
                "metadata": {"creator_id": new.creator_id.to_string()},
            });
            let account = to_json(self.client.post_v2("/v2/core/accounts", key, &body).await?)?;
            let id = account["id"].as_str().and_then(|id| parse::validate_id(id).ok());
            id.map(str::to_owned).ok_or_else(|| GatewayError::Unknown("the response has no account id".to_owned()))
        })
    }

    fn onboarding_link<'a>(&'a self, id: &'a str, shop_url: &'a str) -> BoxFuture<'a, Result<String, GatewayError>> {
        Box::pin(async move {
            let urls = json!({
                "refresh_url": format!("{shop_url}{REFRESH_PATH}"),
                "return_url": format!("{shop_url}{RETURN_PATH}"),
            });
            let body = json!({"account": id, "use_case": {"type": "account_onboarding", "account_onboarding": urls}});
            let link = to_json(self.client.post_v2("/v2/core/account_links", &new_key(id, "link"), &body).await?)?;
            let url = link["url"].as_str().and_then(|url| Url::parse(url).ok());
            let url = url.filter(|url| matches!(url.scheme(), "https" | "http"));
            url.map(String::from).ok_or_else(|| GatewayError::Unavailable("the response has no link".to_owned()))
        })
    }

    fn status<'a>(&'a self, id: &'a str) -> BoxFuture<'a, Result<Status, GatewayError>> {
        Box::pin(async move {
            let path = format!("/v2/core/accounts/{}?include%5B0%5D=configuration.merchant", parse::validate_id(id)?);
            match self.client.get_v2(&path).await {
                Ok(ApiResponse::Error(error)) if error.status == 404 => self.status_without_access().await,
                Err(GatewayError::AccountRefused) => self.status_without_access().await,
                response => to_status(id, &to_json(response?)?),
            }
        })
    }

    fn register_domain<'a>(&'a self, id: &'a str, domain: &'a str) -> BoxFuture<'a, Result<(), GatewayError>> {
        Box::pin(async move {
            let (client, form) = (self.client.for_account(id), [("domain_name", domain.to_owned())]);
            let key = new_key(id, "domain");
            to_json(client.post(Endpoint::Domains, "/v1/payment_method_domains", &key, &form).await?).map(drop)
        })
    }
}

impl Stripe {
    /// A key without the permission for accounts is refused in the same way, and must not disconnect every creator.
    async fn status_without_access(&self) -> Result<Status, GatewayError> {
        match self.client.get_v2("/v2/core/accounts?limit=1").await {
            Ok(_) => Ok(Status::Disconnected),
            Err(GatewayError::AccountRefused) => {
                Err(GatewayError::Unavailable("the shop's key may not read connected accounts".to_owned()))
            }
            Err(error) => Err(error),
        }
    }
}

/// A key for a call whose repetition must have a new result.
fn new_key(account_id: &str, call: &str) -> String {
    format!("ld:{account_id}:{call}:{:08x}{:08x}", random_u32(), random_u32())
}

fn to_json(response: ApiResponse) -> Result<Value, GatewayError> {
    match response {
        ApiResponse::Success(body) => types::parse(&body),
        ApiResponse::Error(error) => {
            // Only the message names the cause, such as a platform profile that the operator has not completed.
            let (code, message) = (error.code.as_deref(), error.message.as_deref());
            tracing::warn!(code, reason = message, "Stripe rejected a request about a creator's account");
            Err(parse::to_gateway_error(&error))
        }
    }
}

fn to_status(id: &str, account: &Value) -> Result<Status, GatewayError> {
    if account["id"] != id {
        return Err(GatewayError::Unavailable("the response is about another account".to_owned()));
    }
    if account["closed"] == true {
        return Ok(Status::Disconnected);
    }
    let capability = &account["configuration"]["merchant"]["capabilities"]["card_payments"];
    let details = capability["status_details"].as_array().map_or(&[][..], Vec::as_slice);
    let is_in_review = |detail: &Value| IN_REVIEW.iter().any(|code| detail["code"] == *code);
    Ok(match capability["status"].as_str() {
        Some("active") => Status::Active,
        Some("pending") => Status::Pending,
        Some("rejected" | "unsupported") => Status::Rejected,
        _ if !details.is_empty() && details.iter().all(is_in_review) => Status::Pending,
        _ => Status::Restricted,
    })
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;
    use http::StatusCode;

    use super::*;
    use crate::stripe::Settings;
    use livedrop_testing::stub_server::StubServer;

    #[test]
    fn only_an_active_capability_is_active() {
        let status = |status: &str, codes: &[&str]| {
            let details: Vec<_> = codes.iter().map(|code| json!({"code": code})).collect();
            let capabilities = json!({"card_payments": {"status": status, "status_details": details}});
            to_status("acct_1", &json!({"id": "acct_1", "configuration": {"merchant": {"capabilities": capabilities}}}))
        };
        assert_eq!(status("active", &[]), Ok(Status::Active));
        assert_eq!(status("restricted", &["requirements_pending_verification"]), Ok(Status::Pending));
        assert_eq!(status("restricted", &["determining_status", "requirements_past_due"]), Ok(Status::Restricted));
        assert_eq!(status("unsupported", &["unsupported_country"]), Ok(Status::Rejected));
        assert_eq!(status("a_future_status", &[]), Ok(Status::Restricted));
        assert_eq!(to_status("acct_1", &json!({"id": "acct_1", "closed": true})), Ok(Status::Disconnected));
        assert!(to_status("acct_1", &json!({"id": "acct_2"})).is_err());
    }

    #[tokio::test]
    async fn a_refused_key_disconnects_no_account() {
        let statuses = [StatusCode::FORBIDDEN, StatusCode::OK, StatusCode::FORBIDDEN, StatusCode::FORBIDDEN];
        let stub = StubServer::start(statuses.into_iter().map(|status| (status, "{}").into_response()), None).await;
        let stripe = Stripe::new(Settings::new(&stub.url, "sk_test_of_this_test")).unwrap();
        assert_eq!(stripe.status("acct_1").await, Ok(Status::Disconnected));
        assert!(matches!(stripe.status("acct_1").await, Err(GatewayError::Unavailable(_))));
    }
}
