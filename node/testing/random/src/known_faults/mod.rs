//! The faults that the shop is known to have. The random test passes over a finding that one of them explains.
//!
//! Each has a story that shows it. A test fails once that story no longer does, and the entry is then removed. Its
//! story moves to those of the mended faults, which must give no finding.

mod mended;
mod stories;

use crate::rules::{Expectation, Finding, Moment, delivery, pages, refusals};
use crate::steps::{AfterSale, Step};
use crate::view::OrderView;

pub use mended::MENDED_FAULTS;

pub struct KnownFault {
    pub behaviour: &'static str,
    breaks: &'static [Expectation],
    /// Whether a finding has the circumstances of this fault, so that it hides no other. `None` is no.
    explains: fn(&Case) -> Option<bool>,
    pub story: fn() -> Vec<Step>,
}

pub const KNOWN_FAULTS: &[KnownFault] = &[
    KnownFault {
        behaviour: "The list of pickups names no places",
        breaks: &[pages::PICKUPS_HAVE_PLACES],
        explains: |_| Some(true),
        story: stories::seller_has_two_places,
    },
    KnownFault {
        behaviour: "Prices cannot be corrected once a drop has opened",
        breaks: &[refusals::PRICE_CAN_BE_CORRECTED],
        explains: |case| Some(case.is_refused_with("wrong_status")),
        story: stories::price_is_wrong,
    },
    KnownFault {
        behaviour: "A corrected address does not reach an order that joins the parcel at the checkout",
        breaks: &[delivery::PARCEL_HAS_ONE_ADDRESS],
        explains: |case| {
            let sale = case.moment.after.sale(&case.order()?.id)?;
            let mut parcel = sale.same_parcel.iter().chain([&sale.id]);
            Some(parcel.any(|id| case.moment.memory.corrected.contains(id)) && case.is_at_payment_in_parcel()?)
        },
        story: stories::address_is_corrected_during_a_checkout,
    },
    KnownFault {
        behaviour: "Undoing a shipment returns an order to a parcel whose address was corrected meanwhile",
        breaks: &[delivery::PARCEL_HAS_ONE_ADDRESS],
        explains: |case| Some(matches!(case.moment.step, Step::AfterSale { action: AfterSale::UndoDelivery, .. })),
        story: stories::shipment_is_undone_after_a_correction,
    },
    KnownFault {
        behaviour: "An order that joins a packed parcel is shipped with it",
        breaks: &[delivery::SHIPPED_IS_PACKED],
        explains: |case| {
            let selected = case.moment.before.sale(&case.moment.order_before()?.id)?;
            Some(selected.same_parcel.contains(&case.order()?.id))
        },
        story: stories::order_joins_a_packed_parcel,
    },
];

/// The behaviour of the first known fault that explains a finding.
pub fn explanation(finding: &Finding, moment: &Moment) -> Option<&'static str> {
    let case = Case { finding, moment };
    let mut candidates = KNOWN_FAULTS.iter().filter(|known| known.breaks.contains(&finding.expectation));
    candidates.find(|known| (known.explains)(&case) == Some(true)).map(|known| known.behaviour)
}

/// A finding and its circumstances.
struct Case<'a> {
    finding: &'a Finding,
    moment: &'a Moment<'a>,
}

impl<'a> Case<'a> {
    fn order(&self) -> Option<&'a OrderView> {
        self.moment.after.order(self.finding.order_id.as_ref()?)
    }

    fn is_refused_with(&self, code: &str) -> bool {
        self.moment.act.refusal.as_deref() == Some(code)
    }

    /// Whether the step has confirmed an order of the parcel of the finding.
    fn is_at_payment_in_parcel(&self) -> Option<bool> {
        let sale = self.moment.after.sale(&self.order()?.id)?;
        Some(sale.same_parcel.iter().chain([&sale.id]).any(|id| self.moment.before.sale(id).is_none()))
    }
}
