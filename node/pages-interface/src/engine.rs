//! The calls that every visitor of an opening causes. They take and return typed values, without JSON or the router.
//!
//! The node implements them with the code of the API's handlers, so authorization, limits and errors are the same.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use http::{Extensions, HeaderValue};
pub use jiff::Timestamp;
use livedrop_proto::rest::Problem;
use livedrop_proto::rest::Time;
use livedrop_proto::rest::accounts::{Account, Session};
use livedrop_proto::rest::messaging::Channels;
use livedrop_proto::rest::models::Order;
use livedrop_proto::rest::orders::PlaceOrder;

/// The node that serves the pages.
pub trait Engine: Send + Sync + 'static {
    fn node_id(&self) -> u64;

    /// The time that the cluster goes by, which a wrong system clock does not move.
    fn now(&self) -> Timestamp;

    /// The log index that this node has applied.
    fn applied(&self) -> u64;

    /// Whether emails are late, because of the relay or its rate.
    fn has_late_mail(&self) -> bool;

    /// The width and the height of an uploaded picture.
    fn picture_size(&self, picture_id: &str) -> Option<(u32, u32)>;

    /// Reads the caller's account from this node, as `GET /v1/me` does, and with `checks_inbox` the unread mark.
    fn read_account<'a>(&'a self, call: Call<'a>, checks_inbox: bool) -> Pending<'a, SignedIn>;

    /// Reads whose helper's link the token is. Refuses any other token, and a link that was revoked on any node.
    fn read_helper<'a>(&'a self, call: Call<'a>) -> Pending<'a, Helper>;

    /// Reads what the caller has to do with a drop, from one snapshot of this node.
    fn read_participation<'a>(&'a self, call: Call<'a>, drop_id: &'a str) -> Pending<'a, Participation>;

    /// Whether the drop is live and has offered all that it can, so that an entrant without an offer has got none.
    fn is_room_settled(&self, drop_id: &str) -> bool;

    /// The ids of the accounts with the newest orders of a drop. Just after a room has opened, these are its winners.
    fn newest_buyers(&self, drop_id: &str, limit: usize) -> Vec<String>;

    /// Waits briefly, while those who have just won are shown their checkouts.
    fn let_winners_go_first(&self) -> BoxFuture<'_, ()>;

    /// Reads an account's picks in a drop with a waiting room, with a few small reads.
    ///
    /// It takes no token: a live stream is authenticated when it connects, and may outlast its token. Otherwise the
    /// opening would make every stream renew its session. Nor does it read the drop, which may have hundreds of items:
    /// `has_opened` says whether that has been live.
    fn read_room_picks<'a>(
        &'a self,
        drop_id: &'a str,
        account_id: &'a str,
        has_opened: bool,
    ) -> Pending<'a, Option<Picks>>;

    /// Reads the picks that the token of a link in a mail stands for. Absent if it is wrong or has ended.
    fn read_mailed_picks<'a>(&'a self, token: &'a str) -> Pending<'a, Option<MailedPicks>>;

    /// Reads the order that such a token stands for, with the names of its lines.
    fn read_mailed_order<'a>(&'a self, token: &'a str) -> Pending<'a, Option<Order>>;

    /// Finds out whether a click is too late, and writes nothing. `key` is its idempotency key. A visitor who is not
    /// signed in has the secret of their browser's guest instead.
    fn check_click<'a>(&'a self, call: Call<'a>, key: &'a str, order: &'a PlaceOrder) -> Pending<'a, ClickCheck>;

    /// The signed statement for the ticket of a late click. `None` if it is no ticket for this caller and this order.
    fn sign_late_click<'a>(
        &'a self,
        call: Call<'a>,
        ticket: &'a str,
        order: &'a PlaceOrder,
    ) -> Pending<'a, Option<String>>;

    /// Creates a guest, and its order with the same command.
    fn hold_as_guest<'a>(&'a self, call: Call<'a>, tap: GuestTap<'a>) -> Pending<'a, GuestHold>;

    /// Moves something from a guest to the account with this access token. Returns the ids of the orders that have lost
    /// units to the account's limits.
    fn take_over<'a>(
        &'a self,
        call: Call<'a>,
        account_token: &'a str,
        what: Belongings<'a>,
    ) -> Pending<'a, Vec<String>>;

    /// What anybody may know who has the link of an order.
    fn find_order<'a>(&'a self, order_id: &'a str) -> Pending<'a, LinkedOrder>;

    /// The id of a drop's newest order, if that is unpaid and holds this many units.
    fn find_holder<'a>(&'a self, drop_id: &'a str, units: u64) -> Pending<'a, Option<String>>;

    /// Places an order, as `POST /v1/orders` does, and returns its id.
    fn place_order<'a>(&'a self, call: Call<'a>, idempotency_key: &'a str, order: PlaceOrder) -> Pending<'a, String>;
}

/// What moves from a guest to another account. An order is named by its id.
#[derive(Debug, Clone, Copy)]
pub enum Belongings<'a> {
    /// The unpaid orders of the calling guest. Its places go along, unless a purchase shows that its address is in use.
    CartsAndPlaces,
    /// A reserved order of the calling guest, without its delivery.
    Cart(&'a str),
    /// The same from whichever unconfirmed guest has it. The id is the proof, since nobody can guess it.
    LinkedCart(&'a str),
    /// A paid order of the calling guest.
    Purchase(&'a str),
}

/// An order whose link was opened in a browser that cannot read it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LinkedOrder {
    Unknown,
    /// Its buyer has to sign in.
    OfAccount,
    OfGuest {
        drop_id: String,
        stage: GuestOrderStage,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GuestOrderStage {
    Reserved,
    Paying,
    Paid,
    /// It has ended unpaid.
    Released,
}

/// What a visitor asks for who is not signed in.
pub struct GuestTap<'a> {
    /// Known only to the browser. The same secret gets the same guest.
    pub secret: &'a str,
    /// Absent for a guest who does something else first. It gets no address then.
    pub order: Option<PlaceOrder>,
    /// Empty if the form had none.
    pub email: &'a str,
    pub language: &'a str,
    pub user_agent: Option<&'a HeaderValue>,
}

pub struct GuestHold {
    pub session: Session,
    /// Absent if the browser had its guest already, and that does not hold the units.
    pub order_id: Option<String>,
}

/// On whose behalf the engine is called.
#[derive(Clone, Copy)]
pub struct Call<'a> {
    /// The access token of the visitor's session.
    pub token: &'a str,
    /// Reads wait until the node has applied this log index.
    pub min_index: Option<u64>,
    /// What the node attached to the page's request: the client address and the request id.
    pub extensions: &'a Extensions,
}

pub type Pending<'a, T> = BoxFuture<'a, Reply<T>>;

/// The result of a call, and the log index that it reflects.
pub struct Reply<T> {
    pub result: Result<T, Box<Problem>>,
    pub index: u64,
}

/// What a read can say about a click.
pub enum ClickCheck {
    /// It has to be carried out.
    Undecided,
    /// No unit is left, but the visitor holds some in this order.
    Held { order_id: String },
    /// No unit is left, and no earlier attempt has got one. The ticket stands for that answer, since nothing is stored.
    Late { ticket: String },
}

/// What the header of every page shows.
#[derive(Clone)]
pub struct SignedIn {
    pub account: Account,
    pub has_unread: bool,
    /// The most urgent comes first.
    pub carts: Arc<[RunningCart]>,
}

/// Somebody who has opened a helper's link.
#[derive(Clone)]
pub struct Helper {
    /// What the seller has called the link.
    pub name: String,
    pub seller_name: String,
}

/// An order that is reserved, and that nobody is paying yet.
pub struct RunningCart {
    pub order_id: String,
    pub drop_id: String,
    pub units: u32,
    pub hold_expires_at: Time,
}

/// What one account has to do with a drop.
#[derive(Clone, Default)]
pub struct Participation {
    /// Newest first. There can be several, as when a pick is offered during a payment.
    pub unpaid_orders: Vec<UnpaidOrder>,
    /// Absent if the account has neither entered nor joined the waitlist, or has left before the opening or the draw.
    pub picks: Option<Picks>,
    /// For an entrant: see [`Engine::is_room_settled`].
    pub is_room_settled: bool,
    /// Before the opening, and only for a follower of the creator: how the account is notified.
    pub channels: Option<Channels>,
    pub allowance: Allowance,
}

/// All that the link in a mail reveals of a [`Participation`].
pub struct MailedPicks {
    pub account_id: String,
    pub drop_id: String,
    pub picks: Option<Picks>,
    pub is_room_settled: bool,
}

/// What an account may still order of a drop. The default has no restriction.
#[derive(Clone, Default, Hash)]
pub struct Allowance {
    /// Whether the account has access, as everybody has unless the drop is for early access. Absent if unknown.
    pub has_access: Option<bool>,
    /// The units that the limit per customer still allows; absent without a limit.
    pub units: Option<u32>,
    /// The indexes of the items whose product's limit is reached.
    pub items_at_limit: Vec<usize>,
}

/// An order that holds units.
#[derive(Clone, Hash)]
pub struct UnpaidOrder {
    pub id: String,
    /// The units of all lines.
    pub quantity: u32,
    pub lines: Vec<UnpaidLine>,
    /// Whether a payment is under way, so that its lines cannot change.
    pub is_paying: bool,
    /// Whether it is an order of the drop's early access. It can be paid, but takes no items of the drop.
    pub is_early: bool,
    pub hold_expires_at: Time,
    pub free_shipping: Option<FreeShipping>,
    /// Its bill says what the code does.
    pub has_discount_code: bool,
}

/// How far a cart is from free shipping.
#[derive(Clone, Hash)]
pub struct FreeShipping {
    /// In minor units of the drop's currency. It is 0 once shipping is free.
    pub missing: u64,
    /// The place for which that holds, which can be `ZZ` while the order has no address.
    pub country: String,
    pub region: Option<String>,
}

impl UnpaidOrder {
    pub fn units_of(&self, sku: &str) -> u32 {
        self.lines.iter().find(|line| line.sku == sku).map_or(0, |line| line.quantity)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct UnpaidLine {
    pub sku: String,
    pub quantity: u32,
    /// The price of all its units, in minor units of the drop's currency.
    pub amount: u64,
}

/// A buyer's list of picks: in a waiting room, in a draw or on the waitlist.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Picks {
    /// In order of preference. Those that have ended stay until the buyer changes the list.
    pub picks: Vec<Pick>,
    /// How many of the open picks the buyer can still get.
    pub up_to: u32,
    /// For `picks_version` in a request.
    pub version: u64,
    /// Whether the opening or the draw is still to come, so that the list is changed as an entry and not on the waitlist.
    pub is_pending: bool,
    /// Whether the buyer has entered the waiting room or the draw, and so may buy before `entrants_first_until`.
    pub is_entrant: bool,
    /// The order that got units last.
    pub offer: Option<Offer>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Pick {
    /// The index of the item.
    pub item: usize,
    /// The units wanted, with those that were offered.
    pub quantity: u32,
    pub offered: u32,
    /// In a waiting room: what a unit cost when the entry was last changed, in minor units of the drop's currency.
    pub price_at_entry: Option<u64>,
    pub state: PickState,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum PickState {
    /// The opening or the draw is still to come.
    Entered,
    Waiting(Standing),
    /// It was served in full, or the buyer has enough, has given it up or has given its units back, or the drop is over.
    Ended,
}

/// Where a pick stands on the waitlist of its item.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Standing {
    /// 1 is next.
    pub position: u64,
    /// Otherwise the position is at least that. Few are counted for an entrant of a waiting room.
    pub is_exact: bool,
    /// For an entrant of a waiting room who is not counted: about the position.
    pub estimate: Option<u64>,
    /// For an entrant of a draw without an offer: the place that chance gave them among all who picked the item, winners included.
    pub drawn_place: Option<u64>,
    /// Whether others are served first until unpaid orders from the buyer's network or email domain end.
    pub is_source_full: bool,
    /// Whether others are served first because of the buyer's own limit, or their wait after unpaid holds. Also if the pick
    /// was passed over because no pickup time is left.
    pub is_held_back: bool,
    /// Whether it is behind all others, because of unpaid holds from the buyer's network or email domain.
    pub is_moved_back: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Offer {
    pub order_id: String,
    pub state: OfferState,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum OfferState {
    /// It is reserved or being paid.
    Held {
        lines: Vec<UnpaidLine>,
        hold_expires_at: Time,
    },
    Ordered,
    /// It has ended unpaid.
    Lapsed,
}
