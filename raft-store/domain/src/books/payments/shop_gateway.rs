//! The gateway of the shop as a whole, derived from the settings that its nodes report.
//!
//! It rises as soon as one member reports more real money. It falls only when no member has it any more, and an
//! operator has chosen that: a node that merely lacks the settings never makes the shop sell for test cards.

use minicbor::{Decode, Encode};

use super::types::{GatewayMode, SettingSource};
use super::{Gateway, Payment, Rejection, Reply, ReportGateway, history};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::operating::members;
use crate::storage::keys::{self, key};
use crate::storage::view::ScanOrder;
use crate::storage::{codec, rows};
use crate::{ApplyError, Entry, FatalError, View};

/// How many of the newest payments are searched for one that was not free.
const NEWEST_PAYMENTS_MAX: usize = 1_000;

/// The stored row.
#[derive(Debug, Clone, PartialEq, Eq, Encode, Decode)]
pub struct ShopGateway {
    #[n(0)]
    pub mode: GatewayMode,
    /// The members that have reported their setting, by id.
    #[n(1)]
    pub nodes: Vec<NodeGateway>,
}

/// The setting of one member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct NodeGateway {
    #[n(0)]
    pub node_id: u64,
    /// Distinguishes it from a node with the same id in the cluster that a backup came from.
    #[n(1)]
    pub registered_index: u64,
    #[n(2)]
    pub mode: GatewayMode,
    /// Whether its configuration names the gateway, or its file named Stripe before.
    #[n(3)]
    pub is_chosen: bool,
}

fn row_key() -> Vec<u8> {
    key(keys::PAYMENT_GATEWAY, &[])
}

/// The shop's gateway; `None` until a node has reported its setting.
pub fn shop_gateway(view: &dyn View) -> Result<Option<ShopGateway>, FatalError> {
    rows::read_row(view, &row_key(), "the shop's gateway")
}

/// The gateway of a shop that has not recorded one, judging by its newest payment that was not free. A payment does not
/// show Stripe's mode, so the lower one is assumed.
pub fn presumed_mode(view: &dyn View) -> Result<GatewayMode, FatalError> {
    // It is nearly always the first one.
    for limit in [1, NEWEST_PAYMENTS_MAX] {
        for (_, bytes) in view.scan(&[keys::PAYMENT], &[keys::PAYMENT + 1], ScanOrder::Backward, limit)? {
            let payment: Payment = codec::decode(&bytes, "a payment")?;
            match payment.gateway {
                _ if payment.amount.amount == 0 || payment.is_outside() => {}
                Gateway::Sandbox => return Ok(GatewayMode::Sandbox),
                Gateway::Stripe => return Ok(GatewayMode::StripeTest),
            }
        }
    }
    Ok(GatewayMode::Sandbox)
}

/// The shop's gateway after a report; `None` if the node is not a member.
pub fn shop_gateway_after(view: &dyn View, report: ReportGateway) -> Result<Option<ShopGateway>, FatalError> {
    let mut current = members::all(view)?;
    current.retain(|member| member.removed_index.is_none());
    let Some(own) = current.iter().find(|member| member.node_id == report.node_id) else { return Ok(None) };
    let ShopGateway { mode, mut nodes } = match shop_gateway(view)? {
        Some(stored) => stored,
        None => ShopGateway { mode: presumed_mode(view)?, nodes: Vec::new() },
    };
    nodes.retain(|node| {
        current.iter().any(|member| (member.node_id, member.registered_index) == (node.node_id, node.registered_index))
    });
    let before = nodes.iter().find(|node| node.node_id == report.node_id);
    let is_chosen = match report.source {
        SettingSource::Named => true,
        SettingSource::OmittedInFile => before.is_some_and(|before| before.is_chosen),
        SettingSource::NoFile => false,
    };
    nodes.retain(|node| node.node_id != report.node_id);
    let (node_id, registered_index) = (own.node_id, own.registered_index);
    nodes.push(NodeGateway { node_id, registered_index, mode: report.mode, is_chosen });
    nodes.sort_unstable_by_key(|node| node.node_id);
    let highest = nodes.iter().map(|node| node.mode).fold(report.mode, GatewayMode::max);
    let may_fall = nodes.len() == current.len() && nodes.iter().any(|node| node.is_chosen);
    Ok(Some(ShopGateway { mode: if may_fall { highest } else { highest.max(mode) }, nodes }))
}

/// Records the setting of a node. Idempotent. Rejects: `NotFound`.
pub(super) fn report_gateway(tx: &mut Tx, entry: &Entry, report: ReportGateway) -> Result<Reply, ApplyError> {
    let after = shop_gateway_after(tx, report)?.ok_or(Rejection::NotFound)?;
    tx.put(row_key(), &after);
    history::record_mode(tx, entry, &after)?;
    Ok(Reply::Gateway(after.mode))
}

/// Rejects `WrongGateway` if the sandbox is to charge this amount in a shop that uses Stripe.
pub(super) fn ensure_accepted(tx: &Tx, gateway: Gateway, amount: u64) -> Result<(), ApplyError> {
    if gateway == Gateway::Sandbox && amount > 0 {
        let is_sandbox = shop_gateway(tx)?.is_none_or(|shop| shop.mode == GatewayMode::Sandbox);
        ensure(is_sandbox, Rejection::WrongGateway)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use GatewayMode::{Sandbox, StripeLive, StripeTest};
    use SettingSource::{Named, NoFile, OmittedInFile};

    use super::*;
    use crate::books::payments::{Command, Outcome, Pay, PaymentTerms, PlaceAndPay};
    use crate::machine::state_machine::testing::{Machine, drop, payment_terms};
    use crate::operating::restore_marker::{self, RestoreMarker};
    use crate::selling::drops;
    use crate::selling::orders::{PlaceOrder, Status};
    use crate::{OrderId, WriteBuffer};

    fn register(machine: &mut Machine, node_id: u64) {
        let register = members::Register { node_id, incarnation: [node_id as u8; 16], secret: None };
        machine.run(members::Command::Register(register)).expect("the id is free");
    }

    fn shop(nodes: u64) -> Machine {
        let mut machine = Machine::with_drop(5);
        (1..=nodes).for_each(|node_id| register(&mut machine, node_id));
        machine
    }

    /// Returns the shop's mode afterwards.
    fn report(machine: &mut Machine, node_id: u64, mode: GatewayMode, source: SettingSource) -> GatewayMode {
        machine.run(Command::ReportGateway(ReportGateway { node_id, mode, source })).expect("it is a member");
        shop_gateway(&machine.view).expect("in-memory reads do not fail").expect("it was reported").mode
    }

    fn pay(machine: &Machine, order: u128, gateway: Gateway) -> crate::Command {
        let terms = PaymentTerms { gateway, ..payment_terms() };
        Command::Pay(Pay { order_id: OrderId::from_u128(order), buyer_id: machine.buyer(1), terms }).into()
    }

    #[test]
    fn sandbox_payment_is_rejected_in_a_stripe_shop_and_can_be_repeated_at_another_node() {
        let mut machine = shop(2);
        report(&mut machine, 1, StripeLive, Named);
        assert_eq!(report(&mut machine, 2, Sandbox, Named), StripeLive);
        let (order_id, buyer_id) = (OrderId::from_u128(1), machine.buyer(1));
        let place = PlaceOrder {
            order_id,
            buyer_id,
            drop_id: drop(1).drop_id,
            sku: None,
            quantity: 1,
            sources: None,
            metadata: None,
        };
        let at_once = Command::PlaceAndPay(PlaceAndPay { place, terms: payment_terms() });
        assert_eq!(machine.run(at_once), Err(Rejection::WrongGateway.into()));
        assert_eq!(machine.counts(), (5, 0, 0));
        machine.place(1, 1, 1).expect("there are five");
        let by_sandbox = pay(&machine, 1, Gateway::Sandbox);
        assert_eq!(machine.run_keyed(1, "key", "one", by_sandbox), Err(Rejection::WrongGateway.into()));
        let by_stripe = pay(&machine, 1, Gateway::Stripe);
        machine.run_keyed(1, "key", "one", by_stripe).expect("the key is undecided");
    }

    #[test]
    fn free_orders_and_payments_in_progress_do_not_depend_on_the_gateway() {
        let mut machine = shop(1);
        machine.confirming(1, 1, 1);
        report(&mut machine, 1, StripeLive, Named);
        machine.report(1, Outcome::Succeeded).expect("the attempt is current");
        assert_eq!(machine.order(1).status, Status::Confirmed);

        let mut machine = Machine::with_free_product();
        machine.run(drops::Command::Schedule(drop(1))).expect("the creator is allowed");
        register(&mut machine, 1);
        report(&mut machine, 1, StripeLive, Named);
        machine.place(1, 1, 1).expect("there are five");
        machine.pay(1, 1).expect("it costs nothing");
    }

    #[test]
    fn gateway_rises_with_the_first_node_and_falls_with_the_last() {
        for (lower, source) in [(Sandbox, Named), (Sandbox, OmittedInFile), (StripeTest, Named)] {
            let mut machine = shop(3);
            for (mode, source, expected) in [
                (lower, source, [lower; 3]),
                (StripeLive, Named, [StripeLive; 3]),
                (lower, source, [StripeLive, StripeLive, lower]),
            ] {
                assert_eq!([1, 2, 3].map(|node_id| report(&mut machine, node_id, mode, source)), expected);
            }
        }
    }

    #[test]
    fn gateway_does_not_fall_before_every_member_has_reported() {
        let mut machine = shop(2);
        report(&mut machine, 1, StripeLive, Named);
        assert_eq!(report(&mut machine, 1, Sandbox, Named), StripeLive);
        assert_eq!(report(&mut machine, 2, Sandbox, NoFile), Sandbox);
    }

    #[test]
    fn only_node_that_starts_without_its_file_does_not_change_the_gateway() {
        let mut machine = shop(1);
        report(&mut machine, 1, StripeLive, Named);
        assert_eq!(report(&mut machine, 1, Sandbox, NoFile), StripeLive);
        assert_eq!(report(&mut machine, 1, Sandbox, Named), Sandbox);
    }

    #[test]
    fn restored_shop_keeps_its_gateway_until_another_is_named() {
        let mut machine = shop(1);
        report(&mut machine, 1, StripeLive, Named);
        let (marker, mut writes) =
            (RestoreMarker { from: machine.index, to: machine.index + 9 }, WriteBuffer::default());
        restore_marker::reset_membership(&machine.view, &mut writes, marker).expect("in-memory reads do not fail");
        machine.view.apply_writes(&mut writes);
        machine.index = marker.to;
        register(&mut machine, 1);
        assert_eq!(report(&mut machine, 1, Sandbox, OmittedInFile), StripeLive);
        assert_eq!(report(&mut machine, 1, Sandbox, Named), Sandbox);
    }

    #[test]
    fn shop_of_an_older_version_has_the_gateway_of_its_newest_payment() {
        for (newest, mode) in [(Gateway::Stripe, StripeTest), (Gateway::Sandbox, Sandbox)] {
            let mut machine = shop(1);
            for (order, gateway) in [(1, Gateway::Stripe), (2, newest)] {
                machine.place(order, 1, 1).expect("there are five");
                machine.run(pay(&machine, order, gateway)).expect("no gateway is recorded");
            }
            assert_eq!(report(&mut machine, 1, Sandbox, OmittedInFile), mode);
        }
    }

    #[test]
    fn payments_with_test_money_are_rehearsals_once_the_shop_is_live() {
        let mut machine = shop(1);
        let rehearsals = |machine: &Machine| {
            let all = history::Rehearsals::read(&machine.view).expect("in-memory reads do not fail");
            [1, 2, 3].map(|order| all.has_order(&machine.view, OrderId::from_u128(order)).expect("they do not fail"))
        };
        for (order, mode, gateway, expected) in [
            (1, Sandbox, Gateway::Sandbox, [false; 3]),
            (2, StripeTest, Gateway::Stripe, [false; 3]),
            (3, StripeLive, Gateway::Stripe, [true, true, false]),
        ] {
            machine.now.0 += 1;
            report(&mut machine, 1, mode, Named);
            machine.place(order, 1, 1).expect("there are five");
            machine.run(pay(&machine, order, gateway)).expect("it is the shop's gateway");
            assert_eq!(rehearsals(&machine), expected);
        }
    }
}
