//! Records the arguments that a later command may need.

use clap::ValueEnum;

use super::args::{Check, Reading, RuleArgs};
use crate::invocation::{Invocation, Purpose};

pub(super) fn of_reading(args: &Reading) -> Invocation {
    let mut run = Invocation::default().with_paths(&args.paths);
    run.add(Purpose::Reading, "--exclude", &args.exclude);
    run.add(Purpose::Reading, "--stdin-filename", &args.stdin_filename);
    run.add(Purpose::Reading, "-f", &args.file);
    run.add(Purpose::Reading, "--compose-profile", &args.compose_profile);
    run.add(Purpose::Reading, "--env-file", &args.env_file);
    run.add(Purpose::Reading, "--kafka-version", &args.kafka_version);
    run.add(Purpose::Reading, "--deployment", name_of(args.deployment));
    run.add(Purpose::Reading, "--config", &args.config);
    run.add_flag(Purpose::Reading, "--render", args.render);
    run.add_flag(Purpose::Reading, "--one-cluster", args.one_cluster);
    run.add_flag(Purpose::Reading, "--isolated", args.isolated);
    for (name, value) in &args.env {
        run.add_variable(name, value);
    }
    run
}

/// The state, the baseline and the earlier files are added when they are read.
pub(super) fn with_rules(args: &Reading, rules: &RuleArgs, only_tracked: bool) -> Invocation {
    let mut run = of_reading(args);
    run.add(Purpose::Rules, "--select", &rules.select);
    run.add(Purpose::Rules, "--extend-select", &rules.extend_select);
    run.add(Purpose::Rules, "--ignore", &rules.ignore);
    run.add(Purpose::Rules, "--fail-on", name_of(rules.fail_on));
    run.add_flag(Purpose::Rules, "--strict", rules.strict);
    run.add_flag(Purpose::Rules, "--require-reason", rules.require_reason);
    run.add_flag(Purpose::Rules, "--no-ignore-comments", rules.no_ignore_comments);
    run.add_flag(Purpose::Commit, "--tracked", only_tracked);
    run
}

/// For a check that does not get to read anything.
pub(super) fn of_check(args: &Check) -> Invocation {
    let mut run = with_rules(&args.reading, &args.rules, args.tracked);
    run.add(Purpose::State, "--state", &args.state.folders);
    run.add(Purpose::Rules, "--baseline", &args.baseline);
    run.add(Purpose::Comparison, "--since", &args.since);
    run.add(Purpose::Comparison, "--before", &args.before);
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
