//! Addresses as they are written on labels.

use super::{Format, Region, fold, is_latin};
use crate::rest::delivery::Address;

/// The lines of a label in the order of the address's country. The last one is `country_name` in capitals.
///
/// The API accepts parts that the country's addresses do not have. They are kept, on a line of their own.
pub fn lines(address: &Address, country_name: &str) -> Vec<String> {
    let parts = Parts::of(address);
    let mut lines: Vec<String> = parts.layout.lines().map(|line| parts.fill(line)).collect();
    lines.push(parts.without_a_place());
    let mut lines: Vec<String> = lines.iter().flat_map(|line| line.lines()).map(str::to_owned).collect();
    let country = country_name.to_uppercase();
    if !country.is_empty() && !lines.contains(&country) {
        lines.push(country);
    }
    lines
}

/// City, region and postal code on one line, as in `01067 Dresden` or `Cupertino, CA 95014`.
pub fn place(address: &Address) -> String {
    let parts = Parts { name: "", street: String::new(), ..Parts::of(address) };
    let lines = parts.layout.lines().map(|line| parts.fill(line)).chain([parts.without_a_place()]);
    lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join(" ")
}

struct Parts<'a> {
    layout: String,
    name: &'a str,
    street: String,
    city: &'a str,
    region: &'a str,
    postal_code: &'a str,
}

impl<'a> Parts<'a> {
    fn of(address: &'a Address) -> Self {
        let Address { name, line1, line2, postal_code, city, region, country } = address;
        let format = Format::of(country);
        let is_latin = is_latin(line1) && is_latin(city);
        let layout = if is_latin && !format.latin_layout.is_empty() { format.latin_layout } else { format.layout };
        // The data has the Japanese city in the street lines, but orders have it separately.
        let layout = match (country.as_str(), is_latin) {
            ("JP", true) => layout.replace("%A, %S", "%A\n%C, %S"),
            ("JP", false) => layout.replace("%S\n%A", "%S%C%A"),
            _ => layout.to_owned(),
        };
        let region = region.as_deref().unwrap_or_default();
        let region = match Region::find(country, region) {
            Some(known) if is_latin && !known.latin_name.is_empty() => known.latin_name,
            Some(known) => known.written,
            None => region,
        };
        // A city that is its own region or country is named once.
        let is_twice = fold(city) == fold(region);
        let is_implied = is_twice || crate::input::country::name(country).is_some_and(|name| fold(name) == fold(city));
        let has_city = layout.contains("%C");
        Parts {
            name,
            street: [Some(line1.as_str()), line2.as_deref()].into_iter().flatten().collect::<Vec<_>>().join("\n"),
            city: if !has_city && is_implied { "" } else { city },
            region: if has_city && is_twice { "" } else { region },
            postal_code,
            layout,
        }
    }

    fn value(&self, letter: char) -> &str {
        match letter {
            'N' => self.name,
            'A' => &self.street,
            'C' => self.city,
            'S' => self.region,
            'Z' => self.postal_code,
            _ => "",
        }
    }

    /// Fills in a line of the layout. The text before a part, such as `, ` or `CH-`, is left out with the part.
    fn fill(&self, layout: &str) -> String {
        let mut pieces = layout.split('%');
        let mut before = pieces.next().unwrap_or_default();
        if before == layout {
            return layout.to_owned();
        }
        let mut line = String::new();
        for (index, piece) in pieces.enumerate() {
            let mut letters = piece.chars();
            let value = letters.next().map_or("", |letter| self.value(letter));
            if !value.is_empty() {
                let is_prefix = index == 0;
                if is_prefix && !value.starts_with(before) || !is_prefix && !line.is_empty() {
                    line.push_str(before);
                }
                // Only Chinese and Japanese join parts without a space.
                if before.is_empty() && !line.is_empty() && is_latin(value) && is_latin(&line) {
                    line.push(' ');
                }
                line.push_str(value);
            }
            before = letters.as_str();
        }
        line
    }

    fn without_a_place(&self) -> String {
        let missing = ['C', 'S', 'Z'].into_iter().filter(|letter| !self.layout.contains(&format!("%{letter}")));
        let values = missing.map(|letter| self.value(letter)).filter(|value| !value.is_empty());
        // Some layouts have the region as fixed text, such as `PR`.
        values.filter(|value| !self.layout.split([' ', '\n']).any(|word| word == *value)).collect::<Vec<_>>().join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::country;

    fn address(country: &str, postal_code: &str, city: &str, region: Option<&str>) -> Address {
        Address {
            name: "Ada".into(),
            line1: "1 Main St".into(),
            line2: Some("Flat 2".into()),
            postal_code: postal_code.into(),
            city: city.into(),
            region: region.map(str::to_owned),
            country: country.into(),
        }
    }

    #[test]
    fn no_part_is_lost_in_any_country() {
        for (code, name) in country::all() {
            let label = lines(&address(code, "77777", "Town", Some("Shire")), name);
            for part in ["Ada", "1 Main St", "Flat 2", "77777", "Town", "Shire", &name.to_uppercase()] {
                assert!(label.iter().any(|line| line.contains(part)), "{code} lacks {part}: {label:?}");
            }
            assert!(label.iter().all(|line| !line.is_empty() && !line.contains('%')), "{code}: {label:?}");
        }
    }

    #[test]
    fn separators_and_prefixes_need_their_part() {
        assert_eq!(place(&address("US", "95014", "Cupertino", Some("california"))), "Cupertino, CA 95014");
        assert_eq!(place(&address("US", "", "Cupertino", None)), "Cupertino");
        assert_eq!(place(&address("CH", "", "Bern", None)), "Bern");
        assert_eq!(place(&address("CH", "CH-3011", "Bern", None)), "CH-3011 Bern");
        assert_eq!(place(&address("PR", "00930", "San Juan", Some("PR"))), "San Juan PR 00930");
    }
}
