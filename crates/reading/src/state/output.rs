//! Reads files with saved output line by line, and passes each line to the parser for its tool.
//!
//! Each line shows which tool printed it, so file names do not matter. One file may contain several outputs, prompts and log lines.

use super::configs::{self, ConfigsSection};
use super::facts::ClusterState;
use super::flaw::{self, EMPTY, NUL_BYTES, StateFlaw, TRUNCATED, TruncatedOutput, UNRECOGNISED};
use super::slice::OutputSlice;
use super::{quorum, topics};
use crate::hash::HashSet;
use crate::source::{FileId, Sources, Span, without_byte_order_mark};

/// How many unrecognised lines of a file are searched for an error message.
const MAX_UNRECOGNISED_LINES: usize = 10_000;

/// Parses the `files` with the saved output for one cluster.
pub fn parse(sources: &Sources, files: &[FileId]) -> ClusterState {
    let mut state = ClusterState::default();
    for &file in files {
        let source = sources.file(file);
        if source.content().looks_like_unmarked_utf16() {
            state.flaws.push(NUL_BYTES.flaw_at(Span::new(file, 0..0)));
            continue;
        }
        FileParser::new(OutputSlice { text: source.as_str(), file, start: 0 }, &mut state).parse();
    }
    configs::check_brokers(&mut state);
    topics::check_partitions(&mut state);

    // Keep only the first flaw of each file, which explains the others.
    let mut flawed_files = HashSet::default();
    state.flaws.retain(|flaw| flawed_files.insert(flaw.span.file));
    state
}

/// Adds the facts in one file to a [`ClusterState`].
struct FileParser<'t> {
    content: OutputSlice<'t>,
    state: &'t mut ClusterState,
    /// The section that the latest heading of `kafka-configs` has opened.
    section: Option<ConfigsSection<'t>>,
    /// The value of the latest `LeaderId` line.
    leader: Option<i32>,
    /// The first line of a quorum status whose last line has not been read yet.
    unfinished_status: Option<Span>,
    /// Whether the file has a line with a tool's results, as opposed to prompts, logs and errors.
    has_results: bool,
    /// The label of the first line that is truncated.
    first_truncation: Option<Span>,
    unrecognised_lines: Vec<(&'t str, Span)>,
}

impl<'t> FileParser<'t> {
    fn new(content: OutputSlice<'t>, state: &'t mut ClusterState) -> FileParser<'t> {
        FileParser {
            content,
            state,
            section: None,
            leader: None,
            unfinished_status: None,
            has_results: false,
            first_truncation: None,
            unrecognised_lines: Vec::new(),
        }
    }

    fn parse(mut self) {
        let lines =
            self.content.text.split(['\n', '\r']).map(|line| without_byte_order_mark(line).trim_end());
        let mut lines = lines.filter(|line| !line.is_empty()).peekable();

        while let Some(indented_line) = lines.next() {
            let line = self.content.subslice(indented_line.trim_start());
            let result = match self.section {
                Some(section) if configs::starts_entry(indented_line) => {
                    configs::advance_to_last_line(indented_line, &mut lines)
                        .and_then(|last_line| self.parse_config_entry(line, last_line, section))
                }
                _ => self.parse_line(line),
            };
            if result.is_err() {
                let label = line.take_while(|c| !matches!(c, ':' | '='));
                self.first_truncation.get_or_insert(label.span());
            }
        }

        if let Some(flaw) = self.find_flaw() {
            self.state.flaws.push(flaw);
            self.distrust_last_section();
        }
    }

    /// Parses the entry of `kafka-configs` that reaches from `first_line` to `last_line`.
    fn parse_config_entry(
        &mut self,
        first_line: OutputSlice<'t>,
        last_line: &'t str,
        section: ConfigsSection<'t>,
    ) -> Result<(), TruncatedOutput> {
        let span = first_line.span().cover(self.content.subslice(last_line.trim_start()).span());
        let entry = self.content.text.get(span.range()).ok_or(TruncatedOutput)?;
        configs::record_entry(self.content.subslice(entry), section, self.state)
    }

    /// Parses a line according to the label before its first colon.
    fn parse_line(&mut self, line: OutputSlice<'t>) -> Result<(), TruncatedOutput> {
        let label = line.text.split_once(':').map_or("", |(label, _)| label);
        let result = match label {
            "Topic" => topics::record_line(line, self.state),
            "Feature" => self.record_feature(line),
            // `kafka-cluster cluster-id` prints this label.
            "Cluster ID" => quorum::record_cluster_id(line, self.state),
            "ClusterId" => self.start_quorum_status(line),
            "LeaderId" => {
                self.leader = line.word_after(":").and_then(|id| id.text.parse().ok());
                Ok(())
            }
            "CurrentVoters" => quorum::record_voters(line, self.leader, self.state),
            "CurrentObservers" | "Observers" => {
                self.unfinished_status = None;
                quorum::record_observers(line, self.state)
            }
            _ => {
                self.parse_unlabelled_line(line);
                return Ok(());
            }
        };
        self.has_results = true;
        result
    }

    /// Parses the `ClusterId` line, with which the status of the quorum starts.
    fn start_quorum_status(&mut self, line: OutputSlice<'t>) -> Result<(), TruncatedOutput> {
        self.unfinished_status = Some(line.span());

        // If the file ends here, the id may be truncated, and would look like the id of another cluster.
        if line.span().end >= self.content.span().end {
            return Err(TruncatedOutput);
        }
        quorum::record_cluster_id(line, self.state)
    }

    /// Records the finalized level in a line of `kafka-features describe`.
    fn record_feature(&mut self, line: OutputSlice<'t>) -> Result<(), TruncatedOutput> {
        let name = line.word_after("Feature:").ok_or(TruncatedOutput)?;
        let level = line.word_after("FinalizedVersionLevel:").ok_or(TruncatedOutput)?;
        // The epoch follows the level, and so shows that the level is complete.
        if !line.text.contains("Epoch") {
            return Err(TruncatedOutput);
        }

        self.state.features.insert(name.text.to_owned(), level.to_value());
        Ok(())
    }

    /// Opens a section if `line` is a heading of `kafka-configs`, or else keeps the line as a possible error message.
    fn parse_unlabelled_line(&mut self, line: OutputSlice<'t>) {
        if let Some(section) = configs::open_section(line, self.state) {
            self.section = Some(section);
            self.has_results |= !matches!(section, ConfigsSection::Other);
        } else if self.unrecognised_lines.len() < MAX_UNRECOGNISED_LINES {
            self.unrecognised_lines.push((line.text, line.span()));
        }
    }

    /// Returns what is wrong with the file, once all its lines have been read.
    fn find_flaw(&self) -> Option<StateFlaw> {
        let failure = if self.has_results {
            flaw::find_failure_beside_results(&self.unrecognised_lines)
        } else {
            flaw::find_failure_without_results(&self.unrecognised_lines)
        };
        if failure.is_some() {
            return failure;
        }

        if let Some(span) = self.first_truncation.or(self.unfinished_status) {
            return Some(TRUNCATED.flaw_at(span));
        }
        if self.has_results {
            return None;
        }
        let cause = if self.unrecognised_lines.is_empty() { EMPTY } else { UNRECOGNISED };
        Some(cause.flaw_at(Span::new(self.content.file, 0..0)))
    }

    /// Stops treating the last section of a flawed file as complete.
    ///
    /// `kafka-configs` prints a heading before it sends the request, so the section may lack entries because that request failed.
    fn distrust_last_section(&mut self) {
        match self.section {
            Some(ConfigsSection::Topic(name)) => {
                self.state.topic_or_insert(name.text, name.span()).overrides = None
            }
            Some(ConfigsSection::Defaults) => self.state.has_all_defaults = false,
            _ => {}
        }
    }
}
