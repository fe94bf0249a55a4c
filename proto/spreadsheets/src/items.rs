//! Lists of the items of a drop.

use std::collections::HashSet;

use super::columns::Field;
use super::words::is_total;
use super::{Entry, ImportFile, InputError, ListKind, Record, total_row, whole};
use livedrop_proto::input::parse_listed_amount;
use livedrop_proto::input::{parse_count, single_line, twice};
use livedrop_proto::rest::items::{NewDropItem, TaxClass};

const SKU: &[&str] = &["sku", "artikelnummer", "ugs", "référence", "referencia"];
const STOCK: &[&str] =
    &["stock", "quantity", "qty", "units", "menge", "anzahl", "bestand", "quantité", "cantidad", "existencias"];
const PRODUCT_ID: &[&str] = &["productid"];
const PRICE: &[&str] = &["price", "unitprice", "preis", "prix", "precio"];
const CURRENCY: &[&str] = &["currency", "währung", "devise", "moneda"];
const VARIANT: &[&str] = &["variant", "variante"];
const PICTURE_ID: &[&str] = &["pictureid"];
const PRODUCT_LIMIT: &[&str] = &["productlimit"];
const POSTAGE: &[&str] = &["postage", "shipping", "versand", "porto", "livraison", "envío"];
const TAX_CLASS: &[&str] = &["taxclass", "steuerklasse"];

/// They are named as in the API.
pub(super) const FIELDS: &[Field] = &[
    ("sku", SKU),
    ("stock", STOCK),
    ("product_id", PRODUCT_ID),
    ("price", PRICE),
    ("currency", CURRENCY),
    ("variant", VARIANT),
    ("picture_id", PICTURE_ID),
    ("product_limit", PRODUCT_LIMIT),
    ("postage", POSTAGE),
    ("tax_class", TAX_CLASS),
];

impl ImportFile {
    /// The items in a list, for a drop in `currency`. It is there for `livedropctl`, and may change.
    pub fn drop_items(&self, currency: &str) -> Vec<Entry<NewDropItem>> {
        let known = ListKind::Items.known_columns();
        let mut skus = HashSet::new();
        let mut units: u64 = 0;
        let mut read = |record: Record| {
            if is_sum(&record, (skus.len() > 1).then_some(units)) {
                return Err(total_row());
            }
            ensure_understood(&record, &known, currency)?;
            let item = item(&record, currency)?;
            if !skus.insert(item.sku.clone()) {
                return Err(twice(&item.sku));
            }
            units = units.saturating_add(item.stock.unwrap_or_default());
            Ok(item)
        };
        self.unambiguous_records(ListKind::Items).map(|entry| entry.and_then(&mut read)).collect()
    }
}

/// Whether a row adds up others. `units` are those of the items above it, if there are several.
fn is_sum(record: &Record, units: Option<u64>) -> bool {
    if record.get(PRODUCT_ID).is_some_and(|id| id.starts_with("prd_")) {
        return false;
    }
    let has_all_units = units.is_some() && record.get(STOCK).and_then(|stock| parse_count(stock).ok()) == units;
    match record.get(SKU) {
        Some(sku) => is_total(sku) || has_all_units && sku.split_whitespace().any(is_total),
        None => record.cells().any(|(_, value)| is_total(value)) || has_all_units && record.get(VARIANT).is_none(),
    }
}

/// Refuses a row that would go on sale on other terms than it states, as below a misspelled heading.
fn ensure_understood(record: &Record, known: &[&[&str]], currency: &str) -> Result<(), InputError> {
    if let Some(other) = record.get(CURRENCY).filter(|code| !code.eq_ignore_ascii_case(currency)) {
        return Err(InputError::new(format!("it is in {other}, and the drop in {currency}")));
    }
    let matters = |(heading, value): &(&str, &str)| {
        let is_id = value.starts_with("prd_") || value.starts_with("pic_");
        is_id || heading.contains("limit") || !record.has(PRICE) && parse_listed_amount(value, currency).is_ok()
    };
    match record.unknown_cells(known).find(matters) {
        Some((heading, _)) => Err(InputError::new(format!(
            "the unknown column `{heading}` may have its price, product or limit; assign or ignore that column"
        ))),
        None => Ok(()),
    }
}

fn item(record: &Record, currency: &str) -> Result<NewDropItem, InputError> {
    let text = |names: &[&str]| record.get(names).map(|cell| whole(cell).map(single_line)).transpose();
    let count = |names: &[&str]| record.get(names).map(parse_count).transpose();
    let limit = count(PRODUCT_LIMIT)?.map(u32::try_from).transpose();
    let no_shipping = record.get(POSTAGE).is_some_and(|typed| typed.eq_ignore_ascii_case("none"));
    let postage = record.get(POSTAGE).filter(|_| !no_shipping).map(|typed| parse_listed_amount(typed, currency));
    Ok(NewDropItem::builder()
        .sku(text(SKU)?.ok_or_else(|| InputError::new("it has no sku"))?)
        .maybe_stock(count(STOCK)?)
        .maybe_product_id(text(PRODUCT_ID)?)
        .maybe_price(record.get(PRICE).map(|typed| parse_listed_amount(typed, currency)).transpose()?)
        .maybe_variant(text(VARIANT)?)
        .maybe_picture_id(text(PICTURE_ID)?)
        .maybe_product_limit(limit.map_err(|_| InputError::new("its product_limit is too large"))?)
        .maybe_postage(postage.transpose()?)
        .no_shipping(no_shipping)
        .maybe_tax_class(record.get(TAX_CLASS).map(tax_class).transpose()?)
        .build())
}

fn tax_class(typed: &str) -> Result<TaxClass, InputError> {
    TaxClass::named(typed)
        .ok_or_else(|| InputError::new(format!("`{typed}` is not a tax class; write standard, reduced or untaxed")))
}

/// What a preview shows of an item.
pub(super) fn describe(item: NewDropItem) -> Vec<String> {
    let values = [
        Some(item.sku),
        item.stock.map(|stock| format!("stock {stock}")),
        item.price.map(|price| format!("{} {}", price.decimal(), price.currency)),
        item.variant,
        item.product_id,
        item.picture_id,
        item.product_limit.map(|limit| format!("limit {limit}")),
        item.postage.map(|postage| format!("shipping {} {}", postage.decimal(), postage.currency)),
        item.no_shipping.then(|| "no shipping".to_owned()),
        item.tax_class.map(|class| format!("tax class {}", class.as_str())),
    ];
    values.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::super::ReadOptions;
    use super::*;

    /// Each row as a preview shows it, or why it is left out.
    fn read(text: &str) -> Vec<String> {
        let file = ImportFile::read_list(text.into(), ReadOptions::default(), ListKind::Items, &[]);
        let items = file.expect("it is a table").drop_items("EUR").into_iter();
        items.map(|entry| entry.result.map_or_else(|why| why.to_string(), |item| describe(item).join("|"))).collect()
    }

    #[test]
    fn a_table_is_read_as_a_spreadsheet_writes_it() {
        let text = "Spring kiln\r\n\r\nSKU;Price;Quantity;Notes\r\nmug;64,50 €;1;blue\r\n;;;\r\ncup;;2;\r\n";
        assert_eq!(read(text), ["mug|stock 1|64.50 EUR", "cup|stock 2"]);
    }

    #[test]
    fn an_item_has_its_own_shipping_or_none() {
        let rows = read("sku,Shipping\nvase,15\npattern,None\nmug,\n");
        assert_eq!(rows, ["vase|shipping 15.00 EUR", "pattern|no shipping", "mug"]);
    }

    #[test]
    fn an_item_can_have_a_tax_class() {
        assert_eq!(read("sku,Tax class\nhoney,Reduced\nsoap,\n"), ["honey|tax class reduced", "soap"]);
        assert!(read("sku,tax_class\nhoney,7\n")[0].contains("`7` is not a tax class"));
    }

    #[test]
    fn a_sum_is_no_item() {
        for sum in ["Total,5,", "TOTAL:,5,", "Summe,,", "Total units,5,", ",5,"] {
            assert_eq!(read(&format!("sku,stock,product_id\nmug,2,\ncup,3,\n{sum}\n"))[2], total_row().to_string());
        }
        assert_eq!(
            read("sku,stock,product_id\nTotal,5,prd_1\nTotal eclipse,1,\n").concat().matches("stock").count(),
            2
        );
    }

    #[test]
    fn a_flaw_of_a_row_is_named() {
        for (table, why) in [
            ("sku,prise\nmug,5\n", "`prise`"),
            ("sku,price,prodcut\nmug,5,prd_1\n", "`prodcut`"),
            ("sku,price,price\nmug,5,6\n", "`price`"),
            ("sku,price\ncup,much\n", "`much`"),
            ("sku,price,currency\ncup,5,USD\n", "in USD"),
            ("sku,stock\n,5\n", "no sku"),
            ("sku,stock\nmug,5\nmug,1\n", "twice"),
        ] {
            let rows = read(table);
            assert!(rows.concat().contains(why), "{why} in {rows:?}");
        }
    }
}
