//! Property tests that parse generated YAML, check the invariants of the tree, and compare it with `serde_yaml`.

use proptest::prelude::*;

use super::invariants::assert_invariants;
use super::*;

/// Returns `true` if the node `id` has the same structure and strings as the value that `serde_yaml` has read.
///
/// The tree keeps null, booleans and numbers as text, so these only need to be plain or tagged scalars.
fn matches_serde_yaml(tree: &YamlTree, id: NodeId, expected: &serde_yaml::Value) -> bool {
    use serde_yaml::Value;
    let Some(id) = tree.resolve(id) else { return false };
    match (tree.kind(id), expected) {
        (_, Value::Tagged(tagged)) => matches_serde_yaml(tree, id, &tagged.value),
        (YamlKind::Scalar(text), Value::String(expected)) => text == expected,
        (YamlKind::Scalar(_), Value::Null | Value::Bool(_) | Value::Number(_)) => {
            tree.style(id) == Some(YamlStyle::Plain) || tree.tag(id).is_some()
        }
        (YamlKind::Sequence(items), Value::Sequence(expected)) => {
            items.len() == expected.len()
                && items.iter().zip(expected).all(|(a, b)| matches_serde_yaml(tree, *a, b))
        }
        (YamlKind::Mapping(pairs), Value::Mapping(expected)) => {
            let pair_matches =
                |((key, value), (expected_key, expected_value)): (&(NodeId, NodeId), (&Value, &Value))| {
                    matches_serde_yaml(tree, *key, expected_key)
                        && matches_serde_yaml(tree, *value, expected_value)
                };
            pairs.len() == expected.len() && pairs.iter().zip(expected).all(pair_matches)
        }
        _ => false,
    }
}

/// A generated YAML value. A scalar is stored as it will be written, but without the indentation of its later lines.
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

/// Generates a block mapping with nested collections and scalars of every style.
fn structured_yaml() -> impl Strategy<Value = String> {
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
        |(pairs, use_crlf, omit_final_newline)| {
            let mut out = "k: &k v".to_owned();
            Sample::Map(pairs).write(0, &mut out);
            out.push_str(if omit_final_newline { "" } else { "\n" });
            if use_crlf { out.replace('\n', "\r\n") } else { out }
        },
    )
}

/// Generates a random sequence of YAML tokens, which is usually invalid.
fn random_tokens() -> impl Strategy<Value = String> {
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
    fn invariants_hold_for_structured_yaml(source in structured_yaml()) {
        assert_invariants(&source);
    }

    #[test]
    fn invariants_hold_for_random_tokens(source in random_tokens()) {
        assert_invariants(&source);
    }

    /// Inputs with a problem, such as a duplicate key, are skipped, because `serde_yaml` may stop where the tree continues.
    #[test]
    fn agrees_with_serde_yaml(source in structured_yaml()) {
        let tree = read(&source);
        if tree.problems().is_empty() {
            let expected: Result<serde_yaml::Value, _> = serde_yaml::from_str(&source);
            match expected {
                Ok(expected) => prop_assert!(matches_serde_yaml(&tree, root(&tree), &expected), "{:?}: {:?}", source, expected),
                Err(error) => prop_assert!(false, "{:?}: {}", source, error),
            }
        }
    }
}
