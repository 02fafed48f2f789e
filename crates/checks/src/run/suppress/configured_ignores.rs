//! `[per-path-ignores]` and `[per-node-ignores]`.

use std::borrow::Cow;

use crate::base::context::Context;
use crate::base::diagnostic::Diagnostic;
use crate::base::diagnostic::deletion::real_name;
use crate::base::path_base::PathBase;
use crate::base::settings::{Ignore, SettingsFolder};
use kraftlint_model::compose::stage::BASE_ONLY_STAGE;
use kraftlint_reading::source::path;

/// Do the settings, or those that they extend, ignore this finding for one of its files or nodes?
pub(super) fn by_settings(finding: &Diagnostic, cx: &Context<'_>, folder: Option<&SettingsFolder>) -> bool {
    let settings = folder.map_or(cx.settings, |folder| &folder.settings);
    let names = nodes(finding);
    let mut names_in_run =
        names.iter().map(|name| &**name).map(|name| folder.map_or(name, |folder| folder.own_name(name)));
    if names_in_run.any(|name| settings.node_ignores.iter().any(|ignore| ignore.covers(finding, name))) {
        return true;
    }

    let covers = |base: &PathBase, of_paths: &[Ignore], of_nodes: &[Ignore]| {
        of_paths.iter().any(|ignore| covers_file(ignore, base, finding, cx))
            || of_nodes.iter().any(|ignore| covers_node(ignore, base, finding, cx))
    };
    let mut extended = settings.run.surroundings.extended.iter();
    covers(&settings.path_base, &settings.path_ignores, &settings.node_ignores)
        || extended.any(|file| covers(&file.path_base, &file.path_ignores, &file.node_ignores))
}

fn covers_file(ignore: &Ignore, base: &PathBase, finding: &Diagnostic, cx: &Context<'_>) -> bool {
    let mut files = finding.labels().map(|(label, _)| real_name(cx.sources.file(label.span.file)));
    files.any(|file| ignore.covers(finding, &base.path(file)))
}

/// By the name that a node has from the folder of the settings, which is the same for any PATH.
fn covers_node(ignore: &Ignore, base: &PathBase, finding: &Diagnostic, cx: &Context<'_>) -> bool {
    let Some(root) = &cx.settings.run.surroundings.name_root else { return false };
    nodes(finding).iter().any(|name| ignore.covers(finding, &base.path(&path::join(root, name))))
}

fn nodes(finding: &Diagnostic) -> Vec<Cow<'_, str>> {
    let mut names = Vec::from_iter(finding.nodes.iter().chain(&finding.workloads).map(Cow::from));
    if let Some((former, _)) = finding.identity.former_owner.as_ref().filter(|(name, _)| name.contains(':'))
        && let Some(plain) = finding.workloads.first().or(finding.nodes.first())
    {
        names.push(path::child(path::parent(plain), former).into());
    }
    // Settings may still know these nodes as `base/kafka`.
    if finding.identity.added_stages.is_in_assumed {
        let in_base = |name: &String| {
            path::child(&path::child(path::parent(name), BASE_ONLY_STAGE), path::file_name(name))
        };
        names.extend(finding.nodes.iter().map(|name| in_base(name).into()));
    }
    names
}
