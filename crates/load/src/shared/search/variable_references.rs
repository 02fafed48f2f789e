//! References in a value that another program replaces, such as `$(NAME)` in a pod.

use kraftlint_reading::text::{Text, VariableReference};

/// Values that refer to each other could grow without end.
const LONGEST: usize = 1024;

/// May it be in the name of a variable?
pub(crate) fn is_in_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Each `$NAME` and `${NAME…}` in a text of Compose, also in the default of another one.
pub(crate) fn variables_in(text: &str) -> Vec<(&str, std::ops::Range<usize>)> {
    let mut found = Vec::new();
    let mut signs = text.match_indices('$').map(|(at, _)| at);
    while let Some(at) = signs.next() {
        let behind = text.get(at + 1..).unwrap_or_default();
        if behind.starts_with('$') {
            signs.next();
            continue;
        }
        let inside = behind.strip_prefix('{');
        let name = inside.unwrap_or(behind).split(|c| !is_in_name(c)).next();
        let Some(name) = name.filter(|name| name.starts_with(|c: char| !c.is_ascii_digit())) else {
            continue;
        };
        let length = inside.and_then(end_of_reference).map_or(name.len(), |end| end + "{}".len());
        found.push((name, at..at + 1 + length));
    }
    found
}

/// The position of the next `}` in the same line.
fn end_of_reference(inside: &str) -> Option<usize> {
    const LONGEST: usize = 4096;
    inside.bytes().take(LONGEST).take_while(|byte| *byte != b'\n').position(|byte| byte == b'}')
}

/// Without the references that another program replaces, from `open` to `close`.
pub(crate) fn without_references(value: &Text, open: &str, close: &str) -> Text {
    replaced(value, open, close, |_| None)
}

/// With a hole for each `{{ … }}` and `${{ … }}`, which Ansible or GitHub fills in before a shell sees it.
pub(crate) fn without_tags(script: &Text) -> Text {
    let (mut out, mut rest) = (Text::at(script.place()), script.slice());
    while let Some((before, tag)) = rest.as_str().split_once("{{")
        && let Some((_, after)) = tag.split_once("}}")
    {
        let (start, end) = (before.trim_end_matches('$').len(), rest.as_str().len() - after.len());
        out.push(rest.range(0..start));
        out.push_hole(rest.range(start..end).span());
        rest = rest.range(end..end + after.len());
    }
    out.push(rest);
    out
}

/// With the values of `earlier` variables in place of `$(NAME)`.
pub(crate) fn expanded<'v>(value: &Text, earlier: impl Fn(&str) -> Option<&'v Text>) -> Text {
    replaced(value, "$(", ")", |name| earlier(name).filter(|known| known.as_str().len() <= LONGEST))
}

/// A word of a pod's command as the kubelet passes it on: `$$` is `$`, and `$(NAME)` stays unless the container has such a `variable`,
/// whose value may be unknown.
///
/// Source: `Expand` in Kubernetes' `third_party/forked/golang/expansion/expand.go`.
pub(crate) fn in_command<'v>(word: &Text, variable: impl Fn(&str) -> Option<Option<&'v Text>>) -> Text {
    let mut out = Text::at(word.span());
    let (text, mut done, mut at) = (word.as_str(), 0, 0);
    while let Some((before, after)) = text.get(at..).and_then(|rest| rest.split_once('$')) {
        let start = at + before.len();
        at = start + 1;
        if after.starts_with('$') {
            out.push(word.slice().range(done..at));
            at += 1;
            done = at;
        } else if let Some(inside) = after.strip_prefix('(') {
            let Some((name, _)) = inside.split_once(')') else { break };
            at = start + "$()".len() + name.len();
            let Some(value) = variable(name) else { continue };
            out.push(word.slice().range(done..start));
            let span = word.slice().range(start..at).span();
            match value.filter(|value| value.as_str().len() <= LONGEST) {
                Some(value) => out.push_use(value.slice(), VariableReference { span, name: name.into() }),
                None => out.push_hole(span),
            }
            done = at;
        }
    }
    if done == 0 {
        return word.clone();
    }
    out.push(word.slice().range(done..text.len()));
    out
}

/// With the `known` values in place of `$NAME` and `${NAME}`, and `$` for `$$`.
pub(crate) fn with_variables<'v>(value: &Text, known: impl Fn(&str) -> Option<&'v Text>) -> Text {
    let mut out = Text::at(value.span());
    let mut rest = value.slice();
    while let Some((before, after)) = rest.split_once(b'$') {
        out.push(before);
        let (text, start) = (after.as_str(), before.as_str().len());
        let length = match text.as_bytes().first() {
            Some(b'$') => 1,
            Some(b'{') => text.find('}').map_or(text.len(), |close| close + 1),
            _ => text.bytes().take_while(|b| b.is_ascii_alphanumeric() || *b == b'_').count(),
        };
        let span = rest.range(start..start + 1 + length).span();
        let name = after.range(0..length).as_str().trim_matches(['{', '}']);
        match known(name).filter(|found| found.as_str().len() <= LONGEST) {
            Some(found) => out.push_use(found.slice(), VariableReference { span, name: name.into() }),
            None if matches!(name, "" | "$") => out.push_decoded("$", span),
            None => out.push_hole(span),
        }
        rest = after.range(length..text.len());
    }
    out.push(rest);
    out
}

fn replaced<'v>(value: &Text, open: &str, close: &str, known: impl Fn(&str) -> Option<&'v Text>) -> Text {
    let mut out = Text::at(value.span());
    let mut rest = value.slice();
    while let Some(start) = rest.as_str().find(open) {
        let (text, end) = (rest.as_str(), rest.as_str().len());
        out.push(rest.range(0..start));
        let after =
            text.get(start..).and_then(|name| name.find(close)).map_or(end, |at| start + at + close.len());
        let name =
            text.get(start + open.len()..after).and_then(|name| name.strip_suffix(close)).unwrap_or("");
        match known(name) {
            Some(found) => out.push_use(
                found.slice(),
                VariableReference { span: rest.range(start..after).span(), name: name.into() },
            ),
            None => out.push_hole(value.span()),
        }
        rest = rest.range(after..end);
    }
    out.push(rest);
    out
}
