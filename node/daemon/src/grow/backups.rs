//! Lets every machine take backups, so that they go on when one is lost.

use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::service::systemctl;
use super::text_file;
use crate::init::layout::Layout;
use crate::init::new_files::{NewFiles, Readers};

pub(super) const TIMER_DROP_IN: &str = "/etc/systemd/system/livedrop-backup.timer.d/livedrop.conf";
const GUIDE: &str = "/usr/share/doc/livedrop/operators/backups.md";

/// The inviting machine's backup job.
#[derive(Serialize, Deserialize)]
pub(super) struct Backups {
    /// The content of `backup.env`.
    settings: Option<String>,
    is_scheduled: bool,
}

pub(super) fn settings_path(layout: &Layout) -> PathBuf {
    layout.config().with_file_name("backup.env")
}

impl Backups {
    pub async fn read(layout: &Layout) -> anyhow::Result<Self> {
        let is_scheduled = layout.is_package() && systemctl("is-enabled --quiet livedrop-backup.timer").await.is_ok();
        Ok(Backups { settings: text_file::read_if_exists(&settings_path(layout))?, is_scheduled })
    }

    pub fn write(&self, layout: &Layout, files: &mut NewFiles) -> anyhow::Result<()> {
        let path = settings_path(layout);
        match &self.settings {
            Some(settings) if !path.exists() => files.create(&path, settings, Readers::Owner),
            _ => Ok(()),
        }
    }

    /// Schedules the job on this machine if it can run here. Returns what to tell the operator.
    pub async fn schedule(&self, layout: &Layout, node: u64) -> String {
        let not_here =
            |why: &str| format!("This machine takes no backups, so they stop if the others are lost: {why}.");
        if !layout.is_package() {
            return not_here("run `livedrop-backup run` from a scheduler, at other times than on the other machines");
        }
        if let Err(error) = write_timer(node).await {
            return not_here(&format!("{error:#}"));
        }
        if let Some(why) = self.obstacle(Path::new("/usr/bin/restic").exists()) {
            return not_here(&why);
        }
        match systemctl("enable --now livedrop-backup.timer").await {
            Ok(()) => "This machine takes backups too. Try it with `systemctl start livedrop-backup`.".to_owned(),
            Err(error) => not_here(&format!("{error:#}")),
        }
    }

    fn obstacle(&self, has_restic: bool) -> Option<String> {
        let Some(settings) = self.settings.as_deref().filter(|_| self.is_scheduled) else {
            return Some(format!("the inviting machine has none scheduled. See {GUIDE}"));
        };
        let is_local = |(name, value): &(String, String)| {
            let may_be_path =
                ["_REPOSITORY", "_FILE", "_CREDENTIALS", "_CERTIFICATE"].iter().any(|end| name.ends_with(end));
            may_be_path && (value.starts_with('/') || value.starts_with("local:"))
        };
        if let Some((name, _)) = text_file::variables(settings).find(is_local) {
            return Some(format!("{name} in backup.env is a path on the inviting machine. See {GUIDE}"));
        }
        (!has_restic).then(|| "run `apt install restic` and `systemctl enable --now livedrop-backup.timer`".to_owned())
    }
}

async fn write_timer(node: u64) -> anyhow::Result<()> {
    let path = Path::new(TIMER_DROP_IN);
    let text = format!(
        "# Written by `livedropd join`: the machines take turns, since a run locks the repository.\n[Timer]\n\
         OnCalendar=\nOnCalendar={}\n",
        calendar(node)
    );
    if path.exists() {
        text_file::replace(path, &text)?;
    } else {
        let mut files = NewFiles::new(None);
        files.create(path, &text, Readers::Everybody)?;
        files.keep();
    }
    systemctl("daemon-reload").await
}

/// Every six hours. Node 1 has the times of the packaged timer, and the first twelve nodes are 30 minutes or more apart.
fn calendar(node: u64) -> String {
    let minutes = (217 + node.saturating_sub(1) % 12 * 150) % 360;
    format!("*-*-* {:02}/6:{:02}:00", minutes / 60, minutes % 60)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn machines_take_turns() {
        let timer = include_str!("../../../../cluster-config/systemd/livedrop-backup.timer");
        assert!(timer.contains(&format!("OnCalendar={}\n", calendar(1))));
        assert_eq!([2, 3].map(calendar), ["*-*-* 00/6:07:00", "*-*-* 02/6:37:00"]);
        assert_eq!((1..=12).map(calendar).collect::<BTreeSet<_>>().len(), 12);
    }

    #[test]
    fn only_a_job_that_can_work_is_scheduled() {
        let obstacle = |settings: &str, is_scheduled, has_restic| {
            Backups { settings: Some(settings.to_owned()), is_scheduled }.obstacle(has_restic).unwrap_or_default()
        };
        let bucket = "BACKUP_REPOSITORY=s3:https://s3.example/shop\nAWS_SECRET_ACCESS_KEY=/hidden\nBACKUP_DIR=/work\n";
        assert_eq!(obstacle(bucket, true, true), "");
        assert!(obstacle(bucket, true, false).contains("apt install restic"));
        assert!(obstacle(bucket, false, true).contains("none scheduled"));
        assert!(obstacle("BACKUP_REPOSITORY='/mnt/shop'\n", true, true).starts_with("BACKUP_REPOSITORY in"));
        assert!(obstacle("RESTIC_PASSWORD_FILE=/etc/secret\n", true, true).starts_with("RESTIC_PASSWORD_FILE in"));
    }
}
