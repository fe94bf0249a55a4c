//! The calls that every visitor of an opening causes. They take and return typed values, without JSON or the router.
//!
//! The node implements them with the code of the API's handlers, so authorization, limits and errors are the same.

use futures_util::future::BoxFuture;
use http::Extensions;
pub use jiff::Timestamp;
use livedrop_proto::rest::Problem;
use livedrop_proto::rest::accounts::Account;
use livedrop_proto::rest::messaging::Channels;
use livedrop_proto::rest::orders::PlaceOrder;
use livedrop_proto::rest::waitlist::WaitlistPlace;

/// The node that serves the pages.
pub trait Engine: Send + Sync + 'static {
    fn node_id(&self) -> u64;

    /// The time that the cluster goes by, which a wrong system clock does not move.
    fn now(&self) -> Timestamp;

    /// The log index that this node has applied.
    fn applied(&self) -> u64;

    /// Whether drops can have a waiting room and shares per source, which need state version 5.
    fn has_waiting_rooms(&self) -> bool;

    /// The width and the height of an uploaded picture.
    fn picture_size(&self, picture_id: &str) -> Option<(u32, u32)>;

    /// Reads the caller's account from this node, as `GET /v1/me` does, and with `checks_inbox` the unread mark.
    fn read_account<'a>(&'a self, call: Call<'a>, checks_inbox: bool) -> Pending<'a, SignedIn>;

    /// Reads what the caller has to do with a drop, from one snapshot of this node.
    fn read_participation<'a>(&'a self, call: Call<'a>, drop_id: &'a str) -> Pending<'a, Participation>;

    /// Whether the drop is live and has offered all that it can, so that an entrant without an offer has got none.
    fn is_room_settled(&self, drop_id: &str) -> bool;

    /// Reads an account's entry in a waiting room, without a scan.
    ///
    /// It takes no token: a live stream is authenticated when it connects, and may outlast its token. Otherwise the
    /// opening would make every stream renew its session. Nor does it read the drop, which may have hundreds of items:
    /// `has_opened` says whether that has been live.
    fn read_room_entry<'a>(
        &'a self,
        drop_id: &'a str,
        account_id: &'a str,
        has_opened: bool,
    ) -> Pending<'a, Option<RoomEntry>>;

    /// Places an order, as `POST /v1/orders` does, and returns its id.
    fn place_order<'a>(&'a self, call: Call<'a>, idempotency_key: &'a str, order: PlaceOrder) -> Pending<'a, String>;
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

/// What the header of every page shows.
pub struct SignedIn {
    pub account: Account,
    pub has_unread: bool,
}

/// What one account has to do with a drop.
#[derive(Default)]
pub struct Participation {
    pub unpaid_order: Option<UnpaidOrder>,
    /// Absent for an entrant of a waiting room who is still in line: `room` has their place.
    pub waiting: Option<WaitlistPlace>,
    /// Whether later waiters are served first, because the account's source holds its share.
    pub is_passed_over: bool,
    pub room: Option<RoomEntry>,
    /// For an entrant: see [`Engine::is_room_settled`].
    pub is_room_settled: bool,
    /// Absent if the account has left the draw.
    pub entry: Option<Entry>,
    /// Before the opening, and only for a follower of the creator: how the account is notified.
    pub channels: Option<Channels>,
    pub allowance: Allowance,
}

/// What an account may still order of a drop. The default has no restriction.
#[derive(Default)]
pub struct Allowance {
    /// Whether the account has access, as everybody has unless the drop is for early access. Absent if unknown.
    pub has_access: Option<bool>,
    /// The units that the limit per customer still allows; absent without a limit.
    pub units: Option<u32>,
    /// The indexes of the items whose product's limit is reached.
    pub items_at_limit: Vec<usize>,
}

/// An order that holds units.
pub struct UnpaidOrder {
    pub id: String,
    /// The units of all lines.
    pub quantity: u32,
    pub lines: Vec<UnpaidLine>,
    /// Whether a payment is under way, so that its lines cannot change.
    pub is_paying: bool,
    pub hold_expires_at: String,
}

impl UnpaidOrder {
    pub fn units_of(&self, sku: &str) -> u32 {
        self.lines.iter().find(|line| line.sku == sku).map_or(0, |line| line.quantity)
    }
}

pub struct UnpaidLine {
    pub sku: String,
    pub quantity: u32,
    /// The price of all its units, in minor units of the drop's currency.
    pub amount: u64,
}

/// An entry in a waiting room.
pub struct RoomEntry {
    /// The indexes of the items, in order of preference.
    pub choices: Vec<usize>,
    /// What they cost when the entry was made, in minor units of the drop's currency.
    pub prices: Vec<u64>,
    pub quantity: u32,
    pub outcome: RoomOutcome,
}

pub enum RoomOutcome {
    /// The drop has not opened.
    Pending,
    /// For each choice, the place that the shuffle gave among all who chose it. They do not change.
    Waiting {
        places: Vec<u64>,
        was_passed_over: bool,
    },
    Held {
        order_id: String,
        sku: String,
        hold_expires_at: String,
    },
    Ordered {
        order_id: String,
    },
    /// The offer was not paid.
    Lapsed,
    /// The entrant has left the waitlist, or was removed from it.
    Out,
}

/// An entry in a draw.
pub struct Entry {
    pub sku: String,
    /// Absent until the draw has taken place.
    pub place: Option<u64>,
}
