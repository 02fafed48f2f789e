//! `controller.quorum.voters` and `controller.quorum.bootstrap.servers`.
//!
//! Source: `QuorumConfig.parseVoterConnections` (3.8 and later) and `RaftConfig` (before): a LIST of `id@host:port`.

use super::address::{self, HostPort};
use super::list;
use kraftlint_reading::text::{Slice, SliceBounds, Text};

/// An entry of the voter list that some release can parse. Only [`address::lax_releases`] accept one with a skipped prefix.
#[derive(Debug, Clone, Copy)]
pub struct Voter<'t> {
    /// The whole entry.
    pub entry: Slice<'t>,
    /// The part before `@`.
    pub id_text: Slice<'t>,
    /// The id; `None` when it is unknown.
    pub id: Option<i32>,
    pub address: HostPort<'t>,
}

impl<'t> Voter<'t> {
    /// Returns the host, if it is known.
    pub fn host(&self) -> Option<&'t str> {
        self.address.host.known_str()
    }

    /// Returns the port, if it is known.
    pub fn port(&self) -> Option<u16> {
        self.address.port()
    }
}

/// Why an entry is not a valid voter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VoterError {
    /// There is nothing between two commas, or after the last one.
    Empty,
    /// The entry does not have exactly one `@`.
    NoAt,
    /// The text before `@` is not a whole number.
    Id,
    /// The text after `@` is not `host:port`.
    Address,
    /// The port is above 65535.
    Port,
}

/// The maximum number of entries to read. No real quorum is this large, and rules compare all pairs of voters.
const MAX_ENTRIES: usize = 500;

/// A [`Voter`] stored as offsets into the text.
#[derive(Debug)]
struct StoredVoter {
    entry: SliceBounds,
    id_text: SliceBounds,
    id: Option<i32>,
    host: SliceBounds,
    port: SliceBounds,
    skipped_prefix: Option<SliceBounds>,
}

/// A parsed voter list, stored next to its text because many rules use it.
#[derive(Debug)]
pub struct ParsedVoters {
    voters: Vec<StoredVoter>,
    invalid_entries: Vec<(SliceBounds, VoterError)>,
    may_have_more: bool,
}

impl ParsedVoters {
    /// Parses a voter list.
    pub fn parse(value: &Text) -> ParsedVoters {
        let mut parsed =
            ParsedVoters { voters: Vec::with_capacity(3), invalid_entries: Vec::new(), may_have_more: false };
        for (index, entry) in list::elements(value.slice()).enumerate() {
            if index >= MAX_ENTRIES {
                parsed.may_have_more = true;
                break;
            }
            if entry.is_all_hole() {
                parsed.may_have_more = true;
                continue;
            }
            match parse_voter(entry) {
                Ok(voter) => parsed.voters.push(voter),
                // A hole may contain the missing part.
                Err(_) if entry.has_hole() => parsed.may_have_more = true,
                Err(error) => parsed.invalid_entries.push((entry.to_slice_bounds(), error)),
            }
        }
        parsed
    }

    /// Returns a view of the list. `text` must be the value that was parsed.
    pub fn view<'t>(&'t self, text: &'t Text) -> VoterList<'t> {
        VoterList {
            text,
            voters: &self.voters,
            invalid_entries: &self.invalid_entries,
            may_have_more: self.may_have_more,
        }
    }
}

/// A view of a parsed voter list together with its text.
#[derive(Debug, Clone, Copy)]
pub struct VoterList<'t> {
    text: &'t Text,
    voters: &'t [StoredVoter],
    invalid_entries: &'t [(SliceBounds, VoterError)],
    /// True if an unknown part may contain more entries.
    pub may_have_more: bool,
}

impl<'t> VoterList<'t> {
    /// Returns the entries that can be parsed, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = Voter<'t>> + ExactSizeIterator + Clone + use<'t> {
        let text = self.text;
        self.voters.iter().map(move |v| Voter {
            entry: text.slice_at(v.entry),
            id_text: text.slice_at(v.id_text),
            id: v.id,
            address: HostPort {
                host: text.slice_at(v.host),
                port: text.slice_at(v.port),
                skipped_prefix: v.skipped_prefix.map(|s| text.slice_at(s)),
            },
        })
    }

    /// Returns the number of entries that can be parsed.
    pub fn len(&self) -> usize {
        self.voters.len()
    }

    /// Returns `true` if no entry can be parsed.
    pub fn is_empty(&self) -> bool {
        self.voters.is_empty()
    }

    /// Returns the entries that no release accepts.
    pub fn invalid_entries(&self) -> impl ExactSizeIterator<Item = (Slice<'t>, VoterError)> + use<'t> {
        let text = self.text;
        self.invalid_entries.iter().map(move |(entry, error)| (text.slice_at(*entry), *error))
    }

    /// Returns the entry for `id`. If there are several, Kafka keeps the last one.
    pub fn get(&self, id: i32) -> Option<Voter<'t>> {
        self.iter().rev().find(|v| v.id == Some(id))
    }
}

fn parse_voter(entry: Slice<'_>) -> Result<StoredVoter, VoterError> {
    if entry.is_empty() {
        return Err(VoterError::Empty);
    }
    let (id_text, rest) = entry.split_once(b'@').ok_or(VoterError::NoAt)?;
    if rest.as_str().contains('@') {
        return Err(VoterError::NoAt);
    }
    let id = match id_text.known_str() {
        Some(text) => Some(text.parse::<i32>().map_err(|_| VoterError::Id)?),
        None => None,
    };
    let address = address::parse_host_port(rest).ok_or(VoterError::Address)?;
    if address.port.known_str().is_some_and(|p| p.parse::<u16>().is_err()) {
        return Err(VoterError::Port);
    }
    Ok(StoredVoter {
        entry: entry.to_slice_bounds(),
        id_text: id_text.to_slice_bounds(),
        id,
        host: address.host.to_slice_bounds(),
        port: address.port.to_slice_bounds(),
        skipped_prefix: address.skipped_prefix.map(Slice::to_slice_bounds),
    })
}

/// One bootstrap server.
#[derive(Debug, Clone, Copy)]
pub struct BootstrapServer<'t> {
    /// The whole entry.
    pub entry: Slice<'t>,
    /// Host and port; `None` if they cannot be parsed.
    pub address: Option<HostPort<'t>>,
}

/// Parses a list of `host:port`, for the quorum or for a client.
pub fn bootstrap_servers(value: Slice<'_>) -> Vec<BootstrapServer<'_>> {
    list::non_empty_elements(value)
        .map(|entry| BootstrapServer { entry, address: address::parse_host_port(entry) })
        .collect()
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
    fn reads_what_kafka_reads() {
        let t = text(" 1@a:9093 , 2@b_c:9094,3@[::1]:9095,4@P://h:1,5@:9");
        let read = ParsedVoters::parse(&t);
        let v = read.view(&t);
        let got: Vec<_> =
            v.iter().map(|v| (v.id, v.host(), v.port(), v.address.skipped_prefix.is_some())).collect();
        assert_eq!(
            got,
            [
                (Some(1), Some("a"), Some(9093), false),
                (Some(2), Some("b_c"), Some(9094), false),
                (Some(3), Some("::1"), Some(9095), false),
                (Some(4), Some("h"), Some(1), false),
                (Some(5), Some(""), Some(9), false),
            ]
        );
        assert!(v.invalid_entries().next().is_none());
    }

    #[test]
    fn skips_what_lax_releases_skip() {
        let t = text("4@hado op104:9093,1@kafka~1:9");
        let read = ParsedVoters::parse(&t);
        let v = read.view(&t);
        let v: Vec<_> = v.iter().collect();
        assert_eq!(v[0].host(), Some("op104"));
        assert_eq!(v[0].address.skipped_prefix.unwrap().as_str(), "hado ");
        assert_eq!(v[1].host(), Some("1"));
    }

    #[test]
    fn names_the_fault() {
        let t = text("a:1,x@h:1,1@h,1@h:99999,1@2@h:1,");
        let errors: Vec<_> = ParsedVoters::parse(&t).invalid_entries.iter().map(|f| f.1).collect();
        assert_eq!(
            errors,
            [
                VoterError::NoAt,
                VoterError::Id,
                VoterError::Address,
                VoterError::Port,
                VoterError::NoAt,
                VoterError::Empty
            ]
        );
    }
}
