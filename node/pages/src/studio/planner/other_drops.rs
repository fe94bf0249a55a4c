//! Passes a corrected tax class on to the seller's other drops, which were published with the same mistake.

use livedrop_proto::rest::drops::DropStage;
use livedrop_proto::rest::items::{ItemChange, NewDropItems, TaxClass};
use livedrop_proto::rest::models::Drop;
use livedrop_proto::rest::operations as op;
use livedrop_proto::rest::studio::OwnDrops;

use super::tax;
use crate::serving::error_page::PageError;
use crate::serving::request_context::RequestContext;
use crate::studio::wording::item_details;

const DROPS_PER_STAGE: u32 = 100;

/// Corrects the drops that have not ended as `changes` has corrected `before`. Returns the names of those where it could not.
pub async fn follow_classes(
    context: &RequestContext,
    before: &Drop,
    changes: &[ItemChange],
) -> Result<Vec<String>, PageError> {
    let mut uncorrected = Vec::new();
    if changes.iter().all(|change| change.tax_class.is_none()) {
        return Ok(uncorrected);
    }

    for stage in [DropStage::Upcoming, DropStage::Live] {
        let query = OwnDrops::builder().status(stage).limit(DROPS_PER_STAGE).build();
        let listed = context.api().get(op::ListOwnDrops::new().with_query(query)).await?.items;
        for entry in listed {
            // Early access follows its main drop by itself.
            if entry.id == before.id || entry.main_drop_id.is_some() {
                continue;
            }
            let other = context.api().get(op::ReadDrop::new(&entry.id)).await?;
            let same = same_changes(before, changes, &other);
            if same.is_empty() {
                continue;
            }

            let is_reduced = same.iter().any(|change| change.tax_class == Some(TaxClass::Reduced));
            let lacks_rate = is_reduced && tax::lacks_reduced_rate(&other);
            let request = op::AddDropItems::new(&other.id, NewDropItems::new(Vec::new()).with_changes(same));
            if lacks_rate || context.api().request(request).execute().await.is_err() {
                uncorrected.push(other.name().to_owned());
            }
        }
    }
    Ok(uncorrected)
}

/// The changes for the items of `other` that are the same goods, and have the class that was wrong.
fn same_changes(before: &Drop, changes: &[ItemChange], other: &Drop) -> Vec<ItemChange> {
    let former = item_details(before);
    let mut same = Vec::new();
    for item in item_details(other).iter() {
        let wrong = former.iter().find(|former| former.product_id == item.product_id && former.variant == item.variant);
        if let Some(wrong) = wrong
            && wrong.tax_class == item.tax_class
            && let Some(change) = changes.iter().find(|change| change.sku == wrong.sku)
            && change.tax_class.is_some()
        {
            let mut followed = ItemChange::builder().sku(item.sku.as_str()).build();
            followed.tax_class = change.tax_class;
            same.push(followed);
        }
    }
    same
}
