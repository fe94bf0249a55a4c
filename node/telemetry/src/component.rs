//! The seven services of the shop, and the rest.

/// What a route or a worker belongs to. Operators read "service", but Datadog reserves that tag for the whole program.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Component {
    Orders,
    Products,
    Search,
    Accounts,
    Follows,
    Notifications,
    Payments,
    /// The cluster's own work: replication, storage, probes and administration.
    #[default]
    Cluster,
}

impl Component {
    pub const ALL: [Component; 8] = [
        Component::Orders,
        Component::Products,
        Component::Search,
        Component::Accounts,
        Component::Follows,
        Component::Notifications,
        Component::Payments,
        Component::Cluster,
    ];

    /// The value of the label `component`.
    pub fn name(self) -> &'static str {
        match self {
            Component::Orders => "orders",
            Component::Products => "products",
            Component::Search => "search",
            Component::Accounts => "accounts",
            Component::Follows => "follows",
            Component::Notifications => "notifications",
            Component::Payments => "payments",
            Component::Cluster => "cluster",
        }
    }

    /// A name that only a later release knows counts as the rest.
    pub fn from_name(name: &str) -> Self {
        Component::ALL.into_iter().find(|component| component.name() == name).unwrap_or_default()
    }
}

/// One value for each component, in the order of [`Component::ALL`].
pub(crate) type ByComponent<T> = [T; Component::ALL.len()];
