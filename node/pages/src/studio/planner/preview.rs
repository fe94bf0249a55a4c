//! The items of a planned drop as buyers will find them: a card for each product, with its variants.

use std::collections::BTreeMap;

use askama::Template;
use askama::filters::HtmlSafe;
use livedrop_proto::rest::Money;

use super::field::Field;
use super::form::PlanForm;
use super::items::Cell;
use super::stock::Stock;
use crate::studio::wording::price_range;

#[derive(Template)]
#[template(path = "studio/planner/preview.html")]
pub struct Preview {
    title: String,
    cards: Vec<Card>,
}

impl HtmlSafe for Preview {}

struct Card {
    image: String,
    name: String,
    prices: Vec<Money>,
    variants: Vec<String>,
}

impl Card {
    fn price(&self) -> String {
        price_range(&self.prices).unwrap_or_default()
    }
}

impl Preview {
    pub fn of(form: &PlanForm, stock: &Stock) -> Self {
        let items = stock.by_row();
        let (mut cards, mut positions) = (Vec::<Card>::new(), BTreeMap::new());
        for (index, row) in form.items.iter().enumerate() {
            let position = *positions.entry(row.product.as_str()).or_insert(cards.len());
            if position == cards.len() {
                let name = row.get(Cell::Name).to_owned();
                cards.push(Card { image: row.image_url(480), name, prices: Vec::new(), variants: Vec::new() });
            }
            if let Some(item) = items.get(&index) {
                cards[position].prices.extend(item.price.clone());
                cards[position].variants.extend(item.variant.clone());
            }
        }
        cards.retain(|card| !card.prices.is_empty());
        let cover = cards.first().map(|card| card.name.as_str()).unwrap_or_default();
        let title = if form.has(Field::Title) { form.get(Field::Title) } else { cover }.to_owned();
        Preview { title, cards }
    }
}
