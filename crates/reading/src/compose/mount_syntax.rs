//! Parses one entry of a service's `volumes` or `tmpfs`.
//!
//! The short form is parsed as in compose-go (`format/volume.go`): a colon after a single letter marks a
//! Windows drive, and a source is a path if it starts with `.`, `/`, `~` or `\\`.

use super::merge_identity::MergeIdentity;
use super::scalar;
use super::values::InterpolatedFile;
use crate::container::{Mount, MountKind, MountSource};
use crate::source::{Span, path};
use crate::text::{HOLE, Slice, Text};
use crate::yaml::NodeId;

const BIND: MountKind = MountKind::Volume(Some("bind"));
const VOLUME: MountKind = MountKind::Volume(Some("volume"));
const UNKNOWN_TYPE: MountKind = MountKind::Volume(None);

/// The volume types that are neither a path on the host nor a named volume.
const OTHER_TYPES: [&str; 4] = ["tmpfs", "npipe", "cluster", "image"];

/// Compose takes a short form of up to this many bytes as a target, without looking for colons.
const MAX_UNSPLIT_LENGTH: usize = 2;

/// A mount, with what is needed to merge and validate it.
pub(super) struct ParsedMount {
    pub(super) mount: Mount,
    /// The name of the top-level volume that is mounted.
    pub(super) volume: Option<Text>,
    /// The name of the top-level config that is mounted.
    pub(super) config: Option<Text>,
    pub(super) identity: MergeIdentity,
    /// The location of the entry, if it is a bind mount without `source`. Compose only rejects that once all documents
    /// are merged (`paths/resolve.go`).
    pub(super) bind_without_source: Option<Span>,
}

impl ParsedMount {
    /// Creates a writable mount whose merge key is its target.
    pub(super) fn new(target: Text, source: MountSource, kind: MountKind) -> ParsedMount {
        ParsedMount {
            identity: MergeIdentity::from_key(target.as_str().to_owned()),
            mount: Mount { target, source, kind, read_only: false },
            volume: None,
            config: None,
            bind_without_source: None,
        }
    }

    fn bind(target: Text, source: Text, folder: &str) -> ParsedMount {
        let path = resolve_host_path(&source, folder);
        ParsedMount::new(target, MountSource::Bind(source, path), BIND)
    }

    fn named_volume(target: Text, name: Text) -> ParsedMount {
        ParsedMount {
            volume: Some(name.clone()),
            ..ParsedMount::new(target, MountSource::Volume(name), VOLUME)
        }
    }
}

/// Parses an entry of `tmpfs`, such as `/run:size=64m`.
pub(super) fn parse_tmpfs_entry(values: &InterpolatedFile, item: NodeId) -> Result<ParsedMount, String> {
    let text = values.string(item).ok_or("an entry of `tmpfs` is not a string")?;
    let target = text.slice().split_once(b':').map_or(text.slice(), |(target, _)| target);
    // Compose merges these entries like `name=value` pairs, so the key of the example is `/run:size`.
    let key = text.as_str().split('=').next().unwrap_or("");
    Ok(ParsedMount {
        identity: MergeIdentity::from_key(key.to_owned()),
        ..ParsedMount::new(target.to_text(), MountSource::Other, MountKind::Tmpfs)
    })
}

/// Parses an entry of `volumes`, in the short or the long form.
pub(super) fn parse_volume_entry(values: &InterpolatedFile, item: NodeId) -> Result<ParsedMount, String> {
    if values.tree().is_mapping(item) {
        return parse_long_form(values, item);
    }
    let text = values.string(item).ok_or("an entry of `volumes` is not a string")?;
    parse_short_form(&text, &values.scope.folder)
}

/// Parses a mapping such as `{type: bind, source: ./data, target: /data}`.
fn parse_long_form(values: &InterpolatedFile, item: NodeId) -> Result<ParsedMount, String> {
    let text_of = |key: &str| values.tree().get(item, key).and_then(|entry| values.text(entry.value));
    let mount_type = text_of("type").ok_or("a volume without `type`")?;
    let target = text_of("target").ok_or("a volume without `target`")?;
    // In a bind mount, an empty source means the project's folder. In other mounts, it means no source.
    let is_bind = mount_type.known_str() == Some("bind");
    let source = text_of("source").filter(|source| is_bind || !source.as_str().is_empty());

    let mut parsed = match (mount_type.known_str(), source) {
        (Some("bind"), Some(source)) => ParsedMount::bind(target, source, &values.scope.folder),
        (Some("bind"), None) => ParsedMount {
            bind_without_source: Some(values.span(item)),
            ..ParsedMount::new(target, MountSource::Other, BIND)
        },
        (Some("volume"), Some(name)) => ParsedMount::named_volume(target, name),
        (Some("volume"), None) => ParsedMount::new(target, MountSource::Anonymous, VOLUME),
        (Some(type_name), source) => {
            let Some(other_type) = OTHER_TYPES.into_iter().find(|name| *name == type_name) else {
                return Err(format!("`{type_name}` is not a valid volume type"));
            };
            let source = source.map_or(MountSource::Other, MountSource::Named);
            ParsedMount::new(target, source, MountKind::Volume(Some(other_type)))
        }
        (None, _) => ParsedMount::new(target, MountSource::Other, UNKNOWN_TYPE),
    };
    parsed.mount.read_only =
        text_of("read_only").is_some_and(|text| scalar::parse_bool(text.as_str()) == Some(true));
    Ok(parsed)
}

/// Parses a mount in the short form, which `docker run -v` also takes. Returns `None` if it is not valid.
pub fn parse_short_mount(text: &Text, folder: &str) -> Option<Mount> {
    parse_short_form(text, folder).ok().map(|parsed| parsed.mount)
}

/// Returns the merge key of a mount in the short form, which is its target as written. Returns `None` if the mount is not valid.
pub(super) fn short_form_merge_key(text: &Text, folder: &str) -> Option<String> {
    parse_short_form(text, folder).ok().map(|parsed| parsed.identity.key)
}

/// Parses `[source:]target[:options]`. A relative source starts at `folder`.
pub(super) fn parse_short_form(text: &Text, folder: &str) -> Result<ParsedMount, String> {
    let spec = text.slice();
    let written = spec.as_str();
    if written.is_empty() {
        return Err("an entry of `volumes` is empty".to_owned());
    }
    if spec.is_all_hole() {
        return Ok(ParsedMount::new(text.clone(), MountSource::Other, UNKNOWN_TYPE));
    }

    let (source, target, options) = if written.len() <= MAX_UNSPLIT_LENGTH {
        (None, spec, "")
    } else {
        let parts = split_at_colons(spec);
        if parts.iter().any(|part| part.is_empty()) {
            return Err(format!("`{written}` has an empty part between colons"));
        }
        match parts.as_slice() {
            [target] => (None, *target, ""),
            [source, target] => (Some(*source), *target, ""),
            [source, target, options] => (Some(*source), *target, options.as_str()),
            _ => return Err(format!("`{written}` has too many colons")),
        }
    };

    let mut parsed = match source {
        Some(source) => mount_from_short_source(clean_target(target), source.to_text(), folder),
        None => ParsedMount::new(clean_target(target), MountSource::Anonymous, VOLUME),
    };
    parsed.mount.read_only = options.split(',').rfind(|option| matches!(*option, "ro" | "rw")) == Some("ro");
    // `/data/` and `/data` are different keys until the short form is expanded.
    parsed.identity.key = target.as_str().to_owned();
    Ok(parsed)
}

/// Creates a bind mount if `source` looks like a path, and otherwise the mount of a named volume.
fn mount_from_short_source(target: Text, source: Text, folder: &str) -> ParsedMount {
    let written = source.as_str();
    if written.starts_with(HOLE) {
        // The name of a volume has no slash, so `${DIR}/data` is a path, while `${DATA}` could be either.
        return if written.contains('/') {
            ParsedMount::new(target, MountSource::Bind(source, None), BIND)
        } else {
            ParsedMount::new(target, MountSource::Variable(source), UNKNOWN_TYPE)
        };
    }

    let has_drive = written.split_once(':').is_some_and(|(drive, _)| is_drive_letter(drive));
    if written.starts_with(['.', '/', '~']) || written.starts_with("\\\\") || has_drive {
        ParsedMount::bind(target, source, folder)
    } else {
        ParsedMount::named_volume(target, source)
    }
}

/// Splits a short form at its colons, except for one after a drive letter (`C:\data`) or inside `${…}` (`${DIR:-.}`).
fn split_at_colons(spec: Slice<'_>) -> Vec<Slice<'_>> {
    let written = spec.as_str();
    let mut parts = Vec::new();
    let mut part_start = 0;
    let mut brace_depth = 0u32;
    for (index, _) in written.match_indices(['$', '}', ':']) {
        match written.get(index..).unwrap_or("").as_bytes() {
            [b'$', b'{', ..] => brace_depth += 1,
            [b'}', ..] => brace_depth = brace_depth.saturating_sub(1),
            [b':', ..]
                if brace_depth == 0 && !is_drive_letter(written.get(part_start..index).unwrap_or("")) =>
            {
                parts.push(spec.range(part_start..index));
                part_start = index + 1;
            }
            _ => {}
        }
    }
    parts.push(spec.range(part_start..written.len()));
    parts
}

/// Returns `true` if `text` is a single letter.
fn is_drive_letter(text: &str) -> bool {
    let mut chars = text.chars();
    chars.next().is_some_and(char::is_alphabetic) && chars.next().is_none()
}

/// Joins the path `source` to `folder`. Returns `None` if it has an unknown part, starts with `~` or is an absolute Windows path.
pub(super) fn resolve_host_path(source: &Text, folder: &str) -> Option<String> {
    let source = source.known_str()?;
    if source.starts_with('~') || is_absolute_windows_path(source) {
        return None;
    }
    Some(path::join(folder, source))
}

/// Returns `true` for `C:\data` and `\\host` (`paths/windows_path.go`, `IsWindowsAbs`).
fn is_absolute_windows_path(path: &str) -> bool {
    !path.starts_with('/')
        && matches!(path.as_bytes(), [_, b':', b'/' | b'\\', ..] | [b'\\', b'/' | b'\\', ..])
}

/// Normalises a path like Go's `path.Clean`, which decides whether two targets are the same.
pub(super) fn clean_path(path: &str) -> String {
    let normalised = path::normalise_for_linux(path);
    if normalised.is_empty() { ".".to_owned() } else { normalised }
}

/// Like [`clean_path`], but keeps the location of `target`.
fn clean_target(target: Slice<'_>) -> Text {
    let cleaned = clean_path(target.as_str());
    if cleaned == target.as_str() { target.to_text() } else { Text::decoded(cleaned, target.span()) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::FileId;
    use crate::text::ValueEncoding;

    fn describe(input: &str) -> String {
        let text = Text::literal(input, Span::new(FileId(0), 0..input.len()), ValueEncoding::default());
        match parse_short_form(&text, "d") {
            Err(_) => "refused".to_owned(),
            Ok(ParsedMount { mount, .. }) => {
                let source = match mount.source {
                    MountSource::Bind(source, path) => format!("bind {source} {path:?}"),
                    MountSource::Volume(source) => format!("volume {source}"),
                    MountSource::Variable(source) => format!("variable {source}"),
                    other => format!("{other:?}"),
                };
                format!("{source} at {}", mount.target)
            }
        }
    }

    #[test]
    fn reads_the_short_form() {
        for (input, expected) in [
            ("data:/d", "volume data at /d"),
            ("data:/d:ro", "volume data at /d"),
            ("./a:/d", "bind ./a Some(\"d/a\") at /d"),
            ("../a/:/d", "bind ../a/ Some(\"a\") at /d"),
            ("/a:/d", "bind /a Some(\"/a\") at /d"),
            ("~/a:/d", "bind ~/a None at /d"),
            ("/d", "Anonymous at /d"),
            ("a1:/d/../e/", "volume a1 at /e"),
            ("v:/d", "Anonymous at v:/d"),
            ("C:\\a:/d", "bind C:\\a None at /d"),
            ("1:/d", "volume 1 at /d"),
            ("\u{fdd0}:/d", "variable \u{fdd0} at /d"),
            ("\u{fdd0}/x:/d", "bind \u{fdd0}/x None at /d"),
            (":/d", "refused"),
            ("a1:/d:", "refused"),
            ("a1:b1:c1:d1", "refused"),
            ("", "refused"),
        ] {
            assert_eq!(describe(input), expected, "{input}");
        }
    }
}
