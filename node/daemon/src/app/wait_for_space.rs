//! Startup with a full disk: the node waits for free space instead of failing repeatedly.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use std::time::Duration;

use livedrop_config::{ConfigErrors, NodeConfig};
use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::{Instant, timeout};
use tokio_util::sync::CancellationToken;

use crate::offline;
use livedrop_consensus::disk::space;
use livedrop_consensus::listen::listen;
use livedrop_consensus::tls::{HANDSHAKE_TIMEOUT, HttpTls};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
const LOG_INTERVAL: Duration = Duration::from_secs(30);
/// Startup hardly needs more: the newest part of the log is written to a file, as large as its write buffer.
const NEEDED_MAX: u64 = 64 << 20;

/// Returns when there is enough free space to start; deletes the ballast file if there is too little. Meanwhile `/livez`
/// responds as usual, and `/readyz` and all other paths respond with 503. The reason is logged.
pub async fn wait_for_space(config: &NodeConfig) {
    let directory = &config.node.data_dir;
    // A missing directory is created later in the startup.
    let needed = (config.storage.reserve_bytes as u64 / 2).min(NEEDED_MAX);
    if has_space(directory, needed) {
        return;
    }
    let why =
        format!("fewer than {needed} bytes are free on the data disk; the node starts once there is enough space");
    let waiting = listen(config.http.listen).and_then(|listener| serve(config, listener, why));
    if let Err(error) = &waiting {
        tracing::error!("clients get no response while this node waits for space: {error:#}");
    }
    let mut last_logged: Option<Instant> = None;
    while !has_space(directory, needed) {
        if last_logged.is_none_or(|logged_at| logged_at.elapsed() >= LOG_INTERVAL) {
            let free = space::free_bytes(directory).unwrap_or(0);
            tracing::error!(
                directory = %directory.display(), free, needed,
                "disk_full: waiting for free space on the data disk; the node then starts automatically"
            );
            last_logged = Some(Instant::now());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    tracing::info!("there is enough free space again");
    if let Ok(mut waiting) = waiting {
        // The port must be free again before the node listens there.
        waiting.shutdown().await;
    }
}

/// Responds to all clients that the node cannot start yet, over TLS where it is configured.
fn serve(config: &NodeConfig, listener: TcpListener, why: String) -> anyhow::Result<JoinSet<()>> {
    let tls = HttpTls::from_config(&offline::of_existing_node(config)?);
    let mut serving = JoinSet::new();
    match tls.map_err(|mistake| ConfigErrors(vec![mistake]))? {
        None => drop(serving.spawn(livedrop_api::starting::serve(listener, why))),
        Some(tls) => {
            // It may wait until the certificate has been renewed.
            serving.spawn(tls.clone().run(CancellationToken::new()));
            let plain = listen((Ipv4Addr::LOCALHOST, 0).into())?;
            serving.spawn(terminate_tls(listener, tls, plain.local_addr()?));
            serving.spawn(livedrop_api::starting::serve(plain, why));
        }
    }
    Ok(serving)
}

/// Passes what arrives over TLS on to a listener on this machine that speaks plain HTTP.
async fn terminate_tls(listener: TcpListener, tls: HttpTls, to: SocketAddr) {
    let mut connections = JoinSet::new();
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            tokio::time::sleep(POLL_INTERVAL).await;
            continue;
        };
        let handshake = timeout(HANDSHAKE_TIMEOUT, tls.acceptor().accept(stream));
        connections.spawn(async move {
            if let Ok(Ok(mut near)) = handshake.await
                && let Ok(mut far) = TcpStream::connect(to).await
            {
                let _closed = copy_bidirectional(&mut near, &mut far).await;
            }
        });
        while connections.try_join_next().is_some() {}
    }
}

fn has_space(directory: &Path, needed: u64) -> bool {
    let enough = || space::free_bytes(directory).map_or(true, |free| free >= needed);
    enough() || space::release_ballast(directory) && enough()
}

#[cfg(test)]
mod tests {
    use livedrop_certificates::{CertificateAuthority, CertificateFiles, Validity, write_pair};
    use livedrop_config::Flags;
    use livedrop_consensus::clock;

    use super::*;

    #[tokio::test]
    async fn a_node_with_tls_answers_health_checks_while_it_waits() {
        let folder = tempfile::tempdir().unwrap();
        let today = Validity::from_days(clock::now().0 / 1_000, 1);
        let (authority, own) = CertificateAuthority::create("shop", today).unwrap();
        let pair = authority.issue_node(None, 1, &["127.0.0.1".to_owned()], today).unwrap();
        write_pair(&CertificateFiles::in_directory(folder.path(), "http"), &pair).unwrap();
        let text = format!(
            "[cluster]\nid = \"shop\"\n\
             members = [{{ id = 1, peer = \"127.0.0.1:9090\", http = \"https://127.0.0.1:8080\" }}]\n\
             [http.tls]\ncertificate = \"{0}/http.pem\"\nkey = \"{0}/http.key\"\n",
            folder.path().display()
        );
        let config = NodeConfig::parse(Some(("shop.toml", &text)), std::iter::empty(), Flags::default()).unwrap();
        let listener = listen((Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        let address = listener.local_addr().unwrap();
        let _serving = serve(&config, listener, "the disk is full".to_owned()).unwrap();

        let trusted = reqwest::Certificate::from_pem(own.certificate.as_bytes()).unwrap();
        let client = reqwest::Client::builder().tls_certs_only([trusted]).no_proxy().build().unwrap();
        let get = async |path: &str| client.get(format!("https://{address}{path}")).send().await.unwrap();
        assert_eq!(get("/livez").await.status(), 200);
        assert!(get("/readyz").await.text().await.unwrap().contains("the disk is full"));
    }
}
