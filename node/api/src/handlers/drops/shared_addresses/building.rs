//! Reduces a shipping address to its building, so that different spellings compare as equal. This is a heuristic;
//! `docs/sellers/fairness.md` lists its limits.

use std::collections::BTreeMap;

use livedrop_proto::input::normalize_char;
use livedrop_proto::rest::delivery::Address;
use livedrop_search::{fold, within_edit_distance};

/// How many other streets with its postal code and house number a street is compared with, and how many of its letters.
const COMPARED_STREETS_MAX: usize = 100;
const COMPARED_LETTERS_MAX: usize = 32;

/// Street types with their other spellings, folded.
const STREET_TYPES: &[(&str, &[&str])] = &[
    ("st", &["street", "strasse", "str", "straat", "saint", "sankt"]),
    ("av", &["avenue", "ave", "avenida", "avda"]),
    ("rd", &["road"]),
    ("bd", &["boulevard", "blvd", "bvd"]),
    ("dr", &["drive"]),
    ("ln", &["lane"]),
    ("ct", &["court"]),
    ("pl", &["place", "platz", "plaza", "pza"]),
    ("sq", &["square"]),
    ("ter", &["terrace"]),
    ("hwy", &["highway"]),
    ("pkwy", &["parkway"]),
    ("cres", &["crescent"]),
    ("cir", &["circle"]),
    ("way", &["wy"]),
    ("rue", &["r"]),
    ("chemin", &["ch"]),
    ("route", &["rte"]),
    ("calle", &["c", "cl"]),
];
const DIRECTIONS: [(&str, &str); 4] = [("north", "n"), ("south", "s"), ("east", "e"), ("west", "w")];
/// Words that people often leave out.
const PARTICLES: &[&str] = &["the", "de", "del", "des", "der", "du", "la", "le", "les", "el", "l", "d"];
/// Words before a house number.
const NUMBER_SIGNS: &[&str] = &["no", "nr", "n", "num", "numero", "number"];
/// Words whose number is not the house number.
const UNITS: &[&str] = &[
    "apt",
    "apartment",
    "flat",
    "unit",
    "suite",
    "floor",
    "room",
    "whg",
    "wohnung",
    "etage",
    "app",
    "appt",
    "appartement",
    "bat",
    "batiment",
    "piso",
    "puerta",
    "depto",
    "dpto",
];

/// Country, postal code, street and house number, without the name and the apartment.
#[derive(Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Building {
    /// All but the street. A parcel with a typo here would not arrive.
    place: String,
    street: String,
}

/// Stands for all buildings that differ only by their streets. No others are ever joined.
pub type PlaceId = u64;

/// Joins the lists of buildings whose streets differ only by typos, also by way of a third spelling.
pub fn join_similar<T>(buildings: BTreeMap<Building, Vec<T>>) -> Vec<Vec<T>> {
    let (buildings, mut lists): (Vec<Building>, Vec<Vec<T>>) = buildings.into_iter().unzip();
    // The index of the list that has the entries of each building.
    let mut homes: Vec<usize> = (0..buildings.len()).collect();

    for (index, building) in buildings.iter().enumerate() {
        let at_same_place = (0..index).rev().take_while(|other| buildings[*other].place == building.place);
        let others: Vec<usize> = at_same_place.take(COMPARED_STREETS_MAX).collect();
        for other in &others {
            let home = homes[*other];
            if home == index || !are_similar(&building.street, &buildings[*other].street) {
                continue;
            }

            let entries = std::mem::take(&mut lists[home]);
            lists[index].extend(entries);
            for moved in &others {
                if homes[*moved] == home {
                    homes[*moved] = index;
                }
            }
        }
    }

    lists.retain(|list| !list.is_empty());
    lists
}

fn are_similar(one: &str, other: &str) -> bool {
    // 42nd Street is no typo of 43rd Street.
    if !one.matches(char::is_numeric).eq(other.matches(char::is_numeric)) {
        return false;
    }

    let one: Vec<char> = one.chars().take(COMPARED_LETTERS_MAX).collect();
    let other: Vec<char> = other.chars().take(COMPARED_LETTERS_MAX).collect();
    let typos = if one.len().max(other.len()) >= 7 { 2 } else { 1 };
    if within_edit_distance(&one, &other, typos) {
        return true;
    }

    // A street type that is mistyped was not shortened, and one may be left out.
    let common = one.len().min(other.len());
    common >= 4 && within_edit_distance(&one[..common], &other[..common], 1)
}

#[derive(Debug, PartialEq, Eq)]
enum Token {
    Word(String),
    /// Without leading zeros, and with a letter that is attached to it: `5a`.
    Number(String),
}

impl Building {
    /// Tells nothing about the address to somebody without the key.
    pub fn id(&self, key: &[u8; 32]) -> u128 {
        let hash = blake3::keyed_hash(key, format!("{}\n{}", self.place, self.street).as_bytes());
        u128::from_be_bytes(*hash.as_bytes().first_chunk().expect("a digest has 32 bytes"))
    }

    /// Like [`id`](Self::id), without the street.
    pub fn place_id(&self, key: &[u8; 32]) -> PlaceId {
        let hash = blake3::keyed_hash(key, self.place.as_bytes());
        PlaceId::from_be_bytes(*hash.as_bytes().first_chunk().expect("a digest has 32 bytes"))
    }

    pub fn of(address: &Address) -> Self {
        let lines = [Some(&address.line1), address.line2.as_ref()].into_iter().flatten();
        let parts = lines.flat_map(|line| line.split([',', ';'])).map(|part| without_units(tokens(part)));
        let is_care_of = |part: &[Token]| matches!(part, [Token::Word(c), Token::Word(o), ..] if c == "c" && o == "o");
        let parts: Vec<Vec<Token>> = parts.filter(|part| !part.is_empty() && !is_care_of(part)).collect();
        let (street, house) = match address.country.as_str() {
            // District, block and building are numbered, and streets have no names.
            "JP" if parts.iter().flatten().any(is_number) => {
                let numbers = parts.iter().flatten().filter(|token| is_number(token)).take(3);
                (String::new(), numbers.map(Token::text).collect::<Vec<_>>().join("-"))
            }
            country => street_and_house(&street_part(parts), country),
        };
        Building { place: format!("{} {} {house}", address.country, area(address)), street }
    }
}

impl Token {
    fn text(&self) -> &str {
        let (Token::Word(text) | Token::Number(text)) = self;
        text
    }
}

fn is_number(token: &Token) -> bool {
    matches!(token, Token::Number(_))
}

/// Whether it is a word, and not just the letter of a house or an apartment.
fn is_name(token: &Token) -> bool {
    matches!(token, Token::Word(word) if word.len() > 1)
}

/// The postal code without a country prefix or a ZIP+4 extension. The city where there is none.
fn area(address: &Address) -> String {
    let compact = |text: &str| words(text).collect::<String>();
    let is_prefix = |prefix: &str| prefix.len() <= 3 && prefix.bytes().all(|byte| byte.is_ascii_alphabetic());
    let code = address.postal_code.split_once('-').filter(|(prefix, _)| is_prefix(prefix));
    match compact(code.map_or(address.postal_code.as_str(), |(_, rest)| rest)) {
        code if code.is_empty() => compact(&address.city),
        code if address.country == "US" => code.chars().take(5).collect(),
        code => code,
    }
}

/// In lower case, without accents and punctuation, and with ASCII digits.
fn words(text: &str) -> impl Iterator<Item = String> {
    let is_separator = |letter: char| letter.is_whitespace() || letter.is_ascii_punctuation();
    let text: String = text.chars().map(normalize_char).collect();
    let folded: Vec<String> = text.split(is_separator).map(|word| fold(word).replace('ß', "ss")).collect();
    let folded = folded.join(" ").replace(['\u{200b}', '\u{2060}', '\u{feff}'], "");
    let words = folded.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.map(str::to_owned).collect::<Vec<_>>().into_iter()
}

fn tokens(text: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    for word in words(text) {
        let runs = word.as_bytes().chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit());
        let mut runs = runs.map(String::from_utf8_lossy).peekable();
        while let Some(run) = runs.next() {
            let digits = run.trim_start_matches('0');
            tokens.push(if !run.as_bytes()[0].is_ascii_digit() {
                Token::Word(run.to_string())
            } else if runs.next_if(|suffix| ["st", "nd", "rd", "th"].contains(&&**suffix)).is_some() {
                // `42nd` names a street or a floor.
                Token::Word(digits.to_owned())
            } else {
                Token::Number(format!("{digits}{}", runs.next_if(|suffix| suffix.len() == 1).unwrap_or_default()))
            });
        }
    }
    tokens
}

/// Removes `Apt 2` and `Flat B`, but not the first word of `Flat Rock Road`.
fn without_units(tokens: Vec<Token>) -> Vec<Token> {
    let (mut kept, mut tokens) = (Vec::new(), tokens.into_iter().peekable());
    while let Some(token) = tokens.next() {
        if !UNITS.contains(&token.text()) || tokens.next_if(|next| !is_name(next)).is_none() {
            kept.push(token);
        }
    }
    kept
}

/// The tokens of street and house number. They may be in two parts, as in `Calle Mayor, 5` and `12, rue Haute`.
fn street_part(mut parts: Vec<Vec<Token>>) -> Vec<Token> {
    let has_number = |part: &Vec<Token>| part.iter().any(is_number);
    let has_name = |part: &Vec<Token>| part.iter().any(|token| is_name(token) && !NUMBER_SIGNS.contains(&token.text()));
    let range = match parts.iter().position(has_number) {
        None => 0..parts.len().min(1),
        Some(index) if has_name(&parts[index]) => index..index + 1,
        // An apartment, or a customer number at a locker, before the street.
        Some(0) if parts.get(1).is_some_and(|next| has_number(next) && has_name(next)) => 1..2,
        Some(0) => 0..parts.len().min(2),
        Some(index) => index - 1..index + 1,
    };
    parts.drain(range).flatten().collect()
}

fn street_and_house(tokens: &[Token], country: &str) -> (String, String) {
    let leading = tokens.iter().take_while(|token| is_number(token)).count();
    if leading > 0 {
        // `2/5 Main St` is unit 2 of house 5 there. Elsewhere a second number is a range or an apartment.
        let house = &tokens[if matches!(country, "AU" | "NZ" | "CA") { leading - 1 } else { 0 }];
        let street = tokens[leading..].split(is_number).next().unwrap_or_default();
        // What follows the street type describes the way to the door.
        let end = street.iter().rposition(|token| street_type(token.text()).is_some() && is_name(token));
        let end = end.filter(|end| *end > 0).map_or(street.len(), |end| end + 1);
        return (street_name(&street[..end]), house.text().to_owned());
    }
    let is_generic = |token: &Token| street_type(token.text()).is_some() || PARTICLES.contains(&token.text());
    let mut numbers = (0..tokens.len()).filter(|index| is_number(&tokens[*index]));
    let index = match (numbers.next(), numbers.next()) {
        // In `Straße des 17. Juni 5` the first number is part of the name.
        (Some(first), Some(second)) if tokens[..first].iter().all(is_generic) => second,
        (Some(first), _) => first,
        (None, _) => return (street_name(tokens), String::new()),
    };
    let signs = tokens[1..index].iter().rev().take_while(|token| NUMBER_SIGNS.contains(&token.text())).count();
    let letter = tokens.get(index + 1).filter(|token| !is_number(token) && !is_name(token));
    (street_name(&tokens[..index - signs]), [tokens[index].text(), letter.map_or("", Token::text)].concat())
}

fn street_type(word: &str) -> Option<&'static str> {
    STREET_TYPES.iter().find(|(short, others)| *short == word || others.contains(&word)).map(|(short, _)| *short)
}

/// The words without spaces, each in one of its spellings.
fn street_name(tokens: &[Token]) -> String {
    let mut name = String::new();
    for word in tokens.iter().map(Token::text).filter(|word| !PARTICLES.contains(word)) {
        // German and Dutch join the street type to the name.
        let suffix = ["strasse", "str", "straat", "platz"].into_iter().find(|suffix| word.ends_with(suffix));
        let (stem, last) = word.split_at(suffix.map_or(0, |suffix| word.len() - suffix.len()));
        let direction = DIRECTIONS.iter().find(|(long, _)| *long == last).map(|(_, short)| *short);
        name.extend([stem, street_type(last).or(direction).unwrap_or(last)]);
    }
    // `Mühlenweg` was folded to `muhlenweg`, and is also written `Muehlenweg`.
    name.replace("ae", "a").replace("oe", "o").replace("ue", "u")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// `COUNTRY|postal code|line 1|line 2`
    fn building(text: &str) -> Building {
        let mut fields = text.split('|').map(str::to_owned);
        let mut next = || fields.next().unwrap_or_default();
        let (country, postal_code, line1, line2) = (next(), next(), next(), Some(next()));
        let (name, city) = (text.to_owned(), "Town".to_owned());
        Building::of(&Address { name, line1, line2, postal_code, city, region: None, country })
    }

    /// Each list has the spellings of one building.
    const BUILDINGS: &[&[&str]] = &[
        &[
            "DE|01067|Hauptstr. 5",
            "DE|01067|HAUPTSTRASSE 5",
            "DE|D-01067|Hauptstraße 05",
            "DE|01 067|Haupt-Straße Nr. 5",
            "DE|01067|Hauptstr.5, 3. OG links",
            "DE|01067|Hauptstraße 5 Hinterhaus 2",
            "DE|01067|Hauptstraße|5",
            "DE|01067|c/o Studio 54|Hauptstr 5",
            "DE|01067|Lampen GmbH|Hauptstr 5",
            "DE|01067|5 Hauptstrasse",
            "DE|01067|Ｈａｕｐｔ\u{200b}str ５",
        ],
        &["DE|01067|Hauptstr. 5a", "DE|01067|Hauptstraße 5 A"],
        &["DE|01067|Hauptstr. 15"],
        &["DE|01067|Hauptplatz 5", "DE|01067|Hauptpl. 5"],
        &["DE|01069|Hauptstr. 5"],
        &["AT|01067|Hauptstr. 5", "AT|01067|Hauptstraße 5/2/14"],
        &["DE|01067|Mühlenweg 1", "DE|01067|Muehlenweg 1", "DE|01067|Mu\u{308}hlen Weg 1"],
        &["DE|10623|Straße des 17. Juni 5", "DE|10623|Str. des 17 Juni 5"],
        &["DE|10623|Straße des 17. Juni 135"],
        &["DE|01067|Packstation 123|98765432", "DE|01067|12345678|Packstation 123"],
        &[
            "US|10001|5 Main St.",
            "US|10001|5 Main Street Apt 2",
            "US|10001-1234|5 MAIN ST #7B",
            "US|10001|5 Main Street|Suite 300",
            "US|10001|Apt 2, 5 Main St",
            "US|10001|Unit B 5 Main St",
            "US|10001|2nd floor|5 Main St rear XKCD",
        ],
        &["US|10001|5 Main Ave"],
        &["US|10001|5 N Main St", "US|10001|5 North Main Street"],
        &["US|10001|5 W 42nd St", "US|10001|5 West 42nd Street, Floor 3"],
        &["US|10001|5 W 43rd St"],
        &["US|10001|5 Flat Rock Road", "US|10001|5 Flat Rock Rd"],
        &["US|10001|PO Box 5", "US|10001|P.O. Box 5"],
        &["GB|SW1A 2AA|10 St. John's Road", "GB|sw1a2aa|Flat 3|10 Saint John’s Rd"],
        &["GB|SW1A 2AA|Rose Cottage", "GB|SW1A 2AA|ROSE COTTAGE|Back door"],
        &["GB|SW1A 2AA|Ivy Cottage"],
        &["AU|2000|2/5 George St", "AU|2000|5 George Street"],
        &["FR|75002|12, rue de la Paix", "FR|75002|12 r. Paix|Bât. B", "FR|75002|12 Rue de la Paix appt 4"],
        &["ES|28013|Calle Mayor, 5, 3º izq.", "ES|28013|C/ Mayor nº 5", "ES|28013|Calle Mayor 5 piso 2"],
        &["JP|104-0061|銀座1丁目2番3号", "JP|1040061|1-2-3 Ginza|Room 405"],
        &["JP|104-0061|1-2-4 Ginza"],
        &["AE||Marina Walk 5", "AE||marina walk ٥"],
    ];

    #[test]
    fn spellings_of_a_building_are_equal_and_other_buildings_are_not() {
        let mut seen = std::collections::HashSet::new();
        for spellings in BUILDINGS {
            for spelling in *spellings {
                assert_eq!(building(spelling), building(spellings[0]), "{spelling}");
            }
            assert!(seen.insert(building(spellings[0])), "{}", spellings[0]);
        }
    }

    #[test]
    fn typos_in_the_street_are_joined_and_other_streets_are_not() {
        let doors: [&[&str]; 8] = [
            &["Hauptstraße 5", "Haubtstr. 5", "Hauptstrase 5", "Huaptstrasse 5", "Auptstr 5", "Hauptsrtasse 5"],
            &["Hauptstraße 6"],
            &["Lindenweg 5", "Lindnweg 5", "Linden Wegg 5", "Am Lindenweg 5"],
            &["Birkenweg 5"],
            &["5 Main Street", "5 Mian St", "5 Main Stret", "5 Main"],
            &["5 Oak St"],
            &["5 W 42nd St"],
            &["5 W 43rd St"],
        ];
        let mut buildings = BTreeMap::<Building, Vec<usize>>::new();
        for (door, spellings) in doors.iter().enumerate() {
            for spelling in *spellings {
                buildings.entry(building(&format!("DE|01067|{spelling}"))).or_default().push(door);
            }
        }

        let mut groups = join_similar(buildings);
        groups.sort();
        let expected: Vec<_> = doors.iter().enumerate().map(|(door, spellings)| vec![door; spellings.len()]).collect();
        assert_eq!(groups, expected);
    }

    proptest! {
        #[test]
        fn any_text_has_a_building_of_its_country(lines in "([ ,|/0-9a-cß-]|\\PC|apt|nr|str){0,30}") {
            let Building { place, .. } = building(&format!("DE|{lines}"));
            prop_assert!(place.starts_with("DE "));
        }
    }
}
