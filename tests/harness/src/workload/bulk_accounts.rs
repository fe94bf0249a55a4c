//! Hundreds of thousands of imported accounts, which all follow one creator.

use std::fs::File;
use std::io::{BufWriter, Write};

use anyhow::{Result, ensure};
use serde_json::{Value, json};

use crate::api::email_of;
use crate::cluster::Cluster;
use crate::rng::SeededRng;

/// Crockford's base 32, the alphabet of ids.
const DIGITS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// The hash of [`PASSWORD`](crate::api::PASSWORD) at the lowest cost.
const PASSWORD_HASH: &str =
    "$argon2id$v=19$m=8,t=1,p=1$bGl2ZWRyb3AtamVwc2VuIQ$VW8mU2wgHTJTEeP+s2x2H49gqCa3brB/uWEuY/+8t2M";
/// The same at the default cost.
const COSTLY_PASSWORD_HASH: &str =
    "$argon2id$v=19$m=19456,t=2,p=1$bGl2ZWRyb3AtamVwc2VuIQ$+Djfyp2iDMAafNsYe82/1SFoX7YbHJogZIjHPfJA3EU";

/// What an import knows of accounts besides their addresses.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Known {
    Nothing,
    /// The common password, so that they can sign in.
    Password,
    /// The same password, which takes as long to check as others.
    CostlyPassword,
    /// That the addresses are right, so that they get mail.
    Verified,
    /// Both the common password and that the addresses are right, so that they can buy from protected drops.
    PasswordAndVerified,
}

/// An imported account.
#[derive(Debug, Clone)]
pub struct ImportedAccount {
    pub id: String,
    /// As for [`crate::api::Api::sign_in`].
    pub name: String,
}

/// Generates accounts, deterministically for a seed.
pub fn generate(seed: &mut SeededRng, count: usize) -> Vec<ImportedAccount> {
    let mark = seed.seed();
    (0..count).map(|number| ImportedAccount { id: id(seed), name: format!("fan-{mark}-{number}") }).collect()
}

/// A ULID with an old timestamp, which no node generates.
fn id(seed: &mut SeededRng) -> String {
    let mut rest = u128::from(seed.next_u64()) << 64 | u128::from(seed.next_u64());
    rest >>= 8;
    let mut digits = [b'0'; 26];
    for digit in digits.iter_mut().rev() {
        *digit = DIGITS[(rest % 32) as usize];
        rest /= 32;
    }
    format!("usr_{}", String::from_utf8_lossy(&digits))
}

/// Imports accounts with `livedropctl account import`.
pub async fn import_accounts(cluster: &Cluster, people: &[ImportedAccount], known: Known) -> Result<()> {
    let path = cluster.folder().join("accounts.jsonl");
    let mut file = BufWriter::new(File::create(&path)?);
    for ImportedAccount { id, name } in people {
        let email = email_of(name);
        let mut account = json!({ "id": id, "email": email, "display_name": name, "role": "buyer" });
        match known {
            Known::Password | Known::PasswordAndVerified => account["password_hash"] = json!(PASSWORD_HASH),
            Known::CostlyPassword => account["password_hash"] = json!(COSTLY_PASSWORD_HASH),
            Known::Nothing | Known::Verified => {}
        }
        writeln!(file, "{account}")?;
    }
    file.into_inner()?.sync_all()?;
    let mut import = vec!["account".to_owned(), "import".to_owned(), path.display().to_string()];
    import.extend(matches!(known, Known::Verified | Known::PasswordAndVerified).then(|| "--verified".to_owned()));
    let brought = cluster.run_livedropctl(&import).await?;
    check_import(&brought, "taken", people.len())
}

/// Entries that were retried after a lost response are reported as existing.
fn check_import(brought: &Value, already: &str, count: usize) -> Result<()> {
    let number = |name: &str| brought[name].as_u64().unwrap_or_default();
    ensure!(number("added") + number(already) == count as u64, "of {count}: {brought}");
    Ok(())
}

/// Makes all of them follow a creator, with `livedropctl follow import`.
pub async fn import_follows<'a>(cluster: &Cluster, creator: &str, ids: impl Iterator<Item = &'a str>) -> Result<()> {
    let path = cluster.folder().join("followers.txt");
    let (mut file, mut count) = (BufWriter::new(File::create(&path)?), 0);
    for id in ids {
        writeln!(file, "{id}")?;
        count += 1;
    }
    file.into_inner()?.sync_all()?;
    let import = ["follow", "import", "--creator", creator].map(str::to_owned);
    let brought = cluster.run_livedropctl(&[&import[..], &[path.display().to_string()]].concat()).await?;
    check_import(&brought, "already", count)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_accounts_have_valid_unique_ids() {
        let people = generate(&mut SeededRng::new(7), 1_000);
        let ids: std::collections::BTreeSet<_> = people.iter().map(|person| person.id.clone()).collect();
        assert_eq!(ids.len(), 1_000);
        let fits = |id: &String| {
            id.len() == 30 && id.starts_with("usr_0") && id.bytes().skip(4).all(|it| DIGITS.contains(&it))
        };
        assert!(ids.iter().all(fits), "{ids:?}");
    }
}
