//! What can be typed: Kafka's keys, or the variables that an image turns into them, and their values.

use gen_lsp_types::{
    CompletionItem, CompletionItemKind, CompletionItemTag, CompletionItemTextEdit, TextEdit,
};

use super::context::{self, CompletionContext, EntrySyntax};
use super::cursor::{Cursor, configures};
use super::editor::{DocumentTexts, Editor};
use crate::output::key;
use kraftlint_checks::diagnostic::{Secrets, mask};
use kraftlint_knowledge::image::{ImageFacts, style};
use kraftlint_knowledge::kafka::catalog::{self, ConfigDef, ConfigScope, ConfigType};
use kraftlint_knowledge::kafka::history;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::{Model, Node, PropertyFileKind};
use kraftlint_reading::source::{File, Sources};

/// Something to choose.
struct Choice {
    text: String,
    /// A few words next to it.
    about: String,
    is_deprecated: bool,
}

pub(super) fn complete(cursor: &Cursor<'_>) -> Vec<CompletionItem> {
    let file = cursor.text();
    if let Some((start, choices)) = variables(cursor) {
        return items(cursor.editor, file, start..cursor.offset as usize, choices, None);
    }
    let Some(context) = context::at(file, cursor.offset as usize) else { return Vec::new() };
    let (sources, model) = (cursor.sources(), &cursor.check.model);
    let find = |sources, model| place(&context, file.name(), sources, model);
    let choices = match find(sources, model) {
        Some(place) => place.choices(&context),
        None => {
            // Half a word may hide the node, so the files are read without this line.
            let (report, model) = cursor.check.lint(without_line(cursor));
            find(&report.sources, &model).unwrap_or_default().choices(&context)
        }
    };
    let behind = context.key.is_none().then(|| if context.is_at_end { context.form.separator() } else { "" });
    items(cursor.editor, file, context.start..cursor.offset as usize, choices, behind)
}

/// After `$` or `${`: the variables of `.env`.
fn variables(cursor: &Cursor<'_>) -> Option<(usize, Vec<Choice>)> {
    let at = cursor.offset as usize;
    let before = cursor.text().bytes().get(..at)?;
    let is_part = |b: &u8| b.is_ascii_alphanumeric() || *b == b'_';
    let start = at - before.iter().rev().take_while(|b| is_part(b)).count();
    let before = before.get(..start)?;
    if !before.ends_with(b"$") && !before.ends_with(b"${") {
        return None;
    }
    let secrets = Secrets::new(cursor.sources());
    let choice = |(name, value): &(kraftlint_reading::text::Text, kraftlint_reading::text::Text)| Choice {
        text: name.as_str().to_owned(),
        about: secrets.value(name.as_str(), value.as_str(), &value.slice().spans()).into_owned(),
        is_deprecated: false,
    };
    let mut variables = cursor.variables();
    variables.retain(|(name, _)| !secrets.is_part_of_secret(name.as_str(), name));
    Some((start, variables.iter().map(choice).collect()))
}

fn without_line(cursor: &Cursor<'_>) -> DocumentTexts {
    let (file, mut texts) = (cursor.text(), cursor.editor.texts());
    let line = file.line_of(cursor.offset);
    let start = file.lines().get(line).map_or(0, |start| *start as usize);
    let end = file.lines().get(line + 1).map_or(file.bytes().len(), |next| *next as usize);
    let parts = [file.bytes().get(..start), file.bytes().get(end..)];
    texts.insert(file.name().to_owned(), parts.into_iter().flatten().collect::<Vec<_>>().concat());
    texts
}

/// What reads the settings that are being typed.
struct Place<'m> {
    scope: ConfigScope,
    versions: VersionSet,
    node: Option<&'m Node>,
    /// The other nodes of the run.
    others: Vec<&'m Node>,
}

impl Default for Place<'_> {
    fn default() -> Self {
        Place { scope: ConfigScope::Server, versions: VersionSet::all(), node: None, others: Vec::new() }
    }
}

/// The node, or the client of a property file, whose settings are in `context`.
fn place<'m>(
    context: &CompletionContext,
    name: &str,
    sources: &Sources,
    model: &'m Model,
) -> Option<Place<'m>> {
    if context.form == EntrySyntax::Config(ConfigScope::Topic) {
        return Some(Place { scope: ConfigScope::Topic, ..Place::default() });
    }

    let file = sources.find(name)?;
    let document = model.property_files.iter().find(|document| document.file == file);
    if let Some(PropertyFileKind::Client(kind)) = document.map(|document| document.kind) {
        return Some(Place { scope: kind.scope()?, ..Place::default() });
    }
    let is_it = |node: &&Node| {
        let service = node.process.and_then(|at| model.process(at));
        let is_named = context.service.as_ref().is_none_or(|name| {
            service.is_some_and(|service| service.name.as_str() == name && service.file == file)
        });
        is_named && configures(file, node, sources)
    };
    let node = model.nodes.iter().find(is_it)?;
    let others = model.nodes.iter().filter(|other| *other != node).collect();
    Some(Place { scope: ConfigScope::Server, versions: node.versions, node: Some(node), others })
}

impl Place<'_> {
    fn choices(&self, context: &CompletionContext) -> Vec<Choice> {
        match &context.key {
            Some(name) => {
                let key = match context.form {
                    EntrySyntax::Properties | EntrySyntax::Config(_) => Some(name.clone()),
                    _ => self.image().key_for_variable(name, self.versions),
                };
                key.map(|key| self.values(&key)).unwrap_or_default()
            }
            None => self.keys(context.form),
        }
    }

    /// The variables of an unknown image are named as those of Apache's.
    fn image(&self) -> &'static ImageFacts {
        self.node
            .map(|node| node.image.facts)
            .filter(|image| !image.is_unknown())
            .unwrap_or(style::default_convention())
    }

    /// The newest definition of a key that one of the releases has.
    fn def(&self, key: &str) -> Option<&'static ConfigDef> {
        let defs = catalog::defs(self.scope, key).iter();
        defs.rev().find(|def| def.releases & self.versions.bits() != 0)
    }

    fn keys(&self, form: EntrySyntax) -> Vec<Choice> {
        let deprecated =
            |key: &str| catalog::deprecated_in(self.scope, key, true) & self.versions.bits() != 0;
        let choice = |key: &'static str| {
            let def = self.def(key).filter(|def| !def.internal)?;
            let text = match form {
                EntrySyntax::Properties | EntrySyntax::Config(_) => key.to_owned(),
                _ => self.image().variable_for_key(key, self.versions)?,
            };
            Some(Choice { text, about: key::now(key, def), is_deprecated: deprecated(key) })
        };
        catalog::keys(self.scope).filter_map(choice).collect()
    }

    /// What Kafka accepts, what the node's own settings name, and what other nodes have.
    fn values(&self, key: &str) -> Vec<Choice> {
        let mut values: Vec<(String, String)> = Vec::new();
        let mut add = |text: &str, about: &str| {
            if !text.is_empty() && !values.iter().any(|(known, _)| known == text) {
                values.push((text.to_owned(), about.to_owned()));
            }
        };
        let listeners = self.node.and_then(Node::listeners).map(|(_, listeners)| listeners);
        match key {
            "controller.listener.names" | "inter.broker.listener.name" => {
                listeners
                    .iter()
                    .flat_map(|all| all.names())
                    .for_each(|name| add(name, "a listener of this node"));
            }
            "security.inter.broker.protocol" => PROTOCOLS.iter().for_each(|name| add(name, "")),
            "listener.security.protocol.map" => {
                for name in listeners.iter().flat_map(|all| all.names()) {
                    PROTOCOLS.iter().for_each(|protocol| add(&format!("{name}:{protocol}"), ""));
                }
            }
            "node.id" | "broker.id" => {
                let is_free = |id: &i32| !self.others.iter().any(|node| node.id() == Some(*id));
                (1..).find(is_free).iter().for_each(|id| add(&id.to_string(), "the first free id"));
            }
            _ => {}
        }
        if let Some(def) = self.def(key) {
            if def.ty == ConfigType::Boolean {
                add("true", "");
                add("false", "");
            }
            history::listed_values(def).iter().for_each(|value| add(value, ""));
            add(def.default.value().unwrap_or(""), "Kafka's default");
        }
        if !mask::is_secret_key(key) && !matches!(key, "node.id" | "broker.id") {
            for node in &self.others {
                let value = node.settings.get(key).and_then(|setting| setting.value.known_str());
                add(value.filter(|value| mask::value(key, value) == *value).unwrap_or("").trim(), &node.name);
            }
        }
        values.into_iter().map(|(text, about)| Choice { text, about, is_deprecated: false }).collect()
    }
}

/// The items that replace the bytes `typed`; `behind` follows each if they are keys.
fn items(
    editor: &Editor,
    file: &File,
    typed: std::ops::Range<usize>,
    choices: Vec<Choice>,
    behind: Option<&str>,
) -> Vec<CompletionItem> {
    let cut = |offset: usize| u32::try_from(offset).unwrap_or(u32::MAX);
    let position = |offset| editor.encoding.position(file, cut(offset));
    let range = gen_lsp_types::Range { start: position(typed.start), end: position(typed.end) };
    let (is_key, behind) = (behind.is_some(), behind.unwrap_or_default());
    let item = |(i, choice): (usize, Choice)| CompletionItem {
        kind: Some(if is_key { CompletionItemKind::Property } else { CompletionItemKind::Value }),
        detail: Some(choice.about).filter(|about| !about.is_empty()),
        tags: choice.is_deprecated.then(|| vec![CompletionItemTag::Deprecated]),
        // Editors would sort them by name.
        sort_text: Some(format!("{i:04}")),
        filter_text: Some(choice.text.clone()),
        text_edit: Some(CompletionItemTextEdit::TextEdit(TextEdit {
            range,
            new_text: format!("{}{behind}", choice.text),
        })),
        label: choice.text,
        ..CompletionItem::default()
    };
    choices.into_iter().enumerate().map(item).collect()
}
