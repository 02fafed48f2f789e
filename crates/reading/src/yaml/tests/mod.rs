//! Helpers that the tests of the YAML reader share, and a guard for the size of a node.

mod generated;
mod invariants;
mod mappings;
mod problems;
mod scalar_types;
mod spans;

use super::*;
use crate::source::FileContent;

fn read(source: &str) -> YamlTree {
    parse(FileId(0), &FileContent::utf8(source), true)
}

/// Returns the text of `source` at `span`.
fn source_at(source: &str, span: Span) -> &str {
    source.get(span.range()).expect("a span in bounds and on character borders")
}

/// Returns `id` and every node below it, parents first, without following aliases.
fn subtree(tree: &YamlTree, id: NodeId) -> Vec<NodeId> {
    let mut nodes = vec![id];
    match tree.kind(id) {
        YamlKind::Sequence(items) => nodes.extend(items.iter().flat_map(|i| subtree(tree, *i))),
        YamlKind::Mapping(pairs) => {
            nodes.extend(pairs.iter().flat_map(|(k, v)| [subtree(tree, *k), subtree(tree, *v)].concat()));
        }
        _ => {}
    }
    nodes
}

fn all_nodes(tree: &YamlTree) -> Vec<NodeId> {
    tree.documents().iter().flat_map(|d| subtree(tree, *d)).collect()
}

fn root(tree: &YamlTree) -> NodeId {
    tree.documents()[0]
}

/// Returns the node at a path of keys and list positions in the first document.
fn node_at(tree: &YamlTree, path: &[&str]) -> NodeId {
    path.iter().fold(root(tree), |id, step| match step.parse::<usize>() {
        Ok(i) => tree.items(id)[i],
        Err(_) => tree.get(id, step).unwrap_or_else(|| panic!("no {step}")).value,
    })
}

/// Renders the entries of the mapping at `path` as `key: value`, or as `key*alias: value` if an alias merged them.
fn render_entries(tree: &YamlTree, path: &[&str]) -> String {
    let show = |entry: MappingEntry| {
        let via =
            entry.merged_by.map_or(String::new(), |id| format!("*{}", tree.alias_name(id).unwrap_or("?")));
        format!("{}{via}: {}", tree.str(entry.key).unwrap_or("?"), tree.str(entry.value).unwrap_or("?"))
    };
    tree.entries(node_at(tree, path)).into_iter().map(show).collect::<Vec<_>>().join(", ")
}

/// Renders each problem of `source` with its kind and its text. A syntax error also has the construct around it.
fn render_problems(source: &str) -> Vec<String> {
    let tree = read(source);
    let show = |problem: &YamlProblem| {
        let place = source_at(source, tree.problem_span(problem));
        match problem {
            YamlProblem::Syntax { inside, .. } => {
                let inside = inside.map_or("-", |i| source_at(source, i));
                format!("syntax {place:?} in {inside:?}")
            }
            YamlProblem::DuplicateKey { first, .. } => format!("twice {place:?} {}", tree.span(*first).start),
            YamlProblem::UnknownAlias { .. } => format!("unknown {place:?}"),
            YamlProblem::CyclicAlias { target, .. } => {
                format!("cyclic {place:?} {}", tree.span(*target).start)
            }
            YamlProblem::Undecodable { .. } | YamlProblem::Refused { .. } => format!("refused {place:?}"),
        }
    };
    tree.problems().iter().map(show).collect()
}

#[test]
fn nodes_are_small() {
    assert!(size_of::<YamlNode>() <= 28);
}
