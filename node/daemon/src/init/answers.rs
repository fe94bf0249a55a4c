//! The values that `init` needs, from flags or from the terminal. Each is validated when it is given, so that a typo
//! does not cost the other answers.

use std::fs::File;
use std::io::Read;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use livedrop_config::{Flags, NodeConfig};

use super::https::Https;
use super::terminal::Terminal;
use super::{Options, UsageError};
use crate::app::{secrets, settings};

const SECRET_BYTES_MAX: u64 = 4096;

pub(super) struct Answers {
    pub domain: String,
    pub cluster_id: String,
    pub http: SocketAddr,
    pub peer: SocketAddr,
    /// `None` for a shop behind Caddy.
    pub https: Option<Https>,
    pub name: String,
    pub contact: String,
    /// The directory with the legal pages.
    pub pages: Option<PathBuf>,
    /// `None` for the sandbox gateway.
    pub stripe: Option<Stripe>,
    pub mail: Option<Mail>,
}

pub(super) struct Stripe {
    pub secret_key: String,
    pub publishable_key: String,
    pub webhook_secret: Option<String>,
}

pub(super) struct Mail {
    pub server: String,
    pub from: String,
    /// The user name and the password.
    pub login: Option<(String, String)>,
}

impl Stripe {
    pub fn is_live(&self) -> bool {
        is_live(&self.secret_key)
    }
}

impl Answers {
    pub fn collect(options: &Options, https: Option<Https>, terminal: Option<&Terminal>) -> anyhow::Result<Self> {
        let domain = &options.domain;
        let name = Question::new("--name", "Shop name", options.name.clone())
            .or_default(domain)
            .ask(terminal, |name| check_option("shop.name", name))?;
        let contact = Question::new("--contact", "Contact email address for buyers", options.contact.clone())
            .ask(terminal, |contact| check_option("shop.contact", contact))?;
        let pages = Question::new("--pages", "Directory with your legal pages", options.pages.clone())
            .ask_optional(terminal, check_pages)?;
        Ok(Answers {
            domain: domain.clone(),
            cluster_id: options.cluster_id.clone().unwrap_or_else(|| super::domain::cluster_id(domain)),
            http: SocketAddr::new(options.address, options.http_port),
            peer: SocketAddr::new(options.address, options.peer_port),
            pages: pages.map(PathBuf::from),
            stripe: if options.sandbox { None } else { Some(collect_stripe(options, terminal)?) },
            mail: collect_mail(options, terminal, &name)?,
            https,
            name,
            contact,
        })
    }

    /// Whether the private port uses the node's certificate, as it does on all nodes of a shop that has grown.
    pub fn has_private_tls(&self) -> bool {
        self.https.is_some() && !self.http.ip().is_loopback()
    }

    /// The URL of the private port.
    pub fn node_url(&self) -> String {
        format!("{}://{}", if self.has_private_tls() { "https" } else { "http" }, self.http)
    }
}

fn collect_stripe(options: &Options, terminal: Option<&Terminal>) -> anyhow::Result<Stripe> {
    let secret_key = Question::secret("--stripe-key-file", "Stripe secret key", options.stripe_key_file.as_deref())?
        .ask(terminal, |key| check_prefix(key, &["sk_live_", "sk_test_", "rk_live_", "rk_test_"]))?;
    let given = options.stripe_publishable_key.clone();
    let publishable_key =
        Question::new("--stripe-publishable-key", "Stripe publishable key", given).ask(terminal, |key| {
            check_prefix(key, &["pk_live_", "pk_test_"])?;
            if is_live(key) != is_live(&secret_key) {
                return Err("one Stripe key is for live mode and the other for test mode".to_owned());
            }
            check_option("payments.stripe_publishable_key", key)
        })?;
    let file = options.stripe_webhook_secret_file.as_deref();
    let text = format!("Signing secret of the webhook endpoint https://{}/v1/webhooks/stripe", options.domain);
    let webhook_secret = Question::secret("--stripe-webhook-secret-file", &text, file)?
        .ask_optional(terminal, |secret| check_prefix(secret, &["whsec_"]))?;
    Ok(Stripe { secret_key, publishable_key, webhook_secret })
}

fn collect_mail(options: &Options, terminal: Option<&Terminal>, shop_name: &str) -> anyhow::Result<Option<Mail>> {
    let server =
        Question::new("--mail-server", "SMTP relay, such as smtps://smtp.example", options.mail_server.clone())
            .ask_optional(terminal, |server| {
                if server.contains('@') {
                    return Err("leave the user name and the password out of the URL".to_owned());
                }
                check_option("mail.server", server)
            })?;
    let Some(server) = server else { return Ok(None) };

    let address = format!("orders@{}", options.domain);
    let named = format!("\"{shop_name}\" <{address}>");
    let sender = if check_option("mail.from", &named).is_ok() { named } else { address };
    let from = Question::new("--mail-from", "Sender of emails", options.mail_from.clone())
        .or_default(&sender)
        .ask(terminal, |from| check_option("mail.from", from))?;
    let user = Question::new("--mail-user", "SMTP user name", options.mail_user.clone())
        .ask_optional(terminal, |user| check_option("mail.user", user))?;
    let Some(user) = user else { return Ok(Some(Mail { server, from, login: None })) };
    let password = Question::secret("--mail-password-file", "SMTP password", options.mail_password_file.as_deref())?
        .ask(terminal, |_| Ok(()))?;
    Ok(Some(Mail { server, from, login: Some((user, password)) }))
}

struct Question<'a> {
    flag: &'a str,
    text: &'a str,
    /// The value of the flag.
    given: Option<String>,
    default: Option<&'a str>,
    is_secret: bool,
}

impl<'a> Question<'a> {
    fn new(flag: &'a str, text: &'a str, given: Option<String>) -> Self {
        Question { flag, text, given, default: None, is_secret: false }
    }

    /// The flag of a secret names a file, which keeps the secret out of the process list and the shell's history.
    fn secret(flag: &'a str, text: &'a str, file: Option<&Path>) -> Result<Self, UsageError> {
        let given = file.map(read_secret).transpose().map_err(|problem| UsageError(format!("{flag}: {problem}")))?;
        Ok(Question { is_secret: true, ..Question::new(flag, text, given) })
    }

    fn or_default(self, default: &'a str) -> Self {
        Question { default: Some(default), ..self }
    }

    fn ask(self, terminal: Option<&Terminal>, check: impl Fn(&str) -> Result<(), String>) -> anyhow::Result<String> {
        let value = self.value(terminal, false, &check)?;
        value.ok_or_else(|| UsageError(format!("{} is required when init cannot ask on a terminal", self.flag)).into())
    }

    fn ask_optional(
        self,
        terminal: Option<&Terminal>,
        check: impl Fn(&str) -> Result<(), String>,
    ) -> anyhow::Result<Option<String>> {
        self.value(terminal, true, &check)
    }

    fn value(
        &self,
        terminal: Option<&Terminal>,
        is_optional: bool,
        check: &dyn Fn(&str) -> Result<(), String>,
    ) -> anyhow::Result<Option<String>> {
        let check = |value: &str| {
            if value.trim().is_empty() {
                Err("a value is required".to_owned())
            } else if value.contains(char::is_control) {
                Err("the value must be one line without control characters".to_owned())
            } else {
                check(value)
            }
        };
        let Some(terminal) = terminal.filter(|_| self.given.is_none()) else {
            let Some(value) = self.given.as_deref().or(self.default) else { return Ok(None) };
            check(value).map_err(|problem| UsageError(format!("{}: {problem}", self.flag)))?;
            return Ok(Some(value.to_owned()));
        };
        let question = match self.default {
            Some(default) => format!("{} [{default}]", self.text),
            None if is_optional => format!("{} (Enter to skip)", self.text),
            None => self.text.to_owned(),
        };
        loop {
            let reply = if self.is_secret { terminal.ask_secret(&question)? } else { terminal.ask(&question)? };
            if reply.is_empty() && is_optional {
                return Ok(None);
            }
            let value = self.default.filter(|_| reply.is_empty()).unwrap_or(&reply);
            match check(value) {
                Ok(()) => return Ok(Some(value.to_owned())),
                Err(problem) => eprintln!("  {problem}"),
            }
        }
    }
}

/// Errors do not name the file: the "name" may be the secret itself, given by mistake.
fn read_secret(file: &Path) -> Result<String, String> {
    let mut text = String::new();
    let read = File::open(file).and_then(|file| file.take(SECRET_BYTES_MAX + 1).read_to_string(&mut text));
    let length =
        read.map_err(|error| format!("the file cannot be read: {error}. Name a file that holds the secret"))?;
    if length as u64 > SECRET_BYTES_MAX {
        return Err("the file is too long to hold one secret".to_owned());
    }
    Ok(text.trim_start_matches('\u{feff}').trim().to_owned())
}

/// Validates one option as a node does.
pub(super) fn check_option(path: &str, value: &str) -> Result<(), String> {
    const OTHER_OPTIONS: &str = r#"
        cluster = { id = "shop", members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }] }
        mail = { server = "smtp://127.0.0.1:25", from = "orders@shop.example" }
    "#;
    let flags = Flags::default().set("", path, value);
    let errors = match NodeConfig::parse(Some(("", OTHER_OPTIONS)), std::iter::empty(), flags) {
        Ok(config) => secrets::problems(&config).wrong,
        Err(errors) => errors.0,
    };
    match errors.into_iter().find(|error| error.path == path) {
        Some(error) => Err(format!("{}. {}", error.problem, error.advice)),
        None => Ok(()),
    }
}

fn check_prefix(key: &str, prefixes: &[&str]) -> Result<(), String> {
    if !prefixes.iter().any(|prefix| key.strip_prefix(prefix).is_some_and(|rest| !rest.is_empty())) {
        return Err(format!("copy the whole value from Stripe; it begins with {}", prefixes.join(" or ")));
    }
    if !key.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err("the value contains a space or a character that is not ASCII".to_owned());
    }
    Ok(())
}

fn is_live(stripe_key: &str) -> bool {
    stripe_key.split('_').nth(1) == Some("live")
}

fn check_pages(directory: &str) -> Result<(), String> {
    match settings::read_pages(Path::new(directory)) {
        Ok(pages) if pages.is_empty() => Err(format!("{directory} has no Markdown files, such as 10-terms.md")),
        Ok(_) => Ok(()),
        Err(error) => Err(format!("{directory} cannot be read: {error}")),
    }
}
