//! What one account has to do with a drop.

use livedrop_proto::rest::draws::DrawEntry;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::waitlist::WaitlistPlace;

use crate::draw_result::{find_entry, find_place};
use crate::request_context::RequestContext;
use crate::shop::follow_button::FollowButton;

/// An unpaid order is looked for among this many of the newest.
const ORDERS_SEARCHED: u32 = 20;

/// The default is a stranger. All lists are read from this node: the min-index cookie covers the visitor's own changes.
#[derive(Default)]
pub struct Visitor {
    pub is_creator: bool,
    pub unpaid_order: Option<Order>,
    pub waiting: Option<WaitlistPlace>,
    pub entry: Option<DrawEntry>,
    /// For a follower before the opening: the id of the text that says how they will be notified.
    pub notified_by: Option<&'static str>,
}

impl Visitor {
    /// A failed read counts as nothing found, so that the drop stays visible.
    pub async fn load(context: &RequestContext, drop: &Drop) -> Self {
        let Some(account) = context.account() else { return Visitor::default() };
        if account.id == drop.creator_id {
            return Visitor { is_creator: true, ..Visitor::default() };
        }
        if drop.status == DropStatus::Upcoming {
            return Visitor { notified_by: notified_by(context, drop).await, ..Visitor::default() };
        }
        let entry = async {
            drop.draw.as_ref()?;
            find_entry(context, &drop.id).await
        };
        let (newest, waiting, entry) = tokio::join!(newest_unpaid(context, drop), find_place(context, &drop.id), entry);
        let unpaid_order = match (newest, waiting.as_ref().and_then(|place| place.order_id.as_ref())) {
            // An offered order is as old as the place in line, so it may be far down in the list.
            (None, Some(offered)) => context.api().get(op::ReadOrder::new(offered)).await.ok().filter(is_unpaid),
            (newest, _) => newest,
        };
        Visitor { unpaid_order, waiting, entry, ..Visitor::default() }
    }

    /// Whether the visitor has entered a draw that is still to come.
    pub fn awaits_draw(&self) -> bool {
        self.entry.as_ref().is_some_and(|entry| entry.place.is_none())
    }
}

async fn newest_unpaid(context: &RequestContext, drop: &Drop) -> Option<Order> {
    let orders = context.api().get(op::ListOwnOrders::new().with_query(Page::first(ORDERS_SEARCHED))).await.ok()?;
    orders.items.into_iter().find(|order| order.drop_id == drop.id && is_unpaid(order))
}

fn is_unpaid(order: &Order) -> bool {
    matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying)
}

async fn notified_by(context: &RequestContext, drop: &Drop) -> Option<&'static str> {
    if !FollowButton::load(context, &drop.creator_id).await.follows {
        return None;
    }
    let channels = context.api().get(op::ReadChannels::new()).await.unwrap_or_default();
    let has_opening = |kinds: &[String]| kinds.iter().any(|kind| kind == "opening");
    let gets_mail = context.sends_mail() && context.account()?.email_verified_at.is_some();
    Some(match (has_opening(&channels.push), gets_mail && has_opening(&channels.mail)) {
        (true, true) => "drop-tells-by-push-and-mail",
        (true, false) => "drop-tells-by-push",
        (false, true) => "drop-tells-by-mail",
        (false, false) => "drop-tells-in-inbox",
    })
}
