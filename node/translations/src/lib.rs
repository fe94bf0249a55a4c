//! What the shop says to people, in four languages.
//!
//! ```text
//!  texts/de/shop.ftl ──► catalogue ──► t("drop-sold-out")                       ──► &'static str
//!  one folder for each    made once    text("drop-left").with("count", left)    ──► made when it is shown
//!  language
//! ```
//!
//! The files are in [Fluent](https://projectfluent.org/fluent/guide/), so that each language has its own plurals and its
//! own order of words. They are part of the program. The language belongs to the task that asks: it is set once for each
//! request, and no function needs to be given it.
//!
//! What is common to all files, checked by `tests/complete.rs`:
//!
//! - An id is the area, the place and what it is: `drop-buy-for`. It exists once, in the same file of each language.
//! - Texts are whole sentences. They may have markup if they are shown by [`Text::html`], or by `t(…)` in the template of a
//!   page, outside of attributes. There they are HTML, so a literal `<` is written as `&lt;`.
//! - Plurals, and all that depends on a value, are written in several lines:
//!
//!   ```text
//!   creator-followers =
//!       { $count ->
//!           [one] { $count } follower
//!          *[other] { $count } followers
//!       }
//!   ```
//! - A text that is the same in English has the comment `# As in English` in the line above.
//! - French has no-break spaces (U+00A0) before `: ; ! ?` and within `« »`.

mod catalogue;
mod format;
mod language;
mod message;

pub use format::{TimeStyle, decimal, money, month, number, period, time, weekday};
pub use language::Language;
pub use message::{Text, Value, t, text};
