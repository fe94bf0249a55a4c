//! Codes of ISO standards: countries and currencies.

use std::fmt;
use std::str::FromStr;

use minicbor::{Decode, Decoder, Encode, Encoder};

/// The text is no code with this number of letters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the code must be {letters} upper-case letters")]
pub struct ParseCodeError {
    pub letters: usize,
}

macro_rules! iso_code {
    ($(#[$doc:meta])* $name:ident, $letters:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name([u8; $letters]);

        impl $name {
            pub fn as_str(&self) -> &str {
                std::str::from_utf8(&self.0).expect("a code is made of ASCII letters only")
            }
        }

        impl FromStr for $name {
            type Err = ParseCodeError;

            fn from_str(text: &str) -> Result<Self, ParseCodeError> {
                match <[u8; $letters]>::try_from(text.as_bytes()) {
                    Ok(code) if code.iter().all(u8::is_ascii_uppercase) => Ok(Self(code)),
                    _ => Err(ParseCodeError { letters: $letters }),
                }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.as_str())
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.as_str())
            }
        }

        impl<C> Encode<C> for $name {
            fn encode<W: minicbor::encode::Write>(
                &self,
                e: &mut Encoder<W>,
                _: &mut C,
            ) -> Result<(), minicbor::encode::Error<W::Error>> {
                e.str(self.as_str())?.ok()
            }
        }

        impl<'b, C> Decode<'b, C> for $name {
            fn decode(d: &mut Decoder<'b>, _: &mut C) -> Result<Self, minicbor::decode::Error> {
                d.str()?.parse().map_err(minicbor::decode::Error::message)
            }
        }
    };
}

iso_code!(
    /// A country by ISO 3166-1: two upper-case letters. Encoded as text.
    Country,
    2
);
iso_code!(
    /// A currency by ISO 4217: three upper-case letters. Encoded as text.
    Currency,
    3
);

impl Country {
    /// Every country without a destination of its own.
    pub const OTHER: Country = Country(*b"ZZ");
}

impl Currency {
    pub const EUR: Currency = Currency(*b"EUR");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn country_is_two_upper_case_letters() {
        assert_eq!("ZZ".parse(), Ok(Country::OTHER));
        for invalid in ["", "de", "DEU", "D", "D ", "É"] {
            assert_eq!(invalid.parse::<Country>(), Err(ParseCodeError { letters: 2 }), "{invalid}");
        }
    }

    #[test]
    fn currency_is_three_upper_case_letters() {
        assert_eq!("EUR".parse(), Ok(Currency::EUR));
        for invalid in ["", "eur", "EURO", "EU", "E R", "ÉU"] {
            assert_eq!(invalid.parse::<Currency>(), Err(ParseCodeError { letters: 3 }), "{invalid}");
        }
    }
}
