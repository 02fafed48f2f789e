//! Releases of a program, as its image's tag shows them.

/// A range of releases.
#[derive(Debug, Clone, Copy)]
pub struct ReleaseRange {
    from: &'static [u32],
    before: &'static [u32],
}

impl ReleaseRange {
    /// Every release.
    pub const ALL: ReleaseRange = ReleaseRange { from: &[], before: &[] };

    /// That release and later ones.
    pub const fn since(from: &'static [u32]) -> ReleaseRange {
        ReleaseRange { from, before: &[] }
    }

    /// The releases before that one.
    pub const fn before(before: &'static [u32]) -> ReleaseRange {
        ReleaseRange { from: &[], before }
    }

    /// Is the release with these numbers one of them? `None` if the numbers do not decide that: `7` may be before 7.4 or not.
    pub fn has(self, numbers: &[u32]) -> Option<bool> {
        let since = self.from.is_empty().then_some(true).or_else(|| is_since(numbers, self.from));
        let before =
            self.before.is_empty().then_some(true).or_else(|| is_since(numbers, self.before).map(|s| !s));
        match (since, before) {
            (Some(false), _) | (_, Some(false)) => Some(false),
            (Some(true), Some(true)) => Some(true),
            _ => None,
        }
    }
}

/// Is the release with these numbers `from` or later?
pub fn is_since(numbers: &[u32], from: &[u32]) -> Option<bool> {
    for (number, bound) in numbers.iter().zip(from) {
        if number != bound {
            return Some(number > bound);
        }
    }
    let rest = from.get(numbers.len()..).unwrap_or_default();
    (rest.iter().all(|n| *n == 0) && !numbers.is_empty()).then_some(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compares_releases() {
        let before_8 = ReleaseRange::before(&[8]);
        assert_eq!(before_8.has(&[7, 9, 1]), Some(true));
        assert_eq!(before_8.has(&[8, 0, 0]), Some(false));
        assert_eq!(before_8.has(&[]), None);
        assert_eq!(ReleaseRange::ALL.has(&[]), Some(true));
        assert_eq!(ReleaseRange::since(&[7, 4]).has(&[7]), None);
        assert_eq!(is_since(&[0, 11], &[0, 11, 0, 0]), Some(true));
        assert_eq!(is_since(&[0, 10, 2, 0], &[0, 11]), Some(false));
    }
}
