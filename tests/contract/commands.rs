//! Commands, flags, their values, environment variables and exit codes.

use clap::{Arg, ArgAction, Command};

use livedrop_fakes::released::{Lines, NEEDS, keeps};

#[test]
fn every_command_and_flag_of_the_server_is_there() {
    keeps("livedropd.txt", &lines(&livedrop_daemon::command_line::command()));
}

#[test]
fn every_command_and_flag_of_livedropctl_is_there() {
    keeps("livedropctl.txt", &lines(&livedrop_client::ctl::tree()));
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
    for flag in one.get_arguments().filter(|argument| !argument.is_positional() && !argument.is_hide_set()) {
        let long = flag.get_long().into_iter().chain(flag.get_all_aliases().unwrap_or_default());
        let short = flag.get_short().into_iter().chain(flag.get_all_short_aliases().unwrap_or_default());
        for spelled in long.map(|long| format!("--{long}")).chain(short.map(|short| format!("-{short}"))) {
            argument(flag, name, &spelled, lines);
        }
    }
    for (place, positional) in one.get_positionals().enumerate() {
        argument(positional, name, &format!("<{}>", place + 1), lines);
    }
    for below in one.get_subcommands().filter(|below| !below.is_hide_set()) {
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
