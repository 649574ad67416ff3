//! A value that moves smoothly to its target, and stops there.
//!
//! This is a critically damped spring. It starts slowly, does not overshoot, and follows a target that moves.
//! The movement has an exact solution, so time steps can have any length.

/// The speed of springs: 95 % of the way takes about 300 ms.
const RATE: f32 = 16.0;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spring {
    value: f32,
    velocity: f32,
}

impl Spring {
    /// A spring that stands still at `value`.
    pub(crate) const fn at(value: f32) -> Self {
        Self { value, velocity: 0.0 }
    }

    pub(crate) const fn value(&self) -> f32 {
        self.value
    }

    /// Moves towards `target` for `dt` seconds, or immediately if `dt` is infinite. Returns whether it has
    /// arrived, which means that it is within `near` and almost stands still.
    pub(crate) fn advance(&mut self, target: f32, dt: f32, near: f32) -> bool {
        let offset = self.value - target;
        if dt.is_infinite() || (offset.abs() < near && self.velocity.abs() < near * RATE) {
            *self = Self::at(target);
            return true;
        }
        let slope = self.velocity + RATE * offset;
        let decay = libm::expf(-RATE * dt);
        self.value = target + (offset + slope * dt) * decay;
        self.velocity = (self.velocity - RATE * slope * dt) * decay;
        false
    }

    pub(crate) const fn jump(&mut self, target: f32) {
        *self = Self::at(target);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_spring_moves_fast_and_settles_within_a_second() {
        let mut spring = Spring::at(0.0);
        spring.advance(100.0, 0.3, 0.2);
        assert!((92.0..100.0).contains(&spring.value()), "{}", spring.value());
        let frames = (0..60).take_while(|_| !spring.advance(100.0, 1.0 / 60.0, 0.2)).count();
        assert!(frames < 50 && spring.value() == 100.0);
    }

    #[test]
    fn one_long_step_equals_many_short_steps() {
        let (mut one, mut many) = (Spring::at(0.0), Spring::at(0.0));
        one.advance(10.0, 0.2, 0.0);
        for _ in 0..20 {
            many.advance(10.0, 0.01, 0.0);
        }
        assert!((one.value() - many.value()).abs() < 1e-3);
    }

    #[test]
    fn a_spring_never_overshoots_from_rest() {
        let mut spring = Spring::at(0.0);
        for _ in 0..200 {
            spring.advance(1.0, 0.016, 0.001);
            assert!(spring.value() <= 1.0 + 1e-6);
        }
    }
}
