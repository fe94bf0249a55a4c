//! How many units a row says there are. What is unclear counts as none, since too many would be sold without existing.

use livedrop_proto::invalid;

use super::super::words::{is_no, is_one_of, is_yes, number};
use super::super::{InputError, Record, is_known};
use super::columns::{AVAILABLE, NAME, PRICE, PRODUCT_COLUMNS, QUANTITY, SOLD, STATUS};
use super::options::shortened;
use super::texts;
use livedrop_proto::input::parse_count;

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
/// The columns of quantities that do not say whether they count what is left.
const MAY_INCLUDE_SOLD: &[&str] =
    &["quantity", "qty", "units", "count", "stückzahl", "menge", "anzahl", "quantité", "qté", "cantidad", "unidades"];
/// What people write after a count, as in `5 pcs`.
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

/// Whether these cells of a row give different quantities, or each counts a location. Each follows the name of its column.
pub(in super::super) fn counts_disagree(record: &Record, mut cells: Vec<(&str, &str)>) -> bool {
    cells.retain(|(heading, cell)| is_count(record, heading, cell));
    let are_locations = cells.iter().all(|(heading, cell)| heading.starts_with("currentquantity") && !is_no(cell));
    cells.windows(2).any(|pair| are_locations || number(pair[0].1) != number(pair[1].1))
}

/// Asks about a quantity of 1 beside 1 sold. Unlike a stock, it may be the one piece that was made, and is gone.
pub(super) fn sold_piece_question(record: &Record) -> Option<InputError> {
    let is_one = |cell: &str| number(cell) == Some(1.0);
    if !record.all(SOLD).any(is_one) {
        return None;
    }
    let (heading, cell) = record.find(QUANTITY)?;
    if !MAY_INCLUDE_SOLD.contains(&heading) || !is_one(cell) {
        return None;
    }
    Some(invalid!(
        "input-product-sold-piece",
        "a quantity of 1 and 1 sold may leave one or none; write 0 if it is gone, or else name the column `In stock`"
    ))
}

/// Whether a row is marked as sold or unavailable.
pub(super) fn is_gone(record: &Record) -> bool {
    // Any remark below `Sold` marks the row, such as a date. A number beside a stock counts past sales.
    let is_sold = record.all(SOLD).any(|cell| match number(cell) {
        Some(_) => is_yes(cell) && cell_of(record).is_none_or(is_no),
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

/// The units for the shelf, from a cell that counts this many variants. `None` if it does not say how many there are.
pub(super) fn units(cell: Option<&str>, variants: usize, notes: &mut Vec<InputError>) -> Option<u64> {
    let cell = cell?;
    // A shop that has sold too much exports a negative number.
    if is_no(cell) {
        return Some(0);
    }
    let whole = [".0", ".00", ",0", ",00"].into_iter().find_map(|zeros| cell.strip_suffix(zeros)).unwrap_or(cell);

    let text = shortened(cell);
    let note = match parse_count(whole) {
        Ok(units @ ..=QUANTITY_MAX) if variants <= 1 => return Some(units),
        Ok(..=QUANTITY_MAX) => invalid!(
            "input-note-shared-quantity",
            "its quantity of {text} is left out, because the file does not say how many there are of each variant",
            text
        ),
        _ => invalid!("input-note-quantity", "its quantity is left out, because `{text}` is not a clear count", text),
    };
    if notes.iter().all(|other| other.id() != note.id()) {
        notes.push(note);
    }
    None
}
