//! The ways to pay: those of Stripe's methods that confirm while the buyer waits.
//!
//! The state machine reads this table, so a change of a released row needs a new state version.
//! `docs/reference/tests.md` lists the source of each figure.

use std::ops::RangeInclusive;

use minicbor::{Decode, Encode};

use crate::{Country, Currency, Money};

/// The decline code of a method that the drop does not offer.
pub const METHOD_NOT_OFFERED: &str = "method_not_offered";
/// The decline code of a method that does not take the order's amount.
pub const AMOUNT_OUT_OF_RANGE: &str = "amount_out_of_range";

/// A type of payment method. Its number is also its bit in [`Methods`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Encode, Decode)]
#[cbor(index_only)]
pub enum Method {
    /// Also Apple Pay and Google Pay.
    #[default]
    #[n(0)]
    Card = 0,
    #[n(1)]
    Ideal = 1,
    #[n(2)]
    Bancontact = 2,
    #[n(3)]
    Twint = 3,
    #[n(4)]
    Swish = 4,
    #[n(5)]
    Klarna = 5,
    #[n(6)]
    CashApp = 6,
    #[n(7)]
    Link = 7,
    #[n(8)]
    PayPal = 8,
}

struct Row {
    name: &'static str,
    label: &'static str,
    capability: Option<&'static str>,
    limits: &'static [Limits],
    has_redirect: bool,
    has_direct_charges: bool,
    refund_days: Option<u32>,
}

/// The amounts that a method takes in some currencies, in minor units.
struct Limits {
    currencies: &'static [&'static str],
    least: u64,
    most: u64,
}

/// Stripe's largest amount for methods without a limit of their own.
const MOST: u64 = 99_999_999;
const EUROS: &[Limits] = &[Limits { currencies: &["EUR"], least: 1, most: MOST }];
const WALLET_CURRENCIES: &[Limits] = &[Limits {
    currencies: &["AUD", "CAD", "CHF", "CZK", "DKK", "EUR", "GBP", "HKD", "NOK", "NZD", "PLN", "SEK", "SGD", "USD"],
    least: 1,
    most: MOST,
}];
/// Outside Europe, Klarna serves only accounts that sell in the currency of their own country.
const KLARNA_HOME_MARKETS: [(&str, &str); 4] = [("AU", "AUD"), ("CA", "CAD"), ("NZ", "NZD"), ("US", "USD")];

/// In the order of [`Method`].
static TABLE: [Row; 9] = [
    Row {
        name: "card",
        label: "Card",
        capability: Some("card_payments"),
        limits: &[],
        has_redirect: false,
        has_direct_charges: true,
        refund_days: None,
    },
    Row {
        name: "ideal",
        label: "iDEAL",
        capability: Some("ideal_payments"),
        limits: EUROS,
        has_redirect: true,
        has_direct_charges: true,
        refund_days: Some(180),
    },
    Row {
        name: "bancontact",
        label: "Bancontact",
        capability: Some("bancontact_payments"),
        limits: EUROS,
        has_redirect: true,
        has_direct_charges: true,
        refund_days: Some(180),
    },
    Row {
        name: "twint",
        label: "TWINT",
        capability: Some("twint_payments"),
        limits: &[Limits { currencies: &["CHF"], least: 1, most: 500_000 }],
        has_redirect: true,
        has_direct_charges: true,
        refund_days: Some(180),
    },
    Row {
        name: "swish",
        label: "Swish",
        capability: Some("swish_payments"),
        limits: &[Limits { currencies: &["SEK"], least: 300, most: 15_000_000 }],
        has_redirect: true,
        has_direct_charges: true,
        refund_days: Some(365),
    },
    Row {
        name: "klarna",
        label: "Klarna",
        capability: Some("klarna_payments"),
        limits: &[
            Limits { currencies: &["AUD", "CAD", "CHF", "EUR", "GBP", "USD"], least: 100, most: 400_000 },
            Limits { currencies: &["NZD"], least: 1_000, most: 200_000 },
            Limits { currencies: &["PLN", "RON"], least: 100, most: 2_000_000 },
            Limits { currencies: &["CZK", "DKK", "NOK", "SEK"], least: 100, most: 10_000_000 },
        ],
        has_redirect: true,
        has_direct_charges: true,
        refund_days: Some(180),
    },
    Row {
        name: "cashapp",
        label: "Cash App Pay",
        capability: Some("cashapp_payments"),
        limits: &[Limits { currencies: &["USD"], least: 1, most: MOST }],
        has_redirect: true,
        has_direct_charges: true,
        refund_days: Some(90),
    },
    Row {
        name: "link",
        label: "Link",
        capability: Some("link_payments"),
        limits: WALLET_CURRENCIES,
        has_redirect: false,
        has_direct_charges: true,
        refund_days: None,
    },
    Row {
        name: "paypal",
        label: "PayPal",
        capability: None,
        limits: WALLET_CURRENCIES,
        has_redirect: true,
        has_direct_charges: false,
        refund_days: Some(180),
    },
];

impl Method {
    pub const ALL: [Method; 9] = [
        Method::Card,
        Method::Ideal,
        Method::Bancontact,
        Method::Twint,
        Method::Swish,
        Method::Klarna,
        Method::CashApp,
        Method::Link,
        Method::PayPal,
    ];

    fn row(self) -> &'static Row {
        &TABLE[self as usize]
    }

    fn bit(self) -> u32 {
        1 << (self as u32)
    }

    /// Its name at Stripe and in the API.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    pub fn from_name(name: &str) -> Option<Method> {
        Method::ALL.into_iter().find(|method| method.name() == name)
    }

    /// Its name for people.
    pub fn label(self) -> &'static str {
        self.row().label
    }

    /// What must be active on an account at Stripe. PayPal has no capability.
    pub fn capability(self) -> Option<&'static str> {
        self.row().capability
    }

    /// Whether the buyer approves each payment at a bank or in an app.
    pub fn has_redirect(self) -> bool {
        self.row().has_redirect
    }

    /// Whether it can be charged on a creator's own account.
    pub fn has_direct_charges(self) -> bool {
        self.row().has_direct_charges
    }

    /// For how many days a payment can be refunded, if that is limited.
    pub fn refund_days(self) -> Option<u32> {
        self.row().refund_days
    }

    /// The amounts that it takes, in minor units; `None` if it lacks the currency.
    pub fn amounts(self, currency: Currency) -> Option<RangeInclusive<u64>> {
        if self == Method::Card {
            return Some(0..=u64::MAX);
        }

        let limits = self.row().limits.iter().find(|limits| limits.currencies.contains(&currency.as_str()))?;
        Some(limits.least..=limits.most)
    }

    /// Whether an account in this country may charge the currency with it.
    pub(crate) fn serves(self, country: Country, currency: Currency) -> bool {
        if self != Method::Klarna {
            return true;
        }

        let of_account = KLARNA_HOME_MARKETS.iter().position(|(code, _)| *code == country.as_str());
        let of_currency = KLARNA_HOME_MARKETS.iter().position(|(_, code)| *code == currency.as_str());
        of_account == of_currency
    }
}

/// A set of methods, which always includes cards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(transparent)]
pub struct Methods(#[n(0)] u32);

/// Why an order cannot be paid with a method.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unfit {
    NotOffered,
    /// With the method's limits, in minor units.
    OutOfRange {
        least: u64,
        most: u64,
    },
}

impl Unfit {
    /// Its decline code.
    pub fn code(self) -> &'static str {
        match self {
            Unfit::NotOffered => METHOD_NOT_OFFERED,
            Unfit::OutOfRange { .. } => AMOUNT_OUT_OF_RANGE,
        }
    }
}

impl Methods {
    pub const CARDS: Methods = Methods(1);
    pub const ALL: Methods = Methods((1 << Method::ALL.len()) - 1);

    pub fn contains(self, method: Method) -> bool {
        self.0 & method.bit() != 0
    }

    pub fn iter(self) -> impl Iterator<Item = Method> {
        Method::ALL.into_iter().filter(move |method| self.contains(*method))
    }

    /// Those that take this amount. Stripe can refuse a payment whose list has any other, even if it is paid by card.
    pub fn for_amount(self, amount: Money) -> Methods {
        self.iter().filter(|method| self.check(*method, amount).is_ok()).collect()
    }

    /// Whether the method is one of these, and takes the amount.
    pub fn check(self, method: Method, amount: Money) -> Result<(), Unfit> {
        if !self.contains(method) {
            return Err(Unfit::NotOffered);
        }

        let amounts = method.amounts(amount.currency).ok_or(Unfit::NotOffered)?;
        if !amounts.contains(&amount.amount) {
            return Err(Unfit::OutOfRange { least: *amounts.start(), most: *amounts.end() });
        }
        Ok(())
    }
}

impl Default for Methods {
    fn default() -> Self {
        Methods::CARDS
    }
}

impl FromIterator<Method> for Methods {
    fn from_iter<I: IntoIterator<Item = Method>>(methods: I) -> Self {
        Methods(methods.into_iter().fold(Methods::CARDS.0, |bits, method| bits | method.bit()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn money(amount: u64, currency: &str) -> Money {
        Money { amount, currency: currency.parse().expect("it has three letters") }
    }

    #[test]
    fn each_method_has_its_own_row() {
        for method in Method::ALL {
            assert_eq!(method.name(), format!("{method:?}").to_lowercase());
            assert_eq!(Method::from_name(method.name()), Some(method));
        }
        assert_eq!(Method::from_name("sepa_debit"), None);
        assert_eq!(Methods::from_iter(Method::ALL), Methods::ALL);
    }

    #[test]
    fn method_takes_only_its_currencies_and_amounts() {
        let twint = |amount, currency| Methods::ALL.check(Method::Twint, money(amount, currency));
        assert_eq!(twint(500_000, "CHF"), Ok(()));
        assert_eq!(twint(500_001, "CHF"), Err(Unfit::OutOfRange { least: 1, most: 500_000 }));
        assert_eq!(twint(100, "EUR"), Err(Unfit::NotOffered));
        assert!(!Methods::ALL.for_amount(money(999, "NZD")).contains(Method::Klarna));
        assert_eq!(Methods::ALL.for_amount(money(1_000, "JPY")), Methods::CARDS);
    }
}
