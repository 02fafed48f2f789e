//! The keys with which one compose file refers to another: `include` and `extends`.

/// The way in which one compose file refers to another.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum FileReference {
    Include,
    Extends,
}

impl FileReference {
    pub(super) fn key(self) -> &'static str {
        match self {
            FileReference::Include => "include",
            FileReference::Extends => "extends",
        }
    }
}
