//! Certificates and keys in a setting, as PEM text.
//!
//! Follows `DefaultSslEngineFactory.PemParser`. Only the DER structure is checked, not the contents of a
//! certificate.

use super::base64;
use crate::certificate::CertificateNames;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use std::net::IpAddr;

/// Whether Kafka accepts a PEM text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PemValidity {
    /// It has the required form.
    Good,
    /// Kafka rejects it, for this reason, as a phrase that follows the key.
    Bad(&'static str),
    /// Only the parser of the JVM can tell.
    Unknown,
}

/// The certificates of `text`.
pub fn certificates(text: &str) -> PemValidity {
    let Some(entries) = entries(text, "CERTIFICATE") else {
        return PemValidity::Bad("has no base64 between BEGIN and END");
    };
    if entries.is_empty() {
        return PemValidity::Bad("has no -----BEGIN CERTIFICATE-----");
    }
    // Certificate ::= SEQUENCE { SEQUENCE, SEQUENCE, BIT STRING }
    if entries.iter().all(|der| is_sequence_of(der, &[0x30, 0x30, 0x03])) {
        PemValidity::Good
    } else {
        PemValidity::Bad("has a certificate that cannot be read")
    }
}

/// The names in the first certificate of `text`, which is at `place`.
pub fn names(text: &str, place: Span) -> Option<CertificateNames> {
    // Certificate ::= SEQUENCE { SEQUENCE { version, …, subject, key, extensions }, … }
    let entries = entries(text, "CERTIFICATE")?;
    let (_, certificate, _) = element(entries.first()?)?;
    let parts: Vec<(u8, &[u8])> = elements(element(certificate)?.1).filter(|(tag, _)| *tag != 0xa0).collect();

    let extensions = parts.iter().find(|(tag, _)| *tag == 0xa3).and_then(|(_, all)| element(all));
    let alternative =
        extensions.into_iter().flat_map(|(_, all, _)| elements(all)).find_map(|(_, extension)| {
            let is_subject_alt_name = elements(extension).next() == Some((0x06, &[0x55, 0x1d, 0x11]));
            if is_subject_alt_name { elements(extension).last() } else { None }
        });

    let mut names = CertificateNames::default();
    let decoded = |name: &[u8]| Some(Text::decoded(String::from_utf8(name.to_vec()).ok()?, place));
    if let Some((_, all)) = alternative {
        for (tag, name) in elements(element(all)?.1) {
            match tag {
                0x82 => names.hosts.extend(decoded(name)),
                0x87 => {
                    names.addresses.extend(address(name).map(|own| Text::decoded(own.to_string(), place)))
                }
                _ => {}
            }
        }
    }

    let (_, subject) = parts.get(4)?;
    let attributes = elements(subject).filter_map(|(_, set)| element(set)).map(|(_, attribute, _)| attribute);
    let common = attributes.filter(|a| elements(a).next() == Some((0x06, &[0x55, 0x04, 0x03])));
    names.common = common.filter_map(|a| decoded(elements(a).last()?.1)).collect();
    Some(names)
}

fn address(bytes: &[u8]) -> Option<IpAddr> {
    <[u8; 4]>::try_from(bytes)
        .map(IpAddr::from)
        .or_else(|_| <[u8; 16]>::try_from(bytes).map(IpAddr::from))
        .ok()
}

/// The private key in `text`; `password` says whether there is a password to decrypt it.
pub fn private_key(text: &str, password: bool) -> PemValidity {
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
    // PrivateKeyInfo ::= SEQUENCE { INTEGER, SEQUENCE, OCTET STRING }; EncryptedPrivateKeyInfo ::= SEQUENCE { SEQUENCE, OCTET STRING }
    let plain = is_sequence_of(der, &[0x02, 0x30, 0x04]);
    let encrypted = is_sequence_of(der, &[0x30, 0x04]);
    match (plain, encrypted, password) {
        (true, _, false) => PemValidity::Good,
        // It depends on whether the password is correct and the JVM supports the algorithm.
        (_, true, true) => PemValidity::Unknown,
        (_, true, false) => PemValidity::Bad("is encrypted, and ssl.key.password is not set"),
        (true, _, true) => PemValidity::Bad("is not encrypted, but ssl.key.password is set"),
        _ => PemValidity::Bad("has a private key that is not in PKCS #8 format"),
    }
}

/// The DER of each entry called `name`; `None` if one of them is not valid base64.
///
/// `-+BEGIN\s*.*NAME[^-]*-+\s+(?:\s*[^\r\n]*:[^\r\n]*[\r\n]+)*([a-zA-Z0-9/+=\s]*)-+END\s*.*NAME[^-]*-+\s+`
fn entries(text: &str, name: &str) -> Option<Vec<Vec<u8>>> {
    let text = format!("{text}\n");
    let mut rest = text.as_str();
    let mut found = Vec::new();
    while let Some(at) = rest.find("-BEGIN") {
        rest = rest.get(at + 6..)?;
        let Some(body) = after_marker(rest, name) else { continue };
        // Lines with a colon are parameters of an old encoding.
        let mut body = body;
        while let Some((line, next)) = body.split_once(['\n', '\r']) {
            if !line.contains(':') {
                break;
            }
            body = next.trim_start_matches(['\n', '\r']);
        }
        let is_base64 = |c: char| c.is_ascii_alphanumeric() || matches!(c, '/' | '+' | '=') || is_space(c);
        let end = body.find(|c| !is_base64(c)).unwrap_or(body.len());
        let (base64, behind) = body.split_at(end);
        let marker = behind.trim_start_matches('-');
        let is_end = marker.len() < behind.len() && marker.starts_with("END");
        let Some(behind) = is_end.then(|| marker.get(3..)).flatten().and_then(|m| after_marker(m, name))
        else {
            continue;
        };
        found.push(decode(base64)?);
        rest = behind;
    }
    Some(found)
}

/// The text after `\s*.*NAME[^-]*-+\s+`.
fn after_marker<'t>(text: &'t str, name: &str) -> Option<&'t str> {
    let line = text.trim_start_matches(is_space);
    let line_end = line.find(['\n', '\r']).unwrap_or(line.len());
    let dashes = line.find('-').filter(|at| *at <= line_end)?;
    let title = line.get(..dashes)?;
    if !title.split(is_space).filter(|w| !w.is_empty()).collect::<Vec<_>>().join(" ").contains(name) {
        return None;
    }
    let behind = line.get(dashes..)?.trim_start_matches('-');
    let body = behind.trim_start_matches(is_space);
    (body.len() < behind.len()).then_some(body)
}

fn is_space(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\n' | '\x0b' | '\x0c' | '\r')
}

/// The bytes of a text in base64 that may have spaces and line breaks.
pub(crate) fn decode(text: &str) -> Option<Vec<u8>> {
    base64::decode(&base64::BASIC, &text.replace(is_space, ""))
}

/// Is this a single DER SEQUENCE whose elements start with these tags and are complete, with nothing after it?
fn is_sequence_of(der: &[u8], tags: &[u8]) -> bool {
    let Some((0x30, mut body, [])) = element(der) else { return false };
    for tag in tags {
        match element(body) {
            Some((found, _, rest)) if found == *tag => body = rest,
            _ => return false,
        }
    }
    true
}

/// The tag and content of each element.
fn elements(mut der: &[u8]) -> impl Iterator<Item = (u8, &[u8])> {
    std::iter::from_fn(move || {
        let (tag, content, rest) = element(der)?;
        der = rest;
        Some((tag, content))
    })
}

/// The tag, the content, and the rest.
fn element(der: &[u8]) -> Option<(u8, &[u8], &[u8])> {
    let (tag, rest) = der.split_first()?;
    let (first, mut rest) = rest.split_first()?;
    let mut length = usize::from(*first);
    if length >= 0x80 {
        let digits = length & 0x7f;
        if !(1..=4).contains(&digits) {
            return None;
        }
        length = 0;
        let (number, behind) = rest.split_at_checked(digits)?;
        for byte in number {
            length = length << 8 | usize::from(*byte);
        }
        rest = behind;
    }
    let (content, behind) = rest.split_at_checked(length)?;
    Some((*tag, content, behind))
}
