//! The allowed dependencies between the modules of the domain.

use std::collections::BTreeSet;

use super::source::Source;

/// The modules, each with the modules whose public API it may use.
pub const ALLOWED_DEPENDENCIES: &[(&str, &[&str])] = &[
    ("connect", &["accounts"]),
    ("accounts", &[]),
    ("audit", &[]),
    ("members", &[]),
    ("pictures", &[]),
    ("products", &["accounts", "pictures"]),
    ("handles", &["accounts", "drops", "products"]),
    ("profiles", &["pictures"]),
    ("seller_details", &["accounts"]),
    ("drop_defaults", &["drops"]),
    ("drops", &["connect", "products", "seller_details"]),
    ("discounts", &["accounts", "claims", "drops"]),
    ("orders", &["claims", "discounts", "drops", "accounts", "follows"]),
    ("payments", &["claims", "connect", "drops", "orders", "members", "seller_details"]),
    ("outages", &["drops", "orders", "payments"]),
    ("sellers", &["accounts", "drops", "handles", "orders", "payments", "pictures", "products"]),
    ("shelf", &["drops", "orders", "payments", "products"]),
    ("planning", &["drops", "products", "shelf"]),
    ("shipping", &["accounts", "drops", "orders", "payments", "shelf"]),
    ("earnings", &["drops", "orders", "payments"]),
    ("journal", &["drops", "earnings", "orders", "payments"]),
    ("sales", &["drops", "earnings", "journal", "orders", "payments"]),
    ("sandbox", &["connect"]),
    ("webhooks", &["accounts"]),
    ("cdn", &[]),
    ("https", &["shipping"]),
    ("claims", &["drops"]),
    ("follows", &["accounts"]),
    ("waitlist", &["accounts", "claims", "drops", "orders", "payments"]),
    ("draws", &["claims", "accounts", "drops", "orders", "waitlist"]),
    ("creator_messages", &["accounts", "drops", "follows", "orders", "payments", "sales", "sellers"]),
    ("notifications", &["accounts", "creator_messages", "follows", "draws", "drops", "orders", "shipping", "waitlist"]),
    (
        "messaging",
        &[
            "sellers",
            "accounts",
            "creator_messages",
            "follows",
            "notifications",
            "draws",
            "drops",
            "orders",
            "outages",
            "shipping",
        ],
    ),
    ("reports", &["messaging", "sellers", "shipping"]),
    ("withdrawals", &["drops", "messaging", "orders", "payments", "shipping"]),
    (
        "scheduler",
        &[
            "claims",
            "accounts",
            "audit",
            "creator_messages",
            "discounts",
            "draws",
            "drops",
            "follows",
            "handles",
            "https",
            "journal",
            "members",
            "orders",
            "outages",
            "payments",
            "products",
            "profiles",
            "reports",
            "sales",
            "withdrawals",
            "seller_details",
            "drop_defaults",
            "shelf",
            "shipping",
            "sellers",
            "waitlist",
            "webhooks",
            "notifications",
            "messaging",
        ],
    ),
];

const DOMAIN_SOURCE: &str = "raft-store/domain/src/";

/// The module of a file. It is the folder below that of its group.
fn module_of(path: &str) -> Option<&str> {
    let (_group, within_group) = path.strip_prefix(DOMAIN_SOURCE)?.split_once('/')?;
    within_group.split_once('/').map(|(module, _)| module)
}

/// Folders that are not modules of their own, but contain submodules.
const NOT_MODULES: [&str; 3] = ["invariants", "one_client", "state_machine"];

/// A module without an entry in [`ALLOWED_DEPENDENCIES`].
pub fn unlisted(file: &Source) -> Option<String> {
    let module = module_of(&file.path)?;
    let listed = NOT_MODULES.contains(&module) || ALLOWED_DEPENDENCIES.iter().any(|(name, _)| *name == module);
    (!listed).then(|| format!("{module} ({})", file.path))
}

/// Calls to modules that are not allowed, and calls that bypass a public API (`drops::table::get`).
pub fn forbidden_calls(file: &Source) -> Vec<String> {
    let Some((own, may_call)) =
        module_of(&file.path).and_then(|own| ALLOWED_DEPENDENCIES.iter().find(|(module, _)| *module == own))
    else {
        return Vec::new();
    };
    if file.is_test() {
        return Vec::new();
    }
    let mut findings = Vec::new();
    for (number, line) in file.statements() {
        for (module, _) in ALLOWED_DEPENDENCIES.iter().filter(|(module, _)| module != own) {
            let Some(after) = named(line, module) else { continue };
            if !may_call.contains(module) {
                findings.push(file.finding(number, &format!("{own} may not call {module}")));
            } else if bypasses_public_api(after) {
                findings.push(file.finding(number, &format!("{own} bypasses the public API of {module}")));
            }
        }
    }
    findings
}

/// What may use `machine`. All other groups are below it.
const ABOVE_THE_RULES: [&str; 3] = ["machine/", "checking/", "lib.rs"];

/// What the crate's root re-exports from `machine`.
const EXPORTS_OF_MACHINE: [&str; 3] = ["Applied", "apply", "idempotency_record"];

/// Uses of `machine` by the rules, or by what is below them. Their tests may run the whole machine.
pub fn uses_of_machine(file: &Source) -> Vec<String> {
    let Some(path) = file.path.strip_prefix(DOMAIN_SOURCE) else { return Vec::new() };
    if file.is_test() || ABOVE_THE_RULES.iter().any(|above| path.starts_with(above)) {
        return Vec::new();
    }

    let mut findings = Vec::new();
    for (number, line) in file.statements() {
        let is_from_root = line.trim_start().starts_with("use crate::{");
        let is_export =
            |name: &&str| line.contains(&format!("crate::{name}")) || is_from_root && named(line, name).is_some();
        if named(line, "machine").is_some() || EXPORTS_OF_MACHINE.iter().any(is_export) {
            findings.push(file.finding(number, "only machine may call the rules; move what they need to foundation"));
        }
    }
    findings
}

/// What follows the module's name in a path on this line, if there is one.
fn named<'a>(line: &'a str, module: &str) -> Option<&'a str> {
    for (at, _) in line.match_indices(module) {
        let before = line[..at].chars().next_back();
        let after = &line[at + module.len()..];
        let whole = !before.is_some_and(|it| it.is_alphanumeric() || it == '_' || it == '.')
            && !after.starts_with(|it: char| it.is_alphanumeric() || it == '_');
        let is_path = after.starts_with("::") || (line.trim_start().starts_with("use crate") && whole);
        if whole && is_path {
            return Some(after);
        }
    }
    None
}

/// `::lower_case::` after a module's name is a submodule; `::function(` and `::Type` are its public API.
fn bypasses_public_api(after: &str) -> bool {
    let Some(rest) = after.strip_prefix("::") else {
        return false;
    };
    let name: String = rest.chars().take_while(|it| it.is_alphanumeric() || *it == '_').collect();
    name.starts_with(|it: char| it.is_lowercase()) && rest[name.len()..].starts_with("::")
}

/// The first dependency cycle, if there is one.
pub fn cycle(graph: &[(&str, &[&str])]) -> Option<String> {
    let mut done = BTreeSet::new();
    while done.len() < graph.len() {
        let is_free =
            |(module, calls): &&(&str, &[&str])| !done.contains(module) && calls.iter().all(|it| done.contains(it));
        let Some((module, _)) = graph.iter().find(is_free) else {
            let stuck: Vec<&str> =
                graph.iter().map(|(module, _)| *module).filter(|module| !done.contains(module)).collect();
            return Some(stuck.join(", "));
        };
        done.insert(*module);
    }
    None
}

/// The allowed dependencies in the domain's manifest: encoding, hashing, ids, errors, and two for tests.
const ALLOWED_CRATES: [&str; 7] = ["blake3", "minicbor", "sha2", "thiserror", "ulid", "proptest", "expect-test"];

pub fn domain_dependencies(file: &Source) -> Vec<String> {
    if file.path != "raft-store/domain/Cargo.toml" {
        return Vec::new();
    }
    let lines = file.text.lines().enumerate().skip_while(|(_, line)| !line.starts_with("[dependencies]"));
    let names = lines.filter(|(_, line)| !line.starts_with(['[', '#']) && !line.is_empty());
    let names = names.map(|(number, line)| (number, line.split(['.', ' ', '=']).next().unwrap_or_default()));
    let foreign = names.filter(|(_, name)| !ALLOWED_CRATES.contains(name));
    foreign.map(|(number, name)| file.finding(number + 1, &format!("the domain may not use {name}"))).collect()
}

#[test]
fn forbidden_calls_are_found() {
    let file = |line: &str| Source::sample("raft-store/domain/src/selling/drops/hold.rs", line);
    assert_eq!(forbidden_calls(&file("    let order = orders::get(tx, id)?;")).len(), 1);
    assert_eq!(forbidden_calls(&file("use crate::{Entry, orders};")).len(), 1);
    assert_eq!(forbidden_calls(&file("    products::table::get(tx, id)?")).len(), 1);
    assert_eq!(forbidden_calls(&file("    products::for_sale_by(tx, id, creator)?")).len(), 0);
    assert_eq!(forbidden_calls(&file("    let all = self.orders;")).len(), 0);
    assert_eq!(forbidden_calls(&file("// orders::get is not allowed")).len(), 0);
}

#[test]
fn uses_of_machine_are_found() {
    let count =
        |path: &str, line: &str| uses_of_machine(&Source::sample(&format!("{DOMAIN_SOURCE}{path}"), line)).len();
    assert_eq!(count("selling/drops/hold.rs", "use crate::machine::scheduler;"), 1);
    assert_eq!(count("foundation/commands.rs", "use crate::{Entry, apply};"), 1);
    assert_eq!(count("selling/drops/hold.rs", "use crate::foundation::transaction::Tx;"), 0);
    assert_eq!(count("selling/drops/tests.rs", "use crate::machine::scheduler;"), 0);
    assert_eq!(count("machine/state_machine/mod.rs", "use crate::machine::scheduler;"), 0);
}

#[test]
fn cycles_are_found() {
    assert_eq!(cycle(&[("a", &["b"]), ("b", &["c"]), ("c", &["a"]), ("d", &[])]), Some("a, b, c".to_owned()));
}

#[test]
fn a_runtime_in_the_domain_is_found() {
    let manifest = "[package]\nname = \"d\"\n\n[dependencies]\ntokio.workspace = true\nulid.workspace = true\n";
    assert_eq!(domain_dependencies(&Source::sample("raft-store/domain/Cargo.toml", manifest)).len(), 1);
}
