//! What an import would do with each row of a list, before it does anything.

use livedrop_proto::invalid;

use super::{CatalogProduct, Entry, EntryLocation, ImportFile, InputError, ListKind};
use livedrop_proto::input::format_variants;
use livedrop_proto::rest::Money;
use livedrop_proto::rest::accounts::Role;
use livedrop_proto::rest::models::NewVariant;

/// An entry of a list, as it is understood.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PreviewRow {
    pub location: EntryLocation,
    /// Its main values, or why it is skipped.
    pub result: Result<Vec<String>, InputError>,
    /// What is imported differently than the file has it.
    pub notes: Vec<InputError>,
}

/// What applies to rows that do not say it themselves.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct Defaults<'a> {
    pub currency: Option<&'a str>,
    /// Buyer if absent.
    pub role: Option<Role>,
}

impl<'a> Defaults<'a> {
    pub fn currency(currency: Option<&'a str>) -> Self {
        Defaults { currency, role: None }
    }

    pub fn role(role: Role) -> Self {
        Defaults { currency: None, role: Some(role) }
    }
}

impl ImportFile {
    /// All products count as new here. [`ProductPlan::preview`](super::ProductPlan::preview) knows those that exist.
    pub fn preview(&self, kind: ListKind, defaults: Defaults) -> Box<dyn Iterator<Item = PreviewRow> + '_> {
        match kind {
            ListKind::Products => {
                Box::new(self.catalog(defaults.currency).into_iter().map(|entry| product_row(&entry)))
            }
            ListKind::Accounts => Box::new(self.accounts(defaults.role.unwrap_or(Role::Buyer)).map(|entry| {
                row(entry.and_then(|account| {
                    Ok(vec![account.email, account.display_name, format!("{:?}", account.role).to_lowercase()])
                }))
            })),
            ListKind::Followers => Box::new(self.followers().map(|entry| row(entry.and_then(|id| Ok(vec![id]))))),
            ListKind::People => Box::new(self.subscribers().map(|entry| row(entry.and_then(|email| Ok(vec![email]))))),
            ListKind::Items => {
                let items = self.drop_items(defaults.currency.unwrap_or_default()).into_iter();
                Box::new(items.map(|entry| row(entry.and_then(|item| Ok(super::items::describe(item))))))
            }
            ListKind::Shipments => Box::new(self.shipments().map(|entry| {
                row(entry.and_then(|parcel| {
                    let parcel = parcel.ok_or_else(not_shipped)?;
                    Ok([parcel.order_id, parcel.carrier].into_iter().chain(parcel.number).chain(parcel.link).collect())
                }))
            })),
        }
    }
}

fn row(entry: Entry<Vec<String>>) -> PreviewRow {
    PreviewRow { location: entry.location, result: entry.result, notes: Vec::new() }
}

/// An entry that becomes a new product, or is invalid.
pub(super) fn product_row(entry: &Entry<CatalogProduct>) -> PreviewRow {
    let location = entry.location;
    match &entry.result {
        Ok(CatalogProduct { product, quantities, notes, .. }) => {
            let units = quantities.iter().sum();
            let values = product_values(&product.name, &product.price, &product.tags, &product.variants, units);
            PreviewRow { location, result: Ok(values), notes: notes.clone() }
        }
        Err(why) => PreviewRow { location, result: Err(why.clone()), notes: Vec::new() },
    }
}

pub(super) fn product_values(
    name: &str,
    price: &Money,
    tags: &[String],
    variants: &[NewVariant],
    units: u64,
) -> Vec<String> {
    let mut values = vec![name.to_owned(), format!("{} {}", price.decimal(), price.currency), tags.join(", ")];
    values.extend(first_variants(variants));
    if units > 0 {
        values.push(format!("× {units}"));
    }
    values
}

/// `A4 = 30.00, A1 = 145.00`
fn first_variants(variants: &[NewVariant]) -> Option<String> {
    const SHOWN: usize = 4;
    let without_image = |variant: &NewVariant| {
        let mut variant = variant.clone();
        variant.image_url = None;
        variant
    };
    let first: Vec<NewVariant> = variants.iter().take(SHOWN).map(without_image).collect();
    let first = format_variants(&first).replace('\n', ", ");
    let more = if variants.len() > SHOWN { format!(", +{}", variants.len() - SHOWN) } else { String::new() };
    (!variants.is_empty()).then(|| first + &more)
}

fn not_shipped() -> InputError {
    invalid!("input-skip-unshipped", "it has neither a carrier nor a tracking number")
}
