//! Names of countries in the language of the page.

mod names;

use std::collections::HashMap;
use std::sync::LazyLock;

use livedrop_proto::input::{country, place};
use livedrop_translations::Language;

/// The name of a country. There is none for unknown codes.
pub fn name(code: &str) -> Option<&'static str> {
    match translated() {
        Some(names) => names.iter().find(|(known, _)| *known == code).map(|(_, name)| *name),
        None => country::name(code),
    }
}

/// The code and the name of every country, by name.
pub fn all() -> Vec<(&'static str, &'static str)> {
    translated().map_or_else(|| country::all().collect(), <[_]>::to_vec)
}

/// The code for a code, a name in any language of the shop, or a common spelling such as `USA`.
pub fn find(typed: &str) -> Option<&'static str> {
    static TRANSLATED: LazyLock<HashMap<String, &str>> = LazyLock::new(|| {
        let translated = names::GERMAN.iter().chain(&names::FRENCH).chain(&names::SPANISH);
        translated.map(|(code, name)| (place::folded(name), *code)).collect()
    });
    country::find(typed).or_else(|| TRANSLATED.get(&place::folded(typed)).copied())
}

fn translated() -> Option<&'static [(&'static str, &'static str)]> {
    match Language::current() {
        Language::English => None,
        Language::German => Some(&names::GERMAN),
        Language::French => Some(&names::FRENCH),
        Language::Spanish => Some(&names::SPANISH),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_language_has_a_name_for_every_country() {
        let codes = || all().into_iter().map(|(code, _)| code).collect::<BTreeSet<_>>();
        let english = codes();
        for language in Language::ALL {
            assert_eq!(language.within(codes), english, "{language:?}");
        }
        let names = |code: &str| Language::ALL.map(|language| language.within(|| name(code)));
        assert_eq!(names("DE"), ["Germany", "Deutschland", "Allemagne", "Alemania"].map(Some));
        assert_eq!(names("ZZ"), [None; 4]);
    }
}
