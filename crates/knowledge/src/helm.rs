//! Recognises misspelt keys in the values of any Helm chart.

/// Returns `true` if the key `written` is a typo for `known`. Short keys are often alike, so fewer edits are allowed for them.
///
/// Letter case, `-` and `_` do not count as edits, so `replica_count` is a typo for `replicaCount`.
pub fn is_typo(written: &str, known: &str) -> bool {
    let max_edits = match known.len() {
        0..5 => 0,
        5..11 => 1,
        _ => 2,
    };
    let normalize = |key: &str| key.replace(['-', '_'], "").to_ascii_lowercase();
    // `log4j2` is a different key from `log4j`.
    let has_other_digits = written.matches(char::is_numeric).ne(known.matches(char::is_numeric));

    // The length limit avoids computing the edit distance for very long text.
    written != known
        && !has_other_digits
        && written.len() <= 2 * known.len()
        && strsim::osa_distance(&normalize(written), &normalize(known)) <= max_edits
}
