//! Finds fields that several columns of a list disagree about. Only the user knows which column is meant.

use livedrop_proto::invalid;

use super::columns::ASSIGNED;
use super::words::number;
use super::{Entry, ImportFile, InputError, ListKind, Record, is_known, products};

/// The fields that are read from one column, besides those of items. For any other, such as images and consent, every
/// column counts.
const SINGLE_FIELDS: &[&str] = &[
    "name",
    "description",
    "sku",
    "price",
    "currency",
    "quantity",
    "tags",
    "safety_information",
    "tax_class",
    "surcharge",
    "handle",
    "parent",
    "order_id",
    "carrier",
    "tracking_number",
    "tracking_link",
    "email",
    "first_name",
    "last_name",
    "role",
    "password_hash",
];
/// The most headings that are named, and the characters of each.
const HEADINGS_MAX: usize = 5;
const HEADING_MAX: usize = 60;

/// Names that mean something else beside a more exact one, as `Number` does beside `Tracking number`.
fn vague_names(kind: ListKind) -> &'static [&'static str] {
    match kind {
        ListKind::Products => &["shortdescription", "kurzbeschreibung", "descriptioncourte", "descripcióncorta"],
        ListKind::Shipments => &["id", "number", "link"],
        ListKind::Accounts | ListKind::Followers | ListKind::People | ListKind::Items => &["name", "nom", "subscriber"],
    }
}

impl ImportFile {
    /// As [`records`](Self::records), but all are invalid while columns disagree, so that nothing is half imported.
    pub(super) fn unambiguous_records(&self, kind: ListKind) -> impl Iterator<Item = Entry<Record>> + '_ {
        let agreement = self.ensure_columns_agree(kind);
        self.records().map(move |entry| entry.and_then(|record| agreement.clone().map(|()| record)))
    }

    pub(super) fn ensure_columns_agree(&self, kind: ListKind) -> Result<(), InputError> {
        let columns = self.columns(kind);
        let is_single = |field: &str| kind == ListKind::Items || SINGLE_FIELDS.contains(&field);
        for &(field, names) in kind.fields().iter().filter(|(field, _)| is_single(field)) {
            let of_field = columns.iter().filter(|column| column.field == Some(field)).take(HEADINGS_MAX);
            let headings: Vec<String> = of_field.map(|column| format!("`{:.HEADING_MAX$}`", column.heading)).collect();
            if headings.len() < 2 {
                continue;
            }

            let mut records = self.raw_records().filter_map(|entry| entry.result.ok());
            if records.any(|record| disagree(&record, field, rival_cells(&record, names, kind))) {
                let headings = headings.join(", ");
                return Err(invalid!(
                    "input-columns-differ",
                    "several columns may be `{field}`, and they differ ({headings}); ignore or remove all but one",
                    field,
                    headings
                ));
            }
        }
        Ok(())
    }
}

/// The cells that have the best claim to a field, each after the name of its column.
fn rival_cells<'a>(record: &'a Record, names: &[&str], kind: ListKind) -> Vec<(&'a str, &'a str)> {
    let mut cells: Vec<(&str, &str)> = record.cells().filter(|(name, _)| is_known(name, &[names])).collect();

    if record.names.iter().any(|name| name.starts_with(ASSIGNED) && is_known(name, &[names])) {
        cells.retain(|(name, _)| name.starts_with(ASSIGNED));
    }
    if cells.iter().any(|(name, _)| !vague_names(kind).contains(name)) {
        cells.retain(|(name, _)| !vague_names(kind).contains(name));
    }
    cells
}

fn disagree(record: &Record, field: &str, cells: Vec<(&str, &str)>) -> bool {
    if field == "quantity" {
        return products::counts_disagree(record, cells);
    }
    let is_same = |one: &str, other: &str| {
        one.eq_ignore_ascii_case(other) || field == "price" && number(one).is_some() && number(one) == number(other)
    };
    cells.windows(2).any(|pair| !is_same(pair[0].1, pair[1].1))
}

#[cfg(test)]
mod tests {
    use super::super::{Assignment, Defaults, ReadOptions};
    use super::*;

    /// The values of each row, or its error.
    fn rows(table: &str, kind: ListKind, assignments: &[Assignment]) -> Vec<String> {
        let file = ImportFile::read_list(table.into(), ReadOptions::UPLOAD, kind, assignments).unwrap();
        let rows = file.preview(kind, Defaults::currency(Some("EUR")));
        rows.map(|row| row.result.map_or_else(|why| why.to_string(), |values| values.join("|"))).collect()
    }

    #[test]
    fn no_row_is_imported_while_two_columns_of_a_field_differ() {
        let people = "Email,Billing email\na@b.example,a@b.example\nc@b.example,d@b.example\n";
        for (kind, table, headings) in [
            (ListKind::Products, "Name,Price,Retail price\nCup,5,5\nMug,9,24\n", "`Price`, `Retail price`"),
            (ListKind::Products, "Name,Title,Price\nCup,Cup,5\nMug,Jug,9\n", "`Name`, `Title`"),
            (ListKind::Shipments, "Order,Carrier,Tracking,AWB\nord_1,DHL,1,\nord_2,DHL,2,3\n", "`Tracking`, `AWB`"),
            (ListKind::People, people, "`Email`, `Billing email`"),
            (ListKind::Followers, people, "`Email`, `Billing email`"),
            (ListKind::Accounts, people, "`Email`, `Billing email`"),
        ] {
            let rows = rows(table, kind, &[]);
            assert!(rows.len() == 2 && rows.iter().all(|row| row.contains(headings)), "{rows:?}");
        }
    }

    #[test]
    fn columns_that_agree_or_are_vague_need_no_choice() {
        assert_eq!(rows("Name,Price,Unit price\nMug,9,9.00\n", ListKind::Products, &[]), ["Mug|9.00 EUR|"]);
        let parcels = "Number,Order,Carrier,Tracking number\n1,ord_1,DHL,42\n";
        assert_eq!(rows(parcels, ListKind::Shipments, &[]), ["ord_1|DHL|42"]);
    }

    #[test]
    fn either_of_two_columns_with_one_heading_can_be_chosen() {
        let chosen = |heading, field| {
            rows("Name,Price,Price\nMug,9,24\n", ListKind::Products, &[Assignment::new(heading, field)]).remove(0)
        };
        assert!(chosen("Name", "name").contains("`Price`, `Price (2)`"));
        assert_eq!(chosen("Price", "ignore"), "Mug|24.00 EUR|");
        assert_eq!(chosen("Price (2)", "price"), "Mug|24.00 EUR|");
        assert_eq!(chosen("Price (2)", "ignore"), "Mug|9.00 EUR|");
    }
}
