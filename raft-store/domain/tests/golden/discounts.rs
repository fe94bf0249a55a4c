//! Discount codes.

use livedrop_domain::books::payments::Outcome;
use livedrop_domain::checking::sample_shop;
use livedrop_domain::machine::state_machine::testing::Machine;
use livedrop_domain::selling::claims::{Digest, Key, Sources};
use livedrop_domain::selling::discounts::{
    self, AppliedCode, Benefit, Code, CodeTerms, CreateCode, EndCode, Obstacle, Standing,
};
use livedrop_domain::selling::orders::SetDiscountCode;
use livedrop_domain::storage::keys;
use livedrop_domain::{Command, Currency, DiscountId, Money, OrderId, Rejection, Reply, Timestamp};

use crate::golden::file::{check, check_bytes, hex};
use crate::golden::values::{BUYER, DROP, ORDER};

const ID: DiscountId = DiscountId::from_u128(7);
const TEN_EUROS: Money = Money { amount: 1_000, currency: Currency::EUR };

fn terms() -> CodeTerms {
    CodeTerms {
        word: "SPRING10".into(),
        benefit: Benefit::Percent(10_000),
        drop_id: Some(DROP),
        minimum: Some(TEN_EUROS),
        ends_at: Some(Timestamp(4_000_000_000_000)),
        max_uses: Some(5),
        is_once_per_customer: true,
    }
}

fn set_code() -> SetDiscountCode {
    SetDiscountCode { order_id: ORDER, buyer_id: BUYER, word: Some("SPRING10".into()), is_kept: None, networks: None }
}

pub fn commands() -> Vec<Command> {
    vec![
        CreateCode { id: ID, creator_id: BUYER, terms: terms() }.into(),
        EndCode { id: ID, creator_id: BUYER }.into(),
        discounts::ResumeCode { id: ID, creator_id: BUYER }.into(),
        set_code().into(),
    ]
}

pub fn replies() -> Vec<Reply> {
    let code = Code {
        id: ID,
        creator_id: BUYER,
        terms: terms(),
        created_at: Timestamp(1_000),
        ended_at: Some(Timestamp(2_000)),
        held_uses: 1,
        paid_uses: 2,
        key: Key([3; 32]),
        is_paused: false,
    };
    vec![discounts::Reply::Changed(Box::new(code)).into()]
}

pub fn rejections() -> Vec<Rejection> {
    use discounts::Rejection::*;
    let all = [
        BadField,
        NotFound,
        DropNotFound,
        WordTaken,
        TooManyCodes,
        EndInThePast,
        Unknown,
        Ended,
        UsedUp,
        OtherDrop,
        OtherCurrency,
        BelowMinimum { minimum: TEN_EUROS },
        NothingToReduce,
        AlreadyUsed,
        EmailNotVerified,
        InCarts,
        InOtherOrder,
        NetworkShare,
        Paused,
    ];
    all.map(Rejection::from).into()
}

/// An order with a code is being paid by card.
pub fn shop() -> Machine {
    let mut machine = Machine::at_version(9).and_drop(2);
    let drop = sample_shop::drop(1);
    let terms = CodeTerms { drop_id: Some(drop.drop_id), ..terms() };
    machine.run(CreateCode { id: ID, creator_id: drop.creator_id, terms }).expect("the terms are valid");

    machine.place(1, 1, 1).expect("there are two");
    machine
        .run(SetDiscountCode { order_id: OrderId::from_u128(1), buyer_id: machine.buyer(1), ..set_code() })
        .expect("it applies");
    machine.pay(1, 1).expect("it is reserved");
    machine.report(1, created()).expect("the attempt is current");
    machine
}

fn created() -> Outcome {
    Outcome::CreatedWithCard { intent_id: "pi_1".into(), card: Digest([3; 16]), card_for_code: Some(Digest([4; 16])) }
}

#[test]
fn rows_of_discount_codes_keep_their_bytes() {
    let rows = shop().view.0.into_iter().filter(|(key, _)| [keys::DISCOUNT_CODE, keys::ORDER].contains(&key[0]));
    check_bytes("rows-of-discount-codes.txt", rows.map(|(key, value)| (hex(&key), value)).collect());
}

#[test]
fn benefits_and_cards_keep_their_bytes() {
    check("benefits.txt", vec![("amount", Benefit::Amount(TEN_EUROS)), ("free shipping", Benefit::FreeShipping)]);
    check("cards-for-codes.txt", vec![("created", created())]);
}

#[test]
fn wanted_codes_keep_their_bytes() {
    use Obstacle::*;

    let networks = Sources { network: Some(Digest([1; 16])), domain: None, site: Some(Digest([2; 16])) };
    let command = SetDiscountCode { is_kept: Some(true), networks: Some(Box::new(networks)), ..set_code() };
    check("commands-for-wanted-codes.txt", vec![("kept", command)]);

    let code = AppliedCode {
        id: ID,
        creator_id: BUYER,
        terms: terms(),
        waived_postage: 0,
        customers: Vec::new(),
        standing: Some(Standing { obstacle: Some(InCarts), networks: Some(networks), holders: vec![Digest([5; 16])] }),
        is_returned: Some(true),
    };
    check("wanted-codes.txt", vec![("with every field", code)]);

    let obstacles = vec![
        Ended,
        OtherDrop,
        OtherCurrency,
        UsedUp,
        AlreadyUsed,
        NothingToReduce,
        BelowMinimum,
        InCarts,
        InOtherOrder,
        NetworkShare,
        Paused,
    ];
    check("obstacles-of-codes.txt", vec![("all", obstacles)]);
}
