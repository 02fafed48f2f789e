//! KL509: a connector that refers to a configuration provider which its worker does not have.
//!
//! Source: `Worker.initConfigTransformer`, and `ConfigTransformer`, which leaves such a reference as it is.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::provider;

const PROVIDERS: &str = "config.providers";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.connectors.iter().filter_map(|connector| judge(cx, connector)));
}

fn judge(cx: &WholeRun<'_>, connector: &Connector) -> Option<Finding> {
    let worker =
        cx.model.neighbour_of(connector.worker?).filter(|w| w.is_complete && w.is_started_by_image)?;
    let listed = worker.non_blank_setting(PROVIDERS);
    if listed.is_some_and(|list| list.value.known_str().is_none())
        || cx.may_get(worker, PROVIDERS)
        || cx.model.process(connector.worker?)?.build_scripts().any(|script| script.mentions(PROVIDERS))
    {
        return None;
    }
    // Unlike Kafka's own settings, a worker allows blanks in the list.
    let resolves = |name: &str| {
        listed
            .is_some_and(|list| list::non_empty_elements(list.value.slice()).any(|own| own.as_str() == name))
            && worker.non_blank_setting(&format!("{PROVIDERS}.{name}.class")).is_some()
    };
    let (key, name) =
        connector.providers.iter().find(|(_, name)| provider::is_common_name(name) && !resolves(name))?;

    // The name of a variable becomes a key in lower case.
    let lower = name.to_lowercase();
    let rename = if lower == *name { String::new() } else { format!(" Write {lower} here, too.") };
    let message = format!("{} does not resolve ${{{name}:…}} in {key}", worker.title());
    let variable = |key: &str| worker.program.variable_for_key(key);
    let finding = Finding::at(Code::KL509, key.slice(), message)
        .label("its value is taken literally")
        .related(
            listed.map_or(worker.anchor, |list| list.value.span()),
            format!("has no provider named `{name}`"),
        )
        .help(format!(
            "The connector receives the unresolved placeholder as the value. Add `{lower}` to the \
             worker's {}, and set {} to {}.{rename}",
            variable(PROVIDERS),
            variable(&format!("{PROVIDERS}.{lower}.class")),
            provider::suggested_class(name)
        ));
    Some(finding.key(key.as_str()))
}
