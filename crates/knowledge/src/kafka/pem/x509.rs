//! Reads the common names and subject alternative names of an X.509 certificate (RFC 5280).

use super::der::{DerElement, OBJECT_IDENTIFIER, elements, first_content};
use crate::certificate::CertificateNames;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use std::net::IpAddr;

const VERSION_TAG: u8 = 0xa0;
const EXTENSIONS_TAG: u8 = 0xa3;
const DNS_NAME_TAG: u8 = 0x82;
const IP_ADDRESS_TAG: u8 = 0x87;

/// The object identifier 2.5.4.3.
const COMMON_NAME: &[u8] = &[0x55, 0x04, 0x03];
/// The object identifier 2.5.29.17.
const SUBJECT_ALT_NAME: &[u8] = &[0x55, 0x1d, 0x11];

/// The position of the subject among a certificate's fields, not counting the optional version.
const SUBJECT_INDEX: usize = 4;

/// Returns the names in a DER-encoded `certificate`. Each name gets `place` as its location.
pub(super) fn names(certificate: &[u8], place: Span) -> Option<CertificateNames> {
    // Certificate ::= SEQUENCE { SEQUENCE { version, serial number, algorithm, issuer, validity, subject, key, extensions }, … }
    let signed_part = first_content(first_content(certificate)?)?;
    let fields: Vec<_> = elements(signed_part).filter(|field| field.tag != VERSION_TAG).collect();

    let mut names = CertificateNames::default();
    if let Some(extension) = subject_alt_name_extension(&fields) {
        for name in elements(first_content(extension)?) {
            match name.tag {
                DNS_NAME_TAG => names.hosts.extend(utf8_text(name.content, place)),
                IP_ADDRESS_TAG => names.addresses.extend(address_text(name.content, place)),
                _ => {}
            }
        }
    }

    let subject = fields.get(SUBJECT_INDEX)?;
    for attribute_set in elements(subject.content) {
        if let Some(attribute) = first_content(attribute_set.content)
            && let Some(common_name) = value_with_id(attribute, COMMON_NAME)
        {
            names.common_name.extend(utf8_text(common_name, place));
        }
    }
    Some(names)
}

/// Returns the value of the `subjectAltName` extension among a certificate's `fields`.
fn subject_alt_name_extension<'d>(fields: &[DerElement<'d>]) -> Option<&'d [u8]> {
    let extensions = fields.iter().find(|field| field.tag == EXTENSIONS_TAG)?;
    elements(first_content(extensions.content)?)
        .find_map(|extension| value_with_id(extension.content, SUBJECT_ALT_NAME))
}

/// Returns the value of an attribute or extension, which is its last element, if its first element is the object identifier `id`.
fn value_with_id<'d>(attribute: &'d [u8], id: &[u8]) -> Option<&'d [u8]> {
    let first = elements(attribute).next()?;
    if first.tag != OBJECT_IDENTIFIER || first.content != id {
        return None;
    }
    Some(elements(attribute).last()?.content)
}

fn utf8_text(bytes: &[u8], place: Span) -> Option<Text> {
    Some(Text::decoded(String::from_utf8(bytes.to_vec()).ok()?, place))
}

/// Formats the 4 bytes of an IPv4 address or the 16 bytes of an IPv6 address.
fn address_text(bytes: &[u8], place: Span) -> Option<Text> {
    let address = match <[u8; 4]>::try_from(bytes) {
        Ok(ipv4) => IpAddr::from(ipv4),
        Err(_) => IpAddr::from(<[u8; 16]>::try_from(bytes).ok()?),
    };
    Some(Text::decoded(address.to_string(), place))
}
