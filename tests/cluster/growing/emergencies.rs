//! `leave`, `recover` and `restore`, typed on the wrong machine or a second time.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use anyhow::ensure;
use livedrop_harness::api::PASSWORD;
use livedrop_harness::cluster::STATE_TIMEOUT;
use livedrop_harness::wait;
use serde_json::Value;

use super::{Machines, succeeded};

impl Machines {
    /// `doctor` calls the public URL, so that has one of this test's ports.
    async fn with_own_public_port() -> Self {
        let mut shop = Self::initialized("");
        let url = format!("https://shop.localhost:{}", shop.ports.port(4));
        let config = shop.read("m2/livedrop.toml").replace("https://shop.localhost", &url);
        fs::write(shop.path("m2/livedrop.toml"), config).unwrap();

        shop.restart_first();
        shop.wait_for_members("m2", "1").await;
        shop
    }

    fn create_account(&self, machine: &str, name: &str) {
        succeeded(
            self.livedropctl(machine, &format!("account create --email {name}@example.com --password {PASSWORD}")),
        );
    }

    async fn wait_for_account(&self, machine: &str, name: &str) {
        let listed = wait::until_every(wait::PROGRAM_INTERVAL, "the account", STATE_TIMEOUT, async || {
            let output = self.livedropctl(machine, "account list");
            ensure!(String::from_utf8_lossy(&output.stdout).contains(&format!("{name}@")), "{output:?}");
            Ok(())
        });
        listed.await.unwrap();
    }

    /// The message of `doctor` about the last restore, once it has this status.
    async fn restore_notice(&self, machine: &str, status: &str) -> String {
        let found = wait::until_every(wait::PROGRAM_INTERVAL, "the notice", STATE_TIMEOUT, async || {
            let report: Value = serde_json::from_slice(&self.livedropctl(machine, "doctor --output json").stdout)?;
            let finding = &report["nodes"][0]["findings"][0];
            ensure!(finding["check"] == "restore" && finding["status"] == status, "{finding}");
            Ok(finding["message"].to_string())
        });
        found.await.unwrap()
    }

    fn folders_set_aside(&self, machine: &str) -> Vec<PathBuf> {
        fs::read_dir(self.path(machine).join("old")).unwrap().map(|entry| entry.unwrap().path()).collect()
    }
}

#[tokio::test]
async fn the_last_machine_leaves_only_if_it_is_abandoned_and_can_be_put_back() {
    let mut shop = Machines::with_own_public_port().await;
    shop.create_account("m2", "kim");
    let refused = shop.spawn("livedropd", "leave --yes --force --abandon --dir m2").ends_with(1).await;
    assert!(refused.contains("This node leads") && refused.contains("only member"), "{refused}");

    shop.first = None;
    let refused = shop.spawn("livedropd", "leave --yes --force --dir m2").ends_with(1).await;
    assert!(refused.contains("last copy"), "{refused}");

    let printed = shop.spawn("livedropd", "leave --yes --abandon --dir m2").ends_with(0).await;
    assert!(printed.contains("rm -r"), "{printed}");
    assert!(!shop.path("m2/backup.env").exists() && !shop.path("m2/data/IDENTITY").exists());

    succeeded(Command::new("sh").arg(shop.folders_set_aside("m2")[0].join("put-back")).output().unwrap());
    assert!(shop.path("m2/backup.env").exists());
    shop.restart_first();
    shop.wait_for_account("m2", "kim").await;
}

/// Node 1 on `m2` is stopped and lacks an account. The other voters are lost, and the learner on `m5` has it.
async fn with_a_learner_that_has_more() -> Machines {
    let mut shop = Machines::with_own_public_port().await;
    let inviting = shop.move_and_invite("").await;
    shop.add(inviting, "m3").await;
    shop.add(shop.invite("m2", ""), "m4").await;
    shop.add(shop.invite("m2", "--learner"), "m5").await;

    shop.first = None;
    let refused = shop.spawn("livedropd", "recover --yes --dir m2").ends_with(1).await;
    assert!(refused.contains("a majority of the voters runs"), "{refused}");

    shop.create_account("m3", "kim");
    shop.wait_for_account("m5", "kim").await;
    shop.kill("m3").await;
    shop.kill("m4").await;
    shop
}

#[tokio::test]
async fn a_learner_that_has_more_is_recovered_instead_of_the_voter() {
    let shop = with_a_learner_that_has_more().await;
    let refused = shop.spawn("livedropd", "recover --yes --dir m2").ends_with(1).await;
    assert!(refused.contains("node 4 has changes that this node lacks"), "{refused}");

    shop.kill("m5").await;
    shop.spawn("livedropd", "recover --yes --dir m5").ends_with(0).await;
    let _survivor = shop.spawn("livedropd", "--config m5/livedrop.toml");
    shop.wait_for_account("m5", "kim").await;
    assert!(shop.restore_notice("m5", "warning").await.contains("recovered from one node"));

    let refused = shop.spawn("livedropd", "recover --yes --dir m2").ends_with(1).await;
    assert!(refused.contains("a second one"), "{refused}");
    shop.spawn("livedropd", "leave --yes --dir m2").ends_with(0).await;
    shop.add(shop.invite("m5", ""), "m2").await;
    shop.wait_for_members("m2", "4 5").await;
}

#[tokio::test]
async fn a_learner_that_is_ahead_of_the_recovered_shop_keeps_its_data() {
    let mut shop = with_a_learner_that_has_more().await;
    shop.kill("m5").await;
    shop.spawn("livedropd", "recover --yes --dir m2").ends_with(0).await;
    shop.restart_first();
    shop.wait_for_members("m2", "1").await;

    shop.spawn("livedropd", "--config m5/livedrop.toml").ends_with(78).await;
    let refused = shop.spawn("livedropd", "leave --yes --force --dir m5").ends_with(1).await;
    assert!(refused.contains("changes that the recovered shop lacks"), "{refused}");

    shop.first = None;
    shop.spawn("livedropd", "leave --yes --force --dir m5").ends_with(1).await;
    assert!(shop.path("m5/data/IDENTITY").exists());
}

#[tokio::test]
async fn each_restore_moves_the_stopped_shop_aside_and_has_its_own_notice() {
    let mut shop = Machines::with_own_public_port().await;
    shop.create_account("m2", "kim");
    succeeded(shop.livedropctl("m2", "backup shop.backup"));
    let refused = shop.spawn("livedropd", "restore --from shop.backup --dir m2 --yes").ends_with(1).await;
    assert!(refused.contains("the shop still runs"), "{refused}");

    let mut ids = Vec::new();
    for round in 1..=2 {
        shop.first = None;
        shop.spawn("livedropd", "restore --from shop.backup --dir m2").ends_with(1).await;
        shop.spawn("livedropd", "restore --from shop.backup --dir m2 --yes").ends_with(0).await;
        assert!(shop.path("m2/backup.env").exists());

        let folders = shop.folders_set_aside("m2");
        assert_eq!(folders.len(), round);
        let mixed = Command::new("sh").arg(folders[0].join("put-back")).output().unwrap();
        assert!(!mixed.status.success() && folders[0].join("data/IDENTITY").exists());

        shop.restart_first();
        shop.wait_for_account("m2", "kim").await;
        let notice = shop.restore_notice("m2", "warning").await;
        let (_, rest) = notice.split_once("(id ").unwrap();
        ids.push(rest.split_once(')').unwrap().0.parse::<u64>().unwrap());

        succeeded(shop.livedropctl("m2", "doctor --dismiss-restore"));
        shop.restore_notice("m2", "ok").await;
    }
    assert!(ids[1] > ids[0] + 1_000, "{ids:?}");
}
