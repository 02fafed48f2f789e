//! The hash maps and sets that kraftlint uses. They use foldhash with a new seed in each run, because std's hasher takes twice as long
//! for the usual keys, which are short names and paths.

pub use foldhash::{HashMap, HashSet};
