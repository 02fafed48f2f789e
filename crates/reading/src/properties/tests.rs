//! Tests the properties parser against the results of Java 17 and of the `java-properties` crate.

use proptest::prelude::*;

use super::*;
use crate::text::{FileGrammar, HOLE};

const FILE: FileId = FileId(0);

fn parse_file(file: FileId, bytes: &[u8]) -> Properties {
    super::parse_file(file, &FileContent::decode(bytes))
}

fn pairs(parsed: &Properties) -> Vec<(&str, &str)> {
    parsed.properties.iter().map(|property| (property.key.as_str(), property.value.as_str())).collect()
}

/// Each case has an input and the pairs that Java 17 reads from it.
#[test]
fn reads_as_java_does() {
    type Case = (&'static [u8], &'static [(&'static str, &'static str)]);
    let cases: &[Case] = &[
        (b"", &[]),
        (b"\n \t\r\n\x0c", &[]),
        (b"a=b", &[("a", "b")]),
        (b"a : b \n", &[("a", "b ")]),
        (b"a b=c", &[("a", "b=c")]),
        (b"a = = b", &[("a", "= b")]),
        (b"  a\x0c\tb", &[("a", "b")]),
        (b"a", &[("a", "")]),
        (b"=v", &[("", "v")]),
        (b"a\rb\r\nc", &[("a", ""), ("b", ""), ("c", "")]),
        (b"# a\\\nb=1\n  ! c", &[("b", "1")]),
        (b"a=b # c", &[("a", "b # c")]),
        (b"a=1\na=2", &[("a", "1"), ("a", "2")]),
        (b"a=b\\\n   c\\\r\n\td", &[("a", "bcd")]),
        (b"a=b\\\n\nc=d", &[("a", "b"), ("c", "d")]),
        (b"a=b\\\n# c", &[("a", "b# c")]),
        (b"a=b\\\\\nc=d", &[("a", "b\\"), ("c", "d")]),
        (b"a=b\\ \nc=d", &[("a", "b "), ("c", "d")]),
        (b"a=b\\", &[("a", "b")]),
        (b"\\", &[("", "")]),
        (b"\\\n", &[("", "")]),
        (b"\\\r", &[("", "")]),
        (b"\\\r\n", &[]),
        (b"\\\n  ", &[]),
        (b"\\\n# c\nd", &[("d", "")]),
        (b"a\\=b\\:c\\ d=e", &[("a=b:c d", "e")]),
        (b"a=C:\\kafka\\new\\\\x", &[("a", "C:kafka\new\\x")]),
        (b"a=\\t\\n\\r\\f\\q\\\"", &[("a", "\t\n\r\x0cq\"")]),
        (b"\\u0061=\\u00e9\\ud83d\\ude00", &[("a", "\u{e9}\u{1f600}")]),
        (b"a=\\ud83dx\\ude00", &[("a", "\u{fffd}x\u{fffd}")]),
        (b"a=\\u00\\\n   41", &[("a", "A")]),
        (b"a\\u003db=c", &[("a=b", "c")]),
        (b"a=\xc3\xa9\x85", &[("a", "\u{c3}\u{a9}\u{85}")]),
    ];
    for (input, expected) in cases {
        let parsed = parse_file(FILE, input);
        assert_eq!(pairs(&parsed), *expected, "{}", input.escape_ascii());
        assert!(!parsed.is_refused());
    }
}

#[test]
fn every_part_has_its_span() {
    let input = "# c\n listeners = PLAINTEXT://:9092,\\\n    CONTROLLER://:9093\nname=caf\u{e9}\\u0021\n";
    let parsed = parse_file(FILE, input.as_bytes());
    let source_at = |span: Span| input.get(span.range()).unwrap();
    assert_eq!(parsed.comments.iter().map(|s| source_at(*s)).collect::<Vec<_>>(), ["# c"]);
    let property = &parsed.properties[0];
    assert_eq!(source_at(property.key.span()), "listeners");
    assert_eq!(source_at(property.separator), " = ");
    assert_eq!(source_at(property.line), "listeners = PLAINTEXT://:9092,\\\n    CONTROLLER://:9093");
    let second = property.value.slice().split(b',').nth(1).unwrap();
    assert_eq!(source_at(second.span()), "CONTROLLER://:9093");
    let port = second.rsplit_once(b':').unwrap().1;
    let edit = property.value.edit(port.bounds(), "9094").unwrap();
    assert_eq!((source_at(edit.span), &*edit.replacement), ("9093", "9094"));
    assert_eq!(property.key.edit(0..9, "a b").unwrap().replacement, "a\\ b");
    let name = &parsed.properties[1].value;
    assert_eq!(name.as_str(), "caf\u{c3}\u{a9}!");
    assert_eq!(source_at(name.slice().range(5..7).span()), "\u{e9}", "half a character is the whole one");
    assert_eq!(source_at(name.slice().range(7..8).span()), "\\u0021");
    let empty = parse_file(FILE, b"key =\n");
    assert_eq!(empty.properties[0].value.span(), Span::new(FILE, 5..5));
}

#[test]
fn reports_invalid_unicode_escapes() {
    let parsed = parse_file(FILE, b"a=x\\u00g1\nb=2\n\\uqq=1");
    assert!(parsed.is_refused());
    assert_eq!(
        parsed.problems,
        [
            PropertiesProblem::BadEscape { span: Span::new(FILE, 3..7), key: Some("a".into()) },
            PropertiesProblem::BadEscape { span: Span::new(FILE, 14..16), key: None },
        ]
    );
    assert_eq!(parsed.properties[0].value.as_str(), format!("x{HOLE}g1"));
    assert_eq!(parsed.properties[1].value.as_str(), "2");
}

#[test]
fn drops_and_reports_invisible_characters() {
    let problems = |input: &str| -> Vec<(String, usize, char, String, PropertyPart)> {
        let parsed = parse_file(FILE, input.as_bytes());
        let rendered = pairs(&parsed).into_iter().map(|(k, v)| format!("{k}={v};")).collect::<String>();
        let describe = |problem| match problem {
            PropertiesProblem::Invisible { span, character, key, part } => {
                (rendered.clone(), span.range().start, character, key, part)
            }
            other => panic!("{other:?}"),
        };
        parsed.problems.into_iter().map(describe).collect()
    };
    let one_problem = |rendered: &str, offset, character, part| {
        vec![(rendered.to_owned(), offset, character, "a".to_owned(), part)]
    };
    assert_eq!(problems("\u{feff}a=b"), one_problem("a=b;", 0, '\u{feff}', PropertyPart::Key));
    assert_eq!(problems("\u{feff}# a\na=b"), []);
    assert_eq!(problems("\u{feff}\na=b"), []);
    assert_eq!(problems("a\u{a0}=b"), one_problem("a=b;", 1, '\u{a0}', PropertyPart::Key));
    assert_eq!(problems("a=b,\u{a0}c"), one_problem("a=b, c;", 4, '\u{a0}', PropertyPart::Value));
    assert_eq!(problems("a=b\u{200b}c"), one_problem("a=bc;", 3, '\u{200b}', PropertyPart::Value));
    assert_eq!(problems("# \u{a0}\na=\u{e9}"), []);
    let latin1 = parse_file(FILE, b"\xa0a=\xe9");
    assert_eq!((pairs(&latin1), latin1.problems.len()), (vec![("a", "\u{e9}")], 1));
    let utf16 = parse_file(FILE, b"\xff\xfea\0=\0b\0");
    assert_eq!(pairs(&utf16), [("a", "b")]);
    assert_eq!(utf16.problems, [PropertiesProblem::Utf16 { span: Span::new(FILE, 0..3) }]);
}

#[test]
fn a_value_may_become_several_properties() {
    let key = Text::literal("listeners", Span::new(FILE, 0..9), ValueEncoding::default());
    let base = ValueEncoding { base: FileGrammar::YamlBlock, is_interpolated: true, properties: None };
    let mut value = Text::empty_at(Span::new(FILE, 10..60));
    let string = " # A://:1\\\n ,B\\u003a9\nnode.id=7\n# c\nhost=";
    value.push_literal(string, Span::new(FILE, 10..10 + string.len()), base);
    value.push_hole(Span::new(FILE, 80..87));
    let parsed = parse_value(key.clone(), &value);
    let host = HOLE.to_string();
    assert_eq!(pairs(&parsed), [("listeners", "# A://:1,B:9"), ("node.id", "7"), ("host", &*host)]);
    let [first, second, _] = &parsed.properties[..] else { panic!("three properties") };
    assert_eq!(first.value.slice().range(10..11).span(), Span::new(FILE, 24..30));
    assert_eq!(first.separator, Span::new(FILE, 11..11));
    assert_eq!(first.value.edit(7..8, "\\$").unwrap().replacement, "\\\\$$");
    let start = 10 + u32::try_from(string.find("node").unwrap()).unwrap();
    assert_eq!((second.line.start, second.line.end), (start, start + 9));
    assert_eq!(parsed.comments.len(), 1);
    assert!(parsed.problems.is_empty());

    let text = |s: &str| Text::literal(s, Span::new(FILE, 20..20 + s.len()), ValueEncoding::default());
    let unfinished = parse_value(key.clone(), &text("C:\\"));
    assert_eq!(pairs(&unfinished), [("listeners", "C:")]);
    assert_eq!(
        unfinished.problems,
        [PropertiesProblem::TrailingBackslash { span: Span::new(FILE, 22..23), key: "listeners".into() }]
    );
    let mojibake = parse_value(key.clone(), &text("\u{e9}"));
    assert_eq!(pairs(&mojibake), [("listeners", "\u{c3}\u{a9}")]);
    let empty = parse_value(key.clone(), &text(""));
    assert_eq!(pairs(&empty), [("listeners", "")]);
    let plain = try_verbatim_value(text("C:")).unwrap();
    assert_eq!(plain.edit(0..1, "\\").unwrap().replacement, "\\\\");
    assert!(["", " a", "a\nb", "\u{e9}", "\\"].iter().all(|s| try_verbatim_value(text(s)).is_err()));
    // An unknown part may complete an escape.
    let mut partial_escape = text("\\u00");
    partial_escape.push_hole(Span::new(FILE, 30..34));
    assert!(!parse_value(key.clone(), &partial_escape).is_refused());
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    // The input leaves out the cases in which java-properties differs from Java: non-ASCII bytes, surrogates, a
    // backslash before the end of the file, and a line with only a backslash.
    #[test]
    fn agrees_with_java_properties(input in "(?:[ab=: \t\x0c#!\r\n\\\\u]|\\\\u00[46]1|\\\\\n|key=v\n){0,40}x") {
        let avoid_lone_backslash = |line: &str| if line.trim() == "\\" { "k\\".to_owned() } else { line.to_owned() };
        let input = input.replace('\r', "\n").split('\n').map(avoid_lone_backslash).collect::<Vec<_>>().join("\r");
        let parsed = parse_file(FILE, input.as_bytes());
        let mut theirs = Vec::new();
        let result = java_properties::PropertiesIter::new(input.as_bytes())
            .read_into(|key, value| theirs.push((key, value)));
        // Unlike Java, java-properties also rejects invalid escapes in comments.
        let refused = parsed.is_refused() || (result.is_err() && !parsed.comments.is_empty());
        prop_assert_eq!(result.is_err(), refused);
        if result.is_ok() {
            let ours: Vec<_> =
                pairs(&parsed).into_iter().map(|(k, v)| (k.to_owned(), v.to_owned())).collect();
            prop_assert_eq!(ours, theirs);
        }
    }

    #[test]
    fn invisible_characters_do_not_change_keys(
        keys in proptest::collection::vec("[a-z]{1,3}(\\.[a-z]{1,3}){0,2}", 1..6),
        insertions in proptest::collection::vec((any::<prop::sample::Index>(), "[\u{a0}\u{200b}\u{feff}]"), 0..6),
    ) {
        let plain: String = keys.iter().map(|key| format!("{key}=1\n")).collect();
        let mut with_invisible = plain.clone();
        for (position, character) in &insertions {
            let ends: Vec<usize> = with_invisible.match_indices('=').map(|(at, _)| at).collect();
            with_invisible.insert_str(ends[position.index(ends.len())], character);
        }
        let (plain, with_invisible) = (parse_file(FILE, plain.as_bytes()), parse_file(FILE, with_invisible.as_bytes()));
        prop_assert_eq!(pairs(&plain), pairs(&with_invisible));
        prop_assert_eq!(with_invisible.problems.len(), insertions.len());
    }

    #[test]
    fn spans_stay_inside_the_file(input in proptest::collection::vec(any::<u8>(), 0..200)) {
        let length = FileContent::decode(&input).bytes().len();
        let parsed = parse_file(FILE, &input);
        for property in &parsed.properties {
            prop_assert!(property.line.range().end <= length);
            prop_assert!(property.line.contains(property.key.place()) && property.line.contains(property.value.place()));
        }
    }
}
