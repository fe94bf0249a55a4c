//! Merkle trees, whose root stands for a list: any change of the list changes it.

use minicbor::{Decode, Encode};
use sha2::{Digest, Sha256};

const HASH_BYTES: usize = 32;

/// The Merkle tree of RFC 6962, section 2.1, with SHA-256, built leaf by leaf. It keeps the roots of its complete
/// subtrees, at most 64.
#[derive(Debug, Clone, Default, PartialEq, Eq, Encode, Decode)]
pub struct Tree {
    #[n(0)]
    pub leaves: u64,
    /// The roots, concatenated; the largest subtree comes first.
    #[cbor(n(1), with = "minicbor::bytes")]
    pub peaks: Vec<u8>,
}

impl Tree {
    pub fn push(&mut self, leaf: &[u8]) {
        let mut hash = sha256(&[&[0], leaf]);
        // Each 1 is a subtree; the last ones are as large as what the leaf completes.
        for _ in 0..self.leaves.trailing_ones() {
            let last_peak = self.peaks.split_off(self.peaks.len() - HASH_BYTES);
            hash = sha256(&[&[1], &last_peak, &hash]);
        }
        self.peaks.extend_from_slice(&hash);
        self.leaves += 1;
    }

    pub fn root(&self) -> [u8; HASH_BYTES] {
        let folded = self.peaks.rchunks_exact(HASH_BYTES).fold(None, |folded: Option<[u8; HASH_BYTES]>, peak| {
            Some(match folded {
                Some(right) => sha256(&[&[1], peak, &right]),
                None => peak.try_into().expect("chunks have 32 bytes"),
            })
        });
        folded.unwrap_or_else(|| sha256(&[]))
    }
}

/// The hash of the concatenated parts.
pub(crate) fn sha256(parts: &[&[u8]]) -> [u8; HASH_BYTES] {
    parts.iter().fold(Sha256::new(), |hasher, part| hasher.chain_update(part)).finalize().into()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The vectors of the implementations of Certificate Transparency.
    #[test]
    fn roots_are_those_of_other_implementations() {
        let leaves: [&[u8]; 8] = [
            b"",
            b"\x00",
            b"\x10",
            b"\x20\x21",
            b"\x30\x31",
            b"\x40\x41\x42\x43",
            b"\x50\x51\x52\x53\x54\x55\x56\x57",
            b"\x60\x61\x62\x63\x64\x65\x66\x67\x68\x69\x6a\x6b\x6c\x6d\x6e\x6f",
        ];
        let roots = [
            "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
            "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
            "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
            "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
            "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
            "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
            "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
            "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
            "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328",
        ];
        let hex = |tree: &Tree| tree.root().iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        let mut tree = Tree::default();
        assert_eq!(hex(&tree), roots[0]);
        for (leaf, root) in leaves.iter().zip(&roots[1..]) {
            tree.push(leaf);
            assert_eq!(hex(&tree), *root, "after {} leaves", tree.leaves);
        }
        assert_eq!(tree.peaks.len(), HASH_BYTES, "eight leaves are one subtree");
    }
}
