//! SQL export: the schema, the rows and each connection's statements (`docs/reference/databases.md`).

use crate::Export;
use faultline_scenario::program::PREEMPT;
use faultline_scenario::sql::scripts;
use faultline_scenario::words::Words;
use faultline_sim::choice::ChoiceKind;
use faultline_sim::fault::Fault;
use faultline_text::{Text, say};

/// Whether the order of the statements shows all that a fault does to a database.
fn only_delays(fault: &Fault) -> bool {
    matches!(fault, Fault::Pause { .. } | Fault::Delay { .. } | Fault::SlowLink { .. } | Fault::First { .. })
        || matches!(fault, Fault::Choose { pick, .. } if !matches!(pick.kind, ChoiceKind::RowOrder | ChoiceKind::IdOrder))
        // The script says where that makes statements race.
        || matches!(fault, Fault::CustomFault { key: PREEMPT, .. })
}

pub(super) fn write(export: &Export) -> Result<String, Text> {
    let run = &*export.run;
    let scripts = scripts(&export.run, export.range.last, export.language);
    if scripts.is_empty() {
        return Err(say!(
            "This run has no SQL to export: only a program with a Database has any",
            "这次运行没有可导出的 SQL：只有使用 Database 的程序才有"
        ));
    }
    let line = |text: &str| format!("-- {}\n", text.replace(char::is_control, " "));
    let comment = |text: &Text| line(text.in_language(export.language));
    let mut text = export.carried_link().map_or_else(String::new, line) + &line(&export.title());
    if let Some(asked) = run.asked() {
        text += &comment(run.verdict_text(asked, export.range.last));
    }
    let words = Words::new(run.scenario.protocol, &run.topology);
    let applied =
        (0..).zip(&run.scenario.faults).filter(|(index, fault)| run.trace.applied(*index) && !only_delays(fault));
    let faults: Vec<Text> = applied.map(|(_, fault)| words.fault(fault)).collect();
    if !faults.is_empty() {
        text += &comment(&say!(
            "SQL cannot express these faults. The script has the statements that reached the database:",
            "SQL 无法表达以下故障，脚本中只有到达数据库的语句："
        ));
        text.extend(faults.iter().map(|fault| comment(&say!("* {fault}", "* {fault:#}"))));
    }
    for (name, script) in &scripts {
        if scripts.len() > 1 {
            text = text + "\n" + &comment(&say!("The database {name}", "数据库 {name}"));
        }
        text += script;
    }
    Ok(text)
}
