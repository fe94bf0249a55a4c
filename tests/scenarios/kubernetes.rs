//! The Kubernetes files against a real control plane, with the commands that the operators' guide has: a cluster is
//! installed, its first voter is replaced, a learner and a voter are rebooted, it takes a payment, a learner is scaled
//! away, the majority is lost, and the backup job runs. [`livedrop_harness::kubernetes`] says which parts are real.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::api::{Account, Api, email_of};
use livedrop_harness::gateway::{Gateway, WEBHOOK_SECRET};
use livedrop_harness::kubernetes::{ControlPlane, Kubelet};
use livedrop_harness::relay::{Relay, Upstream};
use livedrop_harness::sandbox::{self, Sandbox};
use livedrop_harness::wait;
use serde_json::json;
use tokio::sync::Mutex;

use super::Report;

const TIMEOUT: Duration = Duration::from_secs(240);
/// Less than the minute after which a member that does not respond raises an alarm.
const LEAVE_TIMEOUT: Duration = Duration::from_secs(50);
const SYNC_INTERVAL: Duration = Duration::from_millis(500);
const VOTER_1: &str = "livedrop-1.livedrop-peers:9090";

/// The ids of the nodes by their peer addresses.
type Members = BTreeMap<String, String>;

/// Restarts this program in a sandbox. `repository` has the guide and the files.
pub async fn run(repository: &Path) -> Result<Report> {
    ControlPlane::require().context("this scenario cannot run")?;
    let sandbox = sandbox::enter()?;
    if let Sandbox::None(reason) = &sandbox {
        bail!("this scenario cannot run: its pods need namespaces, and `ip` of iproute2: {reason}");
    }
    let loopback = std::process::Command::new("ip").args(["link", "set", "lo", "up"]).status()?;
    ensure!(loopback.success(), "the sandbox has no loopback");

    let mut report = Report::new("a shop is installed, repaired and scaled, with a real Kubernetes control plane");
    let guide = Guide::read(repository)?;
    let mut folder = tempfile::Builder::new().prefix("livedrop-kubernetes-").tempdir()?;
    folder.disable_cleanup(true);
    let kept = format!("logs and volumes are kept in {}", folder.path().display());
    operate(&guide, folder.path(), repository, &sandbox, &mut report).await.context(kept)?;
    folder.disable_cleanup(false);
    Ok(report)
}

/// Stand-ins for Stripe and the mail relay.
struct Services {
    gateway: Gateway,
    relay: Relay,
}

impl Services {
    /// Writes into `folder` what the guide has an operator prepare: the edited files, the secrets and the legal pages.
    fn prepare(&self, repository: &Path, folder: &Path) -> Result<()> {
        let files = folder.join("cluster-config");
        std::fs::create_dir(&files)?;
        let shipped = repository.join("cluster-config/kubernetes");
        let copied = std::process::Command::new("cp").arg("-R").arg(shipped).arg(&files).status()?;
        ensure!(copied.success(), "the files could not be copied");
        let file = files.join("kubernetes/livedrop.toml");
        let mut config = std::fs::read_to_string(&file)?;
        for (example, own) in [
            ("\"pk_live_REPLACE\"", format!("\"pk_test_double\"\nstripe_url = \"{}\"", self.gateway.url())),
            ("smtps://smtp.example", self.relay.url()),
            ("[payments]", "[sellers]\napproval = \"open\"\n\n[payments]".to_owned()),
        ] {
            ensure!(config.contains(example), "livedrop.toml lacks {example}");
            config = config.replace(example, &own);
        }
        std::fs::write(file, config)?;
        std::fs::create_dir(folder.join("pages"))?;
        for (name, line) in [
            ("stripe-key", "sk_test_double"),
            ("stripe-webhook-secrets", WEBHOOK_SECRET),
            ("mail-password", "secret"),
            ("pages/10-terms.md", "# Terms"),
        ] {
            std::fs::write(folder.join(name), format!("{line}\n"))?;
        }
        Ok(())
    }

    /// Sells a unit at the node of `url`, and waits for the charge and for an email to the buyer.
    async fn sell(&self, api: &Api, url: &str, creator: &Account, product: &str) -> Result<()> {
        let drop_id = api.open_drop(url, creator, product, 1, 1).await?;
        let buyer = api.open_account(url, "ben", "buyer").await?;
        let method = self.gateway.payment_method("4242424242424242");
        let order = json!({ "drop_id": drop_id, "quantity": 1, "payment_method": method });
        api.post_keyed(&format!("{url}/v1/orders"), &buyer, "first-order", order)
            .await?
            .expect_status(201, "buying")?;
        wait::until_every(SYNC_INTERVAL, "the charge and an email", TIMEOUT, async || {
            ensure!(self.gateway.charges().len() == 1, "nothing was charged");
            ensure!(self.relay.messages().iter().any(|message| message.to == email_of("ben")), "no email was sent");
            Ok(())
        })
        .await
    }
}

/// The commands in the guide's section on Kubernetes.
struct Guide {
    install: String,
    replace_voter_1: String,
    back_up: String,
}

impl Guide {
    fn read(repository: &Path) -> Result<Self> {
        let page = repository.join("docs/operators/containers.md");
        let page = std::fs::read_to_string(&page).with_context(|| format!("reading {}", page.display()))?;
        let lines = first_commands(&page, "Kubernetes")?.lines();
        // `kubectl exec` needs a real kubelet.
        let install: Vec<&str> = lines.filter(|line| !line.starts_with("kubectl exec")).collect();
        let row = page.lines().find(|line| line.starts_with("| replace a voter"));
        let replace = row.and_then(|row| row.split('`').nth(1)).context("the guide does not replace a voter")?;
        Ok(Self {
            install: install.join("\n"),
            replace_voter_1: replace.replace("livedrop-2", "livedrop-1"),
            back_up: first_commands(&page, "Schedule backups")?.to_owned(),
        })
    }
}

/// The first block of commands after a heading.
fn first_commands<'a>(page: &'a str, heading: &str) -> Result<&'a str> {
    let section = page.split_once(&format!("# {heading}\n")).map(|(_, rest)| rest);
    let block = section.and_then(|section| section.split_once("```sh\n")).and_then(|(_, rest)| rest.split_once("```"));
    Ok(block.with_context(|| format!("the guide has no commands under \"{heading}\""))?.0)
}

/// Runs the steps while the kubelet works.
async fn operate(
    guide: &Guide,
    folder: &Path,
    repository: &Path,
    sandbox: &Sandbox,
    report: &mut Report,
) -> Result<()> {
    let services = Services { gateway: Gateway::start().await?, relay: Relay::start(Upstream::Store)? };
    services.prepare(repository, folder)?;
    let plane = ControlPlane::start(&folder.join("control-plane")).await?;
    report.add_line(format!("Kubernetes {}", plane.get("/version").await?["gitVersion"].as_str().unwrap_or_default()));
    let kubelet = Mutex::new(Kubelet::register(&plane, &folder.join("machines"), repository, sandbox).await?);
    let syncing = async {
        loop {
            kubelet.lock().await.sync().await?;
            wait::delay(SYNC_INTERVAL).await;
        }
    };
    let result = tokio::select! {
        result = syncing => result,
        result = steps(guide, &services, folder, &plane, &kubelet, report) => result,
    };
    if result.is_err() {
        let objects = plane.shell("kubectl get pods,jobs,persistentvolumeclaims", folder, TIMEOUT).await;
        eprintln!("{}{}", objects.unwrap_or_default(), kubelet.lock().await.log_ends());
    }
    result
}

async fn steps(
    guide: &Guide,
    services: &Services,
    folder: &Path,
    plane: &ControlPlane,
    kubelet: &Mutex<Kubelet<'_>>,
    report: &mut Report,
) -> Result<()> {
    let api = Api::new()?;
    plane.shell(&guide.install, folder, TIMEOUT).await?;
    let (pods, first) = wait_healthy(&api, kubelet).await?;
    ensure!(first[VOTER_1] == "1", "the cluster began with node 1: {first:?}");
    let creator = api.open_account(&pods["livedrop-1"], "ada", "creator").await?;
    let product = api.create_product(&pods["livedrop-1"], &creator).await?;
    report.add_line(format!("installed as the guide says: {first:?}"));

    let began = Instant::now();
    plane.shell(&guide.replace_voter_1, folder, TIMEOUT).await?;
    let (pods, replaced) = wait_healthy(&api, kubelet).await?;
    ensure!(replaced[VOTER_1] != "1", "node 1 is still a member: {replaced:?}");
    let read = api.get(&format!("{}/v1/products/{product}", pods["livedrop-1"]), None).await?;
    read.expect_status(200, "a product from before the replacement")?;
    api.create_product(&pods["livedrop-1"], &creator).await?;
    let (command, id, seconds) = (&guide.replace_voter_1, &replaced[VOTER_1], began.elapsed().as_secs());
    report.add_line(format!(
        "`{command}`: after {seconds} s node {id} votes in its place, has its data and takes writes"
    ));

    let learner = pods.keys().find(|name| name.starts_with("livedrop-learner")).context("there is no learner")?;
    kubelet.lock().await.reboot(learner)?;
    let (_, rebooted) = wait_healthy(&api, kubelet).await?;
    report.add_line(format!("after a reboot the learner is a new node, and the former one is removed: {rebooted:?}"));

    kubelet.lock().await.reboot("livedrop-2")?;
    let (pods, last) = wait_healthy(&api, kubelet).await?;
    ensure!(last == rebooted, "a reboot of a voter changed the members: {last:?}");
    report.add_line("after a reboot a voter is the same node");

    services.sell(&api, &pods[learner], &creator, &product).await?;
    report.add_line("an order at the learner was charged, and its buyer got an email, with the keys of the secret");

    let began = Instant::now();
    scale_a_learner_away(folder, plane, kubelet, &api).await?;
    let seconds = began.elapsed().as_secs();
    report.add_line(format!("a second learner has joined, and one has left with its pod, within {seconds} s"));

    plane.shell("kubectl scale statefulset livedrop --replicas 1", folder, TIMEOUT).await?;
    check_catalogue_without_majority(kubelet, &api, &product).await?;
    plane.shell("kubectl scale statefulset livedrop --replicas 3", folder, TIMEOUT).await?;
    let (pods, _) = wait_healthy(&api, kubelet).await?;
    report.add_line("without a majority the remaining pods stay ready, and show the product");
    report.faults = 4;

    // A repository in the job's own volume is enough here; the scenario `backups` uses S3.
    std::fs::write(folder.join("backup.env"), "BACKUP_REPOSITORY=/work/repository\nRESTIC_PASSWORD=secret\n")?;
    plane.shell(&guide.back_up, folder, TIMEOUT).await?;
    // A second job would have a repository of its own, and report that the earlier backups are gone.
    plane.shell("kubectl delete cronjob livedrop-backup-sales", folder, TIMEOUT).await?;
    plane.shell("kubectl wait --for=condition=complete --timeout=2m job/first-backup", folder, TIMEOUT).await?;
    let url = format!("{}/metrics", pods["livedrop-1"]);
    wait::until_every(SYNC_INTERVAL, "the record of the backup", TIMEOUT, async || {
        let metrics = api.get(&url, None).await?.body;
        ensure!(metrics.as_str().is_some_and(|text| text.contains("\nlivedrop_backup_missing 0")), "there is none");
        Ok(())
    })
    .await?;
    report.add_line("the job of the CronJob has taken, verified, stored and recorded a backup");
    Ok(())
}

/// Does what the autoscaler does before and after an opening.
async fn scale_a_learner_away(
    folder: &Path,
    plane: &ControlPlane,
    kubelet: &Mutex<Kubelet<'_>>,
    api: &Api,
) -> Result<()> {
    plane.shell("kubectl scale deployment livedrop-learner --replicas 2", folder, TIMEOUT).await?;
    wait::until_every(SYNC_INTERVAL, "a second learner", TIMEOUT, async || {
        let pods = kubelet.lock().await.ready_pods();
        ensure!(pods.len() == 5, "these pods are ready: {:?}", pods.keys());
        Ok(())
    })
    .await?;
    plane.shell("kubectl scale deployment livedrop-learner --replicas 1", folder, TIMEOUT).await?;
    let left = tokio::time::timeout(LEAVE_TIMEOUT, wait_healthy(api, kubelet)).await;
    left.context("the learner of the deleted pod is still a member")?.map(drop)
}

/// The first voter and the learner are left.
async fn check_catalogue_without_majority(kubelet: &Mutex<Kubelet<'_>>, api: &Api, product: &str) -> Result<()> {
    wait::until_every(SYNC_INTERVAL, "two ready pods without a majority", TIMEOUT, async || {
        let pods = kubelet.lock().await.ready_pods();
        ensure!(pods.len() == 2, "these pods are ready: {:?}", pods.keys());
        for url in pods.values() {
            api.get(&format!("{url}/readyz"), None).await?.expect_status(503, "a node without a majority")?;
        }
        Ok(())
    })
    .await?;
    // The probes must have run since the majority was lost.
    let mut kubelet = kubelet.lock().await;
    kubelet.sync().await?;
    let pods = kubelet.ready_pods();
    ensure!(pods.len() == 2, "only these pods have stayed ready: {:?}", pods.keys());
    for url in pods.values() {
        api.get(&format!("{url}/v1/products/{product}"), None).await?.expect_status(200, "a product")?;
    }
    Ok(())
}

/// Waits until three voters and a learner are ready, reach each other, and are the only members. Returns the URLs of
/// the pods by their names, and the members.
async fn wait_healthy(api: &Api, kubelet: &Mutex<Kubelet<'_>>) -> Result<(BTreeMap<String, String>, Members)> {
    wait::until_every(SYNC_INTERVAL, "three voters and a learner", TIMEOUT, async || {
        let pods = kubelet.lock().await.ready_pods();
        ensure!(pods.len() == 4, "these pods are ready: {:?}", pods.keys());
        let mut members = Members::new();
        for url in pods.values() {
            let cluster = api.get(&format!("{url}/v1/cluster"), None).await?.body;
            let nodes = cluster["nodes"].as_array().context("a cluster has nodes")?;
            let voters = nodes.iter().filter(|node| node["role"] != "learner").count();
            ensure!(nodes.len() == 4 && voters == 3 && nodes.iter().all(|node| node["reachable"] == true), "{cluster}");
            let field = |node: &serde_json::Value, key: &str| node[key].as_str().unwrap_or_default().to_owned();
            members = nodes.iter().map(|node| (field(node, "peer"), field(node, "id"))).collect();
        }
        Ok((pods, members))
    })
    .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_guide_has_the_commands_that_the_scenario_runs() {
        let guide = Guide::read(Path::new("..")).unwrap();
        assert!(guide.install.contains("kubectl apply --kustomize cluster-config/kubernetes"), "{}", guide.install);
        assert!(guide.replace_voter_1.contains("pvc/data-livedrop-1"), "{}", guide.replace_voter_1);
        assert!(guide.back_up.contains("cronjob/livedrop-backup first-backup"), "{}", guide.back_up);
    }
}
