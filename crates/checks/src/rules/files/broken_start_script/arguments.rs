//! KL017: arguments of `kafka-server-start` that Kafka refuses.
//!
//! Source: apache/kafka `bin/kafka-server-start.sh`, which only looks for `-daemon` in the first place, and `Kafka.getPropsFromArgs`;
//! tried with 3.9.2 and 4.3.1.

use crate::base::prelude::*;
use kraftlint_knowledge::script::ServerStart;

pub(crate) fn in_scripts(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        out.extend(script.actions.server_starts().iter().filter_map(judge));
    }
}

pub(crate) fn in_containers(cx: &OneDeployment<'_>, out: &mut Sink) {
    // The commands of a script are in that script.
    for (_, process) in cx
        .processes()
        .filter(|(_, s)| !s.workload().is_template && !cx.deployment.platform.starts_one_by_one())
    {
        if process.has_command() {
            out.extend(process.actions().server_starts().iter().filter_map(judge));
        }
    }
}

fn judge(start: &ServerStart) -> Option<Finding> {
    let finding = before_file(&start.words).or_else(|| behind_file(&start.words))?;
    Some(finding.effect(Effect::RefusesStart, None))
}

/// Kafka takes its first argument as the file, whatever it looks like.
fn before_file(words: &[Text]) -> Option<Finding> {
    let (first, next) = (words.first()?, words.get(1)?);
    // Word processors and web pages turn a hyphen into a dash.
    let name = first.known_str()?.strip_prefix(['-', '\u{2013}', '\u{2014}'])?.trim_start_matches('-');
    let (span, advice) = match (name, next.as_str()) {
        ("", "daemon") => (first.span().cover(next.span()), "Write -daemon without a space."),
        ("daemon" | "deamon" | "demon" | "d", _) => (first.span(), "Write -daemon, with one plain hyphen."),
        ("override", _) => (first.span(), "Put the file first, and each --override after it."),
        _ => return None,
    };
    let message = format!("Kafka treats `{first}` as the name of its configuration file");
    let finding = Finding::new(Code::KL017, span, message).label("read as a file name");
    Some(finding.help(format!("{advice} Otherwise Kafka fails to start with NoSuchFileException.")))
}

/// Behind the file, Kafka only accepts `--override key=value`.
fn behind_file(words: &[Text]) -> Option<Finding> {
    words.first().filter(|file| file.as_str().ends_with(".properties"))?;
    let mut rest = words.iter().skip(1);
    while let Some(word) = rest.next() {
        let advice = match word.known_str()? {
            "--override" => {
                rest.next();
                continue;
            }
            "-daemon" | "--daemon" => "Write -daemon before the file.",
            text if text.split_once('=').is_some_and(|(key, _)| is_key(key)) => {
                "Write --override before each setting."
            }
            _ => return None,
        };
        let name = word.as_str().split('=').next()?;
        let message = format!("Kafka does not accept {name} after the name of its configuration file");
        let finding = Finding::at(Code::KL017, word.slice().range(0..name.len()), message);
        return Some(
            finding.label("unknown argument").help(format!("{advice} Otherwise Kafka exits immediately.")),
        );
    }
    None
}

fn is_key(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'.')
}
