//! The one answer to "which other clusters would this change reach, although they do not need it?"

use std::borrow::Cow;

use super::dependents::{DependentCluster, names_of_spared};
use super::edited::asks_for_edit;
use super::needs::{clusters_of_finding, need_of_edit, needs_of_all, slip_of_finding};
use super::survey_overlap::SurveyOverlap;
use super::users::all_variants;
use super::view::ModelView;
use crate::base::advice::yaml_lines::YamlFile;
use crate::base::prelude::*;
use crate::base::survey::{NeededChange, OutsideFacts, SharedMistake};
use crate::run::passes::severity_by_doubt::plain_starts::is_plain_start;
use kraftlint_model::{Variant, VariantKind};

/// The clusters that share the files of a run: its own, and those that a survey has found around them.
pub(crate) struct SharingClusters<'m> {
    run: ModelView<'m>,
    survey: Option<ModelView<'m>>,
    repeated: SurveyOverlap<'m>,
    unsearched: &'m HashSet<FileId>,
}

/// Those who need the changes of one finding.
pub(crate) struct ChangeOwners<'m> {
    pub(super) clusters: Vec<ClusterRef>,
    /// The variant of the finding comes first, and then the others that have the fault.
    variants: Vec<&'m Variant>,
    slip: SharedMistake,
}

impl<'m> ChangeOwners<'m> {
    pub(crate) fn new(cx: &Context<'m>, finding: &Finding) -> ChangeOwners<'m> {
        ChangeOwners {
            clusters: clusters_of_finding(cx, finding),
            variants: Vec::new(),
            slip: slip_of_finding(cx, finding),
        }
    }

    /// For a finding about the variant `own`.
    pub(crate) fn with_variants(self, own: &'m Variant, with_fault: &[&'m Variant]) -> ChangeOwners<'m> {
        ChangeOwners { variants: [&[own], with_fault].concat(), ..self }
    }

    pub(crate) fn rule(&self) -> Code {
        self.slip.code
    }
}

impl<'m> SharingClusters<'m> {
    /// `None` if no two clusters read the same file, as in most runs. `surveyed` is the model of the survey in `outside`.
    pub(crate) fn new(
        cx: &'m Context<'m>,
        (outside, surveyed): (&'m OutsideFacts, Option<&'m Context<'m>>),
        findings: &[&Finding],
    ) -> Option<SharingClusters<'m>> {
        let variants = all_variants(cx.model).count();
        let has_others = surveyed.is_some() || !outside.unsearched.is_empty() || variants > 1;
        if !has_others && cx.clusters_with_nodes().nth(1).is_none()
            || !findings.iter().copied().any(asks_for_edit)
        {
            return None;
        }

        let mut run = ModelView::new(cx, cx, outside);
        if !has_others && variants == 0 && cx.sources.ids().all(|file| run.readers(file).len() < 2) {
            return None;
        }
        run.needs = Cow::Owned(needs_of_all(cx, findings));

        let mut reach = SharingClusters {
            run,
            survey: None,
            repeated: SurveyOverlap::default(),
            unsearched: &outside.unsearched,
        };
        if let (Some(surveyed), Some(survey)) = (surveyed, &outside.survey) {
            let mut view = ModelView::new(cx, surveyed, outside);
            view.needs = Cow::Borrowed(&survey.needs);
            (reach.survey, reach.repeated) = (Some(view), SurveyOverlap::find(cx, surveyed, outside));
        }
        Some(reach)
    }

    /// All but the `owners` that the change of `need` would reach, and that do not have the same need.
    pub(crate) fn spared(&self, owners: &ChangeOwners<'_>, need: &NeededChange) -> Vec<DependentCluster<'m>> {
        let mut spared = match owners.variants.is_empty() {
            true => self.clusters_beside_cluster(owners, need),
            false => self.clusters_beside_variant(owners, need),
        };
        for view in self.views() {
            let mut reached = self.other_variants(view, owners, need);
            reached.retain(|variant| !view.variant_has_slip(variant, &owners.slip));
            spared.extend(
                reached.into_iter().map(|variant| DependentCluster::Variant(variant, view.cx.sources)),
            );
        }
        if spared.is_empty() && self.unsearched.contains(&need.place.file) {
            spared.push(DependentCluster::Unknown);
        }
        spared
    }

    /// A run only lists the changed values and the risks of its own clusters, so an unsafe fix names the others that it changes.
    pub(crate) fn name_unchecked(&self, owners: &ChangeOwners<'_>, fix: &mut Fix) {
        let Some(survey) = self.survey.as_ref().filter(|_| fix.safety == Safety::Unsafe) else { return };
        let own_files = self.compose_files_of_first(&owners.clusters);

        let mut unchecked = Vec::new();
        for need in fix.edits.iter().map(|edit| need_of_edit(self.run.cx, edit)) {
            unchecked.extend(survey.describe_all(
                &self.other_clusters(survey, owners, &need),
                &need,
                &own_files,
            ));
            let variants = self.other_variants(survey, owners, &need);
            unchecked.extend(
                variants.into_iter().map(|variant| DependentCluster::Variant(variant, survey.cx.sources)),
            );
        }
        if !unchecked.is_empty() {
            let names = distinct(names_of_spared(&unchecked, owners.variants.first().copied()));
            fix.message += &format!(", also for {}, which this run does not check", join_names(&names));
        }
    }

    /// Whether another inventory gets the `group_vars` beside this one.
    pub(crate) fn has_inventory_beside(&self, inventory: &Variant) -> bool {
        self.views().any(|view| view.has_inventory_beside(inventory.file))
    }

    fn views(&self) -> impl Iterator<Item = &ModelView<'m>> {
        [&self.run].into_iter().chain(&self.survey)
    }

    fn is_run(&self, view: &ModelView<'m>) -> bool {
        std::ptr::eq(view, &self.run)
    }

    /// The clusters to spare if the owners are in containers or in property files.
    fn clusters_beside_cluster(
        &self,
        owners: &ChangeOwners<'_>,
        need: &NeededChange,
    ) -> Vec<DependentCluster<'m>> {
        let own = &owners.clusters;
        if !self.has_other_readers(need.place.file) {
            return Vec::new();
        }
        // If it is unknown what the text is for, it may count for all that read its file.
        let is_known = !self.run.usages.at(need.place).is_empty();
        let mut reached = match is_known {
            true => self.run.users(need),
            false => self.run.readers_apart_from(need.place.file, own),
        };
        // The line may be that of a program which talks to two clusters, and counts for the other one.
        if is_known && !reached.iter().any(|cluster| own.contains(cluster)) {
            return Vec::new();
        }
        reached
            .retain(|cluster| !own.contains(cluster) && !self.run.needs_it_too(*cluster, need, &owners.slip));
        reached.retain(|cluster| self.run.reads_as_written(*cluster, need.place.file));
        reached.retain(|cluster| !is_plain_start(self.run.cx.model, *cluster));

        let own_files = self.compose_files_of_first(own);
        let mut spared = self.run.describe_all(&reached, need, &own_files);
        if let Some(survey) = &self.survey {
            let mut reached = if is_known { survey.users(need) } else { survey.readers(need.place.file) };
            reached.retain(|at| {
                !self.repeated.clusters.contains(at) && !survey.is_cured_by(*at, need, &owners.slip)
            });
            reached.retain(|cluster| survey.reads_as_written(*cluster, need.place.file));
            spared.extend(survey.describe_all(&reached, need, &own_files));
        }
        spared
    }

    /// The same if they are variants, whose files a Compose project may read as well.
    fn clusters_beside_variant(
        &self,
        owners: &ChangeOwners<'_>,
        need: &NeededChange,
    ) -> Vec<DependentCluster<'m>> {
        let mut spared = Vec::new();
        for view in self.views() {
            let mut reached = self.other_clusters(view, owners, need);
            reached.retain(|cluster| !view.cluster_has_slip(*cluster, &owners.slip));
            spared.extend(view.describe_all(&reached, need, &[]));
        }
        spared
    }

    /// The clusters of `view` that the change reaches, apart from the owners and those that [`Self::other_variants`] has.
    fn other_clusters(
        &self,
        view: &ModelView<'m>,
        owners: &ChangeOwners<'_>,
        need: &NeededChange,
    ) -> Vec<ClusterRef> {
        let is_other = |cluster: &ClusterRef| {
            let is_own = match self.is_run(view) {
                true => owners.clusters.contains(cluster),
                false => self.repeated.clusters.contains(cluster),
            };
            !is_own && (owners.variants.is_empty() || view.variant_of_cluster(*cluster).is_none())
        };
        if !view.readers(need.place.file).iter().any(is_other) {
            return Vec::new();
        }
        view.users(need).into_iter().filter(is_other).collect()
    }

    /// The variants of `view` that the change reaches, apart from the owners.
    fn other_variants(
        &self,
        view: &ModelView<'m>,
        owners: &ChangeOwners<'_>,
        need: &NeededChange,
    ) -> Vec<&'m Variant> {
        let mut reached = view.variants_with(need.place.file);
        if reached.is_empty() {
            return reached;
        }
        let known = self.known_variants(view, owners, need);
        reached.retain(|variant| !known.contains(variant.name.as_str()));
        // Several releases may be written out in one file, and share nothing.
        reached
            .retain(|variant| owners.variants.first().is_none_or(|own| !view.is_file_of(variant, own.file)));

        // A patch may or may not replace the value.
        let is_overlay = owners.variants.first().is_some_and(|own| own.kind == VariantKind::Overlay);
        if let Some(keys) =
            (!is_overlay && !reached.is_empty()).then(|| self.keys_of_value(need.place)).flatten()
        {
            let of_owners = owners.variants.iter().flat_map(|own| &own.inputs).copied();
            let shared = Vec::from_iter(of_owners.chain([need.place.file]));
            reached.retain(|variant| !view.overrides(variant, &keys, &shared));
        }
        reached
    }

    /// The names of the variants that are owners, or that another answer has.
    fn known_variants<'k>(
        &'k self,
        view: &ModelView<'m>,
        owners: &'k ChangeOwners<'_>,
        need: &NeededChange,
    ) -> HashSet<&'k str> {
        let mut variants = Vec::new();
        if owners.variants.is_empty() {
            // It is known which lines of the file these clusters use.
            let mut readers = view.readers(need.place.file);
            readers.retain(|cluster| view.reads_as_written(*cluster, need.place.file));
            variants.extend(readers.into_iter().filter_map(|cluster| view.variant_of_cluster(cluster)));
        }
        match owners.variants.as_slice() {
            _ if !self.is_run(view) => {}
            [] => variants.extend(owners.clusters.iter().filter_map(|at| view.variant_of_cluster(*at))),
            own => variants.extend(own),
        }

        let mut names = HashSet::from_iter(variants.into_iter().map(|variant| variant.name.as_str()));
        if !self.is_run(view) {
            names.extend(&self.repeated.variants);
        }
        names
    }

    /// The keys that lead to the value at `place` in a YAML file.
    fn keys_of_value(&self, place: Span) -> Option<Vec<String>> {
        let value = YamlFile::read(self.run.cx.sources, place.file)?.scalar_at(place)?;
        (!value.is_key).then_some(value.path)
    }

    fn compose_files_of_first(&self, clusters: &[ClusterRef]) -> Vec<&'m str> {
        clusters.first().map(|cluster| self.run.compose_files(*cluster)).unwrap_or_default()
    }

    fn has_other_readers(&self, file: FileId) -> bool {
        let mut surveyed = self.survey.iter().flat_map(|survey| survey.readers(file));
        self.run.readers(file).len() > 1 || surveyed.any(|cluster| !self.repeated.clusters.contains(&cluster))
    }
}
