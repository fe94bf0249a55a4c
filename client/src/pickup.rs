//! Orders that are picked up.

use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::pickup::{Pickup, PickupChoice, Pickups, PickupsQuery};
use livedrop_proto::rest::sales::Sale;

use crate::request::Call;
use crate::{Client, Error};

impl Client {
    /// Has a reserved order picked up, in place of an earlier slot or address. Its buyer or its seller can also move a
    /// confirmed one.
    pub async fn set_pickup(&self, order: &str, choice: &PickupChoice) -> Result<Order, Error> {
        Ok(self.execute(Call::new(op::SetOrderPickup::new(order, choice.clone()))).await?.body)
    }

    /// Who picks up an order, and when.
    pub async fn pickup(&self, order: &str) -> Result<PickupChoice, Error> {
        Ok(self.execute(Call::new(op::ReadOrderPickup::new(order))).await?.body)
    }

    /// The slots that an order can choose from, and which of them are full.
    pub async fn pickup_slots(&self, order: &str) -> Result<Pickup, Error> {
        Ok(self.execute(Call::new(op::ListOrderPickupSlots::new(order))).await?.body)
    }

    /// Closes an order of this account's drop whose buyer has not come.
    pub async fn mark_no_show(&self, order: &str) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::MarkNoShow::new(order))).await?.body)
    }

    /// Undoes [`Client::mark_no_show`].
    pub async fn undo_no_show(&self, order: &str) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::UndoNoShow::new(order))).await?.body)
    }

    /// The slots of this account's drops that have orders, with their totals per item. [`Client::list_sales`] with
    /// `pickup_at` lists the orders of one.
    pub async fn pickups(&self, query: &PickupsQuery) -> Result<Pickups, Error> {
        Ok(self.execute(Call::new(op::ListPickups::new().with_query(query.clone()))).await?.body)
    }

    /// Marks an order of this account's drop as collected.
    pub async fn mark_collected(&self, order: &str) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::MarkCollected::new(order))).await?.body)
    }

    /// Undoes [`Client::mark_collected`].
    pub async fn undo_collected(&self, order: &str) -> Result<Sale, Error> {
        Ok(self.execute(Call::new(op::UndoCollected::new(order))).await?.body)
    }
}
