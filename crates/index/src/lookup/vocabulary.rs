//! Words that a query may omit or replace. Each list is separated by spaces.

/// Words that only phrase a question.
pub const STOP_WORDS: &str = "a about after an and any are as at be been between but by can could did difference do does \
    example explain for from get happen has have how i if in into is it its me my of on or our s should so t than that the \
    their then there this to use used using versus vs was we were what when where which while who why will with would you \
    actually also am describe just mean much please really some tell these they those very your \
    的 了 吗 呢 吧 啊 是 在 和 与 或 及 会 有 要 不 没 被 把 我 你 它 这 那 就 都 还 也 又 能 时 后 中 性 用 对 \
    如何 怎么 怎样 怎么办 怎么样 什么 为什么 为何 哪些 是否 能否 可以 应该 保证 处理 解决 避免 防止 实现 导致 \
    问题 优点 缺点 优缺点 原理 原因 区别 方案 模式 机制 介绍 讲一下 一下 一个 时候 之后 以后 如果 发生 出现 面试 \
    哪 哪个 哪里 哪种 哪几种 几种 啥 为啥 咋 咋办 干嘛 还是 到底 真的 分别 一般 常见 常用 比 好 做 该 叫 里 \
    我们 你们 请问 说说 谈谈 聊聊 讲讲 理解 意思 进行 搞 弄 咋整 特别 非常 很 有个 一台";

/// Chinese characters that separate words instead of being part of one.
pub const PARTICLES: [char; 7] = ['是', '哪', '不', '的', '了', '吗', '呢'];

/// Each line has words that mean the same. A word that is only similar belongs in the `related` list of a topic.
pub const SYNONYMS: &[&str] = &[
    "crash die died dying dead death",
    "宕机 崩溃 挂了 挂掉",
    "pause freeze frozen",
    "停顿 暂停 卡顿 卡住",
    "lose lost loss drop",
    "丢失 丢了 丢掉 丢",
    "leader primary master",
    "领导者 leader",
    "主库 主节点 master",
    "follower replica slave secondary",
    "从库 从节点 备库",
    "stale outdated old",
    "旧值 脏数据 旧数据",
    "duplicate twice",
    "expire expiry expiration",
    "response reply",
    "响应 答复 回复",
    "回滚 中止",
    "restart reboot",
    "database db",
    "zookeeper zk",
    "redlock 红锁",
    "elasticsearch es",
    "sandbox 沙盒 沙箱 试玩",
    "对比 比较",
    "容错 容忍",
    "延迟 延时",
    "哈希 hash 散列",
    "拆分 拆",
    "热点 热",
    "选举 选主 选",
];
