//! `kraftlint state`: the commands that save what `--state` reads.

use super::args::{RuleArgs, StateCommandArgs};
use super::check::nothing_found;
use super::{CommandError, Outcome, note, print, read};
use crate::output::save_state;

pub(super) fn run(args: &StateCommandArgs) -> Result<Outcome, CommandError> {
    let input = read::input(&args.reading, &RuleArgs::default())?;
    let mut revision = input.revision(&input.disk());
    if revision.report.node_count() + revision.report.client_count() == 0 {
        return Ok(nothing_found(&input, &revision.report));
    }

    kraftlint_checks::hide_passed_secrets(&revision.model, &mut revision.report.sources);
    let clusters = kraftlint_checks::save_state::commands(&revision);
    if clusters.is_empty() {
        note("kraftlint: these files define no broker to query; add the PATH of a broker's files");
        return Ok(Outcome::NothingFound);
    }

    print(|out| save_state::write(&clusters, &revision.report, &input.invocation, out))
}
