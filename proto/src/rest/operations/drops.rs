//! Drops, with their draws and waitlists.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, checks, delivery, draws, drops, entries, models, room_file};

operations! {
    /// Enter the waiting room or the draw of a drop.
    ///
    /// Each account has one entry, or each mailbox if the drop has that check, and entering early gives no advantage. Until
    /// entries close, the request can be repeated to change the choices or the quantity.
    EnterDrop(id: "`drp_…`") {
        PUT "/v1/drops/{id}/entry",
        tag: "drops",
        operation_id: "enter_draw",
        body: entries::NewEntry,
        response: entries::DropEntry,
        200: "The entry, with a statement that proves it.",
    }

    /// Read the caller's entry in the waiting room or the draw of a drop.
    ///
    /// After the opening or the draw it has the caller's place.
    ReadEntry(id: "`drp_…`") {
        GET "/v1/drops/{id}/entry",
        tag: "drops",
        operation_id: "read_draw_entry",
        query: drops::ReadDrop,
        response: entries::DropEntry,
        200: "The entry, with a statement that proves it.",
    }

    /// Leave the waiting room or the draw of a drop, before entries close.
    ///
    /// Has no effect if the caller has not entered.
    LeaveDraw(id: "`drp_…`") {
        DELETE "/v1/drops/{id}/entry",
        tag: "drops",
        response: (),
        204: "The account has no entry.",
    }

    /// Read the list of entrants of a draw, with everything that is needed to verify it.
    ///
    /// The list never changes. Once the drop is over, the file also says who was passed over.
    /// `livedropctl draw verify` checks the file, and so does the page of the draw.
    ReadDraw(id: "`drp_…`") {
        GET "/v1/drops/{id}/draw",
        tag: "drops",
        response: checks::DrawFile,
        200: "The file.",
    }

    /// Read the key and the entrants of a waiting room, with which anybody can verify its order.
    ///
    /// It exists once the drop has opened. The entries never change, but more of them may be passed over.
    /// `livedropctl draw verify` checks the file, and so does the page `/drops/{id}/draw`.
    ReadWaitingRoom(id: "`drp_…`") {
        GET "/v1/drops/{id}/waiting_room",
        tag: "drops",
        response: room_file::RoomFile,
        200: "The file.",
    }

    /// Submit the beacon value that decides a draw.
    ///
    /// The nodes normally fetch it. If they cannot, anybody may submit it: a round has only one valid signature, so the
    /// sender cannot influence the result. If it arrives while entries are open, the shop's clock is behind, and the draw
    /// fails.
    HandInBeacon(id: "`drp_…`") {
        POST "/v1/drops/{id}/beacon",
        repeat: Safe,
        tag: "drops",
        body: draws::HandIn,
        response: (),
        204: "The beacon was accepted, and the draw proceeds.",
    }

    /// Read a drop with its stock.
    ReadDrop(id: "`drp_…`") {
        GET "/v1/drops/{id}",
        tag: "drops",
        query: drops::ReadDrop,
        response: models::Drop,
        200: "The drop.",
        304: "Not modified since the ETag in `If-None-Match`.",
    }

    /// List drops, newest first.
    ListDrops {
        GET "/v1/drops",
        tag: "drops",
        query: drops::ListDrops,
        response: List<models::Drop>,
        200: "A page.",
    }

    /// Download the start of a drop as a calendar file.
    ReadDropCalendar(id: "`drp_…`") {
        GET "/v1/drops/{id}.ics",
        tag: "drops",
        query: drops::ReadCalendar,
        response: Raw as "text/calendar",
        200: "The calendar file (RFC 5545).",
    }

    /// Read the stock ledger of a drop.
    ///
    /// Every change of the stock has a line, with the time and an alias for the account. The units that the creator took off
    /// sale are there, too. Units that move from early access are `set_aside` there and `restocked` in the main drop.
    /// `livedropctl draw verify` checks the file.
    ReadLedger(id: "`drp_…`") {
        GET "/v1/drops/{id}/ledger",
        tag: "drops",
        response: checks::LedgerFile,
        200: "The file.",
    }

    /// List the orders of a drop, newest first.
    ///
    /// For its creator and for operators. It includes the orders of the drop's early access. With `Accept: text/csv`, the
    /// response is the same as for `GET /v1/drops/{id}/orders.csv`.
    ListDropOrders(id: "`drp_…`") {
        GET "/v1/drops/{id}/orders",
        tag: "drops",
        query: Page,
        response: List<models::Order>,
        200: "A page.",
    }

    /// Download all orders of a drop as CSV, newest first.
    ///
    /// For its creator and for operators.
    ExportDropOrders(id: "`drp_…`") {
        GET "/v1/drops/{id}/orders.csv",
        tag: "drops",
        response: Raw as "text/csv",
        200: "A header row, and a row for each order.",
    }

    /// List the orders of a drop that are to be shipped, newest first.
    ///
    /// These are paid, and have units that are neither shipped nor refunded.
    /// The drop must be the caller's own. A page may have fewer than
    /// `limit` entries although there is a next one. Unlike other lists it is linearizable, unless `consistency` is
    /// `local`. With `Accept: text/csv`, the response is the same as for `GET /v1/drops/{id}/shipments.csv`.
    ListParcels(id: "`drp_…`") {
        GET "/v1/drops/{id}/shipments",
        tag: "drops",
        query: Page,
        response: List<models::Parcel>,
        200: "A page.",
    }

    /// Download the orders of a drop that are to be shipped as CSV.
    ///
    /// The drop must be the caller's own. With carriers filled in, the table is the body for `POST /v1/drops/{id}/shipments`.
    ExportParcels(id: "`drp_…`") {
        GET "/v1/drops/{id}/shipments.csv",
        tag: "drops",
        response: Raw as "text/csv",
        200: "A header row, and a row for each parcel.",
    }

    /// Record shipments.
    ///
    /// The body is a list, or a table of at most 50,000 rows and 1 MiB as `text/csv`: the export of unshipped orders, with
    /// carriers filled in. Columns may be in any order; `order_id` and `carrier` are needed, `tracking_number` and
    /// `tracking_link` are optional. The same shipment is recorded once, so the request can be repeated; a new link
    /// replaces the recorded one. The orders must be of drops of the caller. If a table is not in UTF-8, the media type
    /// must name its encoding (`charset`). The column `packing_list` has the `revision` of each order, so that a row from
    /// before a swap or a correction fails.
    RecordDropShipments(id: "`drp_…`") {
        POST "/v1/drops/{id}/shipments",
        repeat: Safe,
        tag: "drops",
        operation_id: "ship_parcels",
        body: models::ShipParcels,
        response: delivery::ParcelsShipped,
        200: "The result of the import.",
    }

    /// Schedule a drop of one of the caller's products.
    ///
    /// It is live at once unless it has a later start, and it publishes a product that is a draft. With `mode` `draw`,
    /// people enter until `draw_at`, and a public random value, published ten minutes later, decides in which order they
    /// may buy.
    CreateDrop {
        POST "/v1/drops",
        tag: "drops",
        body: models::NewDrop,
        response: models::Drop,
        201: "The drop. `Location` has its URL.",
    }

    /// Edit a drop.
    ///
    /// While it sells, `ends_at`, `draw_at`, `hold_seconds`, `offer_seconds` and `low_stock_threshold` can change, and
    /// `per_customer_limit` can be raised. Units that are held already stay held as long as before.
    EditDrop(id: "`drp_…`") {
        PATCH "/v1/drops/{id}",
        tag: "drops",
        operation_id: "edit",
        body: models::ChangeDrop,
        response: models::Drop,
        200: "The changed drop.",
    }

    /// Read the sales statistics of a drop.
    ///
    /// Units sold, revenue, the share of holds that were paid, and how many wait for each item. For its creator and for
    /// operators.
    ReadDetailedStats(id: "`drp_…`") {
        GET "/v1/drops/{id}/stats",
        tag: "drops",
        operation_id: "read_drop_stats",
        query: drops::ReadDrop,
        response: drops::DropStats,
        200: "The statistics.",
    }

    /// Postpone the ship-by date.
    ///
    /// The buyers of undelivered orders are notified, with the reason. They can reply to the email address in the seller
    /// details.
    DelayDrop(id: "`drp_…`") {
        POST "/v1/drops/{id}/delay",
        tag: "drops",
        body: drops::DelayDrop,
        response: models::Drop,
        200: "The changed drop.",
    }

    /// Pause sales.
    ///
    /// Operators can pause, resume, end and cancel any drop. Its creator can resume it, unless it is taken down.
    PauseDrop(id: "`drp_…`") {
        POST "/v1/drops/{id}/pause",
        tag: "drops",
        operation_id: "pause",
        response: models::Drop,
        200: "The changed drop.",
    }

    /// Resume sales.
    ResumeDrop(id: "`drp_…`") {
        POST "/v1/drops/{id}/resume",
        tag: "drops",
        operation_id: "resume",
        response: models::Drop,
        200: "The changed drop.",
    }

    /// End sales permanently.
    EndDrop(id: "`drp_…`") {
        POST "/v1/drops/{id}/end",
        tag: "drops",
        response: models::Drop,
        200: "The changed drop.",
    }

    /// Cancel a drop.
    ///
    /// Held units are released, payments in progress are cancelled, and confirmed orders are refunded one after the other.
    /// Each order shows its progress. Operators can also cancel a drop that has ended.
    CancelDrop(id: "`drp_…`") {
        POST "/v1/drops/{id}/cancel",
        tag: "drops",
        operation_id: "cancel",
        response: models::Drop,
        200: "The changed drop.",
    }

    /// Unlock a drop for the caller with its access code.
    ///
    /// It stays unlocked for the account. Repeating the request has no effect. Wrong codes are throttled like wrong
    /// passwords.
    UnlockDrop(id: "`drp_…`") {
        PUT "/v1/drops/{id}/access",
        tag: "drops",
        body: draws::Unlock,
        response: (),
        204: "The account may order.",
    }

    /// Join the waitlist, or change the picks that wait there.
    ///
    /// Units that become available are offered to entrants first, and then in the order of joining, one pick in each turn.
    /// They join the caller's open order, or are a new one that is held for at least ten minutes, or for `hold_seconds` in
    /// the first hour after a waiting room. A pick that waits already keeps its place, and one whose offer is open is not
    /// added again, so the request can be repeated. In a drop with a cart, a `sku` is added to the caller's picks.
    WaitForPicks(id: "`drp_…`") {
        PUT "/v1/drops/{id}/waitlist",
        tag: "drops",
        operation_id: "join",
        body: entries::NewEntry,
        response: entries::WaitlistEntry,
        200: "The picks, with the position or the open offer.",
    }

    /// Read the caller's position on the waitlist, or the open offer.
    ReadWaitlistEntry(id: "`drp_…`") {
        GET "/v1/drops/{id}/waitlist",
        tag: "drops",
        operation_id: "read_waitlist_place",
        query: drops::ReadDrop,
        response: entries::WaitlistEntry,
        200: "The position or the open offer.",
    }

    /// Leave the waitlist.
    ///
    /// Has no effect if the caller is not on it. An open offer stays, and is cancelled like any order.
    LeaveWaitlist(id: "`drp_…`") {
        DELETE "/v1/drops/{id}/waitlist",
        tag: "drops",
        operation_id: "leave",
        response: (),
        204: "The account is not on the waitlist.",
    }
}
