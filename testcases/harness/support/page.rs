//! The rules' pages: their sections, and the examples in them.

use std::fs;

use kraftlint_reading::source::MemoryFiles;

use super::case;

/// A page below `rules/`.
#[derive(Clone)]
pub(crate) struct Page {
    /// `KL101-duplicate-node-id`
    pub(crate) stem: String,
    /// The text between the `---` lines.
    pub(crate) matter: String,
    /// The headings with their `#` characters, in order.
    pub(crate) headings: Vec<String>,
    /// The text under `What it finds`.
    pub(crate) finds: String,
    pub(crate) examples: Vec<Example>,
}

/// The contents under a heading that starts with Wrong or Right.
#[derive(Clone, Default)]
pub(crate) struct Example {
    pub(crate) heading: String,
    /// The files of its fenced blocks. With a `diff` block, also the other files of the first example.
    pub(crate) files: MemoryFiles,
    /// `<!-- args: --one-cluster -->`
    pub(crate) args: Vec<String>,
    /// `<!-- also: KL117 -->`: errors that occur together with it.
    pub(crate) also: Vec<String>,
    /// `<!-- case: testcases/rules/KL001-unreadable-file/latin1 -->`: a folder instead of fenced blocks.
    pub(crate) case: Option<String>,
    /// The paths of its fenced blocks.
    shown: Vec<String>,
    /// Mistakes in its format.
    pub(crate) faults: Vec<String>,
}

impl Page {
    /// `KL101`
    pub(crate) fn code(&self) -> &str {
        self.stem.split('-').next().unwrap_or("")
    }

    /// The examples of the mistake or, with `fixed`, of the correction.
    pub(crate) fn examples(&self, fixed: bool) -> impl Iterator<Item = &Example> {
        self.examples.iter().filter(move |e| e.is_fixed() == fixed)
    }
}

impl Example {
    pub(crate) fn is_fixed(&self) -> bool {
        self.heading.starts_with("Right")
    }
}

/// Every page, by code.
pub(crate) fn all() -> Vec<Page> {
    let folder = case::root().join("rules");
    let entries = fs::read_dir(&folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display()));
    let mut pages = Vec::new();
    for path in entries.map(|e| e.unwrap().path()) {
        let stem = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        if stem.starts_with("KL") && path.extension().is_some_and(|e| e == "md") {
            pages.push(parse(stem, &fs::read_to_string(&path).unwrap()));
        }
    }
    pages.sort_by(|a, b| a.stem.cmp(&b.stem));
    pages
}

fn parse(stem: String, text: &str) -> Page {
    let (matter, body) =
        text.strip_prefix("---\n").and_then(|rest| rest.split_once("\n---\n")).unwrap_or(("", text));
    let finds = body.split_once("## What it finds\n").and_then(|(_, rest)| rest.split("\n## ").next());
    let finds = finds.unwrap_or_default().to_owned();
    let mut page = Page { stem, matter: matter.to_owned(), headings: vec![], finds, examples: vec![] };

    let mut fence: Option<Fence> = None;
    let mut inside = false;
    for line in body.lines() {
        if let Some(open) = &mut fence {
            if line.trim_end() == open.marks {
                let done = fence.take().unwrap();
                if inside && let Some((example, earlier)) = page.examples.split_last_mut() {
                    done.put(example, earlier.first());
                }
            } else {
                open.text.push_str(line);
                open.text.push('\n');
            }
            continue;
        }

        if line.starts_with("```") {
            let marks = &line[..line.bytes().take_while(|b| *b == b'`').count()];
            fence = Some(Fence {
                marks: marks.to_owned(),
                info: line[marks.len()..].trim().to_owned(),
                text: String::new(),
            });
        } else if line.starts_with('#') {
            let title = line.trim_start_matches('#').trim();
            page.headings.push(line.to_owned());
            inside = title.starts_with("Wrong") || title.starts_with("Right");
            if inside {
                page.examples.push(Example { heading: title.to_owned(), ..Example::default() });
            }
        } else if inside
            && let Some(example) = page.examples.last_mut()
            && let Some(note) = line.trim().strip_prefix("<!--").and_then(|l| l.strip_suffix("-->"))
        {
            remark(note.trim(), example);
        }
    }

    if let (Some(_), Some(example)) = (&fence, page.examples.last_mut()) {
        example.faults.push("a fenced block is not closed".to_owned());
    }
    page
}

fn remark(note: &str, example: &mut Example) {
    let words =
        |text: &str| text.split([' ', ',']).filter(|w| !w.is_empty()).map(str::to_owned).collect::<Vec<_>>();
    match note.split_once(':') {
        Some(("args", text)) => example.args = text.split_whitespace().map(str::to_owned).collect(),
        Some(("also", text)) => example.also = words(text),
        Some(("case", text)) => example.case = Some(text.trim().to_owned()),
        _ => example.faults.push(format!("`<!-- {note} -->` is neither args, also nor case")),
    }
}

/// A fenced block.
struct Fence {
    marks: String,
    info: String,
    text: String,
}

impl Fence {
    fn put(self, example: &mut Example, wrong: Option<&Example>) {
        // A block without `file=` shows something that is not linted: a log, a command.
        let Some(path) = self.info.split_whitespace().find_map(|w| w.strip_prefix("file=")) else { return };
        if example.shown.iter().any(|shown| shown == path) {
            example.faults.push(format!("{path} is there twice"));
        }
        example.shown.push(path.to_owned());
        if !self.info.starts_with("diff ") {
            example.files.insert(path, self.text);
            return;
        }
        let mut old = String::new();
        for (name, text) in wrong.iter().flat_map(|wrong| wrong.files.iter()) {
            if name == path {
                old = String::from_utf8_lossy(text).into_owned();
            } else if !example.shown.iter().any(|shown| shown == name) {
                example.files.insert(name, text);
            }
        }
        match patched(&old, &self.text) {
            Ok(new) => example.files.insert(path, new),
            Err(lines) => example.faults.push(format!("{path} must have these lines exactly once:{lines}")),
        }
    }
}

/// Applies a diff without line numbers, whose hunks are separated by `@@`. Fails with lines that it cannot place.
pub(crate) fn patched(old: &str, diff: &str) -> Result<String, String> {
    let mut text = format!("\n{old}");
    for hunk in diff.split("\n@@\n") {
        let without = |mark: char| {
            let lines = hunk.lines().filter(|line| !line.starts_with(mark));
            lines.fold("\n".to_owned(), |all, line| all + line.get(1..).unwrap_or("") + "\n")
        };
        let (before, after) = (without('+'), without('-'));
        if text.matches(&before).count() != 1 {
            return Err(before);
        }
        text = text.replace(&before, &after);
    }
    Ok(text.split_off(1))
}
