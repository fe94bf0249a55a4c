//! A creator's orders across all drops: the list, the page of an order, refunds and corrections.

mod address;
mod address_difference;
mod cancel;
mod dearer;
pub mod drop_picker;
mod export;
pub mod item;
mod item_refund;
mod item_sale;
pub mod list;
pub mod order;
mod outside_refund;
pub mod query;
mod rates;
pub mod recent;
mod refund;
mod refund_form;
pub mod row;
pub mod scope;
mod show;
pub mod status;
mod swap;
mod tabs;
mod timeline;
mod unpaid;

use livedrop_telemetry::Component;

use crate::serving::routing::{Routes, get, post};

pub fn routes() -> Routes {
    Routes::of(Component::Orders)
        .route("/studio/orders", get(list::show))
        .route("/studio/orders/export", get(export::filtered))
        .route("/studio/orders/refund", get(item_refund::show).post(item_refund::submit))
        .route("/studio/orders/{id}", get(show::show))
        .route("/studio/orders/{id}/address", get(address::show).post(address::save))
        .route("/studio/orders/{id}/rates", get(rates::show).post(rates::save))
        .route("/studio/orders/{id}/swap", get(swap::show).post(swap::submit))
        .route("/studio/orders/{id}/cancel", post(cancel::submit))
        .route("/studio/orders/{id}/outside-refund", post(outside_refund::submit))
        .route("/studio/orders/{id}/refund", get(refund::show).post(refund::submit))
        .route("/studio/orders/{id}/refund/review", get(refund::review))
        .route("/studio/drops/{id}/buyers.csv", get(export::of_drop))
}
