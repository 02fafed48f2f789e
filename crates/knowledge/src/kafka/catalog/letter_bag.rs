//! A fingerprint that quickly rules out names that are not alike. `build.rs` also compiles this file, and stores the
//! fingerprint of every key.

/// Returns a bit set that counts the characters of a lower-case name.
///
/// Each letter has two bits (once, twice or more). The separators `.`, `_` and `-` share three bits, digits share two, and all
/// other bytes share two. One edit changes at most two bits, so names whose bags differ in more than 2·d bits are more than
/// d edits apart.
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
