//! The version of the state machine, which makes rolling upgrades safe.
//!
//! An entry must give the same result on every node. So a program that would do anything differently than its
//! predecessor, even a single row, keeps the old behaviour until the cluster has *activated* the newer state version,
//! which is a log entry like any other:
//!
//! ```text
//!  all support 2 ──► nodes are upgraded one by one, 2 is active ──► all support 3 ──► ActivateVersion 3: 3 is active
//!                    └───── a node may be downgraded again ─────┘                     it may not
//! ```
//!
//! The leader proposes the activation once every member has reported that it supports the version. A program stops
//! before it applies an entry of an unsupported version, and does not open a state with one.
//!
//! A command handler checks a [`Feature`] where its behaviour changed: `if tx.has(Feature::Draws)`. Commands,
//! fields, replies and events of a feature are only used once it is active, since an older program could not decode
//! them.

use minicbor::{Decode, Encode};

use crate::storage::keys::{self, key};
use crate::storage::rows;
use crate::{FatalError, View};

/// The newest state version that this program supports. It supports all earlier ones, too.
///
/// Versions up to 9 are released and never change. New features get this one.
pub const LATEST: u32 = 10;

/// The oldest state version at which a node serves and runs its workers: that of the previous release. Older versions
/// are only replayed, so no code outside the domain asks for a feature of this version or an earlier one.
pub const OLDEST_SERVED: u32 = 9;

/// The version of a new cluster, and of programs that do not report which versions they support.
pub const INITIAL: u32 = 1;

/// Declares [`Feature`]. The versions cannot be discriminants, because features share them.
macro_rules! features {
    ($($(#[$doc:meta])+ $name:ident = $version:literal,)+) => {
        /// Behaviour that waits for a state version. Only the version is stored, so features can be renamed.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Feature {
            $($(#[$doc])+ $name,)+
        }

        impl Feature {
            /// The first state version that has the feature.
            pub const fn version(self) -> u32 {
                match self {
                    $(Self::$name => $version,)+
                }
            }
        }

        $(const _: () = assert!(Feature::$name.is_in(LATEST), "the feature would never become active");)+
    };
}

features! {
    /// The audit trail has the names in client certificates.
    CertificateNames = 2,

    /// Accounts have a language.
    AccountLanguage = 3,
    /// Accounts change their names and email addresses, export their data, and are closed.
    AccountManagement = 3,
    /// Accounts have API keys, and sites that may use them.
    ApiKeys = 3,
    /// A payment can name a token from the gateway's card form.
    CardTokens = 3,
    /// Length limits count characters instead of bytes.
    CharacterLimits = 3,
    /// Accounts that were disabled lately are listed, so that purchases read no others.
    DisabledAccountList = 3,
    /// A webhook endpoint can get messages for Discord.
    DiscordWebhooks = 3,
    /// A charge can be disputed, and is then not refunded.
    Disputes = 3,
    /// The units of a drop can be drawn.
    Draws = 3,
    /// A drop's rules change while it sells, its units are withdrawn, and its buyers are told of delays.
    DropChanges = 3,
    /// Free orders are confirmed when they are placed or offered, and paying for one again returns it.
    FreeOrders = 3,
    /// Units can stay held after a decline, so that the buyer may try another method.
    HoldOnDecline = 3,
    /// Creators invite people to follow them.
    Invitations = 3,
    /// The shop sends emails, with which accounts confirm their addresses, sign in and reset passwords.
    Mail = 3,
    /// A drop sets how long the offers of its waitlist last.
    OfferDuration = 3,
    /// A buyer who has an offer cannot join the waitlist for another variant.
    OfferedVariant = 3,
    /// Some units of an order can be refunded, and partial refunds are reported as events.
    PartialRefunds = 3,
    /// Accounts have passkeys, and can do without a password.
    Passkeys = 3,
    /// Creators upload pictures for products.
    Pictures = 3,
    /// Creators have a profile.
    Profiles = 3,
    /// The shop sends push notifications.
    Push = 3,
    /// A completed refund can fail later, and is then retried.
    RefundRetries = 3,
    /// Drops have sale terms: shipping, tax, and who may buy.
    SaleTerms = 3,
    /// Accounts can require a second factor.
    SecondFactor = 3,
    /// Sessions are listed by account, with the device that signed in.
    SessionList = 3,
    /// Consecutive purchases of a plain drop write its stock once.
    SharedWrites = 3,
    /// Orders have addresses and shipments.
    Shipping = 3,
    /// Each drop has a ledger of its stock.
    StockLedger = 3,
    /// A drop stores the time zone of its schedule.
    TimeZones = 3,
    /// The quotes around an idempotency key are not part of it.
    UnquotedIdempotencyKeys = 3,

    /// Visitors report abuse.
    AbuseReports = 4,
    /// The results of scheduled backups are recorded.
    BackupResults = 4,
    /// Bounces and complaints are counted, and can pause a creator's invitations.
    Bounces = 4,
    /// The limit of a drop that needs a confirmed email address also applies per mailbox, and on request per card.
    Claims = 4,
    /// Creators have their own accounts at the gateway, and drops and payments an account and a fee rate.
    Connect = 4,
    /// Creators are alerted to sales and due shipments.
    CreatorAlerts = 4,
    /// A creator's followers are counted by day and listed by time, and their drops are listed by stage.
    CreatorIndexes = 4,
    /// Each buyer of a delayed drop gets an email about the order.
    DelayMails = 4,
    /// Products can be drafts.
    Drafts = 4,
    /// Entrants who did not win a draw are notified.
    DrawResults = 4,
    /// Creators have defaults for drops.
    DropDefaults = 4,
    /// A drop can be the early access to another one.
    EarlyAccess = 4,
    /// Payouts are recorded, and so are the days on which charges arrive and refunds fail.
    Earnings = 4,
    /// A payment can name the amount that the buyer expects.
    ExpectedAmount = 4,
    /// Refunds that were made at the gateway are recorded.
    ExternalRefunds = 4,
    /// The cluster records its payment gateway and Stripe's mode.
    GatewaySetting = 4,
    /// Guests have an account without a password, and unconfirmed email addresses can be corrected.
    Guests = 4,
    /// Creators have handles, and products slugs.
    Handles = 4,
    /// Accounts wait after repeated unpaid holds, five declines end an order, and sellers cancel unpaid orders.
    HoldLimits = 4,
    /// Sellers refund chosen parts of an order, such as the shipping cost.
    ItemizedRefunds = 4,
    /// Sent emails are counted, and tries are not used up while an email is young.
    MailQuota = 4,
    /// Sealed addresses may have a phone number.
    PhoneNumbers = 4,
    /// Products are indexed by the words of their names and tags.
    ProductWordIndex = 4,
    /// Receipts keep the names of the day of purchase.
    ReceiptNames = 4,
    /// Closing or disabling an account releases the units that it holds or is offered.
    ReleaseOnClosing = 4,
    /// Drops that a restore has paused are reported as events.
    RestoreEvents = 4,
    /// Products have safety information.
    SafetyInformation = 4,
    /// Paid orders are listed and summed by creator and by drop.
    SalesIndex = 4,
    /// Creators may need approval, and stop selling when they are disabled.
    SellerApproval = 4,
    /// Creators have seller details, which their drops copy.
    SellerDetails = 4,
    /// Sellers correct and undo shipments, and correct addresses.
    ShipmentCorrections = 4,
    /// Drops, products and creators can be taken down, and operators change the status of any drop.
    Takedowns = 4,
    /// Buyers give notice of withdrawal from a purchase.
    WithdrawalNotices = 4,

    /// A payment that fails through no fault of the card does not count against the buyer's account.
    GatewayErrors = 5,
    /// A refund that the card cannot receive is not repeated, and is recorded when it was paid in another way.
    UndeliverableRefunds = 5,
    /// Deletions wait for days of running time after a jump of the clock.
    ClockJumps = 5,
    /// A sign-in code that has ended is replaced without a pause.
    CodeReplacement = 5,
    /// A buyer is told of a withdrawal notice that has their email address and names no purchase.
    UnmatchedWithdrawals = 5,
    /// The owner of an address inherits no stranger's shipping address, declines or unpaid holds, and stays unsubscribed.
    HandOver = 5,
    /// A creator who is not approved can create a limited number of products.
    ApplicantQuota = 5,
    /// The limit of a drop that is not protected can apply per card.
    OpenCardLimits = 5,
    /// An operator can set the time back after the cluster has followed a wrong clock.
    TimeRepair = 5,
    /// Products remember their variants, with prices.
    ProductVariants = 5,
    /// The price of a drop can be corrected until it opens.
    PriceCorrections = 5,
    /// A drop can have an end instead of a quantity.
    TimedEditions = 5,
    /// A drop can have a message for those who have paid.
    MessagesAfterPayment = 5,
    /// Orders can be picked up, in time slots of their drop.
    Pickup = 5,
    /// Drops have a title, items with their own product and price, and a shipping rate for further units. Orders have
    /// several lines, which refunds and withdrawal notices name.
    Carts = 5,
    /// Drops have a waiting room, and entrants several choices.
    WaitingRooms = 5,
    /// Creators get an email about each dispute and each payout.
    MoneyMails = 5,
    /// A product takes over the slug of a deleted one, or the former slug of a draft, if that never had a drop.
    SlugReuse = 5,
    /// Waiters get an email when what they wait for is scheduled again.
    RerunMails = 5,
    /// The cluster orders and keeps the certificate of its public ports.
    Https = 5,
    /// A mailbox has one place among the entrants, even if the drop has no limit.
    EntrantMailboxes = 5,
    /// The unpaid holds of a network or an email domain are limited to a share of the drop.
    SourceShares = 5,
    /// A buyer can have unpaid orders in only a few of a creator's drops.
    UnpaidDropLimit = 5,

    /// A webhook delivery has room for the largest order, and for all items of a drop.
    LargeWebhooks = 6,
    /// A drop has a description, an item whose picture is its cover, and a slug that follows its title.
    DropPresentation = 6,
    /// The prices and quantities of items change together, also after the opening, and an edition's item can go off sale.
    ItemChanges = 6,
    /// A variant of a product has its own image.
    VariantImages = 6,
    /// A new drop takes units from another one, and an item can have none. A cancelled drop keeps delivered units sold.
    /// Early access follows the product limits of its main drop, and leaves it when it is cancelled before its start.
    MovedUnits = 6,
    /// The cluster keeps public certificates for several names, and replaces and revokes those whose keys are exposed.
    SeveralCertificates = 6,
    /// A recovery from one node pauses the drops, as a restore does.
    RecoveryPauses = 6,
    /// A seller can swap units of a paid order for another item of the same price.
    Swaps = 6,
    /// A creator writes to followers, or to the buyers of a drop or a pickup time.
    CreatorMessages = 6,
    /// An entry stays small however large its drops and carts are. A command writes a stock once, the budget of a tick
    /// counts lines and bytes, and a restock's event lists few items.
    BoundedEntries = 6,
    /// A destination can be a state or province, and can be excluded.
    Regions = 6,
    /// The tax of a drop can be added to its prices.
    AddedTax = 6,
    /// Shipments name their lines, and lines count their delivered units. The orders in a parcel keep one address.
    ShipmentLines = 6,
    /// An item can have its own shipping amount, or need no shipping.
    ItemShipping = 6,
    /// Units are given up separately from money, and only a refund of all of them ends an order.
    GivenUpUnits = 6,
    /// The sales of a drop are summed by item, and those of a creator by customer.
    ItemSales = 6,
    /// Publishing a drop and adding items to it are news for followers, and a waiting room has a reminder of its own.
    PublicationNews = 6,
    /// A follower can let a creator see their email address.
    SharedEmails = 6,
    /// Waiters and entrants have a list of picks, which is served in rounds, and reviewed when a limit or a wait changes.
    Picks = 6,
    /// What is left after the opening of a drop with a cart is only for its entrants at first.
    HeadStart = 6,
    /// The waiters of early access move to its main drop.
    EarlyWaiters = 6,
    /// An edit of a main drop reaches the offer of its early access: its rates, product limits, items and settings.
    EarlyOfferEdits = 6,
    /// Waiters, entrants and buyers are told of changes that concern them, such as a new start or the loss of their picks.
    ChangeAnnouncements = 6,
    /// The email about an offer is sent before other emails.
    OfferMailsFirst = 6,
    /// Carts keep the time that they had when a drop's hold is shortened.
    ShortenedHolds = 6,
    /// Pickups are moved, reminded of, and closed as no-shows. A slot can have a capacity, and no hold outlasts the last.
    PickupChanges = 6,
    /// Orders have metadata.
    OrderMetadata = 6,
    /// A sale counts as changed when another order joins or leaves its parcel, and when its drop is renamed.
    CompleteSaleChanges = 6,
    /// A sealed address or name may have a note from the buyer.
    BuyerNotes = 6,
    /// A hold that somebody else cancels does not count against its buyer, who is told of it.
    ExcusedHolds = 6,
    /// An unpaid hold counts against its buyer only if it ends in its second half.
    LateLapses = 6,
    /// The share of a source is counted in units from its first order on.
    UnitShares = 6,
    /// All addresses at a user's subdomain of a mail provider are one mailbox.
    UserSubdomains = 6,

    /// Putting units back is no lapse of a source. Its waiters go behind the others at once, and are told.
    SourceLapses = 7,
    /// A pick that an entrant adds during the head start comes before those of latecomers.
    HeadStartPicks = 7,
    /// The head start after a draw lasts hours, and winners can add what is left to their orders.
    DrawLeftovers = 7,
    /// Asking again for the rest of a pick keeps its place, and a buyer is told when giving units back ends their wait.
    FurtherUnits = 7,
    /// A seller is told of repeated unpaid offers, and can take a held item off sale or close its waitlist.
    BlockedItems = 7,
    /// A drop that is run again continues a series.
    Series = 7,

    /// The closing of a draw can move while its entries are open.
    MovedDraws = 7,
    /// Followers get a correction when an opening or a closing moves that they were told of.
    TimeCorrections = 7,
    /// A pickup time keeps its id when it moves, and its orders follow it.
    PickupIds = 7,
    /// A seller is told when all pickup times are full.
    FullyBookedAlerts = 7,

    /// Whom verifiers let others pass is derived from each change of a list, and draws publish it too.
    DerivedExceptions = 7,
    /// The log index of the last sale is stored, so that a backup can follow it.
    BackupsAfterSales = 7,
    /// Every node accepts a masked CSRF token, so pages have one.
    MaskedFormTokens = 7,
    /// A creator's message has a mail of its own for each buyer who waits for goods, and for each deferred recipient.
    /// Complaints about these emails stop the creator's news.
    MessageMails = 7,
    /// A buyer gets a limited number of messages from one creator, however they are addressed.
    RecipientLimits = 7,
    /// A creator can write to the buyers of one item or product.
    ItemAudiences = 7,
    /// An account can unsubscribe from one creator, and following subscribes.
    Subscriptions = 7,
    /// A refund without progress is given up and can be retried, and an operator can settle a payment.
    StalledRefunds = 7,
    /// Operators can dismiss the notice of a restore or recovery.
    RestoreNotices = 7,
    /// A drop remembers a restore or recovery until it is resumed.
    RestoreMarks = 7,
    /// Operators can replace the secret that signs statements and links to confirm an email address.
    ReplacedSecrets = 7,
    /// A creator can choose a style, a colour and a banner.
    Looks = 7,
    /// Each product or variant has one count and one price, and drops and swaps take units from its shelf.
    Shelf = 7,
    /// Every node serves the links in emails that show a buyer where they stand.
    StandingLinks = 7,
    /// An order stores its bill and its terms, so a drop's postage, tax and seller details can be corrected.
    Bills = 7,
    /// A parcel is stored with its orders, and an order pays what it adds to the whole parcel.
    Parcels = 7,
    /// Each payment, refund, dispute and correction adds a numbered row to the seller's journal.
    Journal = 7,
    /// A drop can offer payment methods that the buyer approves at a bank or in an app.
    PaymentMethods = 7,
    /// The message after payment can be for the buyers of one product.
    ProductMessages = 7,

    /// Holds, offers and head starts get back the time in which nobody could pay.
    Outages = 8,
    /// News counts for its creator, begins at another follower each time, may remind early, and records whom it missed.
    FairNews = 8,
    /// An open drop with a limit per card also counts payments per mailbox, confirmed or not.
    PaidMailboxes = 8,
    /// Draws, waiting rooms, announcements and messages take turns within a tick.
    TurnsInTicks = 8,
    /// The state knows since when sales have been waiting for a backup.
    UnsavedSales = 8,
    /// A guest is created with its first hold and gives its address later, and an account can take over its cart.
    GuestCarts = 8,
    /// A drop is saved in one command, and takes units over from open drops. A count follows a variant's new name, and a
    /// product remembers whether it is made fresh and how it is delivered.
    KeptStock = 8,
    /// Stripe leaves out the listed methods that do not fit, and an account takes only cards while others would stop them.
    CardsFirst = 8,
    /// The refund of a redirect may be pending for a week. Its buyer is told, and later refunds do not wait for it.
    PendingRefunds = 8,
    /// A seller has terms of her own, and a payment records their version.
    OwnTerms = 8,
    /// A parcel costs what one cart of its kept units does, whether or not they were shipped.
    ParcelBalance = 8,

    /// Terms that no payment names, and a seller under whom nothing was ordered, are not kept once they are replaced.
    UnusedVersions = 9,
    /// A seller's own terms can have 50,000 characters instead of 10,000.
    LongTerms = 9,
    /// Sellers have discount codes, and a reserved order can get one.
    DiscountCodes = 9,
    /// A drop can be unlisted, with the products that were made for it. It returns what it took from open drops.
    UnlistedDrops = 9,
    /// Followers are told of a sell-out once, when the last unit is paid for.
    PaidSellOuts = 9,
    /// Units count against a network for one hold time after their payment, unless a new card has paid them.
    PaidShares = 9,
    /// A network that has never paid keeps the waiters of an item waiting for one hold at most. Long offers are for those
    /// who have waited long, and a mailbox has one place in any waitlist.
    BoundedDelays = 9,
    /// An address that nobody has proved uses neither the limit of its mailbox nor its owner's guesses at a code.
    UnprovedAddresses = 9,
    /// A guest joins a waitlist before giving an address. Its places, offers and purchases can move to another account.
    GuestPlaces = 9,
    /// A planned drop can await units that still sell elsewhere. A sale elsewhere names its drop, a batch is what was
    /// planned, a refund restocks what was returned, and a download needs no count.
    StatedCounts = 9,
    /// A draft can be provisional: it is in no list, and is deleted unless a drop publishes it.
    ProvisionalDrafts = 9,

    /// Units that are added to a drop come from the shelf first, unless the command names a number.
    ShelfFirst = 10,
    /// Products and variants have SKUs, which drops copy and orders keep.
    ProductSkus = 10,

    /// Every node reads cursors that hold the entries of earlier pages.
    ShownInCursors = 10,

    /// The operator's own site signs its customers in, with an API key of the scope `customers`.
    Vouching = 10,

    /// Unlisted drops are in no index that the public reads.
    ListedIndexes = 10,
    /// The goods that have units on the shelf or in an open drop are in an index.
    StockedIndex = 10,
    /// Counts, corrections and the time given back after an outage reach all open drops, however many there are.
    AllOpenDrops = 10,

    /// No payment, and no wait for its cancellation, extends a hold beyond the time that its network may keep others waiting.
    BoundedPayments = 10,
    /// A refund that was cancelled at the gateway is not repeated, and a lost dispute can still be won.
    Reversals = 10,
    /// A seller can confirm an order that was paid outside the shop, and send a drop's buyers to her own checkout.
    OutsidePayments = 10,
    /// Opening, winning and losing a dispute are events of its order, and an endpoint can name all types of events.
    DisputeEvents = 10,
    /// An operator's webhook endpoint gets the events of all sellers.
    OperatorWebhooks = 10,
    /// An API key can be a helper's link, and an order remembers which key has shipped it or handed it over.
    HelperLinks = 10,
    /// A restore or a recovery pauses discount codes until their sellers resume them.
    PausedCodes = 10,

    /// The bytes of a seller's catalogue are limited, in place of the number of an applicant's products. Deleting a product
    /// that was in no drop frees them, and an operator can approve a creator who has not applied.
    AccountQuotas = 10,

    /// An order keeps the discount code that its buyer wants, also while the code does not apply. Free shipping counts the
    /// prices before a code, a customer or a network holds only some of its uses, and a refund before the delivery returns one.
    WantedCodes = 10,

    /// An email whose result is lost is sent again, and news that the relay defers moves to the mail queue. Failed emails
    /// have an index, and a deferred or failed one can be made due.
    MailAtLeastOnce = 10,

    /// A unit that comes back returns to the drop that it left, and a refund says whether its return was recorded before.
    /// The fresh goods of a planned drop cannot be taken over.
    StatedReturns = 10,
}

impl Feature {
    /// Whether this state version has the feature.
    pub const fn is_in(self, version: u32) -> bool {
        version >= self.version()
    }

    /// Whether the cluster has activated the feature, which then stays active. Reads one row.
    pub fn is_active(self, view: &dyn View) -> Result<bool, FatalError> {
        Ok(self.is_in(current(view)?))
    }
}

/// The stored row, once a version was activated.
#[derive(Debug, Encode, Decode)]
pub(crate) struct StateVersion {
    #[n(0)]
    pub version: u32,
    /// Whether a takedown has a fence (`drops/takedown.rs`). It is here because every entry reads this row anyway, so
    /// purchases need no other. Absent for `false`.
    #[n(1)]
    pub fences: Option<bool>,
}

impl StateVersion {
    pub fn has_fences(&self) -> bool {
        self.fences == Some(true)
    }
}

pub(crate) fn state_version_key() -> Vec<u8> {
    key(keys::META, &[&[3]])
}

/// The active version. If it is newer than [`LATEST`], this program must not touch the state.
pub fn current(view: &dyn View) -> Result<u32, FatalError> {
    Ok(read(view)?.version)
}

pub(crate) fn read(view: &dyn View) -> Result<StateVersion, FatalError> {
    let stored = rows::read_row(view, &state_version_key(), "the state version")?;
    Ok(stored.unwrap_or(StateVersion { version: INITIAL, fences: None }))
}

/// The active version is newer than this program supports.
#[derive(Debug, thiserror::Error)]
#[error(
    "the cluster uses state version {version}, but this binary supports only versions up to {LATEST}: start a newer \
     binary, like the other nodes (`livedropctl status` shows their versions)"
)]
pub struct UnsupportedVersion {
    pub version: u32,
}
