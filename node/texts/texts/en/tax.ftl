field-region-stays = has another shipping cost or tax rate than the order was charged
