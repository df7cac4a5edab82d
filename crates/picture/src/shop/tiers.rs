//! The tiers as boxes filled to their utilisation, and the request streams between them. Each tier has a fixed position, so
//! adding one moves nothing else.

use super::Room;
use crate::marks::{Group, Marks, corners};
use crate::text_metrics;
use faultline_shop::{Data, Findings, Kind, Layout, Request, Saturation, Technique, TierKind, Usage};
use faultline_text::Text;
use faultline_text::grouped;
use faultline_text::say;

/// The space above the first row, for the streams' labels.
const HEAD: f64 = 48.0;
/// The distance between two lines of a label.
const LINE: f64 = 15.0;
const ROWS: usize = 4;

/// Sizes in pixels.
#[derive(Clone, Copy)]
struct Sizes {
    box_height: f64,
    row_height: f64,
    gap: f64,
    inset: f64,
    /// Kept free beside a box for a stream that passes it.
    lane: f64,
    /// How wide a stream of all requests would be.
    stream: f64,
    /// The height over which a stream widens to its share of the load.
    funnel: f64,
}

fn sizes(room: Room) -> Sizes {
    if room.is_wide() {
        Sizes { box_height: 44.0, row_height: 82.0, gap: 24.0, inset: 12.0, lane: 40.0, stream: 160.0, funnel: 56.0 }
    } else {
        Sizes { box_height: 32.0, row_height: 54.0, gap: 8.0, inset: 5.0, lane: 16.0, stream: 70.0, funnel: 40.0 }
    }
}

pub fn height(room: Room) -> f64 {
    let sizes = sizes(room);
    HEAD + (ROWS - 1) as f64 * sizes.row_height + sizes.box_height + 2.0
}

/// A tier and its position.
struct Placed<'a> {
    tier: TierKind,
    left: f64,
    right: f64,
    row: usize,
    /// `None` until the run starts.
    usage: Option<&'a Usage>,
}

impl Placed<'_> {
    fn is_full(&self) -> bool {
        self.usage.is_some_and(Usage::is_full)
    }

    /// For an overloaded database: the span of its width that represents one request type's load.
    fn load_span(&self, kind: Kind) -> Option<(f64, f64)> {
        let usage = self.usage.filter(|usage| usage.is_full() && self.tier.is_database())?;
        let x = |kinds: usize| {
            self.left
                + (self.right - self.left) * usage.offered[..kinds].iter().sum::<u64>() as f64
                    / usage.offered_total() as f64
        };
        Some((x(kind as usize), x(kind as usize + 1)))
    }
}

struct Drawing<'a> {
    findings: &'a Findings,
    layout: Layout<'a>,
    room: Room,
    sizes: Sizes,
    top: f64,
}

/// The streams, then a group for each tier.
pub fn draw(findings: &Findings, room: Room, top: f64) -> Vec<Group> {
    let drawing = Drawing { findings, layout: Layout(&findings.design), room, sizes: sizes(room), top };
    let boxes = drawing.layout.tiers().into_iter().map(|tier| drawing.boxed(&drawing.place(tier)));
    [drawing.streams()].into_iter().chain(boxes).collect()
}

impl Drawing<'_> {
    /// Where the columns of product pages, of searches and of orders begin and end.
    fn columns(&self) -> [(f64, f64); 3] {
        let width = self.room.width;
        let gap = self.sizes.gap;
        [(0.0, width * 0.33), (width * 0.33 + gap, width * 0.62), (width * 0.62 + gap, width)]
    }

    /// The space to the right of the product tiers for the stream of stock updates.
    fn stock_lane(&self) -> f64 {
        if self.layout.has_two_databases() { self.sizes.lane } else { 0.0 }
    }

    fn y(&self, row: usize) -> f64 {
        self.top + HEAD + row as f64 * self.sizes.row_height
    }

    fn place(&self, tier: TierKind) -> Placed<'_> {
        let [pages, searches, orders] = self.columns();
        let lane = self.sizes.lane;
        let side = |data| match data {
            Data::All => (pages.0, orders.1),
            Data::Goods => (pages.0, searches.1),
            Data::Orders => orders,
        };
        let (row, (left, right)) = match tier {
            TierKind::Servers(data) => (0, side(data)),
            TierKind::Cache => (1, pages),
            TierKind::Index => (1, (searches.0, searches.1 - self.stock_lane())),
            TierKind::Queue => (1, (orders.0 + lane, orders.1)),
            TierKind::Copies(data) => (2, (side(data).0, side(data).1 - lane)),
            TierKind::Database(data) => (3, side(data)),
        };
        Placed { tier, left, right, row, usage: self.findings.outcome.as_ref().and_then(|outcome| outcome.usage(tier)) }
    }

    /// The share of all requests of this type whose route matches.
    fn share(&self, kind: Kind, matches_route: impl Fn(&[TierKind]) -> bool) -> f64 {
        let route = |request| self.layout.route(request).iter().map(|visit| visit.tier).collect::<Vec<_>>();
        let own = Request::ALL.into_iter().filter(|request| request.kind() == kind && matches_route(&route(*request)));
        own.map(|request| self.layout.share(request)).sum()
    }

    fn streams(&self) -> Group {
        let [pages, searches, orders] = self.columns();
        let lane = self.sizes.lane;
        let page_x = (pages.0 + pages.1) / 2.0;
        let search_x = (searches.0 + searches.1 - self.stock_lane()) / 2.0;
        let route = |request| self.layout.route(request).into_iter().map(|visit| self.place(visit.tier));
        let below = |request, x: f64| {
            route(request).filter(|placed| (placed.left..placed.right).contains(&x)).collect::<Vec<_>>()
        };
        let mut marks = Marks::default();
        let mut words = Marks::default();
        for (request, x, name) in [
            (Request::RarePage, page_x, Text::new("Pages", "商品页")),
            (Request::Search, search_x, Text::new("Search", "搜索")),
            (Request::OwnOrders, orders.0 + lane / 2.0, Text::new("My orders", "查订单")),
            (Request::Order, orders.1 - lane / 2.0, Text::new("Buy", "下单")),
        ] {
            self.stream(request.kind(), x, self.y(0) - 14.0, &below(request, x), (&mut marks, &mut words));
            self.label_stream(request.kind(), x, &name, &mut words);
        }
        if self.layout.has_two_databases() {
            let stock = [self.place(TierKind::Database(Data::Goods))];
            let from = self.y(0) + self.sizes.box_height;
            self.stream(Kind::Order, searches.1 - lane / 2.0, from, &stock, (&mut marks, &mut words));
        }
        marks.0.append(&mut words.0);
        marks.group(2, "streams".to_owned())
    }

    /// A stream's name, above its share of the requests.
    fn label_stream(&self, kind: Kind, x: f64, name: &Text, words: &mut Marks) {
        let name = name.in_language(self.room.language);
        let percent = 100.0 * self.share(kind, |_| true);
        let share =
            if percent > 0.0 && percent < 0.5 { "<1%".to_owned() } else { format!("{}%", percent.round() as u32) };
        let x = x.min(self.room.width - text_metrics::width(name).max(text_metrics::width(&share)) / 2.0);
        words.words("middle", x, self.y(0) - 20.0 - LINE, name);
        words.words("middle muted", x, self.y(0) - 20.0, &share);
    }

    /// One stream through its tiers, as wide as its share of the requests. It is hatched in front of an overloaded tier, and in
    /// front of an overloaded database it widens to its share of that load.
    fn stream(&self, kind: Kind, x: f64, mut from: f64, stops: &[Placed], (marks, words): (&mut Marks, &mut Marks)) {
        for stop in stops {
            let to = self.y(stop.row);
            let share = self.share(kind, |route| route.contains(&stop.tier));
            let widest = if matches!(kind, Kind::Page | Kind::Search) { self.sizes.stream } else { self.sizes.lane };
            let half = (share * self.sizes.stream).clamp(2.0, widest) / 2.0;
            let load_span = stop.load_span(kind);
            let (left, right) = load_span.unwrap_or((x - half, x + half));
            // Below the replicas there is room for a short funnel only.
            let is_below_replicas = stop.row == ROWS - 1 && self.findings.design.has(Technique::Copies);
            let room = if is_below_replicas { self.sizes.row_height - self.sizes.box_height } else { to - from };
            let neck = to - self.sizes.funnel.min(room - 3.0);
            if share > 0.0 {
                marks.path(if stop.is_full() { "jam" } else { "stream" }, |path| {
                    let outline = [
                        (x - half, from),
                        (x - half, neck),
                        (left, to),
                        (right, to),
                        (x + half, neck),
                        (x + half, from),
                    ];
                    path.outline(&outline);
                });
            }
            if let Some(usage) = stop.usage.filter(|_| load_span.is_some()) {
                let offered = grouped(usage.offered[kind as usize]);
                if right - left > text_metrics::width(&offered).max(44.0) {
                    words.words("middle cased", (left + right) / 2.0, to - 6.0, &offered);
                }
            }
            from = to + self.sizes.box_height;
        }
    }

    fn boxed(&self, placed: &Placed) -> Group {
        let Placed { tier, left, right, row, usage } = *placed;
        let y = self.y(row);
        let Sizes { box_height, inset, .. } = self.sizes;
        let mut marks = Marks::default();
        let mut rectangle = |class, share: f64| {
            marks.path(class, |path| {
                path.outline(&corners(left + 0.5, y + 0.5, (right - left - 1.0) * share, box_height - 1.0));
            });
        };
        rectangle("box", 1.0);
        rectangle("work", usage.map_or(0.0, |usage| usage.percent().min(100) as f64 / 100.0));
        let (edge, figure) = match usage.map(Usage::saturation) {
            Some(Saturation::Overloaded) => ("edge full", "end bad"),
            Some(Saturation::Near | Saturation::Saturated) => ("edge near", "end near"),
            Some(Saturation::Headroom) | None => ("edge", "end"),
        };
        rectangle(edge, 1.0);
        let percent = match usage {
            Some(usage) if usage.percent() == 0 && usage.offered_total() > 0 => "<1%".to_owned(),
            Some(usage) => format!("{}%", grouped(usage.percent())),
            None => String::new(),
        };
        let name = label(tier, self.layout);
        let machines = self.layout.machines(tier);
        let counted = say!("{name} ×{machines}", "{} ×{machines}", name.zh);
        let spare = |text: &Text| {
            right
                - left
                - text_metrics::width(text.in_language(self.room.language))
                - text_metrics::width(&percent)
                - 2.0 * inset
        };
        let name = if machines > 1 && spare(&counted) > inset { counted } else { name };
        // In a narrow box the percentage goes below the name.
        let baseline = y + box_height / 2.0 + 5.0;
        let offset = if spare(&name) > 0.0 { 0.0 } else { LINE / 2.0 };
        marks.words("name", left + inset, baseline - offset, name.in_language(self.room.language));
        marks.words(figure, right - inset, baseline + offset, &percent);
        marks.group(key(tier), "part".to_owned())
    }
}

/// A tier's group key, which is stable across designs.
fn key(tier: TierKind) -> u32 {
    match tier {
        TierKind::Cache => 3,
        TierKind::Index => 4,
        TierKind::Queue => 5,
        TierKind::Servers(data) => 10 + data as u32,
        TierKind::Database(data) => 20 + data as u32,
        TierKind::Copies(data) => 30 + data as u32,
    }
}

/// Short enough for a box on a phone.
fn label(tier: TierKind, layout: Layout) -> Text {
    match tier {
        TierKind::Servers(Data::All) if layout.0.has(Technique::Balancer) => {
            Text::new("Load balancer → servers", "负载均衡 → 服务器")
        }
        TierKind::Servers(Data::All) => Text::new("Server", "服务器"),
        TierKind::Servers(Data::Goods) => Text::new("Products", "商品服务"),
        TierKind::Servers(Data::Orders) => Text::new("Orders", "订单服务"),
        TierKind::Cache => Text::new("Cache", "缓存"),
        TierKind::Index => Text::new("Index", "索引"),
        TierKind::Queue => Text::new("Queue", "队列"),
        TierKind::Database(Data::All) => Text::new("Database", "数据库"),
        TierKind::Database(Data::Goods) => Text::new("Product DB", "商品库"),
        TierKind::Database(Data::Orders) => Text::new("Order DB", "订单库"),
        TierKind::Copies(_) => Text::new("Replicas", "从库"),
    }
}
