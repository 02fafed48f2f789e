//! Estimates the memory needed to read one definition many times, such as for each pod of a StatefulSet or each host of an inventory.

use crate::shared::prelude::*;
use kraftlint_reading::budget::{Budget, BudgetLimit};

/// Up to this many copies are read without charging the budget.
///
/// Their cost only grows in proportion to the input, and a large project in the same run must not keep them from being read.
pub(super) const MAX_FREE_COPIES: usize = 10;

/// The approximate memory that a node or container takes until the checks end, without its settings.
pub(super) const BYTES_OF_NODE: usize = 8 * 1024;

/// The approximate memory for one setting, or for one entry of a list such as the voters.
const BYTES_OF_ENTRY: usize = 400;

/// The approximate memory for each byte of a setting's value.
const BYTES_PER_TEXT_BYTE: usize = 4;

/// The approximate memory for each byte of a parsed shell command.
const BYTES_PER_SCRIPT_BYTE: usize = 32;

/// Charges `budget` for `count` copies. Returns the limit that was reached if there is not enough left.
pub(super) fn charge_for_copies(
    budget: &Budget,
    count: usize,
    bytes_per_copy: impl FnOnce() -> usize,
) -> Result<(), BudgetLimit> {
    if count <= MAX_FREE_COPIES {
        return Ok(());
    }
    budget.run_part(|| budget.spend_bytes(count.saturating_mul(bytes_per_copy()))).map(drop)
}

/// Estimates the memory for a value, or for a whole file with settings.
pub(super) fn bytes_of_text(text: &str) -> usize {
    let entries = 1 + memchr::memchr3_iter(b',', b';', b'\n', text.as_bytes()).count();
    entries * BYTES_OF_ENTRY + BYTES_PER_TEXT_BYTE * text.len()
}

/// Estimates the memory for a shell command once it is parsed.
pub(super) fn bytes_of_script(text: &str) -> usize {
    text.len() * BYTES_PER_SCRIPT_BYTE
}

/// Estimates the memory for a node with these settings.
pub(super) fn bytes_of_node(settings: &KafkaSettings) -> usize {
    let setting_sizes =
        settings.iter().map(|setting| setting.key().len() + bytes_of_text(setting.value.as_str()));
    BYTES_OF_NODE + setting_sizes.sum::<usize>()
}

/// Estimates the memory for a container, including its init containers.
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
    bytes + process.init_containers.iter().map(bytes_of_process).sum::<usize>()
}
