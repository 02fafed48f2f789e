//! Evaluates `grep`, which decides whether the edit in `grep -q '^key=' FILE || echo key=value >> FILE` runs.

use super::{OriginalFiles, SimulatedDisk};
use crate::script::Command;
use crate::script::sed::{COST_PER_PATTERN, is_in_no_file, regex_without_alternatives};
use kraftlint_reading::text::{Holes as _, Slice};

impl SimulatedDisk {
    /// Returns whether `grep -q PATTERN FILE` finds a line, or `None` if that is unknown.
    pub(super) fn grep(&mut self, command: &Command, original: &mut OriginalFiles<'_>) -> Option<bool> {
        let [options @ .., pattern, name] = &*command.arguments() else { return None };
        let mut flags = String::new();
        for option in options {
            flags.push_str(option.as_str().strip_prefix('-')?);
        }
        // Other flags, such as `-v` and `-i`, may change which lines match.
        let has_unsupported_flag = flags.contains(|flag| !"Eqs".contains(flag));
        if has_unsupported_flag || !self.is_relevant(name.as_str()) {
            return None;
        }
        self.budget = self.budget.saturating_sub(COST_PER_PATTERN);
        let regex = regex_without_alternatives(pattern.slice(), flags.contains('E'))?;
        let text = self.read(name.as_str(), original)?.text;
        if text.as_str().lines().any(|line| regex.is_match(line)) {
            return Some(true);
        }

        // The pattern may still match an unknown value, or a comment in Kafka's sample file.
        let is_known = if only_matches_key(pattern.as_str()) { has_known_key } else { is_wholly_known };
        text.slice().split(b'\n').all(is_known).then_some(false)
    }
}

/// Returns `true` for a pattern such as `^node.id=`, which is assumed to match neither a value nor a comment.
fn only_matches_key(pattern: &str) -> bool {
    pattern.starts_with('^') && !pattern.contains('#') && !pattern.trim_end_matches('=').contains('=')
}

fn has_known_key(line: Slice<'_>) -> bool {
    !line.as_str().split('=').next().is_some_and(str::has_hole)
}

/// Returns `true` if the line has no hole and is from the user's files. The origin of a single character cannot be told.
fn is_wholly_known(line: Slice<'_>) -> bool {
    !line.has_hole() && (line.as_str().len() < 2 || !is_in_no_file(line))
}

#[cfg(test)]
mod tests {
    use super::only_matches_key;

    #[test]
    fn a_pattern_for_a_key_is_anchored_and_has_no_value() {
        assert!(only_matches_key("^node.id="));
        assert!(!only_matches_key("node.id="));
        assert!(!only_matches_key("^node.id=1"));
        assert!(!only_matches_key("^#node.id="));
    }
}
