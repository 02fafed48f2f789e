//! Lists the places in which Compose accepts an unquoted date, such as `2024-01-01`. Anywhere else, its decoder rejects one.

use super::table::{LIST_ITEM, step_matches};

/// The paths that accept a date, separated by spaces. Each starts with a field, and has `*` for any key and `[]` for list items.
const DATE_PATHS: &str = "\
    annotations.* \
    annotations.[] \
    blkio_config.device_read_bps.[].rate \
    blkio_config.device_read_iops.[].rate \
    blkio_config.device_write_bps.[].rate \
    blkio_config.device_write_iops.[].rate \
    build.args.* \
    build.extra_hosts.[] \
    build.extra_hosts.*.[] \
    build.labels.* \
    build.provenance \
    build.sbom \
    build.shm_size \
    build.ssh.* \
    command \
    deploy.labels.* \
    deploy.resources.limits.memory \
    deploy.resources.reservations.devices.[].options.* \
    deploy.resources.reservations.devices.[].options.[] \
    deploy.resources.reservations.memory \
    develop.watch.[].exec.command \
    develop.watch.[].exec.environment.* \
    develop.watch.[].exec.environment.[] \
    driver_opts.* \
    entrypoint \
    env_file.[] \
    environment.* \
    environment.[] \
    external.* \
    extra_hosts.[] \
    extra_hosts.*.[] \
    gpus.[].options.* \
    gpus.[].options.[] \
    ipam.config.[].aux_addresses.* \
    ipam.options.* \
    labels.* \
    labels.[] \
    logging.options.* \
    mem_limit \
    mem_reservation \
    mem_swappiness \
    memswap_limit \
    networks.*.driver_opts.* \
    shm_size \
    sysctls.* \
    volumes.[].volume.labels.* \
";

/// Returns `true` if Compose accepts a date at `path`, which starts with the name of a field.
pub(super) fn are_accepted_at(path: &[&str]) -> bool {
    match path {
        [] | ["provider", "options", ..] => true,
        ["post_start" | "pre_stop", in_hooks @ ..] => {
            matches!(in_hooks, [LIST_ITEM, "command"] | [LIST_ITEM, "environment", _])
        }
        _ => {
            let is_in_extension = path.iter().any(|step| step.starts_with("x-"));
            is_in_extension || DATE_PATHS.split(' ').any(|pattern| path_matches(pattern, path))
        }
    }
}

fn path_matches(dotted_pattern: &str, path: &[&str]) -> bool {
    let patterns = dotted_pattern.split('.');
    patterns.clone().count() == path.len()
        && patterns.zip(path).all(|(pattern, step)| step_matches(pattern, step))
}
