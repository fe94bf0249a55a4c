//! All errors are reported at once, with path, source and what to do.

use expect_test::{Expect, expect};
use livedrop_config::{Flags, NodeConfig};

pub(super) const ONE_MEMBER: &str = r#"
[cluster]
id = "shop"
members = [{ id = 1, peer = "127.0.0.1:9090", http = "http://127.0.0.1:8080" }]
"#;

pub(super) fn load(text: &str, environment: &[(&str, &str)], flags: Flags) -> Result<NodeConfig, String> {
    let environment = environment.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    NodeConfig::parse(Some(("shop.toml", text)), environment, flags).map_err(|errors| errors.to_string())
}

fn expect_errors(text: &str, environment: &[(&str, &str)], expected: &Expect) {
    let errors = load(text, environment, Flags::default()).expect_err("this must be refused");
    expected.assert_eq(&errors);
}

#[test]
fn flags_override_the_environment_which_overrides_the_file() {
    let text = format!("{ONE_MEMBER}[raft]\nheartbeat_ms = 50\nkeep_entries = 1\nsnapshot_every_entries = 1000\n");
    let environment = [("LIVEDROP_RAFT__HEARTBEAT_MS", "60"), ("LIVEDROP_RAFT__KEEP_ENTRIES", "2")];
    let flags = Flags::default().set("--set", "raft.heartbeat_ms", "70");
    let config = load(&text, &environment, flags).expect("it is valid");
    assert_eq!(config.raft.heartbeat_ms, 70);
    assert_eq!(config.raft.keep_entries, 2);
    assert_eq!(config.raft.snapshot_every_entries, 1000);
}

#[test]
fn all_errors_of_all_sources_are_reported_at_once() {
    let text = r#"
        colour = "blue"
        [cluster]
        id = "My Shop"
        members = [
            { id = 0, peer = "somewhere", http = "http://127.0.0.1:8081" },
            { id = 2, peer = "127.0.0.1:9092", http = "127.0.0.1:8082", weight = 3 },
        ]
        [raft]
        hartbeat_ms = 100
        heartbeat_ms = 5
        [http]
        listen = "localhost:8080"
        [limits]
        enabled = "yes"
    "#;
    let environment = [("LIVEDROP_HTTP__THREADS", "many"), ("LIVEDROP_LOG_FILTER", "info"), ("LIVEDROP_PORT", "1")];
    expect_errors(
        text,
        &environment,
        &expect![[r#"
        12 errors in the configuration:
          colour (in shop.toml): this is outside of any section. Move it into its section, for example [node] or [http].
          cluster.id (in shop.toml): "My Shop" is not 1 to 64 of a-z, 0-9 and -. Write 1 to 64 of a-z, 0-9 and -.
          cluster.members[0].id (in shop.toml): this is not a whole number of 1 or more. Give each node its own id.
          cluster.members[0].peer (in shop.toml): "somewhere" is not an address. Write host:port, for example 10.0.0.1:9090.
          cluster.members[1].http (in shop.toml): "127.0.0.1:8082" is not an address. Write http://host:port without a path, for example http://10.0.0.1:8080.
          cluster.members[1].weight (in shop.toml): there is no such option. Write { id = 1, peer = "10.0.0.1:9090", http = "http://10.0.0.1:8080" } for each node.
          http.listen (in shop.toml): "localhost:8080" is not an address with a port. Write an IP address and a port, for example 127.0.0.1:8080 or [::]:8080; a name is not resolved here.
          http.threads (from LIVEDROP_HTTP__THREADS): "many" is not a whole number that fits. Write a number of threads, 0 to 256.
          raft.heartbeat_ms (in shop.toml): 5 is not between 10 and 10000. Write a number of milliseconds, 10 to 10000.
          limits.enabled (in shop.toml): "yes" is neither true nor false. Write true or false.
          raft.hartbeat_ms (in shop.toml): there is no such option. Did you mean raft.heartbeat_ms?
          log.filter (from LIVEDROP_LOG_FILTER): a section and its key are joined by two underscores. Write LIVEDROP_LOG__FILTER.
    "#]],
    );
}

#[test]
fn invalid_toml_is_reported_with_its_line() {
    expect_errors(
        "[cluster]\nid = shop\n",
        &[("LIVEDROP_HTTP__THREADS", "x")],
        &expect![[r#"
            2 errors in the configuration:
              line 2 (in shop.toml): this is not valid TOML: string values must be quoted, expected literal string. Correct the file; nothing after this line was read.
              http.threads (from LIVEDROP_HTTP__THREADS): "x" is not a whole number that fits. Write a number of threads, 0 to 256.
        "#]],
    );
}

#[test]
fn an_empty_configuration_lists_the_required_options() {
    expect_errors(
        "",
        &[],
        &expect![[r#"
        2 errors in the configuration:
          cluster.id: this is required. Write 1 to 64 of a-z, 0-9 and -.
          cluster.members: this is required. Write { id = 1, peer = "10.0.0.1:9090", http = "http://10.0.0.1:8080" } for each node.
    "#]],
    );
}

#[test]
fn conflicting_options_are_reported() {
    let text = r#"
        [node]
        id = 4
        [cluster]
        id = "shop"
        members = [
            { id = 1, peer = "127.0.0.1:9091", http = "http://127.0.0.1:8081" },
            { id = 1, peer = "127.0.0.1:9091", http = "http://127.0.0.1:8082" },
        ]
        [http]
        listen = "0.0.0.0:9091"
        [peer]
        listen = "10.1.2.3:9091"
        [raft]
        heartbeat_ms = 200
        election_timeout_min_ms = 400
        election_timeout_max_ms = 500
        [batch]
        max_bytes = 65536
        queue_commands = 10
        [auth]
        refresh_token_seconds = 60
    "#;
    expect_errors(
        text,
        &[],
        &expect![[r#"
            7 errors in the configuration:
              cluster.members (in shop.toml): more than one member has the id 1. Give each node its own id.
              cluster.members (in shop.toml): the address 127.0.0.1:9091 is used more than once. Give each node its own peer and http address.
              raft.election_timeout_max_ms: 500 is less than three heartbeats of 200. Two lost heartbeats must not cause an election: raise it or lower raft.heartbeat_ms.
              raft.election_timeout_max_ms: 500 is less than a heartbeat above raft.election_timeout_min_ms, 400. Without a range between the two, all nodes start elections at the same time: raise it.
              auth.refresh_token_seconds: 60 is not longer than auth.access_token_seconds. A refresh token must outlive the access token that it replaces: raise it.
              batch.max_bytes: 65536 is less than twice limits.body_bytes, 65536. A command with the longest allowed body must fit into an entry: raise it.
              batch.queue_commands: 10 is less than batch.max_commands, 1024. The queue must be able to fill an entry: raise it.
        "#]],
    );
}

#[test]
fn listening_beyond_loopback_must_be_allowed_explicitly() {
    let text = ONE_MEMBER.replace("127.0.0.1:9090", "shop-0.shop:9090");
    expect_errors(
        &text,
        &[],
        &expect![[r#"
            1 error in the configuration:
              peer.listen: 0.0.0.0:9090 can be reached from other machines, and [peer.tls] has no certificates. Create certificates with `livedropctl cert` and name them in [peer.tls]; or listen on 127.0.0.1; or set peer.insecure_beyond_loopback = true in a private network.
        "#]],
    );
    let environment = [("LIVEDROP_PEER__INSECURE_BEYOND_LOOPBACK", "true")];
    let config = load(&text, &environment, Flags::default()).expect("the message arrived");
    assert_eq!(config.peer.listen.to_string(), "0.0.0.0:9090");
}

#[test]
fn listening_beyond_loopback_needs_tls_or_an_explicit_exception_for_each_port() {
    let text = ONE_MEMBER.replace("127.0.0.1", "10.0.0.1");
    expect_errors(
        &text,
        &[],
        &expect![[r#"
            2 errors in the configuration:
              peer.listen: 10.0.0.1:9090 can be reached from other machines, and [peer.tls] has no certificates. Create certificates with `livedropctl cert` and name them in [peer.tls]; or listen on 127.0.0.1; or set peer.insecure_beyond_loopback = true in a private network.
              http.listen: 10.0.0.1:8080 can be reached from other machines, and [http.tls] has no certificate: passwords and tokens would be sent unencrypted. Name a certificate and its key in [http.tls]; or listen on 127.0.0.1; or set http.insecure_beyond_loopback = true behind a proxy that terminates TLS, in a private network.
        "#]],
    );
    let environment =
        [("LIVEDROP_PEER__INSECURE_BEYOND_LOOPBACK", "true"), ("LIVEDROP_HTTP__INSECURE_BEYOND_LOOPBACK", "true")];
    load(&text, &environment, Flags::default()).expect("the message arrived");
    let secured = format!(
        "{}[peer.tls]\nauthority = \"tls/authority.pem\"\ncertificate = \"tls/node-{{id}}.pem\"\nkey = \
         \"tls/node-{{id}}.key\"\n",
        text.replace("http://", "https://")
    );
    let http = [("LIVEDROP_HTTP__TLS__CERTIFICATE", "tls/shop.pem"), ("LIVEDROP_HTTP__TLS__KEY", "tls/shop.key")];
    let config = load(&secured, &http, Flags::default()).expect("both ports have certificates");
    assert_eq!(config.peer.tls.certificate, "tls/node-1.pem");
    assert_eq!(config.http.tls.key, "tls/shop.key");
    let reloaded = load(&config.to_toml(), &[], Flags::default()).expect("the effective configuration loads");
    assert_eq!(reloaded, config);
}

#[test]
fn incomplete_tls_files_are_an_error() {
    let text =
        format!("{ONE_MEMBER}[peer.tls]\nkey = \"node.key\"\nchain = \"x\"\n[http.tls]\ncertificate = \"a.pem\"\n");
    expect_errors(
        &text,
        &[],
        &expect![[r#"
            5 errors in the configuration:
              peer.tls.chain (in shop.toml): there is no such option. Remove it; config.defaults.toml lists every option.
              peer.tls.authority: peer.tls.key is set, but this is not. Name the file, or remove the whole section.
              peer.tls.certificate: peer.tls.key is set, but this is not. Name the file, or remove the whole section.
              http.tls.key: http.tls.certificate is set, but this is not. Name the file, or remove the whole section.
              cluster.members: the HTTP URL of node 1 is http://127.0.0.1:8080, but [http.tls] is on. Write https:// in http of each member.
        "#]],
    );
}

#[test]
fn a_relay_needs_a_sender_and_a_whole_login() {
    for (relay, is_good) in [
        ("smtps://mail.example", true),
        ("smtp://127.0.0.1:2525", true),
        ("smtp://[::1]", true),
        ("smtp://[::1]:25", true),
        ("smtps://mail.example:", false),
        ("smtps://mail.example:mail", false),
        ("smtps://user@mail.example", false),
        ("smtps://", false),
        ("mail.example:25", false),
    ] {
        let text = format!("{ONE_MEMBER}[mail]\nserver = \"{relay}\"\nfrom = \"shop@mail.example\"\n");
        assert_eq!(load(&text, &[], Flags::default()).is_ok(), is_good, "{relay}");
        if is_good {
            let errors =
                load(&format!("{text}[http]\nlisten = \"0.0.0.0:8080\"\n"), &[], Flags::default()).unwrap_err();
            assert!(errors.contains("http.public_url: mail.server is set, but this is not"), "{errors}");
        }
    }
    expect_errors(
        &format!("{ONE_MEMBER}[mail]\nserver = \"smtps://mail.example\"\nuser = \"shop\"\nnews_from = \"news\"\n"),
        &[],
        &expect![[r#"
            3 errors in the configuration:
              mail.news_from (in shop.toml): "news" is not an email address, or a name followed by one in angle brackets, or nothing. Write an email address, or a name followed by one in angle brackets, or nothing.
              mail.from: mail.server is set, but this is not. Write the sender of the shop's emails, for example "Live Drops <orders@shop.example>".
              mail.password_file: mail.user is set, but this is not. A relay needs both a user and a password: set this too, or remove the other option.
        "#]],
    );
}

#[test]
fn the_look_of_the_shop_is_checked() {
    for (option, is_good) in [
        ("accent = \"#1F6f54\"", true),
        ("accent = \"1f6f54\"", false),
        ("accent = \"#1f6\"", false),
        ("accent = \"#1f6f5ä\"", false),
        ("contact = \"help@shop.example\"", true),
        ("contact = \"https://shop.example/help\"", true),
        ("contact = \"http://shop.example\"", false),
        ("contact = \"javascript:alert('@')\"", false),
        ("contact = \"the owner\"", false),
        ("sign_in_url = \"https://club.example/drops?from=shop\"", true),
        ("sign_in_url = \"javascript:alert(1)\"", false),
        ("sign_in_url = \"https://club.example/#sign-in\"", false),
        ("name = \"Harbor Goods\"", true),
        ("name = \" \"", false),
        ("name = \"Harbor\\nGoods\"", false),
        ("time_zone = \"America/Argentina/Buenos_Aires\"", true),
        ("time_zone = \"\"", false),
        ("time_zone = \"Central European Time\"", false),
    ] {
        let text = format!("{ONE_MEMBER}[shop]\n{option}\n");
        assert_eq!(load(&text, &[], Flags::default()).is_ok(), is_good, "{option}");
    }
}

#[test]
fn a_bucket_needs_an_address_a_name_and_a_key() {
    expect_errors(
        &format!("{ONE_MEMBER}[pictures]\nstore = \"s3\"\ns3_bucket = \"pictures\"\n"),
        &[],
        &expect![[r#"
            2 errors in the configuration:
              pictures.s3_url: pictures.store is "s3", but this is not set. Write the URL of the service.
              pictures.s3_keys_file: pictures.store is "s3", but this is not set. Write the id and the secret of an access key, a line each, into a file that only this user can read, and name it here.
        "#]],
    );
    let kept = format!("{ONE_MEMBER}[pictures]\ns3_bucket = \"pictures\"\n");
    load(&kept, &[], Flags::default()).expect("the bucket may still have older pictures");
}

#[test]
fn the_beacon_is_checked_and_needs_no_address() {
    let key = "0f".repeat(96);
    for (option, is_good) in [
        ("beacon_urls = \"\"", true),
        ("beacon_urls = \"https://one.example/a http://127.0.0.1:8090\"", true),
        ("beacon_urls = \"one.example\"", false),
        (format!("beacon_key = \"{key}\"").as_str(), true),
        (format!("beacon_key = \"{key}0f\"").as_str(), false),
        (format!("beacon_key = \"{}0g\"", &key[2..]).as_str(), false),
        ("beacon_period_seconds = 0", false),
    ] {
        let text = format!("{ONE_MEMBER}[draws]\n{option}\n");
        assert_eq!(load(&text, &[], Flags::default()).is_ok(), is_good, "{option}");
    }
}

#[test]
fn members_may_come_from_the_environment() {
    let members = r#"[{ id = 7, peer = "[::1]:9090", http = "http://localhost:8080" }]"#;
    let environment = [("LIVEDROP_CLUSTER__ID", "shop"), ("LIVEDROP_CLUSTER__MEMBERS", members)];
    let config = load("", &environment, Flags::default()).expect("it is valid");
    assert_eq!(config.node.id, 7);
    assert_eq!(config.node.data_dir.to_str(), Some("livedrop-data/7"));
    assert_eq!(config.http.listen.to_string(), "127.0.0.1:8080");
    assert_eq!(config.peer.listen.to_string(), "[::1]:9090");
}

const JOINING_NODE: &str = "[node]\ndata_dir = \"/data\"\n[cluster]\njoin = [\"10.0.0.1:9090\"]\n";

#[test]
fn a_node_that_joins_needs_neither_members_nor_an_id() {
    let config = load(JOINING_NODE, &[], Flags::default()).expect("it is valid");
    assert!(config.cluster.is_joining() && config.cluster.members.is_empty());
    assert_eq!((config.node.id, config.cluster.id.as_str()), (0, ""));
    let reloaded = load(&config.to_toml(), &[], Flags::default()).expect("what is shown can be loaded");
    assert_eq!(reloaded, config);
    let flags = Flags::default().set("--join", "cluster.join_token", "4.c2VjcmV0").set(
        "--data-dir",
        "node.data_dir",
        "/d/{id}",
    );
    let invited = load(JOINING_NODE, &[], flags).expect("the token contains the id");
    assert_eq!((invited.node.id, invited.node.data_dir.to_str()), (4, Some("/d/4")));
}

#[test]
fn the_initial_members_file_also_works_for_a_joining_node() {
    let flags = Flags::default().set("--join", "cluster.join_token", "4.c2VjcmV0").set(
        "--peers",
        "cluster.join",
        "10.0.0.1:9090",
    );
    let config = load(ONE_MEMBER, &[], flags).expect("the initial members do not matter to node 4");
    assert_eq!((config.node.id, config.cluster.members.len()), (4, 0));
}

#[test]
fn a_joined_node_that_lacks_its_flags_is_told_to_repeat_them() {
    let flags = || Flags::default().set("--node-id", "node.id", "4");
    let errors = load(ONE_MEMBER, &[], flags()).expect_err("it is no initial member");
    assert!(errors.contains("start it with the same --peers, --data-dir"), "{errors}");

    let advised = flags().set("--peers", "cluster.join", "10.0.0.1:9090");
    assert_eq!(load(ONE_MEMBER, &[], advised).expect("it needs no token").node.id, 4);
}

#[test]
fn the_join_token_and_addresses_are_validated() {
    let both = format!("{ONE_MEMBER}join = [\"10.0.0.1:9090\", \"nowhere\"]\n");
    expect_errors(
        &both,
        &[],
        &expect![[r#"
            1 error in the configuration:
              cluster.join (in shop.toml): "nowhere" is not an address. Write a list such as ["10.0.0.1:9090", "10.0.0.2:9090"]; in a variable 10.0.0.1:9090,10.0.0.2:9090.
        "#]],
    );
    let both = format!("{ONE_MEMBER}join = [\"10.0.0.1:9090\"]\n");
    expect_errors(
        &both,
        &[("LIVEDROP_CLUSTER__JOIN_TOKEN", "4")],
        &expect![[r#"
            1 error in the configuration:
              cluster.join_token (from LIVEDROP_CLUSTER__JOIN_TOKEN): "4" is not a token of `livedropctl member add`: the node's id, a dot and the secret; or nothing. Write a token of `livedropctl member add`: the node's id, a dot and the secret; or nothing.
        "#]],
    );
    expect_errors(
        &format!("{ONE_MEMBER}join_token = \"4.c2VjcmV0\"\n"),
        &[],
        &expect![[r#"
            1 error in the configuration:
              cluster.join_token: there is a join token, but no member to contact. Name the peer addresses of members with --peers or cluster.join; `livedropctl member add` shows both.
        "#]],
    );
    expect_errors(
        &JOINING_NODE.replace("/data", "/data/{id}"),
        &[],
        &expect![[r#"
            1 error in the configuration:
              node.data_dir: without a join token, {id} has no value. Write the directory of this node, or pass its token with --join.
        "#]],
    );
}

#[test]
fn contradictory_limits_cause_warnings_and_defaults_do_not() {
    assert_eq!(load(ONE_MEMBER, &[], Flags::default()).expect("it is valid").warnings(), []);
    let text = format!(
        "{ONE_MEMBER}[http]\nmax_connections = 5000\n[limits]\naccount_burst = 20000\nsign_in_failures = 200\n\
         [events]\nstreams_per_address = 3000\n"
    );
    let config = load(&text, &[], Flags::default()).expect("it is valid");
    let doubts: Vec<String> = config.warnings().iter().map(ToString::to_string).collect();
    expect![[r#"
        events.streams: 20000 is more than four fifths of http.max_connections, 4000. This limit is never reached: raise http.max_connections.
        auth.password_hash_queue: 10000 is more than half of the connections that streams leave, 500. People who wait to sign in could keep buyers from connecting: raise http.max_connections.
        limits.account_burst: 20000 is more than limits.address_burst, 15000. An account that uses one IP address never reaches its own limit: raise the limit per IP address.
        limits.sign_in_failures: 200 is more than limits.sign_in_failures_address, 100. Wrong passwords for one account would block all users at the same IP address: raise the limit per IP address.
        events.streams_per_address: 3000 is more than half of the node's streams, 2000. Two IP addresses could use all streams of the node: lower it.
    "#]]
    .assert_eq(&(doubts.join("\n") + "\n"));
    let off = load(&text, &[("LIVEDROP_LIMITS__ENABLED", "false")], Flags::default()).expect("it is valid");
    assert_eq!(off.warnings().len(), 2, "disabled limits cause no warnings");
}

#[test]
fn a_file_in_another_encoding_is_named_as_one() {
    let file = tempfile::NamedTempFile::new().expect("there is a folder for it");
    std::fs::write(file.path(), b"# Z\xfcrich\n").expect("it can be written");
    let errors = NodeConfig::load(Some(file.path()), std::iter::empty(), Flags::default()).expect_err("it is no TOML");
    assert!(errors.to_string().contains("not in UTF-8, as TOML requires. Save it as UTF-8."), "{errors}");
}

#[test]
fn public_ports_need_a_domain_and_ports_of_their_own() {
    let domain = |url: &str, https: &str| -> Result<Option<String>, Vec<String>> {
        let text = format!("{ONE_MEMBER}[http]\npublic_url = \"{url}\"\n[https]\n{https}");
        let config = NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default());
        let paths = config.as_ref().map_err(|errors| errors.0.iter().map(|error| error.path.clone()).collect());
        paths.map(NodeConfig::https_domain)
    };
    let on = "listen = \"[::]:443\"\n";
    assert_eq!(domain("https://Shop.example:8443", on), Ok(Some("shop.example".to_owned())));
    assert_eq!(domain("https://shop.example", "listen = \"\""), Ok(None));
    for url in
        ["", "http://shop.example", "https://10.0.0.1", "https://[::1]", "https://*.a.example", "https://ü.example"]
    {
        assert_eq!(domain(url, on), Err(vec!["http.public_url".to_owned()]), "{url}");
    }
    for (https, path) in [
        ("listen = \"[::]:8080\"".to_owned(), "https.listen"),
        (format!("{on}redirect_listen = \"0.0.0.0:443\""), "https.redirect_listen"),
        (format!("{on}acme_directory = \"http://ca.example/directory\""), "https.acme_directory"),
        (format!("{on}acme_contact = \"mailto:ops@shop.example\""), "https.acme_contact"),
    ] {
        assert_eq!(domain("https://shop.example", &https), Err(vec![path.to_owned()]), "{https}");
    }
}
