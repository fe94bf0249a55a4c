//! Creators' own Stripe accounts, and the shop's fee.

use bytes::Bytes;

use crate::rest::list::Page;
use crate::rest::{List, connect, payments};

operations! {
    /// Read how the caller's drops are paid.
    ReadSellerPayments {
        GET "/v1/me/seller/payments",
        response: connect::SellerPayments,
    }

    /// Read the status of the caller's account at Stripe again.
    RefreshSellerPayments {
        POST "/v1/me/seller/payments/refresh",
        response: connect::SellerPayments,
    }

    /// Start or continue the onboarding at Stripe.
    StartOnboarding {
        POST "/v1/me/seller/onboarding",
        body: connect::StartOnboarding,
        response: connect::OnboardingLink,
    }

    /// Set the status of the caller's sandbox account.
    ReviewSandboxAccount {
        PUT "/v1/me/seller/sandbox_account",
        body: connect::SandboxReview,
        response: connect::SellerPayments,
    }

    /// Read how a creator's drops are paid.
    ReadCreatorPayments(id) {
        GET "/v1/admin/creators/{id}/payments",
        response: connect::SellerPayments,
    }

    /// Set a creator's fee rate.
    SetCreatorFee(id) {
        PUT "/v1/admin/creators/{id}/fee",
        body: connect::CreatorFee,
        response: connect::SellerPayments,
    }

    /// List creators' accounts at the gateway.
    ListConnectedAccounts {
        GET "/v1/admin/payments/accounts",
        query: Page,
        response: List<connect::ConnectedAccount>,
    }

    /// Receive a Stripe event of a creator's account.
    ReceiveConnectEvent {
        POST "/v1/webhooks/stripe/connect",
        body: Bytes as "text/plain",
        response: payments::WebhookTaken,
    }
}
