//! Countries, by their ISO 3166-1 codes.

mod names;

use std::collections::HashMap;
use std::sync::LazyLock;

use super::address::fold;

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

/// Other names that people use, folded.
#[rustfmt::skip]
const SPELLINGS: [(&str, &[&str]); 22] = [
    ("AE", &["uae", "emirates"]), ("AT", &["aut"]), ("AU", &["aus"]), ("CA", &["can"]), ("CH", &["che", "swiss"]),
    ("CI", &["ivorycoast"]), ("CN", &["prc"]), ("CZ", &["czechrepublic"]), ("DE", &["deu", "ger", "brd"]),
    ("ES", &["esp"]), ("FR", &["fra"]),
    ("GB", &["uk", "gbr", "britain", "greatbritain", "grossbritannien", "großbritannien", "grandebretagne", "granbretana"]),
    ("HK", &["hongkongsar"]), ("IE", &["eire", "republicofireland"]), ("IT", &["ita"]), ("JP", &["jpn"]),
    ("KR", &["korea", "republicofkorea"]), ("MX", &["mex"]), ("NL", &["holland", "nld"]), ("NZ", &["nzl"]),
    ("TR", &["turkey"]), ("US", &["usa", "unitedstatesofamerica", "eeuu"]),
];

/// The code for a code, an English name or a common spelling such as `U.S.A.`, whatever its case, accents and punctuation.
#[doc(hidden)]
pub fn find(typed: &str) -> Option<&'static str> {
    static CODES: LazyLock<HashMap<String, &str>> = LazyLock::new(|| {
        let known = all().flat_map(|(code, name)| [(fold(code), code), (fold(name), code)]);
        let spelt = SPELLINGS.into_iter().flat_map(|(code, names)| names.iter().map(move |name| (fold(name), code)));
        known.chain(spelt).collect()
    });
    let folded = fold(typed);
    CODES.get(&folded).or_else(|| CODES.get(folded.strip_prefix("the")?)).copied()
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
