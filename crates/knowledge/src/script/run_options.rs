//! Splits the words after `docker run` into options, image and command.

use super::ShellWord;
use kraftlint_reading::container::{ContainerSwitches, OtherOption};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use std::slice;

/// The options of `docker run` and `docker compose run` that take no value; all others take one.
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

/// Parses the words after `run`. Returns the call and the words after the image, or `None` if there is no image.
pub(super) fn parse_run_arguments(words: &[ShellWord]) -> Option<(DockerRun, &[ShellWord])> {
    let mut run = DockerRun::empty(words.first()?.span);
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        let text = word.text.as_str();
        if text.starts_with('-') && text != "--" {
            run.read_option(word, &mut rest)?;
            continue;
        }

        let image = if text == "--" { rest.next()? } else { word };
        let command = rest.as_slice();
        // An unknown word that is followed by an option is taken for more options: `docker run $OPTIONS -d IMAGE`.
        if image.text.slice().is_all_hole()
            && command.first().is_some_and(|next| next.text.as_str().starts_with('-'))
        {
            run.has_unknown_argument = true;
            continue;
        }
        run.image = Some(image.text.clone());
        run.command = command.iter().map(|word| word.text.clone()).collect();
        return Some((run, command));
    }
    None
}

/// A call of `docker run` or `docker create`, or the same with podman.
#[derive(Debug, Clone)]
pub struct DockerRun {
    /// `--name`.
    pub name: Option<Text>,
    pub image: Option<Text>,
    /// `--network`, `--net`.
    pub network: Option<Text>,
    /// `-h`, `--hostname`.
    pub hostname: Option<Text>,
    /// The values of `-e` and `--env`: `NAME=value`, or only a name.
    pub env: Vec<Text>,
    /// The values of `--env-file`.
    pub env_files: Vec<Text>,
    /// The values of `-p` and `--publish`.
    pub publishes: Vec<Text>,
    /// The values of `-v` and `--volume`, and each `--mount` that can be written in their syntax.
    pub volumes: Vec<Text>,
    /// Each `--mount` that `--volume` cannot express.
    pub mounts: Vec<Text>,
    /// `--health-cmd`.
    pub health_command: Option<Text>,
    /// `-u`, `--user`.
    pub user: Option<Text>,
    /// `-m`, `--memory`.
    pub memory: Option<Text>,
    /// The values of `--network-alias`.
    pub aliases: Vec<Text>,
    /// The name and the address of each `--add-host`.
    pub extra_hosts: Vec<(Text, Text)>,
    /// `--entrypoint`.
    pub entrypoint: Option<Text>,
    /// `--rm` and `--group-add`.
    pub switches: ContainerSwitches,
    /// The options that rules do not read, or only in part.
    pub other_options: Vec<OtherOption>,
    /// The words after the image.
    pub command: Vec<Text>,
    /// The outermost host on which the command runs, or `None` for the script's own host.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub has_unknown_argument: bool,
    /// The whole command.
    pub span: Span,
}

impl DockerRun {
    fn empty(span: Span) -> DockerRun {
        DockerRun {
            name: None,
            image: None,
            network: None,
            hostname: None,
            entrypoint: None,
            health_command: None,
            user: None,
            memory: None,
            aliases: Vec::new(),
            extra_hosts: Vec::new(),
            env: Vec::new(),
            env_files: Vec::new(),
            publishes: Vec::new(),
            volumes: Vec::new(),
            mounts: Vec::new(),
            command: Vec::new(),
            host: None,
            switches: ContainerSwitches::default(),
            other_options: Vec::new(),
            has_unknown_argument: false,
            span,
        }
    }

    /// Records the option in `word`, and takes its value from `rest` if necessary. Returns `None` if that value is missing.
    fn read_option(&mut self, word: &ShellWord, rest: &mut slice::Iter<'_, ShellWord>) -> Option<()> {
        let option = match word.text.as_str().strip_prefix("--") {
            Some(name) => Some(WrittenOption::long(name, word)),
            None => self.read_short_options(word),
        };
        let Some(WrittenOption { name, value }) = option else { return Some(()) };

        self.switches.is_removed_on_exit |= name == "rm";
        self.switches.has_extra_groups |= name == "group-add";
        if FLAGS.contains(&name) {
            self.other_options.push(other_option(name, value, word));
            return Some(());
        }
        let value = match value {
            Some(value) => value,
            None => rest.next()?.text.clone(),
        };
        self.set_option(name, value, word);
        Some(())
    }

    /// Records the flags at the start of a group of short options, and returns the option that follows them: `p` in `-dp 80:80`.
    fn read_short_options(&mut self, word: &ShellWord) -> Option<WrittenOption<'static>> {
        let text = word.text.as_str();
        let after_flags = text.get(1..).unwrap_or("").trim_start_matches(['d', 'i', 't', 'P', 'q', 'T']);
        let flags = text.strip_suffix(after_flags).unwrap_or("");
        // `-d`, `-q` and `-T` are not recorded.
        for (letter, name) in [('i', "interactive"), ('t', "tty"), ('P', "publish-all")] {
            if flags.contains(letter) {
                self.other_options.push(other_option(name, None, word));
            }
        }

        let letter = after_flags.chars().next()?;
        let value_start = text.len() - after_flags.len() + letter.len_utf8();
        let mut value = word.text.slice().range(value_start..text.len());
        if value.as_str().starts_with('=') {
            value = value.range(1..value.as_str().len());
        }
        // An unknown letter is recorded without a name, so that its value is not taken for the image.
        let name = long_name(letter).unwrap_or_default();
        Some(WrittenOption { name, value: (!value.is_empty()).then(|| value.to_text()) })
    }

    /// Stores the `value` of the option with the long name `name`, which is written in `word`.
    fn set_option(&mut self, name: &str, value: Text, word: &ShellWord) {
        match name {
            "name" => self.name = Some(value),
            "network" | "net" => self.network = Some(value),
            // The containers of a pod share its network stack, which is unknown here.
            "pod" => self.network = Some(Text::hole(value.span())),
            "hostname" => self.hostname = Some(value),
            "entrypoint" => self.entrypoint = Some(value),
            "health-cmd" => self.health_command = Some(value),
            "user" => self.user = Some(value),
            "memory" => self.memory = Some(value),
            "network-alias" | "net-alias" => self.aliases.push(value),
            "add-host" => {
                let entry = value.slice();
                if let Some((host, address)) = entry.split_once(b':').or_else(|| entry.split_once(b'=')) {
                    self.extra_hosts.push((host.to_text(), address.to_text()));
                }
            }
            "env" => self.env.push(value),
            "env-file" => self.env_files.push(value),
            "publish" => self.publishes.push(value),
            "volume" => self.volumes.push(value),
            "mount" => match as_volume(&value) {
                Some(volume) => self.volumes.push(volume),
                None => self.mounts.push(value),
            },
            _ => self.other_options.push(other_option(name, Some(value), word)),
        }
    }
}

/// An option as one word gives it.
struct WrittenOption<'w> {
    /// The long name, without dashes.
    name: &'w str,
    /// The value, if it is in the same word: `--name=kafka`, `-p80:80`.
    value: Option<Text>,
}

impl<'w> WrittenOption<'w> {
    /// Parses a `word` that starts with `--`.
    fn long(without_dashes: &'w str, word: &'w ShellWord) -> Self {
        match word.text.slice().split_once(b'=') {
            Some((name, value)) => {
                WrittenOption { name: name.as_str().get(2..).unwrap_or(""), value: Some(value.to_text()) }
            }
            None => WrittenOption { name: without_dashes, value: None },
        }
    }
}

/// Returns the long name of a short option that takes a value, or `None` if the letter is unknown.
fn long_name(letter: char) -> Option<&'static str> {
    Some(match letter {
        'e' => "env",
        'p' => "publish",
        'v' => "volume",
        'h' => "hostname",
        'u' => "user",
        'm' => "memory",
        'c' => "cpu-shares",
        'l' => "label",
        'w' => "workdir",
        _ => return None,
    })
}

/// Returns the entry of [`DockerRun::other_options`] for the option in `word`. An option without a value gets the value `true`.
fn other_option(name: &str, value: Option<Text>, word: &ShellWord) -> OtherOption {
    OtherOption::new(format!("--{name}"), value.unwrap_or_else(|| Text::decoded("true", word.span)))
}

/// Converts the value of `--mount` to the syntax of `--volume`: `A:B` for `type=bind,source=A,target=B`.
/// Returns `None` if the source or the target is missing, or if another field cannot be converted.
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
