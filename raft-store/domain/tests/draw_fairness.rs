//! No place of a draw is more likely than another.

use livedrop_domain::selling::draws::{place, randomness, seed};
use livedrop_domain::{AliasId, DropId};

const ENTRANTS: usize = 20;
const DRAWS: u64 = 100_000;

/// Pearson's chi-square over entrants and places. Rows and columns have fixed sums, which the factor 19/20 corrects.
/// Then there are 361 degrees of freedom, and one in 10,000 fair experiments exceeds 470.
#[test]
fn each_entrant_gets_each_place_equally_often() {
    let drop = DropId::from_u128(1);
    let aliases: Vec<AliasId> = (1..=ENTRANTS as u128).map(AliasId::from_u128).collect();
    let mut counts = [[0_i64; ENTRANTS]; ENTRANTS];
    for n in 0..DRAWS {
        let (mut root, mut signature) = ([0; 32], [0; 48]);
        root[..8].copy_from_slice(&n.to_be_bytes());
        signature[40..].copy_from_slice(&n.to_be_bytes());
        let seed = seed(drop, &root, &randomness(&signature));
        let mut order: Vec<_> =
            aliases.iter().enumerate().map(|(entrant, alias)| (place(&seed, *alias), entrant)).collect();
        order.sort_unstable();
        for (at, (_, entrant)) in order.into_iter().enumerate() {
            counts[entrant][at] += 1;
        }
    }
    let expected = DRAWS as i64 / ENTRANTS as i64;
    let squares: i64 = counts.iter().flatten().map(|count| (count - expected).pow(2)).sum();
    assert!(19 * squares < 470 * 20 * expected, "{squares} / {expected}: {counts:?}");
}
