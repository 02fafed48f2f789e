//! Items by name, such as the services of a file.

use crate::hash::HashMap;

/// With this many items or more, they are looked up by hash; below that, a linear search is faster.
const HASHED: usize = 24;

/// Items by name, in order of first appearance.
#[derive(Debug, Clone)]
pub(super) struct NamedItems<T> {
    list: Vec<(Box<str>, Option<T>)>,
    /// The positions in the list, once it is long.
    index: HashMap<Box<str>, usize>,
}

impl<T> Default for NamedItems<T> {
    fn default() -> Self {
        NamedItems { list: Vec::new(), index: HashMap::default() }
    }
}

impl<T> NamedItems<T> {
    /// The position of `name`, even if the item was removed.
    fn place(&self, name: &str) -> Option<usize> {
        if self.list.len() >= HASHED {
            return self.index.get(name).copied();
        }
        self.list.iter().position(|(known, _)| **known == *name)
    }

    pub(super) fn position(&self, name: &str) -> Option<usize> {
        self.place(name).filter(|i| self.at(*i).is_some())
    }

    pub(super) fn at(&self, i: usize) -> Option<&T> {
        self.list.get(i)?.1.as_ref()
    }

    pub(super) fn at_mut(&mut self, i: usize) -> Option<&mut T> {
        self.list.get_mut(i)?.1.as_mut()
    }

    pub(super) fn get_mut(&mut self, name: &str) -> Option<&mut T> {
        let i = self.place(name)?;
        self.at_mut(i)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.position(name).is_some()
    }

    /// The item called `name`, created if there is none.
    pub(super) fn entry(&mut self, name: &str, make: impl FnOnce() -> T) -> Option<&mut T> {
        let i = self.place(name).unwrap_or_else(|| {
            self.list.push((name.into(), None));
            let new = self.list.len() - 1;
            if self.list.len() == HASHED {
                self.index = self.list.iter().map(|(name, _)| name.clone()).zip(0..).collect();
            } else if self.list.len() > HASHED {
                self.index.insert(name.into(), new);
            }
            new
        });
        self.list.get_mut(i).map(|slot| slot.1.get_or_insert_with(make))
    }

    pub(super) fn remove(&mut self, name: &str) {
        if let Some(slot) = self.place(name).and_then(|i| self.list.get_mut(i)) {
            slot.1 = None;
        }
    }

    /// True if nothing was removed.
    pub(super) fn is_complete(&self) -> bool {
        self.list.iter().all(|(_, t)| t.is_some())
    }

    pub(super) fn each(&mut self) -> impl Iterator<Item = &mut T> {
        self.list.iter_mut().filter_map(|(_, t)| t.as_mut())
    }

    /// Removes all items except those with certain names.
    pub(super) fn retain(&mut self, wanted: impl Fn(&str) -> bool) {
        for (name, slot) in &mut self.list {
            if !wanted(name) {
                *slot = None;
            }
        }
    }

    pub(super) fn get(&self, name: &str) -> Option<&T> {
        self.at(self.place(name)?)
    }

    pub(super) fn clear(&mut self) {
        *self = NamedItems::default();
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &T)> {
        self.list.iter().filter_map(|(name, t)| Some((&**name, t.as_ref()?)))
    }

    /// The number of positions, including removed items.
    pub(super) fn places(&self) -> usize {
        self.list.len()
    }
}
