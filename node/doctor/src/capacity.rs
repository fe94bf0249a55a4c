//! Whether the cluster has the nodes that the next hour needs.

use livedrop_proto::rest::doctor::Finding;
use livedrop_serializers::format;

use super::finding::{Check, problems_or};
use livedrop_workers::scaling::Outlook;

pub(super) fn check(outlook: &Outlook) -> Vec<Finding> {
    let check = Check::Capacity;
    let Outlook { visitors, nodes_wanted, nodes_needed, nodes_serving, .. } = *outlook;
    if nodes_wanted <= 1 {
        return vec![check.ok("One node is enough for the next hour.")];
    }
    let cause = outlook.largest_opening.map_or_else(String::new, |opening| {
        format!(
            " The largest opening is that of {} at {}, with {} expected visitors and {} entrants.",
            opening.drop,
            format::time(opening.at),
            opening.visitors,
            opening.entrants
        )
    });
    let summary = format!(
        "About {visitors} visitors are expected within the next hour. They need {nodes_wanted} nodes, and the cluster \
         has {nodes_serving} in service.{cause}"
    );
    let mut problems = Vec::new();
    if outlook.is_overdue {
        problems.push(check.warning(
            summary.as_str(),
            "Add machines with `livedropctl member invite --learner`, or see why your autoscaler adds none. \
             docs/operators/scale.md describes both.",
        ));
    }
    if nodes_wanted > nodes_needed.max(nodes_serving) {
        problems.push(check.warning(
            format!("{summary} Because of scaling.learners_max, the cluster asks for only {nodes_needed}."),
            "If that audience is real, raise scaling.learners_max on every node, or add learners yourself.",
        ));
    }
    problems_or(problems, check.ok(summary))
}

#[cfg(test)]
mod tests {
    use livedrop_proto::rest::doctor::FindingStatus;

    use super::*;

    #[test]
    fn missing_nodes_are_a_problem_once_they_are_overdue_or_beyond_the_ceiling() {
        let short =
            Outlook { visitors: 50_000, nodes_wanted: 5, nodes_needed: 5, nodes_serving: 3, ..Outlook::default() };
        assert_eq!(check(&short)[0].status, FindingStatus::Ok);

        let overdue = check(&Outlook { is_overdue: true, ..short });
        assert_eq!(overdue[0].status, FindingStatus::Warning);
        assert!(overdue[0].message.contains("need 5 nodes, and the cluster has 3"), "{}", overdue[0].message);

        let capped = Outlook { nodes_wanted: 20, nodes_needed: 8, ..short };
        assert!(check(&capped)[0].message.contains("asks for only 8"));
        assert_eq!(check(&Outlook { nodes_serving: 20, ..capped })[0].status, FindingStatus::Ok);
    }
}
