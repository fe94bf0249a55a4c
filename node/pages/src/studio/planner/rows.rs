//! Lists of rows in a form: shipping rates and pickup slots.

use std::collections::BTreeMap;

use askama::Template;
use askama::filters::HtmlSafe;

use crate::studio::field_errors::FieldErrors;

/// The cells of a row, as they were typed.
pub type Row<const N: usize = 3> = [String; N];

fn blank<const N: usize>() -> Row<N> {
    std::array::from_fn(|_| String::new())
}

pub struct Column {
    /// A cell's field has this name, followed by the row's index.
    pub name: &'static str,
    /// The id of its label.
    pub label: &'static str,
    pub attribute: (&'static str, &'static str),
}

impl Column {
    fn is_checkbox(&self) -> bool {
        self.attribute == ("type", "checkbox")
    }

    fn is_shown(&self) -> bool {
        self.attribute != ("type", "hidden")
    }
}

pub struct Layout<const N: usize = 3> {
    pub id: &'static str,
    pub columns: [Column; N],
    /// The order in which the columns are shown.
    pub order: [usize; N],
    /// The id of the label of the button that adds a row.
    pub add_label: &'static str,
    pub rows_max: usize,
}

#[derive(Clone)]
pub struct Rows<const N: usize = 3> {
    layout: &'static Layout<N>,
    pub rows: Vec<Row<N>>,
    /// The row and the column of a cell that was just added.
    pub focus: Option<(usize, usize)>,
}

impl<const N: usize> Rows<N> {
    pub fn new(layout: &'static Layout<N>, rows: Vec<Row<N>>) -> Self {
        Rows { layout, rows, focus: None }
    }

    /// The name of a cell's field.
    pub fn field(&self, row: usize, column: usize) -> String {
        format!("{}{row}", self.layout.columns[column].name)
    }

    /// The rows that are not blank, with their indices and trimmed cells.
    pub fn filled(&self) -> impl Iterator<Item = (usize, [&str; N])> {
        let trimmed = self.rows.iter().map(|row| row.each_ref().map(|cell| cell.trim())).enumerate();
        let columns = &self.layout.columns;
        trimmed.filter(move |(_, cells)| {
            cells.iter().zip(columns).any(|(cell, column)| column.is_shown() && !cell.is_empty())
        })
    }

    /// Replaces the rows with the submitted ones, if the form had this list or any cell of it.
    pub fn receive(&mut self, fields: &[(String, String)]) {
        let mut rows = BTreeMap::<usize, Row<N>>::new();
        for (name, value) in fields {
            for (column, Column { name: prefix, .. }) in self.layout.columns.iter().enumerate() {
                if let Some(index) = name.strip_prefix(prefix).and_then(|index| index.parse().ok()) {
                    rows.entry(index).or_insert_with(blank)[column] = value.replace(['\t', '\r', '\n'], " ");
                }
            }
        }
        // A hidden field tells a list without rows from a form without the list.
        let marker = format!("other_{}", self.layout.id);
        if !rows.is_empty() || fields.iter().any(|(name, _)| *name == marker) {
            self.rows = rows.into_values().collect();
        }
    }

    /// Carries out the button with this value, if it belongs to this list.
    pub fn press(&mut self, intent: &str) {
        if intent.strip_prefix(self.layout.id) == Some("-add") && self.rows.len() < self.layout.rows_max {
            self.focus = Some((self.rows.len(), 0));
            self.rows.push(blank());
        }
    }

    /// Whether any row has a value in this column.
    pub fn uses(&self, column: usize) -> bool {
        self.rows.iter().any(|row| !row[column].trim().is_empty())
    }

    pub fn view(&self, errors: &FieldErrors) -> RowsView {
        self.view_of_columns(errors, |_| true)
    }

    pub fn view_of_columns(&self, errors: &FieldErrors, has_column: impl Fn(usize) -> bool) -> RowsView {
        let columns: Vec<usize> = self.layout.order.into_iter().filter(|column| has_column(*column)).collect();
        let layout = self.layout;
        let only = [blank()];
        let rows = if self.rows.is_empty() { &only[..] } else { &self.rows };
        let error_of = |row, column| errors.of(&self.field(row, column));
        let row_view = |row: usize| {
            let cell = |column: usize| CellView {
                column: &layout.columns[column],
                value: rows[row][column].clone(),
                is_invalid: error_of(row, column).is_some(),
                has_focus: self.focus == Some((row, column)),
            };
            let reasons: Vec<&str> = (0..N).filter_map(|column| error_of(row, column)).collect();
            RowView {
                index: row,
                cells: columns.iter().copied().map(cell).collect(),
                error: reasons.join(" "),
                note: String::new(),
            }
        };
        RowsView {
            id: layout.id,
            add_label: layout.add_label,
            rows_max: layout.rows_max,
            rows: (0..rows.len()).map(row_view).collect(),
            error: errors.of(layout.id).map(str::to_owned),
        }
    }
}

#[derive(Template)]
#[template(path = "studio/planner/rows.html")]
pub struct RowsView {
    id: &'static str,
    add_label: &'static str,
    rows_max: usize,
    rows: Vec<RowView>,
    /// An error of the list as a whole.
    error: Option<String>,
}

impl HtmlSafe for RowsView {}

impl RowsView {
    /// Adds a line of text below each row.
    pub fn with_notes(mut self, notes: Vec<String>) -> Self {
        for (row, note) in self.rows.iter_mut().zip(notes) {
            row.note = note;
        }
        self
    }
}

struct RowView {
    index: usize,
    cells: Vec<CellView>,
    error: String,
    note: String,
}

struct CellView {
    column: &'static Column,
    value: String,
    is_invalid: bool,
    has_focus: bool,
}

impl CellView {
    /// A field for a time would drop a value that says more, as the end of a slot of several days does.
    fn attribute(&self) -> (&'static str, &'static str) {
        let says_more = self.column.attribute == ("type", "time") && self.value.contains('+');
        if says_more { ("type", "text") } else { self.column.attribute }
    }
}
