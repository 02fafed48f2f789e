//! How Compose converts YAML scalars to strings, and strings to other types.
//!
//! Numbers and dates reach a container's environment as Go's `%v` formats them (compose-go `types/mapping.go`,
//! `mappingValue`): `010` arrives as `8`, `1.50` as `1.5`. Which scalars are not strings is decided in `yaml`
//! ([`ScalarType`]).

use crate::yaml::ScalarType;

/// Any decimal number with this many digits fits into an `i64`.
const MAX_SAFE_DIGITS: usize = 18;

/// Go keeps the fraction of a second down to nanoseconds.
const MAX_FRACTION_DIGITS: usize = 9;

/// Formats a scalar of the given type as Compose does.
///
/// Returns `None` for a timestamp that is invalid, or whose text depends on the machine's time zone.
pub(super) fn format_like_go(scalar_type: ScalarType, text: &str) -> Option<String> {
    let digits = || text.chars().filter(|c| *c != '_').collect::<String>();
    Some(match scalar_type {
        ScalarType::String | ScalarType::Merge => text.to_owned(),
        ScalarType::Null => String::new(),
        ScalarType::Bool => text.to_ascii_lowercase(),
        ScalarType::Integer => parse_go_integer(&digits()).map_or_else(|| text.to_owned(), |n| n.to_string()),
        // YAML reads `-0` as a float, which keeps its sign.
        ScalarType::Float if matches!(text, "-0" | "-0.0") => "-0".to_owned(),
        ScalarType::Float if is_infinity_or_nan(text) => format_infinity_or_nan(text).to_owned(),
        ScalarType::Float => digits().parse::<f64>().map_or_else(|_| text.to_owned(), format_float),
        ScalarType::Timestamp => format_timestamp(text)?,
    })
}

/// Returns `true` for an integer such as `9092`, which [`format_like_go`] would leave as it is.
pub(super) fn is_canonical_integer(text: &str) -> bool {
    text.len() <= MAX_SAFE_DIGITS && !text.starts_with('0') && text.bytes().all(|b| b.is_ascii_digit())
}

/// Returns `true` for `.inf`, `.nan` and their variants, which JSON cannot represent.
pub(super) fn is_infinity_or_nan(text: &str) -> bool {
    let word = text.trim_start_matches(['+', '-']);
    matches!(word, ".inf" | ".Inf" | ".INF" | ".nan" | ".NaN" | ".NAN")
}

/// Parses an integer with an optional base prefix, such as `0x10` or `010`, like Go's `ParseInt(s, 0, 64)` and then `ParseUint`.
pub(super) fn parse_go_integer(text: &str) -> Option<i128> {
    let (is_negative, digits) = match text.as_bytes().first()? {
        b'-' => (true, text.get(1..)?),
        b'+' => (false, text.get(1..)?),
        _ => (false, text),
    };
    let (radix, digits) = match digits.get(..2) {
        Some("0x" | "0X") => (16, digits.get(2..)?),
        Some("0b" | "0B") => (2, digits.get(2..)?),
        Some("0o" | "0O") => (8, digits.get(2..)?),
        Some(_) if digits.starts_with('0') => (8, digits),
        _ => (10, digits),
    };
    if digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_alphanumeric()) {
        return None;
    }

    let magnitude = i128::from_str_radix(digits, radix).ok()?;
    let number = if is_negative { -magnitude } else { magnitude };
    // `ParseUint` accepts no sign, so `+18446744073709551615` is out of range.
    let max = if text.starts_with(['+', '-']) { i128::from(i64::MAX) } else { i128::from(u64::MAX) };
    (i128::from(i64::MIN)..=max).contains(&number).then_some(number)
}

/// Converts a string where Compose expects a whole number (`loader/interpolate.go`, `toInt`).
pub(super) fn parse_decimal(text: &str) -> Option<i64> {
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    if digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    text.parse().ok()
}

/// Converts a string where Compose expects a boolean (`loader/interpolate.go`, `toBoolean`).
pub(super) fn parse_bool(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        "true" | "y" | "yes" | "on" => Some(true),
        "false" | "n" | "no" | "off" => Some(false),
        _ => None,
    }
}

fn format_infinity_or_nan(text: &str) -> &'static str {
    if text.starts_with('-') {
        "-Inf"
    } else if text.to_ascii_lowercase().ends_with("nan") {
        "NaN"
    } else {
        "+Inf"
    }
}

/// Formats a float with the fewest digits, and with an exponent below 1e-4 and from 1e6 on (strconv's `%g`).
fn format_float(number: f64) -> String {
    let scientific = format!("{number:e}");
    let Some((mantissa, exponent)) = scientific.split_once('e') else { return scientific };
    let exponent: i32 = exponent.parse().unwrap_or(0);
    if (-4..6).contains(&exponent) {
        return format!("{number}");
    }
    let sign = if exponent < 0 { '-' } else { '+' };
    format!("{mantissa}e{sign}{:02}", exponent.unsigned_abs())
}

/// Formats a timestamp in one of the layouts of yaml/v4: `2024-1-1` becomes `2024-01-01 00:00:00 +0000 UTC`.
///
/// Returns `None` if `text` is not a timestamp in UTC. For an offset such as `+01:00`, Go may print the name of the local time zone.
fn format_timestamp(text: &str) -> Option<String> {
    let (date, rest) = take_date(text)?;
    if rest.is_empty() {
        return Some(format!("{date} 00:00:00 +0000 UTC"));
    }

    // The layouts with a `T` end in a zone, and the one with a space has none.
    let utc_suffix = if rest.starts_with(['T', 't']) { "Z" } else { "" };
    let (time, zone) = take_time(rest.strip_prefix(['T', 't', ' '])?)?;
    (zone == utc_suffix).then(|| format!("{date} {time} +0000 UTC"))
}

/// Reads a valid date from the start of `text`. Returns it as `YYYY-MM-DD`, with the remaining text.
fn take_date(text: &str) -> Option<(String, &str)> {
    // A date starts with exactly four digits and a hyphen (`parseTimestamp`).
    let bytes = text.as_bytes();
    if bytes.get(4) != Some(&b'-') || !bytes.iter().take(4).all(u8::is_ascii_digit) {
        return None;
    }
    let year: u32 = text.get(..4)?.parse().ok()?;
    let (month, rest) = take_one_or_two_digits(text.get(5..)?)?;
    let (day, rest) = take_one_or_two_digits(rest.strip_prefix('-')?)?;
    if day == 0 || day > days_in_month(year, month)? {
        return None;
    }
    Some((format!("{year:04}-{month:02}-{day:02}"), rest))
}

fn days_in_month(year: u32, month: u32) -> Option<u32> {
    let is_leap_year = year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
    match month {
        2 => Some(28 + u32::from(is_leap_year)),
        4 | 6 | 9 | 11 => Some(30),
        1..=12 => Some(31),
        _ => None,
    }
}

/// Reads a valid time from the start of `text`. Returns it as `hh:mm:ss` plus any fraction, with the remaining text.
fn take_time(text: &str) -> Option<(String, &str)> {
    let (hour, rest) = take_one_or_two_digits(text)?;
    let (minute, rest) = take_one_or_two_digits(rest.strip_prefix(':')?)?;
    let (second, rest) = take_one_or_two_digits(rest.strip_prefix(':')?)?;
    if hour > 23 || minute > 59 || second > 59 {
        return None;
    }

    let (fraction, rest) = match rest.strip_prefix('.') {
        Some(tail) => {
            tail.split_at_checked(tail.find(|c: char| !c.is_ascii_digit()).unwrap_or(tail.len()))?
        }
        None => ("", rest),
    };
    let fraction = fraction.get(..MAX_FRACTION_DIGITS).unwrap_or(fraction).trim_end_matches('0');
    let point = if fraction.is_empty() { "" } else { "." };
    Some((format!("{hour:02}:{minute:02}:{second:02}{point}{fraction}"), rest))
}

/// Reads a number of one or two digits from the start of `text`, and returns it with the remaining text.
fn take_one_or_two_digits(text: &str) -> Option<(u32, &str)> {
    let length = text.bytes().take(2).take_while(u8::is_ascii_digit).count();
    let (digits, rest) = text.split_at_checked(length)?;
    Some((digits.parse().ok()?, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn formatted(text: &str) -> String {
        format_like_go(crate::yaml::plain_scalar_type(text), text).unwrap_or_else(|| "unknown".to_owned())
    }

    #[test]
    fn formats_scalars_as_compose_go_does() {
        for (input, want) in [
            ("010", "8"),
            ("0o10", "8"),
            ("0x10", "16"),
            ("0b101", "5"),
            ("0777", "511"),
            ("08", "8"),
            ("1_000", "1000"),
            ("1__0", "10"),
            ("1_", "1"),
            ("-0", "-0"),
            ("+5", "5"),
            ("12345678901234567890", "12345678901234567890"),
            ("123456789012345678901", "1.2345678901234568e+20"),
            ("1.0", "1"),
            ("1.50", "1.5"),
            ("1e3", "1000"),
            ("1E6", "1e+06"),
            ("1234567.5", "1.2345675e+06"),
            ("100000.0", "100000"),
            ("0.0001", "0.0001"),
            ("0.00001", "1e-05"),
            (".5", "0.5"),
            ("1.", "1"),
            ("True", "true"),
            ("~", ""),
            ("2024-01-01", "2024-01-01 00:00:00 +0000 UTC"),
            ("2024-1-1", "2024-01-01 00:00:00 +0000 UTC"),
            ("2024-01-01T10:20:30.50Z", "2024-01-01 10:20:30.5 +0000 UTC"),
            ("2024-01-01T10:20:30+01:00", "unknown"),
        ] {
            assert_eq!(formatted(input), want, "{input}");
        }
        for string in
            ["yes", "1.0e400", "0x1p4", "0b12", "2024-13-01", "20:30:40", "1@a:9093", "1.2.3", "-", "0x"]
        {
            assert_eq!(formatted(string), string);
        }
    }
}
