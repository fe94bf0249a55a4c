//! `seller-details`

use clap::{Args, Subcommand, ValueEnum};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::seller_details::{NewSellerDetails, SellerDetails, SellerKind};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_note;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show your seller details
    Show,
    /// Replace your seller details; your drops show them publicly
    Set(SetArgs),
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Kind {
    Trader,
    Private,
}

#[derive(Debug, Args)]
pub struct SetArgs {
    /// Whether you sell as a business or as a private person
    #[arg(long)]
    kind: Kind,
    /// The name of the person or company
    #[arg(long, value_name = "NAME")]
    legal_name: String,
    /// A line of the postal address; can be repeated, and is required for traders
    #[arg(long, value_name = "LINE", required_if_eq("kind", "trader"))]
    address: Vec<String>,
    /// The email address at which buyers reach you
    #[arg(long)]
    email: String,
    /// A phone number for buyers
    #[arg(long)]
    phone: Option<String>,
    /// Tax and trade register numbers
    #[arg(long, value_name = "TEXT")]
    registration: Option<String>,
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let details = match command {
        Command::Show => {
            let what = "your seller details cannot be shown";
            context.signed_in(what, async |client| client.call(op::ReadSellerDetails::new()).optional().await).await?
        }
        Command::Set(args) => {
            let (what, request) = ("your seller details cannot be saved", args.into_request());
            Some(
                context
                    .signed_in(what, async |client| client.call(op::SetSellerDetails::new(request.clone())).await)
                    .await?,
            )
        }
    };
    match details {
        Some(details) => context.output.record(&details, fields(&details))?,
        None if context.output.is_table() => print_note("you have no seller details: see `seller-details set --help`"),
        None => context.output.json(&details)?,
    }
    Ok(Exit::Ok)
}

impl SetArgs {
    fn into_request(self) -> NewSellerDetails {
        let kind = match self.kind {
            Kind::Trader => SellerKind::Trader,
            Kind::Private => SellerKind::Private,
        };
        NewSellerDetails::builder()
            .kind(kind)
            .legal_name(self.legal_name)
            .address(self.address.join("\n"))
            .email(self.email)
            .maybe_phone(self.phone)
            .maybe_registration(self.registration)
            .build()
    }
}

/// The lines that show seller details, also within a drop.
pub fn fields(details: &SellerDetails) -> Vec<(&'static str, String)> {
    let kind = match details.kind {
        SellerKind::Private => "private person",
        SellerKind::Trader => "trader",
        _ => "unknown",
    };
    let mut fields = vec![("legal name", details.legal_name.clone()), ("sells as", kind.to_owned())];
    fields.extend(details.address.as_ref().map(|address| ("address", address.replace('\n', ", "))));
    fields.push(("email", details.email.clone()));
    fields.extend(details.phone.clone().map(|phone| ("phone", phone)));
    fields.extend(details.registration.clone().map(|numbers| ("registration", numbers)));
    fields
}
