//! User-supplied histories, from a file or a link: read, checked and prepared for drawing.

pub mod file;
mod key;
mod lanes;
pub mod link;
#[cfg(test)]
mod tests;

pub use key::Key;

use faultline_history::{BadLine, History, KeyReport, Limits, Mapping, Options, Reading, Suggestion, Verdict};
use faultline_sim::show::Explained;
use faultline_text::Text;
use faultline_text::say;
use serde::{Deserialize, Serialize};

/// The page's limits on file size and number of operations.
pub const MEGABYTES_MAX: u32 = 64;
const OPERATIONS_MAX: usize = 100_000;
/// The search budget.
pub const CONFIGURATIONS_MAX: u32 = 2_000_000;
/// The memory is what a phone can spare.
const LIMITS: Limits =
    Limits { configurations: CONFIGURATIONS_MAX as u64, bytes: 256 << 20, threads: 1, decides_all: true };

/// The hint that ends an error about a limit.
pub const COMMAND_LINE: Text = Text::new(
    "For larger histories, run “faultline linearizable”.",
    "如需检查更大的历史记录，请使用 faultline linearizable 命令。",
);

/// Where a history comes from.
pub enum Source {
    File(Vec<u8>),
    /// The part of a link after `history/`.
    Link(String),
}

/// A checked history.
#[derive(Debug, Serialize, Deserialize)]
pub struct Opened {
    pub reading: Reading,
    /// A line with its format and its data type, then one for each warning. A link has only a data type.
    pub detected: Text,
    /// See [`History::read_as`]. Empty for a link.
    pub read_as: Vec<String>,
    /// Never empty. Non-linearizable keys come first, ordered by their first violation, then undecided ones, then the
    /// rest.
    pub keys: Vec<Key>,
    /// Options with another initial value, which explains the first violation.
    pub otherwise: Option<Reading>,
    /// The line of the violation that remains with those options, if any.
    pub otherwise_violated: Option<usize>,
    /// The part of its link after `history/`, if it fits in a link.
    pub link: Option<String>,
}

impl Opened {
    /// The verdict on all keys.
    pub fn verdict(&self) -> Text {
        let count = |is: fn(&Explained) -> bool| self.keys.iter().filter(|key| is(&key.history.explained)).count();
        let broken = count(|explained| matches!(explained, Explained::Not(_)));
        let keys = self.keys.len();
        match (broken, count(|explained| *explained == Explained::Undecided)) {
            (0, 0) => Text::new("Linearizable.", "满足线性一致性。"),
            (0, _) => say!("Inconclusive. {COMMAND_LINE}", "尚无结论。{}", COMMAND_LINE.zh),
            (_, 0) if keys > 1 => {
                say!(
                    "Not linearizable for {broken} of {keys} keys.",
                    "不满足线性一致性：{keys} 个 key 中有 {broken} 个不满足。"
                )
            }
            _ => Text::new("Not linearizable.", "不满足线性一致性。"),
        }
    }
}

/// Whether the bytes look like a history, in any encoding.
pub fn is_likely(bytes: &[u8]) -> bool {
    let is_text = |byte: &&u8| (1..0x80).contains(*byte);
    file::is_gzip(bytes)
        || faultline_history::is_likely(&bytes.iter().filter(is_text).map(|byte| char::from(*byte)).collect::<String>())
}

/// The format of a history, as a phrase.
pub fn format(history: &History, is_gzip: bool) -> Text {
    let format = history.format.name();
    let skipped = history.skipped_lines;
    let format = if is_gzip { say!("gzip, {format}", "gzip，{format:#}") } else { format };
    match skipped {
        0 => format,
        1 => say!("{format}, 1 other line skipped", "{format:#}，已跳过 1 行其他文字"),
        _ => say!("{format}, {skipped} other lines skipped", "{format:#}，已跳过 {skipped} 行其他文字"),
    }
}

/// Reads and checks a history. Without a `reading`, the options are detected. `progress` receives the number of
/// configurations explored.
pub fn open(source: Source, reading: Option<Reading>, progress: &dyn Fn(u64)) -> Result<Opened, Text> {
    open_with(source, reading, "", progress)
}

/// Like [`open`], with the text of a [`Mapping`].
pub fn open_with(
    source: Source,
    reading: Option<Reading>,
    mapping: &str,
    progress: &dyn Fn(u64),
) -> Result<Opened, Text> {
    let mapping = Mapping::parse(mapping).map_err(|why| say!("Mapping: {why}.", "映射：{why:#}。"))?;
    let (text, carried, is_gzip) = match source {
        Source::File(bytes) => {
            let is_gzip = file::is_gzip(&bytes);
            let text = file::text(bytes, u64::from(MEGABYTES_MAX) << 20);
            (text.map_err(|why| say!("The file{why}.", "文件{}。", why.zh))?, None, Some(is_gzip))
        }
        Source::Link(packed) => link::read(&packed).map(|(text, reading)| (text, Some(reading), None))?,
    };
    let history = read(text, &reading.or(carried).map(Options::from).unwrap_or_default(), &mapping)?;
    let report = history.check(&LIMITS, progress);
    let explain = |key: &KeyReport| match key.verdict {
        Verdict::Violated { operation, .. } => Some(key.object.explain(operation)),
        _ => None,
    };
    let explanations: Vec<_> = report.keys.iter().map(explain).collect();
    let keys =
        report.keys.iter().zip(&explanations).map(|(key, explanation)| Key::of(key, explanation.as_ref(), usize::MAX));
    let keys = keys.collect::<Result<_, _>>().map_err(|why| say!("{why} {COMMAND_LINE}", "{why:#}{COMMAND_LINE:#}"))?;
    let failed: Vec<_> = explanations.iter().filter_map(|explanation| explanation.as_ref()?.failed).collect();
    let suggestion = history.suggestion(&report, &LIMITS);
    let data_type = history.data_type();
    Ok(Opened {
        detected: match is_gzip.map(|is_gzip| format(&history, is_gzip)) {
            Some(format) => {
                let first =
                    say!("Format: {format}. Data type: {data_type}.", "格式：{format:#}。数据类型：{data_type:#}。");
                history.warnings().iter().fold(first, |all, warning| say!("{all}\n{warning}", "{all:#}\n{warning:#}"))
            }
            None => say!("Data type: {data_type}.", "数据类型：{data_type:#}。"),
        },
        read_as: if is_gzip.is_some() { history.read_as.clone() } else { Vec::new() },
        keys,
        otherwise_violated: suggestion.as_ref().and_then(|suggestion| suggestion.violated_line),
        otherwise: suggestion.map(|Suggestion { reading, .. }| reading),
        link: link::write(&history, &failed),
        reading: history.reading.clone(),
    })
}

/// Reads a history, and rejects one that has nothing to check.
fn read(text: String, options: &Options, mapping: &Mapping) -> Result<History, Text> {
    let history = History::read_with(text, options, mapping)
        .map_err(|BadLine { number, why }| say!("Line {number}: {why}.", "第 {number} 行：{}。", why.zh))?;
    if history.records == 0 {
        return Err(Text::new(
            "The text contains no operations. Expected lines such as 0 :invoke :read nil, JSON objects, or a table with \
             the columns client, op, value, start and end.",
            "内容里没有操作。应为形如 0 :invoke :read nil 的行、JSON 对象，或含 client、op、value、start、end 各列的表格。",
        ));
    }
    if !history.observes() {
        return Err(Text::new(
            "There is nothing to check: no completed operation observes a value.",
            "没有可检查的内容：没有任何已返回的操作读到过值。",
        ));
    }
    if history.operations().len() > OPERATIONS_MAX {
        return Err(say!(
            "The page supports up to {OPERATIONS_MAX} operations. {COMMAND_LINE}",
            "本页最多支持 {OPERATIONS_MAX} 次操作。{}",
            COMMAND_LINE.zh
        ));
    }
    Ok(history)
}
