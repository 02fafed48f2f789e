//! Durations as `java.time.Duration.parse` accepts them: `P1DT2H30M1.5S`.

/// Returns `true` if `text` is a valid duration that is zero or positive.
pub fn is_not_negative(text: &str) -> bool {
    parse_nanoseconds(text).is_some_and(|nanoseconds| nanoseconds >= 0)
}

/// The precision of a duration is one nanosecond.
const MAX_FRACTION_DIGITS: usize = 9;

/// The part of a duration after `T`.
#[derive(Default)]
struct TimeSection {
    seconds: i128,
    /// The fraction of a second, which may be negative.
    nanoseconds: i128,
}

/// Returns the length of a duration in nanoseconds, or `None` if Java rejects it.
fn parse_nanoseconds(text: &str) -> Option<i128> {
    // Java's pattern also accepts lower case.
    let text = text.to_ascii_uppercase();
    let (is_negative, unsigned) = split_sign(&text);
    let sections = unsigned.strip_prefix('P')?;
    let (days, time) = match split_at_unit(sections, 'D') {
        Some((days, "")) => (parse_integer(days)?, TimeSection::default()),
        Some((days, rest)) => (parse_integer(days)?, parse_time_section(rest)?),
        None => (0, parse_time_section(sections)?),
    };

    // Java stores the seconds in a `long`.
    let seconds = i64::try_from(days.checked_mul(86_400)?.checked_add(time.seconds)?).ok()?;
    let total = i128::from(seconds).checked_mul(1_000_000_000)?.checked_add(time.nanoseconds)?;
    Some(if is_negative { -total } else { total })
}

/// Parses `T2H30M1.5S`. Each unit is optional, but at least one is required.
fn parse_time_section(text: &str) -> Option<TimeSection> {
    let mut rest = text.strip_prefix('T').filter(|units| !units.is_empty())?;
    let mut seconds: i128 = 0;
    for (unit, seconds_per_unit) in [('H', 3600), ('M', 60)] {
        if let Some((number, after)) = split_at_unit(rest, unit) {
            seconds = seconds.checked_add(parse_integer(number)?.checked_mul(seconds_per_unit)?)?;
            rest = after;
        }
    }
    if rest.is_empty() {
        return Some(TimeSection { seconds, nanoseconds: 0 });
    }

    let number = rest.strip_suffix('S')?;
    let (integer, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    seconds = seconds.checked_add(parse_integer(integer)?)?;
    if fraction.len() > MAX_FRACTION_DIGITS || !fraction.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let nanoseconds: i128 = format!("{fraction:0<MAX_FRACTION_DIGITS$}").parse().ok()?;
    Some(TimeSection {
        seconds,
        nanoseconds: if integer.starts_with('-') { -nanoseconds } else { nanoseconds },
    })
}

/// Returns whether `text` starts with a minus, and the text without its sign.
fn split_sign(text: &str) -> (bool, &str) {
    (text.starts_with('-'), text.strip_prefix(['+', '-']).unwrap_or(text))
}

/// Returns the leading number and the text after its unit, if that unit is `unit`.
fn split_at_unit(text: &str, unit: char) -> Option<(&str, &str)> {
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '+' && c != '-')?;
    let (number, rest) = text.split_at_checked(end)?;
    Some((number, rest.strip_prefix(unit)?))
}

/// Parses an optionally signed integer whose magnitude fits a Java `long`.
fn parse_integer(text: &str) -> Option<i128> {
    let (is_negative, digits) = split_sign(text);
    if digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let magnitude = i128::from(digits.parse::<i64>().ok()?);
    Some(if is_negative { -magnitude } else { magnitude })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_zero_and_positive_durations() {
        for text in ["PT1H", "P1D", "P1DT1H1M1.5S", "pt1h", "PT0S", "+PT1H", "PT-1H+61M", "-PT-1H", "PT1,5S"]
        {
            assert!(is_not_negative(text), "{text}");
        }
    }

    #[test]
    fn rejects_malformed_and_negative_durations() {
        for text in [
            "",
            "P",
            "PT",
            "P1DT",
            "P1Y",
            "P1W",
            "PT.5S",
            "PT1.5H",
            "-PT1H",
            "PT-1H",
            " PT1H",
            "1h",
            "PT1S1H",
            "PT99999999999999999999S",
        ] {
            assert!(!is_not_negative(text), "{text}");
        }
    }
}
