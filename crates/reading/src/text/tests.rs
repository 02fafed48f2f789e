//! Tests how the parts of a text are traced to their source, compared and edited.

use super::*;

fn span(start: u32, end: u32) -> Span {
    Span { file: FileId(0), start, end }
}

/// Returns a text that is written verbatim at the offset `start` of file 0.
fn literal(string: &str, start: u32) -> Text {
    Text::literal(string, span(start, start + saturating_u32(string.len())), ValueEncoding::default())
}

#[test]
fn slices_point_back_through_a_variable() {
    // The compose file (0) has `1@${H}:9093` at offset 10, and `.env` (file 1) has the value `a,b` at offset 4.
    let outer = literal("1@${H}:9093", 10);
    let value = Text::literal("a,b", Span { file: FileId(1), start: 4, end: 7 }, ValueEncoding::default());
    let mut text = Text::empty_at(outer.place());
    text.push(outer.slice().range(0..2));
    text.push_variable_value(value.slice(), VariableReference { span: span(12, 16), name: "H".into() });
    text.push(outer.slice().range(6..11));
    assert_eq!(text.as_str(), "1@a,b:9093");
    let last_host = text.slice().range(4..5);
    assert_eq!(last_host.as_str(), "b");
    assert_eq!(last_host.span(), Span { file: FileId(1), start: 6, end: 7 });
    assert_eq!(last_host.variable_references().map(|u| u.span).collect::<Vec<_>>(), [span(12, 16)]);
    assert_eq!(text.slice().range(5..10).span(), span(16, 21));
    assert!(text.edit(2..3, "c").is_none(), "a variable may be used elsewhere");
    assert_eq!(text.edit_at_source(2..3, "c").unwrap().span, Span { file: FileId(1), start: 4, end: 5 });
    assert!(text.edit_at_source(0..3, "c").is_none(), "only a part is from the variable");
    assert_eq!(text.edit(6..10, "19093").unwrap().span, span(17, 21));
}

#[test]
fn an_empty_variable_changes_nothing() {
    let outer = literal("U=${A}", 10);
    let empty = Text::empty_at(Span { file: FileId(1), start: 2, end: 2 });
    let mut text = Text::empty_at(outer.place());
    text.push(outer.slice().range(0..2));
    text.push_variable_value(empty.slice(), VariableReference { span: span(12, 16), name: "A".into() });
    assert_eq!(text.slice().to_text().as_str(), "U=");
    assert_eq!(text.slice().range(0..1).to_text().as_str(), "U");
    assert_eq!(text.slice().range(1..2).span(), span(11, 12));
    let moved = text.with_place(span(0, 40));
    assert_eq!((moved.slice().range(0..1).span(), moved.place()), (span(10, 11), span(0, 40)));
}

#[test]
fn holes_make_equality_unknown_unless_the_known_parts_differ() {
    let with_hole = |head: &str, tail: &str| {
        let mut text = Text::empty_at(span(0, 0));
        text.push_literal(head, span(0, saturating_u32(head.len())), ValueEncoding::default());
        text.push_hole(span(50, 54));
        text.push_literal(tail, span(60, 60 + saturating_u32(tail.len())), ValueEncoding::default());
        text
    };
    let compare = |a: &Text, b: &Text| a.slice().compare(b.slice(), true);
    assert_eq!(compare(&literal("Host", 0), &literal("hosT", 9)), Equality::Yes);
    assert_eq!(compare(&literal("host", 0), &literal("host2", 9)), Equality::No);
    assert_eq!(compare(&with_hole("1@", ":9093"), &literal("1@h:9093", 0)), Equality::Unknown);
    assert_eq!(compare(&with_hole("1@", ":9093"), &literal("1@h:9094", 0)), Equality::No);
    assert_eq!(compare(&with_hole("1@", ":9093"), &literal("2@h:9093", 0)), Equality::No);
}

#[test]
fn edits_are_escaped_for_each_layer() {
    let encoded = |base, string: &str| {
        Text::literal(
            string,
            span(0, saturating_u32(string.len())),
            ValueEncoding { base, ..Default::default() },
        )
    };
    let edit = |text: &Text, new: &str| text.edit(0..text.as_str().len(), new).map(|e| e.replacement);
    assert_eq!(edit(&encoded(FileGrammar::YamlPlain, "a"), "b: c"), None);
    assert_eq!(edit(&encoded(FileGrammar::YamlSingle, "a"), "it's").as_deref(), Some("it''s"));
    assert_eq!(edit(&encoded(FileGrammar::YamlDouble, "a"), "a\"b").as_deref(), Some("a\\\"b"));
    let dollar = ValueEncoding { base: FileGrammar::YamlPlain, is_interpolated: true, properties: None };
    let text = Text::literal("a", span(0, 1), dollar);
    assert_eq!(edit(&text, "$x").as_deref(), Some("$$x"));
    let key = ValueEncoding { properties: Some(PropertyPart::Key), ..Default::default() };
    assert_eq!(edit(&Text::literal("a", span(0, 1), key), "a b").as_deref(), Some("a\\ b"));
}

#[test]
fn an_empty_slice_has_an_empty_span_at_its_position() {
    let text = literal("a,,b", 7);
    let parts: Vec<_> = text.slice().split(b',').collect();
    assert_eq!(parts.len(), 3);
    assert_eq!(parts.get(1).map(|p| p.span()), Some(span(9, 9)));
}

#[test]
fn a_text_is_small() {
    assert!(size_of::<Option<Text>>() <= 32);
}
