//! An AVL tree of indices. Node `i` stands for entry `i` of a map, so the tree needs no type parameter.

use crate::sort::permute;
use std::cmp::Ordering;

/// The sentinel index for a missing parent, child or root.
const NONE: u32 = u32::MAX;
const LEFT: usize = 0;
const RIGHT: usize = 1;

#[derive(Clone, Copy)]
struct Node {
    parent: u32,
    children: [u32; 2],
    height: u8,
}

/// The insertion point for a key that the tree does not have.
#[derive(Clone, Copy)]
pub(crate) struct Gap {
    parent: u32,
    side: usize,
}

#[derive(Clone)]
pub(crate) struct Tree {
    nodes: Vec<Node>,
    root: u32,
    /// Whether the indices are known to be in the order of their keys.
    is_sorted: bool,
}

impl Tree {
    pub(crate) const fn new() -> Tree {
        Tree { nodes: Vec::new(), root: NONE, is_sorted: true }
    }

    /// A tree for entries that are in order.
    #[inline(never)]
    pub(crate) fn sorted(len: usize) -> Tree {
        let mut tree = Tree::new();
        tree.nodes.resize(len, Node { parent: NONE, children: [NONE; 2], height: 1 });
        tree.root = tree.build(0, len as u32, NONE);
        tree
    }

    fn build(&mut self, start: u32, end: u32, parent: u32) -> u32 {
        if start == end {
            return NONE;
        }
        let middle = start.midpoint(end);
        let children = [self.build(start, middle, middle), self.build(middle + 1, end, middle)];
        *self.node_mut(middle) = Node { parent, children, height: 1 };
        self.update_height(middle);
        middle
    }

    /// Searches for a key. `compare` returns how it compares with the key at an index. Unlike the other methods it is copied for
    /// each type, because an indirect call for every node would cost as much as the search.
    pub(crate) fn find(&self, compare: impl Fn(usize) -> Ordering) -> Result<usize, Gap> {
        let (mut index, mut gap) = (self.root, Gap { parent: NONE, side: RIGHT });
        while let Some(node) = self.nodes.get(index as usize) {
            let side = match compare(index as usize) {
                Ordering::Less => LEFT,
                Ordering::Equal => return Ok(index as usize),
                Ordering::Greater => RIGHT,
            };
            (gap, index) = (Gap { parent: index, side }, node.children[side]);
        }
        Err(gap)
    }

    /// Adds a node for an entry that is appended.
    #[inline(never)]
    pub(crate) fn push(&mut self, Gap { parent, side }: Gap) {
        let index = u32::try_from(self.nodes.len()).expect("a map has fewer than 2^32 entries");
        self.is_sorted &= side == RIGHT && parent.wrapping_add(1) == index;
        self.nodes.push(Node { parent, children: [NONE; 2], height: 1 });
        if parent == NONE {
            (self.root, self.is_sorted) = (index, true);
        } else {
            self.node_mut(parent).children[side] = index;
        }
        self.rebalance_from(parent);
    }

    /// Removes an entry's node. The caller must swap that entry with the returned one, and then `swap_remove` it from there.
    #[inline(never)]
    pub(crate) fn remove(&mut self, index: usize) -> usize {
        let mut removed = index as u32;
        if !self.node(removed).children.contains(&NONE) {
            removed = self.neighbour(removed, RIGHT);
        }
        let Node { parent, children: [left, right], .. } = *self.node(removed);
        self.replace_child(parent, removed, if left == NONE { right } else { left });
        self.rebalance_from(parent);

        self.nodes.swap_remove(removed as usize);
        let last = self.nodes.len() as u32;
        if removed != last {
            self.is_sorted = false;
            let Node { parent, children, .. } = *self.node(removed);
            self.replace_child(parent, last, removed);
            [LEFT, RIGHT].into_iter().for_each(|side| self.attach(removed, side, children[side]));
        }
        removed as usize
    }

    /// Puts the entries into the order of their keys, by calling `swap`.
    #[inline(never)]
    pub(crate) fn sort(&mut self, swap: &mut dyn FnMut(usize, usize)) {
        if !self.is_sorted {
            permute(self.indices().collect(), swap);
            *self = Tree::sorted(self.nodes.len());
        }
    }

    /// All indices, in the order of their keys.
    #[inline(never)]
    pub(crate) fn indices(&self) -> Indices<'_> {
        let ends = match self.nodes.len() as u32 {
            0 => [NONE; 2],
            len if self.is_sorted => [0, len - 1],
            _ => [self.outermost(self.root, LEFT), self.outermost(self.root, RIGHT)],
        };
        Indices { tree: self, ends }
    }

    /// The indices of a range, in order. `locate` returns whether the key at an index is below, in or above the range.
    #[inline(never)]
    pub(crate) fn range(&self, locate: &dyn Fn(usize) -> Ordering) -> Indices<'_> {
        let end = |outward: usize| {
            let (mut index, mut found) = (self.root, NONE);
            while index != NONE {
                let side = match locate(index as usize) {
                    Ordering::Less => RIGHT,
                    Ordering::Greater => LEFT,
                    Ordering::Equal => {
                        found = index;
                        outward
                    }
                };
                index = self.node(index).children[side];
            }
            found
        };
        Indices { tree: self, ends: [end(LEFT), end(RIGHT)] }
    }

    fn node(&self, index: u32) -> &Node {
        &self.nodes[index as usize]
    }

    fn node_mut(&mut self, index: u32) -> &mut Node {
        &mut self.nodes[index as usize]
    }

    /// The heights of a node's two subtrees.
    fn heights(&self, index: u32) -> [u8; 2] {
        self.node(index).children.map(|child| self.nodes.get(child as usize).map_or(0, |node| node.height))
    }

    fn update_height(&mut self, index: u32) {
        let [left, right] = self.heights(index);
        self.node_mut(index).height = left.max(right) + 1;
    }

    fn outermost(&self, mut index: u32, side: usize) -> u32 {
        while index != NONE && self.node(index).children[side] != NONE {
            index = self.node(index).children[side];
        }
        index
    }

    /// The node with the next smaller (`LEFT`) or larger (`RIGHT`) key.
    fn neighbour(&self, mut index: u32, side: usize) -> u32 {
        let child = self.node(index).children[side];
        if child != NONE {
            return self.outermost(child, 1 - side);
        }
        loop {
            let parent = self.node(index).parent;
            if parent == NONE || self.node(parent).children[side] != index {
                return parent;
            }
            index = parent;
        }
    }

    fn attach(&mut self, parent: u32, side: usize, child: u32) {
        if parent == NONE {
            self.root = child;
        } else {
            self.node_mut(parent).children[side] = child;
        }
        if child != NONE {
            self.node_mut(child).parent = parent;
        }
    }

    fn replace_child(&mut self, parent: u32, old: u32, new: u32) {
        let is_right = parent != NONE && self.node(parent).children[RIGHT] == old;
        self.attach(parent, usize::from(is_right), new);
    }

    /// Lifts a node's child on one side above it, and returns that child.
    fn rotate(&mut self, index: u32, side: usize) -> u32 {
        let Node { parent, children, .. } = *self.node(index);
        let child = children[side];
        self.replace_child(parent, index, child);
        self.attach(index, side, self.node(child).children[1 - side]);
        self.attach(child, 1 - side, index);
        self.update_height(index);
        self.update_height(child);
        child
    }

    fn rebalance_from(&mut self, mut index: u32) {
        while index != NONE {
            let (old_height, [left, right]) = (self.node(index).height, self.heights(index));
            if left.abs_diff(right) > 1 {
                let side = usize::from(right > left);
                let child = self.node(index).children[side];
                let heights = self.heights(child);
                if heights[1 - side] > heights[side] {
                    self.rotate(child, 1 - side);
                }
                index = self.rotate(index, side);
            } else {
                self.node_mut(index).height = left.max(right) + 1;
            }
            if self.node(index).height == old_height {
                return;
            }
            index = self.node(index).parent;
        }
    }
}

/// An iterator over indices in the order of their keys.
#[derive(Clone)]
pub(crate) struct Indices<'a> {
    tree: &'a Tree,
    /// The first and the last remaining index.
    ends: [u32; 2],
}

impl Indices<'_> {
    #[inline(never)]
    fn take_from(&mut self, side: usize) -> Option<usize> {
        let index = Some(self.ends[side]).filter(|index| *index != NONE)?;
        if index == self.ends[1 - side] {
            self.ends = [NONE; 2];
        } else if self.tree.is_sorted {
            self.ends[side] = if side == LEFT { index + 1 } else { index - 1 };
        } else {
            self.ends[side] = self.tree.neighbour(index, 1 - side);
        }
        Some(index as usize)
    }
}

impl Iterator for Indices<'_> {
    type Item = usize;

    fn next(&mut self) -> Option<usize> {
        self.take_from(LEFT)
    }
}

impl DoubleEndedIterator for Indices<'_> {
    fn next_back(&mut self) -> Option<usize> {
        self.take_from(RIGHT)
    }
}

#[cfg(test)]
impl Tree {
    /// Panics unless every node has its true height, is balanced, and is the parent of its children.
    pub(crate) fn assert_balanced(&self) {
        for (index, node) in (0..).zip(&self.nodes) {
            let [left, right] = self.heights(index);
            assert!(left.abs_diff(right) <= 1 && node.height == left.max(right) + 1);
            assert!(node.children.iter().all(|child| *child == NONE || self.node(*child).parent == index));
        }
    }
}
