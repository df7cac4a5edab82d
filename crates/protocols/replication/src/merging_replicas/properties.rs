//! Properties, checked on each replica's durable state against its causal history.

use super::history::{DottedUpdate, History};
use super::message::Snapshot;
use super::replica::Replica;
use super::settings::display_name;
use super::value::{Object, Value};
use faultline_protocol::prelude::*;

/// The property names that mistakes and scenarios refer to.
pub mod property {
    use faultline_protocol::prelude::*;

    pub const CONVERGES: PropertySpec =
        eventually("converges", "Convergence: all replicas reach the same state", "收敛性：所有副本最终一致")
            .so_far("The replicas still differ", "副本之间还不一致")
            .broken("The replicas did not converge", "副本未能收敛")
            .held("The replicas have converged", "副本已收敛")
            .source("Shapiro 2011: replicas that have had the same updates have equivalent states");

    pub const ARRIVES: PropertySpec =
        eventually("arrives", "Every saved update eventually reaches every replica", "已保存的更新最终同步到所有副本")
            .so_far("An update has not reached every replica", "有更新尚未同步到所有副本")
            .broken("An update did not reach every replica", "有更新未能同步到所有副本")
            .held("All updates reached all replicas", "每个副本都收到了全部更新")
            .source("Shapiro 2011: convergence assumes that every update reaches every replica");

    pub const IDEMPOTENT: PropertySpec =
        always("idempotent", "Idempotence: duplicates have no effect", "幂等性：重复消息不改变状态")
            .so_far("Duplicates have had no effect so far", "目前重复消息没有改变状态")
            .broken("A duplicate changed a replica's state", "重复消息改变了状态")
            .held("Duplicates had no effect", "重复消息没有改变状态")
            .source("Shapiro 2011: a merge is a least upper bound, so commutative, associative and idempotent");

    pub const NOTHING_LOST: PropertySpec = always("nothing-lost", "No lost updates", "不丢失更新")
        .so_far("No update lost so far", "目前合并没有丢弃更新")
        .broken("A saved update was lost", "已保存的更新丢失了")
        .held("No update was lost", "合并没有丢弃更新")
        .source("Shapiro 2011: the observed-remove set and the multi-value register");

    pub const ADD_WINS: PropertySpec =
        always("add-wins", "An add wins over a concurrent remove", "添加与删除并发时，添加优先")
            .so_far("No add was lost to a concurrent remove", "目前没有添加操作被并发删除覆盖")
            .broken("A concurrent remove overrode an add", "添加操作被并发删除覆盖")
            .held("No concurrent remove overrode an add", "没有添加操作被并发删除覆盖")
            .source("Bieniusa 2012: a remove affects only the adds that it has observed; riak_dt");

    pub const STAYS_REMOVED: PropertySpec =
        always("stays-removed", "Removed items stay removed until re-added", "已删除的条目不会复活，除非重新添加")
            .so_far("No removed item has reappeared", "目前没有条目复活")
            .broken("A removed item reappeared", "已删除的条目复活了")
            .held("No removed item reappeared", "已删除的条目均未复活")
            .source("Bieniusa 2012: an element is in the set only by an add that no remove has observed");

    pub const EXACT: PropertySpec = always("exact", "Each update is counted exactly once", "每次更新恰好计数一次")
        .so_far("Every count is exact", "目前各副本的计数都准确")
        .broken("A count is wrong", "计数错误")
        .held("Every count is exact", "各副本的计数均准确")
        .source("Shapiro 2011: a counter's value is its increments less its decrements");

    pub const NOT_OVERSOLD: PropertySpec = always("not-oversold", "No overselling", "不超卖")
        .so_far("No overselling so far", "目前没有超卖")
        .broken("The stock was oversold", "库存超卖了")
        .held("Nothing was oversold", "没有超卖")
        .source("Balegas 2015: a bound holds if each replica spends only the rights that it has");
}

/// The properties, in the order in which the page lists them.
pub(crate) const PROPERTIES: &[Property] = &[
    property::NOTHING_LOST.watched(|| watching((), |(), view| check_replica(view, nothing_lost))),
    property::ADD_WINS.watched(|| watching((), |(), view| check_replica(view, add_wins))),
    property::STAYS_REMOVED.watched(|| watching((), |(), view| check_replica(view, stays_removed))),
    property::EXACT.watched(|| watching((), |(), view| check_replica(view, exact))),
    property::NOT_OVERSOLD.watched(|| watching(History::default(), not_oversold)),
    property::IDEMPOTENT.watched(|| watching(Vec::new(), idempotent)),
    property::CONVERGES.watched(|| watching(Outstanding::default(), converges)),
    property::ARRIVES.watched(|| watching(Default::default(), arrives)),
];

/// Whether the property applies to this object.
pub(crate) fn concerns(property: &Property, object: Object) -> bool {
    match property.id {
        id if id == property::NOTHING_LOST.id => matches!(object, Object::List | Object::Name),
        id if id == property::ADD_WINS.id || id == property::STAYS_REMOVED.id => object == Object::List,
        id if id == property::EXACT.id => matches!(object, Object::Likes | Object::Stock),
        id if id == property::NOT_OVERSOLD.id => object == Object::Stock,
        _ => true,
    }
}

fn saved<'a>(view: &View<'a>, node: NodeId) -> Option<&'a Snapshot> {
    view.node::<Replica>(node)?.1.snapshot()
}

/// A violation always follows a write, so some disk shows which object is replicated.
fn name(view: &View, identity: NodeId) -> Text {
    let snapshot = view.nodes().find_map(|node| saved(view, node));
    display_name(view, snapshot.map_or(Object::List, |it| it.state.value().object()), identity)
}

/// Whether a disk may have changed in this step: by an fsync, or by a crash that unsynced writes survive.
fn touches_disk(view: &View) -> bool {
    matches!(view.step.kind, StepKind::Durable(_) | StepKind::Inject(_))
}

/// The durable state of this step's replica, if it may have changed.
fn just_saved<'a>(view: &View<'a>) -> Option<&'a Snapshot> {
    saved(view, view.step.node).filter(|_| touches_disk(view))
}

/// Checks a replica's value against its history. `check` describes the violation.
fn check_replica(view: &View, check: fn(&View, &Value, &History) -> Option<Text>) -> MonitorOutput {
    let violation = just_saved(view).and_then(|it| check(view, &it.state.value(), &it.history));
    violation.map_or(MonitorOutput::Unchanged, MonitorOutput::Broken)
}

fn nothing_lost(view: &View, value: &Value, history: &History) -> Option<Text> {
    let DottedUpdate { dot, update, .. } = history.lost(value).next()?;
    let here = name(view, view.step.node);
    let author = display_name(view, value.object(), dot.replica);
    let Text { en, zh } = update.text();
    Some(say!(
        "{here} discarded {en}, which was saved on {author} and never undone",
        "{author:#}保存的{zh}被{here:#}丢弃，而用户从未撤销这次更新"
    ))
}

fn add_wins(view: &View, value: &Value, history: &History) -> Option<Text> {
    let Text { en, zh } = history.contested().find(|item| !value.has(*item))?.text();
    let here = name(view, view.step.node);
    Some(say!(
        "An add and a remove of {en} were concurrent, but {here} no longer has {en}",
        "{zh}的添加和删除是并发的，而{here:#}的清单上没有{zh}"
    ))
}

fn stays_removed(view: &View, value: &Value, history: &History) -> Option<Text> {
    let Text { en, zh } = history.revived(value)?.text();
    let here = name(view, view.step.node);
    Some(say!(
        "{here} lists {en}, although it has seen the removal and no new add",
        "{here:#}已见过删除操作，也没有收到新的添加，清单上却仍有{zh}"
    ))
}

fn exact(view: &View, value: &Value, history: &History) -> Option<Text> {
    let expected = match value {
        Value::Likes(_) => history.counted(Object::Likes),
        Value::Stock(_) => history.counted(Object::Stock),
        Value::List(_) | Value::Names(_) => return None,
    };
    (expected != *value).then(|| {
        let here = name(view, view.step.node);
        let Text { en, zh } = value.text();
        let Text { en: expected, zh: expected_zh } = expected.text();
        say!(
            "{here} shows {en}, but the updates it has received should yield {expected}",
            "{here:#}显示 {zh}，但根据已收到的更新，应为 {expected_zh}"
        )
    })
}

/// `all` is the union of all durable histories: a sale counts before it is replicated.
fn not_oversold(all: &mut History, view: &View) -> MonitorOutput {
    let Some(snapshot) = just_saved(view) else { return MonitorOutput::Unchanged };
    all.merge(&snapshot.history);
    let here = name(view, view.step.node);
    match all.counted(Object::Stock) {
        Value::Stock(..0) => MonitorOutput::Broken(say!(
            "{here} confirmed a sale after the stock had sold out",
            "库存已经卖完，{here:#}又确认卖出了一件"
        )),
        _ => MonitorOutput::Unchanged,
    }
}

/// `last` is each replica's previous durable state.
fn idempotent(last: &mut Vec<Option<Snapshot>>, view: &View) -> MonitorOutput {
    let Some(now) = just_saved(view) else { return MonitorOutput::Unchanged };
    last.resize(view.nodes().count(), None);
    match last[view.step.node.index()].replace(now.clone()) {
        Some(before) if before.history == now.history && before.state != now.state => {
            let here = name(view, view.step.node);
            MonitorOutput::Broken(say!(
                "{here} received no new update, but its state changed",
                "{here:#}没有收到任何新的更新，状态却变了"
            ))
        }
        _ => MonitorOutput::Unchanged,
    }
}

fn converges(outstanding: &mut Outstanding<(NodeId, bool)>, view: &View) -> MonitorOutput {
    if outstanding.has_begun() && !touches_disk(view) {
        return MonitorOutput::Unchanged;
    }
    // A state without updates is the initial state, whether or not it is durable.
    let state = |node| saved(view, node).filter(|it| !it.history.updates().is_empty()).map(|it| &it.state);
    let first = state(NodeId(0));
    let differing = view.nodes().find(|node| state(*node) != first);
    let same_value = |node| state(node).zip(first).is_some_and(|(one, other)| one.value() == other.value());
    outstanding.evaluate(differing.map(|node| (node, same_value(node))), |(node, same_value)| {
        let one = name(view, NodeId(0));
        let other = name(view, node);
        if same_value {
            say!(
                "{one} and {other} show the same value, but their states differ",
                "{one:#}和{other:#}显示的值相同，内部状态却不同"
            )
        } else {
            say!("{one} and {other} have different states", "{one:#}和{other:#}的状态不同")
        }
    })
}

/// `all` is the union of all durable histories, including those since lost.
fn arrives((all, outstanding): &mut (History, Outstanding<(NodeId, DottedUpdate)>), view: &View) -> MonitorOutput {
    match just_saved(view) {
        Some(snapshot) => all.merge(&snapshot.history),
        None if outstanding.has_begun() => return MonitorOutput::Unchanged,
        None => {}
    }
    let missing = view.nodes().find_map(|node| {
        let history = saved(view, node).map(|snapshot| &snapshot.history);
        let made = all.updates().iter().find(|made| !history.is_some_and(|history| history.contains(made.dot)))?;
        Some((node, *made))
    });
    outstanding.evaluate(missing, |(node, made)| {
        let here = name(view, node);
        let author = name(view, made.dot.replica);
        let Text { en, zh } = made.update.text();
        say!("{here} is missing {en}, which {author} saved", "{here:#}缺少{author:#}保存的{zh}")
    })
}
