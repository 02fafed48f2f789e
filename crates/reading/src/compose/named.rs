//! An ordered map from names to items, such as the services of a file.

use crate::hash::HashMap;

/// The number of slots from which names are looked up by hash. Below that, a linear search is faster.
const MIN_SLOTS_FOR_INDEX: usize = 24;

/// Items by name, in order of first appearance.
///
/// A removed item leaves its slot empty, so indexes stay valid, and an item that is added again gets its old position.
#[derive(Debug, Clone)]
pub(super) struct NamedItems<T> {
    slots: Vec<Slot<T>>,
    /// The index of each slot. Empty while there are fewer than [`MIN_SLOTS_FOR_INDEX`] slots.
    index_by_name: HashMap<Box<str>, usize>,
}

#[derive(Debug, Clone)]
struct Slot<T> {
    name: Box<str>,
    /// `None` if the item was removed.
    item: Option<T>,
}

impl<T> Default for NamedItems<T> {
    fn default() -> Self {
        NamedItems { slots: Vec::new(), index_by_name: HashMap::default() }
    }
}

impl<T> NamedItems<T> {
    pub(super) fn get(&self, name: &str) -> Option<&T> {
        self.get_by_index(self.find_slot(name)?)
    }

    pub(super) fn get_mut(&mut self, name: &str) -> Option<&mut T> {
        let index = self.find_slot(name)?;
        self.get_by_index_mut(index)
    }

    pub(super) fn contains(&self, name: &str) -> bool {
        self.position(name).is_some()
    }

    /// Returns the index of the item called `name`, unless it was removed.
    pub(super) fn position(&self, name: &str) -> Option<usize> {
        self.find_slot(name).filter(|index| self.get_by_index(*index).is_some())
    }

    pub(super) fn get_by_index(&self, index: usize) -> Option<&T> {
        self.slots.get(index)?.item.as_ref()
    }

    pub(super) fn get_by_index_mut(&mut self, index: usize) -> Option<&mut T> {
        self.slots.get_mut(index)?.item.as_mut()
    }

    /// Returns the item called `name`, after adding the result of `create` if there is none.
    ///
    /// The result is always `Some`; the `Option` only avoids indexing that could panic.
    pub(super) fn get_or_insert_with(&mut self, name: &str, create: impl FnOnce() -> T) -> Option<&mut T> {
        let index = self.find_slot(name).unwrap_or_else(|| self.add_slot(name));
        self.slots.get_mut(index).map(|slot| slot.item.get_or_insert_with(create))
    }

    pub(super) fn remove(&mut self, name: &str) {
        if let Some(slot) = self.find_slot(name).and_then(|index| self.slots.get_mut(index)) {
            slot.item = None;
        }
    }

    /// Removes the items for whose name `should_keep` returns `false`.
    pub(super) fn retain(&mut self, should_keep: impl Fn(&str) -> bool) {
        for slot in &mut self.slots {
            if !should_keep(&slot.name) {
                slot.item = None;
            }
        }
    }

    /// Removes all items and their slots.
    pub(super) fn clear(&mut self) {
        *self = NamedItems::default();
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &T)> {
        self.slots.iter().filter_map(|slot| Some((&*slot.name, slot.item.as_ref()?)))
    }

    pub(super) fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.slots.iter_mut().filter_map(|slot| slot.item.as_mut())
    }

    /// Returns the number of slots, including those of removed items.
    pub(super) fn slot_count(&self) -> usize {
        self.slots.len()
    }

    pub(super) fn has_removed_items(&self) -> bool {
        self.slots.iter().any(|slot| slot.item.is_none())
    }

    /// Returns the index of the slot for `name`, even if its item was removed.
    fn find_slot(&self, name: &str) -> Option<usize> {
        if self.slots.len() >= MIN_SLOTS_FOR_INDEX {
            return self.index_by_name.get(name).copied();
        }
        self.slots.iter().position(|slot| *slot.name == *name)
    }

    /// Adds an empty slot for `name`, and returns its index.
    fn add_slot(&mut self, name: &str) -> usize {
        let index = self.slots.len();
        self.slots.push(Slot { name: name.into(), item: None });

        if self.slots.len() == MIN_SLOTS_FOR_INDEX {
            self.index_by_name = self.slots.iter().map(|slot| slot.name.clone()).zip(0..).collect();
        } else if self.slots.len() > MIN_SLOTS_FOR_INDEX {
            self.index_by_name.insert(name.into(), index);
        }
        index
    }
}
