//! What it costs to read one description many times: for each pod of a set, or for each host.

use crate::shared::prelude::*;
use kraftlint_reading::budget::{Budget, BudgetLimit};

/// So few copies are always read. Their cost grows with the input, and no large project beside them can use
/// up their budget.
pub(super) const FEW: usize = 10;

/// About the memory that a node or a container takes until the end of the checks, without its settings.
pub(super) const BYTES_OF_NODE: usize = 8 * 1024;

/// The same for a setting, or for an entry of a list such as the voters.
const BYTES_OF_ENTRY: usize = 400;

/// Pays for `count` copies of which each takes `bytes`.
pub(super) fn afford(
    budget: &Budget,
    count: usize,
    bytes: impl FnOnce() -> usize,
) -> Result<(), BudgetLimit> {
    if count <= FEW {
        return Ok(());
    }
    budget.part(|| budget.keep(count.saturating_mul(bytes()))).map(drop)
}

/// What a value takes, or a whole file with settings.
pub(super) fn bytes_of_text(text: &str) -> usize {
    let entries = 1 + memchr::memchr3_iter(b',', b';', b'\n', text.as_bytes()).count();
    entries * BYTES_OF_ENTRY + 4 * text.len()
}

/// What a command takes once it is parsed.
pub(super) fn bytes_of_script(text: &str) -> usize {
    text.len() * 32
}

pub(super) fn bytes_of_node(settings: &KafkaSettings) -> usize {
    let each = settings.iter().map(|setting| setting.key().len() + bytes_of_text(setting.value.as_str()));
    BYTES_OF_NODE + each.sum::<usize>()
}

pub(super) fn bytes_of_process(process: &Process) -> usize {
    let mut bytes = BYTES_OF_NODE;
    for variable in &process.environment {
        bytes += variable.name.as_str().len();
        bytes += bytes_of_text(variable.value.as_ref().map_or("", Text::as_str));
    }
    for mount in &process.mounts {
        let content = if let MountSource::Content(text) = &mount.source { text.as_str() } else { "" };
        bytes += bytes_of_text(content);
    }
    bytes += process.words().map(|word| bytes_of_text(word.as_str())).sum::<usize>();
    bytes + process.preparations.iter().map(bytes_of_process).sum::<usize>()
}
