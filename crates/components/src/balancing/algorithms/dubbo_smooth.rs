//! Dubbo's smooth weighted round robin: nginx's algorithm without effective weights. A provider's current weight resets
//! to zero whenever its weight changes, as it does throughout warm-up.
//!
//! Source: Dubbo, `RoundRobinLoadBalance` (since 2.6.5). Dubbo evicts a provider that has not been a candidate for
//! 60 s. This model keeps its current weight, which matters only if it returns later than that.

use crate::balancing::{Balancer, Fleet, Guarantee, Index, Request};
use serde::Serialize;

/// Dubbo's smooth weighted round robin.
#[derive(Clone, Debug, Default, Serialize)]
pub struct DubboSmooth {
    turns: Vec<Turn>,
}

/// Per-provider state.
#[derive(Clone, Debug, Default, Serialize)]
struct Turn {
    weight: u32,
    current: i64,
}

impl Balancer for DubboSmooth {
    fn guarantees(&self) -> &'static [Guarantee] {
        &[Guarantee::WeightedCycles]
    }

    fn pick(&mut self, _request: &Request, fleet: &Fleet) -> Option<Index> {
        self.turns.resize_with(fleet.providers().len(), Turn::default);
        let mut total = 0;
        let mut best: Option<(Index, i64)> = None;
        for (index, provider) in fleet.available() {
            let turn = &mut self.turns[usize::from(index)];
            if turn.weight != provider.weight {
                *turn = Turn { weight: provider.weight, current: 0 };
            }
            turn.current += i64::from(turn.weight);
            total += i64::from(turn.weight);
            if best.is_none_or(|(_, largest)| turn.current > largest) {
                best = Some((index, turn.current));
            }
        }
        let (picked, _) = best?;
        self.turns[usize::from(picked)].current -= total;
        Some(picked)
    }
}
