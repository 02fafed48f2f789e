//! Tests that scalars get the same types as in go-yaml.

use super::*;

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
            assert_eq!(plain_scalar_type(text), *kind, "{text}");
        }
    }
    let tree = read("a: !!str 1\nb: '1'\nc: !!int '1'\nd: !t 1\n");
    let kinds = ["a", "b", "c", "d"].map(|k| tree.scalar_type(node_at(&tree, &[k])).unwrap());
    assert_eq!(kinds, [String, String, Integer, String]);
}
