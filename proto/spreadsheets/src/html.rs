//! Converts the HTML descriptions of other shops to plain text.

use html5gum::{DefaultEmitter, Token, Tokenizer};

/// Elements that stand between empty lines.
const PARAGRAPHS: &[&str] =
    &["p", "ul", "ol", "dl", "table", "blockquote", "pre", "hr", "figure", "h1", "h2", "h3", "h4", "h5", "h6"];
/// Elements that have their own lines.
const LINES: &[&str] = &[
    "div",
    "tr",
    "li",
    "dt",
    "dd",
    "caption",
    "figcaption",
    "section",
    "article",
    "header",
    "footer",
    "aside",
    "address",
    "details",
    "summary",
    "center",
    "option",
];
/// Elements whose content browsers do not show as text.
const UNSEEN: &[&str] = &["style", "script", "title", "template", "noscript", "iframe", "svg", "video", "audio"];
const INLINE: &[&str] = &["span", "strong", "b", "em", "i", "u", "a", "font", "sup", "sub", "td", "th"];

/// Whether a text has HTML elements. `<3` and `<size>` are none.
pub fn is_html(text: &str) -> bool {
    let is_known = |name: &str| [PARAGRAPHS, LINES, UNSEEN, INLINE].iter().any(|names| names.contains(&name));
    tokens(text).any(|token| match token {
        Token::StartTag(tag) => matches!(&**tag.name, b"br" | b"img" | b"p" | b"li"),
        Token::EndTag(tag) => is_known(&String::from_utf8_lossy(&tag.name)),
        _ => false,
    })
}

/// The text of HTML, with its paragraphs, lists and table rows. WordPress shows line breaks in HTML as they are, which
/// `keeps_lines` does too.
pub fn to_text(html: &str, keeps_lines: bool) -> String {
    let mut writer = Writer::default();
    let mut unseen: Option<String> = None;
    for token in tokens(html) {
        match token {
            Token::StartTag(tag) if unseen.is_none() => {
                let name = String::from_utf8_lossy(&tag.name).into_owned();
                writer.open(&name);
                unseen = Some(name).filter(|name| UNSEEN.contains(&name.as_str()) && !tag.self_closing);
            }
            Token::EndTag(tag) => {
                let name = String::from_utf8_lossy(&tag.name);
                if unseen.is_none() {
                    writer.close(&name);
                }
                unseen.take_if(|unseen| *unseen == name);
            }
            Token::String(text) if unseen.is_none() => writer.write(&String::from_utf8_lossy(&text), keeps_lines),
            _ => {}
        }
    }
    writer.text
}

/// Decodes entities such as `&quot;` in plain text. Unlike a browser it needs their semicolon, so `cut&copy` stays.
pub fn decode_entities(text: &str) -> String {
    let mut parts = text.split('&');
    let mut decoded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_name = |name: &str| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'#');
        let Some((name, rest)) = part.split_once(';').filter(|(name, _)| is_name(name)) else {
            decoded.extend(["&", part]);
            continue;
        };

        let entity = format!("&{name};");
        for token in tokens(&entity) {
            if let Token::String(letters) = token {
                decoded.push_str(&String::from_utf8_lossy(&letters));
            }
        }
        decoded.push_str(rest);
    }
    decoded
}

fn tokens(html: &str) -> impl Iterator<Item = Token> + '_ {
    let mut emitter = DefaultEmitter::default();
    // So that `<` in a script begins no tag.
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

/// Separators are written only when another letter follows.
#[derive(Default)]
struct Writer {
    text: String,
    line_breaks: usize,
    has_space: bool,
    is_item: bool,
    /// The cells that were begun since the last letter of a row.
    cells: usize,
    /// The depth of tables. Paragraphs within a cell must not break its row.
    tables: usize,
}

impl Writer {
    fn open(&mut self, name: &str) {
        match name {
            "br" if self.tables == 0 => self.line_breaks += 1,
            "td" | "th" => self.cells += 1,
            _ => self.separate(name),
        }
        self.is_item |= name == "li";
        self.tables += usize::from(name == "table");
    }

    fn close(&mut self, name: &str) {
        self.tables = self.tables.saturating_sub(usize::from(name == "table"));
        self.is_item &= name != "li";
        self.separate(name);
    }

    fn separate(&mut self, name: &str) {
        let breaks = if PARAGRAPHS.contains(&name) { 2 } else { usize::from(LINES.contains(&name) || name == "br") };
        if matches!(name, "tr" | "table") {
            self.cells = 0;
        } else if self.tables > 0 || self.is_item {
            self.has_space |= breaks > 0;
            return;
        }
        self.line_breaks = self.line_breaks.max(breaks);
    }

    fn write(&mut self, text: &str, keeps_lines: bool) {
        // Line breaks between two tags only format the source.
        let keeps_lines = keeps_lines && self.tables == 0 && !(self.line_breaks > 0 && text.trim().is_empty());
        let mut typed_breaks = 0;
        for letter in text.chars() {
            if letter == '\n' && keeps_lines {
                typed_breaks += 1;
                self.line_breaks = self.line_breaks.max(typed_breaks);
            } else if letter.is_whitespace() {
                self.has_space = true;
            } else {
                typed_breaks = 0;
                self.write_separators();
                self.text.push(letter);
            }
        }
    }

    fn write_separators(&mut self) {
        let begins_line = self.text.is_empty() || self.line_breaks > 0;
        if !self.text.is_empty() {
            self.text.push_str(&"\n".repeat(self.line_breaks.min(2)));
        }
        // Empty cells keep their place, so that the columns of a size chart stay apart.
        let bars = self.cells.saturating_sub(usize::from(begins_line));
        if bars > 0 || self.has_space && !begins_line {
            self.text.push_str(if begins_line { "" } else { " " });
            self.text.push_str(&"| ".repeat(bars));
        }
        if self.is_item {
            self.text.push_str("- ");
        }
        (self.line_breaks, self.has_space, self.is_item, self.cells) = (0, false, false, 0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn html_becomes_plain_text() {
        let html = "<p>Hand-thrown,\n <b>glazed</b> twice &amp; signed.</p>\n<ul>\n<li>Red</li><li><p>Blue</p></li></ul>\
                    <p>Made&nbsp;slowly&#8230;<br/>By Mira</p>";
        assert_eq!(
            to_text(html, false),
            "Hand-thrown, glazed twice & signed.\n\n- Red\n- Blue\n\nMade slowly…\nBy Mira"
        );
    }

    #[test]
    fn cells_and_blocks_stay_apart_and_styles_are_no_text() {
        let html = "<style>td > b { color: red }</style>Cotton<div>Soft</div><script>if (a<b) {}</script><!-- note -->\
                    <table><tr><th></th><th><p>Chest</p></th></tr>\n<tr><td>S</td><td>48<br>cm</td></tr></table>Enjoy";
        assert_eq!(to_text(html, false), "Cotton\nSoft\n\n| Chest\nS | 48 cm\n\nEnjoy");
    }

    #[test]
    fn wordpress_keeps_its_line_breaks() {
        let html = "By hand.\n\n<b>Wash</b> &amp; dry\nby hand.\n<ul>\n <li>Red</li>\n <li>Blue</li>\n</ul>";
        assert_eq!(to_text(html, true), "By hand.\n\nWash & dry\nby hand.\n\n- Red\n- Blue");
    }

    #[test]
    fn named_letters_and_marks_are_decoded() {
        let html = "<p>It&rsquo;s a caf&eacute; mug &ndash; 300&nbsp;ml &copy; AT&T; R&D, Ada&apos;s &#X26; &#39;ours&#39;</p>";
        assert_eq!(
            to_text(html, false),
            "It\u{2019}s a caf\u{e9} mug \u{2013} 300 ml \u{a9} AT&T; R&D, Ada's & 'ours'"
        );
    }

    #[test]
    fn plain_text_is_no_html() {
        for plain in ["Two lines,\n  as typed", "a < b & c > d", "I </3 you", "Write to <ada@example.com>", ""] {
            assert!(!is_html(plain), "{plain}");
        }
        assert!(is_html("One<br>two") && is_html("<TABLE><TR><TD>S</TD></TR></TABLE>"));
    }
}
