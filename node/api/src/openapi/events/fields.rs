//! Builds the schemas of objects that no Rust type describes.

use utoipa::openapi::{ArrayBuilder, KnownFormat, ObjectBuilder, Ref, RefOr, Schema, SchemaFormat, Type};

#[derive(Clone)]
pub struct Field {
    name: &'static str,
    schema: RefOr<Schema>,
    is_required: bool,
}

impl Field {
    pub fn new(name: &'static str, schema: impl Into<RefOr<Schema>>) -> Self {
        Field { name, schema: schema.into(), is_required: true }
    }

    pub fn optional(self) -> Self {
        Field { is_required: false, ..self }
    }
}

pub fn object(fields: Vec<Field>) -> RefOr<Schema> {
    let mut object = ObjectBuilder::new();
    for Field { name, schema, is_required } in fields {
        object = object.property(name, schema);
        if is_required {
            object = object.required(name);
        }
    }
    object.into()
}

pub fn string(name: &'static str, about: &str) -> Field {
    Field::new(name, value(Type::String, about))
}

pub fn time(name: &'static str, about: &str) -> Field {
    Field::new(name, value(Type::String, about).format(Some(SchemaFormat::KnownFormat(KnownFormat::DateTime))))
}

pub fn number(name: &'static str, about: &str) -> Field {
    Field::new(name, value(Type::Integer, about).format(Some(SchemaFormat::KnownFormat(KnownFormat::Int64))))
}

pub fn list(name: &'static str, about: &str, entry: Vec<Field>) -> Field {
    Field::new(name, ArrayBuilder::new().items(object(entry)).description(Some(about)))
}

pub fn reference(name: &'static str, schema: &str) -> Field {
    Field::new(name, Ref::from_schema_name(schema))
}

fn value(kind: Type, about: &str) -> ObjectBuilder {
    ObjectBuilder::new().schema_type(kind).description(Some(about))
}
