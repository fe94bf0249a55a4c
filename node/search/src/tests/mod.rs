//! The index on top of an in-memory backend with the real domain.

pub(crate) mod fixture;
mod history;
mod market;
mod moves;
mod pages;
mod relevance;
mod scripts;
