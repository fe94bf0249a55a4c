//! Sorted rows, and files of them.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{BufWriter, Write};
use std::ops::Bound;
use std::path::Path;
use std::sync::RwLock;

use crate::Error;
use crate::options::{Options, ReadOptions};

pub(crate) type Table = BTreeMap<Vec<u8>, Vec<u8>>;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Reverse,
}

#[derive(Debug, Clone, Copy)]
pub enum IteratorMode<'a> {
    Start,
    End,
    From(&'a [u8], Direction),
}

/// Iterates over a table, looking up the next key each time.
pub struct Rows<'a> {
    table: &'a RwLock<Table>,
    from: Bound<Vec<u8>>,
    to: Bound<Vec<u8>>,
    forward: bool,
}

impl<'a> Rows<'a> {
    pub(crate) fn new(table: &'a RwLock<Table>, mode: IteratorMode<'_>, read: ReadOptions) -> Self {
        let mut from = read.from.map_or(Bound::Unbounded, Bound::Included);
        let mut to = read.to.map_or(Bound::Unbounded, Bound::Excluded);
        let forward = !matches!(mode, IteratorMode::End | IteratorMode::From(_, Direction::Reverse));
        match mode {
            IteratorMode::From(key, Direction::Forward) => {
                let key = key.to_vec();
                if !matches!(&from, Bound::Included(lowest) if *lowest > key) {
                    from = Bound::Included(key);
                }
            }
            IteratorMode::From(key, Direction::Reverse) => {
                let key = key.to_vec();
                if !matches!(&to, Bound::Excluded(end) if *end <= key) {
                    to = Bound::Included(key);
                }
            }
            IteratorMode::Start | IteratorMode::End => {}
        }
        Rows { table, from, to, forward }
    }

    fn is_empty(&self) -> bool {
        match (&self.from, &self.to) {
            (Bound::Included(from), Bound::Included(to)) => from > to,
            (Bound::Included(from) | Bound::Excluded(from), Bound::Included(to) | Bound::Excluded(to)) => from >= to,
            _ => false,
        }
    }
}

impl Iterator for Rows<'_> {
    type Item = Result<(Box<[u8]>, Box<[u8]>), Error>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.is_empty() {
            return None;
        }
        let table = self.table.read().expect("no panic while it is locked");
        let mut range = table.range::<Vec<u8>, _>((self.from.as_ref(), self.to.as_ref()));
        let (key, value) = if self.forward { range.next() } else { range.next_back() }?;
        let end = if self.forward { &mut self.from } else { &mut self.to };
        *end = Bound::Excluded(key.clone());
        Some(Ok((key.clone().into(), value.clone().into())))
    }
}

type KeyAndValue = (Box<[u8]>, Box<[u8]>);

/// A raw iterator. The simulation has one thread, so the table does not change during an iteration.
pub struct DBRawIterator<'a> {
    rows: Rows<'a>,
    row: Option<KeyAndValue>,
}

impl<'a> DBRawIterator<'a> {
    pub(crate) fn over(rows: Rows<'a>) -> Self {
        DBRawIterator { rows, row: None }
    }

    /// Called once, before anything else.
    pub fn seek_to_first(&mut self) {
        self.next();
    }

    pub fn next(&mut self) {
        self.row = self.rows.next().and_then(Result::ok);
    }

    pub fn item(&self) -> Option<(&[u8], &[u8])> {
        self.row.as_ref().map(|(key, value)| (&**key, &**value))
    }

    pub fn status(&self) -> Result<(), Error> {
        Ok(())
    }
}

/// Writes a file of rows: key, whether it exists, and value, each with its length.
pub struct SstFileWriter {
    file: Option<BufWriter<File>>,
}

impl SstFileWriter {
    pub fn create(_: &Options) -> Self {
        SstFileWriter { file: None }
    }

    pub fn open(&mut self, path: impl AsRef<Path>) -> Result<(), Error> {
        self.file = Some(BufWriter::new(File::create(path)?));
        Ok(())
    }

    pub fn put(&mut self, key: impl AsRef<[u8]>, value: impl AsRef<[u8]>) -> Result<(), Error> {
        self.row(key.as_ref(), Some(value.as_ref()))
    }

    pub fn delete(&mut self, key: impl AsRef<[u8]>) -> Result<(), Error> {
        self.row(key.as_ref(), None)
    }

    pub fn finish(&mut self) -> Result<(), Error> {
        Ok(self.file()?.flush()?)
    }

    fn row(&mut self, key: &[u8], value: Option<&[u8]>) -> Result<(), Error> {
        let file = self.file()?;
        for part in [key, &[u8::from(value.is_some())], value.unwrap_or_default()] {
            file.write_all(&(part.len() as u32).to_be_bytes())?;
            file.write_all(part)?;
        }
        Ok(())
    }

    fn file(&mut self) -> Result<&mut BufWriter<File>, Error> {
        self.file.as_mut().ok_or_else(|| Error("no file is open".to_owned()))
    }
}

/// Applies the rows of a file to a table.
pub(crate) fn ingest(path: &Path, table: &mut Table) -> Result<(), Error> {
    let bytes = std::fs::read(path)?;
    let mut rest = &bytes[..];
    let mut part = || -> Option<Vec<u8>> {
        let (length, after) = rest.split_first_chunk::<4>()?;
        let (part, after) = after.split_at_checked(u32::from_be_bytes(*length) as usize)?;
        rest = after;
        Some(part.to_vec())
    };
    while let Some(key) = part() {
        let (Some(there), Some(value)) = (part(), part()) else {
            return Err(Error(format!("{} was cut short", path.display())));
        };
        match there[..] {
            [1] => table.insert(key, value),
            _ => table.remove(&key),
        };
    }
    Ok(())
}
