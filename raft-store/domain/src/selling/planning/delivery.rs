//! A product takes over how a drop delivers it, so that its next drop starts with that.

use std::collections::BTreeMap;

use crate::catalogue::products::{self, Delivery};
use crate::foundation::transaction::Tx;
use crate::selling::drops::Drop;
use crate::{Entry, FatalError, Money, ProductId, Unshipped};

/// What a drop says about the shipping of a product.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Shipping {
    no_shipping: Option<Unshipped>,
    postage: Option<Money>,
}

/// Passes on what a command has changed in a main drop. Emits `products::Edited`.
pub(super) fn remember(tx: &mut Tx, entry: &Entry, before: Option<&Drop>, drop: &Drop) -> Result<(), FatalError> {
    let former = before.map(shipping_of).unwrap_or_default();
    for (id, shipping) in shipping_of(drop) {
        if former.get(&id) == Some(&shipping) {
            continue;
        }
        change(tx, entry, id, |delivery| {
            delivery.no_shipping = shipping.no_shipping;
            if drop.ships() || shipping.no_shipping.is_some() {
                delivery.postage = shipping.postage;
            }
        })?;
    }

    let former_message = before.and_then(message_of);
    let message = message_of(drop);
    if message == former_message {
        return Ok(());
    }
    if let Some((id, text)) = former_message
        && message.is_none_or(|(other, _)| other != id)
    {
        // It was removed, or was for the wrong product.
        change(tx, entry, id, |delivery| {
            if delivery.message.as_deref() == Some(text) {
                delivery.message = None;
                delivery.message_since = None;
            }
        })?;
    }
    if let Some((id, text)) = message {
        change(tx, entry, id, |delivery| {
            if delivery.message.is_none() {
                delivery.message_since = Some(drop.created_at);
            }
            delivery.message = Some(text.to_owned());
        })?;
    }
    Ok(())
}

/// The products whose items are all delivered alike. A drop that only offers pickup says nothing about whether they could
/// be shipped.
fn shipping_of(drop: &Drop) -> BTreeMap<ProductId, Shipping> {
    let mut kinds: BTreeMap<ProductId, Option<Shipping>> = BTreeMap::new();
    if drop.item_terms().is_empty() {
        kinds.insert(drop.product_id, Some(Shipping::default()));
    }
    for terms in drop.item_terms() {
        // Without pickup, what is not shipped is not handed over at all.
        let no_shipping =
            terms.no_shipping.map(|kind| if drop.pickup().is_some() { kind } else { Unshipped::Download });
        let postage = terms.postage.map(|amount| Money { amount, ..drop.unit_price });
        let shipping = Some(Shipping { no_shipping, postage });

        let known = kinds.entry(terms.product_id).or_insert(shipping);
        if *known != shipping {
            *known = None;
        }
    }

    let mut alike = BTreeMap::new();
    for (id, shipping) in kinds {
        if let Some(shipping) = shipping
            && (drop.ships() || shipping.no_shipping.is_some())
        {
            alike.insert(id, shipping);
        }
    }
    alike
}

/// The message that is for the buyers of one of the drop's products.
fn message_of(drop: &Drop) -> Option<(ProductId, &str)> {
    let id = drop.options.message_product_id.filter(|id| drop.product_ids().contains(id))?;
    Some((id, drop.options.message_after_payment.as_deref()?))
}

fn change(tx: &mut Tx, entry: &Entry, id: ProductId, edit: impl FnOnce(&mut Delivery)) -> Result<(), FatalError> {
    let Some(before) = products::get(tx, id)?.filter(|product| !product.retired) else { return Ok(()) };
    let mut delivery = before.delivery();
    edit(&mut delivery);

    let mut product = before.clone();
    product.set_delivery(delivery);
    products::store_correction(tx, entry, &before, product)
}
