//! Normalizes a state so that it does not depend on how requests were split into log entries.
//!
//! The property: the same requests at the same times, split differently into entries, give the same outcomes, the same
//! events in the same order, and the same rows, except for
//! - log indices: in outcomes, versions, `placed_index`, `registered_index`, audit records, and keys;
//! - rows that are shared by the commands of an entry (orders by drop, expiries, ledger entries) and the notifications
//!   of a recipient: concatenated they are the same, but for stock that was replaced before a drop opened;
//! - the event log with the state hashes, which has one row per entry; and the hashes of audit records, which include
//!   log indices.
//!
//! It does not hold for requests with an expected version, the version of an address, a read position or a purge
//! cursor: those are log indices, and two changes in one entry have the same one.

use std::collections::BTreeMap;

use livedrop_domain::books::payments;
use livedrop_domain::books::payments::Payment;
use livedrop_domain::catalogue::products;
use livedrop_domain::catalogue::products::Product;
use livedrop_domain::machine::event_log::Meta;
use livedrop_domain::notifying::webhooks::Endpoint;
use livedrop_domain::notifying::{notifications, webhooks};
use livedrop_domain::operating::audit::{Action, Head, Record};
use livedrop_domain::operating::members;
use livedrop_domain::operating::members::Member;
use livedrop_domain::people::accounts::Account;
use livedrop_domain::people::follows::Edge;
use livedrop_domain::people::profiles::Profile;
use livedrop_domain::people::{accounts, follows, profiles, sellers};
use livedrop_domain::selling::draws::{Draw, Entrant};
use livedrop_domain::selling::drops::{ChangeKind, Drop, StockChange};
use livedrop_domain::selling::orders::Order;
use livedrop_domain::selling::sales::Sale;
use livedrop_domain::selling::shipping::StoredAddress;
use livedrop_domain::selling::waitlist::{PickList, WaitlistEntry};
use livedrop_domain::selling::{draws, drops, orders, shipping, waitlist};
use livedrop_domain::storage::{codec, keys};
use livedrop_domain::{AccountId, Command, Event, MemView, Outcome, Rejection, Reply, idempotency_record};

use crate::replay::log::LogEntry;
use crate::replay::replica::Replica;

/// Removes requests that refer to a version or a log index.
pub fn without_versioned_requests(mut log: Vec<LogEntry>) -> Vec<LogEntry> {
    for entry in &mut log {
        entry.requests.retain_mut(|request| match &mut request.command {
            Command::Products(products::Command::Edit(_)) | Command::Cdn(_) => false,
            Command::Notifications(notifications::Command::MarkRead(_)) => false,
            Command::Shipping(shipping::Command::Retain(_) | shipping::Command::MoveParcel(_)) => false,
            Command::Payments(payments::Command::ReportExternalRefunds(_)) => false,
            Command::Drops(drops::Command::Edit(edit)) => {
                edit.expected_version = None;
                true
            }
            Command::Waitlist(waitlist::Command::Join(waitlist::Join { picks: Some(picks), .. }))
            | Command::Draws(draws::Command::Enter(draws::Enter { picks: Some(picks), .. })) => {
                picks.version = None;
                true
            }
            _ => true,
        });
    }
    log
}

pub fn outcomes(replica: &Replica) -> Vec<Outcome> {
    replica.applied.iter().flat_map(|applied| &applied.outcomes).cloned().map(outcome).collect()
}

pub fn events(replica: &Replica) -> Vec<Event> {
    replica.applied.iter().flat_map(|applied| &applied.events).cloned().collect()
}

/// The rows without log indices; rows that are split by entry are concatenated.
pub fn rows(view: &MemView) -> BTreeMap<Vec<u8>, Vec<u8>> {
    let mut rows: BTreeMap<Vec<u8>, Vec<u8>> = BTreeMap::new();
    for (key, value) in &view.0 {
        // The key up to the log index, if it has one.
        let name = match key[0] {
            keys::EVENT_LOG | keys::SALE_CHANGE => continue,
            // An entry stores one former name, however often it renames.
            keys::FORMER_CREATOR_NAME | keys::FORMER_SELLER => continue,
            // It sums the sizes of rows that have log indices, or that an entry stores once.
            keys::STORED_BYTES => continue,
            keys::HOLD_DUE | keys::IDEMPOTENCY_EXPIRY | keys::WEBHOOK_EXPIRY => &key[..9],
            keys::SESSION_EXPIRY | keys::NOTIFICATION_EXPIRY | keys::MAIL_EXPIRY => &key[..9],
            keys::SANDBOX_LEDGER => &key[..1],
            keys::ORDER_BY_DROP | keys::STOCK_CHANGE => &key[..17],
            keys::CREATOR_NOTIFICATION | keys::ACCOUNT_NOTIFICATION | keys::DROP_NOTIFICATION => &key[..17],
            _ => &key[..],
        };
        let merged = rows.entry(name.to_vec()).or_default();
        if key[0] == keys::STOCK_CHANGE && begins_stock(value) {
            merged.clear();
        }
        merged.extend(row(view, key, value));
    }
    rows
}

/// Whether the changes of an entry begin with the first stock of a drop, or with one that replaces it.
fn begins_stock(changes: &[u8]) -> bool {
    let first: StockChange = codec::decode(changes, "a change").expect("the stored value is valid");
    (first.kind, first.item) == (ChangeKind::Stocked, 0)
}

fn row(view: &MemView, key: &[u8], value: &[u8]) -> Vec<u8> {
    match key[0] {
        keys::META if key[1..] == [0] => map_row(value, |meta: Meta| Meta { hash: [0; 32], index: 0, ..meta }),
        keys::IDEMPOTENCY => {
            let (account, key_hash) = key[1..].split_at(16);
            let account = AccountId::from_bytes(account.try_into().expect("16 bytes"));
            let record = idempotency_record(view, account, key_hash.try_into().expect("16 bytes"));
            let first = record.expect("in-memory reads do not fail").expect("it exists");
            [&first.body_hash[..], &codec::encode(&outcome(first.outcome))].concat()
        }
        keys::ACCOUNT => map_row(value, account),
        keys::PRODUCT => map_row(value, product),
        keys::PROFILE => map_row(value, profile),
        keys::DROP => map_row(value, drop),
        keys::ORDER => map_row(value, order),
        keys::PAYMENT => map_row(value, payment),
        keys::SALE => map_row(value, |sale: Sale| Sale { changed_index: 0, ..sale }),
        keys::ADDRESS => map_row(value, |stored: StoredAddress| StoredAddress { version: 0, ..stored }),
        // The progress is a log index and an ordinal.
        keys::DROP_CANCELLATION | keys::CLAIMS_DUE | keys::ANNOUNCEMENT => vec![],
        _ if key.starts_with(&keys::TAKEDOWN_PAYMENTS) => vec![],
        _ if key == keys::LAST_SALE => vec![],
        keys::MEMBER => map_row(value, member),
        keys::WEBHOOK_ENDPOINT => map_row(value, endpoint),
        keys::AUDIT => map_row(value, |record: Record| {
            // The detail has the hash of a record, which includes its log index.
            let detail = if record.action == Action::TrailTrimmed { String::new() } else { record.detail };
            Record { index: 0, previous: [0; 32], hash: [0; 32], detail, ..record }
        }),
        keys::AUDIT_HEAD => map_row(value, |head: Head| Head { hash: [0; 32], ..head }),
        keys::FOLLOWING => map_row(value, edge),
        keys::DRAW => map_row(value, |draw: Draw| Draw { sealed_index: draw.sealed_index.map(|_| 0), ..draw }),
        keys::CONDUCT => conduct(value),
        keys::DRAW_ENTRANT => map_row(value, entrant),
        keys::WAITLIST_ENTRY => map_row(value, |entry: WaitlistEntry| WaitlistEntry {
            list: entry.list.map(|list| Box::new(PickList { version: 0, ..*list })),
            ..entry
        }),
        // The key of each notification, up to the log index.
        keys::NOTIFICATION_EXPIRY => value.chunks(29).flat_map(|name| &name[..17]).copied().collect(),
        _ => value.to_vec(),
    }
}

fn map_row<T>(value: &[u8], change: impl FnOnce(T) -> T) -> Vec<u8>
where
    T: for<'b> minicbor::Decode<'b, ()> + minicbor::Encode<()>,
{
    codec::encode(&change(codec::decode(value, "a row").expect("the stored value is valid")))
}

/// Without the log index of a hand-over, which begins the third field.
fn conduct(value: &[u8]) -> Vec<u8> {
    let mut row = minicbor::Decoder::new(value);
    let mut find_index = || {
        if row.array()? != Some(3) {
            return Ok(0..0);
        }
        row.skip()?;
        row.skip()?;
        row.array()?;
        let start = row.position();
        row.u64().map(|_| start..row.position())
    };
    let index = find_index().expect("the stored value is valid");
    [&value[..index.start], &value[index.end..]].concat()
}

fn account(account: Account) -> Account {
    Account { version: 0, ..account }
}

fn product(product: Product) -> Product {
    Product { version: 0, ..product }
}

fn profile(profile: Profile) -> Profile {
    Profile { version: 0, ..profile }
}

fn drop(drop: Drop) -> Drop {
    Drop { version: 0, ..drop }
}

fn order(order: Order) -> Order {
    Order { version: 0, placed_index: 0, ..order }
}

fn payment(payment: Payment) -> Payment {
    Payment { version: 0, ..payment }
}

fn member(member: Member) -> Member {
    let set = |index: Option<u64>| index.map(|_| 0);
    Member {
        registered_index: 0,
        promoted_index: set(member.promoted_index),
        removed_index: set(member.removed_index),
        ..member
    }
}

fn endpoint(endpoint: Endpoint) -> Endpoint {
    Endpoint { version: 0, ..endpoint }
}

fn edge(edge: Edge) -> Edge {
    Edge { index: 0, ..edge }
}

fn entrant(entrant: Entrant) -> Entrant {
    Entrant { index: 0, ..entrant }
}

fn outcome(outcome: Outcome) -> Outcome {
    let result = match outcome.result {
        Ok(reply) => Ok(self::reply(reply)),
        Err(Rejection::Products(products::Rejection::Changed { .. })) => {
            unreachable!("no request of this property has a version")
        }
        rejected => rejected,
    };
    Outcome { index: 0, result, ..outcome }
}

fn reply(reply: Reply) -> Reply {
    match reply {
        Reply::Scheduler(_) => reply,
        Reply::Members(members::Reply::Evicted(_)) => reply,
        Reply::Members(members::Reply::Registered(row)) => members::Reply::Registered(member(row)).into(),
        Reply::Members(members::Reply::Changed(row)) => members::Reply::Changed(member(row)).into(),
        Reply::Members(_) => reply,
        Reply::Accounts(accounts::Reply::Registered(row)) => accounts::Reply::Registered(account(row)).into(),
        Reply::Accounts(accounts::Reply::Changed(row)) => accounts::Reply::Changed(account(row)).into(),
        Reply::Accounts(accounts::Reply::Vouched(vouched)) => {
            let accounts::Vouched { account: row, session } = *vouched;
            accounts::Reply::Vouched(Box::new(accounts::Vouched { account: account(row), session })).into()
        }
        Reply::Accounts(_) => reply,
        Reply::Products(products::Reply::Created(row)) => products::Reply::Created(product(row)).into(),
        Reply::Products(products::Reply::Edited(row)) => products::Reply::Edited(product(row)).into(),
        Reply::Products(products::Reply::Retired(row)) => products::Reply::Retired(product(row)).into(),
        Reply::Drops(drops::Reply::Scheduled(row, stock)) => drops::Reply::Scheduled(drop(row), stock).into(),
        Reply::Drops(drops::Reply::Changed(row, stock)) => drops::Reply::Changed(drop(row), stock).into(),
        Reply::Orders(orders::Reply::Placed(row)) => orders::Reply::Placed(order(row)).into(),
        Reply::Orders(orders::Reply::Changed(row)) => orders::Reply::Changed(order(row)).into(),
        Reply::Orders(orders::Reply::Unlocked | orders::Reply::PlacedAsGuest(_) | orders::Reply::TakenOver { .. }) => {
            reply
        }
        Reply::Payments(payments::Reply::Changed(row, paid)) => {
            payments::Reply::Changed(order(row), payment(*paid).into()).into()
        }
        Reply::Payments(payments::Reply::Placed(row, paid)) => {
            payments::Reply::Placed(order(row), payment(*paid).into()).into()
        }
        Reply::Payments(payments::Reply::Cancelled(row, paid)) => {
            payments::Reply::Cancelled(order(row), paid.map(|paid| payment(*paid).into())).into()
        }
        Reply::Payments(payments::Reply::Refunding(row, paid, number)) => {
            payments::Reply::Refunding(order(row), payment(*paid).into(), number).into()
        }
        Reply::Payments(payments::Reply::Extended(row)) => payments::Reply::Extended(order(row)).into(),
        Reply::Shipping(shipping::Reply::AddressSet(row)) => shipping::Reply::AddressSet(order(row)).into(),
        Reply::Payments(payments::Reply::Gateway(_) | payments::Reply::Capabilities(_))
        | Reply::Shipping(_)
        | Reply::Sandbox(_) => reply,
        Reply::Webhooks(webhooks::Reply::Created(row)) => webhooks::Reply::Created(endpoint(row)).into(),
        Reply::Webhooks(webhooks::Reply::Edited(row)) => webhooks::Reply::Edited(endpoint(row)).into(),
        Reply::Webhooks(webhooks::Reply::Rotated(row)) => webhooks::Reply::Rotated(endpoint(row)).into(),
        Reply::Webhooks(_) => reply,
        Reply::Follows(follows::Reply::Followed(row)) => follows::Reply::Followed(edge(row)).into(),
        Reply::Follows(_) | Reply::Notifications(_) | Reply::Waitlist(_) | Reply::Cdn(_) => reply,
        Reply::Messaging(_) | Reply::Pictures(_) | Reply::SellerDetails(_) => reply,
        Reply::Profiles(profiles::Reply::Set(row)) => profiles::Reply::Set(profile(row)).into(),
        Reply::Draws(draws::Reply::Entered(row)) => draws::Reply::Entered(entrant(row)).into(),
        Reply::Draws(_) | Reply::Earnings(_) | Reply::Journal(_) => reply,
        Reply::Reports(_) | Reply::Withdrawals(_) => reply,
        Reply::Sellers(sellers::Reply::Account(row)) => sellers::Reply::Account(account(row)).into(),
        Reply::Sellers(sellers::Reply::Application(row, state)) => {
            sellers::Reply::Application(account(row), state).into()
        }
        Reply::Sellers(sellers::Reply::DropCancelled(row, stock)) => {
            sellers::Reply::DropCancelled(drop(row), stock).into()
        }
        Reply::Sellers(_) | Reply::Handles(_) => reply,
        Reply::Connect(_) | Reply::CreatorMessages(_) | Reply::Discounts(_) => reply,
        Reply::DropDefaults(_) | Reply::Shelf(_) | Reply::Backups(_) | Reply::Https(_) => reply,
    }
}
