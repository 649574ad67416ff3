//! Building blocks for all features: elements, icons, buttons and dialogs.

pub mod caption;
pub mod checkbox;
pub mod colour;
pub mod copy_field;
pub mod dialog;
pub mod draw;
pub mod earlier;
pub mod element;
pub mod fact;
pub mod figures;
pub mod gloss;
pub mod icon;
pub mod memo;
pub mod menu;
pub mod names;
pub mod notice;
pub mod picture;
pub mod place;
pub mod press;
pub mod rows;
pub mod rule_line;
pub mod slider;
pub mod thumbnail;
pub mod typed_time;
pub mod whole_lab;
pub mod words;
