//! Converts a syntax tree to a typed expression by resolving names and checking types.
use super::datum::{Datum, Type};
use super::functions::{AT, FIELDS, FUNCTIONS, Function, PROGRESS, Param};
use super::syntax::{Syntax, SyntaxArg, SyntaxKind};
use super::{Argument, Call, Expr, Op, Sign};
use crate::alias::{self, AliasKind};
use crate::lex::{ParseResult, SyntaxError};
use crate::list;
use crate::pattern::Pattern;
use crate::scope::{MarkRequirement, Scope};
use cluster::invariants;
use etcd_scripts::Expected;
use std::sync::Arc;

/// Resolves a boolean expression. A node or a list of nodes is converted to an existence test.
pub(super) fn condition(syntax: &Syntax, scope: &Scope) -> ParseResult<Expr> {
    let (expr, kind) = expression(syntax, None, scope)?;
    match kind {
        Type::Truth => Ok(expr),
        Type::Node | Type::Nodes => Ok(Expr::Exists(Box::new(expr))),
        _ => Err(SyntaxError::new(
            syntax.offset,
            format!(
                "{} (compare this value with {})",
                Expected::ConditionWithFunction,
                kind.expected()
            ),
        )),
    }
}

/// Resolves an expression and returns it with its type. The expected type in `hint` determines how
/// numbers and bare names are interpreted.
pub(super) fn expression(
    syntax: &Syntax,
    hint: Option<Type>,
    scope: &Scope,
) -> ParseResult<(Expr, Type)> {
    match &syntax.kind {
        SyntaxKind::Or(parts) => {
            Ok((Expr::Or(flatten_operands(parts, Connective::Or, scope)?), Type::Truth))
        }
        SyntaxKind::And(parts) => {
            Ok((Expr::And(flatten_operands(parts, Connective::And, scope)?), Type::Truth))
        }
        SyntaxKind::Not(inner) => Ok((Expr::Not(Box::new(condition(inner, scope)?)), Type::Truth)),
        SyntaxKind::Compare { left, op, op_offset, right } => {
            compare(left, *op, *op_offset, right, scope)
        }
        SyntaxKind::Sum(terms) => sum(terms, scope),
        SyntaxKind::Name(_) if syntax.kind.can_be_node_id() && hint == Some(Type::Node) => {
            Ok((Expr::Literal(Datum::Node(node_id(syntax, scope)?)), Type::Node))
        }
        SyntaxKind::Name(_) if syntax.kind.can_be_node_id() && hint == Some(Type::Nodes) => {
            Ok((Expr::Literal(Datum::Nodes(vec![node_id(syntax, scope)?])), Type::Nodes))
        }
        SyntaxKind::Name(name) => bare_name(syntax.offset, name, hint, scope),
        SyntaxKind::Number(number) => {
            let is_node = matches!(hint, Some(Type::Node | Type::Nodes));
            // The id 0 means no node, as in `vote(2) == 0`.
            if is_node && *number != 0 {
                scope.check_node(syntax.offset, *number)?;
            }
            Ok(match hint {
                Some(Type::Node) => (Expr::Literal(Datum::Node(*number)), Type::Node),
                Some(Type::Nodes) => (Expr::Literal(Datum::Nodes(vec![*number])), Type::Nodes),
                _ => (Expr::Literal(Datum::Number(*number)), Type::Number),
            })
        }
        SyntaxKind::Nodes(items) => {
            let nodes = items.iter().map(|item| node_id(item, scope));
            let mut nodes = nodes.collect::<ParseResult<Vec<_>>>()?;
            nodes.sort_unstable();
            nodes.dedup();
            Ok((Expr::Literal(Datum::Nodes(nodes)), Type::Nodes))
        }
        SyntaxKind::Time(ms) => Ok((Expr::Literal(Datum::Time(*ms)), Type::Time)),
        SyntaxKind::Text(text) => Ok((Expr::Literal(Datum::Text(text.clone())), Type::Text)),
        SyntaxKind::Call { name, args, field } => {
            call(syntax.offset, name, args, field.as_ref(), scope)
        }
    }
}

#[derive(Clone, Copy)]
enum Connective {
    Or,
    And,
}

/// Resolves the operands of `||` or `&&`, flattening nested uses of the same operator.
fn flatten_operands(
    parts: &[Syntax],
    connective: Connective,
    scope: &Scope,
) -> ParseResult<Vec<Expr>> {
    let mut found = Vec::new();
    for part in parts {
        match (condition(part, scope)?, connective) {
            (Expr::Or(inner), Connective::Or) | (Expr::And(inner), Connective::And) => {
                found.extend(inner)
            }
            (other, _) => found.push(other),
        }
    }
    Ok(found)
}

/// Resolves `2` or `n2` to the id of an existing node.
fn node_id(syntax: &Syntax, scope: &Scope) -> ParseResult<u64> {
    let text = word_text(syntax, "a node")?;
    let node = scope.node_id(syntax.offset, &text);
    let node = node.ok_or_else(|| SyntaxError::new(syntax.offset, "a node"))?;
    scope.check_node(syntax.offset, node).map(|()| node)
}

/// Resolves a sum, whose terms must all be numbers or all be times.
fn sum(terms: &[(Sign, Syntax)], scope: &Scope) -> ParseResult<(Expr, Type)> {
    let (_, first) = &terms[0];
    let (expr, kind) = expression(first, None, scope)?;
    if !kind.is_ordered() {
        let expected = format!("a number or a time, not {}", kind.expected());
        return Err(SyntaxError::new(first.offset, expected));
    }
    let mut found = vec![(Sign::Plus, expr)];
    for (sign, term) in &terms[1..] {
        found.push((*sign, expression_of_type(term, kind, scope)?));
    }
    Ok((Expr::Sum(found), kind))
}

/// Resolves a comparison. Only numbers and times support the ordering operators.
fn compare(
    left: &Syntax,
    op: Op,
    op_offset: usize,
    right: &Syntax,
    scope: &Scope,
) -> ParseResult<(Expr, Type)> {
    let (left_expr, right_expr, kind) = comparison_sides(left, right, scope)?;
    if !kind.is_ordered() && !matches!(op.symbol, "==" | "!=") {
        let expected = format!("== or !=, because {} cannot be ordered", kind.expected());
        return Err(SyntaxError::new(op_offset, expected));
    }
    Ok((Expr::Compare(Box::new(left_expr), op, Box::new(right_expr)), Type::Truth))
}

/// Resolves both sides of a comparison and returns their common type. The side with an unambiguous
/// type is resolved first, because a number on the other side might be a node, and a name might be
/// a role.
fn comparison_sides(
    left: &Syntax,
    right: &Syntax,
    scope: &Scope,
) -> ParseResult<(Expr, Expr, Type)> {
    let right_first = match (&left.kind, &right.kind) {
        (SyntaxKind::Number(_), SyntaxKind::Number(_)) => false,
        (SyntaxKind::Name(_), SyntaxKind::Call { .. }) => true,
        (left, _) => left.can_be_node_id(),
    };
    if right_first {
        let (right_expr, found) = expression(right, None, scope)?;
        if left.kind.can_be_node_id() || !found.keywords().is_empty() {
            return Ok((expression_of_type(left, found, scope)?, right_expr, found));
        }
        // Reuse the resolved call. Resolving it again would double the time per nesting level.
        let (left_expr, kind) = expression(left, None, scope)?;
        return Ok((left_expr, check_type(right.offset, (right_expr, found), kind)?, kind));
    }
    let (left_expr, kind) = expression(left, None, scope)?;
    Ok((left_expr, expression_of_type(right, kind, scope)?, kind))
}

/// Resolves an expression that must have the type `kind`.
fn expression_of_type(syntax: &Syntax, kind: Type, scope: &Scope) -> ParseResult<Expr> {
    check_type(syntax.offset, expression(syntax, Some(kind), scope)?, kind)
}

/// Returns the expression if its type is `kind`, or else an error at `offset`.
fn check_type(offset: usize, (expr, found): (Expr, Type), kind: Type) -> ParseResult<Expr> {
    if found != kind {
        let expected = format!("{}, not {}", kind.expected(), found.expected());
        return Err(SyntaxError::new(offset, expected));
    }
    Ok(expr)
}

/// Resolves a bare name to a keyword of the expected type, a boolean or a call without arguments.
fn bare_name(
    offset: usize,
    name: &Arc<str>,
    hint: Option<Type>,
    scope: &Scope,
) -> ParseResult<(Expr, Type)> {
    if let Some(kind) = hint.filter(|kind| !kind.keywords().is_empty()) {
        let word = kind.keywords().iter().find(|word| **word == &**name);
        return match word {
            Some(word) => Ok((Expr::Literal(Datum::Word(word)), kind)),
            None => Err(SyntaxError::new(offset, kind.expected()).suggest(name, kind.keywords())),
        };
    }
    match &**name {
        "true" | "false" => Ok((Expr::Literal(Datum::Truth(&**name == "true")), Type::Truth)),
        _ => call(offset, name, &[], None, scope),
    }
}

/// Returns the function with this name, or an error at `offset` that suggests a correction.
fn find_function(offset: usize, name: &str) -> ParseResult<&'static Function> {
    if let Some(function) = FUNCTIONS.iter().find(|function| function.name == name) {
        return Ok(function);
    }
    let mut names: Vec<_> = FUNCTIONS.iter().map(|function| function.name).collect();
    names.extend(alias::of_kind(AliasKind::Function).map(|alias| alias.name));
    // Names can contain `-`, so `now-1s` is parsed as one name.
    let after_minus = |known: &&str| name.strip_prefix(known)?.strip_prefix('-')?.chars().next();
    let mut after_minus = names.iter().filter_map(after_minus);
    if after_minus.any(|c| c.is_ascii_digit()) {
        return Err(SyntaxError::new(offset, "spaces around `-`"));
    }
    let error = SyntaxError::new(offset, Expected::ConditionWithFunction).suggest(name, &names);
    let similar = meaning_of_guess(name).map(str::to_owned).or(error.similar);
    Err(SyntaxError { similar, ..error })
}

/// Returns what does the work of a common guess at the name of a function.
fn meaning_of_guess(name: &str) -> Option<&'static str> {
    match name {
        "commit" => Some("committed"),
        "match" => Some("progress(1,2).match"),
        "next" => Some("progress(1,2).next"),
        "not" => Some("!"),
        _ => None,
    }
}

/// Resolves a function call with its arguments and field, and records any mark that it uses.
fn call(
    offset: usize,
    name: &str,
    args: &[SyntaxArg],
    field: Option<&(Arc<str>, usize)>,
    scope: &Scope,
) -> ParseResult<(Expr, Type)> {
    let standard = scope.resolve_alias(AliasKind::Function, offset, name);
    let function = find_function(offset, standard)?;
    let written_args = args;
    let mut kind = function.result;
    let args = arguments(offset, function, args, &mut kind, scope)?;
    if let (Some(Argument::Word(mark)), [Param::Mark, ..]) = (args.first(), function.params) {
        let requirement = if function.name == AT {
            MarkRequirement::DefinedAbove
        } else {
            MarkRequirement::Optional
        };
        scope.record_mark_use(arg_offset(&written_args[0]), mark, requirement);
    }
    let (field, kind) = match (field, function.name == PROGRESS) {
        (None, false) => (None, kind),
        (Some((_, offset)), false) => {
            return Err(SyntaxError::new(*offset, format!("no field after {name}(…)")));
        }
        (written, true) => {
            let names: Vec<_> = FIELDS.iter().map(|field| field.name).collect();
            let list = names.join(", .");
            let (written, offset) =
                written.map_or(("", offset), |(name, offset)| (&**name, *offset));
            let found = FIELDS.iter().find(|field| field.name == written);
            let expected = format!("a field of progress(leader,follower): .{list}");
            let found =
                found.ok_or_else(|| SyntaxError::new(offset, expected).suggest(written, &names))?;
            (Some(found), found.result)
        }
    };
    let call = Call { function, args, field };
    Ok((Expr::Call(call), kind))
}

/// Resolves the arguments of a call. A [`Param::Any`] argument sets the result type `kind`.
fn arguments(
    offset: usize,
    function: &Function,
    args: &[SyntaxArg],
    kind: &mut Type,
    scope: &Scope,
) -> ParseResult<Vec<Argument>> {
    let error =
        |offset| SyntaxError::new(offset, format!("arguments as in `{}`", function.example));
    if function.params == [Param::Messages] {
        let mut pattern = Pattern::default();
        for arg in args {
            add_message_filter(&mut pattern, arg, scope)?;
        }
        return Ok(vec![Argument::Messages(pattern)]);
    }
    let optional = function.params == [Param::Invariant];
    if args.len() != function.params.len() && !(optional && args.is_empty()) {
        let extra = args.get(function.params.len()).map_or(offset, arg_offset);
        return Err(error(extra));
    }
    let mut read = |(arg, param): (&SyntaxArg, &Param)| match arg {
        SyntaxArg::Expr(syntax) => argument(syntax, *param, kind, scope),
        SyntaxArg::Named { offset, .. } => Err(error(*offset)),
    };
    args.iter().zip(function.params).map(&mut read).collect()
}

fn arg_offset(arg: &SyntaxArg) -> usize {
    match arg {
        SyntaxArg::Expr(syntax) => syntax.offset,
        SyntaxArg::Named { offset, .. } => *offset,
    }
}

/// Resolves one argument against its parameter type. For [`Param::Any`], also sets `kind` to the
/// type of the argument.
fn argument(
    syntax: &Syntax,
    param: Param,
    kind: &mut Type,
    scope: &Scope,
) -> ParseResult<Argument> {
    match param {
        Param::Node => {
            if let SyntaxKind::Number(node) = syntax.kind {
                scope.check_node(syntax.offset, node)?;
            }
            expression_of_type(syntax, Type::Node, scope).map(Argument::Expr)
        }
        Param::Any => {
            let (expr, found) = expression(syntax, None, scope)?;
            *kind = found;
            Ok(Argument::Expr(expr))
        }
        Param::Index | Param::Request => {
            expression_of_type(syntax, Type::Number, scope).map(Argument::Expr)
        }
        Param::Nodes => expression_of_type(syntax, Type::Nodes, scope).map(Argument::Expr),
        Param::Key => word_text(syntax, "a key, in quotes if it is not a name").map(Argument::Word),
        Param::Mark => {
            word_text(syntax, "a mark, in quotes if it is not a name").map(Argument::Word)
        }
        Param::Invariant => {
            let names: Vec<_> = invariants::TABLE.iter().map(|known| known.name).collect();
            let expected = format!("an invariant: {}", names.join(", "));
            let word = word_text(syntax, &expected)?;
            if names.contains(&&*word) {
                Ok(Argument::Word(word))
            } else {
                Err(SyntaxError::new(syntax.offset, expected).suggest(&word, &names))
            }
        }
        Param::Messages => Err(SyntaxError::new(syntax.offset, "from=, to= or type=")),
    }
}

/// Returns the text of a name, a string or a number.
fn word_text(syntax: &Syntax, expected: &str) -> ParseResult<Arc<str>> {
    match &syntax.kind {
        SyntaxKind::Name(word) | SyntaxKind::Text(word) => Ok(word.clone()),
        SyntaxKind::Number(number) => Ok(number.to_string().into()),
        _ => Err(SyntaxError::new(syntax.offset, expected)),
    }
}

/// Sets the filter of `pattern` that a `from=`, `to=` or `type=` argument names, replacing any
/// earlier value.
fn add_message_filter(pattern: &mut Pattern, arg: &SyntaxArg, scope: &Scope) -> ParseResult<()> {
    let SyntaxArg::Named { offset, key, values } = arg else {
        return Err(SyntaxError::new(arg_offset(arg), "from=, to= or type="));
    };
    let nodes = || {
        let node = |(offset, text): &(usize, String)| {
            let expected = || SyntaxError::new(*offset, "a node, or nodes such as (1,3)");
            let node = scope.node_id(*offset, text).ok_or_else(expected)?;
            scope.check_node(*offset, node).map(|()| node)
        };
        values.iter().map(node).collect::<ParseResult<_>>()
    };
    let kind = |(offset, text): &(usize, String)| {
        let expected = || SyntaxError::new(*offset, Expected::MessageType);
        list::parse_message_type(text).ok_or_else(expected)
    };
    match &**key {
        "from" => pattern.from = nodes()?,
        "to" => pattern.to = nodes()?,
        "type" => pattern.kinds = values.iter().map(kind).collect::<ParseResult<_>>()?,
        _ => return Err(SyntaxError::new(*offset, "from=, to= or type=")),
    }
    Ok(())
}
