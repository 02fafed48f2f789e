//! Tests which problems are reported for invalid or unusual input, and what is still read from it.

use super::invariants::assert_invariants;
use super::*;

#[test]
fn problems_mark_the_invalid_text() {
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
        assert_eq!(render_problems(source), *expected, "{source:?}");
    }
}

/// The parser rejects each of these inputs, but go-yaml accepts it.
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
            assert_eq!(tree.str(node_at(&tree, &["a"])), Some(expected), "{source:?}");
            assert_eq!(tree.str(node_at(&tree, &["b"])), Some("1"), "{source:?}");
            assert_invariants(&source);
        }
    }
    assert_eq!(read("a: \"x\"# c\n").comments().len(), 1);
    let tree = read("a: {\n\tb: [\n\t\t1,\n\t\t2 ]\n}\n");
    assert_eq!((tree.problems(), tree.items(node_at(&tree, &["a", "b"])).len()), (&[][..], 2));
}

#[test]
fn nodes_before_a_syntax_error_are_kept() {
    let tree = read("a: 1\nb:\n  c: 2\n  d: [3, 'x\n---\ne: 4\n");
    assert_eq!(tree.str(node_at(&tree, &["b", "c"])), Some("2"));
    assert_eq!(tree.documents().len(), 2);
    assert_eq!(tree.str(tree.get(tree.documents()[1], "e").unwrap().value), Some("4"));
    assert_eq!(tree.problems().len(), 1);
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
        assert_invariants(source);
    }
}

#[test]
fn hostile_input() {
    let billion_laughs = {
        let mut source = "a0: &a0 [x, x, x, x, x, x, x, x, x]\n".to_owned();
        for i in 1..30 {
            let items = [format!("*a{}", i - 1).as_str(); 9].join(", ");
            source += &format!("a{i}: &a{i} [{items}]\n");
        }
        source
    };
    let wide: String = (0..2_000).map(|i| format!("k{i}: 1\n")).collect();
    let tree = read(&billion_laughs);
    assert!(matches!(tree.problems(), [YamlProblem::Refused { .. }]));
    assert!(all_nodes(&tree).iter().all(|id| !matches!(tree.kind(*id), YamlKind::Alias(Some(_)))));
    let tree = read(&wide);
    assert_eq!(tree.str(node_at(&tree, &["k1999"])), Some("1"));
    let tree = read("a: 1\rb: 2\r");
    assert_eq!(render_entries(&tree, &[]), "a: 1, b: 2");
    // Input that is not UTF-8, and ids of another tree.
    let tree = parse(FileId(0), &FileContent::decode(b"a: \xff\0\n"), true);
    assert!(matches!(tree.problems(), [YamlProblem::Syntax { span, .. }] if span.start == 3));
    assert_eq!(tree.str(NodeId::from_index(99)), None);
    assert_eq!(tree.entries(NodeId::from_index(99)), []);
}

#[test]
fn reports_invisible_characters() {
    assert_eq!(render_problems("a:\n  b: 1\n\u{a0} c: 2\n  d: 3\n"), ["syntax \"\\u{a0}\" in \"-\""]);
    assert_eq!(render_problems("a:\u{a0}1\nb: 2\n"), ["syntax \"\\u{a0}\" in \"-\""]);
    let source = "\u{200b}services:\n  kafka\u{a0}:\n    image: \"a\u{a0}b\" # \u{a0}\n    environment: {\u{a0}A: 1}\n";
    assert_eq!(render_problems(source), ["refused \"\\u{200b}services\"", "refused \"kafka\\u{a0}\""]);
    let tree = read(source);
    assert_eq!(tree.str(node_at(&tree, &["services", "kafka", "image"])), Some("a\u{a0}b"));
    assert_eq!(render_entries(&tree, &["services", "kafka", "environment"]), "\u{a0}A: 1");
    assert_eq!(render_problems("\u{e9}\u{a0}: 1"), [""; 0]);
}
