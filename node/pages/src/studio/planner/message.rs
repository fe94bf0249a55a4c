//! The message after payment, which public reads of a drop leave out.

use livedrop_proto::rest::Consistency;
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;

use super::field::Field;
use super::form::PlanForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::t;

/// Adds the message to a drop of the visitor.
pub async fn load(context: &RequestContext, drop: &mut Drop) -> Result<(), PageError> {
    // Such a drop can be neither edited nor run again.
    if drop.taken_down {
        return Ok(());
    }
    let query = OwnDrops::builder().q(drop.id.as_str()).consistency(Consistency::Linearizable).build();
    let own = context.api().get(op::ListOwnDrops::new().with_query(query)).await?;
    drop.message_after_payment = own.items.into_iter().next().and_then(|own| own.message_after_payment);
    Ok(())
}

/// A product whose buyers the message can be for.
pub struct ProductChoice {
    pub id: String,
    pub name: String,
    pub is_selected: bool,
}

/// `items` are the ID and the name of the product of each item. A chosen product that has left the drop stays chosen, so
/// that its message does not reach the other buyers.
pub fn choices<'a>(form: &PlanForm, items: impl Iterator<Item = (&'a str, &'a str)>) -> Vec<ProductChoice> {
    let chosen = form.get(Field::MessageProduct);
    let mut choices: Vec<ProductChoice> = Vec::new();
    let mut offer = |id: &str, name: &str| {
        if !id.is_empty() && choices.iter().all(|choice| choice.id != id) {
            choices.push(ProductChoice { id: id.to_owned(), name: name.to_owned(), is_selected: id == chosen });
        }
    };

    for (id, name) in items {
        offer(id, name);
    }
    offer(chosen, t("planner-message-absent"));
    choices
}

/// The choices of a drop that has opened. It has no details of items if all are of its own product.
pub fn choices_of_drop(form: &PlanForm, drop: &Drop) -> Vec<ProductChoice> {
    if drop.item_details.is_empty() {
        return choices(form, std::iter::once((drop.product.id.as_str(), drop.product.name.as_str())));
    }
    choices(form, drop.item_details.iter().map(|item| (item.product_id.as_str(), item.name.as_str())))
}
