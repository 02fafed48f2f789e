//! JSON-RPC: each message is a header with its length, then JSON.
//!
//! `lsp-server` reads messages, too, but ends the session at the first one that it cannot read.

use std::io::{self, BufRead, Read as _, Write};

use gen_lsp_types::json_rpc::Id;
use kraftlint_reading::source::stand_in;
use serde::Deserialize;
use serde_json::{Value, json};

/// The longest message that is read. A file of the largest size that kraftlint reads fits into it.
const LONGEST: u64 = 64 * 1024 * 1024;

/// The longest line of a header.
const LONGEST_LINE: u64 = 64 * 1024;

/// A message from the editor. A notification has no id, and an answer has no method.
#[derive(Debug, Default, Deserialize)]
pub(super) struct RpcMessage {
    #[serde(default)]
    pub(super) id: Option<Id>,
    #[serde(default)]
    pub(super) method: String,
    #[serde(default)]
    pub(super) params: Value,
}

/// JSON-RPC's codes for errors.
#[derive(Debug, Clone, Copy)]
pub(super) enum RpcErrorCode {
    Parse = -32700,
    InvalidRequest = -32600,
    MethodNotFound = -32601,
    InvalidParams = -32602,
    NotInitialized = -32002,
    RequestFailed = -32803,
}

/// Reads the next message; `None` at the end of the input. The inner error says why this message was skipped.
pub(super) fn read(input: &mut dyn BufRead) -> io::Result<Option<Result<RpcMessage, String>>> {
    let Some(length) = header(input)? else { return Ok(None) };
    let mut body = input.take(length);
    if length > LONGEST {
        io::copy(&mut body, &mut io::sink())?;
        return Ok(Some(Err(format!("a message has {length} bytes; kraftlint reads at most {LONGEST}"))));
    }
    let mut text = Vec::new();
    body.read_to_end(&mut text)?;
    let message = serde_json::from_slice(&text);
    Ok(Some(message.map_err(|why| format!("a message is not valid JSON-RPC: {why}"))))
}

/// The length of the next message.
fn header(input: &mut dyn BufRead) -> io::Result<Option<u64>> {
    let mut length = None;
    loop {
        let mut line = Vec::new();
        if (&mut *input).take(LONGEST_LINE).read_until(b'\n', &mut line)? == 0 {
            return Ok(None);
        }
        let line = String::from_utf8_lossy(&line).to_ascii_lowercase();
        // The rest of a message with a wrong length may be before it.
        if let Some((_, value)) = line.rsplit_once("content-length:") {
            length = value.trim().parse().ok();
        } else if line.trim().is_empty() && length.is_some() {
            return Ok(length);
        }
    }
}

/// Writes a message.
pub(super) fn write(output: &mut dyn Write, message: &Value) -> io::Result<()> {
    let text = message.to_string();
    let text = stand_in::text_for_display(&text);
    write!(output, "Content-Length: {}\r\n\r\n{text}", text.len())?;
    output.flush()
}

/// A notification or, with an id, a request.
pub(super) fn call(id: Option<i64>, method: &str, params: impl serde::Serialize) -> Value {
    let mut message = json!({ "jsonrpc": "2.0", "method": method, "params": params });
    if let (Some(id), Some(fields)) = (id, message.as_object_mut()) {
        fields.insert("id".to_owned(), id.into());
    }
    message
}

/// The answer to the request `id`.
pub(super) fn answer(id: &Id, result: Result<Value, (RpcErrorCode, String)>) -> Value {
    match result {
        Ok(result) => json!({ "jsonrpc": "2.0", "id": id, "result": result }),
        Err((fault, message)) => {
            json!({ "jsonrpc": "2.0", "id": id, "error": { "code": fault as i32, "message": message } })
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn methods(text: &str) -> Vec<Result<String, String>> {
        let mut input = text.as_bytes();
        let next = || read(&mut input).unwrap().map(|message| message.map(|m| m.method));
        std::iter::from_fn(next).collect()
    }

    #[test]
    fn a_broken_message_does_not_hide_the_next() {
        let good = "Content-Length: 14\r\nContent-Type: x\r\n\r\n{\"method\":\"a\"}";
        let ok = Ok("a".to_owned());
        assert_eq!(methods(&good.repeat(2)), [ok.clone(), ok.clone()]);
        for bad in ["Content-Length: 3\r\n\r\n{a}", "Content-Length: 2\r\n\r\n{\"method\":\"b\"}"] {
            let all = methods(&format!("{bad}{good}"));
            assert_eq!(all.len(), 2, "{bad}");
            assert!(all.first().is_some_and(Result::is_err) && all.last() == Some(&ok), "{all:?}");
        }
        assert_eq!(methods(&format!("junk\r\n\r\n{good}")), [ok]);
        assert!(methods("Content-Length: 99999999999\r\n\r\n{").first().is_some_and(Result::is_err));
        assert!(methods("").is_empty());
    }
}
