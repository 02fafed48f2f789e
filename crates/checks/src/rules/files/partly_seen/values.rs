//! KL903 for the settings of a node whose values are unknown.

use super::skipped;
use crate::base::diagnostic::trace;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_model::snapshots::nodes::CORE_KEYS;

/// With `--strict`, each value has a finding of its own, so that accepting one hides no other.
pub(super) fn unknown(cx: &Context<'_>, node: &Node) -> Vec<Finding> {
    let mut settings = compared(node);
    let script = left_to_script(cx, node);
    let is_strict = cx.settings_of(node).strict;

    // A gap in the file of the node explains the holes in that file.
    if script.is_some() || node.gap_unless_installer().is_some() {
        settings.retain(|setting| {
            is_strict && !matches!(setting.origin, SettingOrigin::File | SettingOrigin::Image)
        });
        return script.into_iter().chain(settings.iter().map(|one| further(cx, node, one))).collect();
    }

    let Some((first, rest)) = settings.split_first() else { return Vec::new() };
    if !is_strict {
        return vec![not_known(cx, node, first, rest)];
    }
    [not_known(cx, node, first, &[])]
        .into_iter()
        .chain(rest.iter().map(|one| further(cx, node, one)))
        .collect()
}

/// The unknown settings without which the nodes of a cluster cannot be compared. An unknown host in `listeners` does no harm.
pub(crate) fn compared(node: &Node) -> Vec<&Setting> {
    let keys =
        CORE_KEYS.iter().filter(|key| **key != "listeners" && !gap_kinds::is_left_to_operator(node, key));
    keys.filter_map(|key| node.settings.get(key))
        .filter(|setting| setting.value.known_str().is_none())
        .collect()
}

fn further(cx: &Context<'_>, node: &Node, setting: &Setting) -> Finding {
    not_known(cx, node, setting, &[]).key(setting.key())
}

fn not_known(cx: &Context<'_>, node: &Node, first: &Setting, rest: &[&Setting]) -> Finding {
    let all = || [first].into_iter().chain(rest.iter().copied());
    let keys = Vec::from_iter(all().map(Setting::key));
    let are = if rest.is_empty() { "is" } else { "are" };
    let message = format!("{} of {node} {are} not known {}", join_names(&keys), gap_kinds::HAS_HOLE);

    let is_rendered = node.host.is_some() && trace::is_rendered(node.anchor, cx.sources);
    let hole = if is_rendered { gap_kinds::holes(&first.value).next() } else { None };
    let kind = common_kind(all().map(|setting| gap_kinds::value(cx, node, setting)));

    let mut finding = skipped(hole.unwrap_or(first.name.span()), message, kind).label("not known");
    finding.assessment.is_tolerated = all().all(|setting| gap_kinds::lacks_only_facts(node, setting));
    finding
}

/// The kind whose action supplies all values. Setting variables is only enough if each value lacks nothing else.
fn common_kind(kinds: impl Iterator<Item = GapKind>) -> GapKind {
    let mut variables = Vec::new();
    for kind in kinds {
        let GapKind::UnsetVariables(names) = kind else { return kind };
        variables.extend(names);
    }
    GapKind::UnsetVariables(distinct(variables))
}

/// The unknown values in a file that a script writes. Secrets are meant to come from elsewhere.
fn left_to_script(cx: &Context<'_>, node: &Node) -> Option<Finding> {
    if !node.is_written_by_script || node.settings_gap.is_some() {
        return None;
    }
    let unknown = || node.settings.iter().filter(|s| s.value.slice().has_hole() && !is_secret_key(s.key()));
    let mut in_file = unknown().filter(|setting| setting.origin == SettingOrigin::File);

    let first = in_file.next()?;
    let what = match in_file.next() {
        None => format!("{} of {node} is", first.key()),
        Some(_) => format!("{} and other settings of {node} are", first.key()),
    };
    let place = gap_kinds::holes(&first.value).next()?;
    let mut finding =
        skipped(place, format!("{what} only known when the script runs"), gap_kinds::settings(cx, node));

    // A script is the usual way to give a node the address or the rack of its machine.
    let is_of_machine = |key| matches!(key, "advertised.listeners" | "listeners" | "broker.rack");
    finding.assessment.is_tolerated = unknown().all(|setting| is_of_machine(setting.key()));
    Some(finding)
}
