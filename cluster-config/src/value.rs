//! The types of option values: parsing, validation and formatting.

use std::fmt::Display;
use std::net::SocketAddr;
use std::ops::RangeInclusive;
use std::str::FromStr;

use crate::layers::RawValue;

/// A type of option values.
pub(crate) trait ValueKind {
    type Value;
    /// Parses and validates a value. The error describes the problem, without a full stop.
    fn parse(&self, raw: &RawValue) -> Result<Self::Value, String>;
    /// What to write instead, as a sentence.
    fn advice(&self) -> String;
    /// Formats the value for a configuration file.
    fn format(&self, value: &Self::Value) -> String;
    /// Unit and range, for the option reference.
    fn describe(&self) -> String;
}

/// An integer in a range, with its unit.
pub(crate) struct Number<T> {
    range: RangeInclusive<T>,
    unit: &'static str,
}

pub(crate) fn milliseconds(range: RangeInclusive<u64>) -> Number<u64> {
    Number { range, unit: "milliseconds" }
}

pub(crate) fn seconds(range: RangeInclusive<u64>) -> Number<u64> {
    Number { range, unit: "seconds" }
}

pub(crate) fn bytes(range: RangeInclusive<usize>) -> Number<usize> {
    Number { range, unit: "bytes" }
}

/// A count of something other than time or bytes; `unit` is a plural noun.
pub(crate) fn count<T>(unit: &'static str, range: RangeInclusive<T>) -> Number<T> {
    Number { range, unit }
}

impl<T> ValueKind for Number<T>
where
    T: Copy + PartialOrd + Display + FromStr + TryFrom<i64>,
{
    type Value = T;

    fn parse(&self, written: &RawValue) -> Result<T, String> {
        let value = match written {
            RawValue::Toml(toml::Value::Integer(number)) => T::try_from(*number).map_err(|_| self.outside(number))?,
            RawValue::Toml(other) => return Err(format!("{other} is not a whole number")),
            RawValue::Text(text) => {
                text.trim().parse().map_err(|_| format!("\"{text}\" is not a whole number that fits"))?
            }
        };
        if self.range.contains(&value) { Ok(value) } else { Err(self.outside(&value)) }
    }

    fn advice(&self) -> String {
        format!("Write a number of {}.", self.describe())
    }

    fn format(&self, value: &T) -> String {
        value.to_string()
    }

    fn describe(&self) -> String {
        format!("{}, {} to {}", self.unit, self.range.start(), self.range.end())
    }
}

impl<T: Display> Number<T> {
    fn outside(&self, value: &dyn Display) -> String {
        format!("{value} is not between {} and {}", self.range.start(), self.range.end())
    }
}

/// A boolean.
pub(crate) struct Boolean;

impl ValueKind for Boolean {
    type Value = bool;

    fn parse(&self, written: &RawValue) -> Result<bool, String> {
        match written {
            RawValue::Toml(toml::Value::Boolean(value)) => Ok(*value),
            RawValue::Toml(other) => Err(format!("{other} is neither true nor false")),
            RawValue::Text(text) => text.trim().parse().map_err(|_| format!("\"{text}\" is neither true nor false")),
        }
    }

    fn advice(&self) -> String {
        "Write true or false.".to_owned()
    }

    fn format(&self, value: &bool) -> String {
        value.to_string()
    }

    fn describe(&self) -> String {
        "true or false".to_owned()
    }
}

/// An address to listen on.
pub(crate) struct SocketAddress;

impl ValueKind for SocketAddress {
    type Value = SocketAddr;

    fn parse(&self, written: &RawValue) -> Result<SocketAddr, String> {
        let text = as_text(written)?;
        let address: SocketAddr = text.parse().map_err(|_| format!("\"{text}\" is not an address with a port"))?;
        if address.port() == 0 {
            return Err("port 0 would be a random port".to_owned());
        }
        Ok(address)
    }

    fn advice(&self) -> String {
        "Write an IP address and a port, for example 127.0.0.1:8080 or [::]:8080; a name is not resolved here."
            .to_owned()
    }

    fn format(&self, value: &SocketAddr) -> String {
        format!("\"{value}\"")
    }

    fn describe(&self) -> String {
        "IP address and port".to_owned()
    }
}

/// An address to listen on, or an empty string for none.
pub(crate) struct OptionalSocketAddress;

impl ValueKind for OptionalSocketAddress {
    type Value = Option<SocketAddr>;

    fn parse(&self, written: &RawValue) -> Result<Option<SocketAddr>, String> {
        if as_text(written)?.is_empty() { Ok(None) } else { SocketAddress.parse(written).map(Some) }
    }

    fn advice(&self) -> String {
        "Write an IP address and a port, for example [::]:443, or nothing; a name is not resolved here.".to_owned()
    }

    fn format(&self, value: &Option<SocketAddr>) -> String {
        value.map_or_else(|| "\"\"".to_owned(), |address| SocketAddress.format(&address))
    }

    fn describe(&self) -> String {
        "IP address and port, or nothing".to_owned()
    }
}

/// A validated string.
pub(crate) struct Text {
    /// A description of what is allowed.
    pub allowed: &'static str,
    /// The validation.
    pub rule: fn(&str) -> bool,
}

impl ValueKind for Text {
    type Value = String;

    fn parse(&self, written: &RawValue) -> Result<String, String> {
        let text = as_text(written)?;
        if (self.rule)(text) { Ok(text.to_owned()) } else { Err(format!("\"{text}\" is not {}", self.allowed)) }
    }

    fn advice(&self) -> String {
        format!("Write {}.", self.allowed)
    }

    fn format(&self, value: &String) -> String {
        toml::Value::String(value.clone()).to_string()
    }

    fn describe(&self) -> String {
        self.allowed.to_owned()
    }
}

/// An enumeration.
pub(crate) struct OneOf<T: 'static>(pub &'static [(&'static str, T)]);

impl<T: Copy + PartialEq> ValueKind for OneOf<T> {
    type Value = T;

    fn parse(&self, written: &RawValue) -> Result<T, String> {
        let text = as_text(written)?;
        let found = self.0.iter().find(|(word, _)| *word == text);
        found.map(|(_, value)| *value).ok_or_else(|| format!("\"{text}\" is not one of {}", self.describe()))
    }

    fn advice(&self) -> String {
        format!("Write {}.", self.describe())
    }

    fn format(&self, value: &T) -> String {
        let word = self.0.iter().find(|(_, candidate)| candidate == value).map(|(word, _)| *word);
        format!("\"{}\"", word.expect("every value of the type has its word"))
    }

    fn describe(&self) -> String {
        let words: Vec<String> = self.0.iter().map(|(word, _)| format!("\"{word}\"")).collect();
        words.join(" or ")
    }
}

fn as_text(written: &RawValue) -> Result<&str, String> {
    match written {
        RawValue::Toml(toml::Value::String(text)) | RawValue::Text(text) => Ok(text),
        RawValue::Toml(other) => Err(format!("{other} is not a string in quotation marks")),
    }
}
