//! A composition's keys as a tree of words, which is all that TOML and links have in common.
//!
//! As text, each entry is a line: its depth as one digit, its key, and a tab before its word if it has one. The items of a
//! list have no key. **Links store this format, so it must stay readable.**

/// The entries of the top level, under an entry without a key.
pub type Description = Entry;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Entry {
    pub key: String,
    pub word: Option<String>,
    pub entries: Vec<Entry>,
}

impl Entry {
    pub(crate) fn of_word(key: &str, word: impl ToString) -> Entry {
        Entry { key: key.to_owned(), word: Some(word.to_string()), entries: Vec::new() }
    }

    pub(crate) fn of_entries(key: &str, entries: Vec<Entry>) -> Entry {
        Entry { key: key.to_owned(), word: None, entries }
    }

    pub(crate) fn of_words(key: &str, words: impl IntoIterator<Item = impl ToString>) -> Entry {
        Entry::of_entries(key, words.into_iter().map(|word| Entry::of_word("", word)).collect())
    }

    /// `None` if a line has no entry above it to belong to.
    pub fn parse<'a>(lines: impl Iterator<Item = &'a str>) -> Option<Description> {
        let mut root = Entry::default();
        for line in lines {
            let (depth, rest) = line.split_at_checked(1)?;
            let mut parent = &mut root;
            for _ in 0..depth.parse::<u8>().ok()? {
                parent = parent.entries.last_mut().filter(|entry| entry.word.is_none())?;
            }

            parent.entries.push(match rest.split_once('\t') {
                Some((key, word)) => Entry::of_word(key, word),
                None => Entry::of_entries(rest, Vec::new()),
            });
        }
        Some(root)
    }

    /// All entries below it with their depths, in the order of their lines.
    pub(crate) fn walk(&self) -> Vec<(usize, &Entry)> {
        let mut all = Vec::new();
        for entry in &self.entries {
            all.push((0, entry));
            all.extend(entry.walk().into_iter().map(|(depth, below)| (depth + 1, below)));
        }
        all
    }

    pub fn get(&self, key: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.key == key)
    }

    /// Replaces the entry with the same key.
    pub fn put(&mut self, entry: Entry) {
        match self.entries.iter_mut().find(|own| own.key == entry.key) {
            Some(own) => *own = entry,
            None => self.entries.push(entry),
        }
    }

    pub(crate) fn remove(&mut self, key: &str) {
        self.entries.retain(|entry| entry.key != key);
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub(crate) fn is_list(&self) -> bool {
        self.word.is_none() && self.entries.iter().all(|entry| entry.key.is_empty())
    }
}
