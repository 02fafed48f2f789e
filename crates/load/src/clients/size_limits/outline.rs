//! The rough shape of a file in any format: which blocks a statement is in, and which program it is for.

use std::cell::OnceCell;
use std::ops::Range;
use std::rc::Rc;

use super::clues::OwnerClues;
use super::constants::Constants;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::is_in_name;
use kraftlint_knowledge::neighbour::variables::bare;

/// Words that are further away in a line say nothing about a name.
const NEAR: usize = 200;

/// A line, with those that continue it.
struct Statement {
    range: Range<usize>,
    /// The statement that opens its block or section.
    parent: Option<usize>,
    /// Its service, document or command, as an index into `parts`.
    part: usize,
}

#[derive(Default)]
pub(super) struct FileOutline<'t> {
    code: &'t str,
    statements: Vec<Statement>,
    parts: Vec<Rc<OwnerClues>>,
    /// The bare key of each statement, with its parent.
    keys: HashSet<(Option<usize>, String)>,
    /// The parents of the statements that configure a web server.
    web_blocks: HashSet<Option<usize>>,
    constants: OnceCell<Constants<'t>>,
}

impl<'t> FileOutline<'t> {
    pub(super) fn of(text: &'t Text) -> FileOutline<'t> {
        let code = text.as_str();
        let mut outline = FileOutline { code, ..FileOutline::default() };
        let mut parts = vec![OwnerClues::default()];
        let mut document = 0;
        // The statements whose blocks are still open, with their depths.
        let mut open: Vec<(usize, usize)> = Vec::new();

        for range in statements(code) {
            let statement = text.slice().range(range.clone());
            let depth = depth(statement.as_str());
            open.truncate(open.partition_point(|(_, outer)| *outer < depth));
            let parent = open.last().map(|(at, _)| *at);
            open.push((outline.statements.len(), depth));

            let above = parent.and_then(|at| outline.statements.get(at));
            let heading = above.map_or("", |above| outline.end_of(above.range.clone()));
            let mut part = above.map_or(document, |above| above.part);
            if starts_part(statement.as_str(), heading) {
                part = parts.len();
                parts.push(OwnerClues::default());
            }
            if statement.as_str().starts_with("---") {
                document = part;
            }

            if let Some(clues) = parts.get_mut(part) {
                clues.add(statement, heading);
            }
            let key = key(statement.as_str());
            if is_for_web_server(&key) {
                outline.web_blocks.insert(parent);
            }
            outline.keys.insert((parent, key));
            outline.statements.push(Statement { range, parent, part });
        }
        outline.parts = parts.into_iter().map(Rc::new).collect();
        outline
    }

    pub(super) fn constants(&self) -> &Constants<'t> {
        self.constants.get_or_init(|| Constants::of(self.code))
    }

    fn statement(&self, at: usize) -> Option<&Statement> {
        self.statements.get(self.statements.partition_point(|statement| statement.range.end <= at))
    }

    fn end_of(&self, range: Range<usize>) -> &'t str {
        let first = range.start.max(range.end.saturating_sub(NEAR));
        (first..range.end).find_map(|start| self.code.get(start..range.end)).unwrap_or_default()
    }

    /// What comes before this byte in its statement.
    pub(super) fn before(&self, at: usize) -> &'t str {
        self.statement(at).map_or("", |statement| self.end_of(statement.range.start..at))
    }

    /// The headings of the blocks around this byte, from the inside out.
    pub(super) fn headings(&self, at: usize) -> impl Iterator<Item = &'t str> {
        let upwards = std::iter::successors(self.statement(at), |inner| self.statements.get(inner.parent?));
        upwards.skip(1).map(|statement| self.end_of(statement.range.clone()))
    }

    /// The bare keys of those blocks, from the outside in.
    pub(super) fn path(&self, at: usize) -> String {
        self.headings(at).fold(String::new(), |inner, heading| key(heading) + &inner)
    }

    /// Is one of these bare keys in the same block?
    pub(super) fn has_sibling(&self, at: usize, keys: &[&str]) -> bool {
        let parent = self.statement(at).and_then(|statement| statement.parent);
        keys.iter().any(|key| self.keys.contains(&(parent, (*key).to_owned())))
            || self.before(at).split([',', '{', '(']).any(|entry| keys.contains(&key(entry).as_str()))
    }

    /// Does the same block also configure a web server?
    pub(super) fn is_beside_web_server(&self, at: usize) -> bool {
        self.web_blocks.contains(&self.statement(at).and_then(|statement| statement.parent))
    }

    /// The whole bare key of each statement.
    pub(super) fn all_keys(&self) -> HashSet<String> {
        let whole = |own: &Statement| self.path(own.range.start) + &key(self.end_of(own.range.clone()));
        self.statements.iter().map(whole).collect()
    }

    /// The clues in the part around this byte.
    pub(super) fn clues(&self, at: usize) -> Rc<OwnerClues> {
        self.statement(at).and_then(|statement| self.parts.get(statement.part)).cloned().unwrap_or_default()
    }

    /// Those that all parts share, such as the variables of a script.
    pub(super) fn common_clues(&self) -> Rc<OwnerClues> {
        self.parts.first().cloned().unwrap_or_default()
    }
}

fn statements(code: &str) -> Vec<Range<usize>> {
    let mut all: Vec<Range<usize>> = Vec::new();
    let (mut end, mut is_continued) = (0, false);
    for line in code.split_inclusive('\n') {
        end += line.len();
        // A brace on a line of its own leaves the heading above it open.
        if matches!(line.trim(), "" | "{") {
            continue;
        }
        match all.last_mut() {
            Some(last) if is_continued || line.trim_start().starts_with("value:") => last.end = end,
            _ => all.push(end - line.len()..end),
        }
        is_continued = line.trim_end().ends_with('\\');
    }
    all
}

/// A `[section]` is above all other lines, and an item of a list is below its key.
fn depth(statement: &str) -> usize {
    let text = statement.trim_start();
    if statement.starts_with('[') && text.trim_end().ends_with(']') {
        return 0;
    }
    1 + statement.len() - text.len() + usize::from(text.starts_with("- "))
}

fn starts_part(statement: &str, heading: &str) -> bool {
    const TOOLS: [&str; 4] = ["console-producer", "producer-perf-test", "console-consumer", "kcat "];
    let is_command = contains_any(statement, &TOOLS) && statement.contains(" -");
    let is_of_yaml = heading.contains(": >") || heading.trim_end().ends_with(':');

    statement.starts_with("---")
        || starts_with_any(heading, &["services:", "jobs:"])
        || (is_command && !is_of_yaml)
}

fn is_for_web_server(key: &str) -> bool {
    const STARTS: [&str; 8] =
        ["http", "cors", "allowedorigins", "allowedhosts", "ratelimit", "listenaddr", "grpc", "jwt"];
    let has_port = matches!(key.strip_suffix("port"), Some("" | "api" | "app" | "listen" | "server" | "web"));
    has_port || (starts_with_any(key, &STARTS) && !key.ends_with("proxy"))
}

fn key(statement: &str) -> String {
    let start = statement.trim_start_matches(|c: char| !c.is_alphanumeric());
    bare(start.split(|c| !is_in_name(c)).next().unwrap_or_default())
}
