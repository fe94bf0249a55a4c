//! The Kubernetes files against a real control plane, with the commands that the operators' guide has: a cluster is
//! installed, its first voter is replaced, a learner and a voter are rebooted, and the backup job runs.
//! [`livedrop_harness::kubernetes`] says which parts are real.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::kubernetes::{ControlPlane, Kubelet};
use livedrop_harness::sandbox::{self, Sandbox};
use livedrop_harness::wait;
use tokio::sync::Mutex;

use super::Report;

const TIMEOUT: Duration = Duration::from_secs(240);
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

    let mut report = Report::new("voter 1 is replaced and pods are rebooted, with a real Kubernetes control plane");
    let guide = Guide::read(repository)?;
    let mut folder = tempfile::Builder::new().prefix("livedrop-kubernetes-").tempdir()?;
    std::os::unix::fs::symlink(
        repository.canonicalize()?.join("cluster-config"),
        folder.path().join("cluster-config"),
    )?;
    folder.disable_cleanup(true);
    let kept = format!("logs and volumes are kept in {}", folder.path().display());
    operate(&guide, folder.path(), repository, &sandbox, &mut report).await.context(kept)?;
    folder.disable_cleanup(false);
    Ok(report)
}

/// The commands in the guides' sections on Kubernetes.
struct Guide {
    install: String,
    replace_voter_1: String,
    back_up: String,
}

impl Guide {
    fn read(repository: &Path) -> Result<Self> {
        let section = kubernetes_section(&repository.join("docs/operators/configure.md"))?;
        let lines = first_commands(&section)?.lines();
        // `kubectl exec` needs a real kubelet.
        let install: Vec<&str> = lines.filter(|line| !line.starts_with("kubectl exec")).collect();
        let row = section.lines().find(|line| line.starts_with("| replace a voter"));
        let replace = row.and_then(|row| row.split('`').nth(1)).context("the guide does not replace a voter")?;
        Ok(Self {
            install: install.join("\n"),
            replace_voter_1: replace.replace("livedrop-2", "livedrop-1"),
            back_up: first_commands(&kubernetes_section(&repository.join("docs/operators/backups.md"))?)?.to_owned(),
        })
    }
}

/// A page from its heading "Kubernetes" on.
fn kubernetes_section(page: &Path) -> Result<String> {
    let text = std::fs::read_to_string(page).with_context(|| format!("reading {}", page.display()))?;
    let found = text.split_once("# Kubernetes\n");
    Ok(found.with_context(|| format!("{} has no section on Kubernetes", page.display()))?.1.to_owned())
}

fn first_commands(section: &str) -> Result<&str> {
    let block = section.split_once("```sh\n").and_then(|(_, rest)| rest.split_once("```"));
    Ok(block.context("the section on Kubernetes has no commands")?.0)
}

/// Runs the steps while the kubelet works.
async fn operate(
    guide: &Guide,
    folder: &Path,
    repository: &Path,
    sandbox: &Sandbox,
    report: &mut Report,
) -> Result<()> {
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
        result = steps(guide, folder, &plane, &kubelet, report) => result,
    };
    if result.is_err() {
        let objects = plane.shell("kubectl get pods,jobs,persistentvolumeclaims", folder, TIMEOUT).await;
        eprintln!("{}{}", objects.unwrap_or_default(), kubelet.lock().await.log_ends());
    }
    result
}

async fn steps(
    guide: &Guide,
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
    let (_, last) = wait_healthy(&api, kubelet).await?;
    ensure!(last == rebooted, "a reboot of a voter changed the members: {last:?}");
    report.add_line("after a reboot a voter is the same node");
    report.faults = 3;

    // A repository in the job's own volume is enough here; the scenario `backups` uses S3.
    std::fs::write(folder.join("backup.env"), "BACKUP_REPOSITORY=/work/repository\nRESTIC_PASSWORD=secret\n")?;
    plane.shell(&guide.back_up, folder, TIMEOUT).await?;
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
