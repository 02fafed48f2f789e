//! Finds the calls of `curl` that send a connector to a Kafka Connect worker.

use super::wrapper::program;
use super::{Command, Script};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;
use kraftlint_reading::text::Text;

/// The options of `curl` whose value is the body of the request.
const BODY_OPTIONS: [&str; 4] = ["-d", "--data", "--data-raw", "--data-binary"];

/// A request with a body, for `/connectors` or `/connectors/NAME/config`.
#[derive(Debug, Clone)]
pub struct ConnectRequest {
    pub url: Text,
    /// The URL ends with `/connectors/NAME/config`, rather than with `/connectors`.
    pub is_for_config: bool,
    /// The value of `-X`. Without that option, `curl` sends POST.
    pub method: Option<Text>,
    /// The value of `-d`: a text, or `@FILE`. Unknown if the script writes that file.
    pub body: Text,
    /// The shape of the body, if the body is the JSON of a connector.
    pub body_shape: Option<ConnectorJsonShape>,
    /// The request certainly has no `Content-Type` header.
    pub lacks_content_type: bool,
}

/// How the JSON text of a connector is arranged.
#[derive(Debug, Clone, Copy)]
pub struct ConnectorJsonShape {
    /// The settings are under `config`.
    pub is_wrapped: bool,
    /// The top-level object has a `name`.
    pub has_name: bool,
}

impl ConnectorJsonShape {
    /// Returns the shape of `json`, or `None` if it is not the JSON of a connector.
    pub fn from_json(json: &str) -> Option<ConnectorJsonShape> {
        let body: serde_json::Value = serde_json::from_str(json).ok()?;
        let config = body.get("config");
        let is_connector = config.unwrap_or(&body).get("connector.class").is_some();
        is_connector.then(|| ConnectorJsonShape {
            is_wrapped: config.is_some(),
            has_name: body.get("name").is_some(),
        })
    }
}

impl Script {
    /// Returns the script's requests that create or change a connector.
    pub fn connect_requests(&self) -> Vec<ConnectRequest> {
        // A function called `curl` may add any arguments.
        if self.functions.contains("curl") {
            return Vec::new();
        }

        let mut requests: Vec<ConnectRequest> = self.commands.iter().filter_map(connect_request).collect();
        let written_files: HashSet<&str> = self
            .commands
            .iter()
            .flat_map(|command| &command.writes)
            .map(|file| path::file_name(file.as_str()))
            .collect();

        // If the script writes the file in `-d @FILE`, the content at the time of the request is unknown.
        for request in &mut requests {
            if let Some(file) = request.body.as_str().strip_prefix('@')
                && written_files.contains(path::file_name(file))
            {
                request.body = Text::hole(request.body.span());
            }
        }
        requests
    }
}

/// Parses `command` if it is a call of `curl` that sends a body to one of the [endpoints](Endpoint).
fn connect_request(command: &Command) -> Option<ConnectRequest> {
    let (first, arguments) = command.words.split_first()?;
    if program(&first.text) != "curl" {
        return None;
    }
    let body = BODY_OPTIONS.into_iter().find_map(|option| command.value(option))?;
    let (url, endpoint) =
        arguments.iter().find_map(|word| Some((&word.text, Endpoint::from_url(word.text.as_str())?)))?;
    // A GET request changes nothing, even if it has data.
    if arguments.iter().any(|word| matches!(word.text.as_str(), "-G" | "--get" | "GET" | "-XGET")) {
        return None;
    }
    Some(ConnectRequest {
        url: url.clone(),
        is_for_config: endpoint == Endpoint::ConnectorConfig,
        method: method(command),
        body: body.to_text(),
        body_shape: ConnectorJsonShape::from_json(body.as_str()),
        lacks_content_type: !may_set_content_type(command, url),
    })
}

/// An endpoint of Connect's REST API that accepts a connector.
#[derive(Debug, PartialEq, Eq)]
enum Endpoint {
    /// `/connectors`
    Connectors,
    /// `/connectors/NAME/config`
    ConnectorConfig,
}

impl Endpoint {
    fn from_url(url: &str) -> Option<Endpoint> {
        let (origin, path) = url.split_once("/connectors")?;
        // Only a host may come before the path. `@/connectors/a.json` names a file, and `{` starts a JSON body.
        let host = origin.rsplit("://").next().unwrap_or(origin);
        if host.contains(['@', '{', '/']) {
            return None;
        }
        if path.ends_with("/config") && path.matches('/').count() == 2 {
            return Some(Endpoint::ConnectorConfig);
        }
        matches!(path, "" | "/").then_some(Endpoint::Connectors)
    }
}

/// Returns the HTTP method that a call of `curl` names.
fn method(command: &Command) -> Option<Text> {
    if let Some(method) = ["-X", "--request"].into_iter().find_map(|option| command.value(option)) {
        return Some(method.to_text());
    }
    // Forms such as `-XPUT` and `-sX PUT` are not parsed, so the method is unknown.
    let has_other_form = command.texts().skip(1).any(|word| word.starts_with('-') && word.contains('X'));
    has_other_form.then(|| Text::hole(command.span))
}

/// Returns `true` if an argument of `curl`, other than the body and the `url`, may set the `Content-Type` header.
fn may_set_content_type(command: &Command, url: &Text) -> bool {
    for (previous, word) in command.words.iter().zip(command.words.iter().skip(1)) {
        if BODY_OPTIONS.contains(&previous.text.as_str()) || word.text.place() == url.place() {
            continue;
        }
        // A variable, a file with options or headers, or `--json` may add the header.
        let Some(word) = word.text.known_str() else { return true };
        let names_header = word.to_ascii_lowercase().contains("content-type");
        if names_header || ["-K", "--config", "--json", "@"].iter().any(|start| word.starts_with(start)) {
            return true;
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::Endpoint;

    #[test]
    fn recognises_endpoints() {
        assert_eq!(Endpoint::from_url("http://connect:8083/connectors/"), Some(Endpoint::Connectors));
        assert_eq!(Endpoint::from_url("connect:8083/connectors/a/config"), Some(Endpoint::ConnectorConfig));
        assert_eq!(Endpoint::from_url("connect:8083/connectors/a/restart"), None);
    }
}
