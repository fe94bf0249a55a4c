//! The other stores, each started fresh and alone.

pub mod books;
pub mod postgres;
mod redis;

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::Context;

use self::redis::Server;
use crate::process::{Process, StopSignal, find_program, free_addresses};
use crate::processor::{Part, Role};
use crate::shop::Kind;

/// An implementation of the shop on another store.
#[derive(Debug, Clone, Copy)]
pub struct Peer {
    /// Its name for `--only`. Where it has a `server`, the results name that in place of what precedes the comma.
    pub name: &'static str,
    /// The Valkey or Redis that is its store, if that is installed.
    server: Option<fn() -> Option<Server>>,
    /// Other required programs, and the Debian packages that contain them.
    needs: &'static [(&'static str, &'static str)],
    start: fn(&PeerEnvironment<'_>) -> anyhow::Result<RunningShop>,
}

const POSTGRES: (&str, &str) = ("initdb", "postgresql");
const REDIS: (&str, &str) = ("redis-server", "redis-server");
const NOT_INSTALLED: &str = "not installed: apt-get install redis-server";

/// What somebody would really run in place of a cluster.
pub const REPLICATED: Peer =
    Peer { name: "valkey or redis, replicated", server: Some(Server::valkey_or_redis), needs: &[], start: replicated };

pub const PEERS: [Peer; 7] = [
    REPLICATED,
    Peer { name: "redis, one node, AOF always", server: Some(Server::redis), needs: &[], start: single_redis },
    Peer { name: "postgres", server: None, needs: &[POSTGRES], start: |environment| shop_on_postgres(environment, 0) },
    Peer {
        name: "postgres, quorum of 3",
        server: None,
        needs: &[POSTGRES],
        start: |environment| shop_on_postgres(environment, 2),
    },
    Peer { name: "redlock + postgres", server: None, needs: &[POSTGRES, REDIS], start: redlock },
    Peer { name: "etcd, 3 members", server: None, needs: &[("etcd", "etcd-server")], start: etcd },
    Peer {
        name: "no store",
        server: None,
        needs: &[],
        start: |environment| environment.start_shop(Kind::None, &[], &[], Vec::new()),
    },
];

/// The environment in which a peer runs.
pub struct PeerEnvironment<'a> {
    /// An empty folder for its data and logs.
    pub folder: &'a Path,
    /// How long a purchase holds its units, if the peer has holds.
    pub hold: Duration,
}

/// A running server and its stores. Fields are dropped in this order: a primary waits for its replicas when it stops,
/// so it must stop before them.
pub struct RunningShop {
    pub address: SocketAddr,
    /// The servers of the replicated peer, whose primary is the first.
    pub replicas: Option<[SocketAddr; 3]>,
    web: Process,
    stores: Vec<Process>,
}

impl RunningShop {
    /// Its processes.
    pub fn parts(&self) -> Vec<Part> {
        self.stores.iter().map(|store| store.part(Role::Node)).chain([self.web.part(Role::Web)]).collect()
    }

    /// Fails if the replicated peer lacks any of the purchases that it has acknowledged.
    pub fn check_books(&self, acknowledged: u64) -> anyhow::Result<()> {
        self.replicas.map_or(Ok(()), |servers| books::check(&servers, acknowledged))
    }
}

impl Peer {
    /// Its name in the results, with the server that runs and its version.
    pub fn label(&self) -> anyhow::Result<String> {
        let Some(server) = self.server else { return Ok(self.name.to_owned()) };
        let (_, setting) = self.name.split_once(',').context("the name has no setting")?;
        Ok(format!("{},{setting}", server().context(NOT_INSTALLED)?.name()?))
    }

    /// Whether it is more than the web layer.
    pub fn has_store(&self) -> bool {
        self.server.is_some() || !self.needs.is_empty()
    }

    /// The Debian packages that are missing on this machine.
    pub fn missing(&self) -> Vec<&'static str> {
        let programs = self.needs.iter().filter(|(program, _)| find_program(program).is_none());
        let mut packages: Vec<&str> = programs.map(|(_, package)| *package).collect();
        if self.server.is_some_and(|server| server().is_none()) {
            packages.push(REDIS.1);
        }
        packages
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
        Ok(RunningShop { address: at, replicas: None, web, stores })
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
    stores.push(Server::redis().context(NOT_INSTALLED)?.start(environment.folder, "lock", lock, &[])?);
    environment.start_shop(Kind::Redlock, &[at], &["--lock".to_owned(), lock.to_string()], stores)
}

fn single_redis(environment: &PeerEnvironment<'_>) -> anyhow::Result<RunningShop> {
    let [at] = free_addresses()?;
    let store = Server::redis().context(NOT_INSTALLED)?.start(environment.folder, "redis", at, &[])?;
    environment.start_shop(Kind::Redis, &[at], &[], vec![store])
}

fn replicated(environment: &PeerEnvironment<'_>) -> anyhow::Result<RunningShop> {
    let servers = Server::valkey_or_redis().context(NOT_INSTALLED)?.start_with_replicas(environment.folder)?;
    let flags = ["--hold-seconds".to_owned(), environment.hold.as_secs().to_string()];
    let mut shop = environment.start_shop(Kind::Replicated, &servers.addresses[..1], &flags, servers.processes)?;
    shop.replicas = Some(servers.addresses);

    // A replica that does not follow would make this a run of two nodes.
    shop.check_books(0)?;
    Ok(shop)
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
