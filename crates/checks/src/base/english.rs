//! Numbers, names and lists in sentences.

use kraftlint_model::Node;
use kraftlint_model::mention::{Mention, mention};
use kraftlint_model::network::client_connections::ClientConnection;

/// `1 node`, `3 nodes`.
pub(crate) fn count(n: usize, what: &str) -> String {
    if n == 1 { format!("1 {what}") } else { format!("{n} {what}s") }
}

/// `8 MiB (8388608 bytes)`. The unit is rounded, so only the bytes tell two close sizes apart.
pub(crate) fn size(bytes: i64) -> String {
    if bytes < 1 << 10 { rough_size(bytes) } else { format!("{} ({bytes} bytes)", rough_size(bytes)) }
}

/// `8 MiB`, for a size that is compared with no other.
pub(crate) fn rough_size(bytes: i64) -> String {
    const UNITS: [(&str, i128); 3] = [("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)];
    let Some((name, unit)) = UNITS.into_iter().find(|(_, unit)| i128::from(bytes) >= *unit) else {
        return if bytes == 1 { "1 byte".to_owned() } else { format!("{bytes} bytes") };
    };

    let tenths = (10 * i128::from(bytes) + unit / 2) / unit;
    match (tenths / 10, tenths % 10) {
        (whole, 0) => format!("{whole} {name}"),
        (whole, tenth) => format!("{whole}.{tenth} {name}"),
    }
}

/// `a`, `a and b`, `a, b and c`; long lists are shortened.
pub fn join_names<S: AsRef<str>>(names: &[S]) -> String {
    match names.split_at_checked(5) {
        Some((shown, more @ [_, ..])) => {
            let shown: Vec<&str> = shown.iter().map(AsRef::as_ref).collect();
            format!("{} and {} more", shown.join(", "), more.len())
        }
        _ => join_all(names),
    }
}

/// The same for nodes, or other things that print themselves.
pub(crate) fn join_nodes(nodes: impl IntoIterator<Item = impl ToString>) -> String {
    join_names(&Vec::from_iter(nodes.into_iter().map(|node| node.to_string())))
}

/// The same for advice, where every name is needed.
pub(crate) fn join_all<S: AsRef<str>>(names: &[S]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    match names.split_last() {
        Some((last, [])) => (*last).to_owned(),
        Some((last, rest)) => format!("{} and {last}", rest.join(", ")),
        None => String::new(),
    }
}

/// `text` as the start of a sentence.
pub(crate) fn capitalized(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// A sentence that starts with `lead`, which may be empty.
pub(crate) fn sentence(lead: &str, rest: &str) -> String {
    if lead.is_empty() { capitalized(rest) } else { format!("{lead} {rest}") }
}

/// `this line`, `these lines`.
pub(crate) fn these_lines(lines: &[String]) -> &'static str {
    if lines.len() == 1 { "this line" } else { "these lines" }
}

/// Who connects. Only a client has a name in the report; a tool is called after its service.
pub(crate) fn caller_of(connection: &ClientConnection<'_>) -> String {
    if connection.client.is_some() { mention(connection.caller) } else { connection.caller.to_owned() }
}

/// An address from the files of `node`. Its own name in there is never shortened, but findings that differ only in
/// that name are shown as one.
pub(crate) fn own_address(node: &Node, address: impl ToString) -> String {
    let own = node.name.rsplit(['/', ':']).next().unwrap_or_default();
    address.to_string().replacen(own, &Mention { name: "", id: own }.to_string(), 1)
}
