//! Properties that hold for generated files.

use proptest::prelude::*;

use super::*;

/// Is the tree the same as the oracle's? The oracle resolves types that we leave open, and stops where we
/// continue.
fn same(tree: &YamlTree, id: NodeId, other: &serde_yaml::Value) -> bool {
    use serde_yaml::Value;
    let Some(id) = tree.resolve(id) else { return false };
    match (tree.kind(id), other) {
        (_, Value::Tagged(tagged)) => same(tree, id, &tagged.value),
        (YamlKind::Scalar(text), Value::String(other)) => text == other,
        (YamlKind::Scalar(_), Value::Null | Value::Bool(_) | Value::Number(_)) => {
            tree.style(id) == Some(YamlStyle::Plain) || tree.tag(id).is_some()
        }
        (YamlKind::Sequence(items), Value::Sequence(others)) => {
            items.len() == others.len() && items.iter().zip(others).all(|(a, b)| same(tree, *a, b))
        }
        (YamlKind::Mapping(pairs), Value::Mapping(others)) => {
            let pair = |((k, v), (a, b)): (&(NodeId, NodeId), (&Value, &Value))| {
                same(tree, *k, a) && same(tree, *v, b)
            };
            pairs.len() == others.len() && pairs.iter().zip(others).all(pair)
        }
        _ => false,
    }
}

/// A tree under construction: scalars as written, with lines that still need indentation.
#[derive(Debug, Clone)]
enum Sample {
    Scalar(String),
    List(Vec<Sample>),
    Map(Vec<(String, Sample)>),
}

impl Sample {
    fn write(&self, indent: usize, out: &mut String) {
        let margin = " ".repeat(indent);
        match self {
            Sample::Scalar(text) => {
                out.push(' ');
                out.push_str(&text.replace('\n', &format!("\n{margin} ")));
            }
            Sample::List(items) => {
                for item in items {
                    out.push_str(&format!("\n{margin}-"));
                    item.write(indent + 2, out);
                }
            }
            Sample::Map(pairs) => {
                for (key, value) in pairs {
                    out.push_str(&format!("\n{margin}{key}:"));
                    value.write(indent + 2, out);
                }
            }
        }
    }
}

fn sample() -> impl Strategy<Value = String> {
    let scalar = prop_oneof![
        "[a-z][a-z0-9é:#]{0,3}( [a-z中]{1,3}|\n[a-z]{1,3}|\n\n[a-z]{1,3}){0,4}",
        "'([a-zé#: ]|''|\n){0,10}'",
        "\"([a-z中#: ]|\\\\n|\\\\\"|\\\\u00e9|\\\\x41|\\\\\\\\|\\\\\n|\n){0,10}\"",
        "[|>][+-]?( # c)?(\n {0,2}[a-z#:é]{0,3} ?){0,6}",
        "[|>]2(\n {2,4}[a-z]{0,2}){1,4}",
        "(\\*k|~|true|12|!t x|&k v|\\[a, 'b', \\{c: \"d\"\\}\\]|\\{a: 1, b\\}|# c|)",
    ];
    let tree = scalar.prop_map(Sample::Scalar).prop_recursive(3, 24, 4, |inner| {
        let pairs = proptest::collection::vec(("[a-d]|'k'|\"e\" |k[0-9]", inner.clone()), 1..5);
        prop_oneof![
            proptest::collection::vec(inner, 1..4).prop_map(Sample::List),
            pairs.prop_map(Sample::Map),
        ]
    });
    (proptest::collection::vec(("k[0-9]", tree), 1..4), any::<bool>(), any::<bool>()).prop_map(
        |(pairs, crlf, cut)| {
            let mut out = "k: &k v".to_owned();
            Sample::Map(pairs).write(0, &mut out);
            out.push_str(if cut { "" } else { "\n" });
            if crlf { out.replace('\n', "\r\n") } else { out }
        },
    )
}

fn soup() -> impl Strategy<Value = String> {
    let tokens = [
        "a", "b", "1", "~", "'q'", "\"d\"", "'", "\"", "\\", "\\n", "中", "#", " # c\n", "\n", "\n  ",
        "\n- ", "- ", ": ", ":", "? ", ", ", "[", "]", "{", "}", "&x ", "*x", "!t ", "|\n", ">-\n  ",
        "|+\n   ", "\t", "\r\n", "\r", "---\n", "\n...\n", "<<: ", "@", "%", "\u{feff}", "\0", "\u{85}",
        "\u{2028}", " ", "    ",
    ];
    proptest::collection::vec(prop::sample::select(tokens.to_vec()), 0..25).prop_map(|v| v.concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn trees_are_sound(source in sample()) {
        check(&source);
    }

    #[test]
    fn anything_gives_a_sound_tree(source in soup()) {
        check(&source);
    }

    /// Ignores known differences: problems that we report (including duplicate keys), and a repeated anchor,
    /// which the oracle accepts within a document, as we do, but not across documents.
    #[test]
    fn agrees_with_another_parser(source in sample()) {
        let tree = read(&source);
        if tree.problems().is_empty() {
            let other: Result<serde_yaml::Value, _> = serde_yaml::from_str(&source);
            match other {
                Ok(other) => prop_assert!(same(&tree, root(&tree), &other), "{:?}: {:?}", source, other),
                Err(error) => prop_assert!(false, "{:?}: {}", source, error),
            }
        }
    }
}
