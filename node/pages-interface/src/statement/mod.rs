//! Where a buyer stands in a drop, and what to do next. The drop's page, its bar, the checkout and emails all show this
//! statement, so they cannot disagree.
//!
//! ```text
//!  Picks (the buyer's) + Sale (the drop's) ──► Stage ──► Statement: sentences, what was won and what was missed
//! ```

mod sale;
mod waiting;

use livedrop_proto::rest::Time;
use livedrop_proto::rest::drops::DropStatus;
use livedrop_proto::rest::money::minor_digits;
use livedrop_translations::{Text, Value, money, text};
pub use sale::{PickedItem, Sale, SaleKind};
use waiting::WaitingPick;

use crate::engine::{Offer, OfferState, Pick, PickState, Picks, UnpaidLine};

/// Its texts have no markup of their own. It has no countdown and no count that changes with each sale, so an open page
/// needs an update only when the statement differs.
#[derive(Debug, Clone, PartialEq)]
pub struct Statement {
    pub stage: Stage,
    /// A few words for large type, such as "Not this time."
    pub headline: Text,
    /// A sentence that is enough by itself, such as "You're 2nd in line for Moon jar."
    pub summary: Text,
    /// What the buyer is to do, or what happens without them.
    pub next_step: Option<Text>,
    pub won: Vec<WonLine>,
    pub missed: Option<Missed>,
    /// What the buyer must not overlook: a higher price, an item that is gone, or that others are served first.
    pub warnings: Vec<Text>,
    pub notes: Vec<Text>,
    /// Says until when the remaining units are kept for entrants, if the buyer is one.
    pub leftovers: Option<Text>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Stage {
    /// The buyer has not joined the waiting room or entered the draw.
    Outside,
    InRoom,
    InDraw,
    /// Units are reserved until the buyer pays.
    Won {
        order_id: String,
        hold_expires_at: Time,
    },
    Ordered {
        order_id: String,
    },
    /// The buyer is on the waitlist, as is every entrant who got nothing.
    Waiting,
    /// Nothing more will happen.
    Over,
}

/// A line of the order that the buyer was offered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WonLine {
    pub line: UnpaidLine,
    /// Its place among several picks, from 1.
    pub pick_number: Option<usize>,
}

/// The picks that others have got.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Missed {
    /// The indexes of their items.
    pub items: Vec<usize>,
    pub sentence: Text,
}

impl Statement {
    /// `None` for a buyer who was only on the waitlist, and no longer is.
    pub fn new(sale: &Sale, picks: &Picks) -> Option<Self> {
        let mut statement = Statement::of_stage(sale, picks)?;
        if let Some(until) = &sale.entrants_first_until
            && picks.is_entrant
            && sale.status == DropStatus::Live
        {
            statement.leftovers = Some(text("picks-leftovers").with("time", until));
        }
        Some(statement)
    }

    /// For somebody who has yet to join. `None` if the drop has nothing to join.
    pub fn outside(kind: SaleKind) -> Option<Self> {
        let (summary, next_step) = match kind {
            SaleKind::Room => (text("standing-outside-room"), text("standing-join-room")),
            SaleKind::Draw => (text("standing-outside-draw"), text("standing-join-draw")),
            SaleKind::FirstCome => return None,
        };
        let statement = Statement::plain(Stage::Outside, text("standing-outside"), summary);
        Some(Statement { next_step: Some(next_step), ..statement })
    }

    /// For a buyer with picks in a drop that is taken down.
    pub fn taken_down() -> Self {
        Statement::over(text("room-page-unavailable"))
    }

    pub fn order_id(&self) -> Option<&str> {
        match &self.stage {
            Stage::Won { order_id, .. } | Stage::Ordered { order_id } => Some(order_id),
            _ => None,
        }
    }

    /// What was missed, the warnings and the notes, in the order in which they are read.
    pub fn details(&self) -> impl Iterator<Item = &Text> {
        self.missed.iter().map(|missed| &missed.sentence).chain(&self.warnings).chain(&self.notes)
    }

    fn of_stage(sale: &Sale, picks: &Picks) -> Option<Self> {
        let waiting = WaitingPick::all(sale, picks);
        let has_entered = picks.is_entrant || picks.is_pending;
        let is_from_room = sale.kind == SaleKind::Room && has_entered;
        let is_selling = matches!(sale.status, DropStatus::Live | DropStatus::SoldOut);
        let is_over = matches!(sale.status, DropStatus::Ended | DropStatus::Cancelled);
        let is_waiting = !waiting.is_empty() && !is_over;

        // A winner's order grows with each round, so it is shown when the rounds are complete.
        if is_waiting && is_from_room && is_selling && !sale.is_settled {
            return Some(Statement::entered(sale, picks));
        }
        if let Some(Offer { order_id, state: OfferState::Held { lines, hold_expires_at } }) = &picks.offer {
            let stage = Stage::Won { order_id: order_id.clone(), hold_expires_at: *hold_expires_at };
            return Some(Statement::winner(stage, sale, picks, lines, &waiting));
        }
        if is_waiting && is_from_room && !is_selling {
            let entered = Statement::entered(sale, picks);
            return Some(Statement { headline: text("standing-in-line"), next_step: None, ..entered });
        }
        if is_waiting {
            return Some(waiting::statement(sale, picks, &waiting));
        }
        if !has_entered {
            return None;
        }

        Some(match &picks.offer {
            Some(Offer { order_id, state: OfferState::Ordered }) => {
                let stage = Stage::Ordered { order_id: order_id.clone() };
                Statement::plain(stage, text("room-page-ordered"), text("room-page-ordered"))
            }
            Some(_) => Statement::over(text("room-page-lapsed")),
            None if sale.status == DropStatus::Ended => Statement::over(text("room-page-ended")),
            None if sale.status == DropStatus::Cancelled => Statement::over(text("room-page-cancelled")),
            None if picks.is_pending => Statement::entered(sale, picks),
            None => Statement::over(text("room-page-out")),
        })
    }

    fn plain(stage: Stage, headline: Text, summary: Text) -> Self {
        Statement {
            stage,
            headline,
            summary,
            next_step: None,
            won: Vec::new(),
            missed: None,
            warnings: Vec::new(),
            notes: Vec::new(),
            leftovers: None,
        }
    }

    fn over(reason: Text) -> Self {
        Statement::plain(Stage::Over, reason.clone(), reason)
    }

    fn entered(sale: &Sale, picks: &Picks) -> Self {
        let (stage, summary, next_step) = if sale.kind == SaleKind::Room {
            (Stage::InRoom, text("room-page-entered"), text("room-page-stay"))
        } else {
            (Stage::InDraw, text("drop-entered"), text("drop-if-drawn"))
        };
        Statement {
            next_step: Some(next_step),
            warnings: changes_to_picks(sale, picks),
            ..Statement::plain(stage, text("standing-in"), summary)
        }
    }

    fn winner(stage: Stage, sale: &Sale, picks: &Picks, lines: &[UnpaidLine], waiting: &[WaitingPick]) -> Self {
        let won = won_lines(sale, picks, lines);
        let units: u32 = won.iter().map(|won| won.line.quantity).sum();
        let has_won_draw = sale.kind == SaleKind::Draw && picks.is_entrant;
        let summary = if has_won_draw { text("drop-won") } else { text("shop-your-turn") };

        let mut notes: Vec<Text> = waiting.iter().filter_map(WaitingPick::shortfall).collect();
        let unserved = waiting.iter().filter(|waiting| waiting.pick.offered == 0);
        if let Some(names) = enumeration(unserved.map(|waiting| waiting.item.name.clone()).collect()) {
            notes.push(text("picks-others-kept").with("items", names));
        }

        Statement {
            next_step: Some(text("standing-pay").with("count", units)),
            won,
            missed: Missed::find(sale, picks, lines),
            notes,
            ..Statement::plain(stage, text("standing-won").with("count", units), summary)
        }
    }
}

/// The lines that came from picks. The order may also have items that the buyer has added.
fn won_lines(sale: &Sale, picks: &Picks, lines: &[UnpaidLine]) -> Vec<WonLine> {
    let mut won = Vec::new();
    for (index, (pick, item)) in sale.with_items(picks).enumerate() {
        if pick.offered > 0
            && let Some(line) = lines.iter().find(|line| line.sku == item.sku)
        {
            won.push(WonLine { line: line.clone(), pick_number: (picks.picks.len() > 1).then_some(index + 1) });
        }
    }

    // A list forgets its served picks when the buyer edits it.
    if won.is_empty() {
        won.extend(lines.iter().map(|line| WonLine { line: line.clone(), pick_number: None }));
    }
    won
}

impl Missed {
    /// Only an entrant can miss something: others join the waitlist when the item is gone already.
    fn find(sale: &Sale, picks: &Picks, own_lines: &[UnpaidLine]) -> Option<Self> {
        if !picks.is_entrant {
            return None;
        }

        // A pick that has ended behind the last served one was a fallback, which the buyer did not need.
        let last_served = picks.picks.iter().rposition(|pick| pick.offered > 0).unwrap_or(0);
        let mut items = Vec::new();
        let mut names = Vec::new();
        for (index, (pick, item)) in sale.with_items(picks).enumerate() {
            let was_wanted = pick.state != PickState::Ended || index < last_served;
            let is_own = pick.offered > 0 || own_lines.iter().any(|line| line.sku == item.sku);
            if was_wanted && !is_own && !item.is_withdrawn && item.free_units() == 0 {
                items.push(pick.item);
                names.push(item.name.clone());
            }
        }

        let sentence = text("standing-missed").with("items", enumeration(names)?).with("count", items.len());
        Some(Missed { items, sentence })
    }
}

/// "A, B and C". `None` without any name.
fn enumeration(mut names: Vec<Value>) -> Option<Value> {
    let last = names.pop()?;
    let join = |first: Value, next: Value| Value::Part(text("standing-comma").with("first", first).with("next", next));
    Some(match names.into_iter().reduce(join) {
        Some(first) => Value::Part(text("standing-and").with("first", first).with("last", last)),
        None => last,
    })
}

/// What has happened to the open picks since the buyer made them.
fn changes_to_picks(sale: &Sale, picks: &Picks) -> Vec<Text> {
    let open = sale.with_items(picks).filter(|(pick, _)| pick.state != PickState::Ended);
    let mut changes = Vec::new();
    for (index, (pick, item)) in open.enumerate() {
        if item.is_withdrawn {
            changes.push(text("picks-withdrawn").with("number", index + 1));
        } else if picks.is_pending && item.sold == item.stock {
            // Until the opening or the draw, only early access can have sold anything.
            changes.push(text("picks-sold-early").with("item", &item.name));
        } else {
            changes.extend(price_rise(pick, item));
        }
    }
    changes
}

fn price_rise(pick: &Pick, item: &PickedItem) -> Option<Text> {
    let before = pick.price_at_entry.filter(|before| *before < item.price.amount)?;
    let currency = &item.price.currency;
    let written = |amount| money(amount, minor_digits(currency), currency);
    let sentence = text("picks-price-risen").with("item", &item.name);
    Some(sentence.with("before", written(before)).with("price", written(item.price.amount)))
}
