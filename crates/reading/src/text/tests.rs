//! Where the parts of a text come from, how they compare, and how they are written back.

use super::*;

fn span(start: u32, end: u32) -> Span {
    Span { file: FileId(0), start, end }
}

fn lit(s: &str, at: u32) -> Text {
    Text::literal(s, span(at, at + cut(s.len())), ValueEncoding::default())
}

#[test]
fn slices_point_back_through_a_variable() {
    // compose: `1@${H}:9093` at 10; .env: `a,b` in file 1 at 4
    let outer = lit("1@${H}:9093", 10);
    let value = Text::literal("a,b", Span { file: FileId(1), start: 4, end: 7 }, ValueEncoding::default());
    let mut text = Text::at(outer.place());
    text.push(outer.slice().range(0..2));
    text.push_use(value.slice(), VariableReference { span: span(12, 16), name: "H".into() });
    text.push(outer.slice().range(6..11));
    assert_eq!(text.as_str(), "1@a,b:9093");
    let b = text.slice().range(4..5);
    assert_eq!(b.as_str(), "b");
    assert_eq!(b.span(), Span { file: FileId(1), start: 6, end: 7 });
    assert_eq!(b.uses().map(|u| u.span).collect::<Vec<_>>(), [span(12, 16)]);
    assert_eq!(text.slice().range(5..10).span(), span(16, 21));
    assert!(text.edit(2..3, "c").is_none(), "a variable may be used elsewhere");
    assert_eq!(text.edit_at_source(2..3, "c").unwrap().span, Span { file: FileId(1), start: 4, end: 5 });
    assert!(text.edit_at_source(0..3, "c").is_none(), "only a part is from the variable");
    assert_eq!(text.edit(6..10, "19093").unwrap().span, span(17, 21));
}

#[test]
fn an_empty_variable_changes_nothing() {
    let outer = lit("U=${A}", 10);
    let empty = Text::at(Span { file: FileId(1), start: 2, end: 2 });
    let mut text = Text::at(outer.place());
    text.push(outer.slice().range(0..2));
    text.push_use(empty.slice(), VariableReference { span: span(12, 16), name: "A".into() });
    assert_eq!(text.slice().to_text().as_str(), "U=");
    assert_eq!(text.slice().range(0..1).to_text().as_str(), "U");
    assert_eq!(text.slice().range(1..2).span(), span(11, 12));
    let moved = text.placed(span(0, 40));
    assert_eq!((moved.slice().range(0..1).span(), moved.place()), (span(10, 11), span(0, 40)));
}

#[test]
fn equality_has_three_answers() {
    let hole = |head: &str, tail: &str| {
        let mut t = Text::at(span(0, 0));
        t.push_literal(head, span(0, cut(head.len())), ValueEncoding::default());
        t.push_hole(span(50, 54));
        t.push_literal(tail, span(60, 60 + cut(tail.len())), ValueEncoding::default());
        t
    };
    let same = |a: &Text, b: &Text| a.slice().same(b.slice(), true);
    assert_eq!(same(&lit("Host", 0), &lit("hosT", 9)), Equality::Yes);
    assert_eq!(same(&lit("host", 0), &lit("host2", 9)), Equality::No);
    assert_eq!(same(&hole("1@", ":9093"), &lit("1@h:9093", 0)), Equality::Unknown);
    assert_eq!(same(&hole("1@", ":9093"), &lit("1@h:9094", 0)), Equality::No);
    assert_eq!(same(&hole("1@", ":9093"), &lit("2@h:9093", 0)), Equality::No);
}

#[test]
fn writes_as_the_layers_want_it() {
    let text =
        |base, s: &str| Text::literal(s, span(0, cut(s.len())), ValueEncoding { base, ..Default::default() });
    let edit = |t: &Text, new: &str| t.edit(0..t.as_str().len(), new).map(|e| e.replacement);
    assert_eq!(edit(&text(FileGrammar::YamlPlain, "a"), "b: c"), None);
    assert_eq!(edit(&text(FileGrammar::YamlSingle, "a"), "it's").as_deref(), Some("it''s"));
    assert_eq!(edit(&text(FileGrammar::YamlDouble, "a"), "a\"b").as_deref(), Some("a\\\"b"));
    let dollar = ValueEncoding { base: FileGrammar::YamlPlain, dollar: true, properties: None };
    let t = Text::literal("a", span(0, 1), dollar);
    assert_eq!(edit(&t, "$x").as_deref(), Some("$$x"));
    let key = ValueEncoding { properties: Some(PropertyPart::Key), ..Default::default() };
    assert_eq!(edit(&Text::literal("a", span(0, 1), key), "a b").as_deref(), Some("a\\ b"));
}

#[test]
fn an_empty_slice_has_a_place() {
    let t = lit("a,,b", 7);
    let parts: Vec<_> = t.slice().split(b',').collect();
    assert_eq!(parts.len(), 3);
    assert_eq!(parts.get(1).map(|p| p.span()), Some(span(9, 9)));
}

#[test]
fn a_text_is_small() {
    assert!(size_of::<Option<Text>>() <= 32);
}
