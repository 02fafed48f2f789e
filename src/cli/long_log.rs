//! Reads a log of any length with bounded memory. Of a long one, the start and the end are kept: the start shows why a node did not
//! come up, and the end shows what is wrong now.

use std::collections::VecDeque;
use std::io::{self, Read};

use crate::output::log::decode;
use kraftlint_reading::source::FileContent;

/// How much of the start is kept, and how much of the end, in bytes.
const KEPT: u64 = 32 << 20;

/// The end is read in blocks of this many bytes. The number is even, so that UTF-16 is not cut inside a code unit.
const BLOCK: u64 = 1 << 20;

/// The text of a log.
pub(super) struct LongLog {
    pub(super) text: String,
    /// How many bytes were left out of its middle.
    pub(super) skipped: u64,
}

pub(super) fn read_start(source: &mut impl Read) -> io::Result<Vec<u8>> {
    read_up_to(source, KEPT)
}

/// Reads `source` to its end, and joins what is kept of it with the `start` of the log.
pub(super) fn read_rest(mut start: Vec<u8>, mut source: impl Read) -> io::Result<LongLog> {
    let (mut blocks, mut skipped) = (VecDeque::new(), 0);
    // A terminal would wait for more input after its first end.
    let mut has_more = start.len() as u64 == KEPT;
    while has_more {
        let block = read_up_to(&mut source, BLOCK)?;
        has_more = block.len() as u64 == BLOCK;
        if has_more && blocks.len() as u64 == KEPT / BLOCK {
            blocks.pop_front();
            skipped += BLOCK;
        }
        blocks.push_back(block);
    }
    if skipped == 0 {
        blocks.into_iter().for_each(|block| start.extend(block));
        return Ok(LongLog { text: decode(start), skipped });
    }

    // The lines at the cut are left out: half a line may have a secret without the key that shows it to be one.
    // Only the start has the byte order mark that says how to decode the end.
    let mark = encoding_mark(&start);
    let mut text = decode(start);
    text.truncate(text.rfind('\n').map_or(0, |at| at + 1));
    let end = decode([mark, Vec::from(blocks).concat()].concat());
    text.push_str(end.split_once('\n').map_or(&end, |(_, whole_lines)| whole_lines));
    Ok(LongLog { text, skipped })
}

/// The two bytes with which UTF-16 begins; empty for other encodings.
fn encoding_mark(start: &[u8]) -> Vec<u8> {
    start.get(..2).filter(|mark| FileContent::decode(mark).encoding().is_utf16()).unwrap_or_default().to_vec()
}

fn read_up_to(source: &mut impl Read, length: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(length).read_to_end(&mut bytes)?;
    Ok(bytes)
}
