//! The WebAssembly API that the page in `docs/playground` calls. The responses are JSON, and `protocol.ts` in that folder has their
//! types.

#![expect(unreachable_pub, reason = "wasm-bindgen only exports public functions")]

mod answer;
mod controls;
mod fix;
mod logs;
mod names;
mod options;
mod pages;

use serde_json::json;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::failure::CommandError;
use crate::input::{CliOverrides, RunInput, open, pasted};
use crate::output::html::written;
use crate::output::{self, Format, Options};
use crate::paths::is_named_like_log;
use kraftlint_checks::settings::Detail;
use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionSet};
use kraftlint_reading::source::fs;

const GUESS: &str = "The names of pasted files are guesses. Give them their real names if one file refers to another, \
                     or if they share a folder.";

struct File {
    /// Empty for pasted text, until it gets one.
    name: String,
    bytes: Vec<u8>,
    /// The name that pasted text got in the previous check.
    guess: Option<String>,
}

impl File {
    fn is_checked(&self) -> bool {
        !self.name.is_empty() && !self.is_log()
    }

    /// The logs inside a dropped folder may be about anything.
    fn is_log(&self) -> bool {
        !self.name.contains('/') && is_named_like_log(&self.name)
    }
}

/// The files of the page, for one question.
#[wasm_bindgen]
struct Folder {
    files: Vec<File>,
    release: Option<String>,
}

#[wasm_bindgen]
impl Folder {
    #[wasm_bindgen(constructor)]
    pub fn new(release: Option<String>) -> Folder {
        Folder { files: Vec::new(), release }
    }

    pub fn add(&mut self, name: String, bytes: Vec<u8>, guess: Option<String>) {
        self.files.push(File { name, bytes, guess });
    }

    pub fn check(mut self) -> String {
        let answer = match self.open() {
            Ok(input) => answer::of(&input, &self.files),
            Err(failure) => answer::failed(&failure, &self.files),
        };
        answer.to_string()
    }

    /// What the fixes of these findings would do; without any, all fixes.
    pub fn fix(mut self, fingerprints: &str) -> String {
        let preview = self.open().and_then(|input| fix::preview(&input, fingerprints, &self.files));
        preview.unwrap_or_else(|failure| fix::failed(&failure)).to_string()
    }

    /// The report for a forum.
    pub fn markdown(mut self) -> String {
        match self.open() {
            Ok(input) => answer::markdown(&input, &self.files),
            Err(failure) => failure.0,
        }
    }

    /// The output of `--format json`, by which the tests compare this build with the program.
    pub fn json(mut self) -> Option<String> {
        let mut input = self.open().ok()?;
        input.settings.detail = Detail::Verdicts;
        Some(written(|out| output::write(&input.lint().0, Format::Json, &Options::default(), out)))
    }

    /// A folder that has all files is the PATH, so that its `kraftlint.toml` is the top one.
    fn open(&mut self) -> Result<RunInput, CommandError> {
        let has_guess = self.name_all();
        let files = self.files.iter().filter(|file| file.is_checked());
        fs::mount(files.clone().map(|file| (file.name.as_str(), file.bytes.as_slice())));

        let tops = files.map(|file| file.name.split_once('/').map_or(".", |(top, _)| top));
        let root = tops.reduce(|one, other| if one == other { one } else { "." }).unwrap_or(".");
        let overrides = CliOverrides { kafka_version: self.release.clone(), ..CliOverrides::default() };
        let mut input = open::for_editor(root, &overrides)?;

        // A document in a dropped folder was not named by the user.
        let names = self.files.iter().filter(|file| file.is_checked()).map(|file| file.name.clone());
        input.texts.are_together = true;
        input
            .split(&Vec::from_iter(names.filter(|name| !name.contains('/') && pasted::is_document(name))))?;
        input.notes.extend(has_guess.then(|| GUESS.to_owned()));
        Ok(input)
    }

    /// Returns true if the new names may matter.
    fn name_all(&mut self) -> bool {
        let names = names::of(&self.files);
        let mut has_guess = false;
        for (file, name) in self.files.iter_mut().zip(names).filter(|(file, _)| file.name.is_empty()) {
            file.name = name;
            has_guess |= file.is_checked() && file.name != crate::config::NAME;
        }
        has_guess && self.files.iter().filter(|file| file.is_checked()).count() > 1
    }
}

/// What the menus offer.
#[wasm_bindgen]
pub fn choices() -> String {
    let mut releases = Vec::from_iter(VersionSet::all().iter().map(KafkaRelease::name));
    releases.reverse();
    json!({ "version": crate::VERSION, "releases": releases, "examples": pages::examples() }).to_string()
}

/// The page of a rule, as HTML.
#[wasm_bindgen]
pub fn rule(id: &str) -> String {
    controls::code(id).map(pages::page).unwrap_or_default()
}
