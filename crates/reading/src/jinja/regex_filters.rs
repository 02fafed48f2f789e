//! Ansible's filters `regex_search` and `regex_replace`.
//!
//! Ansible uses Python's regular expressions. Where the `regex` crate is known to differ from them, the result is `None` (unknown).

use regex::{Regex, RegexBuilder};

use super::arguments::JinjaArguments;
use super::evaluator::EvaluationPass;
use super::limits::SEARCHED_BYTES_PER_STEP;
use super::traced::TEXT_BYTES_PER_UNIT;
use super::value::JinjaValue;
use crate::source::Span;

/// The maximum size of a compiled regular expression.
const MAX_REGEX_BYTES: usize = 256 * 1024;

/// The cost of compiling a regular expression.
const STEPS_PER_COMPILATION: usize = 200;

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Applies the filter `name`, which is `regex_search` or `regex_replace`.
    pub(super) fn apply_regex_filter(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let regex = self.compile_regex(arguments)?;
        let text = value.to_traced_text(place);
        let text = text.known()?;
        // In Python, `$` also matches before a trailing newline.
        if text.ends_with('\n') {
            return None;
        }

        let after_pattern = arguments.positional.get(1..)?;
        match (name, after_pattern) {
            ("regex_search", []) => match regex.find(text) {
                Some(first_match) => Some(JinjaValue::string(first_match.as_str(), place)),
                None => Some(JinjaValue::Null),
            },
            ("regex_search", [backreference]) => search_group(&regex, text, backreference.as_str()?, place),
            ("regex_replace", []) => self.replace_matches(&regex, text, "", place),
            ("regex_replace", [replacement]) => {
                self.replace_matches(&regex, text, replacement.as_str()?, place)
            }
            _ => None,
        }
    }

    /// Compiles the pattern in the first argument. Options such as `ignorecase=True` are not supported.
    pub(super) fn compile_regex(&mut self, arguments: &JinjaArguments<'t>) -> Option<Regex> {
        if !arguments.keywords.is_empty() || !self.evaluator.limits.spend(STEPS_PER_COMPILATION) {
            return None;
        }
        let pattern = arguments.positional.first()?.as_str()?;
        RegexBuilder::new(pattern).size_limit(MAX_REGEX_BYTES).build().ok()
    }

    /// Replaces all matches of `regex` in `text`, as Python's `re.sub` does.
    fn replace_matches(
        &mut self,
        regex: &Regex,
        text: &str,
        python_replacement: &str,
        place: Span,
    ) -> Option<JinjaValue> {
        let replacement = translate_replacement(python_replacement)?;
        // The cost is quadratic, because the search for each match may go to the end of the text.
        if !self.evaluator.limits.spend(text.len().saturating_mul(text.len()) / SEARCHED_BYTES_PER_STEP) {
            return None;
        }
        // Python replaces such an empty match too, but the `regex` crate skips it.
        if has_empty_match_after_match(regex, text) {
            return None;
        }

        let estimated_size = text.len().saturating_mul(replacement.len()) / TEXT_BYTES_PER_UNIT;
        if !self.evaluator.limits.check_size(estimated_size) {
            return None;
        }
        Some(JinjaValue::string(regex.replace_all(text, replacement), place))
    }
}

/// Applies `regex_search(pattern, '\1')`, which returns a list with the group, or `none` if nothing matches.
fn search_group(regex: &Regex, text: &str, backreference: &str, place: Span) -> Option<JinjaValue> {
    let group: usize = backreference.strip_prefix('\\')?.parse().ok()?;
    let Some(captures) = regex.captures(text) else { return Some(JinjaValue::Null) };
    Some(JinjaValue::list([JinjaValue::string(captures.get(group)?.as_str(), place)]))
}

/// Returns `true` if an empty match directly follows a non-empty one, as with `.*` at the end of a text.
fn has_empty_match_after_match(regex: &Regex, text: &str) -> bool {
    let mut non_empty_matches = regex.find_iter(text).filter(|current| !current.is_empty());
    non_empty_matches
        .any(|current| regex.find_at(text, current.end()).is_some_and(|next| next.end() == current.end()))
}

/// Translates Python's `\1` and `\g<name>` to `${1}` and `${name}`. Returns `None` for any other escape.
fn translate_replacement(python_replacement: &str) -> Option<String> {
    let escaped = python_replacement.replace('$', "$$");
    let mut parts = escaped.split('\\');
    let mut translated = parts.next()?.to_owned();
    for part in parts {
        let (group, rest) = match part.strip_prefix("g<") {
            Some(named) => named.split_once('>')?,
            None => part.split_at(part.bytes().take_while(u8::is_ascii_digit).count()),
        };
        if group.is_empty() {
            return None;
        }
        translated.extend(["${", group, "}", rest]);
    }
    Some(translated)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn translates_only_group_references() {
        assert_eq!(translate_replacement(r"\1:\g<port>$").as_deref(), Some("${1}:${port}$$"));
        assert_eq!(translate_replacement(r"a\n"), None);
    }
}
