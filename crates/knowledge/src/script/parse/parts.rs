//! Parts of a value, if commands are repeated: `${POD#kafka-}`, `${POD//[^0-9]/}`, `${POD: -1}`, and the
//! groups of `[[ $POD =~ -([0-9]+)$ ]]`.

use super::{MAX_DEPTH, Parser};
use crate::script::pattern::ShellPattern;
use crate::script::sed::{self, COST_PER_PATTERN};
use kraftlint_reading::text::{Slice, Text};

/// Longer patterns are unknown, and so are replacements in longer values.
pub(super) const MAX_PATTERN_LENGTH: usize = 128;

/// The groups of a match that are kept, as variables with these names.
const GROUPS: [&str; 4] = ["BASH_REMATCH[0]", "BASH_REMATCH[1]", "BASH_REMATCH[2]", "BASH_REMATCH[3]"];

impl Parser<'_, '_, '_> {
    /// Returns what is left of `value` after `operation`, which is all that follows the name in `${…}`.
    pub(super) fn part_of(&mut self, value: &Text, operation: Slice<'_>) -> Option<Text> {
        // `NAME=value` can be split even if the value is unknown.
        match (operation.as_str(), value.slice().split_once(b'=').filter(|(name, _)| !name.has_hole())) {
            ("%%=*", Some((name, _))) => return Some(name.to_text()),
            ("#*=", Some((_, rest))) => return Some(rest.to_text()),
            _ => {}
        }
        let (text, written) = (value.known_str()?, operation.as_str());
        let has_command = written.contains('`') || written.contains("$(");
        // The offsets below count bytes, so the value must be ASCII.
        if !text.is_ascii() || has_command || self.depth >= MAX_DEPTH {
            return None;
        }
        let place = self.state.place_of_result(value, operation.span());
        match written {
            ",," => return Some(Text::decoded(text.to_ascii_lowercase(), place)),
            "^^" => return Some(Text::decoded(text.to_ascii_uppercase(), place)),
            _ => {}
        }
        let sign =
            ["##", "#", "%%", "%", "//", "/", ":"].into_iter().find(|sign| written.starts_with(sign))?;
        let operand = operation.range(sign.len()..written.len());

        // `##` and `%%` remove the longest match, and `//` replaces every match.
        let is_doubled = sign.len() == 2;
        let match_length =
            |lengths: Vec<usize>| *if is_doubled { lengths.last() } else { lengths.first() }.unwrap_or(&0);
        let kept = match sign {
            "#" | "##" => match_length(self.parse_pattern(operand, text.len())?.prefixes(text))..text.len(),
            "%" | "%%" => {
                0..text.len() - match_length(self.parse_pattern(operand, text.len())?.suffixes(text))
            }
            ":" => self.substring(operand, text.len())?,
            _ => return Some(Text::decoded(self.replace_pattern(text, operand, is_doubled)?, place)),
        };
        Some(value.slice().range(kept).to_text())
    }

    /// Returns the range that `OFFSET` or `OFFSET:LENGTH` selects in a text of `size` bytes. Negative numbers count from the end.
    fn substring(&mut self, operand: Slice<'_>, size: usize) -> Option<std::ops::Range<usize>> {
        // `${NAME:-1}` has a default, not an offset.
        if operand.as_str().starts_with(['-', '+', '=', '?']) {
            return None;
        }
        let mut position = |expression: Slice<'_>, start: usize| {
            let number =
                if expression.is_empty() { 0 } else { isize::try_from(self.compute(expression)?).ok()? };
            let base = if number < 0 { size } else { start };
            Some(base.checked_add_signed(number)?.min(size))
        };
        let Some((offset, length)) = operand.split_once(b':') else {
            return Some(position(operand, 0)?..size);
        };
        let start = position(offset, 0)?;
        let end = position(length, start)?;
        (start <= end).then_some(start..end)
    }

    /// Applies the `PATTERN/REPLACEMENT` in `operand` to the first match in `text`, or to all matches if `is_global`.
    fn replace_pattern(&mut self, text: &str, operand: Slice<'_>, is_global: bool) -> Option<String> {
        // `${NAME/#a/b}` and `${NAME/%a/b}` anchor the pattern. Neither they nor a pattern that begins with `/` are evaluated.
        let has_unsupported_start = operand.as_str().starts_with(['#', '%', '/']);
        if text.is_empty() || text.len() > MAX_PATTERN_LENGTH || has_unsupported_start {
            return None;
        }
        let (pattern, replacement) = operand.split_once(b'/').unwrap_or((operand, operand.range(0..0)));
        let pattern = self.parse_pattern(pattern, text.len() * text.len())?;
        let replacement = self.expand_operand(replacement)?;

        let (mut result, mut rest) = (String::new(), text);
        while !rest.is_empty() {
            let length = pattern.prefixes(rest).pop().unwrap_or(0);
            result += if length > 0 { &replacement } else { rest.get(..1)? };
            rest = rest.get(length.max(1)..)?;
            if length > 0 && !is_global {
                break;
            }
        }
        Some(result + rest)
    }

    /// Parses a pattern, and charges the budget for matching it against this many `bytes`.
    fn parse_pattern(&mut self, written: Slice<'_>, bytes: usize) -> Option<ShellPattern> {
        let pattern = self.expand_operand(written)?;
        self.state.charge_budget(bytes * pattern.len());
        ShellPattern::parse(&pattern)
    }

    /// Expands the variables in an operand. Returns `None` if quotes or escapes could affect its meaning.
    fn expand_operand(&mut self, written: Slice<'_>) -> Option<String> {
        let mut result = String::new();
        // The parts alternate, and the first is outside of quotes.
        let mut is_quoted = true;
        for part in written.split(b'"') {
            is_quoted = !is_quoted;
            let expanded = self.expand_text(part);
            if part.as_str().contains('\\') || (is_quoted && expanded.as_str().contains(['*', '?', '['])) {
                return None;
            }
            result += expanded.known_str()?;
        }
        let has_unclosed_quote = is_quoted;
        if has_unclosed_quote || result.len() > MAX_PATTERN_LENGTH || result.contains(['\'', '\\', '&', '~'])
        {
            return None;
        }
        Some(result)
    }

    /// Evaluates the `=~` that has just been read in a test, and sets the groups in `BASH_REMATCH`.
    pub(super) fn match_regex(&mut self) {
        let groups = self.regex_groups();
        self.repetition.has_matched = groups.as_ref().map(|groups| !groups.is_empty());

        let mut groups = groups.into_iter().flatten();
        for name in GROUPS {
            match groups.next() {
                Some(text) => self.state.set_text(name, &text),
                None => self.state.set_unknown(name),
            }
        }
    }

    /// Returns the groups of the match, which are empty if there is none. Only a lone `[[ WORD =~ REGEX ]]` is evaluated.
    fn regex_groups(&mut self) -> Option<Vec<Text>> {
        let [_, subject, _] = self.words.as_slice() else { return None };
        let rest = self.rest().strip_prefix(' ')?;
        let length = rest.bytes().take(MAX_PATTERN_LENGTH).position(|byte| byte == b' ')?;
        let (written, after) = rest.split_at_checked(length)?;
        let is_literal = !written.trim_end_matches('$').contains(['$', '`', '"', '\'', '\\']);
        let is_only_test = self.operators.is_empty() && after.starts_with(" ]]");
        if !is_only_test || !is_literal || !self.state.charge_budget(COST_PER_PATTERN) {
            return None;
        }

        let text = subject.text.known_str()?;
        let regex = sed::regex_without_alternatives(
            self.source.range(self.offset + 1..self.offset + 1 + length),
            true,
        )?;
        let Some(groups) = regex.captures(text) else { return Some(Vec::new()) };
        groups.iter().map(|group| Some(subject.text.slice().range(group?.range()).to_text())).collect()
    }
}
