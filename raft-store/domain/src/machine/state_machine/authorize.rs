//! Authorization: rejects commands of disabled accounts, from the entry on that disables them.
//!
//! An access token is valid until it expires, and a lagging node may accept it after its account was disabled. So it is
//! looked up here among the few accounts that were disabled lately: for a purchase that is a search in a short list,
//! and for an entry one read. Closed accounts are checked for good, by the rare commands that write rows of their own.

use crate::books::{connect, payments};
use crate::catalogue::{pictures, products};
use crate::foundation::commands::{Command, OperatorIdentity};
use crate::foundation::transaction::Tx;
use crate::notifying::{creator_messages, messaging, notifications, webhooks};
use crate::people::accounts::{self, Role};
use crate::people::{follows, handles, profiles, seller_details, sellers};
use crate::selling::{discounts, draws, drops, orders, shipping, waitlist, withdrawals};
use crate::{AccountId, Entry, FatalError};

/// Whether the requester may act: not a disabled account, and not a former operator.
pub(super) fn is_authorized(
    tx: &mut Tx,
    entry: &Entry,
    command: &Command,
    operator: Option<&OperatorIdentity>,
) -> Result<bool, FatalError> {
    match operator {
        // Commands of operators are rare: their accounts are read each time.
        Some(OperatorIdentity { account: Some(id), .. }) => {
            let is_one = |account: accounts::Account| account.disabled_at.is_none() && account.role == Role::Operator;
            Ok(accounts::get(tx, *id)?.is_none_or(is_one))
        }
        Some(OperatorIdentity { account: None, .. }) => Ok(true),
        None => match actor(command) {
            Some(id) if accounts::is_recently_disabled(tx, entry, id)? => Ok(false),
            Some(id) if writes_rows_of_account(command) => {
                Ok(accounts::get(tx, id)?.is_none_or(|account| account.closed_at.is_none()))
            }
            _ => Ok(true),
        },
    }
}

/// Whether the command writes rows that end with their account ([`crate::storage::keys::OF_ACCOUNT`]). They would stay for good if
/// they came after it was closed, so this does not rely on the lifetime of tokens.
fn writes_rows_of_account(command: &Command) -> bool {
    matches!(
        command,
        Command::Follows(_)
            | Command::Notifications(_)
            | Command::Messaging(_)
            | Command::CreatorMessages(_)
            | Command::Webhooks(_)
            | Command::Profiles(_)
            | Command::SellerDetails(_)
            | Command::DropDefaults(_)
            | Command::Discounts(_)
            | Command::Shelf(_)
    )
}

/// The account whose token authorized the command; `None` for commands of nodes and for those that the `accounts`
/// module checks itself.
pub(super) fn actor(command: &Command) -> Option<AccountId> {
    match command {
        Command::Orders(orders::Command::Place(it)) => Some(it.buyer_id),
        Command::Orders(orders::Command::PlaceAsGuest(_)) => None,
        Command::Orders(orders::Command::TakeOver(it)) => Some(it.account_id),
        Command::Orders(orders::Command::SetLine(it)) => Some(it.buyer_id),
        Command::Orders(orders::Command::LeaveParcel(it)) => Some(it.buyer_id),
        Command::Orders(orders::Command::SetMetadata(it)) => Some(it.account_id),
        Command::Orders(orders::Command::Unlock(it)) => Some(it.account_id),
        Command::Orders(orders::Command::SetDiscountCode(it)) => Some(it.buyer_id),
        Command::Discounts(discounts::Command::Create(it)) => Some(it.creator_id),
        Command::Discounts(discounts::Command::End(it)) => Some(it.creator_id),
        Command::Discounts(discounts::Command::Resume(it)) => Some(it.creator_id),
        Command::Payments(command) => payment_actor(command),
        Command::Waitlist(waitlist::Command::Join(it)) => Some(it.account_id),
        Command::Waitlist(waitlist::Command::Leave(it)) => Some(it.account_id),
        Command::Waitlist(waitlist::Command::TakeOver(it)) => Some(it.account_id),
        Command::Products(command) => Some(product_actor(command)),
        Command::Drops(command) => Some(drop_actor(command)),
        Command::Webhooks(command) => webhook_actor(command),
        Command::Follows(follows::Command::Follow(it)) => Some(it.follower_id),
        Command::Follows(follows::Command::Unfollow(it)) => Some(it.follower_id),
        Command::Follows(follows::Command::ShareEmail(it)) => Some(it.follower_id),
        Command::Notifications(notifications::Command::MarkRead(it)) => Some(it.account_id),
        Command::Notifications(notifications::Command::SetPreferences(it)) => Some(it.account_id),
        Command::Shipping(shipping::Command::SetAddress(it)) => Some(it.buyer_id),
        Command::Shipping(shipping::Command::SetPickup(it)) => Some(it.buyer_id),
        Command::Shipping(shipping::Command::SetCollected(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::CorrectPickup(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::SetNoShow(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::Ship(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::CorrectShipment(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::UndoShipment(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::Swap(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::CorrectAddress(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::MoveParcel(it)) => Some(it.creator_id),
        Command::Shipping(shipping::Command::CorrectRates(it)) => Some(it.creator_id),
        Command::Messaging(command) => messaging_actor(command),
        Command::CreatorMessages(creator_messages::Command::Send(it)) => Some(it.creator_id),
        Command::CreatorMessages(creator_messages::Command::Stop(it)) => Some(it.creator_id),
        Command::Pictures(pictures::Command::Add(it)) => Some(it.creator_id),
        Command::Handles(handles::Command::Set(it)) => Some(it.creator_id),
        Command::Profiles(profiles::Command::Set(it)) => Some(it.creator_id),
        Command::Profiles(profiles::Command::EditLook(it)) => Some(it.creator_id),
        Command::SellerDetails(seller_details::Command::Set(it)) => Some(it.creator_id),
        Command::SellerDetails(seller_details::Command::SetTerms(it)) => Some(it.creator_id),
        Command::Shelf(crate::catalogue::shelf::Command::Adjust(it)) => Some(it.creator_id),
        Command::DropDefaults(crate::selling::drop_defaults::Command::Set(it)) => Some(it.creator_id),
        Command::Draws(draws::Command::Enter(it)) => Some(it.account_id),
        Command::Draws(draws::Command::Leave(it)) => Some(it.account_id),
        Command::Sellers(sellers::Command::Apply(it)) => Some(it.account_id),
        Command::Sellers(_) => None,
        Command::Connect(connect::Command::BeginOnboarding(it)) => Some(it.creator_id),
        Command::Withdrawals(withdrawals::Command::Revoke(it)) => Some(it.buyer_id),
        Command::Withdrawals(withdrawals::Command::Submit(_)) | Command::Reports(_) => None,
        Command::Shipping(shipping::Command::Retain(_))
        | Command::Follows(follows::Command::Import(_))
        | Command::Scheduler(_)
        | Command::Members(_)
        | Command::Accounts(_)
        | Command::Sandbox(_)
        | Command::Cdn(_)
        | Command::Backups(_)
        | Command::Https(_)
        | Command::Earnings(_)
        | Command::Journal(_)
        | Command::Connect(_)
        | Command::Pictures(_)
        | Command::Draws(_) => None,
    }
}

fn payment_actor(command: &payments::Command) -> Option<AccountId> {
    use payments::Command::*;
    match command {
        Pay(it) => Some(it.buyer_id),
        PayAmount(it) => Some(it.pay.buyer_id),
        PlaceAndPay(it) => Some(it.place.buyer_id),
        PlaceAndPayAmount(it) => Some(it.purchase.place.buyer_id),
        Cancel(it) => Some(it.buyer_id),
        CancelHold(it) => it.creator_id,
        Refund(it) => Some(it.requested_by),
        ItemizedRefund(it) => it.creator_id,
        RecordOutsideRefund(it) => it.creator_id,
        RecordOutsidePayment(it) => Some(it.creator_id),
        ExtendHold(it) => Some(it.creator_id),
        RetryRefunds(it) => it.creator_id,
        PayAnotherWay(it) => Some(it.buyer_id),
        ReportLeft(_) | ReportCapabilities(_) | ReportStall(_) | Settle(_) => None,
        Report(_) | ReportRefund(_) | ReportDispute(_) | ReportExternalRefunds(_) | ReportGateway(_) => None,
    }
}

fn product_actor(command: &products::Command) -> AccountId {
    use products::Command::*;
    match command {
        Create(it) => it.creator_id,
        Edit(it) => it.creator_id,
        Retire(it) => it.creator_id,
    }
}

fn drop_actor(command: &drops::Command) -> AccountId {
    use drops::Command::*;
    match command {
        Schedule(it) => it.creator_id,
        Edit(it) => it.creator_id,
        Restock(it) => it.creator_id,
        Pause(it) | Resume(it) | End(it) | Cancel(it) => it.creator_id,
        Delay(it) => it.creator_id,
        Withdraw(it) => it.creator_id,
        AddItems(it) => it.creator_id,
        SetFresh(it) => it.creator_id,
        Save(it) => it.creator_id,
    }
}

fn webhook_actor(command: &webhooks::Command) -> Option<AccountId> {
    use webhooks::Command::*;
    match command {
        Create(it) => Some(it.creator_id),
        Edit(it) => Some(it.creator_id),
        Delete(it) => Some(it.creator_id),
        Rotate(it) => Some(it.creator_id),
        Resend(it) => Some(it.creator_id),
        Enqueue(_) | RecordAttempt(_) => None,
    }
}

fn messaging_actor(command: &messaging::Command) -> Option<AccountId> {
    use messaging::Command::*;
    match command {
        SetChannels(it) => Some(it.account_id),
        SetCreatorChannels(it) => Some(it.account_id),
        AddDevice(it) => Some(it.account_id),
        RemoveDevices(it) => Some(it.account_id),
        Invite(it) => Some(it.creator_id),
        AddKeys(_) | RequestMail(_) | Enqueue(_) | RecordMail(_) | Resend(_) | Advance(_) => None,
        ReplaceSecret(_) | ReportBounces(_) | ResumeInvitations(_) | RecordMessage(_) | ChangeNews(_) => None,
        MarkUnreachable(_) | SignInByCode(_) | AnswerInvitation(_) | ResendAll(_) | Wake(_) | QueueNews(_) => None,
        ExtendOffers(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::foundation::commands::{Rejection as AnyRejection, Request};
    use crate::machine::batch::BatchBuilder;
    use crate::machine::state_machine::apply;
    use crate::machine::state_machine::testing::{Machine, account, drop};
    use crate::people::accounts::{Disable, Enable, Rejection, TOKEN_LIFETIME_MAX_MS};
    use crate::storage::{codec, keys};
    use crate::{OrderId, WriteBuffer};

    /// A drop of five units, and buyer 1 with an account.
    fn with_buyer() -> (Machine, AccountId) {
        let mut machine = Machine::with_drop(5);
        let account_id = machine.buyer(1);
        let register = accounts::Register { account_id, ..account(1_001, Role::Buyer) };
        machine.run(accounts::Command::Register(register)).expect("the address is free");
        (machine, account_id)
    }

    fn disabled<T>() -> Result<T, AnyRejection> {
        Err(Rejection::Disabled.into())
    }

    #[test]
    fn disabled_account_cannot_act_from_that_entry_on() {
        let (mut machine, account_id) = with_buyer();
        machine.place(1, 1, 1).expect("there are five");
        machine.run(accounts::Command::Disable(Disable { account_id })).expect("it exists");
        assert_eq!(machine.place(2, 1, 1), disabled());
        assert_eq!(machine.pay(1, 1), disabled());
        assert_eq!(machine.cancel(1, 1), disabled());
        assert_eq!(machine.join(102, 1, 1), disabled());
        let follow = follows::Follow { follower_id: account_id, creator_id: drop(1).creator_id };
        assert_eq!(machine.run(follows::Command::Follow(follow)), disabled());
        machine.place(3, 2, 1).expect("another account is allowed");
        machine.run(accounts::Command::Enable(Enable { account_id })).expect("it exists");
        machine.place(4, 1, 1).expect("it is enabled");
        assert_eq!(machine.counts(), (2, 3, 0));
    }

    #[test]
    fn disabled_creator_cannot_manage_drops_or_products() {
        let mut machine = Machine::with_drop(5);
        let account_id = drop(1).creator_id;
        machine.run(accounts::Command::Disable(Disable { account_id })).expect("it exists");
        let change = drops::ChangeStatus { drop_id: drop(1).drop_id, creator_id: account_id };
        assert_eq!(machine.run(drops::Command::Pause(change)), disabled());
        let retire = products::Retire { product_id: drop(1).product_id, creator_id: account_id };
        assert_eq!(machine.run(products::Command::Retire(retire)), disabled());
        assert_eq!(machine.place(1, 2, 1), Err(orders::Rejection::Paused.into()));
    }

    #[test]
    fn disabling_affects_later_commands_of_the_same_entry_only() {
        let (machine, account_id) = with_buyer();
        let disable = accounts::Command::Disable(Disable { account_id });
        let mut batch = BatchBuilder::new();
        for command in [machine.place_command(1, 1, None, 1), disable.into(), machine.place_command(2, 1, None, 1)] {
            batch.push(&codec::encode(&Request::new("test", command)));
        }
        let mut writes = WriteBuffer::default();
        let applied = apply(&machine.view, &mut writes, machine.index + 1, &batch.finish(machine.now));
        let results: Vec<_> = applied.expect("no fault").outcomes.into_iter().map(|outcome| outcome.result).collect();
        assert!(results[0].is_ok() && results[1].is_ok());
        assert_eq!(results[2], disabled());
    }

    #[test]
    fn accounts_are_not_looked_up_once_all_older_tokens_have_expired() {
        let (mut machine, account_id) = with_buyer();
        machine.run(accounts::Command::Disable(Disable { account_id })).expect("it exists");
        machine.now.0 += TOKEN_LIFETIME_MAX_MS - 1;
        assert_eq!(machine.place(1, 1, 1), disabled());
        machine.now.0 += 1;
        machine.place(2, 1, 1).expect("no token is valid any more");
        assert_eq!(machine.order(2).id, OrderId::from_u128(2));
    }

    #[test]
    fn purchase_reads_an_account_only_if_that_was_disabled_lately() {
        let (mut machine, account_id) = with_buyer();
        machine.activate_latest_version();
        machine.run(accounts::Command::Disable(Disable { account_id })).expect("it exists");
        let other = keys::of_id(keys::ACCOUNT, machine.buyer(2).bytes()).to_vec();
        machine.view.0.insert(other, b"who reads this stops".to_vec());
        assert_eq!(machine.run_unchecked(machine.place_command(1, 1, None, 1)), disabled());
        machine.run_unchecked(machine.place_command(2, 2, None, 1)).expect("its account is not read");
        machine.run_unchecked(accounts::Command::Enable(Enable { account_id })).expect("it exists");
        machine.run_unchecked(machine.place_command(3, 1, None, 1)).expect("it is enabled again");
    }

    #[test]
    fn account_that_was_disabled_before_accounts_were_listed_is_refused() {
        let (mut machine, account_id) = with_buyer();
        machine.run(accounts::Command::Disable(Disable { account_id })).expect("it exists");
        machine.activate_latest_version();
        assert_eq!(machine.place(1, 1, 1), disabled());
        machine.now.0 += 1;
        let other = crate::machine::state_machine::testing::account(9, Role::Buyer);
        let first_listed = Disable { account_id: other.account_id };
        machine.run(accounts::Command::Register(other)).expect("the address is free");
        machine.run(accounts::Command::Disable(first_listed)).expect("it exists");
        machine.now.0 += TOKEN_LIFETIME_MAX_MS - 2;
        assert_eq!(machine.place(2, 1, 1), disabled());
        machine.now.0 += 1;
        machine.place(3, 1, 1).expect("no token is valid any more");
    }

    #[test]
    fn closed_account_never_gets_rows_again() {
        let (mut machine, account_id) = with_buyer();
        machine.run(accounts::Command::Close(accounts::Close { account_id })).expect("it exists");
        machine.now.0 += TOKEN_LIFETIME_MAX_MS;
        machine.tick();
        let creator_id = drop(1).creator_id;
        let read = notifications::MarkRead { account_id, through: (1, 0) };
        let (mail_off, push_off) = (u32::MAX, 0);
        for late in [
            Command::from(follows::Command::Follow(follows::Follow { follower_id: account_id, creator_id })),
            notifications::Command::MarkRead(read).into(),
            messaging::Command::SetChannels(messaging::SetChannels { account_id, mail_off, push_off }).into(),
        ] {
            assert_eq!(machine.run(late), disabled());
        }
        let import = follows::Import { creator_id, followers: vec![account_id] };
        let skipped = follows::Reply::Imported { added: 0, already: 0, unknown: 1, refused: 0 };
        assert_eq!(machine.run(follows::Command::Import(import)), Ok(skipped.into()));
    }

    #[test]
    fn former_operator_is_not_authorized() {
        let (mut machine, account_id) = with_buyer();
        let operator = AccountId::from_u128(7);
        machine.run(accounts::Command::Register(account(7, Role::Operator))).expect("the address is free");
        let identity = Some(OperatorIdentity::account(operator));
        let disable = |account_id| accounts::Command::Disable(Disable { account_id });
        machine.run_by(identity.clone(), disable(account_id).into()).expect("it is an operator");
        let set = accounts::SetRole { account_id: operator, role: Role::Buyer };
        machine.run(accounts::Command::SetRole(set)).expect("it exists");
        let enable = accounts::Command::Enable(Enable { account_id });
        assert_eq!(machine.run_by(identity, enable.into()), disabled());
    }
}
