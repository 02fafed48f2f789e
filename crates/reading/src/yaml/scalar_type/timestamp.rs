//! Recognises the dates and times that go-yaml reads as timestamps.

use super::is_digit_sequence;

/// Returns `true` for a valid date such as `2024-1-2`, alone or with a time after `T`, `t` or a space.
pub(super) fn is_timestamp(text: &str) -> bool {
    let Some((year, rest)) = text.split_once('-') else { return false };
    if year.len() != 4 || !is_digit_sequence(year) {
        return false;
    }

    let (month_and_day, time) = split_before(rest, ['T', 't', ' ']);
    is_valid_date(year, month_and_day) && time.is_none_or(is_time)
}

/// Returns `true` if `month_and_day`, such as `2-29`, exists in `year`.
fn is_valid_date(year: &str, month_and_day: &str) -> bool {
    let Some((month, day)) = month_and_day.split_once('-') else { return false };
    let (Ok(year), Some(month), Some(day)) = (year.parse::<u32>(), parse_field(month), parse_field(day))
    else {
        return false;
    };

    let is_leap_year = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    let days_in_month = match month {
        1 | 3 | 5 | 7 | 8 | 10 | 12 => 31,
        4 | 6 | 9 | 11 => 30,
        2 if is_leap_year => 29,
        2 => 28,
        _ => return false,
    };
    (1..=days_in_month).contains(&day)
}

/// Returns `true` for a time with its separator, such as `T15:4:5.9Z` or ` 15:4:5`. A time after `T` or `t` must have a
/// time zone, and one after a space must not.
fn is_time(text: &str) -> bool {
    let (clock, zone) = split_before(text.get(1..).unwrap_or_default(), ['Z', '+', '-']);
    let has_valid_zone = if text.starts_with(' ') { zone.is_none() } else { zone.is_some_and(is_time_zone) };
    has_valid_zone && is_clock_time(clock)
}

/// Returns `true` for hours, minutes and seconds with an optional fraction, such as `15:4:5.9`.
fn is_clock_time(text: &str) -> bool {
    let clock = match text.split_once(['.', ',']) {
        Some((clock, fraction)) if is_digit_sequence(fraction) => clock,
        Some(_) => return false,
        None => text,
    };
    let mut fields = clock.split(':').map(parse_field);
    match (fields.next(), fields.next(), fields.next(), fields.next()) {
        (Some(Some(hours)), Some(Some(minutes)), Some(Some(seconds)), None) => {
            hours < 24 && minutes < 60 && seconds < 60
        }
        _ => false,
    }
}

/// Returns `true` for `Z` or an offset such as `+01:00`.
fn is_time_zone(text: &str) -> bool {
    let Some(offset) = text.strip_prefix(['+', '-']) else { return text == "Z" };
    let Some((hours, minutes)) = offset.split_once(':') else { return false };
    let is_two_digits_up_to =
        |field: &str, max| field.len() == 2 && parse_field(field).is_some_and(|value| value <= max);
    // Go allows 24 hours and 60 minutes in an offset.
    is_two_digits_up_to(hours, 24) && is_two_digits_up_to(minutes, 60)
}

/// Parses a field of a date or time, which has one or two digits.
fn parse_field(text: &str) -> Option<u32> {
    if text.len() > 2 || !is_digit_sequence(text) {
        return None;
    }
    text.parse().ok()
}

/// Splits `text` before the first of the `separators`. The second part is `None` if there is no separator.
fn split_before(text: &str, separators: [char; 3]) -> (&str, Option<&str>) {
    match text.find(separators).and_then(|i| text.split_at_checked(i)) {
        Some((before, rest)) => (before, Some(rest)),
        None => (text, None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_time_after_t_has_a_zone() {
        assert!(is_timestamp("2024-1-2T3:4:5+01:00"));
        assert!(is_timestamp("2024-1-2 3:4:5"));
        assert!(!is_timestamp("2024-1-2T3:4:5"));
        assert!(!is_timestamp("2024-1-2 3:4:5Z"));
    }
}
