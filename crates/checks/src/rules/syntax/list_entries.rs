//! KL010, KL018: an entry in a list of variables with something else than `=` between its name and its value.

use crate::base::prelude::*;
use knowledge::image::variable::is_for_image;
use knowledge::neighbour::variables::names_servers;

/// KL018: `- NAME:value` is a name without a value.
pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for (at, process) in cx.processes() {
        for variable in process.environment.iter().filter(|variable| variable.listed) {
            out.extend(with_colon(cx, at, process, variable));
        }
    }
}

fn with_colon(cx: &Context<'_>, at: ProcessRef, process: &Process, variable: &Variable) -> Option<Finding> {
    let entry = variable.name.slice();
    let (name, value) = entry.as_str().split_once([':', '\u{ff1a}', '\u{ff1d}'])?;
    let node = cx.model.node_of(at);
    let is_read = match (node, cx.model.neighbour_of(at)) {
        (Some(_), _) => is_for_image(name),
        (None, Some(neighbour)) => neighbour.program.key(name).is_some(),
        // .NET has colons in its names: `Kafka:Servers=…`.
        (None, None) => variable.value.is_none() && names_servers(name),
    };
    if !is_read || process.variable(name).is_some() {
        return None;
    }

    let sign = entry.range(name.len()..entry.as_str().len() - value.len());
    let message = format!("{process} does not get {name}, because its entry has `{sign}` in place of `=`");
    let finding = Finding::at(Code::KL018, sign, message)
        .label("part of the name")
        .help(format!("In a list, only `=` ends the name of a variable. Write `{name}=` before the value."))
        .replacing(sign, '=')
        .key(name);

    let Some(node) = node else { return Some(finding.typo()) };
    let image = image_facts(node);
    let finding = match image.property(name, node.versions) {
        _ if name == image.cluster_id_variable(node.versions) => finding.key("cluster.id").typo(),
        // Other findings about such a key would remain after the fix.
        Some(key) if node.lookup(&key).known() == Some(value) => {
            finding.idle_if(true, "the setting already has this value").key(key)
        }
        Some(key) => finding.key(key).typo(),
        None => finding.typo(),
    };
    Some(cx.about(node, finding))
}

/// Adds what to write to a KL010, if that is at `- NAME = value` or `- NAME: value`.
pub(super) fn advise(cx: &Context<'_>, finding: Finding) -> Finding {
    let Some(entry) = Rejected::at(cx, finding.primary.span) else { return finding };
    let advice = format!("Write `{}=` and the value, with no space or quote between them.", entry.name);
    let edit = Edit { span: entry.separator, replacement: "=".to_owned() };

    // Behind `=`, quotes would be part of the value.
    let fix = if entry.is_plain { Fix::of(format!("write {}=", entry.name), [edit]) } else { None };
    finding.advise(advice).fix_if(fix)
}

/// An entry that Compose rejects.
struct Rejected<'m> {
    name: &'m str,
    /// The sign after the name, with the spaces around it.
    separator: Span,
    /// Its value is on the same line, without quotes.
    is_plain: bool,
}

impl<'m> Rejected<'m> {
    fn at(cx: &Context<'m>, place: Span) -> Option<Rejected<'m>> {
        let start = place.range().start;
        let (before, rest) = cx.sources.file(place.file).bytes().split_at_checked(start)?;
        let is_item = before.iter().rfind(|byte| !b" \"'".contains(byte)) == Some(&b'-');
        let line = std::str::from_utf8(rest.split(|byte| *byte == b'\n').next()?).ok()?;

        // The keys of Compose itself are in lower case.
        let after_name =
            line.trim_start_matches(|c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_');
        let name = line.strip_suffix(after_name)?;
        let value = after_name.trim_start().strip_prefix(['=', ':'])?.trim_start();
        let separator = start + name.len()..start + line.len() - value.len();
        if !is_item || !name.starts_with(char::is_alphabetic) || separator.len() == 1 {
            return None;
        }

        let is_plain = value.starts_with(|c: char| c.is_alphanumeric() || "$/-_.".contains(c));
        Some(Rejected { name, separator: Span::new(place.file, separator), is_plain })
    }
}
