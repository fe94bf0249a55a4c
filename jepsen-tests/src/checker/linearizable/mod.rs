//! A linearizability checker: is there a sequential order of all operations, each taking effect between its call and
//! its return, in which the model gives the observed results? (Herlihy and Wing, 1990.)
//!
//! The search is that of Wing and Gong with Lowe's memoization ("Testing for linearizability", 2017): it tries every
//! operation that may come next, backtracks when an operation that has returned could not be placed, and skips
//! combinations of placed operations and state that it has seen. It is independent of log indices and of the domain.

pub mod drops;
pub mod registers;

use std::collections::HashSet;
use std::hash::Hash;

/// A sequential model of an object.
pub trait Model {
    type State: Clone + Eq + Hash;
    type Op;

    fn initial_state(&self) -> Self::State;

    /// The state after `operation`; none if the model does not allow its result.
    fn apply(&self, state: &Self::State, done: &Self::Op) -> Option<Self::State>;
}

/// An operation. If it never returned, it may have taken effect at any time after its call, or never.
#[derive(Debug, Clone)]
pub struct Operation<D> {
    pub op: D,
    pub invoked_at: u64,
    pub returned_at: Option<u64>,
}

/// The result of the search.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SearchResult {
    /// The history is linearizable.
    Linearizable,
    /// It is not. `stuck` is the operation that could not be placed in the longest attempt.
    NotLinearizable { stuck: usize },
    /// The search reached its limit.
    LimitReached,
}

/// The end of the list.
const NO_EVENT: usize = usize::MAX;

/// Calls and returns in the order of time, as a linked list from which placed operations are removed.
struct Events {
    next: Vec<usize>,
    previous: Vec<usize>,
    /// The operation of each event, and whether the event is its return.
    what: Vec<(usize, bool)>,
    return_of: Vec<Option<usize>>,
}

impl Events {
    /// Event 0 is the head of the list.
    fn of<D>(operations: &[Operation<D>]) -> Self {
        let mut moments: Vec<(u64, bool, usize)> = Vec::with_capacity(2 * operations.len());
        for (number, operation) in operations.iter().enumerate() {
            moments.push((operation.invoked_at, false, number));
            moments.extend(operation.returned_at.map(|at| (at, true, number)));
        }
        // At equal times calls precede returns, because the operations may have overlapped.
        moments.sort_unstable();
        let count = moments.len();
        let mut events = Events {
            next: (1..=count).chain([NO_EVENT]).collect(),
            previous: [0].into_iter().chain(0..count).collect(),
            what: vec![(NO_EVENT, false)],
            return_of: vec![None; operations.len()],
        };
        for (place, (_, is_return, number)) in moments.into_iter().enumerate() {
            events.what.push((number, is_return));
            if is_return {
                events.return_of[number] = Some(place + 1);
            }
        }
        events
    }

    fn remove(&mut self, event: usize) {
        let (previous, next) = (self.previous[event], self.next[event]);
        self.next[previous] = next;
        if next != NO_EVENT {
            self.previous[next] = previous;
        }
    }

    fn restore(&mut self, event: usize) {
        let (previous, next) = (self.previous[event], self.next[event]);
        self.next[previous] = event;
        if next != NO_EVENT {
            self.previous[next] = event;
        }
    }
}

/// Searches for a valid order, visiting at most `limit` states.
pub fn search<O: Model>(object: &O, operations: &[Operation<O::Op>], limit: usize) -> SearchResult {
    let mut events = Events::of(operations);
    let mut to_place = operations.iter().filter(|operation| operation.returned_at.is_some()).count();
    let (mut state, mut placed) = (object.initial_state(), vec![0_u64; operations.len().div_ceil(64)]);
    let mut seen: HashSet<(Vec<u64>, O::State)> = HashSet::new();
    let mut way: Vec<(usize, O::State)> = Vec::new();
    let (mut deepest, mut stuck) = (0, 0);
    let mut event = events.next[0];
    while to_place > 0 {
        let (number, is_return) = events.what[event];
        if !is_return {
            let after = object.apply(&state, &operations[number].op);
            placed[number / 64] |= 1 << (number % 64);
            if let Some(after) = after
                && seen.insert((placed.clone(), after.clone()))
            {
                if seen.len() > limit {
                    return SearchResult::LimitReached;
                }
                way.push((event, std::mem::replace(&mut state, after)));
                events.remove(event);
                if let Some(returned) = events.return_of[number] {
                    events.remove(returned);
                    to_place -= 1;
                }
                event = events.next[0];
                continue;
            }
            placed[number / 64] &= !(1 << (number % 64));
            event = events.next[event];
            continue;
        }
        // This operation has returned and was not placed: backtrack.
        if way.len() >= deepest {
            (deepest, stuck) = (way.len(), number);
        }
        let Some((last, before)) = way.pop() else { return SearchResult::NotLinearizable { stuck } };
        let (number, _) = events.what[last];
        state = before;
        placed[number / 64] &= !(1 << (number % 64));
        if let Some(returned) = events.return_of[number] {
            events.restore(returned);
            to_place += 1;
        }
        events.restore(last);
        event = events.next[last];
    }
    SearchResult::Linearizable
}

#[cfg(test)]
mod tests {
    use super::*;
    use livedrop_harness::rng::SeededRng;

    /// An integer register.
    struct Register;

    #[derive(Debug, Clone, Copy)]
    enum RegisterOp {
        Write(u64),
        Read(u64),
    }

    impl Model for Register {
        type State = u64;
        type Op = RegisterOp;

        fn initial_state(&self) -> u64 {
            0
        }

        fn apply(&self, state: &u64, done: &RegisterOp) -> Option<u64> {
            match done {
                RegisterOp::Write(value) => Some(*value),
                RegisterOp::Read(value) => (value == state).then_some(*state),
            }
        }
    }

    fn completed(done: RegisterOp, called: u64, returned: u64) -> Operation<RegisterOp> {
        Operation { op: done, invoked_at: called, returned_at: Some(returned) }
    }

    fn unanswered(done: RegisterOp, called: u64) -> Operation<RegisterOp> {
        Operation { op: done, invoked_at: called, returned_at: None }
    }

    fn search_register(operations: &[Operation<RegisterOp>]) -> SearchResult {
        search(&Register, operations, 1_000_000)
    }

    #[test]
    fn concurrent_operations_may_take_either_order() {
        let writes = [completed(RegisterOp::Write(1), 0, 10), completed(RegisterOp::Write(2), 0, 10)];
        for last in [1, 2] {
            assert_eq!(
                search_register(&[&writes[..], &[completed(RegisterOp::Read(last), 11, 12)]].concat()),
                SearchResult::Linearizable
            );
        }
        let both = [completed(RegisterOp::Read(1), 11, 12), completed(RegisterOp::Read(2), 13, 14)];
        assert_eq!(search_register(&[&writes[..], &both].concat()), SearchResult::NotLinearizable { stuck: 3 });
    }

    #[test]
    fn a_stale_read_is_not_linearizable() {
        let history = [
            completed(RegisterOp::Write(1), 0, 1),
            completed(RegisterOp::Write(2), 2, 3),
            completed(RegisterOp::Read(1), 4, 5),
        ];
        assert_eq!(search_register(&history), SearchResult::NotLinearizable { stuck: 2 });
    }

    #[test]
    fn unanswered_operations_may_take_effect_late_or_never() {
        let history = [
            completed(RegisterOp::Write(1), 0, 1),
            unanswered(RegisterOp::Write(2), 2),
            completed(RegisterOp::Read(1), 3, 4),
        ];
        assert_eq!(search_register(&history), SearchResult::Linearizable);
        let late = [&history[..], &[completed(RegisterOp::Read(2), 5, 6)]].concat();
        assert_eq!(search_register(&late), SearchResult::Linearizable);
        // But not both, and not before its call.
        assert_eq!(
            search_register(&[&late[..], &[completed(RegisterOp::Read(1), 7, 8)]].concat()),
            SearchResult::NotLinearizable { stuck: 4 }
        );
        assert_eq!(
            search_register(&[completed(RegisterOp::Read(2), 0, 1), unanswered(RegisterOp::Write(2), 2)]),
            SearchResult::NotLinearizable { stuck: 0 }
        );
    }

    #[test]
    fn the_search_stops_at_its_limit() {
        let history: Vec<_> = (0..20).map(|value| completed(RegisterOp::Write(value), 0, 100)).collect();
        let history = [&history[..], &[completed(RegisterOp::Read(99), 101, 102)]].concat();
        assert_eq!(search(&Register, &history, 1_000), SearchResult::LimitReached);
    }

    /// Tries every order, as in the definition.
    fn brute_force(operations: &[Operation<RegisterOp>], state: u64, placed: &mut Vec<usize>) -> bool {
        let left: Vec<usize> = (0..operations.len()).filter(|number| !placed.contains(number)).collect();
        if left.iter().all(|number| operations[*number].returned_at.is_none()) {
            return true;
        }
        left.iter().any(|number| {
            let operation = &operations[*number];
            let first = |other: &usize| operations[*other].returned_at.is_some_and(|at| at < operation.invoked_at);
            if left.iter().any(first) {
                return false;
            }
            let Some(after) = Register.apply(&state, &operation.op) else { return false };
            placed.push(*number);
            let found = brute_force(operations, after, placed);
            placed.pop();
            found
        })
    }

    #[test]
    fn the_search_agrees_with_brute_force() {
        let (mut rng, mut orders) = (SeededRng::new(42), 0);
        for _ in 0..5_000 {
            let history: Vec<_> = (0..1 + rng.below(6))
                .map(|_| {
                    let value = rng.below(3);
                    let done = if rng.below(2) == 0 { RegisterOp::Write(value) } else { RegisterOp::Read(value) };
                    let called = rng.below(12);
                    let returned = (rng.below(5) > 0).then(|| called + 1 + rng.below(6));
                    Operation { op: done, invoked_at: called, returned_at: returned }
                })
                .collect();
            let expected = brute_force(&history, 0, &mut Vec::new());
            orders += usize::from(expected);
            assert_eq!(search_register(&history) == SearchResult::Linearizable, expected, "{history:?}");
        }
        assert!((500..4_500).contains(&orders), "{orders} of 5000 are linearizable: the samples are one-sided");
    }
}
