//! What the columns of downloads hold. A name stands for the same kind of value in all of them.

/// Also all names that end in one of these, such as `line_refunds`.
const MONEY: [&str; 14] = [
    "amount",
    "disputes",
    "earnings",
    "fee",
    "gross",
    "net",
    "paid_directly",
    "price",
    "refunds",
    "revenue",
    "sales",
    "shipping",
    "tax",
    "total",
];
const NUMBERS: [&str; 5] = ["line", "orders", "percent", "quantity", "units"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColumnKind {
    /// Also digits that are no quantity, such as postal codes and tracking numbers.
    Text,
    /// A decimal amount with the digits of its currency.
    Money,
    /// A count or a rate.
    Number,
    /// `2026-11-23`
    Date,
    /// RFC 3339, in UTC.
    Time,
}

/// A column as a spreadsheet shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Column {
    pub kind: ColumnKind,
    /// The position in the API's row of the cell to show.
    pub source: usize,
}

/// The columns of a table with this header row.
pub fn columns(names: &[&str]) -> Vec<Column> {
    let total = names.iter().position(|name| *name == "total");

    let mut columns = Vec::new();
    for (position, name) in names.iter().enumerate() {
        // The orders of a drop have `amount` in minor units, which people would misread. `total` is the same amount.
        let source = if *name == "amount" { total.unwrap_or(position) } else { position };
        columns.push(Column { kind: kind_of(name), source });
    }
    columns
}

fn kind_of(name: &str) -> ColumnKind {
    let ends_in = |word: &str| name.strip_suffix(word).is_some_and(|rest| rest.is_empty() || rest.ends_with('_'));

    if MONEY.into_iter().any(ends_in) {
        ColumnKind::Money
    } else if NUMBERS.into_iter().any(ends_in) {
        ColumnKind::Number
    } else if ends_in("date") {
        ColumnKind::Date
    } else if ends_in("at") {
        ColumnKind::Time
    } else {
        ColumnKind::Text
    }
}
