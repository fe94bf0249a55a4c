//! All entrants of a waiting room share one network, and pay at once. They hold only its share at a time, but latecomers
//! get none of the other units, whether they order or join the waitlist.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use livedrop_harness::cluster::Cluster;
use livedrop_harness::gateway::{Gateway, card_number};
use livedrop_harness::rng::SeededRng;
use livedrop_harness::workload::bulk_accounts::{self, ImportedAccount};
use livedrop_harness::workload::shop::Shop;
use serde_json::json;

use super::{Group, Person, address, fill_room, share, wait_holds};
use crate::Report;
use crate::reseller::buyer::{Buyer, Sale};
use crate::reseller::check_books;

const UNITS: usize = 30;
const ENTRANTS: usize = 40;
const LATECOMERS: usize = 10;

/// Needs a cluster with the [`options`](super::options) of a room.
pub async fn run(cluster: &mut Cluster, gateway: &Gateway, seed: &mut SeededRng) -> Result<Report> {
    let title = format!("waiting room for {UNITS} units: {ENTRANTS} entrants on one network, {LATECOMERS} latecomers");
    let mut report = Report::new(&title);
    ensure!(cluster.has_own_clocks(), "moving clocks needs a C compiler");
    let accounts = bulk_accounts::generate(seed, ENTRANTS + LATECOMERS);
    let mut people: Vec<Person> = accounts.into_iter().enumerate().map(|(n, account)| cast(n, account)).collect();
    let (mut shop, drop_id) = fill_room(cluster, gateway, seed, &mut people, UNITS).await?;
    shop.creator = shop.api.sign_in(&shop.urls[0], &shop.creator.name).await?;
    let sale = Sale { shop: &shop, gateway, drop_id: &drop_id };
    let latecomers = try_join_all(people[ENTRANTS..].iter().map(|person| person.visit(&shop))).await?;

    let mut paid: BTreeSet<String> = BTreeSet::new();
    let mut waves = 0;
    while paid.len() < UNITS {
        let holds = wait_holds(&sale, share(UNITS).min(UNITS - paid.len()), |order| paid.contains(order)).await?;
        let holders: Vec<(String, &mut Person)> = people[..ENTRANTS]
            .iter_mut()
            .filter_map(|person| Some((holds.get(&person.account.id)?.clone(), person)))
            .collect();
        ensure!(holders.len() == holds.len(), "a latecomer holds a unit: {holds:?}");
        // A waiter would keep the others from ordering, so the first half of the sale shows that orders alone fail.
        let joins_waitlist = paid.len() >= UNITS / 2;
        let attempts = latecomers.iter().map(|own| try_to_buy(own, &drop_id, waves, joins_waitlist));
        let payments = holders.into_iter().map(|(order, person)| person.pay(&sale, order));
        tokio::try_join!(try_join_all(attempts), try_join_all(payments))?;
        for person in people.iter().filter(|person| holds.contains_key(&person.account.id)) {
            let declined = || format!("{} could not pay: {:?}", person.account.name, person.buyer.refusals);
            paid.insert(person.buyer.paid.clone().with_context(declined)?);
        }
        waves += 1;
    }

    let buyers: Vec<Buyer> = people.into_iter().map(|person| person.buyer).collect();
    check_books(&shop, gateway, &drop_id, &buyers).await?;
    report.add_line(format!("the entrants bought all {UNITS} units, {} at a time", share(UNITS)));
    report.add_line(format!("all {} orders of latecomers were refused", waves * LATECOMERS));
    Ok(report)
}

/// The entrants come first.
fn cast(number: usize, mut account: ImportedAccount) -> Person {
    account.name = format!("fan-{number}@domain-{number}.example");
    let buyer = Buyer::new(0, vec![card_number(number as u32)]);
    if number < ENTRANTS {
        Person { account, group: Group::Campus, address: address(0), has_entered: false, buyer }
    } else {
        Person { account, group: Group::Latecomers, address: address(number), has_entered: false, buyer }
    }
}

/// `own` has the latecomer as its only buyer.
async fn try_to_buy(own: &Shop, drop_id: &str, wave: usize, joins_waitlist: bool) -> Result<()> {
    let order = json!({ "drop_id": drop_id, "quantity": 1 });
    let response = own.post_until_decided("/v1/orders", &own.buyers[0], &format!("order-{wave}"), order).await?;
    ensure!(response.code() == "sold_out", "a latecomer's order: {} {}", response.status, response.body);
    if joins_waitlist {
        let place = own.join_waitlist(drop_id, 0).await?;
        ensure!(place["status"] != "offered", "a latecomer has an offer: {place}");
    }
    Ok(())
}
