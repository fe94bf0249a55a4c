//! The picks in the requests and responses of entries and waitlists.

use livedrop_domain::FatalError;
use livedrop_domain::selling::draws::CHOICES_MAX;
use livedrop_domain::selling::drops::{Drop, SKU_MAX, Stock};
use livedrop_domain::selling::waitlist::{self, PICKS_MAX, PickRequest, QUANTITY_MAX, RequestedPick};
use livedrop_proto::rest::entries::{NewEntry, NewPick, Pick};
use livedrop_translations::text;

use crate::problem::{Problem, from_to};
use crate::validation::Validator;

/// What a request asks for, as the commands take it.
pub struct Asked {
    /// The only item, or the first choice.
    pub sku: Option<String>,
    pub quantity: u32,
    /// The further choices; never empty.
    pub choices: Option<Vec<String>>,
    pub picks: Option<Box<PickRequest>>,
}

impl Asked {
    /// Turns several choices into picks of which one is wanted, since the waitlist has no other form for them.
    pub fn without_choices(self) -> Self {
        let Some(further) = self.choices else { return self };
        let skus = self.sku.into_iter().chain(further);
        let picks = skus.map(|sku| RequestedPick { sku: Some(sku), quantity: self.quantity }).collect();
        let request = PickRequest { picks, up_to: Some(1), version: None };
        Asked { sku: None, quantity: 1, choices: None, picks: Some(Box::new(request)) }
    }
}

/// Checks all but the items, which the state machine finds.
pub fn checked(body: NewEntry, has_cart: bool) -> Result<Asked, Problem> {
    let Some(picks) = body.picks else { return checked_without_picks(body) };
    let mut validator = Validator::default();
    validator.ensure(body.sku.is_none(), "/sku", text("field-not-with-picks"));
    validator.ensure(body.choices.is_none(), "/choices", text("field-not-with-picks"));
    validator.ensure(body.quantity.is_none(), "/quantity", text("field-not-with-picks"));
    if let Some(up_to) = body.up_to {
        validator.ensure((1..=PICKS_MAX as u32).contains(&up_to), "/up_to", from_to(1, PICKS_MAX));
        validator.ensure(up_to <= 1 || has_cart, "/up_to", text("field-up-to-needs-cart"));
    }
    let version = body
        .picks_version
        .and_then(|version| validator.require(version.parse().ok(), "/picks_version", text("field-picks-version")));
    check_picks(&mut validator, &picks);
    validator.finish()?;
    let requested = |pick: NewPick| RequestedPick { sku: pick.sku, quantity: pick.quantity.unwrap_or(1) };
    let request = PickRequest { picks: picks.into_iter().map(requested).collect(), up_to: body.up_to, version };
    Ok(Asked { sku: None, quantity: 1, choices: None, picks: Some(Box::new(request)) })
}

fn check_picks(validator: &mut Validator, picks: &[NewPick]) {
    let has_right_length = (1..=PICKS_MAX).contains(&picks.len());
    validator.ensure(has_right_length, "/picks", text("field-picks").with("most", PICKS_MAX));
    for (index, pick) in picks.iter().enumerate().filter(|_| has_right_length) {
        let pointer = format!("/picks/{index}/sku");
        let may_exist = pick.sku.as_ref().is_none_or(|sku| sku.chars().count() <= SKU_MAX);
        validator.ensure(may_exist, &pointer, text("field-variant-needed"));
        validator.ensure(
            picks[..index].iter().all(|other| other.sku != pick.sku),
            &pointer,
            text("field-pick-repeated"),
        );
        let is_in_range = pick.quantity.is_none_or(|quantity| (1..=QUANTITY_MAX).contains(&quantity));
        validator.ensure(is_in_range, &format!("/picks/{index}/quantity"), from_to(1, QUANTITY_MAX));
    }
}

/// The released forms: one `sku`, or `choices`.
fn checked_without_picks(body: NewEntry) -> Result<Asked, Problem> {
    let quantity = body.quantity.unwrap_or(1);
    let mut validator = Validator::default();
    validator.ensure((1..=QUANTITY_MAX).contains(&quantity), "/quantity", from_to(1, QUANTITY_MAX));
    validator.ensure(body.up_to.is_none(), "/up_to", text("field-only-with-picks"));
    validator.ensure(body.picks_version.is_none(), "/picks_version", text("field-only-with-picks"));
    validator.finish()?;
    let Some(mut choices) = body.choices else {
        return Ok(Asked { sku: body.sku, quantity, choices: None, picks: None });
    };
    if body.sku.is_some() {
        return Err(Problem::field("/choices", text("field-choices-or-sku")));
    }
    let is_valid = |(at, sku): (usize, &String)| sku.chars().count() <= SKU_MAX && !choices[..at].contains(sku);
    if !(1..=CHOICES_MAX).contains(&choices.len()) || !choices.iter().enumerate().all(is_valid) {
        return Err(invalid_choices());
    }
    let first = choices.remove(0);
    Ok(Asked { sku: Some(first), quantity, choices: Some(choices).filter(|further| !further.is_empty()), picks: None })
}

pub fn invalid_choices() -> Problem {
    Problem::field("/choices", text("field-choices").with("most", CHOICES_MAX))
}

/// A pick in a response, without what only an entry or only the waitlist knows.
pub fn shape(drop: &Drop, stock: &Stock, pick: &waitlist::Pick) -> Result<Pick, FatalError> {
    let index = usize::from(pick.item);
    let missing = || FatalError::new("reading a pick", format!("{} has no such item", drop.id));
    let item = stock.0.get(index).ok_or_else(missing)?;
    let is_withdrawn = item.stock == 0 || drop.is_item_marked(index);
    Ok(Pick::builder().sku(item.sku.as_str()).quantity(pick.quantity).withdrawn(is_withdrawn).build())
}
