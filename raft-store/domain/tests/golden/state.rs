//! The rows of a whole shop with their keys, and the state hashes.

use std::collections::BTreeSet;

use livedrop_domain::books::payments::{self, Pay, PlaceAndPay, Report};
use livedrop_domain::books::sandbox;
use livedrop_domain::catalogue::products;
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::machine::event_log;
use livedrop_domain::machine::scheduler::Tick;
use livedrop_domain::notifying::{cdn, notifications, webhooks};
use livedrop_domain::operating::restore_marker::RestoreMarker;
use livedrop_domain::operating::{members, restore_marker};
use livedrop_domain::people::accounts::{self, AddSigningKey, Role};
use livedrop_domain::people::follows;
use livedrop_domain::selling::drops::{self, ChangeStatus, Schedule, Stage};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::storage::codec;
use livedrop_domain::{
    Applied, Command, DropId, HOUR_MS, Idempotency, MemView, OrderId, ProductId, Request, WebhookId, WriteBuffer,
    apply, idempotency_record,
};

use crate::golden::file::{check_bytes, hex};
use crate::golden::values::{self, BUYER, NOW};
use crate::golden::{self, draws, messaging, money, pictures, shipping, waitlist};

const KEY: Idempotency = Idempotency { account: BUYER, key_hash: [0x11; 16], body_hash: [0x22; 16] };

/// Entries that together write every kind of row: everything else; a partial tick an hour later; payments; waitlists; a
/// disabled account; trimming and backfill; members; parcels; messages; pictures; a draw; its closing; what people manage
/// themselves; passkeys; a closed account; former names and a release; the gateway.
fn entries() -> [Vec<u8>; 17] {
    let buyer = accounts::Register {
        account_id: BUYER,
        email: "bo@example.com".into(),
        display_name: "Bo".into(),
        role: Role::Buyer,
        ..values::register()
    };
    let tomorrow = Schedule {
        drop_id: DropId::from_u128(0x03c2),
        starts_at: Some(NOW.after_ms(24 * HOUR_MS)),
        ends_at: None,
        ..values::schedule()
    };
    let deleted = WebhookId::from_u128(0x06f2);
    let one = |n| PlaceOrder { order_id: OrderId::from_u128(n), quantity: 1, ..values::place() };
    let mut first = BatchBuilder::new();
    for command in [
        members::Command::Register(members::Register { node_id: 3, incarnation: [0x33; 16], secret: None }).into(),
        accounts::Command::AddSigningKey(AddSigningKey { key: values::signing_key() }).into(),
        accounts::Command::Register(values::register()).into(),
        accounts::Command::Register(buyer).into(),
        accounts::Command::SignIn(values::sign_in()).into(),
        products::Command::Create(values::create()).into(),
        drops::Command::Schedule(values::schedule()).into(),
        drops::Command::Schedule(tomorrow).into(),
        orders::Command::Place(one(0x04d1)).into(),
        sandbox::Command::Create(golden::sandbox::create()).into(),
        sandbox::Command::Confirm(golden::sandbox::confirm()).into(),
        sandbox::Command::Refund(golden::sandbox::request_refund()).into(),
        webhooks::Command::Create(golden::webhooks::create()).into(),
        webhooks::Command::Enqueue(golden::webhooks::enqueue()).into(),
        webhooks::Command::Create(webhooks::Create { endpoint_id: deleted, ..golden::webhooks::create() }).into(),
        webhooks::Command::Delete(webhooks::Delete { endpoint_id: deleted, ..golden::webhooks::delete() }).into(),
        follows::Command::Follow(golden::follows::follow()).into(),
        notifications::Command::MarkRead(golden::follows::mark_read()).into(),
        notifications::Command::SetPreferences(golden::follows::set_preferences()).into(),
        cdn::Command::AdvanceCursor(golden::cdn::advance_cursor()).into(),
    ] {
        first.push(&request(command, None));
    }
    let none = PlaceOrder { quantity: 0, ..one(0x04d3) };
    first.push(&request(orders::Command::Place(none).into(), Some(Idempotency { key_hash: [0x12; 16], ..KEY })));
    first.push(&request(orders::Command::Place(one(0x04d2)).into(), Some(KEY)));
    let mut second = BatchBuilder::new();
    second.push(&request(Command::Scheduler(Tick::new(2)), None));
    let second = second.finish(NOW.after_ms(HOUR_MS));
    [
        first.finish(NOW),
        second,
        payments_entry(),
        waitlist::log_entry(),
        disable_entry(),
        maintenance_entry(),
        members_entry(),
        shipping::log_entry(),
        messaging::log_entry(),
        pictures::log_entry(),
        draws::log_entry(),
        draws::closing_entry(),
        golden::accounts::log_entry(),
        golden::accounts::second_factor_entry(),
        golden::accounts::closing_entry(),
        renaming_entry(),
        gateway_entry(),
    ]
}

/// A node reports that it takes real money.
fn gateway_entry() -> Vec<u8> {
    let (mode, source) = (payments::GatewayMode::StripeLive, payments::SettingSource::Named);
    let mut entry = BatchBuilder::new();
    entry.push(&request(
        payments::Command::ReportGateway(payments::ReportGateway { node_id: 3, mode, source }).into(),
        None,
    ));
    entry.finish(NOW.after_ms(14 * HOUR_MS))
}

/// Under state version 4 a creator buys a product, renames it and the account, and is disabled.
fn renaming_entry() -> Vec<u8> {
    /// Entries are applied from index 7 on.
    const INDEX: u64 = 22;
    let (creator_id, product_id, drop_id) = (values::CREATOR, ProductId::from_u128(0x02b9), DropId::from_u128(0x03c9));
    let schedule = Schedule { drop_id, product_id, starts_at: None, ends_at: None, ..values::schedule() };
    let place = PlaceOrder { order_id: OrderId::from_u128(0x04f9), buyer_id: creator_id, drop_id, ..values::place() };
    let rename = products::Edit {
        product_id,
        expected_version: INDEX,
        name: Some("Lantern".into()),
        pictures: None,
        ..values::edit_with_pictures()
    };
    let rename_creator = accounts::Edit { account_id: creator_id, display_name: Some("Ada L.".into()), language: None };
    let mut entry = BatchBuilder::new();
    for command in [
        members::Command::ActivateVersion(members::ActivateVersion { version: 4 }).into(),
        products::Command::Create(products::Create { product_id, ..values::create() }).into(),
        drops::Command::Schedule(schedule).into(),
        orders::Command::Place(place).into(),
        products::Command::Edit(rename).into(),
        accounts::Command::Edit(rename_creator).into(),
        accounts::Command::Disable(accounts::Disable { account_id: creator_id }).into(),
    ] {
        entry.push(&request(command, None));
    }
    entry.finish(NOW.after_ms(13 * HOUR_MS))
}

/// Trims the audit trail and backfills missing rows.
fn maintenance_entry() -> Vec<u8> {
    let mut entry = BatchBuilder::new();
    entry.push(&request(Command::Scheduler(Tick::new(16).with_audit_retention(3 * HOUR_MS).with_backfill()), None));
    entry.finish(NOW.after_ms(5 * HOUR_MS))
}

/// Disables a buyer.
fn disable_entry() -> Vec<u8> {
    let mut entry = BatchBuilder::new();
    entry.push(&request(accounts::Command::Disable(accounts::Disable { account_id: BUYER }).into(), None));
    entry.finish(NOW.after_ms(4 * HOUR_MS))
}

/// A drop with a paid, a paying and a reserved order, which is cancelled. A tick has only cancelled the reserved one so
/// far.
fn payments_entry() -> Vec<u8> {
    let drop_id = DropId::from_u128(0x03c3);
    let (starts_at, ends_at) = (None, None);
    let place = |n| PlaceOrder { order_id: OrderId::from_u128(n), quantity: 1, drop_id, ..values::place() };
    let order_id = OrderId::from_u128(0x04d4);
    let report = |attempt, result| payments::Command::Report(Report { order_id, attempt, result }).into();
    let mut entry = BatchBuilder::new();
    for command in [
        drops::Command::Schedule(Schedule { drop_id, starts_at, ends_at, ..values::schedule() }).into(),
        orders::Command::Place(place(0x04d4)).into(),
        payments::Command::Pay(Pay { order_id, ..money::pay() }).into(),
        report(1, payments::Outcome::Created { intent_id: "pi_1".into() }),
        report(2, payments::Outcome::Succeeded),
        payments::Command::PlaceAndPay(PlaceAndPay { place: place(0x04d5), terms: money::payment_terms() }).into(),
        orders::Command::Place(PlaceOrder { buyer_id: values::CREATOR, ..place(0x04d6) }).into(),
        drops::Command::Cancel(ChangeStatus { drop_id, ..values::change_status() }).into(),
        Command::Scheduler(Tick::new(2)),
    ] {
        entry.push(&request(command, None));
    }
    entry.finish(NOW.after_ms(2 * HOUR_MS))
}

/// Two invitations; one node joins, is promoted and is removed.
fn members_entry() -> Vec<u8> {
    let invite =
        members::Invite { node_id: None, secret_hash: blake3::hash(&[0x55; 32]).into(), ..golden::members::invite() };
    let mut entry = BatchBuilder::new();
    for command in [
        members::Command::Invite(invite.clone()),
        members::Command::Invite(invite),
        members::Command::Register(golden::members::join()),
        members::Command::Promote(members::Promote { node_id: 4 }),
        members::Command::Remove(members::Remove { node_id: 4 }),
    ] {
        entry.push(&request(command.into(), None));
    }
    entry.finish(NOW.after_ms(3 * HOUR_MS))
}

pub fn request(command: Command, idempotency: Option<Idempotency>) -> Vec<u8> {
    codec::encode(&Request { request_id: "golden".into(), idempotency, command, operator: None, api_key: None })
}

/// The state after the first entries, at log indices from 7 on.
fn shop(entries_applied: usize) -> (MemView, Vec<Applied>) {
    let (mut view, mut applied) = (MemView::default(), Vec::new());
    for (index, payload) in (7..).zip(entries()).take(entries_applied) {
        let mut writes = WriteBuffer::default();
        applied.push(apply(&view, &mut writes, index, &payload).expect("no fault"));
        view.apply_writes(&mut writes);
    }
    (view, applied)
}

#[test]
fn entries_keep_their_bytes() {
    let first = ["everything", "an hour later", "payments", "waiting lines", "taken away", "tidied"];
    let later = ["nodes", "parcels", "messages", "pictures", "a draw", "its closing", "own accounts", "passkeys"];
    let names =
        first.into_iter().chain(later).chain(["a closed account", "former names", "the gateway"]).map(str::to_string);
    check_bytes("entries.txt", names.zip(entries()).collect());
}

#[test]
fn hashes_stay_what_they_are() {
    let hash = |applied: &Applied| (format!("after entry {}", applied.index), applied.hash.to_vec());
    check_bytes("hashes.txt", shop(17).1.iter().map(hash).collect());
}

#[test]
fn rows_of_a_shop_keep_their_keys_and_bytes() {
    let rows = |view: &MemView| view.0.iter().map(|(key, value)| (hex(key), value.clone())).collect::<Vec<_>>();
    let before = rows(&shop(2).0);
    let mut paid = rows(&shop(3).0);
    let mut waitlists = rows(&shop(4).0);
    let mut disabled = rows(&shop(5).0);
    let mut members = rows(&shop(7).0);
    let mut maintenance = rows(&shop(6).0);
    let mut parcels = rows(&shop(8).0);
    let mut messages = rows(&shop(9).0);
    let mut pictures = rows(&shop(10).0);
    let mut draws = rows(&shop(11).0);
    let mut closed_draws = rows(&shop(12).0);
    let mut own_accounts = rows(&shop(13).0);
    let mut passkeys = rows(&shop(14).0);
    let mut closed_account = rows(&shop(15).0);
    let mut former_names = rows(&shop(16).0);
    let mut gateway = rows(&shop(17).0);
    gateway.retain(|row| !former_names.contains(row));
    former_names.retain(|row| !closed_account.contains(row));
    closed_account.retain(|row| !passkeys.contains(row));
    passkeys.retain(|row| !own_accounts.contains(row));
    own_accounts.retain(|row| !closed_draws.contains(row));
    closed_draws.retain(|row| !draws.contains(row));
    draws.retain(|row| !pictures.contains(row));
    pictures.retain(|row| !messages.contains(row));
    messages.retain(|row| !parcels.contains(row));
    parcels.retain(|row| !members.contains(row));
    members.retain(|row| !maintenance.contains(row));
    maintenance.retain(|row| !disabled.contains(row));
    disabled.retain(|row| !waitlists.contains(row));
    waitlists.retain(|row| !paid.contains(row));
    paid.retain(|row| !before.contains(row));
    check_bytes("rows.txt", before);
    check_bytes("rows-of-payments.txt", paid);
    check_bytes("rows-of-waiting-lines.txt", waitlists);
    check_bytes("rows-of-what-is-taken-away.txt", disabled);
    check_bytes("rows-of-what-is-tidied.txt", maintenance);
    check_bytes("rows-of-nodes.txt", members);
    check_bytes("rows-of-parcels.txt", parcels);
    check_bytes("rows-of-messages.txt", messages);
    check_bytes("rows-of-pictures.txt", pictures);
    check_bytes("rows-of-draws.txt", draws);
    check_bytes("rows-of-closed-draws.txt", closed_draws);
    check_bytes("rows-of-own-accounts.txt", own_accounts);
    check_bytes("rows-of-passkeys.txt", passkeys);
    check_bytes("rows-of-a-closed-account.txt", closed_account);
    check_bytes("rows-of-former-names.txt", former_names);
    check_bytes("rows-of-the-gateway.txt", gateway);
}

/// No index refers to these rows: with another key, a cluster would lose its state version and its restore marker.
#[test]
fn singleton_rows_keep_their_keys() {
    let (mut view, mut writes) = (MemView::default(), WriteBuffer::default());
    let mut entry = BatchBuilder::new();
    entry.push(&request(members::Command::ActivateVersion(members::ActivateVersion { version: 2 }).into(), None));
    apply(&view, &mut writes, 1, &entry.finish(NOW)).expect("no fault");
    view.apply_writes(&mut writes);
    restore_marker::reset_membership(&view, &mut writes, RestoreMarker { from: 1, to: 9 })
        .expect("in-memory reads do not fail");
    view.apply_writes(&mut writes);
    assert!([[0x02, 2], [0x02, 3]].iter().all(|key| view.0.contains_key(&key[..])), "{:?}", view.0.keys());
}

/// A rejected command writes none of the rows that its entry is there for.
#[test]
fn entries_are_accepted_except_one_order_of_no_units() {
    let applied = shop(entries().len()).1;
    let outcomes = applied.iter().flat_map(|entry| entry.outcomes.iter().map(|outcome| (entry.index, outcome)));
    let rejected: Vec<_> =
        outcomes.filter_map(|(index, outcome)| Some((index, outcome.result.clone().err()?))).collect();
    assert_eq!(rejected, [(7, orders::Rejection::BadQuantity.into())]);
}

/// Prefixes are persistent, so each must be covered.
#[test]
fn every_prefix_has_a_row_in_the_file() {
    let covered: BTreeSet<u8> =
        (1..=entries().len()).flat_map(|applied| shop(applied).0.0.into_keys()).map(|key| key[0]).collect();
    let covered = &covered | &golden::claims::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::guests::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::vouching::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::conduct::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::seller_details::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::seller_details::corrected_shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::notices::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::handles::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::connect::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::sellers::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::earnings::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::planning::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::studio::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::shelf::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::skus::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::bounces::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::sales::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::staff::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::sales::shop_with_renamed_drop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::https::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::backups::shop().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::sales::shop_with_undeliverable_refund().0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::shelf::shop_with_loan().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::journal::shop().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::redirects::shop().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::rooms::shop().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::picks::shop().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::updates::shop().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::updates::shop_with_unpaid_offer().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::updates::shop_with_pickup().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::creator_messages::shop().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::discounts::shop().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::sales::shop_with_parcel().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::tax::shop_with_moved_order().view.0.into_keys().map(|key| key[0]).collect();
    let covered = &covered | &golden::one_client::shop().view.0.into_keys().map(|key| key[0]).collect();
    let layout = include_str!("../../src/storage/keys.rs");
    let defined = layout
        .lines()
        .filter_map(|line| line.split_once(": u8 = 0x").or(line.split_once(": [u8; 2] = [0x"))?.1.get(..2));
    let defined: BTreeSet<u8> = defined.map(|hex| u8::from_str_radix(hex, 16).expect("a prefix")).collect();
    assert_eq!(covered, defined, "a new prefix needs a row in one of the entries");
}

/// Rows with private types or a manual encoding.
#[test]
fn event_log_and_idempotency_rows_decode() {
    let (view, applied) = shop(2);
    let first = event_log::get(&view, 7).expect("in-memory reads do not fail").expect("entry 7 has a record");
    assert_eq!((first.at, first.hash, first.events), (applied[0].at, applied[0].hash, applied[0].events.clone()));
    let decided = idempotency_record(&view, BUYER, &KEY.key_hash)
        .expect("in-memory reads do not fail")
        .expect("the key was used");
    assert_eq!(decided.body_hash, KEY.body_hash);
    assert_eq!(Some(&decided.outcome), applied[0].outcomes.last());
}

/// The stage of a drop is part of row keys.
#[test]
fn stages_keep_their_numbers() {
    assert_eq!([Stage::Upcoming, Stage::Live, Stage::Ended].map(|stage| stage as u8), [1, 2, 3]);
}
