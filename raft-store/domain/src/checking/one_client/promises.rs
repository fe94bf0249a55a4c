//! The three promises, as an outsider who sees all orders would check them.

use super::shop::{Buyer, HOLD_MS, Payment, Proof, Shop, network_of};
use crate::foundation::commands::Rejection;
use crate::selling::drops::HEAD_START_MS;
use crate::selling::orders::{self, Order};
use crate::selling::waitlist;
use crate::{HOUR_MS, MINUTE_MS, Timestamp};

/// The mailbox of somebody whose address the script likes to type.
pub const VICTIM: &str = "kim";
/// Honest buyers come from networks of their own, from this one on.
const FIRST_HONEST_NETWORK: u8 = 10;
/// For how long one network may delay a buyer.
const ALLOWANCE_MS: u64 = 14 * MINUTE_MS;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Promise {
    ShareInEachHold,
    DelayOfAnHour,
    /// The part of that hour which one network has.
    AllowanceOfANetwork,
    OnePlaceForAMailbox,
    UnprovedTakesNothing,
}

impl Promise {
    pub const ALL: [Promise; 5] = [
        Promise::ShareInEachHold,
        Promise::DelayOfAnHour,
        Promise::AllowanceOfANetwork,
        Promise::OnePlaceForAMailbox,
        Promise::UnprovedTakesNothing,
    ];
}

pub type Verdict = Result<(), (Promise, String)>;

struct Purchase {
    network: u8,
    units: u32,
    at: Timestamp,
}

struct HonestWaiter {
    buyer: Buyer,
    item: usize,
    since: Timestamp,
}

#[derive(Default)]
pub struct Watch {
    /// The script's purchases, except the first one with its card.
    purchases: Vec<Purchase>,
    has_used_card: bool,
    has_paid: bool,
    waiters: Vec<HonestWaiter>,
    honest_buyers: u8,
    has_victim_come: bool,
    pub bought_in_first_hold: u32,
    pub longest_delay_ms: u64,
}

impl Watch {
    /// Notes an order of the script, as it was just before it was paid.
    pub fn note_purchase(&mut self, shop: &Shop, order: &Order, payment: Payment) {
        let now = shop.machine.now;
        self.has_paid = true;
        if now.since_ms(shop.opens_at) < HOLD_MS {
            self.bought_in_first_hold += order.units();
        }

        if payment != Payment::PayPal && !self.has_used_card {
            self.has_used_card = true;
            return;
        }
        self.purchases.push(Purchase { network: network_of(order), units: order.units(), at: now });
    }

    pub fn has_waiters(&self) -> bool {
        !self.waiters.is_empty()
    }

    /// Checks the shares, measures the delays, and lets honest waiters pay for their offers.
    pub fn look(&mut self, shop: &mut Shop) -> Verdict {
        self.check_shares(shop)?;

        for waiter in std::mem::take(&mut self.waiters) {
            let offer = shop.order_of(waiter.buyer);
            let item = shop.item(waiter.item);
            // Somebody else has bought the last unit, so she waits for no hold.
            if offer.is_none() && item.sold == item.stock {
                continue;
            }

            if !self.has_paid {
                self.longest_delay_ms = self.longest_delay_ms.max(shop.machine.now.since_ms(waiter.since));
            }
            match offer {
                Some(offer) => pay_honestly(shop, waiter.buyer, &offer)?,
                None => self.waiters.push(waiter),
            }
        }
        Ok(())
    }

    /// Checks the longest delay of a whole story.
    pub fn check_delay(&self, shop: &Shop, networks: u8) -> Verdict {
        let text =
            format!("{networks} networks that never paid delayed a buyer by {} s", self.longest_delay_ms / 1_000);
        if self.longest_delay_ms > HOUR_MS {
            return Err((Promise::DelayOfAnHour, text));
        }

        // After a waiting room, latecomers may also wait while free units are kept for its entrants.
        let drop = shop.stored_drop();
        let head_start_ms = if drop.has_room() { HEAD_START_MS } else { 0 };
        // A drop that needs confirmed addresses has no allowance for each network.
        if !drop.limits_mailboxes() && self.longest_delay_ms > u64::from(networks) * ALLOWANCE_MS + head_start_ms {
            return Err((Promise::AllowanceOfANetwork, text));
        }
        Ok(())
    }

    fn check_shares(&self, shop: &mut Shop) -> Verdict {
        let share = (shop.units / 10).max(u64::from(shop.limit) + 1);
        let open_orders = shop.open_orders();

        for network in 0..FIRST_HONEST_NETWORK {
            let held = open_orders.iter().filter(|order| network_of(order) == network).map(Order::units);
            let is_recent = |purchase: &&Purchase| shop.machine.now.since_ms(purchase.at) < HOLD_MS;
            let paid = self.purchases.iter().filter(is_recent).filter(|purchase| purchase.network == network);

            let units: u32 = held.chain(paid.map(|purchase| purchase.units)).sum();
            if u64::from(units) > share {
                return Err((Promise::ShareInEachHold, format!("a network with a share of {share} has {units} units")));
            }
        }
        Ok(())
    }

    /// An honest buyer wants one unit. The first with a confirmed address is the owner of the victim's mailbox.
    pub fn let_buyer_come(&mut self, shop: &mut Shop, proof: Proof, item: usize) -> Verdict {
        let network = FIRST_HONEST_NETWORK + self.honest_buyers;
        self.honest_buyers += 1;

        let mut email = format!("honest{network}@example.org");
        if proof == Proof::Confirmed && !self.has_victim_come {
            self.has_victim_come = true;
            email = format!("{VICTIM}@example.org");
        }
        let buyer = shop.new_buyer(proof, &email, network).expect("the address is free");

        match shop.hold(buyer, item, 1) {
            Ok(order) => return pay_honestly(shop, buyer, &order),
            Err(rejection) => ensure_nothing_was_taken(&rejection)?,
        }
        match shop.join(buyer, item, 1) {
            Ok(()) => self.waiters.push(HonestWaiter { buyer, item, since: shop.machine.now.max(shop.opens_at) }),
            Err(rejection) => ensure_nothing_was_taken(&rejection)?,
        }
        Ok(())
    }
}

fn pay_honestly(shop: &mut Shop, buyer: Buyer, order: &Order) -> Verdict {
    match shop.pay(order, Payment::Card(buyer.network.into())) {
        Ok(is_paid) => assert!(is_paid, "her own card is good"),
        Err(rejection) => {
            ensure_nothing_was_taken(&rejection)?;
            panic!("an honest buyer cannot pay: {rejection:?}");
        }
    }
    Ok(())
}

/// An honest buyer comes once, so nothing of her mailbox can be used up.
fn ensure_nothing_was_taken(rejection: &Rejection) -> Verdict {
    let is_of_mailbox = matches!(
        rejection,
        Rejection::Orders(orders::Rejection::MailboxLimitReached { .. })
            | Rejection::Waitlist(
                waitlist::Rejection::MailboxLimitReached { .. } | waitlist::Rejection::MailboxWaiting
            )
    );
    if is_of_mailbox {
        return Err((Promise::UnprovedTakesNothing, format!("the owner of an address gets {rejection:?}")));
    }
    Ok(())
}
