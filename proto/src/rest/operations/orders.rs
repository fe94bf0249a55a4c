//! Orders, with their payments, shipping and statements.

use crate::rest::list::Page;
use crate::rest::{List, accounts, delivery, draws, drops, lines, models, orders, payment_methods};

operations! {
    /// Set the shipping address of an order.
    ///
    /// An order that ships needs it before payment, and it determines the shipping cost. It can be replaced until the first
    /// shipment; once the payment has started, only within the same country. Only the buyer, operators and, once the order
    /// is paid, the creator of the drop can read it. It is deleted when the shop's retention period after shipping ends.
    ///
    /// A seller who takes payments outside the shop can set it while the order is `reserved`. Her API key needs the scope
    /// `sell` instead of `buy`.
    ///
    /// The postal code of a territory decides over `country`: 97400 in `FR` is stored and charged as `RE`.
    ///
    /// In a drop with a `cart`, a reserved order joins the parcel of the buyer's confirmed, unshipped order to the same
    /// address, and pays only the rate for further units: see `ships_with`. A correction of a paid order applies to its whole
    /// parcel.
    SetOrderAddress(id: "`ord_…`") {
        PUT "/v1/orders/{id}/address",
        tag: "orders",
        body: models::ShippingAddress,
        response: models::Order,
        200: "The changed order.",
    }

    /// Read the shipping address of an order.
    ///
    /// Only for the buyer, operators and, once the order is paid, the creator of the drop.
    ReadOrderAddress(id: "`ord_…`") {
        GET "/v1/orders/{id}/address",
        tag: "orders",
        response: models::ShippingAddress,
        200: "The address.",
    }

    /// Read the caller's most recent shipping address, to prefill the next order.
    ReadLatestAddress {
        GET "/v1/me/address",
        tag: "orders",
        response: models::ShippingAddress,
        200: "The address.",
    }

    /// Record a shipment.
    ///
    /// The same carrier and tracking number are recorded once, so the request can be repeated; a new link replaces the
    /// recorded one. An order can have 20 shipments, and is to be shipped until they have all its units.
    RecordShipment(id: "`ord_…`") {
        POST "/v1/orders/{id}/shipments",
        repeat: Safe,
        tag: "orders",
        operation_id: "ship_order",
        body: models::NewOrderShipment,
        response: List<models::Shipment>,
        200: "All shipments of the order.",
    }

    /// List the shipments of an order, oldest first.
    ///
    /// Only for the buyer, the creator of the drop and operators.
    ListOrderShipments(id: "`ord_…`") {
        GET "/v1/orders/{id}/shipments",
        tag: "orders",
        operation_id: "list_shipments",
        response: List<models::Shipment>,
        200: "All parcels.",
    }

    /// Place an order.
    ///
    /// Holds units of a drop for the caller and, with a `payment_method`, starts the payment. Free orders are `confirmed`
    /// at once. An order of a drop that ships needs an address first, and is placed without a `payment_method`.
    ///
    /// In a drop with a `cart` this is the order's first line, and even a free one stays `reserved` until it is paid. With a
    /// `payment_method`, added tax or an item with its own price needs the query parameter `expected_amount`.
    CreateOrder {
        POST "/v1/orders",
        tag: "orders",
        operation_id: "place",
        query: orders::ExpectedAmount,
        body: models::NewOrder,
        response: models::Order,
        201: "The order. `Location` has its URL. With `Idempotent-Replayed: true`, the first response to this key.",
    }

    /// Add an item to a reserved order, change its quantity, or remove it.
    ///
    /// Only in a drop with a `cart`. The units are held or released at once, the shipping cost follows them, and the hold
    /// ends when it would have. A refusal leaves the other lines held. Removing the last line cancels the order. The
    /// request can be repeated.
    SetOrderLine(id: "`ord_…`", sku: "The item, percent-encoded." like "L") {
        PUT "/v1/orders/{id}/lines/{sku}",
        tag: "orders",
        body: lines::LineQuantity,
        response: models::Order,
        200: "The changed order.",
    }

    /// Read the caller's open order in a drop.
    ///
    /// That is the cart, or any other order that is `reserved` or `paying`, such as the offer of a waiting room. Of several, it
    /// is the reserved one whose hold ends first.
    ReadCart(id: "`drp_…`") {
        GET "/v1/drops/{id}/cart",
        tag: "orders",
        query: drops::ReadDrop,
        response: models::Order,
        200: "The order.",
    }

    /// Change the metadata of an order.
    ///
    /// For the buyer while the order is `reserved`, and for the creator of the drop at any time. An order has at most 50 keys
    /// of 40 characters, with values of 500 characters, and 2,048 bytes in all. Whoever may read the order reads them, and
    /// they are deleted with the buyer's account. The request can be repeated, and causes no event.
    EditOrder(id: "`ord_…`") {
        PATCH "/v1/orders/{id}",
        tag: "orders",
        body: models::ChangeOrder,
        response: models::Order,
        200: "The changed order.",
    }

    /// Read the names that product and seller had when orders were placed.
    ///
    /// Later renames do not change them. Orders that the caller may not read, or that this node does not have yet, are left
    /// out.
    ReadOrderNames {
        GET "/v1/order_names",
        tag: "orders",
        required_query: delivery::ReadOrderNames,
        response: List<delivery::OrderNames>,
        200: "The names, in the order of `ids`.",
    }

    /// Confirm an order that was paid outside the shop.
    ///
    /// For the creator of the drop, if it has a `checkout_url` or the operator allows her such payments. The order must have
    /// its address or pickup slot. The shop takes no fee, owes her none of the money, and only records its refunds.
    ///
    /// After its hold has ended, the order gets its units if they are still on sale, nobody waits for them, and its buyer's
    /// limits allow it. The same `reference` again returns the order as it is then. After any refusal the order has not
    /// taken this payment, so remove the cause or refund it.
    RecordOutsidePayment(id: "`ord_…`") {
        POST "/v1/orders/{id}/outside_payment",
        repeat: Safe,
        tag: "orders",
        body: payment_methods::OutsidePayment,
        response: models::Order,
        200: "The paid order.",
    }

    /// Extend the hold of an order that is being paid outside the shop.
    ///
    /// For the same callers as its confirmation. The hold then ends in 15 minutes, or earlier if the buyer's network may not
    /// keep others waiting that long: read `hold_expires_at`. A hold is extended once, and never shortened.
    ExtendHold(id: "`ord_…`") {
        POST "/v1/orders/{id}/extension",
        repeat: Safe,
        tag: "orders",
        response: models::Order,
        200: "The order.",
    }

    /// Cancel an order before it is confirmed.
    ///
    /// For its buyer, the creator of the drop and operators. A creator's API key needs the scope `sell` instead of `buy`.
    ///
    /// If a payment has started, it is cancelled first: the order stays `paying` until the gateway has responded, and
    /// becomes `confirmed` if it was charged already.
    CancelOrder(id: "`ord_…`") {
        POST "/v1/orders/{id}/cancel",
        repeat: Unsafe,
        tag: "orders",
        response: models::Order,
        200: "The changed order.",
    }

    /// Read an order.
    ///
    /// Only for the buyer, the creator of the drop and operators. The creator sees it as in the list of the drop's orders.
    ///
    /// With `wait`, the response is delayed while the order is `paying` or `refunding`: until there is a result, the buyer has
    /// to act at their bank, or the time is over. A `reserved` order is returned at its next change. So is any order with the
    /// ETag of the last response in `If-None-Match`, which misses no change between two requests.
    ReadOrder(id: "`ord_…`") {
        GET "/v1/orders/{id}",
        tag: "orders",
        query: orders::ReadOrder,
        response: models::Order,
        200: "The order.",
        304: "Not modified since the ETag in `If-None-Match`.",
    }

    /// Find the result of an idempotency key.
    ///
    /// Returns the order as it is now, or the problem that the request was rejected with.
    FindOrder {
        GET "/v1/orders",
        tag: "orders",
        operation_id: "find",
        required_query: orders::FindOrder,
        response: models::Order,
        200: "The order.",
    }

    /// List the caller's orders, newest first.
    ///
    /// Only orders with refunds have their `payment`.
    ListOwnOrders {
        GET "/v1/me/orders",
        tag: "orders",
        operation_id: "mine",
        query: Page,
        response: List<models::Order>,
        200: "A page.",
    }

    /// Ask for a signed statement that a purchase came too late.
    ///
    /// Send the purchase again, with the same body and the same `Idempotency-Key`, within a day. Nothing is bought.
    SignSoldOut {
        POST "/v1/statements",
        tag: "orders",
        body: models::NewOrder,
        response: draws::Signed,
        200: "The statement.",
    }

    /// Read the public key of statements.
    ///
    /// It changes only if an operator replaces it.
    ReadStatementKey {
        GET "/v1/statement_key",
        tag: "orders",
        response: accounts::Jwk,
        200: "The key.",
    }

    /// Read who bought last before a purchase that came too late, and what came back afterwards.
    ReadLatePurchase(id: "`drp_…`") {
        GET "/v1/drops/{id}/line",
        tag: "drops",
        operation_id: "read_line",
        required_query: draws::ReadLatePurchase,
        response: draws::LatePurchase,
        200: "Who came before, and what came back afterwards.",
    }
}
