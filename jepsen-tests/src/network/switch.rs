//! A user-space switch between the nodes: it reads every packet from a tunnel device, applies the link's faults, and
//! delivers it. So no kernel module is needed for loss, duplicates, delays or one-way links.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::fs::File;
use std::io::{Read, Write};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::time::{Duration, Instant};

use livedrop_harness::rng::SeededRng;

use super::PEER_PORT;
use super::links::{Delivery, Direction, LinkQuality, Links, QUEUE_MAX};

/// Larger than the MTU.
const PACKET_BYTES_MAX: usize = 16_384;

/// The state shared by all ports.
struct Switch {
    ports: Vec<File>,
    links: Arc<Links>,
    /// When each link with limited bandwidth is free again.
    free_at: Mutex<Vec<Vec<Instant>>>,
    delayed: Mutex<BinaryHeap<Reverse<DelayedPacket>>>,
    arrived: Condvar,
    next_number: AtomicU64,
}

/// A delayed packet.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct DelayedPacket {
    due: Instant,
    number: u64,
    to: usize,
    packet: Vec<u8>,
}

/// Starts to forward packets between `ports`, which are tunnel devices, until this process ends. `to` maps an address
/// to its port.
pub fn start(
    ports: Vec<File>,
    links: Arc<Links>,
    seed: &mut SeededRng,
    to: fn([u8; 4]) -> Option<usize>,
) -> std::io::Result<()> {
    let count = ports.len();
    let switch = Arc::new(Switch {
        links,
        free_at: Mutex::new(vec![vec![Instant::now(); count]; count]),
        delayed: Mutex::default(),
        arrived: Condvar::new(),
        next_number: AtomicU64::new(0),
        ports,
    });
    for port in 0..count {
        let (switch, rng) = (switch.clone(), SeededRng::new(seed.next_u64()));
        std::thread::Builder::new().name(format!("port-{port}")).spawn(move || switch.serve(port, rng, to))?;
    }
    std::thread::Builder::new().name("late-packets".to_owned()).spawn(move || switch.deliver_delayed())?;
    Ok(())
}

impl Switch {
    fn serve(&self, from: usize, mut rng: SeededRng, to: fn([u8; 4]) -> Option<usize>) {
        let mut packet = vec![0; PACKET_BYTES_MAX];
        // Ends with the process: the tunnel is read until it is closed.
        while let Ok(length) = (&self.ports[from]).read(&mut packet) {
            let packet = &packet[..length];
            // IPv4 only; the destination is the last word of the header.
            let address = packet.get(16..20).filter(|_| packet[0] >> 4 == 4);
            let to = address.and_then(|it| to([it[0], it[1], it[2], it[3]])).filter(|to| *to < self.ports.len());
            let Some(to) = to else { continue };
            let link = self.links.get((from, to)).for_connection(is_call(packet));
            if link == LinkQuality::default() {
                self.deliver(to, packet);
            } else {
                self.forward((from, to), link, packet, &mut rng);
            }
        }
    }

    fn forward(&self, way: Direction, link: LinkQuality, packet: &[u8], rng: &mut SeededRng) {
        let copies = link.send(rng);
        let queued = match link.bytes_per_second {
            None => Some(Duration::ZERO),
            Some(_) => self.queue(way, link.transmission_time(packet.len())),
        };
        if copies != Delivery::AS_SENT || queued != Some(Duration::ZERO) {
            self.links.record_affected();
        }
        let Some(queued) = queued else { return };
        for after in [copies.first, copies.second].into_iter().flatten() {
            match queued + after {
                Duration::ZERO => self.deliver(way.1, packet),
                after => self.delay(way.1, packet, after),
            }
        }
    }

    /// The time until a packet has passed the link, including queueing; none when the queue is full.
    fn queue(&self, (from, to): Direction, takes: Duration) -> Option<Duration> {
        let (now, mut free_at) = (Instant::now(), lock(&self.free_at));
        let free = &mut free_at[from][to];
        let begins = (*free).max(now);
        if begins - now > QUEUE_MAX {
            return None;
        }
        *free = begins + takes;
        Some(*free - now)
    }

    fn delay(&self, to: usize, packet: &[u8], after: Duration) {
        let number = self.next_number.fetch_add(1, Ordering::Relaxed);
        let late = DelayedPacket { due: Instant::now() + after, number, to, packet: packet.to_vec() };
        lock(&self.delayed).push(Reverse(late));
        self.arrived.notify_one();
    }

    fn deliver_delayed(&self) {
        let mut delayed = lock(&self.delayed);
        loop {
            let now = Instant::now();
            let wait = delayed.peek().map(|Reverse(next)| next.due.saturating_duration_since(now));
            delayed = match wait {
                Some(Duration::ZERO) => {
                    let due = delayed.pop();
                    drop(delayed);
                    if let Some(Reverse(late)) = due {
                        self.deliver(late.to, &late.packet);
                    }
                    lock(&self.delayed)
                }
                Some(wait) => self.arrived.wait_timeout(delayed, wait).expect("no panic while it is locked").0,
                None => self.arrived.wait(delayed).expect("no panic while it is locked"),
            };
        }
    }

    fn deliver(&self, to: usize, packet: &[u8]) {
        // An interface that is down does not accept packets: they are lost, as for a stopped machine.
        let _lost = (&self.ports[to]).write(packet);
    }
}

/// Whether an IPv4 packet goes to a node's peer port, so that its sender has opened the connection.
fn is_call(packet: &[u8]) -> bool {
    let tcp_header = usize::from(packet[0] & 0x0f) * 4;
    packet.get(tcp_header + 2..tcp_header + 4) == Some(&PEER_PORT.to_be_bytes()[..])
}

fn lock<T>(what: &Mutex<T>) -> MutexGuard<'_, T> {
    what.lock().expect("no panic while it is locked")
}
