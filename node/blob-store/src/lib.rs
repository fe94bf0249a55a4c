//! What the nodes replicate outside the log: [`address_keys`], which must be destructible, and [`pictures`], which are
//! too large for it. Each is a file on every node, and a majority has it before it is used. The transport is a trait
//! that consensus implements.

pub mod address_keys;
mod picture_hashes;
pub mod pictures;
pub mod private_file;
