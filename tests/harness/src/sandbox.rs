//! Runs this process in namespaces of its own: network, mounts and processes. The kernel removes everything created in
//! them when the process ends.

use std::os::unix::process::CommandExt;
use std::process::Command;

use anyhow::{Context, Result, bail};

/// Set for the process inside the sandbox, to its kind.
const SANDBOX_VARIABLE: &str = "LIVEDROP_SANDBOX";

/// What this process may do with the system.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Sandbox {
    /// Root: everything is possible.
    Root,
    /// Root in a user namespace: networks, but no disks.
    User,
    /// Namespaces are not available, with the reason. Nodes run on loopback.
    None(String),
}

const UNSHARE_FLAGS: [&str; 7] =
    ["--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", "--propagation=private"];
const USER_NAMESPACE_FLAGS: [&str; 2] = ["--user", "--map-root-user"];

/// Starts this program again in new namespaces with the same arguments, and returns there. Outside it returns only if
/// namespaces are not available.
pub fn enter() -> Result<Sandbox> {
    match std::env::var(SANDBOX_VARIABLE).as_deref() {
        Ok("root") => return set_up_network_names(Sandbox::Root),
        Ok("user") => return set_up_network_names(Sandbox::User),
        _ => {}
    }
    let is_root = rustix::process::geteuid().is_root();
    let flags = match is_root {
        true => UNSHARE_FLAGS.to_vec(),
        false => [&USER_NAMESPACE_FLAGS[..], &UNSHARE_FLAGS[..]].concat(),
    };
    let tried = Command::new("unshare").args(&flags).args(["ip", "link", "set", "lo", "up"]).output();
    match tried {
        Err(error) => Ok(Sandbox::None(format!("unshare cannot be run: {error}"))),
        Ok(output) if !output.status.success() => {
            Ok(Sandbox::None(String::from_utf8_lossy(&output.stderr).trim().to_owned()))
        }
        Ok(_) => {
            let own = std::env::current_exe().context("finding this program")?;
            let mut command = Command::new("unshare");
            command.args(&flags).arg(own).args(std::env::args_os().skip(1));
            // By `exec`, so that killing this process ends everything.
            Err(command.env(SANDBOX_VARIABLE, if is_root { "root" } else { "user" }).exec())
                .context("entering the sandbox")
        }
    }
}

/// Mounts a folder for the names of network namespaces, which is also private to this process.
fn set_up_network_names(sandbox: Sandbox) -> Result<Sandbox> {
    let mount = |arguments: &[&str]| -> Result<()> {
        let output = Command::new("mount").args(arguments).output().context("running mount")?;
        if !output.status.success() {
            bail!("mount {}: {}", arguments.join(" "), String::from_utf8_lossy(&output.stderr).trim());
        }
        Ok(())
    };
    mount(&["-t", "tmpfs", "-o", "mode=0755", "livedrop", "/run"])?;
    std::fs::create_dir("/run/netns").context("creating /run/netns")?;
    Ok(sandbox)
}
