//! Scans the parts of a variable reference such as `${NAME:-word}`, as compose-go v2.16.2 does (`template/template.go`).

/// The operator between the name and the word of a reference, such as `:-`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ReferenceOperator {
    pub(crate) kind: ReferenceOperatorKind,
    /// Whether the operator starts with a colon, which makes it treat an empty variable as unset.
    pub(crate) has_colon: bool,
}

/// What an operator does with its word.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReferenceOperatorKind {
    /// `${X-word}` gives the word if `X` is unset.
    Default,
    /// `${X+word}` gives the word if `X` is set.
    Alternative,
    /// `${X?word}` fails, with the word as its message, if `X` is unset.
    Required,
}

impl ReferenceOperator {
    /// Parses the operator at the start of `text`.
    pub(crate) fn parse(text: &str) -> Option<ReferenceOperator> {
        let after_colon = text.strip_prefix(':');
        let kind = match after_colon.unwrap_or(text).chars().next()? {
            '-' => ReferenceOperatorKind::Default,
            '+' => ReferenceOperatorKind::Alternative,
            '?' => ReferenceOperatorKind::Required,
            _ => return None,
        };
        Some(ReferenceOperator { kind, has_colon: after_colon.is_some() })
    }

    /// Returns the length of the operator in bytes.
    pub(crate) fn length(self) -> usize {
        if self.has_colon { 2 } else { 1 }
    }
}

/// Returns the length of the variable name at the start of `text`, which is 0 if there is none.
pub(crate) fn name_length(text: &str) -> usize {
    // compose-go matches `[a-z]` case-insensitively, and Go folds the long s (U+017F) to `s` and the Kelvin sign (U+212A) to `k`.
    let is_letter = |c: char| c.is_ascii_alphabetic() || matches!(c, '_' | '\u{17f}' | '\u{212a}');
    if !text.starts_with(is_letter) {
        return 0;
    }
    text.find(|c: char| !is_letter(c) && !c.is_ascii_digit()).unwrap_or(text.len())
}

/// Returns the offset of the `}` that closes the first `{` in `text`, like compose-go's `getFirstBraceClosingIndex`.
pub(crate) fn find_closing_brace(text: &str) -> Option<usize> {
    let mut depth = 0i64;
    let mut bytes = text.bytes().enumerate();
    while let Some((offset, byte)) = bytes.next() {
        match byte {
            b'}' => {
                depth -= 1;
                if depth == 0 {
                    return Some(offset);
                }
            }
            b'{' => {
                depth += 1;
                // compose-go skips the byte after each `{`, so it misses the `}` of `{}`.
                bytes.next();
            }
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_does_not_start_with_a_digit() {
        assert_eq!(name_length("NODE_1:-x}"), 6);
        assert_eq!(name_length("1A"), 0);
    }

    #[test]
    fn the_byte_after_an_opening_brace_is_skipped() {
        assert_eq!(find_closing_brace("${A:-${B}} }"), Some(9));
        assert_eq!(find_closing_brace("${A:-{}}"), None);
    }
}
