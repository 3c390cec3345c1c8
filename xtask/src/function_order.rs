//! Reorders the functions of a WebAssembly module so that it compresses better.
//!
//! wasm-bindgen sorts functions by size, which scatters similar ones, such as the instances of a
//! generic function. Brotli needs fewer bits for a repetition that is near.

use std::{collections::HashMap, convert::Infallible};

use anyhow::Result;
use wasm_encoder::{
    CodeSection, FunctionSection, Module,
    reencode::{Error, Reencode},
};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

/// The length of the byte sequences by which two functions are compared.
const SEQUENCE: usize = 6;

/// A sequence that occurs in more functions than this says little about their similarity.
const COMMON: usize = 200;

/// The number of bytes after which the similarity to an earlier function counts half as much.
const HALF_LIFE: f32 = 2000.0;

/// The size that is added to each function's own, so that tiny functions are not always preferred.
const SIZE_BIAS: f32 = 30.0;

/// Returns `wasm` with its functions in an order that compresses well. It behaves the same.
pub(crate) fn reorder(wasm: &[u8]) -> Result<Vec<u8>> {
    let (mut imports, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    imports += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let order = similarity_order(&bodies);
    let mut indexes = Vec::from_iter(0..imports + order.len() as u32);
    for (new, old) in (imports..).zip(&order) {
        indexes[imports as usize + old] = new;
    }
    let mut module = Module::new();
    Reordering { order, indexes }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

/// Returns the positions of `bodies`, ordered greedily: each is the remaining body that has the
/// most in common with those just before it, relative to its size.
fn similarity_order(bodies: &[&[u8]]) -> Vec<usize> {
    let mut users: HashMap<&[u8], Vec<usize>> = HashMap::new();
    for (at, body) in bodies.iter().enumerate() {
        for sequence in body.windows(SEQUENCE) {
            let users = users.entry(sequence).or_default();
            if users.last() != Some(&at) {
                users.push(at);
            }
        }
    }
    let mut remaining = Vec::from_iter(0..bodies.len());
    let mut scores = vec![0.0; bodies.len()];
    let mut order = Vec::new();
    let mut best = 0;
    while !remaining.is_empty() {
        let current = remaining.swap_remove(best);
        order.push(current);
        let sequences = bodies[current].windows(SEQUENCE);
        for users in sequences
            .map(|it| &users[it])
            .filter(|it| it.len() <= COMMON)
        {
            let weight = 1.0 / (users.len() as f32).sqrt();
            users.iter().for_each(|&user| scores[user] += weight);
        }
        let decay = HALF_LIFE / (HALF_LIFE + bodies[current].len() as f32);
        let mut best_density = -1.0;
        for (position, &at) in remaining.iter().enumerate() {
            let density = scores[at] / (bodies[at].len() as f32 + SIZE_BIAS);
            if density > best_density {
                (best, best_density) = (position, density);
            }
            // Processors are slow on the subnormal numbers that endless decay would reach.
            scores[at] = (scores[at] * decay).max(f32::EPSILON);
        }
    }
    order
}

/// Copies a module with its functions in a new order.
struct Reordering {
    /// The old positions of the functions that the module defines, in their new order.
    order: Vec<usize>,
    /// The new index for each old function index. Indexes also count imported functions.
    indexes: Vec<u32>,
}

impl Reencode for Reordering {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.indexes[old as usize])
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for &old in &self.order {
            functions.function(types[old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for old in self.order.clone() {
            self.parse_function_body(code, bodies[old].clone())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similar_functions_become_neighbours() {
        let bodies: [&[u8]; 5] = [
            b"append an entry",
            b"count the votes",
            b"",
            b"append entries",
            b"count the voters",
        ];
        let order = similarity_order(&bodies);
        let position = |body| order.iter().position(|&at| at == body).unwrap();
        assert_eq!(order.len(), bodies.len());
        assert_eq!(position(0).abs_diff(position(3)), 1);
        assert_eq!(position(1).abs_diff(position(4)), 1);
    }
}
