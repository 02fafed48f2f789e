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
pub use crate::base::survey::{EditedFiles, OutsideFacts, Survey, Surveyor};
use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::kafka::version::VersionSet;
pub use kraftlint_model::ClusterGroup;
use kraftlint_model::uncertainty::partial_input::PartialInput;
use kraftlint_reading::compose;
pub use kraftlint_reading::source::render::{Call, Job, Release, Renderer};
use kraftlint_reading::source::{Glob, NearestByFolder, StateFolder, UnchangedFiles};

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
    /// `--no-ignore-comments`: no comment hides a finding, and no list accepts a deletion.
    pub disregards_comments: bool,
    /// What kraftlint works out for one run. Other programs leave it as it is.
    #[doc(hidden)]
    pub run: RunState,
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
        for folder in self.run.folders_mut().values_mut() {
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

    /// These settings without anything that hides a finding of kraftlint's own rules or changes its severity, in any folder.
    pub fn unfiltered(&self) -> Settings {
        let mut all = self.clone();
        all.selection.left_out.clear();
        all.run.surroundings = Arc::default();
        all.severity.clear();
        all.path_ignores.clear();
        all.node_ignores.clear();

        for folder in all.run.folders_mut().values_mut() {
            folder.settings = folder.settings.unfiltered();
        }
        all
    }
}

/// What the command line and the engine work out for one run, beside what the user has set.
#[derive(Debug, Clone, Default)]
pub struct RunState {
    /// The other folders that have a settings file of their own.
    pub folders: Arc<NearestByFolder<SettingsFolder>>,
    /// What it takes to apply the patterns of the settings file.
    pub surroundings: Arc<PatternContext>,
    /// The saved output of Kafka's tools, one folder for each `--state`.
    pub states: Vec<StateFolder>,
    /// What is known about the files that are not on a disk, such as a pasted text.
    pub caveats: Arc<PartialInput>,
    /// Finds the clusters outside the checked paths, so that an edit can avoid their lines.
    pub surveyor: Option<Arc<dyn Surveyor>>,
    /// Whether a project also gets a stage with the values that each of its known starts replaces.
    pub assumes_plain_starts: bool,
    /// Whether two revisions are compared.
    pub is_compared: bool,
    /// Whether the model also gets all that reaches a node and that no rule reads, as `kraftlint changes` needs.
    pub is_for_plan: bool,
    /// The source files that git knows to be the same in both revisions.
    pub unchanged: Arc<UnchangedFiles>,
    /// What is known from another revision.
    pub history: Arc<RevisionHistory>,
    /// The names of the nodes that the change restarts. Only known if a rule needs them.
    pub restarts: BTreeSet<String>,
}

impl RunState {
    /// [`RunState::folders`], to change them.
    pub fn folders_mut(&mut self) -> &mut NearestByFolder<SettingsFolder> {
        Arc::make_mut(&mut self.folders)
    }
}

/// What the caller has learnt from another revision before the run.
#[derive(Debug, Clone, Default)]
pub struct RevisionHistory {
    /// The [homes](kraftlint_model::files::config_scope) in the earlier revision for which the release in the files counts, and not
    /// `kafka-version`.
    pub earlier_releases: BTreeSet<String>,
    /// The same for the later revision.
    pub later_releases: BTreeSet<String>,
    /// What the last commit defines, in a run that does not compare with it.
    pub committed: Option<Arc<kraftlint_model::Model>>,
}

/// What it takes to apply the patterns of a settings file, beside the [`Settings`].
#[derive(Debug, Default)]
pub struct PatternContext {
    /// The absolute folder from which the names of nodes start in this run.
    pub name_root: Option<String>,
    /// The files that it extends, the nearest first.
    pub extended: Vec<ExtendedPatterns>,
}

/// The patterns of a settings file that another one extends.
#[derive(Debug)]
pub struct ExtendedPatterns {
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
pub struct SettingsFolder {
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

impl Ignore {
    /// True if `finding` is ignored for the file or node called `name`.
    pub fn covers(&self, finding: &Diagnostic, name: &str) -> bool {
        self.rules.iter().any(|rules| rules.covers(finding)) && self.glob.matches(name)
    }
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
