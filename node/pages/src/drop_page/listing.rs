//! What anybody can read about a drop.

use jiff::Timestamp;
use livedrop_proto::rest::draws::DrawStatus;
use livedrop_proto::rest::drops::{DropAccess, DropStage, DropStatus, ListDrops};
use livedrop_proto::rest::items::ItemDetails;
use livedrop_proto::rest::models::{Creator, Drop, Product};
use livedrop_proto::rest::operations as op;

use super::items::Availability;
use super::next_run::NextRun;
use super::terms_excerpt::TermsExcerpt;
use super::tile_shape::TileShape;
use super::{hero, items, load_drop, shown_prices, tile};
use crate::render::layout::Frame;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;
use crate::views::banner::Banner;
use crate::views::drop_view::{advertised_prices, has_items, price_range};
use crate::views::gallery::Shape;
use crate::views::links::Links;

/// From so many tiles on, buyers look for an item by its name.
const LARGE_GRID_TILES: usize = 40;

/// A drop with its product and creator. Only insiders can load one that is taken down, so that must not be shared.
pub struct Listing {
    pub drop: Drop,
    /// The drop's product; while that is taken down, the first that is still on sale.
    pub product: Product,
    pub items: Vec<ItemDetails>,
    /// The indexes of the items on each tile of the grid.
    pub tiles: Vec<Vec<usize>>,
    pub tile_shape: TileShape,
    pub banner: Banner,
    /// See [`shown_prices`].
    pub prices: String,
    /// Absent once the account is closed; buyers still look at past drops.
    pub creator: Option<Creator>,
    /// The id of a drop in which some can buy the same product already, and who they are.
    pub early_access: Option<(String, DropAccess)>,
    /// For early access: the id of its main drop, if that serves the entrants of a waiting room or a draw first.
    pub main_with_entrants: Option<String>,
    pub next_run: Option<NextRun>,
    pub own_terms: Option<TermsExcerpt>,
    /// Of the product's first photo.
    pub shape: Shape,
    /// The readable links of the drop and its creator.
    pub path: String,
    pub creator_path: String,
    loaded_at: Timestamp,
}

impl Listing {
    pub fn is_waitlist_open(&self, sku: &str) -> bool {
        self.drop.blocked_items.iter().all(|blocked| blocked.sku != sku || blocked.waitlist_open)
    }

    pub async fn load(context: &RequestContext, drop: Drop) -> Result<Self, PageError> {
        let (product, creator, early_access, main_with_entrants, next_run, own_terms, links) = tokio::join!(
            read_product(context, &drop),
            context.api().get_optional(op::ReadCreatorWithLook::new(&drop.creator_id)),
            find_early_access(context, &drop),
            find_main_with_entrants(context, &drop),
            NextRun::find(context, &drop),
            TermsExcerpt::load(context, &drop.creator_id),
            Links::load(context, [drop.id.as_str(), drop.creator_id.as_str()]),
        );
        let (path, creator_path) = (links.path(&drop.id), links.path(&drop.creator_id));
        let items = items::details(&drop);
        let tiles = tile::tiles(&items);
        let tile_shape = TileShape::of(context, &items, &tiles);
        let product = product?;
        let shape = Shape::of(context, &product);
        let creator = creator?;
        let own_banner = creator.as_ref().and_then(|creator| creator.look.banner.as_ref());
        let banner = hero::banner(context, &drop, own_banner, &items);

        Ok(Listing {
            prices: shown_prices::write(&drop),
            drop,
            product,
            items,
            tiles,
            tile_shape,
            banner,
            creator,
            early_access,
            main_with_entrants,
            next_run,
            own_terms,
            shape,
            path,
            creator_path,
            loaded_at: context.now(),
        })
    }

    /// Whether the drop has item details or a cart. Only then are there a grid and views of single items.
    pub fn has_items(&self) -> bool {
        has_items(&self.drop)
    }

    /// Whether the grid has a filter, and keeps the seller's order.
    pub fn has_large_grid(&self) -> bool {
        self.tiles.len() >= LARGE_GRID_TILES
    }

    /// The hero fills the first screen until the tiles can be pressed. On an open page, `grid.js` then shortens it.
    pub fn has_tall_hero(&self) -> bool {
        let room_opens_at = self.drop.waiting_room.as_ref().map(|room| room.opens_at.timestamp());
        self.drop.status == DropStatus::Upcoming && room_opens_at.is_none_or(|at| at > self.loaded_at)
    }

    pub fn availability(&self, index: usize) -> Availability {
        Availability::of(&self.drop, index, self.loaded_at)
    }

    /// The index of an item that is not taken down.
    pub fn shown_item(&self, sku: &str) -> Option<usize> {
        self.items.iter().position(|item| item.sku == sku && !item.taken_down)
    }

    /// What the items with these indexes cost, as far as they can still be bought.
    pub fn price_of(&self, indexes: &[usize]) -> String {
        price_range(&advertised_prices(&self.drop, indexes.iter().map(|index| (*index, &self.items[*index]))))
    }

    /// The indexes of the items that share a tile with this one.
    pub fn tile_of(&self, index: usize) -> Option<&[usize]> {
        self.tiles.iter().find(|tile| tile.contains(&index)).map(Vec::as_slice)
    }

    /// The place of an item in the grid, with its `#`.
    pub fn anchor(&self, index: usize) -> String {
        self.tile_of(index).map(|tile| format!("#item-{}", tile[0])).unwrap_or_default()
    }

    /// The frame of a whole page, in the creator's look.
    pub fn frame(&self, context: &RequestContext) -> Frame {
        context.frame().with_creator(self.creator.as_ref(), &self.creator_path)
    }

    pub fn creator_name(&self) -> &str {
        self.creator.as_ref().map_or_else(|| t("creator-former"), |creator| creator.display_name.as_str())
    }
}

async fn read_product(context: &RequestContext, drop: &Drop) -> Result<Product, PageError> {
    let cover = context.api().get(op::ReadProduct::new(&drop.product.id)).await;
    match (cover, drop.item_details.iter().find(|item| !item.taken_down)) {
        (Err(PageError::Refused(problem)), Some(item)) if problem.status == 404 => {
            context.api().get(op::ReadProduct::new(&item.product_id)).await
        }
        (cover, _) => cover,
    }
}

/// Early access matters only until everybody can buy.
async fn find_early_access(context: &RequestContext, drop: &Drop) -> Option<(String, DropAccess)> {
    let takes_entries = drop.draw.as_ref().is_some_and(|draw| draw.status == DrawStatus::Open);
    if drop.access.is_some() || !(drop.status == DropStatus::Upcoming || takes_entries) {
        return None;
    }
    let live = ListDrops {
        status: Some(DropStage::Live),
        public: Some(true),
        limit: Some(100),
        product_id: Some(drop.product.id.clone()),
        ..ListDrops::default()
    };
    let list = op::ListDrops::new().with_query(live);
    let others = context.api().get(list).await.ok()?.items.into_iter();
    others.filter(|other| other.status == DropStatus::Live).find_map(|other| Some((other.id, other.access?)))
}

async fn find_main_with_entrants(context: &RequestContext, drop: &Drop) -> Option<String> {
    let main = load_drop(context, drop.main_drop_id.as_deref()?).await.ok()?;
    (main.waiting_room.is_some() || main.draw.is_some()).then_some(main.id)
}
