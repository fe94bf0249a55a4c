//! Formats and parses amounts of money.

use livedrop_proto::input::parse_amount;
use livedrop_proto::rest::Money;

/// `49.99 EUR`
pub fn show(money: &Money) -> String {
    format!("{} {}", money.decimal(), money.currency)
}

/// Parses `49.99` as an amount of a currency.
pub fn read(text: &str, currency: &str) -> Result<Money, String> {
    parse_amount(text, currency).map_err(|why| why.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_shown_as_they_are_read() {
        for (text, currency, amount) in
            [("49.99", "EUR", 4_999), ("0.05", "USD", 5), ("1500", "JPY", 1_500), ("1.250", "KWD", 1_250)]
        {
            let money = read(text, currency).expect("an amount");
            assert_eq!(money.amount, amount, "{text} {currency}");
            assert_eq!(show(&money), format!("{text} {currency}"));
        }
        assert_eq!(read("7.5", "EUR").map(|money| money.amount), Ok(750));
        assert_eq!(read("7", "EUR").map(|money| money.amount), Ok(700));
    }

    #[test]
    fn invalid_amounts_are_refused() {
        for text in ["", "-1", "1,500", "1.", ".5", "1.999", "1e3", "99999999999999999999"] {
            assert!(read(text, "EUR").is_err(), "{text}");
        }
        assert!(read("1.5", "JPY").is_err());
    }
}
