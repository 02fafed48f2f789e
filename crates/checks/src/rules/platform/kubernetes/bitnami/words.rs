//! How findings name a release of the chart, and what it refuses.

use crate::base::prelude::*;
use kraftlint_model::{BitnamiRelease, ChartValue};

/// `version 31.4 of Bitnami's chart`
pub(super) fn chart(release: &BitnamiRelease) -> String {
    match release.versions.as_slice() {
        [only] => format!("version {only} of Bitnami's chart"),
        [first, ..] => format!("Bitnami's chart (version {first} and later)"),
        [] => "Bitnami's chart".to_owned(),
    }
}

/// The chart does not render because of `value`.
pub(super) fn refused(release: &BitnamiRelease, value: &ChartValue, fault: &str, advice: &str) -> Finding {
    Finding::new(Code::KL671, value.key, format!("{} rejects {fault}", chart(release)))
        .label("Helm stops because of this")
        .help(format!("Nothing is installed or upgraded. {advice}"))
        .key(&value.path)
}
