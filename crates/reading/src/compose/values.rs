//! Converts the YAML scalars of one Compose file to [`Text`]s, with variables interpolated and spans kept.

use std::rc::Rc;

use super::options::ProjectView;
use super::parsed::ParsedComposeFile;
use super::scalar;
use super::variables::ComposeVariables;
use crate::interpolate::{InterpolationProblem, interpolate};
use crate::sort::StableSort as _;
use crate::source::{Span, path};
use crate::text::{HOLE, Text, ValueEncoding};
use crate::yaml::{NodeId, ScalarType, YamlKind, YamlTree};

/// The scope in which a file's values are read: its folder and its variables.
#[derive(Debug)]
pub(super) struct InterpolationScope {
    /// Relative paths start here.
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
    /// The file's tree.
    #[inline]
    pub(super) fn tree(&self) -> &YamlTree {
        &self.file.tree
    }

    /// The type of a scalar; `None` for a collection.
    pub(super) fn plain(&self, node: NodeId) -> Option<ScalarType> {
        self.tree().plain(node)
    }

    /// True for no value, `null` or `~`.
    pub(super) fn is_null(&self, node: NodeId) -> bool {
        self.tree().plain(node) == Some(ScalarType::Null)
    }

    /// True if there is a value at the path below a node.
    pub(super) fn has(&self, node: NodeId, path: &[&str]) -> bool {
        let found = path.iter().try_fold(node, |at, key| Some(self.tree().get(at, key)?.value));
        found.is_some_and(|node| !self.is_null(node))
    }

    /// True for `{{ … }}` without quotes: a mapping in YAML, but meant as a template.
    pub(super) fn is_template(&self, node: NodeId) -> bool {
        if !self.file.has_braces {
            return false;
        }

        let Some(id) = self.tree().resolve(node) else { return false };
        self.view == ProjectView::Rules
            && self.tree().is_mapping(id)
            && self.tree().is_flow(id)
            && self.file.source(self.tree().span(id)).starts_with("{{")
    }

    /// Resolves a path written as `$PWD/…`, assuming that Compose is started in the project's folder, as is usual.
    pub(super) fn below_working_directory(&self, text: &Text) -> Option<String> {
        let rest = text.as_str().strip_prefix(HOLE)?.strip_prefix('/').filter(|rest| !rest.contains(HOLE))?;
        let written = self.file.source(text.span());
        let is_here = ["$PWD/", "${PWD}/"].iter().any(|pwd| written.starts_with(pwd));
        is_here.then(|| path::join(&self.scope.folder, rest))
    }

    /// A scalar as Compose sees it, with variables replaced; `None` for a collection.
    pub(super) fn text(&self, node: NodeId) -> Option<Text> {
        let plain = self.tree().plain(node)?;
        let text = self.tree().text(node)?;
        match plain {
            ScalarType::String | ScalarType::Merge => Some(self.replaced(text).0),
            ScalarType::Integer if scalar::is_decimal(text.as_str()) => Some(text),
            // Compose converts other scalars to their type and prints them again, which may change the spelling.
            plain => {
                let printed = match scalar::printed(plain, text.as_str()) {
                    Some(printed) if printed == text.as_str() => return Some(text),
                    printed => printed,
                };
                Some(match printed {
                    Some(printed) => Text::decoded(printed, text.place()),
                    None => Text::hole(text.place()),
                })
            }
        }
    }

    /// A string with variables replaced; `None` for a collection, a number, a boolean or null.
    pub(super) fn string(&self, node: NodeId) -> Option<Text> {
        match self.tree().plain(node)? {
            ScalarType::String => Some(self.replaced(self.tree().text(node)?).0),
            _ => None,
        }
    }

    /// `text` with its variables replaced, and the problems in them.
    pub(super) fn replaced(&self, text: Text) -> (Text, Vec<InterpolationProblem>) {
        let templated =
            if self.view == ProjectView::Rules && self.file.has_braces { template(&text) } else { None };
        let is_template = templated.is_some();
        let text = templated.unwrap_or(text);
        if !self.file.has_dollar || memchr::memchr(b'$', text.as_str().as_bytes()).is_none() {
            return (text.layered(|e| ValueEncoding { dollar: true, ..e }), Vec::new());
        }
        let lookup = |name: &str| self.scope.variables.lookup(name);
        let mut result = interpolate(text.slice(), &lookup, self.view.unset());
        // The template is rendered before Compose sees it, so the interpolation errors may not be real.
        if is_template {
            result.problems.clear();
        }
        (result.text, result.problems)
    }

    /// True for a scalar that is used as written: nothing is interpolated, and no part is unknown.
    pub(super) fn is_fixed(&self, node: NodeId) -> bool {
        let fixed = |text: &str| text.is_ascii() && memchr::memchr2(b'$', b'{', text.as_bytes()).is_none();
        self.file.is_fixed || self.tree().str(node).is_some_and(fixed)
    }

    /// Serialises a value with its types, for comparison. Keys are sorted, so equal values give equal strings.
    pub(super) fn deep(&self, node: NodeId) -> String {
        self.deep_after(node, |_, _| None)
    }

    /// Like [`InterpolatedFile::deep`], but first applies `cast` to each key and string value, for the type conversions that Compose makes on
    /// loading.
    pub(super) fn deep_after(&self, node: NodeId, cast: fn(&str, &str) -> Option<String>) -> String {
        let tree = self.tree();
        let value = |key: &str, value| {
            let text = (tree.plain(value) == Some(ScalarType::String)).then(|| self.text(value)).flatten();
            let made = text.and_then(|text| cast(key, text.as_str()));
            made.unwrap_or_else(|| self.deep_after(value, cast))
        };
        match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => {
                let entries = tree.entries(node);
                let pair = |key| format!("{key:?}: ");
                let mut all: Vec<String> = entries
                    .iter()
                    .map(|e| (tree.str(e.key).unwrap_or(""), e.value))
                    .map(|(key, node)| pair(key) + &value(key, node))
                    .collect();
                all.order();
                format!("{{{}}}", all.join(", "))
            }
            Some(YamlKind::Sequence(items)) => {
                let all: Vec<String> = items.iter().map(|item| self.deep_after(*item, cast)).collect();
                format!("[{}]", all.join(", "))
            }
            _ => match (self.plain(node), self.text(node)) {
                (Some(ScalarType::String | ScalarType::Merge), Some(text)) => format!("{:?}", text.as_str()),
                (_, text) => text.map_or_else(String::new, |text| text.as_str().to_owned()),
            },
        }
    }

    /// A value as Go's `%v` formats it: this is how a list or mapping becomes a string when it is merged.
    pub(super) fn printed(&self, node: NodeId) -> String {
        let tree = self.tree();
        match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => {
                let mut all: Vec<(&str, String)> = tree
                    .entries(node)
                    .iter()
                    .map(|e| (tree.str(e.key).unwrap_or(""), self.printed(e.value)))
                    .collect();
                all.order();
                let all: Vec<String> = all.into_iter().map(|(key, value)| format!("{key}:{value}")).collect();
                format!("map[{}]", all.join(" "))
            }
            Some(YamlKind::Sequence(items)) => {
                let all: Vec<String> = items.iter().map(|item| self.printed(*item)).collect();
                format!("[{}]", all.join(" "))
            }
            _ if self.is_null(node) => "<nil>".to_owned(),
            _ => self.text(node).map_or_else(String::new, |text| text.as_str().to_owned()),
        }
    }

    /// A whole node as written in the file.
    pub(super) fn whole(&self, node: NodeId) -> Text {
        let span = self.span(node);
        Text::literal(self.file.source(span), span, ValueEncoding::default())
    }

    /// The span of the node's value; an alias is followed.
    pub(super) fn span(&self, node: NodeId) -> Span {
        self.tree().span(self.tree().resolve(node).unwrap_or(node))
    }

    /// True for an `!override` or an alias to one: it replaces the values of earlier files (`loader/reset.go`).
    pub(super) fn is_override(&self, node: NodeId) -> bool {
        let tree = self.tree();
        let has_tag = |id| tree.tag(id).is_some_and(|t| t.0 == "!override");
        self.file.has_tags
            && !self.file.below_override.contains(&node)
            && (has_tag(node) || tree.resolve(node).is_some_and(has_tag))
    }
}

/// `text` with a hole for each `{{ … }}`; `None` if there is none.
fn template(text: &Text) -> Option<Text> {
    let s = text.as_str();
    let (mut at, mut out) = (0, None);
    while let Some(open) = s.get(at..).and_then(|rest| rest.find("{{")) {
        let Some(close) = s.get(at + open..).and_then(|rest| rest.find("}}")) else { break };
        let out = out.get_or_insert_with(|| Text::at(text.place()));
        let (from, to) = (at + open, at + open + close + 2);
        out.push(text.slice().range(at..from));
        out.push_hole(text.slice().range(from..to).span());
        at = to;
    }
    let mut out = out?;
    out.push(text.slice().range(at..s.len()));
    Some(out)
}
