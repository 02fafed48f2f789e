//! An entry of `volumes` or `tmpfs`.
//!
//! The short form is parsed as in compose-go (`format/volume.go`): a colon after a single letter marks a
//! Windows drive, and a source is a path if it starts with `.`, `/`, `~` or `\\`.

use super::scalar;
use super::values::InterpolatedFile;
use crate::container::{Mount, MountKind, MountSource};
use crate::source::{Span, path};
use crate::text::{HOLE, Slice, Text};
use crate::yaml::NodeId;

/// A mount with the names of the top-level items that it needs.
pub(super) struct ParsedMount {
    pub(super) mount: Mount,
    pub(super) volume: Option<Text>,
    pub(super) config: Option<Text>,
    /// The key that makes two mounts the same: before and after the short form is expanded (see `layers::unify`).
    pub(super) keys: (String, String),
    /// Its value as written, until the short form is expanded.
    pub(super) deep: Option<String>,
    /// A bind mount without `source`, which Compose checks once all documents are merged (`paths/resolve.go`).
    pub(super) lacks_source: Option<Span>,
}

pub(super) fn plain(target: Text, source: MountSource, kind: MountKind) -> ParsedMount {
    let keys = (target.as_str().to_owned(), target.as_str().to_owned());
    ParsedMount {
        mount: Mount { target, source, kind, read_only: false },
        volume: None,
        config: None,
        keys,
        deep: None,
        lacks_source: None,
    }
}

const BIND: MountKind = MountKind::Volume(Some("bind"));
const VOLUME: MountKind = MountKind::Volume(Some("volume"));

/// Go's `path.Clean`, which decides whether two targets are the same.
pub(super) fn clean(target: &str) -> String {
    let normal = path::normalise_for_linux(target);
    if normal.is_empty() { ".".to_owned() } else { normal }
}

pub(super) fn tmpfs(values: &InterpolatedFile, item: NodeId) -> Result<ParsedMount, String> {
    let text = values.string(item).ok_or("an entry of `tmpfs` is not a string")?;
    let target = text.slice().split_once(b':').map_or(text.slice(), |(target, _)| target);
    let key = text.as_str().split('=').next().unwrap_or("").to_owned();
    let keys = (key.clone(), key);
    Ok(ParsedMount { keys, ..plain(target.to_text(), MountSource::Other, MountKind::Tmpfs) })
}

pub(super) fn volume(values: &InterpolatedFile, item: NodeId) -> Result<ParsedMount, String> {
    if !values.tree().is_mapping(item) {
        let text = values.string(item).ok_or("an entry of `volumes` is not a string")?;
        return short(&text, &values.scope.folder);
    }
    let get = |key: &str| values.tree().get(item, key).and_then(|e| values.text(e.value));
    let kind = get("type").ok_or("a volume without `type`")?;
    let target = get("target").ok_or("a volume without `target`")?;
    let source = get("source");
    // An empty source means the project's folder.
    let source = source.filter(|s| kind.known() == Some("bind") || !s.as_str().is_empty());
    let mut found = match (kind.known(), source) {
        (Some("bind"), None) => {
            ParsedMount { lacks_source: Some(values.span(item)), ..plain(target, MountSource::Other, BIND) }
        }
        (Some("bind"), Some(source)) => {
            let path = local(&source, &values.scope.folder);
            plain(target, MountSource::Bind(source, path), BIND)
        }
        (Some("volume"), None) => plain(target, MountSource::Anonymous, VOLUME),
        (Some("volume"), Some(source)) => {
            ParsedMount { volume: Some(source.clone()), ..plain(target, MountSource::Volume(source), VOLUME) }
        }
        (Some(kind), source) => {
            let Some(kind) = OTHER_TYPES.iter().find(|t| **t == kind) else {
                return Err(format!("`{kind}` is not a valid volume type"));
            };
            let source = source.map_or(MountSource::Other, MountSource::Named);
            plain(target, source, MountKind::Volume(Some(kind)))
        }
        (None, _) => plain(target, MountSource::Other, MountKind::Volume(None)),
    };
    found.mount.read_only = get("read_only").is_some_and(|r| scalar::boolean(r.as_str()) == Some(true));
    Ok(found)
}

/// Volume types that are neither a path on the host nor a named volume.
const OTHER_TYPES: [&str; 4] = ["tmpfs", "npipe", "cluster", "image"];

/// The location of a path on the host, if it is known.
pub(super) fn local(source: &Text, folder: &str) -> Option<String> {
    let known = source.known()?;
    let is_slash = |at: usize| matches!(known.as_bytes().get(at), Some(b'/' | b'\\'));
    // `C:\a` and `\\host` (`paths/windows_path.go`, `IsWindowsAbs`).
    let windows = known.as_bytes().get(1) == Some(&b':') && is_slash(2) || is_slash(0) && is_slash(1);
    let windows = windows && !known.starts_with('/');
    (!known.starts_with('~') && !windows).then(|| path::join(folder, known))
}

/// The key of a volume in short form: its target as written.
pub(super) fn short_key(text: &Text, folder: &str) -> Option<String> {
    short(text, folder).ok().map(|found| found.keys.0)
}

/// The mount of an entry in short form, which `docker run -v` also takes. `None` if it is not valid.
pub fn mount(text: &Text, folder: &str) -> Option<Mount> {
    short(text, folder).ok().map(|found| found.mount)
}

/// `[source:]target[:options]`
pub(super) fn short(text: &Text, folder: &str) -> Result<ParsedMount, String> {
    let spec = text.slice();
    let s = spec.as_str();
    if s.is_empty() {
        return Err("an entry of `volumes` is empty".to_owned());
    }
    if spec.is_all_hole() {
        return Ok(plain(text.clone(), MountSource::Other, MountKind::Volume(None)));
    }
    let parts = sections(spec);
    if s.len() > 2 && parts.iter().any(|p| p.is_empty()) {
        return Err(format!("`{s}` has an empty part between colons"));
    }
    let (source, target, options) = match parts.as_slice() {
        _ if s.len() <= 2 => return Ok(at(spec, plain(cleaned(spec), MountSource::Anonymous, VOLUME))),
        [target] => return Ok(at(*target, plain(cleaned(*target), MountSource::Anonymous, VOLUME))),
        [source, target] => (source.to_text(), *target, ""),
        [source, target, options] => (source.to_text(), *target, options.as_str()),
        _ => return Err(format!("`{s}` has too many colons")),
    };
    let read_only = options.split(',').rfind(|o| matches!(*o, "ro" | "rw")) == Some("ro");
    let (written, target) = (target, cleaned(target));
    let with_mode = |mut found: ParsedMount| {
        found.mount.read_only = read_only;
        Ok(at(written, found))
    };
    let known = source.as_str();
    if known.starts_with(HOLE) {
        // The name of a volume has no slash, so this is a path, whatever it starts with.
        let is_path = known.contains('/');
        let source = if is_path { MountSource::Bind(source, None) } else { MountSource::Variable(source) };
        return with_mode(plain(target, source, if is_path { BIND } else { MountKind::Volume(None) }));
    }
    let mut chars = known.chars();
    let drive = chars.next().is_some_and(char::is_alphabetic) && chars.next() == Some(':');
    if known.starts_with(['.', '/', '~']) || known.starts_with("\\\\") || drive {
        let path = local(&source, folder);
        return with_mode(plain(target, MountSource::Bind(source, path), BIND));
    }
    with_mode(ParsedMount {
        volume: Some(source.clone()),
        ..plain(target, MountSource::Volume(source), VOLUME)
    })
}

/// Sets the target of a mount in short form, as written.
fn at(target: Slice<'_>, mut found: ParsedMount) -> ParsedMount {
    found.keys.0 = target.as_str().to_owned();
    found
}

/// A target in short form, cleaned by Go's `path.Clean`.
fn cleaned(target: Slice<'_>) -> Text {
    let clean = clean(target.as_str());
    if clean == target.as_str() { target.to_text() } else { Text::decoded(clean, target.span()) }
}

/// The parts between colons, except for a colon after a single letter at the start of a part, and for colons in
/// `${…}`, which may come from a variable.
fn sections(spec: Slice<'_>) -> Vec<Slice<'_>> {
    let (mut parts, mut from) = (Vec::new(), 0);
    let s = spec.as_str();
    let mut depth = 0u32;
    for (at, _) in s.match_indices(['$', '}', ':']) {
        match s.get(at..).unwrap_or("").as_bytes() {
            [b'$', b'{', ..] => depth += 1,
            [b'}', ..] => depth = depth.saturating_sub(1),
            [b':', ..] if depth == 0 => {}
            _ => continue,
        }
        if !s.get(at..).is_some_and(|rest| rest.starts_with(':')) {
            continue;
        }
        let part = s.get(from..at).unwrap_or("");
        let mut chars = part.chars();
        if chars.next().is_some_and(char::is_alphabetic) && chars.next().is_none() {
            continue;
        }
        parts.push(spec.range(from..at));
        from = at + 1;
    }
    parts.push(spec.range(from..s.len()));
    parts
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::FileId;
    use crate::text::ValueEncoding;

    fn shown(s: &str) -> String {
        let text = Text::literal(s, Span::new(FileId(0), 0..s.len()), ValueEncoding::default());
        match short(&text, "d") {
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
        for (input, want) in [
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
            assert_eq!(shown(input), want, "{input}");
        }
    }
}
