//! From the model to findings. This package cannot open a file: it does not know the package that loads them.

pub mod diagnostic;
pub mod former;
pub mod nested;
pub mod path_base;
pub mod policy;
pub mod report;
pub mod rules;
pub mod settings;

mod answer;
mod english;
mod finding;
mod verdict;
