//! Tests the parsing and resolving of env files, partly against recorded results of compose-go.

use super::*;
use crate::interpolate::{UnsetReplacement, VariableValue};
use crate::source::stand_in;
use crate::text::HOLE;

const FILE: FileId = FileId(0);

fn parse(file: FileId, bytes: &[u8]) -> Dotenv {
    super::parse(file, &FileContent::decode(bytes))
}

fn parse_raw(file: FileId, bytes: &[u8]) -> Dotenv {
    super::parse_raw(file, &FileContent::decode(bytes))
}

#[test]
fn utf16_is_one_problem() {
    let utf16: Vec<u8> = "\u{feff}A=1\r\nB=2".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for parsed in [parse(FILE, &utf16), parse_raw(FILE, &utf16)] {
        let keys: Vec<_> = parsed.entries.iter().map(|e| e.key.as_str()).collect();
        assert_eq!(keys, ["A", "B"]);
        assert_eq!(
            parsed.problems,
            [DotenvProblem { span: Span::new(FILE, 0..6), kind: DotenvProblemKind::Utf16 }]
        );
        assert!(parsed.is_refused());
    }
}

fn text(s: &str) -> Text {
    Text::literal(s, Span::new(FileId(1), 0..s.len()), ValueEncoding::default())
}

/// Returns the names and values that `input` sets, or `None` if it is rejected.
fn resolved_variables(input: &str, env: &[(&str, Text)]) -> Option<Vec<(String, String)>> {
    let parsed = parse(FILE, input.as_bytes());
    let lookup = |name: &str| {
        env.iter()
            .find(|(key, _)| *key == name)
            .map_or(VariableValue::Unset, |(_, value)| VariableValue::Set(value))
    };
    let resolved = resolve(&parsed, &lookup, &|_| VariableValue::Unset, UnsetReplacement::Empty);
    let value =
        |(k, v): &(Text, Option<Text>)| Some((k.as_str().to_owned(), v.as_ref()?.as_str().to_owned()));
    let all = resolved.variables.iter().filter_map(value).collect();
    (!parsed.is_refused() && !resolved.is_refused()).then_some(all)
}

#[test]
fn agrees_with_compose_go() {
    let mut count = 0;
    for line in include_str!("../../../../testcases/oracle/dotenv.jsonl").lines() {
        let case: serde_json::Value = serde_json::from_str(line).unwrap();
        let input = case["in"].as_str().unwrap();
        let env: Vec<_> = case["env"].as_object().unwrap().iter().collect();
        let env: Vec<_> = env.into_iter().map(|(k, v)| (k.as_str(), text(v.as_str().unwrap()))).collect();
        let actual = resolved_variables(input, &env);
        assert_eq!(actual.is_some(), case["ok"].as_bool().unwrap(), "{input:?}");
        if let Some(actual) = actual {
            let actual: serde_json::Map<_, _> = actual.into_iter().map(|(k, v)| (k, v.into())).collect();
            assert_eq!(serde_json::Value::Object(actual), case["out"], "{input:?}");
        }
        count += 1;
    }
    assert!(count > 200);
}

#[test]
fn every_part_keeps_its_location() {
    let input = "# kraftlint: ignore[KL101]\nexport A = a # why\r\nB=\"x\\n${A}\" # c\nC='\\'$A'\nD\nE=\n";
    let parsed = parse(FILE, input.as_bytes());
    let source_at = |span: Span| input.get(span.range()).unwrap();
    let comments: Vec<_> = parsed.comments.iter().map(|s| source_at(*s)).collect();
    assert_eq!(comments, ["# kraftlint: ignore[KL101]", "# why", "# c"]);
    let lines: Vec<_> = parsed.entries.iter().map(|e| source_at(e.line)).collect();
    assert_eq!(lines, ["export A = a", "B=\"x\\n${A}\"", "C='\\'$A'", "D", "E="]);
    let resolved =
        resolve(&parsed, &|_| VariableValue::Unset, &|_| VariableValue::Unset, UnsetReplacement::Empty);
    let value = |i: usize| resolved.variables[i].1.as_ref().unwrap();
    assert_eq!(value(0).edit(0..1, "b:1").unwrap().span, Span::new(FILE, 38..39));
    assert_eq!(value(1).as_str(), "x\na");
    assert_eq!(source_at(value(1).slice().range(1..2).span()), "\\n");
    assert_eq!(value(1).slice().range(2..3).span(), Span::new(FILE, 38..39), "where A is set");
    assert_eq!(source_at(value(1).place()), "\"x\\n${A}\"");
    assert_eq!(value(2).as_str(), "'$A");
    assert!(resolved.variables[3].1.is_none());
    assert_eq!(value(4).span().range(), input.len() - 1..input.len() - 1);
}

#[test]
fn reports_problems_and_reads_the_other_lines() {
    let kinds = |input: &str| {
        let parsed = parse(FILE, input.as_bytes());
        let names: Vec<_> = parsed.entries.iter().map(|e| e.key.as_str().to_owned()).collect();
        (parsed.problems.into_iter().map(|p| (p.span.range(), p.kind)).collect::<Vec<_>>(), names.join(" "))
    };
    let key = || "A B".to_owned();
    assert_eq!(
        kinds("A B=1\nC=1\n"),
        (vec![(0..3, DotenvProblemKind::BlankInKey { key: key() })], "C".to_owned())
    );
    assert_eq!(kinds("A@=1\nC=1\n"), (vec![(1..2, DotenvProblemKind::BadCharacter('@'))], "C".to_owned()));
    assert_eq!(
        kinds("X='it\nC=1\n"),
        (vec![(2..3, DotenvProblemKind::Unterminated { key: "X".to_owned() })], "C".to_owned())
    );
    assert_eq!(kinds("export "), (vec![(0..6, DotenvProblemKind::NoName)], String::new()));
    assert_eq!(
        kinds("C=1\nLAST"),
        (vec![(4..8, DotenvProblemKind::NoLineEnd { name: "LAST".to_owned() })], "C ".to_owned())
    );
}

#[test]
fn looks_in_the_environment_then_the_file_then_earlier_files() {
    let parsed = parse(FILE, b"Y=file\nX=file\nZ=$X $Y $W $V\nY\nV\n");
    let (x, y, w) = (text("shell"), text("earlier"), text("earlier"));
    let environment = |name: &str| match name {
        "X" => VariableValue::Set(&x),
        "V" => VariableValue::Unknown,
        _ => VariableValue::Unset,
    };
    let earlier_files = |name: &str| match name {
        "Y" => VariableValue::Set(&y),
        "W" => VariableValue::Set(&w),
        _ => VariableValue::Unset,
    };
    let actual = resolve(&parsed, &environment, &earlier_files, UnsetReplacement::Empty).variables;
    let value = |i: usize| actual[i].1.as_ref().map(|v| v.as_str().replace(HOLE, "?"));
    assert_eq!(value(2).as_deref(), Some("shell file earlier ?"));
    assert_eq!(value(3), None);
    assert_eq!(value(4).as_deref(), Some("?"));
}

#[test]
fn the_raw_format_has_no_quotes_or_variables() {
    let parsed = parse_raw(FILE, b"\xef\xbb\xbf# c\n\n  Q=\"a\" $X # c \r\nBARE\nexport K=1\n=x\nE=");
    let all: Vec<_> =
        parsed.entries.iter().map(|e| (e.key.as_str(), e.value.as_ref().map(|v| v.text.as_str()))).collect();
    assert_eq!(all, [("Q", Some("\"a\" $X # c ")), ("BARE", None), ("E", Some(""))]);
    let kinds: Vec<_> = parsed.problems.iter().map(|p| p.kind.clone()).collect();
    assert_eq!(
        kinds,
        [DotenvProblemKind::BlankInKey { key: "export K".to_owned() }, DotenvProblemKind::NoName]
    );
    assert_eq!(parsed.comments, [Span::new(FILE, 3..6)]);
    assert!(parse_raw(FILE, b"A=\xff").is_refused());
    let resolved =
        resolve(&parsed, &|_| VariableValue::Unset, &|_| VariableValue::Unset, UnsetReplacement::Empty);
    assert!(resolved.problems.is_empty(), "variables are not replaced");
}

#[test]
fn invalid_utf8_is_kept_in_values_but_rejected_in_names() {
    let parsed = parse(FILE, b"A=a\xffb\n\xc3(=1\nB=2\n");
    let value = &parsed.entries[0].value.as_ref().unwrap().text;
    assert_eq!(stand_in::text_for_display(value.as_str()), "aÿb");
    assert_eq!(value.slice().range(5..6).span(), Span::new(FILE, 7..8));
    assert_eq!(parsed.problems[0].span, Span::new(FILE, 9..13));
    assert_eq!(parsed.entries[1].key.as_str(), "B");
}
