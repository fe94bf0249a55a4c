//! The parts of a shipping address and their order, by country.

mod data;
mod label;
mod postal_code;
mod spellings;
mod territory;

use icu_normalizer::DecomposingNormalizerBorrowed;
pub use label::{lines, place};
pub(super) use territory::territory_of_state;
pub use territory::{shares_postal_codes, territory};

use super::{country, is_invisible, normalize_char};

/// The maximum length of a phone number, in characters.
pub const PHONE_MAX: usize = 32;

/// How addresses are written in a country.
#[derive(Debug)]
#[non_exhaustive]
pub struct Format {
    /// The lines of a label: `%N` is the name, `%A` the street, `%C` the city, `%S` the region, `%Z` the postal code.
    pub layout: &'static str,
    /// The layout of addresses in Latin script. Empty if it is the same.
    pub latin_layout: &'static str,
    /// The letters of the required parts, as in `layout`.
    pub required: &'static str,
    /// A regular expression for a whole postal code. Empty if none is known.
    pub postal_code_pattern: &'static str,
    /// Separated by commas.
    pub postal_code_examples: &'static str,
    /// What the city is called: `city`, `district`, `post_town` or `suburb`.
    pub city_kind: &'static str,
    /// What the region is called, such as `state`, `province` or `prefecture`.
    pub region_kind: &'static str,
    /// What the postal code is called: `postal`, `zip`, `pin` or `eircode`.
    pub postal_code_kind: &'static str,
    /// What the part of a city that follows the street is called, such as `neighborhood`. Empty if there is none.
    pub district_kind: &'static str,
}

/// A state, province or prefecture.
#[derive(Debug)]
#[non_exhaustive]
pub struct Region {
    pub country: &'static str,
    /// What an address has: the code or the name.
    pub written: &'static str,
    pub name: &'static str,
    /// Empty if `name` is in Latin script.
    pub latin_name: &'static str,
    /// Other codes, and names in other languages of the country.
    pub aliases: &'static [&'static str],
    /// The beginnings of its postal codes, separated by spaces.
    postal_prefixes: &'static str,
}

const fn format(parts: [&'static str; 5], kinds: [&'static str; 4]) -> Format {
    let [layout, latin_layout, required, postal_code_pattern, postal_code_examples] = parts;
    let [city_kind, region_kind, postal_code_kind, district_kind] = kinds;
    Format {
        layout,
        latin_layout,
        required,
        postal_code_pattern,
        postal_code_examples,
        city_kind,
        region_kind,
        postal_code_kind,
        district_kind,
    }
}

const fn region(
    country: &'static str,
    written: &'static str,
    name: &'static str,
    latin_name: &'static str,
    postal_prefixes: &'static str,
    aliases: &'static [&'static str],
) -> Region {
    Region { country, written, name, latin_name, aliases, postal_prefixes }
}

impl Format {
    /// The format of a country, or a general one for an unknown code.
    pub fn of(code: &str) -> &'static Format {
        let find = |code: &str| data::FORMATS.binary_search_by_key(&code, |(known, _)| known).ok();
        let index = find(code).or_else(|| find(country::OTHER)).expect("the data has a general format");
        &data::FORMATS[index].1
    }
}

impl Region {
    /// The regions of a country. Most countries have no list.
    pub fn all(country: &str) -> impl Iterator<Item = &'static Region> {
        data::REGIONS.iter().filter(move |region| region.country == country)
    }

    /// Finds a region by a code, a name or a common spelling, whatever its case, accents and punctuation.
    pub fn find(country: &str, typed: &str) -> Option<&'static Region> {
        let by_spelling = || {
            let folded = fold(typed);
            spellings::readings(country, &folded).into_iter().find_map(|name| Region::named(country, name))
        };
        let by_number = || {
            let number = fold(typed);
            let is_number = number.len() == 2 && number.bytes().all(|byte| byte.is_ascii_digit());
            Region::all(country).find(|region| is_number && region.code() == number)
        };
        Region::named(country, typed).or_else(by_spelling).or_else(by_number)
    }

    /// The part of its ISO 3166-2 code after the country: `CA` for California.
    #[doc(hidden)]
    pub fn code(&self) -> String {
        let is_code = |text: &&str| {
            text.len() <= 3 && text.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
        };
        // The data has no codes for Japan, whose prefectures it lists by their numbers.
        let number = || Region::all(self.country).take_while(|other| other.name != self.name).count() + 1;
        let code = std::iter::once(self.written).chain(self.aliases.iter().copied()).find(is_code);
        code.map_or_else(|| format!("{:02}", number()), str::to_owned)
    }

    /// Its name in Latin script.
    #[doc(hidden)]
    pub fn latin(&self) -> &'static str {
        if self.latin_name.is_empty() { self.name } else { self.latin_name }
    }

    fn named(country: &str, typed: &str) -> Option<&'static Region> {
        let typed = fold(typed);
        let is_named = |region: &&Region| {
            // In Japan the last character says "prefecture", and is often left out.
            let short = region.name.strip_suffix(['都', '府', '県']).unwrap_or_default();
            let names = [region.written, region.name, region.latin_name, short];
            names.iter().chain(region.aliases).any(|name| fold(name) == typed)
        };
        Region::all(country).find(is_named).filter(|_| !typed.is_empty())
    }
}

/// The letters and digits of a name, in lower case and without accents.
pub(super) fn fold(name: &str) -> String {
    let decomposed = DecomposingNormalizerBorrowed::new_nfkd().normalize(name);
    decomposed.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Whether all letters of a text are in Latin script.
pub fn is_latin(text: &str) -> bool {
    let is_latin = |letter: char| matches!(letter, '\0'..='\u{2ff}' | '\u{1e00}'..='\u{1eff}');
    text.chars().filter(|letter| letter.is_alphabetic()).all(is_latin)
}

/// Turns digits of other scripts, full-width forms and dashes into ASCII, and drops invisible characters.
pub fn to_ascii_forms(text: &str) -> String {
    let ascii = |letter: char| match letter {
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{30fc}' | '\u{ff70}' => '-',
        '\u{3000}' => ' ',
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(letter as u32 - 0xfee0).unwrap_or(letter),
        _ => normalize_char(letter),
    };
    text.chars().filter(|letter| !is_invisible(*letter)).map(ascii).collect()
}

/// Normalizes a phone number: 5 to 20 digits, with spaces and the usual punctuation. `None` if it is not one.
pub fn parse_phone(typed: &str) -> Option<String> {
    let phone = to_ascii_forms(typed).split_whitespace().collect::<Vec<_>>().join(" ");
    let digits = phone.chars().filter(char::is_ascii_digit).count();
    let is_allowed = |letter: char| letter.is_ascii_digit() || " +-./()".contains(letter);
    ((5..=20).contains(&digits) && phone.len() <= PHONE_MAX && phone.chars().all(is_allowed)).then_some(phone)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_country_has_a_format_with_name_and_street() {
        for (code, _) in country::all() {
            assert!(data::FORMATS.iter().any(|(known, _)| *known == code), "{code}");
            let layout = Format::of(code).layout;
            assert!(layout.contains("%N") && layout.contains("%A"), "{code}");
        }
    }

    #[test]
    fn a_region_is_found_by_any_of_its_names() {
        let written = |country, typed| Region::find(country, typed).map(|region| region.written);
        assert_eq!(written("US", "n.y."), Some("NY"));
        assert_eq!(written("CA", "québec"), Some("QC"));
        assert_eq!(written("BR", "sao paulo"), Some("SP"));
        assert_eq!(written("JP", "京都"), Some("京都府"));
        assert_eq!(written("JP", "Tōkyō"), Some("東京都"));
        assert_eq!(written("JP", "Tokyo-to"), Some("東京都"));
        assert_eq!(written("JP", "Kyoto"), Some("京都府"));
        assert_eq!(written("US", "Washington, D.C."), Some("DC"));
        assert_eq!(written("US", "Washington State"), Some("WA"));
        assert_eq!(written("IT", "Toto"), None);
        assert_eq!((written("US", "Bavaria"), written("US", "-"), written("DE", "NY")), (None, None, None));
    }

    #[test]
    fn phone_numbers_are_normalized() {
        assert_eq!(parse_phone("\u{202a}+49 (30)  123\u{2011}456\u{202c}").as_deref(), Some("+49 (30) 123-456"));
        assert_eq!(parse_phone("０３ー１２３４ー５６７８").as_deref(), Some("03-1234-5678"));
        for wrong in ["", "123", "call me", "=1+12345", "123456789012345678901"] {
            assert_eq!(parse_phone(wrong), None, "{wrong}");
        }
    }
}
