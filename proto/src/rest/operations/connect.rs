//! Creators' own Stripe accounts, and the shop's fee.

use bytes::Bytes;

use crate::rest::list::Page;
use crate::rest::{List, connect, payments};

operations! {
    /// Read how the caller's drops are paid.
    ReadSellerPayments {
        GET "/v1/me/seller/payments",
        tag: "creators",
        response: connect::SellerPayments,
        200: "The fee, and the account with its last known status.",
    }

    /// Read the status of the caller's account at Stripe again.
    ///
    /// Call it when the creator returns from onboarding: returning does not mean that it was completed.
    RefreshSellerPayments {
        POST "/v1/me/seller/payments/refresh",
        repeat: Safe,
        tag: "creators",
        response: connect::SellerPayments,
        200: "The fee, and the account with its current status.",
    }

    /// Start or continue the onboarding at Stripe.
    ///
    /// The first request creates the caller's Stripe account; each returns a new link for it. The caller must have signed in
    /// within the last hour, since the link can change where money is paid out.
    StartOnboarding {
        POST "/v1/me/seller/onboarding",
        repeat: Safe,
        tag: "creators",
        body: connect::StartOnboarding,
        response: connect::OnboardingLink,
        200: "The link.",
    }

    /// Set the status of the caller's sandbox account.
    ///
    /// It simulates Stripe's review, and exists only with the sandbox gateway.
    ReviewSandboxAccount {
        PUT "/v1/me/seller/sandbox_account",
        tag: "creators",
        body: connect::SandboxReview,
        response: connect::SellerPayments,
        200: "The fee, and the account with its new status.",
    }

    /// Read how a creator's drops are paid.
    ReadCreatorPayments(id: "The creator's account id.") {
        GET "/v1/admin/creators/{id}/payments",
        tag: "operations",
        response: connect::SellerPayments,
        200: "The fee, and the account with its last known status.",
    }

    /// Set a creator's fee rate.
    ///
    /// It applies to drops that are scheduled afterwards, and is recorded in the audit trail.
    SetCreatorFee(id: "The creator's account id.") {
        PUT "/v1/admin/creators/{id}/fee",
        tag: "operations",
        body: connect::CreatorFee,
        response: connect::SellerPayments,
        200: "The new fee, and the account.",
    }

    /// List creators' accounts at the gateway.
    ///
    /// They are ordered by id, and include those that were replaced.
    ListConnectedAccounts {
        GET "/v1/admin/payments/accounts",
        tag: "operations",
        query: Page,
        response: List<connect::ConnectedAccount>,
        200: "A page.",
    }

    /// Receive a Stripe event of a creator's account.
    ///
    /// It must be signed with a secret of the Connect endpoint. The account or its payment is then read at Stripe. Events of
    /// another mode, of unknown accounts, and about orders that are paid on another account are ignored.
    ReceiveConnectEvent {
        POST "/v1/webhooks/stripe/connect",
        repeat: Unsafe,
        tag: "webhooks",
        body: Bytes as "text/plain",
        response: payments::WebhookTaken,
        200: "The event was handled.",
    }
}
