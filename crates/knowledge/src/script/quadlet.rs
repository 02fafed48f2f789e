//! Converts the `.container` file of a Quadlet to the `podman run` that Podman makes of it.
//!
//! Source: podman-systemd.unit(5).

use super::unit;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{Slice, Text};

/// The keys whose whole value is that of an option.
const OPTIONS: [(&str, &str); 12] = [
    ("AddHost", "--add-host"),
    ("ContainerName", "--name"),
    ("Entrypoint", "--entrypoint"),
    ("EnvironmentFile", "--env-file"),
    ("HealthCmd", "--health-cmd"),
    ("HostName", "--hostname"),
    ("Memory", "--memory"),
    ("Mount", "--mount"),
    ("NetworkAlias", "--network-alias"),
    ("PublishPort", "--publish"),
    ("User", "--user"),
    ("Volume", "--volume"),
];

/// The words of the command. `None` without an image.
pub(super) fn command(name: &str, file: Slice<'_>) -> Option<Vec<Text>> {
    let settings = container(file);
    let last = |key: &str| settings.iter().rfind(|(own, _)| own == key).map(|(_, value)| value);
    let image = last("Image")?;
    let word = |text: &str| Text::decoded(text, image.span());
    let unit = path::file_name(name).strip_suffix(".container")?;
    let mut out = vec![word("podman"), word("run"), word("--name"), word(&format!("systemd-{unit}"))];
    let has_one_network = settings.iter().filter(|(key, _)| key == "Network" || key == "Pod").count() == 1;
    for (key, value) in &settings {
        let mut add = |option: &str, value: Text| out.extend([Text::decoded(option, value.span()), value]);
        let unknown = Text::hole(value.span());
        match key.as_str() {
            "Environment" => words(value.slice()).into_iter().for_each(|variable| add("--env", variable)),
            "EnvironmentHost" => add("--env-file", unknown),
            "Secret" if value.as_str().contains("type=env") => add("--env-file", unknown),
            "Secret" => add("--volume", unknown),
            "Network" if has_one_network && !value.as_str().ends_with(".container") => {
                add("--network", value.clone())
            }
            "Network" | "Pod" => add("--network", unknown),
            "PodmanArgs" => out.extend(words(value.slice())),
            "Image" | "Exec" => {}
            _ => match OPTIONS.iter().find(|(own, _)| own == key) {
                Some((_, option)) => add(option, value.clone()),
                // No rule reads it, but a plan compares it.
                None => add(&format!("--{key}"), value.clone()),
            },
        }
    }
    out.push(image.clone());
    out.extend(last("Exec").into_iter().flat_map(|command| words(command.slice())));
    Some(out)
}

/// The settings in the section `[Container]`. What systemd fills in is unknown.
fn container(file: Slice<'_>) -> Vec<(String, Text)> {
    let name = |line: &Slice<'_>| {
        let name = line.as_str().trim().strip_prefix('[')?.strip_suffix(']')?;
        Some((name == "Container", line.bounds()))
    };
    let heads: Vec<_> = file.split(b'\n').filter_map(|line| name(&line)).collect();
    let ends = heads.iter().skip(1).map(|(_, head)| head.start).chain([file.as_str().len()]);
    let sections = heads.iter().zip(ends).filter(|((is_it, _), _)| *is_it);
    let all: Vec<_> =
        sections.flat_map(|((_, head), end)| unit::settings(file.range(head.end..end))).collect();
    // An empty value removes the earlier ones.
    let (mut found, mut removed) = (Vec::new(), HashSet::default());
    for (key, written) in all.into_iter().rev() {
        if written.as_str().is_empty() {
            removed.insert(key);
        } else if !removed.contains(&key) {
            let mut value = Text::at(written.span());
            unit::push(&mut value, written.slice());
            found.push((key, value));
        }
    }
    found.reverse();
    found
}

/// Splits a value as systemd does: at spaces outside of quotes. `${NAME}` and most escapes are unknown.
fn words(value: Slice<'_>) -> Vec<Text> {
    let all = value.as_str();
    let mut found = Vec::new();
    let (mut word, mut quote): (Option<Text>, Option<char>) = (None, None);
    let mut at = 0;
    while let Some(rest) = all.get(at..)
        && let Some(first) = rest.chars().next()
    {
        let length = match first {
            '\\' => 1 + rest.chars().nth(1).map_or(0, char::len_utf8),
            '$' if rest.starts_with("${") => rest.find('}').map_or(rest.len(), |end| end + 1),
            ' ' | '\t' | '"' | '\'' | '$' => 1,
            _ => rest.find([' ', '\t', '"', '\'', '$', '\\']).unwrap_or(rest.len()),
        };
        let part = value.range(at..at + length);
        at += length;
        if quote.is_none() && matches!(first, ' ' | '\t') {
            found.extend(word.take());
            continue;
        }
        let word = word.get_or_insert_with(|| Text::at(part.span()));
        match first {
            '"' | '\'' if quote.is_none_or(|open| open == first) => quote = quote.xor(Some(first)),
            '\\' if part.as_str().ends_with(['"', '\'', '\\', ' ']) => word.push(part.range(1..length)),
            '\\' | '$' if length > 1 => word.push_hole(part.span()),
            _ => word.push(part),
        }
    }
    found.extend(word);
    found.into_iter().map(|word| word.clone().placed(word.span())).collect()
}
