//! Abuse reports and withdrawal notices.

use crate::rest::{List, abuse_reports, withdrawals};

operations! {
    /// Report content that is illegal or breaks the shop's terms.
    ///
    /// No account is needed. If the shop sends email, the reporter gets a confirmation and later the decision, in the
    /// language of `Accept-Language`. Only operators can read the report. It removes nothing until one of them decides.
    CreateAbuseReport {
        POST "/v1/abuse_reports",
        tag: "reports",
        body: abuse_reports::NewAbuseReport,
        response: abuse_reports::AbuseReportReceipt,
        201: "The report was received.",
    }

    /// List abuse reports, newest first.
    ///
    /// Only open ones, unless `include_decided` is true.
    ListAbuseReports {
        GET "/v1/admin/abuse_reports",
        tag: "operations",
        query: abuse_reports::ListAbuseReports,
        response: List<abuse_reports::AbuseReport>,
        200: "A page.",
    }

    /// Read an abuse report.
    ReadAbuseReport(id: "`rpt_…`") {
        GET "/v1/admin/abuse_reports/{id}",
        tag: "operations",
        response: abuse_reports::AbuseReport,
        200: "The report.",
    }

    /// Decide an abuse report.
    ///
    /// `take_down` takes a drop, product or creator down in the same step; one that is down already keeps its reason. The
    /// reporter gets the decision, its reason and the means of redress by email. Repeating an action changes nothing. A
    /// dismissed report can still lead to a takedown.
    DecideAbuseReport(id: "`rpt_…`") {
        PUT "/v1/admin/abuse_reports/{id}/decision",
        tag: "operations",
        body: abuse_reports::ReportDecision,
        response: abuse_reports::AbuseReport,
        200: "The decided report.",
    }

    /// Withdraw from the contract of an order.
    ///
    /// No account is needed, and the response is the same whether or not the order exists. If it was bought, it gets a
    /// `withdrawn_at`, the buyer's account gets an acknowledgement by email, and the creator is notified and refunds. No
    /// notice is refused as late. While an order has a notice, further ones change nothing.
    CreateWithdrawalNotice {
        POST "/v1/withdrawal_notices",
        repeat: Safe,
        tag: "orders",
        body: withdrawals::NewWithdrawalNotice,
        response: withdrawals::WithdrawalNotice,
        202: "What was received, and when.",
    }

    /// Read the withdrawal notice of an order.
    ///
    /// Only for the buyer, the creator of the drop and operators.
    ReadWithdrawalNotice(id: "`ord_…`") {
        GET "/v1/orders/{id}/withdrawal_notice",
        tag: "orders",
        response: withdrawals::WithdrawalNotice,
        200: "The notice.",
    }

    /// Revoke the withdrawal notice of an order.
    ///
    /// Only for the buyer, who may not have sent it. The creator is notified.
    RevokeWithdrawalNotice(id: "`ord_…`") {
        DELETE "/v1/orders/{id}/withdrawal_notice",
        tag: "orders",
        response: (),
        204: "The order has no notice.",
    }
}
