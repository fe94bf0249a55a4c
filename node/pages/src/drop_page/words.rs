//! What the creator says about a drop, with the way to read all of it.

use askama::Template;
use askama::filters::HtmlSafe;

use crate::render::user_text::UserText;
use crate::views::banner::text_width;

/// How many letters fit into a line on a phone.
const LINE_WIDTH: usize = 44;

/// The styles shorten only a text that has "Read more", so nothing is hidden without it.
#[derive(Template)]
#[template(path = "drop/words.html")]
pub struct Words<'a> {
    description: Option<UserText<'a>>,
    is_shortened: bool,
    /// The id of the text that unfolds it.
    more: &'static str,
}

impl HtmlSafe for Words<'_> {}

impl<'a> Words<'a> {
    /// A description of more than about so many `lines` is shortened.
    pub fn new(description: Option<&'a str>, lines: usize) -> Self {
        let written = description.unwrap_or_default().lines();
        let needed: usize = written.map(|line| text_width(line).div_ceil(LINE_WIDTH)).sum();
        // A phone shows nothing of a text that has only one line to spare, so the label must stand alone.
        let more = if lines == 1 { "grid-about" } else { "drop-read-more" };
        Words { more, description: description.map(UserText), is_shortened: needed > lines }
    }
}
