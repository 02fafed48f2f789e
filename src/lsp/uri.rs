//! `file:` URIs and paths. Paths use `/`.

use gen_lsp_types::Uri;
use percent_encoding::percent_decode_str;

use crate::output::text;
use kraftlint_reading::source::native;

/// The path that `uri` names; `None` if it is not a file, such as a new document without a name.
pub(super) fn path(uri: &Uri) -> Option<String> {
    let rest = uri.0.strip_prefix("file:")?;
    // Between the second and the third slash is the name of a machine, normally none.
    let (host, rest) = match rest.strip_prefix("//") {
        Some(rest) => rest.split_at(rest.find('/')?),
        None => ("", rest),
    };

    let is_escape = |part: &str| part.get(..2).is_some_and(|digits| u8::from_str_radix(digits, 16).is_ok());
    if !rest.split('%').skip(1).all(is_escape) {
        return None;
    }

    let decoded = |part| String::from_utf8(percent_decode_str(part).collect()).ok();
    Some(native::from_uri(&decoded(host)?, &decoded(rest)?))
}

/// The URI of the absolute path `path`.
pub(super) fn of(path: &str) -> Uri {
    Uri(text::uri(path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_survive() {
        for (text, name) in [
            ("/a/b.yml", "file:///a/b.yml"),
            ("/a b/größe#1%.env", "file:///a%20b/gr%C3%B6%C3%9Fe%231%25.env"),
        ] {
            assert_eq!(of(text).0, name);
            assert_eq!(path(&of(text)).as_deref(), Some(text));
        }
        let named = |uri: &str| path(&uri.into());
        assert_eq!(named("file://localhost/a").as_deref(), Some("/a"));
        assert_eq!(named("file:/a:b").as_deref(), Some("/a:b"));
        assert_eq!(
            [named("untitled:Untitled-1"), named("file:///%zz"), named("file://x")],
            [None, None, None]
        );
    }
}
