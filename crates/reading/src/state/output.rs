//! Goes through the files line by line. Each line shows which tool has printed it, so names do not matter,
//! and one file may have several outputs, prompts and log lines.

use super::configs::{self, ConfigsSection};
use super::facts::ClusterState;
use super::flaw::{self, CUT, EMPTY, FOREIGN, NUL_BYTES};
use super::line::OutputLine;
use super::{quorum, topics};
use crate::hash::HashSet;
use crate::source::without_mark;
use crate::source::{FileId, Sources, Span};

/// An error that is further from the start is not looked for.
const MOST_OTHER_LINES: usize = 10_000;

/// Reads the outputs of one cluster.
pub fn parse(sources: &Sources, files: &[FileId]) -> ClusterState {
    let mut state = ClusterState::default();
    for file in files {
        if sources.file(*file).content().is_full_of_nuls() {
            state.flaws.push(NUL_BYTES.at(Span::new(*file, 0..0)));
            continue;
        }
        let text = sources.file(*file).as_str();
        Output::new(OutputLine { text, file: *file, start: 0 }, &mut state).read();
    }
    configs::finish(&mut state);
    topics::finish(&mut state);

    // The first flaw of a file explains its others.
    let mut flawed = HashSet::default();
    state.flaws.retain(|flaw| flawed.insert(flaw.span.file));
    state
}

/// One file while it is read.
struct Output<'t> {
    whole: OutputLine<'t>,
    state: &'t mut ClusterState,
    section: Option<ConfigsSection<'t>>,
    leader: Option<i32>,
    /// The status of the quorum has begun here, and its last line is still to come.
    open_status: Option<Span>,
    has_answer: bool,
    cut: Option<Span>,
    others: Vec<(&'t str, Span)>,
}

impl<'t> Output<'t> {
    fn new(whole: OutputLine<'t>, state: &'t mut ClusterState) -> Output<'t> {
        Output {
            whole,
            state,
            section: None,
            leader: None,
            open_status: None,
            has_answer: false,
            cut: None,
            others: Vec::new(),
        }
    }

    fn read(mut self) {
        let lines = self.whole.text.split(['\n', '\r']).map(|line| without_mark(line).trim_end());
        let mut lines = lines.filter(|line| !line.is_empty()).peekable();

        while let Some(text) = lines.next() {
            let line = self.whole.part(text.trim_start());
            let result = match self.section {
                Some(section) if configs::starts_entry(text) => {
                    self.entry(line, configs::last_line(text, &mut lines), section)
                }
                _ => self.line(line),
            };
            if result.is_none() {
                self.cut.get_or_insert(line.take_while(|c| !matches!(c, ':' | '=')).span());
            }
        }
        self.finish();
    }

    fn entry(
        &mut self,
        first: OutputLine<'t>,
        last: Option<&'t str>,
        section: ConfigsSection<'t>,
    ) -> Option<()> {
        let span = first.span().cover(self.whole.part(last?.trim_start()).span());
        configs::entry(self.whole.part(self.whole.text.get(span.range())?), section, self.state)
    }

    /// `None` if the line is cut short.
    fn line(&mut self, line: OutputLine<'t>) -> Option<()> {
        let result = match line.text.split_once(':').map_or("", |(label, _)| label) {
            "Topic" => topics::read(line, self.state),
            "Feature" => self.feature(line),
            "Cluster ID" => quorum::cluster_id(line, self.state),
            "ClusterId" => {
                self.open_status = Some(line.span());
                self.not_last(line).and_then(|line| quorum::cluster_id(line, self.state))
            }
            "LeaderId" => {
                self.leader = line.field(":").and_then(|id| id.text.parse().ok());
                Some(())
            }
            "CurrentVoters" => quorum::voters(line, self.leader, self.state),
            "CurrentObservers" | "Observers" => {
                self.open_status = None;
                quorum::observers(line, self.state)
            }
            _ => {
                self.heading_or_other(line);
                return Some(());
            }
        };
        self.has_answer = true;
        result
    }

    /// Half an id looks like another id.
    fn not_last(&self, line: OutputLine<'t>) -> Option<OutputLine<'t>> {
        (line.span().end < self.whole.span().end).then_some(line)
    }

    fn feature(&mut self, line: OutputLine<'t>) -> Option<()> {
        let (name, level) = (line.field("Feature:")?, line.field("FinalizedVersionLevel:")?);
        line.after("Epoch")?;
        self.state.features.insert(name.text.to_owned(), level.value());
        Some(())
    }

    fn heading_or_other(&mut self, line: OutputLine<'t>) {
        if let Some(section) = configs::heading(line, self.state) {
            self.section = Some(section);
            self.has_answer |= !matches!(section, ConfigsSection::Other);
        } else if self.others.len() < MOST_OTHER_LINES {
            self.others.push((line.text, line.span()));
        }
    }

    fn finish(self) {
        let failure = flaw::failure(&self.others, self.has_answer);
        let cut = self.cut.or(self.open_status).map(|span| CUT.at(span));
        let start = Span::new(self.whole.file, 0..0);

        let flaw = match failure.or(cut) {
            Some(flaw) => flaw,
            None if self.has_answer => return,
            None if self.others.is_empty() => EMPTY.at(start),
            None => FOREIGN.at(start),
        };
        self.state.flaws.push(flaw);

        // The tool prints a heading before it asks, so the last one says nothing.
        match self.section {
            Some(ConfigsSection::Topic(name)) => self.state.topic(name.text, name.span()).own = None,
            Some(ConfigsSection::Defaults) => self.state.has_all_defaults = false,
            _ => {}
        }
    }
}
