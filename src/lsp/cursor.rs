//! What is at one place of a file: the settings, the variable and the word.

use super::check::EditorCheck;
use super::editor::Editor;
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_model::{Deployment, Node};
use kraftlint_reading::dotenv;
use kraftlint_reading::source::render::RenderedOrigin;
use kraftlint_reading::source::{File, FileId, Sources, Span};
use kraftlint_reading::text::{Slice, Text};

/// A place in a file, and everything that is known about the files.
#[derive(Clone, Copy)]
pub(super) struct Cursor<'s> {
    pub(super) editor: &'s Editor,
    pub(super) check: &'s EditorCheck,
    pub(super) file: FileId,
    pub(super) offset: u32,
}

impl<'s> Cursor<'s> {
    pub(super) fn sources(&self) -> &'s Sources {
        &self.check.report.sources
    }

    pub(super) fn text(&self) -> &'s File {
        self.sources().file(self.file)
    }

    /// Is it inside `span` or at one of its ends?
    pub(super) fn is_in(&self, span: Span) -> bool {
        span.file == self.file && span.start <= self.offset && self.offset <= span.end
    }

    /// The same, or on the template or the variable that `span` was rendered from.
    pub(super) fn is_on(&self, span: Span) -> bool {
        match self.sources().file(span.file).rendering() {
            Some(rendering) => rendering.origins.iter().any(|origin| self.leads_to(span, origin)),
            None => self.is_in(span),
        }
    }

    /// Does `origin` bring what is here into the rendered `span`?
    fn leads_to(&self, span: Span, origin: &RenderedOrigin) -> bool {
        let RenderedOrigin { rendered, source, use_in_template: through } = *origin;
        if rendered.end <= span.start || span.end <= rendered.start {
            return false;
        }
        if self.is_in(source) && self.sources().text(source) == self.sources().text(rendered) {
            return (span.start..=span.end).contains(&(rendered.start + (self.offset - source.start)));
        }
        through.is_some_and(|tag| self.is_in(tag) || self.is_in(source) || self.is_on_name_of(source))
    }

    /// Is it on the name in `name: value` or `name=value`?
    fn is_on_name_of(&self, value: Span) -> bool {
        let gap = self.text().bytes().get(self.word().end as usize..value.start as usize);
        value.file == self.file && gap.is_some_and(|gap| gap.iter().all(|byte| b":= \"'[".contains(byte)))
    }

    /// The place in the user's files that has the very text of `span`; `None` if a template computes it.
    pub(super) fn written(&self, span: Span) -> Option<Span> {
        let origin = self.sources().origin(span);
        (self.sources().text(origin) == self.sources().text(span)).then_some(origin)
    }

    /// Is it on some of the bytes that `slice` came from?
    pub(super) fn is_on_part(&self, slice: Slice<'_>) -> bool {
        slice.spans().into_iter().any(|span| self.is_on(span))
    }

    /// The settings of nodes that are here, by name or value. Several nodes may share one.
    pub(super) fn settings(&self) -> Vec<(&'s Node, &'s Setting)> {
        let nodes = self.check.model.nodes.iter();
        let all = nodes.flat_map(|node| node.settings.iter().map(move |setting| (node, setting)));
        all.filter(|(_, s)| self.is_on(s.name.span()) || self.is_on_part(s.value.slice())).collect()
    }

    /// The nodes of the same cluster, with `node` itself.
    pub(super) fn cluster_of(&self, node: &Node) -> Vec<&'s Node> {
        let mut clusters = self.check.report.clusters.iter();
        let cluster = clusters.find(|cluster| cluster.nodes.iter().any(|n| n.name == node.name));
        let nodes = cluster.into_iter().flat_map(|cluster| &cluster.nodes);
        nodes.filter_map(|n| self.check.model.nodes.iter().find(|known| known.name == n.name)).collect()
    }

    /// The key or name here: letters, digits and what may be between them.
    pub(super) fn word(&self) -> Span {
        let bytes = self.text().bytes();
        let is_part = |b: &u8| b.is_ascii_alphanumeric() || b"._-".contains(b);
        let at = (self.offset as usize).min(bytes.len());
        let (before, behind) = bytes.split_at(at);
        let start = at - before.iter().rev().take_while(|b| is_part(b)).count();
        Span::new(self.file, start..at + behind.iter().take_while(|b| is_part(b)).count())
    }

    /// The variable that is used here, as `$NAME` or `${NAME…}`: from its `$` to the end of its name.
    pub(super) fn variable(&self) -> Option<(Span, String)> {
        let name = self.word();
        let bytes = self.text().bytes();
        let before = bytes.get(..name.start as usize)?;
        let before = before.strip_suffix(b"{").unwrap_or(before);
        let dollars = before.iter().rev().take_while(|b| **b == b'$').count();
        // `$$` is a dollar.
        if dollars % 2 == 0 || name.is_empty() {
            return None;
        }
        let text = self.sources().text(name);
        let is_part = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let length = text.find(|c| !is_part(c)).unwrap_or(text.len());
        let end = name.start as usize + length;
        Some((Span::new(self.file, before.len() - 1..end), text.get(..length)?.to_owned()))
    }

    /// The Compose deployments that read this file.
    fn deployments(&self) -> impl Iterator<Item = &'s Deployment> {
        let file = self.file;
        let reads =
            move |p: &&Deployment| p.files.contains(&file) || p.processes.iter().any(|s| s.file == file);
        self.check.model.deployments.iter().filter(reads)
    }

    /// Every variable that the `.env` files for this file set, with its value as written. The last one of a name counts.
    pub(super) fn variables(&self) -> Vec<(Text, Text)> {
        let files = self.deployments().flat_map(|one| &one.env_files);
        let entries = files.flat_map(|id| dotenv::parse(*id, self.sources().file(*id).content()).entries);
        entries.filter_map(|entry| Some((entry.key, entry.value?.text))).collect()
    }
}

/// Does `file` configure the node, by itself or as a template?
pub(super) fn configures(file: FileId, node: &Node, sources: &Sources) -> bool {
    node.files.iter().any(|own| sources.template_of(*own) == file)
}
