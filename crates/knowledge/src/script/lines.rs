//! Works out which lines of a property file a command changes, and creates the gap for such a change.

use super::sed::{LinePosition, SedCall};
use super::wrapper::program;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::text::Text;
use std::collections::BTreeSet;

/// The work budget for simulating edits, roughly in bytes. Once it is spent, the edited files are unknown.
pub(super) const EDIT_BUDGET: usize = 2_000_000;

/// Returns the gap for a command that changes `file`. The message only names the file if the command `certainly_writes`.
pub(super) fn gap_for_change(file: &Text, certainly_writes: bool) -> InputGap {
    let why = match file.as_str() {
        name if certainly_writes && name.ends_with(".properties") => {
            format!("{name} is changed before Kafka starts")
        }
        _ => "this command may edit the configuration before Kafka starts".to_owned(),
    };
    InputGap::new(file.place(), GapCause::StartScript, why)
}

/// Returns the lines that the `sed` or `envsubst` call in `words` removes from `lines` or adds to them, or `None` if they are unknown.
pub(super) fn lines_changed_by(
    words: &[Text],
    lines: &BTreeSet<String>,
    work: &mut usize,
) -> Option<Vec<String>> {
    let (first, rest) = words.split_first()?;
    if program(first) == "envsubst" {
        return Some(lines.iter().filter(|line| line.contains('$')).cloned().collect());
    }
    let mut commands = SedCall::new(&Vec::from_iter(rest)).compile(work)?;
    let mut changed = Vec::new();
    for line in lines {
        let mut out = Text::empty_at(first.span());
        // The order of the lines is unknown, so each is treated as the last line.
        commands.cycle(Text::decoded(line, first.span()).slice(), LinePosition::Last, work, &mut out)?;
        // An unchanged line is no difference. A line that is not printed was removed.
        let mut differences: Vec<&str> = out.as_str().lines().collect();
        match differences.iter().position(|printed| printed == line) {
            Some(kept) => _ = differences.remove(kept),
            None => differences.push(line),
        }
        changed.extend(differences.into_iter().map(str::to_owned));
    }
    Some(changed)
}

/// Returns the key of a line in a property file, without backslashes.
pub(super) fn key_of(line: &str) -> String {
    line.trim_start().split(['=', ':', ' ', '\t']).next().unwrap_or_default().replace('\\', "")
}

/// Returns `true` if `line` has the form `key=value`, with a key that is one word.
pub(super) fn is_setting(line: &str) -> bool {
    line.split_once('=').is_some_and(|(key, _)| !key.trim().is_empty() && !key.trim().contains(' '))
}
