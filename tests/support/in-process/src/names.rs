//! Readable names for the random ids and tokens of a shop.
//!
//! They are exchanged where a test hands a text over or gets one. The code under test sees only ids.

use std::collections::HashMap;

use crate::{Shop, lock};

/// The kinds of ids that get a name when they are first seen.
const PREFIXES: [&str; 10] = ["usr_", "prd_", "drp_", "ord_", "pic_", "key_", "ses_", "whk_", "msg_", "rpt_"];
const PREFIX_LENGTH: usize = 4;
/// A prefix and a ULID.
const ID_LENGTH: usize = PREFIX_LENGTH + 26;

#[derive(Default)]
pub struct Names {
    ids: HashMap<String, String>,
    names: HashMap<String, String>,
    /// The last number that each prefix was given.
    numbers: HashMap<&'static str, usize>,
}

impl Names {
    fn add(&mut self, name: &str, id: &str) {
        self.ids.insert(name.to_owned(), id.to_owned());
        self.names.insert(id.to_owned(), name.to_owned());
    }

    /// The name of a word that is an id. An id without a name gets the next free number.
    fn name_of(&mut self, word: &str) -> Option<String> {
        if let Some(name) = self.names.get(word) {
            return Some(name.clone());
        }
        let prefix = PREFIXES.into_iter().find(|prefix| word.starts_with(prefix) && word.len() == ID_LENGTH)?;
        let number = self.numbers.entry(prefix).or_default();
        *number = (*number + 1..).find(|number| !self.ids.contains_key(&format!("{prefix}{number}")))?;
        let name = format!("{prefix}{number}");
        self.add(&name, word);
        Some(name)
    }
}

impl Shop {
    /// Gives an id or a token a name: three letters, `_`, and letters or digits. Names of tokens begin with `tok_`.
    ///
    /// Other ids are numbered in the order in which a test first sees them: `ord_1`, `ord_2`, and so on.
    pub fn name(&self, name: &str, id: &str) {
        lock(&self.0.names).add(name, id);
    }

    /// Replaces the names in a text by their ids. Unknown names stay.
    pub fn with_ids(&self, text: &str) -> String {
        String::from_utf8(self.bytes_with_ids(text.as_bytes())).expect("only ASCII was replaced")
    }

    /// As [`with_ids`](Shop::with_ids), for a body that may have files in it.
    pub fn bytes_with_ids(&self, bytes: &[u8]) -> Vec<u8> {
        let names = lock(&self.0.names);
        replace_words(bytes, |word| names.ids.get(word).cloned())
    }

    /// Replaces the ids in a text by their names.
    pub fn with_names(&self, text: &str) -> String {
        let mut names = lock(&self.0.names);
        let tokens = names.ids.iter().filter(|(name, _)| name.starts_with("tok_"));
        let text = tokens.fold(text.to_owned(), |text, (name, token)| text.replace(token, name));
        String::from_utf8(replace_words(text.as_bytes(), |word| names.name_of(word))).expect("only ASCII was replaced")
    }
}

/// Offers `replace` each word that has the form of a name or an id.
fn replace_words(bytes: &[u8], mut replace: impl FnMut(&str) -> Option<String>) -> Vec<u8> {
    let mut replaced = Vec::with_capacity(bytes.len());
    let mut copied = 0;
    for (underscore, _) in bytes.iter().enumerate().filter(|(_, byte)| **byte == b'_') {
        let Some(start) = (underscore + 1).checked_sub(PREFIX_LENGTH).filter(|start| *start >= copied) else {
            continue;
        };
        let end =
            underscore + 1 + bytes[underscore + 1..].iter().take_while(|byte| byte.is_ascii_alphanumeric()).count();
        if let Some(other) = std::str::from_utf8(&bytes[start..end]).ok().and_then(&mut replace) {
            replaced.extend_from_slice(&bytes[copied..start]);
            replaced.extend_from_slice(other.as_bytes());
            copied = end;
        }
    }
    replaced.extend_from_slice(&bytes[copied..]);
    replaced
}
