//! A bucket of a real program that speaks S3, [moto](https://pypi.org/project/moto/). It keeps everything in memory and
//! accepts any key.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use anyhow::{Result, ensure};
use tempfile::TempDir;

use crate::cluster::{Options, Ports};
use crate::edge::Daemon;
use crate::external::tools;

const NAME: &str = "shop";

/// A bucket for one run, which ends with it.
pub struct Bucket {
    client: reqwest::Client,
    url: String,
    folder: TempDir,
    _daemon: Daemon,
    _ports: Ports,
}

/// What is missing here to start one.
pub fn missing_requirement() -> Option<String> {
    let is_there = tools("bucket").join("bin/moto_server").is_file();
    (!is_there).then(|| "moto is not installed; `scripts/set-up bucket` does it".to_owned())
}

impl Bucket {
    /// Starts the program on a free port of the loopback, and creates the bucket.
    pub async fn start() -> Result<Self> {
        let (ports, folder) = (Ports::reserve(1)?, tempfile::Builder::new().prefix("livedrop-bucket-").tempdir()?);
        let port = ports.port(0).to_string();
        let mut command = Command::new(tools("bucket").join("bin/moto_server"));
        let mut daemon = Daemon::start("moto", command.args(["--host", "127.0.0.1", "--port", &port]), folder.path())?;
        let url = format!("http://127.0.0.1:{port}");
        daemon.wait_serving(&url).await?;
        let client = reqwest::Client::builder().no_proxy().build()?;
        client.put(format!("{url}/{NAME}")).send().await?.error_for_status()?;
        Ok(Bucket { client, url, folder, _daemon: daemon, _ports: ports })
    }

    /// The address of the service.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Has the nodes put new pictures here.
    pub fn settings(&self, options: Options) -> Result<Options> {
        let keys = self.folder.path().join("keys");
        std::fs::write(&keys, "an-id\na-secret\n")?;
        std::fs::set_permissions(&keys, Permissions::from_mode(0o600))?;
        Ok(options
            .set_text("pictures", "store", "s3")
            .set_text("pictures", "s3_url", &self.url)
            .set_text("pictures", "s3_bucket", NAME)
            .set_text("pictures", "s3_keys_file", keys.display()))
    }

    /// The keys of all objects.
    pub async fn keys(&self) -> Result<Vec<String>> {
        let answer = self.client.get(format!("{}/{NAME}?list-type=2", self.url)).send().await?.error_for_status()?;
        let list = answer.text().await?;
        ensure!(!list.contains("<IsTruncated>true"), "there are too many objects for one list");
        let keys = list.split("<Key>").skip(1).filter_map(|rest| rest.split_once("</Key>"));
        Ok(keys.map(|(key, _)| key.to_owned()).collect())
    }
}
