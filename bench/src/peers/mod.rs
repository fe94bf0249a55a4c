//! The other stores, each started fresh and alone.

pub mod postgres;

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use crate::process::{Process, StopSignal, find_program, free_addresses};
use crate::processor::{Part, Role};
use crate::shop::Kind;

/// An implementation of the shop on another store.
#[derive(Debug, Clone, Copy)]
pub struct Peer {
    pub name: &'static str,
    /// Required programs, and the Debian packages that contain them.
    needs: &'static [(&'static str, &'static str)],
    start: fn(&PeerEnvironment<'_>) -> anyhow::Result<RunningShop>,
}

const POSTGRES: (&str, &str) = ("initdb", "postgresql");
const REDIS: (&str, &str) = ("redis-server", "redis-server");

pub const PEERS: [Peer; 7] = [
    Peer {
        name: "no store",
        needs: &[],
        start: |environment| environment.start_shop(Kind::None, &[], &[], Vec::new()),
    },
    Peer { name: "postgres", needs: &[POSTGRES], start: |environment| shop_on_postgres(environment, 0) },
    Peer { name: "postgres, quorum of 3", needs: &[POSTGRES], start: |environment| shop_on_postgres(environment, 2) },
    Peer { name: "redlock + postgres", needs: &[POSTGRES, REDIS], start: redlock },
    Peer { name: "redis, AOF always", needs: &[REDIS], start: |environment| redis(environment, 0) },
    Peer { name: "redis, a replica has it", needs: &[REDIS], start: |environment| redis(environment, 2) },
    Peer { name: "etcd, 3 members", needs: &[("etcd", "etcd-server")], start: etcd },
];

/// The environment in which a peer runs.
pub struct PeerEnvironment<'a> {
    /// An empty folder for its data and logs.
    pub folder: &'a Path,
    /// The most concurrent requests.
    pub connections: u32,
}

/// A running server and its stores. Fields are dropped in this order: a primary waits for its replicas when it stops,
/// so it must stop before them.
pub struct RunningShop {
    pub address: SocketAddr,
    web: Process,
    stores: Vec<Process>,
}

impl RunningShop {
    /// Its processes.
    pub fn parts(&self) -> Vec<Part> {
        self.stores.iter().map(|store| store.part(Role::Node)).chain([self.web.part(Role::Web)]).collect()
    }
}

impl Peer {
    /// Whether it is more than the web layer.
    pub fn has_store(&self) -> bool {
        !self.needs.is_empty()
    }

    /// The Debian packages that are missing on this machine.
    pub fn missing(&self) -> Vec<&'static str> {
        self.needs.iter().filter(|(program, _)| find_program(program).is_none()).map(|(_, package)| *package).collect()
    }

    pub fn start(&self, environment: &PeerEnvironment<'_>) -> anyhow::Result<RunningShop> {
        (self.start)(environment)
    }
}

impl PeerEnvironment<'_> {
    /// Starts the web layer over running stores.
    fn start_shop(
        &self,
        kind: Kind,
        stores_at: &[SocketAddr],
        flags: &[String],
        stores: Vec<Process>,
    ) -> anyhow::Result<RunningShop> {
        let [at] = free_addresses()?;
        let mut command = Command::new(std::env::current_exe()?);
        let kind = clap::ValueEnum::to_possible_value(&kind).expect("all kinds of stores have a name");
        command.args(["shop", "--listen", &at.to_string(), "--store", kind.get_name()]);
        for store in stores_at {
            command.args(["--at", &store.to_string()]);
        }
        command.args(flags);
        let mut web = Process::start("shop", self.folder, StopSignal::Terminate, &command)?;
        web.wait_until_listening(at)?;
        Ok(RunningShop { address: at, web, stores })
    }
}

/// Postgres with `copies` replicas; with any, one of them must acknowledge each transaction.
fn shop_on_postgres(environment: &PeerEnvironment<'_>, copies: usize) -> anyhow::Result<RunningShop> {
    let (at, stores) = postgres::start(environment.folder, copies)?;
    environment.start_shop(Kind::Postgres, &[at], &[], stores)
}

fn redlock(environment: &PeerEnvironment<'_>) -> anyhow::Result<RunningShop> {
    let (at, mut stores) = postgres::start(environment.folder, 0)?;
    let [lock] = free_addresses()?;
    stores.push(start_redis(environment.folder, "lock", lock, None)?);
    environment.start_shop(Kind::Redlock, &[at], &["--lock".to_owned(), lock.to_string()], stores)
}

fn redis(environment: &PeerEnvironment<'_>, replicas: usize) -> anyhow::Result<RunningShop> {
    let [at, first, second] = free_addresses()?;
    let mut stores = vec![start_redis(environment.folder, "redis", at, None)?];
    for (number, replica) in [first, second].into_iter().take(replicas).enumerate() {
        stores.push(start_redis(environment.folder, &format!("replica-{number}"), replica, Some(at))?);
    }
    let kind = if replicas == 0 { Kind::Redis } else { Kind::RedisReplica };
    environment.start_shop(kind, &[at], &["--pool".to_owned(), environment.connections.to_string()], stores)
}

/// Redis, which syncs its log before it responds.
fn start_redis(folder: &Path, name: &str, at: SocketAddr, primary: Option<SocketAddr>) -> anyhow::Result<Process> {
    let data = folder.join(name);
    std::fs::create_dir(&data)?;
    let mut command = Command::new(find_program("redis-server").expect("missing programs were reported before"));
    command.args(["--bind", "127.0.0.1", "--port", &at.port().to_string(), "--save", ""]).arg("--dir").arg(data);
    // Replicas are synchronised at once, and not after five seconds.
    command.args(["--appendonly", "yes", "--appendfsync", "always", "--repl-diskless-sync-delay", "0"]);
    if let Some(primary) = primary {
        command.arg("--replicaof").arg(format!("{} {}", primary.ip(), primary.port()));
    }
    let mut redis = Process::start(name, folder, StopSignal::Terminate, &command)?;
    redis.wait_until_listening(at)?;
    Ok(redis)
}

fn etcd(environment: &PeerEnvironment<'_>) -> anyhow::Result<RunningShop> {
    let [a, b, c, peer_a, peer_b, peer_c] = free_addresses()?;
    let members = [("etcd-1", a, peer_a), ("etcd-2", b, peer_b), ("etcd-3", c, peer_c)];
    let cluster = members.map(|(name, _, peer)| format!("{name}=http://{peer}")).join(",");
    let mut stores = Vec::new();
    for (name, client, peer) in members {
        let (client, peer) = (format!("http://{client}"), format!("http://{peer}"));
        let mut command = Command::new("env");
        // Debian 12 has a version that refuses to start on ARM without this.
        command
            .arg("ETCD_UNSUPPORTED_ARCH=arm64")
            .arg(find_program("etcd").expect("missing programs were reported before"));
        command
            .args(["--name", name, "--initial-cluster", &cluster])
            .arg("--data-dir")
            .arg(environment.folder.join(name));
        command.args(["--listen-client-urls", &client, "--advertise-client-urls", &client]);
        command.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer]);
        // 8 GiB: at the default of 2 GiB a long run would end with refused writes.
        command.args(["--quota-backend-bytes", "8589934592"]);
        stores.push(Process::start(name, environment.folder, StopSignal::Terminate, &command)?);
    }
    for (store, at) in stores.iter_mut().zip([a, b, c]) {
        store.wait_until_listening(at)?;
    }
    environment.start_shop(Kind::Etcd, &[a, b, c], &[], stores)
}
