//! The comparison of the four strategies, with the same burst and the same database.

use faultline_protocol::comparison::{Column, ComparedStrategy, Comparison, Load, Trial};
use faultline_protocol::prelude::*;

const BURST: &str = "buyers=24&arrivals=50&random=arrivals&workers=2&service=100ms&timeout=500ms";
const NOT_PUBLISHED: &[&[&str]] = &[&["drop=g:publish.1:mq"]];

const COLUMNS: &[Column] = &[
    Column::Cost("answered"),
    Column::Cost("longest-wait"),
    Column::Cost("refused"),
    Column::Cost("unsold"),
    Column::Cost("wasted"),
];

pub static COMPARISON: Comparison = Comparison {
    id: "burst",
    family: Family::Scaling,
    question: Text::new(
        "One burst: how many requests get a result, and how soon?",
        "同一波流量高峰下，多少请求能拿到结果，要等多久？",
    ),
    about: Text::new(
        "24 buyers arrive at 50 requests/s, and the database handles 20. Each buyer makes up to three attempts with a 500 ms timeout. Each number is the median across seeds, and links to its run.",
        "24 个买家以 50 QPS 的速率发起请求，数据库每秒处理 20 单。超时时间为 500 毫秒，每人最多请求三次。每个数字都是不同随机种子下的中位数，点击可打开对应的运行。",
    ),
    advice: Text::new(
        "A queue adds no capacity. More buyers get a result here only because late results are still pushed to them. Bounding the queue caps latency at the cost of shedding load. When stock is scarce, reserve it in Redis first: this gives the lowest latency, but a lost order leaves a unit unsold.",
        "队列不会提高处理能力；这里收到结果的买家更多，只是因为超时后结果仍会推送。有界队列能限制延迟，代价是拒绝一部分请求。库存很少时，先在 Redis 预扣库存：延迟最低，但每丢失一笔订单就会少卖一件。",
    ),
    strategies: &[
        strategy(Text::new("Direct to the database", "直接写数据库"), &["strategy=direct"], &[&["drop=g:order.1:db"]]),
        strategy(Text::new("Unbounded queue", "无界队列"), &["strategy=queue"], NOT_PUBLISHED),
        strategy(
            Text::new("Bounded queue (8)", "有界队列（8 单）"),
            &["strategy=bounded-queue", "limit=8"],
            NOT_PUBLISHED,
        ),
        strategy(Text::new("Reserve in Redis", "Redis 预扣库存"), &["strategy=in-advance"], NOT_PUBLISHED),
    ],
    searched: None,
    trials: &[
        Trial {
            title: Text::new("Enough stock", "库存充足"),
            note: Text::new(
                "With 24 units in stock, every request passes the Redis check.",
                "库存为 24 件，Redis 不会拦截任何请求。",
            ),
            loads: &[Load::of(Text::NONE, &[BURST, "stock=24"])],
            columns: COLUMNS,
        },
        Trial {
            title: Text::new("Three units in stock", "库存只有三件"),
            note: Text::new("“Sold out” counts as a result too.", "“已售罄”也算拿到结果。"),
            loads: &[Load::of(Text::NONE, &[BURST, "stock=3"])],
            columns: COLUMNS,
        },
        Trial {
            title: Text::new("Three units in stock, one order lost", "库存三件，丢失一单"),
            note: Text::new("The first order is dropped as it leaves the gateway.", "第一单从网关发出后丢失。"),
            loads: &[Load { name: Text::NONE, link: &[BURST, "stock=3"], accident: Some(0) }],
            columns: &[Column::Cost("answered"), Column::Cost("unsold")],
        },
    ],
};

const fn strategy(
    name: Text,
    parameters: &'static [&'static str],
    accidents: &'static [&'static [&'static str]],
) -> ComparedStrategy {
    ComparedStrategy { name, protocol: "peak-shaving", parameters, accidents }
}
