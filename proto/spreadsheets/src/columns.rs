//! Which column of a list is read as what, and assigning one by hand.

use std::sync::Arc;

use livedrop_proto::invalid;

use super::{
    ImportFile, InputError, Layout, ReadOptions, Record, accounts, cell, is_known, items, normalize_column, parcels,
    people, products, shortened,
};

/// Marks the name of a column that was assigned by hand. No normalized name contains it.
pub(super) const ASSIGNED: char = '=';
/// The entries that are searched for the fields of JSON objects and for examples.
const SAMPLED_ENTRIES: usize = 1_000;
/// The most columns that are listed.
const COLUMNS_MAX: usize = 300;
const EXAMPLE_MAX: usize = 40;

/// What a list has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ListKind {
    Products,
    Accounts,
    Followers,
    /// People to invite.
    People,
    Shipments,
    /// The items of a drop. Only `livedropctl` reads them.
    Items,
}

/// The name of a field, and the normalized names of the columns that have it.
pub(super) type Field = (&'static str, &'static [&'static str]);

impl ListKind {
    pub(super) fn fields(self) -> &'static [Field] {
        match self {
            ListKind::Products => products::FIELDS,
            ListKind::Accounts => accounts::ACCOUNT_FIELDS,
            ListKind::Followers => accounts::FOLLOWER_FIELDS,
            ListKind::People => people::FIELDS,
            ListKind::Shipments => parcels::FIELDS,
            ListKind::Items => items::FIELDS,
        }
    }

    /// What a column can be assigned to.
    pub fn field_names(self) -> impl Iterator<Item = &'static str> {
        self.fields().iter().map(|(name, _)| *name)
    }

    /// The names of its columns, as [`ImportFile::read`] expects them.
    pub fn known_columns(self) -> Vec<&'static [&'static str]> {
        self.fields().iter().map(|(_, names)| *names).collect()
    }

    pub(super) fn field_of(self, name: &str) -> Option<&'static str> {
        let name = name.trim_start_matches(ASSIGNED);
        let known = self.fields().iter().find(|(_, names)| is_known(name, &[*names])).map(|(field, _)| *field);
        let has_consent = matches!(self, ListKind::Followers | ListKind::People);
        known.or_else(|| people::field_by_part(name).filter(|_| has_consent))
    }
}

/// A column that the user has assigned. It goes before other columns with the same field.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Assignment {
    pub heading: String,
    /// One of [`ListKind::field_names`]. `None` ignores the column.
    pub field: Option<String>,
}

impl Assignment {
    /// The field `ignore` ignores the column.
    pub fn new(heading: &str, field: &str) -> Self {
        let field = Some(field.trim().to_owned()).filter(|field| !field.eq_ignore_ascii_case("ignore"));
        Assignment { heading: heading.trim().to_owned(), field }
    }
}

/// A column of a list, and how it is read.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Column {
    /// As the file has it.
    pub heading: String,
    /// `None` if it is ignored.
    pub field: Option<&'static str>,
    /// Whether its heading is known or assigned, also if it is ignored.
    pub is_known: bool,
    /// The beginning of one of its values.
    pub example: String,
}

/// Normalized headings, each with the name that it gets instead. An ignored column has an empty name.
#[derive(Debug, Default)]
pub(super) struct Renames(Vec<(String, String)>);

impl Renames {
    fn assigned(&self, normalized: &str) -> Option<&str> {
        self.0.iter().find(|(heading, _)| heading == normalized).map(|(_, name)| name.as_str())
    }

    fn apply(&self, names: &[String]) -> Arc<[String]> {
        names.iter().map(|name| self.assigned(name).unwrap_or(name.as_str()).to_owned()).collect()
    }

    /// Every JSON object has its own names.
    pub(super) fn apply_to(&self, record: Record) -> Record {
        if self.0.is_empty() { record } else { Record { names: self.apply(&record.names), ..record } }
    }
}

impl ImportFile {
    /// Reads a list, with the columns that the user has assigned.
    ///
    /// Errors: as [`read`](ImportFile::read), and an assignment whose column or field does not exist.
    pub fn read_list(
        bytes: Vec<u8>,
        options: ReadOptions,
        kind: ListKind,
        assignments: &[Assignment],
    ) -> Result<Self, InputError> {
        let mut renames = Renames::default();
        for Assignment { heading, field } in assignments {
            let name = field.as_deref().map(|field| assigned_name(kind, field)).transpose()?;
            renames.0.push((normalize_column(heading), name.unwrap_or_default()));
        }
        // The assigned headings may be the only ones by which the header is found.
        let assigned: Vec<&str> = renames.0.iter().map(|(heading, _)| heading.as_str()).collect();
        let mut known: Vec<&[&str]> = kind.known_columns();
        known.push(&assigned);
        let mut file = Self::read_with(bytes, options, &known)?;
        if assignments.is_empty() {
            return Ok(file);
        }
        let present: Vec<String> = file.headings().iter().map(|(heading, _)| normalize_column(heading)).collect();
        let is_missing = |one: &&Assignment| !present.contains(&normalize_column(&one.heading));
        if let Some(Assignment { heading, .. }) = assignments.iter().find(is_missing) {
            return Err(invalid!("input-column-missing", "it has no column `{heading}`", heading));
        }
        if let Layout::Table(table) = &mut file.layout {
            let renamed = |(name, heading): (&String, &String)| {
                renames.assigned(&normalize_column(heading)).unwrap_or(name.as_str()).to_owned()
            };
            table.header = table.header.iter().zip(&table.headings).map(renamed).collect();
        }
        Ok(ImportFile { renames, ..file })
    }

    /// The columns in their order. Empty for a plain list of email addresses or ids.
    pub fn columns(&self, kind: ListKind) -> Vec<Column> {
        let column = |(heading, example): (String, String)| {
            let name = self.name_of(&heading);
            let field = kind.field_of(&name);
            let is_known = field.is_some() || self.renames.assigned(&normalize_column(&heading)).is_some();
            Column { heading, field, is_known, example }
        };
        self.headings().into_iter().map(column).collect()
    }

    /// The name under which records have the column with this heading.
    fn name_of(&self, heading: &str) -> String {
        if let Layout::Table(table) = &self.layout
            && let Some((name, _)) = table.header.iter().zip(&table.headings).find(|(_, other)| *other == heading)
        {
            return name.clone();
        }
        let normalized = normalize_column(heading);
        self.renames.assigned(&normalized).unwrap_or(&normalized).to_owned()
    }

    /// Each heading with an example.
    fn headings(&self) -> Vec<(String, String)> {
        let example =
            |value: &str| livedrop_proto::input::single_line(&value.chars().take(EXAMPLE_MAX).collect::<String>());
        let mut records = self.raw_records().take(SAMPLED_ENTRIES).filter_map(|entry| entry.result.ok());
        let mut found: Vec<(String, String)> = Vec::new();
        match &self.layout {
            Layout::Table(table) => {
                let mut headings = table.headings.clone();
                // No heading is known. They can only be assigned if they are shown.
                if headings.is_empty() {
                    let is_value = |text: &str| text.contains('@') || text.starts_with("usr_");
                    let first = records.next().filter(|first| !first.values.iter().any(is_value));
                    headings =
                        first.iter().flat_map(|first| &first.values).map(|it| shortened(it).to_owned()).collect();
                }
                found.extend(headings.into_iter().take(COLUMNS_MAX).map(|heading| (heading, String::new())));
                for record in records {
                    for ((_, known), value) in found.iter_mut().zip(&record.values) {
                        if let Some(value) = cell(value).filter(|_| known.is_empty()) {
                            *known = example(value);
                        }
                    }
                }
            }
            Layout::Json(_) => {
                for object in records.filter_map(|record| record.json) {
                    for (name, value) in object.as_object().into_iter().flatten() {
                        let name = shortened(name);
                        if found.len() < COLUMNS_MAX && found.iter().all(|(heading, _)| heading != name) {
                            let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
                            found.push((name.to_owned(), example(&value)));
                        }
                    }
                }
            }
        }
        found.retain(|(heading, example)| !heading.trim().is_empty() || !example.is_empty());
        found
    }
}

fn assigned_name(kind: ListKind, field: &str) -> Result<String, InputError> {
    match kind.fields().iter().find(|(name, _)| normalize_column(name) == normalize_column(field)) {
        Some((_, names)) => Ok(format!("{ASSIGNED}{}", names[0])),
        None => {
            let fields = kind.field_names().collect::<Vec<_>>().join(", ");
            Err(invalid!(
                "input-column-field",
                "`{field}` is not a field; there are {fields} and ignore",
                field,
                fields
            ))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str, kind: ListKind, assigned: &[(&str, &str)]) -> Result<ImportFile, String> {
        let assignments: Vec<_> = assigned.iter().map(|(heading, field)| Assignment::new(heading, field)).collect();
        ImportFile::read_list(text.into(), ReadOptions::UPLOAD, kind, &assignments).map_err(|why| why.to_string())
    }

    fn mapping(file: &ImportFile, kind: ListKind) -> Vec<String> {
        let describe = |column: Column| format!("{}={}", column.heading, column.field.unwrap_or("ignore"));
        file.columns(kind).into_iter().map(describe).collect()
    }

    #[test]
    fn unknown_headings_are_listed_and_can_be_assigned() {
        let (text, kind) = ("Nazwa;Cena;Waga\nKubek;24,50;300\n", ListKind::Products);
        let file = read(text, kind, &[]).expect("it is a table");
        assert_eq!(mapping(&file, kind), ["Nazwa=ignore", "Cena=ignore", "Waga=ignore"]);
        assert_eq!(file.columns(kind)[1].example, "24,50");
        let file = read(text, kind, &[("nazwa", "name"), ("Cena", "price")]).expect("they exist");
        assert_eq!(mapping(&file, kind), ["Nazwa=name", "Cena=price", "Waga=ignore"]);
        let product = file.catalog(Some("PLN")).remove(0).result.expect("it is complete").product;
        assert_eq!((product.name.as_str(), product.price.amount), ("Kubek", 2_450));
    }

    #[test]
    fn an_assigned_column_goes_first_and_an_ignored_one_is_not_read() {
        let table = "Name,Sale price,Regular price,Tags\nHat,16,22,wool\nCap,,18,cotton\n";
        let json =
            r#"[{"Name":"Hat","Sale price":16,"Regular price":22,"Tags":"wool"},{"Name":"Cap","Regular price":18}]"#;
        for text in [table, json] {
            let file =
                read(text, ListKind::Products, &[("Sale price", "price"), ("Tags", "ignore")]).expect("they exist");
            let products =
                file.catalog(Some("EUR")).into_iter().map(|entry| entry.result.expect("it is complete").product);
            let read: Vec<_> = products.map(|product| (product.price.amount, product.tags.len())).collect();
            assert_eq!(read, [(1_600, 0), (1_800, 0)], "{text}");
        }
    }

    #[test]
    fn an_assignment_needs_its_column_and_its_field() {
        let error = |heading, field| read("Email\na@b.example\n", ListKind::People, &[(heading, field)]).err();
        assert_eq!(error("Post", "email").as_deref(), Some("it has no column `Post`"));
        assert!(error("Email", "price").is_some_and(|why| why.contains("there are email, consent")));
    }

    #[test]
    fn a_plain_list_has_no_columns() {
        let file = read("ada@example.com\nben@example.com\n", ListKind::People, &[]).expect("it is a list");
        assert_eq!(file.columns(ListKind::People), []);
    }
}
