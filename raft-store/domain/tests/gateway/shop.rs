//! An in-memory cluster that applies one entry per command.

use livedrop_domain::books::payments::{self, Cancel, Pay, Payment, PaymentTerms, RequestRefund};
use livedrop_domain::catalogue::products;
use livedrop_domain::machine::scheduler;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::drops::{self, ChangeStatus, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, Order, PlaceOrder};
use livedrop_domain::{AccountId, DropId, OrderId};

use livedrop_domain::machine::state_machine::testing::{Machine, account, drop, product};

const CREATOR: AccountId = AccountId::from_u128(1);
const BUYER: AccountId = AccountId::from_u128(2);
const DROP: DropId = DropId::from_u128(1);
pub const HOLD_MS: u64 = 60_000;
/// Fewer than ordered, so that released units are sold again.
const UNITS: u64 = 6;

pub struct Shop {
    pub machine: Machine,
}

impl Shop {
    pub fn open() -> Shop {
        let mut machine = Machine::default();
        machine.run(accounts::Command::Register(account(1, Role::Creator))).expect("the address is free");
        machine.run(products::Command::Create(product(1, 1))).expect("the creator is allowed");
        let items = vec![NewItem { sku: "default".into(), stock: UNITS }];
        let options = drops::DropOptions::default().payment_methods(Some(payments::Methods::ALL));
        let drop = Schedule { items, options, hold_ms: HOLD_MS, ..drop(1) };
        machine.run(drops::Command::Schedule(drop)).expect("the creator is allowed");
        Shop { machine }
    }

    /// Commands of buyers and creators may be rejected.
    pub fn place(&mut self, order_id: OrderId) {
        // Every other order has two units.
        let quantity = 1 + u32::from(order_id.bytes()[15] % 2);
        let place =
            PlaceOrder { order_id, buyer_id: BUYER, drop_id: DROP, sku: None, quantity, sources: None, metadata: None };
        self.machine.run(orders::Command::Place(place)).ok();
    }

    pub fn pay(&mut self, order_id: OrderId) {
        let gateway = payments::Gateway::Sandbox;
        // Every other buyer wants to try another method after a decline.
        let hold_on_decline = (order_id.bytes()[15].is_multiple_of(2)).then_some(true);
        let (method, give_up_ms) = ("pm_card".into(), HOLD_MS / 2);
        let terms = PaymentTerms {
            gateway,
            method,
            hold_ms: HOLD_MS,
            give_up_ms,
            hold_on_decline,
            return_url: None,
            listed: None,
            filters_list: None,
            accepted_terms: None,
        };
        self.machine.run(payments::Command::Pay(Pay { order_id, buyer_id: BUYER, terms })).ok();
    }

    pub fn pay_another_way(&mut self, order_id: OrderId) {
        self.machine.run(payments::PayAnotherWay { order_id, buyer_id: BUYER }).ok();
    }

    pub fn cancel(&mut self, order_id: OrderId) {
        self.machine.run(payments::Command::Cancel(Cancel { order_id, buyer_id: BUYER })).ok();
    }

    /// Refunds everything, an amount, or, for even amounts, one unit.
    pub fn refund(&mut self, order_id: OrderId, amount: Option<u64>) {
        let units = amount.filter(|amount| amount.is_multiple_of(2)).map(|_| 1);
        let amount = amount.filter(|_| units.is_none());
        let restock = amount.is_none();
        let request = RequestRefund { order_id, requested_by: CREATOR, is_operator: false, amount, restock, units };
        self.machine.run(payments::Command::Refund(request)).ok();
    }

    pub fn cancel_drop(&mut self) {
        self.machine.run(drops::Command::Cancel(ChangeStatus { drop_id: DROP, creator_id: CREATOR })).ok();
    }

    /// Advances the time and applies ticks until nothing is due.
    pub fn advance_time(&mut self, ms: u64) {
        self.machine.now = self.machine.now.after_ms(ms);
        while scheduler::is_due(&self.machine.view, self.machine.now).expect("in-memory reads do not fail") {
            self.machine.tick_with(2);
        }
    }

    pub fn open_payments(&self) -> Vec<Payment> {
        payments::open(&self.machine.view, None, usize::MAX).expect("in-memory reads do not fail")
    }

    /// The open payments, and those with a cancelled redirect that needs a call.
    pub fn payments_with_calls(&self) -> Vec<Payment> {
        let watched = payments::watched(&self.machine.view, None, usize::MAX).expect("in-memory reads do not fail");
        let only_watched = watched.into_iter().filter(|payment| !payment.needs_gateway());
        self.open_payments().into_iter().chain(only_watched).collect()
    }

    pub fn order(&self, id: OrderId) -> Option<Order> {
        orders::get(&self.machine.view, id).expect("in-memory reads do not fail")
    }

    pub fn payment(&self, id: OrderId) -> Option<Payment> {
        payments::get(&self.machine.view, id).expect("in-memory reads do not fail")
    }
}
