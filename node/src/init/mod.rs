//! `livedropd init`: writes the configuration of a public shop with one node.

mod answers;
mod domain;
mod files;
mod layout;
mod new_files;
mod terminal;

use std::io::Write;
use std::net::IpAddr;
use std::path::PathBuf;

use anyhow::Context;
use livedrop_config::{ConfigErrors, Flags, NodeConfig};

use crate::app::{secrets, settings};
use answers::Answers;
use layout::Layout;
use new_files::NewFiles;
use terminal::Terminal;

/// On a terminal, `init` asks for the values that no flag gives.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// The shop's domain, such as shop.example
    #[arg(value_parser = domain::parse)]
    domain: String,
    /// The shop's name [default: the domain]
    #[arg(long)]
    name: Option<String>,
    /// The email address or https:// URL at which buyers reach you
    #[arg(long, value_name = "EMAIL")]
    contact: Option<String>,
    /// A directory with your terms, privacy policy and legal notice as Markdown files, which are copied
    #[arg(long, value_name = "DIR")]
    pages: Option<String>,
    /// A file with Stripe's secret key, which is copied
    #[arg(long, value_name = "FILE")]
    stripe_key_file: Option<PathBuf>,
    /// Stripe's publishable key
    #[arg(long, value_name = "KEY")]
    stripe_publishable_key: Option<String>,
    /// A file with the signing secret of your Stripe webhook endpoint, which is copied
    #[arg(long, value_name = "FILE")]
    stripe_webhook_secret_file: Option<PathBuf>,
    /// Simulate payments instead of using Stripe: anybody can order without paying
    #[arg(long, conflicts_with_all = ["stripe_key_file", "stripe_publishable_key", "stripe_webhook_secret_file"])]
    sandbox: bool,
    /// The SMTP relay: smtps://HOST, or smtp://HOST for STARTTLS; without it the shop sends no email
    #[arg(long, value_name = "URL")]
    mail_server: Option<String>,
    /// The sender of emails [default: the shop's name and orders@DOMAIN]
    #[arg(long, value_name = "EMAIL", requires = "mail_server")]
    mail_from: Option<String>,
    /// The user name for the relay
    #[arg(long, value_name = "NAME", requires = "mail_server")]
    mail_user: Option<String>,
    /// A file with the password for the relay, which is copied
    #[arg(long, value_name = "FILE", requires = "mail_user")]
    mail_password_file: Option<PathBuf>,
    /// The IP address to listen on. With an address in a private network, other nodes can join without a restart
    #[arg(long, value_name = "IP", default_value = "127.0.0.1", value_parser = parse_private_address)]
    address: IpAddr,
    /// The port for the proxy and livedropctl
    #[arg(long, value_name = "PORT", default_value_t = 8080, value_parser = clap::value_parser!(u16).range(1..))]
    http_port: u16,
    /// The port for other nodes
    #[arg(long, value_name = "PORT", default_value_t = 9090, value_parser = clap::value_parser!(u16).range(1..))]
    peer_port: u16,
    /// The directory for all files and the data [default: the paths of the Debian package if /etc/livedrop exists,
    /// otherwise ./DOMAIN]
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
    /// The cluster's id; restoring a backup needs a new one [default: the domain, with hyphens for dots]
    #[arg(long, value_name = "ID", value_parser = domain::parse_cluster_id)]
    cluster_id: Option<String>,
    /// Ask no questions, even on a terminal
    #[arg(long)]
    no_input: bool,
}

/// An error that the user corrects by running the command differently (exit code 2).
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct UsageError(String);

/// The proxy reaches the node without TLS, so the node must not listen on a public address.
fn parse_private_address(text: &str) -> Result<IpAddr, String> {
    let address: IpAddr = text.parse().map_err(|_| "this is not an IP address")?;
    let is_private = match address {
        // 100.64.0.0/10 is the shared address space, which overlay networks use.
        IpAddr::V4(address) => address.is_private() || matches!(address.octets(), [100, 64..=127, ..]),
        IpAddr::V6(address) => address.is_unique_local(),
    };
    if is_private || address.is_loopback() {
        Ok(address)
    } else {
        Err("use an address in a private network, such as 10.0.0.1: the proxy reaches the node without TLS".to_owned())
    }
}

/// Asks for what is missing, writes and checks the files, and prints the next steps. After an error no file is left.
pub fn run(options: &Options) -> anyhow::Result<()> {
    let (layout, answers, paths) = create(options).context("no files were created")?;
    let mut out = std::io::stdout();
    // The files are complete, so a closed pipe is no error.
    let _ = writeln!(out, "Created:");
    for path in paths {
        let _ = writeln!(out, "  {}", path.display());
    }
    let _ = write!(out, "\n{}", next_steps(&layout, &answers));
    Ok(())
}

fn create(options: &Options) -> anyhow::Result<(Layout, Answers, Vec<PathBuf>)> {
    if options.http_port == options.peer_port {
        return Err(UsageError("--http-port and --peer-port must differ".to_owned()).into());
    }
    let layout = Layout::choose(options.dir.as_deref(), &options.domain)?;
    layout.require_unused()?;
    let terminal = Terminal::open().filter(|_| !options.no_input);
    let answers = Answers::collect(options, terminal.as_ref())?;

    let mut created = NewFiles::new(layout.service_group);
    files::write_all(&mut created, &layout, &answers)?;
    check(&layout)?;
    Ok((layout, answers, created.keep()))
}

/// Loads the files as a starting node does.
fn check(layout: &Layout) -> Result<(), ConfigErrors> {
    let config = NodeConfig::load(Some(&layout.config()), std::iter::empty(), Flags::default())?;
    livedrop_consensus::tls::check(&config)?;
    secrets::check(&config)?;
    settings::branding(&config, &settings::public_url(&config))?;
    Ok(())
}

fn next_steps(layout: &Layout, answers: &Answers) -> String {
    let account = "livedropctl account create --role operator --email you@example.com";
    let steps = if layout.is_package() {
        let install = if layout::is_caddy_installed() { "" } else { "  sudo apt install caddy\n" };
        format!("{install}  sudo systemctl enable --now livedropd\n  sudo systemctl restart caddy\n  sudo {account}\n")
    } else {
        format!(
            "  livedropd --config '{}' &\n  caddy start --config '{}'\n  set -a; . '{}'; set +a\n  {account}\n",
            layout.config().display(),
            layout.caddyfile().display(),
            layout.client_settings().display(),
        )
    };
    let stripe = answers.stripe.as_ref();
    let notes = [
        (stripe.is_none(), "Payments are simulated: anybody can order without paying."),
        (stripe.is_some_and(|stripe| !stripe.is_live()), "The Stripe keys are test keys, which move no money."),
        (
            stripe.is_some_and(|stripe| stripe.webhook_secret.is_none()),
            "Without a webhook secret, payments are polled.",
        ),
        (answers.mail.is_none(), "Without a relay, the shop sends no receipts or sign-in codes."),
        (answers.pages.is_none(), "The shop has no terms, privacy policy or legal notice yet (shop.pages)."),
    ];
    let notes: String =
        notes.iter().filter(|(applies, _)| *applies).map(|(_, note)| format!("Note: {note}\n")).collect();
    format!(
        "Start the shop and create the first operator account:\n{steps}\nThen sign in at https://{}/ops. Schedule \
         backups before you sell, and run `livedropctl doctor`.\n{notes}",
        answers.domain
    )
}
