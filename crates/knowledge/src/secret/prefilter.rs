//! A fast test that rules out most text before the search for secrets.

/// Substrings of which every secret key contains at least one, unless an escape or a quote hides it.
pub const SECRET_SUBSTRINGS: [&str; 19] = [
    "auth",
    "bearer",
    "cookie",
    "session",
    "pas",
    "secret",
    "jaas",
    "pw",
    "cred",
    "key",
    "info",
    "certificate",
    "token",
    "pat",
    "pin",
    "psk",
    "otp",
    "license",
    "licence",
];

/// Returns a table with a bit mask for each byte.
///
/// Bit `n` is set if `SECRET_SUBSTRINGS[n]` has that letter at `position`, or is too short to have one.
#[expect(clippy::indexing_slicing, reason = "runs in the compiler")]
const fn masks_by_letter(position: usize) -> [u32; 256] {
    let (mut table, mut step) = ([0; 256], 0);
    while step < 256 * SECRET_SUBSTRINGS.len() {
        let (number, byte) = (step / 256, step % 256);
        let part = SECRET_SUBSTRINGS[number].as_bytes();
        if part.len() <= position || part[position] == (byte as u8).to_ascii_lowercase() {
            table[byte] |= 1 << number;
        }
        step += 1;
    }
    table
}

/// Returns `true` if `text` contains one of the [`SECRET_SUBSTRINGS`], ignoring case. This runs for every key and every line, so it takes
/// one pass over the text and needs no setup at run time.
pub fn has_secret_substring(text: &str) -> bool {
    static TABLES: [[u32; 256]; 3] = [masks_by_letter(0), masks_by_letter(1), masks_by_letter(2)];
    let mask = |table: &[u32; 256], byte: u8| table.get(usize::from(byte)).copied().unwrap_or(0);
    let has_substring_at = |start: usize| {
        SECRET_SUBSTRINGS.iter().any(|part| {
            text.get(start..start + part.len()).is_some_and(|candidate| candidate.eq_ignore_ascii_case(part))
        })
    };

    // The bit masks of the substrings that start with the previous letter, and with the previous two letters.
    let (mut after_one, mut after_two) = (0, 0);
    for (at, byte) in text.bytes().enumerate() {
        if after_two & mask(&TABLES[2], byte) != 0 && has_substring_at(at - 2) {
            return true;
        }
        (after_one, after_two) = (mask(&TABLES[0], byte), after_one & mask(&TABLES[1], byte));
    }
    // A substring with two letters, such as `pw`, may end the text.
    after_two != 0 && has_substring_at(text.len() - 2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_each_part_anywhere_and_in_any_case() {
        for part in SECRET_SUBSTRINGS {
            assert!(
                has_secret_substring(part)
                    && has_secret_substring(&format!("\u{e9}_{}", part.to_uppercase())),
                "{part}"
            );
            assert!(!has_secret_substring(&part[..part.len() - 1]), "{part}");
        }
    }
}
