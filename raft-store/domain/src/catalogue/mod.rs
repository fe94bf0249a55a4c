//! What creators make, and how much of it they have.

pub mod names;
pub mod pictures;
pub mod products;
pub mod shelf;
