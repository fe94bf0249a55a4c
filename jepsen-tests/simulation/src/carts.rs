//! Two drops of a [marketplace](crate::marketplace) have a cart, and items with their own products and prices. Buyers add,
//! change and remove lines at any time, also too late, and the seller refunds single lines.
//!
//! In every run, some orders are placed by a new guest, and then taken over by their buyer.

use livedrop_domain::books::payments::{self, ItemizedRefund, RefundItems};
use livedrop_domain::people::accounts::{RegisterGuest, SignIn, guest_id};
use livedrop_domain::selling::drops::{ItemTerms, NewItem, Schedule};
use livedrop_domain::selling::orders::{self, LineUnits, Order, PlaceAsGuest, PlaceOrder, SetLine};
use livedrop_domain::{AccountId, Command, Currency, DropId, Money, ProductId, SessionId};

use crate::clients::drop_id;
use crate::rng::SeededRng;

/// The first is also protected. Both have the same seller.
pub const DROPS: [DropId; 2] = [drop_id(1), drop_id(4)];
/// That seller's second product.
pub const SECOND_PRODUCT: ProductId = ProductId::from_u128(7);
const SECOND_PRODUCT_LIMIT: u32 = 4;

/// The sku and price of each item, and whether it is of the second product. The first has the drop's own terms.
const ITEMS: [(&str, u64, bool); 4] =
    [("one", 4_999, false), ("two", 5_750, false), ("three", 1_225, true), ("four", 700, true)];

/// Gives a drop a cart and its items.
pub fn add_to(sale: &mut Schedule, random: &mut SeededRng) {
    let cover = sale.product_id;
    let terms = ITEMS.map(|(sku, amount, is_second)| ItemTerms {
        sku: sku.into(),
        product_id: if is_second { SECOND_PRODUCT } else { cover },
        price: Money { amount, currency: Currency::EUR },
        variant: Some(sku.into()),
        picture_id: None,
        product_limit: is_second.then_some(SECOND_PRODUCT_LIMIT),
        taken_down: None,
        postage: None,
        no_shipping: None,
        tax_class: livedrop_domain::selling::drops::TaxClass::Standard,
    });
    sale.items = ITEMS.map(|(sku, ..)| NewItem { sku: sku.into(), stock: random.in_range(2..20) }).into();
    (sale.options.cart, sale.options.item_terms) = (Some(true), Some(terms.into()));
    // Room for several lines.
    sale.per_customer_limit *= 3;
}

pub fn any_sku(random: &mut SeededRng) -> String {
    random.choose(&ITEMS).0.into()
}

/// The same order from a new browser that is not signed in.
pub fn place_as_guest(place: PlaceOrder) -> Command {
    let buyer_id = guest_id(AccountId::from_bytes(place.order_id.bytes()));
    let sign_in = SignIn {
        session_id: SessionId::from_bytes(place.order_id.bytes()),
        account_id: buyer_id,
        refresh_hash: [1; 32],
        lifetime_ms: 3_600_000,
        session_epoch: None,
        device: None,
    };
    let guest = RegisterGuest { email: String::new(), language: None, sign_in };
    PlaceAsGuest { guest, place: PlaceOrder { buyer_id, ..place } }.into()
}

pub fn change_line(order: &Order, random: &mut SeededRng) -> Command {
    let (sku, quantity) = (any_sku(random), *random.choose(&[0, 1, 1, 2]));
    orders::Command::SetLine(SetLine { order_id: order.id, buyer_id: order.buyer_id, sku, quantity }).into()
}

/// The order may lack the line, or be unpaid.
pub fn refund_line(order: &Order, creator_id: AccountId, random: &mut SeededRng) -> Command {
    let sku = if random.chance(500) { order.sku.clone() } else { any_sku(random) };
    let refund = ItemizedRefund {
        order_id: order.id,
        creator_id: Some(creator_id),
        items: RefundItems::default(),
        restock: random.chance(500),
        expected_refundable: None,
        lines: Some(vec![LineUnits { sku, units: 1 }]),
        expected_amount: None,
    };
    payments::Command::ItemizedRefund(refund).into()
}
