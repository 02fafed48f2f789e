//! KL830: a setting in source code that belongs to another client than the one that the code uses.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for found in &cx.model.foreign_settings {
        let (key, facts) = (found.key.as_str(), found.facts);
        let message = format!("{} does not know the setting {key}", facts.client);
        let finding = Finding::at(Code::KL830, found.key.slice(), message)
            .label("belongs to another client")
            .help(format!("The client fails: `{}`. {}", facts.error_message, facts.remedy))
            .key(key);
        out.push(finding);
    }
}
