//! Renames a node id or a listener wherever the files of its cluster name it.

use gen_lsp_types::{PrepareRenamePlaceholder, PrepareRenameResult, WorkspaceEdit};

use super::cursor::Cursor;
use crate::fix;
use kraftlint_checks::diagnostic::{Diagnostic, Edit, Severity};
use kraftlint_checks::report::Report;
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::listener::Listener;
use kraftlint_knowledge::kafka::voter::Voter;
use kraftlint_model::Node;
use kraftlint_reading::sort::{Groups, StableSort as _};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Slice;

/// What can be renamed.
enum Subject<'s> {
    /// The id of `node`, or of a voter.
    Id { id: i32, node: Option<&'s Node> },
    /// A listener, by its name in upper case.
    Listener(&'s str),
}

/// A subject at the cursor.
struct Found<'s> {
    subject: Subject<'s>,
    /// Its name here.
    name: Slice<'s>,
    /// The nodes of its cluster.
    cluster: Vec<&'s Node>,
}

/// The range and the text of the name at the cursor, if it can be renamed.
pub(super) fn prepare(cursor: &Cursor<'_>) -> Option<PrepareRenameResult> {
    let Found { name, .. } = found(cursor)?;
    let range = cursor.editor.encoding.range(cursor.sources(), written_here(cursor, name)?);
    let placeholder = name.as_str().to_owned();
    Some(PrepareRenameResult::PrepareRenamePlaceholder(PrepareRenamePlaceholder { range, placeholder }))
}

/// The changes that call it `new`, or why that is not possible.
pub(super) fn rename(cursor: &Cursor<'_>, new: &str) -> Result<WorkspaceEdit, String> {
    let new = new.trim();
    let found = found(cursor).ok_or("only node ids and listener names can be renamed")?;
    if written_here(cursor, found.name).is_none() {
        return Err("a template fills this in; rename the value of its variable".to_owned());
    }

    let places = match found.subject {
        Subject::Id { id, node } => ids(&found.cluster, id, node, new)?,
        Subject::Listener(old) => listeners(&found.cluster, old, new)?,
    };
    let mut edits: Vec<Edit> = Vec::new();
    for place in places {
        let Some(edit) = place.text().edit_at_source(place.bounds(), new) else {
            let span = cursor.sources().origin(place.span());
            let file = cursor.sources().file(span.file);
            return Err(format!(
                "{}:{} contains only part of the value, or an escape sequence; change it there by hand",
                file.name(),
                file.position(span.start).0
            ));
        };
        // What a template computes follows its variables. If it does not, that shows as a new error.
        let Some(span) = cursor.written(edit.span) else { continue };
        let edit = Edit { span, ..edit };
        // Nodes may share a setting.
        if !edits.contains(&edit) {
            edits.push(edit);
        }
    }
    if let Some(error) = new_error(cursor, &edits) {
        return Err(format!("with this name, {}", error.message));
    }
    Ok(cursor.editor.changes(cursor.sources(), &edits))
}

/// The place of `name`, if it is written out at the cursor.
fn written_here(cursor: &Cursor<'_>, name: Slice<'_>) -> Option<Span> {
    let places = std::iter::once(name.span()).chain(name.spans());
    places.filter_map(|span| cursor.written(span)).find(|span| cursor.is_in(*span))
}

fn found<'s>(cursor: &Cursor<'s>) -> Option<Found<'s>> {
    // A variable may give both the id of a node and its entry among the voters.
    let mut settings = cursor.settings();
    settings.order_by_key(|(_, setting)| setting.key() == "controller.quorum.voters");
    settings.into_iter().find_map(|(node, setting)| {
        let (subject, name) = match setting.key() {
            "node.id" | "broker.id" => {
                let name = Some(setting.value.slice().trim()).filter(|name| cursor.is_on_part(*name))?;
                (Subject::Id { id: node.id()?, node: Some(node) }, name)
            }
            "controller.quorum.voters" => {
                let voter = node.voters()?.1.iter().find(|voter| cursor.is_on_part(voter.id_text))?;
                (Subject::Id { id: voter.id?, node: None }, voter.id_text)
            }
            _ => names(node)
                .into_iter()
                .find(|(_, place)| cursor.is_on_part(*place))
                .map(|(name, place)| (Subject::Listener(name), place))?,
        };
        Some(Found { subject, name, cluster: cursor.cluster_of(node) })
    })
}

/// Every place that names `id`.
fn ids<'s>(
    cluster: &[&'s Node],
    id: i32,
    only: Option<&'s Node>,
    new: &str,
) -> Result<Vec<Slice<'s>>, String> {
    let new: i32 =
        new.parse().ok().filter(|id| *id >= 0).ok_or("a node id must be a whole number, 0 or more")?;
    if let Some(other) = cluster.iter().find(|node| node.id() == Some(new) && new != id) {
        return Err(format!("{} already has the id {new}", other.name));
    }
    let owners: Vec<&Node> = cluster.iter().copied().filter(|node| node.id() == Some(id)).collect();
    let id_of = |node: &'s Node| {
        let keys = ["node.id", "broker.id"].into_iter();
        keys.filter_map(|key| Some(node.settings.get(key)?.value.slice().trim())).collect::<Vec<_>>()
    };
    match (only, owners.as_slice()) {
        // The voters mean the other node with this id.
        (Some(node), [_, _, ..]) => return Ok(id_of(node)),
        (None, [one, two, ..]) => {
            return Err(format!(
                "{} and {} both have the id {id}; rename it at one of them",
                one.name, two.name
            ));
        }
        _ => {}
    }
    let voters = cluster.iter().filter_map(|node| node.voters()).flat_map(|(_, voters)| voters.iter());
    let voters = voters.filter(|voter: &Voter<'_>| voter.id == Some(id)).map(|voter| voter.id_text);
    let owners = cluster.iter().copied().filter(|node| node.id() == Some(id));
    Ok(owners.flat_map(id_of).chain(voters).collect())
}

/// Every place that names the listener `old`.
fn listeners<'s>(cluster: &[&'s Node], old: &str, new: &str) -> Result<Vec<Slice<'s>>, String> {
    let is_part = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    if new.is_empty() || !new.chars().all(is_part) {
        return Err("a listener name may only contain letters, digits, `_`, `-` and `.`".to_owned());
    }

    let is_taken =
        |node: &&&Node| node.listeners().is_some_and(|(_, l)| l.named(&new.to_uppercase()).is_some());
    if !new.eq_ignore_ascii_case(old)
        && let Some(node) = cluster.iter().find(is_taken)
    {
        return Err(format!("{} already has a listener called {new}", node.name));
    }

    let prefix = format!("listener.name.{}.", old.to_lowercase());
    for node in cluster {
        if let Some(own) = node.settings.iter().find(|setting| setting.key().starts_with(&prefix)) {
            return Err(format!("{} is only for this listener; rename both by hand", own.name));
        }
    }

    let all = cluster.iter().flat_map(|node| names(node));
    Ok(all.filter(|(name, _)| name.eq_ignore_ascii_case(old)).map(|(_, place)| place).collect())
}

/// Every name of a listener in the settings of `node`, and its place.
fn names(node: &Node) -> Vec<(&str, Slice<'_>)> {
    let named = |l: Listener<'_>| address::split_scheme(l.entry.as_str()).map_or(0, |(name, _)| name.len());
    let mut out = Vec::new();
    for (_, listeners) in [node.listeners(), node.advertised()].into_iter().flatten() {
        out.extend(listeners.iter().map(|l| (l.name, l.entry.range(0..named(l)))));
    }
    if let Some((_, map)) = node.protocols() {
        out.extend(map.iter().map(|m| (m.name, m.entry.range(0..m.name.len()))));
    }
    let names = ["controller.listener.names", "inter.broker.listener.name"].into_iter();
    let settings = names.filter_map(|key| node.settings.get(key));
    let elements = settings.flat_map(|setting| setting.value.slice().split(b',')).map(Slice::trim);
    out.extend(elements.map(|name| (name.as_str(), name)));
    out
}

/// An error that the files only have with `edits`.
fn new_error(cursor: &Cursor<'_>, edits: &[Edit]) -> Option<Diagnostic> {
    let mut files = Groups::default();
    for edit in edits {
        files.add(edit.span.file, edit.clone());
    }
    let mut texts = cursor.editor.texts();
    for (id, mut edits) in files {
        edits.order_by_key(|edit| edit.span.start);
        let file = cursor.sources().file(id);
        texts.insert(file.name().to_owned(), fix::apply(file, &edits));
    }
    let (report, _) = cursor.check.lint(texts);
    let errors = |report: &Report, d: &Diagnostic| {
        report.diagnostics.iter().filter(|o| o.code == d.code && o.severity == Severity::Error).count()
    };
    let before = &cursor.check.report;
    let mut all = report.diagnostics.iter().filter(|d| d.severity == Severity::Error);
    all.find(|d| errors(&report, d) > errors(before, d)).cloned()
}
