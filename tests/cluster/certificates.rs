//! What `livedropctl` says when TLS fails at the peer port of a real node.

use livedrop_certificates::{CertificateAuthority, CertificateFiles, Role, Validity, write_pair};
use livedrop_harness::cluster::{Cluster, Options};
use livedrop_harness::gateway::now_s;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refused_certificate_is_explained() {
    let run = async |cluster: &mut Cluster| {
        let (folder, period) = (cluster.folder().join("certificates"), Validity::from_days(now_s(), 1));
        let files = |name: &str| CertificateFiles::in_directory(&folder, name);
        let read = |name: &str| std::fs::read_to_string(folder.join(name));
        let current = CertificateAuthority::from_pem(&read("authority.pem")?, &read("authority.key")?)?;
        let (former, pair) = CertificateAuthority::create("test", period)?;
        write_pair(&files("former-authority"), &pair)?;
        write_pair(&files("former"), &former.issue_client(None, Role::Operator, "olga", period)?)?;
        let past = Validity { not_after: now_s() - 60, ..period };
        write_pair(&files("expired"), &current.issue_client(None, Role::Operator, "olga", past)?)?;
        for (authority, certificate, cause, advice) in [
            ("authority", "former", " CA ", "current CA (`livedropctl cert client`)"),
            ("authority", "expired", "expired", "`livedropctl cert client`"),
            ("former-authority", "operator", "the node's certificate is not signed", "--authority"),
        ] {
            let mut command = cluster.livedropctl()?;
            command.arg("--authority").arg(files(authority).certificate);
            command.arg("--certificate").arg(files(certificate).certificate);
            let output = command.args(["member", "list"]).output()?;
            let error = String::from_utf8_lossy(&output.stderr);
            let (why, next_step) = error.split_once("  do: ").unwrap_or_default();
            assert!(why.contains(cause) && next_step.contains(advice), "{certificate}: {error}");
            assert_eq!(output.status.code(), Some(3), "{error}");
        }
        anyhow::Ok(())
    };
    Cluster::with(Options::of(1), run).await.unwrap();
}
