//! Finds the known lines in a log. Only letters are compared, so numbers, quotes, line breaks and timestamps make no difference.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

use super::entries::{ContainerLog, push_letters};
use super::signs::{ERROR_CODES, LogSignKind, SIGNS};
use crate::base::diagnostic::code::{Code, META};
use aho_corasick::AhoCorasick;
use kraftlint_reading::sort::StableSort as _;

/// The longest text, in letters, that `…` stands for.
const LONGEST_GAP: usize = 200;

/// A part of a line must have this many letters to be recognised by itself.
const FEWEST: usize = 12;

/// A line from the page of a rule, or from [`SIGNS`].
pub(super) struct LogPattern {
    /// The letters before, between and after each `…`.
    parts: Vec<String>,
    /// How many of them a log must have: releases word the end differently, and people copy only a part.
    enough: usize,
    pub(super) rules: Vec<Code>,
    pub(super) kind: LogSignKind,
    pub(super) meaning: &'static str,
    pub(super) misses_node: bool,
}

/// A known line in a log.
pub(super) struct LogMatch<'p> {
    pub(super) range: Range<usize>,
    /// How many of these letters are those of the pattern.
    pub(super) same: usize,
    pub(super) pattern: &'p LogPattern,
}

/// All known lines.
pub(super) static PATTERNS: LazyLock<LogPatterns> = LazyLock::new(LogPatterns::new);

pub(super) struct LogPatterns {
    all: Vec<LogPattern>,
    /// Finds the first letters of each.
    starts: Option<AhoCorasick>,
}

impl LogPatterns {
    fn new() -> LogPatterns {
        let mut lines = BTreeMap::new();
        for sign in SIGNS {
            let causes = sign.causes();
            for line in sign.lines {
                add(&mut lines, line, &causes);
                lines.entry(parts(line)).and_modify(|own| {
                    (own.kind, own.meaning, own.misses_node) = (sign.kind, sign.meaning, sign.misses_node())
                });
            }
        }
        for meta in META {
            for line in meta.log.iter().map(|line| without_package(line)) {
                add(&mut lines, line, &[meta.code]);
                for code in ERROR_CODES.iter().filter(|code| line.contains(**code)) {
                    add(&mut lines, code, &[meta.code]);
                }
                // The name of an exception is enough, unless it is known to say little.
                let name = line.split(':').next();
                let name = name.filter(|name| name.ends_with("Exception") && !name.contains(' '));
                if let Some(name) =
                    name.filter(|name| lines.get(&parts(name)).is_none_or(|p| p.kind != LogSignKind::Vague))
                {
                    add(&mut lines, name, &[meta.code]);
                }
            }
        }
        let all: Vec<LogPattern> = lines.into_values().collect();
        let starts = all.iter().map(|pattern| pattern.parts.first().map_or("-", |first| start(first)));
        LogPatterns { starts: AhoCorasick::new(starts).ok(), all }
    }

    /// Each place in the letters of `container` that has a known line, in order; of those that start together, the best first.
    pub(super) fn find(&self, container: &ContainerLog) -> Vec<LogMatch<'_>> {
        let text = container.letters.as_str();
        let starts = self.starts.iter().flat_map(|starts| starts.find_overlapping_iter(text));
        let whole = starts.filter_map(|found| {
            let pattern = self.all.get(found.pattern().as_usize())?;
            let entry = text.get(..container.end_of(container.entry_at(found.start())))?;
            pattern.at(entry, found.start())
        });
        let mut found: Vec<_> = whole.collect();
        // Somebody may have copied only the middle of a line.
        if text.len() >= FEWEST && found.iter().all(|found| found.range.len() < text.len()) {
            let around =
                self.all.iter().filter(|pattern| pattern.parts.iter().any(|part| part.contains(text)));
            found.extend(around.map(|pattern| LogMatch { range: 0..text.len(), same: text.len(), pattern }));
        }
        found.order_by_key(|found| (found.range.start, std::cmp::Reverse((found.range.end, found.same))));
        found
    }
}

fn add(lines: &mut BTreeMap<Vec<String>, LogPattern>, line: &str, rules: &[Code]) {
    let pattern = lines.entry(parts(line)).or_insert_with_key(|parts| {
        let all: usize = parts.iter().map(String::len).sum();
        let enough = (all * 3).div_ceil(5).max(all.min(2 * FEWEST));
        LogPattern {
            parts: parts.clone(),
            enough,
            rules: Vec::new(),
            kind: LogSignKind::Cause,
            meaning: "",
            misses_node: false,
        }
    });
    pattern.rules.extend(rules);
}

impl LogPattern {
    /// This line in `text`, if most of it is at `from`.
    fn at(&self, text: &str, from: usize) -> Option<LogMatch<'_>> {
        let (mut end, mut same) = (from, 0);
        for (i, part) in self.parts.iter().enumerate() {
            let gap = if i == 0 { 0 } else { LONGEST_GAP };
            let near = text.get(end..(end + gap + start(part).len()).min(text.len()))?;
            let Some(at) = near.find(start(part)).map(|at| end + at) else { break };
            let length = text.get(at..)?.bytes().zip(part.bytes()).take_while(|(a, b)| a == b).count();
            (end, same) = (at + length, same + length);
            if length < part.len() {
                break;
            }
        }
        (same >= self.enough).then_some(LogMatch { range: from..end, same, pattern: self })
    }
}

/// The package of an exception says nothing about its cause.
fn without_package(line: &str) -> &str {
    let class = line.split(':').next().filter(|class| class.starts_with("java."));
    class.and_then(|class| line.get(class.rfind('.')? + 1..)).unwrap_or(line)
}

fn start(part: &str) -> &str {
    part.get(..FEWEST).unwrap_or(part)
}

fn parts(line: &str) -> Vec<String> {
    let letters = |part| {
        let mut out = String::new();
        push_letters(part, &mut out);
        out
    };
    line.split('…').map(letters).filter(|part| !part.is_empty()).collect()
}
