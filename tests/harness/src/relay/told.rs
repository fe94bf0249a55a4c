//! Compares the receipts and offers in a mailbox with the orders that must have one.

use std::collections::{BTreeMap, BTreeSet};

use super::StoredMessage;

/// The ids of orders.
#[derive(Debug, Default)]
pub struct Expected {
    pub receipts: Vec<String>,
    pub offers: Vec<String>,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct Told {
    /// A line for each email that is missing, or whose copies a mail program would not recognize.
    pub violations: Vec<String>,
    /// Copies beyond the first.
    pub duplicates: usize,
}

impl StoredMessage {
    /// The order whose page it links to.
    pub fn order(&self) -> Option<String> {
        let start = self.text.find("ord_")?;
        let id = self.text[start..].split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_').next()?;
        Some(id.to_owned())
    }
}

impl Expected {
    pub fn count(&self) -> usize {
        self.receipts.len() + self.offers.len()
    }

    pub fn compare(&self, mailbox: &[StoredMessage]) -> Told {
        let kinds = [("receipt", "Your receipt", &self.receipts), ("offer", "It's your turn", &self.offers)];

        let mut told = Told::default();
        for (kind, subject, orders) in kinds {
            let mut copies = BTreeMap::<String, Vec<&str>>::new();
            for message in mailbox {
                if message.header("Subject").is_some_and(|own| own.starts_with(subject))
                    && let Some(order) = message.order()
                {
                    copies.entry(order).or_default().push(&message.id);
                }
            }

            for order in orders {
                let ids = copies.get(order).map_or(&[][..], Vec::as_slice);
                told.duplicates += ids.len().saturating_sub(1);
                match ids.iter().collect::<BTreeSet<_>>().len() {
                    0 => told.violations.push(format!("the {kind} of {order} has not arrived")),
                    1 => {}
                    _ => told.violations.push(format!("the {kind} of {order} has arrived with several ids")),
                }
            }
        }
        told
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn receipt(id: &str, order: &str) -> StoredMessage {
        let headers = vec![("Subject".to_owned(), "Your receipt: Lamp".to_owned())];
        StoredMessage {
            id: id.to_owned(),
            to: String::new(),
            headers,
            text: format!("https://shop/orders/{order}?t=1"),
        }
    }

    #[test]
    fn a_loss_and_a_second_id_are_violations_and_a_copy_is_counted() {
        let receipts = ["ord_1", "ord_2", "ord_3"].map(str::to_owned).to_vec();
        let expected = Expected { receipts, offers: vec!["ord_1".to_owned()] };
        let mailbox = [receipt("a", "ord_1"), receipt("a", "ord_1"), receipt("b", "ord_2"), receipt("c", "ord_2")];
        let violations = [
            "the receipt of ord_2 has arrived with several ids",
            "the receipt of ord_3 has not arrived",
            "the offer of ord_1 has not arrived",
        ];
        assert_eq!(
            expected.compare(&mailbox),
            Told { violations: violations.map(str::to_owned).to_vec(), duplicates: 2 }
        );
    }
}
