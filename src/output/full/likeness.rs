//! Which findings are one fault to a reader, and how their helps differ.

use super::super::steps::help_parts;
use crate::members::Members;
use crate::names::own_name;
use engine::diagnostic::{Diagnostic, HelpPart};
use engine::report::Report;

/// Bytes of a value that is compared with others.
const LONGEST_VALUE: usize = 200;

/// The sentences, lines and steps in the help of `other` that `first` does not have.
pub(super) fn own_help(first: &Diagnostic, other: &Diagnostic) -> Vec<HelpPart> {
    let (Some(first_node), Some(node)) = (first.nodes.first(), other.nodes.first()) else {
        return Vec::new();
    };
    let mut known = help_parts(first);
    let known = Vec::from_iter(known.iter_mut().flat_map(HelpPart::texts_mut).map(|text| text.as_str()));
    let is_new = |sentence: &&str| {
        let renamed = sentence.replace(&format!("{node} "), &format!("{first_node} "));
        !known.iter().any(|text| text.contains(sentence) || text.contains(&renamed))
    };

    let mut own = Vec::new();
    for part in help_parts(other) {
        match &part {
            HelpPart::Text(text) => {
                let new: String = text.split_inclusive(". ").filter(is_new).collect();
                own.extend((!new.is_empty()).then(|| HelpPart::Text(new.trim_end().to_owned())));
            }
            // A part of a list would not work.
            HelpPart::Lines(all) | HelpPart::Steps(all)
                if all.iter().all(|one| known.contains(&one.as_str())) =>
            {
                if matches!(own.last(), Some(HelpPart::Text(text)) if text.ends_with(':')) {
                    own.push(part);
                }
            }
            _ => own.push(part),
        }
    }
    own
}

impl Members<'_> {
    /// What two findings have in common that are one fault: all but nodes and places.
    pub(super) fn kind(&self, d: &Diagnostic, report: &Report) -> String {
        let mut words = String::new();
        let labels = d.labels().map(|(label, _)| label.message.as_ref());
        for text in [d.message.as_str(), &d.help].into_iter().chain(labels) {
            self.push_without_names(text, &mut words);
        }
        Members::with_rule_and_value(&words, d, report)
    }

    /// The same for the nodes of one cluster. Each has its own name, id and ports, and so its own advice.
    pub(super) fn kind_in_cluster(&self, d: &Diagnostic, report: &Report) -> String {
        let Some(node) = d.nodes.first() else { return self.kind(d, report) };
        let why = d.help.split(". ").next().unwrap_or_default();

        let mut words = String::new();
        for text in [d.message.as_str(), why, &d.primary.message] {
            self.push_without_names(text, &mut words);
        }
        words = words.replace(&format!("{}:", own_name(node)), "\0:");
        words.retain(|c| !c.is_ascii_digit());
        Members::with_rule_and_value(&words, d, report)
    }

    fn with_rule_and_value(words: &str, d: &Diagnostic, report: &Report) -> String {
        let mut out = format!("{} {} {}{words}", d.code.id(), d.severity.name(), d.effect.name());

        // Ports, numbered hosts and the node's own name may differ. Any other value may be what the finding is about.
        let span = d.primary.span;
        out.push('\n');
        if span.range().len() > LONGEST_VALUE {
            out.push_str(&format!("{span:?}"));
        } else {
            let name = d.nodes.first().map_or("\0", |name| own_name(name));
            let value = report.sources.text(span).replace(name, "\0");
            out.extend(value.chars().filter(|c| !c.is_ascii_digit()));
        }
        out
    }

    pub(super) fn without_names(&self, text: &str) -> String {
        let mut words = String::new();
        self.push_without_names(text, &mut words);
        words
    }

    /// Appends `text` without the names of nodes and the ids behind them: `host1/kafka (id 1)`.
    fn push_without_names(&self, text: &str, out: &mut String) {
        let mut words = text.split(' ').peekable();
        while let Some(word) = words.next() {
            out.push(' ');
            let bare = word.trim_matches(['(', ')', ',', ';', ':', '.']);
            let bare = bare.strip_suffix("'s").unwrap_or(bare);
            let Some((before, behind)) = self.names.get(bare).and_then(|_| word.split_once(bare)) else {
                out.push_str(word);
                continue;
            };
            out.extend([before, "\0", behind]);
            if words.next_if_eq(&"(id").is_some() {
                let id = words.next().unwrap_or("");
                out.push_str(id.split_once(')').map_or(id, |(_, behind)| behind));
            }
        }
    }
}
