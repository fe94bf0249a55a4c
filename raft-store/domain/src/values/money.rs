//! Amounts of money, in the currency's minor unit.

use minicbor::{Decode, Encode};

use crate::Currency;

/// An amount in minor units (cents) of a currency; never negative.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Encode, Decode)]
pub struct Money {
    #[n(0)]
    pub amount: u64,
    #[n(1)]
    pub currency: Currency,
}

/// The highest price of one unit, in minor units. With at most [`crate::selling::orders::QUANTITY_MAX`] units
/// an order's amount stays far below 2^53, where JSON numbers are still exact.
pub const PRICE_MAX: u64 = 1_000_000_000_000;

impl Money {
    /// The price of `quantity` units, or `None` on overflow.
    pub fn checked_mul(self, quantity: u32) -> Option<Money> {
        Some(Money { amount: self.amount.checked_mul(u64::from(quantity))?, ..self })
    }

    /// The tax that this amount includes, rounded half up. `rate` is in thousandths of a percent.
    pub fn included_tax(self, rate: u32) -> Money {
        let (amount, rate) = (u128::from(self.amount), u128::from(rate));
        let with_tax = 100_000 + rate;
        // Never more than the amount itself.
        Money { amount: ((2 * amount * rate + with_tax) / (2 * with_tax)) as u64, ..self }
    }

    /// The tax that is added to this amount, rounded half up to what the gateway can charge. `rate` is in thousandths of a
    /// percent, and at most 100 %.
    pub fn added_tax(self, rate: u32) -> Money {
        let step = u128::from(amount_step(self.currency));
        let divisor = 100_000 * step;
        let steps = (2 * u128::from(self.amount) * u128::from(rate) + divisor) / (2 * divisor);
        Money { amount: u64::try_from(steps * step).unwrap_or(u64::MAX), ..self }
    }
}

/// `amount * part / whole`, rounded half up. A `part` above `whole` counts as all of it, and a `whole` of 0 gives 0.
pub(crate) fn rounded_share(amount: u64, part: u64, whole: u64) -> u64 {
    let doubled = 2 * u128::from(amount) * u128::from(part.min(whole));
    (doubled + u128::from(whole)).checked_div(2 * u128::from(whole)).unwrap_or(0) as u64
}

/// Divides `total` in proportion to `weights`. The parts with the largest remainders are rounded up, earlier ones first, so
/// that they add up exactly. All parts are 0 if all weights are.
pub(crate) fn apportion(total: u64, weights: &[u64]) -> Vec<u64> {
    let whole: u128 = weights.iter().copied().map(u128::from).sum();
    if whole == 0 {
        return vec![0; weights.len()];
    }

    let scaled = |index: usize| u128::from(total) * u128::from(weights[index]);
    let mut parts: Vec<u64> = (0..weights.len()).map(|index| (scaled(index) / whole) as u64).collect();
    let missing = total - parts.iter().sum::<u64>();

    let mut by_remainder: Vec<usize> = (0..weights.len()).collect();
    by_remainder.sort_by_key(|index| std::cmp::Reverse(scaled(*index) % whole));
    for index in by_remainder.into_iter().take(missing as usize) {
        parts[index] += 1;
    }
    parts
}

/// Stripe's minimum charge. It may be higher for accounts that settle in another currency.
///
/// Bills depend on it, so other amounts need a new state version.
pub fn min_charge(currency: Currency) -> u64 {
    match currency.as_str() {
        "GBP" => 30,
        "ARS" | "AUD" | "BRL" | "CAD" | "CHF" | "COP" | "EUR" | "IDR" | "ILS" | "INR" | "JPY" | "KRW" | "NZD"
        | "PHP" | "RUB" | "SGD" | "USD" | "ZAR" => 50,
        "AED" | "MYR" | "PLN" | "RON" => 200,
        "DKK" => 250,
        "NOK" | "SEK" => 300,
        "HKD" => 400,
        "MXN" | "THB" => 1_000,
        "CZK" => 1_500,
        "HUF" => 17_500,
        _ => 1,
    }
}

/// Stripe moves only multiples of this many minor units.
pub fn amount_step(currency: Currency) -> u64 {
    match currency.as_str() {
        "MGA" => 100,
        "BHD" | "JOD" | "KWD" | "OMR" | "TND" => 10,
        _ => 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overflow_is_none() {
        let money = Money { amount: u64::MAX, currency: Currency::EUR };
        assert_eq!(money.checked_mul(1), Some(money));
        assert_eq!(money.checked_mul(2), None);
    }

    #[test]
    fn added_tax_is_rounded_half_up_to_what_can_be_charged() {
        for (amount, currency, rate, tax) in [
            (1_000, "USD", 7_250, 73),
            (2_000, "USD", 7_250, 145),
            (1_000, "USD", 8_875, 89),
            (6, "USD", 7_250, 0),
            (1_230, "KWD", 5_000, 60),
        ] {
            let money = Money { amount, currency: currency.parse().expect("three letters") };
            assert_eq!(money.added_tax(rate).amount, tax, "{amount} {currency} with {rate}");
        }
    }

    #[test]
    fn included_tax_is_rounded_half_up() {
        for (amount, rate, tax) in [
            (11_900, 19_000, 1_900),
            (2_450, 19_000, 391),
            (3, 100_000, 2),
            (1_000, 8_875, 82),
            (1_000, 0, 0),
            (0, 19_000, 0),
            (u64::MAX, 100_000, u64::MAX / 2 + 1),
        ] {
            let money = Money { amount, currency: Currency::EUR };
            assert_eq!(money.included_tax(rate).amount, tax, "{amount} with {rate}");
        }
    }
}
