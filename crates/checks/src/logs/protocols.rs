//! Kafka takes the first four bytes of a connection for the size of a request, so that size gives away another protocol.

use super::signs::{LogSign, LogSignKind};

/// How requests and answers begin.
const HTTP_STARTS: [&[u8; 4]; 11] =
    [b"GET ", b"POST", b"PUT ", b"HEAD", b"DELE", b"OPTI", b"PATC", b"CONN", b"TRAC", b"PRI ", b"HTTP"];

const HTTP: LogSign = LogSign {
    kind: LogSignKind::Cause,
    lines: &[],
    meaning: "This number is not a real size: Kafka has read the first bytes of HTTP, such as GET or POST, as a size. A health \
              check, metrics scraper or browser is connecting to Kafka's port, or a Kafka client is connecting to a web server. \
              Raising the limit does not help.",
    name: "http-as-size",
};

const TLS: LogSign = LogSign {
    kind: LogSignKind::Cause,
    lines: &[],
    meaning: "This number is not a real size: Kafka has read the first bytes of TLS as a size. One side of the connection uses \
              TLS, and the other does not. Raising the limit does not help.",
    name: "tls-as-size",
};

/// What `Invalid receive (size = …` in this line means, unless a request is really that large.
pub(super) fn behind_size(line: &str) -> Option<&'static LogSign> {
    let (_, rest) = line.split_once("Invalid receive (size")?;
    let digits = rest.trim_start_matches([' ', '=']).split(|sign: char| !sign.is_ascii_digit()).next()?;
    match digits.parse::<u32>().ok()?.to_be_bytes() {
        // The type of a record, then its version.
        [0x14..=0x17, 3, 0..=4, _] => Some(&TLS),
        start if HTTP_STARTS.contains(&&start) => Some(&HTTP),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::diagnostic::code::META;
    use crate::logs::signs::SIGNS;

    #[test]
    fn pages_only_name_signs_that_exist() {
        for name in META.iter().flat_map(|meta| meta.signs) {
            assert!(SIGNS.iter().chain([&HTTP, &TLS]).any(|sign| sign.name == *name), "{name}");
        }
    }
}
