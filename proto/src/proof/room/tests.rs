use super::super::{alias, tree};
use super::*;
use crate::rest::Wide;
use crate::rest::drops::Item;

const KEY: [u8; 32] = [7; 32];
/// In the order that the program in the documentation gives them with this key.
const RANKED: [&str; 4] = [
    "als_5T1R9Y7WQ2K4M6N8BXZC3V5DFG",
    "als_1Z3E5R7T9YBXQ2W4N6MKJ8HGFD",
    "als_6EME3RMCTB4G26KMASZY20PS1M",
    "als_04QX7M2K9TRZB3W5N8VCD1FGHJ",
];
const LEFT: &str = "als_3M8K2Q7W5ZXR1T9YBN4VC6DFGH";
/// Stands for a buyer who did not enter.
const OUTSIDER: usize = 9;

/// Log index, kind, variant, and the rank of the buyer. Each is about one unit.
type Line = (u64, &'static str, usize, usize);

fn to_hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// By rank, the entrants want variant 0 or 1, only 0, 0 or 1, and only 1.
fn room(passed_over: &[usize]) -> RoomFile {
    room_with(["0 1 in mail choices=1", "0 1 in", "0 1 in choices=1", "1 1 in mail bought"], passed_over)
}

/// `wishes` are the entries by rank, without their aliases.
fn room_with(wishes: [&str; 4], passed_over: &[usize]) -> RoomFile {
    let mut entries: Vec<String> = RANKED.iter().zip(wishes).map(|(alias, wish)| format!("{alias} {wish}")).collect();
    entries.push(format!("{LEFT} 1 1 left"));
    entries.sort();
    let mut passed_over: Vec<String> = passed_over.iter().map(|rank| RANKED[*rank].to_owned()).collect();
    passed_over.sort();
    RoomFile {
        checks: None,
        drop_id: "drp_1".to_owned(),
        closed_at: "2027-03-05T17:00:00.000Z".parse().expect("a time"),
        through: Wide(900),
        key: to_hex(&KEY),
        key_hash: "4bb06f8e4e3a7715d201d573d0aa423762e55dabd61a2c02278fa56cc6d294e0".to_owned(),
        skus: vec!["M".to_owned(), "L".to_owned()],
        root: to_hex(&tree(&entries)),
        passed_over_root: to_hex(&tree(&passed_over)),
        entries,
        passed_over,
        statement: String::new(),
        statement_key: String::new(),
    }
}

/// Each variant has one unit, in lines 1 and 2. Sums and root fit, as if the shop had sold in this way.
fn ledger(changes: &[Line]) -> StockLedger {
    ledger_with(1, changes)
}

/// As [`ledger`], with this many units of each variant.
fn ledger_with(stock: u64, changes: &[Line]) -> StockLedger {
    let mut items = ["M", "L"].map(|sku| Item { sku: sku.to_owned(), stock, available: stock, held: 0, sold: 0 });
    let mut lines = vec![format!("1 - stocked 0 {stock} -"), format!("1 - stocked 1 {stock} -")];
    for &(index, kind, variant, rank) in changes {
        lines.push(format!("{index} - {kind} {variant} 1 {}", RANKED.get(rank).unwrap_or(&"als_7")));
        let item = &mut items[variant];
        item.stock += u64::from(kind == "restocked");
        item.available = if matches!(kind, "offered" | "held") { item.available - 1 } else { item.available + 1 };
        item.sold = item.stock - item.available;
    }
    StockLedger {
        drop_id: "drp_1".to_owned(),
        through: Wide(1_000),
        skus: room(&[]).skus,
        items: items.into(),
        set_aside: 0,
        root: to_hex(&tree(&lines)),
        lines,
        statement: String::new(),
        statement_key: String::new(),
    }
}

const OPENING: [Line; 2] = [(10, "offered", 0, 0), (10, "offered", 1, 2)];

fn after_opening(changes: &[Line]) -> Vec<Line> {
    [&OPENING, changes].concat()
}

#[test]
fn entrants_are_ranked_as_by_the_documented_program() {
    let room = room(&[]);
    assert_eq!(check_room(&room).map(|order| order.into_iter().map(alias).collect()), Ok(RANKED.to_vec()));
}

#[test]
fn each_change_of_the_file_is_found() {
    type Change = fn(&mut RoomFile);
    let changes: [(Change, RoomError); 6] = [
        (|room| room.key.replace_range(..1, "1"), RoomError::Key),
        (|room| room.key.clear(), RoomError::Key),
        (|room| room.key_hash.clear(), RoomError::Key),
        (|room| room.entries.truncate(4), ProofError::Root.into()),
        (|room| room.passed_over.clear(), ProofError::Root.into()),
        (
            |room| {
                room.entries.insert(0, room.entries[0].clone());
                room.root = to_hex(&tree(&room.entries));
            },
            ProofError::Order.into(),
        ),
    ];
    for (number, (change, error)) in changes.into_iter().enumerate() {
        let mut room = room(&[1]);
        change(&mut room);
        assert_eq!(check_room(&room), Err(error), "change {number}");
    }
}

#[test]
fn offers_in_rank_order_are_accepted() {
    let next_in_line = [(20, "given_back", 0, 0), (20, "offered", 0, 1)];
    // Nobody waits for variant 0 any more.
    let general_sale = [(30, "restocked", 0, OUTSIDER), (31, "held", 0, OUTSIDER)];
    // An entrant buys something else, and keeps their place.
    let meanwhile =
        [(30, "restocked", 0, OUTSIDER), (31, "held", 0, 3), (40, "given_back", 1, 2), (40, "offered", 1, 3)];
    // In one log entry, variant 1 came back and was offered before variant 0 came back.
    let both_return =
        [(20, "given_back", 1, 0), (20, "restocked", 0, OUTSIDER), (20, "offered", 1, 2), (20, "offered", 0, OUTSIDER)];
    for (changes, passed_over, served) in [
        (vec![], &[][..], 0),
        (OPENING.to_vec(), &[], 2),
        (vec![(10, "offered", 0, 0), (11, "offered", 1, 2)], &[], 2),
        (after_opening(&[&next_in_line[..], &general_sale].concat()), &[], 3),
        (after_opening(&[&next_in_line[..], &meanwhile].concat()), &[], 4),
        ([&[(10, "offered", 0, 1), (11, "offered", 1, 0)][..], &both_return].concat(), &[0], 3),
    ] {
        let checked = check_offers(&room(passed_over), &ledger(&changes));
        assert_eq!(checked, Ok(CheckedOffers { served, passed_over: passed_over.len() }), "{changes:?}");
    }
}

#[test]
fn a_changed_order_is_rejected_unless_the_entrant_was_passed_over() {
    for (changes, line, skipped) in [
        (vec![(10, "offered", 0, 1)], 3, 0),
        (vec![(10, "offered", 0, 0), (10, "offered", 1, 3)], 4, 2),
        // The first entrant gets their second choice, although the first was there.
        (vec![(10, "offered", 1, 0), (10, "offered", 0, 1)], 4, 0),
        (after_opening(&[(20, "given_back", 0, 0), (20, "offered", 0, OUTSIDER)]), 6, 1),
        (after_opening(&[(20, "given_back", 0, 0), (20, "offered", 0, 0)]), 6, 1),
        (after_opening(&[(20, "given_back", 1, 2), (21, "held", 1, OUTSIDER)]), 6, 3),
    ] {
        let ledger = ledger(&changes);
        let overtaken = RoomError::Overtaken { line, alias: RANKED[skipped].to_owned() };
        assert_eq!(check_offers(&room(&[]), &ledger), Err(overtaken), "{changes:?}");
        assert_eq!(check_offers(&room(&[skipped]), &ledger).map(|checked| checked.passed_over), Ok(1), "{changes:?}");
    }
}

const BOTH: &str = "0 1 in choices=1 quantities=1 up_to=2";
const EITHER: &str = "0 1 in choices=1 quantities=1 up_to=1";
const FIRST_ONLY: &str = "0 1 in up_to=1";
const SECOND_ONLY: &str = "1 1 in up_to=1";

/// The rank of the entrant whom the ledger passes, if any.
fn skipped_rank(room: &RoomFile, ledger: &StockLedger) -> Option<usize> {
    match check_offers(room, ledger) {
        Ok(_) => None,
        Err(RoomError::Overtaken { alias, .. }) => RANKED.iter().position(|ranked| *ranked == alias),
        Err(other) => panic!("{other}"),
    }
}

#[test]
fn everybody_gets_a_first_pick_before_anybody_gets_a_second() {
    let wishes = [BOTH, FIRST_ONLY, BOTH, SECOND_ONLY];
    let room = room_with(wishes, &[]);
    let first_round = [(10, "offered", 0, 0), (10, "offered", 0, 1), (10, "offered", 1, 2), (10, "offered", 1, 3)];
    // Rank 0 waits for variant 1 in the second round, and rank 2 for variant 0.
    for (variant, rank, skipped) in [(1, 0, None), (0, 2, None), (1, OUTSIDER, Some(0)), (0, 0, Some(2))] {
        let later = [(20, "restocked", variant, OUTSIDER), (20, "offered", variant, rank)];
        let ledger = ledger_with(2, &[&first_round[..], &later].concat());
        assert_eq!(skipped_rank(&room, &ledger), skipped, "{later:?}");
    }

    let second_helping = ledger_with(2, &[(10, "offered", 0, 0), (10, "offered", 1, 0)]);
    assert_eq!(skipped_rank(&room, &second_helping), Some(2));
    assert_eq!(skipped_rank(&room_with(wishes, &[0]), &second_helping), Some(2), "being passed over gives no right");
    assert_eq!(skipped_rank(&room_with(wishes, &[2, 3]), &second_helping), None);
}

#[test]
fn a_pick_beyond_up_to_comes_after_all_entrants() {
    let ledger = ledger_with(2, &[(10, "offered", 0, 0), (10, "offered", 0, 1), (10, "offered", 1, 0)]);
    assert_eq!(skipped_rank(&room_with([BOTH, BOTH, FIRST_ONLY, FIRST_ONLY], &[]), &ledger), None);
    assert_eq!(skipped_rank(&room_with([EITHER, BOTH, FIRST_ONLY, FIRST_ONLY], &[]), &ledger), Some(1));
    assert_eq!(skipped_rank(&room_with([EITHER, EITHER, FIRST_ONLY, FIRST_ONLY], &[]), &ledger), None, "nobody waits");
}

#[test]
fn the_rest_of_a_pick_keeps_its_place_unless_the_entry_may_be_older() {
    for (wish, rank, skipped) in
        [("0 2 in up_to=1", 0, None), ("0 2 in up_to=1", 1, Some(0)), ("0 2 in", 0, None), ("0 2 in", 1, None)]
    {
        let room = room_with([wish, FIRST_ONLY, FIRST_ONLY, FIRST_ONLY], &[]);
        let ledger = ledger(&[(10, "offered", 0, 0), (20, "restocked", 0, OUTSIDER), (20, "offered", 0, rank)]);
        assert_eq!(skipped_rank(&room, &ledger), skipped, "{wish}, rank {rank}");
    }
}

#[test]
fn a_turn_serves_the_first_pick_that_is_free_in_full() {
    let check = |wish: &str, changes: &[Line]| {
        skipped_rank(&room_with([wish, FIRST_ONLY, SECOND_ONLY, SECOND_ONLY], &[]), &ledger(changes))
    };
    let takes_first = [(10, "offered", 0, 0), (10, "offered", 1, 2)];
    let takes_second = [(10, "offered", 1, 0), (10, "offered", 0, 1)];
    let second_fits = "0 2 in choices=1 quantities=1 up_to=1";
    let neither_fits = "0 2 in choices=1 quantities=2 up_to=1";
    assert_eq!(check(EITHER, &takes_second), Some(0));
    assert_eq!(check(second_fits, &takes_second), None);
    assert_eq!(check(second_fits, &takes_first), Some(0));
    assert_eq!(check(neither_fits, &takes_first), None);
    assert_eq!(check(neither_fits, &takes_second), Some(0));
    assert_eq!(check(EITHER, &[(10, "offered", 1, 0), (20, "offered", 0, 1)]), None, "it may have been taken down");
}

#[test]
fn a_pick_that_was_given_up_and_got_later_costs_no_turn() {
    let room = room_with([BOTH, SECOND_ONLY, SECOND_ONLY, SECOND_ONLY], &[0]);
    assert_eq!(skipped_rank(&room, &ledger(&[(10, "offered", 0, 0), (20, "offered", 1, 0)])), None);
}

#[test]
fn a_swap_passes_nobody_only_after_the_last_sale() {
    let check = |later: &[Line]| {
        let returned = after_opening(&[(20, "given_back", 0, 0)]);
        skipped_rank(&room(&[]), &ledger(&[&returned[..], later].concat()))
    };
    // Rank 1 has waited for variant 0, which rank 2 gets in exchange for variant 1.
    let gives = (30, "given_back", 1, 2);
    let takes = (30, "held", 0, 2);
    assert_eq!(check(&[gives, takes]), None);
    assert_eq!(check(&[gives, takes, (40, "offered", 1, 3)]), Some(1), "the drop was still selling");
    assert_eq!(check(&[gives, (30, "held", 0, OUTSIDER)]), Some(1), "another buyer gives nothing back");
    assert_eq!(check(&[gives, takes, (30, "held", 1, 2)]), Some(1), "one unit is given for two");
}

#[test]
fn files_that_do_not_belong_together_prove_nothing() {
    let check = |room: RoomFile| check_offers(&room, &ledger(&OPENING));
    assert_eq!(check(RoomFile { drop_id: "drp_2".to_owned(), ..room(&[]) }), Err(RoomError::OtherDrop));
    assert_eq!(check(RoomFile { through: Wide(9), ..room(&[]) }), Err(RoomError::Outdated));
    assert_eq!(check(RoomFile { skus: vec!["M".to_owned()], ..room(&[]) }), Err(RoomError::Choices));
    let changed = StockLedger { root: ledger(&[]).root, ..ledger(&OPENING) };
    assert_eq!(check_offers(&room(&[]), &changed), Err(ProofError::Root.into()));
}
