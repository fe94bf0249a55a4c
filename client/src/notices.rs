//! Abuse reports and withdrawal notices.

use livedrop_proto::rest::List;
use livedrop_proto::rest::abuse_reports::{
    AbuseReport, AbuseReportReceipt, ListAbuseReports, NewAbuseReport, ReportDecision,
};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::withdrawals::{NewWithdrawalNotice, WithdrawalNotice};

use crate::request::Call;
use crate::{Client, Error, IdempotencyKey};

impl Client {
    /// Reports content to the shop's operators. Needs no account.
    ///
    /// Refused with `too_many_requests` after a few reports in one day.
    pub async fn report_abuse(&self, report: &NewAbuseReport) -> Result<AbuseReportReceipt, Error> {
        let key = IdempotencyKey::random();
        Ok(self.execute(Call::new(op::CreateAbuseReport::new(report.clone())).with_new_key(&key)).await?.body)
    }

    /// One page of abuse reports, newest first. Only for operators.
    pub async fn abuse_reports(&self, query: &ListAbuseReports) -> Result<List<AbuseReport>, Error> {
        Ok(self.execute(Call::new(op::ListAbuseReports::new().with_query(query.clone()))).await?.body)
    }

    /// Only for operators.
    pub async fn abuse_report(&self, id: &str) -> Result<AbuseReport, Error> {
        Ok(self.execute(Call::new(op::ReadAbuseReport::new(id))).await?.body)
    }

    /// Dismisses a report or takes its subject down, and notifies the reporter. Only for operators.
    ///
    /// A dismissal is refused with `wrong_status` after a takedown.
    pub async fn decide_abuse_report(&self, id: &str, decision: &ReportDecision) -> Result<AbuseReport, Error> {
        Ok(self.execute(Call::new(op::DecideAbuseReport::new(id, decision.clone()))).await?.body)
    }

    /// Withdraws from the contract of an order. Needs no account, and succeeds whether or not the order exists.
    pub async fn send_withdrawal_notice(&self, notice: &NewWithdrawalNotice) -> Result<WithdrawalNotice, Error> {
        Ok(self.execute(Call::new(op::CreateWithdrawalNotice::new(notice.clone())).idempotent()).await?.body)
    }

    /// The withdrawal notice of an order, if it has one. For the buyer, the drop's creator and operators.
    pub async fn withdrawal_notice(&self, order: &str) -> Result<Option<WithdrawalNotice>, Error> {
        Ok(self.find(Call::new(op::ReadWithdrawalNotice::new(order))).await?.map(|response| response.body))
    }

    /// Revokes the withdrawal notice of this account's order. Refused with `wrong_status` once the refund has begun.
    pub async fn revoke_withdrawal_notice(&self, order: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::RevokeWithdrawalNotice::new(order))).await
    }
}
