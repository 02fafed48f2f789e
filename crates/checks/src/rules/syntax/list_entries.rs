//! KL010, KL018: an entry in a list of variables with something else than `=` between its name and its value.

use super::known_keys;
use crate::base::prelude::*;
use kraftlint_knowledge::image::variable::is_for_image;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_model::PropertyFileKind;

const ONLY_EQUALS: &str = "In a list, only `=` separates the name of a variable from its value.";

/// KL018: `- NAME:value` is a name without a value.
pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for (at, process) in cx.processes() {
        for variable in process.environment.iter().filter(|variable| variable.is_list_entry) {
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
        (None, Some(neighbour)) => neighbour.program.key_for_variable(name).is_some(),
        // .NET has colons in its names: `Kafka:Servers=…`.
        (None, None) => variable.value.is_none() && may_hold_servers(name),
    };
    if !is_read || process.variable(name).is_some() {
        return None;
    }

    let sign = entry.range(name.len()..entry.as_str().len() - value.len());
    let finding = match meant_name(node, name) {
        Some(meant) => wrong_separator(process, entry, meant, sign),
        None => unclear_name(process, sign),
    };
    let finding = finding.label("read as part of the name").key(name);

    let Some(node) = node else { return Some(finding.typo()) };
    let image = node.image.facts;
    let finding = match image.key_for_variable(name, node.versions) {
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

/// The variable that an entry was meant to set, given the text before its first colon.
///
/// That colon may belong to the value, as in `KAFKA_CONTROLLER_QUORUM_VOTERS-1@bus:9093`.
fn meant_name<'a>(node: Option<&Node>, written: &'a str) -> Option<&'a str> {
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || "_.".contains(c);
    let rest = written.trim_start_matches(is_in_name);
    // Spring also accepts hyphens: `SPRING_KAFKA_BOOTSTRAP-SERVERS`.
    if rest.is_empty() || (may_hold_servers(written) && rest.chars().all(|c| is_in_name(c) || c == '-')) {
        return Some(written);
    }

    let name = written.strip_suffix(rest)?;
    let value = rest.strip_prefix(['-', ' ', '+', ';'])?;
    let is_known = may_hold_servers(name) || node.is_some_and(|node| is_setting(node, name));
    (is_known && value.starts_with(char::is_alphanumeric)).then_some(name)
}

/// Does the image of `node` turn the variable `name` into a setting that Kafka knows?
fn is_setting(node: &Node, name: &str) -> bool {
    let key = node.image.facts.key_for_variable(name, node.versions);
    key.is_some_and(|key| known_keys::is_known(PropertyFileKind::Server, &key))
}

/// The character after `name` in `entry` should be `=`. It is `colon`, or comes before it.
fn wrong_separator(process: &Process, entry: Slice<'_>, name: &str, colon: Slice<'_>) -> Finding {
    let width =
        entry.as_str().get(name.len()..).and_then(|rest| rest.chars().next()).map_or(0, char::len_utf8);
    let sign = entry.range(name.len()..name.len() + width);
    let message = format!("{process} does not get {name}, because its entry has `{sign}` instead of `=`");
    let help = format!("Write `{name}=` before the value. {ONLY_EQUALS}");
    let finding = Finding::at(Code::KL018, colon, message).help(help);

    // Any other separator is inferred, and the fix for the missing setting may already add the same variable.
    if sign.span() == colon.span() { finding.replacing(colon, '=') } else { finding }
}

/// The text before `colon` is not a variable name, and nothing shows where the name ends.
fn unclear_name(process: &Process, colon: Slice<'_>) -> Finding {
    let message = format!("{process} does not get this variable, because there is no `=` after its name");
    Finding::at(Code::KL018, colon, message)
        .help(format!("Put `=` between the name and the value. {ONLY_EQUALS}"))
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
