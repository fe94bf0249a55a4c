### Shipping addresses.

## Labels. The kinds are those of Google's address metadata.

address-title = Dirección de envío
address-country = País
address-name = Nombre y apellidos
address-street = Calle y número
address-line2 = Piso, puerta o empresa
address-line2-district = Piso y barrio o colonia
address-city =
    { $kind ->
        [district] Distrito
        [post_town] Localidad
        [suburb] Localidad
       *[city] Ciudad
    }
address-region =
    { $kind ->
        [area] Región
        [county] Condado
        [department] Departamento
        [district] Distrito
        [emirate] Emirato
        [island] Isla
        [oblast] Óblast
        [parish] Parroquia
        [prefecture] Prefectura
        [state] Estado
       *[province] Provincia
    }
address-postal-code =
    { $kind ->
        [eircode] Eircode
        [pin] Código PIN
        [zip] Código ZIP
       *[postal] Código postal
    }
address-phone = Teléfono, para el transportista
address-optional = { $label } (opcional)

## Buttons

address-change = Cambiar dirección
address-save = Guardar dirección
address-update-country = Actualizar para este país

## Errors

address-missing = El campo «{ $label }» es obligatorio.
address-country-error = Elige un país de la lista.
address-postal-code-error = Introduce un código válido, como { $example }.
address-region-error = Elige una opción de la lista.
address-select = Elegir…
address-no-number = ¿Falta el número? Añádelo, o continúa si no hay ninguno.
address-territory = Este código postal es de { $country }, así que el envío y los impuestos se calculan para ese territorio.
address-territory-error = Este código postal es de { $country }. Este pedido no se puede enviar allí.
address-phone-error = Introduce un teléfono válido o deja el campo vacío.
address-too-long = Usa { $most } caracteres como máximo.
address-invalid = Revisa este dato.
