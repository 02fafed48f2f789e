//! Works out the type that Compose's YAML library, go-yaml, gives to an unquoted scalar.
//!
//! go-yaml mixes YAML 1.1 and 1.2: `0o17` and `017` are both numbers, but `yes` is a string.

mod timestamp;

/// Every decimal number with at most this many digits fits into an `i64`.
const MAX_SAFE_INTEGER_DIGITS: usize = 18;

/// The type of a scalar in go-yaml.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ScalarType {
    /// Any text that has none of the other types.
    String,
    /// `~`, `null` or nothing.
    Null,
    /// `true`, `False`, …; not `yes`.
    Bool,
    /// `12`, `0x1F`, `1_000`, `017`.
    Integer,
    /// `1.5`, `1e3`, `.inf`.
    Float,
    /// `2024-01-01`.
    Timestamp,
    /// `<<`.
    Merge,
}

/// Returns the type of a plain (unquoted) scalar without a tag.
#[inline]
pub fn plain_scalar_type(text: &str) -> ScalarType {
    match text.bytes().next() {
        None => ScalarType::Null,
        Some(b'~' | b'n' | b'N' | b't' | b'T' | b'f' | b'F' | b'<') => match text {
            "~" | "null" | "Null" | "NULL" => ScalarType::Null,
            "true" | "True" | "TRUE" | "false" | "False" | "FALSE" => ScalarType::Bool,
            "<<" => ScalarType::Merge,
            _ => ScalarType::String,
        },
        Some(b'.') if matches!(text, ".nan" | ".NaN" | ".NAN") || is_infinity(text) || is_go_float(text) => {
            ScalarType::Float
        }
        Some(b'0'..=b'9' | b'+' | b'-') => numeric_type(text),
        Some(_) => ScalarType::String,
    }
}

/// Returns the type of a plain scalar that starts with a digit or a sign.
fn numeric_type(text: &str) -> ScalarType {
    // Fast path for ports, ids and sizes.
    if text.len() <= MAX_SAFE_INTEGER_DIGITS && !text.starts_with('0') && has_only_digits(text) {
        return ScalarType::Integer;
    }
    // Fast path for strings such as `10s` and `1@host`.
    if !text.bytes().all(may_occur_in_number_or_timestamp) {
        return ScalarType::String;
    }

    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    if is_infinity(unsigned) {
        return ScalarType::Float;
    }
    if timestamp::is_timestamp(text) {
        return ScalarType::Timestamp;
    }
    // No number contains these characters, but values such as `9092:9092` do.
    if text.contains([':', ',', ' ']) {
        return ScalarType::String;
    }
    // go-yaml reads negative zero as a float.
    if matches!(text, "-0" | "-0.0") {
        return ScalarType::Float;
    }

    let digits = unsigned.replace('_', "");
    if parse_go_integer(&digits).is_some_and(|magnitude| magnitude <= max_integer_magnitude(text)) {
        ScalarType::Integer
    } else if is_yaml_float(&digits) {
        ScalarType::Float
    } else {
        ScalarType::String
    }
}

fn may_occur_in_number_or_timestamp(byte: u8) -> bool {
    // The letters are hexadecimal digits, and those of `0x`, `0o`, `.inf` and the `T` and `Z` of a timestamp.
    matches!(byte, b'0'..=b'9' | b'+' | b',' | b'-' | b'.' | b':' | b'_' | b' ')
        || matches!(byte.to_ascii_lowercase(), b'a'..=b'f' | b'x' | b'o' | b'i' | b'n' | b't' | b'z')
}

fn is_infinity(text: &str) -> bool {
    matches!(text, ".inf" | ".Inf" | ".INF")
}

/// Parses an integer without a sign as Go's `strconv` does with base 0: `0x`, `0b`, `0o` or a leading `0` selects the radix.
fn parse_go_integer(text: &str) -> Option<u64> {
    let (radix, prefix_length) = match text.as_bytes() {
        [b'0', b'x' | b'X', ..] => (16, 2),
        [b'0', b'b' | b'B', ..] => (2, 2),
        [b'0', b'o' | b'O', ..] => (8, 2),
        [b'0', _, ..] => (8, 1),
        _ => (10, 0),
    };
    let digits = text.get(prefix_length..)?;
    // `from_str_radix` alone would accept a leading `+`.
    if !digits.chars().all(|digit| digit.is_digit(radix)) {
        return None;
    }
    u64::from_str_radix(digits, radix).ok()
}

/// Returns the largest absolute value that the integer `text` may have. go-yaml tries `int64` and then `uint64`, which
/// allows no sign.
fn max_integer_magnitude(text: &str) -> u64 {
    match text.bytes().next() {
        Some(b'-') => i64::MIN.unsigned_abs(),
        Some(b'+') => i64::MAX.unsigned_abs(),
        _ => u64::MAX,
    }
}

/// Returns `true` if `text` matches `(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?` and is not too large for a `float64`.
fn is_yaml_float(text: &str) -> bool {
    let (mantissa, exponent) = match text.split_once(['e', 'E']) {
        Some((mantissa, exponent)) => (mantissa, Some(exponent.strip_prefix(['+', '-']).unwrap_or(exponent))),
        None => (text, None),
    };
    let is_valid_mantissa = match mantissa.split_once('.') {
        Some(("", fraction)) => is_digit_sequence(fraction),
        Some((whole, fraction)) => has_only_digits(whole) && has_only_digits(fraction),
        None => is_digit_sequence(mantissa),
    };
    is_valid_mantissa
        && exponent.is_none_or(is_digit_sequence)
        && text.parse::<f64>().is_ok_and(f64::is_finite)
}

/// Returns `true` if Go's `strconv.ParseFloat` accepts `text`, which starts with a dot.
fn is_go_float(text: &str) -> bool {
    if !text.contains('_') {
        return is_yaml_float(text);
    }
    let is_digit_at = |i: usize| text.as_bytes().get(i).is_some_and(u8::is_ascii_digit);
    let are_underscores_between_digits =
        text.match_indices('_').all(|(i, _)| i > 0 && is_digit_at(i - 1) && is_digit_at(i + 1));
    are_underscores_between_digits && is_yaml_float(&text.replace('_', ""))
}

/// Returns `true` if `text` consists of one or more ASCII digits.
#[inline]
fn is_digit_sequence(text: &str) -> bool {
    !text.is_empty() && has_only_digits(text)
}

/// Returns `true` if `text` is empty or consists of ASCII digits.
#[inline]
fn has_only_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}
