//! Parses the commands in a `sed` script.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// One command of a script, with patterns of the type `P`.
pub(super) struct SedInstruction<'s, P> {
    pub(super) address: SedAddress<P>,
    pub(super) action: SedAction<'s, P>,
    /// The span of the whole script that contains the command.
    pub(super) script_span: Span,
    /// The address has selected at least one line so far.
    pub(super) has_matched: bool,
}

impl<'s, P> SedInstruction<'s, P> {
    /// Consumes the first command in `rest`. `compile` gets each pattern as it is written, and its delimiter.
    pub(super) fn parse(
        rest: &mut Slice<'s>,
        compile: impl Fn(Slice<'s>, char) -> Option<P>,
    ) -> Option<Self> {
        let script_span = rest.text().span();
        skip(rest, &[' ', '\t', '\n']);
        let address = if rest.as_str().starts_with('/') {
            take_char(rest);
            SedAddress::Matching(compile(take_until(rest, '/')?, '/')?)
        } else if rest.as_str().starts_with('$') {
            take_char(rest);
            SedAddress::Last
        } else {
            SedAddress::All
        };

        skip(rest, &[' ']);
        let action = match take_char(rest)? {
            's' => {
                let delimiter = take_char(rest).filter(char::is_ascii_punctuation)?;
                let pattern = compile(take_until(rest, delimiter)?, delimiter)?;
                let replacement = take_until(rest, delimiter)?;
                SedAction::Substitute { pattern, replacement, is_global: skip(rest, &['g']) }
            }
            'd' => SedAction::Delete,
            'a' => SedAction::Append(take_added_line(rest)?),
            'c' => SedAction::Change(take_added_line(rest)?),
            _ => return None,
        };
        Some(SedInstruction { address, action, script_span, has_matched: false })
    }
}

/// The lines to which a command applies.
pub(super) enum SedAddress<P> {
    All,
    /// `$`
    Last,
    /// `/PATTERN/`
    Matching(P),
}

/// What a command does with a selected line.
pub(super) enum SedAction<'s, P> {
    /// `s/PATTERN/REPLACEMENT/`, with the flag `g` if `is_global` is set.
    Substitute { pattern: P, replacement: Slice<'s>, is_global: bool },
    /// `d`
    Delete,
    /// `a TEXT`
    Append(Slice<'s>),
    /// `c TEXT`
    Change(Slice<'s>),
}

/// Returns the patterns that `script` replaces in all lines: `localhost:9092` for `s|localhost:9092|…|`.
pub(in crate::script) fn replaced_patterns(script: &Text) -> Vec<String> {
    let (mut rest, mut patterns) = (script.slice(), Vec::new());
    while let Some(instruction) = SedInstruction::parse(&mut rest, |pattern, _| Some(pattern)) {
        if let (SedAddress::All, SedAction::Substitute { pattern, .. }) =
            (instruction.address, instruction.action)
        {
            patterns.push(pattern.as_str().to_owned());
        }
        if !skip_separator(&mut rest) {
            break;
        }
    }
    patterns
}

/// Consumes the separator after a command. Returns `false` if something else follows, such as an unknown flag.
pub(super) fn skip_separator(rest: &mut Slice<'_>) -> bool {
    skip(rest, &[' ']);
    skip(rest, &[';', '\n']) || rest.is_empty()
}

/// Consumes the text of `a` or `c`, which is the rest of the script. Returns `None` unless it is one line without escapes.
fn take_added_line<'s>(rest: &mut Slice<'s>) -> Option<Slice<'s>> {
    skip(rest, &[' ', '\t']);
    // The text may follow a backslash, on the same line or on the next: `a\node.id=1`.
    if let Some(prefix) = ["\\\n", "\\"].into_iter().find(|prefix| rest.as_str().starts_with(prefix)) {
        take(rest, prefix.len());
    }
    let line = std::mem::replace(rest, rest.range(0..0));
    (!line.is_empty() && !line.as_str().contains(['\\', '\n'])).then_some(line)
}

/// Consumes the first `length` bytes of `rest`.
pub(super) fn take<'s>(rest: &mut Slice<'s>, length: usize) -> Slice<'s> {
    let taken = rest.range(0..length);
    *rest = rest.range(length..rest.as_str().len());
    taken
}

pub(super) fn take_char(rest: &mut Slice<'_>) -> Option<char> {
    let first = rest.as_str().chars().next()?;
    take(rest, first.len_utf8());
    Some(first)
}

/// Consumes any `chars` at the start of `rest`. Returns `true` if there was at least one.
fn skip(rest: &mut Slice<'_>, chars: &[char]) -> bool {
    let length = rest.as_str().len() - rest.as_str().trim_start_matches(chars).len();
    !take(rest, length).is_empty()
}

/// Returns the text before the next unescaped `delimiter`, and consumes both.
fn take_until<'s>(rest: &mut Slice<'s>, delimiter: char) -> Option<Slice<'s>> {
    let mut is_escaped = false;
    let length = rest.as_str().find(|c: char| {
        let is_end = c == delimiter && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        is_end
    })?;
    let part = take(rest, length);
    take_char(rest)?;
    Some(part)
}
