use super::*;

#[test]
fn a_text_names_only_nodes_and_commands() {
    for text in [
        "n2 commits x=old on a majority, and n10 applies entry 3 at index 9.",
        "n2在多数派上提交x=old，n10应用索引 9 的条目 3。",
    ] {
        let mut subject = Subject::default();
        add_names(&mut subject, text);
        let (mentioned, commands) = (vec![2, 10], vec!["x=old".to_owned()]);
        assert_eq!(subject, Subject { mentioned, commands, ..Subject::default() });
    }
}

#[test]
fn a_command_of_several_words_is_named_by_a_code_span() {
    let mut subject = Subject::default();
    add_names(&mut subject, "`Next` and `cas x 1->2` but not cas y 1->2");
    assert_eq!(subject.commands, ["cas x 1->2"]);
}

#[test]
fn a_goal_is_about_its_operands() {
    let text = r#"applied(2) >= 7 && !(entry(2,6) == "kv(1,9)=committed")"#;
    let mut subject = Subject::default();
    add_operands(&mut subject, &script::Predicate::parse(text).unwrap());
    assert_eq!((subject.nodes, subject.indexes), (vec![2], vec![6]));
    assert_eq!(subject.layers, Layers::from_iter([Layer::Applied]));
    assert_eq!(subject.commands, ["kv(1,9)=committed"]);
}
