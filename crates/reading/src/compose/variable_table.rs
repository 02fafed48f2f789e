//! Holds the variables of a container while its env files and its `environment` are merged.

use crate::container::Variable;
use crate::hash::HashMap;
use crate::source::Span;
use crate::text::Text;

/// With this many variables or more, they are looked up by hash; below that, a linear search is faster.
const MIN_INDEXED_LEN: usize = 24;

/// Variables by name, in order of first appearance.
#[derive(Debug, Default)]
pub(super) struct VariableTable {
    /// All variables, including removed ones, so that positions stay valid.
    variables: Vec<Variable>,
    /// For each of `variables`, the number of the layer that set it, or `None` if it was removed.
    set_by_layer: Vec<Option<u32>>,
    /// The positions by name. Empty until there are [`MIN_INDEXED_LEN`] variables.
    index: HashMap<Box<str>, usize>,
    /// The number of the layer that is being read.
    pub(super) current_layer: u32,
}

impl VariableTable {
    pub(super) fn get(&self, name: &str) -> Option<&Variable> {
        let position = self.position(name)?;
        let is_removed = self.set_by_layer.get(position)?.is_none();
        if is_removed { None } else { self.variables.get(position) }
    }

    /// Sets a variable, and records the values that it overrides.
    ///
    /// If the current layer has already set the variable, returns the span of that earlier entry.
    pub(super) fn set(&mut self, variable: Variable) -> Option<Span> {
        let Some(position) = self.position(variable.name.as_str()) else {
            self.push(variable);
            return None;
        };
        let old_layer = self.set_by_layer.get_mut(position)?.replace(self.current_layer);
        let slot = self.variables.get_mut(position)?;
        let old = std::mem::replace(slot, variable);
        // A variable that was removed does not count as overridden.
        let old_layer = old_layer?;

        let name_span = old.name.span();
        slot.overrides.push(old.value.as_ref().map_or(name_span, Text::span));
        slot.overrides.extend(old.overrides);
        if old_layer != self.current_layer {
            return None;
        }
        Some(old.value.as_ref().map_or(name_span, |value| name_span.cover(value.place())))
    }

    pub(super) fn remove(&mut self, name: &str) {
        if let Some(layer) = self.position(name).and_then(|i| self.set_by_layer.get_mut(i)) {
            *layer = None;
        }
    }

    pub(super) fn reserve(&mut self, additional: usize) {
        self.variables.reserve_exact(additional);
        self.set_by_layer.reserve_exact(additional);
    }

    /// Returns the variables that were not removed.
    pub(super) fn into_list(mut self) -> Vec<Variable> {
        let mut layers = self.set_by_layer.into_iter();
        self.variables.retain(|_| layers.next().flatten().is_some());
        self.variables.shrink_to_fit();
        self.variables
    }

    /// Appends a new variable, and builds the index once the table is large enough.
    fn push(&mut self, variable: Variable) {
        if self.variables.len() >= MIN_INDEXED_LEN {
            self.index.insert(variable.name.as_str().into(), self.variables.len());
        }
        self.variables.push(variable);
        self.set_by_layer.push(Some(self.current_layer));
        if self.variables.len() == MIN_INDEXED_LEN {
            self.index = self.present().map(|(i, variable)| (variable.name.as_str().into(), i)).collect();
        }
    }

    /// Returns the position of a variable. In a table with an index, the variable there may have been removed.
    fn position(&self, name: &str) -> Option<usize> {
        if self.variables.len() >= MIN_INDEXED_LEN {
            return self.index.get(name).copied();
        }
        self.present().find(|(_, variable)| variable.name.as_str() == name).map(|(i, _)| i)
    }

    /// Returns the variables that were not removed, with their positions.
    fn present(&self) -> impl Iterator<Item = (usize, &Variable)> {
        let numbered = self.variables.iter().enumerate();
        numbered.zip(&self.set_by_layer).filter(|(_, layer)| layer.is_some()).map(|(entry, _)| entry)
    }
}
