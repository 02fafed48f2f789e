//! Certificates and keys in a setting, as PEM text.
//!
//! Follows `DefaultSslEngineFactory.PemParser`. Only the DER structure is checked, not the contents of a
//! certificate.

mod der;
mod x509;

use super::base64;
use super::java::is_space;
use crate::certificate::CertificateNames;
use der::{BIT_STRING, INTEGER, OCTET_STRING, SEQUENCE, is_sequence_of};
use kraftlint_reading::source::Span;

/// Whether Kafka accepts a PEM text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PemValidity {
    /// The text has the required structure.
    Good,
    /// Kafka rejects the text. The reason is a phrase that follows the name of the setting.
    Bad(&'static str),
    /// Only the JVM can tell, as for an encrypted key.
    Unknown,
}

/// Checks that `text` has one or more well-formed certificates.
pub fn check_certificates(text: &str) -> PemValidity {
    let Some(entries) = entries(text, "CERTIFICATE") else {
        return PemValidity::Bad("has no base64 between BEGIN and END");
    };
    if entries.is_empty() {
        return PemValidity::Bad("has no -----BEGIN CERTIFICATE-----");
    }
    // Certificate ::= SEQUENCE { SEQUENCE, SEQUENCE, BIT STRING }
    if entries.iter().all(|der| is_sequence_of(der, &[SEQUENCE, SEQUENCE, BIT_STRING])) {
        PemValidity::Good
    } else {
        PemValidity::Bad("has a certificate that cannot be read")
    }
}

/// Returns the names in the first certificate of `text`. Each name gets `place` as its location.
pub fn certificate_names(text: &str, place: Span) -> Option<CertificateNames> {
    let certificates = entries(text, "CERTIFICATE")?;
    x509::names(certificates.first()?, place)
}

/// Checks that `text` has exactly one PKCS #8 private key, which must be encrypted if and only if `has_password` is true.
pub fn check_private_key(text: &str, has_password: bool) -> PemValidity {
    let Some(entries) = entries(text, "PRIVATE KEY") else {
        return PemValidity::Bad("has no base64 between BEGIN and END");
    };
    let [der] = entries.as_slice() else {
        return PemValidity::Bad(if entries.is_empty() {
            "has no -----BEGIN PRIVATE KEY-----"
        } else {
            "has more than one private key"
        });
    };
    // PrivateKeyInfo ::= SEQUENCE { INTEGER, SEQUENCE, OCTET STRING }
    let is_unencrypted = is_sequence_of(der, &[INTEGER, SEQUENCE, OCTET_STRING]);
    // EncryptedPrivateKeyInfo ::= SEQUENCE { SEQUENCE, OCTET STRING }
    let is_encrypted = is_sequence_of(der, &[SEQUENCE, OCTET_STRING]);
    match (is_unencrypted, is_encrypted, has_password) {
        (true, _, false) => PemValidity::Good,
        // The password may be wrong, or the JVM may not support the algorithm.
        (_, true, true) => PemValidity::Unknown,
        (_, true, false) => PemValidity::Bad("is encrypted, and ssl.key.password is not set"),
        (true, _, true) => PemValidity::Bad("is not encrypted, but ssl.key.password is set"),
        _ => PemValidity::Bad("has a private key that is not in PKCS #8 format"),
    }
}

/// Returns the DER bytes of each entry called `name`, or `None` if one of them is not valid base64.
///
/// Follows Kafka's pattern:
/// `-+BEGIN\s*.*NAME[^-]*-+\s+(?:\s*[^\r\n]*:[^\r\n]*[\r\n]+)*([a-zA-Z0-9/+=\s]*)-+END\s*.*NAME[^-]*-+\s+`
fn entries(text: &str, name: &str) -> Option<Vec<Vec<u8>>> {
    let text = format!("{text}\n");
    let mut rest = text.as_str();
    let mut decoded = Vec::new();
    while let Some((_, after_begin)) = rest.split_once("-BEGIN") {
        rest = after_begin;
        let Some(body) = after_label(rest, name) else { continue };
        let body = without_headers(body);
        let (base64, after_base64) =
            body.split_at(body.find(|c| !is_base64_or_space(c)).unwrap_or(body.len()));
        let Some(after_entry) = after_end_marker(after_base64, name) else { continue };
        decoded.push(decode(base64)?);
        rest = after_entry;
    }
    Some(decoded)
}

/// Skips the leading lines that have a colon, which are RFC 1421 headers such as `Proc-Type: 4,ENCRYPTED`.
fn without_headers(mut body: &str) -> &str {
    while let Some((line, rest)) = body.split_once(['\n', '\r'])
        && line.contains(':')
    {
        body = rest.trim_start_matches(['\n', '\r']);
    }
    body
}

/// Returns the text after a leading `-----END NAME-----` and the white space that must follow it.
fn after_end_marker<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    let after_dashes = text.strip_prefix('-')?.trim_start_matches('-');
    after_label(after_dashes.strip_prefix("END")?, name)
}

/// Returns the text after the rest of a `BEGIN` or `END` marker, which must match `\s*.*NAME[^-]*-+\s+`.
fn after_label<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    let line = text.trim_start_matches(is_space);
    let line_end = line.find(['\n', '\r']).unwrap_or(line.len());
    let label_end = line.find('-').filter(|at| *at <= line_end)?;
    let label_words: Vec<_> =
        line.get(..label_end)?.split(is_space).filter(|word| !word.is_empty()).collect();
    if !label_words.join(" ").contains(name) {
        return None;
    }
    let after_dashes = line.get(label_end..)?.trim_start_matches('-');
    let rest = after_dashes.trim_start_matches(is_space);
    let is_followed_by_space = rest.len() < after_dashes.len();
    is_followed_by_space.then_some(rest)
}

fn is_base64_or_space(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '/' | '+' | '=') || is_space(c)
}

/// Decodes base64 that may contain spaces and line breaks.
pub(crate) fn decode(text: &str) -> Option<Vec<u8>> {
    base64::decode(&base64::BASIC, &text.replace(is_space, ""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_are_not_part_of_an_entry() {
        let text =
            "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\n\nAQID\n-----END RSA PRIVATE KEY-----";
        assert_eq!(entries(text, "PRIVATE KEY"), Some(vec![vec![1, 2, 3]]));
    }
}
