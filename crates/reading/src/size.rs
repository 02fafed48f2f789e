//! Parses memory sizes, such as `512m` and `1Gi`.

/// Sizes of this many bytes or more are treated as invalid.
const SIZE_LIMIT: f64 = 1e18;

/// The convention for the units of a size.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SizeNotation {
    /// Each unit is 1024 times the one before, in upper or lower case. Java's options use the same factors.
    Docker,
    /// `Gi` is 1024 `Mi`, but `G` is 1000 `M`, and `m` is a thousandth (apimachinery `resource.ParseQuantity`).
    Kubernetes,
}

impl SizeNotation {
    /// Parses `text` into a number of bytes. Returns `None` if it is not a size, or is negative or too large.
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "a non-negative whole number"
    )]
    pub fn parse_bytes(self, text: &str) -> Option<u64> {
        let size = match self {
            SizeNotation::Docker => parse_docker_size(text.trim())?,
            SizeNotation::Kubernetes => parse_kubernetes_size(text.trim())?,
        };
        if (0.0..SIZE_LIMIT).contains(&size) { Some(size as u64) } else { None }
    }
}

/// Parses a size such as `1.5g` into bytes, like `RAMInBytes` in docker/go-units.
pub(crate) fn parse_docker_size(text: &str) -> Option<f64> {
    // Only a plain integer may be negative, as in `memswap_limit: -1`.
    if let Ok(bytes) = text.parse::<i32>() {
        return Some(bytes.into());
    }

    let unit_start = text.rfind(|c: char| c.is_ascii_digit() || c == '.' || c == ' ')? + 1;
    let (number, unit) = text.split_at(unit_start);
    let number = number.strip_suffix(' ').unwrap_or(number);
    let number: f64 = number.parse().ok().filter(|number| *number >= 0.0)?;

    let exponent = match unit.to_ascii_lowercase().as_str() {
        "" | "b" => 0,
        "k" | "kb" | "kib" => 1,
        "m" | "mb" | "mib" => 2,
        "g" | "gb" | "gib" => 3,
        "t" | "tb" | "tib" => 4,
        "p" | "pb" | "pib" => 5,
        _ => return None,
    };
    Some((number * 1024f64.powi(exponent)).trunc())
}

/// Parses a quantity such as `1Gi` into bytes, rounded up.
fn parse_kubernetes_size(text: &str) -> Option<f64> {
    let unit_start = text.rfind(|c: char| c.is_ascii_digit() || c == '.')? + 1;
    let (number, unit) = text.split_at(unit_start);
    let factor = kubernetes_unit_factor(unit)?;
    Some((number.parse::<f64>().ok()? * factor).ceil())
}

fn kubernetes_unit_factor(unit: &str) -> Option<f64> {
    const BINARY_UNITS: [&str; 6] = ["Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];
    const DECIMAL_UNITS: [&str; 6] = ["k", "M", "G", "T", "P", "E"];

    match unit {
        "" => return Some(1.0),
        "m" => return Some(0.001),
        _ => {}
    }
    for (base, units) in [(1024f64, BINARY_UNITS), (1000f64, DECIMAL_UNITS)] {
        if let Some((exponent, _)) = (1..).zip(units).find(|(_, name)| *name == unit) {
            return Some(base.powi(exponent));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accepts_the_sizes_that_compose_accepts() {
        for good in ["1g", "512m", "1.5 GB", "10kib", "-1", "5b", "7"] {
            assert!(parse_docker_size(good).is_some(), "{good}");
        }
        for bad in ["x", "", "1x", "-1g", "1ib", "1bb"] {
            assert!(parse_docker_size(bad).is_none(), "{bad}");
        }
    }

    #[test]
    fn the_notations_differ_in_their_units() {
        for (text, docker, kubernetes) in [
            ("512m", Some(512 << 20), Some(1)),
            ("1.5g", Some(1536 << 20), None),
            ("2GB", Some(2 << 30), None),
            ("1G", Some(1 << 30), Some(1_000_000_000)),
            ("1Gi", None, Some(1 << 30)),
            ("1e9", Some(1_000_000_000), Some(1_000_000_000)),
            ("-1", None, None),
            ("x", None, None),
        ] {
            assert_eq!(
                (SizeNotation::Docker.parse_bytes(text), SizeNotation::Kubernetes.parse_bytes(text)),
                (docker, kubernetes),
                "{text}"
            );
        }
    }
}
