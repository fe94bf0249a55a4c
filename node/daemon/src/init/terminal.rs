//! Questions on the terminal.

use std::io::{IsTerminal, stderr, stdin};
use std::process::{Command, Stdio};

use anyhow::{Context, ensure};

/// Proof that a person can see questions and reply.
pub(crate) struct Terminal(());

impl Terminal {
    pub fn open() -> Option<Self> {
        (stdin().is_terminal() && stderr().is_terminal()).then_some(Terminal(()))
    }

    /// The reply, without surrounding spaces.
    pub fn ask(&self, question: &str) -> anyhow::Result<String> {
        eprint!("{question}: ");
        Ok(read_line()?.trim().to_owned())
    }

    /// The reply, which is not shown while it is typed.
    pub fn ask_secret(&self, question: &str) -> anyhow::Result<String> {
        stty("-echo").context("the terminal cannot hide secrets; pass them in files (see --help)")?;
        let reply = self.ask(question);
        eprintln!();
        stty("echo")?;
        reply
    }
}

fn read_line() -> anyhow::Result<String> {
    let mut line = String::new();
    let length = stdin().read_line(&mut line).context("reading from the terminal")?;
    ensure!(length > 0, "the input ended before the last question");
    Ok(line)
}

fn stty(setting: &str) -> anyhow::Result<()> {
    let status = Command::new("stty").arg(setting).stdin(Stdio::inherit()).status().context("running stty")?;
    ensure!(status.success(), "stty {setting} failed");
    Ok(())
}
