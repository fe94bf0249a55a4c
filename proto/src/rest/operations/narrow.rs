//! Released operations whose types cannot gain fields. Each calls the route of a wider operation, and reads a part of
//! its response.

use crate::rest::list::Page;
use crate::rest::{List, creators, delivery, draws, drops, entries, models, notifications, orders, search, waitlist};

operations! {
    /// [`ReadCreatorWithLook`](super::ReadCreatorWithLook) without `look`.
    ReadCreator(id: "`usr_…`") {
        GET "/v1/creators/{id}",
        tag: "creators",
        response: creators::Creator,
        200: "The creator.",
    }

    /// [`EnterDrop`](super::EnterDrop) without choices.
    EnterDraw(id: "`drp_…`") {
        PUT "/v1/drops/{id}/entry",
        tag: "drops",
        body: draws::EnterDraw,
        response: draws::DrawEntry,
        200: "The entry, with a statement that proves it.",
    }

    /// [`ReadEntry`](super::ReadEntry) without choices.
    ReadDrawEntry(id: "`drp_…`") {
        GET "/v1/drops/{id}/entry",
        tag: "drops",
        query: drops::ReadDrop,
        response: draws::DrawEntry,
        200: "The entry, with a statement that proves it.",
    }

    /// [`ListInbox`](super::ListInbox) without `message`.
    ListNotifications {
        GET "/v1/me/notifications",
        tag: "notifications",
        query: Page,
        response: List<notifications::Notification>,
        200: "A page.",
    }

    /// [`ReadDetailedStats`](super::ReadDetailedStats) without `waiting_per_item`.
    ReadDropStats(id: "`drp_…`") {
        GET "/v1/drops/{id}/stats",
        tag: "drops",
        query: drops::ReadDrop,
        response: drops::DropStats,
        200: "The statistics.",
    }

    /// [`CreateOrder`](super::CreateOrder) without `metadata`.
    PlaceOrder {
        POST "/v1/orders",
        tag: "orders",
        query: orders::ExpectedAmount,
        body: orders::PlaceOrder,
        response: models::Order,
        201: "The order.",
    }

    /// [`StartPayment`](super::StartPayment) without `return_url` and `payment_methods`.
    PayOrder(id: "`ord_…`") {
        POST "/v1/orders/{id}/pay",
        tag: "orders",
        query: orders::HowToPay,
        extra_query: orders::ExpectedAmount,
        body: orders::PayOrder,
        response: models::Order,
        202: "The payment was started. The response is the changed order.",
    }

    /// [`SearchCatalog`](super::SearchCatalog) without `ignored_words` and `drops`.
    SearchProducts {
        GET "/v1/search",
        tag: "products",
        query: search::SearchProducts,
        extra_query: search::SearchAlso,
        response: search::SearchPage,
        200: "A page.",
    }

    /// [`RecordShipment`](super::RecordShipment) for all that is still to be shipped.
    ShipOrder(id: "`ord_…`") {
        POST "/v1/orders/{id}/shipments",
        tag: "orders",
        body: delivery::NewShipment,
        response: List<delivery::Shipment>,
        200: "All shipments of the order.",
    }

    /// [`RecordShipments`](super::RecordShipments) without `revision`.
    ShipOrders {
        POST "/v1/me/shipments",
        tag: "orders",
        body: delivery::ShipParcels,
        response: delivery::ParcelsShipped,
        200: "The result of each shipment.",
    }

    /// [`RecordDropShipments`](super::RecordDropShipments) without `revision`.
    ShipParcels(id: "`drp_…`") {
        POST "/v1/drops/{id}/shipments",
        tag: "drops",
        body: delivery::ShipParcels,
        response: delivery::ParcelsShipped,
        200: "The result of the import.",
    }

    /// [`ListOrderShipments`](super::ListOrderShipments) without `lines`.
    ListShipments(id: "`ord_…`") {
        GET "/v1/orders/{id}/shipments",
        tag: "orders",
        response: List<delivery::Shipment>,
        200: "All parcels.",
    }

    /// [`WaitForPicks`](super::WaitForPicks) for one item.
    EnterWaitlist(id: "`drp_…`") {
        PUT "/v1/drops/{id}/waitlist",
        tag: "drops",
        body: waitlist::JoinWaitlist,
        response: entries::WaitlistEntry,
        200: "The position or the open offer.",
    }

    /// [`EnterWaitlist`] without `passed_over`.
    JoinWaitlist(id: "`drp_…`") {
        PUT "/v1/drops/{id}/waitlist",
        tag: "drops",
        body: waitlist::JoinWaitlist,
        response: waitlist::WaitlistPlace,
        200: "The position or the open offer.",
    }

    /// [`ReadWaitlistEntry`](super::ReadWaitlistEntry) without `passed_over`.
    ReadWaitlistPlace(id: "`drp_…`") {
        GET "/v1/drops/{id}/waitlist",
        tag: "drops",
        query: drops::ReadDrop,
        response: waitlist::WaitlistPlace,
        200: "The position or the open offer.",
    }
}
