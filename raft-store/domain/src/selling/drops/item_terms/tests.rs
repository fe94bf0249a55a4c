//! Drops whose items have their own terms. The machine checks the invariants after every command.

use super::*;
use crate::books::connect::SellerTerms;
use crate::machine::scheduler;
use crate::machine::state_machine::testing::{Machine, change_status, drop, empty_edit, product, terms};
use crate::people::sellers::{Ground, Restore, Subject, TakeDown};
use crate::selling::drops::{self, AddItems, Destination, DropOptions, Edit, NewItem, NewTerms, Schedule, Status};
use crate::selling::orders::{self, PlaceOrder};
use crate::{Currency, DropId, OrderId, Timestamp};

const OPENS_AT: Timestamp = Timestamp(2_000_000);

type Outcome = Result<crate::Reply, crate::Rejection>;

fn item(sku: &str, product: u128, amount: u64) -> ItemTerms {
    ItemTerms {
        sku: sku.into(),
        product_id: ProductId::from_u128(product),
        price: Money { amount, currency: Currency::EUR },
        variant: None,
        picture_id: None,
        product_limit: None,
        taken_down: None,
        postage: None,
        no_shipping: None,
        tax_class: crate::selling::drops::TaxClass::Standard,
    }
}

fn limited(terms: ItemTerms, limit: u32) -> ItemTerms {
    ItemTerms { product_limit: Some(limit), ..terms }
}

/// Two units of each.
fn stock_for(terms: &[ItemTerms]) -> Vec<NewItem> {
    terms.iter().map(|terms| NewItem { sku: terms.sku.clone(), stock: 2 }).collect()
}

fn options(terms: &[ItemTerms]) -> DropOptions {
    DropOptions::default().item_terms(Some(terms.to_vec()))
}

fn selling(n: u128, terms: &[ItemTerms]) -> Schedule {
    Schedule { items: stock_for(terms), options: options(terms), ..drop(n) }
}

fn mug_and_bowl() -> [ItemTerms; 2] {
    [item("mug", 1, 900), item("bowl", 2, 2_400)]
}

/// Products 1 to 3, of which the last is a draft.
fn shop() -> Machine {
    let mut machine = Machine::with_product();
    machine.run(product(2, 1)).unwrap();
    machine.run(products::Create { draft: Some(true), ..product(3, 1) }).unwrap();
    machine
}

fn shop_with(schedule: Schedule) -> Machine {
    let mut machine = shop();
    machine.run(schedule).unwrap();
    machine
}

fn stored(machine: &Machine, n: u128) -> Drop {
    drops::get(&machine.view, DropId::from_u128(n)).unwrap().unwrap()
}

fn add(machine: &mut Machine, n: u128, terms: &[ItemTerms]) -> Outcome {
    let Schedule { drop_id, creator_id, .. } = drop(n);
    let seller_terms = Some(Box::new(SellerTerms { fee_basis_points: 500, ..SellerTerms::default() }));
    machine.run(AddItems {
        drop_id,
        creator_id,
        items: stock_for(terms),
        terms: terms.to_vec(),
        seller_terms,
        changes: None,
        shelf: None,
    })
}

fn take(machine: &mut Machine, product: u128) {
    let subject = Subject::Product(ProductId::from_u128(product));
    machine.run(TakeDown { subject, ground: Ground::Terms, reason: "A copy".into() }).unwrap();
}

fn lift(machine: &mut Machine, product: u128) {
    machine.run(Restore { subject: Subject::Product(ProductId::from_u128(product)) }).unwrap();
}

fn was_in_drop(machine: &Machine, product: u128) -> bool {
    drops::was_in_drop(&machine.view, ProductId::from_u128(product)).unwrap()
}

fn early_access(terms: &[ItemTerms]) -> Schedule {
    let code = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
    Schedule { terms: code, main_drop_id: Some(drop(1).drop_id), ..selling(2, terms) }
}

#[test]
fn order_has_the_product_and_price_of_its_item() {
    let mut machine = shop_with(selling(1, &[item("mug", 1, 900), item("vase", 3, 7_000)]));
    let order = machine.place_sku(1, 1, Some("vase"), 2).unwrap();
    assert_eq!((order.product_id, order.amount().amount), (ProductId::from_u128(3), 14_000));
    assert!(!products::get(&machine.view, order.product_id).unwrap().unwrap().is_draft());
    assert_eq!([1, 2, 3].map(|product| was_in_drop(&machine, product)), [true, false, true]);
}

#[test]
fn rejection_names_the_flawed_item() {
    let mut machine = shop();
    let dollars = Money { amount: 900, currency: "USD".parse().unwrap() };
    machine.run(products::Create { price: dollars, ..product(4, 1) }).unwrap();
    machine.run(product(5, 1)).unwrap();
    machine.run(products::Retire { product_id: ProductId::from_u128(5), creator_id: drop(1).creator_id }).unwrap();
    take(&mut machine, 2);
    for (flawed, rejection) in [
        (item("b", 9, 900), Rejection::ItemProduct { item: 1 }),
        (item("b", 5, 900), Rejection::ItemProduct { item: 1 }),
        (item("b", 4, 900), Rejection::ItemCurrency { item: 1 }),
        (ItemTerms { price: dollars, ..item("b", 1, 900) }, Rejection::ItemCurrency { item: 1 }),
        (item("b", 2, 900), Rejection::ItemTakenDown { item: 1 }),
        (limited(item("b", 3, 900), 1), Rejection::ItemLimit { item: 1 }),
        (item("b", 1, PRICE_MAX + 1), Rejection::BadField),
    ] {
        assert_eq!(machine.run(selling(1, &[item("a", 3, 900), flawed])), Err(rejection.into()));
    }
    let other_skus = Schedule { options: options(&[item("a", 1, 900)]), ..drop(1) };
    assert_eq!(machine.run(other_skus), Err(Rejection::BadField.into()));
}

#[test]
fn more_items_and_their_terms_wait_for_state_version_5() {
    let many = |count: usize| (0..count).map(|n| item(&n.to_string(), 1, 1)).collect::<Vec<_>>();
    let mut machine = Machine::at_version(1).and_product();
    assert_eq!(machine.run(selling(1, &many(101))), Err(Rejection::BadField.into()));
    machine.run(selling(1, &many(100))).unwrap();
    assert_eq!(stored(&machine, 1).options, DropOptions::default());
    machine.activate_latest_version();
    assert_eq!(machine.run(selling(2, &many(501))), Err(Rejection::BadField.into()));
    machine.run(selling(2, &many(500))).unwrap();
    assert_eq!(add(&mut machine, 2, &[item("last", 1, 1)]), Err(Rejection::TooManyItems.into()));
}

#[test]
fn terms_can_be_corrected_until_the_opening() {
    let mut machine = shop_with(Schedule { starts_at: Some(OPENS_AT), ..selling(1, &mug_and_bowl()) });
    let corrected = Edit { options: options(&[item("mug", 1, 4_999), item("bowl", 3, 2_400)]), ..empty_edit() };
    machine.run(corrected.clone()).unwrap();
    assert_eq!([2, 3].map(|product| was_in_drop(&machine, product)), [false, true]);
    let price = DropOptions::default().price(Some(Money { amount: 100, currency: Currency::EUR }));
    machine.run(Edit { options: price, ..empty_edit() }).unwrap();
    assert_eq!(stored(&machine, 1).item_terms(), [item("mug", 1, 100), item("bowl", 3, 2_400)]);
    let fewer = Edit { options: options(&[item("mug", 1, 900)]), ..empty_edit() };
    assert_eq!(machine.run(fewer), Err(Rejection::BadField.into()));
    machine.run(Edit { items: Some(stock_for(&mug_and_bowl())), ..empty_edit() }).unwrap();
    assert!(stored(&machine, 1).item_terms().is_empty() && !was_in_drop(&machine, 3));
    machine.now = OPENS_AT;
    machine.tick();
    assert_eq!(machine.run(corrected), Err(Rejection::WrongStatus { status: Status::Live }.into()));
}

#[test]
fn added_items_sell_beside_the_old_ones() {
    let mut machine = shop_with(drop(1));
    machine.place(1, 1, 5).unwrap();
    assert_eq!(add(&mut machine, 1, &[item("default", 2, 1)]), Err(Rejection::SkuTaken { item: 0 }.into()));
    assert_eq!(add(&mut machine, 1, &[limited(item("l", 1, 1), 1)]), Err(Rejection::ItemLimit { item: 0 }.into()));
    add(&mut machine, 1, &[item("vase", 3, 7_000)]).unwrap();
    assert_eq!(stored(&machine, 1).item_terms(), [item("default", 1, 4_999), item("vase", 3, 7_000)]);
    assert_eq!((stored(&machine, 1).status(), machine.event_count("Restocked")), (Status::Live, 1));
    assert_eq!(machine.place_sku(2, 2, Some("vase"), 1).unwrap().amount().amount, 7_000);
    machine.run(drops::End(change_status())).unwrap();
    let ended = Rejection::WrongStatus { status: Status::Ended };
    assert_eq!(add(&mut machine, 1, &[item("late", 2, 1)]), Err(ended.into()));
}

#[test]
fn free_drop_gets_the_fee_with_its_first_price() {
    let mut machine = shop_with(selling(1, &[item("sticker", 2, 0)]));
    assert_eq!(stored(&machine, 1).settlement, None);
    add(&mut machine, 1, &[item("mug", 1, 900)]).unwrap();
    assert_eq!(stored(&machine, 1).settlement.map(|settlement| settlement.fee_basis_points), Some(500));
}

#[test]
fn only_new_countries_can_be_added_while_it_sells_in_state_version_6() {
    let to = |country: &str, postage| Destination {
        country: country.parse().unwrap(),
        postage,
        tax_rate: None,
        additional_postage: None,
        region: None,
        not_shipped: None,
        reduced_tax_rate: None,
        shipping_untaxed: None,
        free_from: None,
    };
    let shipping =
        |ships_to: &[Destination]| Some(NewTerms { ships_to: Some(ships_to.to_vec()), ..NewTerms::default() });
    let mut machine = Machine::at_version(6).and_product();
    machine.run(Schedule { terms: shipping(&[to("DE", 490)]), ..drop(1) }).unwrap();
    let mut edit = |terms| machine.run(Edit { terms, ..empty_edit() }).map(|_| ());
    let refused = Err(Rejection::WrongStatus { status: Status::Live }.into());
    assert_eq!(edit(shipping(&[to("FR", 900)])), refused);
    assert_eq!(edit(shipping(&[to("DE", 590), to("FR", 900)])), refused);
    assert_eq!(edit(Some(terms())), refused, "it sets more than countries");
    assert_eq!(edit(shipping(&[to("DE", 490), to("ZZ", 900)])), Ok(()));
    assert_eq!(edit(shipping(&[to("DE", 490), to("ZZ", 900), to("FR", 700)])), refused, "it has a rate already");
}

#[test]
fn limit_of_a_product_counts_all_its_items_and_no_others() {
    let items = [limited(item("s", 2, 900), 2), limited(item("m", 2, 900), 2), item("cap", 1, 900)];
    let mut machine = shop_with(selling(1, &items));
    let reached = || crate::Rejection::from(orders::Rejection::ProductLimitReached { limit: 2 });
    machine.place_sku(1, 1, Some("s"), 1).unwrap();
    assert_eq!(machine.place_sku(2, 1, Some("m"), 2), Err(reached()));
    machine.place_sku(2, 1, Some("m"), 1).unwrap();
    machine.place_sku(3, 1, Some("cap"), 2).unwrap();
    add(&mut machine, 1, &[item("l", 2, 900)]).unwrap();
    assert_eq!(machine.place_sku(4, 1, Some("l"), 1), Err(reached()));
    machine.cancel(1, 1).unwrap();
    machine.place_sku(4, 1, Some("l"), 1).unwrap();
}

#[test]
fn offer_has_the_price_of_its_item_and_keeps_the_limit() {
    let mut machine = shop_with(selling(1, &[limited(item("s", 2, 700), 2), limited(item("m", 2, 900), 2)]));
    machine.place_sku(1, 9, Some("m"), 2).unwrap();
    let reached = orders::Rejection::ProductLimitReached { limit: 2 };
    assert_eq!(machine.join_sku(101, 1, Some("m"), 3), Err(reached.into()));
    machine.join_sku(101, 1, Some("m"), 2).unwrap();
    machine.place_sku(2, 1, Some("s"), 1).unwrap();
    machine.cancel(1, 9).unwrap();
    assert_eq!((machine.order(101).quantity, machine.order(101).amount().amount), (1, 900));
}

#[test]
fn takedown_of_a_product_leaves_the_others_on_sale() {
    let mut machine = shop_with(selling(1, &mug_and_bowl()));
    for (n, sku) in [(1, "mug"), (2, "bowl")] {
        machine.place_sku(n, n, Some(sku), 1).unwrap();
        machine.pay(n, n).unwrap();
    }
    take(&mut machine, 1);
    machine.tick();
    assert!(machine.payment(1).cancel_reason.is_some() && machine.payment(2).cancel_reason.is_none());
    assert_eq!(machine.place_sku(3, 3, Some("mug"), 1), Err(orders::Rejection::ItemUnavailable.into()));
    assert_eq!(machine.join_sku(3, 3, Some("mug"), 1), Err(Rejection::TakenDown.into()));
    machine.place_sku(3, 3, Some("bowl"), 1).unwrap();
    assert_eq!(stored(&machine, 1).status(), Status::SoldOut);
    take(&mut machine, 2);
    assert!(drops::is_taken_down(&machine.view, &stored(&machine, 1)).unwrap());
    lift(&mut machine, 1);
    assert_eq!(stored(&machine, 1).status(), Status::Live);
    machine.place_sku(4, 4, Some("mug"), 1).unwrap();
}

#[test]
fn waiters_for_an_item_that_is_taken_down_keep_their_places() {
    let mut machine = shop_with(selling(1, &mug_and_bowl()));
    machine.place_sku(1, 9, Some("mug"), 2).unwrap();
    machine.join_sku(101, 1, Some("mug"), 1).unwrap();
    take(&mut machine, 1);
    machine.cancel(1, 9).unwrap();
    assert_eq!((machine.waiting(), machine.counts()), (vec![1], (2, 0, 0)));
    lift(&mut machine, 1);
    assert_eq!((machine.waiting(), machine.counts()), (vec![], (1, 1, 0)));
}

#[test]
fn fence_stops_only_the_items_of_its_product() {
    let mut machine = shop();
    for n in 1..=20 {
        machine.run(selling(n, &mug_and_bowl())).unwrap();
    }
    take(&mut machine, 1);
    assert!(!stored(&machine, 1).is_item_marked(0), "the oldest drop waits for a tick");
    assert_eq!(machine.place_sku(1, 1, Some("mug"), 1), Err(orders::Rejection::ItemUnavailable.into()));
    machine.place_sku(1, 1, Some("bowl"), 1).unwrap();
    while scheduler::is_due(&machine.view, machine.now).unwrap() {
        machine.tick();
    }
    assert!(stored(&machine, 1).is_item_marked(0) && stored(&machine, 1).takedown.is_none());
}

#[test]
fn main_drop_gets_the_items_of_its_early_access() {
    let mut machine = shop_with(Schedule { starts_at: Some(OPENS_AT), ..selling(1, &[item("mug", 1, 900)]) });
    let other_product = early_access(&[item("bowl", 2, 2_400), item("mug", 2, 700)]);
    assert_eq!(machine.run(other_product), Err(Rejection::SkuTaken { item: 1 }.into()));
    machine.run(early_access(&[item("bowl", 2, 2_400), item("mug", 1, 700)])).unwrap();
    add(&mut machine, 2, &[item("vase", 3, 7_000)]).unwrap();
    take(&mut machine, 3);
    let only_mugs = [item("mug", 1, 950)];
    machine.run(Edit { items: Some(stock_for(&only_mugs)), options: options(&only_mugs), ..empty_edit() }).unwrap();
    let vase = ItemTerms { taken_down: Some(true), ..item("vase", 3, 7_000) };
    assert_eq!(stored(&machine, 1).item_terms(), [item("mug", 1, 950), item("bowl", 2, 2_400), vase]);
    machine.now = OPENS_AT;
    assert_eq!(machine.place_sku(1, 1, Some("bowl"), 2).unwrap().amount().amount, 4_800);
}

#[test]
fn early_access_follows_corrected_prices_and_shares_the_limit() {
    let items = |mug, bowl| [limited(item("mug", 1, mug), 1), item("bowl", 2, bowl)];
    let mut machine = shop_with(Schedule { starts_at: Some(OPENS_AT), ..selling(1, &items(900, 2_400)) });
    let early_at = machine.now.after_ms(10);
    machine.run(Schedule { starts_at: Some(early_at), ..early_access(&items(900, 2_000)) }).unwrap();
    machine.run(Edit { options: options(&items(9_000, 2_500)), ..empty_edit() }).unwrap();
    assert_eq!(stored(&machine, 2).item_terms(), items(9_000, 2_000));
    machine.now = early_at;
    let (drop_id, buyer_id) = (drop(2).drop_id, machine.buyer(1));
    machine.run(orders::Unlock { drop_id, account_id: buyer_id, code: [7; 16] }).unwrap();
    let (order_id, sku) = (OrderId::from_u128(1), Some("mug".into()));
    machine.run(PlaceOrder { order_id, buyer_id, drop_id, sku, quantity: 1, sources: None, metadata: None }).unwrap();
    machine.now = OPENS_AT;
    assert_eq!(
        machine.place_sku(2, 1, Some("mug"), 1),
        Err(orders::Rejection::ProductLimitReached { limit: 1 }.into())
    );
}

#[test]
fn item_that_is_added_to_a_timed_edition_has_no_quantity() {
    let edition = options(&mug_and_bowl()).timed_edition(Some(true));
    let mut machine = shop_with(Schedule { ends_at: Some(OPENS_AT), options: edition, ..selling(1, &mug_and_bowl()) });
    add(&mut machine, 1, &[item("vase", 3, 7_000)]).unwrap();
    assert_eq!(machine.place_sku(1, 1, Some("vase"), 100).unwrap().amount().amount, 700_000);
}

#[test]
fn product_limits_of_the_main_drop_reach_its_early_access() {
    let mut machine = shop_with(Schedule { starts_at: Some(OPENS_AT), ..selling(1, &mug_and_bowl()) });
    machine.run(early_access(&mug_and_bowl())).unwrap();
    let early_id = drop(2).drop_id;
    let limit_mugs = |limit| {
        let [mug, bowl] = mug_and_bowl();
        Edit { options: options(&[limited(mug, limit), bowl]), ..empty_edit() }
    };
    machine.run(limit_mugs(2)).unwrap();
    let buyer_id = machine.buyer(1);
    machine
        .run(orders::Command::Unlock(orders::Unlock { drop_id: early_id, account_id: buyer_id, code: [7; 16] }))
        .unwrap();
    let order_id = OrderId::from_u128(1);
    let sku = Some("mug".into());
    let order = PlaceOrder { order_id, buyer_id, drop_id: early_id, sku, quantity: 2, sources: None, metadata: None };
    machine.run(orders::Command::Place(order)).unwrap();
    assert_eq!(machine.run(limit_mugs(1)), Err(Rejection::EarlyItemLimit { item: 0 }.into()));
    machine.run(limit_mugs(3)).unwrap();
    assert_eq!(drops::get(&machine.view, early_id).unwrap().unwrap().product_limit(0), Some(3));
}
