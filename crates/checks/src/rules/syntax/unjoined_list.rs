//! KL014: a list that a template prints with Python's brackets and quotes.

use super::known_keys::is_known;
use crate::base::finding::GarbledPart;
use crate::base::prelude::*;
use kraftlint_model::PropertyFileKind;

const MOVE_DATA: &str = "If the node has run like this, its data is in directories with these characters in their names: stop \
     it, and move the data first.";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    if cx.node.host.is_some() {
        out.extend(cx.node.settings.iter().filter_map(|setting| finding(cx, setting)));
    }
}

fn finding(cx: &OneNode<'_>, setting: &Setting) -> Option<Finding> {
    let (key, value) = (setting.key(), setting.value.as_str());
    let start = value.find("['")?;
    let list = setting.value.slice().range(start..start + value.get(start..)?.find("']")? + 2).span();

    // A plugin may want such a list, and so may whoever writes the brackets out.
    let tag = cx.sources.origin(list);
    if !is_known(PropertyFileKind::Server, key) || !cx.sources.text(tag).starts_with("{{") {
        return None;
    }

    let message = format!("a list is printed with its brackets and quotes, which become part of {key}");
    let mut finding = Finding::new(Code::KL014, tag, message)
        .label("this is a list")
        .help("Kafka expects only commas between the items. End the expression with | join(',').")
        .precaution(if key.contains("log.dir") { MOVE_DATA } else { "" })
        .key(key);
    finding.impact.garbles = Some(GarbledPart::Line(list));
    Some(finding)
}
