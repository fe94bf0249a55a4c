//! Applies log entries: the requests of an entry in order, each seeing the writes of the previous ones.

mod audited;
mod authorize;
mod metered;
mod paid_sale;
mod restricted;
mod take_over;

use self::metered::Metered;
use crate::books::{connect, earnings, payments, sandbox};
use crate::catalogue::{names, pictures, products, shelf};
use crate::checking::fault_injection::{self, Bug};
use crate::foundation::commands::{BorrowedRequest, Command, Event, OperatorIdentity, Outcome, Rejection, Reply};
pub use crate::foundation::entry::Entry;
use crate::foundation::error::ApplyError;
use crate::foundation::transaction::Tx;
use crate::machine::event_log::{self, Meta};
use crate::machine::idempotency::{self, idempotency_record};
use crate::machine::{batch, scheduler};
use crate::notifying::{cdn, creator_messages, messaging, notifications, webhooks};
use crate::operating::{audit, backups, https, members, restore_marker};
use crate::people::{accounts, handles, profiles, reports, seller_details, sellers};
use crate::selling::orders::NewestOrderIds;
use crate::selling::{
    discounts, draws, drop_defaults, drops, orders, outages, planning, sales, shipping, waitlist, withdrawals,
};
use crate::storage::codec;
use crate::storage::error::FatalError;
use crate::storage::view::View;
use crate::storage::write_buffer::WriteBuffer;
use crate::{ApiKeyId, DropId, Feature, Timestamp};

/// The result of applying an entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Applied {
    pub index: u64,
    /// The time that its commands saw.
    pub at: Timestamp,
    /// One per request, in order.
    pub outcomes: Vec<Outcome>,
    /// The rolling state hash after it.
    pub hash: [u8; 32],
    /// In order; the index of an event is the ordinal in its id.
    pub events: Vec<Event>,
}

/// Applies the entry at `index`. Rows are written to `writes`, where later entries of the same apply batch read them;
/// after an error it has a part of the entry and must be dropped.
///
/// The hash after an entry is BLAKE3 of the previous hash, the log index, and every written row, outcome and event, so
/// equal hashes imply equal histories. A placed order is hashed as its row, to which its outcome only refers.
pub fn apply(view: &dyn View, writes: &mut WriteBuffer, index: u64, payload: &[u8]) -> Result<Applied, FatalError> {
    let batch = batch::decode(payload)?;
    let stored = event_log::meta(view)?;
    let before = event_log::pending_meta(writes)?.unwrap_or(stored);

    let now = fault_injection::clock_override().unwrap_or(batch.proposed_at);
    let mut entry = Entry { index, now: before.clock.max(now) };

    let newest_order_ids = NewestOrderIds { stored: stored.newest_order, applied: before.newest_order };
    let mut tx = Tx::new(view, writes, 4 * payload.len(), newest_order_ids)?;
    tx.add_to_hash(&before.hash);
    tx.add_to_hash(&index.to_be_bytes());

    if let Some(since) = batch.silent_since {
        // Entries that the leader had not applied yet have accounted for their part of the silence.
        outages::record(&mut tx, &entry, since.max(before.clock))?;
    }

    let mut outcomes = Vec::with_capacity(batch.requests.len());
    for encoded in batch.requests {
        let request = codec::decode(encoded, "a request")?;
        let outcome = apply_request(&mut tx, &entry, request)?;
        outcomes.push(outcome);

        if let Some(confirmed_time) = tx.rewound_to.take() {
            entry.now = confirmed_time;
        }
    }

    // The last purchases may have shared writes that are not made yet.
    tx.share_writes(None)?;
    sales::update(&mut tx, &entry)?;
    notifications::record(&mut tx, &entry)?;

    let newest_order = tx.newest_order_ids.applied;
    let (mut hasher, events) = tx.finish();
    let events = fault_injection::maybe_shuffle(events);

    // The events are encoded once, for both the hash and the event log.
    let start = writes.arena_mut().len();
    codec::encode_into(&events, writes.arena_mut());
    let encoded_events = start..writes.arena_mut().len();
    hasher.update(writes.arena_slice(encoded_events.clone()));
    let hash = hasher.finalize().into();

    let meta = Meta { clock: entry.now, hash, index, newest_order };
    event_log::write_record(writes, meta, encoded_events);
    Ok(Applied { index, at: entry.now, outcomes, hash, events })
}

/// Applies a request, or replays the outcome of its idempotency key. Stores the outcome if this request decides the
/// key.
fn apply_request(tx: &mut Tx, entry: &Entry, request: BorrowedRequest) -> Result<Outcome, FatalError> {
    let BorrowedRequest { request_id, idempotency, command, operator, api_key } = request;
    let api_key = if tx.has(Feature::HelperLinks) { api_key } else { None };

    let purchased_drop = match &command {
        Command::Orders(orders::Command::Place(place)) => Some(place.drop_id),
        _ => None,
    };
    tx.share_writes(purchased_drop)?;

    if let Some(key) = &idempotency
        && let Some(first) = idempotency_record(tx, key.account, &key.key_hash)?
    {
        let outcome = if first.body_hash == key.body_hash {
            Outcome { replayed: true, ..first.outcome }
        } else {
            Outcome { index: entry.index, replayed: false, result: Err(Rejection::KeyReused) }
        };
        tx.commit(|record| idempotency::encode_outcome(&outcome, record));
        return Ok(outcome);
    }

    let first_event = tx.events().len();
    let result = execute(tx, entry, command, request_id, operator.as_ref(), api_key)?;
    sales::enter_in_journal(tx, entry)?;
    notifications::announce_sell_outs(tx, first_event)?;
    let outcome = Outcome { index: entry.index, replayed: false, result };

    // A request that came too early may be sent again with the same key.
    let decides_key = match &outcome.result {
        Ok(_) => true,
        Err(rejection) => !rejection.is_too_early() && !fault_injection::is_active(Bug::ForgottenRejections),
    };
    if decides_key && let Some(key) = &idempotency {
        idempotency::store(tx, entry, key, &outcome)?;
    }

    tx.commit(|record| idempotency::encode_outcome(&outcome, record));
    Ok(outcome)
}

/// Executes a command, writes its audit record, and offers the units that it has freed to waiters. A rejected command
/// writes nothing.
fn execute(
    tx: &mut Tx,
    entry: &Entry,
    command: Command,
    request_id: &str,
    operator: Option<&OperatorIdentity>,
    api_key: Option<ApiKeyId>,
) -> Result<Result<Reply, Rejection>, FatalError> {
    if !authorize::is_authorized(tx, entry, &command, operator)? {
        return Ok(Err(accounts::Rejection::Disabled.into()));
    }

    let audit_event = audited::event_for(tx, &command, operator)?.map(|event| audited::with_key(event, api_key));
    let audited_steps = audited::later_steps(tx, &command)?;
    // What an operator does to a seller's drop is never refused for the seller's quota.
    let metered = if operator.is_none() { Metered::begin(tx, &command) } else { None };
    let bytes_before = tx.bytes_written();
    let reply = match dispatch(tx, entry, command, api_key) {
        Ok(reply) => reply,
        Err(error) => return reject(tx, error),
    };

    // A command that changed nothing is not audited, unless it has tried to open somebody's account.
    if let Some(event) = audit_event
        && (tx.bytes_written() > bytes_before || event.action == audit::Action::VouchRefused)
        && audited::took_effect(&event, &reply)
    {
        audit::record(tx, entry, request_id, event)?;
        for event in audited_steps {
            audit::record(tx, entry, request_id, event)?;
        }
    }

    // The shelf comes first, since it removes a restocked piece that had come back already.
    if !tx.drops_to_count.is_empty() {
        shelf::update(tx, entry)?;
    }
    if let Some(metered) = metered
        && let Err(error) = metered.finish(tx)
    {
        return reject(tx, error);
    }
    let offers = waitlist::offer_freed_units(tx, entry, waitlist::OFFERS_PER_COMMAND)?;
    if offers == 0 {
        return Ok(Ok(reply));
    }
    let reply = refresh_reply(tx, reply)?;
    Ok(Ok(reply))
}

/// Takes back the writes of a command that has failed.
fn reject(tx: &mut Tx, error: ApplyError) -> Result<Result<Reply, Rejection>, FatalError> {
    match error {
        ApplyError::Rejected(rejection) => {
            tx.rollback();
            Ok(Err(rejection))
        }
        ApplyError::Fatal(fault) => Err(fault),
    }
}

/// The reply to a command that freed units, after those were offered to waiters.
fn refresh_reply(tx: &mut Tx, reply: Reply) -> Result<Reply, FatalError> {
    match reply {
        Reply::Drops(reply) => Ok(Reply::Drops(drops::refresh_reply(tx, reply)?)),
        other => Ok(other),
    }
}

/// Hands a command to its module. What another module must do about the command is called here if the first one may not
/// depend on it.
fn dispatch(tx: &mut Tx, entry: &Entry, command: Command, api_key: Option<ApiKeyId>) -> Result<Reply, ApplyError> {
    restricted::check(tx, &command)?;
    outages::extend_ahead_of(tx, entry, &command)?;
    if let Some(drop_id) = drop_asked_for_units(&command) {
        shelf::bring_in_if_due(tx, entry, drop_id)?;
    }

    let reply = match command {
        Command::Scheduler(command) => Reply::Scheduler(scheduler::tick(tx, entry, &command)?),
        Command::Members(command) => {
            restore_marker::follow_recovery(tx, entry, &command)?;
            members::apply(tx, entry, command)?.into()
        }
        Command::Accounts(command) => {
            names::keep_creator_name(tx, entry, &command)?;
            let demoted = command.demoted_account();
            let reply = messaging::apply_to_account(tx, entry, command)?;
            if let Some(account) = demoted {
                webhooks::follow_account(tx, account)?;
            }
            reply.into()
        }
        Command::Products(command) => {
            sellers::count_product(tx, entry, &command)?;
            names::keep_product_name(tx, entry, &command)?;
            let reply = shelf::apply_to_product(tx, entry, command)?;
            if let products::Reply::Created(product) | products::Reply::Edited(product) = &reply {
                handles::follow_product(tx, product)?;
            }
            reply.into()
        }
        Command::Drops(command) => {
            let may_set_title =
                matches!(command, drops::Command::Schedule(_) | drops::Command::Edit(_) | drops::Command::Save(_));
            let reply = match command {
                drops::Command::Save(mut save) => match save.paid_sale.take() {
                    Some(sale) => paid_sale::apply(tx, entry, save, *sale)?,
                    None => planning::apply(tx, entry, drops::Command::Save(save))?,
                },
                command => planning::apply(tx, entry, command)?,
            };
            if may_set_title {
                let (drops::Reply::Scheduled(drop, _) | drops::Reply::Changed(drop, _)) = &reply;
                handles::follow_drop(tx, drop)?;
            }
            sellers::mark_copied_items(tx, entry, reply)?.into()
        }
        Command::Orders(orders::Command::TakeOver(command)) => take_over::apply(tx, entry, command)?.into(),
        Command::Orders(command) => orders::apply(tx, entry, command)?.into(),
        Command::Payments(command) => {
            let reply = payments::apply(tx, entry, command)?;
            withdrawals::follow_payment(tx, entry, &reply)?;
            reply.into()
        }
        Command::Sandbox(command) => sandbox::apply(tx, entry, command)?.into(),
        Command::Webhooks(command) => webhooks::apply(tx, entry, command)?.into(),
        Command::Cdn(command) => cdn::apply(tx, entry, command)?.into(),
        Command::Connect(command) => connect::apply(tx, entry, command, payments::on_account_problem)?.into(),
        Command::Follows(command) => messaging::apply_to_follows(tx, entry, command)?.into(),
        Command::Notifications(command) => notifications::apply(tx, entry, command)?.into(),
        Command::Waitlist(command) => waitlist::apply(tx, entry, command)?.into(),
        Command::Shipping(command) => shipping::apply(tx, entry, command, api_key)?.into(),
        Command::Messaging(command) => messaging::apply(tx, entry, command)?.into(),
        Command::CreatorMessages(command) => creator_messages::apply(tx, entry, command)?.into(),
        Command::Pictures(command) => pictures::apply(tx, entry, command)?.into(),
        Command::Profiles(command) => profiles::apply(tx, entry, command)?.into(),
        Command::SellerDetails(command @ seller_details::Command::Set(seller_details::Set { creator_id, .. })) => {
            let reply = seller_details::apply(tx, command)?;
            drops::follow_seller_details(tx, entry, creator_id)?;
            reply.into()
        }
        Command::SellerDetails(command) => seller_details::apply(tx, command)?.into(),
        Command::DropDefaults(command) => drop_defaults::apply(tx, command)?.into(),
        Command::Discounts(command) => discounts::apply(tx, entry, command)?.into(),
        Command::Shelf(command) => shelf::apply(tx, entry, command)?.into(),
        Command::Backups(command) => backups::apply(tx, entry, command)?.into(),
        Command::Https(command) => https::apply(tx, entry, command)?.into(),
        Command::Handles(command) => handles::apply(tx, command)?.into(),
        Command::Reports(command) => reports::apply(tx, entry, command)?.into(),
        Command::Withdrawals(command) => withdrawals::apply(tx, entry, command)?.into(),
        Command::Earnings(command) => earnings::apply(tx, entry, command)?.into(),
        Command::Journal(command) => crate::books::journal::apply(tx, command).into(),
        Command::Draws(command) => draws::apply(tx, entry, command)?.into(),
        Command::Sellers(command) => sellers::apply(tx, entry, command)?.into(),
    };
    Ok(reply)
}

/// The drop in which a command can be the first pick or order. It need not wait for the tick that opens the drop.
fn drop_asked_for_units(command: &Command) -> Option<DropId> {
    match command {
        Command::Orders(orders::Command::Place(place)) => Some(place.drop_id),
        Command::Orders(orders::Command::PlaceAsGuest(it)) => Some(it.place.drop_id),
        Command::Waitlist(waitlist::Command::Join(join)) => Some(join.drop_id),
        Command::Draws(draws::Command::Enter(enter)) => Some(enter.drop_id),
        _ => None,
    }
}

pub mod testing;

#[cfg(test)]
mod tests {
    use super::testing::{Machine, drop};
    use super::*;
    use crate::foundation::commands::{Idempotency, Request};
    use crate::storage::keys;

    #[test]
    fn same_idempotency_key_replays_the_first_outcome() {
        let mut machine = Machine::with_drop(2);
        let first = machine.place_keyed(1, 1, "key").expect("there are two");
        assert_eq!(machine.place_keyed(2, 1, "key"), Ok(first), "the second order id is not used");
        let stock = drops::stock(&machine.view, drop(1).drop_id).expect("it exists");
        assert_eq!(stock.0[0].held, 1);
        assert!(machine.last.replayed);
    }

    #[test]
    fn replayed_outcome_does_not_change_when_the_order_does() {
        type EndOrder = fn(&mut Machine);
        let endings: [(orders::Status, EndOrder); 4] = [
            (orders::Status::Paying, |machine| {
                machine.pay(1, 1).expect("it is reserved");
            }),
            (orders::Status::Confirmed, |machine| {
                machine.pay(1, 1).expect("it is reserved");
                let created = payments::Outcome::Created { intent_id: "pi_1".into() };
                machine.report(1, created).expect("the attempt is current");
                machine.report(1, payments::Outcome::Succeeded).expect("the attempt is current");
            }),
            (orders::Status::Cancelled, |machine| {
                machine.cancel(1, 1).expect("it is reserved");
            }),
            (orders::Status::Expired, |machine| {
                machine.now.0 += drop(1).hold_ms;
                machine.tick();
            }),
        ];
        for (status, end) in endings {
            let mut machine = Machine::with_drop(2);
            let placed = machine.place_keyed(1, 1, "key").expect("there are two");
            let first = machine.last.clone();
            end(&mut machine);
            let now = machine.order(1);
            assert_eq!((now.status, now.version > placed.version), (status, true));
            machine.place_keyed(2, 1, "key").expect("the first outcome is replayed");
            let again = Outcome { replayed: false, ..machine.last.clone() };
            assert!(machine.last.replayed);
            assert_eq!(codec::encode(&again), codec::encode(&first), "{status:?}");
        }
    }

    #[test]
    fn idempotency_keys_are_scoped_to_the_account() {
        let mut machine = Machine::with_drop(2);
        let first = machine.place_keyed(1, 1, "key").expect("there are two");
        let second = machine.place_keyed(2, 2, "key").expect("there are two");
        assert_ne!(first.id, second.id);
    }

    #[test]
    fn same_idempotency_key_with_another_body_is_rejected() {
        let mut machine = Machine::with_drop(2);
        machine.place_keyed(1, 1, "key").expect("there are two");
        let again = machine.run_keyed(1, "key", "another body", machine.place_command(2, 1, None, 2));
        assert_eq!(again, Err(Rejection::KeyReused));
    }

    #[test]
    fn rejections_are_replayed_too() {
        let mut machine = Machine::with_drop(1);
        machine.place(1, 1, 1).expect("there is one");
        assert_eq!(machine.place_keyed(2, 2, "key"), Err(orders::Rejection::SoldOut.into()));
        machine.now.0 += drop(1).hold_ms;
        machine.tick();
        assert_eq!(machine.place_keyed(3, 2, "key"), Err(orders::Rejection::SoldOut.into()), "one outcome per key");
        machine.place_keyed(4, 2, "another key").expect("the unit was released");
    }

    #[test]
    fn too_early_leaves_the_idempotency_key_undecided() {
        let mut machine = Machine::with_product();
        let opens_at = machine.now.after_ms(10);
        let later = drops::Schedule { starts_at: Some(opens_at), ..drop(1) };
        machine.run(drops::Command::Schedule(later)).expect("the creator is allowed");
        let early = Err(orders::Rejection::NotOpen { opens_at }.into());
        assert_eq!(machine.place_keyed(1, 1, "key"), early);
        machine.now = opens_at;
        machine.place_keyed(2, 1, "key").expect("the drop is live");
    }

    #[test]
    fn purchases_that_share_writes_leave_the_same_rows() {
        let run = |version| {
            let mut machine = Machine::at_version(1).and_drop(6);
            // Before the activation, because drops that version 3 schedules have a ledger.
            machine.run(drops::Command::Schedule(drop(2))).expect("the creator is allowed");
            let activate = members::ActivateVersion { version };
            machine.run(members::Command::ActivateVersion(activate)).expect("it is supported");
            let place = |order, buyer, quantity| machine.place_command(order, buyer, None, quantity);
            let of_other_drop = orders::PlaceOrder {
                order_id: crate::OrderId::from_u128(5),
                buyer_id: machine.buyer(2),
                drop_id: drop(2).drop_id,
                sku: None,
                quantity: 1,
                sources: None,
                metadata: None,
            };
            let (sold_out, id_taken) = (place(2, 2, 6), place(1, 3, 1));
            let commands = [
                place(1, 1, 1),
                sold_out,
                id_taken,
                place(3, 3, 2),
                orders::Command::Place(of_other_drop).into(),
                place(4, 1, 1),
                machine.cancel_command(3, 3),
                place(6, 2, 4),
            ];
            let mut batch = batch::BatchBuilder::new();
            for (number, command) in (0..).zip(commands) {
                let key = Idempotency { account: machine.buyer(1), key_hash: [number; 16], body_hash: [0; 16] };
                batch.push(&codec::encode(&Request { idempotency: Some(key), ..Request::new("test", command) }));
            }
            let (mut writes, index) = (WriteBuffer::default(), machine.index + 1);
            let applied = apply(&machine.view, &mut writes, index, &batch.finish(machine.now)).expect("no fault");
            let hashed_bytes = writes.bytes_written();
            machine.view.apply_writes(&mut writes);
            crate::checking::invariants::check(&machine.view).expect("every unit is counted once");
            machine.view.0.retain(|key, _| ![keys::META, keys::EVENT_LOG].contains(&key[0]));
            (applied.outcomes, machine.view, hashed_bytes)
        };
        let (single, shared) = (run(2), run(3));
        let rejected = |outcome: &&Outcome| outcome.result.is_err();
        assert_eq!(single.0.iter().filter(rejected).count(), 2);
        assert_eq!((&single.0, &single.1), (&shared.0, &shared.1));
        assert!(shared.2 < single.2, "{} and {} bytes", shared.2, single.2);
    }

    #[test]
    fn time_never_goes_back() {
        let mut machine = Machine::with_drop(5);
        let late = machine.now;
        machine.now.0 -= 1_000;
        assert_eq!(machine.place(1, 1, 1).map(|order| order.created_at), Ok(late));
    }
}
