//! The SKUs of products and variants, in commands, drops and orders.

use livedrop_domain::MemView;
use livedrop_domain::catalogue::products::{Create, Product, Settings, Variant};
use livedrop_domain::machine::state_machine::testing::{Machine, product};
use livedrop_domain::selling::drops::Drop;
use livedrop_domain::selling::orders::{Order, StoredLine};
use livedrop_domain::storage::keys;

use super::file::{check, check_bytes, hex};
use super::values;

fn sku() -> Option<String> {
    Some("T-1".to_owned())
}

/// A shop with a product that has a SKU.
pub fn shop() -> MemView {
    let mut machine = Machine::with_creator();
    machine.run(Create { settings: Some(Settings { sku: sku(), ..Settings::default() }), ..product(1, 1) }).unwrap();
    machine.view
}

#[test]
fn skus_keep_their_bytes() {
    let rows = shop().0.into_iter().filter(|(key, _)| key[0] == keys::PRODUCT_BY_SKU);
    check_bytes("rows-of-skus.txt", rows.map(|(key, value)| (hex(&key), value)).collect());

    check("settings-with-skus.txt", vec![("settings", Settings { sku: sku(), ..Settings::default() })]);
    let variants = Some(vec![Variant { name: "M".into(), price: None, image_url: None, sku: Some("T-M".into()) }]);
    check("products-with-skus.txt", vec![("product", Product { sku: sku(), variants, ..values::product() })]);

    let product_skus = Some([("M".to_owned(), "T-M".to_owned())].into());
    check("drops-with-skus.txt", vec![("drop", Drop { product_skus, ..values::drop() })]);

    let order = values::order();
    let line = StoredLine {
        product_id: order.product_id,
        sku: "M".into(),
        product_sku: Some("T-M".into()),
        quantity: 1,
        unit_price: order.unit_price,
        refunded_units: None,
        restocked_units: None,
        withdrawn_units: None,
        delivered_units: None,
        no_shipping: None,
    };
    check("orders-with-skus.txt", vec![("order", Order { product_sku: sku(), more_lines: Some(vec![line]), ..order })]);
}
