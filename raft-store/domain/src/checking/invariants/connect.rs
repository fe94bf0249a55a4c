//! Direct charges: money goes to the account of the drop's creator, and the indexes and the sandbox's books agree.

use std::collections::{BTreeMap, BTreeSet};

use super::Violation;
use crate::books::payments::Stage;
use crate::books::{connect, payments, sandbox};
use crate::selling::drops::Phase;
use crate::selling::{drops, orders};
use crate::{AccountId, Feature, View};

pub(super) fn check(view: &dyn View) -> Result<(), Violation> {
    let accounts = connect::accounts(view, None, usize::MAX)?;
    let ensure_owner = |id: Option<&str>, creator: AccountId| {
        let is_own = id.is_none_or(|id| accounts.iter().any(|it| it.id == id && it.creator_id == creator));
        let what = "is paid on an account that is missing or another creator's";
        if is_own { Ok(()) } else { Err(Violation::Account { account: creator, what }) }
    };
    for (creator, seller) in connect::all_sellers(view)? {
        ensure_owner(seller.account_id.as_deref(), creator)?;
    }
    let all_drops: BTreeMap<_, _> = drops::all(view)?.into_iter().map(|(drop, _)| (drop.id, drop)).collect();
    for drop in all_drops.values() {
        ensure_owner(drop.stripe_account(), drop.creator_id)?;
    }
    let has_corrections = Feature::ItemChanges.is_active(view)?;
    let all_payments = payments::all(view)?;
    let has_settlements = all_drops.values().any(|drop| drop.settlement.is_some());
    let is_charged_by_shop = |payment: &&payments::Payment| payment.amount.amount > 0 && !payment.is_outside();
    for payment in all_payments.iter().filter(|payment| has_settlements && is_charged_by_shop(payment)) {
        let drop = orders::get(view, payment.order_id)?.and_then(|order| all_drops.get(&order.drop_id));
        // Corrections can make a drop free after a payment, and give it a price again.
        let may_differ = has_corrections && drop.is_some_and(|drop| !drop.item_terms().is_empty());
        if let Some(drop) = drop {
            ensure_owner(payment.account(), drop.creator_id)?;
        }
        if !may_differ && drop.is_none_or(|drop| drop.settlement != payment.settlement) {
            return Err(Violation::Payment { order: payment.order_id, rule: "it has the account and fee of its drop" });
        }
    }
    for account in &accounts {
        let id = Some(account.id.as_str());
        let live = all_drops.values().filter(|drop| drop.stripe_account() == id && drop.phase == Phase::Live);
        let is_live_right = live.map(|drop| drop.id).eq(drops::live_on_account(view, &account.id, usize::MAX)?);
        let refunding = all_payments.iter().filter(|it| it.account() == id && it.stage == Stage::Charged);
        let indexed = payments::refunding_on_account(view, &account.id, usize::MAX)?;
        if !is_live_right || !refunding.filter(|payment| payment.needs_gateway()).eq(&indexed) {
            let what = "has a wrong index of live drops or open refunds";
            return Err(Violation::Account { account: account.creator_id, what });
        }
    }
    check_sandbox_books(view)
}

fn check_sandbox_books(view: &dyn View) -> Result<(), Violation> {
    let intents = sandbox::all_intents(view)?;
    let book_of = |intent: &sandbox::Intent| Some((intent.direct.as_ref()?.account_id.clone(), intent.amount.currency));
    for key in intents.iter().filter_map(book_of).collect::<BTreeSet<_>>() {
        let own: Vec<_> = intents.iter().filter(|intent| book_of(intent).as_ref() == Some(&key)).collect();
        let book = sandbox::account(view, &key.0)?.books.into_iter().find(|book| book.currency == key.1);
        let (charged, refunded, fees) = book.map_or((0, 0, 0), |book| (book.charged, book.refunded, book.fees));
        let sum = |part: fn(&sandbox::Intent) -> u64| own.iter().map(|intent| part(intent)).sum::<u64>();
        for (what, summed, expected) in [
            ("its account's charges", sum(sandbox::Intent::charged), charged),
            ("its account's refunds", sum(sandbox::Intent::refunded), refunded),
            ("its account's fees", sum(sandbox::Intent::fee_kept), fees),
        ] {
            if summed != expected {
                return Err(Violation::Ledger { intent: own[0].id, what, summed, expected });
            }
        }
    }
    Ok(())
}
