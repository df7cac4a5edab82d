//! Full-text search of the catalogue, in both languages.

use faultline_catalogue::CATALOGUE;
use faultline_index::lookup::{Corpus, Coverage, Field, Indexer, Lookup, Results, corpus, language_of, languages_for};
use faultline_index::published::{pack, unpack};
use faultline_index::subjects::numbered;
use faultline_index::topics::topics;
use faultline_scenario::catalogue::Catalogue;
use faultline_text::Language;
use std::ops::ControlFlow;
use std::sync::LazyLock;

static CORPUS: LazyLock<Corpus> = LazyLock::new(|| corpus(Catalogue(CATALOGUE)));
static ENGLISH: LazyLock<Lookup> = LazyLock::new(|| published(true, false));
static CHINESE: LazyLock<Lookup> = LazyLock::new(|| published(false, true));
static BOTH: LazyLock<Lookup> = LazyLock::new(|| published(true, true));

/// As the page builds it from the site's files.
fn published(has_english: bool, has_chinese: bool) -> Lookup {
    let edition = |language| unpack(&pack(&CORPUS.edition(language))).expect("a readable file");
    let english = has_english.then(|| edition(Language::English));
    let chinese = has_chinese.then(|| edition(Language::SimplifiedChinese));
    Lookup::of(Corpus::of_editions(english, chinese).expect("a language"))
}

fn lookup_for(query: &str, reader: Language) -> &'static Lookup {
    match languages_for(query, reader)[..] {
        [Language::English] => &ENGLISH,
        [Language::SimplifiedChinese] => &CHINESE,
        _ => &BOTH,
    }
}

/// For a reader who searches in their own language.
fn search(query: &str) -> Results<'static> {
    lookup_for(query, language_of(query)).search(query)
}

fn found(query: &str) -> Vec<&'static str> {
    lookup_for(query, language_of(query)).find(query)
}

fn stops(query: &str) -> Vec<&'static str> {
    search(query).questions(language_of(query)).iter().filter_map(|it| it.stop).collect()
}

fn chapters(query: &str) -> Vec<String> {
    search(query).chapters(language_of(query)).iter().filter_map(|chapter| chapter.subject.chapter()).collect()
}

#[track_caller]
fn assert_top_result(query: &str, first: &str) {
    let found = found(query);
    assert_eq!(found.first(), Some(&first), "“{query}” finds {:?}", &found[..found.len().min(5)]);
}

#[test]
fn every_name_of_a_topic_finds_its_scenarios_in_their_order() {
    let mut wrong = Vec::new();
    for topic in topics() {
        for word in topic.words {
            let found = found(word);
            if !found.starts_with(topic.scenarios) {
                wrong.push(format!("{word}: {:?} instead of {:?}", &found[..found.len().min(4)], topic.scenarios));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn search_ignores_spaces_case_width_and_typos() {
    for query in ["redlock", "RedLock", "red lock", " ＲｅｄＬｏｃｋ ", "red-lock", "redlok"] {
        assert_top_result(query, "redlock-calm");
    }
    for query in ["空回滚", "空 回滚", "空回滚。", "tcc空回滚"] {
        assert_top_result(query, "tcc-try-lost");
    }
    assert_top_result("consistant hashing", "load-balancer-ring-loses-a-provider");
    assert_top_result("zookeepr", "zookeeper-lock-calm");
}

#[test]
fn stale_reads_from_a_replica_are_about_replication_lag() {
    for query in ["stale reads from replica", "replica returns stale reads", "stale read on a follower"] {
        assert_top_result(query, "leader-follower-old-text");
    }
}

#[test]
fn a_prefix_matches() {
    for query in ["redis", "看门", "watchd", "fenc"] {
        assert!(!found(query).is_empty(), "{query}");
    }
}

#[test]
fn names_of_parameters_and_questions_are_found_without_a_topic() {
    for (query, id) in [
        ("RocketMQ 死信队列怎么处理", "mq-transaction-dead-letter"),
        ("why does redis lock fail after a gc pause", "redis-lock-pause"),
        ("协调者宕机了怎么办", "2pc-coordinator-dies"),
        ("virtual nodes", "load-balancer-ring-of-ten-thousand-keys"),
    ] {
        assert!(found(query).iter().take(3).any(|found| *found == id), "“{query}” finds {:?}", &found(query)[..3]);
    }
}

#[test]
fn empty_and_unknown_queries_find_nothing() {
    for query in ["", "   ", "？！", "submarine", "qqqqqqqqqq"] {
        assert!(found(query).is_empty(), "“{query}” finds {:?}", found(query));
    }
    assert!(found(&"锁".repeat(100_000)).len() < 400);
}

#[test]
fn settings_answers_and_synonyms_are_searched() {
    for (query, prefix) in [
        ("lockWatchdogTimeout", "redis-lock-watchdog"),
        ("lockwatchdogtimeout", "redis-lock"),
        ("MaxAppendEntries", "raft"),
        ("max.in.flight.requests.per.connection", "ordered-requests-producer-retries"),
        ("cloudflare etcd", "raft-broken-cable"),
        ("HintManager", "leader-follower-leader-after-write"),
        ("coordinator crash", "2pc"),
    ] {
        let found = found(query);
        assert!(found.iter().take(3).any(|id| id.starts_with(prefix)), "“{query}” finds {found:?}");
    }
}

#[test]
fn a_match_of_all_words_outranks_a_keyword() {
    let results = search("zookeeper cloudflare");
    assert!(results.matches.is_empty() && !results.related.is_empty(), "{}", results.summary());
    assert_top_result("raft cloudflare", "raft-broken-cable");
}

#[test]
fn every_match_has_an_excerpt_with_the_words_marked() {
    for (query, marked) in
        [("cloudflare", "Cloudflare"), ("lockWatchdogTimeout", "lockWatchdogTimeout"), ("哈希环", "哈希环")]
    {
        let results = search(query);
        assert!(!results.matches.is_empty(), "{query}");
        for hit in &results.matches {
            let reasons =
                [Language::English, Language::SimplifiedChinese].map(|language| results.reasons(hit, language));
            let reasons = reasons.iter().flatten();
            let pieces = reasons.flat_map(|reason| reason.excerpt.spans());
            let marks: Vec<&str> = pieces.filter(|(_, is_marked)| *is_marked).map(|(text, _)| text).collect();
            assert!(marks.iter().any(|mark| marked.contains(mark) || mark.contains(marked)), "{query}: {marks:?}");
        }
    }
}

#[test]
fn a_follow_up_question_of_a_chapter_finds_its_scenario() {
    let chapter = &faultline_chapters::CHAPTERS[0];
    for follow_up in chapter.follow_ups {
        let results = search(&follow_up.better.en.split(' ').take(14).collect::<Vec<_>>().join(" "));
        let hit = results.matches.iter().find(|hit| hit.id == follow_up.run);
        assert!(hit.is_some(), "{}", follow_up.better);
    }
}

#[test]
fn a_question_that_is_answered_already_comes_first() {
    let first = |query: &str| Some(search(query).questions(language_of(query)).first()?.question.text.clone());
    for (query, question) in [
        ("为什么要进行系统拆分", "为什么要进行系统拆分？代价是什么？"),
        ("柔性事务", "什么是刚性事务和柔性事务？"),
        ("Confirm 失败了怎么办", "Confirm 失败了，是不是执行 Cancel？"),
        ("延迟双删要延迟多久", "延迟双删的延迟时间应设为多久？"),
        ("does kafka guarantee ordering", "Does Kafka guarantee ordering?"),
    ] {
        assert_eq!(first(query).as_deref(), Some(question));
    }
}

#[test]
fn a_topics_name_finds_its_stop_first() {
    for stop in faultline_index::interview::all_stops().iter().filter(|stop| stop.own.is_none()) {
        let (_, subject) =
            faultline_index::subjects::numbered().find(|(_, it)| it.chapter().as_deref() == Some(stop.id)).unwrap();
        for name in [&subject.name.en, &subject.name.zh] {
            assert_eq!(stops(name).first(), Some(&stop.id), "{name}");
        }
    }
}

#[test]
fn most_queries_find_their_stop() {
    let queries: Vec<_> = labelled(include_str!("queries/stops.txt")).collect();
    let missed: Vec<_> =
        queries.iter().filter(|(query, right)| !stops(query).iter().any(|it| right.contains(it))).collect();
    assert!(100 * missed.len() <= 15 * queries.len(), "{missed:?}");
}

#[test]
fn two_alternatives_find_what_compares_them() {
    for (query, stop, comparison) in [
        ("2PC or TCC?", "which-scheme", "transactions"),
        ("saga 和本地消息表怎么选", "which-scheme", "transactions"),
        ("zk vs redlock", "redis-or-zookeeper", "locks"),
        ("round robin or consistent hashing", "load-balancing", "balancing"),
    ] {
        assert!(stops(query).contains(&stop), "{query}");
        assert_eq!(search(query).comparisons()[0].comparison, Some(comparison), "{query}");
    }
    assert!(search("compare").comparisons().len() > 10);
    assert!(search("tcc").comparisons().is_empty());
}

#[test]
fn a_question_of_the_interview_path_finds_its_stop() {
    for (query, stop) in [
        ("系统为什么要拆分成多个服务", "splitting"),
        ("why split a monolith into microservices", "splitting"),
        ("刚性事务和柔性事务的区别", "flexible-transactions"),
        ("RedLock 为什么有争议", "redlock"),
        ("缓存和数据库怎么保持一致", "cache-consistency"),
    ] {
        assert_eq!(search(query).questions(language_of(query)).first().and_then(|it| it.stop), Some(stop), "{query}");
    }
}

#[test]
fn a_question_in_everyday_words_has_closest_topics() {
    for (query, chapter) in [
        ("Redis 有个 key 特别热，把一台机器打满了", "cache-stampede"),
        ("A 给 B 转账，两个人不在一个库，钱怎么不丢", "which-scheme"),
        ("ZK 的 leader 挂了怎么重新选", "zab"),
    ] {
        let found = search(query).closest_chapters(language_of(query));
        assert!(found.iter().any(|it| it.subject.chapter().as_deref() == Some(chapter)), "{query}");
    }
}

#[test]
fn chapters_that_only_share_words_follow_an_admission() {
    let admits = |query: &&str| search(query).admission().is_some();
    assert!(
        ["消息积压了几百万条怎么处理", "Redis 集群的哈希槽是怎么回事", "RDB 和 AOF 的区别", "单点登录怎么实现"]
            .iter()
            .all(admits)
    );
    assert!(
        !["分布式锁怎么实现", "缓存和数据库怎么保证一致", "how does raft elect a leader", "2PC"].iter().any(admits)
    );
}

#[test]
fn a_related_word_is_a_match_only_where_a_text_has_it() {
    for topic in topics() {
        for word in topic.related {
            let results = search(word);
            assert!(topic.scenarios.iter().all(|id| found(word).contains(id)), "{word}");
            for hit in &results.matches {
                let reasons =
                    [Language::English, Language::SimplifiedChinese].map(|language| results.reasons(hit, language));
                let reasons: Vec<_> = reasons.into_iter().flatten().collect();
                assert!(reasons.iter().any(|reason| !reason.excerpt.marks.is_empty()), "{word}");
                assert!(!reasons.iter().any(|reason| matches!(reason.field, Field::NotModelled)), "{word}");
            }
        }
    }
    let results = search("PBFT");
    assert_eq!((results.matches.len(), &results.coverage), (0, &Coverage::Uncovered("PBFT".to_owned())));
    assert_eq!(results.summary().en, "No scenario covers “PBFT”. The closest is:");
}

#[test]
fn common_questions_without_a_scenario_are_reported_as_not_covered() {
    for query in ["时间轮", "异地多活", "消息积压", "大 key", "write-through"] {
        assert_eq!(search(query).coverage, Coverage::Uncovered(query.to_owned()));
    }
}

#[test]
fn the_summary_names_what_was_not_found_as_typed() {
    assert_eq!(search("redlock submarine").coverage, Coverage::Missing(vec!["submarine".to_owned()]));
    assert_eq!(search("redlok").coverage, Coverage::Corrected("redlok".to_owned()));
    assert_eq!(search("redlock").coverage, Coverage::Exact);
}

#[test]
fn the_best_match_leads_to_its_chapter() {
    for (query, chapter) in [
        ("redis lock expires", "redis-lock"),
        ("锁过期", "redis-lock"),
        ("3pc", "3pc"),
        ("三阶段提交", "3pc"),
        ("empty rollback", "tcc"),
        ("空回滚", "tcc"),
        ("consistent hashing", "consistent-hashing"),
        ("一致性哈希", "consistent-hashing"),
        ("raft two leaders", "raft"),
        ("raft 脑裂", "raft"),
        ("如何保证消息不丢失", "message-loss"),
        ("消息不丢失", "message-loss"),
        ("令牌桶", "rate-limiting"),
        ("漏桶", "rate-limiting"),
        ("限流", "rate-limiting"),
        ("rate limiting", "rate-limiting"),
        ("token bucket", "rate-limiting"),
        ("注册中心", "service-registry"),
        ("服务发现", "service-registry"),
        ("service discovery", "service-registry"),
        ("ZAB", "zab"),
        ("Seata AT", "seata-at"),
        ("降级", "circuit-breaker"),
        ("Redis 哨兵", "redis-sentinel"),
        ("Sentinel", "redis-sentinel"),
    ] {
        assert_eq!(chapters(query).first().map(String::as_str), Some(chapter), "{query}");
    }
}

#[test]
fn a_chapter_title_comes_first_with_its_answer() {
    for (_, subject) in numbered() {
        let Some(id) = subject.chapter() else { continue };
        let chapter = faultline_chapters::CHAPTERS.iter().find(|chapter| chapter.id == id).unwrap();
        for language in [Language::English, Language::SimplifiedChinese] {
            let title = subject.name.in_language(language);
            let found = lookup_for(title, language).search(title).chapters(language);
            let first = found.first().map(|first| (&*first.title.text, &*first.answer.text));
            assert_eq!(first, Some((title, chapter.answer.in_language(language))));
        }
    }
}

#[test]
fn a_part_of_a_title_or_a_question_around_one_finds_the_chapter() {
    for (query, chapter) in [
        ("重复消费", "consumer-offsets"),
        ("kafka 重复消费", "consumer-offsets"),
        ("缓存雪崩", "cache-stampede"),
        ("分布式事务有哪些方案", "which-scheme"),
        ("distributed transactions", "which-scheme"),
        ("分布式锁", "redis-or-zookeeper"),
        ("kafka消息丢失", "message-loss"),
        ("seata 全局锁", "seata-at"),
        ("令牌桶和漏桶的区别", "rate-limiting"),
        ("token bucket vs leaky bucket", "rate-limiting"),
        ("order timeout", "flash-sale"),
        ("zookeeper session expires", "zookeeper-lock"),
    ] {
        assert_eq!(chapters(query).first().map(String::as_str), Some(chapter), "{query}");
    }
}

#[test]
fn a_product_name_beside_a_phrase_is_an_exact_match() {
    for query in ["kafka消息丢失", "seata 全局锁", "redis脑裂", "kafka message loss", "seata global lock"] {
        assert_eq!(search(query).coverage, Coverage::Exact, "{query}");
    }
}

#[test]
fn excerpts_are_in_the_language_of_the_reader() {
    let is_english_prose = |text: &str| [" the ", " is ", " and "].iter().any(|word| text.contains(word));
    for query in ["mysql", "mysql 幻读", "redis", "hash", "timeout", "lease", "宕机", "主从切换", "令牌桶和漏桶的区别"]
    {
        let excerpts = |reader| {
            let results = lookup_for(query, reader).search(query);
            let hits = results.matches.iter().chain(&results.related);
            hits.flat_map(|hit| results.reasons(hit, reader)).map(|reason| reason.excerpt.text).collect::<Vec<_>>()
        };
        for text in excerpts(Language::English) {
            assert!(language_of(&text) == Language::English || query.contains(&text), "{query}: {text}");
        }
        for text in excerpts(Language::SimplifiedChinese) {
            assert!(language_of(&text) != Language::English || !is_english_prose(&text), "{query}: {text}");
        }
    }
}

#[test]
fn notes_on_settings_are_not_quoted_for_a_question_that_prose_answers() {
    for query in ["令牌桶和漏桶的区别", "token bucket vs leaky bucket"] {
        let results = search(query);
        assert!(results.matches.len() > 1, "{query}");
        for reason in results.matches.iter().flat_map(|hit| results.reasons(hit, language_of(query))) {
            assert!(!matches!(reason.field, Field::Setting), "{query}: {}", reason.excerpt.text);
        }
    }
}

#[test]
fn no_excerpt_of_a_setting_doubles_a_full_stop() {
    let parameters = CATALOGUE.iter().flat_map(|protocol| protocol.parameters());
    let ending_in_a_stop =
        parameters.filter(|parameter| parameter.help.zh.ends_with('。')).map(|parameter| parameter.key);
    for query in ending_in_a_stop.step_by(10).chain(["ngx_http_limit_req_module"]) {
        let results = search(query);
        for reason in results.matches.iter().take(5).flat_map(|hit| results.reasons(hit, Language::SimplifiedChinese)) {
            assert!(!reason.excerpt.text.contains("。。"), "{}", reason.excerpt.text);
        }
    }
}

#[test]
fn an_order_timeout_leads_to_closing_unpaid_orders() {
    for query in ["订单超时自动取消", "订单超时未支付怎么处理", "30分钟未支付自动取消", "how to cancel unpaid orders"]
    {
        assert!(found(query)[0].starts_with("database-unpaid-orders-"), "{query}");
        assert!(!matches!(search(query).coverage, Coverage::Uncovered(_)), "{query}");
    }
}

#[test]
fn nothing_is_recommended_for_a_subject_that_no_scenario_comes_close_to() {
    for (query, subject) in
        [("聚簇索引 原理", "聚簇索引"), ("mysql 索引失效", "索引失效"), ("covering index cost", "covering index")]
    {
        assert_eq!(search(query).coverage, Coverage::Uncovered(subject.to_owned()));
        assert!(found(query).is_empty() && chapters(query).is_empty(), "{query}");
    }
    let summary = search("heuristic submarine").summary();
    assert_eq!(summary.en, "No scenario mentions “submarine”. These match only the other words:");
}

/// The queries of a file in `queries/`, each with its right chapters.
fn labelled(file: &str) -> impl Iterator<Item = (&str, Vec<&str>)> {
    file.lines().filter(|line| !line.starts_with('#')).flat_map(|line| {
        let (right, queries) = line.split_once(" | ").unwrap();
        queries.split(" | ").map(move |query| (query, right.split(' ').collect()))
    })
}

#[track_caller]
fn assert_in_first_three<'a>(queries: impl Iterator<Item = (&'a str, Vec<&'a str>)>) {
    let mut wrong = Vec::new();
    for (query, right) in queries {
        let found = chapters(query);
        if !found.iter().take(3).any(|chapter| right.contains(&chapter.as_str())) {
            wrong.push(format!("{query}: {found:?} instead of {right:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_heading_finds_its_chapter() {
    assert_in_first_three(labelled(include_str!("queries/headings.txt")));
}

#[test]
fn a_natural_question_finds_its_chapter() {
    // Their words are rare in the right chapter, or more frequent in others.
    const KNOWN_MISSES: [&str; 5] = [
        "调用超时了不知道成没成功怎么办",
        "How do I keep Redis in sync with MySQL?",
        "单表数据量太大怎么拆",
        "ZooKeeper 是强一致的吗",
        "用版本号控制并发更新",
    ];

    let questions = labelled(include_str!("queries/questions.txt"));
    assert_in_first_three(questions.filter(|(query, _)| !KNOWN_MISSES.contains(query)));
}

#[test]
fn extra_or_unfinished_words_do_not_hide_the_chapter() {
    for (query, chapter) in [
        ("接口幂等性怎么设计", "idempotency"),
        ("面试官问我线上的接口幂等性一般都是怎么落地的我没答上来", "idempotency"),
        ("redis 分布式锁和 zk 分布式锁的对比", "redis-or-zookeeper"),
        ("3PC 比 2PC 好在哪", "3pc"),
        ("heuristic submarine", "2pc"),
        ("how to design an idemp", "idempotency"),
        ("接口幂", "idempotency"),
        ("raf", "raft"),
        ("AT", "seata-at"),
    ] {
        assert_eq!(chapters(query).first().map(String::as_str), Some(chapter), "{query}");
    }
    assert!(found("3PC 比 2PC 好在哪")[0].starts_with("3pc-"));
}

#[test]
fn nonsense_and_other_subjects_find_no_chapter() {
    for query in [
        "",
        "asdf qwer zxcv",
        "what is it",
        "What is the weather like today?",
        "how to center a div in CSS",
        "Which is the best time of the year to visit Japan with small children?",
        "怎么办",
        "红烧肉怎么做",
        "如何设计一个花园",
        "JVM 垃圾回收算法有哪些",
        "我想知道明天下午去北京的火车票还有没有",
    ] {
        assert!(chapters(query).is_empty(), "“{query}” finds {:?}", chapters(query));
    }
}

#[test]
fn an_id_is_found_while_it_is_typed() {
    for query in ["raft-stale", "raft-stale-r", "raft-stale-rea", "raft-stale-read"] {
        assert_top_result(query, "raft-stale-read");
    }
}

#[test]
fn a_sandbox_is_found_only_on_request() {
    for sandbox in Catalogue(CATALOGUE).sandboxes() {
        assert_top_result(sandbox.scenario_spec.id, sandbox.scenario_spec.id);
    }
    for query in ["raft sandbox", "raft-sand", "Raft 沙盒"] {
        assert_top_result(query, "raft-sandbox");
    }
    assert!(!found("raft").contains(&"raft-sandbox"));
}

#[test]
fn an_index_built_in_steps_finds_the_same() {
    let mut indexer = Indexer::new(CORPUS.clone());
    let mut steps = 0;
    let lookup = loop {
        match indexer.step() {
            ControlFlow::Continue(next) => {
                indexer = next;
                steps += 1;
            }
            ControlFlow::Break(lookup) => break lookup,
        }
    };
    assert!(steps > 20, "only {steps} steps");
    assert_eq!(lookup.find("redis 锁过期"), found("redis 锁过期"));
}
