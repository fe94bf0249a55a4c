//! Released methods whose types cannot gain fields. [`Sales`](crate::Sales) replaces them.

#![allow(deprecated)]

use std::time::Duration;

use livedrop_proto::rest::delivery::{Address, Parcel};
use livedrop_proto::rest::drops::{
    ChangeDrop, CreateDrop, DelayDrop, Drop, EditDrop, ListDrops, NewDrop, Restock, Withdraw,
};
use livedrop_proto::rest::list::Page;
use livedrop_proto::rest::orders::{Order, PayOrder, PlaceOrder};
use livedrop_proto::rest::products::{ChangeProduct, CreateProduct, EditProduct, ListProducts, NewProduct, Product};
use livedrop_proto::rest::{Consistency, List};

use crate::{Answer, Client, Error, IdempotencyKey};

impl Client {
    #[deprecated(note = "use `sales().create_product`")]
    pub async fn create_product(&self, product: &CreateProduct) -> Result<Product, Error> {
        self.sales().create_product(&product.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().create_product`")]
    pub async fn add_product(&self, product: &NewProduct) -> Result<Product, Error> {
        self.sales().create_product(&product.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().product`")]
    pub async fn product(&self, id: &str) -> Result<Answer<Product>, Error> {
        self.sales().product(id).await.map(old_answer)
    }

    #[deprecated(note = "use `sales().edit_product`")]
    pub async fn edit_product(&self, id: &str, etag: &str, edit: &EditProduct) -> Result<Product, Error> {
        self.sales().edit_product(id, etag, &edit.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().edit_product`")]
    pub async fn change_product(&self, id: &str, etag: &str, change: &ChangeProduct) -> Result<Product, Error> {
        self.sales().edit_product(id, etag, &change.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().products`")]
    pub async fn products(&self, query: &ListProducts) -> Result<List<Product>, Error> {
        self.sales().products(query).await.map(old_list)
    }

    #[deprecated(note = "use `sales().create_drop`")]
    pub async fn create_drop(&self, drop: &CreateDrop) -> Result<Drop, Error> {
        self.sales().create_drop(&drop.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().create_drop`")]
    pub async fn schedule_drop(&self, drop: &NewDrop) -> Result<Drop, Error> {
        self.sales().create_drop(&drop.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().drop`")]
    pub async fn drop(&self, id: &str, consistency: Option<Consistency>) -> Result<Answer<Drop>, Error> {
        self.sales().drop(id, consistency).await.map(old_answer)
    }

    #[deprecated(note = "use `sales().drops`")]
    pub async fn drops(&self, query: &ListDrops) -> Result<List<Drop>, Error> {
        self.sales().drops(query).await.map(old_list)
    }

    #[deprecated(note = "use `sales().edit_drop`")]
    pub async fn edit_drop(&self, id: &str, edit: &EditDrop) -> Result<Drop, Error> {
        self.sales().edit_drop(id, &edit.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().edit_drop`")]
    pub async fn change_drop(&self, id: &str, change: &ChangeDrop) -> Result<Drop, Error> {
        self.sales().edit_drop(id, &change.clone().into()).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().restock`")]
    pub async fn restock(&self, id: &str, more: &Restock) -> Result<Drop, Error> {
        self.sales().restock(id, more).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().withdraw`")]
    pub async fn withdraw(&self, id: &str, units: &Withdraw) -> Result<Drop, Error> {
        self.sales().withdraw(id, units).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().delay_drop`")]
    pub async fn delay_drop(&self, id: &str, delay: &DelayDrop) -> Result<Drop, Error> {
        self.sales().delay_drop(id, delay).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().pause_drop`")]
    pub async fn pause_drop(&self, id: &str) -> Result<Drop, Error> {
        self.sales().pause_drop(id).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().resume_drop`")]
    pub async fn resume_drop(&self, id: &str) -> Result<Drop, Error> {
        self.sales().resume_drop(id).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().end_drop`")]
    pub async fn end_drop(&self, id: &str) -> Result<Drop, Error> {
        self.sales().end_drop(id).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().cancel_drop`")]
    pub async fn cancel_drop(&self, id: &str) -> Result<Drop, Error> {
        self.sales().cancel_drop(id).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().drop_orders`")]
    pub async fn drop_orders(&self, id: &str, page: &Page) -> Result<List<Order>, Error> {
        self.sales().drop_orders(id, page).await.map(old_list)
    }

    #[deprecated(note = "use `sales().place_order`")]
    pub async fn place_order(&self, order: &PlaceOrder, key: &IdempotencyKey) -> Result<Answer<Order>, Error> {
        self.sales().place_order(order, key).await.map(old_answer)
    }

    #[deprecated(note = "use `sales().order`")]
    pub async fn order(&self, id: &str, consistency: Option<Consistency>) -> Result<Answer<Order>, Error> {
        self.sales().order(id, consistency).await.map(old_answer)
    }

    #[deprecated(note = "use `sales().find_order`")]
    pub async fn find_order(&self, key: &IdempotencyKey) -> Result<Option<Answer<Order>>, Error> {
        self.sales().find_order(key).await.map(|found| found.map(old_answer))
    }

    #[deprecated(note = "use `sales().my_orders`")]
    pub async fn my_orders(&self, page: &Page) -> Result<List<Order>, Error> {
        self.sales().my_orders(page).await.map(old_list)
    }

    #[deprecated(note = "use `sales().cancel_order`")]
    pub async fn cancel_order(&self, id: &str) -> Result<Order, Error> {
        self.sales().cancel_order(id).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().pay_order`")]
    pub async fn pay_order(&self, id: &str, pay: &PayOrder, key: &IdempotencyKey) -> Result<Answer<Order>, Error> {
        self.sales().pay_order(id, pay, key).await.map(old_answer)
    }

    #[deprecated(note = "use `sales().try_to_pay_order`")]
    pub async fn try_to_pay_order(
        &self,
        id: &str,
        pay: &PayOrder,
        key: &IdempotencyKey,
    ) -> Result<Answer<Order>, Error> {
        self.sales().try_to_pay_order(id, pay, key).await.map(old_answer)
    }

    #[deprecated(note = "use `sales().changed_order`")]
    pub async fn changed_order(&self, id: &str, patience: Duration) -> Result<Answer<Order>, Error> {
        self.sales().changed_order(id, patience).await.map(old_answer)
    }

    #[deprecated(note = "use `sales().set_address`")]
    pub async fn set_address(&self, order: &str, address: &Address) -> Result<Order, Error> {
        self.sales().set_address(order, address).await.map(Into::into)
    }

    #[deprecated(note = "use `sales().parcels`")]
    pub async fn parcels(&self, drop: &str, page: &Page) -> Result<List<Parcel>, Error> {
        self.sales().parcels(drop, page).await.map(old_list)
    }
}

fn old_answer<New, Old: From<New>>(answer: Answer<New>) -> Answer<Old> {
    let Answer { body, index, node, replayed, etag } = answer;
    Answer { body: body.into(), index, node, replayed, etag }
}

fn old_list<New, Old: From<New>>(list: List<New>) -> List<Old> {
    let List { items, has_more, next_cursor } = list;
    List { items: items.into_iter().map(Old::from).collect(), has_more, next_cursor }
}
