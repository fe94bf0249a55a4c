//! Lengths of time in a seller's words.

use livedrop_translations::{Text, text};

/// In the largest unit that divides it: `2 hours`, `90 minutes`.
pub fn duration(seconds: u64) -> Text {
    let (id, unit) = match seconds {
        _ if seconds.is_multiple_of(3_600) => ("studio-hours", 3_600),
        _ if seconds.is_multiple_of(60) => ("studio-minutes", 60),
        _ => ("studio-seconds", 1),
    };
    text(id).with("count", seconds / unit)
}
