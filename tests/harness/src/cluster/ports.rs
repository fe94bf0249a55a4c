//! Port allocation, so that concurrent clusters do not conflict.

use std::net::{Ipv4Addr, TcpListener};

use anyhow::{Result, bail};

/// Below the ephemeral port range, so that the port of a killed node stays free until it restarts.
const FIRST_PORT: u16 = 12_000;
const BLOCK_COUNT: u16 = 300;
const BLOCK_SIZE: u16 = 64;

/// A reserved block of ports. It is guarded by its last port, which stays bound.
pub struct Ports {
    base: u16,
    _guard: TcpListener,
}

impl Ports {
    /// Reserves the first block from a random position on that is not taken and whose first `count` ports are free.
    pub fn reserve(count: u16) -> Result<Self> {
        assert!(count < BLOCK_SIZE, "a block has room for {} ports", BLOCK_SIZE - 1);
        let start = getrandom::u32()? % u32::from(BLOCK_COUNT);
        for step in 0..u32::from(BLOCK_COUNT) {
            let block = u16::try_from((start + step) % u32::from(BLOCK_COUNT)).expect("smaller than BLOCKS");
            let base = FIRST_PORT + block * BLOCK_SIZE;
            let Ok(guard) = TcpListener::bind((Ipv4Addr::LOCALHOST, base + BLOCK_SIZE - 1)) else {
                continue;
            };
            if (base..base + count).all(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()) {
                return Ok(Self { base, _guard: guard });
            }
        }
        bail!("no block of {count} free ports between {FIRST_PORT} and {}", FIRST_PORT + BLOCK_COUNT * BLOCK_SIZE)
    }

    pub fn port(&self, offset: u16) -> u16 {
        self.base + offset
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn concurrent_clusters_get_different_ports() {
        let one = Ports::reserve(6).unwrap();
        let two = Ports::reserve(6).unwrap();
        assert_ne!(one.port(0), two.port(0));
    }
}
