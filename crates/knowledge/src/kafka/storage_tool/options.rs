//! The options of `kafka-storage format` in each release.

use crate::kafka::version::KafkaRelease;
use crate::script::{ToolGrammar, ToolOption};

pub(super) const CONFIG: ToolOption =
    ToolOption { long: "config", letter: 'c', takes_value: true, is_exclusive: false };
pub(super) const CLUSTER_ID: ToolOption =
    ToolOption { long: "cluster-id", letter: 't', takes_value: true, is_exclusive: false };
pub(super) const IGNORE_FORMATTED: ToolOption =
    ToolOption { long: "ignore-formatted", letter: 'g', takes_value: false, is_exclusive: false };
pub(super) const RELEASE_VERSION: ToolOption =
    ToolOption { long: "release-version", letter: 'r', takes_value: true, is_exclusive: false };
pub(super) const ADD_SCRAM: ToolOption =
    ToolOption { long: "add-scram", letter: 'S', takes_value: true, is_exclusive: false };
pub(super) const FEATURE: ToolOption =
    ToolOption { long: "feature", letter: 'f', takes_value: true, is_exclusive: false };
pub(super) const STANDALONE: ToolOption =
    ToolOption { long: "standalone", letter: 's', takes_value: false, is_exclusive: true };
pub(super) const NO_INITIAL_CONTROLLERS: ToolOption =
    ToolOption { long: "no-initial-controllers", letter: 'N', takes_value: false, is_exclusive: true };
pub(super) const INITIAL_CONTROLLERS: ToolOption =
    ToolOption { long: "initial-controllers", letter: 'I', takes_value: true, is_exclusive: true };
const HELP: ToolOption = ToolOption { long: "help", letter: 'h', takes_value: false, is_exclusive: false };

/// The options in the order in which they were added: four in 3.0, the others in 3.3, 3.5, 3.8 and 3.9.
const OPTIONS: &[&ToolOption] = &[
    &CONFIG,
    &CLUSTER_ID,
    &IGNORE_FORMATTED,
    &HELP,
    &RELEASE_VERSION,
    &ADD_SCRAM,
    &FEATURE,
    &STANDALONE,
    &NO_INITIAL_CONTROLLERS,
    &INITIAL_CONTROLLERS,
];

/// Returns the arguments that the tool of `release` accepts after `format`.
pub(super) fn grammar(release: KafkaRelease) -> ToolGrammar {
    let option_count = match release.parts() {
        version if version < (3, 3, 0) => 4, // Up to `HELP`.
        version if version < (3, 5, 0) => 5, // Up to `RELEASE_VERSION`.
        version if version < (3, 8, 0) => 6, // Up to `ADD_SCRAM`.
        version if version < (3, 9, 0) => 7, // Up to `FEATURE`.
        _ => OPTIONS.len(),
    };
    ToolGrammar {
        options: OPTIONS.get(..option_count).unwrap_or(OPTIONS),
        expands_argument_files: release.parts() >= (3, 5, 0),
    }
}

/// Returns the arguments that the newest tool accepts.
pub fn newest_grammar() -> ToolGrammar {
    ToolGrammar { options: OPTIONS, expands_argument_files: true }
}
