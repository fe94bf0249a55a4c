//! Shipping a creator's orders: the list across drops, bulk actions, single shipments, packing slips, files and
//! pickups.

mod bulk;
pub mod carrier;
mod contents;
mod files;
pub mod list;
mod parcels;
pub mod pickups;
pub mod queue;
mod shared_addresses;
pub mod shipment;
mod slips;

use livedrop_telemetry::Component;

use crate::serving::routing::{Routes, get, post};

pub fn routes() -> Routes {
    Routes::of(Component::Orders)
        .route("/studio/shipping", get(list::show))
        .route("/studio/shipping/ship", get(bulk::show).post(bulk::submit))
        .route("/studio/shipping/pickups", get(pickups::show).post(pickups::mark))
        .route("/studio/shipping/slips", get(slips::show))
        .route("/studio/shipping/export", get(files::export))
        .route("/studio/shipping/import", get(files::show_import).post(files::import))
        .route("/studio/shipping/shared-addresses", get(shared_addresses::show).post(shared_addresses::refund))
        .route("/studio/orders/{id}/ship", get(shipment::show_new).post(shipment::create))
        .route("/studio/orders/{id}/shipments/{shipment}", get(shipment::show).post(shipment::correct))
        .route("/studio/orders/{id}/shipments/{shipment}/undo", post(shipment::undo))
        .route(
            "/studio/drops/{id}/shared-addresses",
            get(shared_addresses::show_of_drop).post(shared_addresses::refund_of_drop),
        )
}

/// The pages that helpers have too.
pub fn routes_of_helpers() -> Routes {
    Routes::of(Component::Orders)
        .route("/staff/shipping", get(super::orders::list::show_to_helper))
        .route("/staff/shipping/ship", get(bulk::show).post(bulk::submit))
        .route("/staff/shipping/pickups", get(pickups::show).post(pickups::mark))
        .route("/staff/shipping/slips", get(slips::show))
        .route("/staff/shipping/export", get(files::export))
        .route("/staff/shipping/import", get(files::show_import).post(files::import))
        .route("/staff/orders/{id}/ship", get(shipment::show_new).post(shipment::create))
        .route("/staff/orders/{id}/shipments/{shipment}", get(shipment::show).post(shipment::correct))
        .route("/staff/orders/{id}/shipments/{shipment}/undo", post(shipment::undo))
}
