use super::*;
use crate::machine::state_machine::testing::{Machine, account};
use crate::notifying::messaging::SetChannels;
use crate::notifying::messaging::testing::{CREATOR, FOLLOWER};
use crate::people::follows::{Follow, Import};

const BAKER: AccountId = AccountId::from_u128(9);

fn shop() -> Machine {
    let mut machine = Machine::with_followers(1);
    machine.run(account(9, accounts::Role::Creator)).expect("the address is free");
    machine
}

fn ask(machine: &mut Machine, change: NewsChange) {
    machine.run(ChangeNews { accounts: vec![FOLLOWER], change }).expect("it is one");
}

fn follow(machine: &mut Machine, creator_id: AccountId) {
    machine.run(Follow { follower_id: FOLLOWER, creator_id }).expect("the creator exists");
}

fn switch_off(machine: &mut Machine, mail_off: u32) {
    machine.run(SetChannels { account_id: FOLLOWER, mail_off, push_off: 0 }).expect("it is never rejected");
}

/// Whether the follower gets the emails of the first creator, and those of the baker.
fn gets_news(machine: &Machine) -> [bool; 2] {
    let channels = |creator| channels_for(&machine.view, FOLLOWER, creator).expect("in-memory reads do not fail");
    [CREATOR, BAKER].map(|creator| channels(creator).wants(Channel::Mail, Kind::Opening))
}

#[test]
fn one_creator_stays_left_until_the_follower_follows_again() {
    let mut machine = shop();
    ask(&mut machine, NewsChange::LeaveCreator(CREATOR));
    switch_off(&mut machine, NEWS);
    switch_off(&mut machine, 0);
    assert_eq!(gets_news(&machine), [false, true]);
    follow(&mut machine, CREATOR);
    assert_eq!(gets_news(&machine), [true, true]);
}

#[test]
fn following_after_leaving_all_subscribes_to_that_creator_alone() {
    for is_by_link in [true, false] {
        let mut machine = shop();
        if is_by_link {
            ask(&mut machine, NewsChange::LeaveAll);
        } else {
            switch_off(&mut machine, NEWS);
        }
        machine.run(Import { creator_id: BAKER, followers: vec![FOLLOWER] }).expect("it is one");
        assert_eq!(gets_news(&machine), [false, false]);
        follow(&mut machine, BAKER);
        assert_eq!(gets_news(&machine), [false, true]);
        ask(&mut machine, NewsChange::LeaveAll);
        switch_off(&mut machine, 0);
        assert_eq!(gets_news(&machine), [true, true]);
    }
}

#[test]
fn following_does_not_subscribe_while_the_relay_discards_news() {
    let mut machine = shop();
    ask(&mut machine, NewsChange::Suppress);
    follow(&mut machine, BAKER);
    assert_eq!(gets_news(&machine), [false, false]);
    ask(&mut machine, NewsChange::Reactivate);
    follow(&mut machine, BAKER);
    assert_eq!(gets_news(&machine), [false, true]);
}
