//! KL881: a request for a connector that the worker refuses, whatever the connector is.
//!
//! Source: the answers of a worker of Kafka 4.3.1.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::connect;
use kraftlint_knowledge::script::{ConnectRequest, ConnectorJsonShape};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    // `None` if several have the name.
    let mut files: HashMap<&str, Option<ConnectorJsonShape>> = HashMap::default();
    for connector in &cx.model.connectors {
        let name = path::file_name(cx.sources.name(connector.class.file()));
        files.entry(name).and_modify(|only| *only = None).or_insert(connector.json_shape);
    }
    let has_worker = cx.model.neighbours.iter().any(|neighbour| connect::is_worker(neighbour.program));
    for (at, request) in cx.model.connector_requests() {
        let body = body(at.and_then(|at| cx.model.process(at)), request, &files);
        // Other programs have connectors, too.
        if body.is_some() || has_worker && request.url.as_str().contains(":8083/") {
            let found = without_type(request).or_else(|| wrong_form(request, body));
            out.extend(found.map(|finding| finding.key("curl")));
        }
    }
}

/// The body of the request, if it is a connector.
fn body(
    sender: Option<&Process>,
    request: &ConnectRequest,
    files: &HashMap<&str, Option<ConnectorJsonShape>>,
) -> Option<ConnectorJsonShape> {
    let mounts = sender.iter().flat_map(|process| &process.mounts);
    // A mount may give the file another name.
    let on_host = |name| {
        mounts
            .clone()
            .find(|m| path::file_name(m.target.as_str()) == path::file_name(name))?
            .source_in_project()
    };
    match request.body.as_str().strip_prefix('@').map(|name| on_host(name).unwrap_or(name)) {
        // A script may have made another file of the same name.
        Some(name) if name.starts_with("/tmp/") => None,
        Some(name) => *files.get(path::file_name(name))?,
        None => request.body_shape,
    }
}

fn without_type(request: &ConnectRequest) -> Option<Finding> {
    request.lacks_content_type.then(|| {
        Finding::at(Code::KL881, request.url.slice(), "this request does not declare its body as JSON")
            .label("has no Content-Type")
            .help("The worker answers 415 Unsupported Media Type, and does not get the connector. Add -H 'Content-Type: application/json'.")
    })
}

/// POST creates a connector from its name and `config`. PUT takes the settings alone.
fn wrong_form(request: &ConnectRequest, body: Option<ConnectorJsonShape>) -> Option<Finding> {
    const CREATE: &str = "POST to /connectors";
    const SET: &str = "PUT to /connectors/NAME/config";
    let method = request.method.as_ref().map_or(Some("POST"), |method| method.known_str())?;
    let is_wrapped = body.map(|body| body.is_wrapped);
    let (message, status) = match (method, request.is_for_config, is_wrapped) {
        ("POST", true, _) => ("/connectors/NAME/config does not accept POST", 405),
        ("PUT", false, _) => ("/connectors does not accept PUT", 405),
        ("POST", false, Some(false)) => {
            ("this request has the settings at the top level, but POST expects them under `config`", 500)
        }
        ("PUT", true, Some(true)) => {
            ("this request has the settings under `config`, but PUT expects them at the top level", 500)
        }
        _ => return None,
    };
    let right = if is_wrapped.unwrap_or(!request.is_for_config) { CREATE } else { SET };
    let lacks_name = right == CREATE && body.is_some_and(|body| !body.has_name);
    let with = if lacks_name { " and put `name` next to `config`" } else { "" };
    // PUT may be meant to change a connector that exists, which POST refuses.
    let or = if method == "PUT" && request.is_for_config {
        ", or PUT only what is under `config` to change an existing connector"
    } else {
        ""
    };
    let finding = Finding::at(Code::KL881, request.url.slice(), message)
        .label(format!("gets a {method}"))
        .help(format!(
            "The worker answers with the error {status}, and does not get the connector. Send it with \
             {right}{with}{or}."
        ));
    Some(finding)
}
