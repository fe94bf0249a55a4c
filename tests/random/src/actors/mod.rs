//! Carries steps out, as their people would through the API and the pages.

mod after_sale;
pub mod bank;
mod checkout;
mod codes;
mod follow;
mod guest;
mod link_sale;
mod manage;
mod operate;
mod outside;
mod parcels;
mod publish;
mod shelf;
mod skus;
mod staff;
mod visit;
mod vouch;
mod write;

use livedrop_proto::rest::orders::OrderStatus;

use crate::memory::Memory;
use crate::site::{Response, Site};
use crate::steps::{Sight, Step};
use crate::view::View;

/// A shorter silence is no outage.
const OUTAGE_SECONDS_MIN: i64 = 4;

pub use after_sale::GOODWILL_CENTS;

/// What a step has done.
pub struct Act {
    /// For the story, without a full stop.
    pub sentence: String,
    /// The code with which the shop has refused it.
    pub refusal: Option<String>,
    /// The order that it was about.
    pub order_id: Option<String>,
}

pub struct Actor<'a> {
    pub site: &'a Site,
    pub view: &'a View,
    pub memory: &'a mut Memory,
}

impl Act {
    fn done(sentence: String) -> Self {
        Act { sentence, refusal: None, order_id: None }
    }

    fn answered(sentence: String, response: &Response) -> Self {
        Act { sentence, refusal: response.refusal(), order_id: None }
    }

    fn is_accepted(&self) -> bool {
        self.refusal.is_none()
    }
}

impl Actor<'_> {
    /// Returns `None` if the step finds nothing to act on.
    pub fn perform(&mut self, step: &Step) -> Option<Act> {
        let view = self.view;
        match step {
            Step::Publish { drop, plan } => Some(self.publish(*drop, plan)),
            Step::Manage { drop, action } => self.manage(view.drops.get(drop)?, action),
            Step::Visit { buyer, .. } | Step::Look { who: buyer, .. } if self.memory.disabled.contains(buyer) => None,
            Step::Visit { buyer, drop, action } => self.visit(*buyer, view.drops.get(drop)?, action),
            Step::Checkout { .. } if step.buyer().is_some_and(|buyer| self.memory.closed.contains(&buyer)) => None,
            Step::Checkout { order: which, action } => {
                let order = view.choose(*which, OrderStatus::Reserved)?;
                let act = self.check_out(&view.drops[&which.drop], order, action)?;
                Some(Act { order_id: Some(order.id.clone()), ..act })
            }
            Step::AfterSale { order: which, action } => {
                let order = view.choose(*which, OrderStatus::Confirmed)?;
                let act = self.after_sale(&view.drops[&which.drop], order, action)?;
                Some(Act { order_id: Some(order.id.clone()), ..act })
            }
            Step::Outside { order: which, status, action } => {
                let order = view.choose(*which, *status)?;
                let act = self.in_own_checkout(&view.drops[&which.drop], order, *action);
                Some(Act { order_id: Some(order.id.clone()), ..act })
            }
            Step::Bank { buyer, action } => self.at_bank(*buyer, *action),
            Step::HandOver { to, way } => self.hand_over(*to, *way),
            Step::Vouch { who, by_link } => self.vouch(*who, *by_link),
            Step::Follow { buyer, seller, action } => self.follow(*buyer, *seller, *action),
            Step::Operate(action) => self.operate(action),
            Step::Look { who, drop, at } => {
                let seller = view.drops.get(drop)?.seller;
                Some(Act::done(match at {
                    Sight::DropPage => format!("{who} opens the page of {drop}"),
                    Sight::OwnOrders => format!("{who} opens their orders of {drop}"),
                    Sight::Studio => format!("{seller} looks at {drop} in the studio"),
                    Sight::Search => format!("{who} searches for the products of {seller}"),
                }))
            }
            Step::Outage { seconds } => {
                let until_date = view.next_date().map_or(i64::MAX, |date| date - view.now - 1);
                let seconds = until_date.min(*seconds);
                if seconds < OUTAGE_SECONDS_MIN {
                    return None;
                }
                self.site.be_down_for(seconds);
                Some(Act::done(format!("The shop is down for {seconds} seconds")))
            }
            Step::Wait { seconds } => {
                let until_deadline = view.next_deadline().map_or(i64::MAX, |deadline| deadline - view.now);
                let seconds = until_deadline.min(*seconds);
                // The last second is the one that follows every step.
                self.site.advance(seconds - 1);
                Some(Act::done(format!("{seconds} seconds pass")))
            }
        }
    }
}
