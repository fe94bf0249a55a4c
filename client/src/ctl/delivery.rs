//! `order address`, `order ship`, `sales to-ship` and `sales ship`.

use std::path::Path;

use clap::Args;
use livedrop_proto::rest::delivery::{Address, ParcelError, ParcelsShipped};
use livedrop_proto::rest::lines::{LineUnits, OrderLine};
use livedrop_proto::rest::models::{NewOrderShipment, ShipParcels, Shipment, ShippingAddress};
use livedrop_proto::rest::operations as op;
use livedrop_spreadsheets::{Defaults, Entry, ListKind};

use super::batches::place_in_file;
use super::context::Context;
use super::download::{self, CsvStyle};
use super::error::{CommandError, Exit};
use super::list_file::{self, ListArgs};
use super::order;
use super::output::print_note;
use super::sales::parse_line;
use crate::Client;

/// The most parcels in one request.
const PARCELS_MAX: usize = 1_000;

#[derive(Debug, Args)]
pub struct AddressArgs {
    id: String,
    #[command(flatten)]
    new: Option<NewAddressArgs>,
}

/// An address. Its flags are only required if one of them is there.
#[derive(Debug, Args)]
pub struct NewAddressArgs {
    /// The recipient's name
    #[arg(long, required = false)]
    name: String,
    /// Street and house number
    #[arg(long, required = false)]
    line1: String,
    #[arg(long)]
    line2: Option<String>,
    #[arg(long)]
    postal_code: Option<String>,
    #[arg(long, required = false)]
    city: String,
    /// State or province, where addresses have one
    #[arg(long)]
    region: Option<String>,
    /// The country, such as DE or USA
    #[arg(long, required = false, value_name = "CODE")]
    country: String,
    /// The recipient's phone number, for the carrier; "" removes it [default: the present one]
    #[arg(long)]
    phone: Option<String>,
    /// The buyer's note to the seller; "" removes it
    #[arg(long, value_name = "TEXT")]
    buyer_note: Option<String>,
}

impl NewAddressArgs {
    /// The new address of an order. Whoever corrects a street does not mean to delete the phone number.
    pub async fn for_order(self, context: &Context, id: &str, what: &str) -> Result<ShippingAddress, CommandError> {
        let NewAddressArgs { name, line1, line2, postal_code, city, region, country, mut phone, buyer_note } = self;
        if phone.is_none() {
            let present = context
                .signed_in(what, async |client| client.call(op::ReadOrderAddress::new(id)).optional().await)
                .await?;
            phone = present.and_then(|address| address.phone);
        }

        let postal_code = postal_code.unwrap_or_default();
        let country = livedrop_proto::input::country::find(&country).map_or(country, str::to_owned);
        let mut address = ShippingAddress::from(Address { name, line1, line2, postal_code, city, region, country });
        address.phone = phone;
        address.note = buyer_note;
        Ok(address)
    }
}

#[derive(Debug, Args)]
pub struct ShipArgs {
    id: String,
    /// The carrier, such as DHL
    #[arg(long)]
    carrier: Option<String>,
    /// The tracking number
    #[arg(long, requires = "carrier")]
    number: Option<String>,
    /// The tracking URL
    #[arg(long, value_name = "URL", requires = "carrier")]
    link: Option<String>,
    /// Units of one item that are in the parcel; can be repeated [default: all that are still to be shipped]
    #[arg(long = "line", value_name = "SKU=UNITS", requires = "carrier", value_parser = parse_line)]
    lines: Vec<LineUnits>,
    /// With --line and without --number: how many shipments the order has so far, so that this one is not taken for an
    /// earlier one with the same units
    #[arg(long, value_name = "COUNT", requires = "lines")]
    after: Option<u32>,
}

pub async fn address(context: &Context, AddressArgs { id, new }: AddressArgs) -> Result<Exit, CommandError> {
    if let Some(new) = new {
        let what = format!("the address of {id} cannot be set");
        let address = new.for_order(context, &id, &what).await?;
        let order = context
            .signed_in(&what, async |client| client.call(op::SetOrderAddress::new(&id, address.clone())).await)
            .await?;
        order::show(context, &order)?;
        return Ok(Exit::Ok);
    }
    let what = format!("the address of {id} cannot be shown");
    let nothing = || {
        let why = "there is no such order, its buyer has given no address, or the retention period has ended";
        let advice = "check the id; `livedropctl order address --help` shows how to set one";
        CommandError::new(Exit::NotFound, &what, why, advice)
    };
    let found =
        context.signed_in(&what, async |client| client.call(op::ReadOrderAddress::new(&id)).optional().await).await?;
    let address = found.ok_or_else(nothing)?;
    let mut fields = vec![
        ("name", address.name.clone()),
        ("line 1", address.line1.clone()),
        ("line 2", address.line2.clone().unwrap_or_default()),
        ("postal code", address.postal_code.clone()),
        ("city", address.city.clone()),
        ("region", address.region.clone().unwrap_or_default()),
        ("country", address.country.clone()),
    ];
    fields.extend(address.phone.clone().map(|phone| ("phone", phone)));
    fields.extend(address.note.clone().map(|note| ("note", note)));
    context.output.record(&address, fields)?;
    Ok(Exit::Ok)
}

pub async fn ship(context: &Context, args: ShipArgs) -> Result<Exit, CommandError> {
    let ShipArgs { id, carrier, number, link, lines, after } = args;
    let list = match carrier {
        Some(carrier) => {
            let shipment = NewOrderShipment::builder()
                .carrier(carrier)
                .maybe_number(number)
                .maybe_link(link)
                .maybe_lines(Some(lines).filter(|lines| !lines.is_empty()))
                .maybe_after(after)
                .build();
            let what = format!("the shipment of {id} cannot be recorded");
            context
                .signed_in(&what, async |client| client.call(op::RecordShipment::new(&id, shipment.clone())).await)
                .await?
        }
        None => {
            let what = format!("the shipments of {id} cannot be listed");
            context.signed_in(&what, async |client| client.call(op::ListOrderShipments::new(&id)).await).await?
        }
    };
    let text = |text: &Option<String>| text.clone().unwrap_or_else(|| "-".to_owned());
    let is_in_parts = list.items.iter().any(|one| !one.lines.is_empty());
    let row = |one: &Shipment| {
        let mut cells = vec![one.sent_at.to_string(), one.carrier.clone(), text(&one.number), text(&one.link)];
        let units: Vec<String> = one.lines.iter().map(|line| format!("{} × {}", line.units, line.sku)).collect();
        cells.extend(is_in_parts.then(|| units.join(", ")));
        cells
    };
    let mut headings = vec!["SENT AT", "CARRIER", "NUMBER", "LINK"];
    headings.extend(is_in_parts.then_some("UNITS"));
    context.output.list(&list, &headings, list.items.iter().map(row).collect())?;
    Ok(Exit::Ok)
}

/// The `units` of an order with several lines: `2 × mug, 1 × vase`, and their sum.
pub fn list_units(lines: &[OrderLine], units: fn(&OrderLine) -> u32) -> Option<(String, u32)> {
    let left = lines.iter().filter(|line| units(line) > 0);
    let skus: Vec<String> = left.map(|line| format!("{} × {}", units(line), line.sku)).collect();
    (lines.len() > 1).then(|| (skus.join(", "), lines.iter().map(units).sum()))
}

/// Writes the unshipped orders to a file. Without `drop`, those of all the creator's drops.
pub async fn export(context: &Context, drop: Option<&str>, file: &Path) -> Result<Exit, CommandError> {
    let (what, style) = ("the orders to ship cannot be exported", CsvStyle::ForExcel);
    match drop {
        Some(drop) => download::save(context, what, file, style, || op::ExportParcels::new(drop)).await?,
        None => download::save(context, what, file, style, op::ExportOrdersToShip::new).await?,
    }
    Ok(Exit::Ok)
}

/// Records the shipments in a file. Without `drop`, for any of the creator's drops.
pub async fn import(
    context: &Context,
    drop: Option<&str>,
    file: &Path,
    reading: &ListArgs,
) -> Result<Exit, CommandError> {
    let what = format!("the shipments of {} cannot be recorded", drop.unwrap_or("your drops"));
    let list = list_file::open(file, reading, ListKind::Shipments)?;
    if reading.dry_run {
        return list_file::dry_run(context, &list, ListKind::Shipments, Defaults::default());
    }
    let (mut sum, mut rows) = (ParcelsShipped::default(), list.shipments().peekable());
    while rows.peek().is_some() {
        let (mut places, mut parcels) = (Vec::new(), Vec::new());
        for Entry { location, result, .. } in rows.by_ref().take(PARCELS_MAX) {
            match result {
                Ok(Some(parcel)) => {
                    places.push(location.to_string());
                    parcels.push(parcel);
                }
                Ok(None) => sum.skipped += 1,
                Err(why) => {
                    let error = ParcelError { place: location.to_string(), order_id: None, detail: why.to_string() };
                    sum.failed.push(error);
                }
            }
        }
        if parcels.is_empty() {
            continue;
        }
        let body = ShipParcels::new(parcels);
        let record = async |client: Client| match drop {
            Some(drop) => client.call(op::RecordDropShipments::new(drop, body.clone())).await,
            None => client.call(op::RecordShipments::new(body.clone())).await,
        };
        let done = context.signed_in(&what, record).await?;
        sum.shipped += done.shipped;
        sum.known += done.known;
        let in_file = |error: ParcelError| ParcelError { place: place_in_file(error.place, &places), ..error };
        sum.failed.extend(done.failed.into_iter().map(in_file));
    }
    for error in &sum.failed {
        print_note(&format!("{}: {}", error.place, error.detail));
    }
    let fields = vec![
        ("sent", sum.shipped.to_string()),
        ("known", sum.known.to_string()),
        ("not sent yet", sum.skipped.to_string()),
        ("failed", sum.failed.len().to_string()),
    ];
    context.output.record(&sum, fields)?;
    Ok(if sum.failed.is_empty() { Exit::Ok } else { Exit::Failed })
}
