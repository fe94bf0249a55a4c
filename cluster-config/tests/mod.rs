mod autoscale;
mod errors;
mod invite;
mod one_mistake;
mod shipped_files;
mod warnings;
