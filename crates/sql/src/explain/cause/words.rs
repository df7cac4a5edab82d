//! Each cause in words, and its usual remedy.

use super::Cause;
use faultline_database::Engine;
use faultline_text::{Text, say};

impl Cause {
    pub fn text(&self) -> Text {
        let description = self.description();
        say!("The cause is {description}", "原因是{description:#}")
    }

    /// It continues "The cause is".
    pub fn description(&self) -> Text {
        match self {
            Cause::ForeignKey { name, child, parent, is_on_parent: true } => say!(
                "the foreign key {name}: writing a row of {child} takes a shared lock on its parent row in {parent}.",
                "外键 {name}：写入 {child} 的一行，会对它在 {parent} 中的父行加共享锁。"
            ),
            Cause::ForeignKey { name, child, parent, is_on_parent: false } => say!(
                "the foreign key {name}: deleting a row of {parent}, or changing its key, locks its child rows in {child}.",
                "外键 {name}：删除 {parent} 的一行或修改它的键，会锁住它在 {child} 中的子行。"
            ),
            Cause::DuplicateKey(Engine::InnoDb, index) => say!(
                "the duplicate-key check in {index}: a write locks any record that has its unique key, even an uncommitted or a deleted one.",
                "{index} 上的唯一键检查：写入时会锁住唯一键相同的记录，即使该记录尚未提交或已被删除。"
            ),
            Cause::DuplicateKey(Engine::Postgres, index) => say!(
                "a unique key in {index}: a write waits for any uncommitted row that has the same key.",
                "{index} 中的唯一键：只要存在键相同且尚未提交的行，写入就要等待。"
            ),
            Cause::ReadInWrite => Text::new(
                "a read inside a write: InnoDB takes shared locks on the rows that its subquery, join or SELECT reads.",
                "写语句中的读：InnoDB 会对其子查询、JOIN 或 SELECT 读到的行加共享锁。",
            ),
            Cause::SerializableRead => Text::new(
                "the isolation level: at serializable, InnoDB takes shared locks for a plain SELECT in a transaction.",
                "隔离级别：在串行化级别下，事务中的普通 SELECT 也会加共享锁。",
            ),
            Cause::TableScan(table) => say!(
                "a table scan: without a usable index, the statement locks every row of {table} that it reads.",
                "全表扫描：没有可用的索引，语句会锁住 {table} 中读到的每一行。"
            ),
            Cause::Gap => Text::new(
                "a gap lock, which covers the interval before a record. Gap locks never block each other, but each blocks the others' inserts.",
                "间隙锁，它锁住一条记录之前的区间。间隙锁之间互不阻塞，但都会阻塞其他事务的插入。",
            ),
            Cause::SharedGap => Text::new(
                "a shared gap lock, which blocks the others' inserts. It usually comes from a duplicate-key check that waited for a third transaction, even at READ COMMITTED. A shared read of a missing row takes one too.",
                "共享间隙锁，它会阻塞其他事务的插入。这种锁通常来自等待过第三个事务的唯一键检查，读已提交级别下也会出现；对不存在的行做共享读也会加这种锁。",
            ),
            Cause::TwoIndexes(one, other) => say!(
                "the order of two indexes: the transactions lock {one} and {other} in opposite orders.",
                "两个索引的加锁顺序：这些事务以相反的顺序锁定 {one} 和 {other}。"
            ),
            Cause::Upgrade => Text::new(
                "a lock upgrade: a transaction that holds a shared lock must wait to get an exclusive one.",
                "锁升级：持有共享锁的事务，要等待其他事务才能得到排他锁。",
            ),
            Cause::Order => Text::new(
                "the lock order: the transactions take the same locks in different orders.",
                "加锁顺序：这些事务以不同的顺序申请同一批锁。",
            ),
            Cause::IndexMerge { table, .. } => say!(
                "an index merge: a statement on {table} alone has several tables in use. It then locks the records of several indexes, and rows that it does not match.",
                "索引合并（index merge）：语句只涉及 {table}，日志中的 tables in use 却不止 1。这时它会锁住多个索引的记录，也会锁住不满足条件的行。"
            ),
            Cause::UpgradeOfParent { name, child, parent } => say!(
                "a lock upgrade. The shared lock may come from the foreign key {name}: writing a row of {child} takes one on its parent row in {parent}.",
                "锁升级。共享锁可能来自外键 {name}：写入 {child} 的一行，会对它在 {parent} 中的父行加共享锁。"
            ),
            Cause::Queue => Text::new(
                "the lock queue: a transaction that holds a record needs another kind of lock there, and queues behind a request that is waiting for it.",
                "锁等待队列：已经锁住一条记录的事务又要在此加另一种锁，却排在一个正在等待它的请求之后。",
            ),
            Cause::ParentCheck(parent) => say!(
                "a foreign key's check: writing a child row takes a shared lock on its parent row in {parent}.",
                "外键检查：写入子行时，会对它在 {parent} 中的父行加共享锁。"
            ),
            Cause::ChildCheck(child) => say!(
                "a foreign key: deleting a parent row, or changing its key, locks its child rows in {child}.",
                "外键：删除父行或修改它的键，会锁住它在 {child} 中的子行。"
            ),
            Cause::ExclusionConstraint(table) => say!(
                "an exclusion constraint on {table}: a write waits for any uncommitted row that conflicts with it.",
                "{table} 上的排他约束：只要存在与之冲突且尚未提交的行，写入就要等待。"
            ),
            Cause::LockedRows => Text::new(
                "the lock order: the transactions lock the same rows in different orders. An upgrade of a shared row lock, such as a foreign key's, looks the same in this log.",
                "加锁顺序：这些事务以不同的顺序锁定同一批行。共享行锁（例如外键加的锁）的升级在日志中看起来也一样。",
            ),
            Cause::AdvisoryLock => Text::new(
                "the lock order: the transactions take an advisory lock and another lock in different orders.",
                "加锁顺序：这些事务以不同的顺序申请咨询锁和另一个锁。",
            ),
            Cause::AutoIncrement => Text::new(
                "the AUTO-INC table lock, which an insert holds until it ends, even while it waits for a record.",
                "AUTO-INC 表锁：插入语句会一直持有它直到结束，即使正在等待记录锁。",
            ),
            Cause::TableLock => Text::new(
                "a lock on a whole table, as a schema change or an explicit table lock takes.",
                "表级锁，表结构变更或显式锁表都会加这种锁。",
            ),
        }
    }

    /// It continues a sentence after a colon.
    pub fn remedy(&self) -> Text {
        match self {
            Cause::ForeignKey { .. } | Cause::UpgradeOfParent { .. } | Cause::ParentCheck(_) | Cause::ChildCheck(_) => {
                Text::new(
                    "lock the parent rows first, in one order, and only then write their child rows.",
                    "先按同一顺序锁定父行，再写入子行。",
                )
            }
            Cause::DuplicateKey(..) | Cause::ExclusionConstraint(_) => Text::new(
                "write the keys in sorted order, and let only one transaction at a time write a given key.",
                "按排好的顺序写入各个键，并保证同一个键同时只有一个事务在写。",
            ),
            Cause::ReadInWrite => Text::new(
                "lock one existing row that stands for the range first, such as its parent row.",
                "先锁定一条能代表该范围的现有记录，例如它的父行。",
            ),
            Cause::SerializableRead | Cause::Upgrade => Text::new(
                "take the exclusive lock first, with SELECT … FOR UPDATE, before anything takes a shared lock on that row.",
                "在任何语句对该行加共享锁之前，先用 SELECT … FOR UPDATE 加排他锁。",
            ),
            Cause::TableScan(table) => say!(
                "add an index to {table} that the statement's conditions can use.",
                "为 {table} 添加该语句的条件能用上的索引。"
            ),
            Cause::Gap => Text::new(
                "do not lock or delete a missing row before inserting it. If the key is unique, insert first and handle the duplicate; otherwise read the primary keys without a lock, and delete by those. Or use READ COMMITTED, where searches take no gap locks.",
                "不要在插入之前锁定或删除不存在的行。有唯一键时，可以直接插入并处理冲突；否则先不加锁地查出主键，再按主键删除。也可以改用读已提交，该级别下查找不加间隙锁。",
            ),
            Cause::Queue => Text::new(
                "make the transactions wait for each other on another row first, such as the parent row, so that only one at a time reaches this record.",
                "先让这些事务在另一行（例如父行）上排队，使同一时间只有一个事务访问这条记录。",
            ),
            Cause::SharedGap => Text::new(
                "let only one transaction at a time insert a given key, and retry the one that is rolled back.",
                "保证同一个键同时只有一个事务在插入，并重试被回滚的事务。",
            ),
            Cause::TwoIndexes(..) => Text::new(
                "read the primary keys first, and then change the rows by primary key, in sorted order.",
                "先查出主键，再按排好的主键顺序逐行修改。",
            ),
            Cause::Order | Cause::LockedRows => Text::new(
                "let every transaction lock its rows in one order, such as that of their primary keys. Before a statement that changes several rows, lock them with SELECT … ORDER BY id FOR UPDATE.",
                "让所有事务按同一顺序（例如主键顺序）加锁。一条语句要修改多行时，先用 SELECT … ORDER BY id FOR UPDATE 锁定这些行。",
            ),
            Cause::AdvisoryLock => Text::new(
                "take the advisory locks first in every transaction, in one order.",
                "在每个事务中先按同一顺序申请咨询锁。",
            ),
            Cause::IndexMerge { .. } => Text::new(
                "check the plan with EXPLAIN, and add one composite index for the statement's conditions.",
                "用 EXPLAIN 确认执行计划，再为该语句的条件添加一个联合索引。",
            ),
            Cause::AutoIncrement => Text::new(
                "set innodb_autoinc_lock_mode to 2, which needs row-based replication.",
                "把 innodb_autoinc_lock_mode 设为 2（需要基于行的复制）。",
            ),
            Cause::TableLock => Text::new(
                "run one schema change or table lock at a time, with a lock timeout, and retry it. A foreign key can make one statement lock two tables.",
                "同一时间只执行一个表结构变更或锁表操作，设置锁超时，失败后重试。有外键时，一条语句可能锁住两张表。",
            ),
        }
    }

    /// The statement that adds the index for an index merge.
    pub(crate) fn composite_index(&self) -> Option<String> {
        let Cause::IndexMerge { table, columns } = self else { return None };
        (columns.len() > 1).then(|| format!("ALTER TABLE `{table}` ADD INDEX (`{}`);", columns.join("`, `")))
    }
}
