//! Finds the *suspect* words of a text: those that are not known to be harmless, and so may be secrets.
//!
//! The scanner knows no particular language, only what all of them have in common: keys, values, lists and quotes. So
//! it also reads broken files, and one language inside another. Whatever it does not understand is suspect.

mod scanner;
mod templates;
mod word;

use std::ops::Range;

use kraftlint_reading::source::{File, path};
use kraftlint_reading::{by_name, jinja};

use super::harmless::{ShownWords, is_cluster_id, is_ordinary, shown_words_for};
use super::ranges::{merge_ranges, shifted};
use super::remarks;
use crate::base::diagnostic::deletion::real_name;
use scanner::WordScanner;

const QUOTES: [char; 3] = ['"', '\'', '`'];

/// The space-separated extensions of files that consist of keys and values.
const CONFIGURATION_EXTENSIONS: &str =
    "yml yaml json properties env conf config cfg ini toml service container";

/// Returns the byte ranges of the suspect words in `file`: sorted, without overlaps, and each within one line.
pub fn suspect_words(file: &File) -> Vec<Range<usize>> {
    let text = file.as_str();
    let scanner = if by_name::is_source_code(real_name(file)) {
        WordScanner::for_source_code()
    } else {
        WordScanner::default()
    };
    let mut words = scanner.scan(text);
    // Ansible playbooks use Jinja without a `.j2` extension.
    if jinja::has_jinja_extension(real_name(file)) || text.contains("hostvars") {
        words.retain(|word| !templates::is_jinja_variable(text, word));
    }
    if text.contains(".Values.") {
        words.retain(|word| !templates::is_helm_variable(text, word));
    }
    if is_ini_inventory(file) {
        words.retain(|word| !is_inventory_host(text, word));
    }
    words
}

/// Returns the byte ranges of the suspect words in the `value` of `key`. The words that `minimum` covers are harmless
/// whatever the key is, except in a remark after the value (see [`remarks`]).
pub(super) fn words_in_value(key: &str, value: &str, minimum: ShownWords) -> Vec<Range<usize>> {
    let remark_start = remarks::start_in_value(key, value).unwrap_or(value.len());
    let (value, remark) = value.split_at(remark_start);

    let shown = match shown_words_for(key) {
        // A connection string, such as `Server=db;Pwd=hush`, has keys of its own.
        ShownWords::Ordinary if value.contains('=') && value.contains(';') => minimum,
        shown => shown.max(minimum),
    };
    let is_harmless = shown == ShownWords::Everything || is_cluster_id(key, value);
    let mut words = if is_harmless { Vec::new() } else { WordScanner::showing(shown).scan(value) };
    words.extend(words_in_remark(remark).into_iter().map(|word| shifted(word, remark_start)));
    words
}

/// Returns the byte ranges of the suspect words and the passwords in a `remark`, such as a comment after a value.
pub(super) fn words_in_remark(remark: &str) -> Vec<Range<usize>> {
    let mut words = WordScanner::default().scan(remark);
    remarks::add_passwords(remark, 0, &mut words);
    merge_ranges(words)
}

/// Returns `true` if `line` is ASCII and has no suspect word, whichever file it is in. The lines above it and the kind
/// of the file can only make more words harmless, so the rest of the file need not be scanned.
pub fn is_harmless_alone(line: &[u8]) -> bool {
    line.is_ascii()
        && std::str::from_utf8(line).is_ok_and(|text| WordScanner::default().scan(text).is_empty())
}

/// Returns `true` if `file` consists of keys and values, and is not a script or source code. In those, only the
/// position of a word tells what it is.
pub fn is_configuration(file: &File) -> bool {
    has_any_extension(file, CONFIGURATION_EXTENSIONS)
        && !has_any_extension(file, "sh bash")
        && !by_name::is_source_code(real_name(file))
        && !file.bytes().starts_with(b"#!")
}

/// Returns `true` if `file` has one of the space-separated extensions in `list`.
fn has_any_extension(file: &File, list: &str) -> bool {
    extensions(file).any(|extension| list.split(' ').any(|listed| listed == extension))
}

/// Returns all extensions of `file`: `properties` and `j2` for `server.properties.j2`.
fn extensions(file: &File) -> impl Iterator<Item = &str> {
    path::file_name(real_name(file)).split('.').skip(1)
}

/// Returns `true` if the path of `file` suggests an Ansible inventory in INI format: `hosts`, `inventories/prod.ini`.
fn is_ini_inventory(file: &File) -> bool {
    let is_ini = extensions(file).last().is_none_or(|extension| matches!(extension, "ini" | "hosts"));
    is_ini && (path::file_name(file.name()).contains("hosts") || file.name().contains("inventor"))
}

/// Returns `true` if `word` is ordinary and starts a line, which is where an INI inventory has its host names.
fn is_inventory_host(text: &str, word: &Range<usize>) -> bool {
    text.get(..word.start).is_some_and(|before| before.is_empty() || before.ends_with(['\n', '\r']))
        && text.get(word.clone()).is_some_and(is_ordinary)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::diagnostic::mask::ranges::replace_with_stars;

    fn shown(text: &str) -> String {
        replace_with_stars(text, &WordScanner::default().scan(text)).into_owned()
    }

    #[test]
    fn knows_settings_and_structure() {
        for text in [
            "services:\n  bus:\n    image: a/b:4.0@sha256:9f2c81d7\n    depends_on:\n    - store\n    <<: *common",
            "- KAFKA_CFG_BROKER_RACK=${RACK:-north}",
            "- name: KAFKA_BROKER_RACK\n  value: north",
            "- {name: CLUSTER_ID, value: \"q1Sh-9_ISia_zwGINzRvyQ\"}",
            "profiles: [\"one\", \"two\"]",
            "kafka-storage.sh format -t q1Sh-9_ISia_zwGINzRvyQ -c $HOME/server.properties",
            "p.put(\"group.id\", \"orders\");",
            "#!/bin/bash\nset -euo pipefail\nset -o errexit",
            "oauth2Client:\n  s3Sink.retries: 3",
        ] {
            assert_eq!(shown(text), text);
        }
    }

    #[test]
    fn a_name_may_have_digits_inside() {
        let shown_code = |text: &str| {
            let hidden = WordScanner::for_source_code().scan(text);
            replace_with_stars(text, &hidden).into_owned()
        };
        for text in [
            "\tmq3Config.Producer.MaxMessageBytes = 20_000_000",
            "var k8sLimit = 5",
            "s3Props.put(\"acks\", 1)",
        ] {
            assert_eq!(shown_code(text), text);
        }
        // In a string of several lines, none of these is a name.
        for text in [
            "tulip4Ever",
            "salt = tulip4Ever",
            "salt=tulip4Ever.now(",
            "tulip4Ever.now",
            "s3Sink.name=tulip",
            "x7Kq2mPz = tulip4U",
        ] {
            assert!(!shown_code(text).contains("tulip") && !shown_code(text).contains("x7K"), "{text}");
        }
        assert_eq!(shown("s3BucketName: tulip"), "s3BucketName: *****");
    }

    const LINE: &str = "( {0,2}(- |name: |value: |volumes:|salt: |node\\.id|KAFKA_NODE_ID|tulip|x7Kq2mPz|1|\\$\\{|[-:=,#\"|{}\\[\\]])){1,4}";

    proptest::proptest! {
        #[test]
        fn no_line_above_makes_a_word_suspect(first in LINE, second in LINE, line in LINE, is_code: bool) {
            let above = format!("{first}\n{second}\n");
            let scanner = if is_code { WordScanner::for_source_code() } else { WordScanner::default() };
            let words = scanner.scan(&format!("{above}{line}"));
            let has_unknown = words.iter().any(|word| word.end > above.len());
            proptest::prop_assert!(!has_unknown || !is_harmless_alone(line.as_bytes()));
        }
    }

    #[test]
    fn a_harmless_key_only_covers_its_own_value() {
        for text in [
            "node.id=1 # tulip",
            "node.id= # tulip",
            "KAFKA_BROKER_RACK=\"\" tulip",
            "KAFKA_NODE_ID=1 ./start tulip",
            "{KAFKA_NODE_ID: 1, SALT: tulip}",
            "{\"acks\":\"all\",\"salt\":\"tulip\"}",
            "--config retention.ms=1,salt=tulip",
            "- value: 1\n  name: KAFKA_NODE_ID\n- value: tulip",
            "volumes:\n  - a:/b\ncommand:\n  - tulip",
            "SALT=${SALT:-tulip}",
            "mysql -ptulip https://tulip@host",
        ] {
            assert_eq!(shown(text).matches("tulip").count(), 0, "{text}");
        }
    }
}
