//! Imports long lists from a file or standard input, in concurrent batches.
//!
//! Entries that are invalid, here or according to a node, are reported with their line and skipped; the rest is sent.

use std::cell::Cell;
use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::{StreamExt, TryStreamExt, stream};
use indicatif::{ProgressBar, ProgressStyle};
use livedrop_proto::input::InputError;
use livedrop_spreadsheets::{Entry, EntryLocation};
use serde::Serialize;

use super::error::{CommandError, Exit};
use super::output::print_note;

/// Concurrent batches. More would only queue at the nodes.
const IN_FLIGHT: usize = 4;
const REPORT_INTERVAL: Duration = Duration::from_secs(10);
/// The most bytes of entries in one batch, which with JSON syntax stays below the nodes' limit.
const BATCH_BYTES: usize = 40 * 1024;

/// A node counts the entries of a request, from 1; people look for the place in their file.
pub fn place_in_file(place: String, places: &[String]) -> String {
    let entry = place.strip_prefix("entry ").and_then(|number| number.parse::<usize>().ok());
    let in_file = entry.and_then(|number| places.get(number.checked_sub(1)?)).cloned();
    in_file.unwrap_or(place)
}

/// A progress bar, and a count of the skipped entries.
pub struct Progress {
    bar: ProgressBar,
    skipped: Cell<u64>,
    report_after: Cell<Duration>,
}

impl Progress {
    /// `length` is the `total_length` of the file.
    pub fn new(length: usize) -> Self {
        let style = ProgressStyle::with_template("{bar:40} {percent}% {elapsed} {msg}").expect("the template is valid");
        Progress {
            bar: ProgressBar::new(length as u64).with_style(style),
            skipped: Cell::new(0),
            report_after: Cell::new(REPORT_INTERVAL),
        }
    }

    pub fn skip(&self, place: EntryLocation, why: &str) {
        self.skipped.set(self.skipped.get() + 1);
        self.note(place, why);
    }

    /// Reports an entry that is not imported. It counts as skipped unless nothing is wrong with it.
    pub fn leave_out(&self, place: EntryLocation, why: &InputError) {
        if why.is_deliberate_skip() {
            self.note(place, &format!("skipped: {why}"));
        } else {
            self.skip(place, &why.to_string());
        }
    }

    /// Says something about an entry that is no mistake.
    pub fn note(&self, place: EntryLocation, why: &str) {
        self.bar.suspend(|| print_note(&format!("{place}: {why}")));
    }

    /// Advances the bar to `read`, with `message`.
    pub fn advance(&self, read: usize, message: String) {
        self.bar.set_position(self.bar.position().max(read as u64));
        // Without a terminal there is no bar, and a log should show that the import goes on.
        if self.bar.is_hidden() && self.bar.elapsed() >= self.report_after.get() {
            self.report_after.set(self.bar.elapsed() + REPORT_INTERVAL);
            print_note(&message);
        }
        self.bar.set_message(message);
    }

    /// Reports skipped entries, and returns the exit code.
    pub fn finish(self) -> Exit {
        self.bar.finish_and_clear();
        match self.skipped.get() {
            0 => Exit::Ok,
            left_out => {
                let were = if left_out == 1 { "entry was" } else { "entries were" };
                print_note(&format!(
                    "{left_out} {were} skipped. Correct the file and import it again; entries that were imported are not duplicated"
                ));
                Exit::Usage
            }
        }
    }
}

struct Batch<T> {
    items: Vec<(EntryLocation, T)>,
    bytes: usize,
    read: usize,
}

/// Sends the entries with `send`, at most `max` at a time, and passes the responses to `add`, which returns the message
/// of the progress bar.
pub async fn send<T: Clone + Serialize, R>(
    entries: impl Iterator<Item = Entry<T>>,
    progress: &Progress,
    max: usize,
    send: impl AsyncFn(Vec<T>) -> Result<R, CommandError>,
    mut add: impl FnMut(R) -> String,
) -> Result<(), CommandError> {
    let mut entries = entries.fuse();
    let batches = std::iter::from_fn(|| batch(&mut entries, progress, max));
    let answers = stream::iter(batches).map(async |Batch { mut items, read, .. }| {
        while !items.is_empty() {
            match send(items.iter().map(|(_, item)| item.clone()).collect()).await {
                Ok(answer) => return Ok::<_, CommandError>((Some(answer), read)),
                Err(error) => items = remove_rejected(items, error, progress)?,
            }
        }
        Ok((None, read))
    });
    let done = answers.buffer_unordered(IN_FLIGHT).try_for_each(|(answer, read)| {
        if let Some(answer) = answer {
            progress.advance(read, add(answer));
        }
        std::future::ready(Ok(()))
    });
    done.await
}

/// The next entries that fit into one batch; `None` at the end.
fn batch<T: Serialize>(
    entries: &mut impl Iterator<Item = Entry<T>>,
    progress: &Progress,
    max: usize,
) -> Option<Batch<T>> {
    let mut batch = Batch { items: Vec::new(), bytes: 0, read: 0 };
    while batch.items.len() < max && batch.bytes < BATCH_BYTES {
        let Some(Entry { location: place, position: read, result: what }) = entries.next() else { break };
        batch.read = read;
        match what {
            Ok(item) => {
                batch.bytes += serde_json::to_vec(&item).map_or(0, |json| json.len());
                batch.items.push((place, item));
            }
            Err(why) => progress.leave_out(place, &why),
        }
    }
    Some(batch).filter(|batch| batch.read > 0)
}

/// A node rejects a batch as a whole and names the invalid entries. Removes these, so that the others can be sent
/// again.
fn remove_rejected<T>(
    items: Vec<(EntryLocation, T)>,
    error: CommandError,
    progress: &Progress,
) -> Result<Vec<(EntryLocation, T)>, CommandError> {
    let mut wrong: BTreeMap<usize, Vec<String>> = BTreeMap::new();
    if let CommandError::Report(report) = &error {
        for error in &report.errors {
            // `/accounts/3/email`
            let mut parts = error.pointer.split('/').skip(2);
            if let Some(at) = parts.next().and_then(|at| at.parse().ok()).filter(|at| *at < items.len()) {
                let field = parts.collect::<Vec<_>>().join(" ");
                wrong.entry(at).or_default().push(format!("{field} {}", error.detail).trim().to_owned());
            }
        }
    }
    if wrong.is_empty() {
        return Err(error);
    }
    let good = |(at, (place, item)): (usize, (EntryLocation, T))| match wrong.get(&at) {
        Some(why) => {
            progress.skip(place, &why.join("; "));
            None
        }
        None => Some((place, item)),
    };
    Ok(items.into_iter().enumerate().filter_map(good).collect())
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use livedrop_proto::rest::problem::FieldError;

    use super::super::error::ErrorReport;
    use super::*;

    fn entries<T>(all: Vec<Result<T, &str>>) -> impl Iterator<Item = Entry<T>> {
        let entry = |(at, what): (usize, Result<T, &str>)| Entry {
            location: EntryLocation::Line(at as u64 + 1),
            position: at + 1,
            result: what.map_err(InputError::new),
        };
        all.into_iter().enumerate().map(entry)
    }

    #[tokio::test]
    async fn valid_entries_are_sent_once_in_batches() {
        let (sent, progress) = (RefCell::new(Vec::new()), Progress::new(6));
        let take = async |batch: Vec<u32>| {
            sent.borrow_mut().push(batch);
            Ok(())
        };
        let all = entries(vec![Ok(1), Ok(2), Err("not a number"), Ok(3), Ok(4), Ok(5)]);
        assert!(send(all, &progress, 2, take, |()| String::new()).await.is_ok());
        assert_eq!(sent.into_inner(), [vec![1, 2], vec![3, 4], vec![5]]);
        assert_eq!((progress.skipped.get(), progress.finish()), (1, Exit::Usage));
    }

    #[tokio::test]
    async fn rejected_entries_are_skipped_and_the_rest_is_resent() {
        let (taken, progress) = (RefCell::new(Vec::new()), Progress::new(4));
        let take = async |batch: Vec<u32>| {
            let odd = batch.iter().enumerate().filter(|(_, number)| **number % 2 == 1);
            let error = |(at, _)| FieldError { pointer: format!("/numbers/{at}"), detail: "must be even".to_owned() };
            let errors: Vec<FieldError> = odd.map(error).collect();
            if errors.is_empty() {
                taken.borrow_mut().extend(batch);
                return Ok(());
            }
            let (what, why, advice) = (String::new(), String::new(), String::new());
            Err(CommandError::Report(Box::new(ErrorReport {
                exit: Exit::Refused,
                what,
                why,
                advice,
                request_id: None,
                errors,
            })))
        };
        let all = entries(vec![Ok(1), Ok(2), Ok(3), Ok(4)]);
        assert!(send(all, &progress, 9, take, |()| String::new()).await.is_ok());
        assert_eq!((taken.into_inner(), progress.skipped.get()), (vec![2, 4], 2));
    }

    #[tokio::test]
    async fn batches_are_limited_in_bytes() {
        let (sizes, progress) = (RefCell::new(Vec::new()), Progress::new(3));
        let take = async |batch: Vec<String>| {
            sizes.borrow_mut().push(batch.len());
            Ok(())
        };
        let long = "x".repeat(BATCH_BYTES / 2);
        let all = entries(vec![Ok(long.clone()), Ok(long.clone()), Ok(long)]);
        assert!(send(all, &progress, 9, take, |()| String::new()).await.is_ok());
        assert_eq!(sizes.into_inner(), [2, 1]);
    }
}
