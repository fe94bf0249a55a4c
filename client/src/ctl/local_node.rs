//! Defaults for the global flags on a machine that `livedropd init` has set up, so that `sudo livedropctl` needs none.

use std::path::PathBuf;

use super::error::{CommandError, Exit};
use super::options::GlobalArgs;
use super::session;

const FILE: &str = "/etc/livedrop/livedropctl.env";

/// Applies the file if this user can read it. Call this only if no endpoints were given, so that the node's credentials
/// go to no other cluster.
pub fn apply_defaults(global: &mut GlobalArgs) -> Result<(), CommandError> {
    std::fs::read_to_string(FILE).map_or(Ok(()), |text| apply(&text, global))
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
