//! What the overview asks a creator to do: the steps of getting started, and what waits afterwards.

use livedrop_proto::rest::connect::PaymentRoute;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::planning::ListOwnProducts;
use livedrop_proto::rest::sales::SalesCounts;
use livedrop_proto::rest::studio::OwnDrops;
use livedrop_texts::{t, text};

use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::payments;

/// A step of the checklist.
pub struct Step {
    pub title: &'static str,
    pub note: &'static str,
    pub url: String,
    pub is_done: bool,
}

/// Something that waits for the creator.
pub struct Task {
    pub label: String,
    pub url: &'static str,
}

/// What a creator has set up.
pub struct Progress {
    has_profile: bool,
    has_seller_details: bool,
    /// Whether buyers pay into its own account. Otherwise the shop has nothing to set up for payouts.
    uses_connect: bool,
    /// The id of the text that says why paid drops cannot sell.
    payment_obstacle: Option<&'static str>,
    has_products: bool,
    newest_drop: Option<String>,
    pub followers: u64,
    has_second_factor: bool,
}

impl Progress {
    pub async fn load(context: &RequestContext, creator_id: &str) -> Result<Self, PageError> {
        let api = context.api();
        let (profile, details, payments, products, drops, creator, methods) = tokio::join!(
            api.get(op::ReadProfile::new()),
            api.get_optional(op::ReadSellerDetails::new()),
            api.get(op::ReadSellerPayments::new()),
            api.get(op::ListOwnProducts::new().with_query(ListOwnProducts::builder().limit(1).build())),
            api.get(op::ListOwnDrops::new().with_query(OwnDrops::builder().limit(1).build())),
            api.get(op::ReadCreatorWithLook::new(creator_id)),
            api.get(op::ReadSignInMethods::new()),
        );
        // What cannot be read is not asked for.
        Ok(Progress {
            has_profile: profile.ok().is_none_or(|profile| !profile.text.is_empty() || profile.picture.is_some()),
            has_seller_details: !matches!(details, Ok(None)),
            uses_connect: payments.as_ref().is_ok_and(|payments| payments.payment == PaymentRoute::Connect),
            payment_obstacle: payments.ok().as_ref().and_then(payments::obstacle),
            has_products: !products?.items.is_empty(),
            newest_drop: drops?.items.pop().map(|drop| drop.main_drop_id.unwrap_or(drop.id)),
            followers: creator.map(|creator| creator.follower_count).unwrap_or_default(),
            has_second_factor: methods.ok().is_none_or(|methods| methods.second_factor),
        })
    }

    pub fn has_drops(&self) -> bool {
        self.newest_drop.is_some()
    }

    /// Empty when all steps are done. Sharing has worked once somebody follows.
    pub fn checklist(&self) -> Vec<Step> {
        let step =
            |title, note, url: &str, is_done| Step { title: t(title), note: t(note), url: url.to_owned(), is_done };
        let share_url = self.newest_drop.as_ref().map(|id| format!("/studio/drops/{id}/share"));
        let payouts_note = self.payment_obstacle.unwrap_or("connect-lead");
        let mut steps = vec![
            step("checklist-profile", "checklist-profile-note", "/studio/profile", self.has_profile),
            step("checklist-seller", "checklist-seller-note", "/studio/seller-details", self.has_seller_details),
            step("checklist-product", "checklist-product-note", "/studio/products/new", self.has_products),
            step("checklist-drop", "checklist-drop-note", "/studio/drops/new", self.has_drops()),
            step(
                "checklist-share",
                "checklist-share-note",
                share_url.as_deref().unwrap_or("/studio/drops/new"),
                self.has_drops() && self.followers > 0,
            ),
        ];
        if self.uses_connect {
            steps.insert(
                2,
                step("checklist-payouts", payouts_note, "/studio/payments", self.payment_obstacle.is_none()),
            );
        }
        if steps.iter().all(|step| step.is_done) { Vec::new() } else { steps }
    }

    /// What is missing in the creator's settings, except what the checklist asks for.
    pub fn tasks(&self, has_checklist: bool) -> Vec<Task> {
        let tasks = [
            ((self.payment_obstacle.is_some() && !has_checklist).then_some("task-payouts"), "/studio/payments"),
            ((!self.has_seller_details && !has_checklist).then_some("checklist-seller"), "/studio/seller-details"),
            ((!self.has_second_factor).then_some("task-second-factor"), "/settings/sign-in"),
        ];
        tasks.into_iter().filter_map(|(id, url)| Some(Task { label: t(id?).to_owned(), url })).collect()
    }
}

pub fn about_orders(counts: &SalesCounts) -> Vec<Task> {
    let tasks = [
        ("task-disputes", counts.open_disputes, "/studio/orders?status=disputed"),
        ("task-withdrawals", counts.open_withdrawals, "/studio/orders?status=withdrawn"),
        ("task-to-ship", counts.to_ship, "/studio/shipping"),
    ];
    let task = |(id, count, url)| Task { label: text(id).with("count", count).to_string(), url };
    tasks.into_iter().filter(|(_, count, _)| *count > 0).map(task).collect()
}
