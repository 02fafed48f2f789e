//! Code that several phases of loading use: the `Reader`, which opens and parses each file once, and helpers for constructs that occur
//! in many kinds of files.

pub(crate) mod compose;
pub(crate) mod files;
pub(crate) mod firewall;
pub(crate) mod image;
pub(crate) mod prelude;
pub(crate) mod programs;
pub(crate) mod properties;
pub(crate) mod search;
pub(crate) mod shell;
pub(crate) mod yaml;
