//! The counts of a creator's products.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::shelf::{Shelf, ShelfChange, ShelfQuery, Shelves};

use crate::request::Call;
use crate::{Error, IdempotencyKey, Sales};

impl Sales<'_> {
    /// Where the units of some of this creator's products are.
    pub async fn shelves(self, query: &ShelfQuery) -> Result<Shelves, Error> {
        Ok(self.client.execute(Call::new(op::ListShelves::new().with_query(query.clone()))).await?.body)
    }

    /// Records what has happened to units of a product outside the shop, once for each key.
    pub async fn change_shelf(self, id: &str, change: &ShelfChange, key: &IdempotencyKey) -> Result<Shelf, Error> {
        let call = Call::new(op::ChangeShelf::new(id, change.clone())).with_key(key);
        Ok(self.client.execute(call).await?.body)
    }
}
