//! Whether a postal code is in the state that an address names. Carriers deliver by the code, and rates go by the state.

use super::{Region, to_ascii_forms};

/// The countries whose prefixes follow the borders of their states. Elsewhere villages have the codes of a neighbour, and the
/// data does not list them all.
const WITH_EXACT_PREFIXES: [&str; 4] = ["BR", "CA", "MX", "US"];

/// Codes that a region has although its prefixes do not say so, mostly of towns on a border.
const FURTHER_CODES: &[(&str, &str, &str)] = &[
    ("AU", "NSW", "3691 4375 4377 4380 4383 4385"),
    ("AU", "NT", "4825"),
    ("AU", "QLD", "2406"),
    ("IN", "Puducherry", "533464 67331"),
    ("US", "AZ", "84536"),
    ("US", "CA", "89439 97635"),
    ("US", "IL", "63673"),
    ("US", "LA", "71749"),
    ("US", "MA", "02861"),
    ("US", "MD", "20588"),
    ("US", "ND", "59221"),
    ("US", "NM", "81137 86515"),
    ("US", "TN", "42223"),
    ("US", "TX", "73949 73960 88063"),
    ("US", "UT", "86044"),
    ("US", "VA", "20598"),
];

impl Region {
    /// The region that a postal code is in, if that is another than this one. A code that the data does not know
    /// contradicts no region.
    #[doc(hidden)]
    pub fn other_by_postal_code(&self, postal_code: &str) -> Option<&'static Region> {
        let code = normalized(self.country, postal_code);
        let further =
            FURTHER_CODES.iter().find(|(country, region, _)| *country == self.country && *region == self.written);
        let mut own =
            self.postal_prefixes.split(' ').chain(further.into_iter().flat_map(|(_, _, codes)| codes.split(' ')));
        // A wallet reveals only the first part of a code before the payment.
        if own.any(|prefix| code.starts_with(prefix) || prefix.starts_with(&code)) {
            return None;
        }

        Region::all(self.country).find(|other| other.postal_prefixes.split(' ').any(|prefix| code.starts_with(prefix)))
    }

    /// Whether a postal code of another region is surely a mistake. Otherwise it is refused only if the rates differ there.
    #[doc(hidden)]
    pub fn has_exact_postal_codes(&self) -> bool {
        WITH_EXACT_PREFIXES.contains(&self.country)
    }
}

/// Outside Canada letters are no part of a code, as in `AZ 85004`.
fn normalized(country: &str, typed: &str) -> String {
    let mut code = to_ascii_forms(typed).to_ascii_uppercase();
    code.retain(|letter| letter.is_ascii_digit() || country == "CA" && letter.is_ascii_alphabetic());
    code
}

#[cfg(test)]
mod tests {
    use super::*;

    fn other(country: &str, region: &str, code: &str) -> Option<&'static str> {
        Region::find(country, region).expect("it exists").other_by_postal_code(code).map(Region::latin)
    }

    #[test]
    fn a_code_of_another_state_names_that_state() {
        for code in ["85004", " 85004-1234", "AZ 85004", "８５００４"] {
            assert_eq!(other("US", "NV", code), Some("Arizona"), "{code}");
        }
        assert_eq!(other("CA", "AB", "m5v 2t6"), Some("Ontario"));
        assert_eq!(other("AU", "VIC", "7000"), Some("Tasmania"));
        assert_eq!(other("ES", "Madrid", "35001"), Some("Las Palmas"));
    }

    #[test]
    fn codes_on_a_border_and_unknown_ones_are_accepted() {
        for (region, code) in
            [("KY", "42223"), ("TN", "42223"), ("NY", "06390"), ("NY", "063"), ("NY", "00000"), ("NY", "")]
        {
            assert_eq!(other("US", region, code), None, "{region} {code}");
        }
        for (country, region, codes) in FURTHER_CODES {
            assert!(codes.split(' ').all(|code| other(country, region, code).is_none()), "{region}");
        }
    }
}
