//! Drops and lowers the findings about a change, if the compared models were loaded with examples.

use super::examples::Examples;
use crate::base::prelude::*;
use kraftlint_model::LoadedModel;
use kraftlint_model::diff::change::pair_nodes;

/// Drops the findings about an edit of an example, which changes nothing that runs. Lowers the others to warnings if they
/// depend on a value from an example.
pub(crate) fn lower_example_changes(findings: &mut Sink, before: &Model, loaded: &LoadedModel) {
    let LoadedModel { model, sources, .. } = loaded;
    if model.compose.env_examples.is_empty() {
        return;
    }
    let (old_nodes, examples) = (pair_nodes(before, model), Examples::used_by(loaded));

    findings.retain_mut(|finding| {
        // A finding about a deletion points into the earlier files.
        if finding.deletion.is_some() {
            return !before.compose.env_examples.contains_key(&finding.primary.span.file);
        }
        if model.compose.env_examples.contains_key(&finding.primary.span.file) {
            return false;
        }
        let Some(new) = finding.nodes.first().and_then(|node| model.node(*node)) else { return true };
        let Some(old) = old_nodes.get(&new.node_ref) else { return true };
        let values = Vec::from_iter(
            finding
                .keys
                .iter()
                .map(|key| [ValueSource::of(before, old, key), ValueSource::of(model, new, key)]),
        );
        if values.iter().any(|[old, new]| old != new && ![old, new].contains(&&ValueSource::OtherFile)) {
            return false;
        }
        if values.iter().flatten().any(|value| matches!(value, ValueSource::Example(_))) {
            finding.lower(Severity::Warning, examples.nearest(finding, sources).assumption());
        }
        true
    });
}

/// Where a node gets its value for a key.
#[derive(PartialEq)]
enum ValueSource<'m> {
    /// Kafka's or the image's default applies.
    Default,
    /// An example has this value.
    Example(&'m str),
    OtherFile,
}

impl<'m> ValueSource<'m> {
    fn of(model: &Model, node: &'m Node, key: &str) -> ValueSource<'m> {
        match node.settings.get(key).filter(|setting| setting.origin != SettingOrigin::Image) {
            None => ValueSource::Default,
            Some(setting) if model.compose.env_examples.contains_key(&setting.value.span().file) => {
                ValueSource::Example(setting.value.as_str())
            }
            Some(_) => ValueSource::OtherFile,
        }
    }
}
