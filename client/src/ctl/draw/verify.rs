//! `draw verify`: checks the files of draws, waiting rooms and ledgers. The data goes to standard output, what was checked
//! to standard error. Text of the files is escaped, since a terminal would obey control characters.

use std::error::Error;
use std::path::{Path, PathBuf};

use aws_lc_rs::signature::{ED25519, UnparsedPublicKey};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use clap::Args;
use livedrop_proto::beacon::{self, DEMO_KEY, QUICKNET_KEY};
use livedrop_proto::proof::{self, CheckedOffers, ProofError, RoomError};
use livedrop_proto::rest::checks::{DrawFile, DropChecks, LedgerFile, PassedOverStatement};
use livedrop_proto::rest::draws::{DrawProof, Statement, StatementKind, StockLedger};
use livedrop_proto::rest::room_file::{RoomFile, RoomStatement};
use serde::de::DeserializeOwned;

use crate::ctl::context::Context;
use crate::ctl::error::{CommandError, Exit};
use crate::ctl::output::print_note;
use crate::ctl::{checks, drop, text_file};

#[derive(Debug, Args)]
pub struct VerifyArgs {
    /// The file of `draw show --file` or `drop ledger --file`, or the same from the shop's pages
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// A statement that the shop signed for you, for example when you entered; the list must contain that entry
    #[arg(long, value_name = "TOKEN")]
    statement: Option<String>,
    /// The root that was announced when entries closed, by email or webhook
    #[arg(long, value_name = "HEX", value_parser = parse_hex::<32>)]
    root: Option<[u8; 32]>,
    /// The public key of the beacon, if the shop has announced a beacon other than quicknet
    #[arg(long, value_name = "HEX", value_parser = parse_hex::<96>)]
    beacon_key: Option<[u8; 96]>,
    /// For a waiting room: the hash of its key, as `drop show` printed it before the opening
    #[arg(long, value_name = "HEX", value_parser = parse_hex::<32>, conflicts_with = "beacon_key")]
    key_hash: Option<[u8; 32]>,
    /// For a draw or a waiting room: the file of `drop ledger --file`, whose offers must follow the order in every round
    #[arg(long, value_name = "FILE")]
    ledger: Option<PathBuf>,
}

fn parse_hex<const N: usize>(text: &str) -> Result<[u8; N], String> {
    beacon::from_hex(text).ok_or_else(|| format!("it must have {} hexadecimal digits", 2 * N))
}

pub fn run(context: &Context, args: &VerifyArgs) -> Result<Exit, CommandError> {
    let file = args.file.display();
    let text = read(&args.file)?;
    let wrong = |why: String| CommandError::new(Exit::Failed, format!("{file} proves nothing"), why, "");
    if let Ok(room) = serde_json::from_str::<RoomFile>(&text) {
        let ledger = args.ledger.as_deref().map(read_ledger).transpose()?;
        let order = check_room(&room, ledger.as_ref(), args).map_err(|why| wrong(why.to_string()))?;
        note_checks(room.checks);
        print_order(context, &order)?;
        return Ok(Exit::Ok);
    }

    let misused =
        |why: &str, advice: &str| CommandError::new(Exit::Usage, format!("{file} cannot be verified"), why, advice);
    if args.key_hash.is_some() {
        return Err(misused("it is not the file of a waiting room", "leave out --key-hash"));
    }
    if let Ok(file) = serde_json::from_str::<LedgerFile>(&text) {
        if args.ledger.is_some() {
            return Err(misused("it is not the file of a waiting room or a draw", "leave out --ledger"));
        }
        check_ledger(&file.ledger, args).map_err(|why| wrong(why.to_string()))?;
        note_checks(file.checks);
        drop::show_ledger(context, &file)?;
        return Ok(Exit::Ok);
    }

    let draw: DrawFile = serde_json::from_str(&text).map_err(|why| wrong(why.to_string()))?;
    let ledger = args.ledger.as_deref().map(read_ledger).transpose()?;
    let order = check_draw(&draw, ledger.as_ref(), args).map_err(|why| wrong(why.to_string()))?;
    note_checks(draw.checks);
    print_order(context, &order)?;
    check_beacon(&draw.proof, args.beacon_key).map_err(wrong)?;
    Ok(Exit::Ok)
}

fn read(file: &Path) -> Result<String, CommandError> {
    text_file::read(file).map_err(|why| {
        CommandError::new(Exit::NotFound, format!("{} cannot be read", file.display()), why, "name another file")
    })
}

fn read_ledger(file: &Path) -> Result<StockLedger, CommandError> {
    serde_json::from_str(&read(file)?).map_err(|why| {
        let what = format!("{} is not a stock ledger", file.display());
        CommandError::new(Exit::Failed, what, why.to_string(), "save it with `livedropctl drop ledger --file`")
    })
}

fn print_order(context: &Context, order: &[&str]) -> Result<(), CommandError> {
    if context.output.is_table() {
        let lines: String = order.iter().map(|line| format!("{}\n", line.escape_debug())).collect();
        context.output.bytes(lines.as_bytes())?;
    } else {
        context.output.json(&order)?;
    }
    Ok(())
}

fn note_checks(stated: Option<DropChecks>) {
    if let Some(stated) = stated {
        print_note(&format!("checks: {}, according to the shop; this cannot be verified", checks::describe(stated)));
    }
}

fn check_ledger(ledger: &StockLedger, args: &VerifyArgs) -> Result<(), ProofError> {
    proof::check_ledger(ledger)?;
    let claims = open(&ledger.statement, &ledger.statement_key, &ledger.drop_id)?;
    check_root(&ledger.root, StatementKind::Ledger, &claims, args)?;
    if let Some(token) = &args.statement {
        let given = open(token, &ledger.statement_key, &ledger.drop_id)?;
        print_note(&format!("your statement: genuine, about log entry {}", given.log_index));
    }
    Ok(())
}

/// Returns the entries that take part, in the order in which they were drawn.
fn check_draw<'a>(
    file: &'a DrawFile,
    ledger: Option<&StockLedger>,
    args: &VerifyArgs,
) -> Result<Vec<&'a str>, RoomError> {
    let draw = &file.proof;
    let order = proof::check_draw(draw)?;
    print_note(&format!("entries: {}, closed at {}", draw.entries.len(), draw.closed_at));
    let claims = open(&draw.statement, &draw.statement_key, &draw.drop_id)?;
    check_root(&draw.root, StatementKind::Draw, &claims, args)?;

    if file.passed_over.is_some() {
        check_draw_exceptions(file)?;
    }
    if let Some(token) = &args.statement {
        let entry = proof::find_entry(draw, &open(token, &draw.statement_key, &draw.drop_id)?)?;
        note_own_entry(entry, file.passed_over.as_deref().unwrap_or_default());
    }

    let Some(ledger) = ledger else {
        print_note("offers: not checked; once the drop has ended, save the draw again and add --ledger");
        return Ok(order);
    };
    check_ledger_origin(ledger, &draw.statement_key, &draw.drop_id)?;
    note_offers(proof::check_draw_offers(file, ledger)?);
    Ok(order)
}

/// Whether the shop has signed the list of those whom a draw has passed over.
fn check_draw_exceptions(file: &DrawFile) -> Result<(), RoomError> {
    let passed_over = proof::check_draw_exceptions(file)?;
    let token = file.passed_over_statement.as_deref().unwrap_or_default();
    let claims: PassedOverStatement = signed_claims(token, &file.proof.statement_key).ok_or(ProofError::Statement)?;
    if claims != PassedOverStatement::new(&claims.iss, file) {
        return Err(ProofError::Statement.into());
    }

    note_passed_over(passed_over);
    Ok(())
}

/// Returns the entries that take part, in their order.
fn check_room<'a>(
    room: &'a RoomFile,
    ledger: Option<&StockLedger>,
    args: &VerifyArgs,
) -> Result<Vec<&'a str>, Box<dyn Error>> {
    let order = proof::check_room(room)?;
    let claims: RoomStatement = signed_claims(&room.statement, &room.statement_key).ok_or(ProofError::Statement)?;
    if claims != RoomStatement::new(&claims.iss, room) {
        return Err(ProofError::Statement.into());
    }
    if args.root.is_some() && args.root != beacon::from_hex(&room.root) {
        return Err(ProofError::Root.into());
    }
    let advice = match args.key_hash {
        Some(announced) if beacon::from_hex(&room.key_hash) != Some(announced) => return Err(RoomError::Key.into()),
        Some(_) => "as announced",
        None => "compare it with the one that the drop had before the opening",
    };
    print_note(&format!("entries: {}, closed at {}", room.entries.len(), room.closed_at));
    print_note(&format!("key hash: {}, {advice}", room.key_hash.escape_debug()));
    note_passed_over(&room.passed_over);
    if let Some(token) = &args.statement {
        let entry = proof::find_room_entry(room, &open(token, &room.statement_key, &room.drop_id)?)?;
        note_own_entry(entry, &room.passed_over);
    }
    let Some(ledger) = ledger else {
        print_note("offers: not checked; add --ledger once the drop has ended");
        return Ok(order);
    };
    check_ledger_origin(ledger, &room.statement_key, &room.drop_id)?;
    note_offers(proof::check_offers(room, ledger)?);
    Ok(order)
}

/// Whether a ledger is signed with the key of the entrants' file, so that both are of the same shop.
fn check_ledger_origin(ledger: &StockLedger, key: &str, drop: &str) -> Result<(), RoomError> {
    let claims = open(&ledger.statement, key, drop).map_err(|_| RoomError::OtherDrop)?;
    if (claims.kind, claims.root.as_deref()) != (StatementKind::Ledger, Some(ledger.root.as_str())) {
        return Err(ProofError::Statement.into());
    }
    Ok(())
}

fn note_passed_over(aliases: &[String]) {
    print_note(&format!("passed over: {}, according to the shop; others may overtake them", aliases.len()));
}

fn note_own_entry(entry: &str, passed_over: &[String]) {
    let is_passed_over = passed_over.iter().any(|alias| entry.split(' ').next() == Some(alias.as_str()));
    let remark = if is_passed_over { ", passed over" } else { "" };
    print_note(&format!("your entry: {}{remark}", entry.escape_debug()));
}

fn note_offers(checked: CheckedOffers) {
    print_note(&format!("offers: in order; entrants with an offer: {}", checked.served));
    print_note("checked: in every round, each entrant's turn and best free pick, and that latecomers came last");
}

/// Whether the root of a file, which fits its lines, is the one that the shop has signed and announced.
fn check_root(root: &str, kind: StatementKind, claims: &Statement, args: &VerifyArgs) -> Result<(), ProofError> {
    if (claims.kind, claims.root.as_deref()) != (kind, Some(root)) {
        return Err(ProofError::Statement);
    }
    let advice = match args.root {
        Some(announced) if beacon::from_hex::<32>(root) != Some(announced) => return Err(ProofError::Root),
        Some(_) => "as announced",
        None if kind == StatementKind::Draw => "compare it with the email that was sent when entries closed",
        None => "signed by the shop",
    };
    print_note(&format!("root: {root}, {advice}"));
    Ok(())
}

/// Whether the numbers are those of a beacon that can be trusted. The error says why not.
fn check_beacon(draw: &DrawProof, announced: Option<[u8; 96]>) -> Result<(), String> {
    let (round, key) = (draw.round, beacon::from_hex::<96>(&draw.public_key));
    let name = if key == Some(QUICKNET_KEY) {
        if draw.closed_at.timestamp().as_second() >= beacon::quicknet_time(round) as i64 {
            return Err(format!("quicknet had published round {round} before entries closed"));
        }
        "quicknet"
    } else if key.is_some() && key == announced {
        "the announced beacon"
    } else if key == Some(DEMO_KEY) {
        return Err("it has the beacon of a demo, whose numbers can be known beforehand".to_owned());
    } else {
        return Err("its beacon is neither quicknet nor the one in --beacon-key; ask the shop who runs it".to_owned());
    };
    let state = if draw.signature.is_some() { "genuine" } else { "it has not come yet" };
    print_note(&format!("beacon: round {round} of {name}, {state}"));
    Ok(())
}

/// The claims of a statement about this drop that was signed with this key.
fn open(token: &str, key: &str, drop: &str) -> Result<Statement, ProofError> {
    signed_claims::<Statement>(token, key).filter(|statement| statement.drop_id == drop).ok_or(ProofError::Statement)
}

/// The claims of a token that was signed with this key.
fn signed_claims<T: DeserializeOwned>(token: &str, key: &str) -> Option<T> {
    let (signed, signature) = token.trim().rsplit_once('.')?;
    let (_, claims) = signed.split_once('.')?;
    let [key, signature, claims] = [key, signature, claims].map(|part| BASE64_URL_SAFE_NO_PAD.decode(part).ok());
    UnparsedPublicKey::new(&ED25519, key?).verify(signed.as_bytes(), &signature?).ok()?;
    serde_json::from_slice(&claims?).ok()
}
