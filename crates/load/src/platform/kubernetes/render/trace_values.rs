//! Finds the keys and scalars in a chart's values that an action printed. Ambiguous output gets no origin.

use super::chart_values::ValuesLeaf;
use super::outline::TemplateBlock;
use super::rendered_document::{RenderedDocument, split_key_value, unquoted, without_list_dash};
use super::template::TemplatePart;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::render::RenderedOrigin;

/// Returns the origins of the `output` that `action` printed in the line at `line_index`.
///
/// `scopes` are the value paths of the enclosing `range` and `with` actions.
pub(super) fn action_origins(
    document: &RenderedDocument<'_>,
    line_index: usize,
    action: &TemplatePart<'_>,
    output: Slice<'_>,
    scopes: &[&str],
) -> Vec<RenderedOrigin> {
    let paths: Vec<&str> = action.value_paths().collect();
    // `.Release.Name` and `$.Chart.Version` start like a field of `.` or of a variable, but do not come from the values.
    let names_built_in_object = || action.text.contains(".Release") || action.text.contains(".Chart");
    let prints_dot_or_variable =
        action.text.starts_with(['.', '$']) && paths.is_empty() && !names_built_in_object();
    let field = accessed_field(action.text);
    let printed =
        PrintedAction { document, line_index, action, output, scopes, paths, prints_dot_or_variable, field };

    if let Some(leaf) = printed.find_referenced_leaf().or_else(|| printed.find_leaf_by_field_name()) {
        return vec![origin_through(action, output, leaf.text.span())];
    }
    let mut origins = printed.joined_list_origins();
    origins.extend(printed.loop_key_origin());
    origins
}

/// Returns the field at the end of an action's first word, such as `replicas` for `$pool.replicas | quote`.
fn accessed_field(action: &str) -> Option<&str> {
    let (_, field) = action.split_whitespace().next()?.rsplit_once('.')?;
    if field.is_empty() { None } else { Some(field) }
}

/// An action in a template line, with the text that it printed.
struct PrintedAction<'a> {
    document: &'a RenderedDocument<'a>,
    line_index: usize,
    action: &'a TemplatePart<'a>,
    output: Slice<'a>,
    /// The value paths of the enclosing `range` and `with` actions.
    scopes: &'a [&'a str],
    /// The value paths that the action itself names.
    paths: Vec<&'a str>,
    /// Whether the action prints `.`, a variable, or a field of either, rather than naming a path in `.Values`.
    prints_dot_or_variable: bool,
    /// The field at the end of the action's first word, such as `replicas` in `$pool.replicas`.
    field: Option<&'a str>,
}

impl<'a> PrintedAction<'a> {
    /// Returns the only scalar that equals the output and that the action refers to, by its path or through a scope.
    fn find_referenced_leaf(&self) -> Option<&'a ValuesLeaf<'a>> {
        let leaves = self.document.values.leaves_equal_to(self.output.as_str());
        exactly_one(leaves.iter().filter(|leaf| self.refers_to(leaf)))
    }

    /// Returns `true` if the action names the path of `leaf`, or reaches it through an enclosing `range` or `with`.
    fn refers_to(&self, leaf: &ValuesLeaf<'_>) -> bool {
        if self.paths.iter().any(|path| leaf.position.is_at(path)) {
            return true;
        }
        self.prints_dot_or_variable && self.scopes.iter().any(|scope| self.refers_through_scope(leaf, scope))
    }

    /// Returns `true` if `leaf` is the value of `scope` itself, or is inside it with the key and the list item that the output suggests.
    fn refers_through_scope(&self, leaf: &ValuesLeaf<'_>, scope: &str) -> bool {
        if leaf.position.is_at(scope) {
            return true;
        }
        leaf.position.is_within(scope)
            && self.matches_key(leaf)
            && is_in_matching_item(self.document, self.output.span(), leaf)
    }

    /// Returns `true` if the key of `leaf` is the field that the action prints or, without a field, matches the rendered line.
    fn matches_key(&self, leaf: &ValuesLeaf<'_>) -> bool {
        let Some(field) = self.field else { return self.line_matches_key(leaf) };
        // With `.size | default 1`, the output may be the default, so only a named item can be confirmed as its source.
        leaf.position.key_name() == Some(field) && (leaf.position.item_name.is_some() || !self.has_default())
    }

    /// Returns `true` if the name that the rendered line sets ends with the key of `leaf`, or if `leaf` has no key.
    fn line_matches_key(&self, leaf: &ValuesLeaf<'_>) -> bool {
        let Some(key) = leaf.position.key_name() else { return true };
        let text_at = |index: usize| self.document.line(index).map_or("", Slice::as_str);
        let line = text_at(self.line_index);
        let name = if line.starts_with("value:") {
            // An environment variable has its `name:` on the previous line.
            text_at(self.line_index.saturating_sub(1))
        } else {
            line.split([':', '=']).next().unwrap_or("")
        };
        normalize_name(name).ends_with(&normalize_name(key))
    }

    fn has_default(&self) -> bool {
        self.action.text.contains("default")
    }

    /// Returns the only scalar that equals the output and whose key is the printed field.
    ///
    /// Outside `range` and `with`, the variable in `$pool.replicas` may refer to any section of the values.
    fn find_leaf_by_field_name(&self) -> Option<&'a ValuesLeaf<'a>> {
        if !self.prints_dot_or_variable || !self.scopes.is_empty() || self.has_default() {
            return None;
        }
        let field = self.field?;
        let leaves = self.document.values.leaves_equal_to(self.output.as_str());
        exactly_one(leaves.iter().filter(|leaf| leaf.position.key_name() == Some(field)))
    }

    /// Traces the output of `join "," .Values.hosts`: each item to its list item, and the whole output to the key of the list.
    fn joined_list_origins(&self) -> Vec<RenderedOrigin> {
        let values = self.document.values;
        let is_list_item = |leaf: &&ValuesLeaf<'_>| {
            leaf.position.key.is_none() && self.paths.iter().any(|path| leaf.position.is_within(path))
        };

        let mut origins = Vec::new();
        for item in self.output.split(b',') {
            if let Some(leaf) = exactly_one(values.leaves_equal_to(item.as_str()).iter().filter(is_list_item))
            {
                origins.push(origin_through(self.action, item, leaf.text.span()));
            }
        }

        // The whole output only stands for the list if it has several items, and each of them was traced.
        if let [path] = self.paths.as_slice()
            && origins.len() > 1
            && origins.len() == self.output.split(b',').count()
        {
            let (parent, list_name) = match path.rsplit_once('.') {
                Some((parent_path, list_name)) => (values.root.lookup(parent_path), list_name),
                None => (values.root, *path),
            };
            let entries = parent.entries().iter().filter(|(key, _)| key.as_str() == list_name);
            origins.extend(entries.map(|(key, _)| origin_through(self.action, self.output, key.span())));
        }
        origins
    }

    /// Traces the output of `$key` in `range $key, $value := .Values.config` to the key in the values.
    fn loop_key_origin(&self) -> Option<RenderedOrigin> {
        if !self.prints_dot_or_variable || self.field.is_some() {
            return None;
        }
        let entries = self.scopes.iter().flat_map(|scope| self.document.values.root.lookup(scope).entries());
        let name = normalize_name(self.output.as_str());
        let (key, _) = exactly_one(entries.filter(|(key, _)| normalize_name(key.as_str()) == name))?;

        // In `KAFKA_{{ $key }}: ...` or `name: KAFKA_{{ $key }}`, the whole name is attributed to the key.
        let whole_name = match split_key_value(self.document.line(self.line_index)?) {
            Some((line_key, _)) if line_key.span().contains(self.output.span()) => line_key,
            Some((_, line_value)) => line_value,
            None => self.output,
        };
        Some(origin_through(self.action, whole_name, key.span()))
    }
}

/// Returns the origins of the line at `line_index` if a multi-line action among `blocks`, such as `toYaml`, copied it from the values.
pub(super) fn copied_line_origins(
    document: &RenderedDocument<'_>,
    line_index: usize,
    blocks: &[TemplateBlock<'_>],
) -> Vec<RenderedOrigin> {
    let Some(line) = document.line(line_index) else { return Vec::new() };
    let (key, value) = match split_key_value(line) {
        Some((key, value)) => (Some(key.as_str()), value),
        None => (None, unquoted(without_list_dash(line))),
    };

    let mut candidates = Vec::new();
    for block in blocks {
        let Some(action) = &block.multiline_action else { continue };
        let paths: Vec<&str> = action.value_paths().chain(block.scopes.iter().copied()).collect();

        // The line may be part of a multi-line string, such as an embedded `server.properties`.
        for text in paths.iter().flat_map(|path| document.values.multiline_texts(path)) {
            for source_line in text.slice().split(b'\n').map(Slice::trim) {
                if source_line.as_str() == line.as_str() {
                    candidates.push(vec![origin_through(action, line, source_line.span())]);
                }
            }
        }

        // The line may be an entry of a mapping or an item of a list.
        for leaf in document.values.leaves_equal_to(value.as_str()) {
            let is_source = leaf.position.key_name() == key
                && paths.iter().any(|path| leaf.position.is_within(path))
                && is_in_matching_item(document, value.span(), leaf);
            if is_source {
                let line_origin = origin_through(action, line, leaf.position.key.unwrap_or(leaf.text).span());
                candidates.push(vec![line_origin, origin_through(action, value, leaf.text.span())]);
            }
        }
    }
    exactly_one(candidates.into_iter()).unwrap_or_default()
}

/// Returns `true` if `rendered` is inside a mapping that is named after the list item that holds `leaf`, as `kafka-orders` is after
/// `orders`. Also returns `true` if `leaf` is not in a named list item.
fn is_in_matching_item(document: &RenderedDocument<'_>, rendered: Span, leaf: &ValuesLeaf<'_>) -> bool {
    let Some(item_name) = leaf.position.item_name else { return true };

    let ancestors = std::iter::successors(Some(document.root), |parent| child_around(parent, rendered));
    let mut names = ancestors
        .flat_map(|value| [value.str("name"), value.str("metadata.name"), value.str("spec.topicName")]);
    names.any(|name| {
        name.strip_suffix(item_name).is_some_and(|prefix| !prefix.ends_with(char::is_alphanumeric))
    })
}

/// Returns the last item or mapping value of `parent` that starts at or before `span`.
fn child_around(parent: &YamlValue, span: Span) -> Option<&YamlValue> {
    let children = parent.list().iter().chain(parent.entries().iter().map(|(_, value)| value));
    children.take_while(|child| child.place().is_some_and(|place| place.start <= span.start)).last()
}

/// Returns the origin of `rendered` text that `action` took from `source`.
pub(super) fn origin_through(action: &TemplatePart<'_>, rendered: Slice<'_>, source: Span) -> RenderedOrigin {
    RenderedOrigin { rendered: rendered.span(), source, use_in_template: Some(action.span) }
}

/// Keeps only the letters and digits of a name, in lower case, so that `log.dirs` equals `LOG_DIRS`.
fn normalize_name(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// Returns the only item of an iterator, or `None` if it has none or several.
pub(super) fn exactly_one<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    if items.next().is_some() { None } else { Some(first) }
}
