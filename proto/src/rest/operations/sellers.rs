//! Approval of sellers, takedowns, and what operators look up.

use crate::rest::list::Page;
use crate::rest::{List, models, payments, sellers};

operations! {
    /// Read the caller's application to sell.
    ReadOwnApplication {
        GET "/v1/me/seller_application",
        response: sellers::Application,
    }

    /// Apply to sell.
    ApplyToSell {
        PUT "/v1/me/seller_application",
        body: sellers::NewApplication,
        response: sellers::Application,
    }

    /// List the applications that wait for a decision, oldest first.
    ListApplications {
        GET "/v1/admin/seller_applications",
        query: Page,
        response: List<sellers::Application>,
    }

    /// Read the application of any account.
    ReadApplication(id) {
        GET "/v1/admin/seller_applications/{id}",
        response: sellers::Application,
    }

    /// Approve or decline an application.
    DecideApplication(id) {
        PUT "/v1/admin/seller_applications/{id}/decision",
        body: sellers::ApplicationDecision,
        response: sellers::Application,
    }

    /// List the takedowns that concern the caller, newest first.
    ListOwnTakedowns {
        GET "/v1/me/takedowns",
        query: Page,
        response: List<sellers::Takedown>,
    }

    /// List all takedowns, newest first.
    ListTakedowns {
        GET "/v1/admin/takedowns",
        query: Page,
        response: List<sellers::Takedown>,
    }

    /// Read the takedown of a drop, a product or a creator.
    ReadTakedown(id) {
        GET "/v1/admin/takedowns/{id}",
        response: sellers::Takedown,
    }

    /// Take down a drop, a product or a creator.
    TakeDown(id) {
        PUT "/v1/admin/takedowns/{id}",
        body: sellers::NewTakedown,
        response: sellers::Takedown,
    }

    /// End a takedown.
    RestoreTakedown(id) {
        DELETE "/v1/admin/takedowns/{id}",
        response: (),
    }

    /// List the orders of any account, newest first.
    ListAccountOrders(id) {
        GET "/v1/admin/accounts/{id}/orders",
        query: Page,
        response: List<models::Order>,
    }

    /// List the payments that wait for the gateway, oldest order first.
    ListOpenPayments {
        GET "/v1/admin/payments/open",
        query: Page,
        response: List<payments::PaymentLine>,
    }
}
