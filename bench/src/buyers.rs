//! The buyers of a comparison, who buy in turn with bearer tokens from a file.

use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::Context;

use crate::cluster::Cluster;
use crate::shop;

/// The default of `auth.access_token_seconds`, and its maximum.
const TOKEN_LIFETIME: Duration = Duration::from_secs(900);
/// How long tokens must stay valid after a load, for a late start and late responses.
const TOKEN_RESERVE: Duration = Duration::from_secs(60);

/// The buyers of a cluster. Their tokens expire, unlike those for the other stores.
pub struct Buyers<'a> {
    cluster: &'a Cluster,
    count: u32,
    pub drop_id: String,
    /// The file with their tokens.
    pub tokens: PathBuf,
    /// When they began to sign in.
    signed_in_at: Cell<Instant>,
}

impl<'a> Buyers<'a> {
    /// Creates the buyers and a drop for them.
    pub fn create(cluster: &'a Cluster, count: u32, folder: &Path) -> anyhow::Result<Self> {
        let tokens = folder.join("tokens");
        let signed_in_at = Cell::new(Instant::now());
        let drop_id = create_buyers(cluster, count, None, &tokens)?;
        Ok(Buyers { cluster, count, drop_id, tokens, signed_in_at })
    }

    /// Replaces the buyers if their tokens would expire during a load of this duration.
    pub fn prepare(&self, load: Duration) -> anyhow::Result<()> {
        if self.signed_in_at.get().elapsed() + load + TOKEN_RESERVE > TOKEN_LIFETIME {
            self.signed_in_at.set(Instant::now());
            create_buyers(self.cluster, self.count, Some(&self.drop_id), &self.tokens)?;
        }
        Ok(())
    }
}

/// Creates buyers, and a drop if none is given. Writes the buyers' tokens to a file, and returns the drop's id.
fn create_buyers(cluster: &Cluster, count: u32, drop_id: Option<&str>, tokens: &Path) -> anyhow::Result<String> {
    let file = tokens.to_str().context("the path of the data is not UTF-8")?;
    let buyers = count.to_string();
    let mut arguments = vec!["bench", "purchase", "--buyers", &buyers, "--print-tokens", file];
    arguments.extend(drop_id.into_iter().flat_map(|id| ["--drop", id]));
    let created = cluster.ctl(cluster.ports(), &arguments)?;
    Ok(created["drop_id"].as_str().context("the output has no drop_id")?.to_owned())
}

/// Writes the tokens that the other stores accept, and returns their file.
pub fn tokens_for_peers(count: u32, folder: &Path) -> anyhow::Result<PathBuf> {
    let file = folder.join("tokens");
    let tokens: Vec<String> = (0..count).map(shop::token).collect();
    std::fs::write(&file, tokens.join("\n"))?;
    Ok(file)
}
