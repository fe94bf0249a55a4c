//! The contents of the files that `init` writes.

use std::net::{IpAddr, SocketAddr};
use std::path::Path;

use anyhow::Context;
use livedrop_api::OPERATOR_TOKEN_FILE;
use livedrop_certificates::{CertificateAuthority, CertificateFiles, Role, Validity};
use livedrop_config::LETS_ENCRYPT;
use livedrop_consensus::clock;

use super::answers::Answers;
use super::https::Https;
use super::layout::Layout;
use super::new_files::{NewFiles, Readers};
use crate::app::settings;

const CADDYFILE: &str = include_str!("../../../../cluster-config/edge/Caddyfile");
/// Nothing renews these certificates automatically, and a shop must not stop because one was forgotten.
pub(crate) const CERTIFICATE_DAYS: u32 = 3650;
/// The name in the certificate with which `livedropctl` operates the cluster from this machine.
pub(crate) const OPERATOR: &str = "local";

pub(super) fn write_all(files: &mut NewFiles, layout: &Layout, answers: &Answers) -> anyhow::Result<()> {
    write_certificates(files, layout, &answers.cluster_id, answers.peer.ip())?;
    write_secrets(files, layout, answers)?;
    if let Some(source) = &answers.pages {
        copy_pages(files, source, &layout.pages())?;
    }
    files.create(&layout.client_settings(), &client_settings(layout, &answers.node_url()), Readers::Service)?;
    if let Some(https) = &answers.https {
        if let Some(roots) = &https.authority {
            files.create(&layout.acme_authority(), roots, Readers::Service)?;
        }
    } else {
        write_caddyfile(files, layout, &answers.domain, answers.http)?;
    }
    // Last, so that no node starts with a part of the files after a power failure.
    files.create(&layout.config(), &config(layout, answers), Readers::Service)
}

/// Peer TLS is on from the start, since all nodes of a cluster must switch to it at once.
pub(crate) fn write_certificates(
    files: &mut NewFiles,
    layout: &Layout,
    cluster_id: &str,
    address: IpAddr,
) -> anyhow::Result<()> {
    let validity = Validity::from_days(clock::now().0 / 1_000, CERTIFICATE_DAYS);
    let (authority, own) = CertificateAuthority::create(cluster_id, validity)?;
    let node = authority.issue_node(None, 1, &[address.to_string()], validity)?;
    let operator = authority.issue_client(None, Role::Operator, OPERATOR, validity)?;
    for (name, pair, key_readers) in [
        ("authority", own, Readers::Owner),
        ("node-1", node, Readers::Service),
        // Scheduled backups run as the service's user.
        (&format!("operator-{OPERATOR}"), operator, Readers::Service),
    ] {
        let paths = CertificateFiles::in_directory(&layout.certificates(), name);
        files.create(&paths.certificate, &pair.certificate, Readers::Service)?;
        files.create(&paths.key, &pair.key, key_readers)?;
    }
    Ok(())
}

fn write_secrets(files: &mut NewFiles, layout: &Layout, answers: &Answers) -> anyhow::Result<()> {
    let stripe = answers.stripe.as_ref();
    let login = answers.mail.as_ref().and_then(|mail| mail.login.as_ref());
    for (path, secret) in [
        (layout.stripe_key(), stripe.map(|stripe| &stripe.secret_key)),
        (layout.webhook_secrets(), stripe.and_then(|stripe| stripe.webhook_secret.as_ref())),
        (layout.mail_password(), login.map(|(_, password)| password)),
    ] {
        if let Some(secret) = secret {
            files.create(&path, &format!("{secret}\n"), Readers::Service)?;
        }
    }
    Ok(())
}

/// The service cannot read home directories, so it gets copies.
fn copy_pages(files: &mut NewFiles, source: &Path, target: &Path) -> anyhow::Result<()> {
    let reading = || format!("reading {}", source.display());
    let source_path = source.canonicalize().with_context(reading)?;
    if target.canonicalize().is_ok_and(|target| target == source_path) {
        return Ok(());
    }
    for (name, text) in settings::read_pages(source).with_context(reading)? {
        files.create(&target.join(name), &text, Readers::Service)?;
    }
    Ok(())
}

/// A TOML string. JSON has the same escapes.
fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

fn quoted_path(path: &Path) -> String {
    quoted(&path.to_string_lossy())
}

/// Has only what describes this installation. Any other choice is a built-in default, so that it holds for every shop.
fn config(layout: &Layout, answers: &Answers) -> String {
    let Answers { domain, peer, .. } = answers;
    let certificate = |name: &str| quoted_path(&layout.certificates().join(name));
    let node_pair = format!("certificate = {}\nkey = {}\n", certificate("node-{id}.pem"), certificate("node-{id}.key"));
    let front = match &answers.https {
        Some(https) if answers.has_private_tls() => {
            format!("\n[http.tls]\n{node_pair}{}", https_section(layout, https))
        }
        Some(https) => https_section(layout, https),
        None => proxy_options(answers),
    };
    let pages = match answers.pages {
        Some(_) => format!("pages = {}", quoted_path(&layout.pages())),
        None => format!("#pages = {}", quoted_path(&layout.pages())),
    };
    format!(
        r#"# Written by `livedropd init`. config.defaults.toml lists every option.
# After a change, run `livedropd check` (outside /etc/livedrop with --config) and restart the node.

[cluster]
# The id is recorded in the data directory at the first start and cannot change afterwards.
id = "{cluster}"
# Add further nodes with `livedropctl member invite`, not here.
members = [{{ id = 1, peer = "{peer}", http = "{node_url}" }}]

[node]
data_dir = {data}

[http]
public_url = "https://{domain}"
{front}
[peer.tls]
authority = {authority}
{node_pair}
[shop]
name = {name}
contact = {contact}
# Terms, privacy policy and legal notice, as Markdown files.
{pages}

[payments]
{payments}
[mail]
{mail}"#,
        cluster = answers.cluster_id,
        data = quoted_path(&layout.data()),
        node_url = answers.node_url(),
        authority = certificate("authority.pem"),
        name = quoted(&answers.name),
        contact = quoted(&answers.contact),
        payments = payments_section(layout, answers),
        mail = mail_section(layout, answers),
    )
}

fn proxy_options(answers: &Answers) -> String {
    let address = answers.http.ip();
    // The proxy connects from the address that it connects to, or from 127.0.0.1.
    let mut proxies = vec![quoted("127.0.0.1"), quoted(&address.to_string())];
    proxies.dedup();
    format!(
        "# Only these proxies may report a client's IP address.\ntrusted_proxies = [{}]\n\
         # Allows plain HTTP between the proxy and the nodes in a private network.\ninsecure_beyond_loopback = {}\n",
        proxies.join(", "),
        !address.is_loopback(),
    )
}

fn https_section(layout: &Layout, https: &Https) -> String {
    let mut section = format!(
        "\n[https]\n# The public ports. The cluster orders and renews their certificate, under the terms of the CA.\n\
         listen = \"{}\"\nredirect_listen = \"{}\"\n",
        https.listen, https.redirect_listen
    );
    if https.directory != LETS_ENCRYPT {
        section += &format!("acme_directory = {}\n", quoted(&https.directory));
    }
    if https.authority.is_some() {
        section += &format!("acme_authority = {}\n", quoted_path(&layout.acme_authority()));
    }
    section
}

fn payments_section(layout: &Layout, answers: &Answers) -> String {
    let Some(stripe) = &answers.stripe else {
        return "# Payments are simulated: anybody can order without paying.\ngateway = \"sandbox\"\n".to_owned();
    };
    format!(
        "gateway = \"stripe\"\nstripe_key_file = {}\nstripe_publishable_key = {}\n\
         {}stripe_webhook_secrets_file = {}\n",
        quoted_path(&layout.stripe_key()),
        quoted(&stripe.publishable_key),
        if stripe.webhook_secret.is_some() { "" } else { "#" },
        quoted_path(&layout.webhook_secrets()),
    )
}

fn mail_section(layout: &Layout, answers: &Answers) -> String {
    let Some(mail) = &answers.mail else {
        return format!(
            "# Without a relay the shop sends no email.\n#server = \"smtps://smtp.example\"\n#from = \"orders@{}\"\n",
            answers.domain
        );
    };
    let mut section = format!("server = {}\nfrom = {}\n", quoted(&mail.server), quoted(&mail.from));
    if let Some((user, _)) = &mail.login {
        section += &format!("user = {}\npassword_file = {}\n", quoted(user), quoted_path(&layout.mail_password()));
    }
    section
}

/// Shells, systemd and `livedropctl` all read this format.
pub(crate) fn client_settings(layout: &Layout, url: &str) -> String {
    format!(
        "# How livedropctl reaches this machine's node as an operator.\nLIVEDROPCTL_ENDPOINTS='{url}'\n\
         LIVEDROPCTL_AUTHORITY='{}'\nLIVEDROPCTL_CERTIFICATE='{}'\nLIVEDROPCTL_TOKEN_FILE='{}'\n",
        layout.certificates().join("authority.pem").display(),
        layout.certificates().join(format!("operator-{OPERATOR}.pem")).display(),
        layout.data().join(OPERATOR_TOKEN_FILE).display(),
    )
}

pub(crate) fn write_caddyfile(
    files: &mut NewFiles,
    layout: &Layout,
    domain: &str,
    node: SocketAddr,
) -> anyhow::Result<()> {
    let mut text = CADDYFILE.replace("shop.example", domain).replace("127.0.0.1:8080", &node.to_string());
    if layout.is_package() {
        text = format!("# Global options and other sites stay in this file.\nimport /etc/caddy/Caddyfile\n\n{text}");
    }
    files.create(&layout.caddyfile(), &text, Readers::Everybody)?;
    layout.caddy_drop_in().map_or(Ok(()), |path| files.create(&path, &caddy_drop_in(layout), Readers::Everybody))
}

pub(crate) fn caddy_drop_in(layout: &Layout) -> String {
    let config = format!("--config {} --adapter caddyfile", layout.caddyfile().display());
    format!(
        "# Written by `livedropd init`: Caddy loads the shop's site, which imports /etc/caddy/Caddyfile.\n[Service]\n\
         ExecStart=\nExecStart=/usr/bin/caddy run {config}\n\
         ExecReload=\nExecReload=/usr/bin/caddy reload {config} --force\n"
    )
}
