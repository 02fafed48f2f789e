//! One folder of the workspace, or a single file outside of it: its settings, and its findings.
//!
//! A large folder is checked as a whole once. After an edit, only the region around that file is checked again, if it is known to give
//! the same findings by itself. Whenever that is in doubt, and after a file is saved, the whole folder is checked again.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use gen_lsp_types::Diagnostic;
use kraftlint_reading::source::{FileContent, Files as _, Kind, path};

use super::addresses::{self, RegionAddresses};
use super::check::{EditorCheck, EditorFiles};
use super::editor::{DocumentTexts, Editor};
use super::region::{FileTies, Region};
use crate::input::RunInput;
use kraftlint_reading::sort::distinct;

/// With no more files than this, a whole check is quick enough.
const FEW_FILES: usize = 50;

/// More files than this do not change by typing, and neither do more addresses.
const FEW_CHANGES: usize = 16;

/// A file that has a part in no cluster only gets one with such a word, or with an address.
const WORDS: [&str; 2] = ["kafka", "bootstrap"];

/// See the module's documentation.
pub(super) struct CheckedFolder {
    /// As the PATH of the command line.
    pub(super) root: String,
    input: Rc<RunInput>,
    whole: Option<EditorCheck>,
    /// The regions that were checked since then. No two of them meet.
    parts: Vec<Part>,
    /// The files that were edited since then.
    edited: BTreeSet<String>,
}

/// The check of a region.
struct Part {
    check: EditorCheck,
    before: Rc<Before>,
}

/// What a check of a region gives for the files as the whole check saw them.
struct Before {
    addresses: RegionAddresses,
    /// The findings in files that it sees, but does not own.
    others: BTreeMap<String, Vec<Diagnostic>>,
}

impl CheckedFolder {
    pub(super) fn new(root: &str, input: RunInput) -> CheckedFolder {
        CheckedFolder {
            root: root.to_owned(),
            input: Rc::new(input),
            whole: None,
            parts: Vec::new(),
            edited: BTreeSet::new(),
        }
    }

    /// Is the file called `name` in it?
    pub(super) fn holds(&self, name: &str) -> bool {
        // The working directory holds the files with relative names.
        if self.root == "." { !path::is_absolute(name) } else { path::is_below(name, &self.root) }
    }

    /// The file called `name` as it was saved; empty if it was not.
    pub(super) fn saved(&self, name: &str) -> Vec<u8> {
        self.input.disk().read(name).unwrap_or_default()
    }

    /// Does it matter if the file called `name` comes, goes or changes? Not for git's own files, or for what a build writes.
    pub(super) fn minds(&self, name: &str) -> bool {
        let is_hidden = || name.split('/').any(|part| part == ".git") || self.input.disk().is_ignored(name);
        self.check_of(name).is_some()
            || self.holds(name) && (super::context::is_env_file(name) || !is_hidden())
    }

    /// The check that has read the file called `name` last.
    pub(super) fn check_of(&self, name: &str) -> Option<&EditorCheck> {
        self.checks().find(|check| check.owns(name)).filter(|check| check.report.sources.find(name).is_some())
    }

    /// The findings of each file.
    pub(super) fn findings(&self) -> impl Iterator<Item = (&String, &Vec<Diagnostic>)> {
        self.checks().flat_map(move |check| {
            let owner = move |name: &str| self.checks().find(|other| other.owns(name));
            check
                .findings
                .iter()
                .filter(move |(name, _)| owner(name).is_some_and(|owner| std::ptr::eq(owner, check)))
        })
    }

    /// True if some of its findings come from a region.
    pub(super) fn has_parts(&self) -> bool {
        !self.parts.is_empty()
    }

    /// The whole check comes last.
    fn checks(&self) -> impl Iterator<Item = &EditorCheck> {
        self.parts.iter().map(|part| &part.check).chain(&self.whole)
    }

    /// Checks all files, with those that are open in the editor as they are there.
    pub(super) fn check_all(&mut self, editor: &Editor) {
        // Two models of a large folder would take twice the memory.
        (self.whole, self.parts, self.edited) = Default::default();
        self.input.searched.forget();
        self.whole = Some(EditorCheck::new(EditorFiles::whole(&self.input), editor.texts(), editor));
    }

    /// Checks what the files with these `names` concern, which may have changed.
    pub(super) fn check(&mut self, names: &BTreeSet<String>, editor: &Editor) {
        let names: Vec<&String> =
            names.iter().filter(|name| self.holds(name) || self.check_of(name).is_some()).collect();
        // What a chart or an overlay makes of a value cannot be told from its text.
        let has_regions = self.input.settings.renderer.is_none()
            && self.whole.as_ref().is_some_and(|whole| whole.report.sources.len() > FEW_FILES);
        let is_done = match names.as_slice() {
            [] => self.whole.is_some(),
            _ => {
                has_regions
                    && names.len() <= FEW_CHANGES
                    && names.iter().all(|name| self.check_near(name, editor).is_some())
            }
        };
        if !is_done {
            self.check_all(editor);
        }
    }

    /// Checks the region of one file; `None` if that is not enough.
    fn check_near(&mut self, name: &str, editor: &Editor) -> Option<()> {
        let whole = self.whole.as_ref()?;
        let texts = editor.texts();
        let text = texts.get(name).cloned().or_else(|| whole.view.disk.read(name).ok())?;
        if self.check_of(name).and_then(|check| text_in(check, name)).is_some_and(|known| known == text) {
            return Some(());
        }
        let old = text_in(whole, name);
        if old.is_none() && whole.view.disk.kind(name) != Kind::File {
            return None;
        }
        self.edited.insert(name.to_owned());
        let known = self.parts.iter().find(|part| part.check.owns(name));
        let known =
            known.filter(|part| part.check.view.region.as_ref().is_some_and(|region| !region.is_alone()));
        let (view, before) = match known {
            Some(part) => (part.check.view.clone(), Rc::clone(&part.before)),
            None => {
                let ties = FileTies::new(&whole.report, &whole.model);
                let old = old.unwrap_or_else(|| whole.view.disk.read(name).unwrap_or_default());
                if is_bystander(name, [&old, &text], whole, &ties) {
                    let check = EditorCheck::new(within(whole, Region::alone(name)), texts.clone(), editor);
                    if check.report.clusters.is_empty() && check.findings.is_empty() {
                        let before = Rc::new(Before {
                            addresses: RegionAddresses::default(),
                            others: BTreeMap::new(),
                        });
                        self.keep(Part { check, before });
                        return Some(());
                    }
                }
                self.find_region(name, &ties, editor)?
            }
        };
        let check = EditorCheck::new(view, texts, editor);
        if others(&check) != before.others || self.reaches_out(&check, &before) {
            return None;
        }
        self.keep(Part { check, before });
        Some(())
    }

    /// The smallest region around a file that gives the same findings by itself as it did in the whole check.
    fn find_region(
        &self,
        name: &str,
        ties: &FileTies<'_>,
        editor: &Editor,
    ) -> Option<(EditorFiles, Rc<Before>)> {
        let whole = self.whole.as_ref()?;
        let sources = &whole.report.sources;
        let mut texts: DocumentTexts = editor.texts();
        texts.extend(self.edited.iter().filter_map(|name| Some((name.clone(), text_in(whole, name)?))));
        let mut region = ties.around([ties.start(name)].into_iter());
        loop {
            let met = self.parts.iter().filter_map(|part| part.check.view.region.as_deref());
            let met = met.filter(|other| other.meets(&region)).flat_map(Region::paths);
            let more: Vec<&str> = met.filter(|path| !region.has(path)).collect();
            if !more.is_empty() {
                region = ties.around(region.paths().chain(more));
                continue;
            }
            if sources.ids().filter(|id| region.sees(sources.name(*id))).count() > sources.len() / 2 {
                return None;
            }
            let check = EditorCheck::new(within(whole, region), texts.clone(), editor);
            let is_own = |(name, _): &(&String, &Vec<Diagnostic>)| check.owns(name);
            if check.findings.iter().filter(is_own).eq(whole.findings.iter().filter(is_own)) {
                let before = Before { addresses: RegionAddresses::of(&check), others: others(&check) };
                return Some((check.view, Rc::new(before)));
            }
            let paths = check.view.region.as_deref()?.paths();
            let above = paths.map(|path| Some(path::parent(path)).filter(|above| above.len() < path.len()));
            region = ties.around(above.collect::<Option<Vec<_>>>()?.into_iter());
        }
    }

    /// Has the region of `check` got an address that a file outside of it has too?
    fn reaches_out(&self, check: &EditorCheck, before: &Before) -> bool {
        let now = RegionAddresses::of(check);
        let new: Vec<&String> = now.new_since(&before.addresses).collect();
        let is_outside = |address: &&String| {
            let files = self
                .checks()
                .flat_map(|other| other.report.sources.ids().map(|id| other.report.sources.file(id)));
            files.filter(|file| addresses::is_in(address, file.bytes())).any(|file| !check.owns(file.name()))
        };
        new.len() > FEW_CHANGES || new.iter().any(is_outside)
    }

    /// Puts `new` in place of the parts that it covers.
    fn keep(&mut self, new: Part) {
        let is_covered =
            |part: &Part| part.check.view.region.iter().flat_map(|r| r.paths()).all(|p| new.check.owns(p));
        self.parts.retain(|part| !is_covered(part));
        self.parts.push(new);
    }
}

fn within(whole: &EditorCheck, region: Region) -> EditorFiles {
    EditorFiles { region: Some(Rc::new(region)), ..whole.view.clone() }
}

/// The file called `name` as a check has read it.
fn text_in(check: &EditorCheck, name: &str) -> Option<Vec<u8>> {
    let content = check.report.sources.file(check.report.sources.find(name)?).content();
    Some(content.to_disk_bytes())
}

fn others(check: &EditorCheck) -> BTreeMap<String, Vec<Diagnostic>> {
    let others = check.findings.iter().filter(|(name, _)| !check.owns(name));
    others.map(|(name, found)| (name.clone(), found.clone())).collect()
}

/// Has a file nothing to do with Kafka, neither with its old nor with its new text?
fn is_bystander(name: &str, texts: [&[u8]; 2], whole: &EditorCheck, ties: &FileTies<'_>) -> bool {
    let [old, new] = texts.map(|text| FileContent::decode(text).as_str().to_ascii_lowercase());
    let [old_lines, new_lines]: [BTreeSet<&str>; 2] = [old.lines().collect(), new.lines().collect()];
    let has_word = |text: &str| WORDS.iter().any(|word| text.contains(word));
    let is_unused = whole.report.files.iter().any(|file| file.path == name && !file.is_used);
    let is_near = |other: &str| other == name || !is_unused && path::parent(other) == path::parent(name);
    if ties.involved().any(is_near) || !is_unused && has_word(&old) {
        return false;
    }
    let changed: Vec<&str> = old_lines.symmetric_difference(&new_lines).copied().collect();
    let new_addresses = distinct(changed.iter().flat_map(|line| addresses::in_text(line)));
    let sources = &whole.report.sources;
    let is_known = |address: &String| {
        let involved = distinct(ties.involved().filter_map(|name| sources.find(name)));
        involved.into_iter().any(|id| addresses::is_in(address, sources.file(id).bytes()))
    };
    !changed.iter().any(|line| has_word(line))
        && new_addresses.len() <= FEW_CHANGES
        && !new_addresses.iter().any(is_known)
}
