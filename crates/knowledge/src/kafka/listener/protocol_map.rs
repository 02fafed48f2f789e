//! `listener.security.protocol.map`, which assigns a security protocol to each listener name.

use super::{PROTOCOLS, UpperCaseName};
use crate::kafka::list;
use kraftlint_reading::text::{HOLE, Slice, SliceBounds, Slices, Text};

/// One entry of the protocol map.
#[derive(Debug, Clone, Copy)]
pub struct ProtocolMapping<'t> {
    /// The whole entry.
    pub entry: Slice<'t>,
    /// The listener name, upper-cased.
    pub name: &'t str,
    /// The protocol as written, trimmed.
    pub protocol: Slice<'t>,
}

/// A [`ProtocolMapping`] stored as offsets into the text.
#[derive(Debug)]
struct StoredMapping {
    entry: SliceBounds,
    name: UpperCaseName,
    protocol: SliceBounds,
}

/// A parsed protocol map, stored next to its text.
#[derive(Debug)]
pub struct ParsedProtocolMap {
    mappings: Vec<StoredMapping>,
    invalid_entries: Vec<SliceBounds>,
    may_have_more: bool,
}

impl ParsedProtocolMap {
    /// Parses `NAME:PROTOCOL,…`: entries are split at the last `:`; a trailing comma is allowed, a leading one
    /// is not (`CoreUtils.parseCsvMap`).
    pub fn parse(value: &Text) -> ParsedProtocolMap {
        let mut parsed =
            ParsedProtocolMap { mappings: Vec::new(), invalid_entries: Vec::new(), may_have_more: false };
        let entries: Vec<_> = list::elements(value.slice()).collect();
        let last_non_empty = entries.iter().rposition(|entry| !entry.is_empty());
        for (index, entry) in entries.iter().enumerate() {
            if entry.is_empty() {
                if last_non_empty.is_some_and(|last| index < last) {
                    parsed.invalid_entries.push(entry.to_slice_bounds());
                }
                continue;
            }
            // A hole after a complete protocol, as in `A:SSL${MORE}`, may add more entries.
            let (before_hole, _) = entry.as_str().split_once(HOLE).unwrap_or_default();
            parsed.may_have_more |= PROTOCOLS.iter().any(|protocol| before_hole.ends_with(protocol));
            match entry.rsplit_once(b':') {
                Some((name, protocol)) => parsed.mappings.push(StoredMapping {
                    entry: entry.to_slice_bounds(),
                    name: UpperCaseName::new(name.trim()),
                    protocol: protocol.trim().to_slice_bounds(),
                }),
                None if entry.has_hole() => parsed.may_have_more = true,
                None => parsed.invalid_entries.push(entry.to_slice_bounds()),
            }
        }
        parsed
    }

    /// Returns a view of the map. `text` must be the value that was parsed.
    pub fn view<'t>(&'t self, text: &'t Text) -> ProtocolMap<'t> {
        ProtocolMap {
            text,
            mappings: &self.mappings,
            invalid_entries: Slices::new(text, &self.invalid_entries),
            may_have_more: self.may_have_more,
        }
    }
}

/// A view of a parsed protocol map together with its text.
#[derive(Debug, Clone, Copy)]
pub struct ProtocolMap<'t> {
    text: &'t Text,
    mappings: &'t [StoredMapping],
    /// The entries without a `:`, including empty ones that are not at the end.
    pub invalid_entries: Slices<'t>,
    /// True if an unknown part may contain more entries.
    pub may_have_more: bool,
}

impl<'t> ProtocolMap<'t> {
    /// Returns the entries that have a `:`, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = ProtocolMapping<'t>> + use<'t> {
        let text = self.text;
        self.mappings.iter().map(move |m| ProtocolMapping {
            entry: text.slice_at(m.entry),
            name: m.name.view(text),
            protocol: text.slice_at(m.protocol),
        })
    }

    /// Returns the entry for `name`, which must be in upper case. If there are several, the last one applies.
    pub fn get(&self, name: &str) -> Option<ProtocolMapping<'t>> {
        self.iter().rev().find(|m| m.name == name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};
    use kraftlint_reading::text::{Text, ValueEncoding};

    fn text(s: &str) -> Text {
        Text::literal(s, Span { file: FileId(0), start: 0, end: s.len() as u32 }, ValueEncoding::default())
    }

    #[test]
    fn reads_the_protocol_map() {
        let t = text("A:PLAINTEXT, b : ssl ,C,");
        let read = ParsedProtocolMap::parse(&t);
        let m = read.view(&t);
        assert_eq!(m.get("B").map(|m| m.protocol.as_str()), Some("ssl"));
        assert_eq!(m.invalid_entries.len(), 1);
        assert_eq!(ParsedProtocolMap::parse(&text(",A:SSL")).invalid_entries.len(), 1);
    }
}
