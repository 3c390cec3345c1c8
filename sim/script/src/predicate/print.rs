//! Formats expressions with as few parentheses as possible.
use super::{Argument, Call, Expr, Op};
use crate::lex;
use std::fmt::{self, Display, Formatter};

impl Expr {
    fn precedence(&self) -> u8 {
        match self {
            Self::Or(_) => 0,
            Self::And(_) => 1,
            Self::Not(_) | Self::Compare(..) => 2,
            Self::Exists(inner) => inner.precedence(),
            Self::Sum(_) => 3,
            Self::Literal(_) | Self::Call(_) => 4,
        }
    }
}

/// Displays an expression, in parentheses if it binds less tightly than the given precedence.
struct Inside<'a>(&'a Expr, u8);

impl Display for Inside<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self.0.precedence() >= self.1 {
            true => self.0.fmt(f),
            false => write!(f, "({})", self.0),
        }
    }
}

impl Display for Expr {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Or(parts) => chain(f, " || ", parts, 1),
            Self::And(parts) => chain(f, " && ", parts, 2),
            Self::Not(inner) => match **inner {
                Self::Not(_) => write!(f, "!{inner}"),
                _ => write!(f, "!{}", Inside(inner, 3)),
            },
            Self::Compare(left, Op(sign, _), right) => {
                write!(f, "{} {sign} {}", Inside(left, 3), Inside(right, 3))
            }
            Self::Sum(terms) => {
                for (at, (minus, term)) in terms.iter().enumerate() {
                    let sign = match (at, minus) {
                        (0, _) => "",
                        (_, true) => " - ",
                        (_, false) => " + ",
                    };
                    write!(f, "{sign}{}", Inside(term, 4))?;
                }
                Ok(())
            }
            Self::Exists(inner) => inner.fmt(f),
            Self::Literal(datum) => datum.fmt(f),
            Self::Call(call) => call.fmt(f),
        }
    }
}

/// Writes `parts` with `separator` between them, adding parentheses below the precedence `least`.
fn chain(f: &mut Formatter<'_>, sign: &str, parts: &[Expr], least: u8) -> fmt::Result {
    for (at, part) in parts.iter().enumerate() {
        let sign = if at == 0 { "" } else { sign };
        write!(f, "{sign}{}", Inside(part, least))?;
    }
    Ok(())
}

impl Display for Call {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(self.function.name)?;
        let args: Vec<_> = self.args.iter().map(Argument::to_string).collect();
        if args.iter().any(|arg| !arg.is_empty()) {
            write!(f, "({})", args.join(","))?;
        }
        match self.field {
            Some(field) => write!(f, ".{}", field.name),
            None => Ok(()),
        }
    }
}

impl Display for Argument {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::Expr(expr) => expr.fmt(f),
            Self::Word(word) if lex::is_name(word) => f.write_str(word),
            Self::Word(word) => f.write_str(&lex::quote(word)),
            Self::Messages(pattern) => pattern.fmt(f),
        }
    }
}
