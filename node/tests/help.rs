//! The lists of commands in `--help`.

#[test]
fn every_command_is_listed_once_under_a_role() {
    for mut tree in [livedrop_client::ctl::tree(), livedrop_daemon::command_line::command()] {
        let visible = tree.get_subcommands().filter(|command| !command.is_hide_set());
        let mut expected: Vec<String> = visible.map(|command| command.get_name().to_owned()).collect();
        expected.sort();

        let help = tree.render_help().to_string();
        let groups = help.split("\n\n").filter(|paragraph| paragraph.starts_with("For "));
        let entries = groups.flat_map(str::lines).filter_map(|line| line.strip_prefix("  "));
        let mut listed: Vec<&str> =
            entries.filter_map(|entry| entry.split(' ').next()).filter(|name| !name.is_empty()).collect();
        listed.sort_unstable();
        assert_eq!(listed, expected, "name each command of {} in one of its GROUPS", tree.get_name());
    }
}
