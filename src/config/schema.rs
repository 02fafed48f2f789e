//! The JSON schema of `kraftlint.toml`, for editors: `dist/kraftlint.schema.json`. Made from the type that reads the file, and only
//! in tests: the program needs none. `UPDATE_DOCS=1 cargo test docs` writes it.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

use kraftlint_checks::diagnostic::code::META;
use kraftlint_knowledge::image::Family;

/// Defines a type that stands for a part of the schema.
macro_rules! part {
    ($name:ident, $schema:tt) => {
        #[derive(PartialEq, Eq, PartialOrd, Ord)]
        pub(super) struct $name;

        impl JsonSchema for $name {
            fn schema_name() -> Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!($schema)
            }
        }
    };
}

part!(Deployment, { "type": "string", "enum": ["dev", "prod"] });
part!(FailOn, { "type": "string", "enum": ["error", "warning", "info", "hint", "never"] });
part!(Severity, { "type": "string", "enum": ["error", "warning", "info", "hint"] });
part!(Role, { "type": "string", "enum": ["broker", "controller"] });
part!(Image, { "anyOf": [
    { "type": "string", "enum": Family::NAMED.map(|f| f.name().unwrap_or_default()) },
    { "type": "string", "pattern": r"[/\\.]|^([Dd]ocker|Container)file" }
] });
part!(Scalar, { "type": ["string", "number", "boolean"] });
// One of the rules, a prefix of their codes, or the name of a policy.
part!(Rule, { "anyOf": [
    { "enum": META.iter().flat_map(|m| [m.id, m.name]).collect::<Vec<_>>() },
    { "type": "string", "pattern": "^([Kk][Ll][0-9]{0,3}|[a-z][a-z0-9-]*)$" }
] });

#[cfg(test)]
mod tests {
    #[test]
    fn the_schema_is_as_current_as_the_docs() {
        // Cargo runs tests in the folder of their package, which may have moved since the build.
        let path = std::path::Path::new("dist/kraftlint.schema.json");
        let mut schema = schemars::schema_for!(super::super::Written);
        schema.insert("title".to_owned(), "kraftlint.toml".into());
        schema.insert(
            "description".to_owned(),
            "Settings of kraftlint, a linter for Apache Kafka clusters in KRaft mode.".into(),
        );
        // A key that is left out has no value: TOML knows no null.
        let properties = schema.get_mut("properties").and_then(serde_json::Value::as_object_mut);
        for property in
            properties.into_iter().flat_map(serde_json::Map::values_mut).filter_map(|p| p.as_object_mut())
        {
            if property.get("default").is_some_and(serde_json::Value::is_null) {
                property.remove("default");
            }
        }
        let wanted = serde_json::to_string_pretty(&schema).unwrap() + "\n";
        if std::env::var_os("UPDATE_DOCS").is_some() {
            std::fs::write(path, &wanted).unwrap();
        }
        let text = std::fs::read_to_string(path).unwrap_or_default().replace("\r\n", "\n");
        assert!(text == wanted, "{} is not current: UPDATE_DOCS=1 cargo test docs", path.display());
    }
}
