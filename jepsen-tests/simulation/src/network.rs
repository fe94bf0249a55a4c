//! The simulated network: ordered byte streams between nodes, as TCP provides them, and their faults.
//!
//! Lost, duplicated and reordered packets only delay a TCP stream, and so they do here. A link that is cut in one
//! direction buffers data until it heals. A connection can also break, with or without both ends noticing.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker};

use bytes::Bytes;
use futures_util::future::BoxFuture;
use livedrop_consensus::raft::{Connector, Transport};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::mpsc;

use crate::rng::SeededRng;

const MS: u64 = 1_000_000;
/// The send window of one connection.
const WINDOW: usize = 1 << 20;
/// The time until a lost packet is retransmitted.
const RETRANSMIT_DELAY: u64 = 200 * MS;

/// The properties of a link in one direction. Times are nanoseconds.
#[derive(Debug, Clone)]
pub struct Link {
    pub delay: std::ops::Range<u64>,
    /// Lost packets per thousand.
    pub lost_per_mille: u64,
    pub is_cut: bool,
    /// Cuts only the connections that the sender has opened, as a firewall does.
    pub drops_calls: bool,
}

impl Default for Link {
    fn default() -> Self {
        Link { delay: MS / 5..2 * MS, lost_per_mille: 0, is_cut: false, drops_calls: false }
    }
}

impl Link {
    fn blocks(&self, is_call: bool) -> bool {
        self.is_cut || self.drops_calls && is_call
    }
}

#[derive(Clone)]
pub struct Network(Arc<Mutex<State>>);

struct State {
    now: u64,
    random: SeededRng,
    links: BTreeMap<(u64, u64), Link>,
    listeners: BTreeMap<u64, mpsc::Sender<Box<dyn Transport>>>,
    pipes: Vec<Arc<Mutex<Pipe>>>,
}

/// One direction of a connection.
struct Pipe {
    from: u64,
    to: u64,
    /// Whether `from` has opened the connection.
    is_call: bool,
    chunks: VecDeque<(u64, Bytes)>,
    buffered_bytes: usize,
    reader: Option<Waker>,
    writer: Option<Waker>,
    /// Closed by the writer; the reader sees it after all data, from this time on.
    closed_at: Option<u64>,
    /// Closed by the reader, or broken.
    broken: bool,
}

/// The address of a node in the membership.
pub fn address(node: u64) -> String {
    format!("node-{node}:9090")
}

fn node_at(address: &str) -> Option<u64> {
    address.strip_prefix("node-")?.strip_suffix(":9090")?.parse().ok()
}

impl Network {
    pub fn new(random: SeededRng) -> Self {
        let (links, listeners, pipes) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
        Network(Arc::new(Mutex::new(State { now: 0, random, links, listeners, pipes })))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Advances the time and wakes tasks that have received data.
    pub fn advance(&self, now: u64) {
        let mut state = self.state();
        state.now = now;
        let State { links, pipes, .. } = &mut *state;
        let mut awake = Vec::new();
        pipes.retain(|pipe| {
            let mut pipe = lock(pipe);
            let cut = links.get(&(pipe.from, pipe.to)).is_some_and(|link| link.blocks(pipe.is_call));
            let due = pipe.chunks.front().map(|(at, _)| *at).or(pipe.closed_at).is_some_and(|at| at <= now);
            if pipe.broken || due && !cut {
                awake.extend(pipe.reader.take());
            }
            if pipe.broken {
                awake.extend(pipe.writer.take());
            }
            !(pipe.broken && pipe.reader.is_none())
        });
        drop(state);
        awake.into_iter().for_each(Waker::wake);
    }

    /// Changes the link from one node to another.
    pub fn set(&self, from: u64, to: u64, change: impl FnOnce(&mut Link)) {
        change(self.state().links.entry((from, to)).or_default());
    }

    pub fn heal(&self) {
        self.state().links.clear();
    }

    /// Receives the connections to `node`.
    pub fn bind(&self, node: u64) -> mpsc::Receiver<Box<dyn Transport>> {
        let (sender, arrivals) = mpsc::channel(64);
        self.state().listeners.insert(node, sender);
        arrivals
    }

    /// Removes the listener of a stopped node. Its connections ended with the process.
    pub fn disconnect_node(&self, node: u64) {
        self.state().listeners.remove(&node);
    }

    /// Breaks all connections between two nodes.
    pub fn reset(&self, one: u64, other: u64) {
        for pipe in &self.state().pipes {
            let mut pipe = lock(pipe);
            if (pipe.from, pipe.to) == (one, other) || (pipe.from, pipe.to) == (other, one) {
                pipe.broken = true;
            }
        }
    }

    /// The connector of `node` to the others.
    pub fn connector(&self, node: u64) -> Arc<dyn Connector> {
        Arc::new(NodeConnector { node, network: self.clone() })
    }

    fn connect(&self, from: u64, to: u64) -> io::Result<Option<Box<dyn Transport>>> {
        let mut state = self.state();
        let cut = |link, is_call| state.links.get(&link).is_some_and(|link: &Link| link.blocks(is_call));
        if cut((from, to), true) || cut((to, from), false) {
            return Ok(None);
        }
        let refused = || io::Error::from(io::ErrorKind::ConnectionRefused);
        let listener = state.listeners.get(&to).cloned().ok_or_else(refused)?;
        let [there, back] = [(from, to, true), (to, from, false)].map(|(from, to, is_call)| {
            let (chunks, reader, writer) = (VecDeque::new(), None, None);
            Arc::new(Mutex::new(Pipe {
                from,
                to,
                is_call,
                chunks,
                buffered_bytes: 0,
                reader,
                writer,
                closed_at: None,
                broken: false,
            }))
        });
        let far = PipeStream { network: self.clone(), incoming: there.clone(), outgoing: back.clone() };
        listener.try_send(Box::new(far)).map_err(|_| refused())?;
        state.pipes.extend([there.clone(), back.clone()]);
        Ok(Some(Box::new(PipeStream { network: self.clone(), incoming: back, outgoing: there })))
    }
}

fn lock(pipe: &Mutex<Pipe>) -> MutexGuard<'_, Pipe> {
    pipe.lock().unwrap_or_else(PoisonError::into_inner)
}

impl State {
    /// When data that is sent now arrives.
    fn arrival(&mut self, from: u64, to: u64) -> u64 {
        let link = self.links.get(&(from, to)).cloned().unwrap_or_default();
        let mut delay = self.random.in_range(link.delay);
        while self.random.chance(link.lost_per_mille) {
            delay += RETRANSMIT_DELAY;
        }
        self.now + delay
    }
}

struct NodeConnector {
    node: u64,
    network: Network,
}

impl Connector for NodeConnector {
    fn connect(&self, address: &str) -> BoxFuture<'static, io::Result<Box<dyn Transport>>> {
        let (from, to, network) = (self.node, node_at(address), self.network.clone());
        Box::pin(async move {
            let to = to.ok_or(io::ErrorKind::InvalidInput)?;
            let round_trip = 2 * network.state().links.get(&(from, to)).map_or(0, |link| link.delay.start);
            tokio::time::sleep(std::time::Duration::from_nanos(round_trip.max(MS))).await;
            match network.connect(from, to)? {
                Some(line) => Ok(line),
                // There is no response: the caller has a timeout.
                None => std::future::pending().await,
            }
        })
    }
}

/// One end of a connection.
struct PipeStream {
    network: Network,
    incoming: Arc<Mutex<Pipe>>,
    outgoing: Arc<Mutex<Pipe>>,
}

impl AsyncRead for PipeStream {
    fn poll_read(self: Pin<&mut Self>, cx: &mut Context<'_>, into: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let state = self.network.state();
        let mut pipe = lock(&self.incoming);
        if pipe.broken {
            return Poll::Ready(Err(io::ErrorKind::ConnectionReset.into()));
        }
        let (now, cut) =
            (state.now, state.links.get(&(pipe.from, pipe.to)).is_some_and(|link| link.blocks(pipe.is_call)));
        drop(state);
        let mut read = 0;
        while let Some((at, chunk)) = pipe.chunks.front_mut() {
            if *at > now || cut || into.remaining() == 0 {
                break;
            }
            let part = chunk.split_to(chunk.len().min(into.remaining()));
            into.put_slice(&part);
            read += part.len();
            if chunk.is_empty() {
                pipe.chunks.pop_front();
            }
        }
        pipe.buffered_bytes -= read;
        if read > 0 {
            let writer = pipe.writer.take();
            drop(pipe);
            writer.into_iter().for_each(Waker::wake);
            return Poll::Ready(Ok(()));
        }
        if pipe.chunks.is_empty() && !cut && pipe.closed_at.is_some_and(|at| at <= now) {
            return Poll::Ready(Ok(()));
        }
        pipe.reader = Some(cx.waker().clone());
        Poll::Pending
    }
}

impl AsyncWrite for PipeStream {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let mut state = self.network.state();
        let mut pipe = lock(&self.outgoing);
        if pipe.broken {
            return Poll::Ready(Err(io::ErrorKind::BrokenPipe.into()));
        }
        let room = WINDOW.saturating_sub(pipe.buffered_bytes).min(bytes.len());
        if room == 0 {
            pipe.writer = Some(cx.waker().clone());
            return Poll::Pending;
        }
        let at = state.arrival(pipe.from, pipe.to).max(pipe.chunks.back().map_or(0, |(at, _)| *at));
        pipe.chunks.push_back((at, Bytes::copy_from_slice(&bytes[..room])));
        pipe.buffered_bytes += room;
        Poll::Ready(Ok(room))
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<io::Result<()>> {
        let mut state = self.network.state();
        let mut pipe = lock(&self.outgoing);
        let at = state.arrival(pipe.from, pipe.to).max(pipe.chunks.back().map_or(0, |(at, _)| *at));
        pipe.closed_at.get_or_insert(at);
        Poll::Ready(Ok(()))
    }
}

/// The other end sees that the connection is closed, after the network delay.
impl Drop for PipeStream {
    fn drop(&mut self) {
        let mut state = self.network.state();
        let mut pipe = lock(&self.outgoing);
        let at = state.arrival(pipe.from, pipe.to).max(pipe.chunks.back().map_or(0, |(at, _)| *at));
        pipe.closed_at.get_or_insert(at);
        drop(pipe);
        let mut pipe = lock(&self.incoming);
        pipe.broken = true;
        // Woken tasks may need the same locks.
        let (reader, writer) = (pipe.reader.take(), pipe.writer.take());
        drop((pipe, state));
        drop(reader);
        writer.into_iter().for_each(Waker::wake);
    }
}
