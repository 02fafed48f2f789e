//! Calls of `curl` that give a connector to a Connect worker.

use super::wrapper::program;
use super::{Command, Script};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;
use kraftlint_reading::text::Text;

/// A request with a body, for `/connectors` or `/connectors/NAME/config`.
#[derive(Debug, Clone)]
pub struct ConnectRequest {
    /// Its address.
    pub url: Text,
    /// It is for the settings of one connector, not for the list of all.
    pub is_for_config: bool,
    /// `-X`; without it, `curl` sends POST.
    pub method: Option<Text>,
    /// The value of `-d`: a text, or `@FILE`. Unknown if the script writes that file.
    pub body: Text,
    /// Its envelope, if that text is a connector.
    pub envelope: Option<ConnectorJsonShape>,
    /// It certainly has no header `Content-Type`.
    pub lacks_type: bool,
}

/// How the JSON text of a connector is arranged.
#[derive(Debug, Clone, Copy)]
pub struct ConnectorJsonShape {
    /// The settings are under `config`.
    pub is_wrapped: bool,
    /// It has a `name` at the top.
    pub has_name: bool,
}

impl ConnectorJsonShape {
    /// `None` if this is not a connector.
    pub fn of(json: &str) -> Option<ConnectorJsonShape> {
        let body: serde_json::Value = serde_json::from_str(json).ok()?;
        body.get("config").unwrap_or(&body).get("connector.class")?;
        Some(ConnectorJsonShape {
            is_wrapped: body.get("config").is_some(),
            has_name: body.get("name").is_some(),
        })
    }
}

impl Script {
    /// Its requests that create or change a connector.
    pub fn requests(&self) -> Vec<ConnectRequest> {
        // A function called `curl` may add any arguments.
        if self.functions.contains("curl") {
            return Vec::new();
        }

        let mut all: Vec<ConnectRequest> = self.commands.iter().filter_map(request).collect();
        let written: HashSet<&str> = self
            .commands
            .iter()
            .flat_map(|command| &command.writes)
            .map(|file| path::file_name(file.as_str()))
            .collect();

        for request in &mut all {
            if let Some(file) = request.body.as_str().strip_prefix('@')
                && written.contains(path::file_name(file))
            {
                request.body = Text::hole(request.body.span());
            }
        }
        all
    }
}

fn request(command: &Command) -> Option<ConnectRequest> {
    const BODY: [&str; 4] = ["-d", "--data", "--data-raw", "--data-binary"];
    let (_, rest) = command.words.split_first().filter(|(first, _)| program(&first.text) == "curl")?;
    let words = || rest.iter().map(|word| word.text.as_str());
    let body = BODY.into_iter().find_map(|option| command.value(option))?;
    let (url, is_for_config) = rest.iter().find_map(|word| {
        let (_, path) = word
            .text
            .as_str()
            .split_once("/connectors")
            .filter(|(host, _)| !host.rsplit("://").next().unwrap_or(host).contains(['@', '{', '/']))?;
        let is_for_config = path.ends_with("/config") && path.matches('/').count() == 2;
        (is_for_config || matches!(path, "" | "/")).then(|| (word.text.clone(), is_for_config))
    })?;
    // A variable, a file with options or `--json` may add the header.
    let may_have_type = |word: &str| {
        word.to_ascii_lowercase().contains("content-type")
            || ["-K", "--config", "--json", "@"].iter().any(|start| word.starts_with(start))
    };
    let others =
        command.words.iter().zip(rest).filter(|(before, word)| {
            !BODY.contains(&before.text.as_str()) && word.text.place() != url.place()
        });
    let lacks_type =
        others.map(|(_, word)| word.text.known()).all(|word| word.is_some_and(|word| !may_have_type(word)));
    let method = ["-X", "--request"].into_iter().find_map(|option| command.value(option));
    // `-XPUT`, `-sX PUT`
    let is_other_form = method.is_none() && words().any(|word| word.starts_with('-') && word.contains('X'));
    let method =
        if is_other_form { Some(Text::hole(command.span)) } else { method.map(|method| method.to_text()) };
    let only_asks = words().any(|word| matches!(word, "-G" | "--get" | "GET" | "-XGET"));
    (!only_asks).then(|| ConnectRequest {
        url,
        is_for_config,
        method,
        body: body.to_text(),
        envelope: ConnectorJsonShape::of(body.as_str()),
        lacks_type,
    })
}
