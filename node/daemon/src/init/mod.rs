//! `livedropd init`: writes the configuration of a public shop with one node.

mod answers;
mod dns;
mod domain;
pub(crate) mod files;
mod https;
pub(crate) mod layout;
pub(crate) mod new_files;
mod ports;
pub(crate) mod terminal;

use std::io::Write;
use std::net::IpAddr;
use std::path::PathBuf;

use anyhow::Context;
use livedrop_api::site::OpenSite;
use livedrop_config::{ConfigErrors, Flags, NodeConfig};

use crate::app::{secrets, settings};
use answers::Answers;
use https::HttpsOptions;
use layout::Layout;
use new_files::NewFiles;
use terminal::Terminal;

/// On a terminal, `init` asks for the values that no flag gives.
#[derive(Debug, clap::Args)]
pub struct Options {
    /// The shop's domain, such as shop.example
    #[arg(value_parser = domain::parse)]
    domain: String,
    #[command(flatten)]
    https: HttpsOptions,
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
    /// The IP address for livedropctl, a proxy and other nodes. With --https and an address in a private network,
    /// other nodes can join without a restart
    #[arg(long, value_name = "IP", default_value = "127.0.0.1", value_parser = crate::grow::address::parse_private)]
    address: IpAddr,
    /// The port for livedropctl, metrics and a proxy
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
pub struct UsageError(pub(crate) String);

/// Asks for what is missing, writes and checks the files, and prints the next steps. After an error no file is left.
pub fn run(options: &Options, open_site: OpenSite) -> anyhow::Result<()> {
    let (paths, next_steps) = create(options, open_site).context("no files were created")?;
    let mut out = std::io::stdout();
    // The files are complete, so a closed pipe is no error.
    let _ = writeln!(out, "Created:");
    for path in paths {
        let _ = writeln!(out, "  {}", path.display());
    }
    let _ = write!(out, "\n{next_steps}");
    Ok(())
}

/// Returns the new files and what to do next.
fn create(options: &Options, open_site: OpenSite) -> anyhow::Result<(Vec<PathBuf>, String)> {
    if options.http_port == options.peer_port {
        return Err(UsageError("--http-port and --peer-port must differ".to_owned()).into());
    }
    let layout = Layout::choose(options.dir.as_deref(), &options.domain)?;
    layout.require_unused()?;
    let https = options.https.validate()?;
    let may_listen = https.as_ref().map_or(Ok(true), |https| ports::require_free(options, https))?;
    let dns_note = https.as_ref().and_then(|_| dns::note(&options.domain));
    let terminal = Terminal::open().filter(|_| !options.no_input);
    let answers = Answers::collect(options, https, terminal.as_ref())?;

    let mut created = NewFiles::new(layout.service_group);
    files::write_all(&mut created, &layout, &answers)?;
    let warnings = check(&layout, open_site)?.warnings();
    let permission_note = (!may_listen).then_some(
        "This user may not listen on ports 80 and 443. Allow it with `sudo setcap cap_net_bind_service=+ep` and the \
         path of livedropd.",
    );
    let notes = shop_notes(&answers).into_iter().chain(permission_note).map(str::to_owned).chain(dns_note);
    let notes = notes.chain(warnings.iter().map(ToString::to_string));
    let notes: String = notes.map(|note| format!("Note: {note}\n")).collect();
    // A shop that has been started has data, and can no longer be restored.
    let restoring = options.cluster_id.as_ref().map_or("", |_| {
        "To restore a backup, run `livedropd restore` now, before the shop starts, and follow its steps. Otherwise:\n"
    });
    Ok((created.keep(), format!("{restoring}{}{notes}", next_steps(&layout, &answers))))
}

/// Loads the files as a starting node does.
pub(crate) fn check(layout: &Layout, open_site: OpenSite) -> Result<NodeConfig, ConfigErrors> {
    let config = NodeConfig::load(Some(&layout.config()), std::iter::empty(), Flags::default())?;
    livedrop_consensus::tls::check(&config)?;
    secrets::check(&config)?;
    settings::site(&config, open_site)?;
    Ok(config)
}

fn next_steps(layout: &Layout, answers: &Answers) -> String {
    let needs_caddy = answers.https.is_none();
    let account = "account create --role operator --email you@example.com";
    let steps = if layout.is_package() {
        vec![
            (needs_caddy && !layout::is_caddy_installed(), "sudo apt install caddy".to_owned()),
            (true, "sudo systemctl enable --now livedropd".to_owned()),
            (needs_caddy, "sudo systemctl restart caddy".to_owned()),
            (true, format!("sudo livedropctl {account}")),
        ]
    } else {
        let server = program_for_shell("livedropd");
        let client = program_for_shell("livedropctl");
        vec![
            (true, format!("{server} --config '{}' &", layout.config().display())),
            (needs_caddy, format!("caddy start --config '{}'", layout.caddyfile().display())),
            (true, format!("set -a; . '{}'; set +a", layout.client_settings().display())),
            // The lines may be pasted at once, and the operator's token exists only when the node has started.
            (true, format!("while kill -0 $! && ! {client} status >/dev/null 2>&1; do sleep 1; done")),
            (true, format!("{client} {account}")),
        ]
    };
    let steps: String = steps.iter().filter(|(applies, _)| *applies).map(|(_, step)| format!("  {step}\n")).collect();
    let terms = answers.https.as_ref().map(|https| https.terms() + "\n").unwrap_or_default();
    format!(
        "{terms}Start the shop and create the first operator account:\n{steps}\nThen sign in at https://{}/ops. \
         Schedule backups before you sell, and run `livedropctl doctor`.\n",
        answers.domain
    )
}

/// How a shell starts one of the programs, which are not in the `PATH` if they come from an unpacked archive.
fn program_for_shell(name: &str) -> String {
    let is_in_path = |folder: PathBuf| folder.join(name).exists();
    if std::env::var_os("PATH").is_some_and(|path| std::env::split_paths(&path).any(is_in_path)) {
        return name.to_owned();
    }

    let Ok(own) = std::env::current_exe() else { return name.to_owned() };
    let beside = own.with_file_name(name);
    format!("'{}'", beside.to_string_lossy().replace('\'', r"'\''"))
}

/// What keeps the shop from selling for real.
fn shop_notes(answers: &Answers) -> Vec<&'static str> {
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
    notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| note).collect()
}
