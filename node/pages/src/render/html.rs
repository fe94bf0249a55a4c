//! What templates write without `|safe`, since it escapes everything that it did not write itself.

use std::fmt::{self, Display};

use askama::filters::HtmlSafe;
use livedrop_translations::{Text, Value};

/// A text for a template, in the current language: `t("id")`, or `t("id").with("name", value)` if it has variables.
///
/// `layout.html` binds this function to `t` for the pages that extend it. Other templates begin with the same line.
pub fn t(id: &'static str) -> HtmlText {
    HtmlText::Fixed(id)
}

/// A text of `node/translations` as HTML: its markup is kept, and the values of its variables are escaped.
///
/// It is safe in an element and, if it has no markup, in an attribute in double quotes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HtmlText {
    /// The id of a text without variables, which is written without formatting or allocation.
    Fixed(&'static str),
    WithValues(Text),
}

impl HtmlText {
    /// Gives a variable its value.
    pub fn with(self, name: &'static str, value: impl Into<Value>) -> HtmlText {
        HtmlText::WithValues(self.into_text().with(name, value))
    }

    fn into_text(self) -> Text {
        match self {
            HtmlText::Fixed(id) => livedrop_translations::text(id),
            HtmlText::WithValues(text) => text,
        }
    }
}

impl Display for HtmlText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            HtmlText::Fixed(id) => write_escaping_quotes(f, livedrop_translations::t(id)),
            HtmlText::WithValues(text) => write_escaping_quotes(f, &text.html()),
        }
    }
}

impl HtmlSafe for HtmlText {}

/// A text can be the value of a variable in another text.
impl From<HtmlText> for Value {
    fn from(text: HtmlText) -> Self {
        Value::Part(text.into_text())
    }
}

/// Escapes the double quotes outside of tags, so that a translation with quotes does not end the attribute it is in.
fn write_escaping_quotes(out: &mut impl fmt::Write, html: &str) -> fmt::Result {
    if !html.contains('"') {
        return out.write_str(html);
    }
    let mut is_in_tag = false;
    for character in html.chars() {
        match character {
            '<' => is_in_tag = true,
            '>' => is_in_tag = false,
            _ => {}
        }
        if character == '"' && !is_in_tag {
            out.write_str("&#34;")?;
        } else {
            out.write_char(character)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use askama::Template;
    use livedrop_translations::Language;

    use super::*;

    #[derive(Template)]
    #[template(ext = "html", source = r#"{{ crate::render::html::t("account-invited").with("creator", name) }}"#)]
    struct Invitation<'a> {
        name: &'a str,
    }

    #[test]
    fn a_template_keeps_the_markup_of_a_text_and_escapes_its_values() {
        let html = Invitation { name: "<b>\"Ada\" & 'Ben'" }.render().expect("it can be rendered");
        assert_eq!(html, "Follow <bdi>&#60;b&#62;&#34;Ada&#34; &#38; &#39;Ben&#39;</bdi>?");
    }

    #[test]
    fn a_text_without_variables_keeps_its_markup_and_has_the_current_language() {
        assert!(t("account-close-data").to_string().contains("<a href=\"/settings/data\">download your data</a>"));
        assert_eq!(Language::German.within(|| t("month-3").to_string()), "März");
    }

    #[test]
    fn a_text_in_a_text_is_escaped_once() {
        let nested = t("today-at").with("time", t("creator-more").with("creator", "A & B"));
        assert_eq!(nested.to_string(), "today, More by <bdi>A &#38; B</bdi>");
    }

    #[test]
    fn quotes_are_escaped_outside_of_tags() {
        let mut html = String::new();
        write_escaping_quotes(&mut html, r#"Press "<a href="/">Buy</a>"."#).expect("a string can be written");
        assert_eq!(html, r#"Press &#34;<a href="/">Buy</a>&#34;."#);
    }
}
