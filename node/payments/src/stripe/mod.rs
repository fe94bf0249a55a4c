//! Client for Stripe's API and compatible ones: payment intents, which are created first and confirmed by id, and
//! refunds. Only features that compatible servers support are used.
//!
//! In reading order: [`client`] (one request and its errors), [`rate_limit`] and [`budget`], [`types`] (response
//! types), [`parse`] (verified results), [`amounts`] (units of currencies).

mod accounts;
pub mod amounts;
pub mod budget;
mod capabilities;
mod charges;
mod client;
mod goods;
mod instruments;
mod new_account;
mod parse;
mod rate_limit;
pub mod refusals;
pub mod self_test;
pub mod setup;
mod types;

#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use livedrop_domain::books::payments::{Capabilities, Method};
use livedrop_domain::{Money, OrderId, Timestamp};
use serde::de::DeserializeOwned;

use super::audit::ChargePage;
use super::connect::AccountGateway;
use super::gateway::{
    ChangedIntent, Charge, Dispute, Gateway, GatewayError, Goods, Instrument, Intent, IntentState, Part, Refund,
    RefundRequest,
};
use amounts::Scale;
use budget::Budget;
use client::{ApiResponse, HttpClient};
use rate_limit::Endpoint;
use refusals::Refusals;
use types::{ErrorBody, List};

/// Page size of lists; Stripe's maximum.
const PAGE_SIZE: usize = 100;
/// Most pages of a list, in case it never ends. A refund that fails for months has thousands of entries, and a drop
/// whose refunds fail has as many events.
const PAGES_MAX: usize = 1_000;
/// Events that concern payments after they were charged. An event has the API version of its account, and before
/// 2024-10-28 refunds of charges had only `charge.refund*`.
const LATE_EVENTS: [&str; 9] = [
    "charge.refunded",
    "charge.refund.updated",
    "refund.created",
    "refund.updated",
    "refund.failed",
    "charge.dispute.created",
    "charge.dispute.updated",
    "charge.dispute.closed",
    "charge.dispute.funds_reinstated",
];

/// Connection settings. No `Debug`: they hold the secret key.
pub struct Settings {
    /// For example `https://api.stripe.com`, without a path.
    pub url: String,
    /// The secret key.
    pub key: String,
    /// For account tokens, which live mode gives to no other key.
    pub publishable_key: Option<String>,
    /// Where the buyer returns to after authentication at their bank. Stripe provides a redirect URL only if this is
    /// set.
    pub return_url: Option<String>,
    /// Timeout of one call, including the connect time.
    pub deadline: Duration,
    /// Stripe's rate limit per endpoint, from which its total limit follows.
    pub calls_per_second: u32,
    /// What keeps calls within those limits. A command that makes a few calls in turn needs none.
    pub budget: Option<Arc<dyn Budget>>,
    /// Where to note what an operator has to put right.
    pub refusals: Arc<Refusals>,
}

impl Settings {
    /// A timeout of ten seconds, Stripe's default rate limits, and no return URL.
    pub fn new(url: impl Into<String>, key: impl Into<String>) -> Self {
        let deadline = Duration::from_secs(10);
        Settings {
            url: url.into(),
            key: key.into(),
            publishable_key: None,
            return_url: None,
            deadline,
            calls_per_second: 25,
            budget: None,
            refusals: Arc::default(),
        }
    }
}

/// The gateway for Stripe's API, with one connection pool.
pub struct Stripe {
    client: HttpClient,
    return_url: Option<String>,
}

/// The key or the URL is invalid.
#[derive(Debug, thiserror::Error)]
pub enum StripeConfigError {
    #[error("the key contains invalid characters")]
    Key,
    #[error("the URL must be an origin such as https://api.stripe.com")]
    Address,
    #[error("the HTTP client could not be created")]
    Client(#[source] reqwest::Error),
}

/// Whether a payment method is a confirmation token: what the card field on the shop's pages makes of a card. It can be
/// used once.
pub fn is_card_token(method: &str) -> bool {
    method.starts_with("ctoken_")
}

/// Whether a secret, restricted or publishable key is for Stripe's test mode.
pub(super) fn is_test_key(key: &str) -> bool {
    key.contains("_test_")
}

impl Stripe {
    pub fn new(settings: Settings) -> Result<Self, StripeConfigError> {
        Ok(Stripe { client: HttpClient::new(&settings)?, return_url: settings.return_url })
    }

    async fn create_intent(&self, key: &str, charge: &Charge, goods: Option<&Goods>) -> Result<Intent, GatewayError> {
        let amount =
            Scale::of(charge.amount.currency).to_stripe(charge.amount.amount).ok_or_else(parse::indivisible_amount)?;
        let fee = charge.application_fee.filter(|fee| *fee > 0);
        let fee = fee.map(|fee| Scale::of(charge.amount.currency).to_stripe(fee).ok_or_else(parse::indivisible_amount));
        let fee = fee.transpose()?.map(|fee| ("application_fee_amount", fee.to_string()));
        // The card field's token is sent with the confirmation only.
        let method = (!is_card_token(&charge.method)).then(|| ("payment_method", charge.method.clone()));
        let form = [("amount", amount.to_string()), ("currency", charge.amount.currency.as_str().to_ascii_lowercase())];
        // Without a list, Stripe would take the dashboard's methods, which include debits that take days.
        let list = if charge.filters_methods { "allowed_payment_method_types[]" } else { "payment_method_types[]" };
        let types: Vec<_> = charge.methods.iter().map(|method| (list, method.name().to_owned())).collect();
        let order = [("metadata[order_id]", charge.order_id.to_string())];
        let form = form.into_iter().chain(method).chain(fee).chain(types).chain(order);
        let form =
            Vec::from_iter(form.chain(goods.into_iter().flat_map(|goods| goods::metadata(charge.order_id, goods))));
        // A key belongs to its parameters, and during an upgrade an older leader sends the same attempt without the goods.
        // A second payment does no harm: only the one that is recorded is confirmed.
        let key = match goods {
            Some(goods) => format!("{key}:{}", goods::key_suffix(goods)),
            None => key.to_owned(),
        };
        match self.client.post(Endpoint::Create, "/v1/payment_intents", &key, &form).await? {
            ApiResponse::Success(body) => parse::parse_intent(&body, None, Some(charge)),
            ApiResponse::Error(error) => Err(parse::to_charge_error(&error)),
        }
    }

    async fn confirm(&self, key: &str, id: &str, charge: &Charge) -> Result<Intent, GatewayError> {
        let path = format!("/v1/payment_intents/{}/confirm", parse::validate_id(id)?);
        let mut form = Vec::new();
        let mut return_url = self.return_url.as_ref();
        if is_card_token(&charge.method) {
            form.push(("confirmation_token", charge.method.clone()));
            // The token has its own URL to return to.
            return_url = None;
        }
        if charge.method_type != Method::Card {
            return_url = charge.return_url.as_ref().or(return_url);
        }
        if let Some(url) = return_url {
            form.push(("return_url", url.clone()));
        }

        let error = match self.client.post(Endpoint::Confirm, &path, key, &form).await? {
            ApiResponse::Success(body) => return parse::parse_intent(&body, Some(id), Some(charge)),
            ApiResponse::Error(error) => error,
        };
        let seen = match parse::intent_in_error(&error, id, Some(charge)) {
            Some(intent) => intent?,
            None if parse::is_decline(&error.reason()) => {
                let state = IntentState::Declined { code: parse::decline_code(&error.reason()) };
                return Ok(Intent { id: id.to_owned(), order_id: Some(charge.order_id), state });
            }
            // An earlier call may have confirmed it, so this error does not tell its state.
            None => self.retrieve_for(id, charge).await.map_err(parse::as_unknown)?,
        };
        match seen.state {
            IntentState::NotConfirmed => Err(parse::to_charge_error(&error)),
            _ => Ok(seen),
        }
    }

    async fn cancel(&self, key: &str, id: &str, charge: &Charge) -> Result<Intent, GatewayError> {
        let path = format!("/v1/payment_intents/{}/cancel", parse::validate_id(id)?);
        let error = match self.client.post(Endpoint::Cancel, &path, key, &[]).await? {
            ApiResponse::Success(body) => return parse::parse_intent(&body, Some(id), Some(charge)),
            ApiResponse::Error(error) => error,
        };
        // A payment that has succeeded or was cancelled cannot be cancelled; its current state is the result.
        match parse::intent_in_error(&error, id, Some(charge)) {
            Some(intent) => intent,
            None if error.status == 404 => Err(parse::to_payment_error(&error)),
            None => self.retrieve_for(id, charge).await,
        }
    }

    async fn retrieve_for(&self, id: &str, charge: &Charge) -> Result<Intent, GatewayError> {
        self.read_intent(Endpoint::Retrieve, id, charge).await
    }

    async fn read_intent(&self, endpoint: Endpoint, id: &str, charge: &Charge) -> Result<Intent, GatewayError> {
        match self.client.get(endpoint, &format!("/v1/payment_intents/{}", parse::validate_id(id)?)).await? {
            ApiResponse::Success(body) => parse::parse_intent(&body, Some(id), Some(charge)),
            ApiResponse::Error(error) => Err(parse::to_payment_error(&error)),
        }
    }

    /// The unit in which a payment's amount is counted.
    async fn scale(&self, intent_id: &str, charged: Money) -> Result<Scale, GatewayError> {
        if Scale::of(charged.currency) == Scale::Same {
            return Ok(Scale::Same);
        }
        match self
            .client
            .get(Endpoint::Lookup, &format!("/v1/payment_intents/{}", parse::validate_id(intent_id)?))
            .await?
        {
            ApiResponse::Success(body) => Ok(parse::scale(&types::parse(&body)?, charged)),
            ApiResponse::Error(error) => Err(parse::to_payment_error(&error)),
        }
    }

    async fn refund(&self, key: &str, intent_id: &str, ask: &RefundRequest) -> Result<Refund, GatewayError> {
        let scale = self.scale(intent_id, ask.charged).await?;
        let amount = scale.to_stripe(ask.amount).ok_or_else(parse::indivisible_amount)?;
        let form = [
            ("payment_intent", parse::validate_id(intent_id)?.to_owned()),
            ("amount", amount.to_string()),
            ("metadata[order_id]", ask.order_id.to_string()),
            ("metadata[refund_number]", ask.number.to_string()),
            ("metadata[refund_attempt]", ask.attempt.to_string()),
        ];
        let fee = ask.returns_fee.then(|| ("refund_application_fee", "true".to_owned()));
        let form: Vec<_> = form.into_iter().chain(fee).collect();
        match self.client.post(Endpoint::Refund, "/v1/refunds", key, &form).await? {
            ApiResponse::Success(body) => parse::parse_refund(&body, ask, scale),
            ApiResponse::Error(error) => Err(parse::to_payment_error(&error)),
        }
    }

    async fn refunds(&self, intent_id: &str, charged: Money) -> Result<Vec<Refund>, GatewayError> {
        let scale = self.scale(intent_id, charged).await?;
        let path = format!("/v1/refunds?payment_intent={}&limit={PAGE_SIZE}", parse::validate_id(intent_id)?);
        let to_error = parse::to_payment_error;
        let refunds = self.list_all(Endpoint::Refunds, &path, |refund: &types::Refund| &refund.id, to_error).await?;
        Ok(refunds.into_iter().map(|seen| parse::to_refund(seen, scale)).collect())
    }

    /// Reads all pages of a list.
    async fn list_all<T: DeserializeOwned>(
        &self,
        endpoint: Endpoint,
        first: &str,
        id: impl Fn(&T) -> &String,
        to_error: fn(&ErrorBody) -> GatewayError,
    ) -> Result<Vec<T>, GatewayError> {
        let (mut all, mut path) = (Vec::new(), first.to_owned());
        for _ in 0..PAGES_MAX {
            let list: List<T> = match self.client.get(endpoint, &path).await? {
                ApiResponse::Success(body) => types::parse(&body)?,
                ApiResponse::Error(error) => return Err(to_error(&error)),
            };
            let next = match list.data.last() {
                Some(last) if list.has_more => Some(parse::validate_id(id(last))?.to_owned()),
                _ => None,
            };
            all.extend(list.data);
            match next {
                Some(last) => path = format!("{first}&starting_after={last}"),
                None => return Ok(all),
            }
        }
        Err(GatewayError::Unavailable(format!("{first} has more entries than {}", PAGE_SIZE * PAGES_MAX)))
    }

    async fn dispute(&self, intent_id: &str, charged: Money) -> Result<Option<Dispute>, GatewayError> {
        let scale = self.scale(intent_id, charged).await?;
        let path = format!("/v1/disputes?payment_intent={}&limit={PAGE_SIZE}", parse::validate_id(intent_id)?);
        match self.client.get(Endpoint::Disputes, &path).await? {
            ApiResponse::Success(body) => {
                let disputes: List<types::Dispute> = types::parse(&body)?;
                Ok(parse::to_dispute(&disputes.data, scale))
            }
            ApiResponse::Error(error) => Err(parse::to_payment_error(&error)),
        }
    }

    async fn order_of(&self, intent_id: &str) -> Result<Option<OrderId>, GatewayError> {
        match self
            .client
            .get(Endpoint::Lookup, &format!("/v1/payment_intents/{}", parse::validate_id(intent_id)?))
            .await?
        {
            ApiResponse::Success(body) => Ok(parse::order_id(&types::parse(&body)?)),
            ApiResponse::Error(error) if error.status == 404 => Ok(None),
            ApiResponse::Error(error) => Err(parse::to_gateway_error(&error)),
        }
    }

    async fn read_intent_id(&self, part: Part, id: &str) -> Result<Option<String>, GatewayError> {
        // The path is not taken from the event, so that no event can direct the shop's key elsewhere.
        let (endpoint, objects) = match part {
            Part::Charge => (Endpoint::Refunds, "charges"),
            Part::Refund => (Endpoint::Refunds, "refunds"),
            Part::Dispute => (Endpoint::Disputes, "disputes"),
        };
        let Ok(id) = parse::validate_id(id) else { return Ok(None) };

        match self.client.get(endpoint, &format!("/v1/{objects}/{id}")).await? {
            ApiResponse::Success(body) => Ok(types::parse::<types::EventObject>(&body)?.payment_intent),
            ApiResponse::Error(error) if error.status == 404 => Ok(None),
            ApiResponse::Error(error) => Err(parse::to_gateway_error(&error)),
        }
    }

    async fn changed_intents(&self, since: Timestamp) -> Result<Vec<ChangedIntent>, GatewayError> {
        let kinds = LATE_EVENTS.map(|kind| format!("types%5B%5D={kind}")).join("&");
        let path = format!("/v1/events?{kinds}&created%5Bgte%5D={}&limit={PAGE_SIZE}", since.0 / 1_000);
        let to_error = parse::to_gateway_error;
        let events = self.list_all(Endpoint::Events, &path, |event: &types::Event| &event.id, to_error).await?;
        Ok(parse::to_changed_intents(events))
    }
}

impl Gateway for Stripe {
    fn for_account(&self, account_id: &str) -> Option<Arc<dyn Gateway>> {
        Some(Arc::new(Stripe { client: self.client.for_account(account_id), return_url: self.return_url.clone() }))
    }

    fn accounts(&self) -> Option<&dyn AccountGateway> {
        Some(self)
    }

    fn capabilities(&self) -> BoxFuture<'_, Result<Option<Capabilities>, GatewayError>> {
        Box::pin(async move { self.own_capabilities().await.map(Some) })
    }

    fn instrument<'a>(&'a self, charge: &'a Charge) -> BoxFuture<'a, Result<Instrument, GatewayError>> {
        Box::pin(self.read_instrument(charge))
    }

    fn create<'a>(&'a self, key: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.create_intent(key, charge, None))
    }

    fn create_for<'a>(
        &'a self,
        key: &'a str,
        charge: &'a Charge,
        goods: &'a Goods,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.create_intent(key, charge, Some(goods)))
    }

    fn confirm<'a>(
        &'a self,
        key: &'a str,
        intent_id: &'a str,
        charge: &'a Charge,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.confirm(key, intent_id, charge))
    }

    fn cancel<'a>(
        &'a self,
        key: &'a str,
        intent_id: &'a str,
        charge: &'a Charge,
    ) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.cancel(key, intent_id, charge))
    }

    fn retrieve<'a>(&'a self, intent_id: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.retrieve_for(intent_id, charge))
    }

    fn claim_event<'a>(&'a self, event_id: &'a str) -> BoxFuture<'a, bool> {
        Box::pin(self.client.claim_event(event_id))
    }

    fn poll<'a>(&'a self, intent_id: &'a str, charge: &'a Charge) -> BoxFuture<'a, Result<Intent, GatewayError>> {
        Box::pin(self.read_intent(Endpoint::Poll, intent_id, charge))
    }

    fn refund<'a>(
        &'a self,
        key: &'a str,
        intent_id: &'a str,
        refund: &'a RefundRequest,
    ) -> BoxFuture<'a, Result<Refund, GatewayError>> {
        Box::pin(self.refund(key, intent_id, refund))
    }

    fn refunds<'a>(&'a self, intent_id: &'a str, charged: Money) -> BoxFuture<'a, Result<Vec<Refund>, GatewayError>> {
        Box::pin(self.refunds(intent_id, charged))
    }

    fn dispute<'a>(
        &'a self,
        intent_id: &'a str,
        charged: Money,
    ) -> BoxFuture<'a, Result<Option<Dispute>, GatewayError>> {
        Box::pin(self.dispute(intent_id, charged))
    }

    fn charges<'a>(
        &'a self,
        since: Timestamp,
        after: Option<&'a str>,
        limit: usize,
    ) -> BoxFuture<'a, Result<ChargePage, GatewayError>> {
        Box::pin(self.list_charges(since, after, limit))
    }

    fn order_of<'a>(&'a self, intent_id: &'a str) -> BoxFuture<'a, Result<Option<OrderId>, GatewayError>> {
        Box::pin(self.order_of(intent_id))
    }

    fn intent_of<'a>(&'a self, part: Part, id: &'a str) -> BoxFuture<'a, Result<Option<String>, GatewayError>> {
        Box::pin(self.read_intent_id(part, id))
    }

    fn changed_intents(&self, since: Timestamp) -> BoxFuture<'_, Result<Vec<ChangedIntent>, GatewayError>> {
        Box::pin(self.changed_intents(since))
    }
}
