//! Stand-ins for unknown strings, so that they can be compared without their values.
//!
//! A stand-in is a name followed by a hole. It moves through templates like any string with a hole, and
//! whatever looks at it is unknown, apart from the operations here.

use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher as _};

use minijinja::machinery::ast::BinOpKind;

use super::library::JinjaArguments;
use super::value::JinjaValue;
use crate::source::Span;
use crate::text::{HOLE, Holes as _};

const PREFIX: &str = "StandIn";

/// That of a cluster id, for playbooks that check it.
const LENGTH: usize = 22;

/// Two hosts may draw the same number from a smaller range.
const MIN_RANDOM_RANGE: i64 = 1000;

/// Equal stand-ins have equal values. Whether others differ depends on their kinds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct StandIn {
    /// How the value comes about.
    pub kind: StandInKind,
    number: u64,
}

/// How an unknown value comes about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum StandInKind {
    /// A fact that differs from machine to machine, although a part of it may not.
    Fact,
    /// A hash of known values or of such facts.
    Hashed,
    /// It comes from outside, such as a vault, and may equal any other value.
    Given,
    /// It is random, so it equals no other value.
    Drawn,
}

use StandInKind::{Drawn, Fact, Given, Hashed};

impl fmt::Display for StandIn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{PREFIX}{}{:016x}", self.kind as u8, self.number)
    }
}

impl StandIn {
    /// The one for a value that depends on nothing but `inputs`.
    pub fn new(kind: StandInKind, inputs: impl Hash) -> StandIn {
        let mut hasher = DefaultHasher::new();
        inputs.hash(&mut hasher);
        StandIn { kind, number: hasher.finish() }
    }

    /// As a string that is made at `place`.
    pub fn at(self, place: Span) -> JinjaValue {
        JinjaValue::string(format!("{self}{HOLE}"), place)
    }

    /// The stand-ins in a text, each with the position of its hole.
    pub fn all_in(text: &str) -> impl Iterator<Item = (StandIn, usize)> {
        text.match_indices(PREFIX).filter_map(|(start, _)| {
            let at = start + PREFIX.len();
            let kind = *[Fact, Hashed, Given, Drawn].get(text.get(at..=at)?.parse::<usize>().ok()?)?;
            let number = u64::from_str_radix(text.get(at + 1..at + 17)?, 16).ok()?;
            Some((StandIn { kind, number }, at + 17))
        })
    }

    /// The one for a whole text, if it has stand-ins and no other holes.
    pub fn of(text: &str) -> Option<StandIn> {
        let all = Vec::from_iter(StandIn::all_in(text));
        let mut holes = text.match_indices(HOLE);
        if holes.any(|(hole, _)| all.binary_search_by_key(&hole, |(_, own)| *own).is_err()) {
            return None;
        }

        let names = text.trim().replace(HOLE, "");
        match *all {
            [(only, _)] if only.to_string() == names => Some(only),
            _ => Some(StandIn::new(all.iter().map(|(one, _)| one.kind).max()?, names)),
        }
    }
}

/// Does this command print a random string?
pub fn draws(command: &str) -> bool {
    let is_hash = ["--md5", "--sha1", "uuidgen -"].iter().any(|option| command.contains(option));
    let programs = ["random-uuid", "uuidgen", "kernel/random/uuid", "/dev/urandom", "openssl rand", "uuid4("];
    !is_hash && programs.iter().any(|program| command.contains(program))
}

/// The result of a filter or a method that cannot be computed. `drawn` was not used before.
pub(super) fn filter(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    drawn: StandIn,
    place: Span,
) -> Option<JinjaValue> {
    let name = name.rsplit('.').next()?;
    match name {
        "random" if value.as_integer()? >= MIN_RANDOM_RANGE => match arguments.named("seed") {
            Some(seed) => Some(hashed(name, seed, arguments, place)?.at(place)),
            None => Some(drawn.at(place)),
        },
        "to_uuid" | "hash" | "md5" | "sha1" | "checksum" => {
            Some(hashed(name, value, arguments, place)?.at(place))
        }
        "length" => StandIn::of(value.source()).and(Some(JinjaValue::count(LENGTH, place))),
        "quote" | "strip" | "rstrip" => StandIn::of(value.source()).and(Some(value.clone())),
        "b64encode" | "b64decode" | "lower" | "upper" | "replace" | "regex_replace" | "truncate" => {
            reshaped(value)
        }
        _ => None,
    }
}

fn hashed(name: &str, value: &JinjaValue, arguments: &JinjaArguments<'_>, place: Span) -> Option<StandIn> {
    let inputs = inputs(value, arguments, place);
    let kind = if inputs.has_hole() { StandIn::of(&inputs)?.kind.max(Hashed) } else { Hashed };
    Some(StandIn::new(kind, (name, inputs)))
}

fn inputs(value: &JinjaValue, arguments: &JinjaArguments<'_>, place: Span) -> String {
    let named = arguments.named.iter().map(|(_, value)| value);
    let all = [value].into_iter().chain(&arguments.listed).chain(named);
    JinjaValue::list(all.cloned()).json(place).as_str().to_owned()
}

/// A part or another spelling of a stand-in, which is as random as the whole.
pub(super) fn reshaped(value: &JinjaValue) -> Option<JinjaValue> {
    let whole = StandIn::of(value.source())?;
    // Of a longer text or of a host name, only a common part may be left.
    if whole.kind == Fact || !value.source().starts_with(&whole.to_string()) {
        return Some(StandIn::new(Given, whole).at(value.place()?));
    }
    Some(value.clone())
}

/// The result of `lookup`, which runs again each time that its variable is used.
pub(super) fn lookup(arguments: &JinjaArguments<'_>, drawn: StandIn, place: Span) -> Option<JinjaValue> {
    let plugin = arguments.listed.first()?.as_str()?.rsplit('.').next()?;
    let term = arguments.listed.get(1).map_or("", JinjaValue::source);
    let inputs = inputs(&JinjaValue::Null, arguments, place);

    let result = match plugin {
        _ if inputs.contains("seed") || arguments.named("seed").is_some() => return None,
        "random_string" => drawn,
        "pipe" if draws(term) && !term.contains(['>', ';', '&']) && !term.contains("||") => drawn,
        "password" if term.starts_with("/dev/null") => drawn,
        _ if inputs.has_hole() && StandIn::of(&inputs).is_none() => return None,
        "password" | "env" | "file" | "ini" | "hashi_vault" | "aws_ssm" | "aws_secret" => {
            StandIn::new(Given, inputs)
        }
        _ => return None,
    };
    Some(result.at(place))
}

/// A stand-in is not empty.
pub(super) fn comparison(
    op: BinOpKind,
    left: &JinjaValue,
    right: &JinjaValue,
    place: Span,
) -> Option<JinjaValue> {
    let is_known = matches!(op, BinOpKind::Eq | BinOpKind::Ne)
        && right.as_str() == Some("")
        && StandIn::of(left.source()).is_some();
    is_known.then_some(JinjaValue::Bool(matches!(op, BinOpKind::Ne), place))
}
