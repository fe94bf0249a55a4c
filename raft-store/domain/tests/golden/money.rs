//! One value of each type of the `payments` module, and of order statistics.

use livedrop_domain::books::payments::{
    Cancel, CancelReason, Command, Dispute, ExternalRefund, Gateway, GatewayMode, NodeGateway, Outcome, Pay, Payment,
    PaymentTerms, PlaceAndPay, Refund, RefundOutcome, Rejection, Reply, Report, ReportDispute, ReportExternalRefunds,
    ReportGateway, ReportRefund, RequestRefund, SettingSource, ShopGateway, Stage,
};
use livedrop_domain::selling::orders::{self, DropStats, MinuteBucket, Order};

use crate::golden::values::{BUYER, CREATOR, NOW, ORDER, VERSION, order, place};

pub fn commands() -> Vec<Command> {
    let result = Outcome::Created { intent_id: "pi_1".into() };
    vec![
        Command::Pay(pay()),
        Command::PayAmount(livedrop_domain::books::payments::PayAmount { pay: pay(), amount: 9_998 }),
        Command::PlaceAndPay(PlaceAndPay { place: place(), terms: payment_terms() }),
        Command::Cancel(Cancel { order_id: ORDER, buyer_id: BUYER }),
        Command::CancelHold(livedrop_domain::books::payments::CancelHold { order_id: ORDER, creator_id: Some(BUYER) }),
        Command::Report(Report { order_id: ORDER, attempt: 1, result }),
        Command::Refund(request_refund()),
        Command::ReportRefund(ReportRefund { order_id: ORDER, number: 1, attempt: 2, result: done() }),
        Command::ReportDispute(ReportDispute {
            order_id: ORDER,
            from: Some(Dispute::Open),
            to: Dispute::Lost,
            amount: Some(499),
            still_lost: None,
        }),
        Command::ReportExternalRefunds(ReportExternalRefunds {
            order_id: ORDER,
            version: VERSION,
            known: 1,
            refunds: vec![ExternalRefund { refund_id: "re_2".into(), amount: 499, is_done: true }],
        }),
        Command::ReportGateway(ReportGateway {
            node_id: 3,
            mode: GatewayMode::StripeTest,
            source: SettingSource::Named,
        }),
    ]
}

pub fn replies() -> Vec<Reply> {
    vec![
        Reply::Changed(paying(), payment().into()),
        Reply::Placed(paying(), payment().into()),
        Reply::Cancelled(paying(), Some(cancelled_payment().into())),
        Reply::Refunding(Order { status: orders::Status::Refunding, ..paying() }, refunded_payment().into(), 2),
        Reply::Gateway(GatewayMode::StripeLive),
        Reply::Capabilities(super::redirects::capabilities()),
        Reply::Extended(paying()),
    ]
}

pub fn rejections() -> Vec<Rejection> {
    vec![
        Rejection::NotFound,
        Rejection::WrongStatus { status: orders::Status::Refunded },
        Rejection::HoldOver,
        Rejection::BadMethod,
        Rejection::Stale { attempt: 3 },
        Rejection::BadAmount { left: 499 },
        Rejection::RestockNeedsAll,
        Rejection::TooManyRefunds,
        Rejection::Disputed,
        Rejection::AddressRequired,
        Rejection::BadUnits { left: 2 },
        Rejection::WrongGateway,
        Rejection::AmountChanged,
        Rejection::TermsNotAccepted,
        Rejection::OwnCheckout,
        Rejection::AlreadyPaid,
        Rejection::PaymentUnderWay,
    ]
}

pub fn outcomes() -> Vec<Outcome> {
    vec![
        Outcome::Created { intent_id: "pi_1".into() },
        Outcome::Succeeded,
        Outcome::Declined { code: "card_declined".into() },
        Outcome::ActionRequired { url: "https://example.com/3ds".into() },
        Outcome::Processing,
        Outcome::Unknown,
        Outcome::Canceled,
        Outcome::NotConfirmed,
        Outcome::Refused { code: "invalid_request".into() },
        Outcome::CreatedWithCard {
            intent_id: "pi_1".into(),
            card: livedrop_domain::selling::claims::Digest([0xca; 16]),
            card_for_code: None,
        },
        Outcome::CreatedWithMethod {
            intent_id: "pi_1".into(),
            method: livedrop_domain::books::payments::Method::Ideal,
        },
    ]
}

pub fn refund_outcomes() -> Vec<RefundOutcome> {
    let manually = RefundOutcome::DoneManually { refund_id: "re_1".into(), amount: 100 };
    vec![done(), RefundOutcome::Failed { code: "expired_or_canceled_card".into() }, manually]
}

pub fn gateways() -> Vec<Gateway> {
    vec![Gateway::Sandbox, Gateway::Stripe]
}

pub fn shop_gateway() -> ShopGateway {
    let node = NodeGateway { node_id: 3, registered_index: VERSION, mode: GatewayMode::Sandbox, is_chosen: false };
    ShopGateway { mode: GatewayMode::StripeLive, nodes: vec![node] }
}

pub fn stages() -> Vec<Stage> {
    use Stage::*;
    vec![Creating, Confirming, RequiresAction, Unknown, Cancelling, Charged, Closed, Abandoned, Declined]
}

pub fn cancel_reasons() -> Vec<CancelReason> {
    vec![CancelReason::Declined, CancelReason::Expired, CancelReason::Cancelled, CancelReason::DropCancelled]
}

pub fn disputes() -> Vec<Dispute> {
    vec![Dispute::Open, Dispute::Won, Dispute::Lost]
}

fn request_refund() -> RequestRefund {
    RequestRefund {
        order_id: ORDER,
        requested_by: CREATOR,
        is_operator: true,
        amount: Some(499),
        restock: true,
        units: None,
    }
}

pub fn refund_by_units() -> RequestRefund {
    RequestRefund { amount: None, units: Some(1), ..request_refund() }
}

pub fn pay() -> Pay {
    Pay { order_id: ORDER, buyer_id: BUYER, terms: payment_terms() }
}

pub fn payment_terms() -> PaymentTerms {
    let (gateway, method) = (Gateway::Stripe, "pm_card_visa".into());
    PaymentTerms {
        gateway,
        method,
        hold_ms: 90_000,
        give_up_ms: 30_000,
        hold_on_decline: None,
        return_url: None,
        listed: None,
        filters_list: None,
        accepted_terms: None,
    }
}

/// With all optional fields.
pub fn payment_terms_with_hold_on_decline() -> PaymentTerms {
    PaymentTerms { hold_on_decline: Some(true), ..payment_terms() }
}

fn done() -> RefundOutcome {
    RefundOutcome::Done { refund_id: "re_1".into() }
}

pub fn paying() -> Order {
    Order { status: orders::Status::Paying, extended_to: Some(NOW.after_ms(390_000)), ..order() }
}

/// A new payment, with all optional fields absent.
pub fn payment() -> Payment {
    Payment {
        order_id: ORDER,
        gateway: Gateway::Stripe,
        method: "pm_card_visa".into(),
        amount: order().amount(),
        stage: Stage::Creating,
        attempt: 1,
        intent_id: None,
        started_at: NOW,
        give_up_ms: 30_000,
        give_up_at: None,
        cancel_reason: None,
        decline_code: None,
        next_action: None,
        refunds: vec![],
        version: VERSION,
        dispute: None,
        units_restocked: None,
        card_check: None,
        added_tax: None,
        refunds_before_withdrawal: None,
        own_terms: None,
        outside_reference: None,
        stall: None,
        choice: None,
        declines: None,
        hold_on_decline: None,
        settlement: None,
    }
}

pub fn cancelled_payment() -> Payment {
    Payment {
        stage: Stage::Cancelling,
        attempt: 4,
        intent_id: Some("pi_1".into()),
        give_up_at: Some(NOW.after_ms(30_000)),
        cancel_reason: Some(CancelReason::Declined),
        decline_code: Some("card_declined".into()),
        ..payment()
    }
}

pub fn payment_requiring_action() -> Payment {
    Payment {
        stage: Stage::RequiresAction,
        attempt: 3,
        intent_id: Some("pi_1".into()),
        next_action: Some("https://example.com/3ds".into()),
        ..payment()
    }
}

pub fn refunded_payment() -> Payment {
    let first = Refund {
        number: 1,
        amount: 499,
        restock: false,
        attempt: 1,
        requested_at: NOW,
        refund_id: Some("re_1".into()),
        done_at: Some(NOW.after_ms(1_000)),
        units: None,
        was_returned: None,
        manual_amount: None,
        shipping: None,
        undeliverable: None,
        given_up_for: None,
        rates: None,
        overpaid: None,
        units_cost: None,
        is_for_free_shipping: None,
        reduced_lines: None,
        keeps_shipping: None,
        pending_since: None,
        reversal: None,
        came_back: None,
        lines: None,
    };
    let left = Refund {
        number: 2,
        amount: 9_499,
        restock: true,
        attempt: 2,
        requested_at: NOW.after_ms(2_000),
        refund_id: None,
        done_at: None,
        units: None,
        was_returned: None,
        manual_amount: None,
        shipping: None,
        undeliverable: None,
        given_up_for: None,
        rates: None,
        overpaid: None,
        units_cost: None,
        is_for_free_shipping: None,
        reduced_lines: None,
        keeps_shipping: None,
        pending_since: None,
        reversal: None,
        came_back: None,
        lines: None,
    };
    let (intent_id, refunds) = (Some("pi_1".into()), vec![first, left]);
    Payment { stage: Stage::Charged, attempt: 2, intent_id, refunds, ..payment() }
}

/// With all optional fields.
pub fn disputed_payment() -> Payment {
    Payment {
        dispute: Some(Dispute::Won),
        units_restocked: Some(true),
        hold_on_decline: Some(true),
        ..refunded_payment()
    }
}

/// With a refund that has all optional fields.
pub fn payment_with_refunded_unit() -> Payment {
    let mut payment = refunded_payment();
    payment.refunds.truncate(1);
    payment.refunds[0].units = Some(1);
    payment.refunds[0].was_returned = Some(true);
    payment
}

pub fn drop_stats() -> DropStats {
    DropStats {
        confirmed_orders: 9,
        confirmed_units: 12,
        revenue: 59_988,
        failed_orders: 1,
        expired_orders: 2,
        cancelled_orders: 3,
        refunded_orders: 4,
        refunded_units: 5,
        refunded: 24_995,
    }
}

pub fn minute_bucket() -> MinuteBucket {
    MinuteBucket { confirmed_orders: 9, confirmed_units: 12, revenue: 59_988 }
}

#[test]
fn reversals_keep_their_bytes() {
    let mut machine = livedrop_domain::machine::state_machine::testing::Machine::at_version(10).and_drop(1);
    let order_id = machine.paid(1, 1, 1).0.id;
    let lost = ReportDispute { order_id, from: None, to: Dispute::Lost, amount: None, still_lost: None };
    let won = ReportDispute { from: Some(Dispute::Lost), to: Dispute::Won, still_lost: Some(0), ..lost };
    for report in [lost, won.clone()] {
        machine.run(report).expect("it is charged");
    }

    let kind = livedrop_domain::books::journal::Kind::DisputeReversal;
    crate::golden::file::check("reversals.txt", vec![("late win", (won, machine.payment(1).refunds, kind))]);
}
