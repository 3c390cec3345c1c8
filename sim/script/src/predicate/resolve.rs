//! Converts a syntax tree to a typed expression by resolving names and checking types.
use super::datum::{Datum, Type};
use super::functions::{AT, FIELDS, FUNCTIONS, Function, PROGRESS, Param};
use super::raw::{Form, Raw, RawArg};
use super::{Argument, Call, Expr, Op};
use crate::lex::{Parsed, SyntaxError};
use crate::list;
use crate::pattern::Pattern;
use crate::scope::{Need, Scope};
use cluster::invariants;
use std::sync::Arc;

const CONDITION: &str = "a condition such as up(1) or committed(1) >= 5";

/// Resolves a boolean expression. A node or a list of nodes is converted to an existence test.
pub(super) fn condition(raw: &Raw, scope: &Scope) -> Parsed<Expr> {
    let (expr, kind) = expression(raw, None, scope)?;
    match kind {
        Type::Truth => Ok(expr),
        Type::Node | Type::Nodes => Ok(Expr::Exists(Box::new(expr))),
        _ => Err(SyntaxError::new(
            raw.at,
            format!("{CONDITION}: a comparison with {}", kind.expected()),
        )),
    }
}

/// Resolves an expression and returns it with its type. The expected type in `hint` determines how
/// numbers and bare names are interpreted.
pub(super) fn expression(raw: &Raw, hint: Option<Type>, scope: &Scope) -> Parsed<(Expr, Type)> {
    match &raw.form {
        Form::Or(parts) => Ok((Expr::Or(parts_of(parts, true, scope)?), Type::Truth)),
        Form::And(parts) => Ok((Expr::And(parts_of(parts, false, scope)?), Type::Truth)),
        Form::Not(inner) => Ok((Expr::Not(Box::new(condition(inner, scope)?)), Type::Truth)),
        Form::Compare(left, op, at, right) => compare(left, *op, *at, right, scope),
        Form::Sum(terms) => sum(terms, scope),
        Form::Name(name) => named(raw.at, name, hint, scope),
        Form::Number(number) => {
            let is_node = matches!(hint, Some(Type::Node | Type::Nodes));
            // The id 0 means no node, as in `vote(2) == 0`.
            if is_node && *number != 0 {
                scope.check_node(raw.at, *number)?;
            }
            Ok(match hint {
                Some(Type::Node) => (Expr::Literal(Datum::Node(*number)), Type::Node),
                Some(Type::Nodes) => (Expr::Literal(Datum::Nodes(vec![*number])), Type::Nodes),
                _ => (Expr::Literal(Datum::Number(*number)), Type::Number),
            })
        }
        Form::Numbers(numbers) => {
            let mut nodes = known(numbers, scope)?;
            nodes.sort_unstable();
            nodes.dedup();
            Ok((Expr::Literal(Datum::Nodes(nodes)), Type::Nodes))
        }
        Form::Time(ms) => Ok((Expr::Literal(Datum::Time(*ms)), Type::Time)),
        Form::Text(text) => Ok((Expr::Literal(Datum::Text(text.clone())), Type::Text)),
        Form::Call { name, args, field } => call(raw.at, name, args, field.as_ref(), scope),
    }
}

/// Resolves the operands of `||` or `&&`, flattening nested uses of the same operator.
fn parts_of(parts: &[Raw], or: bool, scope: &Scope) -> Parsed<Vec<Expr>> {
    let mut found = Vec::new();
    for part in parts {
        match (condition(part, scope)?, or) {
            (Expr::Or(inner), true) | (Expr::And(inner), false) => found.extend(inner),
            (other, _) => found.push(other),
        }
    }
    Ok(found)
}

/// Checks that each number is the id of an existing node, and returns the ids.
fn known(numbers: &[(usize, u64)], scope: &Scope) -> Parsed<Vec<u64>> {
    let node = |(at, node): &(usize, u64)| scope.check_node(*at, *node).map(|()| *node);
    numbers.iter().map(node).collect()
}

/// Resolves a sum, whose terms must all be numbers or all be times.
fn sum(terms: &[(bool, Raw)], scope: &Scope) -> Parsed<(Expr, Type)> {
    let (_, first) = &terms[0];
    let (expr, kind) = expression(first, None, scope)?;
    if !kind.is_ordered() {
        let expected = format!("a number or a time, not {}", kind.expected());
        return Err(SyntaxError::new(first.at, expected));
    }
    let mut found = vec![(false, expr)];
    for (minus, term) in &terms[1..] {
        found.push((*minus, of_kind(term, kind, scope)?));
    }
    Ok((Expr::Sum(found), kind))
}

fn compare(left: &Raw, op: Op, op_at: usize, right: &Raw, scope: &Scope) -> Parsed<(Expr, Type)> {
    let (a, b, kind) = sides(left, right, scope)?;
    if !kind.is_ordered() && !matches!(op, Op("==" | "!=", _)) {
        let what = format!("== or !=: {} has no order", kind.expected());
        return Err(SyntaxError::new(op_at, what));
    }
    Ok((Expr::Compare(Box::new(a), op, Box::new(b)), Type::Truth))
}

/// Resolves both sides of a comparison and returns their common type. The side with an unambiguous
/// type is resolved first, because a number on the other side might be a node, and a name might be
/// a role.
fn sides(left: &Raw, right: &Raw, scope: &Scope) -> Parsed<(Expr, Expr, Type)> {
    let right_first = match (&left.form, &right.form) {
        (Form::Number(_), Form::Number(_)) => false,
        (Form::Number(_), _) | (Form::Name(_), Form::Call { .. }) => true,
        _ => false,
    };
    if right_first {
        let (b, found) = expression(right, None, scope)?;
        if matches!(left.form, Form::Number(_)) || !found.words().is_empty() {
            return Ok((of_kind(left, found, scope)?, b, found));
        }
        // Reuse the resolved call. Resolving it again would double the time per nesting level.
        let (a, kind) = expression(left, None, scope)?;
        return Ok((a, checked(right.at, (b, found), kind)?, kind));
    }
    let (a, kind) = expression(left, None, scope)?;
    Ok((a, of_kind(right, kind, scope)?, kind))
}

/// Resolves an expression that must have the type `kind`.
fn of_kind(raw: &Raw, kind: Type, scope: &Scope) -> Parsed<Expr> {
    checked(raw.at, expression(raw, Some(kind), scope)?, kind)
}

/// Returns the expression if its type is `kind`, or else an error at `offset`.
fn checked(at: usize, (expr, found): (Expr, Type), kind: Type) -> Parsed<Expr> {
    if found != kind {
        let expected = format!("{}, not {}", kind.expected(), found.expected());
        return Err(SyntaxError::new(at, expected));
    }
    Ok(expr)
}

/// Resolves a bare name to a keyword of the expected type, a boolean or a call without arguments.
fn named(at: usize, name: &Arc<str>, hint: Option<Type>, scope: &Scope) -> Parsed<(Expr, Type)> {
    if let Some(kind) = hint.filter(|kind| !kind.words().is_empty()) {
        let word = kind.words().iter().find(|word| **word == &**name);
        return match word {
            Some(word) => Ok((Expr::Literal(Datum::Word(word)), kind)),
            None => Err(SyntaxError::new(at, kind.expected()).suggest(name, kind.words())),
        };
    }
    match &**name {
        "true" | "false" => Ok((Expr::Literal(Datum::Truth(&**name == "true")), Type::Truth)),
        _ => call(at, name, &[], None, scope),
    }
}

fn function(at: usize, name: &str) -> Parsed<&'static Function> {
    if let Some(function) = FUNCTIONS.iter().find(|function| function.name == name) {
        return Ok(function);
    }
    let names: Vec<_> = FUNCTIONS.iter().map(|function| function.name).collect();
    // Names can contain `-`, so `now-1s` is parsed as one name.
    let after_minus = |known: &&str| name.strip_prefix(known)?.strip_prefix('-')?.chars().next();
    let mut after_minus = names.iter().filter_map(after_minus);
    Err(match after_minus.any(|c| c.is_ascii_digit()) {
        true => SyntaxError::new(at, "blanks around `-`"),
        false => SyntaxError::new(at, CONDITION).suggest(name, &names),
    })
}

fn call(
    at: usize,
    name: &str,
    args: &[RawArg],
    field: Option<&(Arc<str>, usize)>,
    scope: &Scope,
) -> Parsed<(Expr, Type)> {
    let function = function(at, name)?;
    let given = args;
    let mut kind = function.result;
    let args = arguments(at, function, args, &mut kind, scope)?;
    if let (Some(Argument::Word(mark)), [Param::Mark, ..]) = (args.first(), function.params) {
        let need = match function.name == AT {
            true => Need::Above,
            false => Need::Nowhere,
        };
        scope.name_mark(place(&given[0]), mark, need);
    }
    let (field, kind) = match (field, function.name == PROGRESS) {
        (None, false) => (None, kind),
        (Some((_, at)), false) => {
            return Err(SyntaxError::new(*at, format!("no field after {name}(…)")));
        }
        (written, true) => {
            let names: Vec<_> = FIELDS.iter().map(|field| field.name).collect();
            let list = names.join(", .");
            let (written, at) = written.map_or(("", at), |(name, at)| (&**name, *at));
            let found = FIELDS.iter().find(|field| field.name == written);
            let expected = format!("a field of progress(leader,follower): .{list}");
            let found =
                found.ok_or_else(|| SyntaxError::new(at, expected).suggest(written, &names))?;
            (Some(found), found.result)
        }
    };
    let call = Call {
        function,
        args,
        field,
    };
    Ok((Expr::Call(call), kind))
}

/// Resolves the arguments of a call. A [`Param::Any`] argument sets the result type `kind`.
fn arguments(
    at: usize,
    function: &Function,
    args: &[RawArg],
    kind: &mut Type,
    scope: &Scope,
) -> Parsed<Vec<Argument>> {
    let error = |at| SyntaxError::new(at, format!("a use such as `{}`", function.example));
    if function.params == [Param::Messages] {
        let mut pattern = Pattern::default();
        for arg in args {
            message(&mut pattern, arg, scope)?;
        }
        return Ok(vec![Argument::Messages(pattern)]);
    }
    let optional = function.params == [Param::Invariant];
    if args.len() != function.params.len() && !(optional && args.is_empty()) {
        let extra = args.get(function.params.len()).map_or(at, place);
        return Err(error(extra));
    }
    let mut read = |(arg, param): (&RawArg, &Param)| match arg {
        RawArg::Expr(raw) => argument(raw, *param, kind, scope),
        RawArg::Named(at, ..) => Err(error(*at)),
    };
    args.iter().zip(function.params).map(&mut read).collect()
}

fn place(arg: &RawArg) -> usize {
    match arg {
        RawArg::Expr(raw) => raw.at,
        RawArg::Named(at, ..) => *at,
    }
}

fn argument(raw: &Raw, param: Param, kind: &mut Type, scope: &Scope) -> Parsed<Argument> {
    match param {
        Param::Node => {
            if let Form::Number(node) = raw.form {
                scope.check_node(raw.at, node)?;
            }
            of_kind(raw, Type::Node, scope).map(Argument::Expr)
        }
        Param::Any => {
            let (expr, found) = expression(raw, None, scope)?;
            *kind = found;
            Ok(Argument::Expr(expr))
        }
        Param::Index | Param::Request => of_kind(raw, Type::Number, scope).map(Argument::Expr),
        Param::Nodes => of_kind(raw, Type::Nodes, scope).map(Argument::Expr),
        Param::Key => word(raw, "a key, in quotes if it is not a name").map(Argument::Word),
        Param::Mark => word(raw, "a mark, in quotes if it is not a name").map(Argument::Word),
        Param::Invariant => {
            let names: Vec<_> = invariants::TABLE.iter().map(|known| known.name).collect();
            let expected = format!("an invariant: {}", names.join(", "));
            let word = word(raw, &expected)?;
            match names.contains(&&*word) {
                true => Ok(Argument::Word(word)),
                false => Err(SyntaxError::new(raw.at, expected).suggest(&word, &names)),
            }
        }
        Param::Messages => Err(SyntaxError::new(raw.at, "from=, to= or type=")),
    }
}

/// Returns the text of a name, a string or a number.
fn word(raw: &Raw, expected: &str) -> Parsed<Arc<str>> {
    match &raw.form {
        Form::Name(word) | Form::Text(word) => Ok(word.clone()),
        Form::Number(number) => Ok(number.to_string().into()),
        _ => Err(SyntaxError::new(raw.at, expected)),
    }
}

/// Adds a `from=`, `to=` or `type=` argument to a message pattern.
fn message(pattern: &mut Pattern, arg: &RawArg, scope: &Scope) -> Parsed<()> {
    let RawArg::Named(at, key, values) = arg else {
        return Err(SyntaxError::new(place(arg), "from=, to= or type="));
    };
    let nodes = || {
        let node = |(at, text): &(usize, String)| {
            let expected = || SyntaxError::new(*at, "a node, or nodes such as (1,3)");
            let node = list::node_id(text).ok_or_else(expected)?;
            scope.check_node(*at, node).map(|()| node)
        };
        values.iter().map(node).collect::<Parsed<_>>()
    };
    let kind = |(at, text): &(usize, String)| {
        let expected = || SyntaxError::new(*at, list::MESSAGE_TYPE);
        list::message_type(text).ok_or_else(expected)
    };
    match &**key {
        "from" => pattern.from = nodes()?,
        "to" => pattern.to = nodes()?,
        "type" => pattern.kinds = values.iter().map(kind).collect::<Parsed<_>>()?,
        _ => return Err(SyntaxError::new(*at, "from=, to= or type=")),
    }
    Ok(())
}
