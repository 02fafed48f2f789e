//! KL823: a variable that this release of a program no longer reads, because it has another name.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::release::ReleaseRange;
use kraftlint_knowledge::neighbour::{RenamedVariables, connect};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        let Some(process) = neighbour.process.and_then(|at| cx.model.process(at)) else { continue };
        out.extend(of_connector(cx, neighbour));
        let gone = |renamed: &&RenamedVariables| renamed.releases.contains(&neighbour.release) == Some(true);
        let renamed = neighbour.program.renamed_variables.iter().filter(gone);
        out.extend(renamed.filter_map(|renamed| {
            finding(neighbour, process, renamed).or_else(|| in_file(neighbour, renamed))
        }));
    }
}

/// The settings of a connector that is written for release 1 of Debezium, but runs in a later one.
fn of_connector(cx: &WholeRun<'_>, neighbour: &Neighbour) -> Option<Finding> {
    let is_new = neighbour.program.name == connect::DEBEZIUM.name
        && ReleaseRange::since(&[2]).contains(&neighbour.release) == Some(true);
    let own =
        cx.model.connectors.iter().filter(|c| is_new && c.worker.is_some() && c.worker == neighbour.process);
    let mut old = own.flat_map(Connector::outdated_keys);
    let (first, now) = old.next()?;
    let message = format!("the connectors of {} do not read {first}", neighbour.title());
    let mut finding = Finding::at(Code::KL823, first.slice(), message)
        .label(format!("now called {now}"))
        .help(
            "From release 2 on, Debezium ignores the old name and reports `A value is required`. Write the \
             new name.",
        )
        .key(first.as_str());
    for (other, now) in old.take(4) {
        finding = finding.related_text(other, format!("now called {now}"));
    }
    Some(finding)
}

/// The same setting in the program's own file, where it stops the program.
fn in_file(neighbour: &Neighbour, renamed: &RenamedVariables) -> Option<Finding> {
    let key = |name: &str| name.to_lowercase().replace('_', ".");
    let (from, to) = (key(renamed.from), key(renamed.to));
    let is_old =
        |s: &&Setting| s.origin == SettingOrigin::File && s.key().starts_with(&from) && from.ends_with('.');
    let old = neighbour.settings.iter().find(is_old)?;
    let message = format!("{} does not know {}", neighbour.title(), from.trim_end_matches('.'));
    let (when, other) = if is_ahead(renamed) { ("still", "a newer") } else { ("now", "an older") };
    let finding = Finding::at(Code::KL823, old.name.slice(), message)
            .severity(Severity::Error)
            .effect(Effect::RefusesStart, None)
            .label(format!("{when} called {}", to.trim_end_matches('.')))
            .help(format!("This release does not start with settings that it does not know. Rename this part of the file, or use {other} release."))
            .key(old.name.as_str());
    Some(finding)
}

/// Is it the name that only later releases read?
fn is_ahead(renamed: &RenamedVariables) -> bool {
    renamed.releases.contains(&[u32::MAX]) == Some(false)
}

fn finding(neighbour: &Neighbour, process: &Process, renamed: &RenamedVariables) -> Option<Finding> {
    let new = |name: &str| match renamed.from.ends_with('_') {
        true => Some(format!("{}{}", renamed.to, name.strip_prefix(renamed.from)?)),
        false => (name == renamed.from).then(|| renamed.to.to_owned()),
    };
    let is_set = |name: &str| process.variable(name).is_some();
    // Both names together serve several releases.
    let mut old = process.environment.iter().filter_map(|v| Some((&v.name, new(v.name.as_str())?)));
    let fix = Fix::replace_all(
        old.clone().filter(|(_, right)| !is_set(right)).map(|(name, right)| (name.slice(), right)),
    );
    let (first, right) = old.find(|(_, right)| !is_set(right))?;
    let is_new = is_ahead(renamed);
    let mut finding = Finding::at(
        Code::KL823,
        first.slice(),
        format!("{} does not read {first}", neighbour.title()),
    )
    .label(format!("{} {right}", if is_new { "still called" } else { "now called" }))
    .help(if is_new {
        "This release only knows the old name, so it uses its default. Write the old name, or use a newer \
         release."
    } else {
        "This release silently ignores the old name, and uses its default. Write the new name, or use an \
         older release."
    })
    .key(first.as_str())
    .fix_if(fix);
    for (name, _) in old.filter(|(_, right)| !is_set(right)).take(4) {
        finding = finding.related(name.span(), "not read either");
    }
    Some(finding)
}
