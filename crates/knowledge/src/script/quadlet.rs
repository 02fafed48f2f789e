//! Converts the `.container` file of a Quadlet to the `podman run` command that Podman generates from it.
//!
//! Source: podman-systemd.unit(5).

use super::unit;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{Slice, Text};

/// The keys whose value is passed to an option unchanged, each with that option.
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

/// Returns the words of the `podman run` command for the Quadlet at the path `name`, or `None` if it has no image.
pub(super) fn command(name: &str, file: Slice<'_>) -> Option<Vec<Text>> {
    let settings = effective_settings(file);
    let last_value = |key: &str| settings.iter().rfind(|(name, _)| name == key).map(|(_, value)| value);
    let image = last_value("Image")?;
    // The generated words are not in the file, so they get the span of the image.
    let word = |text: &str| Text::decoded(text, image.span());
    let unit = path::file_name(name).strip_suffix(".container")?;
    // `systemd-UNIT` is the default name. A later `--name` from `ContainerName=` overrides it.
    let mut out = vec![word("podman"), word("run"), word("--name"), word(&format!("systemd-{unit}"))];
    let has_one_network = settings.iter().filter(|(key, _)| key == "Network" || key == "Pod").count() == 1;
    for (key, value) in &settings {
        push_options(&mut out, key, value, has_one_network);
    }
    out.push(image.clone());
    if let Some(command) = last_value("Exec") {
        out.extend(split_words(command.slice()));
    }
    Some(out)
}

/// Appends the options of `podman run` for the setting `key=value`.
///
/// Unless the Quadlet `has_one_network`, counting `Network=` and `Pod=`, its network is treated as unknown.
fn push_options(out: &mut Vec<Text>, key: &str, value: &Text, has_one_network: bool) {
    let mut add = |option: &str, value: Text| out.extend([Text::decoded(option, value.span()), value]);
    let unknown = Text::hole(value.span());
    match key {
        "Environment" => {
            for variable in split_words(value.slice()) {
                add("--env", variable);
            }
        }
        // The host and secrets supply variables and files whose content is unknown.
        "EnvironmentHost" => add("--env-file", unknown),
        "Secret" if value.as_str().contains("type=env") => add("--env-file", unknown),
        "Secret" => add("--volume", unknown),
        // `Network=other.container` shares the network stack of another container.
        "Network" if has_one_network && !value.as_str().ends_with(".container") => {
            add("--network", value.clone())
        }
        "Network" | "Pod" => add("--network", unknown),
        "PodmanArgs" => out.extend(split_words(value.slice())),
        // These two come after all options.
        "Image" | "Exec" => {}
        _ => match OPTIONS.iter().find(|(name, _)| *name == key) {
            Some((_, option)) => add(option, value.clone()),
            // No rule reads any other key, but a plan compares them.
            None => add(&format!("--{key}"), value.clone()),
        },
    }
}

/// Returns the settings in `[Container]` that are in effect. An empty value removes the earlier values of its key.
fn effective_settings(file: Slice<'_>) -> Vec<(String, Text)> {
    let (mut settings, mut reset_keys) = (Vec::new(), HashSet::default());
    let written_settings = unit::container_settings(file);
    for (key, written) in written_settings.into_iter().rev() {
        if written.as_str().is_empty() {
            reset_keys.insert(key);
        } else if !reset_keys.contains(&key) {
            settings.push((key, resolve_specifiers(&written)));
        }
    }
    settings.reverse();
    settings
}

/// Replaces each specifier, such as `%i`, with a hole, `%%` with `%`, and `$$` with `$`.
fn resolve_specifiers(written: &Text) -> Text {
    let (value, text) = (written.slice(), written.as_str());
    let mut out = Text::empty_at(written.span());
    let mut at = 0;
    while let Some(offset) = text.get(at..).and_then(|rest| rest.find(['%', '$'])) {
        let start = at + offset;
        out.push(value.range(at..start));
        let next_char = text.get(start + 1..).and_then(|rest| rest.chars().next());
        let end = start + 1 + next_char.map_or(0, char::len_utf8);
        match text.get(start..end) {
            Some("%%" | "$$") => out.push(value.range(start + 1..end)),
            Some(other) if other.starts_with('$') => out.push(value.range(start..end)),
            _ => out.push_hole(value.range(start..end).span()),
        }
        at = end;
    }
    out.push(value.range(at..text.len()));
    out
}

/// Splits a value as systemd does: at spaces outside of quotes. `${NAME}` and most escapes become holes.
fn split_words(value: Slice<'_>) -> Vec<Text> {
    let mut words = Vec::new();
    let mut word: Option<Text> = None;
    let mut open_quote: Option<char> = None;
    let mut at = 0;
    while let Some(rest) = value.as_str().get(at..)
        && let Some(first) = rest.chars().next()
    {
        let length = token_length(first, rest);
        let token = value.range(at..at + length);
        at += length;
        if open_quote.is_none() && matches!(first, ' ' | '\t') {
            words.extend(word.take());
            continue;
        }
        let word = word.get_or_insert_with(|| Text::empty_at(token.span()));
        match first {
            '"' | '\'' if open_quote.is_none_or(|open| open == first) => {
                open_quote = open_quote.xor(Some(first))
            }
            '\\' if token.as_str().ends_with(['"', '\'', '\\', ' ']) => word.push(token.range(1..length)),
            '\\' | '$' if length > 1 => word.push_hole(token.span()),
            _ => word.push(token),
        }
    }
    words.extend(word);
    words.into_iter().map(|word| word.clone().with_place(word.span())).collect()
}

/// Returns the length of the token at the start of `rest`, whose first character is `first`. A token is an escape, a `${NAME}`, one
/// special character, or a run of ordinary characters.
fn token_length(first: char, rest: &str) -> usize {
    match first {
        '\\' => 1 + rest.chars().nth(1).map_or(0, char::len_utf8),
        '$' if rest.starts_with("${") => rest.find('}').map_or(rest.len(), |end| end + 1),
        ' ' | '\t' | '"' | '\'' | '$' => 1,
        _ => rest.find([' ', '\t', '"', '\'', '$', '\\']).unwrap_or(rest.len()),
    }
}
