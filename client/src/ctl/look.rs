//! `look`

use std::path::PathBuf;

use clap::{Args, Subcommand};
use livedrop_proto::input::parse_colour;
use livedrop_proto::palette::Colour;
use livedrop_proto::rest::look::{ChangeLook, Look, Style};
use livedrop_proto::rest::operations as op;

use super::context::Context;
use super::error::{CommandError, Exit};
use super::product::upload;

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Show your style, colour and banner
    Show,
    /// Change your style, colour or banner; the others stay as they are
    Set(Changes),
}

#[derive(Debug, Args)]
#[group(required = true, multiple = true)]
pub struct Changes {
    /// gallery, market or bold
    #[arg(long, value_parser = parse_style)]
    style: Option<Style>,
    /// A colour code, such as 2c5446, '#2c5446' or 'rgb(44, 84, 70)'
    #[arg(long, alias = "color", value_parser = parse_colour)]
    colour: Option<Colour>,
    /// Return to the shop's colour
    #[arg(long, alias = "remove-color", conflicts_with = "colour")]
    remove_colour: bool,
    /// A JPEG, PNG or WebP file; a wide photo of at least 1,600 pixels works best
    #[arg(long, value_name = "FILE")]
    banner: Option<PathBuf>,
    /// Show each drop's own photos instead of a banner
    #[arg(long, conflicts_with = "banner")]
    remove_banner: bool,
}

fn parse_style(name: &str) -> Result<Style, &'static str> {
    Style::named(name).ok_or("choose gallery, market or bold")
}

pub async fn run(context: &Context, command: Command) -> Result<Exit, CommandError> {
    let look = match command {
        Command::Show => {
            context
                .signed_in("your look cannot be shown", async |client| client.call(op::ReadLook::new()).await)
                .await?
        }
        Command::Set(changes) => set(context, changes).await?,
    };

    let colour = look.colour.map_or_else(|| "the shop's".to_owned(), |colour| colour.to_string());
    let banner = match &look.banner {
        Some(banner) => format!("{}, {} × {} pixels", banner.picture_id, banner.width, banner.height),
        None => "none".to_owned(),
    };
    let fields = vec![("style", look.style.as_str().to_owned()), ("colour", colour), ("banner", banner)];
    context.output.record(&look, fields)?;
    Ok(Exit::Ok)
}

async fn set(context: &Context, changes: Changes) -> Result<Look, CommandError> {
    let mut change = ChangeLook::builder()
        .maybe_style(changes.style)
        .maybe_colour(changes.colour.map(|colour| colour.to_string()))
        .maybe_banner(upload(context, changes.banner.as_slice()).await?.pop())
        .build();
    if changes.remove_colour {
        change.colour = Some(String::new());
    }
    if changes.remove_banner {
        change.banner = Some(String::new());
    }

    context
        .signed_in("your look cannot be changed", async |client| client.call(op::EditLook::new(change.clone())).await)
        .await
}
