//! Patches SVG that Yew does not manage. Laying out text is the costliest part of a frame, so unchanged elements stay.

use web_sys::Element;

/// Turns a parent's children from the elements `before` into the elements `after`, each given as its markup.
pub fn patch(parent: &Element, before: &[&str], after: &[&str]) {
    let is_known = !before.is_empty() && parent.child_element_count() as usize == before.len();
    if !is_known || replace_changed(parent, before, after).is_none() {
        parent.set_inner_html(&after.concat());
    }
}

fn replace_changed(parent: &Element, before: &[&str], after: &[&str]) -> Option<()> {
    // The first old child that is neither kept nor removed yet, and its index.
    let mut child = parent.first_element_child();
    let mut next = 0;
    for (index, markup) in after.iter().enumerate() {
        if let Some(kept) = find_kept(before, after, next, index) {
            child = remove(child, kept - next)?.next_element_sibling();
            next = kept + 1;
        } else if let Some(child) = &child {
            child.insert_adjacent_html("beforebegin", markup).ok()?;
        } else {
            parent.insert_adjacent_html("beforeend", markup).ok()?;
        }
    }
    remove(child, before.len() - next);
    Some(())
}

/// The old element from `next` on that can stay as the new one at `index`. Those that it skips are removed, so the search
/// ends at one that is unchanged in its own place.
fn find_kept(before: &[&str], after: &[&str], next: usize, index: usize) -> Option<usize> {
    if before.get(index) == after.get(index) {
        return Some(index);
    }

    for (old, markup) in before.iter().enumerate().skip(next) {
        if after.get(old) == Some(markup) {
            return None;
        }
        if *markup == after[index] {
            return Some(old);
        }
    }
    None
}

/// Removes so many siblings, and returns the next.
fn remove(mut child: Option<Element>, count: usize) -> Option<Element> {
    for _ in 0..count {
        let removed = child?;
        child = removed.next_element_sibling();
        removed.remove();
    }
    child
}
