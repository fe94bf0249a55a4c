//! The numbers of rows, receipts and credit notes.

use std::fmt;

use minicbor::{Decode, Encode};

/// Crockford's base 32, as in the references of orders.
const DIGITS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// A running number of one seller. It is unique only as a whole, so show it as text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Number {
    /// From 1, without gaps.
    #[n(0)]
    pub count: u64,
    /// Test money counts apart, so that it leaves no gaps among real sales.
    #[n(1)]
    pub is_test: bool,
    /// The log index of the last restore or recovery, which no other one shares. A backup cannot tell which counts were
    /// given out after it.
    #[n(2)]
    pub series: Option<u64>,
}

/// The number that a buyer sees.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Document {
    #[n(0)]
    pub kind: DocumentKind,
    #[n(1)]
    pub number: Number,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(index_only)]
pub enum DocumentKind {
    #[n(0)]
    Receipt,
    #[n(1)]
    CreditNote,
}

impl Number {
    fn write(&self, f: &mut fmt::Formatter<'_>, prefix: &str) -> fmt::Result {
        if self.is_test {
            f.write_str("TEST-")?;
        }
        write!(f, "{prefix}{}", self.count)?;

        let Some(series) = self.series else { return Ok(()) };
        f.write_str("-")?;
        for place in (0..=series.max(1).ilog(32)).rev() {
            let digit = (series >> (5 * place)) % 32;
            write!(f, "{}", char::from(DIGITS[digit as usize]))?;
        }
        Ok(())
    }
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(f, "")
    }
}

impl fmt::Display for Document {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.kind {
            DocumentKind::Receipt => self.number.write(f, "R-"),
            DocumentKind::CreditNote => self.number.write(f, "C-"),
        }
    }
}

/// The last counts that were given out.
#[derive(Debug, Default, PartialEq, Eq, Encode, Decode)]
pub(super) struct Counters {
    #[n(0)]
    pub rows: u64,
    #[n(1)]
    pub receipts: u64,
    #[n(2)]
    pub credit_notes: u64,
}

impl Counters {
    pub fn next_row(&mut self) -> u64 {
        self.rows += 1;
        self.rows
    }

    pub fn next_document(&mut self, kind: DocumentKind) -> u64 {
        let count = match kind {
            DocumentKind::Receipt => &mut self.receipts,
            DocumentKind::CreditNote => &mut self.credit_notes,
        };
        *count += 1;
        *count
    }
}
