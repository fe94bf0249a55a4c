//! The links between nodes with their faults: loss, duplicates, delay and bandwidth. Several faults can affect the same
//! link, and each is removed separately.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, RwLock};
use std::time::Duration;

use livedrop_harness::rng::SeededRng;

/// The properties of a link in one direction. By default it is perfect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct LinkQuality {
    /// Drops all packets.
    pub is_cut: bool,
    /// Drops the packets of connections that the sender has opened, as a firewall does. Its responses still pass.
    pub drops_calls: bool,
    pub lost_per_mille: u64,
    /// Duplicated packets per thousand.
    pub doubled_per_mille: u64,
    pub delay: Duration,
    /// The maximum random addition to the delay of each packet, which reorders them.
    pub jitter: Duration,
    /// The bandwidth; unlimited by default.
    pub bytes_per_second: Option<u64>,
}

/// The maximum queueing delay of a link with limited bandwidth. Further packets are dropped, as by a router.
pub const QUEUE_MAX: Duration = Duration::from_millis(400);

/// The delays of a packet and its duplicate. A lost packet has none.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Delivery {
    pub first: Option<Duration>,
    pub second: Option<Duration>,
}

impl Delivery {
    /// One copy without delay.
    pub const AS_SENT: Delivery = Delivery { first: Some(Duration::ZERO), second: None };
}

impl LinkQuality {
    /// A link that drops everything.
    pub const CUT: LinkQuality = LinkQuality {
        is_cut: true,
        drops_calls: false,
        lost_per_mille: 0,
        doubled_per_mille: 0,
        delay: Duration::ZERO,
        jitter: Duration::ZERO,
        bytes_per_second: None,
    };

    /// A link with the faults of both.
    pub fn combined_with(self, other: LinkQuality) -> LinkQuality {
        LinkQuality {
            is_cut: self.is_cut || other.is_cut,
            drops_calls: self.drops_calls || other.drops_calls,
            lost_per_mille: self.lost_per_mille.max(other.lost_per_mille),
            doubled_per_mille: self.doubled_per_mille.max(other.doubled_per_mille),
            delay: self.delay + other.delay,
            jitter: self.jitter.max(other.jitter),
            bytes_per_second: [self.bytes_per_second, other.bytes_per_second].into_iter().flatten().min(),
        }
    }

    /// The link as one connection finds it. `is_call` says whether the sender has opened that connection.
    pub fn for_connection(self, is_call: bool) -> LinkQuality {
        if self.drops_calls && is_call { LinkQuality::CUT } else { self }
    }

    /// Decides at random what happens to the next packet.
    pub fn send(&self, rng: &mut SeededRng) -> Delivery {
        if self.is_cut || happens(self.lost_per_mille, rng) {
            return Delivery { first: None, second: None };
        }
        let second = happens(self.doubled_per_mille, rng).then(|| self.random_delay(rng));
        Delivery { first: Some(self.random_delay(rng)), second }
    }

    /// How long a packet of this size occupies the link.
    pub fn transmission_time(&self, bytes: usize) -> Duration {
        self.bytes_per_second.map_or(Duration::ZERO, |rate| Duration::from_secs_f64(bytes as f64 / rate.max(1) as f64))
    }

    fn random_delay(&self, rng: &mut SeededRng) -> Duration {
        let jitter = u64::try_from(self.jitter.as_micros()).unwrap_or(u64::MAX);
        match jitter {
            0 => self.delay,
            _ => self.delay + Duration::from_micros(rng.below(jitter)),
        }
    }
}

fn happens(per_mille: u64, rng: &mut SeededRng) -> bool {
    per_mille > 0 && rng.below(1_000) < per_mille
}

/// A link in one direction: from, to.
pub type Direction = (usize, usize);

struct Layer {
    number: u64,
    links: Vec<(Direction, LinkQuality)>,
}

/// All links between the nodes.
pub struct Links {
    node_count: usize,
    layers: Mutex<Vec<Layer>>,
    /// The combined faults of all layers, a row for each sender.
    effective: RwLock<Vec<Vec<LinkQuality>>>,
    next_number: AtomicU64,
    affected_packets: AtomicU64,
}

impl Links {
    pub fn new(ends: usize) -> Self {
        let now = RwLock::new(vec![vec![LinkQuality::default(); ends]; ends]);
        Links {
            node_count: ends,
            layers: Mutex::default(),
            effective: now,
            next_number: AtomicU64::new(0),
            affected_packets: AtomicU64::new(0),
        }
    }

    /// The current properties of a link.
    pub fn get(&self, (from, to): Direction) -> LinkQuality {
        self.effective.read().expect("no panic while it is locked")[from][to]
    }

    /// Adds faults to links, and returns their number for removing them.
    pub fn add_faults(&self, links: Vec<(Direction, LinkQuality)>) -> u64 {
        let number = self.next_number.fetch_add(1, Ordering::Relaxed);
        self.change(|layers| layers.push(Layer { number, links }));
        number
    }

    pub fn remove_faults(&self, number: u64) {
        self.change(|layers| layers.retain(|layer| layer.number != number));
    }

    /// Counts a packet that was affected by a fault.
    pub fn record_affected(&self) {
        self.affected_packets.fetch_add(1, Ordering::Relaxed);
    }

    /// The number of affected packets.
    pub fn affected_count(&self) -> u64 {
        self.affected_packets.load(Ordering::Relaxed)
    }

    fn change(&self, change: impl FnOnce(&mut Vec<Layer>)) {
        let mut layers = self.layers.lock().expect("no panic while it is locked");
        change(&mut layers);
        let mut links = vec![vec![LinkQuality::default(); self.node_count]; self.node_count];
        for ((from, to), link) in layers.iter().flat_map(|layer| &layer.links) {
            links[*from][*to] = links[*from][*to].combined_with(*link);
        }
        *self.effective.write().expect("no panic while it is locked") = links;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn send_thousand(link: LinkQuality) -> Vec<Delivery> {
        let mut rng = SeededRng::new(1);
        (0..1_000).map(|_| link.send(&mut rng)).collect()
    }

    #[test]
    fn the_default_link_delivers_everything_once_without_delay() {
        assert!(send_thousand(LinkQuality::default()).iter().all(|copies| *copies == Delivery::AS_SENT));
    }

    #[test]
    fn a_cut_link_delivers_nothing() {
        assert!(send_thousand(LinkQuality::CUT).iter().all(|copies| copies.first.is_none() && copies.second.is_none()));
    }

    #[test]
    fn loss_and_duplication_have_the_configured_rates() {
        let sent = send_thousand(LinkQuality { lost_per_mille: 200, doubled_per_mille: 300, ..LinkQuality::default() });
        let lost = sent.iter().filter(|copies| copies.first.is_none()).count();
        let doubled = sent.iter().filter(|copies| copies.second.is_some()).count();
        assert!((150..250).contains(&lost) && (180..300).contains(&doubled), "{lost} lost, {doubled} doubled");
    }

    #[test]
    fn jitter_reorders_packets() {
        let link = LinkQuality {
            delay: Duration::from_millis(50),
            jitter: Duration::from_millis(20),
            ..LinkQuality::default()
        };
        let delays: Vec<Duration> = send_thousand(link).iter().filter_map(|copies| copies.first).collect();
        assert!(delays.iter().all(|it| (50..70).contains(&it.as_millis())));
        assert!(delays.windows(2).any(|pair| pair[1] + Duration::from_millis(5) < pair[0]));
    }

    #[test]
    fn faults_combine() {
        let slow =
            LinkQuality { bytes_per_second: Some(1_000), delay: Duration::from_millis(3), ..LinkQuality::default() };
        let both = slow.combined_with(LinkQuality { delay: Duration::from_millis(4), ..LinkQuality::CUT });
        assert!(
            both.is_cut && both.delay.as_millis() == 7 && both.transmission_time(500) == Duration::from_millis(500)
        );
    }

    #[test]
    fn removing_one_fault_keeps_the_others() {
        let links = Links::new(3);
        let bad = LinkQuality { lost_per_mille: 100, ..LinkQuality::default() };
        let (cut, _) =
            (links.add_faults(vec![((1, 2), LinkQuality::CUT)]), links.add_faults(vec![((1, 2), bad), ((2, 1), bad)]));
        assert!(links.get((1, 2)).is_cut && !links.get((2, 1)).is_cut);
        links.remove_faults(cut);
        assert_eq!((links.get((1, 2)), links.get((2, 1)), links.get((0, 1))), (bad, bad, LinkQuality::default()));
    }
}
