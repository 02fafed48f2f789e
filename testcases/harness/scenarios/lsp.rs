//! The language server, as an editor sees it: each session is written as a whole, and its answers are read at the end.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::harness::support::folders::{copy, empty};
use crate::harness::support::{Complaints, Test, case, needs, run, trial};
use libtest_mimic::Trial;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};

pub(super) fn trials() -> Vec<Trial> {
    let tests: &[(&str, Test)] = &[
        ("findings as on the command line", findings),
        ("unsaved text counts", unsaved),
        ("questions about a place", questions),
        ("a bootstrap server leads to the listener that answers", bootstrap),
        ("renaming in all files", renaming),
        ("actions mend the files", actions),
        ("one action renames a key that all hosts have misspelt", shared_fix),
        ("completion in a broken file", completion),
        ("variables and their file", variables),
        ("a byte order mark and wide characters", encodings),
        ("completion in a manifest", manifest),
        ("completion in resources and values", config_keys),
        ("a template and its variables", template),
        ("text in a hover stays text", hover_text),
        ("a large folder has the findings of a whole check", large),
        ("an edit in a large folder reads only its cluster", only_its_cluster),
        ("a file outside of the workspace", outside),
        ("mistakes in the settings are told", settings),
        ("a folder that cannot be entered is reported", missing_folder),
        ("the title of a fix has its review", reviewed),
        ("bad messages do not end the session", bad_messages),
    ];
    tests.iter().map(|(name, test)| trial(format!("lsp::{name}"), *test)).collect()
}

/// The findings in these files, and the hover and completions near both ends of each line.
pub(crate) fn everything_about(folder: &Path, names: &[&str]) -> String {
    let mut session = Session::new(folder);
    for name in names {
        let text = fs::read_to_string(folder.join(name)).unwrap();
        session.open(name, &text);
        for (line, text) in text.lines().enumerate() {
            for character in [text.len() - text.trim_start().len() + 3, text.len().saturating_sub(2)] {
                let position = json!({ "line": line, "character": character });
                let params = json!({ "textDocument": { "uri": session.uri(name) }, "position": position });
                session.ask("textDocument/hover", params.clone());
                session.ask("textDocument/completion", params);
            }
        }
    }
    let talk = session.end();
    talk.answers
        .values()
        .chain(talk.shown.values().flatten())
        .map(Value::to_string)
        .collect::<Vec<_>>()
        .join("\n")
}

const HOST3: &str = "host3/compose.yml";

/// What an editor writes.
struct Session {
    folder: PathBuf,
    input: Vec<u8>,
    asked: i64,
}

/// What the server answered.
struct Talk {
    answers: BTreeMap<i64, Value>,
    /// The findings that are shown at the end, by file.
    shown: BTreeMap<String, Vec<Value>>,
    /// What the user was told.
    told: Vec<String>,
    code: i32,
}

impl Session {
    fn new(folder: &Path) -> Session {
        Session::with(folder, json!({}))
    }

    fn with(folder: &Path, capabilities: Value) -> Session {
        // `uri` knows no drives.
        needs::unix();
        let folder = fs::canonicalize(folder).unwrap();
        let mut session = Session { folder, input: Vec::new(), asked: 0 };
        let folders = json!([{ "uri": session.uri(""), "name": "w" }]);
        session.ask("initialize", json!({ "capabilities": capabilities, "workspaceFolders": folders }));
        session.tell("initialized", json!({}));
        session
    }

    fn uri(&self, name: &str) -> String {
        let path = self.folder.join(name);
        uri_of(&path)
    }

    fn write(&mut self, message: &Value) {
        let text = message.to_string();
        self.input.extend(format!("Content-Length: {}\r\n\r\n{text}", text.len()).into_bytes());
    }

    fn tell(&mut self, method: &str, params: Value) {
        self.write(&json!({ "jsonrpc": "2.0", "method": method, "params": params }));
    }

    fn ask(&mut self, method: &str, params: Value) -> i64 {
        self.asked += 1;
        self.write(&json!({ "jsonrpc": "2.0", "id": self.asked, "method": method, "params": params }));
        self.asked
    }

    fn open(&mut self, name: &str, text: &str) {
        let document = json!({ "uri": self.uri(name), "languageId": "yaml", "version": 1, "text": text });
        self.tell("textDocument/didOpen", json!({ "textDocument": document }));
    }

    /// Changes an open file, and waits for the check.
    fn change(&mut self, name: &str, text: &str) {
        let params = json!({ "textDocument": { "uri": self.uri(name), "version": 2 }, "contentChanges": [{ "text": text }] });
        self.tell("textDocument/didChange", params);
        self.ask("textDocument/hover", Value::Null);
    }

    /// Asks about the place of `|` in `at`, which is a part of `text`.
    fn ask_at(&mut self, what: &str, name: &str, text: &str, at: &str) -> i64 {
        self.ask_more(what, name, text, at, json!({}))
    }

    fn ask_more(&mut self, what: &str, name: &str, text: &str, at: &str, mut params: Value) -> i64 {
        let start = text.find(&at.replace('|', "")).unwrap_or_else(|| panic!("no {at} in {text}"));
        let before = &text[..start + at.find('|').unwrap()];
        let line = before.rsplit('\n').next().unwrap();
        params["textDocument"] = json!({ "uri": self.uri(name) });
        params["position"] =
            json!({ "line": before.matches('\n').count(), "character": line.encode_utf16().count() });
        self.ask(&format!("textDocument/{what}"), params)
    }

    fn end(mut self) -> Talk {
        // Without a question, there is no time for a check.
        self.ask("textDocument/hover", Value::Null);
        self.ask("shutdown", Value::Null);
        self.tell("exit", Value::Null);
        let ran = run::command(&self.folder)
            .args(["lsp", "--stdio"])
            .write_stdin(self.input.clone())
            .output()
            .unwrap();
        let out = String::from_utf8(ran.stdout).unwrap();
        let code = ran.status.code().unwrap_or(-1);
        let mut talk = Talk { answers: BTreeMap::new(), shown: BTreeMap::new(), told: Vec::new(), code };
        for part in out.split("Content-Length: ").skip(1) {
            let message: Value = serde_json::from_str(part.split_once("\r\n\r\n").unwrap().1).unwrap();
            let params = &message["params"];
            match (message["method"].as_str(), message["id"].as_i64()) {
                (Some("textDocument/publishDiagnostics"), _) => {
                    let uri = params["uri"].as_str().unwrap();
                    let name = uri.replace(&format!("{}/", self.uri("")), "");
                    let found = params["diagnostics"].as_array().unwrap().clone();
                    talk.shown.insert(name, found);
                }
                (Some("window/showMessage"), _) => {
                    talk.told.push(params["message"].as_str().unwrap().to_owned());
                }
                (None, Some(id)) => _ = talk.answers.insert(id, message),
                _ => {}
            }
        }
        talk
    }
}

/// The URI of a file or folder, as an editor writes it.
fn uri_of(path: &Path) -> String {
    const ESCAPED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'/').remove(b'.').remove(b'-').remove(b'_').remove(b'~');
    format!("file://{}", utf8_percent_encode(path.to_str().unwrap().trim_end_matches('/'), ESCAPED))
}

impl Talk {
    fn result(&self, id: i64) -> &Value {
        self.answers.get(&id).map_or(&Value::Null, |answer| &answer["result"])
    }

    /// Each finding as `file:line:column code`, with the numbers of the editor.
    fn places(&self) -> Vec<String> {
        let all = self.shown.iter().flat_map(|(name, found)| found.iter().map(move |d| (name, d)));
        all.map(|(name, d)| {
            let start = &d["range"]["start"];
            format!("{name}:{}:{} {}", start["line"], start["character"], d["code"].as_str().unwrap())
        })
        .collect()
    }

    /// The texts of the files after the changes of `edit`.
    fn changed(&self, folder: &Path, edit: &Value) -> BTreeMap<String, String> {
        let changes = edit["changes"].as_object().cloned().unwrap_or_default();
        let apply = |(uri, edits): (&String, &Value)| {
            let name = uri.strip_prefix(&format!("{}/", uri_of(folder))).unwrap().to_owned();
            let mut text = fs::read_to_string(folder.join(&name)).unwrap();
            let offset = |text: &str, position: &Value| {
                let line = position["line"].as_u64().unwrap() as usize;
                let before: usize = text.split_inclusive('\n').take(line).map(str::len).sum();
                // These files are in ASCII.
                before + position["character"].as_u64().unwrap() as usize
            };
            let mut edits: Vec<_> = edits.as_array().unwrap().iter().collect();
            edits.sort_by_key(|edit| std::cmp::Reverse(offset(&text, &edit["range"]["start"])));
            for edit in edits {
                let range = offset(&text, &edit["range"]["start"])..offset(&text, &edit["range"]["end"]);
                text.replace_range(range, edit["newText"].as_str().unwrap());
            }
            (name, text)
        };
        changes.iter().map(apply).collect()
    }
}

fn hosts(name: &str) -> (PathBuf, String) {
    let folder = fs::canonicalize(copy(&format!("lsp-{name}"), "examples/three-hosts")).unwrap();
    let text = fs::read_to_string(folder.join(HOST3)).unwrap();
    (folder, text)
}

fn findings(c: &mut Complaints) {
    let (folder, _) = hosts("findings");
    // Without the option, this would be a folder to check.
    fs::create_dir(folder.join("lsp")).unwrap();
    let related = json!({ "textDocument": { "publishDiagnostics": { "relatedInformation": true } } });
    let talk = Session::with(&folder, related).end();
    let ran = run::run(&folder, &["--format", "concise", "."]);
    let places = talk.places();
    c.check(places.len() == 3, || format!("{places:?}"));
    for (line, place) in ran.out.lines().zip(&places) {
        // The command line counts from 1.
        let mut parts = line.splitn(4, ':');
        let mut next = || parts.next().unwrap().to_owned();
        let (file, line_number, column) = (next(), next(), next());
        let minus = |n: String| n.parse::<usize>().unwrap() - 1;
        let expected = format!("{file}:{}:{} ", minus(line_number), minus(column));
        c.check(place.starts_with(&expected), || format!("{place} is not {line}"));
    }
    let id = &talk.shown[HOST3][1];
    let other = &id["relatedInformation"][0]["location"]["uri"];
    c.check(other.as_str().is_some_and(|uri| uri.ends_with("host2/compose.yml")), || id.to_string());
    c.equal("exit code", &0, &talk.code);
}

fn unsaved(c: &mut Complaints) {
    let (folder, text) = hosts("unsaved");
    let mut session = Session::new(&folder);
    session.open(HOST3, &text);
    session.ask_at("hover", HOST3, &text, "KAFKA_|NODE_ID");
    let text = text.replace("KAFKA_NODE_ID: 2", "KAFKA_NODE_ID: 3");
    let document = json!({ "uri": session.uri(HOST3), "version": 2 });
    session.tell(
        "textDocument/didChange",
        json!({ "textDocument": document, "contentChanges": [{ "text": text }] }),
    );
    // A file that was never saved.
    session.open("host4/compose.yml", &text.replace("NODE_ID: 3", "NODE_ID: 1"));
    let hover = session.ask_at("hover", HOST3, &text, "KAFKA_|NODE_ID");
    let talk = session.end();
    let places = talk.places();
    c.check(places.contains(&"host4/compose.yml:9:21 KL101".to_owned()), || format!("{places:?}"));
    c.check(!places.iter().any(|p| p.starts_with(HOST3) && p.ends_with("KL101")), || format!("{places:?}"));
    c.check(talk.result(hover).to_string().contains("host3/kafka: 3"), || talk.result(hover).to_string());
    c.check(talk.told.is_empty(), || talk.told.join("\n"));
}

fn questions(c: &mut Complaints) {
    let (folder, text) = hosts("questions");
    let mut session = Session::new(&folder);
    let hover = session.ask_at("hover", HOST3, &text, "KAFKA_LOG|_DIRS");
    let voter = session.ask_at("definition", HOST3, &text, "1@192|.168");
    let listener = session.ask_at("definition", HOST3, &text, "LISTENER_NAMES: CONTROL|LER");
    let nothing = session.ask_at("hover", HOST3, &text, "ser|vices");
    let talk = session.end();
    let shown = talk.result(hover)["contents"]["value"].as_str().unwrap_or_default();
    c.has(
        shown,
        &["**log.dirs**", "(Kafka 3.9.1)", "host3/kafka: /var/lib/kafka/data  host3/compose.yml:16"],
    );
    let place = |id: i64| {
        let place = &talk.result(id)[0];
        let uri = place["uri"].as_str().unwrap_or_default();
        (
            uri.rsplit_once("/w/").map_or(uri, |p| p.1).ends_with("compose.yml"),
            place["range"]["start"].clone(),
        )
    };
    c.equal("the voter's node", &(true, json!({ "line": 9, "character": 21 })), &place(voter));
    c.equal("the listener", &(true, json!({ "line": 13, "character": 41 })), &place(listener));
    c.equal("a word of Compose", &Value::Null, talk.result(nothing));
}

fn bootstrap(c: &mut Complaints) {
    let (folder, text) = hosts("bootstrap");
    let app = "services:\n  app: {image: acme/app, environment: {KAFKA_BOOTSTRAP_SERVERS: \"kafka:9092\"}}\n";
    let text = text.replace("services:\n", app);
    let mut session = Session::new(&folder);
    session.open(HOST3, &text);
    let asked = session.ask_at("definition", HOST3, &text, "SERVERS: \"kaf|ka:9092");
    let talk = session.end();
    let line = text.lines().position(|line| line.contains("KAFKA_LISTENERS")).unwrap();
    let found = &talk.result(asked)[0]["range"]["start"]["line"];
    c.equal("the line of the listener", &json!(line), found);
}

fn renaming(c: &mut Complaints) {
    let (folder, text) = hosts("renaming");
    let mut session = Session::new(&folder);
    let name = |new: &str| json!({ "newName": new });
    let first = fs::read_to_string(folder.join("host1/compose.yml")).unwrap();
    let id = session.ask_more("rename", "host1/compose.yml", &first, "NODE_ID: |1", name("11"));
    let taken = session.ask_more("rename", "host1/compose.yml", &first, "NODE_ID: |1", name("2"));
    let double = session.ask_more("rename", HOST3, &text, "NODE_ID: |2", name("3"));
    let listener = session.ask_more("rename", HOST3, &text, ",CON|TROLLER:", name("QUORUM"));
    let prepared = session.ask_at("prepareRename", HOST3, &text, ",CON|TROLLER:");
    let other = session.ask_more("rename", HOST3, &text, "ser|vices", name("x"));
    let talk = session.end();
    let changed = talk.changed(&folder, talk.result(id));
    c.equal("files with the voter", &3, &changed.len());
    for text in changed.values() {
        c.has(text, &["VOTERS: 11@192.168.10.11:9093,2@"]);
    }
    c.check(changed.get("host1/compose.yml").is_some_and(|t| t.contains("NODE_ID: 11\n")), || {
        format!("{changed:?}")
    });
    for (id, why) in [(taken, "already has the id 2"), (other, "only node ids")] {
        let message = talk.answers[&id]["error"]["message"].as_str().unwrap_or_default();
        c.check(message.contains(why), || format!("{}", talk.answers[&id]));
    }
    // The voters mean the other node with this id.
    let changed = talk.changed(&folder, talk.result(double));
    let expected = text.replace("NODE_ID: 2", "NODE_ID: 3");
    c.equal("one of two equal ids", &BTreeMap::from([(HOST3.to_owned(), expected)]), &changed);
    let changed = talk.changed(&folder, talk.result(listener));
    let done =
        changed.values().filter(|t| t.contains("QUORUM://:9093") && !t.contains("CONTROLLER\n")).count();
    c.equal("files with the listener", &3, &done);
    c.equal("what is renamed", &json!("CONTROLLER"), &talk.result(prepared)["placeholder"]);
}

fn actions(c: &mut Complaints) {
    let (folder, _) = hosts("actions");
    let name = "host1/compose.yml";
    let text = fs::read_to_string(folder.join(name)).unwrap().replace("KAFKA_LOG_DIRS", "KAFKA_LOG_DRIS");
    let text =
        format!("{text}# kraftlint: ignore[KL101]\n").replace("NAMES: CONTROLLER", "NAMES: controller");
    fs::write(folder.join(name), &text).unwrap();
    let mut session = Session::new(&folder);
    let at = json!({ "line": 15, "character": 10 });
    let params = json!({
        "textDocument": { "uri": session.uri(name) },
        "range": { "start": at, "end": at },
        "context": { "diagnostics": [] },
    });
    let asked = session.ask("textDocument/codeAction", params.clone());
    let mut only = params;
    only["context"]["only"] = json!(["source.fixAll"]);
    let all_safe = session.ask("textDocument/codeAction", only);
    let talk = session.end();
    let all = talk.result(asked).as_array().cloned().unwrap_or_default();
    let after = |title: &str| {
        let action = all.iter().find(|a| a["title"].as_str().unwrap().contains(title));
        talk.changed(&folder, &action.map_or(Value::Null, |a| a["edit"].clone())).remove(name)
    };
    c.equal("mended", &Some(text.replace("LOG_DRIS", "LOG_DIRS")), &after("Rename it"));
    let comment = "      # kraftlint: ignore[KL501]\n      KAFKA_LOG_DRIS";
    c.equal("ignored", &Some(text.replace("      KAFKA_LOG_DRIS", comment)), &after("Ignore KL501"));
    let safe = talk.result(all_safe);
    c.equal("actions for a file that is saved", &Some(1), &safe.as_array().map(Vec::len));
    let changed = talk.changed(&folder, &safe[0]["edit"]).remove(name);
    c.equal("after all safe fixes", &Some(text.replace("NAMES: controller", "NAMES: CONTROLLER")), &changed);
}

fn shared_fix(c: &mut Complaints) {
    let folder = empty("lsp-shared-fix");
    let server = |id: u32| {
        format!(
            "auto.create.topics.enabel=false\nprocess.roles=broker,controller\nnode.id={id}\nlog.dirs=/srv/k\n\
             controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093\ncontroller.listener.names=C\n\
             listeners=PLAINTEXT://k{id}:9092,C://k{id}:9093\n"
        )
    };
    for id in 1..=3 {
        run::write(&folder, format!("k{id}/server.properties"), server(id));
    }

    let mut session = Session::new(&folder);
    let at = json!({ "line": 0, "character": 3 });
    let more = json!({ "range": { "start": at, "end": at }, "context": { "diagnostics": [] } });
    let asked = session.ask_more("codeAction", "k1/server.properties", &server(1), "auto|", more);
    let talk = session.end();
    let action = &talk.result(asked)[0];
    c.has(&action["title"].to_string(), &["Rename", "in 3 places"]);
    let mended = Vec::from_iter((1..=3).map(|id| server(id).replace("enabel", "enable")));
    c.equal("files", &mended, &Vec::from_iter(talk.changed(&folder, &action["edit"]).into_values()));
}

fn completion(c: &mut Complaints) {
    let (folder, text) = hosts("completion");
    let typed = text.replace("      KAFKA_LOG_DIRS: /var/lib/kafka/data\n", "      KAFKA_NUM_PAR\n");
    let mut session = Session::new(&folder);
    session.open(HOST3, &typed);
    let key = session.ask_at("completion", HOST3, &typed, "NUM_PAR|");
    let value = session.ask_at("completion", HOST3, &typed, "ROLES: |broker");
    let talk = session.end();
    let find = |id: i64, label: &str| {
        let all = talk.result(id).as_array().cloned().unwrap_or_default();
        all.into_iter().find(|item| item["label"] == label).unwrap_or_default()
    };
    let item = find(key, "KAFKA_NUM_PARTITIONS");
    c.equal("the new text", &json!("KAFKA_NUM_PARTITIONS: "), &item["textEdit"]["newText"]);
    c.equal("its start", &json!(6), &item["textEdit"]["range"]["start"]["character"]);
    c.check(find(value, "controller").is_object(), || talk.result(value).to_string());
    c.check(find(key, "KAFKA_NO_SUCH_KEY").is_null(), || "an invented key".to_owned());
}

fn variables(c: &mut Complaints) {
    let (folder, text) = hosts("variables");
    let text = text.replace("KAFKA_NODE_ID: 2", "KAFKA_NODE_ID: ${ID:-1}");
    fs::write(folder.join("host3/.env"), "# ids\nID=3\nDB_PASSWORD=geheim\n").unwrap();
    let mut session = Session::new(&folder);
    session.open(HOST3, &text);
    let defined = session.ask_at("definition", HOST3, &text, "${I|D");
    let hover = session.ask_at("hover", HOST3, &text, "${I|D");
    let typed = text.replace("${ID:-1}", "${");
    session.open(HOST3, &typed);
    let names = session.ask_at("completion", HOST3, &typed, "ID: ${|");
    let talk = session.end();
    let place = &talk.result(defined)[0];
    c.check(place["uri"].as_str().is_some_and(|uri| uri.ends_with("host3/.env")), || place.to_string());
    c.equal("its line", &json!(1), &place["range"]["start"]["line"]);
    let shown = talk.result(hover).to_string();
    c.has(&shown, &["ID=3", "host3/.env:2"]);
    let names = talk.result(names).to_string();
    c.has(&names, &["DB_PASSWORD"]);
    c.lacks(&names, &["geheim"]);
}

fn encodings(c: &mut Complaints) {
    let folder = empty("lsp-encodings");
    let text = "services:\r\n  kafka: { image: \"apache/kafka:3.9.1\", environment: { A: \"\u{1f600}\", KAFKA_LOG_DRIS: /x } }\r\n";
    fs::write(folder.join("compose.yml"), format!("\u{feff}{text}")).unwrap();
    let utf8 = json!({ "general": { "positionEncodings": ["utf-8", "utf-16"] } });
    for (capabilities, width) in [(json!({}), 2), (utf8, 4)] {
        for is_open in [false, true] {
            let mut session = Session::with(&folder, capabilities.clone());
            if is_open {
                // An editor does not show the mark.
                session.open("compose.yml", text);
            }
            let talk = session.end();
            let before = text.lines().nth(1).unwrap().split("KAFKA_LOG").next().unwrap();
            let expected = format!("compose.yml:1:{} KL501", before.chars().count() - 1 + width);
            let places = talk.places();
            c.check(places.contains(&expected), || format!("{expected} is not in {places:?}"));
        }
    }
}

fn outside(c: &mut Complaints) {
    let (folder, _) = hosts("outside");
    let other = fs::canonicalize(empty("lsp-outside-other")).unwrap().join("server.properties");
    let text = "process.roles=broker\nnode.id=x\n";
    fs::write(&other, text).unwrap();
    let mut session = Session::new(&folder);
    let name = other.to_str().unwrap();
    session.open(name, text);
    session.open("/no/such/folder/server.properties", text);
    let hover = session.ask_at("hover", name, text, "node|.id");
    session.tell("textDocument/didClose", json!({ "textDocument": { "uri": session.uri(name) } }));
    let again = session.ask_at("hover", name, text, "node|.id");
    let talk = session.end();
    c.check(talk.result(hover).is_object(), || "no answer outside of the workspace".to_owned());
    c.equal("after it was closed", &Value::Null, talk.result(again));
    c.equal("findings left", &Some(&Vec::new()), &talk.shown.get(&uri_of(&other)));
    c.check(talk.told.is_empty(), || talk.told.join("\n"));
}

fn settings(c: &mut Complaints) {
    let (folder, text) = hosts("settings");
    fs::write(folder.join("kraftlint.toml"), "ignroe = ['KL101']\n").unwrap();
    let mut session = Session::new(&folder);
    session.open(HOST3, &text);
    let talk = session.end();
    c.check(talk.told.iter().any(|t| t.contains("kraftlint.toml:1: unknown key `ignroe`")), || {
        talk.told.join("\n")
    });
    fs::write(folder.join("kraftlint.toml"), "ignore = ['KL101']\n").unwrap();
    let places = Session::new(&folder).end().places();
    c.check(places.len() == 2 && !places.iter().any(|p| p.ends_with("KL101")), || format!("{places:?}"));
}

fn missing_folder(c: &mut Complaints) {
    let (folder, text) = hosts("missing-folder");
    let mut session = Session { folder, input: Vec::new(), asked: 0 };
    session.ask("initialize", json!({ "capabilities": {}, "rootUri": session.uri("gone") }));
    session.tell("initialized", json!({}));
    session.open(&format!("gone/{HOST3}"), &text);

    let talk = session.end();
    c.has(&talk.told.join("\n"), &["cannot enter the folder", "/gone, so its files are not checked"]);
    c.equal("findings from the working directory", &Vec::<String>::new(), &talk.places());
}

fn reviewed(c: &mut Complaints) {
    let folder = empty("lsp-reviewed");
    let server = "log.retention.huors=2\nprocess.roles=broker\nnode.id=4\nlog.dirs=/srv/k\n\
                  controller.quorum.voters=1@a:9093\ncontroller.listener.names=C\n";
    run::write(&folder, "server.properties", server);
    run::write(&folder, "kraftlint.toml", "select = ['KL501']\n");

    let mut session = Session::new(&folder);
    let at = json!({ "line": 0, "character": 3 });
    let more = json!({ "range": { "start": at, "end": at }, "context": { "diagnostics": [] } });
    let asked = session.ask_more("codeAction", "server.properties", server, "log|", more);
    c.has(&session.end().result(asked)[0]["title"].to_string(), &["(if the cluster already runs: KL962 "]);
}

fn bad_messages(c: &mut Complaints) {
    let (folder, text) = hosts("bad-messages");
    let mut session = Session::new(&folder);
    session.input.extend(b"Content-Length: 5\r\n\r\n{\"a\":");
    session.input.extend(b"rubbish\r\n\r\n");
    session.input.extend(b"Content-Length: 70000000\r\n\r\n");
    session.input.extend(vec![b' '; 70_000_000]);
    session.tell("textDocument/didOpen", json!([1]));
    session.tell("$/unknown", Value::Null);
    let unknown = session.ask("textDocument/unknown", Value::Null);
    let wrong = session.ask("textDocument/hover", json!({ "position": 1 }));
    let far = session.ask(
        "textDocument/hover",
        json!({
            "textDocument": { "uri": session.uri(HOST3) },
            "position": { "line": 4_000_000_000_u32, "character": 4_000_000_000_u32 },
        }),
    );
    session.open("big.properties", &"node.id=1\n".repeat(1_700_000));
    let good = session.ask_at("hover", HOST3, &text, "KAFKA_|NODE_ID");
    let talk = session.end();
    for (id, code) in [(unknown, -32601), (wrong, -32602)] {
        c.equal("code", &json!(code), &talk.answers[&id]["error"]["code"]);
    }
    c.equal("behind the end", &Value::Null, talk.result(far));
    c.check(talk.result(good).is_object(), || "the session did not go on".to_owned());
    let told = talk.told.join("\n");
    c.has(&told, &["not valid JSON-RPC", "70000000 bytes"]);
    c.equal("exit code", &0, &talk.code);
}

fn manifest(c: &mut Complaints) {
    let text = "apiVersion: v1\nkind: Pod\nmetadata: {name: kafka}\nspec:\n  containers:\n    - name: kafka\n      image: apache/kafka:4.1.0\n      \
                env:\n        - name: KAFKA_PROCESS_ROLES\n          value: bro\n        - name: KAFKA_NUM_PAR\n";
    let folder = empty("lsp-manifest");
    fs::write(folder.join("pod.yaml"), text).unwrap();
    let mut session = Session::new(&folder);
    let name = session.ask_at("completion", "pod.yaml", text, "KAFKA_NUM_PAR|");
    let value = session.ask_at("completion", "pod.yaml", text, "value: bro|");
    let talk = session.end();
    c.has(&talk.result(name).to_string(), &[r#""newText":"KAFKA_NUM_PARTITIONS""#]);
    c.has(&talk.result(value).to_string(), &[r#""newText":"broker""#]);
}

fn config_keys(c: &mut Complaints) {
    let head = "apiVersion: kafka.strimzi.io/v1beta2\nmetadata: {name: bus}\nkind:";
    for (text, wanted) in [
        (format!("{head} Kafka\nspec:\n  kafka:\n    config:\n      ret"), Some("log.retention.ms: ")),
        (format!("{head} KafkaTopic\nspec:\n  config:\n    ret"), Some("retention.ms: ")),
        (format!("{head} KafkaConnector\nspec:\n  config:\n    ret"), None),
        ("controller:\n  overrideConfiguration:\n    ret".to_owned(), Some("log.retention.ms: ")),
    ] {
        let folder = empty("lsp-config");
        run::write(&folder, "values.yaml", &text);
        let mut session = Session::new(&folder);
        session.open("values.yaml", &text);
        let asked = session.ask_at("completion", "values.yaml", &text, " ret|");
        let answer = session.end().result(asked).to_string();
        match wanted {
            Some(key) => c.has(&answer, &[&format!(r#""newText":"{key}""#)]),
            None => c.lacks(&answer, &["newText"]),
        }
    }
}

fn template(c: &mut Complaints) {
    const TEMPLATE: &str = "roles/kafka/templates/server.properties.j2";
    const STAGING: &str = "inventories/staging/hosts.ini";
    const PRODUCTION: &str = "inventories/production/hosts.ini";
    let folder = fs::canonicalize(copy("lsp-template", "examples/ansible")).unwrap();
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let mut session = Session::new(&folder);
    let hovers = [
        (TEMPLATE, "log.ret|ention"),
        (TEMPLATE, "kafka_ret|ention"),
        ("roles/kafka/defaults/main.yml", "kafka_ret|ention"),
    ];
    let hovers = hovers.map(|(name, at)| session.ask_at("hover", name, &read(name), at));
    let mut rename =
        |name, at, new: &str| session.ask_more("rename", name, &read(name), at, json!({ "newName": new }));
    let id = rename(STAGING, "id=|3", "7");
    let double = rename(PRODUCTION, "13 kafka_node_id=|2", "3");
    let listener = rename(TEMPLATE, "names=CON|TROLLER", "QUORUM");
    let tag = rename(TEMPLATE, "{{ kafka_no|de_id", "7");
    let talk = session.end();

    for hover in hovers {
        c.has(&talk.result(hover).to_string(), &["log.retention.hours", "4.1.0", "336"]);
    }
    for (asked, name, old, new) in [
        (id, STAGING, "id=3", "id=7"),
        (double, PRODUCTION, "13 kafka_node_id=2", "13 kafka_node_id=3"),
        (listener, TEMPLATE, "CONTROLLER", "QUORUM"),
    ] {
        let expected = BTreeMap::from([(name.to_owned(), read(name).replace(old, new))]);
        c.equal(&talk.answers[&asked].to_string(), &expected, &talk.changed(&folder, talk.result(asked)));
    }
    c.has(&talk.answers[&tag].to_string(), &["rename the value of its variable"]);
}

fn hover_text(c: &mut Complaints) {
    let text = "process.roles=broker\nnode.id=1\na.[text](page)<i>=1\n";
    for (format, wanted) in [("markdown", r"**a.\[text\](page)\<i\>**"), ("plaintext", "a.[text](page)<i>\n")]
    {
        let capabilities = json!({ "textDocument": { "hover": { "contentFormat": [format] } } });
        let folder = empty("lsp-hover-text");
        fs::write(folder.join("server.properties"), text).unwrap();
        let mut session = Session::with(&folder, capabilities);
        let hover = session.ask_at("hover", "server.properties", text, "[te|xt]");
        let talk = session.end();
        let contents = &talk.result(hover)["contents"];
        c.equal("kind", &json!(format), &contents["kind"]);
        c.check(contents["value"].as_str().is_some_and(|text| text.starts_with(wanted)), || {
            contents.to_string()
        });
    }
}

/// Twenty healthy clusters of three hosts, a client of one of them, a script, and two files that have nothing to do with Kafka.
fn many_clusters(name: &str) -> PathBuf {
    let folder = fs::canonicalize(empty(name)).unwrap();
    let first = fs::read_to_string(case::root().join("examples/three-hosts/host1/compose.yml")).unwrap();
    let mut files = vec![
        (
            "apps/shop/producer.properties".to_owned(),
            "bootstrap.servers=10.0.3.11:9092\nacks=all\n".to_owned(),
        ),
        ("site/compose.yml".to_owned(), "services:\n  web:\n    image: nginx:1.27\n".to_owned()),
        ("mkdocs.yml".to_owned(), "site_name: ours\n".to_owned()),
        (
            "c4/topics.sh".to_owned(),
            "kafka-topics.sh --bootstrap-server 10.0.4.11:9092 --create --topic a --replication-factor 3\n"
                .to_owned(),
        ),
    ];
    for (cluster, host) in (0..20).flat_map(|cluster| (1..=3).map(move |host| (cluster, host))) {
        let text = first
            .replace("NODE_ID: 1", &format!("NODE_ID: {host}"))
            .replace("//192.168.10.11", &format!("//192.168.10.1{host}"));
        files.push((
            format!("c{cluster}/host{host}/compose.yml"),
            text.replace("192.168.10.", &format!("10.0.{cluster}.")),
        ));
    }
    for (name, text) in files {
        fs::create_dir_all(folder.join(&name).parent().unwrap()).unwrap();
        fs::write(folder.join(name), text).unwrap();
    }
    folder
}

/// After each series of edits, the editor shows what a new session finds in the saved files.
fn large(c: &mut Complaints) {
    const CLIENT: &str = "apps/shop/producer.properties";
    let service = "nginx:1.27\n    environment:\n      EVENTS: 10.0.9.11:9093";
    let series: [&[(&str, &str, &str)]; 8] = [
        &[
            ("c1/host2/compose.yml", "NODE_ID: 2", "NODE_ID: 1"),
            ("c2/host1/compose.yml", "CLUSTER_ID: q", "CLUSTER_ID: x"),
        ],
        &[
            ("c1/host2/compose.yml", "NODE_ID: 2", "NODE_ID: 1"),
            ("c1/host1/compose.yml", "NODE_ID: 1", "NODE_ID: 2"),
        ],
        &[("c1/host2/compose.yml", "services:", "services: [")],
        &[(
            "c3/host1/compose.yml",
            "KAFKA_LOG_DIRS",
            "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:SSL,CONTROLLER:PLAINTEXT\n      KAFKA_LOG_DIRS",
        )],
        &[(CLIENT, "acks=all", "acks=1"), (CLIENT, "10.0.3.11:9092", "10.0.7.11:9093")],
        &[("c4/topics.sh", "factor 3", "factor 4")],
        &[
            ("mkdocs.yml", "ours", "yours"),
            ("site/compose.yml", "1.27", "1.28"),
            ("site/compose.yml", "nginx:1.28", service),
        ],
        &[("c5/host3/compose.yml", "10.0.5.", "10.0.6.")],
    ];
    for edits in series {
        let folder = many_clusters("lsp-large");
        let (mut session, mut texts) = (Session::new(&folder), BTreeMap::new());
        for (name, old, new) in edits {
            let text = texts.entry(name).or_insert_with(|| {
                let text = fs::read_to_string(folder.join(name)).unwrap();
                session.open(name, &text);
                session.change(name, &text);
                text
            });
            *text = text.replace(old, new);
            session.change(name, text);
        }
        let mut shown = session.end().shown;
        shown.retain(|_, found| !found.is_empty());
        texts.iter().for_each(|(name, text)| fs::write(folder.join(name), text).unwrap());
        let wanted = Session::new(&folder).end().shown;
        c.check(!wanted.is_empty(), || format!("{edits:?} break nothing"));
        c.equal(&format!("{edits:?}"), &wanted, &shown);
    }
}

/// A hover lists the nodes that the last check has read.
fn only_its_cluster(c: &mut Complaints) {
    const NAME: &str = "c1/host2/compose.yml";
    let folder = many_clusters("lsp-only-its-cluster");
    let text = fs::read_to_string(folder.join(NAME)).unwrap();
    let mut session = Session::new(&folder);
    session.open(NAME, &text);
    let before = session.ask_at("hover", NAME, &text, "KAFKA_|NODE_ID");
    session.change(NAME, &text.replace("NODE_ID: 2", "NODE_ID: 1"));
    let after = session.ask_at("hover", NAME, &text, "KAFKA_|NODE_ID");
    let talk = session.end();
    c.has(&talk.result(before).to_string(), &["c0/host1/kafka: 1"]);
    c.has(&talk.result(after).to_string(), &["c1/host1/kafka: 1", "c1/host2/kafka: 1"]);
    c.lacks(&talk.result(after).to_string(), &["c0/"]);
}
