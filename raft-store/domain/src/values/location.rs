//! Where an address is, as far as shipping rates and tax depend on it.

use std::fmt;
use std::str::FromStr;

use minicbor::{Decode, Decoder, Encode, Encoder};

use crate::Country;

/// A state or province by ISO 3166-2, without its country: the `CA` of `US-CA`. Encoded as text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Region([u8; 3]);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the code must be one to three upper-case letters or digits")]
pub struct ParseRegionError;

impl Region {
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).expect("a code is made of ASCII characters only").trim_end()
    }
}

impl FromStr for Region {
    type Err = ParseRegionError;

    fn from_str(text: &str) -> Result<Self, ParseRegionError> {
        let is_allowed = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
        let mut code = [b' '; 3];
        if !(1..=code.len()).contains(&text.len()) || !text.bytes().all(is_allowed) {
            return Err(ParseRegionError);
        }
        code[..text.len()].copy_from_slice(text.as_bytes());
        Ok(Region(code))
    }
}

impl fmt::Display for Region {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl fmt::Debug for Region {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl<C> Encode<C> for Region {
    fn encode<W: minicbor::encode::Write>(
        &self,
        e: &mut Encoder<W>,
        _: &mut C,
    ) -> Result<(), minicbor::encode::Error<W::Error>> {
        e.str(self.as_str())?.ok()
    }
}

impl<'b, C> Decode<'b, C> for Region {
    fn decode(d: &mut Decoder<'b>, _: &mut C) -> Result<Self, minicbor::decode::Error> {
        d.str()?.parse().map_err(minicbor::decode::Error::message)
    }
}

/// A country, or a region of it. A country sorts before its regions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
pub struct Location {
    #[n(0)]
    pub country: Country,
    #[n(1)]
    pub region: Option<Region>,
}

impl From<Country> for Location {
    fn from(country: Country) -> Self {
        Location { country, region: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn region_is_up_to_three_upper_case_letters_or_digits() {
        for valid in ["M", "CA", "NSW", "13"] {
            assert_eq!(valid.parse::<Region>().map(|region| region.to_string()).as_deref(), Ok(valid));
        }
        for invalid in ["", "ca", "C ", "US-CA", "É"] {
            assert_eq!(invalid.parse::<Region>(), Err(ParseRegionError), "{invalid}");
        }
    }
}
