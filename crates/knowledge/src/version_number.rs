//! Splits version numbers, such as `3.9.1`, whichever program they belong to.

/// Returns the parts between the dots. A part that is not a number is `None`, such as the last one of `3.9.1-rc1`.
pub fn parts(version: &str) -> impl Iterator<Item = Option<u32>> {
    version.split('.').map(|part| part.parse().ok())
}

/// Returns `(3, 9)` for `3.9` and `3.9.1`, whatever follows the second dot.
pub fn major_minor(version: &str) -> Option<(u32, u32)> {
    let mut parts = parts(version);
    Some((parts.next()??, parts.next()??))
}

/// Returns the numbers before any suffix: `[0, 10, 2, 0]` for `0.10.2.0-rc1`.
pub fn leading_numbers(version: &str) -> Vec<u32> {
    let numbers = version.trim().split(|c: char| !c.is_ascii_digit() && c != '.').next();
    parts(numbers.unwrap_or_default()).map_while(|part| part).collect()
}
