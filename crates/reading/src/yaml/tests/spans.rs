//! Tests the spans of nodes, and of the parts of decoded scalars.

use super::*;

const EXAMPLE: &str = "\u{feff}# 集群
services:   # 服务
  \"kafka-1\": &k !reset   # 注释
    'image' : 'bitnami/kafka:3.4'  # 版本
    command: one
      two  # 三
    script: |
      a: 中

      b   # no comment

    folded: >-
      x
      y
    keep: |+
      z

    empty:
    tilde: ~
    flow: [a, 'b c', {d: \"é\", e}]
    list:
    - 1
    -
    - *k2
last: &k2
";

#[test]
fn every_span_is_exact() {
    let tree = read(EXAMPLE);
    let show = |path: &[&str]| source_at(EXAMPLE, tree.span(node_at(&tree, path)));
    let service_field = |key| show(&["services", "kafka-1", key]);
    assert_eq!(service_field("image"), "'bitnami/kafka:3.4'");
    assert_eq!(service_field("command"), "one\n      two");
    assert_eq!(service_field("script"), "|\n      a: 中\n\n      b   # no comment\n");
    assert_eq!(service_field("folded"), ">-\n      x\n      y");
    assert_eq!(service_field("keep"), "|+\n      z\n\n");
    assert_eq!(service_field("empty"), "");
    assert_eq!(service_field("tilde"), "~");
    assert_eq!(service_field("flow"), "[a, 'b c', {d: \"é\", e}]");
    assert_eq!(service_field("list"), "- 1\n    -\n    - *k2");
    assert_eq!(show(&["services", "kafka-1", "flow", "2"]), "{d: \"é\", e}");
    assert_eq!(show(&["services", "kafka-1", "flow", "2", "d"]), "\"é\"");

    let service = node_at(&tree, &["services", "kafka-1"]);
    assert!(source_at(EXAMPLE, tree.span(service)).starts_with("'image' :"));
    assert_eq!(tree.tag(service).map(|t| t.0), Some("!reset"));
    assert_eq!(tree.tag(service).map(|t| source_at(EXAMPLE, t.1)), Some("!reset"));
    assert_eq!(tree.anchor(service).map(|a| (a.0, source_at(EXAMPLE, a.1))), Some(("k", "&k")));
    let keys: Vec<_> = tree.entries(service).iter().map(|e| source_at(EXAMPLE, tree.span(e.key))).collect();
    assert_eq!(keys[..3], ["'image'", "command", "script"]);

    let empty = node_at(&tree, &["services", "kafka-1", "empty"]);
    assert!(tree.is_empty_value(empty));
    assert_eq!(source_at(EXAMPLE, Span { start: tree.span(empty).start - 6, ..tree.span(empty) }), "empty:");
    assert!(!tree.is_empty_value(node_at(&tree, &["services", "kafka-1", "tilde"])));
    assert_eq!(tree.str(node_at(&tree, &["services", "kafka-1", "tilde"])), Some("~"));
    assert_eq!(
        tree.str(node_at(&tree, &["services", "kafka-1", "script"])),
        Some("a: 中\n\nb   # no comment\n")
    );
    assert_eq!(tree.style(node_at(&tree, &["services", "kafka-1", "folded"])), Some(YamlStyle::Folded));
    let comments: Vec<_> = tree.comments().iter().map(|c| source_at(EXAMPLE, *c)).collect();
    assert_eq!(comments, ["# 集群", "# 服务", "# 注释", "# 版本", "# 三"]);
    assert_eq!(render_problems(EXAMPLE), ["unknown \"*k2\""]);
}

#[test]
fn a_missing_value_is_placed_after_its_colon() {
    for (source, before) in [("a:", "a:"), ("a :\nb: 1", "a :"), ("{a, b: }", "{a"), ("'a':  # c\n", "'a':")]
    {
        let tree = read(source);
        let span = tree.span(tree.entries(root(&tree))[0].value);
        assert_eq!((source.get(..span.start as usize), span.is_empty()), (Some(before), true), "{source}");
    }
}

#[test]
fn parts_of_a_text_point_at_their_bytes() {
    let table = [
        ("a: b c\n", "c", "c"),
        ("a: 'it''s'\n", "'", "''"),
        ("a: \"x\\u00e9y\"\n", "é", "\\u00e9"),
        ("a: \"x\\\n   yz\"\n", "z", "z"),
        ("a: \"x \n   y\"\n", " ", " \n   "),
        ("a: \"\\uD83D\\uDE00\"\n", "😀", "\\uD83D\\uDE00"),
        ("a: x\n\n  y\n", "\n", "\n\n  "),
        ("a: |\n  x\n   y\n", " y", " y"),
        ("a: |\r\n  x\r\n  y\r\n", "\n", "\r\n"),
        ("a: >\n  x\n  y\n", " ", "\n  "),
        ("a: >2\n    x\n\n    y\n  z", "z", "z"),
    ];
    for (source, part, expected) in table {
        let tree = read(source);
        let text = tree.text(node_at(&tree, &["a"])).unwrap();
        let start = text.as_str().find(part).unwrap_or_else(|| panic!("{source:?} is {text:?}"));
        let slice = text.slice().range(start..start + part.len());
        assert_eq!(source_at(source, slice.span()), expected, "{source:?}");
    }
    let tree = read("a: &x '1@h:9093'\nb: *x\n");
    let text = tree.text(node_at(&tree, &["b"])).unwrap();
    let edit = text.edit(4..8, "19093").unwrap();
    assert_eq!((edit.span.start, edit.replacement.as_str()), (11, "19093"));
    assert_eq!(text.place().start, 6);
}
