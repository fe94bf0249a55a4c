//! Slow stream readers, which read a few bytes now and then, or nothing at all, and reconnect when they are
//! disconnected.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Context, Result};
use socket2::{Domain, Socket, Type};
use tokio::io::{AsyncWriteExt, Interest};
use tokio::net::{TcpSocket, TcpStream};
use tokio::sync::Semaphore;
use tokio::task::JoinSet;

use crate::wait;

/// The receive buffer of a reader: minimal, so that the node notices the back-pressure.
const RECEIVE_BUFFER_BYTES: usize = 4_096;
/// The maximum segment size. The node's send buffer depends on it: with loopback's packets of 64 KiB it would take
/// megabytes before the node noticed anything.
const SEGMENT_BYTES_MAX: u32 = 1_400;
/// The interval of reads.
const READ_INTERVAL: Duration = Duration::from_secs(1);
/// Bytes per read, for readers that read at all.
const READ_BYTES: usize = 64;
/// The delay before a reconnect.
const RECONNECT_DELAY: Duration = Duration::from_secs(2);
const CONCURRENT_CONNECTS: usize = 100;

/// Running readers, which end when this is dropped.
pub struct SlowReaders {
    counters: Arc<Counters>,
    _tasks: JoinSet<()>,
}

#[derive(Default)]
struct Counters {
    open: AtomicUsize,
    disconnected: AtomicU64,
}

impl SlowReaders {
    /// Starts `count` readers on these streams in turn, at `http://address/path`. Every second one reads nothing.
    pub fn start(streams: &[String], count: usize) -> Result<Self> {
        let streams = streams.iter().map(|url| address_and_path(url)).collect::<Result<Vec<_>>>()?;
        let (counted, permits) = (Arc::new(Counters::default()), Arc::new(Semaphore::new(CONCURRENT_CONNECTS)));
        let mut tasks = JoinSet::new();
        for number in 0..count {
            let (address, path) = streams[number % streams.len()].clone();
            let (counted, permits, bytes_per_read) = (counted.clone(), permits.clone(), number % 2 * READ_BYTES);
            tasks.spawn(async move {
                loop {
                    let begun = async {
                        let _permit = permits.acquire().await?;
                        connect(address, &path).await
                    };
                    if let Ok(connection) = begun.await {
                        counted.open.fetch_add(1, Ordering::Relaxed);
                        read_slowly(connection, bytes_per_read).await;
                        counted.open.fetch_sub(1, Ordering::Relaxed);
                        counted.disconnected.fetch_add(1, Ordering::Relaxed);
                    }
                    wait::delay(RECONNECT_DELAY).await;
                }
            });
        }
        Ok(SlowReaders { counters: counted, _tasks: tasks })
    }

    /// Currently open connections.
    pub fn open(&self) -> usize {
        self.counters.open.load(Ordering::Relaxed)
    }

    /// Number of connections closed by a node.
    pub fn disconnected(&self) -> u64 {
        self.counters.disconnected.load(Ordering::Relaxed)
    }
}

fn address_and_path(url: &str) -> Result<(SocketAddr, String)> {
    let rest = url.strip_prefix("http://").context("the URL has the scheme http")?;
    let (address, path) = rest.split_once('/').context("a stream has a path")?;
    Ok((address.parse()?, format!("/{path}")))
}

async fn connect(address: SocketAddr, path: &str) -> Result<TcpStream> {
    let socket = Socket::new(Domain::for_address(address), Type::STREAM, None)?;
    socket.set_recv_buffer_size(RECEIVE_BUFFER_BYTES)?;
    socket.set_tcp_mss(SEGMENT_BYTES_MAX)?;
    socket.set_nonblocking(true)?;
    let mut connection = TcpSocket::from_std_stream(socket.into()).connect(address).await?;
    let request = format!("GET {path} HTTP/1.1\r\nHost: {address}\r\nAccept: text/event-stream\r\n\r\n");
    connection.write_all(request.as_bytes()).await?;
    Ok(connection)
}

/// Returns when the node closes the connection.
async fn read_slowly(connection: TcpStream, bytes_per_read: usize) {
    let mut buffer = [0; READ_BYTES];
    loop {
        // The system reports a closed connection even without reads.
        match connection.ready(Interest::READABLE).await {
            Ok(ready) if ready.is_read_closed() => return,
            Ok(_) => {}
            Err(_) => return,
        }
        match connection.try_read(&mut buffer[..bytes_per_read]) {
            Ok(0) if bytes_per_read > 0 => return,
            Err(error) if error.kind() != std::io::ErrorKind::WouldBlock => return,
            _ => {}
        }
        wait::delay(READ_INTERVAL).await;
    }
}
