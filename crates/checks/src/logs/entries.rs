//! Splits a log by container, and each part into entries: a line with a level, and the lines that follow it, such as a stack trace.

use kraftlint_reading::words::starts_with_any;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The level and the time are among the first bytes of a line.
const HEAD: usize = 200;

/// How serious a program takes an entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LogLevel {
    Info,
    Warning,
    /// The entry does not say, like the message of a script.
    Unstated,
    Error,
}

#[derive(Debug)]
pub(super) struct LogEntry {
    pub(super) level: LogLevel,
    /// In seconds since midnight.
    pub(super) time: Option<u32>,
    /// The number of its first line in the log, from 0.
    pub(super) line: usize,
    /// The letters of its container before it.
    pub(super) start: usize,
}

/// What one container has logged.
#[derive(Debug, Default)]
pub(super) struct ContainerLog {
    /// All of its letters, in lower case.
    pub(super) letters: String,
    pub(super) entries: Vec<LogEntry>,
    /// For each of its lines, the letters before it and its number in the log.
    lines: Vec<(usize, usize)>,
}

impl ContainerLog {
    /// The index of the entry that has this letter.
    pub(super) fn entry_at(&self, letter: usize) -> usize {
        self.entries.partition_point(|entry| entry.start <= letter).saturating_sub(1)
    }

    /// The letters up to the end of an entry.
    pub(super) fn end_of(&self, entry: usize) -> usize {
        self.entries.get(entry + 1).map_or(self.letters.len(), |next| next.start)
    }

    /// The number of the line that has this letter.
    pub(super) fn line_at(&self, letter: usize) -> usize {
        let after = self.lines.partition_point(|(start, _)| *start <= letter);
        self.lines.get(after.saturating_sub(1)).map_or(0, |(_, number)| *number)
    }

    /// The numbers of the lines of an entry.
    pub(super) fn lines_of(&self, entry: usize) -> impl Iterator<Item = usize> {
        let first_line = |entry: usize| self.entries.get(entry).map_or(usize::MAX, |entry| entry.line);
        let (first, end) = (first_line(entry), first_line(entry + 1));
        let before = self.lines.partition_point(|(_, number)| *number < first);
        self.lines.iter().skip(before).map(|(_, number)| *number).take_while(move |number| *number < end)
    }

    /// Does an entry with this time come from another file, as in `cat *.log`? Then the time goes back.
    fn is_left_by(&self, entry: &LogEntry) -> bool {
        let times = entry.time.zip(self.entries.last().and_then(|last| last.time));
        times.is_some_and(|(now, before)| (3..3600).contains(&seconds(now, before)))
    }
}

pub(super) fn containers(log: &str) -> Vec<ContainerLog> {
    let (mut all, mut open) = (Vec::new(), BTreeMap::<String, ContainerLog>::new());
    for (number, line) in log.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
        let line = without_colours(line);
        let (name, text) = split_name(&line).unwrap_or(("", &line));
        let container = open.entry(name.to_owned()).or_default();

        let (head, is_first) = (text.get(..HEAD).unwrap_or(text), container.entries.is_empty());
        let level = if is_first {
            Some(level(head).unwrap_or(LogLevel::Unstated))
        } else if text.starts_with('\t') {
            None
        } else {
            level(head)
        };
        if let Some(level) = level {
            let entry = LogEntry { level, time: time(head), line: number, start: 0 };
            if container.is_left_by(&entry) {
                all.push(std::mem::take(container));
            }
            container.entries.push(LogEntry { start: container.letters.len(), ..entry });
        }

        container.lines.push((container.letters.len(), number));
        push_letters(text, &mut container.letters);
    }
    all.extend(open.into_values());
    all
}

/// From one time of day to another.
pub(super) fn seconds(from: u32, to: u32) -> u32 {
    const DAY: u32 = 24 * 3600;
    (to + DAY - from % DAY) % DAY
}

/// `line` without sequences such as `ESC [ 3 1 m`.
pub fn without_colours(line: &str) -> Cow<'_, str> {
    let Some((plain, rest)) = line.split_once("\x1b[") else { return line.into() };
    let after =
        rest.split("\x1b[").filter_map(|part| Some(part.split_once(|c: char| c.is_ascii_alphabetic())?.1));
    std::iter::once(plain).chain(after).collect()
}

/// The name that Compose (`kafka-1  | `) or kubectl (`[pod/kafka-0/kafka] `) puts before a line, and the line.
pub(super) fn split_name(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_once(if line.starts_with("[pod/") { ']' } else { '|' })?;
    let name = name.trim_end();
    let is_name = !name.is_empty() && !name.starts_with('%') && !name.contains(char::is_whitespace);
    is_name.then(|| (name, rest.strip_prefix(' ').unwrap_or(rest)))
}

fn level(line: &str) -> Option<LogLevel> {
    // librdkafka starts with the number of a syslog level.
    match line.as_bytes() {
        [b'%', b'0'..=b'3', b'|', ..] => return Some(LogLevel::Error),
        [b'%', b'4', b'|', ..] => return Some(LogLevel::Warning),
        [b'%', b'5'..=b'7', b'|', ..] => return Some(LogLevel::Info),
        _ if starts_with_any(line, &["Exception in thread", "Error:", "Error response"]) => {
            return Some(LogLevel::Error);
        }
        _ => {}
    }
    // After `=` it is a value, as in `-Dlog.level=ERROR`.
    let mut words = line.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '=' | '-' | '.'));
    let mut before = "";
    words.find_map(|word| {
        let is_value = matches!(std::mem::replace(&mut before, word), "=");
        match word {
            _ if is_value => None,
            "FATAL" | "SEVERE" | "ERROR" | "level=error" | "level=fatal" => Some(LogLevel::Error),
            "WARN" | "WARNING" | "level=warn" | "level=warning" => Some(LogLevel::Warning),
            "INFO" | "DEBUG" | "TRACE" | "level=info" | "level=debug" => Some(LogLevel::Info),
            _ => None,
        }
    })
}

/// The first `HH:MM:SS`.
fn time(line: &str) -> Option<u32> {
    let two =
        |tens: &u8, ones: &u8| Some(char::from(*tens).to_digit(10)? * 10 + char::from(*ones).to_digit(10)?);
    line.as_bytes().windows(8).find_map(|bytes| match bytes {
        [h, hh, b':', m, mm, b':', s, ss] => Some(two(h, hh)? * 3600 + two(m, mm)? * 60 + two(s, ss)?),
        _ => None,
    })
}

/// Appends the letters of `text`, in lower case.
pub(super) fn push_letters(text: &str, out: &mut String) {
    out.extend(text.bytes().filter(u8::is_ascii_alphabetic).map(|b| char::from(b.to_ascii_lowercase())));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn levels_are_read_in_the_usual_layouts() {
        for (line, wanted) in [
            ("[2026-01-02 03:04:05,678] WARN [RaftManager id=1] An ERROR came", Some(LogLevel::Warning)),
            ("2026-01-02T03:04:05Z ERROR 1 --- [main] o.a.k.c.NetworkClient : x", Some(LogLevel::Error)),
            ("%3|1767323045.678|FAIL|rdkafka#producer-1| x", Some(LogLevel::Error)),
            (r#"{"level":"INFO","message":"x"}"#, Some(LogLevel::Info)),
            ("time=03:04:05 level=error msg=x", Some(LogLevel::Error)),
            ("KAFKA_LOG4J_ROOT_LOGLEVEL=ERROR", None),
            ("Jan 02 03:04:05 a kafka[1]: metrics.recording.level = INFO", None),
            ("errorCode=UNKNOWN_SERVER_ERROR", None),
        ] {
            assert_eq!(level(line), wanted, "{line}");
        }
    }
}
