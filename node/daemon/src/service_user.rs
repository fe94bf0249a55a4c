//! The user of the package's service. `check` becomes that user, because root can read files that the node cannot.

use std::os::unix::fs::{MetadataExt, chown};
use std::path::Path;
use std::{fs, io};

use rustix::process::{Gid, Uid, geteuid};
use rustix::thread::{set_thread_gid, set_thread_groups, set_thread_uid};

pub(crate) const NAME: &str = "livedrop";

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ServiceUser {
    pub user: u32,
    pub group: u32,
    /// Such as `ssl-cert`.
    other_groups: Vec<u32>,
}

impl ServiceUser {
    /// The user who runs the node of a configuration file, if this process is root and the directory of the file has
    /// that user's group, as `/etc/livedrop` has.
    pub fn of(config: &Path) -> Option<Self> {
        let group = config.canonicalize().ok()?.parent()?.metadata().ok()?.gid();
        let service = Self::find(&fs::read_to_string("/etc/passwd").ok()?, &fs::read_to_string("/etc/group").ok()?)?;
        (geteuid().is_root() && service.group == group).then_some(service)
    }

    /// A user without other groups.
    pub fn with_ids(user: u32, group: u32) -> Self {
        ServiceUser { user, group, other_groups: Vec::new() }
    }

    fn find(passwd: &str, groups: &str) -> Option<Self> {
        let mut ids = passwd.lines().find(|line| line.split(':').next() == Some(NAME))?.split(':').skip(2);
        let with_membership = |line: &str| {
            let mut fields = line.split(':').skip(2);
            let (id, members) = (fields.next()?, fields.next()?);
            id.parse().ok().filter(|_| members.split(',').any(|member| member == NAME))
        };
        let other_groups = groups.lines().filter_map(with_membership).collect();
        Some(ServiceUser { user: ids.next()?.parse().ok()?, group: ids.next()?.parse().ok()?, other_groups })
    }

    /// Makes this user the owner of a file or directory.
    pub fn take(&self, path: &Path) -> io::Result<()> {
        chown(path, Some(self.user), Some(self.group))
    }

    /// Makes the calling thread this user, permanently.
    pub fn assume(&self) -> io::Result<()> {
        let groups: Vec<Gid> = self.other_groups.iter().copied().map(Gid::from_raw).collect();
        set_thread_groups(&groups)?;
        set_thread_gid(Gid::from_raw(self.group))?;
        Ok(set_thread_uid(Uid::from_raw(self.user))?)
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn the_service_reads_only_what_its_groups_may() {
        let passwd = "root:x:0:0::/root:/bin/sh\nlivedrop:x:4321:4322::/var/lib/livedrop:/usr/sbin/nologin\n";
        let service = ServiceUser::find(passwd, "adm:x:4:ada\nssl-cert:x:4323:caddy,livedrop\n").unwrap();
        assert_eq!(service, ServiceUser { user: 4_321, group: 4_322, other_groups: vec![4_323] });
        if !geteuid().is_root() {
            return println!("SKIPPED: only root can become another user");
        }
        let keys = [0, 4_322, 4_323].map(|group| {
            let key = tempfile::NamedTempFile::new_in("/tmp").unwrap();
            chown(key.path(), None, Some(group)).unwrap();
            fs::set_permissions(key.path(), fs::Permissions::from_mode(0o640)).unwrap();
            key
        });
        let read = || {
            service.assume().unwrap();
            keys.each_ref().map(|key| fs::read(key.path()).is_ok())
        };
        assert_eq!(std::thread::scope(|scope| scope.spawn(read).join().unwrap()), [false, true, true]);
    }
}
