//! KL017: options in a variable of a start script or systemd unit that are lost, because the value has no quotes.
//!
//! Source: systemd.exec(5), systemd.syntax(7); the Bash manual, `export`.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        let text = cx.sources.file(script.file).as_str();
        for finding in lost_options(script.file, text) {
            out.push(cx.about(cx.started_by(script.file), finding));
        }
    }
}

/// Each line that is a setting: its key, its value and where the value begins.
fn settings(text: &str) -> impl Iterator<Item = (&str, &str, usize)> {
    let mut at = 0;
    text.split_inclusive('\n').filter_map(move |line| {
        let start = at;
        at += line.len();
        let (key, value) = line.split_once('=')?;
        let is_comment = key.trim_start().starts_with(['#', ';']);
        let from = start + key.len() + 1 + (value.len() - value.trim_start().len());
        (!is_comment).then(|| (key.trim(), value.trim(), from))
    })
}

/// `Environment=KAFKA_HEAP_OPTS=-Xmx1g -Xms1g` and `export KAFKA_HEAP_OPTS=-Xmx1g -Xms1g`: the value ends at the space.
fn lost_options(file: FileId, text: &str) -> Vec<Finding> {
    let found = settings(text).filter_map(|(key, value, from)| {
        let exported = key.strip_prefix("export ").map(str::trim);
        if key != "Environment" && exported.is_none() || value.contains(['"', '\'', '\\', '`', ';', '&', '|'])
        {
            return None;
        }
        let (first, rest) = value.split_once(' ')?;
        // ${NAME:--Xms1g -Xmx1g}
        if first.contains("${") && !first.contains('}') || first.contains("$(") {
            return None;
        }
        let name = exported.unwrap_or_else(|| first.split('=').next().unwrap_or(first));
        let lost = rest.split_whitespace().next().filter(|word| word.starts_with('-'))?;
        let at = from + first.len() + 1;
        let (who, whole) = match exported {
            Some(name) => ("the shell", format!("export {name}=\"{value}\"")),
            None => ("systemd", format!("Environment=\"{value}\"")),
        };
        let message = format!("{who} ignores {lost} in {name}, because the value ends at the first space");
        let finding = Finding::new(Code::KL017, Span::new(file, at..from + value.len()), message)
            .label("not part of the value")
            .help(format!("Put the value in quotes: {whole}"))
            .key(name);
        Some(finding)
    });
    found.collect()
}
