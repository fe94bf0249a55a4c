## Earnings of a month, and the balance

earnings-title = Ganancias
earnings-balance-in = Saldo en { $currency }
earnings-earned = Total ganado
earnings-paid-out = Transferido
earnings-pending-refunds = Reembolsos en curso
earnings-open-disputes = Disputas abiertas, como máximo
earnings-available = Disponible para transferir
earnings-negative = Un saldo negativo se descuenta de las próximas ganancias.
earnings-test-currency = { $currency } (dinero de prueba)
earnings-test-money = Dinero de prueba
earnings-assumed-mode = Pedidos de antes de que la tienda distinguiera entre pagos reales y de prueba: { $count }. Sus importes pueden incluir ambos.
earnings-month = Mes
earnings-show = Mostrar
earnings-none = No hay ventas ni reembolsos en este mes.
earnings-orders = Pedidos pagados
earnings-paid = Pagado por los compradores
earnings-shipping = Envío sin impuestos
earnings-refunds = Reembolsos
earnings-disputes = Disputas perdidas
earnings-fee = Comisión de la tienda
earnings-net = Ganancias tras deducciones
earnings-tax = Impuestos incluidos
earnings-paid-directly = Pagado directamente, no por la tienda
earnings-stripe-fees = Las comisiones y transferencias de Stripe, o de un cobro fuera de la tienda, no aparecen aquí.
earnings-period = Periodo
earnings-year = Año
earnings-quarter-of = T{ $quarter } de { $year }
earnings-final = Definitivo
earnings-so-far = Hasta ahora
earnings-zone = hora de { $city }
earnings-none-in-period = No hay ventas ni reembolsos en este periodo.
earnings-downloads = Para la contabilidad
earnings-journal = Libro diario
earnings-journal-note = Cada pago y reembolso
earnings-journal-pending = El libro diario y el informe de impuestos aparecerán cuando termine la actualización de la tienda.
earnings-before-closing = Descarga también <a href="/studio/earnings">tu libro diario</a> de cada año para tus impuestos.
earnings-totals = Totales
earnings-orders-note = En su estado actual
earnings-receipts = Recibos y notas de crédito
earnings-receipts-note = Guarda una copia. Las direcciones de los compradores se borran, normalmente 90 días después de la entrega.
earnings-receipts-save = Descargar
taxes-title = Informe de impuestos
taxes-place = Lugar y tipo
taxes-net = Base
taxes-tax = Impuesto
taxes-total = En total
taxes-rate = { $rate } %
taxes-no-parcel = Recogida o sin paquete
taxes-other-places = Otros lugares
taxes-note = Incluye el envío. Un reembolso cuenta el día en que se completa.
earnings-mail-subject = Se ha registrado un pago a tu favor
earnings-mail-text = El operador de la tienda ha registrado una transferencia a tu favor. Si no llega en unos días, ponte en contacto con él.
earnings-mail-amount = Importe
earnings-mail-amount-test = Importe (dinero de prueba)
earnings-mail-reference = Referencia de la transferencia
earnings-mail-open = Ver los ingresos
time-month = { $month } de { $year }
# As in English
download-workbook = Excel
# As in English
download-csv = CSV

## All creators, for operators

earnings-quarter = Trimestre
earnings-quarter-note = Los totales del trimestre y lo que debes hoy a cada creador. Abre un creador para registrar una transferencia.
earnings-creator = Creador
earnings-owed-now = Pendiente hoy
earnings-closed = Cuenta cerrada
earnings-closed-note = Esta cuenta está cerrada. Su saldo se conserva y todavía se pueden registrar transferencias.
earnings-no-creators = Todavía no hay ganancias
earnings-no-creators-note = Los creadores aparecen aquí cuando programan un drop.
earnings-more = Página siguiente

## Payouts

payouts-title = Transferencias
payouts-none = Todavía no se ha registrado ninguna transferencia.
payout-recorded = N.º { $number } · registrada el { $date }
payout-voided = anulada el { $date }
payout-void = Anular
payout-void-title = ¿Anular esta transferencia?
payout-void-note = Se volverá a sumar { $amount } al saldo. El registro sigue en la lista y no se mueve dinero.
payout-record-title = Registrar una transferencia
payout-record-note = Haz la transferencia en tu banco y regístrala aquí. Registrarla no mueve dinero.
payout-amount = Importe
payout-currency = Moneda
payout-reference = Referencia
payout-reference-hint = Por ejemplo, el número de operación del banco. El creador la ve. No escribas datos bancarios.
payout-allow-overpayment = Registrarla aunque supere el saldo
payout-record = Registrar transferencia
payout-the-amount = El importe
payout-the-reference = La referencia

## Errors of the API

field-month = debe ser un mes como 2026-11
field-year = debe ser un año como 2026, sin mes
field-quarter = debe ser un trimestre como 2026-Q4
field-one-period = no se puede combinar con otro periodo
field-payout-owed = supera el saldo de { $owed }; permite un pago en exceso si es correcto
field-payout-owed-test = supera el saldo de { $owed } en dinero de prueba; permite un pago en exceso si es correcto
field-payout-duplicate = ya se registró con este importe, como transferencia { $number }
detail-payout-version = Lee primero las ganancias del creador y envía su payouts_version en If-Match, entre comillas dobles.
detail-payouts-changed = Esta transferencia no se ha registrado porque entretanto se ha registrado o anulado otra. Revisa primero la lista de transferencias.
detail-payout-no-drops = Este creador nunca ha tenido un drop, así que no hay nada que transferir.
detail-no-payout = Esa transferencia no existe.
detail-close-owed = La tienda aún te debe { $amount }. Pídele una transferencia antes de cerrar tu cuenta, o pídele que la cierre por ti.
detail-close-owing = Tu saldo es negativo: debes { $amount } a la tienda. Contacta con ella para saldarlo y cerrar tu cuenta.
detail-close-pending = Un reembolso o una disputa de una de tus ventas sigue abierto y puede cambiar tu saldo. Espera a que se resuelva o pide a la tienda que cierre tu cuenta.
