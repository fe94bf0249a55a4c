//! How an account is reached: what it has switched off, and its devices.

use super::{
    AddDevice, Channel, Channels, DEVICES_MAX, Device, ENDPOINT_MAX, Kind, MarkUnreachable, Rejection, RemoveDevices,
    Reply, SetChannels, SetCreatorChannels, table,
};
use crate::foundation::error::ensure;
use crate::foundation::transaction::Tx;
use crate::people::accounts;
use crate::{AccountId, ApplyError, Entry};

/// Writes nothing if `change` changes nothing.
fn update(tx: &mut Tx, account: AccountId, change: impl FnOnce(&mut Channels)) -> Result<Reply, ApplyError> {
    let before = table::channels(tx, account)?;
    let mut channels = before.clone();
    change(&mut channels);
    if channels != before {
        table::put_channels(tx, account, &channels);
    }
    Ok(Reply::Changed(channels))
}

/// Replaces what is switched off, except the alerts for creators. Never rejected.
pub(super) fn set_channels(tx: &mut Tx, command: SetChannels) -> Result<Reply, ApplyError> {
    let SetChannels { account_id, mail_off, push_off } = command;
    let before = table::channels(tx, account_id)?;
    let reply = update(tx, account_id, |channels| {
        replace_bits(&mut channels.mail_off, mail_off, optional_kinds(Channel::Mail));
        replace_bits(&mut channels.push_off, push_off, optional_kinds(Channel::Push));
    })?;
    super::subscriptions::follow_settings(tx, account_id, &before)?;
    Ok(reply)
}

/// Replaces which alerts for creators are switched off. Never rejected.
pub(super) fn set_creator_channels(tx: &mut Tx, command: SetCreatorChannels) -> Result<Reply, ApplyError> {
    let SetCreatorChannels { account_id, mail_off, push_off } = command;
    let mask = Kind::FOR_CREATORS.into_iter().map(Kind::bit).sum();
    update(tx, account_id, |channels| {
        replace_bits(&mut channels.mail_off, mail_off, mask);
        replace_bits(&mut channels.push_off, push_off, mask);
    })
}

fn replace_bits(bits: &mut u32, new: u32, mask: u32) {
    *bits = (*bits & !mask) | (new & mask);
}

fn optional_kinds(channel: Channel) -> u32 {
    Kind::ALL.iter().filter(|kind| kind.is_optional(channel)).map(|kind| kind.bit()).sum()
}

/// Adds a device, or replaces the one with the same endpoint. Beyond the maximum, the oldest is removed.
///
/// Rejects: `BadField`.
pub(super) fn add_device(tx: &mut Tx, entry: &Entry, command: AddDevice) -> Result<Reply, ApplyError> {
    let AddDevice { account_id, endpoint, p256dh, auth } = command;
    // An uncompressed point begins with 4.
    ensure((1..=ENDPOINT_MAX).contains(&endpoint.len()) && p256dh[0] == 4, Rejection::BadField)?;
    update(tx, account_id, |channels| {
        channels.devices.retain(|device| device.endpoint != endpoint);
        channels.devices.push(Device { endpoint, p256dh, auth, added_at: entry.now });
        channels.devices.drain(..channels.devices.len().saturating_sub(DEVICES_MAX));
    })
}

/// Removes all devices of an account. Never rejected.
pub(super) fn remove_devices(tx: &mut Tx, command: RemoveDevices) -> Result<Reply, ApplyError> {
    update(tx, command.account_id, |channels| channels.devices.clear())
}

/// Removes devices that are gone, and marks addresses that a relay refused for good. Never rejected.
pub(super) fn mark_unreachable(tx: &mut Tx, entry: &Entry, command: MarkUnreachable) -> Result<Reply, ApplyError> {
    for gone in command.devices {
        update(tx, gone.account_id, |channels| channels.devices.retain(|device| device.id() != gone.device))?;
        tx.flush();
    }
    for account in command.emails {
        accounts::mark_email_refused(tx, entry, account)?;
        tx.flush();
    }
    Ok(Reply::Accepted)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MemView;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::testing::FOLLOWER;
    use crate::notifying::messaging::{Command, GoneDevice, channels};
    use crate::storage::keys;

    fn device(endpoint: &str) -> AddDevice {
        AddDevice { account_id: FOLLOWER, endpoint: endpoint.into(), p256dh: [4; 65], auth: [5; 16] }
    }

    fn endpoints(view: &MemView) -> Vec<String> {
        let channels = channels(view, FOLLOWER).expect("in-memory reads do not fail");
        channels.devices.into_iter().map(|device| device.endpoint).collect()
    }

    #[test]
    fn device_is_replaced_and_the_oldest_is_removed_beyond_the_maximum() {
        let mut machine = Machine::default();
        for n in [1, 2, 1, 3, 4, 5, 6, 7, 8, 9, 10] {
            machine.messaging(Command::AddDevice(device(&n.to_string()))).expect("it is valid");
        }
        assert_eq!(endpoints(&machine.view).len(), DEVICES_MAX);
        assert_eq!(endpoints(&machine.view)[..2], ["2", "1"]);
        machine.messaging(Command::AddDevice(device("11"))).expect("it is valid");
        assert_eq!(endpoints(&machine.view)[..2], ["1", "3"]);
    }

    #[test]
    fn malformed_device_is_rejected() {
        let mut machine = Machine::default();
        for invalid in [
            device(""),
            device(&"x".repeat(ENDPOINT_MAX + 1)),
            AddDevice { p256dh: [3; 65], ..device("https://push.example.com/1") },
        ] {
            assert_eq!(machine.messaging(Command::AddDevice(invalid)), Err(Rejection::BadField.into()));
        }
    }

    #[test]
    fn devices_that_are_gone_and_refused_addresses_are_not_used_any_more() {
        let mut machine = Machine::with_followers(1);
        for endpoint in ["a", "b"] {
            machine.messaging(Command::AddDevice(device(endpoint))).expect("it is valid");
        }
        let devices = channels(&machine.view, FOLLOWER).expect("in-memory reads do not fail").devices;
        let gone = GoneDevice { account_id: FOLLOWER, device: devices[0].id() };
        let unreachable = || MarkUnreachable { devices: vec![gone.clone()], emails: vec![FOLLOWER] };
        for _ in 0..2 {
            machine.messaging(Command::MarkUnreachable(unreachable())).expect("it is never rejected");
        }
        assert_eq!(endpoints(&machine.view), ["b"]);
        let account = accounts::get(&machine.view, FOLLOWER).expect("in-memory reads do not fail").expect("it exists");
        assert!(account.email_refused_at.is_some() && !account.reads_mail());
        let verify = accounts::VerifyEmail { account_id: FOLLOWER };
        machine.run(accounts::Command::VerifyEmail(verify)).expect("it exists");
        let account = accounts::get(&machine.view, FOLLOWER).expect("in-memory reads do not fail");
        assert!(account.is_some_and(|account| account.reads_mail()), "the owner has opened another mail");
    }

    #[test]
    fn row_of_an_account_is_deleted_with_its_last_setting() {
        let mut machine = Machine::default();
        let set = |off| Command::SetChannels(SetChannels { account_id: FOLLOWER, mail_off: off, push_off: off });
        let changed = machine.messaging(set(u32::MAX));
        let expected = Channels { mail_off: 0b1000_0001_1111_1000, push_off: 0b11_1000_0000, devices: vec![] };
        assert_eq!(changed, Ok(Reply::Changed(expected)), "codes always come");
        machine.messaging(Command::AddDevice(device("a"))).expect("it is valid");
        machine.messaging(set(0)).expect("it is never rejected");
        assert_eq!(endpoints(&machine.view), ["a"]);
        machine
            .messaging(Command::RemoveDevices(RemoveDevices { account_id: FOLLOWER }))
            .expect("it is never rejected");
        assert!(machine.view.0.keys().all(|key| key[0] != keys::CHANNELS));
    }
}
