//! The photos and the description of a drop, for news to followers.

use livedrop_domain::drops::{self, Drop, ItemTerms};
use livedrop_domain::messaging::{self, Kind};
use livedrop_domain::products::{self, Product};
use livedrop_domain::{FatalError, PictureId, View};
use livedrop_proto::input::{is_displayable, single_line};

use crate::search::representative;

/// One large photo, and a row of small ones.
const PHOTOS_MAX: usize = 4;
/// The items that are searched for photos. Their products are read for each recipient.
const ITEMS_EXAMINED: usize = 12;
/// The most characters of a description. That of a product can be much longer than a mail should be.
const DESCRIPTION_MAX: usize = drops::DESCRIPTION_MAX;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Showcase {
    /// The cover comes first.
    pub photos: Vec<Photo>,
    /// The lines of the description. Templates quote them, so that none can pass for words of the shop.
    pub lines: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Photo {
    source: Source,
    /// The name of its product.
    pub name: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum Source {
    Uploaded(PictureId),
    Url(String),
}

impl Photo {
    /// The URL in the shop at `public_url`, for an uploaded photo with one of the widths that are served.
    pub fn url(&self, public_url: &str, width: u32) -> String {
        match &self.source {
            Source::Uploaded(id) => format!("{public_url}/pictures/{id}/{width}"),
            Source::Url(url) => url.clone(),
        }
    }
}

impl Showcase {
    /// Every news has the photos. The description is in the announcement, or in other news if the drop had none.
    pub fn of(view: &dyn View, drop: &Drop, kind: Kind) -> Result<Self, FatalError> {
        let mut showcase = Showcase::default();
        if kind == Kind::Draw {
            return Ok(showcase);
        }
        let items = drop.item_terms();
        let cover = items.iter().position(|terms| drop.options.cover_sku.as_ref() == Some(&terms.sku));
        for index in cover.into_iter().chain(0..items.len()).take(ITEMS_EXAMINED) {
            if showcase.photos.len() < PHOTOS_MAX
                && !drops::is_item_taken_down(view, drop, index)?
                && let Some(product) = products::get(view, items[index].product_id)?
            {
                showcase.add(item_photo(&items[index], &product), &product);
            }
        }
        let mut description = drop.options.description.clone();
        let is_one_product = items.iter().all(|terms| terms.product_id == representative(drop));
        if is_one_product && let Some(product) = products::get(view, representative(drop))? {
            for picture in product.pictures() {
                showcase.add(Some(Source::Uploaded(*picture)), &product);
            }
            if showcase.photos.is_empty() {
                showcase.add(product.image_url.as_deref().and_then(elsewhere), &product);
            }
            description = description.or(Some(product.description));
        }
        if kind == Kind::Published || messaging::broadcast(view, drop.id, Kind::Published)?.is_none() {
            showcase.lines = lines(&description.unwrap_or_default());
        }
        Ok(showcase)
    }

    fn add(&mut self, source: Option<Source>, product: &Product) {
        if let Some(source) = source
            && self.photos.len() < PHOTOS_MAX
            && self.photos.iter().all(|photo| photo.source != source)
        {
            self.photos.push(Photo { source, name: super::name(&product.name) });
        }
    }
}

/// The photo that the drop's page shows for an item.
fn item_photo(terms: &ItemTerms, product: &Product) -> Option<Source> {
    let chosen = terms.picture_id.filter(|id| product.pictures().contains(id));
    let variant = terms.variant.as_deref().unwrap_or(&terms.sku);
    chosen
        .map(Source::Uploaded)
        .or_else(|| product.image_url_of(variant).and_then(elsewhere))
        .or_else(|| product.pictures().first().copied().map(Source::Uploaded))
        .or_else(|| product.shared_image_url().and_then(elsewhere))
}

fn elsewhere(url: &str) -> Option<Source> {
    is_displayable(url).then(|| Source::Url(url.to_owned()))
}

/// Without control characters, and with one empty line between paragraphs.
fn lines(description: &str) -> Vec<String> {
    let shown = match description.char_indices().nth(DESCRIPTION_MAX) {
        Some((end, _)) => format!("{}…", &description[..end]),
        None => description.to_owned(),
    };
    let mut lines: Vec<String> = shown.trim().lines().map(|line| single_line(line).trim().to_owned()).collect();
    lines.dedup_by(|line, earlier| line.is_empty() && earlier.is_empty());
    lines
}
