//! Lists as JSON: one object per line, or one document.

use std::ops::Range;
use std::sync::Arc;

use csv::StringRecord;
use livedrop_proto::invalid;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;
use serde_json::value::RawValue;

use super::limits::ensure_small_entry;
use super::table::HEADER_SEARCH_ROWS;
use super::{Entry, EntryLocation, InputError, Record, normalize_column, trim_invisible};

/// The layout of a JSON list. Its entries are parsed one at a time: all of them would take a hundred times the memory
/// of the text.
pub enum JsonList {
    /// One object per line; a malformed line does not affect the others.
    Lines,
    /// The place of a valid array in the text.
    Array(Range<usize>),
    /// The text is a single entry.
    Single,
}

impl JsonList {
    pub fn detect(text: &str) -> Result<Self, InputError> {
        let lines = || text.lines().map(trim_invisible).filter(|line| !line.is_empty());
        let is_object = |line: &&str| line.starts_with('{') && serde_json::from_str::<IgnoredAny>(line).is_ok();
        if lines().filter(is_object).nth(1).is_some() {
            return Ok(JsonList::Lines);
        }
        let whole = trim_invisible(text);
        match serde_json::from_str::<IgnoredAny>(whole) {
            Ok(_) => {}
            Err(_) if lines().any(|line| is_object(&line)) => return Ok(JsonList::Lines),
            Err(error) => return Err(not_json(&error)),
        }
        let has_objects = |value: &&str| value.starts_with('[') && members(value).any(|one| one.starts_with('{'));
        // APIs return lists as `{"items": […]}`, but a single product also has lists of objects.
        let is_product = || members(whole).step_by(2).any(|name| matches!(name, "\"price\"" | "\"variants\""));
        let array = match whole.starts_with('[') {
            true => Some(whole),
            false => members(whole).find(has_objects).filter(|_| !is_product()),
        };
        Ok(match array {
            Some(array) => JsonList::Array(place_in(text, array)),
            None if lines().count() == 1 => JsonList::Lines,
            None => JsonList::Single,
        })
    }

    pub fn records<'a>(&'a self, text: &'a str) -> Box<dyn Iterator<Item = Entry<Record>> + 'a> {
        let entry = move |(json, number): (&str, u64)| Entry {
            location: EntryLocation::Entry(number),
            position: place_in(text, json).end,
            result: record(json),
        };
        match self {
            JsonList::Lines => Box::new(lines(text)),
            JsonList::Array(place) => Box::new(members(&text[place.clone()]).zip(1..).map(entry)),
            JsonList::Single => Box::new(std::iter::once(entry((trim_invisible(text), 1)))),
        }
    }
}

/// Where a slice of a text is.
fn place_in(text: &str, slice: &str) -> Range<usize> {
    let start = slice.as_ptr().addr() - text.as_ptr().addr();
    start..start + slice.len()
}

/// The JSON value that a text begins with.
fn first_value(text: &str) -> Option<&str> {
    <&RawValue>::deserialize(&mut serde_json::Deserializer::from_str(text)).ok().map(RawValue::get)
}

/// The elements of a valid array, or the names and values of a valid object.
fn members(json: &str) -> impl Iterator<Item = &str> {
    let mut rest = &json[1..];
    std::iter::from_fn(move || {
        rest = rest.trim_start_matches([' ', '\t', '\r', '\n', ',', ':']);
        let member = first_value(rest)?;
        rest = &rest[member.len()..];
        Some(member)
    })
}

/// Whether JSON begins after other lines, such as a comment or the fence of a code block.
pub fn begins_later(text: &str) -> bool {
    let is_list = |json: &str| members(json).any(|one| one.starts_with(['{', '"']));
    let rests = text.match_indices('\n').take(HEADER_SEARCH_ROWS).map(|(at, _)| text[at..].trim_start());
    // JSON in a cell of a table is not found, because quotes are doubled there.
    rests.filter(|rest| rest.starts_with(['{', '['])).filter_map(first_value).any(is_list)
}

fn lines(text: &str) -> impl Iterator<Item = Entry<Record>> + '_ {
    let mut read = 0;
    let entry = move |(at, line): (usize, &str)| {
        read += line.len();
        let line = Some(trim_invisible(line)).filter(|line| !line.is_empty())?;
        Some(Entry { location: EntryLocation::Line(at as u64 + 1), position: read, result: record(line) })
    };
    text.split_inclusive('\n').enumerate().filter_map(entry)
}

fn not_json(error: &serde_json::Error) -> InputError {
    invalid!("input-json", "it is not valid JSON: {error}", error)
}

/// An object as a record: strings and numbers become columns.
fn record(json: &str) -> Result<Record, InputError> {
    ensure_small_entry(json)?;
    let value: Value = serde_json::from_str(json).map_err(|error| not_json(&error))?;
    let Value::Object(fields) = &value else {
        // A plain list of addresses.
        let text =
            scalar(&value).ok_or_else(|| invalid!("input-json-entry", "it is neither an object nor a string"))?;
        return Ok(Record { names: Arc::new([]), values: StringRecord::from(vec![text]), json: None });
    };
    let columns = fields.iter().filter_map(|(name, value)| Some((normalize_column(name), scalar(value)?)));
    let (names, values): (Vec<String>, Vec<String>) = columns.unzip();
    Ok(Record { names: names.into(), values: StringRecord::from(values), json: Some(value) })
}

pub(super) fn scalar(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        Value::Bool(yes) => Some(yes.to_string()),
        Value::Array(all) => all.iter().map(scalar).collect::<Option<Vec<_>>>().map(|all| all.join(", ")),
        Value::Null | Value::Object(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Vec<(String, Option<String>)> {
        let documents = JsonList::detect(text).expect("it is JSON");
        let email = |entry: Entry<Record>| {
            let email = entry.result.ok().and_then(|record| record.get(&["email"]).map(str::to_owned));
            (entry.location.to_string(), email)
        };
        documents.records(text).map(email).collect()
    }

    #[test]
    fn json_lines_and_json_documents_are_read() {
        let (ada, ben) = (Some("ada@a.b".to_owned()), Some("ben@a.b".to_owned()));
        let lines = [("line 1".to_owned(), ada.clone()), ("line 3".to_owned(), ben.clone())];
        assert_eq!(read("{\"email\":\"ada@a.b\"}\r\n\r\n{\"Email\":\"ben@a.b\"}\r\n"), lines);
        let whole = [("entry 1".to_owned(), ada.clone()), ("entry 2".to_owned(), ben)];
        for text in [
            "[{\"email\":\"ada@a.b\"},{\"email\":\"ben@a.b\"}]",
            "{\"items\":[{\"email\":\"ada@a.b\"},{\"email\":\"ben@a.b\"}],\"has_more\":false}",
            "{\n  \"customers\": [\n {\"email\":\"ada@a.b\"},\n {\"email\":\"ben@a.b\"}\n ]\n}\n",
        ] {
            assert_eq!(read(text), whole, "{text}");
        }
        assert_eq!(read("{\n  \"email\": \"ada@a.b\"\n}"), [("entry 1".to_owned(), ada)]);
    }

    #[test]
    fn json_after_other_lines_is_distinguished_from_a_table() {
        for text in [
            "// exported 2026-12-01\n{\"email\":\"ada@a.b\"}\n{\"email\":\"ben@a.b\"}\n",
            "```json\r\n[\r\n  {\r\n    \"email\": \"ada@a.b\"\r\n  }\r\n]\r\n```\r\n",
            "followers:\n\n[\"ada@a.b\"]",
        ] {
            assert!(begins_later(text), "{text}");
        }
        for text in ["email\nada@a.b\n", "name,text\nMug,\"\n{\n \"\"a\"\": 1\n}\n[1]\n{}\"\n", "[draft]\n[1]\n"] {
            assert!(!begins_later(text), "{text}");
        }
    }

    #[test]
    fn a_malformed_line_does_not_affect_the_others() {
        let text = "{\"email\":}\n{\"email\":\"ben@a.b\"}\n";
        assert_eq!(read(text), [("line 1".to_owned(), None), ("line 2".to_owned(), Some("ben@a.b".to_owned()))]);
        assert!(JsonList::detect("[{\"email\":\"ada@a.b\"}").is_err());
    }
}
