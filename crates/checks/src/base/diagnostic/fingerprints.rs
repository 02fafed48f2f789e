//! What baselines and code scanners know a finding by.

use std::borrow::Cow;

use super::{Code, Diagnostic, Secrets, secrets};
use crate::base::path_base::PathBase;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Sources, Span, stand_in};

/// Numbers the findings that have the same rule, path, node and key, in the order of [`Diagnostic::found_at`].
#[derive(Default)]
pub(crate) struct Fingerprints {
    counts: HashMap<u64, u64>,
    /// The fingerprints of findings from which others may be split off.
    leaders: HashMap<(u64, Span), u64>,
    /// The fingerprint of the first of the findings that are numbered together and have the same place.
    firsts: HashMap<(u64, Span), u64>,
}

impl Fingerprints {
    /// Also hides the secrets, because a key may be part of one.
    pub(super) fn give(
        &mut self,
        d: &mut Diagnostic,
        secrets: &Secrets<'_>,
        sources: &Sources,
        path_base: &PathBase,
    ) {
        d.identity.former_key = secrets::clean(d, secrets).or(d.identity.former_key.take());
        d.parties.drop_repeats();
        d.identity.former_fingerprint = None;
        self.number(d, sources, path_base);
        if let Some((owner, file)) = &d.identity.former_owner {
            let base = fingerprint(d.rule(), &path_base.path(sources.name(*file)), Some(owner), &d.keys);
            d.identity.former_fingerprint = Some(numbered(base, 0));
        }
        for note in &mut d.notes {
            self.give(note, secrets, sources, path_base);
        }
    }

    /// Gives `d` the fingerprints that it has with this `path_base`.
    pub(crate) fn number(&mut self, d: &mut Diagnostic, sources: &Sources, path_base: &PathBase) {
        let path = path(d, sources, path_base);
        let content = sources.file(d.found_at().file).content();
        if d.code == Code::KL001
            && (content.looks_like_unmarked_utf16() || content.first_invalid_byte().is_some())
        {
            d.identity.misencoded_file = Some(path.to_string());
        }
        if let Some(key) = &d.identity.former_key {
            let base = fingerprint(d.rule(), &path, d.owner(), std::slice::from_ref(key));
            d.identity.former_fingerprint = Some(numbered(base, self.count(base)));
        }

        let base = fingerprint(d.rule(), &path, d.owner(), &d.keys);
        let Some(party) = d.parties.all.first() else {
            d.fingerprint = numbered(base, self.count(base));
            return self.share_between_stages(d, base);
        };
        let of_party = mix(mix(base, b"\0"), party.name.as_bytes());
        let rank = self.count(of_party);
        d.identity.series = Some(numbered(base, rank));

        if d.parties.is_split_off {
            // A comment may hide the first, which would have had the next number.
            let next = numbered(base, self.counts.get(&base).copied().unwrap_or(0));
            d.identity.split_from = Some(self.leaders.get(&(base, d.found_at())).copied().unwrap_or(next));
            d.fingerprint = numbered(of_party, rank);
        } else {
            d.fingerprint = numbered(base, self.count(base));
            self.leaders.insert((base, d.found_at()), d.fingerprint);
            self.share_between_stages(d, base);
        }
    }

    /// A stage that an older baseline does not cover may have the same problem with other values, and take its number. So a baseline
    /// also knows each of these findings by the fingerprint of the first.
    fn share_between_stages(&mut self, d: &mut Diagnostic, base: u64) {
        if d.identity.added_stages.has_any && d.identity.former_key.is_none() {
            let first = *self.firsts.entry((base, d.found_at())).or_insert(d.fingerprint);
            d.identity.former_fingerprint = (first != d.fingerprint).then_some(first);
        }
    }

    /// How often it was asked for before.
    fn count(&mut self, base: u64) -> u64 {
        let count = self.counts.entry(base).or_insert(0);
        *count += 1;
        *count - 1
    }
}

fn path<'s>(d: &Diagnostic, sources: &'s Sources, path_base: &PathBase) -> Cow<'s, str> {
    path_base.path(sources.name(d.identity.fingerprint_file.unwrap_or(d.found_at().file)))
}

fn numbered(base: u64, number: u64) -> u64 {
    mix(base, &number.to_le_bytes())
}

/// A hash of rule, path, node and key, never of a value, which may be a secret. FNV-1a, because it must not
/// change.
fn fingerprint(rule: &str, path: &str, node: Option<&str>, keys: &[String]) -> u64 {
    let mut hash = mix(0xcbf2_9ce4_8422_2325, rule.as_bytes());
    hash = mix(hash, path.as_bytes());
    for part in node.into_iter().chain(keys.first().map(String::as_str)) {
        hash = mix(mix(hash, b"\0"), part.replace(stand_in::is_stand_in, "\u{fffd}").as_bytes());
    }
    hash
}

fn mix(mut hash: u64, bytes: &[u8]) -> u64 {
    for b in bytes {
        hash = (hash ^ u64::from(*b)).wrapping_mul(0x0000_0100_0000_01b3);
    }
    hash
}
