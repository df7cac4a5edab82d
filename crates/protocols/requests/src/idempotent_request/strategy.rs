//! Idempotency strategies, each a sequence of atomic steps. A fault can occur between any two.

use faultline_protocol::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Choices)]
pub enum Strategy {
    /// insert and charge in one transaction
    #[word("transaction", "同一事务内写记录并扣款")]
    Transaction,
    /// in-memory map per instance
    #[word("memory", "单机内存 Map")]
    Memory,
    /// check, then charge (no unique index)
    #[word("look-first", "先查再扣，无唯一键")]
    LookFirst,
    /// charge, then insert
    #[word("charge-first", "先扣款，后插唯一记录")]
    ChargeFirst,
    /// insert, then charge
    #[word("row-first", "先插唯一记录，后扣款")]
    RowFirst,
    /// delete the token, then charge
    #[word("token-first", "先删 Token，后扣款")]
    TokenFirst,
    /// charge, then delete the token
    #[word("token-last", "先扣款，后删 Token")]
    TokenLast,
    /// claim with a lease
    #[word("lease", "带租约占位")]
    Lease,
    /// claim, verify ownership on charge
    #[word("fenced", "占位，扣款时校验持有者")]
    Fenced,
    /// claim, pass a key to the provider
    #[word("provider-key", "先占位，再携带幂等键调用支付渠道")]
    ProviderKey,
    /// Redis: SET NX PX, charge, store the response
    #[word("redis-claim", "Redis：SET NX PX 占位，扣款，保存响应")]
    RedisClaim,
    /// Redis claim, with the key passed to the provider
    #[word("redis-provider", "Redis 占位，带幂等键调支付渠道")]
    RedisProvider,
}

impl Strategy {
    pub fn steps(self) -> &'static [Step] {
        use Step::*;
        match self {
            Strategy::Memory => &[Recall, Charge, Remember],
            Strategy::LookFirst => &[Look, Charge, Record],
            Strategy::ChargeFirst => &[Look, Charge, Insert],
            Strategy::RowFirst => &[Insert, Charge],
            Strategy::TokenFirst => &[DeleteToken, Charge],
            Strategy::TokenLast => &[CheckToken, Charge, DeleteToken],
            Strategy::Lease => &[Claim, Charge, Record],
            Strategy::Transaction => &[InsertAndCharge],
            Strategy::Fenced => &[Claim, FinishAndCharge],
            Strategy::ProviderKey => &[Claim, CallProvider, Finish],
            Strategy::RedisClaim => &[ClaimInRedis, Charge, StoreInRedis],
            Strategy::RedisProvider => &[ClaimInRedis, CallProvider, StoreInRedis],
        }
    }

    pub(crate) fn has_tokens(self) -> bool {
        self.steps().contains(&Step::DeleteToken)
    }

    pub(crate) fn claims_in_redis(self) -> bool {
        self.steps().contains(&Step::ClaimInRedis)
    }

    pub(crate) fn calls_provider(self) -> bool {
        self.steps().contains(&Step::CallProvider)
    }
}

/// An atomic step of a handler; most are one local database transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Step {
    /// Looks up the key in the instance's memory.
    #[kind("recall")]
    Recall,
    /// Stores the response in memory.
    #[kind("remember")]
    Remember,
    /// Reads the idempotency record.
    #[request("look" = "lookup", "查记录", "按幂等键查询记录。")]
    Look,
    /// Charges in a separate transaction.
    #[request("charge", "扣款", "在单独的事务里扣款。")]
    Charge,
    /// Writes the idempotency record and response unconditionally.
    #[request("record", "写记录", "写入幂等记录和结果，不做任何检查。")]
    Record,
    /// Inserts the idempotency record and response; the unique index lets only one insert succeed.
    #[request("insert", "插入记录", "插入幂等记录和结果；唯一键保证只有一次成功。")]
    Insert,
    /// Inserts the idempotency record and charges, atomically.
    #[request("insert-and-charge" = "insert + charge", "插入记录并扣款", "插入幂等记录并扣款：要么都成功，要么都回滚。")]
    InsertAndCharge,
    /// Checks that the form's one-time token is unused.
    #[request("check-token" = "check token", "查 Token", "检查表单的一次性 Token 是否还在。")]
    CheckToken,
    /// Deletes the one-time token; only one request succeeds.
    #[request("delete-token" = "delete token", "删 Token", "删除一次性 Token；只有一个请求能删成功。")]
    DeleteToken,
    /// Inserts an “in progress” idempotency record with a lease.
    #[request("claim", "占位", "插入一条“处理中”的幂等记录，带租约。")]
    Claim,
    /// Takes over an expired or released claim and increments its version.
    #[request("take-over" = "take over", "接管", "接管已过期或已释放的占位，版本号加一。")]
    TakeOver,
    /// Stores the response if the claim's version is unchanged.
    #[request("finish", "保存结果", "版本号没变才保存结果。")]
    Finish,
    /// Stores the response and charges, atomically, if the claim's version is unchanged.
    #[request("finish-and-charge" = "finish + charge", "存结果并扣款", "版本号没变，才在同一事务里保存结果并扣款。")]
    FinishAndCharge,
    /// Asks the payment provider to make the charge, using a key derived from the idempotency record.
    #[request("collect" = "charge at provider", "请求扣款", "请求支付渠道扣款，并携带根据幂等记录生成的键。")]
    CallProvider,
    /// Releases the claim after an error, so that a retry can take over.
    #[request("release", "释放占位", "出错后删除占位的幂等记录，以便重试。")]
    Release,
    /// Scans for abandoned payments.
    #[request("scan", "扫表", "查找中途中断、一直未完成的支付。")]
    Scan,
    /// `SET key in-progress NX PX lease`: only one request succeeds until the key expires.
    #[kind("set")]
    ClaimInRedis,
    /// `GET key`, after the claim has failed.
    #[kind("get")]
    ReadFromRedis,
    /// `SET key response PX retention`, whatever the key holds by now.
    #[kind("set")]
    StoreInRedis,
    /// Deletes the claim after an error, if it is still this handler's.
    #[kind("eval-unlock")]
    ReleaseInRedis,
}
