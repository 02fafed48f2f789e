//! A container that starts Kafka itself, with nothing before it that could write variables into a file.

use crate::base::lookups::copied_scripts;
use crate::base::lookups::mounted_scripts::mounted_script;
use crate::base::prelude::*;
use knowledge::image::variable;
use knowledge::script::{called_script, is_shell};
use model::container_files::stock_image;

/// Besides Kafka's tools, the programs that make no settings unless their output goes to a file.
const HARMLESS: &str =
    ": [ [[ cat cd chmod chown echo exit grep ls mkdir nc printf rm set sleep test touch true wait";

pub(super) struct OwnStart<'m> {
    /// `kafka-server-start`
    pub(super) word: &'m Text,
    pub(super) script: &'m Script,
}

pub(super) fn find<'m>(cx: &'m OneNode<'_>, process: &'m Process) -> Option<OwnStart<'m>> {
    // Kafka's own provider reads variables: `${env:NAME}`.
    if cx.node.entry.is_some() || cx.node.settings.get("config.providers").is_some() {
        return None;
    }

    let script = match script_file(cx, process) {
        Some(script) if script.commands.iter().all(is_harmless) => script,
        None if is_plain_command(process) && stock_image(cx.model, cx.node).is_some() => process.actions(),
        _ => return None,
    };
    let word = script.own_words().find(|word| word.as_str().contains("kafka-server-start"))?;
    Some(OwnStart { word, script })
}

/// The mounted or copied script that is all that the container runs.
fn script_file<'m>(cx: &'m OneNode<'_>, process: &'m Process) -> Option<&'m Script> {
    let built = cx.node.built.as_deref();
    let start = built.map_or_else(|| process.actions(), |built| process.start_actions(built));
    let commands =
        Vec::from_iter(start.commands.iter().filter(|one| !one.delegates && one.program() != "chmod"));
    let [command] = commands.as_slice() else { return None };

    // The entrypoint of an unknown image may read the variables before it runs the script.
    if !cx.node.image_known || cx.node.settings.iter().any(|setting| setting.mapped.is_some()) {
        return None;
    }

    let copied = || cx.model.scripts.get(copied_scripts::at_start(cx, process, built?).first()?.file);
    let file = mounted_script(cx, process, &command.words.last()?.text).or_else(copied)?;
    Some(&file.actions)
}

fn is_harmless(command: &Command) -> bool {
    let program = command.program();
    let is_known = command.words.is_empty()
        || command.delegates
        || ["kafka-storage", "kafka-server-start", "kafka-topics"]
            .iter()
            .any(|tool| program.starts_with(tool))
        || HARMLESS.split(' ').any(|known| known == program);
    let may_be_settings = |file: &Text| file.known().is_none_or(|file| file.ends_with(".properties"));

    is_known && !command.writes.iter().any(may_be_settings) && !command.mentions("--override")
}

/// Does its command neither use the variables, nor call another script?
fn is_plain_command(process: &Process) -> bool {
    let script = process.actions();
    let Some(first) = script.commands.first().map(Command::program) else { return false };
    let is_direct = first.contains("kafka-server-start") || is_shell(first);

    is_direct
        && !process.has_unknown_word()
        && !script.mentions_any(variable::prefixes())
        && !script.mentions_any(&["env", "eval"])
        && !script.commands.iter().any(calls_script)
}

fn calls_script(command: &Command) -> bool {
    let Some(file) = called_script(command).map(Text::as_str) else {
        // A shell may get its script through a pipe.
        return !command.delegates && is_shell(command.program());
    };
    let is_argument = path::file_name(file) != command.program();
    is_argument || file.contains('/') && !command.program().starts_with("kafka-")
}
