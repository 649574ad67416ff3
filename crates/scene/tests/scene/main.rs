//! Tests of the picture. They check the marks of a scene, without a browser.

mod access;
mod board;
mod changes;
mod columns;
mod crossing;
mod data;
mod failures;
mod gestures;
mod places;
mod signs;
mod stage;
mod stages;
mod steps;
mod truth;
mod you;
