//! Commands, their abbreviations, flags, their values, environment variables and exit codes.

use std::collections::BTreeSet;

use clap::{Arg, ArgAction, Command};

use livedrop_client::ctl::roles::{is_public_argument, is_public_command};
use livedrop_testing::released::{Lines, NEEDS, hold, keeps, path};

#[test]
fn every_command_and_flag_of_the_server_is_there() {
    keeps("livedropd.txt", &lines(&livedrop_node::command_line::command()));
}

#[test]
fn every_command_abbreviation_and_flag_of_livedropctl_is_there() {
    const FILE: &str = "livedropctl.txt";
    let tree = livedrop_client::ctl::tree();
    keeps(FILE, &lines(&tree));

    // So that arguments may be missing.
    let mut tree = tree.ignore_errors(true);
    let path = path(FILE);
    let mut lost = Vec::new();
    for (line, meaning) in abbreviations(&std::fs::read_to_string(&path).unwrap(), &mut tree) {
        if understood(&mut tree, &line) != meaning {
            lost.push(format!("{line} no longer means {}; an alias keeps it", meaning.join(" ")));
        }
    }
    hold(&path, &lost);
}

/// The command lines with the beginning of a name that meant one command in a release, each with that command.
fn abbreviations(released: &str, tree: &mut Command) -> BTreeSet<(String, Vec<String>)> {
    // All other lines have a word that begins with something else.
    let named = released.lines().filter(|line| line.split(' ').all(|word| word.starts_with(char::is_lowercase)));
    let mut commands = Vec::new();
    for line in named {
        if let Some((group, name)) = line.rsplit_once(' ') {
            commands.push((group, name, understood(tree, line)));
        }
    }

    let mut found = BTreeSet::new();
    for (group, name, meaning) in &commands {
        // Clap adds `help` to every group.
        for short in (1..name.len()).map(|end| &name[..end]).filter(|short| !"help".starts_with(*short)) {
            let mut alike = commands.iter().filter(|(other, sibling, _)| other == group && sibling.starts_with(short));
            if alike.all(|(_, _, other)| other == meaning) {
                found.insert((format!("{group} {short}"), meaning.clone()));
            }
        }
    }
    found
}

/// The full names of the commands in a command line.
fn understood(tree: &mut Command, line: &str) -> Vec<String> {
    let matches = tree.try_get_matches_from_mut(line.split(' ')).unwrap();
    let commands = std::iter::successors(matches.subcommand(), |(_, below)| below.subcommand());
    commands.map(|(name, _)| name.to_owned()).collect()
}

fn lines(tree: &Command) -> Lines {
    let mut lines = Lines::new();
    command(tree, tree.get_name(), &mut lines);
    lines
}

fn command(one: &Command, name: &str, lines: &mut Lines) {
    lines.insert(name.to_owned());
    let about_exits = one.get_after_help().map(ToString::to_string).unwrap_or_default();
    let exits = about_exits.lines().filter_map(|line| line.split_whitespace().next()?.parse::<u8>().ok());
    lines.extend(exits.map(|code| format!("{name} ends with {code}")));
    for flag in one.get_arguments().filter(|argument| !argument.is_positional() && is_public_argument(argument)) {
        let long = flag.get_long().into_iter().chain(flag.get_all_aliases().unwrap_or_default());
        let short = flag.get_short().into_iter().chain(flag.get_all_short_aliases().unwrap_or_default());
        for spelled in long.map(|long| format!("--{long}")).chain(short.map(|short| format!("-{short}"))) {
            argument(flag, name, &spelled, lines);
        }
    }
    for (place, positional) in one.get_positionals().enumerate() {
        argument(positional, name, &format!("<{}>", place + 1), lines);
    }
    for below in one.get_subcommands().filter(|below| is_public_command(below)) {
        for spelled in std::iter::once(below.get_name()).chain(below.get_all_aliases()) {
            command(below, &format!("{name} {spelled}"), lines);
        }
    }
}

fn argument(given: &Arg, command: &str, spelled: &str, lines: &mut Lines) {
    let name = format!("{command} {spelled}");
    if given.is_required_set() {
        lines.insert(format!("{command}{NEEDS}{spelled}"));
    }
    if given.get_action().takes_values() {
        lines.insert(format!("{name} VALUE"));
        // Without the values that clap generates for flags.
        lines.extend(given.get_possible_values().iter().map(|value| format!("{name} {}", value.get_name())));
    }
    if matches!(given.get_action(), ArgAction::Append | ArgAction::Count) {
        lines.insert(format!("{name} again and again"));
    }
    lines.extend(given.get_env().map(|variable| format!("{name} from {}", variable.display())));
    lines.insert(name);
}
