//! The user's settings from `kraftlint.toml` and the command line, as plain data.
//!
//! This crate only reads them. The command line, or a user of the library, fills them in.

mod restarts;
mod selection;

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use crate::base::diagnostic::{Baseline, Code, Severity};
use crate::base::path_base::PathBase;
use crate::base::policy::Policy;
pub use crate::base::survey::{EditedFiles, OutsideFacts, Survey, Surveyor};
use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::kafka::version::VersionSet;
pub use kraftlint_model::ClusterGroup;
use kraftlint_model::uncertainty::partial_input::PartialInput;
use kraftlint_reading::compose;
pub use kraftlint_reading::source::render::{Call, Job, Release, Renderer};
use kraftlint_reading::source::{NearestByFolder, StateFolder, UnchangedFiles};
pub use restarts::RestartedNodes;
pub use selection::{Choice, Ignore, Pattern, Selection};

/// Everything that changes which findings are made or reported.
#[derive(Debug, Clone, Default)]
pub struct Settings {
    /// `--kafka-version`: overrides the releases that image tags imply.
    pub kafka_version: Option<VersionSet>,
    /// `--one-cluster`: all nodes belong to one cluster, and no node is missing.
    pub one_cluster: bool,
    /// `--deployment prod`: the clusters are for production.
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
    /// `[severity]`: the severity for the findings of these rules. The first entry that matches a finding applies,
    /// except to an error of KL903.
    pub severity: Vec<(Pattern, Severity)>,
    /// `[per-path-ignores]`: rules that are ignored for certain files.
    pub path_ignores: Vec<Ignore>,
    /// `[per-node-ignores]`: rules that are ignored for certain nodes, by name.
    pub node_ignores: Vec<Ignore>,
    /// `--require-reason`: a comment that ignores a finding must give a reason.
    pub require_reason: bool,
    /// `--strict`: input that could not be read is an error, unless it does not matter or cannot be supplied.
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
    /// The values that kraftlint computes for one run. Users of the library leave this at its default.
    #[doc(hidden)]
    pub run: RunState,
}

impl Settings {
    /// Returns the settings of a run without options. Unlike [`Settings::default`], they fail on warnings.
    pub fn new() -> Settings {
        Settings { fail_on: Some(Severity::Warning), ..Settings::default() }
    }

    /// Enables and disables rules and policies according to `choice`, on top of earlier choices. This also applies to
    /// all nested folders.
    pub fn choose(&mut self, choice: &Choice) {
        self.selection.choose(choice);
        for policy in &mut self.policies {
            // KL904 reports the violations of all policies, so `--ignore KL904` disables each of them.
            let matches_policy =
                |pattern: &Pattern| pattern.names(&policy.name) || pattern.codes.contains(&Code::KL904);
            policy.is_enabled = choice.enables(matches_policy).unwrap_or(policy.is_enabled);
        }
        for folder in self.run.folders_mut().values_mut() {
            folder.settings.choose(choice);
        }
    }

    /// Returns `true` if there is a user-defined rule called `name`, ignoring case.
    pub fn has_policy(&self, name: &str) -> bool {
        self.policies.iter().any(|policy| policy.name.eq_ignore_ascii_case(name))
    }

    /// Returns `true` if the rule `code` is enabled.
    pub fn wants(&self, code: Code) -> bool {
        !self.selection.disabled.contains(&code)
    }

    /// Returns a copy of these settings without the rule selection, ignores and severity overrides, in any folder.
    /// Policies stay as they are.
    pub fn unfiltered(&self) -> Settings {
        let mut settings = self.clone();
        settings.selection.disabled.clear();
        settings.run.pattern_context = Arc::default();
        settings.severity.clear();
        settings.path_ignores.clear();
        settings.node_ignores.clear();

        for folder in settings.run.folders_mut().values_mut() {
            folder.settings = folder.settings.unfiltered();
        }
        settings
    }
}

/// The values that the command line and the engine compute for one run, as opposed to those that the user sets.
#[derive(Debug, Clone, Default)]
pub struct RunState {
    /// The other folders that have a settings file of their own.
    pub folders: Arc<NearestByFolder<SettingsFolder>>,
    /// The context in which the patterns of the settings file are applied.
    pub pattern_context: Arc<PatternContext>,
    /// The saved output of Kafka's tools, one folder for each `--state`.
    pub states: Vec<StateFolder>,
    /// What is known about the files that are not on a disk, such as a pasted text.
    pub partial_input: Arc<PartialInput>,
    /// Finds the clusters outside the checked paths, so that an edit can avoid their lines.
    pub surveyor: Option<Arc<dyn Surveyor>>,
    /// Whether to also check each Compose project as a plain `docker compose up` starts it, with the values in `.env`
    /// and the defaults that every known command overrides.
    pub assumes_plain_starts: bool,
    /// Whether two revisions are compared.
    pub is_compared: bool,
    /// Whether the run is for a plan, as in `kraftlint changes`. Unlike a check, a plan need not agree with a plain run.
    pub is_for_plan: bool,
    /// Whether a check must know which nodes a change restarts. A plan always knows that.
    pub needs_restarts: bool,
    /// The source files that git knows to be the same in both revisions.
    pub unchanged: Arc<UnchangedFiles>,
    /// What is known from another revision.
    pub history: Arc<RevisionHistory>,
    /// The nodes that the change restarts. Only filled in if a rule needs them.
    pub restarted_nodes: RestartedNodes,
}

impl RunState {
    /// Returns [`RunState::folders`] for modification, cloning them first if they are shared.
    pub fn folders_mut(&mut self) -> &mut NearestByFolder<SettingsFolder> {
        Arc::make_mut(&mut self.folders)
    }
}

/// What the caller has learnt from another revision before the run.
#[derive(Debug, Clone, Default)]
pub struct RevisionHistory {
    /// The [paths](kraftlint_model::files::config_scope) in the earlier revision where the release in the files
    /// overrides `kafka-version`. That option would otherwise give both revisions one release, and hide an upgrade.
    pub earlier_releases: BTreeSet<String>,
    /// Like `earlier_releases`, for the later revision.
    pub later_releases: BTreeSet<String>,
    /// The model of the last commit, in a run that does not compare with that commit.
    pub committed: Option<Arc<kraftlint_model::Model>>,
}

/// What is needed, in addition to the [`Settings`], to apply the patterns of a settings file.
#[derive(Debug, Default)]
pub struct PatternContext {
    /// The absolute path of the folder that node names are relative to in this run.
    pub name_root: Option<String>,
    /// The files that the settings file extends, the nearest first.
    pub extended: Vec<ExtendedPatterns>,
}

/// The patterns of a settings file that another one extends.
#[derive(Debug)]
pub struct ExtendedPatterns {
    /// The extended file.
    pub file: SettingsFile,
    /// What its patterns are relative to.
    pub path_base: PathBase,
    /// The extended file's `[per-path-ignores]`.
    pub path_ignores: Vec<Ignore>,
    /// The extended file's `[per-node-ignores]`.
    pub node_ignores: Vec<Ignore>,
}

/// Another folder with a settings file of its own.
#[derive(Debug, Clone)]
pub struct SettingsFolder {
    /// The settings that the folder has when it is checked by itself. Options that no settings file can set are only
    /// read from the root settings.
    pub settings: Settings,
    /// The prefix that the names of the folder's nodes have in this run.
    pub node_name_prefix: String,
    /// Whether the folder's settings file is not the nearest one for anything in this run. Only its baseline, clusters,
    /// projects and releases apply then.
    pub is_outer: bool,
    /// The baseline that its settings name.
    pub baseline_file: Option<String>,
    /// The contents of `baseline_file`, if the run suppresses known findings.
    pub baseline: Option<Baseline>,
}

/// The settings file, so that findings can point into it.
#[derive(Debug, Clone)]
pub struct SettingsFile {
    /// The file's path, which is absolute or relative to the working directory.
    pub name: String,
    /// The file's contents.
    pub text: String,
    /// The byte range and the text of each entry that does not match any rule.
    pub unknown_rules: Vec<(Range<usize>, String)>,
}

/// How much a report says about nodes and clients. Each level includes the levels before it, and omitted data is
/// reported as unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Detail {
    /// The names, ids, roles, files and releases of nodes and clients, which is all that most formats need.
    Names,
    /// Whether they start, and further facts such as their listeners, voters and hosts.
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
