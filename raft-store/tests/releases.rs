//! Data directories of released programs: this program opens them, and replays their logs to the same state.
//!
//! `tests/releases/add` adds one for each release.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::common::{apply, directory, log_ends, options};
use livedrop_domain::sellers::{Subject, Takedown};
use livedrop_domain::view::{Row, ScanOrder};
use livedrop_domain::{View, accounts, claims, codec, connect, invariants, keys, payments, state_version};
use livedrop_store::types::EntryPayload;
use livedrop_store::{Identity, Store};
use openraft::storage::RaftLogReader;

const RELEASE_0_3_0: &str = "0.3.0.tar.gz";

/// The archives, each named after its release.
fn release_archives() -> Vec<PathBuf> {
    let files = std::fs::read_dir("tests/releases").expect("tests run in the folder of their package");
    let files = files.map(|file| file.expect("it can be listed").path());
    files.filter(|path| path.extension().is_some_and(|extension| extension == "gz")).collect()
}

fn unpack(archive: &Path, into: &Path) {
    let status = Command::new("tar").arg("-xzf").arg(archive).arg("-C").arg(into).status().expect("tar is there");
    assert!(status.success(), "{} cannot be unpacked", archive.display());
}

fn open(directory: &Path, whose: &Identity) -> Store {
    livedrop_store::open(directory, whose, options()).expect("a newer program reads what an older one wrote")
}

#[tokio::test]
async fn data_of_every_release_opens_and_replays_to_the_same_state() {
    let releases = release_archives();
    assert!(releases.iter().any(|release| release.ends_with(RELEASE_0_3_0)), "an archive is missing: {releases:?}");
    for release in releases {
        let (written, replayed_directory, name) = (directory(), directory(), release.display());
        unpack(&release, written.path());
        let whose = livedrop_store::read_identity(written.path()).expect("it is readable").expect("it has an owner");
        let mut stored = open(written.path(), &whose);
        stored.reader.read(|view| invariants::check(view).expect("every invariant holds")).expect("no fault");
        let applied = stored.reader.applied_index();

        let (purged, _) = log_ends(&mut stored.log).await;
        assert_eq!(purged, None, "{name} has the whole log");
        let entries = stored.log.try_get_log_entries(0..applied + 1).await.expect("every entry is readable");
        assert!(entries.len() as u64 == applied + 1 && applied > 50, "{name} has {applied} entries");
        let mut replayed = open(replayed_directory.path(), &whose);
        for entry in &entries {
            apply(&mut replayed.state_machine, std::slice::from_ref(entry)).await;
            let index = entry.log_id.index;
            let hash = |store: &Store| store.reader.hash_at(index).expect("no fault");
            let changed = matches!(entry.payload, EntryPayload::Normal(_)) && hash(&replayed) != hash(&stored);
            assert!(
                !changed,
                "entry {index} comes to another state than by the program that wrote {name}: what is new must wait until the \
                 cluster has activated a newer state version (livedrop_domain::state_version)"
            );
        }
        if release.ends_with(RELEASE_0_3_0) {
            for store in [&stored, &replayed] {
                store.reader.read(|view| assert_content_of_0_3_0(view)).expect("no fault");
            }
        }
    }
}

/// Equal hashes say nothing about features that a log never used, or about how their rows are decoded.
fn assert_content_of_0_3_0(view: &dyn View) {
    assert_eq!(state_version::current(view).expect("no fault"), 4);
    assert_guests(view);
    assert_connect(view);
    assert_takedowns(view);
    assert_claims(view);
}

fn assert_guests(view: &dyn View) {
    let accounts: Vec<accounts::Account> = values(view, keys::ACCOUNT);
    let mut guests: Vec<&str> =
        accounts.iter().filter(|account| account.is_guest()).map(|guest| guest.email.as_str()).collect();
    guests.sort_unstable();
    assert_eq!(guests, ["lea@release.example", "max@release.example", "nia@release.example", "rosa@release.example"]);
}

fn assert_connect(view: &dyn View) {
    let accounts: Vec<connect::Account> = values(view, keys::CONNECT_ACCOUNT);
    assert!(accounts.iter().any(|account| account.status == connect::Status::Restricted));
    let active = accounts.iter().find(|account| account.is_active()).expect("one account is active");
    assert_eq!(active.mode, connect::Mode::Test);

    let mut charges: Vec<payments::Payment> = values(view, keys::PAYMENT);
    charges.retain(|payment| payment.gateway == payments::Gateway::Stripe);
    assert_eq!(charges.iter().map(|charge| charge.refunds.len()).collect::<Vec<_>>(), [0, 1]);
    for charge in charges {
        let settlement = charge.settlement.expect("it is a direct charge");
        assert_eq!(settlement.stripe_account.as_ref(), Some(&active.id));
        assert_eq!(settlement.fee_basis_points, 250);
    }
}

fn assert_takedowns(view: &dyn View) {
    let takedowns: Vec<Takedown> = values(view, keys::TAKEDOWN);
    let subjects: Vec<Subject> = takedowns.iter().map(|takedown| takedown.subject).collect();
    assert!(matches!(subjects[..], [Subject::Drop(_), Subject::Product(_), Subject::Creator(_)]), "{subjects:?}");
}

/// Three orders of protected drops were paid, and a fourth was cancelled.
fn assert_claims(view: &dyn View) {
    let rows = rows(view, keys::CLAIM);
    for kind in [claims::Kind::Mailbox, claims::Kind::Card] {
        // A key ends with the kind and the digest.
        let of_kind = rows.iter().filter(|(key, _)| key[key.len() - size_of::<claims::Digest>() - 1] == kind as u8);
        assert_eq!(of_kind.count(), 3, "{kind:?}");
    }
}

fn rows(view: &dyn View, table: u8) -> Vec<Row> {
    view.scan(&[table], &[table + 1], ScanOrder::Forward, usize::MAX).expect("no fault")
}

fn values<T: for<'b> minicbor::Decode<'b, ()>>(view: &dyn View, table: u8) -> Vec<T> {
    rows(view, table).iter().map(|(_, value)| codec::decode(value, "a row").expect("it is readable")).collect()
}
