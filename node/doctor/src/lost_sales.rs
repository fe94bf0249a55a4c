//! Notices that the only node has started from an old copy of its data, such as a disk snapshot.
//!
//! No other node can tell it, but Stripe still has the charges since. If there are any that the shop does not know, the
//! drops that are paid to that Stripe account are paused: they would sell the same units again. Only that account's,
//! because creators can write any order id into payments on their own accounts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::selling::drops::{self, ChangeStatus, Drop, Filter, Phase, Stage};
use livedrop_domain::{DAY_MS, DropId, OperatorIdentity, Request, Timestamp, View};
use livedrop_payments::audit::{self, ListedCharge};
use livedrop_payments::gateway::{Gateway, GatewayError};
use livedrop_proto::rest::doctor::Finding;
use livedrop_proto::rest::payments::ChargeFinding;
use livedrop_serializers::format;
use serde::{Deserialize, Serialize};
use tokio::sync::oneshot;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use super::finding::Check;
use super::{Doctor, note_file};

const FILE: &str = "lost-sales.json";
/// How long the start of the node waits for the comparison, which then goes on in the background.
const START_DELAY_MAX: Duration = Duration::from_secs(5);
const RETRY_FIRST: Duration = Duration::from_secs(2);
const RETRY_MAX: Duration = Duration::from_secs(600);
/// How long drops may take to open whose start has passed while the node was down.
const OPENING_POLLS: u32 = 40;
const OPENING_POLL_INTERVAL: Duration = Duration::from_millis(50);
const CHARGES_READ: usize = 50;
const DROPS_PER_READ: usize = 200;

/// What outlasts a restart.
#[derive(Default, Clone, Serialize, Deserialize)]
struct Note {
    /// The time of the data, while Stripe has not been asked what came after it.
    unchecked_since_ms: Option<u64>,
    loss: Option<Loss>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Loss {
    since_ms: u64,
    found_at_ms: u64,
    charges: usize,
    /// The id of each drop that was paused, and its version afterwards.
    paused: BTreeMap<String, u64>,
}

pub(super) struct LostSales {
    note: Mutex<Note>,
    /// The drops that are being paused, until the note has them. A response that lacks the reason would be cached.
    pausing: Mutex<BTreeSet<DropId>>,
}

impl LostSales {
    pub fn read(data_dir: &std::path::Path) -> Self {
        LostSales { note: Mutex::new(note_file::read(&data_dir.join(FILE))), pausing: Mutex::default() }
    }

    fn note(&self) -> MutexGuard<'_, Note> {
        self.note.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn pausing(&self) -> MutexGuard<'_, BTreeSet<DropId>> {
        self.pausing.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Doctor {
    /// Compares Stripe's charges with the data, which ended at `data_time` when the node started. Call it before the node
    /// serves; it returns after the first attempt, or a few seconds.
    pub async fn find_lost_sales(
        self: &Arc<Self>,
        stripe: Arc<dyn Gateway>,
        data_time: Timestamp,
        stop: CancellationToken,
    ) {
        if data_time == Timestamp::default() {
            return;
        }
        let since = Timestamp(self.lost_sales.note().unchecked_since_ms.unwrap_or(u64::MAX).min(data_time.0));
        self.change_note(|note| note.unchecked_since_ms = Some(since.0)).await;
        let (attempting, first_attempt) = oneshot::channel::<()>();
        let doctor = self.clone();
        tokio::spawn(stop.run_until_cancelled_owned(async move {
            let (mut attempting, mut delay) = (Some(attempting), RETRY_FIRST);
            while let Err(error) = doctor.compare_with_stripe(&stripe, since).await {
                tracing::warn!(%error, "Stripe's charges could not be compared with this node's data");
                drop(attempting.take());
                sleep(delay).await;
                delay = RETRY_MAX.min(2 * delay);
            }
        }));
        drop(timeout(START_DELAY_MAX, first_attempt).await);
    }

    /// Whether this node has paused a drop because of lost sales, and nobody has changed it since.
    pub fn has_paused(&self, drop: &Drop) -> bool {
        let is_noted = |loss: &Loss| loss.paused.get(&drop.id.to_string()) == Some(&drop.version);
        drop.phase == Phase::Paused
            && (self.lost_sales.pausing().contains(&drop.id)
                || self.lost_sales.note().loss.as_ref().is_some_and(is_noted))
    }

    async fn compare_with_stripe(&self, stripe: &Arc<dyn Gateway>, since: Timestamp) -> anyhow::Result<()> {
        let backend = &*self.parts.backend;
        backend.linearizable().await?;
        for _ in 0..OPENING_POLLS {
            if read_state(backend, |view| drops::starting(view, since, backend.now(), 1))?.value.is_empty() {
                break;
            }
            sleep(OPENING_POLL_INTERVAL).await;
        }
        let live = live_drops(backend)?;
        let accounts: BTreeSet<Option<&str>> = live.iter().map(Drop::stripe_account).chain([None]).collect();
        for account in accounts {
            let charges = count_unknown_charges(backend, stripe, account, since).await?;
            if charges > 0 {
                tracing::error!(charges, account, "Stripe has charges that are newer than this node's data");
                let affected: Vec<&Drop> = live.iter().filter(|drop| drop.stripe_account() == account).collect();
                self.lost_sales.pausing().extend(affected.iter().map(|drop| drop.id));
                let paused = self.pause(affected, charges, since).await;
                self.lost_sales.pausing().clear();
                paused?;
            }
        }
        self.change_note(|note| note.unchecked_since_ms = None).await;
        Ok(())
    }

    async fn pause(&self, affected: Vec<&Drop>, charges: usize, since: Timestamp) -> anyhow::Result<()> {
        let backend = &*self.parts.backend;
        let mut paused = BTreeMap::new();
        for live in affected {
            let command = drops::Command::Pause(ChangeStatus { drop_id: live.id, creator_id: live.creator_id });
            let request = Request { operator: Some(OperatorIdentity::token()), ..Request::new("lost-sales", command) };
            // It is rejected if the drop has stopped selling meanwhile.
            if backend.propose(request).await?.result.is_ok() {
                let after = read_state(backend, |view| drops::get(view, live.id))?.value;
                paused.extend(after.map(|after| (after.id.to_string(), after.version)));
            }
        }
        let mut loss = Loss { since_ms: since.0, found_at_ms: backend.now().0, charges, paused };
        self.change_note(|note| {
            if let Some(earlier) = note.loss.take().filter(|earlier| earlier.since_ms == since.0) {
                loss.charges = loss.charges.max(earlier.charges);
                loss.paused.extend(earlier.paused);
            }
            note.loss = Some(loss);
        })
        .await;
        Ok(())
    }

    async fn change_note(&self, change: impl FnOnce(&mut Note)) {
        let note = {
            let mut note = self.lost_sales.note();
            change(&mut note);
            note.clone()
        };
        note_file::write(self.config.node.data_dir.join(FILE), &note).await;
    }
}

fn live_drops(backend: &dyn Backend) -> anyhow::Result<Vec<Drop>> {
    let (filter, mut all) = (Filter { stage: Some(Stage::Live), ..Filter::default() }, Vec::<Drop>::new());
    loop {
        let before = all.last().map(|drop| drop.id);
        let page = read_state(backend, |view| drops::list(view, filter, before, DROPS_PER_READ))?.value;
        if page.is_empty() {
            all.retain(|drop| drop.phase == Phase::Live);
            return Ok(all);
        }
        all.extend(page);
    }
}

async fn count_unknown_charges(
    backend: &dyn Backend,
    stripe: &Arc<dyn Gateway>,
    account: Option<&str>,
    since: Timestamp,
) -> anyhow::Result<usize> {
    let Some(gateway) = account.map_or(Some(stripe.clone()), |id| stripe.for_account(id)) else { return Ok(0) };
    let mut after = None;
    loop {
        let page = match gateway.charges(since, after.as_deref(), CHARGES_READ).await {
            Err(GatewayError::AccountRefused) => return Ok(0),
            page => page?,
        };
        backend.linearizable().await?;
        let compare = |view: &dyn View| {
            let compare = |charge: &ListedCharge| audit::compare(view, account, charge);
            page.charges.iter().map(compare).collect::<Result<Vec<_>, _>>()
        };
        let findings = read_state(backend, compare)?.value;
        let is_unknown =
            |finding: &&ChargeFinding| matches!(finding, ChargeFinding::NoOrder | ChargeFinding::NotRecorded);
        let unknown = findings.iter().filter(is_unknown).count();
        if unknown > 0 || page.next.is_none() {
            return Ok(unknown);
        }
        after = page.next;
    }
}

/// A loss is reported until the drops that it has paused were dealt with, or for a day if there were none.
pub(super) fn check(doctor: &Doctor) -> Option<Finding> {
    let backend = &*doctor.parts.backend;
    let Note { unchecked_since_ms, loss } = doctor.lost_sales.note().clone();
    let is_untouched = |(id, version): &(&String, &u64)| {
        let stored = id.parse::<DropId>().ok().and_then(|id| read_state(backend, |view| drops::get(view, id)).ok());
        stored
            .and_then(|stored| stored.value)
            .is_some_and(|drop| drop.phase == Phase::Paused && drop.version == **version)
    };
    let over = loss.as_ref().map(|_| Check::LostSales.ok("No drop waits for a decision about lost sales."));
    let reported = loss.and_then(|loss| {
        let paused = loss.paused.iter().filter(is_untouched).count();
        let is_recent = loss.paused.is_empty() && backend.now().since_ms(Timestamp(loss.found_at_ms)) < DAY_MS;
        let since = format::time(Timestamp(loss.since_ms));
        (paused > 0 || is_recent).then(|| {
            Check::LostSales.error(
                format!(
                    "Stripe has charges for orders that this node does not know: at least {} since {since}, when its \
                     data ended. It has started from an old copy, or another shop uses the same Stripe account. Drops \
                     paused for this: {paused}.",
                    loss.charges
                ),
                format!(
                    "If there is a newer copy or backup, restore it; backups from now on lack those orders too. \
                     Otherwise run `livedropctl payments audit --since {since}`, refund or ship what it lists, and \
                     correct the stock before the drops are resumed."
                ),
            )
        })
    });
    reported
        .or_else(|| {
            unchecked_since_ms.filter(|_| backend.health().nodes.len() == 1).map(|_| {
                let message = "Stripe has not said yet whether it has charges that are newer than this node's data.";
                Check::LostSales.unknown(message, "Fix the gateway first.")
            })
        })
        .or(over)
}
