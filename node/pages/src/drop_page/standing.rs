//! The statement of where a visitor stands, with the photos and prices that a page adds to it.
//!
//! It is shown twice: in full as the [`Verdict`] at the top of the page, and as one [`StandingLine`] in the dock. With a
//! waiting room, both are pushed again when it changes.

use askama::Template;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use livedrop_pages_interface::statement::{Stage, Statement, WonLine};
use livedrop_proto::rest::Money;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_proto::rest::models::Drop;

use super::items;
use super::pick_list::{item_name, open_picks};
use super::sale::{full_name, statement_of};
use crate::engine::{Pick, Picks};
use crate::render::format;
use crate::render::html::{HtmlText, t};
use crate::render::layout::Frame;
use crate::serving::request_context::RequestContext;
use crate::views::drop_view::has_items;
use crate::views::product_image::ProductImage;
use crate::views::running_cart::deadline;

/// The photos of missed picks that fit beside their sentence on a phone.
const MISSED_PICTURES_MAX: usize = 3;

/// Equal values look the same, and so need no update.
#[derive(Default, PartialEq)]
pub struct Standing {
    /// Absent for a visitor without picks.
    statement: Option<Statement>,
    prizes: Vec<Prize>,
    /// For a winner. Others see the list of their picks.
    missed_pictures: Vec<String>,
    /// The size and the quantity of the only pick in a drop of one product, for a page without the list of picks.
    choice: Vec<HtmlText>,
    draw_time: Option<HtmlText>,
}

#[derive(PartialEq)]
struct Prize {
    name: String,
    picture: String,
    quantity: u32,
    price: String,
    pick_number: Option<u64>,
}

#[derive(Template)]
#[template(path = "drop/verdict.html")]
pub struct Verdict<'a> {
    frame: Frame,
    drop_id: &'a str,
    standing: &'a Standing,
    has_forms: bool,
}

impl HtmlSafe for Verdict<'_> {}

#[derive(Template)]
#[template(path = "drop/standing.html")]
pub struct StandingLine<'a> {
    drop_id: &'a str,
    standing: &'a Standing,
    /// Whether it comes with a cart bar, which has a winner's timer and button.
    is_beside_cart: bool,
    now: Timestamp,
}

impl HtmlSafe for StandingLine<'_> {}

impl Standing {
    /// `drop` is absent while it is taken down. `is_settled` must not have been read after `picks`.
    pub fn new(drop: Option<&Drop>, is_settled: bool, picks: Option<&Picks>, now: Timestamp) -> Self {
        let Some(picks) = picks else { return Standing::default() };
        let Some(drop) = drop else {
            return Standing { statement: Some(Statement::taken_down()), ..Standing::default() };
        };
        let Some(statement) = statement_of(drop, is_settled, picks, now) else { return Standing::default() };

        let mut standing = Standing::default();
        match statement.stage {
            Stage::Won { .. } => standing.add_photos(drop, &statement),
            Stage::InRoom | Stage::InDraw | Stage::Waiting if !has_items(drop) => standing.add_choice(drop, picks),
            _ => {}
        }
        if let Some(draw) = &drop.draw
            && statement.stage == Stage::InDraw
        {
            standing.draw_time = Some(t("drop-draw-at").with("time", format::near(&draw.round_at)));
        }

        standing.statement = Some(statement);
        standing
    }

    pub fn verdict<'a>(&'a self, context: &RequestContext, drop_id: &'a str) -> Verdict<'a> {
        Verdict { frame: context.frame(), drop_id, standing: self, has_forms: true }
    }

    pub fn line<'a>(&'a self, context: &RequestContext, drop_id: &'a str, is_beside_cart: bool) -> StandingLine<'a> {
        StandingLine { drop_id, standing: self, is_beside_cart, now: context.current_time() }
    }

    pub fn statement(&self) -> Option<&Statement> {
        self.statement.as_ref()
    }

    pub fn has_result(&self) -> bool {
        self.statement.as_ref().is_some_and(|statement| !matches!(statement.stage, Stage::InRoom | Stage::InDraw))
    }

    pub fn order_id(&self) -> Option<&str> {
        self.statement.as_ref()?.order_id()
    }

    fn add_photos(&mut self, drop: &Drop, statement: &Statement) {
        self.prizes = statement.won.iter().filter_map(|won| Prize::new(drop, won)).collect();
        if let Some(missed) = &statement.missed {
            let shown = missed.items.iter().take(MISSED_PICTURES_MAX);
            self.missed_pictures = shown.map(|index| picture_url(drop, *index, 160)).collect();
            // The sizes of a product have one photo.
            self.missed_pictures.dedup();
        }
    }

    fn add_choice(&mut self, drop: &Drop, picks: &Picks) {
        let open: Vec<&Pick> = open_picks(picks).collect();
        let [only] = open.as_slice() else { return };

        if drop.items.get(only.item).is_some_and(|item| item.sku != DEFAULT_SKU) {
            self.choice.push(t("picks-only").with("item", item_name(drop, only.item)));
        }
        if only.quantity > 1 {
            self.choice.push(t("picks-quantity").with("count", only.quantity.saturating_sub(only.offered)));
        }
    }
}

impl Prize {
    fn new(drop: &Drop, won: &WonLine) -> Option<Self> {
        let index = drop.items.iter().position(|item| item.sku == won.line.sku)?;
        Some(Prize {
            name: full_name(drop, index),
            // A grid has loaded this size already.
            picture: picture_url(drop, index, 480),
            quantity: won.line.quantity,
            price: format::money(&Money { amount: won.line.amount, currency: drop.product.price.currency.clone() }),
            pick_number: won.pick_number.map(|number| number as u64),
        })
    }

    fn which_pick(&self) -> HtmlText {
        t("standing-your-pick").with("place", format::ordinal(self.pick_number.unwrap_or(1)))
    }
}

impl Verdict<'_> {
    /// For a reader who is not signed in, and so can change nothing.
    pub fn read_only(self) -> Self {
        Verdict { has_forms: false, ..self }
    }

    /// The statement. Of what is past, the line in the dock is enough.
    fn shown(&self) -> Option<&Statement> {
        let statement = self.standing.statement.as_ref()?;
        match statement.stage {
            Stage::InRoom | Stage::InDraw | Stage::Won { .. } | Stage::Waiting => Some(statement),
            Stage::Outside | Stage::Ordered { .. } | Stage::Over => None,
        }
    }
}

impl StandingLine<'_> {
    fn deadline(&self, expires_at: &Time) -> HtmlText {
        deadline(self.now, expires_at)
    }
}

fn picture_url(drop: &Drop, index: usize, width: u32) -> String {
    if let Some(details) = drop.item_details.get(index) {
        return items::picture_url(details, width);
    }
    let product = &drop.product;
    let image_url = product.image_url.as_deref();
    ProductImage { name: &product.name, pictures: &product.pictures, image_url, more_image_urls: &[] }.url(width)
}
