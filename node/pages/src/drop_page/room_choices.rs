//! An entrant's choices in the cart bar. They are shaped like the lines of a cart, so that `cart.js` handles them too.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::entries::CHOICES_MAX;

use super::{Listing, items};
use crate::engine::RoomEntry;
use crate::render::format;
use crate::shop::feedback::Action;
use crate::views::drop_view::render;

#[derive(Template)]
#[template(path = "drop/room_choices.html")]
pub struct RoomChoices {
    choices: Vec<Chosen>,
}

impl HtmlSafe for RoomChoices {}

struct Chosen {
    index: usize,
    label: String,
    picture: String,
    price: String,
    /// HTML, which the grid shows too.
    controls: String,
}

#[derive(Template)]
#[template(path = "drop/choice_controls.html")]
struct ChoiceControls<'a> {
    /// From 1.
    number: usize,
    sku: &'a str,
    label: &'a str,
    url: String,
}

impl RoomChoices {
    pub fn new(listing: &Listing, entry: &RoomEntry) -> Self {
        let chosen = |(at, &index): (usize, &usize)| {
            let item = listing.items.get(index)?;
            let label = items::label(item);
            let url = format!("{}{}", Action::Cart.url(&listing.drop.id), listing.anchor(index));
            let controls = render(&ChoiceControls { number: at + 1, sku: &item.sku, label: &label, url });
            Some(Chosen {
                index,
                label,
                picture: items::picture_url(item, 160),
                price: format::money(&item.price),
                controls,
            })
        };
        RoomChoices { choices: entry.choices.iter().enumerate().filter_map(chosen).collect() }
    }

    /// The HTML of each choice, by the index of its item.
    pub fn controls(&self) -> impl Iterator<Item = (usize, &str)> {
        self.choices.iter().map(|choice| (choice.index, choice.controls.as_str()))
    }
}
