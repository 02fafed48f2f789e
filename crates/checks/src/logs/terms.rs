//! The settings, addresses and paths that a line of a log may share with a finding.

use super::entries::{split_name, without_colours};
use crate::base::diagnostic::Diagnostic;
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::{Sources, Span, path};

/// In a log, the word after one of these is a host, even without a port.
const BEFORE_HOST: [&str; 5] = ["UnknownHostException", "ENOTFOUND", "EAI_AGAIN", "resolve", "lookup"];

/// Smaller numbers are rather ids, counts or times.
const FIRST_PORT: u16 = 1024;

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum LogTerm {
    /// A key, also if it was written as a variable.
    Setting(String),
    Address(String, u16),
    Path(String),
    Host(String),
    Port(u16),
}

pub(super) fn of_line(line: &str) -> Vec<LogTerm> {
    let line = without_colours(line);
    let text = split_name(&line).map_or(&*line, |(_, text)| text);

    let mut terms = Vec::new();
    let mut before = "";
    for word in words(text) {
        if BEFORE_HOST.iter().any(|sign| before.ends_with(sign)) {
            terms.extend(word.split(':').next().map(host));
        }
        before = word;

        add_addresses(word, &mut terms);
        // A key such as `listeners` is also an ordinary word.
        terms.extend(word.split(':').filter(|part| part.contains(['.', '_'])).map(setting));
        // What is wrong with a folder shows in the files below it.
        let folders = paths(word).flat_map(path::upwards).filter(|folder| folder.len() > 1);
        terms.extend(folders.map(|folder| LogTerm::Path(folder.to_owned())));
    }
    distinct(terms)
}

/// Whether the line says that a name was not found.
pub(super) fn names_unknown_host(line: &str) -> bool {
    BEFORE_HOST.iter().any(|sign| line.contains(sign))
}

/// Its key, and what the `sources` have at its places.
pub(super) fn of_finding(finding: &Diagnostic, sources: Option<&Sources>) -> Vec<LogTerm> {
    let mut terms = Vec::from_iter(finding.keys.first().map(|key| setting(key)));
    terms.extend(finding.nodes.iter().map(|node| host(path::file_name(node))));
    let Some(sources) = sources else { return terms };

    for (label, _) in finding.labels().filter(|(label, _)| !sources.is_whole_file(label.span)) {
        let text = sources.text(whole_words(label.span, sources));
        for word in words(&text) {
            add_addresses(word, &mut terms);
            terms.push(host(word));
            terms.extend(paths(word).map(|path| LogTerm::Path(path.to_owned())));
            if label.span == finding.primary.span && without_prefix(word).is_some() {
                terms.extend(word.split(':').next().map(setting));
            }
        }
    }
    distinct(terms)
}

/// A label may only mark the host of an address, or its port.
fn whole_words(span: Span, sources: &Sources) -> Span {
    let (bytes, range) = (sources.file(span.file).bytes(), span.range());
    let is_inside = |byte: &&u8| is_in_word(char::from(**byte));
    let before = bytes.get(..range.start).unwrap_or_default().iter().rev().take_while(is_inside).count();
    let after = bytes.get(range.end..).unwrap_or_default().iter().take_while(is_inside).count();
    Span::new(span.file, range.start - before..range.end + after)
}

fn is_in_word(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || matches!(sign, '.' | '_' | '-' | '/' | ':')
}

/// Encoded data is not a word: it is longer than any path that Linux accepts.
fn words(text: &str) -> impl Iterator<Item = &str> {
    const LONGEST_PATH: usize = 4096;
    let all = text.split(|sign| !is_in_word(sign)).map(|word| word.trim_end_matches(['.', ':']));
    all.filter(|word| (1..=LONGEST_PATH).contains(&word.len()))
}

/// Reads `bus:9092`, `SSL://bus:9092/1`, Java's `bus/10.0.0.1:9092`, and a port alone.
fn add_addresses(word: &str, terms: &mut Vec<LogTerm>) {
    let mut before = "";
    for part in word.split(':') {
        let hosts = std::mem::replace(&mut before, part).split('/');
        let digits = part.split('/').next().unwrap_or(part);
        let Ok(port @ FIRST_PORT..) = digits.parse::<u16>() else { continue };

        terms.push(LogTerm::Port(port));
        for name in hosts.filter(|name| name.contains(|sign: char| !sign.is_ascii_digit())) {
            terms.extend([host(name), LogTerm::Address(plain_host(name), port)]);
        }
    }
}

fn paths(word: &str) -> impl Iterator<Item = &str> {
    let absolute = word.split(':').filter(|part| part.starts_with('/') && !part.starts_with("//"));
    absolute.map(|path| path.trim_end_matches('/'))
}

fn setting(name: &str) -> LogTerm {
    LogTerm::Setting(without_prefix(name).unwrap_or(name).to_ascii_lowercase().replace('_', "."))
}

fn host(name: &str) -> LogTerm {
    LogTerm::Host(plain_host(name))
}

/// Many clients only log what `localhost` resolves to.
fn plain_host(name: &str) -> String {
    if name == "127.0.0.1" { "localhost".to_owned() } else { name.to_ascii_lowercase() }
}
