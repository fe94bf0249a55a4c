//! A mail relay that fails on demand. Every connection passes a proxy that reads the commands, in front of a small
//! server that keeps the messages, or of a real relay.
//!
//! ```text
//!  Connect ─► Sender ─► Recipient ─► Data ─► Text ─► the relay takes the message ─► Answer
//! ```

mod message;
mod opensmtpd;
mod session;
mod tls;
mod told;

use std::collections::{HashMap, VecDeque};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use anyhow::Result;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpListener;
use tokio::task::{JoinHandle, JoinSet};

pub use crate::gateway::fault_plan::Barrier;
pub use message::StoredMessage;
pub use opensmtpd::OpenSmtpd;
pub use tls::TlsFront;
pub use told::{Expected, Told};

/// What is behind the proxy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Upstream {
    /// A server that takes every message, and does nothing with it.
    Store,
    At(SocketAddr),
}

/// A moment in the transfer of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Step {
    /// The client has connected and waits for the greeting.
    Connect,
    /// `MAIL FROM`.
    Sender,
    /// `RCPT TO`.
    Recipient,
    Data,
    /// The client has sent the whole message, and the relay has not got it.
    Text,
    /// The relay has answered the message, and the client has not heard it.
    Answer,
}

impl Step {
    /// In their order.
    pub const ALL: [Step; 6] = [Step::Connect, Step::Sender, Step::Recipient, Step::Data, Step::Text, Step::Answer];
}

/// A fault of one step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fault {
    /// The client gets this line, such as `451 4.3.0 Later`, in place of the relay's answer.
    Reply(&'static str),
    /// It goes on after this delay.
    Slow(Duration),
    /// The connection is closed without an answer.
    HangUp,
    /// It waits at the barrier, and then goes on.
    Barrier(Barrier),
}

/// A relay that refuses a domain which does not exist without an enhanced status code, so that its reply looks like that
/// to a blocked account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dialect {
    Exim,
    Ionos,
    AmazonSes,
}

impl Dialect {
    pub const ALL: [Dialect; 3] = [Dialect::Exim, Dialect::Ionos, Dialect::AmazonSes];

    /// When it refuses such a domain, and how.
    fn refusal(self) -> (Step, &'static str) {
        match self {
            Dialect::Exim => (Step::Recipient, "550 Unrouteable address"),
            Dialect::Ionos => (
                Step::Recipient,
                "550-Requested action not taken: mailbox unavailable\r\n550 invalid DNS MX or A/AAAA resource record",
            ),
            Dialect::AmazonSes => (Step::Text, "554 Transaction failed: Invalid domain name"),
        }
    }
}

/// The planned faults: those for one time first, then the permanent ones.
#[derive(Default)]
pub struct FaultPlan {
    once: VecDeque<(Step, Fault)>,
    always: HashMap<Step, Fault>,
}

impl FaultPlan {
    /// Adds a fault for the next connection that comes to this step.
    pub fn next(&mut self, step: Step, fault: Fault) {
        self.once.push_back((step, fault));
    }

    /// Applies this fault to the step each time.
    pub fn always(&mut self, step: Step, fault: Fault) {
        self.always.insert(step, fault);
    }

    /// Removes all planned faults.
    pub fn clear(&mut self) {
        *self = FaultPlan::default();
    }

    fn take(&mut self, step: Step) -> Option<Fault> {
        match self.once.iter().position(|(planned, _)| *planned == step) {
            Some(place) => self.once.remove(place).map(|(_, fault)| fault),
            None => self.always.get(&step).cloned(),
        }
    }
}

/// The relay. Its connections end with it.
pub struct Relay {
    address: SocketAddr,
    inner: Arc<Inner>,
    server: JoinHandle<()>,
}

/// The state shared by all connections.
struct Inner {
    upstream: Upstream,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    plan: FaultPlan,
    /// The number of messages after which it refuses all others.
    quota: Option<usize>,
    /// The number of open connections beyond which it refuses one.
    connections_max: Option<usize>,
    admitted_connections: usize,
    /// How it refuses addresses that end with `.invalid`. Without one it takes them.
    dialect: Option<Dialect>,
    messages: Vec<StoredMessage>,
    /// Present once only the recipients of messages are kept.
    recipients: Option<Vec<String>>,
    /// So far, and those of them that have ended.
    connections: usize,
    ended_connections: usize,
}

impl Relay {
    /// Starts on a free port on loopback. Needs a runtime.
    pub fn start(upstream: Upstream) -> Result<Self> {
        let listener = std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        listener.set_nonblocking(true)?;
        let listener = TcpListener::from_std(listener)?;
        let address = listener.local_addr()?;
        let inner = Arc::new(Inner { upstream, state: Mutex::default() });
        let server = tokio::spawn(serve(listener, inner.clone()));
        Ok(Relay { address, inner, server })
    }

    /// The URL for `mail.server`.
    pub fn url(&self) -> String {
        format!("smtp://{}", self.address)
    }

    /// Changes the planned faults.
    pub fn plan(&self, change: impl FnOnce(&mut FaultPlan)) {
        change(&mut self.inner.state().plan);
    }

    /// The number of faults for one time that have not happened yet.
    pub fn planned_faults(&self) -> usize {
        self.inner.state().plan.once.len()
    }

    /// Takes only so many messages in all, and then replies as Gmail does at its daily limit.
    pub fn set_quota(&self, messages: usize) {
        self.inner.state().quota = Some(messages);
    }

    /// Refuses a connection while so many are open.
    pub fn limit_connections(&self, open: usize) {
        self.inner.state().connections_max = Some(open);
    }

    /// Refuses addresses that end with `.invalid` as this relay does.
    pub fn refuse_unknown_domains(&self, dialect: Dialect) {
        self.inner.state().dialect = Some(dialect);
    }

    /// The messages that the relay took, oldest first.
    pub fn messages(&self) -> Vec<StoredMessage> {
        self.inner.state().messages.clone()
    }

    /// The same without the first `count`, for those who read them as they come.
    pub fn messages_after(&self, count: usize) -> Vec<StoredMessage> {
        self.inner.state().messages.get(count..).unwrap_or_default().to_vec()
    }

    /// Keeps only the recipients of further messages, since a million texts would not fit into memory.
    pub fn keep_only_recipients(&self) {
        self.inner.state().recipients = Some(Vec::new());
    }

    /// The number of different recipients since then.
    pub fn distinct_recipients(&self) -> usize {
        self.inner.state().recipients.iter().flatten().collect::<std::collections::HashSet<_>>().len()
    }

    /// The number of messages that the relay took.
    pub fn message_count(&self) -> usize {
        let state = self.inner.state();
        state.messages.len() + state.recipients.as_ref().map_or(0, Vec::len)
    }

    /// Number of connections so far.
    pub fn connections(&self) -> usize {
        self.inner.state().connections
    }

    /// Number of open connections.
    pub fn open_connections(&self) -> usize {
        let state = self.inner.state();
        state.connections - state.ended_connections
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.server.abort();
    }
}

impl Inner {
    fn admit(&self) -> bool {
        let mut state = self.state();
        let has_room = state.connections_max.is_none_or(|max| state.admitted_connections < max);
        state.admitted_connections += usize::from(has_room);
        has_room
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no panic while it is locked")
    }
}

async fn serve(listener: TcpListener, inner: Arc<Inner>) {
    // Dropped with the task, which closes all connections.
    let mut connections = JoinSet::new();
    loop {
        tokio::select! {
            accepted = listener.accept() => if let Ok((mut client, _)) = accepted {
                let inner = inner.clone();
                inner.state().connections += 1;
                connections.spawn(async move {
                    // Errors of a connection are left to the client.
                    if inner.admit() {
                        let _ = session::serve(client, &inner).await;
                        inner.state().admitted_connections -= 1;
                    } else {
                        let _ = client.write_all(b"421 4.7.0 Too many connections\r\n").await;
                    }
                    inner.state().ended_connections += 1;
                });
            },
            Some(_) = connections.join_next() => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
    use tokio::net::TcpStream;

    use super::*;

    const MESSAGE: &str = "Message-ID: <msg_1@shop.example>\r\n\r\n..hidden\r\n.";

    /// Sends lines to a relay, and returns the last line of the answer to each; an empty one when it hung up.
    async fn talk(relay: &Relay, lines: &[&str]) -> Vec<String> {
        let mut stream = BufReader::new(TcpStream::connect(relay.address).await.unwrap());
        let mut answers = Vec::new();
        for line in [""].iter().chain(lines) {
            if !line.is_empty() {
                stream.write_all(format!("{line}\r\n").as_bytes()).await.unwrap();
            }
            let mut answer = String::new();
            while answer.lines().next_back().is_none_or(|line| line.as_bytes().get(3) == Some(&b'-')) {
                if stream.read_line(&mut answer).await.unwrap_or_default() == 0 {
                    break;
                }
            }
            answers.push(answer.lines().next_back().unwrap_or_default().to_owned());
        }
        answers
    }

    const SEND: [&str; 5] = ["EHLO node", "MAIL FROM:<a@shop.example>", "RCPT TO:<ada@example.com>", "DATA", MESSAGE];

    fn codes(answers: &[String]) -> Vec<&str> {
        answers.iter().map(|answer| answer.get(..3).unwrap_or_default()).collect()
    }

    #[tokio::test]
    async fn a_message_passes_two_proxies_and_is_kept_once() {
        let store = Relay::start(Upstream::Store).unwrap();
        let relay = Relay::start(Upstream::At(store.address)).unwrap();
        assert_eq!(codes(&talk(&relay, &SEND).await), ["220", "250", "250", "250", "354", "250"]);
        assert_eq!(relay.messages(), store.messages());
        let messages = store.messages();
        let [message] = &messages[..] else { panic!("{messages:?}") };
        assert_eq!((message.id.as_str(), message.to.as_str()), ("msg_1@shop.example", "ada@example.com"));
    }

    #[tokio::test]
    async fn faults_apply_at_their_step_and_a_lost_answer_loses_no_message() {
        let relay = Relay::start(Upstream::Store).unwrap();
        relay.plan(|plan| {
            plan.always(Step::Recipient, Fault::Reply("550 5.1.1 Unknown"));
            plan.next(Step::Recipient, Fault::Slow(Duration::ZERO));
            plan.next(Step::Answer, Fault::HangUp);
        });
        assert_eq!(codes(&talk(&relay, &SEND).await), ["220", "250", "250", "250", "354", ""]);
        assert_eq!(relay.message_count(), 1);
        let refused = ["MAIL FROM:<a@b>", "RCPT TO:<c@d>", "MAIL FROM:<a@b>", "RSET", "MAIL FROM:<a@b>"];
        assert_eq!(codes(&talk(&relay, &refused).await), ["220", "250", "550", "503", "250", "250"]);
        relay.plan(|plan| {
            plan.clear();
            plan.next(Step::Text, Fault::Reply("451 4.3.0 Later"));
        });
        assert_eq!(codes(&talk(&relay, &SEND).await).last(), Some(&"451"));
        assert_eq!(relay.message_count(), 1);
    }
}
