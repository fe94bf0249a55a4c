//! Draws, and what a shop publishes so that anybody can check it.

use std::time::Duration;

use livedrop_proto::rest::checks::{DrawFile, LedgerFile};
use livedrop_proto::rest::draws::{DrawEntry, DrawProof, EnterDraw, HandIn, Signed, StockLedger, Unlock};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::PlaceOrder;
use serde::de::DeserializeOwned;

use crate::request::Call;
use crate::{Client, Error, IdempotencyKey};

/// The largest file that is read, in bytes: a draw with a million entrants has 60 MB.
pub(crate) const FILE_MAX: usize = 1 << 30;
pub(crate) const FILE_TIMEOUT: Duration = Duration::from_secs(300);

impl Client {
    /// Enters a draw, or changes the entry: each account has one. Its statement proves it, whatever the shop says later.
    ///
    /// Refused with `draw_closed`, `drop_not_open`, `drop_paused`, `drop_ended`, `limit_reached`, `email_not_verified`,
    /// `access_needed`, `line_full`, `not_found`, and with `wrong_status` if those who come first get the units.
    pub async fn enter_draw(&self, drop: &str, entry: &EnterDraw) -> Result<DrawEntry, Error> {
        Ok(self.execute(Call::new(op::EnterDraw::new(drop, entry.clone()))).await?.body)
    }

    /// This account's entry, and its place once everybody has one; `None` if it has not entered.
    pub async fn draw_entry(&self, drop: &str) -> Result<Option<DrawEntry>, Error> {
        Ok(self.find(Call::new(op::ReadDrawEntry::new(drop))).await?.map(|answer| answer.body))
    }

    /// Takes the entry back. Refused with `draw_closed` once entries have closed.
    pub async fn leave_draw(&self, drop: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::LeaveDraw::new(drop))).await
    }

    /// All entries and the beacon: [`livedrop_proto::proof::check_draw`] repeats the draw. Refused with `wrong_status`
    /// until the list is fixed.
    pub async fn draw_proof(&self, drop: &str) -> Result<DrawProof, Error> {
        Ok(self.draw_file(drop).await?.proof)
    }

    /// As [`draw_proof`](Client::draw_proof), with the checks that the drop ran. Once the drop is over it also says who
    /// was passed over, for [`livedrop_proto::proof::check_draw_offers`].
    pub async fn draw_file(&self, drop: &str) -> Result<DrawFile, Error> {
        self.file(Call::new(op::ReadDraw::new(drop))).await
    }

    /// Hands in what the beacon has published for the round of a draw, in hexadecimal digits. Anybody may do that.
    pub async fn hand_in_beacon(&self, drop: &str, signature: &str) -> Result<(), Error> {
        let body = HandIn { signature: signature.to_owned() };
        let call = Call::new(op::HandInBeacon::new(drop, body)).idempotent();
        self.execute_no_content(call).await
    }

    /// Lets this account order of a drop that is open to those with a code only.
    pub async fn unlock_drop(&self, drop: &str, code: &str) -> Result<(), Error> {
        let body = Unlock { code: code.to_owned() };
        self.execute_no_content(Call::new(op::UnlockDrop::new(drop, body))).await
    }

    /// Where each unit of a drop went: [`livedrop_proto::proof::check_ledger`] adds it up. Refused with `wrong_status`
    /// until the drop is over.
    pub async fn stock_ledger(&self, drop: &str) -> Result<StockLedger, Error> {
        Ok(self.ledger_file(drop).await?.ledger)
    }

    /// As [`stock_ledger`](Client::stock_ledger), with the checks that the drop ran.
    pub async fn ledger_file(&self, drop: &str) -> Result<LedgerFile, Error> {
        self.file(Call::new(op::ReadLedger::new(drop))).await
    }

    /// What the shop signs for a purchase that was refused with `sold_out`: the same order and key as then, at most a day
    /// later. Refused with `not_found` for any other.
    pub async fn sold_out_statement(&self, order: &PlaceOrder, key: &IdempotencyKey) -> Result<Signed, Error> {
        let call = Call::new(op::SignSoldOut::new(order.clone())).with_key(key);
        Ok(self.execute(call).await?.body)
    }

    pub(crate) async fn file<T: DeserializeOwned>(&self, mut call: Call<'_, T>) -> Result<T, Error> {
        call.request.answer_max = FILE_MAX;
        Ok(self.with_longer_timeout(FILE_TIMEOUT).execute(call).await?.body)
    }
}
