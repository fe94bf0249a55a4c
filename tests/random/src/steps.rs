//! What can happen in a story.
//!
//! Steps name drops and orders without ids, so they keep their meaning when shrinking removes others. A step that finds
//! nothing to act on is skipped.

use std::fmt;

use livedrop_proto::rest::orders::OrderStatus;

use crate::people::Person;
use crate::plan::Plan;

/// The name of a drop in a story.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Label(pub char);

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "drop {}", self.0)
    }
}

pub type Sku = &'static str;

/// The skus of all drops, in the order of their items.
pub const SKUS: [Sku; 5] = ["mug", "bowl", "vase", "jar", "cup"];
/// The sellers' own article numbers. There are few, so that products compete for them.
pub const PRODUCT_SKUS: [Sku; 3] = ["A-1", "B-2", "C-3"];

#[derive(Debug, Clone, PartialEq)]
pub enum Step {
    Publish {
        drop: Label,
        plan: Plan,
    },
    /// The seller of a drop does something to it.
    Manage {
        drop: Label,
        action: Manage,
    },
    /// A buyer does something in a drop.
    Visit {
        buyer: Person,
        drop: Label,
        action: Visit,
    },
    /// Something happens to a reserved order.
    Checkout {
        order: Which,
        action: Checkout,
    },
    /// The seller's own checkout does something to an order with this status.
    Outside {
        order: Which,
        status: OrderStatus,
        action: Outside,
    },
    /// A buyer who was sent to their bank acts. One who never returns needs no step.
    Bank {
        buyer: Person,
        action: AtBank,
    },
    /// Something that the guest has goes to an account.
    HandOver {
        to: Person,
        way: Handover,
    },
    /// Something happens to a paid order.
    AfterSale {
        order: Which,
        action: AfterSale,
    },
    /// The operator's own site vouches for somebody. From then on its server acts for them, or their browser uses the link.
    Vouch {
        who: Person,
        by_link: bool,
    },
    /// A buyer begins or stops to follow a seller, or to share their email address with them.
    Follow {
        buyer: Person,
        seller: Person,
        action: Following,
    },
    Operate(Operate),
    /// Somebody looks at pages or searches. This changes nothing, and has the rules about them checked.
    Look {
        who: Person,
        drop: Label,
        at: Sight,
    },
    /// Time passes, but not beyond the next opening, closing or expiry.
    Wait {
        seconds: i64,
    },
    /// The shop is down, also beyond the end of holds, but not beyond the next opening or closing.
    Outage {
        seconds: i64,
    },
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Outside {
    /// Confirms the order's total, after choosing `to` if it is reserved and needs a destination.
    Confirm {
        to: Destination,
    },
    /// Confirms a total that the order does not have.
    ConfirmOtherTotal,
    Extend,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Following {
    Follow,
    /// Also follows.
    ShareEmail,
    StopSharingEmail,
    Unfollow,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Handover {
    /// The guest's browser signs in with the account's password.
    SignIn,
    /// The account's browser opens the link of the guest's checkout, and continues there.
    OpenLink(Which),
    /// The guest gives a paid order the account's address, and types the code that is sent there.
    CorrectEmail(Which),
}

/// One of a buyer's reserved or paid orders in a drop.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Which {
    pub buyer: Person,
    pub drop: Label,
    /// The number of older ones. If there are too few, the newest is meant.
    pub older: usize,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Manage {
    /// Gives the drop an early access, with one further unit of each of these items.
    AddEarlyAccess {
        early: Label,
        skus: Vec<Sku>,
    },
    /// Gives the drop an early access that takes all its units, and opens now or before the drop does.
    GiveFirstPick {
        early: Label,
        opens_now: bool,
    },
    /// Sells what is left in a new drop.
    RunAgain {
        copy: Label,
    },
    /// Runs a drop again in the studio, with the quantities that it fills in.
    RunAgainInStudio {
        copy: Label,
    },
    /// Makes what is missing of the same quantities, except for one-off pieces, and sells them in a new drop.
    Duplicate {
        copy: Label,
    },
    /// Runs a drop again in the studio, where the seller types what she has in hand.
    DuplicateInStudio {
        copy: Label,
    },
    /// The same, and she corrects the spelling of each size.
    RespellInStudio {
        copy: Label,
    },
    /// Ticks in the studio that the product of this item is made fresh.
    TickFresh {
        sku: Sku,
    },
    /// Gives the item's variant, or else its product, this SKU or none.
    SetProductSku {
        sku: Sku,
        to: Option<Sku>,
    },
    /// Repeats a drop for the first time, and says that everything in its series is made fresh.
    DuplicateFresh {
        copy: Label,
    },
    /// Says, before a drop is repeated, that only the product of this item is made fresh in its series.
    MarkFresh {
        sku: Sku,
    },
    /// Sets a message after payment for the buyers of this item's product.
    SetMessage {
        sku: Sku,
    },
    AddCart,
    /// Gives the drop a checkout of its own, or takes that away.
    ToggleCheckout,
    /// Does something with the goods that an item sells.
    Shelf {
        sku: Sku,
        action: ShelfAction,
    },
    /// Refunds an item for all its buyers.
    RefundItem {
        sku: Sku,
        restock: bool,
    },
    /// Raises the price of an item, and leaves that of its product.
    RepriceHereOnly {
        sku: Sku,
    },
    /// Lets the entries of a draw close so many seconds from now.
    MoveDraw {
        seconds: i64,
    },
    /// Puts each pickup time off by half an hour, so that the first may begin when the second did.
    ShiftPickup,
    Restock {
        sku: Sku,
        units: u32,
    },
    SetAside {
        sku: Sku,
    },
    AddItem {
        sku: Sku,
    },
    Reprice {
        sku: Sku,
    },
    /// Saves the drop's table: one item gets another price, and one more or fewer units. In a timed edition, that one goes
    /// on or off sale.
    SaveTable {
        repriced: Sku,
        counted: Sku,
        units: i32,
    },
    CorrectTerms(Correction),
    Postpone,
    /// Gives the drop a new title, and its seller another look and other terms.
    Rebrand,
    EndIn {
        seconds: i64,
    },
    SetHold {
        seconds: u32,
    },
    RaiseLimit,
    /// Replaces the pickup times by those of the next day.
    MovePickup,
    /// Offers a second pickup time, and limits both to one order.
    LimitPickup,
    /// Removes the last pickup time, if there are two.
    RemovePickupTime,
    /// Sends a message, which starts after so many seconds.
    Write {
        to: Readers,
        delay_seconds: i64,
    },
    /// Stops the seller's last message.
    StopMessage,
    CreateCode(CodePlan),
    EndCode {
        word: &'static str,
    },
    Pause,
    Resume,
    End,
    Cancel,
}

/// A discount code.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct CodePlan {
    pub word: &'static str,
    pub benefit: Benefit,
    pub is_for_one_drop: bool,
    /// In cents.
    pub minimum: Option<u64>,
    /// After which it ends.
    pub seconds: Option<i64>,
    pub max_uses: Option<u32>,
    pub is_once_per_customer: bool,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Benefit {
    Percent(u64),
    Cents(u64),
    FreeShipping,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Correction {
    /// The cents of shipping at home.
    Postage(u64),
    /// The cents from which shipping at home is free.
    FreeFrom(u64),
    /// Adds a country to which shipping costs less than to any other.
    CheaperCountry,
    /// The general standard rate, in percent.
    Tax(&'static str),
    ToggleAddedTax,
    NextTaxClass(Sku),
}

/// Each is about one unit, unless it says otherwise.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum ShelfAction {
    SellElsewhere {
        cancels_hold: bool,
        in_studio: bool,
    },
    TakeBack {
        in_studio: bool,
    },
    MakeMore {
        in_studio: bool,
    },
    Count {
        units: u32,
    },
    /// Adds a unit from the shelf to the drop.
    TopUp,
    /// Moves a unit from the drop to the shelf.
    PutBack,
    /// Publishes a new drop of this item alone.
    Offer {
        next: Label,
        from_shelf: u32,
        new_units: u32,
    },
    /// The same in the planner, with the quantity that it fills in.
    OfferInStudio {
        next: Label,
    },
    /// Sells units from the shelf or from open drops by link. With 0 she sells a commission instead.
    SellByLink {
        next: Label,
        units: u32,
    },
}

/// Whom a seller writes to.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Readers {
    /// This buyer follows first.
    FollowersWith(Person),
    Buyers,
    /// The buyers of the drop's first pickup time.
    Pickup,
}

impl Manage {
    /// The new drop, if this runs one again.
    pub fn copy(&self) -> Option<Label> {
        match self {
            Manage::RunAgain { copy }
            | Manage::RunAgainInStudio { copy }
            | Manage::Duplicate { copy }
            | Manage::DuplicateFresh { copy }
            | Manage::DuplicateInStudio { copy }
            | Manage::RespellInStudio { copy } => Some(*copy),
            _ => None,
        }
    }

    pub fn is_copy_in_studio(&self) -> bool {
        matches!(
            self,
            Manage::RunAgainInStudio { .. } | Manage::DuplicateInStudio { .. } | Manage::RespellInStudio { .. }
        )
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum Visit {
    Order {
        sku: Sku,
        units: u32,
    },
    /// Presses an item's button on the drop's page.
    Press {
        sku: Sku,
    },
    /// Reserves in a browser that is signed out, and then signs in there.
    Tap {
        sku: Sku,
        units: u32,
    },
    JoinWaitlist {
        sku: Sku,
        units: u32,
    },
    /// Enters the waiting room or the draw, for the first of the choices that is free.
    Enter {
        choices: Vec<Sku>,
        units: u32,
    },
    /// Replaces the buyer's list in the waiting room or the draw, or afterwards on the waitlist.
    SendPicks {
        picks: Vec<AskedPick>,
        up_to: Option<u32>,
        version: Version,
    },
    /// Adds an item to the buyer's picks on the drop's page.
    Choose {
        sku: Sku,
    },
    /// Removes it there.
    Unchoose {
        sku: Sku,
    },
    /// Moves it up there.
    Prefer {
        sku: Sku,
    },
    /// Leaves the waiting room, the draw or the waitlist.
    Leave,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct AskedPick {
    pub sku: Sku,
    pub units: u32,
}

/// The `picks_version` that a list is sent with.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Version {
    Absent,
    /// The buyer reads their list first.
    Current,
    /// A second device has not seen the list that the buyer has.
    Stale,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Checkout {
    SetLine {
        sku: Sku,
        units: u32,
    },
    Choose(Destination),
    /// Sets a key of its metadata.
    Annotate,
    TypeCode {
        word: &'static str,
    },
    RemoveCode,
    /// Pays, after choosing `to` if the order needs a destination.
    Pay {
        to: Destination,
        card: Card,
    },
    Cancel,
    CancelBySeller,
}

/// Where an order is to go. If the drop does not offer it, the buyer takes what it offers.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Destination {
    Home,
    Abroad,
    /// A state of the United States, as the buyer spells it.
    State(&'static str),
    Pickup,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Card {
    Good,
    /// All buyers have this card.
    Shared,
    /// The order stays reserved after the decline.
    Declined,
    /// The order fails with the decline.
    DeclinedForGood,
    /// Instead of a card. It leads to the bank, unless the drop is protected.
    Ideal,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum AtBank {
    /// This is late if the payment was cancelled meanwhile.
    Approve,
    GiveUp,
    PayAnotherWay,
    /// Approves in a shop that no longer refunds late approvals. Only the test of the rules does this.
    ApproveWithInjectedFault,
}

#[derive(Debug, Clone, PartialEq)]
pub enum AfterSale {
    /// The buyer withdraws from one unit of an item, or from the whole order.
    Withdraw {
        sku: Option<Sku>,
    },
    RevokeWithdrawal,
    Refund {
        what: Refund,
        restock: bool,
    },
    CorrectAddress,
    /// The buyer corrects the street.
    CorrectOwnAddress,
    /// The seller reads what another place costs, and sends the parcel there.
    MoveParcel {
        to: Destination,
        refund: bool,
    },
    /// The seller reads what the order costs at the drop's present rates, and applies them.
    CorrectRates {
        refund: bool,
    },
    /// The seller exports the orders to ship, and packs the parcel of this one as its row says.
    ExportLabel {
        is_tracked: bool,
    },
    /// The seller imports that row, perhaps much later or once more. A label program may have dropped the column
    /// `packing_list` of a row that was imported before.
    ImportLabel {
        keeps_column: bool,
    },
    /// The seller swaps one unit for another item, or replaces it by the same.
    Swap {
        sku: Sku,
        new_sku: Sku,
        restock: bool,
    },
    /// The buyer or the seller moves the pickup to another time of the drop.
    MovePickup {
        by_seller: bool,
    },
    /// The seller closes the order as a no-show, or undoes that.
    ToggleNoShow,
    /// The seller gives out a helper's link, or revokes it. While she has a helper, that one imports labels, hands over
    /// pickups and undoes deliveries.
    ToggleHelper,
    PrintSlip,
    /// The seller ships the order with *Ship selected* in the studio, or marks it as collected.
    Deliver,
    /// The seller ships one unit of an item on the order's page, without a tracking number.
    ShipOneUnit(Sku),
    UndoDelivery,
    /// The buyer's bank disputes the charge, and decides. Only the last step of a story does this.
    Dispute {
        is_lost: bool,
        /// Whether the bank reverses a loss afterwards.
        is_won_late: bool,
    },
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Refund {
    Everything,
    OneUnit(Sku),
    /// With its share of the shipping cost.
    UnitAndShare(Sku),
    /// The unit is given up, and no money goes back.
    UnitWithoutMoney(Sku),
    Shipping,
    /// Of what is left of it, rounded up.
    ThirdOfShipping,
    /// A small amount, for no unit.
    Goodwill,
    /// The same amount off the price of one unit, which the buyer keeps.
    MoneyOff(Sku),
    /// The units of a withdrawal notice, as the studio fills them in.
    WithdrawnUnits,
    /// The price of these units as an amount, as in the payment gateway's dashboard.
    WithdrawnAmount,
}

/// What the operator and the payment gateway do.
#[derive(Debug, Clone, PartialEq)]
pub enum Operate {
    TakeDown(Subject),
    Restore(Subject),
    CancelDrop(Label),
    /// Registers a webhook endpoint for all sellers.
    AddWebhookEndpoint,
    Disable(Person),
    Enable(Person),
    /// Closes the account of a buyer who has not paid for anything.
    CloseAccount(Person),
    /// With Connect, the gateway restricts a seller's account or activates it again.
    ReviewSeller {
        seller: Person,
        is_active: bool,
    },
    /// The gateway stops responding, so that payments and refunds stay open.
    StallGateway,
    ResumeGateway,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Subject {
    Drop(Label),
    Product { drop: Label, sku: Sku },
    Seller(Person),
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Sight {
    DropPage,
    OwnOrders,
    Studio,
    Search,
}

impl Visit {
    /// What it asks the API for.
    pub fn picks(&self) -> Vec<AskedPick> {
        match self {
            Visit::Order { sku, units } | Visit::JoinWaitlist { sku, units } => vec![AskedPick { sku, units: *units }],
            Visit::Enter { choices, units } => choices.iter().map(|sku| AskedPick { sku, units: *units }).collect(),
            Visit::SendPicks { picks, .. } => picks.clone(),
            Visit::Press { .. }
            | Visit::Tap { .. }
            | Visit::Choose { .. }
            | Visit::Unchoose { .. }
            | Visit::Prefer { .. }
            | Visit::Leave => Vec::new(),
        }
    }
}

impl Step {
    /// The buyer whose own doing it is.
    pub fn buyer(&self) -> Option<Person> {
        match self {
            Step::Checkout { action: Checkout::CancelBySeller, .. } => None,
            Step::Bank { buyer, .. } | Step::HandOver { to: buyer, .. } => Some(*buyer),
            Step::Visit { buyer, .. } | Step::Checkout { order: Which { buyer, .. }, .. } => Some(*buyer),
            _ => None,
        }
    }
}
