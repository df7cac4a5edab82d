//! Narration, derived from what the node did in each event.

use super::client::Client;
use super::message::{Message, Order, Reply, Request, ShardReport, Timer, Verb};
use super::mover::{Mover, Stage};
use super::placement::is_new_routing;
use super::queries::{Analyst, Found, Query};
use super::settings::{Strategy, Work};
use super::shard::Shard;
use super::store::{Row, RowChange};
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let here = &context.display_name(context.step().node);
    if let Some((shard, _)) = context.runs::<Shard>() {
        at_shard(context, shard, here)
    } else if let Some((mover, _)) = context.runs::<Mover>() {
        operation(context, mover).or_else(|| at_mover(context, mover))
    } else if let Some((analyst, _)) = context.runs::<Analyst>() {
        at_analyst(context, analyst)
    } else {
        at_client(context, context.runs::<Client>()?.0, here)
    }
}

/// In a sandbox, the migrator waits for the user.
fn operation(context: &EventContext, mover: &Mover) -> Option<Text> {
    let (en, zh) = match (context.step().kind, context.writes("checkpoint"), is_new_routing(mover.at.epoch)) {
        _ if !mover.layout.settings.is_sandbox => return None,
        (StepKind::Start, false, _) => {
            ("The migrator starts, with no migration in progress", "迁移程序启动，当前没有迁移任务")
        }
        (StepKind::Inject(_), true, false) => ("A shard is added, and the migration begins", "添加分片，开始迁移数据"),
        (StepKind::Inject(_), true, _) => (
            "To remove the new shard, the migrator stops writes and replicates the changes back",
            "为移除新分片，迁移程序先停写，再反向同步增量数据",
        ),
        _ => return None,
    };
    Some(Text::new(en, zh))
}

/// "1 row", "3 rows".
fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

fn at_client(context: &EventContext, client: &Client, here: &Text) -> Option<Text> {
    if context.fired() == Some(&Timer::Limit) {
        return Some(say!("A blocked write from {here} hits the wait limit", "{here:#}的写入等待时间达到上限"));
    }
    if let Some((to, &Message::Request(Request { key, verb, .. }))) = context.sent().next() {
        let to = context.display_name(to);
        return Some(match (context.delivered(), verb) {
            (Some(Message::Reply { reply: Reply::Moved { .. }, .. }), _) => {
                say!(
                    "{here} gets MOVED, updates its routing and retries on {to}",
                    "{here:#}收到 MOVED，更新路由后向{to:#}重试"
                )
            }
            (Some(Message::Reply { reply: Reply::Ask(_), .. }), _) => {
                say!(
                    "{here} gets an ASK redirect, so it sends ASKING to {to} and retries this command there",
                    "{here:#}收到 ASK 重定向，先向{to:#}发送 ASKING，再发送这条命令"
                )
            }
            (_, Verb::SecondWrite(_)) => say!(
                "The old shard has committed, so {here} sends the second write to {to}",
                "旧分片已提交，{here:#}接着写{to:#}"
            ),
            (_, Verb::Update(_)) => {
                say!("{here} routes an update of row {key} to {to}", "{here:#}把第 {key} 行的更新路由到{to:#}")
            }
            (_, Verb::Delete) => {
                say!("{here} routes a delete of row {key} to {to}", "{here:#}把第 {key} 行的删除路由到{to:#}")
            }
            (_, Verb::Read) => {
                say!("{here} routes a read of row {key} to {to}", "{here:#}把第 {key} 行的查询路由到{to:#}")
            }
        });
    }
    match *context.delivered()? {
        Message::Table(_) => Some(say!("{here} receives the routing update", "{here:#}收到切换路由的通知")),
        Message::Reply { request: Request { key, verb, .. }, reply } if client.pending.is_none() => match (verb, reply)
        {
            (Verb::Read, Reply::Row(Row { version, .. })) => {
                Some(say!("{here} reads version {version} of row {key}", "{here:#}读到第 {key} 行，版本为 {version}"))
            }
            (Verb::Read, Reply::ZeroRows) => {
                Some(say!("{here} finds that row {key} doesn't exist", "{here:#}查不到第 {key} 行"))
            }
            (Verb::SecondWrite(_), Reply::ZeroRows) => Some(say!(
                "The second write affects 0 rows, but {here} continues",
                "第二次写入影响 0 行，但{here:#}仍继续执行"
            )),
            (_, Reply::Written(_)) => Some(say!("{here}'s write is acknowledged", "{here:#}的写入得到确认")),
            _ => None,
        },
        _ => None,
    }
}

fn at_shard(context: &EventContext, shard: &Shard, here: &Text) -> Option<Text> {
    if context.step().kind == StepKind::Start && shard.store.records == 0 {
        let count = shard.layout.keys().filter(|key| shard.row(*key).is_some()).count();
        let rows = counted(count, "row");
        return Some(say!("{here} starts with {rows}", "{here:#}启动，有 {count} 行数据"));
    }
    let (before, _) = context.ran::<Shard>()?;
    match context.delivered()? {
        Message::Request(request) => on_request(context, request, before, shard, here),
        Message::Order { order, .. } => on_order(context, order, before, shard, here),
        Message::Query(Query::Insert) => {
            let ids = shard.store.inserted.get(before.store.inserted.len()..)?;
            let ids = ids.iter().map(u32::to_string).collect::<Vec<_>>().join(", ");
            Some(say!("{here} assigns IDs {ids} to its new rows", "{here:#}给新行分配 ID：{ids}"))
        }
        Message::Query(_) => Some(match context.sent().next()? {
            (_, Message::Found(Found::Rows(rows))) => {
                let count = rows.len();
                let rows = counted(rows.len(), "row");
                say!("{here} returns {rows}", "{here:#}返回 {count} 行")
            }
            (_, Message::Found(Found::Counts(counts))) => {
                let count = counts.iter().sum::<u32>();
                let used = counts.iter().filter(|rows| **rows > 0).count();
                let rows = counted(count as usize, "row");
                let tables = counted(used, "table");
                say!("{here} has {rows} in {tables}", "{here:#}有 {count} 行，分布在 {used} 张表里")
            }
            _ => Text::new(
                "The keys are in different slots, so Redis returns CROSSSLOT",
                "两个键不在同一个槽，Redis 返回 CROSSSLOT",
            ),
        }),
        _ => None,
    }
}

fn on_request(context: &EventContext, request: &Request, before: &Shard, shard: &Shard, here: &Text) -> Option<Text> {
    let key = request.key;
    if shard.held.len() > before.held.len() {
        return Some(match (shard.store.is_read_only, shard.store.has_open_slots) {
            (true, _) => say!("{here} is read-only, so the request blocks", "{here:#}处于只读状态，请求被阻塞"),
            (_, true) => say!("Key {key} is being migrated, so the request blocks", "键 {key} 正在迁移，请求被阻塞"),
            _ => say!(
                "{here} doesn't have the new routing table yet, so the request blocks",
                "{here:#}还没收到新路由，请求被阻塞"
            ),
        });
    }
    match context.sent().next() {
        Some((_, Message::Reply { reply: Reply::Moved { owner, .. }, .. })) => {
            let owner = context.display_name(shard.layout.settings.shard(*owner));
            return Some(say!(
                "{here} redirects the request: row {key} belongs to {owner}",
                "{here:#}返回重定向：第 {key} 行属于{owner:#}"
            ));
        }
        Some((_, Message::Reply { reply: Reply::Ask(target), .. })) => {
            let target = context.display_name(shard.layout.settings.shard(*target));
            return Some(say!(
                "The slot is migrating to {target}, and {here} doesn't have key {key}",
                "这个槽正迁往{target:#}，{here:#}上没有键 {key}"
            ));
        }
        _ => {}
    }
    let was = before.row(key);
    let is = shard.row(key);
    Some(match (request.verb, was, is) {
        (Verb::Read, _, Some(Row { version, .. })) => {
            say!("{here} has version {version} of row {key}", "{here:#}上第 {key} 行的版本为 {version}")
        }
        (Verb::Read, _, None) => say!("{here} has no row {key}", "{here:#}上没有第 {key} 行"),
        (_, None, None) => say!("{here} has no row {key}: 0 rows are affected", "{here:#}上没有第 {key} 行，影响 0 行"),
        (_, Some(_), None) => say!("{here} deletes row {key}", "{here:#}删除第 {key} 行"),
        (_, _, Some(Row { version, .. })) if was == is => {
            say!("{here} keeps version {version} of row {key}", "{here:#}上第 {key} 行仍保持版本 {version}")
        }
        (_, Some(Row { version: newer, .. }), Some(Row { version, .. })) if version < newer => say!(
            "{here} overwrites version {newer} of row {key} with the older version {version}",
            "{here:#}用较旧的版本 {version} 覆盖了第 {key} 行的版本 {newer}"
        ),
        (_, _, Some(Row { version, .. })) => {
            say!("{here} writes version {version} of row {key}", "{here:#}写入第 {key} 行，版本为 {version}")
        }
    })
}

fn on_order(context: &EventContext, order: &Order, before: &Shard, shard: &Shard, here: &Text) -> Option<Text> {
    let report = context.sent().find_map(|(_, message)| match message {
        Message::Report { report, .. } => Some(report),
        _ => None,
    });
    Some(match (order, report) {
        (Order::Copy { .. }, Some(ShardReport::Rows { rows, scanned, .. })) => {
            let moving = rows.len();
            let count = scanned.rows;
            let all = counted(scanned.rows as usize, "row");
            say!(
                "{here} scans {all}, of which {moving} must be migrated",
                "{here:#}扫描 {count} 行，其中 {moving} 行要迁走"
            )
        }
        (Order::Copy { .. }, _) if context.writes("locked") => {
            say!("{here} locks the keys being migrated", "{here:#}锁定这批要迁移的键")
        }
        (Order::Follow { position: None }, _) => {
            say!("{here} returns only its current binlog position", "{here:#}只返回当前的 binlog 位点")
        }
        (Order::Follow { .. }, Some(ShardReport::Log(log))) => {
            let count = log.changes.len();
            let changes = counted(log.changes.len(), "change");
            say!("{here} returns {changes} from its binlog", "{here:#}的 binlog 里有 {count} 条变更要同步")
        }
        (Order::Load { changes, .. }, _) => loaded(context, changes, before, shard, here),
        (Order::Stop { .. }, _) => say!("{here} starts blocking writes", "{here:#}停止接受写入"),
        (Order::Switch(epoch), _) if is_new_routing(*epoch) => {
            say!("{here} switches to the new routing table", "{here:#}改用新路由")
        }
        (Order::Switch(_), _) => say!("{here} reverts to the old routing table", "{here:#}改回旧路由"),
        (Order::Compare, Some(ShardReport::Listed(rows))) => {
            let count = rows.len();
            let rows = counted(rows.len(), "row");
            say!("{here} returns {rows} for verification", "{here:#}返回 {count} 行数据供校验")
        }
        (Order::Resume, _) => say!("{here} keeps its routing table and resumes writes", "{here:#}路由不变，恢复写入"),
        (Order::Importing, _) => {
            say!(
                "{here} marks the slots IMPORTING and serves them only after ASKING",
                "对即将迁入的槽，{here:#}只处理带 ASKING 的命令"
            )
        }
        (Order::Migrating, _) => say!(
            "{here} marks the slots MIGRATING and serves only keys it still has",
            "对即将迁出的槽，{here:#}只处理仍在本节点上的键"
        ),
        (Order::Forget(_), _) => say!("{here} deletes the migrated keys", "{here:#}删除已迁移的键"),
        _ => return None,
    })
}

/// Narrates the most significant row of a load, if there is one.
fn loaded(context: &EventContext, changes: &[RowChange], before: &Shard, shard: &Shard, here: &Text) -> Text {
    let view = context.view();
    for &RowChange { key, .. } in changes {
        let old_shard = shard.layout.owner(0, key);
        let name = context.display_name(shard.layout.settings.shard(old_shard));
        let old = view.node::<Shard>(shard.layout.settings.shard(old_shard));
        let at_old = old.and_then(|(_, store)| store.row(&shard.layout, old_shard, key));
        match (before.row(key), shard.row(key), at_old) {
            (Some(Row { version: newer, .. }), Some(Row { version, .. }), _) if version < newer => {
                return say!(
                    "{here} overwrites version {newer} of row {key} with the older version {version}",
                    "{here:#}用较旧的版本 {version} 覆盖了第 {key} 行的版本 {newer}"
                );
            }
            (None, Some(_), None) => {
                return say!(
                    "{here} inserts row {key}, which was already deleted on {name}",
                    "{here:#}插入第 {key} 行，但该行在{name:#}上已被删除"
                );
            }
            (None, Some(Row { version, .. }), Some(Row { version: newer, .. })) if version < newer => {
                return say!(
                    "{here} loads version {version} of row {key}, but {name} is already at version {newer}",
                    "{here:#}导入第 {key} 行的版本 {version}，而该行在{name:#}上已是版本 {newer}"
                );
            }
            (Some(_), None, _) => {
                return say!("{here} deletes its copy of row {key}", "{here:#}删除第 {key} 行的副本");
            }
            (Some(was), Some(Row { version, .. }), _) if was.version < version => {
                return say!(
                    "{here} updates row {key} to version {version}",
                    "{here:#}把第 {key} 行更新到版本 {version}"
                );
            }
            _ => {}
        }
    }
    let count = changes.iter().filter(|change| before.row(change.key) != shard.row(change.key)).count();
    let rows = counted(count, "row");
    say!("{here} loads {rows}", "{here:#}导入 {count} 行")
}

fn at_mover(context: &EventContext, mover: &Mover) -> Option<Text> {
    let count = mover.changes.len();
    if !context.writes("checkpoint") {
        let is_new = context.ran::<Mover>().is_some_and(|(before, _)| before.changes.len() < count);
        let changes = counted(count, "change");
        let rows = counted(count, "row");
        return match (mover.at.stage, context.sends("load")) {
            (Stage::Copy, true) => Some(Text::new(
                "The migrator sends the batch, a snapshot of the rows at read time",
                "迁移程序发出这批数据，内容是读取时的快照",
            )),
            (Stage::Compare, true) => Some(say!(
                "Verification finds mismatches in {rows}, which will be repaired from the old shards",
                "校验发现 {count} 行不一致，按旧分片修复"
            )),
            (_, true) => {
                Some(say!("The migrator replays {changes} from the binlog", "迁移程序回放 binlog 中的 {count} 条变更"))
            }
            (Stage::Stop, _) if is_new => Some(say!(
                "Writes stay blocked until the migrator has replayed {changes} from the binlog",
                "还剩 {count} 条增量变更，追平之前保持停写"
            )),
            _ => reported(context, mover),
        };
    }
    Some(match mover.at.stage {
        Stage::Switch if mover.layout.settings.strategy == Strategy::Slots => {
            Text::new("The migrator tells the source nodes to release the slots", "迁移程序通知旧节点释放这些槽")
        }
        stage => entered(stage, mover.at.epoch),
    })
}

/// Narrates an awaited response that does not start a new stage.
fn reported(context: &EventContext, mover: &Mover) -> Option<Text> {
    let (before, _) = context.ran::<Mover>()?;
    if context.sends("forget") {
        return Some(Text::new(
            "The keys have been migrated, so the source nodes can delete them",
            "键已迁到新节点，可以从旧节点上删除了",
        ));
    }
    match (before.answers_awaited(), mover.answers_awaited(), context.delivered()?) {
        (was, is, _) if was <= is => None,
        (_, 0, Message::Report { report: ShardReport::Rows { .. }, .. }) => {
            let count = mover.rows;
            let rows = counted(mover.rows as usize, "row");
            Some(say!(
                "The migrator has read the batch and starts transferring {rows}",
                "本批读取完毕，开始传输 {count} 行数据"
            ))
        }
        (_, 0, _) if mover.at.stage == Stage::Copy => Some(Text::new(
            "The batch is migrated, and throttling delays the next batch",
            "本批数据迁移完毕，迁移程序因限速暂缓下一批",
        )),
        (_, 0, _) => None,
        (_, count, _) => Some(awaiting(count)),
    }
}

fn awaiting(count: usize) -> Text {
    let shards = counted(count, "more shard");
    say!("A response arrives, with {shards} still to respond", "收到一个响应，仍在等待其余 {count} 个分片")
}

fn entered(stage: Stage, epoch: u32) -> Text {
    let (en, zh) = match (stage, is_new_routing(epoch)) {
        (Stage::Import, _) => ("The migrator prepares the target nodes first", "迁移程序先通知目标节点准备导入"),
        (Stage::Migrate, _) => {
            ("The migrator then notifies the source nodes of those slots", "迁移程序接着通知这些槽所在的旧节点")
        }
        (Stage::Copy, _) => ("The migrator starts a backfill batch", "迁移程序开始复制一批存量数据"),
        (Stage::Follow, _) => ("The backfill is complete, and binlog replay starts", "全量复制完毕，开始增量同步"),
        (Stage::Stop, false) => ("The migrator prepares to block writes", "迁移程序准备停写"),
        (Stage::Stop, _) => ("The migrator blocks writes again to roll back", "迁移程序再次停写，准备回滚"),
        (Stage::Compare, _) => ("The migrator verifies the new shards against the old", "迁移程序开始比对新旧分片"),
        (Stage::Assign, _) => (
            "All keys have migrated, so the slots are assigned to the target nodes",
            "键已全部迁移完毕，迁移程序把槽分配给新节点",
        ),
        (Stage::Switch, _) => ("The migrator decides to cut over", "迁移程序决定切换路由"),
        (Stage::Undo, _) => ("The cutover times out and is aborted", "切换超时，放弃切换"),
        (Stage::Rest | Stage::Done, true) => ("Every shard has the new routing table", "所有分片都已使用新路由"),
        (Stage::Rest | Stage::Done, _) => {
            ("The migration ends with the old routing table in effect", "迁移结束，生效的是旧路由")
        }
    };
    Text::new(en, zh)
}

fn at_analyst(context: &EventContext, analyst: &Analyst) -> Option<Text> {
    let work = analyst.layout.settings.work;
    let asked = analyst.asked;
    let shards = counted(asked.into(), "shard");
    if context.step().kind == StepKind::Start {
        return Some(match work {
            Work::List if asked > 1 => say!(
                "The seller is not the shard key, so the query fans out to all {asked} shards",
                "卖家不是分片键，查询只能发给全部 {asked} 个分片"
            ),
            Work::List => Text::new(
                "All of the seller's orders are on one shard, so only that shard is queried",
                "该卖家的订单都在一个分片上，只需查询该分片",
            ),
            Work::Page => Text::new(
                "Each shard must return all rows up to the end of the requested page",
                "每个分片都要返回从第一页到目标页的所有行",
            ),
            Work::TwoKeys => {
                let [one, other] = [1, 2].map(|key| analyst.layout.slot(key));
                say!(
                    "One MGET requests two keys, in slots {one} and {other}",
                    "一条 MGET 读两个键，槽号分别是 {one} 和 {other}"
                )
            }
            _ => say!("The statement goes to {shards}", "语句发给 {asked} 个分片"),
        });
    }
    match (context.delivered()?, analyst.awaited.len()) {
        (Message::Found(Found::Rows(_)), 0) => {}
        (Message::Found(Found::Counts(_)), 0) => {
            return Some(Text::new("All shards have returned their counts", "所有分片均已返回统计结果"));
        }
        (_, 0) => return Some(Text::new("The app gets an error", "应用收到错误响应")),
        (_, count) => return Some(awaiting(count)),
    }
    let count = analyst.rows.len();
    let rows = counted(analyst.rows.len(), "row");
    let kept = analyst.page().count();
    Some(match work {
        Work::Page => {
            say!("The app sorts {rows} and keeps {kept}", "应用对 {count} 行排序，只保留 {kept} 行")
        }
        Work::TwoKeys => Text::new(
            "Both keys are in the same slot, and therefore on the same node, so a single command reads them",
            "两个键在同一个槽，也就在同一个节点上，所以一条命令就能读到",
        ),
        _ => say!("The result is complete: {rows} from {shards}", "结果汇总完毕：{asked} 个分片，共 {count} 行"),
    })
}
