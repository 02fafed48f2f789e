//! The lines of a property file that a command changes.

use super::sed::SedCall;
use super::wrapper::program;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::text::Text;
use std::collections::BTreeSet;

/// How many bytes are handled before all files count as unknown.
pub(super) const WORK: usize = 2_000_000;

/// Says that a command changes `file`. `is_evident`: it certainly writes, if it runs.
pub(super) fn changed(file: &Text, is_evident: bool) -> InputGap {
    let why = match file.as_str() {
        name if is_evident && name.ends_with(".properties") => {
            format!("{name} is changed before Kafka starts")
        }
        _ => "this command may edit the configuration before Kafka starts".to_owned(),
    };
    InputGap::new(file.place(), GapCause::StartScript, why)
}

/// Those of `lines` that a call of `sed` or `envsubst` removes, and the lines that it adds.
pub(super) fn changed_by(words: &[Text], lines: &BTreeSet<String>, work: &mut usize) -> Option<Vec<String>> {
    let (first, rest) = words.split_first()?;
    if program(first) == "envsubst" {
        return Some(lines.iter().filter(|line| line.contains('$')).cloned().collect());
    }
    let mut steps = SedCall::new(&Vec::from_iter(rest)).steps(work)?;
    let mut changed = Vec::new();
    for line in lines {
        let mut out = Text::at(first.span());
        // Any of them may be the last.
        steps.cycle(Text::decoded(line, first.span()).slice(), true, true, work, &mut out)?;
        let mut new: Vec<&str> = out.as_str().lines().collect();
        match new.iter().position(|new| new == line) {
            Some(kept) => _ = new.remove(kept),
            None => new.push(line),
        }
        changed.extend(new.into_iter().map(str::to_owned));
    }
    Some(changed)
}

pub(super) fn key_of(line: &str) -> String {
    line.trim_start().split(['=', ':', ' ', '\t']).next().unwrap_or_default().replace('\\', "")
}

pub(super) fn is_setting(line: &str) -> bool {
    line.split_once('=').is_some_and(|(key, _)| !key.trim().is_empty() && !key.trim().contains(' '))
}
