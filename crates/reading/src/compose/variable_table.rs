//! The variables of a container while its env files and its `environment` are merged.

use crate::container::Variable;
use crate::hash::HashMap;
use crate::source::Span;
use crate::text::Text;

/// With this many variables or more, they are looked up by hash; below that, a linear search is faster.
const HASHED: usize = 24;

/// Variables by name, in order of first appearance.
#[derive(Debug, Default)]
pub(super) struct VariableTable {
    list: Vec<Variable>,
    /// For each variable, the number of the layer that set it; `None` if it was removed.
    set_by: Vec<Option<u32>>,
    index: HashMap<Box<str>, usize>,
    /// The number of the layer being read.
    pub(super) place: u32,
}

impl VariableTable {
    /// The variables that were not removed, with their indexes.
    fn there(&self) -> impl Iterator<Item = (usize, &Variable)> {
        self.list.iter().zip(&self.set_by).enumerate().filter_map(|(i, (v, by))| by.map(|_| (i, v)))
    }

    fn position(&self, name: &str) -> Option<usize> {
        if self.list.len() >= HASHED {
            return self.index.get(name).copied();
        }
        self.there().find(|(_, v)| v.name.as_str() == name).map(|(i, _)| i)
    }

    pub(super) fn get(&self, name: &str) -> Option<&Variable> {
        let at = self.position(name)?;
        (*self.set_by.get(at)?)?;
        self.list.get(at)
    }

    /// Sets a variable and keeps a record of what it overrides. Returns the entry that is lost if the same
    /// layer already set it.
    pub(super) fn set(&mut self, new: Variable) -> Option<Span> {
        let Some(at) = self.position(new.name.as_str()) else {
            if self.list.len() >= HASHED {
                self.index.insert(new.name.as_str().into(), self.list.len());
            }
            self.list.push(new);
            self.set_by.push(Some(self.place));
            if self.list.len() == HASHED {
                self.index = self.there().map(|(i, v)| (v.name.as_str().into(), i)).collect();
            }
            return None;
        };
        let before = self.set_by.get_mut(at)?.replace(self.place);
        let slot = self.list.get_mut(at)?;
        let old = std::mem::replace(slot, new);
        let before = before?;
        slot.overrides.push(old.value.as_ref().map_or_else(|| old.name.span(), Text::span));
        slot.overrides.extend(old.overrides);
        let name = old.name.span();
        (before == self.place).then(|| old.value.as_ref().map_or(name, |v| name.cover(v.place())))
    }

    pub(super) fn remove(&mut self, name: &str) {
        if let Some(by) = self.position(name).and_then(|i| self.set_by.get_mut(i)) {
            *by = None;
        }
    }

    /// Reserves room for `more` variables.
    pub(super) fn reserve(&mut self, more: usize) {
        self.list.reserve_exact(more);
        self.set_by.reserve_exact(more);
    }

    pub(super) fn into_list(mut self) -> Vec<Variable> {
        let mut set_by = self.set_by.into_iter();
        self.list.retain(|_| set_by.next().flatten().is_some());
        self.list.shrink_to_fit();
        self.list
    }
}
