//! The sections of a configuration, in the order of the file. Those with parsing of their own are in files.

pub mod clock;
pub mod cluster;
pub mod https;
pub mod node;
pub mod scaling;
pub mod sellers;
pub mod tls;

use std::net::SocketAddr;

use serde::Serialize;

use self::tls::{HttpTls, PeerTls};
use crate::email_domains::EmailDomains;
use crate::ip_network::{IpNetwork, IpNetworks};
use crate::parser::section;
use crate::value::{Boolean, OneOf, SocketAddress, Text, bytes, count, milliseconds, seconds};

const MIB: usize = 1024 * 1024;

/// The header in which a trusted proxy names its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ClientAddress {
    XForwardedFor,
    /// RFC 7239.
    Forwarded,
}

section! {
    /// The port for clients: REST, pages, health and metrics.
    Http = "http", own {
        /// The address to listen on. By default the address of this node's entry in cluster.members; all interfaces if
        /// that entry has a name instead of an IP address.
        listen: SocketAddr = own.http_listen(), SocketAddress;
        /// Threads that serve clients. 0 is one per CPU, pinned to it.
        threads: usize = 0, count("threads", 0..=256);
        /// The time limit for the complete header of a request, and for the first byte on a new connection. Slower
        /// connections are closed.
        header_timeout_ms: u64 = 10_000, milliseconds(100..=120_000);
        /// How long a connection may be idle between two requests.
        idle_timeout_ms: u64 = 75_000, milliseconds(100..=3_600_000);
        /// The time limit for the body of a request, or for each MiB of a larger one; then the response is 408 and the
        /// connection is closed.
        body_timeout_ms: u64 = 30_000, milliseconds(100..=600_000);
        /// The maximum number of open connections: event streams, waiting sign-ins, and requests. Near it, each new one
        /// closes an idle one. The limit is lower if the system allows too few open files. HTTP/2 connections together
        /// may have as many requests open beside their first.
        max_connections: usize = 40_000, count("connections", 1..=1_000_000);
        /// The maximum number of concurrent requests, without those that wait for their clients. Further ones get 503
        /// with Retry-After at once, except for probes. Checkouts have a reserve of the same size, and so have drops, of
        /// which each gets an eighth.
        max_in_flight: usize = 8_192, count("requests", 1..=1_000_000);
        /// How long a stopping node fails /readyz but still serves requests. Set it a little above the time that the
        /// load balancer takes to notice.
        drain_ms: u64 = 0, milliseconds(0..=600_000);
        /// The size of the cache for public responses (products, creators). The least used ones are evicted.
        cache_bytes: usize = 33_554_432, bytes(65_536..=68_719_476_736);
        /// The size of the cache for the public parts of the shop's pages. 0 renders them for each request.
        page_cache_bytes: usize = 33_554_432, bytes(0..=68_719_476_736);
        /// The proxies in front of the nodes. Only these may pass the client's IP address in a header; otherwise the
        /// connection's IP address is used. If they are missing here, all their clients share one rate limit.
        trusted_proxies: Vec<IpNetwork> = Vec::new(), IpNetworks;
        /// The header in which trusted proxies name the client. The other one is ignored, because a proxy may pass it
        /// on unchecked from the client.
        client_address_header: ClientAddress = ClientAddress::XForwardedFor,
            OneOf(&[("x-forwarded-for", ClientAddress::XForwardedFor), ("forwarded", ClientAddress::Forwarded)]);
        /// Allows listening beyond loopback without [http.tls], so that passwords and tokens, also of operators, are
        /// sent unencrypted. Only for a private network behind a proxy that terminates TLS.
        insecure_beyond_loopback: bool = false, Boolean;
        /// Shows buttons for the accounts of `livedropd demo` on the sign-in page, whose passwords are public. Only if
        /// `listen` is a loopback address.
        demo_sign_ins: bool = false, Boolean;
        /// The shop's public URL, for links in emails, calendars and messages. By default this node's URL. The same on
        /// every node.
        public_url: String = String::new(), Text {
            allowed: "a URL that begins with https:// or http://, without a path, or nothing",
            rule: |text| text.is_empty() || is_origin(text),
        };
        section tls: HttpTls;
    }
}

section! {
    /// The port for other nodes: consensus, forwarding and administration.
    Peer = "peer", own {
        /// The address to listen on. By default the address of this node's entry in cluster.members; all interfaces if
        /// that entry has a name instead of an IP address.
        listen: SocketAddr = own.peer_listen(), SocketAddress;
        /// Allows listening beyond loopback without [peer.tls], so that this traffic is neither encrypted nor
        /// authenticated: anyone who can connect to the port can change everything. Only for a private network.
        insecure_beyond_loopback: bool = false, Boolean;
        section tls: PeerTls;
    }
}

section! {
    /// Consensus. The timers should be the same on every node.
    Raft = "raft", own {
        /// The interval of the leader's heartbeats.
        heartbeat_ms: u64 = 150, milliseconds(10..=10_000);
        /// The minimum additional time that a node waits, after election_timeout_max_ms without a heartbeat, before it
        /// starts an election.
        election_timeout_min_ms: u64 = 200, milliseconds(30..=60_000);
        /// The time without a heartbeat after which the leader is considered dead; a leader also takes no writes after
        /// this time without contact to a majority. Each node then waits for a random time between the minimum and this
        /// value, and starts an election. While heartbeats are late, the time grows by itself, up to fourfold. At least
        /// three heartbeats.
        election_timeout_max_ms: u64 = 500, milliseconds(40..=120_000);
        /// The number of entries between two snapshots. Lower values make restarts faster, higher ones write less.
        snapshot_every_entries: u64 = 50_000, count("entries", 100..=100_000_000);
        /// The number of entries kept in the log behind a snapshot. A node that is further behind is sent a whole
        /// snapshot instead of log entries.
        keep_entries: u64 = 500_000, count("entries", 0..=1_000_000_000);
        /// The maximum size of the log on the disk, regardless of keep_entries. Each node truncates its own log, after
        /// taking a snapshot.
        keep_bytes: usize = 4 * 1024 * 1024 * 1024, bytes(1_048_576..=1_099_511_627_776);
        /// Threads for consensus and the traffic between nodes, separate from those that serve clients, so that client
        /// load does not delay heartbeats. 0 is one on a machine with up to two CPUs, where switching threads costs
        /// more than it gains, and two on larger ones.
        threads: usize = 0, count("threads", 0..=64);
    }
}

section! {
    /// Memory for the two databases, and disk space. The maximum memory of a node is approximately the sum of
    /// log_cache_bytes, state_cache_bytes, row_cache_bytes, twelve times write_buffer_bytes (eight for the state and
    /// four for the log, while the disk cannot keep up), http.cache_bytes, http.page_cache_bytes, events.buffer_bytes,
    /// search.writer_bytes, 16 bits for each row of the state and as much for each idempotency key and each customer of
    /// a drop (filters), 200 MiB for the binary and its threads, and 20 KB for each open connection. For some seconds
    /// after the upload of a picture, a second process may use up to 1 GiB.
    Storage = "storage", own {
        /// Memory for the newest log entries, from which apply and the other nodes are served without reading the disk.
        log_cache_bytes: usize = 64 * MIB, bytes(MIB..=64 * 1024 * MIB);
        /// The block cache of the state database. More memory serves more reads without the disk.
        state_cache_bytes: usize = 128 * MIB, bytes(MIB..=1024 * 1024 * MIB);
        /// The size of the write buffer of each of the two databases, after which it is flushed. The state's buffer
        /// grows to four times this size during a sale. While the disk cannot keep up, the state's buffers take up to
        /// eight times this size, and the log's up to four times.
        write_buffer_bytes: usize = 64 * MIB, bytes(MIB..=4 * 1024 * MIB);
        /// Memory for rows that are read often when purchases are applied.
        row_cache_bytes: usize = 32 * MIB, bytes(MIB..=4 * 1024 * MIB);
        /// The minimum free space on the data disk. With less, the node is not ready and transfers leadership; when a
        /// majority has less, writes get 503 disk_full. Normal operation resumes with a quarter more. 0 disables it.
        reserve_bytes: usize = 128 * MIB, bytes(0..=1024 * 1024 * MIB);
        /// A node whose syncs take longer than this on average, five seconds in a row, raises the alarm disk_slow. 0
        /// disables it.
        slow_sync_ms: u64 = 500, milliseconds(0..=60_000);
        /// The size of a file that reserves disk space. The node deletes it when the disk is full, to continue for a
        /// while. 0 disables it.
        ballast_bytes: usize = 64 * MIB, bytes(0..=64 * 1024 * MIB);
    }
}

section! {
    /// How commands are batched into log entries. An idle node sends a command at once, without waiting for more.
    Batch = "batch", own {
        /// The maximum number of commands in one entry.
        max_commands: usize = 1_024, count("commands", 1..=65_536);
        /// The maximum size of an entry. At least twice limits.body_bytes, so that every command fits.
        // A batch that crosses to the leader may have 8 MiB, and one command may come on top of these.
        max_bytes: usize = 1_048_576, bytes(65_536..=4_194_304);
        /// The maximum number of commands that wait for a batch. Further ones get 503 with Retry-After at once. Payments
        /// and drops with few waiting commands share a reserve of the same size.
        queue_commands: usize = 16_384, count("commands", 1..=1_000_000);
        /// While the oldest waiting command of a drop is older than this, and not all fit into one entry, its new
        /// requests get 503 with Retry-After at once, because a long queue only adds latency. Payments are exempt,
        /// and the time of an election does not count.
        queue_wait_ms: u64 = 500, milliseconds(10..=60_000);
        /// The maximum number of entries in flight. With one, batches are largest and cheapest. While entries take
        /// over 100 ms, several small ones count as one.
        in_flight: usize = 1, count("entries", 1..=64);
    }
}

section! {
    /// Request sizes, the deadline, and rate limits.
    Limits = "limits", own {
        /// Whether rate limits (429) and the shares per source in drops apply. Size limits and the deadline always apply.
        enabled: bool = true, Boolean;
        /// The maximum size of a request's body; a longer one gets 413. Products, tables and pictures may be larger.
        body_bytes: usize = 65_536, bytes(1_024..=1_048_576);
        /// The maximum size of a request's header, all fields together; a longer one gets 431.
        header_bytes: usize = 16_384, bytes(8_192..=262_144);
        /// The maximum length of the path with its query; a longer one gets 414.
        uri_bytes: usize = 8_192, bytes(256..=65_536);
        /// The maximum time that a request waits for the cluster, before it gets 503. Raise it for slow disks or
        /// distant nodes, and keep the timeouts of proxies and clients above it.
        request_deadline_ms: u64 = 1_800, milliseconds(100..=30_000);
        /// The rate limit of an account in requests per minute, across all nodes: a token bucket with the size
        /// account_burst. Beyond it requests get 429 with Retry-After. After a pause an account can send account_burst
        /// and account_per_minute together in the first minute.
        account_per_minute: u32 = 600, count("requests", 1..=100_000_000);
        /// The size of an account's token bucket: requests that it can send at once, across all nodes.
        account_burst: u32 = 600, count("requests", 1..=100_000_000);
        /// The rate limit of an IPv4 address or an IPv6 /64 in requests per minute, for all its clients: a token bucket
        /// with the size address_burst.
        address_per_minute: u32 = 30_000, count("requests", 1..=100_000_000);
        /// The size of an IP address's token bucket. Many clients may share an IP address: a school, a train,
        /// carrier-grade NAT.
        address_burst: u32 = 15_000, count("requests", 1..=100_000_000);
        /// Consecutive wrong passwords for an account, across all nodes, before it is throttled. Then each further one
        /// doubles the waiting time from four seconds up to a minute, and earlier sign-ins get 429.
        sign_in_failures: u32 = 3, count("attempts", 1..=1_000);
        /// Wrong passwords from one IP address, for any accounts, before it is throttled. A tenth of them is restored
        /// every minute.
        sign_in_failures_address: u32 = 100, count("attempts", 10..=1_000_000);
        /// Guest accounts that one IP address can create at once, across all nodes, and separately the emails that it can
        /// request, such as sign-in codes. A tenth of them is restored every minute.
        guests_address: u32 = 500, count("accounts", 10..=100_000_000);
        /// Payments that one network (an IPv4 address or an IPv6 /56) can start at once, across all nodes, for accounts
        /// that had a decline within the last hour. A tenth of them is restored every minute.
        payments_after_decline_address: u32 = 100, count("payments", 10..=100_000_000);
        /// Networks that may hold more than one source's share of a drop: a campus, a venue, or a server that orders for
        /// its customers. 127.0.0.1 and ::1 are always exempt. Rate limits still apply.
        share_exempt_networks: Vec<IpNetwork> = Vec::new(), IpNetworks;
        /// Email domains, with their subdomains, that may hold more than one source's share of a drop. Well-known mail
        /// providers are always exempt.
        share_exempt_domains: Vec<String> = Vec::new(), EmailDomains;
    }
}

section! {
    /// Tokens and passwords.
    Auth = "auth", own {
        /// The lifetime of an access token.
        access_token_seconds: u64 = 900, seconds(10..=900);
        /// The lifetime of a refresh token; each use returns a new one.
        refresh_token_seconds: u64 = 2_592_000, seconds(60..=31_536_000);
        /// The age at which a signing key is replaced; tokens that it signed stay valid until they expire. 0 leaves it
        /// to operators.
        rotate_keys_days: u64 = 30, count("days", 0..=3_650);
        /// Passwords hashed at the same time. Each keeps a CPU busy for about 20 milliseconds.
        password_hash_threads: usize = 2, count("threads", 1..=64);
        /// Passwords that may wait to be hashed, each on a connection; further sign-ins get 503 with Retry-After at
        /// once.
        password_hash_queue: usize = 10_000, count("sign-ins", 1..=100_000);
        /// Memory for hashing one password (argon2id). The default is the minimum that OWASP recommends; lower values
        /// are for tests only.
        password_memory_kib: u32 = 19_456, count("KiB", 64..=1_048_576);
        /// Iterations over that memory (argon2id).
        password_passes: u32 = 2, count("passes", 1..=16);
        /// Number of tokens whose signature is cached as verified, so that it is not verified for each request.
        verification_cache_entries: usize = 65_536, count("tokens", 1..=16_777_216);
    }
}

section! {
    /// The audit trail.
    Audit = "audit", own {
        /// How long records are kept. Trimming is recorded too, with the hash from which the remaining chain follows.
        /// The leader's value applies to the cluster, so all nodes should have the same.
        keep_days: u64 = 400, count("days", 1..=36_500);
    }
}

/// The payment gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PaymentGateway {
    /// The test gateway built into every cluster. No money is moved.
    Sandbox,
    /// Stripe, or a service with a compatible API.
    Stripe,
}

const GATEWAYS: &[(&str, PaymentGateway)] = &[("sandbox", PaymentGateway::Sandbox), ("stripe", PaymentGateway::Stripe)];

const FILE: Text = Text { allowed: "the path of a file, or nothing", rule: |_| true };

section! {
    /// The payment gateway, and its timeouts. The section must be the same on every node.
    Payments = "payments", own {
        /// "sandbox" is the test gateway built into the cluster, "stripe" uses Stripe's API.
        gateway: PaymentGateway = PaymentGateway::Sandbox, OneOf(GATEWAYS);
        /// The URL of Stripe's API.
        stripe_url: String = "https://api.stripe.com".to_owned(), Text {
            allowed: "a URL that begins with https:// or http://, without a path",
            rule: |text| is_origin(text),
        };
        /// The file whose only line is Stripe's secret key. It is a file to keep secrets out of the configuration.
        stripe_key_file: String = String::new(), FILE;
        /// Stripe's publishable key, for the card field on the shop's pages. Without it they cannot take cards.
        stripe_publishable_key: String = String::new(), Text {
            allowed: "a key that begins with pk_, or nothing",
            rule: |text| text.is_empty() || text.starts_with("pk_"),
        };
        /// The page to which the bank sends a buyer back after authentication (3-D Secure). When empty, it is the list of
        /// orders below `http.public_url`. Without either, Stripe cannot redirect buyers to their bank.
        stripe_return_url: String = String::new(), Text { allowed: "an address, or nothing", rule: |_| true };
        /// The file with the signing secrets of Stripe's webhooks, one per line: the current one and, during a
        /// rotation, the previous one. Without it webhooks are rejected and payments are polled, which is sufficient.
        stripe_webhook_secrets_file: String = String::new(), FILE;
        /// The same for the webhook endpoint that receives the events of creators' Stripe accounts, with
        /// sellers.payment = "connect".
        stripe_connect_webhook_secrets_file: String = String::new(), FILE;
        /// The minimum time that units stay reserved after the start of a payment, so that the buyer can complete 3-D
        /// Secure. A network that has never paid in a drop with shares gets less if others would wait too long.
        hold_seconds: u64 = 300, seconds(5..=86_400);
        /// The maximum time after which a cancelled payment releases its units, even if the gateway has not responded.
        /// If the charge turns out to have succeeded, it is refunded.
        give_up_seconds: u64 = 900, seconds(5..=604_800);
        /// The timeout of a request to the gateway. Its outcome is then unknown, and is queried.
        call_timeout_ms: u64 = 10_000, milliseconds(100..=120_000);
        /// The maximum number of concurrent new charges and refunds, by the leader. As many charges that are resumed or
        /// cancelled, and a quarter as many polls, come on top.
        concurrency: usize = 64, count("calls", 1..=10_000);
        /// Stripe's limit for requests of one kind (create, confirm or query a payment) per second, which all nodes
        /// share. For all kinds together it is four times as many, or the same number with a test key. Stripe allows
        /// 25, and more for some accounts.
        calls_per_second: u32 = 25, count("calls", 1..=10_000);
        /// The maximum delay between two attempts, and between two queries of a payment that waits for its buyer.
        retry_max_ms: u64 = 15_000, milliseconds(100..=3_600_000);
    }
}

/// Whether a text is `http(s)://host[:port]`.
fn is_origin(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    rest.is_some_and(|host| !host.is_empty() && !host.contains(['/', '?', '#', '@', ' ']))
}

section! {
    /// Shipping addresses. The section must be the same on every node.
    Delivery = "delivery", own {
        /// How long a shipping address is kept after its order was shipped. Then every node destroys the key that it is
        /// encrypted with, and no copy can be read any more, not even in backups.
        keep_address_days: u32 = 90, count("days", 1..=3_650);
    }
}

section! {
    /// Email through an SMTP relay. The section must be the same on every node.
    Mail = "mail", own {
        /// The relay: smtps://host with TLS from the start (port 465), or smtp://host with STARTTLS (port 587). Only a
        /// relay on this machine, as smtp://127.0.0.1:25, is used without TLS. Without a relay no email is sent.
        server: String = String::new(), Text {
            allowed: "smtps://host or smtp://host, with an optional port, or nothing",
            rule: |text| text.is_empty() || is_relay(text),
        };
        /// The SMTP user name, if the relay needs one.
        user: String = String::new(), Text { allowed: "a name, or nothing", rule: |_| true };
        /// The file whose only line is the SMTP password. It is a file to keep secrets out of the configuration.
        password_file: String = String::new(), FILE;
        /// The sender of codes, receipts and offers, as in "Live Drops <orders@shop.example>".
        from: String = String::new(), SENDER;
        /// The sender of openings, reminders and invitations, so that complaints about them do not delay receipts. By
        /// default the same.
        news_from: String = String::new(), SENDER;
        /// Another relay for openings, reminders and invitations, such as smtp://smtp-broadcasts.postmarkapp.com. It gets
        /// only `news_user`, never `user`. By default the same relay.
        news_server: String = String::new(), Text {
            allowed: "smtps://host or smtp://host, with an optional port, or nothing",
            rule: |text| text.is_empty() || is_relay(text),
        };
        /// Another SMTP user name for openings, reminders and invitations.
        news_user: String = String::new(), Text { allowed: "a name, or nothing", rule: |_| true };
        /// The file whose only line is the password of `news_user`.
        news_password_file: String = String::new(), FILE;
        /// Headers for openings, reminders and invitations, as in "X-PM-Message-Stream: broadcast".
        news_headers: String = String::new(), Text {
            allowed: "a header whose name begins with X- on each line, in ASCII, or nothing",
            rule: |text| text.lines().all(is_custom_header),
        };
        /// The file whose only line is the password with which the relay reports bounces to /v1/webhooks/mail: at least
        /// 20 characters, the same on all nodes. Without it that route is closed.
        bounce_secret_file: String = String::new(), FILE;
        /// How many emails the relay allows per second, for the whole cluster.
        per_second: u32 = 10, count("mails", 1..=10_000);
        /// How many emails the relay allows in 24 hours, for the whole cluster. 0 if it has no such quota.
        per_day: u32 = 0, count("mails", 0..=1_000_000_000);
        /// The part of `per_day` that is kept for codes, receipts and offers. Openings and reminders wait once the rest
        /// is used, and invitations once half of the rest is.
        reserve_percent: u32 = 25, count("percent", 1..=90);
    }
}

const SENDER: Text = Text {
    allowed: "an email address, or a name followed by one in angle brackets, or nothing",
    rule: |text| text.is_empty() || text.contains('@'),
};

fn is_custom_header(line: &str) -> bool {
    let Some((name, value)) = line.split_once(':') else { return false };
    let is_name = name.to_ascii_lowercase().starts_with("x-") && name.len() <= 76;
    let is_value = !value.trim().is_empty() && value.bytes().all(|byte| byte == b' ' || byte.is_ascii_graphic());
    is_name && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-') && is_value
}

/// Whether a text is `smtp(s)://host[:port]`.
fn is_relay(text: &str) -> bool {
    let rest = text.strip_prefix("smtps://").or_else(|| text.strip_prefix("smtp://"));
    // A colon within brackets belongs to an IPv6 address.
    let has_good_port = |rest: &str| match rest.rsplit_once(':') {
        Some((_, port)) if !port.ends_with(']') => has_port(rest),
        _ => true,
    };
    rest.is_some_and(|rest| !rest.is_empty() && !rest.contains(['/', '?', '#', '@', ' ']) && has_good_port(rest))
}

/// The beacon "quicknet" of the League of Entropy, as two of its members pass it on.
const QUICKNET_URLS: &str = "https://api.drand.sh/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971 \
                             https://drand.cloudflare.com/52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971";
const QUICKNET_KEY: &str = "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d10\
                            64510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991e\
                            f5ece45a";

section! {
    /// The public randomness that decides draws. The section must be the same on every node.
    Draws = "draws", own {
        /// The URLs from which the leader fetches the beacon's rounds, tried in turn. Without any, rounds must be
        /// submitted with `livedropctl draw beacon`.
        beacon_urls: String = QUICKNET_URLS.to_owned(), Text {
            allowed: "URLs that begin with https:// or http://, separated by spaces, or nothing",
            rule: |text| text.trim().is_empty() || is_url_list(text),
        };
        /// The beacon's public key. Draws that were announced keep theirs.
        beacon_key: String = QUICKNET_KEY.to_owned(), Text {
            allowed: "192 hexadecimal digits",
            rule: |text| text.len() == 192 && text.bytes().all(|byte| byte.is_ascii_hexdigit()),
        };
        /// The time of its first round, as a Unix timestamp.
        beacon_genesis: u64 = 1_692_803_367, seconds(0..=4_294_967_295);
        /// The time between two rounds.
        beacon_period_seconds: u64 = 3, seconds(1..=3_600);
    }
}

section! {
    /// The shop's branding and legal pages. The section must be the same on every node.
    Shop = "shop", own {
        /// The name, on pages, in emails and where links are shared.
        name: String = "Live Drops".to_owned(), Text {
            allowed: "a name of at most 60 characters",
            rule: |text| !text.trim().is_empty() && text.chars().count() <= 60 && !text.contains(char::is_control),
        };
        /// The logo, which is shown instead of the name: an SVG or PNG file of at most 256 KiB. Letters in an SVG must
        /// be outlines.
        logo: String = String::new(), FILE;
        /// The colour of the shop's buttons, and of creators who have chosen none. Text stays readable with any colour.
        accent: String = String::new(), Text {
            allowed: "a colour such as #1f6f54, or nothing",
            rule: |text| text.is_empty() || is_colour(text),
        };
        /// The support contact, shown on every page and in emails.
        contact: String = String::new(), Text {
            allowed: "an email address, or a URL that begins with https://, or nothing",
            rule: |text| {
                let is_mail = text.contains('@') && !text.contains([':', '/', ' ']);
                text.is_empty() || is_mail || text.starts_with("https://") && is_address(text)
            },
        };
        /// The page of your own site that signs buyers in with a customer session. "Sign in" leads there, with the path
        /// to come back to in the parameter next, and every page links to that site.
        sign_in_url: String = String::new(), Text {
            allowed: "a URL without a fragment, or nothing",
            rule: |text| text.is_empty() || is_address(text) && !text.contains('#'),
        };
        /// A folder with Markdown files: terms, legal notice, privacy. Each is a page that every other page and all
        /// emails link to, in the order of the file names.
        pages: String = String::new(), Text { allowed: "the path of a folder, or nothing", rule: |_| true };
        /// The time zone of new drops whose times name none. Emails and receipts show times and dates in the drop's
        /// time zone.
        time_zone: String = "UTC".to_owned(), Text {
            allowed: "a time zone such as Europe/Berlin",
            rule: |text| {
                let is_letter = |byte: u8| byte.is_ascii_alphanumeric() || b"/_+-".contains(&byte);
                (1..=64).contains(&text.len()) && text.bytes().all(is_letter)
            },
        };
    }
}

/// Whether a text is a colour as `#1f6f54`.
fn is_colour(text: &str) -> bool {
    let digits = text.strip_prefix('#').unwrap_or_default();
    digits.len() == 6 && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Where new pictures are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum PictureStore {
    /// On the disk of every node.
    Nodes,
    /// In a bucket.
    S3,
}

const PICTURE_STORES: &[(&str, PictureStore)] = &[("nodes", PictureStore::Nodes), ("s3", PictureStore::S3)];

section! {
    /// Pictures that creators upload. The section must be the same on every node. Pictures stay where they were stored
    /// when `store` changes, so the options of a bucket are needed as long as there are pictures in it.
    Pictures = "pictures", own {
        /// "nodes" stores new pictures on the disk of every node, "s3" in a bucket of Amazon S3 or a compatible
        /// service.
        store: PictureStore = PictureStore::Nodes, OneOf(PICTURE_STORES);
        /// The maximum size of all pictures of one creator.
        quota_bytes: usize = 1024 * MIB, bytes(MIB..=1024 * 1024 * MIB);
        /// Disk space of a node for copies of pictures that are in a bucket. The oldest copies are deleted.
        cache_bytes: usize = 1024 * MIB, bytes(0..=1024 * 1024 * MIB);
        /// The time limit for converting an upload. Conversions run at low priority, so a busy node may need more.
        conversion_timeout_ms: u64 = 30_000, milliseconds(1_000..=3_600_000);
        /// The URL of the service, for example https://s3.eu-central-1.amazonaws.com.
        s3_url: String = String::new(), Text {
            allowed: "a URL that begins with https:// or http://, without a path, or nothing",
            rule: |text| text.is_empty() || is_origin(text),
        };
        /// The name of the bucket.
        s3_bucket: String = String::new(), Text {
            allowed: "letters, digits, -, _ and ., or nothing",
            rule: |text| text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)),
        };
        /// The region, as part of each signature. Most services without regions accept the default.
        s3_region: String = "us-east-1".to_owned(), Text {
            allowed: "letters, digits and -",
            rule: |text| {
                !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
            },
        };
        /// The file with the id of an access key in its first line, and the secret of the key in its second. It is a
        /// file to keep secrets out of the configuration.
        s3_keys_file: String = String::new(), FILE;
    }
}

section! {
    /// The delivery of webhooks to creators' servers.
    Webhooks = "webhooks", own {
        /// Whether endpoints may use plain http and private addresses. Creators could then make the nodes send requests
        /// into their internal network: only for tests, or if every creator is trusted.
        allow_private: bool = false, Boolean;
        /// The timeout of a delivery, which is then retried later.
        timeout_ms: u64 = 15_000, milliseconds(100..=60_000);
        /// The maximum number of concurrent deliveries, by the leader. One creator gets at most half of them, and
        /// deliveries that take longer than half a second no longer count, so that slow endpoints do not delay others.
        concurrency: usize = 16, count("deliveries", 1..=1_000);
    }
}

section! {
    /// The event feed, and the streams that follow it.
    Events = "events", own {
        /// The maximum length of the feed, in log entries. The leader's value applies to the cluster, so all nodes
        /// should have the same.
        keep_entries: u64 = 100_000, count("entries", 1_000..=100_000_000);
        /// The maximum age of events in the feed. The last thousand entries are always kept.
        keep_hours: u64 = 168, count("hours", 1..=8_760);
        /// The approximate maximum size of the feed.
        keep_bytes: usize = 2_147_483_648, bytes(1_048_576..=1_099_511_627_776);
        /// Memory for the newest part of the feed, from which reconnecting streams are served without reading the disk.
        buffer_bytes: usize = 67_108_864, bytes(65_536..=4_294_967_296);
        /// The maximum number of open streams; further ones get 503, and pages poll instead. Streams use at most four
        /// fifths of http.max_connections.
        streams: usize = 20_000, count("streams", 1..=1_000_000);
        /// The maximum number of streams per account; further ones get 429. Only if limits.enabled.
        streams_per_account: usize = 5, count("streams", 1..=1_000_000);
        /// The maximum number of streams without sign-in per IP address (for IPv6 per /64); further ones get 429,
        /// and pages poll instead. Streams of accounts do not count. Many clients may share an IP address: a school,
        /// carrier-grade NAT, or everybody behind a proxy that is missing in http.trusted_proxies. Only if limits.enabled.
        streams_per_address: usize = 1_000, count("streams", 1..=1_000_000);
        /// The interval of heartbeats on idle streams.
        heartbeat_ms: u64 = 15_000, milliseconds(100..=60_000);
        /// A stream whose client reads nothing for this long is disconnected.
        stalled_ms: u64 = 30_000, milliseconds(1_000..=600_000);
    }
}

section! {
    /// The search index of the node, in the folder `search` of its data directory. It can be deleted at any time: the
    /// node rebuilds it from the products.
    Search = "search", own {
        /// Whether this node serves searches and maintains an index.
        enabled: bool = true, Boolean;
        /// Memory for uncommitted changes. More memory rebuilds an index in fewer steps.
        writer_bytes: usize = 24 * MIB, bytes(15 * MIB..=1024 * MIB);
        /// How long a change may wait to be committed together with others: approximately the delay until it can be
        /// found. The opening of a drop may wait for three seconds, which leaves the CPU to its buyers.
        commit_interval_ms: u64 = 300, milliseconds(50..=10_000);
    }
}

/// The kind of caches in front of the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum CdnProvider {
    /// There are none, or they are not purged.
    None,
    /// Cloudflare, or a service with a compatible API.
    Cloudflare,
    /// Caches that are purged by surrogate key, such as Varnish with xkey.
    Generic,
}

const PROVIDERS: &[(&str, CdnProvider)] =
    &[("none", CdnProvider::None), ("cloudflare", CdnProvider::Cloudflare), ("generic", CdnProvider::Generic)];

section! {
    /// The caches in front of the cluster, which the leader purges after changes. The section must be the same on every
    /// node.
    Cdn = "cdn", own {
        /// "cloudflare" uses Cloudflare's API, "generic" sends PURGE requests with surrogate keys, as supported by
        /// Varnish with xkey.
        provider: CdnProvider = CdnProvider::None, OneOf(PROVIDERS);
        /// For "cloudflare" the URL of its API, up to the version; for "generic" the URL of each cache, separated by
        /// spaces.
        base_url: String = "https://api.cloudflare.com/client/v4".to_owned(), Text {
            allowed: "URLs that begin with https:// or http://, separated by spaces",
            rule: |text| is_url_list(text),
        };
        /// The zone id, for "cloudflare".
        zone: String = String::new(), Text {
            allowed: "letters, digits, - and _, or nothing",
            rule: |text| text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)),
        };
        /// The file whose only line is the API token: "cloudflare" needs one that may purge the zone, "generic" sends
        /// it if there is one. It is a file to keep secrets out of the configuration.
        token_file: String = String::new(), Text { allowed: "the path of a file, or nothing", rule: |_| true };
        /// The timeout of a request, which is then retried later.
        timeout_ms: u64 = 10_000, milliseconds(100..=60_000);
    }
}

fn is_url_list(text: &str) -> bool {
    let is_address = |text: &str| {
        let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
        rest.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/'))
    };
    text.split_whitespace().next().is_some() && text.split_whitespace().all(is_address)
}

/// The format of log lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum LogFormat {
    /// Readable text.
    Text,
    /// One JSON object per line.
    Json,
}

section! {
    /// The server's log on standard error.
    Log = "log", own {
        /// "text" for people, "json" for one object per line.
        format: LogFormat = LogFormat::Text, OneOf(&[("text", LogFormat::Text), ("json", LogFormat::Json)]);
        /// The log level (error, warn, info, debug, trace), or levels by module, for example "info,openraft=warn".
        filter: String = "info,openraft=warn".to_owned(),
            Text { allowed: "a level or a list of module=level", rule: |text| !text.trim().is_empty() };
    }
}

section! {
    /// The export of metrics and traces, and records of failed requests. `/metrics` is always available.
    Telemetry = "telemetry", own {
        /// The address of a Datadog agent, or another DogStatsD server, to which all metrics are sent by UDP. Empty to
        /// send nothing.
        dogstatsd: String = String::new(),
            Text { allowed: "host:port, or nothing", rule: |text| text.is_empty() || has_port(text) };
        /// The interval at which metrics are sent there.
        dogstatsd_interval_ms: u64 = 10_000, milliseconds(100..=300_000);
        /// The URL of an OpenTelemetry collector (OTLP over HTTP), without the path /v1/traces, which is added. If it
        /// is empty, OTEL_EXPORTER_OTLP_ENDPOINT is used; without that, there are no traces.
        otlp: String = String::new(), Text {
            allowed: "a URL that begins with http:// or https://, or nothing",
            rule: |text| text.is_empty() || is_address(text),
        };
        /// One in this many requests is traced. 0 traces only those whose clients request it.
        trace_one_in: u64 = 100, count("requests", 0..=1_000_000_000);
        /// Whether a client's `traceparent` decides if its request is traced. Turn it off so that clients cannot cause
        /// tracing costs.
        trace_callers: bool = true, Boolean;
        /// The maximum number of spans that wait for the collector; further ones are dropped and counted.
        trace_queue_spans: usize = 8_192, count("spans", 64..=1_000_000);
        /// Slower requests are logged with a breakdown of their time, and recorded like failed ones.
        slow_request_ms: u64 = 1_000, milliseconds(1..=3_600_000);
        /// The number of records of failed requests; there are as many again for rejected ones (4xx). The oldest are
        /// dropped.
        errors: usize = 4_096, count("moments", 0..=1_000_000);
    }
}

fn has_port(text: &str) -> bool {
    text.rsplit_once(':').is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok_and(|port| port > 0))
}

fn is_address(text: &str) -> bool {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
    rest.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/')) && !text.contains(char::is_whitespace)
}
