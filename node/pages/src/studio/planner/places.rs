//! The destinations that a row of shipping rates can name, and their names.

use livedrop_proto::input::address::Region;
use livedrop_proto::input::country::OTHER;
use livedrop_proto::input::place::{self, Place, folded};
use livedrop_translations::{Language, Text, t, text};

use crate::orders::countries;

/// Stands for the members of the European Union that have no row of their own.
pub const UNION: &str = "EU";
/// The groups of countries, with the ids of their names.
const GROUPS: [(&str, &str); 2] = [(UNION, "planner-region-eu"), (OTHER, "planner-region-other")];
/// The countries whose regions the picker offers. Those of others can be typed.
const WITH_LISTED_REGIONS: [&str; 3] = ["US", "CA", "AU"];

/// The options of the picker, the groups first.
pub fn place_names() -> Vec<String> {
    let groups = GROUPS.into_iter().map(|(_, id)| t(id));
    let wide = groups.chain(countries::all().into_iter().map(|(_, name)| name)).map(str::to_owned);
    let regions = WITH_LISTED_REGIONS.into_iter().flat_map(Region::all);
    wide.chain(regions.filter(|region| Place::of(region).region.is_some()).map(region_name)).collect()
}

/// `Germany`, `Rest of world` or `California, United States`.
pub fn name(country: &str, region: Option<&str>) -> String {
    let of_region = region.and_then(|code| Region::find(country, code)).map(region_name);
    let of_group = GROUPS.into_iter().find(|(code, _)| *code == country).map(|(_, id)| t(id));
    of_region.unwrap_or_else(|| of_group.or_else(|| countries::name(country)).unwrap_or(country).to_owned())
}

fn region_name(region: &Region) -> String {
    format!("{}, {}", region.latin(), countries::name(region.country).unwrap_or(region.country))
}

/// The code of a country or a group. Other languages count too, since the language can change while a form is open.
fn find_country(typed: &str) -> Option<&'static str> {
    let wanted = folded(typed);
    let is_meant = |(code, id): &(&str, &'static str)| {
        folded(code) == wanted || Language::ALL.into_iter().any(|language| folded(language.within(|| t(id))) == wanted)
    };
    countries::find(typed).or_else(|| GROUPS.into_iter().find(is_meant).map(|(code, _)| code))
}

/// Finds the places of a list of rows, in which the other rows decide what a short code means.
pub struct PlaceFinder {
    /// The countries that rows name beyond doubt.
    countries: Vec<&'static str>,
    /// Whether the seller deals with states, so that `CA` may be meant as California.
    expects_regions: bool,
}

impl PlaceFinder {
    pub fn new<'a>(rows: impl Iterator<Item = &'a str>, is_tax_added: bool) -> Self {
        let only_reading = |typed| <[Place; 1]>::try_from(place::readings(typed, find_country)).ok();
        let places: Vec<Place> = rows.filter_map(only_reading).flatten().collect();
        PlaceFinder {
            countries: places.iter().map(|place| place.country).collect(),
            expects_regions: is_tax_added || places.iter().any(|place| place.region.is_some()),
        }
    }

    /// The one place that a row means, or else the message for it.
    pub fn find(&self, typed: &str) -> Result<Place, Text> {
        let mut readings = place::readings(typed, find_country);
        if readings.len() > 1 && readings.iter().any(|place| self.countries.contains(&place.country)) {
            readings.retain(|place| self.countries.contains(&place.country));
        }
        if self.expects_regions && typed.len() == 2 {
            readings.extend(self.countries.iter().filter_map(|country| Region::find(country, typed)).map(Place::of));
            readings.sort();
            readings.dedup();
        }
        let quoted = |place: &Place| name(place.country, place.region.as_deref());
        match &readings[..] {
            [] => Err(text("planner-error-country")),
            [place] => Ok(place.clone()),
            [one, other, ..] => Err(text("planner-error-place-unclear")
                .with("typed", typed)
                .with("one", quoted(one))
                .with("other", quoted(other))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(rows: &[&str], is_tax_added: bool) -> String {
        match PlaceFinder::new(rows.iter().copied(), is_tax_added).find(rows[0]) {
            Ok(place) => name(place.country, place.region.as_deref()),
            Err(message) => message.to_string(),
        }
    }

    #[test]
    fn other_rows_decide_what_a_short_code_means() {
        assert_eq!(found(&["OR", "USA"], false), "Oregon, United States");
        assert_eq!(found(&["WA", "Australia"], false), "Western Australia, Australia");
        assert_eq!(found(&["CA", "U.S."], false), "Canada");
        assert_eq!(found(&["DE", "FR"], true), "Germany");
        let unclear = found(&["CA", "U.S."], true);
        assert!(unclear.contains("Canada") && unclear.contains("California, United States"), "{unclear}");
    }

    #[test]
    fn every_option_of_the_picker_is_found_in_every_language() {
        let finder = PlaceFinder::new(std::iter::empty(), false);
        for language in Language::ALL {
            for option in language.within(place_names) {
                let place = finder.find(&option).ok();
                let again = language.within(|| place.map(|place| name(place.country, place.region.as_deref())));
                assert_eq!(again, Some(option));
            }
        }
    }
}
