use super::*;
use crate::fixture::Errand;
use crate::notation::Notation;
use faultline_protocol::Values;

/// The test protocol, with display names that differ from its node IDs.
fn describe(fault: &str) -> Text {
    let mut topology = Errand.topology(&Values::defaults(Errand.parameters()));
    for node in &mut topology.nodes {
        node.title =
            if node.name == "a" { Text::new("Caller", "调用方") } else { Text::new("Worker", "工作节点") };
    }
    let fault = Notation::new(&Errand, &topology).fault(fault).unwrap();
    Words::new(&Errand, &topology).fault(&fault)
}

#[test]
fn faults_are_described_in_both_languages() {
    for (fault, en, zh) in [
        ("crash=a@12ms", "Crash Caller at 12 ms", "调用方在 12 ms 时宕机"),
        (
            "crash=a@after:ask.1:w1",
            "Crash Caller just after it sends “ask” to Worker 1",
            "调用方在向工作节点 1 发送“请求”后宕机",
        ),
        (
            "restart=w1@before:a:ask.1*2",
            "Restart Worker 1 just before it receives “ask” (2nd time) from Caller",
            "工作节点 1 在收到调用方的第 2 次“请求”前重启",
        ),
        (
            "power=w1@after:write:noted.1~2",
            "Cut power to Worker 1 just after it writes “noted”, keeping the first 2 of its unsynced writes",
            "工作节点 1 在写入“笔记”后断电，未刷盘的写入只保留前 2 条",
        ),
        ("pause=w1@1500us+2s", "Pause Worker 1 for 2 s at 1.5 ms", "工作节点 1 在 1.5 ms 时停顿 2 s"),
        (
            "partition=a/w1,w2@5ms+10ms",
            "Partition Caller from Worker 1 and Worker 2 at 5 ms for 10 ms",
            "从 5 ms 起，调用方与工作节点 1、工作节点 2 之间网络分区，持续 10 ms",
        ),
        (
            "partition=a/w1/w2@5ms",
            "Partition the network (Caller | Worker 1 | Worker 2) at 5 ms, permanently",
            "从 5 ms 起，网络分区（调用方 | 工作节点 1 | 工作节点 2），不再恢复",
        ),
        (
            "oneway=a/w1@5ms",
            "Drop all traffic from Caller to Worker 1 at 5 ms, permanently",
            "从 5 ms 起，调用方发往工作节点 1 的消息全部丢失，不再恢复",
        ),
        (
            "crash=w1@after:durable:noted.1",
            "Crash Worker 1 just after it syncs “noted” to disk",
            "工作节点 1 在“笔记”落盘后宕机",
        ),
        ("drop=a:ask.7:w1", "Drop “ask” from Caller to Worker 1", "丢弃调用方发给工作节点 1 的“请求”"),
        (
            "delay=a:ask.1:w1*12+3ms",
            "Delay “ask” (12th time) from Caller to Worker 1 by 3 ms",
            "调用方发给工作节点 1 的第 12 次“请求”延迟 3 ms",
        ),
        (
            "slow=a:w1@5ms+1s~250us",
            "Add 250 µs of latency from Caller to Worker 1 at 5 ms for 1 s",
            "从 5 ms 起，调用方到工作节点 1 的延迟增加 250 µs，持续 1 s",
        ),
        (
            "jump=w1@5ms-30s",
            "Set the wall clock of Worker 1 back by 30 s at 5 ms",
            "工作节点 1 在 5 ms 时系统时钟回拨 30 s",
        ),
        (
            "rate=a@5ms+5000",
            "Make the clocks of Caller run 5000 ppm fast at 5 ms",
            "调用方在 5 ms 时发生时钟漂移（偏快 5000 ppm）",
        ),
        (
            "do=w1@5ms:lose-note.1",
            "Worker 1: A note is lost (errand 1) at 5 ms",
            "工作节点 1：5 ms 时笔记丢失（差事 1）",
        ),
    ] {
        assert_eq!(describe(fault), Text::new(en, zh));
    }
}
