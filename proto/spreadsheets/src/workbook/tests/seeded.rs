//! Random workbooks with hidden rows and columns, doubled columns, merged cells, formulas and number formats.

use super::*;
use crate::{PlanOptions, ProductPlan};

const FORMATS: [&str; 7] = [
    "General",
    "0",
    "&quot;€&quot;#,##0",
    "#,##0.000",
    "0&quot;,-&quot;",
    "0.00&quot; each&quot;",
    "0.0,&quot; Euro&quot;",
];
const SIZES: [&str; 3] = ["S", "M", "L"];

struct Dice(blake3::OutputReader);

impl Dice {
    fn below(&mut self, limit: u64) -> u64 {
        let mut bytes = [0; 8];
        self.0.fill(&mut bytes);
        u64::from_le_bytes(bytes) % limit
    }

    fn one_in(&mut self, chances: u64) -> bool {
        self.below(chances) == 0
    }

    /// A cell in any format, which may have a formula.
    fn cell(&mut self, number: &str) -> String {
        let formula = if self.one_in(3) && number != "0" { "<f>Z1</f>" } else { "" };
        format!("<c s=\"{}\">{formula}<v>{number}</v></c>", 1 + self.below(FORMATS.len() as u64))
    }
}

/// What a seller sees of a product.
struct SeenProduct {
    name: String,
    /// The price in cents and the count of each visible size.
    sizes: Vec<(u64, u64)>,
    /// The id of the error, if it has no single reading.
    refusal: Option<&'static str>,
}

#[derive(Default)]
struct Stock {
    rows: Vec<Vec<String>>,
    merged: Vec<String>,
    seen: Vec<SeenProduct>,
}

impl Stock {
    /// The columns are name, size, a second price, price, quantity and a second quantity.
    fn add_product(&mut self, dice: &mut Dice, name: String) {
        let first_row = self.rows.len() + 1;
        let last_row = first_row + SIZES.len() - 1;
        let merges_price = dice.one_in(3);
        let merges_count = dice.one_in(8);
        if merges_price {
            self.merged.push(format!("D{first_row}:D{last_row}"));
        }
        if merges_count {
            self.merged.push(format!("E{first_row}:E{last_row}"));
        }

        let mut seen = SeenProduct { name, sizes: Vec::new(), refusal: None };
        let mut mills = 0;
        for (index, size) in SIZES.into_iter().enumerate() {
            // The last row is always visible, so that every product is.
            let is_hidden = index + 1 < SIZES.len() && dice.one_in(4);
            let count = dice.below(1_500);
            let mut count_cell = dice.cell(&count.to_string());
            let mut price_cell = "<c></c>".to_owned();
            if index == 0 || !merges_price {
                mills = 1_000 + dice.below(2_000_000);
                price_cell = dice.cell(&format!("{}.{:03}", mills / 1_000, mills % 1_000));
            }
            if merges_count {
                seen.refusal = Some("input-row-merged");
            } else if !is_hidden && dice.one_in(20) {
                count_cell = "<f>Z1</f>".to_owned();
                seen.refusal = Some("input-row-unsaved");
            }

            let mut row = vec![seen.name.clone(), size.to_owned(), dice.cell("0.5"), price_cell, count_cell];
            row.push(dice.cell("5000"));
            if is_hidden {
                row.push(HIDDEN.to_owned());
            } else {
                seen.sizes.push(((mills + 5) / 10, count));
            }
            self.rows.push(row);
        }
        self.seen.push(seen);
    }

    fn workbook(&self, hidden_columns: &[usize]) -> Vec<u8> {
        let rows: Vec<Vec<&str>> = self.rows.iter().map(|row| row.iter().map(String::as_str).collect()).collect();
        let rows: Vec<&[&str]> = rows.iter().map(Vec::as_slice).collect();
        let merged: Vec<&str> = self.merged.iter().map(String::as_str).collect();
        workbook(&[("Stock", with_layout(&sheet(&rows), hidden_columns, &merged))], &styles(&FORMATS))
    }
}

/// Returns the number of products that were imported.
fn check(seed: u64) -> usize {
    let mut dice = Dice(blake3::Hasher::new().update(&seed.to_le_bytes()).finalize_xof());
    let second_price = if dice.one_in(2) { "Price" } else { "Unit price" };
    let mut stock = Stock::default();
    stock.rows.push(["Name", "Size", second_price, "Price", "Quantity", "Stock"].map(str::to_owned).to_vec());
    for number in 0..4 {
        stock.add_product(&mut dice, format!("Mug {number}"));
    }
    let hidden_columns: Vec<usize> = [3, 6].into_iter().filter(|_| !dice.one_in(8)).collect();

    let entries = read_products(&stock.workbook(&hidden_columns), None).unwrap().catalog(Some("EUR"));
    let plan = ProductPlan::new(&entries, &[], PlanOptions::default());
    assert_eq!(entries.len(), stock.seen.len(), "seed {seed}");

    let mut created = plan.items.iter().filter_map(|(_, item)| item.create.as_ref());
    for (seen, row) in stock.seen.iter().zip(plan.preview(&entries)) {
        let question = if hidden_columns.len() < 2 { Some("input-columns-differ") } else { None };
        assert_eq!(row.result.as_ref().err().map(|why| why.id()), seen.refusal.or(question), "seed {seed}");
        let Ok(shown) = row.result else { continue };

        let product = created.next().expect("a row of the preview is imported");
        let sizes = product
            .variants
            .iter()
            .map(|size| (size.price.as_ref().unwrap_or(&product.price).amount, size.on_shelf.unwrap_or_default()));
        assert_eq!(sizes.collect::<Vec<_>>(), seen.sizes, "seed {seed}");
        assert!(product.name == seen.name && !product.draft, "seed {seed}");

        let shown = shown.join("|");
        for (cents, _) in &seen.sizes {
            assert!(shown.contains(&format!("{}.{:02}", cents / 100, cents % 100)), "seed {seed}: {shown}");
        }
        let units: u64 = seen.sizes.iter().map(|(_, count)| count).sum();
        assert!(units == 0 || shown.ends_with(&format!("× {units}")), "seed {seed}: {shown}");
    }
    assert!(created.next().is_none(), "seed {seed}");
    plan.items.len()
}

#[test]
fn every_imported_price_and_count_is_in_a_visible_cell_and_in_the_preview() {
    let imported: usize = (0..300).map(check).sum();
    assert!(imported > 400, "only {imported} of 1200 products were imported");
}
