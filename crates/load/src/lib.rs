//! From files to the model. [`load`] runs the stages. Each folder may only use those above it in this list.

mod options;

mod shared;

mod platform;

mod application;

mod container;

mod host;

mod unread;

mod group;

mod stages;

pub use options::Options;
pub use stages::load;
