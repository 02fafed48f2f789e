//! A minimal reader for DER, the binary encoding of certificates and keys.

pub(super) const INTEGER: u8 = 0x02;
pub(super) const BIT_STRING: u8 = 0x03;
pub(super) const OCTET_STRING: u8 = 0x04;
pub(super) const OBJECT_IDENTIFIER: u8 = 0x06;
pub(super) const SEQUENCE: u8 = 0x30;

/// One tag-length-value element.
#[derive(Debug, Clone, Copy)]
pub(super) struct DerElement<'d> {
    pub(super) tag: u8,
    pub(super) content: &'d [u8],
}

/// Returns `true` if `der` is exactly one SEQUENCE, whose first elements are complete and have these `tags`.
pub(super) fn is_sequence_of(der: &[u8], tags: &[u8]) -> bool {
    let Some((DerElement { tag: SEQUENCE, content }, [])) = split_first(der) else { return false };
    let mut children = elements(content);
    tags.iter().all(|tag| children.next().is_some_and(|child| child.tag == *tag))
}

/// Returns the consecutive elements in `der`, up to the first malformed one.
pub(super) fn elements(mut der: &[u8]) -> impl Iterator<Item = DerElement<'_>> {
    std::iter::from_fn(move || {
        let (element, rest) = split_first(der)?;
        der = rest;
        Some(element)
    })
}

/// Returns the content of the first element in `der`.
pub(super) fn first_content(der: &[u8]) -> Option<&[u8]> {
    split_first(der).map(|(element, _)| element.content)
}

/// Returns the first element in `der` and the bytes after it.
fn split_first(der: &[u8]) -> Option<(DerElement<'_>, &[u8])> {
    let (&tag, rest) = der.split_first()?;
    let (length, rest) = split_length(rest)?;
    let (content, rest) = rest.split_at_checked(length)?;
    Some((DerElement { tag, content }, rest))
}

/// Returns the length that is encoded at the start of `der`, and the bytes after it.
fn split_length(der: &[u8]) -> Option<(usize, &[u8])> {
    let (&first, rest) = der.split_first()?;
    if first < 0x80 {
        return Some((usize::from(first), rest));
    }
    // In the long form, the low bits say how many bytes hold the big-endian length.
    let byte_count = usize::from(first & 0x7f);
    if !(1..=4).contains(&byte_count) {
        return None;
    }
    let (bytes, rest) = rest.split_at_checked(byte_count)?;
    let length = bytes.iter().fold(0, |length, byte| length << 8 | usize::from(*byte));
    Some((length, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_length_has_a_short_and_a_long_form() {
        let length = |der: &[u8]| split_length(der).map(|(length, _)| length);
        assert_eq!(length(&[0x05]), Some(5));
        assert_eq!(length(&[0x82, 0x01, 0x02]), Some(258));
        assert_eq!(length(&[0x80]), None);
    }
}
