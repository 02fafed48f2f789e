//! Finds the rules behind what a log shows. Their pages have the log lines in double backticks or in `text` blocks; `build.rs` collects them.
//!
//! Only letters are compared. So numbers, quotes, line breaks, timestamps and colours make no difference.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::diagnostic::code::{Code, META};
use memchr::memmem;

/// The longest text, in letters, that `…` in a log line of a page stands for.
const LONGEST_GAP: usize = 200;

/// A part of a log line must have this many letters to be recognised by itself.
const FEWEST: usize = 12;

/// A line of a log that the pages of rules have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KnownLine {
    /// Its number in the log, from 0.
    pub number: usize,
    /// The rules, by code.
    pub rules: Vec<Code>,
}

/// The lines of `log` that are known, in order. What is repeated is reported once.
pub fn known_lines(log: &str) -> Vec<KnownLine> {
    let log = Letters::of(log);
    let lines = META.iter().flat_map(|meta| meta.log.iter().map(|line| (*line, meta.code)));
    let found: Vec<_> = lines.filter_map(|(line, code)| Some((log.find(line)?, code))).collect();
    // Of two texts at one place, the longer one says more.
    let is_part = |(range, _): &&(Range<usize>, Code)| {
        let is_around = |other: &Range<usize>| other.start <= range.start && range.end <= other.end;
        found.iter().any(|(other, _)| other.len() > range.len() && is_around(other))
    };
    let mut rules: BTreeMap<usize, Vec<Code>> = BTreeMap::new();
    for (range, code) in found.iter().filter(|one| !is_part(one)) {
        let rules = rules.entry(log.line_of(range.start)).or_default();
        if !rules.contains(code) {
            rules.push(*code);
        }
    }
    rules.into_iter().map(|(number, rules)| KnownLine { number, rules }).collect()
}

/// The letters of a log, in lower case.
struct Letters {
    text: String,
    /// The letters before each line.
    lines: Vec<usize>,
}

impl Letters {
    fn of(log: &str) -> Letters {
        let mut letters = Letters { text: String::with_capacity(log.len()), lines: Vec::new() };
        for line in log.lines() {
            letters.lines.push(letters.text.len());
            push_letters(without_container(line), &mut letters.text);
        }
        letters
    }

    /// Where the log has `line` of a page, or most of it.
    fn find(&self, line: &str) -> Option<Range<usize>> {
        let parts: Vec<String> = line.split('…').map(letters).filter(|part| !part.is_empty()).collect();
        let (first, rest) = parts.split_first()?;
        let enough = enough(line);
        let seed = first.get(..first.len().min(FEWEST))?;
        let mut from = 0;
        while let Some(start) =
            memmem::find(self.text.get(from..)?.as_bytes(), seed.as_bytes()).map(|at| from + at)
        {
            let (mut end, mut same) = (start, 0);
            for part in std::iter::once(first).chain(rest) {
                let Some(next) = self.next(part, end, if end == start { 0 } else { LONGEST_GAP }) else {
                    break;
                };
                same += next.len();
                end = next.end;
                if next.len() < part.len() {
                    break;
                }
            }
            if same >= enough {
                return Some(start..end);
            }
            from = start + 1;
        }
        let is_part = self.text.len() >= FEWEST && parts.iter().any(|part| part.contains(&self.text));
        is_part.then_some(0..self.text.len())
    }

    /// Where `part` begins after at most `gap` letters, as far as the log has it.
    fn next(&self, part: &str, from: usize, gap: usize) -> Option<Range<usize>> {
        let seed = part.get(..part.len().min(FEWEST))?;
        let most = (from + gap + seed.len()).min(self.text.len());
        let start = from + self.text.get(from..most)?.find(seed)?;
        let same = self.text.get(start..)?.bytes().zip(part.bytes()).take_while(|(a, b)| a == b).count();
        Some(start..start + same)
    }

    fn line_of(&self, letter: usize) -> usize {
        self.lines.partition_point(|start| *start <= letter).saturating_sub(1)
    }
}

/// How many letters of `line` a log must have: people copy a part of it. The name of an exception is enough.
fn enough(line: &str) -> usize {
    let name = line.split(':').next().filter(|name| name.ends_with("Exception")).map(letters);
    let all: usize = line.split('…').map(|part| letters(part).len()).sum();
    name.map_or(all, |name| name.len()).min((all * 3).div_ceil(5).max(all.min(2 * FEWEST)))
}

fn letters(text: &str) -> String {
    let mut out = String::new();
    push_letters(text, &mut out);
    out
}

/// Appends the letters of `text`, without those of colours (`ESC [ 3 1 m`).
fn push_letters(text: &str, out: &mut String) {
    let mut parts = text.split("\x1b[");
    let plain = parts.next().into_iter();
    let colored =
        parts.map(|part| part.split_once(|c: char| c.is_ascii_alphabetic()).map_or("", |(_, rest)| rest));
    for part in plain.chain(colored) {
        out.extend(part.chars().filter(char::is_ascii_alphabetic).map(|c| c.to_ascii_lowercase()));
    }
}

/// `line` without the name that Compose puts before it: `kafka-1  | `.
fn without_container(line: &str) -> &str {
    let is_name = |name: &str| {
        let name = name.trim_end();
        !name.is_empty() && !name.contains(|c: char| c.is_whitespace())
    };
    line.split_once('|').filter(|(name, _)| is_name(name)).map_or(line, |(_, rest)| rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rules(log: &str) -> Vec<Code> {
        known_lines(log).into_iter().flat_map(|line| line.rules).collect()
    }

    #[test]
    fn a_line_is_known_however_it_was_copied() {
        let lines = [
            "Unable to register broker 7 because the controller returned error DUPLICATE_BROKER_REGISTRATION",
            "kafka-1  | [2026-01-02 03:04:05,678] ERROR [BrokerLifecycleManager id=7] Unable to register broker 7 because the \
             controller returned error DUPLICATE_BROKER_REGISTRATION (kafka.server.BrokerLifecycleManager)",
            "\u{1b}[36mkafka-1  |\u{1b}[0m Unable to register \u{1b}[31mbroker\u{1b}[0m 7 because the controller returned error \
             DUPLICATE_BROKER_REGISTRATION",
            "kafka-1  | Unable to register broker 7 beca\nkafka-1  | use the controller returned error DUPLICATE_BROKER_REGISTRATION",
            "the controller returned error DUPLICATE_BROKER_REG",
        ];
        for line in lines {
            assert_eq!(rules(line), [Code::KL101, Code::KL608], "{line}");
        }
    }

    #[test]
    fn a_longer_line_says_more() {
        assert!(rules("UnknownHostException: kafka").len() > 1);
        assert_eq!(rules("INCONSISTENT_VOTER_SET"), [Code::KL116]);
        assert_eq!(rules("all is well here, and no error was found"), []);
    }

    #[test]
    fn every_line_of_a_page_leads_to_its_rule() {
        for meta in META {
            for line in meta.log {
                assert!(rules(&line.replace('…', " x1 ")).contains(&meta.code), "{}: {line}", meta.id);
            }
        }
    }
}
