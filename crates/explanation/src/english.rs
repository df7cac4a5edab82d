//! The few kinds of name that can stand in an English sentence without quotation marks.

/// "has acknowledged s2".
const PARTICIPLES: &str = "accepted acked acknowledged allocated applied archived billed booked cancelled charged checked chosen \
    committed confirmed counted decided deleted delivered evicted executed finished granted imported issued logged paid processed \
    promised published received refunded removed replayed reserved saved seen sent served shipped sold stored submitted voted written";
/// "is active".
const ADJECTIVES: &str = "active alive available busy closed dead dirty done enabled frozen healthy idle inside known leader live \
    locked master offline online open primary ready running stale valid warm writable";
/// "owns volume".
const VERBS: &str = "has holds leads needs owns wants";
/// "has version 2".
const NUMBERED: &str = "balance ballot epoch generation index position revision session term token value version";
/// "its highest token".
const MODIFIERS: &str = "best current first highest last latest local lowest newest next oldest previous recent";
const PREPOSITIONS: &str = "after at before by for from in of on since to until";
/// Common names for times, which are not nouns.
const TIMES: [(&str, &str); 6] = [
    ("changed", "change time"),
    ("created", "creation time"),
    ("ends", "end time"),
    ("expires", "expiry time"),
    ("issued", "issue time"),
    ("started", "start time"),
];
/// They say nothing about a value.
const PLACEHOLDERS: &str = "each item other result";

pub fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|own| own == word)
}

pub fn is_english(name: &str) -> bool {
    phrase(name).is_some() || is_participle(name) || Predicate::of(name).is_some()
}

pub fn is_participle(name: &str) -> bool {
    is_among(PARTICIPLES, name)
}

pub fn is_noun(name: &str) -> bool {
    let is_word = name.len() > 1 && name.chars().all(|letter| letter.is_ascii_lowercase());
    is_word
        && !is_modifier(name)
        && !name.ends_with("ing")
        && [PLACEHOLDERS, PREPOSITIONS, ADJECTIVES].iter().all(|words| !is_among(words, name))
}

pub fn is_modifier(name: &str) -> bool {
    is_among(MODIFIERS, name) || is_participle(name) || name.ends_with("ed")
}

/// "highest token" for `highest_token`, if the name ends with a noun.
pub fn phrase(name: &str) -> Option<String> {
    let name = name.to_ascii_lowercase();
    if let Some((_, words)) = TIMES.iter().find(|(own, _)| *own == name.trim_end_matches("_at"))
        && (name.ends_with('s') || name.ends_with("_at"))
    {
        return Some((*words).to_owned());
    }

    let is_phrase = name.rsplit('_').next().is_some_and(is_noun)
        && name.split('_').all(|word| word.chars().all(char::is_alphabetic));
    is_phrase.then(|| spelled(&name))
}

/// With spaces, and with capitals for an acronym.
pub fn spelled(name: &str) -> String {
    let words = name
        .split('_')
        .map(|word| if is_among("gc id lsn ttl wal", word) { word.to_ascii_uppercase() } else { word.to_owned() });
    words.collect::<Vec<_>>().join(" ")
}

/// Whether a value follows the name without a sign between them: "voted for server2".
pub fn takes_object(name: &str) -> bool {
    name.rsplit_once('_').is_some_and(|(_, last)| is_among(PREPOSITIONS, last))
}

pub fn singular(name: &str) -> Option<String> {
    if !is_plural(name) || ["ses", "hes", "xes"].iter().any(|end| name.ends_with(end)) {
        return None;
    }

    let stem = name.strip_suffix('s')?;
    Some(stem.strip_suffix("ie").map_or_else(|| stem.to_owned(), |stem| format!("{stem}y")))
}

pub fn is_numbered(name: &str) -> bool {
    is_among(NUMBERED, name)
}

pub fn is_plural(name: &str) -> bool {
    is_noun(name) && name.ends_with('s') && !name.ends_with("ss") && !name.ends_with("us")
}

/// "its rows", "its log", or else the name in quotation marks.
pub fn container(name: &str) -> String {
    phrase(name).map_or_else(|| format!("“{name}”"), |phrase| format!("its {phrase}"))
}

/// What a flag says about its node.
#[derive(PartialEq)]
pub enum Predicate {
    Is(String),
    Has(String),
    /// A verb in the third person, with its object.
    Does(String),
}

impl Predicate {
    pub fn of(flag: &str) -> Option<Predicate> {
        let words = flag.replace('_', " ");
        match words.split_once(' ').unwrap_or((&words, "")) {
            ("is", rest) => Some(Predicate::Is(rest.to_owned())),
            (first, _) if is_among(VERBS, first) => Some(Predicate::Does(words)),
            (first, rest)
                if first == "in" || (rest.is_empty() && (first.ends_with("ing") || is_among(ADJECTIVES, first))) =>
            {
                Some(Predicate::Is(words))
            }
            (first, "" | "in" | "out") if is_participle(first) => Some(Predicate::Has(words)),
            _ => None,
        }
    }

    /// Without a subject, for a tag.
    pub fn brief(&self) -> &str {
        let (Predicate::Is(words) | Predicate::Has(words) | Predicate::Does(words)) = self;
        words
    }

    /// That it starts or stops being true, after the name of a node.
    pub(crate) fn becoming(&self, is_true: bool) -> String {
        match (self, is_true) {
            (Predicate::Is(words), true) if words.ends_with("ing") => format!("starts {words}"),
            (Predicate::Is(words), false) if words.ends_with("ing") => format!("stops {words}"),
            (Predicate::Is(words), true) => format!("becomes {words}"),
            (Predicate::Is(words), false) => format!("is no longer {words}"),
            (Predicate::Has(words), _) => format!("marks it as {}{words}", if is_true { "" } else { "not " }),
            (Predicate::Does(words), _) => format!("{} {words}", if is_true { "now" } else { "no longer" }),
        }
    }

    /// After the names of this many nodes: "are both active", "does not own volume".
    pub(crate) fn said_of(&self, nodes: usize, is_true: bool) -> String {
        let adverb = match nodes {
            _ if !is_true => "not ",
            1 => "",
            2 => "both ",
            _ => "all ",
        };

        let (auxiliaries, words) = match self {
            Predicate::Is(words) => (["is ", "are "], words.clone()),
            Predicate::Has(words) => (["has ", "have "], words.clone()),
            Predicate::Does(words) if !is_true => (["does ", "do "], infinitive(words, nodes)),
            Predicate::Does(words) => (["", ""], if nodes == 1 { words.clone() } else { infinitive(words, nodes) }),
        };
        format!("{}{adverb}{words}", auxiliaries[usize::from(nodes > 1)])
    }
}

/// "own volume" for "owns volume", as said of this many nodes.
fn infinitive(words: &str, nodes: usize) -> String {
    match words.split_at(words.find(' ').unwrap_or(words.len())) {
        ("has", object) => {
            format!("have{}", if nodes > 1 { object.replace(" in its ", " in their ") } else { object.to_owned() })
        }
        (verb, object) => format!("{}{object}", verb.trim_end_matches('s')),
    }
}
