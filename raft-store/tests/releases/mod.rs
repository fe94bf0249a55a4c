//! Data directories of released programs: this program opens them, and replays their logs to the same state.
//!
//! `tests/releases/add` adds one for each release.

mod journal;
mod killed;
mod shelves;

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::common::{apply, directory, log_ends, options};
use livedrop_domain::View;
use livedrop_domain::books::journal::{DocumentKind, of_order};
use livedrop_domain::books::{connect, payments};
use livedrop_domain::catalogue::{products, shelf};
use livedrop_domain::checking::invariants;
use livedrop_domain::machine::event_log;
use livedrop_domain::machine::scheduler::{self, Tick};
use livedrop_domain::machine::state_machine::testing::Machine;
use livedrop_domain::notifying::creator_messages;
use livedrop_domain::operating::https;
use livedrop_domain::operating::members::ActivateVersion;
use livedrop_domain::people::sellers::{Subject, Takedown};
use livedrop_domain::people::{accounts, profiles, seller_details};
use livedrop_domain::selling::{claims, draws, drops, orders};
use livedrop_domain::storage::view::{Row, ScanOrder};
use livedrop_domain::storage::{codec, keys, state_version};
use livedrop_store::types::EntryPayload;
use livedrop_store::{Identity, Store};
use openraft::storage::RaftLogReader;

const RELEASE_0_3_0: &str = "0.3.0.tar.gz";
const RELEASE_0_4_0: &str = "0.4.0.tar.gz";
const RELEASE_0_5_0: &str = "0.5.0.tar.gz";
const RELEASE_0_6_0: &str = "0.6.0.tar.gz";
const RELEASE_0_7_0: &str = "0.7.0.tar.gz";
const RELEASE_0_8_0: &str = "0.8.0.tar.gz";
const KILLED_0_8_0: &str = "0.8.0-killed.tar.gz";

/// The archives, each named after its release.
fn release_archives() -> Vec<PathBuf> {
    let files = std::fs::read_dir("tests/releases").expect("tests run in the folder of their package");
    let files = files.map(|file| file.expect("it can be listed").path());
    files.filter(|path| path.extension().is_some_and(|extension| extension == "gz")).collect()
}

fn unpack(archive: &Path, into: &Path) {
    let status = Command::new("tar").arg("-xzf").arg(archive).arg("-C").arg(into).status().expect("tar is there");
    assert!(status.success(), "{} cannot be unpacked", archive.display());
}

fn open(directory: &Path, whose: &Identity) -> Store {
    livedrop_store::open(directory, whose, options()).expect("a newer program reads what an older one wrote")
}

/// The state of a release in memory. Its clock stands still, so that no drop ends.
fn copy_of(release: &Path) -> Machine {
    let written = directory();
    unpack(release, written.path());
    let whose = livedrop_store::read_identity(written.path()).expect("it is readable").expect("it has an owner");
    let store = open(written.path(), &whose);

    let copied = store.reader.read(|view| {
        let meta = event_log::meta(view).expect("no fault");
        let mut machine = Machine { now: meta.clock, index: meta.index, ..Machine::at_version(1) };
        for table in 1..u8::MAX {
            machine.view.0.extend(rows(view, table));
        }
        machine
    });
    copied.expect("no fault")
}

/// Activates the latest state version, and runs the backfills.
fn upgrade(machine: &mut Machine) {
    machine.run_unchecked(ActivateVersion { version: state_version::LATEST }).expect("it is supported");
    while scheduler::needs_backfill(&machine.view).expect("no fault") {
        machine.run_unchecked(Tick::new(50).with_backfill()).expect("a tick is never rejected");
    }
    invariants::check(&machine.view).expect("every invariant holds");
}

#[tokio::test]
async fn data_of_every_release_opens_and_replays_to_the_same_state() {
    let releases = release_archives();
    for expected in
        [RELEASE_0_3_0, RELEASE_0_4_0, RELEASE_0_5_0, RELEASE_0_6_0, RELEASE_0_7_0, RELEASE_0_8_0, KILLED_0_8_0]
    {
        assert!(releases.iter().any(|release| release.ends_with(expected)), "{expected} is missing: {releases:?}");
    }
    for release in releases {
        let (written, replayed_directory, name) = (directory(), directory(), release.display());
        unpack(&release, written.path());
        let whose = livedrop_store::read_identity(written.path()).expect("it is readable").expect("it has an owner");
        let mut stored = open(written.path(), &whose);
        stored.reader.read(|view| invariants::check(view).expect("every invariant holds")).expect("no fault");
        let applied = stored.reader.applied_index();

        let (purged, _) = log_ends(&mut stored.log).await;
        assert_eq!(purged, None, "{name} has the whole log");
        let entries = stored.log.try_get_log_entries(0..applied + 1).await.expect("every entry is readable");
        assert!(entries.len() as u64 == applied + 1 && applied > 50, "{name} has {applied} entries");
        let mut replayed = open(replayed_directory.path(), &whose);
        for entry in &entries {
            apply(&mut replayed.state_machine, std::slice::from_ref(entry)).await;
            let index = entry.log_id.index;
            let hash = |store: &Store| store.reader.hash_at(index).expect("no fault");
            let changed = matches!(entry.payload, EntryPayload::Normal(_)) && hash(&replayed) != hash(&stored);
            assert!(
                !changed,
                "entry {index} comes to another state than by the program that wrote {name}: what is new must wait until the \
                 cluster has activated a newer state version (livedrop_domain::storage::state_version)"
            );
        }
        for store in [&stored, &replayed] {
            if release.ends_with(RELEASE_0_3_0) {
                store.reader.read(|view| assert_content_of_0_3_0(view)).expect("no fault");
            } else if release.ends_with(RELEASE_0_4_0) {
                store.reader.read(|view| assert_content_of_0_4_0(view)).expect("no fault");
            } else if release.ends_with(RELEASE_0_5_0) {
                store.reader.read(|view| assert_content_of_0_5_0(view)).expect("no fault");
            } else if release.ends_with(RELEASE_0_6_0) {
                store.reader.read(|view| assert_content_of_0_6_0(view)).expect("no fault");
            } else if release.ends_with(RELEASE_0_7_0) {
                store.reader.read(|view| assert_content_of_0_7_0(view)).expect("no fault");
            } else if release.ends_with(RELEASE_0_8_0) {
                store.reader.read(|view| assert_content_of_0_8_0(view)).expect("no fault");
            }
        }
    }
}

/// Equal hashes say nothing about features that a log never used, or about how their rows are decoded.
fn assert_content_of_0_3_0(view: &dyn View) {
    assert_eq!(state_version::current(view).expect("no fault"), 4);
    assert_guests(view);
    assert_connect(view);
    assert_takedowns(view);
    assert_claims(view);
}

fn assert_content_of_0_4_0(view: &dyn View) {
    assert_eq!(state_version::current(view).expect("no fault"), 5);
    assert_connect(view);
    assert_takedowns(view);
    let orders: Vec<orders::Order> = values(view, keys::ORDER);
    assert_carts(&orders);
    assert_pickups(&orders);
    assert_waiting_rooms(view);
    assert_certificate(view);
}

fn assert_content_of_0_5_0(view: &dyn View) {
    assert_eq!(state_version::current(view).expect("no fault"), 6);
    assert_connect(view);
    assert_takedowns(view);
    assert_certificate(view);

    let orders: Vec<orders::Order> = values(view, keys::ORDER);
    assert_pickups(&orders);
    assert_swap_in_a_taxed_parcel(&orders);
    assert_picks(view);
    assert_moved_units(view);
    assert_message_to_buyers(view);
}

/// Two buyers have ordered a book and a poster by iDEAL. One has paid and got a part back, and one is still at the bank.
fn assert_content_of_0_6_0(view: &dyn View) {
    assert_eq!(state_version::current(view).expect("no fault"), 7);
    assert_connect(view);
    assert_certificate(view);

    let mut redirected = payments::list(view, None, usize::MAX).expect("no fault");
    redirected.retain(|(payment, _)| payment.has_redirect());
    assert!(redirected.iter().any(|(payment, _)| payment.stage == payments::Stage::RequiresAction));
    let (_, paid) = redirected.iter().find(|(payment, _)| payment.charged() > 0).expect("one was approved");

    let bill = paid.stored_bill.as_ref().expect("it has a bill");
    assert_eq!(bill.lines.iter().map(|line| line.charge.rate).collect::<Vec<_>>(), [7_000, 19_000]);

    let rows = of_order(view, paid.id).expect("no fault");
    let documents: Vec<_> = rows.iter().filter_map(|row| Some((row.document?.kind, row.amount))).collect();
    assert_eq!(documents, [(DocumentKind::Receipt, 4_500), (DocumentKind::CreditNote, -300)]);

    let book = shelf::Good { product_id: paid.product_id, variant: "book".to_owned() };
    assert_eq!(shelf::Reader::new(view).counts(&book).expect("no fault").on_shelf, 5);

    let profiles: Vec<profiles::Profile> = values(view, keys::PROFILE);
    assert!(profiles.iter().filter_map(|profile| profile.look.as_ref()).any(|look| look.colour == Some(0x2c_54_46)));
}

/// A brewer has changed her terms once, and a buyer has paid under the first ones. A guest without an address has a cart.
fn assert_content_of_0_7_0(view: &dyn View) {
    assert_eq!(state_version::current(view).expect("no fault"), 8);
    assert_connect(view);
    assert_certificate(view);

    let products: Vec<products::Product> = values(view, keys::PRODUCT);
    let ale = products.iter().find(|product| product.name == "Cask ale").expect("it was created");
    assert_eq!(ale.fresh, Some(true));

    let current = seller_details::terms_version(view, ale.creator_id).expect("no fault");
    assert_eq!((current.number, current.needs_tick), (2, true));
    let payments: Vec<payments::Payment> = values(view, keys::PAYMENT);
    let accepted: Vec<u64> = payments.iter().filter_map(|payment| payment.own_terms).collect();
    assert_eq!(accepted, [1]);
    let terms = seller_details::own_terms(view, ale.creator_id, 1).expect("no fault");
    assert_eq!(terms.text.as_deref(), Some("Opened casks cannot be returned."));
    assert_eq!(terms.statement.as_deref(), Some("I am 18 or older"));

    let orders: Vec<orders::Order> = values(view, keys::ORDER);
    let is_open = |order: &&orders::Order| order.product_id == ale.id && order.status == orders::Status::Reserved;
    let cart = orders.iter().find(is_open).expect("the guest's cart is held");
    assert_eq!(cart.lines().map(|line| line.sku).collect::<Vec<_>>(), ["pale", "stout"]);
    let guest = accounts::get(view, cart.buyer_id).expect("no fault").expect("the tap has created it");
    assert!(guest.is_guest() && !guest.email.contains('@'), "{guest:?}");
}

/// A potter has three discount codes, of which one is in a paid order and one in an open one. She has sold an urn by link.
fn assert_content_of_0_8_0(view: &dyn View) {
    assert_eq!(state_version::current(view).expect("no fault"), 9);
    assert_connect(view);
    assert_certificate(view);

    let products: Vec<products::Product> = values(view, keys::PRODUCT);
    let product_id = |name: &str| products.iter().find(|product| product.name == name).expect("it was created").id;
    let orders: Vec<orders::Order> = values(view, keys::ORDER);
    let drop_of = |order: &orders::Order| drops::get(view, order.drop_id).expect("no fault").expect("drops are kept");

    let jars = orders.iter().filter(|order| order.product_id == product_id("Salt jar"));
    let totals: Vec<_> = jars.map(|order| (order.status, order.bill(&drop_of(order)).total())).collect();
    assert_eq!(totals, [(orders::Status::Confirmed, 2_700), (orders::Status::Reserved, 2_500)]);

    let urn = orders.iter().find(|order| order.product_id == product_id("Urn for Jon")).expect("it was sold");
    assert!(urn.status == orders::Status::Confirmed && drop_of(urn).is_unlisted());
}

/// Two orders with added tax share a parcel. The first had two small shirts, of which one was swapped for a large one.
fn assert_swap_in_a_taxed_parcel(orders: &[orders::Order]) {
    let is_taxed = |order: &&orders::Order| order.added_tax_rate.is_some();
    let taxed: Vec<&orders::Order> = orders.iter().filter(is_taxed).collect();
    let [first, second] = taxed[..] else { panic!("two orders have added tax: {taxed:?}") };

    let lines: Vec<(&str, u32)> = first.lines().map(|line| (line.sku, line.quantity)).collect();
    assert_eq!(lines, [("small", 1), ("large", 1)]);

    let shipping = second.shipping.as_ref().expect("it has an address");
    assert_eq!(shipping.ships_with, Some(first.id));
    assert!(shipping.region.is_some());
}

/// An entrant of a room that is still filling wants three units of one item, and two of another.
fn assert_picks(view: &dyn View) {
    let entrants: Vec<draws::Entrant> = values(view, keys::DRAW_ENTRANT);
    let mut picks = entrants.iter().filter_map(|entrant| entrant.picks.as_ref());
    assert!(picks.any(|picks| picks.quantities.ends_with(&[2]) && picks.up_to == 2), "{entrants:?}");
}

/// What was left of three sizes has moved to another drop.
fn assert_moved_units(view: &dyn View) {
    let drops: Vec<drops::Drop> = values(view, keys::DROP);
    let moved_units = |drop: &drops::Drop| drop.moved_items.iter().flatten().map(|item| item.units).collect::<Vec<_>>();
    assert!(drops.iter().any(|drop| moved_units(drop) == [4, 4, 4]));
}

fn assert_message_to_buyers(view: &dyn View) {
    let messages: Vec<creator_messages::Message> = values(view, keys::MESSAGE);
    assert!(messages.iter().any(|message| message.has_started && message.recipients == 1), "{messages:?}");
}

fn assert_carts(orders: &[orders::Order]) {
    let skus = |order: &orders::Order| order.lines().map(|line| line.sku.to_owned()).collect::<Vec<_>>();
    let is_open = |order: &&orders::Order| order.status == orders::Status::Reserved;
    assert!(orders.iter().filter(is_open).any(|order| skus(order) == ["bowl", "vase"]), "the open cart is missing");
    assert_eq!(orders.iter().filter(|order| order.lines().count() == 100).count(), 5);

    let first_of_parcel = orders.iter().find(|order| skus(order) == ["mug", "bowl", "vase"]).expect("it was sold");
    assert_eq!(first_of_parcel.lines().map(|line| line.units_left()).collect::<Vec<_>>(), [1, 0, 1]);
    let mut shipping = orders.iter().filter_map(|order| order.shipping.as_ref());
    assert!(shipping.any(|shipping| shipping.ships_with == Some(first_of_parcel.id)));
}

fn assert_pickups(orders: &[orders::Order]) {
    let pickup_of = |skus: &[&str]| {
        let of_skus = orders.iter().filter(|order| order.lines().map(|line| line.sku).eq(skus.iter().copied()));
        of_skus.filter_map(|order| order.pickup.as_deref()).next().expect("it is picked up")
    };
    assert!(pickup_of(&["bowl", "mug"]).collected_at.is_some());
    let waiting = pickup_of(&["vase"]);
    assert!(waiting.slot.is_some() && waiting.collected_at.is_none());
}

/// Five buyers have entered a room that has opened, and two a room that is still filling.
fn assert_waiting_rooms(view: &dyn View) {
    let entrants: Vec<draws::Entrant> = values(view, keys::DRAW_ENTRANT);
    let with_choices = |item: u16, further: &[u16]| {
        entrants.iter().filter(|entrant| entrant.item == item && entrant.choices.as_deref() == Some(further)).count()
    };
    assert_eq!(with_choices(2, &[0, 1]), 5, "{entrants:?}");
    assert_eq!(with_choices(1, &[0]), 2, "{entrants:?}");
}

fn assert_certificate(view: &dyn View) {
    let state = https::state(view).expect("no fault");
    assert!(state.account.is_some());
    let certificate = state.certificate.expect("one was issued");
    assert_eq!(certificate.target.domain, "shop.example");
    assert!(certificate.chain.starts_with("-----BEGIN CERTIFICATE-----"));
}

fn assert_guests(view: &dyn View) {
    let accounts: Vec<accounts::Account> = values(view, keys::ACCOUNT);
    let mut guests: Vec<&str> =
        accounts.iter().filter(|account| account.is_guest()).map(|guest| guest.email.as_str()).collect();
    guests.sort_unstable();
    assert_eq!(guests, ["lea@release.example", "max@release.example", "nia@release.example", "rosa@release.example"]);
}

fn assert_connect(view: &dyn View) {
    let accounts: Vec<connect::Account> = values(view, keys::CONNECT_ACCOUNT);
    assert!(accounts.iter().any(|account| account.status == connect::Status::Restricted));
    let active = accounts.iter().find(|account| account.is_active()).expect("one account is active");
    assert_eq!(active.mode, connect::Mode::Test);

    let mut charges: Vec<payments::Payment> = values(view, keys::PAYMENT);
    charges.retain(|payment| payment.gateway == payments::Gateway::Stripe);
    assert_eq!(charges.iter().map(|charge| charge.refunds.len()).collect::<Vec<_>>(), [0, 1]);
    for charge in charges {
        let settlement = charge.settlement.expect("it is a direct charge");
        assert_eq!(settlement.stripe_account.as_ref(), Some(&active.id));
        assert_eq!(settlement.fee_basis_points, 250);
    }
}

fn assert_takedowns(view: &dyn View) {
    let takedowns: Vec<Takedown> = values(view, keys::TAKEDOWN);
    let subjects: Vec<Subject> = takedowns.iter().map(|takedown| takedown.subject).collect();
    assert!(matches!(subjects[..], [Subject::Drop(_), Subject::Product(_), Subject::Creator(_)]), "{subjects:?}");
}

/// Three orders of protected drops were paid, and a fourth was cancelled.
fn assert_claims(view: &dyn View) {
    let rows = rows(view, keys::CLAIM);
    for kind in [claims::Kind::Mailbox, claims::Kind::Card] {
        // A key ends with the kind and the digest.
        let of_kind = rows.iter().filter(|(key, _)| key[key.len() - size_of::<claims::Digest>() - 1] == kind as u8);
        assert_eq!(of_kind.count(), 3, "{kind:?}");
    }
}

fn rows(view: &dyn View, table: u8) -> Vec<Row> {
    view.scan(&[table], &[table + 1], ScanOrder::Forward, usize::MAX).expect("no fault")
}

fn values<T: for<'b> minicbor::Decode<'b, ()>>(view: &dyn View, table: u8) -> Vec<T> {
    rows(view, table).iter().map(|(_, value)| codec::decode(value, "a row").expect("it is readable")).collect()
}
