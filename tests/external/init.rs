//! `livedropd init`: its files and errors, its own HTTPS, its Caddyfile in a real Caddy, and its node growing to three.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};

use anyhow::ensure;
use livedrop_harness::api::{Account, Api, PASSWORD};
use livedrop_harness::cluster::{KilledOnDrop, Ports, STATE_TIMEOUT, binary};
use livedrop_harness::edge::{Caddy, StubBackends, StubResponse};
use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::wait;
use livedrop_scenarios::private_metrics;
use serde_json::Value;
use tempfile::TempDir;

use super::package::successful_output;

const DOMAIN: &str = "shop.example";
const SANDBOX: &str = "shop.example --contact help@shop.example --sandbox";

pub fn tests() -> Vec<Trial> {
    let caddy = || Caddy::require().err().map(|error| error.to_string());
    let script = (!is_installed("script")).then(|| "script, of util-linux, is not installed".to_owned());
    vec![
        external_test("init_writes_a_safe_configuration_and_overwrites_nothing", None, writes_a_safe_configuration),
        external_test("init_leaves_every_choice_to_the_built_in_defaults", None, writes_only_its_answers),
        external_test("init_prints_lines_that_work_when_pasted_at_once", None, prints_lines_to_paste),
        external_test("init_names_bad_input_and_leaves_no_files", None, names_bad_input),
        external_test("init_with_https_writes_no_caddyfile_and_names_the_terms", None, configures_https),
        external_test("init_with_https_finds_used_ports_and_bad_input_before_it_writes", None, checks_https_input),
        external_test("init_asks_on_a_terminal_until_an_answer_is_valid", script, asks_on_a_terminal),
        external_test("init_serves_https_with_hsts_and_event_streams_through_caddy", caddy(), serves_through_caddy),
        external_test("init_keeps_metrics_inside_with_caddy", caddy(), caddy_hides_metrics),
        external_test("init_makes_a_node_that_grows_to_three_while_it_sells", None, grows_while_it_sells),
    ]
}

/// A working directory with an operator's secrets and pages. `init` writes into its subdirectory `shop`.
struct Workspace {
    folder: TempDir,
    ports: Ports,
}

impl Workspace {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("legal")).unwrap();
        for (name, text) in [
            ("key", "\u{feff}sk_live_hidden\r\n"),
            ("webhook", "whsec_hidden\n"),
            ("password", "a \"hidden\" one\n"),
            ("legal/10-terms.md", "# Terms\n"),
        ] {
            fs::write(folder.path().join(name), text).unwrap();
        }
        Workspace { folder, ports: Ports::reserve(6).unwrap() }
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join("shop").join(name)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    /// `arguments` are separated by spaces.
    fn livedropd(&self, arguments: &str) -> Command {
        let mut command = Command::new(binary::find("livedropd").unwrap());
        command.current_dir(self.folder.path()).args(arguments.split_whitespace());
        command
    }

    fn init(&self, arguments: &str) -> Command {
        let (http, peer) = (self.ports.port(0), self.ports.port(1));
        self.livedropd(&format!("init --dir shop --http-port {http} --peer-port {peer} {arguments}"))
    }

    /// The name is never looked up in DNS.
    fn init_with_https(&self, arguments: &str) -> Command {
        let (secure, plain) = (self.ports.port(2), self.ports.port(3));
        self.init(&format!(
            "shop.localhost --contact help@shop.example --sandbox --https --https-listen 127.0.0.1:{secure} \
             --redirect-listen 127.0.0.1:{plain} {arguments}"
        ))
    }

    /// With the settings that `init` wrote for it.
    fn livedropctl(&self, arguments: &str) -> Command {
        let mut command = Command::new("sh");
        command.current_dir(self.folder.path()).args(["-c", r#"set -a; . shop/livedropctl.env; exec "$0" "$@""#]);
        command.arg(binary::find("livedropctl").unwrap()).args(arguments.split_whitespace());
        command
    }

    async fn start_node(&self, url: &str, arguments: &str) -> KilledOnDrop {
        let log = self.folder.path().join("nodes.log");
        let mut command =
            self.livedropd(&format!("--config shop/livedrop.toml --set storage.ballast_bytes=0 {arguments}"));
        // Passwords are hashed at a low priority, so beside other tests the usual cost can outlast a client's timeout.
        command.env("LIVEDROP_AUTH__PASSWORD_MEMORY_KIB", "64").env("LIVEDROP_AUTH__PASSWORD_PASSES", "1");
        command.stderr(File::options().create(true).append(true).open(&log).unwrap());
        let node = KilledOnDrop(command.spawn().unwrap());
        let ready = wait::until("the node to be ready", STATE_TIMEOUT, async || {
            Api::new()?.get(&format!("{url}/readyz"), None).await?.expect_status(200, "readyz")
        });
        ready.await.unwrap_or_else(|error| panic!("{error:#}\n{}", fs::read_to_string(&log).unwrap()));
        node
    }

    /// Opens a drop of a creator that the first operator has approved. Returns its id and a buyer.
    async fn open_drop(&self, api: &Api, url: &str) -> (String, Account) {
        let create = format!("account create --role operator --email olga@example.com --password {PASSWORD}");
        successful_output(self.livedropctl(&create).output());
        let creator = api.open_account(url, "nora", "creator").await.unwrap();
        let product = api.create_product(url, &creator).await.unwrap();
        let refusal = api.open_drop(url, &creator, &product, 1_000_000, 0).await.unwrap_err();
        assert!(refusal.to_string().contains("seller_not_approved"), "{refusal}");
        successful_output(self.livedropctl(&format!("seller approve {}", creator.id)).output());
        let drop_id = api.open_drop(url, &creator, &product, 1_000_000, 0).await.unwrap();
        (drop_id, api.open_account(url, "ben", "buyer").await.unwrap())
    }
}

/// The message of a command that must fail with this exit code.
fn failure(command: &mut Command, code: i32) -> String {
    let output = command.output().unwrap();
    let message = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(code), "{command:?}: {message}");
    message
}

fn mode(path: &Path) -> u32 {
    fs::metadata(path).unwrap().permissions().mode() & 0o777
}

async fn writes_a_safe_configuration() {
    let shop = Workspace::new();
    let flags = "Bücher.Example. --contact help@shop.example --pages legal --stripe-key-file key \
                 --stripe-publishable-key pk_live_1 --stripe-webhook-secret-file webhook \
                 --mail-server smtps://smtp.example --mail-user shop --mail-password-file password";
    let printed = successful_output(shop.init(flags).args(["--name", r#"Nora's "Books" \ Co"#]).output());
    let config = shop.read("livedrop.toml");
    assert!(!printed.contains("hidden") && !config.contains("hidden"), "{printed}{config}");
    assert_eq!(shop.read("stripe-key"), "sk_live_hidden\n");
    assert_eq!(shop.read("mail-password"), "a \"hidden\" one\n");
    assert_eq!(shop.read("pages/10-terms.md"), "# Terms\n");
    for secret in ["stripe-key", "stripe-webhook-secrets", "mail-password", "certificates/authority.key"] {
        assert_eq!(mode(&shop.path(secret)), 0o600, "{secret}");
    }

    let checked = shop.livedropd("check --config shop/livedrop.toml").output();
    assert_eq!(String::from_utf8_lossy(&checked.as_ref().unwrap().stderr), "", "there are no warnings");
    let effective = successful_output(checked);
    for line in [
        r#"approval = "required""#,
        "public_followers = false",
        r#"gateway = "stripe""#,
        r#"public_url = "https://xn--bcher-kva.example""#,
        r#"trusted_proxies = ["127.0.0.1"#,
        r#"Nora's "Books" \ Co"#,
    ] {
        assert!(effective.contains(line), "{line} is missing in {effective}");
    }

    assert!(failure(&mut shop.init(SANDBOX), 2).contains("livedrop.toml"));
    assert_eq!(shop.read("livedrop.toml"), config);
}

/// The options that describe one installation: its addresses, its files and the operator's answers.
const OF_INSTALLATION: [&str; 21] = [
    "node.data_dir",
    "http.public_url",
    "http.trusted_proxies",
    "http.tls.certificate",
    "http.tls.key",
    "https.listen",
    "https.redirect_listen",
    "peer.tls.authority",
    "peer.tls.certificate",
    "peer.tls.key",
    "shop.name",
    "shop.contact",
    "shop.pages",
    "payments.gateway",
    "payments.stripe_key_file",
    "payments.stripe_publishable_key",
    // Its default follows from the gateway and the public URL.
    "payments.stripe_return_url",
    "payments.stripe_webhook_secrets_file",
    "mail.server",
    "mail.from",
    "mail.news_from",
];

/// A shop that is set up without `init` must be as safe, so `init` may decide nothing of its own.
async fn writes_only_its_answers() {
    let behind_caddy = "shop.localhost --contact help@shop.example --pages legal --stripe-key-file key \
                        --stripe-publishable-key pk_live_1 --stripe-webhook-secret-file webhook \
                        --mail-server smtps://smtp.example";
    for has_https in [false, true] {
        let shop = Workspace::new();
        let mut init = if has_https { shop.init_with_https("") } else { shop.init(behind_caddy) };
        successful_output(init.output());

        let written = shop.read("livedrop.toml");
        let (cluster, _) = written.split_once("[node]").unwrap();
        fs::write(shop.path("shortest.toml"), cluster).unwrap();
        let built_in = effective_options(&shop, "shortest.toml");
        assert!(built_in.len() > 100, "{built_in:?}");

        for (option, value) in effective_options(&shop, "livedrop.toml") {
            if !OF_INSTALLATION.contains(&option.as_str()) {
                assert_eq!(built_in.get(&option), Some(&value), "{option}");
            }
        }
    }
}

/// The value of each option as `livedropd check` prints it, by its path.
fn effective_options(shop: &Workspace, file: &str) -> BTreeMap<String, String> {
    let printed = successful_output(shop.livedropd(&format!("check --config shop/{file}")).output());
    let mut options = BTreeMap::new();
    let mut section = "";
    for line in printed.lines().filter(|line| !line.starts_with('#')) {
        if let Some(name) = line.strip_prefix('[') {
            section = name.trim_end_matches(']');
        } else if let Some((key, value)) = line.split_once(" = ") {
            options.insert(format!("{section}.{key}"), value.to_owned());
        }
    }
    options
}

async fn prints_lines_to_paste() {
    let shop = Workspace::new();
    // The programs are in no folder of this `PATH`, as after unpacking the archive.
    let printed = successful_output(shop.init(SANDBOX).env("PATH", shop.folder.path()).output());
    let steps = printed.lines().skip_while(|line| !line.starts_with("Start the shop")).skip(1);
    // Caddy would order a certificate, and has its own test.
    let steps: Vec<&str> = steps.take_while(|line| !line.is_empty()).filter(|line| !line.contains("caddy ")).collect();
    let script = format!("trap 'kill $!; wait' EXIT\n{}\n", steps.join("\n"));

    let password = shop.folder.path().join("typed");
    fs::write(&password, format!("{PASSWORD}\n")).unwrap();
    let mut shell = Command::new("sh");
    shell.args(["-c", &script]).current_dir(shop.folder.path()).stdin(File::open(password).unwrap());
    shell.env("LIVEDROP_STORAGE__BALLAST_BYTES", "0");
    shell.env("LIVEDROP_AUTH__PASSWORD_MEMORY_KIB", "64").env("LIVEDROP_AUTH__PASSWORD_PASSES", "1");
    let created = successful_output(shell.output());
    assert!(created.contains("you@example.com"), "{script}{created}");
}

async fn names_bad_input() {
    let shop = Workspace::new();
    let valid = "--contact help@shop.example --sandbox";
    let stripe = "shop.example --contact help@shop.example --stripe-key-file";
    for (arguments, expected) in [
        (format!("https://shop.example {valid}"), "leave out the scheme"),
        (format!("shop.example:8443 {valid}"), "leave out the scheme"),
        (format!("192.0.2.1 {valid}"), "not an IP address"),
        (format!("*.shop.example {valid}"), "only letters"),
        (format!("shop{{}}.example {valid}"), "only letters"),
        (format!("shop..example {valid}"), "may be empty"),
        (format!("shop-.example {valid}"), "hyphen"),
        (format!("{}.example {valid}", "a".repeat(64)), "at most"),
        (format!("shop {valid}"), "top-level domain"),
        ("shop.example --sandbox".to_owned(), "--contact is required"),
        ("shop.example --sandbox --contact nobody".to_owned(), "--contact: "),
        ("shop.example --contact help@shop.example".to_owned(), "--stripe-key-file is required"),
        (format!("{stripe} sk_live_hidden"), "cannot be read"),
        (format!("{stripe} webhook"), "begins with sk_live_"),
        (format!("{stripe} key --stripe-publishable-key sk_live_hidden"), "begins with pk_live_"),
        (format!("{stripe} key --stripe-publishable-key pk_test_1"), "test mode"),
        (format!("{SANDBOX} --mail-server smtp.example"), "--mail-server: "),
        (format!("{SANDBOX} --mail-server smtp://shop:hidden@smtp.example"), "out of the URL"),
        (format!("{SANDBOX} --mail-server smtp://smtp.example --mail-from <a@shop.example"), "--mail-from: "),
        (format!("{SANDBOX} --mail-server smtp://smtp.example --mail-user shop"), "--mail-password-file is required"),
        (format!("{SANDBOX} --pages ."), "no Markdown files"),
        (format!("{SANDBOX} --address 192.0.2.1"), "private network"),
        (format!("{SANDBOX} --address 0.0.0.0"), "private network"),
    ] {
        let message = failure(&mut shop.init(&arguments), 2);
        assert!(message.contains(expected) && !message.contains("hidden"), "{arguments}: {message}");
        assert!(!shop.path("").exists(), "{arguments}");
    }

    // This conflict shows only after the certificates were written.
    fs::create_dir_all(shop.path("pages")).unwrap();
    fs::write(shop.path("pages/10-terms.md"), "# Other terms\n").unwrap();
    assert!(failure(&mut shop.init(&format!("{SANDBOX} --pages legal")), 1).contains("10-terms.md"));
    assert_eq!(fs::read_dir(shop.path("")).unwrap().count(), 1);
    assert_eq!(shop.read("pages/10-terms.md"), "# Other terms\n");
    successful_output(shop.init(&format!("{SANDBOX} --pages shop/pages")).output());
}

async fn configures_https() {
    let shop = Workspace::new();
    let printed = successful_output(shop.init_with_https("").output());
    assert!(printed.contains("you accept that CA's terms: https://letsencrypt.org/"), "{printed}");
    assert!(printed.contains("shop.localhost resolves to loopback"), "{printed}");
    assert!(!printed.to_lowercase().contains("caddy") && !shop.path("Caddyfile").exists(), "{printed}");
    assert!(printed.contains("Let's Encrypt issues no certificate for shop.localhost"), "{printed}");
    let effective = successful_output(shop.livedropd("check --config shop/livedrop.toml").output());
    let listen = format!(r#"listen = "127.0.0.1:{}""#, shop.ports.port(2));
    assert!(effective.contains(&listen) && effective.contains("trusted_proxies = []"), "{effective}");

    let private = Workspace::new();
    let roots = shop.path("certificates/authority.pem");
    let mut init = private.init_with_https("--acme-directory https://ca.localhost/dir --acme-authority");
    assert!(successful_output(init.arg(&roots).output()).contains("from https://ca.localhost/dir"));
    assert_eq!(private.read("acme-authority.pem"), shop.read("certificates/authority.pem"));
    let checked = private.livedropd("check --config shop/livedrop.toml").output();
    assert_eq!(String::from_utf8_lossy(&checked.as_ref().unwrap().stderr), "", "there are no warnings");
    let config = successful_output(checked);
    assert!(config.contains("https://ca.localhost/dir") && config.contains("shop/acme-authority.pem"), "{config}");
}

async fn checks_https_input() {
    let shop = Workspace::new();
    let refusal = |command: &mut Command| {
        let message = failure(command, 2);
        assert!(!shop.path("").exists(), "{command:?}");
        message
    };
    for port in (0..4).map(|index| shop.ports.port(index)) {
        let _other_program = TcpListener::bind(("127.0.0.1", port)).unwrap();
        let message = refusal(&mut shop.init_with_https(""));
        assert!(message.contains(&format!("port {port} is in use")), "{message}");
    }
    fs::write(shop.folder.path().join("ca.key"), "-----BEGIN PRIVATE KEY-----\n").unwrap();
    let private = "--acme-directory https://ca.localhost/dir --acme-authority";
    for (arguments, expected) in [
        ("--acme-directory http://ca.localhost/dir".to_owned(), "--acme-directory: "),
        ("--acme-authority ca.key".to_owned(), "--acme-directory"),
        (format!("{private} missing.pem"), "cannot be read"),
        (format!("{private} webhook"), "no certificate"),
        (format!("{private} ca.key"), "private key"),
        (format!("{private} /dev/zero"), "too long"),
    ] {
        let message = refusal(&mut shop.init_with_https(&arguments));
        assert!(message.contains(expected), "{arguments}: {message}");
    }
    let local = "shop.localhost --contact help@shop.example --sandbox";
    for (arguments, expected) in [
        ("--acme-directory https://ca.localhost/dir".to_owned(), "--https"),
        ("--https --https-listen 443".to_owned(), "an IP address and a port"),
        (format!("--https --https-listen 127.0.0.1:{}", shop.ports.port(0)), "must differ"),
    ] {
        let message = refusal(&mut shop.init(&format!("{local} {arguments}")));
        assert!(message.contains(expected), "{arguments}: {message}");
    }
}

async fn asks_on_a_terminal() {
    let shop = Workspace::new();
    let mut script = Command::new("script");
    script.args(["--quiet", "--return", "--command", r#""$LIVEDROPD" init shop.example --dir shop"#, "/dev/null"]);
    script.env("LIVEDROPD", binary::find("livedropd").unwrap()).current_dir(shop.folder.path());
    let mut session = KilledOnDrop(script.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap());
    let (mut keyboard, mut screen) =
        (session.0.stdin.take().unwrap(), BufReader::new(session.0.stdout.take().unwrap()));
    let mut shown = Vec::new();
    for (question, reply) in [
        ("Shop name [shop.example]: ", "Harbor Goods"),
        ("for buyers: ", "nobody"),
        ("for buyers: ", "help@shop.example"),
        ("legal pages (Enter to skip): ", ""),
        ("secret key: ", "pk_test_hidden"),
        ("secret key: ", "sk_test_hidden"),
        ("publishable key: ", "pk_test_1"),
        ("webhooks/stripe (Enter to skip): ", "whsec_hidden"),
        ("smtp.example (Enter to skip): ", "smtp://smtp.example"),
        ("<orders@shop.example>]: ", ""),
        ("user name (Enter to skip): ", "shop"),
        ("SMTP password: ", "hidden"),
    ] {
        let start = shown.len();
        while !shown[start..].ends_with(question.as_bytes()) {
            let length = screen.read_until(b' ', &mut shown).unwrap();
            assert!(length > 0, "no question {question:?} in {}", String::from_utf8_lossy(&shown));
        }
        writeln!(keyboard, "{reply}").unwrap();
    }
    let shown = String::from_utf8_lossy(&shown).into_owned() + &std::io::read_to_string(screen).unwrap();
    assert!(session.0.wait().unwrap().success() && !shown.contains("hidden"), "{shown}");
    assert_eq!(shop.read("stripe-key"), "sk_test_hidden\n");
    assert!(shop.read("livedrop.toml").contains(r#"from = "\"Harbor Goods\" <orders@shop.example>""#));
}

async fn serves_through_caddy() {
    let (shop, api) = (Workspace::new(), Api::new().unwrap());
    successful_output(shop.init(SANDBOX).output());
    let url = format!("http://127.0.0.1:{}", shop.ports.port(0));
    let _node = shop.start_node(&url, "").await;
    let caddy = Caddy::start(&shop.read("Caddyfile")).await.unwrap();
    let home = wait::until("Caddy to have a certificate", STATE_TIMEOUT, async || {
        let output = caddy.curl(DOMAIN).args(["--include", "--fail", "https://shop.example/"]).output()?;
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        Ok(String::from_utf8_lossy(&output.stdout).to_lowercase())
    });
    assert!(home.await.unwrap().contains("strict-transport-security: max-age=31536000"));
    let redirect = successful_output(caddy.curl(DOMAIN).args(["--include", "http://shop.example/orders"]).output());
    assert!(redirect.contains(" 308 ") && redirect.contains("https://shop.example"), "{redirect}");

    // The stream never ends, so each event that arrives was passed on without buffering.
    let (drop_id, buyer) = shop.open_drop(&api, &url).await;
    let mut curl = caddy.curl(DOMAIN);
    curl.args(["--no-buffer", "--compressed", &format!("https://shop.example/v1/drops/{drop_id}/events")]);
    let mut stream = KilledOnDrop(curl.stdout(Stdio::piped()).spawn().unwrap());
    let mut lines = BufReader::new(stream.0.stdout.take().unwrap()).lines().map(Result::unwrap);
    assert!(lines.next().is_some(), "the stream has begun");
    assert!(matches!(api.buy(&url, &buyer, "first", &drop_id, 1).await, Outcome::Ok { .. }));
    assert!(lines.any(|line| line.starts_with("data:") && line.contains("999999")), "the new stock has arrived");
}

async fn caddy_hides_metrics() {
    let (shop, nodes) = (Workspace::new(), StubBackends::start(|_| StubResponse::Respond).await.unwrap());
    let port = nodes.urls[0].rsplit(':').next().unwrap();
    successful_output(shop.livedropd(&format!("init {SANDBOX} --dir shop --http-port {port}")).output());
    // The scenario writes its requests by hand, without TLS.
    let caddy = Caddy::start(&shop.read("Caddyfile").replace("shop.example {", "http://shop.example {")).await.unwrap();
    private_metrics::run(&caddy.http_url(), &nodes).await.unwrap();
}

async fn grows_while_it_sells() {
    let (shop, api) = (Workspace::new(), Api::new().unwrap());
    successful_output(shop.init(SANDBOX).output());
    let url = |node: u16| format!("http://127.0.0.1:{}", shop.ports.port(2 * (node - 1)));
    let peer = |node: u16| format!("127.0.0.{}:{}", node + 1, shop.ports.port(2 * node - 1));
    let first = shop.start_node(&url(1), "--set limits.enabled=false").await;
    let (drop_id, buyer) = shop.open_drop(&api, &url(1)).await;

    let is_grown = AtomicBool::new(false);
    let buying = async {
        let mut orders = 0;
        while !is_grown.load(Ordering::Relaxed) {
            let key = format!("order-{orders}");
            let purchase = wait::until("a purchase", STATE_TIMEOUT, async || {
                let outcome = api.buy(&url(1), &buyer, &key, &drop_id, 1).await;
                ensure!(matches!(outcome, Outcome::Ok { .. }), "{outcome:?}");
                Ok(())
            });
            purchase.await.unwrap();
            orders += 1;
            wait::delay(std::time::Duration::from_millis(20)).await;
        }
        orders
    };
    let growing = async {
        // 127.0.0.2 stands for the private address: afterwards nothing listens at the first peer address.
        drop(first);
        let config = shop.read("livedrop.toml").replace(&format!("127.0.0.1:{}", shop.ports.port(1)), &peer(1));
        fs::write(shop.path("livedrop.toml"), config).unwrap();
        for file in ["certificates/node-1.pem", "certificates/node-1.key"] {
            fs::remove_file(shop.path(file)).unwrap();
        }
        for node in 1..=3 {
            let issue = format!("cert node --id {node} --host 127.0.0.{} --dir shop/certificates", node + 1);
            successful_output(shop.livedropctl(&issue).output());
        }
        let mut nodes = vec![shop.start_node(&url(1), "--set limits.enabled=false").await];
        wait::until("the new address to be recorded", STATE_TIMEOUT, async || {
            let cluster = api.get(&format!("{}/v1/cluster", url(1)), None).await?.body;
            ensure!(cluster["nodes"][0]["peer"] == peer(1), "{cluster}");
            Ok(())
        })
        .await
        .unwrap();
        for node in 2..=3 {
            let invitation = successful_output(shop.livedropctl("member token --learner --output json").output());
            let invitation: Value = serde_json::from_str(&invitation).unwrap();
            let join = format!(
                "--join {} --peers {} --data-dir data-{node} --peer-listen {} --http-listen {} \
                 --set limits.enabled=false",
                invitation["token"].as_str().unwrap(),
                invitation["peers"][0].as_str().unwrap(),
                peer(node),
                url(node).trim_start_matches("http://"),
            );
            nodes.push(shop.start_node(&url(node), &join).await);
            successful_output(shop.livedropctl(&format!("member promote {node}")).output());
        }
        is_grown.store(true, Ordering::Relaxed);
        nodes
    };
    let (orders, mut nodes) = tokio::join!(buying, growing);

    drop(nodes.remove(0));
    let index = wait::until("the other two nodes to sell", STATE_TIMEOUT, async || {
        match api.buy(&url(2), &buyer, "last", &drop_id, 1).await {
            Outcome::Ok { index, .. } => Ok(index),
            other => anyhow::bail!("{other:?}"),
        }
    })
    .await
    .unwrap();
    // Lists are local reads, and a follower may acknowledge a purchase before it has applied it.
    api.get_since(&format!("{}/v1/drops/{drop_id}", url(2)), index).await.unwrap();
    let listed = api.list(&format!("{}/v1/me/orders", url(2)), Some(&buyer)).await.unwrap();
    assert_eq!(listed.len(), orders + 1, "each acknowledged order exists once");
}
