//! Drops, which are timed sales with limited stock, and their waiting lists.

use livedrop_proto::rest::drops::{DelayDrop, DropStats, ListDrops, ReadDrop, Restock, Withdraw};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{ChangeDrop, Drop, NewDrop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::waitlist::{JoinWaitlist, WaitlistPlace};
use livedrop_proto::rest::{Consistency, List};

use crate::request::Call;
use crate::{Answer, Client, Error, IdempotencyKey, Sales};

impl Sales<'_> {
    pub async fn create_drop(self, drop: &NewDrop) -> Result<Drop, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::CreateDrop::new(drop.clone())).with_new_key(&key);
        Ok(self.client.execute(call).await?.body)
    }

    /// `consistency`: linearizable when absent.
    pub async fn drop(self, id: &str, consistency: Option<Consistency>) -> Result<Answer<Drop>, Error> {
        self.client.execute(Call::new(op::ReadDrop::new(id).with_query(ReadDrop::new(consistency)))).await
    }

    /// One page, newest first.
    pub async fn drops(self, query: &ListDrops) -> Result<List<Drop>, Error> {
        Ok(self.client.execute(Call::new(op::ListDrops::new().with_query(query.clone()))).await?.body)
    }

    /// Changes what is given. Refused with `wrong_status` for what cannot change while the drop sells.
    pub async fn edit_drop(self, id: &str, change: &ChangeDrop) -> Result<Drop, Error> {
        Ok(self.client.execute(Call::new(op::EditDrop::new(id, change.clone()))).await?.body)
    }

    /// Adds units, exactly once even if the request is retried.
    pub async fn restock(self, id: &str, more: &Restock) -> Result<Drop, Error> {
        self.act(Call::new(op::RestockDrop::new(id, more.clone()))).await
    }

    /// Takes available units off sale, exactly once even if the request is retried.
    ///
    /// Refused with `sold_out` when fewer are available, and with `wrong_status` unless the drop sells.
    pub async fn withdraw(self, id: &str, units: &Withdraw) -> Result<Drop, Error> {
        self.act(Call::new(op::WithdrawUnits::new(id, units.clone()))).await
    }

    /// Promises a later day for the parcels. All who wait for one are notified.
    pub async fn delay_drop(self, id: &str, delay: &DelayDrop) -> Result<Drop, Error> {
        self.act(Call::new(op::DelayDrop::new(id, delay.clone()))).await
    }

    pub async fn pause_drop(self, id: &str) -> Result<Drop, Error> {
        self.act(Call::new(op::PauseDrop::new(id))).await
    }

    pub async fn resume_drop(self, id: &str) -> Result<Drop, Error> {
        self.act(Call::new(op::ResumeDrop::new(id))).await
    }

    /// Ends the sale for good.
    pub async fn end_drop(self, id: &str) -> Result<Drop, Error> {
        self.act(Call::new(op::EndDrop::new(id))).await
    }

    /// Cancels the drop for good: every confirmed order is refunded, one after the other.
    pub async fn cancel_drop(self, id: &str) -> Result<Drop, Error> {
        self.act(Call::new(op::CancelDrop::new(id))).await
    }

    /// One page of the orders of this account's drop, newest first.
    pub async fn drop_orders(self, id: &str, page: &Page) -> Result<List<Order>, Error> {
        Ok(self.client.execute(Call::new(op::ListDropOrders::new(id).with_query(page.clone()))).await?.body)
    }

    async fn act(self, action: Call<'_, Drop>) -> Result<Drop, Error> {
        Ok(self.client.execute(action.with_new_key(&IdempotencyKey::random())).await?.body)
    }
}

impl Client {
    /// The sales statistics of this account's drop.
    pub async fn drop_stats(&self, id: &str) -> Result<DropStats, Error> {
        Ok(self.execute(Call::new(op::ReadDropStats::new(id))).await?.body)
    }

    /// Joins the waiting list, or keeps the position. Returns the offer when one is open.
    ///
    /// Refused with `units_available`, `already_waiting`, `limit_reached`, `line_full`, `drop_ended`, `drop_not_open`,
    /// `not_found`.
    pub async fn join_waitlist(&self, drop: &str, join: &JoinWaitlist) -> Result<WaitlistPlace, Error> {
        Ok(self.execute(Call::new(op::JoinWaitlist::new(drop, join.clone()))).await?.body)
    }

    /// This account's position or open offer; `None` without either.
    pub async fn waitlist_place(&self, drop: &str) -> Result<Option<WaitlistPlace>, Error> {
        Ok(self.find(Call::new(op::ReadWaitlistPlace::new(drop))).await?.map(|answer| answer.body))
    }

    /// Leaves the waiting list. An open offer stays.
    pub async fn leave_waitlist(&self, drop: &str) -> Result<(), Error> {
        self.execute_no_content(Call::new(op::LeaveWaitlist::new(drop))).await
    }
}
