//! Creators' accounts (<https://docs.stripe.com/api/accounts>). Only creating them needs API v2 (`new_account.rs`): v1 also
//! takes the ids of accounts that were created with v2 (<https://docs.stripe.com/connect/accounts-v2>).

use futures_util::future::BoxFuture;
use livedrop_consensus::backoff::random_u32;
use livedrop_domain::books::connect::Status;
use reqwest::Url;
use serde_json::Value;

use super::client::ApiResponse;
use super::rate_limit::Endpoint;
use super::{Stripe, parse, types};
use crate::connect::{AccountGateway, AccountReview, NewAccount, REFRESH_PATH, RETURN_PATH};
use crate::gateway::GatewayError;

/// Reasons for a restriction that need nothing from the creator.
const IN_REVIEW: [&str; 2] = ["requirements.pending_verification", "under_review"];
/// An account has several kilobytes, and a response is read up to one mebibyte.
const NEWEST_ACCOUNTS: &str = "/v1/accounts?limit=50";

impl AccountGateway for Stripe {
    fn create_account<'a>(&'a self, key: &'a str, new: &'a NewAccount) -> BoxFuture<'a, Result<String, GatewayError>> {
        Box::pin(self.create_or_find_account(key, new))
    }

    fn onboarding_link<'a>(&'a self, id: &'a str, shop_url: &'a str) -> BoxFuture<'a, Result<String, GatewayError>> {
        Box::pin(async move {
            let form = [
                ("account", id.to_owned()),
                ("type", "account_onboarding".to_owned()),
                ("refresh_url", format!("{shop_url}{REFRESH_PATH}")),
                ("return_url", format!("{shop_url}{RETURN_PATH}")),
            ];
            let key = new_key(id, "link");
            let link = to_json(self.client.post(Endpoint::Accounts, "/v1/account_links", &key, &form).await?)?;
            let url = link["url"].as_str().and_then(|url| Url::parse(url).ok());
            let url = url.filter(|url| matches!(url.scheme(), "https" | "http"));
            url.map(String::from).ok_or_else(|| GatewayError::Unavailable("the response has no link".to_owned()))
        })
    }

    fn status<'a>(&'a self, id: &'a str) -> BoxFuture<'a, Result<Status, GatewayError>> {
        Box::pin(async move { Ok(self.review(id).await?.status) })
    }

    fn review<'a>(&'a self, id: &'a str) -> BoxFuture<'a, Result<AccountReview, GatewayError>> {
        Box::pin(async move {
            let path = format!("/v1/accounts/{}", parse::validate_id(id)?);
            match self.client.get(Endpoint::Accounts, &path).await {
                Ok(ApiResponse::Error(error)) if error.status == 404 => self.status_without_access().await,
                Err(GatewayError::AccountRefused) => self.status_without_access().await,
                response => {
                    let account = to_json(response?)?;
                    let status = to_status(id, &account)?;

                    // Cards depend on the status alone, so it must not fail with the other reads.
                    let mut capabilities = None;
                    if status == Status::Active {
                        let on_account = Stripe { client: self.client.for_account(id), return_url: None };
                        capabilities = on_account.capabilities_of(&account).await.ok();
                    }
                    Ok(AccountReview { status, capabilities })
                }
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
    /// The id of the account with this metadata, if it is among the newest ones.
    pub(super) async fn find_account(&self, name: &str, value: &str) -> Result<Option<String>, GatewayError> {
        let list = to_json(self.client.get(Endpoint::Accounts, NEWEST_ACCOUNTS).await?)?;
        let mut accounts = list["data"].as_array().into_iter().flatten();
        accounts.find(|account| account["metadata"][name] == value).map(account_id).transpose()
    }

    /// A key without the permission for accounts is refused in the same way, and must not disconnect every creator.
    async fn status_without_access(&self) -> Result<AccountReview, GatewayError> {
        match self.client.get(Endpoint::Accounts, "/v1/accounts?limit=1").await {
            Ok(_) => Ok(AccountReview { status: Status::Disconnected, capabilities: None }),
            Err(GatewayError::AccountRefused) => {
                Err(GatewayError::Unavailable("the shop's key may not read connected accounts".to_owned()))
            }
            Err(error) => Err(error),
        }
    }
}

/// A key for a call whose repetition must have a new result.
pub(super) fn new_key(account_id: &str, call: &str) -> String {
    format!("ld:{account_id}:{call}:{:08x}{:08x}", random_u32(), random_u32())
}

pub(super) fn account_id(account: &Value) -> Result<String, GatewayError> {
    let id = account["id"].as_str().and_then(|id| parse::validate_id(id).ok());
    id.map(str::to_owned).ok_or_else(|| GatewayError::Unknown("the response has no account id".to_owned()))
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
    if account["deleted"] == true {
        return Ok(Status::Disconnected);
    }
    let reason = account["requirements"]["disabled_reason"].as_str().unwrap_or_default();
    Ok(match account["capabilities"]["card_payments"].as_str() {
        Some("active") if account["charges_enabled"] == true => Status::Active,
        _ if reason.starts_with("rejected.") => Status::Rejected,
        Some("pending") => Status::Pending,
        _ if IN_REVIEW.contains(&reason) => Status::Pending,
        _ => Status::Restricted,
    })
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;
    use http::StatusCode;
    use serde_json::json;

    use super::*;
    use crate::stripe::Settings;
    use livedrop_fakes::stub_server::StubServer;

    #[test]
    fn only_an_active_capability_is_active() {
        for (cards, can_charge, reason, expected) in [
            ("active", true, None, Status::Active),
            ("active", true, Some("requirements.past_due"), Status::Active),
            ("active", false, Some("platform_paused"), Status::Restricted),
            ("pending", false, None, Status::Pending),
            ("inactive", false, Some("requirements.pending_verification"), Status::Pending),
            ("inactive", false, Some("requirements.past_due"), Status::Restricted),
            ("inactive", false, Some("rejected.fraud"), Status::Rejected),
            ("a_future_status", true, None, Status::Restricted),
        ] {
            let account = json!({
                "id": "acct_1", "charges_enabled": can_charge, "capabilities": {"card_payments": cards},
                "requirements": {"disabled_reason": reason},
            });
            assert_eq!(to_status("acct_1", &account), Ok(expected), "{account}");
        }
        assert_eq!(to_status("acct_1", &json!({"id": "acct_1", "deleted": true})), Ok(Status::Disconnected));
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
