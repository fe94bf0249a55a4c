//! Divides the CPU time of the process among the components.

use rustix::param::{clock_ticks_per_second, page_size};
use rustix::time::ClockId;

use crate::component::ByComponent;
use crate::{Component, load};

/// What Linux has counted for this process.
#[derive(Default)]
pub(super) struct Process {
    pub cpu_nanos: u64,
    /// The CPU time of its children that have ended. A node starts processes only to convert pictures.
    pub children_cpu_nanos: u64,
    pub memory_bytes: u64,
}

impl Process {
    pub fn read() -> Self {
        // The fields are listed in proc_pid_stat(5). The third follows the program's name, which may contain anything.
        let stat = std::fs::read_to_string("/proc/self/stat").unwrap_or_default();
        let fields: Vec<&str> = stat.rsplit(')').next().unwrap_or_default().split_whitespace().collect();
        let field = |number: usize| fields.get(number - 3).and_then(|text| text.parse::<u64>().ok()).unwrap_or(0);

        Process {
            cpu_nanos: load::cpu_nanos(ClockId::ProcessCPUTime),
            children_cpu_nanos: (field(16) + field(17)) * (1_000_000_000 / clock_ticks_per_second()),
            memory_bytes: field(24) * page_size() as u64,
        }
    }
}

/// Remembers how much CPU time was handed out to each component.
pub(super) struct CpuMeter {
    nanos: ByComponent<u64>,
    cpus: u64,
}

impl Default for CpuMeter {
    fn default() -> Self {
        let cpus = std::thread::available_parallelism().map_or(1, usize::from);
        CpuMeter { nanos: ByComponent::default(), cpus: cpus as u64 }
    }
}

impl CpuMeter {
    /// The number of CPUs that the process may use.
    pub fn cpus(&self) -> u64 {
        self.cpus
    }

    /// The CPU time of each component since the last call.
    pub fn advance(&mut self, process: &Process) -> ByComponent<u64> {
        let mut totals = load::measured_nanos();
        totals[Component::Cluster as usize] = 0;
        totals[Component::Cluster as usize] = process.cpu_nanos.saturating_sub(totals.iter().sum());
        totals[Component::Products as usize] += process.children_cpu_nanos;

        // After samples that were too high, the rest stands still until the process has caught up with them.
        let mut more = ByComponent::<u64>::default();
        for (index, total) in totals.into_iter().enumerate() {
            more[index] = total.saturating_sub(self.nanos[index]);
            self.nanos[index] += more[index];
        }
        more
    }
}
