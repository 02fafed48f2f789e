//! Parses the text with which a key's validator describes itself, such as `[1,...]` or `[compact, delete] (no empty elements)`.

use super::catalog::ConfigDef;

/// The validator of a key.
pub(super) struct KeyValidator {
    /// What the value must be. For a list, this applies to each element.
    pub(super) constraint: ValueConstraint,
    pub(super) list_rule: ListRule,
    /// Kafka's own description of the constraint.
    pub(super) text: &'static str,
}

impl KeyValidator {
    pub(super) fn parse(def: &ConfigDef) -> KeyValidator {
        let description = def.validator.get();
        let (text, list_rule) = if let Some(text) = description.strip_suffix("(not empty, no empty elements)")
        {
            (text.trim_end(), ListRule::NotEmpty)
        } else if let Some(text) = description.strip_suffix("(no empty elements)") {
            (text.trim_end(), ListRule::NoEmptyElements)
        } else {
            (description, ListRule::Any)
        };
        KeyValidator { constraint: ValueConstraint::parse(text), list_rule, text }
    }
}

/// What a validator requires of a list as a whole.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ListRule {
    Any,
    NoEmptyElements,
    /// Neither the list nor any of its elements may be empty.
    NotEmpty,
}

/// What a validator requires of a single value.
pub(super) enum ValueConstraint {
    Any,
    NonNull,
    NonEmptyString,
    NonEmptyList,
    /// The size of a thread pool in 3.9, such as `remote.log.manager.copier.thread.pool.size`.
    PositiveOrMinusOne,
    Range(NumberRange),
    /// One of the words in `list`, which are separated by `, `.
    OneOf {
        list: &'static str,
        ignores_case: bool,
    },
    /// One of the versions since 0.8.0 in `list`, as for `inter.broker.protocol.version`.
    Version {
        list: &'static str,
    },
    /// A format such as `[partitionId]:[brokerId],...`, split into the text inside its outermost brackets and the text after them.
    Format {
        inside: &'static str,
        suffix: &'static str,
    },
    Unrecognised,
}

impl ValueConstraint {
    fn parse(text: &'static str) -> ValueConstraint {
        match text {
            "" => ValueConstraint::Any,
            "non-null string" => ValueConstraint::NonNull,
            "non-empty string" => ValueConstraint::NonEmptyString,
            "non-empty list" => ValueConstraint::NonEmptyList,
            _ if text.starts_with("The default value of -1 means") => ValueConstraint::PositiveOrMinusOne,
            _ => ValueConstraint::parse_bracketed(text).unwrap_or(ValueConstraint::Unrecognised),
        }
    }

    fn parse_bracketed(text: &'static str) -> Option<ValueConstraint> {
        let (text, ignores_case) = match text.strip_prefix("(case insensitive) ") {
            Some(rest) => (rest, true),
            None => (text, false),
        };
        let (inside, suffix) = text.strip_prefix('[')?.rsplit_once(']')?;

        if inside.starts_with("0.8.0, ") {
            return Some(ValueConstraint::Version { list: inside });
        }
        if let Some((min, max)) = inside.split_once("...") {
            return NumberRange::parse(min, max, suffix).map(ValueConstraint::Range);
        }
        if !suffix.is_empty() {
            return Some(ValueConstraint::Format { inside, suffix });
        }
        Some(ValueConstraint::OneOf { list: inside, ignores_case })
    }
}

/// An inclusive range, such as `[1,...]`, `[0,...,100]` or `[1,...,9] or -1`.
pub(super) struct NumberRange {
    pub(super) min: Option<WrittenNumber>,
    pub(super) max: Option<WrittenNumber>,
    /// A value that is allowed in addition to the range.
    pub(super) special: Option<WrittenNumber>,
}

impl NumberRange {
    /// Parses the texts before the `...`, after it, and after the closing bracket. Each of them may be empty.
    fn parse(min: &'static str, max: &'static str, suffix: &'static str) -> Option<NumberRange> {
        let (min, max) = (min.trim_end_matches(','), max.trim_start_matches(','));
        let special = match suffix {
            "" => None,
            _ => Some(WrittenNumber::parse(suffix.strip_prefix(" or ")?)?),
        };
        Some(NumberRange {
            min: if min.is_empty() { None } else { Some(WrittenNumber::parse(min)?) },
            max: if max.is_empty() { None } else { Some(WrittenNumber::parse(max)?) },
            special,
        })
    }
}

/// A number in the description of a validator. Messages repeat the text as Kafka writes it.
#[derive(Clone, Copy)]
pub(super) struct WrittenNumber {
    pub(super) text: &'static str,
    pub(super) value: f64,
}

impl WrittenNumber {
    fn parse(text: &'static str) -> Option<WrittenNumber> {
        Some(WrittenNumber { text, value: text.parse().ok()? })
    }
}
