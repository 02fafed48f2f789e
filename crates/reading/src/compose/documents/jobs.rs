//! Validates the top-level `jobs` section. kraftlint only uses the names of the jobs.

use crate::compose::project_loader::ProjectLoader;
use crate::compose::schema::SchemaViolation;
use crate::compose::values::InterpolatedFile;
use crate::compose::{canonical, schema};
use crate::yaml::MappingEntry;

/// Reports malformed jobs in `section`, and records the name of each job.
pub(super) fn read_jobs(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    section: MappingEntry,
) {
    let tree = values.tree();
    if !tree.is_mapping(section.value) {
        loader.problems.refuse(values.span(section.key), None, "`jobs` is not a mapping");
    }

    for job in tree.entries(section.value) {
        let name = tree.str(job.key).unwrap_or("");
        if let Some((node, message)) = check_job(values, name, job) {
            loader.problems.refuse(values.span(node), None, message);
        }
        loader.job_names.insert(name.to_owned());
    }
}

/// Returns the first violation in a job.
fn check_job(values: &InterpolatedFile, name: &str, job: MappingEntry) -> Option<SchemaViolation> {
    let tree = values.tree();
    if !schema::is_valid_name(name) {
        return Some((job.key, format!("`{name}` is not a valid job name")));
    }
    if !tree.is_mapping(job.value) {
        return Some((job.key, format!("the job `{name}` is not a mapping")));
    }

    let field_violation = tree.entries(job.value).iter().find_map(|field| {
        canonical::find_violation(values, tree.str(field.key).unwrap_or(""), field.value, None)
    });

    // Each job is validated on its own, as if no other file set or overrode its fields.
    let has_earlier_value = |_: &[&str]| false;
    let is_last_layer = true;
    let schema_violation =
        schema::check_resource(values, "job", job.value, &has_earlier_value, is_last_layer);

    let (node, message) = schema_violation.or(field_violation)?;
    Some((node, format!("job `{name}`: {message}")))
}
