//! One value of each type of the `cdn` module.

use livedrop_domain::notifying::cdn::{AdvanceCursor, Command, Cursor, Rejection, Reply};
use livedrop_domain::{self as domain};

pub fn commands() -> Vec<domain::Command> {
    vec![Command::AdvanceCursor(advance_cursor()).into()]
}

pub fn replies() -> Vec<domain::Reply> {
    vec![Reply::CursorAdvanced { cursor: 6 }.into()]
}

pub fn rejections() -> Vec<domain::Rejection> {
    vec![Rejection::OtherCursor { cursor: 6 }.into(), Rejection::BadField.into()]
}

pub fn advance_cursor() -> AdvanceCursor {
    AdvanceCursor { from: 0, through: 6 }
}

pub fn cursor() -> Cursor {
    Cursor { through: 6 }
}
