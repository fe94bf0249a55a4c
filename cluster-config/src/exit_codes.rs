//! The exit codes with which a node tells its supervisor not to start it again.

/// Exit code for invalid arguments or configuration.
pub const EXIT_CONFIGURATION: u8 = 2;
/// Exit code when the data directory is damaged or belongs to another node.
pub const EXIT_DATA_REFUSED: u8 = 78;
/// Exit code when the node was removed from its cluster; a restart would not help.
pub const EXIT_REMOVED: u8 = 79;
