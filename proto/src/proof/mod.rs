//! Checks the files that a shop publishes about its draws, its waiting rooms and its stock.
//!
//! It shares no code with the shop, so that it finds the shop's mistakes, too. Nothing here knows whether a root is the
//! one that was announced: the caller compares it with a statement, or with the mail of the closing.

mod room;

use sha2::{Digest, Sha256};

use crate::beacon;
use crate::rest::draws::{DrawProof, Statement, StatementKind, StockLedger};
pub use room::{
    CheckedOffers, RoomError, check_draw_exceptions, check_draw_offers, check_offers, check_room, find_room_entry,
};

/// Why a file proves nothing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ProofError {
    #[error("the root does not match this list: it was changed afterwards")]
    Root,
    #[error("the number is not what the beacon has published for this round")]
    Beacon,
    #[error("the lines are not in their order, or one is there twice")]
    Order,
    /// From 1. At the last line also if the counts of the file are not those of its lines.
    #[error("the numbers do not add up in line {line}")]
    Sums { line: usize },
    #[error("the statement is not signed by this shop, or is about something else")]
    Statement,
    /// The statement is genuine, and the list lacks its entry.
    #[error("the shop has confirmed this entry, and its list does not have it")]
    LeftOut,
}

/// Checks root and beacon. Returns the entries that take part, in the order in which they were drawn; none before the
/// beacon has come.
pub fn check_draw(draw: &DrawProof) -> Result<Vec<&str>, ProofError> {
    let root = check_list(&draw.entries, &draw.root)?;
    let Some(signature) = &draw.signature else { return Ok(Vec::new()) };
    let (key, signature) = (beacon::from_hex(&draw.public_key), beacon::from_hex(signature));
    let (key, signature) = key.zip(signature).ok_or(ProofError::Beacon)?;
    if !beacon::verify(&key, draw.round, &signature) {
        return Err(ProofError::Beacon);
    }
    let seed = hash(&[draw.drop_id.as_bytes(), &root, &hash(&[&signature])]);
    Ok(in_order(&draw.entries, &seed))
}

/// The entries that take part, in the order that this seed gives them.
fn in_order<'a>(entries: &'a [String], seed: &[u8; 32]) -> Vec<&'a str> {
    let place = |line: &str| {
        let digest = hash(&[seed, alias(line).as_bytes()]);
        u64::from_be_bytes(*digest.first_chunk().expect("a hash has 32 bytes")) >> 1
    };
    let takes_part = |line: &&str| line.split(' ').nth(3) == Some("in");
    let mut entries: Vec<&str> = entries.iter().map(String::as_str).filter(takes_part).collect();
    entries.sort_by_cached_key(|line| (place(line), *line));
    entries
}

/// The entry that a statement confirms.
pub fn find_entry<'a>(draw: &'a DrawProof, statement: &Statement) -> Result<&'a str, ProofError> {
    find_in(&draw.entries, &draw.drop_id, statement)
}

fn find_in<'a>(entries: &'a [String], drop_id: &str, statement: &Statement) -> Result<&'a str, ProofError> {
    let is_about_it = statement.kind == StatementKind::Entry && statement.drop_id == drop_id;
    let confirmed = statement.alias.as_deref().filter(|_| is_about_it).ok_or(ProofError::Statement)?;
    let mut entries = entries.iter().map(String::as_str);
    entries.find(|line| alias(line) == confirmed).ok_or(ProofError::LeftOut)
}

/// Checks the root, that no variant ever has fewer than no units, and that the sums are those of `items`.
pub fn check_ledger(ledger: &StockLedger) -> Result<(), ProofError> {
    check_root(&ledger.lines, &ledger.root)?;
    // Of each variant: the units that were ever for sale, and those that are.
    let mut counts: Vec<(i128, i128)> = Vec::new();
    let (mut set_aside, mut last_index) = (0, 0);
    for (line, text) in (1..).zip(&ledger.lines) {
        let wrong = ProofError::Sums { line };
        let (index, kind, item, quantity) = read_change(text).ok_or(wrong)?;
        if !(last_index..=ledger.through.0).contains(&index) {
            return Err(ProofError::Order);
        }
        last_index = index;
        if kind == "stocked" {
            // A planned drop may be stocked anew, before anybody has bought.
            if item == 0 && counts.iter().all(|(stock, available)| stock == available) {
                counts.clear();
                set_aside = 0;
            }
            if item != counts.len() {
                return Err(wrong);
            }
            counts.push((quantity, quantity));
            continue;
        }
        let (more_stock, more_available) = match kind {
            "restocked" => (quantity, quantity),
            "given_back" => (0, quantity),
            "held" | "offered" => (0, -quantity),
            "set_aside" => (-quantity, -quantity),
            _ => return Err(wrong),
        };
        let (stock, available) = counts.get_mut(item).ok_or(wrong)?;
        *stock += more_stock;
        *available += more_available;
        if *available < 0 {
            return Err(wrong);
        }
        set_aside += if kind == "set_aside" { quantity } else { 0 };
    }
    let stated = ledger.items.iter().map(|item| {
        let taken = i128::from(item.held) + i128::from(item.sold);
        (item.sku.as_str(), i128::from(item.stock), i128::from(item.available), taken)
    });
    let summed = ledger.skus.iter().zip(&counts);
    let summed = summed.map(|(sku, (stock, available))| (sku.as_str(), *stock, *available, stock - available));
    let is_whole = ledger.skus.len() == counts.len() && i128::from(ledger.set_aside) == set_aside;
    if is_whole && stated.eq(summed) { Ok(()) } else { Err(ProofError::Sums { line: ledger.lines.len() }) }
}

/// Index, kind, variant and quantity of `INDEX TIME KIND VARIANT QUANTITY ALIAS`.
fn read_change(line: &str) -> Option<(u64, &str, usize, i128)> {
    let mut words = line.split(' ');
    let (index, _time, kind) = (words.next()?.parse().ok()?, words.next()?, words.next()?);
    let (item, quantity): (usize, u64) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
    Some((index, kind, item, quantity.into()))
}

fn alias(entry: &str) -> &str {
    entry.split_once(' ').map_or(entry, |(alias, _)| alias)
}

/// The root of a list that has each alias once and in order, if it is the stated one.
fn check_list(lines: &[String], stated: &str) -> Result<[u8; 32], ProofError> {
    let root = check_root(lines, stated)?;
    if !lines.is_sorted_by(|one, next| alias(one) < alias(next)) {
        return Err(ProofError::Order);
    }
    Ok(root)
}

/// The root of these lines, if it is the stated one.
fn check_root(lines: &[String], stated: &str) -> Result<[u8; 32], ProofError> {
    beacon::from_hex::<32>(stated).filter(|stated| *stated == tree(lines)).ok_or(ProofError::Root)
}

/// The root of a Merkle tree, as RFC 6962, section 2.1, defines it.
fn tree(lines: &[String]) -> [u8; 32] {
    match lines {
        [] => hash(&[]),
        [line] => hash(&[&[0], line.as_bytes()]),
        _ => {
            let (left, right) = lines.split_at(lines.len().next_power_of_two() / 2);
            hash(&[&[1], &tree(left), &tree(right)])
        }
    }
}

fn hash(parts: &[&[u8]]) -> [u8; 32] {
    parts.iter().fold(Sha256::new(), |hasher, part| hasher.chain_update(part)).finalize().into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rest::Wide;
    use crate::rest::checks::DrawFile;
    use crate::rest::drops::Item;

    /// Root and order are those of the program in the documentation.
    fn draw() -> DrawProof {
        let entries = [
            "als_04QX7M2K9TRZB3W5N8VCD1FGHJ 0 1 in mail",
            "als_1Z3E5R7T9YBXQ2W4N6MKJ8HGFD 0 2 in",
            "als_3M8K2Q7W5ZXR1T9YBN4VC6DFGH 1 1 left mail bought",
            "als_5T1R9Y7WQ2K4M6N8BXZC3V5DFG 0 1 in mail bought",
            "als_6EME3RMCTB4G26KMASZY20PS1M 1 1 in mail",
        ];
        let signature =
            "95a9f9f5b231b7714de1553105d8ffdf3dcda24cfdb1e689319bccf79a9c8ce430a91b811fbfaf763900bc998b5d686a";
        DrawProof {
            drop_id: "drp_01KAS0FJX0D2W8NMC0D3F5H7KA".to_owned(),
            closed_at: "2023-08-23T15:00:00.000Z".parse().expect("a time"),
            public_key: to_hex(&beacon::QUICKNET_KEY),
            round: 42,
            skus: vec!["M".to_owned(), "L".to_owned()],
            root: "32ca5f61ebf2b41fd40b9bf256448d4fd3cc7237a7eaa662518ff89b247c0f01".to_owned(),
            signature: Some(signature.to_owned()),
            statement: String::new(),
            statement_key: String::new(),
            entries: entries.map(str::to_owned).into(),
        }
    }

    fn to_hex(bytes: &[u8]) -> String {
        bytes.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    /// As the shop would publish it, if it had changed the list before the closing.
    fn with_entries(change: impl FnOnce(&mut Vec<String>)) -> DrawProof {
        let mut draw = draw();
        change(&mut draw.entries);
        draw.root = to_hex(&tree(&draw.entries));
        draw
    }

    fn statement(alias: &str) -> Statement {
        Statement {
            iss: "https://shop.example".to_owned(),
            kind: StatementKind::Entry,
            drop_id: draw().drop_id,
            log_index: Wide(7),
            at: None,
            sku: Some("M".to_owned()),
            quantity: Some(1),
            alias: Some(alias.to_owned()),
            root: None,
        }
    }

    #[test]
    fn entries_are_drawn_in_the_order_of_the_documented_program() {
        let expected = [
            "als_5T1R9Y7WQ2K4M6N8BXZC3V5DFG 0 1 in mail bought",
            "als_04QX7M2K9TRZB3W5N8VCD1FGHJ 0 1 in mail",
            "als_6EME3RMCTB4G26KMASZY20PS1M 1 1 in mail",
            "als_1Z3E5R7T9YBXQ2W4N6MKJ8HGFD 0 2 in",
        ];
        assert_eq!(check_draw(&draw()).as_deref(), Ok(&expected[..]));
        assert_eq!(check_draw(&DrawProof { signature: None, ..draw() }), Ok(Vec::new()), "the beacon has not come");
        assert_eq!(check_draw(&with_entries(Vec::clear)), Ok(Vec::new()));
    }

    #[test]
    fn a_draw_may_have_choices_and_picks() {
        for picks in [" choices=1", " choices=1 quantities=3 up_to=2", " up_to=1"] {
            let draw = with_entries(|entries| entries[1].push_str(picks));
            let order = check_draw(&draw).expect("the root fits");
            assert!(order.len() == 4 && order.contains(&draw.entries[1].as_str()), "{order:?}");
        }
    }

    #[test]
    fn each_change_of_a_draw_is_found() {
        type Change = fn(&mut DrawProof);
        let changes: [(Change, ProofError); 9] = [
            (|draw| draw.entries.push("als_7ZZZZZZZZZZZZZZZZZZZZZZZZZ 0 1 in".to_owned()), ProofError::Root),
            (|draw| draw.entries.truncate(4), ProofError::Root),
            (|draw| draw.entries[1].push_str(" mail"), ProofError::Root),
            (|draw| draw.root.replace_range(63.., "0"), ProofError::Root),
            (|draw| draw.root.clear(), ProofError::Root),
            (|draw| draw.round += 1, ProofError::Beacon),
            (|draw| draw.signature = Some(to_hex(&beacon::sign(beacon::DEMO_SECRET, 42))), ProofError::Beacon),
            (|draw| draw.signature = Some(String::new()), ProofError::Beacon),
            (|draw| draw.public_key = to_hex(&beacon::public_key(beacon::DEMO_SECRET)), ProofError::Beacon),
        ];
        for (number, (change, error)) in changes.into_iter().enumerate() {
            let mut draw = draw();
            change(&mut draw);
            assert_eq!(check_draw(&draw), Err(error), "change {number}");
        }
        let twice = with_entries(|entries| entries.insert(1, entries[0].replace(" 0 1 ", " 1 1 ")));
        assert_eq!(check_draw(&twice), Err(ProofError::Order));
        assert_eq!(check_draw(&with_entries(|entries| entries.swap(2, 3))), Err(ProofError::Order));
    }

    #[test]
    fn who_has_a_statement_is_in_the_list() {
        let mine = statement("als_3M8K2Q7W5ZXR1T9YBN4VC6DFGH");
        assert_eq!(find_entry(&draw(), &mine), Ok("als_3M8K2Q7W5ZXR1T9YBN4VC6DFGH 1 1 left mail bought"));
        let without = with_entries(|entries| drop(entries.remove(2)));
        assert_eq!(check_draw(&without).map(|entries| entries.len()), Ok(4), "the list alone does not show it");
        assert_eq!(find_entry(&without, &mine), Err(ProofError::LeftOut));
        let of_another = Statement { drop_id: "drp_2".to_owned(), ..mine.clone() };
        let about_sales = Statement { kind: StatementKind::SoldOut, ..mine };
        for other in [of_another, about_sales] {
            assert_eq!(find_entry(&draw(), &other), Err(ProofError::Statement));
        }
    }

    #[test]
    fn offers_of_a_draw_follow_its_order_unless_an_entrant_was_passed_over() {
        let first = "als_5T1R9Y7WQ2K4M6N8BXZC3V5DFG";
        let second = "als_04QX7M2K9TRZB3W5N8VCD1FGHJ";
        let offered_to = |alias: &str| {
            let lines = vec!["1 - stocked 0 1 -".to_owned(), format!("9 - offered 0 1 {alias}")];
            let items = vec![Item { sku: "M".to_owned(), stock: 1, available: 0, held: 0, sold: 1 }];
            let root = to_hex(&tree(&lines));
            StockLedger { skus: vec!["M".to_owned()], items, set_aside: 0, lines, root, ..ledger() }
        };
        let file = |passed_over: Vec<String>| {
            let root = to_hex(&tree(&passed_over));
            DrawFile::builder().proof(draw()).passed_over(passed_over).passed_over_root(root).build()
        };
        let served = |file: &DrawFile, alias| check_draw_offers(file, &offered_to(alias)).map(|checked| checked.served);

        assert_eq!(served(&file(vec![]), first), Ok(1));
        assert_eq!(served(&file(vec![]), second), Err(RoomError::Overtaken { line: 2, alias: first.to_owned() }));
        assert_eq!(served(&file(vec![first.to_owned()]), second), Ok(1));

        let changed = DrawFile { passed_over: Some(vec![first.to_owned()]), ..file(vec![]) };
        assert_eq!(served(&changed, second), Err(ProofError::Root.into()));
        let too_early = DrawFile::builder().proof(draw()).build();
        assert_eq!(served(&too_early, first), Err(RoomError::NoExceptions));
        let undecided = DrawFile { proof: DrawProof { signature: None, ..draw() }, ..file(vec![]) };
        assert_eq!(served(&undecided, first), Err(RoomError::NotDrawn));
    }

    /// The leaves and roots that implementations of Certificate Transparency are tested with.
    #[test]
    fn roots_are_those_of_rfc_6962() {
        let leaves = ["", "\0", "\x10", " !", "01", "@ABC", "PQRSTUVW", "`abcdefghijklmno"].map(str::to_owned);
        for (count, root) in [
            (0, "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"),
            (1, "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d"),
            (2, "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125"),
            (3, "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77"),
            (6, "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef"),
            (8, "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328"),
        ] {
            assert_eq!(to_hex(&tree(&leaves[..count])), root, "{count} leaves");
        }
    }

    /// Two variants, of which the creator has changed the stock before the opening.
    fn ledger() -> StockLedger {
        let lines = [
            "101 2027-03-01T09:00:00.000Z stocked 0 9 -",
            "120 2027-03-01T10:00:00.000Z stocked 0 4 -",
            "120 2027-03-01T10:00:00.000Z stocked 1 2 -",
            "131 2027-03-01T11:00:00.000Z set_aside 0 1 -",
            "200 2027-03-05T17:00:00.000Z held 0 3 als_04QX7M2K9TRZB3W5N8VCD1FGHJ",
            "200 2027-03-05T17:00:00.000Z held 1 2 als_1Z3E5R7T9YBXQ2W4N6MKJ8HGFD",
            "260 2027-03-05T17:10:00.000Z given_back 0 2 als_04QX7M2K9TRZB3W5N8VCD1FGHJ",
            "260 2027-03-05T17:10:00.000Z offered 0 1 als_5T1R9Y7WQ2K4M6N8BXZC3V5DFG",
            "301 2027-03-05T18:00:00.000Z restocked 1 1 -",
        ];
        let item = |sku: &str, held, sold| Item { sku: sku.to_owned(), stock: 3, available: 1, held, sold };
        StockLedger {
            drop_id: "drp_01KAS0FJX0D2W8NMC0D3F5H7KA".to_owned(),
            through: Wide(301),
            skus: vec!["M".to_owned(), "L".to_owned()],
            items: vec![item("M", 1, 1), item("L", 0, 2)],
            set_aside: 1,
            lines: lines.map(str::to_owned).into(),
            root: "61555ab109c8b705cafb99735d44712f1e9adf9f9859350e0f65fadec8655ee9".to_owned(),
            statement: String::new(),
            statement_key: String::new(),
        }
    }

    #[test]
    fn each_change_of_a_ledger_is_found() {
        assert_eq!(check_ledger(&ledger()), Ok(()));
        let changed = StockLedger { lines: ledger().lines[1..].to_vec(), ..ledger() };
        assert_eq!(check_ledger(&changed), Err(ProofError::Root));
        // The shop has computed the root anew.
        type Change = fn(&mut StockLedger);
        let changes: [(Change, ProofError); 12] = [
            (|ledger| ledger.items[0].sold = 2, ProofError::Sums { line: 9 }),
            (|ledger| ledger.items[1].available = 0, ProofError::Sums { line: 9 }),
            (|ledger| ledger.items.truncate(1), ProofError::Sums { line: 9 }),
            (|ledger| ledger.set_aside = 0, ProofError::Sums { line: 9 }),
            (|ledger| ledger.lines.truncate(8), ProofError::Sums { line: 8 }),
            (|ledger| drop(ledger.lines.remove(6)), ProofError::Sums { line: 7 }),
            (|ledger| drop(ledger.lines.remove(1)), ProofError::Sums { line: 8 }),
            (|ledger| ledger.lines.push("301 - stocked 0 3 -".to_owned()), ProofError::Sums { line: 10 }),
            (|ledger| ledger.lines.push("301 - held 2 1 -".to_owned()), ProofError::Sums { line: 10 }),
            (|ledger| ledger.lines.push("301 - lost 0 1 -".to_owned()), ProofError::Sums { line: 10 }),
            (|ledger| ledger.lines.swap(5, 6), ProofError::Order),
            (|ledger| ledger.through = Wide(300), ProofError::Order),
        ];
        for (number, (change, error)) in changes.into_iter().enumerate() {
            let mut ledger = ledger();
            change(&mut ledger);
            ledger.root = to_hex(&tree(&ledger.lines));
            assert_eq!(check_ledger(&ledger), Err(error), "change {number}");
        }
    }
}
