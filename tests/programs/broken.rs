//! Reads the corpus of broken programs in `tests/programs/corpus/`.

pub const TUNING: &str = "tuning";

pub struct Broken {
    pub file: String,
    pub source: String,
    /// The ID of the first property, which the witness violates.
    pub property: String,
    pub faults: u8,
    /// A link's query. No search may read it.
    pub witness: String,
}

impl Broken {
    /// The programs of one half.
    pub fn all(half: &str) -> Vec<Broken> {
        let read = |file: &str| {
            let path = format!("{}/tests/programs/corpus/{half}/{file}", env!("CARGO_MANIFEST_DIR"));
            std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
        };

        let parse = |line: &str| {
            let [file, property, faults, witness] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
            Broken {
                file: file.to_owned(),
                source: read(file),
                property: property.to_owned(),
                faults: faults.parse().expect("a number of faults"),
                witness: witness.to_owned(),
            }
        };
        read("witnesses.txt").lines().map(parse).collect()
    }
}
