//! Every name that was released under `faultline::` by commits 61191f03 and e06c9b60, including hidden and deprecated
//! ones, taken from rustdoc's JSON output. `main.rs` defines the notation.
//!
//! **Entries are never removed or changed.** If one fails to compile, restore the name, with a re-export if it has moved.
//! A release adds its new names.
//!
//! A type's variants and members are listed under one of its paths. Methods with type parameters or a `where` clause
//! are left out, because they cannot be named without choosing those types.

use faultline::*;

paths! {
    chapters: { Attempt, CHAPTERS, Chapter, Chapters, Cure, Fix, FollowUp, Guess, INTERVIEW_PATH, Row, Search, Step,
        Story, Table, Task, asking, live }
    chapters::live: { Order, Outcome, PICTURES_MAX, Report, StartedRun, Tried, VerdictLine, answer, check_task, judge }
    chapters::live::Order: { Judge, Search }
    chapters::live::Report: { Outcome, Progress, Refused, Tried }
    check: { Claim, Extent, IdMap, Judgement, Measure, Monitor, MonitorOutput, Outstanding, Property, PropertyKind,
        PropertySpec, Says, Unit, Verdict, VerdictTexts, View, always, chart, collapse, deprecated, eventually,
        expectation, guarantees, jepsen, linearizable, measure, model, property, search, sometimes,
        state_space, symmetry, watching, watching_eq, worlds }
    check::Extent: { ForEver, GoesOn, Over }
    check::MonitorOutput: { Broken, Met, Pending, Unchanged }
    check::PropertyKind: { Always, Eventually, Sometimes }
    check::Unit: { Count, Halves, Micros, Percent, Tenths, Thousandths }
    check::Verdict: { Holds, NotSeen, NotYet, Violated }
    check::chart: { Chart, Charting, Figure, Histogram, Line, PANES, Point, Seen, SeenMessage, Series, Shape, Window,
        killing, named, read }
    check::chart::Shape: { Slopes, Steps }
    check::collapse: { Delivery, Envelope, Nodes, OBSERVED, Observer, Row }
    check::deprecated: { expectation, guarantees, linearizable, property, root, state_space, worlds }
    check::deprecated::expectation: { Claims }
    check::deprecated::guarantees: { Breach }
    check::deprecated::linearizable: { Judged, judge }
    check::deprecated::property: { Claim, Judgement, Says }
    check::deprecated::root: { worlds }
    check::deprecated::root::worlds | check::state_space | check::worlds: { ALLOWANCES_MAX, Act, Allowance, Allowed,
        Asymmetry, Budget, CustomFaultCall, Intervention, Ordered, StateSpace, TimerRule, Transition, WorldState,
        Worlds, apart }
    check::deprecated::state_space: { Intervention, Worlds }
    check::deprecated::worlds: { Allowed }
    check::expectation: { Claims, Expectation, Expectations, Expected, PropertyGroup }
    check::guarantees: { Breach, Guarantee, GuaranteeViolation, INITIAL, Watch }
    check::guarantees::Guarantee: { Linearizable, MonotonicReads, ReadYourWrites }
    check::guarantees::GuaranteeViolation: { OlderThan, Several, Unwritten }
    check::jepsen | history::deprecated: { BadLine, Line, Nil, Places, Reading, Recorded, Specification, quoted, read,
        value, written }
    check::linearizable: { Call, CheckResult, Clients, Counter, CounterCall, Effort, Explained, History, Judged,
        KeyValue, KeyValueAnswer, KeyValueCall, Keys, Linearizability, Lock, LockAnswer, LockCall, NamedClients,
        Outstanding, Queue, QueueAnswer, QueueCall, Register, RegisterAnswer, RegisterCall, SequentialSpecification,
        VersionedAnswer, check, contradiction, explained, history_view, judge, search, short, shown, verdict }
    check::linearizable::CounterCall: { Add, Read }
    check::linearizable::Explained: { InOrder, Not, Undecided }
    check::linearizable::KeyValueCall: { Append, CompareAndSet, Get, Put }
    check::linearizable::Linearizability: { Linearizable, Not, Undecided }
    check::linearizable::LockAnswer: { Granted, Refused }
    check::linearizable::LockCall: { Acquire, Release }
    check::linearizable::Outstanding: { Nothing, Operation }
    check::linearizable::QueueAnswer: { Dequeued, Enqueued }
    check::linearizable::QueueCall: { Dequeue, Enqueue }
    check::linearizable::RegisterAnswer: { Done, Holds, Refused }
    check::linearizable::RegisterCall: { CompareAndSet, Read, Write }
    check::linearizable::contradiction: { Access, Violation, contradiction }
    check::linearizable::search: { Indeterminate, Interval, NEVER, Object, Options, Outcome, Problem }
    check::linearizable::search::Indeterminate: { Exact, Reusable, Sparing }
    check::linearizable::search::Outcome: { Linearized, OutOfConfigurations, OutOfMemory, Stuck }
    check::measure: { Extent, Measure, Total, Unit, amount, nearest_rank, stretches_of }
    check::model: { Model, Predicate, StateProperty }
    check::model::Predicate: { Mark, State, Step }
    check::property: { Claim, Judgement, Monitor, MonitorOutput, Property, PropertyKind, PropertySpec, Says, Verdict,
        VerdictTexts, View, always, eventually, sometimes }
    check::search: { End, Finding, Identity, Options, Outcome, Path, Progress, Report, Search, Watch }
    check::search::End: { Cancelled, Complete, Decided, Depth, Memory, States, Time }
    check::search::Identity: { Exact, Fingerprint }
    check::search::Outcome: { Holds, NotJudged, NotSeen, Seen, Violated }
    check::state_space::Act: { Crash, CrashesIn, Cut, Drop, Duplicate, Happens, Heal, Intervene, Pause, PausesIn,
        PowerLoss, Restart, Wake }
    check::state_space::Asymmetry: { InterruptedBroadcast, Liveness, Nodes, PartialOrder, Partition, Target }
    check::state_space::Ordered: { Action, End, Fault }
    check::state_space::TimerRule: { Any, Patient }
    check::symmetry: { Reduced, Symmetric }
    command: { BAD_INPUT, FINE, INCOMPLETE, VIOLATED, main }
    derived | protocols::derived: { About, Choice, Choices, Named, Outcome, Subject, Term, Text, Tone }
    export: { EventRange, Export, Form, Part, animated_gif, card, carrier, encoding, film, history, json, wire }
    export::Form: { Animation, Json, Mermaid, Picture, ShiViz, Small, Sql, Table }
    export::animated_gif | export::film: { Cut, Film, GifEncoder, GifLayout }
    export::card: { HEIGHT_PX, WIDTH_PX, write }
    export::carrier: { read, write }
    export::encoding: { decoded }
    export::history: { COMMAND_LINE, CONFIGURATIONS_MAX, Key, MEGABYTES_MAX, Opened, Source, file, format, is_likely,
        open, open_with }
    export::history::Source: { File, Link }
    export::history::file: { is_gzip, text }
    export::json: { ending, event, text, verdict }
    export::wire: { BYTES_READ_MAX, ExportStatus, News, Order, Report, Work, looked_at }
    export::wire::ExportStatus: { Carried, History, Made, Progress, Refused }
    export::wire::Work: { Film, Judge, JudgeMapped, Picture, Read, Sheet, Stop, Write }
    faultline: { chapters, check, command, derived, export, history, models, picture, protocols, say, scenario, search,
        settings, shop, sim, sorted, state, terms, text, worker }
    history: { Action, BadLine, Explanation, Fault, Format, History, KeyReport, Layout, Limit, Limits, Line, Mapping,
        Nil, Object, Operation, Options, Reading, Report, Set, Span, Specification, Suggestion, Syntax, Value, Verdict,
        deprecated, is_likely, quoted, value }
    history::Action: { Acquire, Add, AddNew, Append, CompareAndSet, Contains, Delete, Dequeue, Enqueue, FailedAcquire,
        FailedCompareAndSet, FailedRelease, Increment, Members, Read, Release, Remove, RemovePresent, Write }
    history::Layout: { Events, Operations }
    history::Limit: { Configurations, Memory }
    history::Nil: { Nothing, Unknown }
    history::Specification: { Counter, KeyValue, Mutex, Queue, Register, Set, Versioned }
    history::Syntax: { Csv, Edn, Json, JsonLines, Log, Text }
    history::Verdict: { Linearizable, Undecided, Unfinished, Violated }
    models: { CATALOGUE, Constant, ReferenceModel, SearchWith, Searched, paxos_as_protocol }
    picture: { Axis, Flow, Gap, Geometry, Orientation, Repeat, Scale, Target, axis, chart, flow, history, interval,
        letters, log, map, marks, opening, pace, panel, path, repeat, shop, svg, table, text_metrics, thumbnail }
    picture::Orientation: { Down, Right }
    picture::Scale: { Folded, True }
    picture::Target: { Event, Fault, Message, Stretch }
    picture::axis: { Axis, GAP_PX_MAX, GAP_PX_MIN, Gap, Scale }
    picture::chart: { DASHES, Frame, WIDTH, rows }
    picture::flow: { Area, Break, Flow, FlowLayout, Geometry, Layers, Layout, Mark, MarkKind, Orientation, Point, Shape,
        Sheet, Target, ViolationMarker, broken_at, camera, cards, draw, flow_layout, heads, hit, labels, lanes, layout,
        marks, pending, place, recap, ruler, sheet, unfolded, words }
    picture::flow::MarkKind: { BelievesToHold, Break, ClockJump, ClockRate, ConnectionBroken, CutOff, Delayed,
        Disconnected, Down, Dropped, Duplicated, Durable, Holds, InDoubt, Leads, OneWay, Partition, Paused, PowerLoss,
        ReceiverDown, Restart, SlowLink, Timer, WaitsForLock }
    picture::flow::Shape: { Arrow, Band, Bar, Break, Clock, Disconnected, Down, Durable, Fold, Gap, Intervention, Line,
        Outage, Repeat, Restart, Timer, Wall }
    picture::flow::camera: { Camera, FIT_MAX, LABEL_AHEAD_PX, NIB_PX, PEN_AT, TILE_PX, fitting, tile_at, tile_start }
    picture::flow::cards: { draw, status, value_text }
    picture::flow::draw: { Drawn, MarkPath, Piece, bar_side, draw, tone_class }
    picture::flow::flow_layout | picture::flow::sheet: { FlowLayout, LEAD_PX, PAGE_PX, SINGLE_PAGE_PX_MAX, Sheet,
        TRAIL_PX }
    picture::flow::heads: { extent, names, pen }
    picture::flow::hit: { Here, REACH_PX, REACH_TOUCH_PX }
    picture::flow::labels: { Label, Page }
    picture::flow::lanes: { Area, BREAK_AFTER_PX, BREAK_PX, Geometry, LANE_GAP_PX_MAX, LANE_GAP_PX_MIN, Orientation,
        Point }
    picture::flow::layout: { Layers, Layout, resting_axis }
    picture::flow::marks: { Arrow, End, Leg, Mark, MarkKind, Shape, Side, Target, fault_mark_kind, struck_kind }
    picture::flow::marks::End: { Delivered, Lost, UnderWay }
    picture::flow::marks::Side: { After, Before }
    picture::flow::pending: { pending }
    picture::flow::place: { Anchor, Placing }
    picture::flow::place::Anchor: { End, Middle, Start }
    picture::flow::recap: { Recap }
    picture::flow::ruler: { RULER_DOWN_PX, RULER_RIGHT_PX, Tick, playhead }
    picture::flow::unfolded: { draw }
    picture::flow::words: { custom_fault, intervention, repeats, term }
    picture::history: { Band, Bar, BarStyle, Effects, Fault, Held, Label, Look, OVERVIEW_HEIGHT, Picture, Room, Shown,
        Tear, ViolationMarker, Weight, Window, overview, overview_faults, told, write }
    picture::history::BarStyle: { Changes, Open, Reads }
    picture::history::Weight: { Aside, Excludes, Plain, Wrong }
    picture::interval: { Intervals }
    picture::letters | picture::text_metrics: { BOLD, HAN_HEIGHT_PX, LABEL_PX, LATIN_HEIGHT_PX, height, is_han, is_long,
        width, wrapped }
    picture::log: { Bar, BarStyle, Cell, Column, Columns, Comb, EntryChange, EntryColour, Handle, Index, Ink, Look,
        News, Picture, QuorumLine, Room, Row, Shown, Tear, Turn, ViolationMarker, describe, told, write }
    picture::log::BarStyle: { Entries, Snapshot }
    picture::log::EntryChange: { Came, Decided, None }
    picture::log::EntryColour: { Epoch, Mixed }
    picture::log::Turn: { Left, Right, Under }
    picture::map: { Cut, FLIGHTS_MAX, Flight, Layout, Map, PLATE_HEIGHT, PLATE_NARROW_WIDTH, PLATE_WIDTH, Point, cut,
        flights, lasting_faults, links, several_subjects }
    picture::map::Cut: { Back, Both, Forth }
    picture::map::Layout: { Narrow, Wide }
    picture::marks: { Group, Mark }
    picture::marks::Mark: { Group, Path, Words }
    picture::opening: { opening, opening_with_faults }
    picture::pace: { PX_PER_SECOND, folded, news, next_rest, px_per_second, reading_ms, rest_ms }
    picture::panel: { Dock, Drawing, Kind, Painter, ring }
    picture::panel::Kind: { Lock, Queue, Ring, Shards, Sum, Tables, Views }
    picture::panel::ring: { Circle, Placed, colour }
    picture::path: { Path, number, written }
    picture::repeat: { Repeat }
    picture::shop: { Picture, Room, told }
    picture::svg: { ColourScheme, Extras, HEADS_DOWN_PX, HEADS_RIGHT_PX, Inks, Style, TOKENS, View, escaped, label,
        marks, path, rect, tick, words, write, write_in }
    picture::svg::ColourScheme: { Both, Dark, Light }
    picture::table: { Cause, Causes, Filter, Sort, Table, number }
    picture::table::Cause: { Event, Fault }
    picture::table::Sort: { Deliveries, Disks, Faults, Losses, Others, Timers }
    picture::thumbnail: { HEIGHT_PX, Thumbnail, WIDTH_PX }
    protocols: { Argument, ArgumentKind, Assumptions, CATALOGUE, COMPARISONS, Clocks, CustomFault, Entry, EventContext,
        Expectation, Expectations, Expected, Family, Incident, Intervention, Moment, Mutant, Parameter, ParameterKind,
        Protocol, Reading, ScenarioSpec, ShownBy, Source, Term, Value, Values, Warning, assumptions, balancing, caching,
        card, comparison, components, consensus, content, definition, derived, disk, entry, family, limits, locks,
        parameter, parts, placement, prelude, protocol, references, replication, requests, scaling, scenarios, sessions,
        setting, settings, subjects, systems, terms, topics, transactions }
    protocols::ArgumentKind: { Number, Subject }
    protocols::Clocks: { BoundedDrift, Synchronized, Unreliable }
    protocols::Expected: { Holds, NotSeen, NotYet, Violated }
    protocols::Family: { Balancing, Caching, Consensus, Databases, Incidents, Locks, Messaging, Own, Replication,
        Requests, Scaling, Sessions, Transactions }
    protocols::ParameterKind: { Choice, Number, Time }
    protocols::ShownBy: { History, Logs, Messages, Queue }
    protocols::Value: { Choice, Number, Time }
    protocols::assumptions: { Assumptions, Clocks }
    protocols::balancing: { PROTOCOLS, comparison, load_balancer }
    protocols::balancing::comparison: { BALANCING, HASHING }
    protocols::balancing::load_balancer: { LoadBalancer, balancer, client, message, properties, provider, seen,
        settings }
    protocols::balancing::load_balancer::balancer: { Awaited, Balancer }
    protocols::balancing::load_balancer::client: { Client, Setup }
    protocols::balancing::load_balancer::message: { Arrival, Finished, Message, Timer }
    protocols::balancing::load_balancer::message::Message: { Call, Check, Failure, Healthy, Join, Leave, Refusal, Reply,
        Request, Response }
    protocols::balancing::load_balancer::message::Timer: { NewWindow, NextCheck, TryAgain, Unanswered }
    protocols::balancing::load_balancer::properties | protocols::caching::cache_beside_database::properties |
        protocols::caching::cache_under_load::properties | protocols::replication::leader_follower::properties |
        protocols::replication::quorum_store::properties | protocols::requests::ordered_requests::properties |
        protocols::scaling::peak_shaving::properties | protocols::scaling::resharding::properties: { PROPERTIES, claim,
        property }
    protocols::balancing::load_balancer::properties::claim | protocols::balancing::load_balancer::properties::property:
        { ANSWERED, BOUNDED, COUNTED_ONCE, DEAD_GET_NOTHING, EXACT_CYCLES, KEYS_STAY, LEAST_BUSY, QUEUED, RETRIED }
    protocols::balancing::load_balancer::provider: { Provider, Setup }
    protocols::balancing::load_balancer::seen: { Seen, SeenProvider }
    protocols::balancing::load_balancer::settings: { BALANCERS_MAX, FAILURES_OF_AN_OUTLIER, LONG_UP, Mistake,
        PROVIDERS_MAX, PassiveChecks, Popularity, STANDBY_MAX, ServiceTimes, Settings, SlowProvider, WINDOW, Weights }
    protocols::balancing::load_balancer::settings::Mistake: { IgnoresHealth, NeverUncounts, None, StaleCounts }
    protocols::balancing::load_balancer::settings::PassiveChecks: { FirstFailure, Off, Outliers }
    protocols::balancing::load_balancer::settings::Popularity: { OneHot, Uniform, Zipf }
    protocols::balancing::load_balancer::settings::ServiceTimes: { Exponential, Fixed, LogNormal }
    protocols::balancing::load_balancer::settings::SlowProvider: { First, Nobody, Second, Third }
    protocols::balancing::load_balancer::settings::Weights: { Equal, FiveOneOne, Hundred, ThreeTwoOne }
    protocols::caching: { PROTOCOLS, cache_beside_database, cache_under_load }
    protocols::caching::cache_beside_database: { CacheBesideDatabase, cache, comparison, database, follower, message,
        properties, reader, settings, strategy, way, writer }
    protocols::caching::cache_beside_database::cache: { Cache, EVICT, TAKE_OVER }
    protocols::caching::cache_beside_database::comparison | protocols::scaling::peak_shaving::comparison |
        protocols::scaling::resharding::comparison: { COMPARISON }
    protocols::caching::cache_beside_database::database: { Database, Log, ROLL_BACK }
    protocols::caching::cache_beside_database::follower: { Follower }
    protocols::caching::cache_beside_database::message: { Call, Commit, FIRST_PRICE, Key, Message, Row, Timer }
    protocols::caching::cache_beside_database::message::Key: { List, Marker, Product }
    protocols::caching::cache_beside_database::message::Message: { Committed, Delete, Deleted, Fill, Follow, Get, Hit,
        Invalidate, Load, Loaded, Logged, Mark, Miss, Refused, Reload, Replicate, RolledBack, Set, Stored, Switch,
        Unmark, Update, Wait }
    protocols::caching::cache_beside_database::message::Timer: { AskAgain, Read, Resend, Save, SecondDelete, Timeout }
    protocols::caching::cache_beside_database::properties::claim |
        protocols::caching::cache_beside_database::properties::property: { AGREES, BOUNDED, COMMITTED, MONOTONIC,
        OWN_WRITE }
    protocols::caching::cache_beside_database::reader: { Reader }
    protocols::caching::cache_beside_database::settings: { FillFrom, Local, Mistake, SecondCache, Settings, Sharing }
    protocols::caching::cache_beside_database::settings::FillFrom: { Database, FollowedReplica, Marker, Replica }
    protocols::caching::cache_beside_database::settings::Local: { Off, On, Placeholder }
    protocols::caching::cache_beside_database::settings::Mistake: { AnswersEarly, BeforeCommit, ClockVersions,
        FailureIgnored, ListForgotten, NoTtl, None, TokenKept }
    protocols::caching::cache_beside_database::settings::SecondCache: { Flushed, None, Replica, Spare }
    protocols::caching::cache_beside_database::settings::Sharing: { Off, On, UntilWrite }
    protocols::caching::cache_beside_database::strategy | protocols::caching::cache_beside_database::way: { Step,
        Strategy, Way, recipe }
    protocols::caching::cache_beside_database::strategy::Step: { Answer, Commit, Delete, Mark, Set, Sleep }
    protocols::caching::cache_beside_database::strategy::Strategy: { DeleteAfter, DeleteBefore, DeleteTwice, Lease,
        LogDelete, LogSet, Set, VersionDelete, VersionSet }
    protocols::caching::cache_beside_database::writer: { Writer }
    protocols::caching::cache_under_load: { CacheUnderLoad, bloom, cache, client, closed_forms, database, instance,
        message, properties, settings }
    protocols::caching::cache_under_load::bloom: { Bloom }
    protocols::caching::cache_under_load::cache: { Cache, Cached, Lock }
    protocols::caching::cache_under_load::client | protocols::requests::ordered_requests::client |
        protocols::scaling::resharding::client | protocols::scaling::unique_ids::client |
        protocols::transactions::saga::client | protocols::transactions::two_phase_commit::client: { Client }
    protocols::caching::cache_under_load::closed_forms: { Formula, ONE, Quantity, expected, lru_hits, power }
    protocols::caching::cache_under_load::closed_forms::Quantity: { Hits, LoadsPerExpiry, Passed }
    protocols::caching::cache_under_load::database: { Database, FAIL, INSERT, NewRow }
    protocols::caching::cache_under_load::instance: { Flight, Instance, SLEEP }
    protocols::caching::cache_under_load::message: { Found, HOT_KEY, Item, Key, Message, Read, Reply, Timer }
    protocols::caching::cache_under_load::message::Found: { Failed, NoRow, Row }
    protocols::caching::cache_under_load::message::Message: { Announce, Answer, Busy, Fill, Get, Hit, Inserted, Load,
        Loaded, Lock, Locked, Miss, Noted, Overloaded, Read, Unlock }
    protocols::caching::cache_under_load::message::Reply: { Error, Filtered, NotFound, Refused, Value }
    protocols::caching::cache_under_load::message::Timer: { Arrival, Sleep, Timeout, Work }
    protocols::caching::cache_under_load::properties::claim |
        protocols::caching::cache_under_load::properties::property: { DATABASE_COPES, NEVER_DENIED, NO_MISS, ONE_LOAD,
        ONE_PER_PROCESS, RECOVERS, SERVERS_COPE }
    protocols::caching::cache_under_load::settings: { BACKLOG_MAX, Capacity, HotKey, LATENCY, Mistake, OnFailure,
        Popularity, Settings, Strategy, Way }
    protocols::caching::cache_under_load::settings::HotKey: { Copies, Local, OneServer }
    protocols::caching::cache_under_load::settings::Mistake: { EmptyStays, ErrorCached, FilterNotTold, GuessedDelta,
        NoSecondLook, None, OneThrow, RetryAlone, ZeroThrow }
    protocols::caching::cache_under_load::settings::OnFailure: { Database, Rehash, Spare }
    protocols::caching::cache_under_load::settings::Popularity: { InTurn, Newest, OneHot, Zipf }
    protocols::caching::cache_under_load::settings::Strategy: { EarlyRefresh, Lock, None, ServeStale, Singleflight }
    protocols::card: { Band, BandKind, Card, Expiry, Field, FieldValue, Icon, LogCell, MessageLabel, literal }
    protocols::card::BandKind: { FalseBelief, Held, Leader, Value, Waiting, Wrong }
    protocols::card::FieldValue: { Abridged, Absent, Lease, Log, Text, Wrong }
    protocols::card::Icon: { Balancer, Cache, Client, Coordinator, Database, Queue, Server }
    protocols::comparison: { Column, ComparedStrategy, Comparison, Load, MAJORITY_SERVED, Searched, Situation, Trial,
        Way }
    protocols::comparison::Column: { Cost, Failed, Guarantees }
    protocols::components: { Carries, NoTimer, Word, balancing, broker, carries, consensus, leading, load, memcached,
        partition, redis, store, timing }
    protocols::components::balancing | protocols::parts::balancing: { Aim, Algorithm, Balancer, Fleet, Guarantee, Index,
        Picker, Provider, Request, Ring, Settings, algorithms, fleet, ring, rounding, warm_up }
    protocols::components::balancing::Algorithm: { BoundedLoad, DubboRing, DubboSmooth, EnvoyRing, IpHash, Jump, Ketama,
        LeastActive, LeastConnections, Maglev, Modulo, NaiveWeighted, NginxRing, NginxSmooth, Random, Rendezvous,
        RoundRobin, ShortestResponse, TwoChoices, WeightedRandom }
    protocols::components::balancing::Guarantee: { BoundedLoad, EqualCycles, KeysStay, LeastBusy, LeastBusyByWeight,
        WeightedCycles }
    protocols::components::balancing::Picker: { BoundedLoad, DubboRing, DubboSmooth, EnvoyRing, IpHash, Jump, Ketama,
        LeastActive, LeastConnections, Maglev, Modulo, NaiveWeighted, NginxRing, NginxSmooth, Random, Rendezvous,
        RoundRobin, ShortestResponse, TwoChoices, WeightedRandom }
    protocols::components::balancing::algorithms | protocols::parts::balancing::algorithms: { Algorithm, AlgorithmInput,
        BoundedLoad, DubboRing, DubboSmooth, EnvoyRing, IpHash, Jump, Ketama, LeastActive, LeastConnections, Looks,
        MAGLEV_SIZE_MAX, Maglev, Modulo, NaiveWeighted, NginxRing, NginxSmooth, Picker, Random, Rendezvous, RoundRobin,
        Settings, ShortestResponse, TwoChoices, WeightedRandom, capacity, is_prime, jump, points_of }
    protocols::components::balancing::algorithms::AlgorithmInput: { AtKey, AtLoad, AtNothing }
    protocols::components::balancing::fleet | protocols::parts::balancing::fleet: { Fleet, Provider }
    protocols::components::balancing::ring | protocols::parts::balancing::ring: { Point, Ring }
    protocols::components::balancing::rounding | protocols::parts::balancing::rounding: { Double, Float, Rounded }
    protocols::components::balancing::warm_up | protocols::parts::balancing::warm_up: { WARM_UP, weight }
    protocols::components::broker | protocols::parts::broker: { Body, Checking, DELAY_LEVELS, End, Entry,
        FLUSH_INTERVAL, FLUSH_THOROUGH_INTERVAL, Flush, Half, Log, Offset, Record, Resolved, Retry, SUSPENDED,
        Subscription, Topic, consumer_retries, halves, message, partitioned, server, show }
    protocols::components::broker::End: { Parked, Reappended, Resolved }
    protocols::components::broker::Flush: { After, BeforeReply }
    protocols::components::broker::Record: { Append, AppendHalf, DeadLetter, Operation, Park, Progress, Retry }
    protocols::components::broker::Retry: { Every, Levels }
    protocols::components::broker::message | protocols::components::redis::message |
        protocols::consensus::multi_paxos::message | protocols::consensus::paxos::message |
        protocols::locks::components::locking::message | protocols::parts::broker::message |
        protocols::parts::locking::message | protocols::parts::redis::message | protocols::transactions::saga::message |
        protocols::transactions::tcc::message | protocols::transactions::two_phase_commit::message: { Message, Timer }
    protocols::components::broker::message::Message: { CheckBack, ConsumeLater, Consumed, Deliver, End, Half,
        HalfStored, Publish, Published, Register }
    protocols::components::broker::message::Timer: { CheckHalves, Flush, Redeliver, RetryDue }
    protocols::components::broker::partitioned | protocols::parts::broker::partitioned: { Partition, card, group, locks,
        log, message, partitioner, sequences, server }
    protocols::components::broker::partitioned::group | protocols::parts::broker::partitioned::group: { Group, Phase,
        Refusal }
    protocols::components::broker::partitioned::group::Phase: { Completing, Preparing, Stable }
    protocols::components::broker::partitioned::group::Refusal: { IllegalGeneration, Rebalancing, UnknownMember }
    protocols::components::broker::partitioned::locks | protocols::parts::broker::partitioned::locks: { LASTS, Locks,
        RENEWED, SESSION, TRUSTED }
    protocols::components::broker::partitioned::log | protocols::parts::broker::partitioned::log |
        protocols::transactions::two_phase_commit::log: { Log, Record }
    protocols::components::broker::partitioned::log::Record: { Append, Generation, Offset, Partitions }
    protocols::components::broker::partitioned::message | protocols::parts::broker::partitioned::message: { Message,
        Session }
    protocols::components::broker::partitioned::message::Message: { Assigned, Commit, Deliver, Heartbeat, Join, Lock,
        Locked, Metadata, OutOfSequence, Produce, Refused, Stored, Unlock }
    protocols::components::broker::partitioned::partitioner | protocols::parts::broker::partitioned::partitioner: {
        Partitioner }
    protocols::components::broker::partitioned::partitioner::Partitioner: { Crc32, Murmur2 }
    protocols::components::broker::partitioned::sequences | protocols::parts::broker::partitioned::sequences: {
        Admission, Batch, REMEMBERED, Sequences }
    protocols::components::broker::partitioned::sequences::Admission: { Append, Duplicate, OldEpoch, OutOfOrder }
    protocols::components::broker::partitioned::server | protocols::parts::broker::partitioned::server: { GROW, Owners,
        Ownership, Server, Setup }
    protocols::components::broker::partitioned::server::Ownership: { Generations, Locks }
    protocols::components::broker::server | protocols::components::memcached::server |
        protocols::components::redis::server | protocols::locks::components::zookeeper::server |
        protocols::parts::broker::server | protocols::parts::memcached::server | protocols::parts::redis::server |
        protocols::parts::zookeeper::server: { Server, Setup }
    protocols::components::broker::show | protocols::parts::broker::show: { half_mailboxes, mailboxes }
    protocols::components::consensus | protocols::parts::consensus: { Change, Counter, Members, Number, Refusal,
        Request, Tally, Voters, cards, client, counter, history, is_server, majority, measures, members, number,
        parameters, requests, server, voters, write_once }
    protocols::components::consensus::Change: { Learn, Leave, Vote }
    protocols::components::consensus::Refusal: { AlreadyJoint, NoVoters, NotJoint, SeveralVoters }
    protocols::components::consensus::Tally: { Lost, Pending, Won }
    protocols::components::consensus::cards | protocols::parts::consensus::cards: { COUNTER, Clients, client_title,
        configuration_text, heartbeat_label, request_label, response_label, server_numbers, snapshot_cell,
        waiting_band }
    protocols::components::consensus::client | protocols::parts::consensus::client: { ANSWERED, Answer, Answers, Asks,
        Client, ClientMessages, LINEARIZABLE, Response, Setup, after_election, answered, linearizable, narrate }
    protocols::components::consensus::client::Response: { Elsewhere, Value }
    protocols::components::consensus::counter | protocols::parts::consensus::counter: { Counter, Request }
    protocols::components::consensus::history | protocols::parts::consensus::history: { TITLE, client, explained,
        history }
    protocols::components::consensus::measures | protocols::parts::consensus::measures: { costs, measures, timeline,
        without_leader }
    protocols::components::consensus::members | protocols::parts::consensus::members: { Change, Members, Refusal, TERM,
        arguments, custom_fault, intervention }
    protocols::components::consensus::number | protocols::parts::consensus::number: { Number }
    protocols::components::consensus::parameters | protocols::parts::consensus::parameters: { FSYNC, INTERVAL, LATENCY,
        PATIENCE, TIMEOUT, disk, members, slow_disk }
    protocols::components::consensus::requests | protocols::parts::consensus::requests: { Asked, TrackedRequest,
        recorded, requests, steps_until }
    protocols::components::consensus::voters | protocols::parts::consensus::voters: { Tally, Voters, count, nodes,
        numbered, set }
    protocols::components::consensus::write_once | protocols::parts::consensus::write_once: { WriteOnce }
    protocols::components::leading | protocols::parts::leading: { Leading, lease_expiry, running_lease,
        with_leader_band }
    protocols::components::load | protocols::parts::load: { Pool, Rate, Traffic, Worker, arrivals }
    protocols::components::memcached | protocols::parts::memcached: { Command, Memcached, RELATIVE_SECONDS_MAX,
        RUN_START_UNIX_SECONDS, Reply, message, meta, server, terms }
    protocols::components::memcached::Command: { Add, Cas, Delete, DeleteUnique, Get, Gets, Set }
    protocols::components::memcached::Reply: { Deleted, Exists, Miss, NotFound, NotStored, Stored, Value,
        ValueWithUnique }
    protocols::components::memcached::message | protocols::parts::memcached::message: { Message }
    protocols::components::memcached::message::Message: { Answer, Ask }
    protocols::components::memcached::meta | protocols::parts::memcached::meta: { Command, Lease, Reply }
    protocols::components::memcached::meta::Command: { Delete, Get, Invalidate, Set }
    protocols::components::memcached::meta::Lease: { Taken, Won }
    protocols::components::memcached::meta::Reply: { Done, Exists, Miss, NotFound, Value }
    protocols::components::memcached::terms | protocols::locks::components::zookeeper::terms |
        protocols::parts::memcached::terms | protocols::parts::zookeeper::terms: { ALL }
    protocols::components::partition | protocols::parts::partition: { MAJORITY_SERVED, measures, timeline }
    protocols::components::redis | protocols::parts::redis: { Command, Entry, Executed, Failure, Keys, Reply, Value,
        log, message, script, server, terms }
    protocols::components::redis::Command: { Del, Eval, Exists, Get, Hdel, Hexists, Hget, Hgetall, Hincrby, Hset, Incr,
        Pexpire, Pttl, Publish, Set, Subscribe, Unsubscribe, Wait }
    protocols::components::redis::Failure: { InvalidExpireTime, NoReplicas, NotAnInteger, OutOfMemory, Overflow,
        ReadOnly, WrongType }
    protocols::components::redis::Reply: { Failed, Fields, Integer, Nil, Ok, Text }
    protocols::components::redis::Value: { Hash, Text }
    protocols::components::redis::log | protocols::parts::redis::log: { AppendOnlyFile, Persistence, Record }
    protocols::components::redis::log::Persistence: { Always, EverySecond, None, WhenItComes }
    protocols::components::redis::log::Record: { Delete, Load, Put }
    protocols::components::redis::message::Message: { Answer, Ask, Changed, Everything, Follow, HowFar, Promoted,
        Published, Synchronise, ThisFar }
    protocols::components::redis::message::Timer: { ComeBack, Fsync, Reconnect, Report, Waited }
    protocols::components::redis::script | protocols::parts::redis::script: { FREED, Script }
    protocols::components::redis::script::Script: { DeleteIfMine, Enter, ExpireIfMine, Leave, Renew, SetWithFence }
    protocols::components::redis::terms | protocols::parts::redis::terms: { APPEND_DELETE, APPEND_LOAD, APPEND_PUT,
        COME_BACK, DEL, ERROR, EVAL_LOCK, EVAL_RENEW, EVAL_UNLOCK, EVICT, EXISTS, FIELDS, FOLLOW, FSYNC, FULL_SYNC, GET,
        HGETALL, HOW_FAR, HSET, INTEGER, NIL, OK, PEXPIRE, PROMOTED, PSYNC, PUBLISHED, RECONNECT, REPLICATE, REPORT,
        SET, SUBSCRIBE, TEXT, THIS_FAR, UNSUBSCRIBE, WAIT, WAITED }
    protocols::components::store | protocols::parts::store: { Answer, Commit, Log, Message, PRUNE, Query, Response, Row,
        Server, Tables, Write, unread }
    protocols::components::store::Message: { Answer, Ask, Follow, Logged }
    protocols::components::store::Query: { Get, Scan, Transact }
    protocols::components::store::Response: { Committed, Found, Missing, RolledBack, Rows }
    protocols::components::store::Write: { Delete, Insert, Put, PutIfBelow, Update }
    protocols::components::timing | protocols::parts::timing: { FSYNC, LATENCY, LATENCY_MODEL, LatencyModel, clock }
    protocols::components::timing::LatencyModel: { Fixed, LongTailed, Uniform }
    protocols::consensus: { PROTOCOLS, comparison, leaders, multi_paxos, paxos, raft }
    protocols::consensus::comparison: { CONSENSUS }
    protocols::consensus::leaders: { LEADERS }
    protocols::consensus::multi_paxos: { MultiPaxos, groups, log, message, server, settings }
    protocols::consensus::multi_paxos::groups: { Groups }
    protocols::consensus::multi_paxos::log: { Command, Disk, Proposal, Record, Reports, Snapshot }
    protocols::consensus::multi_paxos::log::Command: { Add, Members, Nothing, Read }
    protocols::consensus::multi_paxos::log::Record: { Promised, Proposal, State }
    protocols::consensus::multi_paxos::message::Message: { Accept, Accepted, Add, Elsewhere, Following, Heartbeat,
        Prepare, Promise, Read, Refuse, Snapshot, Value }
    protocols::consensus::multi_paxos::message::Timer: { Beat, Election, Next, Patience }
    protocols::consensus::multi_paxos::server: { Candidacy, Leadership, Server, ServerState, Standing }
    protocols::consensus::multi_paxos::server::ServerState: { Candidate, Follower, Leader }
    protocols::consensus::multi_paxos::settings: { CLIENTS_MAX, Mistake, Reads, SERVERS_MAX, Settings }
    protocols::consensus::multi_paxos::settings::Mistake: { AcceptedForgotten, ChangeAtOnce, ChosenNotReported,
        CountsItselfAlways, NewCommandsFirst, None, NothingPrepared, NoticeWithoutNumber, OldNumberKept,
        OneSlotPrepared, OutOfOrder, OwnReportOnly, PromiseForgotten, ReportsIgnored, SessionsNotKept }
    protocols::consensus::multi_paxos::settings::Reads: { Lease, Local, Log, Majority }
    protocols::consensus::paxos: { Paxos, acceptor, message, properties, proposer, rules, settings }
    protocols::consensus::paxos::acceptor: { Acceptor, Record }
    protocols::consensus::paxos::acceptor::Record: { Promised, Proposal }
    protocols::consensus::paxos::message::Message: { Accept, Accepted, Chosen, Prepare, Promise, Refuse }
    protocols::consensus::paxos::message::Timer: { AskAgain, NewRound }
    protocols::consensus::paxos::properties: { PROPERTIES, accepted_in, claim, property, recovered }
    protocols::consensus::paxos::properties::claim | protocols::consensus::paxos::properties::property: { ANNOUNCED,
        CHOSEN, HIGHEST, LINEARIZABLE, ONE_PER_NUMBER, ONE_VALUE, PROMISES, PROPOSED, SAFE }
    protocols::consensus::paxos::proposer: { LastRound, Proposer, Record, Stage }
    protocols::consensus::paxos::proposer::Record: { Round }
    protocols::consensus::paxos::proposer::Stage: { Knows, Prepares, Proposes, Waits }
    protocols::consensus::paxos::rules: { AcceptanceLog, AcceptorState, Book, Kept, Number, Proposal, Value,
        value_to_propose }
    protocols::consensus::paxos::rules::Value: { Garbled, X, Y, Z }
    protocols::consensus::paxos::settings: { Mistake, Quorums, Retry, Settings }
    protocols::consensus::paxos::settings::Mistake: { AnyAnswer, AnyValue, CountByValue, Forget, Half, IgnorePromise,
        LowPromise, None, OwnValue, PrepareWithValue, ReuseNumber }
    protocols::consensus::paxos::settings::Quorums: { Majority, ThreeAndTwo }
    protocols::consensus::paxos::settings::Retry: { AtOnce, OneLeader, RandomWait }
    protocols::consensus::raft: { Raft, log, message, progress, server, settings }
    protocols::consensus::raft::log: { Command, Disk, Entry, EntryId, Log, Record, Snapshot }
    protocols::consensus::raft::log::Command: { Add, Members, Nothing, Read }
    protocols::consensus::raft::log::Record: { Entries, State, Term }
    protocols::consensus::raft::message: { Append, Message, Timer }
    protocols::consensus::raft::message::Message: { Add, Append, Appended, AskIndex, Elsewhere, Heartbeat, Index, Lead,
        PreVote, PreVoted, Read, Refused, Snapshot, Value, Vote, Voted }
    protocols::consensus::raft::message::Timer: { Beat, Election, HandOver, Next, Patience }
    protocols::consensus::raft::progress: { Progress, Sending }
    protocols::consensus::raft::progress::Sending: { Probe, Stream }
    protocols::consensus::raft::server: { Follower, Leadership, RaftState, Server, Standing, committed, is_as_new,
        is_up_to_date }
    protocols::consensus::raft::server::RaftState: { Candidate, Follower, Leader, PreCandidate }
    protocols::consensus::raft::settings: { ChangeOfMembers, Logs, Mistake, PreVote, Reads, SERVERS_MAX, Settings }
    protocols::consensus::raft::settings::ChangeOfMembers: { AtOnce, Joint, OneByOne }
    protocols::consensus::raft::settings::Logs: { Empty, Figure7 }
    protocols::consensus::raft::settings::Mistake: { AnswerBeforeFsync, CommitsOwnLast, ConfirmsAll, ConfirmsOwnLast,
        ConflictingLogKept, CountsItselfEarly, CutsAlways, HalfIsEnough, LastTermOnly, LeaseAfterHandOver, LengthOnly,
        LogsNotCompared, NeverGoesBack, None, OldAnswersCounted, OldLeaderHeard, OldPreVotesDropped, OldRefusalsHeeded,
        OldVotesCounted, OlderTermsCounted, PreviousNotChecked, ReadsTooEarly, RefusalConfirms, StrictlyNewer, TermLost,
        TimerRestarted, UnionIsEnough, VoteForgotten, VoteKept, VoteNotOnDisk, VotesTwice }
    protocols::consensus::raft::settings::PreVote: { LogsOnly, Off, On }
    protocols::consensus::raft::settings::Reads: { Lease, Local, Log, ReadIndex }
    protocols::content: { has_parameter, has_property }
    protocols::definition: { Definition, chosen_terms, count, joined }
    protocols::disk: { CUSTOM_FAULTS, INTERVENTIONS, custom_fault, intervention }
    protocols::entry: { Change, Claims, Entry, Expectation, Expectations, Expected, PropertyGroup, ScenarioSpec,
        Suggestion, suggest }
    protocols::entry::Change: { Fault, Instead, Parameter, Protocol }
    protocols::limits: { limits_of }
    protocols::locks: { PROTOCOLS, comparison, components, memcached_lock, redis_lock, redlock, zookeeper_lock }
    protocols::locks::comparison: { LOCKS }
    protocols::locks::components: { locking, zookeeper }
    protocols::locks::components::locking | protocols::parts::locking: { CLIENTS_MAX, CLIENT_NAMES, Held, Hold,
        PROPERTIES, Probe, Woken, cards, claim, client, clock, counter, labels, leases, measures, message, name,
        narration, parameters, properties, property, queue, recipe, redis_cards, redis_key, resource, scenarios, stage,
        terms, topology }
    protocols::locks::components::locking::cards | protocols::parts::locking::cards: { Grant, cards, key_server,
        lock_band }
    protocols::locks::components::locking::claim | protocols::locks::components::locking::property |
        protocols::parts::locking::claim | protocols::parts::locking::property: { CONTENDED, FIRST_COME, FREED, HERD,
        NO_STALE_WRITE, ONE_HOLDER, ONE_WOKEN, OVERTAKEN, OWNER_RELEASES, SERVED }
    protocols::locks::components::locking::client | protocols::parts::locking::client: { ATTEMPTS_MAX, Client, Turn,
        first_number }
    protocols::locks::components::locking::counter | protocols::parts::locking::counter: { Counter, Drawn, Last,
        Message }
    protocols::locks::components::locking::counter::Message: { Draw, Token }
    protocols::locks::components::locking::labels | protocols::parts::locking::labels: { ServiceLabel, explained, label,
        owner }
    protocols::locks::components::locking::leases | protocols::parts::locking::leases: { Ends }
    protocols::locks::components::locking::measures | protocols::parts::locking::measures: { measures }
    protocols::locks::components::locking::message::Message: { Counter, Resource, Service }
    protocols::locks::components::locking::message::Timer: { Common, Own }
    protocols::locks::components::locking::narration | protocols::parts::locking::narration: { Event }
    protocols::locks::components::locking::parameters | protocols::parts::locking::parameters: { AFTER_TOKEN,
        APPEND_ONLY, CLIENTS, FENCING_BY_COUNTER, FSYNC, HANG, LATENCY, LEASE_END, RELEASE_BY_SCRIPT, RETRY, THINK,
        TURNS, WORK, hang }
    protocols::locks::components::locking::queue | protocols::parts::locking::queue: { Entry, due, grants, lease, panel,
        waits_on, witnessed }
    protocols::locks::components::locking::recipe | protocols::parts::locking::recipe: { Load, Progress, Recipe }
    protocols::locks::components::locking::recipe::Progress: { Free, GivenUp, Granted, Lost, Nothing, Queued, Refused,
        Released, Resumed, Suspended }
    protocols::locks::components::locking::redis_cards | protocols::parts::locking::redis_cards: { card, grant, keys,
        label }
    protocols::locks::components::locking::redis_key | protocols::parts::locking::redis_key: { LOCK, acquire, held,
        lease_end, milliseconds, owner, release, renew, renewed_after, whose }
    protocols::locks::components::locking::resource | protocols::parts::locking::resource: { Contents, Message,
        Resource, Written }
    protocols::locks::components::locking::resource::Message: { Accepted, Refused, Write }
    protocols::locks::components::locking::scenarios | protocols::parts::locking::scenarios: { ACCEPTED, CRASHED_HOLDER,
        CRASH_THE_HOLDER, DRAWN_LATE, FENCE, FENCED, FREED_BY_LEASE, IN_ORDER, LATE_BUT_FIRST, LOG_ALWAYS, NOT_STOPPED,
        NO_HOLDER_DIES, PAUSED_HOLDER, PAUSE_THE_HOLDER, SLEEPS, TWO_HOLDERS, UNFENCED, usual }
    protocols::locks::components::locking::stage | protocols::parts::locking::stage: { Holding, Stage, Timer, Until }
    protocols::locks::components::locking::stage::Stage: { Asking, Done, Drawing, Holding, LookingAgain, Releasing,
        Thinking, Waiting }
    protocols::locks::components::locking::stage::Timer: { LeaseEnd, Redraw, Resend, Retry, Want, Work }
    protocols::locks::components::locking::terms | protocols::parts::locking::terms: { ASKING, COUNTER, RESOURCE, RETRY,
        TOLD }
    protocols::locks::components::locking::topology | protocols::parts::locking::topology: { position, topology }
    protocols::locks::components::zookeeper | protocols::parts::zookeeper: { Answer, CreateMode, Error, Event,
        EventKind, INIT_LIMIT_TICKS, Request, Response, SESSION_TICKS_MAX, SESSION_TICKS_MIN, SYNC_LIMIT_TICKS,
        SessionId, Stat, TICK, Zxid, client, ensemble, log, message, name, parent, sequence, server, sessions, terms,
        tree, watches }
    protocols::locks::components::zookeeper::Error: { BadArguments, BadVersion, ConnectionLoss, NoChildrenForEphemerals,
        NoNode, NodeExists, NotEmpty, SessionExpired, SessionMoved }
    protocols::locks::components::zookeeper::EventKind: { ChildrenChanged, Created, DataChanged, Deleted }
    protocols::locks::components::zookeeper::Request: { Close, Create, Delete, Exists, GetChildren, GetData, SetData,
        Sync }
    protocols::locks::components::zookeeper::Response: { Children, Created, Data, Done, Stat }
    protocols::locks::components::zookeeper::client | protocols::parts::zookeeper::client: { Client, ClientEvent, Heard,
        Timer }
    protocols::locks::components::zookeeper::client::ClientEvent: { Answer, Connected, Event, Expired, Suspended }
    protocols::locks::components::zookeeper::client::Timer: { Ping, Reconnect, Silence }
    protocols::locks::components::zookeeper::ensemble | protocols::parts::zookeeper::ensemble: { FINALIZE_WAIT,
        Follower, Following, JOIN_AGAIN, Leading, Looking, Phase, Place, REPEAT_MAX, ServerState, Stage }
    protocols::locks::components::zookeeper::ensemble::Phase: { Broadcast, Discovery, Gathering, Synchronisation }
    protocols::locks::components::zookeeper::ensemble::ServerState: { Following, Leading, Looking }
    protocols::locks::components::zookeeper::ensemble::Stage: { Asked, Loaded, Loading, Promised }
    protocols::locks::components::zookeeper::log | protocols::parts::zookeeper::log: { Record, Stored }
    protocols::locks::components::zookeeper::log::Record: { Lead, Load, Promise, Transaction }
    protocols::locks::components::zookeeper::message | protocols::parts::zookeeper::message: { Between, FromClient,
        Message, Origin, PeerMessage, Proposal, Timer, ToClient, Vote }
    protocols::locks::components::zookeeper::message::FromClient: { Ask, Connect, Ping, Renew }
    protocols::locks::components::zookeeper::message::Message: { Between, FromClient, ToClient }
    protocols::locks::components::zookeeper::message::PeerMessage: { Accepted, Commit, Follow, Forward, Heartbeat,
        Loaded, NewEpoch, NewLeader, Open, Promised, Propose, Revalidate, Touched, UpToDate, Valid, Vote }
    protocols::locks::components::zookeeper::message::Timer: { Elected, Expiry, HalfTick, Join, Vote }
    protocols::locks::components::zookeeper::message::ToClient: { Closed, Connected, Expired, Happened, Pong, Reply }
    protocols::locks::components::zookeeper::sessions | protocols::parts::zookeeper::sessions: { Sessions }
    protocols::locks::components::zookeeper::tree | protocols::parts::zookeeper::tree: { Applied, Change, Touch, Tree,
        ZnodeChange }
    protocols::locks::components::zookeeper::tree::Change: { CloseSession, Create, Delete, Nothing, OpenSession, Refuse,
        SetData }
    protocols::locks::components::zookeeper::tree::ZnodeChange: { Created, Deleted, Set }
    protocols::locks::components::zookeeper::watches | protocols::parts::zookeeper::watches: { Watched, Watches,
        left_by }
    protocols::locks::components::zookeeper::watches::Watched: { Absence, Children, Data }
    protocols::locks::memcached_lock: { MemcachedLock, recipe, servers, settings }
    protocols::locks::memcached_lock::recipe: { AddState, Adding, Message, Timer }
    protocols::locks::memcached_lock::recipe::Timer: { Reply }
    protocols::locks::memcached_lock::servers: { Servers }
    protocols::locks::memcached_lock::settings: { LOCK, Release, SERVERS_MAX, Settings }
    protocols::locks::memcached_lock::settings::Release: { Always, Cas, MetaDelete }
    protocols::locks::redis_lock: { RedisLock, recipe, settings }
    protocols::locks::redis_lock::recipe: { Message, SingleInstance, Timer }
    protocols::locks::redis_lock::recipe::Timer: { RenewRetry, Reply, Watchdog }
    protocols::locks::redis_lock::settings: { CHANNEL, COUNTER, Settings }
    protocols::locks::redlock: { RedLock, recipe, round, settings }
    protocols::locks::redlock::recipe: { Majority, Message, Timer }
    protocols::locks::redlock::recipe::Timer: { Extend, Reply }
    protocols::locks::redlock::round: { Round }
    protocols::locks::redlock::settings: { MASTERS_MAX, Settings }
    protocols::locks::zookeeper_lock: { ZooKeeperLock, recipe, settings }
    protocols::locks::zookeeper_lock::recipe: { Message, Queueing, Timer, Watched }
    protocols::locks::zookeeper_lock::settings: { Ensemble, LOCK, Settings, in_order }
    protocols::locks::zookeeper_lock::settings::Ensemble: { Five, One, Three }
    protocols::parameter: { BadValue, Choice, Choices, Parameter, ParameterKind, Value, Values }
    protocols::parts: { Carries, NoTimer, Word, atomic_commitment, balancing, broker, business, carries, causality,
        consensus, crc16, database, eventual, flexible, leading, load, locking, memcached, messaging, order_cards,
        orders, partition, ranges, redis, register, store, timing, zookeeper }
    protocols::parts::atomic_commitment | protocols::transactions::components::atomic_commitment: { CLIENT, COORDINATOR,
        NAMES, PARTICIPANTS_MAX, PROPERTIES, Probe, cards, claim, monitors, name, narration, nodes, parameters,
        participant, participant_number, participants, properties, property, title }
    protocols::parts::atomic_commitment::cards | protocols::transactions::components::atomic_commitment::cards: { Vote,
        database_card, node_cards, sites }
    protocols::parts::atomic_commitment::claim | protocols::parts::atomic_commitment::property |
        protocols::transactions::components::atomic_commitment::claim |
        protocols::transactions::components::atomic_commitment::property: { ABORT_HAS_A_REASON, AGREEMENT,
        ALL_VOTED_YES, ANSWERED, CONSERVED, ENDS_WELL, FORGETTING, IRREVOCABLE, LOCKS, NOBODY_IN_DOUBT }
    protocols::parts::atomic_commitment::monitors | protocols::transactions::components::atomic_commitment::monitors: {
        AbortHasAReason, Agreement, AllVotedYes, Answered, Conserved, Forgetting, Irrevocable, Locks, NobodyInDoubt,
        Watch, monitor }
    protocols::parts::atomic_commitment::narration | protocols::transactions::components::atomic_commitment::narration:
        { OPENING, ack_received, client_timed_out, decision_resent, last_ack_received, result_received }
    protocols::parts::atomic_commitment::parameters |
        protocols::transactions::components::atomic_commitment::parameters: { ANSWER_TIMEOUT, AT_ONCE, FSYNC, LATENCY,
        LATENCY_MODEL, LatencyModel, ORDERS, PARTICIPANTS, REFUSE, ROWS, Refuser, TRANSACTION, is_participant, too_few }
    protocols::parts::business | protocols::transactions::components::business: { Business, DATABASES_MAX, Order,
        PRICE_YUAN, ROWS_MAX, Site, UNITS_MAX }
    protocols::parts::causality | protocols::replication::components::causality: { Dot, Order, Siblings, VersionVector }
    protocols::parts::crc16 | protocols::scaling::resharding::crc16: { crc16 }
    protocols::parts::database | protocols::transactions::components::database: { Change, Database, Image, Record,
        Resumed, RowNumber, Schema, Standing, Stored, Transaction, TransactionState, Writing }
    protocols::parts::eventual | protocols::parts::flexible | protocols::transactions::components::eventual: { Account,
        Books, Elsewhere, InTransit, Levels, Operation, Posting, Probe, Reader, ServiceRows, Site, Written,
        all_or_nothing, answered, barrier, barrier_journal, books, cards, claim, conserved, fence, intermediate,
        never_below_zero, no_effect_twice, no_late_effect, no_lost_update, nothing_reserved, one_way, panel, parameters,
        property, service_name, service_rows, undoes_what_was_done }
    protocols::parts::eventual::barrier | protocols::parts::flexible::barrier |
        protocols::transactions::components::eventual::barrier: { Barrier, BarrierDecision, Passage, Row }
    protocols::parts::eventual::books | protocols::parts::eventual::service_rows | protocols::parts::flexible::books |
        protocols::parts::flexible::service_rows | protocols::transactions::components::eventual::books |
        protocols::transactions::components::eventual::service_rows: { Anomaly, Books, Levels, Operation, Posting,
        ServiceRows, Written }
    protocols::parts::eventual::cards | protocols::parts::flexible::cards |
        protocols::transactions::components::eventual::cards: { ServiceBooks, ServiceData }
    protocols::parts::eventual::claim | protocols::parts::eventual::property | protocols::parts::flexible::claim |
        protocols::parts::flexible::property | protocols::transactions::components::eventual::claim |
        protocols::transactions::components::eventual::property: { ALL_OR_NOTHING, ANSWERED, CONSERVED, INTERMEDIATE,
        NEVER_BELOW_ZERO, NOTHING_RESERVED, NO_EFFECT_TWICE, NO_LATE_EFFECT, NO_LOST_UPDATE, ONE_WAY,
        UNDOES_WHAT_WAS_DONE }
    protocols::parts::eventual::fence | protocols::parts::flexible::fence |
        protocols::transactions::components::eventual::fence: { Answer, Response, Status, Verdict, decide }
    protocols::parts::eventual::parameters | protocols::parts::flexible::parameters |
        protocols::transactions::components::eventual::parameters: { BACK_OFF, CALL_TIMEOUT, REFUSE, RETRY, SERVICES,
        pause, too_few }
    protocols::parts::messaging | protocols::transactions::components::messaging: { CLIENT, DATABASES, Event, Probe,
        RECEIVER, Refuser, SENDER, Service, business, cards, claim, client, committed_first, consumer, in_hands,
        narration, parameters, property, show, tables, words }
    protocols::parts::messaging::cards | protocols::transactions::components::messaging::cards: { Committed,
        broker_card, broker_label, client_label, consumer_label, duplicate, event_label, receiver_card, sender_card }
    protocols::parts::messaging::claim | protocols::parts::messaging::property |
        protocols::transactions::components::messaging::claim |
        protocols::transactions::components::messaging::property: { COMMITTED_FIRST, ENDS_WELL, IN_HANDS }
    protocols::parts::messaging::client | protocols::transactions::components::messaging::client: { AnswerTimeout,
        Client, Message, Setup }
    protocols::parts::messaging::consumer | protocols::transactions::components::messaging::consumer: { Inbox, Message,
        Mistake, Receiver, Refusal, Row, Setup, half_remembered }
    protocols::parts::messaging::narration | protocols::transactions::components::messaging::narration: { arrives,
        at_broker, fault_at_receiver, narrate, receiver_is_back, result, strike_at_receiver }
    protocols::parts::messaging::parameters | protocols::transactions::components::messaging::parameters: {
        ANSWER_TIMEOUT, AT_ONCE, CLEAN, FSYNC, LATENCY, LATENCY_MODEL, LatencyModel, ON_REFUSAL, ORDERS, REDELIVER,
        REFUSE, ROWS, TIME_MAX, is_receiver, mistakes }
    protocols::parts::messaging::show | protocols::transactions::components::messaging::show: { Look, NodeAccess, Place,
        ServiceNode, inbox, ledger }
    protocols::parts::messaging::tables | protocols::transactions::components::messaging::tables: { Desk, Record,
        Tables, VolatileState }
    protocols::parts::order_cards | protocols::transactions::components::order_cards: { Progress, acks, applied,
        decision, flagged, joined, listed, order_name, qualified, votes, without_effect }
    protocols::parts::orders | protocols::transactions::components::orders: { Orders, Tally }
    protocols::parts::ranges | protocols::transactions::components::ranges: { Ranges }
    protocols::parts::register | protocols::replication::components::register: { CarriesRegister, Client, Keeps, Load,
        Message, Plan, Planned, Session, Setup, Timer, Verb, When, WriteOrder, calls, cards, history, measures, narrate,
        properties, timeline }
    protocols::parts::register::calls | protocols::replication::components::register::calls: { Call, Event, Open, Reply,
        calls, events, listed }
    protocols::parts::register::cards | protocols::replication::components::register::cards: { Clients, KEY, LOST_WRITE,
        assignment, label, named, request_label, value_band }
    protocols::parts::register::properties | protocols::replication::components::register::properties: { AVAILABLE,
        LINEARIZABLE, MONOTONIC_READS, READ_YOUR_WRITES, available, linearizable, monotonic_reads, read_your_writes }
    protocols::placement: { Arc, Evenness, Hashing, Keys, Lookup, Moved, Placement, Points, Share }
    protocols::prelude: { About, Argument, ArgumentKind, ArrowLabel, Assumptions, Backlog, Band, BandKind, Believer,
        Bucket, Card, Change, Choice, Choices, Claim, Claims, Clocks, Condition, ConditionKind, ConservedSum,
        Contradiction, CustomFault, DURATION_MAX, Database, Definition, Diskless, Distribution, Durable, Effect, Entry,
        EntryState, Epoch, EventContext, Expectation, Expectations, Expected, Expiry, Explained, Face, Family,
        FieldValue, Figure, GrantState, HashRing, History, Holder, Icon, IndexRecord, Instant, Intervention, Journal,
        Judgement, Lease, Ledger, Letter, Load, Loads, LocalTime, LockMark, LockState, LogCell, LogEntry, Logs,
        MachineState, Mailbox, Mailboxes, MessageLabel, Moment, Monitor, MonitorOutput, Mood, Named, NodeId, NodeSpec,
        NodeStatus, Operation, Outcome, Outstanding, Owner, Panel, Parameter, Place, Position, ProgramMarks, Property,
        PropertyGroup, PropertyKind, PropertySpec, Protocol, Queue, QueuedMessage, Quorum, QuorumOn, RecordAccess,
        Records, Reserved, ResourceWrite, Role, Row, RowState, Says, ScenarioSpec, Serialize, ServerGrant, ServerLog,
        ServerRole, Service, Setting, ShardRows, Shards, Span, StaleHolder, Standing, StatusKind, StepKind, Subject,
        Suggestion, SumPart, TableIndex, Tables, Term, Text, TimeWindow, TimedRequest, Timeline, Tone, Topology,
        TransactionLane, Turn, View, Waiter, WaitsOn, WallTime, World, WriterStatus, always, choice, chosen_terms,
        either, eventually, literal, look, mistakes, node, number, off, on, process, say, settings, sometimes, suggest,
        term, terms, time, unless, watching, word, wrong }
    protocols::protocol: { Argument, ArgumentKind, ArrowLabel, BeginsCharting, CustomFault, EventContext, Family,
        Intervention, Moment, Protocol, Reading, ShownBy, Term, running, term }
    protocols::protocol::ArrowLabel: { Routine, WithSubject, WithValue, Word }
    protocols::references: { Piece, Reference, TextSpan, all, pieces, spans }
    protocols::replication: { PROTOCOLS, comparison, components, leader_follower, merging_replicas,
        partitioned_register, quorum_store }
    protocols::replication::comparison: { CAP, STORES }
    protocols::replication::components: { causality, register }
    protocols::replication::components::causality::Order: { After, Before, Concurrent, Equal }
    protocols::replication::components::register::Message: { Done, Error, Refused, Request, Value }
    protocols::replication::components::register::Plan: { Load, Script }
    protocols::replication::components::register::Timer: { Next, Timeout }
    protocols::replication::components::register::Verb: { Delete, Read, Write }
    protocols::replication::components::register::When: { After, At, AtIfWriteTimedOut }
    protocols::replication::components::register::calls::Event: { Called, Ended, Started }
    protocols::replication::components::register::calls::Reply: { Done, Error, Found, Refused, TimedOut }
    protocols::replication::leader_follower: { LeaderFollower, follower, leader, log, measures, message, monitor, plans,
        properties, routing, server, settings }
    protocols::replication::leader_follower::log: { Disk, FIRST_TERM, Log, LogPosition, Record, Write, covers }
    protocols::replication::leader_follower::log::Record: { Entry, Rewind, Term }
    protocols::replication::leader_follower::measures | protocols::replication::partitioned_register::measures |
        protocols::replication::quorum_store::measures: { lost }
    protocols::replication::leader_follower::message: { ClientMessage, Message, Request, Session, Timer }
    protocols::replication::leader_follower::message::Message: { Applied, Client, Follow, Heartbeat, Lease, Log,
        PassBack, PassOn, Poll, Position, Promote, Received, Subscribe }
    protocols::replication::leader_follower::message::Timer: { Apply, Beat, ReadWait, Reconnect, Served, Silence,
        WaitLimit }
    protocols::replication::leader_follower::monitor: { FailoverMonitor }
    protocols::replication::leader_follower::plans: { Clients, length, plan }
    protocols::replication::leader_follower::plans::Clients: { Crowd, Edit, Insert, Load, ReadLater, Reload, TwoReads,
        TwoWriters, TwoWrites, Witness }
    protocols::replication::leader_follower::properties::claim |
        protocols::replication::leader_follower::properties::property: { AVAILABLE, COPIES_EQUAL, LINEARIZABLE,
        MONOTONIC_READS, ONE_LEADER, READS_KEPT, READ_YOUR_WRITES, WRITES_KEPT }
    protocols::replication::leader_follower::server: { LARGE_WRITE, REPORT, Server }
    protocols::replication::leader_follower::settings: { Failover, Mistake, Reads, Settings, SyncMode, Way }
    protocols::replication::leader_follower::settings::Failover: { Fenced, Off, Unfenced }
    protocols::replication::leader_follower::settings::Mistake: { DoneOnSend, None, PromoteQuickest,
        ReceivedBeforeFsync, TermInMemory, UnorderedApply }
    protocols::replication::leader_follower::settings::Reads: { Any, Leader, LeaderAfterWrite, Sticky, Wait }
    protocols::replication::leader_follower::settings::SyncMode: { AfterCommit, AfterSync, Applied, Asynchronous }
    protocols::replication::merging_replicas: { MergingReplicas, history, message, plans, properties, replica, settings,
        state, value }
    protocols::replication::merging_replicas::history: { DottedUpdate, History, Made }
    protocols::replication::merging_replicas::message: { Cause, Message, Record, Snapshot, Timer }
    protocols::replication::merging_replicas::message::Cause: { Blank, Merge, Update }
    protocols::replication::merging_replicas::message::Message: { Ack, Operation, State, StateBack }
    protocols::replication::merging_replicas::message::Timer: { Round, User }
    protocols::replication::merging_replicas::plans: { Plan }
    protocols::replication::merging_replicas::plans::Plan: { Bought, Evening, Like, Likes, Milk, Rename, Sell, Year }
    protocols::replication::merging_replicas::properties: { PROPERTIES, claim, concerns, property }
    protocols::replication::merging_replicas::properties::claim |
        protocols::replication::merging_replicas::properties::property: { ADD_WINS, ARRIVES, CONVERGES, EXACT,
        IDEMPOTENT, NOTHING_LOST, NOT_OVERSOLD, STAYS_REMOVED }
    protocols::replication::merging_replicas::replica: { Disk, Replica }
    protocols::replication::merging_replicas::settings: { Merge, Mistake, NAMES, Settings, Spread, identity_name,
        next_identity }
    protocols::replication::merging_replicas::settings::Merge: { KeepAll, LastWrite, Shares, TwoPhase }
    protocols::replication::merging_replicas::settings::Mistake: { None, SameIdentity, SumOnMerge, Union }
    protocols::replication::merging_replicas::settings::Spread: { Gossip, Operations, States }
    protocols::replication::merging_replicas::state: { Counter, Stamped, State }
    protocols::replication::merging_replicas::state::State: { AddWins, LastWrite, Likes, Names, Stock, TwoPhase, Union }
    protocols::replication::merging_replicas::value: { Item, Name, Object, STOCK, Update, Value, set_of }
    protocols::replication::merging_replicas::value::Item: { Bread, Eggs, Milk }
    protocols::replication::merging_replicas::value::Object: { Likes, List, Name, Stock }
    protocols::replication::merging_replicas::value::Update: { Add, Like, Remove, Rename, Restock, Sell }
    protocols::replication::merging_replicas::value::Value: { Likes, List, Names, Stock }
    protocols::replication::partitioned_register: { PartitionedRegister, leader, lease, local, majority, measures,
        message, properties, replica, settings }
    protocols::replication::partitioned_register::leader | protocols::replication::partitioned_register::lease |
        protocols::replication::partitioned_register::local | protocols::replication::partitioned_register::majority: {
        Server }
    protocols::replication::partitioned_register::message: { Message, Request, Timer }
    protocols::replication::partitioned_register::message::Message: { Accepted, Answer, Ask, CatchUp, Client, Elect,
        Forward, Have, Replicate, Store, Stored, Superseded, Update, Vote }
    protocols::replication::partitioned_register::message::Timer: { LeaseEnds, Patience, Reconnect, Suspect }
    protocols::replication::partitioned_register::properties: { CONVERGED, NOTHING_LOST, PROPERTIES }
    protocols::replication::partitioned_register::replica: { Content, Disk, Record, Replica, Tag, Version, newer, tag,
        values }
    protocols::replication::partitioned_register::replica::Record: { Copy, Epoch }
    protocols::replication::partitioned_register::settings: { C1, Clients, Mistake, Quorums, S1, S2, Settings, Strategy,
        Way, server_name }
    protocols::replication::partitioned_register::settings::Clients: { BothWrite, Load, ReadLater, ReadMeanwhile,
        WriteAtOnce, WriteLater }
    protocols::replication::partitioned_register::settings::Mistake: { Cache, EarlyAnswer, NoLease, NoWriter, None,
        Reachable }
    protocols::replication::partitioned_register::settings::Quorums: { Majority, ReadAll, WriteAll }
    protocols::replication::partitioned_register::settings::Strategy: { LastWrite, Leader, Lease, Majority, OneCopy,
        Versions, WriteBack }
    protocols::replication::quorum_store: { QuorumStore, delays, disk, measures, message, plans, properties, server,
        settings, versions }
    protocols::replication::quorum_store::delays: { Delays, Mixture, published }
    protocols::replication::quorum_store::delays::Delays: { LinkedInDisk, LinkedInSsd, Plain, Yammer }
    protocols::replication::quorum_store::disk: { Change, Disk, Hint, Record }
    protocols::replication::quorum_store::disk::Change: { Emptied, HintRemoved, Hinted, Purged, Stored }
    protocols::replication::quorum_store::message: { ClientMessage, Message, RequestId, Ticket, Timer }
    protocols::replication::quorum_store::message::Message: { Ack, Client, Copy, Fetch, Hint, Repair, StandIn, Store,
        Taken, Up }
    protocols::replication::quorum_store::message::Timer: { AntiEntropy, HandOff, Purge, Silence, Transit }
    protocols::replication::quorum_store::plans: { Clients, JOINED }
    protocols::replication::quorum_store::plans::Clients: { Cart, Delete, Join, Load, Staleness, TwoReads, TwoWriters,
        TwoWrites, WriteRead }
    protocols::replication::quorum_store::properties::claim |
        protocols::replication::quorum_store::properties::property: { CONVERGED, FRESH, KEPT, NO_HINTS, STAYS_DELETED }
    protocols::replication::quorum_store::server: { Asker, LOSE_DISK, PendingRequest, RUN_REPAIR, Server, hints, reads,
        writes }
    protocols::replication::quorum_store::server::reads: { Read, Stage }
    protocols::replication::quorum_store::server::reads::Stage: { Collecting, Comparing, WritingBack }
    protocols::replication::quorum_store::server::writes: { Write }
    protocols::replication::quorum_store::settings: { Mistake, ReadRepair, Settings }
    protocols::replication::quorum_store::settings::Mistake: { FirstSibling, NoTombstone, None, OnlyW, PendingIgnored,
        RestampedHint, TimestampDigest }
    protocols::replication::quorum_store::settings::ReadRepair: { After, Before, None }
    protocols::replication::quorum_store::versions: { Cell, Versions }
    protocols::replication::quorum_store::versions::Versions: { Concurrent, Last, Nothing }
    protocols::requests: { PROTOCOLS, comparison, idempotent_request, ordered_requests }
    protocols::requests::comparison: { IDEMPOTENCY, ORDERING }
    protocols::requests::idempotent_request: { IdempotentRequest, client, instance, message, properties, provider,
        settings, strategy, tables, way }
    protocols::requests::idempotent_request::client: { Belief, Client }
    protocols::requests::idempotent_request::client::Belief: { Paid, Rejected, TurnedAway, Unknown, Unpaid, Waiting }
    protocols::requests::idempotent_request::instance: { Instance, SWEEP, THROW }
    protocols::requests::idempotent_request::message: { Call, Message, Receipt, Reply, Request, Timer, Verb }
    protocols::requests::idempotent_request::message::Message: { Collect, Collected, Redis, Reply, Request, Store }
    protocols::requests::idempotent_request::message::Reply: { Closed, Duplicate, Failed, InProgress, Invalid, Mismatch,
        NotFound, Paid }
    protocols::requests::idempotent_request::message::Timer: { BackOff, Timeout }
    protocols::requests::idempotent_request::message::Verb: { Close, Pay, Query }
    protocols::requests::idempotent_request::properties: { PROPERTIES, charges_at, claim, property, times_charged }
    protocols::requests::idempotent_request::properties::claim |
        protocols::requests::idempotent_request::properties::property: { NOT_LOCKED_OUT, ONCE, OWN_RECEIPT,
        PAID_IS_TRUE, RIGHT_AMOUNT, SAME_ANSWER, UNPAID_IS_TRUE }
    protocols::requests::idempotent_request::provider: { Booking, Provider }
    protocols::requests::idempotent_request::settings: { Errors, Mistake, OnTimeout, Plan, Settings }
    protocols::requests::idempotent_request::settings::Errors: { Forgotten, Resumed, Stored }
    protocols::requests::idempotent_request::settings::Mistake: { KeyAfterError, KeyPerAttempt, NoFingerprint, NoReply,
        None, ReleaseAny, SharedKeys }
    protocols::requests::idempotent_request::settings::OnTimeout: { QueryAndClose, QueryAndGiveUp, QueryAndRetry,
        Retry }
    protocols::requests::idempotent_request::settings::Plan: { DoubleClick, NoAmount, NoKey, OneClick, OtherAmount,
        TwoCustomers }
    protocols::requests::idempotent_request::strategy | protocols::requests::idempotent_request::way: { Step, Strategy,
        Way }
    protocols::requests::idempotent_request::strategy::Step: { CallProvider, Charge, CheckToken, Claim, ClaimInRedis,
        DeleteToken, Finish, FinishAndCharge, Insert, InsertAndCharge, Look, ReadFromRedis, Recall, Record, Release,
        ReleaseInRedis, Remember, Scan, StoreInRedis, TakeOver }
    protocols::requests::idempotent_request::strategy::Strategy: { ChargeFirst, Fenced, Lease, LookFirst, Memory,
        ProviderKey, RedisClaim, RedisProvider, RowFirst, TokenFirst, TokenLast, Transaction }
    protocols::requests::idempotent_request::tables: { Key, Payment, Row, State, Store, charges, face, initial, status }
    protocols::requests::idempotent_request::tables::Key: { Payment, Token }
    protocols::requests::idempotent_request::tables::Row: { Charge, Payment, Token }
    protocols::requests::idempotent_request::tables::State: { Claimed, Done, Released }
    protocols::requests::ordered_requests: { OrderedRequests, client, instance, message, properties, router, settings,
        tables }
    protocols::requests::ordered_requests::instance: { Instance, JOIN, workers }
    protocols::requests::ordered_requests::instance::workers: { Job, Origin, Phase, Workers }
    protocols::requests::ordered_requests::instance::workers::Phase: { Ended, Locking, Queued, SetAside, Suspended,
        Working, Writing }
    protocols::requests::ordered_requests::message: { Action, BrokerMessage, Call, ClientTimer, Message, Step, Timer }
    protocols::requests::ordered_requests::message::Action: { Delete, Insert, Update }
    protocols::requests::ordered_requests::message::ClientTimer: { Next, Resend }
    protocols::requests::ordered_requests::message::Message: { Accepted, Broker, Do, Done, Redis, Register, Store }
    protocols::requests::ordered_requests::message::Timer: { Report, Retry, Work }
    protocols::requests::ordered_requests::properties::claim |
        protocols::requests::ordered_requests::properties::property: { ALL_APPLIED, ENDS_RIGHT, IN_ORDER, ONE_AT_A_TIME,
        OTHERS_GO_ON }
    protocols::requests::ordered_requests::router: { Router }
    protocols::requests::ordered_requests::settings: { CLIENT, FAILING_ORDER, FRONT, Failing, Guard, INSTANCE_NAMES,
        Mistake, OnFailure, PARTITIONS_MAX, Settings, Strategy, Way, instance, place }
    protocols::requests::ordered_requests::settings::Failing: { Always, Never, Once }
    protocols::requests::ordered_requests::settings::Guard: { Generation, None, Sequence, Version }
    protocols::requests::ordered_requests::settings::Mistake: { CommitHighest, None, TwoPartitioners }
    protocols::requests::ordered_requests::settings::OnFailure: { Requeue, Skip, Wait }
    protocols::requests::ordered_requests::settings::Strategy: { Any, Hash, HashQueue, Lock, LockedQueue, Partitions }
    protocols::requests::ordered_requests::tables: { Key, Row, Store, applied, is_early, writes }
    protocols::requests::ordered_requests::tables::Key: { Fence, Order }
    protocols::requests::ordered_requests::tables::Row: { Fence, Order }
    protocols::scaling: { PROTOCOLS, peak_shaving, resharding, search_index, service_chain, unique_ids }
    protocols::scaling::peak_shaving: { PeakShaving, broker, buyers, comparison, database, gate, message, properties,
        redis, settings, tables }
    protocols::scaling::peak_shaving::broker: { Broker, QueueLog, QueueRecord, Queued }
    protocols::scaling::peak_shaving::broker::QueueRecord: { Enqueued, Removed }
    protocols::scaling::peak_shaving::buyers: { Buyers }
    protocols::scaling::peak_shaving::database: { EXPIRE, Job, OrderDatabase, PAY, RECONCILE }
    protocols::scaling::peak_shaving::gate: { Gate }
    protocols::scaling::peak_shaving::message: { Decision, Message, Offset, Reply, RequestId, Ticket, Timer }
    protocols::scaling::peak_shaving::message::Decision: { Duplicate, Expired, NoStock, Ordered }
    protocols::scaling::peak_shaving::message::Message: { Ack, Answer, Buy, Decided, Decrement, Get, Marked, NewMaster,
        NoneLeft, Order, Publish, PutBack, Queued, Rejected, Replicate, Reset, SomeLeft, Subscribe, Take, Taken }
    protocols::scaling::peak_shaving::message::Reply: { Accepted, Bought, Busy, Closed, Failed, Repeated, SoldOut }
    protocols::scaling::peak_shaving::message::Timer: { Arrival, Close, GiveUp, Redeliver, Retry, Unlock, Update }
    protocols::scaling::peak_shaving::properties::claim | protocols::scaling::peak_shaving::properties::property: {
        ANSWERED, BOUGHT_IS_TRUE, COUNTS_AGREE, IN_TIME, LAST_PIECES_FOUND, LAST_UNITS_FOUND, NOT_LOST, NOT_OVERRUN,
        NOT_OVERSOLD, ONE_EACH, PAID_STAYS, PUT_BACK_ONCE }
    protocols::scaling::peak_shaving::redis: { FAIL_OVER, Redis }
    protocols::scaling::peak_shaving::settings: { BUYERS, Chance, FIRST_MASTER, FSYNC, GATE, Mistake, Policy, REPLICA,
        Settings, Strategy, Update, Way }
    protocols::scaling::peak_shaving::settings::Chance: { Arrivals, Both, Nothing }
    protocols::scaling::peak_shaving::settings::Mistake: { AckFirst, BoughtAtOnce, CloseBlindly, NoUniqueKey, None,
        PutBackBlindly, TwoCommands }
    protocols::scaling::peak_shaving::settings::Policy: { DropLate, DropOldest, NewestFirst, OldestFirst }
    protocols::scaling::peak_shaving::settings::Strategy: { BoundedQueue, Direct, InAdvance, Queue }
    protocols::scaling::peak_shaving::settings::Update: { Conditional, ReadThenWrite, Unchecked }
    protocols::scaling::peak_shaving::tables: { Order, OrderKey, Tables, Transaction, share }
    protocols::scaling::peak_shaving::tables::Transaction: { Closure, Payment, Refusal, Sale, Stocked }
    protocols::scaling::resharding: { Resharding, client, comparison, crc16, message, mover, placement, properties,
        queries, settings, shard, slots, store }
    protocols::scaling::resharding::message: { Call, Message, Order, Reply, Report, Request, Round, Scanned, Tail,
        Timer, Verb }
    protocols::scaling::resharding::message::Message: { Found, Order, Query, Reply, Report, Request, Table }
    protocols::scaling::resharding::message::Order: { Compare, Copy, Follow, Forget, Importing, Load, Migrating, Resume,
        Stop, Switch }
    protocols::scaling::resharding::message::Reply: { Ask, Moved, Row, Written, ZeroRows }
    protocols::scaling::resharding::message::Report: { Done, Listed, Log, Rows, Stopped }
    protocols::scaling::resharding::message::Round: { Ask, Forget, Load }
    protocols::scaling::resharding::message::Timer: { Limit, Next, Rest, Retry, Timeout, Transfer }
    protocols::scaling::resharding::message::Verb: { Delete, Read, SecondWrite, Update }
    protocols::scaling::resharding::mover: { Checkpoint, Mover, Progress, Stage }
    protocols::scaling::resharding::mover::Stage: { Assign, Compare, Copy, Done, Follow, Import, Migrate, Rest, Stop,
        Switch, Undo }
    protocols::scaling::resharding::placement: { Epoch, Layout }
    protocols::scaling::resharding::properties::claim | protocols::scaling::resharding::properties::property: {
        NO_STEP_BACK, ONE_WRITER, ROWS_INTACT, SHORT_WAIT, STAYS_DELETED, UNIQUE_IDS }
    protocols::scaling::resharding::queries: { Analyst, Found, Query, answer, counts, respond }
    protocols::scaling::resharding::queries::Found: { Counts, CrossSlot, Rows }
    protocols::scaling::resharding::queries::Query: { Both, Count, First, Insert, List }
    protocols::scaling::resharding::settings: { Back, Check, Mistake, Placement, Settings, ShardKey, Strategy, Way,
        Work }
    protocols::scaling::resharding::settings::Back: { Never, WithLog, WithoutLog }
    protocols::scaling::resharding::settings::Check: { BothWays, None, OldRows }
    protocols::scaling::resharding::settings::Mistake: { LogFromEnd, None, RepairLate, SwitchEarly, Unchecked }
    protocols::scaling::resharding::settings::Placement: { Modulo, Ring, Slots }
    protocols::scaling::resharding::settings::ShardKey: { Id, Seller, Shop }
    protocols::scaling::resharding::settings::Strategy: { Log, Newer, Slots, Stop, Update, Upsert }
    protocols::scaling::resharding::settings::Work: { Count, Delete, Insert, List, Mixed, Nothing, Page, Steady, Twice,
        TwoEdits, TwoKeys, Update }
    protocols::scaling::resharding::shard: { Shard }
    protocols::scaling::resharding::slots: { Route, Slot, hashed_part, owner, slot }
    protocols::scaling::resharding::slots::Route: { Ask, Hold, Moved, Serve }
    protocols::scaling::resharding::slots::Slot: { At, ImportingFrom, MigratingTo, Own }
    protocols::scaling::resharding::store: { Accepted, Key, Manner, Record, Row, RowChange, Store, WriteMode }
    protocols::scaling::resharding::store::Record: { Carried, Commit, Inserted, Locked, ReadOnly, Routing, SlotsOpen }
    protocols::scaling::resharding::store::WriteMode: { IfAbsentOrNewer, IfPresent, Overwrite }
    protocols::scaling::search_index: { SearchIndex, application, follower, index, master, message, plans, properties,
        settings, shard, tables }
    protocols::scaling::search_index::application: { Application, RECONCILE }
    protocols::scaling::search_index::follower: { ATTEMPTS_MAX, Checkpoint, Follower, SKIP }
    protocols::scaling::search_index::index: { Disk, Index, Record }
    protocols::scaling::search_index::index::Record: { Operation, Routing }
    protocols::scaling::search_index::master: { FAIL_OVER, Master, Routing }
    protocols::scaling::search_index::message: { Call, Message, Reply, Request, Statement, Timer, version }
    protocols::scaling::search_index::message::Message: { FailReplica, Replicate, Replicated, Reply, Request, Routing,
        StaleTerm, Store, WhoLeads }
    protocols::scaling::search_index::message::Reply: { Conflict, Document, Hits, Written }
    protocols::scaling::search_index::message::Request: { Fetch, Search, Write }
    protocols::scaling::search_index::message::Statement: { Commit, List, Page, Scan }
    protocols::scaling::search_index::message::Timer: { Next, Reconnect, Refresh, Replica, SyncTranslog, Timeout }
    protocols::scaling::search_index::plans: { Action, Plan }
    protocols::scaling::search_index::plans::Action: { Edit, EditInVain, Fetch, Load, OpenPage, Script, Search }
    protocols::scaling::search_index::plans::Plan: { Burst, Change, ChangeAndLook, Delete, PriceAndStock, Rebuild,
        Rename, Rollback, SaveAndLook, Script, TwoChanges }
    protocols::scaling::search_index::properties: { PROPERTIES, claim, history, property, routing }
    protocols::scaling::search_index::properties::claim | protocols::scaling::search_index::properties::property: {
        AGREES, COMMITTED, FINDS, FRESH, KEPT, NO_DIRTY_READ, STAYS_DELETED }
    protocols::scaling::search_index::settings: { APPLICATION, DATABASE, Mistake, Refresh, Settings, Strategy, Versions,
        Way }
    protocols::scaling::search_index::settings::Mistake: { Alone, BareDelete, ConflictFails, None, Partial, Seconds }
    protocols::scaling::search_index::settings::Refresh: { Forced, Interval, Off, WaitFor }
    protocols::scaling::search_index::settings::Strategy: { IndexFirst, Log, Outbox, TwoWrites }
    protocols::scaling::search_index::settings::Versions: { External, ExternalGte, None }
    protocols::scaling::search_index::shard: { Body, Condition, Content, Operation, Shard, Stamp }
    protocols::scaling::search_index::shard::Body: { Delete, Fields, Mark, Whole }
    protocols::scaling::search_index::shard::Condition: { External, ExternalGte, Internal, None, Unchanged }
    protocols::scaling::search_index::shard::Content: { Deleted, Document, Marked }
    protocols::scaling::search_index::tables: { Category, Change, Document, Edit, Key, Product, Products, Row, Store }
    protocols::scaling::search_index::tables::Category: { Mobiles, Phones }
    protocols::scaling::search_index::tables::Change: { Delete, Put }
    protocols::scaling::search_index::tables::Edit: { Delete, Rename, Save }
    protocols::scaling::search_index::tables::Key: { Category, Product }
    protocols::scaling::search_index::tables::Row: { Category, Outbox, Product }
    protocols::scaling::service_chain: { ServiceChain, guards, message, properties, service, settings, store, users }
    protocols::scaling::service_chain::guards: { Breaker, Budget, OPEN_FOR, WINDOW }
    protocols::scaling::service_chain::guards::Breaker: { Closed, HalfOpen, Open }
    protocols::scaling::service_chain::message: { Answer, Call, CallId, Deadline, Message, Origin, Response, Ticket,
        Timer }
    protocols::scaling::service_chain::message::Deadline: { At, Within }
    protocols::scaling::service_chain::message::Message: { BreakerOpen, Call, Error, Late, Overloaded, Reply }
    protocols::scaling::service_chain::message::Response: { BreakerOpen, Error, Late, Overloaded, Reply }
    protocols::scaling::service_chain::message::Timer: { BackOff, Click, Done, TimeOut, WellAgain }
    protocols::scaling::service_chain::properties: { PROPERTIES, claim, owed_to_users, property }
    protocols::scaling::service_chain::properties::claim | protocols::scaling::service_chain::properties::property: {
        ANSWERED, BREAKER_PROBES, CONTAINED, FEW_CALLS, GOODPUT, NO_WASTE, ONE_ORDER, RECOVERS }
    protocols::scaling::service_chain::service: { Job, Service }
    protocols::scaling::service_chain::settings: { Breakers, FIRST_SERVICE, LATENCY, Mistake, ROUND_TRIP, Retries,
        SecondPath, Settings, USERS }
    protocols::scaling::service_chain::settings::Breakers: { Off, On, PerShard }
    protocols::scaling::service_chain::settings::Mistake: { CountRefusals, NoLimit, None, RetryOverloaded, WallClock }
    protocols::scaling::service_chain::settings::Retries: { Budget, Everywhere, First }
    protocols::scaling::service_chain::settings::SecondPath: { None, Service, Shard, SharedStore }
    protocols::scaling::service_chain::store: { FAIL, STALL, Store, StoreFault, Trouble }
    protocols::scaling::service_chain::store::StoreFault: { Failing, Stalled }
    protocols::scaling::service_chain::users: { Users }
    protocols::scaling::unique_ids: { UniqueIds, client, database, generator, id, message, properties, random, registry,
        segments, settings, shards, snowflake }
    protocols::scaling::unique_ids::database: { Advanced, Counter, Database, Disk }
    protocols::scaling::unique_ids::generator: { ADDRESSES, Disk, Generator, Record, Wait, configured_worker }
    protocols::scaling::unique_ids::generator::Record: { Limit, Worker }
    protocols::scaling::unique_ids::generator::Wait: { Limit, Millisecond, Sleep }
    protocols::scaling::unique_ids::id: { Id }
    protocols::scaling::unique_ids::id::Id: { Counted, Random, Snowflake }
    protocols::scaling::unique_ids::message: { Message, Reason, Timer }
    protocols::scaling::unique_ids::message::Message: { Issued, Next, Refused, Register, Report, Reserve, Segment,
        Worker }
    protocols::scaling::unique_ids::message::Reason: { ClockBehind, NoSegment, StartFailed }
    protocols::scaling::unique_ids::message::Timer: { Clock, Order, Reporting, SegmentWait, Timeout }
    protocols::scaling::unique_ids::properties: { PROPERTIES, claim, competitors_guess, property }
    protocols::scaling::unique_ids::properties::claim | protocols::scaling::unique_ids::properties::property: {
        DISCREET, EVEN, EXACT, GROWING, IN_TIME, ORDERED, ROUGHLY_ORDERED, UNIQUE }
    protocols::scaling::unique_ids::random: { RandomGenerator }
    protocols::scaling::unique_ids::registry: { Registration, Registrations, Registry }
    protocols::scaling::unique_ids::segments: { SegmentGenerator, next_length }
    protocols::scaling::unique_ids::settings: { FIRST_REQUEST, Format, Mistake, SEGMENT_MAX, Settings, Strategy, Way }
    protocols::scaling::unique_ids::settings::Format: { Integer, JsonNumber, JsonString }
    protocols::scaling::unique_ids::settings::Mistake: { AddressByte, CopiedWorker, None, ResetSequence, WrapAround }
    protocols::scaling::unique_ids::settings::Strategy: { Leaf, Random, Segments, Sequence, Snowflake, Steps }
    protocols::scaling::unique_ids::shards: { CHECKED_FROM_MEAN, JUDGED_FROM_MEAN, Spread, expected_fullest }
    protocols::scaling::unique_ids::snowflake: { EPOCH, IdFields, Millisecond, Next, Parts, SEQUENCES, Snowflake }
    protocols::scaling::unique_ids::snowflake::Next: { Id, Outwait, Refuse, Sleep }
    protocols::sessions: { PROTOCOLS, comparison, web_session }
    protocols::sessions::comparison: { SESSIONS }
    protocols::sessions::web_session: { WebSession, balancer, browser, message, properties, server, session, settings }
    protocols::sessions::web_session::balancer: { Balancer }
    protocols::sessions::web_session::browser: { Browser, LoginState, Standing }
    protocols::sessions::web_session::browser::LoginState: { LoggedIn, LoggedOut, LoggingIn, LoggingOut }
    protocols::sessions::web_session::message: { Action, Answer, Ask, Click, HttpRequest, HttpResponse, Located,
        Message, Page, Peer, ServerTimer, SetCookie }
    protocols::sessions::web_session::message::Action: { Add, LogIn, LogOut, View }
    protocols::sessions::web_session::message::Message: { Answer, Ask, Join, Leave, Peer, Store }
    protocols::sessions::web_session::message::Page: { Error, Goodbye, PleaseLogIn, Shows }
    protocols::sessions::web_session::message::Peer: { Copy, Delta, Everything, Fetch, Fetched, Gone, Stored, Transfer,
        Whereabouts }
    protocols::sessions::web_session::message::ServerTimer: { NoStore, Work }
    protocols::sessions::web_session::message::SetCookie: { Clear, Keep, Set }
    protocols::sessions::web_session::properties: { PROPERTIES, Store, claim, property }
    protocols::sessions::web_session::properties::claim | protocols::sessions::web_session::properties::property: {
        ANSWERED, KEPT, OUT_IS_OUT, OWN_ONLY, SEES, STAYS }
    protocols::sessions::web_session::server: { COMMANDS_OF_A_REQUEST, DENIED, Kept, Keys, LocalSession, Part,
        ReplicaRole, Server, key_of }
    protocols::sessions::web_session::server::ReplicaRole: { Backup, Primary }
    protocols::sessions::web_session::session: { ATTRIBUTES, ATTRIBUTE_NAMES, COOKIE_BYTES_MAX, Contents, Cookie, Holds,
        Session, SessionId, Token, USED_FIELD, USER_FIELD }
    protocols::sessions::web_session::session::Holds: { Identifier, Token }
    protocols::sessions::web_session::settings: { AppendOnly, BALANCER, CLICKS_MAX, FOREIGN_FROM, Keeping, LogOut,
        Mistake, NUMBERS_OF_A_USER, REQUESTS_MAX, Routing, SERVERS_MAX, SERVER_NAMES, STANDBY_MAX, STORE, Settings,
        Storage, TABS_MAX, USERS_MAX, USER_NAMES, is_foreign, user_of }
    protocols::sessions::web_session::settings::AppendOnly: { Always, EverySecond, Off }
    protocols::sessions::web_session::settings::LogOut: { After, Never, WhileLoading }
    protocols::sessions::web_session::settings::Mistake: { ChangesInPlace, ClearsCookieOnly, DropsOldKey, NoSignature,
        None }
    protocols::sessions::web_session::settings::Routing: { Cookie, IpHash, RoundRobin }
    protocols::sessions::web_session::settings::Storage: { Above, AllToAll, Backup, Container, Memory, Token }
    protocols::setting: { DURATION_MAX, Number, Read, Setting, Settings, choice, either, mistakes, number, off, on,
        time, unless, word, wrong }
    protocols::subjects: { Group, SCENARIO_COUNT, SHOP, SUBJECTS, Subject, numbered, subject_of }
    protocols::systems: { PROTOCOLS, aws_2025, circuit_breaker, cloudflare_2017, cloudflare_2020, database_gap_locks,
        database_isolation, database_locks, database_unpaid_orders, github_2018, gitlab_2017, kafka_consumer,
        kafka_replication, openai_2023, rate_limiter, redis_sentinel, seata_at, service_registry, slack_2022,
        twilio_2013, zab }
    protocols::systems::aws_2025 | protocols::systems::circuit_breaker | protocols::systems::cloudflare_2017 |
        protocols::systems::cloudflare_2020 | protocols::systems::database_gap_locks |
        protocols::systems::database_isolation | protocols::systems::database_locks |
        protocols::systems::database_unpaid_orders | protocols::systems::github_2018 | protocols::systems::gitlab_2017 |
        protocols::systems::kafka_consumer | protocols::systems::kafka_replication | protocols::systems::openai_2023 |
        protocols::systems::rate_limiter | protocols::systems::redis_sentinel | protocols::systems::seata_at |
        protocols::systems::service_registry | protocols::systems::slack_2022 | protocols::systems::twilio_2013 |
        protocols::systems::zab: { ENTRIES, FIRST, PROGRAM }
    protocols::topics: { Topic, topics }
    protocols::transactions: { PROTOCOLS, best_effort_notification, comparison, components, local_message_table, saga,
        tcc, three_phase_commit, transactional_message, two_phase_commit }
    protocols::transactions::best_effort_notification: { BestEffortNotification, message, notifier, properties,
        receiver, schedule, sender, settings }
    protocols::transactions::best_effort_notification::message: { Message, Notice, NotifierTimer, ReceiverTimer,
        Republish }
    protocols::transactions::best_effort_notification::message::Message: { Broker, Client, Notice }
    protocols::transactions::best_effort_notification::message::Notice: { Failure, Notify, Query, Statement, Success }
    protocols::transactions::best_effort_notification::message::NotifierTimer: { Attempt, NoAnswer }
    protocols::transactions::best_effort_notification::message::ReceiverTimer: { Reconcile, Work }
    protocols::transactions::best_effort_notification::notifier: { Notices, Notifier, Record, Row, Status }
    protocols::transactions::best_effort_notification::notifier::Status: { Confirmed, Due, GivenUp }
    protocols::transactions::best_effort_notification::properties: { PROPERTIES, SCHEDULE, TOLD_OR_GIVEN_UP }
    protocols::transactions::best_effort_notification::receiver: { Receiver }
    protocols::transactions::best_effort_notification::schedule: { Schedule }
    protocols::transactions::best_effort_notification::schedule::Schedule: { Alipay, WeChatPay, WeChatPayV2 }
    protocols::transactions::best_effort_notification::sender: { Orders, Row, Sender }
    protocols::transactions::best_effort_notification::sender::Row: { Committed, HandedOver, Rejected }
    protocols::transactions::best_effort_notification::settings: { BROKER, Mistake, NOTIFIER, PUBLISH_RETRY,
        RECEIVER_NODE, SENDER_NODE, Settings, TOPIC }
    protocols::transactions::best_effort_notification::settings::Mistake: { AnyAnswer, Impatient, MemoryQueue, NoNumber,
        NoSignature, None }
    protocols::transactions::comparison: { TRANSACTIONS }
    protocols::transactions::components: { atomic_commitment, business, database, eventual, messaging, order_cards,
        orders, ranges }
    protocols::transactions::components::database::Record: { Aborted, Committed, Prepared }
    protocols::transactions::components::database::TransactionState: { Deciding, Prepared, Waiting, Working }
    protocols::transactions::components::database::Writing: { Granted, Refused, Waits }
    protocols::transactions::components::eventual::Account: { Direct, Reserving }
    protocols::transactions::components::eventual::Operation: { Action, Cancel, Compensate, Confirm, Message, Try }
    protocols::transactions::components::eventual::fence::Response: { BusinessResult, DuplicateKey, False, Ok,
        RecordNotExists, True }
    protocols::transactions::components::eventual::fence::Status: { Committed, RolledBack, Suspended, Tried }
    protocols::transactions::components::eventual::service_rows::Anomaly: { BelowZero, Late, LostUpdate, Repeated,
        UndoneWithoutEffect }
    protocols::transactions::components::messaging::Refuser: { Nobody, Receiver, Sender }
    protocols::transactions::components::messaging::Service: { Receiver, Sender }
    protocols::transactions::components::messaging::client::Message: { Order, Result }
    protocols::transactions::components::messaging::consumer::Message: { Done, Notify, Refused }
    protocols::transactions::components::messaging::consumer::Mistake: { AcknowledgeFirst, InboxAfterEffect,
        InboxBeforeEffect, NoInbox, None }
    protocols::transactions::components::messaging::consumer::Refusal: { Fail, Record }
    protocols::transactions::components::messaging::consumer::Row: { Rejected, Seen }
    protocols::transactions::components::messaging::tables::Record: { Local, Row }
    protocols::transactions::local_message_table: { LocalMessageTable, message, outbox, properties, relay, sender,
        settings }
    protocols::transactions::local_message_table::message: { Message, RelayTimer, SenderTimer, Table }
    protocols::transactions::local_message_table::message::Message: { Broker, Client, Receiver, Table }
    protocols::transactions::local_message_table::message::RelayTimer: { Interval, Republish }
    protocols::transactions::local_message_table::message::SenderTimer: { Republish, Rescan, Work }
    protocols::transactions::local_message_table::message::Table: { Capture, MarkSent, Marked, Poll, Rows }
    protocols::transactions::local_message_table::outbox: { Change, Outbox, Row, RowId, Status }
    protocols::transactions::local_message_table::outbox::Change: { Again, Done, Insert, Refused, Rejected, Sent }
    protocols::transactions::local_message_table::outbox::Status: { New, Sent }
    protocols::transactions::local_message_table::properties: { IN_ORDER, OUTBOX_EMPTY, PROPERTIES }
    protocols::transactions::local_message_table::relay: { Relay }
    protocols::transactions::local_message_table::sender: { Sender }
    protocols::transactions::local_message_table::settings: { Mistake, RELAYS_MAX, Relaying, SENDER_NODE, Settings,
        TOPIC, Transport }
    protocols::transactions::local_message_table::settings::Mistake: { AcknowledgeFirst, ForgetsOrders,
        InboxAfterEffect, InboxBeforeEffect, MarkBeforeSend, NoInbox, None, OutOfOrder, SendAfterCommit,
        SendBeforeCommit, SkipGaps }
    protocols::transactions::local_message_table::settings::Relaying: { Capture, Polling }
    protocols::transactions::local_message_table::settings::Transport: { Broker, Direct }
    protocols::transactions::saga: { Saga, client, log, message, orchestrator, properties, service, settings, store }
    protocols::transactions::saga::log: { Course, Entry, Log, Record, SagaState }
    protocols::transactions::saga::log::Record: { Closed, Ended, Opened, StepDone, StepUndone, Turned }
    protocols::transactions::saga::log::SagaState: { Back, Forward, Over }
    protocols::transactions::saga::message::Message: { Action, Busy, Compensate, Compensated, Done, Failed, Finish,
        Finished, Happened, Noted, Order, Refused, Result, Text, Unwound }
    protocols::transactions::saga::message::Timer: { Answer, Global, Retry }
    protocols::transactions::saga::orchestrator: { Orchestrator }
    protocols::transactions::saga::properties: { LAST_FIRST, NO_WAY_BACK, PROPERTIES, SagaProbe, TOLD_THE_TRUTH, name }
    protocols::transactions::saga::service: { Service }
    protocols::transactions::saga::settings: { Isolation, Mistake, Settings, TextMessage }
    protocols::transactions::saga::settings::Isolation: { Commutative, Overwrite, Reread, SemanticLock }
    protocols::transactions::saga::settings::Mistake: { CompensateAfterPivot, CompensateInOrder, None }
    protocols::transactions::saga::settings::TextMessage: { Never, WhenItIsOver, WithTheFirstStep }
    protocols::transactions::saga::store: { Event, Record, Store }
    protocols::transactions::saga::store::Event: { Happened, Over, Unwound }
    protocols::transactions::saga::store::Record: { Local, Published, Spent, Unflagged }
    protocols::transactions::tcc: { TryConfirmCancel, branch, coordinator, initiator, log, message, settings, table }
    protocols::transactions::tcc::branch: { Branch }
    protocols::transactions::tcc::coordinator: { Announcing, Coordinator, Rank, SecondPhase }
    protocols::transactions::tcc::coordinator::Rank: { First, StandBy }
    protocols::transactions::tcc::initiator: { Initiator, Stage }
    protocols::transactions::tcc::initiator::Stage: { Beginning, Ending, Trying }
    protocols::transactions::tcc::log: { Entry, Log, Record }
    protocols::transactions::tcc::log::Record: { Branch, Decided, Ended, Opened }
    protocols::transactions::tcc::message::Message: { Begin, Begun, Cancel, Cancelled, Confirm, Confirmed, Failed,
        GiveUp, Refused, Register, Registered, Replicate, Replicated, Result, Submit, Tried, Try }
    protocols::transactions::tcc::message::Timer: { Call, Clean, Global, Retry, TakeOver }
    protocols::transactions::tcc::settings: { Guard, Mistake, Settings }
    protocols::transactions::tcc::settings::Guard: { Dtm, None, Reservations, Seata }
    protocols::transactions::tcc::settings::Mistake: { ActOutside, CancelAfterFailedConfirm, CleanEarly, DecideAlone,
        DecideBeforeFsync, DeleteOnDuplicate, FenceApart, None, ReplyBeforeFsync }
    protocols::transactions::tcc::table: { Record, Table }
    protocols::transactions::tcc::table::Record: { Business, Cleaned, Fence }
    protocols::transactions::three_phase_commit: { ThreePhaseCommit }
    protocols::transactions::transactional_message: { TransactionalMessage, message, producer, properties, settings,
        store }
    protocols::transactions::transactional_message::message: { Database, Message, ProducerTimer, Work }
    protocols::transactions::transactional_message::message::Database: { Execute, Executed, Query, Standing }
    protocols::transactions::transactional_message::message::Message: { Broker, Client, Database, Receiver }
    protocols::transactions::transactional_message::message::ProducerTimer: { Heartbeat, SendTimeout }
    protocols::transactions::transactional_message::producer: { Producer }
    protocols::transactions::transactional_message::properties: { HALF_HIDDEN, PROPERTIES, SETTLED }
    protocols::transactions::transactional_message::settings: { BROKER_RETRIES, Check, Flushing, HEARTBEAT, Mistake,
        PRODUCER, SEND_TIMEOUT, Settings, TOPIC }
    protocols::transactions::transactional_message::settings::Check: { Tombstone, Unknown }
    protocols::transactions::transactional_message::settings::Flushing: { BeforeReply, WhenBusy, WhenQuiet }
    protocols::transactions::transactional_message::settings::Mistake: { AbsentRollsBack, AcknowledgeFirst,
        CommitsFirst, FromMemory, InboxAfterEffect, InboxBeforeEffect, NoInbox, None, RunsAnyway, ShowsHalves }
    protocols::transactions::transactional_message::store: { Row, Store, Verdicts }
    protocols::transactions::transactional_message::store::Row: { Rejected, Tombstone }
    protocols::transactions::two_phase_commit: { TwoPhaseCommit, client, coordinator, log, message, participant,
        settings }
    protocols::transactions::two_phase_commit::coordinator: { Coordinator, Stage }
    protocols::transactions::two_phase_commit::coordinator::Stage: { Announcing, Collecting }
    protocols::transactions::two_phase_commit::log::Record: { DecidedAbort, DecidedCommit, End }
    protocols::transactions::two_phase_commit::message::Message: { Abort, Ack, BeginCommit, Commit, Heuristic, Inquire,
        No, Order, Prepare, Recover, Result, Yes }
    protocols::transactions::two_phase_commit::message::Timer: { Answer, Inquiry, LockWait, Retry, Votes }
    protocols::transactions::two_phase_commit::participant: { Participant }
    protocols::transactions::two_phase_commit::settings: { Mistake, Settings }
    protocols::transactions::two_phase_commit::settings::Mistake: { AbortAfterCommitPoint, AcknowledgeUnknown,
        CommitBeforeFsync, CommitOnMajority, None, PreparedTimeoutAbort, PreparedTimeoutCommit, ReleaseAfterVote,
        ReopenAfterAbort, ReplyBeforeFsync }
    scenario: { About, SEED_DEFAULT, Scenario, UNTIL_DEFAULT, alias, assumed, assumptions, beat, catalogue,
        comparison_table, default_search, durations, exchanges, fault_search, front, judge, key_event, link, load_test,
        lookup, many_seeds, monitors, narration, next, node_map, notation, order_search, parsing, program, replay, run,
        searched_table, settings, share, shop, side_by_side, sql, story, sweep, talk, transcript, untriggered, window,
        wire, words, work }
    scenario::alias: { parameter, resolve, standard }
    scenario::assumed: { Assumed, CLOCKS, FAULTS_MAX, in_force, with }
    scenario::assumed::Assumed: { Also, Clocks, DelayMax, Faults, PauseMax, Reliable, Stops }
    scenario::assumptions: { Breach, breach, stated, statement }
    scenario::assumptions::Breach: { ClockFails, Crashes, DiskStalls, Excluded, LongDelay, LongPause, NeverHeals,
        NeverRestarts, Pauses, TooManyFaults }
    scenario::beat | scenario::key_event: { Beat, BeatKind, KeyEvent, KeyEventKind, beats, key_events }
    scenario::catalogue: { Catalogue, FRONT_SCENARIOS, Listed }
    scenario::comparison_table | search::comparison_table: { ComparisonTable, Figure, Tabulation, failed, figure, link }
    scenario::default_search | search::default_search: { Counterexample, Coverage, ExplainedCounterexample,
        KindCoverage, Options, Outage, OutageKind, PropertyCoverage, PropertyResult, Report, Request, STEPS_DEFAULT,
        Search, Status }
    scenario::durations: { Durations }
    scenario::exchanges: { Ask, Exploring, STEPS_MAX, Search, SearchParameters }
    scenario::fault_search: { Account, Aim, Allowance, Ask, BY_ORDER, Bounds, Break, Budget, Counterexample,
        FAULTS_IN_ALL_MAX, Found, IN_ALL_DEFAULT, Kind, Progress, Question, Reach, Reached, Report, Search,
        SearchParameters, SearchRequest, SearchStatus, Standing, StopCondition, counted, grouped, in_words, kinds_of,
        memory }
    scenario::front: { BROWSE, CALL_TO_ACTION, CHECK_DESIGN, CHECK_HISTORY, CHOOSE_FILE, CLICK_HINT, COURSE,
        COURSE_FOLDER, COURSE_INVITATION, FINE_PRINT, HEADLINE, HISTORY_INVITATION, HISTORY_QUESTION, INTACT_LINK,
        INTACT_SCENARIO, INTERVIEW, INTERVIEW_FOLDER, INTERVIEW_INVITATION, LEARN, MANUAL, MANUAL_FOLDER, PITCH,
        PLAYGROUND, PLAYGROUND_INVITATION, REPLAY, SCENARIOS, SOUGHT, SOURCE, TOPICS, VARIANTS, Variant, runs_of,
        scenario_count, start, topic_count }
    scenario::judge | scenario::monitors: { Judge, RunMonitors }
    scenario::key_event::KeyEventKind: { Decision, Fault, Verdict, WaitBegins, WaitEnds }
    scenario::link: { BYTES_MAX, KEYS, Link, ParseError, Picture, Range, SECTIONS_MAX, SECTION_BYTES_MAX, Theme,
        VERSION, follows, is_invisible, is_reserved, mismatch, without_additions }
    scenario::link::Picture: { Messages, Panel }
    scenario::link::Theme: { Dark, Light }
    scenario::load_test | search::load_test: { LoadReport, LoadTest, REQUESTS_MAX }
    scenario::lookup: { Chapter, Coverage, Excerpt, Field, Hit, Indexer, Lookup, Reason, Results, language_of }
    scenario::lookup::Coverage: { Corrected, Exact, Missing, Partial, Scattered, Uncovered }
    scenario::lookup::Field: { Answer, Chapter, Choice, Description, Fault, Id, Keyword, NotModelled, Property,
        Protocol, Question, Setting }
    scenario::many_seeds: { Bar, Quantiles, SEEDS_MAX, Sampling, Spread, Survey, SweepResults, Tally, advice }
    scenario::narration: { narrate }
    scenario::next: { Before, End, Endings, Group, Next, PossibleEvent, Prospect, Trail, injected_at, struck_at }
    scenario::next::Group: { Faults, Timers, UnderWay }
    scenario::node_map: { NodeMap }
    scenario::notation: { ACTIONS, FAULTS, Notation, is_fault_key }
    scenario::order_search: { Account, Bounds, CheckRequest, Judged, OrderSearch, Question, Report, ValidatedRequest,
        Verdict, VerdictSummary, discard_results_of_limits, faults, places, shown, state_space, timer_conflict,
        verdicts, worlds }
    scenario::parsing: { InputSlice, ParseError, Piece, Read, is_near, listed, nearest }
    scenario::program: { CODE, EXAMPLES, Error, Example, ID, Location, NO_ERRORS, PATH, Specification, TEMPLATE,
        Warning, all_errors, carried, compile, compile_in, copy, marks, unreached_lines, warnings }
    scenario::program::marks: { cited_line, line, lines_at, of_errors, of_scene, row }
    scenario::replay: { Replay }
    scenario::run: { Digest, IncrementalRun, Judged, Making, NodeScene, PropertyVerdict, Run, SNAPSHOT_EVERY_EVENTS,
        Scene }
    scenario::searched_table | search::searched_table: { Cell, cells, question, request }
    scenario::settings: { non_default, parse, why_limited }
    scenario::share: { Part, Share }
    scenario::shop: { About, Assumptions, BUYERS, Data, Design, EXPLANATION, FIELDS, Field, Findings, Kind, LASTS,
        LOAD_LEGEND, Layout, Limit, Load, Outcome, PATH, Part, Price, QUESTION, Remedy, Request, SALE_BEGINS,
        SALE_LASTS, SLOTS, Saturation, Simulation, Study, Technique, TierKind, UTILISATION_TARGET_PERCENT, Usage, Visit,
        Wait, rounded, rounded_down }
    scenario::side_by_side: { Carried, Difference, LeftBehind, are_comparable, carry, first_difference,
        first_different_step, told_apart }
    scenario::sql: { scripts }
    scenario::story: { ArrowStory, BandSpan, Change, EVENTS_MAX, ExpiryMark, Note, Story }
    scenario::sweep | search::sweep: { Axis, CELL_STEPS_DEFAULT, Cell, Dimension, Grid, Outcome, Request, Sweep,
        VALUES_MAX, default_axes, default_values }
    scenario::talk: { NAME, SCENES_MAX, Scene, Talk }
    scenario::transcript: { describe_event, ending_word, loss_word, transcript, write_transcript, write_verdicts }
    scenario::untriggered: { reason, untriggered, warning }
    scenario::window: { comes_round, left_open, long_enough, longer, outlasting, outlook, plain, told,
        with_more_faults }
    scenario::wire: { Order, Report, WireRun }
    scenario::wire::Order: { Run, Scene, Stop, Work }
    scenario::wire::Report: { Ran, Refused, Scene, Worked }
    scenario::words: { Words, exactly, instant, span }
    scenario::work | worker::work: { Answer, Task, TaskResult, Work }
    scenario::work::Task: { DefaultSearch, FillTable, LoadTest, Mutate, Reach, RunSeeds, SearchFaults, SearchOrders,
        StudyShop, Sweep }
    scenario::work::TaskResult: { Checked, Explored, LoadTested, Mutated, Reached, Sampled, Searched, Studied, Swept,
        Table }
    scenario::work::Work: { DefaultSearch, FillTable, LoadTest, Mutate, Reach, RunSeeds, SearchFaults, SearchOrders,
        StudyShop, Sweep }
    search: { Search, Verdict, Verdicts, checker, comparison_table, default_search, fault_injection, follow_up,
        load_test, markdown, model_check, mutation, random_walk, searched_table, seed_sweep, share, sweep, verdicts }
    search::Verdict: { NoViolationFound, NotChecked, Verified, Violated }
    search::checker: { End, Limits, Statistics }
    search::checker::End: { Complete, Limit, Memory, States, Stopped, Work }
    search::comparison_table::Figure: { Cost, Failed, Guarantees }
    search::default_search::OutageKind: { Any, Delay, Partition, Pause }
    search::default_search::PropertyResult: { AlreadyViolated, NoViolationFound, Stopped, Undecided, Violated,
        ViolatedIfPermanent }
    search::default_search::Status: { Complete, Found, Incomplete, Searching }
    search::fault_injection: { Account, Allowance, BY_ORDER, Bounds, Break, Budget, Counterexample, FAULTS_IN_ALL_MAX,
        Found, IN_ALL_DEFAULT, Progress, Reach, Reached, Report, Search, SearchParameters, SearchRequest, SearchStatus,
        StopCondition, in_words, kinds_of, memory }
    search::fault_injection::Reached: { Breaks, NotJudged, NotYet, Stands }
    search::fault_injection::SearchStatus: { Covered, Found, OutOfMemory, OutOfRuns, Searching }
    search::fault_injection::StopCondition: { Each, First }
    search::follow_up: { merged, search }
    search::markdown: { Review }
    search::model_check: { Account, Bounds, CheckRequest, OrderSearch, Report, ValidatedRequest, Verdict,
        VerdictSummary, discard_results_of_limits, faults, places, shown, state_space, timer_conflict, verdicts,
        worlds }
    search::model_check::VerdictSummary: { Holds, NotJudged, NotSeen, Seen, Violated }
    search::mutation: { Mutation, Outcome, Report, Safeguard }
    search::mutation::Outcome: { Needed, NoDifference, Pending, Undecided, Unreached }
    search::random_walk: { Exploring, STEPS_MAX, Search, SearchParameters }
    search::seed_sweep: { Bar, Quantiles, SEEDS_MAX, Sampling, Spread, SweepResults, Tally, advice }
    search::share: { Share }
    search::sweep::Dimension: { Outage, Parameter }
    search::sweep::Outcome: { Complete, Incomplete, Pending, Refused, Untriggered, Verified, Violated }
    search::verdicts: { ASSUMPTIONS, BEYOND, Beyond, NOT_CHECKED, NOT_MODELLED, Row, Verdict, Verdicts }
    shop: { About, Assumptions, BUYERS, Data, Design, EXPLANATION, FIELDS, Field, Findings, Kind, LASTS, LOAD_LEGEND,
        Layout, Limit, Load, Outcome, PATH, Price, QUESTION, Remedy, Request, SALE_BEGINS, SALE_LASTS, SLOTS,
        Saturation, Simulation, Study, Technique, TierKind, UTILISATION_TARGET_PERCENT, Usage, Visit, Wait, rounded,
        rounded_down }
    shop::Data: { All, Goods, Orders }
    shop::Kind: { Order, OwnOrders, Page, Search }
    shop::Load: { Sale, Steady }
    shop::Request: { LatePurchase, Order, OwnOrders, PopularPage, Purchase, RarePage, Search }
    shop::Saturation: { Headroom, Near, Overloaded, Saturated }
    shop::Technique: { Balancer, Cache, Copies, Index, Queue, Shard, Split }
    shop::TierKind: { Cache, Copies, Database, Index, Queue, Servers }
    shop::Wait: { Answered, GaveUp }
    sim: { bookkeeping, calls, clock, cuts, disk, driver, fault, fault_kind, fingerprint, interned, name, network, node,
        partitions, parts, payload, random, recorder, renaming, role, schedule, show, sorted, time, topology, trace,
        untimed, world }
    sim::bookkeeping: { hashed, presence, value }
    sim::calls: { CallId, hash_call }
    sim::clock: { Clock, LocalTime, RATE_ERROR_MAX_PPM, WallTime, relative_to }
    sim::cuts | sim::partitions: { Sides, both_ways, one_way }
    sim::disk: { RESUME, STALL }
    sim::driver: { Act, Choice, Driver, Limits, Next }
    sim::driver::Next: { Act, End, Fault }
    sim::fault: { FAULTS_MAX, Fault, GROUPS_MAX, InjectionPoint, Place }
    sim::fault::Fault: { ClockJump, ClockRate, Crash, Delay, Drop, Duplicate, First, Intervention, Partition, Pause,
        PowerLoss, Restart, SlowLink }
    sim::fault::InjectionPoint: { After, At, Before }
    sim::fault_kind: { FAULTS_DEFAULT, FaultKind }
    sim::fault_kind::FaultKind: { ClockJump, ClockRate, Crash, Delay, DiskStall, Drop, Duplicate, Intervention,
        OneWayPartition, Partition, Pause, PowerLoss, Restart, SlowLink }
    sim::fingerprint: { Hasher, append_encoding, encoded, hash_into, mix, mix_within }
    sim::interned | sim::parts: { Number, Outline, Part, Scope, TIME_WORDS, nodes_of }
    sim::interned::Scope: { All, Only }
    sim::name: { Anchor, LocalName, MessageName, Moment }
    sim::name::Anchor: { Durable, Fires, Receives, Sends, Writes }
    sim::network: { NODES_MAX, Network, NodeSet }
    sim::node: { Node, Process, TimeUse, Visibility, look, process }
    sim::node::Visibility: { Fields, Nothing, Steps }
    sim::payload: { About, Named, Outcome, Payload, Subject, Tone }
    sim::payload::Outcome: { Abort, Commit }
    sim::payload::Tone: { Decision, Reply, Request }
    sim::random: { Distribution, Zipf, draw, one_of }
    sim::random::Distribution: { Exponential, Fixed, LogNormal, Pareto, Uniform }
    sim::recorder: { Recorder, Recording, Silent, Status, Watcher }
    sim::recorder::Status: { Down, Paused, Running }
    sim::renaming: { Renaming, keys, members }
    sim::role: { Diskless, Durable, Effect, NoRecord, Now, RecordOf, Records, Role, Turn }
    sim::role::Effect: { Cancel, Fsync, Send, Set, Write }
    sim::schedule: { SCHEDULE_MAX, Schedule, Scheduled, pace }
    sim::schedule::Scheduled: { Arrives, Breaks, Disconnects, Fires, Syncs }
    sim::show: { Backlog, Believer, Bucket, Condition, ConditionKind, ConservedSum, Contradiction, Database, Effect,
        EntryState, Epoch, Explained, Face, Figure, GrantState, HashRing, History, Holder, IndexRecord, Journal, Lease,
        Ledger, Letter, Load, Loads, LockMark, LockState, LogEntry, Logs, MachineState, Mailbox, Mailboxes, Mood,
        NodeStatus, Operation, Owner, Panel, Place, ProgramMarks, Queue, QueuedMessage, Quorum, QuorumOn, RecordAccess,
        Reserved, ResourceWrite, Row, RowState, ServerGrant, ServerLog, ServerRole, Service, ShardRows, Shards,
        StaleHolder, Standing, StatusKind, SumPart, TableIndex, Tables, TimeWindow, TimedRequest, Timeline,
        TransactionLane, View, Waiter, WaitsOn, WriterStatus }
    sim::show::ConditionKind: { BelievesToHold, Holds, InDoubt, Leads, WaitsForLock }
    sim::show::EntryState: { Conflicting, Decided, InMemory, OnDisk }
    sim::show::Explained: { InOrder, Not, Undecided }
    sim::show::Figure: { Bucket, Queue, States, Window }
    sim::show::GrantState: { Down, Free, To }
    sim::show::LockMark: { Exclusive, ExclusiveAndWantsToInsert, Shared, SharedAndWantsToInsert, WantsExclusive,
        WantsShared, WantsToInsert }
    sim::show::LockState: { Free, Held, Unknown }
    sim::show::Panel: { History, Ledger, Loads, Logs, Mailboxes, Program, Queue, Ring, Shards, Tables, Views }
    sim::show::QuorumOn: { Entry, Epoch }
    sim::show::RowState: { Copied, Deleted, Moved, Stale, Stays, WillMove }
    sim::show::ServerRole: { Asks, Down, Follows, Leads, Learns, Left }
    sim::show::Service: { Failed, Lost, Served }
    sim::show::StatusKind: { Busy, Decided, Holding, Idle, Waiting }
    sim::show::WaitsOn: { Nothing, Poll, Reply, Subscription, Watch }
    sim::show::WriterStatus: { Current, Overtaken, Stale }
    sim::sorted | sorted: { SortedMap, SortedSet, map_of, sort_by, sort_by_key }
    sim::time: { Instant, NoTime, Span, TICK, TIME_MAX_MICROS }
    sim::topology: { LinkSpec, NodeSpec, Position, Topology, node }
    sim::topology::Position: { Decider, Initiator, Service, Store }
    sim::trace: { Ending, EventIndex, FaultIndex, Local, LocalIndex, Loss, Message, MessageIndex, NodeId, Step,
        StepIndex, StepKind, Stretch, StretchKind, Trace }
    sim::trace::Ending: { Horizon, NodeLimit, Order, Quiescent, TooManyAtOneInstant, TooManyEvents }
    sim::trace::Loss: { ConnectionBroken, Dropped, Partitioned, ReceiverDown }
    sim::trace::StepKind: { Cancel, Deliver, Disconnected, Durable, Fire, Fsync, Heal, Lose, Send, Set, Start, Strike,
        Write }
    sim::trace::StretchKind: { Condition, Down, Paused }
    sim::untimed: { Names, TimerRule }
    sim::world: { Action, World }
    sim::world::Action: { Break, Deliver, Disconnect, Fire, Perform, Start, Sync }
    state: { Action, Announcement, Bench, Browser, Change, ComparisonHandle, EntryHandle, Frame, Move, Place,
        PlayerState, Pointing, Route, Saying, ScenarioHandle, Section, Speed, Standing, State, Theme, Unfolded, action,
        address, beginning, bench, breaking, choosing, edit, embedding, exploring, figures, frames, headline, history,
        moving, partial_run, player, playhead, presenting, program, scheduling, selection, sentence, shared, variation,
        verdict, words }
    state::Action: { Arrived, Break, Change, Choose, Compare, CompareEarlier, Design, Drag, Explore, FrontScenario, Go,
        Help, Inject, Language, Leave, Legend, Move, Obey, Open, Pause, Play, Point, Present, Preview, Reach, Redo,
        Reopen, Rerun, Restore, Say, Scale, Select, Share, Sheet, Shown, Speed, Swept, Theme, Try, Undo, Unfold, Visit }
    state::Change: { Add, Assume, Faults, Protocol, Remove, Replace, Seed, Set, Until }
    state::Move: { First, Last, Next, NextBeat, NodeAbove, NodeBelow, Previous, PreviousBeat }
    state::Route: { Comparison, Front, History, Scenario, Shop, Trouble }
    state::Section: { Charts, Compare, Events, Explore, Faults, Messages, Modelled, Parameters, Topology }
    state::Theme: { Auto, Dark, Light }
    state::action: { Action, Change, Move, Pointing }
    state::address: { CATALOGUE, FRONT, HISTORY, SEARCH, first, full_page_link, here, of, of_comparison, of_entry,
        of_scenario, open_scene, opening, to_share, visit, way_out }
    state::beginning | state::partial_run: { begin, is_begun }
    state::bench | state::player: { Bench, EARLIER_MAX, PlaybackState, PlayerState, Popover, Preview, Speed, Standing }
    state::breaking: { offers, purpose, targets, verbs }
    state::breaking::offers: { Offer, offers, read, suggested_at }
    state::breaking::purpose: { Purpose, by_effect, find_out, is_current, known, of_edit }
    state::breaking::purpose::Purpose: { Ask, Break, Compare, Fix, WhatIf }
    state::breaking::targets: { injection_points, places, selected }
    state::breaking::verbs: { DURATIONS, Verb, durations, of_sweep, verbs }
    state::choosing | state::scheduling: { Command, act, trail }
    state::edit: { Edited, edit, setting, why_disabled }
    state::embedding: { Order, has_played }
    state::embedding::Order: { Hello, Load, Pause, Play, Poster, Return, Seek, SeekEvent, Theme }
    state::exploring: { beside, command, design, fixes, inquiry, saved_run }
    state::exploring::beside | state::exploring::saved_run: { Beside, Opening, SavedRun, differences, is_new, keep,
        leave, open, open_answer }
    state::exploring::command: { Command, act, changes_nothing }
    state::exploring::command::Command: { Ask, CloseResult, CloseStrip, Compare, Hear, Keep, Lose, Open, Return,
        ShowResult, Stop }
    state::exploring::design: { own_run, without_counterexample }
    state::exploring::fixes: { Fix }
    state::exploring::inquiry: { Asked, Course, Inquiry, SearchPhase, SubmittedTask, Trigger, begin, end, hear,
        in_progress, stop, under_way }
    state::exploring::inquiry::SearchPhase: { Answered, Lost, Stopped, UnderWay }
    state::exploring::inquiry::Trigger: { DesignEdit, FaultEdit, User }
    state::figures: { amount, answering, value }
    state::frames: { Cost, Frame, Priority, WAIT_MS_MAX, Waiting }
    state::frames::Cost: { Computes, FillsFrame, Renders, Writes }
    state::frames::Priority: { Detail, Idle, Input, Picture }
    state::headline: { Headline, Line, further_failures }
    state::history: { History, Past, UndoEntry }
    state::moving | state::playhead: { after_edit, at_event, at_instant, destination, edit_notice, first_difference,
        is_beat, neighbour, news, next_beat, resting_event, resting_place, telling }
    state::player::Popover: { Swept, Verbs }
    state::presenting: { Before, Command, Presented, act, is_shown, next, show }
    state::presenting::Command: { Back, Begin, Collect, Leave, Onward, Talk }
    state::program: { error_line, error_mark, error_marks, fixed, latest_line, marks, rerun, text_of, warning_marks }
    state::scheduling::Command: { Choose, Close, Open, TakeBack }
    state::selection: { Anchor, Selection, Sweep, Target }
    state::selection::Selection: { Event, Message, Node, None, Sweep }
    state::selection::Sweep: { Across, Along }
    state::selection::Target: { Message, Node }
    state::sentence: { condition, label, node }
    state::shared: { Shared }
    state::variation: { changed_settings, heading, variation }
    state::verdict: { PropertyStatus, Standing, asked, at, at_end, changes, decided_at, fails, outcome, word }
    state::verdict::PropertyStatus: { Holds, Open, Seen, Undecided, Violated }
    state::words: { ADD, ADD_FAULT, AGAIN, ANSWER, ASK, AUTHORS_RUN, BAD_LINK, BREAK, BREAK_HINT, BREAK_SHORT,
        BREAK_WHAT, CHAPTER, CHARTS, CHECKED, CHOICES, CLOSE, COLON, COMPARE, CONTENTS, DID_NOT_APPLY, DRAW_FAULT,
        EARLIER_RUNS, EDIT_LINK, EVENTS, EXPLORE, FAULTLINE, FAULTS, FAULT_TEXT, FIND_FAILURE, FIND_FAILURE_SHORT, FIX,
        FLOW, FLOW_HINT, FOR_GOOD, FULL_SCREEN, GO_TO_VERDICT, HELP, HOLDS, HOLDS_UNTESTED, HOW_LONG, INCOMPLETE,
        INCONCLUSIVE, KEYS_HINT, LEGEND, MARKS, MEND_LINK, MODELLED, MORE_ACTIONS, MORE_FAULTS, NEAREST, NEXT_BEAT,
        NEXT_KEY_EVENT, NOTHING_CHANGES, NOTHING_TO_REDO, NOTHING_TO_UNDO, NOT_BROKEN_YET, NOT_BY_THE_END, NOT_SEEN,
        NOT_YET, NO_FAULTS, NO_MATCH, NO_VERDICT_CHANGES, OPEN_IN_FULL, OPEN_LINK, ORDER_ONLY, ORDER_ONLY_HINT,
        OTHER_LANGUAGE, OTHER_LANGUAGE_NAME, PANELS, PARAMETERS, PAUSE, PLAY, POSITION, PREVIOUS_BEAT,
        PREVIOUS_KEY_EVENT, READ, READERS_RUN, READ_TOPIC, REDO, REMOVE, REOPEN, REPLAY, RESTORED, SEARCH_OTHERWISE,
        SEARCH_SCENARIOS, SEARCH_WITHOUT_FAULTS, SEEN, SETTINGS, SHARE, SIDES, SIDE_BY_SIDE, SKIP, SOMETHING_ELSE,
        SPEED, STEP, STEP_BACK, THEME_AUTO, THEME_DARK, THEME_LIGHT, TOPOLOGY, TRANSPORT, TRUE_SCALE, TRUE_SCALE_HINT,
        UNDO, VIOLATED, WHAT_IF, WHEN, WITHOUT_FAULTS }
    text: { HAN, Language, Text, counted, grouped, say, spaced, without_gloss }
    text::Language: { English, SimplifiedChinese }
    worker: { merge, message, work }
    worker::merge: { Part, PartialResult }
    worker::message: { Order, Report, Request, Response }
    worker::message::Request: { Chapter, Course, Export, Model, Simulation }
    worker::message::Response: { Chapter, Export, Model, Ready, Simulation }
}

// The paths that were added up to commit e06c9b60.
paths! {
    check::Judgement: { Broken, Met, Pending, Unchanged }
    check::expectation::Expected: { Holds, NotSeen, NotYet, Violated }
    check::jepsen::Nil: { Nothing, Unknown }
    check::jepsen::Specification: { Counter, KeyValue, Mutex, Queue, Register, Set, Versioned }
    derived::Outcome: { Abort, Commit }
    derived::Tone: { Decision, Reply, Request }
    export::carrier: { data_url, read_any }
    picture: { live, sql, steps }
    picture::live: { Key, Shot, Sprite, Stage, figure, target_at }
    picture::live::Key: { Arcs, Item, Link, Message, Node, Routes, Subject, TimeLeft, Walls }
    picture::live::figure: { Animation, Cell, FRAME_MS, Figure, Placement, Sheet }
    picture::panel: { Subject, Topic }
    picture::panel::Topic: { Charts, Lists, Logs, Nodes, Panel }
    picture::sql: { Drawing, Headline, cycle, engine_name, figure, locks, main_steps, outcome }
    picture::steps: { Steps, Strip, figure, pair, stage }
    picture::steps::figure: { EDITED, Figure }
    picture::steps::pair: { Band, Contents, PairPicture }
    picture::steps::pair::Contents: { Heading, Rows, Subjects }
    picture::steps::stage: { SCROLL_MARGIN_PX, Stage, height, opening, pair_height, preview, suited_to }
    protocols: { annotation, sandbox }
    protocols::annotation: { Annotation, AnnotationTable, Extra, Figure, Name, Names, Show }
    protocols::annotation::Annotation: { Apart, Caption, Charts, Columns, Culprit, Detail, Digest, Fold, HideTags, Idle,
        Keep, Label, Note, Omit, Reason, Rename, Results, RowDigest, Show, SubjectAt, Title, Without }
    protocols::annotation::Extra: { Notes, Tags, Times }
    protocols::annotation::Show: { Both, Steps, Subject }
    protocols::components: { numbering }
    protocols::components::balancing::Aim: { BoundedLoad, EqualCycles, KeysStay, LeastBusy, LeastBusyByWeight,
        WeightedCycles }
    protocols::components::consensus::client: { REQUEST }
    protocols::components::consensus::client::Answer: { Elsewhere, Value }
    protocols::components::load: { level }
    protocols::components::numbering: { Numbering }
    protocols::components::store::Answer: { Committed, Found, Missing, RolledBack, Rows }
    protocols::locks::components::zookeeper::Answer: { Children, Created, Data, Done, Stat }
    protocols::locks::components::zookeeper::ensemble::Place: { Following, Leading, Looking }
    protocols::locks::components::zookeeper::message::Between: { Accepted, Commit, Follow, Forward, Heartbeat, Loaded,
        NewEpoch, NewLeader, Open, Promised, Propose, Revalidate, Touched, UpToDate, Valid, Vote }
    protocols::locks::components::zookeeper::tree::Touch: { Created, Deleted, Set }
    protocols::prelude: { Annotation, AnnotationTable, Sandbox, Show, contents }
    protocols::prelude::ArrowLabel: { Routine, WithSubject, WithValue, Word }
    protocols::prelude::ConditionKind: { BelievesToHold, Holds, InDoubt, Leads, WaitsForLock }
    protocols::prelude::Distribution: { Exponential, Fixed, LogNormal, Pareto, Uniform }
    protocols::prelude::EntryState: { Conflicting, Decided, InMemory, OnDisk }
    protocols::prelude::Explained: { InOrder, Not, Undecided }
    protocols::prelude::Figure: { Bucket, Queue, States, Window }
    protocols::prelude::GrantState: { Down, Free, To }
    protocols::prelude::LockMark: { Exclusive, ExclusiveAndWantsToInsert, Shared, SharedAndWantsToInsert,
        WantsExclusive, WantsShared, WantsToInsert }
    protocols::prelude::LockState: { Free, Held, Unknown }
    protocols::prelude::Mood: { Busy, Decided, Holding, Idle, Waiting }
    protocols::prelude::Panel: { Contents, History, Ledger, Loads, Logs, Mailboxes, Program, Queue, Ring, Shards, Stale,
        Tables, Views }
    protocols::prelude::Place: { Asks, Down, Follows, Leads, Learns, Left }
    protocols::prelude::Position: { Decider, Initiator, Service, Store }
    protocols::prelude::QuorumOn: { Entry, Epoch }
    protocols::prelude::RowState: { Copied, Deleted, Moved, Stale, Stays, WillMove }
    protocols::prelude::Service: { Failed, Lost, Served }
    protocols::prelude::Standing: { Current, Overtaken, Stale }
    protocols::prelude::StepKind: { Cancel, Deliver, Disconnected, Durable, Fire, Fsync, Heal, Lose, Send, Set, Start,
        Strike, Write }
    protocols::prelude::WaitsOn: { Nothing, Poll, Reply, Subscription, Watch }
    protocols::prelude::contents | sim::show::contents: { Form, Item, Mark, Section }
    protocols::prelude::contents::Form: { Bar, Fields, Queue, Record, Table }
    protocols::prelude::contents::Mark: { Finished, Pending, Plain, Succeeded, Value, Wrong }
    protocols::sandbox: { Command, Control, Deed, ID_SUFFIX, Sandbox, Step, Try, Wait }
    protocols::sandbox::Command: { Crash, Do, Pause }
    protocols::sandbox::Control: { Button, Menu, NamedSetting, Setting }
    protocols::sandbox::Deed: { Continue, Crash, Delay, Do, Drop, Heal, Partition, Pause, Restart }
    protocols::sandbox::Wait: { For, Message }
    protocols::scaling::resharding::store::Manner: { IfAbsentOrNewer, IfPresent, Overwrite }
    protocols::scaling::service_chain::message::Answer: { BreakerOpen, Error, Late, Overloaded, Reply }
    protocols::sessions::web_session::server::Part: { Backup, Primary }
    protocols::sessions::web_session::settings::Keeping: { Above, AllToAll, Backup, Container, Memory, Token }
    protocols::systems::aws_2025: { ANNOTATIONS }
    protocols::systems::circuit_breaker: { ANNOTATIONS }
    protocols::systems::cloudflare_2017: { ANNOTATIONS }
    protocols::systems::cloudflare_2020: { ANNOTATIONS }
    protocols::systems::database_gap_locks: { ANNOTATIONS }
    protocols::systems::database_isolation: { ANNOTATIONS }
    protocols::systems::database_locks: { ANNOTATIONS }
    protocols::systems::database_unpaid_orders: { ANNOTATIONS }
    protocols::systems::github_2018: { ANNOTATIONS }
    protocols::systems::gitlab_2017: { ANNOTATIONS }
    protocols::systems::kafka_consumer: { ANNOTATIONS }
    protocols::systems::kafka_replication: { ANNOTATIONS }
    protocols::systems::openai_2023: { ANNOTATIONS }
    protocols::systems::rate_limiter: { ANNOTATIONS }
    protocols::systems::redis_sentinel: { ANNOTATIONS }
    protocols::systems::seata_at: { ANNOTATIONS }
    protocols::systems::service_registry: { ANNOTATIONS }
    protocols::systems::slack_2022: { ANNOTATIONS }
    protocols::systems::twilio_2013: { ANNOTATIONS }
    protocols::systems::zab: { ANNOTATIONS }
    protocols::transactions::components::atomic_commitment::parameters: { STOCK }
    protocols::transactions::components::messaging::parameters: { STOCK }
    protocols::transactions::saga::log::Course: { Back, Forward, Over }
    scenario: { edits, figure_edits, figures, live, outline }
    scenario::assumptions: { free_actions, ordered_connections, stated_for_any_faults }
    scenario::beat::BeatKind: { Decision, Fault, Verdict, WaitBegins, WaitEnds }
    scenario::comparison_table::Figure: { Cost, Failed, Guarantees }
    scenario::default_search::OutageKind: { Any, Delay, Partition, Pause }
    scenario::default_search::PropertyResult: { AlreadyViolated, NoViolationFound, Stopped, Undecided, Violated,
        ViolatedIfPermanent }
    scenario::default_search::Status: { Complete, Found, Incomplete, Searching }
    scenario::edits: { Edit, carried_faults }
    scenario::exchanges: { walks }
    scenario::fault_search::Aim: { Each, First }
    scenario::fault_search::Reached: { Breaks, NotJudged, NotYet, Stands }
    scenario::fault_search::SearchStatus: { Covered, Found, OutOfMemory, OutOfRuns, Searching }
    scenario::figure_edits: { BESIDE, Change, changed, describe, encoding, text }
    scenario::figure_edits::Change: { Set, Unset }
    scenario::figure_edits::encoding: { BYTES_MAX, EDITS_MAX, NODE_NAME_MAX, TEXT_MAX, check, cleaned, decode, encode }
    scenario::figure_edits::text: { RUN, block, write }
    scenario::figures: { LOAD_EVENTS_MIN, amount, answering, named, value }
    scenario::front: { CHECK_SQL, INVITED_SANDBOX, PARTS, Part, SANDBOX, SQL_INVITATION, TOOLS, sandbox_of, stop_count }
    scenario::link: { Diagram, FIGURE_EDITS, LESSON, REVEAL }
    scenario::link::Diagram: { Live, Pair, Steps, Subject, Timeline }
    scenario::live: { Applied, Caption, Choice, Controls, Countdown, Flight, Guide, Input, Moment, Observer, Pace,
        Status, Stop, Tool, horizon, last_fault, sample, violations }
    scenario::live::Input: { Heal, Inject, Resume, Set }
    scenario::live::Status: { AtLimit, Healthy, Stuck, Violated }
    scenario::live::Tool: { Button, Menu, Select, Slider }
    scenario::live::horizon: { EVENTS_MAX, is_exhausted, is_near, run_beyond }
    scenario::lookup: { Question }
    scenario::order_search: { in_order, run }
    scenario::order_search::Judged: { Holds, NotJudged, NotSeen, Seen, Violated }
    scenario::outline: { Annotations, Arrow, Column, Draft, Effect, Ending, Fold, Handle, Leg, Lifeline, Line, Outline,
        Pair, Reason, Row, RowKind, Sheet, Side, Unapplied, titled }
    scenario::outline::Ending: { Holds, Measured, Reached, Unmet, Violated }
    scenario::outline::Leg: { Arrival, Departure, Duplicate, Whole }
    scenario::outline::Reason: { Changed, Missing, NoRow, Protected, Unpaired }
    scenario::outline::RowKind: { Fault, Fold, Local, Messages, Verdict }
    scenario::program: { PREEMPT, code_of, link_of_source }
    scenario::shop::Data: { All, Goods, Orders }
    scenario::shop::Kind: { Order, OwnOrders, Page, Search }
    scenario::shop::Load: { Sale, Steady }
    scenario::shop::Part: { Cache, Copies, Database, Index, Queue, Servers }
    scenario::shop::Request: { LatePurchase, Order, OwnOrders, PopularPage, Purchase, RarePage, Search }
    scenario::shop::Saturation: { Headroom, Near, Overloaded, Saturated }
    scenario::shop::Technique: { Balancer, Cache, Copies, Index, Queue, Shard, Split }
    scenario::shop::Wait: { Answered, GaveUp }
    scenario::side_by_side: { named_run }
    scenario::sweep::Dimension: { Outage, Parameter }
    scenario::sweep::Outcome: { Complete, Incomplete, Pending, Refused, Untriggered, Verified, Violated }
    scenario::transcript: { write_ending }
    scenario::window: { for_search }
    scenario::words: { finest_time }
    scenario::work::Answer: { Checked, Explored, LoadTested, Mutated, Reached, Sampled, Searched, Studied, Swept, Table
        }
    search: { Beyond, Counterexample, Row, brief, searchable }
    search::brief: { Brief, NextStep }
    search::brief::NextStep: { Change, SearchLonger }
    search::markdown: { step_list }
    search::model_check: { in_order, run }
    search::random_walk: { walks }
    sim: { rules }
    sim::cuts: { ALL_SHAPES_NODES_MAX, all_shapes }
    sim::partitions: { ALL_SHAPES_NODES_MAX, all_shapes }
    sim::rules: { Cut, Delivery, Route, Transit, begin_fsync, crash, is_reset_delivered }
    sim::rules::Delivery: { Arrives, Held, Lost }
    sim::rules::Route: { Connection, Datagram }
    sim::show: { contents }
    sim::show::Panel: { Contents, Stale }
    sim::sorted | sorted: { GrowingMap }
    state: { figure, live }
    state::Action: { Live, OpenFold, Picture }
    state::Change: { Figure }
    state::Place: { Comparison, Front, History, Scenario, Shop, Trouble }
    state::address: { FRONT_SANDBOX, SQL }
    state::bench::Popover: { Swept, Verbs }
    state::choosing::Command: { Choose, Close, Open, TakeBack }
    state::exploring::fixes: { FixStatus }
    state::exploring::fixes::FixStatus: { Checking, NotChecked, Partial, Survives }
    state::exploring::inquiry: { for_worker }
    state::exploring::inquiry::Course: { Answered, Lost, Stopped, UnderWay }
    state::figure: { changing, fails, pairing }
    state::figures: { LOAD_EVENTS_MIN, named }
    state::live: { Command, Playback, Toolbar, words }
    state::live::Command: { Explain, Input, Reach, Resume, StartOver, StartTry }
    state::live::words: { CANCEL, EXPLAIN, FAST_FORWARD, FREE_PLAY, LIVE, ON_CONNECTION, OPEN_SANDBOX, OPERATIONS,
        PARTITION, PICK_SIDE, PICTURE, PLAYING, RECENT_EVENTS, RESTART, SPLIT, START_OVER, START_TRY, TAP_HINT,
        TOO_LATE, TRIES, next_try }
    state::program: { edited }
    state::words: { EDIT_FIGURE, SETTINGS_USED, SIMULATED_TIME, SOURCE }
    worker::message: { SQL_PREFIX }
}

members! {
    [This: check::Monitor] This { [] cloned hash_into is_fully_hashed is_known_to_equal limit observe; }
    [This: check::chart::Charting] This { [] charts figures see settled; }
    [This: check::collapse::Observer] This { [] delivered is_well marks sent; }
    [This: check::linearizable::SequentialSpecification<State: Sized, Call: Sized, Answer: Sized, Key: Sized>] This { []
        after initial key; }
    [This: check::linearizable::contradiction::Violation<Value: Sized>] This { [] access client count initial
        is_linearizable may_append text version violating; }
    [This: check::linearizable::search::Object<State: Sized, Action: Sized>] This { [] heap_bytes helps initial is_read
        step; }
    [This: check::model::Model<State: Sized, Action: Sized>] This { [] action_name actions fingerprint fingerprint_bits
        fingerprint_is_exact initial_states is_fault is_same marks next_fingerprint next_state packed properties
        shared_bytes state_bytes why; }
    [This: check::symmetry::Symmetric] This { [] representative; }
    [This: protocols::Protocol] This { [] answering applies arrow_label assumptions cards charting conflict
        depends_on_clocks entries expiry_free_properties family first_entry folder hashing holds_without_timing id
        interchangeable interventions is_judged key_timeouts known_as label measures modelled name narrate
        natural_limits not_modelled number panels parameters properties published requests service_properties shown_by
        source summary terms timeline topology under_load version witnessed; }
    [This: protocols::Source] This { [] durations encoded has_database incident lend_labels limit longest_wait mutants
        observed_warnings text unreached_lines warning warnings; }
    [This: protocols::components::Carries<()>] This { [] carried carrying; }
    [This: protocols::components::balancing::Balancer] This { [] aims failed is_full pick position ring table; }
    [This: protocols::components::broker::Body] This { [] key; }
    [This: protocols::components::consensus::client::ClientMessages<Timer: Sized>] This { [] NEXT PATIENCE answer ask; }
    [This: protocols::components::store::Row<Key: Sized, Call: Sized>] This { [] expires face key version; }
    [This: protocols::definition::Definition<Settings: Sized>] This { [] ENTRIES EXPIRY_FREE_PROPERTIES FAMILY
        FIRST_ENTRY ID INTERVENTIONS KEY_TIMEOUTS MODELLED NAME NATURAL_LIMITS NOT_MODELLED PROPERTIES REQUESTS
        SERVICE_PROPERTIES SUMMARY TERMS VERSION answering applies arrow_label assumptions cards charting conflict
        depends_on_clocks hashing holds_without_timing interchangeable is_judged known_as label measures narrate number
        panels published shown_by timeline topology under_load witnessed; }
    [This: protocols::locks::components::locking::Probe<Recipe: Sized>] This { [] PROMISES_ONE_WOKEN PROMISES_ORDER
        belief client entries granted grants has_come held is_done is_down lease_end released_by waits_on wants woken; }
    [This: protocols::locks::components::locking::recipe::Recipe<Service: Sized, Timer: Sized, Settings: Sized>] This {
        [] TIMERS acquire attempt disconnected doubts face fencing_token fire give_up holds is_subscribed leave load
        look_again receive release renewals rests retry start works; }
    [This: protocols::parameter::Choices] This { [] ALL of; }
    [This: protocols::replication::components::register::CarriesRegister<Session: Sized>] This { []; }
    [This: protocols::replication::components::register::Session] This { [] learn; }
    [This: protocols::setting::Number] This { []; }
    [This: protocols::setting::Read] This { [] read; }
    [This: protocols::setting::Settings] This { [] PARAMETERS of; }
    [This: protocols::transactions::components::atomic_commitment::Probe] This { [] decision forgets in_doubt site
        timeout unanswered vote; }
    [This:
        protocols::transactions::components::atomic_commitment::monitors::Watch<protocols::transactions::three_phase_commit::ThreePhaseCommit>]
        This { [] judge; }
    [This: protocols::transactions::components::eventual::Probe] This { [] books name unanswered; }
    [This: protocols::transactions::components::messaging::Probe] This { [] done hands_on in_hands; }
    [This: protocols::transactions::components::messaging::show::NodeAccess] This { []; }
    [This: search::Search] This { [] advance run verdicts; }
    [This: sim::node::Node] This { [] as_any awaited_calls cloned conditions crash disconnected face fire fold_retries
        has_disk has_folded_retry hash_into intervene limit receive renumber_calls requests_in_progress
        responses_awaited slot_of start synced time_use unsynced visibility write; }
    [This: sim::payload::About] This { [] subject; }
    [This: sim::payload::Named] This { [] kind subject tone; }
    [This: sim::payload::Payload] This { [] as_any call hash_into kind renumbered subject tone; }
    [This: sim::recorder::Recorder] This { [] clock local message settled step struck; }
    [This: sim::recorder::Watcher] This { [] observe witnessed; }
    [This: sim::role::Durable<Record: Sized>] This { [] IS_ON_DISK apply intervene; }
    [This: sim::role::Role<Message: Sized, Timer: Sized, Durable: Sized, Setup: Sized>] This { [] conditions
        disconnected face fire intervene receive start synced; }
    [This: sim::untimed::Names] This { [] item node; }
    [] chapters::Attempt { [name faults]; }
    [] chapters::Chapter { [id name question begins calm guess cure table search further task answer follow_ups]; }
    [] chapters::Fix { [title words without with run steps is_trade_off]; }
    [] chapters::FollowUp { [question often_heard better run]; }
    [] chapters::Guess { [question options right because story shown_by]; }
    [] chapters::Row { [name run breaks runs]; }
    [] chapters::Search<'_> { [] ONLY_THE_RUN outcome; }
    ['a] chapters::Search<'a> { [run property faults at_most]; }
    [] chapters::Step { [event words button]; }
    [] chapters::Story { [run steps]; }
    [] chapters::Table { [title words columns rows faults at_most] is_of_runs search; }
    [] chapters::Task { [asks search barred hint attempts] attempted; }
    ['a] chapters::live::Order<'a> { []; Search(search draw_every) Judge(task barred link) }
    [] chapters::live::Outcome { [broken headline detail link runs inconclusive verdicts coverage]; }
    [] chapters::live::Report { []; Tried(0) Progress(percent sentence) Outcome(0) Refused(0) }
    [] chapters::live::StartedRun { [link faults picture progress]; }
    [] check::Measure { [id name unit value extent] of; }
    [] check::MonitorOutput { []; Broken(0) Pending(0) }
    [T: Clone + PartialEq] check::Outstanding<T> { [] has_begun; }
    [] check::Property { [id kind title says source monitor] is_so_at_first said; }
    [] check::PropertyKind { [] word; }
    [] check::PropertySpec { [id] broken held holds not_seen not_yet so_far source violated watched; }
    [] check::Unit { [] id; }
    [] check::Verdict { [] word; Violated(at why) NotYet(why) }
    [] check::VerdictTexts { [so_far broken held]; }
    ['a] check::View<'a> { [step trace] delivered looked_at new nodes now process sent wrote; }
    [] check::chart::Chart { [id title note unit shape series] greatest has_lines; }
    [] check::chart::Figure { [id name unit value]; }
    [] check::chart::Histogram { [] add clear merge percentile subtract; }
    [] check::chart::Line { [] greatest new points set value; }
    [] check::chart::Point { [at value]; }
    ['a] check::chart::Seen<'a> { [at node kind message timer] of; }
    ['a] check::chart::SeenMessage<'a> { [from to payload]; }
    [] check::chart::Series { [name node points] at; }
    [] check::chart::Window { [] has_passed length of pass points; }
    [] check::collapse::Envelope { [from to payload marks]; }
    [O: check::collapse::Observer] check::collapse::Nodes<O> { [] counts deliver deliveries envelope fingerprint_after
        initial is_in_progress is_under_way is_well new; }
    [] check::collapse::Row { [] bytes fingerprint; }
    [] check::expectation::PropertyGroup { [0 1] holds not_yet violated; }
    [] check::guarantees::GuaranteeViolation { []; OlderThan(0) }
    [] check::guarantees::Watch { [] guarantee of read_answered read_called session_ends write_answered write_called
        write_refused; }
    [] check::jepsen::Places { [called answered found]; }
    [] check::jepsen::Recorded { [history places events nil_reads telling]; }
    [C, A] check::linearizable::Call<C, A> { [process call answer called returned]; }
    [] check::linearizable::CheckResult { [verdict configurations]; }
    ['a] check::linearizable::Clients<'a> { [all of_process name]; }
    [] check::linearizable::Effort<'_> { [] up_to; }
    ['a] check::linearizable::Effort<'a> { [limit spent progress]; }
    [State] check::linearizable::Explained<State> { []; InOrder(0) Not(operation) }
    [S: check::linearizable::SequentialSpecification] check::linearizable::History<S> { [] answer call calls fail
        give_up of outstanding respond; }
    [] check::linearizable::KeyValue { [initial]; }
    [] check::linearizable::KeyValueCall { []; Get(0) Put(0 1) Append(0 1) CompareAndSet(0 1 2) }
    [] check::linearizable::Keys { [initial versioned]; }
    [] check::linearizable::Linearizability { []; Linearizable(0) Not(operation) }
    [] check::linearizable::LockCall { []; Acquire(0) Release(0) }
    ['a] check::linearizable::NamedClients<'a> { [all of_process display_name]; }
    [] check::linearizable::Outstanding { []; Operation(0) }
    [V] check::linearizable::Queue<V> { [values]; }
    [V] check::linearizable::QueueAnswer<V> { []; Dequeued(0) }
    [V] check::linearizable::QueueCall<V> { []; Enqueue(0) }
    [V] check::linearizable::Register<V> { [initial]; }
    [V] check::linearizable::RegisterAnswer<V> { []; Holds(0) }
    [V] check::linearizable::RegisterCall<V> { []; Write(0) CompareAndSet(0 1) }
    [] check::linearizable::VersionedAnswer { [version answer]; }
    [V] check::linearizable::contradiction::Access<V> { [is_own called returned is_read found written]; }
    [] check::linearizable::search::Interval { [called returned action]; }
    [] check::linearizable::search::Options { [indeterminate until bytes_max]; }
    [] check::linearizable::search::Outcome { []; Linearized(0) Stuck(0) }
    [O: check::linearizable::search::Object] check::linearizable::search::Problem<O> { [object actions operations]
        search; }
    [] check::measure::Total { [value goes_on] of; }
    [M: check::model::Model + ?Sized] check::model::Predicate<M> { []; State(0) Step(0) Mark(0) }
    [M: check::model::Model + ?Sized] check::model::StateProperty<M> { [id kind title holds] always always_step
        eventually sometimes; }
    [] check::search::End { [] word; }
    [S] check::search::Finding<S> { [id kind title outcome why by_random_walk]; }
    [] check::search::Identity { [] of_fingerprints; Fingerprint(collision_odds) }
    [] check::search::Options { [states_max depth_max memory_bytes_max exact threads] STATES_MAX; }
    [S] check::search::Outcome<S> { [] is_broken path word; Violated(path trapped_among) Seen(0) }
    [S] check::search::Path<S> { [initial steps] last; }
    [] check::search::Progress { [distinct generated depth frontier memory_bytes]; }
    [S] check::search::Report<S> { [end distinct generated depth frontier memory_bytes identity findings]
        without_states; }
    [M: check::model::Model] check::search::Search<'_, M> { [] report; }
    ['m, M: check::model::Model] check::search::Search<'m, M> { [] advance has_broken new progress run run_watched stop
        with_random_walks; }
    [M: check::model::Model] check::search::Search<'static, M> { [] shared; }
    [] check::state_space::Act { []; Happens(0) CrashesIn(0 1) PausesIn(0 1) Crash(0) PowerLoss(node kept) Restart(0)
        Pause(0) Wake(0) Drop(0) Duplicate(0) Cut(0) Heal(0) Intervene(0) }
    [] check::state_space::Allowance { [allowed node intervention most]; }
    [] check::state_space::Asymmetry { []; Target(0) }
    [] check::state_space::Budget { [] allowances in_all new with; }
    [] check::state_space::CustomFaultCall { [node key arguments]; }
    [] check::state_space::Ordered { []; Action(0) Fault(0) End(0) }
    [] check::state_space::StateSpace { [] in_part keeping_ignored_messages new ordered properties rule
        with_custom_faults with_interventions with_partial_order_reduction with_symmetry without_sharing; }
    [] check::state_space::Transition { [act]; }
    [M: check::symmetry::Symmetric] check::symmetry::Reduced<M> { [] of; }
    [] export::EventRange { [first last] contains events of; }
    ['a] export::Export<'a> { [run link address part language inks] of write; }
    [] export::Form { [] ALL of word; }
    [] export::animated_gif::GifEncoder { [] advance done finish frames go_on; }
    [] export::animated_gif::GifLayout { [] cut frames of sheet sprite_sheet; }
    [] export::history::Key { [name history clients lines faults] of picture sentence; }
    [] export::history::Opened { [reading detected read_as keys otherwise otherwise_violated link] verdict; }
    [] export::history::Source { []; File(0) Link(0) }
    [] export::wire::ExportStatus { []; Progress(done of) Carried(0) Refused(0) }
    [] export::wire::Order { [number work]; }
    [] export::wire::Report { [number news]; }
    [] export::wire::Work { []; Write(link form address) Sheet(link) Picture(width height address)
        Film(link width height address repeats) Judge(link reading) JudgeMapped(reading mapping) }
    [] history::Action { [] is_read; Read(0) Write(0) CompareAndSet(expected new) Append(0) Increment(by result)
        Acquire(token) Add(0) Remove(0) Contains(0 1) Members(0) Enqueue(0) Dequeue(0) FailedCompareAndSet(expected new)
        AddNew(0) RemovePresent(0) }
    [] history::BadLine { [number why]; }
    [] history::Explanation { [says conflicting failed possible]; }
    [] history::Fault { [name from to]; }
    [] history::Format { [syntax layout] name; }
    [] history::History { [format reading faults read_as records nil_reads skipped_lines is_excerpt] check client
        data_type has_transient_nil line line_number objects observes operations read read_with suggestion text
        written; }
    ['a] history::KeyReport<'a> { [object verdict] violating; }
    [] history::Limits { [configurations bytes threads decides_all]; }
    [] history::Line { [number text]; }
    [] history::Mapping { [] parse; }
    [] history::Object<'_> { [] explain label states; }
    ['a] history::Object<'a> { [history operations initial] name; }
    [] history::Operation { [process key action version called returned invocation response] found is_completed; }
    [] history::Options { [specification initial nil]; }
    [] history::Reading { [specification initial nil] keys otherwise; }
    ['a] history::Report<'a> { [keys configurations] is_linearizable violation; }
    [] history::Span { [start end]; }
    [] history::Specification { [] ALL fitting has_initial_value name of word; }
    [] history::Suggestion { [reading violated_line]; }
    [] history::Value { [] NIL; }
    [] history::Verdict { []; Linearizable(0) Violated(operation is_first) Undecided(0) }
    [] models::Constant { [key meaning default minimum maximum]; }
    [] models::ReferenceModel { [id names title source constants search by_symmetry] admits defaults of; }
    [] picture::Axis { [] elision_at end extended folds gaps instant is_shared length nearest of px repeat scale shared
        stations; }
    [] picture::Flow { [] arrow arrows_entering arrows_starting breaks is_down kinds lasting length marks of points
        shift trail; }
    [] picture::Gap { [from_px to_px lasting]; }
    [] picture::Geometry { [orientation lanes origin zoom across first_lane lane_gap past] along_across along_of
        along_px area at_lane fit from_origin lane nearest_lane point zoomed; }
    [] picture::Repeat { [from to period] between of; }
    [] picture::Target { [] attribute; Message(0) Event(node event) Fault(0) Stretch(0) }
    [] picture::chart::Frame<'_> { [] area line; }
    ['a] picture::chart::Frame<'a> { [place most top bottom]; }
    [] picture::flow::Area { [x y width height] at_least meets; }
    [] picture::flow::FlowLayout<'_> { [] area band_labels draw_arrows draw_entering draw_ghost draw_lasting draw_points
        end folded_at from_origin here labels page_at page_ends pages placing ring ruler still_labels targets targets_of
        trail; }
    ['a] picture::flow::FlowLayout<'a> { [run axis flow geometry language]; }
    [] picture::flow::Layers { [past future labels ruler playhead cards panel recap playhead_px past_px]; }
    [] picture::flow::Layout { [geometry camera cards panel] column compose fit fit_flow height lanes playhead_at
        resting_axis size state still; }
    [] picture::flow::Mark { [from to target shape] is_like; }
    [] picture::flow::MarkKind { [] meaning word; }
    [] picture::flow::Point { [x y]; }
    [] picture::flow::Shape { []; Line(node paused) Bar(node kind) Band(node kind opens closes tasks)
        Outage(node opens closes) Fold(lanes is_lost) Arrow(0) Durable(node tone) Timer(node) Down(node) Restart(node)
        Clock(node) Intervention(node) Disconnected(node) Wall(after one_way slow opens closes) Gap(lasting)
        Repeat(period) Break(event) }
    [] picture::flow::ViolationMarker { [event px]; }
    [] picture::flow::camera::Camera { [view length] end in_view looking_back nearby new start with_trail; }
    [] picture::flow::draw::Drawn { [target class layer pieces]; }
    [] picture::flow::draw::MarkPath { [class path]; }
    [] picture::flow::hit::Here { [along at node away event]; }
    [] picture::flow::labels::Label { [event target text class area anchor points_at] point; }
    [] picture::flow::labels::Page { [placed crowded] visible; }
    [] picture::flow::marks::Arrow { [message tone sender receiver sent legs due]; }
    [] picture::flow::marks::End { []; Lost(0) }
    [] picture::flow::marks::Leg { [at lane end]; }
    [] picture::flow::place::Placing { [] advance finish go_on; }
    [] picture::flow::recap::Recap { [faults svg labels_from ticks_from] of; }
    [] picture::flow::ruler::Tick { [along extent stroke text] fits is_visible repeats; }
    [] picture::history::Band { [from to label]; }
    [] picture::history::Bar { [operation lane from to next look weight]; }
    [] picture::history::Effects { [at held]; }
    [] picture::history::Fault { [name from to]; }
    [] picture::history::Held { [x value]; }
    [] picture::history::Label { [x y width words weight]; }
    [] picture::history::Picture { [width height clients bars labels bands effects tear value focus] marks of
        with_faults; }
    [] picture::history::Room { [width pitch steps last] new; }
    ['a] picture::history::Shown<'a> { [history name language]; }
    [] picture::history::ViolationMarker { [x foot why possible]; }
    [] picture::history::Window { [] around is_whole middle opening room steps; }
    [] picture::interval::Intervals { [] meeting starting; }
    [] picture::log::Bar { [first x width look news is_torn cells]; }
    [] picture::log::BarStyle { []; Entries(0 1) }
    [] picture::log::Cell { [x width words is_folded]; }
    [] picture::log::Column { [first count is_mixed x width] is_folded last; }
    [] picture::log::Columns { [all gaps width]; }
    [] picture::log::EntryColour { []; Epoch(0) }
    [] picture::log::Handle { [words turn x width y]; }
    [] picture::log::Index { [x number is_decided]; }
    [] picture::log::Picture { [width height columns rows indexes combs tear epochs] marks named of; }
    [] picture::log::QuorumLine { [x teeth decides handle]; }
    [] picture::log::Room { [width pitch entries] new; }
    [] picture::log::Row { [name place epoch bars applied news end lease top]; }
    ['a] picture::log::Shown<'a> { [logs before name now language]; }
    [] picture::log::ViolationMarker { [x top handle]; }
    [] picture::map::Flight { [message from to tone left arrives lost copy] share; }
    [] picture::map::Map { [width height nodes] of; }
    [] picture::map::Point { [x y] distance towards; }
    [] picture::marks::Group { [key class marks]; }
    [] picture::marks::Mark { []; Path(class path) Words(class x y words) Group(0) }
    [] picture::panel::Dock { [kind area flow] of rest; }
    [] picture::panel::Drawing { [groups description]; }
    [] picture::panel::Kind { [] of; Shards(count) Views(count) Tables(lanes) }
    [] picture::panel::Painter { [] draw; }
    [] picture::panel::ring::Circle { [] draw fit key_near lookup; }
    ['a] picture::panel::ring::Placed<'a> { [ring keys placement]; }
    [] picture::path::Path { [] bow circle close is_empty join line outline stroke text to; }
    [] picture::shop::Picture { [height groups] of; }
    [] picture::shop::Room { [width language]; }
    [] picture::svg::Extras { [style over beneath]; }
    [] picture::svg::Style<'_> { [] ID KEY KEY_ABOVE NAME NAME_ABOVE PILL VALUE VALUE_BELOW width write; }
    ['a] picture::svg::Style<'a> { [class size]; }
    [] picture::svg::View<'_> { [] layout title_px whole; }
    ['a] picture::svg::View<'a> { [inks at window title address extras]; }
    [] picture::table::Cause { []; Event(0) Fault(0) }
    [] picture::table::Causes { [] of of_run; }
    [] picture::table::Filter { [node sort text] is_open; }
    [] picture::table::Sort { [] ALL name of; }
    ['a] picture::table::Table<'a> { [] cause effects event header matching message_word of with_ids; }
    [] picture::thumbnail::Thumbnail { [lanes replies requests decisions losses breaks waits] of paths svg; }
    [] protocols::Argument { [key name kind minimum maximum] number subject; }
    [] protocols::Assumptions { [faults stops clients reliable pause_max delay_max clocks excluded source] excluding; }
    [] protocols::CustomFault { [key name help applies arguments]; }
    [] protocols::EventContext<'_> { [] display_name effects name sends step view writes written; }
    ['a] protocols::EventContext<'a> { [trace event before after topology]; }
    [] protocols::Expectation { [property alike verdict because]; }
    [] protocols::Expectations { [] but iter of; }
    [] protocols::Expected { [] word; }
    [] protocols::Family { [] id title; }
    [] protocols::Incident { [story source url fix]; }
    [] protocols::Mutant { [line change source]; }
    [] protocols::Parameter { [key name help kind source] default mistakes named parse; }
    [] protocols::ParameterKind { []; Number(minimum maximum default) Time(minimum maximum default) Choice(0) }
    ['a] protocols::Reading<'a> { [topology values faults]; }
    [] protocols::ScenarioSpec { [id question answer about parameters seed faults until rests_on suggestions expected]
        EMPTY; }
    [] protocols::Term { [kind label gloss]; }
    [] protocols::Value { []; Number(0) Time(0) Choice(0) }
    [] protocols::Values { [] choice defaults get number set time; }
    [] protocols::Warning { [line column length message property]; }
    [] protocols::balancing::load_balancer::balancer::Awaited { [provider] is_last_of; }
    [] protocols::balancing::load_balancer::balancer::Balancer { [] awaited believes_well earlier_fleet fleet picker
        settings; }
    [] protocols::balancing::load_balancer::client::Client { [] first_failed unanswered; }
    [] protocols::balancing::load_balancer::client::Setup { [settings zipf]; }
    [] protocols::balancing::load_balancer::message::Arrival { [0] TERMS; }
    [] protocols::balancing::load_balancer::message::Finished { [0] TERMS; }
    [] protocols::balancing::load_balancer::message::Message { [] TERMS; Request(number key)
        Call(number attempt key seen) Reply(number attempt) Refusal(number attempt) Response(number) Failure(number)
        Healthy(up_for) }
    [] protocols::balancing::load_balancer::message::Timer { [] TERMS; Unanswered(0) TryAgain(0) }
    [] protocols::balancing::load_balancer::provider::Provider { [] calls is_member load; }
    [] protocols::balancing::load_balancer::seen::Seen { [providers picked] at available chosen of; }
    [] protocols::balancing::load_balancer::seen::SeenProvider { [weight in_flight available]; }
    [] protocols::balancing::load_balancer::settings::Mistake { [] key; }
    [] protocols::balancing::load_balancer::settings::PassiveChecks { [] key; }
    [] protocols::balancing::load_balancer::settings::Popularity { [] key; }
    [] protocols::balancing::load_balancer::settings::ServiceTimes { [] key; }
    [] protocols::balancing::load_balancer::settings::Settings { [algorithm providers standby backups weights balancers
        requests poisson every keys popularity one_network service_times service_time workers queue slow slow_factor
        timeout tries check_every fall rise passive fail_timeout ejected_percent warm_up virtual_nodes ring_size
        table_size factor_hundredths latency mistake] aims_at arrivals balancer balancer_after balancer_nodes conflict
        guarantees is_backup is_member_at_first name picker place places provider provider_index provider_indices
        service slow slowness weight; }
    [] protocols::balancing::load_balancer::settings::SlowProvider { [] key; }
    [] protocols::balancing::load_balancer::settings::Weights { [] key; }
    [] protocols::caching::cache_beside_database::cache::Cache { [] is_leased row; }
    [] protocols::caching::cache_beside_database::database::Database { [] row; }
    [] protocols::caching::cache_beside_database::message::Commit { [row position] TERMS; }
    [] protocols::caching::cache_beside_database::message::Key { [] name; }
    [] protocols::caching::cache_beside_database::message::Message { [] TERMS; Get(call) Hit(row call)
        Miss(call token is_marked) Wait(call is_marked) Load(call) Loaded(row call) Fill(row call token) Set(row call)
        Stored(call) Refused(call) Delete(call) Deleted(call) Mark(call) Update(price version) Committed(0)
        Reload(price) Logged(row position) Replicate(key row) }
    [] protocols::caching::cache_beside_database::message::Row { [price version]; }
    [] protocols::caching::cache_beside_database::message::Timer { [] TERMS; }
    [] protocols::caching::cache_beside_database::settings::FillFrom { [] key; }
    [] protocols::caching::cache_beside_database::settings::Local { [] key; }
    [] protocols::caching::cache_beside_database::settings::Mistake { [] key; }
    [] protocols::caching::cache_beside_database::settings::SecondCache { [] key; }
    [] protocols::caching::cache_beside_database::settings::Settings { [way is_cached ttl readers reads read_at every
        writers write_at reloads second_delete timeout fill_from lag sharing local second_cache commit latency_model
        latency mistake] attempt_timeout cache caches clients database first_row follower patience read_key replica
        source_of stamp ttl_seconds; }
    [] protocols::caching::cache_beside_database::settings::Sharing { [] key; }
    [] protocols::caching::cache_beside_database::strategy::Strategy { [] follows_log has_versions key; }
    [] protocols::caching::cache_under_load::bloom::Bloom { [bits hashes] add false_positives may_have new; }
    [] protocols::caching::cache_under_load::cache::Cache { [settings entries locks] is_full_for is_gone recent victim
        waiting; }
    [] protocols::caching::cache_under_load::cache::Cached { [item expires]; }
    [] protocols::caching::cache_under_load::cache::Lock { [holder] is_held; }
    [] protocols::caching::cache_under_load::client::Client { [settings last_answered last_failed denied] awaits; }
    [] protocols::caching::cache_under_load::closed_forms::Formula { [quantity name tenths]; }
    [] protocols::caching::cache_under_load::database::Database { [settings queries]; }
    [] protocols::caching::cache_under_load::database::NewRow { [] TERMS; }
    [] protocols::caching::cache_under_load::instance::Instance { [settings filter] has_given_up loads_of; }
    [] protocols::caching::cache_under_load::message::Found { [] TERMS; }
    [] protocols::caching::cache_under_load::message::Item { [is_row took loaded_by] reply; }
    [] protocols::caching::cache_under_load::message::Message { [] TERMS; Read(0) Answer(read reply) Get(read again)
        Hit(read again item left) Miss(read again) Overloaded(0) Fill(read item ttl) Lock(0) Locked(0) Busy(0) Unlock(0)
        Load(0) Loaded(read found) Inserted(0) Noted(0) Announce(0) }
    [] protocols::caching::cache_under_load::message::Read { [key number retries exists]; }
    [] protocols::caching::cache_under_load::message::Reply { [] TERMS is_answer is_response; }
    [] protocols::caching::cache_under_load::message::Timer { [] TERMS; Arrival(0) Timeout(0) Sleep(0) Work(0) }
    [] protocols::caching::cache_under_load::settings::Capacity { [requests time] per_second; }
    [] protocols::caching::cache_under_load::settings::HotKey { [] key; }
    [] protocols::caching::cache_under_load::settings::Mistake { [] key; }
    [] protocols::caching::cache_under_load::settings::OnFailure { [] key; }
    [] protocols::caching::cache_under_load::settings::Popularity { [] key; }
    [] protocols::caching::cache_under_load::settings::Settings { [way rate requests is_random keys popularity absent
        has_random_ids ttl warm jitter lock_ttl beta empty_ttl filter_for limits_loads instances load_time connections
        timeout retries size evicts servers cache_limit on_failure hot_key mistake] CLIENTS belongs cache_capacity
        caches conflict database database_capacity empty_filter filter gap has_one_key home instance jittered next_key
        second_home; }
    [] protocols::caching::cache_under_load::settings::Strategy { [] key locks shares; }
    [] protocols::card::Band { [kind label short tasks] new; }
    [] protocols::card::Card { [icon alert fields band expiry voters] LOG_CELLS_MAX alert band expiry field lease log
        new optional with; }
    [] protocols::card::Expiry { [at label then]; }
    [] protocols::card::Field { [label value]; }
    [] protocols::card::FieldValue { []; Text(0) Wrong(0) Lease(0) Log(first cells) Abridged(0) }
    [] protocols::card::LogCell { [text term is_committed]; }
    [] protocols::card::MessageLabel { [long short is_routine] new of routine; }
    [] protocols::comparison::Column { []; Cost(0) Failed(0) }
    [] protocols::comparison::ComparedStrategy { [name protocol parameters accidents] of under; }
    [] protocols::comparison::Comparison { [id family question about advice ways searched trials]; }
    [] protocols::comparison::Load { [name link accident] of; }
    [] protocols::comparison::Searched { [title note property lasting situations]; }
    [] protocols::comparison::Situation { [load faults]; }
    [] protocols::comparison::Trial { [title note loads columns] has_timelines; }
    [] protocols::components::balancing::Algorithm { [] ALL input key looks of picker; }
    [] protocols::components::balancing::Fleet { [] PROVIDERS_MAX answered available clear_averages get given_up indices
        is_available of places providers sent set_available set_weight with_in_flight; }
    [] protocols::components::balancing::Picker { []; Random(0) WeightedRandom(0) RoundRobin(0) NaiveWeighted(0)
        NginxSmooth(0) DubboSmooth(0) LeastActive(0) LeastConnections(0) ShortestResponse(0) TwoChoices(0) DubboRing(0)
        NginxRing(0) Ketama(0) EnvoyRing(0) BoundedLoad(0) Maglev(0) Jump(0) Rendezvous(0) Modulo(0) IpHash(0) }
    [] protocols::components::balancing::Provider { [name weight available in_flight answered elapsed] average; }
    ['a] protocols::components::balancing::Request<'a> { [key draw]; }
    [] protocols::components::balancing::Ring { [] of owner points walk; }
    [] protocols::components::balancing::Settings { [virtual_nodes ring_size table_size factor_hundredths]; }
    [] protocols::components::balancing::algorithms::BoundedLoad { [] new; }
    [] protocols::components::balancing::algorithms::DubboRing { [] new ring; }
    [] protocols::components::balancing::algorithms::EnvoyRing { [] new ring; }
    [] protocols::components::balancing::algorithms::Ketama { [] ring; }
    [] protocols::components::balancing::algorithms::Maglev { [] new table; }
    [] protocols::components::balancing::algorithms::NginxRing { [] ring; }
    [] protocols::components::balancing::algorithms::NginxSmooth { [] current_weights; }
    [] protocols::components::balancing::ring::Point { [position owner]; }
    [const BITS: u32] protocols::components::balancing::rounding::Rounded<BITS> { [] floor of over times; }
    [] protocols::components::broker::Checking { [immune_for message_immunity interval checks_max shows_halves]; }
    [] protocols::components::broker::End { []; Resolved(0) }
    [B] protocols::components::broker::Entry<B> { [topic body failures due]; }
    [] protocols::components::broker::Flush { []; After(0) }
    [B] protocols::components::broker::Half<B> { [topic body checks born]; }
    [B: protocols::components::broker::Body] protocols::components::broker::Log<B> { [] consumed dead entry half halves
        keeps next parked read resolved resolved_at waiting; }
    [] protocols::components::broker::Offset { [0]; }
    [B: protocols::components::broker::Body] protocols::components::broker::Record<B> { [] TERMS;
        Append(offset topic body) Progress(subject offset) Retry(subject offset due) DeadLetter(subject offset)
        AppendHalf(offset half replaces) Operation(subject half outcome) Park(subject half) }
    [B] protocols::components::broker::Resolved<B> { [half end]; }
    [] protocols::components::broker::Retry { []; Levels(0) Every(0) }
    [] protocols::components::broker::Subscription { [topic consumer in_order retry redeliver_after]; }
    [B: protocols::components::broker::Body] protocols::components::broker::message::Message<B> { [] TERMS;
        Publish(topic body) Published(subject) Half(topic body) HalfStored(subject half) End(subject half outcome)
        CheckBack(half body) Deliver(offset body failures) Consumed(subject offset) ConsumeLater(subject offset) }
    [] protocols::components::broker::message::Timer { [] TERMS; Redeliver(0) RetryDue(0) }
    [] protocols::components::broker::partitioned::group::Group { [generation members phase] assignment complete join
        may_commit may_read rebalance; }
    [] protocols::components::broker::partitioned::group::Phase { []; Preparing(joined) }
    [] protocols::components::broker::partitioned::group::Refusal { [] TERMS; }
    [] protocols::components::broker::partitioned::locks::Locks { [] acquire holder release renew; }
    [B] protocols::components::broker::partitioned::log::Log<B> { [generation partitions] admit committed lag used; }
    [B: protocols::components::broker::Body] protocols::components::broker::partitioned::log::Record<B> { [] TERMS;
        Append(body partition producer batch) Offset(partition offset) Generation(0) Partitions(0) }
    [B: protocols::components::broker::Body + sim::payload::Named]
        protocols::components::broker::partitioned::message::Message<B> { [] TERMS label; Produce(body partition batch)
        Stored(body) OutOfSequence(body) Metadata(partitions) Assigned(generation partitions) Heartbeat(generation)
        Refused(0) Deliver(body partition offset) Commit(partition offset generation) Lock(acquire renew)
        Locked(acquired renewed) Unlock(queues) }
    [] protocols::components::broker::partitioned::message::Session { [1] TERMS of; }
    [] protocols::components::broker::partitioned::partitioner::Partitioner { [] hash partition; }
    [] protocols::components::broker::partitioned::sequences::Batch { [epoch first last]; }
    [] protocols::components::broker::partitioned::sequences::Sequences { [] admit append; }
    [] protocols::components::broker::partitioned::server::Owners<'_> { [] of; }
    [] protocols::components::broker::partitioned::server::Ownership { []; Generations(session) }
    [M: protocols::components::Carries<protocols::components::broker::partitioned::message::Message<B>>, B:
        protocols::components::broker::Body + sim::payload::Named]
        protocols::components::broker::partitioned::server::Server<M, B> { [] log owners; }
    [] protocols::components::broker::partitioned::server::Setup { [ownership partitions prefetch producer consumers]; }
    [M: protocols::components::Carries<protocols::components::broker::message::Message<B>>, B:
        protocols::components::broker::Body] protocols::components::broker::server::Server<M, B> { []
        has_message_immunity is_delivered log; }
    [] protocols::components::broker::server::Setup { [flush subscriptions checking]; }
    [] protocols::components::consensus::Change { []; Vote(0) Learn(0) Leave(0) }
    [] protocols::components::consensus::Counter { [value] add forget_sessions; }
    [] protocols::components::consensus::Members { [voters outgoing learners demoted] all changed deciding is_joint
        joint of settled; }
    [] protocols::components::consensus::Number { [round proposer] of; }
    [] protocols::components::consensus::Request { [client number]; }
    [] protocols::components::consensus::Voters { [groups needed] of tally; }
    [] protocols::components::consensus::cards::Clients { [] card; }
    [M] protocols::components::consensus::client::Client<M> { [number told]; }
    [] protocols::components::consensus::client::Response { []; Value(number value) Elsewhere(number leader) }
    [] protocols::components::consensus::client::Setup { [name reads wanted servers first begins interval patience
        again]; }
    [C, A] protocols::components::consensus::requests::TrackedRequest<C, A> { [client call called answer]; }
    [C, A: Copy] protocols::components::consensus::requests::TrackedRequest<C, A> { [] times; }
    [V] protocols::components::consensus::write_once::WriteOnce<V> { [0]; }
    [] protocols::components::leading::Leading { [without several] of; }
    [Job] protocols::components::load::Pool<Job> { [waiting]; }
    [Job: Clone] protocols::components::load::Pool<Job> { [] finish is_full new offer serving start_next; }
    [] protocols::components::load::Rate { [] count new pass peak series total; }
    [] protocols::components::load::Traffic { [] answered asked charts failed figures new pass settled; }
    [] protocols::components::memcached::Command { [] key; Set(key value expires) Add(key value expires)
        Cas(key value expires unique) Get(key) Gets(key) Delete(key) DeleteUnique(key unique) }
    [] protocols::components::memcached::Memcached { [] evict execute execute_meta is_empty kept left peek started; }
    [] protocols::components::memcached::Reply { []; Value(0) ValueWithUnique(0 1) }
    [] protocols::components::memcached::message::Message { []; Ask(number command) Answer(number reply) }
    [] protocols::components::memcached::meta::Command { []; Get(key vivify recache)
        Set(key value expires unique or_stale) Delete(key) Invalidate(key expires empties) }
    [] protocols::components::memcached::meta::Reply { []; Value(value unique is_stale lease) }
    [M] protocols::components::memcached::server::Server<M> { [] memory; }
    [] protocols::components::memcached::server::Setup { [items_max evictable]; }
    [] protocols::components::redis::Command { [] lease writes; Set(key value only_new expires_ms) Get(key) Del(key)
        Exists(key) Pttl(key) Pexpire(key milliseconds) Incr(key) Hincrby(key field by) Hexists(key field)
        Hget(key field) Hdel(key field) Eval(0) Publish(channel text) Subscribe(channel) Unsubscribe(channel)
        Hset(key fields) Hgetall(key) Wait(replicas milliseconds) }
    [] protocols::components::redis::Entry { [value expires]; }
    [] protocols::components::redis::Executed { [reply changes published]; }
    [] protocols::components::redis::Failure { [] sentence; InvalidExpireTime(0) }
    [] protocols::components::redis::Keys { [] all execute get kept read; }
    [] protocols::components::redis::Reply { []; Integer(0) Text(0) Failed(0) Fields(0) }
    [] protocols::components::redis::Value { []; Text(0) Hash(0) }
    [] protocols::components::redis::log::AppendOnlyFile { [] keys; }
    [] protocols::components::redis::log::Persistence { [] key; }
    [] protocols::components::redis::log::Record { []; Put(key entry) Delete(key) Load(keys) }
    [] protocols::components::redis::message::Message { []; Ask(number command) Answer(number reply)
        Published(channel text) Everything(keys) Changed(record) HowFar(number) ThisFar(number) }
    [] protocols::components::redis::message::Timer { []; Waited(client number) }
    [] protocols::components::redis::script::Script { [] arguments key source; DeleteIfMine(key token)
        ExpireIfMine(key token milliseconds) SetWithFence(key token milliseconds counter)
        Enter(key owner milliseconds counter) Leave(key owner milliseconds channel latch latch_milliseconds)
        Renew(key owner milliseconds) }
    [M: protocols::components::Carries<protocols::components::redis::message::Message>]
        protocols::components::redis::server::Server<M> { [] is_full is_master keys stays_out subscribers; }
    [] protocols::components::redis::server::Setup { [persistence master clients restart_delay]; }
    [R: protocols::components::store::Row] protocols::components::store::Commit<R> { [origin writes] TERMS; }
    [R: protocols::components::store::Row] protocols::components::store::Message<R> { [] TERMS; Ask(call query)
        Answer(call answer) Follow(position) Logged(number writes) }
    [R: protocols::components::store::Row] protocols::components::store::Query<R> { []; Get(0) Transact(0) }
    [R: protocols::components::store::Row] protocols::components::store::Response<R> { [] TERMS label; Found(0) Rows(0)
        RolledBack(0) }
    [M: protocols::components::Carries<protocols::components::store::Message<R>>, R: protocols::components::store::Row]
        protocols::components::store::Server<M, R> { [] is_ahead_of; }
    [R: protocols::components::store::Row] protocols::components::store::Tables<R> { [] get recovered rows transact; }
    [R: protocols::components::store::Row] protocols::components::store::Write<R> { [] row; Insert(0) Put(0) Update(0 1)
        PutIfBelow(0 1) Delete(0) }
    [] protocols::components::timing::LatencyModel { [] around key; }
    [] protocols::consensus::multi_paxos::groups::Groups { [] all at change next_change of voters; }
    [] protocols::consensus::multi_paxos::log::Command { []; Add(0) Read(0) Members(0) }
    [] protocols::consensus::multi_paxos::log::Disk { [promised snapshot accepted records]; }
    [] protocols::consensus::multi_paxos::log::Proposal { [number command]; }
    [] protocols::consensus::multi_paxos::log::Record { [] TERMS; Promised(number) Proposal(slot proposal) State(0) }
    [] protocols::consensus::multi_paxos::log::Reports { [] add command end; }
    [] protocols::consensus::multi_paxos::log::Snapshot { [slots counter groups]; }
    [] protocols::consensus::multi_paxos::message::Message { [] TERMS; Prepare(number first)
        Promise(number snapshot accepted) Refuse(promised) Accept(number slot command chosen) Accepted(number slot)
        Heartbeat(number chosen below round) Following(number below lacks round) Snapshot(number snapshot) Add(number)
        Read(number) Value(number value) Elsewhere(number leader) }
    [] protocols::consensus::multi_paxos::message::Timer { [] TERMS; }
    [] protocols::consensus::multi_paxos::server::Candidacy { [number promised reports]; }
    [] protocols::consensus::multi_paxos::server::Leadership { [number promised reports queue next open round reads]
        accepted answered ask_all beat below broadcast_round chosen confirmed forget_rounds lease new record_heartbeat
        skip; }
    [] protocols::consensus::multi_paxos::server::Server { [settings written standing applied ahead counter groups]
        has_vote knows leadership lease next number voters waits_for_slots; }
    [] protocols::consensus::multi_paxos::server::ServerState { []; Candidate(0) Leader(0) }
    [] protocols::consensus::multi_paxos::settings::Mistake { [] key; }
    [] protocols::consensus::multi_paxos::settings::Reads { [] key; }
    [] protocols::consensus::multi_paxos::settings::Settings { [servers first members_at_start clients commands queries
        interval patience beat election spread window reads lease snapshot_every sessions slow_disk latency fsync
        mistake] called client conflict group lease_used; }
    [] protocols::consensus::paxos::acceptor::Acceptor { [] kept learned settings state; }
    [] protocols::consensus::paxos::acceptor::Record { [] TERMS; Promised(number kept) Proposal(number kept) }
    [] protocols::consensus::paxos::message::Message { [] TERMS; Prepare(number value) Promise(number accepted)
        Refuse(number promised) Accept(number value) Accepted(number value) Chosen(number value) }
    [] protocols::consensus::paxos::message::Timer { [] TERMS; }
    [] protocols::consensus::paxos::proposer::LastRound { [0]; }
    [] protocols::consensus::paxos::proposer::Proposer { [] number own settings stage; }
    [] protocols::consensus::paxos::proposer::Record { [] TERMS; Round(number) }
    [] protocols::consensus::paxos::proposer::Stage { []; Prepares(number promises) Proposes(proposal accepted)
        Knows(value) }
    [] protocols::consensus::paxos::rules::AcceptanceLog { [] accepted chosen highest_below note; }
    [] protocols::consensus::paxos::rules::AcceptorState { [promised accepted] accept promise; }
    [] protocols::consensus::paxos::rules::Proposal { [number value]; }
    [] protocols::consensus::paxos::rules::Value { [] wanted_of; }
    [] protocols::consensus::paxos::settings::Mistake { [] key; }
    [] protocols::consensus::paxos::settings::Quorums { [] key; }
    [] protocols::consensus::paxos::settings::Retry { [] key; }
    [] protocols::consensus::paxos::settings::Settings { [acceptors proposers quorums retry timeout back_off
        second_starts third_starts answers_early slow_disk latency fsync mistake] acceptances acceptor_names acceptors
        conflict promises proposers starts; }
    [] protocols::consensus::raft::log::Command { []; Add(0) Read(0) Members(0) }
    [] protocols::consensus::raft::log::Disk { [term vote log]; }
    [] protocols::consensus::raft::log::Entry { [term command]; }
    [] protocols::consensus::raft::log::EntryId { [term index]; }
    [] protocols::consensus::raft::log::Log { [snapshot] agrees_up_to begin_with entries from get has id_at known last
        members nearest replace; }
    [] protocols::consensus::raft::log::Record { [] TERMS; Term(term vote) Entries(first entries) State(0) }
    [] protocols::consensus::raft::log::Snapshot { [last counter members]; }
    [] protocols::consensus::raft::message::Append { [term previous entries commit round]; }
    [] protocols::consensus::raft::message::Message { [] TERMS has_proposed_term is_trial term; PreVote(term last)
        PreVoted(term granted) Vote(term last by_request) Voted(term granted) Append(0) Heartbeat(0)
        Appended(term matched round) Refused(term asked nearest round) Snapshot(term snapshot round) Lead(term)
        Add(number) Read(number) Value(number value) Elsewhere(number leader) AskIndex(term request)
        Index(term request index) }
    [] protocols::consensus::raft::message::Timer { [] TERMS; }
    [] protocols::consensus::raft::progress::Progress { [matched next sending] go_back has lacks new on_ack on_reject
        sent; }
    [] protocols::consensus::raft::progress::Sending { []; Probe(is_asked) }
    [] protocols::consensus::raft::server::Follower { [progress heard round]; }
    [] protocols::consensus::raft::server::Leadership { [votes followers reads wanted successor has_handed_over] ask_all
        confirmed forget_rounds is_followed lease new round start_round; }
    [] protocols::consensus::raft::server::RaftState { []; PreCandidate(votes) Candidate(votes refused) Leader(0) }
    [] protocols::consensus::raft::server::Server { [written members standing leader commit applied counter]
        election_timeout has_vote is_followed leadership lease term would_vote; }
    [] protocols::consensus::raft::settings::ChangeOfMembers { [] key; }
    [] protocols::consensus::raft::settings::Logs { [] key; }
    [] protocols::consensus::raft::settings::Mistake { [] key; }
    [] protocols::consensus::raft::settings::PreVote { [] key; }
    [] protocols::consensus::raft::settings::Reads { [] key; }
    [] protocols::consensus::raft::settings::Settings { [servers first members_at_start commands queries interval
        patience election spread beat pre_vote steps_down ignores_votes no_op batch hints reads reads_at lease
        snapshot_every sessions change learners own_entry_first logs slow_disk latency fsync mistake] client conflict
        members; }
    [] protocols::entry::Change { []; Fault(0) Instead(0) Protocol(0) Parameter(0 1) }
    [] protocols::entry::Suggestion { [name change]; }
    [] protocols::locks::components::locking::Held { [hold left]; }
    [] protocols::locks::components::locking::Hold { [client number] of_token token; }
    [] protocols::locks::components::locking::Woken { [waiter after]; }
    [] protocols::locks::components::locking::cards::Grant { [hold ends] new; }
    [R: protocols::locks::components::locking::recipe::Recipe] protocols::locks::components::locking::client::Client<R>
        { [] belief displayed_stage fencing_token hold is_done recipe stage wants; }
    [] protocols::locks::components::locking::counter::Drawn { [token] TERMS; }
    [] protocols::locks::components::locking::counter::Message { [] TERMS; Draw(hold) Token(hold token) }
    [] protocols::locks::components::locking::leases::Ends { [] over; }
    [R: protocols::locks::components::locking::recipe::Recipe]
        protocols::locks::components::locking::message::Message<R> { [] TERMS arrow_label; Service(0) Counter(0)
        Resource(0) }
    [R: protocols::locks::components::locking::recipe::Recipe] protocols::locks::components::locking::message::Timer<R>
        { [] TERMS; Common(0) Own(0) }
    ['a, R] protocols::locks::components::locking::narration::Event<'a, R> { [moment node here]; }
    ['a, R: protocols::locks::components::locking::recipe::Recipe]
        protocols::locks::components::locking::narration::Event<'a, R> { [] after before believes client_after
        client_name common holder_dies name nothing_released of progressed says timer told unanswered; }
    [] protocols::locks::components::locking::queue::Entry { [name owner]; }
    [] protocols::locks::components::locking::recipe::Load { [turns begins_after think work retry patience heeds_lease
        looks_again releases_lost resource counter]; }
    [] protocols::locks::components::locking::recipe::Progress { []; Granted(0) Queued(0) }
    [] protocols::locks::components::locking::resource::Message { [] TERMS; Write(hold token) Accepted(hold)
        Refused(hold) }
    [] protocols::locks::components::locking::resource::Written { [hold token] TERMS; }
    [] protocols::locks::components::locking::stage::Holding { [until fencing_token writes]; }
    [] protocols::locks::components::locking::stage::Stage { [] face status; Drawing(0) LookingAgain(0) Holding(0) }
    [] protocols::locks::components::locking::stage::Timer { [] TERMS; Want(0) Retry(0) Redraw(0) Work(0) Resend(0)
        LeaseEnd(0) }
    [] protocols::locks::components::zookeeper::CreateMode { [ephemeral sequential]; }
    [] protocols::locks::components::zookeeper::Error { [] code; }
    [] protocols::locks::components::zookeeper::Event { [kind path]; }
    [] protocols::locks::components::zookeeper::Request { [] is_read; Create(path data mode) Delete(path version)
        SetData(path data version) Exists(path watch) GetData(path watch) GetChildren(path watch) Sync(path) }
    [] protocols::locks::components::zookeeper::Response { []; Created(0 1) Stat(0) Data(0 1) Children(0) }
    [] protocols::locks::components::zookeeper::SessionId { [0]; }
    [] protocols::locks::components::zookeeper::Stat { [created modified children_changed version child_version owner
        children]; }
    [] protocols::locks::components::zookeeper::Zxid { [epoch counter] next number; }
    [] protocols::locks::components::zookeeper::client::Client { [] is_connected listens_to new server session
        suspended_at timeout; }
    [] protocols::locks::components::zookeeper::client::ClientEvent { []; Answer(number answer) Event(0) }
    [] protocols::locks::components::zookeeper::ensemble::Follower { [stage counts heard accepted]; }
    [] protocols::locks::components::zookeeper::ensemble::Following { [leader since heard serving touched] new; }
    [] protocols::locks::components::zookeeper::ensemble::Leading { [phase since epoch followers ahead proposed sessions
        expiry] alone at_least new number; }
    [] protocols::locks::components::zookeeper::ensemble::Looking { [round vote votes settled repeat_after] agreeing
        begin settled_on; }
    [] protocols::locks::components::zookeeper::ensemble::ServerState { []; Looking(0) Following(0) Leading(0) }
    [] protocols::locks::components::zookeeper::ensemble::Stage { []; Asked(promised) }
    [] protocols::locks::components::zookeeper::log::Record { []; Promise(epoch) Lead(epoch) Load(epoch tree)
        Transaction(0) }
    [] protocols::locks::components::zookeeper::log::Stored { [] epoch promised tree; }
    [] protocols::locks::components::zookeeper::message::FromClient { []; Connect(session timeout seen)
        Ask(number request) Renew(seen watches) }
    [] protocols::locks::components::zookeeper::message::Message { []; FromClient(connection said)
        ToClient(connection said) Between(0) }
    [] protocols::locks::components::zookeeper::message::Origin { [server client connection number]; }
    [] protocols::locks::components::zookeeper::message::PeerMessage { []; Vote(round vote settled) Follow(promised)
        NewEpoch(epoch) Promised(epoch standing) NewLeader(epoch tree proposals) Loaded(epoch)
        Forward(origin session request) Open(origin timeout) Revalidate(origin session) Valid(origin session timeout)
        Propose(0) Accepted(zxid) Commit(zxid) Touched(sessions) }
    [] protocols::locks::components::zookeeper::message::Proposal { [zxid origin change] subject; }
    [] protocols::locks::components::zookeeper::message::ToClient { []; Connected(session timeout)
        Reply(number zxid answer) Happened(zxid event) }
    [] protocols::locks::components::zookeeper::message::Vote { [standing leader]; }
    [M: protocols::components::Carries<protocols::locks::components::zookeeper::message::Message>]
        protocols::locks::components::zookeeper::server::Server<M> { [] changed_by is_leader leads_in serves
        session_ends tree watchers; }
    [] protocols::locks::components::zookeeper::server::Setup { [ensemble tick]; }
    [] protocols::locks::components::zookeeper::sessions::Sessions { [] due expired forget is_connected_elsewhere
        is_elsewhere move_to next touch; }
    [] protocols::locks::components::zookeeper::tree::Applied { [answer touches]; }
    [] protocols::locks::components::zookeeper::tree::Change { []; OpenSession(timeout) CloseSession(session)
        Create(path data owner) Delete(path) SetData(path data) Refuse(0) }
    [] protocols::locks::components::zookeeper::tree::Tree { [] apply children data decide last last_session numbered
        read session sessions stat; }
    [] protocols::locks::components::zookeeper::tree::ZnodeChange { []; Created(0) Deleted(0) Set(0) }
    [] protocols::locks::components::zookeeper::watches::Watches { [] add clear fire forget of_node renew; }
    [] protocols::locks::memcached_lock::recipe::AddState { [] releases_safely repeats server; }
    [] protocols::locks::memcached_lock::recipe::Timer { [] TERMS; Reply(0) }
    [] protocols::locks::memcached_lock::servers::Servers { [] answered choose chosen failed new; }
    [] protocols::locks::memcached_lock::settings::Release { [] key; }
    [] protocols::locks::memcached_lock::settings::Settings { [clients turns lease never_expires work heeds_lease
        allows_for_tick fencing looks_again release servers failures_max ejected_for retry request_timeout think latency
        fsync] counted_on expires lease remove servers; }
    [] protocols::locks::redis_lock::recipe::SingleInstance { [] awaits is_re_entrant repeats; }
    [] protocols::locks::redis_lock::recipe::Timer { [] TERMS; Reply(0) Watchdog(0) RenewRetry(0) }
    [] protocols::locks::redis_lock::settings::Settings { [clients turns redisson lease watchdog work heeds_lease
        fencing two_commands releases_always new_token replica waits finds_master persistence retry request_timeout
        think latency fsync] acquire conflict expire master release renew replica waits_for_replica; }
    [] protocols::locks::redlock::recipe::Majority { [] agreed quorum; }
    [] protocols::locks::redlock::recipe::Timer { [] TERMS; Reply(0) Extend(0) }
    [] protocols::locks::redlock::round::Round { [number sent] agreed has is_complete is_hopeless new note; }
    [] protocols::locks::redlock::settings::Settings { [clients turns masters lease checks_validity allows_for_drift
        extends work heeds_lease fencing looks_again unlocks_everywhere releases_always persistence delays_restart retry
        fixed_retry zones request_timeout think latency fsync] drift is_near masters quorum restart_delay valid_until; }
    [] protocols::locks::zookeeper_lock::recipe::Queueing { [] library watched; }
    [] protocols::locks::zookeeper_lock::recipe::Watched { [path owner]; }
    [] protocols::locks::zookeeper_lock::settings::Ensemble { [] key; }
    [] protocols::locks::zookeeper_lock::settings::Settings { [clients turns ensemble watches_first protects session
        tick work heeds_suspension fencing releases_first request_timeout think latency fsync] ensemble granted prefix
        servers; }
    [] protocols::parameter::BadValue { [0]; }
    [] protocols::parameter::Choice { [key name breaks]; }
    [] protocols::placement::Arc { [until owner]; }
    [] protocols::placement::Evenness { [most least]; }
    [] protocols::placement::Hashing { [algorithm beside with_a_ring join leave points keys place]; }
    [] protocols::placement::Keys { [names positions]; }
    [] protocols::placement::Lookup { [now before]; }
    [] protocols::placement::Moved { [keys ideal]; }
    [] protocols::placement::Placement { [arcs shares now before table] evenness_of_keys evenness_of_ring moved
        moved_from walk; }
    [] protocols::placement::Points { [parameter worth_trying of_all]; }
    [] protocols::placement::Share { [points millionths keys]; }
    [] protocols::protocol::ArrowLabel { []; WithValue(0) }
    [] protocols::references::Reference { [names title address]; }
    ['a] protocols::references::TextSpan<'a> { [text reference]; }
    [] protocols::replication::components::causality::Dot { [replica counter]; }
    [V: Clone] protocols::replication::components::causality::Siblings<V> { [] context holds merge values versions
        write; }
    [] protocols::replication::components::causality::VersionVector { [] compare contains counter entries includes
        insert is_empty merge next_dot; }
    [M: protocols::replication::components::register::CarriesRegister]
        protocols::replication::components::register::Client<M> { [] name; }
    [] protocols::replication::components::register::Load { [intervals interval writes server place clients]; }
    [S: protocols::replication::components::register::Session] protocols::replication::components::register::Message<S>
        { [] TERMS; Request(number verb session) Value(number values session) Done(number session) Refused(number)
        Error(number) }
    [] protocols::replication::components::register::Plan { []; Script(0) Load(0) }
    [] protocols::replication::components::register::Planned { [when verb server] after at; }
    [] protocols::replication::components::register::Setup { [name plan timeout]; }
    [] protocols::replication::components::register::Timer { [] TERMS; }
    [] protocols::replication::components::register::Verb { [] TERMS; Write(0) }
    [] protocols::replication::components::register::When { []; At(0) After(0) AtIfWriteTimedOut(0) }
    [] protocols::replication::components::register::WriteOrder { [] acknowledged called is_acknowledged overlap
        precedes; }
    [] protocols::replication::components::register::calls::Call { [client verb called ended] answered; }
    [] protocols::replication::components::register::calls::Event { []; Called(0) Ended(0 1) }
    [] protocols::replication::components::register::calls::Reply { [] is_answer is_response; Found(0) }
    ['a] protocols::replication::components::register::cards::Clients<'a> { [is_load] card precedes was_read
        witnessed; }
    [] protocols::replication::leader_follower::log::Disk { [log term]; }
    [] protocols::replication::leader_follower::log::Log { [0] between end get has position reaches shared shared_with
        term_ends; }
    [] protocols::replication::leader_follower::log::LogPosition { [term index]; }
    [] protocols::replication::leader_follower::log::Record { [] TERMS; Entry(index write) Rewind(index)
        Term(term leader) }
    [] protocols::replication::leader_follower::log::Write { [term value is_large]; }
    [] protocols::replication::leader_follower::message::Message { [] TERMS; Client(0) PassOn(0)
        PassBack(number client answer) Follow(term) Subscribe(term term_ends) Log(end term after writes)
        Received(index term) Applied(index term) Heartbeat(term sent) Lease(term since) Poll(term)
        Position(term term_ends sent) Promote(term since) }
    [] protocols::replication::leader_follower::message::Request { [client number verb session via]; }
    [] protocols::replication::leader_follower::message::Session { [position first_read_at last_write]; }
    [] protocols::replication::leader_follower::message::Timer { [] TERMS; Apply(index) Served(ticket request)
        WaitLimit(index) ReadWait(ticket) }
    [] protocols::replication::leader_follower::plans::Clients { [] count key; }
    [] protocols::replication::leader_follower::server::Server { [] leads; }
    [] protocols::replication::leader_follower::settings::Failover { [] key; }
    [] protocols::replication::leader_follower::settings::Mistake { [] key; }
    [] protocols::replication::leader_follower::settings::Reads { [] key; }
    [] protocols::replication::leader_follower::settings::Settings { [way reads clients followers apply read_wait
        degrades wait_limit failover patience rewinds service requests writes timeout latency_model latency fsync
        mistake] beat has_monitor heartbeat_interval is_watched_at lease monitor server servers; }
    [] protocols::replication::leader_follower::settings::SyncMode { [] key; }
    [] protocols::replication::merging_replicas::history::DottedUpdate { [dot update]; }
    [] protocols::replication::merging_replicas::history::History { [] after_loss contains contested counted insert lost
        merge record revived seen updates; }
    [] protocols::replication::merging_replicas::message::Cause { [] TERMS; Update(0) }
    [] protocols::replication::merging_replicas::message::Message { [] TERMS; State(0) StateBack(0) Ack(0)
        Operation(0) }
    [] protocols::replication::merging_replicas::message::Record { [cause number identity snapshot] TERMS; }
    [] protocols::replication::merging_replicas::message::Snapshot { [state history] initial; }
    [] protocols::replication::merging_replicas::message::Timer { [] TERMS; User(0) }
    [] protocols::replication::merging_replicas::plans::Plan { [] key next object; }
    [] protocols::replication::merging_replicas::replica::Disk { [] snapshot; }
    [] protocols::replication::merging_replicas::replica::Replica { [] author snapshot; }
    [] protocols::replication::merging_replicas::settings::Merge { [] key; }
    [] protocols::replication::merging_replicas::settings::Mistake { [] key; }
    [] protocols::replication::merging_replicas::settings::Settings { [plan merge replicas spread interval latency
        latency_model fsync mistake] conflict object peers; }
    [] protocols::replication::merging_replicas::settings::Spread { [] key; }
    [] protocols::replication::merging_replicas::state::Counter { [0]; }
    [] protocols::replication::merging_replicas::state::Stamped { [time value]; }
    [] protocols::replication::merging_replicas::state::State { [] entries initial merge share update value; AddWins(0)
        TwoPhase(added removed) Union(0) Likes(0) Stock(restocked sold) Names(0) LastWrite(0) }
    [] protocols::replication::merging_replicas::value::Item { [] ALL text; }
    [] protocols::replication::merging_replicas::value::Name { [0] text; }
    [] protocols::replication::merging_replicas::value::Object { [] title; }
    [] protocols::replication::merging_replicas::value::Update { [] overrules text; Add(0) Remove(0) Rename(0) }
    [] protocols::replication::merging_replicas::value::Value { [] after allows has initial text; List(0) Likes(0)
        Stock(0) Names(0) }
    [] protocols::replication::partitioned_register::message::Message { [] TERMS; Client(0) Forward(request)
        Answer(request values) Ask(request) Have(request version) Store(request version) Stored(request tag)
        Update(content) CatchUp(content) Replicate(round epoch version) Accepted(round epoch) Elect(epoch)
        Vote(epoch version) Superseded(epoch) }
    [] protocols::replication::partitioned_register::message::Request { [client number writes] of; }
    [] protocols::replication::partitioned_register::message::Timer { [] TERMS; Reconnect(0) }
    [] protocols::replication::partitioned_register::replica::Content { [version siblings] lacks merge of values; }
    [] protocols::replication::partitioned_register::replica::Disk { [content epoch] face status; }
    [] protocols::replication::partitioned_register::replica::Record { [] TERMS; Copy(content made_for) Epoch(0) }
    [] protocols::replication::partitioned_register::replica::Replica { [latest] recovered takes; }
    [] protocols::replication::partitioned_register::replica::Tag { [epoch number writer]; }
    [] protocols::replication::partitioned_register::replica::Version { [tag value replaces] after; }
    [] protocols::replication::partitioned_register::settings::Clients { [] key; }
    [] protocols::replication::partitioned_register::settings::Mistake { [] key; }
    [] protocols::replication::partitioned_register::settings::Quorums { [] key; }
    [] protocols::replication::partitioned_register::settings::Settings { [way replicas quorums lease clients requests
        timeout latency_model latency fsync mistake] c2 conflict majority peers read_quorum servers write_quorum; }
    [] protocols::replication::partitioned_register::settings::Strategy { [] key; }
    [] protocols::replication::quorum_store::delays::Delays { [] key of_leg; }
    [] protocols::replication::quorum_store::delays::Mixture { [] sample; }
    [] protocols::replication::quorum_store::disk::Change { [] TERMS; }
    [] protocols::replication::quorum_store::disk::Disk { [versions hints] values; }
    [] protocols::replication::quorum_store::disk::Hint { [versions made]; }
    [] protocols::replication::quorum_store::disk::Record { [change disk] TERMS; }
    [] protocols::replication::quorum_store::message::Message { [] TERMS; Client(0) Store(ticket versions)
        StandIn(ticket replica versions) Ack(ticket) Fetch(ticket of_stand_in) Copy(ticket versions)
        Repair(ticket versions) Hint(versions) Taken(versions) }
    [] protocols::replication::quorum_store::message::RequestId { [number started]; }
    [] protocols::replication::quorum_store::message::Timer { [] TERMS; Silence(ticket) HandOff(number replica)
        Transit(number to message) }
    [] protocols::replication::quorum_store::plans::Clients { [] count key; }
    [] protocols::replication::quorum_store::server::Server { [] opened_since read settings state write; }
    [] protocols::replication::quorum_store::server::reads::Read { [stage copies]; }
    [] protocols::replication::quorum_store::server::reads::Stage { []; Collecting(0) WritingBack(0 1) }
    [] protocols::replication::quorum_store::server::writes::Write { [versions needed confirmed missing]; }
    [] protocols::replication::quorum_store::settings::Mistake { [] key; }
    [] protocols::replication::quorum_store::settings::ReadRepair { [] key; }
    [] protocols::replication::quorum_store::settings::Settings { [n w r clients wait requests is_sloppy others
        keeps_siblings read_repair hint_window gc_grace repair_every not_found_counts timeout delays distance
        latency_model latency fsync mistake] all_servers pending replica_timeout replicas server servers; }
    [] protocols::replication::quorum_store::versions::Cell { [stamp value] reconcile; }
    [] protocols::replication::quorum_store::versions::Versions { [] add_sibling context is_tombstone merge stamp told
        values; Last(0) Concurrent(0) }
    [] protocols::requests::idempotent_request::client::Client { [] awaits belief customer; }
    [] protocols::requests::idempotent_request::instance::Instance { [] memory throws; }
    [] protocols::requests::idempotent_request::message::Call { [request handler step] TERMS; }
    [] protocols::requests::idempotent_request::message::Message { [] TERMS; Request(0) Reply(request reply)
        Collect(call key receipt) Collected(call receipt) Store(0) Redis(0) }
    [] protocols::requests::idempotent_request::message::Receipt { [number customer amount]; }
    [] protocols::requests::idempotent_request::message::Reply { [] TERMS; Paid(0) }
    [] protocols::requests::idempotent_request::message::Request { [number verb customer key amount] TERMS; }
    [] protocols::requests::idempotent_request::message::Timer { [] TERMS; }
    [] protocols::requests::idempotent_request::message::Verb { [] TERMS; }
    [] protocols::requests::idempotent_request::provider::Booking { [receipt] TERMS; }
    [] protocols::requests::idempotent_request::settings::Errors { [] key; }
    [] protocols::requests::idempotent_request::settings::Mistake { [] key; }
    [] protocols::requests::idempotent_request::settings::OnTimeout { [] key; }
    [] protocols::requests::idempotent_request::settings::Plan { [] key; }
    [] protocols::requests::idempotent_request::settings::Settings { [way plan on_timeout instances attempts timeout
        lease retention_hours errors provider_honours_keys in_redis latency_model latency fsync mistake] conflict
        customers instance provider redis retention store uses_redis; }
    [] protocols::requests::idempotent_request::strategy::Step { [] TERMS; }
    [] protocols::requests::idempotent_request::strategy::Strategy { [] calls_provider claims_in_redis has_tokens key
        steps; }
    [] protocols::requests::idempotent_request::tables::Key { []; Payment(customer key) Token(customer) }
    [] protocols::requests::idempotent_request::tables::Payment { [key first version state] is_abandoned; }
    [] protocols::requests::idempotent_request::tables::Row { []; Payment(0) Token(customer) Charge(0) }
    [] protocols::requests::idempotent_request::tables::State { []; Claimed(until) Done(0) }
    [] protocols::requests::ordered_requests::instance::Instance { [] jobs; }
    [] protocols::requests::ordered_requests::instance::workers::Job { [number step origin phase] has_thread; }
    [] protocols::requests::ordered_requests::instance::workers::Origin { [partition offset generation]; }
    [] protocols::requests::ordered_requests::instance::workers::Workers { [] abandon dispatch enqueue jobs
        lock_answered new retry store_lost take_ended worked written; }
    [] protocols::requests::ordered_requests::message::Action { [] TERMS name next number state; }
    [] protocols::requests::ordered_requests::message::Call { [step job] TERMS; }
    [] protocols::requests::ordered_requests::message::ClientTimer { [] TERMS; Next(0) Resend(request) }
    [] protocols::requests::ordered_requests::message::Message { [] TERMS accepts; Do(0) Accepted(0) Done(0) Broker(0)
        Store(0) Redis(0) }
    [] protocols::requests::ordered_requests::message::Step { [order action key] TERMS key_text name; }
    [] protocols::requests::ordered_requests::message::Timer { [] TERMS; Work(job step) Retry(job) }
    [] protocols::requests::ordered_requests::router::Router { [] held; }
    [] protocols::requests::ordered_requests::settings::Failing { [] key; }
    [] protocols::requests::ordered_requests::settings::Guard { [] key; }
    [] protocols::requests::ordered_requests::settings::Mistake { [] key; }
    [] protocols::requests::ordered_requests::settings::OnFailure { [] key; }
    [] protocols::requests::ordered_requests::settings::Settings { [way guard orders by_seller instances standby threads
        work gap client_waits drains partitions prefetch fans_out idempotent_producer session heartbeat failing
        on_failure latency_model latency fsync mistake] conflict key ownership redis store work_of; }
    [] protocols::requests::ordered_requests::settings::Strategy { [] key; }
    [] protocols::requests::ordered_requests::tables::Key { []; Order(0) Fence(0) }
    [] protocols::requests::ordered_requests::tables::Row { []; Order(0) Fence(order generation) }
    [] protocols::scaling::peak_shaving::broker::Broker { [settings waiting handed_out] backlog; }
    [] protocols::scaling::peak_shaving::broker::QueueRecord { [] TERMS; Enqueued(ticket offset)
        Removed(ticket offset) }
    [] protocols::scaling::peak_shaving::broker::Queued { [ticket]; }
    [] protocols::scaling::peak_shaving::buyers::Buyers { [] waits; }
    [] protocols::scaling::peak_shaving::database::Job { [ticket row]; }
    [] protocols::scaling::peak_shaving::database::OrderDatabase { [settings tables pool locks] job jobs; }
    [] protocols::scaling::peak_shaving::message::Decision { [] TERMS; }
    [] protocols::scaling::peak_shaving::message::Message { [] TERMS; Buy(0) Answer(ticket reply) Take(0) Get(0)
        Decrement(0) SomeLeft(0) NoneLeft(0) Taken(0) Marked(0) PutBack(0) Reset(left orders) Replicate(0) Publish(0)
        Queued(0) Rejected(0) Order(ticket offset) Ack(ticket offset) Decided(ticket decision sold) }
    [] protocols::scaling::peak_shaving::message::Reply { [] TERMS ends_wait; }
    [] protocols::scaling::peak_shaving::message::RequestId { [buyer attempt click]; }
    [] protocols::scaling::peak_shaving::message::Timer { [] TERMS; Arrival(0) Retry(0) GiveUp(0) Redeliver(0)
        Update(0 1) Unlock(0 1) }
    [] protocols::scaling::peak_shaving::redis::Redis { [settings is_master left marks]; }
    [] protocols::scaling::peak_shaving::settings::Chance { [] key; }
    [] protocols::scaling::peak_shaving::settings::Mistake { [] key; }
    [] protocols::scaling::peak_shaving::settings::Policy { [] key; }
    [] protocols::scaling::peak_shaving::settings::Settings { [way stock buyers rate workers service chance timeout
        retries clicks limit policy update hold rows has_replica latency mistake] broker conflict database lasting
        places queue_capacity redelivery redis_servers work; }
    [] protocols::scaling::peak_shaving::settings::Strategy { [] key; }
    [] protocols::scaling::peak_shaving::settings::Update { [] key; }
    [] protocols::scaling::peak_shaving::tables::Order { [ticket is_paid is_closed]; }
    [] protocols::scaling::peak_shaving::tables::Tables { [rows orders sold] has_decided has_order has_refused has_stock
        left orders_of; }
    [] protocols::scaling::peak_shaving::tables::Transaction { [] TERMS; Stocked(pieces rows) Sale(ticket row)
        Refusal(0) Payment(buyer number) Closure(buyer number) }
    [] protocols::scaling::resharding::client::Client { [pending]; }
    [] protocols::scaling::resharding::message::Call { [checkpoint round]; }
    [] protocols::scaling::resharding::message::Message { [] TERMS; Request(0) Reply(request reply) Order(call order)
        Report(call report) Table(0) Query(0) Found(0) }
    [] protocols::scaling::resharding::message::Order { [] TERMS; Copy(keys position) Follow(position)
        Load(changes manner) Stop(position) Switch(0) Forget(0) }
    [] protocols::scaling::resharding::message::Reply { [] TERMS; Written(0) Row(0) Moved(owner epoch) Ask(0) }
    [] protocols::scaling::resharding::message::Report { [] TERMS; Rows(log rows scanned) Log(0) Stopped(0) Listed(0) }
    [] protocols::scaling::resharding::message::Request { [key verb number epoch is_asking] TERMS; }
    [] protocols::scaling::resharding::message::Scanned { [up_to rows]; }
    [] protocols::scaling::resharding::message::Tail { [changes end]; }
    [] protocols::scaling::resharding::message::Timer { [] TERMS; }
    [] protocols::scaling::resharding::message::Verb { [] TERMS is_first_write; Update(0) SecondWrite(0) }
    [] protocols::scaling::resharding::mover::Checkpoint { [stage epoch] TERMS; }
    [] protocols::scaling::resharding::mover::Mover { [layout at changes rows] answers_awaited; }
    [] protocols::scaling::resharding::placement::Layout { [settings] keys moves of owner seller shards slot table; }
    [] protocols::scaling::resharding::queries::Analyst { [layout asked awaited rows] page; }
    [] protocols::scaling::resharding::queries::Found { [] TERMS; Rows(0) Counts(0) }
    [] protocols::scaling::resharding::queries::Query { [] TERMS; List(seller) First(0) Both(0) }
    [] protocols::scaling::resharding::settings::Back { [] key; }
    [] protocols::scaling::resharding::settings::Check { [] key; }
    [] protocols::scaling::resharding::settings::Mistake { [] key; }
    [] protocols::scaling::resharding::settings::Placement { [] key; }
    [] protocols::scaling::resharding::settings::Settings { [way placement shards added rows shard_key work begins
        requests batch speed lag switch_timeout limit check back remembers_ask page tables table_by_quotient
        ids_in_steps latency_model latency fsync mistake] all_shards conflict is_query placed_by shard writers; }
    [] protocols::scaling::resharding::settings::ShardKey { [] key; }
    [] protocols::scaling::resharding::settings::Strategy { [] key writes_twice; }
    [] protocols::scaling::resharding::settings::Work { [] key; }
    [] protocols::scaling::resharding::shard::Shard { [layout place store held] record row; }
    [] protocols::scaling::resharding::slots::Route { []; Moved(0) Ask(0) }
    [] protocols::scaling::resharding::slots::Slot { [] route; MigratingTo(0) ImportingFrom(0) At(0) }
    [] protocols::scaling::resharding::store::Accepted { [change epoch]; }
    [] protocols::scaling::resharding::store::Record { [] TERMS; Commit(0) Carried(0) Inserted(0) Routing(0) Locked(0) }
    [] protocols::scaling::resharding::store::Row { [version value] FIRST; }
    [] protocols::scaling::resharding::store::RowChange { [key row]; }
    [] protocols::scaling::resharding::store::Store { [log inserted epoch is_read_only has_open_slots locked_up_to
        records] row; }
    [] protocols::scaling::resharding::store::WriteMode { [] affects; }
    [] protocols::scaling::search_index::application::Application { [] list misses; }
    [] protocols::scaling::search_index::follower::Checkpoint { [position] TERMS; }
    [] protocols::scaling::search_index::follower::Follower { [] awaits backlog changes position; }
    [] protocols::scaling::search_index::index::Disk { [translog]; }
    [] protocols::scaling::search_index::index::Index { [] is_primary routing shard; }
    [] protocols::scaling::search_index::index::Record { [] TERMS; Operation(0) Routing(0) }
    [] protocols::scaling::search_index::master::Routing { [term primary replica] TERMS decided initial is_newer_than; }
    [] protocols::scaling::search_index::message::Call { [number statement] TERMS; }
    [] protocols::scaling::search_index::message::Message { [] TERMS; Request(number client request) Reply(number reply)
        Replicate(0) Replicated(0) StaleTerm(0) FailReplica(term) Routing(0) Store(0) }
    [] protocols::scaling::search_index::message::Reply { [] TERMS; Written(id stamp forced_refresh) Hits(0)
        Document(0) }
    [] protocols::scaling::search_index::message::Request { [] TERMS of; Write(id body condition) Fetch(0) }
    [] protocols::scaling::search_index::message::Statement { [] TERMS; }
    [] protocols::scaling::search_index::message::Timer { [] TERMS; Timeout(0) }
    [] protocols::scaling::search_index::plans::Action { []; Edit(0) EditInVain(0) Script(0) Fetch(0) OpenPage(0) }
    [] protocols::scaling::search_index::plans::Plan { [] actions after_saving key; }
    [] protocols::scaling::search_index::settings::Mistake { [] key; }
    [] protocols::scaling::search_index::settings::Refresh { [] key; }
    [] protocols::scaling::search_index::settings::Settings { [way plan products versions refresh refresh_interval
        lists_rows lag workers marks_deleted gc_deletes replicas syncs_later latency_model latency fsync mistake]
        conflict copy lag_allowed master replica_timeout write_timeout; }
    [] protocols::scaling::search_index::settings::Strategy { [] has_follower key; }
    [] protocols::scaling::search_index::settings::Versions { [] key; }
    [] protocols::scaling::search_index::shard::Body { [] TERMS; Whole(0) Fields(before after) }
    [] protocols::scaling::search_index::shard::Condition { []; Internal(0) External(0) ExternalGte(0) Unchanged(0) }
    [] protocols::scaling::search_index::shard::Content { []; Document(0) Deleted(0) }
    [] protocols::scaling::search_index::shard::Operation { [id stamp version content] document; }
    [] protocols::scaling::search_index::shard::Shard { [] apply content get hits latest next_version recovered refresh
        searchable sequence shows; }
    [] protocols::scaling::search_index::shard::Stamp { [term sequence]; }
    [] protocols::scaling::search_index::tables::Change { []; Put(document before) Delete(0) }
    [] protocols::scaling::search_index::tables::Document { [product category]; }
    [] protocols::scaling::search_index::tables::Edit { [] write; Save(0) Delete(0) }
    [] protocols::scaling::search_index::tables::Key { []; Product(0) }
    [] protocols::scaling::search_index::tables::Product { [id version price stock updated_at] initial; }
    [] protocols::scaling::search_index::tables::Products { [] apply differences document documents initial of replay
        rows; }
    [] protocols::scaling::search_index::tables::Row { []; Product(0) Category(0) Outbox(0) }
    [] protocols::scaling::service_chain::guards::Breaker { [] NEW admits is_closed record; Closed(failures)
        Open(since last_refusal) HalfOpen(probe) }
    [] protocols::scaling::service_chain::guards::Budget { [] earn spend; }
    [] protocols::scaling::service_chain::message::Call { [ticket attempt deadline parent]; }
    [] protocols::scaling::service_chain::message::CallId { [click serial]; }
    [] protocols::scaling::service_chain::message::Deadline { []; Within(0) At(0) }
    [] protocols::scaling::service_chain::message::Message { [] TERMS answer response; Call(0) Reply(0) Error(0)
        Overloaded(0) Late(0) BreakerOpen(0) }
    [] protocols::scaling::service_chain::message::Origin { [caller ticket]; }
    [] protocols::scaling::service_chain::message::Timer { [] TERMS; Click(0) TimeOut(0) BackOff(0) Done(0) }
    [] protocols::scaling::service_chain::service::Job { [origin tries]; }
    [] protocols::scaling::service_chain::service::Service { [settings received breakers] awaiting backs_off breaker
        busy shuns waiting; }
    [] protocols::scaling::service_chain::settings::Breakers { [] key; }
    [] protocols::scaling::service_chain::settings::Mistake { [] key; }
    [] protocols::scaling::service_chain::settings::Retries { [] key; }
    [] protocols::scaling::service_chain::settings::SecondPath { [] key; }
    [] protocols::scaling::service_chain::settings::Settings { [depth retries tries budget timeout timeouts_fall
        back_off jitter deadlines breakers second_path workers pool_per_callee queue capacity rate clicks is_random
        patience errors creates_orders mistake] around back_off_after between_clicks callee calls_allowed conflict
        forks_at is_load is_retried service_time side_service takes_second_path think_time timeout_for tries_at; }
    [] protocols::scaling::service_chain::store::Store { [trouble received] is_busy waiting; }
    [] protocols::scaling::service_chain::users::Users { [settings clicks answered failed failures] waiting_since; }
    [] protocols::scaling::unique_ids::client::Client { [settings received first latest] awaits reads; }
    [] protocols::scaling::unique_ids::database::Advanced { [] TERMS; }
    [] protocols::scaling::unique_ids::database::Counter { [] FROM_ONE in_steps; }
    [] protocols::scaling::unique_ids::generator::Disk { [limit]; }
    [] protocols::scaling::unique_ids::generator::Generator { [settings wait latest] is_running; }
    [] protocols::scaling::unique_ids::generator::Record { [] TERMS; Limit(0) Worker(0) }
    [] protocols::scaling::unique_ids::generator::Wait { []; Sleep(0) Limit(0) }
    [] protocols::scaling::unique_ids::id::Id { [] face shard short through_javascript value; Counted(0) Snowflake(0)
        Random(0 1) }
    [] protocols::scaling::unique_ids::message::Message { [] TERMS; Next(request) Issued(request id)
        Refused(request reason) Reserve(length) Segment(ids) Register(time) Worker(worker reported) Report(time) }
    [] protocols::scaling::unique_ids::message::Reason { []; ClockBehind(0) }
    [] protocols::scaling::unique_ids::message::Timer { [] TERMS; Timeout(0) }
    [] protocols::scaling::unique_ids::registry::Registration { [time] TERMS; }
    [] protocols::scaling::unique_ids::segments::SegmentGenerator { [] left; }
    [] protocols::scaling::unique_ids::settings::Format { [] key; }
    [] protocols::scaling::unique_ids::settings::Mistake { [] key; }
    [] protocols::scaling::unique_ids::settings::Settings { [way generators requests every is_poisson timeout remembers
        enforces_check sequences segment increment shards format has_competitor mistake] fills_shards generator
        generator_count planned store; }
    [] protocols::scaling::unique_ids::settings::Strategy { [] key reads_clock; }
    [] protocols::scaling::unique_ids::shards::Spread { [counts total most] add fullest is_skewed new; }
    [] protocols::scaling::unique_ids::snowflake::IdFields { [time worker sequence] id of; }
    [] protocols::scaling::unique_ids::snowflake::Millisecond { [0] end of since; }
    [] protocols::scaling::unique_ids::snowflake::Next { []; Id(0) Refuse(0) Sleep(0) Outwait(0) }
    [] protocols::scaling::unique_ids::snowflake::Snowflake { [] new next; }
    [] protocols::sessions::web_session::balancer::Balancer { [] is_available load; }
    [] protocols::sessions::web_session::browser::Browser { [] confirmed cookie has_failed is_done login_state settings
        standing told unanswered; }
    [] protocols::sessions::web_session::browser::LoginState { []; LoggedIn(id told) }
    [] protocols::sessions::web_session::message::Action { [] TERMS; LogIn(user) Add(attribute item) }
    [] protocols::sessions::web_session::message::Click { [0] TERMS; }
    [] protocols::sessions::web_session::message::HttpRequest { [number address cookie action] TERMS; }
    [] protocols::sessions::web_session::message::HttpResponse { [number page cookie keeps] TERMS; }
    [] protocols::sessions::web_session::message::Located { [primary backup]; }
    [] protocols::sessions::web_session::message::Message { [] TERMS; Ask(0) Answer(0) Peer(0) Store(0) }
    [] protocols::sessions::web_session::message::Page { [] TERMS; Shows(id session) Goodbye(id) }
    [] protocols::sessions::web_session::message::Peer { [] TERMS; Delta(number id user attribute)
        Copy(number id session) Stored(number) Whereabouts(id located) Gone(number id) Fetch(number id)
        Fetched(number session) Everything(sessions located is_member) }
    [] protocols::sessions::web_session::message::ServerTimer { [] TERMS; Work(0) NoStore(0) }
    [] protocols::sessions::web_session::message::SetCookie { []; Set(0) }
    [] protocols::sessions::web_session::server::Keys { [signs]; }
    [] protocols::sessions::web_session::server::LocalSession { [session used part]; }
    [] protocols::sessions::web_session::server::ReplicaRole { []; Primary(backup) Backup(primary) }
    [] protocols::sessions::web_session::server::Server { [] action jobs kept local_session sessions signs_with; }
    [] protocols::sessions::web_session::session::Contents { [] add attribute count lacks set; }
    [] protocols::sessions::web_session::session::Cookie { [holds route] bytes id; }
    [] protocols::sessions::web_session::session::Holds { []; Identifier(0) Token(0) }
    [] protocols::sessions::web_session::session::Session { [user contents] fields from_fields of read serialised
        stored; }
    [] protocols::sessions::web_session::session::SessionId { [0]; }
    [] protocols::sessions::web_session::session::Token { [id session key expires bytes] bytes; }
    [] protocols::sessions::web_session::settings::AppendOnly { [] key; }
    [] protocols::sessions::web_session::settings::LogOut { [] key; }
    [] protocols::sessions::web_session::settings::Mistake { [] key; }
    [] protocols::sessions::web_session::settings::Routing { [] key; }
    [] protocols::sessions::web_session::settings::Settings { [keeping routing synchronous local_copy denylist servers
        standby users one_network clicks think tabs own_attributes log_out work item_bytes time_out store_wait
        append_only latency fsync mistake] address balancer browser conflict has_store persistence picker place places
        replicates route server server_index server_indices store user; }
    [] protocols::sessions::web_session::settings::Storage { [] key; }
    [T] protocols::setting::Setting<T> { [] cited help named of parameter source; }
    [] protocols::subjects::Group { [title subjects]; }
    [] protocols::subjects::Subject { [name question picture scenarios protocol comparison] answer chapter
        is_the_shop; }
    [] protocols::topics::Topic { [words related scenarios]; }
    [] protocols::transactions::best_effort_notification::message::Message { [] TERMS; Client(0) Broker(0) Notice(0) }
    [] protocols::transactions::best_effort_notification::message::Notice { [] TERMS; Notify(event is_signed)
        Success(transaction) Failure(transaction) Statement(events) }
    [] protocols::transactions::best_effort_notification::message::NotifierTimer { [] TERMS; NoAnswer(0) Attempt(0) }
    [] protocols::transactions::best_effort_notification::message::ReceiverTimer { [] TERMS; Work(0) }
    [] protocols::transactions::best_effort_notification::message::Republish { [0] TERMS; }
    [] protocols::transactions::best_effort_notification::notifier::Notices { [] first_open last_row row rows settled; }
    [] protocols::transactions::best_effort_notification::notifier::Notifier { [] next_after schedule table; }
    [] protocols::transactions::best_effort_notification::notifier::Record { [0]; }
    [] protocols::transactions::best_effort_notification::notifier::Row { [event attempts status]; }
    [] protocols::transactions::best_effort_notification::notifier::Status { []; Due(0) }
    [] protocols::transactions::best_effort_notification::receiver::Receiver { [] checks_signatures desk reconciles
        volatile_state; }
    [] protocols::transactions::best_effort_notification::schedule::Schedule { [] confirmation gaps key
        looks_at_the_status_only; }
    [] protocols::transactions::best_effort_notification::sender::Orders { [] has_rejections statement to_hand_over; }
    [] protocols::transactions::best_effort_notification::sender::Row { [] TERMS; Committed(event)
        HandedOver(transaction) Rejected(transaction) }
    [] protocols::transactions::best_effort_notification::sender::Sender { [] desk volatile_state; }
    [] protocols::transactions::best_effort_notification::settings::Mistake { [] key; }
    [] protocols::transactions::best_effort_notification::settings::Settings { [orders at_once rows refuse schedule
        answer_wait says_success failures work reconcile answer_timeout latency_model latency fsync mistake] broker
        business confirms conflict; }
    [] protocols::transactions::components::atomic_commitment::cards::Vote { [transaction state is_blocked]; }
    [] protocols::transactions::components::atomic_commitment::parameters::Refuser { [0]; }
    [] protocols::transactions::components::business::Business { [databases rows orders refuses] amount band brings
        changes client_card column conserved_sum coordinator_card describe imbalance_yuan initial_total is_money label
        ledger name order_label refusal request schema title transition unit; }
    [] protocols::transactions::components::business::Order { [row units] price_yuan; }
    ['a] protocols::transactions::components::business::Site<'a> { [node database stored]; }
    [] protocols::transactions::components::database::Change { [row by]; }
    [] protocols::transactions::components::database::Database { [] abort_at_once decide holder holds holds_all_it_wrote
        in_doubt last_decided last_outcome latest_decided open outcome prepare recovered settle standing state_of
        stray_lock touched_since touches uncommitted unlock_early waiters withdraw write; }
    [] protocols::transactions::components::database::Image { [row before after]; }
    [] protocols::transactions::components::database::Record { [] TERMS of; Prepared(transaction images ended_below)
        Committed(transaction) Aborted(transaction) }
    [] protocols::transactions::components::database::Schema { [rows initially at_least at_most]; }
    [] protocols::transactions::components::database::Stored { [] allows committed forget_below has_forgotten
        is_prepared lose_prepared net_change outcome outcomes prepared read; }
    [] protocols::transactions::components::database::Transaction { [0]; }
    [] protocols::transactions::components::database::TransactionState { []; Waiting(0) Deciding(0) }
    [] protocols::transactions::components::database::Writing { []; Waits(row holder) Refused(row) }
    [] protocols::transactions::components::eventual::InTransit { [name yuan]; }
    [] protocols::transactions::components::eventual::Levels { [available frozen pending] after is_at_rest lowest
        there; }
    [] protocols::transactions::components::eventual::Operation { [] begins undoes word; }
    [] protocols::transactions::components::eventual::Posting { [transaction operation written]; }
    [] protocols::transactions::components::eventual::ServiceRows { [] allow anomaly last levels net_change posted
        posted_since posting read spend touched; }
    ['a] protocols::transactions::components::eventual::Site<'a> { [node schema working stored journals]; }
    [] protocols::transactions::components::eventual::Written { [change before after]; }
    [] protocols::transactions::components::eventual::barrier::Barrier { [] arrives clean query_prepared read reason
        rows; }
    [] protocols::transactions::components::eventual::barrier::BarrierDecision { [rows runs]; }
    [] protocols::transactions::components::eventual::barrier::Row { [transaction operation reason]; }
    [] protocols::transactions::components::eventual::cards::ServiceData<'_> { [] available band barrier_rows card
        last_change reserved; }
    ['a] protocols::transactions::components::eventual::cards::ServiceData<'a> { [business number books]; }
    [] protocols::transactions::components::eventual::fence::Status { [] word; }
    [] protocols::transactions::components::eventual::fence::Verdict { [row queues_delete runs answer]; }
    [] protocols::transactions::components::eventual::service_rows::Anomaly { []; Repeated(0) Late(0) }
    [] protocols::transactions::components::messaging::Event { [transaction order]; }
    [] protocols::transactions::components::messaging::Refuser { [] key; }
    [] protocols::transactions::components::messaging::Service { [] number; }
    ['a] protocols::transactions::components::messaging::cards::Committed<'a> { [books orders in_hands]; }
    [] protocols::transactions::components::messaging::client::AnswerTimeout { [0] TERMS; }
    [M: protocols::components::Carries<protocols::transactions::components::messaging::client::Message>]
        protocols::transactions::components::messaging::client::Client<M> { [] tally unanswered; }
    [] protocols::transactions::components::messaging::client::Message { [] TERMS; Order(transaction order)
        Result(transaction outcome) }
    [] protocols::transactions::components::messaging::client::Setup { [services business at_once answer_timeout]; }
    [] protocols::transactions::components::messaging::consumer::Inbox { [] has_rejected has_seen rows; }
    [] protocols::transactions::components::messaging::consumer::Message { [] TERMS; Notify(event) Done(transaction)
        Refused(transaction) }
    [M: protocols::components::Carries<protocols::transactions::components::messaging::consumer::Message> +
        protocols::components::Carries<protocols::components::broker::message::Message<protocols::transactions::components::messaging::Event>>]
        protocols::transactions::components::messaging::consumer::Receiver<M> { [] desk volatile_state; }
    [] protocols::transactions::components::messaging::consumer::Refusal { [] key; }
    [] protocols::transactions::components::messaging::consumer::Row { [] TERMS; Seen(transaction)
        Rejected(transaction) }
    [] protocols::transactions::components::messaging::consumer::Setup { [business mistake refusal failures tells]; }
    ['a, T] protocols::transactions::components::messaging::show::ServiceNode<'a, T> { [node working stored]; }
    [R: sim::payload::Named] protocols::transactions::components::messaging::tables::Record<R> { [] TERMS;
        Local(posting row) Row(0) }
    [T] protocols::transactions::components::messaging::tables::Tables<T> { [books done table] has; }
    [T: sim::role::Durable] protocols::transactions::components::messaging::tables::VolatileState<T> { [] allows
        intervene is_ahead_of local recovered schema table tables; }
    [] protocols::transactions::components::order_cards::Progress { [transaction decision phase awaited]; }
    [T] protocols::transactions::components::orders::Orders<T> { [waiting] answer answered_below face known_at
        record_outcome status tally unanswered; }
    [] protocols::transactions::components::orders::Tally { [committed aborted pending]; }
    [] protocols::transactions::components::ranges::Ranges { [] contains difference insert numbers; }
    [] protocols::transactions::local_message_table::message::Message { [] TERMS; Client(0) Broker(0) Receiver(0)
        Table(0) }
    [] protocols::transactions::local_message_table::message::RelayTimer { [] TERMS; Republish(0) }
    [] protocols::transactions::local_message_table::message::SenderTimer { [] TERMS; Work(0) Rescan(0) Republish(0) }
    [] protocols::transactions::local_message_table::message::Table { [] TERMS; Rows(rows) MarkSent(row transaction)
        Marked(row transaction) }
    [] protocols::transactions::local_message_table::outbox::Change { [] TERMS; Insert(row event)
        Sent(row transaction kept) Again(row transaction) Done(row transaction) Refused(row transaction)
        Rejected(transaction) }
    [] protocols::transactions::local_message_table::outbox::Outbox { [] is_refused is_rejected next over position
        row_of rows; }
    [] protocols::transactions::local_message_table::outbox::Row { [event status]; }
    [] protocols::transactions::local_message_table::outbox::RowId { [0]; }
    [] protocols::transactions::local_message_table::relay::Relay { [] has is_idle orders; }
    [] protocols::transactions::local_message_table::sender::Sender { [] desk is_at_work_on passes_over volatile_state
        will_send; }
    [] protocols::transactions::local_message_table::settings::Mistake { [] key; }
    [] protocols::transactions::local_message_table::settings::Relaying { [] key; }
    [] protocols::transactions::local_message_table::settings::Settings { [orders at_once rows refuse on_refusal
        transport relaying relays locks_rows poll_interval batch callback rescan publish_retry redeliver work
        answer_timeout latency_model latency fsync mistake] broker broker_node business calls_back conflict forward
        next_hop receiver receiver_node; }
    [] protocols::transactions::local_message_table::settings::Transport { [] key; }
    [] protocols::transactions::saga::client::Client { [orders] texted; }
    [] protocols::transactions::saga::log::Entry { [order course]; }
    [] protocols::transactions::saga::log::Log { [] all_open open outcome; }
    [] protocols::transactions::saga::log::Record { [] TERMS; Opened(transaction order) StepDone(transaction step)
        Turned(transaction step) StepUndone(transaction step) Ended(transaction outcome) Closed(transaction) }
    [] protocols::transactions::saga::log::SagaState { []; Forward(0) Back(from undone) Over(0) }
    [] protocols::transactions::saga::message::Message { [] TERMS; Order(transaction order) Result(transaction outcome)
        Action(transaction order) Compensate(transaction order) Done(transaction) Refused(transaction) Busy(transaction)
        Compensated(transaction) Failed(transaction) Finish(transaction) Finished(transaction)
        Happened(transaction order) Unwound(transaction order) Noted(transaction unwound) Text(transaction) }
    [] protocols::transactions::saga::message::Timer { [] TERMS; Answer(0) Global(0) Retry(0) }
    [] protocols::transactions::saga::orchestrator::Orchestrator { [] course is_retrying last_outcome log state step; }
    [] protocols::transactions::saga::service::Service { [] failing is_pivot lacks number step store; }
    [] protocols::transactions::saga::settings::Isolation { [] key; }
    [] protocols::transactions::saga::settings::Mistake { [] key; }
    [] protocols::transactions::saga::settings::Settings { [participants orders at_once rows refuse choreographed
        forward pivot credits_last guarded isolation text_message saga_timeout retry doubling answer_timeout
        latency_model latency fsync mistake] business client conflict first_recipient first_to_ask has_semantic_locks
        is_orchestrated is_pivot may_turn_back_in_doubt may_turn_back_when_refused node pause_before_repeat service
        services step steps; }
    [] protocols::transactions::saga::settings::TextMessage { [] key; }
    [] protocols::transactions::saga::store::Event { []; Happened(0) Unwound(0) Over(0) }
    [] protocols::transactions::saga::store::Record { [] transaction;
        Local(transaction posting barrier event flags remembers) Published(transaction) Unflagged(transaction)
        Spent(row amount) }
    [] protocols::transactions::saga::store::Store { [books barrier] flag flags found last outbox spent unpublished; }
    [] protocols::transactions::tcc::branch::Branch { [] allows_try failing is_failing is_guarded table; }
    [] protocols::transactions::tcc::coordinator::Coordinator { [] announcing awaits_stand_by last_decision log rank
        second_phase; }
    [] protocols::transactions::tcc::coordinator::SecondPhase { [outcome left repeated]; }
    [] protocols::transactions::tcc::initiator::Initiator { [] stage tally unanswered; }
    [] protocols::transactions::tcc::initiator::Stage { []; Trying(registered tried) Ending(wants) }
    [] protocols::transactions::tcc::log::Entry { [order branches decided]; }
    [] protocols::transactions::tcc::log::Log { [] all_open is_over open outcome; }
    [] protocols::transactions::tcc::log::Record { [] TERMS; Opened(transaction order answered_below)
        Branch(transaction branch) Decided(transaction outcome) Ended(transaction) }
    [] protocols::transactions::tcc::message::Message { [] TERMS second_phase; Begin(transaction order answered_below)
        Begun(transaction) Register(transaction branch) Registered(transaction branch) Try(transaction order)
        Tried(transaction) Refused(transaction) Submit(transaction) GiveUp(transaction) Confirm(transaction order)
        Cancel(transaction order) Confirmed(transaction) Cancelled(transaction) Failed(transaction)
        Result(transaction outcome) Replicate(record) Replicated(record decided) }
    [] protocols::transactions::tcc::message::Timer { [] TERMS; Call(0) Global(0) Retry(0) TakeOver(0) Clean(0) }
    [] protocols::transactions::tcc::settings::Guard { [] key; }
    [] protocols::transactions::tcc::settings::Mistake { [] key; }
    [] protocols::transactions::tcc::settings::Settings { [participants orders at_once rows refuse guard has_stand_by
        global_timeout call_timeout retry doubling take_over latency_model latency fsync mistake] branches business
        conflict coordinator other_coordinator pause_before_repeat stand_by; }
    [] protocols::transactions::tcc::table::Record { [] transaction; Business(posting fence barrier)
        Fence(transaction status) Cleaned(transaction) }
    [] protocols::transactions::tcc::table::Table { [books barrier] fence fences has_reserved last_outcome reserved; }
    [] protocols::transactions::transactional_message::message::Database { [] TERMS; Execute(transaction order)
        Executed(transaction outcome) Query(transaction half) Standing(transaction half outcome) }
    [] protocols::transactions::transactional_message::message::Message { [] TERMS; Client(0) Broker(0) Receiver(0)
        Database(0) }
    [] protocols::transactions::transactional_message::message::ProducerTimer { [] TERMS; SendTimeout(0) }
    [] protocols::transactions::transactional_message::message::Work { [0] TERMS; }
    [] protocols::transactions::transactional_message::producer::Producer { [] has is_busy orders will_commit; }
    [] protocols::transactions::transactional_message::settings::Check { [] key; }
    [] protocols::transactions::transactional_message::settings::Flushing { [] key; }
    [] protocols::transactions::transactional_message::settings::Mistake { [] key; }
    [] protocols::transactions::transactional_message::settings::Settings { [orders at_once rows refuse on_refusal
        producers check immunity message_immunity check_interval checks flushing failures redeliver work answer_timeout
        latency_model latency fsync mistake] broker broker_node business checking conflict database_node flush receiver
        receiver_node; }
    [] protocols::transactions::transactional_message::store::Row { [] TERMS; Rejected(transaction)
        Tombstone(transaction) }
    [] protocols::transactions::transactional_message::store::Store { [] desk has_open open volatile_state; }
    [] protocols::transactions::transactional_message::store::Verdicts { [] has_rejections rules_out tombstones; }
    [] protocols::transactions::two_phase_commit::client::Client { [orders]; }
    [] protocols::transactions::two_phase_commit::coordinator::Coordinator { [] last_decision oldest stage; }
    [] protocols::transactions::two_phase_commit::coordinator::Stage { []; Collecting(yes no)
        Announcing(outcome unacknowledged) }
    [] protocols::transactions::two_phase_commit::log::Log { [] decision is_committed_everywhere outcome
        unacknowledged; }
    [] protocols::transactions::two_phase_commit::log::Record { [] TERMS decision; DecidedCommit(transaction)
        DecidedAbort(transaction) End(transaction) }
    [] protocols::transactions::two_phase_commit::message::Message { [] TERMS decision;
        Order(transaction order answered_below) BeginCommit(transaction order answered_below)
        Prepare(transaction order ended_below) Yes(transaction) No(transaction) Commit(transaction) Abort(transaction)
        Ack(transaction) Inquire(transaction) Heuristic(transaction) Result(transaction outcome) }
    [] protocols::transactions::two_phase_commit::message::Timer { [] TERMS; Votes(0) Retry(0) Inquiry(0) LockWait(0)
        Answer(0) }
    [] protocols::transactions::two_phase_commit::participant::Participant { [] database; }
    [] protocols::transactions::two_phase_commit::settings::Mistake { [] key; }
    [] protocols::transactions::two_phase_commit::settings::Settings { [participants orders at_once rows refuse
        presumed_abort participant_begins inquiry vote_timeout decision_retry inquiry_retry lock_wait answer_timeout
        latency_model latency fsync mistake] business conflict; }
    [] scenario::About { [property faults] only; }
    [] scenario::Scenario { [protocol version values seed faults until schedule about assumed origin] of own_source
        properties property set; }
    [] scenario::assumed::Assumed { []; Faults(0) Stops(0) Reliable(0) PauseMax(0) DelayMax(0) Clocks(0) Also(0) }
    [] scenario::assumptions::Breach { [] condition; TooManyFaults(0) NeverRestarts(0) Crashes(0) Pauses(0)
        DiskStalls(0) ClockFails(0) LongPause(0) LongDelay(0) Excluded(0) }
    [] scenario::catalogue::Catalogue { [0] entries entry families find nearest opening protocol protocols scenario_of
        scenarios scenarios_in; }
    [] scenario::catalogue::Listed { [protocol entry] agrees expected scenario; }
    [] scenario::durations::Durations { [] insert iter longest of outlasting; }
    [] scenario::front::Variant { [id name title]; }
    [] scenario::key_event::KeyEvent { [event kind]; }
    [] scenario::link::Link { [scenario entry at play view compare beside language theme embed is_puzzle readonly
        repeats only digest note] fragment is_as_written of of_entry of_scenario read sharing unframed warning; }
    [] scenario::link::ParseError { [part range what mend instead nearest] meaning sentence; }
    [] scenario::link::Range { [from to]; }
    [] scenario::lookup::Chapter { [subject title answer]; }
    [] scenario::lookup::Coverage { []; Corrected(0) Missing(0) Uncovered(0) }
    [] scenario::lookup::Excerpt { [text marks] pieces spans; }
    [] scenario::lookup::Field { [] key label; Chapter(0) }
    [] scenario::lookup::Hit { [listed]; }
    [] scenario::lookup::Indexer { [] new step; }
    [] scenario::lookup::Lookup { [] find of search; }
    [] scenario::lookup::Reason { [field excerpt]; }
    [] scenario::lookup::Results<'_> { [] chapters reasons subject summary; }
    ['a] scenario::lookup::Results<'a> { [coverage matches related]; }
    [] scenario::monitors::RunMonitors { [] finish new; }
    [] scenario::next::Before { [] of; }
    [] scenario::next::Endings { [] advance go_on known new; }
    [] scenario::next::Next { [prospects left_out] after; }
    [] scenario::next::PossibleEvent { [group name fault]; }
    ['a] scenario::next::Trail<'a> { [run before event] and_then chosen without_last; }
    [] scenario::node_map::NodeMap<'_> { [] fault; }
    ['a] scenario::node_map::NodeMap<'a> { [protocol from to]; }
    [] scenario::notation::Notation<'_> { [] anchor_name local_name message_name moment_name write write_schedule; }
    ['a] scenario::notation::Notation<'a> { [] fault knows_nodes_of new with_now; }
    ['a] scenario::parsing::InputSlice<'a> { [] after bad number of pieces range split split_all split_last text; }
    [] scenario::program::Error { [at message replacement]; }
    [] scenario::program::Example { [file source] text; }
    [] scenario::program::Location { [line column length]; }
    [] scenario::program::Specification { [] compile; }
    [] scenario::run::Digest { [0] short; }
    [] scenario::run::IncrementalRun { [] advance events finish go_on new; }
    [] scenario::run::NodeScene { [face status conditions clock]; }
    [] scenario::run::PropertyVerdict { [property verdict turns]; }
    [] scenario::run::Run { [scenario topology trace ending verdicts beats digest] approach asked charts event_names
        find_event has_charts is_elsewhere is_empty is_remote len measures nodes_by_event of says scene scenes
        scenes_in_words sketch story verdict_text within; }
    [] scenario::run::Scene { [event at nodes cards panels narration]; }
    [] scenario::side_by_side::Carried { [scenario origins left_behind parameters_left] left_behind_by; }
    [] scenario::side_by_side::Difference { [ours theirs at only_in_time] events; }
    [] scenario::side_by_side::LeftBehind { [fault why]; }
    [] scenario::story::ArrowStory { [label parent is_folded]; }
    [] scenario::story::BandSpan { [node band event from to]; }
    [] scenario::story::Change { [event node fields is_routine]; }
    [] scenario::story::ExpiryMark { [node event at label]; }
    [] scenario::story::Note { [event node message is_violation heading text]; }
    [] scenario::story::Story { [is_detailed steps decisive cause faults note bands expiries arrows changes] causes
        changed_fields changes_between is_folded is_step next_step previous_step; }
    [] scenario::talk::Scene { [link] name of; }
    [] scenario::talk::Talk { [scenes language theme] is_named_by read scenes_of; }
    [] scenario::wire::Order { []; Run(number link) Scene(number event) Work(number task share) Stop(number) }
    [] scenario::wire::Report { []; Ran(number run took_micros) Scene(number scene)
        Worked(number answer done took_micros) Refused(number) }
    [] scenario::wire::WireRun { [] into_run of; }
    [] scenario::words::Words<'_> { [] action over starts step; }
    ['a] scenario::words::Words<'a> { [] custom_fault fault intervention local message named new when; }
    [] scenario::work::Task { [] can_be_shared together within; SearchFaults(0) Reach(0 1) SearchOrders(0) RunSeeds(0 1)
        FillTable(0 1) LoadTest(0 1) StudyShop(0) DefaultSearch(0) Sweep(0) Mutate(0) }
    [] scenario::work::TaskResult { [] unreached_lines verdicts; Explored(0) Reached(0) Checked(0) Sampled(0) Table(0)
        LoadTested(0) Studied(0) Searched(0) Swept(0) Mutated(0) }
    [] scenario::work::Work { [] advance answer begin begin_within go_on; SearchFaults(0) Reach(0) SearchOrders(0)
        RunSeeds(0) FillTable(0) LoadTest(0) StudyShop(0) DefaultSearch(0) Sweep(0) Mutate(0) }
    [] search::Verdict { [] sign word; }
    [] search::Verdicts { [rows assumptions beyond left_out notes warnings] has_violation headline is_complete
        left_out_sentences row warning_sentences; }
    [] search::checker::End { []; Limit(0) }
    [] search::checker::Limits { [work_max states_max memory_bytes_max]; }
    [] search::checker::Statistics { [states transitions work depth frontier memory_bytes end]; }
    [] search::comparison_table::ComparisonTable { [of cells] cell together; }
    ['a] search::comparison_table::Figure<'a> { []; Cost(0) Failed(0) Guarantees(0) }
    [] search::comparison_table::Tabulation { [] advance go_on new table; }
    [] search::default_search::Coverage { [properties kinds pairs walks from to longest unreached] TITLE UNREACHED
        sections table; }
    [] search::default_search::ExplainedCounterexample { [violation faults run]; }
    [] search::default_search::KindCoverage { [key name tried left]; }
    [] search::default_search::Options { [faults looks_beyond checks_reachability checker] of; }
    [] search::default_search::Outage { [kind longest] of; }
    [] search::default_search::PropertyCoverage { [id title result]; }
    [] search::default_search::Report { [status runs steps percent_spent summary already answer others untriggered
        coverage verdicts can_go_further] cancelled counterexamples has_violation headline_violation is_complete
        verdicts_when_cancelled; }
    [] search::default_search::Request { [link from properties only pairs steps_max keeps_going] longer of; }
    [] search::default_search::Search { [] go_on has_counterexample latest limit_memory new percent_spent report runs
        scenario statistics steps stop with; }
    [] search::fault_injection::Allowance { [kind node intervention most] of; }
    [] search::fault_injection::Bounds { [runs_max memory_bytes_max]; }
    [] search::fault_injection::Budget { [] allowances at_most in_all left_out new of_faults read up_to with_in_all
        write; }
    [] search::fault_injection::Counterexample { [property link added order at instant why] is_new of opening
        sentence; }
    [] search::fault_injection::Found { [property scenario added begins at instant why digest] is_order_only link; }
    [] search::fault_injection::Progress { [standing runs merged repeating cut open candidates steps states depth place
        covered trying memory_bytes not_replayed] sentence verdicts; }
    [] search::fault_injection::Reach { [] advance go_on new reached; }
    [] search::fault_injection::Reached { []; Breaks(0) }
    [] search::fault_injection::Report { [standing runs merged repeating cut open candidates steps states depth covered
        memory_bytes trying sentence breaks at found_at unreached table] broken_already figures new_break of stopped; }
    [] search::fault_injection::Search { [] ask finish found found_at go_on new parameters progress run_slice runs; }
    [] search::fault_injection::SearchParameters { [scenario from to properties budget aim bounds merging share] of
        shared watched_out with_extended_horizon; }
    [] search::fault_injection::SearchRequest { [link properties faults at_most aim bounds walks_first] ask of
        of_mistake parameters recorded; }
    [] search::fault_injection::SearchStatus { [] word; }
    [] search::load_test::LoadReport { [requests settled events lasted digest cut_off figures faults charts] sentence
        stopped; }
    [] search::load_test::LoadTest { [] advance go_on is_possible new report; }
    [] search::markdown::Review<'_> { [] to_markdown; }
    ['a] search::markdown::Review<'a> { [title scenario url verdicts limits counterexample_url language]; }
    [] search::model_check::Bounds { [states_max depth_max memory_bytes_max]; }
    [] search::model_check::CheckRequest { [link properties faults at_most timers bounds] ask of validate; }
    [] search::model_check::OrderSearch { [] go_on new run_batch; }
    [] search::model_check::Report { [end states generated depth frontier memory_bytes sentence identity verdicts
        unreached table] broken figures of; }
    [] search::model_check::ValidatedRequest { [scenario state_space budget options]; }
    [] search::model_check::Verdict { [property judged opens by_random_walk]; }
    [] search::model_check::VerdictSummary { [] words; Violated(0) Seen(0) }
    [] search::mutation::Mutation { [] advance new report; }
    [] search::mutation::Outcome { [] row word; Needed(0) NoDifference(0) Undecided(0) }
    [] search::mutation::Report { [original safeguards] ADVICE TITLE count groups summary; }
    [] search::mutation::Safeguard { [line code change outcome] sentence; }
    [] search::random_walk::Exploring { [] account advance go_on new report together; }
    [] search::random_walk::Search { [] account ask found go_on new parameters report run_slice steps walks; }
    [] search::random_walk::SearchParameters { [scenario properties aim steps_max share] judged
        without_timing_properties; }
    [] search::searched_table::Cell { [breaks states sentence link lasting] of search words; }
    [] search::seed_sweep::Bar { [from to count]; }
    [] search::seed_sweep::Quantiles { [least lower_quartile median upper_quartile percentile_95 percentile_99 greatest
        mean]; }
    [] search::seed_sweep::Sampling { [] advance go_on new results survey; }
    [] search::seed_sweep::Spread { [id name unit count goes_on for_ever quantiles median_seed bars] bound
        is_for_ever; }
    [] search::seed_sweep::SweepResults { [seeds done until cut events costs properties timeline] sentence; }
    [] search::seed_sweep::Tally { [id title only_possible holds violated not_yet not_seen violated_first not_yet_first]
        broken broken_first runs share_failed; }
    [] search::share::Share { [number of] WHOLE among has; }
    [] search::sweep::Axis { [key values] dimension; }
    [] search::sweep::Cell { [link outcome]; }
    [] search::sweep::Dimension { [] all key name; Parameter(0) Outage(0) }
    [] search::sweep::Grid { [property title axes faults cells] count merge rows summary; }
    [] search::sweep::Outcome { [] cause label sentence; Violated(0) Complete(runs) Incomplete(runs) Untriggered(0)
        Refused(0) Verified(0) }
    [] search::sweep::Request { [link property axes steps_max] of; }
    [] search::sweep::Sweep { [] advance go_on grid new; }
    [] search::verdicts::Beyond { [sentence counterexample]; }
    [] search::verdicts::Row { [property title verdict detail counterexample threshold verified_faults is_complete]; }
    [] shop::About { [name known_as does price buys costs breaks advice]; }
    [] shop::Assumptions { [searches own_orders orders search_queries order_queries server database cache index queue
        hits servers order_servers copies order_copies shards patience] pages; }
    [] shop::Design { [load techniques assumptions] answer beginning has read toggled under with_typed; }
    [] shop::Field { [key name least most] counts_machines get; }
    [] shop::Findings { [design outcome] bottleneck breaks buyers_answered ended fails_buyers gain holds limit
        needs_scaling of promise remedy sentence; }
    [] shop::Kind { [] ALL; }
    [] shop::Layout<'_> { [] all_machines capacity count_field demand has_two_databases machines parts route share
        tiers; }
    ['a] shop::Layout<'a> { [0]; }
    [] shop::Limit { [part rate]; }
    [] shop::Load { [] MOST OFFERED next rate; Steady(0) }
    [] shop::Outcome { [under_way parts sample first_gave_up gave_up buyers_gave_up median p99 longest] fullest usage; }
    [] shop::Price { [words scenario]; }
    [] shop::Remedy { [design name changes]; }
    [] shop::Request { [] ALL is_of_the_sale kind; }
    [] shop::Saturation { [] warning; }
    [] shop::Simulation { [] advance go_on limit new outcome probe; }
    [] shop::Study { [] advance findings finish go_on new; }
    [] shop::Technique { [] ALL about key; }
    [] shop::TierKind { [] is_database name unit; Servers(0) Database(0) Copies(0) }
    [] shop::Usage { [part capacity offered asked] busiest is_full offered_total percent saturation total; }
    [] shop::Visit { [part work writes]; }
    [] shop::Wait { []; Answered(0) }
    [] sim::calls::CallId { [caller number]; }
    [] sim::clock::Clock { [] instant_of monotonic rate_error_ppm wall wall_error_micros wall_micros; }
    [] sim::clock::LocalTime { [] after as_micros from_micros since; }
    [] sim::clock::WallTime { [] after as_micros from_micros since; }
    [] sim::driver::Act { [at node moment counts connected]; }
    [] sim::driver::Choice { [action due] fault; }
    [] sim::driver::Driver { [] add advance choices conclude deadlines_hash digest draws events faults following
        is_awaiting_faults is_between_events new next nodes now replay_to settled shape shape_without_deadlines snapshot
        steps timers until without_digest without_snapshots world; }
    [] sim::driver::Limits { [events_max events_per_instant_max]; }
    [] sim::driver::Next { []; Fault(at fault) Act(0) End(0) }
    [] sim::fault::Fault { [] at_place at_point injection_point is_recovery kind message node place target_mut;
        Crash(node place) PowerLoss(node place kept) Restart(node place) Pause(node place lasting)
        Partition(groups one_way at lasting) Drop(message) Duplicate(message after) Delay(message by)
        SlowLink(from to at lasting by) ClockJump(node place by_micros) ClockRate(node place error_ppm)
        Intervention(node place key arguments) First(action at after) }
    [] sim::fault::InjectionPoint { []; At(0) Before(0) After(0) }
    [] sim::fault_kind::FaultKind { [] ALL NOT_SEARCHED key name of of_key; }
    [] sim::fingerprint::Hasher { [] bytes fast finish keyed number text; }
    ['a] sim::interned::Outline<'a> { [] alone_at choices cuts datagrams disturbs_connection fingerprint has_half_open
        is_connected message new node_of processes renamed_fingerprint status unsynced; }
    [] sim::interned::Part { [] bytes; }
    [] sim::interned::Scope { []; Only(0) }
    [] sim::name::Anchor { [] node; Sends(0) Receives(0) Writes(0) Durable(0) Fires(0) }
    [] sim::name::LocalName { [node kind subject ordinal]; }
    [] sim::name::MessageName { [to kind subject from ordinal]; }
    [] sim::network::Network { [] cuts is_cut; }
    ['a] sim::node::TimeUse<'a> { [reads_clock durations]; }
    [] sim::node::Visibility { []; Fields(0) }
    [] sim::payload::Subject { [0] NONE; }
    [] sim::payload::Tone { []; Decision(0) }
    [] sim::random::Distribution { [] ALPHA_MAX_THOUSANDTHS is_fixed sample; Fixed(0) Uniform(from to) Exponential(mean)
        LogNormal(median sigma_thousandths) Pareto(minimum alpha_thousandths) }
    [] sim::random::Zipf { [] EXPONENT_MAX_THOUSANDTHS RANKS_MAX new rank; }
    [W: sim::recorder::Watcher] sim::recorder::Recording<W> { [trace watcher] new; }
    [] sim::renaming::Renaming { [] all of; }
    [] sim::role::Effect { [] hash_into; Send(to payload connected) Write(record) Set(timer after) Cancel(timer) }
    [] sim::role::Now { [me monotonic wall seed]; }
    [R] sim::role::Records<R> { [0]; }
    [R: sim::role::Role] sim::role::Turn<'_, R> { [] cancel disk draw fsync me now send send_connected set wall write; }
    [] sim::schedule::Schedule { [from actions] gap instant; }
    [] sim::schedule::Scheduled { []; Arrives(0) Fires(node kind subject) Syncs(0) Disconnects(node peer)
        Breaks(one other) }
    [] sim::show::Backlog { [length items limit]; }
    [] sim::show::Bucket { [tokens capacity unit]; }
    [] sim::show::Condition { [kind subject]; }
    [] sim::show::ConservedSum { [name expected now under_way parts]; }
    [] sim::show::Contradiction { [operation excluded_by says possible]; }
    [] sim::show::Database { [node name unit rows journals]; }
    [] sim::show::Effect { [operation holds]; }
    [] sim::show::Epoch { [number name] of; }
    [] sim::show::Explained { []; InOrder(0) Not(0) }
    [] sim::show::Figure { []; Bucket(0) Queue(0) Window(0) States(0) }
    [] sim::show::GrantState { []; To(client lease) }
    [] sim::show::HashRing { [title owners changed]; }
    [] sim::show::History { [title clients initially operations explained] steps; }
    [] sim::show::Holder { [node since believes fencing_token lease renewals entry] of; }
    [] sim::show::IndexRecord { [key value is_committed claims]; }
    [] sim::show::Journal { [name lines]; }
    [] sim::show::Lease { [ends length]; }
    [] sim::show::Ledger { [title databases sum]; }
    [] sim::show::Load { [node available requests in_flight waiting]; }
    [] sim::show::Loads { [title nodes]; }
    [] sim::show::LockMark { [] is_waiting; }
    [] sim::show::LockState { []; Held(0) }
    [] sim::show::LogEntry { [epoch value state is_new]; }
    [] sim::show::Logs { [title epochs servers quorums broken]; }
    [] sim::show::MachineState { [name note is_current next]; }
    [] sim::show::Mailbox { [node name letters]; }
    [] sim::show::Mailboxes { [title boxes]; }
    [] sim::show::NodeStatus { [word mood] new; }
    [] sim::show::Operation { [client called answered changes says value]; }
    [] sim::show::Owner { [node available was_available weight full]; }
    [] sim::show::Panel { []; Ledger(0) Queue(0) Ring(0) Loads(0) Mailboxes(0) Logs(0) History(0) Shards(0) Program(0)
        Views(0) Tables(0) }
    [] sim::show::ProgramMarks { [ran waiting failed printed]; }
    [] sim::show::Queue { [title lock believers waiters grants writes] of; }
    [] sim::show::QueuedMessage { [name state mood]; }
    [] sim::show::Quorum { [on servers decides says]; }
    [] sim::show::QuorumOn { []; Entry(0) }
    [] sim::show::RecordAccess { [record gap sees differs]; }
    [] sim::show::Reserved { [frozen pending]; }
    [] sim::show::ResourceWrite { [node at fencing_token accepted standing]; }
    [] sim::show::Row { [key initially committed uncommitted reserved locked_by waiting]; }
    [] sim::show::RowState { []; WillMove(0) }
    [] sim::show::ServerGrant { [server state]; }
    [] sim::show::ServerLog { [node place epoch snapshot entries applied lease]; }
    [] sim::show::ShardRows { [node rows]; }
    [] sim::show::Shards { [title tells_all shards]; }
    [] sim::show::StaleHolder { [node since fencing_token]; }
    [] sim::show::StatusKind { []; Decided(0) }
    [] sim::show::SumPart { [name amount]; }
    [] sim::show::TableIndex { [name records end]; }
    [] sim::show::Tables { [node engine isolation indexes lanes clients deadlock]; }
    [] sim::show::TimeWindow { [now length start limit admitted count rejected]; }
    [] sim::show::TimedRequest { [client writes called ended service]; }
    [] sim::show::Timeline { [cut healed minority requests]; }
    [] sim::show::TransactionLane { [client is_open note waits_for]; }
    [] sim::show::View { [title node problem figure]; }
    [] sim::show::Waiter { [node since waits_on entry]; }
    [] sim::show::WaitsOn { []; Reply(until) Poll(at) Subscription(until) Watch(entry of) }
    [] sim::time::Instant { [] START as_micros from_micros since; }
    [] sim::time::Span { [] ZERO as_micros days micros millis seconds short times; }
    [] sim::topology::LinkSpec { [from to latency]; }
    [] sim::topology::NodeSpec { [name title position node fsync]; }
    [] sim::topology::Position { []; Service(0) }
    [] sim::topology::Topology { [nodes latency links connection_timeout base_latency] display_name name named of; }
    [] sim::trace::Ending { [] is_limit; }
    [] sim::trace::Local { [name payload due]; }
    [] sim::trace::Message { [name payload connected sent due ends]; }
    [] sim::trace::NodeId { [0] index; }
    [] sim::trace::Step { [at node kind]; }
    [] sim::trace::StepKind { [] is_event; Deliver(0) Fire(0) Durable(0) Disconnected(0) Lose(0 1) Strike(0) Heal(0)
        Send(0) Write(0) Set(0) Cancel(0) }
    [] sim::trace::Stretch { [node what from to]; }
    [] sim::trace::StretchKind { []; Condition(0) }
    [] sim::trace::Trace { [steps events messages locals stretches struck clocks] anchor applied end event event_at
        event_of local message moment sent steps_of; }
    [] sim::world::Action { []; Perform(0) Start(0) Sync(0) Deliver(0) Disconnect(node peer) Fire(node kind subject)
        Break(one other) }
    [] sim::world::World { [] alone_at apply apply_now bytes choices choose clock crash_now cut_now datagrams described
        discard_lost_messages double_now due_of dues effects_of enabled fingerprint fires_at happen_now has_written
        hash_into heal_now in_flight inject_custom_now intervene_now is_busy is_connected is_disk_stalled
        is_on_connection is_syncing lose_now message_in_flight message_under_way monotonic name_in_order network new
        node_of nodes now pass_until pause_now place_in_part point_in_handler restart_now restore status take_apart
        take_apart_in unsynced wake_now; }
    [T] sorted::SortedSet<T> { [] first is_empty iter last len new; }
    [T: Ord] sorted::SortedSet<T> { [] contains difference insert remove; }
    [] state::Action { [] moves_only; Go(0) Drag(0) Reach(event rests) Move(0) Speed(0) Select(0) Point(0) Swept(0 1)
        Preview(0) Change(0) Inject(0) Try(0 1) Arrived(whole took_micros) Shown(0) Explore(0) Choose(0) Rerun(0)
        Reopen(0) Compare(0) CompareEarlier(0) Scale(0) Open(0) Unfold(0) FrontScenario(0) Design(0) Sheet(0) Legend(0)
        Break(0) Language(0) Theme(0) Help(0) Share(0) Present(0) Say(0) Visit(0) Obey(0) }
    [] state::Announcement { [number text notice]; }
    [] state::Browser { [language theme still framed]; }
    [] state::Change { []; Add(0) Replace(0 1) Remove(0) Faults(0) Set(0 1) Seed(0) Until(0) Protocol(0) Assume(0) }
    [] state::ComparisonHandle { [0]; }
    [] state::Frame { [embedded read_only is_puzzle repeats only]; }
    [] state::PlayerState { [entry as_written author run axis scene behind replay cursor glides ghost before preview
        compared has_settings beside kept playing passes speed touched selection popover section sheet legend choosing
        range breaking history earlier warning took_micros expected] asks at compare_settings compare_with complete
        glide is_calm is_played leave open pass pause playback_state plays_from plays_to remember replace_run rescale
        seek standing stops_at title touch written; }
    [] state::Pointing { [targets anchor]; }
    [] state::Route { []; Comparison(0) Shop(0) History(0) Trouble(text problem) }
    [] state::ScenarioHandle { [0]; }
    [] state::Section { [] ALL is_settings key of title; }
    [] state::Speed { [0] ALL NORMAL; }
    [] state::State { [language theme frame place bench unfolded saying says_when_shown inquiry strip shares stage talk
        help acts visits still framed] after default_search notify obey put say say_scene step; }
    [] state::Unfolded { [subject protocol]; }
    [] state::breaking::offers::Offer { [name purpose change]; }
    [] state::breaking::purpose::Purpose { [] ALL title; }
    [] state::breaking::verbs::Verb { [name change] is_common; }
    [] state::edit::Edited { [scenario what keeps_past]; }
    [] state::embedding::Order { []; Play(0) Seek(0) SeekEvent(0) Load(0) Return(0) Theme(0) }
    [] state::exploring::command::Command { []; Ask(0) Hear(number answer done took_micros) Lose(0) Open(0) Compare(0)
        ShowResult(0) }
    [] state::exploring::fixes::Fix { [property name change]; }
    [] state::exploring::inquiry::Inquiry { [number asked run course answer took_micros trigger is_in_front] broken
        broken_already fix found is_in_progress is_under_way little longer one_more opening opening_of property said; }
    [] state::exploring::inquiry::SubmittedTask { [task scenario from entry mistake] default_search is_for_strip; }
    [] state::exploring::saved_run::Opening { [scenario entry property] run; }
    [] state::exploring::saved_run::SavedRun { [run address heading why is_compared] axis_with; }
    [] state::frames::Frame { [] following has_written next; }
    [] state::frames::Waiting { [priority cost since_ms]; }
    [] state::headline::Headline<'_> { [] of; }
    ['a] state::headline::Headline<'a> { [asked also more]; }
    [] state::headline::Line<'_> { [] detail; }
    ['a] state::headline::Line<'a> { [judged standing says]; }
    [] state::history::History { [] edited is_edited last next_redo next_undo redo undo; }
    [] state::history::UndoEntry { [scenario at event edit]; }
    [] state::player::PlaybackState { [playing at_start at_end]; }
    [] state::player::Popover { []; Verbs(0) Swept(0 1) }
    [] state::player::Preview { [run what differs_at]; }
    [] state::presenting::Before { [focused scrolled_px]; }
    [] state::presenting::Command { []; Begin(0) Talk(0) Collect(0) }
    [] state::presenting::Presented { [scene asks from stood before]; }
    [] state::scheduling::Command { []; Choose(0) }
    [] state::selection::Anchor { [left top width height]; }
    [] state::selection::Selection { []; Event(0) Message(0) Node(node event) Sweep(0) }
    [] state::selection::Sweep { []; Along(node from to) Across(sides from to) }
    [] state::selection::Target { []; Message(0) Node(node event) }
    [T] state::shared::Shared<T> { [] new; }
    [] text::Text { [en zh] NONE in_language new same; }
    [] worker::message::Request { []; Simulation(0) Export(0) }
    [] worker::message::Response { []; Simulation(0) Export(0) }
}
