//! Translates the reasons of script errors into Chinese.
use cluster::input::InputError;
use etcd_scripts::{Expected, Reason, ScriptError};
use narration::i18n::Locale;

/// Returns the error with its reason in the language of `locale`.
pub(super) fn localize(error: ScriptError, locale: Locale) -> ScriptError {
    if locale != Locale::ZH {
        return error;
    }
    ScriptError { reason: Box::new(reason_in_chinese(&error.reason).into()), ..error }
}

fn reason_in_chinese(reason: &Reason) -> String {
    let hint = |similar: &Option<String>| {
        similar.as_ref().map_or(String::new(), |word| format!("（是否想输入 `{word}`？）"))
    };
    match reason {
        Reason::Syntax { expected, similar, found } => {
            let found = found
                .as_ref()
                .map_or("但命令已结束".to_owned(), |it| format!("实际：`{it}`"));
            format!("预期：{}{}；{found}", expected_in_chinese(expected), hint(similar))
        }
        Reason::UnknownCommand { word, similar } => format!("未知命令 `{word}`{}", hint(similar)),
        Reason::Rejected { command, error } => {
            format!("无法执行 `{command}`：{}", rejection_in_chinese(error))
        }
        Reason::NoLeader { command } => format!("无法执行 `{command}`：没有领导者"),
        Reason::NoEffect { command } => format!("`{command}` 没有改变任何状态"),
        Reason::NotReached { condition, within_ms, unmet } => {
            format!("`{condition}` 在 {within_ms} 毫秒内未能成立：{unmet}")
        }
        Reason::DoesNotHold { condition, readings } => {
            let readings = readings.iter().map(|(call, value)| format!("{call} 为 {value}"));
            format!("`{condition}` 不成立：{}", Vec::from_iter(readings).join("，"))
        }
        Reason::Other(text) => text.clone(),
    }
}

/// The rare rejections stay in English.
fn rejection_in_chinese(error: &InputError) -> String {
    match error {
        InputError::NodeDown { node } => format!("n{node} 已宕机，请先重启它"),
        InputError::NodeUp { node } => format!("n{node} 正在运行，请先让它崩溃"),
        InputError::NotPaused { node } => format!("n{node} 没有暂停"),
        _ => error.to_string(),
    }
}

fn expected_in_chinese(expected: &Expected) -> String {
    match expected {
        Expected::Command => "命令".to_owned(),
        Expected::EndOfCommand => "命令到此结束".to_owned(),
        Expected::ClusterFirst => "第一条命令是 `cluster`".to_owned(),
        Expected::OnlyOnce(name) => format!("`{name}` 只出现一次"),
        Expected::NotBoth(first, second) => format!("`{first}` 与 `{second}` 只用其中一个"),
        Expected::DoubleEquals => "用 `==` 进行比较".to_owned(),
        Expected::NodeCount => "节点数".to_owned(),
        Expected::NodeCountUpTo(max) => format!("1 到 {max} 个节点"),
        Expected::Node => "节点 ID 或 `leader`".to_owned(),
        Expected::NodeUpTo(max) => format!("1 到 {max} 之间的节点"),
        Expected::TwoNodes => "两个不同的节点".to_owned(),
        Expected::CountUpTo(max) => format!("1 到 {max} 之间的次数"),
        Expected::ClosingQuote => "配对的 `\"`".to_owned(),
        Expected::Condition => "条件，例如 leader == 1".to_owned(),
        Expected::ConditionWithFunction => "条件，例如 up(1) 或 committed(1) >= 5".to_owned(),
        Expected::Duration => "时长，例如 500ms 或 2s".to_owned(),
        Expected::DurationOrUntil => "时长（例如 500ms 或 2s），或者 `until` 加条件".to_owned(),
        Expected::Fraction => "比例，例如 5% 或 0.05".to_owned(),
        Expected::Pair => "键和值，例如 x=1".to_owned(),
        Expected::Link => "链路，例如 1->3".to_owned(),
        Expected::MessageType => "消息类型，例如 MsgApp".to_owned(),
        Expected::Setting => "设置，例如 prevote=true".to_owned(),
        Expected::Mark => "本脚本中定义的标记".to_owned(),
        Expected::EarlierMark => "脚本前面已定义的标记".to_owned(),
        Expected::OneOf(words) => match &words[..] {
            [most @ .., last] if !most.is_empty() => format!("{} 或 {last}", most.join("、")),
            _ => expected.to_string(),
        },
        Expected::InIteration(expected, command) => {
            format!("{}（在 `{command}` 中）", expected_in_chinese(expected))
        }
        Expected::Other(text) => text.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn first_error(commands: &str) -> String {
        let script = format!("cluster nodes=3\n{commands}");
        let error = script::open(&script, &Default::default()).unwrap_err();
        localize(error, Locale::ZH).reason.to_string()
    }

    #[test]
    fn the_parser_and_the_player_give_reasons_that_can_be_translated() {
        let commands = [
            "crsh 1",
            "crash 9",
            "crash",
            "crash 1\ncrash 1",
            "crash leader",
            "run",
            "run until leader max=1ms",
            "expect term(1) == 7",
            "expect leader = 1",
            "repeat 5 crash {n}",
            "set probe=decrment",
            "set loss=much",
            "cut 1->1",
            "put 1 \"x",
            "cluster",
        ];
        expect_test::expect![[r#"
            未知命令 `crsh`（是否想输入 `crash`？）
            预期：1 到 3 之间的节点；实际：`9`
            预期：节点 ID 或 `leader`；但命令已结束
            无法执行 `crash 1`：n1 已宕机，请先重启它
            无法执行 `crash leader`：没有领导者
            预期：时长（例如 500ms 或 2s），或者 `until` 加条件；但命令已结束
            `leader` 在 1 毫秒内未能成立：`leader` does not hold (leader is 0)
            `term(1) == 7` 不成立：term(1) 为 0
            预期：用 `==` 进行比较；实际：`=`
            预期：1 到 3 之间的节点（在 `crash 4` 中）；实际：`{n}`
            预期：decrement、last-index 或 term-hint（是否想输入 `decrement`？）；实际：`decrment`
            预期：比例，例如 5% 或 0.05；实际：`much`
            预期：两个不同的节点；实际：`1`
            预期：配对的 `"`；但命令已结束
            预期：`cluster` only once, as the first command；实际：`cluster`"#]]
        .assert_eq(&commands.map(first_error).join("\n"));
    }

    #[test]
    fn the_text_of_a_script_is_never_translated() {
        assert!(first_error("expect kv(1,x) == \"a or b, c is d\"").contains("a or b, c is d"));
    }
}
