//! Puts the nodes side by side: first the settings that differ, then once those that they share.

use super::comparison::{ComparedValue, KeyComparison, MANY_NODES};
use super::origins;
use super::sheet::{GUTTER, Sheet};
use crate::output::screen::padded;
use crate::output::wrap::width;
use crate::output::{Views, plain};
use kraftlint_reading::sort::StableSort as _;

const INDENT: usize = 4;

pub(super) fn write(all: &[KeyComparison<'_>], node_count: usize, views: &Views<'_>, sheet: &mut Sheet) {
    let (mut differing, shared): (Vec<_>, Vec<_>) =
        all.iter().partition(|one| one.differs() || one.groups().len() > 1);
    differing.order_by_key(|one| one.mark().is_none());

    if !differing.is_empty() {
        sheet.heading("Settings that differ");
        let without_room =
            if node_count > MANY_NODES { differing } else { side_by_side(&differing, views, sheet) };
        without_room.into_iter().for_each(|one| by_value(one, views, sheet));
    }

    if shared.is_empty() {
        return;
    }
    sheet.heading(if node_count == 1 { "Settings" } else { "Settings that all nodes share" });
    let mut rows = Vec::new();
    for one in shared {
        let value = one.values.first().map_or("", |value| &value.shown);
        rows.push((
            format!("{} = {}", one.key, sheet.marked(value, one.mark())),
            origin(one.values.iter(), views),
        ));
    }
    sheet.rows(INDENT, &rows);
}

/// A table with a column for each node. Returns the settings for which it has no room.
fn side_by_side<'c, 'r>(
    all: &[&'c KeyComparison<'r>],
    views: &Views<'_>,
    sheet: &mut Sheet,
) -> Vec<&'c KeyComparison<'r>> {
    let nodes = all.iter().take(1).flat_map(|one| &one.values).map(|value| plain(value.node).into_owned());
    let head = Vec::from_iter([String::new()].into_iter().chain(nodes));
    let mut columns = Vec::from_iter(head.iter().map(|cell| width(cell)));

    let (mut rows, mut too_wide) = (Vec::new(), Vec::new());
    for &one in all {
        let values = one.values.iter().map(|value| sheet.marked(&value.shown, value.mark.as_ref()));
        let cells = Vec::from_iter([one.key.clone()].into_iter().chain(values));
        let needed =
            Vec::from_iter(cells.iter().zip(&columns).map(|(cell, column)| width(cell).max(*column)));
        if INDENT + needed.iter().sum::<usize>() + GUTTER.len() * one.values.len() <= sheet.screen.width {
            columns = needed;
            rows.push((cells, origin(one.values.iter(), views)));
        } else {
            too_wide.push(one);
        }
    }
    if rows.is_empty() {
        return too_wide;
    }

    for (cells, origin) in [(head, String::new())].into_iter().chain(rows) {
        let cells = Vec::from_iter(cells.iter().zip(&columns).map(|(cell, column)| padded(cell, *column)));
        sheet.row(INDENT, &cells.join(GUTTER), "");
        if !origin.is_empty() {
            sheet.row(INDENT + 2, "", &origin);
        }
    }
    sheet.screen.gap();
    too_wide
}

/// The key, and below it each value with its nodes.
fn by_value(one: &KeyComparison<'_>, views: &Views<'_>, sheet: &mut Sheet) {
    let groups = one.groups();
    let nodes =
        Vec::from_iter(groups.iter().map(|group| origins::nodes(group.iter().map(|value| value.node))));
    let column = nodes
        .iter()
        .map(|names| width(names))
        .filter(|own| *own <= sheet.screen.width / 3)
        .max()
        .unwrap_or(0);

    let mut rows = Vec::new();
    for (group, names) in groups.iter().zip(&nodes) {
        let Some(first) = group.first() else { continue };
        let value = sheet.marked(&first.shown, first.mark.as_ref());
        rows.push((
            format!("{}{GUTTER}{value}", padded(names, column)),
            origin(group.iter().copied(), views),
        ));
    }
    sheet.row(INDENT, &one.key, "");
    sheet.rows(INDENT + 2, &rows);
}

fn origin<'v>(values: impl Iterator<Item = &'v ComparedValue<'v>>, views: &Views<'_>) -> String {
    origins::describe(values.filter_map(|value| Some((value.node, value.origin?))), views)
}
