## Who sells, on the pages of drops, products and orders.

seller-sold-by = Vendido por
seller-is-trader = Vendedor profesional
seller-is-private = Vendedor particular. No se aplican los derechos de los consumidores de la UE, como el de desistimiento.
seller-contact = Contactar con el vendedor
product-safety = Fabricante y seguridad
checkout-item = Artículo
checkout-email-shared = El vendedor recibe tu dirección de correo con el pedido.
checkout-withdrawal = Cómo desistir

## The studio.

seller-form-title = Datos del vendedor
seller-form-lead = Estos datos son públicos. Los compradores los ven en tus drops, antes de pagar y en los recibos.
seller-form-saved = Guardado. Los drops nuevos muestran estos datos, y los programados, en cuanto los edites. Los que ya han empezado conservan los suyos.
seller-form-not-saved = No se ha guardado nada. Revisa los campos marcados.
seller-form-this-field = Este campo
seller-form-kind = Vendo como
seller-form-trader = Profesional o empresa
seller-form-private = Particular
seller-form-kind-hint = Si fabricas o compras cosas con regularidad para venderlas, normalmente cuentas como profesional.
seller-form-choose-kind = Elige si vendes como profesional o como particular.
seller-form-name = Nombre completo o razón social
seller-form-address = Dirección postal
seller-form-address-hint = Con el país. Obligatoria para profesionales.
seller-form-email = Correo electrónico para los compradores
seller-form-email-hint = Aquí llegan las respuestas a los correos de los pedidos.
seller-form-phone = Teléfono (opcional)
seller-form-registration = NIF y datos del Registro Mercantil (opcional)
seller-details-missing = <a href="/studio/seller-details">Añade tus datos de vendedor</a> antes de programar un drop, para que los compradores sepan quién vende y puedan contactar contigo.
studio-product-safety-note = nombre, dirección y correo del fabricante, y las advertencias que haya
studio-the-safety-information = El texto sobre fabricante y seguridad

## Errors of the API.

detail-no-seller-details = Aún no has indicado tus datos de vendedor.
field-trader-address = es obligatorio para los profesionales
