//! `listeners`, `advertised.listeners` and `listener.security.protocol.map`.
//!
//! Sources: `EndPoint` (up to 4.0), `SocketServerConfigs.listenerListToEndPoints` (4.1 and later): the whole
//! entry must match `^(.*)://\[?([0-9a-zA-Z\-%._:]*)\]?:(-?[0-9]+)`, and the name is converted to upper case.

mod protocol_map;

use std::borrow::Cow;

use super::address::is_host_char;
use super::list;
use kraftlint_reading::text::{HOLE, Holes as _, Slice, SliceBounds, Slices, Text};

pub use protocol_map::{ParsedProtocolMap, ProtocolMap, ProtocolMapping};

/// An entry of a listener list that Kafka can parse.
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
    /// Returns the port, if it is known and valid.
    pub fn port(&self) -> Option<u16> {
        self.port
    }

    /// Returns the port as Kafka parses it, which may be out of range; `None` if it is unknown or does not fit a Java `int`.
    pub fn port_as_int(&self) -> Option<i32> {
        self.port_text.known_str()?.parse().ok()
    }

    /// Returns the host, if it is known.
    pub fn host(&self) -> Option<&'t str> {
        self.host.known_str()
    }
}

/// A [`Listener`] stored as offsets into the text.
#[derive(Debug)]
struct StoredListener {
    entry: SliceBounds,
    name: UpperCaseName,
    host: SliceBounds,
    port_text: SliceBounds,
    port: Option<u16>,
}

/// A listener name in upper case. Most names are written that way, and need no copy.
#[derive(Debug)]
enum UpperCaseName {
    AsWritten(SliceBounds),
    Converted(Box<str>),
}

impl UpperCaseName {
    fn new(name: Slice<'_>) -> UpperCaseName {
        match to_upper_case(name.as_str()) {
            Cow::Borrowed(_) => UpperCaseName::AsWritten(name.to_slice_bounds()),
            Cow::Owned(upper) => UpperCaseName::Converted(upper.into()),
        }
    }

    #[inline]
    fn view<'t>(&'t self, text: &'t Text) -> &'t str {
        match self {
            UpperCaseName::AsWritten(extent) => text.slice_at(*extent).as_str(),
            UpperCaseName::Converted(name) => name,
        }
    }
}

/// The parsed list of listeners, stored next to its text because many rules use it.
#[derive(Debug)]
pub struct ParsedListeners {
    listeners: Vec<StoredListener>,
    invalid_entries: Vec<SliceBounds>,
    may_have_more: bool,
}

impl ParsedListeners {
    /// Parses a list of listeners.
    pub fn parse(value: &Text) -> ParsedListeners {
        let mut parsed = ParsedListeners {
            listeners: Vec::with_capacity(2),
            invalid_entries: Vec::new(),
            may_have_more: false,
        };
        for entry in list::non_empty_elements(value.slice()) {
            match parse_listener(entry) {
                Some(listener) => parsed.listeners.push(listener),
                None if entry.has_hole() => parsed.may_have_more = true,
                None => parsed.invalid_entries.push(entry.to_slice_bounds()),
            }
        }
        parsed
    }

    /// Returns a view of the list. `text` must be the value that was parsed.
    pub fn view<'t>(&'t self, text: &'t Text) -> ListenerList<'t> {
        let invalid_entries = Slices::new(text, &self.invalid_entries);
        ListenerList {
            text: Some(text),
            listeners: &self.listeners,
            invalid_entries,
            may_have_more: self.may_have_more,
        }
    }
}

/// A view of a parsed listener list together with its text.
#[derive(Debug, Clone, Copy, Default)]
pub struct ListenerList<'t> {
    text: Option<&'t Text>,
    listeners: &'t [StoredListener],
    /// Entries that no release can parse.
    pub invalid_entries: Slices<'t>,
    /// True if an unknown part may contain more entries.
    pub may_have_more: bool,
}

impl<'t> ListenerList<'t> {
    /// Returns the entries that can be parsed, in order.
    pub fn iter(&self) -> impl Iterator<Item = Listener<'t>> + use<'t> {
        let text = self.text;
        self.listeners.iter().filter_map(move |l| {
            let text = text?;
            Some(Listener {
                entry: text.slice_at(l.entry),
                name: l.name.view(text),
                host: text.slice_at(l.host),
                port_text: text.slice_at(l.port_text),
                port: l.port,
            })
        })
    }

    /// Returns `true` if no entry can be parsed.
    pub fn is_empty(&self) -> bool {
        self.listeners.is_empty()
    }

    /// Returns the names, upper case, in order.
    pub fn names(&self) -> impl Iterator<Item = &'t str> + use<'t> {
        self.iter().map(|l| l.name)
    }

    /// Returns the first listener called `name`, which must be in upper case.
    pub fn named(&self, name: &str) -> Option<Listener<'t>> {
        self.iter().find(|l| l.name == name)
    }

    /// Returns `true` if all names are known.
    pub fn names_known(&self) -> bool {
        !self.may_have_more && self.names().all(|name| !name.has_hole())
    }
}

/// Parses `NAME://host:port`. Returns `None` if the entry does not match Kafka's pattern.
fn parse_listener(entry: Slice<'_>) -> Option<StoredListener> {
    let text = entry.as_str();
    let name_end = text.as_bytes().windows(3).rposition(|bytes| bytes == b"://")?;
    let (host, port_text) = entry.range(name_end + 3..text.len()).rsplit_once(b':')?;
    let digits = port_text.as_str().strip_prefix('-').unwrap_or(port_text.as_str());
    if digits.is_empty() || !digits.chars().all(|c| c.is_ascii_digit() || c == HOLE) {
        return None;
    }
    let host = without_brackets(host);
    if !host.as_str().chars().all(is_host_char) {
        return None;
    }
    Some(StoredListener {
        entry: entry.to_slice_bounds(),
        name: UpperCaseName::new(entry.range(0..name_end)),
        host: host.to_slice_bounds(),
        port_text: port_text.to_slice_bounds(),
        port: port_text.known_str().and_then(|port| port.parse().ok()),
    })
}

/// Removes the brackets from a host such as `[::1]`. In Kafka's pattern, each bracket is optional on its own.
fn without_brackets(host: Slice<'_>) -> Slice<'_> {
    let text = host.as_str();
    let inner = text.strip_prefix('[').unwrap_or(text);
    let start = text.len() - inner.len();
    let inner = inner.strip_suffix(']').unwrap_or(inner);
    host.range(start..start + inner.len())
}

/// Returns `name` in upper case, without allocating if it is already upper-case ASCII.
pub fn to_upper_case(name: &str) -> Cow<'_, str> {
    let is_upper = |b: u8| b.is_ascii() && !b.is_ascii_lowercase();
    if name.bytes().all(is_upper) { name.into() } else { name.to_uppercase().into() }
}

/// Kafka's security protocols.
pub const PROTOCOLS: [&str; 4] = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];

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
        let read = ParsedListeners::parse(&t);
        let l = read.view(&t);
        let got: Vec<_> = l.iter().map(|l| (l.name, l.host(), l.port())).collect();
        assert_eq!(got, [("PLAIN", Some(""), Some(9092)), ("CONTROLLER", Some("::1"), Some(9093))]);
        assert_eq!(l.invalid_entries.len(), 3);
    }
}
