//! Where each gap is explained: in the only row that has it, or else in a note below the checklists.

use std::ops::Range;

use super::Reader;
use super::gaps::{Gap, Gaps};
use crate::output::{all_of, count};
use engine::diagnostic::supply::{NodeFiles, Step};
use reading::hash::{HashMap, HashSet};
use reading::sort::distinct;

/// The heading of the notes.
pub(in crate::output) const NOT_CHECKED: &str = "What could not be checked";

/// To look up such a remedy takes longer than to read it again.
const SHORT_REMEDY: usize = 45;

pub(in crate::output) struct Notes<'r> {
    pub(super) gaps: Gaps<'r>,
    pub(super) reader: Reader,
    /// The gap of each note.
    order: Vec<usize>,
    /// The number of each gap that has a note, from 1.
    numbers: HashMap<usize, usize>,
    /// The gaps that a row or a verdict explains.
    in_place: HashSet<usize>,
    /// A single note needs no number, unless rows share it.
    is_any_shared: bool,
    /// The last resort is said once, below the notes, and in no row.
    is_last_resort_shared: bool,
}

impl<'r> Notes<'r> {
    pub(super) fn new(gaps: Gaps<'r>, reader: Reader) -> Notes<'r> {
        let (numbers, in_place) = (HashMap::default(), HashSet::default());
        Notes {
            gaps,
            reader,
            order: Vec::new(),
            numbers,
            in_place,
            is_any_shared: false,
            is_last_resort_shared: false,
        }
    }

    pub(in crate::output) fn all(&self) -> Range<usize> {
        0..self.order.len()
    }

    /// Looks at all gaps of the checklists, before each gets its place.
    pub(super) fn plan_last_resort(&mut self, gaps: impl Iterator<Item = usize>) {
        let uses = gaps.filter_map(|at| self.files_to_copy(self.gaps.all.get(at)?)).count();
        self.is_last_resort_shared = uses > 1 || self.reader.wants_last_resort;
    }

    /// Decides where a gap of a checklist is explained. It `is_all` if nothing else is said about its cluster.
    pub(super) fn place(&mut self, at: usize, is_shared: bool, is_all: bool) {
        let Some(gap) = self.gaps.all.get(at).filter(|gap| gap.printed_as.is_none()) else { return };
        let shares_remedy = self.is_last_resort_shared && self.files_to_copy(gap).is_some();
        if self.as_row(at).is_some() || !is_shared && !shares_remedy && (is_all || !gap.is_unread_input) {
            self.in_place.insert(at);
        } else {
            self.is_any_shared |= is_shared;
            self.add(at);
        }
    }

    fn add(&mut self, gap: usize) {
        self.numbers.entry(gap).or_insert_with(|| {
            self.order.push(gap);
            self.order.len()
        });
    }

    /// Adds notes for the first `most` gaps that no checklist has.
    pub(super) fn add_others(&mut self, most: usize) {
        for gap in Vec::from_iter(self.unsaid().take(most)) {
            self.add(gap);
        }
    }

    fn unsaid(&self) -> impl Iterator<Item = usize> {
        let reported = self.gaps.all.iter().take(self.gaps.reported).enumerate();
        let unprinted = reported.filter(|(_, gap)| gap.printed_as.is_none()).map(|(at, _)| at);
        unprinted.filter(|at| !self.numbers.contains_key(at) && !self.is_in_place(*at))
    }

    pub(super) fn is_in_place(&self, gap: usize) -> bool {
        self.in_place.contains(&gap)
    }

    /// The whole row for the most common gap, a cluster id that no file has. It is too short to need a note.
    pub(super) fn as_row(&self, at: usize) -> Option<String> {
        let gap = self.gaps.all.get(at)?;
        Some(match gap.step()? {
            Step::FormatAlike => "not checked: it is not in this text. Make sure that every node is formatted with the same id.".to_owned(),
            _ if self.reader.wants_last_resort => return None,
            Step::AddFormatScript => {
                "not checked: it is not in these files. To check it, include the script that runs `kafka-storage format`.".to_owned()
            }
            Step::AddFormatScriptForId => format!("not checked: {}. To check it, put the script that formats the nodes next to these files.", gap.cause),
            _ => return None,
        })
    }

    /// The cause and the remedy of a gap that has no note.
    pub(super) fn in_place(&self, at: usize, needs_place: bool) -> Option<String> {
        let gap = self.gaps.all.get(at).filter(|_| self.is_in_place(at))?;
        let remedy = (!gap.remedy.is_empty()).then(|| gap.remedy.clone());
        let last_resort = self.files_to_copy(gap).map(|files| check_running_nodes(files, ""));
        Some(
            Vec::from_iter([gap.as_clause(needs_place)].into_iter().chain(remedy).chain(last_resort))
                .join(" "),
        )
    }

    fn have_numbers(&self) -> bool {
        self.order.len() > 1 || self.is_any_shared
    }

    /// `see notes 1 and 2`, or `see KL903` for a gap that is printed as a finding.
    pub(super) fn refer_to(&self, gaps: &[usize]) -> String {
        let rules = distinct(
            gaps.iter().filter_map(|gap| Some(self.gaps.all.get(*gap)?.printed_as?.id().to_owned())),
        );
        let notes = match distinct(gaps.iter().filter_map(|gap| self.numbers.get(gap).copied())).as_slice() {
            [] => None,
            numbers if self.have_numbers() => Some(called(numbers)),
            _ => Some("the note".to_owned()),
        };
        format!("see {}", all_of(notes.into_iter().chain(rules)))
    }

    fn numbered(&self, range: Range<usize>) -> impl Iterator<Item = (usize, &Gap)> {
        range.filter_map(|at| Some((at + 1, self.gaps.all.get(*self.order.get(at)?)?)))
    }

    /// Each note with its title, such as `Note 2:`. A long remedy is only spelled out once.
    pub(in crate::output) fn items(&self, range: Range<usize>) -> Vec<(String, String)> {
        let (mut items, mut first_use) = (Vec::new(), HashMap::default());
        for (number, gap @ Gap { remedy, .. }) in self.numbered(range) {
            let remedy = match *first_use.entry(remedy).or_insert(number) {
                _ if remedy.is_empty() => String::new(),
                first if first < number && remedy.len() > SHORT_REMEDY => {
                    format!(" See note {first} for what to do.")
                }
                _ => format!(" {remedy}"),
            };
            let title = if self.have_numbers() { format!("Note {number}:") } else { "Note:".to_owned() };
            items.push((title, gap.describe() + &remedy));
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

    fn files_to_copy(&self, gap: &Gap) -> Option<NodeFiles> {
        // To leave out the only file that may have a node checks nothing.
        let leads_nowhere = gap.step() == Some(Step::ExcludeFile) && !self.gaps.has_nodes;
        gap.last_resort.filter(|_| gap.remedy.is_empty() || leads_nowhere || self.reader.wants_last_resort)
    }

    fn last_resort(&self, range: Range<usize>) -> Option<String> {
        let (numbers, files): (Vec<_>, Vec<_>) = self
            .numbered(range.clone())
            .filter_map(|(number, gap)| Some((number, self.files_to_copy(gap)?)))
            .unzip();
        let notes = if range.len() == 1 { String::new() } else { format!(" ({})", called(&numbers)) };
        Some(check_running_nodes(files.into_iter().max()?, &notes))
    }
}

/// The advice to check copies of the nodes' own `files`. `notes` says which notes that resolves, and may be empty.
fn check_running_nodes(files: NodeFiles, notes: &str) -> String {
    format!(
        "If the cluster is running, you can check the nodes' actual settings instead{notes}. Copy {}. Then run kraftlint again.",
        files.with_target()
    )
}

/// `notes 1 and 2`
fn called(numbers: &[usize]) -> String {
    format!("{} {}", if numbers.len() == 1 { "note" } else { "notes" }, all_of(numbers))
}
