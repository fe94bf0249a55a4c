//! Derives the settings of each module from the node's configuration.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use std::{fs, io};

use anyhow::Context;
use jiff::tz::TimeZone;
use livedrop_config::{ConfigError, ConfigErrors, NodeConfig, Origin, PaymentGateway};
use livedrop_demo::settings as demo;
use livedrop_domain::machine::scheduler::Retention;
use livedrop_domain::people::accounts::TOKEN_LIFETIME_MAX_MS;
use livedrop_proto::input::find_time_zone;
use livedrop_store::types::Member;

use livedrop_api::limits::Rate;
use livedrop_api::site::{CardFieldSettings, OpenSite, Site, SiteSettings};
use livedrop_api::{auth, event_streams, limits};
use livedrop_consensus::propose::WritePathLimits;
use livedrop_consensus::raft::ConsensusSettings;
use livedrop_consensus::{clock, disk, members, resources};
use livedrop_pages_interface::BrandingSources;
use livedrop_search as search;
use livedrop_telemetry::statsd;
use livedrop_workers::push::PushSender;
use livedrop_workers::webhooks::send;

pub(crate) fn store(config: &NodeConfig) -> livedrop_store::Options {
    livedrop_store::Options {
        log_cache_bytes: config.storage.log_cache_bytes,
        state_cache_bytes: config.storage.state_cache_bytes,
        row_cache_bytes: config.storage.row_cache_bytes,
        write_buffer_bytes: config.storage.write_buffer_bytes,
        log_buffer_bytes: config.storage.write_buffer_bytes,
        ballast_bytes: ballast_at_start(config),
        ..livedrop_store::Options::default()
    }
}

/// On a full disk the ballast file has just been deleted, because the start needs its room.
fn ballast_at_start(config: &NodeConfig) -> u64 {
    let disk::Settings { data_dir, reserve, ballast, .. } = disk(config);
    // A new directory does not exist yet.
    let free = disk::space::free_bytes(&data_dir).unwrap_or(u64::MAX);
    if disk::space::has_room_for_ballast(free, reserve, ballast) { ballast } else { 0 }
}

pub(crate) fn initial_members(config: &NodeConfig) -> BTreeMap<u64, Member> {
    let member =
        |member: &livedrop_config::Member| (member.id, Member { peer: member.peer.clone(), http: member.http.clone() });
    config.cluster.members.iter().map(member).collect()
}

pub(super) fn consensus(config: &NodeConfig) -> ConsensusSettings {
    ConsensusSettings {
        heartbeat_ms: config.raft.heartbeat_ms,
        election_min_ms: config.raft.election_timeout_min_ms,
        election_max_ms: config.raft.election_timeout_max_ms,
        snapshot_every: config.raft.snapshot_every_entries,
        keep_logs: config.raft.keep_entries,
        // A short log is purged in small steps.
        purge_batch: (config.raft.keep_entries / 10).clamp(1, ConsensusSettings::default().purge_batch),
        clock: clock::ClockSettings {
            tolerance_ms: config.clock.tolerance_ms,
            settle: Duration::from_millis(config.clock.settle_ms),
            reads_uptime: true,
        },
        ..ConsensusSettings::default()
    }
}

pub(super) fn members(config: &NodeConfig) -> members::Settings {
    let reap_after = config.cluster.reap_dead_after_seconds;
    members::Settings {
        auto_promote: config.cluster.auto_promote,
        reap_dead_after: (reap_after > 0).then(|| Duration::from_secs(reap_after)),
        // A few late heartbeats are normal.
        alive_within: Duration::from_millis(2 * config.raft.election_timeout_max_ms).max(Duration::from_secs(1)),
    }
}

pub(super) fn disk(config: &NodeConfig) -> disk::Settings {
    disk::Settings {
        data_dir: config.node.data_dir.clone(),
        reserve: config.storage.reserve_bytes as u64,
        ballast: config.storage.ballast_bytes as u64,
        slow_sync: Duration::from_millis(config.storage.slow_sync_ms),
    }
}

pub(super) fn write_path(config: &NodeConfig) -> WritePathLimits {
    WritePathLimits {
        batch_commands: config.batch.max_commands,
        batch_bytes: config.batch.max_bytes,
        queue_commands: config.batch.queue_commands,
        queue_wait: Duration::from_millis(config.batch.queue_wait_ms),
        in_flight: config.batch.in_flight,
        deadline: Duration::from_millis(config.limits.request_deadline_ms),
    }
}

/// Retention limits that this node applies while it leads.
pub(super) fn retention(config: &NodeConfig) -> clock::RetentionLimits {
    let event_log = Retention { entries: config.events.keep_entries, ms: config.events.keep_hours * 3_600_000 };
    clock::RetentionLimits {
        event_log,
        audit_ms: config.audit.keep_days * 86_400_000,
        deletion_delay_ms: config.clock.deletion_delay_ms,
    }
}

pub(super) fn auth(config: &NodeConfig) -> auth::Options {
    let access_ms = config.auth.access_token_seconds * 1_000;
    // The state machine checks disabled accounts for this long after they were disabled. No token may stay valid, and
    // no request may wait, any longer.
    assert!(
        access_ms + config.limits.request_deadline_ms < TOKEN_LIFETIME_MAX_MS,
        "access tokens would outlive the check for disabled accounts"
    );
    auth::Options {
        access_ms,
        rotate_keys_after_ms: (config.auth.rotate_keys_days > 0).then(|| config.auth.rotate_keys_days * 86_400_000),
        session_ms: config.auth.refresh_token_seconds * 1_000,
        cached_tokens_max: config.auth.verification_cache_entries,
        password_cost: auth::HashCost {
            memory_kib: config.auth.password_memory_kib,
            passes: config.auth.password_passes,
            ..auth::HashCost::default()
        },
        password_threads: config.auth.password_hash_threads,
        password_queue_max: config.auth.password_hash_queue,
        ..auth::Options::default()
    }
}

pub(super) fn rate_limits(config: &NodeConfig) -> limits::Options {
    let limits = &config.limits;
    limits::Options {
        account: Rate { per_minute: limits.account_per_minute, burst: limits.account_burst },
        address: Rate { per_minute: limits.address_per_minute, burst: limits.address_burst },
        guests: Rate { per_minute: limits.guests_address / 10, burst: limits.guests_address },
        declines: Rate {
            per_minute: limits.payments_after_decline_address / 10,
            burst: limits.payments_after_decline_address,
        },
        free_failures: limits.sign_in_failures,
        failures_per_address: Rate {
            per_minute: limits.sign_in_failures_address / 10,
            burst: limits.sign_in_failures_address,
        },
    }
}

pub(super) fn http_limits(config: &NodeConfig) -> livedrop_api::RequestLimits {
    livedrop_api::RequestLimits {
        body_bytes: config.limits.body_bytes,
        header_bytes: config.limits.header_bytes,
        uri_bytes: config.limits.uri_bytes,
        in_flight: config.http.max_in_flight,
        proxies: livedrop_api::TrustedProxies::new(
            config.http.trusted_proxies.clone(),
            config.http.client_address_header,
        ),
    }
}

/// The maximum number of connections, as far as the system allows so many open files.
fn connections_max(config: &NodeConfig) -> usize {
    config.http.max_connections.min(resources::connections_max())
}

/// Streams leave a share of the connections to other requests.
pub(super) fn event_streams(config: &NodeConfig) -> event_streams::Settings {
    let events = &config.events;
    let unless_off = |limit: usize| if config.limits.enabled { limit } else { usize::MAX };
    event_streams::Settings {
        buffer_bytes: events.buffer_bytes,
        streams_max: events.streams.min(connections_max(config) / 5 * 4),
        per_account_max: unless_off(events.streams_per_account),
        per_address_max: unless_off(events.streams_per_address),
        heartbeat: Duration::from_millis(events.heartbeat_ms),
    }
}

pub(super) fn search(config: &NodeConfig, incarnation: [u8; 16]) -> search::Settings {
    search::Settings {
        root: config.node.data_dir.join("search"),
        identity: search::IndexIdentity {
            cluster_id: config.cluster.id.clone(),
            node_id: config.node.id,
            incarnation: format!("{:032x}", u128::from_be_bytes(incarnation)),
        },
        writer_bytes: config.search.writer_bytes,
        commit_every: Duration::from_millis(config.search.commit_interval_ms),
    }
}

pub(super) fn statsd(config: &NodeConfig) -> Option<statsd::Settings> {
    let telemetry = &config.telemetry;
    (!telemetry.dogstatsd.is_empty()).then(|| statsd::Settings {
        to: telemetry.dogstatsd.clone(),
        every: Duration::from_millis(telemetry.dogstatsd_interval_ms),
        node_id: config.node.id,
    })
}

/// The card field of the pages; `None` if they cannot take cards.
fn card_field(config: &NodeConfig) -> Option<CardFieldSettings> {
    let payments = &config.payments;
    let takes_cards = payments.gateway == PaymentGateway::Stripe && !payments.stripe_publishable_key.is_empty();
    takes_cards.then(|| CardFieldSettings {
        publishable_key: payments.stripe_publishable_key.clone(),
        stripe_url: payments.stripe_url.clone(),
    })
}

pub(super) fn webhook_sender(config: &NodeConfig) -> anyhow::Result<send::Sender> {
    let deadline = Duration::from_millis(config.webhooks.timeout_ms);
    let allow_private = config.webhooks.allow_private;
    let settings = send::Settings { allow_private, deadline };
    send::Sender::new(&settings).context("creating the webhook client")
}

/// Push services may have private addresses where webhooks may.
pub(super) fn push_sender(config: &NodeConfig) -> anyhow::Result<PushSender> {
    let (deadline, allow_private) = (Duration::from_secs(10), config.webhooks.allow_private);
    let settings = send::Settings { allow_private, deadline };
    PushSender::new(&settings, push_contact(config)).context("creating the push client")
}

/// Whom push services can contact. Apple refuses pushes that name neither an https URL nor an email address.
fn push_contact(config: &NodeConfig) -> String {
    let (url, contact) = (public_url(config), &config.shop.contact);
    if url.starts_with("https://") || contact.is_empty() {
        url
    } else if contact.starts_with("https://") {
        contact.clone()
    } else {
        format!("mailto:{contact}")
    }
}

/// The address under which people open the shop, without a final slash.
pub(crate) fn public_url(config: &NodeConfig) -> String {
    if !config.http.public_url.is_empty() {
        return config.http.public_url.clone();
    }
    // A node that has joined is not among the initial members.
    let own = config.cluster.members.iter().find(|member| member.id == config.node.id).map(|member| &member.http);
    let own = own.unwrap_or(&config.node.http_address);
    let scheme = if config.http.tls.is_on() { "https" } else { "http" };
    if own.is_empty() { format!("{scheme}://{}", config.http.listen) } else { own.clone() }
}

/// The web site of the shop, with the files that the configuration names. The first call decides the colour of all pages.
pub(crate) fn site(config: &NodeConfig, open_site: OpenSite) -> Result<Arc<dyn Site>, ConfigErrors> {
    let shop = &config.shop;
    let error = |path: &str, problem: String, advice: &str| {
        let (path, advice) = (path.to_owned(), advice.to_owned());
        ConfigErrors(vec![ConfigError { path, origin: Origin::Unspecified, problem, advice }])
    };
    let unreadable = |path: &str, file: &str, reason: io::Error| {
        error(path, format!("{file} cannot be read: {reason}"), "Name a path that this user can read.")
    };
    let logo = (!shop.logo.is_empty()).then(|| fs::read(&shop.logo)).transpose();
    let logo = logo.map_err(|reason| unreadable("shop.logo", &shop.logo, reason))?;
    let pages = if shop.pages.is_empty() { Ok(Vec::new()) } else { read_pages(Path::new(&shop.pages)) };
    let pages = pages.map_err(|reason| unreadable("shop.pages", &shop.pages, reason))?;
    if find_time_zone(&shop.time_zone).is_none() {
        let problem = format!("no time zone is called {:?}", shop.time_zone);
        return Err(error("shop.time_zone", problem, "Write a name such as Europe/Berlin."));
    }
    let branding = BrandingSources {
        public_url: public_url(config),
        name: shop.name.clone(),
        accent: shop.accent.clone(),
        contact: shop.contact.clone(),
        sign_in_url: shop.sign_in_url.clone(),
        logo,
        pages,
    };
    let settings = SiteSettings {
        branding,
        cache_bytes: config.http.page_cache_bytes,
        card_field: card_field(config),
        demo_accounts: if demo::is_demo(config) { &livedrop_demo::SIGN_INS } else { &[] },
    };
    open_site(settings).map_err(|sentence| {
        error("shop", sentence.trim_end_matches('.').to_owned(), "Correct the file or the option of [shop].")
    })
}

/// The time zone of drops whose times name none; `None` for UTC.
pub(super) fn time_zone(config: &NodeConfig) -> Option<String> {
    let zone = find_time_zone(&config.shop.time_zone).filter(|zone| *zone != TimeZone::UTC)?;
    zone.iana_name().map(str::to_owned)
}

/// Name and text of each Markdown file, sorted by name.
pub(crate) fn read_pages(folder: &Path) -> io::Result<Vec<(String, String)>> {
    let mut pages = Vec::new();
    for file in fs::read_dir(folder)? {
        let path = file?.path();
        let name = path.file_name().and_then(|name| name.to_str()).filter(|name| name.ends_with(".md"));
        if let Some(name) = name {
            let named = |reason: io::Error| io::Error::new(reason.kind(), format!("{name}: {reason}"));
            let text = fs::read_to_string(&path).map_err(named)?;
            // Some editors begin a file with a byte order mark, after which `#` would not begin a heading.
            pages.push((name.to_owned(), text.trim_start_matches('\u{feff}').to_owned()));
        }
    }
    pages.sort();
    Ok(pages)
}

pub(super) fn http_timeouts(config: &NodeConfig) -> livedrop_api::server::Timeouts {
    livedrop_api::server::Timeouts {
        head: Duration::from_millis(config.http.header_timeout_ms),
        body: Duration::from_millis(config.http.body_timeout_ms),
        idle: Duration::from_millis(config.http.idle_timeout_ms),
        stalled: Duration::from_millis(config.events.stalled_ms),
        connections: livedrop_api::server::ConnectionLimit::new(connections_max(config)),
        ..livedrop_api::server::Timeouts::default()
    }
}

#[cfg(test)]
mod tests {
    use livedrop_config::Flags;

    use super::*;

    const ONE_NODE: &str = r#"
        [node]
        data_dir = "/demo/node-{id}"
        [cluster]
        id = "shop"
        members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]
        [http]
    "#;

    fn config(text: &str) -> NodeConfig {
        NodeConfig::parse(Some(("shop.toml", text)), std::iter::empty(), Flags::default()).unwrap()
    }

    #[test]
    fn links_lead_to_the_shop_or_to_this_node() {
        assert_eq!(public_url(&config(ONE_NODE)), "http://127.0.0.1:8080");
        let named = format!("{ONE_NODE}public_url = \"https://shop.example\"\n");
        assert_eq!(public_url(&config(&named)), "https://shop.example");
        let joined = r#"
            [node]
            data_dir = "/data"
            http_address = "http://10.0.0.4:8080"
            [cluster]
            join = ["10.0.0.1:9090"]
        "#;
        assert_eq!(public_url(&config(joined)), "http://10.0.0.4:8080");
    }

    #[test]
    fn the_files_of_a_shop_are_read_in_order_or_named_in_an_error() {
        let folder = tempfile::tempdir().unwrap();
        for (name, text) in [("20-privacy.md", "# Privacy"), ("10-terms.md", "\u{feff}# Terms"), ("notes.txt", "later")]
        {
            fs::write(folder.path().join(name), text).unwrap();
        }
        let [terms, privacy] = &read_pages(folder.path()).unwrap()[..] else { panic!("there are two") };
        assert_eq!((&*terms.0, &*terms.1), ("10-terms.md", "# Terms"));
        assert_eq!(privacy.0, "20-privacy.md");
        fs::write(folder.path().join("30-agb.md"), b"# Gesch\xe4ftsbedingungen").unwrap();
        assert!(read_pages(folder.path()).unwrap_err().to_string().starts_with("30-agb.md: "));
        for option in ["logo", "pages"] {
            let missing = format!("{ONE_NODE}[shop]\n{option} = \"/nowhere/of-this-shop\"\n");
            let errors = site(&config(&missing), refuse_site).err().unwrap();
            assert_eq!(errors.0[0].path, format!("shop.{option}"));
            assert!(errors.to_string().contains("/nowhere/of-this-shop cannot be read"), "{errors}");
        }
    }

    fn refuse_site(_: SiteSettings) -> Result<Arc<dyn Site>, String> {
        Err("the options were accepted".to_owned())
    }

    #[test]
    fn the_time_zone_of_the_shop_must_exist() {
        let shop = |zone: &str| config(&format!("{ONE_NODE}[shop]\ntime_zone = \"{zone}\"\n"));
        assert_eq!(time_zone(&shop("Europe/Berlin")).as_deref(), Some("Europe/Berlin"));
        assert_eq!((time_zone(&shop("UTC")), time_zone(&config(ONE_NODE))), (None, None));
        let errors = site(&shop("Europe/Berlim"), refuse_site).err().unwrap();
        assert_eq!(errors.0[0].path, "shop.time_zone");
    }
}
