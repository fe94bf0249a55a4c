//! `livedropd`.

/// One allocator for Rust and RocksDB, chosen because RocksDB fragments memory least with it.
#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// Options that jemalloc reads at the start. Each HTTP/1.1 request takes a buffer of 8 KiB, which by default is a slab
/// of its own, and making one costs a twentieth of a purchase's instructions. With 32 pages, a slab has sixteen.
/// Each HTTP/2 connection has a buffer of 16 KiB, which by default gets a fifth page so that it can start at a random offset.
#[allow(unsafe_code, reason = "jemalloc's own definition of this pointer is weak, so that a program can replace it")]
#[unsafe(export_name = "malloc_conf")]
#[used]
static ALLOCATOR_OPTIONS: &[u8; 46] = b"slab_sizes:8192-8192:32,cache_oblivious:false\0";

fn main() -> std::process::ExitCode {
    livedrop_consensus::version::set(livedrop_build_version::version!());
    livedrop_daemon::command_line::main(livedrop_pages_adapter::open_site)
}
