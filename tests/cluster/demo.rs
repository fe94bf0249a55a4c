//! `livedropd demo` with real processes: it starts, restarts killed nodes, cleans up, and keeps its data.

use std::io::Write;
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, ensure};
use livedrop_harness::api::{Account, Api, PASSWORD};
use livedrop_harness::cluster::{Demo, Ports};
use livedrop_harness::wait;
use rustix::process::{Pid, Signal, kill_process, test_kill_process};
use serde_json::json;

use crate::browser::Browser;

/// A timeout far above the usual duration.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Binds a port that was free just now. A process that another test is starting may have inherited it until it calls
/// exec.
fn bind_port(port: u16) -> TcpListener {
    let late = Instant::now() + TIMEOUT;
    loop {
        match TcpListener::bind(("127.0.0.1", port)) {
            Ok(taken) => return taken,
            Err(error) => assert!(Instant::now() < late, "port {port}: {error}"),
        }
        std::thread::yield_now();
    }
}

fn pid_of_node(directory: &Path, node: u64) -> Pid {
    let text = std::fs::read_to_string(directory.join(format!("node-{node}.pid"))).expect("the node runs");
    Pid::from_raw(text.trim().parse().expect("a number")).expect("not 0")
}

fn wait_until_gone(pids: &[Pid]) {
    let deadline = Instant::now() + TIMEOUT;
    while pids.iter().any(|pid| is_running(*pid)) {
        assert!(Instant::now() < deadline, "still running: {pids:?}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

/// An exited process that was not waited for (a zombie) does not count as running.
fn is_running(pid: Pid) -> bool {
    let status = std::fs::read_to_string(format!("/proc/{}/stat", pid.as_raw_nonzero())).unwrap_or_default();
    test_kill_process(pid).is_ok() && !status.contains(") Z ")
}

fn drop_lines(lines_read: &[String]) -> Vec<String> {
    let words = lines_read.iter().filter_map(|line| line.split_whitespace().nth(1));
    words.filter(|word| word.starts_with("drp_")).map(str::to_owned).collect()
}

/// Changes the password of the demo's creator, as a visitor does who tries the settings.
async fn change_password(node: &str) -> anyhow::Result<()> {
    const PASSWORD: &str = "demo-harbor-atelier-7";
    let api = Api::new()?;
    let who = json!({ "email": "nora@demo.example", "password": PASSWORD });
    let session = api.post(&format!("{node}/v1/sessions"), None, who).await?.expect_status(201, "signing in")?;
    let token = session.body["access_token"].as_str().unwrap_or_default().to_owned();
    let nora = Account { name: String::new(), id: String::new(), token };
    let change = json!({ "current_password": PASSWORD, "new_password": "marble-heron-4-compass" });
    api.put(&format!("{node}/v1/me/password"), &nora, change).await?.expect_status(204, "changing it").map(drop)
}

/// Signs in as the demo's operator.
pub async fn operator_of(node: &str) -> anyhow::Result<Account> {
    let who = json!({ "email": "operator@demo.example", "password": "demo-lantern-keeper-7" });
    let session =
        Api::new()?.post(&format!("{node}/v1/sessions"), None, who).await?.expect_status(201, "signing in")?;
    let token = session.body["access_token"].as_str().context("the session has no token")?.to_owned();
    Ok(Account { name: String::new(), id: String::new(), token })
}

#[tokio::test]
async fn a_new_demo_shows_no_error_also_after_a_buyer_has_opened_every_page_of_operators() -> anyhow::Result<()> {
    const ROUTES: &str = include_str!("../../node/pages/src/routes.rs");

    let directory = tempfile::tempdir()?;
    let ports = Ports::reserve(Demo::PORTS)?;
    let mut demo = Demo::start(directory.path(), Some(&ports))?;
    demo.wait_line("ready")?;
    let nodes = [0, 1, 2].map(|offset| format!("http://127.0.0.1:{}", ports.port(offset)));

    let mut hanging_up = TcpStream::connect(("127.0.0.1", ports.port(0)))?;
    hanging_up.write_all(b"POST /sign-in HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\nemail=")?;
    drop(hanging_up);

    let mut buyer = Browser::signed_in(&nodes[0], "ada@demo.example", "demo-willow-teapot-7").await?;
    let routes: Vec<&str> = ROUTES.split('"').filter(|text| text.starts_with("/ops")).collect();
    assert!(routes.contains(&"/ops/earnings"), "{routes:?}");
    for route in routes {
        let path = format!("{}?id=req_1&q=req_1", route.replace(['{', '}'], ""));
        let (status, _) = buyer.get(&path).await?;
        assert!((300..500).contains(&status), "{path}: {status}");
    }

    let api = Api::new()?;
    let operator = operator_of(&nodes[0]).await?;
    for node in &nodes {
        wait::until("the shop to sell without a warning", TIMEOUT, async || {
            let now = api.get(&format!("{node}/v1/admin/now"), Some(&operator)).await?.body;
            ensure!(now["status"]["headline"] == "Selling" && now["totals"]["errors"] == 0, "{now}");
            Ok(())
        })
        .await?;
        let errors = api.get(&format!("{node}/v1/admin/errors"), Some(&operator)).await?.body;
        assert_eq!(errors["causes"], json!([]), "{node}");
    }
    Ok(())
}

#[test]
fn a_new_demo_approves_its_creators_if_the_shop_requires_that() {
    let parent = tempfile::tempdir().expect("a directory");
    let ports = Ports::reserve(Demo::PORTS).expect("there are free ports");

    // The second start repeats each step, as a retry does.
    for ports in [Some(&ports), None] {
        let mut command = Demo::command(&parent.path().join("shop"), ports).expect("the program is built");
        command.env("LIVEDROP_SELLERS__APPROVAL", "required");
        let mut demo = Demo::run(command).expect("the program starts");
        let lines_read = demo.wait_line("ready").unwrap();
        assert_eq!(drop_lines(&lines_read).len(), 14, "{lines_read:#?}");

        demo.signal(Signal::TERM).expect("it runs");
        demo.process.wait().expect("it ends");
    }
}

#[tokio::test]
async fn a_published_password_outlasts_a_sign_in_by_code() -> anyhow::Result<()> {
    let directory = tempfile::tempdir()?;
    let ports = Ports::reserve(Demo::PORTS)?;
    let mut command = Demo::command(directory.path(), Some(&ports))?;
    command.args(["--nodes", "1"]);
    let mut demo = Demo::run(command)?;
    demo.wait_line("ready")?;
    let node = format!("http://127.0.0.1:{}", ports.port(0));
    let api = Api::new()?;
    let email = "ada@demo.example";

    let requested = api.post(&format!("{node}/v1/sign_in_codes"), None, json!({ "email": email })).await?;
    requested.expect_status(202, "requesting a code")?;
    let code = wait::until("the email with the code", TIMEOUT, async || {
        let outbox = api.list(&format!("{node}/v1/outbox"), None).await?;
        let texts = outbox.iter().filter(|mail| mail["to"] == email).filter_map(|mail| mail["text"].as_str());
        let is_code = |line: &&str| line.len() == 7 && line.replace(' ', "").parse::<u32>().is_ok();
        texts.flat_map(str::lines).find(is_code).map(str::to_owned).context("the outbox has none")
    })
    .await?;
    let by_code = json!({ "email": email, "code": code });
    api.post(&format!("{node}/v1/sessions/by_code"), None, by_code).await?.expect_status(201, "signing in by code")?;

    let by_password = json!({ "email": email, "password": "demo-willow-teapot-7" });
    api.post(&format!("{node}/v1/sessions"), None, by_password).await?.expect_status(201, "signing in by password")?;
    Ok(())
}

#[test]
fn a_demo_restarts_killed_nodes_and_cleans_up() {
    let parent = tempfile::tempdir().expect("a directory");
    let directory = parent.path().join("shop");
    let nodes = || [1, 2, 3].map(|node| pid_of_node(&directory, node));

    let ports = Ports::reserve(Demo::PORTS).expect("there are free ports");
    let mut demo = Demo::start(&directory, Some(&ports)).expect("the program starts");
    let shop = drop_lines(&demo.wait_line("ready").unwrap());
    assert_eq!(shop.len(), 14);

    let killed = pid_of_node(&directory, 2);
    kill_process(killed, Signal::KILL).expect("it runs");
    let lines_read = demo.wait_line("node 2 is ready again").unwrap();
    assert_eq!(lines_read[0], format!("node 2 (pid {}) was killed; restarting", killed.as_raw_nonzero()));
    assert_ne!(pid_of_node(&directory, 2), killed);

    let stopped = nodes();
    demo.signal(Signal::TERM).expect("it runs");
    let status = demo.process.wait().expect("it ends");
    assert_eq!(status.code(), Some(0));
    assert!(!stopped.iter().any(|pid| is_running(*pid)), "it waits for its nodes");

    let mut demo = Demo::start(&directory, None).expect("the program starts");
    assert_eq!(drop_lines(&demo.wait_line("ready").unwrap()), shop, "the second start keeps the data");
    let runtime = tokio::runtime::Runtime::new().expect("there are threads");
    runtime.block_on(change_password(&format!("http://127.0.0.1:{}", ports.port(0)))).unwrap();
    let orphans = nodes();
    demo.process.kill().expect("it runs");
    demo.process.wait().expect("it ends");
    wait_until_gone(&orphans);

    let moved = parent.path().join("moved");
    std::fs::rename(&directory, &moved).expect("the directory is moved");
    let mut demo = Demo::start(&moved, None).expect("the program starts");
    let lines_read = demo.wait_line("ready").unwrap();
    assert!(lines_read.iter().any(|line| line.starts_with("the sample data was changed")), "{lines_read:#?}");
}

#[test]
fn a_demo_starts_nothing_when_a_port_is_taken() {
    let parent = tempfile::tempdir().expect("a directory");
    let directory = parent.path().join("shop");
    let ports = Ports::reserve(Demo::PORTS).expect("there are free ports");
    let _taken = bind_port(ports.port(0));
    let output = Demo::command(&directory, Some(&ports)).unwrap().output().expect("the program starts");
    assert_eq!(output.status.code(), Some(1));
    let lines_read = String::from_utf8_lossy(&output.stderr);
    assert!(lines_read.contains(&format!("port {} (node 1, for HTTP) is taken", ports.port(0))), "{lines_read}");
    assert!(!directory.exists());
}

#[tokio::test]
async fn an_empty_demo_offers_only_accounts_that_exist_and_says_how_to_begin() {
    let (directory, ports) = (tempfile::tempdir().unwrap(), Ports::reserve(Demo::PORTS).unwrap());
    let mut command = Demo::command(directory.path(), Some(&ports)).unwrap();
    // Without a path, the demo names the `livedropctl` beside it.
    command.args(["--empty", "--nodes", "1"]).env("PATH", "");
    let mut demo = Demo::run(command).unwrap();
    let lines = demo.wait_line("ready").unwrap();
    let node = format!("http://127.0.0.1:{}", ports.port(0));
    let sign_in_page = async || Browser::new(&node).unwrap().get("/sign-in").await.unwrap().1;
    let page = sign_in_page().await;
    assert!(page.contains("no sample accounts") && !page.contains("@demo.example"), "{page}");

    let create = lines.iter().find(|line| line.contains("account create")).expect("it says how to begin");
    let created = Command::new("sh").args(["-c", create]).env("LIVEDROPCTL_PASSWORD", PASSWORD).output().unwrap();
    assert!(created.status.success(), "{created:?}");
    let mut operator = Browser::signed_in(&node, "you@example.com", PASSWORD).await.unwrap();
    assert_eq!(operator.get("/ops").await.unwrap().0, 200);

    let password = "demo-willow-teapot-7";
    let ada = json!({ "email": "ada@demo.example", "password": password, "display_name": "Ada", "role": "buyer" });
    Api::new().unwrap().post(&format!("{node}/v1/accounts"), None, ada).await.unwrap();
    let page = sign_in_page().await;
    assert!(page.contains("ada@demo.example") && !page.contains("nora@demo.example"), "{page}");
}
