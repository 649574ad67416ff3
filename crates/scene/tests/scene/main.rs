//! Tests of the picture. They check the marks of a scene, without a browser.

mod access;
mod ballots;
mod board;
mod changes;
mod check;
mod columns;
mod crossing;
mod data;
mod failures;
mod gestures;
mod harm;
mod labels;
mod library;
mod light;
mod lines;
mod manager;
mod names;
mod outlines;
mod overlaps;
mod places;
mod signs;
mod stage;
mod stages;
mod steps;
mod truth;
mod you;
