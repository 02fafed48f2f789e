//! Parses memory sizes, such as `512m` and `1Gi`.

/// Whose way of writing a size applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SizeNotation {
    /// Each unit is 1024 times the one before, in upper or lower case. Java counts in the same way.
    Docker,
    /// `Gi` is 1024 `Mi`, but `G` is 1000 `M`, and `m` is a thousandth (apimachinery `resource.ParseQuantity`).
    Kubernetes,
}

impl SizeNotation {
    /// The bytes that `text` stands for; `None` if it is not a size, or a negative one.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a whole number from 0 on")]
    pub fn bytes(self, text: &str) -> Option<u64> {
        let size = match self {
            SizeNotation::Docker => docker(text.trim()),
            SizeNotation::Kubernetes => kubernetes(text.trim()),
        };
        size.filter(|size| (0.0..1e18).contains(size)).map(|size| size as u64)
    }
}

/// A size in bytes, such as `1.5g` (docker/go-units `RAMInBytes`).
pub(crate) fn docker(text: &str) -> Option<f64> {
    if let Ok(n) = text.parse::<i32>() {
        return Some(n.into());
    }
    let last = text.rfind(|c: char| c.is_ascii_digit() || c == '.' || c == ' ')?;
    let (number, unit) = text.split_at(last + 1);
    let number: f64 = number.strip_suffix(' ').unwrap_or(number).parse().ok().filter(|n| *n >= 0.0)?;
    let factor = match unit.to_ascii_lowercase().as_str() {
        "" | "b" => 0,
        "k" | "kb" | "kib" => 1,
        "m" | "mb" | "mib" => 2,
        "g" | "gb" | "gib" => 3,
        "t" | "tb" | "tib" => 4,
        "p" | "pb" | "pib" => 5,
        _ => return None,
    };
    Some((number * 1024f64.powi(factor)).trunc())
}

fn kubernetes(text: &str) -> Option<f64> {
    let (number, unit) = text.split_at(text.rfind(|c: char| c.is_ascii_digit() || c == '.')? + 1);
    let power = |units: [&str; 6]| (1..).zip(units).find_map(|(power, name)| (name == unit).then_some(power));
    let factor = match (unit, power(["Ki", "Mi", "Gi", "Ti", "Pi", "Ei"])) {
        ("", _) => 1.0,
        ("m", _) => 0.001,
        (_, Some(power)) => 1024f64.powi(power),
        _ => 1000f64.powi(power(["k", "M", "G", "T", "P", "E"])?),
    };
    Some((number.parse::<f64>().ok()? * factor).ceil())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_compose_accepts() {
        for good in ["1g", "512m", "1.5 GB", "10kib", "-1", "5b", "7"] {
            assert!(docker(good).is_some(), "{good}");
        }
        for bad in ["x", "", "1x", "-1g", "1ib", "1bb"] {
            assert!(docker(bad).is_none(), "{bad}");
        }
    }

    #[test]
    fn the_same_text_in_both_units() {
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
                (SizeNotation::Docker.bytes(text), SizeNotation::Kubernetes.bytes(text)),
                (docker, kubernetes),
                "{text}"
            );
        }
    }
}
