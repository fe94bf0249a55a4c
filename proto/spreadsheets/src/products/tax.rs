//! The tax class of a listed product.

use livedrop_proto::invalid;

use super::super::words::{is_no, is_one_of};
use super::super::{InputError, Record};
use super::columns::{TAX_CLASS, TAXABLE};
use super::options::shortened;
use livedrop_proto::rest::items::TaxClass;

const STANDARD: &[&str] = &["standard", "standardrate", "parent", "normal", "estándar"];
const REDUCED: &[&str] =
    &["reduced", "reducedrate", "ermäßigt", "reduzierterpreis", "réduit", "tauxréduit", "reducido", "tasareducida"];
const UNTAXED: &[&str] = &["untaxed", "zero", "zerorate", "exempt", "steuerfrei", "tauxzéro", "exento", "tasacero"];

/// `None` for the standard class, which needs no mention.
pub(super) fn class(record: &Record, notes: &mut Vec<InputError>) -> Option<TaxClass> {
    if record.get(TAXABLE).is_some_and(|cell| is_no(cell) || is_one_of(cell, &["none"])) {
        return Some(TaxClass::Untaxed);
    }

    let cell = record.get(TAX_CLASS)?;
    if is_one_of(cell, REDUCED) {
        return Some(TaxClass::Reduced);
    }
    if is_one_of(cell, UNTAXED) {
        return Some(TaxClass::Untaxed);
    }
    if !is_one_of(cell, STANDARD) {
        let text = shortened(cell);
        notes.push(invalid!(
            "input-note-tax-class",
            "it gets the standard tax, because `{text}` is not standard, reduced or untaxed",
            text
        ));
    }
    None
}
