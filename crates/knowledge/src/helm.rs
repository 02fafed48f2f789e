//! Recognises misspelt keys in the values of any Helm chart.

/// Is the key `written` a typo for `known`? Short keys are often alike, so they must be closer.
pub fn is_typo(written: &str, known: &str) -> bool {
    let most = match known.len() {
        0..5 => 0,
        5..11 => 1,
        _ => 2,
    };
    let plain = |key: &str| key.replace(['-', '_'], "").to_ascii_lowercase();
    let is_series = written.matches(char::is_numeric).ne(known.matches(char::is_numeric));

    written != known
        && !is_series
        && written.len() <= 2 * known.len()
        && strsim::osa_distance(&plain(written), &plain(known)) <= most
}
