//! Collects what is needed to simulate the start commands of a container: its files, working directory, variables and shell.

use super::environment;
use super::view::ContainerView;
use crate::shared::image::script_walk::ContainerStart;
use crate::shared::prelude::*;
use kraftlint_model::Networking;

/// Parts of image names that indicate a distribution in which `sh` is not dash.
const DISTRIBUTIONS_WITHOUT_DASH: [&str; 9] =
    ["alma", "alpine", "amazon", "busybox", "centos", "fedora", "oracle", "rocky", "ubi"];

/// Returns the state in which the start commands of `container` begin.
pub(super) fn for_container<'c>(container: &'c ContainerView<'_>) -> ContainerStart<'c> {
    // A generic base image is one for any purpose, such as `eclipse-temurin`.
    let has_generic_base_image = container.is_built_on_public_image() && container.image_facts().is_unknown();
    // Without a script or a `$` in the command, the variables need not be collected.
    let may_use_variables = container.mounts().next().is_some()
        || container.built.is_some()
        || container.words.iter().any(|word| word.as_str().contains('$'));

    ContainerStart {
        added_files: container.contents(),
        built_image: container.built.as_ref(),
        words: &container.words,
        folder: working_directory(container, has_generic_base_image).unwrap_or_default(),
        variables: if may_use_variables { environment::for_shell(container) } else { Vec::new() },
        has_no_other_variables: may_use_variables && are_all_variables_known(container),
        has_generic_base_image,
        has_service_links: matches!(container.process.networking(), Networking::Flat),
        sh_may_be_dash: sh_may_be_dash(container, has_generic_base_image),
        is_entrypoint: Box::new(|word| container.names_entrypoint(word)),
        sample_files: None,
    }
}

/// Returns the working directory that the service or else the Dockerfile sets, or `None` if it is unknown.
fn working_directory<'c>(container: &'c ContainerView<'_>, has_generic_base_image: bool) -> Option<&'c str> {
    let mut options = container.process.other_options.iter();
    if let Some(option) = options.rfind(|option| is_working_directory_option(&option.name)) {
        return option.value.known_str();
    }

    // Without a `WORKDIR`, the folder is `/`, but a vendor's base image may have a working directory of its own.
    let folder = container.built.as_ref()?.workdir.as_str();
    if has_generic_base_image || folder != "/" { Some(folder) } else { None }
}

fn is_working_directory_option(name: &str) -> bool {
    matches!(name, "working_dir" | "workingDir" | "--workdir" | "-w")
}

/// Returns `true` if the files show all variables that the user gives the container, including those of an image that the user builds.
fn are_all_variables_known(container: &ContainerView<'_>) -> bool {
    let has_unread_dockerfile = container.process.build.is_some() && container.built.is_none();
    // A private base image may set variables of its own.
    let has_private_base_image = || container.built.is_some() && !container.is_built_on_public_image();
    container.process.environment_gap.is_none() && !has_unread_dockerfile && !has_private_base_image()
}

/// Returns `true` if the image may be based on Debian or Ubuntu, where `sh` is dash. Most public images are, and so is Bitnami's.
fn sh_may_be_dash(container: &ContainerView<'_>, has_generic_base_image: bool) -> bool {
    let image = container.image_reference().map_or("", Text::as_str);
    (has_generic_base_image && !contains_any(image, &DISTRIBUTIONS_WITHOUT_DASH)) || image.contains("bitnami")
}
