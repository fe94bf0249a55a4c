//! Prompts at the terminal.

use std::io::{self, BufRead, IsTerminal};
use std::process::{Command, Stdio};

use super::context::Context;
use super::error::{CommandError, Exit};
use super::output::print_prompt;

/// Asks for confirmation of an irreversible action. Fails without a terminal and in CI jobs, unless `--yes` is given.
pub fn confirm(context: &Context, question: &str) -> Result<(), CommandError> {
    if context.yes {
        return Ok(());
    }
    if !can_ask() {
        let why = "it cannot be undone, and there is no terminal to confirm it";
        return Err(CommandError::new(Exit::Usage, format!("not done: {question}"), why, "repeat it with --yes"));
    }
    if ask(question)? { Ok(()) } else { Err(CommandError::new(Exit::Failed, "not done", "it was not confirmed", "")) }
}

/// Whether a person agrees to a loss that has only just come to light. `--yes` was given before, so it means no.
pub fn agrees(context: &Context, question: &str) -> Result<bool, CommandError> {
    Ok(!context.yes && can_ask() && ask(question)?)
}

fn can_ask() -> bool {
    let in_ci = std::env::var_os("CI").is_some_and(|value| !value.is_empty());
    !in_ci && io::stdin().is_terminal()
}

fn ask(question: &str) -> Result<bool, CommandError> {
    print_prompt(&format!("{question} [y/N] "));
    Ok(matches!(read_line()?.trim(), "y" | "Y" | "yes"))
}

/// As [`confirm`], for actions that scripts may take unasked: without a terminal they proceed.
pub fn confirm_if_interactive(context: &Context, question: &str) -> Result<(), CommandError> {
    if io::stdin().is_terminal() { confirm(context, question) } else { Ok(()) }
}

/// The password: as given, or typed without echo, or the next line of standard input.
pub fn password(given: Option<String>) -> Result<String, CommandError> {
    given.map_or_else(|| ask_password("Password: "), Ok)
}

/// As [`password`], for one that is set: it is typed twice, since an error would not be seen.
pub fn new_password(given: Option<String>) -> Result<String, CommandError> {
    given.map_or_else(|| choose_password(io::stdin().is_terminal(), ask_password), Ok)
}

fn choose_password(
    is_typed: bool,
    mut ask: impl FnMut(&str) -> Result<String, CommandError>,
) -> Result<String, CommandError> {
    let password = ask("Password: ")?;
    if is_typed && ask("Again: ")? != password {
        let why = "the two entries differ";
        return Err(CommandError::new(Exit::Usage, "the password is not set", why, "repeat the command"));
    }
    Ok(password)
}

fn ask_password(question: &str) -> Result<String, CommandError> {
    let typed = if io::stdin().is_terminal() {
        print_prompt(question);
        let _quiet = EchoOff::new();
        let typed = read_line()?;
        print_prompt("\n");
        typed
    } else {
        read_line()?
    };
    let password = typed.trim_end_matches(['\r', '\n']);
    if password.is_empty() {
        let advice = "type it or pipe it in; commands with --password also read LIVEDROPCTL_PASSWORD";
        return Err(CommandError::new(Exit::Usage, "there is no password", "standard input is empty", advice));
    }
    Ok(password.to_owned())
}

/// A code of a mail or an app: typed, or the next line of standard input.
pub fn code() -> Result<String, CommandError> {
    if io::stdin().is_terminal() {
        print_prompt("Code: ");
    }
    let code = read_line()?.trim().to_owned();
    if code.is_empty() {
        let advice = "type the six digits, or pipe them in";
        return Err(CommandError::new(Exit::Usage, "there is no code", "standard input is empty", advice));
    }
    Ok(code)
}

fn read_line() -> Result<String, CommandError> {
    let mut text = String::new();
    io::stdin()
        .lock()
        .read_line(&mut text)
        .map_err(|error| CommandError::new(Exit::Failed, "standard input cannot be read", error.to_string(), ""))?;
    Ok(text)
}

/// Turns off the terminal's echo until it is dropped.
struct EchoOff;

impl EchoOff {
    fn new() -> Self {
        stty("-echo");
        EchoOff
    }
}

impl Drop for EchoOff {
    fn drop(&mut self) {
        stty("echo");
    }
}

fn stty(setting: &str) {
    let _ = Command::new("stty").arg(setting).stdin(Stdio::inherit()).stderr(Stdio::null()).status();
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Chooses a password with these answers. Returns it, if there is one, and how many answers are left.
    fn choose(is_typed: bool, answers: &[&str]) -> (Option<String>, usize) {
        let mut left = answers.iter();
        let chosen = choose_password(is_typed, |_| Ok(String::from(*left.next().expect("there are two"))));
        (chosen.ok(), left.len())
    }

    #[test]
    fn new_password_is_typed_twice_and_piped_once() {
        let good = Some("heron".to_owned());
        assert_eq!(choose(true, &["heron", "heron"]), (good.clone(), 0));
        assert_eq!(choose(true, &["heron", "heorn"]), (None, 0));
        assert_eq!(choose(false, &["heron", "the next line"]), (good, 1));
    }
}
