//! Builds and merges values, as Helm does.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::without_references;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::{jinja, yaml};

/// Lists that `--set` makes are not longer.
const MAX_INDEX: usize = 256;

/// Paths of `--set` are not longer.
const MAX_STEPS: usize = 32;

pub(crate) fn scalar(text: Text) -> YamlValue {
    YamlValue::Scalar(text, Some(KubernetesType::Text))
}

/// A value of `--set`. A large number stays a text: unlike one from a file, Helm prints it as it is.
pub(crate) fn typed(text: Text) -> YamlValue {
    let kind = match text.as_str() {
        "true" | "false" => KubernetesType::Boolean,
        _ if text.number::<u32>().is_some_and(|number| number < 1_000_000) => KubernetesType::Number,
        _ => KubernetesType::Text,
    };
    YamlValue::Scalar(text, Some(kind))
}

/// Lays `over` on top of `base`: mappings are merged, and anything else replaces what was there.
pub(crate) fn merge(base: &mut YamlValue, over: YamlValue) {
    match (base, over) {
        (YamlValue::Map(entries, _), YamlValue::Map(more, _)) => {
            let known: HashMap<String, usize> =
                entries.iter().zip(0..).map(|((key, _), at)| (key.as_str().to_owned(), at)).collect();
            for (key, value) in more {
                match known.get(key.as_str()).and_then(|at| entries.get_mut(*at)) {
                    Some(entry) => {
                        entry.0 = key;
                        merge(&mut entry.1, value);
                    }
                    None => entries.push((key, value)),
                }
            }
        }
        (_, YamlValue::Missing) => {}
        (base, over) => *base = over,
    }
}

/// The parts of a text between the separators that are neither escaped nor in braces.
pub(crate) fn split(text: Slice<'_>, separator: u8) -> Vec<Slice<'_>> {
    let (mut parts, mut start, mut is_escaped, mut is_in_braces) = (Vec::new(), 0, false, false);
    for (at, byte) in text.as_str().bytes().enumerate() {
        match byte {
            _ if is_escaped => {}
            b'{' | b'}' => is_in_braces = byte == b'{',
            _ if byte == separator && !is_in_braces => {
                parts.push(text.range(start..at));
                start = at + 1;
            }
            _ => {}
        }
        is_escaped = byte == b'\\' && !is_escaped;
    }
    parts.push(text.range(start..text.as_str().len()));
    parts
}

/// Without the backslashes of `--set`.
pub(crate) fn unescaped(text: Slice<'_>) -> Text {
    let mut out = Text::at(text.span());
    text.split(b'\\').for_each(|part| out.push(part));
    out
}

/// Sets the value at a path such as `sasl.client.users[0]` or `data.server\.properties`.
pub(crate) fn set(mut tree: &mut YamlValue, path: Slice<'_>, value: YamlValue) {
    for step in split(path, b'.').into_iter().take(MAX_STEPS) {
        let (key, index) = step.split_once(b'[').map_or((step, None), |(key, index)| (key, Some(index)));
        let key = unescaped(key);
        if !matches!(tree, YamlValue::Map(..)) {
            *tree = YamlValue::Map(Vec::new(), step.span());
        }
        let YamlValue::Map(entries, _) = tree else { return };
        let at = entries.iter().position(|(own, _)| own.as_str() == key.as_str()).unwrap_or(entries.len());
        if at == entries.len() {
            entries.push((key.clone(), YamlValue::Missing));
        }
        let Some(entry) = entries.get_mut(at) else { return };
        entry.0 = key;
        tree = &mut entry.1;
        if let Some(index) =
            index.and_then(|index| index.as_str().trim_end_matches(']').parse::<usize>().ok())
        {
            if !matches!(tree, YamlValue::List(..)) {
                *tree = YamlValue::List(Vec::new(), step.span());
            }
            let YamlValue::List(items, _) = tree else { return };
            items.resize(items.len().max(index.min(MAX_INDEX) + 1), YamlValue::Missing);
            let Some(item) = items.get_mut(index) else { return };
            tree = item;
        }
    }
    *tree = value;
}

/// A mapping at `place`, with a value at each path.
pub(crate) fn map<const N: usize>(place: Span, entries: [(&str, YamlValue); N]) -> YamlValue {
    let mut tree = YamlValue::Map(Vec::new(), place);
    for (path, value) in entries.into_iter().filter(|(_, value)| value.place().is_some()) {
        set(&mut tree, Text::decoded(path, place).slice(), value);
    }
    tree
}

/// The same tree with other texts and places, and without nulls.
fn changed(value: &YamlValue, text: &dyn Fn(&Text) -> Text, span: &dyn Fn(Span) -> Span) -> YamlValue {
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => YamlValue::Missing,
        YamlValue::Unknown(place) => scalar(Text::hole(span(*place))),
        YamlValue::Scalar(own, kind) => YamlValue::Scalar(text(own), *kind),
        YamlValue::List(items, place) => {
            YamlValue::List(items.iter().map(|item| changed(item, text, span)).collect(), span(*place))
        }
        YamlValue::Map(entries, place) => {
            let entry = |(key, value): &(Text, YamlValue)| (text(key), changed(value, text, span));
            YamlValue::Map(entries.iter().map(entry).collect(), span(*place))
        }
    }
}

/// With a hole for what Helm, Flux or a pipeline fills in.
pub(crate) fn as_received(values: &YamlValue) -> YamlValue {
    let text = |text: &Text| match jinja::with_holes(text) {
        known if known.as_str().contains("${") => without_references(&known, "${", "}"),
        known => known,
    };
    changed(values, &text, &|span| span)
}

/// The first document of YAML that is itself a scalar in a file; `None` if it is not valid.
pub(crate) fn inside(outer: &Text) -> Option<YamlValue> {
    let tree = yaml::parse(outer.file(), &FileContent::utf8(outer.as_str()), false);
    let part = |span: Span| outer.slice().range(span.range());
    let text = |inner: &Text| {
        let mut out = Text::at(part(inner.place()).span());
        for (line, number) in inner.slice().split(b'\n').zip(0..) {
            let written = part(line.span());
            out.push_decoded(if number > 0 { "\n" } else { "" }, written.range(0..0).span());
            match written.as_str() == line.as_str() {
                true => out.push(written),
                false => out.push_decoded(line.as_str(), written.span()),
            }
        }
        out
    };
    Some(changed(&document(&tree)?, &text, &|span| part(span).span()))
}

/// The values in a file; `None` if it is not valid YAML.
pub(crate) fn document(tree: &YamlTree) -> Option<YamlValue> {
    let is_broken = tree.problems().iter().any(|problem| matches!(problem, yaml::YamlProblem::Syntax { .. }));
    let first =
        YamlValue::documents(tree).into_iter().find(|document| matches!(document, YamlValue::Map(..)));
    (!is_broken).then(|| first.unwrap_or(YamlValue::Missing))
}
