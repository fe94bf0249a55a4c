//! Adds a machine to a shop that `init` has set up: `livedropctl member invite` on a member, `livedropd join` on the new
//! machine.
//!
//! ```text
//!   invite                                    join
//!   listens, prints the invitation ─────────► verifies the listener by the pin in it
//!   verifies the secret            ◄───────── Hello
//!   Offer                          ─────────► tests its own ports and those of the members
//!   tests the new machine's ports  ◄───────── Ready
//!   ─────────── until here the cluster is unchanged, and the invitation stays valid ───────────
//!   reserves a node id, Shop       ─────────► writes the files, issues its certificates, starts the node
//!   prints the steps               ◄───────── Progress, until the node has caught up and, unless it is a learner, votes
//! ```
//!
//! Both commands run as root, and the service takes no part in the transfer, so it never sees the CA's key. After the
//! transfer `join` needs no help from `invite`. If `join` fails it undoes its work; if it disappears, `invite` removes the
//! member.

pub(crate) mod address;
mod authority;
mod autoscaler;
mod backups;
mod caddy;
mod channel;
mod cluster;
pub(crate) mod config_file;
mod invitation;
pub mod invite;
pub mod join;
pub mod leave;
mod relocate;
pub mod replace_ca;
mod service;
pub(crate) mod set_aside;
mod shop;
pub(crate) mod text_file;

use std::io::{self, Write};
use std::path::Path;
use std::pin::Pin;

use tokio::signal::unix::{Signal, SignalKind, signal};

use crate::init::UsageError;
use crate::init::layout::{Layout, PACKAGE_CONFIG_DIR};

pub(crate) fn layout(directory: Option<&Path>) -> anyhow::Result<Layout> {
    let package = Some(Path::new(PACKAGE_CONFIG_DIR)).filter(|package| package.is_dir());
    let Some(directory) = directory.or(package) else {
        let problem =
            format!("{PACKAGE_CONFIG_DIR} does not exist: install the package, or name a directory with --dir");
        return Err(UsageError(problem).into());
    };
    Layout::choose(Some(directory), "")
}

pub(crate) fn block_on(work: Pin<Box<dyn Future<Output = anyhow::Result<()>> + '_>>) -> anyhow::Result<()> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(work)
}

/// Unlike `eprintln!`, this does not panic when the terminal is gone, which is when there is most to clean up.
pub(crate) fn note(text: &str) {
    let _ = writeln!(io::stderr(), "{text}");
}

fn now_seconds() -> u64 {
    livedrop_consensus::clock::since_epoch().as_secs()
}

/// The signals that end a command. They take effect only where it waits for them, so no step is cut in half.
pub(crate) struct Interrupts([Signal; 3]);

impl Interrupts {
    pub fn catch() -> io::Result<Self> {
        Ok(Self([signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?, signal(SignalKind::hangup())?]))
    }

    /// The result of `work`, or `None` after a signal.
    pub async fn or<T>(&mut self, work: impl Future<Output = T>) -> Option<T> {
        let [interrupt, terminate, hangup] = &mut self.0;
        tokio::select! {
            biased;
            _ = interrupt.recv() => None,
            _ = terminate.recv() => None,
            _ = hangup.recv() => None,
            result = work => Some(result),
        }
    }
}
