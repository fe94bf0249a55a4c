//! The purchase panel: a drop with all actions that this visitor can take.
//!
//! It contains the forms for every status of the drop, and the status fragment's CSS class selects the visible one. So
//! when a drop opens or sells out, one small update is enough and no page is reloaded.

use livedrop_proto::rest::draws::DrawEntry;
use livedrop_proto::rest::drops::{DropAccess, DropStage, DropStatus, ListDrops, OfProduct};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::messaging::Channels;
use livedrop_proto::rest::models::{Drop, Order};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::waitlist::WaitlistPlace;
use livedrop_texts::Value;

use crate::drop_view::DropView;
use crate::error_page::PageError;
use crate::product_image::ProductImage;
use crate::request_context::{RequestContext, random_token};
use crate::{format, sale_terms, t, text};

pub struct PurchasePanel {
    pub drop: DropView,
    pub name: String,
    pub description: String,
    pub safety_information: Option<String>,
    pub tags: Vec<String>,
    pub product_id: String,
    /// The first one, and all others. Both are HTML.
    pub picture: String,
    pub other_pictures: String,
    /// Absolute, for link previews.
    pub preview_image: String,
    pub creator_id: String,
    pub creator: String,
    pub followers: u64,
    pub limit: u32,
    pub hold_minutes: u32,
    /// Postage, day of sending and tax in one line; empty without them.
    pub terms: String,
    /// The idempotency key of the purchase.
    pub key: String,
    /// The visitor's unpaid order for this drop.
    pub held: Option<ActiveHold>,
    pub waiting: Option<WaitlistPlace>,
    /// The visitor's entry in the draw, unless they have left it.
    pub entry: Option<DrawEntry>,
    /// Who may buy, if not everybody.
    pub access: Option<DropAccess>,
    /// The main drop, if this one is its early access.
    pub main_id: Option<String>,
    /// Whether a form was refused because the visitor has not given the code.
    pub needs_code: bool,
    /// The drop in which some can buy the same already, and who they are.
    pub early: Option<(String, DropAccess)>,
    pub follows: bool,
    /// Whether the visitor hears of openings on their devices, and by mail.
    pub has_push: bool,
    pub has_mail: bool,
    pub is_own: bool,
}

/// Units that are held until the visitor pays.
pub struct ActiveHold {
    pub order_id: String,
    pub quantity: u32,
    /// A time if it is more than an hour away, else a countdown.
    pub until: Value,
    pub has_date: bool,
}

impl PurchasePanel {
    pub async fn load(context: &RequestContext, drop: &Drop) -> Result<Self, PageError> {
        let (api, id) = (context.api(), &drop.id);
        let signed_in = context.account().filter(|account| account.id != drop.creator_id);
        let personal = async {
            let Some(_) = signed_in else { return (None, None, None, false, Channels::default()) };
            tokio::join!(
                find_active_hold(context, id),
                async { api.get_optional(op::ReadWaitlistPlace::new(id)).await.ok().flatten() },
                find_entry(context, drop),
                async { is_following(context, &drop.creator_id).await },
                async {
                    match drop.status {
                        DropStatus::Upcoming => api.get(op::ReadChannels::new()).await.unwrap_or_default(),
                        _ => Channels::default(),
                    }
                },
            )
        };
        let view = DropView::new(drop, context.now());
        let (product, creator, early, (held, waiting, entry, follows, channels)) = tokio::join!(
            api.get(op::ReadProduct::new(&drop.product.id)),
            // A creator who has closed the account has no page any more, but buyers still look at past drops.
            api.get_optional(op::ReadCreator::new(&drop.creator_id)),
            find_early_access(context, drop, &view),
            personal
        );
        let (product, creator) = (product?, creator?);
        // An offered order is as old as the place in the line, so it may be far down in the list.
        let held = match (held, waiting.as_ref().and_then(|place| place.order_id.as_ref())) {
            (None, Some(offered)) => find_offered_hold(context, offered).await,
            (held, _) => held,
        };
        let image = ProductImage::of(&product);
        let (picture, other_pictures) = (image.large(), image.others());
        let preview_image = image.preview_url(context.branding().public_url());
        let has_opening = |kinds: &[String]| kinds.iter().any(|kind| kind == "opening");
        let is_confirmed = signed_in.is_some_and(|account| account.email_verified_at.is_some());
        Ok(PurchasePanel {
            drop: view,
            name: drop.product.name.clone(),
            description: product.description,
            safety_information: product.safety_information,
            tags: product.tags,
            product_id: product.id,
            picture,
            other_pictures,
            preview_image,
            creator_id: drop.creator_id.clone(),
            followers: creator.as_ref().map_or(0, |creator| creator.follower_count),
            creator: creator.map_or_else(|| t("creator-former").to_owned(), |creator| creator.display_name),
            limit: drop.per_customer_limit,
            hold_minutes: drop.hold_seconds.div_ceil(60),
            terms: sale_terms::summary(drop, context.now()),
            key: random_token(),
            held,
            waiting,
            entry,
            access: drop.access.clone(),
            main_id: drop.main_drop_id.clone(),
            needs_code: false,
            early,
            follows,
            has_push: has_opening(&channels.push),
            has_mail: context.sends_mail() && is_confirmed && has_opening(&channels.mail),
            is_own: context.account().is_some_and(|account| account.id == drop.creator_id),
        })
    }

    /// `17th`, once the visitor was drawn.
    pub fn place(&self) -> Option<String> {
        self.entry.as_ref()?.place.map(format::ordinal)
    }

    /// Whether the visitor takes part in a draw that has not taken place. The page may still be open when it does.
    pub fn expects_place(&self) -> bool {
        self.entry.as_ref().is_some_and(|entry| entry.place.is_none())
    }

    /// The most units that can be selected at once.
    pub fn max_quantity(&self) -> u32 {
        match self.limit {
            0 => 5,
            limit => limit.min(5),
        }
    }

    pub fn limit_text(&self) -> String {
        match self.limit {
            0 => t("drop-no-limit").to_owned(),
            limit => text("drop-limit").with("limit", limit.to_string()).to_string(),
        }
    }

    /// All units, and the limit.
    pub fn quantity_text(&self) -> String {
        let quantity = match self.limit {
            0 => text("drop-quantity-no-limit"),
            limit => text("drop-quantity-limit").with("limit", limit.to_string()),
        };
        quantity.with("count", self.drop.stock()).to_string()
    }

    /// How the shop tells followers of the opening, as HTML.
    pub fn describe_notification(&self) -> &'static str {
        match (self.has_push, self.has_mail) {
            (true, true) => t("drop-tells-by-push-and-mail"),
            (true, false) => t("drop-tells-by-push"),
            (false, true) => t("drop-tells-by-mail"),
            (false, false) => t("drop-tells-in-inbox"),
        }
    }

    /// Who may buy in a drop, in the sentence with this id, as HTML.
    pub fn describe_access(&self, id: &'static str, drop_id: &str, access: &DropAccess) -> String {
        let since = access.followers_since.as_deref().map(|at| (at, format::date(at)));
        let who = match (&since, access.code) {
            (None, _) => "code",
            (Some(_), false) => "followers",
            (Some(_), true) => "both",
        };
        let since = since.map(|(at, day)| format!("<time data-local datetime=\"{at}\">{day}</time>"));
        let sentence = text(id).with("who", who).with("creator", &self.creator).with("drop", drop_id);
        sentence.with("since", Value::Html(since.unwrap_or_default())).html()
    }
}

/// The newest unpaid order for the drop.
async fn find_active_hold(context: &RequestContext, drop_id: &str) -> Option<ActiveHold> {
    let orders = context.api().get(op::ListOwnOrders::new().with_query(Page::first(20))).await.ok()?.items;
    let order = orders.iter().find(|order| order.drop_id == drop_id && is_unpaid(order))?;
    Some(ActiveHold::new(context, order))
}

async fn find_offered_hold(context: &RequestContext, order_id: &str) -> Option<ActiveHold> {
    let order = context.api().get(op::ReadOrder::new(order_id)).await.ok()?;
    is_unpaid(&order).then(|| ActiveHold::new(context, &order))
}

fn is_unpaid(order: &Order) -> bool {
    matches!(order.status, OrderStatus::Reserved | OrderStatus::Paying)
}

impl ActiveHold {
    fn new(context: &RequestContext, order: &Order) -> Self {
        let (until, now) = (&order.hold_expires_at, context.now());
        let date = format::deadline(now, until).map(|date| format::near_as(until, &date));
        let has_date = date.is_some();
        let until = date.unwrap_or_else(|| format::timer(until, format::countdown(now, until)));
        ActiveHold { order_id: order.id.clone(), quantity: order.quantity, until, has_date }
    }
}

/// The visitor's entry in the draw, if there is one and they take part.
pub async fn find_entry(context: &RequestContext, drop: &Drop) -> Option<DrawEntry> {
    drop.draw.as_ref()?;
    let entry = context.api().get_optional(op::ReadDrawEntry::new(&drop.id)).await.ok()?;
    entry.filter(|entry| entry.standing == "in")
}

/// While a drop is not open to all: the one in which some can buy the same product.
async fn find_early_access(context: &RequestContext, drop: &Drop, view: &DropView) -> Option<(String, DropAccess)> {
    if drop.access.is_some() || !matches!(view.class(), "upcoming" | "entering") {
        return None;
    }
    let live = ListDrops { status: Some(DropStage::Live), limit: Some(100), ..ListDrops::default() };
    let same = op::ListDrops::new().with_query(live).with_extra_query(OfProduct::new(&drop.product.id));
    let same = context.api().get(same).await.ok()?.items.into_iter();
    same.filter(|other| other.status == DropStatus::Live).find_map(|other| Some((other.id, other.access?)))
}

pub async fn is_following(context: &RequestContext, creator_id: &str) -> bool {
    let followed = context.api().request(op::CheckFollowing::new(creator_id));
    followed.execute().await.is_ok()
}
