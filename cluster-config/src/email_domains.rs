//! Lists of email domains.

use crate::layers::RawValue;
use crate::value::ValueKind;

/// A list of domains, in lower case; in an environment variable separated by commas.
pub(crate) struct EmailDomains;

impl ValueKind for EmailDomains {
    type Value = Vec<String>;

    fn parse(&self, written: &RawValue) -> Result<Vec<String>, String> {
        match written {
            RawValue::Toml(toml::Value::Array(entries)) => {
                let entry = |entry: &toml::Value| match entry.as_str() {
                    Some(text) => domain(text),
                    None => Err(format!("{entry} is not a string in quotation marks")),
                };
                entries.iter().map(entry).collect()
            }
            RawValue::Toml(other) => Err(format!("{other} is not a list")),
            RawValue::Text(text) => {
                text.split(',').map(str::trim).filter(|part| !part.is_empty()).map(domain).collect()
            }
        }
    }

    fn advice(&self) -> String {
        "Write a list such as [\"uni.example\", \"mail.example\"]; in a variable uni.example,mail.example.".to_owned()
    }

    fn format(&self, value: &Vec<String>) -> String {
        let entries: Vec<String> = value.iter().map(|domain| format!("\"{domain}\"")).collect();
        format!("[{}]", entries.join(", "))
    }

    fn describe(&self) -> String {
        "a list of domains".to_owned()
    }
}

fn domain(text: &str) -> Result<String, String> {
    let is_label = |label: &str| !label.is_empty() && label.bytes().all(|c| c.is_ascii_alphanumeric() || c == b'-');
    match text.contains('.') && text.split('.').all(is_label) {
        true => Ok(text.to_ascii_lowercase()),
        false => Err(format!("\"{text}\" is not a domain in ASCII")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn domains_are_lowered_and_anything_else_is_rejected() {
        assert_eq!(domain("Uni.Example").as_deref(), Ok("uni.example"));
        for wrong in ["", "example", "@uni.example", "*.uni.example", "uni..example", "uni.example."] {
            assert!(domain(wrong).is_err(), "{wrong}");
        }
    }
}
