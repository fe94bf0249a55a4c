//! A shop on one machine, with the commands of the package's timers and real restic: backups follow its sales, a
//! rehearsal contacts nobody, and a new machine has every order.

use std::fs::{self, File};
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, ensure};
use futures_util::{StreamExt, stream};
use livedrop_harness::api::{Account, Api};
use livedrop_harness::cluster::{KilledOnDrop, Ports, STATE_TIMEOUT, binary};
use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_harness::photos::photo;
use livedrop_harness::wait;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::json;
use tempfile::TempDir;

use super::package::successful_output;

const ORDERS: usize = 200;
const TIMER: &str = include_str!("../../cluster-config/systemd/livedrop-backup-sales.timer");
const SERVICE: &str = include_str!("../../cluster-config/systemd/livedrop-backup-sales.service");
/// Gives a command the credentials that `init` has written.
const AS_OPERATOR: &str = "set -a; . shop/livedropctl.env;";
/// Prints each call on one line, with the path of its file and without the data.
/// Each thread gets a file of its own: in a shared one, calls that overlap are split over two lines.
const TRACE_READS: &str = "strace -ff --seccomp-bpf --successful-only --decode-fds=path --string-limit=0 \
                           -e trace=read,pread64,copy_file_range,sendfile";
/// The header of a picture's file, by which a backup notices that its copy was cut short.
const HEADER_BYTES: u64 = 24;

pub fn tests() -> Vec<Trial> {
    let missing = ["restic", "strace"].into_iter().find(|tool| !is_installed(tool));
    let missing = missing.map(|tool| format!("{tool} is not installed; `scripts/set-up restic` does it where apt is"));
    vec![external_test("a_lost_disk_loses_no_sale_and_a_rehearsal_contacts_nobody", missing, loses_no_sale)]
}

struct Machine {
    folder: TempDir,
    ports: Ports,
    api: Api,
}

impl Machine {
    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn url(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.port(0))
    }

    fn shell(&self, line: &str) -> Command {
        let livedropd = binary::find("livedropd").unwrap();
        let scripts = concat!(env!("CARGO_MANIFEST_DIR"), "/../cluster-config/backup");
        let path = format!("{}:{scripts}:{}", livedropd.parent().unwrap().display(), std::env::var("PATH").unwrap());

        let mut command = Command::new("bash");
        command.args(["-ec", line]).current_dir(self.folder.path()).stdin(Stdio::null()).env_clear();
        command.env("PATH", path).env("TMPDIR", self.path("tmp"));
        command.env("BACKUP_CONFIG", "none").env("BACKUP_DIR", self.path("shop/backup-work"));
        command.env("BACKUP_REPOSITORY", self.path("repository")).env("RESTIC_PASSWORD", "secret");
        command
    }

    fn run(&self, line: &str) -> String {
        successful_output(self.shell(line).output())
    }

    async fn start(&self) -> KilledOnDrop {
        let line = "exec livedropd --config shop/livedrop.toml --log-filter error --set storage.ballast_bytes=0 \
                    --set draws.beacon_urls= --set http.public_url= --set webhooks.allow_private=true";
        let node = KilledOnDrop(self.shell(line).spawn().unwrap());
        let ready = wait::until("the node to be ready", STATE_TIMEOUT, async || {
            self.api.get(&format!("{}/readyz", self.url()), None).await?.expect_status(200, "readyz")
        });
        ready.await.unwrap();
        node
    }

    /// Does what the timer does within any five minutes. Returns the number of stored backups, and lists the
    /// calls that have read or copied files in `reads`.
    fn let_five_minutes_pass(&self) -> usize {
        assert!(TIMER.contains("\nOnCalendar=*:1/5\n") && TIMER.contains("\nFixedRandomDelay=true\n"));
        let command = SERVICE.lines().find_map(|line| line.strip_prefix("ExecStart=/usr/bin/")).unwrap();
        self.run(&format!("{AS_OPERATOR} {TRACE_READS} -o thread-reads {command}"));
        self.run("cat thread-reads.* >reads && rm thread-reads.*");
        fs::read_dir(self.path("repository/data/snapshots")).unwrap().count()
    }

    /// How many bytes the last timed backup has read from files with the name of this photo.
    fn bytes_read_of(&self, photo_id: &str) -> u64 {
        let reads = fs::read_to_string(self.path("reads")).unwrap();
        let calls = reads.lines().filter(|call| call.contains(photo_id));
        calls.map(|call| call.rsplit_once("= ").unwrap().1.parse::<u64>().unwrap()).sum()
    }

    async fn show_photo(&self, creator: &Account) -> String {
        let uploaded = self.api.upload(&self.url(), creator, photo(1, 200, 150).into()).await.unwrap();
        let id = uploaded.body["id"].as_str().unwrap().to_owned();
        let product = json!({ "name": "Print", "price": { "amount": 4_000, "currency": "EUR" }, "pictures": [id] });
        let created = self.api.post(&format!("{}/v1/products", self.url()), Some(creator), product).await.unwrap();
        created.expect_status(201, "a product").unwrap();
        id
    }

    async fn sell(&self, buyer: &Account, drop_id: &str, number: usize) -> String {
        let url = format!("{}/v1/orders", self.url());
        let body = json!({ "drop_id": drop_id, "quantity": 1, "payment_method": "pm_card_ok" });
        let placed = wait::until("an order to be placed", STATE_TIMEOUT, async || {
            self.api
                .post_keyed(&url, buyer, &format!("order-{number}"), body.clone())
                .await?
                .expect_status(201, "buying")
        });
        let order = placed.await.unwrap().body["id"].as_str().unwrap().to_owned();
        self.wait_until_confirmed(&self.url(), buyer, &order).await;
        order
    }

    async fn wait_until_confirmed(&self, url: &str, reader: &Account, order: &str) {
        let confirmed = wait::until("the order to be confirmed", STATE_TIMEOUT, async || {
            let found = self.api.get(&format!("{url}/v1/orders/{order}"), Some(reader)).await?;
            ensure!(found.body["status"] == "confirmed", "{}", found.body);
            Ok(())
        });
        confirmed.await.unwrap();
    }
}

async fn loses_no_sale() {
    let machine =
        Machine { folder: tempfile::tempdir().unwrap(), ports: Ports::reserve(2).unwrap(), api: Api::new().unwrap() };
    let Machine { api, ports, .. } = &machine;
    let url = machine.url();
    fs::create_dir(machine.path("tmp")).unwrap();
    machine.run(&format!(
        "livedropd init shop.localhost --contact help@shop.example --sandbox --dir shop --http-port {} --peer-port {}",
        ports.port(0),
        ports.port(1)
    ));
    let node = machine.start().await;
    machine.run("BACKUP_CONFIG=shop/backup.env livedrop-backup run");

    let creator = api.open_account(&url, "nora", "creator").await.unwrap();
    machine.run(&format!("{AS_OPERATOR} livedropctl seller approve {}", creator.id));
    let product = api.create_product(&url, &creator).await.unwrap();
    let drop_id = api.open_drop(&url, &creator, &product, ORDERS as u64, 0).await.unwrap();
    assert_eq!(machine.let_five_minutes_pass(), 1, "nothing was sold");

    // It never answers, so the backup has webhooks that are due.
    let receiver = TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint =
        json!({ "url": format!("http://{}/", receiver.local_addr().unwrap()), "events": ["order.confirmed"] });
    let created = api.post(&format!("{url}/v1/webhook_endpoints"), Some(&creator), endpoint).await.unwrap();
    created.expect_status(201, "a webhook endpoint").unwrap();

    let buyer = api.open_account(&url, "ben", "buyer").await.unwrap();
    let sales = stream::iter(1..ORDERS).map(|number| machine.sell(&buyer, &drop_id, number));
    let mut orders: Vec<String> = sales.buffered(4).collect().await;
    let old_photo = machine.show_photo(&creator).await;
    assert_eq!(machine.let_five_minutes_pass(), 2);
    let new_photo = machine.show_photo(&creator).await;
    orders.push(machine.sell(&buyer, &drop_id, ORDERS).await);
    assert_eq!(machine.let_five_minutes_pass(), 3, "one order is enough");
    assert!(machine.bytes_read_of(&new_photo) > HEADER_BYTES, "the new photo is stored");
    assert_eq!(machine.bytes_read_of(&old_photo), HEADER_BYTES, "an old photo is neither read nor copied");
    assert_eq!(machine.let_five_minutes_pass(), 3, "the shop is at rest");

    rehearse(&machine, &orders[ORDERS - 1]).await;

    drop(node);
    fs::remove_dir_all(machine.path("shop")).unwrap();
    machine.run("livedrop-backup restore restore; livedropd restore --from restore/shop.backup --dir shop");
    let _node = machine.start().await;
    let creator = api.sign_in(&url, "nora").await.unwrap();
    for order in &orders {
        machine.wait_until_confirmed(&url, &creator, order).await;
    }
    for id in [old_photo, new_photo] {
        api.get_bytes(&format!("{url}/pictures/{id}/160")).await.unwrap();
    }
}

/// Stops a process so that it can stop its children, also when the test fails.
struct Terminated(KilledOnDrop);

impl Drop for Terminated {
    fn drop(&mut self) {
        let KilledOnDrop(child) = &mut self.0;
        let _ended = kill_process(Pid::from_child(child), Signal::TERM);
        let _ended = child.wait();
    }
}

async fn rehearse(machine: &Machine, last_order: &str) {
    let list_repository = || machine.run("find repository -printf '%p %s %T@\n' | sort");
    let repository = list_repository();
    let mut command =
        machine.shell("exec strace -D -f --seccomp-bpf -e trace=connect -o calls livedrop-backup rehearse");
    // A container has such variables.
    command.env("LIVEDROP_CONFIG", "shop/livedrop.toml").env("LIVEDROP_NODE__DATA_DIR", "shop/data");
    command.stdout(File::create(machine.path("report")).unwrap());
    let mut rehearsal = Terminated(KilledOnDrop(command.spawn().unwrap()));

    let report = wait::until("the copy to run", STATE_TIMEOUT, async || {
        let KilledOnDrop(process) = &mut rehearsal.0;
        assert_eq!(process.try_wait()?, None, "the rehearsal has ended");
        let report = fs::read_to_string(machine.path("report"))?;
        ensure!(report.contains("Ctrl-C"), "{report}");
        Ok(report)
    });
    let report = report.await.unwrap();
    assert!(report.contains(&format!("paid orders  {ORDERS},")), "{report}");

    let url = report.split(' ').find(|word| word.starts_with("http://127.0.0.1:")).context("no address").unwrap();
    let creator = machine.api.sign_in(url, "nora").await.unwrap();
    machine.wait_until_confirmed(url, &creator, last_order).await;
    // The receiver is on loopback, so a copy that tried to deliver would be refused before it connects.
    let metrics = machine.api.get(&format!("{url}/metrics"), None).await.unwrap().body;
    let mut attempts =
        metrics.as_str().unwrap().lines().filter(|line| line.starts_with("livedrop_webhook_attempts_total"));
    assert!(attempts.all(|line| line.ends_with(" 0")), "{metrics}");
    drop(rehearsal);

    let own_port = format!("htons({})", url.rsplit(':').next().unwrap());
    for call in fs::read_to_string(machine.path("calls")).unwrap().lines() {
        assert!(!call.contains("AF_INET") || call.contains(&own_port), "{call}");
    }
    assert_eq!(list_repository(), repository);
    assert_eq!(fs::read_dir(machine.path("tmp")).unwrap().count(), 0, "the copy is deleted");
}
