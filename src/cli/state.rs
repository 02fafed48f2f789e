//! `kraftlint state`: the commands that save what `--state` reads.

use clap::ValueEnum as _;

use super::args::{Reading, RuleArgs, State};
use super::check::nothing_found;
use super::{Failure, Outcome, note, print, read};
use crate::output::save_state::{self, NextRun};
use engine::rules;

pub(super) fn run(args: &State) -> Result<Outcome, Failure> {
    let input = read::input(&args.reading, &RuleArgs::default())?;
    let mut revision = input.revision(&input.disk());
    if revision.report.node_count() + revision.report.client_count() == 0 {
        return Ok(nothing_found(&input, &revision.report));
    }

    rules::hide_passed_secrets(&revision.model, &mut revision.report.sources);
    let clusters = rules::save_state::commands(&revision);
    if clusters.is_empty() {
        note("kraftlint: these files have no broker to ask; add the PATH of a broker's files");
        return Ok(Outcome::NothingFound);
    }

    let next = NextRun { arguments: arguments(&args.reading), has_variables: !args.reading.env.is_empty() };
    print(|out| save_state::write(&clusters, &next, out))
}

/// The arguments that lead to the same clusters, apart from `--env`.
fn arguments(args: &Reading) -> Vec<String> {
    let deployment = args.deployment.and_then(|purpose| purpose.to_possible_value());
    let deployment = deployment.map(|purpose| purpose.get_name().to_owned());
    let options = [
        ("--exclude", args.exclude.as_slice()),
        ("--stdin-filename", args.stdin_filename.as_slice()),
        ("-f", args.file.as_slice()),
        ("--compose-profile", args.compose_profile.as_slice()),
        ("--env-file", args.env_file.as_slice()),
        ("--kafka-version", args.kafka_version.as_slice()),
        ("--deployment", deployment.as_slice()),
        ("--config", args.config.as_slice()),
    ];
    let flags = [
        ("--render", args.render),
        ("--one-cluster", args.one_cluster),
        ("--isolated", args.isolated),
        ("--", args.paths.iter().any(|path| path.starts_with('-'))),
    ];

    let mut words = Vec::new();
    for (option, values) in options {
        words.extend(values.iter().flat_map(|value| [option.to_owned(), value.clone()]));
    }
    for (flag, is_set) in flags {
        words.extend(is_set.then(|| flag.to_owned()));
    }
    words.extend_from_slice(&args.paths);
    words
}
