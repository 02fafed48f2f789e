//! Computes *marks*: digests by which a plan notices that a value of a host has changed, without showing the value.
//!
//! An unknown value is assumed to stay the same as long as its expression does, and the variables and files that the expression uses.

use super::run::{PlaybookRun, TaskContext};
use super::variables::is_set_by_ansible;
use crate::shared::files::ansible_delivery::{DeliveredItem, SecretDigest};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::ENCRYPTED_VARIABLES_PART;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::jinja::{JinjaScope as _, JinjaValue};
use kraftlint_reading::text::HOLE;

/// How many bytes cost one step of the budget, for text that may be searched for variables.
const TEXT_BYTES_PER_STEP: usize = 16;
/// How many bytes cost one step of the budget, for a vault, which is only digested.
const VAULT_BYTES_PER_STEP: usize = 256;

/// Collects the marks for one task or node on a host.
///
/// The `mark_…` methods add to the current item, and [`DeliveryBuilder::finish_item`] completes that item.
pub(super) struct DeliveryBuilder<'m, 'u, 'r, 'a> {
    run: &'m PlaybookRun<'u, 'r, 'a>,
    host: usize,
    context: &'m TaskContext,
    items: Vec<DeliveredItem>,
    /// The marks of the current item.
    marks: Vec<SecretDigest>,
    /// The expressions whose variables and files have no marks yet.
    pending_expressions: Vec<Text>,
    /// The names of the variables and files that have marks already.
    marked_names: HashSet<String>,
    /// The marks of encrypted values, which become a separate item.
    encrypted_marks: Vec<SecretDigest>,
    includes_vaults: bool,
}

impl<'m, 'u, 'r, 'a> DeliveryBuilder<'m, 'u, 'r, 'a> {
    pub(super) fn new(run: &'m PlaybookRun<'u, 'r, 'a>, host: usize, context: &'m TaskContext) -> Self {
        DeliveryBuilder {
            run,
            host,
            context,
            items: Vec::new(),
            marks: Vec::new(),
            pending_expressions: Vec::new(),
            marked_names: HashSet::default(),
            encrypted_marks: Vec::new(),
            includes_vaults: false,
        }
    }

    /// Evaluates `written`, and marks each of its scalars together with its path below `key`.
    pub(super) fn mark_value(&mut self, key: &str, written: &JinjaValue) {
        for (key, scalar) in scalars_with_paths(key, written) {
            for (key, text) in self.evaluate_scalar(&key, scalar) {
                self.marks.push(SecretDigest::new((key, text.as_str()), text.span()));
                self.mark_holes_in_text(&text);
            }
        }
    }

    /// Evaluates `written`, and only marks its secrets and unknown parts. This is for values whose known parts are compared elsewhere.
    pub(super) fn mark_holes_in_value(&mut self, written: &JinjaValue) {
        for (key, scalar) in scalars_with_paths("", written) {
            for (_, text) in self.evaluate_scalar(&key, scalar) {
                self.mark_holes_in_text(&text);
            }
        }
    }

    /// Marks the source of each hole in `text`, except in comment lines.
    pub(super) fn mark_holes_in_text(&mut self, text: &Text) {
        let lines = text.slice().split(b'\n');
        for line in lines.filter(|line| line.has_hole() && !is_comment(line.as_str())) {
            for (start, hole) in line.as_str().match_indices(HOLE) {
                self.mark_expression(line.range(start..start + hole.len()).span());
            }
        }
    }

    /// Marks the holes in `rendered`. If one comes from an expression, also marks all `{% … %}` in `template`, which may affect it.
    pub(super) fn mark_holes_in_template(&mut self, rendered: &Text, template: FileId) {
        let pending_before = self.pending_expressions.len();
        self.mark_holes_in_text(rendered);
        if self.pending_expressions.len() == pending_before {
            return;
        }

        let source = script::text_of(template, self.sources().file(template).as_str());
        for statement in source.slice().split(b'{').filter(|tag| tag.as_str().starts_with('%')) {
            let end = statement.as_str().find("%}").unwrap_or(statement.as_str().len());
            self.mark_expression(statement.range(0..end).span());
        }
    }

    /// Marks the source text at `place`, which is a secret or an expression that could not be evaluated.
    pub(super) fn mark_expression(&mut self, place: Span) {
        let written = self.sources().text(place);
        if !self.run.spend(1 + written.len() / TEXT_BYTES_PER_STEP) {
            return;
        }

        if written.contains("$ANSIBLE_VAULT") {
            // The indentation of an encrypted value does not matter.
            self.encrypted_marks.push(SecretDigest::new(Vec::from_iter(written.split_whitespace()), place));
        } else if self.sources().file(place.file).hidden().contains(&place.range()) {
            // A secret in clear text is a literal, and refers to no variables.
            self.marks.push(SecretDigest::new(written, place));
        } else {
            let code = Vec::from_iter(written.lines().filter(|line| !is_comment(line))).join("\n");
            self.marks.push(SecretDigest::new(&code, place));
            self.pending_expressions.push(Text::decoded(code, place));
        }
    }

    /// Makes [`DeliveryBuilder::finish`] also mark the encrypted files of the host, because they may set a variable that is used.
    pub(super) fn include_vaults(&mut self) {
        self.includes_vaults = true;
    }

    /// Completes the current item as `subject`, after marking the variables and files that its expressions may use.
    pub(super) fn finish_item(&mut self, subject: InputSubject) {
        while let Some(expression) = self.pending_expressions.pop() {
            for word in expression.as_str().split(|c: char| !c.is_alphanumeric() && c != '_') {
                self.mark_variable(word);
            }
            // Text with a dot after a quote may be a file, as in `lookup('file', 'ca.pem')`.
            for file in expression.as_str().split(['"', '\'']).skip(1).filter(|text| text.contains('.')) {
                self.mark_file(file, expression.span());
            }
        }
        self.items.push(DeliveredItem::Digests { subject, marks: std::mem::take(&mut self.marks) });
    }

    /// Returns the completed items, followed by one for all encrypted values.
    pub(super) fn finish(mut self) -> Vec<DeliveredItem> {
        if self.includes_vaults {
            for file in self.run.visible_variables(self.host, self.context).vaults() {
                let bytes = self.sources().file(file).bytes();
                self.run.spend(bytes.len() / VAULT_BYTES_PER_STEP);
                self.encrypted_marks.push(SecretDigest::new(bytes, Span::new(file, 0..0)));
            }
        }
        self.items.push(DeliveredItem::Digests {
            subject: InputSubject::Other(ENCRYPTED_VARIABLES_PART),
            marks: self.encrypted_marks,
        });
        self.items
    }

    fn sources(&self) -> &'m Sources {
        &self.run.repository.reader.sources
    }

    /// Evaluates `scalar`, and returns the scalars of the result with their paths. `"{{ ports }}"` may evaluate to a list, for example.
    fn evaluate_scalar(&self, key: &str, scalar: &JinjaValue) -> Vec<(String, Text)> {
        let Some(place) = scalar.place() else { return Vec::new() };
        let value = self.run.evaluate(self.host, self.context, |evaluator| evaluator.render_value(scalar));
        self.run.spend(value.size());
        scalars_with_paths(key, &value)
            .into_iter()
            .map(|(key, scalar)| (key, scalar.to_traced_text(place).to_text()))
            .collect()
    }

    /// Marks the value of the variable `name`, or all values that it may have if it is unknown.
    fn mark_variable(&mut self, name: &str) {
        // Adding another host to the inventory changes these variables, but is not a change to this host.
        let is_built_in = matches!(name, "groups" | "hostvars" | "play_hosts") || is_set_by_ansible(name);
        if is_built_in || !self.marked_names.insert(name.to_owned()) {
            return;
        }

        let variables = self.run.visible_variables(self.host, self.context);
        match variables.variable(None, name) {
            JinjaValue::Unknown => {
                self.include_vaults();
                self.mark_value(name, &JinjaValue::list(variables.possible_values(name)));
            }
            written => self.mark_value(name, &written),
        }
    }

    /// Marks the contents of the files that the expression at `place` may read or include as `written_path`.
    fn mark_file(&mut self, written_path: &str, place: Span) {
        let files = ["templates", "files"]
            .map(|subfolder| self.run.find_files(self.context, subfolder, written_path));
        for name in files.concat() {
            if self.marked_names.insert(name.clone())
                && let Ok(content) = self.run.repository.reader.content(&name)
                && self.run.spend(content.bytes().len() / TEXT_BYTES_PER_STEP)
            {
                self.marks.push(SecretDigest::new(&content, place));
                if name.ends_with(".j2") {
                    self.pending_expressions.push(Text::decoded(content.as_str(), place));
                }
            }
        }
    }
}

fn is_comment(line: &str) -> bool {
    starts_with_any(line.trim_start(), &["#", "//", "/*"])
        || kraftlint_reading::comment_signs::split_directive(line.trim()).is_some()
}

/// Returns the scalars in `value`, each with its dotted path below `key`. The items of a list share one path.
///
/// The entries of a dictionary are sorted, so that reordering them is not a change.
pub(super) fn scalars_with_paths<'v>(key: &str, value: &'v JinjaValue) -> Vec<(String, &'v JinjaValue)> {
    match value {
        JinjaValue::List(_) => {
            value.as_list().iter().flat_map(|item| scalars_with_paths(key, item)).collect()
        }
        JinjaValue::Map(_) => {
            let mut entries = Vec::from_iter(value.entries());
            entries.order_by_key(|(name, _)| name.raw_text());
            entries
                .iter()
                .flat_map(|(name, child)| scalars_with_paths(&format!("{key}.{}", name.raw_text()), child))
                .collect()
        }
        _ => vec![(key.to_owned(), value)],
    }
}
