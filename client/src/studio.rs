//! A creator's own drops, followers and alerts.

use livedrop_proto::rest::follows::Followed;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::studio::{FollowerHistory, LastDays, OwnDrops, SellerAlerts};
use livedrop_proto::rest::{List, models, operations as op};

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// One page of this account's drops, newest first, or of those that a search finds.
    pub async fn own_drops(&self, query: &OwnDrops) -> Result<List<models::Drop>, Error> {
        Ok(self.execute(Call::new(op::ListOwnDrops::new().with_query(query.clone()))).await?.body)
    }

    /// One page of this account's followers, newest first.
    pub async fn own_followers(&self, page: &Page) -> Result<List<Followed>, Error> {
        Ok(self.execute(Call::new(op::ListOwnFollowers::new().with_query(page.clone()))).await?.body)
    }

    /// The number of this account's followers on each of the last days.
    pub async fn follower_history(&self, days: u32) -> Result<FollowerHistory, Error> {
        Ok(self.execute(Call::new(op::ReadFollowerHistory::new().with_query(LastDays::new(days)))).await?.body)
    }

    /// The alerts about its own drops that this account gets.
    pub async fn seller_alerts(&self) -> Result<SellerAlerts, Error> {
        Ok(self.execute(Call::new(op::ReadSellerAlerts::new())).await?.body)
    }

    /// Switches these alerts on, and all others off.
    pub async fn set_seller_alerts(&self, alerts: &SellerAlerts) -> Result<SellerAlerts, Error> {
        Ok(self.execute(Call::new(op::SetSellerAlerts::new(alerts.clone()))).await?.body)
    }
}
