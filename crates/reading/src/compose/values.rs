//! Converts the YAML scalars of one Compose file to [`Text`]s, with variables interpolated and spans kept, and formats
//! whole values for merging and comparison.

use std::ops::Range;
use std::rc::Rc;

use super::options::ProjectView;
use super::parsed::ParsedComposeFile;
use super::scalar;
use super::variables::ComposeVariables;
use crate::interpolate::{InterpolationProblem, interpolate};
use crate::sort::StableSort as _;
use crate::source::{Span, path};
use crate::text::{HOLE, Text, ValueEncoding};
use crate::yaml::{MappingEntry, NodeId, ScalarType, YamlKind, YamlTree};

/// The scope in which a file's values are read: its folder and its variables.
#[derive(Debug)]
pub(super) struct InterpolationScope {
    /// The folder against which relative paths are resolved.
    pub(super) folder: String,
    /// The variables that values may use.
    pub(super) variables: Rc<ComposeVariables>,
}

/// A parsed Compose file, with the scope in which its values are interpolated.
#[derive(Clone)]
pub(super) struct InterpolatedFile {
    pub(super) file: Rc<ParsedComposeFile>,
    pub(super) scope: Rc<InterpolationScope>,
    pub(super) view: ProjectView,
}

impl InterpolatedFile {
    #[inline]
    pub(super) fn tree(&self) -> &YamlTree {
        &self.file.tree
    }

    /// Returns the type of a scalar, or `None` for a collection.
    pub(super) fn scalar_type(&self, node: NodeId) -> Option<ScalarType> {
        self.tree().scalar_type(node)
    }

    /// Returns `true` for an empty value, `null` or `~`.
    pub(super) fn is_null(&self, node: NodeId) -> bool {
        self.tree().scalar_type(node) == Some(ScalarType::Null)
    }

    /// Returns `true` if following the keys in `path` from `node` leads to a value other than null.
    pub(super) fn has_value_at(&self, node: NodeId, path: &[&str]) -> bool {
        let value = path.iter().try_fold(node, |parent, key| Some(self.tree().get(parent, key)?.value));
        value.is_some_and(|node| !self.is_null(node))
    }

    /// Returns `true` for an unquoted `{{ … }}`, which YAML parses as a mapping, but which is meant as a template.
    /// Templates are only recognised in [`ProjectView::Rules`].
    pub(super) fn is_template(&self, node: NodeId) -> bool {
        if !self.file.has_double_braces {
            return false;
        }

        let Some(id) = self.tree().resolve(node) else { return false };
        self.view == ProjectView::Rules
            && self.tree().is_mapping(id)
            && self.tree().is_flow(id)
            && self.file.source(self.tree().span(id)).starts_with("{{")
    }

    /// Resolves a path written as `$PWD/…`, assuming that Compose is started in the project's folder, as is usual.
    /// Returns `None` for any other path, and if `PWD` has a known value.
    pub(super) fn resolve_pwd_path(&self, text: &Text) -> Option<String> {
        let rest = text.as_str().strip_prefix(HOLE)?.strip_prefix('/').filter(|rest| !rest.contains(HOLE))?;
        let written = self.file.source(text.span());
        let starts_with_pwd = ["$PWD/", "${PWD}/"].iter().any(|pwd| written.starts_with(pwd));
        starts_with_pwd.then(|| path::join(&self.scope.folder, rest))
    }

    /// Returns a scalar as Compose sees it, with variables interpolated, or `None` for a collection.
    pub(super) fn text(&self, node: NodeId) -> Option<Text> {
        let scalar_type = self.tree().scalar_type(node)?;
        let text = self.tree().text(node)?;
        Some(match scalar_type {
            ScalarType::String | ScalarType::Merge => self.interpolate_text(text).0,
            ScalarType::Integer if scalar::is_canonical_integer(text.as_str()) => text,
            // Compose parses other scalars and formats them again, so `010` becomes `8`.
            _ => match scalar::format_like_go(scalar_type, text.as_str()) {
                Some(formatted) if formatted == text.as_str() => text,
                Some(formatted) => Text::decoded(formatted, text.place()),
                None => Text::hole(text.place()),
            },
        })
    }

    /// Returns a string with variables interpolated, or `None` for a value of any other type.
    pub(super) fn string(&self, node: NodeId) -> Option<Text> {
        match self.tree().scalar_type(node)? {
            ScalarType::String => Some(self.interpolate_text(self.tree().text(node)?).0),
            _ => None,
        }
    }

    /// Interpolates the variables in `text`, and returns the result with any problems.
    pub(super) fn interpolate_text(&self, text: Text) -> (Text, Vec<InterpolationProblem>) {
        let templated = if self.view == ProjectView::Rules && self.file.has_double_braces {
            replace_templates_with_holes(&text)
        } else {
            None
        };
        let is_template = templated.is_some();
        let text = templated.unwrap_or(text);

        if !self.file.has_dollar || memchr::memchr(b'$', text.as_str().as_bytes()).is_none() {
            // A fix that writes a `$` into this text must still escape it.
            return (text.map_encoding(|e| ValueEncoding { is_interpolated: true, ..e }), Vec::new());
        }

        let lookup = |name: &str| self.scope.variables.lookup(name);
        let mut result = interpolate(text.slice(), &lookup, self.view.unset_replacement());
        // The template is rendered before Compose sees it, so the interpolation errors may not be real.
        if is_template {
            result.problems.clear();
        }
        (result.text, result.problems)
    }

    /// Returns `true` if a quick check shows that a scalar is used as written, with no variables and no unknown parts.
    pub(super) fn is_literal(&self, node: NodeId) -> bool {
        let is_literal =
            |text: &str| text.is_ascii() && memchr::memchr2(b'$', b'{', text.as_bytes()).is_none();
        self.file.has_only_literal_strings || self.tree().str(node).is_some_and(is_literal)
    }

    /// Serialises a value with its types, for comparison. Keys are sorted, so equal values give equal strings.
    pub(super) fn comparison_key(&self, node: NodeId) -> String {
        self.comparison_key_with_casts(node, |_, _| None)
    }

    /// Like [`InterpolatedFile::comparison_key`], but with the type conversions that Compose makes on loading.
    ///
    /// `cast` gets the key and the string value of each mapping entry, and returns the converted value, if there is one.
    pub(super) fn comparison_key_with_casts(
        &self,
        node: NodeId,
        cast: fn(&str, &str) -> Option<String>,
    ) -> String {
        let tree = self.tree();
        match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => {
                let mut entries =
                    Vec::from_iter(tree.entries(node).iter().map(|entry| self.serialise_entry(entry, cast)));
                entries.order();
                format!("{{{}}}", entries.join(", "))
            }
            Some(YamlKind::Sequence(items)) => {
                let items =
                    Vec::from_iter(items.iter().map(|item| self.comparison_key_with_casts(*item, cast)));
                format!("[{}]", items.join(", "))
            }
            _ => match (self.scalar_type(node), self.text(node)) {
                (Some(ScalarType::String | ScalarType::Merge), Some(text)) => format!("{:?}", text.as_str()),
                (_, text) => text.map_or_else(String::new, |text| text.as_str().to_owned()),
            },
        }
    }

    /// Serialises a mapping entry as `"key": value`, for [`InterpolatedFile::comparison_key_with_casts`].
    fn serialise_entry(&self, entry: &MappingEntry, cast: fn(&str, &str) -> Option<String>) -> String {
        let key = self.tree().str(entry.key).unwrap_or("");
        let converted = self.string(entry.value).and_then(|text| cast(key, text.as_str()));
        let value = converted.unwrap_or_else(|| self.comparison_key_with_casts(entry.value, cast));
        format!("{key:?}: {value}")
    }

    /// Formats a value like Go's `%v`, such as `map[a:1 b:2]`. This is how a list or mapping becomes a string when it is merged.
    pub(super) fn format_like_go(&self, node: NodeId) -> String {
        let tree = self.tree();
        match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => {
                let mut pairs: Vec<(&str, String)> = tree
                    .entries(node)
                    .iter()
                    .map(|entry| (tree.str(entry.key).unwrap_or(""), self.format_like_go(entry.value)))
                    .collect();
                pairs.order();
                let entries = Vec::from_iter(pairs.into_iter().map(|(key, value)| format!("{key}:{value}")));
                format!("map[{}]", entries.join(" "))
            }
            Some(YamlKind::Sequence(items)) => {
                let items = Vec::from_iter(items.iter().map(|item| self.format_like_go(*item)));
                format!("[{}]", items.join(" "))
            }
            _ if self.is_null(node) => "<nil>".to_owned(),
            _ => self.text(node).map_or_else(String::new, |text| text.as_str().to_owned()),
        }
    }

    /// Returns the source text of a node, without interpolation.
    pub(super) fn source_text(&self, node: NodeId) -> Text {
        let span = self.span(node);
        Text::literal(self.file.source(span), span, ValueEncoding::default())
    }

    /// Returns the span of a node. For an alias, this is the span of the anchored value.
    pub(super) fn span(&self, node: NodeId) -> Span {
        self.tree().span(self.tree().resolve(node).unwrap_or(node))
    }

    /// Returns `true` for an `!override` or an alias to one, which replaces the values of earlier files (`loader/reset.go`).
    pub(super) fn is_override(&self, node: NodeId) -> bool {
        let tree = self.tree();
        let has_tag = |id| tree.tag(id).is_some_and(|(tag, _)| tag == "!override");
        self.file.has_merge_tags
            && !self.file.nodes_inside_override.contains(&node)
            && (has_tag(node) || tree.resolve(node).is_some_and(has_tag))
    }
}

/// Returns `text` with a hole in place of each `{{ … }}`, or `None` if it has none.
fn replace_templates_with_holes(text: &Text) -> Option<Text> {
    let mut result = None;
    let mut position = 0;
    while let Some(template) = find_template(text.as_str(), position) {
        let result = result.get_or_insert_with(|| Text::empty_at(text.place()));
        result.push(text.slice().range(position..template.start));
        position = template.end;
        result.push_hole(text.slice().range(template).span());
    }

    let mut result = result?;
    result.push(text.slice().range(position..text.as_str().len()));
    Some(result)
}

/// Returns the range of the first `{{ … }}` at or after the offset `from`, including its braces.
fn find_template(text: &str, from: usize) -> Option<Range<usize>> {
    let start = from + text.get(from..)?.find("{{")?;
    let end = start + text.get(start..)?.find("}}")? + "}}".len();
    Some(start..end)
}
