//! Compares what the visitors were told with the orders that each node has stored.

use std::collections::{BTreeSet, HashMap};

use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::list::{LIMIT_MAX, Page};
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::orders::OrderStatus;

use super::super::audit::StockCounts;
use super::super::keys::digest;
use crate::{Client, Endpoint};

/// What has become of an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    Held,
    Paid,
    Declined,
    /// It has expired, or was cancelled or refunded.
    Ended,
    /// The visitor has not learned how the payment ended.
    Unknown,
}

impl Standing {
    pub fn of(status: OrderStatus) -> Self {
        match status {
            OrderStatus::Reserved | OrderStatus::Paying => Standing::Held,
            OrderStatus::Confirmed => Standing::Paid,
            OrderStatus::Failed => Standing::Declined,
            OrderStatus::Cancelled | OrderStatus::Expired | OrderStatus::Refunding | OrderStatus::Refunded => {
                Standing::Ended
            }
        }
    }

    fn describe(self) -> &'static str {
        match self {
            Standing::Held | Standing::Unknown => "a hold",
            Standing::Paid => "a paid order",
            Standing::Declined => "a declined order",
            Standing::Ended => "an order that has ended",
        }
    }
}

/// What one visitor was told.
pub struct Told {
    pub account_id: String,
    /// Whether every click was answered.
    pub has_answer: bool,
    /// The digest of the order's id; `None` for a visitor who was refused.
    pub order: Option<(u64, Standing)>,
}

/// What one node has stored of the drop.
pub struct Stored {
    counts: StockCounts,
    orders: Vec<StoredOrder>,
}

struct StoredOrder {
    id: String,
    buyer_id: String,
    quantity: u32,
    standing: Standing,
}

/// The visitors' orders.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Tally {
    /// All of them, since each began as a hold.
    pub held: usize,
    pub paid: usize,
    pub declined: usize,
    pub without_order: usize,
}

impl Tally {
    fn count(&mut self, standing: Standing) {
        self.held += 1;
        self.paid += usize::from(standing == Standing::Paid);
        self.declined += usize::from(standing == Standing::Declined);
    }
}

/// The result of the audit.
#[derive(Debug, Default)]
pub struct Comparison {
    pub told: Tally,
    /// The most units that visitors were told were theirs at one time.
    pub most_promised: usize,
    /// The number of nodes that were compared. The stored figures are those of the first.
    pub nodes: usize,
    pub stored: Tally,
    pub stock: u64,
    /// The orders of people outside the crowd.
    pub others: Tally,
    /// The visitors whose answer differs from what any node has stored.
    pub disagreements: usize,
    /// Everything that is wrong or could not be checked. The audit has passed if there is nothing.
    pub findings: Vec<String>,
}

/// Reads all orders of the drop at the node that has reported these counts.
pub async fn read(creator: &Client, drop_id: &str, counts: StockCounts) -> Result<Stored, String> {
    let endpoint = counts.endpoint.parse::<Endpoint>().map_err(|error| error.to_string())?;
    let client = creator.at(&endpoint);

    let mut orders = Vec::new();
    let mut page = Page { consistency: Some(Consistency::Linearizable), ..Page::first(LIMIT_MAX) };
    loop {
        let list = client.call(op::ListDropOrders::new(drop_id).with_query(page.clone())).await;
        let list = list.map_err(|error| format!("{endpoint}: the orders cannot be read: {error}"))?;
        for order in list.items {
            let standing = Standing::of(order.status);
            orders.push(StoredOrder { id: order.id, buyer_id: order.buyer_id, quantity: order.quantity, standing });
        }

        if list.next_cursor.is_none() {
            return Ok(Stored { counts, orders });
        }
        page.cursor = list.next_cursor;
    }
}

/// `earlier` are the findings of the other checks.
pub fn compare(told: &[Told], most_promised: usize, nodes: &[Stored], earlier: Vec<String>) -> Comparison {
    let mut comparison = Comparison { most_promised, nodes: nodes.len(), ..Comparison::default() };
    for visitor in told {
        match visitor.order {
            Some((_, standing)) => comparison.told.count(standing),
            None => comparison.told.without_order += 1,
        }
    }

    let mut disagreeing = BTreeSet::new();
    let mut disagreements = Vec::new();
    let mut wrong_counts = Vec::new();
    for (place, node) in nodes.iter().enumerate() {
        let mut by_buyer: HashMap<&str, Vec<&StoredOrder>> = HashMap::new();
        for order in &node.orders {
            by_buyer.entry(&order.buyer_id).or_default().push(order);
        }

        let mut stored = Tally::default();
        for visitor in told {
            let orders = by_buyer.remove(visitor.account_id.as_str()).unwrap_or_default();
            stored.without_order += usize::from(orders.is_empty());
            for order in &orders {
                stored.count(order.standing);
            }

            if let Some(disagreement) = disagreement(visitor, &orders)
                && disagreeing.insert(&visitor.account_id)
            {
                disagreements.push(format!("{}: {disagreement}", node.counts.endpoint));
            }
        }

        let mut others = Tally::default();
        for order in by_buyer.into_values().flatten() {
            others.count(order.standing);
        }
        wrong_counts.extend(check_counts(node, others.held == 0));

        if place == 0 {
            comparison.stored = stored;
            comparison.others = others;
            comparison.stock = node.counts.stock;
        }
    }

    let stock = comparison.stock;
    if nodes.is_empty() {
        comparison.findings.push("the orders of no node were compared".to_owned());
    } else if most_promised as u64 > stock {
        comparison.findings.push(format!("oversold: visitors were promised {most_promised} units of {stock}"));
    }
    comparison.disagreements = disagreeing.len();
    comparison.findings.extend(wrong_counts.into_iter().chain(disagreements).chain(earlier));
    comparison
}

/// How a visitor's stored orders differ from what they were told. What they have not learned cannot differ.
fn disagreement(visitor: &Told, orders: &[&StoredOrder]) -> Option<String> {
    let agrees = match (visitor.order, orders) {
        (None, []) => true,
        (Some((id, standing)), [order]) => {
            id == digest(order.id.as_bytes()) && (standing == order.standing || standing == Standing::Unknown)
        }
        _ => false,
    };
    if agrees || !visitor.has_answer {
        return None;
    }

    let told = visitor.order.map_or("no order", |(_, standing)| standing.describe());
    let described = orders.iter().map(|order| format!("{} ({})", order.standing.describe(), order.id));
    let stored = if orders.is_empty() { "none".to_owned() } else { described.collect::<Vec<_>>().join(" and ") };
    Some(format!("{} was told of {told}, but the shop has {stored}", visitor.account_id))
}

/// Checks a node's orders against its stock. Other buyers may have acted between the two reads, so the counts must be
/// exact only if the crowd was alone.
fn check_counts(node: &Stored, is_alone: bool) -> Vec<String> {
    let StockCounts { endpoint, stock, held, sold, .. } = &node.counts;
    let units = |standing: Standing| -> u64 {
        let orders = node.orders.iter().filter(|order| order.standing == standing);
        orders.map(|order| u64::from(order.quantity)).sum()
    };
    let held_by_orders = units(Standing::Held);
    let sold_by_orders = units(Standing::Paid);

    let mut findings = Vec::new();
    let by_orders = format!("the orders have {held_by_orders} held and {sold_by_orders} sold units");
    if held_by_orders + sold_by_orders > *stock {
        findings.push(format!("{endpoint}: oversold: {by_orders} of {stock}"));
    }
    if is_alone && (held_by_orders, sold_by_orders) != (*held, *sold) {
        findings.push(format!("{endpoint}: {by_orders}, but the drop counts {held} and {sold}"));
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::Standing::{Declined, Held, Paid};
    use super::*;

    fn told(name: &str, standing: Option<Standing>) -> Told {
        let order = standing.map(|standing| (digest(format!("ord_{name}").as_bytes()), standing));
        Told { account_id: name.to_owned(), has_answer: true, order }
    }

    /// A node that counts both units of the drop as sold.
    fn node(orders: &[(&str, Standing)]) -> Stored {
        let order = |(name, standing): &(&str, Standing)| StoredOrder {
            id: format!("ord_{name}"),
            buyer_id: (*name).to_owned(),
            quantity: 1,
            standing: *standing,
        };
        let counts = StockCounts { endpoint: "node".to_owned(), stock: 2, available: 0, held: 0, sold: 2 };
        Stored { counts, orders: orders.iter().map(order).collect() }
    }

    const ORDERS: [(&str, Standing); 3] = [("ada", Paid), ("ben", Declined), ("cem", Paid)];

    /// The visitors of [`ORDERS`], and Dora, who came last.
    fn visitors(dora: Option<Standing>) -> [Told; 4] {
        [told("ada", Some(Paid)), told("ben", Some(Declined)), told("cem", Some(Paid)), told("dora", dora)]
    }

    #[test]
    fn answers_that_agree_with_every_node_pass() {
        let comparison = compare(&visitors(None), 2, &[node(&ORDERS), node(&ORDERS)], Vec::new());

        assert_eq!(comparison.findings, Vec::<String>::new());
        assert_eq!(comparison.told, Tally { held: 3, paid: 2, declined: 1, without_order: 1 });
        assert_eq!(comparison.stored, comparison.told);
    }

    #[test]
    fn a_hold_that_was_promised_and_not_stored_fails() {
        let comparison = compare(&visitors(Some(Held)), 3, &[node(&ORDERS), node(&ORDERS)], Vec::new());

        let expected =
            ["oversold: visitors were promised 3 units of 2", "node: dora was told of a hold, but the shop has none"];
        assert_eq!(comparison.findings, expected);
        assert_eq!(comparison.disagreements, 1);
    }

    #[test]
    fn a_unit_that_was_sold_and_not_counted_fails() {
        let orders = [&ORDERS[..], &[("dora", Paid)]].concat();
        let comparison = compare(&visitors(Some(Paid)), 2, &[node(&orders)], Vec::new());

        assert_eq!(comparison.disagreements, 0);
        assert_eq!(comparison.findings[0], "node: oversold: the orders have 0 held and 3 sold units of 2");
    }

    #[test]
    fn any_difference_at_one_node_fails() {
        let mut other_id = node(&ORDERS);
        other_id.orders[0].id = "ord_other".to_owned();
        let lost_payment = node(&[("ada", Held), ("ben", Declined), ("cem", Paid)]);
        let order_of_refused = node(&[&ORDERS[..], &[("dora", Declined)]].concat());
        let second_order = node(&[&ORDERS[..], &[("ben", Declined)]].concat());

        for wrong in [other_id, lost_payment, order_of_refused, second_order] {
            let comparison = compare(&visitors(None), 2, &[node(&ORDERS), wrong], Vec::new());
            assert_eq!(comparison.disagreements, 1, "{comparison:?}");
            assert!(!comparison.findings.is_empty());
        }
    }

    #[test]
    fn what_a_visitor_has_not_learned_is_no_disagreement() {
        let unanswered = Told { has_answer: false, ..told("ada", None) };
        let crowd = [unanswered, told("ben", Some(Standing::Unknown)), told("dora", Some(Standing::Unknown))];
        let comparison = compare(&crowd, 2, &[node(&ORDERS)], Vec::new());

        assert_eq!(comparison.findings, ["node: dora was told of a hold, but the shop has none"]);
    }

    #[test]
    fn somebody_outside_the_crowd_may_buy_what_is_in_stock() {
        let crowd = [told("ada", Some(Paid)), told("ben", None)];

        let fits = compare(&crowd, 1, &[node(&[("ada", Paid), ("you", Paid)])], Vec::new());
        assert_eq!((fits.findings.len(), fits.others.paid), (0, 1));

        let too_many = compare(&crowd, 1, &[node(&[("ada", Paid), ("you", Paid), ("I", Held)])], Vec::new());
        assert_eq!(too_many.findings.len(), 1);
    }

    #[test]
    fn nothing_passes_without_a_node_or_after_an_earlier_finding() {
        assert_eq!(compare(&visitors(None), 2, &[], Vec::new()).findings.len(), 1);
        assert_eq!(compare(&visitors(None), 2, &[node(&ORDERS)], vec!["lost".to_owned()]).findings, ["lost"]);
    }
}
