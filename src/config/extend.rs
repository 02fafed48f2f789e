//! `extend`: a settings file on top of another one.

use std::path::PathBuf;

use super::{Document, SettingsToml, Word, parse_extending};
use crate::failure::CommandError;
use kraftlint_reading::source::{FileContent, fs, native, path};

/// Reads the file that `word` names. `chain` has the real paths of those that lead to the `document`.
pub(super) fn read(
    word: &Word,
    document: &Document<'_>,
    chain: &[PathBuf],
) -> Result<SettingsToml, CommandError> {
    let name = path::join(path::parent(document.name), &native::with_slashes(word.get_ref()));
    let wrong = |why: &str| document.wrong(word, &format!("cannot extend {name}: {why}"));
    let real = fs::canonicalize(&name).map_err(|_| wrong("it does not exist"))?;
    // The user may not have named this file, and an error would quote from it.
    if !fs::is_file(&real) || real.extension().is_none_or(|ending| ending != "toml") {
        return Err(wrong("it is not a .toml file"));
    }

    let mut chain = chain.to_vec();
    chain.extend(fs::canonicalize(document.name));
    if chain.contains(&real) {
        return Err(wrong("it extends this file in turn"));
    }

    let bytes = fs::read(&real).map_err(|why| wrong(&why.to_string()))?;
    parse_extending(&name, FileContent::decode(&bytes).body(), &|path| fs::exists(path), &chain)
}

/// Takes from `base` what `config` does not set. All that has paths stays in `base`, because they are relative to it.
pub(super) fn inherit(config: &mut SettingsToml, mut base: SettingsToml) {
    config.kafka_version = config.kafka_version.or(base.kafka_version);
    config.production = config.production.or(base.production);
    config.fail_on = config.fail_on.or(base.fail_on);
    config.strict = config.strict.or(base.strict);
    config.require_reason = config.require_reason.or(base.require_reason);

    // The first entry that matches a rule counts.
    config.severity.append(&mut base.severity);
    let own =
        || config.images.iter().map(|(name, _)| name).chain(config.dockerfiles.iter().map(|(name, _)| name));
    base.images.retain(|(image, _)| own().all(|own| own != image));
    base.dockerfiles.retain(|(image, _)| own().all(|own| own != image));
    config.dockerfiles.append(&mut base.dockerfiles);
    config.images.append(&mut base.images);
    base.policies.retain(|policy| config.policies.iter().all(|own| own.name != policy.name));
    config.policies.append(&mut base.policies);

    config.extended = std::mem::take(&mut base.extended);
    config.extended.insert(0, base);
}
