//! `.env` files and the files of `env_file`, as Compose reads them, with the place of every part.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use reading::dotenv::{Dotenv, Entry, Problem, ProblemKind, Quote, RawValue, Resolved, resolve};

// These also take the arguments of earlier releases.
pub use super::former::parsers::{parse, parse_raw};
