//! Random commands of items with their own terms, of lines, and of shared parcels.

use livedrop_domain::books::payments::{ItemizedRefund, RefundItems};
use livedrop_domain::machine::state_machine::testing::empty_edit;
use livedrop_domain::people::sellers::{Ground, Restore, Subject, TakeDown};
use livedrop_domain::selling::drops::{self, AddItems, Destination, ItemTerms, NewItem, NewTerms, Schedule};
use livedrop_domain::selling::orders::{LeaveParcel, LineUnits, PlaceOrder, QUANTITY_MAX, SetLine};
use livedrop_domain::selling::shipping::{self, SealedAddress, SetAddress};
use livedrop_domain::selling::{orders, withdrawals};
use livedrop_domain::{AccountId, Command, Currency, DropId, Money, OrderId, ProductId, Unshipped};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

use super::shipping::{address, country, order_id, paid_order};
use super::{buyer, create, creator, drop_id, euro_cents, notices, sale_commands, sku};

/// The first creator's second product.
const SECOND: u128 = 3;
/// The order that every history has paid.
const PAID: OrderId = OrderId::from_u128(1);

pub fn second_product() -> Command {
    create(SECOND, 1, 901, vec![])
}

fn terms(sku: &str, product: u128, price: Money, product_limit: Option<u32>) -> ItemTerms {
    let product_id = ProductId::from_u128(product);
    ItemTerms {
        sku: sku.into(),
        product_id,
        price,
        variant: None,
        picture_id: None,
        product_limit,
        taken_down: None,
        postage: None,
        no_shipping: None,
        tax_class: livedrop_domain::selling::drops::TaxClass::Standard,
    }
}

/// The drop with a cart, and the second product as its second item, which is sometimes free.
pub fn with_cart(drop: Schedule) -> Schedule {
    let stock = drop.items.first().map_or(0, |item| item.stock) + 3;
    let items = ["s", "m"].map(|sku| NewItem { sku: sku.into(), stock }).into();
    let limit = (stock % 2 == 1).then_some(3);
    let price = euro_cents(if stock % 5 == 4 { 0 } else { 900 });
    let second = ItemTerms {
        postage: stock.is_multiple_of(4).then_some(700),
        no_shipping: (stock % 4 == 1).then_some(if stock % 8 == 5 { Unshipped::Download } else { Unshipped::PickedUp }),
        tax_class: drops::TaxClass::Reduced,
        ..terms("m", SECOND, price, limit)
    };
    let item_terms = vec![terms("s", 1, euro_cents(4_999), None), second];
    Schedule { items, options: drop.options.cart(Some(true)).item_terms(Some(item_terms)), ..drop }
}

/// The rates of the first `countries` countries.
pub fn rates(countries: usize) -> Vec<Destination> {
    let to = |(country, postage): (&str, u64)| {
        let country = country.parse().expect("two letters");
        Destination {
            country,
            postage,
            tax_rate: None,
            additional_postage: Some(150),
            region: None,
            not_shipped: None,
            reduced_tax_rate: None,
            shipping_untaxed: None,
            free_from: None,
        }
    };
    [("DE", 490), ("FR", 1_490), ("ZZ", 90)].into_iter().take(countries).map(to).collect()
}

/// [`paid_order`] with a second line, and a reserved order that joins its parcel.
pub fn paid_cart() -> Vec<Command> {
    let (buyer_id, drop_id, later) = (AccountId::from_u128(0), DropId::from_u128(1), OrderId::from_u128(2));
    let place = |order_id, quantity| PlaceOrder {
        order_id,
        buyer_id,
        drop_id,
        sku: Some("s".into()),
        quantity,
        sources: None,
        metadata: None,
    };
    let line = SetLine { order_id: PAID, buyer_id, sku: "m".into(), quantity: 2 };
    let address = SealedAddress { day: 30, key_id: [30; 8], sealed: vec![9; 9] };
    let join = SetAddress {
        order_id: later,
        buyer_id,
        country: rates(1)[0].country,
        address,
        ships_with: Some(PAID),
        region: None,
        others: None,
    };
    let paying =
        paid_order().into_iter().filter(|command| !matches!(command, Command::Orders(orders::Command::Place(_))));
    let filled: [Command; 2] = [place(PAID, 2).into(), line.into()];
    filled.into_iter().chain(paying).chain([place(later, 1).into(), join.into()]).collect()
}

pub fn cart_commands() -> BoxedStrategy<Command> {
    let quantity = prop_oneof![30 => 0..4_u32, 1 => Just(QUANTITY_MAX), 1 => Just(QUANTITY_MAX + 1)];
    let earlier = prop_oneof![3 => Just(PAID), 1 => super::order_id()];
    let refund = (order_id(), creator(), lines(), any::<bool>(), any::<bool>());
    let product = || select(vec![1, SECOND]).prop_map(|n| Subject::Product(ProductId::from_u128(n)));
    prop_oneof![
        20 => sale_commands(),
        16 => (order_id(), buyer(), sku(), quantity)
            .prop_map(|(order_id, buyer_id, sku, quantity)| SetLine { order_id, buyer_id, sku, quantity }.into()),
        6 => (order_id(), buyer(), country(), address(), earlier).prop_map(|(order_id, buyer_id, country, address, first)| {
            SetAddress { order_id, buyer_id, country, address, ships_with: Some(first), region: None, others: None }.into()
        }),
        2 => (order_id(), buyer(), select(vec!["gift", "gift", ""]), select(vec!["yes", ""])).prop_map(|(order_id, account_id, key, value)| {
            let changes = orders::Metadata([(key.to_owned(), value.to_owned())].into());
            orders::SetMetadata { order_id, account_id, changes }.into()
        }),
        2 => (order_id(), buyer()).prop_map(|(order_id, buyer_id)| LeaveParcel { order_id, buyer_id }.into()),
        2 => (creator(), option::of(lines()), option::of(0..2_u32)).prop_map(|(creator_id, lines, after)| {
            let parcel = shipping::NewParcel { lines, after, ..shipping::NewParcel::new(PAID, "DHL", None) };
            shipping::Ship { creator_id, parcels: vec![parcel] }.into()
        }),
        2 => (creator(), option::of(0..2_u32)).prop_map(|(creator_id, revision)| {
            let row = Some(shipping::LabelRow { revision });
            let parcel = shipping::NewParcel { row, ..shipping::NewParcel::new(PAID, "DHL", None) };
            shipping::Ship { creator_id, parcels: vec![parcel] }.into()
        }),
        4 => refund.prop_map(|(order_id, creator_id, lines, shipping, restock)| {
            let (items, creator_id) = (RefundItems { units: None, shipping, amount: None, ..RefundItems::default() }, Some(creator_id));
            ItemizedRefund { order_id, creator_id, items, restock, expected_refundable: None, lines: Some(lines), expected_amount: None }.into()
        }),
        1 => (notices::content(), lines()).prop_map(|(content, lines)| {
            let (order_id, lines) = (PAID, Some(lines));
            withdrawals::Submit { order_id, content, buyer_mail_id: None, creator_mail_id: None, lines, sender_id: None }.into()
        }),
        4 => change_items(),
        4 => prop_oneof![30 => add_items(), 1 => drop_id().prop_map(too_many_items)],
        1 => (drop_id(), 1..4_usize).prop_map(|(drop_id, countries)| {
            let terms = Some(NewTerms { ships_to: Some(rates(countries)), ..NewTerms::default() });
            drops::Edit { drop_id, terms, ..empty_edit() }.into()
        }),
        1 => product().prop_map(|subject| TakeDown { subject, ground: Ground::Terms, reason: "A copy".into() }.into()),
        3 => product().prop_map(|subject| Restore { subject }.into()),
    ]
    .boxed()
}

fn lines() -> impl Strategy<Value = Vec<LineUnits>> {
    let units = prop_oneof![8 => 1..3_u32, 1 => Just(0), 1 => Just(u32::MAX)];
    vec((sku(), units).prop_map(|(sku, units)| LineUnits { sku, units }), 0..3)
}

/// Every drop has an item already.
fn too_many_items(drop_id: DropId) -> Command {
    let items: Vec<NewItem> = (0..drops::ITEMS_MAX).map(|n| NewItem { sku: n.to_string(), stock: 1 }).collect();
    let terms = items.iter().map(|item| terms(&item.sku, 1, euro_cents(700), None)).collect();
    AddItems {
        drop_id,
        creator_id: AccountId::from_u128(1),
        items,
        terms,
        seller_terms: None,
        changes: None,
        shelf: None,
    }
    .into()
}

/// New prices and quantities, alone or in an edit.
fn change_items() -> impl Strategy<Value = Command> {
    let price = option::of(select(vec![0, 700, 4_999_u64]));
    let expected_stock = option::weighted(0.1, 0..6_u64);
    let switch = || option::weighted(0.1, any::<bool>());
    let change = (sku(), price, option::of(0..6_u64), expected_stock, switch(), switch());
    let change = change.prop_map(|(sku, price, stock, expected_stock, on_sale, waitlist_open)| drops::ItemChange {
        sku,
        price,
        expected_price: None,
        stock,
        expected_stock,
        on_sale,
        waitlist_open,
        tax_class: (stock == Some(5)).then_some(drops::TaxClass::Untaxed),
        postage: (stock == Some(4)).then_some(drops::NewValue(price)),
    });
    (drop_id(), creator(), vec(change, 1..3), any::<bool>()).prop_map(|(drop_id, creator_id, changes, is_edit)| {
        let changes = Some(changes);
        if is_edit {
            return drops::Edit { drop_id, creator_id, changes, ..empty_edit() }.into();
        }
        AddItems { drop_id, creator_id, items: Vec::new(), terms: Vec::new(), seller_terms: None, changes, shelf: None }
            .into()
    })
}

/// Mostly valid, and sometimes free.
fn add_items() -> impl Strategy<Value = Command> {
    let product = prop_oneof![4 => Just(1), 4 => Just(SECOND), 1 => Just(2)];
    let dollars = Money { amount: 900, currency: "USD".parse::<Currency>().expect("three letters") };
    let price = prop_oneof![6 => Just(euro_cents(700)), 2 => Just(euro_cents(0)), 1 => Just(dollars)];
    let item = (select(vec!["m", "xl", "xl"]), 1..4_u64, product, price, option::weighted(0.2, 1..4_u32));
    (drop_id(), creator(), item).prop_map(|(drop_id, creator_id, (sku, stock, product, price, limit))| {
        let (items, terms) = (vec![NewItem { sku: sku.into(), stock }], vec![terms(sku, product, price, limit)]);
        AddItems { drop_id, creator_id, items, terms, seller_terms: None, changes: None, shelf: None }.into()
    })
}
