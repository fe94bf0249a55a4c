//! Pickup: the flags of a drop, `order pickup` and `sales pickups`.

use clap::Args;
use livedrop_proto::input::{self, moment_to_type, moment_with_zone, parse_timestamp};
use livedrop_proto::rest::pickup::{Pickup, PickupChoice, PickupSlot, PickupsQuery};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::order;
use super::output::print_note;

// Clap would use a doc comment as help text.
#[derive(Debug, Args)]
pub struct PickupFlags {
    /// The public name of the place where orders can be picked up; "" is no pickup
    #[arg(long, value_name = "PLACE")]
    pickup: Option<String>,
    /// A pickup slot, such as "2027-06-19T09:00[Europe/Berlin]..12:00"; repeat it for all slots
    #[arg(long, value_name = "START..END", requires = "pickup")]
    pickup_slot: Vec<String>,
}

impl PickupFlags {
    /// `zone` is that of times that name none.
    pub fn into_pickup(self, zone: Option<&str>) -> Result<Option<Pickup>, CommandError> {
        let slots: Result<Vec<_>, _> = self.pickup_slot.iter().map(|typed| parse_slot(typed, zone)).collect();
        let advice = "use the format --pickup-slot \"2027-06-19T09:00[Europe/Berlin]..12:00\"";
        let slots = slots.map_err(|why| CommandError::new(Exit::Usage, "--pickup-slot is invalid", why, advice))?;
        Ok(self.pickup.map(|place| Pickup::builder().place(place).slots(slots).build()))
    }
}

fn parse_slot(typed: &str, zone: Option<&str>) -> Result<PickupSlot, String> {
    let (start, end) = typed.split_once("..").ok_or_else(|| format!("`{typed}` has no end"))?;
    let named = input::zone(start);
    let zone = named.as_deref().or(zone);
    let starts_at = parse_timestamp(start, zone).map_err(|why| why.to_string())?;
    let end = match (end.contains('-'), zone) {
        (true, _) => end.to_owned(),
        (false, Some(zone)) => {
            let local = moment_to_type(starts_at, zone);
            format!("{}T{}", local.split('T').next().unwrap_or_default(), end.trim())
        }
        (false, None) => return Err(format!("`{end}` needs a day, or a start that names its time zone")),
    };
    let ends_at = parse_timestamp(&end, zone).map_err(|why| why.to_string())?;
    let start = zone.map_or_else(|| starts_at.to_string(), |zone| moment_with_zone(starts_at, zone));
    Ok(PickupSlot::builder().starts_at(start).ends_at(ends_at.to_string()).build())
}

/// A slot in the format of `--pickup-slot`.
pub fn show_slot(slot: &PickupSlot) -> String {
    format!("{}..{}", slot.starts_at, slot.ends_at)
}

#[derive(Debug, Args)]
pub struct ChoiceArgs {
    id: String,
    /// Who picks it up
    #[arg(long, requires = "at")]
    name: Option<String>,
    /// The start of a slot, as `drop show` prints it
    #[arg(long, value_name = "TIME", requires = "name")]
    at: Option<String>,
}

pub async fn choose(context: &Context, ChoiceArgs { id, name, at }: ChoiceArgs) -> Result<Exit, CommandError> {
    if let Some((name, at)) = name.zip(at) {
        let choice = PickupChoice::builder().name(name).starts_at(at).build();
        let what = format!("the pickup of {id} cannot be set");
        order::show(context, &context.signed_in(&what, async |client| client.set_pickup(&id, &choice).await).await?)?;
    } else {
        let what = format!("the pickup of {id} cannot be shown");
        let choice = context.signed_in(&what, async |client| client.pickup(&id).await).await?;
        context.output.record(&choice, vec![("name", choice.name.clone()), ("slot", choice.starts_at.clone())])?;
    }
    Ok(Exit::Ok)
}

#[derive(Debug, Args)]
pub struct SlotsArgs {
    /// Only this drop, with its early access
    #[arg(long, value_name = "ID")]
    drop: Option<String>,
    /// Only slots that start at this time or later, such as 2027-06-19T00:00Z
    #[arg(long, value_name = "TIME")]
    from: Option<String>,
}

pub async fn list(context: &Context, SlotsArgs { drop, from }: SlotsArgs) -> Result<Exit, CommandError> {
    let query = PickupsQuery::builder().maybe_drop_id(drop).maybe_from(from).build();
    let found = context.signed_in("the pickups cannot be listed", async |client| client.pickups(&query).await).await?;
    let mut rows = Vec::new();
    for totals in &found.slots {
        rows.extend(totals.items.iter().map(|item| {
            let (units, collected) = (item.units.to_string(), item.collected_units.to_string());
            vec![totals.slot.starts_at.clone(), item.product.clone(), item.sku.clone(), units, collected]
        }));
    }
    context.output.list(&found, &["SLOT", "PRODUCT", "SKU", "UNITS", "COLLECTED"], rows)?;
    if let Some(from) = &found.next_from {
        print_note(&format!("more slots: --from {from}"));
    }
    Ok(Exit::Ok)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slot_is_read_in_its_time_zone() {
        let read = |typed, zone| parse_slot(typed, zone).map(|slot| show_slot(&slot));
        let berlin = Ok("2027-06-19T07:00:00Z[Europe/Berlin]..2027-06-19T10:00:00Z".to_owned());
        assert_eq!(read("2027-06-19T09:00[Europe/Berlin]..12:00", None), berlin);
        assert_eq!(read("2027-06-19T09:00..2027-06-19T12:00", Some("Europe/Berlin")), berlin);
        for wrong in ["2027-06-19T09:00Z", "2027-06-19T09:00+02:00..12:00", "2027-06-19T09:00..12:00"] {
            assert!(read(wrong, None).is_err(), "{wrong}");
        }
    }
}
