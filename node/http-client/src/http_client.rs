//! Clients for other services.

use std::sync::LazyLock;

use hyper_rustls::ConfigBuilderExt;
use reqwest::redirect::Policy;
use reqwest::{Certificate, Client, ClientBuilder};
use rustls::ClientConfig;
use rustls::crypto::aws_lc_rs::default_provider;

/// TLS that trusts the system's certificate authorities. These are read once for all clients, because it takes several
/// milliseconds.
pub fn tls() -> Result<ClientConfig, rustls::Error> {
    static CONFIG: LazyLock<Result<ClientConfig, rustls::Error>> = LazyLock::new(|| {
        let mut config = ClientConfig::builder_with_provider(default_provider().into())
            .with_safe_default_protocol_versions()?
            .try_with_platform_verifier()?
            .with_no_client_auth();
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(config)
    });
    CONFIG.clone()
}

/// A client that follows no redirects, because requests carry secrets, and uses no proxy.
pub fn builder() -> ClientBuilder {
    let client = direct();
    match tls() {
        Ok(config) => client.tls_backend_preconfigured(config),
        // `build` reads the certificates itself, and returns the error.
        Err(_) => client,
    }
}

/// As [`builder`], but if there are `roots`, it trusts these in place of the system's.
pub fn builder_trusting(roots: Vec<Certificate>) -> ClientBuilder {
    if roots.is_empty() { builder() } else { direct().tls_certs_only(roots) }
}

/// As [`builder`], and it also trusts `roots`.
pub fn builder_also_trusting(roots: Vec<Certificate>) -> ClientBuilder {
    if roots.is_empty() { builder() } else { direct().tls_certs_merge(roots) }
}

fn direct() -> ClientBuilder {
    Client::builder().redirect(Policy::none()).no_proxy()
}

#[cfg(test)]
mod tests {
    use std::path::Path;
    use std::process::Command;

    use livedrop_certificates::{CertificateAuthority, CertificateFiles, Validity, write_pair};
    use livedrop_consensus::clock;
    use livedrop_consensus::tls::{Files, HttpTls};
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    /// Serves HTTPS with a certificate of a new authority, and returns the address and the authority's certificate.
    async fn serve(folder: &Path) -> (String, String) {
        let today = Validity::from_days(clock::now().0 / 1_000, 1);
        let (authority, pair) = CertificateAuthority::create("shop", today).unwrap();
        let CertificateFiles { certificate, key } = CertificateFiles::in_directory(folder, "http");
        let location = CertificateFiles { certificate: certificate.clone(), key: key.clone() };
        write_pair(&location, &authority.issue_node(None, 1, &["127.0.0.1".to_owned()], today).unwrap()).unwrap();
        let tls = HttpTls::open(Files { section: "http.tls", authority: None, certificate, key }).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}/", listener.local_addr().unwrap());
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                // A client that does not trust the certificate closes the connection.
                let Ok(mut stream) = tls.acceptor().accept(stream).await else { continue };
                let _request = stream.read(&mut [0; 1_024]).await;
                let _ = stream.write_all(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n").await;
            }
        });
        (url, pair.certificate)
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn the_systems_authorities_are_trusted_and_no_others() {
        let [trusted, other] = [(); 2].map(|()| tempfile::tempdir().unwrap());
        let ((url, authority), (other_url, _)) = (serve(trusted.path()).await, serve(other.path()).await);
        let system = trusted.path().join("system.pem");
        std::fs::write(&system, authority).unwrap();
        for (url, expected) in [(url, true), (other_url, false)] {
            // A process reads the certificates once.
            let mut process = Command::new(std::env::current_exe().unwrap());
            process.args(["http_client::tests::in_a_new_process", "--exact", "--ignored"]);
            let output = process.env("SSL_CERT_FILE", &system).env("TEST_URL", &url).output().unwrap();
            let text = String::from_utf8_lossy(&output.stdout);
            assert_eq!(output.status.success(), expected, "{url}: {text}");
            assert_eq!(text.contains("InvalidCertificate"), !expected, "{text}");
        }
    }

    #[tokio::test]
    #[ignore = "the test above runs it"]
    async fn in_a_new_process() {
        let client = super::builder().build().unwrap();
        assert_eq!(client.get(std::env::var("TEST_URL").unwrap()).send().await.unwrap().status(), 204);
    }
}
