//! `draw verify`: checks the files of draws and ledgers. The data goes to standard output, what was checked to standard
//! error. Text of the files is escaped, since a terminal would obey control characters.

use std::path::PathBuf;

use aws_lc_rs::signature::{ED25519, UnparsedPublicKey};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use clap::Args;
use livedrop_proto::beacon::{self, DEMO_KEY, QUICKNET_KEY};
use livedrop_proto::input::parse_timestamp;
use livedrop_proto::proof::{self, ProofError};
use livedrop_proto::rest::checks::{DrawFile, DropChecks, LedgerFile};
use livedrop_proto::rest::draws::{DrawProof, Statement, StatementKind, StockLedger};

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
}

fn parse_hex<const N: usize>(text: &str) -> Result<[u8; N], String> {
    beacon::from_hex(text).ok_or_else(|| format!("it must have {} hexadecimal digits", 2 * N))
}

pub fn run(context: &Context, args: &VerifyArgs) -> Result<Exit, CommandError> {
    let file = args.file.display();
    let text = text_file::read(&args.file)
        .map_err(|why| CommandError::new(Exit::NotFound, format!("{file} cannot be read"), why, "name another file"))?;
    let wrong = |why: String| CommandError::new(Exit::Failed, format!("{file} proves nothing"), why, "");
    if let Ok(file) = serde_json::from_str::<LedgerFile>(&text) {
        check_ledger(&file.ledger, args).map_err(|why| wrong(why.to_string()))?;
        note_checks(file.checks);
        drop::show_ledger(context, &file)?;
        return Ok(Exit::Ok);
    }
    let DrawFile { proof: draw, checks, .. } = serde_json::from_str(&text).map_err(|why| wrong(why.to_string()))?;
    let order = check_draw(&draw, args).map_err(|why| wrong(why.to_string()))?;
    note_checks(checks);
    if context.output.is_table() {
        let lines: String = order.iter().map(|line| format!("{}\n", line.escape_debug())).collect();
        context.output.bytes(lines.as_bytes())?;
    } else {
        context.output.json(&order)?;
    }
    check_beacon(&draw, args.beacon_key).map_err(wrong)?;
    Ok(Exit::Ok)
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
fn check_draw<'a>(draw: &'a DrawProof, args: &VerifyArgs) -> Result<Vec<&'a str>, ProofError> {
    let order = proof::check_draw(draw)?;
    print_note(&format!("entries: {}, closed at {}", draw.entries.len(), draw.closed_at.escape_debug()));
    let claims = open(&draw.statement, &draw.statement_key, &draw.drop_id)?;
    check_root(&draw.root, StatementKind::Draw, &claims, args)?;
    if let Some(token) = &args.statement {
        let entry = proof::find_entry(draw, &open(token, &draw.statement_key, &draw.drop_id)?)?;
        print_note(&format!("your entry: {}", entry.escape_debug()));
    }
    Ok(order)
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
        let closed_at = parse_timestamp(&draw.closed_at, None).map_err(|why| why.to_string())?;
        if closed_at.as_second() >= beacon::quicknet_time(round) as i64 {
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
    let read = || {
        let (signed, signature) = token.trim().rsplit_once('.')?;
        let (_, claims) = signed.split_once('.')?;
        let [key, signature, claims] = [key, signature, claims].map(|part| BASE64_URL_SAFE_NO_PAD.decode(part).ok());
        UnparsedPublicKey::new(&ED25519, key?).verify(signed.as_bytes(), &signature?).ok()?;
        serde_json::from_slice::<Statement>(&claims?).ok()
    };
    read().filter(|statement| statement.drop_id == drop).ok_or(ProofError::Statement)
}
