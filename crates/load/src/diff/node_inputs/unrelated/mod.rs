//! Blanks out the parts of an unread overlay, chart or manifest that only concern other programs.
//!
//! A plan compares the text of unread files. With these parts blanked out, updating another program does not make it uncertain.

mod chart;
mod kustomization;
mod manifest;
mod spans;

pub(super) use chart::blank_other_images;
pub(super) use kustomization::UnrelatedParts;
pub(super) use manifest::blank_other_workloads;
