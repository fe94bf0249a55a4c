//! The sources of a request, each of which may hold only a share of a drop unpaid: its network and its email domain.
//!
//! The node names them, because only it knows the client's address. The state machine gets keyed digests and counts.

mod mail_providers;

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use livedrop_config::{IpNetwork, Limits};
use livedrop_consensus::backend::read_state;
use livedrop_domain::people::accounts::{self, Account};
use livedrop_domain::selling::claims::{self, Sources};
use livedrop_domain::selling::discounts;
use livedrop_domain::selling::drops::{self, Drop, Phase, ShareRule};
use livedrop_domain::{AccountId, DropId, FatalError, Timestamp, View};
use quick_cache::sync::Cache;

use super::AppState;
use super::context::Context;

/// Many more than are on sale at a time.
const CACHED_DROPS: usize = 4_096;
/// How long after a creator has switched shares on a node may still leave them out, in milliseconds.
const RULE_LIFETIME_MS: u64 = 1_000;

impl AppState {
    /// The sources of an order, an entry or a place on the waitlist; `None` if the drop does not count the account's.
    ///
    /// In a drop on sale that does not count them, this reads the state once a second and allocates nothing.
    pub(super) fn sources(
        &self,
        context: &Context,
        account_id: AccountId,
        drop_id: DropId,
    ) -> Result<Option<Box<Sources>>, FatalError> {
        let policy = &self.source_policy;
        let rules = &self.drop_caches().share_rules;
        let now = context.arrived_at;
        if !policy.is_enabled || rules.leaves_out(drop_id, account_id, now) {
            return Ok(None);
        }
        let read = |view: &dyn View| {
            let Some(drop) = drops::get(view, drop_id)? else { return Ok(None) };
            let rule = drop.share_rule();
            if drop.phase != Phase::Scheduled {
                rules.remember(drop_id, rule, now);
            }
            if !may_cover(rule, account_id) {
                return Ok(None);
            }
            // A node that lags may not have the account yet. Its network counts all the same.
            let account = accounts::get(view, account_id)?;
            if matches!(rule, ShareRule::Guests) && account.as_ref().is_some_and(|account| !account.is_guest()) {
                return Ok(None);
            }
            let network = policy.network(context.client);
            let domain = account.as_ref().and_then(confirmed_email).and_then(|email| policy.domain(email));
            if network.is_none() && domain.is_none() {
                return Ok(None);
            }
            let octets = network.map(|network| network.octets());
            // The waiters of early access take their digests along to the main drop.
            let key_drop_id = drop.limit_drop_id();
            let mut sources =
                Sources::of(view, key_drop_id, octets.as_ref().map(|octets| &octets[..]), domain.as_deref())?;
            if let Some(site) = network.and_then(site_of) {
                sources = sources.with_site(view, key_drop_id, &site.octets())?;
            }
            Ok(Some(Box::new(sources)))
        };
        Ok(read_state(&*self.backend, read)?.value)
    }

    /// The network that a use of a discount code counts against; `None` if the drop does not count the account's.
    pub(super) fn networks_for_code(
        &self,
        view: &dyn View,
        context: &Context,
        account_id: AccountId,
        drop: &Drop,
    ) -> Result<Option<Sources>, FatalError> {
        // The uses of a code are scarce even where units are not, so guests count unless the seller has turned shares off.
        let rule = match drop.share_rule() {
            ShareRule::Nobody if drop.options.shares.is_none() => ShareRule::Guests,
            rule => rule,
        };
        if !self.source_policy.is_enabled || !may_cover(rule, account_id) {
            return Ok(None);
        }

        let Some(network) = self.source_policy.network(context.client) else { return Ok(None) };
        let site = site_of(network).map(|site| site.octets());
        discounts::networks(view, drop.creator_id, &network.octets(), site.as_ref().map(|site| &site[..])).map(Some)
    }
}

/// Anybody can type an address of a university, so counting unconfirmed ones would let strangers use up its share.
fn confirmed_email(account: &Account) -> Option<&str> {
    account.email_verified_at.map(|_| account.email.as_str())
}

/// Whether the rule can apply to the account, as far as its id tells.
fn may_cover(rule: ShareRule, account_id: AccountId) -> bool {
    match rule {
        ShareRule::Everybody => true,
        ShareRule::Guests => accounts::guest_id(account_id) == account_id,
        ShareRule::Nobody => false,
    }
}

/// The rule of each drop on sale, and when it was read.
pub(super) struct ShareRules(Cache<DropId, (ShareRule, Timestamp)>);

impl Default for ShareRules {
    fn default() -> Self {
        ShareRules(Cache::new(CACHED_DROPS))
    }
}

impl ShareRules {
    fn recent(&self, drop_id: DropId, now: Timestamp) -> Option<ShareRule> {
        let (rule, read_at) = self.0.get(&drop_id)?;
        (now.0.abs_diff(read_at.0) < RULE_LIFETIME_MS).then_some(rule)
    }

    fn leaves_out(&self, drop_id: DropId, account_id: AccountId, now: Timestamp) -> bool {
        self.recent(drop_id, now).is_some_and(|rule| !may_cover(rule, account_id))
    }

    fn remember(&self, drop_id: DropId, rule: ShareRule, now: Timestamp) {
        // Most calls change nothing, and need no write lock.
        if self.recent(drop_id, now) != Some(rule) {
            self.0.insert(drop_id, (rule, now));
        }
    }
}

/// Which networks and email domains are sources.
#[derive(Debug, Clone)]
pub struct SourcePolicy {
    is_enabled: bool,
    exempt_networks: Vec<IpNetwork>,
    exempt_domains: Vec<String>,
}

impl From<&Limits> for SourcePolicy {
    fn from(limits: &Limits) -> Self {
        SourcePolicy {
            is_enabled: limits.enabled,
            exempt_networks: limits.share_exempt_networks.clone(),
            exempt_domains: limits.share_exempt_domains.clone(),
        }
    }
}

impl SourcePolicy {
    /// The node's own machine is no source: behind a proxy there that is not trusted, all buyers would be one.
    fn network(&self, client: IpAddr) -> Option<Ipv6Addr> {
        let client = client.to_canonical();
        let is_own = client == Ipv4Addr::LOCALHOST || client == Ipv6Addr::LOCALHOST || client.is_unspecified();
        let is_exempt = is_own || self.exempt_networks.iter().any(|network| network.contains(client));
        (!is_exempt).then(|| network_of(client))
    }

    /// The registrable domain of an email address, unless it is exempt. At a provider that gives each user a subdomain, it is
    /// that subdomain.
    fn domain(&self, email: &str) -> Option<String> {
        let (_, written) = email.rsplit_once('@')?;
        // Lower case, and one spelling of an international name.
        let url::Host::Domain(host) = url::Host::parse(written).ok()? else { return None };
        let host = host.trim_end_matches('.');
        let registrable = psl::domain_str(host).unwrap_or(host);
        let is_below = |domain: &String| {
            host.strip_suffix(domain.as_str()).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
        };
        if self.exempt_domains.iter().any(is_below) {
            return None;
        }
        if !mail_providers::is_public(registrable) {
            return Some(registrable.to_owned());
        }
        claims::user_subdomain(host).map(str::to_owned)
    }
}

/// The /48 of an IPv6 network, which is what a tunnel or a company gets.
fn site_of(network: Ipv6Addr) -> Option<Ipv6Addr> {
    network.to_ipv4_mapped().is_none().then(|| Ipv6Addr::from_bits(network.to_bits() >> 80 << 80))
}

/// An IPv4 address in its mapped form, or the /56 of an IPv6 address, which is what providers give one household.
pub(super) fn network_of(client: IpAddr) -> Ipv6Addr {
    match client.to_canonical() {
        IpAddr::V4(address) => address.to_ipv6_mapped(),
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 72 << 72),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn policy() -> SourcePolicy {
        let exempt_networks = vec!["198.51.100.0/24".parse().expect("a valid network")];
        SourcePolicy { is_enabled: true, exempt_networks, exempt_domains: vec!["uni.example".to_owned()] }
    }

    fn network(client: &str) -> Option<Ipv6Addr> {
        policy().network(client.parse().expect("a valid address"))
    }

    #[test]
    fn a_network_is_an_ipv4_address_or_an_ipv6_56() {
        assert_eq!(network("192.0.2.1"), network("::ffff:192.0.2.1"));
        assert_ne!(network("192.0.2.1"), network("192.0.2.2"));
        assert_eq!(network("2001:db8:1:200::1"), network("2001:db8:1:2ff:9::"));
        assert_ne!(network("2001:db8:1:200::1"), network("2001:db8:1:300::1"));
    }

    #[test]
    fn the_own_machine_and_exempt_networks_are_no_sources() {
        for exempt in ["127.0.0.1", "::ffff:127.0.0.1", "::1", "0.0.0.0", "198.51.100.7", "::ffff:198.51.100.7"] {
            assert_eq!(network(exempt), None, "{exempt}");
        }
        assert!(network("127.0.0.2").is_some() && network("10.0.0.1").is_some());
    }

    #[test]
    fn a_domain_is_what_somebody_has_registered() {
        for (email, domain) in [
            ("kim@reseller.example", "reseller.example"),
            ("\"a@b\"@One.Two.RESELLER.example.", "reseller.example"),
            ("kim@mail.reseller.co.uk", "reseller.co.uk"),
            ("kim@bücher.example", "xn--bcher-kva.example"),
            ("kim@gmail.com.reseller.example", "reseller.example"),
            ("kim@yahoo.example", "yahoo.example"),
            ("kim@notuni.example", "notuni.example"),
        ] {
            assert_eq!(policy().domain(email).as_deref(), Some(domain));
        }
    }

    #[test]
    fn mail_providers_and_exempt_domains_are_no_sources() {
        let providers = ["GMail.com", "yahoo.co.jp", "hotmail.fr", "privaterelay.appleid.com", "nc.rr.com"];
        for domain in providers.into_iter().chain(["example.com", "uni.example", "cs.uni.example"]) {
            assert_eq!(policy().domain(&format!("kim@{domain}")), None, "{domain}");
        }
    }
}
