//! SVG output: basic elements, and the message flow as a standalone file.

use super::flow::camera::Camera;
use super::flow::draw::Drawn;
use super::flow::flow_layout::{FlowLayout, LEAD_PX};
use super::flow::labels::Label;
use super::flow::ruler::Tick;
use super::flow::{Area, Geometry, Layout, Orientation, Target, cards, note};
use super::inline_style::inline_styles;
use super::path::{Path, written};
use super::steps::Strip;
use super::text_metrics::{self, BOLD};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::EventIndex;
use faultline_text::Language;
use faultline_text::markup::escaped;

/// How much wider than its room a text may be before it is cut short.
pub(crate) const CONDENSED_MAX: f64 = 1.45;

/// The width of the column of cards in a file where time runs right.
pub const HEADS_RIGHT_PX: f64 = 232.0;

/// The font size and the line height of a file's title, and its margin.
const TITLE_PX: (f64, f64, f64) = (16.0, 22.0, 10.0);

/// The colour theme of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColourScheme {
    Light,
    Dark,
    /// Follows `prefers-color-scheme`.
    Both,
}

/// The colour tokens: name, light, dark. A test checks them against the page's style sheet.
pub const TOKENS: [(&str, &str, &str); 24] = [
    ("ground", "#F5F7F8", "#0F161B"),
    ("panel", "#E9EEF1", "#1A242B"),
    ("hair", "#CBD5DA", "#2C3942"),
    ("rule", "#75838D", "#6B7984"),
    ("ink", "#14212B", "#E4EBEF"),
    ("muted", "#4E5C66", "#A3B0B9"),
    ("request", "#1B3F88", "#A8C4FF"),
    ("decision", "#8636E2", "#BE66EE"),
    ("hold", "#0B7A58", "#2BE3A9"),
    ("wait", "#5E4400", "#F1BF3C"),
    ("loss", "#5E6B75", "#8D9BA6"),
    ("violation", "#C2183C", "#F2605A"),
    ("surface", "#FFFFFF", "#151E25"),
    ("flash", "#FFEBA3", "#54440F"),
    ("request-tint", "#E4ECFC", "#1E2C42"),
    ("decision-tint", "#F5EEFD", "#241B33"),
    ("hold-tint", "#E6F6F0", "#14322D"),
    ("wait-tint", "#FCF2DB", "#2B2510"),
    ("violation-tint", "#FDE9ED", "#331C21"),
    ("blue", "#1F5FD6", "#7DB0FF"),
    ("orange", "#B84A00", "#FF9F5A"),
    ("teal", "#00707F", "#4FD3E8"),
    ("pink", "#B0287F", "#FF8AD0"),
    ("olive", "#657000", "#C3D24A"),
];

/// What a picture shows of a flow layout.
pub struct View<'a> {
    /// The colour scheme.
    pub colour_scheme: ColourScheme,
    /// The playhead's event. Without one there is no playhead, and the cards show the end of the window.
    pub at: Option<EventIndex>,
    /// The visible range, in pixels along the axis.
    pub window: (f64, f64),
    /// The title, which is also the accessible name.
    pub title: &'a str,
    /// The run's link to embed. May be empty.
    pub address: &'a str,
    pub extras: Extras,
}

/// Additions to a picture.
#[derive(Default)]
pub struct Extras {
    /// Extra CSS.
    pub style: String,
    /// Over the flow, in the coordinates of its [`Layout`].
    pub over: String,
    /// SVG to append below the picture, in its own coordinates, with its height in pixels.
    pub beneath: (String, f64),
}

impl View<'_> {
    /// All of a flow layout.
    pub fn whole(flow: &FlowLayout, colour_scheme: ColourScheme) -> View<'static> {
        View {
            colour_scheme,
            at: None,
            window: (-LEAD_PX, flow.end()),
            title: "",
            address: "",
            extras: Extras::default(),
        }
    }
}

impl View<'_> {
    /// The layout of this view of a flow layout.
    pub fn layout(&self, flow: &FlowLayout) -> Layout {
        let cards = if flow.geometry.orientation == Orientation::Right {
            HEADS_RIGHT_PX
        } else {
            cards::extent(&flow.geometry, f64::MAX)
        };
        Layout {
            geometry: flow.geometry,
            camera: Camera::new(self.window.1 - self.window.0, flow.flow.length()),
            cards,
            panel: None,
        }
    }

    fn title_lines(&self, width: f64) -> Vec<String> {
        let lines = text_metrics::wrapped(self.title, (width - 2.0 * TITLE_PX.2) / BOLD, TITLE_PX.0);
        lines.into_iter().filter(|line| !line.is_empty()).collect()
    }

    /// The height of the title in a picture of this width.
    pub fn title_px(&self, width: f64) -> f64 {
        let lines = self.title_lines(width).len() as f64;
        if lines > 0.0 { lines * TITLE_PX.1 + 2.0 * TITLE_PX.2 } else { 0.0 }
    }
}

/// Writes a flow layout as a standalone file, under its title.
pub fn write(flow: &FlowLayout, view: &View) -> String {
    write_in(&view.layout(flow), flow, view)
}

/// The same in the view's layout with a panel added.
pub(crate) fn write_in(layout: &Layout, flow: &FlowLayout, view: &View) -> String {
    write_above(layout, flow, view, &Strip::default())
}

/// The same above a footer.
pub fn write_above(layout: &Layout, flow: &FlowLayout, view: &View, footer: &Strip) -> String {
    let last = flow.run.trace.event_at(flow.axis.instant(view.window.1));
    let mut layers = layout.still(flow, view.window.0, &flow.run.scene(view.at.unwrap_or(last)));
    if view.at.is_none() {
        layers.playhead.clear();
    }
    let Extras { style, over, beneath: (beneath, beneath_px) } = &view.extras;
    let (width, flow_px) = layout.size();
    let top = view.title_px(width);
    let height = top + flow_px + beneath_px;
    let mut text = String::new();
    rect(&mut text, "ground", Area { x: 0.0, y: 0.0, width, height }, 0.0);
    for (line, number) in view.title_lines(width).iter().zip(0u32..) {
        words(&mut text, "caption", TITLE_PX.2, TITLE_PX.2 + TITLE_PX.0 + f64::from(number) * TITLE_PX.1, line);
    }
    let [top, flow_px] = [top, flow_px].map(written);
    text += &format!(
        "\n<g transform=\"translate(0 {top})\">{}{over}\n<g transform=\"translate(0 {flow_px})\">{beneath}</g></g>\n",
        layout.compose(&layers)
    );
    let document =
        Document { size: (width, height), language: flow.language, title: view.title, address: view.address };
    document.write_above(&text, footer, view.colour_scheme, style)
}

/// What a standalone file says about itself.
pub(crate) struct Document<'a> {
    pub size: (f64, f64),
    pub language: Language,
    pub title: &'a str,
    pub address: &'a str,
}

impl Document<'_> {
    /// The file, made taller by a footer that has its own background.
    pub fn write_above(&self, elements: &str, footer: &Strip, colour_scheme: ColourScheme, style: &str) -> String {
        if footer.svg.is_empty() {
            return self.write(elements, colour_scheme, style);
        }

        let top = self.size.1.floor();
        let taller = Document { size: (self.size.0, top + footer.height), ..*self };
        taller.write(&(elements.to_owned() + &moved(&footer.svg, 0.0, top)), colour_scheme, style)
    }

    /// The file with these elements, whose styles are inlined, and with this further CSS.
    pub fn write(&self, elements: &str, colour_scheme: ColourScheme, style: &str) -> String {
        let (language, font) = match self.language {
            Language::English => ("en", "system-ui, sans-serif"),
            Language::SimplifiedChinese => {
                ("zh-Hans", "'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', sans-serif")
            }
        };
        let [w, h] = [self.size.0, self.size.1].map(written);
        let (text, dark) = inline_styles(elements, colour_scheme);
        let rules = if dark.is_empty() && style.is_empty() {
            String::new()
        } else {
            format!("<style>\n{dark}{style}</style>\n")
        };
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"paper\" role=\"img\" width=\"{w}\" height=\"{h}\" \
             viewBox=\"0 0 {w} {h}\" lang=\"{language}\" font-family=\"{font}\" font-size=\"13\">\n\
             <title>{}</title>\n<metadata>{}</metadata>\n{rules}{text}</svg>\n",
            escaped(self.title),
            escaped(self.address),
        )
    }
}

/// Writes marks, lower layers first. Marks of a layer with the same classes share one path, because elements are
/// expensive on long runs. The path lists their targets: `data-message="3 4 7"`.
pub fn marks(text: &mut String, drawn: &[Drawn]) {
    let mut order: Vec<&Drawn> = drawn.iter().collect();
    sort_by_key(&mut order, |mark| mark.layer);
    for layer in order.chunk_by(|a, b| a.layer == b.layer) {
        for stroke in strokes(layer) {
            text.push_str("<path class=\"");
            text.push_str(stroke.class.0);
            text.push(' ');
            text.push_str(stroke.class.1);
            text.push('"');
            for (name, values) in &stroke.targets {
                text.push(' ');
                text.push_str(name);
                text.push_str("=\"");
                text.push_str(values);
                text.push('"');
            }
            text.push_str(" d=\"");
            text.push_str(&stroke.path);
            text.push_str("\"/>");
        }
    }
}

/// The merged path of all segments in a layer that have the same classes.
struct Stroke {
    class: (&'static str, &'static str),
    path: String,
    /// Attributes and their values: for tests, and for scripts that follow a run.
    targets: Vec<(&'static str, String)>,
}

/// The strokes of a layer: a mark's segments keep their order.
fn strokes(layer: &[&Drawn]) -> Vec<Stroke> {
    let mut strokes: Vec<Stroke> = Vec::new();
    for mark in layer {
        let mut next = 0;
        let mut target = mark.target;
        for piece in &mark.paths {
            let class = (mark.class, piece.class);
            let at = strokes.iter().skip(next).position(|stroke| stroke.class == class).map(|at| next + at);
            let at = at.unwrap_or_else(|| {
                strokes.insert(next, Stroke { class, path: String::new(), targets: Vec::new() });
                next
            });
            strokes[at].path.push_str(&piece.path);
            // A mark is named once, on its first segment.
            if let Some((name, value)) = target.take().map(Target::attribute) {
                strokes[at].add_target(name, value);
            }
            next = at + 1;
        }
    }
    strokes
}

impl Stroke {
    fn add_target(&mut self, name: &'static str, value: u32) {
        match self.targets.iter_mut().find(|(own, _)| *own == name) {
            Some((_, values)) => values.push_str(&format!(" {value}")),
            None => self.targets.push((name, value.to_string())),
        }
    }
}

/// Writes a label with its background: one element.
pub fn label(text: &mut String, label: &Label) {
    if label.points_at.is_some() {
        return note::write(text, label);
    }
    let point = label.point();
    text.push_str("<g>");
    rect(text, &label.class.replacen("label", "tag", 1), label.area, 5.0);
    words(text, label.class, point.x, point.y, &label.text);
    text.push_str("</g>");
}

/// Writes a tick of the ruler: one element.
pub fn tick(text: &mut String, geometry: &Geometry, tick: &Tick) {
    words(text, "tick", geometry.point(tick.along, 0.0).x, 17.5, &tick.text);
}

pub fn rect(text: &mut String, class: &str, area: Area, radius: f64) {
    let [x, y, width, height, radius] = [area.x, area.y, area.width, area.height, radius].map(written);
    text.push_str(&format!(
        "<rect class=\"{class}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"{radius}\"/>"
    ));
}

pub fn path(text: &mut String, class: &str, path: Path) {
    text.push_str(&format!("<path class=\"{class}\" d=\"{}\"/>", path.text()));
}

/// Elements in a group that is translated.
pub(crate) fn moved(svg: &str, x: f64, y: f64) -> String {
    format!("\n<g transform=\"translate({} {})\">{svg}</g>", written(x), written(y))
}

/// A text style: its CSS classes and font size.
#[derive(Clone, Copy)]
pub struct Style<'a> {
    pub class: &'a str,
    /// The font size in pixels, times [`BOLD`] for bold text.
    pub size: f64,
}

impl Style<'_> {
    pub const NAME: Style<'static> = Style { class: "name", size: 13.0 * BOLD };
    pub(crate) const NAME_ABOVE: Style<'static> = Style { class: "name small middle", size: 12.0 * BOLD };
    pub const ID: Style<'static> = Style { class: "key tiny", size: 11.0 };
    pub(crate) const PILL: Style<'static> = Style { class: "status", size: 11.0 * BOLD };
    pub const KEY: Style<'static> = Style { class: "key small", size: 12.0 };
    pub(crate) const KEY_ABOVE: Style<'static> = Style { class: "key tiny middle", size: 11.0 };
    pub const VALUE: Style<'static> = Style { class: "datum", size: 13.0 * BOLD };
    pub(crate) const VALUE_BELOW: Style<'static> = Style { class: "datum small middle", size: 12.0 * BOLD };

    pub fn width(&self, words: &str) -> f64 {
        text_metrics::width(words) * self.size / text_metrics::LABEL_PX
    }

    /// Writes text into `room` pixels: condensed if it is a little too wide, and otherwise shortened in the middle, because
    /// names and values end in their number.
    pub fn write(&self, text: &mut String, (x, y): (f64, f64), words: &str, room: f64) {
        if self.width(words) <= room {
            return self::words(text, self.class, x, y, words);
        }
        let mut letters: Vec<char> = words.chars().collect();
        let kept = letters.iter().rev().take(3).take_while(|letter| letter.is_ascii_digit()).count();
        let mut shown = words.to_owned();
        while self.width(&shown) > room * CONDENSED_MAX && letters.len() > kept + 1 {
            letters.remove(letters.len() - kept - 1);
            let (start, end) = letters.split_at(letters.len() - kept);
            shown = start.iter().chain(&['…']).chain(end).collect();
        }
        let [x, y, room] = [x, y, room.min(self.width(&shown)).max(1.0)].map(written);
        text.push_str(&format!(
            "<text class=\"{}\" x=\"{x}\" y=\"{y}\" textLength=\"{room}\" lengthAdjust=\"spacingAndGlyphs\">{}</text>",
            self.class,
            escaped(&shown)
        ));
    }
}

/// Writes a text element at a point on its baseline.
pub fn words(text: &mut String, class: &str, x: f64, y: f64, words: &str) {
    let words = escaped(words);
    text.push_str(&format!("<text class=\"{class}\" x=\"{}\" y=\"{}\">{words}</text>", written(x), written(y)));
}
