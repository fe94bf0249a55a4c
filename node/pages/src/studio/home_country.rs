//! The country of a seller, from which the currency and the destinations of their forms start.

use livedrop_proto::input::address::Region;
use livedrop_proto::rest::operations as op;

use crate::orders::countries;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;

/// The countries that have one of the currencies of the product form to themselves.
const CURRENCIES: [(&str, &str); 6] =
    [("US", "USD"), ("GB", "GBP"), ("CH", "CHF"), ("JP", "JPY"), ("CA", "CAD"), ("AU", "AUD")];

/// The countries whose addresses end with a state and a postal code, with the lengths that the code can have.
const WITH_STATE_LAST: [(&str, [usize; 2]); 3] = [("US", [5, 10]), ("CA", [6, 6]), ("AU", [4, 4])];

/// That of the address in their seller details, or else of their account for payments.
pub async fn load(context: &RequestContext) -> Result<Option<&'static str>, PageError> {
    let details = context.api().get_optional(op::ReadSellerDetails::new()).await?;
    if let Some(country) = details.and_then(|details| of_address(details.address.as_deref()?)) {
        return Ok(Some(country));
    }
    // The route is closed in a shop without such accounts.
    let payments = context.api().get(op::ReadSellerPayments::new()).await.ok();
    Ok(payments.and_then(|payments| countries::find(&payments.account?.country)))
}

pub fn currency_of(country: &str) -> Option<&'static str> {
    CURRENCIES.into_iter().find(|(code, _)| *code == country).map(|(_, currency)| currency)
}

pub fn of_currency(currency: &str) -> Option<&'static str> {
    CURRENCIES.into_iter().find(|(_, code)| *code == currency).map(|(country, _)| country)
}

/// Whether shops there state their prices without tax.
pub fn adds_tax(country: &str) -> bool {
    matches!(country, "US" | "CA")
}

/// The country that an address ends with, or that its state and postal code imply.
fn of_address(address: &str) -> Option<&'static str> {
    let last = address.trim().rsplit(['\n', ',']).next()?.trim();
    // Other pairs of letters are more often a state than a country.
    let is_name = last.len() > 2 || matches!(last, "US" | "UK");
    countries::find(last).filter(|_| is_name).or_else(|| of_state_and_postal_code(last))
}

fn of_state_and_postal_code(line: &str) -> Option<&'static str> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let state = words.iter().rposition(|word| !word.contains(|letter: char| letter.is_ascii_digit()))?;
    let code_length: usize = words[state + 1..].iter().map(|word| word.len()).sum();
    let has_state =
        |country: &str| (0..=state).any(|first| Region::find(country, &words[first..=state].concat()).is_some());
    let mut fitting = WITH_STATE_LAST.into_iter().filter(|(_, lengths)| lengths.contains(&code_length));
    fitting.find(|(country, _)| has_state(country)).map(|(country, _)| country)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn country_is_read_from_the_end_of_an_address() {
        for (address, country) in [
            ("12 Fern Road\nOakland, CA 94607", Some("US")),
            ("5 Main Street, Albany New York 12207-1000", Some("US")),
            ("12 Fern Road, Oakland, U.S.A.\n", Some("US")),
            ("1 King Street, Toronto ON M5V 2T6", Some("CA")),
            ("3 Hay Street, Perth WA 6000", Some("AU")),
            ("Hauptstraße 5\n01067 Dresden\nDeutschland", Some("DE")),
            ("12 Fern Road, Oakland, CA", None),
            ("Hauptstraße 5, 01067 Dresden", None),
        ] {
            assert_eq!(of_address(address), country, "{address}");
        }
    }
}
