//! Slows down disk syncs while a node runs, with a preloaded library that waits before each sync.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

const SOURCE: &str = include_str!("slow_sync.c");

/// The library, and a folder with a file for each node that contains the delay.
#[derive(Debug, Clone)]
pub(super) struct SlowSync {
    library: PathBuf,
    folder: PathBuf,
}

impl SlowSync {
    /// Compiles it. Where RocksDB was built there is a compiler.
    pub fn build(folder: &Path) -> Result<Self> {
        let (source, library) = (folder.join("slow_sync.c"), folder.join("slow_sync.so"));
        fs::write(&source, SOURCE)?;
        let mut compile = Command::new(std::env::var("CC").unwrap_or_else(|_| "cc".to_owned()));
        compile.args(["-shared", "-fPIC", "-O1", "-o"]).arg(&library).arg(&source);
        let output = compile.output().context("running the C compiler")?;
        ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        Ok(Self { library, folder: folder.to_owned() })
    }

    fn file(&self, id: usize) -> PathBuf {
        self.folder.join(format!("slow-sync-{id}"))
    }

    /// The environment variables for a node's process.
    pub fn environment(&self, id: usize) -> Vec<(&'static str, PathBuf)> {
        vec![("LD_PRELOAD", self.library.clone()), ("SLOW_SYNC", self.file(id))]
    }

    /// Sets the delay of a node's syncs.
    pub fn set(&self, id: usize, wait: Duration) -> Result<()> {
        fs::write(self.file(id), wait.as_millis().to_string()).context("setting the delay of a disk")
    }
}
