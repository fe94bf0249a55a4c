//! Validation of request fields. All invalid fields are reported at once, before anything is proposed.

use livedrop_domain::selling::drops::SKU_MAX;
use livedrop_domain::{Currency, Money, PRICE_MAX, Timestamp};
use livedrop_proto::{input, rest};
use livedrop_translations::{Text, text};

use super::PaymentConfig;
use super::problem::{InvalidField, Problem, from_to, input_detail};
use livedrop_payments::stripe::amounts::AmountError;
use livedrop_serializers::format;

/// The most invalid fields or entries that an answer names: as many as the entries of the longest import. A small body
/// can have thousands, and its sender would get megabytes.
pub const ERRORS_MAX: usize = 1_000;

/// Whether nothing of a text can be seen: it has only spaces, the code points that Unicode ignores by default, and the
/// blank of Braille. Control characters have an error of their own.
pub fn is_blank(text: &str) -> bool {
    text.chars().all(|letter| {
        letter.is_whitespace() && !input::is_control(letter)
            || matches!(letter, '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}')
            || matches!(letter, '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}')
            || matches!(letter, '\u{2060}'..='\u{206f}' | '\u{2800}' | '\u{3164}' | '\u{fe00}'..='\u{fe0f}')
            || matches!(letter, '\u{feff}' | '\u{ffa0}' | '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}')
    })
}

/// Collects the invalid fields of a request.
#[derive(Default)]
pub struct Validator(Vec<InvalidField>);

impl Validator {
    /// `pointer` is a JSON pointer into the body.
    pub fn ensure(&mut self, good: bool, pointer: &str, detail: impl Into<Text>) {
        if !good && self.0.len() < ERRORS_MAX {
            self.0.push(InvalidField { pointer: pointer.into(), detail: detail.into() });
        }
    }

    /// Returns `read`, or records an error if it is `None`.
    pub fn require<T>(&mut self, read: Option<T>, pointer: &str, detail: impl Into<Text>) -> Option<T> {
        self.ensure(read.is_some(), pointer, detail);
        read
    }

    /// Counts characters, as JSON Schema does.
    pub fn length(&mut self, typed: &str, characters: std::ops::RangeInclusive<usize>, pointer: &str) {
        let detail = text("field-length").with("least", characters.start()).with("most", characters.end());
        self.ensure(characters.contains(&typed.chars().count()), pointer, detail);
    }

    /// As [`length`](Validator::length), for a text without line breaks and other control characters. Unless it is
    /// empty, something of it must be visible.
    pub fn line(&mut self, typed: &str, characters: std::ops::RangeInclusive<usize>, pointer: &str) {
        self.length(typed, characters, pointer);
        self.ensure(!typed.contains(input::is_control), pointer, text("field-control"));
        self.ensure(typed.is_empty() || !is_blank(typed), pointer, text("field-blank"));
    }

    /// The sku of a new item. It becomes a segment of a path, from which clients remove `.` and `..`.
    pub fn sku(&mut self, typed: &str, pointer: &str) {
        self.line(typed, 1..=SKU_MAX, pointer);
        self.ensure(!matches!(typed, "." | ".."), pointer, text("field-sku-dots"));
    }

    pub fn time(&mut self, input: Option<&str>, pointer: &str) -> Option<Timestamp> {
        match format::parse_time(input?) {
            Ok(time) => Some(time),
            Err(why) => {
                self.ensure(false, pointer, text("field-time").with("why", input_detail(&why)));
                None
            }
        }
    }

    /// A price that the gateway can charge.
    pub fn price(&mut self, input: &rest::Money, pointer: &str, terms: &PaymentConfig) -> Option<Money> {
        let price = terms.rounded(self.money(input, pointer)?);
        if let Err(unfit) = terms.ensure_chargeable(price) {
            self.ensure(false, pointer, amount_detail(&unfit));
        }
        Some(price)
    }

    /// A postage that the gateway can charge together with one unit at `price`, in minor units.
    pub fn postage(&mut self, input: &rest::Money, pointer: &str, price: Money, terms: &PaymentConfig) -> Option<u64> {
        let postage = self.money(input, pointer)?;
        let detail = text("field-same-currency").with("currency", price.currency.to_string());
        self.ensure(postage.currency == price.currency, &format!("{pointer}/currency"), detail);
        let sum = Money { amount: price.amount.saturating_add(postage.amount), ..price };
        if let Err(unfit) = terms.ensure_divisible(postage) {
            self.ensure(false, pointer, amount_detail(&unfit));
        } else if let Err(unfit) = terms.ensure_chargeable(sum) {
            self.ensure(false, pointer, text("field-with-price").with("why", amount_detail(&unfit)));
        }
        Some(postage.amount)
    }

    /// A shipping rate that belongs to no product yet, in minor units. `currency` is that of the other rates.
    pub fn shipping_rate(
        &mut self,
        input: &rest::Money,
        pointer: &str,
        currency: Option<Currency>,
        terms: &PaymentConfig,
    ) -> Option<u64> {
        let rate = self.movable_amount(input, pointer, terms)?;
        self.ensure(Some(rate.currency) == currency, &format!("{pointer}/currency"), text("field-one-currency"));
        Some(rate.amount)
    }

    /// An amount by which the gateway can raise or lower a charge.
    pub fn movable_amount(&mut self, input: &rest::Money, pointer: &str, terms: &PaymentConfig) -> Option<Money> {
        let amount = self.money(input, pointer)?;
        if let Err(unfit) = terms.ensure_divisible(amount) {
            self.ensure(false, pointer, amount_detail(&unfit));
        }
        Some(amount)
    }

    fn money(&mut self, input: &rest::Money, pointer: &str) -> Option<Money> {
        self.ensure(input.amount <= PRICE_MAX, &format!("{pointer}/amount"), from_to(0, PRICE_MAX));
        let currency: Option<Currency> = input.currency.parse().ok();
        let currency = self.require(currency, &format!("{pointer}/currency"), text("field-currency"))?;
        Some(Money { amount: input.amount, currency })
    }

    /// Rejects if there was any error.
    pub fn finish(self) -> Result<(), Problem> {
        if self.0.is_empty() { Ok(()) } else { Err(Problem::fields(self.0)) }
    }
}

/// Why Stripe cannot charge an amount.
pub fn amount_detail(unfit: &AmountError) -> Text {
    match unfit {
        AmountError::Currency(currency) => text("field-amount-currency").with("currency", currency.to_string()),
        AmountError::TooSmall(least) => text("field-amount-small").with("amount", least),
        AmountError::TooLarge(most) => text("field-amount-large").with("amount", most),
        AmountError::Uneven(step) => text("field-amount-uneven").with("amount", step),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_names_a_limited_number_of_invalid_fields() {
        let mut validator = Validator::default();
        for place in 0..20_000 {
            validator.ensure(false, &format!("/tags/{place}"), text("field-tag"));
        }
        let refused = validator.finish().expect_err("nothing was valid");
        assert_eq!(refused.errors().len(), ERRORS_MAX);
    }
}
