//! A container that starts Kafka itself, with nothing before it that could write variables into a file.

use crate::base::prelude::*;
use kraftlint_knowledge::image::variable;
use kraftlint_knowledge::script::files_written_by;

pub(super) struct OwnStart<'m> {
    /// `kafka-server-start`
    pub(super) word: &'m Text,
    pub(super) script: &'m Script,
}

pub(super) fn find<'m>(cx: &'m OneNode<'_>, process: &'m Process) -> Option<OwnStart<'m>> {
    // Kafka's own provider reads variables: `${env:NAME}`.
    let node = cx.node;
    if node.entrypoint.is_some() || node.settings.get("config.providers").is_some() {
        return None;
    }
    // The entrypoint of an unknown image may read the variables before it runs the command.
    if !node.is_image_known
        || node.settings.iter().any(|setting| setting.mapped_key.is_some())
        || process.has_unknown_word()
    {
        return None;
    }

    let script = &process.started().script;
    let word = script.own_words().find(|word| word.as_str().contains("kafka-server-start"))?;
    let may_use_variables = script.may_run(&["awk", "dub", "env", "envsubst", "eval", "printenv", "ub"])
        || script.mentions("${!")
        || script.mentions_any(variable::prefixes());
    let is_ignoring = |command: &Command| {
        let is_settings = |file: &Text| file.known_str().is_none_or(|file| file.ends_with(".properties"));
        files_written_by(command).is_some_and(|files| {
            !may_use_variables || !files.iter().any(is_settings) && !command.mentions("--override")
        })
    };
    script.commands.iter().all(is_ignoring).then_some(OwnStart { word, script })
}
