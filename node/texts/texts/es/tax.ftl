field-region-stays = tiene otros gastos de envío u otro tipo de impuesto que los cobrados por el pedido
