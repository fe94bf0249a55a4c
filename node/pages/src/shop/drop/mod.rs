//! A drop's page. Its forms are handled in `actions`, and its parts are in `drop_page`.

mod from_stencils;

use askama::Template;
use axum::extract::Path;
use http::StatusCode;

use super::feedback::{Choice, Feedback};
use super::linked_code;
use crate::drop_page::{
    CartBar, Grid, GridFilter, ItemView, Listing, Panel, PersonalHtml, PublicPart, RELOAD_MIN_S, SharedDrop,
    SharedItem, Visitor,
};
use crate::orders::elsewhere;
use crate::render::layout::{Frame, Page};
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;
use crate::views::drop_view::awaits_room;
use crate::views::running_cart;

/// A waiter's page may stay open for days, so without JavaScript it reloads rarely.
const WAITER_RELOAD_MIN_S: i64 = 60;

#[derive(Template)]
#[template(path = "shop/drop.html")]
struct DropPage<'a> {
    frame: Frame,
    public: &'a PublicPart,
    personal: PersonalHtml,
    /// HTML for a cart in another drop.
    running_cart: String,
    /// HTML; absent on the view of one item.
    grid: Option<String>,
    /// The way from an item's view back to the grid, and the drop's name.
    back: Option<(&'a str, &'a str)>,
    /// The creator cannot buy, so the styles hide the buttons of the cached items.
    shows_own_items: bool,
    /// Whether the drop has a waiting room or a draw.
    takes_entries: bool,
    is_unlisted: bool,
    /// The content of the `refresh` that a browser without JavaScript gets.
    refresh: Option<String>,
}

/// What a drop's page has for one visitor.
struct PersonalParts {
    html: PersonalHtml,
    grid: Option<String>,
    is_creator: bool,
    refresh: Option<String>,
}

/// What a page shows: the whole drop, or one of its items.
#[derive(Clone, Copy)]
struct Shown<'a> {
    drop: &'a SharedDrop,
    item: Option<&'a SharedItem>,
}

impl<'a> Shown<'a> {
    fn item_view(self) -> Option<&'a ItemView> {
        self.item.map(|item| &item.view)
    }

    fn public(self) -> &'a PublicPart {
        self.item.map_or(&self.drop.public, |item| &item.public)
    }

    fn has_grid(self) -> bool {
        self.drop.listing.has_items() && self.item.is_none()
    }

    /// The grid for a link with a filter. It is rendered for this request alone, so no filter gets into the cache.
    fn filtered_grid(self, context: &RequestContext) -> Option<Grid> {
        if !self.has_grid() || !self.drop.listing.has_large_grid() {
            return None;
        }
        let (_, query) = context.address().split_once('?')?;
        let filter = GridFilter::from_query(query)?;
        Some(Grid::render(&self.drop.listing, Some(&filter)))
    }

    /// The dock has the orders of this drop and of its early access. The code of a link is named in the same place.
    fn running_cart(self, context: &RequestContext) -> String {
        let drop = &self.drop.listing.drop;
        let shown = [drop.id.as_str(), drop.early_drop_id.as_deref().unwrap_or_default()];
        running_cart::band(context, &shown) + &linked_code::band(context, &drop.creator_id)
    }

    fn cart_bar<'f>(self, context: &RequestContext, visitor: &Visitor, feedback: &'f Feedback) -> CartBar<'f> {
        let listing = &self.drop.listing;
        let sku = self.item_view().map(|item| item.sku.as_str());
        CartBar::new(context, listing, visitor, feedback, sku)
    }

    fn personal_html(
        self,
        context: &RequestContext,
        visitor: &Visitor,
        feedback: &Feedback,
        cart: &CartBar,
    ) -> PersonalHtml {
        PersonalHtml::new(context, &self.drop.listing, self.item_view(), visitor, feedback, cart)
    }

    fn page(self, context: &RequestContext, parts: PersonalParts) -> DropPage<'a> {
        let listing = &self.drop.listing;
        DropPage {
            frame: listing.frame(context),
            public: self.public(),
            personal: parts.html,
            running_cart: self.running_cart(context),
            grid: parts.grid,
            back: self.item_view().and_then(|item| Some((item.grid_url.as_deref()?, listing.drop.name()))),
            shows_own_items: parts.is_creator,
            takes_entries: listing.drop.waiting_room.is_some() || listing.drop.draw.is_some(),
            is_unlisted: listing.drop.is_unlisted(),
            refresh: parts.refresh,
        }
    }
}

/// The window that `embed.js` opens: the controls alone, which the embed fills in and clicks.
#[derive(Template)]
#[template(path = "shop/express.html")]
struct ExpressPage<'a> {
    frame: Frame,
    public: &'a PublicPart,
    panel: Panel<'a>,
    /// The origins that may do so, separated by spaces.
    sites: String,
}

pub async fn show(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    view(&context, &id, None).await
}

/// The page as it is opened by a link, whose query may preselect a size and a quantity, or name an item.
///
/// The link of a product leads to that product's view. That of the drop's own product is the link of the whole drop.
pub async fn view(context: &RequestContext, id: &str, product_id: Option<&str>) -> Result<Page, PageError> {
    let shared = SharedDrop::get(context, id).await?;
    let creator_id = &shared.listing.drop.creator_id;
    if let Some(redirect) = linked_code::redirect(context, creator_id) {
        return Ok(redirect);
    }
    Ok(linked_code::remember(context, creator_id, open(context, &shared, product_id).await?))
}

async fn open(context: &RequestContext, shared: &SharedDrop, product_id: Option<&str>) -> Result<Page, PageError> {
    let (listing, mut choice) = (&shared.listing, Choice::from_url(context.address()));
    if let Some(main_id) = &shared.opened_main_id {
        let choice = if listing.has_items() { choice } else { Choice::default() };
        return Ok(Page::redirect(&choice.url(main_id)));
    }
    let is_missing = listing.has_items() && choice.sku.as_deref().is_some_and(|sku| listing.shown_item(sku).is_none());
    choice.sku = choice.sku.or_else(|| first_sku(listing, product_id?));
    let visitor = Visitor::load(context, &listing.drop).await;
    if listing.drop.is_unlisted()
        && !visitor.is_creator
        && visitor.unpaid_orders.is_empty()
        && !visitor.is_in_line()
        && let Some(page) = Box::pin(elsewhere::explain_sale(context, &listing.drop)).await?
    {
        return Ok(page);
    }

    let notice = is_missing.then(|| t("item-not-found").to_owned());
    render(context, shared, &visitor, StatusCode::OK, &Feedback { choice, notice, ..Feedback::default() }).await
}

fn first_sku(listing: &Listing, product_id: &str) -> Option<String> {
    let item = listing.items.iter().find(|item| item.product_id == product_id)?;
    (product_id != listing.drop.product.id).then(|| item.sku.clone())
}

/// The page with the outcome of one of its forms.
pub async fn render(
    context: &RequestContext,
    shared: &SharedDrop,
    visitor: &Visitor,
    status: StatusCode,
    feedback: &Feedback,
) -> Result<Page, PageError> {
    let item = shared.item(context, feedback.choice.sku.as_deref()).await?;
    let shown = Shown { drop: shared, item: item.as_deref() };
    let filtered = shown.filtered_grid(context);
    if let Some(source) = shared.number
        && context.uses_stencils()
        && filtered.is_none()
    {
        return Ok(Page::written(status, from_stencils::write(context, shown, source, visitor, feedback)));
    }
    let cart = shown.cart_bar(context, visitor, feedback);
    let parts = PersonalParts {
        html: shown.personal_html(context, visitor, feedback, &cart),
        grid: shown.has_grid().then(|| filtered.as_ref().unwrap_or_else(|| shared.grid()).html(&cart)),
        is_creator: visitor.is_creator,
        refresh: refresh(context, shared, visitor),
    };
    Page::render_with_status(status, &shown.page(context, parts))
}

/// The URL of a form is no page to reload, and one with an anchor may only scroll. An entrant gets their result from both.
fn refresh(context: &RequestContext, shared: &SharedDrop, visitor: &Visitor) -> Option<String> {
    let drop = &shared.listing.drop;
    let awaits_result = visitor.awaits_result(drop, context.now());
    let in_line = visitor.refresh_after_s(context.now()).filter(|_| visitor.is_in_line());
    let in_line = in_line.map(|seconds| seconds.max(WAITER_RELOAD_MIN_S));
    let seconds = shared.public.reload_after_s.or(awaits_result.then_some(RELOAD_MIN_S)).or(in_line)?;
    match awaits_result {
        true => Some(format!("{seconds}; url=/drops/{}", drop.id)),
        false => (!context.is_form()).then(|| seconds.to_string()),
    }
}

pub async fn express(context: RequestContext, Path(id): Path<String>) -> Result<Page, PageError> {
    let shared = SharedDrop::get(&context, &id).await?;
    let listing = &shared.listing;
    let item = shared.item(&context, None).await?;
    let shown = Shown { drop: &shared, item: item.as_deref() };

    // The embed links to the items of such a drop, but it may have read the drop before it got them.
    let has_choice = listing.drop.has_cart() || listing.drop.item_details.len() > 1 || shown.has_grid();
    if has_choice || awaits_room(&listing.drop) {
        return Ok(Page::redirect(&Choice::from_url(context.address()).url(&id)));
    }
    let visitor = Visitor::load(&context, &listing.drop).await;
    let feedback = Feedback { choice: Choice::from_url(context.address()), ..Feedback::default() };
    // A visitor who has closed the checkout and presses again gets back to it, and no second order.
    let sites = listing.creator.as_ref().filter(|_| visitor.unpaid_orders.is_empty());
    let cart = shown.cart_bar(&context, &visitor, &feedback);
    Page::render(&ExpressPage {
        frame: listing.frame(&context),
        public: shown.public(),
        panel: Panel::new(&context, listing, shown.item_view(), &visitor, &feedback, &cart),
        sites: sites.map(|creator| creator.sites.join(" ")).unwrap_or_default(),
    })
}

/// The URL of a form, opened as a page.
pub async fn back(Path(id): Path<String>) -> Page {
    Page::redirect(&format!("/drops/{id}"))
}
