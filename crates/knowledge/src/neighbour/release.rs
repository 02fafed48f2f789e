//! Releases of a program, as its image's tag shows them.

/// A half-open range of releases. An empty bound means that there is no limit on that side.
#[derive(Debug, Clone, Copy)]
pub struct ReleaseRange {
    from: &'static [u32],
    before: &'static [u32],
}

impl ReleaseRange {
    pub const ALL: ReleaseRange = ReleaseRange { from: &[], before: &[] };

    /// The release `from` and all later releases.
    pub const fn since(from: &'static [u32]) -> ReleaseRange {
        ReleaseRange { from, before: &[] }
    }

    /// All releases earlier than `before`.
    pub const fn before(before: &'static [u32]) -> ReleaseRange {
        ReleaseRange { from: &[], before }
    }

    /// Returns whether the range contains a release, or `None` if its `numbers` are too imprecise: `7` may or may not be before 7.4.
    pub fn contains(self, numbers: &[u32]) -> Option<bool> {
        let is_from_start = if self.from.is_empty() { Some(true) } else { is_since(numbers, self.from) };
        let is_before_end = if self.before.is_empty() {
            Some(true)
        } else {
            is_since(numbers, self.before).map(|since| !since)
        };
        match (is_from_start, is_before_end) {
            (Some(false), _) | (_, Some(false)) => Some(false),
            (Some(true), Some(true)) => Some(true),
            _ => None,
        }
    }
}

/// Returns whether a release is `from` or later, or `None` if its `numbers` are too imprecise to tell.
pub fn is_since(numbers: &[u32], from: &[u32]) -> Option<bool> {
    for (number, bound) in numbers.iter().zip(from) {
        if number != bound {
            return Some(number > bound);
        }
    }

    // The shared numbers are equal. Every 7.x is 7.0 or later, but need not be 7.4 or later.
    let rest_of_bound = from.get(numbers.len()..).unwrap_or_default();
    if numbers.is_empty() || rest_of_bound.iter().any(|number| *number != 0) {
        return None;
    }
    Some(true)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compares_releases() {
        let before_8 = ReleaseRange::before(&[8]);
        assert_eq!(before_8.contains(&[7, 9, 1]), Some(true));
        assert_eq!(before_8.contains(&[8, 0, 0]), Some(false));
        assert_eq!(before_8.contains(&[]), None);
        assert_eq!(ReleaseRange::ALL.contains(&[]), Some(true));
        assert_eq!(ReleaseRange::since(&[7, 4]).contains(&[7]), None);
        assert_eq!(is_since(&[0, 11], &[0, 11, 0, 0]), Some(true));
        assert_eq!(is_since(&[0, 10, 2, 0], &[0, 11]), Some(false));
    }
}
