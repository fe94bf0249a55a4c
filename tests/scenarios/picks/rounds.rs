//! A model of the rounds for one-off pieces, which replays a drop's ledger. It reads only the public files, and treats
//! the script as any other entrant.

use std::collections::BTreeSet;

use anyhow::{Context, Result, bail, ensure};

use super::LIMIT;

/// Who got how many pieces of one drop.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// By the rounds of the opening, like the next one.
    pub offered_to_script: usize,
    pub offered_to_others: usize,
    pub given_back: usize,
    /// The pieces that were given back and then offered to another entrant.
    pub offered_again: usize,
    /// The pieces that were free, or came back, while no entrant waited for them.
    pub leftovers: usize,
    pub added_by_script: usize,
    pub added_by_latecomer: usize,
}

struct Entrant<'a> {
    alias: &'a str,
    /// The pieces that the entrant still waits for, in order of preference.
    picks: Vec<&'a str>,
    turns: usize,
    /// From the rounds and from *Add*.
    pieces: usize,
}

#[derive(Debug, PartialEq, Eq)]
struct Turn<'a> {
    alias: &'a str,
    piece: &'a str,
}

struct Room<'a> {
    /// By rank.
    entrants: Vec<Entrant<'a>>,
    free: BTreeSet<&'a str>,
}

impl<'a> Entrant<'a> {
    fn parse(line: &'a str) -> Result<Self> {
        let mut words = line.split(' ');
        let alias = words.next().context("an entry has an alias")?;
        let mut picks = vec![words.next().context("an entry has a first pick")?];
        picks.extend(words.filter_map(|word| word.strip_prefix("choices=")).flat_map(|further| further.split(',')));
        Ok(Entrant { alias, picks, turns: 0, pieces: 0 })
    }
}

impl<'a> Room<'a> {
    fn below_limit(&self) -> impl Iterator<Item = &Entrant<'a>> {
        self.entrants.iter().filter(|entrant| entrant.pieces < LIMIT)
    }

    /// The turn goes to the best rank among those with a free pick and the fewest turns. So nobody has a second piece
    /// while an entrant who could be served has none.
    fn next_turn(&self) -> Option<Turn<'a>> {
        let turns = self.below_limit().filter_map(|entrant| {
            let piece = entrant.picks.iter().copied().find(|piece| self.free.contains(piece))?;
            Some((entrant.turns, Turn { alias: entrant.alias, piece }))
        });
        turns.min_by_key(|(turns, _)| *turns).map(|(_, turn)| turn)
    }

    fn entrant(&mut self, alias: &str) -> Option<&mut Entrant<'a>> {
        self.entrants.iter_mut().find(|entrant| entrant.alias == alias)
    }

    fn offer(&mut self, turn: Turn<'a>) -> Result<()> {
        let expected = self.next_turn();
        ensure!(expected.as_ref() == Some(&turn), "the ledger has {turn:?}, and the rounds give {expected:?}");
        self.free.remove(turn.piece);
        let entrant = self.entrant(turn.alias).context("a turn is an entrant's")?;
        entrant.picks.retain(|piece| *piece != turn.piece);
        entrant.turns += 1;
        entrant.pieces += 1;
        Ok(())
    }

    fn add(&mut self, alias: &str, piece: &'a str) -> Result<()> {
        if let Some(waiter) = self.below_limit().find(|entrant| entrant.picks.contains(&piece)) {
            bail!("{alias} has added piece {piece}, which {} waits for", waiter.alias);
        }
        self.free.remove(piece);
        if let Some(entrant) = self.entrant(alias) {
            entrant.pieces += 1;
        }
        Ok(())
    }
}

/// Fails unless the offers are exactly those of the rounds, and nobody has added a piece that an entrant waits for.
/// `ranked` has the lines of the room's entrants, by rank.
pub fn check(ranked: &[String], ledger: &[String], script: &str) -> Result<Outcome> {
    let entrants = ranked.iter().map(|line| Entrant::parse(line)).collect::<Result<_>>()?;
    let mut room = Room { entrants, free: BTreeSet::new() };
    let mut outcome = Outcome::default();
    for line in ledger {
        let words: Vec<&str> = line.split(' ').collect();
        let [_, _, kind, piece, "1", alias] = words[..] else { bail!("this line is not about one piece: {line}") };
        match kind {
            "stocked" | "given_back" => {
                room.free.insert(piece);
                outcome.given_back += usize::from(kind == "given_back");
                outcome.leftovers += 1;
            }
            "offered" => {
                room.offer(Turn { alias, piece })?;
                outcome.leftovers -= 1;
                if outcome.given_back > 0 {
                    outcome.offered_again += 1;
                } else if alias == script {
                    outcome.offered_to_script += 1;
                } else {
                    outcome.offered_to_others += 1;
                }
            }
            "held" => {
                room.add(alias, piece)?;
                if alias == script {
                    outcome.added_by_script += 1;
                } else {
                    outcome.added_by_latecomer += 1;
                }
            }
            _ => bail!("nothing in the scenario causes this line: {line}"),
        }
    }
    match room.next_turn() {
        Some(turn) => bail!("the ledger lacks {turn:?}"),
        None => Ok(outcome),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each change is its kind, its piece and its alias.
    fn replay(changes: &[&str]) -> Result<Outcome> {
        let ranked = ["script 0 1 in mail choices=1,2 quantities=1,1 up_to=3", "kim 1 1 in mail up_to=1"];
        let stock = ["stocked 0 -", "stocked 1 -", "stocked 2 -", "stocked 3 -"];
        let line = |change: &&str| {
            let (what, alias) = change.rsplit_once(' ').unwrap();
            format!("7 2027-03-05T17:00:00.412Z {what} 1 {alias}")
        };
        let ledger: Vec<String> = stock.iter().chain(changes).map(line).collect();
        check(&ranked.map(str::to_owned), &ledger, "script")
    }

    #[test]
    fn fair_rounds_are_counted() {
        let rounds = ["offered 0 script", "offered 1 kim", "offered 2 script"];
        let later = ["held 3 script", "given_back 1 kim", "offered 1 script"];
        let expected = Outcome {
            offered_to_script: 2,
            offered_to_others: 1,
            given_back: 1,
            offered_again: 1,
            leftovers: 1,
            added_by_script: 1,
            added_by_latecomer: 0,
        };
        assert_eq!(replay(&[rounds, later].concat()).unwrap(), expected);
    }

    #[test]
    fn unfair_rounds_are_found() {
        let error = |changes: &[&str]| replay(changes).unwrap_err().to_string();
        assert!(error(&["offered 0 script", "offered 1 script"]).contains("the rounds give"));
        assert!(error(&["offered 1 kim"]).contains("the rounds give"));
        assert!(error(&["offered 0 script", "held 1 latecomer"]).contains("waits for"));
        assert!(error(&["offered 0 script", "offered 1 kim"]).contains("lacks"));
    }
}
