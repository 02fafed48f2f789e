//! Cluster ids that each pod of a StatefulSet draws for itself, or derives from its name. Their values are
//! unknown, but they differ.

use super::view::ContainerView;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_model::{Pod, VolumeSource};

const HASHES: [&str; 4] = ["md5sum", "sha1sum", "sha256sum", "sha512sum"];

/// They only change the form of what they read.
const FORMATTERS: [&str; 9] = ["awk", "base64", "cut", "fold", "head", "od", "sed", "tr", "xxd"];

/// Marks such ids of a node as random, and adds those with which its init containers format.
pub(super) fn mark(container: &ContainerView<'_>, own: &Script, pod: &Pod, node: &mut Node) {
    let Some(name) = container.process.instance.numbered_name() else { return };
    let is_unknown = |id: &NodeClusterId| matches!(id.value, IdValue::Unknown);
    let is_alone = pod.count.as_ref().and_then(Text::number::<u32>).is_none_or(|count| count < 2);
    if is_alone || (container.earlier.commands.is_empty() && !node.cluster_ids.iter().any(is_unknown)) {
        return;
    }

    let start =
        Start { pod, name, commands: container.earlier.commands.iter().chain(&own.commands).collect() };
    let differs = |id: &NodeClusterId| match id.value {
        IdValue::Known(_) => false,
        IdValue::Random => true,
        IdValue::Unknown => start.differs(id.span),
    };

    let formats = container.earlier.formats();
    node.cluster_ids.extend(formats.iter().filter_map(command_kinds::cluster_id).filter(differs));
    for id in node.cluster_ids.iter_mut().filter(|id| differs(id)) {
        id.value = IdValue::Random;
    }
}

/// What one pod does when it starts.
struct Start<'p> {
    pod: &'p Pod,
    name: String,
    commands: Vec<&'p Command>,
}

impl Start<'_> {
    /// Does the unknown value at `place` differ from that of the other pods?
    fn differs(&self, place: Span) -> bool {
        if self.pod.own_values.contains(&place) {
            return true;
        }
        let is_inside = |command: &&Command| {
            command.is_substituted() && command.words.first().is_some_and(|word| place.contains(word.span))
        };
        let pipeline = Vec::from_iter(self.commands.iter().copied().filter(is_inside));
        let keeps_difference = |rest: &[&Command]| rest.iter().all(|one| FORMATTERS.contains(&one.program()));

        match pipeline.as_slice() {
            [source, hash, rest @ ..] if HASHES.contains(&hash.program()) => {
                (draws(source) || self.prints_name(source)) && keeps_difference(rest)
            }
            [source, rest @ ..] => (draws(source) || self.reads_drawn_file(source)) && keeps_difference(rest),
            [] => false,
        }
    }

    fn prints_name(&self, command: &Command) -> bool {
        match command.program() {
            "hostname" => command.texts().skip(1).all(|option| matches!(option, "-s" | "-f" | "-i")),
            "echo" | "printf" => command.has_word_with(&self.name),
            _ => false,
        }
    }

    /// `cat FILE`, if no other pod has that file and only a drawn value is written to it.
    fn reads_drawn_file(&self, command: &Command) -> bool {
        let ["cat", file] = *Vec::from_iter(command.texts()) else { return false };
        let is_own = self.pod.volume_at(file).is_none_or(|volume| match &volume.backing {
            VolumeSource::Pod => true,
            VolumeSource::Claim(claim) => claim.ends_with(&self.name),
            VolumeSource::Machine(_) | VolumeSource::Other => false,
        });

        let may_write = |other: &&Command| {
            other.writes.iter().any(|written| written.as_str() == file)
                || (other.has_word(file) && !matches!(other.program(), "cat" | "[" | "[[" | "test"))
        };
        let mut writers = self.commands.iter().copied().filter(may_write).peekable();
        is_own && writers.peek().is_some() && writers.all(draws)
    }
}

/// Does it print something else each time?
fn draws(command: &Command) -> bool {
    match command.program() {
        // With other options, it hashes a name.
        "uuidgen" => {
            command.texts().skip(1).all(|option| matches!(option, "-r" | "-t" | "--random" | "--time"))
        }
        "openssl" => command.has_word("rand"),
        "echo" | "printf" => command.words.iter().any(|word| word.random_uuid),
        _ => ["random-uuid", "/dev/urandom", "/dev/random", "/random/uuid"]
            .iter()
            .any(|it| command.mentions(it)),
    }
}
