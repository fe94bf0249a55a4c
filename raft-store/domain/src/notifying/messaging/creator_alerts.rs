//! What creators are told about their own drops: the first sale, the sell-out, and shipments that are due.
//!
//! The leader finds them, so a purchase writes nothing for them. Each is a broadcast whose only recipient is the creator:
//! its row keeps an alert from being repeated, and has the progress of the push. The inbox and the mail follow from its
//! event.

use super::{Broadcast, Channel, Kind, Progress, table};
use crate::foundation::transaction::Tx;
use crate::notifying::notifications;
use crate::people::accounts;
use crate::selling::drops;
use crate::{DAY_MS, DropId, Entry, FatalError, Feature, HOUR_MS, Timestamp, View};

impl Kind {
    /// The alerts about their own drops for which creators have a setting.
    pub const FOR_CREATORS: [Kind; 3] = [Kind::FirstSale, Kind::AllSold, Kind::ShipmentsDue];

    /// Whether it is a broadcast whose only recipient is the creator.
    pub fn is_creator_alert(self) -> bool {
        Kind::FOR_CREATORS.contains(&self) || self == Kind::FullyBooked
    }

    /// The kind in the inbox, if this tells a creator about one of their drops.
    pub const fn creator_notification(self) -> Option<notifications::Kind> {
        match self {
            Kind::FirstSale => Some(notifications::Kind::FirstSale),
            Kind::AllSold => Some(notifications::Kind::AllSold),
            Kind::ShipmentsDue => Some(notifications::Kind::ShipmentsDue),
            Kind::OffersUnpaid => Some(notifications::Kind::OffersUnpaid),
            Kind::FullyBooked => Some(notifications::Kind::FullyBooked),
            _ => None,
        }
    }
}

/// Whether an alert about a drop would be raised now: the first sale once, the sell-out at most once a day, full
/// pickup times once an hour, and due shipments once a week.
pub fn may_alert_creator(view: &dyn View, drop: DropId, kind: Kind, now: Timestamp) -> Result<bool, FatalError> {
    let Some(last) = table::broadcast(view, drop, kind)? else { return Ok(true) };
    Ok(match kind {
        Kind::AllSold => now.since_ms(last.created_at) >= DAY_MS,
        Kind::FullyBooked => now.since_ms(last.created_at) >= HOUR_MS,
        Kind::ShipmentsDue => now.since_ms(last.created_at) >= 7 * DAY_MS,
        _ => false,
    })
}

/// Raises an alert, unless it was raised lately or its creator is disabled. Emits `ForCreator`.
pub(super) fn raise(tx: &mut Tx, entry: &Entry, drop_id: DropId, kind: Kind) -> Result<(), FatalError> {
    let (Some(drop), Some(notification)) = (drops::get(tx, drop_id)?, kind.creator_notification()) else {
        return Ok(());
    };
    let creator_id = drop.creator_id;
    if !Feature::CreatorAlerts.is_active(tx)?
        || accounts::is_disabled(tx, creator_id)?
        || !may_alert_creator(tx, drop_id, kind, entry.now)?
    {
        return Ok(());
    }
    let channels = table::channels(tx, creator_id)?;
    let is_pushed = !channels.devices.is_empty() && channels.wants(Channel::Push, kind);
    let mail = Progress { is_complete: true, ..Progress::default() };
    let push = Progress { is_complete: !is_pushed, ..Progress::default() };
    let was_open = table::broadcast(tx, drop_id, kind)?.is_some_and(|before| before.is_open());
    table::put_broadcast(
        tx,
        &Broadcast {
            drop_id,
            kind,
            creator_id,
            created_at: entry.now,
            mail,
            push,
            starts_after: None,
            reminds_of: None,
            cutoff: None,
        },
        was_open,
    );
    tx.emit(notifications::Event::ForCreator { kind: notification, drop_id, creator_id });
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::testing::{CREATOR, FOLLOWER};
    use crate::notifying::messaging::{AddDevice, Command, SetChannels, SetCreatorChannels, channels};
    use crate::notifying::notifications::InboxQuery;
    use crate::{AccountId, Event};

    /// How many alerts an account has in its inbox.
    fn alerts(machine: &Machine, account: AccountId) -> usize {
        let mut query = InboxQuery::new(&machine.view, account, None, 50).expect("readable");
        let page = query.step(&machine.view).expect("readable").expect("there are few");
        page.notifications.iter().filter(|(_, found)| matches!(found.event, Event::Notifications(_))).count()
    }

    #[test]
    fn alerts_reach_the_creator_alone_and_are_not_repeated_too_soon() {
        for (kind, expected) in
            [(Kind::FirstSale, [1, 1, 1, 1]), (Kind::AllSold, [1, 1, 2, 3]), (Kind::ShipmentsDue, [1, 1, 1, 2])]
        {
            let mut machine = Machine::with_followers(1);
            let counts = [0, DAY_MS - 1, 1, 6 * DAY_MS].map(|later_ms| {
                machine.now.0 += later_ms;
                machine.announce(kind);
                alerts(&machine, CREATOR)
            });
            assert_eq!((counts, alerts(&machine, FOLLOWER)), (expected, 0), "{kind:?}");
        }
    }

    #[test]
    fn nothing_is_raised_before_state_version_4() {
        let mut machine = Machine::at_version(3).and_drop(5);
        machine.announce(Kind::FirstSale);
        assert_eq!(alerts(&machine, CREATOR), 0);
    }

    #[test]
    fn a_push_is_due_only_for_a_device_that_wants_it() {
        let mut machine = Machine::with_followers(0);
        machine.announce(Kind::FirstSale);
        let device = AddDevice { account_id: CREATOR, endpoint: "1".into(), p256dh: [4; 65], auth: [5; 16] };
        machine.run(Command::AddDevice(device)).expect("the keys are valid");
        let set = SetCreatorChannels { account_id: CREATOR, mail_off: 0, push_off: Kind::AllSold.bit() };
        machine.run(set).expect("it is never rejected");
        machine.announce(Kind::AllSold);
        machine.announce(Kind::ShipmentsDue);
        assert_eq!(Kind::FOR_CREATORS.map(|kind| machine.broadcast(kind).is_open()), [false, false, true]);
    }

    #[test]
    fn the_preferences_of_a_creator_and_of_a_buyer_do_not_replace_each_other() {
        let mut machine = Machine::with_followers(0);
        machine.run(SetChannels { account_id: CREATOR, mail_off: 0, push_off: u32::MAX }).expect("never rejected");
        machine.run(SetCreatorChannels { account_id: CREATOR, mail_off: u32::MAX, push_off: 0 }).expect("the same");
        machine.run(SetChannels { account_id: CREATOR, mail_off: 0, push_off: u32::MAX }).expect("the same");
        let stored = channels(&machine.view, CREATOR).expect("readable");
        let wants = |kind| [Channel::Mail, Channel::Push].map(|channel| stored.wants(channel, kind));
        assert_eq!([wants(Kind::Opening), wants(Kind::FirstSale)], [[true, false], [false, true]]);
    }
}
