//! The table of the planner's fields, besides its rows.

use livedrop_proto::input::moment_to_type;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::models::{Drop, DropOptions};

use super::check::Checker;
use crate::views::sale_terms::zone as zone_of;

pub const MINUTE_SECONDS: u32 = 60;
const HOUR_SECONDS: u32 = 3_600;

/// How a field relates to a drop.
pub struct Spec {
    /// The field of a request whose errors are shown here.
    api_name: Option<&'static str>,
    /// Its value in the form of a new drop.
    pub initial: &'static str,
    /// Its value for a drop that is edited or run again.
    pub stored: fn(&Drop) -> Option<String>,
    /// Puts it into a request. Fields that depend on each other are read in `create.rs` and `edit.rs` instead.
    pub send: fn(&mut Checker, &mut DropOptions),
    /// Replaces `send` when an edit has emptied the field.
    pub remove: Option<fn(&mut DropOptions)>,
}

impl Spec {
    const PLAIN: Spec = Spec { api_name: None, initial: "", stored: |_| None, send: |_, _| {}, remove: None };
}

/// Declares [`Field`]. Each has its name in the form, and the parts of its [`Spec`] that differ from the plain one.
macro_rules! fields {
    ($($(#[$doc:meta])* $field:ident = $name:literal { $($part:ident: $value:expr),* $(,)? })+) => {
        #[derive(Clone, Copy)]
        pub enum Field {
            $($(#[$doc])* $field,)+
        }

        impl Field {
            pub const ALL: &[Field] = &[$(Field::$field),+];

            /// Its name in forms and links.
            pub fn name(self) -> &'static str {
                match self {
                    $(Field::$field => $name,)+
                }
            }

            pub fn spec(self) -> Spec {
                match self {
                    $(Field::$field => Spec { $($part: $value,)* ..Spec::PLAIN },)+
                }
            }
        }
    };
}

fields! {
    Product = "product" { stored: |drop| Some(drop.product.id.clone()) }
    /// The ETag of the drop that is edited.
    Version = "version" {}
    /// The drop that is run again.
    From = "from" {}
    /// The answer to the question whether the seller has made more than she had.
    MadeMore = "made_more" {}
    /// Whether units may stop selling in their drops now.
    MoveNow = "move_now" {}
    /// The key under which the browser keeps the unfinished form.
    Draft = "draft" {}
    /// The button that was pressed, unless it was the one that saves.
    Intent = "intent" {}
    /// Of a new drop. Otherwise the drop has it.
    Currency = "currency" {}
    /// The search for products to add to the table.
    Find = "find" {}
    Title = "title" {
        api_name: Some("title"),
        stored: |drop| drop.title.clone(),
        send: |checker, options| options.title = checker.given(Field::Title).map(str::to_owned),
        remove: Some(|options| options.title = Some(String::new())),
    }
    Description = "description" {
        api_name: Some("description"),
        stored: |drop| drop.description.clone(),
        send: |checker, options| options.description = checker.given(Field::Description).map(str::to_owned),
        remove: Some(|options| options.description = Some(String::new())),
    }
    /// The sku of the item whose picture stands for the drop, unless a row of the table is chosen.
    Cover = "cover" {
        api_name: Some("cover_sku"),
        stored: |drop| drop.cover_sku.clone(),
        send: |checker, options| options.cover_sku = checker.given(Field::Cover).map(str::to_owned),
        remove: Some(|options| options.cover_sku = Some(String::new())),
    }
    /// `off` if followers get no email about the publication of a new drop.
    Announce = "announce" {
        initial: "on",
        send: |checker, options| options.announce = checker.form.is(Field::Announce, "off").then_some(false),
    }
    /// `on` or `off` where that differs from the rule that a drop with several items has a cart.
    Cart = "cart" { stored: unusual_cart }
    /// `on` if the products keep their prices, whatever is typed in the table.
    ThisDropOnly = "this_drop_only" {}
    /// `on` for a timed edition.
    Edition = "edition" { stored: |drop| drop.is_timed_edition().then(|| "on".to_owned()) }
    /// Empty while it follows the stock.
    Limit = "limit" {
        api_name: Some("per_customer_limit"),
        stored: |drop| Some(drop.per_customer_limit.to_string()),
    }
    /// `yes` or `no`.
    Ships = "ships" { stored: |drop| Some(if drop.ships_to.is_empty() { "no" } else { "yes" }.to_owned()) }
    ShipsBy = "ships_by" {
        api_name: Some("ships_by"),
        stored: |drop| drop.ships_by.clone(),
    }
    /// `on` if orders can be picked up.
    Pickup = "pickup" { stored: |drop| drop.pickup.as_ref().map(|_| "on".to_owned()) }
    Place = "place" { stored: |drop| drop.pickup.as_ref().map(|pickup| pickup.place.clone()) }
    /// In percent.
    Tax = "tax" {
        api_name: Some("tax_percent"),
        stored: |drop| drop.general_tax_percent().map(str::to_owned),
        send: |checker, options| options.tax_percent = checker.tax(),
        remove: Some(|options| options.tax_percent = Some(String::new())),
    }
    ReducedTax = "reduced_tax" {
        api_name: Some("reduced_tax_percent"),
        stored: |drop| drop.reduced_tax_percent.clone(),
        send: |checker, options| options.reduced_tax_percent = checker.reduced_tax(),
        remove: Some(|options| options.reduced_tax_percent = Some(String::new())),
    }
    /// `on` once the seller has asked for reduced rates and untaxed shipping.
    MoreTax = "more_tax" {}
    /// `on` once the seller has asked for free shipping from a sum.
    FreeShipping = "free_shipping" {}
    /// `on` if the tax is added to the prices.
    TaxAdded = "tax_added" {
        api_name: Some("tax_added"),
        stored: |drop| drop.adds_tax().then(|| "on".to_owned()),
        send: |checker, options| options.tax_added = checker.form.has(Field::TaxAdded).then_some(true),
        remove: Some(|options| options.tax_added = Some(false)),
    }
    Seller = "seller" {
        api_name: Some("seller"),
        stored: |drop| drop.seller.clone(),
        send: |checker, options| options.seller = checker.given(Field::Seller).map(str::to_owned),
        remove: Some(|options| options.seller = Some(String::new())),
    }
    CheckoutUrl = "checkout_url" {
        api_name: Some("checkout_url"),
        stored: |drop| drop.checkout_url.clone(),
        send: |checker, options| options.checkout_url = checker.given(Field::CheckoutUrl).map(str::to_owned),
        remove: Some(|options| options.checkout_url = Some(String::new())),
    }
    Message = "message" {
        api_name: Some("message_after_payment"),
        stored: |drop| drop.message_after_payment.clone(),
        send: |checker, options| options.message_after_payment = checker.given(Field::Message).map(str::to_owned),
        remove: Some(|options| options.message_after_payment = Some(String::new())),
    }
    /// The product whose buyers get the message. Empty if all do.
    MessageProduct = "message_product" {
        api_name: Some("message_product_id"),
        stored: |drop| drop.message_product_id.clone(),
        send: |checker, options| options.message_product_id = checker.given(Field::MessageProduct).map(str::to_owned),
        remove: Some(|options| options.message_product_id = Some(String::new())),
    }
    /// `all`, or the types of payment methods with commas between them.
    Methods = "methods" {
        stored: super::methods::stored,
        send: |checker, options| options.payment_methods = checker.form.methods(),
    }
    /// `on` if they are offered despite protection or the seller's own limit.
    DespiteLimit = "despite_limit" { stored: super::methods::stored_despite_limit }
    /// The limit with which the stored drop offers them. Keeping or raising it does not turn them off.
    MethodsLimit = "methods_limit" { stored: super::methods::stored_limit }
    SaveDefaults = "save_defaults" {}
    /// `on` or `off` in the edit of a drop that has the default rates.
    CorrectsDefaults = "corrects_defaults" {}
    /// `now` or `later`. The form of a new drop leaves it out: that opens now unless it has a time.
    Start = "start" { stored: |_| Some("later".to_owned()) }
    Starts = "starts" {
        api_name: Some("starts_at"),
        stored: |drop| Some(local_time(drop, drop.starts_at)),
    }
    Ends = "ends" {
        api_name: Some("ends_at"),
        stored: |drop| Some(local_time(drop, drop.ends_at?)),
    }
    /// An IANA name.
    Zone = "zone" {
        api_name: Some("time_zone"),
        stored: |drop| Some(zone_of(drop).to_owned()),
    }
    /// `room`, `draw`, or else first come, first served. The answer about demand sets it.
    Mode = "mode" { stored: |drop| Some(mode_of(drop).to_owned()) }
    /// `on` if one source may hold any number of units.
    Venue = "venue" { stored: |drop| (drop.share_per_source == Some(false)).then(|| "on".to_owned()) }
    /// When the entries of a draw close.
    Draws = "draws" {
        api_name: Some("draw_at"),
        stored: |drop| Some(local_time(drop, drop.draw.as_ref()?.draw_at)),
    }
    /// `all`, `early`, or `only` for a drop that needs the code or a follow date.
    Access = "access" {
        initial: "all",
        stored: |drop| Some(if drop.access.is_some() { "only" } else { "all" }.to_owned()),
    }
    EarlyStarts = "early_starts" {}
    Code = "code" { api_name: Some("access_code") }
    Since = "since" {
        api_name: Some("followers_since"),
        stored: follow_date,
    }
    /// `protected`, `email` for a drop that only needs a confirmed email address, or else open. The answer about demand
    /// sets it.
    Protection = "protection" { stored: |drop| Some(protection_of(drop).to_owned()) }
    /// In minutes.
    Hold = "hold" {
        api_name: Some("hold_seconds"),
        stored: |drop| Some(drop.hold_seconds.div_ceil(MINUTE_SECONDS).to_string()),
        send: |checker, options| options.hold_seconds = checker.hold_seconds(),
        remove: Some(|options| options.hold_seconds = Some(DropOptions::DEFAULT_HOLD_SECONDS)),
    }
    /// In hours.
    Offer = "offer" {
        api_name: Some("offer_seconds"),
        stored: |drop| Some(drop.offer_seconds?.div_ceil(HOUR_SECONDS).to_string()),
        send: |checker, options| {
            options.offer_seconds = checker.seconds(Field::Offer, HOUR_SECONDS, DropOptions::OFFER_SECONDS);
        },
    }
}

impl Field {
    pub fn named(name: &str) -> Option<Field> {
        Field::ALL.iter().copied().find(|field| field.name() == name)
    }

    pub fn for_api_name(name: &str) -> Option<Field> {
        Field::ALL.iter().copied().find(|field| field.spec().api_name == Some(name))
    }
}

fn local_time(drop: &Drop, time: Time) -> String {
    moment_to_type(time.timestamp(), zone_of(drop))
}

fn follow_date(drop: &Drop) -> Option<String> {
    let since = drop.access.as_ref()?.followers_since?;
    local_time(drop, since).split('T').next().map(str::to_owned)
}

fn unusual_cart(drop: &Drop) -> Option<String> {
    if drop.has_cart() {
        return (drop.items.len() == 1).then(|| "on".to_owned());
    }
    (drop.items.len() > 1 || drop.cart == Some(false)).then(|| "off".to_owned())
}

fn mode_of(drop: &Drop) -> &'static str {
    // A timed edition gets no waiting room, whatever the demand.
    let is_edition_in_demand = drop.is_timed_edition() && drop.protected == Some(true);
    if drop.draw.is_some() {
        "draw"
    } else if drop.waiting_room.is_some() || is_edition_in_demand {
        "room"
    } else {
        "first"
    }
}

fn protection_of(drop: &Drop) -> &'static str {
    match (drop.protected, drop.verified_email) {
        (Some(true), _) => "protected",
        (_, Some(true)) => "email",
        _ => "open",
    }
}
