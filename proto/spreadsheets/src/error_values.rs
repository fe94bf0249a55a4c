//! What a spreadsheet shows in place of a result that it cannot calculate. Saved as CSV, it is in the user's language.

use livedrop_proto::invalid;

use super::{InputError, ListKind, Record};

/// Stands for the name of a product that is in a hidden row of a workbook, while one of its variants is visible.
pub(super) const HIDDEN_NAME: &str = "#HIDDEN!";
/// Stands for a number that is merged with the row above, and may be a count.
pub(super) const MERGED_NUMBER: &str = "#MERGED!";
/// Stands for the result of a formula that the workbook has not saved.
pub(super) const UNSAVED_RESULT: &str = "#UNSAVED!";

/// What follows the `#`, without the `¡` or `¿` of Spanish. Only a list tells them from hashtags and numbers of items.
const ERROR_VALUES: &[&str] = &[
    // English, in Excel, LibreOffice and Google Sheets.
    "N/A REF! VALUE! DIV/0! NAME? NUM! NULL! SPILL! CALC! FIELD! BLOCKED! CONNECT! BUSY! UNKNOWN! GETTING_DATA ERROR!",
    "DATA! HIDDEN! MERGED! UNSAVED!",
    // German and French.
    "NV BEZUG! WERT! ZAHL! ÜBERLAUF! KALK! FELD! VALEUR! NOM? NOMBRE! NUL! EPARS! PROPAGATION! CHAMP! N/D",
    // Spanish, Portuguese and Italian.
    "VALOR! NOMBRE? NULO! DESBORDAMIENTO! NOME? NÚM! N/DISP DESPEJAR! RIF! VALORE! NULLO! ESPANSIONE!",
    // Dutch and the Nordic languages.
    "N/B VERW! WAARDE! DEEL/0! DELING.DOOR.0! NAAM? GETAL! LEEG! OVERLOOP! SAKNAS! REFERENS! VÄRDEFEL! DIVISION/0!",
    "NAMN? OGILTIGT! SKÄRNING! I/T REFERENCE! VÆRDI! NAVN? NUMMER! VERDI! PUUTTUU! VIITTAUS! ARVO! JAKO/0! NIMI? LUKU!",
    // Polish, Czech, Hungarian, Turkish, Greek and Russian.
    "N/D! ADR! ARG! DZIEL/0! NAZWA? LICZBA! ZERO! NENÍ_K_DISPOZICI ODKAZ! HODNOTA! DĚLENÍ_NULOU! NÁZEV? ČÍSLO!",
    "HIÁNYZIK HIV! ÉRTÉK! ZÉRÓOSZTÓ! NÉV? SZÁM! YOK BAŞV! DEĞER! SAYI/0! AD? SAYI! Δ/Υ ΑΝΑΦ! ΤΙΜΗ! ΔΙΑΙΡ./0! ΟΝΟΜΑ?",
    "Н/Д ССЫЛКА! ЗНАЧ! ДЕЛ/0! ИМЯ? ЧИСЛО! ПУСТО!",
];
/// What LibreOffice writes before the number of an error, as in `Err:502`.
const NUMBERED_ERRORS: [&str; 6] = ["Err", "Error", "Fehler", "Erreur", "Errore", "Fout"];

pub(super) fn is_error_value(value: &str) -> bool {
    if let Some(name) = value.strip_prefix('#') {
        // A number that does not fit its column or its format.
        let is_overflow = name.len() >= 2 && name.bytes().all(|byte| byte == b'#');
        let name = name.trim_start_matches(['¡', '¿']);
        return is_overflow || ERROR_VALUES.iter().flat_map(|line| line.split(' ')).any(|known| known == name);
    }

    let Some((word, number)) = value.split_once(':') else { return false };
    NUMBERED_ERRORS.contains(&word.trim_end())
        && number.trim_start().parse().is_ok_and(|it: u16| (500..600).contains(&it))
}

impl Record {
    /// The first error value in a row of a table. Ignored columns and notes beside the table do not count.
    pub(super) fn error_value(&self) -> Option<InputError> {
        if self.json.is_some() {
            return None;
        }

        let mut cells = self.cells().filter(|(heading, _)| !heading.is_empty() || self.names.is_empty());
        // The seller sees nothing wrong in these cells, so they only matter in a column that is read.
        let is_harmless =
            |heading: &str, value: &str| [MERGED_NUMBER, UNSAVED_RESULT].contains(&value) && !is_read(heading);
        let (_, text) = cells.find(|(heading, value)| is_error_value(value) && !is_harmless(heading, value))?;

        if text == MERGED_NUMBER {
            return Some(invalid!(
                "input-row-merged",
                "one number is merged over several rows, and may count each or all of them; give each row its own"
            ));
        }
        if text == UNSAVED_RESULT {
            return Some(invalid!(
                "input-row-unsaved",
                "it has a formula without a saved result; open the workbook in a spreadsheet, recalculate it, and save it"
            ));
        }
        if text == HIDDEN_NAME {
            return Some(invalid!("input-row-hidden-name", "its name is in a hidden row; show that row too"));
        }
        let text: String = text.chars().take(60).collect();
        Some(invalid!(
            "input-row-error",
            "the spreadsheet shows the error `{text}` in it; correct that cell, or ignore its column",
            text
        ))
    }
}

fn is_read(heading: &str) -> bool {
    let kinds = [ListKind::Products, ListKind::Items, ListKind::Shipments, ListKind::Accounts, ListKind::Followers];
    kinds.into_iter().any(|kind| kind.field_of(heading).is_some())
}

#[cfg(test)]
mod tests {
    use super::super::{Assignment, Defaults, ImportFile, ListKind, ReadOptions};
    use super::*;

    /// The id of each row's error, or `ok`.
    fn results(table: &str, kind: ListKind, assignments: &[Assignment]) -> Vec<&'static str> {
        let file = ImportFile::read_list(table.into(), ReadOptions::UPLOAD, kind, assignments).unwrap();
        let rows = file.preview(kind, Defaults::currency(Some("EUR")));
        rows.map(|row| row.result.map_or_else(|why| why.id(), |_| "ok")).collect()
    }

    #[test]
    fn errors_are_told_from_other_texts() {
        for error in ["#N/A", "#NV", "#¡VALOR!", "#¿NOMBRE?", "#DIV/0!", "#Н/Д", "Err:502", "Err :508", "#####"] {
            assert!(is_error_value(error), "{error}");
        }
        for text in ["#1", "#", "#NEW!", "#name", "#FFAA00", "#1042", "N/A", "Error: none", "Err:1"] {
            assert!(!is_error_value(text), "{text}");
        }
    }

    #[test]
    fn an_error_value_makes_its_row_invalid_in_every_kind_of_list() {
        for (kind, table) in [
            (ListKind::Shipments, "order_id;carrier;tracking_number\nord_1;DHL;123\nord_2;DHL;#NV\n"),
            (ListKind::Products, "name,price,description\nMug,20,Blue\nBowl,20,#REF!\n"),
            (ListKind::People, "email,unsubscribed\na@b.example,no\nc@b.example,#N/A\n"),
            (ListKind::Accounts, "email,name\na@b.example,Ada\nc@b.example,#N/A\n"),
            (ListKind::Items, "sku,stock\nmug,2\n#N/A,2\n"),
        ] {
            assert_eq!(results(table, kind, &[]), ["ok", "input-row-error"], "{table}");
        }
    }

    #[test]
    fn a_product_is_not_imported_without_one_of_its_variants() {
        let table = "name,size,price,quantity\nTee,S,20,1\nTee,M,20,#N/A\nMug,,9,1\n";
        assert_eq!(results(table, ListKind::Products, &[]), ["input-row-error", "ok"]);
        assert_eq!(results(table, ListKind::Products, &[Assignment::new("quantity", "ignore")]), ["ok", "ok"]);
    }

    #[test]
    fn a_refusal_counts_also_in_a_row_with_an_error() {
        let table = "email,consent,city\na@b.example,yes,Bonn\na@b.example,no,#N/A\n";
        assert_eq!(results(table, ListKind::People, &[]), ["input-skip-other-row", "input-row-error"]);
    }
}
