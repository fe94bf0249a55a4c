//! A log: entries with their requests, index and time.

use livedrop_domain::catalogue::products;
use livedrop_domain::machine::batch::BatchBuilder;
use livedrop_domain::notifying::{cdn, webhooks};
use livedrop_domain::operating::{https, members};
use livedrop_domain::people::{accounts, reports};
use livedrop_domain::selling::{draws, drops, waitlist, withdrawals};
use livedrop_domain::storage::codec;
use livedrop_domain::{Command, Request, SessionId, Timestamp};

use crate::replay::commands::{CURRENT_PICKS, CURRENT_VERSION, LINK_IDS};
use crate::replay::history::{Proposal, TestRequest};
use crate::replay::replica::Replica;
use crate::replay::targets::{resolve_messaging_target, resolve_order_target, resolve_shipping_target, resolve_target};

/// The time of the first proposal.
const START: Timestamp = Timestamp(1_000_000_000);

/// A log entry with commands.
#[derive(Debug, Clone)]
pub struct LogEntry {
    pub index: u64,
    pub proposed_at: Timestamp,
    pub silent_since: Option<Timestamp>,
    pub requests: Vec<TestRequest>,
}

impl LogEntry {
    pub fn payload(&self) -> Vec<u8> {
        let mut batch = BatchBuilder::new();
        for TestRequest { idempotency, command } in &self.requests {
            let (idempotency, command) = (idempotency.clone(), command.clone());
            // Only some creators have this key.
            let api_key = matches!(command, Command::Shipping(_)).then_some(livedrop_domain::ApiKeyId::from_u128(1));
            batch.push(&codec::encode(&Request { idempotency, api_key, ..Request::new("replay", command) }));
        }
        if let Some(since) = self.silent_since {
            batch.set_silent_since(since);
        }
        batch.finish(self.proposed_at)
    }
}

/// Turns proposals into log entries, and applies them: what is proposed next depends on the state.
pub struct Leader {
    pub replica: Replica,
    index: u64,
    now: Timestamp,
}

impl Default for Leader {
    fn default() -> Self {
        Leader { replica: Replica::default(), index: 0, now: START }
    }
}

impl Leader {
    /// Assigns the log index and the time, resolves placeholders, and applies the entry.
    pub fn propose(&mut self, proposal: Proposal) -> LogEntry {
        let silent_since = proposal.ends_outage().then_some(self.now);
        let Proposal { later_ms, blank_entries, mut requests } = proposal;
        self.index += 1 + blank_entries;
        self.now = Timestamp(self.now.0.saturating_add_signed(later_ms));
        for request in &mut requests {
            resolve_placeholders(&self.replica, self.now, &mut request.command);
        }
        let entry = LogEntry { index: self.index, proposed_at: self.now, silent_since, requests };
        self.replica.apply(std::slice::from_ref(&entry));
        entry
    }
}

/// The log of a history, and the replica of its leader.
pub fn play(history: Vec<Proposal>) -> (Vec<LogEntry>, Replica) {
    let mut leader = Leader::default();
    let log = history.into_iter().map(|proposal| leader.propose(proposal)).collect();
    (log, leader.replica)
}

pub fn log_of(history: Vec<Proposal>) -> Vec<LogEntry> {
    play(history).0
}

fn resolve_placeholders(replica: &Replica, now: Timestamp, command: &mut Command) {
    match command {
        Command::Products(products::Command::Edit(edit)) if edit.expected_version == CURRENT_VERSION => {
            let product = products::get(&replica.view, edit.product_id).expect("in-memory reads do not fail");
            edit.expected_version = product.map_or(CURRENT_VERSION, |product| product.version);
        }
        Command::Reports(
            reports::Command::Submit(reports::Submit { content, .. })
            | reports::Command::Decide(reports::Decide { content, .. }),
        )
        | Command::Withdrawals(withdrawals::Command::Submit(withdrawals::Submit { content, .. })) => {
            content.day += now.day();
        }
        Command::Drops(drops::Command::Schedule(schedule)) => {
            schedule.starts_at = schedule.starts_at.map(|at| now.after_ms(at.0));
            schedule.ends_at = schedule.ends_at.map(|at| now.after_ms(at.0));
            if let Some(draw) = &mut schedule.draw {
                draw.closes_at = now.after_ms(draw.closes_at.0);
                draw.round_at = now.after_ms(draw.round_at.0);
            }
        }
        Command::Drops(drops::Command::Edit(edit)) => {
            edit.starts_at = edit.starts_at.map(|at| now.after_ms(at.0));
            edit.ends_at = edit.ends_at.map(|at| now.after_ms(at.0));
            if let Some(draw) = &mut edit.draw {
                draw.closes_at = now.after_ms(draw.closes_at.0);
                draw.round_at = now.after_ms(draw.round_at.0);
            }
            if edit.expected_version == Some(CURRENT_VERSION) {
                let drop = drops::get(&replica.view, edit.drop_id).expect("in-memory reads do not fail");
                edit.expected_version = drop.map(|drop| drop.version);
            }
        }
        Command::Accounts(accounts::Command::SignIn(accounts::SignIn { account_id, session_epoch: epoch, .. }))
        | Command::Accounts(accounts::Command::SignInByProof(accounts::SignInByProof {
            sign_in: accounts::SignIn { account_id, session_epoch: epoch, .. },
            ..
        }))
        | Command::Accounts(accounts::Command::ChangePassword(accounts::ChangePassword {
            account_id,
            password_check: Some(accounts::PasswordCheck { session_epoch: epoch }),
            ..
        })) if *epoch == Some(CURRENT_VERSION) => {
            let account = accounts::get(&replica.view, *account_id).expect("in-memory reads do not fail");
            *epoch = account.and_then(|account| account.session_epoch);
        }
        Command::Accounts(accounts::Command::SignInByLink(command)) => resolve_sign_in_link(replica, now, command),
        Command::Waitlist(waitlist::Command::Join(waitlist::Join {
            drop_id, account_id, picks: Some(picks), ..
        }))
        | Command::Draws(draws::Command::Enter(draws::Enter { drop_id, account_id, picks: Some(picks), .. }))
            if picks.version == Some(CURRENT_PICKS) =>
        {
            let list = waitlist::list_of(&replica.view, *drop_id, *account_id).expect("in-memory reads do not fail");
            picks.version = Some(list.map_or(0, |list| list.version));
        }
        Command::Orders(command) => resolve_order_target(replica, command),
        Command::Payments(command) => resolve_target(replica, command),
        Command::Shipping(command) => resolve_shipping_target(replica, command),
        Command::Messaging(command) => resolve_messaging_target(replica, command),
        Command::Webhooks(command) => resolve_webhook_placeholders(replica, command),
        Command::Https(https::Command::Record(record)) if record.revision == CURRENT_VERSION => {
            record.revision = https::state(&replica.view).expect("in-memory reads do not fail").revision;
        }
        Command::Cdn(cdn::Command::AdvanceCursor(advance)) if advance.from == CURRENT_VERSION => {
            advance.from = cdn::cursor(&replica.view).expect("in-memory reads do not fail").through;
            advance.through += advance.from;
        }
        _ => {}
    }
}

/// Uses a valid link and its account if there is one, since hardly any random pair matches.
fn resolve_sign_in_link(replica: &Replica, now: Timestamp, command: &mut accounts::SignInByLink) {
    for link_id in LINK_IDS.map(SessionId::from_u128) {
        let link = accounts::sign_in_link(&replica.view, link_id, command.secret_hash, now);
        if let Some(link) = link.expect("in-memory reads do not fail") {
            command.link_id = link_id;
            command.sign_in.account_id = link.account.id;
            return;
        }
    }
}

/// Makes events relative to the cursor, and resolves the newest deliveries.
fn resolve_webhook_placeholders(replica: &Replica, command: &mut webhooks::Command) {
    let newest_delivery = |endpoint_id, index: u64| {
        let newest = webhooks::deliveries(&replica.view, endpoint_id, None, 1 + index as usize);
        newest.expect("in-memory reads do not fail").pop()
    };
    match command {
        webhooks::Command::Enqueue(enqueue) if enqueue.from == CURRENT_VERSION => {
            let cursor = webhooks::cursor(&replica.view).expect("in-memory reads do not fail");
            enqueue.from = cursor;
            enqueue.through += cursor;
            enqueue.deliveries.iter_mut().for_each(|delivery| delivery.index += cursor);
        }
        webhooks::Command::RecordAttempt(attempt) => {
            if let Some((position, delivery)) = newest_delivery(attempt.endpoint_id, attempt.index) {
                (attempt.index, attempt.ordinal) = position;
                if u64::from(attempt.attempt) == CURRENT_VERSION {
                    attempt.attempt = delivery.attempt;
                }
            }
        }
        webhooks::Command::Resend(resend) => {
            if let Some((position, _)) = newest_delivery(resend.endpoint_id, resend.index) {
                (resend.index, resend.ordinal) = position;
            }
        }
        _ => {}
    }
}

/// Splits a log into entries of at most these sizes, cyclically, without mixing requests of different times.
pub fn rebatch(log: &[LogEntry], sizes: &[usize]) -> Vec<LogEntry> {
    let mut sizes = sizes.iter().copied().cycle();
    let mut rebatched: Vec<LogEntry> = Vec::new();
    let mut remaining = 0;
    for entry in log {
        for request in &entry.requests {
            match rebatched.last_mut() {
                Some(last)
                    if remaining > 0 && last.proposed_at == entry.proposed_at && !begins_entry(&request.command) =>
                {
                    last.requests.push(request.clone())
                }
                _ => {
                    remaining = sizes.next().expect("a cycle does not end");
                    let (index, proposed_at) = (rebatched.len() as u64 + 1, entry.proposed_at);
                    rebatched.push(LogEntry {
                        index,
                        proposed_at,
                        silent_since: entry.silent_since,
                        requests: vec![request.clone()],
                    });
                }
            }
            remaining -= 1;
        }
    }
    rebatched
}

/// Notifications and sales are derived at the end of an entry, so these commands would affect the ones before them.
/// Followers are told only if the creator is enabled by then. A sale gets the rows of the version that is active by then,
/// which the backfill would otherwise add later.
fn begins_entry(command: &Command) -> bool {
    use accounts::Command::{Close, Disable, Enable};
    matches!(
        command,
        Command::Accounts(Close(_) | Disable(_) | Enable(_)) | Command::Members(members::Command::ActivateVersion(_))
    )
}
