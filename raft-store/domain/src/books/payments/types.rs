//! The stored row, its limits and derived values.

use minicbor::{Decode, Decoder, Encode, Encoder};

use crate::selling::orders::Status;
use crate::{Money, OrderId, Timestamp};

/// The longest name of a payment method, in bytes.
pub const METHOD_MAX: usize = 255;
/// The number of declined payments that ends an order.
pub const DECLINES_PER_ORDER: u32 = 5;
/// The decline code of a payment that the gateway has refused for another reason than the card.
pub const GATEWAY_ERROR: &str = "gateway_error";
/// The payment method of free orders.
pub const FREE_METHOD: &str = "free";
/// The maximum number of requested refunds of a payment. Cancelling the drop adds one more, of the remainder, and so
/// does each lost dispute and each refund that was made at the gateway.
pub const REFUNDS_MAX: usize = 100;
/// Stands for the gateway's id of a refund when the buyer's bank has returned the money.
pub(super) const BY_BANK: &str = "dispute";
/// Stands for the gateway's id of a refund that was paid in another way.
pub(super) const OUTSIDE: &str = "outside";

/// Enums for optional fields. In those, a derived decoder would turn an unknown number into `None`; this one fails.
macro_rules! numbered {
    ($(#[$doc:meta])* $name:ident { $($(#[$variant_doc:meta])* $variant:ident = $number:literal),+ $(,)? }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name {
            $($(#[$variant_doc])* $variant = $number),+
        }

        impl<C> Encode<C> for $name {
            fn encode<W: minicbor::encode::Write>(
                &self,
                e: &mut Encoder<W>,
                _: &mut C,
            ) -> Result<(), minicbor::encode::Error<W::Error>> {
                e.u32(*self as u32)?.ok()
            }
        }

        impl<'b, C> Decode<'b, C> for $name {
            fn decode(d: &mut Decoder<'b>, _: &mut C) -> Result<Self, minicbor::decode::Error> {
                match d.u32()? {
                    $($number => Ok($name::$variant),)+
                    _ => Err(minicbor::decode::Error::message("an unknown number")),
                }
            }
        }
    };
}

numbered! {
    /// The payment gateway.
    Gateway { Sandbox = 0, Stripe = 1 }
}

numbered! {
    /// A gateway and the kind of money that it takes, from the least real to the most.
    GatewayMode { Sandbox = 0, StripeTest = 1, StripeLive = 2 }
}

numbered! {
    /// Where the gateway setting of a node comes from.
    SettingSource {
        /// The default, which never makes the shop sell for test cards.
        NoFile = 0,
        /// The default of a file that names no gateway, as releases up to 0.3 report it. It counts as a choice if the file
        /// named one before.
        OmittedInFile = 1,
        /// Its file, environment or flags name the gateway.
        Named = 2,
    }
}

numbered! {
    /// The stage of a payment: the next step, or the final state.
    Stage {
        /// Create an intent at the gateway, which charges nothing yet.
        Creating = 0,
        /// Confirm the intent, which charges it.
        Confirming = 1,
        /// The buyer has to authenticate first.
        RequiresAction = 2,
        /// Unknown whether it was charged: poll the gateway.
        Unknown = 3,
        /// Cancel the intent; it may have been charged before.
        Cancelling = 4,
        /// Charged.
        Charged = 5,
        /// Not charged, and never will be.
        Closed = 6,
        /// Like `Cancelling`, but the units were released without waiting for the gateway any longer.
        Abandoned = 7,
        /// Not charged, and never will be; the buyer may try another method while the units are held.
        Declined = 8,
    }
}

numbered! {
    /// Why a payment was cancelled.
    CancelReason { Declined = 0, Expired = 1, Cancelled = 2, DropCancelled = 3 }
}

numbered! {
    /// A charge that the buyer disputes at their bank.
    Dispute {
        /// The bank keeps the money until it decides.
        Open = 0,
        /// The shop keeps the money.
        Won = 1,
        /// The buyer got the money back.
        Lost = 2,
    }
}

numbered! {
    /// How the card of a payment was checked against the drop's limit.
    CardCheck {
        /// The card has not passed: the payment is being created, or was refused.
        Pending = 0,
        /// The card was within the limit.
        Passed = 1,
        /// The gateway has no fingerprint for the card, so it passed unchecked.
        NoFingerprint = 2,
        /// The drop has no such limit, but the share of a network or a discount code depends on the card. The check is removed
        /// once the payment is created.
        ForShare = 3,
    }
}

numbered! {
    /// Why a refund makes no progress.
    Obstacle {
        /// The gateway has refused it, or it has failed there.
        Refused = 0,
        /// The gateway has accepted it, and not paid it yet.
        Pending = 1,
        /// The gateway does not say what has become of it.
        NoAnswer = 2,
    }
}

numbered! {
    /// What an operator has found out about a payment.
    Verdict { Charged = 0, NotCharged = 1, DisputeWon = 2, DisputeLost = 3 }
}

impl CancelReason {
    /// The final status of the order.
    pub fn order_status(self) -> Status {
        match self {
            CancelReason::Declined => Status::Failed,
            CancelReason::Expired => Status::Expired,
            CancelReason::Cancelled | CancelReason::DropCancelled => Status::Cancelled,
        }
    }
}

/// The payment of an order, with its refunds.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Payment {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub gateway: Gateway,
    /// The gateway's id of the card or account.
    #[n(2)]
    pub method: String,
    #[n(3)]
    pub amount: Money,
    #[n(4)]
    pub stage: Stage,
    /// The current attempt. Results of other attempts are stale.
    #[n(5)]
    pub attempt: u32,
    /// The gateway's id of the payment intent, once it is known.
    #[n(6)]
    pub intent_id: Option<String>,
    #[n(7)]
    pub started_at: Timestamp,
    /// How long the units wait for the gateway after the payment was cancelled, in milliseconds.
    #[n(8)]
    pub give_up_ms: u64,
    /// While it is being cancelled: when the units are released without the gateway's confirmation.
    #[n(9)]
    pub give_up_at: Option<Timestamp>,
    /// Why it was cancelled. If it was charged nevertheless, the charge came after the units were released.
    #[n(10)]
    pub cancel_reason: Option<CancelReason>,
    /// The decline code of the gateway.
    #[n(11)]
    pub decline_code: Option<String>,
    /// The URL where the buyer authenticates (3-D Secure), while the stage is `RequiresAction`.
    #[n(12)]
    pub next_action: Option<String>,
    #[n(13)]
    pub refunds: Vec<Refund>,
    /// The log index of the last change.
    #[n(14)]
    pub version: u64,
    #[n(15)]
    pub dispute: Option<Dispute>,
    /// Whether a full refund has restocked the units. They stay so if the refund fails later.
    #[n(16)]
    pub units_restocked: Option<bool>,
    /// Whether the units stay held after a decline.
    #[n(17)]
    pub hold_on_decline: Option<bool>,
    /// The account and fee rate of its drop.
    #[n(18)]
    pub settlement: Option<Box<crate::books::connect::Settlement>>,
    /// Present if the drop has a limit per card.
    #[n(19)]
    pub card_check: Option<CardCheck>,
    /// How many payments of its order were declined.
    #[n(20)]
    pub declines: Option<u32>,
    /// The part of `amount` that is added tax, on which there is no fee. Absent for 0.
    #[n(21)]
    pub added_tax: Option<u64>,
    /// How many refunds there were when the buyer withdrew. Later ones count towards the withdrawn units.
    #[n(22)]
    pub refunds_before_withdrawal: Option<u32>,
    /// Present while its due refunds make no progress.
    #[n(23)]
    pub stall: Option<super::Stall>,
    /// Absent if only cards were offered.
    #[n(24)]
    pub choice: Option<Box<super::MethodChoice>>,
    /// The version of the seller's own terms that applies to its order.
    #[n(25)]
    pub own_terms: Option<u64>,
    /// The seller's reference, if it was paid outside the shop. `method` is then her word, and `gateway` means nothing.
    #[n(26)]
    pub outside_reference: Option<String>,
}

/// A refund of a part of the charge.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Refund {
    /// From 1.
    #[n(0)]
    pub number: u32,
    /// In minor units of the payment's currency. It is 0 if only units are given up.
    #[n(1)]
    pub amount: u64,
    /// Whether the units are for sale again after the full refund.
    #[n(2)]
    pub restock: bool,
    /// From 1. All earlier attempts have failed for good.
    #[n(3)]
    pub attempt: u32,
    #[n(4)]
    pub requested_at: Timestamp,
    /// The gateway's id of the refund, once it is done, or from the start if it was made at the gateway; `dispute` if it
    /// was the buyer's bank that returned the money.
    #[n(5)]
    pub refund_id: Option<String>,
    #[n(6)]
    pub done_at: Option<Timestamp>,
    /// The units, if it was requested for some and not for all that were left.
    #[n(7)]
    pub units: Option<u32>,
    /// Whether it was done before, and failed later.
    #[n(8)]
    pub was_returned: Option<bool>,
    /// The part that the creator has refunded in the dashboard of their own account, which returns no fee.
    #[n(9)]
    pub manual_amount: Option<u64>,
    /// The part that was requested as shipping cost.
    #[n(10)]
    pub shipping: Option<u64>,
    /// Whether it was given up, so that it is not sent again.
    #[n(11)]
    pub undeliverable: Option<bool>,
    /// The lines of `units`, if the order has several.
    #[n(12)]
    pub lines: Option<Vec<crate::selling::orders::LineUnits>>,
    /// Why it is undeliverable, unless the card is the reason.
    #[n(13)]
    pub given_up_for: Option<Obstacle>,
    /// Its net amount and tax at each rate: read them through [`refund_rates`](super::refund_rates()).
    #[n(14)]
    pub rates: Option<Vec<crate::selling::orders::RateSum>>,
    /// The part that returns an [overpayment](crate::selling::orders::Bill::overpaid).
    #[n(15)]
    pub overpaid: Option<u64>,
    /// What its units had cost, once their order has another bill.
    #[n(16)]
    pub units_cost: Option<u64>,
    /// Whether the shop has made it, because the order's parcel has reached the sum for free shipping.
    #[n(17)]
    pub is_for_free_shipping: Option<bool>,
    /// The units whose price it reduces, and which the buyer keeps.
    #[n(18)]
    pub reduced_lines: Option<Vec<crate::selling::orders::LineUnits>>,
    /// Whether it has left out shipping cost that other orders in the parcel needed.
    #[n(19)]
    pub keeps_shipping: Option<bool>,
    /// When the gateway accepted this attempt, if its method takes days to pay it.
    #[n(20)]
    pub pending_since: Option<Timestamp>,
    /// Present if it was cancelled at the gateway, or the bank has reversed it.
    #[n(21)]
    pub reversal: Option<Box<super::Reversal>>,
    /// Whether the seller has recorded the return of the restocked units before, if she has said so.
    #[n(22)]
    pub came_back: Option<bool>,
}

impl Refund {
    /// Whether it is still owed, and has to be paid in another way.
    pub fn is_undeliverable(&self) -> bool {
        self.undeliverable == Some(true) && self.done_at.is_none()
    }

    /// Whether it was given up without an answer of the gateway, which may have paid it.
    pub fn is_in_doubt(&self) -> bool {
        self.is_undeliverable() && self.given_up_for == Some(Obstacle::NoAnswer)
    }

    /// Leaves it to the gateway again. The attempt stays the same, so a call that took effect is not repeated.
    pub(super) fn resume(&mut self) {
        self.undeliverable = None;
        self.given_up_for = None;
    }

    /// Whether the seller or an operator has recorded that it was paid in another way.
    pub fn is_paid_outside(&self) -> bool {
        self.refund_id.as_deref() == Some(OUTSIDE)
    }

    /// The part that is shipping cost. A lost dispute can have reduced the amount since it was requested.
    pub fn shipping_part(&self) -> u64 {
        self.shipping.unwrap_or_default().min(self.amount)
    }

    /// Whether the buyer's bank has returned the money, after a dispute that the shop has lost.
    pub fn is_by_bank(&self) -> bool {
        self.refund_id.as_deref() == Some(BY_BANK)
    }
}

impl Payment {
    /// The charged amount, in minor units.
    pub fn charged(&self) -> u64 {
        if self.stage == Stage::Charged { self.amount.amount } else { 0 }
    }

    /// The sum of all requested refunds, in minor units.
    pub fn refund_requested(&self) -> u64 {
        self.refunds.iter().map(|refund| refund.amount).sum()
    }

    /// The sum of all completed refunds, in minor units.
    pub fn refunded(&self) -> u64 {
        self.refunds.iter().filter(|refund| refund.done_at.is_some()).map(|refund| refund.amount).sum()
    }

    /// The refunds that are not completed.
    pub fn open_refunds(&self) -> impl Iterator<Item = &Refund> {
        self.refunds.iter().filter(|refund| refund.done_at.is_none())
    }

    /// The open refunds that the gateway is asked for.
    pub fn due_refunds(&self) -> impl Iterator<Item = &Refund> {
        self.open_refunds().filter(|refund| !refund.is_undeliverable())
    }

    /// The due refund that the gateway is asked for next. One that it has accepted holds up no other.
    pub fn next_due_refund(&self) -> Option<&Refund> {
        self.due_refunds().min_by_key(|refund| refund.pending_since.is_some())
    }

    /// The sum of the refunds that have to be paid in another way, in minor units. Those of late charges count too.
    pub fn undeliverable(&self) -> u64 {
        self.all_refunds().filter(|refund| refund.is_undeliverable()).map(|refund| refund.amount).sum()
    }

    /// Whether a dispute is open or lost. No more refunds can be requested then, since the gateway may refuse them.
    pub fn is_disputed(&self) -> bool {
        matches!(self.dispute, Some(Dispute::Open | Dispute::Lost))
    }

    /// Whether a call of the gateway is required.
    pub fn needs_gateway(&self) -> bool {
        !matches!(self.stage, Stage::Charged | Stage::Closed | Stage::Declined) || self.due_refunds().next().is_some()
    }
}
