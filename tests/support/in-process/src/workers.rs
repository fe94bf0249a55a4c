//! What a node does in the background. Here most of it is done before each request, so that tests are repeatable.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use livedrop_api::auth::{HashPermit, WaitLimit};
use livedrop_consensus::raft::Leadership;
use livedrop_domain::books::payments::{self, Dispute, ReportDispute};
use livedrop_mail::MailWorker;
use livedrop_payments::Gateways;
use livedrop_payments::worker::{PaymentWorker, WorkerLimits};
use livedrop_search::testing::Indexed;
use livedrop_search::{IndexIdentity, Settings};
use serde_json::Value;
use tokio::sync::{Mutex, MutexGuard, watch};
use tokio_util::sync::CancellationToken;

use crate::Shop;
use crate::members::CLUSTER_ID;
use crate::node::SharedParts;

const MAIL_TIMEOUT: Duration = Duration::from_secs(60);
const MAIL_POLL_INTERVAL: Duration = Duration::from_millis(10);

pub struct Workers {
    payments: Arc<PaymentWorker>,
    holds_payments: AtomicBool,
    keeps_late_charges: AtomicBool,
    /// Built for the first search, since most tests need none.
    index: Mutex<Option<Indexed>>,
}

impl Workers {
    pub fn new(parts: &SharedParts) -> Self {
        let gateways = Gateways::open(&parts.config.payments, parts.backend.clone());
        let limits = WorkerLimits { concurrent_calls: 4, backoff_max: Duration::from_millis(1) };
        Workers {
            payments: PaymentWorker::new(parts.backend.clone(), gateways.expect("the sandbox needs nothing"), &limits),
            holds_payments: AtomicBool::new(false),
            keeps_late_charges: AtomicBool::new(false),
            index: Mutex::default(),
        }
    }
}

impl Shop {
    /// Does the background work that a request for this path may depend on.
    ///
    /// The request holds the result until it has its response. So searches take turns here: the API refuses those that
    /// wait long in its own queue, as they would on a busy machine.
    pub(crate) async fn catch_up(&self, path: &str) -> Option<MutexGuard<'_, Option<Indexed>>> {
        for event in self.backend().take_events() {
            self.0.nodes.iter().for_each(|node| node.state.auth.apply_event(&event));
        }
        if !self.0.workers.holds_payments.load(Ordering::Relaxed) {
            self.finish_payments().await;
        }
        if !path.starts_with("/v1/search") {
            return None;
        }
        let mut index = self.0.workers.index.lock().await;
        index.get_or_insert_with(|| self.build_index()).catch_up();
        Some(index)
    }

    fn build_index(&self) -> Indexed {
        let settings = Settings {
            root: self.0.parts.folder.path().join("search"),
            identity: IndexIdentity { cluster_id: CLUSTER_ID.into(), node_id: 1, incarnation: "00".into() },
            writer_bytes: 15_000_000,
            commit_every: Duration::from_millis(20),
        };
        Indexed::of(self.backend().clone(), self.0.parts.search.clone(), settings)
    }

    /// From now on payments stay open until [`finish_payments`](Shop::finish_payments).
    pub fn hold_payments(&self) {
        self.0.workers.holds_payments.store(true, Ordering::Relaxed);
    }

    /// Injects a fault: from now on nobody looks after the payments that buyers have left at their bank.
    pub fn keep_late_charges(&self) {
        self.0.workers.keeps_late_charges.store(true, Ordering::Relaxed);
    }

    /// Records that a charge is disputed, and how that has ended. The sandbox gateway has no disputes.
    pub fn dispute(&self, order_id: &str, is_lost: bool) {
        let order_id = order_id.parse().expect("it is the id of an order");
        let outcome = if is_lost { Dispute::Lost } else { Dispute::Won };
        for (from, to) in [(None, Dispute::Open), (Some(Dispute::Open), outcome)] {
            self.backend().execute(ReportDispute { order_id, from, to, amount: None, still_lost: None });
        }
    }

    /// The bodies that webhook endpoints get for the log entries after `index`. Nothing is sent.
    pub fn webhooks_after(&self, index: u64) -> Vec<Value> {
        use livedrop_domain::notifying::webhooks::Command;
        use livedrop_workers::webhooks::{Progress, collect_deliveries};

        let mut progress = Progress::after(index);
        let mut bodies = Vec::new();
        loop {
            let batch = collect_deliveries(&**self.backend(), progress, "").expect("in-memory reads do not fail");
            for command in batch.commands {
                let Command::Enqueue(enqueue) = command else { continue };
                bodies.extend(
                    enqueue.deliveries.iter().map(|it| serde_json::from_slice::<Value>(&it.body).expect("it is JSON")),
                );
            }
            if !batch.more {
                return bodies;
            }
            progress = batch.progress;
        }
    }

    /// Records that a lost dispute is won after all.
    pub fn reverse_dispute(&self, order_id: &str) {
        let order_id = order_id.parse().expect("it is the id of an order");
        let from = Some(Dispute::Lost);
        self.backend().execute(ReportDispute { order_id, from, to: Dispute::Won, amount: None, still_lost: Some(0) });
    }

    /// Takes all open payments and refunds through the sandbox gateway, as far as they do not wait for a buyer.
    pub async fn finish_payments(&self) {
        if !self.0.workers.keeps_late_charges.load(Ordering::Relaxed) {
            for payment in self.read(|view| payments::watched(view, None, 1_000)) {
                self.0.workers.payments.check_left(payment.order_id).await;
            }
        }

        // A payment can start refunds of the other orders in its parcel, which the second pass finds.
        let mut processed = Vec::new();
        for _ in 0..2 {
            for payment in self.read(|view| payments::open(view, None, 1_000)) {
                let work =
                    (payment.order_id, payment.refunds.iter().any(|refund| refund.is_for_free_shipping.is_some()));
                if !processed.contains(&work) {
                    processed.push(work);
                    self.0.workers.payments.process_until_waiting(payment.order_id).await;
                }
            }
        }
    }

    /// Runs the mail worker until no mail is pending or being sent, and returns the outbox, newest first.
    pub async fn send_mails(&self) -> Vec<Value> {
        let parts = &self.0.parts;
        let worker = MailWorker::new(parts.backend.clone(), parts.mailer.clone(), parts.address_keys.clone(), 1);
        let (_leadership, leads) =
            watch::channel(Leadership { term: 1, leader: Some(1), is_leader: true, has_quorum: true });
        let stop = CancellationToken::new();
        let running = tokio::spawn(worker.run(leads, stop.clone()));
        let is_open = |mail: &Value| mail["state"] == "pending" || mail["state"] == "sending";
        let sent = async {
            while items(self.get(self.operator_token(0), "/v1/admin/mail").await).iter().any(is_open) {
                tokio::time::sleep(MAIL_POLL_INTERVAL).await;
            }
        };
        tokio::time::timeout(MAIL_TIMEOUT, sent).await.expect("the mails are sent");
        stop.cancel();
        running.await.expect("the worker does not panic");
        items(self.get("", "/v1/outbox").await)
    }

    /// Runs the mail worker for as long as the result is held. Events from now on cause their mails.
    pub async fn run_mail_worker(&self) -> impl Sized + use<> {
        let parts = &self.0.parts;
        let worker = MailWorker::new(parts.backend.clone(), parts.mailer.clone(), parts.address_keys.clone(), 1);
        let (leadership, leads) =
            watch::channel(Leadership { term: 1, leader: Some(1), is_leader: true, has_quorum: true });
        let stop = CancellationToken::new();
        tokio::spawn(worker.run(leads, stop.clone()));
        let started = async {
            while self.read(livedrop_domain::notifying::messaging::cursor).is_none() {
                tokio::time::sleep(MAIL_POLL_INTERVAL).await;
            }
        };
        tokio::time::timeout(MAIL_TIMEOUT, started).await.expect("the worker starts");
        (stop.drop_guard(), leadership)
    }

    /// The HTML part of a mail in the outbox, with names in place of ids.
    pub fn mail_html(&self, id: &str) -> String {
        let file = self.0.parts.folder.path().join(format!("outbox/{id}.html"));
        self.with_names(&std::fs::read_to_string(file).expect("the outbox has the mail"))
    }

    /// Waits until the outbox has a mail with all these words.
    pub async fn expect_mail(&self, words: &[&str]) {
        let has_words = |mail: &Value| words.iter().all(|word| mail.to_string().contains(word));
        let sent = async {
            while !items(self.get("", "/v1/outbox").await).iter().any(has_words) {
                tokio::time::sleep(MAIL_POLL_INTERVAL).await;
            }
        };
        tokio::time::timeout(MAIL_TIMEOUT, sent).await.unwrap_or_else(|_| panic!("no mail has {words:?}"));
    }

    /// Makes sign-ins at the first node wait in line for as long as the result is held.
    pub async fn occupy_password_hashing(&self) -> HashPermit {
        let passwords = &self.0.nodes[0].state.auth.passwords;
        passwords.acquire(WaitLimit::default_for(Ipv4Addr::LOCALHOST.into())).await.expect("the queue is empty")
    }
}

fn items(mut list: Value) -> Vec<Value> {
    serde_json::from_value(list["items"].take()).expect("a list has items")
}
