//! Insertion sorts for short lists.
//!
//! The standard library's sort is faster on long lists, but adds about 4 kB of code per element type, as does
//! collecting into a set.

/// Sorts items stably. `comes_after(a, b)` returns whether `a` belongs after `b`.
pub fn sorted_by<T>(items: impl IntoIterator<Item = T>, comes_after: impl Fn(&T, &T) -> bool) -> Vec<T> {
    let mut all: Vec<T> = Vec::new();
    for item in items {
        let at = all.partition_point(|other| !comes_after(other, &item));
        all.insert(at, item);
    }
    all
}

/// Sorts items and removes duplicates.
pub fn distinct<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut all: Vec<T> = Vec::new();
    for item in items {
        if let Err(at) = all.binary_search(&item) {
            all.insert(at, item);
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sort_is_stable() {
        let pairs = [(3, 'a'), (1, 'b'), (3, 'c'), (2, 'd'), (1, 'e')];
        let sorted: String = sorted_by(pairs, |a, b| a.0 > b.0).into_iter().map(|(_, letter)| letter).collect();
        assert_eq!(sorted, "bedac");
        assert_eq!(distinct([3, 1, 3, 2, 1]), [1, 2, 3]);
    }
}
