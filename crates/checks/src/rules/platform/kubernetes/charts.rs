//! KL670 for a misspelt or dotted key in the values of a chart, and KL903 for dependencies that were left out.

use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;

/// No chart has deeper values.
const MAX_NESTING: usize = 16;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let notes = &cx.model.chart_notes;
    for one in &notes.misspelt {
        let is_costly = ignored_setting_cost::matters_in_chart(&one.path)
            && ignored_setting_cost::matters_in_chart(&one.meant);
        let finding = match one.meant == one.key.as_str() {
            true => dotted(one.key.span(), &one.path, &one.meant),
            false => typo(one.key.span(), &one.path, &one.meant),
        };
        out.push(finding.severity(ignored_setting_cost::severity(is_costly)).key(&one.path));
    }
    out.extend(notes.missing_dependencies.chunk_by(|a, b| a.file() == b.file()).filter_map(left_out));
}

pub(super) fn typo(place: Span, path: &str, meant: &str) -> Finding {
    Finding::new(Code::KL670, place, format!("the chart has no value `{path}`; did you mean `{meant}`?"))
        .label("has no effect")
        .help(format!(
            "Rename it to {meant}; `helm show values` lists the chart's keys. Helm silently ignores values \
             that the chart does not use. If the cluster already has data, check what will change once the \
             value takes effect."
        ))
}

/// The `key` at the end of `path` is written as after `--set`.
pub(super) fn dotted(place: Span, path: &str, key: &str) -> Finding {
    Finding::new(Code::KL670, place, format!("the chart ignores `{path}`, because it is written with dots"))
        .label("Helm reads this as one key")
        .help(format!(
            "Nest the keys, as in `{}`. Dotted keys only work with --set, not in a values file. If the \
             cluster already has data, check what will change once the value takes effect.",
            nested(key)
        ))
}

fn nested(key: &str) -> String {
    const WITH_DOTS_BELOW: [&str; 5] = ["annotations", "labels", "selector", "configuration", "configyaml"];
    let Some((first, rest)) = key.split_once('.') else { return format!("{key}: …") };
    if ends_with_any(&first.to_ascii_lowercase(), &WITH_DOTS_BELOW) || rest.matches('.').count() > MAX_NESTING
    {
        return format!("{first}: {{{rest}: …}}");
    }
    format!("{first}: {{{}}}", nested(rest))
}

fn left_out(dependencies: &[Text]) -> Option<Finding> {
    let names = join_names(&Vec::from_iter(dependencies.iter().map(Text::as_str)));
    let message = format!("this chart was rendered without {names}, which its Kafka templates do not need");
    let finding = Finding::new(Code::KL903, dependencies.first()?.span(), message)
        .label("not in charts/")
        .gap(GapKind::MissingDependencies);
    Some(finding.key("dependencies").tolerated())
}
