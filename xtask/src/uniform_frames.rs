//! Rewrites the functions of a WebAssembly module so that they all use their stack frames with the
//! same bytes, which compress better.
//!
//! LLVM keeps the address of a frame in the first local after the parameters, and repeats the
//! frame's size wherever the function returns. Both differ from function to function, and so does
//! the number of locals.

use std::{cmp::Reverse, convert::Infallible, iter};

use anyhow::Result;
use wasm_encoder::{
    CodeSection, Function,
    Instruction::{self, GlobalGet, GlobalSet, I32Add, I32Const, I32Sub},
    Instruction::{LocalGet, LocalSet, LocalTee},
    Module, ValType,
    reencode::{self, Reencode},
};
use wasmparser::{FunctionBody, Parser, Payload};

/// The local that holds the address of the frame. Few functions have more parameters.
const FRAME_LOCAL: usize = 11;

/// The size of a frame is rounded up to a multiple of this. The stack still has room for 4,000
/// frames, and the parsers limit their depth to far fewer.
const FRAME_UNIT: u32 = 256;

/// The number of locals of each type is rounded up to a multiple of this. A larger unit saves more
/// bytes, but slows down calls until the browser has optimized the function.
const LOCALS_UNIT: usize = 4;

/// Returns `module` with uniform frames. It behaves as before.
pub(crate) fn rewrite(module: &[u8]) -> Result<Vec<u8>> {
    let mut rewriter = Rewriter { parameter_counts: parameter_counts(module)? };
    let mut rewritten = Module::new();
    rewriter.parse_core_module(&mut rewritten, Parser::new(0), module)?;
    Ok(rewritten.finish())
}

/// Returns how many parameters each function of the code section has.
fn parameter_counts(module: &[u8]) -> Result<Vec<usize>> {
    let (mut of_types, mut of_functions) = (Vec::new(), Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::TypeSection(types) => {
                for ty in types.into_iter_err_on_gc_types() {
                    of_types.push(ty?.params().len());
                }
            }
            Payload::FunctionSection(functions) => {
                for ty in functions {
                    of_functions.push(of_types[ty? as usize]);
                }
            }
            _ => {}
        }
    }
    Ok(of_functions)
}

struct Rewriter {
    parameter_counts: Vec<usize>,
}

impl Reencode for Rewriter {
    type Error = Infallible;

    fn parse_function_body(
        &mut self,
        section: &mut CodeSection,
        source: FunctionBody,
    ) -> Result<(), reencode::Error> {
        let parameters = self.parameter_counts[section.len() as usize];
        let mut body = Body { parameters, locals: Vec::new(), code: Vec::new() };
        for declaration in source.get_locals_reader()? {
            let (count, ty) = declaration?;
            body.locals.extend(iter::repeat_n(self.val_type(ty)?, count as usize));
        }
        let mut reader = source.get_operators_reader()?;
        while !reader.eof() {
            body.code.push(self.parse_instruction(&mut reader)?);
        }
        let frame_locals = body.save_stack_pointer();
        section.function(&body.with_ordered_locals(&frame_locals));
        Ok(())
    }
}

struct Body<'a> {
    parameters: usize,
    /// The types of the locals that follow the parameters.
    locals: Vec<ValType>,
    code: Vec<Instruction<'a>>,
}

impl Body<'_> {
    /// Makes the function restore the stack pointer from a new local, instead of computing it.
    /// Returns the locals of the frame's address and of that pointer, or none without a frame.
    fn save_stack_pointer(&mut self) -> Vec<usize> {
        let [GlobalGet(stack), I32Const(size), I32Sub, LocalTee(frame), ..] = self.code[..] else {
            return Vec::new();
        };
        let sets_frame = |it: &&Instruction| matches!(it, LocalSet(n) | LocalTee(n) if *n == frame);
        if (frame as usize) < self.parameters || self.code.iter().filter(sets_frame).count() > 1 {
            return Vec::new();
        }
        let saved = self.parameters + self.locals.len();
        self.locals.push(ValType::I32);
        let rounded = (size as u32).next_multiple_of(FRAME_UNIT) as i32;
        let mut code = vec![GlobalGet(stack), LocalTee(saved as u32), I32Const(rounded)];
        for instruction in self.code.drain(2..) {
            code.push(instruction);
            if let [.., LocalGet(base), I32Const(offset), I32Add, GlobalSet(target)] = code[..]
                && (base, offset, target) == (frame, size, stack)
            {
                code.truncate(code.len() - 4);
                code.extend([LocalGet(saved as u32), GlobalSet(stack)]);
            }
        }
        self.code = code;
        vec![frame as usize, saved]
    }

    /// Encodes the function with `frame_locals` from [`FRAME_LOCAL`] on. The other locals are
    /// ordered by their type, and then by how often they are used.
    fn with_ordered_locals(mut self, frame_locals: &[usize]) -> Function {
        let (first, end) = (self.parameters, self.parameters + self.locals.len());
        let mut uses = vec![0; end];
        for local in self.code.iter_mut().filter_map(local_of) {
            uses[*local as usize] += 1;
        }
        let type_of = |local: usize| self.locals[local - first];
        let mut others = Vec::from_iter((first..end).filter(|it| !frame_locals.contains(it)));
        others.sort_by_key(|&local| (type_of(local), Reverse(uses[local])));

        // `None` is an unused local that fills the gap before the frame's.
        let mut order = Vec::from_iter(others.into_iter().map(Some));
        if !frame_locals.is_empty() {
            let place = FRAME_LOCAL.saturating_sub(first);
            let integers =
                order.iter().flatten().filter(|it| type_of(**it) == ValType::I32).count();
            order.splice(integers..integers, iter::repeat_n(None, place.saturating_sub(integers)));
            order.splice(place..place, frame_locals.iter().copied().map(Some));
        }
        let (mut new_indexes, mut declarations) = (Vec::from_iter((0..).take(end)), Vec::new());
        let (type_in_order, mut next) =
            (|it: &Option<usize>| it.map_or(ValType::I32, type_of), first);
        for run in order.chunk_by(|a, b| type_in_order(a) == type_in_order(b)) {
            for (new, old) in (next as u32..).zip(run) {
                if let Some(old) = *old {
                    new_indexes[old] = new;
                }
            }
            let count = run.len().next_multiple_of(LOCALS_UNIT);
            declarations.push((count as u32, type_in_order(&run[0])));
            next += count;
        }

        let mut function = Function::new(declarations);
        for mut instruction in self.code {
            if let Some(local) = local_of(&mut instruction) {
                *local = new_indexes[*local as usize];
            }
            function.instruction(&instruction);
        }
        function
    }
}

fn local_of<'a>(instruction: &'a mut Instruction) -> Option<&'a mut u32> {
    match instruction {
        LocalGet(local) | LocalSet(local) | LocalTee(local) => Some(local),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{
        FunctionSection,
        Instruction::End,
        TypeSection,
        ValType::{I32, I64},
    };

    use super::*;

    /// Returns a module with one function, which has one parameter.
    fn module(locals: &[ValType], code: &[&[Instruction]]) -> Vec<u8> {
        let (mut types, mut functions) = (TypeSection::new(), FunctionSection::new());
        types.ty().function([I32], []);
        functions.function(0);
        let mut function = Function::new_with_locals_types(locals.iter().copied());
        for instruction in code.concat().iter().chain([&End]) {
            function.instruction(instruction);
        }
        let mut module = Module::new();
        module.section(&types).section(&functions).section(CodeSection::new().function(&function));
        module.finish()
    }

    const ENTER: &[Instruction] = &[GlobalGet(0), I32Const(16), I32Sub, LocalTee(1), GlobalSet(0)];
    const LEAVE: &[Instruction] = &[LocalGet(1), I32Const(16), I32Add, GlobalSet(0)];

    #[test]
    fn a_frame_moves_to_its_local_and_is_left_without_its_size() -> Result<()> {
        let other_sum = [LocalGet(1), I32Const(8), I32Add, GlobalSet(0)];
        let before = module(&[I32, I32], &[ENTER, &[LocalGet(0), LocalSet(2)], &other_sum, LEAVE]);
        let after: [&[Instruction]; _] = [
            &[GlobalGet(0), LocalTee(12), I32Const(256), I32Sub, LocalTee(11), GlobalSet(0)],
            &[LocalGet(0), LocalSet(1)],
            &[LocalGet(11), I32Const(8), I32Add, GlobalSet(0)],
            &[LocalGet(12), GlobalSet(0)],
        ];
        assert_eq!(rewrite(&before)?, module(&[I32; 12], &after));
        Ok(())
    }

    #[test]
    fn a_frame_whose_local_is_set_again_stays_as_it_is() -> Result<()> {
        let code = [ENTER, &[LocalGet(0), LocalSet(1)], LEAVE];
        assert_eq!(rewrite(&module(&[I32], &code))?, module(&[I32; 4], &code));
        Ok(())
    }

    #[test]
    fn locals_keep_their_types_and_the_most_used_comes_first() -> Result<()> {
        let before = [LocalGet(1), LocalSet(1), LocalGet(2), LocalTee(3), LocalSet(3)];
        let after = [LocalGet(5), LocalSet(5), LocalGet(2), LocalTee(1), LocalSet(1)];
        let rewritten = rewrite(&module(&[I64, I32, I32], &[&before]))?;
        assert_eq!(rewritten, module(&[[I32; 4], [I64; 4]].concat(), &[&after]));
        Ok(())
    }
}
