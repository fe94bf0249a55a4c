//! The networks that have asked for an account's sign-in code or guessed at it.
//!
//! Anybody can type an address. So wrong guesses do not end a code for a network that has not made them, and the pause after a
//! stranger's requests does not apply to the first one of another network. Both hold for a few networks a day, which bounds the
//! further guesses and mails.

use minicbor::{Decode, Encode};

use super::{CODE_GUESSES, Requests};
use crate::storage::keys;
use crate::{AccountId, FatalError, View};

/// Separates these digests from everything else that is derived from the cluster's secret.
const KEY_CONTEXT: &str = "livedrop 2027-01-04 senders of codes";
/// How many networks a day get guesses of their own.
const SENDERS_MAX: usize = 8;

/// A keyed hash of a network, for one account.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
#[cbor(transparent)]
pub struct SenderId(#[n(0)] pub u64);

impl SenderId {
    pub fn of(view: &dyn View, account: AccountId, network: &[u8]) -> Result<Self, FatalError> {
        let mut hasher = blake3::Hasher::new_derive_key(KEY_CONTEXT);
        view.read(&[keys::MESSAGING_KEYS], &mut |secret| _ = hasher.update(secret))?;
        let hash = hasher.update(&account.bytes()).update(network).finalize();
        Ok(SenderId(u64::from_be_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"))))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Encode, Decode)]
pub struct Sender {
    #[n(0)]
    pub id: SenderId,
    #[n(1)]
    pub wrong_guesses: u32,
}

impl Requests {
    fn sender(&self, id: SenderId) -> Option<&Sender> {
        self.senders.iter().flatten().find(|sender| sender.id == id)
    }

    /// Whether a network has done nothing today, and there is room to remember it.
    pub(super) fn is_new_sender(&self, id: SenderId) -> bool {
        self.sender(id).is_none() && self.senders.as_ref().map_or(0, Vec::len) < SENDERS_MAX
    }

    /// Whether a guess is looked at: the code has guesses left, or the network has.
    pub(super) fn allows_guess(&self, id: Option<SenderId>) -> bool {
        if self.guesses_left > 0 {
            return true;
        }

        let Some(id) = id else { return false };
        self.is_new_sender(id) || self.sender(id).is_some_and(|sender| sender.wrong_guesses < CODE_GUESSES)
    }

    pub(super) fn note_sender(&mut self, id: SenderId) {
        if self.is_new_sender(id) {
            self.senders.get_or_insert_default().push(Sender { id, wrong_guesses: 0 });
        }
    }

    /// Counts a wrong guess against the code, and against its network.
    pub(super) fn count_wrong_guess(&mut self, id: Option<SenderId>) {
        self.guesses_left = self.guesses_left.saturating_sub(1);
        let Some(id) = id else { return };

        self.note_sender(id);
        if let Some(sender) = self.senders.iter_mut().flatten().find(|sender| sender.id == id) {
            sender.wrong_guesses = sender.wrong_guesses.saturating_add(1);
        }
        if self.guesses_left == 0 {
            self.is_exhausted = Some(true);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::state_machine::testing::Machine;
    use crate::notifying::messaging::{Command, Kind, Reply, RequestMail, SignInByCode, requests};
    use crate::people::accounts::SignIn;
    use crate::{DAY_MS, MailId, SessionId};

    const OWNER: AccountId = AccountId::from_u128(1);

    fn stored(machine: &Machine) -> Requests {
        requests(&machine.view, OWNER, Kind::SignInCode).unwrap().unwrap()
    }

    fn ask(machine: &mut Machine, network: u64) {
        let request = RequestMail {
            mail_id: MailId::from_u128(machine.index.into()),
            account_id: OWNER,
            kind: Kind::SignInCode,
            secret: [machine.index as u8; 16],
            email: None,
            sender: Some(SenderId(network)),
        };
        machine.messaging(Command::RequestMail(request)).unwrap();
    }

    fn signs_in(machine: &mut Machine, network: u64, code: u32) -> bool {
        let sign_in = SignIn {
            session_id: SessionId::from_u128(machine.index.into()),
            account_id: OWNER,
            refresh_hash: [1; 32],
            lifetime_ms: DAY_MS,
            session_epoch: None,
            device: None,
        };
        let command =
            SignInByCode { sign_in, code, session: None, is_repeatable: None, sender: Some(SenderId(network)) };
        machine.messaging(Command::SignInByCode(command)) != Ok(Reply::WrongCode)
    }

    #[test]
    fn a_stranger_on_four_networks_neither_ends_the_code_of_the_owner_nor_gets_more_guesses() {
        let mut machine = Machine::with_creator();
        ask(&mut machine, 0);
        let code = stored(&machine).code();

        for network in [1, 2, 3, 4, 1, 2] {
            ask(&mut machine, network);
            for _ in 0..CODE_GUESSES {
                assert!(!signs_in(&mut machine, network, code + 1));
            }
            assert!(!signs_in(&mut machine, network, code), "its guesses are used up");
        }
        assert!(signs_in(&mut machine, 0, code));
        assert!(!signs_in(&mut machine, 5, code), "a code works once");
    }

    #[test]
    fn the_pause_after_a_strangers_requests_does_not_hold_back_the_first_of_the_owner() {
        let mut machine = Machine::with_creator();
        for _ in 0..12 {
            ask(&mut machine, 1);
            let wrong = stored(&machine).code() + 1;
            for _ in 0..CODE_GUESSES {
                signs_in(&mut machine, 1, wrong);
            }
        }
        machine.now = machine.now.after_ms(Kind::SignInCode.lifetime_ms().unwrap());

        ask(&mut machine, 1);
        assert!(stored(&machine).last_at < machine.now);
        ask(&mut machine, 0);
        let code = stored(&machine).code();
        assert!(signs_in(&mut machine, 0, code));
    }
}
