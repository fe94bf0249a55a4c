//! Drops, with their draws and waitlists.

use super::Raw;
use crate::rest::list::Page;
use crate::rest::{List, checks, delivery, draws, drops, models, waitlist};

operations! {
    /// Enter the draw of a drop.
    EnterDraw(id) {
        PUT "/v1/drops/{id}/entry",
        body: draws::EnterDraw,
        response: draws::DrawEntry,
    }

    /// Read the caller's entry in the draw of a drop.
    ReadDrawEntry(id) {
        GET "/v1/drops/{id}/entry",
        query: drops::ReadDrop,
        response: draws::DrawEntry,
    }

    /// Leave the draw of a drop, before entries close.
    LeaveDraw(id) {
        DELETE "/v1/drops/{id}/entry",
        response: (),
    }

    /// Read the list of entrants of a draw, with everything that is needed to repeat it.
    ReadDraw(id) {
        GET "/v1/drops/{id}/draw",
        response: checks::DrawFile,
    }

    /// Hand in the beacon that decides a draw.
    HandInBeacon(id) {
        POST "/v1/drops/{id}/beacon",
        body: draws::HandIn,
        response: (),
    }

    /// Read a drop with its stock.
    ReadDrop(id) {
        GET "/v1/drops/{id}",
        query: drops::ReadDrop,
        response: models::Drop,
    }

    /// List drops, newest first.
    ListDrops {
        GET "/v1/drops",
        query: drops::ListDrops,
        extra_query: drops::OfProduct,
        response: List<models::Drop>,
    }

    /// Download the start of a drop as a calendar file.
    ReadDropCalendar(id) {
        GET "/v1/drops/{id}.ics",
        query: drops::ReadCalendar,
        response: Raw,
    }

    /// Read where each unit of a drop went.
    ReadLedger(id) {
        GET "/v1/drops/{id}/ledger",
        response: checks::LedgerFile,
    }

    /// List the orders of a drop, newest first.
    ListDropOrders(id) {
        GET "/v1/drops/{id}/orders",
        query: Page,
        response: List<models::Order>,
    }

    /// Download all orders of a drop as CSV, newest first.
    ExportDropOrders(id) {
        GET "/v1/drops/{id}/orders.csv",
        response: Raw,
    }

    /// List the shipments of a drop that are to be sent, newest order first.
    ListParcels(id) {
        GET "/v1/drops/{id}/shipments",
        query: Page,
        response: List<models::Parcel>,
    }

    /// Download all shipments of a drop that are to be sent as CSV.
    ExportParcels(id) {
        GET "/v1/drops/{id}/shipments.csv",
        response: Raw,
    }

    /// Record shipments that were sent.
    ShipParcels(id) {
        POST "/v1/drops/{id}/shipments",
        body: delivery::ShipParcels,
        response: delivery::ParcelsShipped,
    }

    /// Schedule a drop of one of the caller's products.
    CreateDrop {
        POST "/v1/drops",
        body: models::NewDrop,
        response: models::Drop,
    }

    /// Edit a drop.
    EditDrop(id) {
        PATCH "/v1/drops/{id}",
        body: models::ChangeDrop,
        response: models::Drop,
    }

    /// Read the sales statistics of a drop.
    ReadDropStats(id) {
        GET "/v1/drops/{id}/stats",
        query: drops::ReadDrop,
        response: drops::DropStats,
    }

    /// Add units of a variant.
    RestockDrop(id) {
        POST "/v1/drops/{id}/restock",
        body: drops::Restock,
        response: models::Drop,
    }

    /// Take available units of a variant off sale.
    WithdrawUnits(id) {
        POST "/v1/drops/{id}/withdraw",
        body: drops::Withdraw,
        response: models::Drop,
    }

    /// Promise a later day by which everything is sent.
    DelayDrop(id) {
        POST "/v1/drops/{id}/delay",
        body: drops::DelayDrop,
        response: models::Drop,
    }

    /// Pause sales.
    PauseDrop(id) {
        POST "/v1/drops/{id}/pause",
        response: models::Drop,
    }

    /// Resume sales.
    ResumeDrop(id) {
        POST "/v1/drops/{id}/resume",
        response: models::Drop,
    }

    /// End sales permanently.
    EndDrop(id) {
        POST "/v1/drops/{id}/end",
        response: models::Drop,
    }

    /// Cancel a drop.
    CancelDrop(id) {
        POST "/v1/drops/{id}/cancel",
        response: models::Drop,
    }

    /// Open a drop for the caller by its code.
    UnlockDrop(id) {
        PUT "/v1/drops/{id}/access",
        body: draws::Unlock,
        response: (),
    }

    /// Join the waitlist of a sold-out drop.
    JoinWaitlist(id) {
        PUT "/v1/drops/{id}/waitlist",
        body: waitlist::JoinWaitlist,
        response: waitlist::WaitlistPlace,
    }

    /// Read the caller's position on the waitlist, or the open offer.
    ReadWaitlistPlace(id) {
        GET "/v1/drops/{id}/waitlist",
        query: drops::ReadDrop,
        response: waitlist::WaitlistPlace,
    }

    /// Leave the waitlist.
    LeaveWaitlist(id) {
        DELETE "/v1/drops/{id}/waitlist",
        response: (),
    }
}
