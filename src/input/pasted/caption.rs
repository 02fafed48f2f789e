//! What the lines above a piece say about it: its host, its file, and the command that has printed it.

use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::shape::{LineShape, PROMPT};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::distinct;

/// Lines further up, and longer ones, are about something else.
const MOST_LINES: usize = 40;
const MOST_SENTENCES: usize = 3;
const LONGEST_LINE: usize = 400;

static ADDRESS: LazyPattern = LazyPattern::new(r"(?:\d@|[A-Z]://)(\w[\w.-]*):[\d$]");
static WORD: LazyPattern = LazyPattern::new(r"\w(?:[\w.-]*\w)?");
static NUMBERED: LazyPattern = LazyPattern::new(
    r"(?i-u)\b((?:(?:node|broker|controller|server|host|vm)[ _-]?|kafka[_-]?)\d{1,3})\b(?u:$|[^.]|\.$|\. )",
);
static REMOTE: LazyPattern =
    LazyPattern::new(r"\b(?:ssh|docker exec|kubectl exec) (?:-[a-zA-Z]+ )*(?:[\w.-]+@)?(\w[\w.-]*)");
pub(super) static FILE: LazyPattern = LazyPattern::new(
    r"((?:[\w./\\~$-]*\w\.(?:properties|ya?ml|service|sh)|[\w./-]*\.env))\b(?:$|[^.]|\.$|\. )",
);
static PRINTS_ALL: LazyPattern =
    LazyPattern::new(r#"\b(?:cat|tee|nl|Get-Content)\b|grep (?:-\w+ )*(?:-\w*v|["']?\^\[)"#);
static PRINTS_PART: LazyPattern = LazyPattern::new(
    r#"grep (?:-[^v ]+ )*["']?\^?[\w(]|\b(?:head|tail) -(?:n ?)?\d|sed -n|findstr|Select-String"#,
);
static TEMPLATE: LazyPattern = LazyPattern::new(r"\.properties\.(?:template|tpl|tmpl|in)\b");
/// Kafka comes with these files.
static OPENS_SAMPLE: LazyPattern = LazyPattern::new(
    r#"\b(?:[gn]?vim?|nano|pico|micro|emacs|(?:g|mc|sudo)edit|code|notepad(?:\.exe)?|EDITOR) +(?:[-+]\w+ +)*["']?(?:\S*[/\\])?(?:server|broker|controller)\.properties"#,
);

#[derive(Debug, Clone, Default)]
pub(super) struct Caption<'t> {
    pub(super) host: Option<String>,
    /// The nearest first.
    pub(super) files: Vec<&'t str>,
    pub(super) printed: Option<PrintedExtent>,
    /// An editor opens one of Kafka's samples.
    pub(super) opens_sample: bool,
    /// It names a template.
    pub(super) is_template: bool,
}

/// How much of a file a command prints.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum PrintedExtent {
    All,
    Part,
}

/// The hosts in listeners and voter lists, but not those that every machine has.
pub(super) fn hosts_in(text: &str) -> impl Iterator<Item = &str> {
    ADDRESS.groups(text).filter(|host| !address::stays_on_machine(host) && !address::is_wildcard(host))
}

/// The hosts that the settings of a text name.
pub(super) struct NamedHosts<'t>(HashSet<&'t str>);

impl<'t> NamedHosts<'t> {
    pub(super) fn new(text: &'t str) -> NamedHosts<'t> {
        let mut hosts = HashSet::default();
        for host in hosts_in(text) {
            hosts.insert(host);
            hosts.extend(host.split('.').next().filter(|_| !address::is_ip(host)));
        }
        hosts.retain(|host| !["kafka", "broker", "controller", "server", "host", "your"].contains(host));
        NamedHosts(hosts)
    }

    /// The caption that the lines `above` give to a piece with this `first` line.
    pub(super) fn caption(&self, above: &[PastedLine<'t>], first: &PastedLine<'t>) -> Caption<'t> {
        let is_telling = |line: &&PastedLine<'_>| {
            line.text.len() <= LONGEST_LINE
                && (line.shape == LineShape::Banner
                    || line.shape != LineShape::Fence && line.text.contains(char::is_alphanumeric))
        };
        let mut sentences = 0;
        let near = above.iter().rev().take(MOST_LINES).filter(is_telling).take_while(|line| {
            sentences += usize::from(line.shape != LineShape::Comment);
            sentences <= MOST_SENTENCES
        });
        let mut near = Vec::from_iter(near);
        let command = near.iter().find(|line| line.shape != LineShape::Comment || printed_by(line).is_some());
        let printed = command.and_then(|line| printed_by(line));

        let source = PastedLine { text: first.source, shape: LineShape::Prose, ..*first };
        near.insert(0, &source);
        let files = Vec::from_iter(near.iter().filter_map(|line| only(FILE.groups(line.text))));
        let host = match first.source {
            host if !host.is_empty() && !FILE.is_match(host) => {
                Some(host.trim_start_matches(['.', '/']).replace('/', "-"))
            }
            _ => near.iter().map(|line| self.named_in(line)).find(|hosts| !hosts.is_empty()).and_then(only),
        };
        let opens_sample = near.iter().any(|line| OPENS_SAMPLE.is_match(line.text));
        Caption {
            host,
            files,
            opens_sample,
            is_template: near.iter().any(|line| TEMPLATE.is_match(line.text)),
            printed: printed.or((!first.source.is_empty()).then_some(PrintedExtent::Part)),
        }
    }

    pub(super) fn named_in(&self, line: &PastedLine<'_>) -> Vec<String> {
        if line.text.len() > LONGEST_LINE || matches!(line.shape, LineShape::Command | LineShape::Variable) {
            return Vec::new();
        }
        if let Some(host) = REMOTE.group(line.text).or_else(|| PROMPT.group(line.text)) {
            return vec![host.to_owned()];
        }

        let words = WORD.find_iter(line.text).map(|word| word.as_str());
        let known = Vec::from_iter(words.filter(|word| self.0.contains(word)).map(str::to_owned));
        match line.text.contains("://") || line.text.contains('@') {
            true => Vec::new(),
            false if known.is_empty() => {
                NUMBERED.groups(line.text).map(|name| name.to_lowercase().replace(' ', "")).collect()
            }
            false => known,
        }
    }
}

fn printed_by(line: &PastedLine<'_>) -> Option<PrintedExtent> {
    if PRINTS_PART.is_match(line.text) {
        return Some(PrintedExtent::Part);
    }
    (line.shape == LineShape::Banner || PRINTS_ALL.is_match(line.text)).then_some(PrintedExtent::All)
}

/// Is it a comment that only names a file?
pub(super) fn is_file_label(line: &PastedLine<'_>) -> bool {
    static LABEL: LazyPattern = LazyPattern::new(
        r"^[\s#=*-]*(?:(?:cat|vim?|\S+:|\S*\d) +)?[\w./~-]*\.(?:properties|ya?ml|env)(?:$|[\s:])",
    );
    line.shape == LineShape::Comment && LABEL.is_match(line.text) && WORD.find_iter(line.text).count() <= 8
}

/// A line that names several says nothing about one piece.
pub(super) fn only<T: Ord>(names: impl IntoIterator<Item = T>) -> Option<T> {
    let mut names = distinct(names);
    names.pop().filter(|_| names.is_empty())
}
