//! Lists the commands in `--help` by who uses them. Clap itself has only one heading for commands.

use clap::Command;

const WIDTH: usize = 100;
/// The heading of commands that no group names. A test keeps it empty.
const OTHERS: &str = "Other commands";
/// A command's own help says who may run it. In the list, the heading does.
const ROLE_NOTES: [&str; 2] = [" (operators)", " (creators)"];

pub struct Group {
    pub heading: &'static str,
    /// The names, separated by spaces.
    pub commands: &'static str,
}

pub(super) const GROUPS: &[Group] = &[
    Group { heading: "For everybody", commands: "login logout account" },
    Group { heading: "For buyers", commands: "search buy order draw waitlist follow inbox push" },
    Group {
        heading: "For sellers",
        commands: "seller seller-details handle look connect defaults product shelf drop discount sales message earnings",
    },
    Group {
        heading: "For operators of the shop",
        commands: "now errors trace doctor payments mail report takedown audit",
    },
    Group {
        heading: "For operators of the cluster",
        commands: "status member leader drain backup snapshot cert key clock hash",
    },
    Group { heading: "For developers", commands: "api-key events bench completions man" },
];

/// The same command, whose help lists the subcommands in these groups.
pub fn with_groups(tree: Command, groups: &[Group]) -> Command {
    let header = *tree.get_styles().get_header();
    let mut template = "{about-with-newline}\n{usage-heading} {usage}\n\n".to_owned();
    for group in groups {
        template += &section(&tree, group.heading, group.commands.split(' '));
    }
    let others = ungrouped(&tree, groups);
    if !others.is_empty() {
        template += &section(&tree, OTHERS, others.into_iter());
    }
    template += &format!("{header}Options:{header:#}\n{{options}}{{after-help}}");
    tree.help_template(template)
}

/// The visible commands that no group names.
fn ungrouped<'a>(tree: &'a Command, groups: &[Group]) -> Vec<&'a str> {
    let is_grouped = |name: &str| groups.iter().any(|group| group.commands.split(' ').any(|listed| listed == name));
    visible_names(tree).filter(|name| !is_grouped(name)).collect()
}

fn visible_names(tree: &Command) -> impl Iterator<Item = &str> {
    tree.get_subcommands().filter(|command| !command.is_hide_set()).map(Command::get_name)
}

fn section<'a>(tree: &Command, heading: &str, names: impl Iterator<Item = &'a str>) -> String {
    let header = tree.get_styles().get_header();
    let literal = tree.get_styles().get_literal();
    let name_width = visible_names(tree).map(str::len).max().unwrap_or(0);
    let indent = " ".repeat(name_width + 4);
    let mut text = format!("{header}{heading}:{header:#}\n");
    for name in names {
        let about = tree.find_subcommand(name).and_then(Command::get_about).map(ToString::to_string);
        let about = ROLE_NOTES.iter().fold(about.unwrap_or_default(), |about, note| about.replace(note, ""));
        let about = wrap(&about, WIDTH - indent.len()).join(&format!("\n{indent}"));
        text += &format!("  {literal}{name:name_width$}{literal:#}  {about}\n");
    }
    text + "\n"
}

fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < width => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_without_a_group_is_still_listed() {
        let tree = Command::new("shop")
            .subcommand(Command::new("buy").about("Buy units"))
            .subcommand(Command::new("drain").about("Avoid a node (operators)"))
            .subcommand(Command::new("inside").hide(true));
        let help = with_groups(tree, &[Group { heading: "For buyers", commands: "buy" }]).render_help().to_string();
        let expected = "For buyers:\n  buy    Buy units\n\nOther commands:\n  drain  Avoid a node\n\nOptions:\n";
        assert!(help.contains(expected), "{help}");
    }
}
