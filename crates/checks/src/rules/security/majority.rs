//! Sorts nodes into kinds, to tell the usual ones from those that differ.

use reading::sort::Order as _;

/// The most common kind first: one item with each key. Nearly always, all nodes are alike.
pub(super) fn by_count<T, K: PartialEq>(items: impl Iterator<Item = T>, key: impl Fn(&T) -> K) -> Vec<T> {
    // If very many differ, a few are enough to show that.
    const FEW: usize = 16;
    let mut out: Vec<(K, T, usize)> = Vec::new();
    for item in items {
        let own = key(&item);
        if let Some((.., count)) = out.iter_mut().find(|(k, ..)| *k == own) {
            *count += 1;
        } else if out.len() < FEW {
            out.push((own, item, 1));
        }
    }
    out.order_by_key(|(.., count)| std::cmp::Reverse(*count));
    out.into_iter().map(|(_, item, _)| item).collect()
}
