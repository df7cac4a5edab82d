//! The few kinds of name that can stand in an English sentence without quotation marks.

/// "has acknowledged s2".
const PARTICIPLES: &str = "accepted acked acknowledged allocated applied archived billed booked cancelled charged checked chosen \
    committed confirmed counted decided deleted delivered evicted executed finished granted imported issued logged paid processed \
    promised published received refunded removed replayed reserved saved seen sent served shipped sold stored submitted voted written";
/// "is active".
const ADJECTIVES: &str = "active alive available busy closed dead dirty done enabled frozen healthy idle inside leader locked master \
    offline online open primary ready running valid warm writable";
/// "owns volume".
const VERBS: &str = "has holds leads needs owns wants";
const CONTAINERS: &str = "buffer cache data history inbox index journal ledger log manifest outbox queue spool";
/// "has version 2".
const NUMBERED: &str = "balance ballot epoch generation index position revision session term token value version";
/// They say nothing about a value.
const PLACEHOLDERS: &str = "each item other result";

pub fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|own| own == word)
}

pub fn is_participle(name: &str) -> bool {
    is_among(PARTICIPLES, name)
}

pub fn is_noun(name: &str) -> bool {
    let is_word = name.len() > 1 && name.chars().all(|letter| letter.is_ascii_lowercase());
    is_word && !is_among(PLACEHOLDERS, name) && !is_participle(name)
}

pub fn is_numbered(name: &str) -> bool {
    is_among(NUMBERED, name)
}

pub fn is_plural(name: &str) -> bool {
    is_noun(name) && name.ends_with('s') && !name.ends_with("ss") && !name.ends_with("us")
}

/// "its rows", "its log", or else the name in quotation marks.
pub fn container(name: &str) -> String {
    if is_plural(name) || is_among(CONTAINERS, name) { format!("its {name}") } else { format!("“{name}”") }
}

/// What a flag says about its node.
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

    /// After the names of this many nodes: "are both active", "does not own volume".
    pub fn said_of(&self, nodes: usize, is_true: bool) -> String {
        let infinitive = |words: &str| match words.split_at(words.find(' ').unwrap_or(words.len())) {
            ("has", object) => {
                format!("have{}", if nodes > 1 { object.replace(" in its ", " in their ") } else { object.to_owned() })
            }
            (verb, object) => format!("{}{object}", verb.trim_end_matches('s')),
        };
        let adverb = match nodes {
            _ if !is_true => "not ",
            1 => "",
            2 => "both ",
            _ => "all ",
        };

        let (auxiliaries, words) = match self {
            Predicate::Is(words) => (["is ", "are "], words.clone()),
            Predicate::Has(words) => (["has ", "have "], words.clone()),
            Predicate::Does(words) if !is_true => (["does ", "do "], infinitive(words)),
            Predicate::Does(words) => (["", ""], if nodes == 1 { words.clone() } else { infinitive(words) }),
        };
        format!("{}{adverb}{words}", auxiliaries[usize::from(nodes > 1)])
    }
}
