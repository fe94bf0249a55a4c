//! Amounts in Stripe's units, and their limits (<https://docs.stripe.com/currencies>). Stripe's units are those of ISO
//! 4217, except for these:
//!
//! | currency | ISO 4217 | Stripe |
//! |---|---|---|
//! | ISK, UGX | no decimals | two decimals, which must be 0 |
//! | MGA | two decimals | no decimals |
//! | BHD, JOD, KWD, OMR, TND | three decimals | three decimals, the last of which must be 0 |

use livedrop_domain::{Currency, Money, min_charge};
use livedrop_proto::rest;

/// The largest amount in Stripe's units, for cards. A card network may take less; Stripe then declines the payment.
const AMOUNT_MAX: u64 = 999_999_999_999;
/// The currencies that Stripe charges. Accounts in some countries have fewer.
const CURRENCIES: &str = "\
    AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BHD BIF BMD BND BOB BRL BSD BWP BYN BZD CAD CDF CHF CLP CNY \
    COP CRC CVE CZK DJF DKK DOP DZD EGP ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR \
    ISK JMD JOD JPY KES KGS KHR KMF KRW KWD KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MUR MVR MWK MXN \
    MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SEK SGD SHP SLE \
    SOS SRD STD SZL THB TJS TND TOP TRY TTD TWD TZS UAH UGX USD UYU UZS VND VUV WST XAF XCD XCG XOF XPF YER ZAR ZMW";

/// The ratio of Stripe's unit to ours.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scale {
    /// The same unit.
    Same,
    /// Stripe counts in hundredths of our unit.
    Finer,
    /// Stripe counts in hundreds of our unit.
    Coarser,
}

impl Scale {
    pub fn of(currency: Currency) -> Self {
        match currency.as_str() {
            "ISK" | "UGX" => Scale::Finer,
            "MGA" => Scale::Coarser,
            _ => Scale::Same,
        }
    }

    /// Converts to Stripe's unit; `None` when the amount is not divisible.
    pub fn to_stripe(self, amount: u64) -> Option<u64> {
        match self {
            Scale::Same => Some(amount),
            Scale::Finer => amount.checked_mul(100),
            Scale::Coarser => amount.is_multiple_of(100).then_some(amount / 100),
        }
    }

    /// Converts an amount in Stripe's unit to the shop's.
    pub fn to_shop(self, amount: u64) -> u64 {
        match self {
            Scale::Same => amount,
            Scale::Finer => amount / 100,
            Scale::Coarser => amount.saturating_mul(100),
        }
    }
}

/// Why Stripe cannot charge an amount. The messages continue "the price" or "the amount".
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AmountError {
    #[error("cannot be in {0}: Stripe does not support it")]
    Currency(Currency),
    #[error("must be at least {0}, or 0: Stripe does not charge less")]
    TooSmall(String),
    #[error("must be at most {0}: Stripe does not charge more at once")]
    TooLarge(String),
    #[error("must be a multiple of {0}: Stripe does not charge smaller fractions")]
    Uneven(String),
}

/// Whether Stripe can charge this amount. Zero is never charged and always valid.
pub fn ensure_chargeable(price: Money) -> Result<(), AmountError> {
    let Money { amount, currency } = price;
    if amount == 0 {
        return Ok(());
    }
    if !CURRENCIES.split(' ').any(|code| code == currency.as_str()) {
        return Err(AmountError::Currency(currency));
    }
    let most = Scale::of(currency).to_shop(AMOUNT_MAX);
    match amount {
        _ if amount < min_charge(currency) => Err(AmountError::TooSmall(format_amount(min_charge(currency), currency))),
        _ if amount > most => Err(AmountError::TooLarge(format_amount(most, currency))),
        _ => ensure_divisible(price),
    }
}

/// Rounds a price to what Stripe can charge: three-decimal currencies lose their last digit. Buyers see the rounded
/// price.
pub fn rounded(price: Money) -> Money {
    let decimals = match price.currency.as_str() {
        "BHD" | "JOD" | "KWD" | "OMR" | "TND" => price.amount - price.amount % 10,
        _ => price.amount,
    };
    // A price never becomes zero.
    Money { amount: if decimals == 0 { price.amount } else { decimals }, ..price }
}

/// Whether the amount is divisible by Stripe's smallest step.
pub fn ensure_divisible(part: Money) -> Result<(), AmountError> {
    let step = livedrop_domain::books::connect::amount_step(part.currency);
    match part.amount.is_multiple_of(step) {
        true => Ok(()),
        false => Err(AmountError::Uneven(format_amount(step, part.currency))),
    }
}

/// The amount for the card field on the shop's pages, in Stripe's unit.
pub fn for_card_field(amount: &rest::Money) -> Option<u64> {
    Scale::of(amount.currency.parse().ok()?).to_stripe(amount.amount)
}

fn format_amount(amount: u64, currency: Currency) -> String {
    format!("{} {currency}", rest::Money { amount, currency: currency.to_string() }.decimal())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn money(amount: u64, currency: &str) -> Money {
        Money { amount, currency: currency.parse().expect("three letters") }
    }

    #[test]
    fn amounts_are_converted_to_stripes_units() {
        for (amount, currency, there) in [
            (4_999, "EUR", Some(4_999)),
            (5_000, "JPY", Some(5_000)),
            (5_000, "ISK", Some(500_000)),
            (5_000, "UGX", Some(500_000)),
            (500_000, "MGA", Some(5_000)),
            (500_050, "MGA", None),
            (18_600, "KWD", Some(18_600)),
        ] {
            let scale = Scale::of(money(0, currency).currency);
            assert_eq!(scale.to_stripe(amount), there, "{currency}");
            assert_eq!(for_card_field(&rest::Money { amount, currency: currency.to_owned() }), there, "{currency}");
            assert!(there.is_none_or(|there| scale.to_shop(there) == amount), "{currency}");
        }
    }

    #[test]
    fn prices_with_three_decimals_are_rounded() {
        for (amount, currency, charged) in
            [(18_605, "KWD", 18_600), (18_600, "TND", 18_600), (5, "KWD", 5), (4_999, "EUR", 4_999)]
        {
            assert_eq!(rounded(money(amount, currency)), money(charged, currency));
        }
    }

    #[test]
    fn prices_must_be_chargeable_or_zero() {
        for (amount, currency) in [
            (0, "EUR"),
            (50, "EUR"),
            (999_999_999_999, "EUR"),
            (120_000_000, "COP"),
            (50, "JPY"),
            (1, "ISK"),
            (9_999_999_999, "ISK"),
            (100, "MGA"),
            (18_600, "KWD"),
            (999_999_999_999, "IDR"),
        ] {
            assert_eq!(ensure_chargeable(money(amount, currency)), Ok(()), "{amount} {currency}");
        }
        for (amount, currency, why) in [
            (49, "EUR", "must be at least 0.50 EUR, or 0: Stripe does not charge less"),
            (29, "GBP", "must be at least 0.30 GBP, or 0: Stripe does not charge less"),
            (1_000_000_000_000, "EUR", "must be at most 9999999999.99 EUR: Stripe does not charge more at once"),
            (10_000_000_000, "ISK", "must be at most 9999999999 ISK: Stripe does not charge more at once"),
            (150, "MGA", "must be a multiple of 1.00 MGA: Stripe does not charge smaller fractions"),
            (18_605, "KWD", "must be a multiple of 0.010 KWD: Stripe does not charge smaller fractions"),
            (10, "KRW", "must be at least 50 KRW, or 0: Stripe does not charge less"),
            (5_000, "BGN", "cannot be in BGN: Stripe does not support it"),
            (5_000, "HRK", "cannot be in HRK: Stripe does not support it"),
            (5_000, "IRR", "cannot be in IRR: Stripe does not support it"),
            (5_000, "IQD", "cannot be in IQD: Stripe does not support it"),
        ] {
            let unfit = ensure_chargeable(money(amount, currency)).expect_err(why);
            assert_eq!(unfit.to_string(), why);
        }
    }
}
