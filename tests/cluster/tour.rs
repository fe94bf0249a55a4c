//! Follows `docs/tour.md`: runs its `sh` blocks in one shell against a demo, and checks what the page says of each.

use std::collections::{BTreeSet, VecDeque};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use std::{env, fs};

use anyhow::{Context, Result, ensure};
use livedrop_harness::cluster::{Demo, Ports, STATE_TIMEOUT, binary};
use livedrop_harness::wait;
use rustix::process::{Pid, Signal, kill_process_group};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};

const PAGE: &str = include_str!("../../docs/tour.md");
/// The ports on the page, each with its place among those of the test.
const PORTS: [(u16, u16); 3] = [(8081, 0), (8082, 1), (8083, 2)];
/// The rush and the Jepsen run take longest.
const BLOCK_TIMEOUT: Duration = Duration::from_secs(180);

#[tokio::test]
async fn every_command_does_what_the_page_says() -> Result<()> {
    let folder = tempfile::tempdir()?;
    let ports = Ports::reserve(Demo::PORTS)?;
    let mut demo = Demo::start(&folder.path().join("demo-data"), Some(&ports))?;
    demo.wait_line("ready")?;

    let mut tour = Tour { blocks: blocks(&ports)?, shell: Shell::start(folder.path(), &ports)? };
    tour.run(&["passed"]).await?;
    tour.run(&[]).await?;
    follow_and_sell_out(&mut tour).await?;
    look_around(&mut tour).await?;

    drop(demo);
    tour.run(&["holds", "report.html"]).await?;
    ensure!(tour.blocks.is_empty(), "the page has blocks that were not run");
    Ok(())
}

async fn follow_and_sell_out(tour: &mut Tour) -> Result<()> {
    let followed = tour.run(&["you follow @iris", "forwarded"]).await?;
    let forwarded: Vec<u64> = followed.lines().filter_map(|line| line.rsplit(' ').next()?.parse().ok()).collect();
    ensure!(forwarded.len() == 2 && forwarded[0] < forwarded[1], "{followed}");

    // Once both purges of the opening are over, any further one is for the sell-out.
    tour.run(&["drop.live"]).await?;
    let purges_of_drop = "grep $drop demo-data/purges.log";
    let of_opening = tour.shell.repeat(purges_of_drop, |output| output.matches("purge ").count() >= 2).await?;

    let race = tour.next_block(&["confirmed", "sold_out"])?;
    let raced = tour.shell.run(&race).await?;
    ensure!(raced.contains("confirmed") && raced.matches("sold_out:").count() == 1, "{raced}");

    tour.repeat(&["drop.sold_out"], |output| !output.contains("drop.live")).await?;
    tour.repeat(&["purge"], |output| output.lines().count() >= of_opening.lines().count() + 2).await
}

async fn look_around(tour: &mut Tour) -> Result<()> {
    tour.run(&["200", "429"]).await?;

    let has_four_products = |output: &str| {
        let products: BTreeSet<&str> = output.split_whitespace().filter(|word| word.starts_with("prd_")).collect();
        products.len() == 4
    };
    tour.repeat(&["next page"], has_four_products).await?;

    let ordered = tour.run(&[]).await?;
    ensure!(ordered.contains("ord_"), "{ordered}");
    tour.repeat(&["stored payment", "declined=card_declined"], |_| true).await?;

    let leads = "livedrop_raft_is_leader 1";
    tour.repeat(&[leads, "livedrop_limits_refused_total"], |output| output.matches(leads).count() == 1).await
}

/// An `sh` block of the page.
struct Block {
    commands: String,
    /// What the page says between this block and the next.
    text: &'static str,
}

/// The blocks of the page, with the ports of the test.
fn blocks(ports: &Ports) -> Result<VecDeque<Block>> {
    let mut blocks = VecDeque::new();
    for part in PAGE.split("```sh\n").skip(1) {
        let (printed, text) = part.split_once("```\n").context("a block has no end")?;
        let mut commands = printed.to_owned();
        for (port, place) in PORTS {
            commands = commands.replace(&format!(":{port}"), &format!(":{}", ports.port(place)));
        }

        // A developer's own demo may run on the usual ports.
        ensure!(!commands.contains(":808") && !commands.contains(":909"), "a port was not replaced in\n{commands}");
        blocks.push_back(Block { commands, text });
    }
    Ok(blocks)
}

/// A reader of the page, with the blocks that are still ahead.
struct Tour {
    blocks: VecDeque<Block>,
    shell: Shell,
}

impl Tour {
    /// The commands of the next block, after which the page must name these outcomes.
    fn next_block(&mut self, outcomes: &[&str]) -> Result<String> {
        let Block { commands, text } = self.blocks.pop_front().context("the page has no further block")?;
        for outcome in outcomes {
            ensure!(text.contains(&format!("`{outcome}`")), "the page does not promise {outcome} after\n{commands}");
        }
        Ok(commands)
    }

    /// Runs the next block once, and returns its output.
    async fn run(&mut self, outcomes: &[&str]) -> Result<String> {
        let commands = self.next_block(outcomes)?;
        let output = self.shell.run(&commands).await?;
        ensure!(shows(&output, outcomes), "expected {outcomes:?} and no error from\n{commands}\n{output}");
        Ok(output)
    }

    /// Repeats the next block, which only reads, until the cluster has reached the state that a slower reader finds.
    async fn repeat(&mut self, outcomes: &[&str], is_right: impl Fn(&str) -> bool) -> Result<()> {
        let commands = self.next_block(outcomes)?;
        self.shell.repeat(&commands, |output| shows(output, outcomes) && is_right(output)).await?;
        Ok(())
    }
}

fn shows(output: &str, outcomes: &[&str]) -> bool {
    let has_error = output.lines().any(|line| line.starts_with("error:"));
    !has_error && outcomes.iter().all(|outcome| output.contains(*outcome))
}

/// A Bash that keeps its variables from block to block. It is killed when this is dropped, and its jobs with it.
struct Shell {
    process: Child,
    input: ChildStdin,
    replies: Lines<BufReader<ChildStdout>>,
    folder: PathBuf,
}

impl Shell {
    fn start(folder: &Path, ports: &Ports) -> Result<Self> {
        let mut path = Vec::new();
        for name in ["livedropd", "livedropctl", "jepsen"] {
            let program = std::path::absolute(binary::find(name)?)?;
            path.extend(program.parent().map(Path::to_path_buf));
        }
        path.extend(env::split_paths(&env::var_os("PATH").unwrap_or_default()));
        let endpoints = [0, 1, 2].map(|place| format!("http://127.0.0.1:{}", ports.port(place)));

        // The developer's proxies and sessions must not lead the commands to other servers.
        let mut command = Command::new("bash");
        command.env_clear().env("HOME", folder).env("PATH", env::join_paths(path)?);
        command.env("LIVEDROPCTL_ENDPOINTS", endpoints.join(","));
        command.envs(env::vars_os().filter(|(name, _)| name == "LIVEDROP_TIME_FACTOR"));
        command.current_dir(folder).process_group(0).stdin(Stdio::piped()).stdout(Stdio::piped());

        let mut process = command.spawn()?;
        let input = process.stdin.take().context("its input is piped")?;
        let replies = BufReader::new(process.stdout.take().context("its output is piped")?).lines();
        Ok(Shell { process, input, replies, folder: folder.to_owned() })
    }

    /// Returns what the commands have written to standard output and standard error.
    async fn run(&mut self, commands: &str) -> Result<String> {
        fs::write(self.folder.join("block.sh"), commands)?;
        self.input.write_all(b". ./block.sh </dev/null >output.txt 2>&1; echo done\n").await?;
        self.input.flush().await?;

        let reply = tokio::time::timeout(wait::stretched(BLOCK_TIMEOUT), self.replies.next_line()).await;
        let output = fs::read_to_string(self.folder.join("output.txt"))?;
        ensure!(matches!(reply, Ok(Ok(Some(_)))), "the shell did not finish\n{commands}\n{output}");
        Ok(output)
    }

    /// Runs the commands until their output is right, and returns it.
    async fn repeat(&mut self, commands: &str, is_right: impl Fn(&str) -> bool) -> Result<String> {
        wait::until_every(wait::PROGRAM_INTERVAL, commands, STATE_TIMEOUT, async || {
            let output = self.run(commands).await?;
            ensure!(is_right(&output), "the output is\n{output}");
            Ok(output)
        })
        .await
    }
}

impl Drop for Shell {
    fn drop(&mut self) {
        if let Some(group) = self.process.id().and_then(|id| Pid::from_raw(id.cast_signed())) {
            // It fails only if all of them have exited.
            let _ = kill_process_group(group, Signal::KILL);
        }
    }
}
