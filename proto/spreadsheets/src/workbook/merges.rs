//! The merged ranges that reach into the row that is being read.

use std::collections::BTreeMap;

use super::view::{MergedRange, Position};

pub(super) struct Merges<'a> {
    /// Those that begin in later rows.
    coming: &'a [MergedRange],
    /// By their first columns, each with the text of its first cell.
    open: BTreeMap<u32, (MergedRange, String)>,
}

impl<'a> Merges<'a> {
    pub fn new(ranges: &'a [MergedRange]) -> Self {
        Merges { coming: ranges, open: BTreeMap::new() }
    }

    /// Moves on to a row, and returns the number of its ranges.
    pub fn begin_row(&mut self, row: u32) -> usize {
        let (begun, coming) = self.coming.split_at(self.coming.partition_point(|range| range.first.0 <= row));
        self.coming = coming;
        self.open.extend(begun.iter().map(|range| (range.first.1, (*range, String::new()))));
        self.open.retain(|_, (range, _)| range.last.0 >= row);
        self.open.len()
    }

    /// The first cell of the range that a column of this row is in.
    pub fn first_cell(&self, column: u32) -> Option<Position> {
        let (_, (range, _)) = self.open.range(..=column).next_back()?;
        if column <= range.last.1 { Some(range.first) } else { None }
    }

    /// Keeps the text of a range that begins in this column for its other rows.
    pub fn remember(&mut self, column: u32, text: &str) {
        if let Some((_, remembered)) = self.open.get_mut(&column) {
            text.clone_into(remembered);
        }
    }

    /// The first column and the text of each range that has begun above this row.
    pub fn continued(&self, row: u32) -> impl Iterator<Item = (u32, &str)> {
        let continued = self.open.values().filter(move |(range, text)| range.first.0 < row && !text.is_empty());
        continued.map(|(range, text)| (range.first.1, text.as_str()))
    }
}
