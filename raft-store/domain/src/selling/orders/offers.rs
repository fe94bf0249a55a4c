//! Units for a waiter whose turn has come: a new order, or a line of one that they have.

use super::admission::Admitted;
use super::{Order, Request, RequestKind, admit, reserve, set_line, table};
use crate::foundation::transaction::Tx;
use crate::selling::claims::Sources;
use crate::selling::drops::{self, Drop, Hold};
use crate::{AccountId, ApplyError, Entry, FatalError, Feature, OrderId, Timestamp};

pub(crate) struct WaitlistOffer {
    /// The id of a new order.
    pub order_id: OrderId,
    pub buyer_id: AccountId,
    /// The index of the variant in the stock of the drop.
    pub item: u16,
    /// The requested number of units.
    pub max_quantity: u32,
    pub joined_at: Timestamp,
    /// When a new order expires.
    pub expires_at: Timestamp,
    pub sources: Option<Sources>,
    /// The reserved order that the units join.
    pub cart: Option<Order>,
}

impl WaitlistOffer {
    fn with_request<T>(&self, drop: &Drop, work: impl FnOnce(&Request) -> T) -> T {
        let sources = self.cart.as_ref().map_or(self.sources, Order::sources);
        work(&Request {
            kind: RequestKind::Offer { joined_at: self.joined_at, cart: self.cart.as_ref() },
            drop,
            buyer_id: self.buyer_id,
            order_id: self.order_id,
            items: &[self.item],
            quantity: self.max_quantity,
            sources: sources.as_ref(),
        })
    }
}

/// Admits as many of the requested units as the limits allow, and rejects the offer if that is none. Changes nothing.
pub(crate) fn admit_offer(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    offer: &WaitlistOffer,
) -> Result<Admitted, ApplyError> {
    offer.with_request(drop, |request| admit(tx, entry, request))
}

/// Holds the admitted units. A cart keeps its time. Emits `Reserved` or `Changed`.
pub(crate) fn hold_offer(
    tx: &mut Tx,
    entry: &Entry,
    drop: &Drop,
    offer: WaitlistOffer,
    admitted: Admitted,
) -> Result<Order, FatalError> {
    let hold = Hold {
        drop,
        item: offer.item,
        buyer_id: offer.buyer_id,
        quantity: admitted.quantity,
        customer_units: admitted.customer_units,
    };
    let held = drops::hold_for_waitlist(tx, entry, &hold, offer.expires_at, offer.cart.is_some())?;
    let mut order = match offer.cart {
        Some(mut cart) => {
            set_line::claim_more(tx, &mut cart, admitted.mailbox, admitted.quantity);
            set_line::add_held(tx, entry, cart, admitted.quantity, held)
        }
        None => offer.with_request(drop, |request| reserve(tx, entry, request, admitted, held, None)),
    }?;
    // The waitlist forgets an offer when the drop ends or its buyer joins again, and a pickup time may be chosen later.
    if tx.has(Feature::PickupChanges) && drop.pickup().is_some() {
        order.unpaid.get_or_insert_default().is_offer = Some(true);
        table::put_internal_change(tx, &order);
    }
    Ok(order)
}
