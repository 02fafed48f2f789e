//! The title, the sentence and the action for each kind of gap.
//!
//! Other ways to close a gap are on the page of KL903. `testcases/harness/scenarios/supply/` performs each action.

use super::{ComparedLimits, GapKind};
use crate::base::english::{join_names, rough_size, size};
use crate::base::shell_word::quoted;
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;

/// An action spells out an option for so many variables or files.
const MOST_OPTIONS: usize = 3;

/// What is said about a kind of gap.
pub struct GapWording {
    /// Two or three words, by which verdicts and rows refer to it.
    pub title: &'static str,
    /// What is not known, to follow the title and a place.
    pub sentence: String,
    /// What closes the gap, in whole sentences.
    pub action: String,
    /// The command or the line that the action ends with.
    pub line: Option<String>,
}

impl GapWording {
    /// The action with its line, for a format that cannot set that apart.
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

/// The user's names for the gaps that share one wording. What is empty gets a placeholder, such as `FILE`.
#[derive(Default, Clone, Copy)]
pub struct GapSites<'s> {
    /// The files that have the gaps.
    pub files: &'s [String],
    /// The [`GapKind::names`] of all gaps.
    pub names: &'s [String],
    /// The service, pod or host of one node that has such a gap.
    pub node: Option<&'s str>,
    /// Further clusters have such gaps.
    pub has_more_clusters: bool,
    /// Another gap of the run is an unfilled template.
    pub has_template: bool,
    /// Another gap of the run needs the `server.properties` of running nodes.
    pub needs_all_files: bool,
    /// The folder that gets `kraftlint-nodes`.
    pub folder: &'s str,
    /// A placeholder in the line of the first gap, such as `{{ node_id }}`.
    pub placeholder: Option<&'s str>,
}

impl GapKind {
    /// Puts it into words.
    pub fn wording(&self, sites: &GapSites<'_>) -> GapWording {
        let (file, names) = (sites.file_if(|_| true, "FILE"), join_names(sites.names));
        let example = sites.placeholder.map(|text| format!(", such as `{text}`")).unwrap_or_default();
        let is_one = sites.names.len() == 1;
        let save = || sites.save();
        match self {
            GapKind::UnsetVariables(_) => unset_variables(sites),
            GapKind::MissingDotenv(example) => missing_dotenv(example, sites),
            GapKind::UnreadEnvFile => words(
                "unread env file",
                "this file has values for a Kafka node, but no compose file is known to use it.",
                format!(
                    "If you start Compose with it, run again with `--env-file {file}`.{}",
                    sites.for_others()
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
                save(),
            ),
            GapKind::Placeholder(Some(key)) => words(
                "placeholder",
                format!("{key} is only filled in when the node is deployed."),
                save(),
            ),
            GapKind::PlaceholderInOverride => words(
                "placeholder",
                "an --override option is only filled in when the node starts.",
                format!("{} Each copy needs its node's --override settings at the end.", save()),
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
                FILL_TEMPLATE,
            ),

            GapKind::MissingFile(_) if is_one => words(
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
                sites.exclude_or_save(),
            ),
            GapKind::MissingBaseFile => words(
                "partial file",
                "this only adds to a service in another compose file, and kraftlint cannot tell which.",
                format!("Name both files: run again with `-f BASE_FILE -f {file}`.{}", sites.for_others()),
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
                sites.exclude_or_save(),
            ),
            GapKind::FileBesideContainers => words(
                "unknown route",
                "these files do not show how this node reaches the containers.",
                format!("If this file is unused, run again with {}.", sites.exclude()),
            ),
            GapKind::SetAsideFile => words(
                "skipped file",
                "this file has the settings of a node, but looks like a sample or a copy, so it was left out.",
                format!(
                    "If a node uses it, check it with `kraftlint . {file}`. If not, run again with {}.",
                    sites.exclude()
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

            GapKind::UnknownImage(_) => words("unknown image", unknown_image(sites.names), save()),
            GapKind::ImageWithDockerfile { image, dockerfile } => words(
                "unknown image",
                unknown_image(std::slice::from_ref(image)),
                format!("If {dockerfile} builds it, add this line at the top of ./kraftlint.toml:"),
            )
            .with_line(format!("images.{image:?} = {dockerfile:?}")),
            GapKind::StartScript => words(
                "start script",
                "a command or script may change the settings before Kafka starts.",
                save(),
            ),
            GapKind::FileInImage => words(
                "settings in the image",
                "some settings come from a file inside the image, which kraftlint cannot read.",
                save(),
            ),
            GapKind::MadeByOperator => words(
                "settings from the operator",
                "kraftlint cannot tell which settings the operator gives the nodes of this resource.",
                sites.save_alone(),
            ),
            GapKind::OperatorDefault => words(
                "settings from the operator",
                "this resource leaves the value to the operator.",
                "Set it in the resource.",
            ),
            GapKind::AddedByCpAnsible => words(
                "settings from cp-ansible",
                "cp-ansible adds settings of its own, such as those for TLS and authentication.",
                save(),
            ),
            GapKind::UnreadEnvFrom => words(
                "settings elsewhere",
                "this container takes variables from a ConfigMap or Secret that is not in these files.",
                save(),
            ),
            GapKind::SettingsElsewhere => words(
                "settings elsewhere",
                "the nodes may get some settings from outside these files.",
                save(),
            ),
            GapKind::UnfollowedPlaybook => words(
                "unclear Ansible setup",
                "kraftlint could not work out which Kafka settings each host gets.",
                if sites.has_template { FILL_TEMPLATE.to_owned() } else { save() },
            ),
            GapKind::UnrenderedTemplate(message) => words("failed rendering", format!("{message}."), save()),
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

            GapKind::NoFormatCommand => no_format_command(UNKNOWN_CLUSTER_ID, sites),
            GapKind::IgnoredClusterId => no_format_command(
                "Kafka ignores cluster.id in these files, and takes the id from `kafka-storage format`.",
                sites,
            ),
            GapKind::ClusterIdElsewhere => words(
                "id set at deployment",
                UNKNOWN_CLUSTER_ID,
                if sites.needs_all_files {
                    save()
                } else {
                    format!("If Kafka is running, copy {}, and run again.", sites.copies("meta.properties"))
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
                save(),
            ),

            GapKind::UnrenderedChart => words(
                "unrendered chart",
                "this Helm chart was not rendered, so its final manifests were not checked.",
                RENDER,
            ),
            GapKind::UnrenderedOverlay => words(
                "unrendered overlay",
                "this Kustomize overlay may change Kafka's manifests, and was not checked.",
                RENDER,
            ),
            GapKind::ValuesWithoutChart => words(
                "values without a chart",
                "this looks like Helm values for Kafka, but kraftlint cannot tell which chart they are for.",
                "Render them with your chart in place of CHART:",
            )
            .with_line(format!(
                "helm template CHART -f {} | kraftlint -",
                sites.file_if(by_name::is_yaml, "VALUES")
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
                sites.file_if(|name| by_name::is_yaml(name) && name.contains("values"), "VALUES")
            )),
            GapKind::UnsupportedChart => words(
                "unsupported chart version",
                "kraftlint only knows versions 22 to 32 of Bitnami's chart.",
                save(),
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

            GapKind::UnclearProducer(limits) => {
                let [sent, accepted] = sizes(*limits);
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
                let [sent, accepted] = sizes(*limits);
                words(
                    "compressed messages",
                    format!(
                        "this producer allows {sent}, which only fits into the {accepted} that the cluster \
                         accepts if the messages compress well."
                    ),
                    format!("If they may not, set its limit to at most {} bytes.", limits.accepted),
                )
            }
            GapKind::UnclearTopics(sent) => words(
                "unclear topic",
                format!("only some topics accept the {} that a producer allows.", size(*sent)),
                "Make sure that the producer only writes to those topics.",
            ),
            GapKind::UnclearTopicLimit(sent) => words(
                "unclear topic",
                format!(
                    "the message size limit of this topic or broker may be below the {} that producers allow.",
                    rough_size(*sent)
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
                    rough_size(*accepted)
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

            GapKind::UnknownPorts => words(
                "unknown ports",
                "these files do not show which ports this container publishes.",
                sites.save_alone(),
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

            GapKind::OutdatedSavedFiles(source) => words(
                "outdated saved files",
                format!("{source} has changed, but the files saved from the nodes have not."),
                "Make the same change in the saved files. If it changes no node, say so in a comment in one of them.",
            ),
            GapKind::UnusableState { problem, advice } => {
                words("incomplete state", format!("{problem}."), *advice)
            }
            GapKind::OverLimit(what) => words("over a limit", format!("{what}."), save()),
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
                GapWording { action: in_pasted_text(inner).to_owned(), line: None, ..inner.wording(sites) }
            }
        }
    }

    /// What it keeps from being checked, if that is none of the six checks.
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
const RENDER: &str = "Run again with `--render`.";
const SETTINGS_AND_META: &str = "server.properties and meta.properties";
const FILL_TEMPLATE: &str = "In a new folder filled/, save one copy of the template for each node, as NODE.properties, \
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
        1..=MOST_OPTIONS => {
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

/// The two limits, with their bytes if both round to the same size.
fn sizes(ComparedLimits { sent, accepted }: ComparedLimits) -> [String; 2] {
    [sent, accepted].map(if rough_size(sent) == rough_size(accepted) { size } else { rough_size })
}

fn unknown_image(names: &[String]) -> String {
    match names {
        [] => "kraftlint does not know how this image configures Kafka.".to_owned(),
        [only] => format!("kraftlint does not know how {only} configures Kafka."),
        several => format!("kraftlint does not know how {} configure Kafka.", join_names(several)),
    }
}

fn no_format_command(sentence: &str, sites: &GapSites<'_>) -> GapWording {
    let file = sites.file_if(|name| by_name::extension(name) == "properties", "server.properties");
    words(
        "no format command",
        sentence,
        "Put each node's format command into a script such as format.sh. kraftlint only reads it:",
    )
    .with_line(format!("kafka-storage.sh format -t YOUR_ID -c {file}"))
}

fn in_pasted_text(kind: &GapKind) -> &'static str {
    match kind {
        GapKind::NoFormatCommand | GapKind::IgnoredClusterId | GapKind::ClusterIdElsewhere => {
            "Make sure that every node is formatted with the same id."
        }
        GapKind::UnfilledTemplate => "Replace each placeholder with a real value.",
        _ => "Add the whole server.properties of each node to the text.",
    }
}

impl GapSites<'_> {
    /// The first file as a word of a command, or else this `placeholder` if it does not fit there.
    fn file_if(&self, fits: fn(&str) -> bool, placeholder: &str) -> String {
        self.files
            .first()
            .filter(|file| fits(file))
            .map_or(placeholder.to_owned(), |file| quoted(file).into_owned())
    }

    /// What follows an action that only covers the first file.
    fn for_others(&self) -> &'static str {
        if self.files.len() > 1 { " Check each of the other files in the same way." } else { "" }
    }

    /// The action that copies the files of the running nodes.
    fn save(&self) -> String {
        self.save_and_check(if self.folder.is_empty() { "." } else { self.folder })
    }

    /// The same for the nodes with which kraftlint cannot match the copies.
    fn save_alone(&self) -> String {
        self.save_and_check(&self.saved_nodes())
    }

    fn save_and_check(&self, folder: &str) -> String {
        let others = if self.has_more_clusters { " Each other cluster needs its own folder." } else { "" };
        format!(
            "If Kafka is running, copy {}. Mask the passwords, and check them with `kraftlint {}`.{others}",
            self.copies(SETTINGS_AND_META),
            quoted(folder)
        )
    }

    fn copies(&self, files: &str) -> String {
        let folder = self.saved_nodes();
        match self.node {
            Some(node) => {
                format!("{files} from each node to a folder with its name, such as {folder}/{node}/")
            }
            None => format!("{files} from each node to {folder}/NODE_NAME/"),
        }
    }

    fn saved_nodes(&self) -> String {
        path::child(self.folder, "kraftlint-nodes")
    }

    /// The options that skip all of its files.
    fn exclude(&self) -> String {
        match self.files.len() {
            0 => "`--exclude FILE`".to_owned(),
            1..=MOST_OPTIONS => {
                let options =
                    Vec::from_iter(self.files.iter().map(|file| format!("--exclude {}", quoted(file))));
                format!("`{}`", options.join(" "))
            }
            _ => "`--exclude FILE` for each file (--hints lists them)".to_owned(),
        }
    }

    fn exclude_or_save(&self) -> String {
        let copies = self.copies(SETTINGS_AND_META);
        format!(
            "If it plays no part in deploying Kafka, run again with {}. If it does, copy {copies}, and mask the passwords.",
            self.exclude()
        )
    }
}
