//! A timed edition: its variants have names, and no quantities.

use livedrop_proto::rest::drops::DEFAULT_SKU;
use livedrop_texts::t;

use super::check::Checker;
use super::field::Field;
use super::stock::SIZES;

impl Checker<'_> {
    /// Records what contradicts a timed edition.
    pub fn check_edition(&mut self) {
        let form = self.form;
        if !form.has(Field::Ends) {
            self.errors.add(Field::Ends.name(), t("planner-error-edition-end"));
        }
        if form.is(Field::Mode, "draw") {
            self.errors.add(Field::Draws.name(), t("planner-error-edition-draw"));
        }
    }

    /// The variants of a timed edition of one product.
    pub fn edition(&mut self) -> Vec<String> {
        let form = self.form;
        if !form.has(Field::HasSizes) {
            return vec![DEFAULT_SKU.to_owned()];
        }
        let mut skus: Vec<String> = Vec::new();
        // The quantities are hidden, so a row without a name is blank.
        for (row, [name, ..]) in form.sizes.filled().filter(|(_, [name, ..])| !name.is_empty()) {
            if skus.iter().any(|sku| sku == name) {
                self.errors.add(&form.sizes.field(row, 0), t("planner-error-size-twice"));
            }
            skus.push(name.to_owned());
        }
        if skus.is_empty() {
            self.errors.add(SIZES.id, t("planner-error-edition-sizes"));
        }
        skus
    }
}
