//! The export formats, and their grouping in the share dialog.

use faultline_text::Text;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Link,
    /// A linked image, as Markdown.
    Markdown,
    /// The `<fault-line>` element with its script.
    Embed,
    /// A plain iframe.
    Frame,
    Picture,
    Animation,
    Png,
    Gif,
    Mermaid,
    ShiViz,
    Json,
    Table,
    Sql,
    /// The whole app in one HTML file.
    Page,
}

/// A row of the share dialog: formats with one purpose, the default first.
pub struct FormatGroup {
    pub name: Text,
    pub purpose: Text,
    pub formats: &'static [Format],
}

/// How many rows are in view. The rest are under "More formats".
pub const GROUPS_SHOWN: usize = 4;

/// The rows of the share dialog.
pub static FORMAT_GROUPS: [FormatGroup; 10] = [
    FormatGroup {
        name: Text::new("Link", "链接"),
        purpose: Text::new("with a time range, language or theme", "指定时间范围、语言或主题"),
        formats: &[Format::Link],
    },
    FormatGroup {
        name: Text::new("Image", "图片"),
        purpose: Text::new("SVG or PNG", "SVG 或 PNG"),
        formats: &[Format::Picture, Format::Png],
    },
    FormatGroup {
        name: Text::new("Embed", "嵌入"),
        purpose: Text::new("interactive, for a blog post", "可嵌入博客文章，支持交互"),
        formats: &[Format::Embed, Format::Frame],
    },
    FormatGroup {
        name: Text::new("Markdown", "Markdown"),
        purpose: Text::new("an image with a link", "图片加链接"),
        formats: &[Format::Markdown],
    },
    FormatGroup {
        name: Text::new("Animation", "动图"),
        purpose: Text::new("GIF or SVG, for chats and slides", "GIF 或 SVG，用于聊天和幻灯片"),
        formats: &[Format::Gif, Format::Animation],
    },
    FormatGroup {
        name: Text::new("Diagram", "时序图"),
        purpose: Text::new("as Mermaid text", "Mermaid 文本"),
        formats: &[Format::Mermaid],
    },
    FormatGroup {
        name: Text::new("Log", "日志"),
        purpose: Text::new("ShiViz or JSON", "ShiViz 或 JSON"),
        formats: &[Format::ShiViz, Format::Json],
    },
    FormatGroup {
        name: Text::new("Table", "表格"),
        purpose: Text::new("all events, for a spreadsheet", "所有事件，可贴进 Excel"),
        formats: &[Format::Table],
    },
    FormatGroup {
        name: Text::same("SQL"),
        purpose: Text::new("to replay on a real database", "在真实数据库上重放"),
        formats: &[Format::Sql],
    },
    FormatGroup {
        name: Text::new("Web page", "网页文件"),
        purpose: Text::new("a single file that works offline", "单个文件，可离线使用"),
        formats: &[Format::Page],
    },
];

impl Format {
    /// The identifier used in element IDs and form values.
    pub fn key(self) -> &'static str {
        match self {
            Format::Link => "link",
            Format::Markdown => "markdown",
            Format::Embed => "embed",
            Format::Frame => "frame",
            Format::Picture => "picture",
            Format::Animation => "animation",
            Format::Png => "png",
            Format::Gif => "gif",
            Format::Mermaid => "mermaid",
            Format::ShiViz => "shiviz",
            Format::Json => "json",
            Format::Table => "table",
            Format::Sql => "sql",
            Format::Page => "page",
        }
    }

    pub fn name(self) -> Text {
        match self {
            Format::Link => Text::new("Link", "链接"),
            Format::Markdown => Text::new("Markdown", "Markdown"),
            Format::Embed => Text::new("Embed", "嵌入"),
            Format::Frame => Text::new("Embed without script", "无脚本嵌入"),
            Format::Picture => Text::new("SVG image", "SVG 图片"),
            Format::Animation => Text::new("Animated SVG", "SVG 动画"),
            Format::Png => Text::new("PNG image", "PNG 图片"),
            Format::Gif => Text::new("Animated GIF", "GIF 动图"),
            Format::Mermaid => Text::new("Mermaid diagram", "Mermaid 图"),
            Format::ShiViz => Text::new("ShiViz log", "ShiViz 日志"),
            Format::Json => Text::new("JSON trace", "JSON 轨迹"),
            Format::Table => Text::new("Table", "表格"),
            Format::Sql => Text::new("SQL script", "SQL 脚本"),
            Format::Page => Text::new("Single HTML file", "单个 HTML 文件"),
        }
    }

    pub fn description(self) -> Text {
        match self {
            Format::Link => Text::new("The link reproduces exactly this run.", "打开链接即可完整复现本次运行。"),
            Format::Markdown => Text::new(
                "An image that links to the run. If you have changed the run or its figure, save the SVG image beside your document.",
                "带链接的图片，点击即可查看本次运行。如果改动过运行或图，请把 SVG 图片保存到文档旁边。",
            ),
            Format::Embed => Text::new(
                "Readers can play the run and inject faults. Host the image with your post.",
                "读者可以播放并注入故障。请将图片与文章放在一起。",
            ),
            Format::Frame => {
                Text::new("For sites that allow iframes but not scripts.", "用于允许 iframe 但不允许脚本的网站。")
            }
            Format::Picture => Text::new(
                "Sharp at any size. For email, use PNG: Gmail does not show SVG.",
                "任意缩放都清晰。发邮件请用 PNG：Gmail 不显示 SVG。",
            ),
            Format::Animation => Text::new(
                "Plays once and needs no scripts. It stays static if the reader has reduced motion enabled.",
                "无需脚本，播放一次；读者开启“减少动态效果”时保持静止。",
            ),
            Format::Png => Text::new(
                "Twice the size. Any chat app, email or document shows it.",
                "两倍尺寸，聊天软件、邮件和文档都能显示。",
            ),
            Format::Gif => Text::new(
                "Twice the size, and about 12 seconds. It opens on a frame that makes sense alone.",
                "两倍尺寸，时长约 12 秒，第一帧单独看也能看懂。",
            ),
            Format::Mermaid => Text::new(
                "A sequence diagram as text, for documents that render Mermaid.",
                "文本形式的时序图，用于支持 Mermaid 的文档。",
            ),
            Format::ShiViz => {
                Text::new("Events with vector clocks, in ShiViz’s format.", "带向量时钟的事件日志，可用 ShiViz 打开。")
            }
            Format::Json => Text::new(
                "JSON Lines: every event, every verdict and how the run ended.",
                "JSON Lines：所有事件、判定结果和结束状态。",
            ),
            Format::Table => Text::new(
                "The events as tab-separated text, for a spreadsheet.",
                "以制表符分隔的事件表，可在电子表格中打开。",
            ),
            Format::Sql => Text::new(
                "The schema, the rows and each connection’s statements, with what each returns or waits for.",
                "建表语句、初始数据和各连接的语句，并注明每条语句的结果或等待对象。",
            ),
            Format::Page => Text::new(
                "The whole app, opened at this run. Works offline.",
                "完整的应用，打开后显示本次运行，可离线使用。",
            ),
        }
    }

    /// The command line's name for the format that the export worker writes. For PNG, that is the SVG to rasterise.
    pub fn worker_format(self) -> Option<&'static str> {
        Some(match self {
            Format::Frame | Format::Gif | Format::Page => return None,
            Format::Link | Format::Markdown | Format::Embed | Format::Picture | Format::Png => "svg",
            Format::Animation => "animated-svg",
            Format::Mermaid => "mermaid",
            Format::ShiViz => "shiviz",
            Format::Json => "json",
            Format::Table => "table",
            Format::Sql => "sql",
        })
    }

    /// The file name's suffix and the media type; `None` if the format has no file.
    pub fn file(self) -> Option<(&'static str, &'static str)> {
        Some(match self {
            Format::Frame => return None,
            Format::Markdown | Format::Embed | Format::Picture => (".svg", "image/svg+xml"),
            Format::Animation => ("-plays.svg", "image/svg+xml"),
            Format::Link | Format::Png => (".png", "image/png"),
            Format::Gif => (".gif", "image/gif"),
            Format::Mermaid => (".mmd", "text/plain;charset=utf-8"),
            Format::ShiViz => (".log", "text/plain;charset=utf-8"),
            Format::Json => (".jsonl", "application/jsonl"),
            Format::Table => (".tsv", "text/tab-separated-values;charset=utf-8"),
            Format::Sql => (".sql", "text/plain;charset=utf-8"),
            Format::Page => (".html", "text/html;charset=utf-8"),
        })
    }

    /// Whether its preview shows an image.
    pub fn has_image(self) -> bool {
        self.is_image() || matches!(self, Format::Link | Format::Markdown)
    }

    /// Whether it has an image, or comes with one.
    pub fn draws(self) -> bool {
        self.has_image() || self == Format::Embed
    }

    pub fn is_svg(self) -> bool {
        matches!(self, Format::Picture | Format::Animation)
    }

    pub fn is_image(self) -> bool {
        matches!(self, Format::Picture | Format::Animation | Format::Png | Format::Gif)
    }

    /// Whether it is usually pasted rather than saved as a file.
    pub fn is_pasted(self) -> bool {
        matches!(
            self,
            Format::Link
                | Format::Markdown
                | Format::Embed
                | Format::Frame
                | Format::Mermaid
                | Format::Table
                | Format::Sql
        )
    }

    /// Whether it is text that can be copied.
    pub fn is_text(self) -> bool {
        !matches!(self, Format::Png | Format::Gif | Format::Page)
    }

    /// Whether it links to the run instead of containing it.
    pub fn is_linked(self) -> bool {
        self.is_interactive() || matches!(self, Format::Link | Format::Markdown)
    }

    pub fn is_embedded(self) -> bool {
        matches!(self, Format::Embed | Format::Frame)
    }

    /// Whether the reader can play the run.
    pub fn is_interactive(self) -> bool {
        self.is_embedded() || self == Format::Page
    }
}
