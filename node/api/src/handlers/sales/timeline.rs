//! Who has done what in the timeline of a sale.

use livedrop_domain::Timestamp;
use livedrop_domain::selling::shipping::{Step, StepKind};
use livedrop_proto::rest::sales::PickupMark;
use livedrop_serializers::format;

/// The steps of an order that no event has taken yet.
pub struct Steps<'a>(Vec<&'a Step>);

impl<'a> Steps<'a> {
    pub fn new(steps: &'a [Step]) -> Self {
        Steps(steps.iter().collect())
    }

    /// Who has made the step of an event. Each step is taken once, since a shipment can be corrected several times.
    pub fn take_name(&mut self, at: Timestamp, kind: StepKind) -> Option<String> {
        let position = self.0.iter().position(|step| step.at == at && step.kind == kind)?;
        self.0.remove(position).by.clone()
    }
}

pub fn pickup_marks(steps: &[Step]) -> Vec<PickupMark> {
    let mark = |step: &Step| {
        let mark = PickupMark::builder().at(format::time(step.at)).maybe_by(step.by.clone());
        match step.kind {
            StepKind::Collected => Some(mark.no_show(false).undone(false).build()),
            StepKind::CollectionUndone => Some(mark.no_show(false).undone(true).build()),
            StepKind::NoShow => Some(mark.no_show(true).undone(false).build()),
            StepKind::NoShowUndone => Some(mark.no_show(true).undone(true).build()),
            StepKind::Shipped(_) | StepKind::ShipmentCorrected(_) | StepKind::ShipmentUndone(_) => None,
        }
    };
    steps.iter().filter_map(mark).collect()
}
