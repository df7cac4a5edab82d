//! What to write instead of a name that people expect to exist.

use super::Compiler;
use faultline_text::{Text, say};

impl Compiler<'_> {
    pub(super) fn advice(&self, name: &str) -> Option<Text> {
        let class = self.body.class.map(|class| &self.module.classes[class]);
        let is_member =
            |symbol| class.is_some_and(|class| class.method(symbol).is_some() || class.field(symbol).is_some());
        let is_near = |(own, _): &(&str, _)| strsim::osa_distance(own, name) <= 1;

        Some(match name {
            _ if self.module.symbol(name).is_some_and(is_member) => say!("Write self.{name}", "请写成 self.{name}"),
            "self" => Text::new("Only a method has it, as its first parameter", "只有方法才有 self，它是第一个参数"),
            "random" | "choice" | "choose" | "randint" => Text::new(
                "There is no randomness. Use @action for something that may happen",
                "不支持随机数。可能发生的事件请用 @action",
            ),
            "time" | "datetime" => Text::new("Read the clock with now()", "读取时钟请使用 now()"),
            "timedelta" => Text::new(
                "Use ms(…), seconds(…), minutes(…), hours(…) or days(…)",
                "请使用 ms(…)、seconds(…)、minutes(…)、hours(…) 或 days(…)",
            ),
            "uuid" | "uuid4" => Text::new("Use unique()", "请使用 unique()"),
            "null" | "nil" => Text::new("Write None", "请写成 None"),
            "float" | "round" => Text::new("Floats are not supported. Use integers", "不支持浮点数。请使用整数"),
            "divmod" | "pow" => Text::new("Use the operators //, % and **", "请使用运算符 //、% 和 **"),
            "map" | "filter" => Text::new(
                "Use a comprehension, as in [f(x) for x in items if x > 0]",
                "请使用推导式，如 [f(x) for x in items if x > 0]",
            ),
            "defaultdict" | "Counter" | "OrderedDict" if self.imported.iter().any(|own| own == name) => Text::new(
                "Use a dict, with get(key, 0) or setdefault(key, [])",
                "请使用字典，配合 get(key, 0) 或 setdefault(key, [])",
            ),
            "iter" => Text::new("Use next(iter(items)), or a loop", "请使用 next(iter(items)) 或循环"),
            "deque" => Text::new("Use a list, with append(x) and pop(0)", "请使用列表，配合 append(x) 和 pop(0)"),
            "frozenset" => Text::new("Use tuple(sorted(…))", "请使用 tuple(sorted(…))"),
            "copy" | "deepcopy" => Text::new(
                "Use the method copy(). Messages are copied anyway",
                "请使用 copy() 方法。消息在发送时本来就会被复制",
            ),
            "type" => Text::new("Use isinstance(value, dict)", "请使用 isinstance(value, dict)"),
            "logger" | "log" => say!(
                "Write “{name} = logging.getLogger(__name__)” at the top level",
                "请在顶层写“{name} = logging.getLogger(__name__)”"
            ),
            "threading" | "asyncio" => Text::new(
                "Start a background task with self.f(wait=False). A task needs no lock until it waits",
                "后台任务请用 self.f(wait=False) 启动。任务在等待之前不会被打断，无需加锁",
            ),
            "TimeoutError" | "ConnectionError" => {
                Text::new("A call that gets no response raises Timeout", "调用收不到响应时抛出的是 Timeout")
            }
            "IntegrityError" | "DuplicateKeyError" | "UniqueViolation" => {
                Text::new("Write DuplicateKey", "请写成 DuplicateKey")
            }
            "SerializationError" | "TransactionRollbackError" => {
                Text::new("Write SerializationFailure", "请写成 SerializationFailure")
            }
            _ if self.definitions.iter().any(is_near) => return None,
            _ if name.ends_with("Error") || name.ends_with("Exception") => say!(
                "Use Failed, or define it with “class {name}(Failed): pass”",
                "请改用 Failed，或用“class {name}(Failed): pass”定义"
            ),
            _ if self.imported.iter().any(|own| own == name) => Text::new(
                "Imports have no effect: only what the reference lists is built in",
                "import 不起作用：只能使用语言参考中列出的内置功能",
            ),
            _ => return None,
        })
    }
}
