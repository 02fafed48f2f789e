//! What another Kafka release would do with the same files. [`compare`] runs [`lint`](crate::lint) twice, once with the
//! current releases and once with the other release, and lists the defaults that changed in between. The data
//! for `kraftlint upgrade`.
//!
//! The rules check the keys and values. The effect of a new default is in `crates/knowledge/catalog/key-changes.tsv`.

use kraftlint_reading::hash::{HashMap, HashSet};

use kraftlint_checks::diagnostic::{self, Code, Diagnostic, Effect, RuleTopic, Severity};
use kraftlint_checks::report::{Report, Suppressed};
use kraftlint_checks::settings::Settings;
use kraftlint_engine::lint;
use kraftlint_knowledge::kafka::catalog::{self, ChangeKind, ConfigScope, DefaultValue, KeyChange};
use kraftlint_knowledge::kafka::cluster_id;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_knowledge::kafka::version::{VersionNumbers, VersionSet};
use kraftlint_model::files::config_scope;
use kraftlint_model::{Model, SettingLookup};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::Files;

/// The changes.
#[derive(Debug)]
pub struct Upgrade {
    /// The target release, or releases if the version that the user gave is not exact.
    pub to: VersionSet,
    /// The nodes, in the order of the report.
    pub nodes: Vec<Node>,
    /// Findings that only occur with the target release, in the order that all outputs use. Their spans refer
    /// to `after`.
    pub findings: Vec<(Kind, Diagnostic)>,
    /// Findings that no longer occur with the target release. Their spans refer to `before`.
    pub mended: Vec<Diagnostic>,
    /// Defaults that differ, by key.
    pub defaults: Vec<NewDefault>,
    /// Other notes, one sentence each.
    pub notes: Vec<String>,
    /// The run with the current releases, without its findings.
    pub before: Report,
    /// The run with the target release, without its findings.
    pub after: Report,
}

impl Upgrade {
    /// The number of findings of this kind.
    pub fn count(&self, kind: Kind) -> usize {
        self.findings.iter().filter(|(k, _)| *k == kind).count()
    }

    /// True if a node would be rejected, a setting would be lost, or the step is too large.
    pub fn fails(&self) -> bool {
        self.count(Kind::Refused) + self.count(Kind::Lost) > 0 || is_too_far(&self.nodes, self.to)
    }

    /// True if it is certainly not an upgrade, because every node runs something newer.
    pub fn is_downgrade(&self) -> bool {
        !self.nodes.is_empty() && self.nodes.iter().all(|node| node.is_newer)
    }
}

/// The effect on a node.
#[derive(Debug)]
pub struct Node {
    /// Its name in the report.
    pub name: String,
    /// The releases that it may run now.
    pub from: VersionSet,
    /// There is evidence for the current release.
    pub is_told: bool,
    /// It runs a newer release than the target.
    pub is_newer: bool,
    /// Would it start?
    pub starts: Option<bool>,
}

/// What a finding means for an upgrade.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A node would not start, or could not join the cluster.
    Refused,
    /// A setting would no longer be read.
    Lost,
    /// Anything else.
    Found,
    /// A setting would be deprecated.
    Deprecated,
}

/// A default that changes, for nodes that do not set the key.
#[derive(Debug, PartialEq, Eq)]
pub struct NewDefault {
    /// The key.
    pub key: &'static str,
    /// The current default; `None` if there is none.
    pub was: Option<&'static str>,
    /// The default of the target release.
    pub is: Option<&'static str>,
    /// The effect of the change, if it is known.
    pub why: Vec<&'static str>,
    /// The affected nodes.
    pub nodes: Vec<String>,
}

/// Compares the results for the files with `settings` and with the release `to`.
pub fn compare(files: &dyn Files, roots: &[String], settings: &Settings, to: VersionSet) -> Upgrade {
    compare_runs(&|settings| lint(files, roots, settings), settings, to)
}

/// The same for whatever `run` checks.
pub(crate) fn compare_runs(
    run: &dyn Fn(&Settings) -> (Report, Model),
    settings: &Settings,
    to: VersionSet,
) -> Upgrade {
    let (mut before, model) = run(settings);
    let (mut after, new_model) = run(&settings.with_release(Some(to)));
    let nodes = nodes((&before, &model), &after, settings, to);
    let defaults = defaults(&model, &new_model, &nodes);
    let refusals = stored_ids(&model, (&after, &new_model), settings);
    if !refusals.is_empty() {
        // Without the current release, the rule only has a hint about the same id.
        let places: HashSet<_> = refusals.iter().map(|d| (d.code, d.primary.span)).collect();
        after.diagnostics.retain(|d| !places.contains(&(d.code, d.primary.span)));
        after.diagnostics.extend(refusals);
        diagnostic::finish(&mut after.diagnostics, &after.sources, &settings.path_base);
    }
    let findings = findings(&before, &after, &nodes);
    let mended = mended(&before, &after, &findings, &nodes);
    before.diagnostics.clear();
    after.diagnostics.clear();
    // These counts belong to the findings.
    (before.suppressed, after.suppressed) = (Suppressed::default(), Suppressed::default());
    let notes = notes(&nodes, to);
    Upgrade { to, nodes, findings, mended, defaults, notes, before, after }
}

fn nodes(
    (before, model): (&Report, &Model),
    after: &Report,
    settings: &Settings,
    to: VersionSet,
) -> Vec<Node> {
    let starts: HashMap<&str, Option<bool>> = after.nodes().map(|n| (n.name.as_str(), n.starts)).collect();
    let is_set = |node| settings.at(config_scope::of_node(&before.sources, node)).kafka_version.is_some();
    let told: HashMap<&str, bool> =
        model.nodes.iter().map(|n| (n.name.as_str(), is_set(n) || n.is_release_stated())).collect();
    let all = before.nodes();
    all.map(|node| {
        let is_told = told.get(node.name.as_str()) == Some(&true);
        Node {
            name: node.name.clone(),
            from: node.versions,
            is_told,
            is_newer: is_told && node.versions.oldest() > to.newest(),
            starts: starts.get(node.name.as_str()).copied().flatten(),
        }
    })
    .collect()
}

/// The nodes whose disks would be refused: up to 3.6, Kafka stores a hand-made cluster id with another last letter.
fn stored_ids(before: &Model, (report, after): (&Report, &Model), settings: &Settings) -> Vec<Diagnostic> {
    let old = cluster_id::releases_requiring_uuid();
    let keeps_data = |node: &kraftlint_model::Node| {
        node.process.and_then(|at| before.process(at)).is_none_or(|s| !s.mounts.is_empty())
    };
    let formatted = before
        .nodes
        .iter()
        .filter(|node| node.is_kraft() && node.versions.is_subset_of(old) && keeps_data(node));
    let formatted: HashSet<&str> = formatted.map(|node| node.name.as_str()).collect();
    let refusal = |node: &kraftlint_model::Node| {
        // A container formats at each start. Elsewhere, the server runs on with the id on its disk.
        let id = node.cluster_ids.iter().find(|id| id.source != IdSource::Meta && node.process.is_some())?;
        let IdValue::Known(text) = &id.value else { return None };
        let written = text.known_str()?.trim();
        let stored = cluster_id::canonical(written).ok().filter(|stored| stored != written)?;
        let message = format!("Kafka 3.6 and earlier stored the cluster id `{written}` as `{stored}`");
        let finding = Diagnostic::at(Code::KL132, text.slice().trim(), message)
            .label("not the id on the disk")
            .help(format!("Later releases compare the two, and stop with \"Invalid cluster.id\". Before you upgrade, set the id to {stored}."));
        Some(finding.severity(Severity::Error).node(&node.name).key("cluster.id"))
    };
    let upgraded = after
        .nodes
        .iter()
        .filter(|node| formatted.contains(node.name.as_str()) && !node.versions.intersects(old));
    let is_wanted = |node: &&kraftlint_model::Node| {
        settings.at(config_scope::of_node(&report.sources, node)).wants(Code::KL132)
    };
    upgraded.filter(is_wanted).filter_map(refusal).collect()
}

/// Findings of two runs are the same if their place in the files and their subject are equal. Their severity
/// and the releases that they mention may differ.
type Identity = (Code, String, u32, Vec<String>, Vec<String>);

fn identity(d: &Diagnostic, report: &Report) -> Identity {
    let file = report.sources.name(d.primary.span.file).to_owned();
    (d.code, file, d.primary.span.start, d.nodes.clone(), d.keys.clone())
}

fn is_refusal(d: &Diagnostic) -> bool {
    d.severity == Severity::Error && matches!(d.effect, Effect::RefusesStart | Effect::CannotJoin)
}

/// True for a finding that only concerns nodes with a newer release.
fn is_of_newer(d: &Diagnostic, nodes: &[Node]) -> bool {
    let newer = |name: &String| nodes.iter().any(|n| n.is_newer && n.name == *name);
    !d.nodes.is_empty() && d.nodes.iter().all(newer)
}

/// The findings of `after` that are not in `before`, or that are now certain to reject the configuration.
fn findings(before: &Report, after: &Report, nodes: &[Node]) -> Vec<(Kind, Diagnostic)> {
    let known: HashMap<Identity, bool> =
        before.diagnostics.iter().map(|d| (identity(d, before), is_refusal(d))).collect();
    let is_new =
        |d: &&Diagnostic| known.get(&identity(d, after)).is_none_or(|refused| is_refusal(d) && !refused);
    let found = after.diagnostics.iter().filter(|d| !is_of_newer(d, nodes));
    found.filter(is_new).map(|d| (kind(d), d.clone())).collect()
}

fn kind(d: &Diagnostic) -> Kind {
    // A check only warns of an unsupported release, since the files may not name the operator that runs.
    if is_refusal(d) || d.code.is_about(RuleTopic::UnsupportedRelease) {
        return Kind::Refused;
    }
    if d.code.is_about(RuleTopic::Deprecation) {
        return Kind::Deprecated;
    }
    if d.code.is_about(RuleTopic::IgnoredSetting) && d.severity >= Severity::Warning {
        Kind::Lost
    } else {
        Kind::Found
    }
}

/// The findings of `before` that are not in `after`, except those whose key or node is lost.
fn mended(
    before: &Report,
    after: &Report,
    findings: &[(Kind, Diagnostic)],
    nodes: &[Node],
) -> Vec<Diagnostic> {
    let still: HashSet<Identity> = after.diagnostics.iter().map(|d| identity(d, after)).collect();
    let is_lost = |d: &Diagnostic| {
        findings.iter().any(|(kind, f)| {
            let touches = |node: &String| f.nodes.contains(node);
            match kind {
                Kind::Refused => d.nodes.iter().any(touches),
                Kind::Lost => d.nodes.iter().any(touches) && d.keys.iter().any(|key| f.keys.contains(key)),
                _ => false,
            }
        })
    };
    // A finding that was only possible is not fixed just because the release is known.
    let was_sure = |d: &Diagnostic| d.severity == Severity::Error || d.refused_in.is_empty();
    let gone = |d: &&Diagnostic| {
        !d.code.is_about(RuleTopic::Deprecation)
            && was_sure(d)
            && !still.contains(&identity(d, before))
            && !is_lost(d)
            && !is_of_newer(d, nodes)
    };
    before.diagnostics.iter().filter(gone).cloned().collect()
}

/// Keys of tiered storage have no effect if it is disabled.
const TIERED: &str = "remote.";
const TIERED_SWITCH: &str = "remote.log.storage.system.enable";

/// Keys that only a broker reads.
const OF_BROKERS: [&str; 6] =
    ["group.", "log.message.", "num.recovery.", "offsets.", "share.", "transaction."];

fn defaults(before: &Model, after: &Model, nodes: &[Node]) -> Vec<NewDefault> {
    let then: HashMap<&str, &kraftlint_model::Node> =
        after.nodes.iter().map(|n| (n.name.as_str(), n)).collect();
    let mut changed: Vec<NewDefault> = Vec::new();
    for node in &before.nodes {
        let wanted = nodes.iter().any(|n| n.name == node.name && !n.is_newer);
        if !wanted {
            continue;
        }
        let Some(then) = then.get(node.name.as_str()) else { continue };

        for new in new_defaults(node, then) {
            let same = |d: &&mut NewDefault| d.key == new.key && d.was == new.was && d.is == new.is;
            match changed.iter_mut().find(same) {
                Some(known) => known.nodes.push(node.name.clone()),
                None => changed.push(NewDefault { nodes: vec![node.name.clone()], ..new }),
            }
        }
    }

    changed.order_by(|a, b| a.key.cmp(b.key));
    changed
}

/// The defaults that differ between the releases of `node` and `then`, for the keys that it reads and neither sets.
pub(crate) fn new_defaults(
    node: &kraftlint_model::Node,
    then: &kraftlint_model::Node,
) -> impl Iterator<Item = NewDefault> {
    let tiered = node.lookup(TIERED_SWITCH).known().is_some_and(|on| on.eq_ignore_ascii_case("true"));
    let only_controls = node.roles().is_some_and(|r| r.controller && !r.broker);
    catalog::keys(ConfigScope::Server).filter_map(move |key| {
        let left_out = key.starts_with(TIERED) && !tiered
            || only_controls && OF_BROKERS.iter().any(|prefix| key.starts_with(prefix));
        if left_out || !is_public(key, node.versions) || !is_public(key, then.versions) {
            return None;
        }
        let (was, is) = default(node, key).zip(default(then, key))?;
        let why: Vec<&KeyChange> = why(key, node.versions, then.versions).collect();
        if was == is || why.last().is_some_and(|change| change.is_equivalent_default()) {
            return None;
        }
        Some(NewDefault {
            key,
            was,
            is,
            why: why.iter().map(|change| change.why).collect(),
            nodes: Vec::new(),
        })
    })
}

/// Do all of these releases document the key, agree on whether it has a default, and not deprecate it?
fn is_public(key: &str, versions: VersionSet) -> bool {
    let defs = catalog::defs(ConfigScope::Server, key).iter();
    let public = defs.filter(|def| !def.internal && def.default != DefaultValue::Required);
    let public = VersionSet::from_bits(public.fold(0, |all, def| all | def.releases));
    let deprecated = VersionSet::from_bits(catalog::deprecated_in(ConfigScope::Server, key, true));
    // A new default is always listed if its effect is known.
    let told =
        catalog::key_changes(ConfigScope::Server, key).any(|change| change.kind == ChangeKind::Default);
    versions.is_subset_of(public) && (told || !versions.is_subset_of(deprecated))
}

/// The node's default for a key; `None` if the node sets the key or may set it.
fn default(node: &kraftlint_model::Node, key: &str) -> Option<Option<&'static str>> {
    match node.lookup(key) {
        SettingLookup::Default(value) => Some(Some(value)),
        SettingLookup::Unset => Some(None),
        SettingLookup::Set(_) | SettingLookup::Unknown(_) => None,
    }
}

/// The effects of changes to a default between two sets of releases.
fn why(key: &str, from: VersionSet, to: VersionSet) -> impl Iterator<Item = &'static KeyChange> {
    catalog::key_changes(ConfigScope::Server, key).filter(move |change| {
        let at = VersionSet::from_bits(change.releases).oldest();
        change.kind == ChangeKind::Default && at > from.newest() && at <= to.oldest()
    })
}

/// The first KRaft level that Kafka 4 can read (upgrade notes of 4.0).
const OLDEST_FOR_4: VersionNumbers = (3, 3, 0);

fn is_too_far(nodes: &[Node], to: VersionSet) -> bool {
    let is_too_old = |node: &Node| node.is_told && node.from.is_subset_of(VersionSet::before(OLDEST_FOR_4));
    to.is_subset_of(VersionSet::since((4, 0, 0))) && nodes.iter().any(is_too_old)
}

fn notes(nodes: &[Node], to: VersionSet) -> Vec<String> {
    let mut notes = Vec::new();
    let untold: Vec<&str> = nodes.iter().filter(|n| !n.is_told).map(|n| n.name.as_str()).collect();
    if !untold.is_empty() {
        notes.push(format!(
            "The release of {} is unknown. Add --kafka-version to list new defaults too.",
            kraftlint_checks::join_names(&untold)
        ));
    }
    let newer: Vec<&str> = nodes.iter().filter(|n| n.is_newer).map(|n| n.name.as_str()).collect();
    if !newer.is_empty() {
        notes.push(format!("Not compared, because already newer: {}.", kraftlint_checks::join_names(&newer)));
    }
    if is_too_far(nodes, to) {
        notes.push(
            "You can only upgrade to Kafka 4 from a cluster whose software and metadata.version are 3.3 or later: upgrade to 3.9 first, and raise \
             metadata.version there."
                .to_owned(),
        );
    }
    notes
}
