//! The conversation with an SMTP relay (RFC 5321), one command at a time: only so a mail that was refused differs from
//! one that the relay may have taken.

use std::error::Error;
use std::fmt::Display;
use std::net::IpAddr;
use std::time::Duration;

use anyhow::Context;
use lettre::Address;
use lettre::message::{Mailbox, Mailboxes};
use lettre::transport::smtp;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::Response;
use livedrop_config::Mail as Config;
use livedrop_domain::notifying::messaging::ANSWER_MAX;
use livedrop_proto::input::normalize_email;
use tokio::time::error::Elapsed;
use tokio::time::{Instant, timeout_at};

use super::{Sender, replies};

/// The time limit for a connection that the relay has accepted, and for its sender.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);
/// The time limit of a try.
const TRY_TIMEOUT: Duration = Duration::from_secs(90);
const NO_ANSWER: &str = "the relay did not respond in time";

/// The relay and how to talk to it.
pub struct Relay {
    host: String,
    port: u16,
    security: Security,
    credentials: Option<Credentials>,
    hello: ClientId,
    from: Mailbox,
    /// Part of the ids of messages, the same for all senders.
    domain: String,
    /// Names and values that every message gets.
    headers: Vec<(String, String)>,
}

enum Security {
    /// For a relay on this machine, which rarely has a certificate for its name.
    None,
    StartTls(TlsParameters),
    Tls(TlsParameters),
}

/// A connection on which the relay has accepted us and our sender. Only now a try begins.
pub struct ReadyConnection {
    connection: Box<AsyncSmtpConnection>,
    pub sender: Mailbox,
    /// Part of the ids of messages, the same for all senders.
    pub domain: String,
    pub headers: Vec<(String, String)>,
    /// An answer is missing. A later one would belong to another command.
    is_broken: bool,
}

/// What the relay said, or why it said nothing.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct RelayError(pub String);

/// The result of a try, with the relay's answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Delivery {
    Accepted(String),
    /// For good.
    Refused {
        answer: String,
        /// Whether the recipient does not exist.
        address: bool,
    },
    Later(String),
    /// Refused for a reason that is not about this mail, such as the shop's account. It is sent later.
    Blocked(String),
    /// The connection broke after the text.
    Unknown(String),
}

impl Delivery {
    /// The relay's response, or why there was none.
    pub fn answer(&self) -> &str {
        match self {
            Delivery::Accepted(answer)
            | Delivery::Refused { answer, .. }
            | Delivery::Later(answer)
            | Delivery::Blocked(answer)
            | Delivery::Unknown(answer) => answer,
        }
    }
}

/// Why a command had no success.
enum Failure {
    Refused(String),
    /// No answer.
    Broken(String),
}

impl Relay {
    /// Errors: an address that is none, a password file that cannot be read, no certificate authorities for TLS.
    pub fn new(config: &Config, sender: Sender) -> anyhow::Result<Self> {
        let is_news = sender == Sender::News;
        let has_own_server = is_news && !config.news_server.is_empty();
        let server = if has_own_server { &config.news_server } else { &config.server };
        let (scheme, place) = server.split_once("://").context("mail.server has no scheme")?;
        let default_port = if scheme == "smtps" { smtp::SUBMISSIONS_PORT } else { smtp::SUBMISSION_PORT };
        let (host, port) = match place.rsplit_once(':') {
            Some((host, port)) if !port.ends_with(']') => (host, port.parse().context("the port of mail.server")?),
            _ => (place, default_port),
        };
        let host = host.trim_matches(['[', ']']).to_owned();
        let is_local = host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback());
        let tls = || TlsParameters::new(host.clone()).context("preparing TLS for the mail relay");
        let security = match scheme {
            "smtps" => Security::Tls(tls()?),
            _ if is_local => Security::None,
            _ => Security::StartTls(tls()?),
        };
        // Another relay must not learn the password of the first.
        let has_own_login = has_own_server || is_news && !config.news_user.is_empty();
        let credentials = match (has_own_login, config.password_file.as_str(), config.news_password_file.as_str()) {
            (false, "", _) | (true, _, "") => None,
            (false, file, _) => Some(Credentials::new(config.user.clone(), read_password(file)?)),
            (true, _, file) => {
                let password = read_password(file).context("mail.news_password_file")?;
                Some(Credentials::new(config.news_user.clone(), password))
            }
        };
        let mut from = mailbox(&config.from).context("mail.from")?;
        let domain = from.email.domain().to_owned();
        if is_news && !config.news_from.is_empty() {
            from = mailbox(&config.news_from).context("mail.news_from")?;
        }
        let headers = config.news_headers.lines().filter(|_| is_news).filter_map(|line| line.split_once(':'));
        let headers = headers.map(|(name, value)| (name.to_owned(), value.trim().to_owned())).collect();
        let hello = ClientId::Domain(domain.clone());
        Ok(Relay { host, port, security, credentials, hello, from, domain, headers })
    }

    /// Connects, and asks whether the relay takes mails of this sender.
    pub async fn connect(&self) -> Result<ReadyConnection, RelayError> {
        let connecting = async {
            let server = (self.host.clone(), self.port);
            let tls = match &self.security {
                Security::Tls(tls) => Some(tls.clone()),
                Security::None | Security::StartTls(_) => None,
            };
            let connecting = AsyncSmtpConnection::connect_tokio1(server, Some(CONNECT_TIMEOUT), &self.hello, tls, None);
            let mut connection = Box::new(connecting.await?);
            if let Security::StartTls(tls) = &self.security {
                connection.starttls(tls.clone(), &self.hello).await?;
            }
            if let Some(credentials) = &self.credentials {
                connection.auth(DEFAULT_MECHANISMS, credentials).await?;
            }
            connection.command(Mail::new(Some(self.from.email.clone()), vec![])).await?;
            let (sender, domain, headers) = (self.from.clone(), self.domain.clone(), self.headers.clone());
            Ok::<_, smtp::Error>(ReadyConnection { connection, sender, domain, headers, is_broken: false })
        };
        match tokio::time::timeout(CONNECT_TIMEOUT, connecting).await {
            Ok(connected) => connected.map_err(|error| RelayError(describe(&error))),
            Err(_) => Err(RelayError(NO_ANSWER.to_owned())),
        }
    }
}

impl ReadyConnection {
    /// Sends a message. Returns the connection if the relay takes another one of the same sender.
    pub async fn send(mut self, to: &Address, message: &[u8]) -> (Delivery, Option<ReadyConnection>) {
        let deadline = Instant::now() + TRY_TIMEOUT;
        let delivery = self.try_to_send(to, message, deadline).await;
        // The result must not wait for a relay that is slow now.
        let until = Instant::now() + CONNECT_TIMEOUT / 2;
        let is_over = matches!(delivery, Delivery::Accepted(_)) || self.command(Rset, until).await.is_ok();
        let next = Mail::new(Some(self.sender.email.clone()), vec![]);
        let is_ready = is_over && self.command(next, until).await.is_ok();
        (delivery, is_ready.then_some(self))
    }

    async fn try_to_send(&mut self, to: &Address, message: &[u8], deadline: Instant) -> Delivery {
        if !to.user().is_ascii() {
            if !self.connection.server_info().supports_feature(Extension::SmtpUtfEight) {
                let answer = "the relay does not accept non-ASCII addresses (SMTPUTF8)".to_owned();
                return Delivery::Refused { answer, address: false };
            }
            let parameters = vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
            let sender = Mail::new(Some(self.sender.email.clone()), parameters);
            let begun = match self.command(Rset, deadline).await {
                Ok(_) => self.command(sender, deadline).await,
                Err(failure) => Err(failure),
            };
            if let Err(Failure::Refused(answer) | Failure::Broken(answer)) = begun {
                return Delivery::Later(answer);
            }
        }
        match self.command(Rcpt::new(to.clone(), vec![]), deadline).await {
            Ok(_) => {}
            Err(Failure::Refused(answer)) => return replies::of_recipient(answer),
            Err(Failure::Broken(answer)) => return Delivery::Later(answer),
        }
        match self.command(Data, deadline).await {
            Ok(_) => {}
            Err(Failure::Refused(answer)) => return replies::of_message(answer),
            Err(Failure::Broken(answer)) => return Delivery::Later(answer),
        }
        let sent = timeout_at(deadline, self.connection.message(message)).await;
        match self.outcome(sent) {
            Ok(response) => Delivery::Accepted(answer(&response)),
            Err(Failure::Refused(answer)) => replies::of_message(answer),
            Err(Failure::Broken(answer)) => Delivery::Unknown(answer),
        }
    }

    async fn command(&mut self, command: impl Display + Send, deadline: Instant) -> Result<Response, Failure> {
        if self.is_broken {
            return Err(Failure::Broken(NO_ANSWER.to_owned()));
        }
        let done = timeout_at(deadline, self.connection.command(command)).await;
        self.outcome(done)
    }

    fn outcome(&mut self, done: Result<Result<Response, smtp::Error>, Elapsed>) -> Result<Response, Failure> {
        let failure = match done {
            Ok(Ok(response)) => return Ok(response),
            Ok(Err(error)) if error.status().is_some() => Failure::Refused(describe(&error)),
            Ok(Err(error)) => Failure::Broken(describe(&error)),
            Err(_) => Failure::Broken(NO_ANSWER.to_owned()),
        };
        self.is_broken = matches!(failure, Failure::Broken(_));
        Err(failure)
    }

    /// Says goodbye.
    pub async fn quit(mut self) {
        // Nothing depends on the answer.
        let _ = tokio::time::timeout(Duration::from_secs(1), self.connection.quit()).await;
    }
}

fn answer(response: &Response) -> String {
    anonymous(&format!("{} {}", response.code(), response.message().collect::<Vec<_>>().join(" ")))
}

fn describe(error: &smtp::Error) -> String {
    match (error.status(), error.source()) {
        (Some(code), Some(text)) => anonymous(&format!("{code} {text}")),
        _ => anonymous(&error.to_string()),
    }
}

/// An answer without the addresses that relays repeat: it is stored, and logged.
pub fn anonymous(answer: &str) -> String {
    let words = answer.split_whitespace().map(|word| if word.contains('@') { "…" } else { word });
    let mut answer = words.collect::<Vec<_>>().join(" ");
    answer.truncate(answer.floor_char_boundary(ANSWER_MAX));
    answer
}

/// The address of an account, as relays take it: accounts from before addresses were normalized may have another form.
pub fn recipient(email: &str) -> Option<Address> {
    normalize_email(email).ok()?.parse().ok()
}

fn mailbox(text: &str) -> anyhow::Result<Mailbox> {
    let mailbox: Mailbox = text.parse().with_context(|| format!("`{text}` is not an email address"))?;
    let email = recipient(mailbox.email.as_ref()).with_context(|| format!("`{text}` is not an email address"))?;
    let mailbox = Mailbox::new(mailbox.name, email);
    // Otherwise no message could be written.
    mailbox
        .to_string()
        .parse::<Mailboxes>()
        .with_context(|| format!("`{text}` has a name that is not valid in an email header"))?;
    Ok(mailbox)
}

pub fn read_password(file: &str) -> anyhow::Result<String> {
    let text = std::fs::read_to_string(file).with_context(|| format!("reading the password file {file}"))?;
    // Some editors begin a file with a byte order mark. Spaces may belong to the password.
    let password = text.trim_start_matches('\u{feff}').trim_end_matches(['\r', '\n']);
    anyhow::ensure!(!password.is_empty() && !password.contains('\n'), "{file} must contain a single password");
    Ok(password.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_is_read_without_what_an_editor_adds() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), "\u{feff} a password \r\n").unwrap();
        assert_eq!(read_password(file.path().to_str().unwrap()).unwrap(), " a password ");
    }
}
