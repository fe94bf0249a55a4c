//! Random payment commands: any result of the gateway in any order, sometimes of a stale attempt.

use livedrop_domain::OrderId;
use livedrop_domain::books::payments::{
    Cancel, Capabilities, Command, Dispute, ExtendHold, ExternalRefund, Gateway, Method, Methods, Obstacle, Outcome,
    Pay, PayAnotherWay, PaymentTerms, PlaceAndPay, PlaceAndPayAmount, RecordOutsidePayment, RefundOutcome, Report,
    ReportCapabilities, ReportDispute, ReportExternalRefunds, ReportLeft, ReportRefund, ReportStall, RequestRefund,
    RetryRefunds, Settle, Verdict,
};
use livedrop_domain::selling::claims::Digest;
use proptest::option;
use proptest::prelude::*;

use crate::replay::commands::{self, any_place_order, buyer, creator};
use crate::replay::targets::{LATEST_ATTEMPT, PLACEHOLDER_ID};

pub fn command() -> BoxedStrategy<Command> {
    prop_oneof![
        16 => (order_id(), buyer(), payment_terms())
            .prop_map(|(order_id, buyer_id, terms)| Command::Pay(Pay { order_id, buyer_id, terms })),
        4 => (order_id(), buyer(), payment_terms(), 0..2_u64).prop_map(|(order_id, buyer_id, terms, amount)| {
            Command::PayAmount(livedrop_domain::books::payments::PayAmount { pay: Pay { order_id, buyer_id, terms }, amount })
        }),
        16 => (any_place_order(), payment_terms()).prop_map(|(place, terms)| Command::PlaceAndPay(PlaceAndPay { place, terms })),
        3 => (any_place_order(), payment_terms(), prop_oneof![Just(4_999_u64), Just(900)]).prop_map(|(place, terms, price)| {
            let amount = price * u64::from(place.quantity);
            Command::PlaceAndPayAmount(PlaceAndPayAmount { purchase: PlaceAndPay { place, terms }, amount })
        }),
        10 => (order_id(), buyer())
            .prop_map(|(order_id, buyer_id)| Command::Cancel(Cancel { order_id, buyer_id })),
        3 => (order_id(), proptest::option::of(buyer())).prop_map(|(order_id, creator_id)| {
            Command::CancelHold(livedrop_domain::books::payments::CancelHold { order_id, creator_id })
        }),
        50 => (order_id(), attempt(), outcome())
            .prop_map(|(order_id, attempt, result)| Command::Report(Report { order_id, attempt, result })),
        9 => refund(),
        9 => redirect(),
        10 => (order_id(), creator(), 0..2_u8, option::weighted(0.1, Just(4_999))).prop_map(|(order_id, creator_id, reference, expected_amount)| {
            let method = "Cash".to_owned();
            let reference = reference.to_string();
            Command::RecordOutsidePayment(RecordOutsidePayment { order_id, creator_id, method, reference, expected_amount })
        }),
        3 => (order_id(), creator()).prop_map(|(order_id, creator_id)| Command::ExtendHold(ExtendHold { order_id, creator_id })),
        3 => (order_id(), option::of(creator())).prop_map(|(order_id, creator_id)| {
            Command::RecordOutsideRefund(livedrop_domain::books::payments::RecordOutsideRefund { order_id, creator_id, amount: 0 })
        }),
        10 => (order_id(), 1..4_u32, attempt(), refund_outcome()).prop_map(|(order_id, number, attempt, result)| {
            Command::ReportRefund(ReportRefund { order_id, number, attempt, result })
        }),
        3 => (order_id(), prop_oneof![Just(Obstacle::Pending), Just(Obstacle::NoAnswer)]).prop_map(|(order_id, obstacle)| {
            Command::ReportStall(ReportStall { order_id, number: 1, attempt: 1, obstacle })
        }),
        1 => (order_id(), option::of(creator()))
            .prop_map(|(order_id, creator_id)| Command::RetryRefunds(RetryRefunds { order_id, creator_id })),
        1 => (order_id(), verdict()).prop_map(|(order_id, verdict)| Command::Settle(Settle { order_id, verdict })),
        4 => (order_id(), dispute(), option::weighted(0.5, 1..9_000_u64)).prop_map(|(order_id, to, amount)| {
            Command::ReportDispute(ReportDispute { order_id, from: None, to, amount, still_lost: (to == Dispute::Won).then_some(0) })
        }),
        2 => (order_id(), 1..9_000_u64, any::<bool>()).prop_map(|(order_id, amount, is_done)| {
            let refunds = vec![ExternalRefund { refund_id: format!("re_of_{amount}"), amount, is_done }];
            Command::ReportExternalRefunds(ReportExternalRefunds { order_id, version: 0, known: 0, refunds })
        }),
    ]
    .boxed()
}

/// Mostly a placeholder for an order that the command applies to.
fn order_id() -> impl Strategy<Value = OrderId> {
    prop_oneof![1 => commands::order_id(), 6 => (PLACEHOLDER_ID..PLACEHOLDER_ID + 20).prop_map(OrderId::from_u128)]
}

fn payment_terms() -> impl Strategy<Value = PaymentTerms> {
    let gateway = prop_oneof![Just(Gateway::Sandbox), Just(Gateway::Stripe)];
    let method = prop_oneof![20 => Just("pm_card"), 1 => Just(""), 1 => Just("pm card")];
    let hold_ms = prop_oneof![1 => Just(0), 4 => 1..90_000_u64];
    let give_up_ms = prop_oneof![1 => Just(0), 4 => 1..30_000_u64];
    let hold_on_decline = prop_oneof![3 => Just(Some(true)), 1 => Just(None)];
    (gateway, method, hold_ms, give_up_ms, hold_on_decline).prop_map(
        |(gateway, method, hold_ms, give_up_ms, hold_on_decline)| PaymentTerms {
            gateway,
            method: method.into(),
            hold_ms,
            give_up_ms,
            hold_on_decline,
            return_url: None,
            listed: (hold_ms % 3 == 1).then_some(livedrop_domain::books::payments::Methods::ALL),
            filters_list: (give_up_ms % 2 == 1).then_some(true),
            accepted_terms: (hold_ms % 4 != 0).then_some(give_up_ms % 2),
        },
    )
}

fn attempt() -> impl Strategy<Value = u32> {
    prop_oneof![12 => Just(LATEST_ATTEMPT), 1 => 1..4_u32]
}

/// Mostly results that make progress.
fn outcome() -> impl Strategy<Value = Outcome> {
    prop_oneof![
        8 => (1..3_u8).prop_map(|n| Outcome::Created { intent_id: format!("pi_{n}") }),
        6 => (1..3_u8).prop_map(|n| Outcome::CreatedWithCard { intent_id: format!("pi_{n}"), card: Digest([n; 16]), card_for_code: None }),
        8 => prop_oneof![5 => Just(Method::Ideal), 1 => Just(Method::Twint)]
            .prop_map(|method| Outcome::CreatedWithMethod { intent_id: "pi_3".into(), method }),
        8 => Just(Outcome::Succeeded),
        5 => Just(Outcome::Declined { code: "card_declined".into() }),
        3 => (1..3_u8).prop_map(|n| Outcome::ActionRequired { url: format!("https://example.com/{n}") }),
        1 => Just(Outcome::Processing),
        2 => Just(Outcome::Unknown),
        4 => Just(Outcome::Canceled),
        2 => Just(Outcome::NotConfirmed),
        4 => Just(Outcome::Refused { code: "bad_request".into() }),
    ]
}

fn redirect() -> impl Strategy<Value = Command> {
    let another_way = |(order_id, buyer_id)| Command::PayAnotherWay(PayAnotherWay { order_id, buyer_id });
    let left = |(order_id, is_charged)| Command::ReportLeft(ReportLeft { order_id, attempt: 1, is_charged });
    let capabilities = Capabilities { methods: Methods::ALL, country: None, cards_only: None };
    prop_oneof![
        3 => (order_id(), buyer()).prop_map(another_way),
        4 => (order_id(), prop::bool::weighted(0.8)).prop_map(left),
        2 => Just(Command::ReportCapabilities(ReportCapabilities { account_id: None, capabilities })),
    ]
}

fn refund() -> impl Strategy<Value = Command> {
    let amount = option::weighted(0.5, prop_oneof![6 => 1..9_000_u64, 1 => Just(0)]);
    let units = option::weighted(0.4, 0..4_u32);
    (order_id(), creator(), prop::bool::weighted(0.1), amount, prop::bool::weighted(0.3), units).prop_map(
        |(order_id, requested_by, is_operator, amount, restock, units)| {
            // Only one of them is allowed; sometimes both are given.
            let amount = amount.filter(|amount| units.is_none() || *amount < 1_000);
            Command::Refund(RequestRefund { order_id, requested_by, is_operator, amount, restock, units })
        },
    )
}

fn dispute() -> impl Strategy<Value = Dispute> {
    prop_oneof![Just(Dispute::Open), Just(Dispute::Won), Just(Dispute::Lost)]
}

fn verdict() -> impl Strategy<Value = Verdict> {
    prop::sample::select(vec![Verdict::Charged, Verdict::NotCharged, Verdict::DisputeWon, Verdict::DisputeLost])
}

fn refund_outcome() -> impl Strategy<Value = RefundOutcome> {
    prop_oneof![
        4 => (1..3_u8).prop_map(|n| RefundOutcome::Done { refund_id: format!("re_{n}") }),
        1 => Just(RefundOutcome::Failed { code: "unknown".into() }),
        2 => Just(RefundOutcome::Failed { code: "canceled".into() }),
        1 => Just(RefundOutcome::Failed { code: "expired_or_canceled_card".into() }),
    ]
}
