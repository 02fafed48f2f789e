//! Finds a password that has slipped onto the line below its key, as happens when it is pasted or an editor wraps the line.
//!
//! The parsers take such a line for a key, which findings would quote.

use std::ops::Range;

use super::harmless::{ShownWords, is_ordinary, is_setting, is_syntax, trust};
use kraftlint_knowledge::secret::{has_secret_substring, is_secret_key};
use kraftlint_reading::by_name;

/// What the line before means for a line that is no assignment.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Above {
    /// A secret key without a value.
    EmptySecret,
    /// A secret, which may go on.
    Secret,
    Other,
}

/// The byte ranges of such lines in the `text` of the file called `name`.
pub(super) fn below_secret_keys(name: &str, text: &str) -> Vec<Range<usize>> {
    // In any other file, a line without a key may be a command or a part of a list.
    let has_only_assignments = by_name::is_env_file(name) || name.contains(".properties");
    let (mut found, mut above, mut start) = (Vec::new(), Above::Other, 0);
    for line in text.split(['\n', '\r']) {
        let end = start + line.trim_end().len();
        start += line.len() + 1;
        let content = line.trim().trim_start_matches("- ");
        if content.is_empty() || content.starts_with('#') {
            continue;
        }

        let is_one_word =
            || !content.contains(char::is_whitespace) && content.contains(char::is_alphanumeric);
        let may_be_secret = match above {
            Above::EmptySecret => has_only_assignments || is_one_word() && !is_syntax(content),
            Above::Secret => has_only_assignments && is_one_word(),
            Above::Other => false,
        };
        if may_be_secret && !is_setting_line(content, above) {
            found.push(end - content.len()..end);
            above = Above::Secret;
        } else {
            above = kind_of(content);
        }
    }
    found
}

fn kind_of(line: &str) -> Above {
    let line = line.strip_prefix("export ").unwrap_or(line);
    let Some((key, value)) = line.split_once(['=', ':']) else { return Above::Other };
    let key = key.trim_end();
    if !has_secret_substring(key) || key.contains(' ') || !is_secret_key(key) {
        return Above::Other;
    }
    if matches!(value.trim(), "" | "\\") { Above::EmptySecret } else { Above::Secret }
}

/// Whether `line` starts with a key, or is the rest of a JAAS entry. A password may contain `=` or `:` too, so the key must look like one.
fn is_setting_line(line: &str, above: Above) -> bool {
    let line = line.strip_prefix("export ").unwrap_or(line).trim_start_matches(['"', '\'']);
    let (key, rest) = line.split_at(line.find(['=', ':', ' ', '\t']).unwrap_or(line.len()));
    if is_setting(key) || key.ends_with("LoginModule") {
        return true;
    }

    let Some(value) = rest.trim_start().strip_prefix(['=', ':']) else { return false };
    let is_name = key.chars().all(|c| c.is_ascii_alphanumeric() || "._-\"".contains(c)) && is_ordinary(key);
    if !is_name || value.starts_with('=') {
        return false;
    }
    // Where a password is missing, `tu=lip` is more likely that password than a setting.
    let is_usual = key.contains(['.', '_']) || !key.contains(char::is_lowercase) || rest == ":";
    above == Above::Secret || is_usual || is_secret_key(key) || trust(key) > ShownWords::Nothing
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(name: &str, text: &str) -> Vec<String> {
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
            assert_eq!(found("server.properties", &properties), [password]);
            assert_eq!(found(".env", &format!("export KEY_PASSWORD=\n{password}\nB=1\n")), [password]);
        }
        assert_eq!(found(".env", "KEY_PASSWORD=tu\nl\nip\nB=1\nx"), ["l", "ip"]);
        assert_eq!(found("compose.yml", "  - KEY_PASSWORD=\n  - tulip\n"), ["tulip"]);
        assert_eq!(found("compose.yml", "  KEY_PASSWORD:\n  tulip\n"), ["tulip"]);
        assert_eq!(found("start.sh", "KEY_PASSWORD=\ntulip\n"), ["tulip"]);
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
            assert!(found("server.properties", &format!("ssl.key.password=\n{line}\n")).is_empty(), "{line}");
        }
        for line in ["fi", "EOF", "}", "kafka-storage.sh format -t x", "ports:", "ID: 1", "KAFKA_NODE_ID"] {
            assert!(found("start.sh", &format!("PASSWORD=\n{line}\n")).is_empty(), "{line}");
        }
        assert!(found("server.properties", "log.dirs=\n/data\n").is_empty());
        assert!(found("start.sh", "PASSWORD=x\nmain\n").is_empty());
    }
}
