//! Converts file names to text and back. A name need not be UTF-8: on old disks, a folder may be called
//! `Zürich` in ISO-8859-1. Each such byte becomes a character that no real name contains, so the file can be
//! read like any other.

use std::borrow::Cow;
use std::ffi::OsString;
use std::path::Path;

/// Represents the byte 0; private characters at the end of the last plane.
const FIRST: u32 = 0x10_fe00;

/// The name as text.
pub(super) fn to_text(name: OsString) -> String {
    name.into_string().unwrap_or_else(|name| {
        let mut text = String::new();
        for chunk in name.as_encoded_bytes().utf8_chunks() {
            text.push_str(chunk.valid());
            text.extend(chunk.invalid().iter().filter_map(|byte| char::from_u32(FIRST + u32::from(*byte))));
        }
        text
    })
}

/// The path to pass to the system, which has its own name for the working directory.
pub(super) fn local(name: &str) -> Cow<'_, Path> {
    // The first byte of all these characters, which is rare.
    if cfg!(unix) && memchr::memchr(0xf4, name.as_bytes()).is_some() {
        return Cow::Owned(to_path(name));
    }
    Cow::Borrowed(Path::new(if name.is_empty() { "." } else { name }))
}

#[cfg(unix)]
fn to_path(name: &str) -> std::path::PathBuf {
    use std::os::unix::ffi::OsStrExt as _;
    let mut bytes = Vec::with_capacity(name.len());
    for c in name.chars() {
        match u32::from(c).checked_sub(FIRST).and_then(|byte| u8::try_from(byte).ok()) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes()),
        }
    }
    std::ffi::OsStr::from_bytes(&bytes).into()
}

#[cfg(not(unix))]
fn to_path(name: &str) -> std::path::PathBuf {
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
            assert_eq!(local(&text).as_os_str().as_bytes(), name, "{text:?}");
        }
        assert_eq!(&*local(""), Path::new("."));
    }
}
