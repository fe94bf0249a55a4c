//! Earnings, the journal and payouts.

use livedrop_proto::rest::earnings::{Earnings, NewPayout, OfMonth, OfQuarter, Payout};
use livedrop_proto::rest::journal::JournalEntry;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::{List, Wide};

use crate::draws::FILE_TIMEOUT;
use crate::request::Call;
use crate::{Client, Error, IdempotencyKey};

/// Nodes of earlier releases may sum earnings from all orders of a creator, so these requests get the timeout of files.
impl Client {
    /// This account's earnings of a month such as `2026-11`, by default the current one, and what the operator owes.
    pub async fn earnings(&self, month: Option<&str>) -> Result<Earnings, Error> {
        self.earnings_in(&OfMonth::new(month)).await
    }

    /// The same for a month, a quarter or a year.
    pub async fn earnings_in(&self, period: &OfMonth) -> Result<Earnings, Error> {
        let call = Call::new(op::ReadOwnEarnings::new().with_query(period.clone()));
        Ok(self.with_longer_timeout(FILE_TIMEOUT).execute(call).await?.body)
    }

    /// The totals of [`Client::earnings`] as CSV.
    pub async fn earnings_csv(&self, month: Option<&str>) -> Result<Vec<u8>, Error> {
        self.download(Call::new(op::ExportOwnEarnings::new().with_query(OfMonth::new(month)))).await
    }

    /// One page of this account's journal, oldest first. [`Client::csv`] and [`Client::workbook`] download all of it.
    pub async fn journal(&self, period: &OfMonth, page: &Page) -> Result<List<JournalEntry>, Error> {
        let operation = op::ListOwnJournal::new().with_query(page.clone()).with_extra_query(period.clone());
        Ok(self.execute(Call::new(operation)).await?.body)
    }

    /// One page of the payouts to this account, newest first.
    pub async fn payouts(&self, page: &Page) -> Result<List<Payout>, Error> {
        Ok(self.execute(Call::new(op::ListOwnPayouts::new().with_query(page.clone()))).await?.body)
    }

    /// As [`Client::earnings`], of any creator. Operators only, like all that follows.
    pub async fn creator_earnings(&self, creator: &str, month: Option<&str>) -> Result<Earnings, Error> {
        self.creator_earnings_in(creator, &OfMonth::new(month)).await
    }

    /// As [`Client::earnings_in`], of any creator.
    pub async fn creator_earnings_in(&self, creator: &str, period: &OfMonth) -> Result<Earnings, Error> {
        let call = Call::new(op::ReadCreatorEarnings::new(creator).with_query(period.clone()));
        Ok(self.with_longer_timeout(FILE_TIMEOUT).execute(call).await?.body)
    }

    /// The totals of [`Client::creator_earnings`] as CSV.
    pub async fn creator_earnings_csv(&self, creator: &str, month: Option<&str>) -> Result<Vec<u8>, Error> {
        let operation = op::ExportCreatorEarnings::new(creator).with_query(OfMonth::new(month));
        self.download(Call::new(operation)).await
    }

    /// As [`Client::journal`], of any creator.
    pub async fn creator_journal(
        &self,
        creator: &str,
        period: &OfMonth,
        page: &Page,
    ) -> Result<List<JournalEntry>, Error> {
        let operation = op::ListCreatorJournal::new(creator).with_query(page.clone()).with_extra_query(period.clone());
        Ok(self.execute(Call::new(operation)).await?.body)
    }

    /// One page of the earnings of all creators in a quarter such as `2026-Q4`, by default the current one.
    pub async fn all_earnings(&self, quarter: Option<&str>, page: &Page) -> Result<List<Earnings>, Error> {
        let operation = op::ListEarnings::new().with_query(page.clone()).with_extra_query(OfQuarter::new(quarter));
        Ok(self.with_longer_timeout(FILE_TIMEOUT).execute(Call::new(operation)).await?.body)
    }

    /// The totals of all creators in a quarter as CSV.
    pub async fn all_earnings_csv(&self, quarter: Option<&str>) -> Result<Vec<u8>, Error> {
        self.download(Call::new(op::ExportEarnings::new().with_query(OfQuarter::new(quarter)))).await
    }

    /// One page of the payouts to a creator, newest first.
    pub async fn creator_payouts(&self, creator: &str, page: &Page) -> Result<List<Payout>, Error> {
        Ok(self.execute(Call::new(op::ListCreatorPayouts::new(creator).with_query(page.clone()))).await?.body)
    }

    /// Records a transfer to a creator, exactly once for each key. `version` is the `payouts_version` of the earnings on
    /// which the transfer was based.
    ///
    /// Refused with `changed_since` if a payout was recorded or voided since, and with `invalid_request` for more than is
    /// owed or for a transfer that was recorded before.
    pub async fn record_payout(
        &self,
        creator: &str,
        payout: &NewPayout,
        version: Wide,
        key: &IdempotencyKey,
    ) -> Result<Payout, Error> {
        let etag = format!("\"{version}\"");
        let call = Call::new(op::RecordPayout::new(creator, payout.clone())).with_key(key).if_match(&etag);
        Ok(self.with_longer_timeout(FILE_TIMEOUT).execute(call).await?.body)
    }

    /// Voids a payout that was recorded by mistake, so that its amount is owed again.
    pub async fn void_payout(&self, creator: &str, number: u64) -> Result<Payout, Error> {
        Ok(self.execute(Call::new(op::VoidPayout::new(creator, &number.to_string())).idempotent()).await?.body)
    }
}
