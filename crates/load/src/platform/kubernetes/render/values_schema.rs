//! Checks that Helm can use a chart's `values.schema.json` without downloading anything.

use serde_json::Value as Json;

/// The drafts of JSON Schema that are built into Helm, as the part of their URL between `json-schema.org/` and `schema`.
const BUILT_IN_DRAFTS: [&str; 6] =
    ["", "draft-04/", "draft-06/", "draft-07/", "draft/2019-09/", "draft/2020-12/"];

/// Returns `true` if `schema` is valid JSON that refers only to its own parts and to built-in drafts.
pub(super) fn is_self_contained(schema: &[u8]) -> bool {
    let Ok(root) = serde_json::from_slice::<Json>(schema) else { return false };
    let mut pending = vec![(None, &root)];
    while let Some((key, value)) = pending.pop() {
        match (key, value) {
            (_, Json::Object(members)) => {
                pending.extend(members.iter().map(|(key, value)| (Some(key.as_str()), value)))
            }
            (_, Json::Array(items)) => pending.extend(items.iter().map(|item| (None, item))),
            (Some("$ref" | "$dynamicRef" | "$recursiveRef"), Json::String(target))
                if !target.starts_with('#') =>
            {
                return false;
            }
            (Some("$schema"), Json::String(url)) if !is_built_in_draft(url) => return false,
            _ => {}
        }
    }
    true
}

fn is_built_in_draft(url: &str) -> bool {
    let Some(address) = url.strip_prefix("http://").or(url.strip_prefix("https://")) else { return false };
    let Some(path) = address.strip_prefix("json-schema.org/") else { return false };
    path.trim_end_matches('#').strip_suffix("schema").is_some_and(|draft| BUILT_IN_DRAFTS.contains(&draft))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_local_references_are_accepted() {
        assert!(is_self_contained(
            br##"{"$schema": "http://json-schema.org/draft-07/schema#", "$ref": "#/a"}"##
        ));
        assert!(!is_self_contained(br#"{"allOf": [{"$ref": "other"}]}"#));
    }
}
