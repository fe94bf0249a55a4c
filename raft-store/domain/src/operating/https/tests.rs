use super::*;
use crate::machine::state_machine::testing::Machine;

fn shop() -> Machine {
    Machine::with_creator()
}

fn read(machine: &Machine) -> State {
    state(&machine.view).expect("in-memory reads do not fail")
}

fn take(machine: &mut Machine, step: Step) -> Result<State, crate::Rejection> {
    machine.run(Record { revision: read(machine).revision, step })?;
    Ok(read(machine))
}

fn take_all<const N: usize>(machine: &mut Machine, steps: [Step; N]) -> State {
    for step in steps {
        take(machine, step).expect("the step follows the last one");
    }
    read(machine)
}

fn target(domain: &str) -> Target {
    Target { domain: domain.to_owned(), directory: "https://ca.example/directory".to_owned() }
}

fn sealed(number: u8) -> SealedKey {
    SealedKey { day: 400, key_id: [1; 8], sealed: vec![number] }
}

fn begin(domain: &str, key: u8) -> Step {
    Step::Begin { target: target(domain), account_key: sealed(0), key: sealed(key) }
}

fn ordered() -> Step {
    Step::Ordered { url: "https://ca.example/order/1".to_owned(), answer: Some("token.thumbprint".to_owned()) }
}

fn issued(chain: &str) -> Step {
    Step::Issued { chain: chain.to_owned(), key: sealed(9), not_before: Timestamp(1), not_after: Timestamp(2) }
}

fn failed(cause: Cause) -> Step {
    Step::Failed { cause, detail: "no".to_owned(), retry_after_ms: 0 }
}

#[test]
fn the_challenge_is_answered_while_its_order_lasts() {
    let mut machine = shop();
    let state = take_all(&mut machine, [begin("a.example", 1), ordered()]);
    assert_eq!(state.answer("token"), Some("token.thumbprint"));
    assert_eq!([state.answer("tok"), state.answer(""), state.answer("token.thumbprint")], [None; 3]);
    let state = take_all(&mut machine, [issued("first")]);
    assert_eq!(state.answer("token"), None);
    assert_eq!(state.certificate_of(&target("a.example")).map(|it| it.issued_at), Some(machine.now));
}

#[test]
fn failures_are_counted_per_target_and_keep_the_certificate() {
    let mut machine = shop();
    take_all(&mut machine, [begin("a.example", 1), issued("first")]);
    for (domain, count) in [("a.example", 1), ("a.example", 2), ("b.example", 1)] {
        let state = take_all(&mut machine, [begin(domain, 2), failed(Cause::Dns)]);
        assert_eq!(state.failure_of(&target(domain)).map(|failure| failure.count), Some(count));
        assert_eq!(state.certificate.map(|it| it.chain).as_deref(), Some("first"));
    }
    let state = take_all(&mut machine, [begin("b.example", 3), issued("second")]);
    assert_eq!(state.failure_of(&target("b.example")), None);
    assert_eq!(state.failure_of(&target("a.example")).map(|failure| failure.count), Some(2));
}

/// Orders a certificate that does not expire.
fn obtain(machine: &mut Machine, domain: &str, chain: &str) -> State {
    let chain = chain.to_owned();
    let issued = Step::Issued { chain, key: sealed(9), not_before: Timestamp(1), not_after: Timestamp(u64::MAX) };
    take_all(machine, [begin(domain, 1), issued])
}

fn chains(state: &State) -> Vec<&str> {
    state.certificates().map(|certificate| certificate.chain.as_str()).collect()
}

#[test]
fn a_restore_makes_the_certificate_of_each_name_due_and_revokes_none() {
    let mut machine = shop();
    obtain(&mut machine, "a.example", "a");
    obtain(&mut machine, "b.example", "b");
    let before = take_all(&mut machine, [begin("a.example", 2), failed(Cause::Unavailable)]);
    let mut writes = WriteBuffer::default();
    crate::operating::restore_marker::retire_keys(&machine.view, &mut writes).expect("in-memory reads do not fail");
    machine.view.apply_writes(&mut writes);
    let state = read(&machine);
    assert_eq!(chains(&state), ["b", "a"]);
    for certificate in state.certificates() {
        assert_eq!((certificate.advised, certificate.issued_at), (Some(Timestamp(0)), Timestamp(0)));
        assert!(!certificate.is_exposed());
    }
    assert_eq!((state.order, state.failure), (None, None));
    assert_eq!(state.account, before.account, "`cert revoke` can still deactivate it");
}

#[test]
fn certificates_are_kept_until_they_expire_and_renewals_displace_no_other_name() {
    let mut machine = shop();
    take_all(&mut machine, [begin("c.example", 1), issued("expired")]);
    obtain(&mut machine, "a.example", "a");
    assert_eq!(chains(&obtain(&mut machine, "b.example", "b")), ["b", "a"]);
    for _ in 0..2 * Earlier::MAX {
        obtain(&mut machine, "b.example", "renewed");
    }
    let state = take_all(&mut machine, [Step::Advised { renew_at: Timestamp(7), position: Some(Earlier::MAX as u32) }]);
    assert_eq!(state.earlier.certificates.len(), Earlier::MAX);
    assert_eq!(state.certificate_of(&target("a.example")).and_then(|it| it.advised), Some(Timestamp(7)));
}

#[test]
fn exposed_keys_are_used_for_no_order_and_are_kept_until_they_are_revoked() {
    let mut machine = shop();
    obtain(&mut machine, "a.example", "first");
    obtain(&mut machine, "a.example", "second");
    let revision = take_all(&mut machine, [begin("a.example", 2)]).revision;
    machine.run(Revoke {}).expect("it is never out of order");
    let late = Record { revision, step: begin("a.example", 2) };
    assert_eq!(machine.run(late), Err(Rejection::OutOfOrder.into()));
    let state = read(&machine);
    assert!(state.account.is_none() && state.order.is_none());
    assert_eq!(state.earlier.accounts.len(), 1);

    obtain(&mut machine, "a.example", "third");
    for step in [Step::Revoked { position: 0 }, Step::Revoked { position: 3 }, Step::Deactivated { position: 1 }] {
        assert_eq!(take(&mut machine, step), Err(Rejection::OutOfOrder.into()));
    }
    let steps = [Step::Revoked { position: 2 }, Step::Revoked { position: 1 }, Step::Deactivated { position: 0 }];
    let state = take_all(&mut machine, steps);
    assert_eq!(chains(&state), ["third"]);
    assert_eq!(state.earlier, Earlier::default());
}

#[test]
fn an_order_is_resumed_only_with_its_target_and_key_and_if_the_ca_has_not_ended_it() {
    for (cause, next, is_resumed) in [
        (None, begin("a.example", 1), true),
        (Some(Cause::Unavailable), begin("a.example", 1), true),
        (Some(Cause::RateLimit), begin("a.example", 1), true),
        (Some(Cause::Connection), begin("a.example", 1), false),
        (None, begin("a.example", 2), false),
        (None, begin("b.example", 1), false),
    ] {
        let mut machine = shop();
        take_all(&mut machine, [begin("a.example", 1), ordered()]);
        if let Some(cause) = cause {
            take_all(&mut machine, [failed(cause)]);
        }
        let order = take_all(&mut machine, [next.clone()]).order.expect("it has begun");
        assert_eq!((order.url.is_some(), order.is_running), (is_resumed, true), "{cause:?}, {next:?}");
    }
}

#[test]
fn an_account_is_forgotten_only_if_the_ca_refuses_it() {
    let mut machine = shop();
    assert!(take_all(&mut machine, [begin("a.example", 1), failed(Cause::Refused)]).account.is_some());
    assert!(take_all(&mut machine, [begin("a.example", 1), failed(Cause::Account)]).account.is_none());
}

#[test]
fn a_request_outlasts_the_failure_of_an_attempt_that_began_before_it() {
    let mut machine = shop();
    take_all(&mut machine, [begin("a.example", 1)]);
    machine.run(Renew {}).expect("it is never out of order");
    assert!(take_all(&mut machine, [failed(Cause::Dns)]).is_requested);
    assert!(!take_all(&mut machine, [begin("a.example", 1)]).is_requested);
    machine.run(Renew {}).expect("it is never out of order");
    assert!(!take_all(&mut machine, [issued("first")]).is_requested);
}

#[test]
fn steps_of_a_former_leader_or_out_of_order_are_rejected() {
    let mut machine = shop();
    for step in
        [ordered(), issued("first"), failed(Cause::Dns), Step::Advised { renew_at: Timestamp(1), position: None }]
    {
        assert_eq!(take(&mut machine, step), Err(Rejection::OutOfOrder.into()));
    }
    let before = take_all(&mut machine, [begin("a.example", 1), begin("a.example", 2)]);
    assert_eq!(machine.run(Record { revision: 1, step: issued("late") }), Err(Rejection::OutOfOrder.into()));
    assert_eq!(read(&machine), before);
}

#[test]
fn the_state_version_and_the_limits_of_texts_are_checked() {
    assert_eq!(take(&mut Machine::at_version(4).and_creator(), begin("a.example", 1)), Err(Rejection::BadField.into()));
    let mut machine = shop();
    take_all(&mut machine, [begin("a.example", 1)]);
    for step in [
        Step::Ordered { url: "u".repeat(TEXT_MAX + 1), answer: None },
        Step::Failed { cause: Cause::Dns, detail: "\u{1b}[2J".to_owned(), retry_after_ms: 0 },
        issued(&"c".repeat(Step::CHAIN_MAX + 1)),
    ] {
        assert_eq!(take(&mut machine, step), Err(Rejection::BadField.into()));
    }
}
