//! The fields in which a seller chooses the units of an order that are in a parcel.

use std::collections::BTreeMap;

use livedrop_proto::rest::lines::LineUnits;
use livedrop_proto::rest::sales::Sale;

use crate::orders::lines::{distinct_names, is_partly_delivered};
use crate::studio::orders::row::product_with_variant;

/// The name of a field is this and the sku of its line.
const PREFIX: &str = "units:";

/// What was typed, by sku. Empty if the form had no such fields.
#[derive(Default)]
pub struct TypedUnits(BTreeMap<String, String>);

/// The field of a line that has units to ship.
pub struct UnitsField {
    pub name: String,
    pub label: String,
    pub value: String,
    pub most: u32,
}

impl UnitsField {
    pub fn is_changed(&self) -> bool {
        self.value != self.most.to_string()
    }
}

/// A field is no number of units, or all are 0.
pub struct InvalidUnits;

impl TypedUnits {
    pub fn of(fields: &[(String, String)]) -> Self {
        let typed =
            fields.iter().filter_map(|(name, value)| Some((name.strip_prefix(PREFIX)?.to_owned(), value.clone())));
        TypedUnits(typed.collect())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The fields for an order, with all its units unless others were typed. An order of a single unit has none.
    pub fn fields(&self, sale: &Sale) -> Vec<UnitsField> {
        let mut fields = Vec::new();
        for (line, (product, variant)) in sale.lines.iter().zip(distinct_names(&sale.lines)) {
            let most = line.units_to_deliver();
            if most > 0 {
                fields.push(UnitsField {
                    name: format!("{PREFIX}{}", line.sku),
                    label: product_with_variant(&product, &variant),
                    value: self.0.get(&line.sku).cloned().unwrap_or_else(|| most.to_string()),
                    most,
                });
            }
        }
        if sale.shipments.is_empty() && fields.iter().map(|field| field.most).sum::<u32>() < 2 {
            fields.clear();
        }
        fields
    }

    /// The lines of the request. `None` stands for the whole order.
    pub fn lines(&self, sale: &Sale) -> Result<Option<Vec<LineUnits>>, InvalidUnits> {
        let mut chosen = BTreeMap::new();
        for (sku, typed) in &self.0 {
            let units: u32 = match typed.trim() {
                "" => 0,
                digits => digits.parse().map_err(|_| InvalidUnits)?,
            };
            chosen.extend((units > 0).then_some((sku.as_str(), units)));
        }
        if chosen.is_empty() {
            return Err(InvalidUnits);
        }
        // Units that were shipped count, so that a form that is sent again makes the same request.
        let physical = sale.lines.iter().filter(|line| !line.no_shipping && line.units_left() > 0);
        let whole: BTreeMap<&str, u32> = physical.map(|line| (line.sku.as_str(), line.units_left())).collect();
        if chosen == whole && !is_partly_delivered(&sale.lines) {
            return Ok(None);
        }
        let named = |sku: &str| chosen.get(sku).map(|units| LineUnits::new(sku, *units));
        let lines: Vec<LineUnits> = sale.lines.iter().filter_map(|line| named(&line.sku)).collect();
        // A line is gone if its size was swapped since the form was shown.
        if lines.len() == chosen.len() { Ok(Some(lines)) } else { Err(InvalidUnits) }
    }
}
