//! Orders, with their payments, shipping and statements.

use crate::rest::list::Page;
use crate::rest::{List, accounts, delivery, draws, models, orders};

operations! {
    /// Set the shipping address of an order.
    SetOrderAddress(id) {
        PUT "/v1/orders/{id}/address",
        body: models::ShippingAddress,
        response: models::Order,
    }

    /// Read the shipping address of an order.
    ReadOrderAddress(id) {
        GET "/v1/orders/{id}/address",
        query: delivery::ReadAddress,
        response: models::ShippingAddress,
    }

    /// Read the shipping address that the caller has given last, for the next order.
    ReadLatestAddress {
        GET "/v1/me/address",
        query: delivery::ReadAddress,
        response: models::ShippingAddress,
    }

    /// Record a shipment that was sent.
    ShipOrder(id) {
        POST "/v1/orders/{id}/shipments",
        body: delivery::NewShipment,
        response: List<delivery::Shipment>,
    }

    /// List the shipments of an order, in the order in which they were sent.
    ListShipments(id) {
        GET "/v1/orders/{id}/shipments",
        response: List<delivery::Shipment>,
    }

    /// Read the receipt of an order.
    ReadReceipt(id) {
        GET "/v1/orders/{id}/receipt",
        response: delivery::Receipt,
    }

    /// Place an order.
    PlaceOrder {
        POST "/v1/orders",
        body: orders::PlaceOrder,
        response: models::Order,
    }

    /// Read the names that product and seller had when orders were placed.
    ReadOrderNames {
        GET "/v1/order_names",
        required_query: delivery::ReadOrderNames,
        response: List<delivery::OrderNames>,
    }

    /// Pay a reserved order.
    PayOrder(id) {
        POST "/v1/orders/{id}/pay",
        query: orders::HowToPay,
        extra_query: orders::ExpectedAmount,
        body: orders::PayOrder,
        response: models::Order,
    }

    /// Cancel an order before it is confirmed.
    CancelOrder(id) {
        POST "/v1/orders/{id}/cancel",
        response: models::Order,
    }

    /// Refund a confirmed order, in full or in part.
    RefundOrder(id) {
        POST "/v1/orders/{id}/refund",
        body: orders::RefundRequest,
        response: models::Order,
    }

    /// Read an order.
    ReadOrder(id) {
        GET "/v1/orders/{id}",
        query: orders::ReadOrder,
        response: models::Order,
    }

    /// Find the result of an idempotency key.
    FindOrder {
        GET "/v1/orders",
        required_query: orders::FindOrder,
        response: models::Order,
    }

    /// List the caller's orders, newest first.
    ListOwnOrders {
        GET "/v1/me/orders",
        query: Page,
        response: List<models::Order>,
    }

    /// Ask for a signed statement that a purchase came too late.
    SignSoldOut {
        POST "/v1/statements",
        body: orders::PlaceOrder,
        response: draws::Signed,
    }

    /// Read the public key of statements.
    ReadStatementKey {
        GET "/v1/statement_key",
        response: accounts::Jwk,
    }

    /// Read who bought last before a purchase that came too late, and what came back afterwards.
    ReadLatePurchase(id) {
        GET "/v1/drops/{id}/line",
        required_query: draws::ReadLatePurchase,
        response: draws::LatePurchase,
    }
}
