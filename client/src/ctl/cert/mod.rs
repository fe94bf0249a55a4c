//! `cert`: creates and shows the certificates of a cluster's nodes and operators, without contacting a node, and
//! has the public ones renewed or revoked.

pub mod clock;

use std::io;
use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use livedrop_certificates::{
    AlreadyExists, CertificateAndKey, CertificateAuthority, CertificateFiles, CertificateInfo, Holder, Role, Validity,
    share_with_service, write_pair,
};
use livedrop_proto::rest::operations as op;
use serde::Serialize;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::text_file;

/// The name of the authority's files.
const AUTHORITY: &str = "authority";
/// A warning is shown from so many days before a certificate expires, as the nodes do.
const WARN_DAYS: i64 = 30;
const NODE_DAYS: u32 = 365;
const CLIENT_DAYS: u32 = 90;
/// The CA shortens this to its own lifetime.
const AS_LONG_AS_THE_CA: u32 = 36_500;
/// The name under which a machine's `livedropctl` and its backup job act.
const LOCAL_OPERATOR: &str = "local";

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Create the certificate authority (CA) of a cluster; its key signs all other certificates, so keep it away from
    /// the nodes
    Authority(AuthorityArgs),
    /// Create the certificate of one node
    Node(NodeArgs),
    /// Create the certificate of a person who views or operates the cluster
    Client(ClientArgs),
    /// Show what certificates are for and when they expire; exit code 1 when one has expired
    Show(ShowArgs),
    /// Have the cluster order a new certificate for [https] now, such as after DNS was fixed (operators)
    ///
    /// Renewals need no command. Let's Encrypt allows five failed validations an hour, and may refuse more than five
    /// certificates a week.
    Renew,
    /// Replace and revoke the certificates for [https] and the shop's account at their CA, after a theft (operators)
    ///
    /// Each old certificate is revoked once it is replaced, so the shop stays open. Remove the stolen node first, or it
    /// gets the new keys too.
    Revoke,
}

#[derive(Debug, Args)]
pub struct AuthorityArgs {
    /// The name of the cluster, as in cluster.id
    #[arg(long, value_name = "NAME")]
    cluster: String,
    /// The validity in days; certificates that it signs cannot be valid for longer
    #[arg(long, value_name = "DAYS", default_value_t = 3650, value_parser = clap::value_parser!(u32).range(1..=36_500))]
    days: u32,
    #[command(flatten)]
    folder: FolderArgs,
}

#[derive(Debug, Args)]
pub struct NodeArgs {
    /// The node's id, as in cluster.members
    #[arg(long, value_name = "ID", value_parser = clap::value_parser!(u64).range(1..))]
    id: u64,
    /// Host names and IP addresses under which livedropctl and clients reach the node; other nodes identify it by its
    /// id
    #[arg(long, value_name = "HOST,…", value_delimiter = ',', required = true)]
    host: Vec<String>,
    /// The validity in days [default: 365; in a shop from `livedropd init`, as long as the CA]
    #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u32).range(1..=36_500))]
    days: Option<u32>,
    #[command(flatten)]
    signer: SignerArgs,
    #[command(flatten)]
    folder: FolderArgs,
}

#[derive(Debug, Args)]
pub struct ClientArgs {
    /// The permissions: a viewer can only read, an operator can change the cluster
    #[arg(long, value_name = "ROLE", value_parser = parse_role)]
    role: Role,
    /// The name of the person, as shown in the nodes' logs
    #[arg(long, value_name = "NAME")]
    name: String,
    /// The validity in days; a certificate can only be revoked by replacing the CA [default: 90; for the operator
    /// "local" of a shop from `livedropd init`, as long as the CA]
    #[arg(long, value_name = "DAYS", value_parser = clap::value_parser!(u32).range(1..=36_500))]
    days: Option<u32>,
    #[command(flatten)]
    signer: SignerArgs,
    #[command(flatten)]
    folder: FolderArgs,
}

#[derive(Debug, Args)]
pub struct ShowArgs {
    /// Certificates in PEM format
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
}

/// Where files are.
#[derive(Debug, Args)]
pub struct FolderArgs {
    /// The folder for the files; created when it does not exist
    #[arg(long, env = "LIVEDROPCTL_CERTIFICATES", value_name = "DIR", default_value = "certificates")]
    dir: PathBuf,
}

/// Who signs, and for how long.
#[derive(Debug, Args)]
pub struct SignerArgs {
    /// The folder with authority.pem and authority.key [default: --dir]
    #[arg(long, value_name = "DIR")]
    authority_dir: Option<PathBuf>,
    /// The name of the cluster, as in cluster.id [default: the CA's cluster]
    #[arg(long, value_name = "NAME")]
    cluster: Option<String>,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    match command {
        Command::Authority(args) => create_authority(context, args),
        Command::Node(args) => create_node(context, args),
        Command::Client(args) => create_client(context, args),
        Command::Show(args) => show(context, args),
        Command::Renew => renew(context).await,
        Command::Revoke => revoke(context).await,
    }
}

async fn renew(context: &Context) -> Result<Exit, CommandError> {
    context
        .signed_in("no certificate can be ordered", async |client| client.call(op::RenewCertificate::new()).await)
        .await?;
    super::output::print_note(
        "the leader orders a certificate now, unless the CA has asked for a pause; `livedropctl doctor` shows the outcome",
    );
    Ok(Exit::Ok)
}

async fn revoke(context: &Context) -> Result<Exit, CommandError> {
    context
        .signed_in("no certificate can be revoked", async |client| client.call(op::RevokeCertificates::new()).await)
        .await?;
    super::output::print_note(
        "the leader now replaces the account and the certificates, and revokes the old ones; `livedropctl doctor` \
         warns until that is done",
    );
    Ok(Exit::Ok)
}

/// Creates a certificate authority, unless there already is one.
fn create_authority(context: &Context, args: AuthorityArgs) -> Result<Exit, CommandError> {
    let created = CertificateAuthority::create(&args.cluster, Validity::from_days(clock::now(), args.days));
    let (_, pair) = created.map_err(|error| invalid_request("the CA cannot be created", &error))?;
    write(context, &args.folder, AUTHORITY, &pair)
}

/// Creates `node-ID.pem` and `node-ID.key`.
fn create_node(context: &Context, args: NodeArgs) -> Result<Exit, CommandError> {
    let NodeArgs { id, host, days, signer, folder } = args;
    let authority = open(&signer, &folder)?;
    let days = days.unwrap_or(if is_of_init(&signer, &folder) { AS_LONG_AS_THE_CA } else { NODE_DAYS });
    let created = authority.issue_node(signer.cluster.as_deref(), id, &host, Validity::from_days(clock::now(), days));
    let pair = created.map_err(|error| invalid_request("the node's certificate cannot be created", &error))?;
    write(context, &folder, &format!("node-{id}"), &pair)
}

/// Whether one of the folders is in the directory of `livedropd init` or `join`. Nothing renews the certificates of such
/// a shop, so a new one must last as long as the one that it replaces.
fn is_of_init(signer: &SignerArgs, folder: &FolderArgs) -> bool {
    let mut folders = signer.authority_dir.iter().chain([&folder.dir]).filter_map(|dir| dir.canonicalize().ok());
    folders.any(|dir| dir.with_file_name("livedropctl.env").exists())
}

fn parse_role(text: &str) -> Result<Role, String> {
    text.parse().map_err(|_| "neither viewer nor operator".to_owned())
}

/// Creates `ROLE-NAME.pem` and `ROLE-NAME.key`.
fn create_client(context: &Context, args: ClientArgs) -> Result<Exit, CommandError> {
    let ClientArgs { role, name, days, signer, folder } = args;
    let authority = open(&signer, &folder)?;
    let is_of_machine = name == LOCAL_OPERATOR && is_of_init(&signer, &folder);
    let days = days.unwrap_or(if is_of_machine { AS_LONG_AS_THE_CA } else { CLIENT_DAYS });
    let created =
        authority.issue_client(signer.cluster.as_deref(), role, &name, Validity::from_days(clock::now(), days));
    let pair = created.map_err(|error| invalid_request("the certificate cannot be created", &error))?;
    write(context, &folder, &format!("{role}-{name}"), &pair)
}

/// Shows each certificate without verifying its signature.
fn show(context: &Context, args: ShowArgs) -> Result<Exit, CommandError> {
    let now = clock::now();
    let (mut certificates, mut rows) = (Vec::new(), Vec::new());
    for file in &args.files {
        let what = format!("{} cannot be shown", file.display());
        let failed = |why: String| CommandError::new(Exit::Failed, &what, why, "name a certificate in PEM");
        let text = text_file::read(file).map_err(failed)?;
        let about = CertificateInfo::from_pem(&text).map_err(|error| failed(error.to_string()))?;
        let one = ShownCertificate::of(file, None, &about, now);
        rows.push(vec![
            file.display().to_string(),
            purpose(&about),
            join_hosts(&one.hosts),
            one.until.clone(),
            time_left(&one),
        ]);
        certificates.push(one);
    }
    context.output.list(&certificates, &["FILE", "FOR", "HOSTS", "UNTIL", "LEFT"], rows)?;
    Ok(if certificates.iter().any(|one| one.days_left < 0) { Exit::Failed } else { Exit::Ok })
}

fn purpose(about: &CertificateInfo) -> String {
    match &about.holder {
        Ok(Holder::Authority { cluster }) => format!("authority of {cluster}"),
        Ok(Holder::Node { cluster, node }) => format!("node {node} of {cluster}"),
        Ok(Holder::Client { cluster, role, name: who }) => format!("{who}, {role} of {cluster}"),
        Err(_) if about.is_authority => format!("an authority: {}", about.subject),
        Err(_) => about.subject.clone(),
    }
}

fn time_left(one: &ShownCertificate) -> String {
    match one.days_left {
        ..0 => "has ended".to_owned(),
        days @ 0..WARN_DAYS => format!("{days} days: renew it"),
        days => format!("{days} days"),
    }
}

/// Opens the certificate authority in a folder.
fn open(signer: &SignerArgs, folder: &FolderArgs) -> Result<CertificateAuthority, CommandError> {
    let directory = signer.authority_dir.as_ref().unwrap_or(&folder.dir);
    let location = CertificateFiles::in_directory(directory, AUTHORITY);
    let what = format!("the CA in {} cannot be used", directory.display());
    let advice = "create one with `livedropctl cert authority`, or name its folder with --authority-dir";
    let read = |path: &Path| {
        let text = livedrop_certificates::read_private(path);
        text.map_err(|error| CommandError::new(Exit::Failed, &what, format!("{}: {error}", path.display()), advice))
    };
    let certificate = livedrop_certificates::read_certificate(&location.certificate).map_err(|error| {
        CommandError::new(Exit::Failed, &what, format!("{}: {error}", location.certificate.display()), advice)
    })?;
    let key = read(&location.key)?;
    CertificateAuthority::from_pem(&certificate, &key)
        .map_err(|error| CommandError::new(Exit::Failed, &what, error.to_string(), advice))
}

/// What `-o json` shows of a certificate.
#[derive(Debug, Serialize)]
struct ShownCertificate {
    certificate: PathBuf,
    /// Null when only the certificate was read.
    key: Option<PathBuf>,
    /// `livedrop://…`; null for certificates of other authorities.
    name: Option<String>,
    subject: String,
    issuer: String,
    hosts: Vec<String>,
    from: String,
    until: String,
    /// Whole days until it expires; negative when it has expired.
    days_left: i64,
    sha256: String,
}

impl ShownCertificate {
    fn of(certificate: &Path, key: Option<&Path>, about: &CertificateInfo, now: u64) -> Self {
        ShownCertificate {
            certificate: certificate.to_owned(),
            key: key.map(Path::to_owned),
            name: about.holder.as_ref().map(ToString::to_string).ok(),
            subject: about.subject.clone(),
            issuer: about.issuer.clone(),
            hosts: about.hosts.clone(),
            from: about.not_before_text(),
            until: about.not_after_text(),
            days_left: (about.not_after.cast_signed() - now.cast_signed()).div_euclid(86_400),
            sha256: about.fingerprint.clone(),
        }
    }
}

/// Writes a certificate and its key to the folder, and shows them.
fn write(context: &Context, folder: &FolderArgs, name: &str, pair: &CertificateAndKey) -> Result<Exit, CommandError> {
    let location = CertificateFiles::in_directory(&folder.dir, name);
    let what = format!("{} cannot be written", location.certificate.display());
    let failed = |error: io::Error| {
        let exists = error.get_ref().is_some_and(|inside| inside.is::<AlreadyExists>());
        let advice = if exists {
            "nothing was written; move the existing files away, or choose another --dir"
        } else {
            "choose a writable folder with --dir"
        };
        CommandError::new(Exit::Failed, &what, error.to_string(), advice)
    };
    std::fs::create_dir_all(&folder.dir).map_err(failed)?;
    write_pair(&location, pair).map_err(failed)?;
    // The backup job uses an operator's certificate. The CA's key must stay out of a node's reach.
    if name != AUTHORITY {
        share_with_service(&location).map_err(failed)?;
    }
    let about = CertificateInfo::from_pem(&pair.certificate).expect("a new certificate is valid");
    let info = ShownCertificate::of(&location.certificate, Some(&location.key), &about, clock::now());
    let fields = vec![
        ("certificate", location.certificate.display().to_string()),
        ("key", location.key.display().to_string()),
        ("name", info.name.clone().unwrap_or_default()),
        ("hosts", join_hosts(&info.hosts)),
        ("until", info.until.clone()),
    ];
    context.output.record(&info, fields.into_iter().filter(|(_, value)| !value.is_empty()).collect())?;
    Ok(Exit::Ok)
}

fn join_hosts(hosts: &[String]) -> String {
    hosts.join(", ")
}

/// The error for a certificate that cannot be created as requested.
fn invalid_request(what: &str, error: &livedrop_certificates::Error) -> CommandError {
    CommandError::new(Exit::Usage, what, error.to_string(), "see --help")
}
