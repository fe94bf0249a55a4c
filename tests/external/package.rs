//! Installation: the Debian package with a real systemd, and the scripts for containers.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Cluster, KilledOnDrop, Options, STATE_TIMEOUT, binary};
use livedrop_harness::external::{Trial, external_test, privileged_test};
use livedrop_harness::wait;

const FILES: &str = "../cluster-config";
/// The exit code of the scripts when a requirement is missing.
const EXIT_MISSING_REQUIREMENT: i32 = 3;

pub fn tests() -> Vec<Trial> {
    vec![
        privileged_test(
            "a_package_is_installed_run_upgraded_and_removed",
            missing_tool(),
            missing_capability(),
            a_package_is_installed_run_upgraded_and_removed,
        ),
        external_test("the_nodes_of_compose_take_the_certificates_made_for_them", None, compose_creates_certificates),
        external_test(
            "a_learners_pod_joins_and_does_so_again_after_a_reboot",
            None,
            a_learner_pod_is_invited_and_joins,
        ),
    ]
}

/// The tool that is missing to build the package.
fn missing_tool() -> Option<String> {
    let is_missing = Command::new("dpkg-shlibdeps").arg("--version").output().is_err();
    is_missing.then(|| "dpkg-dev is not installed; `scripts/set-up package` does it where apt is".to_owned())
}

/// Why this machine cannot try the package.
fn missing_capability() -> Option<String> {
    let able = script("debian/test").output().unwrap();
    (able.status.code() == Some(EXIT_MISSING_REQUIREMENT))
        .then(|| String::from_utf8_lossy(&able.stderr).trim().to_owned())
}

/// A script of those files, which uses the binaries under test.
pub fn script(name: &str) -> Command {
    let mut command = Command::new(Path::new(FILES).join(name).canonicalize().unwrap());
    let binaries = binary::find("livedropctl").unwrap().parent().unwrap().to_owned();
    let path = std::env::var("PATH").unwrap_or_default();
    command.env("PATH", format!("{}:{path}", binaries.display()));
    command
}

/// The output of a command, which must have succeeded.
pub fn successful_output(output: std::io::Result<Output>) -> String {
    let output = output.unwrap();
    let output_text = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{output_text}{}", String::from_utf8_lossy(&output.stderr));
    output_text
}

async fn a_package_is_installed_run_upgraded_and_removed() {
    let (binaries, folder) = (binary::find("livedropd").unwrap(), tempfile::tempdir().unwrap());
    let mut build = script("debian/build");
    build.args([binaries.parent().unwrap(), folder.path()]);
    // A test key, not for production.
    build.envs([("DPKG_DEB_COMPRESSOR_TYPE", "gzip"), ("DPKG_DEB_COMPRESSOR_LEVEL", "1")]);
    let package = successful_output(build.output());
    println!("{}", successful_output(script("debian/test").arg(package.trim()).output()));
}

async fn compose_creates_certificates() {
    let folder = tempfile::tempdir().unwrap();
    let at = folder.path().display();
    for _once_more in 0..2 {
        successful_output(script("containers/make-certificates").env("CERTIFICATES", folder.path()).output());
    }
    for id in ["1", "2", "3"] {
        let mut check = Command::new(binary::find("livedropd").unwrap());
        check.args(["check", "--node-id", id, "--config"]).arg(Path::new(FILES).join("containers/livedrop.toml"));
        for (key, file) in [("authority", "authority.pem"), ("certificate", "node-{id}.pem"), ("key", "node-{id}.key")]
        {
            check.args(["--set", &format!("peer.tls.{key}={at}/{file}")]);
        }
        successful_output(check.output());
    }
}

async fn a_learner_pod_is_invited_and_joins() {
    let run = async |cluster: &mut Cluster| {
        let (certificates, pod) = (cluster.folder().join("certificates"), tempfile::tempdir()?);
        let (_, peer, http) = cluster.next_node();
        let seen = Api::new()?.get(&format!("{}/v1/cluster", cluster.url(1)), None).await?.body;
        let peers: Vec<&str> =
            seen["nodes"].as_array().unwrap().iter().filter_map(|one| one["peer"].as_str()).collect();
        let peers = peers.join(",");
        let (invitation, data) = (pod.path().join("invitation"), pod.path().join("data"));
        fs::create_dir(&data)?;
        for id in ["4", "5"] {
            fs::create_dir(&invitation)?;
            for _once_more in 0..2 {
                let mut invite = script("kubernetes/invite");
                invite.env("LIVEDROPCTL_PEER", &peers).env("POD_IP", "127.0.0.1").env("LEARNER_DATA", &data);
                successful_output(invite.env("AUTHORITY", &certificates).env("INVITATION", &invitation).output());
            }
            let token = fs::read_to_string(invitation.join("token"))?;
            let mut node = Command::new(binary::find("livedropd")?);
            node.args(["--join", token.trim(), "--peers", &peers, "--peer-listen", &peer, "--data-dir"]).arg(&data);
            node.args(["--http-listen", http.trim_start_matches("http://")]);
            node.args(["--set", "cluster.id=test", "--set", "storage.ballast_bytes=0"]);
            for (key, file) in [("authority", "authority.pem"), ("certificate", "node.pem"), ("key", "node.key")] {
                node.args(["--set", &format!("peer.tls.{key}={}", invitation.join(file).display())]);
            }
            let mut learner = KilledOnDrop(node.spawn()?);
            wait::until("the learner to be ready", STATE_TIMEOUT, async || {
                anyhow::ensure!(learner.0.try_wait()?.is_none(), "it has ended");
                let ready = Api::new()?.get(&format!("{http}/readyz"), None).await?;
                anyhow::ensure!(ready.status == 200, "{}", ready.body);
                let seen = Api::new()?.get(&format!("{http}/v1/cluster"), None).await?.body;
                let learners = seen["nodes"].as_array().unwrap().iter().filter(|one| one["role"] == "learner");
                anyhow::ensure!(learners.map(|one| one["id"].as_str()).eq([Some(id)]), "{seen}");
                Ok(())
            })
            .await?;
            // A reboot empties the volume in memory and keeps the one on the disk.
            drop(learner);
            fs::remove_dir_all(&invitation)?;
        }
        Ok(())
    };
    Cluster::with(Options::three().with_extra_nodes(1), run).await.unwrap();
}
