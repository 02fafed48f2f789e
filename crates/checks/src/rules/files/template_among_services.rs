//! KL021: the common settings of several nodes stand under `services`, where Compose starts them as one more container.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for process in
        cx.model.processes().map(|(_, process)| process).filter(|process| process.is_stray_template)
    {
        if !process.workload().profiles.is_empty()
            || process.workload().count.as_ref().is_some_and(|count| count.as_str() == "0")
        {
            continue;
        }
        let name = process.name.as_str();
        let help = format!(
            "Its container has only some of the settings that a node needs. Move the block above \
             `services`, as x-{}.",
            name.trim_start_matches("x-")
        );
        let message = format!("{name} is a template for other services, but Compose starts it, too");
        let finding = Finding::at(Code::KL021, process.name.slice(), message)
            .label("every entry here is a service")
            .help(help)
            .key(name);
        out.push(finding);
    }
}
