//! `bench disk`: how long a purchase waits for the disk alone.
//!
//! Writes arrive on a schedule, and all that arrive during one sync are written together by the next, as in a node's
//! log (group commit). So a stall of the disk delays all writes that arrive meanwhile.

use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use clap::Args;
use serde::Serialize;

use super::latency::{Latencies, Percentiles};
use super::stats::format_percentiles;
use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::options::seconds;
use crate::ctl::output::print_note;

/// About twenty log entries, which arrive in one [`INTERVAL`] at 20,000 purchases per second.
const PIECE_BYTES: usize = 8 << 10;
const INTERVAL: Duration = Duration::from_millis(1);
/// The size at which a background file is replaced by a new one.
const ROWS_BYTES: usize = 64 << 20;

#[derive(Debug, Args)]
pub struct BenchDiskArgs {
    /// A folder on the disk to measure, such as the parent of a node's data directory; the test files are deleted
    /// afterwards
    #[arg(default_value = ".")]
    folder: PathBuf,
    /// The duration in seconds
    #[arg(long, short, value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    duration: Duration,
    /// Write this many megabytes per second to other files at the same time, as a node does
    #[arg(long, value_name = "MB", default_value_t = 0, value_parser = clap::value_parser!(u32).range(0..=10_000))]
    beside: u32,
}

/// What `-o json` shows.
#[derive(Debug, Serialize)]
struct Report {
    folder: PathBuf,
    /// Megabytes per second.
    beside: u32,
    piece_bytes: usize,
    pieces: u64,
    /// Each made all writes durable that had arrived until then.
    syncs: u64,
    /// From the arrival of a write until it was durable.
    latency_ms: Percentiles,
}

pub fn run(context: &Context, args: &BenchDiskArgs) -> Result<Exit, CommandError> {
    let failed = |error: io::Error| {
        let what = format!("the disk of {} cannot be measured", args.folder.display());
        CommandError::new(
            Exit::Failed,
            what,
            error.to_string(),
            "choose an existing, writable folder with enough free space",
        )
    };
    print_note(&format!("writing and syncing for {} s", args.duration.as_secs()));
    let report = thread::scope(|scope| {
        let (measuring, measured) = mpsc::sync_channel(0);
        let rows = scope.spawn(move || write_rows(&args.folder, args.beside, &measured));
        let report = measure(args);
        drop(measuring);
        rows.join().expect("the writer does not panic").and(report)
    });
    let report = report.map_err(failed)?;
    report.show(context)?;
    Ok(Exit::Ok)
}

fn measure(args: &BenchDiskArgs) -> io::Result<Report> {
    let mut log = create_unlinked(&args.folder, "log")?;
    let all = (args.duration.as_nanos() / INTERVAL.as_nanos()) as u32;
    let (mut latencies, mut syncs, mut group) = (Latencies::new(), 0, Vec::new());
    let (start, mut next) = (Instant::now(), 0);
    while next < all {
        thread::sleep((start + INTERVAL * next).saturating_duration_since(Instant::now()));
        let come = (start.elapsed().as_nanos() / INTERVAL.as_nanos()) as u32;
        let group_end = (come + 1).min(all);
        group.resize((group_end - next) as usize * PIECE_BYTES, 0x5a);
        log.write_all(&group)?;
        log.sync_data()?;
        syncs += 1;
        let durable = start.elapsed();
        (next..group_end).for_each(|piece| latencies.record(durable - INTERVAL * piece));
        next = group_end;
    }
    Ok(Report {
        folder: args.folder.clone(),
        beside: args.beside,
        piece_bytes: PIECE_BYTES,
        pieces: latencies.count(),
        syncs,
        latency_ms: latencies.percentiles(),
    })
}

/// Writes so many megabytes per second until the other end of `measured` is dropped.
fn write_rows(folder: &Path, megabytes: u32, measured: &Receiver<()>) -> io::Result<()> {
    if megabytes == 0 {
        return Ok(());
    }
    let piece = vec![0x5a; 1 << 18];
    let pause = Duration::from_secs_f64(piece.len() as f64 / (f64::from(megabytes) * 1e6));
    let (mut rows, mut written, start) = (create_unlinked(folder, "rows")?, 0, Instant::now());
    for sequence in 1.. {
        rows.write_all(&piece)?;
        written += piece.len();
        if written >= ROWS_BYTES {
            rows.sync_data()?;
            (rows, written) = (create_unlinked(folder, "rows")?, 0);
        }
        let wait = (start + pause * sequence).saturating_duration_since(Instant::now());
        if measured.recv_timeout(wait) != Err(RecvTimeoutError::Timeout) {
            break;
        }
    }
    Ok(())
}

/// A file that is already unlinked, so that it disappears with this process.
fn create_unlinked(folder: &Path, what: &str) -> io::Result<File> {
    let path = folder.join(format!("livedropctl-{}-{what}.tmp", std::process::id()));
    let file = File::create_new(&path)?;
    std::fs::remove_file(&path)?;
    Ok(file)
}

impl Report {
    fn show(&self, context: &Context) -> Result<(), CommandError> {
        let pieces =
            format!("{} of {} KiB, one each millisecond, in {} syncs", self.pieces, self.piece_bytes >> 10, self.syncs);
        let mut fields = vec![("folder", self.folder.display().to_string()), ("pieces", pieces)];
        if self.beside > 0 {
            fields.push(("beside", format!("{} MB per second to other files", self.beside)));
        }
        fields.push(("until durable", format_percentiles(&self.latency_ms)));
        Ok(context.output.record(self, fields)?)
    }
}
