//! A sandbox with a hash-based algorithm: a ring that is small enough to read, and the keys that each change moves.

use super::layout::address;
use super::settings::Settings;
use faultline_components::balancing::algorithms::{AlgorithmInput, EnvoyRing};
use faultline_components::balancing::{Algorithm, Balancer as _, Fleet, Index, Picker, Request};
use faultline_protocol::prelude::*;

/// The first keys, chosen so that xxHash spreads them like the hours on a clock. Their hashes all differ modulo 12, so modulo
/// hashing also behaves as it does on average.
const KEYS: [&str; 12] = ["ann", "tia", "sid", "vic", "kat", "mia", "pam", "ema", "raj", "bea", "guy", "lyn"];
/// Under this seed the providers have their plain addresses.
const USUAL_SEED: u64 = 1;
/// Chosen so that each provider's first point falls between two keys: at 1, 6, 10, 4 and 8 o'clock.
const PROVIDER_ADDRESSES: [&str; 5] = ["10.1.1.167", "10.1.2.70", "10.1.3.127", "10.1.4.226", "10.1.5.90"];

/// A key's change of owner.
#[derive(Clone, Copy)]
pub(super) struct Move {
    pub key: u32,
    pub from: Index,
    pub to: Index,
    /// Both providers were available before the change, and still are.
    pub is_needless: bool,
}

impl Settings {
    /// Such a sandbox is silent until the user acts.
    pub(super) fn is_ring_sandbox(&self) -> bool {
        self.is_sandbox && self.algorithm.input() == AlgorithmInput::AtKey && !self.is_steady
    }

    pub(super) fn has_endless_traffic(&self) -> bool {
        self.is_sandbox && !self.is_ring_sandbox()
    }

    /// Only Envoy's ring can have a single point per provider. A sandbox scales its size with the pool, which makes it
    /// the textbook ring: every provider keeps its points.
    pub(super) fn scales_ring(&self) -> bool {
        self.is_sandbox && self.algorithm == Algorithm::EnvoyRing
    }

    /// The algorithm in its initial state, for this pool.
    pub(super) fn picker_for(&self, fleet: &Fleet) -> Picker {
        if self.scales_ring() {
            Picker::EnvoyRing(EnvoyRing::new(self.virtual_nodes * fleet.available().count() as u32))
        } else {
            self.picker()
        }
    }

    /// A sandbox's first keys are users' names, unless addresses matter.
    fn user(&self, key: u32) -> Option<&'static str> {
        let has_names = self.is_sandbox && !self.one_network && self.algorithm != Algorithm::IpHash;
        KEYS.get(key as usize).copied().filter(|_| has_names)
    }

    /// The text that is hashed for a key.
    pub(super) fn key_address(&self, key: u32) -> String {
        self.user(key).map_or_else(|| address(key, self.one_network), str::to_owned)
    }

    pub(super) fn key_label(&self, key: u32) -> String {
        self.user(key).map_or_else(|| format!("#{key}"), str::to_owned)
    }

    /// The text that is hashed for a provider. On a sandbox's ring, another seed gives it another port, and so other points.
    pub(super) fn provider_address(&self, index: Index, seed: u64) -> String {
        let usual =
            PROVIDER_ADDRESSES.get(usize::from(index)).copied().filter(|_| self.is_sandbox).unwrap_or(self.name(index));
        if self.is_ring_sandbox() && seed != USUAL_SEED { format!("{usual}:{seed}") } else { usual.to_owned() }
    }

    /// Consistent hashing is usually explained with servers rather than Dubbo's providers.
    pub(super) fn provider_title(&self) -> Text {
        if self.is_ring_sandbox() { Text::new("Server", "服务器") } else { Text::new("Provider", "提供者") }
    }

    /// The title as a common noun.
    pub(super) fn provider_noun(&self) -> Text {
        if self.is_ring_sandbox() { Text::new("server", "服务器") } else { Text::new("provider", "提供者") }
    }

    pub(super) fn key_name(&self, key: u32) -> Text {
        let label = self.key_label(key);
        if self.is_sandbox { say!("key {label}", "键 {label}") } else { say!("client {key}", "客户端 {key}") }
    }
}

/// The keys that have different owners in the two pools.
pub(super) fn moves(settings: &Settings, before: &Fleet, after: &Fleet) -> Vec<Move> {
    let mut old_picker = settings.picker_for(before);
    let mut new_picker = settings.picker_for(after);
    let moved = |key| {
        let address = settings.key_address(key);
        let request = Request { key: address.as_bytes(), draw: &|_| 0 };
        let from = old_picker.pick(&request, before)?;
        let to = new_picker.pick(&request, after)?;

        let is_needless = after.is_available(from) && before.is_available(to);
        (from != to).then_some(Move { key, from, to, is_needless })
    };
    (0..settings.keys).filter_map(moved).collect()
}
