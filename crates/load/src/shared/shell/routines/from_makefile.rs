//! Builds a routine for each target of a makefile.

use super::routine::{Routine, RoutinePurpose};
use super::session::{RoutineStep, ShellSession};
use kraftlint_knowledge::script::{Command, Script, makefile};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::text::Text;

/// Returns a routine for each rule of a makefile. `script` has the commands of all recipes, and `code` is the text without comments.
pub(crate) fn from_make_targets(
    sources: &Sources,
    file: FileId,
    script: &Script,
    code: &Text,
) -> Vec<Routine> {
    let has_one_shell = makefile::has_one_shell(code.slice());
    let mut commands = script.commands.iter().peekable();
    let mut targets: Vec<Routine> = Vec::new();
    let mut line_end = 0;

    for line in code.as_str().split_inclusive('\n') {
        let place = Span::new(file, line_end..line_end + line.len());
        line_end += line.len();

        if let Some((name, prerequisites)) = parse_rule(line) {
            let prerequisites = prerequisites.split_whitespace().map(str::to_owned).collect();
            targets.push(Routine {
                prerequisites,
                place,
                ..Routine::new(sources, file, name, RoutinePurpose::Unknown)
            });
        } else if line.starts_with('\t')
            && let Some(target) = targets.last_mut()
        {
            // A line that starts with a tab is a part of the latest target's recipe.
            target.place = target.place.cover(place);
        }
        // A backslash continues the line, so its commands are only complete at the end of a later one.
        if line.trim_end().ends_with('\\') {
            continue;
        }

        let Some(target) = targets.last_mut() else { continue };
        let mut line_script = Script::default();
        while let Some(command) = commands.next_if(|command| ends_by(command, line_end)) {
            line_script.commands.push(command.clone());
        }

        // Without `.ONESHELL`, make starts a new shell for each line.
        if !has_one_shell || target.shells.is_empty() {
            target.shells.push(ShellSession { origin: CommandOrigin::Target, ..ShellSession::default() });
        }
        if let Some(shell) = target.shells.last_mut() {
            shell.steps.push(RoutineStep::from_script(line_script));
        }
    }
    targets
}

/// Returns `true` if no word of `command` ends after the byte `offset`.
///
/// All words are tested, because any of them may come from a variable that is defined further up.
fn ends_by(command: &Command, offset: usize) -> bool {
    command.words.iter().all(|word| word.span.range().end <= offset)
}

/// Splits a line such as `deploy: pull stop` into the target and its prerequisites. A recipe after a semicolon is ignored.
fn parse_rule(line: &str) -> Option<(&str, &str)> {
    let line = line.split(';').next()?;
    // Recipes, special targets such as `.PHONY`, and assignments such as `A := b` may contain a colon, too.
    if line.starts_with(char::is_whitespace) || line.starts_with('.') || line.contains('=') {
        return None;
    }
    line.split_once(':').map(|(target, prerequisites)| (target.trim(), prerequisites))
}

#[cfg(test)]
mod tests {
    use super::parse_rule;

    #[test]
    fn only_accepts_rules() {
        assert_eq!(parse_rule("deploy: pull stop; echo a=b"), Some(("deploy", " pull stop")));
        for line in [".PHONY: deploy", "A := b", "\tscp a host:b"] {
            assert_eq!(parse_rule(line), None);
        }
    }
}
