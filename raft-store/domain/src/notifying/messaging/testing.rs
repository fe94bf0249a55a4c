//! Test helpers of this module. Account 1 is the creator of drop 1.

use super::{
    Broadcast, Command, Enqueue, Kind, Mail, MailResult, MailState, NewBroadcast, NewMail, RecordMail, Reply,
    RequestMail, broadcast, cursor, mail,
};
use crate::foundation::commands;
use crate::machine::state_machine::testing::{Machine, account, drop};
use crate::people::accounts::{self, Role, VerifyEmail};
use crate::people::follows::{self, Follow};
use crate::{AccountId, MailId, OrderId, Rejection};

pub(super) const CREATOR: AccountId = AccountId::from_u128(1);
/// The first follower.
pub(super) const FOLLOWER: AccountId = AccountId::from_u128(2);
pub(super) const RETRY_MS: u64 = 1_000;

/// A receipt for the first follower.
pub(super) fn receipt(n: u128) -> NewMail {
    let (id, order_id) = (MailId::from_u128(n), Some(OrderId::from_u128(n)));
    NewMail { id, kind: Kind::Receipt, account_id: FOLLOWER, order_id, subject: None, reason: None }
}

impl Machine {
    /// Drop 1 and this many followers of its creator, from account 2 on, who have confirmed their addresses.
    pub fn with_followers(followers: u128) -> Self {
        Machine::with_drop(5).add_followers(followers)
    }

    /// The same in an empty machine.
    pub(super) fn and_followers(self, followers: u128) -> Self {
        self.and_drop(5).add_followers(followers)
    }

    fn add_followers(mut self, followers: u128) -> Self {
        for n in 2..2 + followers {
            let (register, follower_id) = (account(n, Role::Buyer), AccountId::from_u128(n));
            self.run(accounts::Command::Register(register)).expect("the address is free");
            let verify = VerifyEmail { account_id: follower_id };
            self.run(accounts::Command::VerifyEmail(verify)).expect("it exists");
            let follow = Follow { follower_id, creator_id: CREATOR };
            self.run(follows::Command::Follow(follow)).expect("the creator exists");
        }
        self
    }

    pub(super) fn messaging(&mut self, command: Command) -> Result<Reply, Rejection> {
        self.run(command).map(|reply| match reply {
            commands::Reply::Messaging(reply) => reply,
            other => panic!("not a reply of this module: {other:?}"),
        })
    }

    /// Asks for a mail with the secret `[id; 16]`.
    pub fn request_mail(&mut self, id: u128, account: u128, kind: Kind) {
        let (mail_id, account_id) = (MailId::from_u128(id), AccountId::from_u128(account));
        let request = RequestMail { mail_id, account_id, kind, secret: [id as u8; 16], email: None, sender: None };
        assert_eq!(self.messaging(Command::RequestMail(request)), Ok(Reply::Accepted));
    }

    /// Creates mails and broadcasts without advancing the cursor.
    pub(super) fn create_messages(&mut self, mails: Vec<NewMail>, broadcasts: Vec<NewBroadcast>) {
        let from = cursor(&self.view).expect("in-memory reads do not fail");
        let enqueue = Enqueue { from, through: from.unwrap_or(1), mails, broadcasts };
        self.messaging(Command::Enqueue(enqueue)).expect("the cursor is current");
    }

    /// Announces something about drop 1 to all followers, also by mail.
    pub fn announce(&mut self, kind: Kind) {
        let broadcast =
            NewBroadcast { drop_id: drop(1).drop_id, creator_id: CREATOR, kind, by_mail: true, starts_after: None };
        self.create_messages(vec![], vec![broadcast]);
    }

    /// An existing broadcast about drop 1.
    pub(super) fn broadcast(&self, kind: Kind) -> Broadcast {
        let found = broadcast(&self.view, drop(1).drop_id, kind);
        found.expect("in-memory reads do not fail").expect("it exists")
    }

    /// An existing mail.
    pub(super) fn mail(&self, id: u128) -> Mail {
        mail(&self.view, MailId::from_u128(id)).expect("in-memory reads do not fail").expect("it exists")
    }

    /// Begins the next try of a mail and returns its number, if the mail is due.
    pub(super) fn begin_mail(&mut self, id: u128) -> Option<u32> {
        let command = RecordMail { results: vec![], begin: vec![MailId::from_u128(id)] };
        match self.messaging(Command::RecordMail(command)) {
            Ok(Reply::Recorded(begun)) => begun.first().map(|mail| mail.tries),
            other => panic!("not recorded: {other:?}"),
        }
    }

    /// Reports the result of a try and returns the state of the mail after it.
    pub(super) fn report_mail(&mut self, id: u128, try_number: u32, state: MailState) -> MailState {
        let answer = Some("250 queued".to_owned());
        let result = MailResult { id: MailId::from_u128(id), try_number, state, retry_in_ms: RETRY_MS, answer };
        let command = RecordMail { results: vec![result], begin: vec![] };
        self.messaging(Command::RecordMail(command)).expect("the result is valid");
        self.mail(id).state
    }
}
