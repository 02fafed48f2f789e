//! KL101, KL116, KL117, KL130, KL216, KL401: a property file that has the address of a container, but another value.

use crate::base::prelude::*;
use kraftlint_model::files::selection::ContradictingCopy;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut seen = HashSet::default();
    for contradiction in &cx.model.selection.contradictions {
        let code = rule_for(contradiction.key);
        if seen.insert((contradiction.copy_value.span().file, code)) {
            out.extend(finding(cx, code, contradiction));
        }
    }
}

fn rule_for(key: &str) -> Code {
    match key {
        "node.id" => Code::KL101,
        "controller.quorum.voters" => Code::KL116,
        "listeners" => Code::KL117,
        "cluster.id" => Code::KL130,
        "message.max.bytes" => Code::KL401,
        _ => Code::KL216,
    }
}

fn finding(cx: &WholeRun<'_>, code: Code, contradiction: &ContradictingCopy) -> Option<Finding> {
    let ContradictingCopy { key, copy_value: of_copy, container_value: of_container, container } =
        contradiction;
    let container = cx.model.node_of(*container)?;
    let file = cx.sources.name(of_copy.span().file);
    let (name, what) = (path::file_name(file), if *key == "listeners" { "controller port" } else { key });

    let message = format!(
        "{name} seems to describe the same node as the container {container}, but has a different {what}"
    );
    let mut finding = Finding::at(code, of_copy.slice().trim(), message)
        .severity(Severity::Warning)
        .effect(Effect::Misbehaves, None)
        // The container runs with its own values.
        .harm(ClusterDamage::Like(ClusterHarm::None))
        .hiding_nothing()
        .label("in this file")
        .related_value(of_container.slice().trim(), format!("in the container {container}"))
        .help(
            "Use the same value in both places. The container does not read this file, so only one of the \
             two values takes effect.",
        )
        .advise(format!(
            "If nothing uses the file, delete it, or add \"{file}\" to `exclude` in kraftlint.toml."
        ))
        .key(*key);
    finding.cluster = cx.cluster_of(container);
    Some(finding)
}
