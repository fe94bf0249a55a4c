//! An offer keeps its time while the relay is down, since its buyer cannot hear of it and would lose their place.
//!
//! The time is given back as after any [outage](crate::selling::outages), and within the same limits.

use super::{BATCH_MAX, ExtendOffers, Kind, Mail, MailState, Rejection, Reply, table};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::selling::orders::{self, Status};
use crate::selling::outages;
use crate::{ApplyError, Entry, FatalError, Feature, MINUTE_MS, OrderId, Timestamp, View};

/// Each extension is an event, so time is given back in steps of this length, unless the offer would end sooner.
const STEP_MS: u64 = MINUTE_MS;

/// The offer that an unsent mail is about, if it is to get time back `now`.
pub fn offer_to_extend(view: &dyn View, mail: &Mail, now: Timestamp) -> Result<Option<OrderId>, FatalError> {
    if mail.kind != Kind::WaitlistOffer || mail.state != MailState::Pending {
        return Ok(None);
    }
    let Some(id) = mail.order_id else { return Ok(None) };
    let Some(offer) = orders::get(view, id)? else { return Ok(None) };
    if offer.status != Status::Reserved || !outages::can_extend(&offer, now) {
        return Ok(None);
    }

    let waited_ms = now.since_ms(mail.created_at.max(offer.returned_time().counted_until));
    let left_ms = offer.held_until().since_ms(now);
    Ok((waited_ms >= STEP_MS.min(left_ms)).then_some(id))
}

/// Extends the offers that [`offer_to_extend`] names, and skips the other mails.
///
/// Rejects: `BadField`.
pub(super) fn extend(tx: &mut Tx, entry: &Entry, command: &ExtendOffers) -> Result<Reply, ApplyError> {
    ensure(tx.has(Feature::MailAtLeastOnce) && command.ids.len() <= BATCH_MAX, Rejection::BadField)?;

    for &id in &command.ids {
        let Some(mail) = table::mail(tx, id)? else { continue };
        let Some(offer) = offer_to_extend(tx, &mail, entry.now)? else { continue };
        outages::extend_one(tx, entry, offer, mail.created_at)?;
        tx.flush();
    }
    Ok(Reply::Accepted)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::{Machine, drop};
    use crate::notifying::messaging::testing::receipt;
    use crate::notifying::messaging::{Command, NewMail, RecordMail};
    use crate::selling::drops::{NewItem, Schedule};
    use crate::{HOUR_MS, MailId};

    const MAIL: MailId = MailId::from_u128(2);

    /// Order 2 is an offer, and its mail of this kind waits.
    fn with_offer(kind: Kind) -> Machine {
        let mut machine = Machine::with_product();
        let items = vec![NewItem { sku: "default".into(), stock: 1 }];
        machine.run(Schedule { items, hold_ms: 10 * MINUTE_MS, ..drop(1) }).unwrap();
        machine.place(1, 1, 1).unwrap();
        machine.run(machine.join_command(2, 2, None, 1)).unwrap();
        machine.cancel(1, 1).unwrap();
        machine.create_messages(vec![NewMail { kind, ..receipt(2) }], vec![]);
        machine
    }

    /// Returns the time that the offer has left afterwards.
    fn wait_for_relay(machine: &mut Machine, ms: u64) -> u64 {
        machine.now = machine.now.after_ms(ms);
        machine.tick();
        machine.messaging(Command::ExtendOffers(ExtendOffers { ids: vec![MAIL, MAIL] })).unwrap();
        machine.order(2).held_until().since_ms(machine.now)
    }

    #[test]
    fn an_offer_gets_its_time_back_each_minute_for_an_hour() {
        let mut machine = with_offer(Kind::WaitlistOffer);
        let offered_ms = wait_for_relay(&mut machine, 0);
        for _ in 0..HOUR_MS / MINUTE_MS {
            assert_eq!(wait_for_relay(&mut machine, MINUTE_MS / 2), offered_ms - MINUTE_MS / 2);
            assert_eq!(wait_for_relay(&mut machine, MINUTE_MS / 2), offered_ms);
        }

        assert_eq!(wait_for_relay(&mut machine, MINUTE_MS), offered_ms - MINUTE_MS);
        wait_for_relay(&mut machine, offered_ms);
        assert_eq!(machine.order(2).status, Status::Expired);
    }

    #[test]
    fn other_mails_and_those_that_the_relay_may_have_extend_nothing() {
        let mut begun = with_offer(Kind::WaitlistOffer);
        begun.messaging(Command::RecordMail(RecordMail { results: vec![], begin: vec![MAIL] })).unwrap();

        for mut machine in [begun, with_offer(Kind::Receipt)] {
            let offered_ms = wait_for_relay(&mut machine, 0);
            assert_eq!(wait_for_relay(&mut machine, MINUTE_MS), offered_ms - MINUTE_MS);
        }
    }
}
