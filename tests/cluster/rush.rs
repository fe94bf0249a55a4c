//! `livedropd demo rush` against a real demo. The test of the tour runs a whole one, too.

use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Api;
use livedrop_harness::cluster::{Demo, Ports, STATE_TIMEOUT, binary};
use livedrop_harness::wait;
use rustix::process::Signal;

use crate::demo::operator_of;

fn command(directory: &Path) -> Result<Command> {
    let mut command = Command::new(binary::find("livedropd")?);
    command.args(["demo", "rush", "--dir"]).arg(directory).stdin(Stdio::null());
    Ok(command)
}

/// Starts a rush, whose output is read as that of a demo.
fn start_rush(directory: &Path) -> Result<Demo> {
    Demo::run(command(directory)?)
}

/// The error of a rush that does not begin.
fn refusal(directory: &Path) -> Result<String> {
    let output = command(directory)?.output()?;
    ensure!(output.status.code() == Some(1) && output.stdout.is_empty(), "{output:?}");
    Ok(String::from_utf8(output.stderr)?)
}

/// The numbers in the line that begins with these words.
fn numbers(lines: &[String], beginning: &str) -> Result<Vec<u64>> {
    let line = lines.iter().find(|line| line.trim_start().starts_with(beginning));
    let line = line.with_context(|| format!("no line begins with {beginning:?} in {lines:#?}"))?;
    Ok(line.split([' ', ',']).filter_map(|word| word.parse().ok()).collect())
}

async fn wait_for_three_nodes(node: &str) -> Result<()> {
    let api = Api::new()?;
    wait::until("three nodes that respond", STATE_TIMEOUT, async || {
        let cluster = api.get(&format!("{node}/v1/cluster"), None).await?.body;
        let nodes = cluster["nodes"].as_array().context("the cluster has no nodes")?;
        ensure!(nodes.len() == 3 && nodes.iter().all(|node| node["reachable"] == true), "{cluster}");
        Ok(())
    })
    .await
}

/// The drop that a rush has announced in these lines.
async fn read_drop(node: &str, lines: &[String]) -> Result<serde_json::Value> {
    let id = lines.iter().find_map(|line| Some(line.split_once("/drops/")?.1)).context("no drop was announced")?;
    Ok(Api::new()?.get(&format!("{node}/v1/drops/{id}"), None).await?.body)
}

#[test]
fn a_rush_says_why_a_demo_cannot_host_it() -> Result<()> {
    let parent = tempfile::tempdir()?;
    let missing = parent.path().join("missing");
    assert!(refusal(&missing)?.contains("no demo is ready"));
    assert!(!missing.exists());

    for (nodes, reason) in [("1", "fewer than three nodes"), ("3", "--empty")] {
        let directory = parent.path().join(nodes);
        let ports = Ports::reserve(Demo::PORTS)?;
        let mut command = Demo::command(&directory, Some(&ports))?;
        command.args(["--empty", "--nodes", nodes]);
        let mut demo = Demo::run(command)?;
        let printed = demo.wait_line("ready")?;
        assert!(!printed.iter().any(|line| line.contains("demo rush")), "{printed:#?}");
        assert!(refusal(&directory)?.contains(reason));

        drop(demo);
        assert!(refusal(&directory)?.contains("no demo is ready"));
    }
    Ok(())
}

#[tokio::test]
async fn a_whole_rush_passes_after_two_that_were_cut_short() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let directory = folder.path();
    let ports = Ports::reserve(Demo::PORTS)?;
    let node = format!("http://127.0.0.1:{}", ports.port(0));
    let mut demo = Demo::start(directory, Some(&ports))?;
    let printed = demo.wait_line("ready")?;
    assert!(printed.iter().any(|line| line.contains("demo rush --dir")), "{printed:#?}");

    // The demo is stopped under a rush, so only its next start can remove the learner.
    let mut rush = start_rush(directory)?;
    rush.wait_line("learner:")?;
    assert!(refusal(directory)?.contains("already running"));
    drop(demo);
    assert_eq!(rush.process.wait()?.code(), Some(1));
    let mut demo = Demo::start(directory, None)?;
    demo.wait_line("ready")?;
    wait_for_three_nodes(&node).await?;

    // Ctrl-C comes while the leader is down and units are held.
    let mut rush = start_rush(directory)?;
    let mut lines = rush.wait_line("countdown:")?;
    lines.extend(rush.wait_line("kill:")?);
    rush.signal(Signal::INT)?;
    assert_eq!(rush.process.wait()?.code(), Some(1));
    assert_eq!(read_drop(&node, &lines).await?["status"], "cancelled");
    wait_for_three_nodes(&node).await?;

    let spared_pid = std::fs::read(directory.join("node-1.pid"))?;
    let mut rush = start_rush(directory)?;
    let mut lines = Vec::new();
    for phase in ["countdown:", "kill:", "race:", "audit:", "passed:", "done:"] {
        lines.extend(rush.wait_line(phase)?);
    }
    assert_eq!(rush.process.wait()?.code(), Some(0));
    assert!(lines[0].starts_with(&format!("watch: {node}/ops")), "{lines:#?}");
    assert_eq!(std::fs::read(directory.join("node-1.pid"))?, spared_pid);

    let units = numbers(&lines, "units")?[0];
    let declined = numbers(&lines, "orders declined")?[0];
    assert!(declined > 0, "{lines:#?}");
    assert!(numbers(&lines, "kill:")?[1] < units, "the leader is killed during the sale: {lines:#?}");
    assert_eq!(numbers(&lines, "orders ever held")?, [units + declined; 2]);
    assert_eq!(numbers(&lines, "orders paid")?, [units; 2]);
    assert_eq!(read_drop(&node, &lines).await?["items"][0]["sold"], units);

    wait_for_three_nodes(&node).await?;
    assert!(!directory.join("rush-learner").exists());

    // After a restart of all nodes, each has the audit's numbers as soon as it no longer marks its own.
    let drop_id = read_drop(&node, &lines).await?["id"].clone();
    drop(demo);
    let mut demo = Demo::start(directory, None)?;
    demo.wait_line("ready")?;
    let api = Api::new()?;
    let operator = operator_of(&node).await?;
    for offset in 0..3 {
        let url = format!("http://127.0.0.1:{}/v1/admin/now?range=1h", ports.port(offset));
        let now = wait::until("orders that are not marked as incomplete", STATE_TIMEOUT, async || {
            let now = api.get(&url, Some(&operator)).await?.body;
            ensure!(now["incomplete"]["orders_by_drop"] == false, "{now}");
            Ok(now)
        })
        .await?;
        let rushed = now["drops"].as_array().into_iter().flatten().find(|busy| busy["id"] == drop_id);
        let rushed = rushed.with_context(|| format!("{url} lacks the drop: {}", now["drops"]))?;
        assert_eq!([rushed["reserved"].as_u64(), rushed["paid"].as_u64()], [Some(units + declined), Some(units)]);
    }
    Ok(())
}
