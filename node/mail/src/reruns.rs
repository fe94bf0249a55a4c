//! The mails to those who still wait for a product that is scheduled again.

use std::collections::BTreeMap;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::notifying::messaging::{Kind, NewMail};
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop, Stage};
use livedrop_domain::selling::waitlist;
use livedrop_domain::{DropId, FatalError, MailId, Timestamp, View};

/// Applying waits while waiters are read.
const WAITERS_PER_READ: usize = 250;
const DROPS_PER_READ: usize = 16;

/// A mail for each who waits, in another drop, for a product of this one, if it was created `at` that time.
pub fn mails(backend: &dyn Backend, scheduled: DropId, at: Timestamp) -> Result<Vec<NewMail>, FatalError> {
    let rerun = read_state(backend, |view| drops::get(view, scheduled))?.value;
    let Some(rerun) = rerun.filter(|rerun| rerun.created_at == at && !rerun.is_early_access() && !rerun.is_unlisted())
    else {
        return Ok(Vec::new());
    };
    let products = rerun.product_ids();

    // Only drops that have opened count, since the entrants of a waiting room are in its waitlists too.
    let mut earlier = BTreeMap::new();
    let mut before = None;
    loop {
        let live =
            |view: &dyn View| drops::list_of_creator(view, rerun.creator_id, Some(Stage::Live), before, DROPS_PER_READ);
        let page = read_state(backend, live)?.value;
        let Some(last) = page.last() else { break };
        before = Some(last.id);

        let shares_product = |drop: &Drop| drop.id != scheduled && !drop.product_ids().is_disjoint(&products);
        earlier.extend(page.into_iter().filter(shares_product).map(|drop| (drop.id, drop)));
    }

    let mut mails = Vec::new();
    for drop in earlier.values() {
        let is_sold_again = |item: u16| products.contains(&drop.product_and_price(item.into()).0);
        let mut after = None;
        loop {
            let page = read_state(backend, |view| waitlist::accounts(view, drop.id, after, WAITERS_PER_READ))?.value;
            let waiting = page.iter().filter(|(_, item)| item.is_some_and(is_sold_again));
            mails.extend(waiting.map(|(account, _)| NewMail {
                id: MailId::of_day_and_waiter(at, drop.id, *account),
                kind: Kind::Rerun,
                account_id: *account,
                order_id: None,
                subject: Some(sellers::Subject::Drop(scheduled)),
                reason: None,
            }));
            match page.last() {
                Some((last, _)) if page.len() == WAITERS_PER_READ => after = Some(*last),
                _ => break,
            }
        }
    }
    Ok(mails)
}
