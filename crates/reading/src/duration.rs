//! Parses durations as Compose does (`str2duration.ParseDuration`): Go's syntax, plus days and weeks.

/// Parses a duration into seconds, such as 90 for `1m30s`. Returns `None` if `text` is not a duration.
///
/// Each term is rounded to whole nanoseconds, so that `1.1s` and `1s100ms` give exactly the same number.
pub fn seconds(text: &str) -> Option<f64> {
    let mut rest = text.strip_prefix(['+', '-']).unwrap_or(text);
    // Only zero needs no unit.
    if rest == "0" {
        return Some(0.0);
    }

    let is_in_number = |c: char| c.is_ascii_digit() || c == '.';
    let mut nanoseconds = 0.0;
    loop {
        let (number, after_number) = rest.split_at(rest.find(|c| !is_in_number(c))?);
        let unit_length = after_number.find(is_in_number).unwrap_or(after_number.len());
        let (unit, after_unit) = after_number.split_at(unit_length);
        nanoseconds += (number.parse::<f64>().ok()? * nanoseconds_in(unit)?).round();
        if after_unit.is_empty() {
            break;
        }
        rest = after_unit;
    }

    let sign = if text.starts_with('-') { -1.0 } else { 1.0 };
    Some(sign * nanoseconds / 1e9)
}

fn nanoseconds_in(unit: &str) -> Option<f64> {
    Some(match unit {
        "ns" => 1.0,
        // Go accepts both the micro sign (U+00B5) and the Greek letter mu (U+03BC).
        "us" | "µs" | "μs" => 1e3,
        "ms" => 1e6,
        "s" => 1e9,
        "m" => 60e9,
        "h" => 3600e9,
        "d" => 24.0 * 3600e9,
        "w" => 7.0 * 24.0 * 3600e9,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn adds_up_all_units() {
        for (text, expected) in [
            ("0", 0.0),
            ("1m30s", 90.0),
            ("-1.5h", -5400.0),
            ("1w2d", 777_600.0),
            (".5s", 0.5),
            ("1.s", 1.0),
            ("1.1s", 1.1),
            ("1s100ms", 1.1),
            ("1100000µs", 1.1),
        ] {
            assert_eq!(seconds(text), Some(expected), "{text}");
        }
        for invalid in ["10", "", "s", ".s", "1x", "1m 3s", "1m3", "1..5s", "-"] {
            assert_eq!(seconds(invalid), None, "{invalid}");
        }
    }
}
