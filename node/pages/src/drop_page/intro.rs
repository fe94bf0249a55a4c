//! The top of a drop's page: the title and the creator's own words, and above a grid also the cover and the terms.

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::models::Drop;

use super::Listing;
use crate::render::user_text::UserText;
use crate::views::drop_view::DropView;
use crate::views::product_image::ProductImage;

/// How many characters fit into two lines on a phone. The styles shorten only what is longer, so that nothing is hidden
/// on a page without "Read more".
const SHORT_TITLE_MAX: usize = 44;
const SHORT_DESCRIPTION_MAX: usize = 80;

pub fn is_long_title(title: &str) -> bool {
    title.chars().count() > SHORT_TITLE_MAX
}

fn is_long_description(description: &str) -> bool {
    description.chars().count() > SHORT_DESCRIPTION_MAX || description.contains('\n')
}

/// The drop's description, with the way to read all of it.
#[derive(Template)]
#[template(path = "drop/words.html")]
pub struct Words<'a> {
    description: Option<UserText<'a>>,
    is_shortened: bool,
}

impl HtmlSafe for Words<'_> {}

impl<'a> Words<'a> {
    pub fn new(drop: &'a Drop) -> Self {
        let description = drop.description.as_deref();
        Words { description: description.map(UserText), is_shortened: description.is_some_and(is_long_description) }
    }
}

/// All that is above a grid. It leaves room for a row of photos with their prices on a phone's first screen.
#[derive(Template)]
#[template(path = "drop/intro.html")]
pub struct Intro<'a> {
    listing: &'a Listing,
    drop: &'a DropView,
    cover_url: Option<String>,
    has_long_title: bool,
    words: Words<'a>,
    /// Shipping and tax in one line; empty without them.
    terms: String,
}

impl<'a> Intro<'a> {
    pub fn new(listing: &'a Listing, drop: &'a DropView, terms: String) -> Self {
        // It has the size of the tiles, one of which shows the same photo, so that the browser loads it once.
        let cover_url = ProductImage::cover_of(&listing.drop).map(|cover| cover.url(480));
        let has_long_title = is_long_title(listing.drop.name());
        let mut words = Words::new(&listing.drop);
        words.is_shortened |= has_long_title;
        Intro { listing, drop, cover_url, has_long_title, words, terms }
    }
}
