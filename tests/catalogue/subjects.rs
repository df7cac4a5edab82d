//! The front page's subjects cover the whole catalogue, and each question leads to a scenario that answers it.

use crate::catalogue::KNOWN;
use faultline_catalogue::COMPARISONS;
use faultline_figure::ShownRun;
use faultline_index::subjects::{numbered, subject_of};

#[test]
fn every_scenario_and_comparison_of_a_subject_exists() {
    for (_, subject) in numbered() {
        let name = &subject.name;
        match subject.protocol {
            Some(protocol) => {
                assert!(KNOWN.protocol(protocol).is_some(), "{name}: no protocol {protocol}");
                assert!((1..=6).contains(&subject.scenarios.len()), "{name} lists {}", subject.scenarios.len());
            }
            None => assert!(subject.scenarios.is_empty(), "{name} lists scenarios of no protocol"),
        }
        for id in subject.scenarios {
            let listed = KNOWN.find(id).unwrap_or_else(|| panic!("{name}: no scenario {id}"));
            assert_eq!(Some(listed.protocol.id()), subject.protocol, "{name}: {id} is of another protocol");
        }
        let is_known = |id| COMPARISONS.iter().any(|comparison| comparison.id == id);
        assert!(subject.comparison.is_none_or(is_known), "{name}: no such comparison");
    }
}

#[test]
fn every_protocol_and_comparison_belongs_to_a_subject() {
    for protocol in KNOWN.protocols() {
        let id = protocol.id();
        assert!(numbered().any(|(_, subject)| subject.protocol == Some(id)), "no subject leads to {id}");
    }
    assert_eq!(numbered().filter(|(_, subject)| subject.is_the_shop()).count(), 1);
    for comparison in COMPARISONS {
        let id = comparison.id;
        assert!(
            numbered().any(|(_, subject)| subject.comparison == Some(id)),
            "no subject leads to the comparison {id}"
        );
    }
}

#[test]
fn every_scenario_belongs_to_a_subject() {
    for listed in KNOWN.scenarios() {
        let id = listed.scenario_spec.id;
        let (_, subject) = subject_of(id).unwrap_or_else(|| panic!("{id} has no subject"));
        assert_eq!(subject.protocol, Some(listed.protocol.id()), "{id} belongs to {}", subject.name);
    }
    for (number, subject) in numbered() {
        assert_eq!(subject_of(&subject.answer()).map(|(found, _)| found), Some(number), "{}", subject.name);
    }
    assert!(subject_of("nothing-known").is_none() && subject_of("").is_none());
}

#[test]
fn a_card_links_to_every_sandbox() {
    // These stay for released links. Their subjects' cards open the sandboxes that have a stream of requests.
    const REPLACED: [&str; 5] = [
        "load-balancer-sandbox",
        "load-balancer-weights-sandbox",
        "cache-under-load-sandbox",
        "peak-shaving-sandbox",
        "service-chain-sandbox",
    ];
    for id in KNOWN.sandboxes().map(|listed| listed.scenario_spec.id).filter(|id| !REPLACED.contains(id)) {
        assert!(numbered().any(|(_, subject)| subject.sandbox == Some(id)), "{id}");
    }
}

#[test]
fn every_subject_names_a_stock_picture() {
    let pictures = include_str!("../../static/topics.css");
    for (_, subject) in numbered() {
        let selector = format!("[data-picture=\"{}\"]", subject.picture);
        assert!(pictures.contains(&selector), "{}: static/topics.css has no {selector}", subject.name);
    }
}

/// For each question: a fragment of its scenario's faults, parameters or ID, a property, and the expected verdict.
const ANSWERS: &[(&str, &str, &str, &str)] = &[
    ("The coordinator dies. Who decides?", "crash=c@", "nobody-stays-in-doubt", "not-yet"),
    ("One more round. Do they always agree now?", "crash=c@after:pre-commit", "agreement", "violated"),
    ("Cancel arrives before Try. What now?", "delay=cl:try", "no-effect-after-its-undoing", "violated"),
    ("The refund fails. Where is the money?", "spend", "all-or-nothing-in-the-end", "not-yet"),
    ("Crash after commit. Is the message lost?", "crash=r1@before:publish", "all-or-nothing-in-the-end", "holds"),
    ("Half a message, then silence. Who asks?", "drop=a1:end-commit", "all-or-nothing-in-the-end", "holds"),
    ("The callback never arrives. Is the order paid?", "crash=b@", "all-or-nothing-in-the-end", "violated"),
    ("The lock expires mid-work. What happens?", "work=40s", "one-holder", "violated"),
    ("Five Redis servers, and one clock jumps?", "jump=m3@", "one-holder", "violated"),
    ("The holder dies. How soon is the lock free?", "crash=c1@", "freed-after-a-crash", "holds"),
    ("Memory is short. Is the lock evicted too?", "evict", "one-holder", "violated"),
    ("Another server gets my request. Am I still logged in?", "routing=round-robin", "stays-logged-in", "violated"),
    ("One server turns slow. Does it still get traffic?", "slow-factor=8", "queued", "holds"),
    ("Add a server. How many keys must move?", "join", "keys-stay", "holds"),
    ("The response is lost. Do I pay twice?", "drop=s1:paid", "charged-once", "holds"),
    ("“Not found”. Has the payment failed?", "delay=c:pay", "unpaid-means-uncharged", "violated"),
    ("Insert, update, delete. In that order?", "strategy=any", "in-order", "violated"),
    ("Update, then delete. Is the cache consistent?", "delay=", "cache-agrees", "violated"),
    ("A hot key expires. How many reads hit the database?", "hot-key", "database-copes", "violated"),
    ("One unit, three buyers. How many are sold?", "stock=1", "not-oversold", "violated"),
    ("Four shards become five. Which rows move?", "strategy=stop", "rows-intact", "holds"),
    ("The clock goes back. Are IDs still unique?", "jump=", "unique", "violated"),
    ("I saved it. Why does the search miss it?", "save-and-look", "saver-finds", "violated"),
    ("Every layer retries. How many calls arrive?", "fail", "few-calls", "violated"),
    ("I saved an edit. Why do I see the old text?", "apply=200ms", "read-your-writes", "violated"),
    ("The network partitions. Consistent or available?", "partition=", "available", "violated"),
    ("Written to one replica. Will a read find it?", "w=1", "fresh", "violated"),
    ("One adds, one removes, offline. Who wins?", "partition=", "add-wins", "holds"),
    ("Two have accepted, nobody knows. Decided?", "crash=p1@after:accept", "one-value", "holds"),
    ("Slots 1 and 3 are accepted. What about slot 2?", "drop=s1:accept.2", "same-order", "holds"),
    ("The leader is isolated. Do its writes count?", "partition=c1,s1/s2,s3", "committed-stays", "holds"),
    ("The row has changed. Can it still roll back?", "outside=write", "rollback-succeeds", "violated"),
    ("Kafka acknowledged it. Can it still be lost?", "acks=1", "no-loss", "violated"),
    ("Crash before the offset commit. What happens?", "crash=consumer1@", "no-duplicates", "violated"),
    ("The limit is 2 per second. Can 4 pass?", "traffic=boundary", "no-double-burst", "violated"),
    ("A dependency dies. Does its caller survive?", "crash=pricing@", "threads-available", "holds"),
    ("Split brain. Which writes are lost?", "partition=client,redis1/", "no-lost-write", "violated"),
    ("CP or AP: who can register in a partition?", "registry=zookeeper", "accepts-registrations", "violated"),
    ("ZooKeeper's leader crashes. Who takes over?", "crash=server3@", "no-lost-write", "holds"),
    ("A 43-second partition. Why not just fail back?", "partition=", "no-divergence", "violated"),
    ("One etcd link fails. Why do replicas go offline?", "partition=etcd", "replicas-stay-online", "violated"),
    ("Can repeatable read lose an update?", "lost-update", "isolated", "violated"),
    ("Two inserts of different rows. Why a deadlock?", "deadlock", "no-deadlock", "violated"),
    ("Two workers, one table of jobs. Who runs which?", "no-lock", "one-worker", "violated"),
    ("It is paid just as it is closed. What happens?", "race", "paid-stays-paid", "violated"),
    ("Redis restarts. Why is my card charged again?", "restart=redis", "no-repeated-charge", "violated"),
    ("The primary is wiped. Why not fail over?", "wrong-host", "no-data-loss", "violated"),
    ("Why does a leap second break DNS?", "jump=rrdns@", "no-panic", "violated"),
    ("A cache node is replaced. Why won't it refill?", "restart-agent", "cache-refills", "violated"),
    ("Why do I see another user's chat titles?", "cancel", "own-data-only", "violated"),
    ("A DNS update is late. Why is the record empty?", "delay=enactor1:apply", "endpoint-resolves", "violated"),
];

#[test]
fn the_first_scenario_of_a_subject_shows_what_its_question_asks() {
    for (_, subject) in numbered().filter(|(_, subject)| !subject.scenarios.is_empty()) {
        let question = &subject.question.en;
        let found = ANSWERS.iter().find(|(asked, ..)| asked == question);
        let (_, fragment, property, verdict) = found.unwrap_or_else(|| panic!("“{question}” is not in ANSWERS"));
        let listed = KNOWN.find(subject.scenarios[0]).expect("a scenario of the catalogue");
        let parameters = listed.scenario_spec.parameters.iter().map(|(key, value)| format!("{key}={value}"));
        let parameters = parameters.chain([listed.scenario_spec.id.to_owned()]);
        let mut setup = parameters.chain(listed.scenario_spec.faults.iter().map(|fault| (*fault).to_owned()));
        assert!(
            setup.any(|part| part.contains(fragment)),
            "“{question}”: nothing in {} says {fragment}",
            listed.scenario_spec.id
        );
        let run = ShownRun::of(listed.scenario());
        let checked = run.verdicts.iter().find(|checked| checked.property.id == *property);
        assert_eq!(checked.map(|checked| checked.verdict.word()), Some(*verdict), "“{question}”: {property}");
    }
}
