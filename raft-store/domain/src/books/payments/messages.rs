//! The messages of this module: commands, replies, rejections and events.

use minicbor::{Decode, Encode};

use super::types::{Dispute, Gateway, GatewayMode, Obstacle, Payment, SettingSource, Verdict};
use super::{Capabilities, Method, Methods};
use crate::foundation::typed::replies;
use crate::selling::claims::Digest;
use crate::selling::orders::{LineUnits, Order, PlaceOrder, Status};
use crate::{AccountId, OrderId};

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Command {
    #[n(0)]
    Pay(#[n(0)] Pay),
    #[n(1)]
    PlaceAndPay(#[n(0)] PlaceAndPay),
    #[n(2)]
    Cancel(#[n(0)] Cancel),
    #[n(3)]
    Report(#[n(0)] Report),
    #[n(4)]
    Refund(#[n(0)] RequestRefund),
    #[n(5)]
    ReportRefund(#[n(0)] ReportRefund),
    #[n(6)]
    ReportDispute(#[n(0)] ReportDispute),
    #[n(7)]
    ReportExternalRefunds(#[n(0)] ReportExternalRefunds),
    #[n(8)]
    ReportGateway(#[n(0)] ReportGateway),
    #[n(9)]
    CancelHold(#[n(0)] CancelHold),
    #[n(10)]
    PayAmount(#[n(0)] PayAmount),
    #[n(11)]
    ItemizedRefund(#[n(0)] ItemizedRefund),
    #[n(12)]
    RecordOutsideRefund(#[n(0)] RecordOutsideRefund),
    #[n(13)]
    PlaceAndPayAmount(#[n(0)] PlaceAndPayAmount),
    #[n(14)]
    ReportStall(#[n(0)] ReportStall),
    #[n(15)]
    RetryRefunds(#[n(0)] RetryRefunds),
    #[n(16)]
    Settle(#[n(0)] Settle),
    #[n(17)]
    PayAnotherWay(#[n(0)] PayAnotherWay),
    #[n(18)]
    ReportLeft(#[n(0)] ReportLeft),
    #[n(19)]
    ReportCapabilities(#[n(0)] ReportCapabilities),
    #[n(20)]
    RecordOutsidePayment(#[n(0)] RecordOutsidePayment),
    #[n(21)]
    ExtendHold(#[n(0)] ExtendHold),
}

/// How an order is paid.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PaymentTerms {
    #[n(0)]
    pub gateway: Gateway,
    /// The gateway's id of the card or account: letters, digits, `_` and `-`.
    #[n(1)]
    pub method: String,
    /// The minimum hold of the units from now on, in milliseconds.
    #[n(2)]
    pub hold_ms: u64,
    /// How long the units wait for the gateway after the payment was cancelled, in milliseconds.
    #[n(3)]
    pub give_up_ms: u64,
    /// Whether the units stay held after a decline, so that another method may be tried.
    #[n(4)]
    pub hold_on_decline: Option<bool>,
    /// Where a bank sends the buyer after a redirect.
    #[n(5)]
    pub return_url: Option<String>,
    /// The methods that the buyer's payment form had.
    #[n(6)]
    pub listed: Option<Methods>,
    /// Whether that form lets Stripe leave out those that do not fit.
    #[n(7)]
    pub filters_list: Option<bool>,
    /// The version of the seller's own terms that the buyer has seen and ticked, or 0 for none.
    #[n(8)]
    pub accepted_terms: Option<u64>,
}

/// Starts the payment of an order.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Pay {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
    #[n(2)]
    pub terms: PaymentTerms,
}

/// Like [`Pay`], if the order costs the amount that the buyer was shown. A new address can change it at any time.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PayAmount {
    #[n(0)]
    pub pay: Pay,
    /// In the currency's minor unit.
    #[n(1)]
    pub amount: u64,
}

/// Places an order and starts its payment.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PlaceAndPay {
    #[n(0)]
    pub place: PlaceOrder,
    #[n(1)]
    pub terms: PaymentTerms,
}

/// Like [`PlaceAndPay`], if the order costs the amount that the buyer was shown.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PlaceAndPayAmount {
    #[n(0)]
    pub purchase: PlaceAndPay,
    /// In the currency's minor unit.
    #[n(1)]
    pub amount: u64,
}

/// Confirms an order that its buyer has paid outside the shop.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RecordOutsidePayment {
    #[n(0)]
    pub order_id: OrderId,
    /// The creator of the drop.
    #[n(1)]
    pub creator_id: AccountId,
    /// How it was paid, in the seller's words.
    #[n(2)]
    pub method: String,
    /// The seller's name for the payment, which tells a repetition from a second payment.
    #[n(3)]
    pub reference: String,
    /// What the buyer has paid, in the currency's minor unit.
    #[n(4)]
    pub expected_amount: Option<u64>,
}

/// Gives a buyer time to pay outside the shop.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ExtendHold {
    #[n(0)]
    pub order_id: OrderId,
    /// The creator of the drop.
    #[n(1)]
    pub creator_id: AccountId,
}

/// Cancels an unpaid order and releases its units.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Cancel {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
}

/// Cancels a buyer's unpaid order for the drop's creator or an operator.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct CancelHold {
    #[n(0)]
    pub order_id: OrderId,
    /// Absent for an operator.
    #[n(1)]
    pub creator_id: Option<AccountId>,
}

/// Cancels a redirect, so that the buyer can use another method within the hold.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct PayAnotherWay {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub buyer_id: AccountId,
}

/// Reports whether a cancelled redirect was charged nevertheless.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportLeft {
    #[n(0)]
    pub order_id: OrderId,
    /// The attempt with which it was cancelled.
    #[n(1)]
    pub attempt: u32,
    #[n(2)]
    pub is_charged: bool,
}

/// Reports what Stripe lets an account charge.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportCapabilities {
    /// Absent for the shop's own account.
    #[n(0)]
    pub account_id: Option<String>,
    #[n(1)]
    pub capabilities: Capabilities,
}

/// Reports a result of the gateway for the current attempt.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Report {
    #[n(0)]
    pub order_id: OrderId,
    /// The attempt that it belongs to.
    #[n(1)]
    pub attempt: u32,
    #[n(2)]
    pub result: Outcome,
}

/// A result of the gateway for an intent.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Outcome {
    /// The intent was created; it charges nothing until it is confirmed.
    #[n(0)]
    Created {
        #[n(0)]
        intent_id: String,
    },
    /// Charged.
    #[n(1)]
    Succeeded,
    #[n(2)]
    Declined {
        #[n(0)]
        code: String,
    },
    /// The buyer must authenticate at this URL.
    #[n(3)]
    ActionRequired {
        #[n(0)]
        url: String,
    },
    /// The gateway is still processing it.
    #[n(4)]
    Processing,
    /// The gateway did not answer.
    #[n(5)]
    Unknown,
    /// The intent was cancelled and can never be charged.
    #[n(6)]
    Canceled,
    /// The intent waits for its confirmation.
    #[n(7)]
    NotConfirmed,
    /// The intent was not created.
    #[n(8)]
    Refused {
        #[n(0)]
        code: String,
    },
    /// `Created`, with the digest of the card's fingerprint.
    #[n(9)]
    CreatedWithCard {
        #[n(0)]
        intent_id: String,
        #[n(1)]
        card: Digest,
        /// Its digest for the order's discount code, if that is once per customer.
        #[n(2)]
        card_for_code: Option<Digest>,
    },
    /// `Created`, with another method than a card.
    #[n(10)]
    CreatedWithMethod {
        #[n(0)]
        intent_id: String,
        #[n(1)]
        method: Method,
    },
}

/// Requests a refund.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RequestRefund {
    #[n(0)]
    pub order_id: OrderId,
    /// The requester: the creator of the drop, or an operator.
    #[n(1)]
    pub requested_by: AccountId,
    #[n(2)]
    pub is_operator: bool,
    /// In minor units; the remaining charge if absent.
    #[n(3)]
    pub amount: Option<u64>,
    /// Whether the units are for sale again; requires a full refund, or `units`.
    #[n(4)]
    pub restock: bool,
    /// Refunds some units and not an amount; all that are left if absent.
    #[n(5)]
    pub units: Option<u32>,
}

/// Refunds units, the shipping cost or any amount.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ItemizedRefund {
    #[n(0)]
    pub order_id: OrderId,
    /// The creator of the drop; absent for an operator.
    #[n(1)]
    pub creator_id: Option<AccountId>,
    #[n(2)]
    pub items: RefundItems,
    /// Whether the refunded units are for sale again.
    #[n(3)]
    pub restock: bool,
    /// What was refundable when the requester saw the sum, in minor units.
    #[n(4)]
    pub expected_refundable: Option<u64>,
    /// In place of `items.units`.
    #[n(5)]
    pub lines: Option<Vec<LineUnits>>,
    /// The sum that the requester saw, in minor units.
    #[n(6)]
    pub expected_amount: Option<u64>,
}

/// Units and the shipping cost, or an amount. Without any of them, all that is left.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Encode, Decode)]
pub struct RefundItems {
    #[n(0)]
    pub units: Option<u32>,
    #[n(1)]
    pub shipping: bool,
    /// In minor units. Since state version 6 it can be given with units, and then replaces their price.
    #[n(2)]
    pub amount: Option<u64>,
    /// Whether the units take with them what shipping costs less without them.
    #[n(3)]
    pub shipping_share: Option<bool>,
    /// A part of the shipping cost with its tax, in minor units, in place of `shipping` and `shipping_share`.
    #[n(4)]
    pub shipping_amount: Option<u64>,
    /// Whether the buyer keeps the units, so that `amount` reduces their price.
    #[n(5)]
    pub keeps_units: Option<bool>,
    /// Whether units that were shipped or collected are back, so that they can be restocked too.
    #[n(6)]
    pub are_returned: Option<bool>,
    /// Whether the seller has recorded the return of the restocked units on her shelf before.
    #[n(7)]
    pub came_back: Option<bool>,
}

/// Reports a result of the gateway for the current attempt of a refund.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportRefund {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub number: u32,
    #[n(2)]
    pub attempt: u32,
    #[n(3)]
    pub result: RefundOutcome,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum RefundOutcome {
    #[n(0)]
    Done {
        #[n(0)]
        refund_id: String,
    },
    /// The attempt failed for good and may be retried. Since state version 3 also for a refund that was completed
    /// before. Since state version 10 it is not retried after [`REFUND_CANCELLED`](super::REFUND_CANCELLED).
    #[n(1)]
    Failed {
        #[n(0)]
        code: String,
    },
    /// Done, in whole or in part by the creator in the dashboard of their own account.
    #[n(2)]
    DoneManually {
        #[n(0)]
        refund_id: String,
        /// The creator's part, in minor units.
        #[n(1)]
        amount: u64,
    },
}

/// Records that the undeliverable refunds of an order were paid in another way.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RecordOutsideRefund {
    #[n(0)]
    pub order_id: OrderId,
    /// The creator of the drop; absent for an operator.
    #[n(1)]
    pub creator_id: Option<AccountId>,
    /// Their sum, in minor units.
    #[n(2)]
    pub amount: u64,
}

/// Reports that the current attempt of a refund has no result.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportStall {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub number: u32,
    #[n(2)]
    pub attempt: u32,
    #[n(3)]
    pub obstacle: Obstacle,
}

/// Sends the undeliverable refunds of an order to the gateway again.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct RetryRefunds {
    #[n(0)]
    pub order_id: OrderId,
    /// The creator of the drop; absent for an operator.
    #[n(1)]
    pub creator_id: Option<AccountId>,
}

/// An operator records how an abandoned payment or an open dispute has ended.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct Settle {
    #[n(0)]
    pub order_id: OrderId,
    #[n(1)]
    pub verdict: Verdict,
}

/// Reports the state of a dispute.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportDispute {
    #[n(0)]
    pub order_id: OrderId,
    /// The state in the log when the gateway was asked. If it has changed, the report is ignored.
    #[n(1)]
    pub from: Option<Dispute>,
    #[n(2)]
    pub to: Dispute,
    /// The disputed part of the charge, in minor units; all that was not refunded if absent.
    #[n(3)]
    pub amount: Option<u64>,
    /// Present if the bank has given back money of lost disputes: what it keeps of them, in minor units.
    #[n(4)]
    pub still_lost: Option<u64>,
}

/// Reports refunds that the gateway lists and the payment lacks.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ReportExternalRefunds {
    #[n(0)]
    pub order_id: OrderId,
    /// The version of the payment before the gateway was asked.
    #[n(1)]
    pub version: u64,
    /// The number of refunds that the payment had then.
    #[n(2)]
    pub known: u32,
    /// Oldest first.
    #[n(3)]
    pub refunds: Vec<ExternalRefund>,
}

/// A refund that was made at the gateway.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ExternalRefund {
    #[n(0)]
    pub refund_id: String,
    /// In minor units.
    #[n(1)]
    pub amount: u64,
    /// Otherwise it is pending.
    #[n(2)]
    pub is_done: bool,
}

/// Reports which gateway a node is configured for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct ReportGateway {
    #[n(0)]
    pub node_id: u64,
    #[n(1)]
    pub mode: GatewayMode,
    #[n(2)]
    pub source: SettingSource,
}

/// The order and its payment after the command. The payment is boxed to keep the replies of purchases without one
/// small.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Reply {
    #[n(0)]
    Changed(#[n(0)] Order, #[n(1)] Box<Payment>),
    #[n(1)]
    Placed(#[n(0)] Order, #[n(1)] Box<Payment>),
    /// `None` if no payment was started.
    #[n(2)]
    Cancelled(#[n(0)] Order, #[n(1)] Option<Box<Payment>>),
    /// With the number of the refund.
    #[n(3)]
    Refunding(#[n(0)] Order, #[n(1)] Box<Payment>, #[n(2)] u32),
    /// The gateway of the shop, after a node has reported its own.
    #[n(4)]
    Gateway(#[n(0)] GatewayMode),
    #[n(5)]
    Capabilities(#[n(0)] Capabilities),
    #[n(6)]
    Extended(#[n(0)] Order),
}

replies! {
    Payments:
    Pay(Pay) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    PayAmount(PayAmount) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    PlaceAndPay(PlaceAndPay) -> (Order, Box<Payment>) { Reply::Placed(order, payment) => (order, payment) }
    PlaceAndPayAmount(PlaceAndPayAmount) -> (Order, Box<Payment>) { Reply::Placed(order, payment) => (order, payment) }
    Cancel(Cancel) -> (Order, Option<Box<Payment>>) { Reply::Cancelled(order, payment) => (order, payment) }
    CancelHold(CancelHold) -> (Order, Option<Box<Payment>>) { Reply::Cancelled(order, payment) => (order, payment) }
    Report(Report) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    Refund(RequestRefund) -> (Order, Box<Payment>) { Reply::Refunding(order, payment, _) => (order, payment) }
    ItemizedRefund(ItemizedRefund) -> (Order, Box<Payment>) { Reply::Refunding(order, payment, _) => (order, payment) }
    ReportRefund(ReportRefund) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    ReportDispute(ReportDispute) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    ReportExternalRefunds(ReportExternalRefunds) -> (Order, Box<Payment>) {
        Reply::Changed(order, payment) => (order, payment),
    }
    RecordOutsideRefund(RecordOutsideRefund) -> (Order, Box<Payment>) {
        Reply::Changed(order, payment) => (order, payment),
    }
    RecordOutsidePayment(RecordOutsidePayment) -> (Order, Box<Payment>) {
        Reply::Changed(order, payment) => (order, payment),
    }
    ExtendHold(ExtendHold) -> Order { Reply::Extended(order) => order }
    ReportStall(ReportStall) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    RetryRefunds(RetryRefunds) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    Settle(Settle) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    PayAnotherWay(PayAnotherWay) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    ReportLeft(ReportLeft) -> (Order, Box<Payment>) { Reply::Changed(order, payment) => (order, payment) }
    ReportCapabilities(ReportCapabilities) -> Capabilities { Reply::Capabilities(capabilities) => capabilities }
    ReportGateway(ReportGateway) -> GatewayMode { Reply::Gateway(mode) => mode }
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Rejection {
    /// No such order, payment or refund, or it belongs to another account.
    #[n(0)]
    NotFound,
    /// The command is not allowed in this order status.
    #[n(1)]
    WrongStatus {
        #[n(0)]
        status: Status,
    },
    /// The hold has expired, though no tick has processed it yet.
    #[n(2)]
    HoldOver,
    /// Empty, too long, or with other characters than letters, digits, `_` and `-`. Also for a return URL that is too long.
    #[n(3)]
    BadMethod,
    /// The result is not of the current attempt, or the payment has changed since the gateway was asked.
    #[n(4)]
    Stale {
        /// The current attempt.
        #[n(0)]
        attempt: u32,
    },
    /// Zero, or more than remains.
    #[n(5)]
    BadAmount {
        #[n(0)]
        left: u64,
    },
    /// Restocking requires a full refund.
    #[n(6)]
    RestockNeedsAll,
    #[n(7)]
    TooManyRefunds,
    /// A dispute is open or lost.
    #[n(8)]
    Disputed,
    /// The buyer has not given an address yet.
    #[n(9)]
    AddressRequired,
    /// Zero units, more than are left, or a part of units that cost nothing.
    #[n(10)]
    BadUnits {
        #[n(0)]
        left: u32,
    },
    /// The node uses the sandbox, and the shop uses Stripe.
    #[n(11)]
    WrongGateway,
    /// The order costs another amount than the buyer expects.
    #[n(12)]
    AmountChanged,
    /// The order has no shipping cost, or it was refunded.
    #[n(13)]
    NoShippingLeft,
    /// Another refund was requested since the sum was computed.
    #[n(14)]
    RefundableChanged,
    /// Units that were shipped or collected are not restocked.
    #[n(15)]
    RestockShipped,
    /// The order is picked up, and has no slot, or one that is over or was removed.
    #[n(16)]
    SlotRequired,
    /// Some units of an order with several lines, without saying which.
    #[n(17)]
    LinesRequired,
    #[n(18)]
    BadLine(#[n(0)] BadLine),
    /// Only units that cost nothing, while the buyer keeps others. Until state version 5.
    #[n(19)]
    FreeUnits,
    /// The seller's own terms need a tick, or have changed since the buyer saw them.
    #[n(20)]
    TermsNotAccepted,
    /// The drop is paid in the seller's own checkout.
    #[n(21)]
    OwnCheckout,
    /// The order has another payment than the one that was made outside the shop.
    #[n(22)]
    AlreadyPaid,
    /// The buyer has begun a payment in the shop, which may still be charged.
    #[n(23)]
    PaymentUnderWay,
}

/// An entry of a list of lines that does not fit the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct BadLine {
    /// Its position in the list.
    #[n(0)]
    pub index: u32,
    /// The units that the line has left. Absent if the order has no such line, or the list has named it before.
    #[n(1)]
    pub left: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub enum Event {
    /// The gateway must be called.
    #[n(0)]
    Due {
        #[n(0)]
        order_id: OrderId,
    },
    /// A creator's account cannot take payments any more, or lacks the funds for a refund.
    #[n(1)]
    AccountProblem {
        #[n(0)]
        creator_id: AccountId,
    },
    /// A refund has to be paid in another way.
    #[n(2)]
    RefundUndeliverable {
        #[n(0)]
        order_id: OrderId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// A dispute was opened, won or lost.
    #[n(3)]
    DisputeChanged {
        #[n(0)]
        order_id: OrderId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// An operator has recorded a transfer to a creator.
    #[n(4)]
    PaidOut {
        #[n(0)]
        creator_id: AccountId,
    },
    /// A refund has been pending at the gateway for a day.
    #[n(5)]
    RefundOverdue {
        #[n(0)]
        order_id: OrderId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// One of the [late charges](Payment::late_charges) of an order was refunded.
    #[n(6)]
    LateChargeRefunded {
        #[n(0)]
        order_id: OrderId,
        #[n(1)]
        buyer_id: AccountId,
    },
    /// The gateway has accepted a refund that takes days.
    #[n(7)]
    RefundPending {
        #[n(0)]
        order_id: OrderId,
        #[n(1)]
        buyer_id: AccountId,
    },
    /// A refund was cancelled at the gateway, and is not repeated.
    #[n(8)]
    RefundCancelled {
        #[n(0)]
        order_id: OrderId,
        #[n(1)]
        creator_id: AccountId,
    },
    /// The same, for a buyer who was told of that refund.
    #[n(9)]
    RefundRevoked {
        #[n(0)]
        order_id: OrderId,
        #[n(1)]
        buyer_id: AccountId,
    },
}
