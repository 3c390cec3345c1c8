//! The simulator's only source of randomness, a small seeded generator (SplitMix64).

/// A stream of random numbers. Equal generators give equal streams, on every platform.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Prng(u64);

impl Prng {
    /// Creates a generator with `seed` as its state.
    pub fn new(seed: u64) -> Self {
        Self(seed)
    }

    /// Creates an independent stream for one purpose, so that using it does not affect the numbers
    /// for other purposes.
    pub fn stream(seed: u64, purpose: u64) -> Self {
        let mut mixer = Self(seed ^ purpose.wrapping_mul(0xd134_2543_de82_ef95));
        Self(mixer.draw())
    }

    /// Returns the next 64 random bits.
    pub fn draw(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// Returns a random number in `0..bound`. Panics if `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        assert!(bound > 0, "nothing is below 0");
        let wide = u128::from(self.draw()) * u128::from(bound);
        (wide >> 64) as u64
    }

    /// Returns a random number in `low..=high`. Panics if `low > high`.
    pub fn between(&mut self, (low, high): (u64, u64)) -> u64 {
        assert!(low <= high, "{low} is above {high}");
        match (high - low).checked_add(1) {
            Some(width) => low + self.below(width),
            None => self.draw(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Prng;

    #[test]
    fn the_stream_of_a_seed_never_changes() {
        let mut prng = Prng::new(0);
        assert_eq!(prng.draw(), 0xe220_a839_7b1d_cdaf);
        assert_eq!(prng.draw(), 0x6e78_9e6a_a1b9_65f4);
    }

    #[test]
    fn between_reaches_both_ends_and_nothing_beyond() {
        let mut prng = Prng::new(7);
        let drawn: Vec<u64> = (0..1_000).map(|_| prng.between((20, 24))).collect();
        assert_eq!(drawn.iter().min(), Some(&20));
        assert_eq!(drawn.iter().max(), Some(&24));
        assert_eq!(prng.between((5, 5)), 5);
    }

    #[test]
    fn purposes_have_independent_streams() {
        assert_ne!(Prng::stream(1, 1).draw(), Prng::stream(1, 2).draw());
        assert_ne!(Prng::stream(1, 1).draw(), Prng::stream(2, 1).draw());
    }
}
