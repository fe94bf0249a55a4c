//! Payments of orders: the next call of the payment gateway, its results, and what follows from them.
//!
//! ```text
//!  pay ─► Creating ──Created──► Confirming ──Succeeded──► Charged ──refunds──► (order refunding ─► refunded)
//!            │                    │  │  ▲ └─ActionRequired─► RequiresAction ─┐
//!            │                    │  └Unknown─► Unknown ◄────────────────────┘ (polled; NotConfirmed ─► Confirming)
//!            │ Refused            │ Declined, hold expired, buyer cancels, drop cancelled
//!            ▼                    ▼
//!          Closed ◄──Canceled── Cancelling ──give_up_at──► Abandoned (units released; polled) ──Canceled──► Closed
//!                                 └──Succeeded──► Charged              └──Succeeded──► Charged, and refunded in full
//! ```
//!
//! This module does not call a gateway. A stage is an intent that is in the log before anybody acts on it, so the next
//! leader continues with it. Results are reported with their attempt, so late results of an earlier leader change
//! nothing. The id of the gateway's payment intent is in the log before it is confirmed: two leaders may confirm it
//! twice, but cannot charge twice.
//!
//! After a decline the buyer may try another method, if that was requested: the stage is `Declined` instead of
//! `Closed`, the units stay held, and the next payment starts at `Creating`.
//!
//! The first final result counts; later ones change nothing. Units are released when the gateway can no longer charge,
//! or when it did not answer in time: a later charge is refunded. A [redirect] is even watched after the gateway has
//! cancelled it: see [`left`].
//!
//! A completed refund may fail days later, when the buyer's bank returns the money: then it is retried. A refund that
//! was made at the gateway is recorded, and is then like any other.
//!
//! A refund has money, units that are given up, or both. An order ends with the refund that leaves neither.
//!
//! While a charge is disputed, nothing is refunded. What the buyer's bank has returned after a lost dispute is a refund
//! that is done, and the gateway is not asked for it. If that was only a part, the order goes on.
//!
//! A refund can be cancelled at the gateway, and a lost dispute can still be won: see [`reversal`].
//!
//! A payment that was made [outside] the shop is `Charged` from the start.

mod cancel;
mod cancel_drop_orders;
mod card;
mod direct;
mod dispute;
mod expire_hold;
mod external_refund;
mod free_shipping;
mod history;
mod itemized_refund;
mod kept_shipping;
mod left;
mod line_amounts;
mod line_units;
mod messages;
mod offer;
mod outside;
mod pay;
mod purchase;
mod quote;
mod quoted_rates;
mod rebill;
mod redirect;
mod reductions;
mod refund;
mod refund_rates;
mod report;
mod reversal;
mod settle;
mod shop_gateway;
mod stall;
mod table;
mod types;
mod undeliverable;
mod version_4;
mod version_5;

pub(crate) use cancel::cancel_unpaid;
pub(crate) use cancel_drop_orders::cancel_drop_order;
pub use card::{CARD_LIMIT_REACHED, CARD_REQUIRED, CODE_ALREADY_USED};
pub(crate) use direct::on_account_problem;
pub use direct::refunding_on_account;
pub(crate) use expire_hold::{expire_hold, move_give_up, rewind_payment};
pub use free_shipping::{free_shipping_refund, postage_after_free_shipping};
pub(crate) use history::rewind_modes;
pub use history::{FailedRefund, PaymentHistory, Rehearsals, StripeModes, history};
pub use left::LeftPayment;
pub use line_amounts::kept_by_line;
pub(crate) use line_amounts::{has_paid_back_withdrawal, record_withdrawal};
pub(crate) use line_units::check_lines;
pub use line_units::{is_withdrawal_open, unrefunded_withdrawal};
pub use messages::{
    BadLine, Cancel, CancelHold, Command, Event, ExtendHold, ExternalRefund, ItemizedRefund, Outcome, Pay, PayAmount,
    PayAnotherWay, PaymentTerms, PlaceAndPay, PlaceAndPayAmount, RecordOutsidePayment, RecordOutsideRefund,
    RefundItems, RefundOutcome, Rejection, Reply, Report, ReportCapabilities, ReportDispute, ReportExternalRefunds,
    ReportGateway, ReportLeft, ReportRefund, ReportStall, RequestRefund, RetryRefunds, Settle,
};
pub use offer::{Capabilities, CardsOnly, accounts_with_cards_only, available_methods, capabilities, offered_methods};
pub(crate) use outside::record_outside_payment;
pub use outside::{OUTSIDE_METHOD_MAX, OUTSIDE_REFERENCE_MAX};
pub(crate) use pay::{confirm_free, terms_version};
pub use purchase::Purchase;
pub use quote::{RefundQuote, Refundable, kept_postage, refundable_shipping};
pub use quoted_rates::quoted_rates;
pub use rebill::Move;
pub(crate) use rebill::swap_bill;
pub(crate) use redirect::stop_payment;
pub use redirect::{Action, METHOD_CHANGED, MethodChoice, NOT_APPROVED, REDIRECT_MS, RETURN_URL_MAX};
pub use refund_rates::{kept_rates, kept_revenue, refund_rates};
pub use reversal::{REFUND_CANCELLED, Reversal};
pub use shop_gateway::{NodeGateway, ShopGateway, presumed_mode, shop_gateway, shop_gateway_after};
pub use stall::{Stall, is_disconnected, is_stall_news};
pub(crate) use table::all;
pub use table::{get, list, open, watched, with_late_refund, with_undeliverable_refund};
pub use types::{
    CancelReason, CardCheck, DECLINES_PER_ORDER, Dispute, FREE_METHOD, GATEWAY_ERROR, Gateway, GatewayMode, METHOD_MAX,
    Obstacle, Payment, REFUNDS_MAX, Refund, SettingSource, Stage, Verdict,
};

use crate::foundation::transaction::Tx;
pub use crate::values::payment_method::{AMOUNT_OUT_OF_RANGE, METHOD_NOT_OFFERED, Method, Methods, Unfit};
use crate::{ApplyError, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Pay(command) => pay::pay(tx, entry, command, None),
        Command::PayAmount(PayAmount { pay, amount }) => pay::pay(tx, entry, pay, Some(amount)),
        Command::PlaceAndPay(command) => pay::place_and_pay(tx, entry, command, None),
        Command::PlaceAndPayAmount(PlaceAndPayAmount { purchase, amount }) => {
            pay::place_and_pay(tx, entry, purchase, Some(amount))
        }
        Command::Cancel(command) => cancel::cancel(tx, entry, command),
        Command::CancelHold(command) => cancel::cancel_hold(tx, entry, command),
        Command::Report(command) => report::report(tx, entry, command),
        Command::Refund(command) => refund::refund(tx, entry, command),
        Command::ItemizedRefund(command) => itemized_refund::refund(tx, entry, command),
        Command::ReportRefund(command) => report_refund(tx, entry, command),
        Command::PayAnotherWay(command) => redirect::pay_another_way(tx, entry, command),
        Command::ReportLeft(command) => left::report_left(tx, entry, command),
        Command::ReportCapabilities(command) => offer::report_capabilities(tx, command),
        Command::RecordOutsideRefund(command) => undeliverable::record(tx, entry, command),
        Command::RecordOutsidePayment(command) => outside::record_outside_payment(tx, entry, command),
        Command::ExtendHold(command) => outside::extend_hold(tx, entry, command),
        Command::ReportStall(command) => stall::report(tx, entry, command),
        Command::RetryRefunds(command) => undeliverable::retry(tx, entry, command),
        Command::Settle(command) => settle::settle(tx, entry, command),
        Command::ReportDispute(command) => dispute::report_dispute(tx, entry, command),
        Command::ReportExternalRefunds(command) => external_refund::report_external_refunds(tx, entry, command),
        Command::ReportGateway(command) => shop_gateway::report_gateway(tx, entry, command),
    }
}

fn report_refund(tx: &mut Tx, entry: &Entry, command: ReportRefund) -> Result<Reply, ApplyError> {
    if left::is_late_refund(command.number) {
        return left::report_refund(tx, entry, command);
    }
    refund::report_refund(tx, entry, command)
}
