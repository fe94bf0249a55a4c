//! What a seller types as a destination: a country, or a state or province of one.

use super::address::{Region, fold, territory_of_state};

/// The countries whose regions are known.
const WITH_REGIONS: [&str; 9] = ["US", "CA", "AU", "BR", "ES", "IN", "IT", "JP", "MX"];
/// No country and region together have more characters.
const TYPED_MAX: usize = 100;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Place {
    /// The code of a country, or of a group of countries.
    pub country: &'static str,
    /// See [`Region::code`]. Absent for the whole country.
    pub region: Option<String>,
}

impl Place {
    pub fn country(country: &'static str) -> Self {
        Place { country, region: None }
    }

    /// Addresses in a region such as Puerto Rico have a country code of their own.
    pub fn of(region: &Region) -> Self {
        let as_region = || Place { country: region.country, region: Some(region.code()) };
        territory_of_state(region).map_or_else(as_region, Place::country)
    }
}

/// What a text can mean: `USA`, `US-CA`, `California, United States` or `Calif.`. A country goes before a region of the
/// same name. There are several results for a code such as `WA`, which more than one country has.
pub fn readings(typed: &str, find_country: impl Fn(&str) -> Option<&'static str>) -> Vec<Place> {
    if typed.chars().count() > TYPED_MAX {
        return Vec::new();
    }
    if let Some(country) = find_country(typed) {
        return vec![Place::country(country)];
    }
    let region_in = |country: &str, region: &str| Region::find(find_country(country)?, region);
    let mut parts = typed.match_indices([',', '-', '/', '(', ' ']).map(|(at, _)| typed.split_at(at));
    let with_country = parts.find_map(|(first, rest)| region_in(first, rest).or_else(|| region_in(rest, first)));
    match with_country {
        Some(region) => vec![Place::of(region)],
        None => WITH_REGIONS.into_iter().filter_map(|country| Region::find(country, typed)).map(Place::of).collect(),
    }
}

/// A name without case, accents and punctuation, for comparing it.
pub fn folded(name: &str) -> String {
    fold(name)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::super::country;
    use super::*;

    fn codes(typed: &str) -> Vec<String> {
        let code = |place: Place| {
            [Some(place.country), place.region.as_deref()].into_iter().flatten().collect::<Vec<_>>().join("-")
        };
        readings(typed, country::find).into_iter().map(code).collect()
    }

    #[test]
    fn countries_and_states_are_found_by_their_usual_spellings() {
        for (code, spellings) in [
            ("US", &["US", "usa", "U.S.", "U.S.A.", "the United States", "United States of America"][..]),
            ("GB", &["UK", "U.K.", "Great Britain"]),
            ("US-CA", &["California", "Calif.", "US-CA", "us ca", "CA, USA", "California (United States)"]),
            ("US-HI", &["Hawaii", "HI", "Hawai'i"]),
            ("US-GA", &["Georgia, US"]),
            ("US-NM", &["New Mexico"]),
            ("CA", &["CA"]),
            ("PR", &["Puerto Rico", "US-PR"]),
            ("JP-47", &["Okinawa", "JP-47"]),
        ] {
            for typed in spellings {
                assert_eq!(codes(typed), [code], "{typed}");
            }
        }
        assert_eq!(codes("WA"), ["US-WA", "AU-WA"]);
        assert!(codes("Califronia").is_empty() && codes("").is_empty());
    }

    /// Drops and orders store these codes.
    #[test]
    fn every_region_has_a_code_that_leads_back_to_it() {
        let with_regions = country::all().map(|(code, _)| code).filter(|code| Region::all(code).next().is_some());
        assert_eq!(with_regions.collect::<BTreeSet<_>>(), BTreeSet::from(WITH_REGIONS));
        for region in WITH_REGIONS.into_iter().flat_map(Region::all) {
            let found = Region::find(region.country, &region.code());
            assert_eq!(found.map(|found| found.name), Some(region.name), "{}", region.code());
        }
    }
}
