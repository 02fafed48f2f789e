//! Splits the words after `docker run` into options, image and command.

use super::ShellWord;
use kraftlint_reading::container::{ContainerSwitches, OtherOption};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A call of `docker run` or `docker create`, or the same with podman.
#[derive(Debug, Clone)]
pub struct DockerRun {
    /// `--name`.
    pub name: Option<Text>,
    /// The image.
    pub image: Option<Text>,
    /// `--network`, `--net`.
    pub network: Option<Text>,
    /// `-h`, `--hostname`.
    pub hostname: Option<Text>,
    /// `-e`, `--env`, each: `NAME=value`, or only a name.
    pub env: Vec<Text>,
    /// `--env-file`, each.
    pub env_files: Vec<Text>,
    /// `-p`, `--publish`, each.
    pub publishes: Vec<Text>,
    /// `-v`, `--volume`, each.
    pub volumes: Vec<Text>,
    /// Each `--mount` that `--volume` cannot express.
    pub mounts: Vec<Text>,
    /// `--health-cmd`.
    pub health: Option<Text>,
    /// `-u`, `--user`.
    pub user: Option<Text>,
    /// `-m`, `--memory`.
    pub memory: Option<Text>,
    /// `--network-alias`, each.
    pub aliases: Vec<Text>,
    /// `--add-host`: name and address.
    pub hosts: Vec<(Text, Text)>,
    /// `--entrypoint`.
    pub entrypoint: Option<Text>,
    /// `--rm` and `--group-add`.
    pub switches: ContainerSwitches,
    /// The options that rules do not read, or only in part.
    pub other_options: Vec<OtherOption>,
    /// The words after the image.
    pub command: Vec<Text>,
    /// The outermost host on which it runs; `None` for the script's own.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub open: bool,
    /// The whole command.
    pub span: Span,
}

/// The options of `docker run` that take no value; all others take one.
const FLAGS: &[&str] = &[
    "detach",
    "disable-content-trust",
    "help",
    "init",
    "interactive",
    "no-deps",
    "no-healthcheck",
    "oom-kill-disable",
    "privileged",
    "publish-all",
    "quiet",
    "quiet-pull",
    "read-only",
    "replace",
    "rm",
    "service-ports",
    "sig-proxy",
    "tty",
    "use-aliases",
    "build",
    "no-TTY",
    "remove-orphans",
    "rmi",
    "tls-verify",
];

/// Parses the words after `run`, and returns those after the image as well. `None` if there is no image.
pub(super) fn run_options(words: &[ShellWord]) -> Option<(DockerRun, &[ShellWord])> {
    let mut found = DockerRun {
        name: None,
        image: None,
        network: None,
        hostname: None,
        entrypoint: None,
        health: None,
        user: None,
        memory: None,
        aliases: Vec::new(),
        hosts: Vec::new(),
        env: Vec::new(),
        env_files: Vec::new(),
        publishes: Vec::new(),
        volumes: Vec::new(),
        mounts: Vec::new(),
        command: Vec::new(),
        host: None,
        switches: ContainerSwitches::default(),
        other_options: Vec::new(),
        open: false,
        span: words.first()?.span,
    };
    let mut rest = words;
    while let Some((word, others)) = rest.split_first() {
        rest = others;
        let text = word.text.as_str();
        if !text.starts_with('-') || text == "--" {
            let image = if text == "--" {
                let (image, others) = rest.split_first()?;
                rest = others;
                image
            } else {
                word
            };
            // An unknown word before the image may be options.
            if image.text.slice().is_all_hole()
                && rest.first().is_some_and(|w| w.text.as_str().starts_with('-'))
            {
                found.open = true;
                continue;
            }
            found.image = Some(image.text.clone());
            found.command = rest.iter().map(|word| word.text.clone()).collect();
            return Some((found, rest));
        }
        let (name, mut value) = if let Some(long) = text.strip_prefix("--") {
            match word.text.slice().split_once(b'=') {
                Some((name, value)) => (name.as_str().get(2..).unwrap_or(""), Some(value.to_text())),
                None => (long, None),
            }
        } else {
            // Letters without a value may come before one that takes one: -dp 80:80.
            let flags = text.get(1..).unwrap_or("").trim_start_matches(['d', 'i', 't', 'P', 'q', 'T']);
            let switches = text.strip_suffix(flags).unwrap_or("");
            for (letter, name) in [('i', "interactive"), ('t', "tty"), ('P', "publish-all")] {
                found.other_options.extend(switches.contains(letter).then(|| other(name, None, word)));
            }
            let Some(letter) = flags.chars().next() else { continue };
            let from = text.len() - flags.len() + letter.len_utf8();
            let value = word.text.slice().range(from..text.len());
            let value =
                if value.as_str().starts_with('=') { value.range(1..value.as_str().len()) } else { value };
            let name = match letter {
                'e' => "env",
                'p' => "publish",
                'v' => "volume",
                'h' => "hostname",
                'u' => "user",
                'm' => "memory",
                'c' => "cpu-shares",
                'l' => "label",
                'w' => "workdir",
                _ => "",
            };
            (name, (!value.is_empty()).then(|| value.to_text()))
        };
        found.switches.is_removed |= name == "rm";
        found.switches.has_more_groups |= name == "group-add";
        if FLAGS.contains(&name) {
            found.other_options.push(other(name, value, word));
            continue;
        }
        if value.is_none() {
            let (next, others) = rest.split_first()?;
            value = Some(next.text.clone());
            rest = others;
        }
        let Some(value) = value else { continue };
        match name {
            "name" => found.name = Some(value),
            "network" | "net" => found.network = Some(value),
            // The containers of a pod have one network stack.
            "pod" => found.network = Some(Text::hole(value.span())),
            "hostname" => found.hostname = Some(value),
            "entrypoint" => found.entrypoint = Some(value),
            "health-cmd" => found.health = Some(value),
            "user" => found.user = Some(value),
            "memory" => found.memory = Some(value),
            "network-alias" | "net-alias" => found.aliases.push(value),
            "add-host" => found.hosts.extend(
                b":="
                    .iter()
                    .find_map(|sign| value.slice().split_once(*sign))
                    .map(|(host, address)| (host.to_text(), address.to_text())),
            ),
            "env" => found.env.push(value),
            "env-file" => found.env_files.push(value),
            "publish" => found.publishes.push(value),
            "volume" => found.volumes.push(value),
            "mount" => match as_volume(&value) {
                Some(volume) => found.volumes.push(volume),
                None => found.mounts.push(value),
            },
            _ => found.other_options.push(other(name, Some(value), word)),
        }
    }
    None
}

fn other(name: &str, value: Option<Text>, word: &ShellWord) -> OtherOption {
    OtherOption::new(format!("--{name}"), value.unwrap_or_else(|| Text::decoded("true", word.span)))
}

/// `type=bind,source=A,target=B` as `A:B`.
fn as_volume(mount: &Text) -> Option<Text> {
    let (mut source, mut target, mut mode) = (None, None, "");
    for field in mount.slice().split(b',') {
        let (key, value) = field.split_once(b'=').unwrap_or((field, field));
        match (key.as_str(), value.as_str()) {
            ("type", "bind" | "volume") => {}
            ("source" | "src", _) => source = Some(value),
            ("target" | "destination" | "dst", _) => target = Some(value),
            ("readonly" | "ro", "readonly" | "ro" | "true" | "1") => mode = ":ro",
            _ => return None,
        }
    }
    let (mut volume, target) = (source?.to_text(), target?);
    let place = target.span();
    volume.push_decoded(":", Span { end: place.start, ..place });
    volume.push(target);
    volume.push_decoded(mode, Span { start: place.end, ..place });
    Some(volume)
}
