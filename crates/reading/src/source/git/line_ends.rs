//! Undoes git's conversion of line ends, by which a commit has LF where the file on the disk has CRLF.

use memchr::{memchr2, memmem};

/// Returns `true` if git may have converted the file: `on_disk` has CRLF, while `stored` has no CR.
///
/// A NUL byte in `stored` marks a binary file, which git does not convert.
pub(super) fn may_be_converted(stored: &[u8], on_disk: &[u8]) -> bool {
    memmem::find(on_disk, b"\r\n").is_some() && memchr2(b'\r', 0, stored).is_none()
}

/// Returns the `stored` text with CRLF line ends, or `on_disk` itself if the two only differ in their line ends.
pub(super) fn restore_crlf(stored: &[u8], on_disk: Vec<u8>) -> Vec<u8> {
    // An unchanged file may mix LF and CRLF, and must not look changed.
    if lines(stored).eq(lines(&on_disk)) {
        return on_disk;
    }
    lines(stored).collect::<Vec<_>>().join(b"\r\n".as_slice())
}

fn lines(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    text.split(|byte| *byte == b'\n').map(|line| line.strip_suffix(b"\r").unwrap_or(line))
}
