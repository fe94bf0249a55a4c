//! Preparing drops: a creator's own products, the defaults of new drops, duplicating a drop, and adding items.

use livedrop_proto::rest::List;
use livedrop_proto::rest::items::{ItemChange, NewDropItem, NewDropItems};
use livedrop_proto::rest::models::{Drop, Product};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::{DropDefaults, DuplicateDrop, ListOwnProducts, NewDropDefaults};
use livedrop_proto::rest::series::{Series, SeriesChange};

use crate::request::Call;
use crate::{Error, IdempotencyKey, Sales};

impl Sales<'_> {
    /// One page of this creator's products, drafts included.
    pub async fn own_products(self, query: &ListOwnProducts) -> Result<List<Product>, Error> {
        Ok(self.client.execute(Call::new(op::ListOwnProducts::new().with_query(query.clone()))).await?.body)
    }

    /// The terms that this creator's new drops start from; empty if none were set.
    pub async fn drop_defaults(self) -> Result<DropDefaults, Error> {
        Ok(self.client.execute(Call::new(op::ReadDropDefaults::new())).await?.body)
    }

    /// Replaces all defaults. They apply to new drops, unless `use_defaults` is `false`.
    pub async fn set_drop_defaults(self, defaults: &NewDropDefaults) -> Result<DropDefaults, Error> {
        Ok(self.client.execute(Call::new(op::SetDropDefaults::new(defaults.clone()))).await?.body)
    }

    /// Adds items to a drop that has not ended, exactly once even if the request is retried.
    pub async fn add_drop_items(self, id: &str, items: Vec<NewDropItem>) -> Result<Drop, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::AddDropItems::new(id, NewDropItems::new(items))).with_new_key(&key);
        Ok(self.client.execute(call).await?.body)
    }

    /// Changes the prices and quantities of a drop's items: all of them, or none.
    pub async fn change_drop_items(self, id: &str, changes: Vec<ItemChange>) -> Result<Drop, Error> {
        let key = IdempotencyKey::random();
        let body = NewDropItems::new(Vec::new()).with_changes(changes);
        Ok(self.client.execute(Call::new(op::AddDropItems::new(id, body)).with_new_key(&key)).await?.body)
    }

    /// The series of the drop `id`, and where its items are on sale now.
    pub async fn series(self, id: &str) -> Result<Series, Error> {
        Ok(self.client.execute(Call::new(op::ReadSeries::new(id))).await?.body)
    }

    /// Says what in the series of the drop `id` is made fresh.
    pub async fn change_series(self, id: &str, change: &SeriesChange) -> Result<Series, Error> {
        Ok(self.client.execute(Call::new(op::ChangeSeries::new(id, change.clone()))).await?.body)
    }

    /// Schedules a new drop like the drop `id`, exactly once even if the request is retried.
    pub async fn duplicate_drop(self, id: &str, dates: &DuplicateDrop) -> Result<Drop, Error> {
        let key = IdempotencyKey::random();
        let call = Call::new(op::DuplicateDrop::new(id, dates.clone())).with_new_key(&key);
        Ok(self.client.execute(call).await?.body)
    }
}
