//! Stand-ins, which are symbols for unknown strings such as a random cluster id. They show whether two unknown strings are equal.
//!
//! In a text, a stand-in is a generated name followed by a hole. It passes through templates like any other string with a hole.
//! [`prints_random_string`] recognises the shell commands whose output is such a random string.

use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher as _};

use super::value::JinjaValue;
use crate::source::Span;
use crate::text::HOLE;
use crate::words::contains_any;

/// The name of a stand-in is this prefix, one digit for the kind, and the hash in hexadecimal.
const NAME_PREFIX: &str = "StandIn";
const HASH_DIGITS: usize = 16;

/// A symbol for an unknown string. Equal stand-ins have equal values; whether different ones may be equal depends on their kinds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct StandIn {
    /// Where the value comes from.
    pub kind: StandInKind,
    /// The hash of the inputs that determine the value.
    hash: u64,
}

/// Where an unknown value comes from. A text with several stand-ins gets the greatest of their kinds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StandInKind {
    /// An Ansible fact that differs from machine to machine, although a part of it may not.
    Fact,
    /// A hash of known values or of facts.
    Hashed,
    /// A value from outside the files, such as a vault, which may equal any other value.
    Given,
    /// A random value, which equals no other value.
    Drawn,
}

impl StandInKind {
    /// All kinds, indexed by the digit in a stand-in's name.
    const ALL: [StandInKind; 4] = [Self::Fact, Self::Hashed, Self::Given, Self::Drawn];
}

impl StandIn {
    /// Returns the stand-in for a value that depends on nothing but `inputs`.
    pub fn new(kind: StandInKind, inputs: impl Hash) -> StandIn {
        let mut hasher = DefaultHasher::new();
        inputs.hash(&mut hasher);
        StandIn { kind, hash: hasher.finish() }
    }

    /// Returns the stand-in as a string value at `place`.
    pub fn to_value(self, place: Span) -> JinjaValue {
        JinjaValue::string(format!("{self}{HOLE}"), place)
    }

    /// Returns the stand-ins in `text`, each with the offset after its name, where its hole is.
    pub fn find_all(text: &str) -> impl Iterator<Item = (StandIn, usize)> {
        text.match_indices(NAME_PREFIX).filter_map(|(name_start, _)| {
            let kind_start = name_start + NAME_PREFIX.len();
            let hash_start = kind_start + 1;
            let name_end = hash_start + HASH_DIGITS;

            let kind_digit: usize = text.get(kind_start..hash_start)?.parse().ok()?;
            let kind = *StandInKind::ALL.get(kind_digit)?;
            let hash = u64::from_str_radix(text.get(hash_start..name_end)?, 16).ok()?;
            Some((StandIn { kind, hash }, name_end))
        })
    }

    /// Returns one stand-in for the whole of `text`, or `None` if the text has no stand-ins or has other holes.
    ///
    /// A text that is a single stand-in, apart from surrounding whitespace, gives that stand-in. Any other text gives a new one.
    pub fn for_whole_text(text: &str) -> Option<StandIn> {
        let stand_ins = Vec::from_iter(StandIn::find_all(text));
        for (hole, _) in text.match_indices(HOLE) {
            if stand_ins.binary_search_by_key(&hole, |(_, name_end)| *name_end).is_err() {
                return None;
            }
        }

        let without_holes = text.trim().replace(HOLE, "");
        if let [(only, _)] = *stand_ins
            && only.to_string() == without_holes
        {
            return Some(only);
        }
        let kind = stand_ins.iter().map(|(stand_in, _)| stand_in.kind).max()?;
        Some(StandIn::new(kind, without_holes))
    }
}

impl fmt::Display for StandIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{NAME_PREFIX}{}{:0HASH_DIGITS$x}", self.kind as u8, self.hash)
    }
}

/// Returns `true` if the shell `command` prints a random string, as `kafka-storage.sh random-uuid` does.
pub fn prints_random_string(command: &str) -> bool {
    const RANDOM_SOURCES: [&str; 6] =
        ["random-uuid", "uuidgen", "kernel/random/uuid", "/dev/urandom", "openssl rand", "uuid4("];
    // With options such as `--md5`, `uuidgen` hashes a name.
    let may_be_hash = contains_any(command, &["--md5", "--sha1", "uuidgen -"]);
    !may_be_hash && contains_any(command, &RANDOM_SOURCES)
}
