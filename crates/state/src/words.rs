//! Every word of the interface that more than one part uses, in both languages. Words that only one view uses stand
//! in that view.

use faultline_text::Text;

macro_rules! words {
    ($($name:ident: $en:literal, $zh:literal;)*) => {
        $(pub const $name: Text = Text::new($en, $zh);)*
    };
}

words! {
    // The bar.
    FAULTLINE: "Faultline", "Faultline";
    CONTENTS: "Contents", "目录";
    READ: "(read)", "（已读）";
    CHAPTER: "Understand it in ten minutes", "十分钟看懂";
    SEARCH_SCENARIOS: "Search scenarios", "搜索场景";
    OTHER_LANGUAGE: "中文", "EN";
    OTHER_LANGUAGE_NAME: "切换到简体中文", "Switch to English";
    THEME_AUTO: "Theme: system", "主题：跟随系统";
    THEME_LIGHT: "Theme: light", "主题：浅色";
    THEME_DARK: "Theme: dark", "主题：深色";
    SHARE: "Share", "分享";
    HELP: "Help", "帮助";
    SKIP: "Skip to the run", "跳到时序图";

    PANELS: "Panels", "面板";
    KEYS_HINT: "The arrow keys, Space and Enter work while the message flow has the focus.",
        "焦点在时序图上时，方向键、空格和回车有效。";
    MARKS: "Marks and words in this run", "本次运行中的标记与术语";
    WITHOUT_FAULTS: "without faults", "没有故障";
    ORDER_ONLY: "order only", "只看顺序";
    ORDER_ONLY_HINT: "Order only: each action takes one step. No faults were found that bring this order about in time.",
        "只看顺序：每个动作占一步。没有找到哪些故障能让事件真的按这个顺序发生。";

    // What can be done, and what stands beneath the run.
    CHOICES: "What to do with this run", "对本次运行做什么";
    BREAK_SHORT: "Break", "故障";
    FIX: "Fix", "修复";
    WHAT_IF: "What if", "假如";
    ASK: "Ask", "提问";
    SOMETHING_ELSE: "Something else…", "别的故障…";
    DRAW_FAULT: "Draw it in the picture…", "在图上画…";
    SEARCH_OTHERWISE: "Search in another way…", "换个方式搜索…";
    SIDE_BY_SIDE: "Side by side…", "并排对比…";
    SETTINGS: "Settings", "参数";
    LEGEND: "Legend", "图例";
    MORE_ACTIONS: "More actions", "更多操作";
    FIND_FAILURE: "Find what breaks it", "自动找反例";
    CHECKED: "What is checked", "检查了什么";

    // Sections.
    EVENTS: "Events", "事件";
    FAULTS: "Faults", "故障";
    PARAMETERS: "Parameters", "参数";
    TOPOLOGY: "Topology", "拓扑";
    CHARTS: "Charts", "图表";
    EXPLORE: "Can it still go wrong?", "还可能出错吗？";
    COMPARE: "Compare", "对比";
    MODELLED: "What is modelled", "建模范围";

    // The transport.
    TRANSPORT: "Playback", "播放控制";
    PLAY: "Play", "播放";
    PAUSE: "Pause", "暂停";
    REPLAY: "Play again", "重新播放";
    STEP: "Step", "下一步";
    STEP_BACK: "Step back", "上一步";
    NEXT_BEAT: "Next step", "下一步";
    PREVIOUS_BEAT: "Previous step", "上一步";
    SPEED: "Speed", "速度";
    POSITION: "Position in the run", "运行中的位置";
    TRUE_SCALE: "True scale", "真实比例";
    TRUE_SCALE_HINT: "Show time in true proportion instead of folding long waits", "按真实比例显示时间，不折叠长时间的等待";
    UNDO: "Undo", "撤销";
    REDO: "Redo", "重做";
    NOTHING_TO_UNDO: "Nothing to undo.", "没有可撤销的修改。";
    NOTHING_TO_REDO: "Nothing to redo.", "没有可重做的修改。";
    ANSWER: "Answer", "答案";
    READ_TOPIC: "Read the topic", "看专题讲解";
    AGAIN: "Again", "重播";
    BREAK: "Break", "制造故障";
    BREAK_HINT: "Now drag in the picture. Along a lifeline: a crash or a pause. Across lifelines: a partition.",
        "现在可以在图上拖动。沿生命线：宕机或停顿一段时间；横跨生命线：网络分区。";
    FLOW: "Message flow", "时序图";
    FLOW_HINT: "Arrow keys move by event and choose a node, with Shift by key step. Space plays, Enter injects a fault, ? opens help.",
        "方向键逐步移动、选择节点，Shift 跳到关键步，空格播放，回车注入故障，? 查看帮助。";

    FULL_SCREEN: "Full screen", "全屏";

    // Breaking.
    BREAK_WHAT: "Break what?", "选择对象";
    WHEN: "When", "何时";
    HOW_LONG: "For how long", "持续多久";
    FOR_GOOD: "for good", "不再恢复";
    SIDES: "One side; the others are on the other side", "分区的一侧；其余节点在另一侧";
    DID_NOT_APPLY: "never triggered", "未触发";
    NO_FAULTS: "No faults. Point at an arrow or a lifeline to break something.",
        "还没有故障。点一下箭头或生命线，就能注入故障。";
    REMOVE: "Remove", "删除";
    ADD: "Add", "添加";
    FAULT_TEXT: "Fault", "故障";
    ADD_FAULT: "Add a fault", "添加故障";
    CLOSE: "Close", "关闭";
    NOTHING_CHANGES: "Changes nothing in this run.", "对本次运行没有影响。";
    NO_VERDICT_CHANGES: "No verdict changes.", "所有结论不变。";
    EARLIER_RUNS: "Earlier runs", "之前的运行";
    REOPEN: "Reopen", "重新打开";

    // Verdicts.
    COLON: ": ", "：";
    GO_TO_VERDICT: "Go to the step that decides it", "跳到得出结论的那一步";
    HOLDS: "holds", "成立";
    HOLDS_UNTESTED: "holds, but a fault never triggered", "成立，但有故障未触发";
    INCONCLUSIVE: "Inconclusive: a fault never triggered", "无法下结论：有故障未触发";
    INCOMPLETE: "No verdict yet: the run is incomplete", "尚无结论：运行还没算完";
    VIOLATED: "violated", "被违反";
    NOT_BROKEN_YET: "not broken yet", "尚未被违反";
    NOT_YET: "still open", "尚未达成";
    NOT_BY_THE_END: "not by the end of the run", "运行结束前未达成";
    SEEN: "seen in this run", "本次运行出现了";
    NOT_SEEN: "not seen in this run", "本次运行未出现";

    // Trouble.
    BAD_LINK: "This link cannot be opened", "无法打开此链接";
    MEND_LINK: "The link, to mend", "修改链接";
    OPEN_LINK: "Open", "打开";
    NEAREST: "The nearest scenario", "最接近的场景";
    NO_MATCH: "No scenario matches.", "没有匹配的场景。";

    OPEN_IN_FULL: "Open in full", "打开完整页面";
    AUTHORS_RUN: "Author’s run", "作者的版本";
    READERS_RUN: "Your run", "你的运行";
    RESTORED: "This is the run as its author shared it", "已恢复为作者分享的版本";
}
