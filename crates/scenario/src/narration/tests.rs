use crate::fixture::CATALOGUE;
use crate::link::Link;
use crate::run::Run;
use faultline_text::Text;

/// Narrates a run of the test protocol, with display names that differ from its node IDs.
fn narration(link: &str) -> Vec<Text> {
    let mut run = Run::of(Link::read(link, CATALOGUE).unwrap().scenario);
    for node in &mut run.topology.nodes {
        node.title =
            if node.name == "a" { Text::new("Caller", "调用方") } else { Text::new("Worker", "工作节点") };
    }
    run.scenes().map(|scene| scene.narration).collect()
}

#[track_caller]
fn assert_narrates(link: &str, en: &'static str, zh: &'static str) {
    let all = narration(link);
    assert!(all.contains(&Text::new(en, zh)), "{link}: {all:#?}");
}

#[test]
fn a_lost_message_is_narrated_with_its_cause_and_consequence() {
    assert_narrates(
        "1/errand?drop=a:ask.1:w1",
        "The network drops “ask” from Caller to Worker 1: the sender can't tell whether the request or the response \
         was lost",
        "调用方发给工作节点 1 的“请求”在途中丢失：发送方分不清丢的是请求还是响应",
    );
    assert_narrates(
        "1/errand?crash=a@3ms",
        "Worker 1 sends “all-done”, but Caller is down: the response never arrives",
        "工作节点 1 发出“办妥”，但调用方已宕机：对方收不到这个响应",
    );
}

#[test]
fn a_permanent_crash_is_narrated_differently_from_one_with_a_restart() {
    let crashed = "1/errand?crash=w1@after:durable:noted.1";
    assert_narrates(
        crashed,
        "Worker 1 crashes, losing its memory but not its log; it stays down",
        "工作节点 1 宕机：内存数据丢失，日志还在；此后不再恢复",
    );
    let restarted = format!("{crashed}&restart=w1@50ms");
    assert_narrates(
        &restarted,
        "Worker 1 crashes, losing its memory but not its log",
        "工作节点 1 宕机：内存数据丢失，日志还在",
    );
    assert_narrates(&restarted, "Worker 1 recovers from its log", "工作节点 1 从日志恢复");
}

#[test]
fn a_node_without_a_log_restarts_empty() {
    let restarted = "1/errand?crash=w1@1ms&restart=w1@5ms";
    assert_narrates(restarted, "Worker 1 restarts with empty memory", "工作节点 1 重启：内存已清空");
    assert_narrates(restarted, "Worker 1 is back up with empty memory", "工作节点 1 恢复运行，内存为空");
}

#[test]
fn a_response_is_narrated_as_waiting_for_the_fsync() {
    assert_narrates(
        "1/errand",
        "Worker 1 syncs “noted” to disk, and only then sends “all-done” to Caller",
        "工作节点 1 等“笔记”落盘后，才向调用方发送“办妥”",
    );
}

#[test]
fn a_broadcast_names_few_receivers_and_counts_many() {
    assert_narrates(
        "1/errand",
        "Caller starts with an empty disk, then sends “ask” to Worker 1 and Worker 2",
        "调用方启动，磁盘为空，随后向工作节点 1、工作节点 2 发送“请求”",
    );
    assert_narrates(
        "1/errand?workers=4",
        "Caller starts with an empty disk, then sends “ask” to 4 nodes",
        "调用方启动，磁盘为空，随后向 4 个节点发送“请求”",
    );
}

#[test]
fn every_kind_of_fault_is_narrated_in_full_sentences_without_node_ids() {
    for fault in [
        "power=w1@3ms",
        "restart=w1@3ms&crash=w1@1ms",
        "pause=w1@1ms+9ms",
        "partition=a/w1@1ms+9ms",
        "oneway=a/w1@1ms+9ms",
        "twice=a:ask.1:w1+3ms",
        "delay=a:ask.1:w1+30ms",
        "slow=a:w1@0ms+1ms~3ms",
        "jump=w1@5ms-30s",
        "rate=w1@5ms+5000",
        "do=w1@9ms:lose-note.1",
    ] {
        for Text { en, zh } in narration(&format!("1/errand?{fault}")) {
            assert!(en.len() > 20 && !en.contains("{") && !en.contains("  "), "{fault}: {en}");
            assert!(en.starts_with(char::is_uppercase) && !en.contains("w1") && !zh.contains("w1"), "{fault}: {en}");
            assert!(zh.chars().any(|c| ('\u{4e00}'..'\u{9fff}').contains(&c)), "{fault}: {zh}");
        }
    }
}
