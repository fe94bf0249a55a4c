//! The script that adds and removes learners, with real nodes that serve https with the cluster's own CA.

mod opening;

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{KilledOnDrop, Ports, STATE_TIMEOUT, binary};
use livedrop_harness::edge::Haproxy;
use livedrop_harness::external::{Trial, external_test, is_installed};
use livedrop_harness::pebble::Pebble;
use livedrop_harness::wait;
use serde_json::Value;
use tempfile::TempDir;

use super::package::{script, successful_output};

/// Runs the two commands that `member add` prints, and leaves the node in the background. The node stops when the test
/// closes the pipe `alive`.
const START: &str = r#"while read -r line; do
  case $line in
  "livedropctl cert"*) $line >/dev/null ;;
  livedropd*) $line --config shop.toml --exit-with-parent <alive >>learner.log 2>&1 & exit ;;
  esac
done
exit 1"#;

pub fn tests() -> Vec<Trial> {
    let tool = ["curl", "jq", "flock"].into_iter().find(|tool| !is_installed(tool));
    let tool = tool.map(|tool| format!("{tool} is not installed; `scripts/set-up autoscale` does it where apt is"));
    let server = Haproxy::require().and_then(|()| Pebble::require()).err().map(|error| error.to_string());
    vec![
        external_test(
            "autoscale::learners_are_added_by_token_and_stay_while_a_voter_is_down",
            tool.clone(),
            async || {
                scale().await.unwrap();
            },
        ),
        external_test("autoscale::learners_come_before_an_opening_and_leave_after_it", tool.or(server), async || {
            opening::run().await.unwrap();
        }),
    ]
}

async fn scale() -> Result<()> {
    let shop = Shop::new()?;
    let _alive = File::options().read(true).write(true).open(shop.file("alive"))?;
    let mut voters = (1..=3).map(|id| shop.start(id)).collect::<Result<Vec<_>>>()?;
    shop.wait_healthy(0).await?;

    shop.scale_until(1).await?;
    shop.wait_healthy(1).await?;

    drop(voters.pop());
    // This also shows that the learner in the background does not hold the lock.
    let said = shop.scale(0)?;
    ensure!(said.contains("nothing is changed") && !said.contains("another instance"), "{said}");
    voters.push(shop.start(3)?);
    shop.wait_healthy(1).await?;

    shop.scale_until(0).await?;
    ensure!(fs::read_to_string(shop.file("stopped"))? == "4\n", "STOP gets the id of the learner");
    Ok(())
}

/// The files of three voters and a learner.
struct Shop {
    folder: TempDir,
    ports: Ports,
}

impl Shop {
    fn new() -> Result<Self> {
        let shop = Shop { folder: tempfile::tempdir()?, ports: Ports::reserve(8)? };
        let member = |id| format!(r#"{{ id = {id}, peer = "{}", http = "{}" }}"#, shop.peer(id), shop.url(id));
        let config = format!(
            r#"
            cluster = {{ id = "shop", members = [{}] }}
            http.tls = {{ certificate = "certificates/node-{{id}}.pem", key = "certificates/node-{{id}}.key" }}
            sellers.approval = "open"
            storage.ballast_bytes = 0
            "#,
            [1, 2, 3].map(member).join(", ")
        );
        fs::write(shop.file("shop.toml"), config)?;
        fs::write(shop.file("start"), START)?;
        fs::write(shop.file("stop"), "echo \"$1\" >stopped")?;
        successful_output(Command::new("mkfifo").arg(shop.file("alive")).output());
        let nodes = [1, 2, 3].map(|id| format!("node --id {id} --host 127.0.0.1"));
        let others = ["authority --cluster shop", "client --role operator --name scaler"];
        for arguments in others.into_iter().chain(nodes.iter().map(String::as_str)) {
            successful_output(shop.livedropctl()?.arg("cert").args(arguments.split(' ')).output());
        }
        Ok(shop)
    }

    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn peer(&self, id: u16) -> String {
        format!("127.0.0.1:{}", self.ports.port(id - 1))
    }

    fn url(&self, id: u16) -> String {
        format!("https://127.0.0.1:{}", self.ports.port(id + 3))
    }

    fn start(&self, id: u16) -> Result<KilledOnDrop> {
        let mut node = Command::new(binary::find("livedropd")?);
        node.args(["--config", "shop.toml", "--certificates", "certificates", "--node-id", &id.to_string()]);
        node.arg("--exit-with-parent").stdin(Stdio::piped()).stderr(File::create(self.file(&format!("{id}.log")))?);
        Ok(KilledOnDrop(node.current_dir(&self.folder).spawn()?))
    }

    fn as_operator(&self, mut command: Command) -> Command {
        command.current_dir(&self.folder).env("LIVEDROPCTL_ENDPOINTS", [1, 2, 3].map(|id| self.url(id)).join(","));
        command.env("LIVEDROPCTL_AUTHORITY", "certificates/authority.pem");
        command.env("LIVEDROPCTL_CERTIFICATE", "certificates/operator-scaler.pem");
        command.env("LIVEDROPCTL_SESSION_FILE", "session.json").env("NO_PROXY", "*").env("no_proxy", "*");
        command
    }

    fn livedropctl(&self) -> Result<Command> {
        Ok(self.as_operator(Command::new(binary::find("livedropctl")?)))
    }

    /// Runs the script once, and returns what it said.
    fn scale(&self, learners_min: usize) -> Result<String> {
        let mut command = self.as_operator(script("autoscale/learners"));
        command
            .env("NEXT", format!("echo {} {}", self.peer(4), self.url(4)))
            .env("STATE_DIRECTORY", self.folder.path());
        command.envs([("START", "sh start"), ("STOP", "sh stop"), ("DRAIN_SECONDS", "0"), ("RETRY_SECONDS", "0")]);
        // It stands in for an operator's session, with which a learner is drained.
        let token = self.file("livedrop-data/shop/4/operator.token");
        if token.exists() {
            command.env("LIVEDROPCTL_TOKEN_FILE", token);
        }
        let output = command.env("LEARNERS_MIN", learners_min.to_string()).output()?;
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        ensure!(output.status.success(), "{said}");
        Ok(said)
    }

    /// Repeats the script, as a timer does: on a busy machine a node may be slow for one run.
    async fn scale_until(&self, learners: usize) -> Result<()> {
        wait::until_every(wait::PROGRAM_INTERVAL, "the script to act", STATE_TIMEOUT, async || {
            let said = self.scale(learners)?;
            ensure!(self.nodes()?.len() == 3 + learners, "{said}");
            Ok(())
        })
        .await
    }

    fn nodes(&self) -> Result<Vec<Value>> {
        let output = self.livedropctl()?.args(["-o", "json", "status"]).output()?;
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let status: Value = serde_json::from_slice(&output.stdout)?;
        status["nodes"].as_array().cloned().context("the status has nodes")
    }

    async fn wait_healthy(&self, learners: usize) -> Result<()> {
        wait::until_every(wait::PROGRAM_INTERVAL, "every node", STATE_TIMEOUT, async || {
            let nodes = self.nodes()?;
            let is_healthy = |node: &Value| node["reachable"] == true && node["alarms"] == Value::Array(Vec::new());
            ensure!(nodes.len() == 3 + learners && nodes.iter().all(is_healthy), "{nodes:?}");
            Ok(())
        })
        .await
    }
}
