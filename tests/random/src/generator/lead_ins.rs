//! Rarer steps, which come just before the step that they affect.

use crate::memory::Memory;
use crate::rng::Rng;
use crate::steps::{AfterSale, Checkout, Manage, Refund, Step};
use crate::view::View;

/// A related step that can come just before this one.
pub(super) fn lead_in(rng: &mut Rng, view: &View, memory: &Memory, step: &Step) -> Option<Step> {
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
        Step::Checkout { order, action: Checkout::Pay { .. } } | Step::Outside { order, .. } => {
            let seller = view.drops.get(&order.drop)?.seller;
            let word = rng.any(memory.codes.all.iter().filter(|code| code.seller == seller))?.plan.word;
            Some(Step::Checkout { order: *order, action: Checkout::TypeCode { word } })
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
