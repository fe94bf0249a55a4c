//! Options that the form does not ask for. It carries those of a copied drop, of the defaults and of an earlier form.

use livedrop_proto::rest::models::Drop;

use super::field::Field;
use super::form::PlanForm;

/// Each has the id of a label if its value can be refused. It is then shown, so that it can be corrected.
const OPTIONS: [(Field, Option<&str>); 9] = [
    (Field::Hold, Some("planner-hold")),
    (Field::Offer, Some("planner-offer")),
    (Field::Since, Some("planner-since")),
    (Field::Seller, Some("planner-receipt-note")),
    (Field::CheckoutUrl, Some("planner-checkout-url")),
    (Field::Venue, None),
    (Field::Cart, None),
    (Field::SaveDefaults, None),
    (Field::From, None),
];

pub struct KeptOption<'a> {
    pub name: &'static str,
    pub value: &'a str,
    pub label: &'static str,
}

/// What the edited drop has anyway is left out, so that an outdated form cannot change it back.
pub fn options<'a>(form: &'a PlanForm, edited: Option<&Drop>) -> Vec<KeptOption<'a>> {
    let stored = |field: Field| edited.and_then(field.spec().stored).unwrap_or_default();
    let differing = OPTIONS.into_iter().filter(|(field, _)| form.get(*field) != stored(*field).trim());
    differing
        .map(|(field, label)| KeptOption {
            name: field.name(),
            value: form.get(field),
            label: label.map(livedrop_translations::t).unwrap_or_default(),
        })
        .collect()
}
