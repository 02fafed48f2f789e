//! `listeners`, `advertised.listeners` and `listener.security.protocol.map`.
//!
//! Sources: `EndPoint` (up to 4.0), `SocketServerConfigs.listenerListToEndPoints` (4.1 and later): the whole
//! entry must match `^(.*)://\[?([0-9a-zA-Z\-%._:]*)\]?:(-?[0-9]+)`, and the name is converted to upper case.

use std::borrow::Cow;

use super::address::is_host_char;
use super::list;
use kraftlint_reading::text::{HOLE, Holes as _, Slice, SliceBounds, Slices, Text};

/// One entry that Kafka can parse.
#[derive(Debug, Clone, Copy)]
pub struct Listener<'t> {
    /// The whole entry.
    pub entry: Slice<'t>,
    /// The name in upper case, as Kafka uses it; contains a [`HOLE`] if part of it is unknown.
    pub name: &'t str,
    /// The host, without brackets; empty for all interfaces.
    pub host: Slice<'t>,
    /// The port's digits, or a hole.
    pub port_text: Slice<'t>,
    port: Option<u16>,
}

impl<'t> Listener<'t> {
    /// The port, if it is known and valid.
    pub fn port(&self) -> Option<u16> {
        self.port
    }

    /// The number that Kafka reads, which may not be a valid port; `None` if it is unknown or too large for
    /// Kafka.
    pub fn number(&self) -> Option<i32> {
        self.port_text.known()?.parse().ok()
    }

    /// The host, if it is known.
    pub fn host(&self) -> Option<&'t str> {
        self.host.known()
    }
}

/// The parsed list of listeners, stored next to its text because many rules use it.
#[derive(Debug)]
pub struct ReadListeners {
    listeners: Vec<ReadListener>,
    faults: Vec<SliceBounds>,
    incomplete: bool,
}

#[derive(Debug)]
struct ReadListener {
    entry: SliceBounds,
    name: ReadName,
    host: SliceBounds,
    port_text: SliceBounds,
    port: Option<u16>,
}

/// A name in upper case, which is how most are written.
#[derive(Debug)]
enum ReadName {
    Written(SliceBounds),
    Raised(Box<str>),
}

impl ReadName {
    fn of(name: Slice<'_>) -> ReadName {
        match upper(name.as_str()) {
            Cow::Borrowed(_) => ReadName::Written(name.extent()),
            Cow::Owned(upper) => ReadName::Raised(upper.into()),
        }
    }

    #[inline]
    fn over<'t>(&'t self, text: &'t Text) -> &'t str {
        match self {
            ReadName::Written(extent) => text.part(*extent).as_str(),
            ReadName::Raised(name) => name,
        }
    }
}

impl ReadListeners {
    /// Parses a list of listeners.
    pub fn of(value: &Text) -> ReadListeners {
        let mut out =
            ReadListeners { listeners: Vec::with_capacity(2), faults: Vec::new(), incomplete: false };
        for entry in list::filled(value.slice()) {
            match listener(entry) {
                Some(listener) => out.listeners.push(listener),
                None if entry.has_hole() => out.incomplete = true,
                None => out.faults.push(entry.extent()),
            }
        }
        out
    }

    /// The list; `text` is what it was parsed from.
    pub fn over<'t>(&'t self, text: &'t Text) -> ListenerList<'t> {
        let faults = Slices::new(text, &self.faults);
        ListenerList { text: Some(text), listeners: &self.listeners, faults, incomplete: self.incomplete }
    }
}

/// A list of listeners.
#[derive(Debug, Clone, Copy, Default)]
pub struct ListenerList<'t> {
    text: Option<&'t Text>,
    listeners: &'t [ReadListener],
    /// Entries that no release can parse.
    pub faults: Slices<'t>,
    /// True if an unknown part may contain more entries.
    pub incomplete: bool,
}

impl<'t> ListenerList<'t> {
    /// The entries that can be parsed, in order.
    pub fn iter(&self) -> impl Iterator<Item = Listener<'t>> + use<'t> {
        let text = self.text;
        self.listeners.iter().filter_map(move |l| {
            let text = text?;
            Some(Listener {
                entry: text.part(l.entry),
                name: l.name.over(text),
                host: text.part(l.host),
                port_text: text.part(l.port_text),
                port: l.port,
            })
        })
    }

    /// True if no entry can be parsed.
    pub fn is_empty(&self) -> bool {
        self.listeners.is_empty()
    }

    /// The names, upper case, in order.
    pub fn names(&self) -> impl Iterator<Item = &'t str> + use<'t> {
        self.iter().map(|l| l.name)
    }

    /// The listener called `name` (upper case).
    pub fn named(&self, name: &str) -> Option<Listener<'t>> {
        self.iter().find(|l| l.name == name)
    }

    /// True if all names are known.
    pub fn names_known(&self) -> bool {
        !self.incomplete && self.names().all(|name| !name.has_hole())
    }
}

fn listener(entry: Slice<'_>) -> Option<ReadListener> {
    let s = entry.as_str();
    let at = s.as_bytes().windows(3).rposition(|w| w == b"://")?;
    let (host, port_text) = entry.range(at + 3..s.len()).rsplit_once(b':')?;
    let digits = port_text.as_str();
    let number = digits.strip_prefix('-').unwrap_or(digits);
    if number.is_empty() || !number.chars().all(|c| c.is_ascii_digit() || c == HOLE) {
        return None;
    }
    let inner = host.as_str().strip_prefix('[').unwrap_or(host.as_str());
    let skip = host.as_str().len() - inner.len();
    let inner = inner.strip_suffix(']').unwrap_or(inner);
    if !inner.chars().all(is_host_char) {
        return None;
    }
    Some(ReadListener {
        entry: entry.extent(),
        name: ReadName::of(entry.range(0..at)),
        host: host.range(skip..skip + inner.len()).extent(),
        port_text: port_text.extent(),
        port: port_text.known().and_then(|port| port.parse().ok()),
    })
}

/// `name` in upper case.
pub fn upper(name: &str) -> Cow<'_, str> {
    let is_upper = |b: u8| b.is_ascii() && !b.is_ascii_lowercase();
    if name.bytes().all(is_upper) { name.into() } else { name.to_uppercase().into() }
}

/// The protocols Kafka knows.
pub const PROTOCOLS: [&str; 4] = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];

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

/// A parsed protocol map, stored next to its text.
#[derive(Debug)]
pub struct ReadProtocolMap {
    mappings: Vec<ReadMapping>,
    faults: Vec<SliceBounds>,
    incomplete: bool,
}

#[derive(Debug)]
struct ReadMapping {
    entry: SliceBounds,
    name: ReadName,
    protocol: SliceBounds,
}

impl ReadProtocolMap {
    /// Parses `NAME:PROTOCOL,…`: entries are split at the last `:`; a trailing comma is allowed, a leading one
    /// is not (`CoreUtils.parseCsvMap`).
    pub fn of(value: &Text) -> ReadProtocolMap {
        let mut out = ReadProtocolMap { mappings: Vec::new(), faults: Vec::new(), incomplete: false };
        let all: Vec<_> = list::elements(value.slice()).collect();
        let last = all.iter().rposition(|e| !e.is_empty());
        for (i, entry) in all.iter().enumerate() {
            if entry.is_empty() {
                if last.is_some_and(|l| i < l) {
                    out.faults.push(entry.extent());
                }
                continue;
            }
            // `A:SSL${MORE}`
            let (known, _) = entry.as_str().split_once(HOLE).unwrap_or_default();
            out.incomplete |= PROTOCOLS.iter().any(|protocol| known.ends_with(protocol));
            match entry.rsplit_once(b':') {
                Some((name, protocol)) => out.mappings.push(ReadMapping {
                    entry: entry.extent(),
                    name: ReadName::of(name.trim()),
                    protocol: protocol.trim().extent(),
                }),
                None if entry.has_hole() => out.incomplete = true,
                None => out.faults.push(entry.extent()),
            }
        }
        out
    }

    /// The map; `text` is what it was parsed from.
    pub fn over<'t>(&'t self, text: &'t Text) -> ProtocolMap<'t> {
        ProtocolMap {
            text,
            mappings: &self.mappings,
            faults: Slices::new(text, &self.faults),
            incomplete: self.incomplete,
        }
    }
}

/// A protocol map as written.
#[derive(Debug, Clone, Copy)]
pub struct ProtocolMap<'t> {
    text: &'t Text,
    mappings: &'t [ReadMapping],
    /// Entries without a `:`.
    pub faults: Slices<'t>,
    /// True if an unknown part may contain more entries.
    pub incomplete: bool,
}

impl<'t> ProtocolMap<'t> {
    /// The entries with a separator, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = ProtocolMapping<'t>> + use<'t> {
        let text = self.text;
        self.mappings.iter().map(move |m| ProtocolMapping {
            entry: text.part(m.entry),
            name: m.name.over(text),
            protocol: text.part(m.protocol),
        })
    }

    /// The protocol of `name` (upper case); the last entry wins.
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
    fn reads_listeners() {
        let t = text("plain://:9092, CONTROLLER://[::1]:9093,,X://a b:1,Y://h:1/,Z:9");
        let read = ReadListeners::of(&t);
        let l = read.over(&t);
        let got: Vec<_> = l.iter().map(|l| (l.name, l.host(), l.port())).collect();
        assert_eq!(got, [("PLAIN", Some(""), Some(9092)), ("CONTROLLER", Some("::1"), Some(9093))]);
        assert_eq!(l.faults.len(), 3);
    }

    #[test]
    fn reads_the_protocol_map() {
        let t = text("A:PLAINTEXT, b : ssl ,C,");
        let read = ReadProtocolMap::of(&t);
        let m = read.over(&t);
        assert_eq!(m.get("B").map(|m| m.protocol.as_str()), Some("ssl"));
        assert_eq!(m.faults.len(), 1);
        assert_eq!(ReadProtocolMap::of(&text(",A:SSL")).faults.len(), 1);
    }
}
