//! Regions, exclusions and added tax.

use livedrop_domain::drop_defaults::DropDefaults;
use livedrop_domain::drops::{Destination, DropOptions};
use livedrop_domain::orders::{Order, Shipping};
use livedrop_domain::payments::Payment;
use livedrop_domain::shipping::{CorrectAddress, SetAddress};

use crate::golden::file::check;
use crate::golden::shipping::{sent_parcel, set_address};
use crate::golden::{money, values};

#[test]
fn regions_and_added_tax_keep_their_bytes() {
    let region = Some("ZH".parse().expect("it is a code"));
    let of_region = Destination { region, ..values::destination() };
    let excluded = Destination::excluded(of_region.location());
    check("destinations-with-regions.txt", vec![("region", of_region), ("not shipped", excluded)]);
    check("drop-options-with-added-tax.txt", vec![("on", DropOptions::default().tax_added(Some(true)))]);
    let defaults = DropDefaults { tax_added: Some(true), ..DropDefaults::default() };
    check("drop-defaults-with-added-tax.txt", vec![("on", defaults)]);

    let set = SetAddress { region, ..set_address() };
    let (order_id, country, address) = (set.order_id, set.country, set.address.clone());
    let correct = CorrectAddress { creator_id: values::CREATOR, order_id, country, address, replaces: None, region };
    check("addresses-with-a-region.txt", vec![("set", set)]);
    check("address-corrections-with-a-region.txt", vec![("correction", correct)]);
    let shipping = Some(Box::new(Shipping { region, ..sent_parcel() }));
    let order = Order { shipping, added_tax_rate: Some(7_250), ..values::order() };
    check("orders-with-added-tax.txt", vec![("to a region", order)]);
    check("payments-with-added-tax.txt", vec![("payment", Payment { added_tax: Some(420), ..money::payment() })]);
}
