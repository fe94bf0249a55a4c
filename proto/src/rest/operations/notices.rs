//! Abuse reports and withdrawal notices.

use crate::rest::{List, abuse_reports, withdrawals};

operations! {
    /// Report content that is illegal or breaks the shop's terms.
    CreateAbuseReport {
        POST "/v1/abuse_reports",
        body: abuse_reports::NewAbuseReport,
        response: abuse_reports::AbuseReportReceipt,
    }

    /// List abuse reports, newest first.
    ListAbuseReports {
        GET "/v1/admin/abuse_reports",
        query: abuse_reports::ListAbuseReports,
        response: List<abuse_reports::AbuseReport>,
    }

    /// Read an abuse report.
    ReadAbuseReport(id) {
        GET "/v1/admin/abuse_reports/{id}",
        response: abuse_reports::AbuseReport,
    }

    /// Decide an abuse report.
    DecideAbuseReport(id) {
        PUT "/v1/admin/abuse_reports/{id}/decision",
        body: abuse_reports::ReportDecision,
        response: abuse_reports::AbuseReport,
    }

    /// Withdraw from the contract of an order.
    CreateWithdrawalNotice {
        POST "/v1/withdrawal_notices",
        body: withdrawals::NewWithdrawalNotice,
        response: withdrawals::WithdrawalNotice,
    }

    /// Read the withdrawal notice of an order.
    ReadWithdrawalNotice(id) {
        GET "/v1/orders/{id}/withdrawal_notice",
        response: withdrawals::WithdrawalNotice,
    }

    /// Revoke the withdrawal notice of an order.
    RevokeWithdrawalNotice(id) {
        DELETE "/v1/orders/{id}/withdrawal_notice",
        response: (),
    }
}
