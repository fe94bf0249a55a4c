//! Creates a creator's account: with API v2 (<https://docs.stripe.com/api/v2/core/accounts/create>), or with v1 if Stripe
//! refuses that. New platforms have only v2 until they turn on v1 in the dashboard, and some older ones have only v1.

use serde_json::{Value, json};

use super::accounts::{account_id, new_key};
use super::client::{ApiKey, ApiResponse};
use super::rate_limit::Endpoint;
use super::types::{self, ErrorBody};
use super::{Stripe, parse};
use crate::connect::NewAccount;
use crate::gateway::GatewayError;

const V2_PATH: &str = "/v2/core/accounts";
const TOKENS_PATH: &str = "/v2/core/account_tokens";
/// The creator has Stripe's dashboard. Stripe collects their details, charges its fees to them, and bears a balance that
/// stays negative.
const V1_TERMS: [(&str, &str); 6] = [
    ("controller[stripe_dashboard][type]", "full"),
    ("controller[requirement_collection]", "stripe"),
    ("controller[fees][payer]", "account"),
    ("controller[losses][payments]", "stripe"),
    ("capabilities[card_payments][requested]", "true"),
    // Stripe grants card payments only together with it.
    ("capabilities[transfers][requested]", "true"),
];

impl Stripe {
    /// Returns the id of the account. The same key returns the same account.
    pub(super) async fn create_or_find_account(&self, key: &str, new: &NewAccount) -> Result<String, GatewayError> {
        let id = match self.create_with_either_api(key, key, new).await {
            // Stripe repeats an error of v1 for a day, also after its cause is gone.
            Err(GatewayError::Refused { .. } | GatewayError::KeySpent(_)) => {
                match self.find_account("request", key).await? {
                    Some(id) => id,
                    None => {
                        let next_key = new_key(&new.creator_id.to_string(), "account");
                        self.create_with_either_api(&next_key, key, new).await?
                    }
                }
            }
            result => result?,
        };
        self.client.refusals().set_account(None);
        Ok(id)
    }

    /// `request` marks the account, so that it is found under whichever key it was created. An unknown outcome of v2 is
    /// never followed by v1, which could create a second account.
    async fn create_with_either_api(&self, key: &str, request: &str, new: &NewAccount) -> Result<String, GatewayError> {
        let v2_error = match self.create_with_v2(key, request, new).await {
            Ok(ApiResponse::Success(body)) => return account_id(&types::parse(&body)?),
            Ok(ApiResponse::Error(error)) => parse::to_charge_error(&error),
            // A restricted key may have the permission only for v1.
            Err(GatewayError::AccountRefused) => GatewayError::Refused { code: "forbidden".to_owned() },
            Err(error) => return Err(error),
        };
        let GatewayError::Refused { code: v2_code } = v2_error else { return Err(v2_error) };
        let error = match self.create_with_v1(key, request, new).await? {
            ApiResponse::Success(body) => return account_id(&types::parse(&body)?),
            ApiResponse::Error(error) => error,
        };
        let v1_error = parse::to_gateway_error(&error);
        if !is_v1_turned_off(&error) {
            return Err(v1_error);
        }
        self.client.refusals().set_account(Some(v2_code.clone()));
        Err(GatewayError::Refused { code: v2_code })
    }

    async fn create_with_v2(&self, key: &str, request: &str, new: &NewAccount) -> Result<ApiResponse, GatewayError> {
        let mut account = v2_terms(request, new);
        account["contact_email"] = json!(new.email);
        account["display_name"] = json!(new.name);
        match self.client.post_v2(V2_PATH, &format!("{key}:v2"), ApiKey::Secret, &account).await? {
            ApiResponse::Error(error) if needs_token(&error) => {}
            response => return Ok(response),
        }
        // A platform in France must pass what it knows about a person in a token. The country stays outside of it.
        let person = json!({ "contact_email": new.email, "display_name": new.name });
        let token_key = format!("{key}:token");
        let token: Value = match self.client.post_v2(TOKENS_PATH, &token_key, ApiKey::Publishable, &person).await? {
            ApiResponse::Success(body) => types::parse(&body)?,
            refusal => return Ok(refusal),
        };
        let mut account = v2_terms(request, new);
        account["account_token"] = token["id"].clone();
        self.client.post_v2(V2_PATH, &format!("{key}:v2-token"), ApiKey::Secret, &account).await
    }

    async fn create_with_v1(&self, key: &str, request: &str, new: &NewAccount) -> Result<ApiResponse, GatewayError> {
        let mut form = vec![
            ("country", new.country.as_str().to_owned()),
            ("email", new.email.clone()),
            ("business_profile[name]", new.name.clone()),
            ("metadata[creator_id]", new.creator_id.to_string()),
            ("metadata[request]", request.to_owned()),
        ];
        form.extend(V1_TERMS.map(|(name, value)| (name, value.to_owned())));
        self.client.post(Endpoint::Accounts, "/v1/accounts", key, &form).await
    }
}

/// The same terms as [`V1_TERMS`]. Who collects the creator's details follows from them.
fn v2_terms(request: &str, new: &NewAccount) -> Value {
    json!({
        "identity": { "country": new.country.as_str().to_ascii_lowercase() },
        "dashboard": "full",
        "defaults": { "responsibilities": { "fees_collector": "stripe", "losses_collector": "stripe" } },
        "configuration": { "merchant": { "capabilities": { "card_payments": { "requested": true } } } },
        "metadata": { "creator_id": new.creator_id.to_string(), "request": request },
    })
}

/// Stripe's types have this code also with the ending `_for_v2_account`.
fn needs_token(error: &ErrorBody) -> bool {
    error.code.as_deref().is_some_and(|code| code.starts_with("account_token_required"))
}

/// Only the message says so.
fn is_v1_turned_off(error: &ErrorBody) -> bool {
    error.message.as_deref().is_some_and(|message| message.to_ascii_lowercase().contains("accounts v1"))
}

#[cfg(test)]
mod tests {
    use axum::response::IntoResponse;
    use http::StatusCode;
    use livedrop_domain::AccountId;
    use livedrop_fakes::stub_server::StubServer;

    use super::*;
    use crate::stripe::Settings;

    const V2: &str = "POST /v2/core/accounts";
    const V1: &str = "POST /v1/accounts";
    const NO_V2: (u16, &str) = (400, r#"{"error": {"code": "accounts_v2_access_blocked"}}"#);
    const NO_V1: (u16, &str) = (400, r#"{"error": {"message": "Enable Accounts v1 support in the Dashboard."}}"#);
    const NEEDS_TOKEN: (u16, &str) = (400, r#"{"error": {"code": "account_token_required"}}"#);
    const NOT_LISTED: (u16, &str) = (200, r#"{"data": [{"id": "acct_1", "metadata": {"request": "another"}}]}"#);
    const CREATED: (u16, &str) = (200, r#"{"id": "acct_2"}"#);

    async fn start(responses: &[(u16, &'static str)]) -> (StubServer, Stripe) {
        let respond =
            |(status, body): &(u16, &'static str)| (StatusCode::from_u16(*status).unwrap(), *body).into_response();
        let stub = StubServer::start(responses.iter().map(respond).collect::<Vec<_>>(), None).await;
        let publishable_key = Some("pk_live_of_this_test".to_owned());
        let stripe = Stripe::new(Settings { publishable_key, ..Settings::new(&stub.url, "sk_live_of_this_test") });
        (stub, stripe.unwrap())
    }

    async fn create(stripe: &Stripe) -> Result<String, GatewayError> {
        let creator_id = AccountId::from_u128(1);
        let country = "FR".parse().unwrap();
        let new = NewAccount { creator_id, country, email: "kim@example.com".into(), name: "Kim".into() };
        stripe.create_or_find_account("first", &new).await
    }

    fn lines(stub: &StubServer) -> Vec<String> {
        stub.requests().iter().map(|request| request.line.clone()).collect()
    }

    #[tokio::test]
    async fn the_token_of_a_french_platform_is_made_with_the_publishable_key() {
        let (stub, stripe) = start(&[NEEDS_TOKEN, (200, r#"{"id": "accttok_1"}"#), CREATED]).await;
        assert_eq!(create(&stripe).await, Ok("acct_2".to_owned()));
        assert_eq!(lines(&stub), [V2, "POST /v2/core/account_tokens", V2]);
        let requests = stub.requests();
        assert_eq!(requests[1].header("authorization"), Some("Bearer pk_live_of_this_test"));
        assert_eq!(requests[2].header("authorization"), Some("Bearer sk_live_of_this_test"));
    }

    #[tokio::test]
    async fn v1_follows_every_refusal_of_v2() {
        for refusal in [&[NO_V2][..], &[(403, "{}")], &[(404, "{}")], &[NEEDS_TOKEN, (401, "{}")]] {
            let (stub, stripe) = start(&[refusal, &[CREATED]].concat()).await;
            assert_eq!(create(&stripe).await, Ok("acct_2".to_owned()), "{refusal:?}");
            assert_eq!(lines(&stub).last().map(String::as_str), Some(V1));
        }
    }

    #[tokio::test]
    async fn v1_does_not_follow_a_call_that_may_have_created_the_account() {
        let (stub, stripe) = start(&[(500, "{}")]).await;
        assert!(matches!(create(&stripe).await, Err(GatewayError::Unknown(_))));
        assert_eq!(lines(&stub), [V2]);

        let listed = (200, r#"{"data": [{"id": "acct_1", "metadata": {"request": "first"}}]}"#);
        let (_stub, stripe) = start(&[(400, r#"{"error": {"type": "idempotency_error"}}"#), listed]).await;
        assert_eq!(create(&stripe).await, Ok("acct_1".to_owned()));
    }

    #[tokio::test]
    async fn a_platform_without_either_api_is_reported_until_an_account_is_created() {
        let responses = [NO_V2, NO_V1, NOT_LISTED, NO_V2, NO_V1, NO_V2, NO_V1, NOT_LISTED, NO_V2, CREATED];
        let (stub, stripe) = start(&responses).await;
        let code = "accounts_v2_access_blocked".to_owned();
        assert_eq!(create(&stripe).await, Err(GatewayError::Refused { code: code.clone() }));
        assert_eq!(stripe.client.refusals().of_account(), Some(code));

        // The switch is on now, and Stripe repeats its refusal for the first key.
        assert_eq!(create(&stripe).await, Ok("acct_2".to_owned()));
        assert_ne!(stub.requests()[9].header("idempotency-key"), Some("first"));
        assert_eq!(stripe.client.refusals().of_account(), None);
    }
}
