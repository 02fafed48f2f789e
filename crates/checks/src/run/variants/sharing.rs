//! Which variants use a line, and which of them have a fault.

use std::ptr;

use crate::base::advice::yaml_lines::YamlFile;
use crate::base::english::join_all;
use crate::base::prelude::*;
use model::{Variant, VariantKind};
use reading::source::Sources;

/// The variants that use each file.
pub(crate) struct Users<'m>(HashMap<FileId, Vec<&'m Variant>>);

impl<'m> Users<'m> {
    pub(crate) fn of(model: &'m Model) -> Users<'m> {
        let mut users: HashMap<FileId, Vec<&Variant>> = HashMap::default();
        for variant in model.variants.made.values().chain(model.variants.inventories.values()) {
            for file in HashSet::from_iter(variant.inputs.iter().chain(&variant.outputs)) {
                users.entry(*file).or_default().push(variant);
            }
        }
        Users(users)
    }

    pub(crate) fn of_file(&self, file: FileId) -> &[&'m Variant] {
        self.0.get(&file).map_or(&[], Vec::as_slice)
    }
}

/// The variants, as one finding sees them.
pub(crate) struct Sharing<'m> {
    pub(crate) sources: &'m Sources,
    pub(crate) users: &'m Users<'m>,
    pub(crate) own: &'m Variant,
    /// Those that need the same change, its own included.
    pub(crate) with_fault: &'m [&'m Variant],
}

impl<'m> Sharing<'m> {
    /// The variants that a change at `place` would reach, although they do not need it.
    pub(super) fn spared(&self, place: Span) -> Vec<&'m Variant> {
        let place = self.sources.origin(place);
        let mut spared = self.without_fault(place.file);
        if spared.is_empty() || self.own.kind == VariantKind::Overlay {
            return spared;
        }

        if let Some(value) = YamlFile::read(self.sources, place.file).and_then(|file| file.scalar_at(place))
            && !value.is_key
        {
            spared.retain(|other| !self.overrides(other, &value.path));
        }
        spared
    }

    /// Those that start from this variant's own file, as all do from the default values of a chart.
    pub(super) fn built_on_own(&self) -> Vec<&'m Variant> {
        let own = self.with_fault.iter().map(|variant| self.without_fault(variant.file));
        own.max_by_key(Vec::len).unwrap_or_default()
    }

    fn without_fault(&self, file: FileId) -> Vec<&'m Variant> {
        let with_fault = HashSet::from_iter(self.with_fault.iter().map(|variant| ptr::from_ref(*variant)));
        let mut others = self.users.of_file(file).to_vec();
        // Several releases may be written out in one file, and share nothing.
        others.retain(|other| other.file != self.own.file && !with_fault.contains(&ptr::from_ref(*other)));
        others
    }

    /// Does a file that only `variant` has set these keys for all of its nodes?
    fn overrides(&self, variant: &Variant, keys: &[String]) -> bool {
        let for_all = self.own_files(variant).filter(|file| !self.sources.name(*file).contains("host_vars/"));
        for_all.filter_map(|file| YamlFile::read(self.sources, file)).any(|file| file.has(keys))
    }

    /// The files that no other variant has.
    pub(super) fn own_files(&self, variant: &Variant) -> impl Iterator<Item = FileId> {
        variant.inputs.iter().copied().filter(|file| self.users.of_file(*file).len() == 1)
    }

    /// The sentence that says who else uses `place`, if somebody does.
    pub(super) fn warning(&self, place: Span) -> Option<String> {
        let spared = self.spared(place);
        if spared.is_empty() {
            return None;
        }
        let names = short_names(&[&[self.own], spared.as_slice()].concat());
        let file = self.sources.name(self.sources.origin(place).file);
        Some(format!(
            "{file} is also used for {}, where this change is not needed.",
            join_names(names.get(1..)?)
        ))
    }

    /// A file of each variant that needs the change, as a list.
    pub(super) fn files_with_fault(&self, file_of: impl Fn(&Variant) -> String) -> String {
        join_all(&Vec::from_iter(self.with_fault.iter().map(|variant| file_of(variant))))
    }
}

/// Their names without the folder that they share: `dev` and `prod`.
pub(crate) fn short_names(variants: &[&Variant]) -> Vec<String> {
    let folders = variants.iter().map(|variant| path::parent(&variant.name));
    let shared = folders.reduce(|a, b| path::common(a, b)).unwrap_or("");

    let mut names = Vec::new();
    for variant in variants {
        let name = variant.name.strip_prefix(shared).unwrap_or(&variant.name).trim_start_matches('/');
        names.push(match (variant.kind, name) {
            (VariantKind::Chart, "values") | (VariantKind::BitnamiValues, "" | ".") => {
                "the default values".to_owned()
            }
            (_, "" | ".") => "the top folder".to_owned(),
            _ => name.to_owned(),
        });
    }
    names
}
