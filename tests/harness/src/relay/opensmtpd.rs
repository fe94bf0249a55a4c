//! OpenSMTPD, which delivers all messages into one mailbox.

use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::fs::chown;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use rustix::process::geteuid;
use tempfile::TempDir;
use tokio::net::TcpStream;

use super::StoredMessage;
use crate::cluster::{Ports, STATE_TIMEOUT};
use crate::edge::{Daemon, find};
use crate::wait;

/// The user and the group of the mailbox, since it delivers nothing as root.
const OWNER: u32 = 65_534;

/// A real relay for one run, stopped when dropped. There can be one on a machine.
pub struct OpenSmtpd {
    address: SocketAddr,
    folder: TempDir,
    _daemon: Daemon,
    _ports: Ports,
}

impl OpenSmtpd {
    /// Checks that it is installed and may be started.
    pub fn require() -> Result<()> {
        find("smtpd")?;
        ensure!(geteuid().is_root(), "only root can start OpenSMTPD");
        Ok(())
    }

    /// Starts it, and waits until it takes connections.
    pub async fn start() -> Result<Self> {
        let (program, ports) = (find("smtpd")?, Ports::reserve(1)?);
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, ports.port(0)));
        let folder = tempfile::Builder::new().prefix("livedrop-mail-").tempdir()?;
        chown(folder.path(), Some(OWNER), Some(OWNER))?;
        let (file, home) = (folder.path().join("smtpd.conf"), folder.path().display());
        let text = format!(
            "listen on {} port {}\n\
             table people {{ \"@\" = \"keeper\" }}\n\
             table keeper {{ \"keeper\" = \"{OWNER}:{OWNER}:{home}\" }}\n\
             action \"keep\" maildir \"{home}/mail\" virtual <people> userbase <keeper>\n\
             match from any for any action \"keep\"\n",
            address.ip(),
            address.port()
        );
        std::fs::write(&file, text)?;
        let mut daemon = Daemon::start("smtpd", Command::new(program).arg("-d").arg("-f").arg(file), folder.path())?;
        wait::until("OpenSMTPD to take connections", STATE_TIMEOUT, async || {
            daemon.require_running()?;
            TcpStream::connect(address).await.context("connecting to it")?;
            Ok(())
        })
        .await?;
        Ok(OpenSmtpd { address, folder, _daemon: daemon, _ports: ports })
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// The delivered messages, in no particular order.
    pub fn messages(&self) -> Result<Vec<StoredMessage>> {
        // The folder is made with the first message.
        let Ok(files) = std::fs::read_dir(self.folder.path().join("mail/new")) else { return Ok(Vec::new()) };
        files.map(|file| Ok(StoredMessage::parse(&std::fs::read(file?.path())?))).collect()
    }
}
