//! What "Today" asks a creator to do: the steps of getting started, and what waits afterwards.

use std::time::Duration;

use jiff::tz::TimeZone;
use livedrop_proto::rest::connect::PaymentRoute;
use livedrop_proto::rest::earnings::OfMonth;
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::look::Look;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::sales::SalesCounts;
use livedrop_translations::{t, text};

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::payments;
use crate::studio::shipping::pickups::PickupTask;

/// Comparing addresses reads every unshipped order, and may wait for downloads. Beyond these bounds the page only links to it.
const COMPARED_ORDERS_MAX: u64 = 5_000;
const COMPARING_MAX: Duration = Duration::from_secs(3);
/// How many addresses over a limit are named.
const ADDRESSES_MAX: u32 = 3;

/// A step of the checklist.
pub struct Step {
    pub title: &'static str,
    pub note: Option<&'static str>,
    pub url: String,
    pub is_done: bool,
}

impl Step {
    fn new(title: &'static str, url: &str, is_done: bool) -> Self {
        Step { title: t(title), note: None, url: url.to_owned(), is_done }
    }
}

/// Something that waits for the creator.
pub struct Task {
    pub icon: &'static str,
    pub label: String,
    pub detail: Option<String>,
    pub url: String,
}

impl Task {
    pub fn new(icon: &'static str, label: &str, url: &str) -> Self {
        Task { icon, label: label.to_owned(), detail: None, url: url.to_owned() }
    }

    pub fn of_pickup(task: PickupTask) -> Self {
        Task { icon: "pin", label: task.title, detail: Some(task.detail), url: task.url }
    }
}

/// What a creator has set up.
pub struct Progress {
    has_profile: bool,
    has_seller_details: bool,
    /// Whether buyers pay into its own account. Otherwise the shop has nothing to set up for payouts.
    uses_connect: bool,
    /// The id of the text that says why paid drops cannot sell.
    payment_obstacle: Option<&'static str>,
    takes_only_cards: bool,
    has_products: bool,
    /// Early access counts as its main drop.
    pub newest_drop: Option<Drop>,
    followers: u64,
    pub look: Look,
    pub has_second_factor: bool,
}

impl Progress {
    pub async fn load(context: &RequestContext, creator_id: &str) -> Result<Self, PageError> {
        let api = context.api();
        let (profile, details, payments, products, drops, creator, methods) = tokio::join!(
            api.get(op::ReadProfile::new()),
            api.get_optional(op::ReadSellerDetails::new()),
            api.get(op::ReadSellerPayments::new()),
            api.get(op::ListOwnProducts::new().with_query(ListOwnProducts::builder().limit(1).build())),
            crate::studio::open_drops::newest_public(context, None, 1),
            api.get(op::ReadCreatorWithLook::new(creator_id)),
            api.get(op::ReadSignInMethods::new()),
        );

        let mut newest_drop = drops?.pop();
        if let Some(main_id) = newest_drop.as_ref().and_then(|drop| drop.main_drop_id.clone()) {
            newest_drop = Some(api.get(op::ReadDrop::new(&main_id)).await?);
        }

        // What cannot be read is not asked for.
        Ok(Progress {
            has_profile: profile.ok().is_none_or(|profile| !profile.text.is_empty() || profile.picture.is_some()),
            has_seller_details: !matches!(details, Ok(None)),
            uses_connect: payments.as_ref().is_ok_and(|payments| payments.payment == PaymentRoute::Connect),
            takes_only_cards: payments.as_ref().is_ok_and(|payments| payments.cards_only),
            payment_obstacle: payments.ok().as_ref().and_then(payments::obstacle),
            has_products: !products?.items.is_empty(),
            newest_drop,
            followers: creator.as_ref().map_or(0, |creator| creator.follower_count),
            look: creator.map(|creator| creator.look).unwrap_or_default(),
            has_second_factor: methods.ok().is_none_or(|methods| methods.second_factor),
        })
    }

    pub fn has_drops(&self) -> bool {
        self.newest_drop.is_some()
    }

    /// Empty when all steps are done. Sharing has worked once somebody follows.
    pub fn checklist(&self) -> Vec<Step> {
        let mut steps = vec![
            Step::new("checklist-profile", "/studio/profile#profile", self.has_profile),
            Step::new("checklist-seller", "/studio/seller-details#seller", self.has_seller_details),
        ];
        if self.uses_connect {
            let step = Step::new("checklist-payouts", "/studio/payments", self.payment_obstacle.is_none());
            steps.push(Step { note: self.payment_obstacle.map(t), ..step });
        }

        let share_url = match &self.newest_drop {
            Some(drop) => format!("/studio/drops/{}/share", drop.id),
            None => "/studio/drops/new".to_owned(),
        };
        let share = Step::new("checklist-share", &share_url, self.has_drops() && self.followers > 0);
        steps.push(Step::new("checklist-product", "/studio/products/new", self.has_products));
        steps.push(Step::new("checklist-drop", "/studio/drops/new", self.has_drops()));
        steps.push(Step { note: Some(t("checklist-share-note")), ..share });

        // The default look is a fine choice, so that step alone does not keep the checklist.
        if steps.iter().all(|step| step.is_done) {
            return Vec::new();
        }
        steps.insert(0, Step::new("checklist-look", "/studio/look", self.look != Look::default()));
        steps
    }

    /// What is missing for selling, once no checklist asks for it.
    pub fn tasks(&self) -> Vec<Task> {
        let mut tasks = Vec::new();
        if self.payment_obstacle.is_some() {
            tasks.push(Task::new("alert", t("task-payouts"), "/studio/payments"));
        }
        if self.takes_only_cards {
            tasks.push(Task::new("alert", t("task-cards-only"), "/studio/payments"));
        }
        if !self.has_seller_details {
            tasks.push(Task::new("card", t("checklist-seller"), "/studio/seller-details#seller"));
        }
        tasks
    }
}

pub fn about_orders(counts: &SalesCounts) -> Vec<Task> {
    let mut tasks = Vec::new();
    if counts.open_disputes > 0 {
        let label = text("task-disputes").with("count", counts.open_disputes).to_string();
        tasks.push(Task::new("alert", &label, "/studio/orders?status=disputed"));
    }
    if counts.open_withdrawals > 0 {
        let label = text("task-withdrawals").with("count", counts.open_withdrawals).to_string();
        tasks.push(Task::new("money", &label, "/studio/orders?status=withdrawn"));
    }
    tasks
}

/// The addresses whose unshipped orders together exceed a limit.
pub async fn about_addresses(context: &RequestContext, to_ship: u64) -> Vec<Task> {
    let url = "/studio/shipping/shared-addresses";
    let unchecked = || vec![Task::new("pin", t("shared-task-check"), url)];
    if to_ship < 2 {
        return Vec::new();
    }
    if to_ship > COMPARED_ORDERS_MAX {
        return unchecked();
    }

    let list = context.api().get(op::ListOwnSharedAddresses::new().with_query(Page::first(ADDRESSES_MAX)));
    let Ok(Ok(groups)) = tokio::time::timeout(COMPARING_MAX, list).await else { return unchecked() };

    let mut tasks = Vec::new();
    for group in groups.items.iter().filter(|group| group.over_limit) {
        let label = text("shared-task").with("count", group.order_count).to_string();
        tasks.push(Task { detail: Some(t("shared-task-detail").to_owned()), ..Task::new("alert", &label, url) });
    }
    tasks
}

/// Reminds of last month's receipts, long before they lose their addresses.
pub async fn about_receipts(context: &RequestContext) -> Option<Task> {
    let today = context.now().to_zoned_datetime(TimeZone::UTC).date();
    let month = today.first_of_month().yesterday().ok()?.strftime("%Y-%m").to_string();
    let earnings = context.api().get(op::ReadOwnEarnings::new().with_query(OfMonth::new(Some(&month)))).await.ok()?;
    if earnings.totals.is_empty() {
        return None;
    }

    let task = Task::new("money", t("task-receipts"), &format!("/studio/earnings?month={month}#receipts"));
    Some(Task { detail: Some(t("earnings-receipts-note").to_owned()), ..task })
}
