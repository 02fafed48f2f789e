//! Finds a password that has ended up on the line below its key, because it was pasted or an editor wrapped the line.
//!
//! The parsers read such a line as a key, which findings would quote.

use std::ops::Range;

use kraftlint_knowledge::secret::{has_secret_substring, is_secret_key};
use kraftlint_reading::{by_name, full_width};

use super::harmless::{ShownWords, is_keyword_or_command, is_ordinary, is_setting, shown_words_for};

/// What a line contains, as far as it affects the next line.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LineKind {
    /// A secret key without a value, such as `ssl.key.password=`.
    EmptySecret,
    /// A secret value, which may have been wrapped.
    Secret,
    Other,
}

/// Returns the byte ranges of the lines in `text` that are probably the value of the secret key above them, or the
/// rest of that value. Blank lines and comments in between are skipped.
pub(super) fn below_secret_keys(file_name: &str, text: &str) -> Vec<Range<usize>> {
    // In any other file, a line without a key may be a command or a part of a list.
    let has_only_assignments = by_name::is_env_file(file_name) || file_name.contains(".properties");
    let mut passwords = Vec::new();
    let mut previous = LineKind::Other;
    let mut line_start = 0;
    for line in text.split(['\n', '\r']) {
        let content_end = line_start + line.trim_end().len();
        line_start += line.len() + 1;
        let content = line.trim().trim_start_matches("- ");
        if content.is_empty() || content.starts_with('#') {
            continue;
        }

        let may_be_secret = match previous {
            // In a script, `PASSWORD=` may be followed by `fi`.
            LineKind::EmptySecret => {
                has_only_assignments || is_single_word(content) && !is_keyword_or_command(content)
            }
            LineKind::Secret => has_only_assignments && is_single_word(content),
            LineKind::Other => false,
        };
        if may_be_secret && !is_setting_line(content, previous) {
            passwords.push(content_end - content.len()..content_end);
            previous = LineKind::Secret;
        } else {
            previous = classify(content);
        }
    }
    passwords
}

fn is_single_word(text: &str) -> bool {
    !text.contains(char::is_whitespace) && text.contains(char::is_alphanumeric)
}

/// Returns whether `line` assigns to a secret key, and if so, whether it has the value.
fn classify(line: &str) -> LineKind {
    let line = line.strip_prefix("export ").unwrap_or(line);
    let Some((key, value)) = line.split_once(['=', ':']) else { return LineKind::Other };
    let key = key.trim_end();
    if !has_secret_substring(key) || key.contains(' ') || !is_secret_key(key) {
        return LineKind::Other;
    }
    if matches!(value.trim(), "" | "\\") { LineKind::EmptySecret } else { LineKind::Secret }
}

/// Returns `true` if `line` starts with a key, or with the login module of a JAAS entry. A password may contain `=` or
/// `:` too, so the text before the separator must look like a key.
fn is_setting_line(line: &str, previous: LineKind) -> bool {
    let line = line.strip_prefix("export ").unwrap_or(line).trim_start_matches(['"', '\'']);
    let (key, rest) = line.split_at(line.find(['=', ':', ' ', '\t']).unwrap_or(line.len()));
    if is_setting(key) || key.ends_with("LoginModule") || full_width::find_separator(line).is_some() {
        return true;
    }

    let Some(value) = rest.trim_start().strip_prefix(['=', ':']) else { return false };
    let is_name = key.chars().all(|c| c.is_ascii_alphanumeric() || "._-\"".contains(c)) && is_ordinary(key);
    // `tulip==` ends in Base64 padding.
    if !is_name || value.starts_with('=') {
        return false;
    }
    if previous == LineKind::Secret {
        return true;
    }
    // Where a password is missing, `tu=lip` is more likely that password than a setting. `a.b=1`, `ID=1` and `ports:`
    // are not.
    let has_usual_form = key.contains(['.', '_']) || !key.contains(char::is_lowercase) || rest == ":";
    has_usual_form || is_secret_key(key) || shown_words_for(key) > ShownWords::SelfEvident
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stray_lines(name: &str, text: &str) -> Vec<String> {
        below_secret_keys(name, text).into_iter().map(|line| text[line].to_owned()).collect()
    }

    #[test]
    fn finds_a_password_below_its_key() {
        for password in [
            "tulip",
            "tulip+/x",
            "dHVsaXA=",
            "tulip==",
            "tu:lip",
            "tu=lip",
            "red.tulip",
            "red tulip",
            "TULIP",
        ] {
            let properties = format!("ssl.key.password=\r\n\r\n  {password}\r\nnum.partitions=4\r\n");
            assert_eq!(stray_lines("server.properties", &properties), [password]);
            assert_eq!(stray_lines(".env", &format!("export KEY_PASSWORD=\n{password}\nB=1\n")), [password]);
        }
        assert_eq!(stray_lines(".env", "KEY_PASSWORD=tu\nl\nip\nB=1\nx"), ["l", "ip"]);
        assert_eq!(stray_lines("compose.yml", "  - KEY_PASSWORD=\n  - tulip\n"), ["tulip"]);
        assert_eq!(stray_lines("compose.yml", "  KEY_PASSWORD:\n  tulip\n"), ["tulip"]);
        assert_eq!(stray_lines("start.sh", "KEY_PASSWORD=\ntulip\n"), ["tulip"]);
    }

    #[test]
    fn other_lines_below_a_secret_key_stay() {
        for line in [
            "Num.Partitions=4",
            "acks=all",
            "num.partitions 4",
            "ID=",
            "export A=1",
            "username=ann",
            "# tulip",
        ] {
            assert!(
                stray_lines("server.properties", &format!("ssl.key.password=\n{line}\n")).is_empty(),
                "{line}"
            );
        }
        for line in ["fi", "EOF", "}", "kafka-storage.sh format -t x", "ports:", "ID: 1", "KAFKA_NODE_ID"] {
            assert!(stray_lines("start.sh", &format!("PASSWORD=\n{line}\n")).is_empty(), "{line}");
        }
        assert!(stray_lines("server.properties", "log.dirs=\n/data\n").is_empty());
        assert!(stray_lines("start.sh", "PASSWORD=x\nmain\n").is_empty());
    }
}
