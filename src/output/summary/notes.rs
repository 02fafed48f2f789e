//! The gaps as numbered notes, to which the rows of the checklists refer.

use std::ops::Range;

use super::gaps::{Gap, Gaps};
use crate::output::{all_of, count};
use engine::diagnostic::supply::NodeFiles;
use reading::hash::HashMap;
use reading::sort::distinct;

/// The heading of the notes.
pub(in crate::output) const NOT_CHECKED: &str = "What could not be checked";

/// To look up such a remedy takes longer than to read it again.
const SHORT_REMEDY: usize = 45;

pub(in crate::output) struct Notes<'r> {
    pub(super) gaps: Gaps<'r>,
    /// The gap of each note.
    order: Vec<usize>,
    /// The number of each gap that has a note, from 1.
    numbers: HashMap<usize, usize>,
}

impl<'r> Notes<'r> {
    pub(super) fn new(gaps: Gaps<'r>) -> Notes<'r> {
        Notes { gaps, order: Vec::new(), numbers: HashMap::default() }
    }

    pub(in crate::output) fn all(&self) -> Range<usize> {
        0..self.order.len()
    }

    /// `see notes 1 and 2`, or `see KL903` for a gap that is printed as a finding.
    pub(super) fn refer_to(&mut self, gaps: &[usize]) -> String {
        let (mut numbers, mut rules) = (Vec::new(), Vec::new());
        for &gap in gaps {
            match self.gaps.all.get(gap).and_then(|gap| gap.printed_as) {
                Some(code) => rules.push(code.id().to_owned()),
                None => numbers.push(self.number(gap)),
            }
        }
        let notes = (!numbers.is_empty()).then(|| called(&distinct(numbers)));
        format!("see {}", all_of(notes.into_iter().chain(distinct(rules))))
    }

    fn number(&mut self, gap: usize) -> usize {
        *self.numbers.entry(gap).or_insert_with(|| {
            self.order.push(gap);
            self.order.len()
        })
    }

    /// Adds notes for the first `most` gaps that no row refers to.
    pub(super) fn add_others(&mut self, most: usize) -> Range<usize> {
        let first = self.order.len();
        for gap in Vec::from_iter(self.unsaid().take(most)) {
            self.number(gap);
        }
        first..self.order.len()
    }

    fn unsaid(&self) -> impl Iterator<Item = usize> {
        let all = self.gaps.all.iter().enumerate();
        all.filter(|(at, gap)| gap.printed_as.is_none() && !self.numbers.contains_key(at)).map(|(at, _)| at)
    }

    fn numbered(&self, range: Range<usize>) -> impl Iterator<Item = (usize, &Gap)> {
        range.filter_map(|at| Some((at + 1, self.gaps.all.get(*self.order.get(at)?)?)))
    }

    /// Each note with its number. A long remedy is only spelled out once.
    pub(in crate::output) fn items(&self, range: Range<usize>) -> Vec<(usize, String)> {
        let (mut items, mut first_use) = (Vec::new(), HashMap::default());
        for (number, gap @ Gap { remedy, .. }) in self.numbered(range) {
            let remedy = match *first_use.entry(remedy).or_insert(number) {
                _ if remedy.is_empty() => String::new(),
                first if first < number && remedy.len() > SHORT_REMEDY => {
                    format!(" Do the same as for note {first}.")
                }
                _ => format!(" {remedy}"),
            };
            items.push((number, gap.describe() + &remedy));
        }
        items
    }

    /// What follows these notes: how to check a running cluster, and how many gaps have no note.
    pub(in crate::output) fn afterword(&self, range: Range<usize>) -> Vec<String> {
        let mut sentences = Vec::from_iter(self.last_resort(range.clone()));
        let more = if range.end == self.order.len() { self.unsaid().count() } else { 0 };
        if more > 0 {
            let option = if self.gaps.are_hints { "--hints" } else { "--format json" };
            sentences.push(format!("Add {option} to see {}.", count(more, "more note")));
        }
        sentences
    }

    fn last_resort(&self, range: Range<usize>) -> Option<String> {
        let own = Vec::from_iter(self.numbered(range.clone()).filter(|(_, gap)| gap.last_resort.is_some()));
        let files = match own.iter().filter_map(|(_, gap)| gap.last_resort).max()? {
            NodeFiles::Meta => "meta.properties",
            NodeFiles::All => "server.properties (with passwords masked) and meta.properties",
        };
        let lead = match range.len() {
            1 => "You".to_owned(),
            _ => format!("For {}, you", called(&Vec::from_iter(own.iter().map(|(number, _)| *number)))),
        };
        Some(format!(
            "{lead} can check the running nodes instead: copy each node's {files} to `kraftlint-nodes/<node-name>/` in the checked folder, \
             and run kraftlint again."
        ))
    }
}

/// `notes 1 and 2`
fn called(numbers: &[usize]) -> String {
    format!("{} {}", if numbers.len() == 1 { "note" } else { "notes" }, all_of(numbers))
}
