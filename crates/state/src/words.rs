//! UI strings shared by several views, in both languages.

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
    CHAPTER: "Ten-minute chapter", "十分钟看懂";
    SEARCH_SCENARIOS: "Search scenarios", "搜索场景";
    OTHER_LANGUAGE: "中文", "EN";
    OTHER_LANGUAGE_NAME: "切换到简体中文", "EN: switch to English";
    THEME_AUTO: "Theme: system", "主题：跟随系统";
    THEME_LIGHT: "Theme: light", "主题：浅色";
    THEME_DARK: "Theme: dark", "主题：深色";
    SHARE: "Share", "分享";
    HELP: "Help", "帮助";
    SKIP: "Skip to the run", "跳到时序图";

    PANELS: "Panels", "面板";
    SIMULATED_TIME: "Simulated time", "模拟时长";
    SOURCE: "Source", "源码";
    SETTINGS_USED: "Settings used", "所用参数";
    KEYS_HINT: "Arrow keys, Space and Enter work while the message flow has focus.",
        "时序图获得焦点后，可使用方向键、空格键和回车键操作。";
    MARKS: "Symbols and terms in this run", "本次运行中的符号与术语";
    WITHOUT_FAULTS: "without faults", "无故障";
    ORDER_ONLY: "order only", "只看顺序";
    ORDER_ONLY_HINT: "Order only: each action counts as one step. The search found no fault schedule that reproduces this interleaving in a timed run.",
        "只看顺序：每个动作算作一步。在带时间的模拟中，未找到能复现这一顺序的故障组合。";

    // Actions.
    CHOICES: "Actions for this run", "本次运行的操作";
    BREAK_SHORT: "Break", "故障";
    FIX: "Fix", "修复";
    WHAT_IF: "What if", "假如";
    ASK: "Ask", "提问";
    SOMETHING_ELSE: "Other faults…", "其他故障…";
    DRAW_FAULT: "Draw a fault on the diagram…", "在图上拖动以注入故障…";
    SEARCH_WITHOUT_FAULTS: "Search without the run's own faults", "去掉本次运行自带的故障再搜索";
    SEARCH_OTHERWISE: "Other searches…", "其他搜索方式…";
    SIDE_BY_SIDE: "Side by side…", "并排对比…";
    SETTINGS: "Settings", "参数";
    LEGEND: "Legend", "图例";
    MORE_ACTIONS: "More actions", "更多操作";
    FIND_FAILURE: "Find a counterexample", "自动找反例";
    FIND_FAILURE_SHORT: "Find a violation", "自动找反例";
    CHECKED: "Checked properties", "检查的性质";

    // Sections.
    EVENTS: "Events", "事件";
    FAULTS: "Faults", "故障";
    PARAMETERS: "Parameters", "参数";
    CHARTS: "Charts", "图表";
    EXPLORE: "Can it still go wrong?", "还可能出错吗？";
    COMPARE: "Compare", "对比";
    MODELLED: "Model scope", "建模范围";

    // Playback.
    TRANSPORT: "Playback", "播放控制";
    PLAY: "Play", "播放";
    PAUSE: "Pause", "暂停";
    REPLAY: "Replay", "重新播放";
    STEP: "Step", "下一步";
    STEP_BACK: "Step back", "上一步";
    NEXT_KEY_EVENT: "Next step", "下一步";
    PREVIOUS_KEY_EVENT: "Previous step", "上一步";
    SPEED: "Speed", "速度";
    POSITION: "Playback position", "播放进度";
    TRUE_SCALE: "True scale", "真实比例";
    TRUE_SCALE_HINT: "Show time to scale instead of compressing long waits", "按真实比例显示时间，不折叠长时间的等待";
    UNDO: "Undo", "撤销";
    REDO: "Redo", "重做";
    NOTHING_TO_UNDO: "Nothing to undo.", "没有可撤销的修改。";
    NOTHING_TO_REDO: "Nothing to redo.", "没有可重做的修改。";
    ANSWER: "Answer", "答案";
    READ_TOPIC: "Read the chapter", "看专题讲解";
    AGAIN: "Replay", "重播";
    BREAK: "Break", "注入故障";
    BREAK_HINT: "Drag along a lifeline for a crash or a pause, or across lifelines for a partition.",
        "沿生命线拖动可注入宕机或停顿，横跨生命线拖动可注入网络分区。";
    FLOW: "Message flow", "时序图";
    FLOW_HINT: "Arrow keys step through events and nodes; Shift jumps to key events. Space plays, Enter injects a fault, ? opens help.",
        "按方向键切换事件和节点，加按 Shift 跳到关键事件；按空格键播放，按回车键注入故障，按 ? 查看帮助。";

    FULL_SCREEN: "Full screen", "全屏";

    // Fault injection.
    BREAK_WHAT: "Choose a target", "选择对象";
    MORE_FAULTS: "More faults…", "更多故障…";
    WHEN: "When", "时机";
    HOW_LONG: "Duration", "持续时间";
    FOR_GOOD: "forever", "不再恢复";
    SIDES: "Nodes on one side of the partition; the rest are on the other side", "选择分区一侧的节点，其余节点在另一侧";
    DID_NOT_APPLY: "never triggered", "未触发";
    NO_FAULTS: "No faults. Click an arrow or a lifeline to inject one.",
        "还没有故障。点击箭头或生命线即可注入故障。";
    REMOVE: "Remove", "删除";
    ADD: "Add", "添加";
    FAULT_TEXT: "Fault", "故障";
    ADD_FAULT: "Add a fault", "添加故障";
    CLOSE: "Close", "关闭";
    NOTHING_CHANGES: "No effect on this run.", "对本次运行没有影响。";
    NO_VERDICT_CHANGES: "All verdicts stay the same.", "所有结论不变。";
    EARLIER_RUNS: "Earlier runs", "之前的运行";
    REOPEN: "Reopen", "重新打开";

    // Verdicts.
    COLON: ": ", "：";
    GO_TO_VERDICT: "Go to the event that determines the verdict", "跳到判定结果对应的事件";
    HOLDS: "holds", "成立";
    HOLDS_UNTESTED: "holds, but a fault never triggered", "成立，但有故障未触发";
    INCONCLUSIVE: "Inconclusive: a fault never triggered", "无法下结论：有故障未触发";
    NOT_CHECKED: "not checked: the program has an input error", "未检查：程序有输入错误";
    INPUT_ERROR: "Not checked: the program has an input error", "未检查：程序有输入错误";
    INCOMPLETE: "No verdict yet: the run is incomplete", "尚无结论：运行未完成";
    VIOLATED: "violated", "不成立";
    NOT_BROKEN_YET: "not violated yet", "尚未被违反";
    NOT_YET: "pending", "尚未达成";
    NOT_BY_THE_END: "not met by the end of the run", "运行结束前未达成";
    SEEN: "seen in this run", "本次运行已出现";
    NOT_SEEN: "not seen in this run", "本次运行未出现";

    // Errors.
    BAD_LINK: "This link cannot be opened", "无法打开此链接";
    EDIT_LINK: "Edit the link", "修改链接";
    OPEN_LINK: "Open", "打开";
    NEAREST: "Closest scenario", "最接近的场景";
    NO_MATCH: "No scenario matches.", "没有匹配的场景。";

    OPEN_IN_FULL: "Open full page", "打开完整页面";
    AUTHORS_RUN: "Original run", "恢复原样";
    READERS_RUN: "Your run", "你的运行";
    RESTORED: "Restored the author’s run", "已恢复为作者分享的版本";
}
pub const EDIT_FIGURE: Text = Text::new("Edit figure", "编辑图");
