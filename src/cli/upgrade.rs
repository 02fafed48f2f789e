//! `kraftlint upgrade`: read, compare, write.

use super::args::{RuleArgs, TextOrJson, UpgradeArgs};
use super::check::{nothing_found, options};
use super::{CommandError, Outcome, print, read};
use crate::config::releases;
use crate::output;
use crate::upgrade::compare_runs;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_knowledge::kafka::version::VersionSet;

pub(super) fn run(args: &UpgradeArgs) -> Result<Outcome, CommandError> {
    let to = releases::target(&args.to)?;
    let mut input = read::input(&args.reading, &RuleArgs::default())?;
    input.settings.detail = Detail::Verdicts;
    let files = input.disk();
    let run = |settings: &Settings| {
        let revision = input.check(None, &files, settings);
        (revision.report, revision.model)
    };
    let upgrade = compare_runs(&run, &input.settings, to);
    if upgrade.nodes.is_empty() {
        return Ok(nothing_found(&input, &input.lint().0));
    }
    if upgrade.is_downgrade() {
        let from = upgrade.nodes.iter().fold(VersionSet::NONE, |all, node| all.or(node.from));
        return Err(CommandError(format!(
            "--to: Kafka {} is older than what runs here ({})",
            to.describe(),
            from.describe()
        )));
    }
    print(|out| match args.format {
        TextOrJson::Json => output::upgrade_json(&upgrade, out),
        TextOrJson::Text => output::upgrade::write(&upgrade, &options(args.color.wanted(), false), out),
    })?;
    Ok(if upgrade.fails() { Outcome::Findings } else { Outcome::Clean })
}
