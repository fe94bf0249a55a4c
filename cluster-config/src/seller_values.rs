//! The types of values in `[sellers]`: percentages and countries.

use serde::Serialize;

use crate::layers::RawValue;
use crate::value::ValueKind;

/// A percentage with two decimals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Percent(u32);

impl Percent {
    /// In hundredths of a percent.
    pub fn basis_points(self) -> u32 {
        self.0
    }
}

/// A percentage from 0 to this one.
pub(crate) struct Percentage(pub u32);

impl ValueKind for Percentage {
    type Value = Percent;

    fn parse(&self, written: &RawValue) -> Result<Percent, String> {
        let text = match written {
            RawValue::Toml(value) => value.to_string(),
            RawValue::Text(text) => text.trim().to_owned(),
        };
        let (whole, decimals) = text.split_once('.').unwrap_or((&text, ""));
        let digits = format!("{whole}{decimals:0<2}");
        let is_number = !whole.is_empty() && decimals.len() <= 2 && digits.bytes().all(|byte| byte.is_ascii_digit());
        match digits.parse().ok().filter(|points| is_number && *points <= self.0 * 100) {
            Some(points) => Ok(Percent(points)),
            None => Err(format!("{text} is not a number from 0 to {} with at most two decimals", self.0)),
        }
    }

    fn advice(&self) -> String {
        "Write a number such as 5 or 2.75, without a percent sign.".to_owned()
    }

    fn format(&self, value: &Percent) -> String {
        (f64::from(value.0) / 100.0).to_string()
    }

    fn describe(&self) -> String {
        format!("percent, 0 to {}, with at most two decimals", self.0)
    }
}

/// A list of country codes, which is sorted; in an environment variable separated by commas.
pub(crate) struct Countries;

impl ValueKind for Countries {
    type Value = Vec<String>;

    fn parse(&self, written: &RawValue) -> Result<Vec<String>, String> {
        let mut codes = entries_of(written)?;
        let is_code = |code: &&String| code.len() == 2 && code.bytes().all(|byte| byte.is_ascii_uppercase());
        if let Some(wrong) = codes.iter().find(|code| !is_code(code)) {
            return Err(format!("\"{wrong}\" is not a country code of two upper-case letters"));
        }
        codes.sort_unstable();
        codes.dedup();
        Ok(codes)
    }

    fn advice(&self) -> String {
        "Write a list such as [\"DE\", \"US\"]; in a variable DE,US.".to_owned()
    }

    fn format(&self, value: &Vec<String>) -> String {
        format!("{value:?}")
    }

    fn describe(&self) -> String {
        "a list of ISO 3166-1 country codes".to_owned()
    }
}

/// A list of account ids, or of the word `all`; in an environment variable separated by commas.
pub(crate) struct SellerIds;

impl ValueKind for SellerIds {
    type Value = Vec<String>;

    fn parse(&self, written: &RawValue) -> Result<Vec<String>, String> {
        let mut ids = entries_of(written)?;
        let is_base32 = |byte: u8| byte.is_ascii_alphanumeric() && !b"ILOU".contains(&byte.to_ascii_uppercase());
        let is_id = |id: &str| id.strip_prefix("usr_").is_some_and(|id| id.len() == 26 && id.bytes().all(is_base32));
        if let Some(wrong) = ids.iter().find(|id| *id != "all" && !is_id(id)) {
            return Err(format!("\"{wrong}\" is neither \"all\" nor the id of an account"));
        }
        ids.sort_unstable();
        ids.dedup();
        Ok(ids)
    }

    fn advice(&self) -> String {
        "Write [\"all\"], or a list of ids that begin with usr_.".to_owned()
    }

    fn format(&self, value: &Vec<String>) -> String {
        format!("{value:?}")
    }

    fn describe(&self) -> String {
        "a list of account ids, or [\"all\"]".to_owned()
    }
}

fn entries_of(written: &RawValue) -> Result<Vec<String>, String> {
    match written {
        RawValue::Toml(toml::Value::Array(entries)) => {
            Ok(entries.iter().map(|entry| entry.as_str().map_or_else(|| entry.to_string(), str::to_owned)).collect())
        }
        RawValue::Toml(other) => Err(format!("{other} is not a list")),
        RawValue::Text(text) => {
            Ok(text.split(',').map(str::trim).filter(|entry| !entry.is_empty()).map(str::to_owned).collect())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentages_are_exact() {
        let parse = |text: &str| Percentage(50).parse(&RawValue::Text(text.to_owned())).ok().map(Percent::basis_points);
        assert_eq!(["0", "5", "2.5", "0.07", "50"].map(parse), [0, 500, 250, 7, 5_000].map(Some));
        assert_eq!(["", "-1", "+1", "50.01", "2.555", "5%", "2,5", "nan"].map(parse), [None; 8]);
        assert_eq!(Percentage(50).parse(&RawValue::Toml(toml::Value::Float(4.35))), Ok(Percent(435)));
    }

    #[test]
    fn countries_are_sorted_codes() {
        let parse = |text: &str| Countries.parse(&RawValue::Text(text.to_owned()));
        assert_eq!(parse("US, DE,US").unwrap(), ["DE", "US"]);
        assert!(parse("de").is_err() && parse("Germany").is_err());
    }

    #[test]
    fn sellers_are_named_by_their_ids_or_all_at_once() {
        let parse = |text: &str| SellerIds.parse(&RawValue::Text(text.to_owned()));
        assert_eq!(parse("all").unwrap(), ["all"]);
        assert!(parse("usr_01JQ4Z7K8M9N0P1Q2R3S4T5V6W").is_ok());
        assert!(parse("mira").is_err() && parse("usr_1").is_err());
    }
}
