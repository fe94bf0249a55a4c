//! Defaults for the global flags on a machine that `livedropd init` has set up, so that `sudo livedropctl` needs none.

use std::io::ErrorKind;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::error::{CommandError, Exit};
use super::options::GlobalArgs;
use super::output::print_note;
use super::session;
use crate::{Endpoint, Endpoints};

const FILE: &str = "/etc/livedrop/livedropctl.env";

/// The `livedropd` beside this program, or else the one in the path.
pub fn livedropd() -> Command {
    let beside = std::env::current_exe().ok().map(|own| own.with_file_name("livedropd")).filter(|path| path.is_file());
    Command::new(beside.unwrap_or_else(|| "livedropd".into()))
}

/// Applies the file if this user can read it. Call this only if no endpoints were given, so that the node's credentials
/// go to no other cluster.
pub fn apply_defaults(global: &mut GlobalArgs) -> Result<(), CommandError> {
    match std::fs::read_to_string(FILE) {
        Ok(text) => apply(&text, global),
        Err(error) if error.kind() == ErrorKind::PermissionDenied => require_demo(&global.endpoints),
        Err(_) => Ok(()),
    }
}

/// A user who may not read the file has forgotten `sudo`, unless a demo or a trial runs at the default endpoints.
fn require_demo(defaults: &Endpoints) -> Result<(), CommandError> {
    if let Some(demo) = defaults.all().iter().find(|endpoint| TcpStream::connect(endpoint.authority()).is_ok()) {
        print_note(&format!("using the cluster at {demo}; for the shop that is installed on this machine, use sudo"));
        return Ok(());
    }

    let why = format!("this user may not read {FILE}");
    let advice = "use sudo, or name a shop with --endpoints";
    Err(CommandError::new(Exit::Unreachable, "the shop on this machine cannot be reached", why, advice))
}

fn apply(text: &str, global: &mut GlobalArgs) -> Result<(), CommandError> {
    let value = |name: &str| {
        let assigned = text.lines().rev().find_map(|line| line.trim().strip_prefix(name)?.strip_prefix('='));
        assigned.map(|value| value.trim_matches(['\'', '"'])).filter(|value| !value.is_empty())
    };
    let Some(endpoints) = value("LIVEDROPCTL_ENDPOINTS") else { return Ok(()) };
    global.endpoints = endpoints.parse().map_err(|error| {
        let advice = "correct LIVEDROPCTL_ENDPOINTS there, or use --endpoints";
        CommandError::new(Exit::Usage, format!("{FILE} cannot be used"), format!("{error}"), advice)
    })?;
    global.members_file = global.members_file.take().or_else(|| value("LIVEDROPCTL_MEMBERS_FILE").map(PathBuf::from));
    if global.authority.is_none() {
        global.authority = value("LIVEDROPCTL_AUTHORITY").map(PathBuf::from);
        global.certificate = value("LIVEDROPCTL_CERTIFICATE").map(PathBuf::from);
    }
    // A token takes precedence over a session, so the node's token would make `login` useless.
    if global.token.is_none() && global.token_file.is_empty() && !has_session(global, endpoints) {
        // The node creates the token at its first start. Until then, "cannot be reached" is the better error.
        global.token_file.extend(value("LIVEDROPCTL_TOKEN_FILE").map(PathBuf::from).filter(|path| path.exists()));
    }
    Ok(())
}

/// A session with another cluster, such as a demo, does not count.
fn has_session(global: &GlobalArgs, endpoints: &str) -> bool {
    let path = global.session_file.clone().or_else(session::default_path);
    let session = path.and_then(|path| session::load(&path).ok().flatten());
    session.is_some_and(|session| endpoints.split(',').all(|one| session.endpoints.iter().any(|known| known == one)))
}

/// The endpoints, followed by the other nodes in a node's list of members. The list is ignored if it is missing, as before
/// the node's first start, or if the endpoints are of another cluster.
pub fn with_other_members(endpoints: Endpoints, file: Option<&Path>) -> Endpoints {
    let text = file.and_then(|file| std::fs::read_to_string(file).ok()).unwrap_or_default();
    let members: Vec<Endpoint> = text.lines().filter_map(|line| line.parse().ok()).collect();
    let given = endpoints.all();
    if !given.iter().all(|endpoint| members.contains(endpoint)) {
        return endpoints;
    }
    let others = members.into_iter().filter(|member| !given.contains(member) && !member.is_plain());
    Endpoints::new(given.iter().cloned().chain(others).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_user_who_may_not_read_the_settings_is_told_to_use_sudo_unless_a_demo_runs() {
        let demo = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let defaults: Endpoints = format!("http://{}", demo.local_addr().unwrap()).parse().unwrap();
        assert!(require_demo(&defaults).is_ok());

        drop(demo);
        let error = format!("{:?}", require_demo(&defaults).unwrap_err());
        assert!(error.contains("use sudo"), "{error}");
    }

    #[test]
    fn other_members_are_added_only_for_the_same_cluster_and_with_tls() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "https://10.0.0.1:8080\nhttps://10.0.0.2:8080\nhttp://10.0.0.3:8080\n").unwrap();
        let tried = |given: &str, file: &Path| {
            let endpoints = with_other_members(given.parse().unwrap(), Some(file));
            endpoints.all().iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(tried("https://10.0.0.2:8080", file.path()), "https://10.0.0.2:8080 https://10.0.0.1:8080");
        assert_eq!(tried("https://other.example", file.path()), "https://other.example");
        assert_eq!(tried("https://10.0.0.2:8080", &file.path().join("missing")), "https://10.0.0.2:8080");
    }
}
