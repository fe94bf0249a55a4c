//! How many units a row says there are. What is unclear counts as none, since too many would be sold without existing.

use super::super::columns::ASSIGNED;
use super::super::words::{is_no, is_one_of, is_yes, number};
use super::super::{ImportFile, InputError, ListKind, Record, is_known};
use super::columns::{AVAILABLE, NAME, PRICE, PRODUCT_COLUMNS, QUANTITY, SOLD, STATUS};
use super::options::shortened;
use super::texts;
use crate::input::parse_count;

/// The limit of the API.
const QUANTITY_MAX: u64 = 1_000_000_000;

/// What says that nothing is left of a row.
const GONE: &[&str] = &[
    "sold",
    "soldout",
    "outofstock",
    "unavailable",
    "notavailable",
    "notforsale",
    "reserved",
    "verkauft",
    "ausverkauft",
    "nichtverfügbar",
    "reserviert",
    "vendu",
    "vendue",
    "épuisé",
    "indisponible",
    "réservé",
    "vendido",
    "vendida",
    "agotado",
    "nodisponible",
    "reservado",
];
/// What shops write in place of a quantity that they do not count, or count for the whole product.
const NOT_COUNTED: &[&str] = &["", "instock", "unlimited", "parent", "available", "verfügbar", "disponible"];
/// What a number format may show after a count, as in `5 pcs`.
const PIECES: &[&str] = &["pc", "pcs", "piece", "pieces", "units", "st", "stk", "stück", "pièces", "uds", "unidades"];

/// The cell with the quantity of a row.
fn cell_of(record: &Record) -> Option<&str> {
    let (heading, cell) = record.find(QUANTITY)?;
    let cell = match cell.rsplit_once(' ') {
        Some((count, unit)) if is_one_of(unit, PIECES) => count.trim_end(),
        _ => cell,
    };
    is_count(record, heading, cell).then_some(cell)
}

fn is_count(record: &Record, heading: &str, cell: &str) -> bool {
    // Below `In stock?`, WooCommerce writes 1 for yes.
    let is_flag = AVAILABLE.contains(&heading) && texts::is_woocommerce(record);
    let is_word = number(cell).is_none() && (is_yes(cell) || is_no(cell) || is_one_of(cell, NOT_COUNTED));
    !is_flag && !is_word
}

/// The quantity of a row, without its separator of thousands. A mark that the row's price has before its cents is none.
pub(super) fn of_row(record: &Record) -> Option<String> {
    let cell = cell_of(record)?;
    let Some((whole, last)) = cell.split_once([',', '.']) else { return Some(cell.to_owned()) };
    let mark = &cell[whole.len()..=whole.len()];

    let has_cents = |mark: &str| {
        let cents = record.get(PRICE).and_then(|price| price.rsplit_once(mark));
        cents.is_some_and(|(_, rest)| (1..=2).contains(&rest.bytes().take_while(u8::is_ascii_digit).count()))
    };
    // Programs write `5.000` for five.
    let separates_thousands = if mark == "," { !has_cents(",") } else { has_cents(",") };
    let is_grouped = (1..=3).contains(&whole.len()) && !whole.starts_with('0') && last.len() == 3;
    Some(if is_grouped && separates_thousands { format!("{whole}{last}") } else { cell.to_owned() })
}

/// An error if two columns give different quantities, or both count a location, unless the seller has assigned one.
pub(super) fn ensure_one_column(file: &ImportFile) -> Result<(), InputError> {
    let mut columns = file.columns(ListKind::Products);
    columns.retain(|column| column.field == Some("quantity"));
    if columns.len() < 2 {
        return Ok(());
    }

    let is_unclear = |record: &Record| {
        let cells =
            record.cells().filter(|(heading, cell)| is_known(heading, &[QUANTITY]) && is_count(record, heading, cell));
        let counts: Vec<(&str, &str)> = cells.collect();
        let is_assigned = record.names.iter().any(|name| name.starts_with(ASSIGNED) && is_known(name, &[QUANTITY]));
        let are_locations = counts.iter().all(|(heading, cell)| heading.starts_with("currentquantity") && !is_no(cell));
        !is_assigned && counts.windows(2).any(|pair| are_locations || number(pair[0].1) != number(pair[1].1))
    };
    if !file.records().filter_map(|entry| entry.result.ok()).any(|record| is_unclear(&record)) {
        return Ok(());
    }

    let headings: Vec<String> =
        columns.iter().take(5).map(|column| format!("`{}`", shortened(&column.heading))).collect();
    let headings = headings.join(", ");
    Err(invalid!(
        "input-product-quantities",
        "several columns may have its quantity ({headings}); assign one to `quantity`, or ignore the others",
        headings
    ))
}

/// Whether a row is marked as sold or unavailable.
pub(super) fn is_gone(record: &Record) -> bool {
    // Any remark below `Sold` marks the row, such as a date. A number beside a larger stock counts past sales.
    let is_sold = record.all(SOLD).any(|cell| match number(cell) {
        Some(_) => is_yes(cell) && cell_of(record).is_none_or(|quantity| is_yes(quantity) || is_no(quantity)),
        None => !is_no(cell) && cell.contains(char::is_alphanumeric) || cell.starts_with(['✓', '✔', '✅']),
    });
    if is_sold || record.all(AVAILABLE).any(is_no) {
        return true;
    }

    let mut words = record.get(NAME).unwrap_or_default().split(|letter: char| !letter.is_alphabetic());
    if words.any(|word| word.chars().all(char::is_uppercase) && is_one_of(word, GONE)) {
        return true;
    }
    let mut marks = record.cells().filter(|(heading, cell)| !heading.is_empty() && is_one_of(cell, GONE));
    marks.any(|(heading, _)| is_known(heading, &[STATUS, QUANTITY]) || !is_known(heading, PRODUCT_COLUMNS))
}

/// The units for the shelf, from a cell that counts this many variants.
pub(super) fn units(cell: Option<&str>, variants: usize, notes: &mut Vec<InputError>) -> u64 {
    // A shop that has sold too much exports a negative number.
    let Some(cell) = cell.filter(|cell| !is_no(cell)) else { return 0 };
    let whole = [".0", ".00", ",0", ",00"].into_iter().find_map(|zeros| cell.strip_suffix(zeros)).unwrap_or(cell);

    let text = shortened(cell);
    let note = match parse_count(whole) {
        Ok(units @ ..=QUANTITY_MAX) if variants <= 1 => return units,
        Ok(..=QUANTITY_MAX) => invalid!(
            "input-note-shared-quantity",
            "its quantity of {text} is left out, because the file does not say how many there are of each variant",
            text
        ),
        _ => invalid!("input-note-quantity", "its quantity is left out, because `{text}` is not a clear count", text),
    };
    if notes.iter().all(|other| other.id != note.id) {
        notes.push(note);
    }
    0
}
