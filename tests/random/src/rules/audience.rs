//! Sellers see their customers and followers as far as these have agreed, and followers hear of drops.

use std::collections::{BTreeMap, BTreeSet};

use livedrop_proto::rest::audience::{Customer, Follower};
use livedrop_proto::rest::notifications::Notification;
use livedrop_proto::rest::orders::OrderStatus;
use livedrop_proto::rest::sales::Sale;

use super::{Expectation, Finding, Moment, Rule};
use crate::people::Person;
use crate::steps::{Manage, Step};

const CUSTOMERS_ADD_UP: Expectation = Expectation("A customer has the orders and the total of their sales");
const FOLLOWERS_ARE_LISTED: Expectation =
    Expectation("A seller sees who follows them, and the confirmed addresses that are shared with them");
const NEWS_GO_TO_FOLLOWERS: Expectation = Expectation("Only followers get news by email, and one about each thing");
const NEW_ITEMS_ARE_NEWS: Expectation = Expectation("Followers are told of items that are added to a sale");

pub const RULES: &[Rule] = &[customers_add_up, followers_are_listed, news_go_to_followers, new_items_are_news];

#[derive(Debug, Default, PartialEq)]
struct Sums {
    orders: u64,
    refunded_orders: u64,
    cents: i64,
}

fn sums_by_buyer(sales: &[Sale]) -> BTreeMap<&str, Sums> {
    let mut all: BTreeMap<&str, Sums> = BTreeMap::new();
    for sale in sales {
        let sums = all.entry(&sale.buyer_id).or_default();
        let count = if sale.status == OrderStatus::Confirmed { &mut sums.orders } else { &mut sums.refunded_orders };
        *count += 1;
        sums.cents += sale.totals.sales + sale.totals.shipping - sale.totals.refunds - sale.totals.disputes;
    }
    all
}

fn customers_add_up(moment: &Moment, findings: &mut Vec<Finding>) {
    for (seller, sales) in moment.changed_sales() {
        let customers: Vec<Customer> = moment.site.list(seller, "/v1/me/customers");
        let sums = |customer: &Customer| Sums {
            orders: customer.orders,
            refunded_orders: customer.refunded_orders,
            cents: customer.totals.iter().map(|total| total.amount.amount as i64).sum(),
        };
        let listed: BTreeMap<&str, Sums> = customers.iter().map(|it| (it.id.as_str(), sums(it))).collect();
        let expected = sums_by_buyer(sales);
        if listed != expected || listed.len() != customers.len() {
            findings.push(CUSTOMERS_ADD_UP.broken(format!("{seller} has {listed:?} instead of {expected:?}")));
        }
    }
}

fn followers_of<'a>(moment: &'a Moment, seller: Person) -> impl Iterator<Item = (&'a Person, &'a bool)> {
    moment.memory.followers.get(&seller).into_iter().flatten()
}

fn followers_are_listed(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Follow { buyer, seller, .. } = *moment.step else { return };
    let site = moment.site;
    let shown = |(who, shares): (&Person, &bool)| {
        let is_visible = *shares && who.is_confirmed() && !moment.memory.disabled.contains(who);
        (site.account_id(*who), if is_visible { who.email() } else { String::new() })
    };
    let expected: BTreeMap<String, String> = followers_of(moment, seller).map(shown).collect();
    let followers: Vec<Follower> = site.list(seller, "/v1/me/followers/details");
    let listed: BTreeMap<_, _> = followers.into_iter().map(|it| (it.id, it.email.unwrap_or_default())).collect();
    let rows = site.table(seller, "/v1/me/followers.csv");
    let exported: BTreeMap<_, _> = rows.iter().map(|row| (row["id"].clone(), row["email"].clone())).collect();
    let id = site.account_id(buyer);
    let asked: Option<Follower> = site.find(seller, &format!("/v1/me/followers/{id}"));
    if listed != expected || exported != expected || asked.is_some() != expected.contains_key(&id) {
        let text = format!("{seller} sees {listed:?}, {exported:?} and {asked:?} instead of {expected:?}");
        findings.push(FOLLOWERS_ARE_LISTED.broken(text));
    }
}

fn news_go_to_followers(moment: &Moment, findings: &mut Vec<Finding>) {
    let mut told = BTreeSet::new();
    for drop in moment.after.drops.values() {
        let link = format!("/drops/{}", drop.id);
        let about_it = moment.mails.iter().filter(|mail| mail.link.as_ref() == Some(&link));
        for mail in about_it.filter(|mail| mail.text.contains("because you follow")) {
            let mut followers = followers_of(moment, drop.seller);
            let is_follower = followers.any(|(who, _)| who.email() == mail.to && who.is_confirmed());
            if !is_follower || drop.is_unlisted() || !told.insert((drop.label, &mail.to)) {
                findings.push(NEWS_GO_TO_FOLLOWERS.broken_in(drop, format!("{} gets \"{}\"", mail.to, mail.subject)));
            }
        }
    }
}

fn new_items_are_news(moment: &Moment, findings: &mut Vec<Finding>) {
    let Step::Manage { drop, action: Manage::AddItem { .. } } = moment.step else { return };
    let before = &moment.before.drops[drop];
    let after = &moment.after.drops[drop];
    if !before.is_selling() || after.items.iter().skip(before.items.len()).all(|item| item.available == 0) {
        return;
    }
    for (buyer, _) in followers_of(moment, after.seller).filter(|(who, _)| !moment.memory.disabled.contains(who)) {
        let inbox: Vec<Notification> = moment.site.list(*buyer, "/v1/me/notifications");
        // An id begins with its log index.
        let index = |news: &Notification| news.id.split('-').next().and_then(|index| index.parse::<u64>().ok());
        let new = inbox.iter().filter(|news| index(news) > Some(moment.before.log_index));
        let count = new.filter(|news| news.kind == "drop.restocked" && news.drop_id == after.id).count();
        if count != usize::from(!after.is_unlisted()) {
            findings.push(NEW_ITEMS_ARE_NEWS.broken_in(after, format!("{buyer} gets {count} notifications")));
        }
    }
}
