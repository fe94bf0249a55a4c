//! The prices that a drop's page shows, as a hidden field of its forms. A seller can correct them while the page is open.

use livedrop_proto::rest::models::Drop;

pub const PRICES_SHOWN: &str = "prices";

/// The minor units of the item at this index.
pub fn price_at(drop: &Drop, index: usize) -> u64 {
    drop.item_details.get(index).map_or(&drop.product.price, |details| &details.price).amount
}

/// The price of each item, in their order: `4800x2,3400`. A single price stands for all.
pub fn write(drop: &Drop) -> String {
    list(&(0..drop.items.len()).map(|index| price_at(drop, index)).collect::<Vec<_>>())
}

fn list(prices: &[u64]) -> String {
    let write_run = |run: &[u64]| match run.len() {
        count if count == 1 || count == prices.len() => run[0].to_string(),
        count => format!("{}x{count}", run[0]),
    };
    prices.chunk_by(|one, next| one == next).map(write_run).collect::<Vec<_>>().join(",")
}

/// The price that such a list has at an index. `None` if the page did not have the item.
pub fn read(list: &str, mut index: usize) -> Option<u64> {
    if let Ok(price) = list.parse() {
        return Some(price);
    }
    for run in list.split(',') {
        let (price, count) = run.split_once('x').unwrap_or((run, "1"));
        match index.checked_sub(count.parse().ok()?) {
            Some(rest) => index = rest,
            None => return price.parse().ok(),
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_price_is_found_again() {
        for prices in [&[4_800, 4_800, 0, 3_400, 3_400][..], &[900, 900], &[900]] {
            let list = list(prices);
            assert!(prices.iter().enumerate().all(|(index, price)| read(&list, index) == Some(*price)), "{list}");
        }
        assert_eq!([read("4800x2,3400", 3), read("", 0)], [None, None]);
    }
}
