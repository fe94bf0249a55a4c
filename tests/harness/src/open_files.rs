//! The limit of open files: every connection needs one, here and in the nodes, which inherit the limit.

use anyhow::{Result, ensure};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the limit to `wanted`. Fails if the system's hard limit is lower.
pub fn raise_limit(wanted: u64) -> Result<()> {
    let limit = getrlimit(Resource::Nofile);
    ensure!(
        limit.maximum.is_none_or(|most| wanted <= most),
        "{wanted} open files are needed, but only {:?} are allowed: raise the limit (ulimit -Hn), or use a smaller size",
        limit.maximum
    );
    if limit.current.is_some_and(|current| current < wanted) {
        setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), ..limit })?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_above_the_hard_limit_is_an_error() {
        assert!(raise_limit(16).is_ok());
        if let Some(most) = getrlimit(Resource::Nofile).maximum {
            assert!(raise_limit(most + 1).unwrap_err().to_string().contains("ulimit -Hn"));
        }
    }
}
