//! Certificate and key files. Keys are readable by their owner only, and existing files are never overwritten.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt, lchown};
use std::path::{Path, PathBuf};

use crate::authority::CertificateAndKey;

const PRIVATE_MODE: u32 = 0o600;
const GROUP_MODE: u32 = 0o640;
const PUBLIC_MODE: u32 = 0o644;
/// Permissions that a private file must not have. Files of root may be readable by the group, as orchestrators mount
/// secrets that way.
const FORBIDDEN_MODE_BITS: u32 = 0o077;
const FORBIDDEN_MODE_BITS_ROOT: u32 = 0o037;

/// The paths of a certificate and its key: `DIR/NAME.pem` and `DIR/NAME.key`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CertificateFiles {
    pub certificate: PathBuf,
    pub key: PathBuf,
}

impl CertificateFiles {
    pub fn in_directory(directory: &Path, name: &str) -> Self {
        CertificateFiles {
            certificate: directory.join(format!("{name}.pem")),
            key: directory.join(format!("{name}.key")),
        }
    }
}

/// A file exists already. An overwritten key could not be recovered.
#[derive(Debug, thiserror::Error)]
#[error("{} is there already", .0.display())]
pub struct AlreadyExists(pub PathBuf);

/// Writes both files durably, the key readable by its owner only.
///
/// Errors: `AlreadyExists` (with [`AlreadyExists`] inside) when one of them exists, and then nothing is written; IO
/// errors, after which incomplete files are removed.
pub fn write_pair(location: &CertificateFiles, pair: &CertificateAndKey) -> io::Result<()> {
    for path in [&location.key, &location.certificate] {
        if path.symlink_metadata().is_ok() {
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, AlreadyExists(path.clone())));
        }
    }
    write_new(&location.key, &pair.key, PRIVATE_MODE)?;
    write_new(&location.certificate, &pair.certificate, PUBLIC_MODE).inspect_err(|_| {
        // A key without a certificate is useless, and would block the next attempt.
        let _ = fs::remove_file(&location.key);
    })?;
    let directory = location.key.parent().filter(|parent| !parent.as_os_str().is_empty());
    File::open(directory.unwrap_or(Path::new(".")))?.sync_all()
}

/// Lets the service read a pair that root has written into the service's directory. That is the nearest one around the
/// files that is closed to other users; the files get its owner, or else its group. Elsewhere nothing changes.
pub fn share_with_service(location: &CertificateFiles) -> io::Result<()> {
    let key = location.key.canonicalize()?;
    let mut directories = key.ancestors().skip(1).filter_map(|directory| directory.metadata().ok());
    let closed = directories.find(|directory| directory.mode() & 0o007 == 0);
    let is_of_root = location.key.symlink_metadata()?.uid() == 0;
    let Some(closed) = closed.filter(|_| is_of_root) else { return Ok(()) };
    for path in [&location.key, &location.certificate] {
        if closed.uid() != 0 {
            lchown(path, Some(closed.uid()), Some(closed.gid()))?;
        } else if closed.gid() != 0 && closed.mode() & 0o010 != 0 {
            lchown(path, None, Some(closed.gid()))?;
            fs::set_permissions(path, fs::Permissions::from_mode(GROUP_MODE))?;
        }
    }
    Ok(())
}

fn write_new(path: &Path, text: &str, mode: u32) -> io::Result<()> {
    let mut file = OpenOptions::new().write(true).create_new(true).mode(mode).open(path)?;
    let written = file.write_all(text.as_bytes()).and_then(|()| file.sync_all());
    written.inspect_err(|_| {
        let _ = fs::remove_file(path);
    })
}

/// Reads a certificate file.
pub fn read_certificate(path: &Path) -> io::Result<String> {
    fs::read_to_string(path).map(without_mark)
}

/// Removes the byte order mark that some editors write. PEM must begin without one.
fn without_mark(text: String) -> String {
    text.strip_prefix('\u{feff}').map(str::to_owned).unwrap_or(text)
}

/// Reads a file that must be private.
///
/// Errors: `PermissionDenied` when others can read it, with its mode and what to do; IO errors.
pub fn read_private(path: &Path) -> io::Result<String> {
    let mut file = File::open(path)?;
    let about = file.metadata()?;
    let forbidden = if about.uid() == 0 { FORBIDDEN_MODE_BITS_ROOT } else { FORBIDDEN_MODE_BITS };
    if about.mode() & forbidden != 0 {
        let mode = about.mode() & 0o777;
        let message = format!(
            "others may use it (mode {mode:04o}); run `chmod 600 {}`, and replace it if somebody may have read it",
            path.display()
        );
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, message));
    }
    let mut text = String::new();
    file.read_to_string(&mut text)?;
    Ok(without_mark(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pair() -> CertificateAndKey {
        CertificateAndKey { certificate: "a certificate".to_owned(), key: "a key".to_owned() }
    }

    #[test]
    fn a_key_is_private_and_never_overwritten() {
        let directory = tempfile::tempdir().expect("a directory");
        let location = CertificateFiles::in_directory(directory.path(), "node-1");
        write_pair(&location, &pair()).expect("written");
        let mode = |path: &Path| fs::metadata(path).expect("it is there").permissions().mode() & 0o777;
        assert_eq!((mode(&location.key), mode(&location.certificate)), (0o600, 0o644));
        assert_eq!(read_private(&location.key).expect("it is private"), "a key");

        for path in [&location.key, &location.certificate] {
            let text = fs::read_to_string(path).expect("it is there");
            fs::write(path, format!("\u{feff}{text}")).expect("the test owns it");
        }
        assert_eq!(read_private(&location.key).expect("it is private"), "a key");
        assert_eq!(read_certificate(&location.certificate).expect("it is there"), "a certificate");

        let other = CertificateAndKey { key: "another key".to_owned(), ..pair() };
        let refused = write_pair(&location, &other).expect_err("it is there");
        assert_eq!(refused.kind(), io::ErrorKind::AlreadyExists);
        fs::remove_file(&location.key).expect("the test owns it");
        write_pair(&location, &other).expect_err("its certificate is there");
        assert!(!location.key.exists(), "nothing was written");
    }

    #[test]
    fn a_key_that_others_may_read_is_rejected() {
        let directory = tempfile::tempdir().expect("a directory");
        let path = directory.path().join("node-1.key");
        fs::write(&path, "a key").expect("written");
        for mode in [0o604, 0o606, 0o620, 0o644, 0o666] {
            fs::set_permissions(&path, fs::Permissions::from_mode(mode)).expect("the test owns it");
            let refused = read_private(&path).expect_err("others may use it");
            assert_eq!(refused.kind(), io::ErrorKind::PermissionDenied, "{mode:o}");
        }
        for mode in [0o600, 0o400] {
            fs::set_permissions(&path, fs::Permissions::from_mode(mode)).expect("the test owns it");
            read_private(&path).expect("it is private now");
        }
    }

    #[test]
    fn a_pair_of_root_is_shared_with_the_service_whose_directory_it_is_in() {
        for (owner, mode, expected) in [
            ((0, 4_321), 0o750, (0, 4_321, 0o640)),
            ((4_321, 4_321), 0o700, (4_321, 4_321, 0o600)),
            ((0, 4_321), 0o755, (0, 0, 0o600)),
            ((0, 0), 0o750, (0, 0, 0o600)),
        ] {
            let directory = tempfile::tempdir().expect("a directory");
            if lchown(directory.path(), Some(owner.0), Some(owner.1)).is_err() {
                return println!("SKIPPED: only root can give files away");
            }
            fs::set_permissions(directory.path(), fs::Permissions::from_mode(mode)).expect("root may");
            let inner = directory.path().join("certificates");
            fs::create_dir(&inner).expect("root may");
            fs::set_permissions(&inner, fs::Permissions::from_mode(0o755)).expect("root may");
            let location = CertificateFiles::in_directory(&inner, "node-1");
            write_pair(&location, &pair()).and_then(|()| share_with_service(&location)).expect("written");
            let key = location.key.metadata().expect("it is there");
            assert_eq!((key.uid(), key.gid(), key.mode() & 0o777), expected, "{owner:?} {mode:o}");
            read_private(&location.key).expect("a node accepts it");
        }
    }
}
