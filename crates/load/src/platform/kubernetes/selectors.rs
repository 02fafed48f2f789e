//! Which of Kubernetes' Services lead to which pods. A Service leads to the pods that have all labels of its selector.

use model::Labels;
use reading::hash::HashMap;

/// The selectors of some Services, by their place in the list.
pub(crate) struct Selectors {
    all: Vec<Vec<(String, String)>>,
    /// Each selector under the one of its labels that the fewest others have.
    by_label: HashMap<(String, String), Vec<usize>>,
}

impl Selectors {
    pub(crate) fn new(all: Vec<Vec<(String, String)>>) -> Selectors {
        let mut counts: HashMap<&(String, String), usize> = HashMap::default();
        for label in all.iter().flatten() {
            *counts.entry(label).or_default() += 1;
        }
        let mut by_label: HashMap<_, Vec<usize>> = HashMap::default();
        for (i, selector) in all.iter().enumerate() {
            if let Some(rarest) = selector.iter().min_by_key(|label| counts.get(label)) {
                by_label.entry(rarest.clone()).or_default().push(i);
            }
        }
        Selectors { all, by_label }
    }

    /// The Services that lead to a pod with these labels, in their order.
    pub(crate) fn of(&self, labels: &Labels) -> Vec<usize> {
        let fits =
            |i: &usize| self.all.get(*i).is_some_and(|wanted| wanted.iter().all(|l| labels.contains(l)));
        let candidates = labels.iter().filter_map(|label| self.by_label.get(label)).flatten();
        let mut found: Vec<usize> = candidates.copied().filter(fits).collect();
        found.sort_unstable();
        found.dedup();
        found
    }
}
