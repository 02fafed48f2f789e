//! Distinguishes the *ordinary* words that people write in names from tokens and strong passwords, by their form alone.
//!
//! A word is examined run by run. A *run* is a sequence of ASCII letters and digits: `s3-sink` has two.

use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::secret::LONGEST_KEY;

use super::is_identifier_char;

/// A run of up to this length is too short to be a token, such as `mTLS` or `k8s`.
const LONGEST_ABBREVIATION: usize = 5;

/// The maximum length of a run of letters in one case, such as `persistentvolumeclaim`.
const LONGEST_PLAIN_WORD: usize = 28;

/// The maximum length of an amount, such as `512mb`, or of a numbered name, such as `broker12`.
const LONGEST_NUMBERED_RUN: usize = 20;

/// The maximum length of a run in one case with a number inside, such as `oauth2client`. Without capitals to separate
/// its words, a longer run cannot be told from a token.
const LONGEST_RUN_WITH_INNER_NUMBER: usize = 12;

/// Technical terms that put digits into a name, as in `Krb5LoginModule`.
const TERMS_WITH_DIGITS: [&str; 10] =
    ["4j", "4J", "Krb5", "TLSv1", "IPv4", "IPv6", "Base64", "256", "512", "v1"];

/// Returns `true` if `word` is a JVM option or an address, or consists of words, numbers and units. Tokens and strong
/// passwords, such as `x7Kq2mPz`, do not.
pub fn is_ordinary(word: &str) -> bool {
    let is_jvm_option = ["-Xm", "-Xss", "-XX:"].iter().any(|prefix| word.starts_with(prefix));
    is_jvm_option || is_address(word) || word.split(|c: char| !c.is_ascii_alphanumeric()).all(is_ordinary_run)
}

/// Returns `true` if `word` is a name that is ordinary apart from small numbers inside it, such as `s3Client.Retries`.
/// Some passwords look the same, so the caller must know that the word is in the position of a name.
pub(in crate::base::diagnostic::mask) fn is_name_with_digits(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        && word.split(['.', '-', '_']).all(|run| is_ordinary(run) || is_run_with_inner_number(run))
        && word.chars().all(|c| is_identifier_char(c) || matches!(c, '.' | '-'))
}

/// Returns `true` for `host:9092`, also as a voter (`1@host:9093`) or a listener (`SSL://host:9092`). The port must
/// have at least four digits.
pub(in crate::base::diagnostic::mask) fn is_address(word: &str) -> bool {
    let address = address::without_scheme(word);
    let address = match address.split_once('@') {
        Some((voter_id, rest)) if voter_id.parse::<u32>().is_ok() => rest,
        _ => address,
    };
    let Some((host, port)) = address.split_once(':') else { return false };
    port.len() > 3
        && port.parse::<u16>().is_ok()
        && host.chars().all(|c| is_identifier_char(c) || matches!(c, '.' | '-'))
}

/// Returns `true` if `run` is an ordinary word with one number of one or two digits in it, such as `oauth2Client`.
fn is_run_with_inner_number(run: &str) -> bool {
    let Some((before, rest)) = run.split_once(is_digit) else { return false };
    let after = rest.strip_prefix(is_digit).unwrap_or(rest);
    let letters = format!("{before}{after}");
    let is_one_case = letters == letters.to_ascii_lowercase() || letters == letters.to_ascii_uppercase();
    letters.bytes().all(|byte| byte.is_ascii_alphabetic())
        && is_ordinary_run(&letters)
        && (!is_one_case || run.len() <= LONGEST_RUN_WITH_INNER_NUMBER)
}

/// Returns `true` if `run` is a word, a `camelCase` name, an amount, a numbered name or an abbreviation.
fn is_ordinary_run(run: &str) -> bool {
    let uppercase = run.bytes().filter(u8::is_ascii_uppercase).count();
    let lowercase = run.bytes().filter(u8::is_ascii_lowercase).count();
    let digits = run.len() - uppercase - lowercase;
    let is_one_case = uppercase == 0 || lowercase == 0;
    let is_abbreviation = run.len() <= LONGEST_ABBREVIATION;

    if digits == 0 {
        if is_one_case {
            return run.len() <= LONGEST_PLAIN_WORD;
        }
        // The words of a `camelCase` name have at least 2.5 lowercase letters on average. Random text has fewer.
        let words = run.split(|c: char| c.is_ascii_uppercase()).filter(|word| !word.is_empty()).count();
        return is_abbreviation || lowercase * 2 >= words * 5;
    }

    // A number with a unit of up to two letters: `512Mi`.
    let is_amount = run.len() <= LONGEST_NUMBERED_RUN && run.trim_start_matches(is_digit).len() <= 2;
    // A word that ends in up to two digits: `broker12`.
    let is_numbered = digits <= 2
        && run.len() <= LONGEST_NUMBERED_RUN
        && !run.trim_end_matches(is_digit).contains(is_digit);
    is_amount
        || is_one_case && (is_numbered || is_abbreviation)
        // The limits keep the recursion short.
        || run.len() <= LONGEST_KEY && digits <= 3 && is_ordinary_around_term(run)
}

/// Returns `true` if `run` contains one of the [`TERMS_WITH_DIGITS`], and the text on both sides of it is ordinary.
fn is_ordinary_around_term(run: &str) -> bool {
    TERMS_WITH_DIGITS.iter().any(|term| {
        run.split_once(term).is_some_and(|(before, after)| is_ordinary_run(before) && is_ordinary_run(after))
    })
}

fn is_digit(c: char) -> bool {
    c.is_ascii_digit()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_ordinary_and_tokens_are_not() {
        for word in
            ["orders", "maxRequestSize", "512Mi", "broker12", "k8s", "Krb5LoginModule", "1@a1b2c3:9093"]
        {
            assert!(is_ordinary(word), "{word}");
        }
        for word in ["x7Kq2mPz", "xKqWmPzT", "tulip4Ever"] {
            assert!(!is_ordinary(word), "{word}");
        }
    }
}
