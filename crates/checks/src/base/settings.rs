//! The user's settings from `kraftlint.toml` and the command line, as plain data.
//!
//! Only the command line writes them.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use crate::base::diagnostic::code::META;
use crate::base::diagnostic::{Baseline, Code, Diagnostic, Severity};
use crate::base::path_base::PathBase;
use crate::base::policy::Policy;
pub use crate::base::survey::{EditedFiles, Outside, Survey, Surveyor};
use knowledge::image::Family;
use knowledge::kafka::version::VersionSet;
pub use model::ClusterGroup;
use model::caveats::Caveats;
use reading::compose;
pub use reading::source::render::{Call, Job, Release, Renderer};
use reading::source::{Glob, Nearest, Unchanged};

/// Everything that changes which findings are made or reported.
#[derive(Debug, Clone, Default)]
pub struct Settings {
    /// `--kafka-version`: overrides the tags of images.
    pub kafka_version: Option<VersionSet>,
    /// `--one-cluster`: all nodes belong to one cluster, and no node is missing.
    pub one_cluster: bool,
    /// `--deployment prod`.
    pub production: bool,
    /// `--deployment dev`: no cluster is for production, even if its name says so.
    pub development: bool,
    /// Which compose projects to read.
    pub compose: compose::Options,
    /// `[[cluster]]`.
    pub clusters: Vec<ClusterGroup>,
    /// `--render`: runs Helm and Kustomize. No file that is checked can set this.
    pub renderer: Option<Arc<dyn Renderer>>,
    /// `[[release]]`.
    pub releases: Vec<Release>,
    /// `[images]`: repositories with images of a known family, whatever their names.
    pub images: Vec<(String, Family)>,
    /// `[images]`: repositories with the paths of the Dockerfiles that build their images.
    pub dockerfiles: Vec<(String, String)>,
    /// Which rules are enabled.
    pub selection: Selection,
    /// `[[policy]]`: the user's own rules.
    pub policies: Vec<Policy>,
    /// `[severity]`: the severity for findings of these rules; the first entry that matches a rule counts.
    pub severity: Vec<(Pattern, Severity)>,
    /// `[per-path-ignores]`: rules that are ignored for certain files.
    pub path_ignores: Vec<Ignore>,
    /// `[per-node-ignores]`: the same for nodes, by name.
    pub node_ignores: Vec<Ignore>,
    /// `--require-reason`: a comment that ignores a finding must give a reason.
    pub require_reason: bool,
    /// `--strict`: unseen input is an error.
    pub strict: bool,
    /// How much the report says about nodes and clients.
    pub detail: Detail,
    /// `--fail-on`: the lowest severity that makes the exit code 1; `None` for never.
    pub fail_on: Option<Severity>,
    /// The settings file, if there is one.
    pub file: Option<SettingsFile>,
    /// The folder that paths are relative to.
    pub path_base: PathBase,
    /// The former name of `path_base`; only for `kraftlint::lint`.
    pub home: PathBase,
    /// The former way to set `detail`; only for `kraftlint::lint`.
    pub node_settings: NodeSettings,
    /// Two revisions are compared. The engine sets this.
    #[doc(hidden)]
    pub is_compared: bool,
    /// The model also gets all that reaches a node and that no rule reads, for `kraftlint changes`.
    #[doc(hidden)]
    pub is_for_plan: bool,
    /// `--state`: the saved output of Kafka's tools.
    #[doc(hidden)]
    pub states: Vec<reading::source::StateFolder>,
    /// The names of the nodes that the change restarts. Only known if a rule needs them.
    #[doc(hidden)]
    pub restarts: std::collections::BTreeSet<String>,
}

impl Settings {
    /// The settings of a run without options: fails on warnings.
    pub fn new() -> Settings {
        Settings { fail_on: Some(Severity::Warning), ..Settings::default() }
    }

    /// Applies a choice of rules on top of earlier ones.
    pub fn choose(&mut self, choice: &Choice) {
        self.selection.choose(choice);
        for policy in &mut self.policies {
            let is_about = |p: &Pattern| p.names(&policy.name) || p.codes.contains(&Code::KL904);
            policy.is_enabled = choice.decides(is_about).unwrap_or(policy.is_enabled);
        }
        for folder in Arc::make_mut(&mut self.selection.nested).values_mut() {
            folder.settings.choose(choice);
        }
    }

    /// True if there is a rule of the user's own called `name`.
    pub fn has_policy(&self, name: &str) -> bool {
        self.policies.iter().any(|p| p.name.eq_ignore_ascii_case(name))
    }

    /// True if findings of `code` are enabled.
    pub fn wants(&self, code: Code) -> bool {
        !self.selection.left_out.contains(&code)
    }
}

/// `settings` without anything that hides a finding of our own rules or changes its severity, in any folder.
pub fn unfiltered(settings: &Settings) -> Settings {
    let mut all = settings.clone();
    all.selection.left_out.clear();
    all.selection.surroundings = Arc::default();
    all.severity.clear();
    all.path_ignores.clear();
    all.node_ignores.clear();

    for folder in Arc::make_mut(&mut all.selection.nested).values_mut() {
        folder.settings = unfiltered(&folder.settings);
    }
    all
}

/// Rules as the user names them: a code, a name, or a prefix of codes (`KL1`).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Pattern {
    text: String,
    pub(crate) codes: Vec<Code>,
    /// A longer pattern is more specific: `KL101` takes precedence over `KL1`.
    weight: usize,
}

impl Pattern {
    /// Parses a pattern. One that matches no rule is kept, but has no effect.
    pub fn new(text: &str) -> Pattern {
        let codes = Code::matching(text);
        // Without a code, it may name a rule of the user's own.
        let is_name = codes.first().is_none_or(|c| c.name().eq_ignore_ascii_case(text));
        Pattern { text: text.to_owned(), codes, weight: if is_name { usize::MAX } else { text.len() } }
    }

    /// How specific it is: of two patterns for the same rule, the more specific one counts.
    pub fn weight(&self) -> usize {
        self.weight
    }

    /// The rules that it matches.
    pub fn codes(&self) -> &[Code] {
        &self.codes
    }

    /// True if it is the name of the user's own rule `policy`.
    pub fn names(&self, policy: &str) -> bool {
        self.text.eq_ignore_ascii_case(policy)
    }

    /// True if the rule of `finding` matches.
    pub fn covers(&self, finding: &Diagnostic) -> bool {
        self.codes.contains(&finding.code) || finding.policy.as_ref().is_some_and(|name| self.names(name))
    }
}

/// The choice of rules in the settings file or on the command line.
#[derive(Debug, Clone, Default)]
pub struct Choice {
    /// Only these; if it is empty, those that were enabled before.
    pub select: Vec<Pattern>,
    /// These as well.
    pub extend_select: Vec<Pattern>,
    /// Except these.
    pub ignore: Vec<Pattern>,
}

impl Choice {
    /// Does it enable a rule? The most specific pattern about it decides; if two are equally specific, `ignore` takes
    /// precedence. `None` if it says nothing.
    fn decides(&self, is_about: impl Fn(&Pattern) -> bool) -> Option<bool> {
        let weight = |patterns: &[Pattern]| patterns.iter().filter(|p| is_about(p)).map(|p| p.weight).max();
        let selected = weight(&self.select).max(weight(&self.extend_select));
        let ignored = weight(&self.ignore);
        if ignored.is_some() && ignored >= selected {
            Some(false)
        } else if selected.is_some() {
            Some(true)
        } else {
            (!self.select.is_empty()).then_some(false)
        }
    }
}

/// The enabled rules: all, unless the user made a choice.
#[derive(Debug, Clone, Default)]
pub struct Selection {
    left_out: BTreeSet<Code>,
    /// The folders that make their own choice. They are kept here because [`Settings`] is released, and cannot gain a private field.
    pub(crate) nested: Arc<Nearest<Folder>>,
    /// Kept here for the same reason.
    pub(crate) surroundings: Arc<Surroundings>,
    caveats: Arc<Caveats>,
    unchanged: Arc<Unchanged>,
    history: Arc<History>,
    assumes_plain_starts: bool,
    disregards_comments: bool,
    surveyor: Option<Arc<dyn Surveyor>>,
}

/// What the caller has learnt from another revision before the run.
#[derive(Debug, Clone, Default)]
pub struct History {
    /// The [homes](model::homes) in the earlier revision for which the release in the files counts, and not `kafka-version`.
    pub earlier_releases: BTreeSet<String>,
    /// The same for the later revision.
    pub later_releases: BTreeSet<String>,
    /// What the last commit defines, in a run that does not compare with it.
    pub committed: Option<Arc<model::Model>>,
}

/// See [`History`].
pub fn history(settings: &Settings) -> &History {
    &settings.selection.history
}

/// The same, to change it.
pub fn history_mut(settings: &mut Settings) -> &mut History {
    Arc::make_mut(&mut settings.selection.history)
}

/// Whether the options leave out other ways to start the compose files.
pub fn picks_one_start(settings: &Settings) -> bool {
    let compose = &settings.compose;
    !compose.files.is_empty() || !compose.profiles.is_empty() || !compose.env_files.is_empty()
}

pub(crate) fn surveyor(settings: &Settings) -> Option<&dyn Surveyor> {
    settings.selection.surveyor.as_deref()
}

/// `settings` for a run that asks this [`Surveyor`] for other clusters, or none.
pub fn with_surveyor(settings: &Settings, surveyor: Option<Arc<dyn Surveyor>>) -> Settings {
    let mut settings = settings.clone();
    settings.selection.surveyor = surveyor;
    settings
}

/// The source files that git knows to be the same in both revisions of this run.
pub fn unchanged(settings: &Settings) -> &Unchanged {
    &settings.selection.unchanged
}

/// The same, to replace it.
pub fn unchanged_mut(settings: &mut Settings) -> &mut Arc<Unchanged> {
    &mut settings.selection.unchanged
}

/// Whether a project also gets a stage with the values that each of its known starts replaces.
pub fn assumes_plain_starts(settings: &Settings) -> bool {
    settings.selection.assumes_plain_starts
}

/// The `settings` for a run that does.
pub fn with_plain_starts(settings: &Settings) -> Settings {
    let mut settings = settings.clone();
    settings.selection.assumes_plain_starts = true;
    settings
}

impl Settings {
    /// `--no-ignore-comments`: no comment hides a finding, and no list accepts a deletion.
    pub fn disregard_comments(&mut self) {
        self.selection.disregards_comments = true;
    }

    /// Whether [`Settings::disregard_comments`] was called.
    pub fn disregards_comments(&self) -> bool {
        self.selection.disregards_comments
    }
}

/// What is known about the files of this run that are not on a disk.
pub fn caveats(settings: &Settings) -> &Caveats {
    &settings.selection.caveats
}

/// The same, to change it.
pub fn caveats_mut(settings: &mut Settings) -> &mut Caveats {
    Arc::make_mut(&mut settings.selection.caveats)
}

/// What it takes to apply the patterns of a settings file, beside the [`Settings`].
#[derive(Debug, Default)]
pub struct Surroundings {
    /// The absolute folder from which the names of nodes start in this run.
    pub name_root: Option<String>,
    /// The files that it extends, the nearest first.
    pub extended: Vec<Extended>,
}

/// The patterns of a settings file that another one extends.
#[derive(Debug)]
pub struct Extended {
    /// That file.
    pub file: SettingsFile,
    /// What its patterns are relative to.
    pub path_base: PathBase,
    /// Its `[per-path-ignores]`.
    pub path_ignores: Vec<Ignore>,
    /// Its `[per-node-ignores]`.
    pub node_ignores: Vec<Ignore>,
}

/// Another folder with a settings file of its own.
#[derive(Debug, Clone)]
pub struct Folder {
    /// Those that it has when it is checked by itself. What no settings file can set is only read from those of the top.
    pub settings: Settings,
    /// What the names of its nodes begin with in this run.
    pub name_start: String,
    /// Its file is not the nearest for anything in this run, so only its baseline, clusters, projects and releases count.
    pub is_outer: bool,
    /// The baseline that its settings name.
    pub baseline_file: Option<String>,
    /// Its contents, if the run leaves out known findings.
    pub baseline: Option<Baseline>,
}

impl Selection {
    /// Applies a choice on top of earlier ones.
    pub fn choose(&mut self, choice: &Choice) {
        for code in META.iter().map(|m| m.code) {
            match choice.decides(|pattern| pattern.codes.contains(&code)) {
                Some(true) => _ = self.left_out.remove(&code),
                Some(false) => _ = self.left_out.insert(code),
                None => {}
            }
        }
    }
}

/// Rules that are ignored for certain files or nodes.
#[derive(Debug, Clone)]
pub struct Ignore {
    /// The files or nodes.
    pub glob: Glob,
    /// The rules.
    pub rules: Vec<Pattern>,
}

/// The settings file, so that findings can point into it.
#[derive(Debug, Clone)]
pub struct SettingsFile {
    /// Its path, relative to the working directory.
    pub name: String,
    /// Its contents.
    pub text: String,
    /// The bytes of each entry that does not match any rule, and its text.
    pub unknown_rules: Vec<(Range<usize>, String)>,
}

/// How much a report says about nodes and clients. Each level includes those before it; what is left out is unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Detail {
    /// Their names, ids, voters, files and releases, which is all that most formats need.
    Names,
    /// Whether they start, and their listeners.
    #[default]
    Verdicts,
    /// The settings that are set, the connections, and how many nodes may fail.
    Settings,
    /// Kafka's defaults.
    Defaults,
}

/// Which settings of the nodes a report has; see [`Detail`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum NodeSettings {
    /// As many as `detail` says.
    #[default]
    None,
    /// Those that are set.
    Set,
    /// Kafka's defaults, too.
    All,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn patterns(texts: &[&str]) -> Vec<Pattern> {
        texts.iter().map(|t| Pattern::new(t)).collect()
    }

    #[test]
    fn the_most_specific_pattern_decides() {
        let mut settings = Settings::new();
        settings.choose(&Choice {
            ignore: patterns(&["KL1", "message-size-mismatch"]),
            extend_select: patterns(&["KL101", "KL4"]),
            ..Choice::default()
        });
        let wants = |s: &Settings| [Code::KL101, Code::KL116, Code::KL401, Code::KL402].map(|c| s.wants(c));
        assert_eq!(wants(&settings), [true, false, false, true]);
        settings.choose(&Choice { select: patterns(&["KL116", "KL402"]), ..Choice::default() });
        assert_eq!(wants(&settings), [false, true, false, true]);
        settings.choose(&Choice { extend_select: patterns(&["KL101"]), ..Choice::default() });
        assert_eq!(wants(&settings), [true, true, false, true]);
        settings.choose(&Choice { select: patterns(&["nonsense"]), ..Choice::default() });
        assert_eq!(wants(&settings), [false; 4]);
    }
}
