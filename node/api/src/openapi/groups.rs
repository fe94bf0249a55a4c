//! Guides a reader through the operations: those of a storefront come first, and superseded fields are marked.

use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::operations::signature::{Described, Signature};

/// The tag of [`STOREFRONT`]. It is each operation's second one, because generators name modules after the first.
pub const STOREFRONT_TAG: &str = "storefront";

/// What a page needs to sell a drop up to the checkout, in the order of a purchase. A site's key can use all of them.
pub const STOREFRONT: [&Signature; 12] = [
    op::ListDrops::SIGNATURE,
    op::ReadDrop::SIGNATURE,
    op::StreamDropEvents::SIGNATURE,
    op::EnterDrop::SIGNATURE,
    op::ReadEntry::SIGNATURE,
    op::WaitForPicks::SIGNATURE,
    op::ReadWaitlistEntry::SIGNATURE,
    op::ReadCart::SIGNATURE,
    op::CreateOrder::SIGNATURE,
    op::SetOrderLine::SIGNATURE,
    op::ReadOrder::SIGNATURE,
    op::CancelOrder::SIGNATURE,
];

/// Fields that `ships_to`, `lines` and `picks` supersede, by schema and field.
pub(super) const SUPERSEDED_FIELDS: &[(&str, &str)] = &[
    ("Drop", "additional_postage"),
    ("Drop", "destinations"),
    ("DropDefaults", "additional_postage"),
    ("DropDefaults", "destinations"),
    ("Order", "product_id"),
    ("Order", "sku"),
    ("Order", "quantity"),
    ("Order", "refunded_units"),
    ("Sale", "product_id"),
    ("Sale", "product"),
    ("Sale", "sku"),
    ("Sale", "quantity"),
    ("Sale", "refunded_units"),
    ("NewEntry", "choices"),
];

pub(super) fn tags(signature: &Signature) -> Vec<&'static str> {
    let mut tags = vec![signature.tag];
    if STOREFRONT.iter().any(|listed| listed.definition == signature.definition) {
        tags.push(STOREFRONT_TAG);
    }
    tags
}
