//! `livedropd`.

/// One allocator for Rust and RocksDB, chosen because RocksDB fragments memory least with it.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

fn main() -> std::process::ExitCode {
    livedrop_consensus::version::set(livedrop_version::version!());
    livedrop_node::command_line::main(livedrop_server::open_site)
}
