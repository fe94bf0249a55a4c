//! Bounds the work that a workbook causes, however small its file is.
//!
//! All parts are measured first. The library then reads the file through [`Metered`], which charges the unpacked size
//! of a part each time that it is opened: any part can describe the workbook, and be its sheet too.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::io::{self, Cursor, Read, Seek, SeekFrom};

use super::{InputError, too_large, unreadable};

/// The size of all parts once they are unpacked. XML takes several times the size of the same table as text.
pub(super) const UNPACKED_MAX: u64 = 96 << 20;
/// The same for each part that describes the workbook. Those take a multiple of their size when they are parsed.
pub(super) const DESCRIPTION_MAX: u64 = 2 << 20;
const PARTS_MAX: usize = 10_000;
/// The work can end only between two reads, and a packed byte can stand for a thousand.
const READ_BYTES: usize = 256;

thread_local! {
    static IS_WANTED: RefCell<Option<Box<dyn Fn() -> bool>>> = const { RefCell::new(None) };
}

/// Runs `work`. A workbook that it reads on this thread is refused as soon as `is_wanted` returns `false`.
pub fn while_wanted<T>(is_wanted: impl Fn() -> bool + 'static, work: impl FnOnce() -> T) -> T {
    /// Restores the thread also after a panic, since a pool uses it again.
    struct Restore(Option<Box<dyn Fn() -> bool>>);

    impl Drop for Restore {
        fn drop(&mut self) {
            IS_WANTED.set(self.0.take());
        }
    }

    let _restore = Restore(IS_WANTED.replace(Some(Box::new(is_wanted))));
    work()
}

#[derive(Default)]
pub(super) struct Budget {
    /// By the position in the file at which their data begins.
    parts: BTreeMap<u64, Part>,
    spent: Cell<u64>,
    /// Until then, the library reads what describes the workbook.
    is_at_sheets: Cell<bool>,
    is_exceeded: Cell<bool>,
}

struct Part {
    unpacked_bytes: u64,
    /// Whether it has the texts of the cells, and has not been read as such.
    has_unread_texts: Cell<bool>,
}

impl Budget {
    /// Unpacks each part without keeping it, since the sizes that an archive states can be false.
    pub(super) fn measure(bytes: &[u8]) -> Result<Self, InputError> {
        let unlimited = Budget::default();
        let mut archive = zip::ZipArchive::new(unlimited.meter(bytes)).map_err(|_| unreadable())?;
        if archive.len() > PARTS_MAX {
            return Err(too_large());
        }

        let mut parts = BTreeMap::new();
        let mut left = UNPACKED_MAX;
        for index in 0..archive.len() {
            let mut part = archive.by_index(index).map_err(|_| unreadable())?;
            let unpacked_bytes =
                io::copy(&mut (&mut part).take(left + 1), &mut io::sink()).map_err(|_| unreadable())?;
            left = left.checked_sub(unpacked_bytes).ok_or_else(too_large)?;

            let name = String::from_utf8_lossy(part.name_raw()).to_lowercase();
            let has_unread_texts = Cell::new(name.rsplit(['/', '\\']).next() == Some("sharedstrings.xml"));
            let start = part.data_start().ok_or_else(unreadable)?;
            // No program gives the same data two names.
            if parts.insert(start, Part { unpacked_bytes, has_unread_texts }).is_some() {
                return Err(unreadable());
            }
        }
        Ok(Budget { parts, ..Budget::default() })
    }

    pub(super) fn meter<'a>(&'a self, bytes: &'a [u8]) -> Metered<'a> {
        Metered { file: Cursor::new(bytes), budget: self }
    }

    /// The workbook is open, and further parts are sheets.
    pub(super) fn begin_sheets(&self) {
        self.is_at_sheets.set(true);
    }

    pub(super) fn is_exceeded(&self) -> bool {
        self.is_exceeded.get()
    }

    fn spend(&self, bytes: u64) -> io::Result<()> {
        self.spent.set(self.spent.get() + bytes);
        if self.spent.get() > UNPACKED_MAX { Err(self.exceed()) } else { Ok(()) }
    }

    fn charge(&self, part: &Part) -> io::Result<()> {
        let may_be_large = self.is_at_sheets.get() || part.has_unread_texts.replace(false);
        if part.unpacked_bytes > DESCRIPTION_MAX && !may_be_large {
            return Err(self.exceed());
        }
        self.spend(part.unpacked_bytes)
    }

    fn exceed(&self) -> io::Error {
        self.is_exceeded.set(true);
        io::ErrorKind::FileTooLarge.into()
    }
}

/// The file of a workbook, which can be read within its budget and while its sender waits.
pub(super) struct Metered<'a> {
    file: Cursor<&'a [u8]>,
    budget: &'a Budget,
}

impl Read for Metered<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if IS_WANTED.with_borrow(|is_wanted| is_wanted.as_ref().is_some_and(|is_wanted| !is_wanted())) {
            return Err(io::Error::other("nobody waits for the workbook"));
        }
        if let Some(part) = self.budget.parts.get(&self.file.position())
            && !buffer.is_empty()
        {
            self.budget.charge(part)?;
        }

        let length = buffer.len().min(READ_BYTES);
        self.file.read(&mut buffer[..length])
    }
}

impl Seek for Metered<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.file.seek(to)
    }
}
