//! The hash maps of the whole program: foldhash with a new seed in each run, instead of std's hasher, which
//! takes twice as long for the usual keys, short names and paths.

pub use foldhash::{HashMap, HashSet};
