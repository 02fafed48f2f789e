//! Floating-point numbers as Java's `Double.parseDouble` accepts them.

/// The letters that may end a literal, as in `0.5f`.
const TYPE_SUFFIXES: [char; 4] = ['f', 'F', 'd', 'D'];

/// A power of two that is large enough to overflow any double, or to underflow it if negated.
const MAX_EXPONENT: i32 = 5000;

/// Parses `text`. Returns `None` if Java rejects it.
pub(super) fn parse(text: &str) -> Option<f64> {
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    if unsigned == "NaN" {
        return Some(f64::NAN);
    }
    if unsigned == "Infinity" {
        return Some(if text.starts_with('-') { f64::NEG_INFINITY } else { f64::INFINITY });
    }
    if let Some(hex) = unsigned.strip_prefix("0x").or_else(|| unsigned.strip_prefix("0X")) {
        let number = parse_hex(hex)?;
        return Some(if text.starts_with('-') { -number } else { number });
    }

    let number = text.strip_suffix(TYPE_SUFFIXES).unwrap_or(text);
    // Rust also accepts "inf", "nan" and "infinity"; in Java's grammar, the only letter is that of the exponent.
    if !number.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'.' | b'+' | b'-' | b'e' | b'E')) {
        return None;
    }
    number.parse().ok()
}

/// Returns `true` if `Double.parseDouble` accepts `text` and returns neither NaN nor infinity.
pub fn is_finite(text: &str) -> bool {
    parse(text).is_some_and(f64::is_finite)
}

/// Parses the part of a floating-point literal after `0x`, such as `1.8p3`: a hexadecimal fraction and a required power of two.
fn parse_hex(text: &str) -> Option<f64> {
    let (digits, power) = text.split_once(['p', 'P'])?;
    let power = power.strip_suffix(TYPE_SUFFIXES).unwrap_or(power);
    let digits_of_power = power.strip_prefix(['+', '-']).unwrap_or(power);
    if digits_of_power.is_empty() || !digits_of_power.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    if whole.is_empty() && fraction.is_empty() {
        return None;
    }

    let mut number = 0.0;
    for digit in whole.chars() {
        number = number * 16.0 + f64::from(digit.to_digit(16)?);
    }
    let mut unit = 1.0;
    for digit in fraction.chars() {
        unit /= 16.0;
        number += unit * f64::from(digit.to_digit(16)?);
    }

    // The digits were checked above, so parsing only fails if the power overflows an `i32`.
    let saturated = if power.starts_with('-') { -MAX_EXPONENT } else { MAX_EXPONENT };
    let exponent = power.parse::<i32>().unwrap_or(saturated).clamp(-MAX_EXPONENT, MAX_EXPONENT);
    Some(number * f64::powi(2.0, exponent))
}
