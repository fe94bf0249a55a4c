//! Texts by their ids.

use std::borrow::Cow;
use std::fmt::{self, Write};

use fluent_bundle::{FluentArgs, FluentValue};
use jiff::ZonedDateTime;
use jiff::civil::Date;

use crate::catalogue::Catalogue;
use crate::{Language, TimeStyle, format, time};

/// A text without variables, in the current language. They are made once, so that fields and tables stay `&'static str`.
///
/// Texts that a language lacks are shown in English. An unknown id is logged and shown as it is, so that the page still
/// works.
pub fn t(id: &'static str) -> &'static str {
    let find = |language| Catalogue::of(language).fixed(id);
    find(Language::current()).or_else(|| find(Language::English)).unwrap_or_else(|| {
        tracing::error!(id, "there is no such text without variables");
        id
    })
}

/// A text with variables. It is made when it is shown.
pub fn text(id: &'static str) -> Text {
    Text(Kind::Made { id, values: Vec::new() })
}

/// A text that is shown later, perhaps in another language. As `Display` it is in the current one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Text(Kind);

#[derive(Debug, Clone, PartialEq, Eq)]
enum Kind {
    /// The same in all languages.
    Plain(Cow<'static, str>),
    Made {
        id: &'static str,
        values: Vec<(&'static str, Value)>,
    },
}

/// What takes the place of a variable.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Value {
    Text(String),
    /// Written with the separators of the language, and decides the plural.
    Count(u64),
    /// Written when the text is, so that a problem has its dates in the language of the request.
    Time(ZonedDateTime, TimeStyle),
    /// A day in the reason why an input is invalid.
    Day(Date),
    /// Markup of ours, which [`Text::html`] does not escape.
    Html(String),
    /// Another text, made when this one is.
    Part(Text),
}

impl Text {
    /// Gives a variable its value. A plain text has none.
    pub fn with(mut self, name: &'static str, value: impl Into<Value>) -> Text {
        if let Kind::Made { values, .. } = &mut self.0 {
            values.push((name, value.into()));
        }
        self
    }

    pub fn in_language(&self, language: Language) -> String {
        language.within(|| self.to_string())
    }

    /// The text as HTML. It may have markup, and its values are escaped; so is a plain text.
    pub fn html(&self) -> String {
        let mut html = String::new();
        let written = match &self.0 {
            Kind::Plain(text) => html.write_str(&escape(text)),
            Kind::Made { id, values } => write_text(&mut html, id, values, |value| match value {
                Value::Text(text) => escape(text).into(),
                Value::Part(text) => text.html().into(),
                value => as_it_is(value),
            }),
        };
        written.expect("writing to a string cannot fail");
        html
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Kind::Plain(text) => f.write_str(text),
            Kind::Made { id, values } => write_text(f, id, values, as_it_is),
        }
    }
}

fn write_text<'a>(
    out: &mut impl Write,
    id: &str,
    values: &'a [(&'static str, Value)],
    shown: impl Fn(&'a Value) -> FluentValue<'a>,
) -> fmt::Result {
    let values: FluentArgs = values.iter().map(|(name, value)| (*name, shown(value))).collect();
    let mut write = |language| Catalogue::of(language).write(out, id, &values);
    if let Some(written) = write(Language::current()).or_else(|| write(Language::English)) {
        return written;
    }
    tracing::error!(id, "there is no such text");
    out.write_str(id)
}

fn as_it_is(value: &Value) -> FluentValue<'_> {
    match value {
        Value::Text(text) | Value::Html(text) => text.into(),
        Value::Count(count) => count.into(),
        Value::Time(at, style) => time(at, *style).into(),
        Value::Day(day) => format::day(*day).into(),
        Value::Part(text) => text.to_string().into(),
    }
}

/// As templates do it.
fn escape(text: &str) -> Cow<'_, str> {
    if !text.contains(['&', '<', '>', '"', '\'']) {
        return text.into();
    }
    let escaped = text.chars().fold(String::with_capacity(text.len() + 16), |mut all, letter| {
        match letter {
            '&' => all.push_str("&#38;"),
            '<' => all.push_str("&#60;"),
            '>' => all.push_str("&#62;"),
            '"' => all.push_str("&#34;"),
            '\'' => all.push_str("&#39;"),
            letter => all.push(letter),
        }
        all
    });
    escaped.into()
}

impl From<&'static str> for Text {
    fn from(text: &'static str) -> Self {
        Text(Kind::Plain(text.into()))
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        Text(Kind::Plain(text.into()))
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Value::Text(text.to_owned())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Value::Text(text)
    }
}

impl From<Text> for Value {
    fn from(text: Text) -> Self {
        Value::Part(text)
    }
}

impl From<Date> for Value {
    fn from(day: Date) -> Self {
        Value::Day(day)
    }
}

impl From<u64> for Value {
    fn from(count: u64) -> Self {
        Value::Count(count)
    }
}

impl From<u32> for Value {
    fn from(count: u32) -> Self {
        Value::Count(count.into())
    }
}

impl From<usize> for Value {
    fn from(count: usize) -> Self {
        Value::Count(count as u64)
    }
}

/// Templates borrow what they pass, and what they match or repeat is borrowed already.
impl<T: Clone + Into<Value>> From<&T> for Value {
    fn from(value: &T) -> Self {
        value.clone().into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fixed_texts_are_those_of_the_task() {
        let months = Language::ALL.map(|language| language.within(|| t("month-3")));
        assert_eq!(months, ["March", "März", "mars", "marzo"]);
        assert_eq!(t("month-13"), "month-13");
    }

    #[test]
    fn counts_decide_the_plural_and_have_separators() {
        let days = |count: u64| Language::ALL.map(|language| text("days").with("count", count).in_language(language));
        assert_eq!(days(0), ["0 days", "0 Tage", "0 jour", "0 días"]);
        assert_eq!(days(1), ["1 day", "1 Tag", "1 jour", "1 día"]);
        assert_eq!(days(12_345), ["12,345 days", "12.345 Tage", "12\u{202f}345 jours", "12.345 días"]);
    }

    #[test]
    fn places_are_written_as_people_say_them() {
        let place =
            |place: u64| Language::ALL.map(|language| text("ordinal").with("number", place).in_language(language));
        assert_eq!(place(1), ["1st", "1.", "1er", "1.º"]);
        assert_eq!(
            [2, 3, 11, 61, 1_013].map(|number| place(number)[0].clone()),
            ["2nd", "3rd", "11th", "61st", "1,013th"]
        );
    }

    #[test]
    fn values_are_escaped_in_markup_unless_they_are_markup() {
        let today = |time: Value| text("today-at").with("time", time);
        let typed = today("<b>\"'&".into());
        assert_eq!(
            (typed.html(), typed.to_string()),
            ("today, &#60;b&#62;&#34;&#39;&#38;".into(), "today, <b>\"'&".into())
        );
        assert_eq!(today(Value::Html("<time>18:00</time>".into())).html(), "today, <time>18:00</time>");
        assert_eq!((Text::from("1 < 2").html(), Text::from("1 < 2").to_string()), ("1 &#60; 2".into(), "1 < 2".into()));
    }

    #[test]
    fn times_are_written_with_the_text() {
        let at: ZonedDateTime = "2027-03-05T18:00[UTC]".parse().expect("a time");
        let today = text("today-at").with("time", Value::Time(at, TimeStyle::Day));
        assert_eq!([today.to_string(), today.in_language(Language::Spanish)], ["today, 5 March", "hoy, 5 de marzo"]);
    }

    #[test]
    fn a_text_in_a_text_has_its_language_and_is_escaped_once() {
        let today = |time: Text| text("today-at").with("time", time);
        let days = today(text("days").with("count", 2_u32));
        assert_eq!([days.to_string(), days.in_language(Language::German)], ["today, 2 days", "heute, 2 Tage"]);
        let nested = today(today("1 < 2".into()));
        assert_eq!(
            (nested.html(), nested.to_string()),
            ("today, today, 1 &#60; 2".into(), "today, today, 1 < 2".into())
        );
    }

    #[test]
    fn a_page_does_not_fail_for_a_word() {
        assert_eq!(text("no-such-text").with("count", 1_u32).to_string(), "no-such-text");
        assert_eq!(text("today-at").to_string(), "today, {$time}");
        assert_eq!(Text::from("Sold out.".to_owned()).with("count", 1_usize), "Sold out.".into());
    }

    #[test]
    fn values_are_made_from_all_that_templates_have() {
        let (name, names, count) = ("Ada", ["Ada".to_owned()], 2_u64);
        let borrowed: Vec<&String> = names.iter().collect();
        let texts: [Value; 5] =
            [name.into(), (&name).into(), (&&name).into(), (&names[0]).into(), (&borrowed[0]).into()];
        assert!(texts.iter().all(|value| *value == Value::Text("Ada".into())), "{texts:?}");
        let counts: [Value; 4] = [count.into(), (&count).into(), (&&count).into(), (&2_usize).into()];
        assert_eq!(counts, [const { Value::Count(2) }; 4]);
    }
}
