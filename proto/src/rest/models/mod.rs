//! Creators, drops, products and orders, with the requests that create and edit them.
//!
//! These types gain optional fields over time, so they are `#[non_exhaustive]` and are made with a builder:
//!
//! ```
//! use livedrop_proto::rest::models::NewDrop;
//!
//! let drop = NewDrop::builder().product_id("prd_1").stock(100).per_customer_limit(2).build();
//! ```

mod creator;
mod drop;
mod new_order;
mod order;
mod parcel;
mod product;
mod receipt;
mod shipment;
mod shipping_address;

pub use creator::{Creator, CreatorBuilder};
#[doc(hidden)]
pub use drop::DropOptions;
pub use drop::{
    ChangeDrop, ChangeDropBuilder, Drop, DropBuilder, NewDrop, NewDropBuilder, NewEarlyAccess, NewEarlyAccessBuilder,
};
pub use new_order::{ChangeOrder, NewOrder, NewOrderBuilder};
pub use order::{Order, OrderBuilder};
pub use parcel::{Parcel, ParcelBuilder};
pub use product::{
    ChangeProduct, ChangeProductBuilder, NewProduct, NewProductBuilder, NewVariant, NewVariantBuilder, Product,
    ProductBuilder, Variant, VariantBuilder,
};
pub use receipt::{Receipt, ReceiptBuilder};
pub use shipment::{
    NewOrderShipment, NewOrderShipmentBuilder, NewParcel, NewParcelBuilder, ShipParcels, Shipment, ShipmentBuilder,
};
pub use shipping_address::{ShippingAddress, ShippingAddressBuilder};
