//! Shell completions and manual pages, generated from the clap command.

use std::io::{self, Write};
use std::path::Path;

use clap::Command;
use clap_complete::Shell;

/// Writes the completions for a shell.
pub fn completions(mut command: Command, shell: Shell, out: &mut impl Write) -> io::Result<()> {
    let (name, mut script) = (command.get_name().to_owned(), Vec::new());
    clap_complete::generate(shell, &mut command, name, &mut script);
    out.write_all(&script)
}

/// Writes the manual page of the command, or one page per subcommand to a folder, which is created if necessary.
///
/// The pages belong to section 8 (system administration).
pub fn man_pages(command: Command, folder: Option<&Path>, out: &mut impl Write) -> io::Result<()> {
    let Some(folder) = folder else { return clap_mangen::Man::new(command).section("8").render(out) };
    std::fs::create_dir_all(folder)?;
    let mut tree = command.disable_help_subcommand(true);
    tree.build();
    write_pages(&tree, folder)
}

fn write_pages(command: &Command, folder: &Path) -> io::Result<()> {
    clap_mangen::Man::new(command.clone()).section("8").generate_to(folder)?;
    command.get_subcommands().filter(|one| !one.is_hide_set()).try_for_each(|one| write_pages(one, folder))
}
