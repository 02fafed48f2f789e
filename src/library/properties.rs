//! Java's `.properties` files, as `java.util.Properties.load(InputStream)` reads them, with the place of
//! every part.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use reading::properties::{Problem, Properties, Property, parse_text, parse_value, plain_value};

// This also takes the arguments of earlier releases.
pub use super::former::parsers::parse_file;
