//! Which followers and entrants hear of a broadcast. An inbox where the creator or the kind of news is muted mutes mails
//! and pushes, too.

use super::{Broadcast, Channel, Device, Kind, Mail, channels_for, table};
use crate::notifying::{creator_messages, notifications};
use crate::people::accounts::{self, Account};
use crate::people::{follows, sellers};
use crate::selling::drops;
use crate::{AccountId, FatalError, MailId, MessageId, View};

/// Messages of creators share this setting, so that those who have unsubscribed before there were any get none.
const MESSAGE_SETTING: Kind = Kind::Opening;

/// The next `limit` people whom a broadcast is for, whatever their settings. Entrants have a list of their own.
pub fn audience(
    view: &dyn View,
    broadcast: &Broadcast,
    after: Option<AccountId>,
    limit: usize,
) -> Result<Vec<AccountId>, FatalError> {
    let creator = broadcast.creator_id;
    if broadcast.kind.is_creator_alert() {
        return Ok(vec![creator]);
    }
    if let Some(id) = broadcast.message_id() {
        let Some(message) = creator_messages::get(view, id)? else { return Ok(Vec::new()) };
        if !message.is_for_followers() {
            return creator_messages::recipients(view, &message, after, limit);
        }
    }

    let after_wrap = after.filter(|after| broadcast.comes_after_wrap(*after));
    let mut found = Vec::new();
    if after_wrap.is_none() {
        found = follows::followers(view, creator, after.or(broadcast.starts_after), limit)?;
    }
    if found.len() < limit && broadcast.starts_after.is_some() {
        let from_beginning = follows::followers(view, creator, after_wrap, limit - found.len())?;
        found.extend(from_beginning.into_iter().take_while(|follower| broadcast.comes_after_wrap(*follower)));
    }
    Ok(found)
}

impl Broadcast {
    /// Whether a person comes no later than `last` in the order of [`audience`]. Without `last`, everybody does.
    pub fn is_up_to(&self, person: AccountId, last: Option<AccountId>) -> bool {
        let place = |account| (self.comes_after_wrap(account), follows::position(account));
        last.is_none_or(|last| place(person) <= place(last))
    }

    fn comes_after_wrap(&self, follower: AccountId) -> bool {
        self.starts_after.is_some_and(|start| follows::position(follower) <= follows::position(start))
    }
}

/// The creator whose invitation, message or drop a mail names.
pub fn creator_of(view: &dyn View, mail: &Mail) -> Result<Option<AccountId>, FatalError> {
    if let Some(id) = mail.message_id {
        return Ok(creator_messages::get(view, id)?.map(|message| message.creator_id));
    }
    if let Some(sellers::Subject::Drop(id)) = mail.subject {
        return Ok(drops::get(view, id)?.map(|drop| drop.creator_id));
    }
    Ok((mail.kind == Kind::Invitation).then_some(mail.account_id))
}

/// The account of a follower with its devices, if it gets the broadcast there. One read for one without devices.
pub fn push_recipient(
    view: &dyn View,
    account: AccountId,
    broadcast: &Broadcast,
) -> Result<Option<(Account, Vec<Device>)>, FatalError> {
    let channels = table::channels(view, account)?;
    let setting = if broadcast.kind == Kind::Message { MESSAGE_SETTING } else { broadcast.kind };
    let is_wanted =
        !channels.devices.is_empty() && channels.wants(Channel::Push, setting) && wants_news(view, account, broadcast)?;
    if !is_wanted {
        return Ok(None);
    }
    if let Some(id) = broadcast.message_id()
        && let Some(message) = creator_messages::get(view, id)?
        && creator_messages::recipient(view, &message, account)?.is_none()
    {
        return Ok(None);
    }
    let recipient = accounts::get(view, account)?.filter(|account| account.disabled_at.is_none());
    Ok(recipient.map(|recipient| (recipient, channels.devices)))
}

/// The account of a follower, if it gets the broadcast by mail: address confirmed and not refused.
pub fn mail_recipient(
    view: &dyn View,
    account: AccountId,
    broadcast: &Broadcast,
) -> Result<Option<Account>, FatalError> {
    if let Some(id) = broadcast.message_id() {
        let is_queued = table::mail(view, MailId::of_message(id, account))?.is_some();
        return if is_queued { Ok(None) } else { message_recipient(view, account, id) };
    }
    let reads_mail = |account: &Account| account.reads_mail() && account.disabled_at.is_none();
    let Some(recipient) = accounts::get(view, account)?.filter(reads_mail) else { return Ok(None) };
    let is_reached = channels_for(view, account, broadcast.creator_id)?.wants(Channel::Mail, broadcast.kind)
        && wants_news(view, account, broadcast)?;
    Ok(is_reached.then_some(recipient))
}

/// The account, if it gets a creator's message by mail, from the broadcast or from the queue.
/// Buyers get a message at the address of their receipt, which a guest need not have confirmed.
pub fn message_recipient(view: &dyn View, id: AccountId, message_id: MessageId) -> Result<Option<Account>, FatalError> {
    let Some(message) = creator_messages::get(view, message_id)? else { return Ok(None) };
    let Some(recipient) = creator_messages::recipient(view, &message, id)? else { return Ok(None) };
    let is_reachable = |account: &Account| {
        let is_buyer = recipient.order_id.is_some() && account.email_refused_at.is_none() && !account.email.is_empty();
        account.disabled_at.is_none() && (account.reads_mail() || is_buyer)
    };
    let Some(account) = accounts::get(view, id)?.filter(is_reachable) else { return Ok(None) };
    if message.is_test || recipient.awaits_goods {
        return Ok(Some(account));
    }

    let is_wanted = channels_for(view, id, message.creator_id)?.wants(Channel::Mail, MESSAGE_SETTING)
        && notifications::wants(view, id, Some(message.creator_id), notifications::Kind::Message)?
        && !creator_messages::is_news_stopped(view, message.creator_id)?;
    Ok(is_wanted.then_some(account))
}

fn wants_news(view: &dyn View, account: AccountId, broadcast: &Broadcast) -> Result<bool, FatalError> {
    if let Some(kind) = broadcast.kind.creator_notification() {
        return notifications::wants(view, account, None, kind);
    }
    let kind = match broadcast.kind {
        // No news of a creator: the account has entered.
        Kind::Draw => return Ok(true),
        Kind::Reminder | Kind::Published | Kind::Correction => notifications::Kind::DropScheduled,
        Kind::SoldOut => notifications::Kind::DropSoldOut,
        Kind::Message => notifications::Kind::Message,
        _ => notifications::Kind::DropLive,
    };
    notifications::wants(view, account, Some(broadcast.creator_id), kind)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::testing::{CREATOR, FOLLOWER};
    use crate::notifying::messaging::{AddDevice, Command, MarkUnreachable, SetChannels};
    use crate::notifying::notifications::SetPreferences;
    use crate::people::accounts::Disable;

    /// Whether the follower gets a mail and a push about the opening after `change`.
    fn is_reached(change: impl FnOnce(&mut Machine)) -> (bool, bool) {
        is_notified(Kind::Opening, change)
    }

    fn is_notified(kind: Kind, change: impl FnOnce(&mut Machine)) -> (bool, bool) {
        let mut machine = Machine::with_followers(1);
        let device = AddDevice { account_id: FOLLOWER, endpoint: "a".into(), p256dh: [4; 65], auth: [5; 16] };
        machine.messaging(Command::AddDevice(device)).expect("it is valid");
        machine.announce(kind);
        change(&mut machine);
        let broadcast = machine.broadcast(kind);
        let by_mail = mail_recipient(&machine.view, FOLLOWER, &broadcast).expect("in-memory reads do not fail");
        let by_push = push_recipient(&machine.view, FOLLOWER, &broadcast).expect("in-memory reads do not fail");
        let is_complete = |(account, devices): &(Account, Vec<Device>)| account.id == FOLLOWER && devices.len() == 1;
        assert!(by_push.as_ref().is_none_or(is_complete), "{by_push:?}");
        (by_mail.is_some(), by_push.is_some())
    }

    fn mute(muted: Vec<AccountId>, disabled_kinds: Vec<notifications::Kind>) -> impl FnOnce(&mut Machine) {
        let set = SetPreferences { account_id: FOLLOWER, muted, disabled_kinds };
        move |machine: &mut Machine| {
            machine.run(notifications::Command::SetPreferences(set)).expect("there are few");
        }
    }

    fn run(command: Command) -> impl FnOnce(&mut Machine) {
        move |machine: &mut Machine| {
            machine.messaging(command).expect("it is valid");
        }
    }

    #[test]
    fn follower_is_reached_unless_something_says_no() {
        assert_eq!(is_reached(|_| ()), (true, true));
        assert_eq!(is_reached(mute(vec![CREATOR], vec![])), (false, false));
        assert_eq!(is_reached(mute(vec![], vec![notifications::Kind::DropLive])), (false, false));
        assert_eq!(is_reached(mute(vec![], vec![notifications::Kind::DropSoldOut])), (true, true));
        let (account_id, opening) = (FOLLOWER, Kind::Opening.bit());
        let mail_off = SetChannels { account_id, mail_off: opening, push_off: 0 };
        assert_eq!(is_reached(run(Command::SetChannels(mail_off))), (false, true));
        let push_off = SetChannels { account_id, mail_off: 0, push_off: opening };
        assert_eq!(is_reached(run(Command::SetChannels(push_off))), (true, false));
        let refused = MarkUnreachable { devices: vec![], emails: vec![FOLLOWER] };
        assert_eq!(is_reached(run(Command::MarkUnreachable(refused))), (false, true));
        let disabled = is_reached(|machine| {
            machine.run(accounts::Command::Disable(Disable { account_id: FOLLOWER })).expect("it exists");
        });
        assert_eq!(disabled, (false, false));
    }

    #[test]
    fn entrant_hears_of_a_draw_also_if_its_creator_is_muted() {
        assert!(is_notified(Kind::Draw, mute(vec![CREATOR], vec![notifications::Kind::DropLive])).0);
        let mail_off = SetChannels { account_id: FOLLOWER, mail_off: Kind::Draw.bit(), push_off: 0 };
        assert!(!is_notified(Kind::Draw, run(Command::SetChannels(mail_off))).0);
    }
}
