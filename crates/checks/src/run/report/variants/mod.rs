//! Advice for an overlay, a values file or an inventory. It goes where the user can follow it without changing
//! another variant that does not have the fault.

mod change;
pub(crate) mod host_variables;
pub(crate) mod other_clusters;
mod overlay;
pub(crate) mod sharing;
pub(crate) mod stages;
mod variables;

use crate::base::diagnostic::trace;
use crate::base::english::sentence;
use crate::base::prelude::*;
use crate::base::wording::keep_disk;
use change::{LinesToPaste, ValueChange, VariantAdvice};
use kraftlint_model::VariantKind;
use other_clusters::reach::{ChangeOwners, SharingClusters};
use other_clusters::redirect::spare_other_clusters;
use sharing::SharedVariants;

/// Moves the advice and the fix of `finding` to the files of its variant. `fits_all` says that its pods or
/// hosts all need the same values.
pub(crate) fn redirect(
    cx: &Context<'_>,
    sharing: &SharedVariants<'_, '_>,
    finding: &mut Finding,
    fits_all: bool,
) {
    // A disk may only take another value for a key.
    for part in std::mem::take(&mut finding.advice) {
        match part {
            Advice::KeepDisk(disk) => keep_disk::word(cx, &disk).add_to(&mut finding.advice),
            other => finding.advice.push(other),
        }
    }

    let changes = if fits_all { change::wanted(cx, finding) } else { Vec::new() };
    let rewrite = match sharing.own.kind {
        VariantKind::Overlay => overlay::patch(cx, sharing, &changes),
        _ => variables::set(cx, sharing, &changes),
    };

    finding.fixes.retain(|fix| fix.edits.iter().all(|edit| sharing.spared(edit.span).is_empty()));
    trace::drop_rendered_fixes(&mut finding.fixes, cx.sources);
    match rewrite {
        Some(rewrite) => apply(finding, rewrite),
        // A line that is broken in a template is repaired for all who share it.
        None if finding.code == Code::KL012 => {}
        None => finding.advice.extend(in_general(cx, sharing, finding, &changes).map(Advice::from)),
    }
    if let Some(reach) = sharing.reach {
        finding.fixes.iter_mut().for_each(|fix| reach.name_unchecked(sharing.owners, fix));
    }
}

/// The same for a finding without a variant, whose cluster may still share lines with others.
pub(crate) fn keep_off_shared_lines<'m>(
    cx: &'m Context<'m>,
    reach: Option<&SharingClusters<'m>>,
    owners: &ChangeOwners<'m>,
    finding: &mut Finding,
) {
    if reach.is_some_and(|reach| spare_other_clusters(cx, reach, owners, finding)) {
        return;
    }
    let advice = stages::keep_off_base(cx, finding);
    finding.advice.extend(advice.map(Advice::from));
}

fn apply(finding: &mut Finding, rewrite: VariantAdvice) {
    let mut lead = finding.new_values().next().map_or("", |new| &new.lead);
    // A lead may go on from the sentence before it.
    let position_of_warning = if lead.is_empty() { 0 } else { rewrite.pastes.len() };

    let mut parts = Vec::new();
    for LinesToPaste { what, lines } in rewrite.pastes {
        parts.push(Advice::from(sentence(lead, &what)).then(Advice::Lines(lines)));
        lead = "";
    }
    if let Some(warning) = rewrite.warning {
        parts.insert(position_of_warning, warning.into());
    }

    let advice = Advice::All(parts);
    match finding.advice.iter_mut().find(|part| matches!(part, Advice::Set(_))) {
        Some(old) => *old = advice,
        None => finding.advice.push(advice),
    }
    if finding.code.meta().fix.is_some() {
        finding.fixes = Vec::from_iter(rewrite.fix);
    }
}

/// Where a change belongs, if there are no lines to paste for it.
fn in_general(
    cx: &Context<'_>,
    sharing: &SharedVariants<'_, '_>,
    finding: &Finding,
    changes: &[ValueChange],
) -> Option<String> {
    let mut places = changes.iter().map(|change| change.place).chain([finding.primary.span]);
    let (place, warning) = places.find_map(|place| Some((place, sharing.warning(place)?)))?;

    let files = sharing.files_with_fault();
    let is_in_template = variables::is_template(cx.sources.name(cx.sources.origin(place).file));
    let how = match sharing.own.kind {
        VariantKind::Overlay => format!("Make the change with a patch in {files}."),
        VariantKind::Inventory | VariantKind::CpAnsible => format!(
            "Make the change with a variable of the inventory {files}, and keep the current value as the \
             role's default."
        ),
        _ if !sharing.built_on_own().is_empty() => {
            "If the change does not suit every values file, make it a value that each file sets.".to_owned()
        }
        _ if is_in_template => format!("Make the change with a value that only {files} sets."),
        _ => format!("Copy the value to {files}, and change it there."),
    };
    Some(format!("{warning} {how}"))
}
