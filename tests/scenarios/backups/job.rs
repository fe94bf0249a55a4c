//! The backup job of the package, with real restic and a bucket.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Output, Stdio};

use anyhow::{Context, Result, bail, ensure};
use livedrop_harness::bucket::Bucket;
use livedrop_harness::cluster::{Cluster, binary};
use tempfile::TempDir;
use tokio::process::Command;

/// A machine that runs the job. It knows nothing but its settings file.
pub struct Job {
    folder: TempDir,
}

pub fn in_checkout(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

impl Job {
    pub fn new(bucket: &Bucket) -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("livedrop-backup-").tempdir()?;
        let settings = format!(
            "BACKUP_REPOSITORY=s3:{}/shop/backups\nRESTIC_PASSWORD='a $ecret; of the test'\n\
             AWS_ACCESS_KEY_ID=an-id\nAWS_SECRET_ACCESS_KEY=a-secret\nAWS_DEFAULT_REGION=us-east-1\n",
            bucket.url()
        );
        fs::write(folder.path().join("backup.env"), settings)?;
        Ok(Job { folder })
    }

    /// With a repository on its own disk.
    pub fn local() -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("livedrop-backup-").tempdir()?;
        let settings = format!("BACKUP_REPOSITORY={}/stored\nRESTIC_PASSWORD=secret\n", folder.path().display());
        fs::write(folder.path().join("backup.env"), settings)?;
        Ok(Job { folder })
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// A shell command without access to any cluster.
    pub fn shell(&self, line: &str) -> Result<Command> {
        let binaries = binary::find("livedropd")?.parent().context("it is in a directory")?.to_owned();
        let inherited = std::env::var_os("PATH").unwrap_or_default();
        let path =
            [binaries, in_checkout("cluster-config/backup")].into_iter().chain(std::env::split_paths(&inherited));
        let mut command = Command::new("bash");
        command.args(["-c", line]).current_dir(self.folder()).stdin(Stdio::null()).kill_on_drop(true).env_clear();
        command.env("PATH", std::env::join_paths(path)?).env("BACKUP_CONFIG", self.folder().join("backup.env"));
        command.env("BACKUP_DIR", self.folder().join("work")).env("BACKUP_MIN_FREE_MIB", "1");
        Ok(command)
    }

    /// A shell command with an operator's certificate and no token, as in Kubernetes.
    pub fn with_certificate(&self, cluster: &Cluster, line: &str) -> Result<Command> {
        let mut command = self.shell(line)?;
        command
            .env("LIVEDROPCTL_ENDPOINTS", cluster.urls().join(","))
            .env("LIVEDROPCTL_AUTHORITY", cluster.authority());
        command.env("LIVEDROPCTL_CERTIFICATE", cluster.folder().join("certificates/operator.pem"));
        Ok(command)
    }

    /// Returns the standard output of a command that must succeed.
    pub async fn output(&self, line: &str) -> Result<String> {
        let Output { status, stdout, stderr } = self.shell(line)?.output().await?;
        ensure!(status.success(), "{line}: {}", String::from_utf8_lossy(&stderr));
        Ok(String::from_utf8_lossy(&stdout).into_owned())
    }

    /// Runs a command that must succeed and leave no file.
    pub async fn succeeds(&self, cluster: &Cluster, line: &str) -> Result<()> {
        let Output { status, stderr, .. } = self.with_certificate(cluster, line)?.output().await?;
        ensure!(status.success(), "{line}: {}", String::from_utf8_lossy(&stderr));
        ensure!(!self.has_files()?, "{line} has left files");
        Ok(())
    }

    /// Runs a command that must fail with this message and leave no file.
    pub async fn fails(&self, cluster: &Cluster, line: &str, message: &str) -> Result<()> {
        let Output { status, stderr, .. } = self.with_certificate(cluster, line)?.output().await?;
        let stderr = String::from_utf8_lossy(&stderr);
        ensure!(status.code() == Some(1) && stderr.contains(message), "{line}: {status}, no {message:?} in {stderr}");
        ensure!(!self.has_files()?, "{line} has left files");
        Ok(())
    }

    /// Besides the pictures, which it keeps.
    pub fn has_files(&self) -> Result<bool> {
        Ok(fs::read_dir(self.folder().join("work"))?.flatten().any(|entry| entry.file_name() != "pictures"))
    }

    /// The ids of all snapshots, packs or locks of a repository.
    pub async fn list(&self, repository: &str, kind: &str) -> Result<Vec<String>> {
        let ids = self.output(&format!("livedrop-backup restic {repository} --no-lock --quiet list {kind}")).await?;
        Ok(ids.lines().map(str::to_owned).collect())
    }

    /// The id of a pack with the content of files. Unlike directories, restic reads these only when it is asked to.
    pub async fn pack_with_content(&self, repository: &str) -> Result<String> {
        for id in self.list(repository, "index").await? {
            let index = self.output(&format!("livedrop-backup restic {repository} --quiet cat index {id}")).await?;
            let index: serde_json::Value = serde_json::from_str(&index)?;
            let mut packs = index["packs"].as_array().into_iter().flatten();
            if let Some(id) = packs.find(|pack| pack["blobs"][0]["type"] == "data").and_then(|pack| pack["id"].as_str())
            {
                return Ok(id.to_owned());
            }
        }
        bail!("the repository {repository} has no content")
    }

    /// Everything that the repository of keys can decrypt, also what no snapshot uses.
    pub async fn stored_keys(&self) -> Result<String> {
        self.output("livedrop-backup restic keys rebuild-index").await?;
        let mut content = String::new();
        for id in self.list("keys", "blobs").await?.iter().filter_map(|line| line.strip_prefix("data ")) {
            content += &self.output(&format!("livedrop-backup restic keys cat blob {id}")).await?;
        }
        Ok(content)
    }
}
