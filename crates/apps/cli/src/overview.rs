//! The list of commands in `recraft --help`, grouped by purpose. clap can only list them in one column.

use std::fmt::Write as _;

use clap::Command;

/// The everyday commands come first.
const GROUPS: [(&str, &[&str]); 5] = [
    ("Play scenarios", &["run", "list", "open", "check"]),
    ("Explore failures", &["what-if", "explore", "trace", "test"]),
    ("Put figures in documents", &["render", "link", "markdown", "embed", "film"]),
    ("Teach", &["grade", "exam", "scorm", "history"]),
    ("Reproduce measurements", &["compare", "figure-5", "combine"]),
];

/// The same program, with the groups in its help.
pub(crate) fn with_groups(program: Command) -> Command {
    let styles = program.get_styles();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let width = program.get_subcommands().map(|command| command.get_name().len()).max().unwrap_or(0);
    let mut template = String::from("{about-with-newline}\n{usage-heading} {usage}\n");
    for (title, names) in GROUPS {
        let _ = writeln!(template, "\n{header}{title}:{header:#}");
        for name in names {
            let about =
                program.find_subcommand(name).and_then(Command::get_about).cloned().unwrap_or_default();
            let _ = writeln!(template, "  {literal}{name:width$}{literal:#}  {about}");
        }
    }
    let _ = write!(template, "\n{header}Options:{header:#}\n{{options}}{{after-help}}");
    program.help_template(template)
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::GROUPS;
    use crate::Arguments;

    #[test]
    fn each_command_is_in_one_group() {
        let program = Arguments::command();
        let mut commands: Vec<&str> = program.get_subcommands().map(clap::Command::get_name).collect();
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        commands.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, commands);
    }
}
