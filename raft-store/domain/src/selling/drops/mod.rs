//! Timed sales of limited stock.
//!
//! ```text
//!                starts_at            ends_at, end
//!  scheduled ───────────────► live ─────────────────► ended
//!      │                     │   ▲                      ▲
//!      │                pause▼   │resume                │
//!      │                    paused ─────ends_at, end────┘
//!      └──cancel──► cancelled ◄──cancel── live, paused
//! ```
//!
//! A live drop without units for sale is `sold_out` until units are released. Units of a variant with waiters are not
//! for sale: the `waitlist` module offers them in order. A cancelled drop sells nothing; its orders are cancelled by
//! ticks, a few at a time.
//!
//! A drop with a draw sells nothing before its entrants have places in the waitlists, which the `draws` module gives them.
//!
//! Units of a variant move between three counts, whose sum is its stock:
//!
//! ```text
//!  restock ──► available ──hold──► held ──sell_held──► sold
//!  withdraw ◄──────┤                 │                   │
//!                  └──return_units───┘                   │
//!                  └────────────return_units─────────────┘
//! ```

mod add_items;
mod after_payment;
mod announcements;
mod blocked;
mod cache;
mod cancellation;
mod change_items;
mod change_status;
mod corrections;
mod creator_index;
mod destination;
mod direct;
mod draw_link;
mod early;
mod early_offer;
mod edit;
mod edition;
mod head_start;
mod hold;
mod item_takedown;
mod item_terms;
mod ledger;
mod listed;
mod messages;
mod moves;
mod on_sale;
mod onward;
mod options;
mod pickup;
mod price;
mod product_limit;
mod restore;
mod room;
mod schedule;
mod sell_out;
mod seller_changes;
mod series;
mod shelf_link;
mod shelf_marks;
mod slot_changes;
mod swap;
mod table;
mod takedown;
mod tax_rates;
mod transitions;
mod types;
mod unlisted;
mod version_6;
mod waitlist_link;

pub use after_payment::{message_for, message_product};
pub(crate) use announcements::{Announcement, Progress, first_announcement, with_announcements};
pub use blocked::BlockedItems;
pub(crate) use blocked::count_unpaid_offer;
pub(crate) use cache::{DecodedDropCache, get as get_cached, write_stock};
pub(crate) use cancellation::{pending_cancellations, save_cancellation_progress};
pub use change_items::{ChangeRefusal, ItemChange};
pub(crate) use change_status::cancel_any;
pub use corrections::OpeningTerms;
pub(crate) use corrections::stated_seller_at;
pub use creator_index::list_of_creator;
pub(crate) use creator_index::{creator_stage_key, open_with_products};
pub use destination::Destination;
pub use direct::live_on_account;
pub(crate) use direct::{is_payable, pause_on_account};
pub(crate) use draw_link::{close_draw, fail_draw, finish_draw};
pub use head_start::{DRAW_HEAD_START_MS, HEAD_START_MS, HeadStart, RANKS, is_entrant, leftovers_until};
pub(crate) use head_start::{
    confirm_head_start, end_head_start, is_won_in_draw, move_head_start, rewind_head_starts, with_head_start,
};
pub(crate) use hold::{
    HeldUnits, Hold, ItemUnits, ReturnFrom, change_holder, hold, hold_more, item_index, note_wait,
    raise_alerts_after_offers, return_units, sell_held, sold_out_variant, total_units, units_for_sale,
};
pub use item_takedown::is_item_taken_down;
pub(crate) use item_takedown::{is_item_stopped, is_item_stopped_at, set_items_taken_down};
pub use item_terms::{ItemTerms, TITLE_MAX, representative};
pub(crate) use ledger::stock_changes_before;
pub use ledger::{ChangeKind, StockChange, stock_changes};
pub(crate) use listed::{backfill, needs_backfill, skip_backfill_if_empty, wrong_index_key};
pub use listed::{listed, live_and_next_ids, next_to_open};
pub use messages::{
    AddItems, Cancel, ChangeStatus, Command, Delay, Edit, End, Event, NewItem, NewTerms, NewValue, PaidSale, Pause,
    Rejection, Reply, Restock, Resume, Save, Schedule, Withdraw,
};
pub(crate) use moves::take as move_units;
pub use moves::{MovedItem, UnitsFrom, early_units, expected_stock};
pub use on_sale::PriceRange;
pub use onward::{ItemElsewhere, Onward, current_run};
pub use options::{CHECKOUT_URL_MAX, DESCRIPTION_MAX, DropOptions, MESSAGE_MAX, OFFER_MS_RANGE, OptionRule};
pub use pickup::{CAPACITY_MAX, PLACE_MAX, PickupTerms, SLOTS_MAX, Slot};
pub use product_limit::{items_at_limit, product_units_of};
pub use restore::PausedDrops;
pub(crate) use restore::{finish_restore, is_restore_unfinished, pause_for_restore};
pub(crate) use room::has_room_entrants;
pub use room::{OFFER_MIN_MS, ROOM_MS, ShareRule, Shares};
pub(crate) use schedule::{storable_destinations, terms_are_well_formed};
pub(crate) use sell_out::has_own_unsold_units;
pub use sell_out::{has_no_units, is_all_in_carts, units_if_sold_out};
pub(crate) use seller_changes::{continue_seller_change, follow_seller_details, has_seller_changes};
pub(crate) use series::mark_products;
pub use series::{Repeat, Run, Series, SetFresh, has_own_prices, main_drop};
pub use shelf_link::{RenamedVariant, ShelfUse};
pub(crate) use shelf_link::{add_for_swap, set_aside, set_product_skus, stock_with_early_access};
pub use shelf_marks::ShelfMarks;
pub(crate) use shelf_marks::{await_units, end_wait, give_way, is_still_planned, set_shelf_marks};
pub(crate) use slot_changes::SlotChange;
pub use slot_changes::{booked_orders, is_fully_booked, is_slot_full};
pub(crate) use swap::{ItemSwap, swap_items, units_for_swap};
pub use table::{Filter, get, ids_of_product, list, list_after, of_product, starting, stock, units_of, visit_encoded};
pub(crate) use table::{all, due, ensure_product_index, was_in_drop};
pub use takedown::is_taken_down;
pub(crate) use takedown::{
    Fence, any_fence, is_stopped, next_with_payments, save_payments_progress, set_fence, set_taken_down, stop_if_fenced,
};
pub use tax_rates::TaxRates;
pub(crate) use transitions::apply_schedule;
pub use types::{
    DESTINATIONS_MAX, DESTINATIONS_MAX_WITHOUT_REGIONS, DRAW_GAP_MAX_MS, DrawTerms, Drop, EVENT_ITEMS_MAX,
    HOLD_MS_RANGE, ITEMS_MAX, ITEMS_MAX_WITHOUT_CARTS, Item, KeptUnits, Phase, SHIPS_BY_DAYS_MAX, SKU_MAX, STOCK_MAX,
    SaleTerms, Stage, Status, Stock, TAX_RATE_MAX, TERMS_TEXT_MAX, TakedownMark,
};
pub use unlisted::is_unlisted;
pub use version_6::pieces_elsewhere;
pub(crate) use waitlist_link::{
    Review, awaits_early_waiters, early_access_to_take_over, free_units, free_waitlisted_units, hold_for_waitlist,
    is_awaited, queue_review, queue_waitlists, reconsider_shares, refresh_reply, review_all_places, review_key,
    set_waitlist_demand, take_queued_waitlists, unsold_units,
};

pub use crate::TaxClass;
pub use crate::books::connect::Settlement;
use crate::foundation::transaction::Tx;
use crate::{AccountId, ApplyError, DropId, Entry};

pub(crate) fn apply(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match dispatch(tx, entry, command)? {
        // Resuming or ending a main drop may end its early access.
        Reply::Changed(drop, stock) if drop.early_drop_id.is_some() => {
            early::hand_over(tx, entry, &drop)?;
            Ok(refresh_reply(tx, Reply::Changed(drop, stock))?)
        }
        reply => Ok(reply),
    }
}

fn dispatch(tx: &mut Tx, entry: &Entry, command: Command) -> Result<Reply, ApplyError> {
    match command {
        Command::Schedule(command) => schedule::schedule(tx, entry, command),
        Command::Edit(command) => change_items::with_edit(tx, entry, command),
        Command::Restock(command) => hold::restock(tx, entry, command),
        Command::Pause(command) => change_status::pause(tx, entry, command),
        Command::Resume(command) => change_status::resume(tx, entry, command),
        Command::End(command) => change_status::end(tx, entry, command),
        Command::Cancel(command) => change_status::cancel(tx, entry, command),
        Command::SetFresh(command) => series::set_fresh(tx, command),
        Command::Delay(command) => change_status::delay(tx, entry, command),
        Command::Withdraw(command) => hold::withdraw(tx, entry, command),
        Command::AddItems(command) => change_items::with_new_items(tx, entry, command),
        // The `planning` module takes it apart.
        Command::Save(_) => Err(Rejection::BadField.into()),
    }
}

/// The drop, if it belongs to `creator`. Rejects: `NotFound`.
fn of_creator(tx: &Tx, id: DropId, creator: AccountId) -> Result<Drop, ApplyError> {
    Ok(get(tx, id)?.filter(|drop| drop.creator_id == creator).ok_or(Rejection::NotFound)?)
}
