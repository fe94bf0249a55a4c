//! Reading and checking what visitors type.

pub mod address;
pub mod email_typos;
pub mod form;
pub mod form_errors;
pub mod note;
pub mod outside_refund;
pub mod pickup;
pub mod resend;
