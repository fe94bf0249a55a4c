//! Who has done what in the timeline of a sale.

use livedrop_domain::Timestamp;
use livedrop_domain::selling::shipping::{Step, StepKind};
use livedrop_proto::rest::sales::{SaleEvent, SaleEventKind};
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

    /// The events of the pickup, which nothing but the steps has.
    pub fn into_pickup_events(self) -> impl Iterator<Item = (Timestamp, SaleEvent)> {
        self.0.into_iter().filter_map(|step| {
            let kind = match step.kind {
                StepKind::Collected => SaleEventKind::Collected,
                StepKind::CollectionUndone => SaleEventKind::CollectionUndone,
                StepKind::NoShow => SaleEventKind::NoShow,
                StepKind::NoShowUndone => SaleEventKind::NoShowUndone,
                StepKind::Shipped(_) | StepKind::ShipmentCorrected(_) | StepKind::ShipmentUndone(_) => return None,
            };
            let event = SaleEvent::builder().at(format::time(step.at)).kind(kind).maybe_by(step.by.clone());
            Some((step.at, event.build()))
        })
    }
}
