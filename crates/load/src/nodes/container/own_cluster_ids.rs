//! Finds the cluster ids that each pod of a StatefulSet generates at random, or derives from its name. Their values are unknown, but
//! they differ between the pods.

use super::view::ContainerView;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_model::{Pod, VolumeSource};

const HASH_PROGRAMS: [&str; 4] = ["md5sum", "sha1sum", "sha256sum", "sha512sum"];

/// The programs that are assumed to only reformat their input, so that different inputs give different outputs.
const TEXT_FILTERS: [&str; 9] = ["awk", "base64", "cut", "fold", "head", "od", "sed", "tr", "xxd"];

/// The words that show that a command reads random data.
const RANDOM_SOURCES: [&str; 4] = ["random-uuid", "/dev/urandom", "/dev/random", "/random/uuid"];

/// Marks the cluster ids of `node` that differ in each pod as random, and adds those with which its init containers format the disk.
pub(super) fn mark_as_random(
    container: &ContainerView<'_>,
    start_script: &Script,
    pod: &Pod,
    node: &mut Node,
) {
    let Some(pod_name) = container.process.instance.numbered_name() else { return };
    let has_several_pods =
        pod.replicas.as_ref().and_then(Text::number::<u32>).is_some_and(|count| count >= 2);
    if !has_several_pods {
        return;
    }

    // Only an unknown id or an id from an init container can turn out to be random.
    let init_script = &container.init_script;
    if init_script.commands.is_empty()
        && !node.cluster_ids.iter().any(|id| matches!(id.value, IdValue::Unknown))
    {
        return;
    }

    let commands = init_script.commands.iter().chain(&start_script.commands).collect();
    let start = PodStart { pod, pod_name, commands };
    let init_formats = init_script.format_calls();
    let init_ids = init_formats.iter().filter_map(command_kinds::cluster_id);
    node.cluster_ids.extend(init_ids.filter(|id| start.id_differs_per_pod(id)));
    for id in node.cluster_ids.iter_mut().filter(|id| start.id_differs_per_pod(id)) {
        id.value = IdValue::Random;
    }
}

/// What one pod does when it starts.
struct PodStart<'p> {
    pod: &'p Pod,
    pod_name: String,
    /// The commands of the init containers, followed by those of the main container.
    commands: Vec<&'p Command>,
}

impl PodStart<'_> {
    fn id_differs_per_pod(&self, id: &NodeClusterId) -> bool {
        match id.value {
            IdValue::Known(_) => false,
            IdValue::Random => true,
            IdValue::Unknown => self.value_differs_per_pod(id.span),
        }
    }

    /// Returns `true` if the unknown value at `span` is different in each pod, as with `$(hostname | md5sum | head -c 22)`.
    fn value_differs_per_pod(&self, span: Span) -> bool {
        if self.pod.per_pod_values.contains(&span) {
            return true;
        }
        let is_inside_value = |command: &&Command| {
            command.is_substituted() && command.words.first().is_some_and(|word| span.contains(word.span))
        };
        let pipeline = Vec::from_iter(self.commands.iter().copied().filter(is_inside_value));

        match pipeline.as_slice() {
            // A pod's name only counts if it is hashed. Otherwise, a filter such as `head -c 22` may cut off its number.
            [source, hash, rest @ ..] if HASH_PROGRAMS.contains(&hash.program()) => {
                (prints_random_value(source) || self.prints_pod_identity(source)) && are_text_filters(rest)
            }
            [source, rest @ ..] => {
                (prints_random_value(source) || self.prints_random_file(source)) && are_text_filters(rest)
            }
            [] => false,
        }
    }

    /// Returns `true` if `command` prints the pod's name or address.
    fn prints_pod_identity(&self, command: &Command) -> bool {
        match command.program() {
            "hostname" => command.texts().skip(1).all(|option| matches!(option, "-s" | "-f" | "-i")),
            "echo" | "printf" => command.has_word_with(&self.pod_name),
            _ => false,
        }
    }

    /// Returns `true` for `cat FILE`, if no other pod shares the file and only random values are written to it.
    fn prints_random_file(&self, command: &Command) -> bool {
        let ["cat", file] = *Vec::from_iter(command.texts()) else { return false };
        let is_private = self.pod.volume_at(file).is_none_or(|volume| match &volume.backing {
            VolumeSource::Pod => true,
            VolumeSource::Claim(claim) => claim.ends_with(&self.pod_name),
            VolumeSource::HostPath(_) | VolumeSource::Other => false,
        });

        let mut writers = self.commands.iter().copied().filter(|other| may_write(other, file)).peekable();
        is_private && writers.peek().is_some() && writers.all(prints_random_value)
    }
}

fn are_text_filters(commands: &[&Command]) -> bool {
    commands.iter().all(|command| TEXT_FILTERS.contains(&command.program()))
}

/// Returns `true` if `command` redirects its output to `file`, or names it and is neither `cat` nor a test.
fn may_write(command: &Command, file: &str) -> bool {
    command.writes.iter().any(|written| written.as_str() == file)
        || (command.has_word(file) && !matches!(command.program(), "cat" | "[" | "[[" | "test"))
}

fn prints_random_value(command: &Command) -> bool {
    match command.program() {
        // With other options, such as `--md5`, `uuidgen` hashes a name.
        "uuidgen" => {
            command.texts().skip(1).all(|option| matches!(option, "-r" | "-t" | "--random" | "--time"))
        }
        "openssl" => command.has_word("rand"),
        "echo" | "printf" => command.words.iter().any(|word| word.has_random_uuid),
        _ => RANDOM_SOURCES.iter().any(|source| command.mentions(source)),
    }
}
