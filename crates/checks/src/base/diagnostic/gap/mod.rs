//! [`GapKind`], the kinds of *gaps*: input that kraftlint could not read or resolve, so that checks are skipped.
//!
//! A finding of KL903, an inconclusive check and an unknown verdict each have a kind. [`wording`] has the texts for
//! each kind, including the action by which the user closes the gap.

mod wording;

use std::mem::discriminant;

pub use wording::{GapSites, GapWording};

/// Why something could not be checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GapKind {
    /// These variables of Compose have no value. The list may be empty or incomplete.
    UnsetVariables(Vec<String>),
    /// The `.env` next to this example file does not exist.
    MissingDotenv(String),
    /// An env file has values for a node, but no compose file is known to use it.
    UnreadEnvFile,
    /// A script may give a variable another value than the files do.
    VariableOfScript,
    /// A value is only filled in when the node is deployed. The text is the key of one such setting, if known.
    Placeholder(Option<String>),
    /// An `--override` option has a placeholder. Its value is in no file of the running node.
    PlaceholderInOverride,
    /// A file that was saved from a running node has a placeholder.
    PlaceholderInSavedFile,
    /// A placeholder takes precedence over the value in the file that was saved from the running node.
    PlaceholderAboveSavedFile,
    /// Nothing in the files fills in a template.
    UnfilledTemplate,

    /// The file at this path does not exist.
    MissingFile(String),
    /// Some voters, or all brokers, are in none of the files.
    MissingNodes,
    /// A file only has a part of a node's settings.
    PartialFile,
    /// A compose file only adds to the services of another one, which is not known.
    MissingBaseFile,
    /// A `KafkaNodePool` has no `Kafka` resource.
    LoneNodePool,
    /// A file has Kafka settings, but is not known to belong to a node.
    SkippedFile,
    /// A property file has a node that nothing is known to start, next to containers.
    FileBesideContainers,
    /// A file has a node, but looks like a sample, a backup or a copy.
    SetAsideFile,
    /// A file was not read for this reason, although kraftlint could read it if the user named it.
    UnreadFile(String),
    /// A file is outside the folder being checked.
    OutsideFolder,
    /// The compose file at this path may include the project, but is outside the folder being checked.
    UnreadIncluder(String),

    /// The image, with its name if that is known, configures Kafka in an unknown way.
    UnknownImage(Option<String>),
    /// The image configures Kafka in an unknown way, and exactly one Dockerfile may build it.
    ImageWithDockerfile {
        /// The name of the image, without a tag.
        image: String,
        /// The path of the Dockerfile.
        dockerfile: String,
    },
    /// A command or a script may change the settings.
    StartScript,
    /// Some settings come from a file inside the image.
    FileInImage,
    /// An operator makes nodes or settings that the resource does not show.
    MadeByOperator,
    /// The operator chooses a value, because the resource does not set it.
    OperatorDefault,
    /// cp-ansible adds settings of its own.
    AddedByCpAnsible,
    /// A container takes variables from a ConfigMap or Secret that is not among the files.
    UnreadEnvFrom,
    /// Some settings come from any other place outside the files.
    SettingsElsewhere,
    /// kraftlint cannot tell which Ansible hosts get which Kafka settings.
    UnfollowedPlaybook,
    /// An Ansible template could not be rendered, as this clause explains.
    UnrenderedTemplate(String),
    /// A playbook gives a client settings that are only known when it runs.
    ClientOfPlaybook,
    /// No inventory has the hosts of a play.
    GuessedHosts,

    /// No script formats the nodes.
    NoFormatCommand,
    /// No script formats the nodes, and Kafka ignores the `cluster.id` in their property files.
    IgnoredClusterId,
    /// A container or a host gets its cluster id from outside the files.
    ClusterIdElsewhere,
    /// The cluster id is spelt in two ways, which only some releases take for the same id.
    TwoSpellings,
    /// A script for Windows formats the nodes.
    WindowsScript,

    /// A Helm chart among the files was not rendered.
    UnrenderedChart,
    /// A Kustomize overlay was not rendered.
    UnrenderedOverlay,
    /// A values file is for a chart that is not among the files.
    ValuesWithoutChart,
    /// A command or a resource installs a chart that was not rendered.
    UnrenderedRelease,
    /// The files do not say which version of Bitnami's chart is installed.
    UnknownChartVersion,
    /// A script or an Argo CD application, for example, installs Bitnami's chart without an exact version.
    UnpinnedChart,
    /// kraftlint does not know this version of Bitnami's chart.
    UnsupportedChart,
    /// A chart was rendered without some of its dependencies.
    MissingDependencies,
    /// Helm or Kustomize failed with this message.
    RenderFailed(String),

    /// A producer allows more than the brokers accept, but may write to other brokers.
    UnclearProducer(ComparedLimits),
    /// The messages of a producer only fit if they compress well.
    UnclearCompression(ComparedLimits),
    /// Only some topics accept this many bytes, which a producer allows. The texts name the other topics and their limits.
    UnclearTopics(i64, Vec<String>),
    /// A topic or broker may accept less than this many bytes, which producers allow.
    UnclearTopicLimit(i64),
    /// A size limit is not a plain number.
    UnknownLimit,
    /// The code of a producer computes its limit, and the cluster accepts this many bytes.
    ComputedProducerLimit(i64),
    /// A producer may get its limit from outside its file.
    UnknownProducerLimit,
    /// A command, or a file that it names, may change a size limit.
    LimitOfCommand,
    /// A size limit is under a name that the client's library does not have.
    ForeignLimit {
        /// The name of the library.
        library: &'static str,
        /// What to write instead, as a sentence.
        advice: &'static str,
    },
    /// A producer's limit is in the settings of a broker.
    MisplacedLimit,
    /// Only the saved state has the limit that a producer needs.
    LimitOnlyInState,
    /// The saved state has a lower limit than the files.
    LimitNotApplied,

    /// The ports that a container publishes are not known.
    UnknownPorts,
    /// A firewall rule, a network policy or a command may block the controller port.
    PossibleBarrier,
    /// The files do not show how the nodes reach a controller.
    UnknownRoute,
    /// The nodes look for a controller at another address than its own.
    OtherAddress,
    /// KEDA may connect from a namespace in which a broker's short name does not resolve.
    UnknownNamespace,
    /// The files do not show how many copies of a node run.
    UnknownReplicas,
    /// A node that the cluster needs has 0 replicas.
    ZeroReplicas,
    /// A node with 0 replicas has the id of one that runs.
    SpareWithSameId,
    /// The nodes at other sites were not compared with these.
    OtherSites,
    /// A check has seen what this clause says, but no finding proves a problem.
    DoubtfulValue(String),

    /// The file at this path has changed since the files of the running nodes were saved.
    OutdatedSavedFiles(String),
    /// A part of the saved state cannot be used.
    UnusableState {
        /// What is wrong with the saved output of Kafka's tools, as a clause.
        problem: String,
        /// How to save that output properly, in sentences.
        advice: &'static str,
    },
    /// The input is beyond a limit, as this clause describes.
    OverLimit(String),
    /// A compose file is started in too many ways to check each.
    TooManyStarts,
    /// A source file is too large, or comes after too many others.
    SkippedSourceFile,

    /// The inner gap occurs in pasted text. It needs another action, because there is no folder to add files to.
    InPastedText(Box<GapKind>),
}

/// Two size limits, in bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ComparedLimits {
    /// What the producer may send.
    pub sent: i64,
    /// What the cluster accepts.
    pub accepted: i64,
}

impl GapKind {
    /// Returns `true` if both gaps only differ in their details, and so share one entry in a summary.
    pub fn is_like(&self, other: &GapKind) -> bool {
        match (self, other) {
            (GapKind::InPastedText(inner), GapKind::InPastedText(other)) => inner.is_like(other),
            _ => discriminant(self) == discriminant(other),
        }
    }

    /// Returns `true` if this gap is the likely cause of an `other` gap in the same cluster, or if closing it closes
    /// `other` too.
    pub fn explains(&self, other: &GapKind) -> bool {
        match other {
            _ if self == other => true,
            GapKind::InPastedText(inner) => self.explains(inner),
            GapKind::SettingsElsewhere | GapKind::Placeholder(_) => self.may_hide_any_setting(),
            GapKind::ClusterIdElsewhere => self.needs_running_nodes(),
            _ => false,
        }
    }

    /// Returns `true` if this gap may hide any setting of a node, and not only particular ones.
    fn may_hide_any_setting(&self) -> bool {
        match self {
            GapKind::InPastedText(inner) => inner.may_hide_any_setting(),
            // These need the files of running nodes, but only for the cluster id.
            GapKind::ClusterIdElsewhere | GapKind::WindowsScript => false,
            GapKind::UnsetVariables(_)
            | GapKind::MissingDotenv(_)
            | GapKind::UnfilledTemplate
            | GapKind::MissingFile(_)
            | GapKind::PartialFile
            | GapKind::MissingBaseFile
            | GapKind::ImageWithDockerfile { .. }
            | GapKind::UnrenderedChart
            | GapKind::UnknownChartVersion
            | GapKind::UnpinnedChart => true,
            _ => self.needs_running_nodes(),
        }
    }

    /// Returns `true` if the gap can only be closed with files that are copied from running nodes.
    pub fn needs_running_nodes(&self) -> bool {
        matches!(
            self,
            GapKind::Placeholder(_)
                | GapKind::PlaceholderInOverride
                | GapKind::UnknownImage(_)
                | GapKind::StartScript
                | GapKind::FileInImage
                | GapKind::MadeByOperator
                | GapKind::AddedByCpAnsible
                | GapKind::UnreadEnvFrom
                | GapKind::SettingsElsewhere
                | GapKind::UnfollowedPlaybook
                | GapKind::UnrenderedTemplate(_)
                | GapKind::ClusterIdElsewhere
                | GapKind::WindowsScript
                | GapKind::UnsupportedChart
        )
    }

    /// Returns `true` if the version of Bitnami's chart is what is not known.
    pub fn lacks_chart_version(&self) -> bool {
        matches!(self, GapKind::UnknownChartVersion | GapKind::UnpinnedChart)
    }

    /// Returns the unset variables, the missing file, the example for a missing `.env`, the unknown image, or the topics
    /// with too low a limit. A summary lists the names of all similar gaps.
    pub fn names(&self) -> &[String] {
        match self {
            GapKind::UnsetVariables(names) | GapKind::UnclearTopics(_, names) => names,
            GapKind::MissingFile(name) | GapKind::MissingDotenv(name) | GapKind::UnknownImage(Some(name)) => {
                std::slice::from_ref(name)
            }
            GapKind::InPastedText(inner) => inner.names(),
            _ => &[],
        }
    }

    /// Returns the name of the kind in a verdict or a summary, such as `unknown image`.
    pub fn title(&self) -> &'static str {
        self.wording(&GapSites::default()).title
    }

    /// Returns what closes the gap, for a help text. It does not name unset variables or missing files, whose names may
    /// show a secret.
    pub(crate) fn action(&self) -> String {
        self.wording(&GapSites::default()).action_in_one_line()
    }
}
