//! The picks of `draw enter` and `waitlist join`: their flags, and how they are shown.

use clap::Args;
use livedrop_proto::rest::entries::{NewEntry, NewPick, Pick};

use super::buy::parse_line;

#[derive(Debug, Args)]
pub struct PickArgs {
    /// The variant; needed when there are several
    #[arg(long)]
    sku: Option<String>,
    /// The maximum number of units that you want
    #[arg(long, default_value_t = 1)]
    quantity: u32,
    /// In place of --sku: an item that you want; repeat it for up to ten, in order of preference. They replace your list
    #[arg(long = "pick", value_name = "SKU[=QUANTITY]", value_parser = parse_line, conflicts_with_all = ["sku", "quantity"])]
    picks: Vec<(String, u32)>,
    /// How many of the picks you want [default: all, or 1 in a drop without a cart]
    #[arg(long, value_name = "COUNT", requires = "picks", conflicts_with_all = ["sku", "quantity"])]
    up_to: Option<u32>,
    /// Replace the list only if it still has this version, which `show` prints
    #[arg(long, value_name = "VERSION", requires = "picks", conflicts_with_all = ["sku", "quantity"])]
    picks_version: Option<String>,
}

impl PickArgs {
    pub fn into_request(self) -> NewEntry {
        if self.picks.is_empty() {
            return NewEntry::builder().maybe_sku(self.sku).quantity(self.quantity).build();
        }
        let picks =
            self.picks.into_iter().map(|(sku, quantity)| NewPick::builder().sku(sku).quantity(quantity).build());
        let picks: Vec<NewPick> = picks.collect();
        NewEntry::builder().picks(picks).maybe_up_to(self.up_to).maybe_picks_version(self.picks_version).build()
    }
}

/// The rows of a list of picks.
pub fn fields(picks: &[Pick], up_to: u32, version: &str) -> Vec<(&'static str, String)> {
    let mut fields: Vec<_> = picks.iter().map(|pick| ("pick", describe(pick))).collect();
    if picks.len() > 1 {
        fields.push(("up to", format!("{up_to} of {} picks", picks.len())));
    }
    if !picks.is_empty() {
        fields.push(("picks version", version.to_owned()));
    }
    fields
}

fn describe(pick: &Pick) -> String {
    let mut parts = vec![format!("{}: {} wanted", pick.sku, pick.quantity)];
    parts.extend(pick.offered.filter(|units| *units > 0).map(|units| format!("{units} offered")));
    parts.extend(pick.position.map(|position| format!("position {position}")));
    parts.extend(pick.withdrawn.then(|| "withdrawn".to_owned()));
    parts.extend(pick.price_has_risen.then(|| "price has risen".to_owned()));
    parts.join(", ")
}
