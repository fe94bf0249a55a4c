//! Typed replies: each command has a type of reply, so that callers do not have to match on [`Reply`].
//!
//! Each module pairs its commands with their replies in a `replies!` table, below its `Reply`. The log, the idempotency
//! records and the peer protocol hold only the enums [`Command`] and [`Reply`]; the types here are never encoded.

use crate::foundation::commands::{Command, Outcome, Reply};
use crate::foundation::tick::{Tick, TickReport};

/// A command whose type determines the type of its reply.
pub trait TypedCommand: Into<Command> {
    /// What the caller gets if the command is not rejected.
    type Reply;

    /// Converts the reply of the state machine.
    fn typed_reply(reply: Reply) -> Result<Self::Reply, UnexpectedReply>;
}

/// The state machine returned the reply of another command, which is a bug.
#[derive(Debug, thiserror::Error)]
#[error("the state machine returned an unexpected reply: {0:?}")]
pub struct UnexpectedReply(Box<Reply>);

impl From<Reply> for UnexpectedReply {
    #[cold]
    fn from(reply: Reply) -> Self {
        UnexpectedReply(Box::new(reply))
    }
}

impl Outcome {
    /// This outcome with the reply of the command `C`.
    pub fn typed<C: TypedCommand>(self) -> Result<Outcome<C::Reply>, UnexpectedReply> {
        let Outcome { index, replayed, result } = self;
        let result = match result {
            Ok(reply) => Ok(C::typed_reply(reply)?),
            Err(rejection) => Err(rejection),
        };
        Ok(Outcome { index, replayed, result })
    }
}

/// Declares the reply of each command of a module, whose `Command` must be in scope.
///
/// The table begins with the module's variant of [`Command`] and [`Reply`]. Each row is
/// `Variant(Type) -> ReplyType { pattern => value }`, with one arm for each reply that the command can get. `Type` is
/// the variant's field, or converts into it where the field alone does not identify the command. A command without a row
/// does not compile.
macro_rules! replies {
    ($module:ident: $($variant:ident($command:ty) -> $reply:ty { $($pattern:pat => $value:expr),+ $(,)? })+) => {
        $(
            impl From<$command> for $crate::Command {
                fn from(command: $command) -> Self {
                    $crate::Command::$module(Command::$variant(command.into()))
                }
            }

            impl $crate::TypedCommand for $command {
                type Reply = $reply;

                #[inline]
                fn typed_reply(reply: $crate::Reply) -> Result<$reply, $crate::UnexpectedReply> {
                    match reply {
                        $($crate::Reply::$module($pattern) => Ok($value),)+
                        other => Err(other.into()),
                    }
                }
            }
        )+

        impl Command {
            pub(crate) fn check_reply(&self, reply: $crate::Reply) -> Result<(), $crate::UnexpectedReply> {
                match self {
                    $(Command::$variant(_) => <$command as $crate::TypedCommand>::typed_reply(reply).map(|_| ()),)+
                }
            }
        }
    };
}

pub(crate) use replies;

// The scheduler has one command, and no enums of its own.
impl From<Tick> for Command {
    fn from(tick: Tick) -> Self {
        Command::Scheduler(tick)
    }
}

impl TypedCommand for Tick {
    type Reply = TickReport;

    fn typed_reply(reply: Reply) -> Result<TickReport, UnexpectedReply> {
        match reply {
            Reply::Scheduler(report) => Ok(report),
            other => Err(other.into()),
        }
    }
}

impl Command {
    /// Checks that a reply is of the type that is declared for this command.
    pub fn check_reply(&self, reply: Reply) -> Result<(), UnexpectedReply> {
        match self {
            Command::Scheduler(_) => Tick::typed_reply(reply).map(|_| ()),
            Command::Members(command) => command.check_reply(reply),
            Command::Accounts(command) => command.check_reply(reply),
            Command::Products(command) => command.check_reply(reply),
            Command::Drops(command) => command.check_reply(reply),
            Command::Orders(command) => command.check_reply(reply),
            Command::Payments(command) => command.check_reply(reply),
            Command::Sandbox(command) => command.check_reply(reply),
            Command::Webhooks(command) => command.check_reply(reply),
            Command::Follows(command) => command.check_reply(reply),
            Command::Notifications(command) => command.check_reply(reply),
            Command::Waitlist(command) => command.check_reply(reply),
            Command::Cdn(command) => command.check_reply(reply),
            Command::Connect(command) => command.check_reply(reply),
            Command::Shipping(command) => command.check_reply(reply),
            Command::Messaging(command) => command.check_reply(reply),
            Command::CreatorMessages(command) => command.check_reply(reply),
            Command::Pictures(command) => command.check_reply(reply),
            Command::Profiles(command) => command.check_reply(reply),
            Command::Handles(command) => command.check_reply(reply),
            Command::Reports(command) => command.check_reply(reply),
            Command::Withdrawals(command) => command.check_reply(reply),
            Command::SellerDetails(command) => command.check_reply(reply),
            Command::Shelf(command) => command.check_reply(reply),
            Command::DropDefaults(command) => command.check_reply(reply),
            Command::Discounts(command) => command.check_reply(reply),
            Command::Backups(command) => command.check_reply(reply),
            Command::Https(command) => command.check_reply(reply),
            Command::Draws(command) => command.check_reply(reply),
            Command::Journal(command) => command.check_reply(reply),
            Command::Earnings(command) => command.check_reply(reply),
            Command::Sellers(command) => command.check_reply(reply),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Rejection;
    use crate::selling::{draws, waitlist};

    fn replayed<R>(result: Result<R, Rejection>) -> Outcome<R> {
        Outcome { index: 7, replayed: true, result }
    }

    #[test]
    fn typed_outcome_keeps_index_replay_flag_and_rejection() {
        let left = replayed(Ok(Reply::from(waitlist::Reply::Left)));
        assert_eq!(left.typed::<waitlist::Leave>().ok(), Some(replayed(Ok(()))));
        let rejected = replayed::<Reply>(Err(Rejection::KeyReused));
        assert_eq!(rejected.typed::<waitlist::Leave>().ok(), Some(replayed(Err(Rejection::KeyReused))));
    }

    #[test]
    fn reply_of_another_command_is_an_error() {
        let left = replayed(Ok(Reply::from(waitlist::Reply::Left)));
        let waiting = replayed(Ok(Reply::from(waitlist::Reply::Waiting { item: 0, sequence: 0, quantity: 1 })));
        assert!(waiting.typed::<waitlist::Leave>().is_err(), "a command of the same module");
        assert!(left.typed::<draws::Leave>().is_err(), "a command of another module");
    }
}
