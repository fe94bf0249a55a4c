//! Runs the built `livedropctl`.

use std::path::PathBuf;
use std::process::Stdio;

use livedrop_in_process_shop::{PASSWORD, Shop, email};
use tempfile::TempDir;
use tokio::process::Command;

/// An environment without variables of the developer, and with its own home folder.
///
/// With a shop, arguments and files may have names for ids, `--token` takes the name of an account, and the output has
/// names for ids.
pub struct Shell {
    pub home: TempDir,
    endpoints: String,
    shop: Option<Shop>,
}

/// The result of a command.
#[derive(Debug)]
pub struct CommandOutput {
    pub code: i32,
    pub stdout: String,
    pub stderr: String,
}

impl Shell {
    pub fn new(endpoints: &str) -> Shell {
        Shell { home: TempDir::new().unwrap(), endpoints: endpoints.to_owned(), shop: None }
    }

    pub fn for_shop(shop: &Shop, endpoints: &str) -> Shell {
        Shell { shop: Some(shop.clone()), ..Shell::new(endpoints) }
    }

    pub fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_livedropctl"));
        command.args(self.arguments(line)).stdin(Stdio::null()).kill_on_drop(true);
        command.env_clear().env("HOME", self.home.path()).env("LIVEDROPCTL_ENDPOINTS", &self.endpoints);
        command
    }

    fn arguments(&self, line: &str) -> Vec<String> {
        let mut words: Vec<String> = self.with_ids(line).split_whitespace().map(str::to_owned).collect();
        if let Some(shop) = &self.shop
            && let Some(flag) = words.iter().position(|word| word == "--token")
        {
            words[flag + 1] = shop.token(&words[flag + 1]);
        }
        words
    }

    fn with_ids(&self, text: &str) -> String {
        self.shop.as_ref().map_or_else(|| text.to_owned(), |shop| shop.with_ids(text))
    }

    fn with_names(&self, text: &str) -> String {
        self.shop.as_ref().map_or_else(|| text.to_owned(), |shop| shop.with_names(text))
    }

    /// Signs in to an account, and returns the file of the stored session.
    pub async fn login(&self, name: &str) -> PathBuf {
        let ended = self.run(&format!("login --email {} --password {PASSWORD}", email(name))).await;
        assert_eq!(ended.code, 0, "{ended:?}");
        self.home.path().join(".local/state/livedrop/session.json")
    }

    pub async fn run(&self, line: &str) -> CommandOutput {
        self.run_with(line, &[]).await
    }

    /// `more` are further arguments, which may have blanks.
    pub async fn run_with(&self, line: &str, more: &[&str]) -> CommandOutput {
        let output = self.command(line).args(more).output().await.unwrap();
        let text = |bytes: Vec<u8>| self.with_names(&String::from_utf8(bytes).unwrap());
        CommandOutput {
            code: output.status.code().expect("the program exits by itself"),
            stdout: text(output.stdout),
            stderr: text(output.stderr),
        }
    }

    pub fn file(&self, name: &str, text: &str) -> PathBuf {
        let path = self.home.path().join(name);
        std::fs::write(&path, self.with_ids(text)).unwrap();
        path
    }
}
