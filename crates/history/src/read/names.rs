//! The names that test harnesses give to the fields of a record.

use super::record::Field;

/// Which part of a record a nested map or a dotted column holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Whole,
    Request,
    Response,
}

/// A name in lower case, without separators: `Client ID` and `client_id` are `clientid`.
pub fn folded(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).map(|letter| letter.to_ascii_lowercase()).collect()
}

fn is_among(name: &str, words: &str) -> bool {
    words.split(' ').any(|word| word == name)
}

const FIELDS: [(Field, &str); 13] = [
    (
        Field::Process,
        "process processid proc pid client clientid clientno cid clerk clerkid thread threadid tid worker workerid \
         goroutine session sessionid actor 客户端 进程",
    ),
    (
        Field::Type,
        "type kind event eventtype phase status statuscode httpstatus code outcome state ok isok success issuccess \
         successful succeeded completed acked acknowledged 状态",
    ),
    (
        Field::Function,
        "f fn func op optype opname opkind opcode operation operationtype function method action command cmd verb 操作",
    ),
    (Field::Key, "key k keyname register reg object 键"),
    (
        Field::Value,
        "value val v arg argument input inputvalue invalue argvalue new newvalue newval to writevalue writtenvalue \
         written putvalue setvalue data payload delta amount element elem item member 值",
    ),
    (Field::Arguments, "args arguments params parameters"),
    (
        Field::Result,
        "result res output out response resp reply ret retval returned returnvalue returnedvalue resultvalue outputvalue \
         outvalue outval responsevalue got gotvalue readvalue readval readresult valueread observed observedvalue seen \
         结果 返回值",
    ),
    (Field::Expected, "expected expect exp expectedvalue old oldvalue oldval from compare cmp"),
    (Field::Token, "token fence fencingtoken"),
    (Field::Error, "error err errmsg errormsg errormessage errorcode errortype errno exception 错误"),
    (Field::Applied, "applied swapped casok cassuccess casresult acquired"),
    (Field::Found, "found exists existed present hit keyexists isfound"),
    (Field::Indeterminate, "timedout istimeout unknown isunknown indeterminate ambiguous pending"),
];

/// The words in the names of fields that describe where, when or how often an operation ran, not what it did.
const DESCRIPTIVE: &str = "id uuid index idx seq seqno sequence no n i number line node server host replica leader \
                           endpoint peer addr address port region zone target coordinator term epoch revision rev version \
                           latency duration elapsed took rtt time timestamp ts date attempt attempts retry retries trace \
                           span seed run test scenario level logger comment note description metadata meta 序号 节点 耗时 备注";

impl Field {
    /// The field with this name in a part of a record.
    pub fn named(name: &str, part: Part) -> Option<Field> {
        let name = folded(name);
        let field = FIELDS.iter().find(|(_, names)| is_among(&name, names)).map(|(field, _)| *field);
        match (field.or_else(|| time(&name)), part) {
            (Some(Field::Value), Part::Response) => Some(Field::Result),
            // Porcupine's models put the outcome of a compare-and-set there.
            (Some(Field::Type), Part::Response) if name == "ok" => Some(Field::Applied),
            (Some(Field::Key | Field::Expected), Part::Response) => None,
            (None, Part::Request) if name == "name" => Some(Field::Function),
            (field, _) => field,
        }
    }
}

fn time(name: &str) -> Option<Field> {
    const STARTS: &str =
        "start started begin began call called invoke invoked invocation inv sent send issued 开始 开始时间";
    const ENDS: &str = "end ended finish finished return returned ret complete completed completion response resp \
                        responded received recv done stop 结束 结束时间";
    let units = ["ns", "us", "µs", "ms", "s", "nano", "nanos", "micros", "millis", "seconds", "sec", ""];
    let stems = units.iter().filter_map(|unit| name.strip_suffix(unit)).flat_map(|stem| {
        let nouns = ["timestamp", "time", "ts", "t", "at", "unix", ""].into_iter();
        nouns.flat_map(move |noun| [stem.strip_suffix(noun), stem.strip_prefix(noun)]).flatten()
    });
    let field = |stem: &str| match stem {
        "0" if name.starts_with('t') => Some(Field::Start),
        "1" if name.starts_with('t') => Some(Field::End),
        "" if name.starts_with('t') => Some(Field::Time),
        _ if is_among(stem, STARTS) => Some(Field::Start),
        _ => is_among(stem, ENDS).then_some(Field::End),
    };
    stems.filter_map(field).next()
}

impl Part {
    /// The part that a map of this name holds, if it is a group of fields and not a value.
    pub fn named(name: &str) -> Option<Part> {
        match &*folded(name) {
            "input" | "in" | "request" | "req" | "args" | "arguments" | "params" | "op" | "operation" | "command"
            | "cmd" | "call" | "invoke" | "invocation" => Some(Part::Request),
            "output" | "out" | "response" | "resp" | "reply" | "result" | "res" | "ret" | "return" | "outcome" => {
                Some(Part::Response)
            }
            "time" | "times" | "timing" | "timestamps" | "interval" => Some(Part::Whole),
            _ => None,
        }
    }
}

/// Whether a field's name says that it cannot bear on the verdict: `request_id`, `latencyMs`, `node`.
pub fn is_descriptive(name: &str) -> bool {
    let mut spaced = String::new();
    for (letter, previous) in name.chars().zip(" ".chars().chain(name.chars())) {
        spaced.extend((letter.is_uppercase() && previous.is_lowercase()).then_some(' '));
        spaced.push(if letter.is_alphanumeric() { letter.to_ascii_lowercase() } else { ' ' });
    }
    let is_unit = |word: &&str| is_among(word, "ns us ms s sec nanos micros millis count name");
    let mut words = spaced.split_whitespace().filter(|word| !is_unit(word));
    // `register_id` names a key, and `node_status` an outcome.
    let is_telling = |word| is_among(word, "key register object account counter lock queue value result");
    !words.clone().any(is_telling) && words.next_back().is_some_and(|last| is_among(last, DESCRIPTIVE))
}
