//! Rarer steps, which come just before the step that they affect.

use crate::rng::Rng;
use crate::steps::{AfterSale, Manage, Refund, Step};
use crate::view::View;

/// A related step that can come just before this one.
pub(super) fn lead_in(rng: &mut Rng, view: &View, step: &Step) -> Option<Step> {
    match step {
        Step::Manage { drop: label, action } => {
            let drop = view.drops.get(label)?;
            let sku = rng.any(drop.skus())?;
            let action = match action {
                Manage::Duplicate { .. } | Manage::DuplicateInStudio { .. } | Manage::End => Manage::MarkFresh { sku },
                Manage::RunAgainInStudio { .. } | Manage::SaveTable { .. } => Manage::TickFresh { sku },
                Manage::Rebrand | Manage::Write { .. } | Manage::RefundItem { .. } => Manage::SetMessage { sku },
                Manage::AddItem { .. } | Manage::Restock { .. } | Manage::RaiseLimit => Manage::AddCart,
                _ => return None,
            };
            Some(Step::Manage { drop: *label, action })
        }
        Step::AfterSale { order, action } => {
            let action = match *action {
                AfterSale::CorrectAddress | AfterSale::PrintSlip => AfterSale::CorrectOwnAddress,
                AfterSale::Refund { what: Refund::OneUnit(sku) | Refund::UnitAndShare(sku), .. }
                | AfterSale::Withdraw { sku: Some(sku) } => {
                    AfterSale::Refund { what: Refund::MoneyOff(sku), restock: false }
                }
                _ => return None,
            };
            Some(Step::AfterSale { order: *order, action })
        }
        _ => None,
    }
}
