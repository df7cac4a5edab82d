//! The tiers of a design, and each request's route through them.

use super::{Design, Field, Technique};
use serde::{Deserialize, Serialize};

/// A request type, as in the request mix.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    Page,
    Search,
    OwnOrders,
    Order,
}

impl Kind {
    pub const ALL: [Kind; 4] = [Kind::Page, Kind::Search, Kind::OwnOrders, Kind::Order];
}

/// A request type, refined by everything that affects its route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// A page that would be a cache hit, and one that would be a miss.
    PopularPage,
    RarePage,
    Search,
    OwnOrders,
    Order,
    /// A flash-sale request that gets a unit, and one that arrives after the sell-out.
    Purchase,
    LatePurchase,
}

impl Request {
    pub const ALL: [Request; 7] = [
        Request::PopularPage,
        Request::RarePage,
        Request::Search,
        Request::OwnOrders,
        Request::Order,
        Request::Purchase,
        Request::LatePurchase,
    ];

    pub fn kind(self) -> Kind {
        match self {
            Request::PopularPage | Request::RarePage => Kind::Page,
            Request::Search => Kind::Search,
            Request::OwnOrders => Kind::OwnOrders,
            Request::Order | Request::Purchase | Request::LatePurchase => Kind::Order,
        }
    }

    pub(crate) fn is_of_the_sale(self) -> bool {
        matches!(self, Request::Purchase | Request::LatePurchase)
    }
}

/// The data that a tier handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Data {
    All,
    Goods,
    Orders,
}

/// A tier: identical machines behind one queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TierKind {
    /// The servers that work with that data.
    Servers(Data),
    Cache,
    Index,
    Queue,
    Database(Data),
    Copies(Data),
}

/// One hop of a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Visit {
    /// The tier.
    pub tier: TierKind,
    /// In the tier's own unit: requests, simple queries, reads, searches, messages.
    pub work: u32,
    /// Whether replicas must replay it.
    pub writes: bool,
}

/// A design's tiers and routes.
#[derive(Clone, Copy)]
pub struct Layout<'a>(pub &'a Design);

impl Layout<'_> {
    /// The tiers, from the servers to the databases.
    pub fn tiers(self) -> Vec<TierKind> {
        let sides = |goods, orders| if goods == orders { vec![goods] } else { vec![goods, orders] };
        let mut tiers = sides(self.servers(Data::Goods), self.servers(Data::Orders));
        let added = [
            (Technique::Cache, TierKind::Cache),
            (Technique::Index, TierKind::Index),
            (Technique::Queue, TierKind::Queue),
        ];
        tiers.extend(added.into_iter().filter(|(technique, _)| self.0.has(*technique)).map(|(_, tier)| tier));
        if self.0.has(Technique::Copies) {
            tiers.extend(sides(self.reader(Data::Goods), self.reader(Data::Orders)));
        }
        tiers.extend(sides(self.database(Data::Goods), self.database(Data::Orders)));
        tiers
    }

    /// The field that sets a tier's machine count (for replicas, per primary); none if the tier is a single machine.
    pub fn count_field(self, tier: TierKind) -> Option<&'static Field> {
        Field::with_key(match tier {
            TierKind::Servers(Data::All) if self.0.has(Technique::Balancer) => "servers",
            TierKind::Servers(Data::Goods) => "servers",
            TierKind::Servers(Data::Orders) => "order-servers",
            TierKind::Database(Data::Orders) if self.0.has(Technique::Shard) => "shards",
            TierKind::Copies(Data::All | Data::Goods) => "replicas",
            TierKind::Copies(Data::Orders) => "order-replicas",
            _ => return None,
        })
    }

    pub fn machines(self, tier: TierKind) -> u32 {
        match tier {
            TierKind::Copies(data) => self.count(tier) * self.count(TierKind::Database(data)),
            _ => self.count(tier),
        }
    }

    /// How many of a tier's machines replay each write of a primary.
    pub(super) fn replicas_per_primary(self, tier: TierKind) -> u32 {
        if matches!(tier, TierKind::Copies(_)) { self.count(tier) } else { 0 }
    }

    fn count(self, tier: TierKind) -> u32 {
        self.count_field(tier).map_or(1, |field| field.get(self.0.assumptions))
    }

    pub fn all_machines(self) -> u32 {
        self.tiers().into_iter().map(|tier| self.machines(tier)).sum()
    }

    /// The capacity of one of a tier's machines, per second.
    pub fn capacity(self, tier: TierKind) -> u32 {
        let assumptions = &self.0.assumptions;
        match tier {
            TierKind::Servers(_) => assumptions.server,
            TierKind::Cache => assumptions.cache,
            TierKind::Index => assumptions.index,
            TierKind::Queue => assumptions.queue,
            TierKind::Database(_) | TierKind::Copies(_) => assumptions.database,
        }
    }

    /// Whether products and orders have separate databases.
    pub fn has_two_databases(self) -> bool {
        self.0.has(Technique::Split) || self.0.has(Technique::Shard)
    }

    /// The tiers that a request visits, in order.
    pub fn route(self, request: Request) -> Vec<Visit> {
        let assumptions = &self.0.assumptions;
        let has = |technique| self.0.has(technique);
        let visit = |tier, work| Visit { tier, work, writes: false };
        let write = |data, work| Visit { tier: self.database(data), work, writes: true };
        let goods = visit(self.servers(Data::Goods), 1);
        let orders = visit(self.servers(Data::Orders), 1);
        let cache = has(Technique::Cache).then_some(visit(TierKind::Cache, 1));
        let queue = has(Technique::Queue).then_some(visit(TierKind::Queue, 1));
        let read = |data, work| Some(visit(self.reader(data), work));
        // One query of an order decrements the stock, and the others write the order.
        let (stock, order) = if self.has_two_databases() {
            (Some(write(Data::Goods, 1)), Some(write(Data::Orders, assumptions.order_queries - 1)))
        } else {
            (None, Some(write(Data::All, assumptions.order_queries)))
        };
        let stops = match request {
            Request::PopularPage => vec![Some(goods), cache.or(read(Data::Goods, 1))],
            Request::RarePage => vec![Some(goods), cache, read(Data::Goods, 1)],
            Request::Search if has(Technique::Index) => vec![Some(goods), Some(visit(TierKind::Index, 1))],
            Request::Search => vec![Some(goods), read(Data::Goods, assumptions.search_queries)],
            Request::OwnOrders => vec![Some(orders), read(Data::Orders, 1)],
            Request::Order | Request::Purchase => {
                vec![Some(orders), queue, has(Technique::Split).then_some(goods), stock, order]
            }
            // The queue's consumer knows that the stock is sold out. Without a queue, each buyer queries the stock row.
            Request::LatePurchase => vec![Some(orders), queue.or(Some(visit(self.database(Data::Goods), 1)))],
        };
        stops.into_iter().flatten().collect()
    }

    fn servers(self, data: Data) -> TierKind {
        TierKind::Servers(if self.0.has(Technique::Split) { data } else { Data::All })
    }

    fn database(self, data: Data) -> TierKind {
        TierKind::Database(if self.has_two_databases() { data } else { Data::All })
    }

    /// The tier that serves reads of that data.
    fn reader(self, data: Data) -> TierKind {
        match self.database(data) {
            TierKind::Database(data) if self.0.has(Technique::Copies) => TierKind::Copies(data),
            database => database,
        }
    }
}
