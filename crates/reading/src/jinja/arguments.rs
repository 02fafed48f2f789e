//! The evaluated arguments of a filter, test, method or function.

use super::value::JinjaValue;

/// The arguments of a call. For a filter, test or method, they do not include the value that it is applied to.
#[derive(Default, Clone)]
pub(super) struct JinjaArguments<'t> {
    pub(super) positional: Vec<JinjaValue>,
    pub(super) keywords: Vec<(&'t str, JinjaValue)>,
}

impl<'t> JinjaArguments<'t> {
    pub(super) fn from_positional(positional: Vec<JinjaValue>) -> JinjaArguments<'t> {
        JinjaArguments { positional, keywords: Vec::new() }
    }

    /// Returns the positional argument at `position`, or else the keyword argument `name`.
    pub(super) fn get(&self, position: usize, name: &str) -> Option<&JinjaValue> {
        self.positional.get(position).or_else(|| self.keyword(name))
    }

    /// Returns the keyword argument `name`.
    pub(super) fn keyword(&self, name: &str) -> Option<&JinjaValue> {
        self.keywords.iter().find(|(keyword, _)| *keyword == name).map(|(_, value)| value)
    }

    /// Returns the values of the positional arguments, followed by those of the keyword arguments.
    pub(super) fn values(&self) -> impl Iterator<Item = &JinjaValue> {
        self.positional.iter().chain(self.keywords.iter().map(|(_, value)| value))
    }

    /// Returns a copy without the first `count` positional arguments.
    pub(super) fn without_first(&self, count: usize) -> JinjaArguments<'t> {
        JinjaArguments {
            positional: self.positional.iter().skip(count).cloned().collect(),
            keywords: self.keywords.clone(),
        }
    }

    /// Returns the total [`JinjaValue::size`] of the arguments.
    pub(super) fn size(&self) -> usize {
        self.values().map(JinjaValue::size).sum()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.positional.is_empty() && self.keywords.is_empty()
    }
}
