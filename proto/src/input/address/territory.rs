//! Places that have a country code of their own, but share the postal codes of another country.

use super::{Region, to_ascii_forms};

/// The beginnings of postal codes, each with its territory. The first match counts.
type Beginnings = &'static [(&'static str, &'static str)];

#[rustfmt::skip]
const MAINLANDS: [(&str, Beginnings); 9] = [
    ("AU", &[("2899", "NF"), ("6798", "CX"), ("6799", "CC")]),
    ("CH", &[("9485", "LI"), ("9486", "LI"), ("9487", "LI"), ("9488", "LI"), ("9489", "LI"), ("949", "LI")]),
    ("DK", &[("39", "GL")]),
    ("FI", &[("22", "AX")]),
    ("FR", &[
        ("97133", "BL"), ("9709", "BL"), ("97150", "MF"), ("9705", "MF"), ("9706", "MF"), ("9707", "MF"), ("971", "GP"),
        ("972", "MQ"), ("973", "GF"), ("974", "RE"), ("975", "PM"), ("976", "YT"), ("977", "RE"), ("978", "RE"),
        ("980", "MC"), ("984", "TF"), ("986", "WF"), ("987", "PF"), ("988", "NC"),
    ]),
    ("GB", &[
        ("JE", "JE"), ("GY", "GG"), ("IM", "IM"), ("GX11", "GI"), ("FIQQ", "FK"), ("SIQQ", "GS"), ("STHL", "SH"),
        ("TKCA", "TC"), ("PCRN", "PN"), ("BBND", "IO"),
    ]),
    ("IT", &[("00120", "VA"), ("4789", "SM")]),
    ("NO", &[("917", "SJ"), ("8099", "SJ")]),
    ("US", &[
        ("006", "PR"), ("007", "PR"), ("009", "PR"), ("008", "VI"), ("96799", "AS"), ("96939", "PW"), ("96940", "PW"),
        ("9691", "GU"), ("9692", "GU"), ("9693", "GU"), ("9694", "FM"), ("9695", "MP"), ("9696", "MH"), ("9697", "MH"),
    ]),
];

/// The postal codes that a country shares with others.
fn shared_codes(country: &str) -> Option<&'static (&'static str, Beginnings)> {
    let has = |beginnings: Beginnings| beginnings.iter().any(|(_, territory)| *territory == country);
    MAINLANDS.iter().find(|(mainland, beginnings)| *mainland == country || has(beginnings))
}

/// Whether a postal code can put an address of this country into another one.
pub fn shares_postal_codes(country: &str) -> bool {
    shared_codes(country).is_some()
}

/// The country code of a region of the United States that is a territory.
pub(in crate::input) fn territory_of_state(region: &Region) -> Option<&'static str> {
    let (_, beginnings) = shared_codes(region.country).filter(|_| region.country == "US")?;
    beginnings.iter().map(|(_, territory)| *territory).find(|territory| *territory == region.written)
}

/// The territory that a postal code is in, such as `RE` for 97400 in France or in Réunion. `None` for the mainland. The
/// first part of a code, which is all that a wallet reveals before the payment, is enough.
pub fn territory(country: &str, postal_code: &str) -> Option<&'static str> {
    let (mainland, beginnings) = shared_codes(country)?;
    let mut code = to_ascii_forms(postal_code).to_ascii_uppercase();
    code.retain(|letter| letter.is_ascii_alphanumeric());
    // Elsewhere letters are a prefix, as in `F-97400`.
    let code = code.trim_start_matches(|letter: char| letter.is_ascii_alphabetic() && *mainland != "GB");
    beginnings.iter().find(|(beginning, _)| code.starts_with(beginning)).map(|(_, territory)| *territory)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::country;

    #[test]
    fn the_postal_code_decides() {
        for (chosen, postal_code, expected) in [
            ("FR", "97400", "RE"),
            ("FR", "F-98 714", "PF"),
            ("FR", "９７２００", "MQ"),
            ("GP", "97150", "MF"),
            ("GB", "je2", "JE"),
            ("GB", "GY1 1AA", "GG"),
            ("FI", "AX-22100", "AX"),
            ("DK", "3900", "GL"),
            ("US", "00901-1234", "PR"),
            ("RE", "97400", "RE"),
        ] {
            assert_eq!(territory(chosen, postal_code), Some(expected), "{chosen} {postal_code}");
        }
        for (chosen, postal_code) in [("FR", "20000"), ("FR", ""), ("DE", "97400"), ("GB", "IP1 1AA"), ("US", "96813")]
        {
            assert_eq!(territory(chosen, postal_code), None, "{chosen} {postal_code}");
        }
    }

    #[test]
    fn every_territory_is_a_country_that_a_drop_can_ship_to() {
        for (_, territory) in MAINLANDS.iter().flat_map(|(_, beginnings)| *beginnings) {
            assert!(country::name(territory).is_some(), "{territory}");
        }
    }
}
