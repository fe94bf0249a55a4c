//! Streams the two lists in the files of waiting rooms and draws: the entries, and who was passed over.

use std::fmt::Write;
use std::future::ready;

use livedrop_consensus::backend::read_state;
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::{draws, waitlist};
use livedrop_domain::values::merkle::Tree;
use livedrop_domain::{AliasId, FatalError, View};
use livedrop_serializers::format;
use serde::Serialize;

use crate::AppState;
use crate::problem::Problem;
use crate::response::ApiResponse;

/// Entrants per read of the state. Applying waits meanwhile.
const ENTRANTS_PER_READ: usize = 1_000;
/// Where each list begins. Quotes within texts are escaped, so a file has each at most once.
const ENTRIES: &str = r#""entries":["#;
const PASSED_OVER: &str = r#"],"passed_over":["#;

/// The root hashes of both lists, in hexadecimal digits.
pub struct Roots {
    pub entries: String,
    pub passed_over: String,
}

/// A file whose lists are still empty. If it has `passed_over`, that follows `entries` directly.
pub trait EntrantFile: Serialize + Send + Sync + Sized + 'static {
    /// The file with the fields that follow `passed_over`.
    fn signed(&self, state: &AppState, roots: Roots) -> Result<Self, Problem>;
}

/// Each list takes one pass over the entrants, so that neither is kept in memory.
#[derive(Clone, Copy)]
enum List {
    Entries,
    PassedOver { entries_root: [u8; 32] },
}

/// How far a file has been written.
struct Progress {
    text: String,
    list: List,
    /// The entrant up to whom the list was written.
    after: Option<AliasId>,
    tree: Tree,
}

impl Progress {
    fn new(text: String, list: List) -> Self {
        Progress { text, list, after: None, tree: Tree::default() }
    }
}

/// Responds with a file, and fills in its lists.
pub fn stream<F: EntrantFile>(state: &AppState, name: &str, drop: Drop, file: F) -> ApiResponse<F> {
    let (start, _) = split_at(&file, ENTRIES);
    let first = Progress::new(start + ENTRIES, List::Entries);

    let reader = state.clone();
    let next = move |progress| ready(read_part(&reader, &drop, &file, progress));
    state.public_file(name, first, next)
}

/// The file before and after the beginning of a list.
fn split_at(file: &impl Serialize, list: &str) -> (String, String) {
    let file = serde_json::to_string(file).expect("API types serialize to JSON");
    let (start, end) = file.split_once(list).expect("the file has this list");
    (start.to_owned(), end.to_owned())
}

/// Appends the next lines, or the last ones with what follows their list. They need no escaping.
fn read_part(
    state: &AppState,
    drop: &Drop,
    file: &impl EntrantFile,
    progress: Progress,
) -> Result<(String, Option<Progress>), Problem> {
    let Progress { mut text, list, after, mut tree } = progress;
    let (lines, after) = read_state(&*state.backend, |view| read_lines(view, drop, list, after))?.value;
    for line in lines {
        let comma = if tree.leaves > 0 { "," } else { "" };
        tree.push(line.as_bytes());
        write!(text, "{comma}\"{line}\"").expect("writing to memory cannot fail");
    }
    if after.is_some() {
        return Ok((text, Some(Progress { text: String::new(), list, after, tree })));
    }

    if let List::PassedOver { entries_root } = list {
        let roots = Roots { entries: format::hex(&entries_root), passed_over: format::hex(&tree.root()) };
        let (_, end) = split_at(&file.signed(state, roots)?, PASSED_OVER);
        return Ok((text + &end, None));
    }

    let (_, end) = split_at(file, ENTRIES);
    if !end.starts_with(PASSED_OVER) {
        return Ok((text + &end, None));
    }
    let next = List::PassedOver { entries_root: tree.root() };
    Ok((text, Some(Progress::new(PASSED_OVER.to_owned(), next))))
}

/// The lines of the next entrants, and the last of them if more may follow.
fn read_lines(
    view: &dyn View,
    drop: &Drop,
    list: List,
    after: Option<AliasId>,
) -> Result<(Vec<String>, Option<AliasId>), FatalError> {
    let entrants = draws::entrants(view, drop.id, after, ENTRANTS_PER_READ)?;

    let mut lines = Vec::new();
    for (alias, entrant) in &entrants {
        let takes_part = entrant.status == draws::EntrantStatus::In;
        if matches!(list, List::Entries) {
            lines.push(entrant.line(*alias));
        } else if takes_part && waitlist::is_exception(view, drop, entrant.account_id)? {
            lines.push(alias.to_string());
        }
    }

    if entrants.len() < ENTRANTS_PER_READ {
        return Ok((lines, None));
    }
    Ok((lines, entrants.last().map(|(alias, _)| *alias)))
}
