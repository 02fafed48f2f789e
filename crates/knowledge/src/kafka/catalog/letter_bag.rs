//! A quick test whether two names can be alike. `build.rs` uses this file too, and stores the result for every key.

/// Which letters a lower-cased name has, and how often: two bits a letter (once, twice or more), three for dots, two for
/// digits, two for anything else. One edit of a text changes at most two bits, so texts whose bags differ in more than
/// 2·d bits are more than d edits apart.
pub(super) fn letter_bag(lower: &[u8]) -> u64 {
    let mut bag = 0_u64;
    for &byte in lower {
        let (shift, width) = match byte {
            b'a'..=b'z' => (2 * u32::from(byte - b'a'), 2),
            b'.' | b'_' | b'-' => (52, 3),
            b'0'..=b'9' => (55, 2),
            _ => (57, 2),
        };
        for bit in shift..shift + width {
            if bag & (1 << bit) == 0 {
                bag |= 1 << bit;
                break;
            }
        }
    }
    bag
}
