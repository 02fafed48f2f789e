//! Replaces variable references such as `$X` and `${X:-word}` in a string, as Compose does.
//!
//! This follows compose-go v2.16.2 (`template/template.go`), including its quirks, so that kraftlint reports exactly what Compose rejects.
//! The caller decides which variables exist. This module only sees scalars, not YAML.

use std::ops::Range;

use crate::interpolation_syntax::{
    ReferenceOperator, ReferenceOperatorKind, find_closing_brace, name_length,
};
use crate::source::Span;
use crate::text::{HOLE, Slice, Text, ValueEncoding, VariableReference};

/// The maximum nesting of references, as in `${A:-${B:-…}}`. Deeper words become holes.
const MAX_DEPTH: u32 = 64;

/// What is known about a variable.
#[derive(Debug, Clone, Copy)]
pub enum VariableValue<'v> {
    /// The variable has this value, which may be empty or have holes.
    Set(&'v Text),
    /// The variable has no value.
    Unset,
    /// The variable may or may not have a value.
    Unknown,
}

/// What a variable without a value or default is replaced with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UnsetReplacement {
    /// An empty string, as in Compose. Use this if all variables are known.
    Empty,
    /// A hole, because the `.env` file that sets the variable may be missing.
    Hole,
}

/// A problem with a variable reference.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InterpolationProblem {
    /// The location of the reference.
    pub span: Span,
    /// What is wrong with the reference.
    pub kind: InterpolationProblemKind,
}

/// The kinds of [`InterpolationProblem`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum InterpolationProblemKind {
    /// `${` is followed by no name, by an invalid operator, or by no `}` on its line. Compose rejects the string.
    Invalid,
    /// A variable without a value is used without a default. Compose warns and uses an empty string.
    Unset {
        /// The name of the variable.
        name: String,
    },
    /// The variable in `${X:?…}` or `${X?…}` has no value. Compose rejects the string.
    ///
    /// With [`UnsetReplacement::Hole`], a value may still come from elsewhere, unless `empty` is `true`.
    Required {
        /// The name of the variable.
        name: String,
        /// The message after the `?`, which may be empty.
        message: String,
        /// Whether the variable is set to an empty string, as opposed to unset.
        empty: bool,
    },
}

/// A string with its variables replaced.
#[derive(Debug, Clone)]
pub struct InterpolatedText {
    /// The result, with a hole for each reference that Compose would reject.
    pub text: Text,
    /// The problems, in text order.
    pub problems: Vec<InterpolationProblem>,
}

impl InterpolatedText {
    /// Returns `true` if Compose rejects the string, provided that it was interpolated with [`UnsetReplacement::Empty`].
    pub fn is_refused(&self) -> bool {
        self.problems.iter().any(|problem| !matches!(problem.kind, InterpolationProblemKind::Unset { .. }))
    }
}

/// Replaces the variables in `text` with their values from `lookup`.
///
/// Literal text and defaults keep their locations. An inserted value points to the variable's definition and records the reference.
/// A hole points to the reference.
pub fn interpolate<'v>(
    text: Slice<'_>,
    lookup: &dyn Fn(&str) -> VariableValue<'v>,
    unset: UnsetReplacement,
) -> InterpolatedText {
    let is_whole_text = text.bounds() == (0..text.text().as_str().len());
    let mut output = Text::empty_at(if is_whole_text { text.text().place() } else { text.span() });

    let mut interpolator =
        Interpolator { source: text, lookup, unset, unused_word_depth: 0, problems: Vec::new() };
    interpolator.expand(0..text.as_str().len(), 0, &mut output);
    InterpolatedText { text: output, problems: interpolator.problems }
}

/// Returns `true` if each `$` in `text` starts a simple `${NAME}` whose variable is set.
///
/// [`interpolate`] finds no problem in such a text, so a caller that only looks for problems can skip it.
pub(crate) fn has_only_set_variables(text: &str, is_set: impl Fn(&str) -> bool) -> bool {
    text.split('$').skip(1).all(|after_dollar| {
        let braced = after_dollar.strip_prefix('{').and_then(|rest| rest.split_once('}'));
        let name = braced.map_or("", |(name, _)| name);
        let has_only_name_chars = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
        has_only_name_chars && !name.starts_with(|c: char| c.is_ascii_digit()) && is_set(name)
    })
}

/// The state of a variable, as an operator sees it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Presence {
    Present,
    /// The variable is set to an empty string, and the operator has a colon.
    Empty,
    Unset,
    Unknown,
}

impl Presence {
    fn new(value: VariableValue<'_>, operator: ReferenceOperator) -> Presence {
        match value {
            VariableValue::Unset => Presence::Unset,
            VariableValue::Unknown => Presence::Unknown,
            VariableValue::Set(_) if !operator.has_colon => Presence::Present,
            VariableValue::Set(text) if text.as_str().is_empty() => Presence::Empty,
            // A value that consists of holes may be empty.
            VariableValue::Set(text) if text.as_str().chars().all(|c| c == HOLE) => Presence::Unknown,
            VariableValue::Set(_) => Presence::Present,
        }
    }
}

/// The offsets of the end of a line and of its last `}`. They are cached, so that many `${` on one line need only one search.
#[derive(Clone, Copy)]
struct LineBounds {
    end: usize,
    last_brace: Option<usize>,
}

/// The state of one call of [`interpolate`]. All offsets and ranges refer to `source`.
struct Interpolator<'a, 'v> {
    source: Slice<'a>,
    lookup: &'a dyn Fn(&str) -> VariableValue<'v>,
    unset: UnsetReplacement,
    /// The number of enclosing words that do not take effect, such as the default of a set variable. Problems in them are not reported.
    unused_word_depth: u32,
    problems: Vec<InterpolationProblem>,
}

impl Interpolator<'_, '_> {
    /// Appends the text in `range` to `output`, with its variables replaced.
    fn expand(&mut self, range: Range<usize>, depth: u32, output: &mut Text) {
        if depth > MAX_DEPTH {
            output.push_hole(self.span(range));
            return;
        }

        let Range { start, end } = range;
        let (mut literal_start, mut position) = (start, start);
        let mut line = LineBounds { end: start, last_brace: None };
        while let Some(offset) = self.text(position..end).find('$') {
            let dollar = position + offset;
            position = dollar + 1;
            let rest = self.text(position..end);
            let name_end = position + name_length(rest);

            if rest.starts_with('$') {
                self.push_literal(literal_start..dollar, output);
                position += 1;
                output.push_decoded("$", self.span(dollar..position));
            } else if rest.starts_with('{') {
                self.push_literal(literal_start..dollar, output);
                if dollar >= line.end {
                    line = self.first_line_bounds(dollar..end);
                }
                position = self.expand_braced(dollar..end, line, depth, output);
            } else if name_end > position {
                self.push_literal(literal_start..dollar, output);
                self.expand_variable(self.reference(dollar..name_end, position..name_end), output);
                position = name_end;
            } else {
                // Any other `$`, as in `$1`, is literal text.
                continue;
            }
            literal_start = position;
        }
        self.push_literal(literal_start..end, output);
    }

    /// Expands the `${…}` at the start of `range`, and returns the offset after it.
    fn expand_braced(
        &mut self,
        range: Range<usize>,
        line: LineBounds,
        depth: u32,
        output: &mut Text,
    ) -> usize {
        let dollar = range.start;
        let name_start = dollar + "${".len();
        let name_end = name_start + name_length(self.text(name_start..range.end));
        if name_end == name_start {
            return self.skip_invalid(dollar, name_end, line, output);
        }

        let after_name = self.text(name_end..range.end);
        if after_name.starts_with('}') {
            let end = name_end + 1;
            self.expand_variable(self.reference(dollar..end, name_start..name_end), output);
            return end;
        }

        let Some(operator) = ReferenceOperator::parse(after_name) else {
            return self.skip_invalid(dollar, name_end, line, output);
        };
        let word_start = name_end + operator.length();
        let Some(last_brace) = line.last_brace.filter(|brace| *brace >= word_start) else {
            return self.skip_invalid(dollar, name_end, line, output);
        };

        // If the braces do not balance, compose-go extends the reference to the last `}` of the line.
        let balanced = find_closing_brace(self.text(dollar..last_brace + 1));
        let closing_brace = balanced.map_or(last_brace, |offset| dollar + offset);
        let reference = self.reference(dollar..closing_brace + 1, name_start..name_end);
        self.apply_operator(reference, operator, word_start..closing_brace, depth, output);
        closing_brace + 1
    }

    /// Reports an invalid `${…`, replaces it with a hole, and returns the offset after it.
    ///
    /// The hole reaches to the next `}` on the line, or to `name_end` if there is none.
    fn skip_invalid(&mut self, dollar: usize, name_end: usize, line: LineBounds, output: &mut Text) -> usize {
        let end = if let Some(last_brace) = line.last_brace
            && last_brace > dollar
            && let Some(offset) = self.text(dollar..last_brace + 1).find('}')
        {
            dollar + offset + 1
        } else {
            name_end
        };

        let span = self.span(dollar..end);
        // An unknown part could make the reference valid.
        if !self.text(dollar..end).contains(HOLE) {
            self.report(span, InterpolationProblemKind::Invalid);
        }
        output.push_hole(span);
        end
    }

    /// Expands `$X` or `${X}`.
    fn expand_variable(&mut self, reference: VariableReference, output: &mut Text) {
        match (self.lookup)(&reference.name) {
            VariableValue::Set(text) => output.push_variable_value(text.slice(), reference),
            VariableValue::Unknown => output.push_hole(reference.span),
            VariableValue::Unset => {
                if self.unset == UnsetReplacement::Hole {
                    output.push_hole(reference.span);
                }
                self.report(reference.span, InterpolationProblemKind::Unset { name: reference.name.into() });
            }
        }
    }

    /// Expands a reference with an operator, such as `${X:-word}`.
    fn apply_operator(
        &mut self,
        reference: VariableReference,
        operator: ReferenceOperator,
        word: Range<usize>,
        depth: u32,
        output: &mut Text,
    ) {
        use ReferenceOperatorKind::{Alternative, Default, Required};

        let value = (self.lookup)(&reference.name);
        let presence = Presence::new(value, operator);
        match (operator.kind, presence) {
            (Default, Presence::Empty | Presence::Unset) | (Alternative, Presence::Present) => {
                self.expand(word, depth + 1, output);
            }
            (Required, Presence::Empty | Presence::Unset) => {
                let message = self.expand_separately(word, depth + 1);
                output.push_hole(reference.span);
                let kind = InterpolationProblemKind::Required {
                    name: reference.name.into(),
                    message: message.as_str().to_owned(),
                    empty: presence == Presence::Empty,
                };
                self.report(reference.span, kind);
            }
            (Default | Required, Presence::Present) => {
                self.expand_unused(word, depth + 1);
                if let VariableValue::Set(text) = value {
                    output.push_variable_value(text.slice(), reference);
                }
            }
            (Alternative, Presence::Empty | Presence::Unset) => self.expand_unused(word, depth + 1),
            (_, Presence::Unknown) => {
                self.expand_unused(word, depth + 1);
                output.push_hole(reference.span);
            }
        }
    }

    /// Expands a word that does not take effect, and discards the result and the problems. `lookup` still sees the word's variables.
    fn expand_unused(&mut self, word: Range<usize>, depth: u32) {
        self.unused_word_depth += 1;
        self.expand_separately(word, depth);
        self.unused_word_depth -= 1;
    }

    fn expand_separately(&mut self, word: Range<usize>, depth: u32) -> Text {
        let mut output = Text::empty_at(self.span(word.clone()));
        self.expand(word, depth, &mut output);
        output
    }

    /// Copies `range` to `output`, and records that an edit of that text must write `$` as `$$`.
    fn push_literal(&self, range: Range<usize>, output: &mut Text) {
        if !range.is_empty() {
            output.push_with_encoding(self.source.range(range), |encoding| ValueEncoding {
                is_interpolated: true,
                ..encoding
            });
        }
    }

    fn report(&mut self, span: Span, kind: InterpolationProblemKind) {
        if self.unused_word_depth == 0 {
            self.problems.push(InterpolationProblem { span, kind });
        }
    }

    fn first_line_bounds(&self, range: Range<usize>) -> LineBounds {
        let start = range.start;
        let text = self.text(range);
        let line = text.split_once('\n').map_or(text, |(line, _)| line);
        LineBounds { end: start + line.len(), last_brace: line.rfind('}').map(|offset| start + offset) }
    }

    fn reference(&self, whole: Range<usize>, name: Range<usize>) -> VariableReference {
        VariableReference { span: self.span(whole), name: self.text(name).into() }
    }

    fn text(&self, range: Range<usize>) -> &str {
        self.source.as_str().get(range).unwrap_or("")
    }

    fn span(&self, range: Range<usize>) -> Span {
        self.source.range(range).span()
    }
}

#[cfg(test)]
mod tests {
    use crate::hash::HashMap;

    use super::*;
    use crate::source::FileId;
    use crate::text::FileGrammar;

    const PLAIN: ValueEncoding =
        ValueEncoding { base: FileGrammar::YamlPlain, is_interpolated: false, properties: None };

    fn text(s: &str) -> Text {
        Text::literal(s, Span::new(FileId(0), 100..100 + s.len()), PLAIN)
    }

    fn run(input: &str, env: &[(&str, &str)], unset: UnsetReplacement) -> InterpolatedText {
        let env: HashMap<&str, Text> = env
            .iter()
            .map(|(k, v)| {
                (*k, Text::literal(*v, Span::new(FileId(1), 7..7 + v.len()), ValueEncoding::default()))
            })
            .collect();
        let lookup = |name: &str| env.get(name).map_or(VariableValue::Unset, VariableValue::Set);
        interpolate(text(input).slice(), &lookup, unset)
    }

    /// Checks each recorded case in `lines` against compose-go's result.
    fn replay(lines: &str) {
        let mut count = 0;
        for line in lines.lines() {
            let case: serde_json::Value = serde_json::from_str(line).unwrap();
            let input = case["in"].as_str().unwrap();
            let env: Vec<(&str, &str)> = case["env"]
                .as_object()
                .unwrap()
                .iter()
                .map(|(k, v)| (k.as_str(), v.as_str().unwrap()))
                .collect();
            let got = run(input, &env, UnsetReplacement::Empty);
            assert_eq!(!got.is_refused(), case["ok"].as_bool().unwrap(), "{input:?}");
            if let Some(out) = case["out"].as_str() {
                assert_eq!(got.text.as_str(), out, "{input:?}");
            }
            for span in got
                .text
                .slice()
                .variable_references()
                .map(|u| u.span)
                .chain(got.problems.iter().map(|p| p.span))
            {
                assert!(span.start >= 100 && span.end as usize <= 100 + input.len(), "{input:?}");
                assert!(input.is_char_boundary(span.start as usize - 100), "{input:?}");
            }
            let is_set = |name: &str| env.iter().any(|(known, _)| *known == name);
            assert!(!has_only_set_variables(input, is_set) || got.problems.is_empty(), "{input:?}");
            count += 1;
        }
        assert!(count > 200);
    }

    #[test]
    fn agrees_with_compose_go() {
        replay(include_str!("../../../testcases/oracle/interpolation.jsonl"));
    }

    #[test]
    fn every_part_keeps_its_location() {
        let got = run("a${X}b$$${U:-d$Y}", &[("X", "value"), ("Y", "y")], UnsetReplacement::Empty).text;
        assert_eq!(got.as_str(), "avalueb$dy");
        let at = |range| got.slice().range(range).spans();
        assert_eq!(at(0..1), [Span::new(FileId(0), 100..101)]);
        assert_eq!(at(2..4), [Span::new(FileId(1), 8..10)], "inside the variable's value");
        assert_eq!(at(7..8), [Span::new(FileId(0), 106..108)], "$$");
        assert_eq!(at(8..9), [Span::new(FileId(0), 113..114)], "a default is in the file itself");
        assert_eq!(got.slice().range(8..9).variable_references().count(), 0);
        let uses: Vec<_> = got.slice().variable_references().map(|u| (u.span.range(), &*u.name)).collect();
        assert_eq!(uses, [(101..105, "X"), (114..116, "Y")]);
        assert_eq!(got.edit(8..9, "$").map(|e| e.replacement).as_deref(), Some("$$"));
        assert!(got.edit(7..8, "x").is_none());
    }

    #[test]
    fn unset_variables_leave_holes() {
        let shown = |s: &str| {
            run(s, &[("E", ""), ("S", "v")], UnsetReplacement::Hole).text.as_str().replace(HOLE, "?")
        };
        assert_eq!(shown("PLAINTEXT://${H}:9092"), "PLAINTEXT://?:9092");
        assert_eq!(shown("$U ${U:-d} ${U-d} <${U:+w}> <${U+w}> ${U:?m} ${U?m}"), "? d d <> <> ? ?");
        assert_eq!(shown("<$E> ${E:-d} <${E-d}> <${E:+w}> ${E+w} <${E?m}> ${S:+w}"), "<> d <> <> w <> w");
        let hole = run("${H} ", &[], UnsetReplacement::Hole).text;
        assert_eq!(hole.slice().range(0..3).span(), Span::new(FileId(0), 100..104));
    }

    #[test]
    fn unknown_is_neither_set_nor_unset() {
        let t = text("$A ${A} ${A:-d} ${A-d} ${A:+w} ${A+w} ${A:?m} ${A?m}");
        let got = interpolate(t.slice(), &|_| VariableValue::Unknown, UnsetReplacement::Empty);
        assert_eq!(got.text.as_str().replace(HOLE, "?"), "? ? ? ? ? ? ? ?");
        assert!(got.problems.is_empty());
        let hole = Text::hole(Span::new(FileId(1), 0..4));
        let got = interpolate(t.slice(), &|_| VariableValue::Set(&hole), UnsetReplacement::Empty);
        assert_eq!(got.text.as_str().replace(HOLE, "?"), "? ? ? ? ? w ? ?");
    }

    #[test]
    fn problems_point_to_their_references() {
        let got =
            run("x${1} ${U} ${U:?say $S} ${E:-${N:?}}", &[("S", "so"), ("E", "")], UnsetReplacement::Empty);
        let all: Vec<_> = got.problems.iter().map(|p| (p.span.range(), &p.kind)).collect();
        let required = |name: &str, message: &str| InterpolationProblemKind::Required {
            name: name.into(),
            message: message.into(),
            empty: false,
        };
        assert_eq!(
            all,
            [
                (101..105, &InterpolationProblemKind::Invalid),
                (106..110, &InterpolationProblemKind::Unset { name: "U".into() }),
                (111..123, &required("U", "say so")),
                (129..135, &required("N", "")),
            ]
        );
        let unused = run("${S:-${N:?} ${1}}", &[("S", "v")], UnsetReplacement::Empty);
        assert!(unused.problems.is_empty());
    }

    #[test]
    fn long_hostile_input_ends_like_short_input() {
        for part in ["${A:-", "${A:-{}", "${", "${A:-x}", "{}$}", "${A:-${!", "$", "${A"] {
            for (end, unset) in [("", UnsetReplacement::Hole), ("}", UnsetReplacement::Empty)] {
                let [short, long] = [200, 40_000].map(|count| run(&(part.repeat(count) + end), &[], unset));
                assert_eq!(long.is_refused(), short.is_refused(), "{part}{end}");
                let variables = 40_000 * part.matches('$').count();
                assert!(long.problems.len() <= variables, "{part}{end} was read more than once");
            }
        }
        assert_eq!(
            run(&"${A:-x}".repeat(40_000), &[], UnsetReplacement::Empty).text.as_str(),
            "x".repeat(40_000)
        );
    }
}
