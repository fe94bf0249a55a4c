//! The outbox of a demo: a folder with the mails that a shop would have sent, one file each. Beside it
//! is the HTML part, which a browser can open.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::SystemTime;

use livedrop_proto::rest::messaging::OutboxMail;
use livedrop_store::run_blocking;

/// The number of mails that are listed.
const LISTED_MAX: usize = 100;
/// After so many new mails the oldest ones are deleted: the visitors of a demo buy all day.
const CLEAN_EVERY: usize = 100;
/// The number of mails that are left then.
const KEPT_MAX: usize = 1_000;

pub struct Outbox {
    folder: PathBuf,
    added: AtomicUsize,
}

impl Outbox {
    pub fn new(folder: PathBuf) -> Self {
        Outbox { folder, added: AtomicUsize::new(0) }
    }

    /// Stores a mail. A second one with the same id replaces the first, as a mail program would hide it.
    pub async fn add(&self, mail: OutboxMail, html: String) -> io::Result<()> {
        let folder = self.folder.clone();
        let is_full = (self.added.fetch_add(1, Ordering::Relaxed) + 1).is_multiple_of(CLEAN_EVERY);
        let write = move || -> io::Result<()> {
            fs::create_dir_all(&folder)?;
            let file = folder.join(format!("{}.json", mail.id));
            fs::write(file.with_extension("html"), html)?;
            // The other nodes may read it at any moment.
            let unfinished = file.with_extension("new");
            fs::write(&unfinished, serde_json::to_vec(&mail)?)?;
            fs::rename(&unfinished, &file)?;
            let files = if is_full { newest_first(&folder)? } else { Vec::new() };
            for (_, old) in files.iter().skip(KEPT_MAX) {
                // Another node may have deleted it.
                let _ = fs::remove_file(old);
                let _ = fs::remove_file(old.with_extension("html"));
            }
            Ok(())
        };
        run_blocking(write).await.map_err(io::Error::other)?
    }

    /// The newest mails, newest first.
    pub async fn list(&self) -> io::Result<Vec<OutboxMail>> {
        let folder = self.folder.clone();
        let read = move || -> io::Result<Vec<OutboxMail>> {
            let files = newest_first(&folder)?;
            let texts = files.iter().take(LISTED_MAX).filter_map(|(_, file)| fs::read(file).ok());
            Ok(texts.filter_map(|text| serde_json::from_slice(&text).ok()).collect())
        };
        run_blocking(read).await.map_err(io::Error::other)?
    }

    /// The HTML part of a mail. The id comes from a request, so it is compared with the files and never becomes a path.
    pub async fn html(&self, id: &str) -> io::Result<Option<String>> {
        let folder = self.folder.clone();
        let name = format!("{id}.json");
        let read = move || -> io::Result<Option<String>> {
            let files = newest_first(&folder)?;
            let found = files.iter().find(|(_, file)| file.file_name().is_some_and(|own| own == name.as_str()));
            // Another node may have deleted it.
            Ok(found.and_then(|(_, file)| fs::read_to_string(file.with_extension("html")).ok()))
        };
        run_blocking(read).await.map_err(io::Error::other)?
    }
}

fn newest_first(folder: &Path) -> io::Result<Vec<(SystemTime, PathBuf)>> {
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        Err(error) => return Err(error),
    };
    let mut files = Vec::new();
    for entry in entries {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "json") {
            // Another node may have deleted it.
            files.extend(fs::metadata(&path).and_then(|file| file.modified()).map(|at| (at, path)));
        }
    }
    files.sort_unstable_by(|one, other| other.cmp(one));
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mail(id: usize, text: &str) -> OutboxMail {
        let (to, subject) = ("ada@example.com".into(), "Hello".into());
        let sent_at = "2027-06-15T16:00:00.000Z".parse().unwrap();
        OutboxMail { id: format!("msg_{id}"), to, subject, text: text.into(), link: None, sent_at }
    }

    #[tokio::test]
    async fn the_html_of_a_mail_is_found_only_by_its_id() {
        let dir = tempfile::tempdir().unwrap();
        let outbox = Outbox::new(dir.path().join("outbox"));
        let of_broadcast = OutboxMail { id: "drp_1.opening".into(), ..mail(1, "Hello") };
        outbox.add(of_broadcast, "<p>Hello</p>".into()).await.unwrap();

        assert_eq!(outbox.html("drp_1.opening").await.unwrap().as_deref(), Some("<p>Hello</p>"));
        assert_eq!(outbox.html("drp_1").await.unwrap(), None);
        assert_eq!(outbox.html("../outbox/drp_1.opening").await.unwrap(), None);
    }

    #[tokio::test]
    async fn the_newest_mails_are_listed_and_old_ones_deleted() {
        let dir = tempfile::tempdir().unwrap();
        let outbox = Outbox::new(dir.path().join("outbox"));
        assert_eq!(outbox.list().await.unwrap(), []);
        outbox.add(mail(1, "first"), String::new()).await.unwrap();
        outbox.add(mail(1, "second"), String::new()).await.unwrap();
        assert_eq!(outbox.list().await.unwrap(), [mail(1, "second")]);
        for id in 2..KEPT_MAX + CLEAN_EVERY {
            outbox.add(mail(id, ""), String::new()).await.unwrap();
        }
        assert_eq!(outbox.list().await.unwrap().len(), LISTED_MAX);
        assert_eq!(fs::read_dir(dir.path().join("outbox")).unwrap().count(), 2 * KEPT_MAX);
    }
}
