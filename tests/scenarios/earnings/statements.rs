//! Reads the earnings in every format that the shop offers, and compares them with what is expected.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, ensure};
use livedrop_harness::api::Account;
use livedrop_harness::cluster::Cluster;
use livedrop_harness::workload::shop::Shop;
use serde_json::Value;

use super::Creator;
use super::books::{Expected, FIELDS, Totals};

/// The fields of earnings that the exports of orders have as columns.
const SUMMED: [&str; 7] = ["sales", "shipping", "refunds", "disputes", "fee", "net", "tax"];

/// Lines of earnings by creator id and currency, summed over periods: a run may span the end of a month.
#[derive(Default)]
struct Lines(BTreeMap<(String, String), [i64; FIELDS.len()]>);

pub(super) async fn check_json(creators: &[Creator], expected: &Expected) -> Result<()> {
    let mut lines = Lines::default();
    for Creator { shop, .. } in creators {
        for month in months(shop).await? {
            lines.add_json(&read(shop, &shop.creator, &format!("/v1/me/earnings?month={month}")).await?)?;
        }
    }
    lines.compare("the creators' JSON", creators, expected)
}

/// Checks the creators' CSV files, and the operator's list as JSON and CSV on every node.
pub(super) async fn check_exports(cluster: &Cluster, creators: &[Creator], expected: &Expected) -> Result<()> {
    let (mut own, mut quarters) = (Lines::default(), BTreeSet::new());
    for Creator { shop, .. } in creators {
        for month in months(shop).await? {
            own.add_csv(&read(shop, &shop.creator, &format!("/v1/me/earnings.csv?month={month}")).await?)?;
            let (year, number) = month.split_once('-').context("a month is YYYY-MM")?;
            quarters.insert(format!("{year}-Q{}", number.parse::<u32>()?.div_ceil(3)));
        }
    }
    own.compare("the creators' CSV", creators, expected)?;
    for node in cluster.ids() {
        let (mut json, mut csv, operator) = (Lines::default(), Lines::default(), cluster.operator(node)?);
        let get = async |path: String| {
            let response = creators[0].shop.api.get(&format!("{}{path}", cluster.url(node)), Some(&operator)).await?;
            anyhow::Ok(response.expect_status(200, &path)?.body)
        };
        for quarter in &quarters {
            let mut cursor = Some(String::new());
            while let Some(after) = cursor {
                let page = get(format!("/v1/admin/earnings?quarter={quarter}&limit=3{after}")).await?;
                page["items"]
                    .as_array()
                    .context("a page has items")?
                    .iter()
                    .try_for_each(|item| json.add_json(item))?;
                cursor = page["next_cursor"].as_str().map(|next| format!("&cursor={next}"));
            }
            csv.add_csv(&get(format!("/v1/admin/earnings.csv?quarter={quarter}")).await?)?;
        }
        json.compare(&format!("the operator's JSON on node {node}"), creators, expected)?;
        csv.compare(&format!("the operator's CSV on node {node}"), creators, expected)?;
    }
    Ok(())
}

/// The earnings of the current month, with the balances of all time.
pub(super) async fn current(shop: &Shop) -> Result<Value> {
    read(shop, &shop.creator, "/v1/me/earnings").await
}

async fn months(shop: &Shop) -> Result<Vec<String>> {
    serde_json::from_value(current(shop).await?["months"].take()).context("earnings list their months")
}

pub(super) async fn read(shop: &Shop, who: &Account, path: &str) -> Result<Value> {
    let response = shop.until_decided(path, async |url: String| shop.api.get(&url, Some(who)).await).await?;
    Ok(response.expect_status(200, path)?.body)
}

/// The cells of each row by their column. No cell of these scenarios has a quote or a line break.
pub(super) fn csv_rows(file: &Value) -> Result<Vec<BTreeMap<&str, &str>>> {
    let mut rows = file.as_str().context("a CSV file is text")?.trim_start_matches('\u{feff}').lines();
    let header = csv_cells(rows.next().context("a CSV file has a header")?);
    Ok(rows.map(|row| header.iter().copied().zip(csv_cells(row)).collect()).collect())
}

fn csv_cells(row: &str) -> Vec<&str> {
    let mut is_quoted = false;
    let separates = |letter: char| {
        is_quoted ^= letter == '"';
        letter == ',' && !is_quoted
    };
    row.split(separates).map(|cell| cell.trim_matches('"')).collect()
}

/// The columns of an export of orders add up to the earnings.
pub(super) fn check_sums(rows: &[BTreeMap<&str, &str>], creator: &Creator, totals: &Totals) -> Result<()> {
    for (field, expected) in FIELDS.into_iter().zip(totals.values(creator)).filter(|(it, _)| SUMMED.contains(it)) {
        let shown = sum(rows.iter(), field)?;
        ensure!(shown == expected, "{field} adds up to {shown}, not {expected}");
    }
    Ok(())
}

/// The sum of a column in minor units. Empty cells count as 0, as in a spreadsheet.
pub(super) fn sum<'a>(rows: impl Iterator<Item = &'a BTreeMap<&'a str, &'a str>>, column: &str) -> Result<i64> {
    let cells = rows.map(|row| row[column]).filter(|cell| !cell.is_empty());
    cells.map(|cell| cell.replace('.', "").parse::<i64>().with_context(|| format!("{column} is {cell}"))).sum()
}

impl Lines {
    fn add_json(&mut self, earnings: &Value) -> Result<()> {
        let creator = earnings["creator_id"].as_str().context("earnings name their creator")?;
        for line in earnings["totals"].as_array().context("earnings have totals")? {
            let currency = line["currency"].as_str().context("a line has a currency")?;
            self.add(creator, currency, |field| line[field].as_i64().with_context(|| format!("no {field} in {line}")))?;
        }
        Ok(())
    }

    fn add_csv(&mut self, file: &Value) -> Result<()> {
        for row in csv_rows(file)? {
            let cell = |name: &str| row.get(name).copied().with_context(|| format!("no {name} in {row:?}"));
            let currency = cell("currency")?;
            self.add(cell("creator_id")?, currency, |field| {
                let (text, decimals) = (cell(field)?, if field == "orders" || currency == "JPY" { 0 } else { 2 });
                let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
                ensure!(fraction.len() == decimals, "{field} needs {decimals} decimals in {row:?}");
                Ok(format!("{whole}{fraction}").parse::<i64>()?)
            })?;
        }
        Ok(())
    }

    fn add(&mut self, creator: &str, currency: &str, value: impl Fn(&str) -> Result<i64>) -> Result<()> {
        let sums = self.0.entry((creator.to_owned(), currency.to_owned())).or_default();
        for (sum, field) in sums.iter_mut().zip(FIELDS) {
            *sum += value(field)?;
        }
        Ok(())
    }

    fn compare(mut self, source: &str, creators: &[Creator], expected: &Expected) -> Result<()> {
        for ((index, currency), totals) in expected {
            let (creator, values) = (&creators[*index].shop.creator.id, totals.values(&creators[*index]));
            let shown = self.0.remove(&(creator.clone(), (*currency).to_owned()));
            ensure!(
                shown == Some(values),
                "{source}: {FIELDS:?} of {creator} in {currency} are {shown:?}, not {values:?}"
            );
        }
        ensure!(self.0.is_empty(), "{source} has lines without sales: {:?}", self.0);
        Ok(())
    }
}
