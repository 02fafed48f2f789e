//! Where the values of several nodes come from, in few words: `environment host*/compose.yml:9,8,9`.

use crate::names::pattern;
use crate::output::{Views, list, plain};
use kraftlint_reading::sort::Groups;
use kraftlint_reading::source::Span;

/// Further nodes and places are counted; `--node` shows each.
const MOST_NODES: usize = 3;
const MOST_PLACES: usize = 5;

#[derive(Clone, Copy)]
pub(super) struct ValueOrigin<'r> {
    /// `environment`, `file` and so on.
    pub(super) kind: &'static str,
    pub(super) place: Option<Span>,
    /// The values that it replaces.
    pub(super) overrides: &'r [Span],
}

/// Each node with the origin of its value. The nodes are only named if their origins are not alike.
pub(super) fn describe<'r>(
    origins: impl Iterator<Item = (&'r str, ValueOrigin<'r>)>,
    views: &Views<'_>,
) -> String {
    let mut groups = Groups::default();
    for (node, origin) in origins {
        groups.add((origin.kind, origin.overrides.is_empty()), (node, origin));
    }
    let groups = Vec::from_iter(groups);

    let mut parts = Vec::new();
    for ((kind, _), own) in &groups {
        let mut text = kind.replace('_', " ");
        let set_at = places(own.iter().filter_map(|(_, origin)| origin.place), views);
        let replaced = places(own.iter().flat_map(|(_, origin)| origin.overrides).copied(), views);
        for (lead, places) in
            [(" ", set_at), (", overrides ", replaced)].iter().filter(|(_, places)| !places.is_empty())
        {
            text.extend([lead, places.as_str()]);
        }
        if groups.len() > 1 {
            text = format!("{}: {text}", nodes(own.iter().map(|(node, _)| *node)));
        }
        parts.push(text);
    }
    parts.join("; ")
}

pub(super) fn nodes<'r>(names: impl ExactSizeIterator<Item = &'r str>) -> String {
    list(names.map(|name| plain(name).into_owned()), MOST_NODES)
}

/// The lines are in the order of the nodes. One line stands for all of them.
pub(super) fn places(spans: impl Iterator<Item = Span>, views: &Views<'_>) -> String {
    let mut spans = Vec::from_iter(spans.map(|span| views.sources.origin(span)));
    spans.dedup();
    let files = Vec::from_iter(spans.iter().map(|span| views.sources.name(span.file)));
    let have_lines = spans.iter().all(|span| !views.sources.is_whole_file(*span));
    let Some(files) = pattern(&files).filter(|_| have_lines) else {
        return list(spans.iter().map(|span| views.line(*span)), MOST_PLACES);
    };

    let mut lines = Vec::from_iter(spans.iter().map(|span| views.position(*span).0));
    if lines.iter().min() == lines.iter().max() {
        lines.truncate(1);
    }
    format!("{}:{}", plain(&files), list(lines.iter().map(usize::to_string), MOST_PLACES).replace(", ", ","))
}
