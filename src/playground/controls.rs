//! The buttons in a report. The page acts on their `data-` attributes.

use serde_json::{Value, json};

use crate::output::html::HtmlControls;
use crate::output::xml::{escape, text};
use kraftlint_checks::diagnostic::code::META;
use kraftlint_checks::diagnostic::{Code, Diagnostic};
use kraftlint_reading::source::{Sources, Span, fs};

pub(super) struct Buttons<'s> {
    /// `None` if the report is not about the files in the editor.
    sources: Option<&'s Sources>,
}

impl<'s> Buttons<'s> {
    pub(super) const ONLY_RULES: Buttons<'static> = Buttons { sources: None };

    pub(super) fn new(sources: &'s Sources) -> Buttons<'s> {
        Buttons { sources: Some(sources) }
    }
}

impl HtmlControls for Buttons<'_> {
    fn place(&self, name: String, span: Span) -> String {
        match self.sources {
            Some(sources) if fs::is_file(sources.name(sources.origin(span).file)) => {
                link("place", &place(sources, span).to_string(), &name)
            }
            _ => name,
        }
    }

    fn starts_with_findings(&self) -> bool {
        true
    }

    fn advice(&self, blocks: String) -> String {
        advice(&blocks)
    }

    fn footer(&self, first: &Diagnostic, others: &[&Diagnostic]) -> String {
        let fixable = [first].into_iter().chain(others.iter().copied()).filter(|d| !d.fixes.is_empty());
        let fingerprints = Vec::from_iter(fixable.map(|d| d.fingerprint.to_string())).join(" ");
        let fix = match self.sources.is_some() && !fingerprints.is_empty() {
            true => format!("<button data-fix=\"{fingerprints}\">Show the fix</button> "),
            false => String::new(),
        };
        let id = first.code.id();
        format!("<p>{fix}{}</p>", link("rule", id, &format!("{id} {}", text(first.rule_name()))))
    }
}

fn link(action: &str, value: &str, html: &str) -> String {
    format!("<button class=\"link\" data-{action}=\"{}\">{html}</button>", escape(value))
}

pub(super) fn place(sources: &Sources, span: Span) -> Value {
    let span = sources.origin(span);
    let file = sources.file(span.file);
    json!({ "file": file.name(), "start": file.position(span.start), "end": file.position(span.end) })
}

pub(super) fn code(id: &str) -> Option<Code> {
    META.iter().find(|meta| meta.id == id).map(|meta| meta.code)
}

/// Links the rules that `html` names.
pub(super) fn advice(html: &str) -> String {
    let mut result = String::new();
    let mut verbatim = 0;
    // All text is escaped, so each `<` starts a tag.
    for (tag, words) in html.split('<').filter_map(|piece| piece.split_once('>')) {
        match tag.split(' ').next() {
            Some("pre" | "a" | "button") => verbatim += 1,
            Some("/pre" | "/a" | "/button") => verbatim -= 1,
            _ => {}
        }

        result += &format!("<{tag}>");
        if verbatim > 0 {
            result += words;
        } else {
            result += &with_rule_links(words);
        }
    }
    result
}

fn with_rule_links(words: &str) -> String {
    let mut html = String::new();
    for piece in words.split_inclusive(|sign: char| !sign.is_alphanumeric()) {
        let (word, sign) = piece.split_at(piece.trim_end_matches(|sign: char| !sign.is_alphanumeric()).len());
        if word.starts_with("KL") && code(word).is_some() {
            let before = html.trim_end_matches("kraftlint explain ").len();
            let title = html.split_off(before) + word;
            html.extend([&link("rule", word, &title), sign]);
        } else {
            html += piece;
        }
    }
    html
}
