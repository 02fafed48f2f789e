//! Finds the baseline entry for a finding, and checks that the finding has not become worse since it was recorded.

use super::entry::{Known, PartyKey, recorded_nodes, to_hex};
use super::{Baseline, stages};
use crate::base::diagnostic::concerned::ConcernedParty;
use crate::base::diagnostic::mask::HIDDEN;
use crate::base::diagnostic::{Code, Diagnostic, Effect, Severity};
use kraftlint_reading::full_width;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;

impl Baseline {
    /// Returns `true` if `finding` is known and has not become worse.
    ///
    /// The same mistake may be known under another rule, so a match for a note that is at least as severe is enough.
    pub fn knows(&self, finding: &Diagnostic) -> bool {
        finding
            .with_notes()
            .any(|candidate| candidate.severity >= finding.severity && self.knows_without_notes(candidate))
    }

    /// Removes the known topics from a finding that lists several, unless no topic would be left.
    pub fn keep_new_topics(&self, finding: &mut Diagnostic) {
        let known = finding.parties.all.iter().filter(|party| self.knows_party(finding, party));
        let known_names = known.map(|party| party.name.clone()).collect();
        finding.remove_topics(&known_names);
    }

    /// Returns the files that have an entry with the rule and the first key of one of the `findings`.
    pub fn files_with_similar_entries(&self, findings: &[Diagnostic]) -> Vec<&str> {
        let reported =
            HashSet::from_iter(findings.iter().map(|finding| (finding.rule(), finding.keys.first())));
        let similar = self
            .entries
            .values()
            .filter(|entry| reported.contains(&(entry.code.as_str(), entry.key.as_ref())));
        distinct(similar.map(|entry| entry.file.as_str()))
    }

    /// Like [`Baseline::knows`], but ignores the notes of `finding`.
    pub(crate) fn knows_without_notes(&self, finding: &Diagnostic) -> bool {
        let parties = &finding.parties.all;
        if !parties.is_empty() && parties.iter().all(|party| self.knows_party(finding, party)) {
            return true;
        }
        if let Some(file) = &finding.identity.misencoded_file
            && self.entries.values().any(|entry| entry.file == *file && entry.is_about_unusable_file())
        {
            return true;
        }
        self.entry_by_fingerprint(finding).is_some_and(|entry| self.covers(entry, finding))
    }

    /// Returns the entry with the current or a former fingerprint of `finding`. Skips an entry with a series, which
    /// may be about another topic or client, unless it has the former fingerprint and lists all of the finding's.
    fn entry_by_fingerprint(&self, finding: &Diagnostic) -> Option<&Known> {
        let parties = &finding.parties.all;
        let lookup = |fingerprint: Option<u64>| self.entries.get(&fingerprint?);
        let ignores_parties = |entry: &Known| entry.series.is_none() || parties.is_empty();

        if let Some(entry) = lookup(Some(finding.fingerprint)).or(lookup(finding.identity.split_from))
            && ignores_parties(entry)
        {
            return Some(entry);
        }
        lookup(finding.identity.former_fingerprint)
            .filter(|entry| ignores_parties(entry) || parties.iter().all(|party| entry.lists_party(party)))
    }

    /// Returns `true` if an entry for this topic or client covers `finding`.
    fn knows_party(&self, finding: &Diagnostic, party: &ConcernedParty) -> bool {
        let Some(series) = finding.identity.series else { return false };
        let mut names = [&party.name].into_iter().chain(&party.unmasked_name);
        let fingerprint = names.find_map(|name| {
            self.by_party.get(&PartyKey { series: to_hex(series), kind: party.kind, name: name.clone() })
        });
        let entry = fingerprint.and_then(|fingerprint| self.entries.get(fingerprint));
        entry.is_some_and(|entry| self.covers(entry, finding))
    }

    /// Returns `true` if `finding` is no worse than `entry` records, and has not spread to further stages.
    fn covers(&self, entry: &Known, finding: &Diagnostic) -> bool {
        // An entry without a severity is too old for its other fields to be compared.
        let is_no_worse = entry.severity.is_none()
            || (covers_grades(entry, finding) && covers_keys(entry, finding) && covers_nodes(entry, finding));
        is_no_worse && stages::covers_stages(self, entry, finding)
    }
}

/// Returns `false` if `finding` is more severe than recorded, or is equally severe and has a worse effect. Allows for
/// older entries that record too low a severity.
///
/// An error that has become a warning is a partial repair, whatever its effect is.
fn covers_grades(entry: &Known, finding: &Diagnostic) -> bool {
    let mut severity = [Severity::Info, Severity::Warning, Severity::Error]
        .into_iter()
        .find(|severity| entry.severity.as_deref() == Some(severity.name()));
    // Older entries may record an unknown key with a full-width separator as a hint.
    let has_full_width_sign = entry.key.as_deref().and_then(full_width::find_separator).is_some();
    if has_full_width_sign || entry.effect.is_none() && finding.identity.is_hint_in_old_baselines {
        severity = severity.max(Some(Severity::Warning));
    }
    if severity == Some(finding.severity) {
        let effect =
            Effect::BY_HARM.into_iter().find(|effect| entry.effect.as_deref() == Some(effect.name()));
        return effect.is_none_or(|effect| !finding.effect.is_worse_than(effect));
    }
    severity > Some(finding.severity) || stages::has_lowered_severity(entry, finding)
}

/// Returns `false` if `finding` has a key, besides its first, that is not recorded.
fn covers_keys(entry: &Known, finding: &Diagnostic) -> bool {
    let new_keys = finding.keys.iter().skip(1).filter(|key| !entry.other_keys.contains(*key)).count();
    // A key that was recorded as `********` stands for one key that is no longer masked.
    let is_key_unmasked = entry.other_keys.contains(HIDDEN) && !finding.keys.iter().any(|key| key == HIDDEN);
    new_keys == 0 || (new_keys == 1 && is_key_unmasked)
}

/// Returns `false` if `finding` has become worse by spreading to a node that is not recorded.
fn covers_nodes(entry: &Known, finding: &Diagnostic) -> bool {
    let Some(known_nodes) = &entry.nodes else { return true };
    // If a cluster has too few brokers for its replicas, a new broker is a partial repair, although it repeats the
    // setting. KL314 is about values that differ between nodes, not about replicas.
    let has_more_brokers = (1..finding.identity.brokers).contains(&entry.brokers);
    let is_about_replicas =
        (Code::KL310..=Code::KL318).contains(&finding.code) && finding.code != Code::KL314;
    if has_more_brokers && is_about_replicas {
        return true;
    }
    if finding.identity.former_owner.as_ref().is_some_and(|(owner, _)| known_nodes.contains(owner)) {
        return true;
    }

    // An entry without an effect is from an older baseline, which lists fewer nodes for some rules.
    let omitted =
        if entry.effect.is_none() { finding.identity.unrecorded_in_old_baselines.as_slice() } else { &[] };
    // Both lists are sorted and may repeat a name, so each recorded name is used up by one node.
    let mut unused = known_nodes.iter();
    recorded_nodes(finding, omitted).iter().all(|node| unused.any(|known| known == node))
}
