//! Where a figure is going, and the format that works there. `docs/guide/exports.md` has the reasons.

use super::format::Format;
use faultline_text::Text;

pub struct Destination {
    pub key: &'static str,
    pub name: Text,
    /// For a picture that stands still, and for Live.
    formats: [Format; 2],
    /// Of its images.
    pub width_px: u32,
}

pub static DESTINATIONS: [Destination; 5] = [
    Destination { key: "blog", name: Text::new("My blog", "我的博客"), formats: [Format::Embed; 2], width_px: 680 },
    Destination { key: "github", name: Text::same("GitHub"), formats: [Format::Markdown, Format::Gif], width_px: 680 },
    Destination {
        key: "wechat",
        name: Text::new("WeChat", "微信"),
        formats: [Format::Png, Format::Gif],
        width_px: 390,
    },
    Destination {
        key: "slides",
        name: Text::new("Slides", "幻灯片"),
        formats: [Format::Png, Format::Gif],
        width_px: 800,
    },
    Destination {
        key: "other",
        name: Text::new("Other sites", "其他网站"),
        formats: [Format::Png, Format::Gif],
        width_px: 680,
    },
];

impl Destination {
    pub fn format(&self, is_live: bool) -> Format {
        self.formats[usize::from(is_live)]
    }
}
