//! Known findings, recorded so that only new ones are reported.
//!
//! The fingerprint identifies a finding. Its severity, effect, keys, nodes and stages show whether it got worse since; the rest of an entry is for people who
//! read the file. It contains no values, because they may be secrets.
//!
//! Fingerprints number the findings of one rule in one file, so a new topic or client may take that of a known one. Such an entry is
//! identified by their names and its series instead.

use std::collections::{BTreeMap, BTreeSet};

use super::concerned::{ConcernedParty, PartyKind};
use super::mask::HIDDEN;
use super::own_commands::CREATE_BASELINE;
use super::{Code, Diagnostic, Effect, Severity};
use crate::base::path_base::PathBase;
use kraftlint_model::compose::stage::BASE_ONLY_STAGE;
use kraftlint_reading::by_name;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::{Sources, path};
use serde::{Deserialize, Serialize};

/// The version of the file format. Other versions are not supported.
const VERSION: u64 = 1;

/// What an entry calls the stage of a plain `docker compose up`.
pub(crate) const PLAIN_START: &str = "default";

/// Whether an entry means a start without `-f` by this name of a stage.
pub(crate) fn is_plain_start(stage: &str) -> bool {
    stage == PLAIN_START || stage == "override"
}

/// Whether an entry means the base or production by this name of a stage.
fn is_main_stage(stage: &str) -> bool {
    is_plain_start(stage) || stage == BASE_ONLY_STAGE || by_name::is_for_production(stage)
}

/// Known findings, by fingerprint.
#[derive(Debug, Default, Clone, PartialEq, Eq)]
pub struct Baseline {
    known: BTreeMap<u64, Known>,
    /// Former fingerprints of findings, with their current ones. Not written to the file.
    former: HashMap<u64, Vec<u64>>,
    /// The fingerprint of the finding for each file that no program can decode. Not written to the file.
    misencoded_files: HashMap<String, u64>,
    /// The fingerprint of the entry for each topic or client.
    by_party: HashMap<PartyKey, u64>,
    /// The stages of all entries about one subject. If the fault of dev is fixed, that of prod gets its fingerprint.
    stages: HashMap<Subject, BTreeSet<String>>,
    /// The names of topics that have a secret, each with its masked form. Not written to the file.
    masked_topics: HashMap<String, String>,
}

/// What the entries for one fault in several stages have in common.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
struct Subject {
    code: String,
    file: String,
    node: Option<String>,
    key: Option<String>,
    parties: BTreeSet<String>,
}

/// A series, and a topic or client in it.
type PartyKey = (String, PartyKind, String);

/// An entry of the file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Known {
    code: String,
    file: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    node: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    key: Option<String>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    other_keys: BTreeSet<String>,
    /// Sorted; nodes on several hosts may have one name. An entry without it hides any further node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    nodes: Option<Vec<String>>,
    /// Empty if the project had only one way to start. An entry without it hides its finding in any stage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    stages: Option<BTreeSet<String>>,
    /// `stages` is complete. An entry without it may lack the [added stages](super::AddedStages).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    all_stages_checked: bool,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    topics: BTreeSet<String>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    clients: BTreeSet<String>,
    /// An entry without it hides the finding with its fingerprint, whichever topic or client that is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    series: Option<String>,
    /// An entry without it hides its finding, whatever becomes of it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    severity: Option<String>,
    /// An entry without it hides its finding, whatever the effect is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    effect: Option<String>,
    /// The number of brokers that a finding about replicas has counted. It is not written to the file, so it is 0 unless the entry
    /// is for the old revision of a comparison.
    #[serde(skip)]
    brokers: usize,
    fingerprint: String,
}

impl Known {
    fn parties(&self) -> impl Iterator<Item = PartyKey> {
        let topics = self.topics.iter().map(|name| (PartyKind::Topic, name));
        let all = topics.chain(self.clients.iter().map(|name| (PartyKind::Client, name)));
        all.filter_map(|(kind, name)| Some((self.series.clone()?, kind, name.clone())))
    }

    fn subject(&self) -> Subject {
        let Known { code, file, node, key, .. } = self.clone();
        Subject { code, file, node, key, parties: &self.topics | &self.clients }
    }

    /// Returns `true` if the entry says that no program can use its file. One for UTF-16 without a byte order mark has any of
    /// these rules, depending on the kind of file.
    fn is_about_unusable_file(&self) -> bool {
        let rules = [Code::KL001, Code::KL002, Code::KL016, Code::KL022];
        self.key.is_none() && rules.iter().any(|rule| self.code == rule.id())
    }

    fn names(&self, party: &ConcernedParty) -> bool {
        if party.kind == PartyKind::Topic { &self.topics } else { &self.clients }.contains(&party.name)
    }

    /// Hints of KL008 and KL226, and of KL401 for a producer that compresses, have become warnings, although the user's
    /// files are no worse.
    fn with_todays_severity(mut self) -> Known {
        let is_of_producer =
            self.code == Code::KL401.meta().id && self.key.as_deref() == Some("max.request.size");
        let was_raised =
            is_of_producer || [Code::KL008, Code::KL226].iter().any(|code| self.code == code.id());
        if was_raised && self.severity.as_deref() == Some(Severity::Info.name()) {
            self.severity = Some(Severity::Warning.name().to_owned());
        }
        self
    }

    /// False if the finding is more severe than it was, has a worse effect, or is about one more key or node.
    fn covers(&self, finding: &Diagnostic) -> bool {
        let Some(name) = &self.severity else { return true };
        let mut was =
            [Severity::Info, Severity::Warning, Severity::Error].into_iter().find(|s| s.name() == name);
        if self.effect.is_none() && finding.identity.is_hint_in_old_baselines {
            was = was.max(Some(Severity::Warning));
        }
        let effect = Effect::BY_HARM.into_iter().find(|effect| self.effect.as_deref() == Some(effect.name()));
        // An error that has become a warning is a partial repair, whatever its effect is now.
        if was == Some(finding.severity) && effect.is_some_and(|effect| finding.effect.is_worse_than(effect))
        {
            return false;
        }
        let new = finding.keys.iter().skip(1).filter(|key| !self.other_keys.contains(*key)).count();
        // A key that was hidden may be shown now.
        let is_revealed = self.other_keys.contains(HIDDEN) && !finding.keys.iter().any(|key| key == HIDDEN);
        let is_as_severe = was >= Some(finding.severity) || self.was_lowered_in_base(finding);
        is_as_severe && new <= usize::from(is_revealed) && self.has_nodes_of(finding)
    }

    /// An entry without `all_stages_checked` has a lower severity for a finding that only the base had, if an overlay corrected it.
    /// The user's files are no worse.
    fn was_lowered_in_base(&self, finding: &Diagnostic) -> bool {
        let added = &finding.identity.added_stages;
        let is_only_in = |name: &str| self.stages.as_ref().is_some_and(|stages| stages.iter().eq([name]));
        !self.all_stages_checked
            && (is_only_in(BASE_ONLY_STAGE) && !added.names.is_empty()
                || is_only_in(PLAIN_START) && added.is_in_assumed)
    }

    fn has_nodes_of(&self, finding: &Diagnostic) -> bool {
        let Some(known) = &self.nodes else { return true };
        // If a cluster has too few brokers for its replicas, one more broker is a partial repair, although it repeats the setting.
        let has_grown = (1..finding.identity.brokers).contains(&self.brokers);
        if has_grown && (Code::KL310..=Code::KL318).contains(&finding.code) && finding.code != Code::KL314 {
            return true;
        }
        if finding.identity.former_owner.as_ref().is_some_and(|(owner, _)| known.contains(owner)) {
            return true;
        }
        // Only newer entries record an effect.
        let unlisted =
            if self.effect.is_none() { finding.identity.not_in_old_baselines.as_slice() } else { &[] };
        let mut rest = known.iter();
        nodes_of(finding, unlisted).iter().all(|node| rest.any(|one| one == node))
    }
}

/// The nodes at fault, sorted, and without their folders: those depend on the PATH that was given.
///
/// One more pod or host of a template only counts if the fault keeps it out of the cluster.
fn nodes_of(finding: &Diagnostic, unlisted: &[String]) -> Vec<String> {
    let keeps_out = matches!(finding.code.meta().effect, Effect::RefusesStart | Effect::CannotJoin);
    let all = if keeps_out || finding.workloads.is_empty() {
        let left_out: BTreeSet<&str> = finding
            .in_other_stages
            .iter()
            .chain(&finding.identity.not_in_baselines)
            .chain(unlisted)
            .map(String::as_str)
            .collect();
        Vec::from_iter(finding.not_compared().filter(|name| !left_out.contains(name)))
    } else {
        workloads_at_fault(finding)
    };

    let mut names = Vec::from_iter(all.into_iter().map(|name| path::file_name(name).to_owned()));
    names.order();
    names
}

/// The workloads of a finding, without those whose nodes are only compared with the others.
fn workloads_at_fault(finding: &Diagnostic) -> Vec<&str> {
    let at_fault = HashSet::from_iter(finding.not_compared());
    let all = finding.nodes.iter().zip(&finding.workloads);
    distinct(all.filter(|(node, _)| at_fault.contains(node.as_str())).map(|(_, workload)| workload.as_str()))
}

fn names_of(finding: &Diagnostic, kind: PartyKind) -> BTreeSet<String> {
    finding.parties.all.iter().filter(|party| party.kind == kind).map(|party| party.name.clone()).collect()
}

fn hex(hash: u64) -> String {
    format!("{hash:016x}")
}

#[derive(Deserialize)]
struct Version {
    version: u64,
}

#[derive(Deserialize)]
struct Written {
    findings: Vec<Known>,
}

impl Baseline {
    fn new(known: BTreeMap<u64, Known>) -> Baseline {
        let mut baseline = Baseline { known, ..Baseline::default() };
        baseline.index();
        baseline
    }

    fn index(&mut self) {
        self.by_party.clear();
        self.stages.clear();
        for (fingerprint, entry) in &self.known {
            self.by_party.extend(entry.parties().map(|key| (key, *fingerprint)));
            if let Some(stages) = entry.stages.as_ref().filter(|stages| !stages.is_empty()) {
                self.stages.entry(entry.subject()).or_default().extend(stages.iter().cloned());
            }
        }
    }

    /// Parses a file that [`Baseline::text`] created.
    ///
    /// # Errors
    /// Why it is not a valid baseline, in one line.
    pub fn parse(text: &str) -> Result<Baseline, String> {
        let broken = |e: serde_json::Error| format!("it is not a kraftlint baseline: {e}");
        let version = serde_json::from_str::<Version>(text).map_err(broken)?.version;
        if version != VERSION {
            return Err(format!(
                "it is a baseline of version {version}, but this kraftlint reads version {VERSION}; remove it and run \
                 {CREATE_BASELINE}"
            ));
        }
        let written: Written = serde_json::from_str(text).map_err(broken)?;
        let known =
            written.findings.into_iter().map(|known| match u64::from_str_radix(&known.fingerprint, 16) {
                Ok(fingerprint) => Ok((fingerprint, known.with_todays_severity())),
                Err(_) => Err(format!("`{}` is not a fingerprint", known.fingerprint)),
            });
        Ok(Baseline::new(known.collect::<Result<_, _>>()?))
    }

    /// A baseline with all of `findings`.
    pub fn of(findings: &[Diagnostic], sources: &Sources, path_base: &PathBase) -> Baseline {
        let known = |d: &Diagnostic| Known {
            code: d.rule().to_owned(),
            file: path_base.path(sources.name(d.found_at().file)).into_owned(),
            node: d.owner().map(str::to_owned),
            key: d.keys.first().cloned(),
            other_keys: d.keys.iter().skip(1).cloned().collect(),
            nodes: d.owner().map(|_| nodes_of(d, &[])),
            brokers: d.identity.brokers,
            stages: d.identity.stages.clone(),
            all_stages_checked: d.identity.added_stages.has_any,
            severity: Some(d.severity.name().to_owned()),
            effect: Some(d.effect.name().to_owned()),
            topics: names_of(d, PartyKind::Topic),
            clients: names_of(d, PartyKind::Client),
            series: d.identity.series.map(hex),
            fingerprint: hex(d.fingerprint),
        };
        let all = || findings.iter().flat_map(Diagnostic::with_notes);
        let mut baseline = Baseline::new(all().map(|d| (d.fingerprint, known(d))).collect());
        for d in all() {
            for former in d.identity.former_fingerprint.into_iter().chain(d.identity.split_from) {
                baseline.former.entry(former).or_default().push(d.fingerprint);
            }
            baseline.misencoded_files.extend(d.identity.misencoded_file.clone().zip(Some(d.fingerprint)));
            for party in &d.parties.all {
                baseline.masked_topics.extend(party.unmasked_name.clone().zip(Some(party.name.clone())));
            }
        }
        baseline
    }

    /// True if the finding is known, and has not become worse.
    pub fn knows(&self, finding: &Diagnostic) -> bool {
        // Its slip may be known under another rule.
        finding.with_notes().any(|one| one.severity >= finding.severity && self.has(one))
    }

    /// Takes the known topics out of a finding that lists several.
    pub fn keep_new_topics(&self, finding: &mut Diagnostic) {
        let known = finding.parties.all.iter().filter(|party| self.has_party(finding, party));
        let known = known.map(|party| party.name.clone()).collect();
        finding.leave_out_topics(&known);
    }

    /// The files that have an entry with the rule and the key of one of `findings`.
    pub fn files_with_alike(&self, findings: &[Diagnostic]) -> Vec<&str> {
        let reported = HashSet::from_iter(findings.iter().map(|d| (d.rule(), d.keys.first())));
        let alike =
            self.known.values().filter(|entry| reported.contains(&(entry.code.as_str(), entry.key.as_ref())));
        distinct(alike.map(|entry| entry.file.as_str()))
    }

    pub(crate) fn has(&self, finding: &Diagnostic) -> bool {
        let parties = &finding.parties.all;
        if !parties.is_empty() && parties.iter().all(|party| self.has_party(finding, party)) {
            return true;
        }

        if let Some(file) = &finding.identity.misencoded_file
            && self.known.values().any(|entry| entry.file == *file && entry.is_about_unusable_file())
        {
            return true;
        }

        let entry = |fingerprint: Option<u64>| self.known.get(&fingerprint?);
        let is_for_any = |known: &&Known| known.series.is_none() || parties.is_empty();
        let is_for_these =
            |known: &&Known| is_for_any(known) || parties.iter().all(|party| known.names(party));
        let own = entry(Some(finding.fingerprint)).or(entry(finding.identity.split_from)).filter(is_for_any);
        let former = entry(finding.identity.former_fingerprint).filter(is_for_these);
        own.or(former).is_some_and(|known| self.covers(known, finding))
    }

    fn covers(&self, entry: &Known, finding: &Diagnostic) -> bool {
        entry.covers(finding) && self.has_stages_of(entry, finding)
    }

    fn has_stages_of(&self, entry: &Known, finding: &Diagnostic) -> bool {
        let identity = &finding.identity;
        let (Some(own), Some(found)) = (&entry.stages, &identity.stages) else { return true };
        let known = self.stages.get(&entry.subject()).filter(|_| !own.is_empty()).unwrap_or(own);
        let added = &identity.added_stages;
        let is_outdated = added.has_any && !entry.all_stages_checked;
        // The overlays for development and tests inherit what is known about their base. In an outdated entry, they may have other names.
        if (added.has_assumed || is_outdated)
            && (known.is_empty() || known.iter().any(|name| is_main_stage(name)))
        {
            return true;
        }

        let mut new = found - known;
        if is_outdated && known.is_disjoint(&added.names) && !known.is_disjoint(found) {
            new = &new - &added.names;
        }
        // The only start of a project has no name, so it may be any one of today's stages.
        if known.is_empty() {
            return new.iter().filter(|stage| !by_name::is_for_development(stage)).count() <= 1;
        }
        // A line in a guide or an override file for another service is enough to make the plain start a stage.
        let plain_start_counts =
            identity.is_in_proven_plain_start || entry.all_stages_checked && added.is_in_assumed;
        !new.iter().any(|stage| plain_start_counts || !is_plain_start(stage))
    }

    /// The stages that `entry` keeps, now that its finding is the `current` one.
    fn remaining_stages(&self, entry: &Known, current: &Known) -> Option<BTreeSet<String>> {
        let both = self.stages.get(&entry.subject()).zip(current.stages.as_ref());
        let remaining = both.map(|(known, found)| known & found).filter(|stages| !stages.is_empty());
        entry.stages.as_ref().map(|own| remaining.unwrap_or_else(|| own.clone()))
    }

    fn has_party(&self, finding: &Diagnostic, party: &ConcernedParty) -> bool {
        let Some(series) = finding.identity.series else { return false };
        let mut names = [&party.name].into_iter().chain(&party.unmasked_name);
        let fingerprint = names.find_map(|name| self.by_party.get(&(hex(series), party.kind, name.clone())));
        fingerprint.and_then(|own| self.known.get(own)).is_some_and(|known| self.covers(known, finding))
    }

    /// An `entry` of an older baseline, without the secrets that this one hides in the names of topics.
    fn masked(&self, entry: &Known) -> Known {
        let topics = entry.topics.iter().map(|name| self.masked_topics.get(name).unwrap_or(name).clone());
        Known { topics: topics.collect(), ..entry.clone() }
    }

    /// Its own entry for the same finding as an `entry` of another baseline.
    fn counterpart(&self, fingerprint: u64, entry: &Known) -> Option<(&u64, &Known)> {
        if let Some(own) = entry.parties().find_map(|key| self.by_party.get(&key)) {
            return self.known.get_key_value(own);
        }
        self.known
            .get_key_value(&fingerprint)
            .filter(|(_, own)| own.series.is_none() || entry.series.is_none())
    }

    /// The number of known findings.
    pub fn len(&self) -> usize {
        self.known.len()
    }

    /// True if there are none.
    pub fn is_empty(&self) -> bool {
        self.known.is_empty()
    }

    /// The number of findings that it has and `other` does not.
    pub fn more_than(&self, other: &Baseline) -> usize {
        self.known
            .iter()
            .filter(|(fingerprint, entry)| other.counterpart(**fingerprint, entry).is_none())
            .count()
    }

    /// The findings of `self` that are also in `found`, and those in files outside `folders`, which were not
    /// checked.
    pub fn pruned(&self, found: &Baseline, folders: &[String]) -> Baseline {
        let outside = |file: &str| !folders.iter().any(|folder| path::is_below(file, folder));
        let mut kept = BTreeMap::new();
        for (fingerprint, entry) in &self.known {
            let entry = &found.masked(entry);
            if let Some((now, current)) = found.counterpart(*fingerprint, entry) {
                let (topics, clients) = (&entry.topics & &current.topics, &entry.clients & &current.clients);
                let stages = self.remaining_stages(entry, current);
                kept.insert(*now, Known { topics, clients, stages, fingerprint: hex(*now), ..entry.clone() });
                continue;
            }

            // A former fingerprint is replaced, because it may depend on part of a secret.
            let for_encoding =
                found.misencoded_files.get(&entry.file).filter(|_| entry.is_about_unusable_file());
            let successors = found.former.get(fingerprint).into_iter().flatten().chain(for_encoding);
            let mut successors =
                Vec::from_iter(successors.filter_map(|now| Some((*now, found.known.get(now)?.clone()))));
            successors.retain(|(_, new)| {
                entry.series.is_none() || (&new.topics, &new.clients) == (&entry.topics, &entry.clients)
            });
            if successors.is_empty() && outside(&entry.file) {
                kept.entry(*fingerprint).or_insert_with(|| entry.clone());
            }
            kept.extend(successors);
        }
        Baseline::new(kept)
    }

    /// Adds the findings of `other`.
    pub fn extend(&mut self, other: Baseline) {
        self.known.extend(other.known);
        self.index();
    }

    /// The contents of the file: one finding per line, sorted by place, so that changes are easy to review.
    pub fn text(&self) -> String {
        let mut all: Vec<&Known> = self.known.values().collect();
        all.order_by(|a, b| {
            let (one, other) = ((&a.file, &a.code, &a.node, &a.key), (&b.file, &b.code, &b.node, &b.key));
            one.cmp(&other).then_with(|| a.fingerprint.cmp(&b.fingerprint))
        });
        // A struct of strings can always be serialised.
        let lines: Vec<String> = all.iter().map(|k| serde_json::to_string(k).unwrap_or_default()).collect();
        let lines =
            if lines.is_empty() { String::new() } else { format!("\n    {}\n  ", lines.join(",\n    ")) };
        format!("{{\n  \"version\": {VERSION},\n  \"findings\": [{lines}]\n}}\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::Span;

    fn baseline(nodes: &[&str]) -> Baseline {
        let mut sources = Sources::default();
        let mut findings = Vec::new();
        for node in nodes {
            let file = sources.add(&format!("{node}/compose.yml"), *b"x");
            findings.push(Diagnostic::new(Code::KL101, Span::new(file, 0..1), "m").node(node).key("node.id"));
        }
        super::super::finish(&mut findings, &sources, &PathBase::default());
        Baseline::of(&findings, &sources, &PathBase::default())
    }

    #[test]
    fn what_is_written_is_read() {
        for nodes in [&["b", "a"][..], &[]] {
            let all = baseline(nodes);
            assert_eq!(Baseline::parse(&all.text()), Ok(all));
        }
        let text = baseline(&["b", "a"]).text();
        assert!(text.find("a/compose.yml") < text.find("b/compose.yml"), "{text}");
    }

    #[test]
    fn a_hidden_key_stands_for_one_key() {
        let mut sources = Sources::default();
        let place = Span::new(sources.add("run.sh", *b"x"), 0..1);
        let with = |key: &str| Diagnostic::new(Code::KL617, place, "m").key("A").key(key);
        let known = Baseline::of(&[with(HIDDEN)], &sources, &PathBase::default());
        assert!(known.knows(&with("B")));
        assert!(!known.knows(&with("B").key("C")) && !known.knows(&with(HIDDEN).key("B")));
    }

    #[test]
    fn another_version_is_refused() {
        let text = baseline(&["a"]).text().replace("\"version\": 1", "\"version\": 2");
        assert!(Baseline::parse(&text).unwrap_err().starts_with("it is a baseline of version 2"));
        assert!(Baseline::parse("[]").unwrap_err().starts_with("it is not a kraftlint baseline"));
        assert!(
            Baseline::parse(&baseline(&["a"]).text().replace("\"fingerprint\":\"", "\"fingerprint\":\"z"))
                .is_err()
        );
    }

    #[test]
    fn pruning_spares_what_was_not_looked_at() {
        let all = baseline(&["a", "b", "c"]);
        let pruned = all.pruned(&baseline(&["b"]), &["b".to_owned(), "c".to_owned()]);
        assert_eq!(pruned, baseline(&["a", "b"]));
        assert_eq!(all.more_than(&pruned), 1);
    }
}
