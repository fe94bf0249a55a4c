//! The proportions of the photos in a grid. All tiles have the same, which are known before a photo has arrived, so
//! that the rows are even and nothing moves. A photo with other proportions is shown whole within them.

use livedrop_proto::rest::items::ItemDetails;

use crate::serving::request_context::RequestContext;

/// Only the first tiles are asked, since each takes a read whenever the drop changes.
const SAMPLED_TILES: usize = 7;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TileShape {
    /// The value of the attribute `data-ratio`.
    pub name: &'static str,
    /// The height in percent of the width.
    height: u64,
}

const SQUARE: TileShape = TileShape { name: "1:1", height: 100 };

/// The formats of cameras and phones, so that most photos fill their tile.
const SHAPES: [TileShape; 6] = [
    TileShape { name: "3:2", height: 67 },
    TileShape { name: "4:3", height: 75 },
    SQUARE,
    TileShape { name: "4:5", height: 125 },
    TileShape { name: "3:4", height: 133 },
    TileShape { name: "2:3", height: 150 },
];

impl TileShape {
    /// The size of a photo on another site is unknown, so only uploaded photos count.
    pub fn of(context: &RequestContext, items: &[ItemDetails], tiles: &[Vec<usize>]) -> Self {
        let pictures = tiles.iter().take(SAMPLED_TILES).filter_map(|tile| items[tile[0]].picture_id.as_deref());
        TileShape::of_pictures(context, pictures)
    }

    pub fn of_pictures<'a>(context: &RequestContext, picture_ids: impl Iterator<Item = &'a str>) -> Self {
        let sizes = picture_ids.take(SAMPLED_TILES).filter_map(|id| context.api().picture_size(id));
        let heights = sizes.map(|(width, height)| u64::from(height) * 100 / u64::from(width.max(1)));
        TileShape::nearest_to_median(heights.collect())
    }

    fn nearest_to_median(mut heights: Vec<u64>) -> Self {
        heights.sort_unstable();
        let Some(&median) = heights.get(heights.len() / 2) else { return SQUARE };
        SHAPES.into_iter().min_by_key(|shape| shape.height.abs_diff(median)).unwrap_or(SQUARE)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tiles_have_the_shape_of_most_photos() {
        for (heights, name) in [
            (vec![], "1:1"),
            (vec![66, 133, 133], "3:4"),
            (vec![125, 66], "4:5"),
            (vec![75, 150, 75], "4:3"),
            (vec![900], "2:3"),
            (vec![0], "3:2"),
        ] {
            assert_eq!(TileShape::nearest_to_median(heights).name, name);
        }
    }
}
