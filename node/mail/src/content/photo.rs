//! The photos in mails. Many mail programs cannot crop, so each is shown whole, at a width that follows from its shape.

use livedrop_domain::catalogue::pictures;
use livedrop_domain::catalogue::products::{self, Product};
use livedrop_domain::people::sellers;
use livedrop_domain::selling::drops::{self, Drop};
use livedrop_domain::{FatalError, PictureId, View};
use livedrop_proto::input::is_displayable;
use livedrop_proto::rest::look::Banner;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Photo {
    Uploaded {
        id: PictureId,
        width: u32,
        height: u32,
    },
    /// A URL on another site. Its shape is unknown.
    Elsewhere(String),
}

impl Photo {
    /// `None` if it is taken down or gone.
    pub fn uploaded(view: &dyn View, id: PictureId) -> Result<Option<Photo>, FatalError> {
        if sellers::is_picture_hidden(view, id)? {
            return Ok(None);
        }
        let file = pictures::get(view, id)?.and_then(|picture| picture.file);
        Ok(file.map(|file| Photo::Uploaded { id, width: file.width.max(1), height: file.height.max(1) }))
    }

    /// The photo that the drop's page shows for an item. The caller has checked that the drop is not taken down.
    pub fn of_item(view: &dyn View, drop: &Drop, sku: &str) -> Result<Option<Photo>, FatalError> {
        let index = drop.item_terms().iter().position(|terms| terms.sku == sku);
        if let Some(index) = index
            && drops::is_item_taken_down(view, drop, index)?
        {
            return Ok(None);
        }

        let terms = index.map(|index| &drop.item_terms()[index]);
        let product_id = terms.map_or(drop.product_id, |terms| terms.product_id);
        let Some(product) = products::get(view, product_id)? else { return Ok(None) };
        if sellers::is_product_hidden(view, &product)? {
            return Ok(None);
        }
        match terms.and_then(|terms| terms.picture_id) {
            Some(id) if product.pictures().contains(&id) => Photo::uploaded(view, id),
            _ => Photo::of_variant(view, &product, drop.variant_name(sku).unwrap_or(sku)),
        }
    }

    fn of_variant(view: &dyn View, product: &Product, variant: &str) -> Result<Option<Photo>, FatalError> {
        if let Some(photo) = product.image_url_of(variant).and_then(Photo::elsewhere) {
            return Ok(Some(photo));
        }
        match product.pictures().first() {
            Some(id) => Photo::uploaded(view, *id),
            None => Ok(product.shared_image_url().and_then(Photo::elsewhere)),
        }
    }

    fn elsewhere(url: &str) -> Option<Photo> {
        (is_displayable(url) && !url.contains(char::is_control)).then(|| Photo::Elsewhere(url.to_owned()))
    }

    /// The URL in the shop at `public_url`, for an uploaded photo with one of the widths that are served.
    pub fn url(&self, public_url: &str, width: u32) -> String {
        match self {
            Photo::Uploaded { id, .. } => format!("{public_url}/pictures/{id}/{width}"),
            Photo::Elsewhere(url) => url.clone(),
        }
    }

    /// Whether it has the shape and the size of a banner.
    pub fn is_wide(&self) -> bool {
        match self {
            Photo::Uploaded { id, width, height } => Banner::new(id.to_string(), *width, *height).can_be_cropped(),
            Photo::Elsewhere(_) => false,
        }
    }

    /// Its width in pixels within a box of this size. It is never enlarged.
    pub fn width_in(&self, box_width: u32, box_height: u32) -> u32 {
        match self {
            Photo::Uploaded { width, height, .. } => (box_height * width / height).min(*width).clamp(1, box_width),
            Photo::Elsewhere(_) => box_width.min(box_height),
        }
    }

    /// Its percentage of the width of a row, at which all photos of the row are equally high.
    pub fn share_of(&self, row: &[Photo]) -> f64 {
        let total: f64 = row.iter().map(Photo::ratio).sum();
        (self.ratio() / total * 10_000.0).floor() / 100.0
    }

    fn ratio(&self) -> f64 {
        match self {
            Photo::Uploaded { width, height, .. } => f64::from(*width) / f64::from(*height),
            Photo::Elsewhere(_) => 1.0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_photo_of_any_shape_fits_its_box() {
        for (width, height, shown) in [(8_000, 4_000, 560), (1_000, 2_000, 210), (40, 20, 40), (1, 8_000, 1)] {
            let photo = Photo::Uploaded { id: PictureId::from_u128(1), width, height };
            assert_eq!(photo.width_in(560, 420), shown, "{width} × {height}");
        }
    }
}
