//! What the compiler cannot check of the operations in `livedrop-proto`.

use livedrop_proto::rest::operations::signatures;

use crate::fixture::Node;

#[tokio::test]
async fn every_operation_has_a_route_of_its_own() {
    let mut document = Node::new().get("/openapi.json").send().await.expect(200).json();
    for signature in signatures() {
        let definition = &signature.definition;
        let operation = document["paths"][definition.path][definition.method.as_str().to_lowercase()].take();
        assert!(operation.is_object(), "add {} to a file of node/api/src/routes/areas", definition.name);
    }
}

#[test]
fn path_parameters_are_those_of_the_path_in_its_order() {
    for signature in signatures() {
        let placeholders = signature.definition.path.split('{').filter_map(|part| Some(part.split_once('}')?.0));
        assert_eq!(signature.path_parameters, placeholders.collect::<Vec<_>>(), "{}", signature.definition.name);
    }
}
