//! Runs Helm and Kustomize for `--render`, each time in a new temporary folder. docs/src/readers.md promises how.

use std::ffi::OsString;
use std::hash::BuildHasher as _;
use std::io::{self, Read, Write as _};
use std::num::NonZero;
use std::path::{Component, MAIN_SEPARATOR_STR, Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError, mpsc};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use tempfile::TempDir;

use super::signals;
use kraftlint_checks::settings::{Call, Job, Renderer};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{SIZE_LIMIT, native};

/// The variable that stands for `--render`.
const SWITCH: &str = "KRAFTLINT_RENDER";

const TIME_LIMIT: Duration = Duration::from_secs(30);

/// After this many runs that have met that limit, the other jobs of a batch are given up.
const MOST_TIMEOUTS: usize = 4;

/// How long a signal may go unnoticed.
const PAUSE: Duration = Duration::from_millis(20);

/// This many tools run at once, at most.
const MOST_AT_ONCE: usize = 8;

/// This many results are kept. An editor checks after each change, and nearly all charts are as they were.
const MOST_KEPT: usize = 256;

/// A message is cut after this many characters.
const LONGEST_MESSAGE: usize = 400;

type Outcome = Result<String, String>;

/// The programs in the user's PATH.
#[derive(Debug, Default)]
pub(super) struct InstalledTools {
    /// By a digest of the job, whose files may be large.
    kept: Mutex<HashMap<u64, Outcome>>,
}

/// Does the environment ask for `--render`?
pub(super) fn is_switched_on() -> bool {
    env::var(SWITCH).is_ok_and(|value| matches!(value.as_str(), "1" | "true"))
}

impl Renderer for InstalledTools {
    fn render(&self, jobs: &[Job]) -> Vec<Outcome> {
        let mut kept = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        if kept.len() > MOST_KEPT {
            kept.clear();
        }

        let digests: Vec<u64> = jobs.iter().map(|job| kept.hasher().hash_one(job)).collect();
        let open =
            digests.iter().copied().zip(jobs).filter(|(digest, _)| !kept.contains_key(digest)).collect();
        kept.extend(signals::postponed(|| run_all(open)));

        let not_run = || Err(format!("{MOST_TIMEOUTS} other runs timed out, so the tool was not started"));
        digests.iter().map(|digest| kept.get(digest).cloned().unwrap_or_else(not_run)).collect()
    }
}

/// The outcomes of these jobs, by their digests. After too many timeouts, the rest is left out.
fn run_all(jobs: Vec<(u64, &Job)>) -> Vec<(u64, Outcome)> {
    let workers = thread::available_parallelism().map_or(1, NonZero::get).min(MOST_AT_ONCE).min(jobs.len());
    let open = Mutex::new(jobs.into_iter());
    let next = || open.lock().unwrap_or_else(PoisonError::into_inner).next();
    let timeouts = AtomicUsize::new(0);
    let (sender, done) = mpsc::channel();

    let work = || {
        while !signals::is_pending() && timeouts.load(Ordering::Relaxed) < MOST_TIMEOUTS {
            let Some((digest, job)) = next() else { break };
            let start = Instant::now();
            _ = sender.send((digest, run(job)));
            timeouts.fetch_add(usize::from(start.elapsed() >= TIME_LIMIT), Ordering::Relaxed);
        }
    };
    thread::scope(|scope| (0..workers).for_each(|_| _ = scope.spawn(work)));
    done.try_iter().collect()
}

fn run(job: &Job) -> Outcome {
    let (tool, mut command) = command(job)?;
    let no_copy = |e: io::Error| format!("its files cannot be copied for {tool}: {e}");
    let folder = private_folder().map_err(no_copy)?;
    let (copy, home) = (folder.path().join("copy"), folder.path().join("home"));
    fs::create_dir(&home).and_then(|()| write(job, &copy)).map_err(no_copy)?;
    // Without the user's home there is no plugin and no kubeconfig, and without PATH no git.
    command.current_dir(&copy).env_clear().env("HOME", &home).env("USERPROFILE", &home);
    command.envs(env::var_os("SYSTEMROOT").map(|root| ("SYSTEMROOT", root)));
    output(tool, &mut command, TIME_LIMIT).map_err(|message| shortened(&without_copy(&message, copy)))
}

/// `message` with the user's own paths in place of those in the `copy`.
fn without_copy(message: &str, copy: PathBuf) -> String {
    let real = fs::canonicalize(&copy).unwrap_or(copy);
    let printed = |folder: &Path| native::from_system(folder).replace('/', MAIN_SEPARATOR_STR);
    message.replace(&printed(&real.join("files")), ".").replace(&printed(&real), ".")
}

/// Charts have passwords, so only the user may look inside. It is removed when it is dropped.
fn private_folder() -> io::Result<TempDir> {
    let mut builder = tempfile::Builder::new();
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    builder.prefix("kraftlint-").tempdir()
}

/// The name of the tool, and its command line. A value never starts a word, so it cannot be an option.
fn command(job: &Job) -> Result<(&'static str, Command), String> {
    let start = |tool: &'static str, first: &str| {
        let mut command = Command::new(find(tool, env::var_os("PATH")?)?);
        command.arg(first);
        Some((tool, command))
    };
    match &job.call {
        Call::Helm { chart, name, namespace, values, skips_schemas } => {
            let (tool, mut command) = start("helm", "template").ok_or("helm is not in PATH")?;
            command.arg("--skip-tests").args(skips_schemas.then_some("--skip-schema-validation"));
            command
                .arg(format!("--namespace={namespace}"))
                .args(values.iter().map(|file| format!("--values={file}")));
            if let Some(list) = job.files.get(Job::API_VERSIONS) {
                command.arg(format!("--api-versions={}", String::from_utf8_lossy(list)));
            }
            command.args(["--", name, &format!("./{chart}")]);
            Ok((tool, command))
        }
        Call::Kustomize { folder } => {
            let found = start("kustomize", "build").or_else(|| start("kubectl", "kustomize"));
            let (tool, mut command) = found.ok_or("neither kustomize nor kubectl is in PATH")?;
            command.args(["--", folder]);
            Ok((tool, command))
        }
    }
}

/// A relative entry of PATH does not count: it would find a program among the files that are checked.
fn find(tool: &str, path: OsString) -> Option<PathBuf> {
    let folders = env::split_paths(&path).filter(|folder| folder.is_absolute());
    folders
        .map(|folder| folder.join(format!("{tool}{}", env::consts::EXE_SUFFIX)))
        .find(|program| program.is_file())
}

fn write(job: &Job, copy: &Path) -> io::Result<()> {
    for (name, bytes) in &job.files {
        if !Path::new(name).components().all(|part| matches!(part, Component::Normal(_))) {
            return Err(io::ErrorKind::InvalidFilename.into());
        }
        let file = copy.join(name);
        fs::create_dir_all(file.parent().unwrap_or(copy))?;
        // Where the case of names does not count, a file of the user must not replace one of ours.
        fs::File::create_new(file)?.write_all(bytes)?;
    }
    Ok(())
}

/// What the command prints, if it succeeds within the limits.
fn output(tool: &str, command: &mut Command, limit: Duration) -> Outcome {
    let deadline = Instant::now() + limit;
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(command, 0);
    let mut child = command.spawn().map_err(|e| format!("{tool} cannot be started: {e}"))?;

    let (printed, said) = (listen(child.stdout.take()), listen(child.stderr.take()));
    let wait = |stream: mpsc::Receiver<Vec<u8>>| loop {
        match stream.recv_timeout(PAUSE) {
            Ok(bytes) if bytes.len() as u64 > SIZE_LIMIT => {
                return Err(format!("{tool} printed more than {} MiB", SIZE_LIMIT >> 20));
            }
            Ok(bytes) => return Ok(String::from_utf8_lossy(&bytes).replace("\r\n", "\n")),
            Err(_) if signals::is_pending() => return Err(format!("{tool} was interrupted")),
            Err(_) if Instant::now() >= deadline => {
                return Err(format!("{tool} did not finish within {} seconds", limit.as_secs()));
            }
            Err(_) => {}
        }
    };
    let both = wait(printed).and_then(|printed| Ok((printed, wait(said)?)));
    if both.is_err() {
        end(&mut child);
    }

    let status = child.wait().map_err(|e| format!("{tool}: {e}"))?;
    match both? {
        (printed, _) if status.success() => Ok(printed),
        (_, said) if said.trim().is_empty() => Err(format!("{tool} failed with {status}")),
        (_, said) => Err(format!("{tool}: {}", error(&said))),
    }
}

/// Ends a tool, unless it has ended by itself. It may be a wrapper, so this goes for all that it has started.
fn end(child: &mut Child) {
    #[cfg(unix)]
    {
        use rustix::process::{Pid, Signal, kill_process_group};
        _ = kill_process_group(Pid::from_child(child), Signal::KILL);
    }
    _ = child.kill();
}

/// Gives all of a stream, or one byte more than the limit.
fn listen(stream: Option<impl Read + Send + 'static>) -> mpsc::Receiver<Vec<u8>> {
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let mut bytes = Vec::new();
        // After an error, the exit code says what went wrong.
        _ = stream.map(|stream| stream.take(SIZE_LIMIT + 1).read_to_end(&mut bytes));
        _ = sender.send(bytes);
    });
    receiver
}

/// The error among the warnings of a tool, on one line. What it dumps of an object is left out, since that may be a Secret.
fn error(said: &str) -> String {
    let start =
        ["Error: ", "error: "].iter().find_map(|sign| said.split_once(sign)).map_or(said, |(_, rest)| rest);
    let end = ["\n\n", "apiVersion:"].iter().filter_map(|sign| start.find(sign)).min();
    let message = without_dumps(start.get(..end.unwrap_or(start.len())).unwrap_or(""));
    let words = Vec::from_iter(message.split_whitespace()).join(" ");
    // Kustomize lists all folders on its way to the fault.
    let last = words.rsplit_once("accumulation of path '").and_then(|(_, rest)| rest.split_once("': "));
    last.map_or(words.as_str(), |(_, rest)| rest).to_owned()
}

/// `message` without what is in braces, and without the configuration that Kustomize repeats. The reason often follows them.
fn without_dumps(message: &str) -> String {
    let message = match message.split_once(" with config: `") {
        Some((before, dump)) => format!("{before}{}", dump.rsplit_once("\n`").map_or("", |(_, after)| after)),
        None => message.to_owned(),
    };

    let message = message.replace("map[string]interface {}(nil): ", "");
    let (mut kept, mut depth) = (String::new(), 0_usize);
    let mut chars = message.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            // `interface {}` is a type.
            '{' if depth == 0 && chars.next_if_eq(&'}').is_some() => kept.push_str("{}"),
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ if depth == 0 => kept.push(c),
            _ => {}
        }
    }
    kept
}

/// The start of a secret may look harmless, so only whole words are kept.
fn shortened(message: &str) -> String {
    match message
        .char_indices()
        .nth(LONGEST_MESSAGE)
        .and_then(|(end, _)| message.get(..end)?.rsplit_once(' '))
    {
        Some((start, _)) => format!("{start} …"),
        None => message.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg_attr(not(unix), ignore = "it needs Unix")]
    fn a_tool_is_stopped_at_its_limits() {
        let run = |script: &str, seconds| {
            output("sh", Command::new("sh").args(["-c", script]), Duration::from_secs(seconds))
        };
        assert_eq!(run("exec sleep 20", 1).unwrap_err(), "sh did not finish within 1 seconds");
        assert_eq!(run("exec yes", 60).unwrap_err(), "sh printed more than 16 MiB");
        assert_eq!(run("echo 'Error: no {\"data\": 1}' >&2; exit 1", 60).unwrap_err(), "sh: no");
    }
}
