//! Finds forms and links in the shop's pages. It uses regular expressions because a parser would take minutes for the pages
//! of a crowd in an unoptimised build.

use std::sync::LazyLock;

use anyhow::Result;
use regex::Regex;

static FORM: LazyLock<Regex> = LazyLock::new(|| pattern("(?s)<form .*?</form>"));
static INPUT: LazyLock<Regex> = LazyLock::new(|| pattern(r"<input\s[^>]*>"));
static BUTTON: LazyLock<Regex> = LazyLock::new(|| pattern(r"<button\s[^>]*>"));
static LIVE: LazyLock<Regex> = LazyLock::new(|| pattern(r#" hx-sse:connect="[^"]*""#));

/// Compiles a regular expression that is part of the program.
pub fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("the pattern is valid")
}

/// A form with the values of its inputs.
#[derive(Debug, Clone)]
pub struct Form {
    pub action: String,
    fields: Vec<(String, String)>,
}

impl Form {
    /// The first form that is sent to `action`, by its own attribute or by a button's.
    pub fn find(html: &str, action: &str) -> Option<Form> {
        let wanted = format!("action=\"{action}\"");
        let button = BUTTON.find_iter(html).find(|button| button.as_str().contains(&wanted));
        let owner = button.and_then(|button| attribute(button.as_str(), "form"));
        let is_meant = |form: &&str| form.contains(&wanted) || owner.is_some() && attribute(form, "id") == owner;
        let form = FORM.find_iter(html).map(|form| form.as_str()).find(is_meant)?;
        let fields = INPUT.find_iter(form).filter_map(|input| {
            let input = input.as_str();
            let is_choice = matches!(attribute(input, "type").as_deref(), Some("radio" | "checkbox"));
            let field = (attribute(input, "name")?, attribute(input, "value").unwrap_or_default());
            (!is_choice || input.contains(" checked")).then_some(field)
        });
        Some(Form { action: action.to_owned(), fields: fields.collect() })
    }

    /// Fills in the input with this name, if the form has one and it is empty.
    pub fn fill(mut self, name: &str, text: &str) -> Self {
        if let Some((_, value)) = self.fields.iter_mut().find(|(other, value)| other == name && value.is_empty()) {
            text.clone_into(value);
        }
        self
    }

    /// Adds the name and value of the button that is pressed.
    pub fn with(mut self, name: &str, value: &str) -> Self {
        self.fields.push((name.to_owned(), value.to_owned()));
        self
    }

    /// The names of its fields, in order.
    pub fn names(&self) -> Vec<&str> {
        self.fields.iter().map(|(name, _)| name.as_str()).collect()
    }

    /// The body of its request.
    pub fn encode(&self) -> Result<String> {
        Ok(serde_urlencoded::to_string(&self.fields)?)
    }
}

/// The path of the page's live stream.
pub fn live_path(html: &str) -> Option<String> {
    attribute(LIVE.find(html)?.as_str(), "hx-sse:connect")
}

/// The target of the first link whose URL begins with `prefix`.
pub fn link(html: &str, prefix: &str) -> Option<String> {
    attribute(&html[html.find(&format!(" href=\"{prefix}"))?..], "href")
}

fn attribute(tag: &str, name: &str) -> Option<String> {
    let start = format!("{name}=\"");
    let (at, _) = tag.match_indices(start.as_str()).find(|(at, _)| tag[..*at].ends_with([' ', '\n']))?;
    let rest = &tag[at + start.len()..];
    Some(rest.split_once('"')?.0.replace("&#38;", "&").replace("&amp;", "&"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_form_sends_what_a_browser_would_send() {
        let html = r#"<form action="/search"><input name="q"></form>
            <form method="post" action="/address"><input type="hidden" name="key" value="a&amp;b">
            <input type="email" name="email" value=""><input type="radio" name="card" value="bad">
            <input type="radio" name="card" value="good" checked><button formaction="/pay">Pay</button></form>"#;
        let form = Form::find(html, "/pay").unwrap().fill("key", "other").fill("email", "a@b").fill("absent", "1");
        assert_eq!(form.encode().unwrap(), "key=a%26b&email=a%40b&card=good");
        assert!(Form::find(html, "/cancel").is_none());
        let html = r#"<form id="buy"><input name="sku" value="M"></form><button form="buy" formaction="/enter">"#;
        assert_eq!(Form::find(html, "/enter").unwrap().with("a", "b").encode().unwrap(), "sku=M&a=b");
    }
}
