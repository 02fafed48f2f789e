//! Hides secrets in the files, values and messages that kraftlint prints.
//!
//! There are two lines of defence:
//!
//! 1. Text is only shown if it is known to be harmless, or if a finding is about it. Any other word is *suspect*: it
//!    may be a secret. See [`suspect`], [`harmless`] and [`mod@private_parts`].
//! 2. Even in text that is shown, everything that is known to be a secret is hidden. See [`secrets_in_text`].
//!
//! Both only look at keys and at the form of the text, so they also work for files that could not be parsed.
//! [`message`] masks the output of other programs, and [`super::secrets`] masks the secrets that findings quote.
//!
//! References such as `${KAFKA_PASSWORD}`, voter lists, image digests and Kerberos principals are shown. A password
//! that has slipped onto the line below its key is hidden, and so is a comment that Kafka reads as part of a value.

mod credentials;
mod dollar;
mod harmless;
mod inline;
mod known_secrets;
mod leading_key;
mod lines;
mod manifests;
pub(crate) mod message;
mod private_parts;
mod ranges;
mod remarks;
mod stray_lines;
mod suspect;
mod values;

use std::borrow::Cow;

pub(crate) use credentials::find_credentials;
pub(crate) use dollar::has_stray_dollar;
pub use harmless::is_ordinary;
pub(crate) use harmless::is_setting;
pub use known_secrets::{secrets_in_file, secrets_in_text};
pub use kraftlint_knowledge::secret::is_secret_key;
pub use private_parts::private_parts;
pub use ranges::{merge_ranges, overlapping};
pub(super) use remarks::has_remark;
pub use remarks::{comment_in_value, ends_in_remark};
pub use suspect::{is_configuration, is_harmless_alone, suspect_words};
pub(crate) use values::mask_part_of_value;
pub(super) use values::{assigned_tokens, masked_remark};
pub use values::{is_setting_or_address, mask_key, mask_value};

use inline::TextKind;
use ranges::replace_with_stars;

/// Replaces a secret where the width of the text does not matter, so that even its length remains unknown.
pub const HIDDEN: &str = "********";

/// Replaces a comment that may contain a secret.
pub(super) const HIDDEN_COMMENT: &str = "# …";

/// Returns the text of a file, or of a part of it, with `*` for every character of a known secret. Lines and columns
/// stay the same.
pub fn mask_lines(text: &str) -> Cow<'_, str> {
    replace_with_stars(text, &secrets_in_text(text))
}

/// Returns a message with `*` for every character of a known secret.
///
/// Unlike [`mask_lines`], this leaves text alone that may be prose: it hides the value in `password=hush`, but not in
/// `password: not set`.
pub fn mask_message(text: &str) -> Cow<'_, str> {
    let mut hidden = find_credentials(text);
    inline::add_secrets(text, 0, TextKind::Prose, &mut hidden);
    // Help texts contain this placeholder for the user to fill in.
    hidden.retain(|range| text.get(range.clone()) != Some("<password>"));
    replace_with_stars(text, &merge_ranges(hidden))
}

/// Returns `text` with `*` for every character of the credentials in its addresses, as in `ann:****@bus:9092`.
pub(super) fn mask_credentials(text: &str) -> Cow<'_, str> {
    replace_with_stars(text, &find_credentials(text))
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
