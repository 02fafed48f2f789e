//! Applies filters such as `grep` and `cut` to the lines that `env` prints. The results keep their spans.

use super::sed::{self, LinePosition, SedCall, SedCommands};
use kraftlint_reading::text::Text;
use regex::Regex;

/// The work budget of `sed`, which is enough for a few commands on one line.
const SED_BUDGET: usize = 50_000;

/// A command of a pipeline that handles each line independently.
pub(super) enum LineFilter<'w> {
    /// `sort`, which is treated as passing all lines through, since the order of variables is undefined anyway.
    PassThrough,
    /// `cut -d= -f1` or `awk -F= '{print $1}'`, which print the names of the variables.
    Names,
    Grep {
        pattern: Regex,
        output: GrepOutput,
    },
    Sed(SedCommands<'w>),
    /// `sed -n 's/PATTERN//p'`
    RemoveMatch(Regex),
}

impl<'w> LineFilter<'w> {
    /// Parses the words of `command`. Returns `None` unless it is a supported filter.
    pub(super) fn parse(command: &[&'w Text]) -> Option<LineFilter<'w>> {
        let words: Vec<&str> = command.iter().map(|word| word.known_str()).collect::<Option<_>>()?;
        let last = command.last()?;
        match words.as_slice() {
            ["sort"] | ["sort", "-u"] => Some(LineFilter::PassThrough),
            ["cut" | "awk", options @ ..] => {
                // Without spaces, `-d = -f 1` and `-d= -f1` are the same text.
                let options = options.concat().replace(' ', "");
                matches!(options.as_str(), "-d=-f1" | "-f1-d=" | "-F={print$1}").then_some(LineFilter::Names)
            }
            [program @ ("grep" | "egrep"), options @ .., _] => parse_grep(options, last, *program == "egrep"),
            ["sed", "-n", script] => {
                let pattern =
                    script.strip_prefix("s/")?.strip_suffix("//p").filter(|text| !text.contains('/'))?;
                let start = "s/".len();
                let pattern = last.slice().range(start..start + pattern.len());
                sed::regex_without_alternatives(pattern, false).map(LineFilter::RemoveMatch)
            }
            ["sed", ..] => {
                let (sed, mut work) = (SedCall::new(command.get(1..)?), SED_BUDGET);
                let commands = sed.compile(&mut work)?;
                sed.is_stream_filter().then_some(LineFilter::Sed(commands))
            }
            _ => None,
        }
    }

    /// Returns what the filter prints for `lines`, or `None` if that is unknown or longer than the input.
    pub(super) fn apply(&mut self, lines: &[Text]) -> Option<Vec<Text>> {
        let mut printed = Vec::new();
        for line in lines {
            self.print(line, &mut printed)?;
        }
        // Lines that grow could double with each further filter.
        let size = |lines: &[Text]| lines.iter().map(|line| line.as_str().len()).sum::<usize>();
        (size(&printed) <= size(lines)).then_some(printed)
    }

    /// Adds the output for one line to `out`. Returns `None` if the output is unknown.
    fn print(&mut self, line: &Text, out: &mut Vec<Text>) -> Option<()> {
        let (text, whole) = (line.as_str(), line.slice());
        match self {
            LineFilter::PassThrough => out.push(line.clone()),
            LineFilter::Names => out.push(whole.split(b'=').next()?.to_text()),
            LineFilter::Grep { pattern, .. } | LineFilter::RemoveMatch(pattern)
                if whole.has_hole() && depends_on_value(pattern) =>
            {
                return None;
            }
            LineFilter::Grep { pattern, output } => match (*output, pattern.is_match(text)) {
                (GrepOutput::Matching, true) | (GrepOutput::NonMatching, false) => out.push(line.clone()),
                (GrepOutput::MatchedParts, true) => {
                    let parts = pattern.find_iter(text).filter(|part| !part.is_empty());
                    out.extend(parts.map(|part| whole.range(part.range()).to_text()));
                }
                _ => {}
            },
            LineFilter::RemoveMatch(pattern) => {
                if let Some(part) = pattern.find(text) {
                    let mut rest = whole.range(0..part.start()).to_text();
                    rest.push(whole.range(part.end()..text.len()));
                    out.push(rest);
                }
            }
            LineFilter::Sed(commands) => {
                let (mut edited, mut work) = (Text::empty_at(line.place()), SED_BUDGET);
                commands.cycle(whole, LinePosition::Inner, &mut work, &mut edited)?;
                let lines = edited.slice().split(b'\n').filter(|line| !line.is_empty());
                out.extend(lines.map(|line| line.to_text()));
            }
        }
        Some(())
    }
}

/// What `grep` prints.
#[derive(Clone, Copy)]
pub(super) enum GrepOutput {
    Matching,
    /// `grep -v`
    NonMatching,
    /// `grep -o`: only the matching parts.
    MatchedParts,
}

/// Parses a call of `grep` whose options are at most `-E`, `-e`, and one of `-v` and `-o`.
fn parse_grep<'w>(options: &[&str], pattern: &Text, is_extended: bool) -> Option<LineFilter<'w>> {
    let letters: String = options.iter().map(|word| word.strip_prefix('-')).collect::<Option<_>>()?;
    let is_extended = is_extended || letters.contains('E');
    let output = match letters.replace(['E', 'e'], "").as_str() {
        "" => GrepOutput::Matching,
        "v" => GrepOutput::NonMatching,
        "o" => GrepOutput::MatchedParts,
        _ => return None,
    };
    let pattern = match output {
        GrepOutput::MatchedParts => sed::regex_without_alternatives(pattern.slice(), is_extended)?,
        GrepOutput::Matching | GrepOutput::NonMatching => {
            sed::undelimited_regex(pattern.slice(), is_extended)?
        }
    };
    Some(LineFilter::Grep { pattern, output })
}

/// Returns `true` if `pattern` continues after a `=`, as `=$` does, so that a match depends on the variable's value.
///
/// A `=` that ends a class, an alternative or a group, as in `[^=]`, does not count.
fn depends_on_value(pattern: &Regex) -> bool {
    pattern.as_str().split('=').skip(1).any(|rest| !rest.is_empty() && !rest.starts_with([']', '|', ')']))
}
