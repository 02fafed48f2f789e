//! KL940: the cluster has drifted away from its files.

pub(crate) mod dynamic_values;
pub(super) mod release_differs;
pub(super) mod settings_differ;
