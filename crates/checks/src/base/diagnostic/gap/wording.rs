//! The texts for each kind of *gap*, which is input that kraftlint could not read or resolve: a title, a sentence that
//! says what is not known, and the action that closes the gap.
//!
//! All texts are in this file because tests read it: each title must be on the page of KL903, and
//! `testcases/harness/scenarios/supply/` must perform each action.

use super::{ComparedLimits, GapKind};
use crate::base::english::{format_rounded_size, format_size, join_all, join_names};
use crate::base::shell_word::shell_quote;
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;

/// An action spells out an option for at most this many variables or files.
const MAX_OPTIONS: usize = 3;

/// The texts for one kind of gap.
pub struct GapWording {
    /// A short name, by which verdicts and summaries refer to the gap.
    pub title: &'static str,
    /// What is not known. This follows the title and a location, so it starts in lower case or with a name.
    pub sentence: String,
    /// What closes the gap, in whole sentences.
    pub action: String,
    /// The command or the line that the action ends with.
    pub line: Option<String>,
}

impl GapWording {
    /// Returns the action followed by its line in backticks, for formats that cannot show the line separately.
    pub(super) fn action_in_one_line(&self) -> String {
        match &self.line {
            Some(line) => format!("{} `{line}`", self.action),
            None => self.action.clone(),
        }
    }

    fn with_line(self, line: String) -> GapWording {
        GapWording { line: Some(line), ..self }
    }
}

/// The details to fill into the texts for a group of similar gaps. An empty field is shown as a word such as `FILE`.
#[derive(Default, Clone, Copy)]
pub struct GapSites<'s> {
    /// The files that have the gaps.
    pub files: &'s [String],
    /// The [`GapKind::names`] of all gaps.
    pub names: &'s [String],
    /// The service, pod or host of one node that has such a gap.
    pub node: Option<&'s str>,
    /// Whether further clusters have such gaps.
    pub has_more_clusters: bool,
    /// Whether another gap of the run is an unfilled template.
    pub has_template: bool,
    /// Whether another gap of the run needs the `server.properties` of running nodes.
    pub needs_all_files: bool,
    /// The folder in which the user is to create `kraftlint-nodes`, for the files that are copied from running nodes.
    pub folder: &'s str,
    /// A placeholder in the line of the first gap, such as `{{ node_id }}`.
    pub placeholder: Option<&'s str>,
}

impl GapKind {
    /// Returns the texts for this kind of gap, with the details from `sites`.
    pub fn wording(&self, sites: &GapSites<'_>) -> GapWording {
        let file = sites.first_file_if(|_| true, "FILE");
        let names = join_names(sites.names);
        let example = sites.placeholder.map(|text| format!(", such as `{text}`")).unwrap_or_default();
        let has_one_name = sites.names.len() == 1;
        let copy_files_action = || sites.copy_files_action();
        match self {
            // Variables and placeholders
            GapKind::UnsetVariables(_) => unset_variables(sites),
            GapKind::MissingDotenv(example) => missing_dotenv(example, sites),
            GapKind::UnreadEnvFile => words(
                "unread env file",
                "this file has values for a Kafka node, but no compose file is known to use it.",
                format!(
                    "If you start Compose with it, run again with `--env-file {file}`.{}",
                    sites.hint_for_other_files()
                ),
            ),
            GapKind::VariableOfScript => words(
                "variable set by a script",
                "this may give a variable another value than the one that was checked.",
                "To check that value, run again with `--env NAME=VALUE`.",
            ),
            GapKind::Placeholder(None) => words(
                "placeholder",
                format!("this line has values that are only filled in when the node is deployed{example}."),
                copy_files_action(),
            ),
            GapKind::Placeholder(Some(key)) => words(
                "placeholder",
                format!("{key} is only filled in when the node is deployed."),
                copy_files_action(),
            ),
            GapKind::PlaceholderInOverride => words(
                "placeholder",
                "an --override option is only filled in when the node starts.",
                format!("{} Each copy needs its node's --override settings at the end.", copy_files_action()),
            ),
            GapKind::PlaceholderInSavedFile => words(
                "placeholder",
                "the file saved from this node only has a reference to the value.",
                "Write the value into the node's file in kraftlint-nodes.",
            ),
            GapKind::PlaceholderAboveSavedFile => words(
                "placeholder",
                "this value is only resolved when Kafka starts, and takes precedence over the saved one.",
                "Run kraftlint on the folder kraftlint-nodes alone.",
            ),
            GapKind::UnfilledTemplate => words(
                "unfilled template",
                format!("kraftlint does not know the values of this template's placeholders{example}."),
                FILL_TEMPLATE_ACTION,
            ),

            // Missing or skipped files
            GapKind::MissingFile(_) if has_one_name => words(
                "missing file",
                format!("{names} does not exist, so its settings are not known."),
                format!("Add {names}, or correct the path."),
            ),
            GapKind::MissingFile(_) if names.is_empty() => words(
                "missing file",
                "the file that this line names does not exist, so its settings are not known.",
                "Add that file, or correct the path.",
            ),
            GapKind::MissingFile(_) => words(
                "missing file",
                format!("{names} do not exist, so their settings are not known."),
                "Add these files, or correct the paths.",
            ),
            GapKind::MissingNodes => words(
                "missing nodes",
                "some of this cluster's nodes are not in these files.",
                "Add the folder that has the other nodes, as in `kraftlint . OTHER_FOLDER`.",
            ),
            GapKind::PartialFile => words(
                "partial file",
                "this is only a part of a node's settings, and kraftlint did not find the rest.",
                sites.exclude_or_copy_action(),
            ),
            GapKind::MissingBaseFile => words(
                "partial file",
                "this only adds to a service in another compose file, and kraftlint cannot tell which.",
                format!("Name both files: run again with `-f BASE_FILE -f {file}`.{}", sites.hint_for_other_files()),
            ),
            GapKind::LoneNodePool => words(
                "partial file",
                "kraftlint did not find the Kafka resource of this KafkaNodePool.",
                "Check it together with its Kafka resource, whose name must be in the pool's \
                 strimzi.io/cluster label.",
            ),
            GapKind::SkippedFile => words(
                "skipped file",
                "this file has Kafka settings that kraftlint could not match to a node.",
                sites.exclude_or_copy_action(),
            ),
            GapKind::FileBesideContainers => words(
                "unknown route",
                "these files do not show how this node reaches the containers.",
                format!("If this file is unused, run again with {}.", sites.exclude_options()),
            ),
            GapKind::SetAsideFile => words(
                "skipped file",
                "this file has the settings of a node, but looks like a sample or a copy, so it was left out.",
                format!(
                    "If a node uses it, check it with `kraftlint . {file}`. If not, run again with {}.",
                    sites.exclude_options()
                ),
            ),
            GapKind::UnreadFile(why) => words(
                "skipped file",
                format!("{why}."),
                "Name the file on the command line. If it has placeholders or other text, replace them first.",
            ),
            GapKind::OutsideFolder => words(
                "file outside the folder",
                "this leads to a file outside the checked folder, which kraftlint does not open.",
                "Run kraftlint on a folder that contains both files.",
            ),
            GapKind::UnreadIncluder(file) => words(
                "file outside the folder",
                format!("{file}, which may include this file, was not read."),
                "Run kraftlint on a folder that contains both files.",
            ),

            // Settings that images, scripts, operators or Ansible add
            GapKind::UnknownImage(_) => words("unknown image", unknown_image_sentence(sites.names), copy_files_action()),
            GapKind::ImageWithDockerfile { image, dockerfile } => words(
                "unknown image",
                unknown_image_sentence(std::slice::from_ref(image)),
                format!("If {dockerfile} builds it, add this line at the top of ./kraftlint.toml:"),
            )
            .with_line(format!("images.{image:?} = {dockerfile:?}")),
            GapKind::StartScript => words(
                "start script",
                "a command or script may change the settings before Kafka starts.",
                copy_files_action(),
            ),
            GapKind::FileInImage => words(
                "settings in the image",
                "some settings come from a file inside the image, which kraftlint cannot read.",
                copy_files_action(),
            ),
            GapKind::MadeByOperator => words(
                "settings from the operator",
                "kraftlint cannot tell which settings the operator gives the nodes of this resource.",
                sites.check_copies_alone_action(),
            ),
            GapKind::OperatorDefault => words(
                "settings from the operator",
                "this resource leaves the value to the operator.",
                "Set it in the resource.",
            ),
            GapKind::AddedByCpAnsible => words(
                "settings from cp-ansible",
                "cp-ansible adds settings of its own, such as those for TLS and authentication.",
                copy_files_action(),
            ),
            GapKind::UnreadEnvFrom => words(
                "settings elsewhere",
                "this container takes variables from a ConfigMap or Secret that is not in these files.",
                copy_files_action(),
            ),
            GapKind::SettingsElsewhere => words(
                "settings elsewhere",
                "the nodes may get some settings from outside these files.",
                copy_files_action(),
            ),
            GapKind::UnfollowedPlaybook => words(
                "unclear Ansible setup",
                "kraftlint could not work out which Kafka settings each host gets.",
                if sites.has_template { FILL_TEMPLATE_ACTION.to_owned() } else { copy_files_action() },
            ),
            GapKind::UnrenderedTemplate(message) => words("failed rendering", format!("{message}."), copy_files_action()),
            GapKind::ClientOfPlaybook => words(
                "unclear Ansible setup",
                "some settings of this client are only known when Ansible runs.",
                "Make sure that its max.request.size is within what the brokers accept.",
            ),
            GapKind::GuessedHosts => words(
                "no inventory",
                "no inventory lists the hosts of this play, so kraftlint had to guess them.",
                "Put an inventory next to the playbook, and use one of its groups in `hosts`.",
            ),

            // Cluster ids
            GapKind::NoFormatCommand => no_format_command(UNKNOWN_CLUSTER_ID, sites),
            GapKind::IgnoredClusterId => no_format_command(
                "Kafka ignores cluster.id in these files, and takes the id from `kafka-storage format`.",
                sites,
            ),
            GapKind::ClusterIdElsewhere => words(
                "id set at deployment",
                UNKNOWN_CLUSTER_ID,
                if sites.needs_all_files {
                    copy_files_action()
                } else {
                    format!("If Kafka is running, copy {}, and run again.", sites.what_to_copy("meta.properties"))
                },
            ),
            GapKind::TwoSpellings => words(
                "two spellings",
                "the cluster id is spelt in two ways, which Kafka 3.7 and later take for different ids.",
                "Spell it the same way on every node.",
            ),
            GapKind::WindowsScript => words(
                "Windows script",
                "this script formats the nodes, but kraftlint does not read scripts for Windows.",
                copy_files_action(),
            ),

            // Helm and Kustomize
            GapKind::UnrenderedChart => words(
                "unrendered chart",
                "this Helm chart was not rendered, so its final manifests were not checked.",
                RENDER_ACTION,
            ),
            GapKind::UnrenderedOverlay => words(
                "unrendered overlay",
                "this Kustomize overlay may change Kafka's manifests, and was not checked.",
                RENDER_ACTION,
            ),
            GapKind::ValuesWithoutChart => words(
                "values without a chart",
                "this looks like Helm values for Kafka, but kraftlint cannot tell which chart they are for.",
                "Render them with your chart in place of CHART:",
            )
            .with_line(format!(
                "helm template CHART -f {} | kraftlint -",
                sites.first_file_if(by_name::is_yaml, "VALUES")
            )),
            GapKind::UnrenderedRelease => words(
                "unrendered Helm release",
                "this installs a Helm chart whose manifests kraftlint cannot work out from these files.",
                "Render it with the chart and the values that are used there:",
            )
            .with_line("helm template CHART -f VALUES | kraftlint -".to_owned()),
            GapKind::UnpinnedChart => words(
                "unknown chart version",
                "this does not say exactly which version of Bitnami's chart it installs.",
                "Add the exact chart version there, which `helm list` shows. For helm, that is `--version`.",
            ),
            GapKind::UnknownChartVersion => words(
                "unknown chart version",
                "these files do not say which version of Bitnami's chart is installed.",
                "Save this line as install.sh, with the version that `helm list` shows. kraftlint only reads it:",
            )
            .with_line(format!(
                "helm install kafka bitnami/kafka --version VERSION -f {}",
                sites.first_file_if(|name| by_name::is_yaml(name) && name.contains("values"), "VALUES")
            )),
            GapKind::UnsupportedChart => words(
                "unsupported chart version",
                "kraftlint only knows versions 22 to 32 of Bitnami's chart.",
                copy_files_action(),
            ),
            GapKind::MissingDependencies => words(
                "missing dependency",
                "this chart was rendered without some dependencies, because kraftlint does not download them.",
                "Run `helm dependency build` in the chart's folder.",
            ),
            GapKind::RenderFailed(message) => words(
                "failed rendering",
                format!("{message}."),
                "Correct this, and run again with `--render`.",
            ),

            // Message sizes
            GapKind::UnclearProducer(limits) => {
                let [sent, accepted] = format_limits(*limits);
                words(
                    "unclear producer",
                    format!(
                        "kraftlint cannot tell whether this producer, which allows {sent}, writes to these \
                         brokers, which accept {accepted}."
                    ),
                    format!("If it does, set its limit to at most {} bytes.", limits.accepted),
                )
            }
            GapKind::UnclearCompression(limits) => {
                let [sent, accepted] = format_limits(*limits);
                words(
                    "compressed messages",
                    format!(
                        "this producer allows {sent}, which only fits into the {accepted} that the cluster \
                         accepts if the messages compress well."
                    ),
                    format!("If they may not, set its limit to at most {} bytes.", limits.accepted),
                )
            }
            GapKind::UnclearTopics(sent, _) => words(
                "unclear topic",
                format!(
                    "a producer allows {}, which is too much for {}.",
                    format_size(*sent),
                    if sites.names.is_empty() { "some topics".to_owned() } else { join_all(sites.names) }
                ),
                format!("If the producer writes to such a topic, raise that limit to at least {sent} bytes."),
            ),
            GapKind::UnclearTopicLimit(sent) => words(
                "unclear topic",
                format!(
                    "the message size limit of this topic or broker may be below the {} that producers allow.",
                    format_rounded_size(*sent)
                ),
                format!(
                    "If producers write to this topic or broker, set the limit to at least {sent} bytes."
                ),
            ),
            GapKind::UnknownLimit => words(
                "unknown size limit",
                "this message size limit is not a plain number, so kraftlint could not compare it with the others.",
                "Write its number of bytes there.",
            ),
            GapKind::ComputedProducerLimit(accepted) => words(
                "unknown size limit",
                format!(
                    "this line sets a producer's maximum message size, but not to a plain number. The cluster \
                     accepts {}.",
                    format_rounded_size(*accepted)
                ),
                format!("Make sure that its value is at most {accepted} bytes."),
            ),
            GapKind::UnknownProducerLimit => words(
                "unknown size limit",
                "this producer may get max.request.size from outside these files.",
                "Set max.request.size in this file.",
            ),
            GapKind::LimitOfCommand => words(
                "unknown size limit",
                "this command may change a size limit in the running cluster.",
                "Make sure that this limit is at least as high as the producers' limits.",
            ),
            GapKind::ForeignLimit { library, advice } => words(
                "unknown size limit",
                format!("this line sets a message size limit under a name that {library} does not use."),
                *advice,
            ),
            GapKind::MisplacedLimit => words(
                "unknown size limit",
                "brokers ignore max.request.size, and the producer seems to use the default of 1 MiB.",
                "Move this limit from the broker to the producer.",
            ),
            GapKind::LimitOnlyInState => words(
                "limit only in the state",
                "only the saved state shows that the cluster accepts what this producer allows.",
                "Add the running cluster's limit to the files.",
            ),
            GapKind::LimitNotApplied => words(
                "outdated state",
                "the saved state has a lower size limit than producers allow.",
                "Apply the files, and save the state again.",
            ),

            // Networks and replicas
            GapKind::UnknownPorts => words(
                "unknown ports",
                "these files do not show which ports this container publishes.",
                sites.check_copies_alone_action(),
            ),
            GapKind::PossibleBarrier => words(
                "firewall or network rule",
                "kraftlint cannot tell whether this blocks the controller port.",
                "Make sure that it lets all nodes reach the controllers on that port.",
            ),
            GapKind::UnknownRoute => words(
                "unknown route",
                "these files do not show how the other nodes reach this controller.",
                "Make sure that all nodes can reach it at the address in their settings.",
            ),
            GapKind::OtherAddress => words(
                "unclear address",
                "the nodes look for a controller at an address that is not known to be its own.",
                "Use the same host name in the quorum settings of all nodes and in that controller's listener.",
            ),
            GapKind::UnknownNamespace => words(
                "unclear address",
                "the broker advertises a name that only resolves in its own namespace, and KEDA may run in another.",
                "Make sure that KEDA's operator runs there, or advertise the full name of the Service.",
            ),
            GapKind::UnknownReplicas => words(
                "unknown replica count",
                "kraftlint cannot tell how many copies of this node run, and they may share one id.",
                "Run only one replica, or give each replica its own id.",
            ),
            GapKind::ZeroReplicas => words(
                "no replicas",
                "the cluster needs this node, but it has 0 replicas.",
                "Set replicas to the number that you actually run.",
            ),
            GapKind::SpareWithSameId => words(
                "no replicas",
                "this node has 0 replicas, and the same id as a node that runs.",
                "Give it its own id before you scale it up.",
            ),
            GapKind::OtherSites => words(
                "other sites",
                "these nodes were not compared with those at the other sites.",
                "Make sure that the id offsets, voters and cluster ids of all sites are consistent.",
            ),
            GapKind::DoubtfulValue(seen) => {
                words("doubtful value", format!("{seen}."), "Make sure that this is what you intend.")
            }

            // Saved files, and the limits of kraftlint
            GapKind::OutdatedSavedFiles(source) => words(
                "outdated saved files",
                format!("{source} has changed, but the files saved from the nodes have not."),
                "Make the same change in the saved files. If it changes no node, say so in a comment in one of them.",
            ),
            GapKind::UnusableState { problem, advice } => {
                words("incomplete state", format!("{problem}."), *advice)
            }
            GapKind::OverLimit(what) => words("over a limit", format!("{what}."), copy_files_action()),
            GapKind::TooManyStarts => words(
                "over a limit",
                "this compose file is started in too many different ways to check each.",
                "Name one combination of compose files at a time with -f.",
            ),
            GapKind::SkippedSourceFile => words(
                "over a limit",
                "kraftlint did not search this source file for Kafka clients, because it is too large or one of \
                 too many.",
                "Skip the files and folders without Kafka clients with `--exclude`.",
            ),

            GapKind::InPastedText(inner) => {
                GapWording { action: action_for_pasted_text(inner).to_owned(), line: None, ..inner.wording(sites) }
            }
        }
    }

    /// Returns a phrase for what the gap keeps from being checked, to follow "not checked:" in a summary.
    pub fn hidden_part(&self) -> &'static str {
        match self {
            GapKind::InPastedText(inner) => inner.hidden_part(),
            GapKind::UnsetVariables(_) | GapKind::MissingDotenv(_) => "the values of some variables",
            GapKind::Placeholder(_) | GapKind::PlaceholderInOverride | GapKind::UnfilledTemplate => {
                "the values of placeholders"
            }
            GapKind::MissingNodes => "the other nodes",
            GapKind::UnknownImage(_) | GapKind::ImageWithDockerfile { .. } | GapKind::FileInImage => {
                "what the image adds"
            }
            GapKind::StartScript => "what the start script changes",
            GapKind::AddedByCpAnsible => "what cp-ansible adds",
            GapKind::MadeByOperator => "what the operator adds",
            GapKind::UnrenderedChart | GapKind::UnknownChartVersion | GapKind::UnpinnedChart => {
                "what Helm fills in"
            }
            GapKind::UnrenderedOverlay => "what the overlay changes",
            GapKind::MissingFile(_) => "what the missing file sets",
            GapKind::SkippedFile | GapKind::SetAsideFile | GapKind::UnreadEnvFile => "what that file sets",
            _ => "what comes from outside these files",
        }
    }
}

const UNKNOWN_CLUSTER_ID: &str = "these files do not show which cluster id each node gets.";
const RENDER_ACTION: &str = "Run again with `--render`.";
const SETTINGS_AND_META: &str = "server.properties and meta.properties";
const FILL_TEMPLATE_ACTION: &str = "In a new folder filled/, save one copy of the template for each node, as NODE.properties, \
     with your real values. Then check them with `kraftlint filled`.";

fn words(title: &'static str, sentence: impl Into<String>, action: impl Into<String>) -> GapWording {
    GapWording { title, sentence: sentence.into(), action: action.into(), line: None }
}

fn unset_variables(sites: &GapSites<'_>) -> GapWording {
    let sentence = match sites.names {
        [] => "a variable has no value.".to_owned(),
        [only] => format!("{only} has no value."),
        several => format!("{} have no value.", join_names(several)),
    };
    let action = match sites.names.len() {
        0 => "Set the variables in .env, or pass them with --env.".to_owned(),
        1..=MAX_OPTIONS => {
            let options = Vec::from_iter(sites.names.iter().map(|name| format!("--env {name}=VALUE")));
            format!("Run again with `{}`.", options.join(" "))
        }
        _ => "Set them in the .env file next to the compose file.".to_owned(),
    };
    words("unset variable", sentence, action)
}

fn missing_dotenv(example: &str, sites: &GapSites<'_>) -> GapWording {
    let real = path::child(path::parent(example), ".env");
    let others = if sites.names.len() > 1 { " Do the same in the other folders." } else { "" };
    words(
        "missing .env",
        format!("{real} does not exist, so some variables have no value."),
        format!(
            "Copy {example} to {real}, and fill in your values. If the cluster has data, keep its cluster id and \
             node ids.{others}"
        ),
    )
}

/// Returns the sent and the accepted size as text. The sizes are rounded, unless they would then look equal.
fn format_limits(ComparedLimits { sent, accepted }: ComparedLimits) -> [String; 2] {
    [sent, accepted].map(if format_rounded_size(sent) == format_rounded_size(accepted) {
        format_size
    } else {
        format_rounded_size
    })
}

fn unknown_image_sentence(names: &[String]) -> String {
    match names {
        [] => "kraftlint does not know how this image configures Kafka.".to_owned(),
        [only] => format!("kraftlint does not know how {only} configures Kafka."),
        several => format!("kraftlint does not know how {} configure Kafka.", join_names(several)),
    }
}

fn no_format_command(sentence: &str, sites: &GapSites<'_>) -> GapWording {
    let file = sites.first_file_if(|name| by_name::extension(name) == "properties", "server.properties");
    words(
        "no format command",
        sentence,
        "Put each node's format command into a script such as format.sh. kraftlint only reads it:",
    )
    .with_line(format!("kafka-storage.sh format -t YOUR_ID -c {file}"))
}

/// Returns the action for a gap in pasted text, where the user cannot add files or options.
fn action_for_pasted_text(kind: &GapKind) -> &'static str {
    match kind {
        GapKind::NoFormatCommand | GapKind::IgnoredClusterId | GapKind::ClusterIdElsewhere => {
            "Make sure that every node is formatted with the same id."
        }
        GapKind::UnfilledTemplate => "Replace each placeholder with a real value.",
        _ => "Add the whole server.properties of each node to the text.",
    }
}

impl GapSites<'_> {
    /// Returns the first file, quoted for a shell, if `fits` accepts its name. Returns `placeholder` otherwise.
    fn first_file_if(&self, fits: fn(&str) -> bool, placeholder: &str) -> String {
        self.files
            .first()
            .filter(|file| fits(file))
            .map_or(placeholder.to_owned(), |file| shell_quote(file).into_owned())
    }

    /// Returns the sentence to append to an action that only covers the first file, or `""` if there is no other file.
    fn hint_for_other_files(&self) -> &'static str {
        if self.files.len() > 1 { " Check each of the other files in the same way." } else { "" }
    }

    /// Returns the action to copy the files of the running nodes, and to check them together with the user's files.
    fn copy_files_action(&self) -> String {
        self.copy_and_check_action(if self.folder.is_empty() { "." } else { self.folder })
    }

    /// Returns the action to copy the files of the running nodes and to check only the copies. This is for nodes that
    /// kraftlint cannot match with their copies.
    fn check_copies_alone_action(&self) -> String {
        self.copy_and_check_action(&self.folder_for_copies())
    }

    fn copy_and_check_action(&self, folder: &str) -> String {
        let others = if self.has_more_clusters { " Each other cluster needs its own folder." } else { "" };
        format!(
            "If Kafka is running, copy {}. Mask the passwords, and check them with `kraftlint {}`.{others}",
            self.what_to_copy(SETTINGS_AND_META),
            shell_quote(folder)
        )
    }

    /// Returns the words that follow "copy": which `files` to take from the nodes, and where to put them.
    fn what_to_copy(&self, files: &str) -> String {
        let folder = self.folder_for_copies();
        match self.node {
            Some(node) => {
                format!("{files} from each node to a folder with its name, such as {folder}/{node}/")
            }
            None => format!("{files} from each node to {folder}/NODE_NAME/"),
        }
    }

    fn folder_for_copies(&self) -> String {
        path::child(self.folder, "kraftlint-nodes")
    }

    /// Returns the `--exclude` options that skip all files with these gaps.
    fn exclude_options(&self) -> String {
        match self.files.len() {
            0 => "`--exclude FILE`".to_owned(),
            1..=MAX_OPTIONS => {
                let options =
                    Vec::from_iter(self.files.iter().map(|file| format!("--exclude {}", shell_quote(file))));
                format!("`{}`", options.join(" "))
            }
            _ => "`--exclude FILE` for each file (--hints lists them)".to_owned(),
        }
    }

    /// Returns the action for a file that may or may not be used to deploy Kafka.
    fn exclude_or_copy_action(&self) -> String {
        let copies = self.what_to_copy(SETTINGS_AND_META);
        format!(
            "If it plays no part in deploying Kafka, run again with {}. If it does, copy {copies}, and mask the passwords.",
            self.exclude_options()
        )
    }
}
