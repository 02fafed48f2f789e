//! Marks for the values of a host. An unknown value stays the same as long as its sources do.

use super::run::{PlaybookRun, TaskContext};
use super::variables::is_set_by_ansible;
use crate::shared::files::ansible_delivery::{DeliveredItem, SecretDigest};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::ENCRYPTED;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::jinja::{JinjaScope as _, JinjaValue};
use kraftlint_reading::text::HOLE;

/// Makes the items of one delivery.
pub(super) struct DeliveryBuilder<'m, 'u, 'r, 'a> {
    run: &'m PlaybookRun<'u, 'r, 'a>,
    host: usize,
    context: &'m TaskContext,
    items: Vec<DeliveredItem>,
    /// Those of the next item.
    marks: Vec<SecretDigest>,
    /// The expressions whose variables and files have no marks yet.
    open: Vec<Text>,
    followed: HashSet<String>,
    encrypted: Vec<SecretDigest>,
    may_use_vault: bool,
}

impl<'m, 'u, 'r, 'a> DeliveryBuilder<'m, 'u, 'r, 'a> {
    pub(super) fn new(run: &'m PlaybookRun<'u, 'r, 'a>, host: usize, context: &'m TaskContext) -> Self {
        let (items, marks, open, followed, encrypted) = Default::default();
        DeliveryBuilder { run, host, context, items, marks, open, followed, encrypted, may_use_vault: false }
    }

    fn sources(&self) -> &'m Sources {
        &self.run.repository.reader.sources
    }

    /// Marks all of a value under its `key`.
    pub(super) fn value(&mut self, key: &str, written: &JinjaValue) {
        for (key, leaf) in leaves(key, written) {
            for (key, text) in self.filled(&key, leaf) {
                self.marks.push(SecretDigest::new((key, text.as_str()), text.span()));
                self.holes(&text);
            }
        }
    }

    /// Only marks its secrets and unknown parts, because the model has the rest.
    pub(super) fn holes_of_value(&mut self, written: &JinjaValue) {
        for (key, leaf) in leaves("", written) {
            self.filled(&key, leaf).iter().for_each(|(_, text)| self.holes(text));
        }
    }

    /// The same for a text.
    pub(super) fn holes(&mut self, text: &Text) {
        let lines = text.slice().split(b'\n');
        for line in lines.filter(|line| line.has_hole() && !is_comment(line.as_str())) {
            for (at, hole) in line.as_str().match_indices(HOLE) {
                self.expression(line.range(at..at + hole.len()).span());
            }
        }
    }

    /// The same for a filled-in template, whose statements may decide what is unknown.
    pub(super) fn holes_of_template(&mut self, text: &Text, template: FileId) {
        let before = self.open.len();
        self.holes(text);
        if self.open.len() == before {
            return;
        }
        let source = script::text_of(template, self.sources().file(template).as_str());
        for tag in source.slice().split(b'{').filter(|tag| tag.as_str().starts_with('%')) {
            self.expression(tag.range(0..tag.as_str().find("%}").unwrap_or(tag.as_str().len())).span());
        }
    }

    /// Marks a secret, or an expression that was not evaluated.
    pub(super) fn expression(&mut self, place: Span) {
        let written = self.sources().text(place);
        if !self.run.spend(1 + written.len() / 16) {
            return;
        }
        if written.contains("$ANSIBLE_VAULT") {
            self.encrypted.push(SecretDigest::new(Vec::from_iter(written.split_whitespace()), place));
        } else if self.sources().file(place.file).hidden().contains(&place.range()) {
            self.marks.push(SecretDigest::new(written, place));
        } else {
            let code = Vec::from_iter(written.lines().filter(|line| !is_comment(line))).join("\n");
            self.marks.push(SecretDigest::new(&code, place));
            self.open.push(Text::decoded(code, place));
        }
    }

    /// A vault may set any variable of a role that is not here.
    pub(super) fn use_vaults(&mut self) {
        self.may_use_vault = true;
    }

    /// Makes an item of the marks so far.
    pub(super) fn name(&mut self, subject: InputSubject) {
        while let Some(expression) = self.open.pop() {
            for word in expression.as_str().split(|c: char| !c.is_alphanumeric() && c != '_') {
                self.follow_variable(word);
            }
            for quoted in expression.as_str().split(['"', '\'']).skip(1).filter(|word| word.contains('.')) {
                self.follow_file(quoted, expression.span());
            }
        }
        self.items.push(DeliveredItem::Marks { subject, marks: std::mem::take(&mut self.marks) });
    }

    pub(super) fn finish(mut self) -> Vec<DeliveredItem> {
        if self.may_use_vault {
            for file in self.run.variables(self.host, self.context).vaults() {
                let bytes = self.sources().file(file).bytes();
                self.run.spend(bytes.len() / 256);
                self.encrypted.push(SecretDigest::new(bytes, Span::new(file, 0..0)));
            }
        }
        self.items
            .push(DeliveredItem::Marks { subject: InputSubject::Other(ENCRYPTED), marks: self.encrypted });
        self.items
    }

    /// The scalars that a written one gives, with their keys.
    fn filled(&self, key: &str, leaf: &JinjaValue) -> Vec<(String, Text)> {
        let Some(place) = leaf.place() else { return Vec::new() };
        let value = self.run.evaluate(self.host, self.context, |evaluator| evaluator.value(leaf));
        self.run.spend(value.size());
        leaves(key, &value).into_iter().map(|(key, one)| (key, one.text(place).to_text())).collect()
    }

    fn follow_variable(&mut self, name: &str) {
        // Another host in the inventory is not a change of this one.
        let is_of_inventory = matches!(name, "groups" | "hostvars" | "play_hosts") || is_set_by_ansible(name);
        if is_of_inventory || !self.followed.insert(name.to_owned()) {
            return;
        }
        let variables = self.run.variables(self.host, self.context);
        match variables.variable(None, name) {
            JinjaValue::Unknown => {
                self.use_vaults();
                self.value(name, &JinjaValue::list(variables.candidates(name)));
            }
            written => self.value(name, &written),
        }
    }

    /// A file that a lookup reads, or that a template includes.
    fn follow_file(&mut self, written: &str, place: Span) {
        let found = ["templates", "files"].map(|kind| self.run.find(self.context, kind, written));
        for name in found.concat() {
            if self.followed.insert(name.clone())
                && let Ok(content) = self.run.repository.reader.content(&name)
                && self.run.spend(content.bytes().len() / 16)
            {
                self.marks.push(SecretDigest::new(&content, place));
                self.open.extend(name.ends_with(".j2").then(|| Text::decoded(content.as_str(), place)));
            }
        }
    }
}

fn is_comment(line: &str) -> bool {
    starts_with_any(line.trim_start(), &["#", "//", "/*"])
        || kraftlint_reading::comment_signs::split(line.trim()).is_some()
}

/// The scalars of a value, each with the keys that lead to it. The order of a dictionary does not count.
pub(super) fn leaves<'v>(key: &str, value: &'v JinjaValue) -> Vec<(String, &'v JinjaValue)> {
    match value {
        JinjaValue::List(_) => value.listed().iter().flat_map(|item| leaves(key, item)).collect(),
        JinjaValue::Map(_) => {
            let mut entries = Vec::from_iter(value.entries());
            entries.order_by_key(|(own, _)| own.source());
            entries
                .iter()
                .flat_map(|(own, below)| leaves(&format!("{key}.{}", own.source()), below))
                .collect()
        }
        _ => vec![(key.to_owned(), value)],
    }
}
