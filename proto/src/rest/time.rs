//! The instants in responses.

use std::fmt;
use std::str::FromStr;

use jiff::Timestamp;
use jiff::fmt::StdFmtWrite;
use jiff::fmt::temporal::DateTimePrinter;
use serde::de::{Error, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// An instant. As JSON and as `Display` it is RFC 3339 in UTC with milliseconds: `2026-11-23T13:18:00.000Z`.
///
/// Times in requests are text instead, also in types that responses share, such as a pickup slot. The node validates
/// them with the other fields, so that one response names every invalid field and its remedy, and they may name a time
/// zone, which an instant would lose.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Time(Timestamp);

impl Time {
    pub fn timestamp(self) -> Timestamp {
        self.0
    }

    /// Writes the same text as `Display`, without the cost of a formatter.
    pub fn write(self, to: impl jiff::fmt::Write) -> Result<(), jiff::Error> {
        const PRINTER: DateTimePrinter = DateTimePrinter::new().precision(Some(3));
        PRINTER.print_timestamp(&self.0, to)
    }
}

impl From<Timestamp> for Time {
    fn from(at: Timestamp) -> Self {
        Time(at)
    }
}

impl FromStr for Time {
    type Err = jiff::Error;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Time)
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(StdFmtWrite(f)).map_err(|_| fmt::Error)
    }
}

impl fmt::Debug for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Reader;

        impl Visitor<'_> for Reader {
            type Value = Time;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a time such as 2026-11-23T13:18:00.000Z")
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Time, E> {
                text.parse().map_err(|_| E::invalid_value(Unexpected::Str(text), &self))
            }
        }

        deserializer.deserialize_str(Reader)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_and_display_are_in_utc_with_milliseconds() {
        for (read, written) in [
            ("2026-11-23T13:18:00Z", "2026-11-23T13:18:00.000Z"),
            ("2026-11-23T14:18:00.25+01:00", "2026-11-23T13:18:00.250Z"),
        ] {
            let at: Time = serde_json::from_value(read.into()).expect("a time");
            assert_eq!(at.to_string(), written);
            assert_eq!(serde_json::to_value(at).expect("a time is JSON"), written);
        }
    }

    #[test]
    fn the_last_time_can_be_read_again() {
        let last = Time::from(Timestamp::MAX).to_string();
        assert_eq!(last.parse::<Time>().expect("a time").to_string(), last);
    }

    #[test]
    fn text_without_an_offset_is_no_time() {
        for text in ["", "soon", "2026-11-23", "2026-11-23T13:18:00"] {
            assert!(serde_json::from_value::<Time>(text.into()).is_err(), "{text}");
        }
    }
}
