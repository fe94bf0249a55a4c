//! Validation across several options.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use crate::error::{ConfigError, Origin};
use crate::parser::Finding;
use crate::sections::cluster::{Member, without_scheme};
use crate::{CdnProvider, NodeConfig, PaymentGateway, PictureStore};

/// All conflicts between individually valid options, except for addresses: see `listeners` and `members`.
pub(crate) fn check(config: &NodeConfig) -> Vec<Finding> {
    let mut mistakes = timers(config);
    mistakes.extend(sizes(config));
    mistakes.extend(payments(config));
    mistakes.extend(mail(config));
    mistakes.extend(pictures(config));
    mistakes.extend(streams(config));
    mistakes.extend(caches(config));
    mistakes.extend(https(config));
    mistakes.extend(certificates("peer.tls", &config.peer.tls.configured_files()));
    mistakes.extend(certificates("http.tls", &config.http.tls.configured_files()));
    mistakes
}

/// Two members with the same id or address would be one node that votes twice.
pub(crate) fn members(members: &[Member], origin: &Origin) -> Vec<ConfigError> {
    let mut mistakes = Vec::new();
    let mut ids = BTreeMap::new();
    let mut addresses = BTreeMap::new();
    for member in members {
        *ids.entry(member.id).or_insert(0) += 1;
        *addresses.entry(member.peer.as_str()).or_insert(0) += 1;
        *addresses.entry(without_scheme(&member.http).unwrap_or(&member.http)).or_insert(0) += 1;
    }
    for (id, _) in ids.iter().filter(|(_, times)| **times > 1) {
        mistakes.push(member_error(
            origin,
            format!("more than one member has the id {id}"),
            "Give each node its own id.",
        ));
    }
    for (address, _) in addresses.iter().filter(|(_, times)| **times > 1) {
        mistakes.push(member_error(
            origin,
            format!("the address {address} is used more than once"),
            "Give each node its own peer and http address.",
        ));
    }
    mistakes
}

/// Listen addresses that conflict, or that need an explicit permission.
pub(crate) fn listeners(config: &NodeConfig) -> Vec<Finding> {
    let mut mistakes = Vec::new();
    if collide(config.http.listen, config.peer.listen) {
        mistakes.push(option_error(
            "http.listen",
            format!("{} is also peer.listen", config.http.listen),
            "Give clients and nodes different ports.",
            &["peer.listen", "cluster.members", "cluster.join"],
        ));
    }
    mistakes.extend(public_listeners(config));
    // An incomplete TLS section has an error of its own.
    let open = |listen: SocketAddr, files: &[(&str, bool)], allowed: bool| {
        !listen.ip().is_loopback() && !files.iter().any(|(_, given)| *given) && !allowed
    };
    let (peer, http) = (&config.peer, &config.http);
    if open(peer.listen, &peer.tls.configured_files(), peer.insecure_beyond_loopback) {
        mistakes.push(option_error(
            "peer.listen",
            format!("{} can be reached from other machines, and [peer.tls] has no certificates", peer.listen),
            "Create certificates with `livedropctl cert` and name them in [peer.tls]; or listen on 127.0.0.1; or set \
             peer.insecure_beyond_loopback = true in a private network.",
            &["peer.tls.certificate", "peer.insecure_beyond_loopback"],
        ));
    }
    if open(http.listen, &http.tls.configured_files(), http.insecure_beyond_loopback) {
        mistakes.push(option_error(
            "http.listen",
            format!(
                "{} can be reached from other machines, and [http.tls] has no certificate: passwords and tokens would be sent unencrypted",
                http.listen
            ),
            "Name a certificate and its key in [http.tls]; or listen on 127.0.0.1; or set \
             http.insecure_beyond_loopback = true behind a proxy that terminates TLS, in a private network.",
            &["http.tls.certificate", "http.insecure_beyond_loopback"],
        ));
    }
    // A joining node is not among the initial members.
    let own = config.cluster.members.iter().find(|member| member.id == config.node.id);
    if let Some(own) = own.filter(|own| http.tls.is_on() && !own.http.starts_with("https://")) {
        mistakes.push(option_error(
            "cluster.members",
            format!("the HTTP URL of node {} is {}, but [http.tls] is on", own.id, own.http),
            "Write https:// in http of each member.",
            &["cluster.join"],
        ));
    }
    mistakes
}

/// Public ports that another listener has.
fn public_listeners(config: &NodeConfig) -> Vec<Finding> {
    let Some(secure) = config.https.listen else { return Vec::new() };
    let listeners = [
        ("http.listen", config.http.listen),
        ("peer.listen", config.peer.listen),
        ("https.listen", secure),
        ("https.redirect_listen", config.https.redirect_listen),
    ];
    let conflict = |position: usize| {
        let (path, address) = listeners[position];
        let (other, _) = *listeners[..position].iter().find(|(_, other)| collide(address, *other))?;
        let problem = format!("{address} is also {other}");
        Some(option_error(path, problem, "Give each its own port.", &[other, "cluster.members", "cluster.join"]))
    };
    (2..listeners.len()).filter_map(conflict).collect()
}

fn https(config: &NodeConfig) -> Option<Finding> {
    let url = &config.http.public_url;
    (config.https.is_on() && config.https_domain().is_none()).then(|| {
        let problem = match url.is_empty() {
            true => "https.listen is set, but this is not".to_owned(),
            false => format!("https.listen is set, but no certificate can be ordered for {url}"),
        };
        let advice = "Write https:// and the shop's domain name, in its xn-- form if it has other than ASCII letters.";
        option_error("http.public_url", problem, advice, &["https.listen"])
    })
}

fn collide(one: SocketAddr, other: SocketAddr) -> bool {
    let overlap = one.ip() == other.ip() || one.ip().is_unspecified() || other.ip().is_unspecified();
    one.port() == other.port() && overlap
}

fn timers(config: &NodeConfig) -> Vec<Finding> {
    let raft = &config.raft;
    let mut mistakes = Vec::new();
    if raft.election_timeout_max_ms < 3 * raft.heartbeat_ms {
        mistakes.push(option_error(
            "raft.election_timeout_max_ms",
            format!("{} is less than three heartbeats of {}", raft.election_timeout_max_ms, raft.heartbeat_ms),
            "Two lost heartbeats must not cause an election: raise it or lower raft.heartbeat_ms.",
            &["raft.heartbeat_ms"],
        ));
    }
    if raft.election_timeout_max_ms < raft.election_timeout_min_ms + raft.heartbeat_ms {
        mistakes.push(option_error(
            "raft.election_timeout_max_ms",
            format!(
                "{} is less than a heartbeat above raft.election_timeout_min_ms, {}",
                raft.election_timeout_max_ms, raft.election_timeout_min_ms
            ),
            "Without a range between the two, all nodes start elections at the same time: raise it.",
            &["raft.heartbeat_ms", "raft.election_timeout_min_ms"],
        ));
    }
    if config.auth.refresh_token_seconds <= config.auth.access_token_seconds {
        mistakes.push(option_error(
            "auth.refresh_token_seconds",
            format!("{} is not longer than auth.access_token_seconds", config.auth.refresh_token_seconds),
            "A refresh token must outlive the access token that it replaces: raise it.",
            &["auth.access_token_seconds"],
        ));
    }
    mistakes
}

fn sizes(config: &NodeConfig) -> Vec<Finding> {
    let mut mistakes = Vec::new();
    if config.batch.max_bytes < 2 * config.limits.body_bytes {
        mistakes.push(option_error(
            "batch.max_bytes",
            format!("{} is less than twice limits.body_bytes, {}", config.batch.max_bytes, config.limits.body_bytes),
            "A command with the longest allowed body must fit into an entry: raise it.",
            &["limits.body_bytes"],
        ));
    }
    if config.batch.queue_commands < config.batch.max_commands {
        mistakes.push(option_error(
            "batch.queue_commands",
            format!("{} is less than batch.max_commands, {}", config.batch.queue_commands, config.batch.max_commands),
            "The queue must be able to fill an entry: raise it.",
            &["batch.max_commands"],
        ));
    }
    mistakes
}

fn payments(config: &NodeConfig) -> Vec<Finding> {
    let (payments, mut mistakes) = (&config.payments, Vec::new());
    if payments.gateway == PaymentGateway::Stripe && payments.stripe_key_file.is_empty() {
        mistakes.push(option_error(
            "payments.stripe_key_file",
            "payments.gateway is \"stripe\" but there is no key".to_owned(),
            "Write Stripe's secret key into a file that only this user can read, and name it here.",
            &[],
        ));
    }
    if config.sellers.payment == crate::SellerPayment::Connect {
        if config.sellers.countries.is_empty() {
            mistakes.push(option_error(
                "sellers.countries",
                "sellers.payment is \"connect\" but no country is listed".to_owned(),
                "List the countries of your creators, for example [\"DE\", \"US\"].",
                &[],
            ));
        }
        if config.http.public_url.is_empty() && !config.http.listen.ip().is_loopback() {
            mistakes.push(option_error(
                "http.public_url",
                "sellers.payment is \"connect\", but this is not set".to_owned(),
                "Write the URL of the shop, to which creators return from Stripe.",
                &["http.listen"],
            ));
        }
    }
    mistakes
}

fn mail(config: &NodeConfig) -> Vec<Finding> {
    let (mail, mut mistakes) = (&config.mail, Vec::new());
    if !mail.server.is_empty() && mail.from.is_empty() {
        mistakes.push(option_error(
            "mail.from",
            "mail.server is set, but this is not".to_owned(),
            "Write the sender of the shop's emails, for example \"Live Drops <orders@shop.example>\".",
            &[],
        ));
    }
    if !mail.server.is_empty() && config.http.public_url.is_empty() && !config.http.listen.ip().is_loopback() {
        mistakes.push(option_error(
            "http.public_url",
            "mail.server is set, but this is not".to_owned(),
            "Write the shop's public URL, which links in emails use.",
            &["http.listen"],
        ));
    }
    let logins = [("", &mail.user, &mail.password_file), ("news_", &mail.news_user, &mail.news_password_file)];
    for (prefix, user, _) in logins.into_iter().filter(|(_, user, file)| user.is_empty() != file.is_empty()) {
        let (set, lacking) = if user.is_empty() { ("password_file", "user") } else { ("user", "password_file") };
        mistakes.push(option_error(
            &format!("mail.{prefix}{lacking}"),
            format!("mail.{prefix}{set} is set, but this is not"),
            "A relay needs both a user and a password: set this too, or remove the other option.",
            &[],
        ));
    }
    mistakes
}

fn pictures(config: &NodeConfig) -> Vec<Finding> {
    let pictures = &config.pictures;
    let needed = [
        ("s3_url", &pictures.s3_url, "Write the URL of the service."),
        ("s3_bucket", &pictures.s3_bucket, "Write the name of the bucket."),
        (
            "s3_keys_file",
            &pictures.s3_keys_file,
            "Write the id and the secret of an access key, a line each, into a file that only this user can read, and \
             name it here.",
        ),
    ];
    let lacking = needed.into_iter().filter(|(_, value, _)| pictures.store == PictureStore::S3 && value.is_empty());
    let mistake = |(key, _, advice): (&str, &String, &str)| {
        option_error(
            &format!("pictures.{key}"),
            "pictures.store is \"s3\", but this is not set".to_owned(),
            advice,
            &[],
        )
    };
    lacking.map(mistake).collect()
}

fn streams(config: &NodeConfig) -> Vec<Finding> {
    let (events, mut mistakes) = (&config.events, Vec::new());
    if events.stalled_ms < 2 * events.heartbeat_ms {
        mistakes.push(option_error(
            "events.stalled_ms",
            format!("{} is less than two of events.heartbeat_ms, {}", events.stalled_ms, events.heartbeat_ms),
            "Idle streams would be disconnected like slow ones: raise it.",
            &["events.heartbeat_ms"],
        ));
    }
    mistakes
}

fn caches(config: &NodeConfig) -> Vec<Finding> {
    let (cdn, mut mistakes) = (&config.cdn, Vec::new());
    if cdn.provider != CdnProvider::Cloudflare {
        return mistakes;
    }
    if cdn.zone.is_empty() {
        mistakes.push(option_error(
            "cdn.zone",
            "cdn.provider is \"cloudflare\" but there is no zone".to_owned(),
            "Write the zone id, which is shown in Cloudflare's dashboard.",
            &[],
        ));
    }
    if cdn.token_file.is_empty() {
        mistakes.push(option_error(
            "cdn.token_file",
            "cdn.provider is \"cloudflare\" but there is no token".to_owned(),
            "Write a token that may purge the zone into a file that only this user can read, and name it here.",
            &[],
        ));
    }
    if cdn.base_url.split_whitespace().count() != 1 {
        mistakes.push(option_error(
            "cdn.base_url",
            "cdn.provider is \"cloudflare\" but there is more than one URL".to_owned(),
            "Write one URL; several are for \"generic\".",
            &[],
        ));
    }
    mistakes
}

/// TLS needs all of its files.
fn certificates(section: &str, files: &[(&str, bool)]) -> Vec<Finding> {
    let (given, lacking): (Vec<_>, Vec<_>) = files.iter().copied().partition(|(_, given)| *given);
    let lacking = if given.is_empty() { Vec::new() } else { lacking };
    let names = given.iter().map(|(key, _)| format!("{section}.{key}")).collect::<Vec<_>>().join(" and ");
    let mistake = |(key, _): (&str, bool)| {
        option_error(
            &format!("{section}.{key}"),
            format!("{names} is set, but this is not"),
            "Name the file, or remove the whole section.",
            &[],
        )
    };
    lacking.into_iter().map(mistake).collect()
}

/// `others`: the options whose defaults could cause this error, besides that at `path`.
fn option_error(path: &str, problem: String, advice: &str, others: &[&str]) -> Finding {
    let error = ConfigError { path: path.to_owned(), origin: Origin::Unspecified, problem, advice: advice.to_owned() };
    Finding::concluded(error, others)
}

fn member_error(origin: &Origin, problem: String, advice: &str) -> ConfigError {
    ConfigError { path: "cluster.members".to_owned(), origin: origin.clone(), problem, advice: advice.to_owned() }
}
