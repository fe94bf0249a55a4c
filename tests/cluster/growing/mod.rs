//! `livedropctl member invite` and `livedropd join`. Machine N is a directory and the address 127.0.0.N.

mod emergencies;
mod last_copies;
mod second_year;

use std::fs::{self, File};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Output};

use anyhow::{Context, ensure};
use livedrop_harness::api::{Api, PASSWORD};
use livedrop_harness::cluster::{KilledOnDrop, Ports, STATE_TIMEOUT, binary};
use livedrop_harness::outcome::Outcome;
use livedrop_harness::wait;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use tempfile::TempDir;

struct Machines {
    first: Option<KilledOnDrop>,
    folder: TempDir,
    ports: Ports,
}

/// A command that runs in the background.
struct Running {
    process: KilledOnDrop,
    stdout: PathBuf,
    stderr: PathBuf,
}

impl Running {
    async fn says(&self, text: &str) {
        let said = wait::until(text, STATE_TIMEOUT, async || {
            let printed = fs::read_to_string(&self.stderr)?;
            ensure!(printed.contains(text), "{printed}");
            Ok(())
        });
        said.await.unwrap();
    }

    async fn invitation(&self) -> String {
        self.says("Keep this command running").await;
        fs::read_to_string(&self.stdout).unwrap().strip_prefix("livedropd join ").unwrap().trim().to_owned()
    }

    fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.process.0), signal).unwrap();
    }

    /// Everything that it has printed.
    async fn ends_with(mut self, code: i32) -> String {
        let ended =
            wait::until("the command to end", STATE_TIMEOUT, async || self.process.0.try_wait()?.context("it runs"));
        let status = ended.await;
        let printed = [&self.stdout, &self.stderr].map(|file| fs::read_to_string(file).unwrap()).concat();
        assert_eq!(status.ok().and_then(|status| status.code()), Some(code), "{printed}");
        assert!(!printed.contains("hidden") && !printed.contains("PRIVATE KEY"), "{printed}");
        printed
    }
}

fn succeeded(output: Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

impl Machines {
    /// A shop on the machine `m2`, whose node listens on 127.0.0.1.
    async fn with_shop(flags: &str) -> Self {
        let mut machines = Self::initialized(flags);
        machines.restart_first();
        machines.wait_for_members("m2", "1").await;
        machines
    }

    /// The same before the node's first start.
    fn initialized(flags: &str) -> Self {
        let machines =
            Machines { first: None, folder: tempfile::tempdir().unwrap(), ports: Ports::reserve(5).unwrap() };
        fs::create_dir(machines.path("legal")).unwrap();
        fs::write(machines.path("legal/10-terms.md"), "# Terms\n").unwrap();
        fs::write(machines.path("password"), "hidden\n").unwrap();
        let (http, peer) = (machines.ports.port(0), machines.ports.port(1));
        let relay = machines.ports.port(3);
        let init = format!(
            "init shop.localhost --dir m2 --contact help@shop.example --sandbox --pages legal --http-port {http} \
             --peer-port {peer} --mail-server smtp://127.0.0.1:{relay} --mail-user shop --mail-password-file password {flags}"
        );
        succeeded(machines.command("livedropd", &init).output().unwrap());
        let config = machines.read("m2/livedrop.toml") + "\n[storage]\n# Small disks.\nballast_bytes = 0\n";
        fs::write(machines.path("m2/livedrop.toml"), config).unwrap();
        fs::write(machines.path("m2/backup.env"), "RESTIC_PASSWORD=hidden\n").unwrap();
        machines
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    fn url(&self, machine: u8) -> String {
        format!("https://127.0.0.{machine}:{}", self.ports.port(0))
    }

    fn command(&self, program: &str, arguments: &str) -> Command {
        let mut command = Command::new(binary::find(program).unwrap());
        command.current_dir(self.folder.path()).args(arguments.split_whitespace());
        command
    }

    /// With the settings of a machine.
    fn livedropctl(&self, machine: &str, arguments: &str) -> Output {
        let mut command = Command::new("sh");
        let script = format!(r#"set -a; . {machine}/livedropctl.env; exec "$0" "$@""#);
        command.current_dir(self.folder.path()).args(["-c", &script]).arg(binary::find("livedropctl").unwrap());
        command.args(arguments.split_whitespace()).env("LIVEDROPCTL_SESSION_FILE", self.path("session"));
        command.output().unwrap()
    }

    fn spawn(&self, program: &str, arguments: &str) -> Running {
        self.run(self.command(program, arguments))
    }

    fn run(&self, mut command: Command) -> Running {
        let file = || tempfile::NamedTempFile::new_in(self.folder.path()).unwrap().keep().unwrap();
        let ((out, stdout), (err, stderr)) = (file(), file());
        let process = KilledOnDrop(command.stdout(out).stderr(err).spawn().unwrap());
        Running { process, stdout, stderr }
    }

    fn invite(&self, machine: &str, flags: &str) -> Running {
        self.spawn("livedropctl", &format!("member invite --yes --dir {machine} {flags}"))
    }

    /// `machine` is `mN`, with any suffix after a hyphen.
    fn join(&self, machine: &str, invitation: &str) -> Running {
        self.spawn("livedropd", &format!("join {invitation} --dir {machine} --address 127.0.0.{}", &machine[1..2]))
    }

    fn restart_first(&mut self) {
        self.first = None;
        let log = File::create(self.path("first.log")).unwrap();
        self.first =
            Some(KilledOnDrop(self.command("livedropd", "--config m2/livedrop.toml").stderr(log).spawn().unwrap()));
    }

    /// The first invitation, which moves the node to 127.0.0.2.
    async fn move_and_invite(&mut self, flags: &str) -> Running {
        let inviting = self.invite("m2", &format!("--address 127.0.0.2 {flags}"));
        inviting.says("Restart the node now").await;
        self.restart_first();
        inviting
    }

    /// Returns what `join` has printed.
    async fn add(&self, inviting: Running, machine: &str) -> String {
        let printed = self.join(machine, &inviting.invitation().await).ends_with(0).await;
        inviting.ends_with(0).await;
        printed
    }

    /// Kills a node that `join` has started, and waits until its port is free.
    async fn kill(&self, machine: &str) {
        let pid_file = format!("{machine}/livedropd.pid");
        kill_process(Pid::from_raw(self.read(&pid_file).trim().parse().unwrap()).unwrap(), Signal::KILL).unwrap();
        fs::remove_file(self.path(&pid_file)).unwrap();
        let address = format!("127.0.0.{}:{}", &machine[1..2], self.ports.port(0));
        wait::until("the node to end", STATE_TIMEOUT, async || Ok(TcpListener::bind(&address)?)).await.unwrap();
    }

    /// `expected` has the ids of the voters, and `ID:role` for other members and open invitations.
    async fn wait_for_members(&self, machine: &str, expected: &str) {
        let listed = wait::until_every(wait::PROGRAM_INTERVAL, "the members", STATE_TIMEOUT, async || {
            let output = self.livedropctl(machine, "member list --output json");
            ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
            let report: Value = serde_json::from_slice(&output.stdout)?;
            let name = |member: &Value| match (member["id"].as_str().unwrap(), member["role"].as_str().unwrap()) {
                (id, "leader" | "follower") => id.to_owned(),
                (id, role) => format!("{id}:{role}"),
            };
            let members: Vec<String> = report["members"].as_array().unwrap().iter().map(name).collect();
            ensure!(members.join(" ") == expected, "{members:?}");
            Ok(())
        });
        listed.await.unwrap();
    }
}

impl Drop for Machines {
    fn drop(&mut self) {
        for entry in fs::read_dir(self.folder.path()).unwrap().flatten() {
            let pid =
                fs::read_to_string(entry.path().join("livedropd.pid")).ok().and_then(|pid| pid.trim().parse().ok());
            if let Some(pid) = pid.and_then(Pid::from_raw) {
                let _ = kill_process(pid, Signal::KILL);
            }
        }
    }
}

#[tokio::test]
async fn a_shop_grows_to_three_machines_and_replaces_lost_ones() {
    let mut shop = Machines::with_shop("").await;
    let create =
        |name: &str| format!("account create --role operator --email {name}@example.com --password {PASSWORD}");
    succeeded(shop.livedropctl("m2", &create("olga")));

    let inviting = shop.move_and_invite("").await;
    let printed = shop.add(inviting, "m3").await;
    assert!(
        printed.contains("Node 2 votes") && printed.contains("two nodes stop selling when either fails"),
        "{printed}"
    );
    for file in
        ["mail-password", "backup.env", "certificates/authority.key", "data/operator.token", "pages/10-terms.md"]
    {
        assert_eq!(shop.read(&format!("m3/{file}")), shop.read(&format!("m2/{file}")));
        assert_eq!(shop.path(&format!("m3/{file}")).metadata().unwrap().permissions().mode() & 0o777, 0o600, "{file}");
    }
    let config = shop.read("m3/livedrop.toml");
    assert!(
        config.contains("# Small disks.") && !config.contains("/m2/") && !config.contains("join_token"),
        "{config}"
    );
    assert!(!shop.path("m3/certificates/node-1.key").exists());
    let port = shop.ports.port(0);
    assert!(shop.read("m2/Caddyfile").contains(&format!("reverse_proxy 127.0.0.2:{port} 127.0.0.3:{port} {{")));
    assert!(shop.read("m3/Caddyfile").contains(&format!("reverse_proxy 127.0.0.3:{port} {{")));

    let printed = shop.add(shop.invite("m3", ""), "m4").await;
    assert!(printed.contains("3 voters") && !printed.contains("two nodes"), "{printed}");

    let api = Api::trusting(&shop.path("m4/certificates/authority.pem")).unwrap();
    let creator = api.open_account(&shop.url(4), "nora", "creator").await.unwrap();
    succeeded(shop.livedropctl("m4", &format!("seller approve {}", creator.id)));
    let product = api.create_product(&shop.url(4), &creator).await.unwrap();
    let drop_id = api.open_drop(&shop.url(4), &creator, &product, 10, 0).await.unwrap();
    let buyer = api.open_account(&shop.url(4), "ben", "buyer").await.unwrap();

    // Without its own node, the first machine's livedropctl uses those that joined later.
    wait::until("the list of members", STATE_TIMEOUT, async || {
        ensure!(shop.read("m2/data/members").lines().count() == 3);
        Ok(())
    })
    .await
    .unwrap();
    shop.first = None;
    shop.wait_for_members("m2", "1 2 3").await;
    succeeded(shop.livedropctl("m2", &create("omar")));
    fs::remove_dir_all(shop.path("m2")).unwrap();

    shop.add(shop.invite("m4", "--replace 1"), "m5").await;
    shop.wait_for_members("m5", "2 3 4").await;

    // A new machine with the address of a lost one is refused until it is meant to replace that.
    shop.kill("m3").await;
    shop.wait_for_members("m5", "2 3 4").await;
    let inviting = shop.invite("m5", "");
    let printed = shop.join("m3-new", &inviting.invitation().await).ends_with(1).await;
    assert!(printed.contains("member invite --replace 2"), "{printed}");
    drop(inviting);
    shop.add(shop.invite("m5", "--replace 2"), "m3-new").await;
    shop.wait_for_members("m3-new", "3 4 5").await;

    // A node that has joined starts again from its files alone.
    shop.kill("m5").await;
    let _restarted = shop.spawn("livedropd", "--config m5/livedrop.toml");
    shop.kill("m4").await;
    let purchase = wait::until("a purchase", STATE_TIMEOUT, async || {
        let outcome = api.buy(&shop.url(5), &buyer, "order", &drop_id, 1).await;
        ensure!(matches!(outcome, Outcome::Ok { .. }), "{outcome:?}");
        Ok(())
    });
    purchase.await.unwrap();
}

#[tokio::test]
async fn the_first_machine_opens_no_second_shop_and_returns_after_leaving() {
    let mut shop = Machines::with_shop("").await;
    let inviting = shop.move_and_invite("").await;
    shop.add(inviting, "m3").await;
    let refused = shop.spawn("livedropd", "leave --yes --dir m2").ends_with(1).await;
    assert!(refused.contains("not known to be removed"), "{refused}");
    let refused = shop.spawn("livedropd", "leave --yes --force --dir m2").ends_with(1).await;
    assert!(refused.contains("still runs"), "{refused}");

    succeeded(shop.livedropctl("m3", "member remove 1 --yes"));
    let first = &mut shop.first.as_mut().unwrap().0;
    let ended = wait::until("the node to end", STATE_TIMEOUT, async || first.try_wait()?.context("it runs")).await;
    assert_eq!(ended.unwrap().code(), Some(79));

    fs::rename(shop.path("m2/data"), shop.path("data")).unwrap();
    let refused = shop.spawn("livedropd", "--config m2/livedrop.toml").ends_with(2).await;
    assert!(refused.contains("opens no new one"), "{refused}");
    fs::rename(shop.path("data"), shop.path("m2/data")).unwrap();

    fs::write(shop.path("m2/notes.txt"), "").unwrap();
    shop.spawn("livedropd", "leave --dir m2").ends_with(1).await;
    assert!(shop.path("m2/mail-password").exists());
    shop.spawn("livedropd", "leave --yes --dir m2").ends_with(0).await;
    let mut left: Vec<_> = fs::read_dir(shop.path("m2")).unwrap().map(|entry| entry.unwrap().file_name()).collect();
    left.sort();
    assert_eq!(left, ["data", "notes.txt", "old"]);
    shop.add(shop.invite("m3", ""), "m2").await;
    shop.wait_for_members("m2", "2 3").await;

    // With one of two voters, nobody could join.
    shop.kill("m2").await;
    wait::until("the invitation to be refused", STATE_TIMEOUT, async || {
        let inviting = shop.invite("m3", "--replace 3 --lives 1");
        let printed = inviting.ends_with(1).await;
        ensure!(printed.contains("livedropd recover") && !printed.contains("livedropd join"), "{printed}");
        Ok(())
    })
    .await
    .unwrap();
}

#[tokio::test]
async fn an_invitation_works_once_and_mistakes_do_not_use_it_up() {
    let mut shop = Machines::with_shop("").await;
    let expiring = shop.move_and_invite("--lives 1").await;
    let expired = expiring.invitation().await;
    assert!(expiring.ends_with(1).await.contains("the invitation has expired"));
    assert!(shop.join("m3", &expired).ends_with(1).await.contains("the invitation has expired"));

    let inviting = shop.invite("m2", "");
    let withdrawn = inviting.invitation().await;
    inviting.signal(Signal::INT);
    assert!(inviting.ends_with(1).await.contains("no longer valid"));
    assert!(shop.invite("m2", "--replace 7").ends_with(1).await.contains("node 7 is not a member"));
    assert!(shop.invite("m2", "--replace 1").ends_with(1).await.contains("this machine's own"));

    let inviting = shop.invite("m2", "");
    let invitation = inviting.invitation().await;
    assert!(shop.invite("m2", "").ends_with(1).await.contains("end another invitation"));
    assert!(shop.join("m3", &withdrawn).ends_with(1).await.contains("does not offer this invitation"));
    assert!(shop.join("m3", &invitation[..40]).ends_with(2).await.contains("incomplete or mistyped"));
    assert!(shop.join("m2", &invitation).ends_with(2).await.contains("already has a shop"));
    let other_server = TcpListener::bind(("127.0.0.3", shop.ports.port(1))).unwrap();
    assert!(shop.join("m3", &invitation).ends_with(1).await.contains("cannot listen on"));
    drop(other_server);
    assert!(!shop.path("m3").exists());
    shop.wait_for_members("m2", "1").await;

    shop.add(inviting, "m3").await;
    assert!(shop.join("m4", &invitation).ends_with(1).await.contains("the invitation was used"));
    assert!(!shop.path("m4").exists());
    shop.wait_for_members("m2", "1 2").await;
}

#[tokio::test]
async fn a_join_that_fails_or_is_interrupted_leaves_nothing() {
    let mut shop = Machines::with_shop("").await;
    let inviting = shop.move_and_invite("").await;
    let invitation = inviting.invitation().await;
    // The node inherits this, and refuses to start.
    let mut failing = shop.command("livedropd", &format!("join {invitation} --dir m3 --address 127.0.0.3"));
    let output = failing.env("LIVEDROP_HTTP__THREADS", "many").output().unwrap();
    let printed = String::from_utf8_lossy(&output.stderr);
    assert!(printed.contains("http.threads") && printed.contains("This machine is as it was"), "{printed}");
    assert!(inviting.ends_with(1).await.contains("node 2 has not joined"));
    assert!(!shop.path("m3").exists());
    shop.wait_for_members("m2", "1").await;

    // The new node waits for a member at a port where none responds, so it stays at its first step.
    let silent = TcpListener::bind(("127.0.0.1", shop.ports.port(4))).unwrap();
    let start_stuck = async |inviting: &Running| {
        let arguments = format!("join {} --dir m3 --address 127.0.0.3", inviting.invitation().await);
        let mut command = shop.command("livedropd", &arguments);
        command.env("LIVEDROP_CLUSTER__JOIN", silent.local_addr().unwrap().to_string());
        let joining = shop.run(command);
        wait::until("the node to start", STATE_TIMEOUT, async || {
            Ok(fs::read_to_string(shop.path("m3/livedropd.pid"))?.trim().parse::<u32>()?)
        })
        .await
        .unwrap();
        joining
    };
    let inviting = shop.invite("m2", "");
    let joining = start_stuck(&inviting).await;
    joining.signal(Signal::INT);
    assert!(joining.ends_with(1).await.contains("This machine is as it was"));
    assert!(inviting.ends_with(1).await.contains("interrupted"));
    assert!(!shop.path("m3").exists());
    shop.wait_for_members("m2", "1").await;

    let inviting = shop.invite("m2", "");
    start_stuck(&inviting).await.signal(Signal::KILL);
    assert!(inviting.ends_with(1).await.contains("may still have the shop's files"));
    shop.wait_for_members("m2", "1").await;

    // After the transfer, the new machine does not need the inviting command.
    let inviting = shop.invite("m2", "");
    let joining = shop.join("m4", &inviting.invitation().await);
    joining.says("starting node").await;
    drop(inviting);
    joining.ends_with(0).await;
    shop.wait_for_members("m4", "1 5").await;
}

#[tokio::test]
async fn a_shop_with_https_grows_without_caddy() {
    let ports = Ports::reserve(3).unwrap();
    let (https, redirect, ca) = (ports.port(0), ports.port(1), ports.port(2));
    let mut shop = Machines::with_shop(&format!(
        "--https --https-listen 127.0.0.1:{https} --redirect-listen 127.0.0.1:{redirect} \
         --acme-directory https://127.0.0.1:{ca}/directory"
    ))
    .await;
    let inviting = shop.move_and_invite("").await;
    assert!(shop.add(inviting, "m3").await.contains("DNS records"));
    assert!(!shop.path("m3/Caddyfile").exists() && !shop.read("m3/livedrop.toml").contains("trusted_proxies"));
    TcpStream::connect(("127.0.0.3", redirect)).unwrap();
}

#[tokio::test]
async fn a_learner_gets_the_shop_and_can_leave_when_it_is_stopped() {
    let mut shop = Machines::with_shop("").await;
    let config = shop.read("m2/livedrop.toml") + "\n[scaling]\nleave_on_stop = true\n";
    fs::write(shop.path("m2/livedrop.toml"), config).unwrap();
    let inviting = shop.move_and_invite("--learner").await;
    let printed = shop.add(inviting, "m3").await;
    assert!(printed.contains("Node 2 is a learner") && !printed.contains("two nodes"), "{printed}");
    assert_eq!(shop.read("m3/mail-password"), shop.read("m2/mail-password"));
    shop.wait_for_members("m2", "1 2:learner").await;

    let pid = Pid::from_raw(shop.read("m3/livedropd.pid").trim().parse().unwrap()).unwrap();
    kill_process(pid, Signal::TERM).unwrap();
    shop.wait_for_members("m2", "1").await;
}
