//! HTML that is rendered once for a class of visitors, with slots for what is personal.
//!
//! The usual templates render it, for a stand-in whose name, tokens and so on are marks. The HTML is then cut at the
//! marks. They are random, new for each stencil and never sent, so no text that somebody has written can be one.

use super::page_writer::{PageWriter, Piece};
use crate::serving::page_cache::Cacheable;
use crate::serving::request_context::random_token;

/// What differs between the visitors of one class, or between two requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Slot {
    AccountId,
    Name,
    Initial,
    Email,
    /// The path and query of the request.
    Address,
    CsrfToken,
    /// A new idempotency key, another one in each slot.
    NewKey,
    NowMs,
    Node,
    LogIndex,
    /// The content of the `refresh` for a browser without JavaScript.
    Reload,
    Statement,
    Reminder,
    Panel,
    Grid,
    /// The idempotency key of a purchase that came too late.
    LateKey,
    RunningCart,
}

impl Slot {
    const ALL: &[Slot] = &[
        Slot::AccountId,
        Slot::Name,
        Slot::Initial,
        Slot::Email,
        Slot::Address,
        Slot::CsrfToken,
        Slot::NewKey,
        Slot::NowMs,
        Slot::Node,
        Slot::LogIndex,
        Slot::Reload,
        Slot::Statement,
        Slot::Reminder,
        Slot::Panel,
        Slot::Grid,
        Slot::LateKey,
        Slot::RunningCart,
    ];

    fn starts_section(self) -> bool {
        matches!(self, Slot::Statement | Slot::Reminder | Slot::Panel)
    }

    fn letter(self) -> char {
        char::from(b'a' + self as u8)
    }
}

/// The marks of one stencil. They have only letters and digits, so no escaping changes them.
#[derive(Clone)]
pub struct Marks {
    prefix: String,
}

impl Marks {
    pub fn random() -> Self {
        Marks { prefix: random_token() }
    }

    pub fn of(&self, slot: Slot) -> String {
        format!("{}{}", self.prefix, slot.letter())
    }
}

pub struct Stencil {
    start: Piece,
    rest: Vec<Part>,
    /// The sources of its inline styles, which the policy of each response must have.
    pub style_sources: String,
}

struct Part {
    slot: Slot,
    after: Piece,
}

impl Stencil {
    pub fn cut(html: &str, marks: &Marks) -> Self {
        let mut pieces = html.split(marks.prefix.as_str());
        let start = Piece::new(pieces.next().unwrap_or_default().to_owned());
        let part = |piece: &str| {
            let slot = Slot::ALL.iter().copied().find(|slot| piece.starts_with(slot.letter()));
            let slot = slot.expect("a mark ends with the letter of its slot");
            Part { slot, after: Piece::new(piece[1..].to_owned()) }
        };
        Stencil { start, rest: pieces.map(part).collect(), style_sources: String::new() }
    }

    /// `fill` writes the value of a slot.
    pub fn write(&self, writer: &mut PageWriter, fill: &dyn Fn(Slot, &mut PageWriter)) {
        writer.write_shared(&self.start);
        for part in &self.rest {
            fill(part.slot, writer);
            writer.write_shared(&part.after);
        }
    }

    /// Writes what follows the mark of `section`, up to the next section. So one stencil, which takes one lookup, can fill
    /// several slots of a page.
    pub fn write_section(&self, section: Slot, writer: &mut PageWriter, fill: &dyn Fn(Slot, &mut PageWriter)) {
        let mut parts = self.rest.iter().skip_while(|part| part.slot != section);
        let Some(first) = parts.next() else { return };
        writer.write_shared(&first.after);
        for part in parts.take_while(|part| !part.slot.starts_section()) {
            fill(part.slot, writer);
            writer.write_shared(&part.after);
        }
    }
}

impl Cacheable for Stencil {
    fn bytes(&self) -> usize {
        let html = self.start.html().len() + self.rest.iter().map(|part| part.after.html().len()).sum::<usize>();
        // The compressed copy is never larger.
        2 * html + self.style_sources.len() + self.rest.capacity() * size_of::<Part>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_its_own_marks_are_slots_and_values_are_not_searched_for_marks() {
        let marks = Marks::random();
        let foreign = Marks::random().of(Slot::CsrfToken);
        let stencil = Stencil::cut(&format!("{}{}é{foreign}", marks.of(Slot::Name), marks.of(Slot::Email)), &marks);
        let mut writer = PageWriter::new(false);
        let value = marks.of(Slot::CsrfToken);
        stencil.write(&mut writer, &|slot, writer| writer.write_text(&format!("<{slot:?} {value}")));
        let html = String::from_utf8(writer.into_bytes()).expect("it is text");
        assert_eq!(html, format!("&#60;Name {value}&#60;Email {value}é{foreign}"));
    }
}
