//! The `ask` command, which poses a question with a computed or a stated answer.
use super::{arg, named, required};
use crate::command::{Args, Command};
use crate::lex::{ParseResult, TokenStream};
use crate::predicate::{Datum, Expression, Type};
use crate::question::{AnswerKind, Question, parse_node_set};
use crate::scope::MarkRequirement;
use crate::spec::{ArgSpec, ArgSyntax, ArgType};
use crate::subject_cue::QuestionKind;
use crate::value::Value;

pub(super) const ASK: &[ArgSpec] = &[
    required("id", ArgType::Name),
    required("kind", ArgType::Keyword(&["choice", "number", "node", "nodes", "index"])),
    named("options", ArgType::Choices, "required for `choice`")
        .describe("the answers to choose from"),
    arg("answer", ArgType::Answer, ArgSyntax::Named, None),
    named("at", ArgType::Name, "the current step").describe(
        "the mark at which the expression is evaluated, which can be later in the script",
    ),
    named("about", ArgType::Keyword(&["run", "supposition"]), "not stated").describe(
        "whether the answer is about the run, whose outcome is then shown, or about a supposed \
         case, which leaves the diagram unchanged",
    ),
];

/// Builds a question and checks that its options and answer fit its kind. Records the mark in `at=`
/// in the scope.
pub(super) fn compile_ask(args: &Args<'_>) -> ParseResult<Command> {
    let options = match args.statement.get("options") {
        Some(Value::Choices(options)) => &options[..],
        _ => &[],
    };
    let keyword = args.keyword("kind").unwrap_or_default();
    let (kind, expected) = match keyword {
        "choice" if options.len() < 2 => {
            let expected = "at least two options, such as options=(yes,no)";
            return Err(args.invalid("options", expected));
        }
        "choice" => {
            (AnswerKind::Choice(options.to_vec()), "a word, a number, a string, true or false")
        }
        _ if !options.is_empty() => {
            return Err(args.invalid("options", "`options=` only on a `choice` question"));
        }
        "nodes" => {
            let ids = (1..=args.scope.nodes.unwrap_or(0)).map(|id| id.to_string());
            (AnswerKind::Choice(ids.collect()), "nodes such as (1,3)")
        }
        "number" => (AnswerKind::Number, "a number"),
        "node" => (AnswerKind::Node, "a node"),
        _ => (AnswerKind::Index, "an index"),
    };
    let answer = compile_answer(args, keyword, options)?;
    let is_accepted = match answer.kind() {
        Type::Nodes => matches!(keyword, "node" | "nodes"),
        Type::Node => matches!(keyword, "node" | "choice"),
        Type::Number => matches!(keyword, "number" | "index" | "choice"),
        Type::Time => matches!(keyword, "number" | "choice"),
        Type::Log => false,
        _ => keyword == "choice",
    };
    if !is_accepted {
        let found = answer.kind().expected();
        return Err(args.invalid("answer", format!("an answer that is {expected}, not {found}")));
    }
    if args.has("at") {
        let offset = args.statement.value_offset("at", 0);
        args.scope.record_mark_use(offset, &args.text("at"), MarkRequirement::DefinedAnywhere);
    }
    let about = match args.keyword("about") {
        Some("run") => QuestionKind::Run,
        Some(_) => QuestionKind::Supposition,
        None => QuestionKind::Unstated,
    };
    let question = Question {
        line: 0,
        position: 0,
        right: None,
        id: args.text("id"),
        kind,
        answer,
        at: args.statement.get("at").map(|_| args.text("at")),
    };
    Ok(Command::Ask(question, about))
}

/// Returns the expression of the answer. A stated option or node becomes a literal.
fn compile_answer(args: &Args<'_>, keyword: &str, options: &[String]) -> ParseResult<Expression> {
    let offset = args.statement.value_offset("answer", 0) + "answer=".len();
    let (text, expression) = match args.statement.get("answer") {
        Some(Value::Expression(expression)) => (expression.to_string(), Some(expression)),
        _ => (args.text("answer").to_string(), None),
    };
    // An option can have the name of a function, as in `options=(leader,follower) answer=leader`.
    // The function is meant only if its value could be one of the options.
    let is_value = |option: &String| {
        option.parse::<u64>().is_ok() || matches!(&**option, "yes" | "no" | "true" | "false")
    };
    if options.contains(&text) && (expression.is_none() || !options.iter().any(is_value)) {
        return Ok(Expression::literal(Datum::Text(text.into()), Type::Text));
    }
    let one_node = || Some(vec![args.scope.node_id(offset, &text)?]);
    if keyword.starts_with("node")
        && let Some(nodes) = one_node().or_else(|| parse_node_set(&text))
    {
        for node in &nodes {
            args.scope.check_node(offset, *node)?;
        }
        match (keyword, &nodes[..]) {
            ("node", []) => return Err(args.invalid("answer", "a node, or the kind `nodes`")),
            ("node", [node]) => return Ok(Expression::literal(Datum::Node(*node), Type::Node)),
            _ => return Ok(Expression::literal(Datum::Nodes(nodes), Type::Nodes)),
        }
    }
    if let Some(expression) = expression {
        return Ok(expression.clone());
    }
    // The word is not a stated answer, so report why it is not an expression either.
    Expression::parse_tokens(&mut TokenStream::new(&text), args.scope).map_err(|mut error| {
        error.offset += offset;
        if !options.is_empty() {
            error.expected =
                format!("one of the options ({}) or an expression", options.join(",")).into();
        }
        error
    })
}
