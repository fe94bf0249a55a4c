//! Routes for drops, with their draws and waitlists.

use livedrop_domain::people::accounts::Right;
use livedrop_proto::rest::operations as op;
use livedrop_telemetry::Component;

use crate::error_codes::*;
use crate::handlers::{draws, drops, events, statements, waitlist};
use crate::openapi::Header;
use crate::routes::{BodyLimit, Registry};

pub fn register(registry: &mut Registry) {
    let mut routes = registry.of(Component::Products);
    routes
        .add::<op::CreateDrop, _>(drops::schedule::create)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Table)
        .rejects(&[&INVALID_REQUEST, &QUOTA_REACHED, &RUN_EXISTS, &MOVES_AT_ONCE, &OUTSIDE_PAYMENTS_NOT_ALLOWED])
        .rejects_if(&AMOUNT_CHANGED, "the units do not cost the `expected_amount` of `outside_payment`.")
        .rejects_if(&SOLD_OUT, "the shelf, or the drop of `units_from`, has fewer units left.")
        .rejects_if(&WRONG_STATUS, "the drop of `units_from` still sells.")
        .rejects_if(&NOT_FOUND, "no such product.");
    routes.add::<op::ListOwnDrops, _>(drops::own::list).scope(Right::Read);
    routes.add::<op::ListDrops, _>(drops::list).cors_any_origin();
    routes.add::<op::ReadStorefront, _>(drops::storefront::read).cors_any_origin();
    routes.add::<op::ReadFollowedStorefront, _>(drops::storefront::read_followed).scope(Right::Read);
    routes.add::<op::ListArchive, _>(drops::storefront::list_archive).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes.add::<op::ReadDrop, _>(drops::read).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes.unrouted::<op::ReadDropCalendar>().rejects(&[&NOT_FOUND]);
    routes
        .add::<op::EditDrop, _>(drops::schedule::edit)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Table)
        .header(Header::new("If-Match").optional().about("The `ETag` of the version that was read."))
        .rejects(&[&CHANGED_SINCE, &HAS_ENTRANTS, &INVALID_REQUEST, &MOVES_AT_ONCE, &OUTSIDE_PAYMENTS_NOT_ALLOWED])
        .rejects_if(&SOLD_OUT, "the shelf has fewer units than `from_shelf`.")
        .rejects_if(
            &WRONG_STATUS,
            "the drop is over, this can only change before it starts, or units of an item with a new price are held.",
        );
    routes
        .add::<op::DuplicateDrop, _>(drops::duplicate::create)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Table)
        .rejects(&[&INVALID_REQUEST, &QUOTA_REACHED, &RUN_EXISTS, &OUTSIDE_PAYMENTS_NOT_ALLOWED])
        .rejects_if(&NOT_FOUND, "no such drop.")
        .rejects_if(&WRONG_STATUS, "it is early access, the currency has changed, or no units are known to be left.")
        .rejects_if(&SOLD_OUT, "another request has just taken what was left.")
        .rejects(&[&PRODUCT_RETIRED]);
    routes
        .add::<op::AddDropItems, _>(drops::items::add)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Table)
        .rejects(&[&INVALID_REQUEST, &ITEM_CHANGED, &MOVES_AT_ONCE, &TAKEN_DOWN])
        .rejects_if(&NOT_FOUND, "no such drop.")
        .rejects_if(&SOLD_OUT, "a new `stock` is less than the units that are held or sold, or the shelf has too few.")
        .rejects_if(&WRONG_STATUS, "the drop is over, or units of an item with a new price are held.");
    routes.add::<op::ReadSeries, _>(drops::series::read).cors_any_origin().rejects(&[&NOT_FOUND]);
    routes.add::<op::ChangeSeries, _>(drops::series::change).scope(Right::Sell).rejects(&[&NOT_FOUND]);
    routes.add::<op::ReadDropDefaults, _>(drops::defaults::read).scope(Right::Read);
    routes
        .add::<op::SetDropDefaults, _>(drops::defaults::set)
        .scope(Right::Sell)
        .body_limit(BodyLimit::Lines)
        .rejects(&[&INVALID_REQUEST]);
    routes
        .add::<op::DelayDrop, _>(drops::status::delay)
        .scope(Right::Sell)
        .rejects(&[&INVALID_REQUEST])
        .rejects_if(&WRONG_STATUS, "the drop was cancelled, or needs no shipping.");
    routes.add::<op::PauseDrop, _>(drops::status::pause).scope(Right::Sell).rejects(&[&WRONG_STATUS]);
    routes.add::<op::ResumeDrop, _>(drops::status::resume).scope(Right::Sell).rejects(&[&WRONG_STATUS, &LOST_SALES]);
    routes.add::<op::EndDrop, _>(drops::status::end).scope(Right::Sell).rejects(&[&WRONG_STATUS]);
    routes.add::<op::CancelDrop, _>(drops::status::cancel).scope(Right::Sell).rejects(&[&WRONG_STATUS]);

    let mut routes = registry.of(Component::Orders);
    routes
        .add::<op::ListDropOrders, _>(drops::orders::list)
        .scope(Right::Read)
        .cors_any_origin()
        .rejects(&[&NOT_FOUND]);
    routes
        .add::<op::ExportDropOrders, _>(drops::orders::export)
        .scope(Right::Read)
        .cors_any_origin()
        .rejects(&[&NOT_FOUND]);
    routes
        .add::<op::ExportParcels, _>(drops::parcels::export)
        .scope(Right::Fulfil)
        .helpers()
        .cors_any_origin()
        .rejects(&[&NOT_FOUND]);
    routes
        .add::<op::ListParcels, _>(drops::parcels::list)
        .scope(Right::Fulfil)
        .cors_any_origin()
        .rejects(&[&NOT_FOUND]);
    routes
        .add::<op::RecordDropShipments, _>(drops::parcels::ship)
        .scope(Right::Fulfil)
        .body_limit(BodyLimit::Table)
        .accepts_csv()
        .rejects(&[&NOT_FOUND])
        .rejects_if(&INVALID_REQUEST, "the body cannot be read. Nothing was recorded.");
    routes
        .add::<op::ListSharedAddresses, _>(drops::shared_addresses::list)
        .scope(Right::Fulfil)
        .rejects(&[&NOT_FOUND, &CURSOR_EXPIRED]);
    routes
        .add::<op::ListOwnSharedAddresses, _>(drops::shared_addresses::list_own)
        .scope(Right::Fulfil)
        .rejects(&[&CURSOR_EXPIRED]);

    let mut routes = registry.of(Component::Payments);
    routes
        .add::<op::RefundSales, _>(drops::refunds::refund_own)
        .scope(Right::Sell)
        .rejects_if(&WRONG_STATUS, "the sum is more than `max_amount`. Nothing was refunded.")
        .rejects_with(
            422,
            "`invalid_request`, also for another creator's order or two currencies. Nothing was refunded.",
        );
    routes
        .add::<op::RefundOrders, _>(drops::refunds::refund)
        .scope(Right::Sell)
        .rejects(&[&NOT_FOUND])
        .rejects_if(&WRONG_STATUS, "the sum is more than `max_amount`. Nothing was refunded.")
        .rejects_with(422, "`invalid_request`, also if an order is not of this drop. Nothing was refunded.");

    let mut routes = registry.of(Component::Orders);
    routes
        .add::<op::WaitForPicks, _>(waitlist::join)
        .scope(Right::Buy)
        .site_keys()
        .rejects(&[
            &UNITS_AVAILABLE,
            &ALREADY_WAITING,
            &PICKS_CHANGED,
            &LIMIT_REACHED,
            &MAILBOX_LIMIT_REACHED,
            &TOO_MANY_UNPAID_HOLDS,
            &LINE_FULL,
            &WAITLIST_CLOSED,
            &DROP_ENDED,
            &EMAIL_NOT_VERIFIED,
            &DRAW_ONLY,
            &ACCESS_NEEDED,
            &INVALID_REQUEST,
        ])
        .rejects_if(&NOT_FOUND, "no such drop.")
        .rejects_with(425, "`drop_not_open`, with `opens_at`");
    routes
        .add::<op::ReadWaitlistEntry, _>(waitlist::read)
        .scope(Right::Read)
        .site_keys()
        .cors_any_origin()
        .rejects_if(&NOT_FOUND, "not on the waitlist.");
    routes
        .add::<op::LeaveWaitlist, _>(waitlist::leave)
        .scope(Right::Buy)
        .site_keys()
        .rejects_if(&NOT_FOUND, "the id is invalid.");
    routes
        .add::<op::EnterDrop, _>(draws::enter)
        .scope(Right::Buy)
        .site_keys()
        .rejects(&[
            &DRAW_CLOSED,
            &PICKS_CHANGED,
            &DROP_PAUSED,
            &DROP_ENDED,
            &LIMIT_REACHED,
            &MAILBOX_LIMIT_REACHED,
            &EMAIL_NOT_VERIFIED,
            &ACCESS_NEEDED,
            &INVALID_REQUEST,
        ])
        .rejects_if(&NOT_FOUND, "no such drop.")
        .rejects_with(409, "`line_full`; `wrong_status`: the drop has no waiting room and no draw.")
        .rejects_with(425, "`drop_not_open`, with `opens_at`");
    routes
        .add::<op::ReadEntry, _>(draws::read)
        .scope(Right::Read)
        .site_keys()
        .cors_any_origin()
        .rejects_if(&NOT_FOUND, "the caller has not entered.");
    routes
        .add::<op::LeaveDraw, _>(draws::leave)
        .scope(Right::Buy)
        .site_keys()
        .rejects(&[&DRAW_CLOSED])
        .rejects_if(&NOT_FOUND, "no such drop.");
    routes
        .add::<op::ReadDraw, _>(draws::proof)
        .cors_any_origin()
        .rejects_if(&NOT_FOUND, "nothing is drawn there.")
        .rejects_if(&WRONG_STATUS, "the list is not fixed yet.");
    routes
        .add::<op::ReadWaitingRoom, _>(drops::room_file::read)
        .cors_any_origin()
        .rejects_if(&NOT_FOUND, "no such drop, or it has no waiting room.")
        .rejects_if(&WRONG_STATUS, "the drop has not opened yet.");
    routes
        .add::<op::HandInBeacon, _>(draws::hand_in)
        .rejects_if(&NOT_FOUND, "no such drop.")
        .rejects_if(&WRONG_STATUS, "no draw waits for it.")
        .rejects_if(&INVALID_REQUEST, "the signature is not for the deciding round.");
    routes
        .add::<op::UnlockDrop, _>(drops::terms::unlock)
        .scope(Right::Buy)
        .site_keys()
        .rejects_if(&NOT_FOUND, "no such drop.")
        .rejects_if(&INVALID_REQUEST, "the code is wrong.")
        .rejects_if(&TOO_MANY_REQUESTS, "too many wrong codes.");
    routes
        .add::<op::ReadLedger, _>(drops::ledger::read)
        .cors_any_origin()
        .rejects_if(&NOT_FOUND, "no such drop, or one from before ledgers were kept.")
        .rejects_if(&WRONG_STATUS, "the drop is not over.");
    routes
        .add::<op::ReadLatePurchase, _>(statements::late_purchase)
        .cors_any_origin()
        .rejects_if(&NOT_FOUND, "no such drop, or one from before ledgers were kept.")
        .rejects_if(&INVALID_REQUEST, "the statement is not about a late purchase of this drop.");
    routes
        .add::<op::ReadDetailedStats, _>(drops::stats::read)
        .scope(Right::Read)
        .cors_any_origin()
        .rejects(&[&NOT_FOUND]);

    let mut routes = registry.of(Component::Products);
    routes
        .add::<op::StreamDropEvents, _>(events::of_drop)
        .cors_any_origin()
        .event_stream()
        .rejects(&[&NOT_FOUND])
        .rejects_if(&BAD_REQUEST, "the event id is invalid.");

    let mut routes = registry.of(Component::Notifications);
    routes
        .add::<op::StreamOwnEvents, _>(events::own)
        .scope(Right::Read)
        .event_stream()
        .rejects_if(&BAD_REQUEST, "the event id is invalid.");
}
