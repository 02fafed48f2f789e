//! [`Text`]: a decoded string that knows where every part of it came from.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use reading::text::{Base, Edit, Encoding, Extent, HOLE, Holes, Part, Same, Slice, Slices, Text, Use};
