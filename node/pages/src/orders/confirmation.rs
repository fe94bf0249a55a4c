//! What the page of a confirmed order says about its receipt, its shipment and its creator.

use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::messaging::EmailStatus;
use livedrop_proto::rest::models::{Creator, Drop, Order, Shipment};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::seller_details::OwnTerms;

use super::input::Input;
use super::pickup::{self, PickupChange};
use super::show::{awaits_parcel, is_withdrawn, was_sent};
use crate::forms::address::{self, AddressForm};
use crate::forms::note::NoteField;
use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::text;
use crate::views::sale_terms;

/// How many of the buyer's newest orders are searched for others in the same parcel.
const RECENT_ORDERS: u32 = 50;

pub struct Confirmation {
    /// Absent if it could not be read. The page then says nothing about email.
    pub email: Option<EmailStatus>,
    /// The creator, unless the drop is hidden or the buyer's own.
    pub creator: Option<Creator>,
    pub is_following: bool,
    /// By when it ships, until it does. An order that waits for its pickup has one only if its drop is delayed.
    pub promise: Option<String>,
    /// Whether that delay lasts until the day of the pickup, or longer.
    pub is_pickup_too_early: bool,
    pub shipments: Vec<Shipment>,
    /// The lines of the address. Empty without shipping, and once the address was deleted.
    pub address: Vec<String>,
    /// For changing the address, until all of the order is shipped.
    pub form: Option<AddressForm>,
    /// Whether another order waits for the same parcel, and so gets a new address too.
    pub shares_parcel: bool,
    /// The first order of its parcel, unless this one was withdrawn before anything was sent.
    pub ships_with: Option<String>,
    /// When, where and by whom it is picked up; empty if it is not.
    pub pickup: Vec<String>,
    pub pickup_change: Option<PickupChange>,
    /// The buyer's note to the seller, and its field in either form.
    pub note: Option<String>,
    pub note_field: NoteField,
    /// The seller's terms as they applied to the order.
    pub own_terms: Option<OwnTerms>,
}

impl Confirmation {
    pub async fn load(
        context: &RequestContext,
        order: &Order,
        drop: Option<&Drop>,
        input: Input,
    ) -> Result<Self, PageError> {
        let (api, id) = (context.api(), &order.id);
        let address = async {
            match order.shipping {
                Some(_) => api.get_optional(op::ReadOrderAddress::new(id)).await,
                None => Ok(None),
            }
        };
        let shipments = async {
            match was_sent(order) {
                true => api.get(op::ListOrderShipments::new(id)).await.map(|list| list.items),
                false => Ok(Vec::new()),
            }
        };
        // The confirmation is shown even if these extras cannot be read.
        let creator = async {
            let id = drop.map(|drop| &drop.creator_id).filter(|id| **id != order.buyer_id)?;
            let following = api.request(op::CheckFollowing::new(id)).execute();
            let (creator, following) = tokio::join!(api.get(op::ReadCreatorWithLook::new(id)), following);
            Some((creator.ok()?, following.is_ok()))
        };
        let receipt = api.get(op::ReadOrderReceipt::new(id));
        let (address, shipments, creator, email, receipt) =
            tokio::join!(address, shipments, creator, api.get(op::ReadEmailStatus::new()), receipt);
        let (address, shipments) = (address?, shipments?);

        let pickup_change = PickupChange::load(context, order, drop, &input).await?;
        let note = pickup::stored_note(context, order).await?;
        let note_field = NoteField::new(input.typed.as_ref().map(|(typed, _)| typed), note.clone());
        let lines = address.as_ref().map(|address| address::lines(&address.postal())).unwrap_or_default();
        // Shipping cost and tax depend on the country, so it cannot change.
        let mut form = order.shipping.as_ref().filter(|_| awaits_parcel(order)).map(|shipping| {
            let mut country = super::countries::all();
            country.retain(|(code, _)| shipping.country.as_deref() == Some(*code));
            AddressForm::new(address, country)
        });
        if let Some(form) = &mut form
            && let Some((typed, wrong)) = input.typed
        {
            form.refuse(typed, wrong);
        }

        let has_cart = drop.is_some_and(Drop::has_cart);
        let shares_parcel = form.is_some() && has_cart && shares_parcel(context, order).await;

        let promise = drop.and_then(|drop| promise(context, order, drop));
        let is_pickup_too_early = promise.is_some() && drop.is_some_and(|drop| is_pickup_too_early(order, drop));

        let (creator, is_following) = creator.unzip();
        Ok(Confirmation {
            email: email.ok(),
            own_terms: receipt.ok().and_then(|receipt| receipt.own_terms),
            creator,
            is_following: is_following == Some(true),
            promise,
            is_pickup_too_early,
            shipments,
            address: lines,
            pickup: pickup::lines(context, order, drop).await?,
            pickup_change,
            note,
            note_field,
            form,
            shares_parcel,
            ships_with: order.ships_with.clone().filter(|_| was_sent(order) || !is_withdrawn(order)),
        })
    }

    pub fn has_shipping_details(&self) -> bool {
        self.form.is_some() || !self.shipments.is_empty() && !self.address.is_empty()
    }

    pub fn has_pickup_details(&self) -> bool {
        self.pickup_change.is_some() || !self.pickup.is_empty() && self.note.is_some()
    }
}

/// The page is shown even if this cannot be read.
async fn shares_parcel(context: &RequestContext, order: &Order) -> bool {
    let list = op::ListOwnOrders::new().with_query(Page::first(RECENT_ORDERS));
    let Ok(recent) = context.api().get(list).await else { return false };
    let parcel = order.ships_with.as_ref().unwrap_or(&order.id);
    recent.items.iter().any(|other| {
        let is_open = matches!(other.status, OrderStatus::Reserved | OrderStatus::Paying | OrderStatus::Confirmed);
        other.id != order.id
            && other.ships_with.as_ref().unwrap_or(&other.id) == parcel
            && is_open
            && awaits_parcel(other)
    })
}

/// See [`Confirmation::promise`].
pub fn promise(context: &RequestContext, order: &Order, drop: &Drop) -> Option<String> {
    if is_withdrawn(order) {
        return None;
    }
    if awaits_parcel(order) {
        return shipping_promise(context, drop);
    }

    let is_open = order.pickup.is_some() && !pickup::is_collected(order) && !pickup::is_no_show(order);
    let is_owed = order.lines.iter().any(|line| line.units_to_deliver() > 0);
    if is_open && is_owed { pickup_delay(context, drop) } else { None }
}

fn pickup_delay(context: &RequestContext, drop: &Drop) -> Option<String> {
    let reason = drop.delay_reason.as_ref()?;
    let day = format::day(context.current_time(), drop.ships_by.as_ref()?);
    Some(text("order-pickup-delayed").with("day", day).with("reason", reason).to_string())
}

fn is_pickup_too_early(order: &Order, drop: &Drop) -> bool {
    let Some(slot) = order.pickup.as_ref().and_then(|pickup| pickup.slot.as_ref()) else { return false };
    drop.ships_by.as_ref().is_some_and(|day| slot.is_too_early_for(day, sale_terms::zone(drop)))
}

fn shipping_promise(context: &RequestContext, drop: &Drop) -> Option<String> {
    let day = format::day(context.current_time(), drop.ships_by.as_ref()?);
    let promise = match &drop.delay_reason {
        Some(reason) => text("order-delayed").with("reason", reason),
        None => text("order-ships-by"),
    };
    Some(promise.with("day", day).to_string())
}
