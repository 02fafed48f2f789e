//! Tests lookups in mappings: merge keys, duplicate keys and aliases.

use super::*;

#[test]
fn merge_keys() {
    let source = "
a: &a {x: a, y: a, z: a}
b: &b
  y: b
  <<: *a
  w: b
c: &c [*b, {v: c, w: c}]
one: {<<: *b, y: own}
many: {<<: [{x: in}, *b, *a], q: own}
list: {<<: *c}
quoted: {\"<<\": text}
nested: {<<: {<<: *a, k: in}}
";
    let tree = read(source);
    assert_eq!(tree.problems(), []);
    assert_eq!(render_entries(&tree, &["one"]), "y: own, w*b: b, x*b: a, z*b: a");
    assert_eq!(render_entries(&tree, &["many"]), "q: own, x: in, y*b: b, w*b: b, z*b: a");
    assert_eq!(render_entries(&tree, &["list"]), "y*c: b, w*c: b, x*c: a, z*c: a, v*c: c");
    assert_eq!(render_entries(&tree, &["quoted"]), "<<: text");
    assert_eq!(render_entries(&tree, &["nested"]), "k: in, x*a: a, y*a: a, z*a: a");
    for name in ["one", "many", "list", "quoted", "nested", "a", "b"] {
        let map = node_at(&tree, &[name]);
        for entry in tree.entries(map) {
            assert_eq!(tree.get(map, tree.str(entry.key).unwrap()), Some(entry));
        }
        assert_eq!(tree.get(map, "nope"), None);
    }
    assert_eq!(tree.get(node_at(&tree, &["one"]), "<<"), None);
}

#[test]
fn the_last_duplicate_key_wins() {
    assert_eq!(render_problems("a: 1\nb: 2\na: 3\n\"a\": 4\n"), ["twice \"a\" 0", "twice \"\\\"a\\\"\" 0"]);
    let tree = read("a: 1\nb: 2\na: 3\n");
    assert_eq!(render_entries(&tree, &[]), "b: 2, a: 3");
    assert_eq!(tree.str(node_at(&tree, &["a"])), Some("3"));
    // Test mappings below and above the size at which keys are sorted.
    for names in [30, 60] {
        let many: String = (0..names + 10).map(|i| format!("k{}: {i}\n", i % names)).collect();
        let tree = read(&many);
        assert_eq!(tree.problems().len(), 10);
        assert_eq!(tree.entries(root(&tree)).len(), names);
        assert_eq!(tree.str(node_at(&tree, &["k3"])), Some((names + 3).to_string().as_str()));
        assert_eq!(tree.str(node_at(&tree, &["k29"])), Some("29"));
        assert_eq!(tree.get(root(&tree), "k"), None);
    }
    assert_eq!(render_problems("a: &a {x: 1}\nb: {<<: *a, x: 2}\n"), [] as [&str; 0]);
}

#[test]
fn anchors_stay_valid_in_later_documents() {
    let tree = read("a: *q\n---\nb: &q 1\n---\nc: *q\nd: &q 2\ne: *q\n");
    let last = tree.documents()[2];
    let text = |key| tree.str(tree.get(last, key).unwrap().value);
    assert_eq!((text("c"), text("e")), (Some("1"), Some("2")));
    assert!(matches!(tree.problems(), [YamlProblem::UnknownAlias { .. }]));
}
