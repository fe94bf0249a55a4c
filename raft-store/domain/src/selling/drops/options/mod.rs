//! The options of a drop, each declared once for the stored drop, its commands and the audit trail.

pub(super) mod encoding;
#[cfg(test)]
mod tests;

use std::ops::RangeInclusive;

use minicbor::{Decode, Encode};

use super::{ItemTerms, PickupTerms, SKU_MAX, Shares, TITLE_MAX};
use crate::values::payment_method::Methods;
use crate::{DAY_MS, Feature, MINUTE_MS, Money, PRICE_MAX, ProductId};

/// The allowed range of `offer_ms`.
pub const OFFER_MS_RANGE: RangeInclusive<u64> = 10 * MINUTE_MS..=7 * DAY_MS;

/// The longest message after payment, in characters.
pub const MESSAGE_MAX: usize = 2_000;

/// The longest description of a drop, in characters.
pub const DESCRIPTION_MAX: usize = 2_000;

/// The longest URL of a checkout, in bytes.
pub const CHECKOUT_URL_MAX: usize = 2_000;

/// The value of an option.
trait Value {
    /// Whether a command with this value removes the option.
    fn removes(&self) -> bool;
}

impl Value for bool {
    fn removes(&self) -> bool {
        !self
    }
}

impl Value for u64 {
    fn removes(&self) -> bool {
        *self == 0
    }
}

impl Value for String {
    fn removes(&self) -> bool {
        self.is_empty()
    }
}

impl Value for ProductId {
    fn removes(&self) -> bool {
        *self == DropOptions::ANY_PRODUCT
    }
}

impl Value for Money {
    /// Zero is the price of a free drop.
    fn removes(&self) -> bool {
        false
    }
}

impl Value for Methods {
    /// Choosing only cards differs from never having chosen: a rerun keeps it.
    fn removes(&self) -> bool {
        false
    }
}

impl Value for Shares {
    fn removes(&self) -> bool {
        false
    }
}

impl Value for Box<PickupTerms> {
    fn removes(&self) -> bool {
        self.slots.is_empty()
    }
}

impl Value for Vec<ItemTerms> {
    fn removes(&self) -> bool {
        self.is_empty()
    }
}

/// Declares [`DropOptions`], and the methods that go through all its fields.
macro_rules! drop_options {
    ($(
        $(#[$attribute:meta])+
        $name:ident: $type:ty {
            feature: $feature:expr,
            changes_while_selling: $changes_while_selling:expr,
            is_valid: $is_valid:expr,
        }
    )+) => {
        /// The optional settings of a [`Drop`](super::Drop), which [`Schedule`](super::Schedule) and
        /// [`Edit`](super::Edit) set.
        ///
        /// In a command, an absent option does not change, and a valid empty value (`false`, 0, `""`) removes it.
        #[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
        pub struct DropOptions {
            $($(#[$attribute])+ pub $name: Option<$type>,)+
        }

        impl DropOptions {
            $(
                /// Sets this option. Unlike a struct literal, a call still compiles when options are added.
                pub fn $name(mut self, value: Option<$type>) -> Self {
                    self.$name = value;
                    self
                }
            )+

            /// The rules of the options that are present.
            pub fn rules(&self) -> impl Iterator<Item = OptionRule> {
                let rules = [$(self.$name.is_some().then_some(OptionRule {
                    name: stringify!($name),
                    feature: $feature,
                    changes_while_selling: $changes_while_selling,
                })),+];
                rules.into_iter().flatten()
            }

            /// Without the options that this state version ignores.
            pub(super) fn known_in(mut self, version: u32) -> Self {
                if !Feature::Bills.is_in(version) {
                    super::item_terms::forget_tax_classes(self.item_terms.as_deref_mut().unwrap_or_default());
                }
                DropOptions { $($name: self.$name.filter(|_| $feature.is_in(version)),)+ }.with_pickup_of(version)
            }

            pub(super) fn are_valid(&self) -> bool {
                $(self.$name.as_ref().is_none_or($is_valid))&&+
            }

            /// These stored options after a command.
            pub(super) fn changed_by(self, change: Self) -> Self {
                DropOptions { $($name: change.$name.or(self.$name).filter(|value| !value.removes()),)+ }
            }
        }
    };
}

// Append new options: the audit trail lists them in this order, and is hashed.
drop_options! {
    /// How long an offer of the waitlist lasts; `hold_ms`, at least ten minutes, if absent. Open offers keep their end
    /// when it changes.
    #[n(0)]
    offer_ms: u64 {
        feature: Feature::OfferDuration,
        changes_while_selling: true,
        is_valid: |ms| OFFER_MS_RANGE.contains(ms),
    }
    /// Not public: others than the creator read it through [`message_for`](super::message_for). It can also change
    /// after the end.
    #[n(1)]
    message_after_payment: String {
        feature: Feature::MessagesAfterPayment,
        changes_while_selling: true,
        is_valid: |message| message.chars().count() <= MESSAGE_MAX,
    }
    /// The price that the creator gave this drop instead of the product's. Buyers pay `Drop::unit_price`, which follows
    /// it.
    #[n(2)]
    price: Money {
        feature: Feature::PriceCorrections,
        changes_while_selling: false,
        is_valid: |price| price.amount <= PRICE_MAX,
    }
    /// Whether it has an end instead of a quantity.
    #[n(3)]
    timed_edition: bool {
        feature: Feature::TimedEditions,
        changes_while_selling: false,
        is_valid: |_| true,
    }
    /// Early access has that of its main drop. After the opening only the slots can change.
    #[n(4)]
    pickup: Box<PickupTerms> {
        feature: Feature::Pickup,
        changes_while_selling: true,
        is_valid: |pickup| pickup.is_valid(),
    }
    /// Shown in place of the product's name.
    #[n(5)]
    title: String {
        feature: Feature::Carts,
        changes_while_selling: true,
        is_valid: |title| title.chars().count() <= TITLE_MAX && !title.contains(char::is_control),
    }
    /// Whether its orders can have several lines. Since state version 7 it can be turned on while the drop sells.
    #[n(6)]
    cart: bool {
        feature: Feature::Carts,
        changes_while_selling: false,
        is_valid: |_| true,
    }
    /// One for each item, in the order of the stock. A command that replaces the items replaces or removes them, too.
    #[n(7)]
    item_terms: Vec<ItemTerms> {
        feature: Feature::Carts,
        changes_while_selling: false,
        is_valid: |items| items.iter().all(ItemTerms::is_valid),
    }
    /// Whether those who enter before the start get its units in a shuffled order.
    #[n(8)]
    waiting_room: bool {
        feature: Feature::WaitingRooms,
        changes_while_selling: false,
        is_valid: |_| true,
    }
    /// Read it through [`Drop::share_rule`](super::Drop::share_rule).
    #[n(9)]
    shares: Shares {
        feature: Feature::WaitingRooms,
        changes_while_selling: true,
        is_valid: |_| true,
    }
    /// Whether the limit applies per card although the drop is not protected. Early access has that of its main drop.
    #[n(10)]
    limit_per_card: bool {
        feature: Feature::OpenCardLimits,
        changes_while_selling: false,
        is_valid: |_| true,
    }
    /// The creator's words about the drop as a whole, in plain text with line breaks.
    #[n(11)]
    description: String {
        feature: Feature::DropPresentation,
        changes_while_selling: true,
        is_valid: |description| description.chars().count() <= DESCRIPTION_MAX,
    }
    /// The item whose picture stands for the drop. It has no effect while no item terms have this sku.
    #[n(12)]
    cover_sku: String {
        feature: Feature::DropPresentation,
        changes_while_selling: true,
        is_valid: |sku| sku.chars().count() <= SKU_MAX,
    }
    /// Whether the tax is added to prices and shipping rates. Read it through [`Drop::adds_tax`](super::Drop::adds_tax).
    #[n(13)]
    tax_added: bool {
        feature: Feature::AddedTax,
        changes_while_selling: true,
        is_valid: |_| true,
    }
    /// Whether followers get no email about its publication.
    #[n(14)]
    unannounced: bool {
        feature: Feature::PublicationNews,
        changes_while_selling: true,
        is_valid: |_| true,
    }
    /// The ways to pay that the seller accepts; cards if absent. The drop offers those that its account and its currency
    /// allow. Early access uses those of its main drop, as it does with the next option.
    #[n(15)]
    payment_methods: Methods {
        feature: Feature::PaymentMethods,
        changes_while_selling: true,
        is_valid: |_| true,
    }
    /// Whether they are offered although the limit also counts per card. That count then misses whoever pays without one.
    #[n(16)]
    methods_despite_card_limit: bool {
        feature: Feature::PaymentMethods,
        changes_while_selling: true,
        is_valid: |_| true,
    }
    /// Only buyers of this product read the message after payment, so nobody does if the drop has never sold it. Read it
    /// through [`message_product`](super::message_product). It can also change after the end.
    #[n(17)]
    message_product_id: ProductId {
        feature: Feature::ProductMessages,
        changes_while_selling: true,
        is_valid: |_| true,
    }
    /// It never changes. Read it through [`Drop::is_unlisted`](super::Drop::is_unlisted).
    #[n(18)]
    unlisted: bool {
        feature: Feature::UnlistedDrops,
        changes_while_selling: false,
        is_valid: |_| true,
    }
    /// The seller's own checkout, where its orders are paid instead of in the shop.
    #[n(19)]
    checkout_url: String {
        feature: Feature::OutsidePayments,
        changes_while_selling: true,
        is_valid: |url| url.len() <= CHECKOUT_URL_MAX,
    }
}

/// When an option can be set.
#[derive(Debug, Clone, Copy)]
pub struct OptionRule {
    /// The option's name in the audit trail.
    pub name: &'static str,
    /// No command with the option may be proposed before this is active.
    pub feature: Feature,
    pub changes_while_selling: bool,
}

impl DropOptions {
    /// In a command, this removes `message_product_id`.
    pub const ANY_PRODUCT: ProductId = ProductId::from_u128(0);

    /// Whether all options that are present can be set after the drop has opened.
    pub fn can_change_while_selling(&self) -> bool {
        self.rules().all(|rule| rule.changes_while_selling)
    }
}
