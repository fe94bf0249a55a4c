//! Mails: codes, receipts, offers, and news for followers.
//!
//! ```text
//!  event log ─► enqueue (leader) ─► log: a row for each mail, or one broadcast for all followers
//!                                               │
//!  relay is ready ─► log: `Sending` ─► text from the current state ─► relay ─► log: result
//! ```
//!
//! A try is in the log before the relay hears of its recipient, and its result afterwards. A mail whose result is lost is
//! sent again with the same `Message-ID`.

mod allowance;
mod bodies;
pub mod bounce_events;
mod broadcasts;
mod byline;
mod connection_limit;
mod connections;
mod content;
mod delays;
pub mod due;
mod enqueue;
mod failure_log;
mod first_follower;
mod message_mails;
mod meter;
mod metrics;
mod news_mails;
mod notices;
mod operator_alerts;
mod outbox;
mod pace;
mod ranges;
mod receipt_address;
mod relay;
mod replies;
mod reruns;
mod retries;
mod theme;
pub mod undelivered;
mod unproven;
mod unsent_offers;
mod worker;
mod writing;

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use anyhow::Context;
use lettre::address::Envelope;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::{Address, Message};
use livedrop_domain::Timestamp;
use livedrop_proto::palette::Colour;
use livedrop_proto::rest::look::Style;
use livedrop_proto::rest::messaging::{MailTested, OutboxMail};
use livedrop_translations::Language;

pub use self::worker::MailWorker;

use self::bodies::{Bodies, SharedBodies};
use self::connection_limit::ConnectionLimit;
use self::content::MailContent;
use self::meter::Meter;
use self::outbox::Outbox;
use self::relay::{Delivery, ReadyConnection, Relay, RelayError};
use livedrop_consensus::clock;
use livedrop_consensus::relay_rate::RelayRate;
use livedrop_serializers::format;
use livedrop_workers::quota::Quota;
use livedrop_workers::reach::RelayLimits;

/// The time limit for a test mail.
const TEST_TIMEOUT: Duration = Duration::from_secs(20);

/// What stands for the relay's response if the address cannot even be given to it.
const INVALID_ADDRESS: &str = "no relay takes such an address";

/// The shortest password of the relay's webhook, in characters. Wrong ones are not throttled.
const BOUNCE_SECRET_MIN: usize = 20;

/// How mails leave the cluster: by a relay, or, in a demo, into a folder.
pub struct Mailer {
    transport: Transport,
    shop: ShopIdentity,
    bodies: SharedBodies,
    per_second: u32,
    quota: Quota,
    meter: Meter,
    connection_limit: ConnectionLimit,
    /// If news has a relay of its own.
    news_connection_limit: Option<ConnectionLimit>,
    /// Whether news differ from other mail in their sender, relay, login or headers.
    has_own_news: bool,
    /// The hash of the password of the relay's webhook. Hashes are compared in constant time.
    bounce_secret: Option<blake3::Hash>,
}

/// How the shop presents itself in mails.
pub struct ShopIdentity {
    /// Without a final slash.
    pub public_url: String,
    pub name: String,
    /// A mail address, or an address that begins with `https://`. Empty for none.
    pub contact: String,
    /// Path and title.
    pub pages: Vec<(String, String)>,
    /// For each language, title and plain text of the terms and the withdrawal policy. Receipts contain them.
    pub terms: Vec<(Language, Vec<(String, String)>)>,
    pub has_logo: bool,
    pub accent: Option<Colour>,
    /// The path of each style's font.
    pub font_path: Option<fn(Style) -> &'static str>,
}

impl ShopIdentity {
    /// A shop without a look of its own.
    pub fn new(public_url: impl Into<String>) -> Self {
        ShopIdentity {
            public_url: public_url.into(),
            name: "Live Drops".to_owned(),
            contact: String::new(),
            pages: Vec::new(),
            terms: Vec::new(),
            has_logo: false,
            accent: None,
            font_path: None,
        }
    }

    /// Title and text of the legal pages that a mail contains.
    fn terms_for(&self, content: &MailContent) -> &[(String, String)] {
        let terms = self.terms.iter().find(|(language, _)| content.has_terms && *language == content.language);
        terms.map_or(&[], |(_, pages)| pages)
    }

    /// What the contact links to.
    fn contact_url(&self) -> String {
        let is_page = self.contact.starts_with("https://");
        if is_page { self.contact.clone() } else { format!("mailto:{}", self.contact) }
    }
}

enum Transport {
    Relay { orders: Box<Relay>, news: Box<Relay> },
    Outbox(Arc<Outbox>),
}

/// Who sends a mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Sender {
    /// The sender of codes, receipts and offers.
    Orders,
    /// The sender of openings, reminders and invitations.
    News,
}

/// An open connection for the next mail of a sender.
enum Connection {
    Relay(ReadyConnection),
    Outbox(Arc<Outbox>),
}

/// A mail that is ready to be sent.
struct OutgoingMail {
    /// The same for all tries, so that mail programs recognize a second one.
    id: String,
    to: String,
    content: MailContent,
    written_at: Timestamp,
}

fn read_bounce_secret(file: &str) -> anyhow::Result<Option<blake3::Hash>> {
    if file.is_empty() {
        return Ok(None);
    }
    let secret = relay::read_password(file)?;
    anyhow::ensure!(
        secret.chars().count() >= BOUNCE_SECRET_MIN,
        "{file} has fewer than {BOUNCE_SECRET_MIN} characters"
    );
    Ok(Some(blake3::hash(secret.as_bytes())))
}

impl Mailer {
    /// `None` with neither a relay nor an outbox.
    ///
    /// Errors: a password file that cannot be read, an address that is none.
    pub fn open(
        config: &livedrop_config::Mail,
        shop: ShopIdentity,
        outbox: Option<PathBuf>,
    ) -> anyhow::Result<Option<Arc<Mailer>>> {
        let transport = match (config.server.as_str(), outbox) {
            ("", None) => return Ok(None),
            ("", Some(folder)) => Transport::Outbox(Arc::new(Outbox::new(folder))),
            _ => Transport::Relay {
                orders: Box::new(Relay::new(config, Sender::Orders)?),
                news: Box::new(Relay::new(config, Sender::News)?),
            },
        };
        let quota = Quota { per_day: config.per_day, reserve_percent: config.reserve_percent };
        let news_options = [&config.news_from, &config.news_server, &config.news_user, &config.news_headers];
        let has_own_news = news_options.iter().any(|option| !option.is_empty());
        let has_news_relay = !config.news_server.is_empty() && config.news_server != config.server;
        let bounce_secret = read_bounce_secret(&config.bounce_secret_file).context("mail.bounce_secret_file")?;
        Ok(Some(Arc::new(Mailer {
            transport,
            shop,
            bodies: SharedBodies::default(),
            per_second: config.per_second,
            quota,
            meter: Meter::new(&format!("{} {} {}", config.server, config.news_server, config.per_second)),
            connection_limit: ConnectionLimit::new(),
            news_connection_limit: has_news_relay.then(ConnectionLimit::new),
            has_own_news,
            bounce_secret,
        })))
    }

    /// Whether this is the password of the relay's webhook. `None` if the shop has none.
    pub fn is_bounce_secret(&self, password: &[u8]) -> Option<bool> {
        self.bounce_secret.map(|secret| secret == blake3::hash(password))
    }

    /// Errors: as `open`.
    pub fn check(config: &livedrop_config::Mail) -> anyhow::Result<()> {
        Mailer::open(config, ShopIdentity::new(""), None).map(drop)
    }

    /// Sends a test mail, and a second one as news if those have settings of their own. Returns what the relay said.
    pub async fn send_test(&self, to: &str) -> MailTested {
        if !self.has_own_news {
            return self.send_test_as(Sender::Orders, to).await;
        }
        let (orders, news) = tokio::join!(self.send_test_as(Sender::Orders, to), self.send_test_as(Sender::News, to));
        let answer = format!("{}; as news: {}", orders.answer, news.answer);
        MailTested { accepted: orders.accepted && news.accepted, answer }
    }

    async fn send_test_as(&self, sender: Sender, to: &str) -> MailTested {
        let now = clock::now();
        let mail = OutgoingMail {
            id: format!("test_{}{}", now.0, if sender == Sender::News { "_news" } else { "" }),
            to: to.to_owned(),
            content: MailContent::test(),
            written_at: now,
        };
        let sending = async {
            match self.connect(sender).await {
                Ok(connection) => self.send(connection, &mail).await.0,
                Err(error) => Delivery::Later(error.to_string()),
            }
        };
        match tokio::time::timeout(TEST_TIMEOUT, sending).await {
            Ok(Delivery::Accepted(answer)) => MailTested { accepted: true, answer },
            Ok(other) => MailTested { accepted: false, answer: other.answer().to_owned() },
            Err(_) => MailTested { accepted: false, answer: "the relay did not respond within 20 seconds".to_owned() },
        }
    }

    /// Connects, signs in and names each sender, without sending mail. Returns the failures, each with the kind of
    /// mail that it concerns.
    pub async fn probe(&self, limit: Duration) -> Vec<(&'static str, String)> {
        let (orders, news) = tokio::join!(self.probe_as(Sender::Orders, limit), self.probe_as(Sender::News, limit));
        [("email", orders), ("news", news)]
            .into_iter()
            .filter_map(|(kind, result)| Some((kind, result.err()?)))
            .collect()
    }

    async fn probe_as(&self, sender: Sender, limit: Duration) -> Result<(), String> {
        if sender == Sender::News && !self.has_own_news {
            return Ok(());
        }
        let connection = tokio::time::timeout(limit, self.connect(sender)).await;
        let connection = connection.map_err(|_| format!("no response within {} seconds", limit.as_secs()))?;
        connection.map_err(|error| error.to_string())?.quit().await;
        Ok(())
    }

    /// Lets all nodes use the rate that a leader has measured.
    pub fn share_rate(&self, rate: Arc<RelayRate>) {
        self.meter.share(rate);
    }

    pub fn limits(&self) -> RelayLimits {
        let measured_per_minute = if self.has_outbox() { None } else { self.meter.per_minute() };
        RelayLimits { per_second: self.per_second.into(), measured_per_minute, quota: self.quota }
    }

    fn connection_limit(&self, sender: Sender) -> &ConnectionLimit {
        if sender == Sender::News
            && let Some(limit) = &self.news_connection_limit
        {
            return limit;
        }
        &self.connection_limit
    }

    pub fn has_outbox(&self) -> bool {
        matches!(self.transport, Transport::Outbox(_))
    }

    /// The newest hundred mails of a demo, newest first.
    pub async fn outbox(&self) -> io::Result<Vec<OutboxMail>> {
        match &self.transport {
            Transport::Outbox(outbox) => outbox.list().await,
            Transport::Relay { .. } => Ok(Vec::new()),
        }
    }

    /// The HTML part of a mail of a demo; `None` if there is no such mail, or no outbox.
    pub async fn outbox_html(&self, id: &str) -> io::Result<Option<String>> {
        match &self.transport {
            Transport::Outbox(outbox) => outbox.html(id).await,
            Transport::Relay { .. } => Ok(None),
        }
    }

    async fn connect(&self, sender: Sender) -> Result<Connection, RelayError> {
        let relay = match (&self.transport, sender) {
            (Transport::Relay { orders, .. }, Sender::Orders) => orders,
            (Transport::Relay { news, .. }, Sender::News) => news,
            (Transport::Outbox(outbox), _) => return Ok(Connection::Outbox(outbox.clone())),
        };
        relay.connect().await.map(Connection::Relay)
    }

    /// Sends a mail. Returns the connection if it is ready for another one.
    async fn send(&self, connection: Connection, mail: &OutgoingMail) -> (Delivery, Option<Connection>) {
        match connection {
            Connection::Relay(connection) => {
                let written =
                    relay::recipient(&mail.to).and_then(|to| Some((self.message(&connection, mail, &to)?, to)));
                // Accounts from before addresses were checked may have one that is none.
                let Some((message, to)) = written else {
                    let answer = INVALID_ADDRESS.to_owned();
                    return (Delivery::Refused { answer, address: true }, Some(Connection::Relay(connection)));
                };
                let (delivery, connection) = connection.send(&to, &message).await;
                (delivery, connection.map(Connection::Relay))
            }
            Connection::Outbox(outbox) => {
                let Bodies { text, html } = self.bodies.render(&mail.content, &self.shop);
                let delivery = match outbox.add(Mailer::stored(mail, text), html).await {
                    Ok(()) => Delivery::Accepted("in the outbox".to_owned()),
                    Err(error) => Delivery::Later(relay::anonymous(&format!("the outbox cannot be written: {error}"))),
                };
                (delivery, Some(Connection::Outbox(outbox)))
            }
        }
    }

    /// The message for a relay (RFC 5322), in seven bits. `None` if the address cannot be written.
    fn message(&self, connection: &ReadyConnection, mail: &OutgoingMail, to: &Address) -> Option<Vec<u8>> {
        let header = |name: &'static str, value: String| HeaderValue::new(HeaderName::new_from_ascii_str(name), value);
        let from = match mail.content.lead(&self.shop) {
            Some(_) => byline::sender(&connection.sender, &mail.content.signature(&self.shop)),
            None => connection.sender.clone(),
        };
        let mut message = Message::builder()
            .from(from)
            .to(Mailbox::new(None, to.clone()))
            .envelope(Envelope::new(Some(connection.sender.email.clone()), vec![to.clone()]).ok()?)
            .date(SystemTime::UNIX_EPOCH + Duration::from_millis(mail.written_at.0))
            .message_id(Some(format!("<{}@{}>", mail.id, connection.domain)))
            .subject(mail.content.subject.as_str())
            .raw_header(header("Auto-Submitted", "auto-generated".to_owned()));
        for (name, value) in &connection.headers {
            message =
                message.raw_header(HeaderValue::new(HeaderName::new_from_ascii(name.clone()).ok()?, value.clone()));
        }
        // A Reply-To header with other characters would need SMTPUTF8, which the relay may lack.
        let reply_to = mail.content.reply_to.as_deref().and_then(relay::recipient);
        if let Some(address) = reply_to.filter(|address| address.user().is_ascii()) {
            message = message.reply_to(Mailbox::new(None, address));
        }
        if let Some(path) = &mail.content.leave {
            // Mail programs show a button for it, and press it without a visit (RFC 8058).
            message = message
                .raw_header(header("List-Unsubscribe", format!("<{}{path}>", self.shop.public_url)))
                .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click".to_owned()));
            if let Some(list) = byline::list_id(&mail.content, &self.shop, &connection.domain) {
                message = message.raw_header(header("List-Id", list));
            }
        }
        let Bodies { text, html } = self.bodies.render(&mail.content, &self.shop);
        Some(message.multipart(MultiPart::alternative_plain_html(text, html)).ok()?.formatted())
    }

    fn stored(mail: &OutgoingMail, text: String) -> OutboxMail {
        OutboxMail {
            id: mail.id.clone(),
            to: mail.to.clone(),
            subject: mail.content.subject.clone(),
            text,
            link: mail.content.button.as_ref().map(|(_, path)| path.clone()),
            sent_at: format::time(mail.written_at),
        }
    }
}

impl Connection {
    async fn quit(self) {
        if let Connection::Relay(connection) = self {
            connection.quit().await;
        }
    }
}

#[cfg(test)]
impl Mailer {
    /// For tests that send no mail.
    fn unused() -> Arc<Mailer> {
        let transport = Transport::Outbox(Arc::new(Outbox::new(PathBuf::new())));
        let shop = ShopIdentity::new("https://shop.example");
        Arc::new(Mailer {
            transport,
            shop,
            bodies: SharedBodies::default(),
            per_second: 1,
            quota: Quota::default(),
            meter: Meter::new(""),
            connection_limit: ConnectionLimit::new(),
            news_connection_limit: None,
            has_own_news: false,
            bounce_secret: None,
        })
    }
}

#[cfg(test)]
mod tests;
