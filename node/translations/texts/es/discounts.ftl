### Discount codes.

## At the checkout

discount-code = Código de descuento
discount-question = ¿Tienes un código de descuento?
discount-apply = Aplicar
bill-discount = Código de descuento { $code }
discount-free-shipping = Envío gratis
discount-missing = Este código no descuenta nada hasta que añadas artículos por { $amount } más.
discount-removed = Sin él, el total es { $total }. Aún no se te ha cobrado nada. Revisa el total y paga.
discount-new-total = Con tu código de descuento, el total es { $total }. Aún no se te ha cobrado nada. Revisa el total y paga.
discount-not-paid = Aún no se te ha cobrado nada. Revisa el código de descuento, o vacía su campo para pagar sin él.
discount-gone = Este pedido ya no tiene código de descuento.
discount-other = Usar otro código
discount-linked = El código de descuento { $code } se añadirá al pagar.
discount-of-link = Tu enlace incluye el código { $code }.
discount-use-instead = Usarlo en su lugar
discount-in-cart = Código { $code }: { $effect }
discount-card-has-used = Con esta tarjeta ya se ha usado este código de descuento. No se te ha cobrado nada. Quita el código para pagar el precio completo
discount-prove-address = Introduce el código para iniciar sesión que te hemos enviado.

## Refusals

problem-discount_code_unknown = Código de descuento desconocido
problem-discount_code_unavailable = El código de descuento no se puede usar ahora
problem-discount_code_not_applicable = El código de descuento no vale para este pedido
detail-discount-unknown = Este vendedor no tiene ese código de descuento. Comprueba cómo está escrito.
detail-discount-ended = Este código de descuento ha caducado.
detail-discount-paused = Este código de descuento está en pausa hasta que el vendedor lo revise.
detail-discount-used-up = Este código de descuento está agotado.
detail-discount-in-carts = Los usos que quedan de este código de descuento están en otros carritos. Si alguno no se paga, se libera un uso. Vuelve a mirar en unos minutos.
detail-discount-in-other-order = Tienes este código de descuento en otro pedido sin pagar. Paga ese pedido, cancélalo o quita allí el código.
detail-discount-network-share = Otros carritos de tu red tienen ahora este código de descuento. Vuelve a mirar en unos minutos.
detail-discount-already-used = Este código de descuento vale para un pedido por cliente y ya se ha usado con tu cuenta o tu dirección de correo.
detail-discount-other-drop = Este código de descuento es para otro drop.
detail-discount-other-currency = Este código de descuento es para pedidos en otra moneda.
detail-discount-nothing = Este código de descuento no rebajaría este pedido.
detail-discount-minimum = Este código de descuento requiere artículos por al menos { $minimum }.
detail-discount-confirm = Con el código de descuento este pedido es gratis, por lo que necesita una dirección de correo confirmada.
detail-discount-not-found = No tienes ese código de descuento.
field-discount-benefit = hace falta exactamente uno de percent_off, amount_off y free_shipping
field-discount-percent = debe ser un porcentaje mayor que 0 y de 100 como máximo, como 10
field-discount-amount = debe ser mayor que 0
field-discount-drop = debe ser uno de tus drops
field-discount-currency = este drop vende en otra moneda que los importes del código
field-discount-end = debe estar en el futuro
field-discount-taken = ya tienes este código; finalízalo primero o elige otra palabra
field-discount-too-many = puedes tener { $most } códigos a la vez; finaliza uno primero
field-discount-refused = esta moneda no admite estos importes

## In the studio

discounts-title = Códigos de descuento
discounts-new = Nuevo código
discounts-gives = Qué reciben los compradores
discounts-kind-percent = Un porcentaje de descuento
discounts-kind-amount = Un importe de descuento
discounts-value = Porcentaje o importe
discounts-conditions = Condiciones (opcional)
discounts-drop = Válido en
discounts-all-drops = Todos mis drops
discounts-minimum = Importe mínimo de los artículos
discounts-last-day = Último día
discounts-max-uses = Número de usos
discounts-once = Una vez por cliente
discounts-review = Continuar
discounts-most-per-order = { $count ->
        [one] Un pedido puede obtener hasta { $amount } de descuento, en { $count } artículo.
       *[other] Un pedido puede obtener hasta { $amount } de descuento, en { $count } artículos.
    }
discounts-most-in-all = En total, este código puede costarte hasta { $amount } en tus drops en curso y programados.
discounts-most-unlimited = Nada limita lo que este código puede costarte en total. Para limitarlo, indica un número de usos.
discounts-most-nothing = Ningún pedido de tus drops en curso o programados puede usar aún este código.
discounts-most-later = También vale para tus próximos drops.
discounts-create = Crear código
discounts-percent-off = { $percent } % de descuento
discounts-amount-off = { $amount } de descuento
discounts-only-in = solo en { $drop }
discounts-in-all = en todos los drops
discounts-from = a partir de { $amount }
discounts-until = hasta { $time }
discounts-once-each = una vez por cliente
discounts-uses = Usos: { $count }
discounts-uses-of = Usos: { $count } de { $most }
discounts-in-carts = en carritos: { $count }
discounts-all-in-carts = Todos en carritos
discounts-used-up = Agotado
discounts-ended = Finalizado
discounts-paused = En pausa
discounts-paused-by-restore = La tienda se ha restaurado desde una copia de seguridad o una copia antigua de sus datos, así que tus códigos están en pausa y pueden faltar sus últimos usos. Reanuda los que deban seguir valiendo, y finaliza los que ya habías finalizado o estaban agotados.
discounts-end = Finalizar
discounts-end-question = ¿Finalizar { $code }? Quien lo tenga en el carrito ya no podrá pagar con él.
