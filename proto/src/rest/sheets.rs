//! Uploaded workbooks.

use bon::Builder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The part of a workbook that was read. Absent for any other body.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Builder)]
#[non_exhaustive]
pub struct SheetRead {
    pub name: String,
    /// The other visible sheets, which were not read.
    pub others: Vec<String>,
    /// The rows that were left out, because a filter or the author hides them.
    pub hidden_rows: u64,
    /// The columns that were left out, because they are hidden.
    pub hidden_columns: u64,
}
