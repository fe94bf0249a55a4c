//! Injects network faults on loopback, where there are no namespaces: a TCP proxy in front of each node's peer port
//! blocks, delays and resets connections. A proxy cannot lose or duplicate packets; a lost packet becomes a delay, as
//! it would for TCP.

use std::io::{BufRead, BufReader};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use livedrop_harness::rng::SeededRng;
use livedrop_harness::wait;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

use super::links::{Direction, Links};

/// The buffer size.
const BUFFER_BYTES: usize = 65_536;
/// The polling interval for blocked links.
const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// The delay of a lost packet.
const RETRANSMIT_DELAY: Duration = Duration::from_millis(200);

/// The state shared by all proxies.
pub struct Proxy {
    links: Arc<Links>,
    /// The processes of the nodes, by which connections are attributed.
    processes: Mutex<Vec<(u32, usize)>>,
    resets: watch::Sender<u64>,
}

impl Proxy {
    pub fn new(links: Arc<Links>) -> Arc<Self> {
        Arc::new(Proxy { links, processes: Mutex::default(), resets: watch::Sender::new(0) })
    }

    /// Registers the process of a node.
    pub fn register_process(&self, process: u32, node: usize) {
        let mut processes = self.processes.lock().expect("no panic while it is locked");
        processes.retain(|(_, known)| *known != node);
        processes.push((process, node));
    }

    /// Closes every connection, and returns how many there were.
    pub fn reset(&self) -> u64 {
        self.resets.send_modify(|times| *times += 1);
        self.resets.receiver_count() as u64
    }

    /// Accepts connections at `at` for a node that listens on `to`, until the runtime ends.
    pub async fn serve(self: Arc<Self>, node: usize, at: SocketAddr, to: SocketAddr) -> std::io::Result<()> {
        let listener = TcpListener::bind(at).await?;
        tokio::spawn(async move {
            loop {
                let Ok((caller, from)) = listener.accept().await else { continue };
                let proxy = self.clone();
                tokio::spawn(async move {
                    let caller_is = proxy.node_of_connection(from, at);
                    // A stopped node would refuse the connection; the proxy can only close it.
                    if let Ok(called) = TcpStream::connect(to).await {
                        proxy.forward(caller, called, (caller_is, node)).await;
                    }
                });
            }
        });
        Ok(())
    }

    async fn forward(&self, caller: TcpStream, called: TcpStream, (from, to): Direction) {
        let mut resets = self.resets.subscribe();
        let (((ask, answer), (asked, answered)), seed) = ((caller.into_split(), called.into_split()), from ^ to);
        tokio::select! {
            () = self.copy(ask, answered, (from, to), true, SeededRng::new(seed as u64)) => {}
            () = self.copy(asked, answer, (to, from), false, SeededRng::new(seed as u64 + 1)) => {}
            _ = resets.changed() => {}
        }
    }

    async fn copy(
        &self,
        mut from: OwnedReadHalf,
        mut to: OwnedWriteHalf,
        way: Direction,
        is_call: bool,
        mut rng: SeededRng,
    ) {
        let mut bytes = vec![0; BUFFER_BYTES];
        while let Ok(count @ 1..) = from.read(&mut bytes).await {
            while self.links.get(way).for_connection(is_call).is_cut {
                self.links.record_affected();
                wait::delay(POLL_INTERVAL).await;
            }
            let link = self.links.get(way);
            let copies = link.send(&mut rng);
            let late = copies.first.unwrap_or(RETRANSMIT_DELAY) + link.transmission_time(count);
            if !late.is_zero() {
                self.links.record_affected();
                wait::delay(late).await;
            }
            if to.write_all(&bytes[..count]).await.is_err() {
                return;
            }
        }
    }

    /// The node that opened a connection, by the process that owns its other end. 0 for other processes.
    fn node_of_connection(&self, from: SocketAddr, at: SocketAddr) -> usize {
        let Some(socket) = socket_inode(from, at) else { return 0 };
        let processes = self.processes.lock().expect("no panic while it is locked").clone();
        let holds = |process: u32| {
            let files = std::fs::read_dir(format!("/proc/{process}/fd")).into_iter().flatten().flatten();
            files.filter_map(|file| std::fs::read_link(file.path()).ok()).any(|it| it.as_os_str() == socket.as_str())
        };
        processes.into_iter().find(|(process, _)| holds(*process)).map_or(0, |(_, node)| node)
    }
}

/// `socket:[…]`, the system's name for the other end of a loopback connection.
fn socket_inode(from: SocketAddr, at: SocketAddr) -> Option<String> {
    let written =
        |address: SocketAddr| format!("{:08X}:{:04X}", u32::from(Ipv4Addr::LOCALHOST).swap_bytes(), address.port());
    let ends = [written(from), written(at)];
    let table = BufReader::new(std::fs::File::open("/proc/net/tcp").ok()?);
    let lines = table.lines().map_while(Result::ok);
    let mut rows = lines.map(|line| line.split_whitespace().map(str::to_owned).collect::<Vec<_>>());
    let row = rows.find(|row| row.get(1..3) == Some(&ends[..]))?;
    row.get(9).map(|inode| format!("socket:[{inode}]"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::links::LinkQuality;

    async fn listener() -> (TcpListener, SocketAddr) {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let address = listener.local_addr().unwrap();
        (listener, address)
    }

    #[tokio::test]
    async fn a_cut_link_blocks_one_direction() {
        let links = Arc::new(Links::new(3));
        let proxy = Proxy::new(links.clone());
        proxy.register_process(std::process::id(), 1);
        let (node, to) = listener().await;
        let at = listener().await.1;
        proxy.clone().serve(2, at, to).await.unwrap();
        let mut caller = TcpStream::connect(at).await.unwrap();
        let (mut called, _) = node.accept().await.unwrap();

        let cut = links.add_faults(vec![((1, 2), LinkQuality::CUT)]);
        caller.write_all(b"a").await.unwrap();
        called.write_all(b"b").await.unwrap();
        assert_eq!(caller.read_u8().await.unwrap(), b'b', "the other direction works");
        let held = tokio::time::timeout(Duration::from_millis(100), called.read_u8()).await;
        assert!(held.is_err() && links.affected_count() > 0, "{held:?}");
        links.remove_faults(cut);
        assert_eq!(called.read_u8().await.unwrap(), b'a');

        assert_eq!(proxy.reset(), 1);
        assert!(caller.read_u8().await.is_err());
    }
}
