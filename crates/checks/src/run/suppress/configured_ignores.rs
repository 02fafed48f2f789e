//! Applies the tables `[per-path-ignores]` and `[per-node-ignores]` of `kraftlint.toml`.

use std::borrow::Cow;

use crate::base::context::Context;
use crate::base::diagnostic::Diagnostic;
use crate::base::diagnostic::deletion::real_name;
use crate::base::path_base::PathBase;
use crate::base::settings::{Ignore, SettingsFolder};
use kraftlint_model::compose::stage::{BASE_ONLY_STAGE, name_in_stage};
use kraftlint_reading::source::path;

/// Returns `true` if the settings, or a file that they extend, ignore the diagnostic for one of its files or nodes.
///
/// `folder` has the nested `kraftlint.toml` that applies to the diagnostic, if there is one.
pub(super) fn is_ignored(diagnostic: &Diagnostic, cx: &Context<'_>, folder: Option<&SettingsFolder>) -> bool {
    let is_ignored_in = |stage: &String| {
        is_ignored_as(&Vec::from_iter(names_in_stage(diagnostic, stage)), diagnostic, cx, folder)
    };
    let former_stages = &diagnostic.identity.former_stages;
    is_ignored_as(&node_names(diagnostic), diagnostic, cx, folder)
        || (!former_stages.is_empty() && former_stages.iter().all(is_ignored_in))
}

/// Like [`is_ignored`], but takes `names` as the names of the diagnostic's nodes.
fn is_ignored_as(
    names: &[Cow<'_, str>],
    diagnostic: &Diagnostic,
    cx: &Context<'_>,
    folder: Option<&SettingsFolder>,
) -> bool {
    let settings = folder.map_or(cx.settings, |folder| &folder.settings);
    // A node can be named as the run prints it, or by its path from the settings file (see `covers_node`).
    for name in names {
        let name = folder.map_or(&**name, |folder| folder.local_node_name(name));
        if settings.node_ignores.iter().any(|ignore| ignore.covers(diagnostic, name)) {
            return true;
        }
    }

    let covers = |base: &PathBase, path_ignores: &[Ignore], node_ignores: &[Ignore]| {
        path_ignores.iter().any(|ignore| covers_file(ignore, base, diagnostic, cx))
            || node_ignores.iter().any(|ignore| covers_node(ignore, base, names, diagnostic, cx))
    };
    let mut extended = settings.run.pattern_context.extended.iter();
    covers(&settings.path_base, &settings.path_ignores, &settings.node_ignores)
        || extended.any(|file| covers(&file.path_base, &file.path_ignores, &file.node_ignores))
}

/// Returns `true` if `ignore` matches the file of one of the labels, relative to `base`.
fn covers_file(ignore: &Ignore, base: &PathBase, diagnostic: &Diagnostic, cx: &Context<'_>) -> bool {
    let mut files = diagnostic.labels().map(|(label, _)| real_name(cx.sources.file(label.span.file)));
    files.any(|file| ignore.covers(diagnostic, &base.path(file)))
}

/// Returns `true` if `ignore` matches a node's name relative to `base`, the folder of the settings. That name is the
/// same whichever path is checked.
fn covers_node(
    ignore: &Ignore,
    base: &PathBase,
    names: &[Cow<'_, str>],
    diagnostic: &Diagnostic,
    cx: &Context<'_>,
) -> bool {
    let Some(root) = &cx.settings.run.pattern_context.name_root else { return false };
    names.iter().any(|name| ignore.covers(diagnostic, &base.path(&path::join(root, name))))
}

/// Returns every name by which settings may refer to the diagnostic's nodes, including the names that older versions of
/// kraftlint printed.
fn node_names(diagnostic: &Diagnostic) -> Vec<Cow<'_, str>> {
    let mut names = Vec::from_iter(diagnostic.nodes.iter().chain(&diagnostic.workloads).map(Cow::from));
    // Older settings may name the other side of a disagreement, which is in the same folder.
    if let Some((former_name, _)) =
        diagnostic.identity.former_owner.as_ref().filter(|(name, _)| name.contains(':'))
        && let Some(current_name) = diagnostic.workloads.first().or(diagnostic.nodes.first())
    {
        names.push(path::child(path::parent(current_name), former_name).into());
    }
    // Older settings call the node `kafka` of a base file without its overlay `base/kafka`.
    if diagnostic.identity.added_stages.is_in_assumed {
        names.extend(names_in_stage(diagnostic, BASE_ONLY_STAGE));
    }
    names
}

fn names_in_stage<'n>(diagnostic: &Diagnostic, stage: &str) -> impl Iterator<Item = Cow<'n, str>> {
    diagnostic.nodes.iter().map(move |name| name_in_stage(name, stage).into())
}
