//! Completes the requests for a drop with the values of [`drop_defaults`], whichever way they have come.

use livedrop_domain::books::payments::Methods;
use livedrop_domain::selling::drops::{Drop, STOCK_MAX, Stage, Stock};
use livedrop_proto::rest::drop_defaults::{self, Scarcity, Supplies};
use livedrop_proto::rest::items::NewDropItem;
use livedrop_proto::rest::models::{ChangeDrop, NewDrop};
use livedrop_proto::rest::payment_methods::{ALL, CARD};
use livedrop_translations::text;

use super::options;
use crate::handlers::payment_methods::choice_shape;
use crate::validation::Validator;

/// Gives new early access the terms of its main drop that the request leaves out.
pub fn follow_main_drop(body: &mut NewDrop, main: &Drop) {
    let given = body.take_options();
    let mut inherited = options::for_early_access(main);
    // A rate of the main drop belongs to its other one.
    if given.tax_percent.is_some() {
        inherited.reduced_tax_percent = None;
    }

    *body = std::mem::take(body).with_options(inherited).with_options(given);
    body.per_customer_limit.get_or_insert(main.per_customer_limit);
    body.use_defaults.get_or_insert(false);
}

/// Completes a new drop. `items` were taken out of `body`, and `is_unlisted` may come from a drop that it repeats.
pub fn complete_new(
    validator: &mut Validator,
    body: &mut NewDrop,
    items: &mut [NewDropItem],
    is_unlisted: bool,
    sends_mail: bool,
) {
    let is_protected = body.protected == Some(true);
    let has_own_limit = body.per_customer_limit.is_some_and(|limit| limit > 0);
    let scarcity = if body.timed_edition == Some(true) {
        Scarcity::TimedEdition
    } else if is_protected || body.waiting_room == Some(true) || body.draw_at.is_some() {
        Scarcity::Rush
    } else {
        Scarcity::Steady
    };

    let mut supplies = Supplies::of(&body.product_id, items);
    supplies.add(&body.product_id, body.stock.unwrap_or_default(), None);
    let units = supplies.units();
    let mut limited_to_one = Vec::new();
    let limit = match body.per_customer_limit {
        Some(limit) => limit,
        // Whoever gets the link is meant to buy all of it.
        None if is_unlisted && !is_protected => 0,
        None => {
            limited_to_one.extend(supplies.limited_to_one(scarcity).into_iter().map(str::to_owned));
            supplies.customer_limit(scarcity)
        }
    };
    for item in items.iter_mut() {
        let product_id = item.product_id.as_ref().unwrap_or(&body.product_id);
        if limited_to_one.contains(product_id) {
            item.product_limit = Some(1);
        }
        item.product_limit.take_if(|limit| *limit == 0);
    }
    body.per_customer_limit = Some(limit);

    if limit > 0 {
        body.limit_per_card.get_or_insert(true);
    }
    if limit > 0 || body.waiting_room == Some(true) {
        body.share_per_source.get_or_insert(true);
    }

    let is_listed = body.payment_methods.is_some();
    let methods = body.payment_methods.get_or_insert_with(|| vec![ALL.to_owned()]);
    if body.methods_despite_card_limit.is_none() && has_other_methods(methods) {
        let has_own_limit = has_own_limit && body.limit_per_card == Some(true);
        body.methods_despite_card_limit = Some(keeps_methods(validator, is_listed, is_protected, has_own_limit));
    }

    // Followers hear nothing of an unlisted drop.
    if !is_unlisted && scarcity != Scarcity::TimedEdition {
        body.low_stock_threshold.get_or_insert(drop_defaults::low_stock_threshold(units.min(STOCK_MAX)));
    }
    let item_count = body.skus.as_ref().map_or(items.len(), Vec::len);
    body.cart.get_or_insert(drop_defaults::has_cart(item_count));
    body.offer_seconds = body.offer_seconds.or(drop_defaults::offer_seconds(sends_mail));
}

/// Adds what follows from an edit: the checks of a new limit, a cart for a second item, and a threshold for new quantities.
/// `items` were taken out of `body`.
pub fn complete_edit(
    validator: &mut Validator,
    body: &mut ChangeDrop,
    items: Option<&[NewDropItem]>,
    (drop, stock): (&Drop, &Stock),
) {
    // Early access gets all of this from its main drop.
    if drop.main_drop_id.is_some() {
        return;
    }

    let is_upcoming = drop.stage() == Stage::Upcoming;
    let gains_limit = is_upcoming && drop.per_customer_limit == 0 && body.per_customer_limit > Some(0);
    let loses_protection = drop.is_protected() && body.protected == Some(false) && body.per_customer_limit != Some(0);
    if gains_limit || is_upcoming && loses_protection {
        body.limit_per_card.get_or_insert(true);
    }
    if (gains_limit || body.waiting_room == Some(true) && !drop.has_room()) && drop.options.shares.is_none() {
        body.share_per_source.get_or_insert(true);
    }

    let stored_methods = drop.options.payment_methods.map(choice_shape);
    let has_new_methods = body.payment_methods.is_some() && body.payment_methods != stored_methods;
    let gains_card_limit = body.limit_per_card == Some(true) && drop.options.limit_per_card.is_none();
    let is_protected = body.protected.unwrap_or(drop.is_protected());
    let methods = body.payment_methods.as_ref().or(stored_methods.as_ref());
    if (has_new_methods || gains_card_limit || is_protected != drop.is_protected())
        && body.methods_despite_card_limit.is_none()
        && methods.is_some_and(|methods| has_other_methods(methods))
    {
        let is_listed = body.payment_methods.is_some() || drop.options.payment_methods != Some(Methods::ALL);
        body.methods_despite_card_limit = Some(keeps_methods(validator, is_listed, is_protected, gains_limit));
    }

    let item_count = items.map(<[NewDropItem]>::len).or(body.skus.as_ref().map(Vec::len));
    if is_upcoming && item_count.is_some_and(|count| drop_defaults::gains_cart(stock.0.len(), count)) {
        body.cart.get_or_insert(true);
    }

    if let Some(items) = items.filter(|_| is_upcoming && !drop.is_unlisted()) {
        let counted = stock.0.iter().filter(|item| item.stock < STOCK_MAX);
        let former = drop_defaults::low_stock_threshold(counted.map(|item| item.stock).sum());
        let is_edition = body.timed_edition.unwrap_or(drop.is_timed_edition());
        // A threshold that the seller has chosen stays.
        if !is_edition && (drop.is_timed_edition() || drop.low_stock_threshold == former) {
            let units = Supplies::of("", items).units().min(STOCK_MAX);
            body.low_stock_threshold.get_or_insert(drop_defaults::low_stock_threshold(units));
        }
    }
}

fn has_other_methods(methods: &[String]) -> bool {
    methods.iter().any(|method| method != CARD)
}

/// Whether other methods than cards are offered beside a limit per card. Those that a seller has listed are never turned
/// off unseen, and neither is her protection weakened, so the two together need her answer.
fn keeps_methods(validator: &mut Validator, is_listed: bool, is_protected: bool, has_own_limit: bool) -> bool {
    validator.ensure(!is_listed || !is_protected, "/methods_despite_card_limit", text("field-methods-or-protection"));
    is_listed || drop_defaults::offers_other_methods(is_protected, has_own_limit)
}
