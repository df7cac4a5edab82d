//! Narration, derived from what the node did in each event.

mod shards;

use super::application::Application;
use super::follower::{Checkpoint, Follower};
use super::index::Index;
use super::master::Master;
use super::message::{Message, Reply, Request, Statement, Timer};
use super::plans::Plan;
use super::tables::{Document, Key, Product, Row, Store};
use faultline_components::store::{self, Commit, Query, Response, Write};
use faultline_protocol::prelude::*;

pub(super) fn narrate(context: &EventContext) -> Option<Text> {
    let here = &context.display_name(context.step().node);
    if let StepKind::Lose(..) | StepKind::Inject(_) | StepKind::Heal(_) = context.step().kind {
        operation(context)
    } else if let Some((application, _)) = context.runs::<Application>() {
        at_application(context, application)
    } else if let Some((follower, _)) = context.runs::<Follower>() {
        at_follower(context, follower)
    } else if let Some((index, _)) = context.runs::<Index>() {
        shards::at_index(context, index, here)
    } else if context.runs::<Master>().is_some() {
        at_master(context)
    } else {
        at_database(context)
    }
}

/// Narrates a sandbox's operation.
fn operation(context: &EventContext) -> Option<Text> {
    let (application, _) = context.runs::<Application>().filter(|(it, _)| it.settings.is_sandbox)?;
    let (_, first) = context.sent().next()?;
    match (first, context.sent::<Message>().count()) {
        (_, count @ 2..) => {
            Some(say!("The application changes the price {count} times in a row", "应用连续修改 {count} 次价格"))
        }
        (Message::Request { request: Request::Write { .. }, .. }, _) => Some(INDEX_FIRST),
        (Message::Request { .. }, _) if !application.is_searching() => None,
        _ => action_started(first),
    }
}

/// Describes the contents of a result list or product page.
fn listed(documents: &[Document]) -> Text {
    match documents {
        [] => Text::new("nothing", "没有商品"),
        [Document { product: Product { id, price, stock, .. }, .. }] => {
            say!("product {id}, price {price}, stock {stock}", "商品 {id}，价格 {price}，库存 {stock}")
        }
        [one, other] => {
            let one = one.product.id;
            let other = other.product.id;
            say!("products {one} and {other}", "商品 {one} 和商品 {other}")
        }
        _ => {
            let count = documents.len();
            say!("{count} products", "{count} 件商品")
        }
    }
}

fn at_application(context: &EventContext, application: &Application) -> Option<Text> {
    let is_write = |(_, sent): &(_, &Message)| matches!(sent, Message::Request { request: Request::Write { .. }, .. });
    let writes = context.sent().filter(is_write).count();
    match context.fired() {
        Some(Timer::Timeout(_)) => {
            return Some(Text::new(
                "The index request times out, and the application continues without retrying",
                "写索引超时，应用不重试，继续执行",
            ));
        }
        Some(_) if writes > 0 => return Some(INDEX_FIRST),
        Some(_) if application.settings.plan == Plan::Script && context.sends("commit") => {
            return Some(Text::new(
                "An SQL script changes the price, bypassing the application code",
                "SQL 脚本绕过业务代码，直接改了价格",
            ));
        }
        Some(_) => return context.sent().find_map(|(_, sent)| action_started(sent)),
        None => {}
    }
    let list = || {
        let list = listed(application.list()?);
        Some(match application.misses() {
            Some(_) => say!(
                "The search returns {list}, and misses a saved change",
                "列表显示：{}。已保存的变更不在其中",
                list.zh
            ),
            None => say!("The search returns {list}", "列表显示：{}", list.zh),
        })
    };
    match context.delivered()? {
        Message::Store(store::Message::Response { call, response }) => match response {
            Response::Committed if writes > 0 => Some(Text::new(
                "The commit succeeds, and the application then writes to the index",
                "数据库已提交，应用接着写索引",
            )),
            Response::Committed if context.sends("search") => Some(LOOKUP),
            Response::Committed => {
                Some(Text::new("The application receives the commit acknowledgement", "应用收到事务提交成功的响应"))
            }
            Response::RolledBack(_) => Some(Text::new(
                "The application is notified that the transaction rolled back",
                "应用收到事务已回滚的响应",
            )),
            Response::Found(Row::Product(Product { price, .. })) => Some(say!(
                "The product page reads the database and shows price {price}",
                "详情页读的是数据库，价格 {price}"
            )),
            Response::Rows(_) if call.statement == Statement::List => list(),
            Response::Rows(_) => Some(say!(
                "The application has scanned all rows. Documents to reindex: {writes}",
                "应用读到了全部记录，需要写入 {writes} 个文档"
            )),
            _ => None,
        },
        Message::Reply { reply: Reply::Hits(_), .. } if context.sends("scan") => Some(Text::new(
            "The application scans the database rows to compare them with the indexed documents",
            "应用接着扫描数据库记录，以便与索引中的文档比对",
        )),
        Message::Reply { reply: Reply::Hits(_), .. } if context.sends("read-rows") => Some(Text::new(
            "The application takes only the IDs from the search results and reads the rows from the database",
            "应用只取搜到的 ID，再回数据库查记录",
        )),
        Message::Reply { reply: Reply::Hits(_), .. } => list(),
        Message::Reply { reply: Reply::Document(document), .. } => {
            let found = listed(document.as_slice());
            Some(say!("The GET by ID returns {found}", "按 ID 查到：{}", found.zh))
        }
        Message::Reply { .. } if context.sends("search") => Some(LOOKUP),
        Message::Reply { reply: Reply::Conflict, .. } => {
            Some(Text::new("The application treats the version conflict as success", "应用把版本冲突视为成功"))
        }
        Message::Reply { .. } => {
            Some(Text::new("The application receives the index's acknowledgement", "应用收到索引的确认"))
        }
        _ => None,
    }
}

const INDEX_FIRST: Text =
    Text::new("The application writes to the index before it commits", "事务还没提交，应用先写索引");
const LOOKUP: Text = Text::new(
    "The save succeeds, and the application immediately looks up the product",
    "保存成功，应用立即查询该商品",
);

/// Narrates an action from its first message.
fn action_started(message: &Message) -> Option<Text> {
    let Message::Store(store::Message::Request { query, .. }) = message else {
        return Some(Text::new("The application runs a search", "应用发起搜索"));
    };
    let Query::Transact(writes) = query else {
        return Some(Text::new("The bulk load starts by scanning all rows", "全量导入开始：先读出全部记录"));
    };
    let write = writes.first()?;
    Some(match (write, write.row()) {
        (Write::Delete(Key::Product(id)), _) => say!("The application deletes product {id}", "应用删除商品 {id}"),
        (_, Some(Row::Product(Product { id, version, price, stock, .. }))) => say!(
            "The application saves product {id}: price {price}, stock {stock}, version {version}",
            "应用保存商品 {id}：价格 {price}，库存 {stock}，版本 {version}"
        ),
        _ => Text::new("The application renames the category, updating one row", "应用修改分类名称，只更新一行记录"),
    })
}

fn at_database(context: &EventContext) -> Option<Text> {
    let (_, log) = context.runs::<Store>()?;
    if context.step().kind == StepKind::Start && log.0.is_empty() {
        return Some(Text::new("The database starts with the initial products", "数据库启动，已有初始商品数据"));
    }
    if let Some(Message::Store(store::Message::Follow { .. })) = context.delivered() {
        return Some(Text::new(
            "The database starts streaming its binlog to the indexer",
            "数据库开始向同步程序推送 binlog",
        ));
    }
    if let Some(commit) = context.durable::<Commit<Row>>() {
        let has_outbox = commit.writes.iter().any(|write| matches!(write.row(), Some(Row::Outbox(_))));
        return Some(match (has_outbox, context.sends("log-entry")) {
            (true, _) => Text::new("The change and its outbox row are committed together", "变更和消息表记录一起提交"),
            (_, true) => Text::new(
                "The transaction commits, and its binlog event is sent to the indexer",
                "事务已提交，binlog 发往同步程序",
            ),
            _ => Text::new("The transaction commits", "事务已提交"),
        });
    }
    context.sends("zero-rows").then_some(Text::new(
        "A statement affects 0 rows, so the transaction rolls back",
        "有一条语句影响 0 行，整个事务回滚",
    ))
}

fn at_follower(context: &EventContext, follower: &Follower) -> Option<Text> {
    let sends = context.sent().any(|(_, sent)| matches!(sent, &Message::Request { .. }));
    if context.sends("follow") {
        let position = follower.position();
        return Some(say!(
            "The indexer subscribes to the binlog from position {position}",
            "同步程序从位点 {position} 起订阅 binlog"
        ));
    }
    if let Some(Checkpoint { position, .. }) = context.durable() {
        return Some(say!("The indexer saves binlog position {position}", "同步程序保存了位点 {position}"));
    }
    if let Some(Timer::Timeout(number)) = context.fired() {
        return Some(if sends {
            say!("Change {number} is still pending, so the indexer retries", "变更 {number} 还没完成，同步程序重发")
        } else {
            say!("The last retry of change {number} fails", "变更 {number} 的最后一次同步尝试也失败了")
        });
    }
    let (before, _) = context.ran::<Follower>()?;
    match context.delivered()? {
        Message::Store(_) => Some(match follower.changes() - before.changes() {
            0 => {
                Text::new("The indexer finds nothing to index in this binlog event", "这条 binlog 里没有需要同步的内容")
            }
            _ if follower.backlog() == before.backlog() => {
                Text::new("The indexer skips this change", "同步程序跳过了这条变更")
            }
            1 if sends => {
                Text::new("The indexer reads the change and sends it to the index", "同步程序读到变更，发给索引")
            }
            1 => Text::new(
                "The indexer has no idle worker, so the change is queued",
                "同步程序没有空闲线程，这条变更排队等待",
            ),
            changes => say!("One binlog event affects {changes} documents", "一条 binlog 事件涉及 {changes} 个文档"),
        }),
        Message::Reply { number, reply: Reply::Conflict } if follower.awaits(*number) => {
            Some(Text::new("The indexer treats the version conflict as a failure", "同步程序把版本冲突当成了失败"))
        }
        Message::Reply { number, reply: Reply::Conflict } if before.awaits(*number) => Some(Text::new(
            "The indexer treats the version conflict as success and continues",
            "同步程序把版本冲突视为成功，继续同步",
        )),
        Message::Reply { number, .. } if before.awaits(*number) => {
            Some(say!("Change {number} is indexed", "变更 {number} 同步完成"))
        }
        _ => None,
    }
}

fn at_master(context: &EventContext) -> Option<Text> {
    let Message::FailReplica { .. } = context.delivered()? else { return None };
    Some(if context.writes("cluster-state") {
        Text::new("The master removes the replica from the in-sync set", "主节点把副本移出同步副本集合")
    } else {
        Text::new(
            "The master node rejects the request: the sender's primary term is stale",
            "主节点拒绝请求：该主分片的任期已过期",
        )
    })
}
