//! Secrets: hides them in files, values and messages.
//!
//! Text is shown only if it is known to be harmless (`harmless`, `unknown`), or if a finding is about it or the user asks for it. Even
//! then, what is known to be secret is hidden (`lines`, `phrases`, `credentials`, `stray_lines`, `manifests`, `remarks`). Only keys and the form of the text decide, so this works
//! for files that could not be parsed. For secrets that findings quote, see `secrets`; for what other programs write, `message`.

mod credentials;
mod dollar;
mod harmless;
mod lines;
mod manifests;
pub(crate) mod message;
mod phrases;
mod remarks;
mod stray_lines;
mod unknown;
mod urls;

use std::borrow::Cow;
use std::ops::Range;

pub(crate) use credentials::credentials;
pub(crate) use dollar::has_stray_dollar;
pub use harmless::is_ordinary;
pub(crate) use harmless::is_setting;
pub use kraftlint_knowledge::secret::is_secret_key;
pub use lines::{merge, of_file, secrets, touching};
pub use unknown::{is_configuration, is_harmless_alone, unknown};

use harmless::ShownWords;
use kraftlint_knowledge::secret::is_reference;
use kraftlint_reading::text::Slice;
use phrases::inside;

/// Replaces a secret where the width of the text does not matter, so that even its length remains unknown.
pub const HIDDEN: &str = "********";

/// What stands for a comment that may hold a secret.
pub(super) const HIDDEN_COMMENT: &str = "# …";

/// `value` of `key`, with secrets hidden, and words that are not ordinary unless the key is known to be harmless.
pub fn value<'a>(key: &str, value: &'a str) -> Cow<'a, str> {
    // `user_alice="…"`: an option of a JAAS entry that has become a separate setting.
    if !is_secret_key(key) && !key.starts_with("user_") {
        let mut hidden = secrets(value);
        if urls::is_webhook(key, value) {
            hidden.extend(urls::private_parts(value));
        }
        hidden.extend(unknown::in_value(key, value, ShownWords::Ordinary));
        return hide_in_value(key, value, &merge(hidden));
    }
    if value.is_empty() || is_reference(value) { value.into() } else { HIDDEN.into() }
}

/// What is known to be harmless of a [`value`], for a report that lists it unasked.
pub fn only_harmless<'a>(key: &str, value: &'a str) -> Cow<'a, str> {
    let mut hidden = unknown::in_value(key, value, ShownWords::Nothing);
    hidden.extend(credentials(value));
    hidden.extend(urls::private_parts(value));
    hide_in_value(key, value, &merge(hidden))
}

/// `text` with stars for the credentials in its addresses.
pub(super) fn without_credentials(text: &str) -> Cow<'_, str> {
    star(text, &credentials(text))
}

/// A `part` of a value, such as one entry of a list, with stars for what it has of the value's credentials. A comma in a password
/// makes Kafka split the address, and neither entry shows by itself that it has a secret.
pub(crate) fn part_of_value(part: Slice<'_>) -> Cow<'_, str> {
    let bounds = part.bounds();
    let all = credentials(part.text().as_str());
    let in_part = |secret: &Range<usize>| {
        secret.start.max(bounds.start) - bounds.start..secret.end.min(bounds.end) - bounds.start
    };
    star(part.as_str(), &Vec::from_iter(touching(&all, bounds.clone()).iter().map(in_part)))
}

fn hide_in_value<'a>(key: &str, value: &'a str, hidden: &[Range<usize>]) -> Cow<'a, str> {
    let start = if value.contains('#') { remarks::start(key, value) } else { None };
    let Some((meant, remark)) = start.and_then(|start| value.split_at_checked(start)) else {
        return star(value, hidden);
    };

    let (before, behind) = hidden.split_at(hidden.partition_point(|word| word.start < meant.len()));
    let is_in_secret = before.last().is_some_and(|word| word.end > meant.len());
    match is_hidden_comment(remark, behind) && !is_in_secret {
        true => format!("{}{HIDDEN_COMMENT}", star(meant, before)).into(),
        false => star(value, hidden),
    }
}

/// Kafka reads a file as Latin-1, so a comment in another script would come out garbled.
fn is_hidden_comment(remark: &str, hidden: &[Range<usize>]) -> bool {
    remark.starts_with('#') && (!hidden.is_empty() || !remark.is_ascii())
}

/// Where a `#` starts a comment behind the value in `line`, which Kafka reads as a part of that value.
pub fn comment_in_value(line: &str) -> Option<usize> {
    remarks::in_line(line)
        .map(|remark| remark.start)
        .filter(|start| line.as_bytes().get(*start) == Some(&b'#'))
}

/// What `line` assigns to unknown keys and is not ordinary: `-Dsalt=x7Kq2mPz`.
pub(super) fn tokens(line: &str) -> Vec<Range<usize>> {
    let mut words =
        if line.contains('=') { unknown::in_value("", line, ShownWords::Ordinary) } else { Vec::new() };
    words.retain(|word| line.get(..word.start).is_some_and(|before| before.ends_with('=')));
    words
}

/// Does a comment or the like stand behind this `value` of `key`?
pub(super) fn has_remark(key: &str, value: &str) -> bool {
    remarks::start(key, value).is_some()
}

/// Has a comment or the like begun behind the value, in this start of a line?
pub fn ends_in_remark(line: &str) -> bool {
    remarks::in_line(line).is_some()
}

/// The remark behind the value in `line`: as it is written, and as a message may quote it.
pub(super) fn remark(line: &str) -> Option<(&str, String)> {
    let written = line.get(remarks::in_line(line)?)?;
    let hidden = unknown::in_remark(written);
    if is_hidden_comment(written, &hidden) {
        return Some((written, HIDDEN_COMMENT.to_owned()));
    }
    (!hidden.is_empty()).then(|| (written, star(written, &hidden).into_owned()))
}

/// The text of a file or of a part of it, with `*` for every character of a secret. Lines and columns stay the
/// same.
pub fn mask_lines(text: &str) -> Cow<'_, str> {
    star(text, &secrets(text))
}

/// A sentence with its secrets hidden. Here, `password: not set` is prose, and only text that cannot be prose
/// counts as a secret.
pub fn mask_message(text: &str) -> Cow<'_, str> {
    let mut found = credentials(text);
    inside(text, 0, true, &mut found);
    // Advice leaves this for the user to fill in.
    found.retain(|range| text.get(range.clone()) != Some("<password>"));
    star(text, &merge(found))
}

/// `text` with `*` for every character in `ranges`, except line ends. The ranges are sorted.
fn star<'a>(text: &'a str, ranges: &[Range<usize>]) -> Cow<'a, str> {
    if ranges.is_empty() {
        return text.into();
    }
    let mut out = String::with_capacity(text.len());
    let mut at = 0;
    for range in ranges {
        out.push_str(text.get(at..range.start).unwrap_or(""));
        let hidden = text.get(range.clone()).unwrap_or("");
        out.extend(hidden.chars().map(|c| if matches!(c, '\n' | '\r') { c } else { '*' }));
        at = range.end;
    }
    out.push_str(text.get(at..).unwrap_or(""));
    out.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_ends_with_its_option() {
        let shown = mask_lines("-e A_PASSWORD=tulip42 \\\n-e PORT=9092 \\\n-e B_PASSWORD='a \\\ntulip42'");
        assert!(shown.contains("PORT=9092") && !shown.contains("tulip"), "{shown}");
    }

    #[test]
    fn hides_passwords_in_lists_and_flow_mappings() {
        for line in [
            "curl --user ann:tulip42 x",
            "curl -uann:tulip42 x",
            "curl -H 'proxy-authorization: Basic tulip42' -H 'Cookie: id=tulip42'",
            "set_property ssl.key.password tulip42",
            "curl -uann:x -H 'X-Api-Key: tulip42' -b session=tulip42 --oauth2-bearer tulip42",
            "curl -H \"Authorization: Bearer tulip42\" x",
            r#"["curl", "-fu", "ann:tulip42"]"#,
            "Authorization: Bearer tulip42",
            "Environment=\"A_PASSWORD=a tulip42\"",
            "servers: ann:tulip42@bus:9092",
            "docker run -e 'A_PASSWORD=a tulip42' x",
            "docker run -e A_PASSWORD=a\\ tulip42 x",
        ] {
            assert!(!mask_lines(line).contains("tulip"), "{line}");
        }
        for line in [
            "docker run --user 1000:1000",
            "session:\n  timeout.ms: 3000",
            "{\"authorization\": {\"type\": \"simple\"}}",
            "image: a/b:4.0@sha256:12",
            "voters=1@a:90932@b:9093",
            "command: [--accept-license, --quiet]",
        ] {
            assert_eq!(mask_lines(line), line);
        }
    }

    #[test]
    fn masks_where_secrets_stand() {
        for (text, masked) in [
            ("ssl.key.password=hush", "ssl.key.password=****"),
            ("ssl.key.password = a b # c", "ssl.key.password = *******"),
            ("ssl.key.password hush", "ssl.key.password ****"),
            ("#ssl.key.password=hush", "#ssl.key.password=****"),
            ("ssl.key.pass\\\n  word=hush\na=1", "ssl.key.pass\\\n  word=****\na=1"),
            ("ssl.key.password=hu\\\n   sh\\\n  x\na=1", "ssl.key.password=***\n   ***\n  *\na=1"),
            ("  KAFKA_PASSWORD: \"hush\"\n  B: 1", "  KAFKA_PASSWORD: \"****\"\n  B: 1"),
            ("  - KAFKA_PASSWORD=hush\n  - B=1", "  - KAFKA_PASSWORD=****\n  - B=1"),
            ("- 'KAFKA_PASSWORD=hush'", "- 'KAFKA_PASSWORD=*****"),
            ("PASSWORD=\"a\nb\"\nC=d", "PASSWORD=\"*\n*\"\nC=d"),
            ("KAFKA_PASSWORD: ${PW}", "KAFKA_PASSWORD: ${PW}"),
            ("KAFKA_PASSWORD: $MY_PW", "KAFKA_PASSWORD: $MY_PW"),
            ("KAFKA_PASSWORD: $S3cret9", "KAFKA_PASSWORD: ********"),
            ("- KAFKA_PASSWORD=$hush:", "- KAFKA_PASSWORD=******"),
            ("KAFKA_PASSWORD: ${PW:-hush}", "KAFKA_PASSWORD: ***********"),
            ("a.password=${PW:hush}", "a.password=**********"),
            ("a.password=${password:hush}", "a.password=****************"),
            ("a.password=${file:/x:y}", "a.password=${file:/x:y}"),
            (
                "  SASL_JAAS_CONFIG: |\n    a\n\n    b\n  C: d",
                "  SASL_JAAS_CONFIG: |\n    *\n\n    *\n  C: d",
            ),
            (
                "  X: \"a\n  username=\\\"u\\\" password=\\\"p q\\\";\"",
                "  X: \"a\n  username=\\\"u\\\" password=\\\"***\\\";\"",
            ),
            ("  user_alice=\"p2\" user_bob=\"p3\";", "  user_alice=\"**\" user_bob=\"**\";"),
            (
                "KAFKA_OPTS: -Dx=1 -Dssl.key.password=hush -Dy=2",
                "KAFKA_OPTS: -Dx=1 -Dssl.key.password=**** -Dy=2",
            ),
            (
                "kafka-storage format --add-scram 'SCRAM-SHA-256=[name=alice,password=a \"b]' -c x",
                "kafka-storage format --add-scram 'SCRAM-SHA-256=[name=alice,password=****]' -c x",
            ),
            ("url: http://me:hush@h:1/x", "url: http://me:****@h:1/x"),
            ("url: pg://me:hu/sh@h:1/x", "url: pg://me:*****@h:1/x"),
            ("url: http://h:1/x?to=a@b", "url: http://h:1/x?to=a@b"),
            ("tool --password hush --x y", "tool --password **** --x y"),
            ("command: [\"--password\", \"hush\", \"x\"]", "command: [\"--password\", \"****\", \"x\"]"),
            ("  - --password\n  - hush\n  - x", "  - --password\n  - ****\n  - x"),
            ("command: [--password, 'hu''sh', x]", "command: [--password, '******', x]"),
            ("{A_PASSWORD: hush, B: 1}", "{A_PASSWORD: ***********"),
            (
                "-----BEGIN PRIVATE KEY-----\nabc\n-----END PRIVATE KEY-----\na=1",
                "***************************\n***\n*************************\na=1",
            ),
            ("secrets:\n  kafka_password:\n    file: ./x", "secrets:\n  kafka_password:\n    file: ./x"),
            (
                "x-creds: &c\n  KAFKA_NODE_ID: 1\n  KAFKA_PW: ab\n  KAFKA_ADMIN: ab",
                "x-creds: **\n  KAFKA_NODE_ID: 1\n  ************\n  ***************",
            ),
            ("# -----BEGIN PRIVATE KEY\n# abc\na: 1", "# **********************\n*****\na: 1"),
            ("password=''\nx=1", "password=''\nx=1"),
            ("y: 'password=''p''; user=''u'''", "y: 'password=''*''; user=''u'''"),
            (
                "controller.quorum.voters=1@h:9093\nlisteners=PLAINTEXT://h:9092",
                "controller.quorum.voters=1@h:9093\nlisteners=PLAINTEXT://h:9092",
            ),
        ] {
            let shown = mask_lines(text);
            assert_eq!(shown, masked);
        }
    }

    #[test]
    fn prose_stays() {
        for text in [
            "KAFKA_PASSWORD: not set",
            "password is missing",
            "at '/sasl/password': got string",
            "use --password here",
            "`ssl.key.password` is set",
        ] {
            assert_eq!(mask_message(text), text);
        }
        assert_eq!(mask_message("set `password=hush` now"), "set `password=****` now");
    }

    proptest::proptest! {
        #[test]
        fn keeps_every_column(text in "([a-c\u{e9}漢 :=\"'\\\\\\[\\]\n\r\t@/$#{}|,;-]|password|user_x|token|jaas|://|-----BEGIN PRIVATE KEY|: \"|- |--)*") {
            let masked = mask_lines(&text);
            proptest::prop_assert_eq!(masked.chars().count(), text.chars().count());
            let ends = |t: &str| t.char_indices().filter(|(_, c)| matches!(c, '\n' | '\r')).count();
            proptest::prop_assert_eq!(ends(&masked), ends(&text));
            proptest::prop_assert_eq!(mask_message(&text).chars().count(), text.chars().count());
        }

        #[test]
        fn never_shows_a_password(secret in "[a-zA-Z0-9!#%&+./]{8,20}", key in "(ssl\\.key\\.password|KAFKA_SASL_JAAS_CONFIG|DB_SECRET)", sep in "(=| = |: |: \"|=')", before in "(|  |- |  - |export |# )") {
            let text = format!("a: 1\n{before}{key}{sep}{secret}\nb: 2\n");
            proptest::prop_assert!(!mask_lines(&text).contains(&secret));
        }
    }
}
