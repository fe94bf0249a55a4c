//! Three voters, of which node 1 leads and polls.

use super::*;
use crate::raft::{FollowerStatus, MemberStatus};

type Statuses = BTreeMap<u64, NodeStatus>;

/// All nodes have stored and applied the entries up to `index`.
fn cluster_at(index: u64) -> Statuses {
    let member = MemberStatus { member: Default::default(), voter: true };
    let follower = FollowerStatus { matched_index: Some(index), lag: 0, heartbeat_age_ms: Some(40) };
    let status = |id: u64| NodeStatus {
        node_id: id,
        incarnation: Vec::new(),
        version: "0.3.0".into(),
        term: 4,
        voted_for: Some(1),
        leader: Some(1),
        role: if id == 1 { Role::Leader } else { Role::Follower },
        last_log_index: Some(index),
        synced_index: None,
        committed_index: Some(index),
        applied_index: Some(index),
        snapshot_index: None,
        purged_index: None,
        members: (1..=3).map(|id| (id, member.clone())).collect(),
        followers: (2..=3).filter(|_| id == 1).map(|id| (id, follower.clone())).collect(),
        quorum_age_ms: Some(20),
        disk: Default::default(),
        disk_free_bytes: 0,
        state_version: 4,
    };
    (1..=3).map(|id| (id, status(id))).collect()
}

fn node(statuses: &mut Statuses, id: u64) -> &mut NodeStatus {
    statuses.get_mut(&id).unwrap()
}

fn follower(statuses: &mut Statuses, id: u64) -> &mut FollowerStatus {
    node(statuses, 1).followers.get_mut(&id).unwrap()
}

fn poll(assessor: &mut Assessor, mut others: Statuses, seconds: u64) -> Assessment {
    let own = others.remove(&1).unwrap();
    assessor.assess(&Poll {
        own: &own,
        others: &others,
        settings: BTreeMap::new(),
        unreached: BTreeMap::new(),
        steadiness: BTreeMap::new(),
        symptoms: BTreeMap::new(),
        wrong_clocks: BTreeSet::new(),
        elapsed: Duration::from_secs(seconds),
    })
}

/// The assessment after an idle cluster has had this fault for ten seconds.
fn with_fault(fault: impl Fn(&mut Statuses)) -> Assessment {
    let (mut assessor, mut statuses) = (Assessor::default(), cluster_at(50));
    fault(&mut statuses);
    for _ in 0..10 {
        poll(&mut assessor, statuses.clone(), 1);
    }
    poll(&mut assessor, statuses, 1)
}

/// Each alarm as the node's id and the alarm's name.
fn alarms(assessment: &Assessment) -> Vec<String> {
    let name = |id: &u64, alarm: &String| format!("{id} {}", alarm.split(':').next().unwrap());
    assessment.members.iter().flat_map(|(id, member)| member.alarms.iter().map(move |alarm| name(id, alarm))).collect()
}

fn rank(assessment: &Assessment, id: u64) -> Rank {
    let member = &assessment.members[&id];
    if member.responds { assessment.rank(id, &member.symptoms) } else { Rank::Unfit }
}

/// The node to which node 1 hands over without being asked.
fn heir(assessment: &Assessment) -> Option<u64> {
    let leader = rank(assessment, 1);
    let candidates = [2, 3].map(|id| Candidate { rank: rank(assessment, id), lag: 0, id });
    if leader.makes_way() { successor(leader, &candidates, Departure::Optional) } else { None }
}

#[test]
fn a_follower_that_takes_no_entries_is_not_healthy_whatever_the_cause() {
    let faults: [fn(&mut Statuses); 5] = [
        |all| node(all, 3).last_log_index = Some(38),
        |all| follower(all, 3).matched_index = Some(49),
        |all| follower(all, 3).matched_index = None,
        |all| follower(all, 3).heartbeat_age_ms = Some(9_000),
        |all| follower(all, 3).heartbeat_age_ms = None,
    ];
    for fault in faults {
        let assessment = with_fault(fault);
        assert_eq!(alarms(&assessment), ["3 replication"]);
        assert_eq!(assessment.stalled(), BTreeSet::from([3]));
        assert!(!assessment.members[&3].healthy && !assessment.writes_blocked);
    }
}

#[test]
fn a_follower_that_does_not_apply_or_has_a_full_disk_is_not_healthy_but_counts_towards_a_majority() {
    let assessment = with_fault(|all| {
        node(all, 2).applied_index = Some(49);
        node(all, 3).disk.full = true;
    });
    assert_eq!(alarms(&assessment), ["2 apply", "3 disk"]);
    assert!(!assessment.members[&2].healthy && !assessment.members[&3].healthy && !assessment.writes_blocked);
}

#[test]
fn writes_are_blocked_without_a_majority_that_takes_entries_even_while_none_is_waiting() {
    let assessment = with_fault(|all| {
        node(all, 3).last_log_index = Some(38);
        follower(all, 2).heartbeat_age_ms = Some(9_000);
        all.remove(&2);
    });
    assert_eq!(alarms(&assessment), ["2 unreachable", "3 replication"]);
    assert!(assessment.writes_blocked);
}

#[test]
fn writes_are_blocked_by_a_leader_that_does_not_commit_or_apply() {
    assert!(with_fault(|all| node(all, 1).committed_index = Some(49)).writes_blocked);
    assert!(with_fault(|all| node(all, 1).applied_index = Some(49)).writes_blocked);
}

#[test]
fn a_leader_that_stores_no_entries_is_part_of_no_majority_and_hands_over() {
    let assessment = with_fault(|all| node(all, 1).synced_index = Some(49));

    assert_eq!(alarms(&assessment), ["1 replication"]);
    assert_eq!(assessment.stalled(), BTreeSet::from([1]));
    assert!(!assessment.members[&1].healthy && !assessment.writes_blocked);
    assert_eq!(heir(&assessment), Some(2));
}

#[test]
fn a_leader_that_cannot_store_the_next_term_learns_of_its_successor() {
    let assessment = with_fault(|all| {
        let successor = node(all, 2);
        successor.role = Role::Leader;
        successor.term = 5;
    });

    assert_eq!(assessment.leader_after(4), Some(2));
    assert_eq!(assessment.leader_after(5), None, "Raft's own news is fresher than a poll");
}

#[test]
fn heavy_load_raises_no_alarm() {
    let mut assessor = Assessor::default();
    for second in 2..120 {
        let mut all = cluster_at(second * 4_000);
        node(&mut all, 1).last_log_index = Some(second * 4_000 + 30);
        follower(&mut all, 3).matched_index = Some((second - 1) * 4_000);
        node(&mut all, 3).applied_index = Some((second - 2) * 4_000);
        assert_eq!(alarms(&poll(&mut assessor, all, 1)), [""; 0]);
    }
}

#[test]
fn neither_an_election_nor_a_pause_of_this_node_counts_against_the_others() {
    let (mut assessor, mut all) = (Assessor::default(), cluster_at(50));
    follower(&mut all, 3).matched_index = Some(49);
    poll(&mut assessor, all.clone(), 1);
    let mut election = all.clone();
    node(&mut election, 1).role = Role::Candidate;
    for _ in 0..30 {
        assert_eq!(poll(&mut assessor, election.clone(), 1).leader, None);
    }
    assert_eq!(alarms(&poll(&mut assessor, all, 60)), [""; 0]);
}

#[test]
fn a_node_with_other_settings_is_named_with_the_options_and_one_that_reports_none_is_not() {
    let digests = |gateway: &str| {
        let health = Health::default();
        health.set_settings([("payments.gateway".into(), gateway.into()), ("shop.name".into(), "Shop".into())].into());
        health.settings().unwrap().clone()
    };
    let (stripe, sandbox, mut others) = (digests("stripe"), digests("sandbox"), cluster_at(50));
    let own = others.remove(&1).unwrap();
    let settings = [(1, &stripe), (3, &sandbox)].into();
    let assessment = Assessor::default().assess(&Poll {
        own: &own,
        others: &others,
        settings,
        unreached: BTreeMap::new(),
        steadiness: BTreeMap::new(),
        symptoms: BTreeMap::new(),
        wrong_clocks: BTreeSet::new(),
        elapsed: Duration::ZERO,
    });
    assert_eq!(alarms(&assessment), ["3 settings"]);
    let third = &assessment.members[&3];
    assert_eq!(third.alarms, ["settings: differs from node 1 in payments.gateway"]);
    assert!(third.healthy && third.differing_options == Some(1));
    assert_eq!(assessment.members[&2].differing_options, None);
}

/// The assessment after some polls, in which the nodes that are up have reported whom they cannot call.
fn with_links(polls: usize, reports: &[(u64, &[u64])]) -> Assessment {
    let mut unreached = BTreeMap::new();
    for (id, others) in reports {
        unreached.insert(*id, Unreached(others.iter().copied().collect()));
    }
    let mut others = cluster_at(50);
    let own = others.remove(&1).unwrap();
    others.retain(|id, _| unreached.contains_key(id));

    let mut assessor = Assessor::default();
    let poll = Poll {
        own: &own,
        others: &others,
        settings: BTreeMap::new(),
        unreached,
        steadiness: BTreeMap::new(),
        symptoms: BTreeMap::new(),
        wrong_clocks: BTreeSet::new(),
        elapsed: Duration::from_secs(1),
    };
    for _ in 1..polls {
        assessor.assess(&poll);
    }
    assessor.assess(&poll)
}

#[test]
fn a_link_that_stays_broken_is_named() {
    let reports: [(u64, &[u64]); 3] = [(1, &[]), (2, &[1, 3]), (3, &[2])];
    assert!(alarms(&with_links(2, &reports)).is_empty());

    let assessment = with_links(3, &reports);
    assert_eq!(alarms(&assessment), ["2 link", "2 link", "3 link"]);
    assert!(assessment.members[&2].alarms[0].starts_with("link: it cannot call node 1"));
    assert!(!assessment.members[&2].healthy);
    assert!(assessment.members[&3].healthy, "it can call the leader");
    assert!(heir(&assessment).is_none());
}

#[test]
fn a_leader_that_nobody_can_call_hands_over_only_to_a_node_that_can_win() {
    assert_eq!(heir(&with_links(3, &[(1, &[]), (2, &[1]), (3, &[1])])), Some(2));
    assert_eq!(heir(&with_links(3, &[(1, &[3]), (2, &[1])])), Some(2), "only node 2 reaches node 3");

    let with_one_down = with_links(3, &[(1, &[3]), (2, &[1, 3])]);
    assert!(heir(&with_one_down).is_none());
    assert_eq!(alarms(&with_one_down), ["2 link", "3 unreachable"]);
}

#[test]
fn a_leader_that_is_still_applying_its_log_hands_over_to_a_node_that_is_not() {
    let with_applied = |applied: [u64; 3]| {
        with_fault(|all| {
            *all = cluster_at(600);
            for (id, index) in (1..).zip(applied) {
                node(all, id).applied_index = Some(index);
            }
        })
    };

    assert_eq!(heir(&with_applied([100, 200, 600])), Some(3));
    assert!(heir(&with_applied([100, 110, 120])).is_none(), "all are equally busy");

    let after_a_followers_restart = with_applied([600, 100, 600]);
    assert_eq!(rank(&after_a_followers_restart, 2), Rank::Unfit);
    assert!(heir(&after_a_followers_restart).is_none());
}

fn with_steadiness(reports: [Steadiness; 3]) -> Assessment {
    let mut others = cluster_at(50);
    let own = others.remove(&1).unwrap();
    Assessor::default().assess(&Poll {
        own: &own,
        others: &others,
        settings: BTreeMap::new(),
        unreached: BTreeMap::new(),
        steadiness: (1..).zip(reports).collect(),
        symptoms: BTreeMap::new(),
        wrong_clocks: BTreeSet::new(),
        elapsed: Duration::from_secs(1),
    })
}

#[test]
fn a_node_that_stutters_is_named_and_leaves_the_lead_to_a_steady_one() {
    use Steadiness::{Steady, Stuttering, Uneven};

    let of_follower = with_steadiness([Steady, Stuttering, Uneven]);
    assert_eq!(alarms(&of_follower), ["2 stalls"]);
    assert_eq!(rank(&of_follower, 2), Rank::Unfit);
    assert!(heir(&of_follower).is_none());

    assert_eq!(heir(&with_steadiness([Stuttering, Uneven, Steady])), Some(3));
}

#[test]
fn nothing_changes_while_all_nodes_lack_cpu_time() {
    use Steadiness::{Stuttering, Uneven};

    let assessment = with_steadiness([Stuttering, Stuttering, Uneven]);
    assert_eq!(alarms(&assessment), [""; 0]);
    assert_eq!(assessment.stalls_check(1).problem, None);
    assert!(heir(&assessment).is_none());
}

/// One poll of a quiet cluster, in which the nodes report these symptoms. `None` stands for a node that is down.
fn with_symptoms(reports: [Option<&[Symptom]>; 3]) -> Assessment {
    let mut symptoms = BTreeMap::new();
    let mut down = BTreeSet::new();
    for (id, report) in (1..).zip(reports) {
        if let Some(report) = report {
            symptoms.insert(id, Symptoms(report.iter().copied().collect()));
        } else {
            down.insert(id);
        }
    }

    let mut others = cluster_at(50);
    let own = others.remove(&1).unwrap();
    others.retain(|id, _| !down.contains(id));
    Assessor::default().assess(&Poll {
        own: &own,
        others: &others,
        settings: BTreeMap::new(),
        unreached: symptoms.keys().map(|id| (*id, Unreached(down.clone()))).collect(),
        steadiness: BTreeMap::new(),
        symptoms,
        wrong_clocks: BTreeSet::new(),
        elapsed: Duration::from_secs(1),
    })
}

#[test]
fn a_node_whose_disk_hangs_is_unfit_for_everything_and_its_disk_is_named() {
    let assessment = with_symptoms([Some(&[Symptom::DiskHangs]), Some(&[Symptom::Drained]), Some(&[])]);

    let hung = &assessment.members[&1];
    assert_eq!(hung.alarms, ["progress: its disk hangs: a write has waited for over 5 s"]);
    assert!(!hung.healthy && !hung.takes_entries && !hung.suits_backups());
    assert!(assessment.members[&2].healthy, "a drained node counts as healthy");
    assert_eq!(heir(&assessment), Some(3));
    assert!(assessment.has_fit_member_besides(1));
    assert!(!assessment.has_fit_member_besides(3));
}

#[test]
fn the_first_node_to_notice_that_all_disks_hang_keeps_the_lead_and_its_visitors() {
    let assessment = with_symptoms([Some(&[Symptom::DiskHangs]), Some(&[Symptom::Waiting]), Some(&[Symptom::Waiting])]);
    assert_eq!(heir(&assessment), None);
    assert!(!assessment.has_fit_member_besides(1));
}

#[test]
fn a_leader_whose_disk_hangs_stays_if_its_successor_would_need_its_vote() {
    assert_eq!(heir(&with_symptoms([Some(&[Symptom::DiskHangs]), Some(&[]), None])), None);
    assert_eq!(heir(&with_symptoms([Some(&[Symptom::AppliesNothing]), Some(&[]), None])), Some(2));
}

#[test]
fn a_drained_node_that_wins_an_election_makes_way_and_one_that_has_just_started_does_not() {
    assert_eq!(heir(&with_symptoms([Some(&[Symptom::Drained]), Some(&[]), Some(&[])])), Some(2));
    assert_eq!(heir(&with_symptoms([Some(&[Symptom::Recovering]), Some(&[]), Some(&[])])), None);
}
