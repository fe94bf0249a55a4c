//! Countries, by their ISO 3166-1 codes.

mod names;

/// Stands for every country that is not listed: a code that ISO 3166-1 leaves to its users.
pub const OTHER: &str = "ZZ";

/// The members of the European Union.
pub const EU: [&str; 27] = [
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT", "LU", "LV",
    "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK",
];

/// The English name of a country. There is none for unknown codes and [`OTHER`].
pub fn name(code: &str) -> Option<&'static str> {
    all().find(|(known, _)| *known == code).map(|(_, name)| name)
}

/// The code and the name of every country, by name.
pub fn all() -> impl Iterator<Item = (&'static str, &'static str)> {
    names::ENGLISH.iter().copied()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_country_has_a_code_of_its_own() {
        let codes: BTreeSet<_> = all().map(|(code, _)| code).collect();
        assert_eq!(codes.len(), names::ENGLISH.len());
        assert!(codes.iter().all(|code| code.len() == 2 && code.bytes().all(|letter| letter.is_ascii_uppercase())));
        assert!(EU.iter().all(|code| codes.contains(code)));
        assert_eq!((name("DE"), name("ZZ"), name("de")), (Some("Germany"), None, None));
    }
}
