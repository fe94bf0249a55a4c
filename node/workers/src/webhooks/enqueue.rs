//! Creates deliveries from events: reads the event log from the cursor on, and proposes deliveries for subscribed
//! endpoints.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use livedrop_domain::machine::event_log;
use livedrop_domain::notifying::webhooks::{self, BODY_MAX, Command, Endpoint, Enqueue, NewDelivery};
use livedrop_domain::{AccountId, Event, FatalError, Timestamp, View};

use super::payload::{self, CreatorCache};
use crate::{CURSOR_INTERVAL_ENTRIES, ENTRIES_PER_READ};
use livedrop_consensus::backend::{Backend, EventLogPage, read_event_log, read_state};

/// Deliveries after which a batch ends.
const DELIVERIES_MAX: usize = 1_000;
/// The bytes of bodies after which a batch ends.
const BATCH_BYTES_MAX: usize = 4 << 20;
/// Events per read: applying waits while their bodies are written. An entry of a sale has thousands.
const EVENTS_PER_READ: usize = 32;
/// Deliveries per command.
const DELIVERIES_PER_COMMAND: usize = 250;
/// The bytes of bodies per command. Purchases wait behind its log entry, which must also fit into a message to a peer.
const BYTES_PER_COMMAND: usize = 2 * BODY_MAX;

/// How far the event log has been turned into deliveries.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub struct Progress {
    /// The last log entry that is done.
    pub through: u64,
    /// The event to go on with, if a batch became full before it.
    next: Option<EventPosition>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct EventPosition {
    index: u64,
    ordinal: u32,
}

impl Progress {
    /// The log entries up to `through` are done, and no later one is begun.
    pub fn after(through: u64) -> Self {
        Progress { through, next: None }
    }
}

/// The deliveries for the next events.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct DeliveryBatch {
    /// The commands to propose, in this order; empty when it is not worth a log entry.
    pub commands: Vec<Command>,
    /// The progress after these commands.
    pub progress: Progress,
    /// Whether there may be more.
    pub more: bool,
    /// Entries that were deleted from the event log before their deliveries were created.
    pub missed: Option<RangeInclusive<u64>>,
}

/// Reads the events after `seen`, or after the committed cursor if that is further. Links begin with `public_url`.
pub fn collect_deliveries(
    backend: &dyn Backend,
    seen: Progress,
    public_url: &str,
) -> Result<DeliveryBatch, FatalError> {
    let read =
        |view: &dyn View| Ok((webhooks::any_endpoint(view)?, webhooks::cursor(view)?, event_log::meta(view)?.index));
    let (has_endpoints, from, newest) = read_state(backend, read)?.value;
    if !has_endpoints {
        // Nothing needs to be delivered, and new endpoints only receive later events.
        return Ok(DeliveryBatch { progress: Progress::after(newest.max(seen.through)), ..DeliveryBatch::default() });
    }
    let start = seen.through.max(from);
    let EventLogPage { newest, floor, records } = read_event_log(backend, start, ENTRIES_PER_READ)?.value;
    if floor > start + 1 {
        // Endpoints that were created after the first remaining entry have missed nothing.
        let since = records.first().map_or(newest.clock, |(_, entry)| entry.at);
        return Ok(read_state(backend, |view| skip_missed(view, from, start + 1..=floor - 1, since))?.value);
    }
    let is_full_page = records.len() == ENTRIES_PER_READ;
    let mut progress = Progress::after(start);
    let mut collector = Collector { public_url, ..Collector::default() };
    'entries: for (index, entry) in records {
        let events = (0..).map(|ordinal| EventPosition { index, ordinal }).zip(&entry.events);
        let events: Vec<_> = events.filter(|(position, _)| seen.next.is_none_or(|next| *position >= next)).collect();
        for some in events.chunks(EVENTS_PER_READ) {
            progress.next = read_state(backend, |view| collector.add(view, entry.at, some))?.value;
            if progress.next.is_some() {
                break 'entries;
            }
        }
        progress.through = index;
    }
    Ok(DeliveryBatch {
        commands: commands(from, progress.through, collector.deliveries),
        progress,
        more: is_full_page || progress.next.is_some(),
        missed: None,
    })
}

/// Skips entries that were deleted from the event log before their deliveries were created. Every endpoint from before
/// `since` is notified, even if it subscribed to other events, so that its creator can query the orders and drops
/// instead. Channels of Discord are not: they have readers who can do nothing about it.
fn skip_missed(
    view: &dyn View,
    from: u64,
    entries: RangeInclusive<u64>,
    since: Timestamp,
) -> Result<DeliveryBatch, FatalError> {
    let through = *entries.end();
    let is_concerned =
        |endpoint: &Endpoint| endpoint.enabled && endpoint.created_at < since && endpoint.discord != Some(true);
    let concerned = webhooks::all_endpoints(view)?.into_iter().filter(is_concerned);
    let body = payload::missed_body(since, &entries);
    let deliveries: Vec<_> = concerned
        .map(|endpoint| NewDelivery {
            creator_id: endpoint.creator_id,
            endpoint_id: endpoint.id,
            index: through,
            // No entry has this many events, so the id is unique.
            ordinal: u32::MAX,
            kind: payload::MISSED.to_owned(),
            body: body.clone(),
        })
        .collect();
    let missed = (!deliveries.is_empty()).then_some(entries);
    Ok(DeliveryBatch {
        commands: commands(from, through, deliveries),
        progress: Progress::after(through),
        more: true,
        missed,
    })
}

/// Splits deliveries into commands of moderate size. Only the last one moves the cursor: if it fails, the others are
/// proposed again, which is idempotent.
fn commands(from: u64, through: u64, all: Vec<NewDelivery>) -> Vec<Command> {
    let mut commands = Vec::new();
    let mut deliveries = Vec::new();
    let mut bytes = 0;
    for delivery in all {
        if deliveries.len() == DELIVERIES_PER_COMMAND || bytes + delivery.body.len() > BYTES_PER_COMMAND {
            let deliveries = std::mem::take(&mut deliveries);
            commands.push(Command::Enqueue(Enqueue { from, through: from, deliveries }));
            bytes = 0;
        }
        bytes += delivery.body.len();
        deliveries.push(delivery);
    }
    if !deliveries.is_empty() || through >= from + CURSOR_INTERVAL_ENTRIES {
        commands.push(Command::Enqueue(Enqueue { from, through, deliveries }));
    }
    commands
}

/// Whether an endpoint existed at an event. One from after the state's time was created before that was set back.
fn existed_at(created_at: Timestamp, at: Timestamp, reached: Timestamp) -> bool {
    created_at <= at || created_at > reached
}

/// Gathers the deliveries of one batch.
#[derive(Default)]
struct Collector<'a> {
    public_url: &'a str,
    endpoints: BTreeMap<AccountId, Vec<Endpoint>>,
    creators: CreatorCache,
    deliveries: Vec<NewDelivery>,
    bytes: usize,
}

impl Collector<'_> {
    /// Adds the deliveries for some events of an entry. Returns the first event for whose deliveries there is no room.
    ///
    /// A batch can end within an entry, because one entry can have hundreds of large events for each of many endpoints.
    fn add(
        &mut self,
        view: &dyn View,
        at: Timestamp,
        events: &[(EventPosition, &Event)],
    ) -> Result<Option<EventPosition>, FatalError> {
        let reached = event_log::meta(view)?.clock;
        let body_max = webhooks::body_max(view)?;
        for (position, event) in events {
            let Some((creator_id, mut kind)) = payload::recipient(view, &mut self.creators, event)? else { continue };
            if let std::collections::btree_map::Entry::Vacant(place) = self.endpoints.entry(creator_id) {
                place.insert(webhooks::receivers(view, creator_id)?);
            }
            let wants = |endpoint: &&Endpoint| endpoint.wants(kind) && existed_at(endpoint.created_at, at, reached);
            let interested: Vec<&Endpoint> = self.endpoints[&creator_id].iter().filter(wants).collect();
            if interested.is_empty() {
                continue;
            }
            if self.deliveries.len() >= DELIVERIES_MAX || self.bytes >= BATCH_BYTES_MAX {
                return Ok(Some(*position));
            }

            let EventPosition { index, ordinal } = *position;
            let mut body = payload::body(view, creator_id, kind, at, event)?;
            if body.len() > body_max {
                // The state machine would reject the whole batch, which would block all other events.
                tracing::warn!(
                    index,
                    ordinal,
                    kind,
                    "an event is too large to be delivered, and is reported as missed"
                );
                kind = payload::MISSED;
                body = payload::missed_body(at.after_ms(1), &(index..=index));
            }
            let is_discord = |endpoint: &Endpoint| endpoint.discord == Some(true);
            let has_discord = interested.iter().any(|endpoint| is_discord(endpoint));
            let message = if has_discord { payload::discord_body(view, event, self.public_url)? } else { None };
            for endpoint in interested {
                if payload::is_only_for_chats(event) && !is_discord(endpoint) {
                    continue;
                }
                let body = if is_discord(endpoint) { message.clone() } else { Some(body.clone()) };
                let Some(body) = body else { continue };
                self.bytes += body.len();
                self.deliveries.push(NewDelivery {
                    creator_id: endpoint.creator_id,
                    endpoint_id: endpoint.id,
                    index,
                    ordinal,
                    kind: kind.to_owned(),
                    body,
                });
            }
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use livedrop_domain::notifying::webhooks::{Create, ENDPOINTS_MAX, SecretBytes};
    use livedrop_domain::selling::drops::{self, ChangeStatus, DropOptions, NewItem, SKU_MAX, Schedule};
    use livedrop_domain::selling::orders::{LINES_MAX, PlaceOrder, SetLine};
    use livedrop_domain::{DropId, OrderId, WebhookId};
    use livedrop_fakes::{CREATOR, FakeBackend};

    use super::*;

    fn deliveries(count: u32) -> Vec<NewDelivery> {
        let (creator_id, endpoint_id) = (AccountId::from_u128(1), WebhookId::from_u128(2));
        let one = |ordinal| NewDelivery { creator_id, endpoint_id, index: 8, ordinal, kind: "k".into(), body: vec![] };
        (0..count).map(one).collect()
    }

    fn commands_by_size(count: u32, through: u64) -> Vec<(u64, usize)> {
        let part = |command: Command| match command {
            Command::Enqueue(part) => (part.through, part.deliveries.len()),
            other => panic!("{other:?} makes no deliveries"),
        };
        commands(7, through, deliveries(count)).into_iter().map(part).collect()
    }

    #[test]
    fn only_the_last_part_moves_the_cursor() {
        assert_eq!(commands_by_size(501, 9), [(7, 250), (7, 250), (9, 1)]);
        assert_eq!(commands_by_size(250, 9), [(9, 250)]);
    }

    #[test]
    fn large_bodies_are_spread_over_more_commands() {
        let enlarge = |delivery| NewDelivery { body: vec![0; BODY_MAX], ..delivery };
        let parts = commands(7, 9, deliveries(5).into_iter().map(enlarge).collect());
        let sizes = parts.iter().map(|command| match command {
            Command::Enqueue(part) => (part.through, part.deliveries.len()),
            other => panic!("{other:?} makes no deliveries"),
        });
        assert_eq!(sizes.collect::<Vec<_>>(), [(7, 2), (7, 2), (9, 1)]);
    }

    /// Fills a cart with the most lines and the longest skus, enqueues the deliveries of its changes, and returns the
    /// body of the last one.
    fn last_delivery_of_the_largest_cart() -> serde_json::Value {
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        backend.add_product();
        let skus: Vec<String> = ('🌀'..).take(LINES_MAX).map(|sign| sign.to_string().repeat(SKU_MAX)).collect();
        let schedule = Schedule {
            items: skus.iter().map(|sku| NewItem { sku: sku.clone(), stock: 1 }).collect(),
            options: DropOptions::default().cart(Some(true)),
            per_customer_limit: 0,
            ..livedrop_fakes::drop(7)
        };
        let drop_id = schedule.drop_id;
        backend.execute(schedule);
        let endpoint_id = WebhookId::from_u128(1);
        backend.execute(Command::Create(Create {
            endpoint_id,
            creator_id: CREATOR,
            url: "https://hooks.example/".to_owned(),
            events: vec!["order.changed".to_owned()],
            secret: SecretBytes(vec![7; 32]),
            discord: None,
        }));
        let order_id = OrderId::from_u128(1);
        let buyer_id = AccountId::from_u128(2);
        let first = Some(skus[0].clone());
        backend.execute(PlaceOrder {
            order_id,
            buyer_id,
            drop_id,
            sku: first,
            quantity: 1,
            sources: None,
            metadata: None,
        });
        for sku in &skus[1..] {
            backend.execute(SetLine { order_id, buyer_id, sku: sku.clone(), quantity: 1 });
        }
        let mut batch = DeliveryBatch { more: true, ..DeliveryBatch::default() };
        while batch.more {
            batch = collect_deliveries(&backend, batch.progress, "").expect("in-memory reads do not fail");
            for command in batch.commands.drain(..) {
                backend.execute(command);
            }
        }
        let stored = read_state(&backend, |view| webhooks::deliveries(view, endpoint_id, None, LINES_MAX));
        let stored = stored.expect("in-memory reads do not fail").value;
        assert_eq!(stored.len(), LINES_MAX - 1, "each added line has a delivery");
        let (_, newest) = &stored[0];
        serde_json::from_slice(&newest.body).expect("a body is JSON")
    }

    #[test]
    fn the_largest_cart_is_delivered_with_all_its_lines() {
        let body = last_delivery_of_the_largest_cart();
        assert_eq!(body["data"]["order"]["lines"].as_array().map(Vec::len), Some(LINES_MAX));
    }

    #[test]
    fn irrelevant_events_rarely_move_the_cursor() {
        assert_eq!(commands_by_size(0, 6 + CURSOR_INTERVAL_ENTRIES), []);
        assert_eq!(commands_by_size(0, 7 + CURSOR_INTERVAL_ENTRIES), [(7 + CURSOR_INTERVAL_ENTRIES, 0)]);
    }

    #[test]
    fn a_channel_of_discord_gets_messages_but_no_notice_of_gaps() {
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        backend.add_product();
        for (n, discord) in [(1, None), (2, Some(true))] {
            let (endpoint_id, url) = (WebhookId::from_u128(n), "https://hooks.example/".to_owned());
            let secret = SecretBytes(vec![7; 32]);
            let create = Create { endpoint_id, creator_id: CREATOR, url, events: vec![], secret, discord };
            backend.execute(Command::Create(create));
        }
        let endpoints_with = |text: &str| {
            let batch = collect_deliveries(&backend, Progress::default(), "https://shop.example")
                .expect("in-memory reads do not fail");
            let deliveries = batch.commands.into_iter().flat_map(|command| match command {
                Command::Enqueue(part) => part.deliveries,
                other => panic!("{other:?} makes no deliveries"),
            });
            let has_it = |delivery: &NewDelivery| String::from_utf8_lossy(&delivery.body).contains(text);
            deliveries.filter(has_it).map(|delivery| delivery.endpoint_id).collect::<Vec<_>>()
        };
        backend.add_drop(DropId::from_u128(7), 5);
        assert_eq!(endpoints_with("\"type\""), [WebhookId::from_u128(1)]);
        assert_eq!(endpoints_with("**Lamp** is live"), [WebhookId::from_u128(2)]);
        backend.advance(60_000);
        backend.truncate_event_log();
        backend.truncate_event_log();
        assert_eq!(endpoints_with(payload::MISSED), [WebhookId::from_u128(1)]);
    }

    #[test]
    fn a_long_entry_is_spread_over_batches_and_each_event_has_its_deliveries() {
        const ORDERS: usize = 100;
        let backend = FakeBackend::at(Timestamp(1_700_000_000_000));
        let drop_id = DropId::from_u128(7);
        backend.add_product();
        backend.add_drop(drop_id, ORDERS as u64);
        for number in 1..=ENDPOINTS_MAX {
            backend.execute(Command::Create(Create {
                endpoint_id: WebhookId::from_u128(number as u128),
                creator_id: CREATOR,
                url: "https://hooks.example/".to_owned(),
                events: vec!["order.cancelled".to_owned()],
                secret: SecretBytes(vec![7; 32]),
                discord: None,
            }));
        }
        for number in 1..=ORDERS {
            let order_id = OrderId::from_u128(number as u128);
            let buyer_id = AccountId::from_u128(2);
            backend.execute(PlaceOrder {
                order_id,
                buyer_id,
                drop_id,
                sku: None,
                quantity: 1,
                sources: None,
                metadata: None,
            });
        }
        backend.execute(drops::Command::Cancel(ChangeStatus { drop_id, creator_id: CREATOR }));
        backend.advance(1);

        let mut found = Vec::new();
        let mut batch = DeliveryBatch { more: true, ..DeliveryBatch::default() };
        while batch.more {
            batch = collect_deliveries(&backend, batch.progress, "").expect("in-memory reads do not fail");
            let before = found.len();
            for command in batch.commands.drain(..) {
                let Command::Enqueue(part) = &command else { panic!("{command:?} makes no deliveries") };
                found.extend(part.deliveries.iter().cloned());
                backend.execute(command);
            }
            assert!(found.len() - before < DELIVERIES_MAX + ENDPOINTS_MAX, "a batch has {}", found.len() - before);
        }

        let entries: BTreeSet<_> = found.iter().map(|delivery| delivery.index).collect();
        assert_eq!(entries.len(), 1, "all orders are cancelled in one entry");
        let distinct: BTreeSet<_> = found.iter().map(|delivery| (delivery.endpoint_id, delivery.ordinal)).collect();
        assert_eq!(distinct.len(), ORDERS * ENDPOINTS_MAX);
        assert_eq!(found.len(), distinct.len());
        let cursor = read_state(&backend, webhooks::cursor).expect("in-memory reads do not fail").value;
        assert!(cursor >= found[0].index, "the next leader does not read the entry again");
    }

    #[test]
    fn an_endpoint_gets_no_earlier_events_unless_the_time_was_set_back() {
        let existed = |created_at| existed_at(Timestamp(created_at), Timestamp(10), Timestamp(20));
        assert_eq!([10, 11, 20, 21].map(existed), [true, false, false, true]);
    }
}
