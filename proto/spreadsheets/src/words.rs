//! What the cells of a list say, in the shop's four languages.

use super::normalize_column;

const YES: &[&str] = &["yes", "y", "true", "t", "x", "on", "ja", "j", "wahr", "oui", "vrai", "sí", "si", "verdadero"];
const NO: &[&str] = &["no", "false", "n", "f", "off", "nein", "falsch", "non", "faux", "falso"];
const TOTAL: &[&str] = &[
    "total",
    "totals",
    "subtotal",
    "grandtotal",
    "sum",
    "summe",
    "gesamt",
    "gesamtsumme",
    "gesamtergebnis",
    "zwischensumme",
    "insgesamt",
    "somme",
    "totaux",
    "totalgénéral",
    "soustotal",
    "suma",
    "totales",
    "totalgeneral",
];

/// Whether a cell is one of these words, which are normalized like the names of columns.
pub(super) fn is_one_of(value: &str, words: &[&str]) -> bool {
    words.contains(&normalize_column(value).as_str())
}

/// Other programs write 0 as `0.0`, and WooCommerce writes -1 as `'-1`.
pub(super) fn number(value: &str) -> Option<f64> {
    value.trim_start_matches('\'').replace(',', ".").parse().ok()
}

/// Whether a cell clearly means yes. Excel translates `TRUE`.
pub(super) fn is_yes(value: &str) -> bool {
    number(value).map_or_else(|| is_one_of(value, YES), |number| number == 1.0)
}

/// Whether a cell clearly means no.
pub(super) fn is_no(value: &str) -> bool {
    number(value).map_or_else(|| is_one_of(value, NO), |number| number <= 0.0)
}

/// Whether a cell is what spreadsheets put before the sums below a table.
pub(super) fn is_total(value: &str) -> bool {
    is_one_of(value, TOTAL)
}

/// Currencies whose codes are no common words, sizes or initials.
pub(super) fn currency_codes() -> impl Iterator<Item = &'static str> {
    "AUD BRL CAD CHF CNY CZK DKK EUR GBP HKD HUF INR JPY KRW MXN NOK NZD PLN SEK SGD USD ZAR".split(' ')
}
