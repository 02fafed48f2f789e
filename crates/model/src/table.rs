//! The tables of the model, and typed references to their rows: a [`NodeRef`] can only look up a node.

use std::fmt;
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut, Index};

/// A reference to a row of a [`Table`].
pub trait RowRef: Copy {
    /// The reference to the row at this position.
    fn of(position: usize) -> Self;
    /// The position of the row in its table.
    fn position(self) -> usize;
}

/// Defines a [`RowRef`] newtype for each name.
macro_rules! references {
    ($($(#[$doc:meta])* $name:ident)*) => {$(
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
        pub struct $name(usize);

        impl RowRef for $name {
            fn of(position: usize) -> $name {
                $name(position)
            }

            fn position(self) -> usize {
                self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.fmt(f)
            }
        }
    )*};
}

references! {
    /// A reference to a node of the model. This is not the node's `node.id`.
    NodeRef
    /// A reference to a cluster. This is not the cluster's `cluster.id`.
    ClusterRef
    /// A reference to a deployment of the model, such as a Compose project or a folder of manifests.
    DeploymentRef
}

/// The clusters of a report can also be looked up by number, as in a slice.
impl From<usize> for ClusterRef {
    fn from(position: usize) -> ClusterRef {
        ClusterRef(position)
    }
}

/// A reference to a process of a deployment, such as the container of a Compose service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct ProcessRef {
    pub deployment: DeploymentRef,
    /// The index of the process in its deployment.
    pub process: usize,
}

/// A reference to one of the settings in which a client names brokers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct BootstrapRef {
    /// The index of the client in the model.
    pub client: usize,
    /// The index of the setting in the client's `bootstrap`.
    pub setting: usize,
}

/// A list in which only references of type `R` find a row. Everything else works as with a slice.
#[derive(Debug, Clone)]
pub struct Table<R, T> {
    rows: Vec<T>,
    ref_type: PhantomData<R>,
}

impl<R: RowRef, T> Table<R, T> {
    /// The row that `at` refers to.
    pub fn get(&self, at: impl Into<R>) -> Option<&T> {
        self.rows.get(at.into().position())
    }

    pub fn get_mut(&mut self, at: R) -> Option<&mut T> {
        self.rows.get_mut(at.position())
    }

    /// Appends a row, and returns its reference.
    pub fn push(&mut self, row: T) -> R {
        self.rows.push(row);
        R::of(self.rows.len() - 1)
    }

    /// Reserves room for `additional` rows.
    pub fn reserve(&mut self, additional: usize) {
        self.rows.reserve(additional);
    }

    /// The reference that the next new row will have.
    pub fn next(&self) -> R {
        R::of(self.rows.len())
    }

    /// The rows from `first` on.
    pub fn since(&self, first: R) -> &[T] {
        self.rows.get(first.position()..).unwrap_or_default()
    }

    /// The references to all rows.
    pub fn refs(&self) -> impl Iterator<Item = R> + use<R, T> {
        (0..self.rows.len()).map(R::of)
    }

    /// Each row with its reference.
    pub fn entries(&self) -> impl Iterator<Item = (R, &T)> {
        self.rows.iter().enumerate().map(|(position, row)| (R::of(position), row))
    }
}

impl<R, T> Default for Table<R, T> {
    fn default() -> Table<R, T> {
        Vec::new().into()
    }
}

impl<R, T> From<Vec<T>> for Table<R, T> {
    fn from(rows: Vec<T>) -> Table<R, T> {
        Table { rows, ref_type: PhantomData }
    }
}

impl<R, T> FromIterator<T> for Table<R, T> {
    fn from_iter<I: IntoIterator<Item = T>>(rows: I) -> Table<R, T> {
        Vec::from_iter(rows).into()
    }
}

impl<R, T> Deref for Table<R, T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.rows
    }
}

impl<R, T> DerefMut for Table<R, T> {
    fn deref_mut(&mut self) -> &mut [T] {
        &mut self.rows
    }
}

/// Lets a [`ClusterRef`] index a plain slice, as in `report.clusters[at]`.
impl<T> Index<ClusterRef> for [T] {
    type Output = T;

    fn index(&self, at: ClusterRef) -> &T {
        self.index(at.0)
    }
}

impl<R, T> IntoIterator for Table<R, T> {
    type Item = T;
    type IntoIter = std::vec::IntoIter<T>;

    fn into_iter(self) -> Self::IntoIter {
        self.rows.into_iter()
    }
}

impl<'t, R, T> IntoIterator for &'t Table<R, T> {
    type Item = &'t T;
    type IntoIter = std::slice::Iter<'t, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.rows.iter()
    }
}

impl<'t, R, T> IntoIterator for &'t mut Table<R, T> {
    type Item = &'t mut T;
    type IntoIter = std::slice::IterMut<'t, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.rows.iter_mut()
    }
}
