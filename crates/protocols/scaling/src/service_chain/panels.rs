//! The panel of each layer's load and queue.

use super::service::Service;
use super::store::Store;
use faultline_protocol::prelude::*;

pub(super) fn panels(view: &View) -> Vec<Panel> {
    let load = |node| {
        let (requests, in_flight, waiting) = match (view.node::<Service>(node), view.node::<Store>(node)) {
            (Some((Some(service), _)), _) => (service.received, service.busy(), service.waiting()),
            (_, Some((Some(store), _))) => (store.received, store.is_busy().into(), store.waiting()),
            _ => (0, 0, 0),
        };
        let available = !view.all::<Service>().any(|(_, caller)| caller.is_some_and(|caller| caller.shuns(node)));
        Load { node, available, requests, in_flight, waiting }
    };
    let nodes = view.nodes().skip(1).map(load).collect();
    vec![Panel::Loads(Loads { title: Text::new("Calls by layer", "各层的调用"), nodes })]
}
