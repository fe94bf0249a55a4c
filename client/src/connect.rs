//! Creators' own Stripe accounts, and the shop's fee.

use std::time::Duration;

use livedrop_proto::rest::connect::{ConnectedAccount, CreatorFee, OnboardingLink, SellerPayments, StartOnboarding};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::{List, operations as op};

use crate::request::Call;
use crate::{Client, Error};

/// The node waits for up to two calls of Stripe.
const STRIPE_TIMEOUT: Duration = Duration::from_secs(30);

impl Client {
    /// How this creator's drops are paid, with the last known status of the account.
    pub async fn seller_payments(&self) -> Result<SellerPayments, Error> {
        Ok(self.execute(Call::new(op::ReadSellerPayments::new())).await?.body)
    }

    /// The same, after the status was read at Stripe.
    pub async fn refresh_seller_payments(&self) -> Result<SellerPayments, Error> {
        let call = Call::new(op::RefreshSellerPayments::new()).idempotent();
        Ok(self.with_longer_timeout(STRIPE_TIMEOUT).execute(call).await?.body)
    }

    /// Creates this creator's Stripe account unless there is one, and returns a single-use link to its onboarding.
    ///
    /// Refused with `sign_in_again` unless the session began within the last hour.
    pub async fn start_onboarding(&self, country: &str) -> Result<OnboardingLink, Error> {
        let call = Call::new(op::StartOnboarding::new(StartOnboarding::new(country))).idempotent();
        Ok(self.with_longer_timeout(STRIPE_TIMEOUT).execute(call).await?.body)
    }

    /// How a creator's drops are paid. For operators.
    pub async fn creator_payments(&self, creator_id: &str) -> Result<SellerPayments, Error> {
        Ok(self.execute(Call::new(op::ReadCreatorPayments::new(creator_id))).await?.body)
    }

    /// Sets the fee of a creator's future drops, in hundredths of a percent; `None` for the shop's rate. For operators.
    pub async fn set_creator_fee(&self, creator_id: &str, basis_points: Option<u32>) -> Result<SellerPayments, Error> {
        Ok(self.execute(Call::new(op::SetCreatorFee::new(creator_id, CreatorFee::new(basis_points)))).await?.body)
    }

    /// One page of creators' accounts; `None` from a node of a version without them. For operators.
    pub async fn connected_accounts(&self, page: &Page) -> Result<Option<List<ConnectedAccount>>, Error> {
        let call = Call::new(op::ListConnectedAccounts::new().with_query(page.clone()));
        Ok(self.find(call).await?.map(|response| response.body))
    }
}
