//! What Kubernetes and Strimzi do with a change to objects that exist.

mod differences;
mod pools;
mod scale_down;
mod storage_ignored;
mod update_refused;
mod volume_removed;

use crate::rules::check::*;

pub(crate) const CHECKS: &[Check] = &[
    change(update_refused::check, &[KL966]),
    change(storage_ignored::check, &[KL967]),
    change(volume_removed::check, &[KL968]),
    change(scale_down::check, &[KL969]),
];
