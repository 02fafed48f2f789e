mod generated;

use super::*;
use crate::source::FileContent;

fn read(source: &str) -> YamlTree {
    parse(FileId(0), &FileContent::utf8(source), true)
}

/// The bytes of a span.
fn at(source: &str, span: Span) -> &str {
    source.get(span.range()).expect("a span in bounds and on character borders")
}

/// Every node below `id`, parents first, without following aliases.
fn nodes(tree: &YamlTree, id: NodeId) -> Vec<NodeId> {
    let mut found = vec![id];
    match tree.kind(id) {
        YamlKind::Sequence(items) => found.extend(items.iter().flat_map(|i| nodes(tree, *i))),
        YamlKind::Mapping(pairs) => {
            found.extend(pairs.iter().flat_map(|(k, v)| [nodes(tree, *k), nodes(tree, *v)].concat()));
        }
        _ => {}
    }
    found
}

fn all(tree: &YamlTree) -> Vec<NodeId> {
    tree.documents().iter().flat_map(|d| nodes(tree, *d)).collect()
}

fn root(tree: &YamlTree) -> NodeId {
    tree.documents()[0]
}

/// The value at a path of keys and list positions.
fn value(tree: &YamlTree, path: &[&str]) -> NodeId {
    path.iter().fold(root(tree), |id, step| match step.parse::<usize>() {
        Ok(i) => tree.items(id)[i],
        Err(_) => tree.get(id, step).unwrap_or_else(|| panic!("no {step}")).value,
    })
}

/// `key: value` of every entry, with the alias it came from.
fn entries(tree: &YamlTree, path: &[&str]) -> String {
    let show = |e: MappingEntry| {
        let via = e.via.map_or(String::new(), |id| format!("*{}", tree.alias_name(id).unwrap_or("?")));
        format!("{}{via}: {}", tree.str(e.key).unwrap_or("?"), tree.str(e.value).unwrap_or("?"))
    };
    tree.entries(value(tree, path)).into_iter().map(show).collect::<Vec<_>>().join(", ")
}

/// The problems: kind, place and what contains them.
fn problems(source: &str) -> Vec<String> {
    let tree = read(source);
    let show = |problem: &YamlProblem| {
        let place = at(source, tree.place(problem));
        match problem {
            YamlProblem::Syntax { inside, .. } => {
                let inside = inside.map_or("-", |i| at(source, i));
                format!("syntax {place:?} in {inside:?}")
            }
            YamlProblem::DuplicateKey { first, .. } => format!("twice {place:?} {}", tree.span(*first).start),
            YamlProblem::UnknownAlias { .. } => format!("unknown {place:?}"),
            YamlProblem::CyclicAlias { target, .. } => {
                format!("cyclic {place:?} {}", tree.span(*target).start)
            }
            YamlProblem::NoValue { .. } | YamlProblem::Refused { .. } => format!("refused {place:?}"),
        }
    };
    tree.problems().iter().map(show).collect()
}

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
    let show = |path: &[&str]| at(EXAMPLE, tree.span(value(&tree, path)));
    let k = |key| show(&["services", "kafka-1", key]);
    assert_eq!(k("image"), "'bitnami/kafka:3.4'");
    assert_eq!(k("command"), "one\n      two");
    assert_eq!(k("script"), "|\n      a: 中\n\n      b   # no comment\n");
    assert_eq!(k("folded"), ">-\n      x\n      y");
    assert_eq!(k("keep"), "|+\n      z\n\n");
    assert_eq!(k("empty"), "");
    assert_eq!(k("tilde"), "~");
    assert_eq!(k("flow"), "[a, 'b c', {d: \"é\", e}]");
    assert_eq!(k("list"), "- 1\n    -\n    - *k2");
    assert_eq!(show(&["services", "kafka-1", "flow", "2"]), "{d: \"é\", e}");
    assert_eq!(show(&["services", "kafka-1", "flow", "2", "d"]), "\"é\"");

    let service = value(&tree, &["services", "kafka-1"]);
    assert!(at(EXAMPLE, tree.span(service)).starts_with("'image' :"));
    assert_eq!(tree.tag(service).map(|t| t.0), Some("!reset"));
    assert_eq!(tree.tag(service).map(|t| at(EXAMPLE, t.1)), Some("!reset"));
    assert_eq!(tree.anchor(service).map(|a| (a.0, at(EXAMPLE, a.1))), Some(("k", "&k")));
    let keys: Vec<_> = tree.entries(service).iter().map(|e| at(EXAMPLE, tree.span(e.key))).collect();
    assert_eq!(keys[..3], ["'image'", "command", "script"]);

    let empty = value(&tree, &["services", "kafka-1", "empty"]);
    assert!(tree.is_empty_value(empty));
    assert_eq!(at(EXAMPLE, Span { start: tree.span(empty).start - 6, ..tree.span(empty) }), "empty:");
    assert!(!tree.is_empty_value(value(&tree, &["services", "kafka-1", "tilde"])));
    assert_eq!(tree.str(value(&tree, &["services", "kafka-1", "tilde"])), Some("~"));
    assert_eq!(
        tree.str(value(&tree, &["services", "kafka-1", "script"])),
        Some("a: 中\n\nb   # no comment\n")
    );
    assert_eq!(tree.style(value(&tree, &["services", "kafka-1", "folded"])), Some(YamlStyle::Folded));
    let comments: Vec<_> = tree.comments().iter().map(|c| at(EXAMPLE, *c)).collect();
    assert_eq!(comments, ["# 集群", "# 服务", "# 注释", "# 版本", "# 三"]);
    assert_eq!(problems(EXAMPLE), ["unknown \"*k2\""]);
}

#[test]
fn an_empty_value_stands_behind_its_colon() {
    for (source, before) in [("a:", "a:"), ("a :\nb: 1", "a :"), ("{a, b: }", "{a"), ("'a':  # c\n", "'a':")]
    {
        let tree = read(source);
        let span = tree.span(tree.entries(root(&tree))[0].value);
        assert_eq!((source.get(..span.start as usize), span.is_empty()), (Some(before), true), "{source}");
    }
}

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
    assert_eq!(entries(&tree, &["one"]), "y: own, w*b: b, x*b: a, z*b: a");
    assert_eq!(entries(&tree, &["many"]), "q: own, x: in, y*b: b, w*b: b, z*b: a");
    assert_eq!(entries(&tree, &["list"]), "y*c: b, w*c: b, x*c: a, z*c: a, v*c: c");
    assert_eq!(entries(&tree, &["quoted"]), "<<: text");
    assert_eq!(entries(&tree, &["nested"]), "k: in, x*a: a, y*a: a, z*a: a");
    for name in ["one", "many", "list", "quoted", "nested", "a", "b"] {
        let map = value(&tree, &[name]);
        for entry in tree.entries(map) {
            assert_eq!(tree.get(map, tree.str(entry.key).unwrap()), Some(entry));
        }
        assert_eq!(tree.get(map, "nope"), None);
    }
    assert_eq!(tree.get(value(&tree, &["one"]), "<<"), None);
}

#[test]
fn the_last_of_repeated_keys_counts() {
    assert_eq!(problems("a: 1\nb: 2\na: 3\n\"a\": 4\n"), ["twice \"a\" 0", "twice \"\\\"a\\\"\" 0"]);
    let tree = read("a: 1\nb: 2\na: 3\n");
    assert_eq!(entries(&tree, &[]), "b: 2, a: 3");
    assert_eq!(tree.str(value(&tree, &["a"])), Some("3"));
    // Below and above the size at which keys are sorted.
    for names in [30, 60] {
        let many: String = (0..names + 10).map(|i| format!("k{}: {i}\n", i % names)).collect();
        let tree = read(&many);
        assert_eq!(tree.problems().len(), 10);
        assert_eq!(tree.entries(root(&tree)).len(), names);
        assert_eq!(tree.str(value(&tree, &["k3"])), Some((names + 3).to_string().as_str()));
        assert_eq!(tree.str(value(&tree, &["k29"])), Some("29"));
        assert_eq!(tree.get(root(&tree), "k"), None);
    }
    assert_eq!(problems("a: &a {x: 1}\nb: {<<: *a, x: 2}\n"), [] as [&str; 0]);
}

#[test]
fn anchors_go_through_all_documents() {
    let tree = read("a: *q\n---\nb: &q 1\n---\nc: *q\nd: &q 2\ne: *q\n");
    let last = tree.documents()[2];
    let text = |key| tree.str(tree.get(last, key).unwrap().value);
    assert_eq!((text("c"), text("e")), (Some("1"), Some("2")));
    assert!(matches!(tree.problems(), [YamlProblem::UnknownAlias { .. }]));
}

#[test]
fn problems_stand_where_they_are() {
    let nothing: [&str; 0] = [];
    let table: &[(&str, &[&str])] = &[
        ("a: [1, 2\nb: 3\n", &["syntax \":\" in \"[\""]),
        ("a: [", &["syntax \"[\" in \"a\""]),
        ("a: {b: 1\nc: 2", &["syntax \":\" in \"{\""]),
        ("a: \"x\nb: 3", &["syntax \"b: 3\" in \"\\\"\""]),
        ("a: 'x\n", &["syntax \"'\" in \"a\""]),
        ("a:\n  b: \"x", &["syntax \"\\\"\" in \"b\""]),
        ("a: b: c", &["syntax \":\" in \"a\""]),
        ("a: 1\n  b: 2\n", &["syntax \"b:\" in \"a\""]),
        ("a:\n  b: 1\n c: 2\n", &["syntax \"c: 2\" in \"a\""]),
        ("a:\n  b: 1\n  c 2 # x\n  d: 1", &["syntax \"c 2\" in \"a\""]),
        ("a:\n\tb: 1\n", &["syntax \"\\t\" in \"a\""]),
        ("a: |\n\tb\n", &["syntax \"\\t\" in \"a\""]),
        ("a: 1\n- b\n", &["syntax \"- b\" in \"a\""]),
        ("a: - b\n", &["syntax \"-\" in \"a\""]),
        ("a: @x\n", &["syntax \"@\" in \"a\""]),
        ("a: \"x \\q\"\n", &["syntax \"\\\\q\" in \"a\""]),
        ("a: \"x\" y # c\n", &["syntax \"y\" in \"a\""]),
        ("a: ]\n", &["syntax \"]\" in \"a\""]),
        ("a: b\0c\n", &["syntax \"\\0\" in \"a\""]),
        ("a: b \u{7}\n", &["syntax \"\\u{7}\" in \"a\""]),
        ("a: &a [*a]\n", &["cyclic \"*a\" 6"]),
        ("a: *b\nb: &b 1\n", &["unknown \"*b\""]),
        ("a: &b {}\nb: {<<: *b, <<: *b}\n", &["refused \"<<\""]),
        ("b: {<<: 1}\n", &["refused \"1\""]),
        ("b:\n  <<:\n", &["refused \"<<\""]),
        ("b: {<<: [{a: 1}, x]}\n", &["refused \"[{a: 1}, x]\""]),
        (
            "1: a\n~: b\ntrue: c\n0x1: d\n1.5: e\n2024-1-1: f\n",
            &[
                "refused \"1\"",
                "refused \"~\"",
                "refused \"true\"",
                "refused \"0x1\"",
                "refused \"1.5\"",
                "refused \"2024-1-1\"",
            ],
        ),
        ("? [a]\n: b\n", &["refused \"[a]\""]),
        ("'1': a\n!!str 2: b\nyes: c\n1_: d\n", &["refused \"1_\""]),
        ("a:\n- \tx\n-\ty\n", &["refused \"\\t\"", "refused \"\\t\""]),
        ("a: 1\n\t\nb: 2\n", &["refused \"\\t\""]),
        ("a: b\n\t\n c\n", &["refused \"\\t\""]),
        ("a:\t1\t# c\nb: [\n\t1]\nc: |\n  x\n  \ty\n", &nothing),
        ("%YAML 1.2\n---\na: 1\n", &["refused \"%YAML 1.2\""]),
        ("%YAML 1.1\n---\na: 1\n", &nothing),
        ("a: 1\n---\n", &["refused \"---\""]),
        ("---\n---\na: 1", &["refused \"---\""]),
        ("- a\n- b\n", &["refused \"- a\""]),
        ("text\n", &["refused \"text\""]),
        ("a: &é 1\n", &["refused \"&é\""]),
        ("", &nothing),
        ("# only a comment", &nothing),
        ("a: 1\n...\n", &nothing),
    ];
    for (source, expected) in table {
        assert_eq!(problems(source), *expected, "{source:?}");
    }
}

/// The parser reports these as errors; go-yaml accepts them.
#[test]
fn as_lenient_as_go_yaml() {
    let table = [
        ("a: \"x\ny\"\nb: 1\n", "x y"),
        ("a: 'x\n\ny'\nb: 1\n", "x\ny"),
        ("a: \"x\\\ny\"\nb: 1\n", "xy"),
        ("a: \"x\n\ty\"\nb: 1\n", "x y"),
        ("a: \"it\\'s \\\"\"\nb: 1\n", "it's \""),
        ("a: \"x\"# c\nb: 1\n", "x"),
    ];
    for (source, expected) in table {
        for source in [source.to_owned(), source.replace('\n', "\r\n")] {
            let tree = read(&source);
            assert_eq!(tree.problems(), [], "{source:?}");
            assert_eq!(tree.str(value(&tree, &["a"])), Some(expected), "{source:?}");
            assert_eq!(tree.str(value(&tree, &["b"])), Some("1"), "{source:?}");
            check(&source);
        }
    }
    assert_eq!(read("a: \"x\"# c\n").comments().len(), 1);
    let tree = read("a: {\n\tb: [\n\t\t1,\n\t\t2 ]\n}\n");
    assert_eq!((tree.problems(), tree.items(value(&tree, &["a", "b"])).len()), (&[][..], 2));
}

#[test]
fn what_was_read_before_a_fault_stays() {
    let tree = read("a: 1\nb:\n  c: 2\n  d: [3, 'x\n---\ne: 4\n");
    assert_eq!(tree.str(value(&tree, &["b", "c"])), Some("2"));
    assert_eq!(tree.documents().len(), 2);
    assert_eq!(tree.str(tree.get(tree.documents()[1], "e").unwrap().value), Some("4"));
    assert_eq!(tree.problems().len(), 1);
}

#[test]
fn go_yaml_types() {
    use ScalarType::{Bool, Float, Integer, Null, String, Timestamp};
    let table: &[(ScalarType, &[&str])] = &[
        (Null, &["", "~", "null", "Null", "NULL"]),
        (Bool, &["true", "True", "FALSE"]),
        (
            Integer,
            &["0", "12", "-7", "+1", "0x1F", "0o17", "017", "0b11", "1_000", "1__0", "18446744073709551615"],
        ),
        (
            Float,
            &[
                "1.5",
                ".5",
                "1.",
                "1e3",
                "-.inf",
                ".NaN",
                "-0",
                "08",
                "18446744073709551616",
                "-9223372036854775809",
            ],
        ),
        (Timestamp, &["2024-01-02", "2024-1-2", "2024-1-2 3:4:5", "2024-01-02T03:04:05Z", "2024-02-29"]),
        (
            String,
            &[
                "yes",
                "on",
                "nULL",
                "0o18",
                "1:2",
                "+-1",
                "1e400",
                "2024-13-01",
                "2023-02-29",
                "0x",
                "_1",
                "v1",
                ".",
            ],
        ),
    ];
    for (kind, texts) in table {
        for text in *texts {
            assert_eq!(plain(text), *kind, "{text}");
        }
    }
    let tree = read("a: !!str 1\nb: '1'\nc: !!int '1'\nd: !t 1\n");
    let kinds = ["a", "b", "c", "d"].map(|k| tree.plain(value(&tree, &[k])).unwrap());
    assert_eq!(kinds, [String, String, Integer, String]);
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
        let text = tree.text(value(&tree, &["a"])).unwrap();
        let start = text.as_str().find(part).unwrap_or_else(|| panic!("{source:?} is {text:?}"));
        let slice = text.slice().range(start..start + part.len());
        assert_eq!(at(source, slice.span()), expected, "{source:?}");
    }
    let tree = read("a: &x '1@h:9093'\nb: *x\n");
    let text = tree.text(value(&tree, &["b"])).unwrap();
    let edit = text.edit(4..8, "19093").unwrap();
    assert_eq!((edit.span.start, edit.replacement.as_str()), (11, "19093"));
    assert_eq!(text.place().start, 6);
}

/// Invariants of every tree.
fn check(source: &str) {
    let mut tree = read(source);
    let comments = std::mem::take(&mut tree.comments);
    let without = parse(FileId(0), &FileContent::utf8(source), false);
    assert_eq!(format!("{without:?}"), format!("{tree:?}"), "comments change nothing else");
    for problem in tree.problems() {
        let place = at(source, tree.place(problem));
        let fine = !place.is_empty() || matches!(problem, YamlProblem::DuplicateKey { .. });
        assert!(fine, "{problem:?} of {source:?} has no place");
        if let YamlProblem::Syntax { inside: Some(inside), .. } = problem {
            at(source, *inside);
        }
    }
    for comment in comments {
        assert!(at(source, comment).starts_with('#'));
    }
    for id in all(&tree) {
        let (span, written) = (tree.span(id), at(source, tree.span(id)));
        let inside = |child: &NodeId| span.contains(tree.span(*child));
        match tree.kind(id) {
            YamlKind::Sequence(items) => assert!(items.iter().all(inside), "{source:?}: {written:?}"),
            YamlKind::Mapping(pairs) => {
                assert!(pairs.iter().all(|(k, v)| inside(k) && inside(v)), "{source:?}: {written:?}");
            }
            YamlKind::Alias(target) => {
                assert!(written.starts_with('*'));
                assert!(target.is_none_or(|t| !matches!(tree.kind(t), YamlKind::Alias(_))));
            }
            YamlKind::Scalar(string) => {
                assert_eq!(tree.str(id), Some(string));
                let (first, last) = (written.chars().next(), written.chars().next_back());
                let quotes = match tree.style(id).unwrap() {
                    YamlStyle::Plain => true,
                    YamlStyle::Single => first == Some('\'') && last == first && written.len() > 1,
                    YamlStyle::Double => first == Some('"') && last == first && written.len() > 1,
                    YamlStyle::Literal => first == Some('|'),
                    YamlStyle::Folded => first == Some('>'),
                };
                assert!(quotes, "{source:?}: {written:?}");
                let text = tree.text(id).unwrap();
                assert_eq!((text.as_str(), text.place()), (string, span), "{source:?}");
                for (i, c) in string.char_indices() {
                    let part = text.slice().range(i..i + c.len_utf8());
                    assert!(span.contains(part.span()), "{source:?}: {c:?} outside");
                    let bytes = at(source, part.span());
                    // A string that is a single escape could not be decoded again. The known cases are a
                    // comment after a tab in the middle of a plain scalar, which go-yaml rejects, and a key
                    // with invisible characters.
                    assert!(
                        source.contains(['\t', '\u{feff}'])
                            || bytes.len() < written.len()
                            || written.chars().count() < 3,
                        "{source:?}: {string:?}"
                    );
                    if let Some(edit) = text.edit(i..i + c.len_utf8(), "x") {
                        assert_eq!(at(source, edit.span), c.to_string(), "{source:?}");
                    }
                }
            }
        }
    }
}

#[test]
fn line_ends_of_yaml_1_1() {
    for source in [
        "|+\n    # c\n\u{2028}a",
        "#\u{85}|\na",
        "a: |\n b\u{85} c\u{2029}d",
        "#\u{2028}a: 1",
        "a: 'b\u{2028} c'",
    ] {
        check(source);
    }
}

#[test]
fn hostile_input() {
    let laughs = {
        let mut s = "a0: &a0 [x, x, x, x, x, x, x, x, x]\n".to_owned();
        for i in 1..30 {
            let items = [format!("*a{}", i - 1).as_str(); 9].join(", ");
            s += &format!("a{i}: &a{i} [{items}]\n");
        }
        s
    };
    let wide: String = (0..2_000).map(|i| format!("k{i}: 1\n")).collect();
    let tree = read(&laughs);
    assert!(matches!(tree.problems(), [YamlProblem::Refused { .. }]));
    assert!(all(&tree).iter().all(|id| !matches!(tree.kind(*id), YamlKind::Alias(Some(_)))));
    let tree = read(&wide);
    assert_eq!(tree.str(value(&tree, &["k1999"])), Some("1"));
    let tree = read("a: 1\rb: 2\r");
    assert_eq!(entries(&tree, &[]), "a: 1, b: 2");
    // Input that is not UTF-8, and ids of another tree.
    let tree = parse(FileId(0), &FileContent::decode(b"a: \xff\0\n"), true);
    assert!(matches!(tree.problems(), [YamlProblem::Syntax { span, .. }] if span.start == 3));
    assert_eq!(tree.str(NodeId(99)), None);
    assert_eq!(tree.entries(NodeId(99)), []);
}

#[test]
fn nodes_are_small() {
    assert!(size_of::<Node>() <= 28);
}

#[test]
fn names_what_cannot_be_seen() {
    assert_eq!(problems("a:\n  b: 1\n\u{a0} c: 2\n  d: 3\n"), ["syntax \"\\u{a0}\" in \"-\""]);
    assert_eq!(problems("a:\u{a0}1\nb: 2\n"), ["syntax \"\\u{a0}\" in \"-\""]);
    let source = "\u{200b}services:\n  kafka\u{a0}:\n    image: \"a\u{a0}b\" # \u{a0}\n    environment: {\u{a0}A: 1}\n";
    assert_eq!(problems(source), ["refused \"\\u{200b}services\"", "refused \"kafka\\u{a0}\""]);
    let tree = read(source);
    assert_eq!(tree.str(value(&tree, &["services", "kafka", "image"])), Some("a\u{a0}b"));
    assert_eq!(entries(&tree, &["services", "kafka", "environment"]), "\u{a0}A: 1");
    assert_eq!(problems("\u{e9}\u{a0}: 1"), [""; 0]);
}
