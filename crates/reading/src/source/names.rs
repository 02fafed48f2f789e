//! Converts file names to text and back. A name need not be UTF-8: on old disks, a folder may be called
//! `Zürich` in ISO-8859-1. Each such byte becomes a character that no real name contains, so the file can be
//! read like any other.

use std::borrow::Cow;
use std::ffi::OsString;
use std::path::Path;

/// An invalid byte is represented by this code point plus the byte. These are private-use characters at the end of the last plane.
const ESCAPE_BASE: u32 = 0x10_fe00;

/// The first byte of each of these escape characters in UTF-8. Real names rarely contain it.
const ESCAPE_LEAD_BYTE: u8 = 0xf4;

/// Converts a file name to text, with an escape character for each byte that is not valid UTF-8.
pub(super) fn to_text(name: OsString) -> String {
    name.into_string().unwrap_or_else(|name| {
        let mut text = String::new();
        for chunk in name.as_encoded_bytes().utf8_chunks() {
            text.push_str(chunk.valid());
            text.extend(
                chunk.invalid().iter().filter_map(|byte| char::from_u32(ESCAPE_BASE + u32::from(*byte))),
            );
        }
        text
    })
}

/// Returns the path to pass to the operating system for `name`. Escaped bytes are restored, and the empty name becomes `.`.
pub(super) fn system_path(name: &str) -> Cow<'_, Path> {
    if cfg!(unix) && memchr::memchr(ESCAPE_LEAD_BYTE, name.as_bytes()).is_some() {
        return Cow::Owned(restore_bytes(name));
    }
    Cow::Borrowed(Path::new(if name.is_empty() { "." } else { name }))
}

/// Returns `true` if anything exists at `name`, following links.
pub(super) fn path_exists(name: &str) -> bool {
    super::fs::exists(system_path(name))
}

/// Replaces each escape character in `name` with its byte.
#[cfg(unix)]
fn restore_bytes(name: &str) -> std::path::PathBuf {
    use std::os::unix::ffi::OsStrExt as _;
    let mut bytes = Vec::with_capacity(name.len());
    for c in name.chars() {
        match u32::from(c).checked_sub(ESCAPE_BASE).and_then(|byte| u8::try_from(byte).ok()) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes()),
        }
    }
    std::ffi::OsStr::from_bytes(&bytes).into()
}

#[cfg(not(unix))]
fn restore_bytes(name: &str) -> std::path::PathBuf {
    name.into()
}

#[cfg(all(test, unix))]
mod tests {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt as _;

    use super::*;

    #[test]
    fn every_name_comes_back() {
        for name in [&b"Z\xfcrich"[..], b"Z\xc3\xbcrich", b"\xff\xf4\x8f", "\u{10ffff}".as_bytes(), b"a"] {
            let text = to_text(OsStr::from_bytes(name).to_owned());
            assert_eq!(system_path(&text).as_os_str().as_bytes(), name, "{text:?}");
        }
        assert_eq!(&*system_path(""), Path::new("."));
    }
}
