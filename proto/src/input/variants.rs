//! The variants of a product as text, for forms, the command line and table cells.

use std::collections::HashSet;

use super::{InputError, parse_amount, single_line, trim_invisible, twice};
use crate::rest::models::NewVariant;

/// Parses one variant per line, with its price after `=` if it has its own: `A1 = 145.00`. A line without `=` may list
/// several: `S, M, L`.
pub fn parse_variants(text: &str, currency: &str) -> Result<Vec<NewVariant>, InputError> {
    let (mut variants, mut known) = (Vec::new(), HashSet::new());
    for line in text.split(['\n', '\r']).map(trim_invisible) {
        let (names, price) = match line.rsplit_once('=').map(|(name, price)| (trim_invisible(name), price)) {
            Some(("", _)) => return Err(invalid!("input-variant-name", "`{line}` has no name before the =", line)),
            Some((name, "")) => (vec![name], None),
            // `A4 = 30, A1 = 145` would be one variant with a strange name.
            Some((name, _)) if is_list_with_prices(name, currency) => {
                return Err(invalid!(
                    "input-variant-several",
                    "`{line}` may be several variants; write each on its own line",
                    line
                ));
            }
            Some((name, price)) => (vec![name], Some(parse_amount(price, currency)?)),
            // A comma without a space is part of a number, as in `38,5`.
            None => (line.split(';').flat_map(|part| part.split(", ")).map(trim_invisible).collect(), None),
        };
        for name in names.into_iter().map(single_line).filter(|name| !name.is_empty()) {
            if !known.insert(name.clone()) {
                return Err(twice(&name));
            }
            variants.push(NewVariant { name, price: price.clone() });
        }
    }
    Ok(variants)
}

fn is_list_with_prices(name: &str, currency: &str) -> bool {
    let after_sign = name.split_once('=').and_then(|(_, rest)| rest.split_once([',', ';']));
    after_sign.is_some_and(|(price, _)| parse_amount(price, currency).is_ok())
}

/// Formats variants as [`parse_variants`] reads them.
pub fn format_variants(variants: &[NewVariant]) -> String {
    let line = |NewVariant { name, price }: &NewVariant| match price {
        Some(price) => format!("{name} = {}", price.decimal()),
        None if name.contains(['=', ';']) || name.contains(", ") => format!("{name} ="),
        None => name.clone(),
    };
    variants.iter().map(line).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variants_are_read_and_written_again() {
        let variants = parse_variants(" S, M;38,5\r\n\r\nA1=145,5 €\nRed, large =\nE=mc2 = 9", "EUR").expect("valid");
        let text = format_variants(&variants);
        assert_eq!(text, "S\nM\n38,5\nA1 = 145.50\nRed, large =\nE=mc2 = 9.00");
        assert_eq!(parse_variants(&text, "EUR"), Ok(variants));
    }

    #[test]
    fn unclear_variants_are_reported() {
        for (text, why) in [
            ("M\nM = 5", "`M` is there twice"),
            ("= 5", "no name"),
            ("M = five", "`five`"),
            ("A4 = 30, A1 = 145", "several variants"),
        ] {
            let error = parse_variants(text, "EUR").expect_err(text).to_string();
            assert!(error.contains(why), "{error}");
        }
    }
}
