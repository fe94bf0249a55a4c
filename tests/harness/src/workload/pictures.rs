//! Pictures: what creators upload, and what the nodes serve of it.

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use axum::body::Bytes;

use crate::api::Account;
use crate::photos;
use crate::wait::{self, GiveUp};
use crate::workload::shop::Shop;

/// How long a node may be busy with other pictures.
const BUSY_TIMEOUT: Duration = Duration::from_secs(60);
/// As in the addresses of pictures.
const SIZES: [&str; 5] = ["160", "480", "960", "1600", "preview"];

impl Shop {
    /// Uploads a picture through a node, also if it is busy at first. Returns the id.
    pub async fn upload_picture(&self, creator: &Account, node: usize, file: &Bytes) -> Result<String> {
        wait::until(&format!("node {node} to take a picture"), BUSY_TIMEOUT, async || {
            let answer = self.api.upload(&self.urls[node - 1], creator, file.clone()).await?;
            if answer.status != 201 {
                let why = format!("{} {}", answer.status, answer.body);
                return Err(if answer.status == 503 { anyhow::Error::msg(why) } else { GiveUp(why).into() });
            }
            answer.body["id"].as_str().map(str::to_owned).context("a picture has an id")
        })
        .await
    }

    /// Fails unless these nodes serve a [`photos::Photo`] in all sizes: the same bytes, upright, and without the notes of
    /// the camera.
    pub async fn check_photo(&self, id: &str, nodes: &[usize]) -> Result<()> {
        for size in SIZES {
            let mut first = None;
            for node in nodes {
                let jpeg = self.api.get_bytes(&format!("{}/pictures/{id}/{size}", self.urls[node - 1])).await?;
                ensure!(!jpeg.windows(4).any(|part| part == b"Exif"), "size {size} has notes of the camera");
                if size != "preview" {
                    photos::check_upright(&jpeg).with_context(|| format!("size {size} of node {node}"))?;
                }
                ensure!(*first.get_or_insert_with(|| jpeg.clone()) == jpeg, "node {node} has another {size}");
            }
        }
        Ok(())
    }
}
