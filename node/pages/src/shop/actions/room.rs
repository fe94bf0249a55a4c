//! The choices of an entrant in a waiting room. A press changes the stored list, so two devices can add to it.

use livedrop_proto::rest::entries::{CHOICES_MAX, NewEntry};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::problem::code;
use serde::{Deserialize, Serialize};

use super::drop::Press;
use crate::drop_page::SharedDrop;
use crate::forms::form::UploadForm;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::{t, text};

/// What a press does with an item. Doing it twice changes nothing more.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChoiceEdit {
    Add,
    Remove,
    /// Makes it the first choice.
    Prefer,
}

impl ChoiceEdit {
    /// The edit that a form asks for, and the sku of its item.
    pub fn read(form: &UploadForm) -> Option<(Self, String)> {
        let fields = [("unchoose", ChoiceEdit::Remove), ("prefer", ChoiceEdit::Prefer), ("choose", ChoiceEdit::Add)];
        fields.into_iter().find_map(|(name, edit)| Some((edit, form.field(name)?.to_owned())))
    }

    fn apply(self, choices: &mut Vec<String>, sku: &str) {
        match (self, choices.iter().position(|chosen| chosen == sku)) {
            (ChoiceEdit::Add, None) => choices.push(sku.to_owned()),
            (ChoiceEdit::Remove, Some(at)) => drop(choices.remove(at)),
            (ChoiceEdit::Prefer, Some(at)) => choices[..=at].rotate_right(1),
            _ => {}
        }
    }
}

/// Joins with the first choice, and leaves when the last one is removed. Returns why nothing was changed, if so.
pub async fn edit(context: &RequestContext, press: &Press, edit: ChoiceEdit) -> Result<Option<String>, PageError> {
    let (api, id) = (context.api(), &press.drop_id);
    let shared = SharedDrop::get(context, id).await?;
    let sku = press.choice.sku.as_deref().filter(|_| shared.listing.drop.waiting_room.is_some());
    let Some(sku) = sku else { return Ok(Some(t("item-not-found").to_owned())) };
    let entry = api.read_participation(id).await?.room;
    let chosen = entry.iter().flat_map(|entry| &entry.choices).filter_map(|index| shared.listing.items.get(*index));
    // The API refuses a list with an item that is taken down.
    let mut choices: Vec<String> = chosen.filter(|item| !item.taken_down).map(|item| item.sku.clone()).collect();
    edit.apply(&mut choices, sku);
    if choices.len() > CHOICES_MAX {
        return Ok(Some(text("room-page-too-many").with("count", CHOICES_MAX).to_string()));
    }
    if choices.is_empty() {
        return api.request(op::LeaveDraw::new(id)).execute().await.map(|()| None);
    }
    let quantity = press.choice.quantity.or(entry.map(|entry| entry.quantity));
    let entry = NewEntry::builder().choices(choices).maybe_quantity(quantity).build();
    api.request(op::EnterDrop::new(id, entry)).execute().await.map(|()| None)
}

/// Why a waiting room refused a change, where the API's code is also that of a draw or a purchase.
pub fn refusal(drop: &Drop, error: &PageError) -> Option<String> {
    drop.waiting_room.as_ref()?;
    match error.code()? {
        code::DROP_NOT_OPEN => Some(t("room-page-not-open").to_owned()),
        code::DRAW_CLOSED => Some(t("room-page-closed").to_owned()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::ChoiceEdit::{Add, Prefer, Remove};

    #[test]
    fn a_repeated_edit_changes_nothing_more() {
        let mut choices = Vec::new();
        let edits = [(Add, "a", "a"), (Add, "b", "ab"), (Add, "c", "abc"), (Prefer, "c", "cab"), (Remove, "a", "cb")];
        for (edit, sku, after) in edits {
            edit.apply(&mut choices, sku);
            edit.apply(&mut choices, sku);
            assert_eq!(choices.concat(), after);
        }
    }
}
