//! The filter by drop.

use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;

use crate::render::format;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::wording::drop_name;

/// The newest drops that are offered. The page of an older one links to its orders.
const DROPS: u32 = 30;

#[derive(Default)]
pub struct DropPicker {
    /// Newest first, with the selected one.
    pub drops: Vec<Drop>,
    pub selected_id: String,
}

pub struct DropOption {
    pub id: String,
    pub label: String,
    pub is_selected: bool,
}

impl DropPicker {
    /// Fails if `selected_id` is neither empty nor a drop of the visitor.
    pub async fn load(context: &RequestContext, selected_id: &str) -> Result<Self, PageError> {
        context.require_creator()?;
        let api = context.api();
        let newest = op::ListOwnDrops::new().with_query(OwnDrops::builder().limit(DROPS).build());
        let mut drops = api.get(newest).await?.items;
        // The main drop includes the orders of its early access.
        drops.retain(|drop| drop.main_drop_id.is_none());
        if !selected_id.is_empty() && drops.iter().all(|drop| drop.id != selected_id) {
            let selected = api.get(op::ReadDrop::new(selected_id)).await?;
            context.require_owner(&selected.creator_id)?;
            drops.push(selected);
        }
        Ok(DropPicker { drops, selected_id: selected_id.to_owned() })
    }

    pub fn keep_those_that_ship(&mut self) {
        self.drops.retain(|drop| !drop.ships_to.is_empty() || drop.id == self.selected_id);
    }

    /// Selects the newest drop unless one is selected, for lists that need one.
    pub fn select_one(&mut self) {
        if let Some(newest) = self.drops.first().filter(|_| self.selected_id.is_empty()) {
            self.selected_id = newest.id.clone();
        }
    }

    pub fn selected(&self) -> Option<&Drop> {
        self.drops.iter().find(|drop| drop.id == self.selected_id)
    }

    /// Reruns of a product are told apart by their day.
    pub fn options(&self) -> Vec<DropOption> {
        let names: Vec<String> = self.drops.iter().map(drop_name).collect();
        let option = |(drop, name): (&Drop, &String)| DropOption {
            id: drop.id.clone(),
            label: match names.iter().filter(|other| *other == name).count() {
                1 => name.clone(),
                _ => format!("{name} ({})", format::date(&drop.starts_at)),
            },
            is_selected: drop.id == self.selected_id,
        };
        self.drops.iter().zip(&names).map(option).collect()
    }
}
