//! Records the arguments that a later command may need.

use clap::ValueEnum;

use super::args::{CheckArgs, ReadingArgs, RuleArgs};
use crate::invocation::{Invocation, OptionPurpose};

pub(super) fn of_reading(args: &ReadingArgs) -> Invocation {
    let mut run = Invocation::default().with_paths(&args.paths);
    run.add(OptionPurpose::Reading, "--exclude", &args.exclude);
    run.add(OptionPurpose::Reading, "--stdin-filename", &args.stdin_filename);
    run.add(OptionPurpose::Reading, "-f", &args.file);
    run.add(OptionPurpose::Reading, "--compose-profile", &args.compose_profile);
    run.add(OptionPurpose::Reading, "--env-file", &args.env_file);
    run.add(OptionPurpose::Reading, "--kafka-version", &args.kafka_version);
    run.add(OptionPurpose::Reading, "--deployment", name_of(args.deployment));
    run.add(OptionPurpose::Reading, "--config", &args.config);
    run.add_flag(OptionPurpose::Reading, "--render", args.render);
    run.add_flag(OptionPurpose::Reading, "--one-cluster", args.one_cluster);
    run.add_flag(OptionPurpose::Reading, "--isolated", args.isolated);
    for (name, value) in &args.env {
        run.add_variable(name, value);
    }
    run
}

/// The state, the baseline and the earlier files are added when they are read.
pub(super) fn with_rules(args: &ReadingArgs, rules: &RuleArgs, only_tracked: bool) -> Invocation {
    let mut run = of_reading(args);
    run.add(OptionPurpose::Rules, "--select", &rules.select);
    run.add(OptionPurpose::Rules, "--extend-select", &rules.extend_select);
    run.add(OptionPurpose::Rules, "--ignore", &rules.ignore);
    run.add(OptionPurpose::Rules, "--fail-on", name_of(rules.fail_on));
    run.add_flag(OptionPurpose::Rules, "--strict", rules.strict);
    run.add_flag(OptionPurpose::Rules, "--require-reason", rules.require_reason);
    run.add_flag(OptionPurpose::Rules, "--no-ignore-comments", rules.no_ignore_comments);
    run.add_flag(OptionPurpose::Commit, "--tracked", only_tracked);
    run
}

/// For a check that does not get to read anything.
pub(super) fn of_check(args: &CheckArgs) -> Invocation {
    let mut run = with_rules(&args.reading, &args.rules, args.tracked);
    run.add(OptionPurpose::State, "--state", &args.state.folders);
    run.add(OptionPurpose::Rules, "--baseline", &args.baseline);
    run.add(OptionPurpose::Comparison, "--since", &args.since);
    run.add(OptionPurpose::Comparison, "--before", &args.before);
    run
}

fn name_of(choice: Option<impl ValueEnum>) -> Option<String> {
    Some(choice?.to_possible_value()?.get_name().to_owned())
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::super::args::Args;
    use crate::invocation::typed_path;

    #[test]
    fn no_path_is_typed_like_a_command() {
        for command in Args::command().get_subcommands() {
            assert_eq!(typed_path(command.get_name()), format!("./{}", command.get_name()));
        }
    }
}
