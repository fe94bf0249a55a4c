use super::*;
use crate::machine::state_machine::testing::location;

fn terms() -> SaleTerms {
    let taxed = |code, postage, rate| Destination { tax_rate: Some(rate), ..Destination::new(location(code), postage) };
    let ships_to = vec![
        taxed("CH", 900, 0),
        Destination::excluded(location("RU")),
        Destination::new(location("US"), 500),
        taxed("US-CA", 500, 7_250),
        Destination::excluded(location("US-HI")),
        Destination::new(location("US-WA"), 500),
        Destination::new(Country::OTHER, 2_490),
    ];
    SaleTerms { ships_to, tax_rate: Some(19_000), ..SaleTerms::default() }
}

#[test]
fn most_specific_destination_applies() {
    let terms = terms();
    let postage = |code| terms.destination(location(code)).map(|destination| destination.postage);
    assert_eq!(["CH", "FR", "RU", "US-OR", "US-HI"].map(postage), [Some(900), Some(2_490), None, Some(500), None]);
    let tax_rate = |code| terms.tax_rate(Some(location(code)));
    assert_eq!(["CH", "FR", "US-CA"].map(tax_rate), [Some(0), Some(19_000), Some(7_250)]);
    assert_eq!(terms.tax_rate(None), Some(19_000));
}

#[test]
fn region_is_required_and_stored_only_where_rates_depend_on_it() {
    let terms = terms();
    let served = |code| terms.served_location(location(code).country, location(code).region);
    assert_eq!(["US", "US-HI", "RU"].map(served), [None; 3]);
    assert_eq!(["US-OR", "CA-ON"].map(served), [Some(location("US-OR")), Some(location("CA"))]);
}

#[test]
fn locations_are_alike_if_postage_and_tax_are() {
    let terms = terms();
    let is_like_oregon = |code| terms.charges_alike(location("US-OR"), location(code));
    assert_eq!(["US-TX", "US-WA", "US-CA", "US-HI"].map(is_like_oregon), [true, true, false, false]);
}
