//! Machines and links that half work. Each of these faults leaves a majority of the nodes connected.

use crate::faults::links;
use crate::network::Network;
use crate::node::{Node, Stutter};
use crate::rng::SeededRng;

const MS: u64 = 1_000_000;

pub struct GreyFault {
    pub what: String,
    /// Whether a majority is still connected if any one node crashes too.
    pub can_lose_a_node: bool,
}

/// Injects a random fault. If it has one victim, that is most often `nodes[favourite]`.
pub fn inject(nodes: &mut [Node], favourite: usize, network: &Network, random: &mut SeededRng) -> GreyFault {
    let victim = if random.chance(400) { favourite } else { random.in_range(0..nodes.len() as u64) as usize };
    let (what, can_lose_a_node) = match random.in_range(0..12) {
        0..3 => (slow_syncs(nodes, victim, random), true),
        3..5 => (latency(nodes, network, random), true),
        5 => (stutter(&mut nodes[victim], random), false),
        6..10 => (one_way(nodes, nodes[victim].id, network, random), false),
        _ => (partial_links(nodes, nodes[victim].id, network, random), false),
    };
    GreyFault { what, can_lose_a_node }
}

fn slow_syncs(nodes: &[Node], victim: usize, random: &mut SeededRng) -> String {
    let sync_ms = 100 * random.in_range(1..5);
    let slow_per_mille = *random.choose(&[400, 1_000]);

    let mut slow = Vec::new();
    for (index, node) in nodes.iter().enumerate() {
        if index == victim || random.chance(slow_per_mille) {
            node.set_sync_ms(sync_ms);
            slow.push(node.id);
        }
    }
    format!("syncs of {slow:?} take {sync_ms} ms")
}

fn latency(nodes: &[Node], network: &Network, random: &mut SeededRng) -> String {
    let delay = 50 * MS * random.in_range(1..5);
    links(nodes, network, |_, _, link| link.delay = delay - 2 * MS..delay);
    format!("packets take {} ms each way", delay / MS)
}

fn stutter(node: &mut Node, random: &mut SeededRng) -> String {
    let stops = random.in_range(100 * MS..900 * MS);
    let runs = random.in_range(100 * MS..400 * MS);
    node.stutter = Some(Stutter { stops, runs });
    format!("{} repeatedly stops for {} ms and runs for {} ms", node.id, stops / MS, runs / MS)
}

fn one_way(nodes: &[Node], id: u64, network: &Network, random: &mut SeededRng) -> String {
    match random.in_range(0..6) {
        0 => {
            links(nodes, network, |from, _, link| link.is_cut |= from == id);
            format!("{id} cannot send")
        }
        1 => {
            links(nodes, network, |_, to, link| link.is_cut |= to == id);
            format!("{id} cannot receive")
        }
        2 | 3 => {
            links(nodes, network, |from, _, link| link.drops_calls |= from == id);
            format!("{id} cannot call")
        }
        _ => {
            links(nodes, network, |_, to, link| link.drops_calls |= to == id);
            format!("{id} cannot be called")
        }
    }
}

/// Each link from or to a minority works, is cut, or has a firewall.
fn partial_links(nodes: &[Node], id: u64, network: &Network, random: &mut SeededRng) -> String {
    let mut minority = vec![id];
    minority.extend((1..nodes.len() / 2).map(|_| random.choose(nodes).id));

    let mut broken = Vec::new();
    while broken.is_empty() {
        links(nodes, network, |from, to, link| {
            let touches_minority = minority.contains(&from) || minority.contains(&to);
            if !touches_minority || random.chance(600) {
                return;
            }

            if random.chance(400) {
                link.is_cut = true;
                broken.push(format!("{from} cannot send to {to}"));
            } else {
                link.drops_calls = true;
                broken.push(format!("{from} cannot call {to}"));
            }
        });
    }
    broken.join(", ")
}
