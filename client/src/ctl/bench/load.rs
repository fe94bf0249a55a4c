//! The configuration that all loads share: targets, connections, rate and duration.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use clap::Args;
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

use crate::Endpoint;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::options::seconds;

#[derive(Debug, Args)]
pub struct LoadArgs {
    /// Connections, distributed over the endpoints; each has one request in flight
    #[arg(long, short, default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..))]
    pub connections: u16,
    /// Requests per second, sent on schedule however long the responses take (open loop); when absent, each response is
    /// followed by the next request (closed loop)
    #[arg(long, short, value_parser = clap::value_parser!(u32).range(1..))]
    pub rate: Option<u32>,
    /// Threads that send requests; one is enough for about 100,000 per second
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=64))]
    pub threads: u16,
}

/// Of a load that ends when its time is over.
#[derive(Debug, Args)]
pub struct DurationArgs {
    /// The duration in seconds
    #[arg(long, short, value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    pub duration: Duration,
    /// Seconds at the start that are not measured
    #[arg(long, value_name = "SECONDS", default_value = "2", value_parser = zero_or_seconds)]
    pub warm_up: Duration,
}

/// As [`seconds`], but 0 is allowed.
pub fn zero_or_seconds(text: &str) -> Result<Duration, String> {
    if text == "0" { Ok(Duration::ZERO) } else { seconds(text) }
}

/// One node.
#[derive(Debug)]
pub struct Target {
    pub address: SocketAddr,
    /// For the `Host` header.
    pub authority: String,
}

/// The configuration of a load.
#[derive(Debug)]
pub struct Load {
    pub targets: Vec<Target>,
    pub connections: usize,
    pub threads: usize,
    /// Requests per second over all connections; `None` for a closed loop.
    pub rate: Option<u32>,
    pub warm_up: Duration,
    /// How long it runs after the warm-up; `None` until there is nothing left to do.
    pub measured: Option<Duration>,
    /// The timeout of a request.
    pub timeout: Duration,
}

impl Load {
    /// Validates the configuration before anything is created for it.
    pub async fn new(
        context: &Context,
        args: &LoadArgs,
        warm_up: Duration,
        measured: Option<Duration>,
    ) -> Result<Arc<Self>, CommandError> {
        raise_open_file_limit(args.connections.into())?;
        Ok(Arc::new(Load {
            targets: targets(context.client.endpoints()).await?,
            connections: args.connections.into(),
            threads: args.threads.min(args.connections).into(),
            rate: args.rate,
            warm_up,
            measured,
            timeout: context.timeout,
        }))
    }

    /// How long it runs, as far as that is known.
    pub fn max_duration(&self) -> Duration {
        self.warm_up + self.measured.unwrap_or_default()
    }
}

/// Resolves the addresses of the nodes.
pub async fn targets(endpoints: &[Endpoint]) -> Result<Vec<Target>, CommandError> {
    let mut targets = Vec::new();
    for endpoint in endpoints {
        if !endpoint.is_plain() {
            let why = format!("{endpoint} uses https, which the load generator does not support");
            let advice = "use the nodes' own addresses in --endpoints";
            return Err(CommandError::new(Exit::Usage, "this cluster cannot be benchmarked", why, advice));
        }
        let authority = endpoint.authority();
        let mut found = tokio::net::lookup_host(authority.clone()).await.map_err(|error| {
            let what = format!("the address of {endpoint} cannot be found");
            CommandError::new(Exit::Unreachable, what, error.to_string(), "check --endpoints")
        })?;
        let address = found.next().ok_or_else(|| {
            let what = format!("{endpoint} has no address");
            CommandError::new(Exit::Unreachable, what, "the host name resolves to no address", "check --endpoints")
        })?;
        targets.push(Target { address, authority });
    }
    Ok(targets)
}

/// Open files other than the load's connections.
const RESERVED: u64 = 100;

/// Raises the soft limit of open files as far as needed, and fails if the hard limit is too low for that many
/// connections.
pub fn raise_open_file_limit(connections: usize) -> Result<(), CommandError> {
    let needed = connections as u64 + RESERVED;
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    if current.is_none_or(|most| most >= needed) {
        return Ok(());
    }
    if maximum.is_none_or(|most| most >= needed)
        && setrlimit(Resource::Nofile, Rlimit { current: Some(needed), maximum }).is_ok()
    {
        return Ok(());
    }
    let most = maximum.or(current).unwrap_or_default();
    let why = format!("{connections} connections need {needed} open files, and this process may have {most}");
    let advice = "use fewer connections, or raise the limit (ulimit -Hn)";
    Err(CommandError::new(Exit::Usage, "this process cannot open so many connections", why, advice))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_connections_than_files_are_refused() {
        assert!(raise_open_file_limit(1).is_ok());
        if let Some(most) = getrlimit(Resource::Nofile).maximum.filter(|most| *most < 1 << 40) {
            assert!(raise_open_file_limit(most as usize).is_err());
        }
    }
}
