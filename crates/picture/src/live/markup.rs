//! A sprite's SVG together with its division into elements, so that the page can replace them one by one.

use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Markup {
    pub text: Rc<str>,
    /// Where each element starts.
    starts: Rc<[usize]>,
}

impl Markup {
    /// One element, with anything inside it.
    pub fn group(text: &str) -> Markup {
        Markup { text: text.into(), starts: Rc::new([0]) }
    }

    /// Shapes and texts without children, as the painters of cards and panels append them to a string. Texts are escaped.
    pub fn leaves(text: &str) -> Markup {
        debug_assert!(!text.contains("</g>"), "a group is no leaf");
        let mut starts = Vec::new();
        for (start, pair) in text.as_bytes().windows(2).enumerate() {
            if pair[0] == b'<' && pair[1] != b'/' {
                starts.push(start);
            }
        }
        Markup { text: text.into(), starts: starts.into() }
    }

    pub fn elements(&self) -> Vec<&str> {
        let mut elements = Vec::new();
        for (index, start) in self.starts.iter().enumerate() {
            let end = self.starts.get(index + 1).copied().unwrap_or(self.text.len());
            elements.push(&self.text[*start..end]);
        }
        elements
    }
}

#[cfg(test)]
mod tests {
    use super::Markup;
    use crate::svg;

    #[test]
    fn each_leaf_is_an_element_and_so_is_a_group() {
        let mut words = String::new();
        svg::words(&mut words, "key", 0.0, 0.0, "a <b/> 订单");
        let all = format!("<rect/>{words}<path/>");

        assert_eq!(Markup::leaves(&all).elements(), ["<rect/>", &words, "<path/>"]);
        assert!(Markup::leaves("").elements().is_empty());
        let group = format!("<g>{all}</g>");
        assert_eq!(Markup::group(&group).elements(), [&group]);
    }
}
