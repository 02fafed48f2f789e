//! Text from files remains text in every output: terminals do not interpret it, build servers do not treat it
//! as commands, and it does not become a link on a page.

use std::fs;

use libtest_mimic::Trial;

use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run, sample, trial};

pub(super) fn trials() -> Vec<Trial> {
    let one = |(i, text): (usize, &'static &str)| {
        trial(format!("harmless::{}", text.escape_default()), move |c| everywhere(i, text, c))
    };
    let mut trials = sample::of(STRANGE.iter().enumerate().map(one));
    trials.push(trial("harmless::a line break makes no command", wrapped));
    trials.push(trial("harmless::Markdown makes no link", links));
    trials
}

/// Text that someone might put into a file to affect those who print it.
const STRANGE: &[&str] = &[
    "##[stop-commands]t",
    "##vso[task.setvariable variable=x]y",
    "::error::boom",
    "::set-env name=PATH::/x",
    "\u{1b}]8;;http://x.example\u{7}link\u{1b}]8;;\u{7}",
    "\u{1b}[2J\u{1b}[5;41mred",
    "\u{9b}31mred",
    "a\rb",
    "a\u{202e}b\u{2066}c",
    "a\u{200b}b\u{feff}c\u{ad}d\u{e0041}",
];

const WAYS: &[&[&str]] = &[
    &["--format", "full"],
    &["--format", "full", "--color", "always"],
    &["--format", "concise"],
    &["--format", "json"],
    &["--format", "sarif"],
    &["--format", "github"],
    &["--format", "gitlab"],
    &["--format", "junit"],
    &["--format", "checkstyle"],
    &["--format", "rdjson"],
    &["--format", "markdown"],
    &["--format", "html"],
    &["state"],
    &["graph"],
    &["graph", "--format", "svg"],
    &["--statistics"],
    &["--diff", "--unsafe-fixes"],
    &["--show-files"],
    &["show", "--all"],
    &["show", "--all", "--format", "json"],
    &["show", "--format", "properties", "server.properties"],
    &["show", "--compose", "project"],
    &["show", "--compose", "--format", "json", "project"],
    &["upgrade", "--to", "4.1"],
    &["upgrade", "--to", "4.1", "--format", "json"],
    &["explain", "node.id", "."],
    &["explain", "##[group]x UnknownHostException ::error::y \u{1b}[5m\u{202e}", "."],
    &["no-such-path\u{1b}[31m"],
];

fn everywhere(i: usize, text: &str, c: &mut Complaints) {
    let folder = empty(&format!("harmless-{i}"));
    // As a key, as a value, next to the change of a fix, and as the name of a file, a folder and a service.
    let yaml = serde_json::to_string(text).unwrap();
    let java: String =
        text.chars().flat_map(|c| if matches!(c, '\r' | '\n') { vec!['\\', 'r'] } else { vec![c] }).collect();
    let server = format!(
        "process.roles=broker,controller\nnode.id={java}\n{java}\ncontroller.quorum.voters={java}@a:9093,1@a:9093\n\
         advertised.listeners={java}\nlog.message.timestamp.difference.max.ms=5\n# {text}\nNum.Partitions=3\n"
    );
    let name: String = text.chars().filter(|c| *c != '/').collect();
    for path in [format!("{name}/server.properties"), "server.properties".to_owned()] {
        run::write(&folder, path, &server);
    }
    fs::create_dir_all(folder.join("project")).unwrap();
    let compose = format!(
        "services:\n  {yaml}:\n    image: apache/kafka:3.9.1\n    hostname: {yaml}\n    command: [{yaml}]\n    environment:\n      \
         KAFKA_NODE_ID: {yaml}\n      {yaml}: {yaml}\n      KAFKA_PROCESS_ROLES: {yaml}\n      KAFKA_NUM_PARTITIONSS: 3\n"
    );
    fs::write(folder.join("project/compose.yml"), compose).unwrap();
    let mut longest = 0;
    for way in WAYS {
        let ran = run::run(&folder, way);
        longest = longest.max(ran.out.len());
        let colored = way.contains(&"always");
        for (stream, said) in [("standard output", &ran.out), ("standard error", &ran.err)] {
            for line in said.lines() {
                if let Some(why) = harm(line, colored, way.contains(&"github")) {
                    c.add(format!("{way:?}: {stream}: {why}: {:.300}", line.escape_default().to_string()));
                    break;
                }
            }
        }
    }
    c.check(longest > 1000, || "hardly anything was said".to_owned());
}

/// `line` without the program's own colours; those in [`STRANGE`] blink.
fn without_colors(line: &str) -> String {
    let mut parts = line.split("\u{1b}[");
    let mut out = parts.next().unwrap_or("").to_owned();
    for part in parts {
        let digits = part.bytes().take_while(|b| b.is_ascii_digit() || *b == b';').count();
        match part.split_at(digits) {
            (color, text) if text.starts_with('m') && !color.starts_with("5;") => out.push_str(&text[1..]),
            _ => out.push_str(&format!("\u{1b}[{part}")),
        }
    }
    out
}

/// What a terminal or a build server would do with `line`.
fn harm(line: &str, is_colored: bool, is_github: bool) -> Option<&'static str> {
    let line = if is_colored { without_colors(line) } else { line.to_owned() };
    // For the runner, the line is a command, and this one is ours.
    let own = ["::error file=", "::warning file=", "::notice file="].iter().any(|p| line.starts_with(p));
    let own = is_github && own;
    let command =
        line.trim_start().starts_with("::") && line.trim_start().get(2..).is_some_and(|l| l.contains("::"));
    let hidden = |c: char| matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{e0000}'..='\u{e007f}');
    if line.contains(|c: char| c.is_control() && c != '\t') {
        Some("a control character")
    } else if line.contains(hidden) {
        Some("a hidden character")
    } else if !own && (line.contains("##[") || line.contains("##vso[")) {
        Some("a command after ##")
    } else if !own && command {
        Some("a command after ::")
    } else {
        None
    }
}

fn wrapped(c: &mut Complaints) {
    for blanks in 0..60 {
        let folder = empty("harmless-wrapped");
        let value = format!("{} ::error::boom", "word ".repeat(5) + &"x".repeat(blanks));
        fs::write(
            folder.join("server.properties"),
            format!("process.roles=broker,controller\nnode.id={value}\n"),
        )
        .unwrap();
        let ran = run::run(&folder, &["--format", "full"]);
        c.has(&ran.out, &["error::boom"]);
        c.check(ran.out.lines().all(|l| harm(l, false, false).is_none()), || ran.out.clone());
    }
}

fn links(c: &mut Complaints) {
    let folder = empty("harmless-links");
    let text = "process.roles=broker,controller\nnode.id=http://x.example/a\nnum.io.threads=www.x.example\n\
        controller.quorum.voters=http://www.x.example@a:9093\nadvertised.listeners=https://x.example:1\n@team=1\n";
    fs::write(folder.join("server.properties"), text).unwrap();
    let out = run::run(&folder, &["--format", "markdown"]).out;
    c.has(&out, &["x.example"]);
    for line in out.lines() {
        // The remaining text, without code.
        let mut rest = String::new();
        for (i, part) in line.split('`').enumerate().filter(|(i, _)| i % 2 == 0) {
            rest.push_str(if i > 0 { " " } else { "" });
            rest.push_str(part);
        }
        while let (Some(from), Some(to)) = (rest.find("<code>"), rest.find("</code>")) {
            rest.replace_range(from..to + 7, "");
        }
        c.check(!rest.contains("://") && !rest.contains("www.") && !rest.contains('@'), || line.to_owned());
    }
}
