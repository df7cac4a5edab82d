//! The link parser. Its work is bounded, and each error gives the invalid part, its position and a fix.

use super::EDITS_BYTES_MAX;
use super::{
    BYTES_MAX, FIGURE_EDITS, FIGURE_LISTS, KEYS, Link, Only, Picture, Position, REVEAL, Range, SECTION_BYTES_MAX,
    SECTIONS_MAX, beside, faults_of, is_list_letter,
};
use crate::assumed::{self, Assumed};
use crate::catalogue::{Catalogue, scenarios_of};
use crate::notation::{FAULTS, Notation, is_fault_key};
use crate::{About, Scenario, program};
use faultline_link::Theme;
use faultline_link::parsing::{InputSlice, ParseError, Read, is_near, listed, nearest};
use faultline_link::{Address, Pair, Route, migration};
use faultline_protocol::{Parameter, Protocol};
use faultline_sim::fault::FAULTS_MAX;
use faultline_sim::time::Instant;
use faultline_text::say;
use faultline_text::{Language, Text};

impl Link {
    /// Parses a link such as `1/2pc?seed=7&crash=c@12ms`, with or without the page's URL and percent-encoding. Extra
    /// text, such as tracking parameters, is ignored with a note. An error's range refers to the original input.
    pub fn read(text: &str, catalogue: Catalogue) -> Read<Link> {
        if text.len() > BYTES_MAX {
            if let Some(shorter) = with_figure_cut(text) {
                return Link::read(&shorter, catalogue);
            }

            let limit = BYTES_MAX / 1024;
            let mut bad = InputSlice::of(text).bad(
                say!("longer than {limit} KB", "长度超过 {limit} KB"),
                Text::new("Remove some faults", "请减少故障数量"),
            );
            bad.nearest = catalogue.scenarios().next().map(|listed| listed.scenario_spec.id);
            return Err(bad);
        }
        Address::read_located(text, |address| {
            Ok(Link { note: address.note().map(Box::new), ..read_link(address, catalogue)? })
        })
    }
}

/// Cuts edits that are far beyond their limit to just beyond it, so that the run opens and says why it has none.
fn with_figure_cut(text: &str) -> Option<String> {
    let (before, rest) = text.split_once(FIGURE_EDITS)?;
    let (value, after) = rest.split_at(rest.find('&').unwrap_or(rest.len()));
    let kept = value.get(..EDITS_BYTES_MAX + 2).filter(|kept| kept.len() < value.len())?;
    Some([before, FIGURE_EDITS, kept, after].concat())
}

/// A damaged value is no error of the link, so this drops what cleaning would: line breaks, and trailing text.
fn read_figure_edits(value: InputSlice) -> String {
    let letters = value.text().chars().filter(|letter| !letter.is_whitespace());
    let encoded: String =
        letters.take_while(|it| it.is_ascii_alphanumeric() || matches!(it, '.' | '-' | '_')).collect();
    encoded.trim_end_matches(['.', '_']).to_owned()
}

/// `c,b1`. Its IDs need a run, so the figure checks them.
fn read_figure_list(value: InputSlice) -> Read<String> {
    let ids: Vec<&str> = value.text().split([',', '，']).map(str::trim).filter(|id| !id.is_empty()).collect();
    if !ids.iter().all(|id| id.chars().all(is_list_letter)) {
        return Err(value.bad(
            Text::new("invalid list", "列表无效"),
            Text::new("Use IDs separated by commas", "请填写 ID，以逗号分隔"),
        ));
    }
    Ok(ids.join(","))
}

fn read_link(address: &Address, catalogue: Catalogue) -> Read<Link> {
    let near = |id: &str| catalogue.nearest(id).map(|listed| listed.scenario_spec.id);
    let path = address.path();
    let id = match address.route() {
        Ok(Route::Run(id)) => id,
        Ok(Route::Front) => path.split('/').map_or(path, |(_, page)| page),
        Ok(Route::Talk) => {
            let fix = Text::new("Give the link of one of its scenes", "请改用其中一个场景的链接");
            return Err(
                path.bad(Text::new("a talk has several runs, not one", "讲解包含多次运行，而这里只接受一次"), fix)
            );
        }
        Ok(_) => {
            let fix = Text::new("Open it in a browser, or give a run's link", "请在浏览器中打开，或改用某次运行的链接");
            return Err(path.bad(Text::new("this page is not a run", "这个页面不是一次运行"), fix));
        }
        Err(bad) => {
            let nearest = near(path.text().rsplit('/').next().unwrap_or_default());
            return Err(Box::new(ParseError { nearest, ..*bad }));
        }
    };

    // Looking for a scenario that does not exist would load every protocol's chunk.
    let protocol = catalogue.protocol(id.text());
    let listed = if protocol.is_some() || id.text() == program::ID { None } else { catalogue.find(id.text()) };
    let mut link = match (listed, protocol) {
        (Some(listed), _) => Link::of_scenario(listed),
        (None, Some(protocol)) => Link::of(Scenario::of(protocol)),
        (None, None) if id.text() == program::ID => Link::of(Scenario::of(program::read(id, address, catalogue)?)),
        (None, None) => {
            let nearest = near(id.text());
            let suggestion = nearest.unwrap_or("…");
            let mut bad = id.bad(
                Text::new("unknown scenario or protocol", "场景或协议不存在"),
                say!("The closest match is 1/{suggestion}", "最接近的是 1/{suggestion}"),
            );
            bad.instead = nearest.filter(|nearest| is_near(id.text(), nearest)).map(str::to_owned);
            bad.nearest = nearest;
            return Err(bad);
        }
    };

    if !address.query().text().is_empty() {
        read_query(&mut link, address, catalogue).map_err(|mut bad| {
            // Searching for the nearest would load every protocol's chunk, even if a tracking parameter is the only error.
            let named = listed.or_else(|| scenarios_of(protocol?).next());
            bad.nearest = named.map(|listed| listed.scenario_spec.id).or_else(|| near(id.text()));
            bad
        })?;
    }
    Ok(link)
}

/// Parses the query. Faults and assumptions are parsed last, because parameters determine which nodes exist.
fn read_query(link: &mut Link, address: &Address, catalogue: Catalogue) -> Read<()> {
    let protocol = link.scenario.protocol;
    let mut seen: Vec<&str> = Vec::new();
    let mut faults: Vec<(InputSlice, InputSlice)> = Vec::new();
    let mut no_faults = false;
    let mut order = None;
    let mut assumptions = Vec::new();
    let mut lists = Vec::new();
    for Pair { whole: part, key, mut value } in address.pairs() {
        if part.text() == key.text() {
            if !matches!(part.text(), "embed" | "readonly" | "loop") {
                return Err(
                    part.bad(Text::new("missing value", "缺少值"), Text::new("Use key=value", "请写成 key=value"))
                );
            }
            value = part;
        }
        if migration::is_dropped(key.text()) {
            continue;
        }

        // A fault that shares its key with a parameter has a time, and no value of a parameter does.
        let name = migration::key(key.text(), known_keys(protocol)).unwrap_or(key.text());
        let parameter = protocol.parameters().iter().find(|parameter| parameter.key == name);
        if is_fault_key(name) && (parameter.is_none() || value.text().contains('@')) {
            if faults.len() == FAULTS_MAX {
                return Err(part.bad(
                    say!("more than {FAULTS_MAX} faults", "故障超过 {FAULTS_MAX} 个"),
                    Text::new("Remove the extra faults", "请删除多余的部分"),
                ));
            }
            faults.push((key, value));
            continue;
        }
        if seen.contains(&name) {
            return Err(key.bad(Text::new("duplicate key", "参数重复"), Text::new("Keep only one", "请只保留一个")));
        }
        seen.push(name);
        match parameter {
            Some(parameter) => set_parameter(&mut link.scenario, parameter, value)?,
            None if name == "faults" => {
                one_of(value, &[("none", ())])?;
                no_faults = true;
            }
            None if name == program::CODE && protocol.id() == program::ID => {}
            None if FIGURE_LISTS.contains(&name) => lists.push((name, value)),
            None if name == "order" => order = Some(value),
            None if name.starts_with(assumed::PREFIX) => assumptions.push((key, value)),
            None => read_option(link, part, (key, value), catalogue)?,
        }
    }

    for key in FIGURE_LISTS {
        if let Some((_, value)) = lists.iter().find(|(own, _)| *own == key) {
            let before = link.scenario.figure_edits.as_deref().unwrap_or("");
            let list = key.trim_start_matches("figure.");
            link.scenario.figure_edits = Some(format!("{before};{list}={}", read_figure_list(*value)?).into());
        }
    }
    if let Some(word) = link.view.iter().find_map(|view| migration::picture(view)) {
        link.picture = link.picture.or(Picture::ALL.into_iter().find(|picture| picture.word() == word));
    }
    if let Some(conflict) = protocol.conflict(&link.scenario.values) {
        return Err(address.query().bad(conflict, Text::new("Change one of these parameters", "请修改其中一个参数")));
    }
    let topology = protocol.topology(&link.scenario.values);
    let notation = Notation::new(protocol, &topology);
    if !faults.is_empty() || no_faults {
        let read = faults.into_iter().map(|(key, value)| notation.read_fault(key, value));
        link.scenario.faults = read.collect::<Read<Vec<_>>>()?;
    } else if let Some(spec) = link.scenario_spec {
        link.scenario.faults = faults_of(spec, &notation);
    }
    for (key, value) in assumptions {
        let assumed = Assumed::read(key, value, &link.scenario, &topology)?;
        link.scenario.assumed.push(assumed);
    }
    if let Some(order) = order {
        link.scenario.schedule = Some(notation.read_schedule(order)?);
    }
    Ok(())
}

fn set_parameter(scenario: &mut Scenario, parameter: &'static Parameter, value: InputSlice) -> Read<()> {
    match crate::settings::parse(scenario, parameter, value.text()) {
        Ok(read) => {
            scenario.values.set(parameter.key, read);
            Ok(())
        }
        Err(bad) => {
            let name = &parameter.name;
            Err(value.bad(say!("invalid value for “{name}”", "“{name:#}”的取值无效"), bad))
        }
    }
}

/// Parses a key that is neither a fault nor a parameter.
fn read_option(
    link: &mut Link,
    part: InputSlice,
    (key, value): (InputSlice, InputSlice),
    catalogue: Catalogue,
) -> Read<()> {
    match key.text() {
        "seed" => link.scenario.seed = value.number(0, u64::MAX)?,
        "until" => link.scenario.until = value.time()?,
        "t" => link.at = Some(Position::read(value)?),
        "play" => link.play = Some(read_range(value)?),
        "view" => link.view.extend(read_sections(value)?),
        REVEAL => link.view.extend(one_of(value, &[("1", Some(REVEAL)), ("0", None)])?.map(str::to_owned)),
        FIGURE_EDITS => link.scenario.figure_edits = Some(read_figure_edits(value).into()),
        "compare" => link.compare = read_protocols(value, catalogue)?,
        "beside" => link.beside = Some(beside::read(value, catalogue)?),
        "lang" => {
            let languages = [("en", Language::English), ("zh", Language::SimplifiedChinese)];
            link.language = Some(one_of(value, &languages)?);
        }
        "theme" => link.theme = Some(one_of(value, &[("light", Theme::Light), ("dark", Theme::Dark)])?),
        "embed" => {
            link.embed = one_of(value, &[("1", true), ("0", false), ("embed", true), ("puzzle", true)])?;
            link.is_puzzle = value.text() == "puzzle";
        }
        "readonly" => link.readonly = one_of(value, &[("1", true), ("0", false), ("readonly", true)])?,
        "loop" => link.repeats = one_of(value, &[("1", true), ("0", false), ("loop", true)])?,
        "only" => link.only = Some(one_of(value, &[("messages", Only::Messages), ("panel", Only::Panel)])?),
        Picture::KEY => link.picture = Some(one_of(value, &Picture::ALL.map(|it| (it.word(), it)))?),
        "about" => {
            let ids: Vec<_> = link.scenario.protocol.properties().iter().map(|known| (known.id, known.id)).collect();
            link.scenario.about = Some(About::only(one_of(value, &ids)?));
        }
        "model" => link.scenario.version = value.number(1, u64::from(u16::MAX))? as u16,
        "digest" => link.digest = Some(read_digest(value)?),
        _ => return Err(unknown_key(link.scenario.protocol, part, key)),
    }
    Ok(())
}

fn known_keys(protocol: &'static dyn Protocol) -> impl Iterator<Item = &'static str> + Clone {
    let parameters = protocol.parameters().iter().map(|parameter| parameter.key);
    let options = KEYS.into_iter().filter(|known| *known != "packed").chain([Picture::KEY, FIGURE_EDITS]);
    parameters.chain(options).chain(FIGURE_LISTS).chain(FAULTS.iter().map(|(key, _)| *key))
}

fn unknown_key(protocol: &'static dyn Protocol, part: InputSlice, key: InputSlice) -> Box<ParseError> {
    let name = crate::words::referred_to(protocol);
    let what = say!("not a fault, a link option or a parameter of {name}", "不是故障、链接选项或{name:#}的参数");
    match nearest(key.text(), known_keys(protocol)).filter(|suggestion| is_near(key.text(), suggestion)) {
        Some(suggestion) => key
            .bad(
                what,
                say!("Did you mean “{suggestion}”? If not, remove it", "是否想输入“{suggestion}”？如果不是，请删除"),
            )
            .meaning(suggestion),
        None => part.bad(what, Text::new("Remove it", "请删除")).meaning(""),
    }
}

fn one_of<T: Copy>(value: InputSlice, words: &[(&str, T)]) -> Read<T> {
    words.iter().find(|(word, _)| *word == value.text()).map(|(_, meaning)| *meaning).ok_or_else(|| {
        let words = listed(words.iter().map(|(word, _)| *word));
        value.bad(Text::new("invalid value", "取值无效"), say!("Expected one of: {words}", "可选值：{words:#}"))
    })
}

/// `5ms-20ms`, `5ms-`, `-20ms`
fn read_range(value: InputSlice) -> Read<Range> {
    let bad = || {
        value.bad(
            Text::new("invalid time range", "时间范围无效"),
            Text::new("Use start-end, as in 5ms-20ms", "格式为“起点-终点”，例如 5ms-20ms"),
        )
    };
    let (from, to) = value.split('-').ok_or_else(bad)?;
    let end = |slice: InputSlice| if slice.text().is_empty() { Ok(None) } else { slice.time::<Instant>().map(Some) };
    let range = Range { from: end(from)?, to: end(to)? };
    if range.from.unwrap_or(Instant::START) > range.to.unwrap_or(Instant::from_micros(u64::MAX)) {
        return Err(bad());
    }
    Ok(range)
}

/// `table,ledger`
fn read_sections(value: InputSlice) -> Read<Vec<String>> {
    let mut sections: Vec<String> = Vec::new();
    for section in value.split_all(',') {
        let word = section.text();
        let plain = word.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
        if word.is_empty() || word.len() > SECTION_BYTES_MAX || !plain || sections.len() == SECTIONS_MAX {
            return Err(section.bad(
                Text::new("invalid section name", "栏目名无效"),
                say!(
                    "Use up to {SECTIONS_MAX} lower-case names, separated by commas",
                    "请使用小写名称，以逗号分隔，最多 {SECTIONS_MAX} 个"
                ),
            ));
        }
        if !sections.iter().any(|known| known == word) {
            sections.push(word.to_owned());
        }
    }
    Ok(sections)
}

/// `3pc,saga`
fn read_protocols(value: InputSlice, catalogue: Catalogue) -> Read<Vec<&'static dyn Protocol>> {
    let mut protocols = Vec::new();
    for id in value.split_all(',') {
        if protocols.len() == SECTIONS_MAX {
            return Err(id.bad(
                say!("more than {SECTIONS_MAX} protocols", "协议超过 {SECTIONS_MAX} 个"),
                Text::new("Remove the extra protocols", "请删除多余的部分"),
            ));
        }
        protocols.push(catalogue.protocol(id.text()).ok_or_else(|| {
            let ids = listed(catalogue.protocols().map(|protocol| protocol.id()));
            id.bad(Text::new("unknown protocol", "协议不存在"), say!("Expected one of: {ids}", "可选值：{ids:#}"))
        })?);
    }
    Ok(protocols)
}

/// Eight hexadecimal digits.
fn read_digest(value: InputSlice) -> Read<u32> {
    let digits = value.text();
    match u32::from_str_radix(digits, 16) {
        Ok(digest) if digits.len() == 8 && !digits.starts_with('+') => Ok(digest),
        _ => Err(value.bad(
            Text::new("invalid digest", "摘要无效"),
            Text::new(
                "Use the first eight hex digits of the run's digest, or remove it",
                "请填写运行摘要的前八位十六进制数字，或删除此项",
            ),
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_range_may_be_open_ended() {
        let read = |text| read_range(InputSlice::of(text)).ok().map(|range| (range.from, range.to));
        let at = |micros| Some(Instant::from_micros(micros));
        assert_eq!(read("5ms-20ms"), Some((at(5_000), at(20_000))));
        assert_eq!(read("5ms-"), Some((at(5_000), None)));
        assert_eq!(read("-20ms"), Some((None, at(20_000))));
        for invalid in ["", "5ms", "20ms-5ms", "5-6", "5ms-6ms-7ms"] {
            assert_eq!(read(invalid), None, "{invalid}");
        }
    }
}
