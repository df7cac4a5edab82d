//! A minimal Redis client (RESP 2).

use faultline_components::redis::{Command, Failure, Reply};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;

pub struct Connection {
    reader: BufReader<TcpStream>,
}

/// A RESP value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    Simple(String),
    Error(String),
    Integer(i64),
    Text(String),
    Nil,
    Array(Vec<Response>),
}

impl Connection {
    pub fn new(stream: TcpStream) -> Connection {
        Connection { reader: BufReader::new(stream) }
    }

    pub fn send_request(&mut self, words: &[String]) -> Response {
        self.send(words);
        self.response()
    }

    pub fn call_raw(&mut self, words: &[&str]) -> Response {
        self.send_request(&words.iter().map(ToString::to_string).collect::<Vec<_>>())
    }

    pub fn send(&mut self, words: &[String]) {
        let mut bytes = format!("*{}\r\n", words.len());
        for word in words {
            bytes += &format!("${}\r\n{word}\r\n", word.len());
        }
        self.reader.get_mut().write_all(bytes.as_bytes()).expect("the server listens");
    }

    pub fn response(&mut self) -> Response {
        let line = self.line();
        let (kind, rest) = line.split_at(1);
        let count = || rest.parse::<i64>().unwrap_or_else(|_| panic!("no number: {line}"));
        match kind {
            "+" => Response::Simple(rest.into()),
            "-" => Response::Error(rest.into()),
            ":" => Response::Integer(count()),
            "$" if count() < 0 => Response::Nil,
            "$" => {
                let mut bytes = vec![0; count() as usize + 2];
                self.reader.read_exact(&mut bytes).expect("a text");
                bytes.truncate(bytes.len() - 2);
                Response::Text(String::from_utf8(bytes).expect("text"))
            }
            "*" if count() < 0 => Response::Nil,
            "*" => Response::Array((0..count()).map(|_| self.response()).collect()),
            _ => panic!("invalid RESP: {line}"),
        }
    }

    fn line(&mut self) -> String {
        let mut line = String::new();
        self.reader.read_line(&mut line).expect("a response before the timeout");
        line.trim_end().into()
    }
}

/// Encodes a command as its arguments.
pub fn words(command: &Command) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let mut all = |parts: &[&str]| words.extend(parts.iter().map(ToString::to_string));
    match command {
        Command::Set { key, value, only_new, expires_ms } => {
            all(&["SET", key, value]);
            if *only_new {
                all(&["NX"]);
            }
            if let Some(milliseconds) = expires_ms {
                all(&["PX", &milliseconds.to_string()]);
            }
        }
        Command::Get { key } => all(&["GET", key]),
        Command::Del { key } => all(&["DEL", key]),
        Command::Exists { key } => all(&["EXISTS", key]),
        Command::Pttl { key } => all(&["PTTL", key]),
        Command::Pexpire { key, milliseconds } => all(&["PEXPIRE", key, &milliseconds.to_string()]),
        Command::Incr { key } => all(&["INCR", key]),
        Command::Hincrby { key, field, by } => all(&["HINCRBY", key, field, &by.to_string()]),
        Command::Hset { key, fields } => {
            all(&["HSET", key]);
            for (field, value) in fields.iter() {
                all(&[field, &value.to_string()]);
            }
        }
        Command::Hgetall { key } => all(&["HGETALL", key]),
        Command::Hexists { key, field } => all(&["HEXISTS", key, field]),
        Command::Hget { key, field } => all(&["HGET", key, field]),
        Command::Hdel { key, field } => all(&["HDEL", key, field]),
        Command::Publish { channel, text } => all(&["PUBLISH", channel, text]),
        Command::Subscribe { channel } => all(&["SUBSCRIBE", channel]),
        Command::Unsubscribe { channel } => all(&["UNSUBSCRIBE", channel]),
        Command::Wait { replicas, milliseconds } => all(&["WAIT", &replicas.to_string(), &milliseconds.to_string()]),
        Command::Eval(script) => {
            let (keys, arguments) = script.arguments();
            all(&["EVAL", script.source(), &keys.len().to_string()]);
            keys.iter().chain(&arguments).for_each(|word| all(&[word]));
        }
    }
    words
}

/// The tolerance for a remaining TTL, in milliseconds: response latency plus rounding.
pub const TTL_TOLERANCE_MS: i64 = 60;

/// Whether the real response matches the model's.
pub fn matches_model(command: &Command, reply: &Reply, response: &Response) -> bool {
    match (reply, response) {
        (Reply::Ok, Response::Simple(word)) => word == "OK",
        (Reply::Nil, Response::Nil) => true,
        (Reply::Text(text), Response::Text(real)) => **text == *real,
        (Reply::Fields(fields), Response::Array(parts)) => {
            let text =
                |response: &Response| if let Response::Text(text) = response { text.clone() } else { String::new() };
            let mut real: Vec<(String, String)> =
                parts.chunks(2).map(|pair| (text(&pair[0]), pair.get(1).map_or_else(String::new, text))).collect();
            real.sort();
            let model = fields.iter().map(|(field, value)| (field.to_string(), value.to_string()));
            real == model.collect::<Vec<_>>()
        }
        // A remaining TTL is approximate. The codes for a missing or persistent key are exact.
        (Reply::Integer(model), Response::Integer(real)) if returns_ttl(command) && *model > 1 => {
            model.abs_diff(*real) <= TTL_TOLERANCE_MS as u64
        }
        (Reply::Integer(model), Response::Integer(real)) => model == real,
        // SUBSCRIBE returns its own name, the channel and the count.
        (Reply::Integer(model), Response::Array(parts)) => parts.get(2) == Some(&Response::Integer(*model)),
        // A script's error is the command's error followed by its location in the script.
        (Reply::Failed(failure), Response::Error(sentence)) => error_matches(command, *failure, sentence),
        _ => false,
    }
}

fn returns_ttl(command: &Command) -> bool {
    matches!(command, Command::Pttl { .. } | Command::Eval(_))
}

fn error_matches(command: &Command, failure: Failure, sentence: &str) -> bool {
    match command {
        Command::Eval(_) => sentence.starts_with(&failure.sentence()),
        _ => sentence == failure.sentence(),
    }
}
