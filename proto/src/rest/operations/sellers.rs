//! Approval of sellers, takedowns, and what operators look up.

use crate::rest::list::Page;
use crate::rest::{List, models, payments, sellers};

operations! {
    /// Read the caller's application to sell.
    ReadOwnApplication {
        GET "/v1/me/seller_application",
        tag: "creators",
        response: sellers::Application,
        200: "The application, or that there is none.",
    }

    /// Apply to sell.
    ///
    /// A buyer becomes a creator and keeps its orders. That ends its other sessions and its access token: refresh the
    /// session to get a token with the new role. In a shop that requires approval the application is then `pending`.
    ///
    /// A pending application can be changed, and a declined one sent again. For an approved creator nothing changes.
    ApplyToSell {
        PUT "/v1/me/seller_application",
        tag: "creators",
        body: sellers::NewApplication,
        response: sellers::Application,
        200: "The application.",
    }

    /// List the applications that wait for a decision, oldest first.
    ListApplications {
        GET "/v1/admin/seller_applications",
        tag: "operations",
        query: Page,
        response: List<sellers::Application>,
        200: "A page.",
    }

    /// Read the application of any account.
    ReadApplication(id: "`usr_…`") {
        GET "/v1/admin/seller_applications/{id}",
        tag: "operations",
        response: sellers::Application,
        200: "The application, or that there is none.",
    }

    /// Approve or decline an application.
    ///
    /// The applicant is told by email and in the studio. A declined application can still be approved. To stop an approved
    /// creator, take it down. Approving a creator who needed no approval gives it the full storage quota.
    DecideApplication(id: "`usr_…`") {
        PUT "/v1/admin/seller_applications/{id}/decision",
        tag: "operations",
        body: sellers::ApplicationDecision,
        response: sellers::Application,
        200: "The application.",
    }

    /// List the takedowns that concern the caller, newest first.
    ListOwnTakedowns {
        GET "/v1/me/takedowns",
        tag: "creators",
        query: Page,
        response: List<sellers::Takedown>,
        200: "A page.",
    }

    /// List all takedowns, newest first.
    ///
    /// Creators who are hidden only because they are disabled or lost their role are not listed.
    ListTakedowns {
        GET "/v1/admin/takedowns",
        tag: "operations",
        query: Page,
        response: List<sellers::Takedown>,
        200: "A page.",
    }

    /// Read the takedown of a drop, a product or a creator.
    ///
    /// A drop that went down with its product or its creator has none of its own.
    ReadTakedown(id: "The id of a drop, a product or a creator.") {
        GET "/v1/admin/takedowns/{id}",
        tag: "operations",
        response: sellers::Takedown,
        200: "The takedown.",
    }

    /// Take down a drop, a product or a creator.
    ///
    /// From the response's log index on, none of its drops sells, makes offers or starts a payment, and only the creator
    /// and operators can read them. Payments in progress are cancelled. Paid orders stay: cancel a drop to refund them. The
    /// creator is told the ground and the reason, by email and in the studio.
    ///
    /// Sending it again replaces ground and reason.
    TakeDown(id: "The id of a drop, a product or a creator.") {
        PUT "/v1/admin/takedowns/{id}",
        tag: "operations",
        body: sellers::NewTakedown,
        response: sellers::Takedown,
        200: "The takedown.",
    }

    /// End a takedown.
    ///
    /// Drops that it paused resume. What is taken down for another reason too stays down. Has no effect without a takedown.
    RestoreTakedown(id: "The id of a drop, a product or a creator.") {
        DELETE "/v1/admin/takedowns/{id}",
        tag: "operations",
        response: (),
        204: "It has no takedown any more.",
    }

    /// List the orders of any account, newest first.
    ListAccountOrders(id: "`usr_…`") {
        GET "/v1/admin/accounts/{id}/orders",
        tag: "operations",
        query: Page,
        response: List<models::Order>,
        200: "A page.",
    }

    /// List the payments that were made with test money, oldest order first.
    ///
    /// It is empty until the shop takes real money. A page can be empty although more follow.
    ListRehearsedPayments {
        GET "/v1/admin/payments/rehearsed",
        tag: "operations",
        query: Page,
        response: List<payments::PaymentLine>,
        200: "A page.",
    }

    /// Record how an `abandoned` payment or an open dispute has ended, if the shop cannot learn that from Stripe.
    ///
    /// It has the effects of the same result from Stripe, and cannot be undone. `dispute_won` also reverses a lost dispute.
    SettlePayment(id: "`ord_…`") {
        PUT "/v1/admin/orders/{id}/payment_outcome",
        tag: "operations",
        body: payments::PaymentSettlement,
        response: models::Order,
        200: "The changed order.",
    }

    /// List the payments that wait for the gateway, oldest order first.
    ///
    /// They include open refunds and disputes. `waits_since` tells which ones are stuck. A payment that is not `open` has a
    /// refund that was given up, and that has to be retried or paid in another way.
    ListOpenPayments {
        GET "/v1/admin/payments/open",
        tag: "operations",
        query: Page,
        response: List<payments::PaymentLine>,
        200: "A page.",
    }
}
