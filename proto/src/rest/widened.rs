//! Lists in requests whose entries have gained fields.
//!
//! Callers build the released entries with struct literals, so these cannot gain fields. A request therefore has two Rust
//! fields for one JSON field. It sends the wider one if that is set, and reads into the released one if nothing is lost.

use super::delivery::Destination;
use super::drops::NewItem;
use super::items::{NewDropItem, ShippingRate};

/// An entry with more fields than the released type `Plain`.
pub(super) trait Widened: From<<Self as Widened>::Plain> {
    type Plain;

    /// `None` if it needs the further fields.
    fn to_plain(&self) -> Option<Self::Plain>;
}

impl Widened for NewDropItem {
    type Plain = NewItem;

    fn to_plain(&self) -> Option<NewItem> {
        // Comparing the whole item cannot overlook a field that is added later.
        let plain = NewItem { sku: self.sku.clone(), stock: self.stock? };
        (NewDropItem::from(plain.clone()) == *self).then_some(plain)
    }
}

impl Widened for ShippingRate {
    type Plain = Destination;

    fn to_plain(&self) -> Option<Destination> {
        let ShippingRate { country, region, not_shipped, postage, additional_postage, tax_percent, .. } = self.clone();
        let is_plain = additional_postage.is_none() && region.is_none() && !not_shipped && !self.has_special_rates();
        is_plain.then_some(Destination { country, postage, tax_percent })
    }
}

/// Empties both fields, and returns the list that they stand for.
pub(super) fn take_either<T: Widened>(plain: &mut Option<Vec<T::Plain>>, wide: &mut Option<Vec<T>>) -> Option<Vec<T>> {
    let plain = plain.take();
    wide.take().or_else(|| Some(plain?.into_iter().map(T::from).collect()))
}

/// The two fields for a list.
#[allow(clippy::type_complexity, reason = "these are the types of the fields")]
pub(super) fn split<T: Widened>(list: Vec<T>) -> (Option<Vec<T::Plain>>, Option<Vec<T>>) {
    let plain: Option<Vec<T::Plain>> = list.iter().map(T::to_plain).collect();
    let wide = plain.is_none().then_some(list);
    (plain, wide)
}

/// Implements `Serialize` and `Deserialize` for requests that derive them with `#[serde(remote = "Self")]`, skip each
/// released field, and give its name to the wider one.
macro_rules! one_json_field {
    ($($request:ident { $($plain:ident => $wide:ident),+ })+) => {$(
        impl serde::Serialize for $request {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                let mut sent = self.clone();
                $(sent.$wide = $crate::rest::widened::take_either(&mut sent.$plain, &mut sent.$wide);)+
                $request::serialize(&sent, serializer)
            }
        }

        impl<'de> serde::Deserialize<'de> for $request {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let mut read = $request::deserialize(deserializer)?;
                $(if let Some(list) = read.$wide.take() {
                    (read.$plain, read.$wide) = $crate::rest::widened::split(list);
                })+
                Ok(read)
            }
        }
    )+};
}
pub(super) use one_json_field;

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use crate::rest::models::{ChangeDrop, NewDrop};
    use crate::rest::planning::{DuplicateDrop, NewDropDefaults};

    fn euros(amount: u64) -> Value {
        json!({"amount": amount, "currency": "EUR"})
    }

    #[test]
    fn released_json_is_read_into_the_released_fields() {
        let ships_to = json!([{"country": "DE", "postage": euros(500)}]);
        let sent = json!({"items": [{"sku": "L", "stock": 2}], "ships_to": ships_to});
        let change: ChangeDrop = from_value(sent.clone()).expect("a change");
        assert!(change.items.is_some() && change.ships_to.is_some());
        assert!(change.drop_items.is_none() && change.shipping_rates.is_none());
        assert_eq!(json!(change), sent);

        let defaults: NewDropDefaults = from_value(json!({"ships_to": ships_to})).expect("defaults");
        assert_eq!((defaults.ships_to.len(), &defaults.shipping_rates), (1, &None));
        assert_eq!(json!(defaults), json!({"ships_to": ships_to}));
        assert_eq!(json!(NewDropDefaults::default()), json!({"ships_to": []}));
    }

    #[test]
    fn further_fields_are_kept_under_the_same_names() {
        let items = json!([{"sku": "L", "stock": 2}, {"sku": "XL", "stock": 1, "price": euros(900)}]);
        let ships_to = json!([{"country": "DE", "postage": euros(500), "additional_postage": euros(100)}]);
        let drop: NewDrop =
            from_value(json!({"product_id": "prd_1", "items": items, "ships_to": ships_to})).expect("a drop");
        assert!(drop.items.is_none() && drop.ships_to.is_none());
        assert_eq!((&json!(drop)["items"], &json!(drop)["ships_to"]), (&items, &ships_to));

        let duplicate: DuplicateDrop = from_value(json!({"items": items})).expect("a duplicate");
        assert_eq!(json!(duplicate), json!({"items": items}));
        let defaults: NewDropDefaults = from_value(json!({"ships_to": ships_to})).expect("defaults");
        assert_eq!(json!(defaults), json!({"ships_to": ships_to}));
    }

    #[test]
    fn the_names_of_the_wider_fields_are_unknown_in_json() {
        assert!(from_value::<ChangeDrop>(json!({"drop_items": []})).is_err());
        assert!(from_value::<ChangeDrop>(json!({"shipping_rates": []})).is_err());
    }
}
