//! Entries in waiting rooms and draws, and the waitlist places that follow from them.

use livedrop_proto::rest::entries::{DetailedStats, DropEntry, NewEntry, WaitlistEntry};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::waitlist::JoinWaitlist;

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// Enters the waiting room or the draw of a drop, or changes the entry. [`leave_draw`](Client::leave_draw) leaves
    /// either.
    ///
    /// Refused as [`enter_draw`](Client::enter_draw) is. With `drop_not_open`, `opens_at` is when entries begin.
    pub async fn enter_drop(&self, drop: &str, entry: &NewEntry) -> Result<DropEntry, Error> {
        Ok(self.execute(Call::new(op::EnterDrop::new(drop, entry.clone()))).await?.body)
    }

    /// This account's entry with its picks, and its place once everybody has one; `None` if it has not entered.
    pub async fn drop_entry(&self, drop: &str) -> Result<Option<DropEntry>, Error> {
        Ok(self.find(Call::new(op::ReadEntry::new(drop))).await?.map(|answer| answer.body))
    }

    /// As [`join_waitlist`](Client::join_waitlist), with whether this account is passed over.
    pub async fn enter_waitlist(&self, drop: &str, join: &JoinWaitlist) -> Result<WaitlistEntry, Error> {
        Ok(self.execute(Call::new(op::EnterWaitlist::new(drop, join.clone()))).await?.body)
    }

    /// Joins the waitlist with a list of picks, or replaces the list. A pick that waits already keeps its place.
    ///
    /// Refused as [`join_waitlist`](Client::join_waitlist) is, and with `picks_changed` if `picks_version` is out of date.
    pub async fn wait_for_picks(&self, drop: &str, picks: &NewEntry) -> Result<WaitlistEntry, Error> {
        Ok(self.execute(Call::new(op::WaitForPicks::new(drop, picks.clone()))).await?.body)
    }

    /// As [`waitlist_place`](Client::waitlist_place), with the picks and whether this account is passed over.
    pub async fn waitlist_entry(&self, drop: &str) -> Result<Option<WaitlistEntry>, Error> {
        Ok(self.find(Call::new(op::ReadWaitlistEntry::new(drop))).await?.map(|answer| answer.body))
    }

    /// As [`drop_stats`](Client::drop_stats), with how many wait for each item.
    pub async fn detailed_stats(&self, drop: &str) -> Result<DetailedStats, Error> {
        Ok(self.execute(Call::new(op::ReadDetailedStats::new(drop))).await?.body)
    }
}
