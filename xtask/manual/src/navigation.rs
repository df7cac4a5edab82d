//! The list of pages beside each page. It is read from the README, so there is no second list to keep.

use crate::markdown::{parse, text_until};
use pulldown_cmark::{Event, Tag, TagEnd};

pub struct Navigation(pub Vec<Group>);

/// A table of the README whose first column links to pages.
pub struct Group {
    /// The head of that column.
    pub title: String,
    /// Each page's name, and its path in the repository.
    pub pages: Vec<(String, String)>,
}

impl Navigation {
    pub fn of(readme: &str) -> Navigation {
        let events = parse(readme);
        let mut groups = Vec::<Group>::new();
        let mut in_first_column = false;
        for (index, event) in events.iter().enumerate() {
            let text = |end| text_until(&events[index..], end);
            match (event, groups.last_mut()) {
                (Event::Start(Tag::TableHead), _) => {
                    groups.push(Group { title: text(TagEnd::TableCell), pages: Vec::new() })
                }
                (Event::Start(Tag::TableRow), _) => in_first_column = true,
                (Event::End(TagEnd::TableCell), _) => in_first_column = false,
                (Event::Start(Tag::Link { dest_url, .. }), Some(group))
                    if in_first_column && dest_url.ends_with(".md") =>
                {
                    group.pages.push((text(TagEnd::Link), dest_url.to_string()));
                }
                _ => {}
            }
        }
        groups.retain(|group| !group.pages.is_empty());
        Navigation(groups)
    }
}
