//! What stands in for a cache in a demo, which has none: a file with a line for each request that a cache would get.

use std::fs::OpenOptions;
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

use livedrop_store::run_blocking;

use super::{PurgeError, PurgeRequest};

pub(super) async fn append(file: &Path, call: &PurgeRequest) -> Result<(), PurgeError> {
    let line = match call {
        PurgeRequest::PurgeEverything => format!("{}\n", call.name()),
        PurgeRequest::Purge(tags) | PurgeRequest::Invalidate(tags) => format!("{} {}\n", call.name(), tags.join(" ")),
    };

    let file = file.to_owned();
    let write = move || -> io::Result<()> {
        let mut log = OpenOptions::new().create(true).append(true).open(file)?;
        log.write_all(line.as_bytes())
    };
    let written = run_blocking(write).await.unwrap_or_else(|error| Err(io::Error::other(error)));
    written.map_err(|error| PurgeError { reason: error.to_string(), retry_after: Duration::ZERO })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn each_request_adds_a_line() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("purges.log");
        let tags = vec!["drop-drp_1".to_owned(), "drops".to_owned()];

        append(&file, &PurgeRequest::PurgeEverything).await.unwrap();
        append(&file, &PurgeRequest::Purge(tags)).await.unwrap();
        assert_eq!(std::fs::read_to_string(&file).unwrap(), "purge_everything\npurge drop-drp_1 drops\n");
    }
}
